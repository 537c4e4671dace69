#!/bin/sh
# SPDX-License-Identifier: MIT
#
# classics_test.sh: each classic failure has its designs, its row in the manual, and an example that shows it.
# Slow: it explains every failing case of each example.
. sim/tests/outside.sh

# One line for each row of the table: its id, its name, its fix and its example, with tabs between them.
sed -n '/^#define CLASSIC_TABLE/,/clang-format on/p' "$tree/fuzz/explain/classic.h" | tr -d '\\\n' |
    sed_lines 's/X(CLASSIC_/\n/g' | awk -F '"' 'NF > 6 { printf "%s\t%s\t%s\t%s\n", $2, $4, $6, $(NF - 1) }' >rows
rows=$(grep -c '^    X(CLASSIC_' "$tree/fuzz/explain/classic.h")
if [ "$rows" -gt 0 ] && [ "$(wc -l <rows)" -eq "$rows" ]; then good; else bad "the table was not read"; fi

while IFS="$(printf '\t')" read -r id title fix example; do
    designs=$tree/reports/tests/check/classics/$id.stories
    if [ "$(grep -c "^#> prints \"failure\":\"$id\"" "$designs")" -ge 2 ] &&
        grep -q "^#> does not print \"failure\":\"$id\"" "$designs"; then
        good
    else
        bad "$id lacks two designs that get it, or a near miss"
    fi
    if grep -F "| $title |" "$tree/scenarios/manual/failures.md" | grep -F "| $fix |" | grep -qF "${example#scenarios/}"; then
        good
    else
        bad "the manual has no row for $id with its fix and example"
    fi
    case $example in
    */*) file=$tree/$example ;;
    *) file=$tree/scenarios/start/$example.fence ;;
    esac
    sed -n 's/^case \([^ ]*\) .*violates.*/\1/p' "$file" | while read -r failing; do
        "$fencepost" explain --json --case "$failing" "$file"
    done >explained
    if grep -q "\"failure\":\"$id\"" explained; then good; else bad "no case of $example shows $id"; fi
done <rows

conclude
