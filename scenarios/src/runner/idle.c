/* SPDX-License-Identifier: MIT
 *
 * idle.c - detects idle rounds and skips them. idle.h has the method, the terms and the numbered points.
 *
 * Read from the end: look() finds a candidate round, rehearse() tests it, and try_rounds() skips its repetitions.
 * only_loops_are_left() and has_gone_quiet() are the two tests of point 3. A *story* is a hash of the events that were
 * played, by which two rounds or two runs are compared. The *jury* is the state of the file's expectations; it lies
 * outside the world, so a rehearsal saves and restores it separately.
 */
#include "scenarios/src/runner/idle.h"

#include <stdlib.h>

#include "model/queries/quantities.h"
#include "scenarios/src/runner/run.h"
#include "sim/base/shortcut.h"

enum {
    FIRST_LOOK = 96, /* events before the first look; most runs are over by then */
    SAMPLE_FIRST_LOOK = 480,
    QUIET_EVENTS = 32,
    WATCH_EVENTS = 256,     /* of the first watch; later ones are longer */
    MISSES_MAX = 4,         /* how often the length of a watch can double */
    FAST_FORWARD_LEAST = 3, /* the fewest rounds that are worth skipping */
    WORTHWHILE_ROUNDS = 8,  /* with fewer, skipping saves about as much as the rehearsal has cost */
    IN_VAIN_FREE = 8,       /* after so many such rehearsals in a row, the pause between two of them doubles, */
    IN_VAIN_MAX = 14,       /* up to this one */
    LAST_ROUNDS = 8, /* rounds that are still played before a horizon, so that the kernel can see the state repeat */
    EVENT_MARGINS = 1024, /* the most comparisons that one rehearsed event may make */
    ALONE_EVENTS = 64,    /* the most events in one round of a single loop */
    ALONE_ROUNDS = 3,     /* the most rounds of a single loop that are tried as one period */
    SAVED_LEAST = 256,    /* events that the rest of a run must have, before its loops are rehearsed alone */
    WALKED_LEAST = 2048,  /* the same for IDLE_ENDS */
    TALK_LEAST = 4096,    /* events that the rest of a sample with messages must have, before it is watched */
    OUTAGE_EVENTS = 20000
};
#define SKIPPED_MAX (UINT64_C(1) << 31) /* events: no counter of 32 bits may overflow */

/* A run's buffers for rehearsals, and the results of the last rehearsal. */
struct idle_room {
    uint64_t *samples; /* three snapshots a round apart, a fourth for sim_fast_forward(), and the saved jury */
    size_t words;      /* the capacity of `samples` */
    struct gauge gauge;
    struct rounds rounds;
    uint64_t story; /* a hash of the events of a round */
    uint64_t most;  /* how many rounds take the same decisions as the first */
    ns period;
    uint64_t activity;       /* query_activity() after the rehearsed rounds */
    struct idle_loops loops; /* that were rehearsed alone */
};

void idle_room_free(struct idle_room *room)
{
    if (room == NULL)
        return;
    free(room->samples);
    free(room->gauge.row);
    free(room);
}

void idle_begin(struct idler *i) { *i = (struct idler){.from = FIRST_LOOK}; }

void idle_begin_sample(struct idler *i, uint64_t steps)
{
    *i = (struct idler){.from = SAMPLE_FIRST_LOOK, .sample_steps = steps};
}

/* How many events without progress start a watch. */
static uint64_t quiet_events(const struct idler *i) { return i->sample_steps > 0 ? 3 * QUIET_EVENTS : QUIET_EVENTS; }
/* After this many events, a run in which a server is gone for good counts as ended. */
static uint64_t outage_events(const struct idler *i)
{
    return i->sample_steps > 0 ? i->sample_steps / 4 : OUTAGE_EVENTS;
}
/* How many events one watch may spend on failed rehearsals. */
static uint64_t rehearsal_budget(const struct idler *i, uint64_t watch)
{
    return i->sample_steps > 0 ? watch / 8 : 2 * watch;
}

void idle_look_later(struct idler *i, const struct sim *s)
{
    i->from = sim_steps(s) + quiet_events(i) > i->from ? sim_steps(s) + quiet_events(i) : i->from;
    i->since = 0;
}

