/* SPDX-License-Identifier: MIT
 *
 * explain_gaps.c - adds the events without which the chosen lines of an explanation would not make sense.
 *
 * explain_links.c chooses the events that are nearest to the failure. That can leave a gap: w1 claims a job, and then
 * w2 claims the same job, but the reaper that put it back is too far away to be chosen. Four rules close such gaps:
 *
 *   1. A condition that is shown comes with the reads that gave it its values.
 *   2. A read, a conditional write or a claim that is shown comes with the writes that it saw.
 *   3. Each change of data in a loop is shown. It is only counted if it repeats one that is shown, as a heartbeat does,
 *      or if four changes by the same thread and line are shown already. The latest ones go first.
 *   4. A write that is refused only once after a fault is shown, because the program may go on as if it had succeeded.
 *
 * A write that rule 2 adds may have a condition itself, and so on back through all rounds of a loop. That chain ends
 * where it would show a line for the third time. Rule 3 counts the rest. Inside a protocol, which the user did not
 * write, the chain has one link, and repeats no line.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "model/tables/statement.h"

#define ADDED_MAX 96 /* events, of one explanation */
#define ALIKE_MAX 2
#define CHANGES_MAX 4
#define VARIABLES_MAX 32 /* that are traced back from one condition */

struct filling {
    struct explanation *x;
    const struct slice *slice;
    const struct steps *s;
    uint32_t room; /* how many more links may be shown */
};

static const struct executed *step_behind(const struct steps *s, uint32_t record)
{
    return s->step_of[record - 1] == 0 ? NULL : step_at(s, s->step_of[record - 1]);
}

/* The event that stands for the same statement: a `sets` is a part of the event before it. */
static uint32_t head_of(const struct steps *s, uint32_t record)
{
    return step_record(s, record)->verb == V_SETS ? slice_statement_of(s, record) : record;
}

/* Whether two records come from the same thread and instruction, with the same verb at the same table or store. */
static bool are_alike(const struct steps *s, uint32_t a, uint32_t b)
{
    const struct executed *one = step_behind(s, a), *other = step_behind(s, b);
    return one != NULL && other != NULL && one->k == other->k && one->client == other->client &&
           step_record(s, a)->verb == step_record(s, b)->verb && step_record(s, a)->actor == step_record(s, b)->actor;
}

static bool has_same_field(const struct steps *s, const struct record *a, const struct record *b, const char *name)
{
    const struct value one = record_field(s->p->sim, a, name), other = record_field(s->p->sim, b, name);
    return one.tag == other.tag && (one.tag == TAG_NS || one.tag == TAG_NONE || one.v == other.v);
}

/* Whether two statements that are alike put the same values in the same places. Times may differ. */
static bool repeats(const struct steps *s, uint32_t a, uint32_t b)
{
    for (uint32_t i = 0; a + i <= s->n_records && b + i <= s->n_records; i++) {
        const struct record *one = step_record(s, a + i), *other = step_record(s, b + i);
        if (i > 0 && (one->verb != V_SETS || other->verb != V_SETS))
            break;
        if (one->object != other->object || !has_same_field(s, one, other, "") ||
            !has_same_field(s, one, other, "key") || !has_same_field(s, one, other, "of"))
            return false;
    }
    return true;
}

struct shown {
    bool itself, repeated;
    uint32_t alike;
    struct chain_link *first; /* the first shown link that the record repeats, or else that is alike */
};

static struct shown shown_like(const struct filling *f, uint32_t record)
{
    struct shown shown = {0};
    for (struct chain_link *link = f->x->link; link < f->x->link + f->x->n_links; link++) {
        if (!link->told || link->record == 0)
            continue;
        shown.itself |= head_of(f->s, link->record) == record;
        if (!are_alike(f->s, head_of(f->s, link->record), record))
            continue;
        const bool is_repeat = repeats(f->s, head_of(f->s, link->record), record);
        if (shown.alike++ == 0 || (is_repeat && !shown.repeated))
            shown.first = link;
        shown.repeated |= is_repeat;
    }
    return shown;
}

