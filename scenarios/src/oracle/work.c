/* SPDX-License-Identifier: MIT
 *
 * work.c - see work.h. Two files number their names differently, so a change is identified by a hash of its words.
 */
#include "scenarios/src/oracle/work.h"

#include <stdlib.h>

#include "scenarios/src/oracle/result_part.h"

/* The bits of a set of runs. Bit i is worker i alone, IN_TURN the serial orders of all, and AS_WRITTEN the calm run. */
#define IN_TURN (1U << RESULT_WORKERS_MAX)
#define AS_WRITTEN (2U << RESULT_WORKERS_MAX)
#define MIDWAY (4U << RESULT_WORKERS_MAX) /* any moment of a worker alone; only for what an `always` line reads */

struct work_change {
    uint64_t subject;
    uint64_t detail; /* its place and new value; 0 stands for any change of the subject */
    bool is_amount;  /* the value is a count or a computed number */
    uint32_t runs;   /* the set of runs that make this change */
    bool is_endless; /* the subject never stops changing, so no result has it */
};

struct work_done {
    struct arena arena;
    LIST(struct work_change) changes; /* each written subject has an entry with detail 0, even if `runs` is 0 */
    uint32_t alone;                   /* the runs of single workers */
    uint32_t unknown;                 /* the runs that came to a limit */
};

static struct work_change *find_change(const struct work_done *w, uint64_t subject, uint64_t detail)
{
    for (uint32_t i = 0; i < w->changes.n; i++)
        if (w->changes.row[i].subject == subject && w->changes.row[i].detail == detail)
            return &w->changes.row[i];
    return NULL;
}

static void add_change(struct work_done *w, struct work_change change)
{
    struct work_change *known = find_change(w, change.subject, change.detail);
    if (known != NULL)
        known->runs |= change.runs;
    else
        *LIST_ADD(&w->arena, &w->changes) = change;
}

static uint64_t hash_subject(const struct subjects *x, uint32_t subject)
{
    char text[PLACE_TEXT_BYTES];
    subject_text(x, subject, text);
    return hash_bytes(text, strlen(text));
}

static uint64_t hash_value(const struct subjects *x, struct value v)
{
    if (v.tag != TAG_TEXT)
        return hash_step(hash_mix(v.tag), (uint64_t)v.v);
    const char *text = x->p->sim->names->text[v.v];
    return hash_bytes(text, strlen(text));
}

/* Whether the value is a count or a computed number. A number that only gets constants is a state, like a text. */
static bool is_amount(const struct subjects *x, const struct result_pair *pair)
{
    const struct model_plan *p = x->p;
    if (pair->place.kind != PLACE_KEY && pair->place.kind != PLACE_CELL)
        return pair->place.kind != PLACE_ROW;
    uint32_t wanted = subject_of_place(x, pair->place), subject, expr;
    for (uint32_t pc = 0; pc < p->n_code && pair->a.tag == TAG_INT; pc++)
        for (uint32_t cursor = 0; (subject = step_target(x, &p->code[pc], &cursor, &expr)) != NONE32;)
            if (subject == wanted && expr != NONE32 &&
                (p->exprs[expr].code != EX_CONST || p->exprs[expr + 1].code != EX_END))
                return true;
    return false;
}

/* A fix may give a side effect a key, so its keys are counted together. */
static struct result_pair effect_total(const struct result *r, uint16_t name)
{
    struct result_pair total = {.place = {.kind = PLACE_EFFECT, .index = name}, .a = {0, TAG_INT}};
    for (uint32_t i = 0; i < r->n; i++)
        if (r->entry[i].place.kind == PLACE_EFFECT && r->entry[i].place.index == name)
            total.a.v += r->entry[i].value.v;
    return total;
}

static void add_result(struct work_done *w, const struct result_judge *j, const struct result *end, uint32_t run)
{
    const struct subjects *x = &j->subjects;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(end, &j->at_start, &i, &k, &pair);) {
        const bool is_watched = x->traits[subject_of_place(x, pair.place)] & TRAIT_MARKED;
        if (!result_pair_differs(&pair) || (run == MIDWAY && (!is_watched || pair.place.kind == PLACE_EFFECT)))
            continue;
        if (pair.place.kind == PLACE_EFFECT)
            pair = effect_total(end, pair.place.index);
        uint64_t subject = hash_subject(x, subject_of_place(x, pair.place));
        uint64_t place = hash_step(hash_value(x, (struct value){pair.place.key, pair.place.tag}), pair.place.kind);
        add_change(w, (struct work_change){.subject = subject, .runs = run});
        add_change(w, (struct work_change){.subject = subject,
                                           .detail = hash_step(place, hash_value(x, pair.a)),
                                           .is_amount = is_amount(x, &pair),
                                           .runs = run});
    }
}

