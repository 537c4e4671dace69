/* SPDX-License-Identifier: MIT
 *
 * visited_ranges.c - a chained hash table of spans, with an undo log. visited_ranges.h defines lines and spans.
 *
 * Single states go into the smaller table of visited.h, except with LEFT_ENOUGH: then they need a time, and are stored
 * as spans of one place. Missing a visited state costs only time, but a new state must never count as visited.
 */
#include "fuzz/exhaust/visited_ranges.h"

#include <stdlib.h>

#include "sim/base/arena.h"
#include "sim/sim.h"

#define SPANS_FIRST 1024U
#define CHANGES_MAX (1U << 16)
#define CHAIN_MAX 48 /* spans that are looked at for one key. Missing one costs only time */

struct span {
    uint64_t key;
    struct places places;
    ns at;
    uint32_t next; /* 1 + index of the next span in the bucket; 0: none */
    uint16_t left;
    uint16_t additions; /* see known_additions() */
};

/* An entry of the undo log: a new state, or a span that grew. New spans are undone by lowering n_spans. */
struct known_change {
    uint64_t key;
    uint32_t span; /* NONE32: a state */
    struct places was;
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
    free(k->changes);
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

static void note_change(struct known *k, struct known_change change)
{
    if (!k->trial.on)
        k->marked = k->marked && k->n_changes < CHANGES_MAX && LIST_ROOM(k->changes, k->n_changes, k->max_changes);
    if (k->marked || k->trial.on)
        k->changes[k->n_changes++] = change;
}

static bool trial_is_full(struct known *k)
{
    return k->trial.on &&
           (k->n_changes - k->trial.changes == CHANGES_MAX || !LIST_ROOM(k->changes, k->n_changes, k->max_changes));
}

void known_mark(struct known *k)
{
    k->marked = true;
    k->marked_spans = k->n_spans;
    k->n_changes = 0;
}

static void take_back(struct known *k, uint32_t changes, uint32_t spans)
{
    while (k->n_changes > changes) {
        const struct known_change *change = &k->changes[--k->n_changes];
        if (change->span == NONE32)
            visited_forget(&k->states, change->key);
        else
            k->spans[change->span].places = change->was;
    }
    while (k->n_spans > spans) { /* the newest span is the first of its bucket */
        const struct span *span = &k->spans[--k->n_spans];
        *head_of(k, span->key) = span->next;
    }
}

bool known_forget(struct known *k)
{
    if (k->marked)
        take_back(k, 0, k->marked_spans);
    return k->marked;
}

void known_begin_trial(struct known *k)
{
    ASSERT(!k->trial.on);
    k->n_changes = k->marked ? k->n_changes : 0;
    k->trial = (struct known_trial){true, k->n_spans, k->n_changes};
}

void known_end_trial(struct known *k, bool keep)
{
    ASSERT(k->trial.on);
    if (!keep)
        take_back(k, k->trial.changes, k->trial.spans);
    k->trial.on = false;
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
        note_change(k, (struct known_change){0, (uint32_t)(beside - k->spans), beside->places});
        beside->places.first = p->first < beside->places.first ? p->first : beside->places.first;
        beside->places.last = p->last > beside->places.last ? p->last : beside->places.last;
        beside->additions = (uint16_t)(beside->additions + (beside->additions < UINT16_MAX));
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
    at = (ns)((uint64_t)at - (uint64_t)k->end);
    return (struct span){.key = k->time_left == LEFT_EXACT ? hash_step(key, (uint64_t)at) : key,
                         .at = k->time_left == LEFT_ENOUGH ? at : 0,
                         .additions = 1};
}

enum seen known_state(struct known *k, uint64_t digest, uint32_t left, ns at)
{
    struct span span = span_of(k, digest, at);
    ASSERT(left <= UINT16_MAX);
    span.left = (uint16_t)left;
    if (trial_is_full(k))
        return SEEN_NO_ROOM;
    if (k->time_left == LEFT_ENOUGH)
        return add_span(k, &span);
    enum seen seen = visited_add(&k->states, span.key, left);
    if (seen == SEEN_NEW)
        note_change(k, (struct known_change){.key = span.key, .span = NONE32});
    return seen;
}

enum seen known_line(struct known *k, uint64_t key, ns at, struct places *places)
{
    struct span span = span_of(k, key, at);
    ASSERT(places->first <= places->last);
    span.places = *places;
    enum seen seen = trial_is_full(k) ? SEEN_NO_ROOM : add_span(k, &span);
    *places = span.places;
    return seen;
}

uint32_t known_additions(const struct known *k, uint64_t key, ns at)
{
    const struct span line = span_of(k, key, at);
    uint32_t additions = 0;
    for (uint32_t i = k->n_spans == 0 ? 0 : *head_of(k, line.key), n = 0; i > 0 && n < CHAIN_MAX; n++) {
        const struct span *span = &k->spans[i - 1];
        additions += span->key == line.key && span->at == line.at ? span->additions : 0;
        i = span->next;
    }
    return additions;
}
