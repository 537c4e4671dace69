# SPDX-License-Identifier: MIT
# shellcheck shell=sh disable=SC2154,SC2034 # the variables are those of outside.sh
#
# generated.sh: runs the tests in this folder. Read sim/tests/outside.sh first.

# FENCEPOST_SEED chooses other designs: each value has a range of seeds of its own.
first=$(((${FENCEPOST_SEED:-1} - 1) * 1000 + 1))

# generated NAME OPTION...: runs NAME.py, and adds its counts to ours.
generated() {
    script=$1
    shift
    name="$script.py $*"
    if ! command -v python3 >/dev/null; then
        skip "python3 is missing"
        return
    fi
    python3 -B "$tree/fuzz/tests/generated/$script.py" "$fencepost" --first "$first" "$@" >out 2>err
    if tail -n 1 out | grep -Eq '^[0-9]+ passed, [0-9]+ failed$'; then
        sed '$d' out
        passed=$((passed + $(awk 'END { print $1 }' out)))
        failed=$((failed + $(awk 'END { print $3 }' out)))
    else
        bad "it ended early"
    fi
}
