#!/bin/sh
# SPDX-License-Identifier: MIT
#
# orders_test.sh: the searches vary the orders that the model takes from the declarations, or say that they did not.
# Each file of orders/ has a bug that needs a certain order of the nodes. Its `# also as:` line has that order.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh

design() { printf '%s\n' 'fencepost 2' "$@" >design.fence; }
like() {
    sed "$2" "$tree/fuzz/tests/orders/$1.fence" >design.fence
    shift 2
    printf '%s\n' "$@" >>design.fence
}
fixes_starts() { echo 'ignore rule any-start-time' >>design.fence; }

# Both searches find the bug, and each finding replays.
is_found() {
    check "check finds the bug of $1" 1 check design.fence -j 1
    says 'NOT SAFE'
    # shellcheck disable=SC2016 # the script expands it
    sed -n 's/^Next: [^ ]*fencepost explain/"$fencepost" run/p' out >replay
    name="the example of check for $1 replays"
    if fencepost=$fencepost sh replay >out 2>err; [ $? -eq 1 ]; then says violates; else bad "it does not fail"; fi
    check "fuzz finds the bug of $1" 1 fuzz design.fence -j 1 -n 5000 -o found.fence
    [ -e found.fence ] || return 0 # the file's own run fails
    check "the found file of $1 does what it says" 0 run found.fence
    says violates
    rm found.fence
}

for file in "$tree"/fuzz/tests/orders/*.fence; do
    bug=$(basename "$file" .fence) other=$(sed -n 's/^# also as: //p' "$file")
    for line in '' 'net delay 2ms'; do
        like "$bug" '' "$line"
        is_found "$bug${line:+, with $line}"
        like "$bug" "s/^node .*/$other/" "$line"
        is_found "$bug, as $other${line:+, with $line}"
    done
done

like quorum-retries ''
printf '\0\0\0\0\17\0\0\1\0\150\211\11\0\0\0\2\0\0\0\0\0\0\0\3' >input # from libFuzzer: start a at 160ms
check "shrink replays a fuzzer input in which a rival starts late" 0 shrink design.fence input -o shrunk.fence
complains 'a starts 160ms late'

# --- ties ---

like tied-watchers '' 'net a - t delay 5ms' 'net b - t delay 5ms'
is_found 'watchers whose own net lines have equal delays'
like tied-watchers '' 'net a - t delay 1ms' 'net b - t delay 1001us'
check 'unequal delays fix the order, however small the difference' 4 check design.fence -j 1
says 'UNDECIDED, one question: do the workers always start when the file says? Apart from that, no single fault'
check 'fuzz shows the other start, and the line that rules it out' 1 fuzz design.fence -j 1 -n 5000
complains 'add the line `ignore rule any-start-time`'
fixes_starts
check 'with that line, fuzz keeps the order too' 0 fuzz design.fence -j 1 -n 5000

like tied-timestamps '/expect/s/"b"/"nobody"/'
check 'check names the orders that a timestamp can undo' 0 check design.fence -j 1
says 'other orders in which a and b could act'

design 'store db' 'node a b' 'may crash b' 'may not restart' 'a:' '  let began = wall' '  write db/x 1' \
    '  expect wall - began <= 3ms' 'b:' '  write db/y 1'
check 'a program that can measure a lag raises no false alarm in check' 0 check design.fence -j 1
check 'and none in fuzz' 0 fuzz design.fence -j 1 -n 5000

design 'store db' 'node a b' 'may duplicate' 'a: write db/x 1' 'b: write db/y 2' 'rule both "in time"' \
    '  always within 2ms: expect db/x = 1 and db/y = 2'
check 'a lag misses no deadline in check' 0 check design.fence -j 1 --strict=safe
check 'nor in fuzz' 0 fuzz design.fence -j 1 -n 5000

like ties-that-go-both-ways ''
check 'ties that go both ways need no fault' 1 check design.fence -j 1
says 'BROKEN with no fault'
like ties-that-go-both-ways 's/k != 211/k > 0/'
check 'check says that it only sampled them' 0 check design.fence -j 1
says 'other orders in which a and b could act'

design 'node a b' 'may crash b' 'b: wait 1s' 'a:' '  wait 1s' '  let my.x = 1' 'a.two:' '  wait 1s' '  expect my.x = 1'
check 'two threads that tie for a variable are named' 0 check design.fence -j 1
says 'other orders in which a could act'

like tied-writes ''
check 'a lost tie is timing, and no fault' 1 check design.fence -j 1
says 'NOT SAFE: a run with no fault at all'
says 'start a at 1ns (this line is added to the file)'
says 'the added nanoseconds only decide which is first'
check 'fuzz says the same' 1 fuzz design.fence -j 1 -n 5000 -o tie.fence
complains 'with no fault'
complains 'loses a tie'
check 'the written run keeps its order' 0 run design.fence
check 'exhaust says that it did not vary the tie' 0 exhaust design.fence
says 'other orders in which a and b could act'

