# Sourced by the scripts that run several checks and add them up.
#
#   step NAME COMMAND...   runs it, keeps its output in $BUILD/log/NAME.step, prints its result and seconds, and all of
#                          its output when it fails. A command whose output has a line "N passed, N failed"
#                          is counted by that line, any other as one; status 77 means that it was skipped.
#                          If ALLOWED_SKIPS names a file of patterns, a skip whose reason matches none is a failure.
#   finish                 prints the sum as the last line; the status is 0 if nothing failed.

BUILD=${BUILD:-build}
MAKE=${MAKE:-make}
[ -n "${JOBS:-}" ] || JOBS=$({ nproc || getconf _NPROCESSORS_ONLN || echo 2; } 2>/dev/null)
passed=0 failed=0 skipped=0

# Flags of what several scripts build. Of all that -g says, what a sanitizer reports needs the lines.
SANITIZE='-g1 -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer'
# For a short test, compiling takes longer than running. Traps check the same as messages, and compile sooner. A trap
# shows its stack, but not which rule of C broke.
[ -z "${FENCEPOST_SHALLOW:-}" ] || SANITIZE="$SANITIZE -fsanitize-undefined-trap-on-error"
# Tracing each comparison costs more than what is compared, and tracing calls through pointers makes a run depend on where
# the program is loaded.
FUZZED='-fsanitize=fuzzer-no-link -fno-sanitize-coverage=trace-cmp,indirect-calls'
# Both `make fuzz` and `make portable` use this build.
FUZZED_SANITIZED="${FUZZ_OPTIMISE:--O1} $FUZZED $SANITIZE"
# A run reserves its trace whole: the shadow of 97 MB is then kept, not given back and faulted in again for each run.
export ASAN_OPTIONS=clear_shadow_mmap_threshold=1000000000:handle_sigill=1:${ASAN_OPTIONS:-}
export UBSAN_OPTIONS=print_stacktrace=1:${UBSAN_OPTIONS:-}

have() { command -v "$1" >/dev/null 2>&1; }

knows_c23() { $1 -std=c23 -E -x c /dev/null >/dev/null 2>&1; }

# Debian 12's `clang` is too old for C23. Its newer ones have their version in their names, but each also has a folder
# with the plain names of the compiler, clang-tidy and the linker.
CLANG_VERSION=22
find_clang() {
    if have "clang-$CLANG_VERSION" && ! knows_c23 clang; then
        PATH=$(dirname "$("clang-$CLANG_VERSION" -print-prog-name=clang)"):$PATH
    fi
}
find_clang

# python_with MODULE: prints a Python that has it. Debian's modules belong to /usr/bin/python3, which may not be the first.
python_with() {
    for python in /usr/bin/python3 python3; do
        "$python" -c "import $1" >/dev/null 2>&1 && echo "$python" && return
    done
}

# Prints the folder of PostgreSQL's server programs. Debian keeps them off the PATH, in a folder for each version.
postgres_folder() {
    for initdb in $(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -t / -k 5nr) "$(command -v initdb)"; do
        [ -x "$initdb" ] && dirname "$initdb" && return
    done
}

# Debian's redis-server is a link to redis-check-rdb, and a system service. redis-tools has the program alone.
redis_program() { command -v redis-server || command -v redis-check-rdb; }

# with_scenarios COMMAND...: appends $SCENARIOS. It is a list, unless the whole text names one file or folder.
with_scenarios() { if [ -e "$SCENARIOS" ]; then "$@" "$SCENARIOS"; else "$@" $SCENARIOS; fi; }

# progress [WORDS]: replaces the line of progress, which only a terminal gets. Without words, it clears that line.
progress() { [ ! -t 2 ] || [ "${TERM:-dumb}" = dumb ] || printf '\r\033[K%.79s\r' "${1:-}" >&2; }

