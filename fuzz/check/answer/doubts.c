/* SPDX-License-Identifier: MIT
 *
 * doubts.c - finds each doubt from what the searches have noted: see doubts.h.
 */
#include "fuzz/check/answer/doubts.h"

#include "fuzz/check/answer/verdict.h"
#include "model/granters.h"
#include "model/program/graph.h"

/* --- DOUBT_DEADLOCK ---------------------------------------------------------------------------------------------- */

/* A database ends a deadlock by failing one statement with `conflict`. Its thread then goes on in the handler for that
 * error, or ends if it has none. This says whether the thread can come back to the start of the statement's
 * transaction, or restart. It is also false if memory runs out. */
static bool may_retry_after_conflict(const struct model_plan *p, uint32_t client, uint32_t statement)
{
    const struct handler *handler = handler_for(p, p->code[statement].handlers, ERR_CONFLICT);
    if (handler == NULL)
        handler = handler_for(p, p->clients[client].handlers, ERR_CONFLICT);
    if (handler == NULL)
        return false;
    struct arena arena = {0};
    struct worklist steps = worklist_new(&arena, program_end(p, client));
    bool may_retry = false;
    worklist_add(&steps, handler->code);
    for (uint32_t pc; !may_retry && worklist_take(&steps, &pc);) {
        may_retry = pc == transaction_begin(p, statement) || step_restarts_process(&p->code[pc]);
        worklist_add_successors(&steps, p->code, pc);
        if (p->code[pc].op == OP_RESUME) /* the end of a handler for the whole program */
            worklist_add(&steps, transaction_end(p, statement));
    }
    arena_free(&arena);
    return may_retry;
}

/* Whether nothing would try some transaction again after a deadlock: it is in no loop, or a conflict leaves its loop.
 * The next round of a loop counts as another try. If that round does other work, DOUBT_SKIPPED names what is lost. */
static bool gives_up_a_transaction(const struct model_plan *p)
{
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (uint32_t pc = code.first; pc < code.first + code.n; pc++) {
            const struct instr *step = &p->code[pc];
            const bool begins_outside_loops = step->op == OP_BEGIN && loop_around(p, pc) == NONE32;
            const bool may_deadlock = step->flags & STEP_IN_TRANSACTION && step_is(step, ON_ROW);
            if (begins_outside_loops || (may_deadlock && !may_retry_after_conflict(p, client, pc)))
                return true;
        }
    }
    return false;
}

/* --- DOUBT_ORDER ------------------------------------------------------------------------------------------------- */

#define ANY_SUBJECT NONE32

static const struct client_plan *main_program(const struct model_plan *p, uint32_t process)
{
    return &p->clients[p->actor_of[p->sim->processes[process].first_thread].client];
}

static bool worker_writes(const struct design *d, uint32_t process, uint32_t subject)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t client = 0; client < p->n_clients; client++) {
        const struct ids code = program_code(p, client);
        for (uint32_t pc = code.first; process_of_client(p, client) == process && pc < code.first + code.n; pc++)
            if (result_step_writes(d->judge, pc, subject))
                return true;
    }
    return false;
}

/* Whether the workers that write the subject look like requests whose order is meant: none takes a lock, and their
 * programs or start times differ. Otherwise they are rivals, of which any may win. ANY_SUBJECT asks about all
 * workers. */
static bool has_requests_in_order(const struct design *d, uint32_t subject)
{
    const struct model_plan *p = &d->c->model;
    const struct client_plan *first = NULL;
    ns first_begins = 0;
    bool differ = false;
    for (uint32_t i = 0; i < p->sim->n_processes; i++) {
        if (!result_is_worker(d->judge, i) || (subject != ANY_SUBJECT && !worker_writes(d, i, subject)))
            continue;
        const struct client_plan *own = main_program(p, i);
        ns begins = p->sim->begins == NULL ? 0 : p->sim->begins[i];
        const bool asks_for_lock_or_job = granters_asked(p, NULL, i) != 0;
        if (asks_for_lock_or_job)
            return false;
        if (first == NULL) {
            first = own;
            first_begins = begins;
        }
        differ |= own->code != first->code || begins != first_begins;
    }
    return differ;
}

/* An `at end` line says which values are right. Any other requirement that reads the subject counts only if it has
 * rejected some order of the workers, which shows that the file cares about the order. */
