#!/bin/sh
# embed.sh HEADER OUTPUT: writes the C file that defines what the EMBED_ lines of a header declare.
# scenarios/src/embedded.h explains these lines. OUTPUT.d tells make which files went in.
set -eu
export LC_ALL=C
header=$1 output=$2
trap 'rm -f "$output.part" "$output.d.part" "$output.text"' EXIT

# Compilers limit the length of a string, but not that of an array.
bytes() { od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) printf "%s,", $i; print "" }'; }

depends_on() { printf '%s: %s\n%s:\n' "$output" "$*" "$*" >&3; }

embed_file() {
    echo "const unsigned char ${name}[] = {"
    bytes <"$1"
    echo "0}; const size_t ${name}_n = sizeof $name - 1;"
}

embed_page() {
    if grep -n '</' "$@" /dev/null >&2; then
        echo "A script or style must not contain '</', which could end its HTML element." >&2
        exit 1
    fi
    awk '/^ *\/\*/ { comment = 1 }
         !comment && NF { sub(/^ +/, ""); print }
         /\*\/ *$/ { comment = 0 }' "$@" >"$output.text"
    embed_file "$output.text"
}

embed_folder() {
    depends_on "$1"/*."$ending"
    echo "const struct embedded_file ${name}[] = {"
    for file in "$1"/*."$ending"; do
        echo "{\"$(basename "$file" ".$ending")\", (const char *)(const unsigned char[]){"
        bytes <"$file"
        echo "0}, $(wc -c <"$file")},"
    done
    echo "}; const uint32_t ${name}_n = sizeof $name / sizeof *$name;"
}

{
    echo "#include \"$header\""
    # Each declaration becomes one line of words.
    awk '/^EMBED_/, /;/ { last = /;/; gsub(/;.*|[(),"]/, " "); printf "%s%s", $0, last ? "\n" : "" }' "$header" |
        while read -r kind name paths; do
            set --
            ending=fence
            if [ "$kind" = EMBED_FOLDER_OF ]; then
                ending=${paths##* } paths=${paths% *}
            fi
            for path in $paths; do set -- "$@" "${header%/*}/$path"; done
            depends_on "$@"
            case $kind in
            EMBED_FILE) embed_file "$@" ;;
            EMBED_PAGE) embed_page "$@" ;;
            EMBED_FOLDER | EMBED_FOLDER_OF) embed_folder "$@" ;;
            *) echo "$header: expected EMBED_FILE, EMBED_PAGE, EMBED_FOLDER or EMBED_FOLDER_OF, not $kind" >&2 && exit 1 ;;
            esac
        done
} >"$output.part" 3>"$output.d.part"
mv "$output.d.part" "$output.d"
mv "$output.part" "$output"