void idle_after_fault(struct idler *i, const struct sim *s)
{
    idle_look_later(i, s);
    i->activity = i->alone_from = i->alone_wait = 0;
}

/* --- two rounds of one run ---------------------------------------------------------------------------- */

static bool make_room(struct run *r)
{
    size_t words = sim_sample_words(r->sim), all = 4 * words + jury_size(r->c) / 8 + 1;
    r->room = r->room != NULL ? r->room : calloc(1, sizeof *r->room);
    struct idle_room *room = r->room;
    if (room == NULL)
        return false;
    if (room->words < all) {
        free(room->samples);
        room->samples = malloc(2 * all * sizeof *room->samples);
        room->words = room->samples == NULL ? 0 : 2 * all;
    }
    if (room->samples != NULL)
        room->rounds = (struct rounds){{room->samples, room->samples + words, room->samples + 2 * words}, words};
    return room->samples != NULL;
}

/* Grows the gauge so that it can take the margins of one more event. False: it has overflowed, or no memory. */
static bool reserve_margins(struct gauge *g)
{
    if (g->n + EVENT_MARGINS <= g->max)
        return true;
    struct margin *grown = g->n > g->max ? NULL : realloc(g->row, 2 * ((size_t)g->n + EVENT_MARGINS) * sizeof *grown);
    if (grown != NULL)
        *g = (struct gauge){.row = grown, .n = g->n, .max = 2 * (g->n + EVENT_MARGINS)};
    return grown != NULL;
}

/* Plays this many events, and then takes a snapshot. Returns their story, or 0 if they cannot be a round. */
static uint64_t play_round(struct run *r, uint64_t events, uint64_t *sample)
{
    struct gauge *g = &r->room->gauge;
    uint64_t story = 0;
    query_restored(r->sim);
    r->rehearsed += events;
    for (uint64_t i = 0; i < events; i++) {
        uint32_t before = g->n;
        if (!reserve_margins(g) || sim_next_resumes(r->sim))
            return 0;
        story = hash_step(story, sim_next_event(r->sim).what);
        sim_gauge_queue(r->sim);
        if (!run_event(r) || g->n - before > EVENT_MARGINS)
            return 0;
        story = hash_step(story, g->n - before);
    }
    if (sim_sample_words(r->sim) != r->room->rounds.words)
        return 0;
    sim_sample(r->sim, sample);
    return story | 1;
}

/* Extrapolates a comparison's margins in two rounds. Returns for how many rounds its outcome stays that of the
 * first; UINT64_MAX: for ever. */
static uint64_t rounds_alike(struct margin first, struct margin second)
{
    int64_t step = second.value - first.value;
    if (first.kind != second.kind || first.unit != second.unit)
        return 0;
    if (step == 0 || first.kind == MARGIN_CURVE)
        return UINT64_MAX;
    if (first.kind == MARGIN_PART)
        return step % first.unit == 0 ? UINT64_MAX : 0;
    if (first.kind == MARGIN_QUOTIENT) {
        int64_t rest = first.unit == 1 ? 0 : first.value % first.unit;
        return 1 + (uint64_t)(step > 0 ? (first.unit - 1 - rest) / step : rest / -step);
    }
    if ((first.value >= 0) == (step > 0))
        return UINT64_MAX;
    return 1 + (uint64_t)(step > 0 ? (-1 - first.value) / step : first.value / -step);
}

/* A slow server or a late link holds many requests. They take turns in their slots, so no short round repeats. */
static bool is_piled_up(const struct run *r)
{
    return sim_queued(r->sim) > 32 + 2 * (r->c->sim.n_threads + n_grantable(&r->model));
}

/* Call it at the end of even rounds, and restore the run afterwards. */
static bool only_quantities_move(struct sim *s, const struct rounds *rounds)
{
    const uint64_t at_end = digest_without_quantities(s);
    sim_restore_sample(s, rounds->sample[0]);
    return digest_without_quantities(s) == at_end;
}

