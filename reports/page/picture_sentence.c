/* SPDX-License-Identifier: MIT
 *
 * picture_sentence.c - the sentence that says what went wrong or what prevented it, and the picture's footer.
 */
#include "reports/page/picture_part.h"

#include "reports/text/template.h"
#include "reports/verdict/outcome.h"
#include "reports/verdict/verdict.h"

static struct text failure_sentence(const struct picture *p)
{
    const struct history *h = &p->line.h;
    const struct violation *v = p->failure;
    struct text t = {0};
    if (picture_causes(p)->caption != NULL)
        return PHRASE("{}.", picture_causes(p)->caption);
    if (v == NULL) {
        outcome_found(&t, h->run, outcome_false_always(h->run));
        return t;
    }
    const struct record *guilty = v->record == 0 ? NULL : history_record(h, v->record);
    const struct record *earlier = v->other == 0 ? NULL : history_record(h, v->other);
    const bool of_leaders = (v->invariant == INV_SINGLE_PRIMARY || v->invariant == INV_ONE_LEADER_PER_TERM) &&
                            h->plan->has_node_steps;
    if (v->invariant >= INVARIANTS || RULES_OF_RESULTS >> v->invariant & 1 || of_leaders) /* no short form fits */
        verdict_sentence(&t, h->run, v);
    else
        verdict_result(&t, h->plan->sim, v, guilty);
    if (v->invariant == INV_NO_STALE_WRITE && earlier != NULL && earlier->verb == V_COMMITS)
        SAY(&t, ", after a newer one[? from {object}]", h->plan->sim, earlier, earlier->object != v->node);
    return t;
}

static struct text rule_words(const struct picture *p)
{
    const struct run *r = p->line.h.run;
    if (p->failure != NULL)
        return PHRASE("violates {}", rule_of(p->line.h.plan, p->failure->invariant)->name);
    return PHRASE("violates line {}", r->c->expectations[outcome_false_always(r)->expectation].line);
}

int picture_put_sentence(struct picture *p, int top)
{
    const struct pin *pin = picture_main_pin(p);
    struct box within = {.left = MARGIN, .top = top, .right = p->right};
    if (p->is_small)
        return 0;
    if (pin == NULL)
        return picture_paragraph(p, within, 0, "sentence prevented name",
                                 picture_shortened(p, PHRASE("[{}.]", picture_causes(p)->caption)));
    const int x = top == 0 || picture_causes(p)->is_focused ? 0 : picture_x(p, pin->at);
    if (top != 0) /* no other label shares its lines */
        picture_take(p, (struct box){0, top + 2, p->right, top + LINE * (pin->kind == PIN_FAILURE ? 2 : 1), BY_WORDS});
    if (pin->kind == PIN_PREVENTED)
        return picture_paragraph(p, within, x, "sentence prevented name halo",
                                 picture_shortened(p, picture_pin_words(p, pin, true)));
    const int height = picture_paragraph(p, within, x, "sentence alarm halo",
                                         picture_shortened(p, failure_sentence(p)));
    within.top += top == 0 ? 0 : height;
    return height + picture_paragraph(p, within, x, "soft halo", picture_shortened(p, rule_words(p)));
}

/* A wrong result is left out, because it follows from nearly any failure. */
static struct text other_violations(const struct picture *p)
{
    const struct run *r = p->line.h.run;
    rule_set named = RULES_OF_RESULTS | (p->failure == NULL ? 0 : RULE_BIT(p->failure->invariant));
    struct text t = {0};
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (violation_is_failure(r, i) && !(named >> r->violation[i].invariant & 1)) {
            SAY(&t, "[?, ]{}", t.n > 0, rule_of(p->line.h.plan, r->violation[i].invariant)->name);
            named |= RULE_BIT(r->violation[i].invariant);
        }
    if (p->failure != NULL && outcome_false_always(r) != NULL)
        SAY(&t, "[?, ]line {}", t.n > 0, r->c->expectations[outcome_false_always(r)->expectation].line);
    return t;
}

static struct text undrawn_faults(const struct picture *p)
{
    enum { NAMED_MAX = 2 };
    const struct sim_plan *sim = p->line.h.plan->sim;
    struct text t = {0};
    for (uint32_t i = 0; i < p->undrawn.n && i < NAMED_MAX; i++) {
        const struct record *r = history_record(&p->line.h, p->undrawn.row[i]);
        const bool closes_links = r->verb == V_PARTITIONS || r->verb == V_CUTS;
        SAY(&t, "[?; ][?[?partition|cut] {:name}|{actor} {}] at {:duration}", sim, r, i > 0, closes_links,
            r->verb == V_PARTITIONS, field_name(r, CUTS_VALUE), sim->verbs[r->verb].name,
            picture_rounded((r->at + SHORT_NS / 2) / SHORT_NS * SHORT_NS));
    }
    if (p->undrawn.n > NAMED_MAX)
        SAY(&t, "; {} more", p->undrawn.n - NAMED_MAX);
    return PHRASE("[Not drawn: {}.]", t);
}

/* A reader who counts votes must know of the other nodes. */
static struct text undrawn_nodes(const struct picture *p)
{
    enum { NAMED_MAX = 4 };
    struct text t = {0};
    uint32_t n = 0;
    for (uint32_t lane = 0; lane < p->line.h.n_lanes && picture_causes(p)->has_ends; lane++)
        if (picture_lane_is(p, lane, LANE_CLIENT) && picture_position(p, lane) == p->lanes.n && n++ < NAMED_MAX)
            SAY(&t, "[?, ]{}", n > 1, picture_lane_name(p, lane));
    if (n > NAMED_MAX)
        SAY(&t, " and {} more", n - NAMED_MAX);
    return t;
}

int picture_put_footer(struct picture *p, int top)
{
    if (p->is_small)
        return 0;
    int height = picture_put_legend(p, top);
    struct box within = {.left = MARGIN, .top = top == 0 ? 0 : top + height, .right = p->right};
    height += picture_paragraph(p, within, 0, "fault", picture_shortened(p, undrawn_faults(p)));
    within.top = top == 0 ? 0 : top + height;
    struct text note = PHRASE("[Also violated: {}. ][Left out: {}. ][?Earlier messages are left out. ]"
                              "[?This is a part of the run. ]Time is not to scale.",
                              other_violations(p), undrawn_nodes(p), picture_causes(p)->has_more_messages, p->partial);
    return height + picture_paragraph(p, within, 0, "soft", picture_shortened(p, note));
}
