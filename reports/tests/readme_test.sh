#!/bin/sh
# Every command that the README and the manual show with its output (a line "    $ COMMAND") is run, and prints just that.
# Every other command that they name is there, with the options it is given; so is every target of make, and every page
# that they link to. A scenario under a name (```fence NAME) is there for the commands of its page; if none names it,
# it has to run as it predicts. Each starter has a recipe, and the pages stay short. Ends with "N passed, N failed".
# Slow: it runs each command of the manual.
set -u
export COLUMNS=80
fencepost=${FENCEPOST:-build/fencepost}
case $fencepost in /*) ;; *) fencepost=$PWD/$fencepost ;; esac
work=$(mktemp -d) || exit 3
trap 'rm -rf "$work"' EXIT
passed=0 failed=0
. .make/clients.sh
use_clients "$(dirname "$fencepost")" "$work"
can_run_real=$({ [ "$(uname -sm)" = 'Linux x86_64' ] && command -v redis-server && python3 -c 'import redis'; } 2>/dev/null) ||
    can_run_real=

check() { # page name expected actual
    if cmp -s "$3" "$4"; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        echo "$1 is not true: $2"
        diff "$3" "$4" | head -n 10
    fi
}

# Splits what a page shows: N.command, N.expected, and its scenarios. A session ends where the indentation does.
split() { # page folder
    awk -v work="$2" '
        goes_on             { print > (work "/" n ".command"); goes_on = /\\$/; next }
        /^    \$ /          { n = sprintf("%03d", n + 1); print substr($0, 7) > (work "/" n ".command"); on = 1; blank = 0
                              printf "" > (work "/" n ".expected"); goes_on = /\\$/; next }
        on && /^    /       { while (blank > 0) { print "" > (work "/" n ".expected"); blank-- }
                              print substr($0, 5) > (work "/" n ".expected"); next }
        on && /^$/          { blank++; next }
                            { on = 0; blank = 0 }
        /^```fence$/        { file = "example.fence"; next }
        /^```fence /        { file = substr($0, 10); next }
        /^```$/             { file = ""; next }
        file != ""          { print > (work "/" file) }
    ' "$1"
}

# The commands find the program and the library where a reader has them.
play() { # page folder
    mkdir -p "$2/build"
    ln -s "$fencepost" "$2/build/fencepost"
    ln -s "$(pwd)/scenarios" "$2/scenarios"
    split "$1" "$2"
    for scenario in "$2"/*.fence; do
        if [ -e "$scenario" ] && ! grep -qsF "${scenario##*/}" "$2"/*.command; then
            "$fencepost" run --quiet "$scenario" 2>&1 | sed 's/^1 scenario, .*: //' >"$work/actual"
            echo 'all as expected' >"$work/expected"
            check "$1" "${scenario##*/}" "$work/expected" "$work/actual"
        fi
    done
    for command in "$2"/*.command; do
        [ -e "$command" ] || continue
        if [ -n "${FENCEPOST_SHALLOW:-}" ] && grep -q 'check --real' "$command"; then
            continue
        fi
        if grep -q -e --real "$command" && [ -z "$can_run_real" ]; then
            echo "skipped: $(cat "$command"): it needs Linux on x86-64, Redis and python3-redis (make deps)"
            continue
        fi
        (cd "$2" && PATH=$2/build:$PATH sh -c "$(cat "$command")") >"$work/actual" 2>&1
        check "$1" "$(cat "$command")" "${command%.command}.expected" "$work/actual"
    done
}

# The commands of a page, without those that play() runs: one a line, from its name on, without what is said about it.
named() { # page
    grep -v '^    \$ ' "$1" | grep -oE '(^    .*|`)(build/)?fencepost [a-z][^`|>]*' |
        sed "s/.*fencepost //; s/   *.*//; s/'.*//"
}

# The options of a command, as its --help has them.
options() { "$fencepost" "$1" --help | grep '^  -' | grep -oE -e '--?[a-z-]+' | LC_ALL=C sort -u; }

exists() { # page
    named "$1" | while read -r command words; do
        [ "$command" != help ] || continue
        options "$command" >"$work/options" 2>/dev/null
        [ -s "$work/options" ] || echo "there is no command $command"
        for word in $words; do
            case $word in --) break ;; -?*) grep -qxF -e "${word%%=*}" "$work/options" || echo "$command has no $word" ;; esac
        done
    done
    grep -oE '(^    |`)make [a-z-]+( [a-z-]+=?)?' "$1" | sed 's/.*make //' | tr ' ' '\n' | grep -v = | LC_ALL=C sort -u |
        while read -r target; do
            MAKEFLAGS='' "${MAKE:-make}" -n "$target" >/dev/null 2>&1 ||
                grep -q "^$target:" model/native/examples/node.mk model/native/course/course.mk ||
                echo "there is no make $target"
        done
}

