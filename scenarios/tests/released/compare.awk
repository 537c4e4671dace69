# awk -f compare.awk RECORD... today=1 -
#
# Compares lines `FACT = VALUE` of today with the recorded ones. A later record replaces an earlier one. For each
# difference it prints a line that begins with FAIL, and then the line that would declare it.
BEGIN { FS = " = " }
/^#/ || NF < 2 { next }
today { got[$1] = $2; next }
{
    if (!($1 in wanted)) facts[++n] = $1
    wanted[$1] = $2
}
END {
    for (i = 1; i <= n; i++) {
        fact = facts[i]
        now = fact in got ? got[fact] : "missing"
        if (now == wanted[fact]) continue
        failed++
        printf "FAIL  the release had \"%s\", but now:\n%s = %s\n", wanted[fact], fact, now
    }
    printf "%d passed, %d failed\n", n - failed, failed
    exit failed || !n
}
