#!/bin/sh
# No command harms a file of the user.
# Slow: it gives many files to each command.
. sim/tests/outside.sh
write_writers

mkdir site
echo mine >site/index.html
for command in coverage report check; do
    check "$command keeps a user's index.html" 2 $command -o site writers.fence
    complains 'would be lost'
    holds site/index.html mine
done
check 'a first report' 0 report -o pages writers.fence
check 'a second one replaces it' 0 report -o pages writers.fence

echo notes >notes
ln -s notes writers.fence.part
chmod 640 writers.fence
[ "$(id -u)" -ne 0 ] || chown 1234:1235 writers.fence
owner() { find writers.fence -perm 640 -type f -exec ls -n {} + | awk '{ print $3, $4 }'; }
before=$(owner)
check 'upgrade keeps the mode, the owner and the neighbours' 0 upgrade writers.fence
holds writers.fence 'fencepost 2'
holds writers.fence.part notes
if [ -n "$before" ] && [ "$(owner)" = "$before" ]; then good; else bad "$(ls -ln writers.fence)"; fi

check '--fix makes no file called -' 2 check --fix - writers.fence
is_not_there ./-
echo nonsense >bad.fence
check 'a bad file still gives JUnit' 2 check --format junit bad.fence
says '<error '

cat >deposit.fence <<'END'
fencepost 2
scenario "Two deposits"
case today with store-token
param t = 30s  # the lease
lock account central ttl t
store db balance 100
node a b
a, b:
  acquire account
  read db/balance as n
  work 2s
  write db/balance n + 10
  release account
may pause a b up to 40s
at most 1 faults
END

# keeps FILE COMMAND...: with its output folder, the command replaces its own files but not the user's FILE.
keeps() {
    file=kept/$1
    shift
    rm -rf kept
    "$fencepost" "$@" -o kept >out 2>err
    check "$1 replaces its own files" $? "$@" -o kept
    echo mine >"$file"
    check "$1 keeps a user's $file" 2 "$@" -o kept
    complains 'would be lost'
    holds "$file" mine
}
keeps deposit.html report deposit.fence
keeps deposit.svg report deposit.fence
keeps lines.info check deposit.fence
keeps situations.json coverage --counts deposit.fence
keeps situations.html situations deposit.fence
keeps search.html growth -n 10 deposit.fence
keeps vscode/package.json editors
keeps vim/ftplugin/fence.vim editors

# keeps_early FILE TEXT COMMAND...: the user's file looks like ours. The command says so before it searches or writes.
keeps_early() {
    file=$1
    rm -rf kept && mkdir kept && printf '%b\n' "$2" | tee before >"kept/$file"
    shift 2
    check "$1 keeps a $file that looks like its own" 2 "$@" -o kept
    complains 'would be lost'
    prints_nothing
    same before "kept/$file"
    if [ "$(ls kept)" = "$file" ]; then good; else bad "it has written other files"; fi
}
keeps_early index.html '<title>My talk - Fencepost</title>' report deposit.fence
keeps_early search.html '<title>My talk - Fencepost</title>' growth -n 10 deposit.fence
for command in check coverage; do
    keeps_early lines.info 'TN:mine\nSF:node.c\nDA:1,1\nend_of_record' $command deposit.fence
done
keeps_early protocol.html 'mine' coverage deposit.fence writers.fence
rm -rf kept && mkdir kept && echo '<svg class="timeline"></svg>' >kept/deposit.svg
check "report keeps a picture that looks like its own" 2 report deposit.fence -o kept
rm kept/* && ln -s nowhere kept/index.html
check "and a link" 2 report deposit.fence -o kept
cp deposit.fence deposit.txt
for time in first second; do check "a scenario with another ending, the $time time" 1 check deposit.txt -o of-text; done

cp deposit.fence before.fence
ln -s deposit.fence link.fence
for command in fuzz exhaust shrink; do
    check "$command does not replace its input" 2 $command deposit.fence -o link.fence
    complains 'would be lost'
    same deposit.fence before.fence
done
check 'a finding' 1 fuzz deposit.fence -o found.fence
ln found.fence backup.fence
cp found.fence copy.fence
check 'can be shrunk in place' 0 shrink found.fence -o found.fence
complains 'other hard links'
same backup.fence copy.fence
ln -s nowhere dangling.fence
check 'new does not write through a link' 2 new balance -o dangling.fence
is_not_there nowhere

check '--fix writes the value that was checked' 1 check deposit.fence --set t=10s --fix set.fence
holds set.fence 'param t = 10s  # the lease'
holds set.fence "case fixed with store-token holds  # today with the fix of \`check\`. With it, no single fault"

# The fix adds a line at the very end, and copies a protocol with characters of two, three and four bytes.
"$fencepost" list redis-nx | sed 's/^  to release:/& # é € 🔒/' >mine.fence
{ sed -n '1,2p' deposit.fence && printf 'use "mine.fence"\nlock account redis-nx ttl 1s\nmay duplicate up to 1ms\n' &&
    echo 'at most 1 faults' && sed -n '6,12p' deposit.fence; } >uses.fence
check 'a finding does not replace a protocol' 2 fuzz uses.fence -n 10 -o mine.fence
holds mine.fence 'protocol redis-nx'
mkdir sub
check '--fix keeps a use line in the same folder' 1 check uses.fence --work 5 --fix beside.fence
holds_not beside.fence 'protocol redis-nx'
check 'and copies the protocol into another' 1 check uses.fence --work 5 --fix sub/plain.fence
holds sub/plain.fence '# é € 🔒'
check 'where the file loads' 0 run sub/plain.fence --case fixed
# saved_as ENCODING: with a byte order mark and CRLF, and without the last line end.
saved_as() { awk 'NR == 1 { printf "\357\273\277%s", $0 } NR > 1 { printf "\r\n%s", $0 }' | iconv -f UTF-8 -t "$1"; }
for encoding in UTF-8 UTF-16LE UTF-32BE; do
    name="--fix keeps $encoding and its line ends"
    saved_as $encoding <uses.fence >saved.fence || { skip 'iconv cannot write it' && continue; }
    check "$name" 1 check saved.fence --work 5 --fix sub/$encoding.fence
    saved_as $encoding <sub/plain.fence >expected.fence
    same expected.fence sub/$encoding.fence
done

echo 'my work' | tee read-only.fence >log
chmod a-w read-only.fence
check '-o does not replace a read-only file' 2 fuzz writers.fence --case open -j 1 -o read-only.fence
complains 'is read-only'
holds read-only.fence 'my work'
name='-o /dev/stdout adds to the file that the output goes to'
"$fencepost" fuzz writers.fence --case open -j 1 -o /dev/stdout >>log 2>err
holds log 'my work'
holds log 'scenario "Two writers'
conclude
