/* SPDX-License-Identifier: MIT
 *
 * ties.c - varies the order of simultaneous events. ties.h defines ties and lags, with an example.
 *
 *  1. During the first search, ties_note() records which program won a tie against which.
 *  2. explore_orders() goes through the permutations of those programs. Each permutation that reverses a new set of
 *     ties is searched in a copy of the space, in which later programs have greater lags.
 *  3. show_without_lags() turns a finding of that copy into a schedule of the original space.
 *
 * In a permutation, place[i] is the position of ties.client[i].
 */
#include "fuzz/exhaust/ties.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/order.h"
#include "model/program/access.h"
#include "model/program/summary.h"
#include "model/queries/query.h"
#include "sim/interpolate.h"

#define ORDERS_MAX 120 /* the factorial of TIED_MAX */
#define LATE_STEPS_MAX 4096
#define MOMENT_NS (NS_PER_MS / 10)
#define TRIED_TOGETHER (SCHEDULE_MAX / 2)

/* The lag for each position. Each exceeds what a request and its answer accumulate with the previous lag. */
static const ns lag_at[TIED_MAX] = {0, 1, 4, 13, 40};

/* --- finding ties ------------------------------------------------------------------------------------------------- */

/* Returns the client's index in t->client, and adds it if needed. Returns TIED_MAX if the list is full. */
static uint32_t place_of(struct ties *t, uint16_t client)
{
    uint32_t i = 0;
    while (i < t->n && t->client[i] != client)
        i++;
    if (i == t->n && i < TIED_MAX)
        t->client[t->n++] = client;
    return i;
}

/* Records a tie, and returns whether it matters. Ties between symmetric nodes do not. Ties between the threads of a
 * node count only for the first of its symmetric nodes. */
static bool add_tie(struct ties *t, const struct space *sp, uint16_t winner, uint16_t loser)
{
    const uint16_t a = process_of_client(&sp->c.model, winner), b = process_of_client(&sp->c.model, loser);
    if (winner == loser || (sp->role[a] == sp->role[b] && (a != b || a != sp->role[a])))
        return false;
    t->met++;
    const uint32_t i = place_of(t, winner), k = place_of(t, loser);
    if (i == TIED_MAX || k == TIED_MAX)
        t->left_out |= process_bit(a) | process_bit(b);
    else
        t->beats[i] |= (uint8_t)(1U << k);
    return true;
}

static bool draws(const struct space *sp, uint32_t client)
{
    return sp->c.model.n_drawers > 1 && client_can_be_late(sp, client) && client_draws(&sp->c.model, client);
}

struct ties *ties_begin(struct ties *t, const struct space *sp)
{
    const uint16_t n = (uint16_t)sp->c.model.n_clients;
    *t = (struct ties){.n = 0};
    if (!space_has_orders(sp))
        return NULL;
    for (uint16_t i = 0; i < n; i++)
        for (uint16_t k = draws(sp, i) ? i + 1 : n; k < n; k++)
            if (process_of_client(&sp->c.model, i) != process_of_client(&sp->c.model, k) && draws(sp, k))
                (void)add_tie(t, sp, i, k);
    return t;
}

/* Only the file's own rules look at variables, side effects and running nodes in the middle of a run. */
static bool rule_can_see(const struct space *sp, const struct instr *k)
{
    if (k->op == OP_LEAD || k->op == OP_RESIGN)
        return true;
    return sp->c.model.n_own_lines + sp->c.n_expectations > 0 &&
           (k->op == OP_EFFECT || k->op == OP_EXIT || k->op == OP_DECIDE ||
            (k->op == OP_SHARE && sp->c.model.n_visible > 0));
}

static void note_shared_read(void *shares, struct var_span read) { *(uint8_t *)shares |= read.shared; }

static uint8_t sharing_of(const struct model_plan *p, const struct instr *k)
{
    const struct var_span sets = step_sets(p, k);
    uint8_t shares = sets.shared && sets.n > 0 ? 2 : 0;
    step_reads(p, k, note_shared_read, &shares);
    return shares;
}

