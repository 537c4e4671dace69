#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Each way in which a node can die gives a finding that replays, from each command, with and without ASan.
# Slow: it waits for callbacks that hang. As a sample, it tries each death with one search, and two with ASan.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"

if ! command -v clang++ >/dev/null || [ ! -d /proc/self ]; then
    skip "it needs clang++ and Linux"
    conclude
    exit
fi

processes() { find /proc/[0-9]*/exe -lname "$PWD/*" 2>/dev/null; }
leaves_no_process() {
    [ -z "$(processes)" ] || sleep 0.3
    if [ -z "$(processes)" ]; then good; else bad "a process is left"; fi
}

# search WAY: writes found.fence. A way is a number of processes, or 3 for libFuzzer.
search() {
    rm -f found.fence found.input
    if [ "$1" -lt 3 ]; then
        check "$death with -j $1 $sanitizer" 1 fuzz s.fence -j "$1" -o found.fence
        return
    fi
    FENCEPOST_SCENARIO=s.fence ./fuzzer -seed=1 -runs=5000 -exact_artifact_path=found.input "$(mktemp -d new.XXXXXX)" corpus >out 2>err
    check "$death with libFuzzer $sanitizer" 0 shrink s.fence found.input -o found.fence
}

turn=0
for sanitizer in '' -fsanitize=address; do
    build clang++ -g $sanitizer -fsanitize=fuzzer -x c++ "$tree/model/tests/native/probe.c" -x none
    mv sim fuzzer
    probe ASSERTS 'may crash'
    name="libFuzzer starts without a corpus $sanitizer"
    FENCEPOST_SCENARIO=s.fence ./fuzzer -seed=1 -runs=5000 >out 2>err
    complains 'violates assertion'
    for option in -seed=1 -rss_limit_mb=1000; do
        name="no thread of libFuzzer can hold a lock during a checkpoint, with $option $sanitizer"
        PROBE_COUNTS_THREADS=yes FENCEPOST_SCENARIO=s.fence ./fuzzer $option -runs=20 >out 2>err
        complains 'a fork of the only thread'
        holds_not err 'a fork beside another thread'
    done
    if [ -n "$sanitizer" ]; then
        probe NEEDS_MUCH 'may crash'
        name="libFuzzer's limit of memory applies to a single allocation"
        FENCEPOST_SCENARIO=s.fence ./fuzzer -seed=1 -rss_limit_mb=120 -runs=200 >out 2>err
        complains 'out-of-memory (malloc(136314880))'
    fi
    probe LEASES 'may crash'
    FENCEPOST_SCENARIO=s.fence FENCEPOST_SEEDS=corpus ./fuzzer >out 2>err
    build clang++ -g $sanitizer -x c++ "$tree/model/tests/native/probe.c" -x none
    while read -r death text <&3; do
        [ "$death$sanitizer" != LEAKS ] || continue
        if samples && [ -n "$sanitizer" ] && [ "$death" != LEAKS ] && [ "$death" != FREES_TWICE ]; then continue; fi
        probe "$death" 'may crash'
        check "$death with run $sanitizer" 1 run s.fence --only 'at 10ms: crash a for 10ms'
        turn=$((turn + 1))
        for way in 1 2 3; do
            if samples && [ $((turn % 3 + 1)) -ne $way ]; then continue; fi
            search $way
            leaves_no_process
            check "$name, replayed" 0 run found.fence
            says "$text"
        done
    done 3<<'END'
SEGFAULT a segmentation fault
RECURSES stack overflow
ASSERTS_LOCKED act != ASSERTS_LOCKED
FREES_TWICE double
EXITS it called exit()
EXITS_QUICKLY as _exit() does
KILLS_ITSELF a signal ended its process
THROWS 'std::runtime_error': bad log
LOOPS FENCEPOST_CALLBACK_SECONDS
BLOCKS it waits for a lock
SPINS at most 100000 calls
LIVELOCKS while no time passed
LEAKS it allocated in misbehave
END
    if [ -n "$sanitizer" ]; then
        name="a leak names no place if the sanitizer knows none"
        ASAN_OPTIONS=symbolize=0 ./sim run found.fence >out 2>err
        if grep -q 'it leaks memory that it allocated$' out; then good; else bad "it has other words"; fi
    fi
    # With this limit only the signal can end the callback. Status 137 means that it took over a second.
    for death in LOOPS BLOCKS; do
        probe $death 'may crash'
        echo 'at 10ms: crash a for 10ms' | cat s.fence - >crash.fence
        for command in 'sim run crash.fence' 'sim fuzz s.fence -j 1' 'sim fuzz s.fence -j 2' 'fuzzer corpus'; do
            name="Ctrl-C ends $command in $death $sanitizer"
            # shellcheck disable=SC2086 # a command with its arguments
            FENCEPOST_SCENARIO=s.fence FENCEPOST_CALLBACK_SECONDS=99 timeout -s INT -k 1 0.5 ./$command >out 2>err
            if [ $? -eq 124 ]; then good; else bad "it ended otherwise"; fi
            leaves_no_process
        done
    done
done

probe LOOPS 'case c violates assertion' 'at 10ms: crash a for 10ms'
mv s.fence hangs.fence
probe IS_SLOW 'case c holds' 'at 10ms: crash a for 10ms'
check "a hang in one case leaves the next its full time limit" 0 run hangs.fence s.fence

build cc "$tree/model/tests/native/probe.c"
probe SYNCS 'may crash'
name="ulimit -t ends a search, although its process keeps changing"
sh -c 'ulimit -t 1; ./sim fuzz s.fence -j 1 -n 100000000 -t 60s; echo "status $?"' >out 2>err
says 'status 137'
leaves_no_process

if ! samples; then
    probe NEEDS_MUCH 'at 10ms: crash a for 10ms' 'may pause b'
    check "much memory is no leak if it is freed" 0 fuzz s.fence -j 1 -n 20
    holds_not err leaks
    printf '%s\n' 'fencepost 2' 'node a' 'until 2s' 'a: native' 'at 1s: crash a for 10ms' >s.fence
    for slow in SLOW_START SLOW_TIMER; do
        build cc -DBESIDES=$slow "$tree/model/tests/native/hang.c"
        check "$slow is no hang, also after one" 0 shrink --json s.fence
        says '"faults":["at 1s: crash a'
    done
    build cc -DBESIDES=HANGS_IN_STOP "$tree/model/tests/native/hang.c"
    check "a hang in another callback is another failure" 0 explain --json s.fence
    says '"need":"needed"'
fi
conclude
