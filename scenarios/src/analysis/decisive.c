/* SPDX-License-Identifier: MIT
 *
 * decisive.c - matches the patterns of decisive.h. Each matcher returns `nothing`, whose record is 0, if it does not
 * fit.
 *
 * decisive_in_run() takes the first match in this order: a stale or repeated message in a quorum, a variable that went
 * backwards, a decision after a timeout, two conflicting quorums, and any wrongly taken message in the slice. The two
 * *sides* of a conflict are the two decisions, or the two events at which nodes began to lead.
 */
#include "scenarios/src/analysis/decisive.h"

#include "scenarios/src/analysis/responsible.h"

#define HOPS_MAX 2 /* from a node that was only told of a decision, back to the one that made it */

static const struct decisive nothing = {.kind = DECISIVE_NONE};

name_id node_at(const struct steps *s, uint32_t record) { return record_node(s->p, step_record(s, record)); }

static bool same_value(struct value a, struct value b) { return a.tag == b.tag && (a.tag == TAG_NONE || a.v == b.v); }

static bool sets(const struct steps *s, uint32_t step, struct var_span v)
{
    return step_at(s, step)->values != NONE32 &&
           span_has(step_sets(s->p, step_at(s, step)->k), (struct var_ref){v.first, v.shared});
}

/* The node's last assignment to a `my.` variable before this step; 0: none. */
uint32_t assignment_before(const struct steps *s, uint32_t step, struct var_span v)
{
    uint32_t i = step - 1;
    while (i > 0 && (step_node(s, i) != step_node(s, step) || !sets(s, i, v)))
        i--;
    return i;
}

/* The node's first event of this verb after record `from`, and up to `to`; 0: none. */
static uint32_t next_event(const struct steps *s, name_id node, uint16_t verb, uint32_t from, uint32_t to)
{
    for (uint32_t i = from + 1; i <= to; i++)
        if (step_record(s, i)->verb == verb && (step_record(s, i)->actor == node || node_at(s, i) == node))
            return i;
    return 0;
}

/* Like next_event(), for any outward event. Unless `like` is 0, the event must be of the same kind as that record. */
static uint32_t next_outward(const struct steps *s, name_id node, uint32_t like, uint32_t from, uint32_t to)
{
    for (uint32_t i = from + 1; i <= to; i++) {
        const struct record *r = step_record(s, i), *model = like == 0 ? r : step_record(s, like);
        if (record_is_outward(r) && node_at(s, i) == node && r->verb == model->verb &&
            (r->verb != V_SENDS || r->field[SENDS_KIND] == model->field[SENDS_KIND]))
            return i;
    }
    return 0;
}

/* The `sends` of the message that a step's thread had just received; 0: none. */
uint32_t message_before(const struct steps *s, uint32_t step)
{
    const uint32_t receipt = receipt_of(s, receive_before(s, step));
    return receipt == 0 ? 0 : slice_sending_of(s, receipt);
}

/* --- lost state ------------------------------------------------------------------------------------------ */

/* Whether steps a and b gave v the same value. b may be 0, which stands for an unset variable. */
static bool assign_the_same(const struct steps *s, uint32_t a, uint32_t b, struct var_span v)
{
    struct value x, y = {0};
    for (uint32_t i = 0; i < v.n && step_value(s, step_at(s, a), i, &x); i++)
        if ((b != 0 && !step_value(s, step_at(s, b), i, &y)) || !same_value(x, y))
            return false;
    return true;
}

/* Whether the disk has the value of this assignment after the crash. */
static bool outlasts(const struct steps *s, uint32_t assignment, uint32_t crash, struct var_span v)
{
    uint32_t saved = 0;
    if (slice_crash_takes_disk(s, step_record(s, crash)))
        return assign_the_same(s, assignment, 0, v);
    for (uint32_t i = 1; i <= s->list.n && step_at(s, i)->first < crash; i++)
        if (step_node(s, i) == step_node(s, assignment) && slice_step_saves(s, i, v.first))
            saved = i;
    return assign_the_same(s, assignment, saved == 0 ? 0 : assignment_before(s, saved, v), v);
}

