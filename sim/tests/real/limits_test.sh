#!/bin/sh
# A traced program reaches nothing outside its run, a bad one ends at a limit, and nothing is left behind.
# Slow: it waits for limits of real time.
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile limits

# eventually COMMAND...: waits up to ten seconds for it.
eventually() {
    for _ in $(seq 100); do
        "$@" && return
        sleep 0.1
    done
    return 1
}

./limits bystander "$work/socket" >"$work/bystander" &
bystander=$!
eventually test -s "$work/bystander"
one_node "./limits reach_out $(cat "$work/bystander") $work/socket $bystander"
check 'it reaches no real socket and no other process' 0 trace --real --user "$(id -un)" w.fence
says "was refused the unix socket $work/socket"
holds_not "$work/bystander" reached
if kill $bystander; then good; else bad 'the bystander was killed'; fi

ends_with() {
    one_node "$1" "${4:-}"
    check "$1" "$2" run --real w.fence
    says "$3"
    says_not 'no harm'
}
ends_with './limits busy_loop' 4 'w kept virtual time from moving for 1s' 'limit stall 1s'
one_node 'echo passed' "server s runs \"\$HERE/limits busy_loop\"" 'limit stall 200ms'
check 'a server may compute five times as long at its start' 4 run --real w.fence
says 's kept virtual time from moving for 1s'
ends_with './limits blocking_call' 4 'w is stuck in the system call open' 'limit stall 1s'
ends_with './limits fork_bomb' 4 'w started too many processes'
ends_with 'yes' 4 'w printed too much'
one_node './limits large_file 999'
check 'the file of a database needs no limit line' 0 run --real w.fence
ends_with './limits large_file 1000' 4 'w wrote to a file of more than 1000 MB'
ends_with './limits large_request' 4 'w sent more than 64 MB'
ends_with './limits lacking_call' 4 'w made the system call semget'
ends_with 'sleep 1000' 4 'w had not ended after 5m'
ends_with 'no-such-command | cat; echo passed' 2 'a command of w was not found'
ends_with 'echo passed; exit 3' 4 'every node ended with an error, without any fault'
ends_with 'exec no-such-command' 2 'w failed at its start, with status 127'
says 'Likely cause: The command is not installed'
check 'a missing command is no search without harm' 2 check --real w.fence
says 'no-such-command: not found'

one_node 'cksum /proc/vmstat; echo passed'
check 'a program that goes by the counters of the kernel' 4 run --real --repeat 10 w.fence
says 'do not repeat exactly'
says '1.000s  w prints: '

is_gone() { [ ! -e "$1" ] && ! grep -q ' 471100 ' /proc/sysvipc/shm && ! grep -qas "linger.$work/marks/ready" /proc/[0-9]*/cmdline; }
mkdir -m 777 "$work/marks"
one_node "./limits linger $work/marks/ready" 'writable "../marks"'
for signal in TERM KILL; do
    name="nothing is left after SIG$signal"
    : >"$work/marks/ready"
    chmod 666 "$work/marks/ready"
    "$fencepost" check --real w.fence >out 2>err &
    eventually test -s "$work/marks/ready"
    folder=$(sed -n '1s|/[0-9]*/home/w$||p' "$work/marks/ready")
    if is_gone "$folder" || [ ! -d "$folder" ]; then bad 'the run has not begun'; else good; fi
    kill -s $signal $!
    wait $! 2>/dev/null
    if eventually is_gone "$folder"; then good; else bad "$folder, a segment or a process is still there"; fi
done

one_node 'while :; do (:) & wait; done'
name='a run can be stopped in the middle of a fork'
for _ in $(seq 20); do
    timeout -s KILL 20 "$fencepost" check --real --time 1ms w.fence >out 2>err
    status=$?
    [ $status -eq 4 ] || break
done
if [ "$status" -eq 4 ]; then good; else bad "status $status"; fi

mkdir -m 777 "$work/kept"
echo kept >"$work/kept/file"
one_node "ln -s $work/kept link; ln -s $work/kept \$HOME/link; echo passed"
check 'the clean-up follows no link' 0 run --real --repeat 3 w.fence
holds "$work/kept/file" kept

mkdir "$work/links" "$work/postgres"
printf '#!/bin/sh\necho passed\n' | tee "$work/postgres/initdb" >"$work/postgres/neighbour"
chmod 755 "$work"/postgres/*
ln -s ../postgres/initdb "$work/links"
one_node neighbour
under "env PATH=$work/links:$PATH"
check 'a link to initdb leads to the programs beside it' 0 run --real w.fence

if [ "$(id -u)" -eq 0 ]; then
    one_node 'id -un; echo passed'
    check 'root runs programs as nobody' 0 trace --real w.fence
    says 'w prints: nobody'
    mkdir -m 700 "$work/closed"
    printf '#!/bin/sh\necho passed\n' >"$work/closed/own-tool"
    chmod 755 "$work/closed/own-tool"
    one_node own-tool
    under "env PATH=$work/closed:$PATH"
    check 'a folder that nobody cannot enter' 2 run --real w.fence
    says '--user root'
    check '--user root can enter it' 0 run --real --user root w.fence
fi

under "$PWD/limits no_ptrace"
check 'tracing is forbidden' 3 run --real w.fence
complains 'tracing is forbidden here'
complains 'SYS_PTRACE'
conclude
