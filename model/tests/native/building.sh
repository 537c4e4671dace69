# Sourced by the tests of nodes in C, after outside.sh.
# shellcheck shell=sh disable=SC2154,SC2034 # the variables are those of outside.sh
plain=$fencepost
export PKG_CONFIG_PATH="${plain%/*}"

if ! flags=$(pkg-config --cflags --libs fencepost 2>err); then
    skip "it needs pkg-config, and libfencepost.a beside the program"
    conclude
    exit
fi

# build COMPILER ARGUMENT...: from now on, `check` runs that program.
build() {
    name="builds: $*" fencepost=$PWD/sim
    # pkg-config puts a backslash before each space in a path.
    if eval '"$@"' "$flags" -o sim >out 2>err; then good; else bad "status $?"; fi
}

# probe ACT LINE...: s.fence, in which two nodes run probe.c with that member of its enum.
probe() {
    act=$(awk -v act="$1" '/^enum act/ { first = NR } $1 ~ "^" act ",?$" { print NR - first; exit }' \
        "$tree/model/tests/native/probe.c")
    shift
    printf '%s\n' 'fencepost 2' 'node a b' 'until 3s' "$@" 'a, b:' "  let my.act = $act" '  native' >s.fence
}

# dies ACT TEXT: the search finds that death with one fault, and the other commands tell it too.
dies() {
    probe "$1" 'may crash'
    check "$1 is a finding" 1 fuzz s.fence -j 2 -o found.fence
    complains 'with 1 fault'
    complains "$2"
    for command in run explain trace; do
        check "$command tells $1" 0 $command found.fence
        says "$2"
    done
}
