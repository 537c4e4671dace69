/* SPDX-License-Identifier: MIT
 *
 * mix.c - see mix.h: what a case offers to its mixes, and how a mix is drawn from that.
 */
#include "fuzz/schedules/mix.h"

#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/sample.h"
#include "sim/interpolate.h"

#define KINDS_MAX 3
#define FAILOVER_ONE_IN 4
#define SHORT_ONE_IN 4
#define SLOW_NETWORK_ONE_IN 4
#define LATE_MESSAGES (SCHEDULE_MAX / 2)
#define ALL_KINDS_ONE_IN 8 /* the other mixes have only the kinds with KIND_COMMON */

enum { FIRST_MESSAGE_TYPE = POINT_TYPES / 2, RANGE_TYPE = POINT_TYPES - 1 };
static_assert(2 * VERBS <= FIRST_MESSAGE_TYPE, "each verb has a type before it, and one after it");

/* --- points ------------------------------------------------------------------------------------------- */

/* In a file with very many names, two kinds of message may share a type. That only changes how often they are hit. */
uint32_t type_of_point(const struct choice_point *p)
{
    if (p->kind == CHOICE_MESSAGE || p->kind == CHOICE_FAILURE)
        return FIRST_MESSAGE_TYPE + p->what % (uint32_t)(RANGE_TYPE - FIRST_MESSAGE_TYPE);
    if (p->kind == CHOICE_RANGE)
        return RANGE_TYPE;
    return p->kind == CHOICE_BEFORE ? p->what : (uint32_t)VERBS + p->what;
}

/* --- what a case offers ----------------------------------------------------------------------------------- */

static void add_timer(struct mixer *x, ns duration)
{
    if (duration <= space_exchange(x->sp))
        add_duration(x->short_time, &x->n_short, MIX_TIMERS, duration);
    else if (duration <= x->sp->longest)
        add_duration(x->timer, &x->n_timers, MIX_TIMERS, duration);
}

/* Leases come first, because only the first few timers have room. */
static void collect_timers(struct mixer *x)
{
    const struct model_plan *p = &x->sp->c.model;
    for (uint32_t i = 0; i < n_declared_leases(p); i++)
        if (i + 1 != p->leadership) /* the lease of `lead` is only a placeholder */
            add_timer(x, declared_lease(p, i));
    for (uint32_t i = 0; i < p->sim->n_ranges; i++)
        if (p->sim->ranges[i].is_random)
            add_timer(x, p->sim->ranges[i].most);
    for (uint32_t i = 0; i < p->n_code; i++)
        add_timer(x, p->code[i].duration);
    for (uint32_t i = 0; i < p->n_exprs; i++)
        if (p->exprs[i].code == EX_CONST && p->exprs[i].tag == TAG_NS)
            add_timer(x, p->exprs[i].imm);
    if (x->n_timers == 0)
        x->timer[x->n_timers++] = REQUEST_TIMEOUT_NS;
}

/* Tables, replicas and requests with a time stamp use the wall clock without any step that names it. */
static bool wall_clock_is_read(const struct model_plan *p)
{
    if ((p->sim->clocks_are_read | p->sim->clocks_are_sent) >> CLOCK_WALL & 1 || p->n_tables > 0 || p->n_replicas > 0)
        return true;
    for (uint32_t i = 0; i < p->n_locks + p->n_jobs; i++)
        if (i + 1 != p->leadership && (lease_clock(p, i) == CLOCK_WALL || judging_clock(p, i) == CLOCK_WALL))
            return true;
    return false;
}

/* The time of a deadline begins again when a fault ends. */
static ns last_end_for_deadlines(const struct space *sp)
{
    const ns end = sp->has_brief_samples ? sp->brief_end.horizon : sp->c.sim.horizon;
    ns longest = 0;
    for (uint32_t i = 0; i < sp->c.model.n_own_lines; i++)
        if (sp->c.model.own_lines[i].within > longest && sp->c.model.own_lines[i].within < end)
            longest = sp->c.model.own_lines[i].within;
    return longest == 0 || end == NS_NEVER ? NS_NEVER : end - longest;
}

