#!/bin/sh
# SPDX-License-Identifier: MIT
#
# package_test.sh: the working tree is committed to a new repository. A clone of that, its archive and its Debian package
# each install a program that works when the sources are gone.
#
# FRESH_BUILD, for .ci/run: the absolute path of an up-to-date build of this tree and its playground, on which make test
# runs. The clone and the playground then take its objects, and make check leaves out its two slowest tests.
# The Debian package's program is always compiled whole.
# Nightly: it builds the program again.
# Part of CI: packages
. reports/tests/links.sh
. .make/steps.sh
. sim/tests/outside.sh

if [ "$(uname -s)" != Linux ]; then
    name='packages'
    skip "make dist and make deb need GNU's tools"
    conclude
    exit
fi

# Nothing of the make, or the git hook, that runs this test may reach the builds.
unset BUILD CFLAGS CPPFLAGS DESTDIR LDFLAGS MAKEFLAGS OUT PART PLAYGROUND PREFIX SCENARIOS SOURCE_DATE_EPOCH
unset GIT_DIR GIT_INDEX_FILE GIT_WORK_TREE
BUILD=$work/probe
version=$("$fencepost" --version | sed 's/^fencepost \([^,]*\),.*/\1/')
top=fencepost-$version

# does NAME COMMAND...
does() {
    name=$1
    shift
    if "$@" >out 2>err; then good; else bad "status $?"; fi
}
refuses() {
    name=$1
    shift
    if "$@" >out 2>err; then bad "status 0"; else good; fi
}
needs() {
    for tool in "$@"; do have "$tool" || { skip "$tool is missing" && return 1; }; done
}
# make_in FOLDER ARGUMENTS...: `make deb` ignores these CFLAGS.
make_in() { PATH=$path "$MAKE" -s -j"$JOBS" SAY=@ ${quickly:+"CFLAGS=$quickly"} -C "$@"; }
path=$PATH quickly=-O0
if [ -n "${FRESH_BUILD:-}" ]; then
    quickly=
    # The compiler's path is among the flags, and `hide` would change it.
    export CC="${CC:-$(command -v cc)}" LEAVE_OUT='/(report|released)_test.sh$'
fi

# borrow FOLDER TO: copies the objects of $FRESH_BUILD/FOLDER, and their flags: with other flags, make compiles them again.
# fencepost.c, the embedded files and the playground's own sources are left for make.
borrow() (
    [ -n "${FRESH_BUILD:-}" ] && [ -f "$FRESH_BUILD/$1/flags" ] || exit 0
    mkdir -p "$2" && cp "$FRESH_BUILD/$1/flags" "$2"
    git -C origin ls-files '*/*.c' ':!*_test.c' ':!reports/playground' | sed 's/c$/o/' |
        tar -cf - -C "$FRESH_BUILD/$1" --ignore-failed-read -T - 2>/dev/null | tar -xmf - -C "$2"
)

