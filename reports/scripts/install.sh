#!/bin/sh
# install.sh install LINK-COMMAND... | uninstall | installcheck: the make targets of these names.
# The folders come in the environment, where any character is safe.
set -eu
umask 022

absolute() { case $1 in /*) printf %s "$1" ;; *) printf %s "$PWD/$1" ;; esac }

library=$(absolute "${TO_DATA:?}")/fencepost/scenarios
bin=${TO_ROOT?}${TO_BIN:?}
data=$TO_ROOT$TO_DATA
doc=$TO_ROOT${TO_DOC:?}
man=$TO_ROOT${TO_MAN:?}/man1/fencepost.1
bash=$data/bash-completion/completions/fencepost
zsh=$data/zsh/site-functions/_fencepost
fish=$data/fish/vendor_completions.d/fencepost.fish
pages='LICENSE README.md fuzz/README.md reports/README.md scenarios/manual/timeline.svg scenarios/manual/playground.webp
    scenarios/manual/trace.schema.json sim/README.md .github/CONTRIBUTING.md'

for folder in "$data/fencepost" "$doc"; do
    if [ -e "$folder/fencepost.c" ]; then
        printf '%s holds the sources of Fencepost. Choose another datadir or docdir.\n' "$folder" >&2
        exit 2
    fi
done

part=
trap '[ -z "$part" ] || rm -f "$part"' EXIT

# put FILE COMMAND...: the command's output becomes the file, whole or not at all.
put() {
    part=$1.part
    shift
    mkdir -p "${part%/*}"
    "$@" >"$part"
    mv -f "$part" "${part%.part}"
}

built() { ${RUN:-} "${BUILD:?}/fencepost" "$@"; }

install_all() {
    mkdir -p "$bin"
    part=$bin/fencepost.part
    bytes=$(printf %s "$library" | od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) printf "%s,", $i }')
    "$@" "-DINSTALLED_BYTES=${bytes}0" -o "$part"
    mv -f "$part" "$bin/fencepost"

    rm -rf "$data/fencepost/scenarios"
    files=$(find scenarios -name '*.fence' -o -name '*.md' -o -name '*.key')
    while IFS= read -r file; do put "$data/fencepost/$file" cat "$file"; done <<END
$files
END
    for file in $pages; do
        [ ! -e "$file" ] || put "$doc/$file" cat "$file"
    done
    # The manual's pages link to files in scenarios/.
    target=$library
    [ "$doc" != "$data/doc/fencepost" ] || target=../../fencepost/scenarios
    [ ! -L "$doc/scenarios" ] || rm "$doc/scenarios"
    [ -e "$doc/scenarios" ] || ln -s "$target" "$doc/scenarios"

    put "$man" built manual "$library"
    put "$bash" built completion bash
    put "$zsh" built completion zsh
    put "$fish" built completion fish
    printf 'Installed %s\n  library: %s\n  manual:  %s\n' "$bin/fencepost" "$data/fencepost/scenarios" "$doc/README.md"
}

uninstall_all() {
    rm -f "$bin/fencepost" "$man" "$bash" "$zsh" "$fish"
    for file in $pages; do rm -f "$doc/$file"; done
    [ ! -L "$doc/scenarios" ] || rm "$doc/scenarios"
    rm -rf "$data/fencepost/scenarios"
    rmdir "$doc/.github" "$doc/fuzz" "$doc/reports" "$doc/sim" "$doc" "$data/fencepost" 2>/dev/null ||
        : # files of others may be in them
}

check_installed() {
    program=$(absolute "$bin")/fencepost
    # Below DESTDIR the library is not yet where the program looks for it.
    if [ -n "$TO_ROOT" ]; then cd "$data/fencepost"; else cd "$bin"; fi
    ${RUN:-} "$program" run --quiet scenarios
}

case $1 in
install) shift && install_all "$@" ;;
uninstall) uninstall_all ;;
installcheck) check_installed ;;
*) echo "expected install, uninstall or installcheck, not '$1'" >&2 && exit 2 ;;
esac
