#!/bin/sh
# SPDX-License-Identifier: MIT
#
# answer_test.sh: `fuzz` and `exhaust` keep each limit of a file in their answer, a window has only the ends that the
# design causes, and `check` says once that a design needs no fault to break.
. sim/tests/outside.sh

first_line() { if head -n 1 "$1" | grep -qF -- "$2"; then good; else bad "the first line lacks: $2"; fi; }
write_writers
sed '/^case open/d' writers.fence >fenced.fence

for search in 'fuzz -j 1 -n 200' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086 # a command with its options
    set -- $search
    check "$1 keeps its limits when it finds nothing" 0 "$@" fenced.fence
    says 'Line 23 was not tried'
    says_not 'simultaneous events'
    grep -v '^-v lists' out >brief
    check "$1 -v adds to the same answer" 0 "$@" -v fenced.fence
    grep -xFf brief out >shared
    same brief shared
    says "faults that no \`may\` line allows"
    says 'other orders of simultaneous events'
    says '--without store-token'

    check "$1 begins with its finding, and names the fault" 1 "$@" -o found.fence writers.fence
    first_line err 'Case open violates no-stale-write'
    complains 'fault: w1 pauses for '
    complains 's is enough)'
    complains 'fencepost explain found.fence'
    says 'Nothing found in case fenced'
    check "$1 prints only the scenario to standard output" 1 "$@" writers.fence
    same out found.fence
    first_line err 'Case open '
    complains 'Nothing found in case fenced'

    # Each of these cases has a line of its own that no search checks.
    cp fenced.fence many.fence
    for i in 1 2 3 4 5 6 7 8 9; do
        printf 'case c%s holds\n[c%s] at end: expect ledger = "from w2"\n' "$i" "$i" >>many.fence
    done
    echo '[c9] until 5m' >>many.fence
    check "$1 gives each case its own limits" 0 "$@" many.fence
    for i in 1 2 3 4 5 6 7 8 9; do says "In case c$i, lines 23 and "; done
    says "In case c9, no fault began after 5m"
done

echo 'case again holds' | cat fenced.fence - >twice.fence
check "equal verdicts share a line" 0 fuzz -j 1 -n 50 twice.fence
first_line out 'Nothing found. This is a sample, and no proof.'
says '  again  '
check "a search for one rule says that it left out the others" 0 fuzz -j 1 -n 50 -v --find single-grant fenced.fence
says 'rules that --find does not name'

check "fuzz says first that the time ran out" 0 fuzz -j 1 -n 1000000000 --time 1ms fenced.fence
first_line out 'out of time'
says 'Next: raise --time'
sed '/^at most/d' fenced.fence >open-ended.fence
check "exhaust says first that the time ran out" 4 exhaust --faults 8 --time 1ms open-ended.fence
first_line out 'Undecided in case fenced: --time ran out'

check "a finding in a folder names its file" 1 fuzz -j 1 -n 200 --state one writers.fence
complains 'fencepost explain one/open.no-stale-write.fence'
check "--keep-going names its findings in the verdict" 1 fuzz -j 1 -n 200 -k --state all writers.fence
says ' in all: no-stale-write by w1'
check "a shard keeps its limits too" 0 fuzz -j 1 -n 40 -v --shard 1/2 -o shard many.fence
complains 'line allows'
check "a missing shard stands beside the verdict" 4 fuzz --merge -o joined shard
first_line err 'Nothing found, but shard 2 of 2 is missing.'

{ grep -v '^may' writers.fence && printf 'until 25s\nat 500ms: pause w1 for 15s\n'; } |
    sed 's/without store-token/& lease-check/' >late.fence
check "the end of the run is no end of a window" 0 shrink --case open late.fence
complains 's is enough)'
{ sed '/^case fenced/d; /^lock/d; s/^case open.*/case open holds/; /^w1:/,$d' writers.fence && cat; } >narrow.fence <<'END'
w1:
  wait 1s
  write ledger 1
  wait 2s
  write ledger 0
w2:
  wait 10s
  read ledger as x
  expect x != 1
at 500ms: pause w1 for 8s
END
check "the design can cause both ends" 0 shrink narrow.fence
complains 's to 9.498s is enough'

cat >counter.fence <<'END'
fencepost 2
scenario "Two workers add one"
case today violates no-lost-update
case locked holds
lock l central ttl 1m
store db n 0
node a b
a b:
  [locked] acquire l
  read db/n as n
  work 1s
  write db/n n + 1
may pause a up to 1s
may crash a up to 1s
ignore rule one-request
END
check "a design that needs no fault has one cell" 0 check -j 1 -o pages counter.fence
if grep -Eq '^  none +LOST with no fault +safe$' out; then good; else bad "does not say so"; fi
if grep -Eq '^  a worker pauses +1s +safe' out; then good; else bad "says it again"; fi
if [ "$(grep -o 'class="harm" data-cell' pages/index.html | wc -l)" -eq 1 ]; then good; else bad "so does the page"; fi
check "in Markdown too" 0 check -j 1 --format markdown counter.fence
says '| a worker pauses | 1s |  | safe'
printf 'fencepost 2\nscenario "x"\nstore s\nnode w\nw: write s 1\nmay pause up to 1s\nat most 1 faults\n' >one.fence
check "the file's limit on faults is a limit of the answer" 0 exhaust --faults 2 one.fence
says 'more than 1 fault in a run'
says_not 'try --faults'
check "JSON keeps all cells" 0 check -j 1 --json counter.fence
says '"row":"worker-pauses","result":"skipped"'
conclude
