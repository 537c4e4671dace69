#!/bin/sh
# SPDX-License-Identifier: MIT
#
# class_test.sh: a class gets its coverage pages whatever was handed in, with lcov or without it.
# Slow: one file uses up its work.
. sim/tests/outside.sh

mkdir -p class/ann class/broken class/empty class/none class/slow
sed 's/^scenario .*/scenario "A lock"/' "$tree"/scenarios/lessons/09-*.fence >class/ann/lock.fence
printf 'fencepost 2\nlok l\n' >class/broken/lock.fence
: >class/empty/lock.fence
cp "$tree/sim/bench/designs/majority-leader.fence" class/slow/lock.fence
# row_says STUDENT WORDS
row_says() {
    grep "^<tr><th scope=\"row\">$1[ <]" pages/index.html >row
    holds row "$2"
}
# details_say STUDENT WORDS
details_say() {
    sed -n "/^<h2>$1\//,/^<\/div>/p" pages/index.html >row
    holds row "$2"
}

check "a broken, an empty, a missing and a slow file each have a row" 2 coverage --work 2% -o pages class/*
says '5 students, 1 task: 1 undecided, 1 not safe, '
row_says ann '>not safe<'
details_say ann 'Your tests reach '
row_says broken '>has errors<'
details_say broken 'lock.fence:2:1'
row_says empty '>has errors<'
row_says none '>not submitted<'
row_says slow '>undecided<'
details_say slow 'there are too many runs'
holds_not row 'never run'
if [ "$(grep -c 'class="card unknown"' pages/index.html)" = 4 ]; then good; else bad 'they have no cards'; fi
if [ "$(grep -c 'broken/lock.fence:2:1' err)" = 1 ]; then good; else bad 'does not tell the error once'; fi
check "the page comes although no file can be read" 2 coverage -o nothing class/broken class/empty
holds nothing/index.html '2 students, 1 task: 2 with errors.'

mkdir hundred
for n in $(seq 100); do printf 'fencepost 2\nstore db = 0\nnode a b\na, b:\n  read db as n\n  write db n + 1\n' >"hundred/$n.fence"; done
check "a class of 100 files gets a card for its failure" 0 coverage --work 1% -o grouped hundred
holds grouped/index.html '<b>lost update</b> <small>100 files</small>'
holds grouped/index.html '<summary>and 96 more</summary>'

check "the pictures have the file's own fault, and other designs that of the headline" 0 \
    coverage -o keys "$tree/scenarios/start/idempotency-key.fence"
holds keys/index.html 'one crash of a worker can'
holds keys/index.html '<b>Tested.</b> It happens when a worker crashes'
holds keys/index.html '<b>With the fix:</b> No rule is violated'
holds keys/index.html '<code>retaken</code>: <span><b class="bad">Not safe'

mkdir program tools
ln -s "$fencepost" program/fencepost
here=$PWD
# make_coverage SCENARIO OUT STATUS [FOLDER-OF-TOOLS]
make_coverage() {
    (cd "$tree" && PATH=${4:+$4:}$PATH BUILD=$here/program SCENARIO=$here/$1 OUT=$here/$2 sh .make/coverage.sh) >out 2>err
    if [ $? = "$3" ]; then good; else bad "does not end with status $3"; fi
}

name='without lcov, our own pages still come'
printf '#!/bin/sh\nexit 127\n' >tools/genhtml
chmod +x tools/genhtml
make_coverage class/ann/lock.fence bare 0 "$here/tools"
complains 'there is no genhtml'
says 'Your tests reach '
if [ "$(cat out err | wc -l)" -le 5 ]; then good; else bad 'it prints more than five lines'; fi
holds bare/index.html 'Without faults, '
holds_not bare/index.html 'lcov-designs'

name='with lcov, each design of a class has its pages'
if command -v genhtml >/dev/null; then
    rm -r class/slow
    make_coverage class all 2
    holds all/index.html 'href="lcov-designs/index.html"'
    holds all/lcov-designs/index.html '/lock.fence.gcov.html">ann/lock, yours'
    is_there "all/lcov-designs/$(sed -n 's/^<li><a href="\([^"]*\)".*/\1/p' all/lcov-designs/index.html)"
    for page in all/lcov-designs/1/index.html all/lcov-designs/1/*/lock.fence.gcov.html; do
        holds "$page" 'A branch is an outcome of its line.'
        holds "$page" ' violated'
        sed '/<details>/,/<\/details>/d' "$page" >unfolded
        holds "$page" 'Not tested: line'
        holds_not unfolded 'Not tested: line'
    done
    holds_not err 'genhtml'
else
    skip 'there is no genhtml'
fi

name='make report says first how long it takes'
(cd "$tree" && MAKEFLAGS='' make -n report BUILD="$here/unbuilt") 2>err | grep -v '^make' | head -n 1 >out
says 'minutes'

name='parts that run at once fail if one of them does'
# shellcheck source=.make/at_once.sh
if (BUILD=program && progress() { :; } && . "$tree/.make/at_once.sh" && at_once false true) 2>err; then bad 'they pass'; else good; fi
complains 'FAILED: false'
holds_not err true
conclude
