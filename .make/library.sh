#!/bin/sh
# SPDX-License-Identifier: MIT
#
# library.sh ARCHIVE MAIN-OBJECT OBJECT...: makes libfencepost.a, and beside it a pkg-config file for use without
# installing. A user's code may have a log_append() too, so all our own names are renamed or hidden.
# For another system's objects, set NM=llvm-nm and OBJCOPY=llvm-objcopy.
set -eu
archive=$1 main=$2
shift 2
part=$archive.part.a names=$archive.names
trap 'rm -f "$part" "$names" "$archive.o"' EXIT
rm -f "$part"

# The program itself must build with any toolchain.
leave_out() {
    echo "libfencepost.a is left out, because $1. Only nodes in C need it." >&2
    rm -f "$archive"
    exit 0
}

# A cross compiler knows where its own tools are.
tool() { $CC -print-prog-name="$1" 2>/dev/null | grep . || echo "$1"; }
objcopy=${OBJCOPY:-$(tool objcopy)}

if command -v "$objcopy" >/dev/null; then
    $AR qcs "$part" "$main" "$@"
    # Mach-O puts an underscore before each name. Names that begin with two belong to compilers and sanitizers.
    ${NM:-$(tool nm)} -g --defined-only "$part" | awk '
        NF == 3 && $3 !~ /^_?(main$|fencepost_|LLVMFuzzer|__)/ && !seen[$3]++ {
            name = $3
            sub(/^_?/, "&fencepost__", name)
            print $3, name
        }' >"$names"
    { [ -s "$names" ] && "$objcopy" --redefine-syms="$names" "$part"; } || leave_out "objcopy cannot read these objects"
elif [ "$(uname -s)" = Darwin ]; then
    # Apple has no objcopy, but its linker can hide names. With main() in the same object, libFuzzer cannot link it.
    printf '%s\n' _main '_fencepost_*' '___?san_*' '___ubsan_*' >"$names"
    $CC -r -nostdlib -Wl,-exported_symbols_list,"$names" -o "$archive.o" "$main" "$@" ||
        leave_out "the linker cannot join these objects"
    $AR qcs "$part" "$archive.o"
else
    leave_out "there is no objcopy here"
fi
mv "$part" "$archive"
folder=$(cd "${archive%/*}" && pwd)
sh .make/pkg_config.sh "$PWD/model/native" "$folder" >"$folder/fencepost.pc"
