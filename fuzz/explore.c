/* SPDX-License-Identifier: MIT
 *
 * explore.c - see explore.h.
 *
 *  1. One level for each fault that is left: a level walks along its run, event by event. Before each event it keeps a
 *     snapshot; it plays the event calmly to see its points; then, for each point and offer, goes back, plays the event
 *     with that fault, and lets the next level walk on. At last it goes back and plays the event calmly for good. So
 *     there is one snapshot for each level, however long a run is.
 *  2. Several faults within one event: an alternative with a fault at point i has, in its turn, alternatives behind i.
 *  3. With no fault left, nothing can branch, and a state is looked up only now and then: after 1, 2, 3, 4, 6, 8, 12 ..
 *     events. What is not looked up costs a longer walk, never a wrong answer.
 *  4. Twins are sorted only where one fault is left at most. Of two at one event the menu says which strikes first, and
 *     with the names swapped it may say so the other way round.
 *  5. What is judged at a run's end is judged once for all that lead to a known state, by whoever was there first.
 *     Only who comes round to a state of its own has nobody before it: such a run goes on to its end.
 */
#include "fuzz/explore.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/alike.h"
#include "fuzz/interrupt.h"
#include "fuzz/scout.h"
#include "scenarios/language/arena.h"

#define EVENT_POINTS_MAX 256 /* of one event */
#define TICK_STEPS (UINT64_C(1) << 18)
#define SCOUT_STEPS 8192 /* a bound that takes fewer events is not worth a fork */
#define RECENT 4096
#define STRIDE 4096 /* the most events between two looks for a signal */

struct level {
    void *copy;
    size_t size;
};

/* A state that the schedule under way has been in, and its subtree is not done. */
struct trod {
    uint64_t digest;
    ns at;
    uint32_t left;
    bool cut; /* the horizon cut something that follows: so it did before it */
};

struct explorer {
    struct space *sp;
    const struct explore_options *o;
    struct explored *out;
    struct run *run;
    struct visited visited;
    struct alike *twins; /* NULL: nodes are themselves */
    uint64_t twice;      /* states that are in visited under two digests */
    struct level level[EXPLORE_FAULTS_MAX + 1];
    uint32_t bound;
    bool over;
    /* of the schedule under way */
    struct trod *path;
    uint32_t path_n, path_max;
    struct schedule schedule; /* in the order in which they strike */
    /* of the event under way */
    uint32_t n_points;
    struct choice_point points[EVENT_POINTS_MAX];
    uint64_t next_tick;
    struct scouts scouts;
    uint64_t scouts_from; /* they start after so many events */
    struct tail tail;
    bool quick_tails;        /* see may_hurry() */
    uint16_t recent[RECENT]; /* some bits of the latest digests */
};

static void stop(struct explorer *x, enum explore_end end)
{
    if (!x->over)
        x->out->end = end;
    x->over = true;
}

/* --- one event -------------------------------------------------------------------------------------- */

static uint32_t choose(void *context, const struct choice_point *p, uint32_t *faults)
{
    struct explorer *x = context;
    uint32_t n = 0;
    if (x->n_points == EVENT_POINTS_MAX)
        stop(x, EXPLORE_MEMORY);
    else
        x->points[x->n_points++] = *p;
    for (uint32_t i = 0; i < x->schedule.n && n < STRIKES_MAX; i++)
        if (x->schedule.row[i].address == p->address)
            faults[n++] = x->schedule.row[i].fault;
    return n;
}

/* Something that follows all of the path was not played. */
static void cut_path(struct explorer *x)
{
    for (uint32_t i = x->path_n; i > 0 && !x->path[i - 1].cut; i--) {
        struct trod *t = &x->path[i - 1];
        t->cut = true;
        if (!visited_cut(&x->visited, t->digest, t->left, t->at))
            stop(x, EXPLORE_MEMORY);
    }
}

