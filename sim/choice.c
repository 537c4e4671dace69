/* SPDX-License-Identifier: MIT
 *
 * choice.c - decision points: where a run may deviate from the calm one.
 *
 * A point's address is a hash of what kind it is, of names, and of which time it occurs:
 *
 *     kind     actor             site    peer               struck by
 *     before   the actor         verb    object             faults, at once
 *     after    the actor         verb    object             faults, when the handler has ended
 *     message  sending process   -       receiving process  a fault on this message
 *     resume   resumed process   -       -                  nothing: it is only listed
 *     delay    sending process   -       receiving process  likewise
 *     range    the thread        -       -                  a stretch of this step
 *     failure  the process       point   -                  a fault that makes it fail
 *
 *  1. No index and no clock stands in an address, so taking one deviation away leaves the others
 *     where they were, unless it changes how often their very label occurs.
 *  2. Counters are bookkeeping. They are counted only when somebody chooses, or
 *     SIM_POINTS is on; restore a snapshot only under the same. What a label is called stands outside the
 *     world and outlives a run: its number differs with what ran before, and no run can tell.
 *  3. An address occurs at most once in a run.
 */
#include "sim/choice.h"

#include <string.h>

#include "sim/fault.h"
#include "sim/net.h"

static inline uint64_t label_hash(uint64_t kind_hash, uint64_t actor_hash, uint64_t site_hash, uint64_t peer_hash)
{
    return hash_step(hash_step(hash_step(kind_hash, actor_hash), site_hash), peer_hash);
}

uint64_t choice_kind_hash(enum choice_kind kind)
{
    static const char *const name[CHOICES] = {"before", "after", "message", "resume", "delay", "range", "failure"};
    ASSERT(kind < CHOICES);
    return hash_text(name[kind]);
}

void choice_prepare(struct sim *s)
{
    for (int kind = 0; kind < CHOICES; kind++)
        s->kind_hash[kind] = choice_kind_hash((enum choice_kind)kind);
    s->labeller = s;
}

/* --- labels -------------------------------------------------------------------------------- */

static bool has_few_labels(const struct sim *s) { return s->labels_known <= s->labels_max / 2; }

void choice_forget(struct sim *s)
{
    if (has_few_labels(s))
        return;
    memset(s->heads, 0, s->heads_n * sizeof *s->heads);
    memset(s->near, 0, sizeof s->near);
    s->labels_known = 0;
    s->forgettings++;
}

bool sim_keeps_labels(const struct sim *s) { return s->forgettings == 0 && has_few_labels(s); }

uint32_t sim_forgettings(const struct sim *s) { return s->forgettings; }

void sim_share_labels(struct sim *s, struct sim *with)
{
    ASSERT(s->plan == with->plan && with->labeller == with);
    if (s->labeller != with || s->forgettings != with->forgettings)
        memset(s->near, 0, sizeof s->near);
    s->labeller = with;
    s->forgettings = with->forgettings;
}

/* The index of a label; labels_max: there is no room for another. */
static uint32_t find_label(struct sim *s, uint64_t hash)
{
    uint32_t *head = &s->heads[hash & (s->heads_n - 1)];
    for (uint32_t i = *head; i > 0; i = s->labels[i - 1].next)
        if (s->labels[i - 1].hash == hash)
            return i - 1;
    if (s->labels_known >= s->labels_max)
        return s->labels_max;
    s->labels[s->labels_known] = (struct label){hash, *head, 0};
    *head = s->labels_known + 1;
    return s->labels_known++;
}

/* A label occurs for the first time in this run. Returns 1; 0: there is no room for it (the run is over). */
static uint32_t count_first(struct sim *s, uint32_t i)
{
    struct world *w = s->world;
    if (i >= s->labels_max || w->labels_n >= s->plan->limits.labels) {
        world_full(s, FULL_LABELS);
        return 0;
    }
    if (w->counts_n <= i) {
        memset(&s->counts[w->counts_n], 0, (s->labeller->labels_known - w->counts_n) * sizeof *s->counts);
        w->counts_n = s->labeller->labels_known;
    }
    w->labels_n++;
    return ++s->counts[i];
}

/* How often a label has occurred now, from 1; 0: the run is over. */
static inline uint32_t count_label(struct sim *s, uint32_t i)
{
    if (i >= s->world->counts_n || s->counts[i] == 0)
        return count_first(s, i);
    return ++s->counts[i];
}

/* --- points -------------------------------------------------------------------------------- */

/* Its site is a verb. */
static inline bool is_at_verb(const struct choice_point *d)
{
    return d->kind == CHOICE_BEFORE || d->kind == CHOICE_AFTER;
}

COLD static void note_point(struct sim *s, const struct choice_point *d)
{
    static const uint8_t options[CHOICES] = {
        [CHOICE_BEFORE] = 1, [CHOICE_AFTER] = 1, [CHOICE_MESSAGE] = 3, [CHOICE_RESUME] = 3,
        [CHOICE_DELAY] = 2,  [CHOICE_RANGE] = 1, [CHOICE_FAILURE] = 1};
    struct value what = {0, TAG_NONE};
    if (is_at_verb(d))
        what = (struct value){d->what, TAG_INT};
    else if (d->kind == CHOICE_MESSAGE)
        what = (struct value){d->what, TAG_NAME};
    struct value fields[5] = {
        {d->kind, TAG_INT}, what, {d->occurrence, TAG_INT}, {options[d->kind], TAG_INT}, {(int64_t)d->address, TAG_INT},
    };
    uint32_t cause = s->cause;
    sim_record(s, NONE16, d->actor, V_CHOICE, d->peer, fields, 5, 0);
    s->cause = cause;
}

