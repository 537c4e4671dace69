#!/bin/sh
# make report: writes the site to build/site. Its pages link only to each other, so they work from a folder or from any
# address. SCENARIOS: files or folders. OUT: another folder to write to.
# shellcheck disable=SC2086 # SCENARIOS is a list of paths
set -eu
BUILD=${BUILD:-build} SCENARIOS=${SCENARIOS:-scenarios}
out=${OUT:-$BUILD/site}
rm -rf "$out"
"$BUILD/fencepost" report -o "$out" --see 'coverage/index.html=For teachers: an example of each safeguard' $SCENARIOS
"$BUILD/fencepost" coverage -o "$out/coverage.all" --pages .. $SCENARIOS >/dev/null
# The other coverage pages are for contributors: see `make coverage`.
mkdir -p "$out/coverage"
mv "$out/coverage.all/examples.html" "$out/coverage/index.html"
rm -r "$out/coverage.all"
echo "$out/index.html"
