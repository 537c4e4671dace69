/* SPDX-License-Identifier: MIT
 *
 * set_up.c - makes the common spaces of a design, and hands them to its searches: see set_up.h. The events that this
 * takes count in the design's budget.
 */
#include "fuzz/check/prove/set_up.h"

#include <stdlib.h>

#include "scenarios/src/runner/meter.h"

/* The rules that the runs of this row have to watch, beyond those of every run. */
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
    struct timed_space *t = &s->timed[s->n_made];
    const enum space_problem problem = timed_open(t, d, s->written, &s->timing[s->n_made]);
    if (problem != SPACE_OK || t->sp == s->written) {
        timed_close(t, s->written);
        *t = (struct timed_space){0};
    }
    s->n_made++;
}

static void make_next(const struct design *d, struct set_up *s)
{
    if (s->next == SET_UP_WRITTEN) {
        const enum space_problem problem = open_written(d, ROW_NONE, 0, &s->written);
        s->next = problem == SPACE_OK ? SET_UP_TIMING : SET_UP_DONE;
    } else if (s->next == SET_UP_TIMING) {
        make_timing(d, s);
        s->next = SET_UP_FIND_TIMINGS;
    } else if (s->next == SET_UP_FIND_TIMINGS) {
        const uint32_t n = find_other_timings(s->written, s->timing + 1);
        s->n_timings = n == NONE32 ? 0 : 1 + n;
        s->next = s->n_timings > 1 ? SET_UP_OTHER_TIMINGS : SET_UP_DONE;
    } else {
        make_timing(d, s);
        s->next = s->n_made < s->n_timings ? SET_UP_OTHER_TIMINGS : SET_UP_DONE;
    }
}

bool set_up_more(struct design *d, bool with_other_timings)
{
    struct set_up *s = d->set_up;
    if (s == NULL || s->next >= (with_other_timings ? SET_UP_DONE : SET_UP_FIND_TIMINGS))
        return false;
    if (s->next > SET_UP_WRITTEN && s->written == NULL)
        return false;
    const uint64_t before = meter.events;
    make_next(d, s);
    d->work = work_minus(d->work, meter.events - before);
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

static bool timings_are_same(const struct timing *a, const struct timing *b)
{
    bool same = a->n == b->n && a->slow_replica == b->slow_replica && a->delay == b->delay &&
                a->is_phase == b->is_phase && a->unique_order == b->unique_order;
    for (uint32_t i = 0; same && i < a->n; i++)
        same = a->start[i].process == b->start[i].process && a->start[i].at == b->start[i].at;
    return same;
}

enum space_problem take_timing(struct cell_search *c, struct space *written, const struct timing *timing,
                               struct timed_space *out)
{
    struct set_up *s = c->set_up;
    const bool is_own = row_has_own_timing(written, c->row);
    for (uint32_t i = 0; s != NULL && i < s->n_made && !is_own; i++)
        if (s->timed[i].scenario != NULL && timings_are_same(&s->timing[i], timing)) {
            *out = s->timed[i];
            s->timed[i] = (struct timed_space){0};
            return SPACE_OK;
        }
    const uint64_t before = meter.events;
    const enum space_problem problem = timed_open_row(out, c->d, written, timing, c->row);
    if (is_own) /* the common timings were counted once, also if there is no fork() */
        c->work += meter.events - before;
    return problem;
}

uint32_t take_other_timings(const struct cell_search *c, struct space *written, struct timing out[TIMINGS_MAX])
{
    const struct set_up *s = c->set_up;
    if (s == NULL || s->n_timings == 0)
        return find_other_timings(written, out);
    memcpy(out, s->timing + 1, (s->n_timings - 1) * sizeof *out);
    return s->n_timings - 1;
}
