#!/bin/sh
# outputs.sh DIR COMMAND...: what a fencepost (perhaps under an emulator) makes beside digests, written into DIR, made
# anew: pages, exports, and what two searches find. Prints the sum of each file; these too are the same bytes everywhere.
dir=$1
shift
. .make/own_files.sh
make_stage
"$@" report -o "$stage" scenarios/seeds || exit 1
for format in jsonl csv shiviz perfetto edn mermaid dot; do
    "$@" trace --format "$format" --case checked scenarios/seeds/f1-paused-leader.fence >"$stage/f1.$format" || exit 1
done
# What a search finds, and how many states there are.
found=$("$@" fuzz scenarios/seeds/f1-paused-leader.fence --case checked --rediscover all -n 500 -j 2 --json)
[ $? -eq 1 ] || exit 1
printf '%s\n' "$found" | sed 's/"command":"[^ ]*/"command":"fencepost/g' >"$stage/f1.found" # each build has its own path
"$@" exhaust scenarios/seeds/f2-even-split.fence --faults 1 --json >"$stage/f2.exhausted" || exit 1
publish "$dir"
cd "$stage" && find . -type f | LC_ALL=C sort | xargs cksum
