/* SPDX-License-Identifier: MIT
 *
 * endings.c - collects the *other endings*: results that are no harm, but that only a fault leads to. `check` shows
 * them to the user, as "SAFE, if a run may end with ...". result_part.h defines the words.
 *
 * The reference runs of a verdict repeat the restarts of the judged run, and let its failed workers stop between two
 * rounds. That avoids false alarms, but it also accepts whatever those faults do. Example: a worker keeps its next
 * invoice number in memory. If it restarts, two orders get invoice 1, and so they do in the reference run.
 *
 * So a right result is compared a second time, with *fault-free* references. In those, each worker runs to its end, or
 * does not run at all if it has failed in the judged run. If none of them has the result, it is an other ending.
 *
 * Three things let the user decide otherwise:
 *  1. An `at end` line says what is right for the data that differs. That line then judges it (stated.c).
 *  2. The program does its work again at each start. That has an "if" of its own, so here a worker may restart once it
 *     has finished.
 *  3. The file ignores whole-work. A worker may then stop between two rounds.
 *
 * Nothing here changes a verdict, so `check` still agrees with the replay of its examples.
 */
#include <string.h>

#include "scenarios/src/oracle/result_part.h"

static void add_ending(struct endings *all, const struct other_ending *ending)
{
    for (uint32_t i = 0; i < all->n; i++)
        if (all->ending[i].hash == ending->hash)
            return;
    if (all->n < ENDINGS_MAX)
        all->ending[all->n++] = *ending;
    else
        all->more = true;
}

void endings_join(struct endings *all, const struct endings *more)
{
    all->more |= more->more;
    all->by_requirement |= more->by_requirement;
    for (uint32_t i = 0; i < SKIPPED_SUBJECTS_MAX; i++)
        add_skipped(all, more->skipped[i], &more->skipped_example);
    for (uint32_t i = 0; i < more->n; i++)
        add_ending(all, &more->ending[i]);
}

const struct endings *result_endings(const struct result_judge *j) { return &j->endings; }

/* --- what the answer shows ---------------------------------------------------------------------------------------- */

static bool subject_differs(const struct result_judge *j, const struct result *r, uint32_t subject)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(r, &j->calm, &i, &k, &pair);)
        if (result_pair_differs(&pair) && subject_of_place(&j->subjects, pair.place) == subject)
            return true;
    return false;
}

static bool is_existence(struct result_place place) { return place.kind == PLACE_ROW || place.kind == PLACE_ROWS; }

/* Whether a place that ends as in the calm run helps to read the ending, as the first of two equal invoice numbers. */
static bool is_context(const struct result_judge *j, const struct result *r, const struct result_pair *pair,
                       enum ending_detail detail)
{
    if (pair->a.v == result_at_start(j, pair->place).v)
        return false;
    return detail == SHOW_ALL_CHANGES || pair->place.kind == PLACE_EFFECT ||
           subject_differs(j, r, subject_of_place(&j->subjects, pair->place));
}

/* Summarises r by the places that differ from the calm run, and by as much context as fits beside them. The existence
 * of rows is omitted if their values show it. */
static struct other_ending ending_of(const struct result_judge *j, const struct result *r, enum ending_detail detail)
{
    struct other_ending ending = {.hash = r->hash};
    struct result_pair pair;
    uint32_t n_values = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(r, &j->calm, &i, &k, &pair);)
        n_values += result_pair_differs(&pair) && !is_existence(pair.place);
    uint32_t room = n_values < ENDING_PLACES_MAX ? ENDING_PLACES_MAX - n_values : 0;
    for (uint32_t i = 0, k = 0; ending.n < ENDING_PLACES_MAX && result_next_pair(r, &j->calm, &i, &k, &pair);) {
        const bool differs = result_pair_differs(&pair);
        if (is_existence(pair.place) && !(differs && n_values == 0))
            continue;
        if (!differs && (room == 0 || !is_context(j, r, &pair, detail)))
            continue;
        room -= !differs;
        ending.entry[ending.n++] = (struct result_entry){pair.place, pair.a};
    }
    return ending;
}

