#!/bin/sh
# SPDX-License-Identifier: MIT
#
# report_test.sh: `fencepost report` from outside: which files it writes, what it answers, and that nothing half-written
# stays. Ends with "N passed, N failed".
# Slow: it writes the pages of the library.
. sim/tests/outside.sh

uncoloured() { sed -E 's/<\/?span[^>]*>//g' "$@"; }
holds_code() { uncoloured "$1" >code && holds code "$2"; }
library=$tree/scenarios

says_nothing() { if [ ! -s err ] && [ ! -s out ]; then good; else bad "says something"; fi; }

scenario() { printf 'fencepost 1\nscenario "%s"\ncase a %s\nparam v = 1\nstore s\nnode w\nw:\n  write s v\nat end: expect s = %s\n' "$@"; }
mkdir -p lib/one lib/two
scenario first holds 1 >lib/one/x.fence
scenario second holds 1 >lib/two/x.fence
scenario third holds 1 >lib/index.fence

check "a folder" 0 report -o pages lib
says_nothing
is_there pages/index.html
is_there pages/one/x.html
is_there pages/two/x.html
is_there pages/index-2.html
nothing_half
holds pages/index.html '<a href="two/x.html">second</a>'
holds pages/index.html '3 scenarios, 3 cases: all as expected'
holds pages/one/x.html '<a href="../index.html">'
holds pages/one/x.html '"title":"first"'

name="the same bytes twice, in another folder and another locale"
cp -r lib "$work/copy"
(mkdir elsewhere && cd elsewhere && cp -r ../lib lib && env -i LC_ALL=C.UTF-8 TZ=Asia/Kathmandu "$fencepost" report -o pages lib) 2>err
same pages elsewhere/pages

check "a file that is named" 0 report --output=single lib/one/x.fence
is_there single/x.html
check "the same name twice" 0 report -o both lib/one/x.fence lib/two/x.fence
holds both/x.html '"title":"first"'
holds both/x-2.html '"title":"second"'

scenario "not as it says" holds 2 >lib/one/wrong.fence
printf 'fencepost 1\nscenario "an error"\ncase a holds\nnode w\nw:\n  puase w\n' >lib/one/error.fence
check "a case that is not as it says has its page" 1 report -o failing lib/one/wrong.fence lib/two
complains "lib/one/wrong.fence: case a is not as expected: $fencepost run --case a lib/one/wrong.fence"
is_there failing/wrong.html
holds failing/index.html 'NOT as expected'
holds failing/index.html '1 not as expected'
check "a file that is wrong has none, and the others have theirs" 2 report -o mixed lib
complains "error.fence:6:3: "
is_not_there mixed/one/error.html
is_there mixed/two/x.html
is_there mixed/one/wrong.html
check "no such file" 2 report -o mixed2 lib/nowhere.fence
is_not_there mixed2/index.html

check "one case" 0 report -o one-case --case fenced "$library/seeds/f1-paused-leader.fence"
holds one-case/f1-paused-leader.html '"case":"fenced"'
check "a case that nobody has" 2 report -o no-case --case nobody lib/two
complains "no file has a case 'nobody'"
check "another value" 1 report -o valued --set v=2 lib/two
holds valued/x.html 'found s was 2'

check "no folder to write to" 2 report lib
complains "fencepost report -o DIR FILE..."
check "no file" 2 report -o pages
check "a file where a folder should be" 3 report -o lib/one/x.fence lib/two
complains "cannot write lib/one/x.fence/x.html: "

