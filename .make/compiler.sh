#!/bin/sh
# compiler.sh: stops a build with one clear message if $CC is missing or too old, before each file fails with its own.
# Any other failure is left to the build, which reports it.

# shellcheck disable=SC2086 # a compiler can have options
macros=$($CC -std=c23 -dM -E -x c /dev/null 2>/dev/null || $CC -dM -E -x c /dev/null 2>/dev/null)
case $? in
0) ;;
127) echo "There is no compiler '$CC'. Install GCC 16, or name it, as in \`make CC=gcc-16\`." >&2 && exit 2 ;;
*) exit 0 ;;
esac
echo "$macros" | awk '
    { macro[$2] = $3 + 0 }
    END { exit macro["__STDC_VERSION__"] < 202311 || (macro["__GNUC__"] < 16 && !macro["__clang__"]) }' && exit 0

cat >&2 <<END
Fencepost is written in C23. It needs GCC 16 or a recent clang, but $CC is older:
  $($CC --version 2>&1 | head -n 1)
Name a newer compiler, as in \`make CC=gcc-16\` or \`make CC=clang-22\`.
END
exit 2
