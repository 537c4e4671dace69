#!/bin/sh
# make check: the short test for packagers. It needs only the built program.
PART=quick exec sh .make/test.sh
