#!/bin/sh
# SPDX-License-Identifier: MIT
#
# queries_test.sh: order, counts, keys, watches and `alive` give the right verdicts, and clear errors.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/queries.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

# wrong STEPS [LINES]: a file with these steps, and these lines below table t, is an error.
wrong() {
    printf 'fencepost 1\ncase c holds\ntable far\n  row a n 1\ntable t\n  row a n 1\n%b\nnode w\nw:\n  read far/a\n  %b\n' "${2:-}" "$1" >bad.fence
    check "an error: $1 ${2:-}" 2 run bad.fence
}
wrong 'read first t by m'
complains "unknown column 'm'"
wrong 'read t/a by n'
complains "it needs 'first'"
wrong 'require some tt where n = 1'
complains "unknown table 'tt'"
wrong 'require some t where n'
complains "'where' needs a comparison"
wrong 'require some t where some t where some t where some t'
complains "nest at most 3 deep"
wrong 'update t/a set n far/a.n'
complains "on different servers"
wrong 'delete t/[next]'
complains "'next' can only be"
wrong 'read t/[5s]'
complains "the key of a row must be"
wrong 'update t/a set n count t m 1'
complains "put this value in parentheses"
for word in fro until; do
    wrong "wait $word some t where n = 1"
    complains "expected 'for' before a condition"
done
wrong 'wait for 5s'
complains "to sleep, leave out 'for'"
wrong 'wait for no t as r'
complains "only 'wait for some' gives a row"
wrong 'wait for count t'
complains "'wait for' needs a comparison"
wrong 'read t/a' '  as lock owner o alive o = me'
complains "'alive' belongs to no node"
wrong 'read t/a' '  as lock owner o until e alive n > 0'
complains "use one 'alive' or one 'until'"
wrong 'read t/[me]'
says "bad.fence:11: error: this value names no row"
wrong 'insert t/[my.key] n 1\n  let my.key = 1'
says "the key of a row must be"
wrong 'repeat 4: insert t/[next] n 1' 'limit rows 2'
says "the table has no room for another row"
wrong 'wait for some t where me'
says "of the wrong type"

quartz=$tree/scenarios/incidents/inc-95-quartznet-one-missed-check-in.fence
check "a search breaks a lease that alive gives" 1 fuzz --rediscover kinds --case defaults -j 1 -n 2000 "$quartz"
says "effect-once"
conclude
