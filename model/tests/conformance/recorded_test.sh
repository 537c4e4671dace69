#!/bin/sh
# SPDX-License-Identifier: MIT
#
# recorded_test.sh: the model gives the answers that real servers gave in the .stories files here, and at the same times.
. sim/tests/outside.sh

awk 'FNR == 1 { file = "" } /^fencepost / { close(file); file = ++n ".fence" } file { print >file }' "$tree"/model/tests/conformance/*.stories
for file in *.fence; do
    check "$(grep '^scenario' "$file")" 0 run --quiet "$file"
done

sed 's/db.2.role = "primary"/db.2.role = "standby"/; s/\(kv.[12].x = \)none/\17/' "$(grep -l '^scenario "Only the old' ./*.fence)" >wrong
check "a wrong recording fails, and names what each replica showed" 1 run wrong
says 'db.1.role was "primary" and kv/x was none on db.1'
says 'db.2.role was "primary" and kv/x was none on db.2'
conclude
