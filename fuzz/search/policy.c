/* SPDX-License-Identifier: MIT
 *
 * policy.c - the stages of policy.h, in their order.
 *
 * policy_search() plays rounds of random schedules (search.h). Now and then it adds a *sweep*: an exhaustive search of
 * single faults, which finds the narrow windows that samples miss. After a finding, the prefer_*() functions look for
 * one that loses fewer nodes, has a split-brain, or has more ordinary faults. A constant named *_SHARE divides a
 * budget.
 */
#include "fuzz/search/policy.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/exhaust/starts.h"
#include "fuzz/exhaust/ties.h"
#include "fuzz/schedules/split_brain.h"
#include "fuzz/shrink/convert.h"
#include "fuzz/shrink/parts.h"
#include "model/queries/sometimes.h"

#define BRIEF_STEPS_LEAST 400000      /* unless --steps says: see shrink_options */
#define BRIEF_RUN_MOST 512            /* events; a longer run gets no larger budget */
#define LATE_SEARCH (250 * NS_PER_MS) /* what a second search gets once --time has run out */
#define BRIEF_SHARE 64
#define STRONG_SCHEDULES 5000
#define STRONG_WORK 4000000          /* the search for a split-brain after `exhaust`: about a second */
#define SWEEP_FIRST 2048             /* schedules before the first sweep */
#define SWEEP_WITHOUT_POINTS 1000000 /* extra work for a run without decision points */
#define SWEEP_GROWTH 16
#define SWEEP_NEAR 4            /* a sweep is skipped if the final sweep comes within this factor */
#define SWEEP_SHARE 4           /* an event of a sweep takes about twice as long as one of a sample */
#define SWEEP_KINDS_SHARE 3     /* of a sweep's work, this part is kept for sweep_each_kind() */
#define SWEEP_SHARE_OF_NODES 16 /* nodes that send messages seldom break by one fault that samples miss */

/* Beyond --time, a round of samples may still come to its end, and a finding lose the faults that it does not need. */
#define ROUND_GRACE (250 * NS_PER_MS)
#define SHRINK_GRACE (600 * NS_PER_MS)

void policy_start_clock(const struct case_search *k)
{
    time_limit = k->time > 0 ? k->begun + k->time + ROUND_GRACE : NS_NEVER;
}

static void show_progress(const struct case_search *k, const struct culprit *shrinking)
{
    if (k->progress != NULL)
        k->progress(k, shrinking);
}

/* Shrinking gets a little time beyond the limit. */
static void begin_shrinking(const struct case_search *k, struct culprit c)
{
    time_limit = k->time > 0 ? k->begun + k->time + SHRINK_GRACE : NS_NEVER;
    show_progress(k, &c);
}

/* A search for two faults plays a run for each pair of events, so its cost grows with the cube of a run's length. The
 * budget is a share of that cost. */
static uint64_t brief_steps(const struct space *sp)
{
    const uint64_t events = sp->calm_steps < BRIEF_RUN_MOST ? sp->calm_steps : BRIEF_RUN_MOST;
    const uint64_t share = events * events * events / BRIEF_SHARE;
    return share > BRIEF_STEPS_LEAST ? share : BRIEF_STEPS_LEAST;
}

bool policy_open(struct case_search *k)
{
    if (k->shrinks.steps == 0) {
        k->shrinks.steps = PROOF_STEPS;
        k->shrinks.brief_steps = brief_steps(k->target.sp);
    }
    k->how.wanted = k->target.wanted;
    k->how.narrow = true;
    k->search = search_new(k->target.sp, &k->how);
    if (k->search == NULL)
        return false;
    k->target.ran = k->search->covered.ran;
    k->target.sometimes = k->search->covered.sometimes;
    return true;
}

void policy_close(struct case_search *k)
{
    search_free(k->search);
    target_close(&k->target);
}

/* --- the file's own run ---------------------------------------------------------------------------------------- */

/* The rules that people should see first. 0: all are as good. */
static rule_set preferred_rules(const struct target *t)
{
    if (t->goal.harm)
        return 0;
    return asks_for_split_brain(t->goal.rules) ? t->goal.rules & ~OVERLAP_RULES : t->goal.rules;
}

