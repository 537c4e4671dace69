/* SPDX-License-Identifier: MIT
 *
 * player.c - see player.h.
 */
#include "fuzz/player.h"

#include <stdlib.h>
#include <string.h>

#define POINTS_MAX (UINT32_C(1) << 20) /* that are kept of one run */

/* --- schedules ------------------------------------------------------------------------------------ */

static bool before(const struct step *a, uint64_t address, uint32_t fault)
{
    return a->address < address || (a->address == address && a->fault < fault);
}

bool schedule_add(struct schedule *s, uint64_t address, uint32_t fault, uint32_t at)
{
    uint32_t i = s->n;
    if (s->n == SCHEDULE_MAX || schedule_has(s, address, fault))
        return false;
    for (; i > 0 && !before(&s->row[i - 1], address, fault); i--)
        s->row[i] = s->row[i - 1];
    s->row[i] = (struct step){address, fault, at};
    s->n++;
    return true;
}

void schedule_remove(struct schedule *s, uint32_t i)
{
    ASSERT(i < s->n);
    s->n--;
    memmove(&s->row[i], &s->row[i + 1], (s->n - i) * sizeof s->row[0]);
}

bool schedule_has(const struct schedule *s, uint64_t address, uint32_t fault)
{
    for (uint32_t i = 0; i < s->n; i++)
        if (s->row[i].address == address && s->row[i].fault == fault)
            return true;
    return false;
}

bool schedule_equal(const struct schedule *a, const struct schedule *b)
{
    for (uint32_t i = 0; i < a->n && a->n == b->n; i++)
        if (a->row[i].address != b->row[i].address || a->row[i].fault != b->row[i].fault)
            return false;
    return a->n == b->n;
}

uint64_t schedule_hash(const struct schedule *s)
{
    uint64_t h = s->n;
    for (uint32_t i = 0; i < s->n; i++)
        h = hash_step(hash_step(h, s->row[i].address), s->row[i].fault);
    return h;
}

/* --- at a point -------------------------------------------------------------------------------------- */

/* Room for one more point; false: there is none. */
COLD static bool grow_points(struct player *p)
{
    uint32_t room = p->points_max == 0 ? 256 : 2 * p->points_max;
    struct passed *grown = room > POINTS_MAX ? NULL : realloc(p->points, room * sizeof *grown);
    if (grown == NULL) {
        p->failed = true;
        return false;
    }
    p->points = grown;
    p->points_max = room;
    return true;
}

static void note_point(struct player *p, const struct choice_point *point)
{
    struct sim *s = p->run->sim;
    if (p->n_points < p->points_max || grow_points(p))
        p->points[p->n_points++] = (struct passed){*point, (uint32_t)sim_steps(s) - 1, sim_now(s)};
}

/* What the schedule does at this point. */
COLD static uint32_t strike(const struct player *p, const struct choice_point *point, uint32_t *faults)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->schedule->n && n < STRIKES_MAX; i++)
        if (p->schedule->row[i].address == point->address)
            faults[n++] = p->schedule->row[i].fault;
    return n;
}

/* The same for a schedule out of bytes, which may say what the case does not allow. */
COLD static uint32_t strike_allowed(const struct player *p, const struct choice_point *point, uint32_t *faults)
{
    uint32_t n = 0, low = (uint32_t)point->address;
    for (uint32_t i = 0; i < p->schedule->n && n < STRIKES_MAX; i++) {
        const struct step *step = &p->schedule->row[i];
        if ((uint32_t)step->address == low && p->struck + n < p->sp->at_most &&
            space_offers(p->sp, point, step->fault - p->sp->own))
            faults[n++] = step->fault;
    }
    return n;
}

/* Into `made`. What it has no room for, because so much was drawn before, does not strike: it alone plays the run. */
static uint32_t put_struck(struct player *p, const struct choice_point *point, uint32_t *faults, uint32_t n)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < n; i++)
        if (schedule_add(&p->made, point->address, faults[i], p->n_passed))
            faults[kept++] = faults[i];
    p->struck += kept;
    return kept;
}

/* In the order of the menu, as whoever plays `made` has them. */
static void put_drawn(uint32_t *faults, uint32_t n, uint32_t drawn)
{
    for (; n > 0 && faults[n - 1] > drawn; n--)
        faults[n] = faults[n - 1];
    faults[n] = drawn;
}

/* Something strikes: the first n of faults[] by the schedule, and what was drawn besides. Returns how many do. */
COLD static uint32_t put(struct player *p, const struct choice_point *point, uint32_t *faults, uint32_t n,
                         uint32_t drawn)
{
    n = put_struck(p, point, faults, n);
    if (drawn != NONE32 && schedule_add(&p->made, point->address, drawn, p->n_passed))
        put_drawn(faults, n++, drawn);
    return n;
}

static uint32_t asked_from(const struct player *p)
{
    return p->note_points ? 0 : p->draw == NULL ? NONE32 : p->draws.from == NULL ? 0 : *p->draws.from;
}