/* What broke by now, if it is looked for. */
static bool broken(struct explorer *x, struct culprit *out, ns *at)
{
    const struct violation *v;
    uint32_t n = run_broken(x->run, &v);
    ASSERT(!(x->o->wanted & RULES_ON_REQUEST & ~(uint64_t)x->sp->c.signs)); /* or nobody would tell: run_new_brief() */
    for (uint32_t i = 0; i < n; i++) {
        if (!(x->o->wanted >> v[i].invariant & 1) || space_cut_short(x->sp, x->run, &v[i]))
            continue;
        *out = (struct culprit){v[i].invariant, v[i].node};
        *at = v[i].at;
        return true;
    }
    uint32_t first;
    if (x->o->wanted & ALWAYS_WANTED && x->sp->c.n_expectations > 0 && run_missed(x->run, &first) > 0) {
        *out = (struct culprit){RULES + first, NONE16};
        *at = sim_now(x->run->sim);
        return true;
    }
    return false;
}

static void note_broken(struct explorer *x, struct culprit c, ns at)
{
    struct explored *out = x->out;
    out->broke |= c.invariant < RULES ? UINT64_C(1) << c.invariant : ALWAYS_WANTED;
    if (out->found)
        return;
    out->found = true;
    out->culprit = c;
    out->at = at;
    out->schedule.n = 0;
    for (uint32_t i = 0; i < x->schedule.n; i++)
        (void)schedule_add(&out->schedule, x->schedule.row[i].address, x->schedule.row[i].fault, i);
    if (!x->o->go_on)
        stop(x, EXPLORE_FOUND);
}

static void end_schedule(struct explorer *x, uint64_t steps)
{
    x->out->schedules++;
    x->out->per_bound[x->schedule.n]++;
    x->out->whole += steps;
}

static void count_end(struct explorer *x, enum run_end end, uint64_t steps)
{
    end_schedule(x, steps);
    bool own = end == END_STEPS && x->sp->own_steps; /* the search's own bound, as the horizon is */
    if (own || end == END_HORIZON)
        x->out->capped++;
    else if (end != END_IDLE)
        x->out->broken_off++;
    if (end == END_STEPS || end == END_HORIZON)
        cut_path(x);
}

enum stepped { STEP_ON, STEP_ENDED, STEP_BROKE };

/* The run is over: what only its end shows. */
static enum stepped finish(struct explorer *x)
{
    struct culprit c;
    ns at;
    count_end(x, x->run->end, sim_steps(x->run->sim));
    if (x->run->end != END_IDLE && x->run->end != END_HORIZON)
        return STEP_ENDED;
    query_end(x->run->sim, x->run->end == END_IDLE);
    if (!broken(x, &c, &at))
        return STEP_ENDED;
    note_broken(x, c, at);
    return STEP_BROKE;
}

static void count_step(struct explorer *x)
{
    struct explored *out = x->out;
    out->steps++;
    if (x->o->steps > 0 && out->steps >= x->o->steps)
        stop(x, EXPLORE_STEPS);
    if (interrupted())
        stop(x, EXPLORE_STOPPED);
    if (out->steps < x->next_tick || x->scouts.mine > 0)
        return;
    x->next_tick = out->steps + TICK_STEPS;
    uint64_t calm = x->sp->calm_steps + 1, at = sim_steps(x->run->sim);
    uint32_t thousandths = (uint32_t)(at < calm ? at * 1000 / calm : 999);
    if (x->o->tick != NULL && !x->o->tick(x->o->context, x->bound, thousandths, out->steps))
        stop(x, EXPLORE_STOPPED);
}

/* What broke is not found if the run fails at that very instant: see player.h. */
static bool fails_at_once(struct explorer *x)
{
    uint32_t n_points = x->n_points;
    ns now = sim_now(x->run->sim);
    bool more = true;
    while (more && sim_next_at(x->run->sim) <= now)
        more = run_step(x->run);
    x->n_points = n_points;
    return !more && (x->run->end == END_FAILED || x->run->end == END_FULL);
}

/* Judges the event just played. more: the run goes on. If the run ends or something breaks, that is noted. */
static enum stepped judge_event(struct explorer *x, bool more)
{
    struct culprit c;
    ns at;
    count_step(x);
    if (broken(x, &c, &at)) {
        end_schedule(x, sim_steps(x->run->sim));
        if (fails_at_once(x))
            x->out->masked = true;
        else
            note_broken(x, c, at);
        return STEP_BROKE;
    }
    return more ? STEP_ON : finish(x);
}

/* Plays an event, but does not count or judge it. False: the run is over. */
static bool advance(struct explorer *x)
{
    x->n_points = 0;
    return run_step(x->run);
}

static enum stepped play_event(struct explorer *x) { return judge_event(x, advance(x)); }