/* Shows the record, and inserts a link for it if needed. Returns false if it was shown already, or there is no room. */
static bool show(struct filling *f, uint32_t record)
{
    if (record == 0 || f->room == 0 || shown_like(f, record).itself)
        return false;
    struct chain_link *at = f->x->link, *end = at + f->x->n_links;
    while (at < end && (at->position < record - 1 || (at->position == record - 1 && at->record < record)))
        at++;
    if (at == end || at->record != record) {
        memmove(at + 1, at, (size_t)(end - at) * sizeof *at);
        *at = (struct chain_link){.record = record,
                                  .step = f->s->step_of[record - 1],
                                  .position = record - 1,
                                  .stops = NONE16,
                                  .why = LINK_STATE};
        f->x->n_links++;
    }
    f->room--;
    at->told = true;
    return true;
}

/* --- the writes that were seen ------------------------------------------------------------------------------------ */

static void show_writes_seen(struct filling *f, uint32_t record)
{
    uint32_t queue[1 + ADDED_MAX] = {record}, source[SLICE_SOURCES];
    for (uint32_t next = 0, n = 1; next < n; next++)
        for (uint32_t i = 0, seen = slice_writes_seen(f->slice, queue[next], source); i < seen; i++) {
            const bool is_users = step_behind(f->s, queue[next])->k->origin == 0;
            const uint32_t alike_max = !is_users ? 1 : next > 0 ? ALIKE_MAX : UINT32_MAX;
            if ((is_users || next == 0) && shown_like(f, source[i]).alike < alike_max && show(f, source[i]))
                queue[n++] = source[i];
        }
}

/* The steps that a condition has its values from. The first is the condition itself. */
struct origins {
    const struct steps *s;
    uint32_t n, reader, step[VARIABLES_MAX];
};

static void note_variable(void *context, struct var_span read)
{
    struct origins *o = context;
    uint32_t i = read.shared ? assignment_before(o->s, o->reader, read) : step_at(o->s, o->reader)->before;
    while (!read.shared && i != 0 &&
           !span_has(step_sets(o->s->p, step_at(o->s, i)->k), (struct var_ref){read.first, false}))
        i = step_at(o->s, i)->before;
    for (uint32_t k = 0; k < o->n; k++)
        i = o->step[k] == i ? 0 : i;
    if (i != 0 && o->n < VARIABLES_MAX)
        o->step[o->n++] = i;
}

static uint32_t answer_to(const struct filling *f, uint32_t step)
{
    uint32_t answer = 0;
    for (uint32_t i = step_at(f->s, step)->first; i < step_at(f->s, step)->end && i < f->slice->end; i++)
        if (f->s->step_of[i] == step && (f->s->record[i].verb == V_ANSWERS || f->s->record[i].verb == V_REFUSES))
            answer = i + 1;
    return answer;
}

static void show_reads_behind(struct filling *f, uint32_t condition)
{
    struct origins o = {.s = f->s, .n = 1, .step = {condition}};
    for (uint32_t next = 0; next < o.n; next++) {
        const struct instr *k = step_at(f->s, o.reader = o.step[next])->k;
        if (next == 0 || step_is(k, COMPUTES))
            step_reads(f->s->p, k, note_variable, &o);
        else if (step_is(k, READS_DATA) && k->origin == 0 && show(f, answer_to(f, o.reader)))
            show_writes_seen(f, answer_to(f, o.reader));
    }
}

/* --- the rounds of loops ------------------------------------------------------------------------------------------ */

/* What a lock or a queue writes for its own needs is not the user's data. */
static bool changes_data(const struct steps *s, uint32_t record)
{
    const struct executed *step = step_behind(s, record);
    switch (step == NULL ? VERBS : step_record(s, record)->verb) {
    case V_EFFECTS:
    case V_FINISHES:
    case V_RETURNS:
    case V_DEAD_LETTERS: return true;
    case V_COMMITS:
    case V_REMOVES:
    case V_ADDS:
    case V_ERASES:
    case V_SETS: return step->k->origin == 0 && step->caller == 0;
    default: return false;
    }
}

