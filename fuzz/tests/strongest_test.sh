#!/bin/sh
# SPDX-License-Identifier: MIT
#
# --find split-brain shows the double grant of a broken lock, and never a split-brain for a correct one.
# Slow: it searches each of 102 generated locks.
# shellcheck source=/dev/null disable=SC2154,SC2034,SC2086
. sim/tests/outside.sh

write_lock() { # LOCK WORKERS SAFEGUARDS
    printf '%s\n' 'fencepost 2' "case c $3" "lock l $1 ttl 10s" 'store db' 'node a b' 'until 30s' \
        'ignore rule same-ending' 'a, b:' # both workers may end with a failed write
    case $2 in
    once) printf '  %s\n' 'acquire l' 'work 3s' 'write db/x me' 'release l' ;;
    loop) printf '  %s\n' 'repeat:' '  acquire l' '  write db/x me' '  wait 3s' '  release l' ;;
    renew) printf '  %s\n' 'acquire l' 'keep l' 'repeat every 4s: write db/x me' ;;
    esac
}
is_strong() { grep -Eq '("invariant":"|Found a violation of )(single-grant|one-leader-per-term)' "$1"; }
shows_strong() { if is_strong "$1"; then good; else bad "no split-brain comes first"; fi; }
shows_only_overlap() { # STATUS with|without: the token makes an overlap harmless
    case "$1 $2" in
    '0 with') good ;;
    '1 without') says '"invariant":"no-stale-write"' ;;
    *) bad "status $1" ;;
    esac
}
search='fuzz lock.fence -j 1 -n 5000 --json'

locks=0 double_grants=0
for voters in 1 2 3 4 5 6; do
    lock="quorum voters $voters"
    [ $voters -gt 1 ] || lock=central
    for workers in once loop renew; do
        for lacks in '' durable-grant strict-majority; do
            [ "$lock $lacks" != 'central strict-majority' ] || continue
            for token in with without; do
                locks=$((locks + 1))
                if samples && [ $((locks % 17)) -ne 4 ]; then continue; fi
                write_lock "$lock" $workers '' >lock.fence
                set -- --$token store-token ${lacks:+--without $lacks}
                name="$lock, workers that $workers, $*"
                "$fencepost" $search --find split-brain "$@" >out 2>err
                status=$?
                if [ -n "$lacks" ] && is_strong out; then
                    double_grants=$((double_grants + 1))
                    if [ $status -eq 1 ]; then good; else bad "status $status, not 1"; fi
                    continue
                fi
                shows_only_overlap $status $token
                [ -n "$lacks" ] || continue
                name="$name: no double grant is hidden"
                "$fencepost" $search --find single-grant "$@" >out 2>err
                shows_only_overlap $? $token
            done
        done
    done
done
name="some of the locks grant twice"
if [ $double_grants -gt 0 ]; then good; else bad "none does"; fi
echo "$double_grants locks showed their double grant"

write_lock 'quorum voters 4' once 'without strict-majority' >half.fence
{ cat half.fence && echo 'after a acquires l: pause a for 20s'; } >paused.fence
{ cat half.fence && echo 'at 1s: pause one of a b for 20s..21s'; } >seeded.fence
for file in half paused seeded; do
    set -- $file.fence --find split-brain
    check "fuzz shows the double grant of $1" 1 fuzz "$@" -j 1 --json
    shows_strong out
    check "a saved search does, for $1" 1 fuzz "$@" -j 1 --state $file
    is_there $file/c.single-grant.fence
    check "a shard does, for $1" 1 fuzz "$@" -j 1 -n 2000 --shard 1/1 -o shard
    shows_strong err
    check "and shrinks to it, for $1" 0 shrink "$@" shard --json
    shows_strong out
done
for again in 1 2 3 4 5; do
    check "a resumed search does not fall back to an overlap ($again)" 1 fuzz half.fence --find split-brain -n 1000 --state half
done
is_not_there half/c.single-holder.fence
is_not_there half/c.single-actor.fence
check "exhaust does" 1 exhaust half.fence --find split-brain -k 1 --json
shows_strong out
: >empty.input
check "an input of libFuzzer with an overlap leads to it" 0 shrink paused.fence empty.input --find split-brain --json
shows_strong out

write_lock central once '' >correct.fence
check "a harmless overlap does not hide harm" 1 fuzz correct.fence --find split-brain -n 200 --without store-token --json
says '"severity":"harm"'
echo 'before a writes db/x: pause a for 20s' >>correct.fence
set -- fuzz correct.fence --find split-brain -n 200
check "a harmless overlap in the file's own run passes" 0 "$@" --with store-token
check "an overlap that is asked for says that it is harmless" 1 "$@" --find single-holder --with store-token
complains 'Overlap in case c'
complains 'and no harm was seen'
complains '200 further schedules had no split-brain (single-grant)'
check "one that does harm says so" 1 "$@" --without store-token
complains 'Overlap in case c'
complains 'It violates no-stale-write'
conclude
