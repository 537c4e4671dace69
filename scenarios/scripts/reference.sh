#!/bin/sh
# make reference: writes scenarios/manual/reference.md from the table of words and scenarios/language/reference.txt.
FENCEPOST_REFERENCE=1 exec "${BUILD:?}/tests" "the reference has every word"
