/* SPDX-License-Identifier: MIT
 *
 * indexed.c - indexed variables: `let votes[m.from] = 1`, `my.log[i]`, and `count`.
 *
 * A variable is indexed if a `let` gives it an index, in whichever case. In postfix code it is an operand that stands
 * for all of its entries, and an operator then picks or counts them:
 *
 *     votes[i]                         votes  i  EX_ENTRY
 *     count votes                      votes  EX_COUNT
 *     count votes where value > 1      votes  EX_COUNT  votes  EX_VALUE  1  EX_GT  EX_WHERE
 *
 * So an analysis that looks for the variables of an expression needs to know nothing of indexes.
 */
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/hints.h"

/* --- which variables are indexed ------------------------------------------------------------------------ */

static bool is_shared_name(const struct token *t)
{
    return token_is(t, "my") && t[1].kind == T_DOT && t[2].kind == T_WORD;
}

/* The token that has the name of `NAME` or `my.NAME`. */
static const struct token *name_in(const struct token *t) { return is_shared_name(t) ? t + 2 : t; }

static bool same_variable(const struct token *a, const struct token *b)
{
    return is_shared_name(a) == is_shared_name(b) && token_is(name_in(a), name_in(b)->text);
}

bool file_indexes(const struct compile *c, const struct token *variable)
{
    if (c->entries == 0 || variable->kind != T_WORD)
        return false;
    for (const struct token *let = c->s->src.tokens.row; (let = next_step(c, let, "let")) != NULL;)
        if (opens_index(name_in(let + 1) + 1) && same_variable(let + 1, variable))
            return true;
    return false;
}

void find_entries(struct compile *c)
{
    for (const struct token *let = c->s->src.tokens.row; (let = next_step(c, let, "let")) != NULL;) {
        if (let[1].kind != T_WORD || !opens_index(name_in(let + 1) + 1))
            continue;
        c->entries = stated_limit(c, "entries", ENTRIES_MAX);
        if (c->entries == 0) /* a set of nodes always fits */
            c->entries = c->runners.n > ENTRIES_DEFAULT ? c->runners.n : ENTRIES_DEFAULT;
        break;
    }
    c->out->model.entries = c->entries;
}

bool indexed_is_next(struct compile *c)
{
    if (c->entries == 0 || c->t->kind != T_WORD || c->expr.in_expectation)
        return false;
    if (shared_is_next(c))
        return file_indexes(c, c->t);
    const uint32_t variable = variable_find(c, c->t->text);
    return variable != NONE32 && c->body.vars.row[variable].type == TYPE_INDEXED;
}

struct expr_op take_indexed(struct compile *c)
{
    ASSERT(c->entries > 0);
    if (shared_is_next(c))
        return (struct expr_op){.code = EX_SHARED, .arg = take_shared(c), .imm = c->entries};
    return (struct expr_op){.code = EX_VAR, .arg = take_variable(c), .imm = c->entries};
}

void refuse_index(struct compile *c, const struct token *variable)
{
    if (c->bad || !opens_index(c->t))
        return;
    if (is_node_variable(variable))
        variable += 2;
    const char *my = is_shared_name(variable) ? "my." : "", *name = name_in(variable)->text;
    complain(c, variable, "'%s%.40s' has no entries, because no line sets one; set one as in let %s%.40s[1] = 5", my,
             name, my, name);
}

/* --- reading -------------------------------------------------------------------------------------------- */

/* [EXPR]. `take` reads the expression. */
static struct expr take_index(struct compile *c, struct expr (*take)(struct compile *c))
{
    const struct token *at = ++c->t;
    struct expr index = take(c);
    if (!c->bad && index.type != TYPE_INT && index.type != TYPE_TEXT && index.type != TYPE_ANY)
        complain(c, at, "an index must be a number, a text or a node, and this is %s", type_name(index.type));
    need_symbol(c, T_CLOSE);
    return index;
}

