#!/bin/sh
# SPDX-License-Identifier: MIT
#
# runner_test.sh: each kind of expectation of a story can fail, and then names its own line.
# shellcheck disable=SC2016 # $1 is a blank of a story
. sim/tests/outside.sh

export FENCEPOST="$fencepost"
fencepost=${fencepost%/*}/stories
mkdir -p sim/tests

# fails TITLE LINE MESSAGE LAST-LINE...: the second story of a file has these last lines, from line 9 on.
fails() {
    title=$1 line=$2 message=$3
    shift 3
    printf '%s\n' 'fencepost 2' 'scenario "The first"' '' 'fencepost 2' 'scenario "The second"' 'store db' 'node a' \
        'a: write db 1' "$@" >sim/tests/a.stories
    check "$title" 1 'The second'
    says "sim/tests/a.stories:$line: $message"
    says '0 passed, 1 failed'
}
run='#> fencepost run story.fence'
fails "a false expectation" 10 'the replay is not' '#> silent' 'at 1ms: expect db = 3'
fails "a broken rule" 9 'the replay is not' 'at end: expect db = 3'
fails "an error" 9 'the replay is not' 'at 1s: crash b'
fails "a story that depends on a name" 9 'the replay is not as expected with other names' 'at end: expect db != "zeta"' \
    'a.late:' '  wait 1s' '  write db me' '#> vary'
fails "a status" 9 'status 0 from' "$run => 1"
fails "a verdict" 9 'status 0 from' '#> fencepost check story.fence => not-safe or undecided'
fails "a misspelt verdict" 9 'expected a status' '#> fencepost check story.fence => safe or unsafe'
fails "a text that is missing" 10 'it does not print: violates' "$run" '#> prints violates'
fails "a text that is there" 10 'it prints: holds' "$run" '#> does not print holds'
fails "a pattern" 10 'no line matches' "$run" '#> matches ^holds'
fails "a complaint that is missing" 10 'it does not complain' "$run" '#> complains warning'
fails "a complaint that is there" 10 'it complains' "$run --jsno => 2" '#> silent'
fails "a file" 10 'it does not write' "$run" '#> writes story.fence silent'
fails "one of several values" 12 'status 2 from' 'at 1s: crash $1' "$run" '#> with a' '#> with b'
fails "a command that no values run" 9 'this command never ran' "$run => 3" "$run" '#> with |'
fails "a value without a blank" 10 '`with` needs' "$run" '#> with a'
fails "a command below a price" 10 'status 0 from' '# It costs $5.' "$run => 1"
fails "an indented directive" 9 'unknown directive' '  #> prints holds'
fails "a directive with a gap" 9 'unknown directive' '# > prints holds'
fails "a space at the end" 9 'this directive is too long, or ends with a space' '#> does not print holds '
fails "an unknown directive" 9 'unknown directive' '#> pirnts holds'
fails "a directive without its text" 9 'unknown directive' '#> prints'

printf '%s\n' '# A comment.' 'fencpost 2' 'scenario "Misspelt"' >sim/tests/a.stories
check "a story with a misspelt first line is not passed over" 1 a.stories
says 'a.stories:2: the replay is not'

printf '%s\n' 'fencepost 2' 'node a' 'a: wait 1s' '#> nightly' >sim/tests/a.stories
check "a story needs a title" 1 a.stories
says 'a.stories:1: a story needs a title'
unset FENCEPOST_SHALLOW
check "a nightly story is among the slow tests" 0 --list --slow a.stories
says 'a.stories:1'
export FENCEPOST_SHALLOW=yes
check "a push leaves it out" 0 --list --slow a.stories
prints_nothing
conclude
