/* SPDX-License-Identifier: MIT
 *
 * timeline_svg.c - see timeline_svg.h. The shapes come first. Then the words look for room, the most needed first.
 */
#include "reports/page/timeline_svg.h"

#include "reports/page/page.h"
#include "reports/page/picture_part.h"
#include "reports/text/html.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/verdict.h"

#include <stdlib.h>
#include <string.h>

enum { LOST_NAMED = 2, PINS_NAMED = 3 };

/* viewer.css gives the same classes the colours of the page's theme. */
const char timeline_styles[] =
    "<style>\n"
    ".timeline{font:13px Arial,Helvetica,sans-serif;color:#1d2329;--ground:#fff}\n"
    ".timeline text{fill:currentColor;font-size:13px}.timeline .name{font-weight:700}.timeline "
    ".ground{fill:var(--ground,#fff)}\n"
    ".timeline .halo{paint-order:stroke;stroke:var(--ground,#fff);stroke-width:4px;stroke-linejoin:round}\n"
    ".timeline path,.timeline circle{fill:none;stroke:currentColor;stroke-width:2}\n"
    ".timeline .rule{stroke-width:1;opacity:.25}.timeline .rounds{stroke-width:5;stroke-dasharray:0 "
    "9;stroke-linecap:round}\n"
    ".timeline .bar{fill:currentColor;fill-opacity:.18;stroke:currentColor;stroke-width:1.3}\n"
    ".timeline .dashed{fill:none;stroke-dasharray:4 3}.timeline .faint{fill:none;stroke-opacity:.4}\n"
    ".timeline .primary{fill-opacity:.4;stroke-width:2.4}.timeline .primary.alarm{fill-opacity:.25;stroke-dasharray:7 "
    "3}\n"
    ".timeline .solid{fill:currentColor}.timeline .minor{stroke-width:1;opacity:.55}.timeline .star{stroke-width:1}\n"
    ".timeline .known{fill:currentColor;fill-opacity:.07;stroke:currentColor;stroke-opacity:.6}\n"
    ".timeline .soft{color:#56616c}.timeline .alarm{color:#b3134f;font-weight:700}\n"
    ".timeline .fault{color:#6d3d9c;font-weight:700}\n"
    ".timeline .h0{color:#1f6fb2}.timeline .h1{color:#b06a00}.timeline .h2{color:#0b7d74}.timeline .h3{color:#6a7300}\n"
    ".timeline .h4{color:#5a55c8}.timeline .h5{color:#8a5a3c}\n"
    ".timeline .entry{fill:currentColor;fill-opacity:.22;stroke:currentColor}.timeline .decided{fill-opacity:1}\n"
    ".timeline text.decided{fill:var(--ground,#fff);font-weight:700}\n"
    ".timeline .replaces{fill:none;stroke:currentColor;stroke-width:2.5}\n"
    ".timeline .callout rect{fill:var(--ground,#fff);stroke:currentColor}.timeline .guilty rect{fill:currentColor}\n"
    ".timeline .guilty text{fill:var(--ground,#fff)}.timeline .ring-other{stroke-dasharray:3 2}\n"
    "@media screen and (prefers-color-scheme:dark){\n"
    ".timeline{color:#e7eaed;--ground:#1b2025}\n"
    ".timeline .soft{color:#a9b3bd}.timeline .alarm{color:#ff7fa9}.timeline .fault{color:#d0b0f0}\n"
    ".timeline .h0{color:#6cb4f0}.timeline .h1{color:#f0b04e}.timeline .h2{color:#4fc7bb}.timeline .h3{color:#bdc84a}\n"
    ".timeline .h4{color:#a5a1f5}.timeline .h5{color:#d6a07d}\n"
    "}\n</style>\n";

static void shape(const struct picture *p, const char *tag, const char *kind, const char *colour)
{
    SAY(p->t, "<{} class=\"[{} ]{}\"", tag, kind, colour);
}

/* These two free their words. */
static bool along(struct picture *p, struct box where, const char *kind, struct text words)
{
    bool done = picture_label(p, where, kind, text_c(&words));
    text_done(p->t, &words);
    return done;
}

static bool beside(struct picture *p, struct box thing, const char *kind, struct text words, bool must)
{
    bool done = picture_beside(p, thing, kind, text_c(&words), must);
    text_done(p->t, &words);
    return done;
}

/* --- the ground -------------------------------------------------------------------------------------------- */

