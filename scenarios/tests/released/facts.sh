#!/bin/sh
# facts.sh: prints what FENCEPOST does with the scenarios and command lines of the last release, one fact a line.
. sim/tests/outside.sh
released=$tree/scenarios/tests/released

released_library "$(awk 'END { print $1 }' "$released/releases.txt")" >scenarios.txt || exit 3
unpack_files scenarios.txt
unpack_files "$released/last/programs.txt"

"$fencepost" run --json scenarios fuzz 2>err | awk -F '"' '{
    for (i = 2; i < NF; i++) {
        if ($(i + 1) != ":") continue
        if ($i == "file") file = $(i + 2)
        if ($i == "case") name = $(i + 2)
        if ($i == "verdict") verdict = $(i + 2)
        if ($i == "invariant") verdict = verdict " " $(i + 2)
        if ($i == "digest") printf "verdict %s %s = %s\ndigest %s %s = %s\n", file, name, verdict, file, name, $(i + 2)
    }
}'

sed -n 's/^==> \(.*\.fence\)$/\1/p' scenarios.txt | while read -r file; do
    "$fencepost" run -q "$file" >out 2>err
    echo "status $file = $?"
done

cp scenarios/seeds/f1-paused-leader.fence leader.fence
sed 's/acquire/aquire/' leader.fence >wrong.fence
write_writers
while read -r line; do
    eval "set -- $line"
    "$fencepost" "$@" >out 2>err <leader.fence
    echo "status $line = $?"
    sed -n "s|.*\"order\":\"\([0-9a-f]*\)\".*|order $line = \1|p" out
    [ "$1" != run ] || grep -o 'd1:[0-9a-f]*' out | awk -v line="$line" '{ print "digest", NR, "of", line, "=", $0 }'
    # Which safeguards a search needed depends on its samples.
    awk -f "$released/fields.awk" out | grep -v '^\.needed\.gates\.' | sort -u |
        sed "s|.*|field & of $line = present|"
done <"$released/last/commands.txt"

# A command need not be run with each of its options, but its help has to list them.
for command in new check upgrade list run trace diff explain fuzz exhaust shrink gates growth situations report coverage bench; do
    "$fencepost" $command --help | grep -oE '^  (-[a-z], )?--[a-z-]+' | tr -s ', ' '\n' |
        sed -n "s/^-.*/option $command & = present/p"
done