design 'store db x 0' 'node a b c' 'may duplicate a -> c' 'at most 1 fault' 'a: write db/x 1' 'b: write db/x 2' \
    'c: write db/x 3' 'at end: expect db/x != 2'
is_found 'three writers, of which the middle one must not be last'

design 'node boss a b judge' 'may crash boss' 'may not restart' 'boss:' '  wait 1s' '  send a "go"' '  send b "go"' \
    'a:' '  receive "go" within 2s' '  on timeout: send judge "one"' 'b:' '  receive "go" within 2s' \
    '  on timeout: send judge "two"' 'judge:' '  receive as first' '  receive as second' '  expect first.kind = "one"'
is_found 'a tie that only a crash leads to'
sed 's/first.kind = "one"/first.kind != second.kind/' design.fence >harmless.fence
check 'ties that do no harm leave a design safe' 0 check harmless.fence -j 1 --strict=safe
says_not 'other orders'

design 'store db x 0' 'node a' 'may crash a' 'may not restart' 'a: write db/x 1' 'a.two: write db/x 2' \
    'at end: expect db/x != 1'
is_found 'two threads of one node'

design 'store db x 0' 'node a b' 'may crash' 'may not restart' 'a:' '  wait 1s' '  write db/x 1' 'b:' '  wait 2s' \
    '  write db/x 2' 'at end: expect db/x != 3'
check 'exhaust names no order if nothing ties' 0 exhaust design.fence
says_not 'other orders'

design 'node a b c d e f judge' 'may duplicate a -> judge' 'at most 1 fault' 'a: send judge "a"' 'b: send judge "b"' \
    'c: send judge "c"' 'd: send judge "d"' 'e: send judge "e"' 'f: send judge "f"' 'judge:' '  receive as first' \
    '  expect first.kind != none'
"$fencepost" check design.fence -j 1 >all 2>err
name='the first line says that six tied nodes are too many' && head -n 1 all >out
says 'other orders in which a, b, c, d, e and f could act'

# --- who goes first ---

like slow-worker 's/^lock /case fenced with store-token\
lock /'
check 'a late rival raises no false alarm in check' 0 check design.fence -j 1 --strict=safe
check 'nor in fuzz' 0 fuzz design.fence -j 1 -n 5000
check 'exhaust says that each rival did not go first' 0 exhaust design.fence --faults 1
says 'other orders in which a and b could act'

design 'lock l central ttl 10s' 'store db' 'node a b' 'may duplicate' 'a:' '  acquire l' '  write db/x 1' \
    '  release l' 'b:' '  wait 20s' '  acquire l' '  release l' 'rule soon "a writes soon"' \
    '  always within 2s: expect db/x = 1'
check 'a deadline does not count against a rival that a search starts late' 0 fuzz design.fence -j 1 -n 5000

like quorum-retries '/expect x/s/= 1/!= 2/'
check 'the order in which the candidates of a quorum retry is named' 0 check design.fence -j 1
says 'other orders in which a, b and c could act'

# --- broadcasts ---

like broadcast ''
check 'an interrupted broadcast is one fault for check' 1 check design.fence -j 1
says 'fault: boss crashes during its broadcast, which reaches only member'
says_not 'loses a message'
check 'and for fuzz' 1 fuzz design.fence -j 1 -n 5000 -o torn.fence
complains 'with 1 fault'
complains 'fault: boss crashes during its broadcast, which reaches only member'
holds torn.fence 'at 0s: drop boss -> backup'
check 'and for explain' 0 explain torn.fence
says 'boss crashes during its broadcast, which reaches only member'
says_not 'loses a message'
check 'shrink takes the found file' 0 shrink torn.fence
says 'at 0s: drop boss -> backup'
check 'exhaust tries it' 1 exhaust design.fence --faults 1

like broadcast 's/^may crash boss/may pause boss up to 5s/; /^may not/d'
is_found 'a pause that interrupts a broadcast'
like broadcast 's/send others/send both/' 'group both = backup member'
is_found 'a broadcast to a group'

like broadcast 's/  send others "commit"/  send backup "commit"\
  send member "commit"/'
check 'two send steps keep their order' 4 check design.fence -j 1
says 'UNDECIDED, one question: do the workers always start when the file says? Apart from that, no single fault'
fixes_starts
check 'also for fuzz' 0 fuzz design.fence -j 1 -n 5000

like broadcast-in-a-loop 's/  for peer in others: send .*/  for peer in others:\
    send [peer] "commit"\
    wait 1ms/'
check 'check names a loop whose order it cannot vary' 4 check design.fence -j 1
says 'other orders of the nodes in line 9'
fixes_starts
check 'and so does fuzz' 0 fuzz design.fence -j 1 -n 2000
cat err >>out && says 'other orders of the nodes in line 9'
conclude
