/* SPDX-License-Identifier: MIT
 *
 * timeline_svg.c - see timeline_svg.h. The shapes come first. Then the labels look for room, by their priority.
 */
#include "reports/page/timeline_svg.h"

#include "reports/page/picture_part.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/outcome.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/verdict.h"

#include <stdlib.h>

/* viewer.css gives the same classes the colours of the page's theme. */
const char timeline_styles[] =
    "<style>\n"
    ".timeline{font:13px Arial,Helvetica,sans-serif;color:#1d2329;--ground:#fff}\n"
    ".timeline text{fill:currentColor;font-size:13px}.timeline .name{font-weight:700}.timeline "
    ".ground{fill:var(--ground,#fff)}\n"
    ".timeline .halo{paint-order:stroke;stroke:var(--ground,#fff);stroke-width:4px;stroke-linejoin:round}\n"
    ".timeline path,.timeline circle{fill:none;stroke:currentColor;stroke-width:2}\n"
    ".timeline .rule{stroke-width:1;opacity:.25}.timeline .grid{opacity:.1}.timeline .pointer{stroke-dasharray:2 3}\n"
    ".timeline .bar{fill:currentColor;fill-opacity:.18;stroke:currentColor;stroke-width:1.3}\n"
    ".timeline .dashed{fill:none;stroke-dasharray:4 3}.timeline .hollow{fill:none}.timeline .solid{fill:currentColor}\n"
    ".timeline .primary{fill-opacity:.4;stroke-width:2.4}\n"
    ".timeline .thick{stroke-width:3.5}.timeline .thin{stroke-width:1.4}.timeline .star{stroke-width:1}\n"
    ".timeline .side{fill:currentColor;fill-opacity:.06;stroke:currentColor;stroke-opacity:.6;stroke-dasharray:5 4}\n"
    ".timeline .known{fill:currentColor;fill-opacity:.07;stroke:currentColor;stroke-opacity:.6}\n"
    ".timeline .soft{color:#56616c}.timeline .alarm{color:#b3134f;font-weight:700}\n"
    ".timeline .fault{color:#6d3d9c;font-weight:700}\n"
    ".timeline .h0{color:#1f6fb2}.timeline .h1{color:#9c5d00}.timeline .h2{color:#0b7d74}.timeline .h3{color:#6a7300}\n"
    ".timeline .h4{color:#5a55c8}.timeline .h5{color:#8a5a3c}\n"
    ".timeline .entry{fill:currentColor;fill-opacity:.22;stroke:currentColor}.timeline .decided{fill-opacity:1}\n"
    ".timeline text.decided{fill:var(--ground,#fff);font-weight:700}\n"
    ".timeline .replaces{fill:none;stroke:currentColor;stroke-width:2.5}\n"
    ".timeline .prevented{color:#17643f}.timeline .inverse{stroke:var(--ground,#fff)}\n"
    ".timeline .labels text{font-size:15px}.timeline .labels .fault:not(.name){font-weight:400}\n"
    "@media screen and (prefers-color-scheme:dark){\n"
    ".timeline{color:#e7eaed;--ground:#1b2025}.timeline .prevented{color:#6fd6a0}\n"
    ".timeline .soft{color:#a9b3bd}.timeline .alarm{color:#ff7fa9}.timeline .fault{color:#d0b0f0}\n"
    ".timeline .h0{color:#6cb4f0}.timeline .h1{color:#f0b04e}.timeline .h2{color:#4fc7bb}.timeline .h3{color:#bdc84a}\n"
    ".timeline .h4{color:#a5a1f5}.timeline .h5{color:#d6a07d}\n"
    "}\n</style>\n";

static void put_lanes(struct picture *p)
{
    for (const uint32_t *lane = p->lanes.row; lane < LIST_END(&p->lanes); lane++) {
        picture_text(p, MARGIN, p->lane_y[*lane] + 5, "name", picture_lane_name(p, *lane));
        if (*lane < p->line.h.n_lanes)
            picture_put(p->t, "<path class=\"rule\" d=\"M% %H%\"/>\n", (int[]){p->left, p->lane_y[*lane], p->right});
    }
}

static void put_stripes(struct picture *p)
{
    for (const struct instant *one = p->instant + 1; one <= p->instant + p->n_instants; one++) {
        int x = (one[-1].x + one->x - STRIPE) / 2, height = p->bottom - AXIS + 2;
        if (!one->after_stripe)
            continue;
        picture_put(p->t, "<rect class=\"ground\" x=\"%\" y=\"%\" width=\"%\" height=\"%\"/>\n",
                    (int[]){x, AXIS - 2, STRIPE, height});
        picture_put(p->t, "<path class=\"rule dashed\" d=\"M% %v%m% 0v-%\"/>\n",
                    (int[]){x, AXIS - 2, height, STRIPE, height});
        picture_take(p, (struct box){x, AXIS, x + STRIPE, p->bottom, BY_ARROW});
    }
}

