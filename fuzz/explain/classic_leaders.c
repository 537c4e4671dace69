/* SPDX-License-Identifier: MIT
 *
 * classic_leaders.c - the tests of classic.h for elections, failovers and clocks.
 *
 * Most of them look at the two sides of the conflict (struct side), the later one first.
 */
#include "fuzz/explain/classic_part.h"

#define WRONG_WALL_CLOCK (KIND_BIT(FAULT_WALL_JUMP) | KIND_BIT(FAULT_SKEW))
#define WRONG_CLOCK_RATE (KIND_BIT(FAULT_DRIFT) | KIND_BIT(FAULT_SLEW))

static const struct instr *instr_of(const struct run_facts *f, const struct side *side)
{
    return step_at(f->s, side->step)->k;
}

static name_id node_of_side(const struct run_facts *f, const struct side *side) { return node_at(f->s, side->record); }

static bool has_two_leaders(const struct run_facts *f) { return f->has_sides && instr_of(f, f->side)->op == OP_LEAD; }

/* Returns what the test blames on the later side, or else on the earlier one. */
static struct blame blame_a_side(const struct run_facts *f, uint32_t (*test)(const struct run_facts *f, uint32_t which))
{
    if (!f->has_sides)
        return NO_BLAME;
    const uint32_t step = test(f, 1);
    return blame_step(f, step != 0 ? step : test(f, 0));
}

/* The grant that broke a rule against two holders, or else the last one. */
static uint32_t step_of_last_grant(const struct run_facts *f)
{
    for (uint32_t i = f->end; i > 0; i--)
        if (step_record(f->s, i)->verb == V_GRANTS)
            return step_of_record(f, i);
    return 0;
}

/* --- replicas ---------------------------------------------------------------------------------------------------- */

static struct failover failover_of(const struct run_facts *f, const struct violation *v)
{
    struct failover failover;
    failover_read(&failover, f->x->run, v, &f->e->x->arena);
    return failover;
}

/* A write counts as lost from the promotion on, so the second primary may first confirm one after that. */
static const struct violation *two_primaries(const struct run_facts *f)
{
    const struct run *run = f->x->run;
    for (const struct violation *v = run->violation; v < run->violation + run->n_violations; v++)
        if (v->invariant == INV_SINGLE_PRIMARY && (v->record <= f->end || f->broken & RULE_BIT(INV_NO_LOST_ACK)))
            return v;
    return NULL;
}

struct blame blame_async_failover(const struct run_facts *f)
{
    const struct violation *lost = violation_of(f, INV_NO_LOST_ACK);
    if (f->p->n_replicas == 0 || two_primaries(f) != NULL) /* then it is the split-brain that loses writes */
        return NO_BLAME;
    const struct failover failover = lost != NULL ? failover_of(f, lost) : f->x->failover;
    const struct replica_write *write = failover.lost;
    if (write == NULL && failover.missed.is_grant)
        write = failover.missed.write;
    if (write == NULL || failover.two.promotion != NULL || set_of_replica(f->p, write->by)->sync != 0)
        return NO_BLAME;
    const struct record *turn = failover_turn(&failover, write);
    if (turn == NULL || turn->verb == V_REWINDS) /* the primary itself has lost it, in a crash or a restore */
        return NO_BLAME;
    return blame_step(f, step_of_record(f, write->acknowledged != 0 ? write->acknowledged : write->logged));
}

/* --- votes ------------------------------------------------------------------------------------------------------- */

/* The node's last request to the same voter that is of the same kind as this one, and comes before the record `to`. */
static uint32_t latest_request(const struct run_facts *f, uint32_t request, uint32_t to)
{
    const struct record *first = step_record(f->s, request);
    for (uint32_t i = to; i > request; i--) {
        const struct record *r = step_record(f->s, i);
        if (r->verb == V_SENDS && r->actor == first->actor && r->object == first->object &&
            r->field[SENDS_KIND] == first->field[SENDS_KIND])
            return i;
    }
    return request;
}

/* A request with the same fields is only sent again. One without fields is a new one if it stands for a new lease or
 * term. */
static bool answers_older_request(const struct run_facts *f, const struct side *side, const struct vote *vote)
{
    const uint32_t request = vote->sent == 0 ? 0 : request_of(f, vote->sent);
    const uint32_t latest = request == 0 ? 0 : latest_request(f, request, step_at(f->s, side->step)->first);
    if (latest == request)
        return false;
    if (f->p->sends[step_record(f->s, request)->field[SENDS_SEND]].n > 0)
        return !sends_same_values(f, request, latest);
    const struct instr *act = instr_of(f, side);
    return act->op == OP_LEAD && (step_has_due(act) || (act->expr != NONE32 && !expr_is_constant(f->p, act->expr)));
}