struct contender ties_next(const struct space *sp, struct sim *s)
{
    const struct model_plan *p = &sp->c.model;
    const struct next_threads next = sim_next_threads(s);
    const bool is_message = next.sender != NONE16;
    uint16_t client = next.runs == NONE16 ? NONE16 : p->actor_of[is_message ? next.sender : next.runs].client;
    const bool renews = client != NONE16 && is_message && p->clients[client].keeps_for != NONE16;
    if (renews)
        client = p->clients[client].keeps_for;
    struct contender c = {
        .client = NONE16, .receiver = NONE16, .at = sim_next_at(s), .steps = sim_steps(s), .is_seen = true};
    if (client == NONE16 || !client_can_be_late(sp, client) || (!is_message && query_step(s, client) == NONE32))
        return c;
    if (is_message) {
        c.receiver = p->sim->threads[next.runs].process;
        c.is_inner = renews || (query_step(s, client) != NONE32 && p->code[query_step(s, client)].origin != 0);
    } else {
        const struct instr *k = &p->code[query_step(s, client)];
        c.is_seen = rule_can_see(sp, k);
        c.shares = k->origin == 0 && p->sim->processes[process_of_client(p, client)].threads > 1 ? sharing_of(p, k) : 0;
    }
    c.client = c.is_seen || c.shares != 0 ? client : NONE16;
    return c;
}

/* A search backtracks. So a stored contender whose event count is not below next.steps is of another run, and is
 * dropped. */
void ties_note(struct ties *t, const struct space *sp, struct contender next)
{
    const struct model_plan *p = &sp->c.model;
    t->first.steps = next.steps <= t->first.steps ? 0 : t->first.steps;
    if (next.client == NONE16)
        return;
    while (t->n_contenders > 0 &&
           (t->contender[t->n_contenders - 1].at != next.at || t->contender[t->n_contenders - 1].steps >= next.steps))
        t->n_contenders--;
    bool is_known = false;
    for (const struct contender *c = t->contender; c < t->contender + t->n_contenders; c++) {
        if (c->receiver != next.receiver)
            continue;
        const uint16_t node = process_of_client(p, next.client);
        is_known |= c->client == next.client && c->is_seen == next.is_seen && c->shares == next.shares;
        if (next.receiver == NONE16 && process_of_client(p, c->client) == node) {
            if (c->client != next.client && c->shares != 0 && next.shares != 0 && (c->shares | next.shares) & 2)
                t->among_threads |= process_bit(node);
        } else if (c->is_seen && next.is_seen && add_tie(t, sp, c->client, next.client)) {
            t->first = t->first.steps == 0 ? next : t->first;
            const bool is_another = t->first.at != next.at || t->first.receiver != next.receiver;
            t->repeats |= is_another;
            t->repeats_outside |= is_another && !(t->first.is_inner && next.is_inner);
        }
    }
    if (!is_known && t->n_contenders < CONTENDERS_MAX)
        t->contender[t->n_contenders++] = next;
}

uint64_t ties_nodes(const struct ties *t, const struct space *sp)
{
    uint64_t nodes = t->left_out;
    for (uint32_t i = 0; i < t->n; i++)
        nodes |= process_bit(process_of_client(&sp->c.model, t->client[i]));
    return nodes;
}

static uint64_t sweep_bit(uint32_t fault, ns moment)
{
    return hash_mix(hash_step(fault, (uint64_t)(moment / MOMENT_NS))) % TIED_SWEEPS;
}

/* With lags the same event comes a little later, by less than MOMENT_NS: see needs_all_sweeps(). */
void ties_add_sweep(struct ties *t, uint32_t fault, ns moment)
{
    for (ns at = moment; at <= moment + MOMENT_NS; at += MOMENT_NS)
        t->sweeps[sweep_bit(fault, at) / 64] |= UINT64_C(1) << sweep_bit(fault, at) % 64;
}

