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
    ".timeline .primary{fill-opacity:.3;stroke-width:2}\n"
    ".timeline .thick{stroke-width:3.5}.timeline .thin{stroke-width:1.6}\n"
    ".timeline .band{fill:currentColor;fill-opacity:.13}.timeline .wall{stroke-width:3;stroke-dasharray:8 4}\n"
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
        picture_put(p->t, "<path class=\"rule\" d=\"M% %H%\"/>\n", (int[]){p->left, p->lane_y[*lane], p->right});
        picture_take(p, (struct box){p->left, p->lane_y[*lane] - 1, p->right, p->lane_y[*lane] + 1, BY_LANE});
    }
}

static void put_stripes(struct picture *p)
{
    for (const struct instant *one = p->instant + 1; one <= p->instant + p->n_instants; one++) {
        int x = (one[-1].x + one->x - STRIPE) / 2, height = p->bottom - p->top + 2;
        if (!one->after_stripe)
            continue;
        picture_put(p->t, "<rect class=\"ground\" x=\"%\" y=\"%\" width=\"%\" height=\"%\"/>\n",
                    (int[]){x, p->top - 2, STRIPE, height});
        picture_put(p->t, "<path class=\"rule dashed\" d=\"M% %v%m% 0v-%\"/>\n",
                    (int[]){x, p->top - 2, height, STRIPE, height});
        picture_take(p, (struct box){x, p->top, x + STRIPE, p->bottom, BY_ARROW});
    }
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
    if (!p->is_small)
        picture_put_axis(p);
    picture_put_areas(p);
    if (picture_main_pin(p) != NULL && !picture_causes(p)->is_focused && !p->is_small)
        put_pointer(p, picture_main_pin(p));
    picture_put_bars(p);
    picture_put_rows(p);
    put_stripes(p);
    picture_put_arrows(p);
    picture_put_pins(p);
    picture_put_logs(p); /* on top of the arrows, which would hide a small box */
}

static void put_words(struct picture *p)
{
    (void)picture_put_sentence(p, p->sentence_y);
    (void)picture_put_footer(p, p->footer_y);
    picture_name_areas(p);
    for (int priority = ESSENTIAL; priority <= OPTIONAL; priority++) {
        picture_name_bars(p, (enum priority)priority);
        picture_name_arrows(p, (enum priority)priority);
        picture_name_pins(p, (enum priority)priority);
    }
}

static void put_picture(struct picture *p, int asked_width, bool with_styles)
{
    const int width = p->right + MARGIN;
    picture_put(
        p->t,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"timeline\" role=\"img\" width=\"%\" height=\"%\" "
        "viewBox=\"0 0 % %\">\n<title>",
        (int[]){p->is_small ? asked_width : width, p->is_small ? asked_width * 6 / 11 : p->height, width, p->height});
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
        put_picture(p, width, with_styles);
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
