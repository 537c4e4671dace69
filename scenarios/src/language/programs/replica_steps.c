/* SPDX-License-Identifier: MIT
 *
 * replica_steps.c - the steps on a replica.
 *
 *     ping SERVER | R [as NAME]         promote R [losing unapplied] [token EXPR]
 *     demote R [token EXPR] [as NAME]   attach R to R [token EXPR]
 *     power-off R [for D]               configure R async | sync N | sync all | quorum | without R | with R
 *     connect SERVER | R [for clients]
 *
 * R is `db.2` or `[EXPR]`. All but `connect` take `within D`.
 */
#include "scenarios/src/language/programs/programs_part.h"

enum { TAKES_TOKEN = 1, TAKES_AS = 2, TAKES_LOSING = 4, TAKES_FOR = 8, TAKES_WITHIN = 16 };

static const struct replica_set *set_of(const struct compile *c, uint32_t replica)
{
    return replica == 0 ? NULL : &c->replica_sets.row[c->replicas.row[replica - 1].set];
}

static void complain_not_replica(struct compile *c, const struct token *at, const char *text)
{
    uint32_t index = symbol_find(c, text);
    uint16_t kinds = index == NONE32 ? 0 : symbol_at(c, index)->kinds;
    const struct replica_set *set = kinds != 0 && symbol_at(c, index)->replica != 0
                                        ? set_of(c, symbol_at(c, index)->replica)
                                        : replicas_of(c, at->text);
    complain_elsewhere(c, at, text, SYM_REPLICA);
    uint32_t head = symbol_find(c, at->text);
    if (set != NULL)
        complain_no_replica(c, at, set);
    else if (variable_find(c, at->text) != NONE32)
        complain(c, at, "to use a variable as the name of a replica, put it in brackets: [%.60s]", text);
    else if (token_is(at, "me"))
        complain(c, at, "to use 'me' as the name of a replica, put it in brackets: [me]");
    else if (head != NONE32 && symbol_at(c, head)->kinds & SYM_STORE)
        complain(c, at, "'%.40s' has no replicas; declare it as in 'store %.40s replicas 2'", at->text, at->text);
    else if (head != NONE32 && symbol_at(c, head)->kinds == SYM_MACHINE)
        complain(c, at, "'%.40s' has no replicas; declare it as in 'server %.40s replicas 2'", at->text, at->text);
    else if (c->replicas.n == 0)
        complain(c, at, "this case has no replicas; declare them as in 'server db replicas 2', and name one: db.2");
    else
        symbol_unknown(c, at, text, SYM_REPLICA, "replica");
}

/* Returns 1 + the replica's index. For `[EXPR]`, sets *expr and returns 0. A text is accepted too, because `for`
 * expands its `[NAME]` into a text. */
static uint8_t take_replica(struct compile *c, uint32_t *expr)
{
    char text[NAME_BYTES_MAX * 4] = "";
    const struct token *at = c->t;
    if (c->bad)
        return 0;
    if (at->kind == T_OPEN && c->replicas.n > 0) {
        *expr = take_name_expr(c);
        return 0;
    }
    if (at->kind == T_WORD)
        take_path_text(c, text, sizeof text);
    else if (at->kind == T_STRING)
        append_text(text, sizeof text, 0, c->t++->text);
    else if (at->kind != T_OPEN)
        complain_expected(c, "a replica, as in db.2");
    uint32_t index = symbol_find(c, text);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_REPLICA)
        return (uint8_t)symbol_at(c, index)->replica;
    complain_not_replica(c, at, text);
    return 0;
}

/* The source of `attach`, or the standby of `configure`. */
static void take_other_replica(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    i->other_replica = take_replica(c, &i->expr);
    if (instr_other_replica(i) != 0 && i->replica != 0 && set_of(c, instr_other_replica(i)) != set_of(c, i->replica))
        complain_no_replica(c, at, set_of(c, i->replica));
}

static void take_token(struct compile *c, struct instr *i)
{
    const struct token *at = c->t;
    struct expr e = take_expr(c);
    if (e.type != TYPE_INT && e.type != TYPE_ANY)
        complain(c, at, "a token must be a number");
    else if (e.constant && e.value < 0)
        complain(c, at, "a token cannot be negative");
    i->token_expr = e.first;
}

static void take_options(struct compile *c, struct instr *i, uint32_t takes)
{
    static const char *const all[] = {"token", "as", "losing", "for", "within"};
    const char *words[5];
    uint32_t n = 0, seen = 0;
    for (uint32_t k = 0; k < 5; k++)
        if (takes >> k & 1)
            words[n++] = all[k];
    while (!c->bad && c->t->kind != T_END) {
        option_once(c, words, n, &seen);
        if (takes & TAKES_TOKEN && take_word(c, "token")) {
            take_token(c, i);
        } else if (takes & TAKES_AS && take_word(c, "as")) {
            i->var = take_variable(c);
        } else if (takes & TAKES_LOSING && take_word(c, "losing")) {
            need_word(c, "unapplied");
            i->replica_mode = REPLICA_LOSING_UNAPPLIED;
        } else if (takes & TAKES_FOR && take_word(c, "for")) {
            i->duration = take_duration(c, 1);
        } else if (takes & TAKES_WITHIN && take_word(c, "within")) {
            i->within = take_duration(c, 1);
        } else {
            no_option(c, words, n);
        }
    }
}