/* The first step after the crash that reads the variable before anything sets it; 0: none. */
static uint32_t reader_after(const struct slice *k, name_id node, uint32_t crash, struct var_span v)
{
    const struct steps *s = k->s;
    for (uint32_t i = 1; i <= s->list.n && step_at(s, i)->first < k->end; i++) {
        if (step_at(s, i)->first < crash || step_node(s, i) != node || step_at(s, i)->k->op == OP_SAVE)
            continue;
        if (step_reads_variable(s, i, v))
            return i;
        if (sets(s, i, v))
            break;
    }
    return 0;
}

static struct decisive loss_of(const struct slice *k, uint32_t assignment, uint32_t crash)
{
    const struct steps *s = k->s;
    const struct var_span v = step_sets(s->p, step_at(s, assignment)->k);
    const name_id node = step_node(s, assignment);
    struct decisive d = {.kind = DECISIVE_LOST, .assignment = assignment, .crash = crash};
    /* An initial value is not lost, because a restart assigns it again. */
    const bool sets_up = receive_before(s, assignment) == 0 && !step_reads_variable(s, assignment, v) &&
                         step_at(s, assignment)->began == 0;
    d.earlier = next_outward(s, node, 0, step_at(s, assignment)->end, crash);
    const uint32_t reader = d.earlier == 0 || sets_up ? 0 : reader_after(k, node, crash, v);
    if (reader == 0 || outlasts(s, assignment, crash, v))
        return nothing;
    d.record = next_outward(s, node, d.earlier, step_at(s, reader)->first, k->end);
    if (d.record == 0)
        d.record = next_outward(s, node, 0, step_at(s, reader)->first, k->end);
    return d.record == 0 ? nothing : d;
}

static uint32_t distance_of_step(const struct slice *k, uint32_t step)
{
    return k->of_step[step] == 0 ? SLICE_FARTHEST + 1 : k->members.row[k->of_step[step] - 1].distance;
}

/* Of several losses, the one that is nearest in the slice counts. */
struct decisive decisive_lost_state(const struct slice *k, fault_is_idle is_idle, const void *context)
{
    const struct steps *s = k->s;
    struct decisive best = nothing;
    for (uint32_t crash = 1; crash <= k->end; crash++) {
        const name_id node = step_record(s, crash)->actor;
        if (step_record(s, crash)->verb != V_CRASHES || is_idle(context, crash))
            continue;
        for (uint32_t variable = 0; variable < s->p->n_shared; variable++) {
            uint32_t last = 0;
            for (uint32_t i = 1; i <= s->list.n && step_at(s, i)->first < crash; i++)
                if (step_node(s, i) == node && sets(s, i, (struct var_span){variable, 1, true}))
                    last = i;
            if (last == 0 || step_sets(s->p, step_at(s, last)->k).first != variable ||
                next_event(s, node, V_CRASHES, step_at(s, last)->end, crash) != crash)
                continue;
            const struct decisive d = loss_of(k, last, crash);
            if (d.record != 0 && (best.record == 0 || distance_of_step(k, last) < distance_of_step(k, best.assignment)))
                best = d;
        }
    }
    return best;
}

struct decisive decisive_lost_local(const struct slice *k, uint32_t assignment, uint32_t crash, uint32_t record)
{
    const struct steps *s = k->s;
    if (record == 0 || record > k->end || !record_is_outward(step_record(s, record)))
        return nothing;
    const name_id node = step_node(s, assignment);
    const uint32_t receive = receive_before(s, assignment), set_at = step_at(s, assignment)->end;
    struct decisive d = {.kind = DECISIVE_LOST, .record = record, .assignment = assignment, .crash = crash};
    d.earlier = next_outward(s, node, record, set_at, crash);
    if (d.earlier == 0 && receive != 0) /* it may answer first, and note that afterwards */
        d.earlier = next_outward(s, node, record, step_at(s, receive)->end, crash);
    if (d.earlier == 0)
        d.earlier = next_outward(s, node, 0, set_at, crash);
    return d.earlier == 0 ? nothing : d;
}

/* --- messages that should not have counted --------------------------------------------------------------- */

