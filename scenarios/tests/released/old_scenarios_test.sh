#!/bin/sh
# SPDX-License-Identifier: MIT
#
# old_scenarios_test.sh: the scenarios of every release open whole. Each compiles, and has the canonical text that its
# release gave it. A saved search is tied to that text, so no change of it can be declared.
# Slow: it reads the libraries of all releases.
released=scenarios/tests/released
sh $released/texts.sh | awk -f $released/compare.awk $released/texts.txt today=1 -
