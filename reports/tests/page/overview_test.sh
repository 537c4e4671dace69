#!/bin/sh
# SPDX-License-Identifier: MIT
#
# overview_test.sh: the first screen of a few run pages, in a browser. pages_check.py says what must be true of it.
# Slow: it starts a browser.
. sim/tests/outside.sh
library=$tree/scenarios

check "pages are written" 0 report -o pages "$library/systems/redlock.fence" "$library/systems/etcd.fence" \
    "$library/systems/sqs.fence" "$library/faults/dead-connection.fence" "$library"/lessons/01-*.fence \
    "$library/faults/pair-without-a-link.fence" "$library/start/election.fence" "$library/start/paxos.fence" \
    "$library/start/raft.fence" "$library"/lessons/04-*.fence
check "and that of one fault" 0 report -o pages/one --case cured --only 'before w1 writes db/count: pause w1 for 70s' \
    "$library/systems/etcd.fence"

name="each opens on its fault and its failure"
if ! command -v python3 >/dev/null; then
    skip "there is no python3 here"
elif ! python3 "$tree/.make/pages_check.py" pages >out 2>err; then
    bad "a page is wrong"
elif grep -q '^skipped' out; then
    skip "there is no chromium here"
else
    says ", 0 wrong"
fi

conclude
