#!/bin/sh
# make pages: writes the library as pages. Open build/pages/index.html.
rm -rf "${BUILD:?}/pages"
# shellcheck disable=SC2086 # a list of paths
exec "$BUILD/fencepost" report -o "$BUILD/pages" $SCENARIOS
