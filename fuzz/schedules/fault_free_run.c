/* SPDX-License-Identifier: MIT
 *
 * fault_free_run.c - see fault_free_run.h.
 */
#include "fuzz/schedules/fault_free_run.h"

#include <stdlib.h>

#define COPIES_BYTES ((size_t)1 << 20) /* no further snapshot is taken once they fill this much */
#define EVENTS_APART 8                 /* the least distance between two snapshots */

static uint32_t note_point(void *context, const struct choice_point *point, struct strike *strikes)
{
    struct calm *c = context;
    (void)strikes;
    if (c->n_points < CALM_POINTS)
        c->address[c->n_points++] = point->address;
    return 0;
}

struct calm *calm_new(struct run *r, uint64_t events)
{
    struct calm *c = malloc(sizeof *c);
    if (c == NULL)
        return NULL;
    c->n_points = c->n_copies = 0;
    uint32_t end = events < CALM_EVENTS ? (uint32_t)events : CALM_EVENTS, apart = EVENTS_APART + end / CALM_COPIES;
    size_t bytes = 0, size = 0;
    run_begin(r, &(struct run_options){.choose = note_point, .context = c});
    for (uint32_t n = 1; n < end && bytes < COPIES_BYTES && run_step(r) && c->n_points < CALM_POINTS &&
                         sim_skipped(r->sim) == 0 && sim_horizon(r->sim) == r->c->sim.horizon;
         n++) {
        void *copy = n % apart == 0 ? run_keep(r, &size) : NULL;
        if (copy == NULL)
            continue;
        ASSERT(c->n_copies < CALM_COPIES);
        c->copy[c->n_copies++] = (struct calm_copy){copy, (uint32_t)sim_steps(r->sim), c->n_points};
        bytes += size;
    }
    return c;
}

void calm_free(struct calm *c)
{
    for (uint32_t i = 0; c != NULL && i < c->n_copies; i++)
        free(c->copy[i].run);
    free(c);
}

const struct calm_copy *calm_start(const struct calm *c, const struct sieve *sieve)
{
    uint32_t passed = 0, n = c->n_copies;
    while (passed < c->n_points && passed < sieve->from && !sieve_catches(sieve, c->address[passed]))
        passed++;
    while (n > 0 && c->copy[n - 1].passed > passed)
        n--;
    return n > 0 ? &c->copy[n - 1] : NULL;
}
