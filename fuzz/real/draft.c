/* SPDX-License-Identifier: MIT
 *
 * draft.c - writes a search's faults as the lines that a person would write.
 */
#include "fuzz/real/draft.h"

#include <stdio.h>
#include <stdlib.h>

struct writer {
    const struct real_plan *plan;
    struct schedule_text *out;
    size_t n;
};

static void add(struct writer *w, const char *a, const char *b)
{
    w->n = append_text(w->out->text, sizeof w->out->text, append_text(w->out->text, sizeof w->out->text, w->n, a), b);
}

static void add_names(struct writer *w, const char *before, uint32_t nodes)
{
    add(w, before, "");
    for (; nodes != 0; nodes &= nodes - 1)
        add(w, " ", w->plan->node[lowest_bit(nodes)].name);
}

static void add_process(struct writer *w, const struct real_process *p)
{
    char ordinal[16] = "";
    if (p->ordinal > 1)
        (void)snprintf(ordinal, sizeof ordinal, " #%u", (unsigned)p->ordinal);
    add(w, " process \"", p->name);
    add(w, "\"", ordinal);
}

static void add_action(struct writer *w, const struct draft_fault *f)
{
    static const char *const actions[] = {
        [REAL_PAUSE] = "pause", "crash", "cut", "drop", "duplicate", "wall", [REAL_DEPLOY] = "deploy"};
    const bool is_partition = f->action == REAL_CUT && (f->nodes & (f->nodes - 1)) != 0;
    if (f->action == REAL_FAILOVER) {
        add(w, "failover ", real_cluster_of(w->plan, lowest_bit(f->nodes))->name);
        return;
    }
    const char *action = f->scope == SCOPE_MACHINE ? "reboot" : actions[f->action];
    add_names(w, is_partition ? "partition" : action, f->nodes);
    if (f->scope == SCOPE_PROCESS)
        add_process(w, f->process);
    if (f->action == REAL_CUT)
        add_names(w, is_partition ? " |" : " -", f->others);
    if (f->action == REAL_DROP || f->action == REAL_DELAY)
        add_names(w, " ->", f->others);
    if (f->action == REAL_JUMP)
        add(w, f->length < 0 ? " jumps -" : " jumps +", duration_text(llabs(f->length)).text);
    else if (f->length > 0)
        add(w, f->action == REAL_DEPLOY ? " within " : " for ", duration_text(f->length).text);
}

static void add_fault(struct writer *w, const struct draft_fault *f)
{
    if (f->point == NULL)
        add(w, "at ", duration_text(f->at).text);
    else
        add(w, f->is_after ? "after " : "before ", f->point->event);
    add(w, ": ", "");
    add_action(w, f);
}

/* A run that would end at `until` gets back the time that the faults take from it. */
struct schedule_text draft_text(const struct real_plan *plan, const struct draft *d)
{
    struct schedule_text out = {""};
    struct writer w = {plan, &out, 0};
    ns more = 0;
    for (uint32_t i = 0; i < d->n; i++) {
        add(&w, i > 0 ? "\n" : "", "");
        add_fault(&w, &d->fault[i]);
        more += (llabs(d->fault[i].length) + NS_PER_S - 1) / NS_PER_S * NS_PER_S;
    }
    if (more > (plan->until_is_given ? 0 : LONGEST_FAULT))
        add(&w, "\nuntil ", duration_text(plan->until < NS_MAX - more ? plan->until + more : plan->until).text);
    return out;
}

struct trial *draft_play(struct pool *pool, const struct draft *d)
{
    return pool_play(pool, draft_text(pool->plan, d).text);
}

bool stays_down(const struct trial *fault_free, uint32_t node)
{
    const uint32_t workers = real_workers(fault_free->plan);
    return workers >> node & 1 && workers != 1U << node && !(fault_free->run->unfinished >> node & 1);
}

bool can_be_planned(const struct trial *fault_free, enum real_action action, uint32_t node)
{
    const struct real_cluster *cluster = real_cluster_of(fault_free->plan, node);
    if (action == REAL_FAILOVER)
        return cluster != NULL && cluster->can_fail_over;
    return fault_free->plan->rules->n_mays > 0 || fault_free->run->unfinished >> node & 1;
}

bool can_be_searched(const struct trial *t)
{
    return t != NULL && t->run->is_whole && t->verdict.problem.trouble < TROUBLE_PROGRAM && !trial_harms(t) &&
           (t->run->unfinished == 0 || t->plan->until_is_given);
}
