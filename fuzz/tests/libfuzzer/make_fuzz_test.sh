#!/bin/sh
# SPDX-License-Identifier: MIT
#
# make_fuzz_test.sh: `make fuzz SCENARIO=FILE` ends with a shrunk scenario, and shows a stack only for a crash.
# Slow: it builds the target for libFuzzer.
# shellcheck disable=SC2031 # steps.sh may change the PATH, but only the subshell that reads it needs that
. sim/tests/outside.sh

# fuzzes NAME STATUS VARIABLE=VALUE...: make would turn every status but 0 into 2, so this runs its script.
fuzzes() {
    name=$1 wanted=$2
    shift 2
    (cd "$tree" && env BUILD="$work/build" SCENARIO=fuzz/seeded/election.fence "$@" sh .make/fuzz.sh) >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got, not $wanted"; fi
}

# With MAKE=true, nothing is built.
mkdir -p given/fuzz/states
ln -s "$fencepost" given/fencepost
fuzzes "FIND without a scenario" 2 SCENARIO= FIND=split-brain
fuzzes "a wrong rule is refused before the long build" 2 MAKE=true BUILD="$work/given" FIND=split-brian
complains "did you mean 'split-brain'?"
says_not libFuzzer
fuzzes "a count that libFuzzer would take for 0 is refused" 2 RUNS=4294967296
complains 'RUNS can be at most 2147483647'
fuzzes "REDISCOVER without a scenario" 2 SCENARIO= REDISCOVER=all
fuzzes "a wrong REDISCOVER is refused" 2 MAKE=true BUILD="$work/given" REDISCOVER=yes
complains "takes 'kinds' or 'all', not 'yes'"
says_not libFuzzer
mkdir given/fuzz/schedule-election
echo 'my notes' >given/fuzz/schedule-election/finding.fence
fuzzes "so is a user's file in the place of the finding" 2 MAKE=true BUILD="$work/given"
complains 'finding.fence would be lost'
holds given/fuzz/schedule-election/finding.fence 'my notes'
rm given/fuzz/schedule-election/finding.fence

# Apple's clang knows C23 and compiles for libFuzzer, but lacks its library.
mkdir apple
# shellcheck disable=SC2016 # the script expands its own argument
printf '#!/bin/sh\n[ "$2" != -E ] || exit 0\necho "ld: library libclang_rt.fuzzer_osx.a not found" >&2\nexit 1\n' >apple/clang
chmod +x apple/clang
without_libfuzzer() { fuzzes "$@" MAKE=true BUILD="$work/given" PATH="$work/apple:$PATH" CC=; }
without_libfuzzer "without libFuzzer, a scenario fails" 3 CASE=raft
complains 'brew install llvm'
complains "make && $work/given/fencepost fuzz fuzz/seeded/election.fence"
says_not 'Nothing found'
without_libfuzzer "and so does the language" 3 SCENARIO=
complains 'lacks C23 or libFuzzer'
without_libfuzzer "a search that chooses a case names the others" 3 SCENARIO=scenarios/start/redis-lock.fence
says 'about the case fenced. The others: today restarted.'

starter=scenarios/start/election.fence
without_libfuzzer "the file's own run needs no libFuzzer" 1 SCENARIO=$starter CASE=today
says 'Add REDISCOVER=all'
without_libfuzzer "with FIND, that run is the finding" 1 SCENARIO=scenarios/start/heartbeat.fence CASE=today FIND=split-brain
says 'Add REDISCOVER=all'
says ': main and spare both led from'
printf 'fencepost 2\nscenario "Two leaders"\ncase both violates one-leader-per-term\nnode a b\na, b:\n  lead term 1\n  wait 1s\n' >both.fence
without_libfuzzer "REDISCOVER is not advised where it cannot help" 1 SCENARIO="$work/both.fence"
says 'Case both violates one-leader-per-term'
says_not 'Add REDISCOVER'

printf '#!/bin/sh\necho "    #0 0x1 in player_play"\necho "Test unit written to crash-1"\nexit 77\n' >given/fuzz/states/schedule_fuzzer
chmod +x given/fuzz/states/schedule_fuzzer
if ! (cd "$tree" && BUILD=$work/given && . .make/steps.sh && can clang -fsanitize=fuzzer-no-link,address); then
    skip "no clang with libFuzzer"
    conclude
    exit