# Copies the program's answer, with its path in each command that it suggests. In a clone it is not on the PATH.
with_program_path() {
    program=$BUILD/fencepost awk '{
        if (match($0, /(^ *|: |`)fencepost [a-z]/))
            $0 = substr($0, 1, RSTART + RLENGTH - 12) ENVIRON["program"] substr($0, RSTART + RLENGTH - 2)
        print
    }'
}

# make_with_progress ARGUMENT...: make, with a count in place of the name of each file.
make_with_progress() {
    { $MAKE -s --no-print-directory 'SAY=@echo "compiling $(words $(LIBRARY))";' "$@"; echo "status $?"; } | {
        compiled=0
        while read -r word rest && [ "$word" != status ]; do
            if [ "$word" = compiling ]; then
                compiled=$((compiled + 1))
                [ $compiled -gt "$rest" ] || progress "compiling part $compiled of at most $rest"
            else
                progress
                echo "$word $rest"
            fi
        done
        progress
        [ "$word $rest" = 'status 0' ]
    }
}

# Sets $gcc and $gcov, and fails if they cannot count lines. gcov reads only what a gcc of its own version wrote, so it
# is the one beside the compiler, such as gcov-16 for CC=gcc-16.
find_gcov() {
    gcc=$(command -v "${CC:-gcc}") && ! "$gcc" --version | grep -q clang || gcc=$(command -v gcc) || return
    gcov=$(echo "$gcc" | sed 's|g\{0,1\}cc\([^/]*\)$|gcov\1|')
    [ "$gcov" != "$gcc" ] && have "$gcov" || gcov=gcov
    have "$gcov" && CC=$gcc sh .make/compiler.sh 2>/dev/null && can "$gcc" --coverage
}

# build_counted TARGET...: after find_gcov, builds below $BUILD/cover, which all coverage scripts share.
build_counted() {
    make_with_progress -j"$JOBS" BUILD="$BUILD/cover" CC="$gcc" CFLAGS='-O0 --coverage -DFENCEPOST_COVERAGE' LDFLAGS= "$@"
}

# Can compiler $1 build and run a program with the flags that follow?
can() {
    can_cc=$1
    shift
    mkdir -p "$BUILD/log"
    can_program=$BUILD/log/can_$$ can_status=1 # another script may ask at the same time
    echo 'int main(void) { return 0; }' >"$can_program.c"
    have "$can_cc" && "$can_cc" "$@" -o "$can_program" "$can_program.c" >/dev/null 2>&1 &&
        $can_run "$can_program" >/dev/null 2>&1 && can_status=0
    rm -f "$can_program" "$can_program".* "can_$$".gc* # with --coverage, clang leaves its counters in this folder
    return $can_status
}
can_run=

# clang prefers the name wasm32-wasip1, but Debian's wasi-libc has only the old one.
WASM_CC="clang -Wno-deprecated --target=wasm32-wasi${WASI_SYSROOT:+ --sysroot=$WASI_SYSROOT}"
can_wasm() {
    mkdir -p "$BUILD/log"
    echo 'int main(void) { return 0; }' | $WASM_CC -std=c23 -x c -o "$BUILD/log/can.wasm" - >/dev/null 2>&1
}

# refused_skips LOG COUNT: prints the skips that ALLOWED_SKIPS does not allow, and fails if there is none.
refused_skips() {
    if grep -aq '^ *skipped:' "$1"; then
        grep -a '^ *skipped:' "$1" | grep -avEf "$ALLOWED_SKIPS"
    else
        [ "$2" -gt 0 ] && echo 'skipped without a reason'
    fi
}

step() {
    step_name=$1
    shift
    mkdir -p "$BUILD/log"
    step_log=$BUILD/log/$(echo "$step_name" | tr ' /:,' '____').step
    step_status=0 step_begun=$(date +%s)
    "$@" >"$step_log" 2>&1 </dev/null || step_status=$?
    step_name="$step_name ($(($(date +%s) - step_begun)) s)"
    counts='^[0-9][0-9]* passed, [0-9][0-9]* failed'
    step_line=$(grep "$counts" "$step_log" | tail -n 1 | tr -d ,)
    # "3 passed 0 failed 1 skipped"
    set -- $step_line
    step_p=${1:-0} step_f=${3:-0} step_s=${5:-0}
    if [ $step_status -eq 77 ]; then
        step_s=$((step_s + 1))
    elif [ $step_status -ne 0 ] && [ "$step_f" -eq 0 ]; then
        step_f=1
    elif [ $step_status -eq 0 ] && [ -z "$step_line" ]; then
        if [ -s "$step_log" ] && ! grep -qv '^skipped' "$step_log"; then step_s=1 step_status=77; else step_p=1; fi
    fi
    # A misspelt assertion of a shell test is a command that is not found, and the shell goes on.
    if [ "$step_f" -eq 0 ] && grep -aEq '\.sh: (line )?[0-9]+: .*: (command )?not found$' "$step_log"; then step_f=1; fi
    if [ -n "${ALLOWED_SKIPS:-}" ] && step_refused=$(refused_skips "$step_log" "$step_s"); then
        echo "$step_refused" | sed 's/^ */FAIL  CI must run this, but it was /' >>"$step_log"
        step_f=$((step_f + 1))
    fi
    passed=$((passed + step_p)) failed=$((failed + step_f)) skipped=$((skipped + step_s))
    if [ "$step_f" -ne 0 ]; then
        echo "FAIL  $step_name"
        grep -v "$counts" "$step_log" | tail -n 200 | sed 's/^/      /'
    else
        echo "$([ $step_status -eq 77 ] && echo skip || echo 'ok  ')  $step_name"
        grep -i '^ *skipped' "$step_log" | sed 's/^/      /' || :
    fi
}

finish() {
    if [ $skipped -ne 0 ]; then
        echo "$passed passed, $failed failed, $skipped skipped"
    else
        echo "$passed passed, $failed failed"
    fi
    [ $failed -eq 0 ]
}
