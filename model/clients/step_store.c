/* SPDX-License-Identifier: MIT
 *
 * step_store.c - what a program does with a store: write, delete, fence, read.
 */
#include "model/clients/client_part.h"
#include "model/clients/served.h"
#include "model/queries/expr.h"
#include "model/world/holding.h"
#include "model/world/shared_count.h"
#include "model/world/write_grants.h"

/* What a write or a fence brings along. */
struct authority {
    int64_t token;   /* -1: none */
    uint16_t source; /* whose mark the token meets; NONE16: there is no token */
    uint16_t issuer; /* the same as the trace's `.issuer` has it */
    uint16_t under;  /* the resource that the step names; NONE16: whatever its thread was given last */
    uint16_t spare;
};

/* Whom a plain number speaks for: the store's guard, or the only row that gives tokens, or nobody. */
static uint16_t guard_of(const struct model_plan *p, uint16_t store)
{
    uint16_t found = NONE16;
    uint32_t rows = 0;
    if (p->stores[store].guard != NONE16)
        return p->stores[store].guard;
    for (uint32_t i = 0; i < p->n_tables; i++) {
        if (p->tables[i].token == NONE16 || p->tables[i].rows == 0)
            continue;
        rows += p->tables[i].rows;
        found = row_resource(p, p->tables[i].first_row);
    }
    return rows == 1 ? found : (uint16_t)(n_issuers(p) - 1);
}

/* `token e.token` speaks for the lock, job or row that `e` came from, also by way of a variable. */
static bool explicit_token(struct m *m, uint16_t client, const struct instr *k, uint16_t store, struct authority *a)
{
    struct value v;
    if (!expr_value(m, client, k->token_expr, k->line, &v))
        return false;
    if (v.tag == TAG_NONE)
        return true;
    uint8_t origin = expr_origin(m, client, k->token_expr);
    bool granted = origin != ORIGIN_PLAIN && origin != ORIGIN_ATTEMPT;
    if ((v.tag != TAG_INT && !(granted && v.tag == TAG_NS)) || time_before(m->s, v.v, 0)) {
        client_broken(m, client, FAIL_TOKEN);
        return false;
    }
    if (v.tag == TAG_INT)
        (void)time_units(m->s, v.v, 1); /* rounds that count a token up are not idle: it may reach the store's mark */
    a->token = v.v;
    a->under = granted ? (uint16_t)(origin - 1) : NONE16;
    a->source = granted ? a->under : guard_of(m->p, store);
    /* Digest d1 has the guard here for all but `job.token` itself. */
    bool of_job = is_job(m->p, a->source) && m->p->exprs[k->token_expr].code == EX_VAR_TOKEN;
    a->issuer = of_job ? a->source : m->p->stores[store].guard;
    return true;
}

/* False: the step has failed, or an error of the scenario was noted. */
static bool write_token(struct m *m, uint16_t client, const struct instr *k, uint16_t store, struct authority *a)
{
    *a = (struct authority){-1, NONE16, NONE16, NONE16, 0};
    if (k->flags & WRITE_TOKEN_EXPR)
        return explicit_token(m, client, k, store, a);
    if (k->for_none)
        return true;
    bool named = k->for_lock != NONE16 || k->for_var != NONE16;
    uint16_t resource = named ? client_for(m, client, k) : holding_latest(m, client);
    uint16_t owner = resource == NONE16 ? NONE16 : holding_owner(m, client, resource);
    if (named && owner == NONE16) {
        client_fail(m, client, ERR_NOT_HOLDER);
        return false;
    }
    if (owner != NONE16 && !is_row(m->p, resource) && !is_tokenless(m->p, resource))
        *a = (struct authority){holding_of(m, owner, resource)->token, resource, resource, resource, 0};
    else if (named)
        a->under = resource;
    return true;
}

static void authorise(struct call *c, const struct authority *a)
{
    c->about = a->source;
    c->issuer = a->issuer;
    c->arg[ARG_TOKEN] = a->token;
}

static void add_grants(struct m *m, struct call *c, const struct instr *k, const struct authority *a)
{
    write_under_step(m, c, k, a->under);
    uint16_t issuer = a->under;
    if (issuer == NONE16 && m->p->leadership != 0) /* a plain number can be a term */
        issuer = (uint16_t)(m->p->leadership - 1);
    if (a->token < 0 || issuer >= m->grantable || is_tokenless(m->p, issuer))
        return;
    const uint16_t owner = holding_owner(m, c->client, issuer);
    if (!(k->flags & WRITE_TOKEN_EXPR) ||
        (owner != NONE16 && time_same(m->s, a->token, holding_of(m, owner, issuer)->token)))
        write_note_token(m, c, issuer);
}

