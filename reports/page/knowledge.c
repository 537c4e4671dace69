/* SPDX-License-Identifier: MIT
 *
 * knowledge.c - builds a struct knowledge; knowledge.h has a picture and defines the terms.
 *
 * The values of variables need a replay. For a failing run, from_explanation() uses the replay of `explain`, which also
 * gives the slice and the decisive step. Otherwise from_steps() records the steps itself. A replay is used only if it
 * has the same digest and length as the run that is drawn, because record numbers must match.
 *
 * The decisive step gets a caption such as `n3 sends "vote" to n2, after its crash lost my.voted`. The template syntax
 * of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/page/knowledge.h"

#include "fuzz/explain/explain.h"
#include "reports/page/conflict.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/outcome.h"

#include <string.h>

static uint32_t count_decided(const struct known *v)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < v->entries.n; i++)
        n += v->entries.row[i].decided;
    return n;
}

void known_add(struct arena *arena, struct known_row *row, struct known value)
{
    if (row->values.n == 0) {
        if (*value.words != '\0' || value.lost != NULL)
            *LIST_ADD(arena, &row->values) = value;
        return;
    }
    struct known *last = &row->values.row[row->values.n - 1];
    if (value.lost == NULL && strcmp(last->words, value.words) == 0 && count_decided(last) == count_decided(&value))
        return;
    /* A value that lasts no time matters only if a crash loses it. */
    if (last->from == value.from && last->lost == NULL && value.lost == NULL) {
        *last = value;
        return;
    }
    last->to = value.from;
    *LIST_ADD(arena, &row->values) = value;
}

/* --- the decisive step ------------------------------------------------------------------------------------- */

static struct text message_words(const struct steps *s, uint32_t sent)
{
    const struct record *r = step_record(s, sent);
    return PHRASE("{value}[ ({})] from {actor}", s->p->sim, r, message_fields(s->p, r));
}

static struct text circumstances(struct knowledge *k, const struct explanation *x)
{
    const struct decisive *d = &x->decisive;
    const struct steps *s = &x->steps;
    struct text t = {0};
    switch (d->kind) {
    case DECISIVE_LOST:
        return PHRASE("after its crash lost [{}|a variable]",
                      assigned_name(x->c, step_at(s, d->assignment)->k, &k->arena));
    case DECISIVE_TWICE: return PHRASE("and has taken {} twice", message_words(s, d->message));
    case DECISIVE_STALE: return PHRASE("and has taken an old {}", message_words(s, d->message));
    case DECISIVE_LOWERED:
        return PHRASE("and [{}|a variable] has gone back from {}", s->p->sim,
                      assigned_name(x->c, step_at(s, d->assignment)->k, &k->arena), d->was);
    case DECISIVE_BOTH: return PHRASE("and had sent the same to {object}", s->p->sim, step_record(s, d->earlier));
    default: break;
    }
    for (uint32_t i = 0; i < d->own.n; i++)
        SAY(&t, "[?after counting| and] {}", i == 0, message_words(s, d->own.sent[i]));
    if (d->own.n == 0 && d->message != 0)
        SAY(&t, "after {}", message_words(s, d->message));
    else if (d->own.n == 0 && d->timeout != 0)
        text_add(&t, "after a timeout");
    return t;
}

static void read_explanation(struct knowledge *k, const struct explanation *x)
{
    const struct decisive *d = &x->decisive;
    k->part = arena_alloc(&k->arena, x->steps.n_records + 1);
    if (k->part == NULL)
        return;
    for (const struct chain_link *link = x->link; link != NULL && link < x->link + x->n_links; link++)
        k->part[link->record] = link->told ? PART_TOLD : PART_IN_SLICE;
    struct violation *failure = x->what == EXPLAINED_RULE ? arena_alloc(&k->arena, sizeof *failure) : NULL;
    if (failure != NULL)
        *failure = x->run->violation[x->index];
    k->failure = failure;
    if (d->kind == DECISIVE_NONE || x->c->model.n_sends == 0)
        return;
    k->part[d->record] = k->part[d->earlier] = k->part[d->message] = PART_EVIDENCE;
    k->decisive = d->record;
    struct text reason = PHRASE("{}[, {}]", event_words(x->run, step_record(&x->steps, d->record)),
                                circumstances(k, x));
    k->reason = text_to_arena(&reason, &k->arena);
}

/* --- playing again ----------------------------------------------------------------------------------------- */

static bool is_same_run(const struct timeline *t, const struct run *again)
{
    uint32_t n;
    (void)sim_trace(again->sim, &n);
    return again->digest == t->h.run->digest && n == t->h.n_records;
}

/* Returns whether it made the rows of variables. That needs a failure of this same run, in a file whose nodes send
 * messages. */
static bool from_explanation(struct knowledge *k, const struct timeline *t)
{
    const struct compiled *c = t->h.run->c;
    const struct violation *failure = k->asked != NULL ? k->asked : most_serious_failure(t->h.run);
    const struct change change = {.without = c->without,
                                  .put_back = c->put_back,
                                  .depth = EXPLAIN_CHAIN,
                                  .about = failure == NULL ? 0 : RULE_BIT(failure->invariant)};
    struct diags *diags = arena_alloc(&k->arena, sizeof *diags);
    if (diags == NULL)
        return false;
    struct explanation *x = explain_new(c->scenario, (uint32_t)scenario_case_find(c->scenario, c->name), &change,
                                        diags);
    bool fits = x != NULL && (x->what == EXPLAINED_RULE || x->what == EXPLAINED_ALWAYS) && is_same_run(t, x->run);
    k->arena.failed |= diags->no_memory;
    if (fits)
        read_explanation(k, x);
    const bool has_variables = fits && t->h.plan->n_sends > 0;
    if (has_variables)
        knowledge_variables(k, t, &x->steps, x);
    if (fits && !k->arena.failed)
        causes_find(k, t, &x->steps, x);
    explain_free(x);
    return has_variables;
}

static void from_steps(struct knowledge *k, const struct timeline *t)
{
    const struct run_options options = {.plain = t->h.run->plain};
    struct run *again = REPLAY(CASE_COMPILED(t->h.run->c), .rules.is_changed = !options.plain);
    struct steps steps;
    if (again == NULL || !steps_record(&steps, again, &options, &k->arena)) {
        k->arena.failed = true;
    } else if (is_same_run(t, again)) {
        knowledge_variables(k, t, &steps, NULL);
        if (outcome_verdict(t->h.run) == VERDICT_HOLDS && most_serious_failure(t->h.run) == NULL)
            causes_find(k, t, &steps, NULL);
    }
    run_free(again);
}

/* Only the file's own steps count. The variables inside an expanded protocol (origin != 0) are not shown. */
static bool sets_my_variable(const struct model_plan *p)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->origin == 0 && step_sets(p, k).shared)
            return true;
    return false;
}

void knowledge_make(struct knowledge *k, const struct timeline *t)
{
    *k = (struct knowledge){.made = true, .asked = k->asked};
    bool explains = most_serious_failure(t->h.run) != NULL || outcome_verdict(t->h.run) == VERDICT_VIOLATES;
    const bool needs_steps = sets_my_variable(t->h.plan) || (!explains && has_two_leaders_in_turn(t));
    if (!(explains && from_explanation(k, t)) && needs_steps)
        from_steps(k, t);
    knowledge_native(k, t);
    knowledge_clocks(k, t);
}
