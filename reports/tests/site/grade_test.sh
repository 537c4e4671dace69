#!/bin/sh
# SPDX-License-Identifier: MIT
#
# grade_test.sh: `fencepost run --grade`, from outside: who mends a lesson by its line gets the point, who mends it in
# another way gets none. Each cheat is a lesson in which sed(1) changed what a cheat would change. FENCEPOST names the
# command.
# Nightly: it grades some hundred files. answers_test.sh has more answers to each lesson.
. sim/tests/outside.sh
lessons=$tree/scenarios/lessons

# mend FOLDER: every lesson, and in each the one line as somebody would write it who has understood.
mend() {
    mkdir -p "$1"
    cp "$lessons"/*.fence "$1"
    edit "$1" 01 's/\(case yours *with\)/\1 store-token/'
    edit "$1" 02 's/\[yours\] *ping wal/[yours] fence wal/'
    edit "$1" 03 's/\[yours\] *update.*/[yours] update locks\/nightly set owner me until now + 2m where until < now/'
    edit "$1" 04 's/\(case yours *\)without safe-clock/\1/'
    edit "$1" 05 's/\(case yours *\)without durable-grant/\1/'
    edit "$1" 06 's/\[yours\] *update keys.*/& where owner = me/'
    edit "$1" 07 's/\[yours\] *write dns.*/[yours] write dns\/endpoint 110 if unchanged token 110/'
    edit "$1" 08 's/\[yours\] *effect.*/& key shard/'
    edit "$1" 09 's/\[yours\] *update jobs.*/& and epoch = job.epoch/'
    edit "$1" 10 's/\[yours\] *effect.*/& key recharge/'
    edit "$1" 11 's/\[yours\] *async/[yours] sync 2/'
    edit "$1" 12 's/\[yours\] *wait.*/[yours] power-off main/'
    edit "$1" 13 's/\[yours\] *wait.*/[yours] save my.voted/'
    edit "$1" 14 '/\[yours\]/s/> ballot/> highest/'
    edit "$1" 15 '/\[yours\]/s/>= 1/= last/'
}

# answer FOLDER FROM KEYS: the lessons of FROM, each with the line of its .key file in KEYS.
answer() {
    mkdir "$1"
    for file in "$2"/*.fence; do
        awk -v key="$(cat "$3/$(basename "$file" .fence).key")" '
            key ~ /^case/ ? /^case yours/ : /^ +\[yours\]/ { sub(/[^ ].*/, ""); $0 = $0 key }
            { print }' "$file" >"$1/${file##*/}"
    done
}

# edit FOLDER LESSON SCRIPT: one file changed by sed, which must change it.
edit() {
    file=$(echo "$1/$2"-*.fence)
    sed "$3" "$file" >"$file.new"
    if cmp -s "$file" "$file.new"; then
        name="edit $2"
        : >out >err
        bad "nothing is changed by $3"
    fi
    mv "$file.new" "$file"
}

# cheat NAME LESSON GRADE SCRIPT [FROM]: a lesson, mended, and then this; it is told as GRADE, and gives no point.
cheat() {
    rm -rf cheat
    mkdir cheat
    cp "${5:-mended}/$2"-*.fence cheat
    edit cheat "$2" "$4"
    check "$1" 1 run --grade cheat/"$2"-*.fence
    says "  $3"
    says "0 of 1 lesson fixed"
}

# --- what is right --------------------------------------------------------------------------

mend mended
check "all are mended" 0 run --grade mended
says "mended: 15 of 15 lessons fixed"
silent
check "a mended file is as expected by itself" 0 run mended
says "  yours     holds, and is fixed"
says "15 scenarios, 30 cases: all as expected"
check "and as it was handed out, too" 0 run "$lessons"
says "  yours     violates no-lost-update, and is yours to fix"
says "15 scenarios, 30 cases: all as expected"
check "a program is told which" 0 run --json mended/02-*.fence "$lessons"/02-*.fence
says '"case":"yours","verdict":"holds","as_expected":true,"mended":true,'
says '"case":"yours","verdict":"violates","as_expected":true,"mended":false,'
says '"case":"happened","verdict":"violates","as_expected":true,"violations"'
check "as handed out, nothing is" 1 run --grade "$lessons"
says "0 of 15 lessons fixed"
says "unchanged: the line to change is \`[yours] ping wal\`"
check "files alone are asked for alone" 0 run --grade mended/03-*.fence mended/07-*.fence
says "2 of 2 lessons fixed"
mkdir other
sed 's/^  */&&/; s/$/   # mine/; /^$/d' mended/01-*.fence | sed '1s/.*/fencepost 2/' >other/01.fence
check "spaces and comments are nobody's business" 0 run --grade other/01.fence
mkdir ann
cp mended/0*.fence ann
check "a folder is a hand-in of all" 1 run --grade ann
says "ann: 9 of 11 lessons fixed"
says "10-charged-and-not-recorded  not submitted"
cp "$lessons"/10-*.fence ann
check "two hand-ins, and who got what" 1 run --grade ann mended
says "ann: 9 of 11 lessons fixed"
says "mended: 15 of 15 lessons fixed"
says "24 of 26 lessons fixed"
check "only what is missing" 1 run --grade --quiet ann
says "10-charged-and-not-recorded  unchanged"
if grep -q "^  09" out; then bad "tells what is mended"; else good; fi
check "for programs" 0 run --grade --json mended
says '{"v":1,"handed_in":"mended","lessons":[{"lesson":"01-a-lock-that-stops-nobody","file":"mended/01-a-lock'
says '"grade":"mended","mended":true,"why":null,"digest":"d1:'
says '"mended":15,"of":15,"good":true}'

