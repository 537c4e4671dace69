/* SPDX-License-Identifier: MIT
 *
 * classic_votes.c - finds the two nodes that lead at once or have decided differently, and the votes that each had.
 *
 * scenarios/src/analysis/quorum.h knows the messages that a node has counted. A side may also have counted answers to
 * `ping`, counted down, counted nobody but itself, or acted on a single answer, such as the grant of a lease server.
 */
#include "fuzz/explain/classic_part.h"

uint32_t request_of(const struct run_facts *f, uint32_t sent)
{
    const uint32_t request = step_of_record(f, sent) == 0 ? 0 : message_before(f->s, step_of_record(f, sent));
    return request != 0 && node_at(f->s, request) == step_record(f->s, sent)->object ? request : 0;
}

bool sends_same_values(const struct run_facts *f, uint32_t a, uint32_t b)
{
    const struct record *one = step_record(f->s, a), *other = step_record(f->s, b);
    const uint32_t n = f->p->sends[one->field[SENDS_SEND]].n;
    if (one->field[SENDS_KIND] != other->field[SENDS_KIND] || n != f->p->sends[other->field[SENDS_SEND]].n)
        return false;
    for (uint32_t i = 0; i < n; i++) {
        const struct value x = sent_value(one, i), y = sent_value(other, i);
        if (x.tag != y.tag || (x.tag != TAG_NONE && x.v != y.v))
            return false;
    }
    return true;
}

/* --- counting ---------------------------------------------------------------------------------------------------- */

static bool is_one(const struct expr_op *op) { return op->code == EX_CONST && op->tag == TAG_INT && op->imm == 1; }

/* `let seen[...] = ...`, `let n = n + 1` or `let n = n - 1`. */
static bool is_count(const struct model_plan *p, const struct instr *k)
{
    if (!step_is(k, ASSIGNS))
        return k->op == OP_SET_ENTRY;
    const struct expr_op *op = &p->exprs[k->expr];
    const bool reads_itself = (op->code == EX_VAR || op->code == EX_SHARED) && op->arg == step_sets(p, k).first;
    return reads_itself && is_one(op + 1) && (op[2].code == EX_ADD || op[2].code == EX_SUB) && op[3].code == EX_END;
}

uint32_t counting_step(const struct run_facts *f, uint32_t receive)
{
    uint32_t count = 0;
    for (uint32_t i = step_after(f, receive); i != 0 && !hears_from_peer(step_at(f->s, i)->k); i = step_after(f, i)) {
        const struct instr *k = step_at(f->s, i)->k;
        if (k->op == OP_LEAD || k->op == OP_DECIDE)
            return count != 0 ? count : i;
        if (is_count(f->p, k) && (count == 0 || step_at(f->s, count)->k->op == OP_SET_ENTRY))
            count = i; /* a set beside a counter only notes who has voted */
    }
    return count != 0 ? count : receive;
}

/* Whether some node has run this line after a silence, as it does to count missed heartbeats or rounds. */
static bool counts_silence(const struct run_facts *f, uint32_t line)
{
    for (uint32_t i = 1; i <= f->s->list.n; i++) {
        const uint32_t hearing = step_at(f->s, i)->k->line == line ? hearing_before(f->s, i) : NONE32;
        if (hearing != NONE32 && (hearing == 0 || step_at(f->s, hearing)->failed))
            return true;
    }
    return false;
}

/* A variable that this `if` reads, and in which its program counts answers. n is 0 if there is none. */
static struct var_span tested_count(const struct run_facts *f, uint32_t test)
{
    const struct ids program = program_code(f->p, step_at(f->s, test)->client);
    for (const struct instr *k = f->p->code + program.first; k < f->p->code + program.first + program.n; k++)
        if (is_count(f->p, k) && step_reads_variable(f->s, test, step_sets(f->p, k)) && !counts_silence(f, k->line))
            return step_sets(f->p, k);
    return (struct var_span){0};
}

static uint32_t test_of_count(const struct run_facts *f, uint32_t step)
{
    const uint32_t hearing = hearing_before(f->s, step);
    for (uint32_t i = step_at(f->s, step)->before; i > hearing; i = step_at(f->s, i)->before)
        if (step_is(step_at(f->s, i)->k, TESTS) && tested_count(f, i).n > 0)
            return i;
    return 0;
}

