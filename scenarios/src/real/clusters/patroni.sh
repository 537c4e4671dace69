#!/bin/sh
# What it is: PostgreSQL with Patroni, as in `server pg runs patroni replicas 3 synchronous on with "schema.sql"`.
#   The servers are pg1, pg2 and so on, and pg1 begins as the primary. Its keys are in pg-etcd1 and so on.
#   The database, its users and its variables are those of `runs postgres`. PGHOSTS names all replicas.
#   `options` is added to Patroni's dynamic configuration, as in "failsafe_mode: true, maximum_lag_on_failover: 0".
#   There is no watchdog. An old primary is rewound.
# Written for: Patroni 3.0, PostgreSQL 15 and etcd 3.4.
#
#: option replicas 2
#: option etcd-members 1
#: option ttl 30s whole
#: option loop-wait 10s whole
#: option retry-timeout 10s whole
#: option synchronous off on strict
#: option start-timeout 5m
#: option sender-timeout 1m
#: option with ""
#: option options ""
#: members replicas ""
#: env PGHOSTS ""
#: postgres with
#: members etcd-members "-etcd"
#: ready 13s
#: primary "database system is ready to accept connections"
#: standby "database system is shut down"
#: standby "entering standby mode"
#: failover
# shellcheck disable=SC2154 # Fencepost sets the variables

unset PGHOST PGUSER PGDATABASE PGTARGETSESSIONATTRS PGOPTIONS
etcd_members() { seq "$etcd_members" | sed "s|.*|$1|" | paste -s -d , -; }
PATRONI_ETCD3_HOSTS=$(etcd_members "$cluster-etcd&:2379")
export PATRONI_ETCD3_HOSTS

case $group in
setup)
    for program in patroni etcd; do
        command -v $program >/dev/null && continue
        echo "$program: not found. Debian's packages are patroni, python3-etcd and etcd-server"
        exit 1
    done
    # Each replica begins with a copy of the stopped database, so no run needs initdb or pg_basebackup.
    set -e
    echo 'host replication all 192.0.2.0/24 trust' >>"$data/pg_hba.conf"
    mv "$data" "$data.made"
    for i in $(seq "$replicas"); do
        rm -rf "${data%1}$i"
        mkdir "${data%1}$i"
        cp -R "$data.made" "${data%1}$i/data"
    done
    exec rm -r "$data.made"
    ;;
failover)
    patronictl switchover --force "$cluster" 2>&1 | grep -E 'Error|failed' && exit 1
    exit 0
    ;;
etcd-members)
    exec etcd --name "$NAME" --initial-cluster "$(etcd_members "$cluster-etcd&=http://$cluster-etcd&:2380")" \
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$NAME:2379" \
        --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$NAME:2380"
    ;;
esac

[ ! -e patroni.yml ] || exec patroni patroni.yml

case $synchronous in
on) options="synchronous_mode: true, $options" ;;
strict) options="synchronous_mode: true, synchronous_mode_strict: true, $options" ;;
esac
cat >patroni.yml <<END
scope: "$cluster"
name: $NAME
restapi: {listen: "0.0.0.0:8008", connect_address: "$NAME:8008"}
watchdog: {mode: "off"}
bootstrap:
  dcs: {ttl: $((ttl / 1000)), loop_wait: $((loop_wait / 1000)), retry_timeout: $((retry_timeout / 1000)),
    master_start_timeout: $((start_timeout / 1000)), $options}
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $NAME:5432
  data_dir: "$PWD/data"
  bin_dir: "$(dirname "$(readlink -f "$(command -v initdb)")")"
  pgpass: "$PWD/pgpass"
  use_pg_rewind: true
  authentication: {superuser: {username: postgres}, replication: {username: postgres}}
  parameters: {wal_sender_timeout: $sender_timeout}
END

# etcd needs up to 2s for its election. The standbys begin when the leader key is taken.
sleep 3
[ "$number" = 1 ] || { sleep 0.5 && exec patroni patroni.yml; }

# The leader needs one round to make the standbys' slots, and a later one to choose a synchronous standby.
# A request that changes nothing starts a round at once, so the cluster is ready in time with any loop-wait.
python3 -S -c 'import socket, sys, time
for wait in 2, 5:
    time.sleep(wait)
    with socket.create_connection((sys.argv[1], 8008)) as api:
        api.sendall(b"PATCH /config HTTP/1.0\r\nContent-Length: 11\r\n\r\n{\"x\": null}")
        api.makefile().read()' "$NAME" 2>/dev/null &
exec patroni patroni.yml
