/* SPDX-License-Identifier: MIT
 *
 * copy.c - log shipping from a source to its standbys, over the simulated network. replica_part.h defines the terms.
 *
 *     source    logs an entry --lag--> MSG_SHIP                    notes the standby's position
 *     standby                          disk sync --> MSG_COPIED    applies the entry in a later event
 *
 *  1. A shipment names one entry, which includes all earlier ones. So a late or repeated shipment does no harm.
 *  2. No message is sent while every standby is up to date. After a loss the source ships again, RESUME_NS after both
 *     ends run and the link is open.
 *  3. At most WINDOW items are in transit to one standby, as with TCP. So a stalled standby does not fill the log.
 *  4. A standby accepts shipments only from its source, and only with a token at least as large as its own.
 */
#include "model/replicas/replica_part.h"

#define RESUME_NS NS_PER_S
#define WINDOW 8U

enum { SHIP_TOKEN, SHIP_BY_PRIMARY };                   /* arguments of MSG_SHIP and MSG_CHECK, */
enum { COPIED_BRANCH, COPIED_POSITION, COPIED_GREETS }; /* and of MSG_COPIED */

static bool follows(const struct replica *r, uint32_t standby)
{
    return r->m->replicas.each[standby].source == r->index;
}

/* --- the source --------------------------------------------------------------------------------------- */

static uint32_t items_in_transit(const struct replica *r, uint32_t standby)
{
    uint32_t n = 0;
    FOR_ITEMS(r->m, x)
    if (set_of_replica(r->m->p, x->owner) == r->set)
        n += sim_flies(r->m->s, flight_of(r->m, x, standby)) || x->copying[standby - r->set->first] > 0;
    return n;
}

static void send(struct replica *r, uint32_t standby, const struct item *x)
{
    if (items_in_transit(r, standby) >= WINDOW) {
        follower_of(r->m, r->index, standby)->skipped = 1;
        return;
    }
    struct value f[V_SHIPS_FIELDS] = {
        [SHIPS_POSITION] = value_int(x->at.position), [SHIPS_BRANCH] = value_int(x->at.branch)};
    if (x->kind == ITEM_ENTRY)
        replica_tell(r, V_SHIPS, r->m->p->replicas[standby].name, f, 0);
    replica_send(r, standby,
                 (struct message){.kind = x->kind == ITEM_ENTRY ? MSG_SHIP : MSG_CHECK,
                                  .call = flight_of(r->m, x, standby),
                                  .arg = {[SHIP_TOKEN] = r->state->token, [SHIP_BY_PRIMARY] = r->state->primary}});
}

static void send_to_all(struct replica *r, const struct item *x)
{
    uint32_t cause = sim_cause(r->m->s);
    FOR_SET(r->set, i)
    {
        sim_set_cause(r->m->s, cause);
        if (follows(r, i))
            send(r, i, x);
    }
}

void check_send(struct replica *r, const struct item *check) { send_to_all(r, check); }

void ship_later(struct replica *r, struct item *entry)
{
    entry->ship_timer = replica_timer_set(r, T_SHIP, entry->slot, r->set->lag, TIMER_KEEPS);
}

void ship_after_lag(struct replica *r, uint32_t slot)
{
    FOR_SET(r->set, i)
    if (follows(r, i) && !replica_before(r, V_SHIPS, r->m->p->replicas[i].name))
        return;
    struct item *entry = item_in(r->m, slot);
    entry->ship_timer = NONE32;
    if (!history_has(r->forks, head_of(r->m, r->index), entry->at) ||
        history_has(r->forks, item_in(r->m, r->state->shipped)->at, entry->at))
        return; /* the entry was discarded, or a later entry has been shipped */
    r->state->shipped = entry->slot;
    send_to_all(r, entry);
}

static bool awaits_check(const struct replica *r, const struct item *x, uint32_t standby)
{
    return x->kind == ITEM_CHECK && x->owner == r->index && x->waits && !(x->heard & bit_in_set(r->m, standby));
}