static uint32_t choose(void *context, const struct choice_point *point, uint32_t *faults)
{
    struct player *p = context;
    p->n_passed = p->sieve.passed;
    sieve_count(&p->sieve, point->address);
    uint32_t n = 0, drawn = NONE32;
    bool before_it = p->from_event > 0 && sim_steps(p->run->sim) <= p->from_event;
    if (p->note_points)
        note_point(p, point);
    if (sieve_names(&p->sieve, point->address) && (before_it || p->from_event == 0))
        n = p->low_addresses ? strike_allowed(p, point, faults) : strike(p, point, faults);
    if (p->draw != NULL && !before_it && n < STRIKES_MAX)
        drawn = p->draw(p->draw_context, p->run->sim, point, p->n_passed);
    if (n > 0 || drawn != NONE32)
        n = put(p, point, faults, n, drawn);
    p->sieve.from = asked_from(p);
    return n;
}

/* Until its first fault, every run passes the states of the calm run. */
static uint32_t slot_after(struct player *p, struct sim *s, uint64_t events)
{
    bool calm = p->made.n == 0 && events < CALM_EVENTS;
    if (calm && p->calm_slot[events] != 0) {
        p->follows = false;
        return p->calm_slot[events] - 1u;
    }
    uint32_t slot = (uint32_t)(p->follows ? abstract_next(s) : abstract_state(s, p->level)) & (ABSTRACT_SLOTS - 1);
    p->follows = p->level == ABSTRACT_COARSE;
    if (calm)
        p->calm_slot[events] = (uint16_t)(slot + 1);
    return slot;
}

static void note_slot(struct player *p, uint32_t slot, uint64_t events)
{
    if (p->slot_seen[slot])
        return;
    p->slot_seen[slot] = 1;
    p->slot_event[p->n_slots] = (uint32_t)events;
    p->slots[p->n_slots++] = (uint16_t)slot;
}

static void after_event(void *context, struct sim *s)
{
    struct player *p = context;
    uint64_t events = sim_steps(s);
    if (events > p->from_event)
        note_slot(p, slot_after(p, s, events), events);
}

/* --- what broke ----------------------------------------------------------------------------------------- */

uint64_t player_verdict(const struct space *sp)
{
    uint64_t wanted = ALWAYS_WANTED;
    for (uint32_t i = 0; i < n_rules(&sp->c.model); i++)
        if (rule_of(&sp->c.model, i)->kind != INV_SIGN || sp->c.signs >> i & 1)
            wanted |= UINT64_C(1) << i;
    return wanted;
}

bool culprit_among(const struct culprit *list, uint32_t n, struct culprit c)
{
    for (uint32_t i = 0; i < n; i++)
        if (same_culprit(list[i], c))
            return true;
    return false;
}

static bool is_news(const struct player *p, struct culprit c) { return !culprit_among(p->known, p->n_known, c); }

/* The first wanted violation of the run. */
static bool judge_broken(struct player *p)
{
    const struct run *r = p->run;
    ASSERT(!(p->wanted & RULES_ON_REQUEST & ~(uint64_t)p->sp->c.signs)); /* or nobody would tell: run_new_brief() */
    for (uint32_t i = 0; i < r->n_violations; i++) {
        p->culprit = (struct culprit){r->violation[i].invariant, r->violation[i].node};
        p->found_at = r->violation[i].at;
        if (p->wanted >> r->violation[i].invariant & 1 && is_news(p, p->culprit) &&
            !space_cut_short(p->sp, r, &r->violation[i]))
            return true;
    }
    for (uint32_t i = 0; p->wanted & ALWAYS_WANTED && i < r->n_misses; i++) {
        p->culprit = (struct culprit){RULES + r->misses[i].expectation, NONE16};
        p->found_at = r->misses[i].at;
        if (is_news(p, p->culprit))
            return true;
    }
    return false;
}

/* The first wanted situation of the run. */
static bool judge_reached(struct player *p)
{
    struct situations reached;
    p->failed = !situations_of_run(&reached, p->run);
    for (uint32_t i = 0; i < reached.n && !p->failed; i++) {
        if (!situation_has(&p->reach, reached.row[i].cell))
            continue;
        p->culprit = (struct culprit){REACHED + reached.row[i].cell, NONE16};
        p->found_at = reached.row[i].at;
        if (is_news(p, p->culprit))
            return true;
    }
    return false;
}

/* --- life ------------------------------------------------------------------------------------------------ */

/* Situations are read from the trace and its notes, which a brief run has not. */
static struct player *new_player(struct space *sp, uint64_t wanted, const struct situation_set *reach)
{
    struct player *p = calloc(1, sizeof *p);
    if (p == NULL)
        return NULL;
    p->sp = sp;
    p->wanted = wanted;
    p->run = reach == NULL ? run_new_brief(&sp->c) : run_new(&sp->c, 0);
    if (reach != NULL) {
        p->reach = *reach;
        p->reaching = true;
    }
    p->slots = calloc(ABSTRACT_SLOTS, sizeof *p->slots);
    p->slot_event = calloc(ABSTRACT_SLOTS, sizeof *p->slot_event);
    p->slot_seen = calloc(ABSTRACT_SLOTS, 1);
    if (p->run != NULL && p->slots != NULL && p->slot_event != NULL && p->slot_seen != NULL)
        return p;
    player_free(p);
    return NULL;
}

