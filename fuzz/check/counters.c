/* SPDX-License-Identifier: MIT
 *
 * counters.c - finds how long a fault must last to exhaust a retry counter.
 *
 * A relay that tries every 5s and gives up after 25 tries has a timer of two minutes, but no line of the file says so.
 * The counter can be anywhere: in a variable, a column, a message, a number of rows, or the attempts of a job. So we
 * measure it in runs. Each comparison of two numbers records its branch distance: how near it came to the other
 * outcome. A fault that gives a smaller distance than the run without faults is a *mover*. We double its length for as
 * long as some distance shrinks. The length at which the last distance reaches 0 is the *patience*.
 */
#include <stdlib.h>

#include "fuzz/check/cell_search.h"

#define PROBE_WORK (UINT64_C(2) * GLANCE_WORK) /* to find the faults that move a counter */
#define FOLLOW_WORK (UINT64_C(16) * GLANCE_WORK)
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
    struct step *mover; /* the fault that came nearest */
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
static bool play(struct probing *x, const struct step *fault, ns length, int64_t *distances)
{
    const struct model_plan *p = &x->sp->c.model;
    struct schedule schedule = {0};
    if (fault != NULL)
        (void)schedule_put(&schedule, step_with(*fault, false, length));
    differences_clear(p);
    space_end_at(x->sp, end_after_long_fault(x->end, length));
    const bool played = player_play(x->player, &schedule);
    /* The comparisons after those of the expressions are the queues', which test attempts >= limit. */
    for (uint32_t i = 0; i < x->n; i++)
        distances[i] = distance_of(i < p->n_exprs ? p->exprs[i].code : EX_GE, p->differences[i]);
    return played && (x->player->whole || x->player->fails);
}

/* --- the faults that move a counter ------------------------------------------------------------------------------ */

static bool can_be_longer(const struct space *sp, uint32_t offer, enum row row)
{
    const struct offer *o = &sp->offers[offer];
    return o->last && o->swept && o->unbounded && fault_table[o->kind].sizes != SIZE_BOTH && row_of(sp, offer) == row;
}

static void try_faults_at(struct probing *x, enum row row, const struct choice_point *point)
{
    const struct space *sp = x->sp;
    for (uint32_t k = 0; k < sp->first_order && x->player->steps_played < PROBE_WORK; k++) {
        if (!can_be_longer(sp, k, row) || !space_offers(sp, point, k))
            continue;
        const struct step fault = {point == NULL ? 0 : point->address, sp->own + k, point == NULL ? STEP_DATED : 0, 0};
        (void)play(x, &fault, sp->longest, x->last);
        for (uint32_t i = 0; i < x->n; i++) {
            const struct difference d = sp->c.model.differences[i];
            if (x->last[i] < x->nearest[i] && d.least < d.most) { /* a counter takes several values in one run */
                x->nearest[i] = x->last[i];
                x->mover[i] = fault;
            }
        }
    }
}

/* Tries the longest faults at 0s, and at the first decision point of each kind. */
static void find_movers(struct probing *x, enum row row)
{
    struct choice_point points[POINTS_TRIED];
    uint32_t n = 0;
    x->player->note_points = true;
    (void)play(x, NULL, x->sp->longest, x->calm);
    x->player->note_points = false;
    for (uint32_t i = 0; i < x->player->n_points && n < POINTS_TRIED; i++)
        if (x->player->points[i].p.occurrence == 1 && x->player->points[i].at <= x->sp->calm_end)
            points[n++] = x->player->points[i].p;
    for (uint32_t i = 0; i < x->n; i++)
        x->nearest[i] = x->calm[i];
    try_faults_at(x, row, NULL);
    for (uint32_t i = 0; i < n; i++)
        try_faults_at(x, row, &points[i]);
}

/* --- ever longer ------------------------------------------------------------------------------------------------- */

/* Returns the length at which the last counter reached its limit; 0: none did. NS_NEVER: one still moves. */
static ns follow(struct probing *x, struct step fault)
{
    const uint64_t most_work = x->player->steps_played + FOLLOW_WORK;
    ns length = x->sp->longest, needed = 0;
    (void)play(x, &fault, length, x->nearest);
    for (uint32_t still = 0; still < STILL_DOUBLINGS;) {
        bool moves = false;
        length *= 2;
        if (length > FAULT_LONGEST || x->player->steps_played > most_work || !play(x, &fault, length, x->last))
            return still == 0 ? NS_NEVER : needed;
        (void)play(x, NULL, length, x->calm);
        for (uint32_t i = 0; i < x->n; i++) {
            if (x->last[i] >= x->nearest[i] || x->last[i] >= x->calm[i])
                continue;
            if (x->last[i] == 0)
                needed = length;
            else
                moves = true;
            x->nearest[i] = x->last[i];
        }
        still = moves ? 0 : still + 1;
    }
    return needed;
}

static ns patience_of(struct probing *x, enum row row)
{
    struct step faults[FAULTS_FOLLOWED];
    uint32_t n = 0;
    ns patience = 0;
    find_movers(x, row);
    for (uint32_t i = 0; i < x->n && n < FAULTS_FOLLOWED; i++) {
        bool is_new = x->nearest[i] > 0 && x->nearest[i] < x->calm[i];
        for (uint32_t k = 0; k < n; k++)
            is_new &= faults[k].address != x->mover[i].address || faults[k].fault != x->mover[i].fault;
        if (is_new)
            faults[n++] = x->mover[i];
    }
    for (uint32_t i = 0; i < n && patience != NS_NEVER; i++) {
        const ns needed = follow(x, faults[i]);
        patience = needed > patience ? needed : patience;
    }
    return patience;
}

ns counters_patience(struct space *sp, enum row row)
{
    if (row == ROW_NONE || row >= ROW_OWN_FAULTS || row_is_of_clocks(row) || !sp->unbounded)
        return 0;
    struct arena arena = {0};
    struct space longer;
    struct probing x = {.sp = &longer, .end = until_of(&sp->c), .n = n_differences(&sp->c.model)};
    space_copy(&longer, sp, false);
    space_instrument(&longer, NULL, arena_alloc(&arena, (x.n + 1) * sizeof(struct difference)), NULL);
    x.last = arena_alloc(&arena, (x.n + 1) * sizeof *x.last);
    x.calm = arena_alloc(&arena, (x.n + 1) * sizeof *x.calm);
    x.nearest = arena_alloc(&arena, (x.n + 1) * sizeof *x.nearest);
    x.mover = arena_alloc(&arena, (x.n + 1) * sizeof *x.mover);
    x.player = arena.failed ? NULL : player_new(&longer, 0);
    const ns patience = x.player == NULL ? NS_NEVER : patience_of(&x, row);
    player_free(x.player);
    arena_free(&arena);
    return patience;
}
