#!/bin/sh
# SPDX-License-Identifier: MIT
#
# suspensions_test.sh: no suspension breaks a sound lock of the library, and a search breaks Redlock with few faults.
# Nightly: it plays a suspension of each length at each point.
. sim/tests/outside.sh

# These protocols count their lease from the request. The lengths lie around the lease.
# No lock can keep a suspended holder from overlapping with the next, so only the grants are judged.
for protocol in 'redis-nx ttl 300ms fencing counter' 'redlock servers r1..r3 ttl 300ms' 'shedlock ttl 300ms' \
    'dynamodb lease 300ms renew 80ms fencing counter' 'client-go lease 300ms deadline 150ms fencing transitions'; do
    cat >sound.fence <<END
fencepost 1
case calm without lease-check holds
lock l $protocol retry 70ms
node a b
a, b:
  on failure: go on
  if me = "b": wait 20ms
  acquire l
  keep l
  work 110ms
  release l
ignore rule single-holder
ignore rule single-actor
END
    "$fencepost" run --points sound.fence | sed -n 's/^ *[0-9.]*s  after //p' >points
    rm -rf grid && mkdir grid
    awk 'NR == FNR { text = text $0 "\n"; next }
        {
            file = "grid/" FNR ".fence"
            printf "%s", text >file
            for (ms = 180; ms <= 440; ms += 20)
                printf "case c%d without lease-check holds\n[c%d] after %s: suspend a for %dms\n", ms, ms, $0, ms >file
            close(file)
        }' sound.fence points
    check "no suspension breaks $protocol" 0 run -q grid
done

printf '%s\n' 'fencepost 1' 'case steady holds' 'lock leader redlock servers r1..r5 ttl 30s' 'table file' '  row f n 0' \
    'node w1 w2' 'w1, w2:' '  acquire leader' '  read file/f as f' '  work 10s' '  update file/f set n f.n + 1' \
    '  release leader' >calm.fence
check_long "a search breaks Redlock without a hint" 1 fuzz -j 1 -n 2000 -o found.fence calm.fence
check "the finding replays" 0 run found.fence
if [ "$(grep -cE '^(\[.*\] )?(at [0-9]|before|after)' found.fence)" -le 2 ]; then good; else bad "more than two faults"; fi
conclude
