/* SPDX-License-Identifier: MIT
 *
 * slice.c - the worklist of a backward slice. slice.h has the overview and the words.
 *
 * As in Dijkstra's algorithm, slice_follow() takes the nearest member that has not been followed, and adds what that
 * member depends on. A member is followed again if its distance falls or its `until` grows. A step and its records lead
 * to each other at no cost. A last pass moves irrelevant rounds of an acquire-release loop to the greatest distance.
 */
#include "scenarios/src/analysis/slice_part.h"

#include "model/plan/internal_events.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/resent.h"

#define FOLLOWED_MAX 400 /* members that are followed; each may scan the whole trace */
#define OUTCOMES_MAX 3   /* the last server events that are kept for one step */

bool slice_begin(struct slice *k, const struct run *run, const struct steps *s, uint32_t end, struct arena *arena)
{
    *k = (struct slice){.run = run, .s = s, .arena = arena, .end = end < s->n_records ? end : s->n_records};
    k->of_record = arena_alloc(arena, (s->n_records + 1) * sizeof *k->of_record);
    k->of_step = arena_alloc(arena, (s->list.n + 1) * sizeof *k->of_step);
    return !arena->failed;
}

/* Adds or updates a member. *index is its entry in of_record or of_step. If nothing is added, the result is the
 * list's spare row, so callers can always write through it. */
static struct slice_member *add(struct slice *k, uint32_t *index, struct slice_member member, uint32_t distance)
{
    ASSERT(member.record == 0 || member.step == 0);
    if (member.record + member.step == 0 || (*index == 0 && distance > SLICE_FARTHEST))
        return &k->members.spare;
    if (*index == 0) {
        struct slice_member *row = LIST_ADD(k->arena, &k->members);
        *row = member;
        row->distance = (uint8_t)distance;
        row->stops = NONE16;
        *index = row == &k->members.spare ? 0 : k->members.n;
        return row;
    }
    struct slice_member *old = &k->members.row[*index - 1];
    old->why = member.why <= LINK_CONFLICT && member.why < old->why ? member.why : old->why;
    if (distance < old->distance || member.until > old->until) {
        old->distance = distance < old->distance ? (uint8_t)distance : old->distance;
        old->until = member.until > old->until ? member.until : old->until;
        old->followed = false;
    }
    return old;
}

/* If a protocol rule broke at this record, sets *broke and returns the conflicting record. A rule that broke on the
 * way, such as single-grant before a stale write, needs its own explanation. */
static uint32_t conflict_of(const struct slice *k, uint32_t record, bool *broke)
{
    for (const struct violation *v = k->run->violation; v < k->run->violation + k->run->n_violations; v++)
        if (v->record == record && rule_of(k->s->p, v->invariant)->kind == INV_PROTOCOL) {
            *broke = true;
            return v->other;
        }
    return 0;
}

struct slice_member *slice_add_record(struct slice *k, uint32_t record, enum link_why why, uint32_t distance)
{
    ASSERT(record <= k->s->n_records);
    bool broke = false;
    uint32_t other = record == 0 || distance > SLICE_FARTHEST ? 0 : conflict_of(k, record, &broke);
    distance = broke && distance > 1 ? 1 : distance;
    (void)add(k, &k->of_record[other], (struct slice_member){.record = other, .why = LINK_STATE}, distance);
    return add(k, &k->of_record[record], (struct slice_member){.record = record, .why = (uint8_t)why}, distance);
}

struct slice_member *slice_add_step(struct slice *k, uint32_t step, uint32_t until, uint32_t distance)
{
    ASSERT(step <= k->s->list.n);
    return add(k, &k->of_step[step], (struct slice_member){.step = step, .until = until, .why = LINK_CAUSE}, distance);
}

uint32_t slice_statement_of(const struct steps *s, uint32_t record)
{
    uint32_t head = record;
    while (head > 1 && (step_record(s, head)->verb == V_SETS || record_is_note(s->p, step_record(s, head))))
        head--;
    return step_record(s, head)->actor == step_record(s, record)->actor ? head : record;
}

/* --- a step and its events ------------------------------------------------------------------------------- */

/* Events with these verbs only carry a request, or repeat what another event of the same step says. */
static bool is_detail(uint16_t verb)
{
    switch (verb) {
    case V_SETS:
    case V_LOGS:
    case V_SHIPS:
    case V_COPIES:
    case V_CONFIRMS:
    case V_GETS:
    case V_CALLS: return true;
    default: return false;
    }
}

static void add_own(struct slice *k, uint32_t record, const struct slice_member *step)
{
    struct slice_member *added = slice_add_record(k, record, LINK_CAUSE, step->distance);
    if (added->until < step->until) {
        added->until = step->until;
        added->followed = false;
    }
}

static bool names_sender(const struct steps *s, const struct record *r, const struct executed *step)
{
    uint16_t named = record_client(s->p, r);
    return named != NONE16 && process_of_client(s->p, named) == process_of_client(s->p, step->client);
}