/* To a tenth of a second, and to a second after ten minutes. A short run keeps its milliseconds. */
static struct text time_words(const struct picture *p, ns at)
{
    ns unit = at >= 600 * NS_PER_S ? NS_PER_S : p->instant[p->n_instants - 1].at > 2 * NS_PER_S ? NS_PER_S / 10 : 1;
    if (p->line.h.plan->n_sends > 0 && unit > NS_PER_MS) /* each message has room of its own */
        unit = NS_PER_MS;
    struct text t = PHRASE("{:duration}", (at + unit / 2) / unit * unit);
    if (t.n > 5 && t.bytes[t.n - 5] == '.' && memcmp(t.bytes + t.n - 3, "00s", 3) == 0) {
        t.n -= 3;
        text_char(&t, 's');
    }
    return t;
}

/* The times of faults and failures come first. Instants that are only a moment apart share one time. */
static void put_axis(struct picture *p)
{
    bool round = p->instant[p->n_instants - 1].at > 2 * NS_PER_S;
    for (int pass = 0; pass < 2; pass++)
        for (const struct instant *one = p->instant; one <= p->instant + p->n_instants; one++) {
            ns step = one == p->instant ? NS_NEVER : one->at - one[-1].at;
            if (one->key != (pass == 0) || step == 0 || (round && !one->key && step < NS_PER_S / 5))
                continue;
            struct text when = time_words(p, one->at);
            int width = picture_width(text_c(&when), ""), x = least(one->x - width / 2, p->right + MARGIN / 2 - width);
            if (along(p, (struct box){x, 0, x + width, AXIS - 13, BY_WORDS}, "soft", when)) {
                picture_put(p->t, "<path class=\"rule\" d=\"M% %v6\"/>\n", (int[]){one->x, AXIS - 9});
                picture_take(p, (struct box){x - 9, 0, x + width + 9, AXIS - 10, BY_WORDS});
            }
        }
}

static void put_lanes(struct picture *p)
{
    for (uint32_t i = 0; i <= p->line.h.n_lanes; i++) {
        if (p->lane_y[i] == 0)
            continue;
        picture_text(p, MARGIN, p->lane_y[i] + 4, "name", picture_lane_name(p, i));
        if (i < p->line.h.n_lanes && !picture_is_server(p, i))
            picture_put(p->t, "<path class=\"rule\" d=\"M% %H%\"/>\n", (int[]){p->left, p->lane_y[i], p->right});
    }
}

static void put_stripes(struct picture *p)
{
    for (const struct instant *one = p->instant + 1; one <= p->instant + p->n_instants; one++) {
        int x = (one[-1].x + one->x - STRIPE) / 2, height = p->bottom - AXIS - 8;
        if (!one->after_stripe)
            continue;
        picture_put(p->t, "<rect class=\"ground\" x=\"%\" y=\"%\" width=\"%\" height=\"%\"/>\n",
                    (int[]){x, AXIS - 2, STRIPE, height});
        picture_put(p->t, "<path class=\"rule dashed\" d=\"M% %v%m% 0v-%\"/>\n",
                    (int[]){x, AXIS - 2, height, STRIPE, height});
        picture_take(p, (struct box){x, AXIS, x + STRIPE, p->height, BY_ARROW});
    }
}

/* --- bars -------------------------------------------------------------------------------------------------- */

/* One stretch of a bar. `wrong`: the service disagrees with the client. */
typedef void (*part_fn)(struct picture *p, const struct span *b, struct box at, bool wrong);

static void part(struct picture *p, const struct span *b, struct interval s, bool wrong, part_fn each)
{
    int x0 = picture_x(p, s.from), x1 = picture_end(p, b, s.to), y = p->bar_y[b - p->line.bars];
    x1 = bar_is_fault(b) || b->kind == SPAN_LEADS || (b->kind <= SPAN_ATTEMPT && !b->lapsed) ? most(x1, x0 + 5) : x1;
    if (x1 > x0 && !(wrong && (s.from == s.to || x1 - x0 < 5)))
        each(p, b, (struct box){x0, y, x1, y + BAR, BY_BAR}, wrong);
}

static void each_part(struct picture *p, part_fn each)
{
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++) {
        ns from = b->from;
        if (p->bar_y[b - p->line.bars] == 0)
            continue;
        for (const struct interval *s = b->truth.row; s < LIST_END(&b->truth); from = s++->to) {
            part(p, b, (struct interval){from, s->from}, true, each);
            part(p, b, *s, false, each);
        }
        if (from < b->to || b->truth.n == 0)
            part(p, b, (struct interval){from, b->to}, b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS, each);
    }
}

static bool is_primary(const struct span *b)
{
    return b->kind == SPAN_PRIMARY || b->kind == SPAN_RIVAL || b->kind == SPAN_LEADERS;
}

static const char *fault_colour(const struct picture *p, const struct span *b)
{
    return bar_is_power_off(&p->line, b) ? "soft" : "fault";
}

