#!/bin/sh
# SPDX-License-Identifier: MIT
#
# `make bench-release` lists what has become slower, and fails. Two scripts stand in for the programs, and print their
# own cost, so that nothing here depends on speed.
. sim/tests/outside.sh

mkdir -p old/build old/scenarios/start new
printf 'case today violates at-end\ncase fenced holds\n' | tee old/scenarios/start/lock.fence >old/scenarios/start/queue.fence
program() { printf '#!/bin/sh\n%s\n' "$2" >"$1/fencepost" && chmod +x "$1/fencepost"; }
program old/build 'echo 10'

# bench NAME STATUS TEXT_OF_NEW_PROGRAM [VARIABLE=VALUE...]
bench() {
    name=$1 wanted=$2
    program new "$3"
    shift 3
    (cd "$tree" && env METER=env OLD="$work/old" BUILD="$work/new" ONLY= "$@" sh .make/bench_release.sh) >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got, not $wanted"; fi
}

bench "a little slower passes" 0 'echo 12.9'
says '6 passed, 0 failed'

bench "one slower command fails, and is named" 1 'case $* in fuzz*queue*"--case fenced"*) echo 13.1 ;; *) echo 5 ;; esac'
says 'FAIL  fuzz queue'
says '5 passed, 1 failed'

bench "one disturbed measurement is repeated" 0 "if [ -e '$work/seen' ]; then echo 10; else : >'$work/seen'; echo 50; fi"

bench "an error does not count as quick" 1 'echo 1; exit 2'
says 'FAIL  check lock ends with an error'

bench "comparing nothing does not pass" 2 'echo 10' ONLY=no-such-starter

bench "a clone without the release says what to do" 2 'echo 10' OLD= GIT_DIR="$work/none"
complains 'git fetch --unshallow'

conclude
