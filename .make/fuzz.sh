#!/bin/sh
# make fuzz: a libFuzzer target over so many inputs. Without TARGET and SCENARIO, it shows how libFuzzer finds the
# split-brain of the starter `election`, and then fuzzes the parser for five seconds; with RUNS, under sanitizers.
# From the environment:
#
#   TARGET     language, or schedule (when there is a SCENARIO; any fuzz/libfuzzer/TARGET_fuzz.c)
#   SCENARIO   the file that `schedule` plays
#   CASE       its case; else the first that predicts `holds`, or the first
#   FIND       what --find takes: harm, which is the form for CI, or a rule. Commas separate several
#   REDISCOVER what --rediscover takes: all, or kinds. The file's own faults are removed, and must be found again
#   RUNS SEED  how many inputs, beginning with which random number: the same two, and the same corpus, are the same run
#   FLAVOUR    sanitized: all instrumented, with address and undefined sanitizers; states: the target's own files alone
#              instrumented, so that the simulator runs at its own speed and only what the target marks guides the
#              search; parser: only scenarios/src/language instrumented, without sanitizers.
#              `language` is sanitized unless told otherwise, any other target the other way round
#   FRESH      yes: without what earlier runs kept
#   CC         the clang to use, if it is one; else the clang on the PATH
#   V          1: also prints the finding's whole scenario, and what the target says of itself
#
# Status 0: nothing found; 1: a finding, as a shrunk scenario, or a crash, with its stack; 2: bad use;
# 3: it cannot fuzz, because libFuzzer is missing or the build fails; 4: a question is open, or something was not judged.
. .make/steps.sh
. .make/libfuzzer.sh
. .make/own_files.sh

is_chosen=${TARGET:-}${SCENARIO:-} is_brief='' conclusion=
[ -n "$is_chosen${RUNS:-}${FLAVOUR:-}" ] || is_brief=yes FLAVOUR=parser FRESH=yes
TARGET=${TARGET:-$([ -n "${SCENARIO:-}" ] && echo schedule || echo language)}
RUNS=${RUNS:-100000} SEED=${SEED:-1}
FLAVOUR=${FLAVOUR:-$([ "$TARGET" = language ] && echo sanitized || echo states)}