/* An answer is stale if it has a lower number in a field than the receiver's last message to its sender had. */
static struct decisive stale(const struct steps *s, uint32_t record, uint32_t receipt, uint32_t sent)
{
    uint32_t asked = receipt;
    while (asked > 0 && (step_record(s, asked)->verb != V_SENDS || node_at(s, asked) != node_at(s, receipt) ||
                         step_record(s, asked)->object != node_at(s, sent)))
        asked--;
    if (asked == 0)
        return nothing;
    const struct record *answer = step_record(s, sent), *request = step_record(s, asked);
    const struct send_plan *a = &s->p->sends[answer->field[SENDS_SEND]], *b = &s->p->sends[request->field[SENDS_SEND]];
    for (uint32_t i = 0; i < a->n; i++)
        for (uint32_t j = 0; j < b->n; j++) {
            const struct value old = sent_value(answer, i), now = sent_value(request, j);
            if (a->field[i].name == b->field[j].name && old.tag == TAG_INT && now.tag == TAG_INT && old.v < now.v)
                return (struct decisive){
                    .kind = DECISIVE_STALE, .record = record, .earlier = asked, .message = sent, .field = i};
        }
    return nothing;
}

static bool same_message(const struct steps *s, const struct record *a, const struct record *b)
{
    bool same = a->field[SENDS_SEND] == b->field[SENDS_SEND];
    for (uint32_t i = 0; same && i < s->p->sends[a->field[SENDS_SEND]].n; i++)
        same = same_value(sent_value(a, i), sent_value(b, i));
    return same;
}

static struct decisive miscounted(const struct steps *s, const struct quorum *q)
{
    for (uint32_t i = 0; i < q->n; i++) {
        struct decisive d = stale(s, q->record, q->receipt[i], q->sent[i]);
        for (uint32_t j = 0; d.record == 0 && j < i; j++)
            if (node_at(s, q->sent[i]) == node_at(s, q->sent[j]) &&
                same_message(s, step_record(s, q->sent[i]), step_record(s, q->sent[j])))
                d = (struct decisive){
                    .kind = DECISIVE_TWICE, .record = q->record, .earlier = q->sent[j], .message = q->sent[i]};
        d.own = *q;
        if (d.record != 0)
            return d;
    }
    return nothing;
}

static struct decisive miscounted_at(const struct steps *s, uint32_t record)
{
    const struct quorum q = quorum_of(s, record);
    return miscounted(s, &q);
}

/* Whether the thread changed any state before its next `receive`. Ignoring or only answering a message is no
 * mistake. */
static bool changes_something(const struct steps *s, uint32_t receive)
{
    for (uint32_t i = receive + 1; i <= s->list.n; i++) {
        const struct instr *k = step_at(s, i)->k;
        if (step_at(s, i)->client != step_at(s, receive)->client)
            continue;
        if (k->op == OP_RECEIVE || step_at(s, i)->before == 0)
            break;
        if (step_sets(s->p, k).shared || step_is(k, CHANGES_DATA) || k->op == OP_DECIDE || k->op == OP_LEAD)
            return true;
    }
    return false;
}

static struct decisive wrongly_taken(const struct steps *s, uint32_t receipt)
{
    const uint32_t sent = slice_sending_of(s, receipt), receive = s->step_of[receipt - 1];
    if (sent == 0 || receive == 0 || !changes_something(s, receive))
        return nothing;
    for (uint32_t i = sent; (i = next_event(s, node_at(s, receipt), V_RECEIVED, i, receipt - 1)) != 0;)
        if (slice_sending_of(s, i) == sent)
            return (struct decisive){.kind = DECISIVE_TWICE, .record = receipt, .earlier = sent, .message = sent};
    return stale(s, receipt, receipt, sent);
}

/* --- a variable that went backwards ---------------------------------------------------------------------- */

/* Whether the value came from `unique`. Such numbers have no meaningful order. */
static bool is_unique(const struct steps *s, struct value v)
{
    struct value drawn;
    for (const struct executed *step = s->list.row; step < LIST_END(&s->list); step++)
        if (step_is(step->k, ASSIGNS) && s->p->exprs[step->k->expr].code == EX_UNIQUE &&
            step_value(s, step, 0, &drawn) && same_value(drawn, v))
            return true;
    return false;
}