static uint32_t second_count_of_a_voter(const struct run_facts *f, uint32_t which)
{
    const struct side *side = &f->side[which];
    for (const struct vote *a = side->vote; a < side->vote + side->n_votes; a++)
        for (const struct vote *b = a + 1; b < side->vote + side->n_votes; b++) {
            const bool is_repeat = a->sent != 0 && b->sent != 0 && a->voter == b->voter &&
                                   sends_same_values(f, a->sent, b->sent);
            const bool is_one_round = a->sent == b->sent ||
                                      !(answers_older_request(f, side, a) || answers_older_request(f, side, b));
            if (is_repeat && is_one_round && step_at(f->s, counting_step(f, b->step))->k->op != OP_SET_ENTRY)
                return counting_step(f, b->step);
        }
    return 0;
}

static uint32_t count_of_stale_vote(const struct run_facts *f, uint32_t which)
{
    const struct side *side = &f->side[which];
    for (const struct vote *vote = side->vote; vote < side->vote + side->n_votes; vote++)
        if (answers_older_request(f, side, vote))
            return counting_step(f, vote->step);
    return 0;
}

/* A protocol of two phases can miscount in the first, which the sides do not show. */
static struct blame blame_miscounted_quorum(const struct run_facts *f, enum decisive_kind kind)
{
    const struct decisive *d = &f->x->decisive;
    for (uint32_t i = 0; d->kind == kind && i < d->own.n; i++)
        if (d->own.sent[i] == d->message)
            return blame_step(f, counting_step(f, step_of_record(f, d->own.receipt[i])));
    return NO_BLAME;
}

struct blame blame_counted_twice(const struct run_facts *f)
{
    const struct blame blame = blame_a_side(f, second_count_of_a_voter);
    return blame.line != 0 || f->side[1].n_votes > 0 ? blame : blame_miscounted_quorum(f, DECISIVE_TWICE);
}

/* A single grant whose lease is timed from the reply lasts too long even if it answers the newest request. */
struct blame blame_stale_reply(const struct run_facts *f)
{
    const bool has_single_grants = f->side[0].n_votes <= 1 && f->side[1].n_votes <= 1;
    if (has_single_grants && blame_lease_from_reply(f).line != 0)
        return NO_BLAME;
    const struct blame blame = blame_a_side(f, count_of_stale_vote);
    return blame.line != 0 ? blame : blame_miscounted_quorum(f, DECISIVE_STALE);
}

/* The record at which this node took the side's part: its vote, or the side's own act. 0: it did not. */
static uint32_t support_from(const struct run_facts *f, const struct side *side, name_id node)
{
    for (const struct vote *vote = side->vote; vote < side->vote + side->n_votes; vote++)
        if (vote->voter == node)
            return vote->sent != 0 ? vote->sent : step_at(f->s, vote->step)->end;
    return node == node_of_side(f, side) ? side->record : 0;
}

/* A node that has taken the part of both sides, of those from `from` on in the order of their names. NONE16: none. */
static name_id node_on_both_sides(const struct run_facts *f, uint32_t from)
{
    for (uint32_t node = from; node < f->p->sim->names->n; node++)
        if (support_from(f, &f->side[0], (name_id)node) != 0 && support_from(f, &f->side[1], (name_id)node) != 0)
            return (name_id)node;
    return NONE16;
}

struct blame blame_small_quorum(const struct run_facts *f)
{
    const struct side *early = &f->side[0], *late = &f->side[1];
    const bool both_counted = f->has_sides && early->test != 0 && late->test != 0;
    if (both_counted && early->n_votes < QUORUM_MAX && late->n_votes < QUORUM_MAX && node_on_both_sides(f, 0) == NONE16)
        return blame_step(f, late->test);
    if (f->broken & (TWO_HOLDER_RULES | RULE_BIT(INV_ONE_VOTE)))
        return blame_if_cured(f, GATE_STRICT_MAJORITY, step_of_last_grant(f));
    return NO_BLAME;
}

/* --- crashes ----------------------------------------------------------------------------------------------------- */

