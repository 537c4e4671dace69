#!/bin/sh
# SPDX-License-Identifier: MIT
#
# search_test.sh: `check --real` tries the faults of an ordinary week, goes on after a finding, and puts lasting harm first.
# Slow: it plays about a thousand runs of small shell programs.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"

answers() { # NAME STATUS FIRST-LINE LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >w.fence
    check "$what" "$status" check --real w.fence
    if head -n 1 out | grep -qF -- "$text"; then good; else bad "the first line lacks: $text"; fi
}

answers 'lasting harm comes before a duplicate' 1 'one crash of a worker can stop the work for good' \
    'node w runs "echo paid 7; while sleep 20; do mkdir lock && echo tick && rmdir lock; done"' \
    'line "paid" means effect' 'line "tick" means progress' 'may crash' 'until 70s'
says 'Also, one crash of a worker can make a side effect happen twice:'
if [ "$(grep -c '^Also' out)" = 1 ]; then good; else bad 'an outcome is told twice'; fi
check 'both outcomes are in the JSON' 1 check --real --json w.fence
says '"findings":[{"row":"worker-crashes","rule":"progress"'
says '{"row":"worker-crashes","rule":"effect-once"'
echo 'ignore rule effect-once' >>w.fence
check 'the answer as Markdown lists an ignored rule' 1 check --real --format markdown w.fence
says '| a worker crashes |'
says '- ignored'
says_not 'Also'

job='test -e done || { echo paid 7; sleep 5; : >done; }; sleep 99'
answers 'a deployment in the middle of a job' 1 'one deployment can make a side effect happen twice' \
    "node w runs \"$job\"" 'line "paid" means effect' 'until 20s'
answers 'a graceful shutdown survives it' 0 'NO HARM FOUND' \
    "node w runs \"trap '' TERM; $job\"" 'line "paid" means effect' 'until 20s' 'may deploy'
says 'not violated  "paid" happens at most once'

answers 'a clock that steps back' 1 'one wrong clock of a worker' 'may step wall' 'line "sent" means effect' \
    'node w runs "for i in 1 2 3; do sleep 2; echo sent $(($(date +%s) % 1000)); done"'
says 'wall w jumps -2s'

answers 'only a long outage does harm' 1 'one crash of a server' 'may crash db' \
    'server db runs "while sleep 1; do date +%s >$HERE/beat; done"' 'at end: expect count prints "late" = 0' \
    'node w runs "for i in 1 2 3 4; do sleep 10; test $(($(date +%s) - $(cat beat))) -lt 8 || echo late; done"'

cat >stale.sh <<'E2'
until mkdir lock 2>/dev/null; do
    if [ -n "$(find lock -maxdepth 0 -mmin +0.2)" ]; then rmdir lock; else sleep 3; fi
done
echo entered && sleep 5 && echo left && rmdir lock
E2
answers 'two waiters take over a stale lock' 1 'a second fault during a recovery can make two holders' \
    'node w1 w2 w3 runs "sh stale.sh"' 'line "entered" means holding unless paused' 'line "left" means not holding' \
    'may crash w1' 'may pause w2 w3 up to 3s'
says 'does "rmdir lock": pause'

echo 'while sleep 2; do touch lease; echo renewed; done' >renew.sh
echo 'while sleep 2; do echo leading; done' >lead.sh
for fault in pause crash; do
    answers "a $fault of the process that renews a lease" 1 'a fault of one process can make two holders' \
        'node a runs "touch lease; sh renew.sh & sh lead.sh"' 'line "leading" means holding unless paused' 'until 30s' \
        'node b runs "while sleep 5; do find lease -mmin +0.2 | sed s/lease/leading/; done"' "may $fault process"
    says "$fault a process \"sh renew.sh\""
    check "fuzz finds that $fault too" 1 fuzz --real w.fence
    says "$fault a process \"sh renew.sh\""
done
answers 'a wrapper and its program do not fail alone' 4 'no fault of the `may` line 4 could be tried' \
    'node w runs "echo a; sleep 2; timeout 5 sh lead.sh; echo paid 7"' 'line "paid" means effect' 'may crash process'

cat >datagram.py <<'E2'
import socket
s = socket.socket(type=socket.SOCK_DGRAM)
s.bind(("", 7000))
while True:
    print("paid", s.recv(9).decode())
E2
set -- 'node a runs "python3 -S datagram.py"' "node b runs \"echo queued 7; bash -c 'echo 7 >/dev/udp/a/7000'\"" \
    'line "queued" means job' 'line "paid" means effect' 'until 5s'
answers 'a lost datagram' 1 'one lost message can lose a job' "$@" 'may drop'
answers 'a repeated datagram' 1 'one message that comes twice' "$@" 'may duplicate'
check 'fuzz repeats a datagram too' 1 fuzz --real w.fence
check 'a duplicate without a datagram has tested nothing' 2 run --real w.fence --only 'at 2s: duplicate b -> a'
says 'No such UDP datagram followed'

compile calls
cat >watch.sh <<'E2'
exec 3<>/dev/tcp/s/7000 && echo hello >&3 && read -r first <&3 && sleep 5
read -r -t 30 second <&3
test $? -lt 128 || test "$(wc -l <starts)" = 1 || echo missed a restart
echo over
E2
set -- 'server s runs "echo >>$HERE/starts; $HERE/calls echo"' 'node w runs "bash watch.sh; echo end"' \
    'line "over" means effect' 'at end: expect count prints "missed" = 0'
answers 'a client notices the crash of its server' 0 'NO HARM FOUND' "$@" 'may crash s'
answers 'it misses a reboot' 1 'one reboot of a machine' "$@" 'may crash s' 'may reboot s'
check 'fuzz finds the reboot too' 1 fuzz --real w.fence
says 'reboot s'

hold='hold() { echo acquired; sleep 1; echo released; }; if [ $NAME = w1 ]; then hold; sleep 6; hold; else sleep 3; hold; fi'
answers 'a may line for the second node of a command' 1 'one pause of a worker can make two holders' \
    "node w1 w2 runs \"$hold\"" 'line "acquired" means holding' 'line "released" means not holding' \
    'may pause w2' 'may crash w1'
answers 'a may line that no fault fits' 4 'no fault of the `may` line 5 could be tried' \
    'node w runs "echo paid 7"' 'line "paid" means effect' 'may pause' 'may cut'
check 'JUnit does not pass it' 4 check --real --format junit w.fence
says 'name="requirements"'

# A pause of 10s or more repeats the effect. After one of 3s to 10s, the final command fails.
answers 'an undecided run is no edge of a window' 1 'one pause of a worker' 'line "paid" means effect' 'may pause' \
    'node w runs "t=$(date +%s); echo paid 7; t=$(($(date +%s) - t)); echo $t >t; test $t -lt 10 || echo paid 7"' \
    'at end: expect output "test $(cat t) -lt 3 -o $(cat t) -ge 10 && echo 1" = 1'
says 'TWICE'
says_not 'TWICE from'

# The search goes on after its finding, because the second rule could still break. It has hundreds of runs to play.
words=$(for a in a b c d e f g h i j k l m n o p; do for b in a b c d e f g h i j k l m n o p; do printf ' %s' "d$a$b"; done; done)
one_node "echo passed; for d in $words; do : >\$d; done; echo ended" 'at end: expect count prints "ended" >= 0' 'may crash'
check 'a finding is confirmed although the time runs out' 1 check --real -j 1 --time 3s w.fence
says 'The finding repeated 3 times in 3.'
conclude
