/* SPDX-License-Identifier: MIT
 *
 * points.c - reads injection points and fault lengths off a run.
 *
 * The meaning of an event's `number` depends on its kind (struct real_event). For a fault, it is the index in the plan.
 * For a REAL_FILE, it is 1 + the index of the event of the SQLite transaction that this file lock opens, or 0.
 */
#include "fuzz/real/points.h"

#include "scenarios/src/language/syntax/lexer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KINDS_MAX = 1024, PER_KIND = 2 };
enum { NEAR = 6, FAR = 10 };    /* distances to a judged line */
enum { LONG_WAIT = 10 };        /* seconds; longer waits are one context */
#define BURST (100 * NS_PER_MS) /* events that follow each other so closely are one moment */
#define JUST_AFTER (50 * NS_PER_MS)

struct kinds {
    struct kind {
        uint64_t hash;
        uint32_t node, count;
    } row[KINDS_MAX];
    uint32_t n;
};

/* Counts an event, and returns how often the node had its kind before. Returns UINT32_MAX if another node had it
 * first, or if the table is full. */
static uint32_t count_kind(struct kinds *kinds, uint64_t hash, uint32_t node)
{
    struct kind *k = kinds->row;
    while (k < kinds->row + kinds->n && k->hash != hash)
        k++;
    if (k == kinds->row + KINDS_MAX)
        return UINT32_MAX;
    if (k == kinds->row + kinds->n)
        kinds->row[kinds->n++] = (struct kind){hash, node, 0};
    return k->node == node ? k->count++ : UINT32_MAX;
}

struct duration_text duration_text(ns length)
{
    struct duration_text d;
    duration_format(length, d.text, sizeof d.text);
    if (length > 60 * NS_PER_S && length < 120 * NS_PER_S && length % NS_PER_S == 0)
        (void)snprintf(d.text, sizeof d.text, "%ds", (int)(length / NS_PER_S));
    return d;
}

static void name_event(const struct trial *t, const struct real_event *e, struct point *p)
{
    static const char *const verbs[] = {[REAL_SENDS] = "sends", [REAL_PRINTS] = "prints", [REAL_FILE] = "does"};
    char label[REAL_LABEL_BYTES], ordinal[16] = "";
    uint32_t count = 0;
    request_label(real_text(t->run, e), label);
    for (const struct real_event *x = t->run->events; x <= e; x++)
        count += x->node == e->node && x->kind == e->kind && request_contains(real_text(t->run, x), label);
    if (count > 1)
        (void)snprintf(ordinal, sizeof ordinal, " #%u", (unsigned)count);
    (void)snprintf(p->event, sizeof p->event, "%s %s \"%s\"%s", t->plan->node[e->node].name, verbs[e->kind], label,
                   ordinal);
}

static bool is_point(const struct trial *t, const struct real_event *e)
{
    return real_is_worker(t->plan, e->node) &&
           ((e->kind == REAL_SENDS && e->to != e->node) || e->kind == REAL_FILE || real_is_judged(t->plan, t->run, e));
}

/* Nodes with one command do the same, unless the `may` lines treat them differently. Redis scripts differ by hash. */
static uint64_t kind_of(const struct trial *t, const struct real_event *e)
{
    const char *text = real_text(t->run, e);
    uint64_t kind = hash_step(request_kind(t->run, e), hash_text(t->plan->node[e->node].command));
    for (uint32_t i = 0; i < t->plan->rules->n_mays; i++)
        kind = hash_step(kind, t->plan->rules->may[i].nodes >> e->node & 1);
    if (real_begins_with(text, "EVALSHA"))
        kind = hash_step(kind, hash_bytes(text, strnlen(text, sizeof "EVALSHA 01234567")));
    return kind;
}

/* SQLite takes several file locks for one transaction. The first stands for the transaction; the others are *inner*. */
static bool is_inner_lock(const struct real_event *e) { return e->is_of_sqlite && e->number == 0; }

/* Equal for statements that do the same. Transactions of SQLite differ by the pages that they change. */
static uint64_t statement_of(const struct trial *t, const struct real_event *e)
{
    if (e->kind == REAL_FILE && e->number != 0)
        e = &t->run->events[e->number - 1];
    return hash_step(request_shape(t->run, e), e->kind == REAL_WRITES ? e->size : 0);
}

