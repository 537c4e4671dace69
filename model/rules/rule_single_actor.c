/* SPDX-License-Identifier: MIT
 *
 * rule_single_actor.c - no node acts under a grant while a later grant of that lock, or a later claim of that job, is
 * current. Grants without a token are told apart by their holders alone.
 *
 * A thread that is frozen at the new grant does not work. It breaks the rule only if it goes on with its step after it
 * has woken: it sends or does something, or time passes.
 */
#include "model/judge/rule.h"

struct inv_act { /* one thread that acts */
    int64_t token;
    ns overtaken_at, woke_at;
    name_id thread;
    uint16_t lock; /* index + 1; 0: the row is free */
    name_id process;
    uint16_t start;
    uint32_t record;
    uint32_t overtaken; /* the first grant to another while it was frozen; 0: none */
    name_id by;         /* as the violation names what was granted */
    uint16_t woke;      /* 1: it has run again since that grant */
    uint32_t frozen;
};
_Static_assert(sizeof(struct inv_act) == 48, "struct inv_act has no padding");

static size_t bytes(const struct model_plan *p) { return sizeof(struct inv_act) * n_resources(p) * p->n_clients; }
static struct inv_act *acts(const struct judge *j) { return j->own[INV_SINGLE_ACTOR]; }

static uint32_t act_rows(const struct judge *j) { return n_resources(j->p) * j->p->n_clients; }

/* Whether a pause, a suspension or the end of one names the thread, its process or its machine. */
static bool hits(const struct judge *j, const struct record *r, const struct inv_act *a)
{
    const struct sim_plan *sim = j->p->sim;
    const struct thread_plan *thread = &sim->threads[j->p->clients[j->names[a->thread].client].thread];
    if (r->verb != V_SUSPENDS && (r->actor == a->process || r->actor == thread->alone))
        return true;
    return r->verb != V_PAUSES && r->actor == sim->machines[sim->processes[thread->process].machine].name;
}

static void freezes(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    for (struct inv_act *a = acts(j); a < acts(j) + act_rows(j); a++)
        if (a->lock && hits(j, r, a))
            a->frozen = 1;
}

static void went_on(struct judge *j, struct inv_act *a)
{
    violated_at_end(j, INV_SINGLE_ACTOR, a->overtaken_at, a->overtaken, a->record, a->process, a->by);
    a->overtaken = 0;
}

static void resumes(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    for (struct inv_act *a = acts(j); a < acts(j) + act_rows(j); a++) {
        if (!a->lock || !hits(j, r, a))
            continue;
        a->frozen = 0;
        if (!a->overtaken || a->woke)
            continue;
        a->woke = 1;
        a->woke_at = r->at;
        j->end_matters = true;
    }
}

static void time_passes(struct judge *j, ns now)
{
    for (struct inv_act *a = acts(j); a < acts(j) + act_rows(j); a++)
        if (a->lock && a->overtaken && a->woke && time_before(j->s, a->woke_at, now))
            went_on(j, a);
}

static void at_end(struct judge *j, ns now, bool idle)
{
    (void)idle;
    time_passes(j, now);
}

static void does(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    for (struct inv_act *a = acts(j); a < acts(j) + act_rows(j); a++)
        if (a->lock && a->overtaken && a->thread == r->actor)
            went_on(j, a);
}

static void act_ends(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    struct inv_act *a = acts(j), *end = a + act_rows(j);
    (void)number;
    time_passes(j, r->at);
    while (a < end && (a->lock != lock + 1 || a->thread != r->actor))
        a++;
    if (a < end)
        a->lock = 0;
}

static void crashes(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    time_passes(j, r->at);
    for (uint32_t i = 0; i < act_rows(j); i++)
        if (acts(j)[i].process == r->actor)
            acts(j)[i].lock = 0;
}

static void act_begins(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_lock(j, r->object);
    ASSERT(lock != NONE16);
    const struct inv_lock *l = &j->m.locks[lock];
    name_id process = (name_id)r->field[ACTS_PROCESS];
    struct inv_act *a = acts(j);
    while (a->lock != 0) {
        a++;
        ASSERT(a < acts(j) + act_rows(j)); /* there is a row for each thread and lock */
    }
    *a = (struct inv_act){.token = record_token(r, ACTS_TOKEN),
                          .thread = r->actor,
                          .lock = (uint16_t)(lock + 1),
                          .process = process,
                          .start = r->start,
                          .record = number};
    if ((l->holder.name != process || l->last_token != a->token) && !judge_free(l))
        violated(j, INV_SINGLE_ACTOR, r, number, l->record, process, r->object);
}

static void others_act(struct judge *j, const struct record *r, uint32_t number)
{
    uint16_t lock = judge_resource(j, r);
    for (uint32_t i = 0; i < act_rows(j); i++) {
        struct inv_act *a = &acts(j)[i];
        bool own = a->process == r->object && a->token == record_token(r, ACTS_TOKEN);
        if (a->lock != lock + 1 || own)
            continue;
        if (!a->frozen) {
            violated(j, INV_SINGLE_ACTOR, r, number, a->record, a->process, judge_resource_name(j, r));
        } else if (!a->overtaken) {
            a->overtaken = number;
            a->overtaken_at = r->at;
            a->by = judge_resource_name(j, r);
        }
    }
}

static void digest(const struct judge *j, ns now, const struct renaming *as, struct hasher *h)
{
    const struct model_plan *p = j->p;
    for (uint32_t i = 0; i < n_resources(p) * p->n_clients; i++) {
        const struct inv_act *a = &acts(j)[i];
        if (a->lock)
            feed(h, FEED_ACT, 0,
                 hash_mix((uint64_t)a->token) ^
                     ((uint64_t)as_name(as, a->thread) << 32 | (uint64_t)a->lock << 16 | as_name(as, a->process)));
        if (a->lock && (a->overtaken || a->frozen))
            feed(h, FEED_ACT, (uint32_t)as_name(as, a->thread) << 8 | a->lock,
                 both(a->frozen << 1 | (a->overtaken != 0), 0) +
                     (a->woke ? 1 + time_word_within(j->s, now - a->woke_at, 0, 1) : 0));
    }
}

const struct rule rule_single_actor = {
    .hears = HEARS({V_ACTS, act_begins}, {V_RESTS, act_ends}, {V_GRANTS, others_act}, {V_CRASHES, crashes},
                   {V_PAUSES, freezes}, {V_SUSPENDS, freezes}, {V_RESUMES, resumes}, {V_WORKS, does}, {V_WRITES, does},
                   {V_DELETES, does}, {V_EFFECTS, does}, {V_REPEATS, does}),
    .at_end = at_end,
    .bytes = bytes,
    .digest = digest,
    .result = "{node} was still working under an old lease on {resource}, which had been granted again",
    .says = SAYS({V_GRANTS, ANY_VERB, "{did} at {at}[, while {b.actor} had been working {b.with_token} since {b.at}]"},
                 {ANY_VERB, ANY_VERB, "{actor} was still working {with_token} at {at}" SAY_AFTER}),
};