static void put_part(struct picture *p, const struct span *b, struct box at, bool wrong)
{
    bool faint = b->kind == SPAN_WAITS || b->kind == SPAN_LOG;
    const char *colour = bar_is_fault(b)                                    ? fault_colour(p, b)
                         : b->kind == SPAN_RIVAL || b->kind == SPAN_LEADERS ? "alarm"
                         : b->kind >= SPAN_WORKS                            ? "soft"
                                                                            : picture_hue(p, b->who);
    shape(p, "rect",
          wrong || b->lapsed ? "bar dashed"
          : faint            ? "bar faint"
          : is_primary(b)    ? "bar primary"
                             : "bar",
          colour);
    picture_put(p->t, " x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"4\"/>\n",
                (int[]){at.left, at.top, at.right - at.left, BAR});
    picture_take(p, at);
}

/* What a fault's bar says, in fewer words each time. */
static struct text fault_words(const struct picture *p, const struct span *b, int brevity)
{
    const struct sim_plan *sim = p->line.h.plan->sim;
    const struct record *r = history_record(&p->line.h, b->first);
    bool forgets = b->kind == SPAN_DOWN && (field_name(r, CRASHES_LOSING) == sim->losing_name[LOSING_EVERYTHING] ||
                                            (field_name(r, CRASHES_LOSING) == sim->losing_name[LOSING_MEMORY] &&
                                             gates_only_assumed(p->line.h.plan) != 0));
    bool ends = b->to < p->line.h.run->end_ns && b->to > b->from && brevity == 0;
    const char *kind = b->kind == SPAN_DOWN && brevity < 2 ? "crashed" : bar_kind_name[b->kind];
    kind = !bar_is_power_off(&p->line, b) ? kind : brevity < 2 ? "switched off" : "off";
    if (b->kind == SPAN_SLOW)
        return PHRASE("[?answers {} late|slow]", sim, brevity < 2, b->value);
    if (b->lane == NONE16)
        return PHRASE("{}[? {:name}][? for {:duration}]", sim, kind, brevity < 2, b->of, ends, b->to - b->from);
    return PHRASE("[?{:name} ]{}[? for {:duration}][?, data lost]", sim, b->of != NONE16 && brevity < 2, b->of, kind,
                  ends, b->to - b->from, forgets && brevity < 2);
}

/* A lane has its name at the left already. */
static struct text without_subject(const struct picture *p, const struct span *b)
{
    struct text all = {0};
    const char *lane = picture_lane_name(p, b->lane);
    size_t n = strlen(lane);
    page_bar(&all, &p->line, b);
    const char *words = text_c(&all);
    struct text rest = PHRASE("{}", strncmp(words, lane, n) == 0 && words[n] == ' ' ? words + n + 1 : words);
    text_done(&rest, &all);
    return rest;
}

static struct text bar_words(const struct picture *p, const struct span *b, bool wrong, int brevity)
{
    static const char *const mistaken[WORDINGS] = {"still thinks so, wrongly", "has lost it", "lost"};
    static const char *const brief[SPANS_DRAWN][WORDINGS - 1] = {[SPAN_HOLDS] = {"{who} holds it", "{who}"},
                                                                 [SPAN_VOTES] = {"for {who}", "{who}"},
                                                                 [SPAN_ATTEMPT] = {"{who} has it", "{who}"},
                                                                 [SPAN_WAITING] = {"can be claimed", "ready"},
                                                                 [SPAN_DONE] = {"{end}[, by {who}]", "{end}"},
                                                                 [SPAN_DEAD] = {"given up", "dead"},
                                                                 [SPAN_VALUE] = {"{value}", "{value}"},
                                                                 [SPAN_PRIMARY] = {"primary", ""},
                                                                 [SPAN_RIVAL] = {"two primaries", "both"},
                                                                 [SPAN_STANDBY] = {"standby", ""},
                                                                 [SPAN_BELIEVES] = {"thinks it holds it", "holds"},
                                                                 [SPAN_HAS] = {"has it", "has"},
                                                                 [SPAN_WORKS] = {"works {value}", "works"}};
    const char *who = b->who == NONE16 ? "" : picture_lane_name(p, b->who);
    if (wrong || (b->lapsed && brevity > 0))
        return PHRASE("{}", wrong ? mistaken[brevity] : brevity == 1 ? "lease is over" : "over");
    if (b->kind == SPAN_WAITS)
        return PHRASE("waits[? {}]", brevity == 0 && b->last != 0, time_words(p, b->to - b->from));
    if (b->kind == SPAN_LEADS && brevity > 0)
        return PHRASE("[term {}|leads]", p->line.h.plan->sim, b->token);
    if (b->kind == SPAN_LEADERS && brevity > 0)
        return PHRASE("{}[? leaders]", b->value.v, brevity == 1);
    if (b->kind == SPAN_LOG)
        return PHRASE("[?has ]{}", brevity == 0, page_writes(&p->line, b, brevity == 0 ? WRITES_NAMED : brevity == 1));
    if (bar_is_role(b) && brevity == 0)
        return PHRASE("[?standby[ of {}]|primary[, and so is {}]]", b->kind == SPAN_STANDBY, who, who);
    if (p->line.role[b->lane] == SHOWN_AS_SERVER)
        return PHRASE("[?held by ]{}", brevity == 0, who);
    if (brevity > 0)
        return PHRASE(brief[b->kind][brevity - 1], p->line.h.plan->sim, NAMED("who", who), NAMED("value", b->value),
                      NAMED("end", page_end_word(&p->line, b)));
    const char *name = b->kind == SPAN_VALUE && b->of != NONE16 ? line_name(p->line.h.plan->sim, b->of) : "";
    const char *key = strchr(name, '/');
    return PHRASE("[{} = ]{}", key == NULL ? name : key + 1, without_subject(p, b));
}