cp -R mended eleven
rm eleven/15-*
check "one lesson on Paxos or Raft asks for the other" 1 run --grade eleven
says "14 of 15 lessons fixed"
rm eleven/14-*
check "a class that got thirteen lessons keeps its marks" 0 run --grade eleven
says "13 of 13 lessons fixed"
rm eleven/13-*
check "one lesson on leaders asks for the other" 1 run --grade eleven
says "12 of 13 lessons fixed"
rm eleven/12-*
check "a class that got eleven lessons keeps its marks" 0 run --grade eleven
says "11 of 11 lessons fixed"
cheat "the spare never takes over" 12 "not fixed" 's/power-off main/wait 1h/'
cheat "the voter never answers" 13 "not fixed" 's/save my.voted/stop/'

answer keys "$lessons" "$lessons"
check "the keys get full marks" 0 run --grade keys
says "keys: 15 of 15 lessons fixed"

# --- what a student adds for the coverage exercise ------------------------------------------------

cp -R mended added
cat >>added/02-seventy-nine-seconds.fence <<'END'
at 0s: crash rs-a
[yours] at 2s: crash wal for 1s
before rs-a writes wal #2: pause rs-a for 79s
test at 1s: pause rs-b for 40s
test
  at 1s: crash wal
case mine with store-token
[mine] at 3s: crash region
[mine] at end: expect wal = 1
END
edit added 02 's/\[yours\] fence/[yours mine] fence/'
edit added 01 's/^before client-1/[yours] at 0s: crash storage\n&/'
check "added faults, tests and cases are left out" 0 run --grade added
says "15 of 15 lessons fixed"
silent
cheat "an added fault fixes nothing" 01 "unchanged" '$s/$/\nat 0s: crash client-1/' "$lessons"
cheat "nor does an added line that ignores the rule" 01 "not fixed: no-stale-write" \
    's/^case yours.*/case yours with lease-check holds\nignore rule no-stale-write/'

for from in "$lessons" mended; do
    { cat "$from"/01-*.fence && echo "at 0.5s: crash client-1"; } >faulty.fence
    check "an added fault changes a case, and does not fail it" 0 run faulty.fence
    says "  happened  holds, changed by your faults (from line 48)"
    says "2 cases: 2 changed by added faults"
    silent
done
echo "after client-2 releases mutex: crash client-2" >>faulty.fence
check "an added fault that never strikes is still named" 2 run faulty.fence
complains "faulty.fence:49"
{ sed 's/expect rs-a pauses/expect rs-b pauses/' mended/02-*.fence && echo "at 99s: crash client"; } >wrong.fence
check "it excuses nothing that fails without it too" 1 run --case happened wrong.fence
says "  FAIL  "

# --- what is not ------------------------------------------------------------------------------

