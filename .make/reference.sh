#!/bin/sh
# make reference: writes scenarios/manual/reference.md from the table of words and scenarios/src/language/rewrite/reference.txt.
FENCEPOST_REFERENCE=1 exec "${BUILD:?}/tests" "the reference has every word"