static struct box inside(struct box bar, unsigned by)
{
    return (struct box){bar.left + 5, bar.top, bar.right - 1, bar.top + 14, by};
}

static bool behind(struct picture *p, struct box bar, const char *kind, struct text words)
{
    int end = bar.right + 8 + picture_width(text_c(&words), kind);
    return along(p, (struct box){bar.right + 5, bar.top, least(p->right, end), bar.top + 14, BY_ANY}, kind, words);
}

/* The words of a fault are never left out. */
static void name_fault(struct picture *p, const struct span *b, struct box at, bool wrong)
{
    if (!bar_is_fault(b) || wrong)
        return;
    const char *colour = fault_colour(p, b);
    for (int i = 0; i < 2 * (WORDINGS - 1); i++)
        if (along(p, inside(at, i % 2 ? BY_WORDS : BY_WORDS | BY_ARROW), colour, fault_words(p, b, i / 2)))
            return;
    if (behind(p, at, colour, fault_words(p, b, 0)))
        return;
    if (b->lane == NONE16 && beside(p, at, "fault halo", fault_words(p, b, 1), false))
        return; /* who is cut off from whom matters more than the place */
    if (!along(p, inside(at, BY_WORDS), colour, fault_words(p, b, WORDINGS - 1)))
        (void)beside(p, at, "fault halo", fault_words(p, b, WORDINGS - 1), true);
}

static void name_part(struct picture *p, const struct span *b, struct box at, bool wrong)
{
    for (int i = 0; i < WORDINGS + 1 && !bar_is_fault(b); i++)
        if (along(p, inside(at, i < WORDINGS ? BY_WORDS | BY_ARROW : BY_WORDS), is_primary(b) ? "name" : "",
                  bar_words(p, b, wrong, least(i, WORDINGS - 1))))
            return;
    if (b->kind == SPAN_HOLDS || b->kind == SPAN_LEADS) /* who has the lock is worth a place outside */
        (void)behind(p, at, "", bar_words(p, b, false, WORDINGS - 1));
}

/* While a partition lasts, each lane has a band that names its side. The bands of every second side are hollow. */
static void each_side(struct picture *p, const struct span *b, struct box at, bool words)
{
    for (uint32_t lane = 0; lane < p->line.h.n_lanes; lane++) {
        uint32_t side = timeline_side(&p->line, b, lane);
        int y = p->lane_y[lane] + (picture_is_storage(p, lane) ? -16 : 1);
        bool thin = picture_has_captions(p, lane); /* these need the room below the line */
        if (side == 0 || p->lane_y[lane] == 0)
            continue;
        if (words) {
            struct box where = {at.left + 4, y, at.right, y + (thin ? CAPTION : 12), BY_ANY};
            (void)along(p, where, "fault", PHRASE("side {}", side));
            continue;
        }
        shape(p, "rect", side % 2 ? "bar" : "bar dashed", "fault");
        picture_put(p->t, " x=\"%\" y=\"%\" width=\"%\" height=\"%\" opacity=\".6\"/>\n",
                    (int[]){at.left, y, at.right - at.left, thin ? 5 : 15});
    }
}

static void put_sides(struct picture *p, bool words)
{
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++)
        if (b->kind == SPAN_PARTITION && p->bar_y[b - p->line.bars] != 0)
            each_side(p, b, (struct box){.left = picture_x(p, b->from), .right = picture_end(p, b, b->to)}, words);
}

/* --- arrows and rounds ------------------------------------------------------------------------------------- */

