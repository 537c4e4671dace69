#!/bin/sh
# make dist: writes $BUILD/fencepost-VERSION.tar.gz. The same commit gives the same bytes.
set -eu
. .make/release.sh

tar=$(command -v gtar || echo tar)
if ! "$tar" --version 2>/dev/null | grep -q 'GNU tar' || ! have gzip; then
    echo 'make dist needs GNU tar and gzip. Install the packages tar (or gnu-tar) and gzip.' >&2
    exit 1
fi

archive=$BUILD/fencepost-$version.tar.gz
trap 'rm -f "$archive.part" "$archive.files"' EXIT
trap 'exit 1' HUP INT TERM
mkdir -p "$BUILD"

if is_clone; then
    git -c core.quotePath=false ls-files
else
    for top in .ci .clang-format .clang-tidy .clusterfuzzlite .gitattributes .github .gitignore .make \
        LICENSE Makefile README.md fencepost.c fuzz model reports scenarios sim; do
        [ ! -e $top ] || find $top ! -type d
    done
fi >"$archive.files"

# Git also lists tracked files that were deleted.
sort -u "$archive.files" | while IFS= read -r file; do [ ! -e "$file" ] || printf '%s\0' "$file"; done |
    TAR_OPTIONS='' "$tar" -cf "$archive.part" -I 'gzip -9n' --format=ustar --hard-dereference \
        --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX --mtime="@$SOURCE_DATE_EPOCH" \
        --transform="s,^,fencepost-$version/,S" --null -T -
mv "$archive.part" "$archive"
echo "$archive"