/* Pushes the operand that stands for the variable at c->t. */
static struct expr_op push_indexed(struct compile *c, struct expr *pushed)
{
    if (c->expr.in_expectation) {
        const struct expr_op of_node = take_node_variable(c);
        if (of_node.imm == 0)
            complain(c, c->t - 1, "'count' takes an indexed variable; no line gives my.%.40s an entry", c->t[-1].text);
        *pushed = expr_push(c, of_node, TYPE_ANY);
        return of_node;
    }
    if (c->sql.is_open || c->body.script != 0)
        complain(c, c->t, "a server cannot read an indexed variable; copy what it needs first, as in let x = log[1]");
    const uint32_t own = shared_is_next(c) ? NONE32 : variable_find(c, c->t->text);
    if (own != NONE32)
        variable_used(c, own);
    if (!shared_is_next(c) && !indexed_is_next(c)) /* `count` gets here if any program indexes that name */
        complain(c, c->t, "'%.40s' has no entries in this program; set one as in let %.40s[1] = 5", c->t->text,
                 c->t->text);
    const struct expr_op variable = take_indexed(c);
    *pushed = expr_push(c, variable, TYPE_ANY);
    return variable;
}

static void complain_whole(struct compile *c, const struct token *variable)
{
    const char *my = is_shared_name(variable) ? "my." : "", *name = name_in(variable)->text;
    const struct token *step = variable;
    while (step[-1].kind != T_END && step[-1].kind != T_COLON && !token_is(step, "send"))
        step--;
    if (token_is(step, "send"))
        complain(c, variable, "'%s%.30s' is indexed, and cannot be sent as a whole; send one entry, as in %s%.30s[1]",
                 my, name, my, name);
    else
        complain(c, variable, "'%s%.20s' is indexed; name one entry, as in %s%.20s[1], or write count %s%.20s", my,
                 name, my, name, my, name);
}

static struct expr take_entry(struct compile *c)
{
    const struct token *at = c->t;
    struct expr entry;
    const struct expr_op variable = push_indexed(c, &entry);
    if (!opens_index(c->t))
        complain_whole(c, is_node_variable(at) ? at + 2 : at);
    if (c->bad)
        return entry;
    (void)take_index(c, take_nested_expr);
    expr_apply(c, (struct expr_op){.code = EX_ENTRY, .arg = variable.arg, .tag = variable.code});
    return entry;
}

/* Takes the condition behind `where`. `counted` is what `value` stands for: an indexed variable's operand for its
 * entries, or a constant for one member of a group. */
static void take_condition(struct compile *c, const struct token *count, struct expr_op counted)
{
    const struct token *at = c->t;
    const struct expr_state outer = c->expr;
    if (outer.in_where && !c->expr.in_expectation)
        complain(c, count,
                 "one 'count ... where' cannot stand inside another; put the inner one into a variable first");
    else if (outer.in_where && (counted.code != EX_CONST || outer.counted.code == EX_CONST))
        complain(c, count,
                 "only the count of a group can stand inside a count of entries; use 'for' for the outer one");
    c->expr.in_where = true;
    c->expr.counted = counted;
    if (counted.code != EX_CONST)
        c->expr.indexed = counted;
    const uint8_t type = take_nested_expr(c).type;
    c->expr.in_where = outer.in_where;
    c->expr.counted = outer.counted;
    c->expr.indexed = outer.indexed;
    if (!c->bad && type != TYPE_BOOL && type != TYPE_ANY)
        complain(c, at, "'where' needs a comparison, as in where value >= 2");
}

static struct expr take_count_of_entries(struct compile *c)
{
    const struct token *at = c->t++;
    struct expr count;
    const struct expr_op variable = push_indexed(c, &count);
    const uint32_t begin = c->exprs.n;
    expr_apply(c, (struct expr_op){.code = EX_COUNT});
    count.type = TYPE_INT;
    if (opens_index(c->t))
        complain(c, c->t, "'count' takes the whole variable; remove this index");
    if (c->bad || !take_word(c, "where"))
        return count;
    take_condition(c, at, variable);
    const int64_t distance = c->exprs.n - begin;
    expr_apply(c, (struct expr_op){.code = EX_WHERE, .imm = distance});
    if (begin < c->exprs.n)
        c->exprs.row[begin].imm = distance;
    return count;
}

