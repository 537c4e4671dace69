/* SPDX-License-Identifier: MIT
 *
 * confirm.c - synchronous and asynchronous commit: decides when a primary answers a write that it has logged.
 *
 * An entry waits until as many standbys have acknowledged it as `sync` asks for. The primary then confirms it: it shows
 * the change, tells the rules and answers the client. If a wait exceeds the `fallback` time, the primary stops waiting
 * until enough standbys have caught up. `needs` is the number of standbys that must be in contact before a write is
 * accepted at all. replica_part.h defines the other terms.
 *
 * Writes and checked reads are confirmed in the order in which they came, one in each event.
 * With `async` and `reads late`, a write is confirmed at once, and shown in a second event when all standbys have it.
 *
 * Only direct standbys count for `sync`. For `needs`, a standby is in contact while it runs, has this source, and the
 * link is open both ways. With `reads checked`, refusals and the heartbeats of a session wait as reads do.
 */
#include "model/queries/query.h"
#include "model/replicas/replica_part.h"
#include "model/world/call.h"

/* --- who counts --------------------------------------------------------------------------------------- */

static bool counts(const struct replica *r, uint32_t other)
{
    return other != r->index && !(r->state->without & bit_in_set(r->m, other));
}

/* At least `needs`, so that `configure without` cannot lower the wait below that. */
static uint32_t all_standbys(const struct replica *r)
{
    uint32_t all = 0;
    FOR_SET(r->set, i)
    all += counts(r, i);
    return all > r->set->needs ? all : r->set->needs;
}

/* How many acknowledgements `sync` asks for, ignoring a fallback. The primary itself completes a quorum. */
static uint32_t standbys_wanted(const struct replica *r)
{
    if (r->state->sync == SYNC_ALL)
        return all_standbys(r);
    return r->state->sync == SYNC_QUORUM ? r->set->n / 2U : r->state->sync;
}

static bool shows_late(const struct replica *r) { return r->set->reads == READS_LATE && r->state->sync == 0; }

uint32_t standbys_needed(const struct replica *r) { return r->state->fell_back ? 0 : standbys_wanted(r); }

static uint32_t count_acknowledgements(const struct replica *r, const struct item *x)
{
    uint32_t n = 0;
    FOR_SET(r->set, i)
    {
        bool has = x->kind == ITEM_CHECK ? x->heard & bit_in_set(r->m, i)
                                         : history_has(r->forks, follower_of(r->m, r->index, i)->has, x->at);
        n += has && counts(r, i);
    }
    return n;
}

/* Updates which standbys count for `needs`. A standby that has crashed or left has closed its connection, and stops
 * counting at once. A silent standby may still be there, so it counts for another `needs_within`. */
void contact_look(struct replica *r)
{
    struct sim *s = r->m->s;
    if (r->set->needs == 0)
        return;
    FOR_SET(r->set, i)
    {
        struct follower *f = follower_of(r->m, r->index, i);
        uint16_t process = process_of_replica(r->m->p, i), thread = replica_thread(r->m->p, i);
        bool follows = r->m->replicas.each[i].source == r->index;
        bool open = sim_link_delay(s, thread, r->thread) != NS_NEVER;
        if (follows && sim_reaches(s, r->thread, thread)) {
            f->contact = CONTACT_NOW;
        } else if (open && (!follows || (!sim_process_up(s, process) && !sim_is_off(s, process)))) {
            f->contact = CONTACT_NONE;
        } else if (f->contact == CONTACT_NOW) {
            f->contact = CONTACT_FADES;
            f->apart_until = thread_clock(s, r->thread, CLOCK_BOOTTIME) + r->set->needs_within;
        }
        if (f->contact != CONTACT_FADES)
            f->apart_until = 0;
    }
}

/* Where writes are shown late, `needs` holds back the readers instead. */
bool enough_in_contact(const struct replica *r)
{
    uint32_t n = 0;
    if (shows_late(r))
        return true;
    FOR_SET(r->set, i)
    {
        const struct follower *f = follower_of(r->m, r->index, i);
        n += counts(r, i) && (f->contact == CONTACT_NOW ||
                              (f->contact == CONTACT_FADES &&
                               time_before(r->m->s, thread_clock(r->m->s, r->thread, CLOCK_BOOTTIME), f->apart_until)));
    }
    return n >= r->set->needs;
}

/* --- waiting ------------------------------------------------------------------------------------------ */

void item_waits(struct replica *r, struct item *x)
{
    ASSERT(x->owner == r->index && x->timer == NONE32);
    x->waits = 1;
    if (r->set->fallback > 0 && !r->state->fell_back)
        x->timer = replica_timer_set(r, T_FALLBACK, x->slot, r->set->fallback, TIMER_KEEPS);
}

/* The error is stored but not sent, so that a late copy of the request finds its connection closed. */
void item_stops_waiting(struct replica *r, struct item *x)
{
    x->rows = 0;
    x->reg = NONE16;
    if (x->call == NONE16)
        return;
    struct call *k = &r->m->calls[x->call];
    ASSERT(k->serving > 0);
    k->serving--;
    k->answer = ANS_REFUSED;
    k->reply[REPLY_ERROR] = ERR_UNREACHABLE;
    x->call = NONE16;
    x->answer = ANS_NONE;
}

