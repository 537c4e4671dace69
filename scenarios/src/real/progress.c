/* SPDX-License-Identifier: MIT
 *
 * progress.c - whether real programs never work again, and how long a run has to be to tell.
 *
 * A model shows who waits for what. Real programs do not, so a stall is inferred: the faults are over, a worker lives,
 * and something that recurs in the fault-free run has stopped. A `progress` line is enough by itself. Any other request
 * or line may stop for good reasons, so it counts only in a run that ends with an open job or a false `at end:` line.
 *
 * An *activity* is one kind of request or printed line. The *baseline* lists the recurring activities of the fault-free
 * run, each with its longest gap. A run is *quiet* once its faults are over. An activity has stopped if a quiet run
 * lacks it for SHORTEST_STALL and for twice its gap. For example, a line that came every 40s must be missing for 80s.
 */
#include "scenarios/src/real/real_part.h"

#include <string.h>

#define RECOVERY (10 * NS_PER_S) /* for so long, a restarted server may still fail */
#define STEP (5 * NS_PER_S)

static ns later(ns a, ns b) { return a > b ? a : b; }

/* A worker that has crashed for good is no lasting fault: the others should take over. */
ns real_quiet_from(const struct real_plan *plan, const struct real_run *run)
{
    uint32_t open = 0;
    ns quiet = 0;
    for (const struct real_event *e = run->events; e < run->events + run->n_events && e->at < run->end; e++) {
        if (e->kind != REAL_FAULT_BEGINS && e->kind != REAL_FAULT_ENDS)
            continue;
        const struct real_fault *f = &plan->fault[e->number];
        quiet = later(quiet, e->at);
        if (e->kind == REAL_FAULT_ENDS)
            open &= ~(1U << e->number);
        else if (f->action == REAL_DELAY || f->action == REAL_JUMP)
            quiet = later(quiet, e->at + later(f->amount, -f->amount));
        else if (f->action <= REAL_CRASH && f->duration != NS_NEVER)
            quiet = later(quiet, e->at + f->duration);
        else if (f->action == REAL_CRASH ? (f->nodes & plan->servers) != 0
                                         : f->action != REAL_DROP && f->action != REAL_HEAL)
            open |= 1U << e->number;
    }
    return open != 0 || quiet > run->end ? NS_NEVER : quiet;
}

/* How long a fault lasts at most. NS_NEVER: it has no end. A worker that has crashed for good is no lasting fault. */
static ns length_of(const struct real_plan *plan, const struct real_fault *f)
{
    if (f->action == REAL_DROP || f->action == REAL_JUMP || f->action == REAL_HEAL ||
        (f->action == REAL_CRASH && f->duration == NS_NEVER && (f->nodes & plan->servers) == 0))
        return 0;
    return f->action == REAL_DELAY ? f->amount : f->duration;
}

uint32_t real_open_faults(const struct real_plan *plan, const struct real_run *run, ns at)
{
    uint32_t open = 0;
    for (const struct real_event *e = run->events; e < run->events + run->n_events && e->at < at; e++)
        if (e->kind == REAL_FAULT_BEGINS && length_of(plan, &plan->fault[e->number]) >= at - e->at)
            open |= 1U << e->number;
        else if (e->kind == REAL_FAULT_ENDS)
            open &= ~(1U << e->number);
    return open;
}

/* --- the fault-free run -------------------------------------------------------------------------------------- */

/* Describes the event as an activity. False: it is nothing that could be recognised in another run. */
static bool identify(const struct real_plan *plan, const struct real_run *run, const struct real_event *e,
                     struct real_activity *a)
{
    const char *key;
    if (!real_is_statement(plan, run, e) && (e->kind != REAL_SENDS || e->is_reply || !real_is_worker(plan, e->node)))
        return false;
    const struct real_line *line = real_line_of(plan, run, e, &key);
    *a = (struct real_activity){.kind = e->kind, .line = NONE32, .nodes = 1U << e->node, .first = e->at, .last = e->at};
    if (line != NULL && line->meaning == MEANS_PROGRESS)
        a->line = (uint32_t)(line - plan->rules->line);
    request_label(real_text(run, e), a->label);
    return a->line != NONE32 || a->label[0] != '\0';
}

