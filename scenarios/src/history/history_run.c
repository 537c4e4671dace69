/* SPDX-License-Identifier: MIT
 *
 * history_run.c - the only part of the history that knows the runner and the kernel.
 */
#include "scenarios/src/history/history_run.h"

typedef bool (*fold_fn)(struct history *h, const struct roster *roster, const struct record *records, uint32_t n,
                        ns end);

static bool fold_run(struct history *h, const struct run *r, fold_fn fold)
{
    uint32_t n = 0;
    const struct record *records = sim_trace(r->sim, &n);
    bool good = fold(h, &r->c->model.roster, records, n, r->end_ns);
    h->run = r;
    h->plan = &r->c->model;
    return good;
}

bool history_make(struct history *h, const struct run *r) { return fold_run(h, r, history_fold); }

bool history_start(struct history *h, const struct run *r) { return fold_run(h, r, history_begin); }

void replica_logs_make(struct replica_logs *l, const struct run *r, struct arena *arena)
{
    uint32_t n = 0;
    const struct record *records = sim_trace(r->sim, &n);
    replica_logs_start(l, &r->c->model.roster, arena);
    for (uint32_t i = 0; i < n; i++)
        replica_logs_step(l, &records[i], i + 1, arena);
    if (!arena->failed)
        replica_logs_end(l);
}
