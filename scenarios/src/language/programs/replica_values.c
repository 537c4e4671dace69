/* SPDX-License-Identifier: MIT
 *
 * replica_values.c - what expressions ask of replicas: `r.role` after a ping, `db.2.role` in an expectation, and `db.2`
 * as a name.
 */
#include <string.h>

#include "scenarios/src/language/programs/programs_part.h"

enum replica_field take_replica_field(struct compile *c, enum value_type *type)
{
#define X(id, text) text,
    static const char *const words[] = {REPLICA_FIELD_TABLE(X)};
#undef X
    uint32_t field = 0;
    need_symbol(c, T_DOT);
    while (field < REPLICA_FIELDS && !take_word(c, words[field]))
        field++;
    if (field == REPLICA_FIELDS && c->t->kind == T_WORD)
        complain_unknown(c, c->t, "field of a replica", words, REPLICA_FIELDS);
    else if (field == REPLICA_FIELDS)
        complain_expected(c, "a field of the replica, such as 'role'");
    else if (field == REPLICA_ROLE && (c->t->kind == T_EQ || c->t->kind == T_NE) && c->t[1].kind == T_STRING &&
             strcmp(c->t[1].text, "primary") != 0 && strcmp(c->t[1].text, "standby") != 0)
        complain(c, &c->t[1], "a role is \"primary\" or \"standby\"");
    *type = field == REPLICA_ROLE || field == REPLICA_SOURCE ? TYPE_TEXT : TYPE_INT;
    return c->bad ? REPLICA_ROLE : (enum replica_field)field;
}

bool take_replica_value(struct compile *c, struct expr *out)
{
    const struct token *at = c->t, *end = at;
    uint32_t index = replica_at(c, at, &end), head = symbol_find(c, at->text);
    const struct replica_set *set = replicas_of(c, at->text);
    /* With `store db replicas 2`, db.2 and db.2/a are values of the store. */
    bool is_data = head != NONE32 && symbol_at(c, head)->kinds & (SYM_STORE | SYM_TABLE);
    if (index == NONE32 && set != NULL && !is_data)
        complain_no_replica(c, at, set);
    if (index == NONE32 ||
        (is_data && (end->kind == T_SLASH || (end->kind != T_DOT && (c->expr.in_expectation || c->expr.in_require)))))
        return false;
    const struct symbol *s = symbol_at(c, index);
    c->t = end;
    if (end->kind != T_DOT) {
        *out = expr_push(c, (struct expr_op){EX_CONST, 0, TAG_NAME, s->name}, TYPE_ANY);
        out->constant = false;
        return true;
    }
    if (!c->expr.in_expectation)
        complain(c, at, "a program must ask a replica first, as in 'ping %.40s as r', and then use r.role",
                 name_text(c, s->name));
    enum value_type type;
    enum replica_field field = take_replica_field(c, &type);
    *out = expr_push(c, (struct expr_op){EX_REPLICA, (uint16_t)(s->replica - 1), 0, field}, type);
    return true;
}
