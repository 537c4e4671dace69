#!/bin/sh
# facts.sh RELEASE: prints what FENCEPOST does with the scenarios and command lines of that release, one fact a line.
. sim/tests/outside.sh
released=$tree/scenarios/tests/released/$1
export LC_ALL=C

unpack() {
    sed -n 's|^==> \(.*\)/[^/]*$|\1|p' "$1" | sort -u | xargs mkdir -p
    awk '/^==> / { close(file); file = $2; next } { print >file }' "$1"
}
sh "$released/../rebuild.sh" "$1" scenarios >scenarios.txt || exit 3
unpack scenarios.txt
[ ! -e "$released/programs.txt" ] || unpack "$released/programs.txt"
sed -n 's/^==> //p' scenarios.txt >files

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

# Most files are the same in several releases. KNOWN_FACTS names a file that keeps their facts, each after the sum and
# size of its text. The run above covers a file whose own text is the same, but whose protocol differs.
known=${KNOWN_FACTS:-known}
: >>"$known"
xargs cksum <files >sums
awk 'FILENAME != "sums" { seen[$1, $2, $4]; next } !(($1, $2, $3) in seen)' "$known" sums >unknown
while read -r sum size file; do
    case $file in
    *.real)
        "$fencepost" run --dry "$file" >out 2>err
        echo "$sum $size status $file = $?"
        continue
        ;;
    esac
    "$fencepost" run -q "$file" >out 2>err
    echo "$sum $size status $file = $?"
    echo "$sum $size text $file = $("$fencepost" run --format fence "$file" 2>err | cksum)"
done <unknown >>"$known"
awk 'FILENAME == "sums" { ours[$1, $2, $3]; next } ($1, $2, $4) in ours { sub(/^[0-9]+ [0-9]+ /, ""); print }' sums "$known"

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
    awk -f "$released/../fields.awk" out | grep -v '^\.needed\.gates\.' | sort -u |
        sed "s|.*|field & of $line = present|"
done <"$released/commands.txt"

# A command need not be run with each of its options, but its help has to list them.
for command in new check upgrade list run trace diff explain fuzz exhaust shrink gates growth situations report coverage bench; do
    "$fencepost" $command --help | grep -oE '^  (-[a-z], )?--[a-z-]+' | tr -s ', ' '\n' |
        sed -n "s/^-.*/option $command & = present/p"
done
