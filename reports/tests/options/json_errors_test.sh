#!/bin/sh
# SPDX-License-Identifier: MIT
#
# json_errors_test.sh: with --json, errors are JSON too, and a folder with --real names the files that it skips.
. sim/tests/outside.sh

has_lines() { if [ "$(wc -l <out)" -eq "$1" ]; then good; else bad "standard output has not $1 lines"; fi; }
printf 'fencepost 2\nlock report central ttl 10s\nnode a\na:\n  aquire report\n' >typo.fence
sed s/aquire/acquire/ typo.fence >good.fence
typo='"errors":[{"file":"typo.fence","line":5,"column":3,"message":"unknown '
missing='"errors":[{"file":"missing.fence","line":null,"column":null,"message":"no such file'

for command in check run trace explain fuzz exhaust shrink gates growth coverage situations; do
    check "$command --json gives the place of an error" 2 "$command" --json typo.fence
    says "$typo"
    says "did you mean 'acquire'?"
    has_lines 1
    check "$command --json names a missing file" 2 "$command" --json missing.fence
    says "$missing"
    has_lines 1
done

check "each of several files has one line, with its own errors" 2 check --json -j 1 typo.fence missing.fence good.fence
says "$typo"
says "$missing"
has_lines 3
for command in coverage situations; do
    check "$command still prints one object if one of two files is wrong" 2 "$command" --json good.fence typo.fence
    says "$typo"
    has_lines 1
done
check "an unknown case is an error" 2 run --json --case other good.fence
says "\"message\":\"no case 'other'"
check "a wrong fault on the command line has no line" 2 run --json --only 'at 1s: puase a' good.fence
says '"line":null,"column":null,"message":"unknown fault '
has_lines 1
check "a wrong use of an option has no file" 2 check --json --fix - good.fence
says '"errors":[{"file":null,"line":null,"column":null,"message":"--fix '
check "a good file has no errors" 0 run --json good.fence
says_not '"errors"'
check "without --json, errors stay on standard error" 2 check typo.fence
has_lines 0

mkdir folder
cp good.fence folder
printf 'fencepost 2\nnode a runs "true"\n' >folder/program.real
check "a folder with --real names the file that it skips" 0 run --real folder
complains 'skipped folder/program.real'
check "without --real, only models are expected" 0 run folder
if [ -s err ]; then bad "it complains"; else good; fi

conclude
