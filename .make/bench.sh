#!/bin/sh
# make bench: measures speed.
exec "${BUILD:?}/fencepost" bench
