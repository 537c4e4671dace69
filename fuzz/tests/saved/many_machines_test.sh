#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The manual's recipe with GNU parallel gives the same result if one shard is killed and run again.
# Nightly: it runs the recipe three times.
# Part of CI: first-steps
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

name="the recipe for many machines"
if ! command -v parallel >/dev/null; then
    skip "GNU parallel is missing"
    conclude
    exit
fi
sed -n 's/^    //p' "$tree/scenarios/manual/many-machines.md" >recipe
mkdir bin whole killed
cat >bin/fencepost <<END
#!/bin/sh
echo "\$*" >>calls
case "\$*" in *' 3/16') if rm kill-once 2>/dev/null; then "$fencepost" "\$@" | head -c 100; kill -KILL \$\$; fi ;; esac
exec "$fencepost" "\$@"
END
chmod +x bin/fencepost
export PATH="$PWD/bin:$PATH" PARALLEL_HOME="$PWD"

# follow FOLDER COMMAND STATUS. The first two lines only set variables. The merge gives 1 if the script would go on.
follow() {
    (cd "$1" && sh -c "$(sed -n "1,2p; $(($2 + 2))p" ../recipe) && [ $2 != 2 ]") >out 2>err
    status=$?
    if [ $status -eq "$3" ]; then good; else bad "command $2 gives $status, not $3"; fi
}

"$fencepost" new election | tee whole/election.fence >killed/election.fence
follow whole 1 0
follow whole 2 1

name="a killed shard fails the first command, and the merge refuses it"
: >killed/kill-once
follow killed 1 1
follow killed 2 2

name="the second try repeats only that shard, and loses nothing"
rm killed/calls
follow killed 1 0
if [ "$(wc -l <killed/calls)" -eq 1 ]; then good; else bad "it repeats others"; fi
follow killed 2 1
same whole/all killed/all
follow killed 3 1
check "the finding replays" 0 run killed/found.fence --json
says '"verdict":"violates"'

name="a changed file is searched again"
rm whole/calls
echo 'may drop' >>whole/election.fence
follow whole 1 0
if [ "$(wc -l <whole/calls)" -eq 16 ]; then good; else bad "it reuses results"; fi
follow whole 2 0

for outcome in today:1 raft:0; do
    name="the whole recipe ends with ${outcome#*:} for case ${outcome%:*}, also under sh -e"
    sed "s/case today/case ${outcome%:*}/" recipe >killed/script
    rm -f killed/found.fence
    (cd killed && sh -e script) >out 2>err
    status=$?
    [ $status -ne 1 ] || is_there killed/found.fence
    if [ $status -eq "${outcome#*:}" ]; then good; else bad "it gives $status"; fi
done
conclude