/* The player has the points of the fault-free run. If there are too many such events, each is as likely to be kept. */
static void collect_wakeups(struct mixer *x, struct player *p)
{
    struct sim *sim = p->run->sim;
    uint32_t point = 0, seen = 0;
    run_begin(p->run, &(struct run_options){0});
    while (run_step(p->run) && sim_next_at(sim) <= x->sp->calm_end) {
        const struct wakeup next = {sim_next_at(sim), sim_next_process(sim)};
        while (point < p->n_points && p->points[point].at < next.at)
            point++;
        if (next.at == sim_now(sim) || next.at - sim_now(sim) > space_exchange(x->sp) || next.process == NONE16 ||
            (point < p->n_points && p->points[point].at == next.at))
            continue;
        seen++;
        const uint32_t place = x->n_wakeups < MIX_WAKEUPS ? x->n_wakeups++ : sample_below(sample_hash(seen, 0), seen);
        if (place < MIX_WAKEUPS)
            x->wakeup[place] = next;
    }
}

bool mixer_open(struct mixer *x, struct player *p)
{
    const bool noted = p->note_points;
    *x = (struct mixer){.sp = p->sp, .kinds = p->sp->kinds, .calm_from = last_end_for_deadlines(p->sp)};
    if (!wall_clock_is_read(&p->sp->c.model) && (x->kinds & ~kinds_with(KIND_STEPS_WALL)) != 0)
        x->kinds &= ~kinds_with(KIND_STEPS_WALL);
    collect_timers(x);
    p->note_points = true;
    p->is_brief = p->sp->has_brief_samples; /* as most samples are. Later points would thin out their faults */
    const bool played = player_play(p, NULL) || p->n_points == POINTS_MAX; /* the first points give good weights */
    p->is_brief = false;
    p->note_points = noted;
    for (uint32_t i = 0; i < p->n_points; i++) {
        const struct choice_point *point = &p->points[i].p;
        x->of_class[class_of_point(point)]++;
        if (x->of_type[type_of_point(point)]++ == 0)
            x->types[class_of_point(point)]++;
    }
    if (played && x->n_short > 0 && !plan_is_opaque(&p->sp->c.model))
        collect_wakeups(x, p);
    return played;
}

kind_set mixer_useful(const struct mixer *x, kind_set kinds)
{
    const kind_set useful = kinds & x->kinds;
    return useful == 0 ? x->kinds : useful;
}

/* --- one mix ------------------------------------------------------------------------------------------------ */

static uint32_t draw_below(uint64_t *h, uint32_t n)
{
    *h = sample_hash(*h, 1);
    return sample_below(*h, n);
}

/* Draws a type of point that the fault-free run has. */
static uint16_t draw_type(const struct mixer *x, uint64_t *h, enum point_class class)
{
    uint32_t pick = draw_below(h, x->types[class]);
    uint16_t type = class == POINT_OF_MESSAGE ? FIRST_MESSAGE_TYPE : 0;
    while (x->of_type[type] == 0 || pick-- > 0)
        type++;
    return type;
}

/* The longest of three draws. Short timers are mostly polls and requests, and a failover waits for the long ones. */
static ns draw_timer(const struct mixer *x, uint64_t *h)
{
    ns longest = 0;
    for (int i = 0; i < 3; i++) {
        const ns timer = x->timer[draw_below(h, x->n_timers)];
        if (timer > longest)
            longest = timer;
    }
    return longest;
}

/* A crash matters by what the node forgets, so most are short. The other faults matter if they outlast a timer. */
static ns draw_scale(const struct mixer *x, uint64_t *h, uint32_t kind)
{
    static const uint8_t tenths_of_crash[] = {1, 1, 10, 30}, tenths[] = {1, 10, 10, 30, 30};
    const ns timer = draw_timer(x, h);
    if (fault_table[kind].symptom == SYMPTOM_CRASH)
        return timer / 10 * tenths_of_crash[draw_below(h, sizeof tenths_of_crash)];
    return timer / 10 * tenths[draw_below(h, sizeof tenths)];
}

static struct mix_part draw_part(const struct mixer *x, uint64_t *h, uint32_t kind)
{
    const enum point_class class = class_of_kind(kind);
    struct mix_part part = {.kind = (uint8_t)kind, .scale = draw_scale(x, h, kind)};
    part.count = (uint8_t)(1U << draw_below(h, 4));
    if (class == POINT_OF_MESSAGE) /* a fault of one message has less effect than other faults */
        part.count *= 2;
    part.hits_actor = draw_below(h, 2) == 0;
    if (x->types[class] > 0)
        part.spread = (uint8_t)draw_below(h, SPREADS);
    if (part.spread == SPREAD_ONE_TYPE && class == POINT_OF_FAILURE) /* their types lie among those of messages */
        part.spread = SPREAD_OVER_TYPES;
    if (part.spread == SPREAD_ONE_TYPE)
        part.type = draw_type(x, h, class);
    return part;
}

