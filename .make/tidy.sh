#!/bin/sh
# tidy.sh ROOT: the rules of the house that a machine can check. Prints "file:line: what" for each breach.
#
#   top level   only the folders and the files named below
#   files       an SPDX line; no tabs, no blanks at a line's end, no line over 120 columns
#   folders     each C file stands in a folder of the map in its top folder's README.md; a folder has at most 40 names
#   layout      the three rules in CONTRIBUTING.md: where tests and scripts stand, where the C of scenarios/ stands, and
#               the names of the features' folders
#   paths       each path that a document or .ci/sources.txt names exists
#   includes    one way: fencepost.c -> reports -> fuzz -> scenarios -> model -> sim, and within these a folder includes
#               only those above it in the map. A *_part.h is for its own folder and those inside it. Tests are free
#   judge       the judge, the rules and the history include nothing that knows the kernel or a program: see `stands_alone`
#   calls       nothing that allocates, prints, or reads the machine, below the places named in `allowed`
#   safe        in fuzz/, only fuzz/check/prove/proof.c makes a cell safe
#   types       no float, no 128-bit integer, no type whose size the machine chooses
#   structs     those that live in the world or the trace assert their size and have no padding
#   unions      new code reads a member of a union in struct instr only through its function in instr.h
#   scripts     none of the forms in gnu_only.awk, except in what runs only on Linux
set -u
root=${1:-.}
checks=$(cd "$(dirname "$0")" && pwd)
cd "$root" || exit 2
CC=${CC:-cc}
bad=$(mktemp) || exit 3
marked=$(mktemp) || exit 3
trap 'rm -f "$bad" "$marked"' EXIT

# --- top level --------------------------------------------------------------------------

for name in *; do
    case $name in
    sim | model | scenarios | fuzz | reports | build | Makefile | README.md | LICENSE | fencepost.c) ;;
    *) echo "$name: nothing but the five folders stands at the top" >>"$bad" ;;
    esac
done

sources=$(find sim model scenarios fuzz reports fencepost.c -name '*.[ch]' ! -path '*/peers/*' ! -path '*/released/*' 2>/dev/null | LC_ALL=C sort)

# --- rooms ------------------------------------------------------------------------------

# The first column of the maps, lowest room first.
ROOMS=$(for top in sim model scenarios fuzz reports; do sed -n 's/^| `\([a-z]*\/[^`]*\)` |.*/\1/p' $top/README.md; done)
export ROOMS
for room in $ROOMS; do
    [ -e "$room" ] || echo "${room%%/*}/README.md: there is no folder $room" >>"$bad"
    [ ! -d "$room" ] || [ "$(ls "$room" | wc -l)" -le 40 ] || echo "$room: more than 40 names; split the folder" >>"$bad"
done

# --- the three rules of the layout ------------------------------------------------------

# complain WHAT: about each path that it reads.
complain() { sed "s|\$|: $1|" >>"$bad"; }
tops='sim model scenarios fuzz reports'
outside_tests=$(find $tops -type f | grep -Ev '^[a-z]+/tests/')
code_folders=$(echo "$outside_tests" | sed -n 's|/[^/]*\.[ch]$||p' | LC_ALL=C sort -u)

# 1. A code folder holds only code. The starters of nodes in C are for users, and the playground embeds its first file.
echo "$outside_tests" | grep -E '_test\.[a-z]+$|/tests/|\.stories$' | complain 'tests and their data belong in TOP/tests/FOLDER/'
for folder in $code_folders; do
    echo "$outside_tests" | grep -E "^$folder/[^/]*\.(fence|real|trace|shard|state)\$"
