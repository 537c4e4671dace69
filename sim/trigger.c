/* SPDX-License-Identifier: MIT
 *
 * trigger.c - `before` and `after`: faults that wait for a record.
 *
 *  1. A trigger waits for the ordinal-th record (or sim_before()) of its actor, verb and object
 *     and fires once. What is left of the ordinal is state; when it fired is what the runner asks.
 *     Of those that wait for the same record only the next one counts, so thousands of them cost no more than one.
 *  2. `after` faults are applied when the handler has ended; `before` faults inside sim_before(),
 *     so the one who is about to act may be stopped, or gone, when it returns.
 *  3. A handler that sim_before() stopped is run again from its start. The calls it had made by
 *     then (event.asked) are answered by true, count for no trigger and are no decision points.
 */
#include <string.h>

#include "sim/choice.h"
#include "sim/event.h"
#include "sim/fault.h"

static ns key_of(bool before, name_id actor, uint16_t verb, name_id object, uint32_t what)
{
    ASSERT(verb < 1 << 12);
    return (ns)((uint64_t)what << 45 | (uint64_t)before << 44 | (uint64_t)actor << 28 | (uint64_t)verb << 16 | object);
}

/* A row of trigger_order has what its trigger waits for as its time, and these two as its order. */
static uint32_t ordinal_of(const struct key *row) { return (uint32_t)(row->order >> 32); }
static uint32_t index_of(const struct key *row) { return (uint32_t)row->order; }

void trigger_prepare(struct sim *s)
{
    for (uint32_t i = 0; i < s->plan->n_triggers; i++) {
        const struct trigger_plan *t = &s->plan->triggers[i];
        ASSERT(t->ordinal > 0);
        s->triggers[i].remaining = t->ordinal;
        s->awaits_parts = s->awaits_parts || t->parts;
        s->awaits_kinds |= t->what != 0;
        if (t->before)
            s->verbs_before |= UINT64_C(1) << (t->verb & 63);
        else if (!(s->verbs[t->verb].uses & USE_NOTE))
            s->verbs[t->verb].awaited |= UINT64_C(1) << (t->actor & 63);
        s->world->waiting[t->before != 0]++;
        s->trigger_order[i] = (struct key){key_of(t->before, t->actor, t->verb, t->object, t->what),
                                           (uint64_t)t->ordinal << 32 | i};
    }
    queue_sort(s->trigger_order, s->plan->n_triggers);
}

/* The first place in trigger_order that has neither a smaller key, nor this key and has fired. */
static uint32_t next_waiting(const struct sim *s, ns key)
{
    uint32_t low = 0, high = s->plan->n_triggers;
    while (low < high) {
        const struct key *t = &s->trigger_order[(low + high) / 2];
        if (t->at < key || (t->at == key && s->triggers[index_of(t)].remaining == 0))
            low = (low + high) / 2 + 1;
        else
            high = (low + high) / 2;
    }
    return low;
}

/* Counts one occurrence. Returns the places in trigger_order of those that fire now. */
static struct ids trigger_count(struct sim *s, ns key)
{
    struct ids fired = {next_waiting(s, key), 0};
    const struct key *first = s->trigger_order + fired.first, *t = first;
    const struct key *end = s->trigger_order + s->plan->n_triggers;
    if (t == end || t->at != key || time_before(s, 0, --s->triggers[index_of(t)].remaining))
        return fired;
    for (; t < end && t->at == key && ordinal_of(t) == ordinal_of(first); t++, fired.n++) {
        s->triggers[index_of(t)] = (struct trigger){.at = s->world->now};
        s->world->waiting[s->plan->triggers[index_of(t)].before != 0]--;
    }
    if (t < end && t->at == key)
        s->triggers[index_of(t)].remaining = ordinal_of(t) - ordinal_of(first);
    return fired;
}

bool trigger_takes(const struct sim_plan *plan, const struct trigger_plan *t, name_id object)
{
    if (!t->parts || object == NONE16)
        return t->object == NONE16 || t->object == object;
    const char *whole = plan->names->text[t->object], *part = plan->names->text[object];
    size_t n = strlen(whole);
    return strncmp(whole, part, n) == 0 && part[n] == '/';
}

