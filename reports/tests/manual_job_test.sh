#!/bin/sh
# SPDX-License-Identifier: MIT
#
# manual_job_test.sh: the manual's job for GitHub Actions passes the README's fenced lock, and fails it without the fence.
# Slow: it fuzzes for as long as the job does.
# shellcheck disable=SC2016 # the backquotes are those of Markdown
. sim/tests/outside.sh

sed -n '/^```yaml$/,/^```$/s/^ *- run: //p' "$tree/scenarios/manual/results.md" >steps
sed -n '/^```fence lock.fence$/,/^```$/p' "$tree/README.md" | grep -v '^```' >lock.fence
export GITHUB_STEP_SUMMARY="$work/summary"

name="the job has its steps, and needs no --strict"
for step in 'make -C fencepost' ' run design.fence' ' fuzz design.fence' ' check design.fence'; do holds steps "$step"; done
holds_not steps --strict

name="it builds the program with the runner's clang"
ln -s "$tree" fencepost
env -i PATH="$PATH" MAKEFLAGS="-n BUILD=$work/dry" sh -ec "$(sed -n "s|^make |${MAKE:-make} |p" steps)" >out 2>err
if grep -q "clang-22 .* -o $work/dry/fencepost " out; then good; else bad "clang-22 does not link it"; fi
rm fencepost && mkdir -p fencepost/build && ln -s "$fencepost" fencepost/build/fencepost

# job NAME STATUS: each further step ends with this status.
job() {
    rm -f summary
    grep -v '^make ' steps >commands
    while IFS= read -r command; do
        name="$1: $command"
        sh -ec "$command" >out 2>err </dev/null
        got=$?
        if [ $got -eq "$2" ]; then good; else bad "status $got, not $2"; fi
    done <commands
}
cp lock.fence design.fence
job "the README's file" 0
holds summary '| a worker pauses'
grep -v '^case fenced' lock.fence | sed 's/^case today .*/case today/' >design.fence
job "its lock without the fence" 1
holds summary 'NOT SAFE'
conclude