/* --- states -------------------------------------------------------------------------------------------- */

static void tread(struct explorer *x, uint64_t digest, uint32_t left, ns at)
{
    if (!LIST_ROOM(x->path, x->path_n, x->path_max)) {
        stop(x, EXPLORE_NO_MEMORY);
        return;
    }
    x->path[x->path_n++] = (struct trod){digest, at, left, false};
}

static bool trod_since(const struct explorer *x, uint32_t from, uint64_t digest)
{
    for (uint32_t i = from; i < x->path_n; i++)
        if (x->path[i].digest == digest)
            return true;
    return false;
}

static void play_out(struct explorer *x)
{
    while (!x->over && play_event(x) == STEP_ON)
        ;
}

static bool has_twins(const struct explorer *x) { return x->twins != NULL && alike_groups(x->twins) > 0; }

/* See 4. */
static uint64_t digest_of(struct explorer *x, uint32_t left)
{
    return has_twins(x) && left <= 1 ? alike_digest(x->twins, x->run->sim, NULL) : sim_state_digest(x->run->sim);
}

/* A state that is gone into with more faults left is gone into with one, too. plain: its digest, with nodes themselves;
 * row: it has a row of its own since now. */
static void tread_sorted(struct explorer *x, uint64_t plain, bool row)
{
    uint64_t digest = alike_digest(x->twins, x->run->sim, NULL);
    x->twice += row && digest != plain;
    switch (visited_add(&x->visited, digest, 1, sim_now(x->run->sim))) {
    case SEEN_NEW: tread(x, digest, 1, sim_now(x->run->sim)); break;
    case SEEN_BEFORE_CUT:
    case SEEN_BEFORE: break;
    case SEEN_NO_ROOM: stop(x, EXPLORE_MEMORY); break;
    }
}

enum looked { LOOK_NEW, LOOK_KNOWN, LOOK_CIRCLE /* see 5 */ };

/* Whether a state was gone into with as many faults left. from: where in the path the walk under way began. */
static enum looked look_up(struct explorer *x, const struct sighting *state, uint32_t left, uint32_t from)
{
    uint64_t rows = x->visited.n;
    switch (visited_add(&x->visited, state->digest, left, state->at)) {
    case SEEN_NEW:
        tread(x, state->digest, left, state->at);
        if (left > 1 && has_twins(x))
            tread_sorted(x, state->digest, x->visited.n > rows);
        return LOOK_NEW;
    case SEEN_BEFORE_CUT: cut_path(x); break;
    case SEEN_BEFORE: break;
    case SEEN_NO_ROOM: stop(x, EXPLORE_MEMORY); return LOOK_KNOWN;
    }
    if (trod_since(x, from, state->digest))
        return LOOK_CIRCLE;
    end_schedule(x, state->steps);
    return LOOK_KNOWN;
}

static struct sighting sight(struct explorer *x, uint32_t left, uint64_t played)
{
    return (struct sighting){digest_of(x, left), sim_now(x->run->sim), sim_steps(x->run->sim), (uint32_t)played,
                             NONE32};
}

/* True: the schedule is done with. */
static bool known(struct explorer *x, uint32_t left, uint32_t from)
{
    if (x->o->plain)
        return false;
    struct sighting state = sight(x, left, 0);
    enum looked looked = look_up(x, &state, left, from);
    if (looked == LOOK_CIRCLE)
        play_out(x);
    return looked != LOOK_NEW;
}

static bool keep(struct explorer *x, struct level *l)
{
    size_t size = run_copy_size(x->run);
    if (size > l->size) {
        void *grown = realloc(l->copy, 2 * size);
        if (grown == NULL) {
            stop(x, EXPLORE_NO_MEMORY);
            return false;
        }
        l->copy = grown;
        l->size = 2 * size;
    }
    run_copy(x->run, l->copy);
    return true;
}

/* --- tails: no fault is left ------------------------------------------------------------------------------- */

struct progress {
    uint32_t from;   /* where the tail begins in the path */
    uint64_t played; /* events */
    uint64_t look;   /* the next state is looked up after so many; UINT64_MAX: none is */
};