static void add_runs(struct work_done *w, struct result_judge *j, const struct start_set *starts, uint32_t run)
{
    const struct references *r = references_of(j, starts, SERIAL_WHOLE);
    if (r == NULL)
        return;
    if (r->incomplete[SERIAL_WHOLE])
        w->unknown |= run;
    for (uint32_t i = 0; i < r->n_whole; i++)
        add_result(w, j, &r->list.row[i].result, run);
}

static void add_values_midway(struct work_done *w, struct result_judge *j, uint16_t process)
{
    struct observer *o = &j->plain;
    const uint64_t end = o->events + QUIET_EVENTS;
    observer_reset(o);
    sim_start(o->r->sim, process);
    for (ns until = observer_later(o, j->scope.settle); o->events < end && observer_step(o, until);) {
        if (o->client == NONE16 || !(o->roles[o->pc] & STEP_CHANGES))
            continue;
        result_read(&j->subjects, o->r->sim, &j->scratch[0]);
        add_result(w, j, &j->scratch[0], MIDWAY);
    }
}

static void find_work(struct work_done *w, struct result_judge *j)
{
    const struct subjects *x = &j->subjects;
    struct start_set all = {0};
    for (uint32_t i = 0; i < x->n; i++) {
        bool is_endless = x->left_out[i] == LEFT_UNSETTLED;
        if (x->left_out[i] == LEFT_IN || is_endless)
            add_change(w, (struct work_change){.subject = hash_subject(x, i),
                                               .runs = is_endless ? AS_WRITTEN : 0,
                                               .is_endless = is_endless});
    }
    if (j->scope.settles)
        add_result(w, j, &j->calm, AS_WRITTEN);
    /* The serial search has room for only so many workers. */
    if (j->scope.workers > RESULT_WORKERS_MAX)
        return;
    for (; all.n < j->scope.workers; all.n++) {
        all.start[all.n].worker = all.n;
        w->alone |= 1U << all.n;
        add_runs(w, j, &(struct start_set){.n = 1, .start = {{.worker = all.n}}}, 1U << all.n);
    }
    add_runs(w, j, &all, IN_TURN);
    for (uint32_t i = 0; i < all.n && mark_always_read(j); i++)
        add_values_midway(w, j, j->worker[i]);
}

struct work_done *work_done_new(const struct compiled *c)
{
    struct result_judge *j = result_judge_new(c);
    struct work_done *w = j == NULL ? NULL : calloc(1, sizeof *w);
    if (w != NULL) {
        j->keeps_all_references = true;
        find_work(w, j);
    }
    if (w != NULL && (w->arena.failed || j->arena.failed)) {
        work_done_free(w);
        w = NULL;
    }
    result_judge_free(j);
    return w;
}

void work_done_free(struct work_done *w)
{
    if (w != NULL)
        arena_free(&w->arena);
    free(w);
}

/* Returns the runs in which the fix must make this change too. When workers overlap, a fix may refuse some of them. So
 * the calm run need keep only what does not depend on who wins: a change that each worker makes alone, or a change that
 * never ends. */
static uint32_t runs_to_keep(const struct work_done *w, const struct work_change *change, enum work_match match)
{
    uint32_t runs = match == WORK_ALONE ? w->alone : w->alone | IN_TURN | MIDWAY;
    bool is_by_each = (change->runs & w->alone) == w->alone;
    if (!change->is_amount && (is_by_each || change->is_endless))
        runs |= AS_WRITTEN;
    return change->runs & runs;
}

bool work_is_kept(const struct work_done *before, const struct work_done *after, enum work_match match)
{
    for (uint32_t i = 0; i < before->changes.n; i++) {
        const struct work_change *old = &before->changes.row[i];
        const struct work_change *subject = find_change(after, old->subject, 0);
        if (old->is_amount && match != WORK_SAME)
            continue;
        /* A loop that ended with an error in the old design may go on for ever in the new one. */
        if (subject == NULL ? match == WORK_ALONE : subject->is_endless)
            continue;
        const struct work_change *same = find_change(after, old->subject, old->detail);
        uint32_t kept = after->unknown | (same == NULL ? 0 : same->runs);
        if (runs_to_keep(before, old, match) & ~kept)
            return false;
    }
    return true;
}