# Lessons get three pages more. lesson_pages_test.sh has those of the library.
lesson() { printf 'fencepost 1\nscenario "<b>%s"\ncase a holds\ncase yours violates no-stale-write until mended\nstore s\nnode w\nw:\n  write s 1 token 2\n  [a] write s 1 token 2\n  [yours] write s 1 token 1\nat end: expect s = 1\n' "$1"; }
mkdir -p own/deep
sed 's/^case a holds/case a without store-token holds/; s/^case yours/& without store-token/' >own/deep/x.fence <<END
$(lesson mine)
END
check "a lesson with nothing beside it" 0 report -o bare own
holds bare/deep/x-lesson.html '<h1>&lt;b&gt;mine</h1>'
holds bare/deep/x-lesson.html '<a href="../lessons.html">'
holds bare/deep/x-lesson.html 'fencepost trace --case a own/deep/x.fence'
holds_code bare/deep/x-lesson.html '<mark>[yours] write s 1 token 1</mark>'
if grep -q '<th scope="col">With the fix' bare/deep/x-answers.html; then bad "says how it is mended"; else good; fi
echo '[yours] write s 1 token 2' >own/deep/x.key
printf 'What <i>happened</i>.\n' >own/deep/x.md
check "with words and a key" 0 report -o told own
holds told/deep/x-lesson.html '<p>What &lt;i&gt;happened&lt;/i&gt;.</p>'
holds_code told/deep/x-answers.html '<mark>[yours] write s 1 token 2</mark>'
echo '[yours] write s 1 token 0' >own/deep/x.key
check "a key that mends nothing" 1 report -o false own
complains 'own/deep/x.key: this line does not fix case yours'
echo '[yours] wirte s 1' >own/deep/x.key
check "a key with a slip" 2 report -o slip own
complains 'own/deep/x.key: with this line in the place of line 10 of own/deep/x.fence:'
complains "own/deep/x.fence:10:11: error: unknown step 'wirte'; did you mean 'write'?"
is_there slip/deep/x.html
head -c 1048577 /dev/zero >own/deep/x.key
check "a key that is no line" 2 report -o large own
complains "own/deep/x.key: too large: a lesson's text or key may have at most 1048576 bytes; this has 1048577"
rm own/deep/x.key
mkdir own/deep/x.key
check "a key that is a folder" 2 report -o folder own
complains 'own/deep/x.key: '
rmdir own/deep/x.key
head -c 4194305 /dev/zero >large.md
check "words that are no page" 2 report -o words --words large.md own
complains 'large.md: too large: a page of words has at most 4194304 bytes; this has 4194305'
cp own/deep/x.fence own/deep/x-lesson.fence
check "a scenario that is called like a lesson's page" 0 report -o clash own
is_there clash/deep/x-lesson.html
is_there clash/deep/x-lesson-2.html
nothing_half

# A disk that is full: what was there stays, and nothing half-written beside it.
name="a full disk"
mkdir full
"$fencepost" report -o earlier lib/two >out 2>err
sed 's/<title>/&before /' earlier/x.html >full/x.html
(ulimit -f 8; exec "$fencepost" report -o full lib/two) >out 2>err
if [ $? -eq 3 ]; then good; else bad "another status"; fi
complains "cannot write full/x.html: "
holds full/x.html '<title>before '
is_not_there full/index.html
nothing_half

# A folder and a file whose names are markup, quotes, and letters that turn the direction of writing.
turned=$(printf 'a\342\200\256b')
hostile="<script>alert(1)<&\"'#%?$turned"
mkdir -p "odd/$hostile"
scenario odd holds 1 >"odd/$hostile/$hostile.fence" 2>/dev/null
check "hostile names" 0 report -o odd-pages odd
is_there "odd-pages/$hostile/$hostile.html"
holds odd-pages/index.html '<a href="%3cscript%3ealert%281%29%3c%26%22%27%23%25%3fa%e2%80%aeb/%3cscript'
name="hostile names stay text"
if grep -qF '<script>alert(1)' odd-pages/index.html "odd-pages/$hostile/$hostile.html"; then bad "markup"; else good; fi
if grep -qF "$turned" odd-pages/index.html "odd-pages/$hostile/$hostile.html"; then bad "turned"; else good; fi

# Every page of the library: small enough, and without an absolute path.
if samples; then
    mkdir scenarios
    cp -R "$library/start" "$library/incidents" "$library/controls" "$library"/lessons/01-* scenarios
else
    cp -R "$library" scenarios
fi
check "the library" 0 report -o "$work/library" scenarios
holds library/index.html '<a href="start/redis-lock.html#case=today">Step through it</a>'
name="every incident is listed once, under its system"
if [ "$(grep -c '^<li><a href="incidents/' library/index.html)" -eq "$(find "$library/incidents" -name '*.fence' | wc -l)" ]; then good; else bad "another number"; fi
sed -n '/<h3>etcd</,/<.section>/p' library/index.html >out
says "incidents/$(basename "$(grep -l INC-16: "$library"/incidents/*.fence)" .fence).html"
name="folders with failures come first"
grep -E '^<h3>(controls|incidents)<' library/index.html | head -n 1 >out
says incidents
check "the command on the front page works" 0 new "$(sed -n 's/.*fencepost new \([^ ]*\) .*/\1/p' pages/index.html)"
name="a front page offers only what its report has"
holds pages/index.html '<details id="list" open>'
holds_not pages/index.html 'lessons.html'
holds_not pages/index.html 'href="#incidents'
name="every page of the library has at most 400 KB"
large=$(find library -name '*.html' -size +400000c)
if [ -z "$large" ]; then good; else bad "$large"; fi
name="no page holds an absolute path"
if grep -rlF "$work" library >out; then bad "$(cat out)"; else good; fi

conclude
