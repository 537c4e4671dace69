#!/bin/sh
# SPDX-License-Identifier: MIT
#
# released_test.sh: the scenarios and command lines of the released versions still do what they did.
# Slow: it runs the libraries of all releases.
released=scenarios/tests/released
releases=$(awk '!/^#/ { print $1 }' $released/releases.txt)
work=$(mktemp -d) || exit 3
trap 'rm -rf "$work"' EXIT
[ -z "${FENCEPOST_SHALLOW:-}" ] || export KNOWN_FACTS="$work/known"

for release in $releases; do
    sh $released/rebuild.sh "$release" facts >"$work/facts" || exit 1
    sed "/^#/d; /^$/d; s/^/$release /" "$work/facts" "$released/$release/changes.txt"
done >"$work/wanted"

for release in $releases; do
    sh $released/facts.sh "$release" | sed "s/^/$release /"
done | awk -F ' = ' -v machine="$(uname -sm)" '
/ --real / && machine != "Linux x86_64" { next }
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
}' "$work/wanted" today=1 -
