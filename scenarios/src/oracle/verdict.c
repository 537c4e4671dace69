/* SPDX-License-Identifier: MIT
 *
 * verdict.c - judges a finished run by comparing its result with the reference results of its starts. result_part.h has
 * an example and defines the words. A *service* here is a worker that is meant to run for ever.
 *
 * The first line that fits the result decides:
 *
 *  1. It is the result of a whole reference run, and no job waits that is done without faults: right.
 *  2. The run has not settled: it is played on, and judged then (play_on.c). If it never settles: not compared.
 *  3. A side effect or an increment has happened more often than in any reference run: wrong.
 *  4. Only work is missing, and a row of model/plan/excuse.h covers that: excused.
 *  5. Some place has a value that no reference run ends with, or no start has stopped and no job waits: wrong.
 *  6. Else it is half done.
 *
 * The requirements of the file may judge the ending of 5 or 6 instead (stated.c). A right result that only a fault
 * leads to is noted for the report (endings.c).
 *
 * Whatever the data says, a run is stuck if the faults are over and a worker asks in vain for ever, or if
 * workers are deadlocked. Two leaders that both go on working long after the faults are wrong too (two_leaders.c).
 *
 * If the whole run shows no harm, each component is judged alone, so that a fault in one hides nothing in another.
 *
 * no-stale-write, no-lost-update, owner-completes, final-stays-final and token-order are *excused* if the workers give
 * only one result in every order, and the run has it. While a fault lasts or work is left, only the overwritten
 * places must have their final values. Nothing is excused if the rule is about a place that is left out, or if some
 * data never stops changing. Only the component in which the rule broke counts for this (components.h).
 *
 * A write that loses to a newer timestamp, as in `set at t where at < t`, has not failed. A worker that ignores a
 * failed write and goes on to its next change has not stopped, so that result is wrong. So is a side effect with
 * neither key nor job that a worker has after its lock has gone to another, who has it too.
 */
#include "scenarios/src/oracle/result_part.h"

/* The starts of the judged run, which the reference runs are to repeat. The flags say that some start `stopped` midway,
 * that a worker which has worked is `down_for_good`, and that a failure handler has written (`compensated`). */
struct cast {
    struct start_set starts;
    bool too_many; /* there are more than STARTS_MAX starts */
    bool partial;  /* some optional starts did not fit, so no result can be proved wrong */
    bool stopped, down_for_good, compensated;
    uint64_t late_effect; /* the components in which a start has START_LATE_EFFECT */
    uint32_t obliged;     /* one bit for each worker whose last start is required, although it gave up */
};

static void add_start(struct cast *c, uint32_t worker, bool optional, bool stops)
{
    ASSERT(worker < RESULT_WORKERS_MAX);
    c->too_many |= c->starts.n == STARTS_MAX;
    if (!c->too_many)
        c->starts.start[c->starts.n++] = (struct start){(uint8_t)worker, optional, stops};
    c->stopped |= stops;
}

/* Adds the worker's present start, and at most most_earlier of its earlier ones. An optional start that has written
 * nothing is left out. A leader that has lost its lease and goes on counts as restarted, because it begins its work
 * anew. */
static void add_worker(struct cast *c, uint32_t worker, struct sim *s, uint16_t process, bool fault_lasts,
                       uint32_t most_earlier)
{
    const struct worker_starts w = query_starts(s, process);
    bool up = sim_process_up(s, process), held = w.goes_on && fault_lasts;
    const bool gave_up = w.gave_up && !(c->obliged >> worker & 1);
    bool optional = !up || held || gave_up || !(w.flags & START_BEGUN),
         wrote = w.flags & START_WROTE || (held && w.sending);
    c->partial |= w.n_earlier > most_earlier;
    for (uint32_t i = 0; i < w.n_earlier && i < EARLIER_STARTS_MAX; i++) {
        if (i < most_earlier)
            add_start(c, worker, true, w.earlier[i] & START_STOPPED);
        if (w.earlier[i] & START_LATE_EFFECT)
            c->late_effect |= component_of(sim_model_plan(s), process);
        c->compensated |= (w.earlier[i] & START_COMPENSATED) != 0;
    }
    if (!optional && wrote && w.flags & START_LOST_LEASE)
        add_start(c, worker, true, w.flags & START_STOPPED);
    if (!optional || wrote)
        add_start(c, worker, optional, w.flags & START_STOPPED || (held && (w.part_way || w.sending)));
    c->stopped |= held && w.in_transaction; /* the others may skip the rows that it has locked */
    c->starts.may_be_down |= (uint8_t)((optional || sim_start_count(s, process) > 1) << worker);
    c->down_for_good |= !up && (w.n_earlier > 0 || wrote);
    c->compensated |= (w.flags & START_COMPENSATED) != 0;
    if (w.flags & START_LATE_EFFECT)
        c->late_effect |= component_of(sim_model_plan(s), process);
}

/* Collects the starts of the workers in these components, with as many earlier starts as fit. */
static struct cast collect_starts(const struct result_judge *j, struct sim *s, bool fault_lasts, uint32_t obliged,
                                  uint64_t components)
{
    struct cast c = {.too_many = true};
    for (uint32_t most_earlier = EARLIER_STARTS_MAX + 1; c.too_many && most_earlier-- > 0;) {
        c = (struct cast){.obliged = obliged};
        for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++)
            if (component_of(&j->c->model, j->worker[i]) & components)
                add_worker(&c, i, s, j->worker[i], fault_lasts, most_earlier);
    }
    c.starts.may_be_down &= j->pinged;
    return c;
}

/* --- comparing ------------------------------------------------------------------------------------------------- */

static bool is_failure_value(const struct subjects *x, struct result_place place, struct value v)
{
    if (place.kind == PLACE_COUNT)
        v = (struct value){place.key, place.tag};
    for (const struct result_entry *e = x->failure_value.row; e < LIST_END(&x->failure_value); e++)
        if (e->place.key == subject_of_place(x, place) && e->value.v == v.v &&
            (e->value.tag == v.tag || (value_is_word(e->value) && value_is_word(v))))
            return true;
    return false;
}

