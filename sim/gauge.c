/* SPDX-License-Identifier: MIT
 *
 * gauge.c - records the margins of comparisons, and tests whether two runs took the same path. gauge.h defines the
 * terms.
 */
#include "sim/gauge.h"

#include "sim/world.h"

#define MARGIN_FAR (INT64_C(1) << 61) /* so that the difference of two margins fits */

struct gauge *sim_gauge(struct sim *s, struct gauge *g)
{
    struct gauge *before = s->head.gauging.gauge;
    s->head.gauging.gauge = g;
    return before;
}

/* Whether one comparison had the same outcome in two runs. For `steps`, see gauges_agree(). */
static bool margins_agree(struct margin a, struct margin b, int64_t steps)
{
    int64_t way = b.value - a.value;
    if (a.kind != b.kind || a.unit != b.unit)
        return false;
    switch ((enum margin_kind)a.kind) {
    case MARGIN_SIGN: return (a.value < 0) == (b.value < 0);
    case MARGIN_QUOTIENT: return a.value / a.unit == b.value / b.unit;
    case MARGIN_PART: return steps < 2 || way % steps != 0 || way / steps % a.unit == 0;
    case MARGIN_CURVE: break;
    }
    return steps == 0;
}

bool gauges_agree(const struct gauge *a, const struct gauge *b, int64_t steps, uint32_t *at)
{
    uint32_t n = a->n < b->n ? a->n : b->n, i = 0;
    while (i < n && i < a->max && i < b->max && margins_agree(a->row[i], b->row[i], steps))
        i++;
    *at = i;
    return i == a->n && i == b->n;
}

static int64_t clamp_margin(int64_t v) { return v > MARGIN_FAR ? MARGIN_FAR : v < -MARGIN_FAR ? -MARGIN_FAR : v; }

void gauge_add(struct gauge *g, struct margin m)
{
    m.value = clamp_margin(m.value);
    if (g->n < g->max)
        g->row[g->n] = m;
    else if (m.kind == MARGIN_SIGN)
        g->signs_beyond_max = hash_step(g->signs_beyond_max + 1, m.value < 0);
    g->n++;
}

void gauge_difference(struct gauge *g, int64_t a, int64_t b, int64_t less)
{
    /* The fast path: a and b are within MARGIN_FAR / 2 of zero, so their difference needs no clamping. */
    if ((uint64_t)a + MARGIN_FAR / 2 < MARGIN_FAR && (uint64_t)b + MARGIN_FAR / 2 < MARGIN_FAR && g->n < g->max) {
        g->row[g->n++] = (struct margin){.value = a - b - less, .kind = MARGIN_SIGN};
        return;
    }
    bool overflows = b < 0 ? a > INT64_MAX + b : a < INT64_MIN + b;
    int64_t difference = overflows ? (b < 0 ? INT64_MAX : INT64_MIN) : a - b;
    ASSERT(less == 0 || less == 1);
    gauge_add(g, (struct margin){.value = clamp_margin(difference) - less, .kind = MARGIN_SIGN});
}

uint64_t time_words_add(struct time_words *words, ns value, ns least, ns most)
{
    ASSERT(least <= most);
    if (words->n < words->max)
        words->row[words->n] = (struct time_word){value, least, most};
    return ++words->n;
}
