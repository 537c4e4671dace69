/* SPDX-License-Identifier: MIT
 *
 * verdict.c - judges a finished run by comparing its result with the reference results of its starts. result_part.h has
 * an example and defines the words. A *service* here is a worker that is meant to run for ever.
 *
 * The first line that fits the result decides:
 *
 *  1. It is the result of a whole reference run: right.
 *  2. It would change or become right if the run went on, or the server that has the difference is down: unfinished.
 *     So is one that only lacks the steps of a lost replica's program (lost_replicas.c).
 *  3. A side effect or an increment has happened more often than in any reference run: wrong.
 *  4. The last service of its kind is down for good, or the nodes are peers (peers.c): nothing else is judged.
 *  5. Some place has a value that no reference run ends with, or no start has stopped and no job is open: wrong.
 *  6. A fault lasts, or a job is open: unfinished.
 *  7. Else it is half done, unless the run without faults ends so too.
 *
 * The requirements of the file may judge the ending of 5 or 7 instead (stated.c).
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
#include <stdlib.h>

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

static bool is_accepted_repeat(const struct result_judge *j, const struct result_pair *pair)
{
    return ignores(j, INV_EFFECT_ONCE) && pair->place.kind == PLACE_EFFECT && pair->b.v > 0 && pair->a.v > pair->b.v;
}

/* Whether the run's value, pair->a, matches the reference's, pair->b. A value such as "failed", which only a handler
 * writes, says that the work was not done. So it matches any value but that of the calm run. */
