# shellcheck shell=sh
# Sourced by the scripts that replace or remove files. OUT and BUILD can name any folder, and a user can save a file in
# any of ours. So no folder is removed whole: a file goes only if one of three things shows that Fencepost wrote it.
#
#   a checksum   A report is written into a temporary folder, and then published with a list of its files.
#   a mark       Earlier versions kept no list, and neither does the program. Their pages contain known words.
#   a name       Below $BUILD, the names in built_names are ours. claim_build refuses a folder that has one already.
#
# Lists of paths are lines on standard input and output.

LIST=.fencepost-files
CLAIM=.fencepost-build
unset CDPATH

# with_each COMMAND...: appends the paths to the command. The prefix keeps a path from being read as an option.
with_each() {
    # shellcheck disable=SC2016 # without a path, the inner shell runs nothing
    sed 's|^[^/]|./&|' | tr '\n' '\0' | xargs -0 sh -c '[ $# -le "$0" ] || exec "$@"' $# "$@" | sed 's|^\./||'
}

regular_files() { while IFS= read -r path; do [ -L "$path" ] || [ ! -f "$path" ] || printf '%s\n' "$path"; done; }

# Removes the files, and the folders that this leaves empty.
remove_files() (
    paths=$(cat)
    printf '%s' "$paths" | with_each rm -f
    printf '%s' "$paths" | awk '{ while (sub(/\/[^\/]*$/, "")) print }' | LC_ALL=C sort -ru | with_each rmdir 2>/dev/null
)

would_lose() {
    printf '%s would be lost, and may be yours. Move it, or choose another %s.\n' "$1" "$2" >&2
    exit 2
}

# --- by a mark ---

LCOV_EXTRAS='gcov\.css|(amber|emerald|glass|ruby|snow|updown)\.png|cmd_line|descriptions\.html'

# Prints the files that have a mark. A user's page may have a title like ours, so our pages need two.
marked() (
    paths=$(regular_files)
    having() { printf '%s' "$paths" | grep -E "$1" | with_each grep -lE -e "$2"; }
    lcov_view='A branch is an outcome of its line|<title>LCOV - (Safeguards|Code), by scenario'
    having '\.html$' ' - Fencepost</title>' | with_each grep -lF "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
    having '\.html$' "<title>(Fencepost playground|lcov failed)<|as lcov shows it</h1>|$lcov_view"
    having '\.svg$' '^<svg xmlns="http://www.w3.org/2000/svg" class="timeline" role="img" '
    having '(^|/)(lines|protocol|[^/]*\.(tests|lcov|lines)/[0-9]+-[^/]*)\.info$' '^SF:.*(\.fence|/protocol\.spec)$'
    having '\.(tests|lcov|lines)/[0-9]+-[^/]*\.txt$' 'Without faults, '
    having '(^|/)coverage\.info$' '^SF:.*/model/services/store\.c$'
    having '(^|/)viewer\.(css|js)$' "^/\* Fencepost's viewer"
    having '(^|/)summary\.txt$' 'conditions of safeguards tested'
    having '(^|/)protocol\.spec$' '^# What the safeguards can say'
    having '(^|/)situations\.json$' '"reachable":'
    having '(^|/)(GATES|RESULTS)\.md$' '^# (Which safeguard stops what$|Schedules until a search finds the bug)'
    printf '%s' "$paths" | grep -E "/($LCOV_EXTRAS)\$" | while IFS= read -r path; do
        if grep -Eqs "$lcov_view" "${path%/*}/index.html"; then printf '%s\n' "$path"; fi
    done
)

# Leaves out a user's copies of our pages and pictures. Ours have the name of a link or a scenario in one of the pages.
without_copies() (
    paths=$(cat)
    {
        printf '%s' "$paths" | grep '\.html$' | with_each grep -aohE '[A-Za-z0-9_.-]+\.(html|fence)' | sed 's|^|/|'
        printf '%s\n' "$paths"
    } | awk -F / '
        { stem = $NF; sub(/\.[a-z]*$/, "", stem) }
        /^\// { named[stem]; next }
        NF && (stem in named || stem == "index" || !/\.(html|svg)$/)'
)

# may_replace FILE VARIABLE: ends the script if the file exists without a mark. The variable chooses its folder.
may_replace() {
    [ ! -e "$1" ] && [ ! -L "$1" ] || [ -n "$(printf '%s\n' "$1" | marked)" ] || would_lose "$1" "$2"
}

# --- by a checksum ---

