/* SPDX-License-Identifier: MIT
 *
 * work.c - a regression test for a fix: see work.h. result_part.h defines the words.
 *
 * We list each change that a design makes without faults, with the set of runs that make it. The fix must make it in
 * those runs too. Example: worker a alone, and all workers in turn, leave db/state at "done". If the fix does so only
 * with all workers, then a has lost its work.
 *
 * The dangerous error is to require too little: a fix that is safe only because it does nothing could be proposed.
 *
 * What must stay true:
 *  1. Two files number their names differently, so a change is identified by a hash of its words.
 *  2. Where the serial runs of the fix meet a limit, no change counts as missing from them.
 */
#include "scenarios/src/oracle/work.h"

#include <stdlib.h>

#include "scenarios/src/oracle/observe_part.h"
#include "scenarios/src/oracle/subjects_part.h"

/* The bits of a set of runs. */
#define RUN_ALONE(worker) (1U << (worker))
#define RUN_SERIAL (1U << RESULT_WORKERS_MAX) /* all workers, in each order */
#define RUN_CALM (2U << RESULT_WORKERS_MAX)   /* all workers at once, as written, without faults */
#define RUN_MIDWAY (4U << RESULT_WORKERS_MAX) /* any moment of a worker alone; only for what an `always` line reads */

#define ANY_CHANGE 0 /* as a `detail` */

struct work_change {
    uint64_t subject; /* a hash of its name */
    uint64_t detail;  /* a hash of its place and new value, or ANY_CHANGE */
    uint32_t runs;    /* the set of runs that make this change */
    bool is_amount;   /* the value is a count or a computed number */
    bool is_endless;  /* the subject never stops changing, so no result has it */
};

struct work_done {
    struct arena arena;
    LIST(struct work_change) changes; /* each written subject has an entry with ANY_CHANGE, even if `runs` is 0 */
    uint32_t runs_alone;              /* RUN_ALONE() of each worker */
    uint32_t runs_at_limit;           /* the set of runs whose search gave up, so that changes may be missing */
};

static struct work_change *find_change(const struct work_done *work, uint64_t subject, uint64_t detail)
{
    for (uint32_t i = 0; i < work->changes.n; i++)
        if (work->changes.row[i].subject == subject && work->changes.row[i].detail == detail)
            return &work->changes.row[i];
    return NULL;
}

/* --- the changes of one design ------------------------------------------------------------------------------- */

static void add_change(struct work_done *work, struct work_change change)
{
    struct work_change *known = find_change(work, change.subject, change.detail);
    if (known != NULL)
        known->runs |= change.runs;
    else
        *LIST_ADD(&work->arena, &work->changes) = change;
}

static uint64_t hash_subject(const struct subjects *subjects, uint32_t subject)
{
    char text[PLACE_TEXT_BYTES];
    subject_text(subjects, subject, text);
    return hash_bytes(text, strlen(text));
}

static uint64_t hash_value(const struct subjects *subjects, struct value value)
{
    if (value.tag != TAG_TEXT)
        return hash_step(hash_mix(value.tag), (uint64_t)value.v);
    const char *text = subjects->p->sim->names->text[value.v];
    return hash_bytes(text, strlen(text));
}

static uint64_t hash_detail(const struct subjects *subjects, struct result_entry entry)
{
    const uint64_t key = hash_value(subjects, (struct value){entry.place.key, entry.place.tag});
    return hash_step(hash_step(key, entry.place.kind), hash_value(subjects, entry.value));
}

static bool gets_computed_value(const struct subjects *subjects, uint32_t subject)
{
    const struct model_plan *plan = subjects->p;
    for (uint32_t pc = 0; pc < plan->n_code; pc++)
        for (struct written written = {0}; next_written(subjects, &plan->code[pc], &written);)
            if (written.subject == subject && written.expr != NONE32 && !expr_is_constant(plan, written.expr))
                return true;
    return false;
}

/* Whether the value is a count or a computed number. A number that only gets constants is a state, like a text. */
static bool is_amount(const struct subjects *subjects, struct result_entry entry)
{
    switch ((enum place_kind)entry.place.kind) {
    case PLACE_KEY:
    case PLACE_CELL:
        return entry.value.tag == TAG_INT && gets_computed_value(subjects, subject_of_place(subjects, entry.place));
    case PLACE_ROW: return false;
    default: return true;
    }
}

/* A fix may give a side effect a key, so its keys are counted together. */
static struct result_entry effect_total(const struct result *result, name_id effect)
{
    return (struct result_entry){{.kind = PLACE_EFFECT, .index = effect}, {result_effects(result, effect), TAG_INT}};
}

/* Adds each place in which the result of this run differs from the initial data. */
static void add_result(struct work_done *work, const struct result_judge *j, const struct result *result, uint32_t run)
{
    const struct subjects *subjects = &j->subjects;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(result, &j->at_start, &i, &k, &pair);) {
        if (!result_pair_differs(&pair) || pair.place.kind == PLACE_SAVED)
            continue;
        const uint32_t subject = subject_of_place(subjects, pair.place);
        const bool is_effect = pair.place.kind == PLACE_EFFECT;
        const bool is_read_by_always_line = subjects->traits[subject] & TRAIT_MARKED; /* by mark_always_read() */
        const bool matters_midway = is_read_by_always_line && !is_effect;
        if (run == RUN_MIDWAY && !matters_midway)
            continue;
        struct result_entry entry = {.place = pair.place, .value = pair.a}; /* pair.b is the initial value */
        if (is_effect)
            entry = effect_total(result, pair.place.index);
        const uint64_t name = hash_subject(subjects, subject);
        add_change(work, (struct work_change){.subject = name, .detail = ANY_CHANGE, .runs = run});
        add_change(work, (struct work_change){.subject = name,
                                              .detail = hash_detail(subjects, entry),
                                              .runs = run,
                                              .is_amount = is_amount(subjects, entry)});
    }
}

