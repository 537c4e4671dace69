/* SPDX-License-Identifier: MIT
 *
 * quorum.c - see quorum.h.
 */
#include "scenarios/src/analysis/quorum.h"

#include "scenarios/src/analysis/slice.h"

#define EVENTS_ASKED_MAX 200 /* by quorum_before(); each may read the whole trace */

name_id node_of_client(const struct model_plan *p, uint16_t client)
{
    return client == NONE16 ? NONE16 : p->sim->processes[process_of_client(p, client)].name;
}

name_id record_node(const struct model_plan *p, const struct record *r)
{
    return node_of_client(p, record_thread(p, r));
}

name_id step_node(const struct steps *s, uint32_t step) { return node_of_client(s->p, step_at(s, step)->client); }

struct reading {
    struct var_ref wanted;
    bool found;
};

static void note_read(void *context, struct var_span read)
{
    struct reading *reading = context;
    reading->found |= span_has(read, reading->wanted);
}

bool step_reads_variable(const struct steps *s, uint32_t step, struct var_span variable)
{
    struct reading reading = {{variable.first, variable.shared}, false};
    step_reads(s->p, step_at(s, step)->k, note_read, &reading);
    return reading.found;
}

uint32_t hearing_before(const struct steps *s, uint32_t step)
{
    uint32_t i = step_at(s, step)->before;
    while (i != 0 && !hears_from_peer(step_at(s, i)->k))
        i = step_at(s, i)->before;
    return i;
}

uint32_t receive_before(const struct steps *s, uint32_t step)
{
    uint32_t i = step == 0 ? 0 : step_at(s, step)->before;
    while (i != 0 && step_at(s, i)->k->op != OP_RECEIVE)
        i = step_at(s, i)->before;
    return i;
}

uint32_t receipt_of(const struct steps *s, uint32_t receive)
{
    if (receive == 0)
        return 0;
    for (uint32_t i = step_at(s, receive)->first; i < step_at(s, receive)->end && i < s->n_records; i++)
        if (s->step_of[i] == receive && s->record[i].verb == V_RECEIVED)
            return i + 1;
    return 0;
}

/* --- counting -------------------------------------------------------------------------------------------- */

/* Whether the step counts the message just received: `let seen[m.from] = ...`, or `let n = n + 1` in postfix code. */
static bool counts(const struct steps *s, uint32_t step)
{
    const struct instr *k = step_at(s, step)->k;
    uint32_t receive = receive_before(s, step);
    if (receive == 0 || step_at(s, receive)->failed)
        return false;
    if (k->op == OP_SET_ENTRY) {
        const struct expr_op *index = &s->p->exprs[k->name_expr];
        return index->code == EX_VAR && index->arg == step_at(s, receive)->k->var + MESSAGE_FROM;
    }
    if (!step_is(k, ASSIGNS) || !step_reads_variable(s, step, step_sets(s->p, k)))
        return false;
    const struct expr_op *op = &s->p->exprs[k->expr];
    return op[1].code == EX_CONST && op[1].imm == 1 && op[2].code == EX_ADD && op[3].code == EX_END;
}

/* Whether an `if` between these two steps looks at the count, and nothing else sets it. */
static bool is_tested(const struct steps *s, uint32_t counting, uint32_t step)
{
    const struct var_span count = step_sets(s->p, step_at(s, counting)->k);
    const uint32_t receive = receive_before(s, step);
    bool tested = false;
    for (uint32_t i = step; i > counting; i = step_at(s, i)->before) {
        if (span_has(step_sets(s->p, step_at(s, i)->k), (struct var_ref){count.first, count.shared}))
            return false;
        tested |= i > receive && step_is_if(step_at(s, i)->k) && step_reads_variable(s, i, count);
    }
    return tested;
}

/* The step that counted the last message before this one; 0: none. A node may collect answers until a timeout. */
static uint32_t last_count(const struct steps *s, uint32_t step)
{
    uint32_t receive = receive_before(s, step);
    if (receive != 0 && step_at(s, receive)->failed)
        receive = receive_before(s, receive);
    for (uint32_t i = step; receive != 0 && i > receive; i = step_at(s, i)->before)
        if (counts(s, i) && is_tested(s, i, step))
            return i;
    return 0;
}