# As GitHub makes them.
anchors() { sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'; }

links() { # page
    grep -oE '\]\([^):]+\)' "$1" | sed 's/^..//; s/)$//' | while IFS='#' read -r link anchor; do
        file=$(dirname "$1")/${link:-$(basename "$1")}
        [ -e "$file" ] || echo "there is no $link"
        [ -z "$anchor" ] || anchors "$file" | grep -qx -e "$anchor" || echo "there is no $link#$anchor"
    done
}

: >"$work/nothing"
for page in README.md ./*/README.md scenarios/CHANGES.md scenarios/*/README.md \
    scenarios/lessons/model-and-real.md scenarios/manual/[a-z]*.md .github/CONTRIBUTING.md; do
    { exists $page; links $page; } >"$work/actual" 2>&1
    check $page "a command, target or page that it names" "$work/nothing" "$work/actual"
    play $page "$work/$(echo $page | tr / _)"
done
for page in scenarios/manual/[a-z]*.md; do
    grep -qF "(${page##*/})" scenarios/manual/README.md || echo "it lacks $page"
done >"$work/actual"
check scenarios/manual/README.md "it lists every page" "$work/nothing" "$work/actual"

(
    cd "$work/README.md" || exit
    for command in explain fuzz coverage check 'check --case fenced'; do
        # shellcheck disable=SC2086 # a command with its options
        { "$fencepost" $command lock.fence 2>&1 || echo "$command failed" >&2; } | sed -n 1p | cut -c 1-45
    done
    cd "$work/scenarios_manual_replay.md" || exit
    "$fencepost" run --quiet --strict hour.fence
    "$fencepost" run --json --without store-token hour.fence | grep -c '"failed_expectations":\[{'
) >"$work/actual" 2>&1
cat >"$work/expected" <<'END'
Case today violates no-stale-write: stale wri
Nothing found. This is a sample, and no proof
Case today: Your tests reach 8 of 14 outcomes
NOT SAFE: stale write (no fencing token) in l
SAFE: no single fault does harm, though there
1 scenario, 1 case: all as expected
1
END
check README.md "each command answers for its first file, and the invariant of the manual's hour can break" "$work/expected" "$work/actual"

sed -n 's|^    \(fencepost .*mine\.fence[^#]*\).*|build/\1|p' README.md >"$work/commands"
(cd "$work/README.md" && sh -e "$work/commands" || echo failed) 2>&1 |
    sed -n '/^failed/p; /^NOT SAFE/p; /^Case .* violates/p' >"$work/actual"
printf '%s\n' 'NOT SAFE: lost update in line 28. One pause of a worker can lose an update.' \
    'Case today violates no-lost-update: lost update in line 28.' >"$work/expected"
check README.md "its commands for your own design" "$work/expected" "$work/actual"

sed -n 's/^!.Coverage report: \(.*\)].*/\1/p' README.md >"$work/expected"
"$fencepost" coverage scenarios/start/failover.fence | sed -n '1s/.*\(Your[^.]*\).*/\1/p' >"$work/actual"
check README.md "the headline in its picture of coverage" "$work/expected" "$work/actual"

# A recipe is a section with the starter's name, which lists the verdict of each case and names the fix.
for starter in scenarios/start/*.fence; do
    name=$(basename "$starter" .fence)
    sed -n "/^## $name\$/,/^## /p" scenarios/manual/recipes.md >"$work/recipe"
    "$fencepost" new "$name" | COLUMNS=1000 "$fencepost" run - | tr -d , |
        awk '$1 == "ok" { print $2, $3 ($3 == "holds" ? "" : " " $4) }' >"$work/verdicts"
    awk '/^    / { $1 = $1; print }' "$work/recipe" | diff - "$work/verdicts"
    grep -qF '**The fix.**' "$work/recipe" &&
        grep -qF "(#$name)" scenarios/manual/recipes.md || echo "it lacks $name"
done >"$work/actual"
check scenarios/manual/recipes.md "each starter has a recipe" "$work/nothing" "$work/actual"

# The short path is the numbered list of the manual's first page.
path=$(sed -n 's|^[0-9]\. .*](\([a-z]*\.md\)).*|scenarios/manual/\1|p' scenarios/manual/README.md)
for page in README.md $path; do grep -E '^    \$ .*(grep|head) ' "$page"; done >"$work/actual"
[ -n "$path" ] || echo 'it has no short path' >"$work/actual"
check scenarios/manual/README.md "the short path shows whole outputs" "$work/nothing" "$work/actual"

sed -n '151p' README.md >"$work/actual"
check README.md "it has at most 150 lines" "$work/nothing" "$work/actual"

cat >"$work/expected" <<'END'
A lock with a lease of 10 seconds, and a GC pause:
   0s  w1 takes the lock.
   1s  w1 stops for a GC pause of 20s.
  10s  The lock expires. w1 does not know.
  10s  w2 takes the lock.
  10s  w2 writes "new".
  21s  w1 writes "old" over "new".
The run violates the rule no-stale-write.
With fencing tokens it holds, because the store refused the late write of w1.

The library:
22 scenarios, 74 cases: all as expected
END
sh .make/replay.sh "$fencepost" scenarios/start | head -n 12 >"$work/actual"
check README.md "the story of make replay" "$work/expected" "$work/actual"

# Each scenario that the tables of the seeds name is there.
grep '^|' scenarios/seeds/README.md | awk -F'|' 'NF > 3 && !/^\|---/ && $4 !~ /shown by/ && $4 !~ /`/ { print $4 }' |
    tr ',' '\n' | awk '$1 != "case" { print $1 }' >"$work/named"
for name in $(cat "$work/named"); do
    ls "scenarios/seeds/$name.fence" "scenarios/$name.fence" 2>/dev/null
done >"$work/there"
sed 's|.*/||; s|\.fence$||' "$work/there" >"$work/actual"
sed 's|.*/||' "$work/named" >"$work/expected"
check scenarios/seeds/README.md "a scenario that its tables name" "$work/expected" "$work/actual"
echo "$passed passed, $failed failed"
[ "$failed" -eq 0 ]
