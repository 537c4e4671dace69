/* SPDX-License-Identifier: MIT
 *
 * situations_watch.h - tracks the step that each thread is at, and the requests that each service is working on.
 *
 * Coverage reports describe a fault by the *situation* in which it hits (model/judge/situation.h), such as a pause
 * while a write is in flight. A history (history.h) does not have those phases, so a `struct watch` wraps a history and
 * adds them. The caller steps through the trace, and reads the state between records. A *tenure* here is one thread's
 * hold on one resource (model/judge/ledger_trace.h).
 */
#ifndef FENCEPOST_SCENARIOS_SITUATIONS_WATCH_H
#define FENCEPOST_SCENARIOS_SITUATIONS_WATCH_H

#include "model/judge/ledger_trace.h"
#include "model/judge/situation.h"
#include "scenarios/src/history/history_run.h"

struct watched_thread {
    uint64_t reporting; /* as a resource_mask(): the job that the thread gives up when it hears the answer */
    enum situation_phase doing;
    uint16_t stands_at; /* 1 + the lane of the service at which the thread is queued; 0: none */
    bool in_line;       /* the thread was queued, even if a crash has since emptied the queue */
    bool effect;        /* it has caused a side effect, and has not reported its job yet */
};

struct watched_call {
    uint32_t phase;         /* enum situation_phase; 0: not under way */
    uint32_t arrived, over; /* the records of its arrival and of its answer */
    uint16_t lane;
};

struct watch {
    struct history h;
    struct watched_thread *threads; /* [client] */
    struct tenure *tenures;         /* [client][resource] */
    struct watched_call *calls;
    uint64_t jobs; /* bits of the resources that are jobs */
    uint64_t sent; /* bits of the resources whose grant has not arrived */
};

/* As history_start() and history_step(). Freeing the history frees everything. */
bool watch_start(struct watch *w, const struct run *r);
bool watch_step(struct watch *w);

/* Bits of resources: what a thread has not given up, and which of those leases have run out. */
struct watched_holdings {
    uint64_t held, over;
};
struct watched_holdings watch_holdings(const struct watch *w, const struct watched_thread *t);

static inline uint16_t client_lane(const struct history *h, uint32_t client)
{
    return h->names[h->plan->sim->threads[h->plan->clients[client].thread].name].lane;
}

static inline uint64_t resource_mask(uint32_t resource) { return resource < 64 ? UINT64_C(1) << resource : 0; }

static inline bool is_asking(const struct watched_thread *t)
{
    return t->doing == DOING_ACQUIRING || t->doing == DOING_CLAIMING;
}

#endif
