#!/bin/sh
# make pages: writes the library as pages. Open build/pages/index.html.
. .make/steps.sh
. .make/own_files.sh
make_stage
with_scenarios "${BUILD:?}/fencepost" report -o "$stage"
status=$?
publish "$BUILD/pages"
exit $status
