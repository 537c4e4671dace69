#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A finding leaves out the programs it does not need, however they are written. Comments do not change it.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

write_writers
awk '{ print } /work 1s/ { print "  repeat 1: let unused = 1\n  repeat 2:\n    [fenced] work 1ms" }' writers.fence >bare.fence
printf '%s\n' 'node idle brief' 'idle:' '  wait 1s' 'brief: wait 1s' >>bare.fence
sed 's/$/  # a comment/' bare.fence >after.fence
sed 's/$/  # ends in a colon:/' bare.fence >colon.fence
awk '{ print "# above:"; print; print "      # job \"below\"" }' bare.fence >around.fence

for form in bare after colon around; do
    check "$form: fuzz" 1 fuzz --case open -o found.fence $form.fence
    holds_not found.fence idle
    holds_not found.fence brief
    sed -e 's/ *# .*//' -e '/^$/d' found.fence >$form.found
    [ $form = bare ] || same bare.found $form.found
    check "$form: the finding runs" 0 run found.fence
    rm -f found.fence
done
conclude
