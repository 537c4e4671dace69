#!/bin/sh
# SPDX-License-Identifier: MIT
#
# check_test.sh: `fencepost check` gives the answer, the lengths, the takeover and a fix that works.
# Slow: it works out some thirty tables.
. sim/tests/outside.sh

cat >balance.fence <<'END'
fencepost 2
case today with store-token
lock l central ttl 30s
store db = 0
node a b
a, b:
  acquire l
  read db as n
  work 2s
  write db n + 10
  release l
at 1s: crash b
[today] at end: expect db = 10
may pause a b up to 1m
may crash a b
END
# row TITLE: its cells, with single blanks.
row() { sed -n "s/^  $1  *//p" out | tr -s ' '; }
row_is() { if [ "$(row "$1")" = "$2" ]; then good; else bad "the row '$1' is not '$2'"; fi; }
begins() { if head -n 1 out | grep -qF -- "$1"; then good; else bad "does not begin with: $1"; fi; }

{ sed '/^may /d' balance.fence && echo 'may delay l -> db up to 1m'; } >silent.fence
check "a fault that can strike nowhere is not called safe" 4 check silent.fence
begins 'UNDECIDED: no harm was found, but no fault can be injected anywhere'
row_is 'a message is late' '1m undecided'

check "a token does not cure a read before a write" 1 check balance.fence --fix fixed.fence
begins 'NOT SAFE: lost update in line 10. One pause of a worker can lose an update.'
row_is 'a worker pauses' '1m LOST 28s to 30s'
row_is 'a worker crashes' '1m30s safe'
row_is 'a link is cut' 'not tried'
row_is "the file's own faults" 'safe'
row_is 'takeover after a crash' '30s'
says 'write db n + 10 if unchanged    (line 10)'
says "no single fault that the \`may\` lines allow does harm"
sed -n 's/^Next: fencepost explain//p' out >see_it
eval "check 'the command that it prints shows the failure' 1 run $(cat see_it)"
says 'no-lost-update'
eval "check 'explain gives the same fix, and no other advice' 0 explain $(cat see_it)"
says 'write db n + 10 if unchanged    (line 10)'
says_not 'would have stopped'
says_not 'avoids it'
check "the file with the fix runs" 0 run fixed.fence
holds fixed.fence '[fixed] if unchanged'
check "its new case is safe" 4 check fixed.fence --case fixed
begins "UNDECIDED, one question: may each start of a worker change db again? Apart from that, no single fault that the \`may\` lines allow does harm, though there can be an overlap."
check "but not for --strict" 1 check fixed.fence --case fixed --strict
begins 'NOT SAFE: one pause of a worker can lead to an overlap.'
cp fixed.fence before.fence
check "--fix writes over no file" 2 check balance.fence --fix fixed.fence
same fixed.fence before.fence

check "a worker's own check is not offered where a token cures" 0 check "$tree/scenarios/start/redis-lock.fence" --case today
says 'with store-token'
says 'with durable-grant'
says_not 'lease-check'

# A late write needs a long pause, so only that row asks for store-token. The other rows are searched once.
sed_lines 's/^case today .*/case today violates no-stale-write\ncase fenced with store-token/; /^  read /d
    s/write db n + 10/write db me/; /^at 1s/d; /expect/d' balance.fence >two.fence
check "a cell is taken from another design only if no gate tells them apart" 1 check two.fence -j 1
row_is 'a worker pauses' '1m STALE from 30s overlap (only pause tried)'
row_is 'a worker crashes' '1m30s safe safe'
sed '2{h;d;};3G' two.fence >swapped.fence
check "also where the safe design comes first" 1 check swapped.fence -j 1
row_is 'a worker pauses' '1m overlap (only pause tried) STALE from 30s'
COLUMNS=50
check "a design that does not fit goes into a second table" 1 check swapped.fence -j 1
row_is 'one fault' "$(printf 'up to %s\n' fenced today)"
COLUMNS=1000

