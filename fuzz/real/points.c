/* SPDX-License-Identifier: MIT
 *
 * points.c - reads injection points and fault lengths off a run.
 */
#include "fuzz/real/points.h"

#include "scenarios/language/syntax/lexer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KINDS_MAX = 1024, PER_KIND = 2 };
#define BURST (100 * NS_PER_MS) /* events that follow each other so closely are one moment */
#define JUST_AFTER (50 * NS_PER_MS)

struct kinds {
    struct kind {
        uint64_t hash;
        uint32_t node, count;
    } row[KINDS_MAX];
    uint32_t n;
};

/* How often this node has done this before. If another node did it first, or the table is full: often. */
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
    char label[REAL_LABEL_BYTES], ordinal[16] = "";
    uint32_t count = 0;
    request_label(real_text(t->run, e), label);
    for (const struct real_event *x = t->run->events; x <= e; x++)
        count += x->node == e->node && x->kind == e->kind && request_contains(real_text(t->run, x), label);
    if (count > 1)
        (void)snprintf(ordinal, sizeof ordinal, " #%u", (unsigned)count);
    (void)snprintf(p->event, sizeof p->event, "%s %s \"%s\"%s", t->plan->node[e->node].name,
                   e->kind == REAL_SENDS ? "sends" : "prints", label, ordinal);
}

/* What comes before the judged line goes first, and then the line itself. */
static uint32_t distance_to_judged(const struct trial *t, const struct real_event *e)
{
    enum { FAR = 20 };
    uint32_t after = 0, before = 0;
    if (e->kind == REAL_PRINTS)
        return 1;
    for (const struct real_event *x = e + 1; after < FAR; x++) {
        if (x == t->run->events + t->run->n_events)
            after = FAR;
        else if (x->node == e->node && real_is_judged(t->plan, t->run, x))
            break;
        else
            after += x->node == e->node && x->kind == REAL_SENDS;
    }
    for (const struct real_event *x = e; before < FAR; x--) {
        if (x == t->run->events)
            before = FAR;
        if (x == t->run->events || (x->node == e->node && real_is_judged(t->plan, t->run, x)))
            break;
        before += x->node == e->node && x->kind == REAL_SENDS;
    }
    return 2 * after < 2 * before + 1 ? 2 * after : 2 * before + 1;
}

static int by_distance(const void *a, const void *b)
{
    const struct point *p = a, *q = b;
    return p->distance != q->distance ? (int)p->distance - (int)q->distance : (int)p->index - (int)q->index;
}

struct point *points_of(const struct trial *t, uint32_t *n)
{
    struct kinds kinds = {0};
    struct roles roles = {0};
    uint32_t server[REAL_NODES_MAX];
    ns latest[REAL_NODES_MAX + 1] = {0};
    struct point *points = calloc((size_t)KINDS_MAX * PER_KIND, sizeof *points);
    memset(server, 0xff, sizeof server);
    *n = 0;
    for (uint32_t i = 0; i < t->run->n_events && points != NULL; i++) {
        const struct real_event *e = &t->run->events[i];
        const ns silent_from = latest[e->node];
        if (e->kind == REAL_STARTS || e->kind == REAL_SENDS || real_is_judged(t->plan, t->run, e))
            latest[e->node] = e->at;
        roles_follow(&roles, e);
        if (!real_is_worker(t->plan, e->node) ||
            !((e->kind == REAL_SENDS && e->to != e->node) || real_is_judged(t->plan, t->run, e)))
            continue;
        if (e->kind == REAL_SENDS && t->plan->servers >> e->to & 1)
            server[e->node] = e->to;
        uint64_t kind = hash_step(request_kind(t->run, e), hash_text(t->plan->node[e->node].command));
        if (count_kind(&kinds, kind, e->node) >= PER_KIND)
            continue;
        struct point *p = &points[(*n)++];
        const uint32_t last = server[e->node];
        const struct real_cluster *cluster = last == NONE32 ? NULL : real_cluster_of(t->plan, last);
        *p = (struct point){"",
                            e->node,
                            last,
                            cluster == NULL ? last : roles_current(&roles, cluster),
                            distance_to_judged(t, e),
                            i,
                            silent_from,
                            e->at,
                            e->kind == REAL_SENDS};
        name_event(t, e, p);
    }
    if (points != NULL)
        qsort(points, *n, sizeof *points, by_distance);
    return points;
}

uint32_t lengths_of(const struct trial *t, ns lengths[MOMENTS_MAX])
{
    struct kinds kinds = {0};
    const struct real_fault *f = &t->plan->fault[0];
    ns begins = NS_NEVER, last = NS_NEVER;
    uint32_t n = 0;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        begins = e->kind == REAL_FAULT_BEGINS && begins == NS_NEVER ? e->at : begins;
        if (!real_is_worker(t->plan, e->node) || (e->kind != REAL_SENDS && e->kind != REAL_PRINTS) ||
            count_kind(&kinds, hash_step(request_kind(t->run, e), e->node), e->node) > 0)
            continue;
        if (begins >= e->at || e->at - begins + BURST >= f->duration)
            continue;
        n -= last != NS_NEVER && e->at - last <= BURST;
        if (n == MOMENTS_MAX)
            break;
        last = e->at;
        lengths[n++] = (e->at - begins + JUST_AFTER) / NS_PER_MS * NS_PER_MS;
    }
    return n;
}
