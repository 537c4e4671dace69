/* SPDX-License-Identifier: MIT
 *
 * timeline_rounds.c - compresses a timeline (timeline.h) by hiding ("folding") polls and renewals that only repeat.
 *
 * A "burst" is what a thread does from one waking to the next, with all that its messages lead to. Its "shape" is a
 * hash of its events. It is idle if it begins and ends no bar, changes no data, meets no fault and breaks no rule. A
 * "series" is a sequence of idle bursts of one thread. One round of a series can have several shapes, as when a thread
 * asks one server after the other:
 *
 *     A B A B A B C    becomes    A B (3 times) C
 *
 * find_bursts() assigns the events to bursts, measure() finds a series, and fold() hides it if some shape occurs at
 * least `least` times. What must stay true:
 *
 *  1. The first burst of each shape stays, so each kind of event that happened is still shown.
 *  2. A series ends when a fault begins or ends, when its node acquires something, at a burst that is not idle, and at
 *     a new shape once a shape has repeated. So all its rounds ran under the same conditions.
 */
#include "reports/page/timeline.h"

enum { SHAPES = 16 }; /* the most distinct shapes in one series */

struct burst {
    ns at;
    uint64_t shape;
    uint32_t era;  /* how many faults, and grants to its node, came before it */
    uint32_t next; /* 1 + the index of its thread's next burst; 0: none */
    name_id thread;
    bool busy, asks_to_renew, renews, loses, sends, folded, polls;
};

struct thread {
    uint32_t first, last; /* 1 + the index of its first and last burst; 0: none */
    ns at;                /* of its latest record */
};

struct folding {
    struct timeline *t;
    uint32_t least;
    uint8_t *matters;   /* by record number, from 1: its burst is not idle */
    uint32_t *burst_of; /* by record number: 1 + the index of its burst; 0: none */
    uint32_t *grants;   /* by lane: the `acquires` events so far */
    uint32_t faults;
    struct thread *threads; /* [client] */
    LIST(struct burst) bursts;
    LIST(struct folded_rounds) rounds;
};

/* Whether a bar is transient: a thread begins it anew in each round, so it does not prevent folding. That includes a
 * short hold on a server, which an attempt without a majority gives back at once. */
static bool is_transient_bar(const struct timeline *t, const struct span *b)
{
    bool given_back = b->kind == SPAN_HOLDS && t->role[b->lane] == SHOWN_AS_SERVER && b->last != 0 &&
                      b->to - b->from < SHORT_NS;
    return given_back || b->kind == SPAN_WAITS || b->kind == SPAN_ACTS;
}

static bool changes_conditions(const struct record *r)
{
    return record_begins_fault(r) || r->verb == V_RESUMES || r->verb == V_RESTARTS || r->verb == V_HEALS ||
           r->verb == V_RECOVERS;
}

static bool is_deed(const struct record *r)
{
    return r->verb == V_EFFECTS || r->verb == V_REPEATS || r->verb == V_COMMITS || r->verb == V_REMOVES ||
           r->verb == V_ENDS || r->verb == V_STOPS || r->verb == V_DISCARDS || r->verb == V_DECIDES ||
           r->verb == V_FINDS_FALSE || r->verb == V_DIES;
}

static void find_what_matters(struct folding *k)
{
    const struct timeline *t = k->t;
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++)
        if (!is_transient_bar(t, b) && b->kind != SPAN_LOG && (b->lane == NONE16 || t->role[b->lane] != SHOWN_NOT))
            k->matters[b->first] = k->matters[b->last] = 1;
    for (uint32_t i = 0; i < t->n_losses; i++)
        k->matters[t->losses[i].told] = 1;
    for (uint32_t i = 0; i < t->h.run->n_violations; i++)
        k->matters[t->h.run->violation[i].record] = k->matters[t->h.run->violation[i].other] = 1;
}

/* --- bursts ------------------------------------------------------------------------------------------------ */

