#!/bin/sh
# make bless: accepts today's digests, traces, answers and pictures as the right ones.
set -eu
. .make/own_files.sh
make_stage
sh .make/golden.sh bless "$BUILD/fencepost"
FENCEPOST_BLESS=1 "$BUILD/tests" "is what was blessed"
FENCEPOST_BLESS=1 FENCEPOST=$BUILD/fencepost sh reports/tests/answers_test.sh
# shellcheck disable=SC2016 # the backticks are Markdown
sed -n '/^```fence lock.fence/,/^```$/p' README.md | grep -v '^```' >"$work/lock.fence"
"$BUILD/fencepost" report -o "$stage" --case today "$work/lock.fence"
cp "$stage/lock.svg" scenarios/manual/timeline.svg
"$BUILD/fencepost" fuzz scenarios/start/election.fence --case today --rediscover all -o "$work/found.fence" \
    >/dev/null 2>&1 || [ $? -eq 1 ]
"$BUILD/fencepost" report -o "$stage" "$work/found.fence"
cp "$stage/found.svg" scenarios/manual/split-brain.svg
