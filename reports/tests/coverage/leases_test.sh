#!/bin/sh
# SPDX-License-Identifier: MIT
#
# leases_test.sh: heartbeats, quorums and served stores have outcomes, and the suggested tests reach them all.
# Slow: it works out the coverage of each design twice.
. sim/tests/outside.sh

cover() { check "$1" 0 coverage design.fence -j 1 --work 1% -v -o pages; }

# agrees: the page and the tracefile have the counts of the terminal.
agrees() {
    holds pages/index.html "$(sed -n '1s/.*\(Your tests[^.]*\).*/\1/p' out)"
    listed="$(grep -c '^    \[x\]' out) $(grep -c '^    \[.\]' out)"
    branches=$(awk -F '[:,]' '$1 == "BRDA" && $3 == 1 { n++; hit += $5 > 0 } END { print hit, n }' pages/index.tests/*.info)
    if [ "$listed" = "$branches" ]; then good; else bad "the tracefile has $branches, not $listed"; fi
}

# reaches_all NAME OUTCOME...
reaches_all() {
    design=$1
    shift
    rm -rf pages
    cover "the outcomes of $design"
    for outcome; do says "$outcome"; done
    if grep '^    \[ \]' out | grep -qv 'hint: .'; then bad "an outcome has no hint"; else good; fi
    agrees
    sed -n 's/^ \{10\}//p' out >>design.fence
    cover "the suggested tests reach every outcome of $design"
    says 'Your tests reach all'
    agrees
    if grep -Eq '^(BR)?DA:.*,0$' pages/index.tests/*.info; then bad "lcov has less than 100 %"; else good; fi
}

# lease DECLARATION OUTCOME...
lease() {
    case $1 in
    lock*) take='acquire l' held=l end=release ;;
    *) take='claim q as j' held=j end=complete ;;
    esac
    printf '%b\n' 'fencepost 2' "$1" 'store db' 'node a b' 'a, b:' "  $take" "  keep $held" '  work 12s' \
        '  write db/x me' "  $end $held" >design.fence
    reaches_all "$@" '[x] waits' '[x] renews the lease' '[ ] has a renewal refused' \
        '[ ] gets no answer until the lease ends    hint: a link is cut'
}

lease 'queue q lease 9s\n  job "1"' '[ ] gets no answer, and retries'
says_not 'majority'
lease 'lock l quorum voters 3 ttl 9s' '[ ] takes over' '[ ] finds no majority' 'hint: most voters are cut off'
if ! samples; then
    for service in 'lock l central ttl 9s' 'lock l redis-nx ttl 9s' 'lock l etcd ttl 9s' \
        'queue q skip-locked lease 9s\n  job "1"\nuntil 40s'; do
        lease "$service" '[ ] gets no answer, and retries'
    done
    grep -Ev '^(until|test)' design.fence >endless.fence
    check "a worker that polls for ever leaves the coverage undecided" 0 coverage endless.fence -j 1 --work 1%
    says 'Coverage is undecided'
fi

for protocol in etcd redisson zookeeper consul client-go dynamodb; do
    printf '%s\n' 'fencepost 2' "lock l $protocol" 'store db' 'node a b' 'a, b:' '  acquire l' '  work 40s' \
        '  write db/x me' '  release l' >design.fence
    reaches_all "$protocol, which renews without keep" '[x] renews the lease' '[ ] has a renewal refused' \
        '[ ] gets no answer until the lease ends'
    ! samples || break
done

# ticks NAME OUTCOME LINES FILE: the tests reach that outcome on just those lines. Semicolons separate the file's lines.
ticks() {
    echo "fencepost 2;node a;$4;may pause a up to 1s" | tr ';' '\n' >design.fence
    cover "$1"
    lines=$(awk -v outcome="[x] $2" '/^ ?[0-9]+  / { line = $1 } index($0, outcome) { print line }' out | xargs)
    if [ "$lines" = "$3" ]; then good; else bad "the lines are '$lines', not '$3'"; fi
}
both='a:; acquire l; acquire m; work 15s; release m; release l'
ticks "a keep takes the renewals of its own acquire" renews '5 9' \
    'lock l etcd ttl 9s;a:; acquire l; work 4s; release l; acquire l; keep l; work 4s; release l'
ticks "two locks on one server have their own renewals" renews 6 "lock l etcd ttl 9s;lock m etcd ttl 10m;$both"
ticks "and their own refusals" 'has a renewal refused' 6 \
    "lock l etcd ttl 9s;lock m etcd ttl 10m;$both;test at 1s: pause a for 20s"
ticks "the loss of one lock does not end the lease of another" 'gets no answer until' '' \
    "lock l etcd ttl 9s;lock m redisson;$both;test at 1s: pause a.keeper for 12s"
ticks "a reentrant lock is renewed until its last release" renews 5 \
    'lock l redisson;a:; acquire l; acquire l; release l; work 15s; release l'
cut_off='lock l dynamodb;a:; acquire l; work 50s; release l;test at 1s: cut a - l for 2m'
ticks "a client that gives up by itself got no answer" 'gets no answer until' 5 "$cut_off"
ticks "and was not refused" 'has a renewal refused' '' "$cut_off"

printf '%s\n' 'fencepost 2' 'lock l central ttl 9s' 'node a' 'a:' '  acquire l' '  keep l' '  work 4s' '  release l' \
    'may pause a up to 1s' >design.fence
cover "what no allowed fault reaches is not counted"
says 'Your tests reach all 3 outcomes'

grep -v '^case fixed' "$tree/fuzz/tests/kinds/served.fence" >design.fence
reaches_all "a served store" 'found in samples' '[ ] runs after the lease has ended' 'HARM: it can let an old holder'

printf '%s\n' 'fencepost 2' 'node a b' 'a:' '  lead until boottime + 9s' '  wait 3s' '  send b "wait"' '  wait 20s' 'b:' \
    '  receive within 10s' '  on ok: wait 30s' '  on timeout: go on' '  lead' '  wait 1s' \
    'may drift up to 200000ppm' 'may partition' >design.fence
cover "harm that takes several faults names their kinds"
says "a link is cut and a worker's clock is wrong"
conclude
