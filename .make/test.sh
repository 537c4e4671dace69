#!/bin/sh
# make test: the tests that need no more than a C compiler, and more where there is more. Each core takes the next one.
#
#   PART=plain       the default, about as long as the build: unit tests, the library, and the program from outside
#   PART=slow        each SLOW_TEST, each *_test.sh with a line "# Slow: why." or "# Nightly: why.", and each story
#                    with "#> slow" or "#> nightly"
#   PART=sanitized   the unit tests, the library and generated designs under sanitizers
#   PART=all         these three
#   PART=quick       make check
#
# With FENCEPOST_SHALLOW=yes, nightly tests are left out, tests that repeat one check many times take a sample, and
# neither a SLOW_TEST nor a fuzz driver runs under sanitizers.
# CI_PART=NAME takes only the slow tests with a line "# Part of CI: NAME", and CI_PART=none only those without one.
# It prints failures and a summary. With V=1, and in CI, it also prints each job that passes, with its time.
# LEAVE_OUT is a regular expression for jobs that are not to run, and TAKE for the only ones that are.
# TEST_WRAPPER is a command that runs each script and each folder of unit tests. CI sets its time limit with it.
# test.sh JOB runs one line of a list below.
. .make/steps.sh

fencepost=$BUILD/fencepost
asan=$BUILD/asan

# The second run must repeat the first one. Not even another locale, time zone or environment may change a byte.
library() {
    sh .make/golden.sh compare "$fencepost" || return
    env -i LC_ALL=C.UTF-8 TZ=Asia/Kathmandu HOME=/nowhere "$fencepost" run --json scenarios >"$BUILD/log/second.json" ||
        { "$fencepost" run scenarios; return 1; } # which names the cases that are not as expected
    cmp "$BUILD/golden/run.json" "$BUILD/log/second.json"
}

# As make portable has it from other builds: the golden digests, and the same outputs as of the plain build.
sanitized_outputs() {
    BUILD=$asan sh .make/golden.sh digests "$asan/fencepost" >"$asan/digests" &&
        diff scenarios/golden.digests "$asan/digests" &&
        sh .make/outputs.sh "$BUILD/outputs" "$fencepost" >"$BUILD/log/outputs.sums" &&
        sh .make/outputs.sh "$asan/outputs" "$asan/fencepost" >"$BUILD/log/outputs_asan.sums" &&
        diff "$BUILD/log/outputs.sums" "$BUILD/log/outputs_asan.sums"
}

