#!/bin/sh
# make pages: writes the library as pages. Open build/pages/index.html.
. .make/own_files.sh
make_stage
# shellcheck disable=SC2086 # a list of paths
"${BUILD:?}/fencepost" report -o "$stage" $SCENARIOS
status=$?
publish "$BUILD/pages"
exit $status