check "one process" 1 check balance.fence -j 1 --json
mv out one.json
check "gives the same as three" 1 check balance.fence -j 3 --json
same out one.json
says '"lengths":{"least_ns":28000000000,'
check "JUnit has a test for each cell" 1 check balance.fence --format junit
says 'name="today: a worker pauses"'
says 'failures="1"'
check "Markdown has the table" 1 check balance.fence --format markdown
says '| a worker pauses | 1m | LOST 28s to 30s |'
says "- Next: \`fencepost explain balance.fence"
says_not 'A real cut'

half='A real cut of about half the length shown can do the same harm, because TCP resends with doubling waits.'
{ sed '/^may /d' balance.fence && echo 'may cut'; } >cut.fence
for format in text markdown junit; do
    check "the shortest harmful cut comes with a warning about real ones, as $format" 1 check cut.fence -v --format $format
    says 'LOST 25s to 32s'
    says "$half"
done
check "the warning cannot change the answer, so it needs --verbose" 1 check cut.fence
says_not 'A real cut'
check "its pages have the warning too" 1 check cut.fence balance.fence -o cut-pages
holds cut-pages/index.html "$half"
holds cut-pages/designs/cut.html "$half"
holds_not cut-pages/designs/balance.html 'A real cut'
check "JSON has only the length" 1 check cut.fence --json
says '"text":"LOST 25s to 32s"'
says_not 'A real cut'
sed 's/write db n + 10/& if unchanged/' cut.fence >harmless-cut.fence
check "a cut without harm gets no such warning" 4 check -v harmless-cut.fence
says_not 'A real cut'

printf 'fencepost 2\nstore db\nnode a\na: write db 1\nmay crash db\n' >lockless.fence
check "after --time, only rows with faults are undecided" 4 check lockless.fence --time 1ms
row_is 'a server restarts' 'undecided'
row_is 'a worker crashes' 'not tried'
says_not 'takeover'
says_not "own faults"

name="when memory runs out, the status is 3"
# shellcheck disable=SC3045
within_40m() { (ulimit -v 40000 && exec "$fencepost" "$@") >out 2>err; }
echo 'limit messages 1000000' >>lockless.fence
if within_40m --version; then
    within_40m check lockless.fence
    if [ $? -eq 3 ]; then good; else bad "another status"; fi
else
    skip "the program cannot start under ulimit -v"
fi

sed 's/^case today .*/& violates no-lost-update\
case again with store-token/; s/^at 1s: crash b/[today] after a reads db: pause a for 29s/' balance.fence >known.fence
check "a design that breaks as a case predicts is no failure, and equal designs share a column" 0 check known.fence
row_is 'one fault' 'up to today'

check "an option of a service is varied" 1 check balance.fence --vary ttl=10s,2m
row_is 'a worker pauses' '1m LOST 8s to 10s safe (only pause tried)'
row_is 'takeover after a crash' '10s 2m'
sed 's/^lock l central ttl 30s/param lease = 30s\
lock l central ttl lease/' balance.fence >param.fence
check "a param is varied, and no value is safe" 1 check param.fence --vary lease=10s,20s
begins 'NOT SAFE with any of these values of lease'
says '--set lease=10s'
check "an unknown name" 2 check balance.fence --vary tll=10s
complains "did you mean 'ttl'?"
printf '%s\n' 'fencepost 2' 'store db' 'node a' 'a:' '  work 1s' '  write db/x 1' >step.fence
check "a word of the file that is no param or option cannot be varied" 2 check step.fence --vary work=1s,10s
complains 'the file has no param, lock or queue with that name'
for wrong in ttl ttl= =5s 'ttl=5s,,6s' 'ttl=5s margin 1s' ttl=soon; do
    check "--vary $wrong" 2 check balance.fence --vary "$wrong"
done

cat >outbox.fence <<'END'
fencepost 2
lock relay advisory
table outbox at postgres
  row order-42 sent 0
node r1 r2
r1, r2:
  acquire relay
  read first outbox where sent = 0 as message
  on refused: stop
  effect "publish" key message
  update message set sent 1