/* These nodes, and all that have the command of one of them. */
static uint32_t with_peers(const struct real_plan *plan, uint32_t nodes)
{
    for (uint32_t rest = nodes; rest != 0; rest &= rest - 1)
        for (uint32_t i = 0; i < plan->n_nodes; i++)
            nodes |= (uint32_t)(strcmp(plan->node[i].command, plan->node[lowest_bit(rest)].command) == 0) << i;
    return nodes;
}

static bool is_same(const struct real_plan *plan, const struct real_activity *a, const struct real_activity *b)
{
    if (a->line != NONE32 || b->line != NONE32)
        return a->line == b->line;
    return a->kind == b->kind && strcmp(a->label, b->label) == 0 && (with_peers(plan, b->nodes) & a->nodes) != 0;
}

/* Whether a node of the activity still runs, and the activity spans more than two gaps and last happened within 1.5
 * gaps of the end. */
static bool recurs_to_end(const struct real_activity *a, const struct real_run *run)
{
    return (a->nodes & run->unfinished) != 0 && 2 * a->gap < a->last - a->first &&
           run->end - a->last <= a->gap + a->gap / 2;
}

void real_baseline_make(struct real_baseline *b, const struct real_plan *plan, const struct real_run *run)
{
    uint32_t n = 0;
    *b = (struct real_baseline){.is_known = true, .unfinished = run->unfinished};
    for (const struct real_event *e = run->events; e < run->events + run->n_events && run->is_whole; e++) {
        struct real_activity seen, *a = b->activity;
        const char *key;
        b->producers |= (uint32_t)(real_meaning_of(plan, run, e, &key) == MEANS_JOB) << e->node;
        if (!identify(plan, run, e, &seen))
            continue;
        while (a < b->activity + n && !is_same(plan, a, &seen))
            a++;
        /* The last REAL_LIST_MAX entries are reserved for `progress` lines. */
        if (a == b->activity + n && seen.line == NONE32 && n >= REAL_ACTIVITIES_MAX - REAL_LIST_MAX)
            continue;
        if (a == b->activity + n)
            b->activity[n++] = seen;
        a->nodes |= seen.nodes;
        a->gap = later(a->gap, e->at - a->last);
        a->last = e->at;
    }
    for (uint32_t i = 0; i < n; i++)
        if (b->activity[i].line != NONE32 || recurs_to_end(&b->activity[i], run))
            b->activity[b->n++] = b->activity[i];
}

/* --- what has stopped ---------------------------------------------------------------------------------------- */

/* Returns when the activity last happened, and sets *event. Both are 0 if it never did. */
static ns last_time(const struct real_plan *plan, const struct real_run *run, const struct real_activity *a,
                    uint32_t *event)
{
    struct real_activity seen;
    for (*event = run->n_events; *event > 0; --*event)
        if (identify(plan, run, &run->events[*event - 1], &seen) && is_same(plan, a, &seen))
            return seen.last;
    return 0;
}

/* Whether a living node should still perform the activity. Survivors must take over what a dead peer did, unless the
 * label has that peer's name. What only the survivors did, such as waiting for the peer's lock, may end. */
static bool is_still_due(const struct real_plan *plan, const struct real_run *run, const struct real_baseline *b,
                         const struct real_activity *a)
{
    const uint32_t peers = with_peers(plan, a->nodes), dead = peers & b->unfinished & ~run->unfinished;
    for (uint32_t rest = dead; rest != 0 && a->line == NONE32; rest &= rest - 1)
        if ((dead & a->nodes) == 0 || strstr(a->label, plan->node[lowest_bit(rest)].name) != NULL)
            return false;
    return (peers & run->unfinished) != 0;
}

bool real_has_stopped(const struct real_plan *plan, const struct real_run *run, const struct real_baseline *b,
                      const struct real_activity *a, uint32_t *last)
{
    const ns since = later(last_time(plan, run, a, last), later(a->first, real_quiet_from(plan, run)));
    return is_still_due(plan, run, b, a) && run->end - since >= later(SHORTEST_STALL, 2 * a->gap);
}

struct backlog {
    uint32_t first, jobs; /* the event of the first job that was queued, and how many were */
    bool is_served;       /* an effect has followed */
};

static struct backlog backlog_since(const struct real_plan *plan, const struct real_run *run, ns since)
{
    struct backlog backlog = {0};
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        const char *key;
        const enum real_meaning meaning = e->at > since ? real_meaning_of(plan, run, e, &key) : MEANS_NOTHING;
        if (meaning == MEANS_JOB && backlog.jobs++ == 0)
            backlog.first = real_number(run, e);
        backlog.is_served |= meaning == MEANS_EFFECT && backlog.jobs > 0;
    }
    return backlog;
}

