/* SPDX-License-Identifier: MIT
 *
 * requirement_steps.c - compiles two steps that built-in rules check. programs_part.h has the conventions.
 *
 *     decide VALUE [at INDEX]   reports a decision of a consensus protocol, for the rule `agreement`
 *     expect CONDITION          an assertion, for the rule `assertion`
 *
 * Both reuse the instruction's `token_expr`: `decide` for its index, and `expect` for a list of the condition's
 * variables, whose values are shown if the assertion fails.
 */
#include <stdio.h>

#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/print.h"

#define VARIABLES_SHOWN (V_FINDS_FALSE_FIELDS - FALSE_1)

/* NULL: the case has no such step so far. */
static const struct instr *first_step(const struct compile *c, enum op op)
{
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        if (k->op == op)
            return k;
    return NULL;
}

/* Warns at the first such step if a rule of the file hides the built-in rule that checks it. A file without such steps
 * may use the rule's name freely. */
static void warn_of_replaced_rule(struct compile *c, enum op op, enum invariant rule)
{
    if (c->checks != NULL && c->s->hidden_rules & RULE_BIT(rule) && first_step(c, op) == NULL)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(c->t),
                  "nothing judges '%s', because the file's rule '%s' replaces the built-in one; rename that rule",
                  c->t->text, invariant_table[rule].name);
}

/* --- decide -------------------------------------------------------------------------------------- */

static uint32_t take_decision_index(struct compile *c)
{
    const struct token *at = c->t;
    const struct expr index = take_expr(c);
    if (index.type == TYPE_NONE || index.type == TYPE_NS || index.type == TYPE_BOOL)
        complain(c, at, "the index of a decision is a number, a text or a node, as in decide x at 1");
    return index.first;
}

void step_decide(struct compile *c)
{
    const struct token *at = c->t;
    warn_of_replaced_rule(c, OP_DECIDE, INV_AGREEMENT);
    struct instr i = begin_node_step(c, OP_DECIDE);
    if (c->t->kind == T_END || at_word(c, "at"))
        complain_expected(c, "the value that the node decides, as in decide x");
    const struct expr value = take_expr(c);
    i.expr = value.first;
    if (value.type == TYPE_NONE)
        complain(c, at + 1, "none is no decision; decide a value such as 0 or \"abort\"");
    if (take_word(c, "at"))
        i.token_expr = take_decision_index(c);
    else if (c->t->kind != T_END)
        complain_expected(c, "the end of the line or 'at', as in decide x at 1");
    const struct instr *first = first_step(c, OP_DECIDE);
    if (first != NULL && (instr_token_expr(first) == NONE32) != (instr_token_expr(&i) == NONE32))
        complain(c, at, "the 'decide' in line %u has %s index; give one to every 'decide' of a case, or to none",
                 first->line, instr_token_expr(&i) == NONE32 ? "an" : "no");
    if (!c->bad)
        emit_instr(c, i);
}

/* --- expect -------------------------------------------------------------------------------------- */

/* The name of the variable that an op reads, as the file writes it. NONE16: it reads no plain variable with a name. */
static name_id name_of_variable(struct compile *c, struct expr_op op)
{
    char name[2 * NAME_BYTES_MAX + 2];
    const bool is_indexed = op.imm != 0;
    if ((op.code != EX_VAR && op.code != EX_SHARED) || is_indexed)
        return NONE16;
    if (op.code == EX_SHARED) {
        (void)snprintf(name, sizeof name, "my.%s", c->shared.row[op.arg]);
        return name_of(c, name);
    }
    /* The fields of a message and the columns of a row are nameless variables behind the one that holds it. */
    const struct variable *whole = &c->body.vars.row[op.arg];
    uint32_t behind = 0;
    for (; whole > c->body.vars.row && whole->name[0] == '\0'; whole--)
        behind++;
    const char *part = NULL;
    if (whole->type == TYPE_MESSAGE && behind < MESSAGE_FIRST_FIELD)
        part = behind == MESSAGE_KIND ? "kind" : "from";
    else if (whole->type == TYPE_MESSAGE && behind - MESSAGE_FIRST_FIELD < c->message_fields.n)
        part = c->message_fields.row[behind - MESSAGE_FIRST_FIELD];
    else if (whole->type == TYPE_ROW && behind > 0 && behind <= c->tables.row[whole->table].columns)
        part = name_text(c, c->columns.row[c->tables.row[whole->table].first_column + behind - 1].name);
    if (part == NULL)
        return behind == 0 && whole->name[0] != '\0' ? name_of(c, whole->name) : NONE16;
    (void)snprintf(name, sizeof name, "%s.%s", whole->name, part);
    return name_of(c, name);
}

static bool is_listed(const struct compile *c, uint32_t list, name_id name)
{
    for (uint32_t i = list; i < c->exprs.n; i++)
        if (c->exprs.row[i].tag == name)
            return true;
    return false;
}

/* Emits the first distinct variables of a condition, each with its name in `tag`. Returns the index of that list. */
static uint32_t list_variables(struct compile *c, uint32_t condition)
{
    const uint32_t list = c->exprs.n;
    for (uint32_t i = condition; i < list && c->exprs.row[i].code != EX_END && c->exprs.n - list < VARIABLES_SHOWN;
         i++) {
        struct expr_op op = c->exprs.row[i];
        const name_id name = name_of_variable(c, op);
        op.tag = name;
        if (name != NONE16 && !is_listed(c, list, name))
            *LIST_ADD(c->arena, &c->exprs) = op;
    }
    *LIST_ADD(c->arena, &c->exprs) = (struct expr_op){.code = EX_END};
    return list;
}

void step_expect(struct compile *c)
{
    warn_of_replaced_rule(c, OP_EXPECT, INV_ASSERTION);
    struct instr i = begin_node_step(c, OP_EXPECT);
    const struct token *from = c->t;
    if (from->kind == T_END)
        complain_expected(c, "a condition, as in expect x > 0");
    const struct expr condition = take_expr(c);
    if (condition.type != TYPE_BOOL && condition.type != TYPE_ANY)
        complain(c, from, "'expect' needs a comparison, as in expect x > 0");
    if (c->bad || c->arena->failed)
        return;
    i.expr = condition.first;
    i.text = name_of(c, tokens_text(c->arena, from, c->t));
    i.token_expr = list_variables(c, condition.first);
    /* The program goes on whether the condition is true or not, so no later step depends on it. */
    const uint32_t leading_here = c->body.condition;
    emit_instr(c, i);
    c->body.condition = leading_here;
}
