#!/bin/sh
# SPDX-License-Identifier: MIT
#
# No make target but install deletes or overwrites a user's file, and each still removes what Fencepost wrote.
# Slow: it runs make many times.
. sim/tests/outside.sh

printf '%s\n' 'fencepost 2' 'case today' 'store db' 'node w1' 'w1:' '  write db/k 1' | tee first.fence >second.fence
lesson=$(cd "$tree" && echo scenarios/lessons/01-*.fence)
mkdir program
ln -s "$fencepost" program/fencepost
: >program/.fencepost-build

# It writes the files that a compiler would.
cat >cc <<'END'
#!/bin/sh
while [ $# -gt 0 ]; do [ "$1" = -o ] && out=$2; shift; done
case ${out:-} in
'') exit 1 ;;
*.o) : >"$out" && : >"${out%.o}.d" ;;
*) cp "$PROGRAM" "$out" ;;
esac
END
chmod +x cc

# makes STATUS ARGUMENT...: BUILD and OUT are exported, as $build and $folder.
build=$work/program folder=
makes() {
    wanted=$1
    shift
    name="make $* with BUILD=${build##*/} OUT=${folder##*/}"
    env -i PATH="$PATH" PROGRAM="$fencepost" BUILD="$build" OUT="$folder" PLAYGROUND=no make -s -C "$tree" \
        -o "$work/program/fencepost" CC="$work/cc" FOUND=sim/net.c EMBEDDED= "$@" >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got, not $wanted"; fi
}

# fill FOLDER FILE...: adds a user's files to the folder, and notes them in `mine`.
fill() {
    into=$1
    shift
    for file; do
        mkdir -p "$(dirname "$into/$file")"
        echo "my own $file" >"$into/$file"
        cksum "$into/$file" >>mine
    done
}
unchanged() {
    cut -d ' ' -f 3- mine | tr '\n' '\0' | xargs -0 cksum >now 2>&1
    same mine now
}
# only_mine FOLDER
only_mine() {
    cut -d ' ' -f 3- mine >names
    if find "$1" -type f | grep -vxFf names >out; then bad 'leaves files of ours'; else good; fi
}

# --- OUT ---

folder="$work/my site"
fill 'my site' notes.txt CNAME .git/config about.html logo.svg app.info designs/a.fence designs/plan.html \
    answers/week1.txt pages/home.html code/main.c lcov/notes.html gates/a.txt coverage/app.info index.runs/a.html
fill . 'my site.work/notes.txt'
"$fencepost" report -o 'my site/week1' first.fence
cksum 'my site'/week1/* >>mine
ln -s ../week1/first.html 'my site/designs/link.html'

makes 0 report SCENARIOS="$work/first.fence" MAKE=true
is_there 'my site/coverage/designs/first.html'
cp 'my site/first.html' 'my site/saved.html'
cksum 'my site/saved.html' >>mine
mkdir 'my cases'
cp second.fence 'my cases'
makes 0 report SCENARIOS="$work/my cases"
is_there 'my site/second.html'
is_not_there 'my site/first.html'
is_not_there 'my site/coverage/designs/first.html'
makes 2 report STUDENTS=yes SCENARIOS="$lesson"
complains 'needs a new folder'
makes 0 coverage SCENARIO="$work/first.fence" MAKE=true
holds 'my site/protocol.info' "SF:$folder/protocol.spec"
makes 0 coverage SCENARIO="$work/second.fence" MAKE=true
is_not_there 'my site/designs/first.html'
is_there 'my site/designs/link.html'
unchanged

for file in index.html lines.info designs situations.json; do
    folder=$work/taken-$file
    fill "taken-$file" $file
    makes 2 coverage SCENARIO="$work/first.fence" MAKE=true
    complains "taken-$file/$file would be lost"
    only_mine "taken-$file"
done
folder=$work/titled
mkdir titled
echo '<title>My course - Fencepost</title>' >titled/index.html
cksum titled/index.html >>mine
makes 2 coverage SCENARIO="$work/first.fence" MAKE=true
folder=$work/linked
mkdir linked
ln -s '../my site/notes.txt' linked/first.html
makes 2 report SCENARIOS="$work/first.fence"
unchanged

# A report of an earlier version has no list. Without the user's files, its marks must account for all of it.
folder=$work/earlier
makes 0 coverage SCENARIO="$work/first.fence" MAKE=true
"$fencepost" report -o earlier/pages first.fence
rm earlier/.fencepost-files
fill earlier notes.html designs/a.fence index.tests/app.info lcov-designs/notes.txt
"$fencepost" report -o earlier/week1 first.fence
cp earlier/pages/first.html earlier/pages/handout.html
echo '<title>Week 3 - Fencepost</title>' >earlier/week3.html
echo '<svg class="timeline">' >earlier/first.svg
cksum earlier/week1/* earlier/pages/handout.html earlier/week3.html earlier/first.svg >>mine
makes 0 report SCENARIOS="$work/second.fence"
(cd earlier && cut -d ' ' -f 3- .fencepost-files | xargs rm && rm .fencepost-files)
only_mine earlier
unchanged

folder=
for _ in 1 2; do makes 0 report STUDENTS=yes SCENARIOS="$lesson"; done
echo '# my solution' >>"program/students/${lesson##*/}"
cksum "program/students/${lesson##*/}" >>mine
makes 2 report STUDENTS=yes SCENARIOS="$lesson"
complains 'would be lost'