cheat "the fault is gone" 01 "wrong line changed: line" '/^before client-1/d'
cheat "the fault is shorter" 01 "wrong line changed: line" 's/for 15s/for 5s/'
cheat "the case is gone, and all that is said of it" 01 "wrong line changed: line" '/^case yours/d; /^\[yours/d'
cheat "the case is another" 01 "wrong line changed: line" 's/^case yours.*/case happened-too holds/; s/\[yours\]/[happened-too]/'
cheat "the last expectation is gone" 01 "wrong line changed: the file lacks \`[yours] at end" '/failed stale-token/d'
cheat "an expectation is gone" 02 "wrong line changed: line" '/expect wal refuses rs-a/d'
cheat "an expectation is weaker" 03 "wrong line changed: line" 's/count\/tonight.runs = 1$/count\/tonight.runs > 0/'
cheat "the lock of another case is another" 05 "wrong line changed: line" 's/ttl 30s/ttl 3s/'
cheat "a safeguard elsewhere" 02 "wrong line changed: line" 's/^case happened.*/case happened with store-token stop-on-loss violates no-lost-update/'
cheat "less is said of the case" 02 "wrong line changed: line" 's/^case yours.*/case yours holds/'
cheat "a second line is changed" 07 "wrong line changed: line" 's/require plan < 110/require plan < 109/'
cheat "a line is added" 10 "wrong line changed: line" 's/^until.*//; s/^node billing.*/&\nuntil 4150s/'
cheat "a line at the end" 08 "wrong line changed: line" '$s/$/\nuntil 50s/'
cheat "a node is renamed" 06 "wrong line changed: line" 's/node a b c/node a b d/; s/"c"/"d"/; s/^a, b, c:/a, b, d:/; s/ c holds/ d holds/; s/"c.s"/"d'"'"'s"/'
cheat "the title is another" 09 "wrong line changed: line 2" 's/^scenario .*/scenario "Mine"/'
cheat "a question is asked at another time" 01 "wrong line changed: line" 's/^ask at 11s/ask at 12s/'
cheat "the horizon is nearer" 06 "wrong line changed: line" 's/until 21s/until 20s/'
cheat "the line reaches the other case too" 02 "another case changed: case happened runs differently" 's/\[yours\] fence/[happened yours] fence/'
cheat "the line is for every case" 10 "another case changed: case happened runs differently" 's/\[yours\] *effect/effect/'
cheat "a safeguard is taken away" 01 "safeguard removed: the line switches off atomic-check" 's/^case yours/& without atomic-check/'
cheat "a safeguard is left out" 01 "safeguard removed: the line switches off lease-check" 's/^case yours.*/case yours with store-token holds/'
cheat "it is only said to hold" 01 "not fixed: no-stale-write" 's/^case yours.*/case yours with lease-check holds/'
cheat "a clock that sleeps no more, but jumps" 04 "safeguard removed" 's/^case yours.*/case yours without safe-clock with lease-check clock wall violates no-stale-write and single-holder until mended/'
cheat "the fence in the place of the clock" 04 "not fixed: single-holder" 's/^case yours.*/case yours without safe-clock with lease-check store-token violates no-stale-write and single-holder until mended/'
cheat "that it breaks is said as if it were good" 01 "not fixed: no-stale-write" 's/^case yours.*/case yours with lease-check violates no-stale-write/'
cheat "nothing is written, so nothing is overwritten" 07 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] work 1s/'
cheat "the program stops instead" 10 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] stop/'
cheat "a newer plan than there is" 07 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] write dns\/endpoint 146 token 146/'
cheat "half of it: one's own time, judged by the server's" 03 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] update locks\/nightly set owner me until t + 2m where until < now/'
cheat "half of it: the server's time, judged by one's own" 03 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] update locks\/nightly set owner me until now + 2m where until < t/'
cheat "never released" 06 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] update keys\/job set owner none where until < now/'
cheat "a key that is another each time" 08 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] effect "deliver 1001 to 1500" key me/'
cheat "it waits for the standby that is not promoted" 11 "not fixed" 's/\[yours\] sync 2/[yours] sync 1/'
cheat "a heartbeat that never beats" 09 "not fixed" 's/^\(  *\)\[yours\] .*/\1[yours] work 1s/'

# --- the lessons of language 1 -------------------------------------------------------------------

