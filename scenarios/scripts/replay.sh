#!/bin/sh
# replay.sh FENCEPOST SCENARIOS...: `make replay`. It tells one story from its trace, then checks the library.
fencepost=$1
shift
story=scenarios/start/redis-lock.fence
# shellcheck disable=SC2086 # RUN is a command with its options, or empty
play() { ${RUN:-} "$fencepost" "$@"; }

play trace --case today $story | awk '
    function at(what) { printf "  %2ds  %s\n", $1, what }
    $1 == "scenario" { gsub(/^scenario |"/, ""); print $0 ":" }
    $3 == "acquires" { at($2 " takes the lock.") }
    $3 == "works" { at($2 " starts " $5 " of work.") }
    $3 == "expires" { at("The lock expires. " $4 " does not know, and works on.") }
    $3 == "commits" { at($4 " writes " $NF (last ? " over " last : "") "."); last = $NF }
    $1 == "verdict" { print "The run " $2 " the rule " $3 "." }'
play run --case fenced $story | sed -n 's/^ *\(holds, because .*\) (.*/With fencing tokens it \1./p'

printf '\nThe library:\n'
play run --quiet "$@" || exit
cat <<END

Next:
  $fencepost new redis-lock -o mine.fence   # start a model of your own system
  $fencepost check mine.fence               # which faults break it, and the smallest fix
  $fencepost explain mine.fence             # how it breaks
  make report                                    # see the library as timelines, in build/site/index.html
END