/* Plays two rounds of this many events, and restores the run. The results are in r->room. False: they do not repeat. */
static bool rehearse(struct run *r, uint64_t events, struct awaited awaited)
{
    if (is_piled_up(r) || !make_room(r))
        return false;
    struct idle_room *room = r->room;
    uint64_t *sample = room->samples, progress = query_progress(r->sim);
    size_t words = room->rounds.words;
    uint32_t first, missed = run_missed(r, &first);
    ns begin = sim_now(r->sim);
    struct gauge *gauge = sim_gauge(r->sim, &room->gauge);
    memcpy(sample + 4 * words, r->jury, jury_size(r->c));
    sim_sample(r->sim, sample);
    sim_rehearse(r->sim, true);
    room->gauge.n = 0;
    room->story = play_round(r, events, sample + words);
    room->period = sim_now(r->sim) - begin;
    uint32_t n = room->gauge.n;
    bool even = room->story != 0 && room->period > 0 && query_progress(r->sim) == progress &&
                play_round(r, events, sample + 2 * words) == room->story && run_missed(r, &first) == missed &&
                rounds_are_even(&room->rounds);
    room->activity = query_activity(r->sim);
    sim_rehearse(r->sim, false);
    sim_gauge(r->sim, gauge);
    even = even && only_quantities_move(r->sim, &room->rounds);
    sim_restore_sample(r->sim, sample);
    query_restored(r->sim);
    memcpy(r->jury, sample + 4 * words, jury_size(r->c));
    if (!even)
        return false;
    room->most = (uint64_t)((NS_MAX - begin) / room->period);
    for (uint32_t i = 0; i < n; i++) {
        uint64_t alike = rounds_alike(room->gauge.row[i], room->gauge.row[n + i]);
        room->most = alike < room->most ? alike : room->most;
    }
    for (uint32_t i = 0; i < awaited.n; i++)
        room->most = sim_rounds_before(r->sim, &room->rounds, awaited.address[i], awaited.low, room->most);
    return true;
}

/* --- fast-forwards -------------------------------------------------------------------------------------- */

static bool is_endless(const struct run *r)
{
    return sim_horizon(r->sim) == NS_NEVER &&
           r->room->most + 2 >= (uint64_t)((NS_MAX - sim_now(r->sim)) / r->room->period);
}

/* Adds the outcome of each comparison to the story. */
static uint64_t gauge_story(uint64_t story, const struct gauge *g)
{
    for (const struct margin *m = g->row; m < g->row + g->n; m++)
        story = hash_step(story, m->kind == MARGIN_SIGN ? m->value < 0 : (uint64_t)m->value);
    return story;
}

static bool rounds_agree(const struct idle_room *a, const struct idle_room *b)
{
    uint32_t at;
    return a->story == b->story && gauges_agree(&a->gauge, &b->gauge, 0, &at);
}

static void end_after(struct run *r, ns time)
{
    sim_end_at(r->sim, sim_now(r->sim) + time < NS_MAX ? sim_now(r->sim) + time : NS_MAX);
}

/* Rehearses a round in each run, and skips as many repetitions as all runs allow. Returns 1 + the number of
 * repetitions that are left, or 0 if these events are no round. *changed: rounds were skipped, or an end was set. */
static uint64_t try_rounds(struct run *const *runs, uint32_t n, uint64_t events, enum idling how,
                           struct awaited awaited, bool *changed)
{
    uint64_t most = UINT64_MAX, ripe = 0; /* `ripe`: the rounds after which all timers have had their effect */
    bool endless = true;
    if (!shortcut_is_on(SHORTCUT_FORWARD) && sim_horizon(runs[0]->sim) != NS_NEVER)
        return 0;
    for (uint32_t k = 0; k < n; k++) {
        if (!rehearse(runs[k], events, awaited) || (k > 0 && !rounds_agree(runs[0]->room, runs[k]->room)))
            return 0;
        const struct idle_room *room = runs[k]->room;
        uint64_t enough = (uint64_t)(runs[k]->model.flow->ripe / room->period) + 1;
        most = room->most < most ? room->most : most;
        ripe = enough > ripe ? enough : ripe;
        endless = endless && is_endless(runs[k]);
    }
    struct sim *s = runs[0]->sim;
    uint64_t fast_forward = endless ? ripe : most,
             last = sim_ends_at_repeat(s) && sim_horizon(s) != NS_NEVER ? LAST_ROUNDS : 0;
    uint64_t room = (SKIPPED_MAX - sim_skipped(s)) / events;
    fast_forward = how == IDLE_ENDS || fast_forward < last + FAST_FORWARD_LEAST ? 0
                   : fast_forward - last < room                                 ? fast_forward - last
                                                                                : room;
    for (uint32_t k = 0; k < n; k++) {
        struct idle_room *of = runs[k]->room;
        if (fast_forward > 0)
            sim_fast_forward(runs[k]->sim, &of->rounds, fast_forward, of->samples + 3 * of->rounds.words);
        if (endless)
            end_after(runs[k], (ns)(ripe - fast_forward + LAST_ROUNDS) * of->period);
    }
    *changed = fast_forward > 0 || endless;
    return most - fast_forward + 1;
}