bool ties_has_sweep(const struct ties *t, uint32_t fault, ns moment)
{
    return t->sweeps[sweep_bit(fault, moment) / 64] >> sweep_bit(fault, moment) % 64 & 1;
}

/* --- other orders ------------------------------------------------------------------------------------------------- */

/* The permutation with this number. The last number reverses the list. */
static void nth_order(uint32_t n, uint32_t number, uint8_t place[TIED_MAX])
{
    ASSERT(n <= TIED_MAX);
    for (uint32_t i = 0; i < n; number /= ++i) {
        place[i] = (uint8_t)(i - number % (i + 1));
        for (uint32_t k = 0; k < i; k++)
            place[k] = (uint8_t)(place[k] + (place[k] >= place[i]));
    }
}

/* A bit for each tie that was seen, if its winner loses in this order. 0: the order needs no search, because it changes
 * nothing, or because it swaps two programs that are alike. */
static uint32_t reversed_ties(const struct ties *t, const struct space *sp, const uint8_t *place)
{
    uint32_t reversed = 0;
    for (uint32_t i = 0; i < t->n; i++)
        for (uint32_t k = 0; k < t->n; k++) {
            if (place[i] > place[k] && t->client[i] < t->client[k] && clients_are_alike(sp, t->client[i], t->client[k]))
                return 0;
            reversed |= (uint32_t)(place[i] > place[k] && t->beats[i] >> k & 1) << (i * TIED_MAX + k);
        }
    return reversed;
}

/* A copy of a space in which the tied programs come in another order. */
struct reordered {
    struct space sp;
    ns *lags, *begins;
    struct client_plan *clients;
    bool starts_on_time; /* only messages lag, and starts do not */
};

/* Hands out the fixed draws of `random` as if the tied programs had been declared in the new order. */
static void give_draws(struct reordered *r, const struct space *sp, const struct ties *t, const uint8_t *place)
{
    const struct client_plan *written = sp->c.model.clients;
    uint32_t next = 0; /* the client whose draws are given out next */
    for (uint32_t at = 0; at < t->n; at++) {
        const uint16_t client = t->client[(const uint8_t *)memchr(place, (int)at, t->n) - place];
        if (!draws(sp, client))
            continue;
        uint32_t first = NONE32;
        for (uint32_t i = 0; i < t->n; i++)
            first = t->client[i] >= next && t->client[i] < first && draws(sp, t->client[i]) ? t->client[i] : first;
        r->clients[client].drawer = written[first].drawer;
        next = first + 1;
    }
}

/* The threads of a node start together, as late as the earliest of those that tie. */
static void reorder(struct reordered *r, const struct space *sp, const struct ties *t, const uint8_t *place)
{
    const struct model_plan *p = &sp->c.model;
    space_copy(&r->sp, sp, true);
    space_instrument(&r->sp, p->ran, p->differences, p->omission);
    memset(r->lags, 0, p->sim->n_threads * sizeof *r->lags);
    memcpy(r->clients, p->clients, p->n_clients * sizeof *r->clients);
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        r->begins[i] = written_start(p->sim, i);
    for (uint32_t i = 0; i < t->n; i++) {
        const struct client_plan *c = &p->clients[t->client[i]];
        const uint16_t process = process_of_client(p, t->client[i]);
        ns lag = r->lags[c->thread] = lag_at[place[i]];
        if (c->keeper != NONE16)
            r->lags[p->clients[c->keeper].thread] = lag;
        for (uint32_t k = 0; k < t->n; k++)
            lag = process_of_client(p, t->client[k]) == process && lag_at[place[k]] < lag ? lag_at[place[k]] : lag;
        r->begins[process] = written_start(p->sim, process) + (r->starts_on_time ? 0 : lag);
    }
    give_draws(r, sp, t, place);
    space_reorder(&r->sp, r->lags, r->begins, r->clients);
}

/* --- a finding without lags --------------------------------------------------------------------------------------- */

