/* SPDX-License-Identifier: MIT
 *
 * set_up.c - makes the common spaces of a design, and hands them to its searches: see set_up.h. The events that this
 * takes count in the design's budget.
 */
#include "fuzz/check/set_up.h"

#include <stdlib.h>

#include "scenarios/src/runner/meter.h"

static rule_set signs_of(const struct design *d, enum row row)
{
    if (row_is_takeover(row))
        return 0;
    if (d->c == NULL)
        return RULES_OF_RESULTS;
    const rule_set lesser = d->quick || row == ROW_SEVERAL ? 0 : design_lesser(d, d->c);
    return RULES_OF_RESULTS | (OVERLAP_RULES & (design_harms(d, d->c) | lesser));
}

enum space_problem open_written(const struct design *d, enum row row, ns patience, struct space **out)
{
    static struct diags diags;
    const struct fault_times times = {
        .last_start = NS_NEVER, .patience = patience, .may_skip_polls = d->skips_polls, .like = d->judge};
    return space_new_until(d->bare, d->case_index, signs_of(d, row), times, &diags, out);
}

/* --- in the table's process -------------------------------------------------------------------------------------- */

/* A timing that needs no space of its own, or cannot have one, is left to each search. */
static void make_timing(const struct design *d, struct set_up *s)
{
    struct timed *t = &s->timed[s->n_made];
    if (timed_open(t, d, s->written, &s->arrival[s->n_made]) != SPACE_OK || t->sp == s->written) {
        timed_close(t, s->written);
        *t = (struct timed){0};
    }
    s->n_made++;
}

static void make_next(const struct design *d, struct set_up *s)
{
    if (s->next == SET_UP_WRITTEN) {
        s->next = open_written(d, ROW_NONE, 0, &s->written) == SPACE_OK ? SET_UP_TIMING : SET_UP_DONE;
    } else if (s->next == SET_UP_TIMING) {
        make_timing(d, s);
        s->next = SET_UP_ARRIVALS;
    } else if (s->next == SET_UP_ARRIVALS) {
        const uint32_t n = find_arrivals(s->written, s->arrival + 1);
        s->n_timings = n == NONE32 ? 0 : 1 + n;
        s->next = s->n_timings > 1 ? SET_UP_OTHER_TIMINGS : SET_UP_DONE;
    } else {
        make_timing(d, s);
        s->next = s->n_made < s->n_timings ? SET_UP_OTHER_TIMINGS : SET_UP_DONE;
    }
}

bool set_up_more(struct design *d, bool with_arrivals)
{
    struct set_up *s = d->set_up;
    if (s == NULL || s->next >= (with_arrivals ? SET_UP_DONE : SET_UP_ARRIVALS))
        return false;
    if (s->next > SET_UP_WRITTEN && s->written == NULL)
        return false;
    const uint64_t before = meter.events;
    make_next(d, s);
    d->work -= meter.events - before < d->work ? meter.events - before : d->work;
    return true;
}

void set_up_free(struct set_up *s)
{
    for (uint32_t i = 0; s != NULL && i < s->n_made; i++)
        timed_close(&s->timed[i], NULL);
    if (s != NULL)
        space_free(s->written);
    free(s);
}

/* --- in a search ------------------------------------------------------------------------------------------------- */

enum space_problem take_written(struct cell_search *c, struct space **out)
{
    struct set_up *s = c->d->set_up;
    if (s == NULL || s->written == NULL || signs_of(c->d, c->row) != signs_of(c->d, ROW_NONE))
        return open_written(c->d, c->row, 0, out);
    *out = s->written;
    s->written = NULL;
    c->set_up = s;
    return SPACE_OK;
}

static bool arrivals_are_same(const struct arrival *a, const struct arrival *b)
{
    bool same = a->n == b->n && a->slow_replica == b->slow_replica && a->delay == b->delay &&
                a->is_phase == b->is_phase;
    for (uint32_t i = 0; same && i < a->n; i++)
        same = a->start[i].process == b->start[i].process && a->start[i].at == b->start[i].at;
    return same;
}

enum space_problem take_timing(struct cell_search *c, struct space *written, const struct arrival *arrival,
                               struct timed *out)
{
    struct set_up *s = c->set_up;
    const bool is_own = row_has_own_timing(written, c->row);
    for (uint32_t i = 0; s != NULL && i < s->n_made && !is_own; i++)
        if (s->timed[i].scenario != NULL && arrivals_are_same(&s->arrival[i], arrival)) {
            *out = s->timed[i];
            s->timed[i] = (struct timed){0};
            return SPACE_OK;
        }
    const uint64_t before = meter.events;
    const enum space_problem problem = timed_open_row(out, c->d, written, arrival, c->row);
    if (is_own) /* the common timings were counted once, also if there is no fork() */
        c->work += meter.events - before;
    return problem;
}

uint32_t take_arrivals(const struct cell_search *c, struct space *written, struct arrival out[ARRIVALS_MAX])
{
    const struct set_up *s = c->set_up;
    if (s == NULL || s->n_timings == 0)
        return find_arrivals(written, out);
    memcpy(out, s->arrival + 1, (s->n_timings - 1) * sizeof *out);
    return s->n_timings - 1;
}
