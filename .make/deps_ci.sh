#!/bin/sh
# make deps-ci: installs the test tools, and also the compilers, emulators and linters that CI uses.
exec sh .make/deps.sh test ci nightly