/* The messages and draws of a reordered run, as steps that give them the same times. */
struct late_steps {
    struct sim_observer observer;
    const struct player *player;
    uint32_t n;
    struct step step[LATE_STEPS_MAX];
};

static void ignore_fault(struct sim_observer *self, uint32_t fault) { (void)self, (void)fault; }

static void note_time(struct sim_observer *self, struct draw d)
{
    struct late_steps *all = (struct late_steps *)self;
    const struct player *p = all->player;
    if (p->n_points == 0 || all->n == LATE_STEPS_MAX)
        return;
    const struct choice_point *point = &p->points[p->n_points - 1].p;
    uint32_t offer = d.kind == FAULT_STRETCH_MESSAGE ? late_message_offer(p->sp) : 0;
    while (offer < p->sp->n_offers && (p->sp->offers[offer].kind != d.kind || !space_offers(p->sp, point, offer)))
        offer++;
    if (offer < p->sp->n_offers) /* else a skipped idle round has passed no point */
        all->step[all->n++] = (struct step){point->address, p->sp->own + offer, 0, d.length};
}

static void drop_needless_steps(struct player *p, struct schedule *s)
{
    for (uint32_t i = s->n; i-- > 0;) {
        struct schedule fewer = *s;
        schedule_remove(&fewer, i);
        if (step_is_timing(p->sp, s->row[i]) && player_play(p, &fewer) && p->found)
            *s = fewer;
    }
}

/* A long run has more late messages than a schedule has room for. One tie is decided by those shortly before it, so
 * each part of the run is tried in turn. */
static enum ties_end try_late_steps(struct player *p, const struct schedule *base, const struct late_steps *all,
                                    struct explored *x)
{
    for (uint32_t end = 0; end < all->n + TRIED_TOGETHER; end += TRIED_TOGETHER / 2) {
        struct schedule s = *base;
        for (uint32_t i = end > TRIED_TOGETHER ? end - TRIED_TOGETHER : 0; i < end && i < all->n; i++)
            (void)schedule_put(&s, all->step[i]);
        if (!player_play(p, &s))
            return TIES_NO_MEMORY;
        if (!p->found)
            continue;
        s = p->made;
        drop_needless_steps(p, &s);
        if (!player_play(p, &s))
            return TIES_NO_MEMORY;
        x->schedule = p->made;
        x->culprit = p->culprit;
        x->at = p->found_at;
        return TIES_SEARCHED;
    }
    return TIES_UNSHOWN;
}

static enum ties_end show_without_lags(struct space *sp, struct reordered *r, struct explored *x)
{
    struct player *lagged = player_new(&r->sp, 0), *plain = player_new(sp, culprit_bit(x->culprit));
    struct late_steps *all = calloc(1, sizeof *all);
    enum ties_end end = TIES_NO_MEMORY;
    if (lagged != NULL && plain != NULL && all != NULL) {
        struct schedule base = x->schedule;
        for (uint16_t i = 0; i < (uint16_t)sp->c.sim.n_processes; i++)
            if (r->begins[i] != written_start(&sp->c.sim, i))
                (void)schedule_put(&base,
                                   (struct step){0, sp->own + late_start_offer(sp, i), STEP_DATED, r->begins[i]});
        all->observer = (struct sim_observer){ignore_fault, note_time};
        all->player = lagged;
        lagged->note_points = true;
        sim_observe(lagged->run->sim, &all->observer);
        if (player_play(lagged, &x->schedule))
            end = try_late_steps(plain, &base, all, x);
        end = end == TIES_UNSHOWN && plain->fails_by_lag ? TIES_OPEN : end;
    }
    player_free(lagged);
    player_free(plain);
    free(all);
    return end;
}

/* --- the search --------------------------------------------------------------------------------------------------- */