static void add_vote(const struct run_facts *f, struct side *side, uint32_t step)
{
    if (step == 0 || step_at(f->s, step)->failed || side->n_votes == QUORUM_MAX)
        return;
    const uint32_t ping = record_of_step(f, step, V_PINGS), receipt = ping != 0 ? 0 : receipt_of(f->s, step);
    const uint32_t sent = receipt == 0 ? 0 : slice_sending_of(f->s, receipt);
    if (ping != 0 || sent != 0)
        side->vote[side->n_votes++] = (struct vote){ping != 0 ? step_record(f->s, ping)->object : node_at(f->s, sent),
                                                    step, sent};
}

/* The answers that were counted since the count was last reset. A node's own vote follows no answer of its own. */
static void add_counted_votes(const struct run_facts *f, struct side *side)
{
    const struct var_span count = tested_count(f, side->test);
    for (uint32_t i = side->test; i != 0; i = step_at(f->s, i)->before) {
        const struct instr *k = step_at(f->s, i)->k;
        if (!span_has(step_sets(f->p, k), (struct var_ref){count.first, count.shared}))
            continue;
        if (!is_count(f->p, k))
            break;
        if (!counts_silence(f, k->line))
            add_vote(f, side, hearing_before(f->s, i));
    }
}

static struct side side_at(const struct run_facts *f, uint32_t record, uint32_t step)
{
    struct side side = {.record = record, .step = step, .test = test_of_count(f, step)};
    const uint32_t renewal = record_of_step(f, step, V_RENEWS_LEAD);
    const struct quorum counted = quorum_of(f->s, renewal != 0 ? renewal : record);
    for (uint32_t i = 0; i < counted.n; i++)
        add_vote(f, &side, step_of_record(f, counted.receipt[i]));
    if (counted.n > 0 && side.test == 0) /* `repeat 2: receive` has no `if` */
        side.test = side.vote[0].step;
    if (counted.n == 0 && side.test != 0)
        add_counted_votes(f, &side);
    if (side.test != 0)
        return side;
    const uint32_t message = message_before(f->s, step);
    if (message != 0 && request_of(f, message) != 0)
        add_vote(f, &side, receive_before(f->s, step));
    return side;
}

struct side side_of_step(const struct steps *s, uint32_t record, uint32_t step)
{
    return side_at(&(struct run_facts){.p = s->p, .s = s}, record, step);
}

/* --- the two sides ----------------------------------------------------------------------------------------------- */

/* A leader's lease is that of its last `lead` step. One without a lease rests on the votes with which it began. */
static struct side leader_at(const struct run_facts *f, uint32_t record, uint32_t until)
{
    uint32_t step = step_of_record(f, record);
    for (uint32_t i = step + 1; i <= f->s->list.n && step_at(f->s, i)->first < until; i++)
        if (step_at(f->s, i)->k->op == OP_LEAD && step_has_due(step_at(f->s, i)->k) &&
            step_node(f->s, i) == node_at(f->s, record) && record_of_step(f, i, V_RENEWS_LEAD) != 0)
            step = i;
    return side_at(f, record, step);
}

static uint32_t last_lead(const struct run_facts *f, uint32_t before, name_id other_than)
{
    for (uint32_t i = before; i > 0; i--)
        if (step_record(f->s, i)->verb == V_TAKES_LEAD && node_at(f->s, i) != other_than)
            return i;
    return 0;
}

static bool has_step(const struct run_facts *f, uint32_t record, uint16_t verb)
{
    return step_of_record(f, record) != 0 && step_record(f->s, record)->verb == verb;
}

void find_sides(struct run_facts *f)
{
    const struct violation *disagreement = violation_of(f, INV_AGREEMENT);
    const struct violation *same_term = violation_of(f, INV_ONE_LEADER_PER_TERM);
    const struct violation *v = disagreement != NULL ? disagreement : same_term;
    uint32_t early = 0, late = 0;
    if (v != NULL) {
        early = explain_conflict(f->x->run, v);
        late = v->record;
    } else if (f->broken & (RULE_BIT(INV_SINGLE_PRIMARY) | RULE_BIT(INV_SINGLE_HOLDER))) {
        late = last_lead(f, f->end, NONE16);
        early = late == 0 ? 0 : last_lead(f, late, node_at(f->s, late));
    }
    const uint16_t verb = disagreement != NULL ? V_DECIDES : V_TAKES_LEAD;
    f->has_sides = has_step(f, early, verb) && has_step(f, late, verb);
    if (!f->has_sides)
        return;
    f->side[0] = v != NULL ? side_at(f, early, step_of_record(f, early)) : leader_at(f, early, late);
    f->side[1] = side_at(f, late, step_of_record(f, late));
}
