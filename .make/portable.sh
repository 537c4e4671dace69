#!/bin/sh
# make portable: the digest of every case, from every compiler and machine at hand, against the golden ones; and the bytes
# of some pages, exports and findings against those of the first.
# clang also compiles the tests. For macOS and FreeBSD, the program and the tests are only linked.
# ONLY is a regular expression for the names of the builds to try.
# Warnings fail a build by gcc or clang where CI is set, and no other: the rest is the plain build's business.
. .make/steps.sh

# make deps-ci installs it from conda-forge.
zig=$BUILD/zig/bin/zig

export REALGCC=gcc # for musl-gcc, which would take Debian's own gcc

golden=scenarios/golden.digests
[ -s "$golden" ] || { echo "there is no $golden: make bless"; exit 1; }

# name | compiler | emulator | flags | folder below build/, if another target builds the same
#
# Compiling takes far longer than the runs, so only the -O3 builds optimise the COLD files of units.mk. musl-gcc is gcc
# with another libc, so one build tries both. gcc's sanitizers are in make test.
# Debian's cross compilers are too old for C23, so clang compiles for those machines, with their libraries and linkers.
variants() {
    can musl-gcc -static || echo 'gcc -O0, char unsigned|gcc||-O0 -funsigned-char|'
    cat <<END
gcc -O3|gcc||-O3|
clang -O0|clang||-O0|
clang -O3|clang||-O3|
musl, gcc -O0, char unsigned|musl-gcc||-O0 -funsigned-char -static|
i686 (32 bits)|clang||--target=i686-linux-gnu -O1 -static|
s390x (big-endian)|clang|$(emulator s390x)|--target=s390x-linux-gnu -O1 -static|
clang sanitizers|clang||$FUZZED_SANITIZED|fuzz/sanitized
END
}

# links TARGET: by zig's clang, which brings the headers and the lists of symbols of other systems.
links() (
    have "$zig" || { echo "skipped: no $zig here (make deps-ci installs it with micromamba)"; exit 77; }
    into=$BUILD/portable/$1
    export ZIG_GLOBAL_CACHE_DIR="$into/cache" ZIG_LOCAL_CACHE_DIR="$into/cache"
    $MAKE -s -j"$JOBS" SAY=@ BUILD="$into" CC="$zig cc -target $1" CFLAGS='-O0 -g0 -fno-sanitize=undefined' LDFLAGS= \
        COUNT_ALLOCATIONS= AR=llvm-ar NM=llvm-nm OBJCOPY=llvm-objcopy all "$into/tests" drivers &&
        $zig cc -target "$1" -Imodel/native model/native/examples/election.c "$into/libfencepost.a" -o "$into/election"
)

emulator() { # prints the command that runs programs for $1
    for name in "qemu-$1" "qemu-$1-static"; do
        have "$name" && echo "$name" && return
    done
    [ "$(uname -m)" = "$1" ] && echo env || echo none
}

variant() { # directory, compiler, emulator, flags, directory of the build
    [ "$3" != none ] || { echo "skipped: no emulator runs it here"; return 77; }
    have "$2" || { echo "skipped: no $2 here"; return 77; }
    can_run=$3
    can "$2" $4 || { echo "skipped: $2 $4 makes nothing that runs here"; return 77; }
    warnings=${WERROR:-} tests=
    case "$2 $4" in
    "clang -O0") tests="$5/tests drivers" ;;
    *--target=*) warnings= ;;
    esac
    # Only gcc has warnings that need optimisation.
    case "$2 $4" in "gcc -O3") cold= ;; *) cold=-O0 ;; esac
    case $2 in musl-gcc) alone=yes ;; *) alone= ;; esac # one build shows that each file compiles by itself
    $MAKE -s -j"$JOBS" SAY=@ BUILD="$5" CC="$2" CFLAGS="$4" COLD_CFLAGS=$cold COLDEST_CFLAGS=$cold LDFLAGS= \
        ALONE=$alone WERROR="$warnings" "$5/fencepost" $tests || return 1
    mkdir -p "$1"
    BUILD=$1 sh .make/golden.sh digests $3 "$5/fencepost" >"$1/digests" || return 1
    diff "$golden" "$1/digests" || return 1
    [ "$(wc -l <"$BUILD/variants")" -gt 1 ] || return 0 # there is nothing to compare its pages with
    sh .make/outputs.sh "$1/outputs" $3 "$5/fencepost" >"$1/outputs.sums" || return 1
    if [ -s "$BUILD/portable/outputs.sums" ]; then
        diff "$BUILD/portable/outputs.sums" "$1/outputs.sums"
    else
        cp "$1/outputs.sums" "$BUILD/portable/outputs.sums" # the first that is built; every other has to say the same
    fi
}

n=0
mkdir -p "$BUILD/portable"
rm -f "$BUILD/portable/outputs.sums"
variants | grep -E "${ONLY:-.}" >"$BUILD/variants"
while IFS='|' read -r name compiler emulator flags built; do
    n=$((n + 1))
    step "$name" variant "$BUILD/portable/$n" "$compiler" "$emulator" "$flags" "$BUILD/${built:-portable/$n}"
done <"$BUILD/variants"
echo "each against the $(wc -l <"$golden") digests of $golden, and the pages, exports and findings of the first"
for target in aarch64-macos x86_64-freebsd; do
    if echo "links for $target" | grep -Eq "${ONLY:-.}"; then step "links for $target" links $target; fi
done
finish
