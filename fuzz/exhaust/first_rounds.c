/* SPDX-License-Identifier: MIT
 *
 * first_rounds.c - see first_rounds.h.
 *
 * A period is a span after which the state is the same again, and which is followed by a second one with the same
 * events in the same order. Only versions and the counters of a protocol may differ (model/queries/quantities.h),
 * because the file's programs cannot read those. The steady state alone does not show this: it lets a variable change
 * that only a handler reads.
 */
#include "fuzz/exhaust/first_rounds.h"

#include <stdlib.h>

#include "fuzz/exhaust/steady_watch.h"
#include "model/queries/quantities.h"
#include "sim/gauge.h"
#include "sim/interpolate.h"

enum { EVENTS_MAX = 2048, TIMES_MAX = 256 };

/* The events since the loops began to repeat. */
struct history {
    uint32_t n;
    struct moment {
        uint64_t hash; /* of the next event and the state, whose times count from that event */
        ns at;
    } moment[EVENTS_MAX];
};

/* Without memory, the result is one that never comes again. */
static uint64_t hash_all_but_quantities(struct run *r)
{
    void *copy = malloc(run_copy_size(r));
    if (copy == NULL)
        return sim_steps(r->sim);
    run_copy(r, copy);
    const uint64_t hash = digest_without_quantities(r->sim);
    run_back(r, copy);
    free(copy);
    return hash;
}

static struct moment moment_of(struct run *r)
{
    struct sim *s = r->sim;
    struct time_word row[TIMES_MAX];
    struct time_words words = {row, 0, TIMES_MAX};
    const struct next_event next = sim_next_event(s);
    const struct model_plan *plan = sim_model_plan(s);
    uint64_t hash = steady_variables(s);
    if (next.rests && steady_requests_are_done(s)) /* a request under way carries versions too */
        hash = hash_step(hash, hash_all_but_quantities(r));
    for (uint16_t client = 0; client < (uint16_t)plan->n_clients; client++)
        hash = hash_step(hash, query_step(s, client));
    (void)sim_search_digest(s, &words);
    for (const struct time_word *t = row; t < row + words.n && words.n <= TIMES_MAX; t++)
        hash = hash_step(hash, (uint64_t)(t->value < t->least ? t->least : t->value > t->most ? t->most : t->value));
    return (struct moment){hash_step(hash, words.n <= TIMES_MAX ? next.what : (uint64_t)next.at), next.at};
}

/* If the history ends with the same period twice: when that period first ended. Else NS_NEVER. */
static ns end_of_period(const struct history *h)
{
    const struct moment *last = &h->moment[h->n - 1];
    for (uint32_t events = 1; 2 * events < h->n; events++) {
        const ns period = last->at - (last - events)->at;
        uint32_t alike = 0;
        while (alike < h->n - events && (last - alike)->hash == (last - alike - events)->hash &&
               (last - alike)->at - (last - alike - events)->at == period)
            alike++;
        if (period > 0 && alike > events)
            return (last - alike + 1)->at;
    }
    return NS_NEVER;
}

/* Each lost election raises a candidate's epoch, and so changes whose epoch is the highest. */
static bool counts_elections(const struct model_plan *p)
{
    for (const struct lock_plan *l = p->locks; l < p->locks + p->n_locks; l++)
        if (l->kind == LOCK_QUORUM)
            return p->skipped == NULL;
    return false;
}

struct first_rounds find_first_rounds(struct run *r, ns last_start)
{
    static struct history h;
    struct first_rounds found = {NS_NEVER, NS_NEVER, 0};
    struct steady_watch watch = {0};
    struct sim *s = r->sim;
    ns since = -1;
    if (!steady_rounds_are_alike(&r->model))
        return found;
    while (found.exact == NS_NEVER && sim_next_at(s) < last_start && run_step(r)) {
        found.events++;
        const enum steadiness steadiness = steady_watch(&watch, s, s);
        if (!watch.locks.is_on || !watch.loops.is_on || watch.loops.since != since) {
            found.approximate = NS_NEVER;
            since = watch.loops.since;
            h.n = 0;
            continue;
        }
        if (steadiness == STEADY_REPEATS && found.approximate == NS_NEVER)
            found.approximate = sim_now(s);
        if (h.n == EVENTS_MAX || counts_elections(&r->model)) {
            if (found.approximate != NS_NEVER)
                break;
            continue;
        }
        h.moment[h.n++] = moment_of(r);
        if (steadiness == STEADY_REPEATS)
            found.exact = end_of_period(&h);
    }
    return found;
}
