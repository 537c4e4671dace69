/* SPDX-License-Identifier: MIT
 *
 * probe.c - dynamic analysis: trial runs without faults, which answer what static analysis cannot. result_part.h
 * defines the words.
 *
 *     probe_endless()         Which subjects never settle? It watches a long run, and leaves out what still changes in
 *                             the second half.
 *     probe_calm()            What is the result of the calm run?
 *     result_try_restarts()   Which work is not idempotent? It restarts each worker after it has finished.
 *     the other functions     What does one worker, or the calm run, do to one subject? Reports ask this.
 *
 * Example: a leader writes db/owner once, and adds 1 to db/beats every 5s. The last value of db/beats says only how
 * long a run has lasted, so it is left out of results. db/owner settles, and is compared.
 *
 * What must stay true:
 *  1. Each probe plays j->plain from its beginning, and overwrites j->scratch. So no caller may keep anything in them.
 *  2. Each probe is bounded both in simulated time and in events.
 */
#include "model/program/graph.h"
#include "scenarios/src/oracle/observe_part.h"
#include "scenarios/src/oracle/subjects_part.h"

void start_workers(struct result_judge *j, uint32_t only)
{
    observer_reset(&j->plain);
    for (uint16_t process = 0; process < (uint16_t)j->c->sim.n_processes; process++)
        if (j->is_worker[process] && (only == ALL_WORKERS || only == process))
            sim_start(j->plain.r->sim, process);
}

/* --- subjects that never stop changing ------------------------------------------------------------------------- */

enum { NEVER_SETTLES = 1, KEEPS_GROWING = 2 }; /* bits of result_judge.never_settles */

/* What one subject has done in the run so far. */
struct history {
    ns changed_at;
    ns grew_at;          /* when it last left the range below */
    int64_t least, most; /* the range of its numbers */
    bool has_numbers;
};

static bool can_grow(struct result_place place)
{
    const bool is_keyless_effect = place.kind == PLACE_EFFECT && place.tag == TAG_NONE;
    return place.kind == PLACE_KEY || place.kind == PLACE_CELL || is_keyless_effect;
}

static void note_change(struct history *history, struct result_place place, struct value value, ns now)
{
    history->changed_at = now;
    if (!can_grow(place) || value.tag != TAG_INT)
        return;
    if (!history->has_numbers || value.v < history->least) {
        history->least = value.v;
        history->grew_at = now;
    }
    if (!history->has_numbers || value.v > history->most) {
        history->most = value.v;
        history->grew_at = now;
    }
    history->has_numbers = true;
}

/* Plays on for this duration, and notes each change in the history of its subject. */
static void watch_changes(struct result_judge *j, ns duration, struct history *histories)
{
    struct observer *plain = &j->plain;
    struct sim *sim = plain->r->sim;
    struct result *before = &j->scratch[0], *after = &j->scratch[1];
    const struct play_limit limit = limit_from_now(plain, duration, PROBE_EVENTS);
    result_read(&j->subjects, sim, before);
    while (observer_next(plain, limit)) {
        const bool has_saved = plain->done_by != NONE16 && j->c->model.code[plain->done].op == OP_SAVE;
        if (!observer_saw_change(plain) && !has_saved)
            continue;
        result_read(&j->subjects, sim, after);
        if (after->hash == before->hash)
            continue;
        struct result_pair pair;
        for (uint32_t i = 0, k = 0; result_next_pair(before, after, &i, &k, &pair);)
            if (result_pair_differs(&pair))
                note_change(&histories[subject_of_place(&j->subjects, pair.place)], pair.place, pair.b, sim_now(sim));
        idle_look_later(&plain->r->idler, sim); /* the run is not idle, so put off the next try to fast-forward it */
        struct result *spare = before;
        before = after;
        after = spare;
    }
}

#define ANY_SUBJECT NONE32

static bool is_saved_by_protocol(const struct subjects *subjects, uint32_t subject)
{
    return is_saved_subject(subjects, subject) && subjects->left_out[subject] == LEFT_UNWRITTEN;
}

