#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A make target uses each variable that it is given, or says that it does not.
. sim/tests/outside.sh
mkdir built
ln -s "$fencepost" built/fencepost

# makes NAME STATUS ARGUMENT...: with the program that exists, and with $exported in the environment.
exported=
makes() {
    name=$1 wanted=$2
    shift 2
    env -i PATH="$PATH" ${exported:+"$exported"} make -s -C "$tree" BUILD="$work/built" MAKE=true "$@" >out 2>err
    got=$?
    if [ $got -eq "$wanted" ]; then good; else bad "status $got, not $wanted"; fi
}

printf '%s\n' 'fencepost 2' 'case today' 'store db' 'node w1' 'w1:' '  write db/k 1' >good.fence
{ cat good.fence && echo 'at end: expect db/k = 2'; } >"it's wrong.fence"

makes 'replay plays SCENARIO, and fails with it' 2 replay SCENARIO="$work/it's wrong.fence"
says "it's wrong.fence"
holds_not err ignores
makes 'it leaves the library out' 0 replay SCENARIO="$work/good.fence"
says '1 scenario, 1 case: all as expected'
makes 'SCENARIOS is a list' 0 replay SCENARIOS="$work/good.fence scenarios/seeds/f1-paused-leader.fence"
says '2 scenarios'
cp good.fence 'also good.fence'
makes 'unless it names one file' 0 replay SCENARIOS="$work/also good.fence"
says '1 scenario'
exported=prefix=/somewhere
makes 'an exported prefix gets a note' 0 -n uninstall
complains 'ignores an exported prefix'
exported=SCENARIO=$work/good.fence
makes 'an exported SCENARIO is played beside SCENARIOS' 0 replay SCENARIOS=scenarios/seeds/f1-paused-leader.fence
says '2 scenarios'
makes 'report says that it ignores an exported SCENARIO' 0 -n report
complains 'make report ignores SCENARIO. Here it takes: OUT SCENARIOS'
exported=OUT=/somewhere
makes 'a variable that may be exported for another program gets no note' 0 -n replay
silent
exported=

while read -r ignored goals; do
    # shellcheck disable=SC2086 # goals and variables
    makes "make $goals" 0 -n $goals
    if [ "$ignored" = nothing ]; then silent; else complains "ignores $ignored."; fi
done <<END
CASE replay CASE=today
FILE replay FILE=a.fence
SCENARIOS fuzz SCENARIOS=a.fence
SCENARIO fuzz TARGET=language SCENARIO=a.fence
CASE coverage SCENARIO=a.fence CASE=today
FULL coverage SCENARIO=a.fence FULL=yes
OUT pages OUT=folder
nothing coverage NODE=a.c CASE=today
nothing replay fuzz SCENARIO=a.fence CASE=today
END

makes 'a BUILD with a space is refused' 2 clean BUILD="$work/built and more"
complains 'without spaces'

exported=HOME=/home/ann
makes 'a leading ~/ is the home folder' 0 -n uninstall 'prefix=~/my programs'
says "TO_BIN='/home/ann/my programs/bin'"
makes 'so it is for each path of a list' 0 -n replay 'SCENARIOS=~/a ~/b c~/d'
says "SCENARIOS='/home/ann/a /home/ann/b c~/d'"
makes 'deps names what it can install' 2 deps FOR=lcov BUILD="$work/empty"
complains 'FOR takes fuzz, coverage, playground or test'
conclude
