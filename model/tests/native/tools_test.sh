#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Nodes in C with C++, sanitizers, gdb, lcov, libFuzzer and libraft.
# Slow: it links many programs.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"
probe_c=$tree/model/tests/native/probe.c examples=$tree/model/native/examples

has() { command -v "$1" >/dev/null || { skip "there is no $1" && false; }; }

name="the library exports only its own names"
nm -g --defined-only "$PKG_CONFIG_PATH/libfencepost.a" |
    awk 'NF == 3 && $3 !~ /^_?(main$|fencepost_|LLVMFuzzer|__)/' >out
prints_nothing

echo 'const char *__asan_default_options(void) { return "detect_leaks=1"; }' >options.c
for compiler in gcc clang; do
    has $compiler || continue
    build $compiler -g -fsanitize=address,undefined "$probe_c" options.c
    dies OVERRUNS 'heap-buffer-overflow'
    dies OVERFLOWS 'signed integer overflow'
done

"$plain" new c-election >out
build "${CC:-cc}" -g election.c
check "fuzz writes a finding" 1 fuzz election.fence --find split-brain -o found.fence
if has gdb; then
    check "it has the same digest under gdb" 0 run --json found.fence
    gdb -batch -nx -ex 'tbreak on_message' -ex 'run run --json found.fence >debugged' -ex continue ./sim >err 2>&1
    complains 'Temporary breakpoint 1, on_message'
    same out debugged
fi
# covers VERDICT SETTING...: the terminal and each page begin with that verdict.
covers() {
    verdict=$1
    shift
    PATH=${lcov%/*}:$PATH PERL5LIB=${lcov%/bin/*}/share/perl5 MAKEFLAGS='' make -s coverage "$@" >out 2>err || bad "it fails"
    head -n 1 out >first
    holds first "$verdict"
    for page in index.html lcov/index.html; do holds coverage/$page "<h1>$verdict"; done
}

has lcov && for lcov in "$(command -v lcov)" "$PKG_CONFIG_PATH/lcov-newest/usr/bin/lcov"; do
    [ -x "$lcov" ] || continue
    name="make coverage shows branches, and the lines that only faults reach or nothing reached, with $lcov"
    covers 'No failure was found' CASE=fixed RUNS=2000
    grep 'only faults  ' coverage/index.html >out
    says 'memcpy(&amp;n->saved'
    says_not fencepost_setup
    holds coverage/lines.txt 'nothing reached this line'
    holds coverage/lcov/index.html Branches
    holds coverage/fuzz.info BRDA:
    name="it takes C++, goes on past a finding, and counts the line that dies, with $lcov"
    probe THROWS 'may crash'
    cp "$probe_c" probe.cpp
    for compiler in cc clang; do
        has $compiler || continue
        covers 'The code FAILED, with 2 findings' CC=$compiler NODE=probe.cpp SCENARIO=s.fence RUNS=50
        holds coverage/answers.txt ' 50  none'
        holds coverage/lines.txt "probe.cpp:$(sed -n '/case THROWS/=' probe.cpp): only faults reach this line"
    done
    name="a failure that the file expects is a failure, and its faults are faults, with $lcov"
    probe EXITS 'case calm holds' 'case c violates assertion' '[c] at 10ms: crash a for 10ms' 'may pause'
    covers 'The code FAILED' NODE="$probe_c" SCENARIO=s.fence RUNS=20
    holds coverage/lines.txt "probe.c:$(sed -n '/case EXITS:/=' probe.cpp): only faults reach this line"
    name="paths may have spaces, and a user's files in OUT stay, with $lcov"
    cp election.c 'my node.c'
    cp election.fence 'my file.fence'
    echo mine >coverage/lcov/mine.html
    mv coverage 'my out'
    PATH=${lcov%/*}:$PATH PERL5LIB=${lcov%/bin/*}/share/perl5 MAKEFLAGS='' make -s coverage NODE='my node.c' \
        SCENARIO='my file.fence' OUT='my out' RUNS=1000 >out 2>err || bad "it fails"
    sed -n 's/^To see why: //p' out >advice
    sh advice >out 2>err
    says one-leader-per-term
    is_there 'my out/lcov/mine.html'
    find 'my out/lcov' -name '*probe*' >out
    prints_nothing
    MAKEFLAGS='' make -s coverage NODE=typo.c OUT='my out' >out 2>err
    is_there 'my out/index.html'
    echo mine >'my out/findings/mine.state'
    for finding in 'my out'/findings/*.fence; do cp "$finding" 'my out/findings/copy.of.fence'; done
    cp -R 'my out' 'my copy'
    MAKEFLAGS='' make -s remove-coverage OUT='my copy' >out 2>err
    ls 'my copy/findings' >out
    says mine.state
    says copy.of.fence
    says_not "${finding##*/}"
    rm -r 'my copy'
    echo mine >'my out/answers.txt'
    MAKEFLAGS='' make -s coverage OUT='my out' >out 2>err
    complains 'my out/answers.txt would be lost'
    rm -r 'my out'
done
if has clang; then
    name="libFuzzer finds the split-brain, with the clang that CC names"
    rm found.fence
    ln -s "$(command -v clang)" clang-99
    MAKEFLAGS='' make libfuzzer CC=./clang-99 FIND=split-brain RUNS=500000 >out 2>err
    says './clang-99 -O2 -g -fsanitize=fuzzer'
    check "and its finding replays" 0 run found.fence
    says one-leader-per-term
fi
name=libraft
case $(pkg-config --modversion raft 2>err) in
0.15.*)
    build "${CC:-cc}" -O2 "$examples/libraft.c" -lraft
    check "libraft holds without faults, and loses an entry with them" 0 run "$examples/libraft.fence" \
        "$examples/lost-entry.fence"
    samples || check "a search finds that" 1 fuzz "$examples/libraft.fence" --find agreement -o found.fence
    ;;
*) skip "there is no libraft 0.15" ;;
esac

conclude
