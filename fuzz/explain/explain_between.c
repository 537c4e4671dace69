/* SPDX-License-Identifier: MIT
 *
 * explain_between.c - what happened to a node between two of its own events that conflict, such as two votes in a term.
 *
 * The reader wants to know what changed the node's mind. So this adds to the slice (scenarios/src/analysis/slice.h) the
 * assignments between the two events, the messages that led to them, and the lines that the node logged. All are marked
 * as evidence, so that they are always shown.
 */
#include "fuzz/explain/explain_part.h"

#define LOGGED_MAX 12 /* lines */

static void mark_as_evidence(struct slice_member *m) { m->is_evidence = true; }

/* Whether the step gave a variable a new value. Times do not count, because timers change in every round. */
static bool changes_variable(const struct steps *s, uint32_t number)
{
    const struct executed *step = step_at(s, number);
    struct value now, was;
    if (!step_is(step->k, ASSIGNS) || !step_value(s, step, 0, &now) || now.tag == TAG_NS)
        return false;
    const uint32_t before = assignment_before(s, number, step_sets(s->p, step->k));
    return before == 0 || !step_value(s, step_at(s, before), 0, &was) || was.tag != now.tag || was.v != now.v;
}

/* Adds the node's assignments between two records. For an instruction in a loop, only its last change is added. */
static void add_changes(struct chain *k, name_id node, uint32_t earlier, uint32_t later)
{
    const struct steps *s = &k->x->steps;
    bool *added = arena_alloc(&k->x->arena, (s->p->n_code + 1) * sizeof *added);
    for (uint32_t i = s->list.n; added != NULL && i > 0; i--) {
        const struct executed *step = step_at(s, i);
        if (step->first < earlier || step->end >= later || step_node(s, i) != node || added[step->k - s->p->code] ||
            !changes_variable(s, i))
            continue;
        added[step->k - s->p->code] = true;
        mark_as_evidence(slice_add_step(&k->slice, i, 0, SLICE_FARTHEST));
        mark_as_evidence(slice_add_record(&k->slice, message_before(s, i), LINK_STATE, SLICE_FARTHEST));
    }
}

static void add_logged(struct chain *k, name_id node, uint32_t earlier, uint32_t later)
{
    const struct record *last = NULL;
    for (uint32_t i = later, n = 0; i > earlier && n < LOGGED_MAX; i--) {
        const struct record *r = &k->records[i - 1];
        if (r->verb != V_PRINTS || r->actor != node || (last != NULL && last->field[0] == r->field[0]))
            continue;
        mark_as_evidence(slice_add_record(&k->slice, i, LINK_STATE, SLICE_FARTHEST));
        last = r;
        n++;
    }
}

static void add_between(struct chain *k, uint32_t earlier, uint32_t later)
{
    const struct steps *s = &k->x->steps;
    if (earlier == 0 || earlier >= later || later > k->n || node_at(s, earlier) != node_at(s, later))
        return;
    add_changes(k, node_at(s, later), earlier, later);
    add_logged(k, node_at(s, later), earlier, later);
}

void explain_between(struct chain *k)
{
    const struct explanation *x = k->x;
    add_between(k, x->decisive.earlier, x->decisive.record);
    if (x->what == EXPLAINED_RULE && x->c->model.n_sends > 0)
        add_between(k, explain_conflict(x->run, &x->run->violation[x->index]), x->run->violation[x->index].record);
}