static bool fits(const struct result_judge *j, const struct result_pair *pair)
{
    if (!result_pair_differs(pair) || is_accepted_repeat(j, pair))
        return true;
    if (j->subjects.failure_value.n == 0 || !is_failure_value(&j->subjects, pair->place, pair->a))
        return false;
    return pair->place.kind == PLACE_COUNT || !same_value(pair->b, result_value(&j->calm, pair->place));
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
    bool may_differ = j->subjects.failure_value.n > 0 || ignores(j, INV_EFFECT_ONCE);
    for (const struct reference *r = all->list.row; r != NULL && r < all->list.row + n; r++)
        if ((r->whole || n <= all->n_whole) &&
            (r->result.hash == j->got.hash || (may_differ && differences(j, &r->result) == 0)))
            return true;
    return false;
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

/* Whether some number or count lies outside the range of its initial value and its values in the references. */
static bool something_happened_too_often(const struct result_judge *j, const struct references *all)
{
    for (const struct result_entry *e = j->got.entry; e < j->got.entry + j->got.n; e++) {
        if (e->value.tag != TAG_INT || e->place.kind == PLACE_ROW || e->place.kind >= PLACE_COUNT ||
            is_possible(j, all, (struct result_pair){.place = e->place, .a = e->value}))
            continue;
        int64_t least = result_at_start(j, e->place).v, most = least;
        for (const struct reference *r = all->list.row; r < LIST_END(&all->list); r++) {
            int64_t value = result_value(&r->result, e->place).v;
            least = value < least ? value : least;
            most = value > most ? value : most;
        }
        if (e->value.v < least || e->value.v > most)
            return true;
    }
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

/* Finds a job that is open in j->got, but not in `other`. */
static bool find_open_job(const struct result_judge *j, const struct result *other, struct result_pair *out)
{
    for (uint32_t i = 0, k = 0; result_next_pair(&j->got, other, &i, &k, out);)
        if (out->place.kind == PLACE_JOB && out->a.v > out->b.v)
            return true;
    return false;
}

/* --- the verdict ----------------------------------------------------------------------------------------------- */

/* Makes j->later a copy of the run. False: no memory. */
static bool copy_run(struct result_judge *j, struct sim *s)
{
    size_t size = sim_snapshot_size(s);
    if (size > j->snapshot_size) {
        free(j->snapshot);
        j->snapshot = malloc(2 * size);
        j->snapshot_size = j->snapshot == NULL ? 0 : 2 * size;
        j->arena.failed |= j->snapshot == NULL;
    }
    if (j->arena.failed || (j->later.r == NULL && !observer_begin(&j->later, j, false)))
        return false;
    sim_snapshot(s, j->snapshot, size);
    sim_restore(j->later.r->sim, j->snapshot);
    query_wake_polls(j->later.r->sim);
    observer_moved(&j->later);
    return true;
}

static struct future future_of(struct result_judge *j, struct sim *s, const struct result *now)
{
    return copy_run(j, s) ? probe_future(j, &j->later, now) : (struct future){true, NONE16, NONE16, NONE16};
}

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

static void find_skipped_work(struct result_judge *j, struct sim *s);

/* Whether j->got is right for the starts of the continued run, j->later. A worker that still waits may fail later. That
 * changes no data, but makes its start optional. */
static bool is_right_later(struct result_judge *j, bool fault_lasts)
{
    const struct cast cast = collect_starts(j, j->later.r->sim, fault_lasts, 0, ~j->subjects.hidden);
    const struct references *all = cast.too_many ? NULL : references_of(j, &cast.starts, SERIAL_WHOLE);
    const bool is_right = all != NULL && is_whole_result(j, all, all->n_whole);
    if (is_right && !fault_lasts && j->subjects.hidden == 0)
        find_skipped_work(j, j->later.r->sim);
    return is_right;
}

/* Classifies a result that no whole reference run has, by lines 2 and 5 to 7 at the top of this file. */
static enum result_kind classify_unmatched(struct result_judge *j, struct sim *s, const struct cast *cast,
                                           bool fault_lasts, struct result_verdict *v)
{
    struct result_pair job;
    bool open = has_open_job(&j->got), wrong = !v->each_is_possible || (!cast->stopped && !open);
    bool waits = !fault_lasts && find_open_job(j, v->nearest, &job);
    bool half_done = !fault_lasts && !open && j->got.hash != j->calm.hash &&
                     !differs_only_in(j, &j->calm, j->subjects.hidden) && !waits_for_restart(j, s, cast);
    if (sim_outstanding_among(s, j->judged) || message_is_late(j, s) || place_is_down(j, s, v->differs.place) ||
        !(wrong || waits || half_done))
        return RESULT_UNFINISHED;
    struct future future = future_of(j, s, &j->got);
    if (future.changes)
        return RESULT_UNFINISHED;
    if (waits && future.job_asker != NONE16) {
        v->differs = job;
        v->about = subject_owner(&j->subjects, subject_of_place(&j->subjects, job.place));
        v->asker = future.job_asker;
        return RESULT_STUCK;
    }
    if (is_right_later(j, fault_lasts))
        return RESULT_UNFINISHED;
    return wrong ? RESULT_WRONG : half_done ? RESULT_HALF_DONE : RESULT_UNFINISHED;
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

/* Looks for j->got in ever larger sets of references, the cheapest first, and classifies it if none has it. */
static enum result_kind compare(struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts,
                                struct result_verdict *v)
{
    if (!cast->too_many &&
        (is_result_of_single_starts(j, &cast->starts, true) || is_result_of_single_starts(j, &cast->starts, false)))
        return RESULT_RIGHT;
    const struct references *all = cast->too_many ? NULL : references_of(j, &cast->starts, SERIAL_WHOLE);
    if (all != NULL && is_whole_result(j, all, all->n_whole))
        return RESULT_RIGHT;
    all = all == NULL ? NULL : references_of(j, &cast->starts, SERIAL_ALL);
    if (all != NULL && is_whole_result(j, all, all->list.n))
        return RESULT_RIGHT;
    v->lacks_reference = all != NULL && all_references_break_rules(all);
    j->scope.lacks_reference |= v->lacks_reference;
    if (all == NULL || all->incomplete[SERIAL_ALL] || v->lacks_reference)
        return RESULT_NOT_COMPARED;
    const struct references *after_loss = references_after_loss(j, s, all);
    if (after_loss != NULL && is_whole_result(j, after_loss, after_loss->list.n))
        return RESULT_UNFINISHED;
    all = after_loss != NULL ? after_loss : all;
    find_difference(j, all, v);
    find_mismatch(j, all, v);
    bool too_often = something_happened_too_often(j, all);
    if (!too_often &&
        differs_only_in(j, v->nearest, j->of_peers | query_services_gone(s, j->flow->is_service, j->judged)))
        return RESULT_UNFINISHED;
    enum result_kind kind = classify_unmatched(j, s, cast, fault_lasts, v);
    if (cast->partial && (kind != RESULT_UNFINISHED || too_often))
        return RESULT_NOT_COMPARED;
    v->by_handler = cast->compensated && !too_often &&
                    (kind == RESULT_WRONG || (kind == RESULT_HALF_DONE && !cast->down_for_good));
    if ((v->by_handler || (kind == RESULT_WRONG && !too_often)) && take_other_ending(j, v->nearest, v->by_handler))
        return RESULT_OTHER_ENDING;
    return kind;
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
static rule_set excuse(struct result_judge *j, struct sim *s, const struct start_set *starts, bool finished)
{
    const rule_set broke = broken_rules(s);
    uint32_t optional = 0;
    if ((broke & j->scope.excusable) == 0 || overwrote_left_out_data(j, s))
        return 0;
    for (uint32_t i = 0; i < starts->n && broke == RULE_BIT(INV_TOKEN_ORDER); i++)
        optional |= (uint32_t)starts->start[i].optional << i;
    for (uint32_t left_out = 0; left_out <= optional; left_out++)
        if ((left_out & ~optional) == 0 && is_only_result(j, s, starts, left_out, finished)) {
            j->endings.excused |= broke & j->scope.excusable;
            return broke & j->scope.excusable;
        }
    return 0;
}

/* If there is no room for all starts, those of unrelated workers give way. If some are still left out, they might have
 * given another result, so the excuse is not proved. */
static void find_excuse(struct result_judge *j, struct sim *s, struct cast cast, bool fault_lasts,
                        struct result_verdict *v)
{
    if (cast.partial)
        cast = collect_starts(j, s, fault_lasts, 0, components_to_excuse(j, s));
    const rule_set rules = excuse(j, s, &cast.starts,
                                  v->kind == RESULT_RIGHT && !fault_lasts && !has_open_job(&j->got));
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

static bool find_stuck(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    if (j->calm_is_stuck || !may_be_stuck(j, s) || sim_outstanding_among(s, j->judged))
        return false;
    struct future future = future_of(j, s, NULL);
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
    const uint32_t skipped = workers_that_skipped(j, s);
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

/* Judges the components that are not hidden: first their data, then liveness, two leaders and late side effects. */
static void find_kind(struct result_judge *j, struct sim *s, const struct cast *cast, bool fault_lasts,
                      struct result_verdict *v)
{
    *v = (struct result_verdict){.about = NONE16, .asker = NONE16, .got = &j->got};
    result_read(&j->subjects, s, &j->got);
    v->kind = j->scope.compares     ? compare(j, s, cast, fault_lasts, v)
              : j->scope.has_places ? RESULT_NOT_COMPARED
                                    : RESULT_RIGHT;
    enum deadlock deadlock = deadlock_is_suspected(j, s) && copy_run(j, s) ? deadlock_probe(j, &j->later, v)
                                                                           : DEADLOCK_NONE;
    if (deadlock == DEADLOCK_FOUND || find_stuck(j, s, v))
        v->kind = RESULT_STUCK;
    else if (v->kind <= RESULT_HALF_DONE && two_lead_after_faults(j, s) && copy_run(j, s) &&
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
    for (uint64_t left = j->components; left != 0 && v->kind <= RESULT_HALF_DONE; left &= left - 1) {
        const uint64_t component = UINT64_C(1) << lowest_bit(left);
        struct result_verdict alone;
        j->subjects.hidden = ~component;
        j->judged = processes_in(p, component);
        const bool fault_lasts = faults_last(j, s, false);
        const struct cast cast = collect_starts(j, s, fault_lasts, 0, component);
        find_kind(j, s, &cast, fault_lasts, &alone);
        if (alone.kind > RESULT_HALF_DONE || (alone.kind == RESULT_HALF_DONE && v->kind == RESULT_UNFINISHED)) {
            if (alone.nearest != NULL && v->nearest != NULL) /* reports show it beside the whole result */
                alone.nearest = v->nearest;
            *v = alone;
        }
    }
    j->subjects.hidden = 0;
    j->judged = ALL_PROCESSES;
    result_read(&j->subjects, s, &j->got);
}

bool result_judge(struct result_judge *j, struct sim *s, struct result_verdict *v)
{
    bool fault_lasts = faults_last(j, s, false);
    const struct cast cast = collect_starts(j, s, fault_lasts, 0, UINT64_MAX);
    find_kind(j, s, &cast, fault_lasts, v);
    if (j->components != 0 && (v->kind != RESULT_RIGHT || fault_lasts || sim_faults_outstanding(s)))
        judge_components_alone(j, s, v);
    if (v->kind >= RESULT_RIGHT && v->kind <= RESULT_HALF_DONE && j->scope.compares)
        find_excuse(j, s, cast, fault_lasts, v);
    if (v->kind == RESULT_RIGHT && !fault_lasts)
        find_skipped_work(j, s);
    if (v->kind == RESULT_NOT_COMPARED && ignores(j, INV_RIGHT_RESULT))
        v->kind = RESULT_UNJUDGED;
    if (v->kind == RESULT_NOT_COMPARED && may_be_excused(j, s))
        v->unproved = broken_rules(s) & j->scope.excusable;
    if (v->kind == RESULT_NOT_COMPARED && j->scope.workers > RESULT_WORKERS_MAX)
        v->may_be_wrong = exceeds_calm_result(j);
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
    if (all == NULL || !is_whole_result(j, all, all->n_whole))
        return false;
    if (!fault_lasts)
        find_skipped_work(j, s);
    *v = (struct result_verdict){.kind = RESULT_RIGHT, .excused = excuse(j, s, &cast.starts, true), .got = &j->got};
    return v->excused == broke;
}
