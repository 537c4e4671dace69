#!/bin/sh
# make top: lists the ten longest functions.
find fencepost.c sim model scenarios fuzz reports -name '*.c' ! -name '*test.c' ! -path '*/peers/*' -exec awk -f .make/top.awk {} +
