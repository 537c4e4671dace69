#!/bin/sh
# SPDX-License-Identifier: MIT
#
# verdicts_test.sh: ordinary systems get the right verdict, also with other names and times, and beside idle services.
. sim/tests/outside.sh

mkdir plain renamed slower beside
awk '/^fencepost [12]/ { close(file); file = "plain/" ++n ".fence" } n { print >file }' \
    "$tree/scenarios/tests/stories/verdicts.stories" "$tree/scenarios/tests/stories/transactions.stories"

# Rewrites the words of a file: `names` gives nodes and tables other names, `times` makes every duration three times as long.
rewrite() {
    awk -v how="$1" '
        BEGIN { split("a zeta b alpha w1 host-9 w2 host-2 q tasks l mutexes db pg", p); for (i = 1; i in p; i += 2) to[p[i]] = p[i + 1] }
        {
            out = ""
            while (match($0, how == "names" ? "[a-z0-9-]+" : "[0-9]+[smh]")) {
                word = substr($0, RSTART, RLENGTH)
                if (how == "times") word = 3 * word substr(word, RLENGTH)
                else if (word in to) word = to[word]
                out = out substr($0, 1, RSTART - 1) word
                $0 = substr($0, RSTART + RLENGTH)
            }
            print out $0
        }' "$2"
}

for file in plain/*; do
    base=${file#plain/}
    rewrite names "$file" >"renamed/$base"
    rewrite times "$file" >"slower/$base"
    cat "$file" - >"beside/$base" <<'END'
lock idle-lock central ttl 9h
queue idle-queue lease 9h
table idle-table
  as lock owner o token t until e
  row 1 o none t 0 e 0s
may crash idle-lock idle-queue idle-table
at end: expect idle-table/1.o = none
END
    for form in plain renamed slower beside; do
        check "$form: $(sed -n 's/^scenario //p' "$file")" 0 run -q "$form/$base"
    done
done

# The sum doubles until it is near an end of the 64-bit range.
for sign in + -; do
    cat >far.fence <<END
fencepost 1
scenario "A lease that ends far away"
case plain holds
param rounds = 10
table l
  as lock owner o until e
  row 1 o none e 0s
node a
a:
  let far = 0s $sign 2501h59m59s
  repeat rounds:
    let far = far + far
  update l/1 set o me e far
END
    check "an until near the end of the range is an error ($sign)" 2 run far.fence
    says "far.fence:13: error: the lease of this row ends more than 146 years away"
    check "a very long lease is none ($sign)" 0 run --set rounds=8 far.fence
done

# tokenless NAME STEP LINE: this step, or this line, asks a lock without tokens for one.
tokenless() {
    printf 'fencepost 1\nscenario "t"\ncase c holds\nlock redis central ttl 9s token none\nnode a\na:\n  %b\n  write db 1\n%b\n' "$2" "$3" >none.fence
    check "$1" 2 run none.fence
    complains "lock 'redis' gives no fencing token, because its line says 'token none'"
}
tokenless "the token of a grant" 'acquire redis as e\n  write db 2 token e.token' 'store db'
tokenless "a fence" 'acquire redis\n  fence db' 'store db'
tokenless "a guard" 'acquire redis' 'store db guarded by redis'
tokenless "an expectation" 'acquire redis' 'store db\nat end: expect token redis = 1'
sed 's/central ttl 9s token none/redis ttl 9s/' none.fence >redis.fence
check "the token of a Redis lock" 2 run redis.fence
complains "gives no fencing token, because redis has none"
conclude