static bool is_decided_by_requirement(const struct design *d, uint32_t subject_number)
{
    struct subject subject;
    result_subject(d->judge, subject_number, &subject);
    const bool some_order_breaks_a_rule = d->cell[ROW_NONE].search.reached.broken_by_order != 0;
    return subject.decided || (subject.stated && some_order_breaks_a_rule);
}

enum places { ALL_PLACES, PLACES_OF_ORDERED_REQUESTS };

/* Whether two orders of the workers leave different values in one of these places, and no requirement decides between
 * them. *out gets the values. */
static bool order_decides_a_value(const struct design *d, enum places places, struct result_pair *out)
{
    for (uint32_t n = 1; result_reference(d->judge, n) != NULL; n++)
        for (uint32_t i = 0, k = 0;
             result_next_pair(result_reference(d->judge, 0), result_reference(d->judge, n), &i, &k, out);) {
            const uint32_t subject = result_subject_of(d->judge, out->place);
            if (!result_pair_differs(out) || is_decided_by_requirement(d, subject))
                continue;
            if (places == ALL_PLACES || has_requests_in_order(d, subject))
                return true;
        }
    return false;
}

/* Rivals for a lock elsewhere in the design do not hide two requests that write the same place. */
bool order_is_doubtful(const struct design *d, struct result_pair *out)
{
    return order_decides_a_value(d, has_requests_in_order(d, ANY_SUBJECT) ? ALL_PLACES : PLACES_OF_ORDERED_REQUESTS,
                                 out);
}

static bool workers_differ(const struct design *d)
{
    uint16_t previous = NONE16;
    for (uint16_t i = 0; i < (uint16_t)d->c->sim.n_processes; i++) {
        if (!result_is_worker(d->judge, i))
            continue;
        if (previous != NONE16 && !share_program(&d->c->model, previous, i))
            return true;
        previous = i;
    }
    return false;
}

bool order_of_rivals_matters(const struct design *d)
{
    struct result_pair pair;
    return workers_differ(d) && !order_is_doubtful(d, &pair) && order_decides_a_value(d, ALL_PLACES, &pair);
}

/* --- all doubts -------------------------------------------------------------------------------------------------- */

uint32_t doubts_of_right_runs(const struct design *d, const struct search_reach *reached)
{
    uint32_t doubts = 0;
    if (d->c->ignored_rules >> INV_RIGHT_RESULT & 1)
        return 0;
    const bool some_work_was_skipped = reached->endings.skipped[0] != 0; /* the list ends at its first 0 */
    if (some_work_was_skipped)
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
    result_try_restarts(d->judge); /* plays a restart of all workers, to learn which subjects they change again */
    for (uint32_t i = 0; i < result_subjects(d->judge); i++)
        if (result_repeat_is_doubtful(d->judge, i))
            doubts |= UINT32_C(1) << DOUBT_REPEATS;
    if (a->reached.mishaps & MISHAP_DEADLOCK && gives_up_a_transaction(&d->c->model))
        doubts |= UINT32_C(1) << DOUBT_DEADLOCK;
    if (order_is_doubtful(d, &(struct result_pair){0}))
        doubts |= UINT32_C(1) << DOUBT_ORDER;
    if (lock_is_assumed(a->reached.left_out))
        doubts |= UINT32_C(1) << DOUBT_UNLINKED;
    /* Skipped polls and rounds keep a design from SAFE. After a reduced search it has no proof anyway. */
    if (reduced_rows(d) == 0)
        doubts |= approximations_of(&a->reached);
    if (a->unfinished_work != 0 && !(d->c->confirmed >> DOUBT_SKIPPED & 1))
        doubts |= UINT32_C(1) << DOUBT_UNFINISHED;
    if (a->unnamed_gates != 0)
        doubts |= UINT32_C(1) << DOUBT_UNNAMED;
    if (a->unjudged.n > 0)
        doubts |= UINT32_C(1) << DOUBT_UNJUDGED;
    for (uint32_t i = 0; i < a->caveats.list.n; i++)
        if (caveat_table[a->caveats.list.row[i].kind].doubt != DOUBTS) /* DOUBTS: this caveat is no doubt */
            doubts |= UINT32_C(1) << caveat_table[a->caveats.list.row[i].kind].doubt;
    doubts &= ~d->c->confirmed;
    if (a->reached.endings.has_question) /* the judge has left out those that an `ignore` line accepts */
        doubts |= UINT32_C(1) << DOUBT_ENDING;
    return doubts;
}
