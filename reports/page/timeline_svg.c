/* SPDX-License-Identifier: MIT
 *
 * timeline_svg.c - see timeline_svg.h. All positions are integers, so every machine writes the same bytes.
 */
#include "reports/page/timeline_svg.h"

#include "reports/page/page.h"
#include "reports/text/html.h"
#include "reports/verdict/lease_words.h"
#include "reports/verdict/verdict.h"

#include <stdlib.h>
#include <string.h>

enum { EVENTS = 96, ROWS = 12, HUES = 4 };
/* Pixels. We cannot measure the reader's font, so LETTER is a generous average. */
enum { LETTER = 7, BAR = 20, ROW = 24, MARGIN = 12, AXIS = 34, LANE_GAP = 22 };

static const char styles[] =
    "<style>\n"
    ".timeline{font:13px Arial,Helvetica,sans-serif;color:#1d2329}\n"
    ".timeline text{fill:currentColor}.timeline .name{font-weight:700}.timeline .ground{fill:#fff}\n"
    ".timeline path,.timeline circle{fill:none;stroke:currentColor;stroke-width:2}\n"
    ".timeline .rule{stroke-width:1;opacity:.25}\n"
    ".timeline .bar{fill:currentColor;fill-opacity:.18;stroke:currentColor;stroke-width:1.3}\n"
    ".timeline .dashed{fill:none;stroke-dasharray:4 3}\n"
    ".timeline .soft{color:#56616c}.timeline .alarm{color:#b3134f;font-weight:700}\n"
    ".timeline .h0{color:#1f6fb2}.timeline .h1{color:#b06a00}.timeline .h2{color:#0b7d74}.timeline .h3{color:#5a55c8}\n"
    "@media screen and (prefers-color-scheme:dark){\n"
    ".timeline{color:#e7eaed}.timeline .ground{fill:#1b2025}\n"
    ".timeline .soft{color:#a9b3bd}.timeline .alarm{color:#ff7fa9}\n"
    ".timeline .h0{color:#6cb4f0}.timeline .h1{color:#f0b04e}.timeline .h2{color:#4fc7bb}.timeline .h3{color:#a5a1f5}\n"
    "}\n</style>\n";

struct box {
    int left, top, right, bottom;
};

struct picture {
    struct text *t;
    struct timeline line;
    const struct violation *failure; /* NULL: none */
    ns instant[EVENTS];
    int x[EVENTS];
    uint32_t n_instants, n_taken;
    struct box taken[3 * EVENTS]; /* by arrows and free labels */
    int *lane_y;                  /* the network's is last; 0: not drawn */
    int *bar_y;                   /* 0: not drawn */
    int left, right, height;
    bool partial;
};

/* Adds markup with the next number in the place of each '%'. */
static void put(const struct picture *p, const char *markup, const int *numbers)
{
    for (; *markup != '\0'; markup++) {
        if (*markup == '%')
            text_i64(p->t, *numbers++);
        else
            text_char(p->t, *markup);
    }
}

static void begin(const struct picture *p, const char *tag, const char *kind, const char *colour)
{
    text_add(p->t, tag);
    text_add(p->t, " class=\"");
    text_add(p->t, kind);
    text_add(p->t, colour);
    text_char(p->t, '"');
}

static int width_of(const char *words) { return LETTER * (int)strlen(words); }
static int least(int a, int b) { return a < b ? a : b; }
static int most(int a, int b) { return a > b ? a : b; }

static const char *lane_name(const struct picture *p, uint32_t lane)
{
    return lane < p->line.h.n_lanes ? line_name(&p->line.h.run->c->sim, p->line.h.lanes[lane].name) : "network";
}

static bool is_storage(const struct picture *p, uint32_t lane)
{
    return lane < p->line.h.n_lanes &&
           (p->line.h.lanes[lane].kind == LANE_STORE || p->line.h.lanes[lane].kind == LANE_TABLE);
}

