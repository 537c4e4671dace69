#!/bin/sh
# make bench-release: the CPU time of `run`, `fuzz` and `check` of each starter, beside that of the last release.
# It fails if one takes over 1.3 times as long. Both programs get the release's starters, and take turns.
#
#   OLD=FOLDER     a clone that is built already, in place of the last release
#   ONLY=PATTERN   only the lines that match, such as ONLY='^fuzz' or ONLY=failover
. .make/steps.sh
limit=1.3
rounds=3

build_last_release() { # FOLDER
    release=$(awk 'END { print $1 }' scenarios/tests/released/releases.txt)
    if ! git cat-file -e "$release^{commit}" 2>/dev/null; then
        echo "The last release, $release, is not in this folder's history. In a shallow clone, run" \
            "'git fetch --unshallow'. Or name a built copy of it with OLD=FOLDER." >&2
        return 2
    fi
    git archive "$release" | tar -x -C "$1" &&
        $MAKE -C "$1" -j"$JOBS" BUILD=build WERROR= build/fencepost >/dev/null
}

# cpu COMMAND...: prints the seconds of one call. The shell counts in hundredths, so a short command is repeated.
# A command that ends with an error is quick for the wrong reason, so that fails.
cpu() {
    for calls in 1 10 100 1000; do
        used=$(
            for _ in $(seq "$calls"); do
                "$@" >/dev/null 2>&1 </dev/null
                case $? in 0 | 1 | 4) ;; *) exit 1 ;; esac
            done
            times
        ) || return
        echo "$used" | awk -F '[ms ]+' -v calls="$calls" '
            END { all = ($1 + $3) * 60 + $2 + $4; if (all < 0.3 && calls < 1000) exit 1; print all / calls }' && return
    done
}

# compare NAME ARGUMENT...: other work on the machine only adds time, so the least time of each program counts.
compare() {
    name=$1 pairs=
    shift
    echo "$name" | grep -Eq -- "${ONLY:-.}" || return 0
    for _ in $(seq $rounds); do
        # The test of this script sets METER, because no test measures speed.
        if ! pairs="$pairs $(${METER:-cpu} "$old/build/fencepost" "$@")" ||
            ! pairs="$pairs $(${METER:-cpu} "$BUILD/fencepost" "$@")"; then
            line="$name ends with an error"
            break
        fi
        line=$(echo "$pairs" | awk -v name="$name" -v limit=$limit '{
            old = $1; new = $2
            for (i = 3; i < NF; i += 2) { if ($i < old) old = $i; if ($(i + 1) < new) new = $(i + 1) }
            printf "%-24s %9.4f %9.4f %6.2f", name, old, new, new / old
            exit new > limit * old
        }') && echo "ok    $line" && passed=$((passed + 1)) && return
    done
    echo "FAIL  $line"
    failed=$((failed + 1))
}

old=${OLD:-}
if [ -z "$old" ]; then
    old=$(mktemp -d) || exit 3
    trap 'rm -rf "$old"' EXIT
    build_last_release "$old" || exit
fi

printf '      %-24s %9s %9s %6s\n' 'seconds of CPU' release this ratio
for file in "$old"/scenarios/start/*.fence; do
    starter=$(basename "$file" .fence)
    last_case=$(awk '$1 == "case" { name = $2 } END { print name }' "$file")
    compare "run $starter" run "$file"
    compare "fuzz $starter" fuzz "$file" --case "$last_case" -j 1 -n 10000
    compare "check $starter" check "$file" -j 1
done
[ $((passed + failed)) -gt 0 ] || { echo "No line matches ONLY=${ONLY:-}. Try ONLY=fuzz, or a starter's name." >&2 && exit 2; }
finish
