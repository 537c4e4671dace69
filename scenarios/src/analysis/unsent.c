/* SPDX-License-Identifier: MIT
 *
 * unsent.c - see unsent.h.
 */
#include "scenarios/src/analysis/unsent.h"

static_assert(PAUSES_FOR == 0 && SUSPENDS_FOR == 0, "both have their length in the first field");

/* A crash leaves the message unsent, and a pause holds it back for as long as it lasts. */
static bool keeps_back(const struct record *stop, const struct record *e)
{
    if (stop->verb != V_PAUSES && stop->verb != V_SUSPENDS)
        return stop->verb == V_CRASHES && e->verb == V_LOSES;
    const bool ends = stop->tag[0] != TAG_NONE && stop->field[0] != NS_NEVER;
    return ends ? e->verb == V_DELAYS && e->field[DELAYS_BY] == stop->field[0] : e->verb == V_LOSES;
}

const struct record *broadcast_stop_of(const struct run *r, const struct record *e)
{
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n);
    if ((e->verb != V_LOSES && e->verb != V_DELAYS) || e->line == 0 || e->cause == 0 ||
        first[e->cause - 1].verb != V_SENDS)
        return NULL;
    const struct record *send = &first[e->cause - 1], *last = send;
    for (const struct record *later = e + 1; later < first + n && later->at == send->at; later++) {
        if (later->actor == send->actor && later->verb >= SIM_VERBS && !(verb_table[later->verb].flags & VERB_NOTE))
            last = later;
        if (keeps_back(later, e) && processes_named(&r->c->sim, later->actor) & processes_named(&r->c->sim, e->object))
            return is_of_broadcast(last, send) && last->object != send->object ? later : NULL;
    }
    return NULL;
}

const struct record *broadcast_stop_after(const struct run *r, const struct record *send)
{
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n);
    for (const struct record *e = send + 1; send->verb == V_SENDS && e < first + n && e->at == send->at; e++)
        if (e->cause == (uint32_t)(send - first) + 1 && broadcast_stop_of(r, e) != NULL)
            return broadcast_stop_of(r, e);
    return NULL;
}

const struct record *first_unsent(const struct run *r, const struct record *stop)
{
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n), *unsent = NULL;
    for (const struct record *e = stop; fault_of_verb(stop->verb) != NULL && e > first && e[-1].at == stop->at; e--)
        unsent = broadcast_stop_of(r, e - 1) == stop ? &first[e[-1].cause - 1] : unsent;
    return unsent;
}
