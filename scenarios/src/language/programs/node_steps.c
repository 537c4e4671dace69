/* SPDX-License-Identifier: MIT
 *
 * node_steps.c - compiles `lead`, `resign`, `save`, and `power-off` of a node. programs_part.h has the conventions.
 *
 * `lead` and `resign` say that a node begins or ceases to regard itself as the leader. They act on an implicit lock
 * called `leadership`, which no service grants, and whose fencing token is the term. The plan's `leadership` is 1 + the
 * number of that lock, or 0 if the case has none.
 *
 * `save my.term` makes variables survive a restart. Its `expr` is a list of operands, and is not an expression.
 */
#include "model/program/broadcast.h"
#include "scenarios/src/language/programs/programs_part.h"

#define SAVED_MAX 16 /* the most variables in one `save` */

static void note_lead(struct compile *c, const struct token *step, void *first)
{
    const struct token **known = first;
    (void)c;
    if (*known == NULL && (token_is(step, "lead") || token_is(step, "native")))
        *known = step;
}

void declare_leadership(struct compile *c)
{
    const struct token *lead = NULL;
    for (uint32_t i = 0; i < c->s->src.lines.n; i++)
        if (line_at(c, i)->n > 0 && line_at(c, i)->depth == 0 && line_is_program(c->s, line_at(c, i)))
            visit_steps(c, i, line_at(c, i)->end, note_lead, &lead);
    uint32_t index = lead == NULL ? NONE32 : symbol_make(c, "leadership");
    if (index == NONE32)
        return;
    struct symbol *s = symbol_at(c, index);
    if (s->kinds != 0 || c->locks.n + c->jobs.n >= RESOURCES_MAX) {
        diag_add(c->diags, token_place(lead), "'lead' takes a lock called 'leadership'; %s",
                 s->kinds != 0 ? "give your own 'leadership' another name"
                               : "the scenario has no room for another lock");
        c->broken = true;
        return;
    }
    struct lock_plan lock = {.name = s->name,
                             .kind = LOCK_CUSTOM,
                             .service = NONE16,
                             .ttl = NS_PER_MS,
                             .tokenless = !token_is(&lead[1], "term")};
    if (token_is(lead, "native") && native_linked != NULL)
        lock.tokenless = !native_linked()->has_terms;
    while (lock_services[lock.row].kind != LOCK_CUSTOM)
        lock.row++;
    s->kinds = SYM_LOCK;
    s->lock = (uint16_t)c->locks.n;
    s->line[1] = lead->line;
    *LIST_ADD(c->arena, &c->locks) = lock;
    c->out->model.leadership = (uint16_t)c->locks.n;
}

struct instr begin_node_step(struct compile *c, enum op op)
{
    if (c->body.section != SECTION_NONE)
        complain(c, c->t, "'%s' is a step of a node's own program; it cannot stand in a lock", c->t->text);
    c->t++;
    return instr_none(op);
}

void step_lead(struct compile *c)
{
    const struct token *at = c->t;
    struct instr i = begin_node_step(c, OP_LEAD);
    i.lock = (uint16_t)(c->out->model.leadership - 1);
    if (take_word(c, "term")) {
        const struct token *value = c->t;
        struct expr term = take_expr(c);
        if ((term.type != TYPE_INT && term.type != TYPE_ANY) || (term.constant && term.value < 0))
            complain(c, value, "a term is a number of 0 or more, as in lead term 1");
        i.expr = term.first;
    } else if (c->t->kind != T_END && !at_word(c, "until")) {
        complain_expected(c, "the end of the line, 'term' or 'until', as in lead term 1");
    }
    if (take_word(c, "until"))
        take_due(c, &i);
    if (!c->bad && i.expr == NONE32 && at_word(c, "term"))
        complain(c, c->t, "the term comes first, as in lead term 1 until due");
    if (!c->bad && i.lock < c->locks.n && c->locks.row[i.lock].tokenless != (i.expr == NONE32))
        complain(c, at, "the 'lead' in line %u has %s term; give one to every 'lead' of a case, or to none",
                 symbol_at(c, symbol_find(c, "leadership"))->line[1], i.expr == NONE32 ? "a" : "no");
    emit_instr(c, i);
}

static bool stands_in(const struct compile *c, const struct token *step, const struct program *p)
{
    const struct line *lines = c->s->src.lines.row;
    return step->line >= lines[p->line].number && step->line <= lines[lines[p->line].end - 1].number;
}

bool node_may_run(const struct compile *c, uint32_t node, const struct token *step)
{
    bool known = false;
    for (const struct runner *r = c->runners.row; r < LIST_END(&c->runners); r++) {
        if (!stands_in(c, step, &c->programs.row[r->program]))
            continue;
        if (r->symbol == node)
            return true;
        known = true;
    }
    return !known;
}

bool is_on_this_node(const struct compile *c, const struct token *step)
{
    for (const struct runner *r = c->runners.row; r < LIST_END(&c->runners); r++)
        if (&c->programs.row[r->program] == c->body.program && node_may_run(c, r->symbol, step))
            return true;
    return false;
}

