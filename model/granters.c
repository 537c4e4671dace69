/* SPDX-License-Identifier: MIT
 *
 * granters.c - see granters.h.
 */
#include "model/granters.h"

#include <string.h>

#include "model/queries/query.h"
#include "model/tables/statement.h"

/* A lock with keys is compiled into consecutive locks named NAME/KEY. The first of them is the granter of all. */
static uint32_t first_key_of(const struct model_plan *p, uint32_t lock)
{
    const char *const *names = p->sim->names->text, *name = names[p->locks[lock].name];
    size_t stem = strcspn(name, "/");
    while (lock > 0 && name[stem] == '/' && strncmp(names[p->locks[lock - 1].name], name, stem + 1) == 0)
        lock--;
    return lock;
}

uint32_t granter_of(const struct model_plan *p, uint32_t resource)
{
    if (is_lock(p, resource))
        return first_key_of(p, resource);
    return p->n_locks + (is_job(p, resource) ? p->jobs[resource - p->n_locks].queue
                                             : p->n_queues + p->rows[resource - p->n_locks - p->n_jobs].table);
}

name_id granter_name(const struct model_plan *p, uint32_t granter)
{
    uint32_t i = granter - p->n_locks;
    return granter < p->n_locks ? p->locks[granter].name
           : i < p->n_queues    ? p->queues[i].name
                                : p->tables[i - p->n_queues].name;
}

uint64_t granters_of_step(const struct model_plan *p, const struct instr *k)
{
    if (step_asks_for(p, k) == 0 && !step_claims_job(p, k))
        return 0;
    if (step_is(k, ON_ROW))
        return granter_bit(p->n_locks + p->n_queues + k->table);
    return granter_bit(k->queue != NONE16 ? p->n_locks + k->queue : first_key_of(p, k->lock));
}

uint64_t granters_asked(const struct model_plan *p, struct sim *now, uint32_t process)
{
    uint64_t asked = 0;
    for (uint16_t i = 0; i < (uint16_t)p->n_clients && is_worker(p, process); i++) {
        if (process_of_client(p, i) != process || p->clients[i].keeps_for != NONE16)
            continue;
        for (uint32_t pc = p->clients[i].code; now == NULL && pc < program_end(p, i); pc++)
            asked |= granters_of_step(p, &p->code[pc]);
        if (now != NULL && query_step(now, i) != NONE32)
            asked |= granters_of_step(p, &p->code[query_step(now, i)]);
    }
    return asked;
}
