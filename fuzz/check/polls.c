/* SPDX-License-Identifier: MIT
 *
 * polls.c - the search of a row with idle polls skipped (model/clients/idle_polls.h). See second_search.c for its use.
 *
 * The search may also leave out the later rounds of a leader's loop (fuzz/exhaust/first_rounds.h), which changes no
 * run. Only the sweeps skip polls. Their runs are not those of the file, so:
 *
 *  - a finding counts only if a fault like it breaks a rule of the file as written. Otherwise the row stays undecided;
 *  - a row without a finding also gets samples as written, and its design is "SAFE, if" at best (DOUBT_POLLS, and
 *    DOUBT_ROUNDS for later rounds).
 */
#include "fuzz/check/cell_search.h"
#include "fuzz/exhaust/first_rounds.h"
#include "model/plan/poll_period.h"
#include "model/program/graph.h"
#include "model/queries/steady.h"
#include "scenarios/src/runner/flow.h"
#include "sim/base/shortcut.h"

#define EVENTS_IN_ROUND 10
#define MANY_POLLS 50        /* a loop with this many rounds within the longest timer polls often */
#define TIMERS_OF_SLOWNESS 5 /* one for a takeover, one for a round, and the rest to spare */
#define SHIFTS 256           /* the finest division of a period, when a finding is replayed */

/* --- which designs poll ------------------------------------------------------------------------------------------- */

/* 0: the step is no sleep of a loop. A computed `wait` counts with its shortest constant, as in `random 1s..2s`. */
static ns period_of(const struct model_plan *p, const struct flow *flow, uint32_t pc)
{
    const struct instr *k = &p->code[pc];
    if (k->op == OP_ACQUIRE)
        return p->locks[k->lock].kind == LOCK_CUSTOM ? p->locks[k->lock].retry : 0;
    if (step_awaits_round(k))
        return k->duration;
    if (k->op != OP_WAIT || loop_around(p, pc) == NONE32)
        return 0;
    if (k->expr == NONE32)
        return k->duration;
    ns least = longest_poll_period(flow);
    for (const struct expr_op *op = &p->exprs[k->expr]; op->code != EX_END; op++)
        if (op->code == EX_CONST && op->tag == TAG_NS && op->imm > 0 && op->imm < least)
            least = op->imm;
    return least;
}

static enum polling polling_of(const struct model_plan *p)
{
    int64_t most = 0;
    for (uint32_t pc = 0; pc < p->n_code; pc++) {
        const ns period = period_of(p, p->flow, pc);
        if (is_poll_period(p->flow, period) && costly_rounds(p->flow->longest, period) > most)
            most = costly_rounds(p->flow->longest, period);
    }
    return most >= MANY_POLLS ? POLLING_OFTEN : most > 0 ? POLLING_SELDOM : POLLING_NONE;
}

static bool may_skip_polls(const struct design *d)
{
    const struct model_plan *p = &d->c->model;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_ACQUIRE && k->acquire_mode == ACQUIRE_BLOCK && p->locks[k->lock].kind == LOCK_QUORUM)
            return true;
    return d->polling != POLLING_NONE;
}

/* The exact search of a leader that writes in every round is likely to run out of work. One that writes only if
 * something has changed is mostly idle, so its states merge, and work_without_skipping() estimates too much. */
static enum second_time time_to_skip_rounds(const struct model_plan *p)
{
    if (!steady_is_possible(p) || !steady_rounds_are_alike(p))
        return SECOND_NEVER;
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].op == OP_WRITE && p->code[pc].condition == 0 && loop_around(p, pc) != NONE32)
            return SECOND_SOON;
    return SECOND_OUT_OF_WORK;
}

bool design_may_reduce(const struct design *d)
{
    return CAN_REDUCE && shortcut_is_on(SHORTCUT_REDUCED) && d->o->may_reduce && !d->quick && !d->thorough;
}

/* An `ignore` line can make the answer of an approximation a plain SAFE, so a file gets those that it names. */
static struct second_search choose_approximation(const struct design *d, enum second_time for_rounds)
{
    const bool has_polls = may_skip_polls(d), has_rounds = for_rounds != SECOND_NEVER;
    const bool ignores_polls = has_polls && d->c->confirmed >> DOUBT_POLLS & 1;
    const bool ignores_rounds = has_rounds && d->c->confirmed >> DOUBT_ROUNDS & 1;
    const bool gains_much = d->polling == POLLING_OFTEN || for_rounds == SECOND_SOON;
    if (design_may_reduce(d) && !gains_much && !ignores_polls && !ignores_rounds)
        return (struct second_search){SECOND_IF_LONG, .skips_polls = has_polls, .reduces = true};
    if (!has_polls && !has_rounds)
        return (struct second_search){.when = SECOND_NEVER};
    const bool needs_rounds = !has_polls || ignores_rounds || (for_rounds == SECOND_SOON && !ignores_polls);
    return (struct second_search){gains_much ? SECOND_SOON : SECOND_OUT_OF_WORK, .skips_polls = true,
                                  .skips_rounds = has_rounds && needs_rounds};
}