static const char *hue(const struct picture *p, uint16_t lane)
{
    static const char *const hues[HUES] = {"h0", "h1", "h2", "h3"};
    uint32_t before = 0;
    if (lane == NONE16 || p->line.h.lanes[lane].kind != LANE_CLIENT)
        return "soft";
    for (uint32_t i = 0; i < lane; i++)
        before += p->line.h.lanes[i].kind == LANE_CLIENT;
    return hues[before % HUES];
}

/* --- layout ------------------------------------------------------------------------------------------------ */

/* A message takes a millisecond and a lease half a minute. Both must be visible. */
static int weight(ns gap)
{
    int bits = 0;
    for (ns ms = gap / (NS_PER_S / 1000); ms > 0; ms /= 2)
        bits++;
    return 60 + bits * bits * bits;
}

static void lay_time(struct picture *p, const struct window *w)
{
    uint32_t n = 1;
    p->instant[0] = w->first == 0 ? 0 : p->line.h.records[w->first].at;
    for (uint32_t i = w->first; i <= w->last && i < w->total && n < EVENTS; i++) {
        ns at = p->line.h.records[i].at;
        if (at <= p->instant[n - 1])
            continue;
        p->x[n] = p->x[n - 1] + weight(at - p->instant[n - 1]);
        p->instant[n++] = at;
    }
    int total = most(1, p->x[n - 1]), room = (p->right - p->left) * 4 / 5;
    for (uint32_t i = 0; i < n; i++)
        p->x[i] = p->left + (int)((int64_t)p->x[i] * room / total);
    p->n_instants = n;
}

static int x_of(const struct picture *p, ns at)
{
    if (at <= p->instant[0])
        return p->left;
    for (uint32_t i = 1; i < p->n_instants; i++) {
        ns gap = p->instant[i] - p->instant[i - 1];
        if (at <= p->instant[i])
            return p->x[i] - (int)((p->instant[i] - at) / (gap / (p->x[i] - p->x[i - 1] + 1) + 1));
    }
    return p->right;
}

static bool in_view(const struct picture *p, ns from, ns to)
{
    return to >= p->instant[0] && from <= p->instant[p->n_instants - 1];
}

/* A bar that nothing ended goes on to the edge. */
static int end_of(const struct picture *p, const struct span *b, ns to)
{
    return b->last == 0 && to == p->line.h.run->end_ns ? p->right : x_of(p, to);
}

/* Puts each bar of a lane into the first free row below `top`. Returns the number of rows. */
static int lay_bars(struct picture *p, uint16_t lane, int top)
{
    int end[ROWS] = {0}, rows = 0;
    for (uint32_t i = 0; i < 2 * p->line.n_bars; i++) {
        uint32_t k = i % p->line.n_bars;
        const struct span *b = &p->line.bars[k];
        bool detail = b->kind == SPAN_MARK || b->kind == SPAN_ACTS || b->kind == SPAN_WAITS;
        bool second_pass = i != k; /* work and faults go below the leases */
        if (b->lane != lane || detail || (b->kind >= SPAN_WORKS) != second_pass || !in_view(p, b->from, b->to))
            continue;
        int row = 0;
        while (row < ROWS && end[row] > x_of(p, b->from))
            row++;
        p->partial = p->partial || row == ROWS;
        if (row == ROWS)
            continue;
        end[row] = end_of(p, b, b->to);
        p->bar_y[k] = top + row * ROW;
        rows = most(rows, row + 1);
    }
    return rows;
}

static void lay_lanes(struct picture *p)
{
    int y = AXIS;
    for (uint32_t i = 0; i <= p->line.h.n_lanes; i++) {
        bool network = i == p->line.h.n_lanes, below = is_storage(p, i);
        if (!network && timeline_hides_lane(&p->line, i))
            continue;
        int rows = lay_bars(p, network ? NONE16 : (uint16_t)i, below ? y + ROW : y);
        if (network && rows == 0)
            break;
        p->lane_y[i] = below ? y + ROW / 2 : y + most(1, rows) * ROW;
        y += most(1, rows + below) * ROW + LANE_GAP;
    }
    p->height = y + MARGIN;
}

