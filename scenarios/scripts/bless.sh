#!/bin/sh
# make bless: accepts today's digests, traces and pictures as the right ones.
set -eu
sh scenarios/scripts/golden.sh bless "$BUILD/fencepost"
FENCEPOST_BLESS=1 "$BUILD/tests" "is what was blessed"
"$BUILD/fencepost" report -o "$BUILD/story" --case today scenarios/start/redis-lock.fence
cp "$BUILD/story/redis-lock.svg" scenarios/manual/timeline.svg