static struct instr begin_step(struct compile *c, enum op op)
{
    struct instr i = instr_none(op);
    c->t++;
    i.replica = take_replica(c, &i.name_expr);
    return i;
}

static void end_step(struct compile *c, struct instr i, uint32_t takes)
{
    take_options(c, &i, takes | TAKES_WITHIN);
    emit_instr(c, i);
}

void step_promote(struct compile *c) { end_step(c, begin_step(c, OP_PROMOTE), TAKES_TOKEN | TAKES_LOSING); }

void step_demote(struct compile *c) { end_step(c, begin_step(c, OP_DEMOTE), TAKES_TOKEN | TAKES_AS); }

void step_attach(struct compile *c)
{
    struct instr i = begin_step(c, OP_ATTACH);
    if (!take_word(c, "to"))
        complain_expected(c, "'to' and the replica to copy from");
    take_other_replica(c, &i);
    end_step(c, i, TAKES_TOKEN);
}

void step_configure(struct compile *c)
{
    static const char *const words[] = {"async", "sync", "quorum", "without", "with"};
    struct instr i = begin_step(c, OP_CONFIGURE);
    uint32_t replicas = i.replica != 0 ? set_of(c, i.replica)->n : 0;
    uint8_t sync = 0;
    for (uint32_t k = 0; i.replica == 0 && k < c->replica_sets.n; k++)
        replicas = c->replica_sets.row[k].n > replicas ? c->replica_sets.row[k].n : replicas;
    if (take_sync(c, replicas, &sync)) {
        i.replica_mode = REPLICA_SET_SYNC;
        i.sync = sync;
    } else if (at_word(c, "without") || at_word(c, "with")) {
        i.replica_mode = token_is(c->t++, "with") ? REPLICA_WITH : REPLICA_WITHOUT;
        take_other_replica(c, &i);
    } else if (c->t->kind == T_WORD) {
        complain_unknown(c, c->t, "setting", words, 5);
    } else {
        complain_expected(c, "'async', 'sync N', 'quorum', or 'without' or 'with' and a replica");
    }
    end_step(c, i, 0);
}

void step_power_off(struct compile *c)
{
    if (switches_node_off(c)) {
        step_switch_off(c);
        return;
    }
    struct instr i = begin_step(c, OP_POWER_OFF);
    i.duration = NS_NEVER;
    end_step(c, i, TAKES_FOR);
}

/* The name of a server with replicas, or of a store or table at one. */
static bool take_server_name(struct compile *c, struct instr *i)
{
    const struct replica_set *set = c->t->kind == T_WORD && c->t[1].kind != T_DOT ? replicas_of(c, c->t->text) : NULL;
    if (set == NULL)
        return false;
    name_used(c, c->t++->text);
    i->replica_mode = REPLICA_BY_NAME;
    i->replica = (uint8_t)(set->first + 1);
    return true;
}

void step_connect(struct compile *c)
{
    struct instr i = instr_none(OP_CONNECT);
    if (c->body.in_transaction)
        complain(c, c->t, "a transaction stays on its replica; put 'connect' before the block");
    c->t++;
    if (!take_server_name(c, &i))
        i.replica = take_replica(c, &i.name_expr);
    if (instr_replica_mode(&i) != REPLICA_BY_NAME && take_word(c, "for")) {
        need_word(c, "clients");
        i.replica_mode = REPLICA_FOR_CLIENTS;
    }
    emit_instr(c, i);
}

/* --- ping -------------------------------------------------------------------------------------------------- */

static bool says_as(const struct token *t)
{
    while (t->kind != T_END && !token_is(t, "as"))
        t++;
    return t->kind != T_END;
}

/* Whether this `ping` is of a replica or its server, and not of a node. Only that form takes `as`. A misspelt replica
 * counts too, so that the error message is about replicas. */
bool pings_replica(struct compile *c)
{
    char text[NAME_BYTES_MAX * 4];
    const struct token *at = c->t;
    if (c->replicas.n == 0 || at->kind != T_WORD)
        return says_as(at);
    take_path_text(c, text, sizeof text);
    c->t = at;
    uint32_t index = symbol_find(c, text);
    if (index == NONE32 || symbol_at(c, index)->kinds == 0)
        return says_as(at) || replicas_of(c, at->text) != NULL;
    return says_as(at) || symbol_at(c, index)->set != 0 || symbol_at(c, index)->replica != 0;
}

void step_ping_replica(struct compile *c)
{
    struct instr i = instr_none(OP_PING);
    if (!take_server_name(c, &i))
        i.replica = take_replica(c, &i.name_expr);
    take_options(c, &i, TAKES_AS | TAKES_WITHIN);
    i.duration = i.within != 0 ? i.within : REQUEST_TIMEOUT_NS;
    if (i.replica != 0 && !c->arena->failed)
        i.process = replica_process(c, i.replica - 1u);
    emit_instr(c, i);
}
