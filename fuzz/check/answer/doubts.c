/* SPDX-License-Identifier: MIT
 *
 * doubts.c - finds each doubt from what the searches have noted: see doubts.h.
 */
#include "fuzz/check/answer/doubts.h"

#include "fuzz/check/answer/verdict.h"
#include "model/granters.h"
#include "model/program/graph.h"

/* Whether some transaction is in no loop, so that nothing tries it again. */
static bool gives_up_a_transaction(const struct model_plan *p)
{
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].op == OP_BEGIN && loop_around(p, pc) == NONE32)
            return true;
    return false;
}

/* Whether no worker takes a lock, and their programs or start times differ. Otherwise they are rivals, of which any may
 * win. */
static bool has_requests_in_order(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    const struct client_plan *first = NULL;
    ns first_begins = 0;
    bool differ = false;
    for (uint32_t i = 0; i < p->sim->n_processes; i++) {
        if (!result_is_worker(d->judge, i))
            continue;
        const struct client_plan *own = &p->clients[p->actor_of[p->sim->processes[i].first_thread].client];
        ns begins = p->sim->begins == NULL ? 0 : p->sim->begins[i];
        if (granters_asked(p, NULL, i) != 0)
            return false;
        if (first == NULL) {
            first = own;
            first_begins = begins;
        }
        differ |= own->code != first->code || begins != first_begins;
    }
    return differ;
}

/* Whether two orders of the workers leave different values in a place that no requirement decides. *out gets them. */
static bool order_decides_a_value(const struct design *d, struct result_pair *out)
{
    const bool some_order_breaks_a_rule = d->cell[ROW_NONE].search.reached.broken_by_order != 0;
    struct subject subject;
    for (uint32_t n = 1; result_reference(d->judge, n) != NULL; n++)
        for (uint32_t i = 0, k = 0;
             result_next_pair(result_reference(d->judge, 0), result_reference(d->judge, n), &i, &k, out);) {
            result_subject(d->judge, result_subject_of(d->judge, out->place), &subject);
            const bool is_decided = subject.decided || (subject.stated && some_order_breaks_a_rule);
            if (result_pair_differs(out) && !is_decided)
                return true;
        }
    return false;
}

bool order_is_doubtful(const struct design *d, struct result_pair *out)
{
    return has_requests_in_order(d) && order_decides_a_value(d, out);
}

static bool workers_differ(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    uint32_t first_line = NONE32;
    for (uint32_t i = 0; i < p->sim->n_processes; i++) {
        if (!result_is_worker(d->judge, i))
            continue;
        const uint32_t line = p->code[p->clients[p->actor_of[p->sim->processes[i].first_thread].client].code].line;
        if (first_line != NONE32 && line != first_line)
            return true;
        first_line = line;
    }
    return false;
}

bool order_of_rivals_matters(const struct design *d)
{
    return workers_differ(d) && !has_requests_in_order(d) && order_decides_a_value(d, &(struct result_pair){0});
}

uint32_t doubts_of_right_runs(const struct design *d, const struct search_reach *reached)
{
    uint32_t doubts = 0;
    if (d->c->ignored_rules >> INV_RIGHT_RESULT & 1)
        return 0;
    if (reached->endings.skipped[0] != 0)
        doubts |= UINT32_C(1) << DOUBT_SKIPPED;
    if (reached->late != 0)
        doubts |= UINT32_C(1) << DOUBT_LATE;
    return doubts & ~d->c->confirmed;
}

row_set rows_with_approximation(const struct design *d, enum doubt doubt)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind < CELL_UNDECIDED && approximations_of(&d->cell[row].search.reached) >> doubt & 1)
            rows |= ROW_BIT(row);
    return rows;
}

uint32_t find_doubts(const struct design *d, const struct answer *a)
{
    uint32_t doubts = doubts_of_right_runs(d, &a->reached);
    result_try_restarts(d->judge);
    for (uint32_t i = 0; i < result_subjects(d->judge); i++)
        if (result_repeat_is_doubtful(d->judge, i))
            doubts |= UINT32_C(1) << DOUBT_REPEATS;
    if (a->reached.endings.n > 0)
        doubts |= UINT32_C(1) << DOUBT_ENDING;
    if (a->reached.mishaps & MISHAP_DEADLOCK && gives_up_a_transaction(&d->c->model))
        doubts |= UINT32_C(1) << DOUBT_DEADLOCK;
    if (order_is_doubtful(d, &(struct result_pair){0}))
        doubts |= UINT32_C(1) << DOUBT_ORDER;
    if (lock_is_assumed(a->reached.left_out))
        doubts |= UINT32_C(1) << DOUBT_UNLINKED;
    /* Skipped polls and rounds are conditions of a SAFE. After a reduced search the answer is no proof anyway. */
    if (reduced_rows(d) == 0)
        doubts |= approximations_of(&a->reached);
    if (a->unjudged.n > 0)
        doubts |= UINT32_C(1) << DOUBT_UNJUDGED;
    for (uint32_t i = 0; i < a->caveats.list.n; i++)
        if (caveat_table[a->caveats.list.row[i].kind].doubt != DOUBTS)
            doubts |= UINT32_C(1) << caveat_table[a->caveats.list.row[i].kind].doubt;
    return doubts & ~d->c->confirmed;
}