static bool is_second_choice(const struct target *t, struct culprit c)
{
    return preferred_rules(t) != 0 && !(culprit_bit(c) & preferred_rules(t));
}

static bool is_asked(const struct case_search *k, uint32_t question)
{
    for (uint32_t i = 0; i < k->n_asked; i++)
        if (k->asked[i].question == question)
            return true;
    return false;
}

static void ask_about_seed(struct case_search *k, const struct run *r, uint64_t seed)
{
    for (rule_set left = r->judgement.questions & target_questions(&k->target); left != 0; left &= left - 1)
        if (!is_asked(k, lowest_bit(left)))
            k->asked[k->n_asked++] = (struct asked){lowest_bit(left), ASKED_BY_SEED, .seed = seed};
}

/* A second choice is only noted in *what, for a later seed may have a better finding. */
static enum round_end try_seed(struct case_search *k, uint64_t seed, struct culprit *what)
{
    struct target *t = &k->target;
    struct search_coverage *covered = k->search != NULL ? &k->search->covered : &(struct search_coverage){0};
    show_progress(k, NULL);
    scenario_set_seed(t->written, &seed);
    struct run *r = REPLAY(CASE_TO_FREE(target_as_written(t)),
                           .rules = JUDGED_AS_SEARCH(&t->sp->c, .asks_about_ending = true),
                           .reads = {.what = FOR_FINDINGS, .ran = covered->ran});
    scenario_set_seed(t->written, NULL);
    if (r == NULL)
        return ROUND_NO_MEMORY;
    if (t->seeds++ == 0 && run_stop(r) != 0) /* that is the file's own run. The others are samples, and only counted */
        target_note(t, CAVEAT_STOPPED);
    t->seed_stops |= run_stop(r);
    ask_about_seed(k, r, seed);
    caveats_add_run(&t->sp->arena, &t->not_judged, r, CAVEAT_BIT(CAVEAT_NO_WORKER));
    covered->runs++;
    covered->handovers += query_handed_over(r->sim) ? 1 : 0;
    covered->decided += query_first_decider(r->sim) != NONE16;
    sometimes_count(r->sim, covered->sometimes);
    const struct run_finding *f = wanted_finding(r, t->sp, t->wanted & preferred_rules(t));
    if (f == NULL && k->end != ROUND_FOUND)
        f = wanted_finding(r, t->sp, t->wanted);
    const bool is_news = f != NULL;
    if (is_news) {
        *what = (struct culprit){f->rule < RULES ? f->rule : f->rule == RULE_ERROR ? FAILS : RULES, NONE16};
        k->failing_seed = seed;
        k->end = ROUND_FOUND;
    }
    run_free(r);
    return is_news && !is_second_choice(t, *what) ? ROUND_FOUND : ROUND_MORE;
}

/* Whether all nodes in C die. A search for another rule than `assertion` then has nothing to judge. */
static bool all_nodes_die(const struct run *r)
{
    const struct native_plan *native = r->model.native;
    uint32_t n = 0, deaths = 0;
    const struct record *trace = sim_trace(r->sim, &n);
    for (uint32_t i = 0; native != NULL && i < n; i++)
        if (trace[i].verb == V_DIES && strstr(native->code->text(trace[i].field[DIES_TEXT]), "in `stop`") == NULL)
            deaths++;
    return native != NULL && deaths >= native->n_nodes;
}

static void try_servers(struct target *t)
{
    struct run *r = REPLAY(CASE_COMPILED(t->sp->whole));
    t->sp->arena.failed |= r == NULL;
    if (r != NULL)
        caveats_add_run(&t->sp->arena, &t->not_judged, r, CAVEAT_BIT(CAVEAT_UNANSWERED));
    if (r != NULL && !(t->wanted >> INV_ASSERTION & 1) && all_nodes_die(r))
        target_note(t, CAVEAT_ALL_DIE);
    run_free(r);
}

