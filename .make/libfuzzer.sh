# shellcheck shell=sh
# Sourced, after steps.sh, by the scripts that cannot do their work without libFuzzer.

# shell_word TEXT: prints it so that it can be pasted into a command.
shell_word() {
    case $1 in
    *[!A-Za-z0-9_./,:=+@%-]*) printf "'%s'" "$(printf %s "$1" | sed "s/'/'\\\\''/g")" ;;
    *) printf %s "$1" ;;
    esac
}

# need_libfuzzer SANITIZERS: sets $clang to a compiler that can link with -fsanitize=SANITIZERS, or ends the script with
# status 3. That is CC if it can. Apple's cc is a clang without libFuzzer, so the clang on the PATH is tried next.
need_libfuzzer() {
    mkdir -p "$BUILD/log"
    probe=$BUILD/log/libfuzzer
    echo 'int LLVMFuzzerTestOneInput(const char *data, unsigned long size) { return 0; }' >"$probe.c"
    problem=
    # shellcheck disable=SC2086 # a compiler can have options, and LDFLAGS is a list of flags
    for clang in "${CC:-clang}" clang; do
        if [ "$clang" = clang ]; then have clang; else $clang --version 2>/dev/null | grep -q 'clang version'; fi || continue
        if $clang -std=c23 -fsanitize="$1" ${LDFLAGS:-} -o "$probe" "$probe.c" >"$probe.err" 2>&1; then
            [ -z "$problem" ] || echo "note: $CC lacks C23 or libFuzzer, so $(command -v clang) builds the fuzzer." >&2
            return 0
        fi
        problem="$(command -v "$clang" || echo "$clang") lacks C23 or libFuzzer (its message is in $probe.err)"
    done
    cat >&2 <<END
Cannot fuzz: ${problem:-there is no clang on the PATH}. Install a clang with libFuzzer, or name one, as in CC=clang-$CLANG_VERSION:
  Debian, Ubuntu:  make deps FOR=fuzz   (it installs clang $CLANG_VERSION and its runtime)
  Fedora:          dnf install clang compiler-rt
  macOS:           brew install llvm && export PATH="\$(brew --prefix llvm)/bin:\$PATH"
This searches a scenario without libFuzzer:
  make && $BUILD/fencepost fuzz $(shell_word "${SCENARIO:-scenarios/start/election.fence}")
END
    exit 3
}