/* --- labels ------------------------------------------------------------------------------------------------ */

static void take(struct picture *p, struct box b)
{
    if (p->n_taken < sizeof p->taken / sizeof *p->taken)
        p->taken[p->n_taken++] = b;
}

static bool is_free(const struct picture *p, struct box b)
{
    for (const struct box *o = p->taken; o < p->taken + p->n_taken; o++)
        if (b.left < o->right && o->left < b.right && b.top < o->bottom && o->top < b.bottom)
            return false;
    return true;
}

static void put_text(const struct picture *p, int x, int y, const char *kind, const char *words)
{
    begin(p, "<text", kind, "");
    put(p, " x=\"%\" y=\"%\">", (int[]){x, y});
    html_text(p->t, words);
    text_add(p->t, "</text>\n");
}

/* Writes at the first free place between from and to. False: there is none. */
static bool label(struct picture *p, int from, int to, int y, const char *kind, const char *words)
{
    int width = width_of(words);
    for (int x = from; width > 0 && x + width <= to; x += 2) {
        struct box b = {x - 3, y - 11, x + width, y + 3};
        if (!is_free(p, b))
            continue;
        take(p, b);
        put_text(p, x, y, kind, words);
        return true;
    }
    return false;
}

/* --- drawing ----------------------------------------------------------------------------------------------- */

static void put_axis(struct picture *p)
{
    const ns tenth = NS_PER_S / 10;
    bool round = p->instant[p->n_instants - 1] - p->instant[0] > 5 * NS_PER_S;
    for (uint32_t i = 0; i < p->n_instants; i++) {
        struct text when = {0};
        if (round && i > 0 && p->instant[i] - p->instant[i - 1] < tenth)
            continue;
        text_duration(&when, round ? (p->instant[i] + tenth / 2) / tenth * tenth : p->instant[i]);
        int width = width_of(text_c(&when)), x = p->x[i] - width / 2;
        if (label(p, x, x + width, AXIS - 14, "soft", text_c(&when)))
            put(p, "<path class=\"rule\" d=\"M% %v6\"/>\n", (int[]){p->x[i], AXIS - 9});
        text_done(p->t, &when);
    }
}

static void put_lanes(const struct picture *p)
{
    for (uint32_t i = 0; i <= p->line.h.n_lanes; i++) {
        if (p->lane_y[i] == 0)
            continue;
        put_text(p, MARGIN, p->lane_y[i] + 2, "name", lane_name(p, i));
        put(p, "<path class=\"rule\" d=\"M% %H%\"/>\n", (int[]){p->left, p->lane_y[i], p->right});
    }
}

static bool brings_failure(const struct picture *p, const struct flight *f)
{
    uint32_t record = p->failure == NULL ? 0 : p->failure->record;
    return record != 0 && f->b != 0 && (f->b == record || f->b == p->line.h.records[record - 1].cause);
}

static void put_arrow(struct picture *p, const struct flight *f)
{
    bool lost = f->fate != FATE_ARRIVES, alarm = brings_failure(p, f);
    if (f->from == f->to || f->from == NONE16 || f->to == NONE16 || !in_view(p, f->at, f->at))
        return;
    if ((!lost && !alarm && !is_storage(p, f->to)) || p->lane_y[f->from] == 0 || p->lane_y[f->to] == 0)
        return;
    int x0 = x_of(p, f->sent), x1 = x_of(p, f->at), y0 = p->lane_y[f->from], y1 = p->lane_y[f->to];
    int way = y1 > y0 ? 1 : -1;
    y1 -= way * (lost || alarm ? 10 : 1);
    begin(p, "<path", "", alarm ? "alarm" : hue(p, f->from));
    put(p, " d=\"M% %L% %", (int[]){x0, y0, x1, y1});
    if (lost)
        text_add(p->t, "m-4 -4l8 8m0 -8l-8 8\"/>\n");
    else
        put(p, "m-4 %l4 %l4 %\"/>\n", (int[]){-8 * way, 8 * way, -8 * way});
    take(p, (struct box){x0 - 2, least(y0, y1), x1 + 4, most(y0, y1)});
}