/* --- each loop alone ------------------------------------------------------------------------------------ */

/* Plays until the same timer is next again, or to the horizon. Returns the number of events, or 0 if they changed
 * something or the timer did not come back. */
static uint64_t play_alone(struct run *r, uint64_t *story)
{
    uint64_t activity = query_activity(r->sim), shared = query_shared(r->sim), events = 0;
    uint64_t timer = sim_next_event(r->sim).what, asked = query_rows_asked_for(r->sim);
    uint32_t first, missed = run_missed(r, &first);
    struct margin margins[EVENT_MARGINS];
    struct gauge gauge = {.row = margins, .max = EVENT_MARGINS};
    bool idle = true;
    sim_gauge(r->sim, &gauge);
    sim_rehearse(r->sim, true);
    for (; idle && (events == 0 || sim_next_event(r->sim).what != timer) && sim_next_at(r->sim) <= sim_horizon(r->sim);
         events++)
        idle = events < ALONE_EVENTS && run_event(r) && query_activity(r->sim) == activity &&
               query_shared(r->sim) == shared && run_missed(r, &first) == missed && gauge.n <= gauge.max;
    idle = idle && query_rows_asked_for(r->sim) == asked;
    sim_gauge(r->sim, NULL);
    *story = idle ? gauge_story(*story + events, &gauge) : 0;
    r->rehearsed += events;
    return idle ? events : 0;
}

/* Whether all rounds of this thread's loop up to `until` repeat the first, and change nothing. Slots are used in
 * rotation, so the world may repeat only after several rounds of the loop. */
static bool loop_is_idle(struct run *r, uint16_t thread, ns until, struct awaited awaited, uint64_t *story)
{
    const struct model_plan *p = &r->model;
    for (const struct client_plan *c = p->clients; c < p->clients + p->n_clients; c++)
        if (c->thread != thread)
            sim_put_off(r->sim, c->thread);
    uint64_t events = play_alone(r, story), activity = query_activity(r->sim);
    for (uint64_t rounds = 1; events > 0 && rounds <= ALONE_ROUNDS; rounds++) {
        if (!rehearse(r, rounds * events, awaited))
            continue;
        struct idle_room *room = r->room;
        room->loops.period = room->period > room->loops.period ? room->period : room->loops.period;
        room->loops.events = events > room->loops.events ? events : room->loops.events;
        uint64_t left = (uint64_t)((until + room->period - sim_next_at(r->sim)) / room->period);
        *story = gauge_story(*story ^ room->story, &room->gauge) + (room->most > 2 * left + 2 ? 0 : left);
        if (room->activity != activity || room->most + 1 != left || room->most == 0)
            return room->activity == activity && room->most >= left;
        sim_fast_forward(r->sim, &room->rounds, room->most, room->samples + 3 * room->rounds.words);
        sim_end_at(r->sim, until); /* the last round differs, but perhaps only behind the end */
        return rounds == 1 && play_alone(r, story) > 0;
    }
    return false;
}

/* *story: a hash of what the loops do, and of how many rounds they have left if that can matter. Leaves the run where
 * it was. */
static bool loops_are_idle(struct run *r, struct awaited awaited, uint64_t *story)
{
    const struct model_plan *p = &r->model;
    ns horizon = sim_horizon(r->sim), until = horizon < NS_MAX / 2 ? horizon : NS_MAX / 2;
    void *copy = malloc(run_copy_size(r));
    bool idle = copy != NULL && make_room(r), any = false;
    if (idle) {
        run_copy(r, copy);
        r->room->loops = (struct idle_loops){0};
    }
    struct gauge *gauge = sim_gauge(r->sim, NULL);
    for (const struct client_plan *c = p->clients; idle && c < p->clients + p->n_clients; c++) {
        ns due = sim_thread_due(r->sim, c->thread);
        if (due > until)
            continue;
        r->room->loops.begun = due > r->room->loops.begun ? due : r->room->loops.begun;
        sim_forget_horizon(r->sim);
        idle = loop_is_idle(r, c->thread, until, awaited, story);
        any = true;
        sim_rehearse(r->sim, false);
        run_back(r, copy);
        query_restored(r->sim);
    }
    sim_gauge(r->sim, gauge);
    free(copy);
    return idle && any;
}

