#!/bin/sh
# make playground: compiles the program to WebAssembly, and joins it with the page into $BUILD/playground.html.
# WASI_SYSROOT says where wasi-libc is, if it is not Debian's.
set -eu
. .make/steps.sh
. .make/own_files.sh
may_replace "$BUILD/playground.html" BUILD

if ! can_wasm; then
    echo "The playground needs clang, lld, wasi-libc and clang's runtime for wasm32. 'make deps FOR=playground' installs them." >&2
    exit 1
fi

# The page has a limit on its size. So all but the core of the simulator is optimised for size alone.
wasi=reports/playground/wasi
$MAKE -s -j"$JOBS" BUILD="$BUILD/wasm" CC="$WASM_CC" CFLAGS=-Os COLD='reports/% scenarios/% fuzz/% model/%' COLD_CFLAGS=-Oz LDFLAGS= \
    CPPFLAGS="-I$wasi -include $wasi/missing.h -D_WASI_EMULATED_SIGNAL -D_WASI_EMULATED_MMAN -D_WASI_EMULATED_GETPID" \
    "$BUILD/wasm/fencepost.wasm"
sh reports/playground/assemble.sh "$BUILD/wasm/fencepost.wasm" "$BUILD/playground.html"
echo "Open $BUILD/playground.html in a browser."