static bool same_value(struct value a, struct value b) { return a.tag == b.tag && a.v == b.v; }

static bool ignores(const struct result_judge *j, enum invariant rule) { return j->c->ignored_rules >> rule & 1; }

bool is_accepted_repeat(const struct result_judge *j, const struct result_pair *pair)
{
    return ignores(j, INV_EFFECT_ONCE) && pair->place.kind == PLACE_EFFECT && pair->b.v > 0 && pair->a.v > pair->b.v;
}

/* Whether pair->b is a value that the place gets when all workers finish, in some order. */
static bool is_finished_work(const struct result_judge *j, const struct result_pair *pair)
{
    if (same_value(pair->b, result_value(&j->calm, pair->place)))
        return true;
    if (same_value(pair->b, result_at_start(j, pair->place)))
        return false;
    for (uint32_t i = 0; j->finished != NULL && i < j->finished->n_whole; i++)
        if (same_value(pair->b, result_value(&j->finished->list.row[i].result, pair->place)))
            return true;
    return false;
}

/* Whether the run's value, pair->a, matches the reference's, pair->b. A value such as "failed", which only a handler
 * writes, says that the work was not done. So it is no harm where the reference has not done that work either. */
static bool fits(const struct result_judge *j, const struct result_pair *pair)
{
    if (!result_pair_differs(pair) || is_accepted_repeat(j, pair))
        return true;
    if (j->subjects.failure_value.n == 0 || !is_failure_value(&j->subjects, pair->place, pair->a))
        return false;
    return pair->place.kind == PLACE_COUNT || !is_finished_work(j, pair);
}

static uint32_t differences(const struct result_judge *j, const struct result *reference)
{
    struct result_pair pair;
    uint32_t n = 0;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, reference, &i, &k, &pair);)
        n += !fits(j, &pair);
    return n;
}

/* A place that only a server changes counts for all components. */
static uint64_t component_of_place(const struct result_judge *j, struct result_place place)
{
    const uint64_t component = j->subjects.component[subject_of_place(&j->subjects, place)];
    return component != 0 ? component : UINT64_MAX;
}

/* Whether all that differs from this result is in these components. */
static bool differs_only_in(const struct result_judge *j, const struct result *reference, uint64_t components)
{
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; components != 0 && result_next_pair(&j->got, reference, &i, &k, &pair);)
        if (!fits(j, &pair) && !(component_of_place(j, pair.place) & components))
            return false;
    return components != 0;
}

/* Whether j->got matches a whole run among the first n references. */
static bool is_whole_result(const struct result_judge *j, const struct references *all, uint32_t n)
{
    const bool may_differ = j->subjects.failure_value.n > 0 || ignores(j, INV_EFFECT_ONCE);
    for (const struct reference *r = all->list.row; r != NULL && r < all->list.row + n; r++) {
        if (!r->whole && n > all->n_whole)
            continue;
        if (r->result.hash == j->got.hash || (may_differ && differences(j, &r->result) == 0))
            return true;
    }
    return false;
}

static bool excuse_place(const struct result_judge *j, enum excuse e, enum defect defect, struct result_place place)
{
    return excuse(j->excused, e, defect, for_subject(subject_of_place(&j->subjects, place)));
}

/* Whether some reference has the value pair.a at this place. */
static bool is_possible(const struct result_judge *j, const struct references *all, struct result_pair pair)
{
    for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
        pair.b = result_value(&r->result, pair.place);
        if (fits(j, &pair))
            return true;
    }
    return pair.place.kind == PLACE_JOB; /* another worker may still take the job */
}

/* Whether a number or count lies outside the range of its initial value and its values in the references. */
static bool is_surplus(const struct result_judge *j, const struct references *all, struct result_pair pair)
{
    if (pair.a.tag != TAG_INT || pair.place.kind == PLACE_ROW || pair.place.kind >= PLACE_COUNT ||
        is_possible(j, all, pair))
        return false;
    int64_t least = result_at_start(j, pair.place).v, most = least;
    for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
        int64_t value = result_value(&r->result, pair.place).v;
        least = value < least ? value : least;
        most = value > most ? value : most;
    }
    return pair.a.v < least || pair.a.v > most;
}

static bool something_happened_too_often(const struct result_judge *j, const struct references *all)
{
    for (const struct result_entry *e = j->got.entry; e < j->got.entry + j->got.n; e++)
        if (is_surplus(j, all, (struct result_pair){.place = e->place, .a = e->value}))
            return true;
    return false;
}

static bool has_open_job(const struct result *r) { return r->n > 0 && r->entry[r->n - 1].place.kind == PLACE_JOB; }

/* Returns the whole reference with the fewest differences from j->got. Users expect every job to be done, so an open
 * job costs a large penalty (NONE16). A tie goes to the run with more starts. */
static const struct result *nearest(const struct result_judge *j, const struct references *all)
{
    const struct reference *best = all->list.row;
    uint32_t least = NONE32;
    for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
        uint32_t n = r->whole ? differences(j, &r->result) + (has_open_job(&r->result) ? NONE16 : 0) : NONE32;
        if (n < least || (n == least && r->starts > best->starts)) {
            best = r;
            least = n;
        }
    }
    return &best->result;
}

/* Names the first place that has an impossible value, or else the first that differs. */
static void find_difference(const struct result_judge *j, const struct references *all, struct result_verdict *v)
{
    struct result_pair pair;
    uint32_t first = NONE32;
    v->nearest = nearest(j, all);
    v->each_is_possible = v->only_difference = true;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, v->nearest, &i, &k, &pair);) {
        if (fits(j, &pair))
            continue;
        bool impossible = v->each_is_possible && !is_possible(j, all, pair);
        uint32_t subject = subject_of_place(&j->subjects, pair.place);
        if (first == NONE32 || impossible) {
            v->differs = pair;
            v->about = subject_owner(&j->subjects, subject);
        }
        first = first == NONE32 ? subject : first;
        v->each_is_possible &= !impossible;
        v->only_difference &= subject == first || (subject < j->subjects.tables && first >= j->subjects.tables &&
                                                   subject_owner(&j->subjects, subject) == v->about);
    }
}