/* Only a number that is copied from a message counts. A program that resets or counts down means to do so. */
static struct decisive lowered(const struct steps *s, uint32_t number)
{
    const struct executed *step = step_at(s, number);
    struct decisive d = {.kind = DECISIVE_LOWERED, .assignment = number};
    struct value now;
    const uint32_t receive = step->k->op == OP_SHARE ? receive_before(s, number) : 0;
    if (receive == 0 || !step_value(s, step, 0, &now) || now.tag != TAG_INT)
        return nothing;
    const struct expr_op *op = &s->p->exprs[step->k->expr];
    if (op->code != EX_VAR || op[1].code != EX_END || !sets(s, receive, (struct var_span){op->arg, 1, false}))
        return nothing;
    const uint32_t before = assignment_before(s, number, step_sets(s->p, step->k));
    if (before == 0 || !step_value(s, step_at(s, before), 0, &d.was) || d.was.tag != TAG_INT || d.was.v <= now.v ||
        is_unique(s, now) || next_event(s, step_node(s, number), V_CRASHES, step_at(s, before)->end, step->first) != 0)
        return nothing;
    d.record = receipt_of(s, receive);
    d.message = message_before(s, number);
    return d.message == 0 ? nothing : d;
}

/* Returns the first match of lowered() between the thread's last `receive` and this step. */
static struct decisive lowered_up_to(const struct steps *s, uint32_t step)
{
    struct decisive first = nothing;
    for (uint32_t i = step, receive = receive_before(s, step); i > receive; i = step_at(s, i)->before) {
        const struct decisive d = lowered(s, i);
        first = d.record != 0 ? d : first;
    }
    return first;
}

/* --- the two sides of a conflict ------------------------------------------------------------------------- */

struct sides {
    uint32_t earlier, later; /* two decisions, or the beginnings of two leaders; 0: the rule has none */
    bool exclusive;          /* the two events break the rule by themselves */
};

static struct sides sides_of(const struct slice *k, const struct violation *v)
{
    const struct steps *s = k->s;
    struct sides two = {0};
    if (v == NULL)
        return two;
    if (v->invariant == INV_AGREEMENT || v->invariant == INV_ONE_LEADER_PER_TERM) {
        const uint32_t other = explain_conflict(k->run, v);
        if (other != 0 && record_is_outward(step_record(s, other)) && record_is_outward(step_record(s, v->record)))
            return (struct sides){other, v->record, true};
        return two;
    }
    if (v->invariant != INV_SINGLE_PRIMARY && v->invariant != INV_SINGLE_ACTOR && v->invariant != INV_SINGLE_HOLDER &&
        v->invariant != INV_NO_STALE_WRITE)
        return two;
    for (uint32_t i = 1; i <= k->end; i++)
        if (step_record(s, i)->verb == V_TAKES_LEAD)
            two = (struct sides){two.later, i, false};
    if (two.earlier == 0 || node_at(s, two.earlier) == node_at(s, two.later))
        return (struct sides){0};
    static const uint16_t ends[] = {V_RESIGNS, V_LOSES_LEAD, V_CRASHES};
    for (uint32_t i = 0; i < sizeof ends / sizeof *ends; i++)
        if (next_event(s, node_at(s, two.earlier), ends[i], two.earlier, k->end) != 0)
            return (struct sides){0};
    return two;
}

static uint32_t timeout_before(const struct steps *s, uint32_t record)
{
    const uint32_t receive = receive_before(s, s->step_of[record - 1]);
    return receive != 0 && step_at(s, receive)->failed ? receive : 0;
}

static struct decisive on_timeout(const struct steps *s, uint32_t record, uint32_t against)
{
    if (record == 0 || timeout_before(s, record) == 0 || quorum_of(s, record).n > 0)
        return nothing;
    return (struct decisive){
        .kind = DECISIVE_TIMEOUT, .record = record, .earlier = against, .timeout = timeout_before(s, record)};
}

/* How much a node had counted on its rival when it timed out: 2 if a fault stopped a message between them, 1 if it had
 * asked the rival or the rival sends what it waited for, and else 0. The highest node of a bully election times out in
 * every run, and is right to lead then. */
static int reliance_on(const struct steps *s, struct decisive d)
{
    const struct executed *wait = step_at(s, d.timeout);
    const name_id node = node_at(s, d.record), rival = node_at(s, d.earlier);
    int reliance = 0;
    for (uint32_t i = 1; i <= wait->end; i++) {
        const struct record *r = step_record(s, i);
        const bool is_stopped = r->verb == V_LOSES || r->verb == V_HOLDS || r->verb == V_DELAYS;
        const uint32_t sent = is_stopped ? r->cause : i;
        if (sent == 0 || step_record(s, sent)->verb != V_SENDS)
            continue;
        const struct record *message = step_record(s, sent);
        const bool is_awaited = wait->k->text == NONE16 || wait->k->text == message->field[SENDS_KIND];
        const bool is_answer = node_at(s, sent) == rival && message->object == node && is_awaited;
        const uint32_t request = message_before(s, s->step_of[sent - 1]);
        const bool is_reply = request != 0 && node_at(s, request) == rival;
        const bool is_request = node_at(s, sent) == node && message->object == rival && !is_reply;
        if ((is_answer || is_request) && reliance < 1 + is_stopped)
            reliance = 1 + is_stopped;
    }
    return reliance;
}