/* No search judges a line that is about the file's own run. */
static void try_own_lines(struct target *t, const struct compiled *c)
{
    struct run *r = REPLAY(CASE_COMPILED(c), .reads.what = FOR_BRIEF_TRACE);
    t->sp->arena.failed |= r == NULL;
    if (r != NULL && r->n_misses > 0)
        caveats_add(&t->sp->arena, &t->not_judged,
                    (struct caveat){CAVEAT_FALSE_LINE, .line = c->expectations[r->misses[0].expectation].line});
    run_free(r);
}

enum round_end policy_play_own_run(struct case_search *k, struct culprit *what)
{
    struct target *t = &k->target;
    const bool has_own_run = t->stripped == NULL && !t->goal.situations;
    const struct compiled *c = target_as_written(t);
    if (c == NULL)
        return ROUND_NO_MEMORY;
    *what = (struct culprit){RULES, NONE16};
    k->end = ROUND_MORE; /* until a seed fails */
    if (plan_is_opaque(&c->model))
        try_servers(t);
    if (has_own_run && c->n_expectations > t->sp->c.n_expectations && (t->without | t->put_back) == 0)
        try_own_lines(t, c);
    enum round_end end = caveats_count(&t->not_judged, CAVEAT_BIT(CAVEAT_ALL_DIE)) > 0 ? ROUND_DONE : ROUND_MORE;
    if (end == ROUND_MORE && has_own_run && c->sim.is_seeded)
        end = try_seed(k, c->sim.seed, what);
    const uint32_t seeds = has_own_run && c->n_random_lines > 0 ? k->seeds : 0;
    for (uint32_t i = 1;
         i < seeds && end == ROUND_MORE && !interrupted() && (k->time == 0 || machine_now() - k->begun < k->time / 2);
         i++)
        if (k->samples == 0 || sample_hash(k->how.seed, i) % k->samples - k->how.first_swarm < k->how.schedules)
            end = try_seed(k, (c->sim.seed + (k->how.seed - 1) * seeds + i) & INT64_MAX, what); /* by --seed too */
    compiled_free(c);
    if (end == ROUND_MORE)
        end = k->end;
    return t->sp->arena.failed ? ROUND_NO_MEMORY : end;
}

/* --- searching, and choosing a finding ------------------------------------------------------------------------- */

static bool has_time(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    const struct case_search *k = context;
    (void)bound, (void)thousandths, (void)steps;
    return k->time == 0 || machine_now() - k->begun < k->time;
}

static bool may_go_on(const struct explored *x)
{
    return !x->found && x->end != EXPLORE_NO_MEMORY && x->end != EXPLORE_STOPPED;
}

/* A sweep begins with pauses and crashes, and may use up its work there. So each kind then gets an equal part of what
 * is left. One that needs less leaves the rest to those after it. */
static void sweep_each_kind(const struct search *s, struct explore_options o, struct explored *x)
{
    const struct space *sp = s->sp;
    const kind_set kinds = s->mixer.kinds & ~kinds_with(KIND_TIMING);
    uint64_t only[OFFERS_MAX / 64], left = o.work;
    uint32_t turns = 0;
    o.only = only;
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        turns += (uint32_t)(kinds >> kind & 1);
    for (uint32_t kind = FAULTS; kind-- > 0 && may_go_on(x);) {
        if (!(kinds >> kind & 1))
            continue;
        memset(only, 0, sizeof only);
        for (uint32_t i = 0; i < sp->first_skew; i++)
            only[i / 64] |= (uint64_t)(sp->offers[i].kind == kind) << i % 64;
        o.work = left / turns-- + 1;
        explore(s->sp, &o, x);
        left -= x->work < left ? x->work : left;
    }
}

/* A sample hardly ever hits a narrow window, so single faults are swept too. That gets a part of the events that the
 * samples have had: when those have grown sixteenfold, and at the end. Copies that were played on earn it nothing. */
