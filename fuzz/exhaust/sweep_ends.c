/* SPDX-License-Identifier: MIT
 *
 * sweep_ends.c - plays, saves and restores the two runs of a subrange: those with its least and its greatest value.
 * sweep.h and sweep_part.h define the words.
 *
 * After a split, a part needs the state for a value that no run has played. ends_keep() saves a checkpoint (a frame):
 * the state of one run, and the slope of each word that differs in the other. ends_load() interpolates the state for
 * the new value from that frame, and replays the events since. For example, a timer at 3s for the length 1s and at 11s
 * for the length 9s is at 7s for the length 5s.
 *
 * A subrange that is nonlinear, or has no frame yet, replays all events since the base instead.
 */
#include "fuzz/exhaust/sweep_part.h"

#include <stdlib.h>

/* --- life ------------------------------------------------------------------------------------------------ */

bool sweeper_begin(struct sweeper *w, const struct space *sp)
{
    *w = (struct sweeper){.sp = sp, .next_tick = UINT64_MAX, .room = malloc(sizeof *w->room)};
    struct sweep_room *room = w->room;
    if (room == NULL)
        return false;
    memset(room, 0, offsetof(struct sweep_room, margins));
    for (uint32_t k = 0; k < 2; k++)
        room->end[k] = (struct end){.room = room,
                                    .run = space_run(sp, (struct replay_reads){.what = FOR_STATES}),
                                    .gauge = {.row = room->margins[k], .max = SWEEP_MARGINS},
                                    .words = {room->times[k], 0, SWEEP_TIMES}};
    w->run = room->end[0].run;
    return room->end[0].run != NULL && room->end[1].run != NULL;
}

void sweeper_end(struct sweeper *w)
{
    struct sweep_room *room = w->room;
    if (room == NULL)
        return;
    for (uint32_t i = 0; i < SWEEP_DEPTH; i++) {
        free(room->frame[i].sample.bytes);
        free(room->frame[i].moves.bytes);
    }
    free(room->other.bytes);
    free(room->moves.bytes);
    run_free(room->end[0].run);
    run_free(room->end[1].run);
    free(room->path);
    free(room);
    w->room = NULL;
}

void sweeper_limit_steps(struct sweeper *w, uint64_t steps)
{
    sim_limit_steps(w->room->end[0].run->sim, steps);
    sim_limit_steps(w->room->end[1].run->sim, steps);
}

uint64_t sweeper_work(const struct sweeper *w)
{
    return w->steps + w->reference_events + w->chores / 2 +
           2 * (w->room->end[0].run->rehearsed + w->room->end[1].run->rehearsed);
}

bool sweeper_end_matters(const struct sweeper *w) { return query_end_matters(w->run->sim); }

struct step sweep_step(const struct sweep *s, ns value)
{
    return step_with(s->schedule->row[s->swept], s->by_start, value);
}

/* --- one event ------------------------------------------------------------------------------------------- */

static struct step step_at(const struct end *e, uint32_t i)
{
    const struct sweep *s = e->room->sweep;
    return i == s->swept ? sweep_step(s, e->value) : s->schedule->row[i];
}

/* The kernel calls this at each decision point. It returns the faults that the schedule injects there. */
static uint32_t choose(void *context, const struct choice_point *p, struct strike *strikes)
{
    const struct end *e = context;
    struct sweep_room *room = e->room;
    const struct schedule *schedule = room->sweep->schedule;
    uint32_t n = 0;
    if (e == room->end && p->kind == CHOICE_AFTER && p->what == V_RESUMES && room->n_resumes < RESUMES_MAX)
        room->resumes[room->n_resumes++] = *p;
    for (uint32_t i = 0; i < schedule->n && n < STRIKES_MAX; i++)
        if (schedule->row[i].address == p->address && !step_is_dated(&schedule->row[i])) {
            strikes[n++] = step_strike(step_at(e, i));
            room->ahead &= i != room->sweep->swept;
        }
    return n;
}

/* Switches choose() on or off. Decision points cost time, and after the last injection only those of a resume
 * matter. */
static void watch_points(struct sweep_room *room, bool on)
{
    for (uint32_t k = 0; k < 2; k++) {
        sim_choose(room->end[k].run->sim, on ? choose : NULL, &room->end[k]);
    }
    room->watching = on;
}

uint64_t ends_events(const struct sweeper *w)
{
    return sim_steps(w->run->sim) + sim_skipped(w->run->sim) - w->room->base_events;
}

static bool play_watched(struct sweeper *w, struct end *e)
{
    struct gauge *before = sim_gauge(e->run->sim, &e->gauge);
    bool more = run_event(e->run);
    sim_gauge(e->run->sim, before);
    later_watch(w->later, &e->gauge, sim_now(e->run->sim));
    return more;
}

