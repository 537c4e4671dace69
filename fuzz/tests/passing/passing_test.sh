#!/bin/sh
# SPDX-License-Identifier: MIT
#
# passing_test.sh: no command passes harm or an open question by default. The rule is in scenarios/src/runner/passing.h.
. sim/tests/outside.sh
cp "$tree"/fuzz/tests/passing/*.fence .

# statuses FILE RUN FUZZ EXHAUST CHECK: the status of each command. With `-`, the command is left out.
statuses() {
    [ "$2" = - ] || check "run $1" "$2" run "$1"
    [ "$3" = - ] || check "fuzz $1" "$3" fuzz -j 1 -n 5000 "$1"
    [ "$4" = - ] || check "exhaust $1" "$4" exhaust --faults 1 "$1"
    [ "$5" = - ] || check "check $1" "$5" check -j 1 "$1"
}

# with_line FILE LINE: writes edited.fence.
with_line() { { cat "$1" && echo "$2"; } >edited.fence; }

# offered WORDS: the line that the last answer offers below these words.
offered() { sed -n "/$1/{n;s/^ *//p;}" out; }

statuses fenced-lease.fence                    0 0 0 0
statuses two-workers-at-once.fence             1 1 1 1
statuses late-rival.fence                      0 1 1 1
statuses harm-behind-harmless-prediction.fence 0 1 1 1
statuses merged-cases.fence                    0 - - 1
statuses transfer-half-done.fence              4 4 4 4
statuses two-invoices-one-number.fence         4 4 4 4

check '--strict changes nothing' 4 run --strict transfer-half-done.fence
check '--find harm asks too' 4 fuzz -j 1 -n 500 --find harm two-invoices-one-number.fence

# A case that predicts only an overlap is searched for harm, also beside a case that holds.
with_line harm-behind-harmless-prediction.fence '[today] at 2s: pause w2 for 1ms'
sed_lines 's/^case .*/&\ncase calm with store-token holds\n[calm] may delay up to 1ms/; s/^at 1s/[today] &/' edited.fence >two.fence
check 'the case that holds passes by itself' 0 fuzz -j 1 -n 2000 --case calm two.fence
statuses two.fence 0 1 1 1
check 'that search is the same as with --find harm' 1 fuzz -j 1 -n 2000 --find single-grant two.fence
says '--case today --find harm'
check 'a saved search has that case too' 1 fuzz -j 1 -n 2000 --state two two.fence
check 'and keeps its finding' 1 fuzz -j 1 -n 1 --state two two.fence
check 'so has a shard' 1 fuzz -j 1 -n 2000 --shard 1/1 two.fence -o two.shard
check 'whose finding shrinks with the options of its search' 0 shrink --case today two.fence two.shard
says 'violates no-lost-update'
check 'a harmless prediction passes if the design does no harm' 0 fuzz -j 1 -n 2000 "$tree/scenarios/start/queue.fence"
says '  old-receipt '
says 'The cases that predict harm (today) were not tried.'

# After so many restarts, the result of a run is not compared.
restarts() {
    printf '[old-receipt] after worker-2 updates orders%s: crash worker-2 for %s\n' \
        '' 5s /order-42 10s ' #6' 10s ' #11' 20s ' #14' 30s ' #19' 5s
}
{ cat "$tree/scenarios/start/queue.fence" && restarts; } >restarts.fence
check "a prediction is not harmless if its own run cannot be compared" 4 fuzz -j 1 -n 500 restarts.fence
complains 'whether that does harm is undecided'
{ cat "$tree/scenarios/start/queue.fence" && restarts | sed '$d'; } >fewer.fence
check "if it can, such samples are counted" 0 fuzz -j 1 -n 2000 --case old-receipt --find harm fewer.fence
says 'had a result that could not be compared'

# Each line that a question offers settles it, in every command.
for file in transfer-half-done.fence two-invoices-one-number.fence; do
    check "the question about $file" 4 run "$file"
    forbidding=$(offered 'If it may not, ') accepting=$(offered 'If it may, add')
    with_line "$file" "$forbidding"
    statuses edited.fence 1 1 1 1
    with_line "$file" "$accepting"
    statuses edited.fence 0 0 0 0
done

check 'run offers a prediction of half-done work' 4 run transfer-half-done.fence
with_line transfer-half-done.fence "$(offered 'If the case is meant to show this')"
holds edited.fence 'violates whole-work'
statuses edited.fence 0 0 0 0
sed '/^before /d' edited.fence >whole.fence
check 'that prediction fails if the work is whole' 1 run whole.fence

# The searches ask about an ending that needs a fault of their own.
sed '/^before /d' transfer-half-done.fence >unscripted.fence
statuses unscripted.fence 0 4 4 4
check 'fuzz shows the run of its question' 4 fuzz -j 1 -n 2000 unscripted.fence
says 'may a transfer stay half done?'
fault=$(sed -n "s/.* run --only '\(.*\)' --case .*/\1/p" out)
check 'and that run asks the same' 4 run --only "$fault" unscripted.fence
says 'may a transfer stay half done?'

check 'a search that is saved asks' 4 fuzz -j 1 -n 2000 --state saved unscripted.fence
check 'and asks again when it is continued' 4 fuzz -j 1 -n 2001 --state saved unscripted.fence
says 'may a transfer stay half done?'

for shard in 1 2; do
    "$fencepost" fuzz -j 1 -n 2000 --shard $shard/2 unscripted.fence >$shard.shard 2>err
done
check '--merge asks what a shard has asked' 4 fuzz --merge 1.shard 2.shard
complains 'UNDECIDED: a question is open'
complains 'some runs leave work half done'

# The file's own run asks a question. Only a search finds the harm, which is in other data.
{
    cat transfer-half-done.fence
    cat <<'END'
lock leader central ttl 10s
store ledger
node w1 w2
w1, w2:
  acquire leader
  read ledger/total as n
  if n = none: let n = 0
  work 2s
  write ledger/total n + 1
  release leader
END
} >both.fence
statuses both.fence 4 1 1 1

check 'a fenced lease has no split-brain' 0 fuzz -j 1 -n 2000 --find split-brain fenced-lease.fence
check 'but it has an overlap' 1 fuzz -j 1 -n 2000 --find single-holder fenced-lease.fence
complains 'no harm was seen'
check 'an overlap that does harm is a split-brain' 1 fuzz -j 1 -n 2000 --find split-brain two-workers-at-once.fence
complains 'so that counts as harm'
check 'explain calls no violation a mere note' 0 explain --only 'before app updates accounts/bob: crash app' unscripted.fence
says 'violates whole-work:'
conclude