static void sweep_singles(struct case_search *k, uint64_t played_before)
{
    struct search *s = k->search;
    uint64_t due = SWEEP_FIRST;
    while (due <= played_before && due < UINT64_MAX / SWEEP_GROWTH)
        due *= SWEEP_GROWTH;
    bool ends_soon = k->time == 0 && s->o.schedules / SWEEP_NEAR < due;
    bool is_due = k->end == ROUND_MORE && ((s->played >= due && !ends_soon) || s->played == s->o.schedules);
    if (!is_due || k->swept_all || s->o.arms != PORTFOLIO || s->o.reach != NULL || plan_is_opaque(&s->sp->c.model))
        return;
    const uint64_t share = s->sp->c.model.n_sends > 0 ? SWEEP_SHARE_OF_NODES : SWEEP_SHARE;
    struct explore_options o = {.faults = 1,
                                .wanted = s->player->wanted,
                                .memory = k->how.memory,
                                .work = (s->steps - s->played_on) / share + 1,
                                .tick = has_time,
                                .context = k};
    struct explored x;
    if (s->calm_points == 0) /* such samples have too few events to pay for a sweep */
        o.work += SWEEP_WITHOUT_POINTS;
    for (uint32_t i = 0; i < s->n_known; i++)
        o.wanted &= ~culprit_bit(s->known[i]);
    const uint64_t for_kinds = o.work / SWEEP_KINDS_SHARE;
    o.work -= for_kinds;
    explore(s->sp, &o, &x);
    k->sweeps++;
    k->swept_all = x.end == EXPLORE_COMPLETE;
    o.work = for_kinds;
    if (!k->swept_all)
        sweep_each_kind(s, o, &x);
    k->end = x.found ? ROUND_FOUND : x.end == EXPLORE_NO_MEMORY ? ROUND_NO_MEMORY : k->end;
    s->found = x.found;
    s->finding = (struct discovery){x.schedule, x.culprit, x.at, s->played, ARM_SINGLE, 0};
}

/* Until something is found, or with `keeps_going` to the end. */
static void play_rounds(struct case_search *k)
{
    policy_start_clock(k);
    k->end = ROUND_MORE;
    while (!interrupted() && !k->timed_out && (k->save == NULL || k->save(k, false))) {
        const uint64_t played = k->search->played;
        k->end = search_round(k->search);
        sweep_singles(k, played);
        show_progress(k, NULL);
        k->timed_out = !has_time(k, 0, 0, 0);
        if ((k->end != ROUND_MORE && !(k->end == ROUND_FOUND && k->keeps_going)) ||
            (k->save != NULL && !k->save(k, true)))
            break;
    }
}

/* No design meets a deadline once a majority is dead. So while a finding loses several nodes, the rest of the budget
 * goes to schedules that lose fewer. Shrinking then keeps to the limit, although fewer faults may lose more. */
static void prefer_fewest_losses(struct case_search *k)
{
    struct search *s = k->search;
    struct space *sp = s->sp;
    struct shrink_options rough = k->shrinks;
    rough.rough = true;
    while (k->end == ROUND_FOUND && sp->whole->losses.n == 0 && !k->keeps_going &&
           is_deadline(&sp->c.model, s->finding.culprit.invariant) && schedule_losses(sp, &s->finding.schedule) > 0) {
        struct shrunk z;
        begin_shrinking(k, s->finding.culprit);
        if (!shrink(s->player, &s->finding.schedule, s->finding.culprit, &rough, &z)) {
            k->end = ROUND_NO_MEMORY;
            return;
        }
        const uint32_t lost = schedule_losses(sp, &z.schedule);
        if (lost <= 1 && schedule_losses(sp, &s->finding.schedule) <= 1 && z.faults == 1)
            break;
        s->finding.schedule = z.schedule;
        const struct discovery best = s->finding;
        if (lost > 1 && lost > schedule_losses(sp, &(struct schedule){.n = 0})) {
            sp->losses = loss_limit_for_all(lost - 1);
            search_forget_copies(s);
            play_rounds(k);
            if (k->end == ROUND_FOUND || k->end == ROUND_NO_MEMORY || k->end == ROUND_BROKEN)
                continue;
        }
        sp->losses = loss_limit_for_all(lost > 1 ? lost : 1);
        s->finding = best;
        s->found = true;
        k->end = ROUND_FOUND;
        k->timed_out = false;
        break;
    }
}

