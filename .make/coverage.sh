#!/bin/sh
# make coverage: writes pages below build/coverage, or OUT; begin with index.html.
#
#   make coverage SCENARIO=PATH   only the report of that file or folder, and lcov's pages for each of its designs
#   make coverage                 the reports of the lessons. For them and some seeds also the runs, and what they cover of
#                                 the safeguards, the faults, the searches and the simulator's C
#   make coverage NODE=FILE.c SCENARIO=PATH   lcov's pages of a node in C, below build/node-coverage
#   make coverage FULL=yes        the reports of the real systems, and the rest for the whole library. It takes very long
#
# SCENARIOS names other files or folders, and DESIGNS one for the reports. Two runs write the same bytes.
# shellcheck disable=SC2086,SC2046 # lists of paths and options
. .make/steps.sh
. .make/searched.sh
. .make/at_once.sh
. .make/own_files.sh

if [ -n "${NODE:-}" ] && [ "${NODE%.c}" != "$NODE" ]; then # npm sets NODE too
    exec $MAKE -s -f model/native/examples/node.mk coverage OUT="${OUT:-$BUILD/node-coverage}" \
        SCENARIO="${SCENARIO:-${NODE%.c}.fence}" FENCEPOST_FLAGS="-Imodel/native $BUILD/libfencepost.a"
fi

out=${OUT:-$BUILD/coverage}
# A mistyped name or line must not cost the previous report.
if [ -n "${SCENARIO:-}" ] && [ ! -e "$SCENARIO" ]; then
    echo "coverage: there is no file $SCENARIO" >&2
    exit 2
fi
if [ -f "${SCENARIO:-}" ] && "$BUILD/fencepost" run -q -- "$SCENARIO" 2>&1 >/dev/null | grep -q ': error: '; then
    exec "$BUILD/fencepost" coverage -- "$SCENARIO"
fi
may_replace "$out/index.html" OUT
make_stage

# protocol.info names its source by its path, which must be the one where it ends up.
publish_report() {
    if [ -f "$stage/protocol.info" ]; then
        out=$out awk '/^SF:.*\/protocol\.spec$/ { $0 = "SF:" ENVIRON["out"] "/protocol.spec" } { print }' \
            "$stage/protocol.info" >"$work/protocol.info" && mv "$work/protocol.info" "$stage"
    fi
    publish "$out"
}

lcov='' designs_link='lcov-designs/index.html=Each design, as lcov shows it'
genhtml --version >"$work/version" 2>"$work/version.log"
case $? in
0) lcov=yes ;;
127) echo "skipped: lcov's pages, because there is no genhtml. Install the package lcov, as 'make deps FOR=coverage' does." >&2 ;;
*) { echo "skipped: lcov's pages, because genhtml does not start. It said:" && tail -n 5 "$work/version.log"; } >&2 ;;
esac

# Without these variables, genhtml orders rows by a hash, and writes the date.
lcov_pages() {
    SOURCE_DATE_EPOCH=0 PERL_HASH_SEED=0 PERL_PERTURB_KEYS=0 genhtml -q --branch-coverage --show-details "$@" >&2
}

# or_note FOLDER COMMAND...: the command writes lcov's pages into that folder. Our own pages need none of them, but link
# to them. So if it fails, a note takes their place.
or_note() {
    shown=$out/$1 folder=$stage/$1 log=$work/$1.log
    shift
    # lcov 2 saves its command line, which names the temporary folder.
    "$@" >"$log" 2>&1 && find "$folder" -name cmd_line -exec rm {} + && return
    note="lcov could not write these pages ($(cat "$work/version")). Fencepost's own pages are complete."
    { echo "skipped: $shown: $note It said:" && tail -n 5 "$log"; } >&2
    rm -rf "$folder"
    mkdir "$folder" || return
    cat >"$folder/index.html" <<END
<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>lcov failed</title><body style="font: 16px/1.6 sans-serif"><p>$note
<p><a href="../index.html">Back to the report</a>
END
}

# prolog HEADLINE REST: the top of a page. A green 100 % would otherwise look like a verdict.
# The rest has a line for each untested outcome. It is folded, so that the source stays on the first screen.
prolog() {
    echo '<html lang="en"><head><meta charset="utf-8"><title>@pagetitle@</title>'
    echo '<link rel="stylesheet" href="@basedir@gcov.css"></head><body><div style="font: 16px/1.4 sans-serif">'
    printf '<b style="font-size: 20px">%s</b><br>\n' "$1"
    echo 'A branch is an outcome of its line. Red is what only other faults reach. Even 100 % does not mean safe.'
    printf '<details><summary>What is left to test?</summary><p style="white-space: pre-line">%s</p></details></div>\n' "$2"
}