/* See 3. True: the tail goes on. */
static bool pass_state(struct explorer *x, struct progress *p, const struct sighting *state)
{
    enum looked looked = look_up(x, state, 0, p->from);
    uint64_t since = p->look - 1;
    p->look = looked == LOOK_CIRCLE ? UINT64_MAX : p->look + (since < 4 ? 1 : since / 2);
    return looked != LOOK_KNOWN;
}

/* A search that is stopped in the event of the last fault does not look at the state after it. */
static bool looks_now(const struct explorer *x, const struct progress *p)
{
    return p->played == p->look && !x->o->plain && !(x->over && p->played == 1);
}

static void report(struct explorer *x, const struct progress *p, const struct sighting *s)
{
    if (x->scouts.mine > 0 && !x->over && x->tail.n < SIGHTINGS_MAX && p->played <= UINT32_MAX)
        x->tail.row[x->tail.n++] = *s;
}

/* A tail needs no decision points, except to reach `limit labels`. Where that limit is within reach, every tail counts
 * them, and in one process: the labels of earlier runs take up room too. */
static bool may_hurry(const struct explorer *x)
{
    const struct sim_plan *plan = &x->sp->c.sim;
    return !x->o->plain && plan->limits.labels >= 4096 && plan->limits.labels / 128 >= plan->n_threads;
}

static void watch_points(struct explorer *x, bool on)
{
    if (!x->quick_tails)
        return;
    sim_choose(x->run->sim, on ? choose : NULL, x);
    sim_deviate(x->run->sim, NULL, 0);
}

/* Only a guess. */
static bool seems_new(struct explorer *x, uint64_t digest)
{
    uint16_t *slot = &x->recent[digest % RECENT], before = *slot;
    *slot = (uint16_t)(digest >> 48);
    return *slot != before;
}

/* As advance(), but first it plays and counts the events after which there is nothing to do. */
static bool advance_far(struct explorer *x, struct progress *p)
{
    uint64_t most = p->look - p->played < STRIDE ? p->look - p->played : STRIDE;
    bool more;
    if (most < 2 || !x->quick_tails || (x->o->steps > 0 && x->out->steps + most > x->o->steps))
        return advance(x);
    uint64_t passed = run_steps(x->run, most, &more);
    x->out->steps += passed;
    p->played += passed;
    return more;
}

/* The row of a new state is rarely in the cache. So the next event is played while that row is fetched. */
static void walk_out(struct explorer *x, struct progress *p)
{
    bool ahead = true, more = advance(x);
    watch_points(x, false);
    do {
        enum stepped stepped = judge_event(x, ahead ? more : advance_far(x, p));
        ahead = false;
        p->played++;
        if (stepped == STEP_ENDED)
            report(x, p, &(struct sighting){0, 0, sim_steps(x->run->sim), (uint32_t)p->played, x->run->end});
        if (stepped != STEP_ON)
            break;
        if (!looks_now(x, p))
            continue;
        struct sighting state = sight(x, 0, p->played);
        visited_expect(&x->visited, state.digest);
        report(x, p, &state);
        ahead = x->quick_tails && seems_new(x, state.digest);
        more = ahead && advance(x);
        if (!pass_state(x, p, &state))
            break;
    } while (!x->over);
    watch_points(x, true);
}

/* Does what walk_out() would, from a scout's report. False: the report ends too early. */
static bool follow(struct explorer *x, struct progress *p)
{
    const struct sighting *s = x->tail.row, *end = s + x->tail.n;
    for (uint64_t i = 0; i < x->tail.n; i++)
        visited_expect(&x->visited, s[i].digest);
    for (; s < end && s->played <= p->look; s++) {
        for (; p->played < s->played; p->played++) {
            if (x->over)
                return true;
            count_step(x);
        }
        if (s->end != NONE32) {
            count_end(x, (enum run_end)s->end, s->steps);
            return true;
        }
        if (looks_now(x, p) && !pass_state(x, p, s))
            return true;
    }
    return x->over;
}

/* Each process may take an equal part of the memory. The search goes on alone before it needs more: a table takes three
 * times its size while it grows. */
static void manage_scouts(struct explorer *x)
{
    uint32_t shares = x->o->workers < SHARES_MAX ? x->o->workers : SHARES_MAX;
    if (shares < 2 || !x->quick_tails)
        return;
    if (3 * visited_bytes(&x->visited) * shares > x->o->memory) {
        scouts_end(&x->scouts);
    } else if (x->out->steps >= x->scouts_from) {
        x->scouts_from = UINT64_MAX;
        scouts_start(&x->scouts, shares);
    }
}