/* A new search in the same space, which nobody saves. It replaces *d by what it finds. */
static enum round_end search_again(const struct case_search *k, struct search_options how, struct discovery *d,
                                   uint64_t *played)
{
    struct case_search again = {
        .target = k->target, .how = how, .begun = k->begun, .time = k->time, .progress = k->progress};
    if (k->timed_out)
        again.begun = machine_now() - k->time + LATE_SEARCH;
    again.search = search_new(k->target.sp, &how);
    if (again.search == NULL)
        return ROUND_NO_MEMORY;
    play_rounds(&again);
    again.search->finding.after += k->search != NULL ? k->search->played : 0;
    if (again.end == ROUND_FOUND)
        *d = again.search->finding;
    *played = again.search->played;
    search_free(again.search);
    return again.end;
}

/* If the nodes in C die in every run, no other rule can be judged, and each death takes several new processes. */
static bool is_worth_searching_again(const struct target *t)
{
    if (t->sp->c.model.native == NULL)
        return true;
    struct run *r = REPLAY(CASE_COMPILED(t->sp->whole));
    const bool is_worth = r == NULL || !all_nodes_die(r);
    run_free(r);
    return is_worth;
}

bool policy_prefer_strong(struct case_search *k, struct player *p, struct discovery *d)
{
    const rule_set wanted = p->wanted, preferred = preferred_rules(&k->target);
    struct search_options how = k->how;
    how.wanted = preferred;
    how.narrow = true;
    if (asks_for_split_brain(k->target.goal.rules) && how.schedules > STRONG_SCHEDULES)
        how.schedules = STRONG_SCHEDULES;
    bool good = true;
    if (is_second_choice(&k->target, d->culprit)) {
        p->wanted = preferred;
        good = player_play(p, &d->schedule);
        if (p->found)
            *d = (struct discovery){p->made, p->culprit, p->found_at, d->after, d->arm, d->number};
        else if (good && how.schedules > 0 && is_worth_searching_again(&k->target))
            good = search_again(k, how, d, &k->tried_strong) != ROUND_NO_MEMORY;
    }
    p->wanted = culprit_bit(d->culprit) & preferred ? preferred : wanted;
    return good;
}

/* Harm is worth a second fault. With --keep-going every failure is shown anyway. */
static void prefer_ordinary(struct case_search *k)
{
    struct discovery *d = &k->search->finding;
    if (k->end != ROUND_FOUND || k->keeps_going || k->how.reach != NULL)
        return;
    const bool good = policy_prefer_strong(k, k->search->player, d);
    begin_shrinking(k, d->culprit);
    if (!good || !ordinary_first(k->search->player, &k->shrinks, 2, d) ||
        !stated_first(k->search->player, &k->shrinks, SCHEDULE_MAX, d))
        k->end = ROUND_NO_MEMORY;
}

/* If nothing was found but some run's data could not be compared, repeats the search with such runs as findings. */
static void find_not_compared(struct case_search *k)
{
    struct space *sp = k->target.sp;
    if (k->search->found || (k->end > ROUND_DONE && !k->timed_out) || !(sp->seen & SEEN_NOT_COMPARED) ||
        sp->excusable == 0 || k->save != NULL)
        return;
    sp->counts_not_compared = true;
    const enum round_end end = search_again(k, k->search->o, &k->search->finding, &(uint64_t){0});
    k->search->found = end == ROUND_FOUND;
    if (end == ROUND_FOUND || end == ROUND_NO_MEMORY)
        k->end = end;
}

void policy_search(struct case_search *k)
{
    for (uint32_t i = 0; i < k->search->n_known && asks_for_split_brain(k->target.goal.rules) && !k->keeps_going; i++)
        if (culprit_bit(k->search->known[i]) & STRONG_RULES) /* a saved search has found it before */
            k->search->player->wanted &= ~OVERLAP_RULES;
    if (k->target.seeds == 0) /* else the seeds have already used a part of --time */
        k->begun = machine_now();
    play_rounds(k);
    if (k->end == ROUND_FOUND) /* a search that was saved from here on, and then killed, would lose this finding */
        k->save = NULL;
    prefer_fewest_losses(k);
    find_not_compared(k);
    prefer_ordinary(k);
}

static void explore_with_starts(struct space *sp, const struct explore_options *o, struct explored *out)
{
    explore(sp, o, out);
    if (!out->found && out->end != EXPLORE_STOPPED && out->end != EXPLORE_NO_MEMORY)
        explore_starts(sp, o, out);
}