/* Fills v->beside: takes the nearest whole reference that agrees with the run at v->differs, and finds the first place
 * where it disagrees. The two values do not go together. */
static void find_mismatch(const struct result_judge *j, const struct references *all, struct result_verdict *v)
{
    uint32_t least = NONE32;
    for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
        uint32_t n = differences(j, &r->result);
        if (!r->whole || n >= least || !same_value(result_value(&r->result, v->differs.place), v->differs.a))
            continue;
        least = n;
        for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &r->result, &i, &k, &v->beside) && fits(j, &v->beside);)
            continue;
    }
}

/* Counts the jobs that are open in `got`, but not in the calm run. *first gets one of them, unless it is NULL. */
static int64_t waiting_jobs(const struct result_judge *j, const struct result *got, struct result_pair *first)
{
    struct result_pair pair;
    int64_t n = 0;
    for (uint32_t i = 0, k = 0; has_open_job(got) && result_next_pair(got, &j->calm, &i, &k, &pair);) {
        if (pair.place.kind != PLACE_JOB || pair.a.v <= pair.b.v)
            continue;
        if (n == 0 && first != NULL)
            *first = pair;
        n += pair.a.v - pair.b.v;
    }
    return n;
}

static bool a_job_waits(const struct result_judge *j) { return waiting_jobs(j, &j->got, NULL) > 0; }

/* --- missing work that somebody could still do -------------------------------------------------------------------- */

enum outlook { WORK_GETS_DONE, WORK_STAYS_MISSING, WORK_UNKNOWN };

/* Only services are down, and all other workers have ended. So the rest of the work waits for a restart. */
static bool waits_for_restart(const struct result_judge *j, struct sim *s, const struct cast *cast)
{
    for (uint32_t i = 0; i < j->scope.workers && i < RESULT_WORKERS_MAX; i++) {
        const uint16_t process = j->worker[i];
        if (j->judged & process_bit(process) &&
            (sim_process_up(s, process) ? query_starts(s, process).goes_on : !j->flow->is_service[process]))
            return false;
    }
    return cast->down_for_good;
}

static enum result_kind unknown_future(struct result_judge *j, struct result_verdict *v)
{
    j->scope.still_changes = v->still_changes = true;
    return RESULT_NOT_COMPARED;
}

/* Makes j->recovered the result of a copy in which the outage ends. As long as that closes jobs, the workers that claim
 * them start again, because each may take only one. */
static enum outlook try_recovery(struct result_judge *j, struct sim *s)
{
    int64_t waiting = waiting_jobs(j, &j->got, NULL);
    if (!copy_run(j, s, &j->later))
        return WORK_UNKNOWN;
    for (enum remedy how = REMEDY_END_OUTAGE;; how = REMEDY_START_CLAIMERS) {
        const int64_t before = waiting;
        if (!recover(j, &j->later, how))
            return WORK_UNKNOWN;
        result_read(&j->subjects, j->later.r->sim, &j->recovered);
        waiting = waiting_jobs(j, &j->recovered, NULL);
        if (waiting == 0)
            return WORK_GETS_DONE;
        if (how == REMEDY_START_CLAIMERS && waiting >= before)
            return WORK_STAYS_MISSING;
    }
}

/* Whether some whole reference run has j->recovered. So a recovery that repeats a step excuses nothing. */
static bool has_recovered(const struct result_judge *j, const struct references *all)
{
    struct result_pair pair;
    for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
        bool is_same = r->whole;
        for (uint32_t i = 0, k = 0; is_same && result_next_pair(&j->recovered, &r->result, &i, &k, &pair);)
            is_same = fits(j, &pair);
        if (is_same)
            return true;
    }
    return false;
}

/* After try_recovery(): returns whether its result is a fault-free ending, and notes it if it is not. */
static bool judge_recovered_ending(struct result_judge *j)
{
    struct sim *copy = j->later.r->sim;
    const struct cast cast = collect_starts(j, copy, false, 0, UINT64_MAX);
    const bool is_fault_free = is_fault_free_ending(j, copy, &j->recovered, &cast.starts);
    if (!is_fault_free)
        note_other_ending(j, &j->recovered, SHOW_DIFFERENCES);
    return is_fault_free;
}

/* Whether j->recovered is right. `known` has references of the run's own starts, which mostly suffice, or is NULL. */
static enum outlook compare_recovered(struct result_judge *j, const struct references *known)
{
    if (j->recovered.hash == j->calm.hash || (known != NULL && has_recovered(j, known)))
        return WORK_GETS_DONE;
    const struct cast cast = collect_starts(j, j->later.r->sim, false, 0, ~j->subjects.hidden);
    for (enum serial_depth depth = SERIAL_WHOLE; depth <= SERIAL_ALL; depth++) {
        const struct references *all = cast.too_many ? NULL : references_of(j, &cast.starts, depth);
        if (all != NULL && has_recovered(j, all))
            return WORK_GETS_DONE;
        if (all == NULL || (depth == SERIAL_ALL && (all->incomplete[depth] || cast.partial)))
            return WORK_UNKNOWN;
    }
    return WORK_STAYS_MISSING;
}

static enum outlook try_to_finish(struct result_judge *j, struct sim *s, const struct references *known)
{
    enum outlook outlook = try_recovery(j, s);
    if (outlook == WORK_GETS_DONE)
        outlook = compare_recovered(j, known);
    if (outlook == WORK_GETS_DONE && j->looks_for_endings && j->subjects.hidden == 0)
        (void)judge_recovered_ending(j);
    return outlook;
}

static uint64_t services_gone(const struct result_judge *j, struct sim *s)
{
    return query_services_gone(s, j->flow->is_service, j->judged);
}

static bool is_in_outage(const struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts)
{
    return fault_lasts || waits_for_restart(j, s, cast) || services_gone(j, s) != 0;
}

/* Returns `kind`, which the run has without an excuse, unless waiting excuses it. `slot` is the requirement at
 * stake. */