/* Adds the records of a step. The server's events usually say enough. The request is added too if it got no result,
 * failed without a refusal, took effect much later, or if the server's event does not name the sender. */
static void add_events(struct slice *k, struct slice_member m)
{
    const struct steps *s = k->s;
    const struct executed *step = step_at(s, m.step);
    uint32_t request = 0, failure = 0, fault = 0, outcome[OUTCOMES_MAX] = {0}, n = 0;
    for (uint32_t i = step->first + 1; i <= k->end; i++) {
        const struct record *r = step_record(s, i);
        if (s->step_of[i - 1] != m.step || record_is_note(s->p, r) || is_detail(r->verb) || is_of_leadership(s->p, r))
            continue;
        if (record_is_fault(r))
            fault = i;
        else if (r->verb == V_FAILED)
            failure = i;
        else if (record_thread(s->p, r) == step->client)
            request = request == 0 ? i : request;
        else if (n > 0 && step_record(s, outcome[(n - 1) % OUTCOMES_MAX])->verb == V_STAGES)
            outcome[(n - 1) % OUTCOMES_MAX] = i;
        else
            outcome[n++ % OUTCOMES_MAX] = i;
    }
    const struct record *last = n == 0 ? NULL : step_record(s, outcome[(n - 1) % OUTCOMES_MAX]);
    bool in_vain = last == NULL || last->verb == V_QUEUES || (step->failed && step->k->op == OP_CLAIM);
    if (request != 0 && (in_vain || (step->failed && last->verb != V_REFUSES) ||
                         last->at - step_record(s, request)->at >= SLICE_LONG || !names_sender(s, last, step)))
        add_own(k, request, &m);
    for (uint32_t i = 0; i < OUTCOMES_MAX; i++)
        add_own(k, outcome[i], &m);
    add_own(k, fault, &m);
    const uint32_t heal = resent_of(s, m.step).heal;
    if (heal <= k->end)
        slice_add_record(k, heal, LINK_STATE, m.distance)->stops = step->client;
    if (last == NULL || last->verb != V_REFUSES || step->next == NULL)
        add_own(k, failure, &m);
    if (in_vain)
        slice_follow_waiting(k, m);
}

/* Follows record.cause to the message or timer behind an event, and adds the faults on the way. */
static void follow_cause(struct slice *k, struct slice_member m)
{
    const struct steps *s = k->s;
    const struct record *r = step_record(s, m.record);
    uint32_t own = s->step_of[m.record - 1];
    if (record_is_fault(r) && own == 0 && r->verb != V_RESUMES && r->verb != V_RESTARTS && r->verb != V_HEALS)
        return; /* the event that triggered a fault is not its cause */
    for (uint32_t i = r->cause; i != 0; i = step_record(s, i)->cause) {
        const struct record *q = step_record(s, i);
        if (record_is_fault(q))
            (void)slice_add_record(k, i, LINK_CAUSE, m.distance);
        if (record_is_fault(q) && s->step_of[i - 1] == 0)
            return;
        if (record_is_fault(q) || record_is_note(s->p, q) || (own != 0 && s->step_of[i - 1] == own))
            continue;
        uint16_t sender = record_thread(s->p, q);
        if (own != 0 && (sender == step_at(s, own)->client || record_client(s->p, q) == step_at(s, own)->client) &&
            s->step_of[i - 1] != 0)
            return; /* an earlier step of the same thread, which matters only if a dependence leads to it */
        if (q->verb == V_CALLS)
            continue;
        if (sender == NONE16 || r->at - q->at >= SLICE_LONG)
            (void)slice_add_record(k, slice_statement_of(s, i), LINK_STATE, m.distance + SLICE_HOP);
        return;
    }
}

/* Adds a leader's last renewal. It decides how long the node leads, but no record.cause points to it. */
static void add_last_renewal(struct slice *k, struct slice_member m)
{
    const struct record *of_lead = step_record(k->s, m.record);
    const name_id node = of_lead->verb == V_GRANTS ? of_lead->object : record_node(k->s->p, of_lead);
    uint32_t last = 0;
    for (uint32_t i = 1; i <= k->end; i++) {
        const struct record *r = step_record(k->s, i);
        if ((r->verb != V_TAKES_LEAD && r->verb != V_RENEWS_LEAD) || record_node(k->s->p, r) != node)
            continue;
        if (r->verb == V_TAKES_LEAD && i > m.record)
            break;
        last = r->verb == V_RENEWS_LEAD ? i : 0;
    }
    slice_add_record(k, last, LINK_STATE, m.distance + SLICE_HOP)->is_evidence |= m.distance == 0;
}

