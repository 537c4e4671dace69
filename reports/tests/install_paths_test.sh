#!/bin/sh
# SPDX-License-Identifier: MIT
#
# install_paths_test.sh: `make install` takes GNU's names and any path, and the installed program finds its library.
# Nightly: it installs many times.
# Part of CI: packages
built=${FENCEPOST:-build/fencepost}
. reports/tests/links.sh
. sim/tests/outside.sh

# makes STATUS ARGUMENTS...
makes() {
    wanted=$1
    shift
    name="make $*"
    MAKEFLAGS='' "${MAKE:-make}" -s -C "$tree" -o "$built" BUILD="${built%/*}" DESTDIR= PREFIX="$work/unused" \
        PLAYGROUND=no "$@" >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got"; fi
}
is_empty() { if [ -z "$(find "$1" ! -type d)" ]; then good; else bad "leaves files in $1"; fi; }

check "a program that is not installed has no library" 2 run scenarios

odd="$work/a  b'c\"d\\n,#%*;é"
makes 0 install prefix="$odd"
is_not_there unused
says "$odd/share/doc/fencepost/scenarios/manual/README.md"
says "playground: not installed: PLAYGROUND=no"
links_resolve "$odd/share/doc/fencepost"
for file in README.md tests scripts; do is_not_there "$odd/share/fencepost/scenarios/$file"; done
makes 0 installcheck prefix="$odd"
says "all as expected"
fencepost=$odd/bin/fencepost
check "a file of the library is found from any folder" 0 trace --case fenced scenarios/seeds/f1-paused-leader.fence
check "installed lessons have their solutions" 0 report -o pages scenarios/lessons/04-blind-to-sleep.fence
sed 's/<[^>]*>//g' pages/04-blind-to-sleep-answers.html >answers
holds answers "$(cat "$tree"/scenarios/lessons/04-*.key)"
holds pages/04-blind-to-sleep-lesson.html "cp &#39;$work/"
mkdir scenarios
check "the user's own folder hides the whole library" 2 run scenarios/seeds
rmdir scenarios
makes 0 uninstall prefix="$odd"
is_empty "$odd"
makes 2 installcheck prefix="$odd"

set -- bindir="$work/x/b in" datadir="$work/x/da ta" mandir="$work/x/m an" docdir="$work/x/d oc"
makes 0 install "$@"
is_not_there unused
is_there "x/m an/man1/fencepost.1"
links_resolve "x/d oc"
fencepost="$work/x/b in/fencepost"
check "the library is found in any datadir" 0 run scenarios/seeds
echo mine | tee "x/d oc/notes" "x/d oc/README.md" >"x/da ta/fencepost/scenarios/start/mine.fence"
makes 0 uninstall "$@"
for file in "x/d oc/notes" "x/d oc/README.md" "x/da ta/fencepost/scenarios/start/mine.fence"; do
    is_there "$file"
    rm "$file"
done
is_empty x

makes 0 install prefix="$work/c d"
name="a node in C builds against what is installed"
"c d/bin/fencepost" new c-election -o "my node" >out
in_node() { PKG_CONFIG_PATH="$work/c d/lib/pkgconfig" MAKEFLAGS='' "${MAKE:-make}" -C "my node" "$@" >out 2>err; }
in_node fuzz
complains 'violates one-leader-per-term'
if command -v lcov >/dev/null; then
    in_node coverage RUNS=50
    is_there "my node/coverage/lcov/index.html"
fi

# Pages of version 0.1, and a playground that would no longer match the program.
write_old_pages() {
    for file in doc/fencepost/.github/CONTRIBUTING.md doc/fencepost/fuzz/README.md doc/fencepost/sim/README.md \
        doc/fencepost/reports/README.md doc/fencepost/reports/timeline.svg doc/fencepost/reports/playground.webp \
        doc/fencepost/reports/trace.schema.json doc/fencepost/playground.html fencepost/scenarios/README.md; do
        mkdir -p "old/share/${file%/*}" && echo 'a stale page' >"old/share/$file"
    done
}
write_old_pages
makes 0 install prefix="$work/old"
if grep -rlx 'a stale page' old >out; then bad "leaves stale pages"; else good; fi
write_old_pages
rm old/share/fencepost/.fencepost-files
makes 0 uninstall prefix="$work/old"
is_empty old
is_not_there old/share/doc/fencepost

set -- prefix="$work/one" docdir="$work/one/share/fencepost"
makes 0 install "$@"
links_resolve one/share/fencepost
makes 0 uninstall "$@"
is_empty one

mkdir -p src/fencepost
: >src/fencepost/fencepost.c
makes 2 install datadir="$work/src"
complains "holds the sources"

unset WERROR
makes 0 -n CI=1 CFLAGS= BUILD="$work/dry" "$work/dry/sim/base/base.o"
says -Wall
says_not -Werror
conclude
