#!/bin/sh
# Each story, as a model and as real programs, breaks the same rules with its fault, and none without it.
# Slow: it plays twenty runs of shell scripts.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"

# breaks RULES OPTION...: of the rules that real programs have, the run breaks exactly these.
breaks() {
    wanted=$1
    shift
    "$fencepost" run --json "$@" >out 2>err
    [ $? -le 1 ] || bad "run $* has no verdict"
    found=$(sed 's/"undecided":.*//' out |
        grep -Eo '"invariant":"(effect-once|no-lost-job|single-holder|one-leader-per-term|progress|at-end)"' |
        cut -d'"' -f4 | sort -u | xargs)
    if [ "$found" = "$wanted" ]; then good; else bad "run $* breaks '$found', and not '$wanted'"; fi
}

story() { # NAME RULES FAULT MODEL PROGRAMS
    name=$1
    printf 'fencepost 2\nscenario "%s"\n%s\n' "$1" "$4" >model.fence
    printf 'fencepost 2\n%s\n' "$5" >programs.fence
    breaks '' model.fence
    breaks '' --real programs.fence
    echo "$3" | tee -a model.fence >>programs.fence
    breaks "$2" model.fence
    breaks "$2" --real programs.fence
}

# Takes a lease of 10 seconds in the file $1, by this node's wall clock.
cat >lease <<'END'
#!/bin/sh
while [ "$(date +%s)" -lt "$(cat "$1" 2>/dev/null || echo 0)" ]; do sleep 1; done
echo $(($(date +%s) + 10)) >"$1"
END
chmod 755 lease

steps() { printf '%s\n' 'node a b' 'a:' && printf '  %s\n' "$@" && printf 'b:\n  wait 1s\n' && printf '  %s\n' "$@"; }
nodes() { printf 'node a runs "%s"\nnode b runs "sleep 1; %s"\n' "$1" "$1"; }

queue='queue jobs lease 10s
  job "7"
until 2m'
jobs='node shop runs "echo queued 7"
line "queued" means job
line "paid" means effect'
early_model="$queue
$(steps 'claim jobs as j' 'effect "paid"' 'work 4s' 'complete j')"
early="$jobs
$(nodes './lease job; test -e done && exit; echo paid 7; sleep 4; touch done')"
late_model="$queue
$(steps 'claim jobs as j' 'work 4s' 'effect "paid"' 'complete j')"
late="$jobs
$(nodes './lease job; test -e done && exit; sleep 4; echo paid 7; touch done')"
story 'a crash after the effect' effect-once 'at 3s: crash a' "$early_model" "$early"
story 'a crash before the effect' '' 'at 3s: crash a' "$late_model" "$late"
story 'a pause that outlasts the lease of a job' effect-once 'at 3s: pause a for 20s' "$late_model" "$late"
story 'a repetition that is accepted' '' 'at 3s: crash a' "$early_model
ignore rule effect-once" "$early
ignore rule effect-once"
story 'a job that is completed before its work' no-lost-job 'at 3s: crash a' "$queue
$(steps 'claim jobs as j' 'complete j' 'work 4s' 'effect "paid"')" "$jobs
$(nodes 'mkdir done || exit 0; sleep 4; echo paid 7')"

lock='lock l redis-nx ttl 10s retry 1s'
holding='line "got" means holding
line "left" means not holding'
story 'a crash frees a lease' '' 'at 3s: crash a' "$lock
$(steps 'acquire l' 'work 4s' 'release l')" "$holding
$(nodes './lease l; echo got; sleep 4; echo left; rm l')"
story 'the clock that ends a lease jumps' single-holder 'at 2500ms: wall b jumps 1m' "lock l redis ttl 10s at b
$(steps 'acquire l' 'work 4s' 'release l')" "$holding
$(nodes './lease l; echo got; sleep 4; echo left; rm -f l')"
story 'a pause between a read and a write' 'at-end single-holder' 'at 3s: pause a for 20s' "$lock
store db n 0
$(steps 'acquire l' 'read db/n as n' 'work 4s' 'write db/n n + 1' 'release l')
at end: expect db/n = 2" "$(nodes './lease l; echo got; n=$(cat n); sleep 4; echo $((n + 1)) >n; echo left')
$holding
at end: expect output \"cat n\" = 2"
story 'a term that is saved too late' one-leader-per-term 'at 3s: crash a' "$lock
store db n 0
$(steps 'acquire l' 'read db/n as n' 'lead term n + 1' 'work 4s' 'write db/n n + 1' 'resign' 'release l')" \
    "$(nodes './lease l; n=$(cat n); echo won $((n + 1)); sleep 4; echo $((n + 1)) >n; rm l')
line \"won\" means leading in term"
story 'a lock that outlives its holder' progress 'at 3s: crash a' "table locks
lock l custom ttl 10s retry 1s
  to acquire:
    insert locks/l owner me
    hold for 10s
  to release:
    delete locks/l where owner = me
until 2m
$(steps 'acquire l' 'work 4s' 'release l')" "$(nodes 'until mkdir l; do sleep 10; done; echo works; sleep 4; rmdir l')
line \"works\" means progress"
conclude