static void put_failure(struct picture *p)
{
    if (p->failure == NULL || p->failure->record == 0)
        return;
    const struct record *r = &p->line.h.records[p->failure->record - 1];
    uint16_t lane = history_lane(&p->line.h, r);
    if (lane == NONE16 || !in_view(p, r->at, r->at))
        return;
    struct text words = {0};
    text_add(&words, "violates ");
    text_add(&words, rule_of(p->line.h.plan, p->failure->invariant)->name);
    int x = x_of(p, r->at), y = p->lane_y[lane], width = width_of(text_c(&words));
    put(p, "<circle class=\"alarm\" cx=\"%\" cy=\"%\" r=\"8\"/>\n", (int[]){x, y});
    put(p, "<path class=\"alarm\" d=\"M% %l6 6m0 -6l-6 6\"/>\n", (int[]){x - 3, y - 3});
    take(p, (struct box){x - 9, y - 9, x + 9, y + 9});
    y += is_storage(p, lane) ? -8 : 16;
    if (!label(p, x + 12, least(x + 32 + width, p->right + MARGIN), y, "alarm", text_c(&words)) &&
        !label(p, most(p->left, x - 20 - width), x, y, "alarm", text_c(&words)))
        (void)label(p, x + 12, p->right + MARGIN, y, "alarm", "failure");
    text_done(p->t, &words);
}

static void put_mark(struct picture *p, const struct mark *m)
{
    const struct record *r = &p->line.h.records[m->record - 1];
    struct text words = {0};
    if (m->lane == NONE16 || !in_view(p, r->at, r->at))
        return;
    lease_words(&words, p->line.h.run, r);
    put(p, "<path d=\"M% %v16\"/>\n", (int[]){x_of(p, r->at), p->lane_y[m->lane]});
    (void)label(p, x_of(p, r->at) + 5, p->right, p->lane_y[m->lane] + 15, "", text_c(&words));
    text_done(p->t, &words);
}

/* A lane has its name at the left already. */
static const char *without_subject(const char *words, const char *lane)
{
    size_t n = strlen(lane);
    return strncmp(words, lane, n) == 0 && words[n] == ' ' ? words + n + 1 : words;
}

/* One stretch of a bar, with the longest label that fits. `wrong`: the service disagrees with the client. */
static void put_part(struct picture *p, const struct span *b, struct interval s, bool wrong)
{
    int x0 = x_of(p, s.from), x1 = end_of(p, b, s.to), y = p->bar_y[b - p->line.bars];
    struct text words = {0}, plain = {0};
    if (x1 <= x0 || (wrong && s.from == s.to))
        return;
    begin(p, "<rect", wrong || b->lapsed ? "bar dashed " : "bar ", b->kind >= SPAN_WORKS ? "soft" : hue(p, b->who));
    put(p, " x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"4\"/>\n", (int[]){x0, y, x1 - x0, BAR});
    if (b->kind == SPAN_VALUE && b->of != NONE16) {
        const char *name = line_name(&p->line.h.run->c->sim, b->of), *key = strchr(name, '/');
        text_add(&words, key == NULL ? name : key + 1);
        text_add(&words, " = ");
    }
    page_bar(&plain, &p->line, b);
    text_add(&words, without_subject(text_c(&plain), lane_name(p, b->lane)));
    const char *brief = b->kind <= SPAN_ATTEMPT && b->who != NONE16 ? lane_name(p, b->who) : bar_kind_name[b->kind];
    if (b->kind == SPAN_VALUE || b->kind == SPAN_BELIEVES)
        brief = b->kind == SPAN_VALUE ? text_c(&plain) : "holds it";
    if (!label(p, x0 + 6, x1, y + 14, "", wrong ? "still thinks so, wrongly" : text_c(&words)))
        (void)label(p, x0 + 6, x1, y + 14, "", wrong ? "has lost it" : brief);
    text_done(p->t, &words);
    text_done(p->t, &plain);
}

