#!/bin/sh
# SPDX-License-Identifier: MIT
#
# All commands agree about each kind of file, with its bug and without. kinds.py has the table.
# Slow: it runs every search on sixteen designs.
. sim/tests/outside.sh
kinds=$tree/fuzz/tests/kinds
name="kinds of file by commands"
command -v python3 >/dev/null || { skip "python3 is missing" && conclude && exit; }
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"

if samples; then
    :
elif command -v clang >/dev/null; then
    build clang -fsanitize=fuzzer "$kinds/voter.c"
    mv sim fuzzer
else
    skip "there is no clang"
fi
build "${CC:-cc}" "$kinds/voter.c"
ln -s "$plain" fencepost

for file in "$kinds"/*.fence; do
    name="each command answers ${file##*/}"
    if python3 -B "$kinds/kinds.py" "$file" >out 2>err; then passed=$((passed + $(cat out))); else bad "status $?"; fi
done
conclude