void fall_back(struct replica *r, uint32_t slot)
{
    item_in(r->m, slot)->timer = NONE32;
    if (!r->state->fell_back)
        replica_tell(r, V_FALLS_BACK, NONE16, NULL, 0);
    r->state->fell_back = 1;
}

/* Returns the oldest item that can be confirmed or shown now, or NULL. No item overtakes an unconfirmed one. */
static struct item *next_to_confirm(const struct replica *r)
{
    FOR_ITEMS(r->m, x)
    {
        if (x->owner != r->index || !x->waits || (x->kind != ITEM_ENTRY && x->kind != ITEM_CHECK))
            continue;
        if (!x->hidden)
            return count_acknowledgements(r, x) >= standbys_needed(r) ? x : NULL;
        if (count_acknowledgements(r, x) >= all_standbys(r))
            return x;
    }
    return NULL;
}

void confirm_look(struct replica *r)
{
    if (!r->state->primary)
        return;
    if (r->state->fell_back && count_acknowledgements(r, item_in(r->m, r->state->head)) >= standbys_wanted(r)) {
        r->state->fell_back = 0;
        replica_tell(r, V_WAITS_AGAIN, NONE16, NULL, 0);
    }
    if (r->state->confirms || next_to_confirm(r) == NULL)
        return;
    r->state->confirms = 1;
    replica_timer_set(r, T_CONFIRM, 0, 0, TIMER_KEEPS);
}

/* --- confirming --------------------------------------------------------------------------------------- */

static void wake_parked(struct replica *r, const struct item *entry)
{
    FOR_ITEMS(r->m, x)
    {
        if (x->kind != ITEM_PARKED || x->owner != r->index || !x->waits ||
            !(x->rows & entry->rows || (x->reg != NONE16 && x->reg == entry->reg)))
            continue;
        sim_soon(r->m->s, r->m->p->services[r->m->calls[x->call].service].thread, T_SERVE, x->call, TIMER_KEEPS);
        x->waits = 0;
        x->call = NONE16;
    }
}

static void show_changes(struct replica *r, struct item *entry)
{
    const struct m *data = entry_view(r->m, entry);
    rows_copy(r->view, data, entry->rows);
    if (entry->reg != NONE16)
        r->view->registers[entry->reg] = data->registers[entry->reg];
    entry->hidden = 0;
}

/* A protocol must see its own writes, so `reads late` hides only the writes that no-lost-ack covers. */
static void confirm_entry(struct replica *r, struct item *entry)
{
    struct value f[V_CONFIRMS_FIELDS] = {[CONFIRMS_POSITION] = value_int(entry->at.position),
                                         [CONFIRMS_BRANCH] = value_int(entry->at.branch),
                                         [CONFIRMS_OF] = value_name(entry->of)};
    entry->hidden = shows_late(r) && entry->judged && count_acknowledgements(r, entry) < all_standbys(r);
    if (!entry->hidden)
        show_changes(r, entry);
    replica_tell(r, V_CONFIRMS, entry->client == NONE16 ? NONE16 : client_name(r->m, entry->client), f, entry->line);
    hear_history(r, entry->at);
    if (!entry->hidden)
        wake_parked(r, entry);
    if (entry->judged && entry->call != NONE16)
        r->m->calls[entry->call].reply[REPLY_ENTRY] = reply_of_entry(entry->at);
}

void confirm_next(struct replica *r)
{
    struct item *x = next_to_confirm(r);
    if (x != NULL && x->kind == ITEM_ENTRY && !x->hidden &&
        !replica_before(r, V_CONFIRMS, x->client == NONE16 ? NONE16 : client_name(r->m, x->client)))
        return;
    r->state->confirms = 0;
    x = next_to_confirm(r); /* a fault in replica_before() may have moved the items */
    if (x == NULL)
        return;
    if (x->hidden) {
        show_changes(r, x);
        wake_parked(r, x);
    } else if (x->kind == ITEM_ENTRY) {
        confirm_entry(r, x);
    }
    if (x->call != NONE16) {
        r->m->calls[x->call].serving--;
        call_answer(r->m, x->call, (enum answer)x->answer);
    }
    timer_stop(r->m, &x->timer);
    x->judged = x->answer = 0;
    x->call = x->client = NONE16;
    if (x->hidden)
        return;
    x->rows = x->waits = 0;
    x->reg = NONE16;
    rows_look(r);
}

uint16_t query_writer(struct sim *s, uint32_t set)
{
    uint32_t reached = 0;
    struct replica *r = replica_of(m_of(s), m_of(s)->replicas.sets[set].current);
    FOR_SET(r->set, i)
    reached += counts(r, i) && r->m->replicas.each[i].source == r->index &&
               sim_reaches(s, r->thread, replica_thread(r->m->p, i));
    bool can = r->state->primary && sim_thread_runs(s, r->thread) && enough_in_contact(r) &&
               reached >= standbys_needed(r);
    return can ? r->index : NONE16;
}
