#!/bin/sh
# make fuzz-selftest: checks how soon the search finds the deep bugs of fuzz/seeded.
exec "${BUILD:?}/tests" fuzz/tests/seeded_test
