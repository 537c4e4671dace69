/* SPDX-License-Identifier: MIT
 *
 * mutate.c - see mutate.h.
 */
#include "fuzz/schedules/mutate.h"

static struct mutate_add *add_at(struct mutation *m, uint32_t at, struct strike strike)
{
    if (m->n == MUTATE_ADDS || schedule_faults(m->sp, &m->base) + m->n >= m->sp->at_most)
        return NULL;
    m->add[m->n] = (struct mutate_add){at, 0, strike, 0, false, false};
    return &m->add[m->n++];
}

static uint32_t count_kinds(kind_set kinds)
{
    uint32_t n = 0;
    for (; kinds != 0; kinds &= kinds - 1)
        n++;
    return n;
}

/* At some point of the parent's run, or, half of those that need no message, from some time of the calm one on. Most
 * points stand in the few milliseconds in which messages go to and fro: a stop there is seldom one that comes while
 * somebody works, or waits. */
static void add_any(struct mutation *m, uint32_t passed, uint64_t h)
{
    uint32_t all = count_kinds(m->kinds), timed = count_kinds(m->kinds & ~kinds_hitting(HITS_MESSAGE));
    bool by_time = m->sp->calm_end > 0 && sample_below(sample_hash(h, 2), 2 * all) < timed;
    struct mutate_add *add = add_at(m, by_time ? 0 : sample_below(h, passed > 0 ? passed : 1), NO_STRIKE);
    if (add != NULL && by_time)
        add->from = 1 + (ns)(sample_hash(h, 1) % (uint64_t)m->sp->calm_end);
}

static void add_meeting(struct mutation *m, uint32_t passed, uint64_t h)
{
    struct mutate_add *add = add_at(m, sample_below(h, passed > 0 ? passed : 1), NO_STRIKE);
    if (add != NULL)
        add->meets = true;
}

/* What must meet within a millisecond is put off alike, and about the same time: two that stop for as long, a message
 * that is late by as much as its reader. Two faults that are drawn each for itself hardly ever are that. */
static void add_twin(struct mutation *m, uint64_t h)
{
    struct step step = m->base.row[sample_below(h, m->base.n)];
    struct mutate_add *add = add_at(m, step.at + sample_below(sample_hash(h, 1), MUTATE_NEAR), NO_STRIKE);
    if (add != NULL)
        add->like = step_size(m->sp, step);
}

static void move_one(struct mutation *m, uint64_t h)
{
    uint32_t i = sample_below(h, m->base.n);
    struct step step = m->base.row[i];
    uint32_t by = 1 + sample_below(sample_hash(h, 1), MUTATE_MOVE);
    if (step_is_dated(&step) || m->sp->faults[step.fault].kind == FAULT_RESUME_ORDER)
        return;
    schedule_remove(&m->base, i);
    (void)add_at(m, sample_hash(h, 2) & 1 ? step.at + by : step.at > by ? step.at - by : 0, step_strike(step));
}

/* Another magnitude of the same family. */
static void change_one(struct mutation *m, uint64_t h)
{
    uint32_t i = sample_below(h, m->base.n);
    struct step step = m->base.row[i];
    if (step.fault >= m->sp->room || step_is_timing(m->sp, step))
        return;
    const struct family *f = &m->sp->families[offer_of(m->sp, step.fault)->family];
    schedule_remove(&m->base, i);
    struct strike other = sample_size(m->sp, NULL, m->sp->own + f->first + sample_below(sample_hash(h, 1), f->n), h);
    (void)schedule_put(&m->base, (struct step){step.address, other.fault, step.at, other.size});
}

static void splice(struct mutation *m, const struct schedule *other, uint64_t h)
{
    for (uint32_t i = 0; i < other->n && schedule_faults(m->sp, &m->base) + m->n < m->sp->at_most; i++)
        if (sample_hash(h, i) & 1 &&
            !schedule_delays_again(m->sp, &m->base, other->row[i].address, other->row[i].fault))
            (void)schedule_put(&m->base, other->row[i]);
}

