#!/bin/sh
# make format: lays out all C files.
find fencepost.c sim model scenarios fuzz reports -name '*.[ch]' ! -path '*/peers/*' ! -path '*/released/*' \
    -exec "$(command -v clang-format-14 || echo clang-format)" -i {} +
