/* SPDX-License-Identifier: MIT
 *
 * step_replica.c - what a program does with replicas: ping, promote, demote, attach, configure, power-off, connect.
 *
 * This is the client's side. Each step but `connect` becomes a request, which model/replicas/role.c or fence.c serves.
 * `connect` only changes where the process sends its later requests (model/replicas/route.c).
 */
#include "model/clients/client_part.h"
#include "model/clients/custom_lock.h"
#include "model/program/graph.h"
#include "model/queries/expr.h"
#include "model/queries/scan.h"
#include "model/replicas/replica.h"
#include "model/world/call.h"

/* --- which replica ------------------------------------------------------------------------------------ */

static uint16_t replica_with_name(const struct m *m, struct value name)
{
    for (uint32_t i = 0; i < m->p->n_replicas; i++)
        if (value_equal(m->p->sim->names, name, value_name(m->p->replicas[i].name)))
            return (uint16_t)i;
    return NONE16;
}

/* `known` is 1 + the replica, or 0 if `expr` names it. NONE16: the step has failed, or the run is over. */
static uint16_t replica_meant(struct m *m, uint16_t client, uint32_t known, uint32_t expr)
{
    struct value name;
    if (known != 0)
        return (uint16_t)(known - 1);
    if (!expr_value(m, client, expr, client_instr(m, client)->line, &name))
        return NONE16;
    uint16_t replica = replica_with_name(m, name);
    if (name.tag == TAG_NONE)
        client_fail(m, client, ERR_UNREACHABLE);
    else if (replica == NONE16)
        client_broken(m, client, FAIL_NO_REPLICA);
    return replica;
}

bool ping_is_for_replica(struct m *m, uint16_t client, const struct instr *k)
{
    struct value name;
    /* Only a replica answers with a status, so `ping ... as NAME`, which has a variable, is always for a replica. */
    if (k->replica != 0 || k->var != NONE16)
        return true;
    return k->name_expr != NONE32 && expr_value(m, client, k->name_expr, k->line, &name) &&
           replica_with_name(m, name) != NONE16;
}

/* --- requests ----------------------------------------------------------------------------------------- */

/* Sets *value to the source of `attach`, the setting of `configure`, or the time of `power-off`. Returns false if the
 * step or the run has failed. */
static bool value_of_step(struct m *m, uint16_t client, const struct instr *k, uint16_t replica, int64_t *value)
{
    if (step_configures(k, REPLICA_SET_SYNC)) {
        *value = instr_sync(k);
        return true;
    }
    if (!step_names_other_replica(k)) {
        *value = k->op == OP_POWER_OFF ? k->duration : 0;
        return true;
    }
    *value = replica_meant(m, client, instr_other_replica(k), k->expr);
    if (*value == NONE16)
        return false;
    if (m->p->replicas[*value].set == m->p->replicas[replica].set)
        return true;
    client_broken(m, client, FAIL_NO_REPLICA);
    return false;
}

/* Sets *token, to -1 if the step has no token. Returns false if the run has failed. */
static bool token_of_step(struct m *m, uint16_t client, const struct instr *k, int64_t *token)
{
    const uint32_t expr = step_takes_token_expr(k) ? instr_token_expr(k) : NONE32;
    struct value v = value_none();
    if (expr != NONE32 && !expr_value(m, client, expr, k->line, &v))
        return false;
    *token = expr == NONE32 ? -1 : v.v;
    /* A token must be an integer with 0 <= token < NS_MAX. It is no time, but a program can count it up, so searches
     * must see these comparisons (sim/gauge.h). */
    if (expr == NONE32 || (v.tag == TAG_INT && !time_before(m->s, v.v, 0) && time_before(m->s, v.v, NS_MAX)))
        return true;
    client_broken(m, client, FAIL_TOKEN);
    return false;
}

void act_on_replica(struct m *m, uint16_t client, const struct instr *k)
{
    const struct op_row *row = op_of(k);
    uint16_t replica = replica_meant(m, client, k->replica, k->name_expr);
    int64_t value, token;
    if (replica == NONE16 || !value_of_step(m, client, k, replica, &value))
        return;
    bool by_name = instr_replica_mode(k) == REPLICA_BY_NAME;
    name_id object = by_name ? set_of_replica(m->p, replica)->name : m->p->replicas[replica].name;
    if (!client_before(m, client, row->verb, object) || !token_of_step(m, client, k, &token))
        return;
    const struct replica_plan *to =
        &m->p->replicas[by_name ? route_of(m, client, m->p->replicas[replica].set) : replica];
    uint16_t call = client_call(m, client, k->op == OP_POWER_OFF ? to->power : to->service, row->request);
    if (call == NONE16)
        return;
    struct call *c = &m->calls[call];
    c->arg[ARG_TOKEN] = token;
    c->arg[ARG_VALUE] = value;
    c->arg[ARG_MODE] = instr_replica_mode(k);
    /* fence-first judges only a `promote` of the scenario itself (origin 0), and not that of a protocol. */
    c->arg[ARG_FENCES] = k->origin == 0;
    struct value f[V_ATTACHES_FIELDS] = {
        [ATTACHES_TOKEN] = value_token(token),
        [ATTACHES_TO] = value_name(k->op == OP_ATTACH ? m->p->replicas[value].name : NONE16)};
    client_send(m, client, row->verb, object, f, verb_table[row->verb].fields,
                k->op == OP_PING && k->duration > 0 ? k->duration : REQUEST_TIMEOUT_NS);
}