void act_write(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t key = k->name_expr == NONE32 ? k->reg : named_register(m, client, k);
    if (key == NONE16)
        return;
    const struct register_plan *reg = &m->p->registers[key];
    bool is_delete = k->op == OP_DELETE;
    uint16_t verb = is_delete ? V_DELETES : V_WRITES;
    struct value v = value_none();
    struct authority a;
    if (!client_before(m, client, verb, reg->name))
        return;
    if (!is_delete && !expr_value(m, client, k->expr, k->line, &v))
        return;
    if (!write_token(m, client, k, reg->store, &a))
        return;
    uint16_t call = client_call(m, client, m->p->stores[reg->store].service, is_delete ? REQ_DELETE : REQ_WRITE);
    if (call == NONE16)
        return;
    struct call *c = &m->calls[call];
    uint32_t read = m->read_version[client * m->p->n_registers + key];
    c->reg = key;
    authorise(c, &a);
    add_grants(m, c, k, &a);
    shared_count_sign(m, c, k);
    c->tag = (uint8_t)v.tag;
    c->arg[ARG_VALUE] = v.v;
    c->arg[ARG_BASED] = is_delete ? -1 : (int64_t)expr_based(m, client, k->expr, key) - 1;
    c->arg[ARG_UNCHANGED] = read ? read - 1 : 0;
    if (k->flags & WRITE_IF_UNCHANGED)
        c->flags |= CALL_UNCHANGED;
    if (c->arg[ARG_BASED] < 0)
        c->looked = k->flags & WRITE_IF_UNCHANGED ? (uint32_t)c->arg[ARG_UNCHANGED] + 1
                                                  : expr_looked(m, client, k, key);
    struct value f[V_WRITES_FIELDS] = {[WRITES_TOKEN] = value_token(a.token), [WRITES_VALUE] = v};
    client_send(m, client, verb, reg->name, f, is_delete ? V_DELETES_FIELDS : V_WRITES_FIELDS, REQUEST_TIMEOUT_NS);
}

void act_fence(struct m *m, uint16_t client, const struct instr *k)
{
    const struct store_plan *store = &m->p->stores[k->store];
    struct authority a;
    if (!client_before(m, client, V_FENCES, store->name) || !write_token(m, client, k, k->store, &a))
        return;
    uint16_t call = client_call(m, client, store->service, REQ_FENCE);
    if (call == NONE16)
        return;
    authorise(&m->calls[call], &a);
    struct value f = value_token(a.token);
    client_send(m, client, V_FENCES, store->name, &f, 1, REQUEST_TIMEOUT_NS);
}

void act_read(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t key = k->name_expr == NONE32 ? k->reg : named_register(m, client, k);
    if (key == NONE16)
        return;
    const struct register_plan *reg = &m->p->registers[key];
    if (!client_before(m, client, V_READS, reg->name))
        return;
    uint16_t call = client_call(m, client, m->p->stores[reg->store].service, REQ_READ);
    if (call == NONE16)
        return;
    m->calls[call].reg = key;
    client_send(m, client, V_READS, reg->name, NULL, 0, REQUEST_TIMEOUT_NS);
}

void read_answered(struct m *m, uint16_t client, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    uint16_t key = m->calls[msg->call].reg;
    struct value v = {msg->arg[REPLY_VALUE], (uint64_t)msg->arg[REPLY_TAG]};
    client_record(m, client, V_GETS, m->p->registers[key].name, &v, 1);
    m->read_version[client * m->p->n_registers + key] = (uint32_t)msg->arg[REPLY_VERSION] + 1;
    if (k->var == NONE16)
        return;
    client_set(m, client, k->var,
               (struct var_state){.v = v.v,
                                  .token = msg->arg[REPLY_TOKEN],
                                  .version = (uint32_t)msg->arg[REPLY_VERSION],
                                  .tag = (uint8_t)v.tag});
    if (is_served(m->p, m->calls[msg->call].service))
        client_variable(m, client, k->var)->version = (uint32_t)served_find(m, msg->arg[REPLY_VERSION])->version;
    based_on(m, m->p->clients[client].first_var + k->var, key, (uint32_t)msg->arg[REPLY_VERSION]);
}
