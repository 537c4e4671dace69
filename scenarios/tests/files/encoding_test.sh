#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Every command reads a file as editors save it, and counts its lines as they do.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# save FORM: converts standard input.
save() {
    case $1 in
    plain) cat ;;
    bom) printf '\357\273\277' && cat ;;
    cr) tr '\n' '\r' ;;
    crlf) awk '{ printf "%s\r\n", $0 }' ;;
    bare-*) iconv -f UTF-8 -t "${1#bare-}" ;;
    *) save crlf | save bom | iconv -f UTF-8 -t "$1" ;;
    esac
}

write_writers
{
    printf '\n# characters of 2, 3 and 4 bytes: \303\244 \342\202\254 \360\237\224\222\n'
    grep -v '^at end' writers.fence
    echo 'before w1 writes ledger: pause w1 for 12s'
} >source.txt
lesson=$(echo "$tree"/scenarios/lessons/01-*.fence)

for form in plain bom cr crlf UTF-16LE UTF-16BE bare-UTF-16LE bare-UTF-16BE UTF-32LE; do
    mkdir $form
    save $form <source.txt >a.fence
    fed a.fence "$form: standard input" 0 run --format fence -
    cp out $form/canonical
    check "$form: run" 1 run --json a.fence
    cp out $form/run
    check "$form: --fault counts the lines above the version" 0 run --fault 26=none a.fence
    check "$form: shrink" 0 shrink --case open a.fence
    cp out $form/shrink
    check "$form: fuzz" 1 fuzz --case open --rediscover kinds -o $form/found.fence a.fence
    check "$form: report" 1 report -o $form/pages a.fence
    [ $form = plain ] || same plain $form
    sed 's/work 1s/wrok 1s/' source.txt | save $form >a.fence
    check "$form: an error shows its line" 2 run a.fence
    complains 'a.fence:15:3: error'
    complains '      wrok 1s'
    { echo '# my answer' && sed '/^case yours/s/with/with store-token/' "$lesson"; } | save $form >a.fence
    check "$form: --grade" 0 run --grade a.fence
done

{ printf 'fencepost 1\n# ' | save UTF-16LE && printf '\000\330x\000'; } >a.fence
check "half a surrogate pair" 2 run a.fence
complains 'a.fence:3:1: error: this is not UTF-8'
{ echo 'fencepost 1' | save UTF-16BE && printf x; } >a.fence
check "UTF-16 that is cut short" 2 run a.fence
complains 'a.fence:2:1: error: this is not UTF-8'
printf 'fencepost 1\n# x\rcase a holds\n' >a.fence
check "a stray CR hides no statement in a comment" 2 run a.fence
complains 'a.fence:2:4: error: this line has a carriage return'
conclude
