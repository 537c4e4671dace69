#!/bin/sh -eu
# SPDX-License-Identifier: MIT
#
# build.sh: the fuzz targets as a cluster builds them. It takes no more from outside than the contract names: CC, CFLAGS,
# CXX, CXXFLAGS, LIB_FUZZING_ENGINE, and the folders SRC (the tree is SRC/fencepost), WORK and OUT. For each
# fuzz/libfuzzer/TARGET_fuzz.c it leaves in OUT:
#
#   TARGET                   the program; it reads nothing of the tree when it runs
#   TARGET_seed_corpus.zip   its first inputs
#   TARGET.dict              the words it may use
#   TARGET.options           how to run it
set -eu
cd "$SRC/fencepost"
built=$WORK/fencepost

zip_folder() { # folder archive: what stands in the folder, without its path
    rm -f "$2"
    if command -v zip >/dev/null 2>&1; then
        (cd "$1" && find . -type f | LC_ALL=C sort | zip -q -X -@ "$2")
    elif command -v python3 >/dev/null 2>&1; then
        (cd "$1" && python3 -c '
import os, sys, zipfile
with zipfile.ZipFile(sys.argv[1], "w", zipfile.ZIP_DEFLATED) as z:
    for name in sorted(os.listdir(".")):
        z.write(name)' "$2")
    else
        echo "build.sh: a seed corpus is a zip: neither zip nor python3 is here to make one" >&2
        exit 1
    fi
}

for source in fuzz/libfuzzer/*_fuzz.c; do
    target=$(basename "$source" _fuzz.c)
    make -s -j"$(nproc)" BUILD="$built" "$built/fuzz/libfuzzer/${target}_fuzz.o" "$built/engine.a"
    $CXX $CXXFLAGS -o "$OUT/$target" "$built/fuzz/libfuzzer/${target}_fuzz.o" "$built/engine.a" $LIB_FUZZING_ENGINE

    # The program that writes the seeds runs here, so it gets no sanitizer.
    BUILD=$built/plain CFLAGS='' sh .make/fuzz_seeds.sh "$target" "$built/$target"
    cp "$built/$target/$target.dict" "$OUT"
    zip_folder "$built/$target/seeds" "$OUT/${target}_seed_corpus.zip"

    if [ -f "fuzz/oss-fuzz/$target.options" ]; then
        cp "fuzz/oss-fuzz/$target.options" "$OUT/$target.options"
    else
        printf '[libfuzzer]\nmax_len = 4096\ntimeout = 20\ndict = %s.dict\n' "$target" >"$OUT/$target.options"
    fi
done