static bool user_step_writes(const struct subjects *subjects, uint32_t pc, uint32_t subject)
{
    if (!subjects->of_user[pc])
        return false;
    for (struct written written = {0}; next_written(subjects, &subjects->p->code[pc], &written);)
        if (subject == ANY_SUBJECT ? !is_saved_by_protocol(subjects, written.subject) : written.subject == subject)
            return true;
    return false;
}

/* Whether the subject, or ANY_SUBJECT, is written in a loop without a count, or by a program that restarts itself. No
 * other subject can change for ever. */
static bool may_be_endless(const struct subjects *subjects, uint32_t subject)
{
    for (uint32_t end = 0; end < subjects->p->n_code; end++) {
        const struct instr *last = &subjects->p->code[end];
        if (!(subjects->roles[end] & STEP_ENDS_ROUND))
            continue;
        const bool restarts = step_ends_thread(last);
        if (!restarts && !step_repeats_uncounted(last))
            continue;
        for (uint32_t pc = restarts ? 0 : last->jump; pc < end; pc++)
            if (user_step_writes(subjects, pc, subject))
                return true;
    }
    return false;
}

static bool is_in_second_half(const struct result_judge *j, ns time) { return time > sim_now(j->plain.r->sim) / 2; }

static bool any_changed_in_second_half(const struct result_judge *j, const struct history *histories)
{
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        if (is_in_second_half(j, histories[subject].changed_at))
            return true;
    return false;
}

/* Plays one run of these workers, and adds what does not settle in it to j->never_settles. */
static void find_endless_in_run(struct result_judge *j, uint32_t workers, struct history *histories)
{
    const struct subjects *subjects = &j->subjects;
    memset(histories, 0, subjects->n * sizeof *histories);
    start_workers(j, workers);

    /* A keepalive timer may be hours long (far_keepalive). Only a fault starts it, so it is enough that the data
     * settles within the time that the other timers need (near_recovery). */
    const bool has_far_keepalive = j->flow->far_keepalive != 0 && j->flow->near_recovery < j->flow->far_keepalive;
    if (has_far_keepalive) {
        watch_changes(j, PROBE_SETTLES * j->flow->near_recovery, histories);
        if (!any_changed_in_second_half(j, histories))
            return;
    }

    const ns duration = j->scope.settle < NS_MAX / PROBE_SETTLES ? PROBE_SETTLES * j->scope.settle : NS_MAX;
    watch_changes(j, duration, histories);
    for (uint32_t subject = 0; subject < subjects->n; subject++) {
        if (!is_in_second_half(j, histories[subject].changed_at))
            continue;
        if (is_register_subject(subjects, subject) && !may_be_endless(subjects, subject))
            continue;
        j->never_settles[subject] |= NEVER_SETTLES;
        if (is_in_second_half(j, histories[subject].grew_at))
            j->never_settles[subject] |= KEEPS_GROWING;
    }
}

static void find_endless(struct result_judge *j)
{
    struct history *histories = arena_alloc(&j->arena, (j->subjects.n + 1) * sizeof *histories);
    if (histories == NULL || !may_be_endless(&j->subjects, ANY_SUBJECT))
        return;
    find_endless_in_run(j, ALL_WORKERS, histories);
    /* A standby changes nothing while its leader runs, so each worker also runs alone. */
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++)
        find_endless_in_run(j, j->worker[i], histories);
}

/* If the rows of a table never settle, neither do their columns. */
static void leave_out_endless(struct subjects *subjects, uint32_t subject, bool grows)
{
    subjects->left_out[subject] = LEFT_UNSETTLED;
    if (grows)
        subjects->traits[subject] |= TRAIT_GROWS;
    if (!is_table_subject(subjects, subject))
        return;
    const uint32_t table = table_of_subject(subjects, subject);
    for (uint32_t i = 0; i < subjects->p->tables[table].columns; i++) {
        const uint32_t column = subject_of_column(subjects, table, i);
        if (subjects->left_out[column] == LEFT_IN)
            subjects->left_out[column] = LEFT_UNSETTLED;
    }
}

