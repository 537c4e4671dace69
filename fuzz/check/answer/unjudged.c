/* SPDX-License-Identifier: MIT
 *
 * unjudged.c - the writes and side effects that nothing judges, so that `check` asks about them.
 *
 * A requirement can mention a place and still hold whatever happens to it, as "at most once" does for a mail that is
 * never sent. So this is mutation testing: the steps that change the place are taken out of the programs, and a
 * requirement of the file must then break, with at most one fault.
 *
 * "At least once" also holds if only the first of two mails is sent. So each single execution is taken out of the run
 * without faults too. Then a requirement must break, unless the place ends the same without it.
 */
#include "fuzz/check/answer/unjudged.h"

#include "fuzz/check/base/row_search.h"
#include "fuzz/check/prove/timed_space.h"

#define OMIT_ALL 0
#define OMIT_NONE NONE32 /* the executions are only counted */

/* The interpreter asks mutant_omits() whether to leave a step out. */
struct mutant {
    struct omission omission; /* first, so that the plan's pointer leads here */
    const uint8_t *steps;     /* by instruction: it is left out */
    uint32_t nth;             /* only this one of their executions, from 1; or OMIT_ALL, or OMIT_NONE */
    uint32_t seen; /* executions so far. It is no part of the world, so `nth` is only for runs without snapshots */
};

static struct mutant *mutant_of(const struct space *sp) { return (struct mutant *)sp->c.model.omission; }

static bool mutant_omits(struct omission *self, uint32_t pc, uint16_t client, ns now)
{
    struct mutant *mutant = (struct mutant *)self;
    (void)client;
    (void)now;
    return mutant->steps[pc] && (++mutant->seen == mutant->nth || mutant->nth == OMIT_ALL);
}

static uint64_t rules_listed_as_stated(const struct answer *a)
{
    uint64_t rules = 0;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->source == SOURCE_STATED)
            rules |= r->wanted;
    return rules;
}

/* Whether one of the rules `wanted` breaks if all executions are left out. It tries each kind of fault with a few fixed
 * lengths, which are the first `n_frozen` faults that the space offers. */
static bool absence_is_noticed(struct space *sp, uint64_t wanted)
{
    uint64_t frozen[OFFERS_MAX / 64] = {0};
    struct explored found;
    for (uint32_t k = 0; k < sp->n_frozen; k++)
        offers_add(frozen, k);
    mutant_of(sp)->nth = OMIT_ALL;
    explore(sp,
            &(struct explore_options){
                .faults = 1, .wanted = wanted, .memory = STATE_BYTES, .work = SMALL_SEARCH_WORK, .offers = frozen},
            &found);
    return found.found;
}

/* Plays the run without faults, and leaves out this execution. p->found then says whether a wanted rule broke. */
static bool play_without(struct player *p, uint32_t nth)
{
    mutant_of(p->sp)->nth = nth;
    mutant_of(p->sp)->seen = 0;
    return player_play(p, NULL);
}

/* Each execution costs one run. Steps with more executions are not tried, and so count as not judged. */
#define EXECUTIONS_MAX 1000

static bool each_absence_is_noticed(struct space *sp, uint32_t subject, uint64_t wanted)
{
    struct player *p = player_new(sp, wanted);
    bool noticed = p != NULL && play_without(p, OMIT_NONE);
    const uint32_t executions = mutant_of(sp)->seen;
    noticed &= executions <= EXECUTIONS_MAX;
    const uint64_t whole = noticed ? result_subject_hash(sp->c.judge, p->run->sim, subject) : 0;
    for (uint32_t nth = 1; noticed && executions > 1 && nth <= executions; nth++)
        noticed = play_without(p, nth) && (p->found || result_subject_hash(sp->c.judge, p->run->sim, subject) == whole);
    player_free(p);
    return noticed;
}

/* result_uncompared() has assumed that nothing would notice a missing change. This clears may_be_missing and
 * one_may_be_missing where a requirement does notice. It never clears may_repeat. */
static void mutate(const struct design *d, struct answer *a, struct space *sp, uint64_t wanted)
{
    const struct model_plan *p = &sp->c.model;
    uint8_t *steps = arena_alloc(&a->arena, p->n_code + 1);
    struct mutant mutant = {.omission = {mutant_omits}, .steps = steps};
    struct uncompared step;
    ASSERT(p->n_code == d->c->model.n_code);
    space_instrument(sp, arena_alloc(&a->arena, ran_bytes(p)), NULL, &mutant.omission);
    sp->skips_history = true;
    for (struct uncompared *u = a->unjudged.row; u < LIST_END(&a->unjudged) && !a->arena.failed; u++) {
        if (u->kind == UNCOMPARED_EXPIRES || u->kind == UNCOMPARED_KEYS || u->needs_own_requirement)
            continue;
        for (uint32_t pc = 0; pc < p->n_code; pc++)
            steps[pc] = result_uncompared(d->judge, pc, &step) && step.subject == u->subject;
        u->may_be_missing = !absence_is_noticed(sp, wanted);
        u->one_may_be_missing = u->may_be_missing || !each_absence_is_noticed(sp, u->subject, wanted);
    }
    space_instrument(sp, NULL, NULL, NULL);
}

