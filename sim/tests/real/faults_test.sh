#!/bin/sh
# Deployments, planned failovers, faults of one process, and faults at operations on shared files.
# Slow: it starts Python and two clusters.
# shellcheck disable=SC2016 # the nodes' shells expand these variables
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"

# scenario LINE...: writes w.fence, in which "in" and "out" begin and end a hold.
scenario() { printf '%s\n' 'fencepost 2' 'line "in" means holding' 'line "out" means not holding' "$@" >w.fence; }

# does OPERATIONS: the trace has exactly these, with a comma after each.
does() {
    found=$(sed -n 's/.* does: //p' out | tr '\n' ,)
    if [ "$found" = "$1" ]; then good; else bad "the operations were $found"; fi
}

cat >graceful.sh <<'END'
trap 'echo term; sleep 3; echo out; exit 0' TERM
echo in
(sleep 5; echo child lives) &
sleep 20 &
wait
END
scenario 'node w runs "sh graceful.sh; echo wrapper lives"' 'at 4s: deploy w' 'until 10s'
check 'SIGTERM reaches the program behind its wrapper, and not its children' 0 trace --real w.fence
says '4.000s  w prints: term'
says '6.000s  w prints: child lives'
says '7.000s  w ends'
says '8.000s  the fault ends: deploy w'
says '8.000s  w prints: in'
says_not 'prints: wrapper lives'
says_not 'with status'
says_not 'SIGKILL'
check 'a deployment repeats exactly' 0 run --real --repeat 5 w.fence
check 'SIGKILL ends the grace period' 0 trace --real w.fence --only 'at 4s: deploy w within 1s'
says '5.000s  w ends with status 137'
says 'in a deployment, w did not end within its grace period after SIGTERM, so it needed SIGKILL'
says '6.000s  w prints: in'
check 'a paused node is replaced' 0 trace --real w.fence --only 'at 2s: pause w' --only 'at 4s: deploy w within 1s'
says_not 'prints: term'
says '6.000s  w prints: in'
check 'a crash takes over from a deployment' 0 trace --real w.fence --only 'at 4s: deploy w' --only 'at 5s: crash w for 4s'
says '9.000s  w prints: in'
says_not '8.000s'
check 'a deployment in the instant of the start' 0 trace --real w.fence --only 'at 1s: deploy w'
says '2.000s  w prints: in'
check 'a deployment has no length' 2 run --real w.fence --only 'at 1s: deploy w for 2s'
complains "expected 'within'"
check 'a failover needs a cluster' 2 run --real w.fence --only 'at 1s: failover w'
complains 'needs a cluster'

scenario 'server s runs "echo up >>$HERE/starts; sh $HERE/graceful.sh"' 'node w runs "echo in; sleep 2"' \
    'at 2s: deploy s' 'at end: expect output "grep -c up starts" = 2'
check 'the final commands wait for the deployment of a server' 0 run --real w.fence

echo 'while sleep 2; do echo "$1"; done' >say.sh
scenario 'node a runs "sh say.sh beat & exec sh say.sh in"' 'until 12s'
check 'the other processes run on in a pause of one' 0 trace --real w.fence --only 'at 4s: pause a process "beat" for 4s'
says '5.000s  a prints: in'
says_not '5.000s  a prints: beat'
says '8.000s  a prints: beat'
check 'an ordinal chooses among processes' 0 trace --real w.fence --only 'at 4s: crash a process "say.sh" #2 for 2s'
says 'its process "sh say.sh beat"'
says_not '6.000s  a starts'
check 'a main process starts again beside the others' 0 trace --real w.fence --only 'at 4s: crash a process "sh in" for 2s'
says '7.000s  a prints: beat'
says '8.000s  a prints: in'
check 'a process that is not there' 2 run --real w.fence --only 'at 4s: crash a process "baet"'
says 'It had: "sh say.sh in", "sh say.sh beat", "sleep 2"'
echo 'node process runs "sleep 8; echo in"' >>w.fence
check 'the crash of a process ends its hold' 0 run --real w.fence --only 'at 4s: crash a process "sh in"'
check 'the crash of another process does not' 1 run --real w.fence --only 'at 4s: crash a process "beat"'
check 'process is not a reserved name' 0 run --real w.fence --only 'at 4s: pause a process'
check 'a process of two nodes' 2 run --real w.fence --only 'at 4s: pause a process process "sh"'
complains 'names several'
check 'a process cannot reboot' 2 run --real w.fence --only 'at 4s: reboot a process "sh"'
sed -i 's/means holding/& unless paused/' w.fence
check 'a paused holder is excused' 0 run --real w.fence --only 'at 4s: pause a process "sh in"'
check 'a holder whose helper is paused is not' 1 run --real w.fence --only 'at 4s: pause a process "beat"'

scenario 'node a runs "echo $$ >pid; echo in; sleep 3"' \
    'node b runs "sleep 1; kill $(cat pid); while kill -0 $(cat pid); do sleep 5; done; echo in"'
