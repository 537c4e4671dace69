/* SPDX-License-Identifier: MIT
 *
 * replica_names.c - names with the number of a replica in them: `db.2`, `docs.2/a`, `orders.2/7`.
 *
 * The lexer gives `db.2` as three tokens. Functions here return a replica as 1 + its index in c->replicas, or 0 for
 * none. For a row, fold_replica_numbers() removes the `.2` before the statement is parsed, and stores -1 - 2 in the
 * `value` of the table's token. compile.h declares the functions.
 */
#include <stdio.h>

#include "scenarios/src/language/compiler/compile.h"

bool replica_number_follows(const struct token *t)
{
    return t->kind == T_WORD && t[1].kind == T_DOT && t[2].kind == T_WORD &&
           t[2].text[strspn(t[2].text, "0123456789")] == '\0';
}

/* Parses the digits. It stops once the number exceeds REPLICAS_MAX, so it cannot overflow. */
static int64_t number_of(const struct token *digits)
{
    int64_t number = 0;
    for (const char *digit = digits->text; *digit != '\0' && number <= REPLICAS_MAX; digit++)
        number = number * 10 + (*digit - '0');
    return number;
}

const struct replica_set *replicas_of(const struct compile *c, const char *name)
{
    uint32_t index = symbol_find(c, name);
    uint16_t set = index == NONE32 ? 0 : c->symbols.row[index].set;
    return set == 0 ? NULL : &c->replica_sets.row[set - 1];
}

uint32_t replica_at(const struct compile *c, const struct token *t, const struct token **end)
{
    char text[NAME_BYTES_MAX * 4];
    if (c->replicas.n == 0 || t->kind != T_WORD)
        return NONE32;
    bool numbered = replica_number_follows(t); /* else a `for` may have put the whole name into one word */
    (void)snprintf(text, sizeof text, "%s%s%s", t->text, numbered ? "." : "", numbered ? t[2].text : "");
    uint32_t index = symbol_find(c, text);
    *end = t + (numbered ? 3 : 1);
    return index != NONE32 && c->symbols.row[index].kinds & SYM_REPLICA ? index : NONE32;
}

void complain_no_replica(struct compile *c, const struct token *at, const struct replica_set *set)
{
    const char *name = name_text(c, set->name);
    if (set->n == 1)
        complain(c, at, "expected %.40s.1, the only replica of '%.40s'", name, name);
    else
        complain(c, at, "expected a replica of '%.40s': %.40s.1 to %.40s.%u", name, name, name, set->n);
}

static uint8_t replica_numbered(struct compile *c, const struct token *service, int64_t number)
{
    const struct replica_set *set = replicas_of(c, service->text);
    if (set == NULL)
        complain(c, service, "'%.40s' has no replicas; remove the number, or put it at a server with 'replicas 2'",
                 service->text);
    else if (number < 1 || number > set->n)
        complain(c, service, "expected %.40s.1 to %.40s.%u, because '%.40s' has %u replica%s", service->text,
                 service->text, set->n, name_text(c, set->name), set->n, set->n == 1 ? "" : "s");
    return c->bad || set == NULL ? 0 : (uint8_t)(set->first + number);
}

uint32_t take_store_on(struct compile *c, uint8_t *replica)
{
    const struct token *at = c->t;
    uint32_t index = c->bad || !replica_number_follows(at) ? NONE32 : symbol_find(c, at->text);
    *replica = 0;
    if (index == NONE32 || !(symbol_at(c, index)->kinds & SYM_STORE) || c->replicas.n == 0)
        return take_path(c, SYM_STORE, "store");
    name_used(c, at->text);
    *replica = replica_numbered(c, at, number_of(&at[2]));
    c->t += 3;
    return index;
}

/* --- rows -------------------------------------------------------------------------------------------- */

static bool is_row_on_replica(const struct compile *c, const struct token *t)
{
    uint32_t index = replica_number_follows(t) && t[3].kind == T_SLASH ? symbol_find(c, t->text) : NONE32;
    return index != NONE32 && c->symbols.row[index].kinds & SYM_TABLE;
}

const struct token *fold_replica_numbers(struct compile *c, const struct token *start)
{
    const struct token *t = start;
    if (c->replicas.n == 0)
        return start;
    while (t->kind != T_END && !is_row_on_replica(c, t))
        t++;
    if (t->kind == T_END)
        return start;
    LIST(struct token) folded = {0};
    for (t = start;; t++) {
        struct token *copy = LIST_ADD(c->arena, &folded);
        *copy = *t;
        if (t->kind == T_END)
            return c->arena->failed ? start : folded.row;
        if (is_row_on_replica(c, t)) {
            copy->value = -1 - number_of(&t[2]);
            t += 2;
        }
    }
}

uint8_t replica_of_row(struct compile *c, const struct token *table)
{
    return table->kind == T_WORD && table->value < 0 ? replica_numbered(c, table, -1 - table->value) : 0;
}

void refuse_replica(struct compile *c, const struct token *at, uint8_t replica)
{
    if (replica != 0)
        complain(c, at, "a replica cannot be chosen here; write '%.40s' without the number", at->text);
}
