#!/bin/sh
# What it is: Redis with replicas and sentinels, as in `server cache runs sentinel replicas 3 down-after 5s`.
#   The servers are cache1, cache2 and so on, and cache1 begins as the primary. The sentinels are cache-s1 and so on.
#   They call the primary by the cluster's name. `options` is added to each server's command line.
# Written for: Redis 7.0. It needs 6.2 or later, for host names.
#
#: option replicas 2
#: option sentinels 3
#: option agree 2
#: option down-after 30s
#: option failover-timeout 3m
#: option options ""
#: members replicas ""
#: members sentinels "-s"
#: env SENTINELS ":26379"
#: ready 5s
#: primary ":M "
#: standby ":S "
#: failover
# shellcheck disable=SC2154,SC2086 # Fencepost sets the variables, and `options` is a list

if [ "$agree" -lt 1 ] || [ "$agree" -gt "$sentinels" ]; then
    echo "expected 'agree' from 1 to $sentinels, the number of sentinels: else no failover can ever happen"
    exit 2
fi

if [ "$group" = failover ]; then
    exec 2>&1
    exec redis-cli -e -h "$cluster-s1" -p 26379 sentinel failover "$cluster"
fi

# Sentinels rewrite these files, so a server keeps its role when it starts again.
if [ "$group" = replicas ]; then
    if [ ! -e redis.conf ]; then
        printf '%s\n' 'protected-mode no' 'repl-diskless-sync-delay 0' >redis.conf
        [ "$number" = 1 ] || { echo "replicaof ${cluster}1 6379" >>redis.conf && sleep 0.1; }
    fi
    exec redis-server ./redis.conf $options
fi

# A sentinel learns of replicas from the primary, and asks only every 10s. So it begins after they have connected.
if [ ! -e sentinel.conf ]; then
    printf '%s\n' 'sentinel resolve-hostnames yes' "sentinel monitor $cluster ${cluster}1 6379 $agree" \
        "sentinel down-after-milliseconds $cluster $down_after" \
        "sentinel failover-timeout $cluster $failover_timeout" >sentinel.conf
    sleep 1
fi
exec redis-server ./sentinel.conf --sentinel
