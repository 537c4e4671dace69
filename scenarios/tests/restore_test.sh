#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The commands cope with `restore`, and a wrong use gets a message.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

scenario() {
    printf '%s\n' 'fencepost 1' 'case a holds' 'store ledger at db' 'node w1' 'w1: write ledger 1' "$@" >a.fence
}
refused() {
    scenario "$1"
    check "$1" 2 run a.fence
    complains "$2"
}

refused 'at 5s: restore w1 to 1s' "6:16: error: 'w1' has no data to restore"
refused 'at 5s: restore ledgr to 1s' "did you mean 'ledger'"
refused 'at 5s: restore ledger' "expected 'to' and the time of the backup"
refused 'at 5s: restore ledger to 6s' '6:26: error: this backup would be taken after the restore'

scenario 'before w1 writes: pause w1 for 2s' 'at 9s: restore db to 1s'
check "explain names the restore" 0 explain -v a.fence
says 'db was restored from a backup taken at 1s'
check "a search keeps the restore and finds the pause again" 1 fuzz --rediscover kinds a.fence
says 'at 9s: restore db to 1s'
says ': pause '
conclude