static bool has_arrow(const struct picture *p, const struct flight *f)
{
    return picture_has_arrow(p, f) && picture_shows(p, picture_lands(p, f), picture_lands(p, f));
}

/* From (left, top) to (right, bottom). */
static struct box arrow_of(const struct picture *p, const struct flight *f)
{
    struct box a = {picture_x(p, f->sent), p->lane_y[f->from], picture_x(p, picture_lands(p, f)), p->lane_y[f->to],
                    BY_ARROW};
    int gap = picture_brings_failure(p, f) ? 10 : f->fate != FATE_ARRIVES && picture_is_storage(p, f->to) ? 9 : 1;
    a.bottom += a.bottom > a.top ? -gap : gap;
    return a;
}

/* The point so many eighths along an arrow. */
static struct box point_on(struct box a, int eighths)
{
    int x = a.left + (a.right - a.left) * eighths / 8, y = a.top + (a.bottom - a.top) * eighths / 8;
    return (struct box){x - 3, y, x + 3, y, BY_ARROW};
}

static void put_arrow(struct picture *p, const struct flight *f)
{
    struct box a = arrow_of(p, f);
    bool lost = f->fate != FATE_ARRIVES;
    int dx = a.right - a.left, dy = a.bottom - a.top;
    int length = most(1, most(abs(dx), abs(dy)) + least(abs(dx), abs(dy)) / 3);
    int back_x = 8 * dx / length, back_y = 8 * dy / length;
    const char *colour = lost || f->fault != 0 ? "fault" : picture_hue(p, f->from);
    if (picture_brings_failure(p, f) || (f->a != 0 && f->a == p->knowledge->decisive))
        colour = "alarm";
    shape(p, "path", picture_is_minor(p, f) ? "minor" : "", colour);
    picture_put(p->t, " d=\"M% %L% %", (int[]){a.left, a.top, a.right, a.bottom});
    if (lost)
        text_add(p->t, "m-4 -4l8 8m0 -8l-8 8\"/>\n");
    else
        picture_put(p->t, "m% %L% %l% %\"/>\n",
                    (int[]){-back_x - back_y / 2, -back_y + back_x / 2, a.right, a.bottom, -back_x + back_y / 2,
                            -back_y - back_x / 2});
    picture_take(p, (struct box){a.right - 5, a.bottom - 5, a.right + 5, a.bottom + 5, BY_WORDS});
    for (int i = 0, step = dx > 12 ? 1 : 8; i < 8; i += step) {
        struct box from = point_on(a, i), to = point_on(a, i + step);
        picture_take(p, (struct box){from.left, least(from.top, to.top), to.right, most(from.top, to.top), BY_ARROW});
    }
}

/* A statement that gets a job from the user's own table is a claim, whatever it is in SQL. */
static struct text arrow_word(const struct picture *p, const struct flight *f)
{
    const struct history *h = &p->line.h;
    const struct record *r = history_record(h, f->b);
    bool to_jobs = h->lanes[f->to].kind == LANE_TABLE && h->plan->tables[h->lanes[f->to].index].kind == TABLE_QUEUE;
    r += r->verb == V_LOCKS && f->b < h->n_records;
    if (to_jobs && r->verb == V_GRANTS && timeline_protocol(&p->line, f->to) == NULL)
        return PHRASE("claim");
    return timeline_word(&p->line, f);
}

/* Near its head if there is room, else further back. */
static void name_arrow(struct picture *p, const struct flight *f, bool must)
{
    if (picture_in_conflict(p, f->b) && history_record(&p->line.h, f->b)->verb == V_COMMITS && f->fault == 0)
        return; /* its callout says the same */
    struct box a = arrow_of(p, f);
    bool lost = f->fate != FATE_ARRIVES, done = false;
    bool held = f->fault != 0 && history_record(&p->line.h, f->fault)->verb == V_HOLDS;
    const char *kind = lost ? "fault halo" : picture_brings_failure(p, f) ? "alarm halo" : "halo";
    const char *fate = lost || held ? fate_name[held ? FATE_HELD : f->fate] : "";
    /* The message of a node has a caption already. */
    struct text words = flight_is_of_nodes(&p->line, f) ? PHRASE("{}", fate)
                                                        : PHRASE("{}[ ({})]", arrow_word(p, f), fate);
    int width = picture_width(text_c(&words), kind), steps = most(1, abs(a.bottom - a.top) / 4);
    for (int i = 2 * steps; i > 1 && !done; i--) {
        int x = a.left + (a.right - a.left) * (i / 2) / steps, y = a.top + (a.bottom - a.top) * (i / 2) / steps - 4;
        x += i % 2 ? -8 - width : 8;
        done = x >= p->left && x + width <= p->right && y > least(a.top, a.bottom) + 6 &&
               picture_label(p, (struct box){x, y, x + width, y, BY_ANY}, kind, text_c(&words));
    }
    if (!done && must)
        (void)picture_beside(p, point_on(a, 8), kind, text_c(&words), true);
    text_done(p->t, &words);
}