/* Whether the file uses `count` as a name. The next word may then be a field or column, even if a group has its
 * name. */
static bool count_is_a_name(const struct compile *c)
{
    for (const struct token *t = c->s->src.tokens.row + 1; t < LIST_END(&c->s->src.tokens); t++)
        if (token_is(t, "count") && (token_is(t - 1, "let") || token_is(t - 1, "as") || token_is(t - 1, "param")))
            return true;
    return symbol_find(c, "count") != NONE32;
}

static bool is_others(const struct compile *c, const struct token *t)
{
    return token_is(t, "others") && symbol_find(c, "others") == NONE32 && !file_indexes(c, t);
}

bool is_count_operator(const struct compile *c, const struct token *t)
{
    if (!token_is(t, "count") || t[-1].kind == T_DOT)
        return false;
    return file_indexes(c, t + 1) || ((is_group(c, t + 1) || is_others(c, t + 1)) && !count_is_a_name(c));
}

bool is_count_of_nodes(const struct compile *c, const struct token *t)
{
    return token_is(t, "count") && (is_node_variable(t + 1) || (is_group(c, t + 1) && !count_is_a_name(c)));
}

struct members {
    LIST(name_id) names;
};

static void add_member(struct compile *c, uint32_t symbol, void *members)
{
    *LIST_ADD(c->arena, &((struct members *)members)->names) = symbol_at(c, symbol)->name;
}

/* The members are known, so a condition is compiled once for each of them. */
static struct expr take_count_of_group(struct compile *c)
{
    const struct token *at = c->t++;
    struct members group = {0};
    take_group(c, SYM_PLACE, "node", add_member, &group);
    const bool has_condition = take_word(c, "where");
    const struct expr_op start = {.code = EX_CONST, .tag = TAG_INT, .imm = has_condition ? 0 : group.names.n};
    struct expr count = expr_push(c, start, TYPE_INT);
    const struct token *condition = c->t;
    if (has_condition && c->sql.is_open)
        complain(c, at, "only a node's own steps can count a group with 'where'; use 'let' before this line");
    for (uint32_t i = 0; has_condition && i < group.names.n && !c->bad; i++) {
        c->t = condition;
        take_condition(c, at, (struct expr_op){.code = EX_CONST, .tag = TAG_NAME, .imm = group.names.row[i]});
        expr_apply(c, (struct expr_op){.code = EX_WHERE});
        count.constant = false;
    }
    return count;
}

static struct expr take_count_of_others(struct compile *c)
{
    int64_t others = -1;
    for (const struct runner *r = c->runners.row; r < LIST_END(&c->runners); r++) {
        const struct runner *first = c->runners.row;
        while (first->symbol != r->symbol)
            first++;
        if (first == r)
            others++;
    }
    if (c->expr.in_expectation || token_is(c->t + 2, "where"))
        complain(c, c->t + 1,
                 "'count others' stands only in a node's steps, and takes no 'where'; count a group instead");
    c->t += 2;
    return expr_push(c, (struct expr_op){.code = EX_CONST, .tag = TAG_INT, .imm = others}, TYPE_INT);
}

/* Whether the keyword `index` of a `count ... where` is next. A variable or node of that name hides the keyword. */
static bool index_is_next(struct compile *c)
{
    return c->expr.indexed.code != EX_CONST && at_word(c, "index") && symbol_find(c, "index") == NONE32 &&
           (c->expr.in_expectation || variable_find(c, c->t->text) == NONE32);
}