bad_use() { echo "make fuzz: $*" >&2; exit 2; }
[ -f "fuzz/libfuzzer/${TARGET}_fuzz.c" ] || bad_use "there is no target '$TARGET': no fuzz/libfuzzer/${TARGET}_fuzz.c"
case $RUNS$SEED in *[!0-9]*) bad_use "RUNS and SEED are numbers of digits only, such as 100000, not '$RUNS' and '$SEED'" ;; esac
# libFuzzer reads both into 32 bits, and would silently take 4294967296 for 0.
at_most() { awk -v n="$2" -v most="$3" 'BEGIN { exit n + 0 > most + 0 }' || bad_use "$1 can be at most $3, not $2"; }
at_most RUNS "$RUNS" 2147483647
at_most SEED "$SEED" 4294967295
case $FLAVOUR in sanitized | states | parser) ;; *) bad_use "FLAVOUR is 'sanitized', 'states' or 'parser', not '$FLAVOUR'" ;; esac
FENCEPOST_REDISCOVER=${REDISCOVER:-${FENCEPOST_REDISCOVER:-}}
work=$BUILD/fuzz/$TARGET
[ "$FLAVOUR" != parser ] || work=$work-parser # the corpus of a long run would take long to read
if [ -n "${SCENARIO:-}" ]; then
    [ -r "$SCENARIO" ] && [ -f "$SCENARIO" ] || bad_use "cannot read the scenario '$SCENARIO'"
    case $SCENARIO in /*) FENCEPOST_SCENARIO=$SCENARIO ;; *) FENCEPOST_SCENARIO=$PWD/$SCENARIO ;; esac
    export FENCEPOST_SCENARIO
    work=$work-$(basename "$SCENARIO" .fence)${CASE:+-$CASE}${FENCEPOST_REDISCOVER:+-rediscover-$FENCEPOST_REDISCOVER}
elif [ -n "${FIND:-}${CASE:-}${REDISCOVER:-}" ]; then
    bad_use "FIND, CASE and REDISCOVER need SCENARIO=FILE"
fi
FENCEPOST_CASE=${CASE:-${FENCEPOST_CASE:-}}
FENCEPOST_FIND=$(echo "${FIND:-${FENCEPOST_FIND:-}}" | tr -s ', ' ,,)
export FENCEPOST_CASE FENCEPOST_FIND FENCEPOST_REDISCOVER

# One line on a terminal, which the next one replaces. Without words, it is erased.
status_line() { [ ! -t 2 ] || [ "${TERM:-dumb}" = dumb ] || printf '\r\033[K%.79s' "$*" >&2; }

# fencepost COMMAND ARGUMENT...: with the options that stand for the target's environment.
fencepost() {
    for rule in $(echo "$FENCEPOST_FIND" | tr , ' '); do set -- "$@" --find "$rule"; done
    for safeguard in $(echo "${FENCEPOST_WITHOUT:-}" | tr , ' '); do set -- "$@" --without "$safeguard"; done
    "$BUILD/fencepost" "$@" ${FENCEPOST_CASE:+--case "$FENCEPOST_CASE"} \
        ${FENCEPOST_REDISCOVER:+--rediscover "$FENCEPOST_REDISCOVER"}
}

# A program that is up to date stays as it is, whichever compiler and flags made it.
build_program() {
    if [ -f "$BUILD/flags" ] && $MAKE -q -o "$BUILD/flags" BUILD="$BUILD" "$BUILD/fencepost" >/dev/null 2>&1; then return; fi
    make_with_progress -j"$JOBS" BUILD="$BUILD" "$BUILD/fencepost" || exit 3
}

# The program explains a mistake better than the target does. This sets $broken to the rule that the file's own run
# breaks, if there is one, and $FENCEPOST_CASE to the case that the target would choose.
ask_program() {
    answer=$(fencepost fuzz "$SCENARIO" -n 1 -j 1 --steps 1 --json 2>&1)
    case $?:$answer in
    2:*'each case predicts harm'*)
        FENCEPOST_CASE=$("$BUILD/fencepost" run --json "$SCENARIO" | first_value case)
        [ -n "$FENCEPOST_CASE" ] || exit 2
        ask_program
        ;;
    [014]:*)
        if [ -z "$FENCEPOST_CASE" ]; then # without --case, a case that predicts a violation is only searched for harm
            FENCEPOST_CASE=$(printf '%s\n' "$answer" | first_value case)
            [ -z "$FENCEPOST_CASE" ] || { ask_program && return; }
        fi
        broken=$(printf '%s\n' "$answer" | first_value calm)
        failing_seed=$(printf '%s\n' "$answer" | grep '^{' | sed -n '1s/.*"run_seed":\([0-9]*\).*/\1/p')
        ;;
    *)
        fencepost fuzz "$SCENARIO" -n 1 -j 1 --steps 1 >/dev/null # again, in words for people
        exit $?
        ;;
    esac
}

# first_value KEY: the first text with that key in the first line of JSON.
first_value() { grep '^{' | sed -n 1p | grep -o "\"$1\":\"[^\"]*" | sed -n '1s/.*"//p'; }

explain_own_run() {
    echo "Case $FENCEPOST_CASE violates $broken before libFuzzer adds a fault, so there is nothing to search for."
    if [ -z "$FENCEPOST_REDISCOVER" ] && [ -z "$(FENCEPOST_REDISCOVER=all && ask_program && echo "$broken")" ]; then
        echo "Add REDISCOVER=all to remove the file's own faults, and let libFuzzer find some."
    else
        echo "It does so even with REDISCOVER=all, which removes the file's own faults."
    fi
}

# make_fuzzer VARIABLE=VALUE...
make_fuzzer() {
    make_with_progress -j"$JOBS" BUILD="$BUILD/fuzz/$FLAVOUR" CC="$clang" COLDEST_CFLAGS=-O0 LDFLAGS="${LDFLAGS:-}" \
        "$@" "$fuzzer"
}

build_fuzzer() {
    fuzzer=$BUILD/fuzz/$FLAVOUR/${TARGET}_fuzzer
    if [ "$FLAVOUR" = sanitized ]; then
        need_libfuzzer fuzzer,address,undefined
        set -- CFLAGS="$FUZZED_SANITIZED" FUZZ_CFLAGS=
    elif [ "$FLAVOUR" = parser ]; then
        need_libfuzzer fuzzer
        build_program
        set -- CFLAGS="-O0 $FUZZED" FUZZ_CFLAGS= INSTRUMENTED=scenarios/src/language
    else
        need_libfuzzer fuzzer
        set -- CFLAGS='-O2 -g' COLD_CFLAGS=-O1 FUZZ_CFLAGS="$FUZZED"
    fi
    if [ "$FLAVOUR" = parser ] || { [ "$FLAVOUR" = states ] && [ -n "${SCENARIO:-}" ]; }; then
        status_line "Building $fuzzer"
        make_fuzzer "$@" ENGINE_FROM="$BUILD" >"$BUILD/log/link_fuzzer" 2>&1 && status_line && return
        status_line
        # This happens if they were made with a sanitizer, say, or with gcc's -flto.
        echo "$clang cannot link the objects in $BUILD. The reason is in $BUILD/log/link_fuzzer."
    fi
    echo "Building $fuzzer with $clang and libFuzzer. The first build takes a minute or two."
    make_fuzzer "$@" || exit 3
}

