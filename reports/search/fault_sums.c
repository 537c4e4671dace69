/* SPDX-License-Identifier: MIT
 *
 * fault_sums.c - see fault_sums.h.
 */
#include "reports/search/fault_sums.h"

#include <stdlib.h>
#include <string.h>

#include "reports/text/template.h"

/* The largest fault of this kind that a `may` line allows for the thread. 0: no line bounds it. */
static ns bound_of(const struct compiled *c, enum fault_kind kind, uint16_t thread)
{
    ns bound = 0;
    for (uint32_t i = 0; i < n_allowing(c); i++) {
        const struct fault_plan *may = &c->mays[i];
        if (may->kind != kind || !(may->all || ids_hold(&c->sim, may->a, c->sim.threads[thread].process) ||
                                   ids_hold(&c->sim, may->b, thread)))
            continue;
        if (may->amount == 0)
            return 0;
        bound = may->amount > bound ? may->amount : bound;
    }
    return bound;
}

/* For jumps, the largest net offset of the clock; otherwise, the total time for which the thread was frozen. A fault
 * beyond the bound is skipped, because it comes from the file and not from the search. The run may have fewer nodes
 * than the original file, so names are compared as text. */
static ns sum_of(const struct run *r, enum fault_kind kind, const char *node, const char *thread, ns bound)
{
    const bool jumps = kind == FAULT_WALL_JUMP, pauses = kind == FAULT_PAUSE;
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n);
    ns sum = 0, most = 0, paused_until = 0;
    for (const struct record *e = trace; e < trace + n && most < NS_MAX; e++) {
        if (e->verb != (jumps ? V_JUMPS : pauses ? V_PAUSES : V_SUSPENDS))
            continue;
        const char *actor = r->c->sim.names->text[e->actor];
        const ns size = jumps ? e->field[JUMPS_BY] : pauses ? e->field[PAUSES_FOR] : e->field[SUSPENDS_FOR];
        if (llabs(size) > bound || (strcmp(actor, node) != 0 && strcmp(actor, thread) != 0))
            continue;
        if (jumps) {
            sum += size;
        } else if (e->at + size > paused_until) {
            sum += e->at + size - (e->at > paused_until ? e->at : paused_until);
            paused_until = e->at + size;
        }
        most = llabs(sum) > most ? llabs(sum) : most;
    }
    return most;
}

static struct text advice(const struct compiled *c, enum fault_kind kind)
{
    const char *word = fault_table[kind].may;
    const uint32_t most = c->at_most_of[kind];
    if (kind == FAULT_WALL_JUMP)
        return PHRASE("To bound the sum, replace `step wall` with `skew` in the `may` line.");
    if (most == 1)
        return PHRASE("`at most 1 {}` does not count the faults that are written in the file.", word);
    return PHRASE("To bound the sum, [?replace `at most {} {}s` with|add] `at most 1 {}`.", most > 0, most, word, word);
}

static struct text note_of_kind(const struct compiled *c, const struct run *r, enum fault_kind kind)
{
    const bool jumps = kind == FAULT_WALL_JUMP;
    for (uint16_t i = 0; i < (uint16_t)c->sim.n_threads; i++) {
        const struct thread_plan *t = &c->sim.threads[i];
        const struct process_plan *p = &c->sim.processes[t->process];
        const char *node = c->sim.names->text[kind != FAULT_PAUSE ? c->sim.machines[p->machine].name : p->name];
        const ns bound = bound_of(c, kind, i);
        const ns sum = bound == 0
                           ? 0
                           : sum_of(r, kind, node, t->alone == NONE16 ? node : c->sim.names->text[t->alone], bound);
        if (sum > bound)
            return PHRASE("The {}s of {:shown} add up to {:duration}: `up to {:duration}` bounds only each one. {}",
                          jumps ? "clock jump" : fault_table[kind].may, node, sum, bound, advice(c, kind));
    }
    return (struct text){0};
}

struct text fault_sums_note(const struct compiled *written, const struct run *r)
{
    if (r == NULL || !(r->options & SIM_KEEP_TRACE))
        return (struct text){0};
    struct text t = note_of_kind(written, r, FAULT_WALL_JUMP);
    SAY(&t, "[[? ]{}]", t.n > 0, note_of_kind(written, r, FAULT_PAUSE));
    SAY(&t, "[[? ]{}]", t.n > 0, note_of_kind(written, r, FAULT_SUSPEND));
    return t;
}