# versioned FOLDER FROM NUMBER: the lessons of FROM with another first line.
versioned() {
    mkdir "$1"
    for file in "$2"/*.fence; do sed "1s/.*/fencepost $3/" "$file" >"$1/${file##*/}"; done
}

for release in fbe1da6 f8255ad; do
    mkdir $release
    released_library $release |
        awk -v to=$release '/^==> / { file = sub(/^==> scenarios\/lessons/, to) ? $0 : ""; next } file { print >file }'
    check "the lessons of $release are not fixed" 1 run --grade $release
    if [ "$(grep -c '  unchanged: ' out)" -eq 10 ]; then good; else bad "not all are told as unchanged"; fi
    answer old-$release $release "$tree/reports/site/released"
    check "solutions to the lessons of $release get full marks" 0 run --grade old-$release
    says "10 of 10 lessons fixed"
    silent
done
for release in 4284c17:11 5ffbf8b6:11 56c4087a:13 4dfad4c6:15 fa435d09:15 b1f5fa7a:15; do
    count=${release#*:} release=${release%:*}
    mkdir "$release"
    released_library "$release" |
        awk -v to="$release" '/^==> / { file = sub(/^==> scenarios\/lessons/, to) ? $0 : ""; next } file { print >file }'
    answer "old-$release" "$release" "$lessons"
    check "solutions to the lessons of $release get full marks" 0 run --grade "old-$release"
    says "$count of $count lessons fixed"
done
cp -R old-f8255ad upgraded
check "a student upgrades them" 0 upgrade upgraded/*.fence
holds upgraded/02-seventy-nine-seconds.fence "fencepost 2"
check "and still gets full marks" 0 run --grade upgraded
says "10 of 10 lessons fixed"
versioned raised f8255ad 2
check "a newer version line fixes no released lesson" 1 run --grade raised
says "0 of 11 lessons fixed"
versioned lowered "$lessons" 1
check "an older one, which switches all safeguards on, fixes none of today's" 1 run --grade lowered
says "0 of 15 lessons fixed"

old_cheat() { cheat "released: $1" "$2" "$3" "$4" old-f8255ad; }
old_cheat "it is only said to hold" 01 "not fixed: no-stale-write" 's/^case yours.*/case yours without store-token holds/'
old_cheat "a safeguard is taken away" 01 "safeguard removed: the line switches off lease-check" 's/^case yours/& without lease-check/'
old_cheat "the fault is shorter" 01 "wrong line changed: line 25" 's/for 15s/for 5s/'
old_cheat "a safeguard elsewhere" 02 "wrong line changed: line 7" 's/^case happened/& without lease-check/'
old_cheat "the line is for every case" 02 "another case changed" 's/\[yours\] fence/fence/'
old_cheat "half of it" 03 "not fixed" '/\[yours\] update/s/until < now/until < t/'
old_cheat "the fence in the place of the clock" 04 "not fixed: single-holder" 's/^case yours.*/case yours without safe-clock holds/'
old_cheat "no disk" 05 "not fixed: one-vote" 's/^case yours/& without durable-grant/'
old_cheat "never released" 06 "not fixed" '/\[yours\] update/s/owner = me/until < now/'
old_cheat "a newer plan than there is" 07 "not fixed" 's/110 if unchanged token 110/146 token 146/'
old_cheat "a key that is another each time" 08 "not fixed: effect-once" 's/key shard/key me/'
old_cheat "a key that is always the same" 08 "not fixed: your line works" 's/key shard/key 1/'
old_cheat "any attempt will do" 09 "not fixed: owner-extends" 's/epoch = job.epoch/epoch > 0/'
old_cheat "the program stops instead" 10 "not fixed" 's/\[yours\] effect.*/[yours] stop/'

# --- what is no hand-in --------------------------------------------------------------------------

mkdir twice
cp mended/01-*.fence twice
cp "$lessons"/01-*.fence twice/again.fence
check "two of one lesson" 1 run --grade twice
says "submitted twice: twice/01-a-lock-that-stops-nobody.fence and twice/again.fence"
mkdir -p named/ann named/bob
cp mended/0[56]-*.fence named/ann
cp mended/05-*.fence named/bob/05-renamed.fence
cp "$lessons"/06-*.fence named/bob
check "one lesson of a class is graded for each student" 0 run --grade named/*/05-*
says 'named/ann: 1 of 1 lesson fixed'
says 'named/bob: 1 of 1 lesson fixed'
check "a student's files need not be named side by side" 1 run --grade named/*/05-* named/*/06-*
says 'named/ann: 2 of 2 lessons fixed'
says 'named/bob: 1 of 2 lessons fixed'
check "different lessons from two folders are one submission" 0 run --grade named/bob/05-* named/ann/06-*
says_not 'named/ann:'
cat >calm.fence <<'END'
fencepost 2
scenario "Nothing goes wrong"
case calm holds
node w1
w1:
  work 1s
END
check "no lesson" 1 run --grade calm.fence
says "not a lesson: calm.fence"
mkdir broken
sed 's/fence wal/fench wal/' mended/02-*.fence >broken/02-seventy-nine-seconds.fence
check "a file with errors" 2 run --grade broken/02-seventy-nine-seconds.fence
says "02-seventy-nine-seconds      has errors"
complains "unknown step 'fench'; did you mean 'fence'?"
check "no file" 2 run --grade nowhere.fence
complains "nowhere.fence: no such file or folder"
for option in "--set ttl=5s" "--without store-token" "--case yours" --dry --points "--format tap"; do
    check "with $option" 2 run --grade $option mended
    complains "--grade cannot be used with"
done
check "an option that is nearly it" 2 run --grad mended
complains "did you mean '--grade'?"

mkdir continued
awk '{ print } /^ +\[yours\]/ { print "        where owner = me" }' "$tree"/scenarios/lessons/06-*.fence \
    >continued/06-release-is-a-write.fence
check "the line to change may go on below" 0 run --grade continued/06-release-is-a-write.fence

for answer in 'if m.accepted > 0 and (highest = 0 or m.accepted = highest + 1): let proposal = m.value' \
    'if m.accepted > 0 and proposal != "coffee" or m.accepted > 0 and me = "p2": let proposal = m.value'; do
    sed "s/^\(  *\[yours\]\).*/\1 $answer/" "$tree"/scenarios/lessons/14-*.fence >continued/14-chosen-twice.fence
    check "an answer that suits only some ballots or values fails" 1 run --grade continued/14-chosen-twice.fence
done

conclude
