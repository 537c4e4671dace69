/* SPDX-License-Identifier: MIT
 *
 * idle_rounds.c - finds the turns that idle_rounds.h describes.
 *
 * Each comparison predicts a deadline: now plus its margin. A hash table keeps these predictions. A deadline that is
 * predicted again, at another time and after a fault with another start, is a turn. When any table is full, every event
 * gets faults, which is slow but misses nothing.
 */
#include "fuzz/exhaust/idle_rounds.h"

#include <stdlib.h>

enum { KINDS_MAX = 256, MOMENTS_MAX = 1 << 14, TURNS_MAX = 64 };

/* A predicted deadline. The key hashes the deadline, the comparison, and the kind of event that got the fault. */
struct moment {
    uint64_t key;   /* 0: free */
    ns start, at;   /* the times of the fault and of the comparison, at the first prediction */
    ns least, most; /* the range of fault starts for which the comparison meets the deadline */
};

struct later {
    struct idle_loops loops;
    ns horizon;
    uint64_t what; /* the kind of event at which faults are being tried */
    ns start;      /* the time of that event */
    ns until;      /* no event after this time needs faults */
    bool full;
    uint32_t n_kinds, n_moments, n_turns;
    struct {
        uint64_t what, struck;
    } kind[KINDS_MAX]; /* each kind of event, and how often it has come */
    const struct moment *turn[TURNS_MAX];
    struct moment moment[MOMENTS_MAX];
};

struct later *later_new(const struct sim *s, struct idle_loops loops)
{
    struct later *l = calloc(1, sizeof *l);
    if (l == NULL)
        return NULL;
    l->loops = loops;
    l->horizon = sim_plan(s)->horizon < NS_MAX ? sim_plan(s)->horizon : NS_MAX;
    l->until = loops.begun + 3 * loops.period;
    return l;
}

static bool is_near_turn(const struct later *l, ns at)
{
    for (uint32_t i = 0; i < l->n_turns; i++)
        if (at >= l->turn[i]->least - l->loops.period && at <= l->turn[i]->most + l->loops.period)
            return true;
    return false;
}

bool later_is_new(struct later *l, const struct sim *s)
{
    struct next_event next = sim_next_event(s);
    uint32_t i = 0;
    while (i < l->n_kinds && l->kind[i].what != next.what)
        i++;
    l->start = next.at;
    l->what = next.what;
    l->full |= i == KINDS_MAX;
    if (l->full)
        return true;
    l->n_kinds += i == l->n_kinds;
    l->kind[i].what = next.what;
    return l->kind[i].struck++ < 2 * l->loops.events || is_near_turn(l, next.at);
}

bool later_is_over(const struct later *l, const struct sim *s) { return !l->full && sim_next_at(s) > l->until; }

static void note_turn(struct later *l, const struct moment *m)
{
    uint32_t i = 0;
    while (i < l->n_turns && l->turn[i] != m)
        i++;
    l->full |= i == TURNS_MAX;
    if (i == l->n_turns && !l->full)
        l->turn[l->n_turns++] = m;
    l->until = m->most + l->loops.period > l->until ? m->most + l->loops.period : l->until;
}

static void note_moment(struct later *l, uint64_t key, ns now, ns left)
{
    ns start = l->start + left;
    uint32_t i = (uint32_t)(hash_mix(key) % MOMENTS_MAX);
    while (l->moment[i].key != 0 && l->moment[i].key != key)
        i = (i + 1) % MOMENTS_MAX;
    struct moment *m = &l->moment[i];
    if (m->key == 0) {
        *m = (struct moment){key, l->start, now, start, start};
        l->full |= ++l->n_moments > MOMENTS_MAX / 4 * 3;
    }
    m->least = start < m->least ? start : m->least;
    m->most = start > m->most ? start : m->most;
    if (m->start != l->start && m->at != now)
        note_turn(l, m);
}

/* Small margins are ignored. The model's own comparisons (op 0) include the loops' timers, about a round ahead. */
void later_watch(struct later *l, const struct gauge *g, ns now)
{
    for (uint32_t i = 0; i < g->n && i < g->max && !l->full; i++) {
        const struct margin *m = &g->row[i];
        ns left = m->value < 0 ? -m->value : m->value + 1;
        if (m->kind != MARGIN_SIGN || left <= (m->op != 0 ? NS_PER_MS : 2 * l->loops.period) || left > l->horizon - now)
            continue;
        uint64_t which = hash_step(hash_step(l->what, m->op), m->value < 0);
        note_moment(l, hash_step(which, (uint64_t)(now + left)) | 1, now, left);
    }
}
