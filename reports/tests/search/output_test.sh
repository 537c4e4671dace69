#!/bin/sh
# SPDX-License-Identifier: MIT
#
# output_test.sh: the -o of a search replaces a finding or a shard, and never a file of the user.
. sim/tests/outside.sh

design() { # FIRST-LINES...
    printf '%s\n' 'fencepost 2' "$@" 'lock m central ttl 10s' 'store db' 'node a b' 'a, b:' '  acquire m' '  work 1s' \
        '  write db/x me' '  release m' 'may pause'
}
# refuses NAME ARGUMENT...: the command leaves mine.fence as it is.
refuses() {
    cp mine.fence before
    what=$1
    shift
    fed mine.fence "$what" 2 "$@" -o mine.fence
    complains 'would be lost'
    same mine.fence before
}

design 'case today holds' >other.fence
design '# I keep this minimal: one lock, two workers' 'case today holds' >mine.fence
for command in fuzz exhaust shrink; do
    refuses "$command keeps its input, whatever a comment says" $command mine.fence
    refuses "$command keeps its standard input" $command -
    refuses "$command keeps another scenario" $command other.fence
done
refuses "a shard keeps a scenario" fuzz other.fence -n 8 --shard 1/1
check "a shard" 1 fuzz other.fence -j 1 -n 200 --shard 1/1 -o one.shard
check "replaces an older shard" 1 fuzz other.fence -j 1 -n 200 --shard 1/1 -o one.shard
refuses "a merge keeps a scenario" fuzz --merge one.shard

design 'case today holds' 'lock "unfinished' >mine.fence
refuses "a scenario with a mistake is kept" fuzz other.fence
{ printf '\357\273\277' && design 'case today holds' | awk '{ printf "%s\r\n", $0 }'; } >mine.fence
refuses "so is one from Windows" fuzz other.fence
design 'case today holds' | sed 1d >mine.fence
refuses "and a draft without its first line" fuzz other.fence
check "a finding" 1 fuzz other.fence -j 1 -o found.fence
{ cat found.fence && echo 'case fenced with store-token holds'; } >mine.fence
refuses "and a finding to which the user has added a case" fuzz other.fence

check "a finding replaces a finding" 1 fuzz other.fence -j 1 -o found.fence
check "it is shrunk onto itself" 0 shrink found.fence -o found.fence
fed found.fence "also from standard input" 0 shrink - -o found.fence
check "and searched again" 1 fuzz found.fence --case today -j 1 -o found.fence
echo 'int my_work;' >mine.fence
for command in fuzz exhaust shrink; do refuses "$command keeps a file that is no scenario" $command other.fence; done
refuses "so does a shard" fuzz other.fence -n 8 --shard 1/1
refuses "and a merge" fuzz --merge one.shard
refuses "and it says so before a search without an end" fuzz other.fence --with store-token -t 1h
printf '\0\0\0\0\0\0\0\0' >mine.fence
refuses "bytes that could be a fuzzer input are kept" shrink found.fence --as-is --to-input
{ echo 'What I saw last night:' && cat found.fence; } >mine.fence
refuses "so are notes that quote a finding" fuzz other.fence
{ cat one.shard && echo 'Ask Kim about this one.'; } >mine.fence
refuses "and notes below a shard" fuzz other.fence -n 8 --shard 1/1
awk 'BEGIN { for (i = 0; i < 200000; i++) printf "%100d\n", i }' >mine.fence
refuses "and a file that is too large for a scenario" fuzz other.fence
ln -s nowhere dangling
check "and a link that leads nowhere" 2 fuzz other.fence -o dangling
if [ -L dangling ]; then good; else bad "the link was replaced"; fi
: >empty
check "an empty file is replaced" 1 fuzz other.fence -j 1 -o empty
holds empty 'no-stale-write is broken'

# The command checks -o, and then waits for its scenario.
name="a file that the user saves during the search is kept"
mkfifo pipe
"$fencepost" fuzz - -j 1 -o late <pipe >out 2>err &
{ awk 'BEGIN { for (i = 0; i < 3000; i++) printf "# %70d\n", i }' && echo mine >late && cat other.fence; } >pipe
wait $!
got=$?
if [ $got -eq 2 ]; then good; else bad "status $got, not 2"; fi
holds late mine
says 'no-stale-write is broken'

# It has too many possible faults for a search, so `shrink --as-is` only writes out its list of faults.
design 'case today violates no-stale-write' 'node w1..w100' 'w1..w100: wait 3s' \
    'at 500ms: pause whoever holds m for 15s' | grep -v '^may' >many.fence
printf '%s\n' 'fencepost 1' 'case a holds' 'store s' 'node w1 w2' 'w1: write s 1' 'w2:' '  wait 1s' '  read s as x' \
    '  write s x + 1' 'may drop w1 -> s' >error.fence
for time in first second; do
    check "a finding without a proof, the $time time" 0 shrink --as-is many.fence -o of-list.fence
    holds of-list.fence 'a search wrote this file'
    check "an error in a program, the $time time" 1 fuzz error.fence -j 1 -o of-error.fence
    holds of-error.fence 'stops with an error'
done
conclude