static kind_set kinds_of(const struct space *sp, const struct schedule *s)
{
    kind_set kinds = 0;
    for (uint32_t i = 0; i < s->n; i++)
        kinds |= KIND_BIT(sp->faults[s->row[i].fault].kind);
    return kinds;
}

static uint32_t next_add(const struct mutation *m)
{
    uint32_t next = NONE32;
    for (uint32_t i = 0; i < m->n; i++)
        if (!m->add[i].done && m->add[i].at < next)
            next = m->add[i].at;
    return next;
}

void mutate_times(const struct space *sp, const struct schedule *parent, uint32_t passed, const struct schedule *other,
                  uint64_t seed, uint32_t changes, struct mutation *m)
{
    uint64_t h = sample_hash(seed, 11);
    ASSERT(changes <= MUTATE_MOST);
    m->sp = sp;
    m->seed = sample_hash(seed, 12);
    m->base = *parent;
    m->kinds = parent->n > 0 && sample_hash(seed, 13) & 1 ? kinds_of(sp, parent) : sp->kinds;
    if ((m->kinds & sp->kinds) == 0) /* the parent has only timing, of which no more can be drawn */
        m->kinds = sp->kinds;
    m->n = 0;
    for (uint32_t i = 0; i < changes; i++) {
        h = sample_hash(h, 20 + i);
        uint32_t pick = sample_below(sample_hash(h, 1), 100);
        uint64_t draw = sample_hash(h, 2);
        if (pick < 20 && m->kinds & kinds_with(KIND_HOLDS_UP))
            add_meeting(m, passed, draw);
        else if (pick < 35 && m->base.n > 0)
            add_twin(m, draw);
        else if (pick < 65 || m->base.n == 0)
            add_any(m, passed, draw);
        else if (pick < 75)
            schedule_remove(&m->base, sample_below(draw, m->base.n));
        else if (pick < 85)
            move_one(m, draw);
        else if (pick < 92 || other == NULL)
            change_one(m, draw);
        else
            splice(m, other, draw);
    }
    m->next = next_add(m);
}

void mutate(const struct space *sp, const struct schedule *parent, uint32_t passed, const struct schedule *other,
            uint64_t seed, struct mutation *m)
{
    uint64_t h = sample_hash(seed, 11);
    uint32_t changes = MUTATE_LEAST;
    while (changes < MUTATE_MOST && h >> changes & 1)
        changes++;
    mutate_times(sp, parent, passed, other, seed, changes, m);
}

/* The same fault with this size, if its line allows that. */
static struct strike as_long(const struct space *sp, struct strike strike, ns size)
{
    return size <= offer_of(sp, strike.fault)->most ? (struct strike){strike.fault, size} : strike;
}

/* For each length on the menu: would a fault that begins now end about when another ends, or when a message arrives?
 * False: none would. */
static bool find_meetings(const struct space *sp, const struct sim *s, bool *meets)
{
    const ns near = space_exchange(sp), now = sim_now(s);
    bool any = false;
    struct due_times due = sim_due_times(s, now + near, NS_NEVER);
    if (due.last < 0)
        return false;
    for (uint32_t i = 0; i < sp->lengths.n; i++) {
        ns lasts = sp->lengths.row[i];
        meets[i] = lasts > 2 * near && lasts != NS_NEVER && now + lasts + near >= due.first &&
                   now + lasts - near <= due.last && sim_due_between(s, now + lasts - near, now + lasts + near);
        any |= meets[i];
    }
    return any;
}

static bool may_meet(const struct space *sp, const struct family *f, const struct choice_point *p)
{
    return sample_fits(sp, f, p, sp->kinds & kinds_with(KIND_HOLDS_UP)) && (f->at_message || sample_concerns(sp, f, p));
}

