#!/bin/sh
# SPDX-License-Identifier: MIT
#
# other_faults_test.sh: after its finding, `fuzz` lists other single faults, with commands that replay them.
. sim/tests/outside.sh

cat >unlock.fence <<'END'
fencepost 2
scenario "Unlock reads the owner, pauses, and deletes the next holder's key"
param busy = 4s
safeguard one-script "unlock compares and deletes in one step"
case bug violates one-inside and single-grant
case cure with one-script

rule one-inside "at most one process is in the critical section"
  always: expect (count apps where value is up and value.my.inside = 1) <= 1

table keys at redis
  expire at ends
lock l custom retry 1s ttl 10s
  to acquire:
    insert keys/l owner me ends now + 10s
    hold for 10s
  to release:
    [-one-script] read keys/l as k
    [-one-script] if k.owner = me: delete keys/l
    [one-script] delete keys/l where owner = me
node a b c
group apps = a b c

apps:
  acquire l
  let my.inside = 1
  work busy
  let my.inside = 0
  release l

before a deletes keys: pause a for 7s
END

# entries: a line for each entry of `also`, with its rule and its command.
entries() { sed 's/.*"also"://' out | tr '{' '\n' | sed -n 's/.*"rule":"\([^"]*\)".*"command":"\([^"]*\)".*/\1 \2/p'; }
all_replay() {
    entries >listed
    if [ -s listed ] && [ "$(wc -l <listed)" -le 3 ]; then good; else bad "does not list one to three faults"; fi
    while read -r rule command; do
        sh -c "$command --json" >out 2>err
        says "\"invariant\":\"$rule\""
    done <listed
}

late_deletes=0
for seed in 1 2 3; do
    check "the search with seed $seed" 1 fuzz unlock.fence --case bug --rediscover all --seed $seed -j 1 --json
    # It is the late delete if the cure survives it.
    if entries | grep -e pause -e delay | sed 's/^[^ ]* //; s/$/ --with one-script --json/' | sh |
        grep -q '"verdict":"holds"'; then
        late_deletes=$((late_deletes + 1))
    fi
    all_replay
done
name="a long pause does not hide the late delete"
if [ $late_deletes -ge 2 ]; then good; else bad "only $late_deletes of 3 seeds list it"; fi

set -- fuzz unlock.fence --case cure --rediscover all --without one-script --set busy=3s
check "the commands keep --without and --set" 1 "$@" -j 1 --json
entries >alone
holds alone 'busy=3s'
all_replay
check "the list does not depend on -j" 1 "$@" -j 2 --json
entries >together
same alone together
check "the list is no part of the found file" 1 "$@" -j 1
complains "  $(sed -n '1s/^[^ ]* //p' alone)"
says_not 'Other single faults'

check "the commands keep the file's own faults" 1 fuzz unlock.fence --case cure -j 1 --json
says "--only 'before a deletes keys: pause a for 7s' --only"
all_replay
check "nothing is listed if no single fault breaks it" 1 fuzz "$tree/scenarios/start/election.fence" --case today \
    --find split-brain --rediscover all -j 1 --json
says '"also":[]'

. "$tree/model/tests/native/building.sh"
build cc "$tree/model/tests/native/probe.c"
probe EXITS
exits=$act
probe ASSERTS 'may crash'
sed_lines "s/^  native/  if me = b: let my.act = $exits\\n&/" s.fence >deaths.fence
check "a node in C that dies at another place is listed" 1 fuzz deaths.fence -j 1 --json
says 'n->starts == 1'
says 'it called exit()'
all_replay
conclude