drivers() { # FOLDER of a build
    for target in fuzz/libfuzzer/*_fuzz.c; do
        name=$(basename "$target" _fuzz.c)
        [ "$1" = "$asan" ] || $MAKE -s SAY=@ "$1/${name}_driver" || return
        sh .make/fuzz_seeds.sh "$name" "$BUILD/log/first-inputs-$name" &&
            "$1/${name}_driver" "$BUILD/log/first-inputs-$name/seeds" || return
    done
}

# A test may run `make check` itself, on a PATH without the wrapper.
wrapped() { ${TEST_WRAPPER:-} env TEST_WRAPPER= "$@"; }

run_job() {
    case $1 in
    unit:*) step "unit tests of ${1#*:}" wrapped "$BUILD/tests" --plain "${1#*:}"/*_test.c ;;
    slow:*) step "slow unit tests of ${1#*:}" wrapped "$BUILD/tests" --slow "${1#*:}"/*_test.c ;;
    asan:*) step "unit tests of ${1#*:}, sanitized" wrapped "$asan/tests" ${FENCEPOST_SHALLOW:+--plain} "${1#*:}"/*_test.c ;;
    stories:*) step "stories of ${1#*:}" wrapped FENCEPOST="$fencepost" "$BUILD/stories" --plain "${1#*:}" ;;
    slow-stories:*) step "slow stories of ${1#*:}" wrapped FENCEPOST="$fencepost" "$BUILD/stories" --slow "${1#*:}" ;;
    library) step "the library: as expected, with its golden digests and traces, and twice the same" library ;;
    asan-library) step "the library, sanitized" "$asan/fencepost" run scenarios ;;
    asan-outputs) step "digests, pages, exports and findings, sanitized" sanitized_outputs ;;
    asan-generated)
        step "generated designs, sanitized" wrapped FENCEPOST="$asan/fencepost" sh fuzz/tests/generated/sanitized.sh
        ;;
    asan-drivers) step "fuzz drivers over their first inputs" drivers "$asan" ;;
    drivers) step "fuzz drivers over their first inputs" drivers "$BUILD" ;;
    *) step "$1" wrapped FENCEPOST="$fencepost" sh "$1" ;;
    esac
}

if [ $# -gt 0 ]; then
    said=$(run_job "$1" && echo "$1 $passed $failed $skipped" >>"$TALLY")
    progress
    # The reasons for skipped checks go to a file.
    printf '%s\n' "$said" | awk -v to="$TALLY.skipped" -v shows_all="${V:-}${CI:-}" '
        NR > 1 && /^ *skipped/ { print >>to; next }
        shows_all || NR > 1 || /^FAIL/'
    ended=$(($(wc -l <"$TALLY"))) all=$(($(wc -l <"$TALLY.jobs")))
    progress "tested $ended of $all files and folders"
    [ -t 2 ] || [ -n "${V:-}${CI:-}" ] || [ $((ended % 25)) -ne 0 ] || echo "tested $ended of $all files and folders"
    exit 0
fi

# --- the lists. Scripts come first: they take longest, and no core should be idle at the end ---

tests() { find fuzz reports scenarios model sim -name "$1" | LC_ALL=C sort; }
rooms() { sed "s|/[^/]*\$||; s|^|$1:|" | LC_ALL=C sort -u; } # KIND: a job for each folder of the files that it reads

# stories --plain|--slow: a job for each .stories file, and for each folder of .fence files, that has such stories.
stories() { "$BUILD/stories" --list "$1" .stories .fence | sed 's|:.*||; s|[^/]*\.fence$||' | uniq; }

# scripts TIERS: the scripts whose tier matches this regular expression, and that are of $CI_PART.
scripts() {
    tests '*_test.sh' | while read -r script; do
        awk -v tiers="^($1)\$" -v wanted="${CI_PART:-}" '
            BEGIN { tier = "Quick"; part = "none" }
            /^# (Slow|Nightly): / { tier = substr($2, 1, length($2) - 1) }
            /^# Part of CI: / { part = $NF }
            END { if (tier ~ tiers && (wanted == "" || wanted == part)) print FILENAME }' "$script"
    done
}

list_plain() {
    scripts Quick
    stories --plain | sed 's/^/stories:/'
    tests '*_test.c' | rooms unit
    echo library
}

list_slow() {
    if [ -n "${FENCEPOST_SHALLOW:-}" ]; then scripts Slow; else scripts 'Slow|Nightly'; fi
    [ "${CI_PART:-none}" = none ] || return 0
    stories --slow | sed 's/^/slow-stories:/'
    tests '*_test.c' | xargs grep -l '^SLOW_TEST(' | rooms slow
}

list_quick() {
    printf '%s\n' library scenarios/tests/released_test.sh stories:scenarios/tests/stories/verdicts.stories \
        stories:scenarios/tests/stories/transactions.stories \
        reports/tests/site/grade_test.sh reports/tests/site/report_test.sh
}

list_sanitized() {
    [ -n "$sanitizer" ] || { echo drivers && return; }
    tests '*_test.c' | rooms asan
    printf '%s\n' asan-library asan-outputs asan-generated
    if [ -n "${FENCEPOST_SHALLOW:-}" ]; then echo drivers; else echo asan-drivers; fi
}

# With the first compiler here that has the runtime of the sanitizers. -O1 would take nearly twice as long to compile.
build_sanitized() {
    for sanitizer in "${CC:-cc}" gcc clang ''; do
        # shellcheck disable=SC2086 # a list of flags
        [ -z "$sanitizer" ] || ! can "$sanitizer" $SANITIZE || break
    done
    [ -n "$sanitizer" ] || { echo "skipped: no compiler here has the runtime of the sanitizers" && return 77; }
    calls=--param=asan-instrumentation-with-call-threshold=0 # gcc compiles calls sooner than inline checks
    { [ -n "${FENCEPOST_SHALLOW:-}" ] && can "$sanitizer" -Werror $calls; } || calls=
    $MAKE -s -j"$JOBS" SAY=@ BUILD="$asan" CC="$sanitizer" CFLAGS="-Og $SANITIZE $calls" COLDEST_CFLAGS=-O0 LDFLAGS= \
        "$asan/fencepost" "$asan/tests" drivers
}

parts=${PART:-plain}
case $parts in
all) parts='plain slow sanitized' ;;
plain | slow | sanitized | quick) ;;
*) echo "PART is plain, slow, sanitized, all or quick, not '$PART'" >&2 && exit 2 ;;
esac
export TALLY="$BUILD/log/test-${PART:-plain}${TAKE:+-$$}${CI_PART:+-$$}" BUILD
mkdir -p "$BUILD/log"
rm -f "$TALLY.skipped"
: >"$TALLY"
case $parts in *sanitized) step "build with address and undefined sanitizers" build_sanitized ;; esac
for part in $parts; do "list_$part"; done | grep -Ev "${LEAVE_OUT:-^$}" | grep -E "${TAKE:-.}" >"$TALLY.jobs" ||
    { echo "no test is left to run" >&2 && exit 2; }
unset TAKE CI_PART # a test may run `make check` itself
xargs -n 1 -P "$JOBS" sh "$0" <"$TALLY.jobs"
progress

where=
while read -r job p f s; do
    passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
    [ "$s" -eq 0 ] || where="$where${where:+, }${job#*:}"
done <"$TALLY"
lost=$(($(wc -l <"$TALLY.jobs") - $(wc -l <"$TALLY")))
[ $lost -eq 0 ] || { echo "FAIL  $lost tests did not end" && failed=$((failed + lost)); }

left=${where:+"$skipped checks in $where ($TALLY.skipped says why)"}
[ "$parts" != plain ] || left="$left${left:+; }slow tests and sanitizers (make test PART=all)"
[ -z "$left" ] || echo "Skipped: $left."
finish