/* Whether the standby needs a shipment: it is behind, or this primary must overwrite its diverged log or still awaits
 * its acknowledgement. */
static bool lacks(const struct replica *r, uint32_t standby)
{
    struct log_point has = head_of(r->m, standby), shipped = item_in(r->m, r->state->shipped)->at;
    if (!history_has(r->forks, head_of(r->m, r->index), has))
        return r->state->primary && !same_point(has, shipped);
    return !history_has(r->forks, has, shipped) ||
           (r->state->primary && !history_has(r->forks, follower_of(r->m, r->index, standby)->has, shipped));
}

static bool needs_message(const struct replica *r, uint32_t standby)
{
    if (!follows(r, standby) || time_before(r->m->s, r->state->token, r->m->replicas.each[standby].token))
        return false;
    FOR_ITEMS(r->m, x)
    if (awaits_check(r, x, standby))
        return true;
    return lacks(r, standby);
}

static void ship_soon(struct replica *r, uint32_t standby, ns after)
{
    struct follower *f = follower_of(r->m, r->index, standby);
    timer_stop(r->m, &f->timer);
    f->timer = replica_timer_set(r, T_RESHIP, standby, after, TIMER_KEEPS);
}

void ship_again(struct replica *r, uint32_t standby)
{
    struct follower *f = follower_of(r->m, r->index, standby);
    bool ships = needs_message(r, standby) && lacks(r, standby);
    f->timer = NONE32;
    if (ships && !replica_before(r, V_SHIPS, r->m->p->replicas[standby].name))
        return;
    f->skipped = 0;
    if (ships)
        send(r, standby, item_in(r->m, r->state->shipped));
    FOR_ITEMS(r->m, x)
    if (follows(r, standby) && awaits_check(r, x, standby) && !sim_flies(r->m->s, flight_of(r->m, x, standby)))
        send(r, standby, x);
}

void copy_look(struct replica *r)
{
    struct sim *s = r->m->s;
    if (!sim_thread_runs(s, r->thread))
        return;
    FOR_SET(r->set, i)
    {
        struct follower *f = follower_of(r->m, r->index, i);
        if (!needs_message(r, i) || !sim_reaches(s, r->thread, replica_thread(r->m->p, i)))
            timer_stop(r->m, &f->timer);
        else if (f->timer == NONE32 && items_in_transit(r, i) == 0 && !sim_flies(s, flight_of_answers(r->m, i)))
            ship_soon(r, i, RESUME_NS);
    }
}

void followers_forget(struct replica *r)
{
    FOR_SET(r->set, i)
    follower_of(r->m, r->index, i)->has = (struct log_point){0, 0};
}

/* --- the standby -------------------------------------------------------------------------------------- */

static void report_position(struct replica *r, bool greets)
{
    struct log_point has = head_of(r->m, r->index);
    replica_send(
        r, r->state->source,
        (struct message){
            .kind = MSG_COPIED,
            .call = flight_of_answers(r->m, r->index),
            .arg = {[COPIED_BRANCH] = has.branch, [COPIED_POSITION] = has.position, [COPIED_GREETS] = greets}});
}

void copy_greet(struct replica *r) { report_position(r, true); }

static bool accepts(struct replica *r, uint32_t from, const struct message *msg)
{
    if (r->state->source != from || time_before(r->m->s, msg->arg[SHIP_TOKEN], r->state->token))
        return false;
    r->state->token = msg->arg[SHIP_TOKEN];
    return true;
}