static enum result_kind unless_waiting(struct result_judge *j, enum result_kind kind, enum outlook outlook,
                                       bool in_outage, uint32_t slot, struct result_verdict *v)
{
    if (outlook == WORK_UNKNOWN)
        return unknown_future(j, v);
    const enum defect defect = outlook == WORK_GETS_DONE ? DEFECT_WAITING : DEFECT_LASTING;
    return excuse(j->excused, in_outage ? EXCUSE_OUTAGE : EXCUSE_JOB_WAITS, defect, slot) ? RESULT_EXCUSED : kind;
}

/* --- the verdict ----------------------------------------------------------------------------------------------- */

/* Whether the run has to be played on before it can be judged. result_judge() does that, and asks again. */
static bool must_settle_first(struct result_judge *j)
{
    j->ends_too_soon |= !j->has_settled;
    return !j->has_settled;
}

static void blame_job(const struct result_judge *j, struct result_verdict *v)
{
    (void)waiting_jobs(j, &j->got, &v->differs);
    v->about = subject_owner(&j->subjects, subject_of_place(&j->subjects, v->differs.place));
}

/* A reference run in which a failed worker never ran leaves that worker's job open too. So a result can match one,
 * although nobody can finish the job. */
static enum result_kind judge_waiting_jobs(struct result_judge *j, struct sim *s, const struct cast *cast,
                                           bool fault_lasts, struct result_verdict *v)
{
    if (!a_job_waits(j) || ignores(j, INV_NO_LOST_JOB) || must_settle_first(j))
        return RESULT_RIGHT;
    const enum result_kind kind = unless_waiting(j, RESULT_HALF_DONE, try_to_finish(j, s, NULL),
                                                 is_in_outage(j, s, cast, fault_lasts), for_rule(INV_NO_LOST_JOB), v);
    if (kind == RESULT_HALF_DONE) {
        v->nearest = &j->calm;
        v->each_is_possible = true;
        blame_job(j, v);
    }
    return kind == RESULT_EXCUSED ? RESULT_RIGHT : kind;
}

/* Whether each impossible value may be due to an outage: its server is down, or the last worker that would write it. */
static bool outage_may_explain(const struct result_judge *j, struct sim *s, const struct references *all,
                               const struct result_verdict *v)
{
    struct result_pair pair;
    if (differs_only_in(j, v->nearest, services_gone(j, s)))
        return true;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, v->nearest, &i, &k, &pair);)
        if (!fits(j, &pair) && !is_possible(j, all, pair) && !place_is_down(j, s, pair.place))
            return false;
    return place_is_down(j, s, v->differs.place);
}

/* Whether some worker goes on asking for a waiting job, and never gets it. If so, v names both. */
static bool asks_in_vain(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    v->asker = copy_run(j, s, &j->later) ? probe_future(j, &j->later, true).job_asker : NONE16;
    if (v->asker != NONE16)
        blame_job(j, v);
    return v->asker != NONE16;
}

/* Classifies a settled result that no whole reference run has, by lines 4 to 6 at the top of this file. */
static enum result_kind classify_unmatched(struct result_judge *j, struct sim *s, const struct cast *cast,
                                           const struct references *all, bool fault_lasts, struct result_verdict *v)
{
    const bool waits = a_job_waits(j), in_outage = is_in_outage(j, s, cast, fault_lasts);
    const bool is_wrong = !v->each_is_possible || (!cast->stopped && !waits);
    const enum result_kind kind = is_wrong ? RESULT_WRONG : RESULT_HALF_DONE;
    const uint32_t slot = is_wrong ? for_subject(subject_of_place(&j->subjects, v->differs.place))
                                   : for_rule(INV_WHOLE_WORK);
    /* Where a service is gone, as the one that gives jobs back, a worker may ask in vain until that restarts. */
    const bool is_asked_for = waits && !fault_lasts, is_gone = services_gone(j, s) != 0;
    if (is_asked_for && !is_gone && asks_in_vain(j, s, v))
        return RESULT_STUCK;
    enum result_kind judged = kind;
    if ((in_outage || waits) && !something_happened_too_often(j, all) &&
        (!is_wrong || outage_may_explain(j, s, all, v)))
        judged = unless_waiting(j, kind, try_to_finish(j, s, all), in_outage, slot, v);
    if (judged == RESULT_EXCUSED && waits)
        (void)unless_waiting(j, kind, WORK_GETS_DONE, in_outage, for_rule(INV_NO_LOST_JOB), v);
    return judged == kind && is_asked_for && is_gone && asks_in_vain(j, s, v) ? RESULT_STUCK : judged;
}

/* Excuses each place that differs from this result. */
static bool excuse_differences(const struct result_judge *j, const struct result *reference, enum excuse e)
{
    struct result_pair pair;
    bool good = true;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, reference, &i, &k, &pair);)
        good &= fits(j, &pair) || excuse_place(j, e, DEFECT_MISSING, pair.place);
    return good;
}

/* A fast path that tries only the last start of each worker. Earlier starts are always optional, so a match proves the
 * result right. These orders are far fewer, and most runs share them, however their workers have crashed. */
static bool is_result_of_single_starts(struct result_judge *j, const struct start_set *starts, bool with_optional)
{
    struct start_set single = {.may_be_down = starts->may_be_down};
    for (uint32_t i = 0; i < starts->n; i++)
        if ((i + 1 == starts->n || starts->start[i].worker != starts->start[i + 1].worker) &&
            (with_optional || !starts->start[i].optional))
            single.start[single.n++].worker = starts->start[i].worker;
    const struct references *all = references_of(j, &single, SERIAL_WHOLE);
    return all != NULL && is_whole_result(j, all, all->n_whole);
}

/* The reference runs in which the programs of lost replicas may stop early. NULL: no step is excused for that. */
static const struct references *references_after_loss(struct result_judge *j, struct sim *s,
                                                      const struct references *usual)
{
    const uint64_t lost = lost_replica_programs(j, s);
    const struct references *all = lost == 0 ? NULL : references_without(j, &usual->starts, lost, SERIAL_ALL);
    return all == NULL || all->incomplete[SERIAL_ALL] || survivor_could_repair(j, s, all, nearest(j, usual)) ? NULL
                                                                                                             : all;
}