/* Of the lost messages the first is always named, because it may be the only sign of the fault. */
static void name_arrows(struct picture *p, bool lost)
{
    uint32_t named = 0;
    for (const struct flight *f = p->line.flights; f != NULL && f < p->line.flights + p->line.n_flights; f++)
        if ((f->fate != FATE_ARRIVES) == lost && (!lost || named < LOST_NAMED) && has_arrow(p, f))
            name_arrow(p, f, named++ == 0 && lost);
}

static void put_rounds(struct picture *p, bool words)
{
    for (const struct folded_rounds *s = p->line.rounds; s != NULL && s < p->line.rounds + p->line.n_rounds; s++) {
        int y = p->lane_y[s->lane], x0 = picture_x(p, s->from), x1 = picture_x(p, s->to);
        struct box below = {x0 + 4, y, most(x1, x0 + 130), y + 15, BY_ANY};
        if (!picture_has_rounds(p, s))
            continue;
        below.right = least(below.right, p->right + MARGIN / 2);
        if (!words) {
            shape(p, "path", "rounds", picture_hue(p, s->lane));
            picture_put(p->t, " d=\"M% %H%\"/>\n", (int[]){x0, y, most(x1, x0 + 1)});
        } else if (!along(p, below, "soft halo", PHRASE("{} {:grouped} times", page_rounds(s), s->count))) {
            struct box dots = {x0, y - 3, x1, y + 3, BY_WORDS};
            if (!along(p, below, "soft halo", PHRASE("{}", page_rounds(s))))
                (void)beside(p, dots, "soft halo", PHRASE("{}", page_rounds(s)), false);
        }
    }
}

/* --- pins -------------------------------------------------------------------------------------------------- */

static struct text message_word(const struct picture *p, const struct record *fault)
{
    for (const struct flight *f = p->line.flights; f != NULL && f < p->line.flights + p->line.n_flights; f++)
        if (f->a == fault->cause && f->what == field_name(fault, FIELD_WHAT) && !flight_is_of_nodes(&p->line, f) &&
            f->what != p->line.h.plan->what[WHAT_WRITE])
            return timeline_word(&p->line, f);
    return PHRASE("{what}", p->line.h.plan->sim, fault);
}

static struct text pin_words(const struct picture *p, const struct pin *pin, bool full)
{
    const struct run *run = p->line.h.run;
    const struct sim_plan *sim = &run->c->sim;
    const struct record *r = pin->record;
    if (pin->loss != NULL)
        return page_loss(&p->line, pin->loss, pin->kind == PIN_GONE, full);
    if (pin->violation != NULL)
        return PHRASE("violates {}", rule_of(p->line.h.plan, pin->violation->invariant)->name);
    if (r == NULL)
        return PHRASE("violates line {}", run->c->expectations[outcome_false_always(run)->expectation].line);
    switch (r->verb) {
    case V_DELAYS: return PHRASE("[?{} ]delayed[ {by}]", sim, r, full, message_word(p, r));
    case V_DUPLICATES: return PHRASE("{} duplicated", message_word(p, r));
    case V_REORDERS: return PHRASE("{} overtaken", message_word(p, r));
    case V_JUMPS: return PHRASE("clock [?jumps ][?+]{by}", sim, r, full, r->field[JUMPS_BY] > 0);
    case V_DRIFTS: return PHRASE("clock drifts[ {ppm}ppm]", sim, r);
    case V_SLEWS: return PHRASE("clock slews [?+]{by}", sim, r, r->field[SLEWS_BY] > 0);
    case V_DISK_HANGS: return PHRASE("disk hangs[?[ for {for}]]", sim, r, full);
    case V_DISK_SLOWS: return PHRASE("disk is slow[? by {by}[ for {for}]]", sim, r, full);
    case V_RESTORES: return PHRASE("restored from a backup");
    case V_RESETS: return PHRASE("[?connection ]reset", full);
    case V_STALLS: return PHRASE("no answer");
    case V_UNDOES: return PHRASE("rolls back[?: {why}]", sim, r, full);
    case V_REFUSES:
        return PHRASE("refused[?: {value}]", sim, r,
                      field_name(r, REFUSES_VALUE) != run->c->model.error_name[ERR_REFUSED]);
    case V_RENEWS_LEAD:
        return PHRASE("[?[?shortens|extends] ]lease [?to {}|for ever]", full, r->field[RENEWS_LEAD_SHORTER] != 0,
                      r->tag[RENEWS_LEAD_UNTIL] != TAG_NONE, time_words(p, r->field[RENEWS_LEAD_UNTIL]));
    case V_REPEATS: return PHRASE("repeat ignored");
    default: break;
    }
    if (record_begins_fault(r))
        return PHRASE("{}", sim->verbs[r->verb].name);
    return PHRASE("{value}", sim, r);
}