/* How many points of its node lie between this one and the next judged line in that direction, up to FAR. */
static uint32_t points_to_judged(const struct trial *t, const struct real_event *e, int direction)
{
    uint32_t n = 0;
    for (int64_t i = e - t->run->events + direction; i >= 0 && i < t->run->n_events && n < FAR; i += direction) {
        const struct real_event *x = &t->run->events[i];
        if (x->node != e->node || !is_point(t, x) || is_inner_lock(x))
            continue;
        if (x->kind == REAL_PRINTS)
            return n;
        n++;
    }
    return FAR;
}

/* What comes before a judged line usually writes the data. So that goes first, and then the line itself. */
static uint32_t distance_to_judged(const struct trial *t, const struct real_event *e)
{
    if (e->kind == REAL_PRINTS)
        return 1;
    const uint32_t ahead = 2 * points_to_judged(t, e, 1), behind = 2 * points_to_judged(t, e, -1) + 3;
    return ahead < behind ? ahead : behind;
}

/* A request of an unknown protocol never counts as a handshake. */
static bool is_handshake(const struct trial *t, const struct real_event *e)
{
    return e->kind == REAL_SENDS && e->protocol != PROTOCOL_OTHER && request_is_handshake(t->run, e);
}

static uint32_t rank_of(const struct trial *t, const struct real_event *e, uint32_t distance)
{
    char label[REAL_LABEL_BYTES];
    const char *text = real_text(t->run, e);
    request_label(text, label);
    if (e->is_of_sqlite && (is_inner_lock(e) || t->run->events[e->number - 1].kind == REAL_READS))
        return distance + NEAR;
    if (e->kind != REAL_SENDS)
        return distance;
    if (is_handshake(t, e))
        return distance + 2 * FAR;
    if (request_only_reads(t->run, e))
        return distance + NEAR;
    const bool is_about_lock = request_contains(label, "lock") || request_contains(label, "lease") ||
                               request_contains(label, "leader") || request_contains(label, "SETNX");
    return is_about_lock && distance > NEAR ? NEAR : distance;
}

/* Whether a pause before this event holds up one of the verdict's declared writes. A transaction of SQLite is held up
 * at the lock that opens it. */
static bool is_declared_write(const struct trial *t, const struct real_event *e)
{
    for (uint32_t i = 0; i < t->verdict.n_declared_writes; i++) {
        const struct real_event *write = t->verdict.declared_write[i];
        if (e == write || (e->kind == REAL_FILE && e->number == real_number(t->run, write)))
            return true;
    }
    return false;
}

static int by_rank(const void *a, const void *b)
{
    const struct point *p = a, *q = b;
    return p->rank != q->rank ? (int)p->rank - (int)q->rank : (int)p->index - (int)q->index;
}

/* The statements that a node has made so far. */
struct statements {
    struct kinds seen;
    uint64_t previous[REAL_NODES_MAX + 1], current[REAL_NODES_MAX + 1]; /* its latest transactions in SQLite */
    ns started[REAL_NODES_MAX + 1];
};

/* A statement is also new when it first changes rows, as a poll does that gets a job. SQLite shows no text, so there a
 * write is told apart by the transaction before it too, and by whether the node is still starting. */
static bool is_new_statement(struct statements *s, const struct trial *t, const struct real_event *e)
{
    const bool is_answered_sql = e->protocol == PROTOCOL_POSTGRES && real_answer_to(e) != NULL;
    if (e->is_of_sqlite ? is_inner_lock(e) : !is_answered_sql)
        return false;
    uint64_t context = is_answered_sql && e->exchange->has_changed_data;
    const bool is_sqlite_write = e->is_of_sqlite && t->run->events[e->number - 1].kind == REAL_WRITES;
    if (is_sqlite_write)
        context = hash_step(s->previous[e->node], e->at == s->started[e->node]);
    context = hash_step(hash_step(context, kind_of(t, e)), statement_of(t, e));
    return count_kind(&s->seen, context, e->node) < (is_sqlite_write ? PER_KIND : 1);
}

