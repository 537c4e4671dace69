#!/bin/sh
# install.sh install LINK-COMMAND... | uninstall | installcheck: the make targets of these names.
# The folders come in the environment, where any character is safe.
set -eu
umask 022
. .make/own_files.sh

absolute() { case $1 in /*) printf %s "$1" ;; *) printf %s "$PWD/$1" ;; esac }

library=$(absolute "${TO_DATA:?}")/fencepost/scenarios
bin=${TO_ROOT?}${TO_BIN:?}
data=$TO_ROOT$TO_DATA
doc=$TO_ROOT${TO_DOC:?}
man=$TO_ROOT${TO_MAN:?}/man1/fencepost.1
bash=$data/bash-completion/completions/fencepost
zsh=$data/zsh/site-functions/_fencepost
fish=$data/fish/vendor_completions.d/fencepost.fish
built_archive=${BUILD:?}/libfencepost.a
archive=$TO_ROOT${TO_LIB?}/libfencepost.a
pc=$TO_ROOT$TO_LIB/pkgconfig/fencepost.pc
header=$TO_ROOT${TO_INCLUDE:?}/fencepost.h
vim=$data/vim/vimfiles
vim_kinds='compiler ftdetect ftplugin syntax'
vscode=$data/fencepost/vscode
checksums=$data/fencepost/$LIST
# Version 0.1 also put these into docdir.
old_pages='.github/CONTRIBUTING.md fuzz/README.md reports/README.md reports/playground.webp reports/timeline.svg
    reports/trace.schema.json sim/README.md'

for folder in "$data/fencepost" "$doc"; do
    if [ -e "$folder/fencepost.c" ]; then
        printf '%s holds the sources of Fencepost. Choose another datadir or docdir.\n' "$folder" >&2
        exit 2
    fi
done

part='' scratch=''
trap 'rm -rf ${part:+"$part"} ${scratch:+"$scratch"}' EXIT
trap 'exit 1' HUP INT TERM

# put FILE COMMAND...: the command's output becomes the file, whole or not at all.
put() {
    part=$1.part
    shift
    mkdir -p "${part%/*}"
    "$@" >"$part"
    mv -f "$part" "${part%.part}"
    printf '%s\n' "${part%.part}" >>"$scratch/installed"
}

# The checksum, size and last name of each file. A whole path would have DESTDIR in it.
fingerprints() { with_each cksum | sed 's|^\([0-9]* [0-9]*\) .*/|\1 |'; }

library_files() {
    find scenarios -type f ! -path 'scenarios/tests/*' ! -path scenarios/README.md \
        \( -name '*.fence' -o -name '*.md' -o -name '*.key' -o -name '*.hidden' -o -path 'scenarios/manual/*' \
        -o -path 'scenarios/real/examples/*' \)
}

built() { ${RUN:-} "${BUILD:?}/fencepost" "$@"; }

# Sets $page to an up-to-date playground.html, or fails and sets $no_page to the reason.
find_playground() {
    no_page='PLAYGROUND=no'
    [ "${PLAYGROUND:-}" != no ] || return
    page=$BUILD/playground.html
    if [ -f "$page" ] && [ -z "$(find Makefile .make fencepost.c sim model scenarios fuzz reports -newer "$page")" ]; then
        return 0
    fi
    # `sudo make install` must leave no file of root's in somebody else's build folder.
    [ -n "$(find "$BUILD/." -prune -user "$(id -u)")" ] || page=$scratch/playground.html
    no_page="it needs clang, lld, wasi-libc and clang's runtime for wasm32, which 'make deps FOR=playground' installs"
    (BUILD=${page%/*} && . .make/steps.sh && can_wasm) || return
    echo 'Building the playground. This takes about a minute; PLAYGROUND=no leaves it out.'
    no_page='its build failed'
    BUILD=${page%/*} sh .make/playground.sh >/dev/null
}

# The pages about the source code are not installed, so links to them become plain text.
readme() {
    sed -E 's,\[([^]]*)\]\(((\.ci|\.github|sim|model|fuzz|reports)/|scenarios/README\.md)[^)]*\),\1,g' README.md
}

loose_data() {
    for file in LICENSE README.md playground.html $old_pages; do printf '%s\n' "$doc/$file"; done
    for kind in $vim_kinds; do printf '%s\n' "$vim/$kind/fence.vim"; done
}

remove_old_folders() {
    rmdir "$doc/.github" "$doc/fuzz" "$doc/reports" "$doc/sim" 2>/dev/null || : # files of others may be in them
}

# pkg-config searches only the system's folders, so it misses a library in a home folder.
advise_pkg_config() {
    folder=$(absolute "${pc%/*}")
    found=$(pkg-config --variable=libdir fencepost 2>/dev/null) || found=
    ours=$(PKG_CONFIG_PATH=$folder pkg-config --variable=libdir fencepost 2>/dev/null) || ours=
    [ -z "$found" ] || [ "$found" != "$ours" ] || return 0
    echo 'To build nodes in C, first tell pkg-config where the library is:'
    # shellcheck disable=SC2016 # the user's shell expands it
    printf '  export PKG_CONFIG_PATH=%s"${PKG_CONFIG_PATH:+:$PKG_CONFIG_PATH}"\n' \
        "'$(printf %s "$folder" | sed "s/'/'\\\\''/g")'"
}

install_all() {
    scratch=$(mktemp -d)
    find_playground || page= # first, so that an interruption of the long build changes nothing

    mkdir -p "$bin"
    part=$bin/fencepost.part
    bytes=$(printf %s "$library" | od -An -v -tu1 | awk '{ for (i = 1; i <= NF; i++) printf "%s,", $i }')
    "$@" "-DINSTALLED_BYTES=${bytes}0" -o "$part"
    mv -f "$part" "$bin/fencepost"
    printf '%s\n' "$bin/fencepost" >"$scratch/installed"

    rm -f "$checksums"
    loose_data | with_each rm -f
    [ ! -L "$doc/scenarios" ] || rm "$doc/scenarios"
    rm -rf "$data/fencepost/scenarios" "$data/fencepost/c-nodes" "$vscode"
    remove_old_folders
    files=$(library_files)
    while IFS= read -r file; do put "$data/fencepost/$file" cat "$file"; done <<END
$files
END
    put "$doc/LICENSE" cat LICENSE
    put "$doc/README.md" readme
    [ -z "$page" ] || put "$doc/playground.html" cat "$page"
    # The manual stays in the library, because it links to the scenarios around it.
    target=$library
    [ "$doc" != "$data/doc/fencepost" ] || target=../../fencepost/scenarios
    [ -e "$doc/scenarios" ] || ln -s "$target" "$doc/scenarios"

    if [ -f "$built_archive" ] && [ -n "$TO_LIB" ]; then
        put "$archive" cat "$built_archive"
        put "$header" cat model/native/fencepost.h
        put "$pc" sh .make/pkg_config.sh "$(absolute "$TO_INCLUDE")" "$(absolute "$TO_LIB")"
    else
        echo "libfencepost.a is not installed. Only nodes in C need it; it takes objcopy, libdir and includedir." >&2
    fi
    for file in model/native/examples/*; do put "$data/fencepost/c-nodes/${file##*/}" cat "$file"; done

    put "$man" built manual "$library"
    put "$bash" built completion bash
    put "$zsh" built completion zsh
    put "$fish" built completion fish
    built editors -o "$scratch" >/dev/null
    for kind in $vim_kinds; do put "$vim/$kind/fence.vim" cat "$scratch/vim/$kind/fence.vim"; done
    for file in "$scratch"/vscode/*; do put "$vscode/${file##*/}" cat "$file"; done
    put "$checksums" fingerprints <"$scratch/installed"

    printf 'Installed %s\n' "$bin/fencepost"
    if [ -n "$page" ]; then page=$doc/playground.html; else page="not installed: $no_page"; fi
    printf '  %-11s %s\n' library: "$data/fencepost/scenarios" manual: "$doc/scenarios/manual/README.md" playground: "$page"
    [ -n "$TO_ROOT" ] || [ ! -f "$pc" ] || advise_pkg_config
}

# Prints the files that are in the places where install writes.
candidates() {
    printf '%s\n' "$bin/fencepost" "$man" "$bash" "$zsh" "$fish"
    [ -z "$TO_LIB" ] || printf '%s\n' "$archive" "$header" "$pc"
    loose_data
    if [ -f "$checksums" ]; then
        find "$data/fencepost/scenarios" "$data/fencepost/c-nodes" "$vscode" -type f 2>/dev/null || :
    else
        {
            library_files
            printf '%s\n' scenarios/README.md vscode/package.json vscode/language-configuration.json vscode/fence.tmLanguage.json
            for file in model/native/examples/*; do echo "c-nodes/${file##*/}"; done
        } | while IFS= read -r file; do printf '%s\n' "$data/fencepost/$file"; done
    fi
}

# Earlier versions wrote no checksums. If their library is there, the names have to do.
uninstall_all() {
    if [ ! -f "$checksums" ] && [ ! -f "$data/fencepost/scenarios/seeds/f1-paused-leader.fence" ]; then
        printf 'Nothing is removed, because Fencepost is not installed in %s. Give the variables that make install had.\n' "$data" >&2
        return
    fi
    candidates | regular_files | while IFS= read -r file; do
        if [ ! -f "$checksums" ] || grep -qxF -- "$(cksum <"$file") ${file##*/}" "$checksums"; then
            printf '%s\n' "$file"
        else
            printf '%s stays, because it is not as make install wrote it.\n' "$file" >&2
        fi
    done | with_each rm -f
    rm -f "$checksums"
    case $(readlink "$doc/scenarios") in */fencepost/scenarios) rm "$doc/scenarios" ;; esac
    find "$data/fencepost/scenarios" "$data/fencepost/c-nodes" "$vscode" -depth -type d -exec rmdir {} + 2>/dev/null || :
    remove_old_folders
    rmdir "$doc" "$data/fencepost" 2>/dev/null || :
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
