#!/bin/sh
# SPDX-License-Identifier: MIT
#
# build_test.sh: the build compiles several files at a time where there are several cores, and as many as -j says. What
# stands in for the compiler waits until another runs beside it.
# Slow: it runs make many times.
# shellcheck disable=SC2016 # it writes scripts, which expand their own variables
. sim/tests/outside.sh

make=${MAKE:-make}
cores=$({ nproc || getconf _NPROCESSORS_ONLN || echo 1; } 2>/dev/null)
cat >cc <<'END'
#!/bin/sh
# The first to come waits for a second, PATIENCE tenths of a second at most; whoever is there beside another says so.
here=$(dirname "$0")
while [ $# -gt 0 ]; do [ "$1" = -o ] && out=$2; shift; done
: >"$out"
[ -e "$here/beside" ] || [ -e "$here/alone" ] && exit 0
mkdir "$here/first" 2>/dev/null || { : >"$here/beside"; exit 0; }
while [ $((PATIENCE -= 1)) -ge 0 ]; do
    [ -e "$here/beside" ] && exit 0
    sleep 0.1
done
: >"$here/alone"
END
chmod +x cc

# builds NAME beside|alone OPTIONS AND GOALS...
builds() {
    name=$1 wanted=$2
    shift 2
    export PATIENCE=3
    [ "$wanted" = alone ] || PATIENCE=100
    rm -rf first beside alone built
    env -u MAKEFLAGS -u MFLAGS -u MAKELEVEL "$make" -C "$tree" -s SAY=@ BUILD="$work/built" CC="$work/cc" \
        FOUND="sim/base/base.c sim/net.c" "$@" >out 2>err
    got=$?
    if [ $got -eq 0 ]; then good; else bad "status $got"; fi
    if [ -e "$wanted" ]; then good; else bad "not $wanted"; fi
}

builds "make -j2 compiles two at a time" beside -j2
builds "make -j1 compiles one at a time" alone -j1
if [ "$cores" -gt 1 ]; then
    builds "make compiles as many at a time as there are cores" beside
else
    name="make compiles as many at a time as there are cores"
    skip "there is one"
fi
builds "several goals are made one after the other" alone "$work/built/fencepost" "$work/built/tests"

# with_compiler NAME STATUS MACRO...: begins a build with a compiler that defines these macros.
with_compiler() {
    name=$1 wanted=$2
    shift 2
    { echo '#!/bin/sh' && printf 'echo "#define %s"\n' "$@"; } >versioned
    chmod +x versioned
    env -i PATH="$PATH" "$make" -C "$tree" -s BUILD="$work/versions" CC="$work/versioned" "$work/versions/flags" >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got"; fi
}
with_compiler "GCC 16 builds" 0 '__STDC_VERSION__ 202311L' '__GNUC__ 16'
with_compiler "so does a clang that knows C23" 0 '__STDC_VERSION__ 202311L' '__GNUC__ 4' '__clang__ 1'
with_compiler "an older GCC is refused at once" 2 '__STDC_VERSION__ 202311L' '__GNUC__ 15'
complains 'It needs GCC 16'
with_compiler "so is a clang without C23" 2 '__STDC_VERSION__ 201710L' '__GNUC__ 4' '__clang__ 1'
complains 'is older'
name="a missing compiler is named"
env -i PATH="$PATH" "$make" -C "$tree" -s BUILD="$work/versions" CC=no-such-cc "$work/versions/flags" >out 2>err
complains "There is no compiler 'no-such-cc'"

# chooses NAME WANTED COMPILER=VERSION... [-- VARIABLE=VALUE]: with only these compilers on the PATH, make takes WANTED.
mkdir tools
for tool in sh awk cat cmp find grep head mkdir sed tr uname xargs "$make"; do ln -s "$(command -v "$tool")" tools; done
chooses() {
    name=$1 wanted=$2
    shift 2
    rm -rf compilers chosen/flags asked && mkdir compilers
    for compiler; do
        shift
        case $compiler in
        --) break ;;
        clang*=14) macros='__STDC_VERSION__ 201710L\n#define __clang__ 1' ;;
        clang*) macros='__STDC_VERSION__ 202311L\n#define __clang__ 1' ;;
        *) macros="__STDC_VERSION__ 202311L\\n#define __GNUC__ ${compiler#*=}" ;;
        esac
        printf '%s\n' '#!/bin/sh' "echo $compiler >>'$work/asked'" "printf '#define $macros\\n'" >"compilers/${compiler%=*}"
        chmod +x "compilers/${compiler%=*}"
    done
    env -i PATH="$work/compilers:$work/tools" "$@" "${make##*/}" -C "$tree" -s BUILD="$work/chosen" "$work/chosen/flags" >out 2>err
    got=$(sed 's| .*||; s|.*/||' chosen/flags 2>/dev/null)
    if [ "${got:-none}" = "$wanted" ]; then good; else bad "it takes ${got:-none}"; fi
}
chooses "a cc that is new enough stays" cc cc=16 gcc-16=16 clang-22=22
if [ "$(cat asked)" = cc=16 ]; then good; else bad "it starts $(xargs <asked)"; fi
chooses "gcc-16 replaces an old cc" gcc-16 cc=12 gcc=12 gcc-16=16 clang-22=22
silent
chooses "so does clang-22" clang-22 cc=15 gcc=15 clang=18 clang-22=22
chooses "and a plain clang that knows C23" clang cc=12 clang=22
chooses "without one, make says how to install it" none cc=12 gcc=12 clang=14
complains 'sudo apt-get install clang-22'
chooses "also if there is no compiler at all" none
complains 'sudo apt-get install clang-22'
chooses "the user's CC is never replaced" none cc=12 clang-22=22 -- CC=cc
complains 'Add CC=clang-22'

