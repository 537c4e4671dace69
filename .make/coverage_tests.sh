#!/bin/sh
# make coverage-tests: lines and branches of sim/ and model/ that the tests and the library reach, by lcov; pages in
# build/coverage/tests. Assertions are left out: their second branch is a bug. NEVER() is a constant in this build.
# shellcheck disable=SC2086 # lists of options and files
. .make/steps.sh
. .make/own_files.sh

LINES_MIN=${LINES_MIN:-95}
BRANCHES_MIN=${BRANCHES_MIN:-90}

{ have lcov && have genhtml; } || { echo "skipped: no lcov here (make deps FOR=coverage)"; exit 0; }
find_gcov || { echo "skipped: no gcc that counts here"; exit 0; }

dir=$BUILD/cover
info=$BUILD/coverage.info
may_replace "$info" BUILD
echo '1 of 4: a build that counts lines' >&2
build_counted REST="$BUILD" "$dir/mixed_fencepost" "$dir/mixed_tests" || exit 1
find "$dir" -name '*.gcda' -exec rm -f {} +
echo '2 of 4: the unit tests' >&2
# A unit test that fails is make test's to report; what it reached counts.
# The other tests of searches and reports are slow in this build, and the bounds have to hold without them.
# Three slow tests of the language reach nothing in sim/ and model/ that the others do not.
language=$(find scenarios -name '*_test.c' | grep -Ev '^scenarios/tests/language/(found|fault_text|problem)_test')
"$dir/mixed_tests" sim/ model/ $language fuzz/tests/safeguards/protocol \
    fuzz/tests/schedules/player fuzz/tests/small fuzz/tests/early_end \
    'a leader that repeats' 'in every round that differs' 'a sleeping candidate' >"$dir/tests.log" 2>&1 || grep '^FAIL' "$dir/tests.log"
echo '3 of 4: the stories and the library' >&2
FENCEPOST_FAST=$(cd "$BUILD" && pwd)/fencepost
export FENCEPOST_FAST
FENCEPOST=$dir/mixed_fencepost "$BUILD/stories" model/tests/ scenarios/tests/ >"$dir/run.log" || { cat "$dir/run.log" && exit 1; }
for name in restore stuck_locks stories/suspensions stories/deadlock own_rules job_protocols; do
    echo "  $name" >&2
    FENCEPOST=$dir/mixed_fencepost sh "scenarios/tests/${name}_test.sh" >"$dir/run.log" || { cat "$dir/run.log" && exit 1; }
done
for script in model/tests/clients/*_test.sh model/tests/queries/*_test.sh model/tests/rules/*_test.sh model/tests/replicas/*_test.sh \
    reports/tests/check/requirements_test.sh reports/tests/check/depth_test.sh reports/tests/check/judged_test.sh \
    reports/tests/check/edits_test.sh fuzz/tests/deep/lasting_faults_test.sh fuzz/tests/excuses_test.sh fuzz/tests/judged_test.sh \
    fuzz/tests/search/assumptions_test.sh fuzz/tests/search/policy_test.sh reports/tests/misread/misread_test.sh \
    scenarios/tests/language/random_test.sh reports/tests/page/knowledge_test.sh \
    reports/tests/explain/explain_nodes_test.sh reports/tests/explain/explain_replicas_test.sh; do
    FENCEPOST=$dir/mixed_fencepost sh "$script" | grep '^FAIL'
done
for story in fuzz/stories/*-job-is-done.fence fuzz/stories/rule-watches-* fuzz/stories/sound-range-*; do
    "$dir/mixed_fencepost" exhaust --faults 1 "$story" >"$dir/run.log" 2>&1 || [ $? -eq 1 ] || tail -n 1 "$dir/run.log"
done
# These two reach the search that skips idle polls. `check` searches in child processes and kills them, which loses
# their counts. With no descriptors left for a pipe, it searches in its own process.
{ cat reports/tests/check/polls/queue.fence && echo 'may crash w1 w2 w3'; } >"$dir/polls.fence"
for design in "$dir/polls.fence" reports/tests/check/polls/ttl-key-grace.fence; do
    # shellcheck disable=SC3045 # dash, bash and the BSD shells all have -n
    (ulimit -n 4 && exec "$dir/mixed_fencepost" check "$design" --work 3% -j 1) >"$dir/run.log" 2>&1 3>&- ||
        [ $? -eq 1 ] || tail -n 1 "$dir/run.log"
done
"$dir/mixed_fencepost" run scenarios >"$dir/run.log" 2>&1 || tail -n 1 "$dir/run.log"

echo '4 of 4: lcov' >&2
# lcov 2 gave the same settings new names, and is stricter about what it does not know.
case $(lcov --version) in
*" 1."*) rc='--rc lcov_branch_coverage=1 --rc lcov_excl_br_line=ASSERT\(|NEVER\(' ;;
*) rc='--rc branch_coverage=1 --rc lcov_excl_br_line=ASSERT\(|NEVER\( --ignore-errors unused,mismatch,negative,inconsistent' ;;
esac
quiet() { "$@" >"$dir/lcov.log" 2>&1 || { cat "$dir/lcov.log"; exit 1; }; }
quiet lcov -q $rc --gcov-tool "$gcov" --capture --directory "$dir/sim" --directory "$dir/model" --base-directory . --no-external \
    --output-file "$info.all"
quiet lcov -q $rc --extract "$info.all" "$PWD/sim/*" "$PWD/model/*" --output-file "$info.rooms"
quiet lcov -q $rc --remove "$info.rooms" '*_test.c' '*/sim/tests/test.c' '*/sim/tests/toy.h' '*/sim/bench*' '*/sim/real/*' \
    --output-file "$info"
export SOURCE_DATE_EPOCH=0 PERL_HASH_SEED=0 PERL_PERTURB_KEYS=0 # the same bytes each time
[ -n "${FENCEPOST_SHALLOW:-}" ] || quiet genhtml -q $rc --branch-coverage --output-directory "$BUILD/coverage/tests" "$info"

# Per file, from the tracefile itself, the same whatever the version of lcov prints.
awk -F: -v lines_min="$LINES_MIN" -v branches_min="$BRANCHES_MIN" '
function permille(hit, found) { return found ? int(hit * 1000 / found) : 1000 }
function row(name, lh, lf, bh, bf) {
    printf "%-40s lines %5d of %5d  %5.1f %%   branches %5d of %5d  %5.1f %%\n", name,
        lh, lf, permille(lh, lf) / 10, bh, bf, permille(bh, bf) / 10
}
$1 == "SF" { file = $2; sub(/.*\/sim\//, "sim/", file); sub(/.*\/model\//, "model/", file) }
$1 == "LF" { lf = $2 } $1 == "LH" { lh = $2 } $1 == "BRF" { bf = $2 } $1 == "BRH" { bh = $2 }
$1 == "end_of_record" {
    row(file, lh, lf, bh, bf)
    LF += lf; LH += lh; BF += bf; BH += bh
    lf = lh = bf = bh = 0
}
END {
    row("sim/ and model/", LH, LF, BH, BF)
    printf "wanted: lines %d %%, branches %d %%\n", lines_min, branches_min
    exit !LF || permille(LH, LF) < lines_min * 10 || permille(BH, BF) < branches_min * 10
}' "$info"