void copy_message(struct replica *r, uint32_t from, const struct message *msg)
{
    struct follower *f = follower_of(r->m, r->index, from);
    if (msg->kind == MSG_COPIED || msg->kind == MSG_CHECKED) {
        if (msg->kind == MSG_COPIED)
            f->has = (struct log_point){(uint32_t)msg->arg[COPIED_BRANCH], (uint32_t)msg->arg[COPIED_POSITION]};
        else
            item_in(r->m, slot_of_flight(r->m, msg->call))->heard |= bit_in_set(r->m, from);
        if ((f->skipped || msg->arg[COPIED_GREETS]) && needs_message(r, from))
            ship_soon(r, from, 0);
    } else if (!accepts(r, from, msg)) {
        return;
    } else if (msg->kind == MSG_CHECK) {
        replica_send(r, from, (struct message){.kind = MSG_CHECKED, .call = msg->call});
    } else {
        struct item *entry = item_in(r->m, slot_of_flight(r->m, msg->call));
        entry->copying[r->index - r->set->first]++;
        replica_timer_set(r, T_COPY, entry->slot | (int64_t)from << 16 | msg->arg[SHIP_BY_PRIMARY] << 32,
                          r->m->p->sim->sync_ns + sim_slowness(r->m->s, r->process), TIMER_KEEPS);
    }
}

static void take(struct replica *r, const struct item *entry)
{
    r->state->head = r->state->shipped = entry->slot;
    FOR_SET(r->set, i)
    if (needs_message(r, i))
        ship_soon(r, i, 0);
}

static void discard(struct replica *r, const struct item *entry)
{
    struct log_point had = head_of(r->m, r->index);
    struct value f[V_DISCARDS_FIELDS] = {[DISCARDS_POSITION] = value_int(entry->at.position),
                                         [DISCARDS_BRANCH] = value_int(entry->at.branch),
                                         [DISCARDS_AFTER] = value_int(histories_share(r->forks, had, entry->at)),
                                         [DISCARDS_UP_TO] = value_int(had.position)};
    replica_tell(r, V_DISCARDS, r->m->p->replicas[r->state->source].name, f, 0);
    take(r, entry);
    entry_show(r, entry->slot);
    history_changed(r);
}

enum use { USE_NONE, USE_COPY, USE_INSTEAD };

/* Decides whether the standby ignores the entry, appends it (USE_COPY), or replaces its diverged log with it
 * (USE_INSTEAD). A late shipment lacks the standby's newer entries, which must not be mistaken for a divergence. */
static enum use use_of(const struct replica *r, const struct item *entry, uint32_t from, bool by_primary)
{
    struct log_point has = head_of(r->m, r->index);
    if (r->state->source != from || same_point(has, entry->at))
        return USE_NONE;
    if (history_has(r->forks, entry->at, has) || histories_share(r->forks, entry->at, has) == has.position)
        return history_has(r->forks, has, entry->at) ? USE_NONE : USE_COPY;
    return by_primary && !history_has(r->forks, head_of(r->m, from), has) ? USE_INSTEAD : USE_NONE;
}

/* Handles T_COPY. Bits 0-15 of the subject are the entry's slot, bits 16-31 the sender, and bit 32 is set if the sender
 * was a primary. */
void copy_to_disk(struct replica *r, int64_t subject)
{
    uint16_t slot = (uint16_t)subject, from = (uint16_t)(subject >> 16);
    enum use use = use_of(r, item_in(r->m, slot), from, subject >> 32 != 0);
    if (use != USE_NONE && !replica_before(r, V_COPIES, r->m->p->replicas[from].name))
        return;
    struct item *entry = item_in(r->m, slot);
    struct value f[V_COPIES_FIELDS] = {
        [COPIES_POSITION] = value_int(entry->at.position), [COPIES_BRANCH] = value_int(entry->at.branch)};
    entry->copying[r->index - r->set->first]--;
    if (use == USE_INSTEAD)
        discard(r, entry);
    else if (use == USE_COPY)
        take(r, entry);
    if (use != USE_NONE)
        replica_tell(r, V_COPIES, r->m->p->replicas[from].name, f, 0);
    if (r->state->source == from)
        report_position(r, false);
    if (use != USE_NONE && !r->state->applies) {
        r->state->applies = 1;
        sim_soon(r->m->s, (uint16_t)(r->thread + 1), T_APPLY, 0, TIMER_KEEPS);
    }
}

void copy_apply(struct replica *r)
{
    r->state->applies = 0;
    if (r->state->primary)
        return;
    entry_show(r, r->state->head);
    rows_look(r);
}