/* A crash that takes the disk too would defeat any `save`. */
static bool keeps_disk(const struct run_facts *f, uint32_t crash)
{
    return crash != 0 && !slice_crash_takes_disk(f->s, step_record(f->s, crash));
}

/* The first of two votes or decisions that one node has made for different sides, with its crash in between. */
static uint32_t promise_before_crash(const struct run_facts *f)
{
    for (name_id node = node_on_both_sides(f, 0); node != NONE16; node = node_on_both_sides(f, node + 1U)) {
        const uint32_t a = support_from(f, &f->side[0], node), b = support_from(f, &f->side[1], node);
        const uint32_t first = a < b ? a : b, second = a < b ? b : a;
        const bool is_promise = record_is_outward(step_record(f->s, first)) &&
                                step_record(f->s, first)->verb != V_TAKES_LEAD;
        if (is_promise && keeps_disk(f, crash_between(f, node, first, second)))
            return first;
    }
    return 0;
}

struct blame blame_forgotten_promise(const struct run_facts *f)
{
    const rule_set of_services = TWO_HOLDER_RULES | RULE_BIT(INV_ONE_VOTE);
    const struct decisive *d = &f->x->decisive;
    if (!(f->faults & KIND_BIT(FAULT_CRASH)))
        return NO_BLAME;
    if (!f->has_sides && f->broken & of_services)
        return blame_if_cured(f, GATE_DURABLE_GRANT, step_of_last_grant(f));
    if (!f->has_sides)
        return NO_BLAME;
    const bool has_lost_answer = d->kind == DECISIVE_LOST && keeps_disk(f, d->crash);
    const bool has_votes = f->side[0].n_votes > 0 || f->side[1].n_votes > 0 || !has_two_leaders(f);
    if (has_lost_answer && has_votes)
        return blame_step(f, d->assignment);
    const uint32_t promise = promise_before_crash(f);
    const bool may_be_saved = promise != 0 && program_syncs(f->p, step_at(f->s, step_of_record(f, promise))->client);
    return may_be_saved ? NO_BLAME : blame_step(f, step_of_record(f, promise));
}

/* --- clocks ------------------------------------------------------------------------------------------------------ */

static bool reads_wall_clock(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t i = 0; step_expr(p, k, i) != NONE32; i++)
        for (const struct expr_op *op = &p->exprs[step_expr(p, k, i)]; op->code != EX_END; op++)
            if (op->code == EX_CLOCK && op->arg == CLOCK_WALL)
                return true;
    return false;
}

/* The last reading of a wall clock on which a condition, a claim or the end of a lease depends. A time stamp that is
 * only stored has no such use. */
static uint32_t deciding_wall_reading(const struct run_facts *f)
{
    for (uint32_t i = f->s->list.n; i > 0; i--) {
        const struct instr *k = step_at(f->s, i)->k;
        const bool has_where = k->statement != NONE32 && f->p->statements[k->statement].where != NONE32;
        if (step_at(f->s, i)->first >= f->end || !is_users_step(f, i))
            continue;
        if (!step_is(k, TESTS) && !has_where && !step_has_due(k) && k->op != OP_HOLD)
            continue;
        const uint32_t reading = source_of_value(f, i, reads_wall_clock);
        if (reading != 0)
            return reading;
    }
    return 0;
}

static bool has_clock_offset(const struct model_plan *p)
{
    for (uint32_t i = 0; i < p->sim->n_machines; i++)
        if (p->sim->machines[i].wall_offset != 0)
            return true;
    return false;
}

struct blame blame_wall_clock(const struct run_facts *f)
{
    const bool is_wrong = f->faults & WRONG_WALL_CLOCK || (f->faults == 0 && has_clock_offset(f->p));
    if (!is_wrong || !(f->broken & TWO_HOLDER_RULES))
        return NO_BLAME;
    const uint32_t reading = deciding_wall_reading(f), grant = step_of_last_grant(f);
    if (reading != 0)
        return (struct blame){.line = step_at(f->s, reading)->k->line};
    struct blame blame = blame_if_cured(f, GATE_SAFE_CLOCK, grant);
    if (blame.line == 0)
        blame = blame_if_cured(f, GATE_ONE_CLOCK, grant);
    if (blame.line == 0 && f->faults == KIND_BIT(FAULT_WALL_JUMP) && !f->has_sides) /* the server's own clock */
        blame = (struct blame){blame_step(f, grant).line, true, grant};
    return blame;
}

static uint32_t lead_with_lease(const struct run_facts *f, uint32_t which)
{
    return step_has_due(instr_of(f, &f->side[which])) ? f->side[which].step : 0;
}

