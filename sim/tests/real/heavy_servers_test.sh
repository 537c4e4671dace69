#!/bin/sh
# Large servers run with their default settings and no `limit` line, and repeat.
# Nightly: each takes seconds to start.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
PATH=/usr/bin:$PATH:/usr/sbin

has() {
    command -v "$1" >/dev/null && return
    skip "$1 is missing (sh .make/deps.sh test ci nightly)"
    return 1
}

cat >mariadb.sh <<'END'
[ -d data ] || mariadb-install-db --no-defaults --datadir="$PWD/data" --skip-test-db || exit
exec mariadbd --no-defaults --datadir="$PWD/data" --socket="$PWD/sock" --bind-address="$ADDRESS" --skip-grant-tables
END
cat >mariadb.real <<'END'
fencepost 2
server db runs "sh $HERE/mariadb.sh"
node w runs "sleep 5; mariadb --no-defaults -h db -e 'create database a; create table a.t select 7 as i' && echo written"
after w prints "written": crash db for 2s
at end: expect output "mariadb --no-defaults -h db -N -e 'select i from a.t'" = 7
END
name='MariaDB keeps a commit over a crash'
if has mariadbd && has mariadb; then
    check "$name" 0 run --real --repeat 2 mariadb.real
    says 'all had the same order and times'
fi

# Its heartbeat is a time of a file that has been removed.
printf '%s\n' 'import time' 'def app(environ, respond): time.sleep(100)' >slow.py
printf '%s\n' 'import socket, time' 'time.sleep(60)' 's = socket.create_connection(("web", 8000))' \
    's.send(b"GET / HTTP/1.0\r\n\r\n")' 'begun = time.time()' 's.recv(1)' 'assert 29 < time.time() - begun < 33' >ask.py
name='gunicorn kills a worker after its timeout of 30s'
if has gunicorn; then
    one_node 'python3 ask.py && echo passed' "server web runs \"gunicorn --chdir \$HERE -b 0.0.0.0:8000 slow:app\""
    check "$name" 0 run --real w.fence
fi

cat >rabbitmq.sh <<'END'
printf '%s\n' "listeners.tcp.1 = $ADDRESS:5672" 'loopback_users = none' >rabbitmq.conf
echo '[].' >plugins
export RABBITMQ_CONFIG_FILE=$PWD/rabbitmq.conf RABBITMQ_MNESIA_BASE=$PWD/data RABBITMQ_LOG_BASE=$PWD RABBITMQ_LOGS=-
export RABBITMQ_ENABLED_PLUGINS_FILE=$PWD/plugins RABBITMQ_NODENAME=rabbit@$NAME
PATH=$HERE/erlang/bin:$PATH exec "$HERE/rabbitmq/bin/rabbitmq-server"
END
cat >client.py <<'END'
import sys, pika
c = pika.BlockingConnection(pika.ConnectionParameters("mq", heartbeat=5)).channel()
c.queue_declare("jobs", durable=True)
if sys.argv[1:]:
    c.basic_publish("", "jobs", "order-7")
for method, _, body in c.consume("jobs"):
    print("charged", body.decode())
    c.basic_ack(method.delivery_tag)
END
cat >rabbitmq.real <<'END'
fencepost 2
server mq runs "sh $HERE/rabbitmq.sh"
node w1 runs "sleep 15; python3 client.py publish"
node w2 runs "sleep 18; python3 client.py"
line "charged" means effect
before w1 prints "charged": pause w1 for 25s
until 50s
END
name="RabbitMQ gives a paused consumer's job to another"
unpacked=$(dirname "$fencepost")/rabbitmq/usr/lib
if has "$unpacked/erlang/bin/erl"; then
    cp -R "$unpacked/erlang" "$unpacked/rabbitmq" .
    # RabbitMQ starts Erlang's name server through the second script.
    sed -i "s|/usr/lib/erlang|$PWD/erlang|" erlang/bin/erl erlang/erts-*/bin/erl
    check "$name" 1 run --real --repeat 2 rabbitmq.real
    says effect-once
    says 'all had the same order and times'
fi
conclude