done | grep -Ev '^model/native/(examples|course)/|^reports/playground/first\.fence$' | complain 'a code folder holds only code'
for folder in */tests/*/; do
    top=${folder%%/*} name=$(basename "$folder")
    [ ! -d "$folder" ] || [ -d "$top/$name" ] || [ -d "$top/src/$name" ] || grep -qF "\`$folder\`" "$top/README.md" || echo "$folder"
done | complain 'it has the name of no code folder, and is in no map'
if [ -f Makefile ]; then
    for target in $(echo 'scripted: ; @echo $(SCRIPTED)' | "${MAKE:-make}" -s --no-print-directory -f Makefile -f - scripted); do
        [ -f ".make/$(echo "$target" | tr - _).sh" ] || echo "make $target"
    done | complain 'there is no script of that name in .make/'
    grep -oE '[A-Za-z0-9_./-]+\.sh' Makefile | grep -E '^[a-z.]+/' | grep -v '^\.make/' | complain 'the Makefile runs only scripts in .make/'
fi

# 2. scenarios/ is the library and the manual.
echo "$code_folders" | grep -E '^scenarios(/|$)' | grep -Ev '^scenarios/src(/|$)' | complain 'the C of scenarios/ belongs in scenarios/src/'
echo "$outside_tests" | grep -E '^scenarios/src/.*\.(fence|real)$' | complain 'scenario files belong in the library'

# 3. A feature has the same folder name in every layer. Its command is in reports/cli/, reports/counts/ is frozen, and
# the compiler has to tell files with real programs from models.
features='real search check explain coverage'
for feature in $features; do
    layers='fuzz reports'
    [ "$feature" != real ] || layers="sim scenarios/src $layers"
    for layer in $layers; do [ -d "$layer/$feature" ] || echo "$layer/$feature"; done |
        complain 'a feature has a folder of this name in each of its layers'
    echo "$outside_tests" | grep -E "/$feature(_[a-z_]*)?\.[ch]\$" |
        grep -Ev "/$feature/|^reports/cli/${feature}_command\.c\$|^reports/counts/|/passes/real_text\.c\$" |
        complain "it belongs in the folder $feature of its layer"
done

# --- paths ------------------------------------------------------------------------------

# A word in capitals stands for any name, as in scenarios/protocols/NAME.fence.
documents=$(find .github README.md $tops -name '*.md' 2>/dev/null)
grep -noE '(^|[][ `("=])(sim|model|scenarios|fuzz|reports|\.ci|\.make|\.github)/[A-Za-z0-9_./*-]*' $documents /dev/null |
    sed -E 's/^([^:]*:[0-9]*):[][ `("=]?/\1 /; s/\.$//' | grep -Ev ' .*[/_](X|NAME|FOLDER)([/.]|$)' | while read -r place path; do
    set -- $path
    [ -e "$1" ] || [ -e "$(dirname "$place")/$path" ] || echo "$place: there is no $path"
done >>"$bad"
# The maps and CONTRIBUTING.md also name source files and folders by the end of their path.
{
    find .ci .make fencepost.c $tops
    grep -noE '`[a-z][a-z0-9_/-]*(\.(c|h|py|sh|txt|digests)|/)`' [a-z]*/README.md .github/CONTRIBUTING.md | grep -v '`build/'
} 2>/dev/null | awk -F '`' '
NF == 1 { do known[$0] = known[$0 "/"] = 1; while (sub(/^[^\/]*\//, "")); next }
!($2 in known) { print $1 " there is no " $2 }' >>"$bad"
[ ! -f .ci/sources.txt ] || while read -r path; do
    [ -e "$path" ] || echo ".ci/sources.txt: there is no $path"
done <.ci/sources.txt >>"$bad"

# --- line by line -----------------------------------------------------------------------

[ -z "$sources" ] || awk '
function breach(what) { print FILENAME ":" FNR ": " what }
function room(path) {
    if (path ~ /^sim\//) return 0
    if (path ~ /^model\//) return 1
    if (path ~ /^scenarios\//) return 2
    if (path ~ /^fuzz\//) return 3
    if (path ~ /^reports\//) return 4
    return 5
}
function is_pure(path) { return room(path) < 2 && path !~ /^(sim\/real|model\/native)\// }
function folder(path) { sub(/[^\/]*$/, "", path); return path }
# The place of its folder in the maps; 0: it is in none.
function rank(path) { return folder(path) in place ? place[folder(path)] : 0 }
function is_test(path) { return path ~ /_test\.c$|\/tests\// }
# These work from a roster and events. They include only each other.
function stands_alone(path) {
    return path ~ /^model\/(judge|rules)\// || path ~ /^model\/plan\/(roster|words|severity|branch|replica_plan|request)\.h$/ ||
           path ~ /^sim\/(base\/|gauge\.h|clock\.h|types\/)/ ||
           (path ~ /^scenarios\/src\/history\/history/ && path !~ /history_run/)
}
BEGIN { for (i = split(ENVIRON["ROOMS"], rooms, "\n"); i > 0; i--) place[rooms[i]] = i }
# Does the file, by its path, have leave to use a group of words? Each row is a decision.
function allowed(group) {
    if (is_test(FILENAME) || FILENAME ~ /^fuzz\/libfuzzer\/(driver|.*_(fuzz|seeds))\.c$/) return 1
    if (FILENAME ~ /^sim\/real\//)  # it stands between programs and this machine
        return group != "never" && group != "float"
    if (FILENAME ~ /^model\/native\//)  # it runs the code of the user; five files need processes, a timer and the environment
        return group == "alloc" || group == "stdio" || (FILENAME ~ /(guard|watch|program|probe|hang)\.c$/ && group != "float")
    if (group == "alloc")  # before a run, and between runs: sim_new, the loader, a search; base.c has abort()
        return FILENAME == "sim/world.c" || FILENAME == "sim/base/base.c" || FILENAME == "sim/base/arena.c" || FILENAME ~ /^(scenarios|fuzz|reports)\// || FILENAME == "fencepost.c"
    if (group == "stdio")  # below the front door only those who read or keep files
        return FILENAME ~ /^(scenarios|fuzz|reports)\// || FILENAME == "fencepost.c"
    if (group == "clock" || group == "float")  # only who measures this machine
        return FILENAME ~ /^(reports\/bench\/|fuzz\/workers\/bench_clock)/
    if (group == "env")
        return FILENAME == "fencepost.c" || FILENAME ~ /^reports\//
    return 0
}
# Comments, texts and characters taken out, so that words in prose are free.
function code(line,    out, c, i, n) {
    out = ""
    n = length(line)
    for (i = 1; i <= n; i++) {
        c = substr(line, i, 1)
        if (in_comment) {
            if (substr(line, i, 2) == "*/") { in_comment = 0; i++ }
        } else if (substr(line, i, 2) == "/*") { in_comment = 1; i++ }
        else if (substr(line, i, 2) == "//") break
        else if (c == "\"" || c == "\047") {
            for (i++; i <= n && substr(line, i, 1) != c; i++)
                if (substr(line, i, 1) == "\\") i++
            out = out c c
        } else out = out c
    }
    return out
}
function word(list) { return (" " text " ") ~ ("[^A-Za-z0-9_](" list ")[^A-Za-z0-9_]") }
function call(list) { return (" " text) ~ ("[^A-Za-z0-9_.>](" list ")[ \t]*\\(") }

# The compiler, a replay, the case of a search and its end, and the fuzz target that plays in a smaller world.
function builds_cases(path) {
    return path ~ /^scenarios\/src\/(language\/|runner\/run_replay\.c)|^fuzz\/(schedules\/(space|settle)\.[ch]|libfuzzer\/language_fuzz\.c)/
}
# A copy of a case, a way to write to one, or a write to that of a space.
function changes_case(    rest) {
    rest = text
    gsub(/const struct (compiled|model_plan|sim_plan) \*|struct compiled;/, "", rest)
    return rest ~ /struct compiled[^a-z_]|struct (model|sim)_plan \*[a-z_]+ = &[a-z_>.-]*c\./ ||
           rest ~ /(sp|space)(->|\.)c(\.[a-z_.]+)? [-+|&]?= /
}
# The files that are named here only pass on an end that run_end.c has computed.
function chooses_end() {
    if (text !~ /until|end/) return 0
    return text ~ /\(struct until\) ?[{]|struct until [a-z_]+ = [{]|(end|until)\.(horizon|lasts_until) =[^=]/ ||
           (call("until_at") && FILENAME !~ /^fuzz\/(schedules\/settle|shrink\/fault_list)\.c$/) ||
           (call("space_end_at") && FILENAME !~ /^fuzz\/(schedules\/(space|settle)\.[ch]|check\/prove\/counters\.c)$/)
}

# Any use of CELL_SAFE but a comparison. cell.h defines it, and verdict.c takes it as the best of several cells.
function says_safe(    rest) {
    rest = text
    gsub(/([=!<>]=|[<>]) CELL_SAFE/, "", rest)
    return rest ~ /CELL_SAFE/ && FILENAME !~ /^fuzz\/check\/(prove\/proof\.c|base\/cell\.h|answer\/verdict\.c)$/
}

FNR == 1 {
    in_comment = 0
    if (FILENAME != "fencepost.c" && FILENAME !~ /\/wasi\// && !is_test(FILENAME) && !rank(FILENAME)) breach("its folder is in no map")
    if ($0 !~ /SPDX-License-Identifier: MIT/) breach("the first line has no SPDX-License-Identifier")
}
/\t/ { breach("a tab") }
/[ \t]$/ { breach("blanks at the end of the line") }
length($0) > 120 { breach("longer than 120 columns") }
!in_comment && /^[ \t]*#[ \t]*include[ \t]*"/ {
    path = $0
    sub(/^[^"]*"/, "", path)
    sub(/".*/, "", path)
    if (path !~ /^(sim|model|scenarios|fuzz|reports)\//) breach("an include names its top folder: " path)
    else if (room(path) > room(FILENAME)) breach("a lower folder includes a higher one: " path)
    else if (!is_test(FILENAME) && rank(FILENAME) && rank(path) > rank(FILENAME)) breach("a lower folder includes a higher one: " path)
    else if (!is_test(FILENAME) && is_test(path)) breach("only tests include " path)
    else if (!is_test(FILENAME) && path ~ /_part\.h$/ && index(FILENAME, folder(path)) != 1) breach("a header of another folder: " path)
    if (!is_test(FILENAME) && stands_alone(FILENAME) && !stands_alone(path))
        breach("it has only a roster and events, but includes " path)
    if (path == "sim/tests/test.h" && !(FILENAME ~ /_test\.c$|^scenarios\/tests\/stories\// || FILENAME == "sim/tests/test.c"))
        breach("only tests include sim/tests/test.h")
}
!in_comment && /^[ \t]*#[ \t]*include[ \t]*</ {
    path = $0
    sub(/^[^<]*</, "", path)
    sub(/>.*/, "", path)
    if (path !~ /^(stdckdint|stddef|stdint|limits|inttypes|string)\.h$/) {
        group = path == "stdlib.h" ? "alloc" : path ~ /^(time|sys\/resource|sys\/time)\.h$/ ? "clock" : \
                path ~ /^(math|float)\.h$/ ? "float" : path ~ /^(ctype|locale|wchar|wctype|threads|pthread)\.h$/ ? "never" : "stdio"
        if (!allowed(group)) breach("a header of libc that this folder has no use for: <" path ">")
    }
}
{
    raw = $0
    text = code($0)
    if (call("malloc|calloc|realloc|free|strdup|strndup|posix_memalign|aligned_alloc|getline|getdelim|asprintf") && !allowed("alloc"))
        breach("allocates")
    if (call("gate_on|judging_clock") && FILENAME ~ /^model\// && FILENAME !~ /^model\/(plan\/(plan|roster)|world\/state)\.h$/)
        breach("a run asks gate_acts() or service_clock(), which note the question")
    if (!is_test(FILENAME) && stands_alone(FILENAME) && word("struct (sim|model_plan|instr)") &&
        !(FILENAME == "scenarios/src/history/history.h" && text ~ /\*plan;/))  # a pointer that only its readers follow
        breach("it has only a roster and events, but names the kernel or a program")
    if (FILENAME ~ /^reports\// && !is_test(FILENAME) && (call("usual_harms|judge_run|complete_judgement|severity_under") ||
        (text ~ /ROLE_|(r|run)->role\[/ && FILENAME !~ /(verdict\/outcome|export_jsonl)\.c$/)))
        breach("a view reads the judgement of a replay, and does not decide again")
    if (!is_test(FILENAME) && !builds_cases(FILENAME) && changes_case())
        breach("a compiled case is constant: give the change to run_replay()")
    if (room(FILENAME) >= 2 && !is_test(FILENAME) && call("sim_new") &&
        FILENAME !~ /^(scenarios\/src\/runner\/run_replay\.c|fuzz\/libfuzzer\/language_fuzz\.c|reports\/bench\/)/)
        breach("only run_replay() and run_new() make a run")
    if (!is_test(FILENAME) && FILENAME !~ /\/run_end\.[ch]$/ && chooses_end())
        breach("only run_end.c computes the end of a run")
    if (!is_test(FILENAME) && FILENAME ~ /^reports\// && call("shrink|fault_list_reduce|parts_leave_out"))
        breach("fuzz/search/policy.h shrinks, and reports/ prints")
    if (!is_test(FILENAME) && FILENAME !~ /\/(runner\/(run\.h|run_replay\.c)|options\/front\.c)$/ &&
        word("CASE_(BORROWED|OWNED|BY_INDEX|BY_NAME|PARSED)|FAULTS_(OWN|NONE|OTHER)|(ENDING|JUDGING)_[A-Z]+"))
        breach("the macros of run.h choose the parts of a replay")
    if (FILENAME ~ /^fuzz\// && !is_test(FILENAME) && says_safe())
        breach("only cell_make_safe() gives CELL_SAFE")
    if (call("alloca")) breach("alloca")
    if ((call("[a-z]*printf|f?puts|f?putc|putchar|perror|fopen|fread|fwrite|fclose|fflush|scanf|[fs]scanf|gets") || word("FILE|stdout|stderr|stdin")) && !allowed("stdio"))
        breach("stdio")
    if (call("time|clock|gettimeofday|clock_gettime|timespec_get|getrusage|localtime|gmtime|strftime|sleep|nanosleep|usleep") && !allowed("clock"))
        breach("a clock of this machine")
    if (call("rand|random|srand|srandom|drand48|lrand48|getrandom|arc4random|getentropy")) breach("a random number that is not ours")
    if (call("getenv|secure_getenv") && !allowed("env")) breach("the environment")
    if (call("setlocale|strcoll|strxfrm|isalpha|isdigit|isspace|isalnum|isupper|islower|isprint|toupper|tolower|ispunct|isxdigit|strcasecmp"))
        breach("the locale")
    if (call("qsort|bsearch") && is_pure(FILENAME)) breach("qsort: equal keys come out in an order of libc")
    if (call("strtod|strtof|atof|atoi|atol|strtol|strtoul")) breach("a number read by libc: locale, silent overflow")
    if (word("float|double") && !allowed("float")) breach("a floating-point type")
    if (word("__int128|_BitInt|__int128_t|__uint128_t")) breach("an integer of 128 bits")
    if (is_pure(FILENAME) && word("long|size_t[ ]*\\*|time_t|intptr_t|uintptr_t|ssize_t") && !allowed("never"))
        breach("a type whose size the machine chooses")
    if (is_pure(FILENAME) && word("goto|setjmp|longjmp|volatile") && !allowed("never")) breach("a jump, or worse")
    if (raw ~ /%p/ && raw !~ /%[%]p/ && text ~ /""/) breach("%p prints an address")
}
' $sources >>"$bad"

# --- structs ----------------------------------------------------------------------------

# In a header that describes the world every struct asserts its size, but those with pointers, which cannot
# live in it.
for file in sim/world.h model/world/state.h model/judge/invariant.h; do
    [ -f "$file" ] || continue
    for name in $(awk '/^struct [a-z_0-9]+ \{/ { name = $2; pointer = 0 }
                       name && /^[^\/]*[ *]\*[a-z_]+(\[.*\])?;/ { pointer = 1 }
                       /^\};/ { if (name && !pointer) print name; name = "" }' "$file"); do
        grep -q "static_assert(sizeof(struct $name) " "$file" ||
            echo "$file: struct $name does not assert its size" >>"$bad"
    done
done

# And wherever a struct asserts its size, the compiler finds no padding in it. Padding is added up by the
# compiler's own warning, whose line is looked up in the file.
asserted=$(grep -l 'static_assert(sizeof(struct ' $sources /dev/null 2>/dev/null)
for file in $asserted; do
    "$CC" -std=c23 -I. -D_POSIX_C_SOURCE=200809L -fsyntax-only -Wpadded -x c "$file" 2>&1 |
        sed -n 's/^\([^: ]*\):\([0-9]*\):[0-9]*: warning: .*padd.*/\1 \2/p'
done | LC_ALL=C sort -u | while read -r file line; do
    [ -f "$file" ] || continue
    name=$(sed -n "1,${line}s/^struct \([a-z_0-9]*\) {.*/\1/p" "$file" | tail -n 1)
    [ -n "$name" ] && grep -q "static_assert(sizeof(struct $name) " "$file" &&
        echo "$file:$line: struct $name has padding"
done >>"$bad"

# --- unions -----------------------------------------------------------------------------

# Other structs have members of the same names, so the compiler tells them apart: it gets a copy of instr.h in which
# these members are deprecated. Each line that it warns of must set that member.
if [ -f model/plan/instr.h ]; then
    sed '/^    union {/,/^    };/{ / any_/!s/^        [a-z]/__attribute__((deprecated)) &/; }' model/plan/instr.h >"$marked"
    members=$(sed -n 's/^__attribute__[^ ]* *[^ ]* \([^;]*\);.*/\1/p' "$marked" | tr -s ', ' '\n\n' | paste -sd '|' -)
    suspects=$(echo "$sources" | grep -vxFf .ci/sources.txt | grep -Ev '^sim/|^model/plan/instr\.h$' |
        xargs grep -E "(\.|->)($members)([^a-z_0-9]|\$)" /dev/null | cut -d : -f 1 | uniq)
    [ -z "$suspects" ] || LC_ALL=C "$CC" -std=c23 -I. -D_POSIX_C_SOURCE=200809L -fsyntax-only -include "$marked" -x c $suspects 2>&1 |
        sed -En "s/^(\.\/)?([a-z][^: ]*):([0-9]+):[0-9]+: warning: '($members)' is deprecated.*/\2 \3 \4/p" | sort -u |
        while read -r file line member; do
            grep -qxF "$file" .ci/sources.txt || sed -n "${line}p" "$file" | grep -q "[.>]$member = " ||
                echo "$file:$line: read $member through instr_$member(), which asserts the opcode"
        done >>"$bad"
fi

# --- scripts ----------------------------------------------------------------------------

# Real programs, benchmarks, packages and OSS-Fuzz need Linux anyway.
find .make sim model scenarios fuzz reports -name '*.sh' -o -name '*.awk' |
    grep -Ev '/(real|conformance/protocols|bench|oss-fuzz)/|/(bench[a-z_]*|deb|dist|package_test|tidy_selftest)\.sh$|/gnu_only\.awk$' |
    xargs awk -f "$checks/gnu_only.awk" /dev/null >>"$bad" || exit 3

# --- formatting -------------------------------------------------------------------------

# Versions of clang-format differ; this is the one that the committed layout was made by.
if [ -f .clang-format ] && [ -n "$sources" ]; then
    format=$(command -v clang-format-14 || echo clang-format)
    case $("$format" --version 2>/dev/null) in
    *"version 14."*)
        # All at once, in a tenth of the time; one by one only to say which.
        "$format" --dry-run -Werror $sources >/dev/null 2>&1 || for file in $sources; do
            "$format" --dry-run -Werror "$file" >/dev/null 2>&1 || echo "$file: make format" >>"$bad"
        done
        ;;
    *) echo "skipped: formatting: no clang-format 14" ;;
    esac
fi

# ----------------------------------------------------------------------------------------

[ -s "$bad" ] || exit 0
LC_ALL=C sort -u "$bad"
exit 1
