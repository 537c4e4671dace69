#!/bin/sh
# SPDX-License-Identifier: MIT
#
# released_test.sh: the scenarios and command lines of the released versions still do what they did.
# Slow: it runs the libraries of all releases.
released=scenarios/tests/released
if [ -n "${FENCEPOST_SHALLOW:-}" ]; then
    KNOWN_FACTS=$(mktemp) || exit 3
    export KNOWN_FACTS
    trap 'rm -f "$KNOWN_FACTS"' EXIT
fi

for release in fbe1da6 f8255ad 4284c17 5ffbf8b6 56c4087a 4dfad4c6 fa435d09 ca741a41 b1f5fa7a b5ec8477 a0f25524; do
    sh $released/facts.sh $release | sed "s/^/$release /"
done | awk -F ' = ' -v machine="$(uname -sm)" '
/ --real / && machine != "Linux x86_64" { next }
/^#/ || !NF { next }
!today { split(FILENAME, folder, "/"); $0 = folder[4] " " $0 }
!today {
    if (!($1 in wanted)) facts[++n] = $1
    wanted[$1] = $2
    next
}
{ got[$1] = $2 }
END {
    for (i = 1; i <= n; i++) {
        fact = facts[i]
        now = fact in got ? got[fact] : "missing"
        if (now == wanted[fact]) continue
        failed++
        blank = index(fact, " ")
        printf "FAIL  %s had %s, but now:\n", substr(fact, 1, blank - 1), wanted[fact]
        printf "%s = %s\n", substr(fact, blank + 1), now
    }
    if (failed) print "If the old result was wrong, add the new line and the reason to scenarios/tests/released/RELEASE/changes.txt."
    printf "%d passed, %d failed\n", n - failed, failed
    exit failed || !n
}' $released/*/facts.txt $released/*/changes.txt today=1 -
