#!/bin/sh
# System calls and faults do in virtual time what they do on Linux, and runs repeat. It needs no package.
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile calls
compile limits

with_server() { one_node "./calls $1" "server s runs \"\$HERE/calls echo\"" 'limit stall 10s'; }

native='clocks timeouts timers children threads shared_memory file_locks large_writes stopped_child'
# They run side by side, because on plain Linux their waits are real.
same_as_linux "for part in $native; do echo \$part \$(./calls \$part) & done | sed s/passed/ok/ | sort"
says_not failed
rm lock

all_calls() {
    for part in $native machine busy_wait randomness tcp; do
        with_server "$part"
        check "$part behave and repeat$1" 0 run --real --repeat 2 w.fence
        says 'all had the same order and times'
    done
}
all_calls ''

with_server ask
fault_gives() {
    check "$1" 0 trace --real --only "$1" w.fence
    says "w prints: $2"
}
fault_gives none 'answer after 2ms'
fault_gives 'before w sends "PING": pause w for 40s' 'answer after 40002ms'
says '41.002s  w -> s: ping'
fault_gives 'after w sends "ping": pause s for 10s' 'answer after 10001ms'
fault_gives 'before w sends "ping": cut w - s for 20s' 'answer after 26114ms'
says '27.115s  s -> w: ping'
fault_gives 'after w sends "ping": partition w | s for 20s' 'answer after 26114ms'
says ' 1.003s  s -> w: ping'
fault_gives 'before w sends "ping": cut s -> w for 5s' 'answer after 6530ms'
fault_gives 'after w sends "ping": drop s -> w' 'reset after 2ms'
fault_gives 'at 0s: delay w -> s by 3s' 'answer after 3002ms'
fault_gives 'before s sends "ping": crash s for 1s' 'closed after 2ms'
fault_gives 'after w sends "ping": wall w jumps -1h' 'answer after 2ms; the wall clock moved -3600s'
check 'heal ends a cut' 0 trace --real --only 'before w sends "ping": cut w - s' --only 'at 9s: heal' w.fence
says 'answer after 13058ms'

with_server listen_long
fault_gives 'at 5s: crash s for 2s' closed
fault_gives 'at 5s: reboot s for 2s' silence
says 'w prints: Connection reset by peer'

one_node './calls unsimulated' 'may pause'
for command in run check 'fuzz --schedules 2'; do
    for format in "" --json; do
        # shellcheck disable=SC2086 # the command has words
        check "$command $format names the calls that were not simulated" 0 $command --real $format w.fence
        says 'the call tee (refused) in w; the call setpriority (accepted) in w; the ioctl 0x5411 (refused) in w'
    done
done

one_node 'cat absent; sleep 2; echo passed'
check 'a run without a log of calls' 0 trace --real w.fence
mv out unlogged
export FENCEPOST_LOG_CALLS="$work/calls.log"
check 'the log of calls changes nothing' 0 trace --real w.fence
same out unlogged
holds "$work/calls.log" ') absent '
if grep -q '^1.000...s w 500000. .*nanosleep(.*) waits$' "$work/calls.log"; then good; else bad 'it lacks the sleep'; fi
FENCEPOST_LOG_CALLS=$work/absent/calls.log
check 'a log that cannot be written' 3 run --real w.fence
unset FENCEPOST_LOG_CALLS

one_node 'echo x >>count; printf start; wc -l <count; sleep 5; echo passed' 'after w prints "start": crash w for 3s'
check 'a crashed node starts again, and keeps its files' 0 trace --real w.fence
says '4.000s  w prints: start2'
is_not_there count

cat >ages.sh <<'END'
mkdir made; : >created; echo >written; echo >touched; touch -d @1000 chosen; echo >"$1"
sleep 7
echo >>written; touch touched; : >>created; mkdir made 2>/dev/null
sleep 3
for file in made created written touched; do printf '%s ' $(($(date +%s) - $(stat -c %Y $file))); done
stat -c %Y chosen
echo passed
END
mkdir -m 777 "$work/outside"
one_node "sh ages.sh $work/outside/file" 'writable "../outside"'
check 'files grow old in virtual time' 0 trace --real w.fence
says 'w prints: 10 10 3 3 1000'
name='a file in a writable folder keeps its real time'
if [ -n "$(find "$work/outside/file" -mmin -5)" ]; then good; else bad 'it does not'; fi

under "$PWD/limits container"
all_calls ' in a container'
conclude
