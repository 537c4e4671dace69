/* SPDX-License-Identifier: MIT
 *
 * picture_time.c - the time axis of the overview picture.
 *
 * A message takes a millisecond and a lease half a minute, so the axis cannot be to scale. It has only the instants at
 * which something is drawn. If these are too many, it keeps those around the failure and the faults, and a stripe
 * stands for each stretch that is left out.
 *
 * Each label then asks for room between two instants, once for each of its wordings. We grant these needs greedily,
 * the short wordings of important labels first, as long as the picture fits. The rest goes to the longest gaps in time.
 */
#include "reports/page/picture_part.h"

#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

enum { KEYS = 12, NEEDS = 600, RANKS = 2 * OPTIONAL + 3 * WORDINGS };
/* The least room before an instant, in pixels. */
enum { EVENT_STEP = 9, LONG_STEP = 10, STRIPE_STEP = STRIPE + 12, FOCUSED_ROOM = 800 };

/* --- which instants are kept ------------------------------------------------------------------------------- */

struct moment {
    struct instant instant;
    bool kept;
};

struct moments {
    struct picture *p;
    LIST(struct moment) all;
    uint32_t keys;
};

/* Only the first few keys count. */
static void add_moment(struct moments *m, struct instant instant)
{
    if (instant.at > m->p->until || instant.at == NS_NEVER)
        return;
    instant.key = instant.key && m->keys < (uint32_t)least(KEYS, m->p->right / 50);
    m->keys += instant.key;
    *LIST_ADD(&m->p->line.h.arena, &m->all) = (struct moment){.instant = instant};
}

static int moment_order(const void *left, const void *right)
{
    const struct moment *a = left, *b = right;
    return (a->instant.at > b->instant.at) - (a->instant.at < b->instant.at);
}

static void find_moments(struct moments *m)
{
    const struct picture *p = m->p;
    bool lost = false;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        add_moment(
            m, (struct instant){.at = pin->at, .key = pin->kind != PIN_NOTE && m->keys < KEYS / 2, .has_event = true});
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++) {
        const bool is_key = bar_is_fault(s->bar) && picture_tells(p, s->bar->first);
        const bool is_crash = s->bar->kind == SPAN_DOWN;
        add_moment(m, (struct instant){.at = s->from, .key = is_key, .has_event = is_crash});
        add_moment(m, (struct instant){.at = s->to, .has_event = is_crash});
    }
    for (const struct wall *w = p->walls.row; w < LIST_END(&p->walls); w++)
        if (w->is_drawn) {
            add_moment(m, (struct instant){.at = w->span.from, .key = picture_tells(p, w->span.first)});
            add_moment(m, (struct instant){.at = w->span.to});
        }
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++) {
        add_moment(m, (struct instant){.at = a->from, .has_event = true});
        add_moment(m,
                   (struct instant){.at = a->to, .key = a->flight->fate != FATE_ARRIVES && !lost, .has_event = true});
        lost = lost || a->flight->fate != FATE_ARRIVES;
    }
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        for (uint32_t k = 0; p->row_y[i] != 0 && k < p->knowledge->rows.row[i].values.n; k++)
            add_moment(m, (struct instant){.at = p->knowledge->rows.row[i].values.row[k].from});
    add_moment(m, (struct instant){.at = picture_causes(p)->since, .key = m->keys == 0});
}

static void merge_moments(struct moments *m)
{
    uint32_t n = 1;
    qsort(m->all.row, m->all.n, sizeof *m->all.row, moment_order);
    for (const struct moment *one = m->all.row + 1; one < LIST_END(&m->all); one++) {
        if (one->instant.at != m->all.row[n - 1].instant.at)
            m->all.row[n++] = *one;
        m->all.row[n - 1].instant.key |= one->instant.key;
        m->all.row[n - 1].instant.has_event |= one->instant.has_event;
    }
    m->all.n = n;
}

/* Events need room only between each other. So a write right after a pause stands at the very end of that bar. */
static void join_first_events(struct moments *m)
{
    bool follows_event = false;
    for (struct moment *one = m->all.row; one < LIST_END(&m->all); one++) {
        const bool has_event = one->instant.has_event;
        follows_event = follows_event && one->instant.at - one[-1].instant.at < SHORT_NS;
        one->instant.has_event = has_event && follows_event;
        follows_event = follows_event || has_event;
    }
}

/* An estimate of the pixels that a moment takes, with its share of the labels. */
static int cost_of(const struct moments *m, uint32_t i)
{
    const struct moment *one = &m->all.row[i];
    if (i > 0 && one->instant.at - one[-1].instant.at >= SHORT_NS)
        return 2 * LONG_STEP;
    return one->instant.has_event ? 2 * EVENT_STEP : 2;
}