static struct box pin_box(const struct picture *p, const struct pin *pin)
{
    int x = picture_x(p, pin->at), y = p->lane_y[pin->lane], r = pin->kind <= PIN_EARLIER ? 9 : 5;
    return (struct box){x - r, y - r, x + r, y + r, BY_WORDS};
}

static bool has_pin(const struct picture *p, const struct pin *pin)
{
    return p->lane_y[pin->lane] != 0 && picture_shows(p, pin->at, pin->at);
}

static bool is_alarm(const struct pin *pin) { return pin->loss != NULL && pin->loss->write->acknowledged != 0; }

static void put_pin(struct picture *p, const struct pin *pin)
{
    int x = picture_x(p, pin->at), y = p->lane_y[pin->lane];
    if (pin->kind == PIN_FAILURE) {
        picture_put(p->t, "<circle class=\"alarm\" cx=\"%\" cy=\"%\" r=\"8\"/>\n", (int[]){x, y});
        picture_put(p->t, "<path class=\"alarm\" d=\"M% %l6 6m0 -6l-6 6\"/>\n", (int[]){x - 3, y - 3});
    } else if (pin->kind == PIN_EARLIER) {
        picture_put(p->t, "<circle class=\"alarm ring-other\" cx=\"%\" cy=\"%\" r=\"7\"/>\n", (int[]){x, y});
    } else if (pin->kind == PIN_FAULT) {
        picture_put(p->t, "<path class=\"fault\" d=\"M% %l-6 8h7l-6 8\"/>\n", (int[]){x + 3, y - 8});
    } else if (pin->loss != NULL && !picture_fails_at(p, pin->at, pin->lane)) {
        shape(p, "path", pin->kind == PIN_TOLD ? "solid" : "", is_alarm(pin) ? "alarm" : "fault");
        picture_put(p->t, " d=\"M% %l6 6l-6 6l-6 -6z\"/>\n", (int[]){x, y - 6});
    } else if (!picture_fails_at(p, pin->at, pin->lane)) {
        picture_put(p->t, "<circle cx=\"%\" cy=\"%\" r=\"3\"/>\n", (int[]){x, y});
    }
    picture_take(p, pin_box(p, pin));
}

static void name_failures(struct picture *p, bool of_conflict)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins) && pin->kind <= PIN_EARLIER; pin++) {
        const bool earlier = pin->kind == PIN_EARLIER;
        if (!has_pin(p, pin) || of_conflict != (p->conflict != NULL && (earlier || pin->violation == p->conflict)))
            continue;
        struct text event = {0}, rule = earlier ? event : pin_words(p, pin, true);
        if (of_conflict)
            event = conflict_label(&p->line, earlier ? p->conflict->other : p->conflict->record);
        picture_callout(p, pin, picture_shortened(p, event), text_c(&rule),
                        of_conflict || pin - p->pins.row < PINS_NAMED);
        text_done(p->t, &rule);
    }
}

/* Captions fill the line of a leader, but its bar has room. */
static bool name_in_lead(struct picture *p, const struct pin *pin, bool full)
{
    if (pin->record == NULL || pin->record->verb != V_RENEWS_LEAD)
        return false;
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++) {
        const int y = p->bar_y[b - p->line.bars];
        if (b->kind != SPAN_LEADS || b->lane != pin->lane || pin->at < b->from || pin->at > b->to || y == 0)
            continue;
        const struct box rest = {picture_x(p, pin->at), y, picture_end(p, b, b->to), y + BAR, BY_BAR};
        return along(p, inside(rest, BY_WORDS), "", pin_words(p, pin, full));
    }
    return false;
}

static void name_pins(struct picture *p, enum pin_kind kind)
{
    uint32_t named = 0;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++) {
        if (pin->kind != kind || !has_pin(p, pin) ||
            (kind == PIN_NOTE && picture_in_conflict(p, (uint32_t)(pin->record - p->line.h.records) + 1)))
            continue;
        bool must = kind != PIN_NOTE && named++ < PINS_NAMED;
        const char *look = kind == PIN_NOTE ? "halo" : is_alarm(pin) ? "alarm halo" : "fault halo";
        struct box at = pin_box(p, pin);
        at.by = picture_is_server(p, pin->lane) ? BY_BAR : at.by; /* the next row is another server's */
        bool done = name_in_lead(p, pin, true) || name_in_lead(p, pin, false) ||
                    beside(p, at, look, pin_words(p, pin, true), false) ||
                    beside(p, at, look, pin_words(p, pin, false), must);
        if (done && kind == PIN_NOTE) /* without its words it would say nothing */
            put_pin(p, pin);
    }
}