void note_other_ending(struct result_judge *j, const struct result *r, enum ending_detail detail)
{
    const struct other_ending ending = ending_of(j, r, detail);
    add_ending(&j->endings, &ending);
}

/* A result says only whether a job is open, so a job that has run out of attempts looks like one that is done. */
static void note_dead_jobs(struct result_judge *j, struct sim *s)
{
    const struct subjects *x = &j->subjects;
    for (uint16_t i = 0; i < (uint16_t)x->p->n_jobs; i++) {
        const uint32_t queue = x->queues + x->p->jobs[i].queue;
        if (x->left_out[queue] != LEFT_IN || x->traits[queue] & TRAIT_DECIDED || j->dead_in_calm[i] ||
            !query_job(s, i, JOB_DEAD, NONE16))
            continue;
        const struct result_place job = {PLACE_JOB, x->p->jobs[i].queue, 0, TAG_TEXT, x->p->jobs[i].name};
        add_ending(&j->endings, &(struct other_ending){.hash = i, .n = 1, .entry = {{job, RESULT_DEAD_JOB}}});
    }
}

/* --- the second comparison ---------------------------------------------------------------------------------------- */

void result_look_for_endings(struct result_judge *j, bool is_wanted)
{
    if (j != NULL)
        j->looks_for_endings = is_wanted && j->scope.compares && !(j->c->ignored_rules >> INV_RIGHT_RESULT & 1);
}

/* Each compiled case numbers its names anew. Returns false if `to` lacks this one. */
static bool translate(const struct names *from, const struct names *to, int64_t *name)
{
    for (uint32_t i = 0; i < to->n; i++)
        if (strcmp(to->text[i], from->text[*name]) == 0) {
            *name = i;
            return true;
        }
    return false;
}

static bool translate_entry(const struct names *from, const struct names *to, struct result_entry *e)
{
    int64_t effect = e->place.index;
    if (e->place.kind == PLACE_EFFECT && !translate(from, to, &effect))
        return false;
    e->place.index = (uint16_t)effect;
    return (e->place.tag != TAG_TEXT || translate(from, to, &e->place.key)) &&
           (e->value.tag != TAG_TEXT || translate(from, to, &e->value.v));
}

void result_add_ending(struct result_judge *j, struct sim *s, const struct names *names, struct endings *all)
{
    result_look_for_endings(j, true);
    (void)result_judge(j, s, &(struct result_verdict){0});
    result_look_for_endings(j, false);
    all->by_requirement |= j->endings.by_requirement;
    for (uint32_t i = 0; i < j->endings.n; i++) {
        struct other_ending ending = {.hash = j->endings.ending[i].hash};
        for (uint32_t k = 0; k < j->endings.ending[i].n; k++) {
            ending.entry[ending.n] = j->endings.ending[i].entry[k];
            ending.n += translate_entry(j->c->sim.names, names, &ending.entry[ending.n]);
        }
        add_ending(all, &ending);
    }
}

bool result_repeat_is_doubtful(const struct result_judge *j, uint32_t subject)
{
    const bool is_accepted = subject >= j->subjects.effects && j->c->ignored_rules >> INV_EFFECT_ONCE & 1;
    return (j->subjects.traits[subject] & (TRAIT_REPEATS | TRAIT_BOUNDED)) == TRAIT_REPEATS && !is_accepted;
}

/* See 2 at the top of this file. */
static bool restarts_are_named(struct result_judge *j)
{
    if (each_start_is_a_request(j->c))
        return true;
    result_try_restarts(j);
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        if (result_repeat_is_doubtful(j, subject))
            return true;
    return false;
}