void design_find_loops(struct design *d)
{
    struct arena arena = {0};
    if (is_second_search(d)) /* it has the fields of its original */
        return;
    d->polling = POLLING_NONE;
    d->second = (struct second_search){.when = SECOND_NEVER};
    if (d->is_brief || d->c == NULL || plan_is_opaque(&d->c->model))
        return;
    if (!shortcut_is_on(SHORTCUT_POLLS) || d->c->model.n_replicas > 0) {
        if (design_may_reduce(d))
            d->second = (struct second_search){SECOND_IF_LONG, .reduces = true};
        return;
    }
    struct model_plan p = d->c->model;
    p.flow = flow_new(&arena, d->c);
    if (p.flow != NULL) {
        d->polling = polling_of(&p);
        d->second = choose_approximation(d, time_to_skip_rounds(&p));
    }
    arena_free(&arena);
}

row_set rows_with_approximation(const struct design *d, enum doubt doubt)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind < CELL_UNDECIDED && approximations_of(&d->cell[row].search.reached) >> doubt & 1)
            rows |= ROW_BIT(row);
    return rows;
}

static uint64_t between(uint64_t n, uint64_t least, uint64_t most) { return n < least ? least : n < most ? n : most; }

/* If an average sleep stands for R rounds, the exact search takes 0.8 R to 1.6 R times as much work. That was measured
 * on queues and locks with R from 3 to 20, and the factor grows with R. It holds only if polls make most of the events.
 * So if the skipped rounds would make the runs N times as long, the estimate is at most N cubed. */
static uint64_t work_with_all_polls(const struct check_cell *skipping)
{
    const struct skipped_polls *polls = &skipping->search.reached.polls;
    const uint64_t work = skipping->search.work + 1, rounds = between(polls->rounds / (polls->sleeps + 1), 0, 10000);
    const uint64_t by_rounds = rounds * between(rounds, 16, 40) / 32;
    const uint64_t tenths = between(10 + polls->rounds * EVENTS_IN_ROUND * 10 / work, 10, 1000); /* N, in tenths */
    const uint64_t by_events = tenths * tenths * tenths / 1000;
    return (work + skipping->search.saved_work) * between(by_rounds, 1, by_events);
}

/* The work grows with the time in which faults begin, and with their lengths. */
uint64_t work_without_skipping(const struct check_cell *second)
{
    const struct skipped_rounds *r = &second->search.reached.rounds;
    const uint64_t starts = r->faults_until == 0 ? 0 : (uint64_t)(r->written_until / (r->faults_until / 10 + 1));
    const uint64_t lengths = 10 * r->all_ms / (r->tried_ms + 1); /* both in tenths */
    const uint64_t work = work_with_all_polls(second);
    return work * between(starts, 10, 1000) / 10 * between(lengths, 10, 1000) / 10;
}

/* --- around a sweep ----------------------------------------------------------------------------------------------- */

static bool calm_run_repeats(const struct space *sp)
{
    struct run *r = RUN_NEW(CASE_COMPILED(&sp->c), .reads.what = FOR_STATES);
    if (r != NULL)
        run_begin(r, &(struct run_options){0});
    const bool repeats = r != NULL && find_first_rounds(r, sp->last_start).approximate != NS_NEVER;
    run_free(r);
    return repeats;
}

/* A sweep of how slow a server is plays the whole slowness for each amount. Its length has a sweep of its own. */
static void shorten_slowness(struct sweeping *w)
{
    struct space *sp = w->sp;
    const ns enough = time_sum(TIMERS_OF_SLOWNESS * sp->c.model.flow->longest, sp->c.model.flow->patience);
    for (uint32_t k = 0; k < sp->first_order; k++) {
        struct fault_plan *f = &sp->faults[sp->own + k];
        if (f->kind != FAULT_SLOW || f->sized != SIZE_AMOUNT || row_of(sp, k) != w->row || f->duration <= enough ||
            f->duration == NS_NEVER)
            continue;
        w->cell->search.reached.rounds.tried_ms += (uint64_t)(enough / NS_PER_MS);
        w->cell->search.reached.rounds.all_ms += (uint64_t)(f->duration / NS_PER_MS) + 1;
        f->duration = enough;
    }
}

void rounds_prepare(struct sweeping *w)
{
    const struct space *sp = w->sp;
    w->skips_rounds = w->d->skips_rounds && sp->ends_when_steady && sp->last_start != NS_NEVER && calm_run_repeats(sp);
    if (w->skips_rounds)
        shorten_slowness(w);
}

void polls_set_skipping(struct sweeping *w, bool skips)
{
    space_skip_polls(w->sp, skips && w->d->skips_polls ? &w->cell->search.reached.polls : NULL);
    w->sp->skipped_rounds = skips && w->skips_rounds ? &w->cell->search.reached.rounds : NULL;
}