# Does its work once, before the first search.
prepare() {
    [ -z "$fuzzer" ] || return 0
    build_fuzzer
    [ "${FRESH:-}" != yes ] || remove_inputs "$work/corpus"
    mkdir -p "$work/corpus" "$work/found"
    BUILD="$BUILD/fuzz/seeds" CFLAGS=-O0 sh .make/fuzz_seeds.sh "$TARGET" "$work" || exit 3
    if [ -n "$is_brief" ]; then # reading all seeds would leave no time to mutate any
        fuzz_inputs "$work/seeds" | LC_ALL=C sort | awk 'NR % 10' | with_each rm -f
    fi
    [ -z "${V:-}" ] || echo "Fuzzing ${SCENARIO:-$TARGET}${FENCEPOST_CASE:+, case $FENCEPOST_CASE}${FENCEPOST_FIND:+, for $FENCEPOST_FIND}: up to $RUNS inputs from seed $SEED."
    [ -z "${V:-}" ] || echo "The flavour is $FLAVOUR, and libFuzzer's log is $work/log."
}

# What clusters are told, too: "name = value" below [libfuzzer].
options=
[ ! -f "fuzz/oss-fuzz/$TARGET.options" ] ||
    options=$(sed -n 's/^\([a-z_]*\) *= *\([^ ]*\)$/-\1=\2/p' "fuzz/oss-fuzz/$TARGET.options" | grep -v '^-dict=')
[ -z "$is_brief" ] || options="$options -max_total_time=4" # it stops once that second is over
# A small quarantine: memory that was used before is in the cache. A reload would look at the clock.
export ASAN_OPTIONS=quarantine_size_mb=16:$ASAN_OPTIONS

# Copies libFuzzer's output to the log. It reports its count at each power of two, and with each input that it keeps.
log_and_show_progress() {
    tee "$work/log" | while read -r count event rest; do
        [ "$count" != "$TARGET:" ] || status_line
        case $count:$event in
        \#*:pulse | \#*:NEW | \#*:REDUCE) status_line "Fuzzing ${SCENARIO:-the parser}: ${count#?} inputs" ;;
        "$TARGET::case") [ -z "${V:-}" ] && [ "${rest#*candidate faults}" != "$rest" ] || echo "$count $event $rest" ;;
        language::[0-9]*) [ -n "$is_brief" ] || echo "$count $event $rest" ;;
        "$TARGET::"*) echo "$count $event $rest" ;;
        esac
    done
}

# Succeeds if it finds a schedule that breaks a rule, and leaves the name of that input in $input. A crash ends the script.
search() {
    prepare
    {
        "$fuzzer" -runs="$RUNS" -seed="$SEED" -reload=0 -print_final_stats=1 $options -dict="$work/$TARGET.dict" \
            -artifact_prefix="$work/found/" "$work/corpus" "$work/seeds" 2>&1
        echo $? >"$work/status"
    } | log_and_show_progress
    status_line
    played=$(sed -n 's/^stat::number_of_executed_units: *//p' "$work/log")
    input=$(sed -n 's/.*Test unit written to //p' "$work/log" | tail -n 1)
    case $(cat "$work/status"):$input in
    0:*) return 1 ;;
    3:) # The target has said why it cannot start.
        grep -aq 'nothing needs to go wrong' "$work/log" && exit 1
        exit 2
        ;;
    esac
    if [ -n "${SCENARIO:-}" ] && grep -aq '^# end of the finding' "$work/log"; then
        [ -z "${V:-}" ] || echo "Found after $played inputs: $input"
        return 0
    fi
    tail -n 60 "$work/log"
    printf 'To see it again: '
    env | grep -E '^FENCEPOST_(SCENARIO|CASE|FIND|REDISCOVER|WITHOUT)=.' | while IFS= read -r setting; do
        printf '%s=%s ' "${setting%%=*}" "$(shell_word "${setting#*=}")"
    done
    printf '%s %s\n' "$fuzzer" "$(shell_word "$input")"
    exit 1
}

# shrink NAME: writes $input as the scenario NAME.fence, and what it breaks as NAME.txt.
shrink() {
    COLUMNS=${COLUMNS:-80} fencepost shrink ${V:+-v} "$SCENARIO" "$input" -o "$work/$1.fence" 2>"$work/$1.txt" || { cat "$work/$1.txt" >&2; exit 1; }
}