/* Whether the runs of SERIAL_WHOLE already prove that a side effect has happened too often. */
static bool is_plainly_wrong(const struct result_judge *j, const struct references *whole)
{
    return whole->n_whole > 0 && !ignores(j, INV_EFFECT_ONCE) && something_happened_too_often(j, whole) &&
           exceeds_every_reference(j, whole, &j->got);
}

/* Looks for j->got among the references of these starts, the cheapest first, and classifies it if none has it. */
static enum result_kind compare_with(struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts,
                                     struct result_verdict *v)
{
    const struct references *all = cast->too_many ? NULL : references_of(j, &cast->starts, SERIAL_WHOLE);
    if (all != NULL && is_whole_result(j, all, all->n_whole))
        return judge_waiting_jobs(j, s, cast, fault_lasts, v);
    if (must_settle_first(j))
        return RESULT_NOT_COMPARED;
    struct references whole = all != NULL ? *all : (struct references){0};
    whole.list.n = whole.n_whole; /* the verdict must not depend on what else is in the cache */
    if (is_plainly_wrong(j, &whole)) {
        find_difference(j, &whole, v);
        find_mismatch(j, &whole, v);
        return cast->partial ? RESULT_NOT_COMPARED : classify_unmatched(j, s, cast, &whole, fault_lasts, v);
    }
    all = all == NULL ? NULL : references_of(j, &cast->starts, SERIAL_ALL);
    if (all != NULL && is_whole_result(j, all, all->list.n))
        return judge_waiting_jobs(j, s, cast, fault_lasts, v);
    v->lacks_reference = all != NULL && all_references_break_rules(all);
    j->scope.lacks_reference |= v->lacks_reference;
    j->scope.has_saved_effort |= all != NULL && all->incomplete[SERIAL_ALL] && effort_is_low(j);
    if (all == NULL || all->incomplete[SERIAL_ALL] || v->lacks_reference)
        return RESULT_NOT_COMPARED;
    const struct references *after_loss = references_after_loss(j, s, all);
    struct cast of_all = *cast;
    of_all.stopped |= after_loss != NULL && lost_program_stopped_midway(j, s);
    if (after_loss != NULL && is_whole_result(j, after_loss, after_loss->list.n) && of_all.stopped == cast->stopped &&
        excuse_differences(j, nearest(j, all), EXCUSE_LOST_REPLICA))
        return RESULT_EXCUSED;
    const struct references *usual = all;
    all = after_loss != NULL && of_all.stopped == cast->stopped ? after_loss : all;
    find_difference(j, all, v);
    find_mismatch(j, all, v);
    v->each_is_possible |= all == usual && after_loss != NULL && is_whole_result(j, after_loss, after_loss->list.n);
    const bool too_often = something_happened_too_often(j, all);
    if (!too_often && differs_only_in(j, v->nearest, j->of_peers) && excuse_differences(j, v->nearest, EXCUSE_PEERS))
        return RESULT_EXCUSED;
    enum result_kind kind = classify_unmatched(j, s, &of_all, all, fault_lasts, v);
    if (cast->partial && kind != RESULT_EXCUSED)
        return RESULT_NOT_COMPARED;
    v->by_handler = cast->compensated && !too_often &&
                    (kind == RESULT_WRONG || (kind == RESULT_HALF_DONE && !cast->down_for_good));
    const bool may_be_stated = v->by_handler || (kind == RESULT_WRONG && !too_often);
    if (!may_be_stated || !requirements_judge_ending(j, v->nearest, v->by_handler))
        return kind;
    note_other_ending(j, &j->got, SHOW_ALL_CHANGES);
    return RESULT_OTHER_ENDING;
}

/* The cast with at most `most` optional starts of each worker. Those that stopped midway come first, because they can
 * do all that the others can. */
static struct cast with_fewer_starts(const struct cast *cast, uint32_t most)
{
    struct cast fewer = *cast;
    fewer.starts = (struct start_set){.may_be_down = cast->starts.may_be_down};
    for (uint32_t first = 0, end = 0; first < cast->starts.n; first = end) {
        const struct start *all = cast->starts.start;
        uint32_t optional = 0, stopped = 0;
        for (; end < cast->starts.n && all[end].worker == all[first].worker; end++) {
            optional += all[end].optional;
            stopped += all[end].optional && all[end].stops;
        }
        const uint32_t keeps_stopped = stopped < most ? stopped : most;
        uint32_t room[2] = {(optional < most ? optional : most) - keeps_stopped, keeps_stopped};
        for (uint32_t i = first; i < end; i++) {
            if (all[i].optional && room[all[i].stops] == 0)
                continue;
            room[all[i].stops] -= all[i].optional;
            fewer.starts.start[fewer.starts.n++] = all[i];
        }
    }
    return fewer;
}

/* Optional starts may be left out, so the references of fewer starts are among those of all. They are far fewer, and
 * most runs share them, however often their workers have crashed. So all starts are needed only to prove harm. */
static enum result_kind compare(struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts,
                                struct result_verdict *v)
{
    if (cast->too_many)
        return compare_with(j, s, cast, fault_lasts, v);
    if (is_result_of_single_starts(j, &cast->starts, true) || is_result_of_single_starts(j, &cast->starts, false))
        return judge_waiting_jobs(j, s, cast, fault_lasts, v);
    struct cast fewer = with_fewer_starts(cast, 1);
    fewer.partial = true;
    if (fewer.starts.n < cast->starts.n) {
        struct result_verdict first = *v;
        const struct result_scope scope = j->scope;
        const enum result_kind kind = compare_with(j, s, &fewer, fault_lasts, &first);
        if (kind == RESULT_RIGHT || kind == RESULT_EXCUSED) {
            *v = first;
            return kind;
        }
        j->scope = scope;
        j->ends_too_soon = false;
    }
    return compare_with(j, s, cast, fault_lasts, v);
}