static uint32_t side_at(const struct picture *p, const struct span *partition, uint32_t position)
{
    const bool is_machine = position < p->lanes.n && p->lanes.row[position] < p->line.h.n_lanes;
    return is_machine ? timeline_side(&p->line, partition, p->lanes.row[position]) : 0;
}

static void name_side(struct picture *p, struct box area, uint32_t side)
{
    const char *words = picture_shortened(p, PHRASE("side {}", side));
    for (int y = area.top + LINE; y < area.bottom - 3; y += 2)
        if (picture_label(p, (struct box){area.left + 6, y, area.right - 3, y, BY_ANY}, "fault halo", words))
            return;
}

/* While a partition lasts, a shaded area encloses the neighbouring lanes of each side. */
static void put_sides(struct picture *p, const struct segment *s, bool with_words)
{
    for (uint32_t first = 0, end = 1; first < p->lanes.n; first = end++) {
        const uint32_t side = side_at(p, s->bar, first);
        if (side == 0)
            continue;
        while (side_at(p, s->bar, end) == side)
            end++;
        const int lowest = p->lane_y[p->lanes.row[end - 1]] + BAR / 2 + 2;
        const struct box area = {
            picture_x(p, s->from), p->lane_y[p->lanes.row[first]] - BAR / 2 - 3, picture_x(p, s->to),
            most(lowest, end < p->lanes.n ? p->lane_y[p->lanes.row[end]] - BAR / 2 - 7 : p->bottom), 0};
        if (with_words)
            name_side(p, area, side);
        else
            picture_put(p->t, "<rect class=\"side fault\" x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"6\"/>\n",
                        (int[]){area.left, area.top, area.right - area.left, area.bottom - area.top});
    }
}

static void put_partitions(struct picture *p, bool with_words)
{
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        if (s->bar->kind == SPAN_PARTITION && picture_shows(p, s->from, s->to))
            put_sides(p, s, with_words);
}

/* A dotted line joins the main pin to its sentence. */
static void put_pointer(struct picture *p, const struct pin *pin)
{
    const int y = p->lane_y[pin->lane], end = p->sentence_y + (p->sentence_y < y ? picture_put_sentence(p, 0) : 0);
    SAY(p->t, "<path class=\"pointer [?alarm|prevented]\" d=\"M{} {}V{}\"/>\n", pin->kind == PIN_FAILURE,
        picture_x(p, pin->at), y, end);
}

static void put_shapes(struct picture *p)
{
    put_lanes(p);
    picture_put_axis(p);
    put_partitions(p, false);
    if (picture_main_pin(p) != NULL)
        put_pointer(p, picture_main_pin(p));
    picture_put_bars(p);
    picture_put_rows(p);
    put_stripes(p);
    picture_put_events(p);
    picture_put_logs(p); /* on top of the arrows, which would hide a small box */
    picture_put_steps(p);
}

static void put_words(struct picture *p)
{
    (void)picture_put_sentence(p, p->sentence_y);
    (void)picture_put_footer(p, p->footer_y);
    for (int priority = ESSENTIAL; priority <= OPTIONAL; priority++) {
        picture_name_bars(p, (enum priority)priority);
        picture_name_events(p, (enum priority)priority);
        if (priority == ESSENTIAL)
            picture_put_captions(p);
    }
    put_partitions(p, true);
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
    SAY(p->t, "<g class=\"labels\">\n{}</g></svg>\n", &p->words);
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
        knowledge_make(k, &p->line);
    if (!p->line.failed)
        picture_lay(p, width);
    if (!p->line.failed && !p->line.h.arena.failed)
        put_picture(p, with_styles);
    t->failed |= p->line.failed || p->line.h.arena.failed || k->arena.failed;
    text_done(t, &p->words);
    timeline_free(&p->line);
    free(p);
}

void timeline_svg_of_rule(struct text *t, const struct run *r, rule_set shown, int width)
{
    struct knowledge k = {0};
    for (uint32_t i = 0; i < r->n_violations && k.asked == NULL; i++)
        k.asked = RULE_BIT(r->violation[i].invariant) & shown && i != outcome_headline(r) ? &r->violation[i] : NULL;
    draw(t, r, &k, width, true);
    knowledge_free(&k);
}

void timeline_svg(struct text *t, const struct run *r, int width) { timeline_svg_of_rule(t, r, 0, width); }

void timeline_svg_knowing(struct text *t, const struct run *r, struct knowledge *k, bool with_styles)
{
    draw(t, r, k, SVG_WIDE, with_styles);
    draw(t, r, k, SVG_NARROW, false);
}
