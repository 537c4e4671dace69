#!/bin/sh
# compiler.sh: stops a build with one clear message if $CC is missing or too old, before each file fails with its own.
# Any other failure is left to the build, which reports it.
# compiler.sh find: prints the first compiler on the PATH that is new enough, or nothing.

# is_fit COMPILER: the status is 1 if it is too old, and 127 if it is missing.
is_fit() {
    # shellcheck disable=SC2086 # a compiler can have options
    macros=$($1 -std=c23 -dM -E -x c /dev/null 2>/dev/null || $1 -dM -E -x c /dev/null 2>/dev/null)
    case $? in
    0) ;;
    127) return 127 ;;
    *) return 0 ;;
    esac
    echo "$macros" | awk '
        { macro[$2] = $3 + 0 }
        END { exit macro["__STDC_VERSION__"] < 202311 || (macro["__GNUC__"] < 16 && !macro["__clang__"]) }'
}

# A name without a version is printed with its path, so that a PATH that leads to another compiler rebuilds everything.
find_fit() {
    for name in cc gcc gcc-16 clang-22 clang; do
        path=$(command -v $name) || continue
        is_fit $name || continue
        case $name in *-*) echo $name ;; *) echo "$path" ;; esac
        return
    done
}

if [ "${1:-}" = find ]; then
    find_fit
    exit 0
fi

exec >&2
is_fit "$CC"
case $? in
0) exit 0 ;;
127) echo "There is no compiler '$CC'. Fencepost needs GCC 16 or a recent clang." ;;
*)
    echo "Fencepost is written in C23. It needs GCC 16 or a recent clang, but $CC is older:"
    echo "  $($CC --version 2>&1 | head -n 1)"
    ;;
esac
other=$(find_fit)
if [ -n "$other" ]; then
    echo "This machine has one that is new enough. Add CC=$other to the make command."
    exit 2
fi
cat <<'END'
Install one. Unless you set CC, make then finds it:
  Debian, Ubuntu:  sudo apt-get install clang-22
  Fedora:          sudo dnf install clang
  macOS:           brew install gcc
END
exit 2
