/* SPDX-License-Identifier: MIT
 *
 * caveats.c - adds each caveat whose condition holds, in the order in which the answer prints them: see caveats.h.
 */
#include "fuzz/check/answer/caveats.h"

#include "fuzz/check/answer/undone.h"
#include "fuzz/check/answer/verdict.h"
#include "fuzz/check/base/row_of.h"
#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"
#include "fuzz/schedules/skew.h"
#include "fuzz/search/untried.h"
#include "model/program/access.h"

static void add(struct answer *a, struct caveat caveat) { caveats_add(&a->arena, &a->caveats, caveat); }

static const char *process_name(const struct model_plan *p, uint32_t process)
{
    return p->sim->names->text[p->sim->processes[process].name];
}

/* A single server answers in one order. With replicas, a read may be stale although the final data is right. A read
 * that names its replica asks for that replica's data, and `linearizable` does not judge it. */
static bool reads_a_replicated_key(const struct model_plan *p)
{
    for (const struct instr *step = p->code; step < p->code + p->n_code; step++) {
        if (step->op != OP_READ || step->replica != 0)
            continue;
        const uint16_t store = p->registers[step_registers(p, step).first].store;
        if (set_of_service(p, p->stores[store].service) != NONE16)
            return true;
    }
    return false;
}

static bool has_rival(const struct model_plan *p, uint16_t process)
{
    for (uint16_t other = 0; other < (uint16_t)p->sim->n_processes; other++)
        if (are_rivals(p, process, other))
            return true;
    return false;
}

/* `deploy` starts the new process after the old one has ended. Only a rival shows what happens if both run at once. */
static void note_deployment(const struct design *d, struct answer *a, uint16_t process)
{
    const struct model_plan *p = &d->c->model;
    const bool ignores_rolling_update = d->c->confirmed >> DOUBT_ROLLING & 1; /* by an `ignore` line */
    if (design_worst(d) == CELL_HARM || ignores_rolling_update || !is_worker(p, process) || has_rival(p, process))
        return;
    add(a, (struct caveat){CAVEAT_DEPLOY_ORDER, .name = process_name(p, process)});
}

static void note_own_deployments(const struct design *d, struct answer *a, const struct sim_plan *written)
{
    for (uint32_t i = 0; i < written->n_faults; i++)
        for (uint32_t k = 0; written->faults[i].kind == FAULT_DEPLOY && k < written->faults[i].a.n; k++)
            note_deployment(d, a, written->ids[written->faults[i].a.first + k]);
}

/* The design has lost the expectations of its cases with their faults, so they come from the file as it is written. */
static void add_caveats_of_cases(const struct design *d, struct answer *a)
{
    static struct diags diags;
    for (uint32_t i = 0; i < scenario_cases(d->written); i++) {
        if (!(d->cases >> i & 1))
            continue;
        const struct compiled *c = scenario_compile(d->written, i, 0, 0, &diags);
        a->arena.failed |= diags.no_memory;
        if (c != NULL) {
            caveats_add_case(&a->arena, &a->caveats, c);
            note_own_deployments(d, a, &c->sim);
        }
        compiled_free(c);
    }
}

/* The start times that were not searched, or that do harm and are assumed not to happen. */
static void add_assumed_starts(const struct design *d, struct answer *a)
{
    if (a->reached.needs_common_start) {
        caveats_add_phases(&a->arena, &a->caveats, d->c, CAVEAT_START_TOGETHER);
        return;
    }
    if (a->reached.skips_phases)
        caveats_add_phases(&a->arena, &a->caveats, d->c, CAVEAT_PHASES_SKIPPED);
    if (a->reached.assumed_start.broken != 0)
        add(a, (struct caveat){CAVEAT_START_ORDER, .name = a->reached.assumed_start.line});
}

/* An unsafe design needs none of these. */
static void add_caveats_of_harmless_design(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t process = 0; process < p->sim->n_processes; process++)
        if (a->reached.open_starts & process_bit(process) && is_worker(p, process))
            add(a, (struct caveat){CAVEAT_OPEN_STARTS, .name = process_name(p, process)});
    find_undone_work(d, a);
    if (reads_a_replicated_key(p) && !(d->c->ignored_rules >> INV_LINEARIZABLE & 1))
        add(a, (struct caveat){CAVEAT_HISTORY, .name = invariant_table[INV_LINEARIZABLE].name});
}

/* The faults and orders that the design's space does not offer. */
static void add_untried_faults(const struct design *d, struct answer *a)
{
    struct space *sp;
    struct diags problems;
    if (space_new(d->bare, d->case_index, 0, 0, 0, &problems, &sp) != SPACE_OK)
        return;
    caveats_add_untried(&a->arena, &a->caveats, sp, d->c);
    for (uint32_t i = 0; cell_was_tried(d->cell[ROW_DEPLOY].kind) && i < n_fault_offers(sp); i++)
        if (sp->offers[i].kind == FAULT_DEPLOY)
            note_deployment(d, a, sp->offers[i].victim);
    if (design_worst(d) != CELL_HARM)
        caveats_add_orders(&a->arena, &a->caveats, sp, &d->c->model, a->reached.unordered);
    /* Beyond SKEW_COMBINED_MAX clocks, a search does not try every combination of clocks that are ahead and behind. */
    const bool example_may_have_skew = d->cell[ROW_NONE].kind == CELL_HARM || d->cell[ROW_SEVERAL].kind == CELL_HARM;
    const bool has_untried_skews = !example_may_have_skew && skewed_clocks(sp) > SKEW_COMBINED_MAX;
    for (uint32_t i = 0; has_untried_skews && i < n_allowing(d->c); i++)
        if (d->c->mays[i].kind == FAULT_SKEW)
            add(a, (struct caveat){CAVEAT_SKEW_COMBINATIONS, .line = d->c->mays[i].line});
    space_free(sp);
}

void find_caveats(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    const bool has_harm = design_worst(d) == CELL_HARM;
    add_caveats_of_cases(d, a);
    add_assumed_starts(d, a);
    if (!has_harm)
        add_caveats_of_harmless_design(d, a);
    add_untried_faults(d, a);
    if (a->reached.mishaps & MISHAP_OLD_TERM)
        add(a, (struct caveat){CAVEAT_OLD_TERM, .name = invariant_table[INV_ONE_LEADER_PER_TERM].name});
    if (!has_harm && has_led_alone(a) && d->cell[ROW_NONE].design.replaces_leader)
        add(a, (struct caveat){CAVEAT_NO_FAILOVER, .name = process_name(p, lowest_bit(a->reached.leaders))});
    caveats_add_sometimes(&a->arena, &a->caveats, p, NULL);
    for (const struct own_line *l = p->own_lines; l < p->own_lines + p->n_own_lines; l++)
        if (a->reached.excused.of[for_line(l->line)] & (EXCUSE_BIT(EXCUSE_OUTAGE) | EXCUSE_BIT(EXCUSE_NO_WORKER)))
            caveats_add_excused(&a->arena, &a->caveats, l);
}
