#!/bin/sh
# SPDX-License-Identifier: MIT
#
# upgrade_test.sh: `fencepost upgrade` keeps every run, the layout and the encoding, or leaves the file alone.
# Slow: it upgrades the libraries of two releases.
. sim/tests/outside.sh

cat >old.fence <<'END'
# Café lock
fencepost 1   # the version
scenario "Two writers"

case today  without lease-check store-token  violates no-stale-write  # ours
case fenced without lease-check              holds
case worst  without all with release-token   violates no-stale-write

lock leader redis-nx ttl 10s
  fencing counter
store db
node w1 w2
w1, w2:
  acquire leader
  work 2s
  write db/report me
  release leader
at 1s: pause w1 for 20s
at end: expect db/report != none
[fenced] at end: expect db/report = "w2"
END
cat >wanted.fence <<'END'
# Café lock
fencepost 2   # the version
scenario "Two writers"

case today  with durable-grant safe-clock              violates no-stale-write  # ours
case fenced with store-token durable-grant safe-clock  holds
case worst  without all with release-token             violates no-stale-write
END
sed -n '8,$p' old.fence | sed 's/^at end/[today fenced worst] &/' >>wanted.fence

# digests FILE...: the verdict and the digest of each case.
digests() { "$fencepost" run --json "$@" 2>/dev/null | grep -Eo '"(digest|verdict)":"[^"]*"'; }

cp old.fence mine.fence
chmod 640 mine.fence
check "a file of language 1" 0 upgrade mine.fence
says 'mine.fence: upgraded to language 2'
same mine.fence wanted.fence
digests old.fence >before
digests mine.fence >after
is_there before
same before after
if [ -n "$(find mine.fence -perm 640)" ]; then good; else bad "changes the permissions"; fi
check "a file that is upgraded already" 0 upgrade mine.fence
says 'already in language 2'
same mine.fence wanted.fence

crlf() { awk '{ printf "%s\r\n", $0 }' "$1"; }
bom() { printf '\357\273\277' && cat "$1"; }
unended() { printf %s "$(cat "$1")"; }
utf16() { printf '\377\376' && crlf "$1" | iconv -f UTF-8 -t UTF-16LE; }
for saved in crlf bom unended utf16; do
    $saved old.fence >saved.fence
    $saved wanted.fence >saved-wanted.fence
    check "a file stays as it was saved: $saved" 0 upgrade saved.fence
    same saved.fence saved-wanted.fence
done

cp old.fence target.fence
ln -s target.fence link.fence
check "a link stays a link" 0 upgrade link.fence
same target.fence wanted.fence

# untouched NAME STATUS: upgrade refuses bad.fence.
untouched() {
    cat bad.fence >copy.fence
    check "$1" "$2" upgrade bad.fence
    same bad.fence copy.fence
    nothing_half
    rm -f bad.fence
}
sed 's/acquire leader/acquire laeder/' old.fence >bad.fence
untouched "a file with an error" 2
complains "bad.fence:14:11"
cp old.fence bad.fence
chmod 444 bad.fence
untouched "a file that cannot be written" 3
complains "cannot write bad.fence"
printf '%s\n' 'fencepost 1' 'case a holds' 'store s' 'node a b' 'b: wait 2s' 'a:' '  repeat every 1s:' '    read s' 'until 1m' >bad.fence
untouched "a poller that would run longer" 1
complains "case 'a' would run longer"
complains "The run ends at 2.002s now"
printf '%s\n' 'fencepost 1' 'case a holds' '  without release-token' 'node a' 'a: wait 1s' >bad.fence
untouched "a line that language 1 ignores" 2
complains "belong on the case's own line"
complains "bad.fence is left as it is"
printf '%s\n' 'fencepost 1' 'case a holds' 'table t' '  as lock owner o' '  row 1 o none' 'node a' 'a: update t/1 set o me' \
    'at 1s: crash a' >bad.fence
untouched "a lock that stays for ever" 1
complains "no-lock-forever is a failure in language 2"
check "a file that is not there" 2 upgrade none.fence
fed old.fence "standard input" 2 upgrade -

cp old.fence second.fence
echo 'fencepost 1 2' >first.fence
check "a bad file does not stop the others" 2 upgrade first.fence second.fence
same second.fence wanted.fence

printf '%s\n' 'fencepost 1' 'lock l central ttl 10s' 'node a' 'a:' '  acquire l' '  work 20s' >implied.fence
digests implied.fence >before
check "a file without a case line gets one" 0 upgrade implied.fence
holds implied.fence 'case today with lease-check'
digests implied.fence >after
same before after

printf '%s\n' 'fencepost 1 # one' 'scenario "T"' '  lesson "L" # two' '' 'lock l central ttl 10s' 'node a' 'a:' '  acquire l' \
    '  work 20s' >titled.fence
awk '{ sub(/^fencepost 1/, "fencepost 2"); print } /lesson/ { print "case today with lease-check" }' titled.fence >titled-wanted.fence
check "the new case line stands behind the title, and comments stay" 0 upgrade titled.fence
same titled.fence titled-wanted.fence

mkdir folder
printf '%s\n' 'fencepost 1' 'protocol p "P"' '  to acquire: hold for 10s' >folder/p.fence
check "a folder's protocols are upgraded too" 0 upgrade folder
holds folder/p.fence 'fencepost 2'
printf '%s\n' 'fencepost 1' 'use "folder/p.fence"' '  until 1s' 'lock l p' 'node a' 'a: acquire l' >bad.fence
untouched "a line below use" 2
complains "lines indented below 'use' are ignored"
complains "'use' takes no indented lines"

for release in fbe1da6 f8255ad; do
    mkdir $release
    released_library $release |
        awk -v to=$release '/^==> / { close(file); file = $2; gsub("/", "_", file); file = to "/" file; next } { print >file }'
    rm -f $release/scenarios_protocols_*
    digests $release >before
    name="each scenario of $release keeps its digests, or is left alone with a reason"
    "$fencepost" upgrade $release >out 2>err
    digests $release >after
    same before after
    grep -l '^fencepost 1' $release/* >left
    while read -r file; do complains "$file is left as it is: case"; done <left
    if [ "$(wc -l <left)" -lt 10 ]; then good; else bad "leaves $(wc -l <left) files"; fi
done
conclude