static struct strike meeting_of_menu(const struct space *sp, const struct sim *s, const struct choice_point *p,
                                     uint64_t h)
{
    uint32_t drawn = NONE32, n = 0;
    bool meets[LENGTHS_MAX];
    if (!find_meetings(sp, s, meets))
        return NO_STRIKE;
    for (const struct family *f = sp->families; f < sp->families + sp->n_families; f++) {
        for (uint32_t i = 0, offers = may_meet(sp, f, p) ? f->n : 0; i < offers; i++) {
            if (!meets[sp->offers[f->first + i].length])
                continue;
            n++;
            drawn = sample_below(sample_hash(h, n), n) == 0 ? sp->own + f->first + i : drawn;
        }
    }
    return (struct strike){drawn, 0};
}

/* Its length is made to fit: it ends with the first or the last of the others, or up to two message delays off. */
static struct strike meeting_to_measure(const struct space *sp, const struct sim *s, const struct choice_point *p,
                                        uint64_t h)
{
    static const int8_t delays_off[] = {0, 0, 0, 0, -1, 1, -2, 2};
    const ns now = sim_now(s), off = delays_off[h >> 2 & 7] * sp->c.sim.link_default.delay_min;
    const struct due_times due = sim_due_times(s, now + 2 * space_exchange(sp), NS_MAX);
    struct strike drawn = NO_STRIKE;
    uint32_t n = 0;
    if (due.last < 0)
        return drawn;
    ns size = (h & 2 ? due.first : due.last) - now + off;
    for (const struct family *f = sp->families; f < sp->families + sp->n_families; f++) {
        if (!sp->offers[f->first].swept || size > sp->offers[f->first].most || !may_meet(sp, f, p))
            continue;
        n++;
        drawn = sample_below(sample_hash(h, n), n) == 0 ? (struct strike){sp->own + f->first, size} : drawn;
    }
    return drawn;
}

/* One that meets something, of a family that concerns whoever acts here. Half of the time none, so that what could meet
 * later has its turn. */
static struct strike draw_meeting(const struct mutation *m, uint32_t add, const struct sim *s,
                                  const struct choice_point *p)
{
    uint64_t h = sample_hash(m->seed + add, p->address);
    if (!(h & 1))
        return NO_STRIKE;
    return sample_hash(m->seed, add) & 1 ? meeting_to_measure(m->sp, s, p, h) : meeting_of_menu(m->sp, s, p, h);
}

static struct strike draw_any(const struct mutation *m, const struct mutate_add *add, const struct choice_point *p)
{
    struct strike strike = sample_fault(m->sp, p, m->kinds, sample_hash(m->seed, p->address));
    return strike.fault == NONE32 || add->like == 0 ? strike : as_long(m->sp, strike, add->like);
}

struct strike mutate_draw(void *context, const struct sim *s, const struct choice_point *p, uint32_t at)
{
    struct mutation *m = context;
    if (at < m->next)
        return NO_STRIKE;
    for (uint32_t i = 0; i < m->n; i++) {
        struct mutate_add *add = &m->add[i];
        if (add->done || at < add->at)
            continue;
        struct strike strike = add->strike;
        if (add->from > 0 && (p->kind == CHOICE_MESSAGE || sim_now(s) < add->from))
            continue;
        if (add->meets)
            strike = draw_meeting(m, i, s, p);
        else if (strike.fault == NONE32)
            strike = draw_any(m, add, p);
        else if (strike.fault >= m->sp->room || !space_allows(m->sp, p, strike))
            strike = NO_STRIKE;
        if (strike.fault == NONE32)
            continue;
        add->done = true;
        m->next = next_add(m);
        return strike;
    }
    return NO_STRIKE;
}

bool mutate_play(struct player *p, struct mutation *m)
{
    p->draw = mutate_draw;
    p->draw_context = m;
    p->draws.from = &m->next;
    bool played = player_play(p, &m->base);
    p->draw = NULL;
    return played;
}
