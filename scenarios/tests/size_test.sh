#!/bin/sh
# SPDX-License-Identifier: MIT
#
# size_test.sh: protocols have room for many workers and for a long time, and a file for thousands of faults.
# Slow: its runs are long.
. sim/tests/outside.sh

# crowd PROTOCOL N [LINES]
crowd() {
    printf 'fencepost 2\nlock l %s\nstore db n 0\nnode w1..w%s\nw1..w%s:\n  acquire l\n  read db/n as n\n' "$1" "$2" "$2"
    printf '  write db/n n + 1\n  release l\nat end: expect db/n = %s\n%b' "$2" "${3:-}"
}
for protocol in etcd zookeeper advisory; do
    crowd $protocol 70 >crowd.fence
    check "$protocol has a row for each of 70 workers" 0 run crowd.fence
done
check "such a run has a page" 0 report -o pages crowd.fence
crowd etcd 70 'may crash w70\n' >crowd.fence
check "and can be searched" 1 fuzz -n 1 -j 1 crowd.fence
says 'crash w70'
crowd etcd 70 'limit rows 16\n' >crowd.fence
check "a stated limit stays" 2 run crowd.fence
says 'limit rows'
crowd etcd 70 'table late at other\n  as lock owner who\n  row a who none\nw1.more: update late/a set who me\n' >crowd.fence
check "rows that can be granted keep their place" 2 run crowd.fence
says 'limit rows'

printf 'fencepost 2\nlock l redis-nx\nnode a b\nuntil 12h\na, b:\n  acquire l\n  keep l\n  work 13h\n' >day.fence
check "a run may be longer than its trace, but its result is then not judged" 4 run day.fence
says 'too long to keep its trace'
printf 'limit records 1000\n' >>day.fence
check "unless the file limits that" 2 run day.fence

# Both kinds of line stand in reverse order, and two strike at each moment.
{
    printf 'fencepost 2\nstore db\nnode a b\na:\n  repeat 300:\n    wait 1s\n    write db/x 1\nb: wait 400s\n'
    awk 'BEGIN { for (i = 300; i > 0; i--) {
        print "at " i "s: pause b for 1ms\nat " i "s: pause b for 2ms"
        print "after a writes #" i ": pause a for 3ms\nafter a writes db/x #" i ": pause a for 4ms" } }'
} >many.fence
check "hundreds of faults strike, each in the order of its line" 0 trace many.fence
for who in b a; do
    name="the pauses of $who take turns"
    order=$(awk -v who=$who '$2 == who && $3 == "pauses" { printf "%s", $5 }' out | sed 's/1ms2ms/x/g; s/3ms4ms/x/g')
    if [ "${#order}" -eq 300 ] && [ -z "$(printf '%s' "$order" | tr -d x)" ]; then good; else bad "they are $order"; fi
done
conclude