/* A preferred rule comes before any other. If no harm is proved, a schedule that may do harm is the finding. */
void policy_exhaust(struct case_search *k, const struct explore_options *o, struct explored *out)
{
    struct space *sp = k->target.sp;
    struct explored again;
    if (stated_rules(&sp->c) != 0 || sp->c.model.watched) {
        space_instrument(sp, arena_alloc(&sp->arena, ran_bytes(&sp->c.model)), NULL, NULL);
        k->target.ran = sp->c.model.ran;
    }
    space_note_excuses_in(sp, arena_alloc(&sp->arena, sizeof(struct excused)));
    struct ties ties;
    struct explore_options watched = *o;
    watched.ties = ties_begin(&ties, sp);
    out->end = EXPLORE_NO_MEMORY;
    if (!sp->arena.failed)
        explore_with_starts(sp, &watched, out);
    sp->tied = ties_nodes(&ties, sp);
    k->timed_out |= time_is_up();
    struct explore_options further = *o;
    if (out->found && is_second_choice(&k->target, out->culprit)) {
        further.wanted = preferred_rules(&k->target);
        if (asks_for_split_brain(k->target.goal.rules))
            further.work = further.first_work = STRONG_WORK;
    } else if (!out->found && sp->seen & SEEN_NOT_COMPARED && sp->excusable != 0) {
        sp->counts_not_compared = true;
    } else {
        return;
    }
    explore(sp, &further, &again);
    k->tried_strong = out->found ? again.schedules : 0;
    if (again.found)
        *out = again;
}

/* --- a search without a finding ------------------------------------------------------------------------------- */

/* Repeats the search for this question alone. ROUND_FOUND: *d raises it. ROUND_DONE: the same runs were played, and
 * none counts, as when only a late tie has raised it. */
static enum round_end search_for_question(struct case_search *k, const struct explore_options *exhausted,
                                          uint32_t question, struct discovery *d)
{
    if (exhausted == NULL) {
        struct search_options how = k->search->o;
        uint64_t played = 0;
        how.wanted = RULE_BIT(question);
        how.schedules = k->search->played > 0 ? k->search->played : 1;
        const enum round_end end = search_again(k, how, d, &played);
        const bool is_same_search = played == how.schedules && !k->timed_out && k->save == NULL;
        return end == ROUND_BUDGET && is_same_search ? ROUND_DONE : end;
    }
    struct explore_options o = *exhausted;
    struct explored x;
    o.wanted = RULE_BIT(question);
    o.harm_first = false;
    explore_with_starts(k->target.sp, &o, &x);
    *d = (struct discovery){.schedule = x.schedule, .culprit = x.culprit};
    if (x.found)
        return ROUND_FOUND;
    if (x.end == EXPLORE_NO_MEMORY)
        return ROUND_NO_MEMORY;
    return x.end == EXPLORE_COMPLETE ? ROUND_DONE : ROUND_BUDGET;
}

/* False: no memory. */
static bool shrink_question(const struct case_search *k, const struct discovery *d, struct schedule *out)
{
    struct shrink_options briefly = k->shrinks;
    briefly.steps = briefly.brief_steps = BRIEF_STEPS_LEAST;
    struct player *p = player_new(k->target.sp, culprit_bit(d->culprit));
    struct shrunk *z = malloc(sizeof *z);
    begin_shrinking(k, d->culprit);
    const bool good = p != NULL && z != NULL && shrink(p, &d->schedule, d->culprit, &briefly, z);
    if (good)
        *out = z->schedule;
    free(z);
    player_free(p);
    return good;
}

/* False: no memory. */
static bool ask(struct case_search *k, const struct explore_options *exhausted, uint32_t question)
{
    struct discovery d;
    const enum round_end end = search_for_question(k, exhausted, question, &d);
    if (end == ROUND_DONE || end == ROUND_NO_MEMORY)
        return end == ROUND_DONE;
    struct asked *asked = &k->asked[k->n_asked++];
    *asked = (struct asked){.question = question, .by = end == ROUND_FOUND ? ASKED_BY_SCHEDULE : ASKED_WITHOUT_RUN};
    return end != ROUND_FOUND || shrink_question(k, &d, &asked->schedule);
}

