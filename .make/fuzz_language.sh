#!/bin/sh
# make fuzz-language FUZZ_RUNS=N: make fuzz for the language, as CI does it: from the same corpus each time.
exec env TARGET=language SCENARIO= FRESH=yes SEED=1 FLAVOUR= RUNS="${FUZZ_RUNS:-20000}" sh .make/fuzz.sh
