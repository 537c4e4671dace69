#!/bin/sh
# SPDX-License-Identifier: MIT
#
# old_options_test.sh: searches that e6c233d3 saved with `--find split-brain`, with `--strict` and with neither still
# open with the same command line, and keep their findings.
. sim/tests/outside.sh
saved=$tree/fuzz/tests/released/e6c233d3
cp -R "$saved/." .

keeps_files() { for file in "$1"/*.fence; do same "$file" "$saved/$file"; done; }

# In that release, split-brain stood for any overlap, also the harmless one of a fenced lease.
check "a folder keeps its harmless overlaps" 1 fuzz fenced.fence -j 1 -n 1 -k --find split-brain --state overlap
says '4 findings in overlap: single-actor by w1, single-holder by w2, single-actor by w2, single-holder by w1'
keeps_files overlap
check "so do its shards" 1 fuzz --merge overlap-1.shard overlap-2.shard
says 'range 0 200'
says 'finding single-actor w1 '
says 'finding single-holder w2 '
check "and one names the same fault" 0 shrink --find split-brain fenced.fence overlap-1.shard --as-is
says 'before db commits w1: pause w1 for 20s'

# Only --strict counted the harm of unpredicted.fence.
check "a folder of --strict keeps its findings" 1 fuzz unpredicted.fence -j 1 -n 1 -k --strict --state strict
says '3 findings in strict: single-holder by w2, single-actor by w1, single-holder by w1'
keeps_files strict
check "so do its shards" 1 fuzz --merge --strict strict-1.shard strict-2.shard
says 'range 0 200'
says 'line after leader queues w2: pause w1 for 11.345s'

check "a folder of a plain search opens" 0 fuzz unpredicted.fence -j 1 -n 1 -k --state plain
check "its shards merge" 0 fuzz --merge plain-1.shard plain-2.shard -o merged.shard
holds merged.shard 'range 0 200'
conclude
