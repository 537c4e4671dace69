/* SPDX-License-Identifier: MIT
 *
 * window.c - see window.h.
 */
#include "reports/page/window.h"

#include <stdlib.h>
#include <string.h>

#include "model/plan/internal_events.h"
#include "reports/page/timeline.h"
#include "scenarios/src/runner/judgement.h"

/* The first violation that counts; a sign is better than nothing. NULL: nothing broke. */
static const struct violation *centre(const struct run *r)
{
    const struct violation *best = NULL;
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        bool sign = !violation_is_failure(r, i);
        if (best == NULL || (!sign && !violation_is_failure(r, (uint32_t)(best - r->violation))))
            best = v;
    }
    return best;
}

/* Shows a record, by its number, if there is room: true when it is shown. */
static bool show(struct window *w, uint32_t number, uint32_t *room)
{
    if (w->shown[number - 1] > 0)
        return true;
    if (*room == 0)
        return false;
    *room -= 1;
    w->shown[number - 1] = 1;
    return true;
}

/* A record and what led to it, back to where nothing did. */
static void show_causes(struct window *w, const struct record *records, uint32_t number, uint32_t *room)
{
    while (number > 0 && show(w, number, room))
        number = records[number - 1].cause;
}

/* The stretch grows at its beginning or its end, until it has one record more that takes room. */
static void grow(struct window *w, bool back, uint32_t *room)
{
    for (uint32_t before = *room; *room == before && (back ? w->first > 0 : w->last + 1 < w->total);) {
        uint32_t next = back ? w->first - 1 : w->last + 1;
        if (!show(w, next + 1, room))
            return;
        w->first = back ? next : w->first;
        w->last = back ? w->last : next;
    }
}

/* What the others left goes to the stretch, three parts of four before it. */
static void fill(struct window *w, uint32_t room)
{
    uint32_t width = NONE32;
    while (room > 0 && width != w->last - w->first) {
        width = w->last - w->first;
        for (int i = 0; i < 4; i++)
            grow(w, i < 3, &room);
    }
}

/* Where nothing broke, what kept it whole: the first refusal or failure. 1 + its index; 0: there is none. */
static uint32_t first_no(const struct window *w, const struct record *records)
{
    for (uint32_t i = 0; i < w->total; i++)
        if (!w->left_out[i] && (records[i].verb == V_REFUSES || records[i].verb == V_FAILED))
            return i + 1;
    return 0;
}

static void choose(struct window *w, const struct run *r, const struct record *records, uint32_t most)
{
    const struct violation *v = centre(r);
    uint32_t part = most / 8, number = v != NULL ? v->record : first_no(w, records);
    uint32_t causes = part, others = part, rest = part, stretch = most - 3 * part;
    w->first = w->last = number == 0 ? 0 : number - 1;
    (void)show(w, w->first + 1, &stretch);
    show_causes(w, records, number, &causes);
    show_causes(w, records, v != NULL ? v->other : 0, &others);
    for (uint32_t i = 0; i < r->n_violations; i++) {
        if (r->violation[i].record > 0)
            (void)show(w, r->violation[i].record, &rest);
        if (r->violation[i].other > 0)
            (void)show(w, r->violation[i].other, &rest);
    }
    for (uint32_t i = 0; i < w->total; i++)
        if (record_begins_fault(&records[i]))
            (void)show(w, i + 1, &rest);
    fill(w, stretch + causes + others + rest);
}

/* Counts those that are shown, and gives each its place. */
static void number(struct window *w)
{
    for (uint32_t i = 0; i < w->total; i++)
        w->n += w->shown[i];
    w->number = malloc((w->n + 1) * sizeof *w->number);
    if (w->number == NULL) {
        w->failed = true;
        return;
    }
    uint32_t n = 0;
    for (uint32_t i = 0; i < w->total; i++) {
        if (w->shown[i] == 0)
            continue;
        w->number[n++] = i + 1;
        w->shown[i] = n;
    }
}

/* An inner event, or the arrival of its message, unless a violation names it. */
static bool is_inner(const struct run *r, const struct record *records, uint32_t number)
{
    const struct record *e = &records[number - 1];
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (r->violation[i].record == number || r->violation[i].other == number)
            return false;
    return is_inner_event(&r->c->model, e->verb == V_RECEIVES && e->cause > 0 ? &records[e->cause - 1] : e);
}

void window_make(struct window *w, const struct run *r, const uint8_t *folded, uint32_t most)
{
    ASSERT(most >= WINDOW_LEAST);
    memset(w, 0, sizeof *w);
    const struct record *records = sim_trace(r->sim, &w->total);
    w->shown = calloc(w->total + 1, sizeof *w->shown);
    w->left_out = calloc(w->total + 1, sizeof *w->left_out);
    w->failed = w->shown == NULL || w->left_out == NULL;
    if (w->failed)
        return;
    uint32_t wanted = 0;
    for (uint32_t i = 0; i < w->total; i++) {
        w->left_out[i] = (folded != NULL && folded[i]) || is_inner(r, records, i + 1);
        w->shown[i] = w->left_out[i]; /* so that it takes no room */
        wanted += !w->left_out[i];
    }
    w->whole = wanted <= most;
    if (w->whole)
        w->last = w->total > 0 ? w->total - 1 : 0;
    else
        choose(w, r, records, most);
    for (uint32_t i = 0; i < w->total; i++)
        w->shown[i] = (w->whole || w->shown[i]) && !w->left_out[i];
    number(w);
    ASSERT(w->failed || w->n <= most);
}

int32_t window_cause(const struct window *w, const struct run *r, uint32_t number)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    uint32_t cause = records[number - 1].cause;
    while (cause > 0 && w->left_out[cause - 1])
        cause = records[cause - 1].cause;
    return window_index(w, cause);
}

void window_free(struct window *w)
{
    free(w->number);
    free(w->shown);
    free(w->left_out);
    memset(w, 0, sizeof *w);
}