struct blame blame_no_drift_margin(const struct run_facts *f)
{
    const bool needs_only_drift = f->faults != 0 && !(f->faults & ~WRONG_CLOCK_RATE);
    return needs_only_drift && has_two_leaders(f) ? blame_step(f, lead_with_lease(f, 0)) : NO_BLAME;
}

static bool reads_clock(const struct model_plan *p, const struct instr *k) { return step_has_expr_op(p, k, EX_CLOCK); }

/* What the thread had last put into a variable. It is TAG_NONE if that is not known. */
static struct value value_before(const struct run_facts *f, uint32_t step, struct var_ref variable)
{
    struct value value = {0};
    for (uint32_t i = step_at(f->s, step)->before; i != 0; i = step_at(f->s, i)->before) {
        const struct var_span set = step_sets(f->p, step_at(f->s, i)->k);
        if (span_has(set, variable) && step_value(f->s, step_at(f->s, i), variable.number - set.first, &value))
            break;
    }
    return value;
}

/* For a sum such as `boottime + ttl - margin`: by how much it exceeds the clock. The variables in `reading` hold an
 * earlier reading plus `added`. NS_NEVER: the expression is no such sum. */
static ns added_to_clock(const struct run_facts *f, uint32_t step, uint32_t expr, struct var_span reading, ns added)
{
    ns stack[EXPR_STACK] = {0};
    uint32_t n = 0;
    for (const struct expr_op *op = &f->p->exprs[expr]; op->code != EX_END; op++) {
        const struct var_ref variable = {op->arg, op->code == EX_SHARED};
        struct value value = {op->imm, op->tag};
        if (op->code == EX_ADD || op->code == EX_SUB) {
            n--;
            if (expr_calculate(op->code, stack[n - 1], stack[n], &stack[n - 1]) != 0)
                return NS_NEVER;
            continue;
        }
        if (op->code == EX_CLOCK)
            value = (struct value){0, TAG_NS};
        else if (op->code == EX_VAR || op->code == EX_SHARED)
            value = span_has(reading, variable) ? (struct value){added, TAG_NS} : value_before(f, step, variable);
        else if (op->code != EX_CONST)
            return NS_NEVER;
        if (value.tag != TAG_NS)
            return NS_NEVER;
        stack[n++] = value.v;
    }
    return stack[0];
}

/* How long after its reading of the clock the lease of a `lead until` ends. NS_NEVER: it is not known. */
static ns length_of_lease(const struct run_facts *f, uint32_t lead, uint32_t reading)
{
    const struct instr *let = step_at(f->s, reading)->k;
    const uint32_t due = instr_due_expr(step_at(f->s, lead)->k);
    if (reading == lead)
        return added_to_clock(f, lead, due, (struct var_span){0}, 0);
    const ns added = step_is(let, ASSIGNS) ? added_to_clock(f, reading, let->expr, (struct var_span){0}, 0) : NS_NEVER;
    return added == NS_NEVER ? NS_NEVER : added_to_clock(f, lead, due, step_sets(f->p, let), added);
}

/* When the thread had asked for the last answer that it got before this step. NS_NEVER: it got none, or has asked
 * again since. */
static ns time_of_request(const struct run_facts *f, uint32_t step)
{
    for (uint32_t i = step_at(f->s, step)->before; i != 0; i = step_at(f->s, i)->before) {
        const struct executed *earlier = step_at(f->s, i);
        if (earlier->k->op == OP_SEND)
            break;
        if (earlier->failed || earlier->caller != 0)
            continue;
        if (step_is(earlier->k, IS_REQUEST))
            return earlier->began;
        const uint32_t receipt = earlier->k->op == OP_RECEIVE ? receipt_of(f->s, i) : 0;
        const uint32_t request = receipt == 0 ? 0 : request_of(f, slice_sending_of(f->s, receipt));
        if (request != 0)
            return step_record(f->s, request)->at;
    }
    return NS_NEVER;
}

/* The reading of the clock from which a side counts its lease, if the lease had been over when counted from the
 * request instead. */
static uint32_t late_reading(const struct run_facts *f, uint32_t which)
{
    const uint32_t lead = lead_with_lease(f, which);
    const uint32_t reading = lead == 0 ? 0 : source_of_value(f, lead, reads_clock);
    if (reading == 0 || time_of_request(f, reading) == NS_NEVER)
        return 0;
    const ns until_conflict = step_record(f->s, f->side[1].record)->at - time_of_request(f, reading);
    return length_of_lease(f, lead, reading) <= until_conflict ? reading : 0;
}

