#!/bin/sh
# SPDX-License-Identifier: MIT
#
# readers_test.sh: the real readers take what Fencepost exports. `make deps` installs them; a missing one is skipped.
. sim/tests/outside.sh
NODE_PATH=$(cd "$tree" && cd "${BUILD:-build}" && pwd)/readers/node_modules
export NODE_PATH
paused=$tree/scenarios/seeds/f1-paused-leader.fence:checked

# reader PROGRAM [NPM-PACKAGE]
reader() {
    if command -v "$1" >/dev/null && { [ $# -eq 1 ] || [ -d "$NODE_PATH/$2" ]; }; then return; fi
    skip "${2:-$1} is missing; make deps installs it"
    return 1
}

# read_by STATUS COMMAND...: gives it the last output as a file.
read_by() {
    wanted=$1
    shift
    mv out exported
    "$@" exported >out 2>err
    if [ $? -eq "$wanted" ]; then silent; else bad "$1 does not end with status $wanted"; fi
}

names='w-x a--b w- off Note loop alt par rect box title actor participant activate links sequenceDiagram p1 __proto__'
cat >odd.fence <<END
fencepost 1
scenario "odd; #names"
case c violates no-stale-write
lock opt central ttl 10s
store create
node End end-a $names
End, end-a, $(echo "$names" | sed 's/ /, /g'):
  write create "R&amp;D &lt;1 $(printf '\342\200\250')"
  acquire opt
at 1s: crash loop
at 2s: pause alt for 1s
END
printf 'fencepost 1\nscenaro "wrong"\n\nnod a\n' >wrong.fence
write_writers

check "prove reads failures and errors" 2 run --format tap odd.fence wrong.fence writers.fence
if reader prove; then
    read_by 1 prove --norc --exec cat
    says 'Tests: 4 Failed: 2'
    says_not 'Parse errors'
fi

check "testsuites has only attributes that Jenkins allows" 2 run --format junit odd.fence wrong.fence writers.fence
if reader xmllint; then
    read_by 0 xmllint --xpath 'concat(count(//testcase), " cases, ",
        count(/testsuites/@*[not(contains("name time tests failures errors", name()))]), " others")'
    says '4 cases, 0 others'
fi

check "Graphviz draws texts as they are" 0 trace --format dot odd.fence
if reader dot; then
    read_by 0 dot -Tjson
    grep '"text":' out >drawn
    holds drawn 'R&amp;D &lt;1 \\xe2\\x80\\xa8'
    check "Graphviz draws every message from left to right" 0 trace --format dot "$paused"
    read_by 0 dot -Tplain
    if awk '$1 == "node" { x[$2] = $3 } $1 == "edge" { n++; back += x[$2] >= x[$3] } END { exit back || !n }' out; then
        good
    else
        bad "an arrow runs back in time"
    fi
fi

check "Mermaid takes names that are words of its own" 0 trace --format mermaid odd.fence
if reader node @mermaid-js/tiny; then
    read_by 0 node "$tree/reports/tests/export/readers_test.js" mermaid
    for node in End end-a opt create $names; do says "<$node>"; done
fi

check "each fault is a pair of its own in EDN" 0 trace --format edn odd.fence
if reader node edn-data; then
    read_by 0 node "$tree/reports/tests/export/readers_test.js" edn
    says 'crashes loop / crashes loop'
    says 'resumes alt / resumes alt'
fi

check "a ShiViz event begins with what broke" 0 trace --format shiviz "$paused"
if grep -q '^violates no-stale-write.*: ledger commits w1' out; then good; else bad "it does not"; fi
check "no ShiViz host is __proto__" 0 trace --format shiviz odd.fence
says '"(__proto__)":1'

turn=$(printf '\342\200\256')
cp odd.fence "a${turn}b.fence"
check "a file name cannot turn the text in a terminal" 1 run "a${turn}b.fence"
says 'a\xe2\x80\xaeb.fence'
says_not "$turn"
check "nor can the name of a missing file" 2 run "no${turn}.fence"
complains 'no\xe2\x80\xae.fence'

conclude