/* Returns the broken rules that a result can excuse. */
static rule_set broken_rules(struct sim *s)
{
    const struct violation *v;
    rule_set broke = 0;
    for (uint32_t i = query_violations(s, &v); i-- > 0;)
        if (v[i].invariant < INVARIANTS && severity_table[v[i].invariant].excused_by & WITH_ONLY_RESULT)
            broke |= RULE_BIT(v[i].invariant);
    return broke;
}

static bool was_overwritten(const struct model_plan *p, struct sim *s, struct result_place place)
{
    if (place.kind == PLACE_KEY)
        return query_overwritten(s, place.index);
    if (place.kind == PLACE_EFFECT || place.kind == PLACE_JOB)
        return false;
    const struct table_plan *t = &p->tables[place.index];
    const bool any_column = place.kind == PLACE_ROW || place.kind == PLACE_ROWS;
    for (uint32_t i = 0; i < (uint32_t)t->rows * t->columns; i++)
        if ((any_column || i % t->columns == place.column) && query_overwritten(s, p->n_registers + t->first_cell + i))
            return true;
    return false;
}

static bool overwrote_left_out_data(const struct result_judge *j, struct sim *s)
{
    for (uint32_t i = 0; i < j->left_out_data.n; i++)
        if (query_overwritten(s, j->left_out_data.row[i]))
            return true;
    return false;
}

/* Returns the components in which an excusable rule broke, or all if that is unknown. A rule records only its first
 * violation, but marks every overwritten place, so both are used. */
static uint64_t components_to_excuse(const struct result_judge *j, struct sim *s)
{
    const struct model_plan *p = &j->c->model;
    const struct violation *v;
    const rule_set broke = broken_rules(s);
    uint64_t components = 0;
    for (uint32_t i = query_violations(s, &v); i-- > 0;)
        for (uint32_t process = 0; broke >> v[i].invariant & 1 && process < p->sim->n_processes; process++)
            if (p->sim->processes[process].name == v[i].node)
                components |= component_of(p, process);
    for (const struct result_entry *e = j->got.entry; e < j->got.entry + j->got.n; e++)
        if (component_of_place(j, e->place) & ~components && was_overwritten(p, s, e->place))
            components |= component_of_place(j, e->place);
    return components != 0 ? components : UINT64_MAX;
}

static bool all_agree_in(const struct result_judge *j, const struct references *all, uint64_t components)
{
    struct result_pair pair;
    for (uint32_t n = 1; n < all->n_whole; n++)
        for (uint32_t i = 0, k = 0;
             result_next_pair(&all->list.row[0].result, &all->list.row[n].result, &i, &k, &pair);)
            if (result_pair_differs(&pair) && component_of_place(j, pair.place) & components)
                return false;
    return all->n_whole > 0;
}

/* Whether all serial orders give one result, and the run has it. left_out has a bit for each start to omit. If the run
 * is not `finished`, only the overwritten places must match. */
static bool is_only_result(struct result_judge *j, struct sim *s, const struct start_set *starts, uint32_t left_out,
                           bool finished)
{
    struct start_set rest = {.may_be_down = starts->may_be_down};
    struct result_pair pair;
    for (uint32_t i = 0; i < starts->n; i++)
        if (!(left_out >> i & 1))
            rest.start[rest.n++].worker = starts->start[i].worker;
    const struct references *all = references_of(j, &rest, SERIAL_WHOLE);
    /* A start that loops for ever must end before its worker's next one. */
    if (all != NULL && all->n_whole == 0 && !all->breaks_rule) {
        for (uint32_t i = 1; i < rest.n; i++)
            rest.start[i - 1].optional = rest.start[i - 1].worker == rest.start[i].worker;
        all = references_of(j, &rest, SERIAL_WHOLE);
    }
    const uint64_t components = components_to_excuse(j, s);
    if (all == NULL || all->incomplete[SERIAL_WHOLE] || all->breaks_rule || components & j->endless ||
        !all_agree_in(j, all, components))
        return false;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &all->list.row[0].result, &i, &k, &pair);)
        if (result_pair_differs(&pair) && !is_accepted_repeat(j, &pair) &&
            component_of_place(j, pair.place) & components &&
            (finished || was_overwritten(&j->c->model, s, pair.place)))
            return false;
    return true;
}

/* Returns the excused rules: all excusable rules that broke, or none. A start whose write got no answer may have been
 * overwritten. So optional starts may be omitted only if token-order alone broke. */
static rule_set excuse_rules(struct result_judge *j, struct sim *s, const struct start_set *starts, bool finished)
{
    const rule_set broke = broken_rules(s);
    uint32_t optional = 0;
    rule_set excused = 0;
    if ((broke & j->scope.excusable) == 0 || overwrote_left_out_data(j, s))
        return 0;
    for (uint32_t i = 0; i < starts->n && broke == RULE_BIT(INV_TOKEN_ORDER); i++)
        optional |= (uint32_t)starts->start[i].optional << i;
    for (uint32_t left_out = 0; left_out <= optional && excused == 0; left_out++)
        if ((left_out & ~optional) == 0 && is_only_result(j, s, starts, left_out, finished))
            excused = broke & j->scope.excusable;
    for (rule_set left = excused; left != 0; left &= left - 1)
        if (!excuse(j->excused, EXCUSE_ONLY_RESULT, DEFECT_UNHARMFUL, for_rule((enum invariant)lowest_bit(left))))
            return 0;
    return excused;
}

/* If there is no room for all starts, those of unrelated workers give way. If some are still left out, they might have
 * given another result, so the excuse is not proved. */
static void find_excuse(struct result_judge *j, struct sim *s, struct cast cast, bool fault_lasts,
                        struct result_verdict *v)
{
    if (cast.partial)
        cast = collect_starts(j, s, fault_lasts, 0, components_to_excuse(j, s));
    const rule_set rules = excuse_rules(j, s, &cast.starts, v->kind == RESULT_RIGHT && !fault_lasts && !a_job_waits(j));
    if (cast.partial && rules != 0) {
        v->kind = RESULT_NOT_COMPARED;
        v->unproved = rules;
    } else {
        v->excused = rules;
    }
}