check 'a pid file works between nodes, and a signal does not' 0 trace --real w.fence
says '7.000s  b prints: in'
says 'Not simulated: a signal to a process of another node (refused) in b'

one_node 'mkdir d d; : >d/a; : >d/a; mv d/a b; ln b c; rm c; rmdir d; mkdir $HOME/own __pycache__; echo passed'
check 'what succeeds on shared files is an event' 0 trace --real w.fence
does 'mkdir d,create d/a,overwrite d/a,rename d/a to b,create c,remove c,rmdir d,'
check 'an operation that never happens' 2 run --real w.fence --only 'before w does "mkdir" #2: crash w'
says 'matched only 1 time'
one_node 'for i in 1 2 3 4 5 6 7 8; do : >f$i; done; echo passed' 'limit events 5' 'after w does "f8": pause w for 1s'
check 'operations on files do not count towards the limit of events' 0 trace --real w.fence
says 'more operations on files'
says '2.000s  w prints: passed'

mkdir lock
: >lock/stale
scenario 'node a b runs "if [ -e lock/stale ]; then rm -rf lock; fi; mkdir lock || exit 0; echo in; sleep 1; echo out"'
check 'a stale lock without a fault' 0 run --real w.fence
check 'two nodes remove a stale lock' 0 explain --real w.fence --only 'before a does "remove": pause a for 10ms'
says 'violates single-holder'
says 'a does: rmdir lock'

cat >locks.py <<'END'
import fcntl, time
with open("f", "a") as f:
    fcntl.flock(f, fcntl.LOCK_EX)
    print("in")
    time.sleep(1)
    print("out")
END
scenario 'node a b runs "python3 locks.py"'
check 'to close a file releases its lock' 0 trace --real w.fence
does 'create f,lock f,release f,lock f,release f,'
while read -r when operation time; do
    check "a pause $when $operation" 0 trace --real w.fence --only "$when a does \"$operation f\": pause a for 5s"
    says "$time  b prints: in"
done <<'END'
before lock 1.000s
after lock 7.000s
before release 7.000s
after release 2.000s
END

cat >add.py <<'END'
import sqlite3, sys
db = sqlite3.connect("app.db", isolation_level=None)
[(n,)] = db.execute("pragma user_version").fetchall()
db.execute(f"pragma user_version = {n + 1}")
print(n if sys.argv[1:] else "written")
END
printf '%s\n' 'fencepost 2' 'node a b runs "python3 add.py"' \
    'at end: expect output "python3 add.py show" >= count prints "written"' >w.fence
check 'a transaction of SQLite has few events' 0 trace --real w.fence
each='read-lock app.db,read-release app.db,read-lock app.db,lock app.db,downgrade app.db,release app.db,'
does "create app.db,$each$each"
check 'one pause loses an update in SQLite' 1 run --real w.fence --only 'after a does "release": pause a for 1s'
says 'the output is 1'

use_examples
fails_over() {
    name="a failover of $1"
    if ! command -v "$2" >/dev/null; then
        skip 'a package is missing (make deps)'
        return
    fi
    scenario "server db runs $1" 'node w runs "echo in; sleep 8"' 'at 7s: failover db'
    check "$name" 0 trace --real w.fence
    sed -n '/FAULT: failover db/,/the fault ends/p' out >during
    holds during 'becomes a primary'
    holds during 'the fault ends'
    says_not at-end
    check "$name that fails is undecided" 4 run --real w.fence --only 'at 6s: crash db' --only "at 6s: crash $3" \
        --only 'at 7s: failover db'
    says 'the failover of db brought no new primary'
}
fails_over sentinel redis-sentinel db-s1
fails_over etcd etcd db1

printf '%s\n' 'fencepost 2' "node w runs \"trap '' TERM; while true; do echo tick; sleep 5; done\"" \
    'line "tick" means progress' 'may deploy w' 'until 1m' >w.fence
check 'a search mentions a deployment that needed SIGKILL' 0 check --real w.fence
says 'Note: in a deployment, w did not end within its grace period'

cat >waits.py <<'END'
import ctypes, os, select, signal, time
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
poller, (reader, writer) = select.epoll(), os.pipe()
poller.register(reader, select.EPOLLIN | select.EPOLLET)
if os.fork() == 0:
    time.sleep(1.5)
    os.write(writer, b"x")
    os._exit(0)
print("passed", [len(poller.poll(1)) for _ in range(3)])
poller.register(ctypes.CDLL(None).signalfd(-1, (1 << signal.SIGTERM - 1).to_bytes(128, "little"), 0))
print("woken", len(poller.poll(9)), len(poller.poll(9)))
END
one_node 'python3 waits.py' 'at 5s: deploy w' 'until 5500ms'
check 'an epoll misses no edge and no signal' 0 trace --real w.fence
says '3.500s  w prints: passed [0, 1, 0]'
says '5.000s  w prints: woken 1 1'
mv out direct
compile limits
under "$PWD/limits container"
check 'the run is the same where the engine cannot copy descriptors' 0 trace --real w.fence
same out direct
conclude