bool take_indexed_value(struct compile *c, struct expr *out)
{
    if (c->expr.in_expectation && is_node_variable(c->t)) {
        *out = file_indexes(c, c->t + 2) ? take_entry(c) : expr_push(c, take_node_variable(c), TYPE_ANY);
    } else if (c->expr.in_expectation && is_node_status(c->t)) {
        *out = take_node_status(c);
    } else if (index_is_next(c)) {
        c->t++;
        *out = expr_push(c, c->expr.indexed, TYPE_ANY);
        expr_apply(c, (struct expr_op){.code = EX_VALUE, .arg = 1});
    } else if (c->expr.in_where && take_word(c, "value")) {
        if (!c->expr.in_expectation && variable_find(c, c->t[-1].text) != NONE32)
            warn_of_misreading(c, c->t - 1,
                               "behind 'where', 'value' is the entry that is being counted, and not your variable; "
                               "give the variable another name");
        *out = expr_push(c, c->expr.counted, TYPE_ANY);
        out->constant = false;
        if (c->expr.counted.code != EX_CONST)
            expr_apply(c, (struct expr_op){.code = EX_VALUE});
    } else if (indexed_is_next(c)) {
        *out = take_entry(c);
    } else if (is_count_operator(c, c->t) && is_group(c, c->t + 1)) {
        *out = take_count_of_group(c);
    } else if (is_count_operator(c, c->t) && is_others(c, c->t + 1)) {
        *out = take_count_of_others(c);
    } else if (c->expr.in_expectation ? is_count_of_nodes(c, c->t) : is_count_operator(c, c->t)) {
        *out = take_count_of_entries(c);
    } else {
        return false;
    }
    return true;
}

void refuse_count(struct compile *c)
{
    const struct token *counted = c->t + 1;
    if (c->t->kind == T_WORD && word_among(c->t->text, "count len length size") && counted->kind == T_LPAREN)
        complain(c, c->t,
                 "write the number of entries as (count NAME), as in (count votes) > 2; events such as writes cannot "
                 "be counted");
    if (c->bad || !at_word(c, "count") || counted->kind != T_WORD || c->expr.in_expectation)
        return;
    const char *name = name_in(counted)->text;
    for (const struct token *let = c->s->src.tokens.row; (let = next_step(c, let, "let")) != NULL && !c->bad;) {
        const char *indexed = name_in(let + 1)->text;
        if (opens_index(name_in(let + 1) + 1) && nearest_word(name, strlen(name), &indexed, 1) != NULL)
            complain(c, counted, "no line of this program gives '%.40s' an entry; did you mean '%s%.40s'?", name,
                     is_shared_name(let + 1) ? "my." : "", indexed);
    }
    if (is_shared_name(counted) || variable_find(c, name) != NONE32 || c->tables.n == 0)
        complain(c, counted, "'count' takes a group, a table or an indexed variable; no line gives '%.40s' an entry",
                 name);
}

/* --- setting -------------------------------------------------------------------------------------------- */

void step_let_indexed(struct compile *c)
{
    const struct token *at = c->t;
    const struct expr_op variable = take_indexed(c);
    struct instr i = instr_none(opens_index(c->t) ? OP_SET_ENTRY : OP_CLEAR);
    if (variable.code == EX_SHARED)
        i.shared = variable.arg;
    else
        i.var = variable.arg;
    if (i.op == OP_SET_ENTRY && !c->bad)
        i.name_expr = take_index(c, take_expr).first;
    need_symbol(c, T_EQ);
    if (i.op == OP_SET_ENTRY && !c->bad) {
        c->expr.may_draw = true;
        i.expr = take_expr(c).first;
        c->expr.may_draw = false;
    } else if (!c->bad && !take_word(c, "none")) {
        complain(c, at, "'%.40s' is indexed; set one entry, as in let %s%.40s[1] = 5, or empty it with = none",
                 name_in(at)->text, is_shared_name(at) ? "my." : "", name_in(at)->text);
    }
    emit_instr(c, i);
}