bool policy_conclude(struct case_search *k, const struct explore_options *exhausted)
{
    struct target *t = &k->target;
    /* A sample that stops at a limit is only counted, unless no other was judged. */
    if (exhausted == NULL && k->search->errors > 0 && k->search->errors == k->search->played)
        target_note(t, CAVEAT_STOPPED);
    if (!target_list_unjudged(t))
        return false;
    for (rule_set left = t->sp->seen & target_questions(t); left != 0; left &= left - 1)
        if (!is_asked(k, lowest_bit(left)) && !ask(k, exhausted, lowest_bit(left)))
            return false;
    for (uint32_t i = 0; i < k->n_asked; i++)
        target_note_questions(t, RULE_BIT(k->asked[i].question));
    return !t->sp->arena.failed;
}

/* --- shrinking ------------------------------------------------------------------------------------------------- */

bool policy_shrink(struct case_search *k, const struct discovery *d, struct shrunk *z)
{
    begin_shrinking(k, d->culprit);
    return shrink(k->search->player, &d->schedule, d->culprit, &k->shrinks, z);
}

bool policy_shrink_sampled(struct case_search *k, struct shrunk *z)
{
    struct discovery *d = &k->search->finding;
    return ordinary_split_brain(k->search->player, &k->shrinks, 2, d) && policy_shrink(k, d, z);
}

bool policy_shrink_exhausted(struct case_search *k, struct player *p, uint32_t faults, struct discovery *d,
                             struct shrunk *z)
{
    k->how.schedules = 0; /* a sample could have more faults than the bound */
    begin_shrinking(k, d->culprit);
    return policy_prefer_strong(k, p, d) && ordinary_split_brain(p, &k->shrinks, faults, d) &&
           stated_first(p, &k->shrinks, faults, d) && shrink(p, &d->schedule, d->culprit, &k->shrinks, z);
}

bool policy_shrink_harm(struct player *p, const struct shrink_options *o, struct discovery *d, struct shrunk *z)
{
    return ordinary_first(p, o, 2, d) && shrink(p, &d->schedule, d->culprit, o, z);
}

/* Shrinks again while the proof of minimality finds a smaller schedule, so that a second shrinking reports the same. */
bool policy_shrink_given(struct player *p, const struct shrink_options *o, struct discovery *d, struct shrunk *z)
{
    bool good = ordinary_split_brain(p, o, 0, d) && shrink(p, &d->schedule, d->culprit, o, z);
    const uint32_t from = good ? z->from : 0;
    while (good && z->last.found && z->certificate == CERTIFIED && !interrupted()) {
        const struct schedule smaller = z->schedule;
        good = shrink(p, &smaller, z->culprit, o, z);
    }
    z->from = from;
    return good;
}

struct scenario *policy_shrink_scenario(const struct target *t, struct player *p, const struct shrunk *z,
                                        const struct found_file *plain)
{
    if (plan_is_opaque(&t->sp->c.model)) /* nothing shows which parts C code needs */
        return NULL;
    struct scenario *whole = found_scenario(t->scenario, t->case_index, p, &z->schedule, z->culprit, plain);
    struct scenario *smaller = whole == NULL ? NULL : parts_leave_out(whole, t->sp, z->culprit);
    scenario_free(whole);
    return smaller;
}

bool policy_shrink_anew(struct space *sp, const struct compiled *c, const struct shrink_options *o,
                        const struct shrunk *before, struct player **p, struct shrunk *z)
{
    struct converted from;
    if (!convert_from_file(sp, c, true, &from) || from.left_out > 0)
        return false;
    *p = player_new(sp, RULE_BIT(before->culprit.invariant)); /* only now has the space all faults of the file */
    if (*p == NULL || !player_play(*p, &from.schedule) || !(*p)->found || !shrink(*p, &(*p)->made, (*p)->culprit, o, z))
        return false;
    const bool needs_all = z->faults == z->from; /* if not, a part that was left out protected the design */
    z->from = before->from;
    return needs_all && z->schedule.n <= before->schedule.n && z->faults <= before->faults &&
           z->certificate <= before->certificate;
}
