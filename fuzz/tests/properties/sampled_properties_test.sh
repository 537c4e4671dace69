#!/bin/sh
# SPDX-License-Identifier: MIT
#
# sampled_properties_test.sh: each property test of this folder, with a few examples.
# Nightly: it checks and searches each of its examples.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

property views 10
property fencing 60
property agreement 2
property bystanders 2
property vary 1
property additions 1
property leases 2
property shrinking 40
conclude