struct player *player_new(struct space *sp, uint64_t wanted) { return new_player(sp, wanted, NULL); }

struct player *player_new_reaching(struct space *sp, const struct situation_set *reach)
{
    return new_player(sp, 0, reach);
}

void player_free(struct player *p)
{
    if (p == NULL)
        return;
    run_free(p->run);
    free(p->points);
    calm_free(p->calm);
    free(p->slots);
    free(p->slot_event);
    free(p->slot_seen);
    free(p);
}

static void begin(struct player *p, const struct schedule *schedule)
{
    for (uint32_t i = 0; i < p->n_slots; i++)
        p->slot_seen[p->slots[i]] = 0;
    p->n_slots = p->n_points = p->n_passed = p->struck = 0;
    p->made.n = 0;
    p->found = p->failed = p->follows = false;
    p->schedule = schedule;
    p->sieve = (struct sieve){.from = asked_from(p), .seed = p->draws.seed, .rate = p->draws.rate, .log = p->draws.log};
    sim_sieve(p->run->sim, &p->sieve);
    for (uint32_t i = 0; i < schedule->n; i++)
        sieve_name(&p->sieve, schedule->row[i].address);
}

static void end(struct player *p)
{
    sim_sieve(p->run->sim, NULL);
    p->n_passed = p->sieve.passed;
    p->draws = (struct draws){0};
}

static bool judge(struct player *p, bool played)
{
    end(p);
    p->steps_played += p->run->events - p->from_event;
    if (!played || p->failed)
        return false;
    p->whole = p->run->verdict != VERDICT_ERROR;
    bool fails = p->run->end == END_FAILED || p->run->end == END_FULL;
    p->found = (p->reaching ? judge_reached(p) : judge_broken(p)) && !(fails && p->found_at >= p->run->end_ns);
    return !p->failed;
}

void *player_keep(struct player *p, const struct schedule *schedule, uint32_t events, size_t *size)
{
    bool more = true;
    begin(p, schedule);
    run_begin(p->run, &(struct run_options){.choose = choose, .context = p});
    while (more && sim_steps(p->run->sim) < events)
        more = run_step(p->run);
    end(p);
    return more ? run_keep(p->run, size) : NULL;
}

bool player_play_on(struct player *p, const void *copy, uint32_t n_passed, const struct schedule *prefix)
{
    static const struct schedule nothing = {.n = 0};
    const struct run_options options = {.choose = choose, .after = p->note_states ? after_event : NULL, .context = p};
    begin(p, &nothing);
    p->made = *prefix;
    p->struck = prefix->n;
    p->sieve.passed = n_passed;
    return judge(p, run_play_kept(p->run, copy, &options));
}

const uint32_t draws_nowhere = NONE32;

/* Whoever reads asides wants those of every event. */
static bool may_skip(struct player *p)
{
    if (p->draws.from == NULL || p->from_event > 0 || p->run->options & SIM_ASIDES)
        return false;
    if (p->calm == NULL)
        p->calm = calm_new(p->run, p->sp->calm_steps);
    return p->calm != NULL && sim_keeps_labels(p->run->sim);
}

/* Notes what the run would have noted up to the copy that it can start from. NULL: it starts at time 0. */
static const struct calm_copy *skip_calm(struct player *p)
{
    const struct calm_copy *start = calm_start(p->calm, &p->sieve);
    while (p->calm_slots + 1 < CALM_EVENTS && p->calm_slot[p->calm_slots + 1] != 0)
        p->calm_slots++;
    if (start == NULL || (p->note_states && start->events > p->calm_slots))
        return NULL;
    for (uint32_t event = 1; p->note_states && event <= start->events; event++)
        note_slot(p, p->calm_slot[event] - 1u, event);
    while (p->sieve.log != NULL && p->sieve.passed < start->passed)
        sieve_count(&p->sieve, p->calm->address[p->sieve.passed]);
    p->sieve.passed = start->passed;
    return start;
}

bool player_play(struct player *p, const struct schedule *schedule)
{
    struct schedule copy = {.n = 0};
    const struct run_options options = {.choose = choose, .after = p->note_states ? after_event : NULL, .context = p};
    if (schedule == &p->made) {
        copy = *schedule;
        schedule = &copy;
    }
    bool skips = may_skip(p);
    begin(p, schedule == NULL ? &copy : schedule);
    const struct calm_copy *start = skips ? skip_calm(p) : NULL;
    return judge(p, start != NULL ? run_play_kept(p->run, start->run, &options) : run_play(p->run, &options));
}
