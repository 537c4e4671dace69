#!/bin/sh
# make playground-test: builds the playground and tests it in a browser. In CI, a missing tool is a failure.
. .make/steps.sh

if [ -z "${CI:-}" ] && ! { can_wasm && have python3; }; then
    echo "skipped: the playground's tests need python3 and the tools for WebAssembly (make deps-ci)"
    exit 0
fi
step "build the playground" sh .make/playground.sh
[ "$failed" -ne 0 ] ||
    step "the playground in a browser" python3 reports/tests/playground/browser_test.py "$BUILD/playground.html" "$BUILD/fencepost"
finish