/* If these nodes are all gone, and the last has ended by itself: that event. Else 0. */
static uint32_t last_exit(const struct real_plan *plan, const struct real_run *run, uint32_t nodes)
{
    for (uint32_t i = run->n_events; i > 0 && (nodes & run->unfinished) == 0; i--) {
        const struct real_event *e = &run->events[i - 1];
        const struct real_fault *f = e->kind == REAL_FAULT_BEGINS ? &plan->fault[e->number] : NULL;
        if (f != NULL && (f->action == REAL_CRASH || f->action == REAL_DEPLOY) && (f->nodes & nodes) != 0)
            return 0;
        if (e->kind == REAL_EXITS && nodes >> e->node & 1)
            return run->end < plan->until || real_quiet_from(plan, run) != NS_NEVER ? i : 0;
    }
    return 0;
}

/* Judges one `progress` line. */
static void judge_line(struct judging *j, uint32_t promise)
{
    const uint32_t line = j->plan->rules->promise[promise].source;
    const char *text = j->plan->rules->line[line].text;
    const struct real_activity *a = j->baseline->activity, *end = a + j->baseline->n;
    uint32_t last;
    while (a < end && a->line != line)
        a++;
    if (a == end) {
        real_find_uncounted_line(j, text, TROUBLE_UNDECIDED);
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      "no run without faults shows how often \"%.150s\" is printed%s", text,
                      j->printed >> line & 1 ? "" : "; is it spelt right?");
        return;
    }
    const ns quiet = real_quiet_from(j->plan, j->run), at = last_time(j->plan, j->run, a, &last);
    const uint32_t exit = last_exit(j->plan, j->run, with_peers(j->plan, a->nodes));
    if (real_has_stopped(j->plan, j->run, j->baseline, a, &last))
        real_violate(j, promise, j->run->end, 0, last);
    else if ((a->nodes & j->baseline->unfinished) == 0)
        return;
    else if (exit != 0)
        real_violate(j, promise, j->run->events[exit - 1].at, exit, last);
    else if (!is_still_due(j->plan, j->run, j->baseline, a))
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      "no node was left to print \"%.150s\"; " REAL_RESTART_ADVICE, text);
    else if (at <= quiet || j->run->end - at > a->gap + a->gap / 2)
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32, "\"%.150s\" was no longer printed, but %s", text,
                      quiet == NS_NEVER ? "a fault was still at work" : "it may only be late; set a later `until`");
}

/* Looks for a stall without a `progress` line: an activity that has stopped, or jobs that nobody takes. A single
 * such job does not count, because a fault may have dropped its message. */
static void judge_work(struct judging *j, uint32_t promise)
{
    const struct real_baseline *b = j->baseline;
    const ns quiet = real_quiet_from(j->plan, j->run);
    const struct real_activity *best = NULL;
    uint32_t last;
    for (const struct real_activity *a = b->activity; a < b->activity + b->n; a++)
        if ((best == NULL || (a->kind == REAL_PRINTS && best->kind != REAL_PRINTS)) &&
            real_has_stopped(j->plan, j->run, b, a, &last) &&
            !backlog_since(j->plan, j->run, later(quiet, last_time(j->plan, j->run, a, &last))).is_served)
            best = a;
    const struct backlog backlog = backlog_since(j->plan, j->run, quiet);
    if (best != NULL) {
        j->verdict->stopped = *best;
        (void)last_time(j->plan, j->run, best, &last);
        real_violate(j, promise, j->run->end, 0, last);
    } else if (backlog.jobs > 1 && !backlog.is_served && (j->run->unfinished & ~b->producers) != 0) {
        real_violate(j, promise, j->run->end, 0, backlog.first);
    }
}

/* Whether this promise is a `progress` line that has not been printed since `until`. */
static bool is_awaited(const struct real_plan *plan, const struct real_run *run, const struct real_promise *p)
{
    uint32_t last;
    return p->harm == HARM_STALL && p->is_stated &&
           last_time(plan, run, &(struct real_activity){.line = p->source}, &last) < plan->until;
}

