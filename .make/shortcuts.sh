#!/bin/sh
# make shortcuts: breaks each shortcut of the search on purpose, and expects fuzz/tests/grid_test.c to notice.
# Where no search of that test goes wrong without a guard, early_end_test.c or symmetry_test.c asks the guard directly.
. .make/steps.sh

here=$BUILD/shortcuts
mkdir -p "$here"

# The other files that are compiled together with this one (units.mk). The compiler's list of dependencies has them.
rest_of_unit() {
    find "$BUILD/${1%%/*}" -name '*.d' -exec grep -qF "$1" {} \; -exec cat {} + | tr ' ' '\n' |
        sed -n 's|^\./||; /\.c$/p' | sort -u | grep -vxF "$1"
}

# is_noticed FILE SED-SCRIPT TEST. The changed file and the rest of its unit come before the archive, so the linker
# takes them.
# shellcheck disable=SC2046 # a list of files
is_noticed() {
    sed "$2" "$1" >"$here/broken.c"
    if cmp -s "$1" "$here/broken.c"; then echo "$1 no longer has the line that '$2' changes" && return 1; fi
    ${CC:-cc} -std=c23 -O1 -w -I. -D_POSIX_C_SOURCE=200809L -D_DARWIN_C_SOURCE -D_FILE_OFFSET_BITS=64 -o "$here/tests" \
        "$here/broken.c" $(rest_of_unit "$1") sim/tests/test.c "$BUILD/fuzz/tests/grid_test.o" \
        "$BUILD/fuzz/tests/early_end_test.o" "$BUILD/scenarios/tests/analysis/symmetry_test.o" "$BUILD/all.a" || return
    "$here/tests" "$3" >"$here/out" 2>&1
    grep -m 1 -e 'grid_test.c:[0-9]*: seed' -e 'early_end_test.c:[0-9]*: second' -e 'a and b should differ' "$here/out" ||
        { echo "no plain run differs" && return 1; }
}

grid='over a grid' merges='sweeps that stop' rounds='a run with skipped rounds'
step "a fast-forward passes a deadline" is_noticed scenarios/src/runner/idle.c \
    's/if ((first.value >= 0) == (step > 0))/if (true)/' "$rounds"
step "a run ends though a snapshot has old rows" is_noticed model/queries/quiescence.c \
    's/instr_begin_mode(k) == BEGIN_REPEATABLE/false/' 'a transaction that finds'
step "a cut stands in for one of another link" is_noticed fuzz/exhaust/explore.c \
    's/other->text == f->text/true/' 'a link that holds'
step "another order leaves out a sweep that met a tie" is_noticed fuzz/exhaust/ties.c \
    's/    t->met++;/;/' 'another order of the nodes needs'
step "a run is spent though a line reads a node" is_noticed model/queries/quiescence.c \
    's/return !p->reads_nodes/return true/' 'a run is not spent while'
step "an outcome leaves out what lines see of nodes" is_noticed model/queries/query.c \
    's/i < m->p->n_visible/false/' 'a variable is part of the outcome'
step "nodes count as symmetric though a line reads one" is_noticed scenarios/src/analysis/symmetry.c \
    's/.variable, of_process(x, op->tag))/.variable)/' 'nodes differ if a requirement reads'
if [ -z "${FENCEPOST_SHALLOW:-}" ]; then # these take long
    nodes='no shortcut overlooks'
    step "a state leaves out what lines see of nodes" is_noticed model/digest.c 's/digest_visible(m, h);/;/' "$nodes"
    step "nobody asks what a line does with a variable" is_noticed scenarios/src/runner/flow.c \
        's/case EX_VISIBLE: return .*/case EX_VISIBLE: return 0;/' "$nodes"
    step "clocks count as local though a line compares them" is_noticed scenarios/src/runner/flow.c 's/i < x->p->n_visible/false/' "$nodes"
    step "a run ends while its data can still change" is_noticed model/queries/quiescence.c \
        's/if (ways & WAY_CHANGES || may_be_an_error(m, k))/if (false)/; s/(is_job(p, i) || is_queue_row(p, i)) &&/false \&\&/' "$grid"
    step "a leader counts as idle whatever its program does" is_noticed model/queries/steady.c \
        's/if (!follow_step(&a, pc))/if (false)/' 'a steady state'
    repeats='a leader that repeats' begins='faults begin in every' ends='faults end in every'
    step "a leader repeats whatever its program does" is_noticed model/queries/steady.c \
        's/return is_standby(m, client) || proves/return round != NULL || is_standby(m, client) || proves/' "$repeats"
    step "a request of a steady loop may time out" is_noticed model/queries/steady.c \
        's/idle = !step_is(k, IS_REQUEST) || length/idle = true || length/' "$repeats"
    step "a refused write counts as repeated" is_noticed fuzz/exhaust/steady_watch.c \
        's/return accepted == now->n_writes/return true/' "$repeats"
    step "rounds count as alike though a program reads a clock" is_noticed model/queries/steady.c \
        's/reads_what_grows(p, k->expr)/false/' "$begins"
    step "a period ends though its timers are not back" is_noticed fuzz/exhaust/first_rounds.c \
        's/found.exact = end_of_period(&h)/found.exact = found.approximate/' "$begins"
    step "longer faults are left out though a variable changes" is_noticed fuzz/exhaust/sweep_rounds.c \
        's/memory = steady_memory(s)/memory = steady_progress(s)/' "$ends"
    step "longer faults are left out though a program moves on" is_noticed fuzz/exhaust/sweep_rounds.c \
        's/news |= !(q->has_run/news |= false \&\& !(q->has_run/' "$ends"
    step "a candidate sleeps on though the leader has no votes" is_noticed model/clients/idle_polls.c \
        's/ || now.votes != before.votes//' 'a sleeping candidate'
    step "a cut waits though a message travels" is_noticed fuzz/exhaust/explore_walk.c \
        's/if (plan_closes(&x->sp->c.sim, f, t->from, t->to))/if (false)/' 'cuts that begin'
    step "a slowness never begins" is_noticed fuzz/exhaust/explore_walk.c \
        's/f->a.first + i] == process)/f->a.first + i] == NONE16)/' 'cuts that begin'
    step "a sweep misses comparisons" is_noticed sim/gauge.c \
        '/(struct margin){.value = a - b - less/d' "$grid"
    step "a state leaves out its times" is_noticed sim/gauge.c \
        's/= (struct time_word){value, least, most}/= (struct time_word){0, 0, 0}/' "$grid"
    step "a length counts as known beside a known one" is_noticed fuzz/exhaust/visited_ranges.c \
        's/if (p->first > p->last)/if (true)/' "$merges"
fi
finish
