/* SPDX-License-Identifier: MIT
 *
 * explain_rounds.c - the round of a loop in which a counter first went wrong.
 *
 * A counter is a number that is computed from its own last value, so it carries an error through all later rounds.
 * The slice reaches only the last of those. Comparing each round with the run without faults finds the first.
 *
 * For example, if the fault-free run writes 1, 2, 3, 4 and this run writes 1, 2, 2, 3, the third write is added to the
 * explanation. explain_links.c defines links, and what it means to tell one.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"

static struct value value_of(const struct record *r)
{
    return r->verb == V_SETS ? field_value(r, SETS_VALUE) : field_value(r, COMMITS_VALUE);
}

static name_id place_of(const struct record *r)
{
    if (r->verb == V_SETS)
        return r->object;
    return r->tag[COMMITS_KEY] == TAG_NONE ? r->actor : field_name(r, COMMITS_KEY);
}

/* Whether the statement has something like `set n n + 1` for the column that this `sets` names. */
static bool reads_own_column(const struct model_plan *p, const struct instr *k, const struct record *r)
{
    const char *column = strrchr(p->sim->names->text[r->object], '.') + 1;
    const struct statement_plan *statement = &p->statements[k->statement];
    for (uint32_t i = 0; i < statement->sets.n; i++) {
        const struct set_plan *set = &p->sets[statement->sets.first + i];
        name_id name = p->columns[p->tables[k->table].first_column + set->column].name;
        for (const struct expr_op *op = &p->exprs[set->expr]; op->code != EX_END; op++)
            if (op->code == EX_COLUMN && op->arg == set->column && strcmp(p->sim->names->text[name], column) == 0)
                return true;
    }
    return false;
}

static bool is_counter(const struct model_plan *p, const struct instr *k, const struct record *r)
{
    if ((r->verb != V_SETS && r->verb != V_COMMITS) || value_of(r).tag != TAG_INT)
        return false;
    if (r->verb == V_COMMITS)
        return r->tag[COMMITS_BASED] != TAG_NONE;
    return r->tag[SETS_BASED] != TAG_NONE || (k->op == OP_UPDATE && reads_own_column(p, k, r));
}

/* The next event of a run, behind `after`, in which the same line sets the same counter as `like` does. 0: none. */
static uint32_t next_round(const struct explanation *x, const struct record *like, const struct run *run,
                           uint32_t after)
{
    uint32_t n;
    const struct record *r = sim_trace(run->sim, &n);
    for (uint32_t i = after; i < n; i++)
        if (r[i].verb == like->verb && r[i].line == like->line && value_of(&r[i]).tag == TAG_INT &&
            explain_same_name(&x->c->model, place_of(like), &run->c->model, place_of(&r[i])))
            return i + 1;
    return 0;
}

/* The first round before `last` whose value differs from that without faults. Its record is 0 if there is none. */
static struct chain_link first_wrong(const struct explanation *x, uint32_t last, const struct run *fault_free)
{
    uint32_t n, ours = 0, theirs = 0;
    const struct record *like = step_record(&x->steps, last), *other = sim_trace(fault_free->sim, &n);
    struct chain_link link = {.stops = NONE16, .why = LINK_STATE, .told = true};
    do {
        ours = next_round(x, like, x->run, ours);
        theirs = next_round(x, like, fault_free, theirs);
        if (ours == last || theirs == 0)
            return link;
    } while (value_of(step_record(&x->steps, ours)).v == value_of(&other[theirs - 1]).v);
    link.record = slice_statement_of(&x->steps, ours);
    link.position = link.record - 1;
    link.step = x->steps.step_of[link.position];
    link.wrong.record = ours;
    link.wrong.expected = value_of(&other[theirs - 1]).v;
    return link;
}

/* Puts a link in its place, in a list that has room for it. NULL: the slice already tells that round. */
static struct chain_link *insert(struct explanation *x, struct chain_link link)
{
    struct chain_link *at = x->link, *end = x->link + x->n_links;
    while (at < end && at->position <= link.position && at->record != link.record)
        at++;
    if (at < end && at->record == link.record) {
        if (at->told)
            return at->wrong.record == link.wrong.record ? at : NULL;
        link.why = at->why;
    } else {
        memmove(at + 1, at, (size_t)(end - at) * sizeof *at);
        x->n_links++;
    }
    *at = link;
    return at;
}

/* Tells the first wrong round of a counter that this link sets. True: the link only repeats such a round. */
static bool tell_first_round(struct explanation *x, const struct chain_link *link, const struct run *fault_free)
{
    const struct steps *s = &x->steps;
    const struct instr *k = step_at(s, link->step)->k;
    if (scenario_protocol_at(x->scenario, k->origin).of_library)
        return false;
    for (uint32_t i = link->record; i <= s->n_records; i++) {
        const struct record *r = step_record(s, i);
        if (i > link->record && r->verb != V_SETS)
            break;
        if (!is_counter(s->p, k, r))
            continue;
        struct chain_link wrong = first_wrong(x, i, fault_free);
        if (wrong.record == 0)
            continue;
        struct chain_link *first = insert(x, wrong);
        if (first == NULL || value_of(step_record(s, first->wrong.record)).v != value_of(r).v)
            return false;
        first->wrong.repeats_until = r->at;
        return true;
    }
    return false;
}

/* Leaves out what a thread did from one repeated round to the next, except faults and what the rule looks at. */
static void hide_rounds(struct explanation *x, uint16_t client, uint32_t from, uint32_t to)
{
    for (struct chain_link *link = x->link; link < x->link + x->n_links; link++) {
        if (link->position < from || link->position > to || link->step == 0 || link->why <= LINK_CONFLICT)
            continue;
        bool is_fault = link->record != 0 && record_is_fault(step_record(&x->steps, link->record));
        if (step_at(&x->steps, link->step)->client == client && link->wrong.record == 0 && !is_fault)
            link->told = false;
    }
}

void explain_first_rounds(struct explanation *x, const struct run *fault_free)
{
    const struct chain_link *old = x->link, *repeat = NULL;
    uint32_t n = x->n_links;
    struct chain_link *links = arena_alloc(&x->arena, (2 * n + 1) * sizeof *links);
    if (links == NULL || n == 0)
        return;
    x->link = memcpy(links, old, n * sizeof *links);
    for (const struct chain_link *link = old; link < old + n; link++) {
        if (!link->told || link->record == 0 || link->step == 0 || !tell_first_round(x, link, fault_free))
            continue;
        uint16_t client = step_at(&x->steps, link->step)->client;
        if (repeat == NULL || step_at(&x->steps, repeat->step)->client != client)
            repeat = link;
        hide_rounds(x, client, repeat->position, link->position);
    }
}