static void follow(struct slice *k, struct slice_member m)
{
    if (m.step != 0 && step_at(k->s, m.step)->k->op == OP_NATIVE) {
        const struct executed *step = step_at(k->s, m.step);
        slice_follow_native(k, step->client, step->end < k->end ? step->end : k->end, m.distance);
        return;
    }
    if (m.step != 0) {
        if (step_at(k->s, m.step)->k->op != OP_SEND || m.is_last) /* only some of its messages may matter */
            add_events(k, m);
        slice_follow_program(k, m);
        slice_follow_handler(k, m);
        if (k->s->p->has_node_steps)
            slice_follow_node(k, m);
        return;
    }
    const struct record *r = step_record(k->s, m.record);
    if (r->verb == V_BREAKS)
        return; /* the event before it may be a bystander's, if time broke the rule */
    const uint32_t step = k->s->step_of[m.record - 1];
    if (r->verb == V_RECEIVED)
        slice_follow_message(k, m);
    else
        follow_cause(k, m);
    if (step == 0 || step_at(k->s, step)->k->op != OP_NATIVE)
        (void)slice_add_step(k, step, 0, m.distance);
    else if (!record_is_fault(r))
        slice_follow_native(k, step_at(k->s, step)->client, m.record, m.distance);
    if (r->verb == V_TAKES_LEAD || r->verb == V_LOSES_LEAD || is_of_leadership(k->s->p, r))
        add_last_renewal(k, m);
    if (!is_of_leadership(k->s->p, r))
        slice_follow_state(k, m);
}

/* --- harmless rounds of a loop ------------------------------------------------------------------------------ */

static bool is_own_release(const struct record *r)
{
    return r->verb == V_FREES && (r->tag[FREES_BY] == TAG_NONE || r->field[FREES_BY] == r->object) &&
           r->field[FREES_BY_START] == r->field[FREES_START] &&
           (r->tag[FREES_BY_TOKEN] == TAG_NONE || r->field[FREES_BY_TOKEN] == r->field[FREES_TOKEN]);
}

/* The step of a program that a member comes from, and never one inside a custom lock. 0: there is none. */
static uint32_t outer_step(const struct steps *s, const struct slice_member *m)
{
    uint32_t step = m->step;
    for (uint32_t i = m->record; i != 0 && step == 0; i = step_record(s, i)->cause)
        step = s->step_of[i - 1];
    return step != 0 && step_at(s, step)->caller != 0 ? step_at(s, step)->caller : step;
}

static bool acquires_for(const struct executed *step, const struct executed *release)
{
    return step->k->op == OP_ACQUIRE && step->k->lock == release->k->lock && step->client == release->client;
}

/* Step `number` may be a `release` in a loop. A round that takes a lock and gives it back leaves the lock unchanged.
 * If the slice has nothing else of that round, its members get the greatest distance, so that they are not shown. */
static void drop_round(struct slice *k, uint32_t number)
{
    const struct steps *s = k->s;
    const struct executed *release = step_at(s, number);
    uint32_t first = number, end = number;
    if (release->k->op != OP_RELEASE || loop_around(s->p, (uint32_t)(release->k - s->p->code)) == NONE32)
        return;
    while (first > 1 && !acquires_for(step_at(s, first), release))
        first--;
    while (end <= s->list.n && !acquires_for(step_at(s, end), release))
        end++;
    /* The first pass returns if any member of the round matters. The second pass moves the members. */
    for (int is_harmless = 0; is_harmless <= 1; is_harmless++)
        for (struct slice_member *m = k->members.row; m < LIST_END(&k->members); m++) {
            const uint32_t i = outer_step(s, m);
            if (i < first || i >= end ||
                process_of_client(s->p, step_at(s, i)->client) != process_of_client(s->p, release->client))
                continue;
            const struct instr *op = step_at(s, i)->k;
            const bool is_routine = op->lock == release->k->lock || step_is(op, HAS_LENGTH) ||
                                    (step_is(op, IS_CONTROL) && !step_is_if(op));
            if (is_harmless)
                m->distance = SLICE_FARTHEST;
            else if (!is_routine || m->distance < SLICE_HOP ||
                     (m->record != 0 && record_is_fault(step_record(s, m->record))))
                return;
        }
}

/* If the lock broke a promise, or something never happened, any round may be the cause. */
static void drop_harmless_rounds(struct slice *k)
{
    for (const struct violation *v = k->run->violation; v < k->run->violation + k->run->n_violations; v++)
        if (rule_of(k->s->p, v->invariant)->kind == INV_PROTOCOL && v->record <= k->end)
            return;
    for (const struct slice_member *m = k->members.row; m < LIST_END(&k->members); m++)
        if (m->is_last)
            return;
    for (const struct slice_member *m = k->members.row; m < LIST_END(&k->members); m++)
        if (m->record != 0 && is_own_release(step_record(k->s, m->record)) && outer_step(k->s, m) != 0)
            drop_round(k, outer_step(k->s, m));
}

void slice_follow(struct slice *k)
{
    for (uint32_t n = 0; n < FOLLOWED_MAX; n++) {
        struct slice_member *nearest = NULL;
        for (struct slice_member *m = k->members.row; m < LIST_END(&k->members); m++)
            if (!m->followed && (nearest == NULL || m->distance < nearest->distance))
                nearest = m;
        if (nearest == NULL)
            break;
        nearest->followed = true;
        follow(k, *nearest);
    }
    drop_harmless_rounds(k);
}