void probe_endless(struct result_judge *j, const struct result_judge *like)
{
    struct subjects *subjects = &j->subjects;
    j->never_settles = arena_alloc(&j->arena, subjects->n + 1);
    if (j->never_settles == NULL)
        return;
    if (like != NULL && like->subjects.n == subjects->n)
        memcpy(j->never_settles, like->never_settles, subjects->n);
    else
        find_endless(j);
    for (uint32_t subject = 0; subject < subjects->n; subject++)
        if (j->never_settles[subject] != 0)
            leave_out_endless(subjects, subject, j->never_settles[subject] & KEEPS_GROWING);
}

uint64_t result_hash_of_unsettled(const struct result_judge *j)
{
    uint64_t hash = 0;
    for (uint32_t subject = 0; subject < j->subjects.n; subject++)
        hash = hash_step(hash, j->never_settles[subject]);
    return hash;
}

/* --- the calm run ---------------------------------------------------------------------------------------------- */

static void play_for_settle_time(struct result_judge *j)
{
    const struct play_limit limit = limit_from_now(&j->plain, j->scope.settle, QUIET_EVENTS);
    while (observer_next(&j->plain, limit))
        continue;
}

/* Plays until the result is the same as scope.settle before. False: the run is broken, or has used up its events. In
 * either case, `result` is the last one. */
static bool settle(struct result_judge *j, struct result *result)
{
    struct observer *plain = &j->plain;
    const uint64_t last_event = plain->events + SETTLE_EVENTS;
    result_read(&j->subjects, plain->r->sim, result);
    while (plain->events < last_event) {
        const uint64_t hash_before = result->hash;
        play_for_settle_time(j);
        result_read(&j->subjects, plain->r->sim, result);
        if (plain->broken)
            return false;
        if (result->hash == hash_before)
            return true;
    }
    return false;
}

void probe_calm(struct result_judge *j)
{
    struct sim *sim = j->plain.r->sim;
    struct result *result = &j->scratch[1];
    start_workers(j, ALL_WORKERS);
    result_read(&j->subjects, sim, result);
    j->at_start = result_kept(&j->arena, result);
    find_demanded(j, sim);

    const bool has_settled = settle(j, result);
    const bool ended_with_error = sim_fail_code(sim) != 0;
    j->scope.settles = has_settled || ended_with_error;
    j->calm = result_kept(&j->arena, result);
    note_job_ends_in_calm(j, sim);
    j->calm_breaks_line = result_breaks_always_line(j, sim);
}

/* --- work that is not idempotent: each of the next three functions gives some subjects TRAIT_REPEATS ------------- */

static void mark_changed_by_restart(struct result_judge *j, const struct result *restarted)
{
    for (uint32_t i = 0; i < restarted->n; i++) {
        const struct result_place place = restarted->entry[i].place;
        if (place.kind == PLACE_ROW || place.kind >= PLACE_COUNT)
            continue;
        const struct result_pair with_calm = {place, restarted->entry[i].value, result_value(&j->calm, place)};
        if (result_pair_differs(&with_calm))
            j->subjects.traits[subject_of_place(&j->subjects, place)] |= TRAIT_REPEATS;
    }
}

/* `key me` differs by node, so it does not keep a second node from repeating the side effect. */
static void mark_effects_keyed_by_node(struct result_judge *j)
{
    const struct model_plan *plan = &j->c->model;
    for (const struct instr *step = plan->code; step < plan->code + plan->n_code; step++) {
        const bool is_keyed_by_node = step_is_keyed_effect(step) && plan->exprs[step->expr].code == EX_ME;
        if (is_keyed_by_node && result_effects(&j->calm, step->text) > 1)
            j->subjects.traits[subject_of_effect(&j->subjects, step->text)] |= TRAIT_REPEATS;
    }
}

/* Marks the rows and side effects of which a serial run has more than the calm run. In the calm run, a lock may turn
 * the second worker away. If that worker starts later, it adds a row or has a side effect under its own name, which no
 * restart of the first worker would do. */
