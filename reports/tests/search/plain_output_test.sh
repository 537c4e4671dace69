#!/bin/sh
# SPDX-License-Identifier: MIT
#
# plain_output_test.sh: outputs can be read whole. Faults have sentences, and what most users need comes first.
# Slow: it makes many searches.
. sim/tests/outside.sh

cat >late.fence <<'END'
fencepost 2
case today violates no-stale-write
case calm
case fenced with store-token
lock leader central ttl 10s
store db
node w1 w2
w1, w2:
  acquire leader
  work 2s
  write db/report me
  release leader
[today fenced] at 1s: pause w1 for 20s
END

check "run prints its cases" 0 run late.fence
cp out run.out
check "replay is another name for run" 0 replay late.fence
same out run.out
check "so its help is that of run" 0 help replay
says 'fencepost run FILE...'

check "explain names the file's own fix" 0 explain late.fence
says 'the case fenced holds under the same faults'
sed '/^case fenced/d; s/\[today fenced\]/[today]/' late.fence >unfixed.fence
check "a case that holds only because it lacks the fault is no fix" 0 explain unfixed.fence
says_not 'own fix'
check "a case is not its own fix" 0 explain late.fence:fenced --without store-token
says_not 'own fix'
cat >exits.fence <<'EOF'
fencepost 2
lock l central ttl 5s
store db
node a b restart after 1s
a, b:
  acquire l
  work 1s
  write db/x me
  release l
at 500ms: pause a for 9s
EOF
check "a worker that exits after an error does not go on" 0 explain --with store-token exits.fence
says 'stopped here; a exits'
sed 's/ restart after 1s//' exits.fence >./-d.fence
check "explain's next command does not pass a file as an option" 0 explain -- -d.fence
says 'Next: fencepost check ./-d.fence'
check "nor does that of check" 1 check -j 1 -- -d.fence
says 'Next: fencepost explain ./-d.fence'
printf '%s\n' 'fencepost 2' 'store db' 'node a restart after 1s' 'a:' '  effect "charge" key "once"' '  write db/x me' \
    'at 0s: crash db for 2s' >again.fence
check "an exit after an error is no fault" 0 explain --commands again.fence
says 'it exits by itself (line 3)'
says_not 'fault in line 3'
for command in explain shrink; do
    check "the default case of $command goes by the prediction" 0 help $command
    says 'predicts'
done
cat >key.fence <<'EOF'
fencepost 2
table seen
  expire at ends
node a b
a, b:
  insert seen/k ends now + 20s
  on refused: stop
  effect "charge"
at 0s: pause a for 30s
EOF
check "a case that holds with a wrong result is no fix" 0 explain key.fence
says 'seen deletes seen/k, which has expired'
says_not 'own fix'

name='on a terminal, explain wraps its sentences'
if command -v python3 >/dev/null; then
    COLUMNS='' TERM=xterm NO_COLOR=1 python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' "$fencepost" explain -v late.fence </dev/null >out
    says 'At 1.000s w1 paused for 20s'
    says_not 'ran out at 10.002s. At 22.005s db accepted a stale write from w1.'
else
    skip "it needs python3"
fi

check "check has a sentence beside its fault" 0 check late.fence --case today
says 'fault: w1 pauses for '
check "fuzz has a sentence beside its fault" 1 fuzz late.fence --case calm -j 1 -o found.fence
complains 's  fault: w1 pauses for '
name='a terminal gets the faults, and not the whole file'
if command -v python3 >/dev/null; then
    python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' "$fencepost" fuzz late.fence --case calm -j 1 </dev/null >out
    says ': pause w1 for '
    says '-o FILE'
    says_not 'store db'
fi

for command in fuzz check; do
    check "the help of $command lists all options" 0 help $command
    says '--jobs'
    sed '/^other options$/,$d' out >common
    holds common '--case'
    holds_not common '--jobs'
done

name='make help lists a dozen targets, and says how to see the rest'
BUILD=build sh "$tree/.make/help.sh" >out
if [ "$(grep -c '^make' out)" -le 12 ]; then good; else bad "lists more"; fi
says 'make help ALL=yes'
says_not 'make tidy'
BUILD=build ALL=yes sh "$tree/.make/help.sh" >out
says 'make tidy'

conclude