/* Keeps moment i, which is next to the moment `beside`, if that is kept and there is room. */
static void keep(struct moments *m, uint32_t beside, uint32_t i, int *room)
{
    if (i >= m->all.n || m->all.row[i].kept || !m->all.row[beside].kept || cost_of(m, i) > *room)
        return;
    *room -= cost_of(m, i);
    m->all.row[i].kept = true;
}

/* What is kept grows from each key, to both sides. */
static void choose_moments(struct moments *m, int room)
{
    uint32_t keys[KEYS], n = 0;
    int all = 0;
    for (uint32_t i = 1; i < m->all.n && all <= room; i++)
        all += cost_of(m, i);
    for (uint32_t i = 0; i < m->all.n; i++) {
        m->all.row[i].kept = all <= room || m->all.row[i].instant.key;
        if (m->all.row[i].instant.key)
            keys[n++] = i;
    }
    room = room * 3 / 4 - (int)n * STRIPE_STEP; /* a part need not be as crowded as a whole may be */
    for (uint32_t far = 1; far < INSTANTS; far++)
        for (uint32_t k = n; k-- > 0;) {
            if (far <= keys[k])
                keep(m, keys[k] - far + 1, keys[k] - far, &room);
            keep(m, keys[k] + far - 1, keys[k] + far, &room);
        }
    for (uint32_t i = 1; i + 1 < m->all.n; i++) /* a stripe would take more room than one moment */
        m->all.row[i].kept |= m->all.row[i - 1].kept && m->all.row[i + 1].kept;
}

static void find_instants(struct picture *p)
{
    struct moments m = {.p = p};
    find_moments(&m);
    if (p->line.h.arena.failed || m.all.row == NULL)
        return;
    merge_moments(&m);
    join_first_events(&m);
    /* All of a focused picture is needed, so it is squeezed rather than cut. */
    const int room = picture_causes(p)->is_focused ? FOCUSED_ROOM : p->right - p->left;
    choose_moments(&m, least(room, 2 * (INSTANTS - 2 * KEYS)));
    for (uint32_t i = 0; i < m.all.n; i++) {
        m.all.row[i].instant.after_stripe = p->n_instants > 0 && !m.all.row[i - 1].kept;
        p->partial |= !m.all.row[i].kept;
        if (m.all.row[i].kept)
            p->instant[p->n_instants++] = m.all.row[i].instant;
    }
    p->instant[p->n_instants] = (struct instant){.at = NS_NEVER, .after_stripe = !m.all.row[m.all.n - 1].kept};
}

/* The first instant that is not before this time. */
static uint32_t instant_from(const struct picture *p, ns at)
{
    uint32_t i = 0;
    while (i < p->n_instants && p->instant[i].at < at)
        i++;
    return i;
}

int picture_x(const struct picture *p, ns at)
{
    const struct instant *next = &p->instant[instant_from(p, at)];
    return at < next->at && next->after_stripe ? (next[-1].x + next->x) / 2 : next->x;
}

bool picture_shows(const struct picture *p, ns from, ns to)
{
    const uint32_t i = instant_from(p, from);
    return i < p->n_instants && p->instant[i].at <= to;
}

/* --- where they stand -------------------------------------------------------------------------------------- */

void picture_need(struct picture *p, struct interval when, int width, enum priority priority, int brevity)
{
    struct need n = {instant_from(p, when.from), instant_from(p, when.to), width,
                     2 * (int)priority + 3 * (WORDINGS - 1 - brevity), false};
    n.to -= p->instant[n.to].after_stripe && when.to < p->instant[n.to].at;
    if (n.from < n.to && (p->needs.n < NEEDS || (priority == ESSENTIAL && p->needs.n < 2 * NEEDS)))
        *LIST_ADD(&p->line.h.arena, &p->needs) = n;
}

static int need_order(const void *left, const void *right)
{
    const struct need *a = left, *b = right;
    if (a->to != b->to || a->from != b->from)
        return a->to != b->to ? (int)a->to - (int)b->to : (int)b->from - (int)a->from;
    return a->width != b->width ? a->width - b->width : a->rank - b->rank;
}

static bool follows_long_gap(const struct instant *one) { return one->at - one[-1].at >= SHORT_NS; }

