#!/bin/sh
# make check: the short test for packagers. It needs only the built program.
PART=quick exec sh sim/scripts/test.sh
