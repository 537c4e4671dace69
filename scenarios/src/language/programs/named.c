/* SPDX-License-Identifier: MIT
 *
 * named.c - compiles names that are computed at run time: `ping [row.owner]`, `write db/[me] 1`.
 *
 * Each key of a store is a *register* in the plan, and a run cannot add any. So a store with computed keys gets a
 * register for each possible name: every node that has a program, and, unless all these keys are `[me]`, also every
 * job, row key and constant text of the case.
 */
#include "scenarios/src/language/programs/programs_part.h"

uint32_t take_name_expr(struct compile *c)
{
    need_symbol(c, T_OPEN);
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if (e.type != TYPE_ANY && e.type != TYPE_TEXT)
        complain(c, at, "the value in brackets must be a name or a text, as in [me]");
    need_symbol(c, T_CLOSE);
    return e.first;
}

void take_step_register(struct compile *c, struct instr *i)
{
    const struct token *slash = c->t + (replica_number_follows(c->t) ? 3 : 1);
    if (c->t->kind != T_WORD || slash->kind != T_SLASH || slash[1].kind != T_OPEN) {
        i->reg = take_register_on(c, &i->replica);
        return;
    }
    uint32_t store = take_store_on(c, &i->replica);
    need_symbol(c, T_SLASH);
    i->name_expr = take_name_expr(c);
    i->store = c->bad ? NONE16 : symbol_at(c, store)->store;
}

/* Only a word can be a key, because fault lines and expectations must be able to name it. */
static void add_key(struct compile *c, uint16_t store, name_id name)
{
    const char *key = name == NONE16 ? "" : name_text(c, name);
    size_t n = strspn(key, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
    if (n > 0 && n <= NAME_BYTES_MAX && key[n] == '\0' && key[0] != '-' && c->registers.n < NONE16)
        register_get(c, store, key);
}

static void add_nodes(struct compile *c, uint16_t store)
{
    for (uint32_t i = 0; i < c->clients.n; i++) {
        uint16_t process = c->threads.row[c->clients.row[i].thread].process;
        name_id identity = c->identity.row[process];
        add_key(c, store, identity != NONE16 ? identity : c->processes.row[process].name);
    }
}

static void add_texts(struct compile *c, uint16_t store)
{
    for (uint32_t i = 0; i < c->jobs.n; i++)
        add_key(c, store, c->jobs.row[i].name);
    for (uint32_t i = 0; i < c->rows.n; i++)
        add_key(c, store, c->rows.row[i].key);
    for (uint32_t i = 0; i < c->cells.n; i++)
        if (c->cells.row[i].tag == TAG_TEXT || c->cells.row[i].tag == TAG_NAME)
            add_key(c, store, (name_id)c->cells.row[i].v);
    for (uint32_t i = 0; i < c->exprs.n; i++)
        if (c->exprs.row[i].code == EX_CONST && (c->exprs.row[i].tag == TAG_TEXT || c->exprs.row[i].tag == TAG_NAME))
            add_key(c, store, (name_id)c->exprs.row[i].imm);
}

void add_named_registers(struct compile *c)
{
    for (uint16_t store = 0; store < c->stores.n && !c->arena->failed; store++) {
        bool nodes = false, texts = false;
        for (uint32_t i = 0; i < c->code.n; i++) {
            const struct instr *k = &c->code.row[i];
            bool named = k->store == store && k->name_expr != NONE32;
            nodes = nodes || named;
            texts = texts || (named && c->exprs.row[k->name_expr].code != EX_ME);
        }
        if (nodes)
            add_nodes(c, store);
        if (texts)
            add_texts(c, store);
    }
}