may crash r1 r2 up to 1m
END
check "an outbox under an advisory lock needs two fixes" 1 check outbox.fence
row_is 'a worker crashes' '1m TWICE'
row_is 'takeover after a cut' '2h11m'
row_is 'takeover after a hang' 'never'
says 'with effect-key'
says 'server postgres keepalive 30s'

cat >fischer.fence <<'END'
fencepost 2
table x
  row 1 owner none
lock mutex custom retry 1s
  to acquire:
    read x/1 as seen
    require seen.owner = none
    update x/1 set owner me
    wait 2s
    read x/1 as again
    require again.owner = me
    hold for 1h
  to release:
    update x/1 set owner none where owner = me
node a b
a, b:
  acquire mutex
  work 10s
  release mutex
may delay a -> x up to 4s
may delay b -> x up to 4s
END
check "Fischer's lock fails from an exact delay on, and two holders are its harm" 1 check fischer.fence
row_is 'a message is late' '4s SPLIT-BRAIN from 2.002s'
row_is 'takeover after a crash' 'never'
says 'update x/1 set owner me where owner = seen.owner'

sed 's/work 2s/work 40s/; /^\[today\]/d' balance.fence | sed 's/ with store-token//' >slow.fence
check "a design that fails with no fault" 1 check slow.fence
begins 'NOT SAFE: lease shorter than the work in line 9. A run with no fault at all can'
says '--only none'
printf '%s\n' 'fencepost 2' 'lock l central ttl 9s' 'node a' 'a:' '  acquire l' '  release l' >one.fence
check "one node is no contest" 4 check one.fence
begins 'UNDECIDED: no harm was found, but only one worker asks for l'
sed 's/acquire l$/acquire l within 5s/; s/^may crash.*/at most 1 faults/' balance.fence >impatient.fence
check "a rival that gives up early also comes later" 1 check impatient.fence
says 'start b at 33s'
row_is 'takeover after a cut' 'nobody asks'
sed 's/write db n + 10/& if unchanged/' impatient.fence >compared.fence
check "a safe design in which nobody takes over says so" 4 check compared.fence
begins 'But nobody takes over from a holder that is gone.'
row_is '2 or 3 faults, sampled' 'not tried'
printf '%s\n' 'fencepost 2' 'node a' 'a: wait 1s' >idle.fence
check "a file with nothing to check" 2 check idle.fence
complains 'there is nothing to check'
printf '%s\n' 'fencepost 2' 'node a b' 'a: send b "go"' 'b:' '  let my.n = 0' '  repeat:' '    receive within 5s' \
    '    on timeout: stop' '    let my.n = my.n + 1' 'at end: expect b.my.n = none or b.my.n <= 1' >once.fence
check "an 'at end' line is something to check" 1 check -j 1 --json once.fence
says 'duplicate a -> b'
{ cat one.fence && awk 'BEGIN { for (i = 1; i < 65; i++) print "case c" i "\n[c" i "] a.more: wait " i "s" }'; } >many.fence
check "64 designs" 2 check many.fence
complains '--case NAME'
sed 's/^node a$/node w1..w200/; s/^a:/w1..w200:/' one.fence >crowd.fence
check "200 workers" 4 check crowd.fence --time 2s
begins UNDECIDED
check "what is not known in time is undecided" 4 check fixed.fence --case fixed --time 1ms
begins 'UNDECIDED: no harm was found, but --time ran out.'
says_not ' safe'

printf '%s\n' 'fencepost 2' 'lock l redis-nx ttl 30s' 'store db n 0' 'node a b' 'a, b:' '  acquire l' '  read db/n as n' \
    '  work 5s' '  write db/n n + 1 if unchanged' '  release l' 'may pause' >polls.fence
