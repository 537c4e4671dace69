/* SPDX-License-Identifier: MIT
 *
 * counters.c - finds the faults that move a counter, and then doubles their lengths: see counters.h.
 */
#include "fuzz/check/prove/counters.h"

#include <stdlib.h>

#include "fuzz/check/base/budget.h"
#include "fuzz/check/base/row_of.h"
#include "fuzz/schedules/player.h"

#define PROBE_WORK (UINT64_C(2) * SMALL_SEARCH_WORK) /* to find the faults that move a counter */
#define FOLLOW_WORK (UINT64_C(16) * SMALL_SEARCH_WORK)
#define FAULTS_FOLLOWED 4
#define POINTS_TRIED 64
#define STILL_DOUBLINGS 2                        /* stop after this many without progress; a backoff can outlast one */
#define FAULT_LONGEST (NS_PER_S * 3600 * 24 * 4) /* no longer fault is played */
#define FAR INT64_MAX

struct probing {
    struct space *sp;
    struct player *player;
    struct until end; /* the file's */
    uint32_t n;       /* comparisons */
    /* Distances by comparison: in the last run, without faults, and the least so far. 0: both outcomes occurred.
     * FAR: the comparison was never made. */
    int64_t *last, *calm, *nearest;
    struct step *nearest_fault; /* by comparison: the fault that gave its least distance */
};

void differences_clear(const struct model_plan *p)
{
    for (uint32_t i = 0; i < n_differences(p); i++)
        p->differences[i] = (struct difference){INT64_MAX, INT64_MIN};
}

static int64_t distance_of(enum expr_code code, struct difference d)
{
    if (d.least > d.most)
        return FAR;
    if (code == EX_LT || code == EX_GE) /* the outcome changes between -1 and 0 */
        d.least++;
    if (code == EX_LE || code == EX_GT) /* between 0 and 1 */
        d.most--;
    if (d.most < 0)
        return -d.most;
    return d.least > 0 ? d.least : 0;
}

/* Plays the fault, or none, until a fault of this length is over. False: the run came to a limit. */
static bool play(struct probing *probe, const struct step *fault, ns length, int64_t *distances)
{
    const struct model_plan *p = &probe->sp->c.model;
    struct schedule schedule = {0};
    if (fault != NULL)
        (void)schedule_put(&schedule, step_with(*fault, false, length));
    differences_clear(p);
    space_end_at(probe->sp, end_after_long_fault(probe->end, length));
    const bool played = player_play(probe->player, &schedule);
    /* The comparisons after those of the expressions are the queues', which test attempts >= limit. */
    for (uint32_t i = 0; i < probe->n; i++)
        distances[i] = distance_of(i < p->n_exprs ? p->exprs[i].code : EX_GE, p->differences[i]);
    return played && (probe->player->whole || probe->player->fails);
}

/* --- the faults that move a counter ------------------------------------------------------------------------------ */

/* Whether this fault of the menu is in the row, and has one swept size, which no `up to` limits. */
static bool can_be_longer(const struct space *sp, uint32_t offer, enum row row)
{
    const struct offer *o = &sp->offers[offer];
    const bool has_open_length = o->swept && o->unbounded && fault_table[o->kind].sizes != SIZE_BOTH;
    return has_open_length && o->last && row_of(sp, offer) == row;
}

static void try_faults_at(struct probing *probe, enum row row, const struct choice_point *point)
{
    const struct space *sp = probe->sp;
    for (uint32_t k = 0; k < n_fault_offers(sp) && probe->player->steps_played < PROBE_WORK; k++) {
        if (!can_be_longer(sp, k, row) || !space_offers(sp, point, k))
            continue;
        const struct step fault = {point == NULL ? 0 : point->address, sp->own + k, point == NULL ? STEP_DATED : 0, 0};
        (void)play(probe, &fault, sp->longest, probe->last);
        for (uint32_t i = 0; i < probe->n; i++) {
            const struct difference d = sp->c.model.differences[i];
            const bool has_varied = d.least < d.most; /* a counter takes several values in one run */
            if (probe->last[i] < probe->nearest[i] && has_varied) {
                probe->nearest[i] = probe->last[i];
                probe->nearest_fault[i] = fault;
            }
        }
    }
}