/* The schedule's last fault is this offer, in the event after l->copy. Two neighbours on the menu are mostly one fault
 * with two lengths. Their tails often meet in the same states, so they belong to one share. */
static void play_tail(struct explorer *x, const struct level *l, uint32_t offer)
{
    struct progress p = {x->path_n, 0, 1};
    uint32_t share = x->scouts.shares > 0 ? offer / 2 % x->scouts.shares : 0;
    x->tail.n = 0;
    if (share != x->scouts.mine) {
        if (x->scouts.mine > 0)
            return;
        scout_hear(&x->scouts, share, &x->tail);
    }
    if (follow(x, &p)) {
        x->out->scouted += p.played;
    } else {
        run_back(x->run, l->copy);
        for (uint64_t i = 0; i < p.played; i++)
            (void)advance(x);
        walk_out(x, &p);
    }
    if (x->scouts.mine > 0)
        scout_tell(&x->scouts, &x->tail);
    x->path_n = p.from;
}

/* --- alternatives ------------------------------------------------------------------------------------------ */

static void walk(struct explorer *x, uint32_t left, uint32_t from);

/* The points of an event, as one of its ways of going showed them. */
struct points {
    uint32_t n;
    struct choice_point row[EVENT_POINTS_MAX];
};

/* Where in an event to go on trying: behind what is there. */
struct place {
    uint32_t event; /* of its walk; NONE32: that of the fault before, which is tried when the walk is over */
    uint32_t point, offer;
    bool struck; /* a fault of the schedule strikes after a record of this event: the last such, */
    uint32_t struck_point, struck_offer;
};

/* What strikes after some record of an event strikes when it is over, in the order of the records: at a second record
 * it does what it does at the first, unless it is to come behind another that stands behind it on the menu. */
static bool worth_trying(const struct explorer *x, const struct points *points, const struct place *place, uint32_t i,
                         uint32_t offer)
{
    uint32_t before = i;
    if (x->o->offers != NULL && !(x->o->offers[offer / 64] >> offer % 64 & 1))
        return false;
    if (!space_offers(x->sp, &points->row[i], offer))
        return false;
    if (x->o->plain || points->row[i].kind != CHOICE_AFTER || (place->struck && place->struck_point == i))
        return true;
    while (before > 0 && points->row[before - 1].kind != CHOICE_AFTER)
        before--;
    return before == 0 || (place->struck && place->struck_point == before - 1 && offer <= place->struck_offer);
}

static struct place place_behind(const struct place *place, const struct points *points, uint32_t i, uint32_t offer)
{
    struct place next = *place;
    next.event = NONE32;
    next.point = i;
    next.offer = offer + 1;
    if (points->row[i].kind == CHOICE_AFTER) {
        next.struck = true;
        next.struck_point = i;
        next.struck_offer = offer;
    }
    return next;
}

/* Plays the event after l->copy with the schedule's faults, and walks on. False: no more faults fit in that event. */
static bool branch(struct explorer *x, const struct level *l, uint32_t left, struct points *points)
{
    uint32_t from = x->path_n;
    run_back(x->run, l->copy);
    if (play_event(x) != STEP_ON || x->over)
        return false;
    points->n = x->n_points;
    memcpy(points->row, x->points, x->n_points * sizeof points->row[0]);
    if (!known(x, left, from))
        walk(x, left, from);
    x->path_n = from;
    return !x->over;
}

/* The world stands before an event, and l->copy is it. The schedule has faults in that event up to a place; tries one
 * more behind. */
static void try_behind(struct explorer *x, struct level *l, uint32_t left, const struct points *points,
                       const struct place *place)
{
    struct points *again = malloc(sizeof *again);
    if (again == NULL) {
        stop(x, EXPLORE_NO_MEMORY);
        return;
    }
    for (uint32_t i = place->point; i < points->n; i++) {
        for (uint32_t k = i == place->point ? place->offer : 0; k < x->sp->n_offers && !x->over; k++) {
            if (!worth_trying(x, points, place, i, k))
                continue;
            x->tail.order[x->schedule.n] = ((uint64_t)place->event * EVENT_POINTS_MAX + i) * OFFERS_MAX + k;
            x->schedule.row[x->schedule.n++] = (struct step){points->row[i].address, x->sp->own + k, 0};
            if (left == 1) {
                play_tail(x, l, k);
            } else if (branch(x, l, left - 1, again)) {
                struct place next = place_behind(place, points, i, k);
                try_behind(x, l, left - 1, again, &next);
            }
            x->schedule.n--;
        }
    }
    free(again);
}