struct point *points_of(const struct trial *t, uint32_t *n)
{
    struct kinds kinds = {0}, contexts = {0};
    struct statements statements = {0};
    struct roles roles = {0};
    uint32_t server[REAL_NODES_MAX];
    ns latest[REAL_NODES_MAX + 1] = {0};
    /* Each point needs a low count in one of three tables of KINDS_MAX rows. A row admits at most PER_KIND points in
     * `kinds`, one in `contexts`, and PER_KIND in `statements`. A kind that finds no row admits none. Each
     * declared write may add a point. */
    struct point *points = calloc((size_t)KINDS_MAX * (2 * PER_KIND + 1) + REAL_DECLARED_WRITES_MAX, sizeof *points);
    memset(server, 0xff, sizeof server);
    *n = 0;
    for (uint32_t i = 0; i < t->run->n_events && points != NULL; i++) {
        const struct real_event *e = &t->run->events[i];
        const ns silent_from = latest[e->node];
        if (e->kind == REAL_STARTS || is_point(t, e))
            latest[e->node] = e->at;
        if (e->kind == REAL_STARTS)
            statements.started[e->node] = e->at;
        /* The kinds after REAL_FILE are REAL_READS and REAL_WRITES: SQLite's transactions, and writes to shared
         * files. */
        if (e->kind > REAL_FILE) {
            statements.previous[e->node] = statements.current[e->node];
            statements.current[e->node] = statement_of(t, e);
        }
        roles_follow(&roles, e);
        if (!is_point(t, e))
            continue;
        if (e->kind == REAL_SENDS && t->plan->servers >> e->to & 1)
            server[e->node] = e->to;
        /* Of many polls, the one that gets a job has another context, and so has a request after a longer wait. */
        const uint32_t distance = distance_to_judged(t, e), earlier = count_kind(&kinds, kind_of(t, e), e->node);
        const ns waited = (e->at - silent_from) / NS_PER_S;
        const uint64_t context = hash_step(distance < NEAR ? distance : NEAR,
                                           (uint64_t)(waited < LONG_WAIT ? waited : LONG_WAIT));
        const bool is_new = !is_inner_lock(e) && count_kind(&contexts, hash_step(kind_of(t, e), context), e->node) == 0;
        const bool is_write = is_declared_write(t, e), is_different = is_new_statement(&statements, t, e) || is_write;
        const bool is_minor = !is_new && earlier >= PER_KIND;
        if (is_minor && !is_different)
            continue;
        const uint32_t last = server[e->node];
        const struct real_cluster *cluster = last == NONE32 ? NULL : real_cluster_of(t->plan, last);
        points[*n] = (struct point){.node = e->node,
                                    .server = last,
                                    .primary = cluster == NULL ? last : roles_current(&roles, cluster),
                                    .rank = rank_of(t, e, distance) + (is_new || is_different ? 0 : FAR),
                                    .index = i,
                                    .silent_from = silent_from,
                                    .at = e->at,
                                    .kind = e->kind,
                                    .is_minor = is_minor,
                                    .is_declared_write = is_write,
                                    .is_datagram = e->is_datagram,
                                    .is_handshake = earlier == 0 && is_handshake(t, e)};
        name_event(t, e, &points[(*n)++]);
    }
    if (points != NULL)
        qsort(points, *n, sizeof *points, by_rank);
    return points;
}

static bool add_step(struct arena *arena, struct interner *known, const char *where, uint64_t step)
{
    char name[40];
    const uint32_t before = known->text.n;
    const int n = snprintf(name, sizeof name, "%s %llx", where, (unsigned long long)step);
    return intern(arena, known, name, (size_t)n) == before;
}

