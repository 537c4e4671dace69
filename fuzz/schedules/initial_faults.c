/* SPDX-License-Identifier: MIT
 *
 * initial_faults.c - see initial_faults.h.
 */
#include "fuzz/schedules/initial_faults.h"

#include "fuzz/schedules/sample.h"

/* One sample in so many. Such a run cannot skip its fault-free beginning, nor idle rounds while a clock drifts. */
enum { NEVER = 0, OFTEN = 4, SELDOM = 32 };

#define DATED_FAULTS_MAX 4
#define SHORT_SAMPLE_ONE_IN 8

/* Returns how rarely samples start with this clock fault. A design probably relies on a bound that its file states,
 * so such faults are drawn often. */
static uint32_t one_in(const struct compiled *c, enum fault_kind kind)
{
    const bool reads_wall = c->model.native == NULL && c->sim.clocks_are_read >> CLOCK_WALL & 1;
    uint32_t share = kind == FAULT_WALL_JUMP && reads_wall ? SELDOM : NEVER;
    for (uint32_t i = 0; i < n_allowing(c) && share != OFTEN; i++)
        if (c->mays[i].kind == kind)
            share = c->mays[i].amount == 0 ? SELDOM : OFTEN;
    return share;
}

/* The fault that takes this clock furthest in one direction. NONE32: the menu has none. */
static uint32_t furthest(const struct space *sp, enum fault_kind kind, uint32_t machine, int64_t sign)
{
    const struct ids span = sp->of_kind[kind][kind == FAULT_WALL_JUMP]; /* no rate is swept */
    uint32_t best = NONE32;
    int64_t most = 0;
    for (uint32_t i = span.first; i < span.first + span.n; i++) {
        const uint32_t fault = sp->own + sp->families[i].first + sp->families[i].n - 1;
        const struct fault_plan *f = &sp->faults[fault];
        if (f->kind == kind && offer_of(sp, fault)->machine == machine && sign * f->amount > most) {
            best = fault;
            most = sign * f->amount;
        }
    }
    return best;
}

static bool starts_with(const struct space *sp, const struct schedule *s, enum fault_kind kind)
{
    for (uint32_t i = 0; i < s->n && s->row[i].address == 0; i++)
        if (sp->faults[s->row[i].fault].kind == kind)
            return true;
    return false;
}

/* Adds faults at 0s that move the clocks in random directions, and leaves room for other faults. A mutated schedule
 * that already has such faults keeps them. */
static void add_clocks(const struct space *sp, enum fault_kind kind, uint64_t h, struct schedule *s)
{
    const uint32_t n = sp->c.sim.n_machines, most = sp->at_most - (uint32_t)(h & 1);
    if (starts_with(sp, s, kind))
        return;
    for (uint32_t i = 0; i < n && s->n < SCHEDULE_MAX / 2 && schedule_faults(sp, s) < most; i++) {
        const uint64_t lot = sample_hash(h, i);
        const uint32_t fault = furthest(sp, kind, (sample_below(h, n) + i) % n, lot & 1 ? 1 : -1);
        if (fault != NONE32)
            (void)schedule_put(s, (struct step){0, fault, STEP_DATED, sample_size(sp, NULL, fault, h).size});
    }
}

const struct schedule *edges_draw(const struct space *sp, uint64_t seed, const struct schedule *s, struct schedule *out)
{
    static const enum fault_kind kinds[] = {FAULT_DRIFT, FAULT_WALL_JUMP};
    for (uint32_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const uint32_t share = one_in(&sp->c, kinds[i]);
        if (share == NEVER || sample_below(sample_hash(seed, i), share) != 0)
            continue;
        *out = *s;
        s = out;
        add_clocks(sp, kinds[i], sample_hash(~seed, i), out);
    }
    return s;
}

/* The kind is drawn first, because a few nodes have many more cuts and partitions than clocks. With a machine, only its
 * swept faults are drawn. NULL: the kind has none, or all kinds need a point. */
