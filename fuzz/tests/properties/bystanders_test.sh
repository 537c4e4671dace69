#!/bin/sh
# SPDX-License-Identifier: MIT
#
# bystanders_test.sh: an unrelated part of a file changes no verdict. It takes every labelled design: see bystanders.py.
# Nightly: it checks each design three times.
# Part of CI: bystanders
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

property bystanders 1000
conclude