/* A program that should run for ever, and that an error has ended. Its process is up, so nobody restarts it. */
static bool has_abandoned_its_work(const struct result_judge *j, struct sim *s, uint16_t process)
{
    const struct worker_starts w = query_starts(s, process);
    return j->flow->is_service[process] && !worker_claims_jobs(&j->c->model, process) && sim_process_up(s, process) &&
           w.gave_up && !w.goes_on;
}

/* All workers, with one start each or with all that they had. A worker may be left out if its last start has failed. */
static struct start_set fault_free_starts(const struct result_judge *j, struct sim *s, const struct start_set *judged,
                                          bool with_restarts)
{
    const bool may_stop_early = j->c->ignored_rules >> INV_WHOLE_WORK & 1;
    struct start_set all = {.may_be_down = judged->may_be_down, .runs_to_end = !may_stop_early};
    uint32_t i = 0;
    for (uint8_t worker = 0; worker < j->scope.workers; worker++) {
        bool has_failed = true;
        for (uint32_t n = 0; i < judged->n && judged->start[i].worker == worker; i++, n++) {
            const bool fits = all.n + j->scope.workers - worker < STARTS_MAX;
            if (with_restarts && n > 0 && fits)
                all.start[all.n++] = (struct start){.worker = worker, .optional = true};
            has_failed = judged->start[i].optional;
        }
        const bool may_be_left_out = has_failed && !has_abandoned_its_work(j, s, j->worker[worker]);
        all.start[all.n++] = (struct start){.worker = worker, .optional = may_be_left_out};
    }
    return all;
}

/* A result that is compared with the fault-free references. */
struct comparison {
    struct sim *s;
    const struct result *got;
    const struct start_set *judged;
    bool asks_requirements; /* a difference is accepted if a requirement covers it */
};

static bool matches(struct result_judge *j, const struct comparison *c, const struct result *reference)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0;
         c->got->hash != reference->hash && result_next_pair(c->got, reference, &i, &k, &pair);) {
        if (!result_pair_differs(&pair) || is_accepted_repeat(j, &pair))
            continue;
        if (!c->asks_requirements || !requirement_covers(j, c->s, &pair))
            return false;
    }
    return true;
}

static bool some_order_matches(struct result_judge *j, const struct comparison *c, const struct start_set *starts)
{
    const struct references *all = NULL;
    for (enum serial_depth depth = SERIAL_WHOLE; depth <= SERIAL_ALL; depth++) {
        all = references_of(j, starts, depth);
        for (uint32_t i = 0; all != NULL && i < all->list.n; i++)
            if (matches(j, c, &all->list.row[i].result))
                return true;
    }
    /* A sample proves nothing in any case, so it need not report what it could not afford to compare. */
    return all != NULL && all->incomplete[SERIAL_ALL] && effort_is_low(j);
}

static bool some_reference_matches(struct result_judge *j, const struct comparison *c)
{
    const struct start_set once = fault_free_starts(j, c->s, c->judged, false);
    const struct start_set again = fault_free_starts(j, c->s, c->judged, true);
    if (matches(j, c, &j->calm) || some_order_matches(j, c, &once))
        return true;
    return again.n > once.n && restarts_are_named(j) && some_order_matches(j, c, &again);
}

/* These references are played once, and their events are counted apart. A short search for likely harm would otherwise
 * spend all its work on them. */
bool is_fault_free_ending(struct result_judge *j, struct sim *s, const struct result *r, const struct start_set *judged)
{
    ASSERT(j->subjects.hidden == 0);
    const uint64_t charged = j->plain.events;
    note_dead_jobs(j, s);
    struct comparison c = {s, r, judged, .asks_requirements = false};
    const bool is_equal = some_reference_matches(j, &c);
    c.asks_requirements = true;
    const bool is_covered = !is_equal && some_reference_matches(j, &c);
    j->endings.by_requirement |= is_covered;
    j->events_for_endings += j->plain.events - charged;
    j->plain.events = charged;
    return is_equal || is_covered;
}