# hide TOOL: make_in no longer finds it.
hide() {
    if [ ! -d tools ]; then
        mkdir tools
        echo "$PATH" | tr : '\n' | while IFS= read -r folder; do ln -s "$folder"/* tools 2>/dev/null; done
    fi
    rm -f "tools/$1"
    path=$work/tools
}

# works FROM PREFIX
works() {
    fencepost=$work/$2/bin/fencepost
    mkdir "empty-$1" && cd "empty-$1" || exit 3
    check "from the $1: new" 0 new redis-lock -o x.fence
    check "from the $1: run" 0 run x.fence
    says "all as expected"
    check "from the $1: fuzz" 0 fuzz --find harm --schedules 2000 x.fence
    says 'Nothing found'
    played 2,000
    name="from the $1: the manual"
    links_resolve "$work/$2/share/doc/fencepost"
    cd "$work" || exit 3
}

name=packaging
needs git gzip tar || { conclude; exit; }
tar --version | grep -q GNU || { skip "tar is not GNU's"; conclude; exit; }

# --- a clone, and its archive ---

export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
mkdir origin
(
    cd "$tree" || exit
    cp -R .gitignore .make LICENSE Makefile README.md fencepost.c fuzz model reports scenarios sim "$work/origin"
    for file in .ci .cl* .github; do [ ! -e "$file" ] || cp -R "$file" "$work/origin"; done
    [ ! -e .git ] || git ls-files | grep -v / | while IFS= read -r file; do cp "$file" "$work/origin"; done
    cd "$work/origin" && git init -q && git add -A &&
        GIT_COMMITTER_DATE='1700000000 +0000' git -c user.name=test -c user.email=test@fencepost.invalid commit -qm test
) >out 2>err || bad "cannot commit the working tree"
does "a shallow clone" git clone -q --depth 1 "file://$work/origin" clone

touch clone/notes.txt clone/sim/untracked.txt
does "make dist" make_in clone dist
cp "clone/build/$top.tar.gz" archive.tar.gz
tar -tzf archive.tar.gz >listed
git -C clone ls-files | sed "s|^|$top/|" >tracked
same listed tracked

chmod -R go= origin
does "make dist of the same commit, with other modes and times" make_in origin dist
same archive.tar.gz "origin/build/$top.tar.gz"
does "make dist with SOURCE_DATE_EPOCH" make_in origin dist SOURCE_DATE_EPOCH=86400
TZ=UTC tar -tvzf "origin/build/$top.tar.gz" | awk '{ print $2, $4 }' | uniq >got
echo '0/0 1970-01-02' >wanted
same got wanted

hide git
rm -rf clone/.ci
borrow . clone/build
for target in all replay; do does "make $target without .ci/" make_in clone $target; done
does "make install in a clone" make_in clone install prefix="$work/from-clone" WASI_SYSROOT=/nowhere
says "playground: not installed: it needs clang"
name="sudo make install"
if [ "$(id -u)" -eq 0 ] && chown -R 65534 clone; then
    does "$name" make_in clone install prefix="$work/from-clone" WASI_SYSROOT=/nowhere
    if find clone -user 0 | grep . >out; then bad "leaves files of root's"; else good; fi
else
    skip "this is not root"
fi
rm -rf clone
works clone from-clone

# --- the archive: inside another repository, then without git, then also without .ci/ ---

source=origin/$top
tar -xzf archive.tar.gz -C origin
touch "$source/notes.txt" "$source/.env"
does "make dist in an archive inside another repository" "$MAKE" -s -C "$source" dist
same archive.tar.gz "$source/build/$top.tar.gz"
does "make dist without git" make_in "$source" dist
same archive.tar.gz "$source/build/$top.tar.gz"

rm -rf "$source/.ci"
name="make deb"
if needs dpkg-deb dpkg-shlibdeps; then
    borrow wasm "$source/build/deb/wasm"
    does "$name" make_in "$source" deb
    cp "$source/build/fencepost_${version}_"*.deb package.deb
    # To save two minutes, the other targets use the program and the playground that make deb has built.
    set -- BUILD=build/deb -o build/deb/fencepost
else
    set --
fi
# The site of the whole library would take over a minute.
does "make report in the archive" make_in "$source" "$@" report SCENARIOS=scenarios/systems/shedlock.fence
for target in all check dist install installcheck; do
    does "make $target in the archive" make_in "$source" "$@" prefix="$work/from-archive" $target
done
name="the site leads to the playground"
site=$(find "$source/build" -type d -name site ! -path '*/reports/*')
if can_wasm; then
    holds "$site/index.html" 'href="playground.html"'
    is_there "$site/playground.html"
fi

hide dpkg-shlibdeps
refuses "make deb without its tools" make_in "$source" deb
complains "apt install dpkg-dev"
rm tools/gzip
printf '#!/bin/sh\necho half\nexit 1\n' >tools/gzip
chmod +x tools/gzip
refuses "make dist when gzip fails" make_in "$source" dist
same archive.tar.gz "$source/build/$top.tar.gz"
nothing_half

rm -rf origin
works archive from-archive

# --- the package ---

prefixes=from-archive
if [ -f package.deb ]; then
    does "the package unpacks" dpkg-deb -R package.deb from-package
    does "its sums are right" sh -c 'cd from-package && md5sum --quiet -c DEBIAN/md5sums'
    holds from-package/DEBIAN/control "Depends: libc"
    is_there from-package/usr/share/zsh/vendor-completions/_fencepost
    is_there from-package/usr/share/vim/vimfiles/pack/dist-bundle/start/fencepost/syntax/fence.vim
    works package from-package/usr
    prefixes="$prefixes from-package/usr"
    name=lintian
    if needs lintian; then
        does lintian lintian --display-info --fail-on error package.deb
        says_not hardening-
    fi
fi

name="the playground"
if can_wasm; then
    for prefix in $prefixes; do holds "$prefix/share/doc/fencepost/playground.html" 'id="packed-program"'; done
else
    skip "the tools for WebAssembly are missing"
fi
conclude