fi
fuzzes "a crash shows its stack" 1 MAKE=true BUILD="$work/given" CASE=raft
says '#0 0x1 in player_play'
says 'FENCEPOST_CASE=raft'
cp "$tree/fuzz/seeded/election.fence" 'my election.fence'
fuzzes "the command that repeats a crash can be pasted" 1 MAKE=true BUILD="$work/given" CASE=raft SCENARIO="$work/my election.fence"
sed -n 's/^To see it again: //p' out >again
sh again >out 2>err
says '#0 0x1 in player_play'
printf '#!/bin/sh\nexec "%s" "$@"\n' "$(command -v clang)" >clang-99
printf '#!/bin/sh\necho "$@" >>"%s/made"\n' "$work" >records
chmod +x clang-99 records
fuzzes "CC is used if it is a clang" 1 MAKE="$work/records" BUILD="$work/given" CASE=raft CC="$work/clang-99" PATH="$work/apple:$PATH"
holds made "CC=$work/clang-99"
corpus=given/fuzz/schedule-election-raft/corpus
echo mine | tee $corpus/mine $corpus/../seeds/mine >$corpus/0123456789012345678901234567890123456789
fuzzes "and not if it is another compiler" 1 MAKE="$work/records" BUILD="$work/given" CASE=raft CC=gcc FRESH=yes
holds made 'CC=clang '
name="FRESH removes only libFuzzer's inputs"
is_not_there $corpus/0123456789012345678901234567890123456789
is_there $corpus/mine
is_there $corpus/../seeds/mine
printf '#!/bin/sh\ncase $* in *ENGINE_FROM=*) exit 2 ;; esac\n' >unlinkable
chmod +x unlinkable
fuzzes "objects that do not link are built again, apart" 1 MAKE="$work/unlinkable" BUILD="$work/given" CASE=raft
says 'cannot link the objects'
says 'The first build takes'

# The objects of the program under test. Their flags are not the default ones.
built=$(dirname "$fencepost")
mkdir build
(cd "$built" && find fencepost fencepost.o sim model scenarios fuzz reports -type f \
    \( -name '*.o' -o -name embedded.c -o -path fencepost \) ! -path '*/states/*' ! -path '*/sanitized/*' >"$work/objects" &&
    tar -cf - -T "$work/objects") | tar -xf - -C build
find build -type f -exec touch -r objects {} + # tar rounds times down, so an object could seem older than its source
echo 'another compiler' >build/flags
example=$(sed -n 's/^    make fuzz //p' "$tree/scenarios/manual/fuzzing.md")
# shellcheck disable=SC2086 # a list of variables
fuzzes "the manual's example finds the unsaved vote" 1 $example LDFLAGS=-L/opt/llvm/lib
holds build/fuzz/states/flags -L/opt/llvm/lib
says_not 'in an array of'
says 'both led in term'
says "Next: $work/build/fencepost explain "
says ' crashes'
holds_not build/fuzz/schedule-election-today-rediscover-all/finding.fence 'at 0s: cut n1 - n2'
says_not 'no fault besides'
says_not 'warning'
name="it links the objects that exist"
holds build/flags 'another compiler'
if [ -z "$(find build -name '*.o' -newer build/flags)" ]; then good; else bad "compiles objects"; fi

name="the target refuses a wrong FENCEPOST_REDISCOVER"
if FENCEPOST_REDISCOVER=yes build/fuzz/states/schedule_fuzzer -runs=1 >out 2>err; then bad "status 0"; else good; fi
complains "takes 'kinds' or 'all'"

# On an unknown system, the target has no way to give its counters to libFuzzer.
mkdir unknown
printf '#!/bin/sh\nexec "%s" -U__linux__ -U__FreeBSD__ -U__APPLE__ "$@"\n' "$(command -v clang)" >unknown/clang
chmod +x unknown/clang
if [ "$(uname -s)" = Linux ]; then
    rm build/fuzz/states/schedule_fuzzer
    fuzzes "a search without guidance says so" 0 PATH="$work/unknown:$PATH" CC= CASE=raft FIND=one-leader-per-term RUNS=200 FRESH=yes
    says 'nothing guides it'
    rm build/fuzz/states/schedule_fuzzer
fi
printf '%s\n' 'fencepost 2' 'case c without durable-grant' 'lock l central ttl 10s' 'node a b' 'a, b:' '  acquire l' \
    '  work 3s' '  release l' 'at 1s: pause a for 20s..21s' >seeded.fence
fuzzes "the overlap of the file's seed does not hide a double grant" 1 SCENARIO="$work/seeded.fence" FIND=split-brain
says 'violates single-grant'
printf '%s\n' 'fencepost 2' 'store db' 'node a' 'a: write db/x 1' 'sometimes: expect a is up and not a is up' >never.fence
fuzzes "it does not pass what was not judged" 4 SCENARIO="$work/never.fence" RUNS=20
says 'not judged in full: no run made the'
fuzzes "an open question does not pass" 4 SCENARIO=fuzz/tests/passing/transfer-half-done.fence RUNS=20
says 'some runs leave work half done'
fuzzes "nor does harm that breaks no rule about data" 1 SCENARIO=fuzz/tests/passing/two-workers-at-once.fence RUNS=20
if samples; then
    conclude
    exit
fi

for bug in unsaved-vote unsaved-term old-vote who-answers counted-twice half; do
    fuzzes "libFuzzer finds the bug $bug" 1 CASE=$bug FIND=split-brain RUNS=500000
    says "violates one-leader-per-term"
    says 'both led in term'
    says_not 'deadly signal'
done
fuzzes "a correct election has two leaders, in different terms" 1 CASE=raft FIND=single-holder RUNS=2000
says 'no data was harmed'
fuzzes "but no split-brain" 0 CASE=raft FIND=split-brain RUNS=2000
says_not 'Fuzzing '
says 'Nothing found'

conclude
