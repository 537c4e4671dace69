#!/bin/sh
# SPDX-License-Identifier: MIT
#
# waiting_test.sh: an answer comes before its fix, and --time and Ctrl-C hold in every phase.
# shellcheck source=sim/tests/outside.sh
. sim/tests/outside.sh
"$fencepost" new redis-lock >redis.fence

# stopped_after TEXT ARGUMENTS...: ends the command as soon as its pipe has a line with this text.
stopped_after() {
    text=$1
    shift
    rm -f pipe && mkfifo pipe
    "$fencepost" "$@" >pipe 2>err &
    while IFS= read -r line; do
        printf '%s\n' "$line"
        case $line in *"$text"*) kill $! ;; esac
    done <pipe >out
    wait
}
name='check prints its verdict and its table before it has a fix'
stopped_after 'NOT SAFE: ' check redis.fence --case today -j 1
says 'one fault'
says 'No fix was found before it was interrupted.'
name='check says NOT SAFE before its table is complete, and only once'
"$fencepost" new raft >raft.fence
rm -f pipe && mkfifo pipe
"$fencepost" check raft.fence --case today -j 1 >pipe 2>err &
{ dd bs=1 count=8 2>/dev/null && kill $! && cat; } <pipe >out
wait
says 'NOT SAFE: '
says_not 'NOT SAFENOT'
says 'undecided'
name='explain prints its story before it has a fix'
stopped_after '<- the violation' explain redis.fence
says 'Case today violates no-stale-write'
says_not 'Fix: '
name='coverage prints its outcomes before it has a fix'
stopped_after 'outcomes' coverage redis.fence --case today -j 1 -o report
says 'outcomes'
holds report/index.html 'No fix was found before it was interrupted.'

"$fencepost" new balance >balance.fence
check 'without --no-fix, there is a fix' 0 check balance.fence --case today --work 10%
says 'Fix: '
sed '/^Fix: /,$d' out >with_fix
check '--no-fix leaves it out' 0 check balance.fence --case today --work 10% --no-fix
says_not 'Fix: '
says 'Next: fencepost explain'
head -n "$(wc -l <with_fix)" out >without_fix
same with_fix without_fix
check 'explain takes it too' 0 explain balance.fence --no-fix
says 'Case today violates no-lost-update'
says_not 'Fix: '
check 'and so does coverage' 0 coverage redis.fence --case today --no-fix -o unfixed
holds unfixed/index.html 'looks for a tested fix'
check '--fix needs the search' 2 check balance.fence --no-fix --fix fixed.fence
complains 'use one of them'

costly=$tree/reports/tests/check/costly_to_judge.fence
for command in fuzz exhaust check coverage; do
    check "$command gives up a costly set-up at --time, and does not pass" 4 "$command" "$costly" --time 1ms
    grep -h -- '--time ran out' out err >said
    is_there said
done

check 'the answer of a stopped check needs no further runs' 4 check "$tree/reports/tests/check/loops/sqs-extend.fence" --time 1s
says 'UNDECIDED: no harm was found, but --time ran out.'

if script -qec true /dev/null </dev/null >/dev/null 2>&1; then
    on_terminal() { TERM=xterm script -qec "stty cols 200; '$fencepost' $1 >/dev/null" /dev/null </dev/null >out 2>err; }
    name='a long check says on a terminal what it still tries'
    on_terminal "check '$tree/reports/tests/check/loops/etcd-batch.fence' -j 1 --work 1%"
    says 'no harm so far in '
    says 'still trying: a worker pauses'
    name='so does a long set-up'
    on_terminal "fuzz '$costly' --time 2s"
    says 'still working: '
else
    skip 'there is no script command'
fi

conclude
