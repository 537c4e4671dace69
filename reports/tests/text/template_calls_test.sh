#!/bin/sh
# SPDX-License-Identifier: MIT
#
# template_calls_test.sh: each template that is written out in a call has whole brackets, and an argument for each gap.
# The compiler cannot check that, and a rare sentence would fail its assertion in front of a user.
. sim/tests/outside.sh

# Prints the calls that do not fit. Plans and events fill no gap, so more arguments than gaps are allowed.
misfits() {
    awk '
    function count(s, pattern) { return gsub(pattern, "", s) }
    function check(rest,    template, depth, arguments, i, c) {
        for (; match(rest, /^ *"[^"]*"/); rest = substr(rest, RLENGTH + 1))
            template = template substr(rest, 1, RLENGTH)
        if (template == "" || rest !~ /^[,)]/)
            return
        gsub(/"[^"]*"/, "", rest)
        for (i = 1; depth >= 0 && i <= length(rest); i++) {
            c = substr(rest, i, 1)
            depth += (c == "(") - (c == ")")
            arguments += c == "," && depth == 0
        }
        if (count(template, "[{][}:#]|\\[[?]") > arguments || count(template, "\\[") != count(template, "\\]"))
            print FILENAME ":" FNR ":" template
    }
    !/^ *\/?\* |^#/ { statement = statement $0 }
    /;$/ {
        gsub(/\\\\[][{]|\\./, "xx", statement)
        gsub("\047[(),\"]\047", "x", statement)
        while (match(statement, /SAY\(([^,()]|\([^()]*\))*,|PHRASE\(/)) {
            statement = substr(statement, RSTART + RLENGTH)
            check(statement)
        }
        statement = ""
    }' "$@" >out 2>err
}

name="a missing argument or bracket is found"
printf '%s\n' 'SAY(f(a, b), "{} "' '"[?x]", g(1, 2));' 'x = PHRASE("[{}", 1);' 'SAY(t, "\\[{}", 1);' >calls.c
misfits calls.c
says calls.c:2
says calls.c:3
says_not calls.c:4

name="all templates fit their arguments"
misfits "$tree"/*.c "$tree"/reports/*/*.c "$tree"/reports/cli/*/*.c
prints_nothing
silent
conclude
