/* SPDX-License-Identifier: MIT
 *
 * fault_list.c - records the faults of a seeded run, and reduces them by delta debugging (fault_list.h).
 *
 * An observer turns each injected fault and each random draw into an explicit fault, so that the list replays the run
 * without a seed. The reduction first tries to drop whole kinds of fault, and then parts of the list, counted from its
 * end. A removal stays if the run still has the same failure (fuzz/schedules/failure.h), and the end of the run then
 * moves closer to that failure. fuzz/schedules/settle.c defines *tied* lines.
 */
#include "fuzz/shrink/fault_list.h"

#include <stdlib.h>

#include "fuzz/schedules/split_brain.h"
#include "fuzz/shrink/shrink_part.h"

#define REDUCE_EVENTS 300000000 /* about half a minute */
#define LINE_BYTES 4096

static bool is_excused_overlap(const struct run *r, const struct space *sp, const struct run_finding *f)
{
    if (blames_old_leader(sp, r, f->rule))
        return is_passing_overlap(r, &r->violation[f->violation]);
    return is_mere_overlap(sp, f);
}

const struct run_finding *wanted_finding(const struct run *r, const struct space *sp, rule_set wanted)
{
    const struct run_finding *worst = NULL;
    wanted = wanted_in_run(sp, r, wanted);
    for (uint32_t i = 0; i < r->n_violations && asks_for_split_brain(wanted); i++)
        if (STRONG_RULES & ~sp->only_if_harm & RULE_BIT(r->violation[i].invariant))
            wanted &= ~OVERLAP_RULES;
    for (const struct run_finding *f = r->judgement.finding; f < r->judgement.finding + r->judgement.n; f++) {
        if (!(wanted >> f->rule & 1) || (sp->only_if_harm >> f->rule & 1 && f->severity != SEVERITY_HARM))
            continue;
        if (f->violation == NONE32 ? f->severity != SEVERITY_HARM : is_excused_overlap(r, sp, f))
            continue;
        if (worst == NULL || f->severity > worst->severity)
            worst = f;
    }
    return worst;
}

static struct failure failure_found(const struct run *r, const struct run_finding *f)
{
    struct failure found = {.rule = f->rule};
    for (uint32_t i = 0; f->rule == RULE_ALWAYS && i < r->n_misses; i++)
        if (r->misses[i].at == f->at)
            found = failure_of(r, (struct culprit){RULES + r->misses[i].expectation, NONE16});
    if (f->rule < RULES)
        found = failure_of(r, (struct culprit){f->rule, NONE16});
    found.severity = f->severity;
    return found;
}

static void keep_failure(struct fault_list *l, const struct run *r, const struct run_finding *f)
{
    l->failure = *f;
    l->wanted = failure_found(r, f);
    l->failure_events = r->events;
    l->broken_at_end = r->broken_at_end;
}

/* --- recording ------------------------------------------------------------------------------------------------- */

struct recorder {
    struct sim_observer observer;
    struct fault_list *l;
    struct sim *sim;
    struct uses {
        ns at;
        uint32_t n;
    } * uses; /* by thread, and then by link: how many draws it has had in the latest instant */
};

static void note_fault(struct sim_observer *self, uint32_t fault)
{
    struct recorder *x = (struct recorder *)self;
    struct listed_fault one = fault_listed(&x->l->written->sim, fault);
    one.at = sim_now(x->sim);
    one.fault.holder_of = 0;
    *LIST_ADD(&x->l->arena, &x->l->all) = one;
}

/* A dated fault comes before all else of its instant, so its ordinal counts the draws of that instant. */
static void note_draw(struct sim_observer *self, struct draw d)
{
    struct recorder *x = (struct recorder *)self;
    const struct sim_plan *plan = &x->l->written->sim;
    const ns now = sim_now(x->sim);
    struct uses *uses = &x->uses[d.thread != NONE16 ? d.thread : plan->n_threads + d.from * plan->n_processes + d.to];
    *uses = (struct uses){now, uses->at == now ? uses->n + 1 : 1};
    const struct fault_plan f = {.kind = d.kind,
                                 .thread = d.thread,
                                 .a = {plan->n_ids + d.from, 1},
                                 .b = {plan->n_ids + d.to, 1},
                                 .at = now,
                                 .duration = NS_NEVER,
                                 .amount = d.length,
                                 .ordinal = uses->n,
                                 .text = NONE16};
    if (d.kind != FAULTS)
        *LIST_ADD(&x->l->arena, &x->l->all) = (struct listed_fault){.fault = f, .at = now};
}