# Prints the files of the report in the current folder. A subfolder with a report of its own is no part of it.
report_files() {
    if [ -f $LIST ]; then
        sed 's|^[0-9 ]*\./||' $LIST | regular_files | with_each cksum | grep -xFf $LIST | sed 's|^[0-9 ]*\./||'
    elif [ -n "$(echo index.html | marked)" ]; then
        find . -type d ! -name . \( -name '.*' -o -exec test -e "{}/$LIST" \; -o ! -path './lcov*' ! -path './gates*' \
            ! -name answers ! -path ./coverage ! -path ./pages -exec test -e '{}/index.html' \; \) -prune -o -type f -print |
            sed 's|^\./||' | marked | without_copies
    fi
}

# remove_report FOLDER
remove_report() (
    cd -- "$1" 2>/dev/null || exit 0
    report_files | remove_files
    rm -f $LIST
)

# Sets $work to a temporary folder, and $stage to an empty folder in it.
make_stage() {
    work=$(mktemp -d) || exit 3
    trap 'rm -rf "$work"' EXIT
    trap 'exit 130' HUP INT TERM
    stage=$work/stage
    mkdir "$stage"
}

# move_into FROM TO: moves the entries of one folder into another, which may have folders of the same names.
move_into() (
    for entry in "$1"/*; do
        if [ -d "$2/${entry##*/}" ]; then
            move_into "$entry" "$2/${entry##*/}" || exit
        elif [ -e "$entry" ]; then
            mv -f "$entry" "$2" || exit
        fi
    done
)

# publish FOLDER: replaces the report in that folder by the one in $stage, unless that has no first page.
# If a user's file is in the way, it changes nothing and ends the script.
publish() {
    [ -f "$stage/index.html" ] || return 0
    mkdir -p -- "$1" || exit 3
    (cd "$stage" && find . ! -name . | sed 's|^\./||' | LC_ALL=C sort) >"$work/new"
    (
        cd -- "$1" || exit 3
        report_files >"$work/old"
        while IFS= read -r path; do
            if [ -L "$path" ] || { [ -e "$path" ] && ! { [ -d "$path" ] && [ -d "$stage/$path" ]; }; }; then
                printf '%s\n' "$path"
            fi
        done <"$work/new" | grep -vxFf "$work/old" >"$work/unlisted" || :
        marked <"$work/unlisted" >>"$work/old"
        grep -vxFf "$work/old" "$work/unlisted" | while IFS= read -r path; do
            [ ! -L "$path" ] && cmp -s "./$path" "$stage/$path" || would_lose "$1/$path" OUT
        done || exit
        # The old report goes only when all of the new one is on this disk.
        copy=$(mktemp -d ./.fencepost-new.XXXXXX) || exit 3
        trap 'rm -rf "$copy"' EXIT
        trap 'exit 130' HUP INT TERM
        if ! { cp -R "$stage/." "$copy" && (cd "$stage" && regular_files <"$work/new" | with_each cksum) >"$copy/$LIST"; } 2>"$work/errors"; then
            printf 'The new report could not be written, so %s is as it was: %s\n' "$1" "$(head -n 1 "$work/errors")" >&2
            exit 3
        fi
        remove_files <"$work/old"
        move_into "$copy" . && mv -f "$copy/$LIST" . || exit 3
    ) || exit
}

# --- by a name ---

FUZZ_INPUTS='((crash|leak|oom|timeout|slow-unit)-)?[0-9a-f]{40}|FENCEPOST|empty|calm|like-lines|single-[0-9]+-(mild|grave)'
FUZZ_INPUTS="$FUZZ_INPUTS|(word-[0-9]+(-slip-[0-9]+)?|ruin-[0-9]+|scenarios_[^/]*)\\.fence"

# fuzz_inputs FOLDER: prints the inputs that we or libFuzzer put there. A user may have added others.
fuzz_inputs() { find "$1" -type f 2>/dev/null | grep -E "/($FUZZ_INPUTS)\$"; }
remove_inputs() { fuzz_inputs "$1" | with_each rm -f; }