static void put_bar(struct picture *p, const struct span *b)
{
    ns from = b->from;
    for (uint32_t i = 0; i < b->truth.n; i++) {
        struct interval s = b->truth.row[i];
        put_part(p, b, (struct interval){from, s.from}, true);
        put_part(p, b, s, false);
        from = s.to;
    }
    put_part(p, b, (struct interval){from, b->to}, b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS);
}

static void put_picture(struct picture *p)
{
    int width = p->right + MARGIN;
    put(p,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"timeline\" role=\"img\" width=\"%\" height=\"%\" "
        "viewBox=\"0 0 % %\">\n<title>",
        (int[]){width, p->height, width, p->height});
    timeline_caption(p->t, p->line.h.run);
    text_add(p->t, "</title>\n");
    text_add(p->t, styles);
    put(p, "<rect class=\"ground\" width=\"%\" height=\"%\" rx=\"10\"/>\n", (int[]){width, p->height});
    put_lanes(p);
    for (uint32_t i = 0; i < p->line.n_flights; i++)
        put_arrow(p, &p->line.flights[i]);
    put_axis(p);
    put_failure(p);
    for (uint32_t i = 0; i < p->line.n_marks; i++)
        put_mark(p, &p->line.marks[i]);
    for (uint32_t i = 0; i < p->line.n_bars; i++)
        if (p->bar_y[i] != 0)
            put_bar(p, &p->line.bars[i]);
    put_text(p, MARGIN, p->height - MARGIN, "soft",
             p->partial ? "This is a part of the run. Time is not to scale." : "Time is not to scale.");
    text_add(p->t, "</svg>\n");
}

void timeline_caption(struct text *t, const struct run *r)
{
    struct text words = {0};
    uint32_t i = outcome_headline(r);
    if (i != NONE32) {
        verdict_sentence(&words, r, &r->violation[i]);
    } else {
        text_add(&words, "Case ");
        text_add(&words, r->c->name);
        text_add(&words, ": ");
        text_add(&words, verdict_name[outcome_verdict(r)]);
    }
    html_text(t, text_c(&words));
    text_char(t, '.');
    text_done(t, &words);
}

void timeline_svg(struct text *t, const struct run *r, int width)
{
    uint32_t failure = outcome_headline(r);
    struct picture p = {.t = t, .failure = failure == NONE32 ? NULL : &r->violation[failure]};
    struct window w;
    timeline_make(&p.line, r);
    window_make(&w, r, EVENTS - 1);
    int *y = calloc((size_t)p.line.h.n_lanes + 1 + p.line.n_bars, sizeof *y);
    if (p.line.failed || w.failed || y == NULL) {
        t->failed = true;
    } else {
        p.lane_y = y;
        p.bar_y = y + p.line.h.n_lanes + 1;
        p.partial = !window_is_whole(&w);
        for (uint32_t i = 0; i <= p.line.h.n_lanes; i++)
            p.left = most(p.left, 2 * MARGIN + width_of(lane_name(&p, i)) * 8 / 7);
        p.right = most(width - MARGIN, 2 * p.left);
        lay_time(&p, &w);
        lay_lanes(&p);
        put_picture(&p);
    }
    free(y);
    window_free(&w);
    timeline_free(&p.line);
}
