# shellcheck shell=sh
# Sourced, after steps.sh, by the scripts that cannot do their work without libFuzzer.

# need_libfuzzer SANITIZERS: ends the script with status 3 unless clang can link with -fsanitize=SANITIZERS.
need_libfuzzer() {
    mkdir -p "$BUILD/log"
    probe=$BUILD/log/libfuzzer
    echo 'int LLVMFuzzerTestOneInput(const char *data, unsigned long size) { return 0; }' >"$probe.c"
    # shellcheck disable=SC2086 # LDFLAGS is a list of flags
    if ! have clang; then
        problem='there is no clang on the PATH'
    elif ! clang -fsanitize="$1" ${LDFLAGS:-} -o "$probe" "$probe.c" >"$probe.err" 2>&1; then
        problem="$(command -v clang) has no libFuzzer (its message is in $probe.err)"
    else
        return 0
    fi
    cat >&2 <<END
Cannot fuzz: $problem. Install a clang with libFuzzer:
  Debian, Ubuntu:  make deps
  Fedora:          dnf install clang compiler-rt
  macOS:           brew install llvm && export PATH="\$(brew --prefix llvm)/bin:\$PATH"
\`fencepost fuzz FILE\` searches a scenario without libFuzzer.
END
    exit 3
}
