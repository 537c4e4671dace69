#!/bin/sh
# make format: lays out all C files.
find fencepost.c sim model scenarios fuzz reports -name '*.[ch]' -exec clang-format -i {} +