# source_page FOLDER: a link from there to lcov's page of the source, which is two clicks behind its index.
source_page() {
    (cd "$1" && find . -name '*.gcov.html' && echo ./index.html) |
        sed 's|^\./||; s/%/%25/g; s/ /%20/g; s/"/%22/g; s/#/%23/g; s/&/%26/g; s/</%3c/g; s/>/%3e/g; s/?/%3f/g; s/\\/%5c/g; q'
}

# Each design gets its own pages, because genhtml would add up the designs of one file. The fixes of lessons get none.
pages_by_design() {
    mkdir -p "$stage/lcov-designs"
    (cd "$stage" && find . -path './*.tests/*.info' ! -path './answers/*') | LC_ALL=C sort | {
        echo '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        echo '<title>lcov</title><body style="font: 16px/1.6 sans-serif"><h1>Each design, as lcov shows it</h1><ol>'
        n=0
        while IFS= read -r info; do
            n=$((n + 1))
            name=$(printf '%s\n' "$info" | sed 's|^\./designs/||; s|^\./index\.tests/[0-9]*-||; s|\.tests/[0-9]*-|, |; s|\.info$||' |
                tr '<>&' ___)
            sed 's/&/\&amp;/g; s/</\&lt;/g; s/@/\&#64;/g' "$stage/${info%.info}.txt" >"$work/words"
            headline=$(head -n 1 "$work/words")
            prolog "$headline" "$(sed 1d "$work/words")" >"$work/prolog"
            lcov_pages --html-prolog "$work/prolog" -t "$name" -o "$stage/lcov-designs/$n" "$stage/$info" || exit 1
            printf '<li><a href="%s/%s">%s</a>: %s\n' $n "$(source_page "$stage/lcov-designs/$n")" "$name" "$headline"
        done
        echo '</ol><p><a href="../index.html">Back to the report</a>'
    } >"$stage/lcov-designs/index.html"
}
lcov_for_the_designs() { or_note lcov-designs pages_by_design; }

if [ -n "${SCENARIO:-}" ]; then
    COLUMNS=1000 "$BUILD/fencepost" coverage -o "$stage" ${lcov:+--see "$designs_link"} -- "$SCENARIO" >"$work/answer"
    status=$?
    sed -n '/^$/q; 1,3p' "$work/answer" | with_program_path # the verdict and its caveats
    # A folder has its reports although one of its files is wrong.
    [ $status -eq 0 ] || [ -d "$stage/designs" ] || exit $status
    [ -z "$lcov" ] || at_once lcov_for_the_designs || exit 1
    publish_report
    echo "Open $out/index.html"
    exit $status
fi

of_lessons=
mkdir "$work/proofs" && export FENCEPOST_PROOFS="$work/proofs" # see fuzz/check/prove/saved_cells.h
counted=mixed_fencepost
if [ "${FULL:-no}" != no ]; then
    counted=fencepost
    [ "${SCENARIOS:=scenarios}" != scenarios ] || DESIGNS=${DESIGNS:-scenarios/systems}
elif [ "${SCENARIOS:-scenarios}" = scenarios ]; then
    SCENARIOS="scenarios/lessons $SEARCHED" DESIGNS=${DESIGNS:-scenarios/lessons} of_lessons=yes
    echo 'This takes about a minute on two cores. The first pages are ready after half of that.' >&2
fi
scenario_files() { find "$@" -name '*.fence' ! -path '*/protocols/*'; }
with_scenarios scenario_files | LC_ALL=C sort >"$work/files"

test_name() { echo "$1" | tr -c 'A-Za-z0-9\n' _; }
while IFS= read -r file; do
    echo "TN: $(test_name "$file")"
    sed -n 's/^scenario "\(.*\)"$/TD: \1/p' "$file"
done <"$work/files" >"$work/titles"

# lcov 2 is stricter about what it does not know.
lcov_by_scenario() {
    grep -q ' 1\.' "$work/version" || set -- --ignore-errors unused,mismatch,negative,inconsistent,category "$@"
    lcov_pages --legend --keep-descriptions --description-file "$work/titles" "$@"
}

the_runs() { with_scenarios "$BUILD/fencepost" report -o "$stage/pages"; }
the_searches() { "$BUILD/fencepost" growth -n 3000 -o "$stage" --pages pages $SEARCHED >/dev/null; }
the_counts() { with_scenarios "$BUILD/fencepost" coverage --counts >"$stage/summary.txt"; }
lcov_for_the_safeguards() { or_note gates lcov_by_scenario -t 'Safeguards, by scenario' -o "$stage/gates" "$out/protocol.info"; }

