#!/bin/sh
# make coverage-twice: the pages of `make coverage` of two scenarios, written twice: the same bytes. They are those of a lock
# and of a queue, so that most of the code has a line that one, both or none runs.
. .make/steps.sh
. .make/own_files.sh
make_stage

export SEARCHED=scenarios/seeds/f1-paused-leader.fence
export OUT="$BUILD/coverage-twice" BUILD
export SCENARIOS='scenarios/seeds/f1-paused-leader.fence scenarios/seeds/j3-late-heartbeat.fence'
remove_report "$OUT"
sh .make/coverage.sh || exit 1
cp -r "$OUT" "$work/first"
sh .make/coverage.sh >/dev/null || exit 1
diff -r "$work/first" "$OUT" || exit 1
# What two scenarios come to cannot be little.
for page in index.html protocol.html protocol.info situations.html search.html; do
    [ -s "$OUT/$page" ] || { echo "there is no $page"; exit 1; }
done
! grep -l '<title>lcov failed' "$OUT"/*/index.html || { echo "lcov failed to write these"; exit 1; }
have gcov && [ ! -s "$OUT/code/model-services-store.c.html" ] && { echo "there is no page of model/services/store.c"; exit 1; }
echo "$(find "$OUT" -type f | wc -l) files, the same twice"
