#!/bin/sh
# make fuzz-gates: prints what `fencepost gates` says of the whole library, and keeps it in build/GATES.md: the totals,
# then the tables, folder by folder. Half an hour on one core.
#
#   BUILD=build sh fuzz/gates.sh [TEXT]     TEXT: what the command printed before
. .ci/steps.sh
. fuzz/library.sh

text=${1:-$BUILD/gates.txt}
if [ $# -eq 0 ]; then
    "$BUILD/fencepost" gates --steps 5 $measured >"$text.part" || exit
    mv "$text.part" "$text"
fi

# The tables of a folder end with its totals: "FOLDER: N cases".
totals() { awk '/^all [0-9]+ cases?$/ { on = 1 } on { print "    " $0 }' "$text"; }
folders() {
    awk '
        function flush(  i) { for (i = 0; i < n; i++) print "    " row[i]; n = 0 }
        /^all [0-9]+ cases?$/ { exit }
        /^[^ ].*: [0-9]+ cases?$/ { folder = $0; sub(/: [0-9]+ cases?$/, "", folder); m = 0; in_totals = 1 }
        in_totals && /^[^ ]/ && !/: [0-9]+ cases?$/ { put() }
        in_totals { total[m++] = $0; next }
        { row[n++] = $0 }
        function put(  i) {
            print "## " folder "\n"
            for (i = 0; i < m; i++) print "    " total[i]
            print "\n<details><summary>case by case</summary>\n"
            flush()
            print "\n</details>\n"
            in_totals = 0
        }
        END { if (in_totals) put() }' "$text"
}

out=$BUILD/GATES.md
{
    cat <<'END'
# Which gate stops what

This page has the output of `fencepost gates --steps 5` for each case of the library that holds. fuzz/README.md explains
the columns. It leaves out scenarios/moments, and nine incidents with long runs that fuzz/library.sh names.

## All of them

END
    totals
    echo
    folders
} >"$out.part" && mv "$out.part" "$out" && cat "$out"