struct blame blame_lease_from_reply(const struct run_facts *f)
{
    if (!has_two_leaders(f) || f->faults & (WRONG_WALL_CLOCK | WRONG_CLOCK_RATE))
        return NO_BLAME;
    const uint32_t reading = late_reading(f, 0);
    return blame_step(f, reading != 0 ? reading : late_reading(f, 1));
}

/* --- timeouts ---------------------------------------------------------------------------------------------------- */

static bool is_granted_something(const struct run_facts *f, uint32_t step)
{
    const struct instr *k = step_at(f->s, step)->k;
    const bool has_where = k->statement != NONE32 && f->p->statements[k->statement].where != NONE32;
    const bool is_conditional_write = step_is(k, WRITES_DATA) && (has_where || k->flags & WRITE_IF_UNCHANGED);
    return !step_at(f->s, step)->failed && (step_is(k, ASKS_FOR_GRANT) || is_conditional_write);
}

/* Whether the last thing that a node has learnt before this step is that another is silent: a `receive` or `ping` got
 * no answer, or a condition found that too much time has passed. Any thread of the node may have noticed it. */
static bool follows_silence(const struct run_facts *f, uint32_t step)
{
    for (uint32_t i = step - 1; i > 0; i--) {
        const struct executed *earlier = step_at(f->s, i);
        if (step_node(f->s, i) != step_node(f->s, step) || earlier->end > step_at(f->s, step)->first)
            continue;
        if (crash_between(f, step_node(f->s, step), earlier->end, step_at(f->s, step)->first) != 0 ||
            is_granted_something(f, i))
            return false;
        if (step_is(earlier->k, TESTS) && earlier->compared.n > 0)
            return true;
        if (got_no_answer(f, i) && (earlier->k->op == OP_RECEIVE || earlier->k->op == OP_PING))
            return true;
        if (earlier->k->op == OP_RECEIVE && earlier->client == step_at(f->s, step)->client)
            return false;
    }
    return false;
}

static uint32_t lead_after_silence(const struct run_facts *f)
{
    const struct side *late = &f->side[1];
    const bool has_consent = late->test != 0 || late->n_votes > 0;
    return !has_consent && lead_with_lease(f, 0) == 0 && follows_silence(f, late->step) ? late->step : 0;
}

/* The `promote` that made a second primary, if its thread had pinged in vain and has got no lock since. An old primary
 * that was truly down, and restarts in its old role, is another mistake. */
static uint32_t promotion_after_silence(const struct run_facts *f)
{
    if (f->p->n_replicas == 0 || two_primaries(f) == NULL)
        return 0;
    const struct failover failover = failover_of(f, two_primaries(f));
    if (failover.two.promotion == NULL || failover.two.restart != NULL)
        return 0;
    const uint32_t promotion = step_of_record(f, (uint32_t)(failover.two.promotion - failover.first) + 1);
    for (uint32_t i = promotion; i != 0 && !is_granted_something(f, i); i = step_at(f->s, i)->before)
        if (step_at(f->s, i)->k->op == OP_PING && got_no_answer(f, i))
            return promotion;
    return 0;
}

struct blame blame_timeout_takeover(const struct run_facts *f)
{
    return blame_step(f, has_two_leaders(f) ? lead_after_silence(f) : promotion_after_silence(f));
}

static uint32_t decision_after_timeout(const struct run_facts *f, uint32_t which)
{
    const struct side *side = &f->side[which];
    const uint32_t receive = receive_before(f->s, side->step);
    if (instr_of(f, side)->op != OP_DECIDE || side->test != 0 || receive == 0 || !got_no_answer(f, receive) ||
        node_of_side(f, side) == node_of_side(f, &f->side[1 - which]))
        return 0;
    for (uint32_t i = receive; i != 0; i = step_at(f->s, i)->before) {
        const uint32_t sent = step_at(f->s, i)->k->op == OP_SEND ? record_of_step(f, i, V_SENDS) : 0;
        const uint32_t request = sent == 0 ? 0 : request_of(f, sent);
        if (request != 0 && request_of(f, request) == 0) /* a coordinator only reacts to answers */
            return side->step;
    }
    return 0;
}

struct blame blame_decides_alone(const struct run_facts *f) { return blame_a_side(f, decision_after_timeout); }
