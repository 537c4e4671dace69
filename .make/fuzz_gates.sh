#!/bin/sh
# make fuzz-gates: prints what `fencepost gates` says of the library, and keeps it in build/GATES.md.
# It takes half an hour on one core. SCOPE names other files or folders.
set -eu
. .make/own_files.sh
out=$BUILD/GATES.md
may_replace "$out" BUILD
make_stage

# One case of these nine incidents takes as long as all the other cases together.
library=$(find scenarios/controls scenarios/faults scenarios/incidents scenarios/seeds scenarios/traps -name '*.fence' |
    LC_ALL=C sort | grep -Ev 'inc-(16|35|47|52|53|60|80|91|92)-')
{
    printf '# Which safeguard stops what\n\nThe output of "fencepost gates FILE" explains the columns.\n\n~~~\n'
    # shellcheck disable=SC2086 # a list of paths
    "$BUILD/fencepost" gates --steps 5 ${SCOPE:-$library}
    echo '~~~'
} >"$work/table"
mv "$work/table" "$out"
cat "$out"