/* The harm of a fault mostly comes after its end, so a run that stops before that has not tested it. */
static void find_unfinished_fault(struct judging *j)
{
    for (uint32_t rest = real_open_faults(j->plan, j->run, j->run->end); rest != 0; rest &= rest - 1) {
        const struct real_fault *f = &j->plan->fault[lowest_bit(rest)];
        if (j->run->unfinished != 0 && j->run->end >= j->plan->until && length_of(j->plan, f) != NS_NEVER)
            real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                          "the run ended before this fault did, so set a later `until`: %.300s", f->written);
    }
}

void real_judge_progress(struct judging *j)
{
    const struct real_rules *rules = j->plan->rules;
    bool has_stalled = false;
    find_unfinished_fault(j);
    for (uint32_t i = 0; i < rules->n_promises; i++) {
        const struct real_promise *p = &rules->promise[i];
        if (p->harm != HARM_STALL || p->is_ignored)
            continue;
        if (p->is_stated ? !is_awaited(j->plan, j->run, p)
                         : has_stalled || !j->ends_badly || j->run->injected == 0 || j->run->unfinished == 0)
            continue;
        j->verdict->needs_baseline = !j->baseline->is_known;
        if (j->verdict->needs_baseline)
            return;
        if (p->is_stated)
            judge_line(j, i);
        else
            judge_work(j, i);
        has_stalled |= j->verdict->broken >> i & 1;
    }
}

/* --- the length of a run ------------------------------------------------------------------------------------- */

bool real_can_end_early(const struct real_plan *plan)
{
    const struct real_rules *rules = plan->rules;
    for (const struct real_promise *p = rules->promise; p < rules->promise + rules->n_promises; p++)
        if (!p->is_ignored && p->harm != HARM_LOST_JOB && (p->harm != HARM_STALL || p->is_stated))
            return false;
    return plan->until_is_given && rules->n_checks == 0;
}

/* Whether a run may end early: all faults have happened and are long over, the nodes that queue jobs have exited
 * with success, and no job is open. */
static bool is_settled(const struct real_plan *plan, const struct real_run *run)
{
    uint32_t producers = plan->rules->producers, succeeded = 0;
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        const char *key;
        producers |= (uint32_t)(real_meaning_of(plan, run, e, &key) == MEANS_JOB) << e->node;
        succeeded |= (uint32_t)(e->kind == REAL_EXITS && e->number == 0) << e->node;
    }
    return run->injected == (UINT64_C(1) << plan->n_faults) - 1 && run->end - real_quiet_from(plan, run) >= RECOVERY &&
           (producers & (run->unfinished | ~succeeded)) == 0 && !real_has_open_job(plan, run);
}

/* A fault that is at work at `until` gives the run its length back, as in a search, and the nodes get time to act after
 * it. Returns the latest end that this asks for. A fault that would outlast the extra time asks for none. */
static ns end_after_faults(const struct real_plan *plan, const struct real_run *run)
{
    const uint32_t open = real_open_faults(plan, run, plan->until);
    ns end = 0;
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        if (e->kind != REAL_FAULT_BEGINS || (!(open >> e->number & 1) && e->at < plan->until))
            continue;
        const ns length = length_of(plan, &plan->fault[e->number]);
        if (length > 0 && length < REAL_EXTRA_TIME + (plan->until - e->at))
            end = later(end, later(plan->until, e->at + RECOVERY) + length);
    }
    return end - plan->until < REAL_EXTRA_TIME ? end : plan->until + REAL_EXTRA_TIME;
}

/* Before `until`, this polls for an early end. After it, the run is extended in steps, by up to REAL_EXTRA_TIME,
 * until its faults are over, and while an `at end:` line, a `progress` line or a job may only be late. */
ns real_next_stop(const struct real_plan *plan, const struct real_run *run)
{
    const ns now = run->end;
    if (now < plan->until) {
        const ns next = now + later(STEP, now / 16);
        if (plan->rules->producers == 0 || plan->n_faults == 0 || next >= plan->until)
            return plan->until;
        return is_settled(plan, run) ? now : next;
    }
    if (now - plan->until >= REAL_EXTRA_TIME)
        return now;
    const ns after_faults = end_after_faults(plan, run);
    if (now < after_faults)
        return after_faults;
    if (now - plan->until < plan->rules->extra_time && !real_checks_hold(plan, run))
        return now + NS_PER_S;
    for (uint32_t i = 0; i < plan->rules->n_promises; i++)
        if (!plan->rules->promise[i].is_ignored && is_awaited(plan, run, &plan->rules->promise[i]))
            return now + STEP;
    return real_has_open_job(plan, run) ? now + STEP : now;
}
