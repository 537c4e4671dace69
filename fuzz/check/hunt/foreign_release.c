/* SPDX-License-Identifier: MIT
 *
 * foreign_release.c - finds a run in which a late release frees the next holder's lock, as a plain DEL does.
 *
 * The search of a row ends at its first harm, which is usually the stale write of a paused holder. So a release that
 * does not ask for the owner is held up for as long as the row allows. That run shows when the next holder gets the
 * lock, and the fault is then made to end just after that. The example goes to answer/failures.c, to be named there.
 * It changes no verdict.
 */
#include "fuzz/check/hunt/foreign_release.h"

#include "fuzz/check/base/replay.h"
#include "fuzz/check/hunt/diagnosis.h"
#include "fuzz/check/hunt/example.h"
#include "model/tables/statement.h"
#include "scenarios/src/analysis/steps.h"

#define FAULTS_TRIED 12 /* at each release */

/* Whether the step may free a lock without checking who holds it. A needless "yes" costs only time, because each
 * example is replayed and diagnosed. A wrong "no" loses an example. */
static bool may_free_any_holder(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_RELEASE) {
        const bool owner_check_is_off = p->removed >> GATE_RELEASE_TOKEN & 1; /* `without release-token` */
        const bool may_be_users_protocol = is_custom(p, k->lock) && p->has_own_protocol;
        return owner_check_is_off || may_be_users_protocol;
    }
    /* Otherwise it must be a statement of the user's that deletes a row of a lock table, or clears its owner. */
    if (step_is_from_protocol(k) || !step_writes_rows(k) || p->tables[k->table].kind != TABLE_LOCK ||
        !statement_gives_up(p, k))
        return false;
    return !statement_asks_for_holder(p, k);
}

/* A ring buffer of the last pauses and delays that the search has played. The search goes backwards in time, so these
 * have most holders still to come. `n` counts all that were put in. */
struct long_faults {
    const struct space *sp;
    uint32_t n;
    struct schedule schedule[FAULTS_TRIED];
};

/* explore() calls it after each run. It always returns true, so that the search goes on. */
static bool keep_schedule(void *context, const struct schedule *schedule)
{
    struct long_faults *found = context;
    if (schedule->n != 1)
        return true;
    const uint32_t kind = found->sp->faults[schedule->row[0].fault].kind;
    const bool strikes_at_event = !step_is_dated(schedule->row); /* and not at a time */
    if ((kind == FAULT_PAUSE || kind == FAULT_DELAY) && strikes_at_event)
        found->schedule[found->n++ % FAULTS_TRIED] = *schedule;
    return true;
}

/* A copy of the row's cell with this schedule as its example. It names no rule, so a diagnosis may be about any. */
static struct check_cell lines_of(struct row_search *search, const struct schedule *s)
{
    struct check_cell lines = *search->cell;
    cell_take_schedule(&lines, search->player, s);
    lines.rule_bit = 0;
    return lines;
}

/* From the run's fault to the next grant. 0: there is none. */
static ns time_to_takeover(const struct run *r)
{
    uint32_t n = 0;
    const struct record *trace = sim_trace(r->sim, &n), *fault = NULL;
    for (uint32_t i = 0; i < n; i++) {
        if (fault == NULL && record_is_fault(&trace[i]))
            fault = &trace[i];
        else if (fault != NULL && trace[i].verb == V_GRANTS)
            return trace[i].at - fault->at;
    }
    return 0;
}

/* The example has the roundest length that ends while the next holder still has the lock. */
static struct side_example shorten_to_takeover(struct row_search *search, struct schedule s)
{
    static const ns units[] = {NS_PER_S, 100 * NS_PER_MS, NS_PER_MS};
    struct step *step = sized_step(search->sp, &s);
    struct check_cell lines = lines_of(search, &s);
    struct cell_run x = design_replay(search->d, &lines);
    /* A fault whose line begins with `after EVENT`, and not `before EVENT`, cannot hold that event up. */
    const bool comes_too_late = x.r == NULL || (x.c->sim.n_triggers > 0 && !x.c->sim.triggers->before);
    const ns takeover = step == NULL || comes_too_late ? 0 : time_to_takeover(x.r);
    cell_run_free(&x);
    for (size_t i = 0; takeover > 0 && i < sizeof units / sizeof *units; i++) {
        step->size = (takeover / units[i] + 1) * units[i];
        if (step->size > offer_of(search->sp, step->fault)->most)
            continue;
        lines = lines_of(search, &s);
        if (design_diagnose(search->d, &lines).classic == CLASSIC_FOREIGN_RELEASE)
            return side_example_of(&lines);
    }
    return (struct side_example){0};
}

void find_foreign_release(struct row_search *search)
{
    const struct model_plan *p = &search->sp->c.model;
    struct side_example *example = &search->cell->search.reached.foreign_release;
    struct line_set tried = {0};
    for (const struct instr *k = p->code; k < p->code + p->n_code && search->cell->lengths.bound > 0; k++) {
        if (line_set_has(&tried, k->line) || !may_free_any_holder(p, k))
            continue;
        struct long_faults found = {.sp = search->sp};
        struct explored ignored;
        const struct explore_options o = {.faults = 1,
                                          .memory = STATE_BYTES,
                                          .work = SMALL_SEARCH_WORK,
                                          .only = search->offers,
                                          .least_size = search->cell->lengths.bound,
                                          .most_size = search->cell->lengths.bound,
                                          .line = k->line,
                                          .after_run = keep_schedule,
                                          .context = &found};
        line_set_put(&tried, k->line, true);
        explore(search->sp, &o, &ignored);
        for (uint32_t i = 0; i < found.n && i < FAULTS_TRIED && example->n_lines == 0; i++)
            *example = shorten_to_takeover(search, found.schedule[(found.n - 1 - i) % FAULTS_TRIED]);
    }
}