/* Nodes that talk to each other mostly fail among themselves. `may` lines say what matters to the user. */
static bool is_about_nodes(const struct space *sp) { return sp->c.model.n_sends > 0 && sp->c.n_mays == 0; }

/* A lock fails when two faults end together, or one outlasts a lease by a little. Only mutate.h aims at that, so files
 * without messages between nodes get the wide mix more often. */
uint32_t mix_draw_number(const struct mixer *x, uint64_t h)
{
    const uint32_t wide_one_in = x->sp->c.model.n_sends > 0 ? 8 : 2;
    if (draw_below(&h, wide_one_in) == 0)
        return WIDE_MIX;
    return 1 + draw_below(&h, UINT32_MAX);
}

ns mix_short_scale(const struct mixer *x, uint64_t h)
{
    static const uint8_t times[] = {1, 3, 10};
    ASSERT(x->n_short > 0);
    const ns duration = x->short_time[draw_below(&h, x->n_short)];
    return duration * times[draw_below(&h, sizeof times)];
}

/* A late message can stand in for a lost one, a cut or a pause, and it also changes who is first. So this mix has no
 * other fault. Its delays stay below a timer, because a message that comes after every timeout is only lost. */
static void slow_network(struct mix *mix, uint64_t h)
{
    const uint8_t spread = draw_below(&h, 2) == 0 ? SPREAD_OVER_POINTS : SPREAD_OVER_TYPES;
    mix->n = 1;
    mix->part[0] = (struct mix_part){
        .kind = FAULT_DELAY, .spread = spread, .count = LATE_MESSAGES, .scale = draw_timer(mix->mixer, &h)};
}

/* Under a limit of faults, the first few messages would get them all. */
static bool allows_slow_network(const struct space *sp)
{
    return sp->c.model.n_sends > 0 && sp->kinds >> FAULT_DELAY & 1 && sp->at_most >= LATE_MESSAGES / 2 &&
           (sp->c.at_most_of[FAULT_DELAY] == 0 || sp->c.at_most_of[FAULT_DELAY] >= LATE_MESSAGES / 2);
}

struct mix mix_of(const struct mixer *x, uint32_t number)
{
    ASSERT(number != WIDE_MIX);
    uint64_t h = number;
    struct mix mix = {.mixer = x};
    kind_set kinds = x->kinds & ~kinds_with(KIND_TIMING);
    if (is_about_nodes(x->sp) && draw_below(&h, ALL_KINDS_ONE_IN) != 0) {
        kind_set usual = kinds_with(KIND_COMMON);
        if (x->sp->c.sim.clocks_are_read >> CLOCK_WALL & 1)
            usual |= KIND_BIT(FAULT_WALL_JUMP);
        for (uint32_t i = 0; i < x->sp->c.n_also; i++)
            usual |= KIND_BIT(may_kind(x->sp->c.mays[i].kind));
        kinds &= usual;
        mix.spares_services = true;
    }
    for (uint32_t n = 1 + draw_below(&h, KINDS_MAX); mix.n < n && kinds != 0;) {
        h = sample_hash(h, 1);
        const uint32_t kind = sample_kind(h, kinds);
        kinds &= ~KIND_BIT(kind);
        mix.part[mix.n++] = draw_part(x, &h, kind);
    }
    if (allows_slow_network(x->sp) && sample_below(sample_hash(number, 52), SLOW_NETWORK_ONE_IN) == 0)
        slow_network(&mix, sample_hash(number, 53));
    if (x->n_short > 0 && sample_below(sample_hash(number, 50), SHORT_ONE_IN) == 0)
        for (uint32_t i = 0; i < mix.n; i++)
            mix.part[i].scale = mix_short_scale(x, sample_hash(number, 60 + i));
    for (kinds = x->kinds & kinds_with(KIND_TIMING); kinds != 0; kinds &= kinds - 1)
        mix.part[mix.n++] = (struct mix_part){.kind = (uint8_t)lowest_bit(kinds),
                                              .count = (uint8_t)(4U << draw_below(&h, 3))};
    mix.calm_from = draw_below(&h, 4) != 0 ? x->calm_from : NS_NEVER;
    mix.loses_node = x->sp->c.model.n_sends > 0 && (x->sp->c.model.leadership != 0 || x->calm_from != NS_NEVER) &&
                     draw_below(&h, FAILOVER_ONE_IN) == 0;
    mix.timer = draw_timer(x, &h);
    return mix;
}