static bool may_lead(const struct compile *c)
{
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, "lead")) != NULL;)
        if (is_on_this_node(c, step))
            return true;
    return false;
}

void step_resign(struct compile *c)
{
    const struct token *at = c->t;
    struct instr i = begin_node_step(c, OP_RESIGN);
    if (!may_lead(c) && !excuse_unpaired(c, at))
        complain(c, at,
                 "this node never leads, so 'resign' does nothing; add 'lead', or give up a lock with 'release'");
    i.lock = (uint16_t)(c->out->model.leadership - 1);
    emit_instr(c, i);
}

void step_save(struct compile *c)
{
    struct instr i = begin_node_step(c, OP_SAVE);
    i.expr = c->exprs.n;
    do {
        if (!shared_is_next(c))
            complain(c, c->t, "'save' takes 'my.' variables, as in save my.term; a store is written with 'write'");
        else if (c->exprs.n - i.expr == SAVED_MAX)
            complain(c, c->t, "one 'save' takes at most %d variables", SAVED_MAX);
        else if (indexed_is_next(c))
            *LIST_ADD(c->arena, &c->exprs) = take_indexed(c);
        else
            *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_SHARED, .arg = take_shared(c)};
        if (opens_index(c->t))
            complain(c, c->t, "'save' takes a whole variable, with all of its entries; remove this index");
        (void)take_symbol(c, T_COMMA);
    } while (!c->bad && c->t->kind != T_END);
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_END};
    emit_instr(c, i);
}

bool has_program(const struct compile *c, uint16_t process)
{
    for (uint32_t i = 0; i < c->clients.n; i++)
        if (c->threads.row[c->clients.row[i].thread].process == process)
            return true;
    return false;
}

void take_node(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    if (at->kind == T_OPEN) {
        i->name_expr = take_name_expr(c);
        return;
    }
    const bool has_field = at->kind == T_WORD && at[1].kind == T_DOT && at[2].kind == T_WORD;
    if (at->kind == T_WORD && (variable_find(c, at->text) != NONE32 || shared_is_next(c) || token_is(at, "me")))
        complain(c, at, "put a value that names a node in brackets, as in [%.40s%s%.40s]", at->text,
                 has_field ? "." : "", has_field ? at[2].text : "");
    uint32_t index = c->bad ? NONE32 : take_path(c, SYM_NODE, "node");
    if (index != NONE32)
        i->process = symbol_at(c, index)->program;
    if (index != NONE32 && !has_program(c, i->process))
        complain(c, at, "node '%.40s' has no program; write one below '%.40s:'", at->text, at->text);
}

bool switches_node_off(struct compile *c)
{
    uint32_t index = c->t[1].kind == T_WORD && c->t[2].kind != T_DOT ? symbol_find(c, c->t[1].text) : NONE32;
    if (index == NONE32)
        return c->replicas.n == 0 && c->t[1].kind != T_END && c->t[2].kind != T_DOT;
    return symbol_at(c, index)->kinds & SYM_NODE && symbol_at(c, index)->replica == 0;
}

void step_switch_off(struct compile *c)
{
    struct instr i = begin_node_step(c, OP_SWITCH_OFF);
    take_node(c, &i);
    i.duration = take_word(c, "for") ? take_duration(c, 1) : NS_NEVER;
    emit_instr(c, i);
}

/* Marks each `send` in a `for ... in others` that amounts to a broadcast. */
static void mark_broadcast_loops(struct compile *c)
{
    const struct instr *code = c->code.row;
    for (uint32_t head = 0; head < c->code.n && c->diags->total == 0; head++) {
        if (code[head].op != OP_NEXT_OTHER || order_of_loop(code, c->exprs.row, head) != LOOP_BROADCASTS)
            continue;
        for (const struct instr *k = &code[head]; k < &code[code[head].jump]; k++)
            if (k->op == OP_SEND)
                c->sends.row[instr_send(k)].is_in_loop = true;
    }
}

void finish_node_steps(struct compile *c)
{
    struct model_plan *p = &c->out->model;
    mark_broadcast_loops(c);
    p->sends = c->sends.row;
    p->n_sends = c->sends.n;
    p->n_message_fields = c->message_fields.n;
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++) {
        p->saves |= step_syncs(k);
        p->has_node_steps |= step_is(k, OF_NODE);
        if (!step_is(k, OF_NODE) && k->lock + 1 == p->leadership)
            diag_add(c->diags, token_place(line_start(c->s, source_line(&c->s->src, k->line))),
                     "no service grants 'leadership'; use 'lead' and 'resign'");
    }
    for (uint32_t i = 1; p->saves && i < c->clients.n; i++)
        p->copies_saves |= c->threads.row[c->clients.row[i].thread].process ==
                           c->threads.row[c->clients.row[i - 1].thread].process;
}
