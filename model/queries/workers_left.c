/* SPDX-License-Identifier: MIT
 *
 * workers_left.c - see workers_left.h.
 */
#include "model/queries/workers_left.h"

static bool is_work(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_UPDATE && p->tables[k->table].kind != TABLE_PLAIN) {
        struct ids sets = p->statements[k->statement].sets;
        for (const struct set_plan *set = &p->sets[sets.first]; set < &p->sets[sets.first + sets.n]; set++)
            if (set->column == p->tables[k->table].owner)
                return p->exprs[set->expr].code != EX_CONST || p->exprs[set->expr].tag != TAG_NONE;
    }
    return k->op == OP_CLAIM || k->op == OP_ACQUIRE || k->op == OP_EFFECT || k->op == OP_WRITE || reads_for_update(k);
}

static bool takes_jobs(const struct model_plan *p, uint16_t client)
{
    uint32_t end = p->clients[client].keeps_for == NONE16 ? program_end(p, client) : 0;
    for (uint32_t pc = p->clients[client].code; pc < end; pc++)
        if (is_work(p, &p->code[pc]))
            return true;
    return false;
}

/* A crash with `for` puts deadlines off anyway. So only `exit for` is left to bring a process back. */
static bool starts_again(const struct m *m, uint16_t process)
{
    for (uint16_t i = 0; i < m->p->n_clients && !sim_process_up(m->s, process); i++)
        if (client_process(m, i) == process && m->p->clients[i].keeps_for == NONE16 &&
            client_instr(m, i)->op == OP_EXIT && client_instr(m, i)->duration != NS_NEVER)
            return true;
    return false;
}

static bool a_job_is_free(const struct judge *j)
{
    for (uint16_t i = (uint16_t)j->p->n_locks; i < (uint16_t)n_grantable(j->p); i++)
        if (judge_is_job(j, i) && judge_phase(j, i) == INV_OPEN && judge_free(&j->m.locks[i]) &&
            !judge_job(j, i)->erased && judge_job(j, i)->asked_record == 0)
            return true;
    return false;
}

bool no_worker_is_left(const struct m *m, const struct judge *j)
{
    for (uint16_t i = 0; i < m->p->n_clients; i++)
        if (takes_jobs(m->p, i) && (m->clients[i].stage != STAGE_ENDED || starts_again(m, client_process(m, i))))
            return false;
    return a_job_is_free(j);
}