void act_connect(struct m *m, uint16_t client, const struct instr *k)
{
    uint16_t replica = replica_meant(m, client, k->replica, k->name_expr);
    if (replica == NONE16)
        return;
    bool by_name = instr_replica_mode(k) == REPLICA_BY_NAME;
    if (instr_replica_mode(k) == REPLICA_FOR_CLIENTS)
        route_tell(m, client, m->p->replicas[replica].set, replica);
    else
        route_choose(m, client, m->p->replicas[replica].set, by_name ? NONE16 : replica);
    client_record(m, client, V_CONNECTS, by_name ? set_of_replica(m->p, replica)->name : m->p->replicas[replica].name,
                  NULL, 0);
    client_next(m, client);
}

void record_named_request(struct m *m, uint16_t client, uint16_t verb, name_id object, const struct value *f,
                          uint32_t n)
{
    const struct call *c = &m->calls[m->clients[client].call];
    struct record *draft = sim_head(m->s)->drafts[verb];
    /* The draft is the buffer for the verb's next record. Only a VERB_NOTE can lack it, and a request is no note. */
    ASSERT(draft != NULL);
    *draft = (struct record){.line = c->line,
                             .on = (uint16_t)(service_process(m, c->service) + 1),
                             .actor = client_name(m, client),
                             .verb = verb,
                             .object = object};
    for (uint32_t i = 0; i < n; i++)
        record_set(draft, i, f[i]);
    sim_emit(m->s, draft, client_process(m, client), n);
}

/* --- answers ------------------------------------------------------------------------------------------ */

static bool gives_status(const struct instr *k) { return op_of(k)->var == VAR_STATUS && k->var != NONE16; }

static void set_variable(struct m *m, uint16_t client, uint32_t var, struct value v)
{
    client_set(m, client, (uint16_t)var, (struct var_state){.v = v.v, .token = -1, .tag = (uint8_t)v.tag});
}

/* The row or key that a write was about, as far as its sender knows. */
static name_id written(const struct m *m, const struct call *c, const struct message *msg)
{
    if (call_is_about(c, ABOUT_REGISTER))
        return m->p->registers[c->reg].name;
    bool one_row = call_is_about(c, ABOUT_ROW) && !m->p->statements[client_instr(m, c->client)->statement].all;
    return one_row ? m->p->rows[msg->arg[REPLY_ROW]].name : NONE16;
}

void replica_answered(struct m *m, uint16_t client, const struct message *msg)
{
    const struct instr *k = client_instr(m, client);
    const struct call *c = &m->calls[msg->call];
    if (msg->tags != ANS_OK || set_of_service(m->p, c->service) == NONE16)
        return;
    uint32_t replica = m->p->services[c->service].replica - 1U;
    struct log_point entry = entry_of_reply(msg->arg[REPLY_ENTRY]);
    if (gives_status(k)) {
        set_variable(m, client, k->var, value_text(m->p->replicas[replica].name));
        for (uint32_t i = 0; i < REPLICA_FIELDS; i++)
            set_variable(m, client, k->var + 1 + i, status_field(m, msg->arg, (enum replica_field)i));
    } else if (!call_is_about(c, ABOUT_REPLICA) && entry.position != 0) {
        struct value f[V_RELIES_FIELDS] = {[RELIES_POSITION] = value_int(entry.position),
                                           [RELIES_BRANCH] = value_int(entry.branch),
                                           [RELIES_OF] = value_name(written(m, c, msg))};
        client_record(m, client, V_RELIES, m->p->replicas[replica].name, f, V_RELIES_FIELDS);
    }
}

void replica_step_failed(struct m *m, uint16_t client, enum error e)
{
    const struct instr *k = client_instr(m, client);
    uint16_t call = m->clients[client].call;
    for (uint32_t i = 0; gives_status(k) && i <= REPLICA_FIELDS; i++)
        client_set(m, client, (uint16_t)(k->var + i), (struct var_state){0});
    /* A failure can make the process look for its server anew. That does not apply if the step has `chosen` one
     * replica, as `promote db.2` does, because such a request did not follow the process's route. */
    bool by_name = step_has_replica_mode(k) && instr_replica_mode(k) == REPLICA_BY_NAME;
    bool chosen = !by_name && call != NONE16 && call_is_about(&m->calls[call], ABOUT_REPLICA);
    if (call != NONE16 && !chosen)
        route_failed(m, &m->calls[call], e);
}
