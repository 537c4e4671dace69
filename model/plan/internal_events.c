/* SPDX-License-Identifier: MIT
 *
 * internal_events.c - picks out the *inner* events: details of a protocol, which explanations and pages hide.
 *
 *  - All steps of a custom lock are inner, because `hold` records the events that matter.
 *  - A queue's protocol has no such step. So its statements are inner, but its table's events about a job are not.
 *  - A server's failover protocol polls, and repeats requests that change nothing. Only what a replica then does is
 *    shown (the verbs from V_LOGS on), and `power-off`.
 */
#include "model/plan/internal_events.h"

static bool is_protocol_line(const struct model_plan *p, uint32_t line)
{
    for (uint32_t i = 0; i < p->n_code; i++)
        if (p->code[i].line == line && p->code[i].origin != 0)
            return true;
    return false;
}

bool is_server_protocol_line(const struct model_plan *p, uint32_t line)
{
    for (uint32_t i = 0; p->n_replicas > 0 && i < p->n_clients; i++)
        if (p->clients[i].background && p->clients[i].keeps_for == NONE16 && p->code[p->clients[i].code].line == line)
            return true;
    return false;
}

/* A statement, the cells that it sets, or a poll that finds nothing. */
static bool is_table_work(const struct model_plan *p, const struct record *r)
{
    switch (r->verb) {
    case V_READS:
    case V_UPDATES:
    case V_INSERTS:
    case V_DELETES:
    case V_ANSWERS:
    case V_GETS:
    case V_HEARS:
    case V_CHANGES:
    case V_SETS: return true;
    case V_REFUSES: return r->field[REFUSES_VALUE] == p->error_name[ERR_REFUSED] && r->tag[REFUSES_OF] == TAG_NONE;
    case V_FAILED: return r->object == p->error_name[ERR_REFUSED];
    default: return false;
    }
}

bool is_inner_event(const struct model_plan *p, const struct record *r)
{
    ASSERT(r->verb < p->sim->n_verbs);
    if (r->verb >= SIM_VERBS && is_server_protocol_line(p, r->line))
        return r->verb < V_LOGS && r->verb != V_POWERS_OFF;
    return r->verb >= SIM_VERBS && (is_inner_line(p, r->line) || (is_table_work(p, r) && is_protocol_line(p, r->line)));
}

bool is_of_leadership(const struct model_plan *p, const struct record *r)
{
    if (p->leadership == 0 || r->verb == V_EFFECTS || r->verb == V_REPEATS)
        return false;
    name_id name = p->locks[p->leadership - 1].name;
    return r->actor == name || r->object == name;
}

bool is_last_lead_renewal(const struct record *r, const struct record *end)
{
    if (r->verb != V_RENEWS_LEAD)
        return false;
    for (const struct record *next = r + 1; next < end && next->verb != V_TAKES_LEAD; next++)
        if (next->verb == V_RENEWS_LEAD && next->actor == r->actor)
            return false;
    return true;
}
