#!/bin/sh
# make clean: removes what Fencepost wrote below $BUILD, also in the builds and reports inside it, and nothing else.
. .make/own_files.sh
export LC_ALL=C

# Our compiler writes NAME.d beside each object.
without_foreign_objects() {
    while IFS= read -r path; do
        case $path in
        sim/*.o | model/*.o | scenarios/*.o | fuzz/*.o | reports/*.o) [ -f "${path%.o}.d" ] || continue ;;
        esac
        printf '%s\n' "$path"
    done
}

clean_build() (
    cd -- "$1" || exit
    for report in coverage coverage-twice coverage-twice.first outputs pages site story students; do
        [ -L $report ] || { remove_report $report && rmdir $report 2>/dev/null; }
    done
    {
        built_files . | without_foreign_objects
        printf '%s\n' playground.html coverage.info GATES.md RESULTS.md | marked
    } | remove_files
    # The build makes some folders that stay empty. A hidden one is a user's, and Git needs its empty ones.
    built_entries | with_each sh -c 'find "$@" -depth -type d ! -path "*/.*" -exec rmdir {} +' sh 2>/dev/null
    rm -f "$CLAIM"
)

[ -e "${BUILD:?}" ] || exit 0
if ! is_build "$BUILD"; then
    echo "make clean: Fencepost has not built in $BUILD, so nothing is removed." >&2
    exit 0
fi
(
    cd -- "$BUILD" || exit
    # Deepest first. A clone of Fencepost that lies here has a `make clean` of its own.
    find . -maxdepth 4 -type d ! -name . -exec test -e '{}/fencepost.c' \; -prune -o \
        -type f \( -name "$LIST" -o -name "$CLAIM" -o -name flags \) -print |
        sed -n 's|^\./\(.*\)/[^/]*$|\1|p' | sort -ru | while IFS= read -r folder; do
        [ ! -f "$folder/$LIST" ] || remove_report "./$folder"
        if is_build "./$folder"; then clean_build "./$folder"; fi
        rmdir -p -- "$folder" 2>/dev/null
    done
    [ ! -f "$LIST" ] || remove_report .
    clean_build .
) || exit
rmdir -- "$BUILD" 2>/dev/null && exit
find "${BUILD%/}/" ! -type d | sort | awk '
    NR == 1 { print "make clean: these files may be yours, so they stay:" }
    NR <= 5 { print "  " $0 }
    END { if (NR > 5) print "  and " NR - 5 " more" }' >&2