static void add_serial_runs(struct work_done *work, struct result_judge *j, const struct start_set *starts,
                            uint32_t run)
{
    const struct references *references = references_of(j, starts, SERIAL_WHOLE);
    if (references == NULL)
        return;
    if (references->incomplete[SERIAL_WHOLE])
        work->runs_at_limit |= run;
    for (uint32_t i = 0; i < references->n_whole; i++)
        add_result(work, j, &references->list.row[i].result, run);
}

/* Plays the worker alone, and adds the result after each of its changes. */
static void add_values_midway(struct work_done *work, struct result_judge *j, uint16_t process)
{
    struct observer *plain = &j->plain;
    observer_reset(plain);
    sim_start(plain->r->sim, process);
    const struct play_limit limit = limit_from_now(plain, j->scope.settle, QUIET_EVENTS);
    while (observer_next(plain, limit)) {
        if (!observer_saw_change(plain))
            continue;
        result_read(&j->subjects, plain->r->sim, &j->scratch[0]);
        add_result(work, j, &j->scratch[0], RUN_MIDWAY);
    }
}

static void add_written_subjects(struct work_done *work, const struct subjects *subjects)
{
    for (uint32_t subject = 0; subject < subjects->n; subject++) {
        const bool is_endless = subjects->left_out[subject] == LEFT_UNSETTLED;
        if (subjects->left_out[subject] == LEFT_IN || is_endless)
            add_change(work, (struct work_change){.subject = hash_subject(subjects, subject),
                                                  .detail = ANY_CHANGE,
                                                  .runs = is_endless ? RUN_CALM : 0,
                                                  .is_endless = is_endless});
    }
}

static void find_work(struct work_done *work, struct result_judge *j)
{
    add_written_subjects(work, &j->subjects);
    if (j->scope.settles)
        add_result(work, j, &j->calm, RUN_CALM);
    /* The serial search has room for only so many workers. */
    if (j->scope.workers > RESULT_WORKERS_MAX)
        return;

    struct start_set all = {.n = (uint8_t)j->scope.workers};
    for (uint8_t worker = 0; worker < all.n; worker++) {
        all.start[worker].worker = worker;
        work->runs_alone |= RUN_ALONE(worker);
        add_serial_runs(work, j, &(struct start_set){.n = 1, .start = {{.worker = worker}}}, RUN_ALONE(worker));
    }
    add_serial_runs(work, j, &all, RUN_SERIAL);

    const bool has_always_line = mark_always_read(j);
    if (has_always_line)
        for (uint8_t worker = 0; worker < all.n; worker++)
            add_values_midway(work, j, j->worker[worker]);
}

/* NULL: no memory. */
static struct work_done *work_done_by(struct result_judge *j)
{
    struct work_done *work = calloc(1, sizeof *work);
    if (work == NULL)
        return NULL;
    j->keeps_all_references = true;
    find_work(work, j);
    if (work->arena.failed || j->arena.failed) {
        work_done_free(work);
        return NULL;
    }
    return work;
}

struct work_done *work_done_new(const struct compiled *c)
{
    struct result_judge *j = result_judge_new(c);
    if (j == NULL)
        return NULL;
    struct work_done *work = work_done_by(j);
    result_judge_free(j);
    return work;
}

void work_done_free(struct work_done *work)
{
    if (work != NULL)
        arena_free(&work->arena);
    free(work);
}

/* --- comparing two designs ----------------------------------------------------------------------------------- */

/* Whether the fix need not make this change of the old design at all. */
static bool is_exempt(const struct work_change *change, const struct work_done *after, enum work_match match)
{
    if (change->is_amount && match != WORK_SAME)
        return true;
    const struct work_change *subject_in_fix = find_change(after, change->subject, ANY_CHANGE);
    if (subject_in_fix == NULL)
        return match == WORK_ALONE;
    /* A loop that ended with an error in the old design may go on for ever in the new one. */
    return subject_in_fix->is_endless;
}

/* Returns the runs in which the fix must make this change too. When workers overlap, a fix may refuse some of them. So
 * the calm run need keep only what does not depend on who wins: a change that each worker makes alone, or a change that
 * never ends. */
static uint32_t runs_required(const struct work_change *change, const struct work_done *before, enum work_match match)
{
    uint32_t runs = before->runs_alone;
    if (match != WORK_ALONE)
        runs |= RUN_SERIAL | RUN_MIDWAY;
    const bool each_makes_it_alone = (change->runs & before->runs_alone) == before->runs_alone;
    if (!change->is_amount && (each_makes_it_alone || change->is_endless))
        runs |= RUN_CALM;
    return change->runs & runs;
}

bool work_is_kept(const struct work_done *before, const struct work_done *after, enum work_match match)
{
    for (uint32_t i = 0; i < before->changes.n; i++) {
        const struct work_change *change = &before->changes.row[i];
        if (is_exempt(change, after, match))
            continue;
        const struct work_change *in_fix = find_change(after, change->subject, change->detail);
        uint32_t runs_kept = after->runs_at_limit;
        if (in_fix != NULL)
            runs_kept |= in_fix->runs;
        if (runs_required(change, before, match) & ~runs_kept)
            return false;
    }
    return true;
}