static const struct family *draw_family(const struct space *sp, uint16_t machine, uint64_t h)
{
    const kind_set need_point = kinds_hitting(HITS_MESSAGE) | kinds_hitting(HITS_STEP) | kinds_hitting(HITS_POINT);
    const kind_set kinds = sp->kinds & ~need_point & ~kinds_with(KIND_TIMING);
    if (kinds == 0)
        return NULL;
    const uint32_t kind = sample_kind(h, kinds);
    const struct family *drawn = NULL;
    for (uint32_t i = 0, n = 0; i < sp->n_families; i++) {
        const struct offer *o = &sp->offers[sp->families[i].first];
        if (o->kind != kind || (machine != NONE16 && (!o->swept || o->machine != machine)))
            continue;
        n++;
        if (sample_below(sample_hash(~h, i), n) == 0)
            drawn = &sp->families[i];
    }
    return drawn;
}

/* Draws a fault at a random time. Half have their greatest size. A quarter are no longer than the run, which may
 * last only microseconds. */
static bool draw_dated(const struct space *sp, uint64_t h, ns latest, struct step *out)
{
    const struct family *family = draw_family(sp, NONE16, h);
    if (family == NULL)
        return false;
    const uint32_t fault = sp->own + family->first +
                           (h & 1 ? family->n - 1 : sample_below(sample_hash(h, 1), family->n));
    const uint64_t at = sample_hash(h, 2) % ((uint64_t)latest + 1);
    const ns limit = h & 4 && sp->calm_end > 0 ? sp->calm_end : NS_NEVER;
    *out = (struct step){at - at % (uint64_t)sp->resolution, fault, STEP_DATED,
                         h & 1 ? 0 : sample_size_up_to(sp, fault, limit, h).size};
    return space_allows(sp, NULL, step_strike(*out));
}

/* Faults add up best back to back, so half of them repeat the one before as it ends. */
void edges_draw_dated(const struct space *sp, uint64_t seed, struct schedule *out)
{
    ns latest = sp->calm_end, length = NS_NEVER;
    struct step step = {0};
    out->n = 0;
    for (uint32_t i = 0; i <= sample_below(seed, DATED_FAULTS_MAX) && out->n < sp->at_most; i++) {
        const uint64_t h = sample_hash(seed, i);
        const bool repeats = length != NS_NEVER && h & 2;
        if (repeats)
            step.address += (uint64_t)length;
        const bool is_put = (repeats || draw_dated(sp, h, latest, &step)) && (ns)step.address <= latest &&
                            (ns)step.address <= sp->last_start && schedule_put(out, step);
        length = is_put ? step_fault(sp, step).duration : NS_NEVER;
        latest = length == NS_NEVER ? latest : time_sum(latest, length);
    }
}

bool edges_draw_short(const struct mixer *x, uint64_t seed, struct schedule *out)
{
    const struct space *sp = x->sp;
    out->n = 0;
    if (x->n_wakeups == 0 || sample_below(sample_hash(~seed, 0), SHORT_SAMPLE_ONE_IN) != 0)
        return false;
    for (uint32_t i = 0; i <= sample_below(seed, DATED_FAULTS_MAX) && out->n < sp->at_most; i++) {
        const uint64_t h = sample_hash(seed, i);
        const struct wakeup *w = &x->wakeup[sample_below(sample_hash(h, 1), x->n_wakeups)];
        const struct family *family = draw_family(sp, sp->c.sim.processes[w->process].machine, h);
        if (family == NULL)
            continue;
        const struct strike strike = sample_size_up_to(sp, sp->own + family->first, mix_short_scale(x, ~h), h);
        if (space_allows(sp, NULL, strike))
            (void)schedule_put(out, (struct step){(uint64_t)w->at, strike.fault, STEP_DATED, strike.size});
    }
    return out->n > 0;
}

struct strike edges_adjust(const struct space *sp, const struct schedule *made, const struct choice_point *p,
                           struct strike drawn)
{
    if (!starts_with(sp, made, FAULT_DRIFT))
        return drawn;
    if (p->kind == CHOICE_RANGE && sp->c.sim.ranges[p->what].is_random &&
        sample_hash(p->address, (uint64_t)drawn.size) & 1)
        drawn.size = sp->c.sim.ranges[p->what].least;
    return sp->faults[drawn.fault].kind == FAULT_DRIFT ? NO_STRIKE : drawn;
}
