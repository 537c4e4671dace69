#!/bin/sh
# SPDX-License-Identifier: MIT
#
# plain_words_test.sh: no command and no page uses a word that only this code uses. CONTRIBUTING.md has a glossary.
# `stretch`, `margin` and `sweep-every` are in the language, `gates` is a command, and `gate` is language 1 for `safeguard`.
. sim/tests/outside.sh

private='menus?|offer(s|ed)?|strik(e|es|ing)|struck|calm|culprits?|arms?|sweeps?|swept|pieces?|stretches|gauges?|leaps?'
private="$private|twins?|crews?|chores?|gates?|invariants?|signs?|front"

has_plain_words() { # FILE...
    sed -E 's/fencepost gates|^\.(Cm|Ss) gates|gate NAME|^  gate  |sweep-every|sign of life//g' "$@" | grep -Eiw "$private" >found
    if [ -s found ]; then bad "a private word: $(head -n 3 found)"; else good; fi
}
plain() { # ARGUMENTS...
    name=$*
    "$fencepost" "$@" >out 2>err
    has_plain_words out err
}

write_writers
sed '/^case fenced/d' writers.fence >open.fence
sed 's/^may .*//; s/^w2:/w2 w3:/; s/^node .*/& w3/; /^case open/d' writers.fence >everything.fence
echo 'may pause w2 w3 up to 1s' >>everything.fence
sed 's/^may .*//; s/^node .*/& idle/; /^case open/d' writers.fence >nothing.fence
echo 'may drop idle - ledger' >>nothing.fence

plain help all
commands=$(sed -n 's/^  fencepost \([a-z]*\).*/\1/p' out)
for command in $commands; do plain "$command" --help; done
plain manual
plain list
plain list all situations real
plain list invariantz
plain fuzz --find nothing-like-it open.fence
plain fuzz -j 1 -n 200 -o found.fence open.fence
for verbose in '' --verbose; do
    for file in writers everything nothing; do
        plain fuzz -j 1 -n 100 $verbose $file.fence
        plain exhaust --faults 1 $verbose $file.fence
    done
done
plain run --warnings --points found.fence
for format in text perfetto mermaid dot; do plain trace --format $format found.fence; done
plain explain found.fence
plain diff --without lease-check found.fence
plain shrink found.fence
plain fuzz found.fence --case open
plain gates -j 1 -n 50 --seeds 1 writers.fence
plain check -j 1 nothing.fence
plain check -j 1 -o pages/check writers.fence
plain report -o pages/report found.fence
plain coverage -j 1 -o pages/coverage writers.fence
plain coverage --counts -o pages/counts found.fence
plain situations -o pages/situations found.fence
plain growth -j 1 -n 100 -o pages/growth everything.fence

name='the text of the pages'
find pages -name '*.html' -exec cat {} + | awk 'BEGIN { RS = "<" } !/^(script|style)/ && !code { sub(/^[^>]*>/, ""); print }
    /^(script|style)/ { code = 1 } /^\/(script|style)>/ { code = 0 }' >text
holds text 'Two writers'
has_plain_words text
conclude