/* The first test of point 3 in idle.h. It is skipped if little of the run is left: that rest is cheaper to play, and
 * a search can then inject faults in all of it. */
static bool only_loops_are_left(struct idler *i, struct run *const *runs, uint32_t n, enum idling how,
                                struct awaited awaited)
{
    struct sim *s = runs[0]->sim;
    uint64_t steps = sim_steps(s), stories[2] = {0, 0}, least = how == IDLE_ENDS ? WALKED_LEAST : SAVED_LEAST;
    ns each = sim_now(s) / (ns)(steps + sim_skipped(s)) + 1; /* the mean time per event so far */
    if (!flow_allows(runs[0]->model.flow, SHORTCUT_LOOPS) || how == IDLE_COUNTED || steps < i->alone_from ||
        !runs[0]->model.flow->apart || (uint64_t)((sim_horizon(s) - sim_now(s)) / each) < least)
        return false;
    if (how == IDLE_ENDS &&
        runs[0]->model.flow->scales) /* fuzz/exhaust/idle_rounds.h could not say where faults matter */
        return false;
    if (sim_faults_outstanding(s) || sim_backlog(s) > 0 || query_awaits(s))
        return false;
    for (uint32_t k = 0; k < runs[0]->model.n_services; k++)
        if (sim_thread_due(s, runs[0]->model.services[k].thread) <= (sim_horizon(s) < NS_MAX ? sim_horizon(s) : NS_MAX))
            return false;
    i->alone_wait = 2 * i->alone_wait + QUIET_EVENTS / 2;
    i->alone_from = steps + i->alone_wait;
    for (uint32_t k = 0; k < n; k++)
        if (!loops_are_idle(runs[k], awaited, &stories[k]))
            return false;
    return n == 1 || stories[0] == stories[1];
}

/* --- watching ------------------------------------------------------------------------------------------- */

/* The second test of point 3 in idle.h. It needs two periods of flow->ripe without activity, or four if faults are
 * awaited. After the first period, all that was under way at its beginning has happened. */
static bool has_gone_quiet(struct idler *i, struct run *const *runs, uint32_t n, struct awaited awaited)
{
    struct sim *s = runs[0]->sim;
    ns first = sim_now(s), last = sim_now(runs[n - 1]->sim);
    uint64_t activity = query_activity(s) + 1;
    if (sim_horizon(s) != NS_NEVER)
        return false;
    if ((sim_steps(s) > outage_events(i) || query_calls_are_nearly_full(s)) &&
        (sim_excused(s) || own_rules_excused(s)) && !sim_faults_outstanding(s) && !own_rules_wait(s))
        return true;
    bool ripe = (first < last ? first : last) - i->quiet_from > runs[0]->model.flow->ripe;
    if (activity == i->activity && !ripe)
        return false;
    i->halves = activity != i->activity || sim_waits_since(s, i->sequence) ? 0 : i->halves + 1;
    i->activity = activity;
    i->sequence = sim_sequence(s);
    i->quiet_from = first < last ? last : first;
    return i->halves >= (awaited.n > 0 ? 4 : 2);
}

bool idle_end_if_quiet(struct idler *i, struct run *const *runs, uint32_t n, struct awaited awaited)
{
    bool quiet = has_gone_quiet(i, runs, n, awaited);
    for (uint32_t k = 0; quiet && k < n; k++)
        end_after(runs[k], 0);
    return quiet;
}

/* Ends a watch, and schedules the next look after this many events. True: the runs were quiet, and have been ended. */
static bool rest(struct idler *i, struct run *const *runs, uint32_t n, struct awaited awaited, uint64_t events)
{
    bool quiet = idle_end_if_quiet(i, runs, n, awaited);
    i->from = sim_steps(runs[0]->sim) + events;
    i->since = 0;
    return quiet;
}

