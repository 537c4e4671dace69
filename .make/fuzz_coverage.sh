#!/bin/sh
# fuzz_coverage.sh [TARGET]: how many lines of the parser the corpus of the language's fuzz target reaches. The corpus is its
# seeds and whatever `make fuzz` has kept in build/fuzz/language/corpus. By gcov, which comes with gcc. What only writes
# is no parser: the reference, and the file that is made of a finding or of a fault from the command line.
. .make/steps.sh

LINES_MIN=${LINES_MIN:-90}
find_gcov || { echo "skipped: no gcc that counts here"; exit 0; }

dir=$BUILD/cover
corpus=$BUILD/fuzz/language/corpus
build_counted "$dir/language_driver" || exit 1
BUILD=$BUILD MAKE=$MAKE sh .make/fuzz_seeds.sh language "$BUILD/fuzz/language" || exit 1
mkdir -p "$corpus"
find "$dir" -name '*.gcda' -exec rm -f {} +
"$dir/language_driver" "$BUILD/fuzz/language/seeds" "$corpus" >"$dir/driver.log" 2>&1 ||
    { tail -n 20 "$dir/driver.log"; exit 1; }
cat "$dir/driver.log"

# "File '...'" and then "Lines executed:97.22% of 180", for each file.
find "$dir/scenarios/src/language" -name '*.gcda' -exec "$gcov" -n {} + 2>/dev/null | awk '
    /^File / {
        source = substr($2, 2, length($2) - 2)
        sub(/^\.\//, "", source)
        is_parser = source ~ /^scenarios\/src\/language\/.*\.c$/ && source !~ /\/(reference|fault_text|found|notes|revise)\.c$/
    }
    /^Lines executed:/ && is_parser { sub(/^Lines executed:/, ""); split($0, f, /% of /); print source, f[2], f[1]; is_parser = 0 }
' | sort | awk -v min="$LINES_MIN" '
{
    printf "%-52s %6.2f %% of %4d lines\n", $1, $3, $2
    all += $2
    reached += int($2 * $3 / 100 + 0.5)
}
END {
    printf "%-52s %6.2f %% of %4d lines; wanted: %d %%\n", "scenarios/src/language", all ? 100 * reached / all : 0, all, min
    exit !all || 100 * reached < min * all
}'