static uint32_t new_burst(struct folding *k, name_id name, ns at)
{
    const struct name_ref *who = &k->t->h.names[name];
    struct thread *thread = &k->threads[who->client];
    *LIST_ADD(&k->t->h.arena,
              &k->bursts) = (struct burst){.at = at, .era = k->faults + k->grants[who->lane], .thread = name};
    if (k->t->h.arena.failed)
        return 0;
    *(thread->last == 0 ? &thread->first : &k->bursts.row[thread->last - 1].next) = k->bursts.n;
    return thread->last = k->bursts.n;
}

static uint32_t burst_for(struct folding *k, const struct record *r)
{
    uint16_t client = history_client(&k->t->h, r);
    if (client == NONE16) {
        uint32_t of_cause = k->burst_of[r->cause];
        const struct burst *b = of_cause == 0 ? NULL : &k->bursts.row[of_cause - 1];
        bool sent_again = b != NULL && r->verb == V_LOSES && b->loses && !b->sends; /* a retransmission by TCP */
        return sent_again ? new_burst(k, b->thread, r->at) : of_cause;
    }
    uint32_t sender = k->burst_of[r->cause];
    if (sender != 0 && k->bursts.row != NULL && r->verb != V_SENDS && k->bursts.row[sender - 1].sends &&
        (r->verb == V_RECEIVES || history_record(&k->t->h, r->cause)->at == r->at))
        /* Receiving a message belongs to the sender's burst. Sending an answer does not, because two nodes can
         * answer each other for ever. */
        return sender;
    struct thread *thread = &k->threads[client];
    bool wakes = thread->last == 0 || (r->at > thread->at && r->verb != V_RECEIVES);
    thread->at = r->at;
    return wakes ? new_burst(k, r->actor, r->at) : thread->last;
}

static void add_to_burst(struct burst *b, const struct record *r, bool matters)
{
    name_id what = r->verb == V_RECEIVES ? field_name(r, RECEIVES_WHAT) : r->object;
    b->shape = hash_step(b->shape, (uint64_t)r->actor << 32 | (uint64_t)r->verb << 16 | what);
    for (int i = 0; r->verb == V_SENDS && i < V_SENDS_FIELDS; i++)
        b->shape = hash_step(b->shape, (uint64_t)field_value(r, i).v);
    b->sends = b->sends || r->verb == V_SENDS;
    b->busy = b->busy || matters || is_deed(r) || changes_conditions(r);
    b->loses = b->loses || r->verb == V_LOSES || r->verb == V_HOLDS ||
               (r->verb == V_RECEIVES && r->tag[RECEIVES_BOUNCED] != TAG_NONE);
    b->asks_to_renew = b->asks_to_renew || r->verb == V_RENEWS || r->verb == V_HEARTBEATS || r->verb == V_BEATS;
    b->renews = b->renews || r->verb == V_EXTENDS || r->verb == V_PROLONGS || r->verb == V_RENEWED;
}

static void find_bursts(struct folding *k)
{
    const struct history *h = &k->t->h;
    for (uint32_t number = 1; number <= h->n_records && !h->arena.failed; number++) {
        const struct record *r = history_record(h, number);
        k->faults += changes_conditions(r);
        if (r->verb == V_ACQUIRES && history_lane(h, r) != NONE16)
            k->grants[history_lane(h, r)]++;
        k->burst_of[number] = timeline_folds(k->t, number) ? 0 : burst_for(k, r);
        if (k->burst_of[number] != 0 && k->bursts.row != NULL)
            add_to_burst(&k->bursts.row[k->burst_of[number] - 1], r, k->matters[number]);
    }
}

/* --- series ------------------------------------------------------------------------------------------------ */

struct series {
    uint32_t n, most; /* the number of shapes, and the highest count */
    uint64_t shape[SHAPES];
    uint32_t count[SHAPES];
};

static uint32_t shape_in(const struct series *s, const struct burst *b)
{
    uint32_t i = 0;
    while (i < s->n && s->shape[i] != b->shape)
        i++;
    return i;
}