static uint64_t watch_events(const struct idler *i) { return (uint64_t)WATCH_EVENTS << i->misses; }

static bool watch_is_over(const struct idler *i, uint64_t steps)
{
    return steps - i->since > watch_events(i) || i->rehearsed > rehearsal_budget(i, watch_events(i));
}

/* Rounds of nodes that talk are long, and a short run ends before a fast-forward could pay for their rehearsal. */
static bool ends_before_a_fast_forward(const struct idler *i, const struct run *r)
{
    const struct sim *s = r->sim;
    if (i->sample_steps == 0 || r->model.n_sends == 0 || sim_horizon(s) == NS_NEVER)
        return false;
    const ns each = sim_now(s) / (ns)(sim_steps(s) + sim_skipped(s)) + 1;
    return (sim_horizon(s) - sim_now(s)) / each < TALK_LEAST;
}

/* Finds a round by Brent's cycle detection: each quiescent moment is compared with one marked moment, and the mark
 * moves on after a span that doubles. */
APART static bool look(struct idler *i, struct run *const *runs, uint32_t n, enum idling how, struct awaited awaited)
{
    struct sim *s = runs[0]->sim;
    uint64_t steps = sim_steps(s), watch = watch_events(i);
    ASSERT(how != IDLE_PLAYED && steps >= i->from && n >= 1 && n <= 2);
    if (i->since == 0) {
        if (ends_before_a_fast_forward(i, runs[0]))
            return rest(i, runs, n, awaited, TALK_LEAST);
        uint64_t progress = query_progress(s) + 1, before = i->progress;
        i->progress = progress;
        if (progress != before || sim_drifts(s))
            return rest(i, runs, n, awaited, quiet_events(i));
        i->since = steps;
        i->rehearsed = 0;
        i->mark = i->rests = i->span = 0;
    }
    if (watch_is_over(i, steps)) {
        i->misses += i->misses < MISSES_MAX;
        return rest(i, runs, n, awaited, watch);
    }
    struct next_event next = sim_next_event(s);
    if (!next.rests)
        return false;
    if (only_loops_are_left(i, runs, n, how, awaited)) {
        i->loops = runs[0]->room->loops;
        for (uint32_t k = 0; k < n; k++)
            end_after(runs[k], 0);
        return true;
    }
    if (how == IDLE_ENDS && sim_horizon(s) != NS_NEVER)
        return false;
    uint64_t moment = hash_step(next.what, (uint64_t)(next.at - sim_now(s))) | 1;
    if (moment == i->mark) {
        bool changed = false;
        uint64_t events = steps - i->marked;
        if (query_progress(s) + 1 != i->progress)
            return rest(i, runs, n, awaited, 1);
        const uint64_t skipped = sim_skipped(s);
        uint64_t left = try_rounds(runs, n, events, how, awaited, &changed);
        if (left > 0) {
            const bool has_paid = left + (sim_skipped(s) - skipped) / events > WORTHWHILE_ROUNDS;
            i->in_vain = has_paid ? 0 : i->in_vain + (i->in_vain < IN_VAIN_MAX);
            i->misses = 0;
            left += i->in_vain > IN_VAIN_FREE ? (uint64_t)WORTHWHILE_ROUNDS << (i->in_vain - IN_VAIN_FREE) : 0;
            return rest(i, runs, n, awaited, (left < watch ? left : watch) * events) || changed;
        }
        i->rehearsed += events;
    }
    if (++i->rests > i->span) {
        i->mark = moment;
        i->marked = steps;
        i->rests = 0;
        i->span = 2 * i->span + 2;
    }
    return false;
}

/* Most events are followed by another at the same instant, where no round begins. */
bool idle_look(struct idler *i, struct run *const *runs, uint32_t n, enum idling how, struct awaited awaited)
{
    const struct sim *s = runs[0]->sim;
    if (plan_is_opaque(&runs[0]->model)) {
        i->from = UINT64_MAX;
        return false;
    }
    if ((runs[0]->model.tied_rules | runs[0]->model.tied_lines.n) != 0 &&
        sim_now(s) <= runs[0]->model.tied_end) /* that moment must not be skipped */
        return false;
    if (i->since != 0 && !watch_is_over(i, sim_steps(s)) && sim_next_at(s) == sim_now(s))
        return false;
    return look(i, runs, n, how, awaited);
}
