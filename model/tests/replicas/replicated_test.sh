#!/bin/sh
# SPDX-License-Identifier: MIT
#
# replicated_test.sh: every lock and queue of the library that has a server works on replicas, and under every server protocol.
# Slow: it plays many stories.
. sim/tests/outside.sh

library=$tree/scenarios/protocols designs=$tree/model/tests/replicas
servers=$("$fencepost" list protocols | sed -n 's/^  server NAME \([a-z-]*\).*/\1/p')

# adapt DESIGN SERVER: puts $protocol into that file of this folder.
adapt() { sed "s/^\\($kind [a-z]*\\) .*/\\1 $protocol $place db $more/; s/^server db raft/server db $2/" "$designs/$1.fence" >story.fence; }

tried=0
for file in "$library"/*.fence; do
    protocol=$(basename "$file" .fence)
    place=$(sed -n 's/^  \([a-z]*\) NAME = .*/\1/p' "$file")
    if grep -q 'to claim:' "$file"; then kind=queue; elif grep -q 'to acquire:' "$file"; then kind=lock; else continue; fi
    # The options make a renewal fall into the gap of `keeps`.
    more='' cases='calm switched crashed waits tries keeps'
    case $protocol in
    sqs | redlock) continue ;;
    advisory) cases='calm switched crashed keeps' ;;     # a standby grants it: faults/name-that-follows-late.fence
    consul) cases='calm switched crashed waits tries' ;; # its client gives up at the first error
    celery) more='prefetch off acks late' ;;
    etcd | lock-server | shedlock) more='ttl 30s' ;;
    redisson) more='unanswered resend' ;; # the designs do not handle an `acquire` that times out
    redis-zset) more='permits 1' ;;
    kafka-group) more='partitions 2' ;; # one for each worker
    sidekiq) more='fetch super' ;;
    solid-queue) more='renew 10s' ;;
    zookeeper) more='ttl 30s stop-at lost' ;;
    esac
    adapt "$kind" ''
    for case in $cases; do check "$protocol on replicas: $case" 0 run -q --case "$case" story.fence; done
    for server in $servers; do
        [ "$server" != sentinel ] || server='sentinel sentinels s1..s3'
        adapt "$kind-under-protocol" "$server"
        check "$protocol under $server" 0 run -q story.fence
    done
    tried=$((tried + 1))
done
kind=lock protocol=redisson place=$(sed -n 's/^  \([a-z]*\) NAME = .*/\1/p' "$library/redisson.fence") more=''
adapt lock-under-protocol managed
check "by default, redisson does not repeat an \`acquire\` that a failover leaves unanswered" 1 run story.fence
says 'timeout'
name="the library has locks, queues and servers"
if [ $tried -ge 15 ] && [ "$(echo "$servers" | wc -l)" -ge 7 ]; then good; else bad "only $tried, and $servers"; fi
conclude