/* If both sides acted on a timeout, the mistake is that of the one that missed the other. */
static struct decisive side_on_timeout(const struct steps *s, struct sides two)
{
    const struct decisive later = on_timeout(s, two.later, two.earlier);
    const struct decisive earlier = on_timeout(s, two.earlier, two.later);
    if (later.record == 0)
        return two.exclusive ? earlier : nothing;
    return earlier.record != 0 && reliance_on(s, earlier) > reliance_on(s, later) ? earlier : later;
}

/* The quorum of an event, or of the node whose message it follows. */
static struct quorum quorum_behind(const struct steps *s, uint32_t record)
{
    struct quorum q = quorum_of(s, record);
    for (uint32_t hop = 0; q.n == 0 && record != 0 && hop < HOPS_MAX; hop++) {
        record = message_before(s, s->step_of[record - 1]);
        q = quorum_of(s, record);
        if (q.n == 0 && record != 0)
            q = quorum_before(s, record, &q);
    }
    return q;
}

/* Whether the node sent a message of the quorum, or is the node that counted them. */
static bool is_on_side(const struct steps *s, const struct quorum *q, name_id node)
{
    bool found = node_at(s, q->record) == node;
    for (uint32_t i = 0; i < q->n; i++)
        found |= node_at(s, q->sent[i]) == node;
    return found;
}

/* Two answers without fields always look alike, although they may be for different terms. */
static bool same_vote(const struct steps *s, uint32_t a, uint32_t b)
{
    if (!same_message(s, step_record(s, a), step_record(s, b)))
        return false;
    const uint32_t one = message_before(s, s->step_of[a - 1]), other = message_before(s, s->step_of[b - 1]);
    if (s->p->sends[step_record(s, a)->field[SENDS_SEND]].n > 0 || one == 0 || other == 0)
        return true;
    const struct record *x = step_record(s, one), *y = step_record(s, other);
    const bool have_fields = s->p->sends[x->field[SENDS_SEND]].n > 0 && s->p->sends[y->field[SENDS_SEND]].n > 0;
    return !have_fields || sent_value(x, 0).tag != TAG_INT || same_value(sent_value(x, 0), sent_value(y, 0));
}

static struct decisive two_quorums(const struct steps *s, const struct quorum *own, const struct quorum *other)
{
    struct decisive d = {.kind = DECISIVE_QUORUMS, .record = own->record, .own = *own, .other = *other};
    if (own->n == 0 || other->n == 0 || own->record == other->record)
        return nothing;
    d.shared = is_on_side(s, other, node_at(s, own->record)) ? node_at(s, own->record) : NONE16;
    for (uint32_t i = 0; i < own->n; i++) {
        const name_id node = node_at(s, own->sent[i]);
        if (is_on_side(s, other, node)) {
            d.shared = node;
            d.message = message_before(s, s->step_of[own->sent[i] - 1]);
        }
        for (uint32_t j = 0; j < other->n; j++) {
            const struct record *a = step_record(s, own->sent[i]), *b = step_record(s, other->sent[j]);
            if (a->actor != b->actor || a->object == b->object || !same_vote(s, own->sent[i], other->sent[j]))
                continue;
            d.kind = DECISIVE_BOTH;
            d.message = 0;
            d.record = a > b ? own->sent[i] : other->sent[j];
            d.earlier = a > b ? other->sent[j] : own->sent[i];
            d.crash = next_event(s, node, V_CRASHES, d.earlier, d.record);
            return d;
        }
    }
    return d;
}

