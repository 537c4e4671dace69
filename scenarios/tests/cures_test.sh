#!/bin/sh
# SPDX-License-Identifier: MIT
#
# cures_test.sh: no search breaks a case that systems/ or incidents/ offers as a cure.
# starters_test.sh searches the starters, and reports/tests/site/grade_test.sh the keys of the lessons.
# Slow: it searches the library.
# Part of CI: cures
. scenarios/tests/cures.sh

for file in "$tree"/scenarios/systems/*.fence; do
    # A complete search of a server protocol takes a minute or more.
    if grep -q '^server .* replicas ' "$file"; then sampled "$file" "$(last_case "$file")" 200; else proven "$file"; fi
done

# The cases that hold, and to which a `may` line applies. A mark that names no case names a safeguard, so it may apply.
cures() {
    awk '$1 == "case" { is_case[$2] = 1; if ($0 !~ / violates /) held[++n] = $2 }
        /^may / { all = 1 }
        /^\[[^#]*\] +may / { sub(/\] +may .*/, ""); gsub(/[][]/, " "); for (i = 1; i <= NF; i++) marked[$i] = 1 }
        END {
            for (mark in marked) if (!(mark in is_case)) all = 1
            for (i = 1; i <= n; i++) if (all || held[i] in marked) print held[i]
        }' "$1"
}

searched=0
for file in "$tree"/scenarios/incidents/*.fence; do
    for cure in $(cures "$file"); do
        unbroken "$file" "$cure"
        searched=$((searched + 1))
    done
done
name="incidents offer cures"
if [ $searched -gt 0 ]; then good; else bad "none has a may line"; fi

sed 's/ up to 5s//' "$tree"/scenarios/incidents/inc-56-*.fence >wider.fence
check "a durable grant does not cure a grant that arrives very late" 1 fuzz -j 1 -n 20000 --steps 1 --case durable wider.fence
says single-actor
conclude
