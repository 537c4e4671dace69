#!/bin/sh
# Stores six orders in etcd. With the argument `careless`, it takes a timeout for success.
# A client that restarts stores new orders. With the old keys, its writes would be counted twice and stored once.
begun=$(date +%s%N)
for order in 1 2 3 4 5 6; do
    answer=$(etcdctl --command-timeout 2s put "orders/$begun-$order" paid 2>&1)
    case ${1:-}:$answer in
    *:OK | careless:*'deadline exceeded'* | careless:*'timed out'*) echo "stored $order" ;;
    *) echo "failed $order" ;;
    esac
    sleep 1
done