bool points_of_recovery(const struct trial *t, struct arena *arena, struct interner *known, struct recovery *out)
{
    uint64_t previous[REAL_NODES_MAX + 1] = {0};
    uint32_t since_restart[REAL_NODES_MAX + 1] = {0}; /* steps that are still to count as a recovery */
    bool is_faulty = false, has_new = false;
    if (out != NULL)
        out->n = 0;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        is_faulty |= e->kind == REAL_FAULT_BEGINS;
        if (e->kind == REAL_STARTS && is_faulty) {
            previous[e->node] = 0;
            since_restart[e->node] = RECOVERY_STEPS;
        }
        if (!is_point(t, e) || is_handshake(t, e))
            continue;
        const uint64_t kind = kind_of(t, e), step = hash_step(previous[e->node], kind);
        const bool follows_restart = since_restart[e->node] > 0;
        previous[e->node] = kind;
        if (follows_restart)
            since_restart[e->node]--;
        has_new |= add_step(arena, known, "run", step);
        /* A step gives a point if it follows a fault and is new. Steps just after a restart are a set of their own.
         * `is_faulty` is tested last, so that the steps before the fault become known too. */
        if (out == NULL || out->n == RECOVERY_STEPS ||
            !add_step(arena, known, follows_restart ? "restart" : "recovery", step) || !is_faulty)
            continue;
        struct point *p = &out->point[out->n++];
        *p = (struct point){.node = e->node, .rank = rank_of(t, e, distance_to_judged(t, e)), .kind = e->kind};
        name_event(t, e, p);
    }
    return has_new;
}

/* The keys of the latest lines with a token before a fault. */
enum { OWNED_MAX = 64 };
struct owned {
    struct kind row[OWNED_MAX]; /* a ring; `count` is 0 in a free row */
    uint32_t n;
};

/* What the event means, if it is the first line since the fault in which a node has a key that another one had. */
static enum real_meaning take_over(struct owned *owned, const struct trial *t, const struct real_event *e,
                                   bool is_faulty)
{
    struct real_write_line read;
    const struct real_line *line = real_read_token(t->plan, t->run, e, &read);
    enum real_meaning meaning = MEANS_NOTHING;
    if (line == NULL || line->meaning == MEANS_REFUSED)
        return MEANS_NOTHING;
    const uint64_t key = hash_text(read.key);
    if (!is_faulty)
        owned->row[owned->n++ % OWNED_MAX] = (struct kind){key, e->node, 1};
    for (struct kind *k = owned->row; k < owned->row + OWNED_MAX && is_faulty; k++)
        if (k->count != 0 && k->hash == key && k->node != e->node) {
            k->count = 0;
            meaning = line->meaning;
        }
    return meaning;
}

uint32_t lengths_of(const struct trial *t, ns lengths[MOMENTS_MAX])
{
    struct kinds kinds = {0};
    struct owned owned = {0};
    const struct real_fault *f = &t->plan->fault[t->plan->n_faults - 1];
    ns begins = NS_NEVER, last = NS_NEVER;
    bool has_takeover = false;
    uint32_t n = 0;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        if (e->kind == REAL_FAULT_BEGINS && &t->plan->fault[e->number] == f)
            begins = e->at;
        const enum real_meaning taken = take_over(&owned, t, e, begins != NS_NEVER);
        if (!real_is_worker(t->plan, e->node) ||
            (e->kind != REAL_SENDS && e->kind != REAL_PRINTS && e->kind != REAL_FILE) ||
            (count_kind(&kinds, hash_step(request_kind(t->run, e), e->node), e->node) > 0 && taken == MEANS_NOTHING))
            continue;
        /* Skips events before the fault, those from BURST before its end on, and those of its own nodes at the instant
         * when it begins. */
        if (begins > e->at || e->at - begins + BURST >= f->duration || (begins == e->at && f->nodes >> e->node & 1))
            continue;
        /* An event within BURST of the previous one replaces that one's length. */
        n -= last != NS_NEVER && e->at - last <= BURST;
        last = NS_NEVER;
        if (n == MOMENTS_MAX && (taken == MEANS_NOTHING || has_takeover))
            continue;
        n -= n == MOMENTS_MAX;
        has_takeover |= taken != MEANS_NOTHING;
        /* A new owner may finish within a BURST, so the fault ends at once after its claim, and that length stays. */
        if (taken != MEANS_CLAIM)
            last = e->at;
        lengths[n++] = (e->at - begins + (taken == MEANS_CLAIM ? NS_PER_MS : JUST_AFTER)) / NS_PER_MS * NS_PER_MS;
    }
    return n;
}
