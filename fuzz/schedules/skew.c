/* SPDX-License-Identifier: MIT
 *
 * skew.c - see skew.h.
 */
#include "fuzz/schedules/skew.h"

#include "fuzz/schedules/sample.h"

enum { AHEAD, BEHIND };

/* --- the bound ---------------------------------------------------------------------------------------------------- */

/* The two offers of the clock that this step sets, which say how far ahead and behind it may be. NULL: no bound. */
static const struct offer *clock_of(const struct space *sp, struct step step)
{
    if (step.fault < sp->own || step.fault >= sp->room || !kind_has(sp->faults[step.fault].kind, KIND_STEPS_WALL))
        return NULL;
    for (uint32_t i = sp->first_skew; i < sp->first_order; i += 2)
        if (sp->offers[i].machine == offer_of(sp, step.fault)->machine)
            return &sp->offers[i];
    return NULL;
}

static ns offset_at(const struct space *sp, const struct schedule *s, const struct offer *clock, ns now)
{
    ns offset = 0;
    for (const struct step *step = s->row; step < s->row + s->n; step++)
        if (clock_of(sp, *step) == clock && (!step_is_dated(step) || (ns)step->address <= now))
            offset += step_fault(sp, *step).amount;
    return offset;
}

static ns room_from(const struct offer *clock, ns offset, bool goes_back)
{
    return goes_back ? clock[BEHIND].most + offset : clock[AHEAD].most - offset;
}

/* Counts a clock's steps at one address. Only one is allowed, because two could take effect in either order. */
static uint32_t steps_at(const struct space *sp, const struct schedule *s, const struct offer *clock, uint64_t address)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->n; i++)
        n += s->row[i].address == address && clock_of(sp, s->row[i]) == clock;
    return n;
}

ns skew_room(const struct space *sp, const struct schedule *s, struct step step, ns now)
{
    const struct offer *clock = clock_of(sp, step);
    if (clock == NULL)
        return NS_NEVER;
    if (step_is_timing(sp, step) != (step_is_dated(&step) && step.address == 0) ||
        steps_at(sp, s, clock, step.address) > 0)
        return 0;
    const ns room = room_from(clock, offset_at(sp, s, clock, now), sp->faults[step.fault].amount < 0);
    return room > 0 ? room : 0;
}

bool skew_clamp(const struct space *sp, const struct schedule *s, struct step *step, ns now)
{
    const ns room = skew_room(sp, s, *step, now);
    if (room != NS_NEVER && step_size(sp, *step) > room)
        step->size = room;
    return room > 0;
}

bool skew_is_kept(const struct space *sp, const struct schedule *s, ns after, ns until)
{
    for (const struct step *step = s->row; step < s->row + s->n; step++) {
        const struct offer *clock = clock_of(sp, *step);
        const ns at = (ns)step->address;
        if (clock != NULL && step_is_dated(step) && at > after && at <= until &&
            (steps_at(sp, s, clock, step->address) > 1 ||
             room_from(clock, offset_at(sp, s, clock, at), sp->faults[step->fault].amount < 0) < 0))
            return false;
    }
    return true;
}

/* A dated step is the first event of its instant: its `at` wraps to 0 here. */
static bool comes_after(const struct player *p, struct step a, struct step b)
{
    return step_time(p, a) != step_time(p, b) ? step_time(p, a) > step_time(p, b) : a.at + 1U > b.at + 1U;
}

static void narrow_to(ns from, ns to, ns *least, ns *most)
{
    *least = from > *least ? from : *least;
    *most = to < *most ? to : *most;
}

/* Another size moves all later offsets of the clock too. Another start must keep the order of its steps. */
void skew_narrow(const struct player *p, struct step step, bool by_start, ns *least, ns *most)
{
    const struct space *sp = p->sp;
    const struct offer *clock = clock_of(sp, step);
    const struct step *end = p->made.row + p->made.n;
    const uint32_t own = schedule_find(&p->made, step.address, step.fault);
    const bool goes_back = sp->faults[step.fault].amount < 0;
    for (const struct step *other = p->made.row; clock != NULL && own != NONE32 && other < end; other++) {
        if (clock_of(sp, *other) != clock)
            continue;
        const bool is_earlier = comes_after(p, p->made.row[own], *other);
        ns offset = 0;
        for (const struct step *k = p->made.row; k < end; k++)
            offset += clock_of(sp, *k) == clock && !comes_after(p, *k, *other) ? step_fault(sp, *k).amount : 0;
        if (by_start && is_earlier)
            narrow_to(step_time(p, *other) + 1, NS_NEVER, least, most);
        else if (by_start)
            narrow_to(1, other == &p->made.row[own] ? NS_NEVER : step_time(p, *other) - 1, least, most);
        else if (!is_earlier)
            narrow_to(step_size(sp, step) - room_from(clock, offset, !goes_back),
                      step_size(sp, step) + room_from(clock, offset, goes_back), least, most);
    }
}

uint64_t skew_digest(const struct space *sp, const struct schedule *s)
{
    uint64_t digest = 0;
    for (uint32_t i = sp->first_skew; i < sp->first_order; i += 2)
        digest = sample_hash(digest, (uint64_t)offset_at(sp, s, &sp->offers[i], NS_NEVER));
    return digest;
}

/* --- the offsets at the start ------------------------------------------------------------------------------------- */

bool schedule_has_skew(const struct space *sp, const struct schedule *s)
{
    for (uint32_t i = 0; i < s->n; i++)
        if (sp->faults[s->row[i].fault].kind == FAULT_SKEW)
            return true;
    return false;
}

/* behind: a bit for each clock. seed 0: all are at their extremes. */
static void put_offsets(const struct space *sp, uint64_t behind, uint64_t seed, struct schedule *s)
{
    for (uint32_t i = 0; i < skewed_clocks(sp); i++) {
        const uint32_t fault = sp->own + sp->first_skew + 2 * i + (uint32_t)(behind >> i & 1);
        const ns size = seed == 0 ? offer_of(sp, fault)->most : sample_size(sp, NULL, fault, sample_hash(seed, i)).size;
        if (size > 0)
            (void)schedule_put(s, (struct step){0, fault, STEP_DATED, size});
    }
}

uint32_t skew_combinations(const struct space *sp)
{
    const uint32_t n = skewed_clocks(sp);
    return 1 + (n == 0 ? 0 : n <= SKEW_COMBINED_MAX ? 1U << n : 2 * (n + 1));
}

void skew_put_combination(const struct space *sp, uint32_t number, struct schedule *s)
{
    if (number-- == 0)
        return;
    const uint64_t alone = UINT64_C(1) << number / 2;
    put_offsets(sp, skewed_clocks(sp) <= SKEW_COMBINED_MAX ? number : number % 2 == 0 ? alone : ~alone, 0, s);
}

/* A margin that is too small shows first at the extremes, so six of eight samples are there. */
void skew_draw(const struct space *sp, uint64_t seed, struct schedule *s)
{
    const uint32_t lot = sample_below(sample_hash(seed, 50), 8);
    if (lot > 0 && !schedule_has_skew(sp, s))
        put_offsets(sp, sample_hash(seed, 51), lot == 1 ? seed : 0, s);
}