static enum ties_end explore_order(struct space *sp, struct reordered *r, struct explore_options *o,
                                   struct explored *out)
{
    struct explored x;
    explore(&r->sp, o, &x);
    out->work += x.work;
    o->work -= x.work < o->work ? x.work : o->work;
    const enum ties_end shown = x.found ? show_without_lags(sp, r, &x) : TIES_SEARCHED;
    if (shown != TIES_SEARCHED || x.end == EXPLORE_NO_MEMORY)
        return shown != TIES_SEARCHED ? shown : TIES_NO_MEMORY;
    if (x.found) {
        const rule_set bit = culprit_bit(x.culprit);
        o->wanted &= bit & o->lesser ? wanted_past_lesser(o->lesser, bit) : 0;
        x.work = out->work;
        *out = x;
    }
    return o->wanted == 0 || (x.rest == EXPLORE_COMPLETE && x.not_compared + x.too_short == 0) ? TIES_SEARCHED
                                                                                               : TIES_OPEN;
}

static enum ties_end explore_orders(struct space *sp, struct reordered *r, const struct ties *t,
                                    struct explore_options *o, struct explored *out)
{
    uint32_t done[1 + ORDERS_MAX] = {0}, n_done = 1, orders = 1;
    enum ties_end worst = t->left_out != 0 ? TIES_OPEN : TIES_SEARCHED;
    for (uint32_t i = 2; i <= t->n; i++)
        orders *= i;
    while (orders-- > 0 && o->wanted != 0 && worst < TIES_UNSHOWN) {
        uint8_t place[TIED_MAX];
        nth_order(t->n, orders, place);
        const uint32_t reversed = reversed_ties(t, sp, place);
        uint32_t i = 0;
        while (i < n_done && done[i] != reversed)
            i++;
        if (i < n_done)
            continue;
        if (o->work == 0)
            return TIES_OPEN;
        done[n_done++] = reversed;
        reorder(r, sp, t, place);
        const enum ties_end end = explore_order(sp, r, o, out);
        worst = end > worst ? end : worst;
    }
    return worst;
}

/* Whether the sweeps that met a tie may be too few:
 *
 *  - A run without faults has a tie. Another order then changes the run before any fault begins.
 *  - The lags of a long run can add up to another moment.
 */
static bool needs_all_sweeps(struct space *sp, const struct ties *t, struct explore_options o)
{
    struct ties calm;
    struct explored x;
    if (o.faults != 1 || o.plain || sp->calm_steps * (uint64_t)lag_at[t->n > 0 ? t->n - 1 : 0] >= MOMENT_NS)
        return true;
    o.faults = 0;
    o.ties = ties_begin(&calm, sp);
    explore(sp, &o, &x);
    return calm.met > 0 || x.rest != EXPLORE_COMPLETE;
}

enum ties_end explore_ties(struct space *sp, const struct ties *t, struct explore_options o, struct explored *out)
{
    struct reordered r = {.lags = calloc(sp->c.sim.n_threads, sizeof *r.lags),
                          .begins = calloc(sp->c.sim.n_processes, sizeof *r.begins),
                          .clients = calloc(sp->c.model.n_clients, sizeof *r.clients)};
    enum ties_end end = TIES_NO_MEMORY;
    ASSERT(o.more_work == NULL && o.ties == NULL);
    o.only_tied = needs_all_sweeps(sp, t, o) ? NULL : t;
    *out = (struct explored){.end = EXPLORE_COMPLETE};
    if (r.lags != NULL && r.begins != NULL && r.clients != NULL)
        end = explore_orders(sp, &r, t, &o, out);
    /* A late node takes a later timestamp, which can win back the tie that it was to lose. With starts on time, that
     * is so only for the timestamps that it takes after a message. Those orders stay untried. */
    if (end <= TIES_OPEN && o.wanted != 0 && sp->c.sim.clocks_are_read & 1U << CLOCK_WALL) {
        r.starts_on_time = true;
        end = explore_orders(sp, &r, t, &o, out);
        end = end == TIES_SEARCHED && o.wanted != 0 ? TIES_OPEN : end;
    }
    free(r.lags);
    free(r.begins);
    free(r.clients);
    return end;
}