/* Counts the series that begins at burst `first`. Returns the burst after it, or 0, and always advances. */
static uint32_t measure(const struct folding *k, uint32_t first, struct series *s)
{
    uint32_t at = first;
    for (; at != 0; at = k->bursts.row[at - 1].next) {
        const struct burst *b = &k->bursts.row[at - 1];
        uint32_t i = shape_in(s, b);
        if (b->busy || b->era != k->bursts.row[first - 1].era || (i == s->n && (s->most > 1 || i == SHAPES)))
            break;
        s->n += i == s->n;
        s->shape[i] = b->shape;
        s->most = ++s->count[i] > s->most ? s->count[i] : s->most;
    }
    return at == first ? k->bursts.row[at - 1].next : at;
}

static void fold(struct folding *k, uint32_t first, uint32_t end, const struct series *s)
{
    const struct name_ref *who = &k->t->h.names[k->bursts.row[first - 1].thread];
    struct folded_rounds made = {-1, -1, .count = s->most, .thread = k->bursts.row[first - 1].thread,
                                 .lane = who->lane};
    bool seen[SHAPES] = {0}, renews = false, in_vain = false, sends = false;
    for (uint32_t at = first; at != end; at = k->bursts.row[at - 1].next) {
        struct burst *b = &k->bursts.row[at - 1];
        uint32_t i = shape_in(s, b);
        if (s->count[i] == 1)
            continue;
        b->folded = seen[i];
        b->polls = !b->renews && !b->loses;
        seen[i] = true;
        made.from = made.from < 0 ? b->at : made.from;
        made.again = made.again < 0 && b->folded ? b->at : made.again;
        made.to = b->at;
        renews = renews || b->renews;
        in_vain = in_vain || b->loses || b->asks_to_renew;
        sends = sends || b->sends;
    }
    made.kind = renews ? ROUNDS_RENEW : in_vain ? ROUNDS_LOST : ROUNDS_POLL;
    if (sends)
        made.kind = ROUNDS_SEND;
    *LIST_ADD(&k->t->h.arena, &k->rounds) = made;
}

static void fold_thread(struct folding *k, uint32_t at)
{
    while (at != 0) {
        struct series s = {0};
        uint32_t end = measure(k, at, &s);
        if (s.most >= k->least)
            fold(k, at, end, &s);
        at = end;
    }
}

static void drop_what_is_folded(struct timeline *t)
{
    uint32_t bars = 0, flights = 0;
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++)
        if (!is_transient_bar(t, b) || !timeline_folds(t, b->first) || !timeline_folds(t, b->last))
            t->bars[bars++] = *b;
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights; f++)
        if (!timeline_folds(t, f->b))
            t->flights[flights++] = *f;
    t->n_bars = bars;
    t->n_flights = flights;
}

void timeline_rounds(struct timeline *t, uint32_t least)
{
    struct arena *arena = &t->h.arena;
    struct folding k = {.t = t, .least = least};
    ASSERT(least >= 2);
    k.matters = arena_alloc(arena, t->h.n_records + 1);
    k.burst_of = arena_alloc(arena, (t->h.n_records + 1) * sizeof *k.burst_of);
    k.grants = arena_alloc(arena, (t->h.n_lanes + 1) * sizeof *k.grants);
    k.threads = arena_alloc(arena, (t->h.plan->n_clients + 1) * sizeof *k.threads);
    if (arena->failed)
        return;
    find_what_matters(&k);
    find_bursts(&k);
    if (arena->failed || k.bursts.row == NULL)
        return;
    for (uint32_t i = 0; i < t->h.plan->n_clients; i++)
        fold_thread(&k, k.threads[i].first);
    for (uint32_t i = 0; i < t->h.n_records; i++) {
        const struct burst *b = k.burst_of[i + 1] == 0 ? NULL : &k.bursts.row[k.burst_of[i + 1] - 1];
        t->folded[i] |= b != NULL && b->folded;
        t->polls[i] = b != NULL && b->polls;
    }
    t->rounds = k.rounds.row;
    t->n_rounds = k.rounds.n;
    drop_what_is_folded(t);
}
