#!/bin/sh
# SPDX-License-Identifier: MIT
#
# causes_test.sh: explanations name the step that decided. In causes.txt, "# run, explain: TEXT" means that these commands
# print TEXT, and "# never: TEXT" that neither `run` nor `explain` does. Line breaks and runs of blanks count as one blank.
# "explain-v" is `explain -v`.
# Nightly: each explanation searches for a fix.
. sim/tests/outside.sh

awk '/^==> / { close(file); file = $2 ".fence"; next } file { print >file }' "$tree/reports/tests/explain/causes.txt"

# The scenario comes on standard input, so that its name is in no answer.
ask() {
    verbose=${1#"${1%-v}"}
    [ "$1" != run ] || "$fencepost" run -v - <"$file" 2>err | tr -s ' \n' '  ' >"$file.run"
    [ -e "$file.$1" ] || "$fencepost" "${1%-v}" ${verbose:+-v} - <"$file" 2>err | tr -s ' \n' '  ' >"$file.$1"
    cp "$file.$1" out
}

for file in *.fence; do
    sed -n 's/^# //p' "$file" >wanted
    while IFS= read -r line; do
        commands=${line%%: *} judge=says
        [ "$commands" != never ] || commands="run explain-v" judge=says_not
        for command in $commands; do
            name="${command%,} $file"
            ask "${command%,}"
            $judge "${line#*: }"
        done
    done <wanted
done

check "a diagram has the steps of explain and the fault, and no polls" 0 trace --format mermaid a-diagram-has-the-fault.fence
says '0.003s pauses for 1m (the fault in line'
says 'asks order (it asks 31 times)'
says '60.003s a finds #96;paid = 0#96; true'
says '60.003s violates effect-once'
says_not refuses

check "in JSON a step without an event is no line of the chain" 0 explain --json a-diagram-has-the-fault.fence
# shellcheck disable=SC2016  # the backquotes are text
says '{"part":"step","text":"a finds `paid = 0` true","at_ns":60003000000'

check "each told statement has its request" 0 trace --format mermaid a-script-shows-its-steps.fence
says 'p2->>p3: 0.003s updates stock'

check "the page of a false always" 1 report -o . an-unmet-always-is-not-holds.fence
holds an-unmet-always-is-not-holds.html "<h2>today: violates, NOT as expected</h2>"
holds an-unmet-always-is-not-holds.html '"verdict":"violates"'
holds_not an-unmet-always-is-not-holds.html "holds, because"
check "JSON goes by the rules alone" 1 run --json an-unmet-always-is-not-holds.fence
says '"verdict":"holds","as_expected":false'

{ sed 's/solid-queue/graphile/' an-idle-poll-is-not-the-reason.fence && echo 'may pause up to 1s'; } >sweeper.fence
check "a search does not count the idle rounds of a sweeper" 0 fuzz -j 1 -n 50 --json sweeper.fence
says '"needed":{"samples":50'
says_not '"verdict-token":'

check "gates leaves out what guards nothing" 0 gates -j 1 -n 10 --faults 0 the-end-of-a-loop-is-not-the-reason.fence
says atomic-check
says_not heartbeat-token
check "but JSON has its row" 0 gates -j 1 -n 10 --faults 0 --json the-end-of-a-loop-is-not-the-reason.fence
says '{"gate":"heartbeat-token","verdict":"not needed"'

conclude