/* Reservoir sampling, so that a narrow interval is as likely to be kept as a wide one. */
bool polls_note_interval(void *sweeping, const struct schedule *s)
{
    struct sweeping *w = sweeping;
    if (s->n == 1 && !step_is_timing(w->sp, s->row[0])) {
        const uint64_t n = w->n_intervals++, slot = n < INTERVALS_KEPT ? n : hash_mix(n) % (n + 1);
        if (slot < INTERVALS_KEPT)
            w->interval[slot] = s->row[0];
    }
    return true;
}

struct step step_shifted(const struct space *sp, struct step step, ns later, ns longer)
{
    const struct offer *o = offer_of(sp, step.fault);
    const ns start = (ns)step.address + (step_is_dated(&step) ? later : 0), size = step_size(sp, step);
    if (step_is_dated(&step) && !o->at_start && start > 0 && start <= sp->last_start)
        step.address = (uint64_t)start;
    if (size <= o->most && !(fault_table[o->kind].sizes & SIZE_RATE) && size + longer > 0 && size + longer <= o->most)
        step.size = size + longer;
    return step;
}

/* --- replaying a finding ------------------------------------------------------------------------------------------ */

static bool replays(struct sweeping *w, const struct schedule *s)
{
    if (!player_play(w->player, s) || !w->player->found)
        return false;
    w->x.schedule = w->player->made;
    w->x.culprit = w->player->culprit;
    return true;
}

/* A real poll comes up to a period later. So step i is shifted by whole periods, then by halves, and so on. */
static bool replays_shifted(struct sweeping *w, struct schedule s, uint32_t i, bool by_start)
{
    const struct step step = s.row[i];
    const ns period = w->cell->search.reached.polls.period;
    const uint64_t most_work = w->player->steps_played + w->d->o->work / SHARE_TRIAL;
    for (int64_t parts = 1; parts <= SHIFTS; parts *= 2)
        for (int64_t k = -parts; k <= 2 * parts && w->player->steps_played < most_work; k++) {
            const ns shift = period * k / parts;
            s.row[i] = step_shifted(w->sp, step, by_start ? shift : 0, by_start ? 0 : shift);
            if ((parts == 1 || k % 2 != 0) && replays(w, &s))
                return true;
        }
    return false;
}

/* When step i strikes while polls are skipped. NS_NEVER: not known. */
static ns time_of_fault(struct sweeping *w, const struct schedule *s, uint32_t i)
{
    polls_set_skipping(w, true);
    struct player *p = player_new(w->sp, 0);
    if (p != NULL)
        p->note_points = true;
    const ns at = p != NULL && player_play(p, s) ? step_time(p, s->row[i]) : NS_NEVER;
    player_free(p);
    polls_set_skipping(w, false);
    return at;
}

/* The address of a point counts the steps before it, so after skipped polls it names an earlier round as written.
 * The same step is then looked for near the same time. */
static bool replays_at_same_time(struct sweeping *w, struct schedule s, uint32_t i)
{
    const ns at = time_of_fault(w, &s, i), period = w->cell->search.reached.polls.period;
    const uint64_t most_work = w->player->steps_played + w->d->o->work / SHARE_TRIAL;
    const struct step step = s.row[i];
    struct player *calm = at == NS_NEVER ? NULL : player_new(w->sp, 0);
    bool found = false;
    if (calm == NULL)
        return false;
    calm->note_points = true;
    const uint32_t n = player_play(calm, NULL) ? calm->n_points : 0;
    for (uint32_t k = 0; k < n && !found && w->player->steps_played < most_work; k++) {
        const struct passed *point = &calm->points[k];
        if (point->at < at - period || point->at > at + 4 * period || point->at > w->sp->last_start ||
            !space_offers(w->sp, &point->p, step.fault - w->sp->own))
            continue;
        for (ns longer = 0; longer <= 2 * period && !found; longer += period / 2 + 1) {
            s.row[i] = step_shifted(w->sp, (struct step){point->p.address, step.fault, 0, step.size}, 0, longer);
            found = replays(w, &s);
        }
    }
    player_free(calm);
    return found;
}

static bool replays_somehow(struct sweeping *w, rule_set wanted)
{
    const struct schedule s = w->x.schedule;
    uint32_t i = 0;
    while (i < s.n && step_is_timing(w->sp, s.row[i]))
        i++;
    w->player->wanted = wanted;
    if (replays(w, &s))
        return true;
    return i < s.n && (replays_shifted(w, s, i, false) || replays_at_same_time(w, s, i) ||
                       (step_is_dated(&s.row[i]) && replays_shifted(w, s, i, true)));
}

void polls_confirm_finding(struct sweeping *w)
{
    polls_set_skipping(w, false);
    const rule_set rule = culprit_bit(w->x.culprit);
    if (!w->d->skips_polls || !w->x.found || replays_somehow(w, w->harms | rule))
        return;
    /* The sweep went on past two holders that did no harm. As written, the same fault may give a mere overlap. */
    w->lacks_replay = (rule & (w->harms | WHOLE_WORK_WANTED)) != 0;
    w->x.found = !w->lacks_replay && replays_somehow(w, w->lesser);
    if (w->lacks_replay)
        w->x.rest = EXPLORE_STEPS;
}
