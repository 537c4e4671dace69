#!/bin/sh
# SPDX-License-Identifier: MIT
#
# released_test.sh: the scenarios and command lines of the last release still do what they did, unless
# released/last/changes.txt gives a reason.
# Slow: it runs the whole library, and many searches.
released=scenarios/tests/released
wanted=$(mktemp) || exit 3
trap 'rm -f "$wanted"' EXIT

cat $released/last/facts.txt $released/last/changes.txt |
    awk -v machine="$(uname -sm)" '!/ --real / || machine == "Linux x86_64"' >"$wanted"
sh $released/facts.sh | awk -f $released/compare.awk "$wanted" today=1 -
