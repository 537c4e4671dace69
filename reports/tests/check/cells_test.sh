#!/bin/sh
# SPDX-License-Identifier: MIT
#
# cells_test.sh: each broken cell of the starters and of the real systems can be replayed, and its window is right.
# Nightly: it checks each file, and replays each cell.
. sim/tests/outside.sh

name="the cells are replayed"
command -v python3 >/dev/null || {
    skip "python3 is missing"
    conclude
    exit
}

# replay FILE OPTION...
replay() {
    name="the cells of ${1#"$tree"/}"
    if python3 "$tree/reports/tests/check/cells.py" "$fencepost" "$@" >out 2>err; then good; else bad "cannot be read"; fi
    prints_nothing
    cat err >>played
}

seconds=3s
if samples; then seconds=1s; fi
for file in "$tree"/scenarios/start/*.fence; do replay "$file" -j 1 --time $seconds; done
for file in "$tree"/scenarios/systems/*.fence; do
    # One server protocol stands for all: each uses up its time.
    case $file in */pair.fence) ;; *) if samples || grep -q '^server .* replicas ' "$file"; then continue; fi ;; esac
    replay "$file" -j 1 --time 1s
done
name="there were cells to replay"
if [ "$(awk '{ n += $2 } END { print n }' played)" -gt 20 ]; then good; else bad "only a few"; fi

cat >kin.fence <<'END'
fencepost 2
case plain
case stops with stop-on-loss
case fenced with store-token
lock l central ttl 10s
store db
node a b
a, b:
  acquire l
  keep l
  work 4s
  write db me
may delay up to 20s
may pause a b up to 20s
END
# cells FILE DESIGN
cells() { python3 -c 'import json, sys
print([d["cells"] for d in json.load(open(sys.argv[1]))["designs"] if d["name"] == sys.argv[2]][0])' "$@"; }
check "designs that differ only in their safeguards" 1 check kin.fence --json
cp out together
for design in plain stops fenced; do
    name="$design has the same cells beside the others as alone"
    "$fencepost" check kin.fence --case $design --json >out
    if cells together $design >beside && cells out $design | cmp -s - beside; then good; else bad "they differ"; fi
done
conclude
