# SPDX-License-Identifier: MIT
# shellcheck shell=sh disable=SC2154 # `tree` comes from outside.sh
#
# designs.sh: for tests that write a design to design.fence, and check it. Read sim/tests/outside.sh first.

design() { printf '%s\n' 'fencepost 2' "$@" >design.fence; }

# like NAME SCRIPT LINE...: a file of verdicts/, edited by sed, with more lines.
like() {
    sed "$2" "$tree/reports/tests/check/verdicts/$1.fence" >design.fence
    shift 2
    printf '%s\n' "$@" >>design.fence
}

answers() { # TITLE STATUS OPTION...
    title=$1 status=$2
    shift 2
    check "$title" "$status" check design.fence -j 1 "$@"
}

# follow WORD: adds the line of the answer's advice that begins with this word.
follow() { sed -En "s/^    ($1.*)/\\1/p; s/.*(the line|such as) \`($1[^\`]*)\`.*/\\2/p" out >>design.fence; }