static void mark_repeated_by_later_worker(struct result_judge *j)
{
    const struct result *serial = result_reference(j, 0);
    if (serial == NULL)
        return;
    for (uint32_t i = 0; i < j->calm.n; i++) {
        const struct result_place place = j->calm.entry[i].place;
        const int64_t in_calm = j->calm.entry[i].value.v;
        bool repeats = false;
        if (place.kind == PLACE_ROWS)
            repeats = in_calm > result_at_start(j, place).v && result_value(serial, place).v > in_calm;
        else if (place.kind == PLACE_EFFECT)
            repeats = result_effects(serial, place.index) > result_effects(&j->calm, place.index);
        if (repeats)
            j->subjects.traits[subject_of_place(&j->subjects, place)] |= TRAIT_REPEATS;
    }
}

void result_try_restarts(struct result_judge *j)
{
    struct sim *sim = j->plain.r->sim;
    struct result *result = &j->scratch[1];
    if (j->has_tried_restarts)
        return;
    j->has_tried_restarts = true;
    start_workers(j, ALL_WORKERS);
    if (!j->scope.compares)
        return;
    const bool has_settled = settle(j, result);
    if (!has_settled)
        return;

    ASSERT(j->scope.workers <= RESULT_WORKERS_MAX);
    for (uint32_t i = 0; i < j->scope.workers; i++) {
        sim_switch_off(sim, j->worker[i], NS_NEVER, 0);
        sim_restart(sim, j->worker[i], 0);
    }
    observer_moved(&j->plain);
    (void)settle(j, result);
    mark_changed_by_restart(j, result);
    mark_effects_keyed_by_node(j);
    find_bounded(j, sim);
    mark_repeated_by_later_worker(j); /* last, because its serial runs overwrite j->plain */
}

/* --- questions of reports -------------------------------------------------------------------------------------- */

struct value result_of_one_start(struct result_judge *j, struct result_place place)
{
    struct result *result = &j->scratch[1];
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        start_workers(j, j->worker[i]);
        const bool has_settled = settle(j, result);
        const struct value value = result_value(result, place);
        if (has_settled && value.v != result_at_start(j, place).v)
            return value;
    }
    return result_value(&j->calm, place);
}

/* Reads the places of this subject alone, whether or not it is left out. out->hash is not valid. */
static void read_subject(struct subjects *subjects, struct sim *sim, uint32_t subject, struct result *out)
{
    const uint8_t left_out = subjects->left_out[subject];
    subjects->left_out[subject] = LEFT_IN;
    result_read(subjects, sim, out);
    subjects->left_out[subject] = left_out;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < out->n; i++)
        if (subject_of_place(subjects, out->entry[i].place) == subject)
            out->entry[kept++] = out->entry[i];
    out->n = kept;
}

bool result_find_difference(struct result_judge *j, struct sim *a, struct sim *b, struct result_pair *out)
{
    result_read(&j->subjects, a, &j->scratch[0]);
    result_read(&j->subjects, b, &j->scratch[1]);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->scratch[0], &j->scratch[1], &i, &k, out);)
        if (result_pair_differs(out))
            return true;
    return false;
}

uint64_t result_subject_hash(struct result_judge *j, struct sim *s, uint32_t subject)
{
    struct result *result = &j->scratch[0];
    uint64_t hash = 0;
    read_subject(&j->subjects, s, subject, result);
    for (uint32_t i = 0; i < result->n; i++) {
        hash = hash_step(hash, (uint64_t)result->entry[i].place.key);
        hash = hash_step(hash, result->entry[i].value.tag);
        hash = hash_step(hash, (uint64_t)result->entry[i].value.v);
    }
    return hash;
}

struct subject_change result_change_of(struct result_judge *j, uint32_t subject)
{
    struct result *at_start = &j->scratch[0], *at_end = &j->scratch[1];
    start_workers(j, ALL_WORKERS);
    read_subject(&j->subjects, j->plain.r->sim, subject, at_start);
    play_for_settle_time(j);
    read_subject(&j->subjects, j->plain.r->sim, subject, at_end);

    struct subject_change change = {.n = 0};
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(at_end, at_start, &i, &k, &pair);) {
        if (!result_pair_differs(&pair))
            continue;
        if (change.n == 0)
            change.first = pair;
        change.n += pair.place.kind == PLACE_EFFECT ? pair.a.v : 1;
    }
    return change;
}
