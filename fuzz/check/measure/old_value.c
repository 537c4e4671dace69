/* SPDX-License-Identifier: MIT
 *
 * old_value.c - an example of a late write that puts an old value back, which a later write repairs.
 *
 * That is no harm, because the final data is right. But a reader can see the old value meanwhile, so the answer shows
 * it. A sweep cannot tell such a write from one that changes nothing, because it keeps no trace. So this is a sample:
 * the longest pause before each of the first writes.
 *
 * Example: a pauses before it writes 1, b writes 2, a's late write puts 1 back, and a later write sets 2 again. The
 * late write breaks a rule, but that violation is *excused*, because the final data is right. No verdict depends on
 * this file.
 */
#include "fuzz/check/measure/old_value.h"

#include <string.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/schedules/sample.h"

enum { WRITES_TRIED = 4 };

struct pause_before {
    const struct space *sp;
    struct sim *sim;
    uint32_t write, seen; /* which write of the run, from 0; how many there were so far */
};

/* Whether this thread is at a step that writes data or has a side effect. */
static bool is_at_change(const struct space *sp, struct sim *s, name_id actor)
{
    const struct model_plan *p = &sp->c.model;
    for (uint16_t i = 0; i < (uint16_t)p->n_clients; i++) {
        uint32_t pc = query_step(s, i);
        if (p->sim->threads[p->clients[i].thread].name == actor && pc != NONE32)
            return result_roles(sp->c.judge)[pc] & STEP_CHANGES;
    }
    return false;
}

/* The player calls it at each point at which a fault could strike. It pauses the writer before write x->write. */
static struct strike draw_pause(void *context, const struct sim *s, const struct choice_point *p, uint32_t at)
{
    struct pause_before *x = context;
    const struct space *sp = x->sp;
    (void)s;
    (void)at;
    if (x->seen > x->write || p->kind != CHOICE_BEFORE || !is_at_change(sp, x->sim, p->actor))
        return NO_STRIKE;
    const uint32_t this_write = x->seen++;
    if (this_write < x->write)
        return NO_STRIKE;
    for (uint32_t k = 0; k < n_fault_offers(sp); k++) {
        const struct offer *o = &sp->offers[k];
        const bool is_pause_of_any_length = o->kind == FAULT_PAUSE && o->last && o->swept;
        if (!is_pause_of_any_length || row_of(sp, k) != ROW_WORKER_PAUSES)
            continue;
        const bool hits_writer = space_offers(sp, p, k) && sample_concerns(sp, &sp->families[o->family], p);
        if (hits_writer)
            return (struct strike){.fault = sp->own + k, .size = o->most};
    }
    return NO_STRIKE;
}

static bool same_field(const struct record *a, const struct record *b, int field)
{
    return a->tag[field] == b->tag[field] && a->field[field] == b->field[field];
}

/* Whether both records of the trace are writes to the same key, or the same cell, of one server. */
static bool same_place(const struct record *a, const struct record *b)
{
    return a->verb == b->verb && a->actor == b->actor &&
           (a->verb == V_COMMITS ? same_field(a, b, COMMITS_KEY) : a->verb == V_SETS && a->object == b->object);
}

/* The write that restores what this one has overwritten. NULL: there is none, or this one has changed nothing. */
static const struct record *repair_of(const struct record *trace, uint32_t n, const struct record *write)
{
    const int value = write->verb == V_COMMITS ? COMMITS_VALUE : SETS_VALUE;
    const struct record *before = NULL;
    for (const struct record *r = trace; r < write; r++)
        before = same_place(r, write) ? r : before;
    if (before == NULL || same_field(before, write, value))
        return NULL;
    for (const struct record *r = write + 1; r < trace + n; r++)
        if (same_place(r, write) && same_field(r, before, value))
            return r;
    return NULL;
}

uint32_t old_value_replay(const struct design *d, const struct old_value *example, struct cell_run *out, ns *repaired)
{
    struct check_cell cell = {.n_lines = example->n_lines};
    uint32_t n = 0;
    ASSERT(example->n_lines > 0);
    memcpy(cell.line, example->line, sizeof example->line);
    *out = design_replay(d, &cell);
    const bool breaks_rule_without_harm = cell_run_kind(out) == CELL_TWO_HOLDERS;
    const struct record *trace = breaks_rule_without_harm ? sim_trace(out->r->sim, &n) : NULL;
    for (uint32_t i = 0; trace != NULL && i < out->r->n_violations; i++) {
        const struct violation *v = &out->r->violation[i];
        const bool is_excused = out->r->result.excused >> v->invariant & 1;
        const bool is_in_trace = v->record > 0 && v->record <= n; /* it counts from 1 */
        const struct record *repair = is_excused && is_in_trace ? repair_of(trace, n, &trace[v->record - 1]) : NULL;
        if (repair != NULL) {
            *repaired = repair->at;
            return i;
        }
    }
    return NONE32;
}

static void try_example(struct row_search *search, const struct schedule *schedule)
{
    struct check_cell *cell = search->cell, found = *cell;
    cell_take_schedule(&found, search->player, schedule);
    struct old_value example = {.n_lines = found.n_lines};
    if (found.faults != 1 || found.n_lines != found.n_timing + 1 || found.n_lines > OLD_VALUE_LINES)
        return;
    memcpy(example.line, found.line, sizeof example.line);
    struct cell_run x;
    ns repaired;
    if (old_value_replay(search->d, &example, &x, &repaired) != NONE32)
        cell->old_value = example;
    cell_run_free(&x);
}

void find_old_value(struct row_search *search)
{
    struct player *p = search->player;
    for (uint32_t i = 0; search->sp->excusable != 0 && i < WRITES_TRIED && search->cell->old_value.n_lines == 0; i++) {
        struct pause_before x = {.sp = search->sp, .sim = p->run->sim, .write = i};
        p->wanted = EXCUSED_WANTED;
        p->draw = draw_pause;
        p->draw_context = &x;
        bool played = player_play(p, NULL);
        p->draw = NULL;
        const struct schedule made = p->made;
        if (!played || x.seen <= i)
            return;
        if (p->found)
            try_example(search, &made);
    }
}
