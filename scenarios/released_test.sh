#!/bin/sh
# SPDX-License-Identifier: MIT
#
# released_test.sh: the scenarios and command lines of the released version still do what they did.
released=.ci/released

sh $released/facts.sh | awk -F ' = ' '
/^#/ || !NF { next }
!today {
    if (!($1 in wanted)) facts[++n] = $1
    wanted[$1] = $2
    next
}
{ got[$1] = $2 }
END {
    for (i = 1; i <= n; i++) {
        fact = facts[i]
        if (fact in got && got[fact] == wanted[fact]) continue
        failed++
        printf "FAIL  expected %s, but now:\n%s = %s\n", wanted[fact], fact, fact in got ? got[fact] : "missing"
    }
    if (failed) print "If the old result was wrong, add the new line and the reason to .ci/released/changes.txt."
    printf "%d passed, %d failed\n", n - failed, failed
    exit failed || !n
}' $released/facts.txt $released/changes.txt today=1 -
