#!/bin/sh
# new_files.sh FIND-TEST...: prints the matching source files that the released version did not have.
find .ci .make sim model scenarios fuzz reports -type f "$@" | grep -vxFf .ci/sources.txt | LC_ALL=C sort