/* The plan of the list has an id for each process, behind those of the case. */
static void make_plan(struct fault_list *l)
{
    struct sim_plan *plan = &l->plan;
    uint16_t *ids = arena_alloc(&l->arena, (plan->n_ids + plan->n_processes) * sizeof *ids);
    for (uint32_t i = 0; ids != NULL && i < plan->n_ids + plan->n_processes; i++)
        ids[i] = i < plan->n_ids ? plan->ids[i] : (uint16_t)(i - plan->n_ids);
    plan->ids = ids;
    plan->n_ids += plan->n_processes;
    plan->is_seeded = false;
    plan->limits.steps += l->all.n;
    l->faults = arena_alloc(&l->arena, (l->all.n + 1) * sizeof *l->faults);
    l->triggers = arena_alloc(&l->arena, (plan->n_triggers + 1) * sizeof *l->triggers);
    plan->faults = l->faults;
    plan->triggers = l->triggers;
}

/* Ends the run where the tied lines are judged, so that a file without random lines can keep those lines. */
static void end_at_until(struct fault_list *l)
{
    l->end = end_of_tied_lines(l->written);
    l->broken_at_end |= RULE_BIT(l->failure.rule);
    l->tied.n = 0;
}

bool fault_list_record(struct fault_list *l, const struct compiled *c, const struct space *sp, rule_set wanted)
{
    const size_t counters = c->sim.n_threads + (size_t)c->sim.n_processes * c->sim.n_processes;
    *l = (struct fault_list){.plan = c->sim, .end = until_of(c), .written = c, .sp = sp};
    struct run *r = RUN_NEW(CASE_COMPILED(c), .rules = JUDGED_AS_SEARCH(&sp->c), .reads.what = FOR_FINDINGS);
    struct recorder x = {
        {note_fault, note_draw}, l, r == NULL ? NULL : r->sim, arena_alloc(&l->arena, counters * sizeof *x.uses)};
    if (r != NULL)
        sim_observe(r->sim, &x.observer);
    const bool played = r != NULL && x.uses != NULL && run_play(r, NULL);
    const struct run_finding *failure = played ? wanted_finding(r, sp, wanted) : NULL;
    l->fails = failure != NULL;
    if (played)
        l->tied = r->model.tied_lines;
    if (failure != NULL)
        keep_failure(l, r, failure);
    run_free(r);
    make_plan(l);
    if (l->fails && line_is_tied(&l->tied, l->wanted.line))
        end_at_until(l);
    return played && !l->arena.failed;
}

/* --- delta debugging ------------------------------------------------------------------------------------------- */

/* The faults that a try leaves out: those of these kinds in a part of the list. */
struct removal {
    uint32_t first, end;
    kind_set kinds;
};

static bool is_removed(const struct fault_list *l, struct removal x, uint32_t i)
{
    return i >= x.first && i < x.end && x.kinds >> l->all.row[i].fault.kind & 1;
}

static struct run *play_without(struct fault_list *l, struct removal x)
{
    struct sim_plan *plan = &l->plan;
    plan->n_faults = plan->n_triggers = 0;
    for (uint32_t i = 0; i < l->all.n; i++) {
        if (is_removed(l, x, i))
            continue;
        if (l->all.row[i].fault.at < 0) {
            l->triggers[plan->n_triggers] = l->all.row[i].trigger;
            l->triggers[plan->n_triggers++].fault = plan->n_faults;
        }
        l->faults[plan->n_faults++] = l->all.row[i].fault;
    }
    return REPLAY(CASE_COMPILED(l->written), .faults = FAULTS_OF(&l->plan), .end = ENDS_AT(l->end),
                  .rules = JUDGED_AS_SEARCH(&l->sp->c, .tied_lines = &l->tied), .reads.what = FOR_FINDINGS,
                  .no_memory = &l->arena.failed);
}

struct run *fault_list_play(struct fault_list *l) { return play_without(l, (struct removal){0}); }

