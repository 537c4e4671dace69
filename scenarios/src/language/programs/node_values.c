/* SPDX-License-Identifier: MIT
 *
 * node_values.c - what an expectation can say of a node: `NODE.my.NAME`, `NODE is STATE` and `never decreases`.
 *
 * A variable that an expectation reads is called *visible*. It gets an entry in c->events.visible, to which the operand
 * EX_VISIBLE refers. `X never decreases` becomes the postfix code of X and then EX_MONOTONIC, whose `imm` is the length
 * of that code.
 */
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/programs/programs_part.h"

#define VISIBLE_MAX 1024

bool is_node_variable(const struct token *t)
{
    return t->kind == T_WORD && t[1].kind == T_DOT && token_is(&t[2], "my") && t[3].kind == T_DOT &&
           t[4].kind == T_WORD;
}

bool is_node_status(const struct token *t) { return t->kind == T_WORD && token_is(&t[1], "is"); }

static const char *const status_words[] = {
    [NODE_UP] = "up", [NODE_RUNNING] = "running", [NODE_PAUSED] = "paused", [NODE_CUT_OFF] = "cut"};
enum { STATUSES = sizeof status_words / sizeof *status_words };

/* STATUSES: the word is none of them. */
static uint32_t status_named(const struct token *t)
{
    uint32_t status = 0;
    while (status < STATUSES && !token_is(t, status_words[status]))
        status++;
    return status;
}

bool line_reads_nodes(const struct token *t)
{
    while (t->kind != T_END && !is_node_variable(t) && !(is_node_status(t) && status_named(&t[2]) < STATUSES))
        t++;
    return t->kind != T_END;
}

/* Takes a node's name, and returns its symbol or NONE32. In `count GROUP where`, `value` is the current member. */
static uint32_t take_node_or_member(struct compile *c)
{
    const struct token *t = c->t++;
    const bool is_member = token_is(t, "value") && c->expr.in_where && c->expr.counted.code == EX_CONST;
    const uint32_t node = symbol_find(c, is_member ? name_text(c, (name_id)c->expr.counted.imm) : t->text);
    c->out->model.reads_nodes = true;
    if (node != NONE32 && symbol_at(c, node)->kinds & SYM_NODE) {
        name_used(c, name_text(c, symbol_at(c, node)->name));
        return node;
    }
    if (is_group(c, t))
        complain(c, t, "'%.40s' is a group; begin the line with 'for n in %.40s:', and write n here", t->text, t->text);
    const char *names[NODES_MAX];
    uint32_t n = 0;
    for (const struct symbol *s = c->symbols.row; s < LIST_END(&c->symbols) && n < NODES_MAX; s++)
        if (s->kinds & SYM_NODE)
            names[n++] = name_text(c, s->name);
    complain_unknown(c, t, "node", names, n);
    return NONE32;
}

struct expr take_node_status(struct compile *c)
{
    const uint32_t node = take_node_or_member(c);
    c->t++;
    const uint32_t status = status_named(c->t);
    if (token_is(c->t, "not"))
        complain(c, c->t, "put 'not' in front, as in not n1 is paused");
    else if (c->t->kind == T_END)
        complain_expected(c, "up, running, paused or cut off");
    else if (status == STATUSES)
        complain_unknown(c, c->t, "state of a node", (const char *[]){"up", "running", "paused", "cut off"}, STATUSES);
    else
        c->t++;
    if (status == NODE_CUT_OFF && !take_word(c, "off"))
        complain_expected(c, "'off', as in n1 is cut off");
    const uint16_t process = c->bad ? 0 : (uint16_t)symbol_at(c, node)->program;
    return expr_push(c, (struct expr_op){.code = EX_IS_UP, .tag = process, .imm = status}, TYPE_BOOL);
}

static uint16_t add_visible(struct compile *c, struct visible_plan v)
{
    for (uint16_t i = 0; i < (uint16_t)c->events.visible.n; i++) {
        if (c->events.visible.row[i].process == v.process && c->events.visible.row[i].variable == v.variable)
            return i;
        v.first += c->events.visible.row[i].n;
    }
    if (c->events.visible.n == VISIBLE_MAX)
        complain(c, c->t - 1, "expectations can read at most %d variables, of all nodes together", VISIBLE_MAX);
    else
        *LIST_ADD(c->arena, &c->events.visible) = v;
    return (uint16_t)(c->events.visible.n - 1);
}

struct expr_op take_node_variable(struct compile *c)
{
    const struct token *my = c->t + 2, *name = c->t + 4;
    const uint32_t node = take_node_or_member(c);
    c->t = name + 1;
    const uint16_t variable = c->bad ? NONE16 : shared_of_node(c, node, name);
    if (c->bad)
        return (struct expr_op){.code = EX_CONST};
    const bool is_indexed = file_indexes(c, my);
    const struct visible_plan v = {name->text, 0,         is_indexed ? c->entries : 1, symbol_at(c, node)->program,
                                   variable,   is_indexed};
    return (struct expr_op){EX_VISIBLE, add_visible(c, v), v.process, is_indexed ? c->entries : 0};
}

static void take_decreases(struct compile *c, const struct token *from, struct expr value)
{
    struct expr_op op = {.code = EX_MONOTONIC, .arg = (uint16_t)c->out->model.n_monotonic++};
    need_word(c, "decreases");
    if (take_word(c, "between")) {
        need_word(c, "restarts");
        op.tag = BETWEEN_RESTARTS;
    }
    if ((value.type != TYPE_INT && value.type != TYPE_NS && value.type != TYPE_ANY) || token_is(from, "not") ||
        at_word(c, "and") || at_word(c, "or"))
        complain(c, from, "'never decreases' needs a number or a duration, and a line of its own");
    if (c->bad || c->arena->failed)
        return;
    op.imm = c->exprs.n - 1 - value.first;
    if (op.imm == 1 && c->exprs.row[value.first].code == EX_MARK && c->checks != NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(from),
                  "this is the highest token that the store has seen, so a stale write does not lower it; "
                  "the rule no-stale-write finds those");
    c->exprs.row[c->exprs.n - 1] = op;
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_END};
}

uint32_t take_expected(struct compile *c, bool is_invariant, struct node_reads *reads)
{
    const struct token *from = c->t;
    const struct expr e = take_expr(c);
    if (at_word(c, "never") && !is_invariant)
        complain(c, c->t, "'never decreases' is about the whole run; write 'always: expect X never decreases'");
    else if (take_word(c, "never"))
        take_decreases(c, from, e);
    else if (e.type != TYPE_BOOL)
        complain(c, from, "expected a comparison, or an event as `trace` prints it");
    bool reads_more = false, reads_variable = false;
    for (uint32_t i = e.first; !c->bad && i < c->exprs.n; i++) {
        const struct expr_op *op = &c->exprs.row[i];
        reads_variable |= op->code == EX_VISIBLE;
        reads_more |= op->code == EX_IS_UP && op->imm != NODE_UP; /* a pause or a cut publishes nothing */
        if (op_reads_node(op))
            reads->bits |= visible_bit(op->arg);
        else if (is_scan_op(op) || (is_operand(op) && op->code != EX_CONST))
            reads_more = true;
    }
    reads->is_all = reads_variable && !reads_more;
    return e.first;
}
