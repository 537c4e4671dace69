#!/bin/sh
# No real time or id reaches a program through clocks, files, locks or /proc.
# shellcheck disable=SC2016 # the node's shell expands these
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
echo 'x = 1' >source.py
: >older
compile clocks

for part in readings file_times locks zombie; do same_as_linux "./clocks $part >log && sed /passed/d log"; done
same_as_linux 'test $(date +%s%6N) -lt $(date +%s%6N)'
# Linux dates a folder of /proc when it is first looked up, so that must happen before find reads the clock.
same_as_linux 'test older -ot clocks && test -d /proc/$$/ && sleep 0.02 && find older clocks . /proc/$$/ -prune -newermt now -o -newerct now'
same_as_linux 'stat -c %.9Y source.py - <source.py'
same_as_linux 'read -r id _ </proc/self/stat && test $id = $$ && test $(ls /proc/$$/task) = $$ && grep -c ^Pid:.$$ /proc/$$/status'

export FENCEPOST_LOG_CALLS="$work/calls"
same_as_linux './clocks polling >log'
unset FENCEPOST_LOG_CALLS
name='polling threads cost few stops'
if [ "$(grep -c ' poll(' "$work/calls")" -lt 2000 ]; then good; else bad 'one has spun for too long'; fi
if [ "$(grep -c ' read(.* waits' "$work/calls")" -lt 200 ]; then good; else bad 'one has asked too often'; fi

prints() { # NAME COMMAND TEXT
    one_node "$2; echo passed" 'server s runs ": >$HERE/of_server; sleep 4; echo >>$HERE/of_server; sleep 100"'
    check "$1" 0 trace --real w.fence
    says "w prints: $3"
}
prints 'all four times of a file are virtual, also if a server writes it' \
    'sleep 5; chmod 600 of_server; sleep 1; cat of_server; sleep 1; cat of_server; stat -c %W,%Y,%Z,%X of_server' \
    1700000000,1700000004,1700000006,1700000007
prints 'the boot and the uptime are virtual' 'echo $(grep btime /proc/stat) $(cat /proc/uptime)' 'btime 1699999000 1001.00'
prints 'a node sees no other process' "test -e /proc/$$ || test -e /proc/5100001 || echo /proc/[0-9]* only" \
    '/proc/5000001 only'
name='ps and pgrep'
if command -v pgrep >/dev/null; then
    same_as_linux 'tail -f /dev/null & test $(ps -o ppid= -p $!) = $$ && pgrep -P $$ | grep -c ^$!$; kill $!'
    prints 'ps tells when a process started' 'sleep 9 & sleep 7; echo $(ps -o etimes=,lstart= -C sleep)' \
        '7 Tue Nov 14 22:13:21 2023'
else
    skip 'procps is missing'
fi

# A test must not step the clock of its machine, so these follow futex(2), clock_nanosleep(2) and timer_settime(2).
absolute='sleep futex timerfd timer' relative='relative-sleep relative-timerfd relative-timer'
after_step() {
    one_node "for way in $absolute $relative; do ./clocks waits \$way | grep took & done; wait; echo passed" "at 11s: wall w jumps $1"
    check "a step of $1 moves absolute waits, and no others" 0 trace --real w.fence
    for way in $absolute; do says "prints: $way took $2"; done
    for way in $relative; do says "prints: $way took 100s"; done
}
after_step -1m 160s
after_step +1m 40s
after_step +1h 10s
conclude
