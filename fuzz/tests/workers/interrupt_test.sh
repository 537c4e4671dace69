#!/bin/sh
# SPDX-License-Identifier: MIT
#
# interrupt_test.sh: signals that a search obeys or ignores, and its progress line.
. sim/tests/outside.sh

write_writers
forever=1000000000000

# A search listens for signals before it writes its state.
wait_for() { while [ ! -s "$1" ] && kill -0 $! 2>/dev/null; do sleep 0.05; done; }
ends_with() {
    wait $! 2>/dev/null
    got=$?
    if [ $got -eq "$1" ]; then good; else bad "status $got, not $1"; fi
}

name="a search leaves ignored signals ignored"
(
    trap '' HUP INT
    exec "$fencepost" fuzz writers.fence --case fenced -n $forever --time 500ms -j 1 --state ignoring
) >out 2>err &
wait_for ignoring/fenced.state
kill -INT $! && kill -HUP $!
ends_with 0
says 'out of time'

name="Ctrl-C ends a search"
if env --default-signal=INT true 2>/dev/null; then
    env --default-signal=INT "$fencepost" fuzz writers.fence --case fenced -n $forever --state obeying >out 2>err &
    wait_for obeying/fenced.state
    kill -INT $!
    ends_with 130
    says ' was interrupted'
else
    skip "this env cannot reset a signal"
fi

name="gates ends in the middle of its first search, and claims nothing"
mkfifo pipe
"$fencepost" gates - --case fenced -n $forever -j 2 <pipe >out 2>err &
# More than a pipe holds: when all is written, gates has begun to read, so it listens.
{ cat writers.fence && awk 'BEGIN { while (i++ < 1000) printf "# %070d\n", 0 }'; } >pipe
sleep 0.5
kill -TERM $!
ends_with 143
says 'not asked'
if grep -q '^  [a-z-]\{1,\} *not needed' out; then bad 'a row says: not needed'; else good; fi

on_terminal() {
    TERM=$1 script -qec "stty cols 30; '$fencepost' fuzz writers.fence --case fenced -n 100 >/dev/null" /dev/null \
        </dev/null | tr '\r\033' '\n^' >out
}
name="the progress line fits the terminal"
if script -qec true /dev/null </dev/null >/dev/null 2>&1; then
    on_terminal xterm
    if grep -qx '\^\[Kcase .\{24\}' out; then good; else bad "no line of 29 columns"; fi
    name="a dumb terminal gets no progress line"
    on_terminal dumb
    says_not '^['
else
    skip "there is no script command of util-linux"
fi
conclude
