#!/bin/sh
# SPDX-License-Identifier: MIT
#
# old_options_test.sh: searches that e6c233d3 saved with `--find split-brain`, with `--strict` and with neither still
# open with the same command line, and keep their findings. Opening a folder rewrites it, so each is opened again.
. sim/tests/outside.sh
saved=$tree/fuzz/tests/released/e6c233d3
cp -R "$saved/." .

keeps_files() { for file in "$saved/$1"/*.fence; do same "$file" "${file#"$saved/"}"; done; }

# In that release, split-brain stood for any overlap, also the harmless one of a fenced lease.
for time in first second third; do
    check "a folder keeps its harmless overlaps, the $time time" 1 \
        fuzz fenced.fence -j 1 -n 100 -k --find split-brain --state overlap
    says '4 findings in overlap: single-actor by w1, single-holder by w2, single-actor by w2, single-holder by w1'
    keeps_files overlap
    holds_not overlap/fenced.state 'fencepost-search 12'
done
check "so do its shards" 1 fuzz --merge overlap-1.shard overlap-2.shard
says 'range 0 200'
says 'finding single-actor w1 '
says 'finding single-holder w2 '
check "and one names the same fault" 0 shrink --find split-brain fenced.fence overlap-1.shard --as-is
says 'before db commits w1: pause w1 for 20s'

# Only --strict counted the harm of unpredicted.fence.
cp -R strict default
for search in '--strict --state strict' '--state default'; do
    for time in first second third; do
        # shellcheck disable=SC2086 # a list of options
        check "a folder of --strict keeps its findings with $search, the $time time" 1 \
            fuzz unpredicted.fence -j 1 -n 1 -k $search
        says "3 findings in ${search##* }: single-holder by w2, single-actor by w1, single-holder by w1"
    done
done
keeps_files strict
holds_not strict/today.state 'fencepost-search 12'
same strict default
check "so do its shards" 1 fuzz --merge --strict strict-1.shard strict-2.shard
says 'range 0 200'
says 'line after leader queues w2: pause w1 for 11.345s'

check "a folder of a plain search opens" 0 fuzz unpredicted.fence -j 1 -n 1 -k --state plain
check "and then finds the harm that it had passed" 1 fuzz unpredicted.fence -j 1 -n 200 -k --state plain
says 'findings in plain'
check "its shards merge, and do not pass" 4 fuzz --merge plain-1.shard plain-2.shard -o merged.shard
complains 'an earlier version judged some shards'
holds merged.shard 'range 0 200'
conclude