/* The object under which the triggers for the parts of a whole are filed; NONE16: none of them takes this one. */
static name_id whole_of(const struct sim *s, name_id actor, uint16_t verb, name_id object)
{
    for (uint32_t i = 0; i < s->plan->n_triggers && s->awaits_parts; i++) {
        const struct trigger_plan *t = &s->plan->triggers[i];
        if (t->parts && t->actor == actor && t->verb == verb && trigger_takes(s->plan, t, object))
            return t->object;
    }
    return NONE16;
}

/* Of these runs of trigger_order, the one whose next trigger comes first in the plan. NULL: all are used up. */
static struct ids *first_in_plan(const struct sim *s, struct ids *fired, uint32_t n)
{
    struct ids *first = NULL;
    for (struct ids *f = fired; f < fired + n; f++)
        if (f->n > 0 &&
            (first == NULL || index_of(&s->trigger_order[f->first]) < index_of(&s->trigger_order[first->first])))
            first = f;
    return first;
}

/* Those that name the object and those that do not strike together, in the order of the plan. */
static void fire(struct sim *s, bool before, name_id actor, uint16_t verb, name_id object, name_id kind, uint32_t cause)
{
    const name_id objects[] = {NONE16, object, whole_of(s, actor, verb, object)};
    struct ids fired[2 * sizeof objects / sizeof *objects];
    uint32_t n = 0;
    for (uint32_t i = 0; i < sizeof objects / sizeof *objects && (i == 0 || objects[i] != NONE16); i++) {
        fired[n++] = trigger_count(s, key_of(before, actor, verb, objects[i], 0));
        if (s->awaits_kinds)
            fired[n++] = trigger_count(s, key_of(before, actor, verb, objects[i], kind + 1U));
    }
    for (struct ids *next; (next = first_in_plan(s, fired, n)) != NULL;) {
        struct strike strike = {s->plan->triggers[index_of(&s->trigger_order[next->first++])].fault, 0};
        next->n--;
        if (strike.fault != NONE32 && before)
            fault_apply(s, strike, cause);
        else if (strike.fault != NONE32)
            fault_later(s, strike, cause);
    }
}

void trigger_after(struct sim *s, const struct record *r, uint32_t cause)
{
    if (s->world->waiting[0] > 0)
        fire(s, false, r->actor, r->verb, r->object, (name_id)r->field[0], cause);
}

static void trigger_before(struct sim *s, name_id actor, uint16_t verb, name_id object)
{
    uint32_t cause = s->cause;
    if (s->world->waiting[1] > 0)
        fire(s, true, actor, verb, object, s->head.sending, cause);
    s->cause = cause;
}

APART static bool strike_before(struct sim *s, name_id actor, uint16_t verb, name_id object)
{
    trigger_before(s, actor, verb, object);
    if (s->points)
        choice_before(s, actor, verb, object);
    if (event_thread_runs(s, s->current.target, s->current.flags, s->current.marks & MARK_WIDE))
        return true;
    s->interrupted = true;
    return false;
}

bool sim_before(struct sim *s, uint16_t thread, name_id actor, uint16_t verb, name_id object)
{
    ASSERT(s->in_handler);
    ASSERT(thread == s->current.target);
    s->before_calls++;
    if (s->before_calls <= s->current.asked)
        return true;
    bool awaited = s->world->waiting[1] > 0 && s->verbs_before >> (verb & 63) & 1;
    if (!awaited && s->threads[thread].runs && (!s->points || choice_sifts(s, CHOICE_BEFORE, verb, actor, object)))
        return true;
    return strike_before(s, actor, verb, object);
}

bool sim_waits_for(const struct sim *s, uint16_t verb)
{
    for (uint32_t i = 0; i < s->plan->n_triggers; i++)
        if (s->triggers[i].remaining > 0 && s->plan->triggers[i].verb == verb)
            return true;
    return false;
}

bool sim_interrupted(const struct sim *s) { return s->interrupted; }

bool sim_trigger_fired(const struct sim *s, uint32_t trigger, ns *at)
{
    ASSERT(trigger < s->plan->n_triggers);
    if (s->triggers[trigger].remaining > 0)
        return false;
    if (at != NULL)
        *at = s->triggers[trigger].at;
    return true;
}