/* What an indexed variable has for the sender of a message, after this step. */
static struct value entry_of_sender(const struct steps *s, uint32_t step, uint32_t receipt)
{
    struct value index, entry = {0};
    for (uint32_t i = 0; i < s->p->entries && step_value(s, step_at(s, step), s->p->entries + i, &index); i++)
        if ((index.tag == TAG_NAME || index.tag == TAG_TEXT) &&
            index.v == step_record(s, receipt)->field[RECEIVED_FROM])
            (void)step_value(s, step_at(s, step), i, &entry);
    return entry;
}

/* Whether a receipt belongs to the quorum. An indexed variable has one entry for each sender, and an entry below the
 * newest is left from an earlier round. */
static bool still_counts(const struct steps *s, const struct quorum *q, uint32_t last, uint32_t receipt)
{
    if (q->n == 0 || !step_sets_entries(step_at(s, last)->k))
        return true;
    for (uint32_t i = 0; i < q->n; i++)
        if (step_record(s, q->receipt[i])->field[RECEIVED_FROM] == step_record(s, receipt)->field[RECEIVED_FROM])
            return false;
    const struct value entry = entry_of_sender(s, last, receipt), newest = entry_of_sender(s, last, q->receipt[0]);
    return entry.tag == newest.tag && (entry.v == newest.v || (entry.tag == TAG_INT && entry.v > newest.v));
}

/* This and counted_by_loop() fill in only the receipts, newest first. A quorum that does not fit is returned empty. */
static struct quorum counted_in_variable(const struct steps *s, uint32_t last)
{
    struct quorum q = {0};
    const struct var_span count = step_sets(s->p, step_at(s, last)->k);
    for (uint32_t i = last; i != 0; i = step_at(s, i)->before) {
        const struct instr *k = step_at(s, i)->k;
        if (!span_has(step_sets(s->p, k), (struct var_ref){count.first, count.shared}))
            continue;
        if (!counts(s, i) && k->op != OP_SET_ENTRY)
            break;
        const uint32_t receipt = counts(s, i) ? receipt_of(s, receive_before(s, i)) : 0;
        if (receipt == 0 || !still_counts(s, &q, last, receipt))
            continue;
        if (q.n == QUORUM_MAX)
            return (struct quorum){0};
        q.receipt[q.n++] = receipt;
    }
    return q;
}

static struct quorum counted_by_loop(const struct steps *s, uint32_t step)
{
    struct quorum q = {0};
    const uint32_t last = receive_before(s, step);
    if (last == 0)
        return q;
    const struct instr *receive = step_at(s, last)->k;
    for (uint32_t i = last; i != 0 && q.n < QUORUM_MAX; i = step_at(s, i)->before) {
        const struct instr *k = step_at(s, i)->k;
        if (k->op == OP_LOOP_INIT && k < receive && receive < &s->p->code[k[1].jump])
            return step_at(s, step)->k >= &s->p->code[k[1].jump] ? q : (struct quorum){0};
        if (k->op == OP_RECEIVE && (k != receive || receipt_of(s, i) == 0))
            break;
        if (k->op == OP_RECEIVE)
            q.receipt[q.n++] = receipt_of(s, i);
    }
    return (struct quorum){0};
}

struct quorum quorum_of(const struct steps *s, uint32_t record)
{
    const uint32_t step = record == 0 ? 0 : s->step_of[record - 1], last = last_count(s, step);
    const struct quorum newest_first = last != 0 ? counted_in_variable(s, last) : counted_by_loop(s, step);
    struct quorum q = {.record = record};
    for (; q.n < newest_first.n; q.n++) {
        q.receipt[q.n] = newest_first.receipt[newest_first.n - 1 - q.n];
        q.sent[q.n] = slice_sending_of(s, q.receipt[q.n]);
        if (q.sent[q.n] == 0)
            return (struct quorum){0};
    }
    return q.n > 0 ? q : (struct quorum){0};
}

struct quorum quorum_before(const struct steps *s, uint32_t record, const struct quorum *other_than)
{
    const name_id node = record_node(s->p, step_record(s, record));
    for (uint32_t i = record - 1, asked = 0; i > 0 && asked < EVENTS_ASKED_MAX; i--) {
        const struct record *r = step_record(s, i);
        if (r->verb == V_CRASHES && r->actor == node)
            break;
        if (!record_is_outward(r) || r->actor != step_record(s, record)->actor)
            continue;
        asked++;
        const struct quorum q = quorum_of(s, i);
        if (q.n > 0 && (other_than->n == 0 || step_record(s, q.sent[0])->field[SENDS_KIND] !=
                                                  step_record(s, other_than->sent[0])->field[SENDS_KIND]))
            return q;
    }
    return (struct quorum){0};
}
