#!/bin/sh
# SPDX-License-Identifier: MIT
#
# all_properties_test.sh: the same as sampled_properties_test.sh, for all labelled designs but the slow ones.
# Nightly: it searches each design many times.
# Part of CI: properties
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

property views 200
property fencing 5000
property agreement 1000
property vary 20
property additions 20
property leases 24
property mutated_writes 20
property shrinking 900
conclude
