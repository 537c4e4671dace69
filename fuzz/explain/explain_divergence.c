/* SPDX-License-Identifier: MIT
 *
 * explain_divergence.c - finds the first event of an explanation that the fault-free run does not have at the same
 * time.
 *
 * Only the events that the explanation shows (`told` in struct chain_link) are compared, because the very first
 * difference of two traces is mostly an unrelated poll. The result also says when the fault-free run has that event, if
 * ever. The two runs are compiled separately, so names are compared as text.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"

bool explain_same_name(const struct model_plan *p, name_id a, const struct model_plan *q, name_id b)
{
    return a == NONE16 || b == NONE16 ? a == b : strcmp(p->sim->names->text[a], q->sim->names->text[b]) == 0;
}

static bool same_event(const struct model_plan *p, const struct record *a, const struct model_plan *q,
                       const struct record *b)
{
    if (a->verb != b->verb || a->line != b->line || !explain_same_name(p, a->actor, q, b->actor) ||
        !explain_same_name(p, a->object, q, b->object))
        return false;
    for (uint32_t i = 0; i < p->sim->verbs[a->verb].fields; i++) {
        /* A hidden field is for the rules, unless it is the content of a message. */
        if (p->sim->verbs[a->verb].field_name[i][0] == '.' && a->verb != V_SENDS)
            continue;
        bool named = a->tag[i] == TAG_NAME || a->tag[i] == TAG_TEXT;
        if (a->tag[i] != b->tag[i] ||
            (named ? !explain_same_name(p, (name_id)a->field[i], q, (name_id)b->field[i]) : a->field[i] != b->field[i]))
            return false;
    }
    return true;
}

/* Both traces are sorted by time. */
static struct divergence first_difference(const struct explanation *x, const struct run *other)
{
    const struct model_plan *p = &x->c->model, *q = &other->c->model;
    uint32_t n, from = 0;
    const struct record *theirs = sim_trace(other->sim, &n);
    for (const struct chain_link *link = x->link; link < x->link + x->n_links; link++) {
        uint32_t i = link->position;
        const struct record *r = &x->steps.record[i];
        if (!link->told || link->record == 0 || record_is_fault(r) || record_is_note(p, r))
            continue;
        while (from < n && theirs[from].at < r->at)
            from++;
        uint32_t twin = from;
        while (twin < n && theirs[twin].at == r->at && !same_event(p, r, q, &theirs[twin]))
            twin++;
        if (twin < n && theirs[twin].at == r->at)
            continue;
        /* It may be the same step at another time: count how often each run has had it. */
        uint32_t earlier = 0;
        for (uint32_t j = 0; j < i; j++)
            earlier += same_event(p, r, p, &x->steps.record[j]);
        for (twin = 0; twin < n; twin++)
            if (same_event(p, r, q, &theirs[twin]) && earlier-- == 0)
                break;
        return (struct divergence){i + 1, twin < n ? theirs[twin].at : NS_NEVER};
    }
    return (struct divergence){0, NS_NEVER};
}

void explain_divergence(struct explaining *e)
{
    struct explanation *x = e->x;
    if (x->what == EXPLAINED_HOLDS || x->n_faults == 0 || (x->calm.end != REPLAY_HOLDS && x->calm.end != REPLAY_OTHER))
        return;
    struct run *without = replay_open(e, &x->calm.change, 0);
    if (without != NULL) {
        if (x->calm.end == REPLAY_HOLDS) /* or else its values may be wrong too */
            explain_first_rounds(x, without);
        x->divergence = first_difference(x, without);
    }
    run_free(without);
}