# The program checks the file of -o before it reads its scenario. So it can say before the search that one is the user's.
check_outputs() {
    for output in "$work/finding.fence" "$work/harm.fence"; do
        if "$BUILD/fencepost" shrink -o "$output" /dev/null 2>&1 | grep -q 'would be lost'; then would_lose "$output" BUILD; fi
    done
}

# tells NAME PATTERN: wherever the lines of that answer wrap.
tells() { tr '\n' ' ' <"$work/$1.txt" | grep -Eq "(SPLIT-BRAIN|Overlap in)$2"; }

# The program's advice, in the words of make.
in_words_of_make() { with_program_path | sed -e '/`--find [a-z-]* --find/s/ --find /,/g' -e 's/`--find \([a-z,-]*\)`/`FIND=\1`/g'; }

# The target has said why a search without a finding does not pass.
end_unless_passed() {
    if grep -aq '^schedule: not as expected' "$work/log"; then
        status=1
    elif grep -aq '^schedule: not judged in full' "$work/log"; then
        status=4
    else
        return 0
    fi
    echo "But it does not pass, for the reason above. \`$BUILD/fencepost fuzz\` of the same file says what to do."
    exit $status
}

name_other_cases() {
    others=$("$BUILD/fencepost" run --json "$SCENARIO" 2>/dev/null | grep -o '{"case":"[^"]*' | sed 's/.*"//' |
        grep -vxF -e "$FENCEPOST_CASE" | tr '\n' ' ')
    [ -z "$others" ] || echo "No CASE was given, so this is about the case $FENCEPOST_CASE. The others: ${others% }."
}

# This finding is expected, so only the parser decides between the statuses 0 and 1.
show_election() {
    printf 'libFuzzer searches an election in which a node does not save its vote.\n\n'
    set -- SCENARIO=scenarios/start/election.fence CASE=today REDISCOVER=all
    finding=$BUILD/fuzz/schedule-election-today-rediscover-all/finding.txt
    rm -f "$finding"
    env "$@" TARGET= FLAVOUR= RUNS= SEED= FRESH=yes sh .make/fuzz.sh
    status=$?
    if grep -qs '^SPLIT-BRAIN' "$finding"; then
        printf '\nFor a file of your own, change this line:\n  make fuzz %s\n' "$*"
        conclusion='libFuzzer found the split-brain in the election, as expected.'
    elif [ $status -eq 0 ]; then
        conclusion='libFuzzer missed the split-brain in the election. That is NOT as expected.'
    else
        exit $status
    fi
}

if [ -z "$is_chosen" ]; then
    show_election
    echo
fi
fuzzer= broken= failing_seed=
if [ -n "${SCENARIO:-}" ]; then
    given_case=$FENCEPOST_CASE
    build_program
    check_outputs
    ask_program
    [ -n "$given_case" ] || name_other_cases
fi
if [ -n "$broken" ]; then
    explain_own_run
    [ -n "$FENCEPOST_FIND" ] || exit 1
    echo "The finding below is that run, unless further faults give a more serious one."
    # As with --find, the file's own run is the finding. Its input is the empty one.
    input=$work/found/empty
    mkdir -p "$work/found" && : >"$input"
elif [ -n "$failing_seed" ]; then
    echo "The file's own run fails with seed $failing_seed, so libFuzzer is not needed."
    mkdir -p "$work"
    fencepost fuzz "$SCENARIO" -o "$work/finding.fence" >"$work/finding.txt" 2>&1
    status=$?
    in_words_of_make <"$work/finding.txt"
    exit $status
elif ! search; then
    [ "$TARGET" = language ] && subject=" to Fencepost's parser" || subject=
    echo "Nothing found in ${played:-$RUNS} inputs$subject. A sample is no proof."
    end_unless_passed
    [ -n "$is_brief" ] || echo "Next: raise RUNS, to go on from $work/corpus."
    [ -z "$conclusion" ] || echo "$conclusion"
    exit 0
fi
shown=finding
shrink finding
if tells finding '.* both led .*no data was harmed'; then
    echo "Two nodes led at once, but harmed no data. Looking for a split-brain that does harm."
    FENCEPOST_FIND=
    if search && shrink harm; then
        if tells harm ''; then
            shown=harm
        else
            echo "$work/harm.fence has a failure that is no split-brain."
        fi
    fi
fi
[ -z "${V:-}" ] || { cat "$work/$shown.fence" && echo; }
in_words_of_make <"$work/$shown.txt"
exit 1