/* Walks along a run with so many faults left, and off it at each of its points. from: its beginning in the path. */
static void walk(struct explorer *x, uint32_t left, uint32_t from)
{
    struct level *l = &x->level[left];
    if (left == 0) {
        walk_out(x, &(struct progress){from, 1, 2}); /* as after the event of a last fault */
        return;
    }
    struct points *points = malloc(sizeof *points);
    if (points == NULL)
        stop(x, EXPLORE_NO_MEMORY);
    for (uint32_t event = 0; !x->over && keep(x, l); event++) {
        manage_scouts(x);
        bool more = play_event(x) == STEP_ON;
        points->n = x->n_points;
        memcpy(points->row, x->points, x->n_points * sizeof points->row[0]);
        if (points->n > 0 && !x->over) {
            try_behind(x, l, left, points, &(struct place){.event = event});
            if (!more || x->over)
                break;
            run_back(x->run, l->copy);
            (void)advance(x);
        }
        if (!more || known(x, left, from))
            break;
    }
    free(points);
}

/* --- nodes that are alike ------------------------------------------------------------------------------------ */

static void note_twins(struct explored *out, const struct alike *t)
{
    for (uint32_t g = 0; g < alike_groups(t); g++) {
        struct alike_group group = alike_group(t, g);
        if (out->n_twins + 1 + group.n > EXPLORE_TWINS_MAX)
            return;
        if (g > 0)
            out->twins[out->n_twins++] = NONE16;
        for (uint32_t i = 0; i < group.n; i++)
            out->twins[out->n_twins++] = group.process[i];
    }
}

/* False: no memory. */
static bool find_twins(struct explorer *x)
{
    if (x->o->plain || x->o->no_twins || x->o->offers != NULL)
        return true;
    x->twins = alike_new(x->sp, x->run->sim);
    if (x->twins != NULL)
        note_twins(x->out, x->twins);
    return x->twins != NULL;
}

/* --- bound after bound --------------------------------------------------------------------------------------- */

void explore(struct space *sp, const struct explore_options *o, struct explored *out)
{
    struct explorer *x = calloc(1, sizeof *x);
    memset(out, 0, sizeof *out);
    out->end = EXPLORE_NO_MEMORY;
    out->proved = NONE32;
    if (x == NULL)
        return;
    *x = (struct explorer){.sp = sp, .o = o, .out = out, .next_tick = TICK_STEPS};
    x->quick_tails = may_hurry(x);
    x->run = run_new_brief(&sp->c);
    bool good = x->run != NULL && visited_begin(&x->visited, o->memory) && find_twins(x);
    if (good)
        out->end = EXPLORE_COMPLETE;
    ASSERT(o->faults <= EXPLORE_FAULTS_MAX);
    uint32_t most = o->faults < sp->at_most ? o->faults : sp->at_most;
    for (uint32_t bound = 0; good && bound <= most && !x->over; bound++) {
        const struct run_options options = {.choose = choose, .context = x};
        out->bound = x->bound = bound;
        x->schedule.n = x->path_n = 0;
        memset(out->per_bound, 0, sizeof out->per_bound);
        run_begin(x->run, &options);
        x->scouts_from = out->steps + SCOUT_STEPS;
        walk(x, bound, 0);
        scouts_end(&x->scouts);
        if (out->found)
            stop(x, EXPLORE_FOUND);
        else if (!x->over && out->broken_off == 0) /* what was broken off may break it further on */
            out->proved = bound < most ? bound : o->faults;
    }
    if (good && out->end == EXPLORE_COMPLETE && out->broken_off > 0)
        out->end = EXPLORE_LIMITS;
    out->states = x->visited.n - x->twice;
    out->bytes = visited_bytes(&x->visited);
    visited_end(&x->visited);
    alike_free(x->twins);
    free(x->path);
    for (uint32_t i = 0; i <= EXPLORE_FAULTS_MAX; i++)
        free(x->level[i].copy);
    run_free(x->run);
    free(x);
}