static bool ends_too_soon(const struct fault_list *l, const struct run *r)
{
    return l->end.horizon < l->first_end && r->broken_at_end & ~l->broken_at_end;
}

static bool try_without(struct fault_list *l, struct removal x)
{
    (void)restore_time_limit(l->written); /* few tries fail, so each can wait for its hang */
    struct run *r = play_without(l, x);
    const struct run_finding *f = r == NULL ? NULL : wanted_finding(r, l->sp, RULE_BIT(l->failure.rule));
    const bool fails = f != NULL && same_failure(l->wanted, failure_found(r, f)) && !ends_too_soon(l, r);
    if (fails) {
        uint32_t kept = 0;
        keep_failure(l, r, f);
        for (uint32_t i = 0; i < l->all.n; i++)
            if (!is_removed(l, x, i))
                l->all.row[kept++] = l->all.row[i];
        l->all.n = kept;
    }
    l->events += r == NULL ? REDUCE_EVENTS : r->events + l->all.n;
    run_free(r);
    return fails;
}

/* A failure that is judged at the end would be another one at an earlier end. So would an old leader that stays. */
static void try_earlier_end(struct fault_list *l)
{
    if (l->broken_at_end >> l->failure.rule & 1 || is_old_leader(l->sp, l->failure.rule))
        return;
    const struct until before = l->end;
    ns end = end_near_violation(l->failure.at, before.horizon);
    if (end < before.horizon)
        end = end_after_work(&l->sp->c, until_of(l->sp->whole), end, &l->arena.failed);
    struct removal later = {l->all.n, l->all.n, ~(kind_set)0};
    if (end >= before.horizon)
        return;
    while (later.first > 0 && l->all.row[later.first - 1].at > l->failure.at)
        later.first--;
    l->end = until_at(end, before.lasts_until > 0);
    if (!try_without(l, later))
        l->end = before;
}

static bool is_spent(const struct fault_list *l) { return l->events >= REDUCE_EVENTS || l->stops(); }

/* Tries without n faults. `from` counts from the end, because removing a late fault leaves the run before it
 * unchanged. */
static bool try_without_late(void *list, uint32_t from, uint32_t n)
{
    struct fault_list *l = list;
    const uint32_t end = l->all.n - from;
    if (is_spent(l) || !try_without(l, (struct removal){end > n ? end - n : 0, end, ~(kind_set)0}))
        return false;
    try_earlier_end(l);
    return true;
}

static bool drop_holding(struct fault_list *l)
{
    bool any = false;
    for (uint32_t i = 0; i < l->all.n && !is_spent(l); i++) {
        struct fault_plan *f = &l->all.row[i].fault;
        if (!f->holding || must_hold(l->sp, f->kind))
            continue;
        f->holding = false;
        f->holding = !try_without(l, (struct removal){0});
        any |= !f->holding;
    }
    return any;
}

bool fault_list_reduce(struct fault_list *l, bool (*stops)(void))
{
    if (l->tied.n > 0 && l->failure.at < l->written->model.tied_end)
        end_at_until(l);
    l->first_end = l->end.horizon;
    (void)try_without(l, (struct removal){0, l->all.n, kinds_with(KIND_TIMING) | KIND_BIT(FAULT_DROP)});
    (void)try_without(l, (struct removal){0, l->all.n, kinds_with(KIND_TIMING)});
    l->stops = stops;
    try_earlier_end(l);
    (void)try_without_late(l, 0, l->all.n);
    while (reduce_list(&l->all.n, try_without_late, l) || drop_holding(l))
        ;
    l->is_minimal = !is_spent(l);
    return !l->arena.failed;
}

const char **fault_list_lines(struct fault_list *l)
{
    const char **lines = arena_alloc(&l->arena, (l->all.n + 1) * sizeof *lines);
    char line[LINE_BYTES];
    for (uint32_t i = 0; lines != NULL && i < l->all.n; i++) {
        const size_t n = fault_line_text(&l->plan, &l->all.row[i], line, sizeof line);
        if (n == 0 || n >= sizeof line)
            return NULL;
        lines[i] = arena_text(&l->arena, line, n);
    }
    return l->arena.failed ? NULL : lines;
}