static bool all_workers_ran_once(const struct result_judge *j, struct sim *s)
{
    for (uint16_t process = 0; process < (uint16_t)j->c->sim.n_processes; process++) {
        if (!j->is_worker[process])
            continue;
        const struct worker_starts w = query_starts(s, process);
        if (!sim_process_up(s, process) || sim_start_count(s, process) != 1 || w.gave_up || w.goes_on ||
            (w.flags & (START_BEGUN | START_STOPPED)) != START_BEGUN)
            return false;
    }
    return true;
}

/* Guesses from the calm result whether the broken rules might be excusable, when there are too many workers for
 * reference runs. A late write may be harmless if it left the calm value. A different number may still be a correct
 * sum, unless the workers did the same work as in the calm run. */
static bool may_be_excused(const struct result_judge *j, struct sim *s)
{
    struct result_pair pair;
    const bool lost_update = broken_rules(s) >> INV_NO_LOST_UPDATE & 1;
    const bool same_work = all_workers_ran_once(j, s);
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, &j->calm, &i, &k, &pair);) {
        if (pair.a.tag == TAG_INT && lost_update)
            return false;
        if (result_pair_differs(&pair) &&
            (pair.a.tag != TAG_INT || (same_work && was_overwritten(&j->c->model, s, pair.place))))
            return false;
    }
    return j->scope.workers > RESULT_WORKERS_MAX && !overwrote_left_out_data(j, s);
}

static bool exceeds_calm_result(const struct result_judge *j)
{
    struct reference calm = {.result = j->calm};
    return something_happened_too_often(j, &(struct references){.list = {.row = &calm, .n = 1}, .n_whole = 1});
}

/* Fills v if side effects without a key happened more than once in these components. No result shows what a lock around
 * such effects protects. A single effect cannot have overlapped with another. */
static bool find_late_effect(const struct result_judge *j, struct sim *s, uint64_t components, struct result_verdict *v)
{
    const struct subjects *x = &j->subjects;
    struct effect_count e;
    name_id name = NONE16;
    uint32_t n = 0;
    for (uint32_t i = 0; (e = query_effect(s, i)).count > 0; i++) {
        uint32_t subject = subject_of_effect(x, e.name);
        if (e.key.tag != TAG_NONE || subject == x->n || x->left_out[subject] == LEFT_IGNORED ||
            x->left_out[subject] == LEFT_AFTER_FAILURE || !(x->component[subject] & components))
            continue;
        n += e.count;
        name = e.name;
    }
    if (n > 1)
        *v = (struct result_verdict){.about = name, .asker = NONE16, .differs.place.index = name, .got = &j->got};
    return n > 1;
}

/* Fills v if the run is stuck. If the probe cannot tell, a verdict without harm becomes "not compared". */
static bool find_stuck(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    if (!may_be_stuck(j, s) || sim_outstanding_among(s, j->judged) || !copy_run(j, s, &j->later))
        return false;
    const struct future future = probe_future(j, &j->later, false);
    if (future.is_unknown && v->kind <= RESULT_HALF_DONE)
        v->kind = unknown_future(j, v);
    if (future.what == NONE16)
        return false;
    *v = (struct result_verdict){.about = future.what, .asker = future.asker, .got = &j->got};
    return true;
}

/* Notes the missing work if j->got is right only because the workers that skipped their work were left out. */
static void find_skipped_work(struct result_judge *j, struct sim *s)
{
    if (!j->scope.compares || sim_faults_outstanding(s) ||
        (j->got.hash == j->calm.hash && !each_start_is_a_request(j->c)))
        return;
    const uint32_t skipped = workers_that_skipped(j, s, a_job_waits(j));
    if (skipped == 0)
        return;
    const struct cast cast = collect_starts(j, s, false, skipped, UINT64_MAX);
    const struct references *all = references_of(j, &cast.starts, SERIAL_WHOLE);
    if (all == NULL || is_whole_result(j, all, all->n_whole))
        return;
    all = references_of(j, &cast.starts, SERIAL_ALL);
    if (all == NULL || is_whole_result(j, all, all->list.n))
        return;
    const struct result *complete = all->n_whole > 0 ? nearest(j, all) : &j->calm;
    struct result_pair pair;
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, complete, &i, &k, &pair);)
        if (!fits(j, &pair))
            note_skipped_work(j, pair);
}

/* Notes the ending of a right run, if only a fault leads to it (endings.c). The run may have ended too soon, or during
 * an outage. What counts then is how a copy ends that goes on, and whose outage ends. */
static void find_other_ending(struct result_judge *j, struct sim *s, const struct cast *cast)
{
    const bool was_finished_in_a_copy = a_job_waits(j) && !ignores(j, INV_NO_LOST_JOB); /* by judge_waiting_jobs() */
    if (was_finished_in_a_copy || is_fault_free_ending(j, s, &j->got, &cast->starts))
        return;
    if (!play_until_settled(j, s, &j->later, &(ns){0})) {
        note_other_ending(j, &j->got, SHOW_DIFFERENCES);
        return;
    }
    struct sim *copy = j->later.r->sim;
    const bool fault_lasts = faults_last(j, copy, false);
    const struct cast settled = collect_starts(j, copy, fault_lasts, 0, UINT64_MAX);
    result_read(&j->subjects, copy, &j->recovered);
    if (is_fault_free_ending(j, copy, &j->recovered, &settled.starts))
        return;
    if (!is_in_outage(j, copy, &settled, fault_lasts))
        note_other_ending(j, &j->recovered, SHOW_DIFFERENCES);
    else if (try_recovery(j, copy) == WORK_UNKNOWN)
        note_other_ending(j, &j->got, SHOW_DIFFERENCES);
    else if (judge_recovered_ending(j))
        (void)excuse(j->excused, EXCUSE_OUTAGE, DEFECT_WAITING, for_rule(INV_WHOLE_WORK));
}

