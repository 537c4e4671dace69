/* SPDX-License-Identifier: MIT
 *
 * checked_takeover.c - warns, at the end of the headline, that a design without harm does not fail over.
 *
 * A design can avoid harm merely because nobody replaces a failed lock holder or primary. The headline then gets a
 * remark such as "But nobody takes over from a holder that is gone."
 *
 * The remarks come from the rows that measure takeovers and outages. There, `takeover.took` is 0 if no other worker
 * asks, and NS_NEVER if the wait never ends. ROW_AFTER_CRASH, _CUT and _HANG must be consecutive. checked.h defines the
 * terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/check/checked.h"
#include "reports/text/template.h"

static bool nobody_asks(const struct check_cell *cell)
{
    return cell->kind == CELL_TAKEOVER && cell->takeover.took == 0;
}

static void add_holder_remark(struct text *t, const struct checked *k)
{
    static const char *const faults[] = {"a crash", "a cut", "a hang"};
    const struct design *d = NULL;
    uint32_t designs = 0, missed = 0;
    for (uint32_t i = 0; i < k->n; i++)
        if (nobody_asks(&k->design[i].cell[ROW_AFTER_CUT]) && designs++ == 0)
            d = &k->design[i];
    if (d == NULL)
        return;
    struct text after = {0};
    for (uint32_t i = 0; i < 3; i++) {
        const struct check_cell *cell = &d->cell[ROW_AFTER_CRASH + i];
        if (nobody_asks(cell) || cell->takeover.took == NS_NEVER)
            SAY(&after, "[? or ]{}", missed++ > 0, faults[i]);
    }
    SAY(t,
        " But [?in the design '{}', ][?nobody takes over from a holder that is gone|no takeover was seen after "
        "{}].",
        designs < k->n, checked_design_title(k, (uint32_t)(d - k->design)), missed == 3, after);
}

/* The standby that is a primary at the end of the run; NONE16: there is none. */
static uint16_t promoted_replica(const struct run *r)
{
    uint32_t n;
    name_id promoted = NONE16;
    const struct record *trace = sim_trace(r->sim, &n);
    for (const struct record *e = trace; e < trace + n; e++)
        if (e->verb == V_LEADS || (e->verb == V_STEPS_DOWN && e->actor == promoted))
            promoted = e->verb == V_LEADS ? e->actor : NONE16;
    return promoted == NONE16 ? NONE16 : replica_named(&r->model, promoted);
}

/* Explains an endless outage in which a standby was promoted. Returns false, and adds nothing, if none was promoted. */
static bool add_stuck_primary(struct text *t, const struct design *d, enum row row)
{
    struct cell_run x = design_replay(d, &d->cell[row]);
    uint16_t replica = x.r == NULL ? NONE16 : promoted_replica(x.r);
    if (replica != NONE16) {
        const struct model_plan *p = &x.c->model;
        const struct replica_set *set = set_of_replica(p, replica);
        const char *name = p->sim->names->text[p->replicas[replica].name];
        SAY(t, " But after a [?crash|cut] of the primary, {:shown} is promoted and then cannot confirm a write",
            row == ROW_OUTAGE_CRASH, name);
        SAY(t,
            "[?: it waits for [?a standby|standbys] of its own. Add `configure {:shown} async` after `promote`, or "
            "[?a third replica|`attach` enough standbys to it]].",
            set->sync != 0, set->n == 2, name, set->n == 2);
    }
    cell_run_free(&x);
    return replica != NONE16;
}

void checked_takeover_remarks(struct text *t, const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    add_holder_remark(t, k);
    if (d->cell[ROW_OUTAGE_CRASH].takeover.took == NS_NEVER && d->cell[ROW_OUTAGE_CUT].takeover.took == NS_NEVER &&
        !add_stuck_primary(t, d, ROW_OUTAGE_CRASH) && !add_stuck_primary(t, d, ROW_OUTAGE_CUT))
        text_add(t, " But no standby takes over from a primary that is gone.");
}