/* The quorum of a leader's last renewal that had one, or else of its beginning. */
static struct quorum last_quorum(const struct slice *k, uint32_t side)
{
    const struct steps *s = k->s;
    for (uint32_t i = k->end; i > side; i--)
        if (step_record(s, i)->verb == V_RENEWS_LEAD && node_at(s, i) == node_at(s, side) && quorum_of(s, i).n > 0)
            return quorum_of(s, i);
    return quorum_behind(s, side);
}

uint32_t decisive_double_votes(const struct slice *k, const struct violation *v, uint32_t sent[2 * QUORUM_MAX])
{
    const struct sides two = sides_of(k, v);
    if (two.earlier == 0 || two.exclusive) /* decisive_in_run() has the quorums of those */
        return 0;
    const struct quorum early = last_quorum(k, two.earlier), late = quorum_behind(k->s, two.later);
    uint32_t n = 0;
    for (uint32_t i = 0; i < late.n && early.record != late.record; i++)
        for (uint32_t j = 0; j < early.n; j++)
            if (node_at(k->s, late.sent[i]) == node_at(k->s, early.sent[j])) {
                sent[n++] = early.sent[j];
                sent[n++] = late.sent[i];
                break;
            }
    return n;
}

/* --- all of it ------------------------------------------------------------------------------------------- */

static struct decisive nearest_in_slice(const struct slice *k, bool lowers)
{
    struct decisive best = nothing;
    uint32_t distance = SLICE_FARTHEST + 1;
    for (const struct slice_member *m = k->members.row; m < LIST_END(&k->members); m++) {
        struct decisive d = nothing;
        if (m->distance >= distance)
            continue;
        if (lowers && m->step != 0 && step_at(k->s, m->step)->k->op == OP_SHARE)
            d = lowered_up_to(k->s, m->step);
        else if (!lowers && m->record != 0 && step_record(k->s, m->record)->verb == V_RECEIVED)
            d = wrongly_taken(k->s, m->record);
        else if (!lowers && m->record != 0 && record_is_outward(step_record(k->s, m->record)))
            d = miscounted_at(k->s, m->record);
        if (d.record != 0) {
            best = d;
            distance = m->distance;
        }
    }
    return best;
}

/* In a protocol of two phases, the first phase of the later side is the one that should have met the earlier side. */
struct decisive decisive_in_run(const struct slice *k, const struct violation *v)
{
    enum { LATE, EARLY, LATE_FIRST, EARLY_FIRST, QUORUMS };
    const struct steps *s = k->s;
    const struct sides two = sides_of(k, v);
    struct quorum q[QUORUMS] = {0};
    struct decisive d = nothing;
    q[LATE] = quorum_behind(s, two.later == 0 && v != NULL ? v->record : two.later);
    q[EARLY] = quorum_behind(s, two.earlier);
    for (uint32_t i = LATE; i <= EARLY; i++)
        if (q[i].n > 0)
            q[LATE_FIRST + i] = quorum_before(s, q[i].record, &q[i]);
    for (uint32_t i = 0; d.record == 0 && i < QUORUMS; i++)
        d = miscounted(s, &q[i]);
    if (d.record == 0)
        d = nearest_in_slice(k, true);
    if (d.record == 0)
        d = side_on_timeout(s, two);
    if (d.record == 0 && two.exclusive)
        d = two_quorums(s, &q[q[LATE_FIRST].n > 0 ? LATE_FIRST : LATE], &q[EARLY]);
    return d.record != 0 ? d : nearest_in_slice(k, false);
}

struct decisive decisive_at(const struct slice *k, const struct violation *v, uint32_t record)
{
    const struct steps *s = k->s;
    if (step_record(s, record)->verb == V_RECEIVED)
        return (struct decisive){.kind = DECISIVE_DEPARTURE, .record = record, .message = slice_sending_of(s, record)};
    const struct quorum own = quorum_of(s, record);
    const uint32_t step = s->step_of[record - 1];
    struct decisive d = miscounted(s, &own);
    if (d.record == 0)
        d = lowered_up_to(s, step);
    if (d.record != 0) {
        d.record = record;
        return d;
    }
    d = decisive_in_run(k, v);
    if (d.kind == DECISIVE_QUORUMS && d.other.record == record)
        d = two_quorums(s, &d.other, &d.own);
    if (d.record == record)
        return d;
    return (struct decisive){.kind = DECISIVE_DEPARTURE,
                             .record = record,
                             .own = own,
                             .message = message_before(s, step),
                             .timeout = timeout_before(s, record)};
}