/* --- the picture ------------------------------------------------------------------------------------------- */

static void put_shapes(struct picture *p)
{
    put_lanes(p);
    put_axis(p);
    put_sides(p, false);
    each_part(p, put_part);
    picture_put_rows(p);
    put_rounds(p, false);
    put_stripes(p);
    for (const struct flight *f = p->line.flights; f != NULL && f < p->line.flights + p->line.n_flights; f++)
        if (has_arrow(p, f))
            put_arrow(p, f);
    picture_put_logs(p); /* on top of the arrows, which would hide a small box */
    picture_put_steps(p);
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->kind != PIN_NOTE && has_pin(p, pin))
            put_pin(p, pin);
}

static const char *omission(const struct picture *p)
{
    if (p->partial)
        return "This is a part of the run.";
    for (const struct flight *f = p->line.flights; f != NULL && f < p->line.flights + p->line.n_flights; f++)
        if (f->at <= p->until && f->from != f->to && picture_is_minor(p, f) && !picture_has_arrow(p, f))
            return "Some messages are left out.";
    return p->until != NS_NEVER ? "This ends at the failure." : "";
}

static void put_words(struct picture *p)
{
    struct text note = PHRASE("[{} ]Time is not to scale.", omission(p));
    picture_text(p, MARGIN, p->height - 8, "soft", text_c(&note));
    text_done(p->t, &note);
    (void)picture_put_legend(p, p->bottom + 10);
    name_failures(p, true);
    name_failures(p, false);
    picture_put_captions(p, PART_TOLD, PART_EVIDENCE + 1);
    name_pins(p, PIN_GONE);
    name_pins(p, PIN_TOLD);
    name_pins(p, PIN_FAULT);
    each_part(p, name_fault);
    put_sides(p, true);
    name_arrows(p, true);
    each_part(p, name_part);
    name_arrows(p, false);
    name_pins(p, PIN_NOTE);
    picture_put_captions(p, PART_NONE, PART_IN_SLICE);
    put_rounds(p, true);
}

static void put_picture(struct picture *p, bool with_styles)
{
    int width = p->right + MARGIN;
    picture_put(p->t,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"timeline\" role=\"img\" width=\"%\" height=\"%\" "
                "viewBox=\"0 0 % %\">\n<title>",
                (int[]){width, p->height, width, p->height});
    timeline_caption(p->t, p->line.h.run);
    SAY(p->t, "</title>\n{}", with_styles ? timeline_styles : "");
    picture_put(p->t, "<rect class=\"ground\" width=\"%\" height=\"%\" rx=\"10\"/>\n", (int[]){width, p->height});
    put_shapes(p);
    put_words(p);
    SAY(p->t, "{}</svg>\n", &p->words);
}

void timeline_caption(struct text *t, const struct run *r)
{
    struct text words = {0};
    uint32_t i = outcome_headline(r);
    if (i != NONE32) {
        verdict_sentence(&words, r, &r->violation[i]);
    } else {
        SAY(&words, "Case {}: {}[, but {}]", r->c->name, verdict_name[outcome_verdict(r)], reason_uncounted(r));
    }
    html_text(t, text_c(&words));
    text_char(t, '.');
    text_done(t, &words);
}

static void draw(struct text *t, const struct run *r, struct knowledge *k, int width, bool with_styles)
{
    struct picture *p = calloc(1, sizeof *p);
    if (p == NULL) {
        t->failed = true;
        return;
    }
    p->t = t;
    timeline_story(&p->line, r, ROUNDS_LEAST);
    p->knowledge = k;
    if (!p->line.failed && !k->made)
        knowledge_make(k, &p->line, false);
    if (!p->line.failed)
        picture_lay(p, width);
    if (!p->line.failed && !p->line.h.arena.failed)
        put_picture(p, with_styles);
    t->failed |= p->line.failed || p->line.h.arena.failed || k->arena.failed;
    text_done(t, &p->words);
    timeline_free(&p->line);
    free(p);
}

void timeline_svg(struct text *t, const struct run *r, int width)
{
    struct knowledge k = {0};
    draw(t, r, &k, width, true);
    knowledge_free(&k);
}

void timeline_svg_knowing(struct text *t, const struct run *r, struct knowledge *k, bool with_styles)
{
    draw(t, r, k, SVG_WIDE, with_styles);
    draw(t, r, k, SVG_NARROW, false);
}