check "a cell that uses up its work is searched again without its idle polls" 4 check polls.fence --work 1%
says 'ignore rule exact-polls'
sed 's/a b$/a b c d/; s/^a, b/&, c, d/' polls.fence >four.fence
check "a cell that is too long for a proof names the loop, and the lines that would help" 4 check four.fence --work 1% -v
says 'no single fault that was tried does harm'
says 'Most events come from line 6, which repeats every 106ms'
says "\`retry 1s\` on its lock or queue"
says 'for a proof, add --work '
sed '/^may /d; s/redis-nx ttl 30s/central ttl 30s/; s/a b$/a b c/; s/^a, b/&, c/' polls.fence >all.fence
check "it names a may line only if the design is decided with that" 4 check all.fence --work 1%
says 'the whole search needs `--work '
# shellcheck disable=SC2016 # the backticks are those of the answer
advised=$(tr '\n' ' ' <out | sed -n 's/.*With `\(may [^`]*\)` as the only.*/\1/p')
printf '%s\n' "${advised:-no line was named}" >>all.fence
check "the same search is decided with that line" 4 check all.fence --work 1%
begins 'UNDECIDED, one question: may each start'
sed 's/redis-nx/central/; s/a b$/a b c/; s/^a, b/&, c/; s/work 5s/keep l\
  work 100s/; s/may pause/may cut/' polls.fence >waits.fence
check "it does not ask for a slower acquire where no option makes one" 4 check waits.fence --work 1% -v
says 'Most events come from line 6, which repeats every 5s'
says_not 'would make the search much shorter'
sed 's/ttl 30s/& retry 5s/; s/^a, b:/&\
  repeat 6:/; s/^  [a-z]/  &/; s/release l/&\
    wait 30s/' polls.fence >rounds.fence
check "it names the file's own loop around an acquire" 4 check rounds.fence --work 1% -v
says "Fewer rounds of the \`repeat\` in line 6"
check "--work takes a number" 2 check polls.fence --work 0.5%
complains "or a percentage such as 50%, not '0.5%'"
sed 's/ttl 30s/& retry 1s/' polls.fence >slower.fence
check "a search goes on through several rounds" 4 check slower.fence --work 20% -j 1 --json
mv out rounds.json
check "and comes to what it does in one" 4 check slower.fence --work 10 -j 2 --json
same out rounds.json
name="a terminal shows harm before the table is complete"
sed 's/ if unchanged//' polls.fence >unsafe.fence
if TERM=xterm script -qec "'$fencepost' check unsafe.fence --work 1% >/dev/null || true" /dev/null >out 2>err; then
    says 'NOT SAFE: one pause of a worker'
    says 'Next: fencepost explain unsafe.fence'
else
    skip "there is no script command"
fi

check "--only takes the place of the file's faults and expectations" 0 run balance.fence --only 'at 1s: pause a for 1s' --json
says_not 'crash'
check "it can be repeated" 0 trace balance.fence --only 'at 1s: pause a for 1s' --only 'at 5s: crash a'
says 'a pauses'
says 'a crashes'
says_not 'b crashes'
check "and reaches a page" 0 report -o pages balance.fence --only 'at 1s: pause a for 1s'
holds pages/balance.html 'pause a for 1s'
check "a wrong name in it" 2 run balance.fence --only 'at 1s: pause c for 1s'
complains "--only 'at 1s: pause c for 1s': unknown"
check "a line that is no fault" 2 run balance.fence --only 'node c'
check "an event that never comes" 2 run balance.fence --only 'after a writes db #5: crash a'

cat >hang.fence <<'END'
fencepost 2
case today
server topic kafka replicas 3 async
table records at topic
node producer
until 90s
producer:
  wait 12s
  insert records/1 text "paid"
may pause topic.1
END
check "when the work runs out, a cell still begins at the shortest length of its example" 1 check --work 10% hang.fence
row_is 'the primary hangs' '1m30s LOST from 8.723s*'
sed 's/^may .*/may partition/' hang.fence >split.fence
check "a cut that does harm at any length gets no warning about real ones" 1 check -v --work 10% split.fence
row_is 'the primary is cut off' '1m30s LOST'
says_not 'A real cut'
sed 's/kafka/raft election-timeout 1s/; s/^until .*/until 30s/; s/^may .*/& up to 20s/' split.fence >raft.fence
check "a primary that must be cut off for a while gets it" 1 check -v --work 10% raft.fence
row_is 'the primary is cut off' '20s LOST from 1.562s*'
says "$half"
conclude