# What the targets write below $BUILD, apart from reports, as regular expressions. No group may span the first "/".
# The last lines are for the tools that `make deps` downloads, and for what only earlier versions left.
built_names() {
    lcov_pages="(.*/)?($LCOV_EXTRAS|(index(-[a-z-]+)?|[^/]*\\.(gcov|func[a-z-]*))\\.html)"
    cat <<END
flags|tests|stories|without|fencepost|fencepost\\.(pc|wasm)|(libfencepost|engine|all)\\.a|mixed_(fencepost|tests)
(language|schedule)_(driver|fuzzer|seeds)|(hold|lock)_peer|(find_bug|count_schedules)(_old)?
(fencepost(_inside)?|(language|schedule)_fuzzer|(hold|lock)_peer|stories|without)\\.(o|d|link\\.d|gcno|gcda)
(sim|model|scenarios|fuzz|reports)/(.*\\.(o|d|gcno|gcda)|(src/)?(embedded|lessons)\\.c)
fencepost-[0-9.]+\\.tar\\.gz|fencepost_[0-9.]+_[a-z0-9]+\\.deb|bench-found\\.fence|coverage\\.info\\.(all|rooms)|variants
(cover|asan)/((driver|tests|run|lcov)\\.log|digests)
fuzz/(language|schedule)[^/]*/((corpus|found|seeds)/($FUZZ_INPUTS)|log|status|(language|schedule)\\.dict|(finding|harm)\\.(fence|txt))
log/([^/]*\\.step|ci_[a-z-]+(\\.ok|\\.times)?|test-(plain|slow|sanitized|all|quick)[0-9-]*(\\.jobs|\\.skipped)?)
log/(can\\.wasm|libfuzzer(\\.c|\\.err)?|link_fuzzer|(first|second)\\.json|outputs(_asan)?\\.sums|apt|npm|micromamba|lcov|tsc)
log/(at_once_[0-9]+/.*|first-inputs-[a-z]+/(seeds/($FUZZ_INPUTS)|[a-z]+\\.dict))
golden/(run\\.(json|err)|digests|seeds/[^/]*\\.trace)
coverage/tests/$lcov_pages
node-coverage/(counts/((fencepost-)?gcov|sums|log|prolog|run\\.json|sim|[^/]*\\.(o|gcno|gcda))|lcov/$lcov_pages)
node-coverage/(index\\.html|(answers|lines)\\.txt|(run|fuzz)\\.info|sim|findings/(search|lock|[^/]*\\.state|(strict|[^/]*\\.[^/]*)\\.fence))
conformance/(story|running)-[^/]*\\.fence
shortcuts/(broken\\.c|tests|out)
portable/(outputs\\.sums|[^/]*/(cache/.*|digests|outputs\\.sums|election|golden/run\\.(json|err)))
bench-native/(sim|loop|node\\.c|(s|long)\\.fence|answer)
bench_fuzz/((seeds|kept)/($FUZZ_INPUTS)|out|executed|nothing|[a-z]+\\.cost)
peers/(hold_(ns3|systemc)|lock\\.out|rounds|(paxos/)?pan(\\.[bchmpt])?|paxos/(paxos\\.pml(\\.trail)?|log|cpu|seeds))
(readers|clients|bugs|typescript)/([^/]*@[^/]*/)?(node_modules/.*|package(-lock)?\\.json)
clients/bin/(redis-server|redis-sentinel|etcd)
(rabbitmq|gawk)/(usr|etc|lib|var)/.*
(actionlint|compilers|zig|lcov-conda|lcov-newest|mypy)/.*
log/([^/]*_test\\.sh|(slow_)?unit_tests_of_[^/]*|the_library_[^/]*|golden_digests_and_traces)
log/(build(_with_address_and_undefined_sanitizers)?|fuzz_drivers_over_their_first_inputs|digests__pages_[^/]*|tidy(_can_fail)?|clang-tidy)
coverage\\.work/(notes/.*\\.gc(no|da)|counts/.*|version|titles|table|answer|words|prolog|code\\.info|(gates|lcov|lcov-designs)\\.log)
deb/debian/(tmp/.*|changelog|control|files|substvars)
END
}

# Prints the entries of the current folder with which such a name begins.
built_entries() { find . ! -name . -prune | sed 's|^\./||' | grep -xE "$(built_names | sed 's|/.*||')"; }

# built_files FOLDER [-H]: prints the files with such names, as paths from there. With -H, also behind a link in FOLDER.
built_files() (
    cd -- "$1" 2>/dev/null || exit 0
    built_entries | with_each sh -c "find ${2:-} \"\$@\" ! -type d" sh | grep -xE "$(built_names)"
)

# is_build FOLDER. Earlier versions left no claim, but their flags. Some of their targets left not even those, but these
# compiled nothing in build/ itself.
is_build() {
    [ -f "$1/$CLAIM" ] || grep -qs -e ' -std=c[0-9]* -I\. -D_POSIX_C_SOURCE=.* -Wstrict-prototypes ' "$1/flags" ||
        { [ "$1" = build ] && ! built_files build | grep -Ev '^fencepost[-_][0-9]' | grep -Eq '^[^/]*$|^(sim|model|scenarios|reports)/'; }
}

claim_build() {
    [ ! -f "$BUILD/$CLAIM" ] || return 0
    taken=$(built_files "$BUILD" -H | sed -n 1p)
    [ -z "$taken" ] || is_build "$BUILD" || would_lose "$BUILD/$taken" BUILD
    mkdir -p -- "$BUILD" && echo 'Fencepost builds here. make clean removes only what it wrote.' >"$BUILD/$CLAIM" || exit 3
}
