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
    if (pin == NULL)
        return 0;
    const int x = top == 0 ? 0 : picture_x(p, pin->at);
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

int picture_put_footer(struct picture *p, int top)
{
    const int legend = picture_put_legend(p, top);
    const struct box within = {.left = MARGIN, .top = top == 0 ? 0 : top + legend, .right = p->right};
    struct text note = PHRASE("[Also violated: {}. ][?This is a part of the run. ]Time is not to scale.",
                              other_violations(p), p->partial);
    return legend + picture_paragraph(p, within, 0, "soft", picture_shortened(p, note));
}