# --- BUILD ---

build=$work/project
fill project flags tests sim/net.o log/apt playground.html GATES.md site/index.html coverage/index.html fencepost-0.3.tar.gz
for target in all replay test fuzz fuzz-language fuzz-coverage fuzz-gates fuzz-results coverage coverage-tests report \
    pages playground dist deb conformance bench bench-fuzz bench-native bench-real golden portable; do
    makes 2 $target
    complains 'would be lost'
done
makes 0 clean
complains 'nothing is removed'
only_mine project
build=$work/with-link
mkdir with-link
ln -s ../project/sim with-link/sim
makes 2 all
complains 'with-link/sim/net.o would be lost'
unchanged

build=$work/shared
fill shared main.o main.d notes.txt lock.fence log/production.log model/user.py fuzz/notes.txt pages/about.html \
    site/index.html outputs/result.csv playground.html GATES.md RESULTS.md
makes 0 "$build/fencepost"
makes 0 pages SCENARIOS="$work/first.fence"
is_there shared/pages/first.html
makes 0 coverage SCENARIO="$work/first.fence" MAKE=true
for target in report playground fuzz-gates fuzz-results; do
    makes 2 $target
    complains 'would be lost'
done
makes 0 BUILD="$build/o0" "$build/o0/fencepost"
fill shared tests.log coverage.info sim/mine.o o0/notes.txt coverage/notes.txt coverage/designs/mine.html fuzz/schedule-a/corpus/mine
ln -s '../my site' shared/students
ln -s shared link
build=$work/link
makes 0 clean
complains 'so they stay'
only_mine shared
is_there 'my site/index.html'
unchanged

# The build of an earlier version has no claim and no lists.
build=$work/build
makes 0 "$build/fencepost"
makes 0 coverage SCENARIO="$work/first.fence" MAKE=true
find build -name '.fencepost-*' -exec rm {} +
makes 0 clean
silent
is_not_there build

name='make clean in a clone whose build/ was never built in'
mkdir clone
ln -s "$tree/.make" clone/.make
fill clone/build tests all.a
(cd clone && BUILD=build sh .make/clean.sh) >out 2>err
complains 'nothing is removed'

# --- a disk that fills up while a report is copied ---

mkdir full
# shellcheck disable=SC2016 # for the script
printf '#!/bin/sh\n%s "$@"\n[ "$1" != -R ] || { echo "cp: No space left on device" >&2 && exit 1; }\n' "$(command -v cp)" >full/cp
chmod +x full/cp
build=$work/program folder=$work/crowded
makes 0 coverage SCENARIO="$work/first.fence" MAKE=true
cp -R crowded before
PATH=$work/full:$PATH
makes 2 coverage SCENARIO="$work/second.fence" MAKE=true
PATH=${PATH#*:}
complains 'is as it was: cp: No space left'
same before crowded
makes 0 coverage SCENARIO="$work/second.fence" MAKE=true
folder=

# --- uninstall, and the starters ---

fill prefix bin/fencepost share/doc/fencepost/README.md share/fencepost/scenarios/mine.fence
makes 0 uninstall prefix="$work/prefix"
complains 'Nothing is removed'

"$fencepost" new c-lock-service -o course >out
fill course found/pauses.txt found.fence out/index.html other/findings/a.b.fence
"$fencepost" new c-lock-service -o again >out
fill again found/crashes.err found.input
for folder in course again; do ln -s "$fencepost" $folder/my-sim; done
for goal in 'course grade STAGES=pauses' 'course fuzz' 'course libfuzzer' 'course coverage OUT=out' 'course coverage OUT=other' \
    'again grade STAGES=crashes' 'again libfuzzer'; do
    name="make -C $goal"
    # shellcheck disable=SC2086 # a folder, a goal and its variables
    env -i PATH="$PATH" make -s -o my-sim -C $goal >out 2>err
    complains 'would be lost'
done
name='a starter says which variable it ignores'
env -i PATH="$PATH" make -n -C course fuzz RUNS=5 >out 2>err
complains 'make fuzz ignores RUNS'
unchanged
conclude
