/* SPDX-License-Identifier: MIT
 *
 * real_run.c - whether two runs of real programs are alike, and whether a node had to be killed.
 */
#include "scenarios/src/real/real.h"

#include <string.h>

/* The first event from `e` on that two runs must share; NULL: there is none. */
static const struct real_event *next_compared(const struct real_plan *plan, const struct real_run *run,
                                              const struct real_event *e)
{
    while (e < run->events + run->n_events &&
           (e->kind >= REAL_FILE || (e->kind == REAL_PRINTS && !real_is_worker(plan, e->node))))
        e++;
    return e < run->events + run->n_events ? e : NULL;
}

static uint64_t event_digest(const struct real_plan *plan, const struct real_run *run, const struct real_event *e)
{
    const char *text = real_text(run, e);
    /* How much text counts: none of a reply or an unknown protocol, all of a judged line, and else the first word. */
    size_t n = e->protocol == PROTOCOL_OTHER || e->is_reply ? 0
                                                            : strcspn(text, real_is_judged(plan, run, e) ? "" : " ");
    uint64_t who = (uint64_t)e->kind << 16 | (uint64_t)e->node << 8 | e->to;
    return hash_step(hash_step(hash_bytes(text, n), (uint64_t)e->at), who);
}

uint64_t real_digest(const struct real_plan *plan, const struct real_run *run)
{
    uint64_t digest = 0;
    for (const struct real_event *e = run->events; (e = next_compared(plan, run, e)) != NULL; e++)
        digest = hash_step(digest, event_digest(plan, run, e));
    return digest;
}

bool real_differ(const struct real_plan *plan, const struct real_run *const runs[2], const struct real_event *at[2])
{
    at[0] = runs[0]->events;
    at[1] = runs[1]->events;
    for (;; at[0]++, at[1]++) {
        at[0] = next_compared(plan, runs[0], at[0]);
        at[1] = next_compared(plan, runs[1], at[1]);
        if (at[0] == NULL || at[1] == NULL)
            return at[0] != at[1];
        if (event_digest(plan, runs[0], at[0]) != event_digest(plan, runs[1], at[1]))
            return true;
    }
}

const struct real_event *real_forced_exit(const struct real_run *run)
{
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++)
        if (e->is_forced)
            return e;
    return NULL;
}
