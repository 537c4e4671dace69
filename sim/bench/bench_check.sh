#!/bin/sh
# make bench-check OLD=PROGRAM: the CPU time of `check` on the starters, and of `fuzz` on the planted bugs, beside that of
# another build. The two take turns.
set -eu
new=$BUILD/fencepost old=${OLD:?name the other build, as in OLD=../released/build/fencepost}

cpu() {
    (
        "$@" >/dev/null 2>&1 || true
        times
    ) | awk -F '[ms ]+' 'END { print ($1 + $3) * 60 + $2 + $4 }'
}

table() { # TITLE. Reads lines of a name and two times.
    awk -v title="$1" 'BEGIN { printf "%-36s %8s %8s %6s\n", title, "other", "this", "ratio" }
        { a = $2 + 0.001; b = $3 + 0.001; printf "%-36s %7.2fs %7.2fs %6.2f %s\n", $1, a, b, b / a, $4 }
        { old += a; new += b; logs += log(b / a) }
        END { printf "%-36s %7.2fs %7.2fs %6.2f; geometric mean %.2f\n\n", "all", old, new, new / old, exp(logs / NR) }'
}

for file in scenarios/start/*.fence; do
    soon=$("$new" check "$file" --time 1s 2>/dev/null | grep -c '^NOT SAFE' || true)
    echo "$(basename "$file" .fence) $(cpu "$old" check "$file") $(cpu "$new" check "$file") verdict-in-1s=$soon"
done | table check

# With so few steps it neither shrinks nor proves for long.
find_bug() { # PROGRAM FILE CASE GATE
    for seed in 1 2 3 4 5; do
        "$1" fuzz "$2" --case "$3" --without "$4" --seed "$seed" -n 30000 --steps 1 -j 1 || true
    done
}

{ "$new" gates fuzz/seeded -n 30000 --steps 1 --json || true; } | awk -F'"' '{
    for (i = 1; i < NF; i++) {
        if ($i == "gate") gate = $(i + 2)
        if ($i == "without" && $(i + 4) == "found") print gate, $8, $4
    }
}' | while read -r gate name file; do
    echo "$(basename "$file" .fence):$gate $(cpu find_bug "$old" "$file" "$name" "$gate")" \
        "$(cpu find_bug "$new" "$file" "$name" "$gate")"
done | table fuzz