static void try_mutants(const struct design *d, struct answer *a)
{
    static struct diags diags;
    struct space *written = NULL;
    struct timed_space t;
    if (space_new(d->bare, d->case_index, 0, 0, RULES_OF_RESULTS, &diags, &written) != SPACE_OK)
        return;
    if (timed_open(&t, d, written, &WRITTEN_TIMING) == SPACE_OK)
        mutate(d, a, t.sp, rules_listed_as_stated(a));
    timed_close(&t, written);
    space_free(written);
}

/* A step that no run came to cannot go wrong. The answer lists its handler or branch as one that never ran. */
static bool was_reached(const struct answer *a, const struct instr *k)
{
    return line_set_has(&a->reached.changes, k->line);
}

static void list_uncompared(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    struct uncompared step;
    for (uint32_t pc = 0; pc < p->n_code && !a->arena.failed; pc++) {
        if (!was_reached(a, &p->code[pc]) || !result_uncompared(d->judge, pc, &step))
            continue;
        uint32_t known = 0;
        while (known < a->unjudged.n && a->unjudged.row[known].subject != step.subject)
            known++;
        if (known == a->unjudged.n) {
            *LIST_ADD(&a->arena, &a->unjudged) = step;
        } else {
            a->unjudged.row[known].may_repeat |= step.may_repeat;
            a->unjudged.row[known].needs_own_requirement |= step.needs_own_requirement;
        }
    }
}

static bool is_asked_with_an_ending(const struct design *d, const struct answer *a, uint32_t subject)
{
    for (uint32_t i = 0; i < a->reached.endings.n; i++) {
        const struct other_ending ending = endings_get(&a->reached.endings, i);
        for (uint32_t k = 0; k < ending.is.n && !ending.is.is_accepted; k++)
            if (result_subject_of(d->judge, ending.entry[k].place) == subject)
                return true;
    }
    return false;
}

/* A result says only whether a job is open. So a job that ends as "failed" looks like one that ends as "done". */
static void list_ends_of_jobs(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    for (uint32_t table = 0; table < p->n_tables; table++) {
        struct job_end first = {.subject = NONE32}, end;
        bool differ = false;
        for (uint32_t pc = 0; pc < p->n_code; pc++) {
            if (p->code[pc].table != table || !was_reached(a, &p->code[pc]) || !result_job_end(d->judge, pc, &end))
                continue;
            if (first.subject == NONE32)
                first = end;
            differ |= end.state != first.state;
        }
        if (differ && !is_asked_with_an_ending(d, a, first.subject))
            *LIST_ADD(&a->arena, &a->unjudged) = (struct uncompared){.subject = first.subject,
                                                                     .kind = UNCOMPARED_JOB_END};
    }
}

/* The question about the rows of an expiring table is also about each of its columns. One about a lease is about all
 * of its parts. */
static bool is_asked_with_its_table(const struct design *d, const struct answer *a, const struct uncompared *u)
{
    struct subject column, table;
    result_subject(d->judge, u->subject, &column);
    for (const struct uncompared *other = a->unjudged.row; other < LIST_END(&a->unjudged); other++) {
        result_subject(d->judge, other->subject, &table);
        const bool is_its_table = table.is_table && table.owner == column.owner;
        if (other->kind == UNCOMPARED_EXPIRES && other->subject != u->subject && is_its_table)
            return true;
        if (other < u && other->kind == UNCOMPARED_LEASE && u->kind == UNCOMPARED_LEASE && table.owner == column.owner)
            return true;
    }
    return false;
}

void find_unjudged_changes(const struct design *d, struct answer *a)
{
    list_uncompared(d, a);
    if (a->unjudged.n > 0 && rules_listed_as_stated(a) != 0)
        try_mutants(d, a);
    uint32_t n = 0;
    for (const struct uncompared *u = a->unjudged.row; u < LIST_END(&a->unjudged); u++)
        if ((u->one_may_be_missing || u->may_repeat) && !is_asked_with_its_table(d, a, u))
            a->unjudged.row[n++] = *u;
    a->unjudged.n = n;
    list_ends_of_jobs(d, a);
}