/* A point that was not passed for a while: its label is found by its names. */
COLD static void find_near(struct sim *s, const struct choice_point *d, uint64_t key, struct near_label *near)
{
    uint64_t site = is_at_verb(d) ? s->verbs[d->what].hash : 0;
    if (d->kind == CHOICE_FAILURE)
        site = hash_mix(d->what);
    near->hash = label_hash(s->kind_hash[d->kind], name_hash(s, d->actor), site, name_hash(s, d->peer));
    near->label = find_label(s->labeller, near->hash);
    near->key = near->label < s->labels_max ? key : 0;
}

/* Passes a point: counts it, which gives it its address, and notes it. False: the run is over. */
static inline bool pass_point(struct sim *s, struct choice_point *d)
{
    uint64_t key = point_key(d->kind, is_at_verb(d) || d->kind == CHOICE_FAILURE ? d->what : 0, d->actor, d->peer);
    struct near_label *near = near_label(s, key);
    if (near->key != key)
        find_near(s, d, key, near);
    d->occurrence = count_label(s, near->label);
    d->address = occurrence_hash(near->hash, d->occurrence);
    if (d->occurrence == 0)
        return false;
    if (s->options & SIM_POINTS)
        note_point(s, d);
    return true;
}

/* Passes a point where faults strike, and hands them to strike(). */
static void pass_faults(struct sim *s, struct choice_point *p, choice_strike_fn strike, void *context)
{
    struct strike strikes[STRIKES_MAX];
    if (!pass_point(s, p) || s->choose == NULL || s->rehearses)
        return;
    uint32_t n = s->choose(s->choose_context, p, strikes);
    ASSERT(n <= STRIKES_MAX);
    if (n > 0)
        world_forget_states(s->world);
    for (uint32_t i = 0; i < n; i++)
        strike(s, strikes[i], context);
}

static struct choice_point point_of(enum choice_kind kind, name_id actor, name_id peer, uint16_t what)
{
    return (struct choice_point){0, 0, (uint16_t)kind, what, actor, peer, NONE16, NONE16};
}

/* to NONE16: nobody. */
static struct choice_point way_point(const struct sim *s, enum choice_kind kind, uint16_t from, uint16_t to,
                                     name_id what)
{
    const struct process_plan *processes = s->plan->processes;
    name_id peer = to == NONE16 ? NONE16 : processes[to].name;
    return (struct choice_point){0, 0, (uint16_t)kind, what, processes[from].name, peer, from, to};
}

static void strike_later(struct sim *s, struct strike strike, void *context)
{
    fault_later(s, strike, *(const uint32_t *)context);
}

static void strike_now(struct sim *s, struct strike strike, void *context)
{
    fault_apply(s, strike, *(const uint32_t *)context);
}

FLAT void choice_after(struct sim *s, name_id actor, uint16_t verb, name_id object, uint32_t cause)
{
    struct choice_point p = point_of(CHOICE_AFTER, actor, object, verb);
    const uint16_t on_their_way = RARELY(s->head.earlier != 0) ? net_just_sent(s) & s->head.earlier : 0;
    if (on_their_way != 0)
        p.to = on_their_way;
    pass_faults(s, &p, strike_later, &cause);
}

FLAT void choice_before(struct sim *s, name_id actor, uint16_t verb, name_id object)
{
    struct choice_point p = point_of(CHOICE_BEFORE, actor, object, verb);
    uint32_t cause = s->cause;
    pass_faults(s, &p, strike_now, &cause);
    s->cause = cause;
}

void choice_pass(struct sim *s, enum choice_kind kind, uint16_t from, uint16_t to)
{
    struct choice_point p = way_point(s, kind, from, to, NONE16);
    pass_point(s, &p);
}

FLAT void choice_message(struct sim *s, uint16_t from, uint16_t to, name_id what, choice_strike_fn strike,
                         void *context)
{
    struct choice_point p = way_point(s, CHOICE_MESSAGE, from, to, what);
    pass_faults(s, &p, strike, context);
}

void choice_range(struct sim *s, uint16_t thread, uint16_t range, choice_strike_fn strike, void *context)
{
    struct choice_point p = point_of(CHOICE_RANGE, s->plan->threads[thread].alone, NONE16, range);
    p.from = thread;
    pass_faults(s, &p, strike, context);
}

static void strike_point(struct sim *s, struct strike strike, void *fault)
{
    if (fault_hits(&s->plan->faults[strike.fault], HITS_POINT)) /* a stored schedule may name any fault here */
        *(const struct fault_plan **)fault = &s->plan->faults[strike.fault];
}

const struct fault_plan *sim_fails(struct sim *s, uint16_t process, uint16_t point)
{
    const struct fault_plan *fault = NULL;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->world->armed_n; i++) {
        const struct fault_plan *f = &s->plan->faults[s->armed[i].fault];
        if (fault_hits(f, HITS_POINT) && f->point == point && ids_hold(s->plan, f->a, process) &&
            --s->armed[i].remaining == 0)
            fault = f;
        else
            s->armed[kept++] = s->armed[i];
    }
    s->world->armed_n = kept;
    struct choice_point p = way_point(s, CHOICE_FAILURE, process, NONE16, point);
    if (s->points)
        pass_faults(s, &p, strike_point, &fault);
    return fault;
}