/* The least pixels before an instant. With more `stretch`, they grow with the logarithm of the gap in time. */
static int step_before(const struct instant *one, int stretch)
{
    int bits = 0;
    if (one->after_stripe)
        return STRIPE_STEP;
    if (!follows_long_gap(one))
        return one->has_event ? EVENT_STEP + stretch / 128 : 0;
    for (ns ms = one->at == NS_NEVER ? 500 : (one->at - one[-1].at) / NS_PER_MS; ms > 0 && bits < 17; ms /= 2)
        bits++;
    return LONG_STEP + stretch * bits * bits * bits / 16384;
}

/* Sets each x so that the granted needs are met. A need widens its last long gap. Returns whether that fits. */
static bool place(struct picture *p, int stretch)
{
    const struct need *n = p->needs.row;
    p->instant[0].x = p->left + p->lead_in;
    for (uint32_t i = 1; i <= p->n_instants; i++) {
        p->instant[i].x = p->instant[i - 1].x + step_before(&p->instant[i], stretch);
        for (; n < LIST_END(&p->needs) && n->to == i; n++) {
            const int lacking = n->width - (p->instant[i].x - p->instant[n->from].x);
            if (!n->granted || lacking <= 0)
                continue;
            uint32_t gap = i;
            while (gap > n->from && !follows_long_gap(&p->instant[gap]))
                gap--;
            for (uint32_t k = gap > n->from ? gap : i; k <= i; k++)
                p->instant[k].x += lacking;
        }
    }
    return p->instant[p->n_instants].x <= p->right;
}

void picture_lay_time(struct picture *p)
{
    find_instants(p);
    if (p->line.h.arena.failed)
        return;
    picture_arrow_needs(p);
    picture_pin_needs(p);
    picture_area_needs(p);
    picture_bar_needs(p);
    picture_knowledge_needs(p);
    if (p->needs.n > 0)
        qsort(p->needs.row, p->needs.n, sizeof *p->needs.row, need_order);
    for (int rank = 0; rank < RANKS; rank++)
        for (uint32_t i = p->needs.n; i-- > 0;) /* those near the failure first */
            if (p->needs.row[i].rank == rank) {
                p->needs.row[i].granted = true;
                p->needs.row[i].granted = place(p, 0);
            }
    int stretch = 0;
    for (int bit = 1 << 14; bit > 0; bit /= 2)
        stretch += place(p, stretch + bit) ? bit : 0;
    const bool fits = place(p, stretch);
    for (uint32_t i = 0; i < p->n_instants && !fits; i++)
        p->instant[i].x = p->left + (p->instant[i].x - p->left) * (p->right - p->left) /
                                        most(1, p->instant[p->n_instants].x - p->left);
    p->instant[p->n_instants].x = p->right;
}

/* --- the axis ---------------------------------------------------------------------------------------------- */

/* Only a picture that is over within a tenth of a second keeps its milliseconds. */
struct text picture_time_words(const struct picture *p, ns at)
{
    if (p->instant[p->n_instants - 1].at >= SHORT_NS)
        at = (at + SHORT_NS / 2) / SHORT_NS * SHORT_NS;
    return PHRASE("{:duration}", picture_rounded(at));
}

/* The times of faults and failures come first. Instants that round to the same time share one label. */
void picture_put_axis(struct picture *p)
{
    const char *named[INSTANTS];
    uint32_t n = 0;
    for (uint32_t i = 0; i < 2 * p->n_instants; i++) {
        const struct instant *one = &p->instant[i < p->n_instants ? i : i - p->n_instants];
        const char *when = picture_shortened(p, picture_time_words(p, one->at));
        bool is_new = i < p->n_instants ? one->key || i == 0 : one > p->instant && follows_long_gap(one);
        /* Several instants round to "10s". If a later one had that label, a lease of 10s would seem to end early. */
        while (is_new && one > p->instant && !one->after_stripe && !follows_long_gap(one) &&
               strcmp(picture_shortened(p, picture_time_words(p, one[-1].at)), when) == 0)
            one--;
        const int width = picture_width(when, ""), x = least(one->x - width / 2, p->right + MARGIN / 2 - width);
        for (uint32_t k = 0; k < n; k++)
            is_new = is_new && strcmp(named[k], when) != 0;
        if (!is_new || !picture_label(p, (struct box){x, 0, x + width, AXIS - 10, BY_WORDS}, "soft", when))
            continue;
        named[n++] = when;
        picture_put(p->t, "<path class=\"rule grid\" d=\"M% %V%\"/>\n", (int[]){one->x, AXIS - 6, p->bottom});
        picture_take(p, (struct box){x - 12, 0, x + width + 12, AXIS - 8, BY_WORDS});
    }
}