/* Tries the longest faults at 0s, and at the first decision point of each kind. */
static void find_nearest_faults(struct probing *probe, enum row row)
{
    struct choice_point points[POINTS_TRIED];
    uint32_t n = 0;
    probe->player->note_points = true;
    (void)play(probe, NULL, probe->sp->longest, probe->calm);
    probe->player->note_points = false;
    for (uint32_t i = 0; i < probe->player->n_points && n < POINTS_TRIED; i++)
        if (probe->player->points[i].p.occurrence == 1 && probe->player->points[i].at <= probe->sp->calm_end)
            points[n++] = probe->player->points[i].p;
    for (uint32_t i = 0; i < probe->n; i++)
        probe->nearest[i] = probe->calm[i];
    try_faults_at(probe, row, NULL);
    for (uint32_t i = 0; i < n; i++)
        try_faults_at(probe, row, &points[i]);
}

/* --- ever longer ------------------------------------------------------------------------------------------------- */

struct counters_moved {
    bool some_reached_limit, some_came_nearer;
};

/* Compares the latest run with the earlier ones, and keeps the least distances. */
static struct counters_moved note_distances(struct probing *probe)
{
    struct counters_moved moved = {0};
    for (uint32_t i = 0; i < probe->n; i++) {
        if (probe->last[i] >= probe->nearest[i] || probe->last[i] >= probe->calm[i])
            continue;
        if (probe->last[i] == 0)
            moved.some_reached_limit = true;
        else
            moved.some_came_nearer = true;
        probe->nearest[i] = probe->last[i];
    }
    return moved;
}

/* Returns the length at which the last counter reached its limit; 0: none did. NS_NEVER: one still moves. */
static ns follow(struct probing *probe, struct step fault)
{
    const uint64_t most_work = probe->player->steps_played + FOLLOW_WORK;
    ns length = probe->sp->longest, needed = 0;
    (void)play(probe, &fault, length, probe->nearest);
    for (uint32_t still = 0; still < STILL_DOUBLINGS;) {
        length *= 2;
        bool was_played = false;
        if (length <= FAULT_LONGEST && probe->player->steps_played <= most_work)
            was_played = play(probe, &fault, length, probe->last);
        if (!was_played)
            return still == 0 ? NS_NEVER : needed;
        (void)play(probe, NULL, length, probe->calm);
        const struct counters_moved moved = note_distances(probe);
        if (moved.some_reached_limit)
            needed = length;
        still = moved.some_came_nearer ? 0 : still + 1;
    }
    return needed;
}

static ns patience_of(struct probing *probe, enum row row)
{
    struct step faults[FAULTS_FOLLOWED];
    uint32_t n = 0;
    ns patience = 0;
    find_nearest_faults(probe, row);
    for (uint32_t i = 0; i < probe->n && n < FAULTS_FOLLOWED; i++) {
        bool is_new = probe->nearest[i] > 0 && probe->nearest[i] < probe->calm[i];
        for (uint32_t k = 0; k < n; k++)
            is_new &= faults[k].address != probe->nearest_fault[i].address ||
                      faults[k].fault != probe->nearest_fault[i].fault;
        if (is_new)
            faults[n++] = probe->nearest_fault[i];
    }
    for (uint32_t i = 0; i < n && patience != NS_NEVER; i++) {
        const ns needed = follow(probe, faults[i]);
        patience = needed > patience ? needed : patience;
    }
    return patience;
}

ns counters_patience(struct space *sp, enum row row)
{
    const bool has_faults_that_last = row != ROW_NONE && row_is_single(row) && !row_is_of_clocks(row);
    if (!has_faults_that_last || !sp->unbounded)
        return 0;
    struct arena arena = {0};
    struct space longer;
    struct probing probe = {.sp = &longer, .end = until_of(&sp->c), .n = n_differences(&sp->c.model)};
    space_copy(&longer, sp, false);
    space_instrument(&longer, NULL, arena_alloc(&arena, (probe.n + 1) * sizeof(struct difference)), NULL);
    probe.last = arena_alloc(&arena, (probe.n + 1) * sizeof *probe.last);
    probe.calm = arena_alloc(&arena, (probe.n + 1) * sizeof *probe.calm);
    probe.nearest = arena_alloc(&arena, (probe.n + 1) * sizeof *probe.nearest);
    probe.nearest_fault = arena_alloc(&arena, (probe.n + 1) * sizeof *probe.nearest_fault);
    probe.player = arena.failed ? NULL : player_new(&longer, 0);
    const ns patience = probe.player == NULL ? NS_NEVER : patience_of(&probe, row);
    player_free(probe.player);
    arena_free(&arena);
    return patience;
}
