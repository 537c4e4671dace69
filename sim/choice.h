/* SPDX-License-Identifier: MIT
 *
 * choice.h - decision points inside the kernel. See choice.c.
 *
 * Callers ask s->points first: if nobody chooses and SIM_POINTS is off, nothing is counted.
 */
#ifndef FENCEPOST_SIM_CHOICE_H
#define FENCEPOST_SIM_CHOICE_H

#include "sim/world.h"

void choice_prepare(struct sim *s);
/* Forgets the labels of former runs, if many are known. No snapshot from before may be restored after it. */
void choice_forget(struct sim *s);

/* After a record: what is chosen happens when the handler has ended. */
void choice_after(struct sim *s, name_id actor, uint16_t verb, name_id object, uint32_t cause);
/* Before an act: faults are applied at once. */
void choice_before(struct sim *s, name_id actor, uint16_t verb, name_id object);
/* CHOICE_RESUME and CHOICE_DELAY: points that `trace --points` lists, and at which nobody is asked. */
void choice_pass(struct sim *s, enum choice_kind kind, uint16_t from, uint16_t to);

/* A message is sent. Calls strike() for each fault that is chosen. */
typedef void (*choice_strike_fn)(struct sim *s, struct strike strike, void *context);
void choice_message(struct sim *s, uint16_t from, uint16_t to, name_id what, choice_strike_fn strike, void *context);
/* The same for a step with a range. */
void choice_range(struct sim *s, uint16_t thread, uint16_t range, choice_strike_fn strike, void *context);

/* --- what every point needs: here, for speed --------------------------------------------------- */

/* What a point is called, by ids: an id means one name in all runs of a plan. */
static inline uint64_t point_key(uint64_t kind, uint64_t verb, uint64_t actor, uint64_t peer)
{
    return (kind + 1) << 48 | verb << 32 | actor << 16 | peer;
}

/* Where the label of a key is, or belongs. With only one place, two labels could push each other out all the time. */
static inline struct near_label *near_label(struct sim *s, uint64_t key)
{
    uint64_t place = (key * UINT64_C(0x9E3779B97F4A7C15)) >> (64 - NEAR_BITS);
    return RARELY(s->near[place].key != key) && s->near[place].key != 0 ? &s->near[place ^ 1] : &s->near[place];
}

static inline uint64_t occurrence_hash(uint64_t label, uint32_t occurrence)
{
    return hash_step(hash_step(label, occurrence), 0);
}

/* Counts a point that falls through the sieve. False: nothing was done, and one of the functions above must pass it. */
static ALWAYS_INLINE bool choice_sifts(struct sim *s, enum choice_kind kind, uint16_t verb, name_id actor, name_id peer)
{
    struct sieve *sieve = s->sieve;
    struct world *w = s->world;
    if (RARELY(sieve == NULL || sieve->passed >= sieve->from || w->labels_n >= s->plan->limits.labels))
        return false;
    uint64_t key = point_key(kind, verb, actor, peer);
    const struct near_label *near = near_label(s, key);
    if (RARELY(near->key != key || near->label >= w->counts_n))
        return false;
    uint32_t *count = &s->counts[near->label];
    uint64_t address = occurrence_hash(near->hash, *count + 1);
    if (RARELY(sieve_catches(sieve, address)))
        return false;
    w->labels_n += (*count)++ == 0;
    sieve_count(sieve, address);
    return true;
}

#endif
