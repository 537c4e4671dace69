#!/bin/sh
# SPDX-License-Identifier: MIT
#
# replicas_test.sh: wrong lines about replicas are refused with advice, and files without replicas keep their names.
. sim/tests/outside.sh

cat >world <<'END'
fencepost 2
server db replicas 3
table orders at db
table plain at plain-db
  row 1 n 0
store docs replicas 2
node w
w:
  insert orders/7 n 1
  read plain/1
  write docs/a 1
END
above=$(grep -c '' world)

cp world a.fence
while IFS= read -r line; do
    case $line in
    '' | '#'*) ;;
    '= '*)
        said=${line#= }
        check "$(tail -n 1 a.fence)" 2 run a.fence
        complains "a.fence:$((above + ${said%%:*})):$(echo "${said#*:}" | sed 's/: /: error: /; s/ (in scenarios.*//')"
        cp world a.fence
        ;;
    *) printf '%s\n' "$line" >>a.fence ;;
    esac
done <"$tree/scenarios/tests/language/replicas.slips"

cat >old.fence <<'END'
fencepost 1
case fence-first holds
case read-only without all holds
param replicas = 3
store db at promote lag 5s needs 1 reads 0 sticky 1 dns replicas
node connect attach
connect, attach:
  read db/lag
  read db/needs
  read db/reads
  read db/sticky
  read db/dns as configure
  require configure = 3
  [fence-first] effect "e"
at end: expect not connect failed refused
[read-only] at end: expect not effect "e"
END
check "the words of replicas are names in a file without replicas" 0 run old.fence
silent
check "'without all' takes nothing from replicas that are not there" 0 run --json --case read-only old.fence
says_not fence-first
check "fence-first cannot be switched off there" 2 run --without fence-first old.fence
complains "'fence-first' is a safeguard of replicas, and this file has none"
conclude
