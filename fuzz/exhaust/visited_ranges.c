/* SPDX-License-Identifier: MIT
 *
 * visited_ranges.c - a chained hash table of spans. visited_ranges.h defines lines and spans.
 *
 * Single states go into the smaller table of visited.h, except with LEFT_ENOUGH: then they need a time, and are stored
 * as spans of one place. Missing a visited state costs only time, but a new state must never count as visited.
 */
#include "fuzz/exhaust/visited_ranges.h"

#include <stdlib.h>

#include "sim/sim.h"

#define SPANS_FIRST 1024U
#define CHAIN_MAX 48 /* spans that are looked at for one key. Missing one costs only time */

struct span {
    uint64_t key;
    struct places places;
    ns at;
    uint32_t next; /* 1 + index of the next span in the bucket; 0: none */
    uint32_t left;
};

static uint64_t bytes_of_spans(uint64_t n) { return n * (sizeof(struct span) + sizeof(uint32_t)); }

uint64_t known_bytes(const struct known *k) { return visited_bytes(&k->states) + bytes_of_spans(k->max_spans); }

uint64_t known_count(const struct known *k) { return k->states.n + k->n_spans; }

bool known_begin(struct known *k, enum time_left time_left, uint64_t most_bytes)
{
    *k = (struct known){.time_left = time_left, .most = most_bytes};
    return visited_begin(&k->states, most_bytes);
}

void known_end(struct known *k)
{
    visited_end(&k->states);
    free(k->spans);
    free(k->heads);
    *k = (struct known){0};
}

static uint32_t *head_of(const struct known *k, uint64_t key) { return &k->heads[hash_mix(key) & (k->max_spans - 1)]; }

static void link_span(struct known *k, uint32_t i)
{
    uint32_t *head = head_of(k, k->spans[i].key);
    k->spans[i].next = *head;
    *head = i + 1;
}

/* Doubles the table. The old and the new arrays must fit into the memory limit together. */
static bool grow(struct known *k)
{
    uint32_t max = k->max_spans == 0 ? SPANS_FIRST : 2 * k->max_spans;
    if (max > UINT32_MAX / 64 || known_bytes(k) + bytes_of_spans(max) > k->most)
        return false;
    struct span *spans = realloc(k->spans, max * sizeof *spans);
    uint32_t *heads = spans == NULL ? NULL : calloc(max, sizeof *heads);
    k->spans = spans == NULL ? k->spans : spans;
    if (heads == NULL)
        return false;
    free(k->heads);
    k->heads = heads;
    k->max_spans = max;
    k->states.most = k->most - bytes_of_spans(max);
    for (uint32_t i = 0; i < k->n_spans; i++)
        link_span(k, i);
    return true;
}

/* Trims from both ends of *new what stored spans cover, and stores the remainder, by extending a neighbour if
 * possible. A stored span counts only if it was visited no later, and with at least as many faults left. */
static enum seen add_span(struct known *k, struct span *new)
{
    struct places *p = &new->places;
    struct span *beside = NULL;
    for (bool narrower = k->n_spans > 0; narrower;) {
        narrower = false;
        for (uint32_t i = *head_of(k, new->key), n = 0; i > 0 && n < CHAIN_MAX; i = k->spans[i - 1].next, n++) {
            struct span *old = &k->spans[i - 1];
            if (old->key != new->key || old->at > new->at || old->left < new->left || old->places.first > p->last + 1 ||
                old->places.last < p->first - 1)
                continue;
            struct places was = *p;
            p->first = old->places.first <= p->first ? old->places.last + 1 : p->first;
            p->last = old->places.last >= was.last ? old->places.first - 1 : p->last;
            if (p->first > p->last)
                return SEEN_BEFORE;
            narrower |= p->first != was.first || p->last != was.last;
            beside = old->at == new->at && old->left == new->left ? old : beside;
        }
    }
    if (beside != NULL && beside->places.first <= p->last + 1 && beside->places.last >= p->first - 1) {
        beside->places.first = p->first < beside->places.first ? p->first : beside->places.first;
        beside->places.last = p->last > beside->places.last ? p->last : beside->places.last;
        return SEEN_NEW;
    }
    if (k->n_spans == k->max_spans && !grow(k))
        return SEEN_NO_ROOM;
    k->spans[k->n_spans] = *new;
    link_span(k, k->n_spans++);
    return SEEN_NEW;
}

static struct span span_of(const struct known *k, uint64_t key, ns at)
{
    return (struct span){.key = k->time_left == LEFT_EXACT ? hash_step(key, (uint64_t)at) : key,
                         .at = k->time_left == LEFT_ENOUGH ? at : 0};
}

enum seen known_state(struct known *k, uint64_t digest, uint32_t left, ns at)
{
    struct span span = span_of(k, digest, at);
    span.left = left;
    return k->time_left == LEFT_ENOUGH ? add_span(k, &span) : visited_add(&k->states, span.key, left);
}

enum seen known_line(struct known *k, uint64_t key, ns at, struct places *places)
{
    struct span span = span_of(k, key, at);
    ASSERT(places->first <= places->last);
    span.places = *places;
    enum seen seen = add_span(k, &span);
    *places = span.places;
    return seen;
}
