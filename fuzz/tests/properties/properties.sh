# SPDX-License-Identifier: MIT
# shellcheck shell=sh disable=SC2154,SC2034 # the variables are those of outside.sh
#
# properties.sh: runs the property tests in this folder. Read sim/tests/outside.sh first.

# property NAME COUNT: FENCEPOST_SEED chooses other examples.
property() {
    name="the property test $1.py, with $2 examples"
    if ! command -v python3 >/dev/null; then
        skip "python3 is missing"
    elif python3 -B "$tree/fuzz/tests/properties/$1.py" "$fencepost" "${FENCEPOST_SEED:-1}" "$2" >out 2>err; then
        passed=$((passed + $(awk 'END { print $1 }' out)))
    else
        bad "$(tail -n 1 out)"
    fi
}
