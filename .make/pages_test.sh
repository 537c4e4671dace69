#!/bin/sh
# make pages-test: opens each page of `make pages` in a headless browser.
command -v python3 >/dev/null || { echo 'skipped: there is no python3 here' && exit 0; }
exec python3 .make/pages_check.py "${BUILD:?}/pages"
