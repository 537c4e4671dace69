/* SPDX-License-Identifier: MIT
 *
 * real_run.c - whether two runs of real programs are alike, and which events of a run belong together.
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

/* In an unknown protocol, a request need not have an answer. */
const struct real_event *real_answer_to(const struct real_run *run, const struct real_event *request)
{
    enum { FAR = 20000 }; /* the most events that are searched */
    if (request->is_reply || request->arrived == 0)
        return NULL;
    for (uint32_t i = request->arrived; i < run->n_events && i - request->arrived < FAR; i++) {
        const struct real_event *e = &run->events[i];
        if (e->kind != REAL_SENDS || e->number != request->number)
            continue;
        /* A PostgreSQL reply that reads "OK", has no flags and is longer than a byte is a mere notice. */
        if (e->is_reply &&
            (e->protocol < PROTOCOL_POSTGRES || e->reply != 0 || e->size == 1 || strcmp(real_text(run, e), "OK") != 0))
            return e;
        if (e->protocol == PROTOCOL_OTHER)
            return NULL;
    }
    return NULL;
}