void ends_advance(struct sweeper *w, const struct subrange *p, bool *more)
{
    struct sweep_room *room = w->room;
    bool watches = !room->sweep->at_once || ends_events(w) == 0 || sim_next_resumes(w->run->sim);
    if (watches != room->watching)
        watch_points(room, watches);
    room->n_resumes = 0;
    for (uint32_t k = 0; k < subrange_ends(p); k++) {
        struct run *r = room->end[k].run;
        room->end[k].gauge.n = 0;
        room->end[k].at = NULL;
        more[k] = w->later == NULL ? run_event(r) : play_watched(w, &room->end[k]);
        if (!more[k] && (r->end == END_IDLE || r->end == END_HORIZON))
            query_end(r->sim, r->end == END_IDLE);
    }
    w->steps += subrange_ends(p);
}

/* --- frames ----------------------------------------------------------------------------------------------- */

static bool make_room(struct sweeper *w, struct room *r, size_t size)
{
    if (r->size < size) {
        free(r->bytes);
        r->bytes = malloc(size + size / 2);
        r->size = r->bytes == NULL ? 0 : size + size / 2;
    }
    w->stop = r->size < size ? SWEEP_NO_MEMORY : w->stop;
    return r->size >= size;
}

/* The simulator's state follows the jury, at the next multiple of 8 bytes. */
static uint64_t *sample_of(const struct frame *f, const struct run *r)
{
    return (uint64_t *)f->sample.bytes + (jury_size(r->c) + 7) / 8;
}

/* Stores in f the slopes between the two runs. Returns false if they cannot be interpolated, or memory ran out. */
static bool keep_moves(struct sweeper *w, const struct subrange *p, struct frame *f, size_t words)
{
    struct sweep_room *room = w->room;
    struct sim *other = room->end[1].run->sim;
    if (sim_sample_words(other) != words || !make_room(w, &room->other, 8 * words) ||
        !make_room(w, &room->moves, words * sizeof(struct move)))
        return false;
    sim_sample(other, room->other.bytes);
    f->n_moves = sample_moves(sample_of(f, w->run), room->other.bytes, words, subrange_steps(p), room->moves.bytes);
    if (f->n_moves == SIZE_MAX || !make_room(w, &f->moves, (f->n_moves + 1) * sizeof(struct move)))
        return false;
    memcpy(f->moves.bytes, room->moves.bytes, f->n_moves * sizeof(struct move));
    return true;
}

void ends_keep(struct sweeper *w, struct subrange *p, struct frame *f)
{
    size_t words = sim_sample_words(w->run->sim);
    p->nonlinear = p->nonlinear || !make_room(w, &f->sample, 8 * (words + 1) + jury_size(w->run->c));
    if (p->nonlinear)
        return;
    f->least = p->least;
    f->step = p->step;
    f->events = p->events;
    f->n_moves = 0;
    memcpy(f->sample.bytes, w->run->jury, jury_size(w->run->c));
    sim_sample(w->run->sim, sample_of(f, w->run));
    p->nonlinear = !p->single && !keep_moves(w, p, f, words);
    p->from = f;
    count_chores(w, subrange_ends(p));
    for (uint32_t k = 0; k < 2; k++)
        w->room->end[k].at = k < subrange_ends(p) ? f : NULL;
}

static void load_from_frame(const struct end *e, const struct frame *f)
{
    sample_move(sample_of(f, e->run), f->moves.bytes, f->n_moves, (e->value - f->least) / f->step);
    sim_restore_sample(e->run->sim, sample_of(f, e->run));
    memcpy(e->run->jury, f->sample.bytes, jury_size(e->run->c));
}

static void load_from_base(const struct space *sp, const struct end *e)
{
    const struct sweep *s = e->room->sweep;
    run_back(e->run, s->base);
    for (uint32_t i = s->first; i < s->schedule->n; i++)
        if (step_is_dated(&s->schedule->row[i]))
            step_strike_later(sp, step_at(e, i), e->run->sim);
}

void ends_load(struct sweeper *w, struct subrange *p)
{
    struct sweep_room *room = w->room;
    bool more[2] = {true, true};
    p->single = p->single || p->least == p->most;
    for (uint32_t k = 0; k < subrange_ends(p); k++) {
        struct end *e = &room->end[k];
        ns value = k == 0 ? p->least : p->most;
        bool is_there = e->at == p->from && e->value == value;
        e->value = value;
        e->at = NULL;
        if (p->from == NULL || p->nonlinear)
            load_from_base(w->sp, e);
        else if (!is_there)
            load_from_frame(e, p->from);
        sim_gauge(e->run->sim, p->single ? NULL : &e->gauge);
        sim_forget_states(e->run->sim);
        query_restored(e->run->sim);
    }
    count_chores(w, 1);
    if (p->events == 0) {
        room->base_events = sim_steps(w->run->sim) + sim_skipped(w->run->sim);
        watch_points(room, true);
    }
    while (ends_events(w) < p->events && more[0])
        ends_advance(w, p, more);
}