# optimises FILE LEVEL [VARIABLE=VALUE]: the last -O on the file's command line is this one.
optimises() {
    name="$1.c gets $2 ${3:-by default}"
    env -i PATH="$PATH" ${3:+"$3"} "$make" -C "$tree" -n BUILD="$work/dry" "$work/dry/$1.o" >out 2>err
    got=$(sed -n '/ -c /s/.* \(-O.\) .*/\1/p' out)
    if [ "$got" = "$2" ]; then good; else bad "it gets $got"; fi
}
for file in sim/sim model/digest fuzz/search/search fencepost; do optimises $file -O2; done
optimises sim/real/engine -O1
optimises reports/page/page -O0
optimises fuzz/tests/grid_test -O0
optimises scenarios/src/language/syntax/lexer -O1
optimises scenarios/src/language/syntax/lexer -Os CFLAGS=-Os
optimises reports/page/page -Os CFLAGS=-Os
optimises sim/sim -Os CFLAGS=-Os

# Prints the C files on the command lines of the compiler, one in each line.
compiled_files() {
    env -i PATH="$PATH" "$make" -C "$tree" -n BUILD="$work/dry" "$@" all | grep -e ' -c ' >out
    tr ' ' '\n' <out | grep '\.c$' | sort
}
name="the units have each file exactly once"
compiled_files ALONE=yes >alone
says_not ' -include '
compiled_files >together
says ' -include sim/sim.c '
same alone together

name="a fuzzer builds in the folder of an earlier version, whose sources had other paths"
mkdir earlier
echo "$work/earlier/language_fuzzer: fuzz/targets/language_fuzz.c" >earlier/language_fuzzer.d
env -i PATH="$PATH" "$make" -C "$tree" -n BUILD="$work/earlier" "$work/earlier/language_fuzzer" >out 2>err
silent
says "-o $work/earlier/language_fuzzer fuzz/libfuzzer/language_fuzz.c"

name="one line embeds a folder"
mkdir files
printf 'a "b"\n' >files/x-1.fence
: >files/empty.fence
printf '#include "scenarios/src/embedded.h"\nEMBED_FOLDER(mine, "files");\n' >mine.h
cat >main.c <<'END'
#include "mine.h"
#include <stdio.h>
int main(void) { printf("%u %s %zu %s %s", mine_n, mine[0].name, mine[0].n, mine[1].name, mine[1].text); }
END
sh "$tree/.make/embed.sh" ./mine.h mine.c && ${CC:-cc} -I"$tree" -o mine main.c mine.c && ./mine >out
says '2 empty 0 x-1 a "b"'

# What is installed first is no compiler here: all others come behind it, as many at a time as there are cores.
mkdir bin
printf '#!/bin/sh\n[ "$1" = .make/deps.sh ] || exec /bin/sh "$@"\nsleep 0.3\n: >"%s/installed"\n' "$work" >bin/sh
chmod +x bin/sh
sed 's,^mkdir "$here/first",[ -e "$here/installed" ] || : >"$here/early"; &,' cc >cc.new && cat cc.new >cc
PATH=$work/bin:$PATH
if [ "$cores" -gt 1 ]; then builds "make deps test: as many at a time" beside deps "$work/built/fencepost"; fi
name="make deps test installs before it compiles"
if [ -e installed ]; then good; else bad "nothing was installed"; fi
is_not_there early
conclude
