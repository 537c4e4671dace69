/* SPDX-License-Identifier: MIT
 *
 * idle_gates.c - finds the safeguards (*gates*) that can have no effect on a plan, such as strict-majority without a
 * quorum.
 *
 * gate_idle_because() returns the reason as a text for the user, or NULL if the gate may matter. It looks only at what
 * the plan contains, and must be conservative: in doubt it returns NULL.
 */
#include "model/plan/plan.h"

/* What the plan has that a gate could guard. */
struct parts {
    bool lock_service, quorum, tokens, in_memory, job_table, keeper;
    bool writes, deletes, checks, keys, reaps, promotes;
};

static struct parts parts_of(const struct model_plan *p)
{
    struct parts has = {.tokens = p->n_queues > 0};
    for (uint32_t i = 0; i < p->n_locks; i++) {
        const struct lock_plan *l = &p->locks[i];
        has.lock_service |= l->kind != LOCK_CUSTOM;
        has.quorum |= l->kind == LOCK_QUORUM;
        has.tokens |= !l->tokenless;
    }
    for (uint32_t i = 0; i < p->n_tables; i++) {
        const struct table_plan *t = &p->tables[i];
        has.in_memory |= t->in_memory;
        has.job_table |= t->kind == TABLE_QUEUE;
        has.tokens |= t->token != NONE16;
    }
    for (uint32_t i = 0; i < p->n_clients; i++)
        has.keeper |= p->clients[i].keeper != NONE16;
    for (uint32_t i = 0; i < p->n_code; i++) {
        const struct instr *k = &p->code[i];
        bool writes = step_writes_register(k) || k->op == OP_FENCE;
        has.writes |= writes;
        has.tokens |= writes && instr_token_expr(k) != NONE32;
        has.deletes |= k->op == OP_DELETE;
        has.checks |= k->op == OP_CHECK || k->for_var != NONE16;
        has.reaps |= k->op == OP_REAP;
        has.promotes |= k->op == OP_PROMOTE && k->origin == 0;
        has.keys |= step_is_keyed_effect(k);
    }
    return has;
}

bool stores_compare_tokens(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->n_stores; i++)
        if (!p->stores[i].unconditional)
            return true;
    return p->n_stores == 0;
}

static const char *unless(bool matters, const char *why) { return matters ? NULL : why; }

const char *gate_idle_because(const struct model_plan *p, enum gate g)
{
    static const char no_service[] = "no lock or queue here depends on it";
    const struct parts has = parts_of(p);
    const bool built_in = has.lock_service || p->n_queues > 0;
    const uint32_t locks = p->n_locks - (p->leadership != 0); /* leading has no lease */
    ASSERT(g < GATES);
    switch (g) {
    case GATE_STORE_TOKEN:
        return !has.writes ? "nothing writes to a store, and a table compares tokens only in your own `where`"
               : !stores_compare_tokens(p) ? "a store with `no conditional writes` cannot compare tokens"
                                           : unless(has.tokens, "no lock or job gives fencing tokens");
    case GATE_ATOMIC_CHECK: return unless(has.writes || p->n_tables > 0, "nothing writes to a store or a table");
    case GATE_LASTING_FENCE: return unless(has.deletes, "nothing deletes from a store");
    case GATE_STRICT_MAJORITY: return unless(has.quorum, "there is no `quorum` lock");
    case GATE_DURABLE_GRANT:
        return unless(built_in || has.in_memory, "tables are on disk, unless they say `in memory`");
    case GATE_MONOTONIC_TOKEN:
    case GATE_FRESH_IDENTITY:
    case GATE_ONE_CLOCK: return unless(built_in, no_service);
    case GATE_RELEASE_TOKEN: return unless(has.lock_service, no_service);
    case GATE_DRAIN_FIRST: return unless(locks > 0, "there is no lock");
    case GATE_LEASE_CHECK:
        return unless(p->n_locks + p->n_queues > 0 || has.checks,
                      p->n_tables > 0 ? "a worker cannot see the lease of a row; compare it in a `where`"
                                      : "there is no lock or queue");
    case GATE_SAFE_CLOCK: return unless(locks + p->n_queues + p->n_opens > 0, "no client times a lease");
    case GATE_STOP_ON_LOSS: return unless(has.keeper || p->n_opens > 0, "no worker hears of a failed renewal");
    case GATE_ATOMIC_CLAIM: return unless(p->n_queues > 0 || has.job_table, "there is no queue");
    case GATE_VERDICT_TOKEN: return p->n_queues == 0 ? no_service : unless(has.reaps, "no program has a `reap`");
    case GATE_EFFECT_KEY: return unless(has.keys, "no side effect has a `key`");
    case GATE_FENCE_FIRST:
        return p->n_replicas == 0 ? "there are no replicas"
                                  : unless(has.promotes, "no program of the scenario has a `promote`");
    default: return unless(p->n_queues > 0, no_service);
    }
}
