#!/bin/sh
# make bless: accepts today's digests, traces, answers and pictures as the right ones.
set -eu
sh .make/golden.sh bless "$BUILD/fencepost"
FENCEPOST_BLESS=1 "$BUILD/tests" "is what was blessed"
FENCEPOST_BLESS=1 FENCEPOST=$BUILD/fencepost sh reports/tests/answers_test.sh
# shellcheck disable=SC2016 # the backticks are Markdown
sed -n '/^```fence lock.fence/,/^```$/p' README.md | grep -v '^```' >"$BUILD"/lock.fence
"$BUILD/fencepost" report -o "$BUILD/story" --case today "$BUILD/lock.fence"
cp "$BUILD/story/lock.svg" scenarios/manual/timeline.svg
