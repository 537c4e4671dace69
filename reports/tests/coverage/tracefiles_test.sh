#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Each lcov at hand reads the tracefiles of all lessons, without --ignore-errors. The nightly installs three.
# Nightly: it searches every lesson, and starts genhtml for each tracefile.
# Part of CI: first-steps
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
built=$(dirname "$fencepost")
built=${built#"$tree"/} seed=scenarios/seeds/f1-paused-leader.fence

check "the lessons have tracefiles" 0 coverage -o pages "$tree/scenarios/lessons"
find pages -name '*.info' -path '*/designs/*' | sort >tracefiles
holds tracefiles 13-one-term-two-leaders.tests/

# What lcov 2 demands, for a machine that has only lcov 1.
name="a line has run if and only if one of its branches has"
# shellcheck disable=SC2016 # a program for awk
xargs awk -F '[:,]' '
    $1 == "DA" { ran[$2] = $3 > 0 }
    $1 == "BRDA" { taken[$2] += $5 }
    $1 == "end_of_record" {
        for (line in taken) if ((taken[line] > 0) != ran[line]) print FILENAME ":" line
        split("", taken)
        split("", ran)
    }' <tracefiles >out
prints_nothing

mkdir inner
cp "$tree/scenarios/start/fencing.fence" .
(cd inner && "$fencepost" coverage --case today -o . ../fencing.fence >/dev/null)
name="a path with .. does not lead genhtml out of its folder"
holds inner/index.tests/1-today.info "SF:$(pwd -P)/fencing.fence"

for genhtml in "$(command -v genhtml)" "${fencepost%/*}/lcov-conda/bin/genhtml" "${fencepost%/*}/lcov-newest/usr/bin/genhtml"; do
    [ -x "$genhtml" ] || continue
    export PERL5LIB="${genhtml%/bin/*}/share/perl5"
    version="$genhtml ($("$genhtml" --version 2>/dev/null))"
    echo "$version"
    while read -r info; do
        name="$version reads $info"
        if "$genhtml" -q --branch-coverage -o html "$info" >out 2>err; then good; else bad "it fails"; fi
    done <tracefiles
    name="make coverage writes all its views with $version"
    (cd "$tree" && PATH=${genhtml%/*}:$PATH BUILD=$built OUT="$work/all views" SEARCHED=$seed \
        SCENARIOS="$seed scenarios/seeds/j3-late-heartbeat.fence" sh .make/coverage.sh) >out 2>err || bad "it fails"
    holds_not err 'lcov could not'
    for view in lcov-designs/1 gates lcov; do holds "all views/$view/index.html" gcov.css; done
done
conclude
