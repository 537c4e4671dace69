#!/bin/sh
# SPDX-License-Identifier: MIT
#
# verdicts_test.sh: `check` gives each design in verdicts/ the answer of its `# check:` line, and prints its `# says:` lines.
# The answers are model-labelled. `A or B` allows both, and `safe` includes `safe-if`.
# With `# decided`, no cell may be undecided. With `# verbose`, `check` gets -v.
# Slow: it works out some fifty tables.
. sim/tests/outside.sh

unsafe=0 others=0
for file in "$tree"/reports/tests/check/verdicts/*.fence; do
    # A false SAFE is the worst, so a sample has a third of the designs that are only unsafe, and a ninth of the others.
    if samples && grep -q '^# slow$' "$file"; then continue; fi
    if grep -qx '# check: not-safe' "$file"; then
        unsafe=$((unsafe + 1)) turn=$((unsafe % 3))
    else
        others=$((others + 1)) turn=$((others % 9))
    fi
    if samples && [ $turn -ne 0 ]; then continue; fi
    name="the answer for ${file##*/}"
    if grep -qx '# verbose' "$file"; then set -- -v; else set --; fi
    "$fencepost" check "$file" -j 1 "$@" >out 2>err
    case $?:$(head -n 1 out) in
    0:SAFE:*) answer=safe ;;
    '0:SAFE, if '*) answer='safe(-if)?' ;;
    '0:HALF DONE:'*) answer=half-done ;;
    '1:NOT SAFE:'*) answer=not-safe ;;
    4:UNDECIDED:*) answer=undecided ;;
    *) answer=none ;;
    esac
    if grep -Eq "^# check:.* $answer( |\$)" "$file"; then good; else bad "it is $answer"; fi
    if grep -qx '# decided' "$file"; then says_not 'Undecided:' && says_not UNDECIDED; fi
    if ! grep -q '^# says: An old value' "$file"; then says_not 'old value can come back'; fi
    if ! grep -q '^# says: .*a takeover changes' "$file"; then says_not 'after a takeover,'; fi
    sed -n 's/^# says: //p' "$file" >patterns
    while read -r pattern; do
        if grep -v '^Next' out | grep -q -- "$pattern"; then good; else bad "does not print: $pattern"; fi
    done <patterns
done
conclude