# lcov 2.5 miscounts if it merges a branch that is 0 in one record and taken in another. "-" gives the same sum.
lcov_for_the_C() {
    awk -F , '
        /^SF:/ { source = $0 }
        NR == FNR { if (/^BRDA:/ && $4 + 0 > 0) taken[source, $1, $2, $3]; next }
        /^BRDA:/ && (source, $1, $2, $3) in taken { sub(/,0$/, ",-") }
        { print }' "$work/code.info" "$work/code.info" >"$work/lcov.info" &&
        or_note lcov lcov_by_scenario -t 'Code, by scenario' -o "$stage/lcov" "$work/lcov.info"
}

# One tracefile, with a record for each scenario and source.
the_lines_of_C() {
    cover=$(cd "$BUILD/cover" && pwd -P) || return 1
    depth=$(($(echo "$cover" | tr -dc / | wc -c)))
    # gcov wants the compiler's notes beside the counters.
    mkdir -p "$work/notes/scenarios"
    (cd "$cover" && tar cf - $(find sim model scenarios -name '*.gcno')) | (cd "$work/notes" && tar xf -)
    while IFS= read -r file; do
        find "$work/notes" -name '*.gcda' -exec rm {} +
        GCOV_PREFIX=$work/notes GCOV_PREFIX_STRIP=$depth "$cover/$counted" run "$file" >/dev/null
        case $? in 0 | 1 | 4) ;; *) return 1 ;; esac
        find "$work/notes/sim" "$work/notes/model" "$work/notes/scenarios" -name '*.gcda' ! -path '*/notes/sim/real/*' |
            LC_ALL=C sort | tr '\n' '\0' | xargs -0 "$gcov" -t -b -c >"$work/gcov" 2>"$work/gcov.log" ||
            { echo 'gcov failed. It said:' && tail -n 5 "$work/gcov.log" && return 1; } >&2
        awk -v test="$(test_name "$file")" -f .make/gcov_info.awk "$work/gcov" || return 1
    done <"$work/files" >"$work/code.info"
}

the_reports() {
    set -- --pages pages --see 'search.html=What searches cover' ${code:+--see 'covered-lines.html=Which scenarios run this line'}
    if [ -n "$lcov" ]; then
        set -- "$@" --see "$designs_link" --see 'gates/index.html=Safeguards and lines of scenarios, as lcov shows them'
        [ -z "$code" ] || set -- "$@" --see 'lcov/index.html=The code by scenario, as lcov shows it'
    fi
    [ ! -s "$out/tests/index.html" ] || set -- "$@" --see "tests/index.html=What Fencepost's own tests reach"
    with_scenarios "$BUILD/fencepost" coverage -o "$stage" "$@" ${DESIGNS:+--designs "$DESIGNS"} >"$work/table"
}

# Only the counts need the lines of C. Their own first page must not replace that of the reports.
the_pages_of_C() {
    with_scenarios "$BUILD/fencepost" coverage --counts -o "$work/counts" --pages pages --code "$work/code.info" >/dev/null &&
        rm "$work/counts/index.html" && cp -R "$work/counts/." "$stage"
}

the_other_pages() {
    [ -z "$lcov" ] || at_once lcov_for_the_designs lcov_for_the_safeguards || return
    [ -z "$code" ] || build_counted REST="$BUILD" "$BUILD/cover/$counted" || return
    at_once the_runs the_searches the_counts ${code:+the_lines_of_C} || return
    [ -z "$code" ] || at_once the_pages_of_C ${lcov:+lcov_for_the_C}
}

code=
if find_gcov; then
    code=yes
else
    echo "skipped: the lines of C, because there is no gcc that counts them." >&2
fi
# The lines of C need a second build, and nobody should wait for that to read the reports.
at_once the_reports
status=$?
publish_report
[ ! -f "$stage/index.html" ] || echo "The report is ready: open $out/index.html. More pages follow." >&2
[ $status -eq 0 ] || exit 1
the_other_pages
status=$?
publish_report
[ $status -eq 0 ] || exit 1
head -n 1 "$work/table"
[ -z "$of_lessons" ] || echo 'The lessons are broken on purpose: finding each fix is the exercise.'
grep '^The tests reach ' "$work/table" || true
[ -z "$of_lessons" ] || [ -z "$code" ] ||
    echo "The pages of the simulator's C count only what the lessons and a few examples run. For all tests: make coverage-tests"
echo "Open $out/index.html"
