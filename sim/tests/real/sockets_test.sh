#!/bin/sh
# Sockets answer as on Linux, and TCP's timers fire when Linux's do. It needs no package.
# shellcheck disable=SC2016 # the nodes' shells expand these variables
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile sockets
compile limits

on_one_machine() {
    for part in timeouts resets full_buffer file ports "abstract $work" 'interface lo' udp udp_errors options; do
        same_as_linux "./sockets $part"
    done
    mkdir run
    same_as_linux "./sockets paths run/server $PWD/run/client | tr / _" # a trace shortens paths
    chmod 777 run/server
    same_as_linux './sockets stale run/server'
    rm -r run
}
on_one_machine
one_node './sockets options'
check 'an option that is not simulated is named' 0 run --real w.fence
says 'the socket option SO_RCVLOWAT (accepted)'

# plays NAME PART LINE...
plays() {
    title=$1 part=$2
    shift 2
    one_node "./sockets $part; sleep 1" 'until 2h' 'line "cut" means effect' "$@"
    check "$title" 0 trace --real --notes w.fence
}

sink='server s runs "$HERE/sockets sink"'
on_cut='after w prints "cut":'
times_out() { says "$1  w prints: read(client, bytes, 1) = -1"; says 'timed out'; }

same_as_linux './sockets keepalive 1' "$sink" "$on_cut cut w -> s"
times_out 3.002s
same_as_linux './sockets unanswered 100' "$sink" "$on_cut cut w -> s"
times_out 1.510s
same_as_linux './sockets unanswered 100 acks' "$sink" "$on_cut cut s -> w"
times_out 1.510s
same_as_linux './sockets handshake 1000' "$sink" "$on_cut cut w -> s"
says '2.000s  w prints: join'
same_as_linux './sockets back_off' "$sink" "$on_cut cut w -> s"

plays 'data arrives at the next retransmission' 'unanswered 0' "$sink" "$on_cut cut w - s for 15s"
says '27.115s  s prints: received'
says_not 'timed out'
plays 'a late acknowledgement stops the timer' 'unanswered 0' "$sink" "$on_cut cut s -> w for 15s"
says '1.003s  s prints: received'
says_not 'timed out'
plays 'TCP gives up after a quarter of an hour' 'unanswered 0' "$sink" "$on_cut cut w - s"
times_out 929.898s
plays 'the user timeout also ends a delay' 'unanswered 3000' "$sink" "$on_cut delay w -> s by 9s"
times_out 4.410s
plays 'connect gives up after two minutes' 'handshake 0' "$sink" "$on_cut cut s -> w"
says '132.000s  w prints: join(client, address) = -1'
plays 'TCP_SYNCNT shortens that' 'handshake 0 2' "$sink" "$on_cut cut w -> s"
says ' 8.000s  w prints: join(client, address) = -1'
plays 'a closed socket still retransmits' 'unanswered 0' "$sink" "$on_cut cut w - s for 40s" 'at 2s: crash w for 9m'
says '53.227s  s prints: received'
plays 'but it gives up early' 'unanswered 0' "$sink" "$on_cut cut w - s for 90s" 'at 2s: crash w for 9m'
says_not 's prints: received'
plays 'connect succeeds with the next SYN' 'handshake 0' "$sink" "$on_cut cut w - s for 8s"
says '12.002s  w prints: join(client, address) = 0'
plays 'keepalive counts from its last answer' 'keepalive 3' "$sink" 'at 102s: cut s -> w'
times_out 112.002s
says '112.003s  s prints: connection is over'
plays 'keepalive survives a short cut and a pause' 'keepalive 3' "$sink" 'at 2s: cut w - s for 7s' 'at 20s: pause s'
says_not 'prints: read'
plays 'a machine that has restarted resets a probe' 'keepalive 3' "$sink" 'at 2s: reboot s for 4s'
says '7.004s  w prints: read(client, bytes, 1) = -1 Connection reset'
plays 'it resets data too' 'unanswered 0' "$sink" "$on_cut reboot s for 4s"
says '7.532s  w prints: read(client, bytes, 1) = -1 Connection reset'
for until in 60s 1h; do
    one_node './sockets unanswered 0' 'server s runs "$HERE/sockets sink >$HERE/log"' "$on_cut cut w - s" \
        "until $until" 'line "cut" means effect' 'at end: expect output "grep -c over log" = 1'
    check "the final commands find no old connection after a cut of $until" 0 run --real w.fence
done

# arrive WORDS HOST LINE...
arrive() {
    words=$1 host=$2
    shift 2
    plays "datagrams to $host $*" "udp_source $host" 'server s t runs "$HERE/sockets udp_sink"' "$@"
    found=$(sed -n 's/.* prints: got //p' out | paste -sd ' ' -)
    if [ "$found" = "$words" ]; then good; else bad "these arrived: $found"; fi
}
arrive 'one two three' localhost
arrive 'one two three one two three' 192.0.2.255
arrive 'one three' s 'before w sends "two": drop w -> s'
arrive 'one two' s 'after w sends "two": cut w - s for 1s'
arrive 'two three one' s 'at 0s: delay w -> s by 1s'
arrive 'one one two three' s 'at 0s: duplicate w -> s'
arrive 'one two three two' s 'at 0s: duplicate w -> s #2 after 1s'
arrive 'one two three one' s 'at 0s: duplicate w -> s after 1s'
arrive '' s 'at 500ms: crash s'
says 'Connection refused'
arrive '' s 'at 500ms: reboot s'
says_not 'Connection refused'
one_node './sockets unanswered 0' "$sink" 'line "cut" means effect' 'until 9s' 'at 0s: duplicate w -> s'
check 'TCP has no duplicates' 2 run --real w.fence
says 'never delivers a message twice'

plays 'the lookup of an unknown host fails at once' unknown_host
says 'w prints: passed'
plays 'a node has an interface with its address' 'interface eth0'
says 'eth0 has index 2, address c0000201/ffffff00'
plays 'each node has its own abstract names' 'abstract x' 'node v runs "./sockets abstract x >/dev/null && echo too"'
says 'v prints: too'
plays 'localhost leads to a server only from a worker' localhost "$sink" 'server t runs "$HERE/sockets localhost; sleep 9"'
says 'w prints: join(tcp_socket(), address_at("localhost", "7000")) = 0'
says 't prints: join(tcp_socket(), address_at("localhost", "7000")) = -1'

under "$PWD/limits container"
on_one_machine
conclude
