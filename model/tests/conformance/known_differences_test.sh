#!/bin/sh
# SPDX-License-Identifier: MIT
#
# known_differences_test.sh: a known difference passes only while both sides give what its file says.
. sim/tests/outside.sh

name="known differences"
if [ "$(uname -sm)" != 'Linux x86_64' ]; then
    skip "real programs need Linux on x86-64"
    conclude
    exit
elif ! command -v python3 >/dev/null; then
    skip "there is no python3"
    conclude
    exit
fi
chmod 755 .

# compare NAME STATUS MODEL REAL LINE...: w2 waits for MODEL and for REAL, and then takes over. Real programs start
# at 1s. The lines follow the only comparison.
compare() {
    name=$1 wanted=$2
    printf '%s\n' 'fencepost 2' 'store db' 'node w1 w2' 'w1: wait 9s' 'w2:' "  wait $3" '  write db 1' >etcd.fence
    printf '%s\n' 'fencepost 2' 'node w1 runs "sleep 9"' "node w2 runs \"sleep $4; echo locked\"" \
        'at end: expect output "echo 1" = 1' >etcd.real
    shift 4
    printf '%s\n' 'real etcdctl lock and etcd 3.4.23' 'poll 1s' 'harm no-lost-update <=> at-end' \
        'takeover w2 writes <=> w2 prints locked' 'quick at 2s: pause w1 for 1s <=> at 2s: pause w1 for 1s' "$@" >etcd.faults
    python3 -B "$tree/model/conformance/protocols.py" --fencepost "$fencepost" --folder . --sample >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got, not $wanted"; fi
}
because='  because the real worker sleeps longer'
gives='  gives no harm, takeover after 1.000s <=> no harm, takeover after 5.000s'

compare "equal results agree, and the manual has the counts of all files" 0 3s 2s
says 'protocols: 1 of 1 agree, 0 differ as known'
compare "a difference that nobody wrote down fails" 1 3s 6s
says 'the two differ'
compare "a known difference is shown, and counted apart" 0 3s 6s "$because" "$gives"
says 'because the real worker sleeps longer'
says 'protocols: 0 of 1 agree, 1 differ as known'
compare "it fails if the model moves by a millisecond" 1 3001ms 6s "$because" "$gives"
says 'takeover after 1.001s'
says 'the known difference has changed'
compare "it fails if the real system moves" 1 3s 6.1s "$because" "$gives"
says 'the known difference has changed'
compare "it fails if the real system no longer takes over" 1 3s 0s "$because" "$gives"
says '<=> no harm, no takeover'
compare "it fails if the harm changes" 1 3s 6s "$because" "${gives% <=>*} <=> breaks at-end, takeover after 5.000s"
says 'the known difference has changed'
compare "it fails if the two come to agree" 1 7s 6s "$because" "$gives"
says 'the two agree now'
compare "it needs a reason" 2 3s 6s "$gives"
complains "needs \`because\` and \`gives\`"
conclude
