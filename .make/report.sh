#!/bin/sh
# make report: writes the site to build/site. Its pages link only to each other, so they work from a folder or from any
# address. SCENARIOS: files or folders. DESIGNS: those for the overview; by default the lessons, and with FULL=yes
# the real systems, which take many minutes. OUT: another folder to write to. PLAYGROUND=no leaves the playground out.
# STUDENTS=yes writes only the lessons, without answers, to build/students.
set -eu
. .make/steps.sh
. .make/at_once.sh
. .make/own_files.sh
SCENARIOS=${SCENARIOS:-scenarios}

# write_site FOLDER COMMAND...: the pages are published even if a case is not as expected.
write_site() {
    out=${OUT:-$1} status=0
    shift
    may_replace "$out/index.html" OUT
    "$@" || status=$?
    publish "$out"
    [ $status -ne 0 ] || echo "$out/index.html"
    exit $status
}

if [ "${STUDENTS:-no}" != no ]; then
    [ "$SCENARIOS" != scenarios ] || SCENARIOS=scenarios/lessons
    # The program takes only a new folder, because one that exists may hold answers.
    [ ! -e "${OUT:-}" ] || { with_scenarios "$BUILD/fencepost" report --students -o "$OUT"; exit; }
    make_stage
    rmdir "$stage"
    write_site "$BUILD/students" with_scenarios "$BUILD/fencepost" report --students -o "$stage"
fi
if [ "$SCENARIOS" = scenarios ] && [ -z "${DESIGNS:-}" ]; then
    DESIGNS=scenarios/lessons
    [ "${FULL:-no}" = no ] || DESIGNS=scenarios/systems
fi
make_stage

playground=
if [ "${PLAYGROUND:-}" != no ] && can_wasm; then
    playground=the_playground
elif [ "${PLAYGROUND:-}" != no ]; then
    echo "The site gets no playground: 'make deps FOR=playground' installs the tools that build it." >&2
fi

# The runs use one core for most of their time. The other parts give way to them, so that all end together.
the_playground() { nice -n 3 sh .make/playground.sh >/dev/null && cp "$BUILD/playground.html" "$stage"; }

the_runs_and_lessons() {
    set -- --see 'coverage/index.html=What do the tests cover?'
    [ "$SCENARIOS" != scenarios ] || set -- "$@" --words scenarios/lessons/model-and-real.md
    [ -z "$playground" ] || set -- "$@" --see 'playground.html=Break a lock in the playground'
    with_scenarios "$BUILD/fencepost" report -o "$stage" "$@" --see 'coverage/examples.html=An example of each safeguard'
}

# The tracefiles are for the files on this machine, and a site may be published.
the_overview() {
    with_scenarios nice -n 3 "$BUILD/fencepost" coverage -o "$stage/coverage" --pages .. ${DESIGNS:+--designs "$DESIGNS"} >/dev/null &&
        find "$stage/coverage" \( -name '*.info' -o -name '*.lcov' -o -name '*.lines' \) -prune -exec rm -r {} +
}

write_site "$BUILD/site" at_once the_runs_and_lessons the_overview $playground