void explain_note_changes(struct explanation *x)
{
    bool *changes = x->changes_data = arena_alloc(&x->arena, (x->steps.list.n + 1) * sizeof *changes);
    for (uint32_t i = 1; changes != NULL && i <= x->steps.n_records; i++)
        changes[x->steps.step_of[i - 1]] |= changes_data(&x->steps, i);
}

/* The last statement among the first n records by which a loop changed data; 0: there is none. */
static uint32_t last_change_by_loop(const struct steps *s, uint32_t n)
{
    while (n > 0 && !(changes_data(s, n) && loop_around(s->p, (uint32_t)(step_behind(s, n)->k - s->p->code)) != NONE32))
        n--;
    return n > 0 ? head_of(s, n) : 0;
}

static void show_changes_of_loops(struct filling *f, uint32_t end)
{
    for (uint32_t i = last_change_by_loop(f->s, end); i != 0; i = last_change_by_loop(f->s, i - 1)) {
        const struct shown shown = shown_like(f, i);
        if (!shown.repeated && shown.alike < CHANGES_MAX && show(f, i))
            show_writes_seen(f, i);
    }
    for (uint32_t i = last_change_by_loop(f->s, end); i != 0; i = last_change_by_loop(f->s, i - 1)) {
        const struct shown shown = shown_like(f, i);
        if (shown.itself || shown.first == NULL)
            continue;
        if (shown.first->unshown.n++ == 0)
            shown.first->unshown.to = step_record(f->s, i)->at;
        shown.first->unshown.from = step_record(f->s, i)->at;
    }
}

/* --- refusals ----------------------------------------------------------------------------------------------------- */

/* A line that refuses a thread again and again is an idle poll. */
bool explain_is_unusual_refusal(const struct explanation *x, uint32_t record)
{
    const struct steps *s = &x->steps;
    const struct record *r = step_record(s, record);
    const struct executed *step = step_behind(s, record);
    if (step == NULL || !step->failed || step->k->origin != 0 || step_is(step->k, ASKS_FOR_GRANT) || x->n_faults == 0 ||
        !x->fault->came || r->at < x->fault->at ||
        !(r->verb == V_REQUIRES || (r->verb == V_REFUSES && step_is(step->k, CHANGES_DATA))))
        return false;
    if (step->k->statement != NONE32 && statement_claims(s->p, step->k)) /* whoever comes second is refused */
        return false;
    for (const struct executed *other = s->list.row; other < LIST_END(&s->list); other++)
        if (other != step && other->k == step->k && other->client == step->client && other->failed)
            return false;
    return true;
}

void explain_close_gaps(struct chain *k)
{
    struct explanation *x = k->x;
    struct filling f = {x, &k->slice, &x->steps, ADDED_MAX};
    const struct chain_link *chosen = x->link, *end = chosen + x->n_links;
    struct chain_link *links = arena_alloc(&x->arena, (x->n_links + ADDED_MAX) * sizeof *links);
    uint32_t last = 0;
    if (links == NULL || x->n_links == 0)
        return;
    x->link = memcpy(links, chosen, x->n_links * sizeof *links);
    for (const struct chain_link *link = chosen; link < end; link++) {
        if (!link->told)
            continue;
        last = link->position < k->slice.end ? link->position : k->slice.end;
        if (link->step != 0 && step_is(step_at(f.s, link->step)->k, TESTS))
            show_reads_behind(&f, link->step);
        if (link->record != 0)
            show_writes_seen(&f, head_of(f.s, link->record));
    }
    for (uint32_t i = 1; i <= last; i++)
        if (step_record(f.s, i)->verb == V_REFUSES && explain_is_unusual_refusal(x, i) && show(&f, i))
            show_writes_seen(&f, i);
    show_changes_of_loops(&f, last);
}