/* Judges the components that are not hidden: first their data, then liveness, two leaders and late side effects. */
static void find_kind(struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts,
                      struct result_verdict *v)
{
    *v = (struct result_verdict){.about = NONE16, .asker = NONE16, .got = &j->got};
    result_read(&j->subjects, s, &j->got);
    v->kind = j->scope.compares     ? compare(j, s, cast, fault_lasts, v)
              : j->scope.has_places ? RESULT_NOT_COMPARED
                                    : RESULT_RIGHT;
    if (j->ends_too_soon)
        return;
    enum deadlock deadlock = deadlock_is_suspected(j, s) && copy_run(j, s, &j->later) ? deadlock_probe(j, &j->later, v)
                                                                                      : DEADLOCK_NONE;
    if (deadlock == DEADLOCK_FOUND || find_stuck(j, s, v))
        v->kind = RESULT_STUCK;
    else if (v->kind <= RESULT_HALF_DONE && two_lead_after_faults(j, s) && copy_run(j, s, &j->later) &&
             two_leaders_probe(j, &j->later, v))
        v->kind = RESULT_TWO_LEADERS;
    else if (deadlock == DEADLOCK_UNDECIDED && v->kind <= RESULT_HALF_DONE)
        v->kind = RESULT_NOT_COMPARED;
    else if (v->kind <= RESULT_HALF_DONE && cast->late_effect != 0 && !ignores(j, INV_EFFECT_ONCE) &&
             find_late_effect(j, s, cast->late_effect, v))
        v->kind = RESULT_LATE_EFFECT;
}

/* Replaces the verdict by that of a single component, if that is worse. */
static void judge_components_alone(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    ASSERT(j->subjects.hidden == 0);
    const struct model_plan *p = &j->c->model;
    for (uint64_t left = j->components; left != 0 && v->kind <= RESULT_HALF_DONE && !j->ends_too_soon;
         left &= left - 1) {
        const uint64_t component = UINT64_C(1) << lowest_bit(left);
        struct result_verdict alone;
        j->subjects.hidden = ~component;
        j->judged = processes_in(p, component);
        const bool fault_lasts = faults_last(j, s, false);
        const struct cast cast = collect_starts(j, s, fault_lasts, 0, component);
        find_kind(j, s, &cast, fault_lasts, &alone);
        if (alone.kind > RESULT_HALF_DONE || (alone.kind == RESULT_HALF_DONE && v->kind == RESULT_EXCUSED)) {
            if (alone.nearest != NULL && v->nearest != NULL) /* reports show it beside the whole result */
                alone.nearest = v->nearest;
            *v = alone;
        }
    }
    j->subjects.hidden = 0;
    j->judged = ALL_PROCESSES;
    result_read(&j->subjects, s, &j->got);
}

static void judge_ending(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    bool fault_lasts = faults_last(j, s, false);
    const struct cast cast = collect_starts(j, s, fault_lasts, 0, UINT64_MAX);
    find_kind(j, s, &cast, fault_lasts, v);
    if (j->components != 0 && (v->kind != RESULT_RIGHT || fault_lasts || sim_faults_outstanding(s)))
        judge_components_alone(j, s, v);
    if (j->ends_too_soon)
        return;
    if (v->kind >= RESULT_RIGHT && v->kind <= RESULT_HALF_DONE && j->scope.compares)
        find_excuse(j, s, cast, fault_lasts, v);
    if (v->kind == RESULT_RIGHT && !fault_lasts)
        find_skipped_work(j, s);
    if (v->kind == RESULT_RIGHT && j->looks_for_endings)
        find_other_ending(j, s, &cast);
    if (v->kind == RESULT_NOT_COMPARED && ignores(j, INV_RIGHT_RESULT))
        v->kind = RESULT_UNJUDGED;
    if (v->kind == RESULT_NOT_COMPARED && may_be_excused(j, s))
        v->unproved = broken_rules(s) & j->scope.excusable;
    if (v->kind == RESULT_NOT_COMPARED && j->scope.workers > RESULT_WORKERS_MAX)
        v->may_be_wrong = exceeds_calm_result(j);
}

bool result_judge(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    j->excused = ((const struct model_plan *)sim_model_plan(s))->excused;
    j->has_settled = j->ends_too_soon = false;
    judge_ending(j, s, v);
    bool is_known = !j->has_unknown_line;
    ns changed_at;
    if (j->ends_too_soon && play_until_settled(j, s, &j->settled, &changed_at)) {
        j->has_settled = true;
        j->ends_too_soon = false;
        judge_ending(j, j->settled.r->sim, v);
        v->settled_at = changed_at;
    } else if (j->ends_too_soon) {
        v->kind = RESULT_UNJUDGED;
        is_known &= ignores(j, INV_RIGHT_RESULT);
    }
    if (!is_known && v->kind <= RESULT_HALF_DONE)
        v->kind = unknown_future(j, v);
    j->has_unknown_line = false;
    return !j->arena.failed;
}

/* A worker that restarts later finds nothing to do, so a right result stays right. But its start can add a second
 * reference result, which would end an excuse. So nothing is excused here while faults remain. */
bool result_stays_right(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    bool fault_lasts = faults_last(j, s, false);
    const struct cast cast = collect_starts(j, s, fault_lasts, 0, UINT64_MAX);
    rule_set broke = broken_rules(s);
    if (!j->scope.compares || cast.too_many || j->suspects != NULL || lock_with_two_leaders(j, s) != NONE16 ||
        (broke != 0 && (cast.partial || fault_lasts || sim_faults_outstanding(s))))
        return false;
    result_read(&j->subjects, s, &j->got);
    const struct references *all = references_of(j, &cast.starts, SERIAL_WHOLE);
    j->excused = ((const struct model_plan *)sim_model_plan(s))->excused;
    if (all == NULL || a_job_waits(j) || !is_whole_result(j, all, all->n_whole))
        return false;
    if (j->looks_for_endings && !is_fault_free_ending(j, s, &j->got, &cast.starts))
        return false;
    if (!fault_lasts)
        find_skipped_work(j, s);
    *v = (struct result_verdict){
        .kind = RESULT_RIGHT, .excused = excuse_rules(j, s, &cast.starts, true), .got = &j->got};
    return v->excused == broke;
}
