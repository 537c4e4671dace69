#!/bin/sh
# What it is: etcd with several members, as in `server db runs etcd members 3`. They are db1, db2 and so on.
#   etcdctl finds them by itself. `options` is added to each member's command line.
# Written for: etcd 3.4.
#
#: option members 3
#: option election-timeout 1s
#: option options ""
#: members members ""
#: env ETCDCTL_ENDPOINTS ":2379"
#: ready 3s
#: primary "became leader at term " term
#: standby "became follower at term "
#: failover
# shellcheck disable=SC2154,SC2086 # Fencepost sets the variables, and `options` is a list

if [ "$group" = failover ]; then
    exec 2>&1
    command -v etcdctl >/dev/null || { echo 'etcdctl is not in PATH' && exit 1; }
    unset ETCDCTL_ENDPOINTS
    follower=$(etcdctl --endpoints "$cluster:2379" endpoint status --cluster 2>/dev/null | awk -F ', ' '!/true/ { print $2; exit }')
    exec etcdctl --endpoints "$cluster:2379" move-leader "$follower"
fi

peers=
while [ "$members" -gt 0 ]; do
    peers=$cluster$members=http://$cluster$members:2380${peers:+,$peers}
    members=$((members - 1))
done
exec etcd --name "$NAME" --initial-cluster "$peers" \
    --election-timeout "$election_timeout" --heartbeat-interval $((election_timeout / 10)) \
    --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$NAME:2379" \
    --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$NAME:2380" $options
