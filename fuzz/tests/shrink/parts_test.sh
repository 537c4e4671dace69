#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A finding leaves out the programs it does not need, however they are written. Comments do not change it.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

write_writers
awk '{ print } /work 1s/ { print "  repeat 1: let unused = 1\n  repeat 2:\n    [fenced] work 1ms" }' writers.fence >bare.fence
printf '%s\n' 'node idle brief' 'idle:' '  wait 1s' 'brief: wait 1s' >>bare.fence
sed 's/$/  # a comment/' bare.fence >after.fence
sed 's/$/  # ends in a colon:/' bare.fence >colon.fence
awk '{ print "# above:"; print; print "      # job \"below\"" }' bare.fence >around.fence

for form in bare after colon around; do
    check "$form: fuzz" 1 fuzz --case open -o found.fence $form.fence
    holds_not found.fence idle
    holds_not found.fence brief
    sed -e 's/ *# .*//' -e '/^$/d' found.fence >$form.found
    [ $form = bare ] || same bare.found $form.found
    check "$form: the finding runs" 0 run found.fence
    rm -f found.fence
done

# Without its heartbeat this design fails with no fault at all, which is not what the search found.
cat >heartbeat.fence <<'END'
fencepost 2
table locks
  row l owner none ends 0s
store db n 0
node a b
until 60s
a, b:
  repeat every 5s:
    update locks/l set owner me ends now + 10s where owner = none or ends < now
    on refused: continue
    break
  read db/n as n
  work 18s
  write db/n n + 1
  update locks/l set owner none where owner = me
  on refused: go on
a.heartbeat, b.heartbeat:
  repeat every 4s:
    update locks/l set ends now + 10s where owner = me
    on refused: go on
END
for fault in 'may pause a' 'at 1s: pause a for 20s' 'at 9s: pause a for 20s'; do
    { cat heartbeat.fence && echo "$fault"; } >renewing.fence
    check "$fault: fuzz" 1 fuzz --find harm -o found.fence renewing.fence
    holds found.fence 'heartbeat:'
    holds found.fence ': pause a'
    rm -f found.fence
done
conclude
