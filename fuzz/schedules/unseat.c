/* SPDX-License-Identifier: MIT
 *
 * unseat.c - see unseat.h.
 */
#include "fuzz/schedules/unseat.h"

#include "fuzz/schedules/sample.h"

#define POINTS_BITS 7 /* a leader passes up to 64 points: from its first message to a few rounds of a small cluster */

bool can_unseat(const struct model_plan *p) { return p->leadership != 0; }

struct mix mix_that_unseats(const struct mixer *mixer, uint64_t seed)
{
    struct mix mix = mix_of(mixer, 1 + sample_below(seed, UINT32_MAX));
    mix.loses_node = false;
    mix.unseats = true;
    return mix;
}

/* It lasts from half of the mix's timer to nearly twice that. */
static struct strike strike_leader(const struct unseating *u, const struct choice_point *p, uint32_t kind, uint64_t h)
{
    const struct space *sp = u->mix->mixer->sp;
    const struct family *f = mix_draw_family(u->mix, p, kind, sp->of_kind[kind][1], u->leader, h);
    if (f == NULL)
        return NO_STRIKE;
    const ns percent = 50 + sample_below(sample_hash(h, 1), 125);
    const ns length = u->mix->timer / 100 * percent / sp->resolution * sp->resolution;
    return (struct strike){sp->own + f->first, length < sp->offers[f->first].most ? length : 0};
}

/* Half of the leaders also lose one link at once, so that they rest on the smallest majority. */
static struct strike meet_leader(struct unseating *u, const struct choice_point *p, uint16_t leader)
{
    const uint64_t h = sample_hash(u->seed, p->address);
    u->leader = leader;
    u->points_left = sample_below(sample_hash(h, 1), 1U << sample_below(h, POINTS_BITS));
    u->steps_clock = u->mix->mixer->kinds >> FAULT_WALL_JUMP & 1 && sample_below(sample_hash(h, 4), 2) == 0;
    return sample_below(sample_hash(h, 2), 2) == 0 ? strike_leader(u, p, FAULT_CUT, sample_hash(h, 3)) : NO_STRIKE;
}

struct strike unseat_draw(struct unseating *u, const struct choice_point *p)
{
    static const uint8_t kinds[] = {FAULT_PARTITION, FAULT_PARTITION, FAULT_CRASH, FAULT_PAUSE};
    if (class_of_point(p) != POINT_OF_STEP || p->actor == NONE16)
        return NO_STRIKE;
    const uint16_t actor = u->mix->mixer->sp->process_of[p->actor];
    if (p->kind == CHOICE_AFTER && p->what == V_TAKES_LEAD)
        return meet_leader(u, p, actor);
    if (actor != u->leader || actor == NONE16 || u->points_left-- > 0)
        return NO_STRIKE;
    const uint64_t h = sample_hash(u->seed, p->address);
    if (u->steps_clock) {
        u->steps_clock = false;
        u->points_left = 0;
        return strike_leader(u, p, FAULT_WALL_JUMP, h);
    }
    struct strike strike = NO_STRIKE;
    for (uint32_t i = 0, first = sample_below(h, sizeof kinds); i < sizeof kinds && strike.fault == NONE32; i++)
        strike = strike_leader(u, p, kinds[(first + i) % sizeof kinds], sample_hash(h, 1));
    u->leader = NONE16;
    return strike;
}
