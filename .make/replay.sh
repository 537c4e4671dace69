#!/bin/sh
# replay.sh FENCEPOST SCENARIOS...: `make replay`. It tells one story from its trace, then checks the library.
# With SCENARIO, it only plays that file or folder, and the SCENARIOS.
fencepost=$1
shift
story=scenarios/start/fencing.fence
# shellcheck disable=SC2086 # RUN is a command with its options, or empty
play() { ${RUN:-} "$fencepost" "$@"; }

if [ -n "${SCENARIO:-}" ]; then
    play run -- "$SCENARIO" "$@"
    exit
fi

play trace --case today $story | awk '
    function at(what) { printf "  %2ds  %s\n", $1, what }
    $1 == "scenario" { print "A lock with a lease of 10 seconds, and a GC pause:" }
    $3 == "pauses" { at($2 " stops for a GC pause of " $5 ".") }
    $3 == "acquires" { at($2 " takes the lock.") }
    $3 == "expires" { at("The lock expires. " $4 " does not know.") }
    $3 == "commits" { at($4 " writes " $NF (last ? " over " last : "") "."); last = $NF }
    $1 == "verdict" { print "The run " $2 " the rule " $3 "." }'
export COLUMNS=1000 # sed and tail read whole sentences
play run -v --case fenced $story | sed -n 's/^ *\(because .*\) (.*/With fencing tokens it holds, \1./p'

printf '\nThe library:\n'
play run --quiet "$@" || exit
cat <<END

Next:
  Replay a file of your own:   $fencepost new fencing -o mine.fence && $fencepost run mine.fence
  Fuzz for split-brain:        make fuzz
  Teach with coverage reports: make coverage
END
