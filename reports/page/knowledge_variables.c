/* SPDX-License-Identifier: MIT
 *
 * knowledge_variables.c - reconstructs the values of each node's variables over time, as the rows of knowledge.h.
 *
 *  1. find_told() collects the "told" variables: those with an assignment in the failure's slice.
 *  2. follow() goes through the recorded steps and events in order, with a "track" for each variable of each node. A
 *     track holds a value as the number of the step that assigned it. `save` copies `now` to `disk`, a crash copies it
 *     back, and `decide` marks an entry of a log.
 *  3. choose() picks the tracks that fit: told `my.` variables, then other `my.` variables, then told local variables.
 *
 * A `shared` variable is a `my.` variable, which belongs to the node rather than to one thread. The values of an
 * indexed variable are its "entries", shown as in "[1]=a [2]=b". The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/page/knowledge.h"

#include "fuzz/explain/explain.h"
#include "reports/text/template.h"
#include "reports/verdict/outcome.h"

#include <stdlib.h>
#include <string.h>

enum { MY_ROWS = 4, OTHER_ROWS = 3 }; /* a `my.` or other variable is added only to a lane with fewer rows */
enum { CHANGES_MAX = 200 };           /* a variable that changes more often gets no row */

/* One variable of one node. Steps count from 1, and 0 is none. */
struct track {
    struct known_row row;
    struct var_span variable;
    uint16_t client;           /* the thread that set it first */
    uint32_t start, now, disk; /* the assignments that gave it its value at time 0, in memory, and on disk */
    uint32_t earlier;          /* `now`, as it was before the instant of the latest assignment */
    LIST(int64_t) overwritten; /* the indexes at which it has replaced a decided entry */
    const char *note;          /* "n1 overwrote 5", for the latest of these */
    bool changes, told, shown;
};

struct decided_entry {
    const char *variable;
    struct value index, value;
    name_id node;
};

struct tracker {
    struct knowledge *k;
    const struct timeline *t;
    const struct steps *s;
    const struct explanation *x;
    const char **names; /* a cache of assigned_name(), by instruction; NULL: not yet computed */
    LIST(const char *) told;
    LIST(struct track) tracks;
    LIST(struct decided_entry) decided;
    LIST(struct value) coloured; /* the values in logs, as they first appear */
};

const char *assigned_name(const struct compiled *c, const struct instr *k, struct arena *arena)
{
    const char *text = compiled_step_text(c, k, arena);
    if (text == NULL || strncmp(text, "let ", strlen("let ")) != 0)
        return "";
    text += strlen("let ");
    return arena_text(arena, text, strcspn(text, " [="));
}

/* "": the step has assigned nothing that a row could show. */
static const char *name_of(struct tracker *w, const struct executed *step)
{
    const struct instr *k = step->k;
    if (step->values == NONE32 || k->origin != 0 || !(k->op == OP_LET || step_sets(w->s->p, k).shared))
        return "";
    const char **name = &w->names[k - w->s->p->code];
    if (*name == NULL)
        *name = assigned_name(w->t->h.run->c, k, &w->k->arena);
    return *name;
}

/* --- which variables --------------------------------------------------------------------------------------- */

/* Whether the thread reads the value of this assignment after a later `receive`. */
static bool is_kept(const struct steps *s, uint32_t assignment)
{
    const struct executed *first = step_at(s, assignment);
    const struct var_span v = step_sets(s->p, first->k);
    bool received = false;
    for (uint32_t i = assignment + 1; i <= s->list.n; i++) {
        const struct executed *step = step_at(s, i);
        if (step->client != first->client)
            continue;
        if (received && step_reads_variable(s, i, v))
            return true;
        if (step->before == 0 || span_has(step_sets(s->p, step->k), (struct var_ref){v.first, false}))
            return false;
        received |= step->k->op == OP_RECEIVE;
    }
    return false;
}

static void find_told(struct tracker *w)
{
    for (uint32_t i = 0; w->x != NULL && i < w->x->n_links; i++) {
        const struct chain_link *link = &w->x->link[i];
        if (link->record != 0 || *name_of(w, step_at(w->s, link->step)) == '\0')
            continue;
        const struct executed *step = step_at(w->s, link->step);
        if (step->k->op != OP_LET || is_kept(w->s, link->step))
            *LIST_ADD(&w->k->arena, &w->told) = name_of(w, step);
    }
}

static bool is_told(const struct tracker *w, const char *name)
{
    for (uint32_t i = 0; i < w->told.n; i++)
        if (strcmp(w->told.row[i], name) == 0)
            return true;
    return false;
}

static uint16_t lane_of(const struct tracker *w, uint16_t client)
{
    return history_name(&w->t->h, node_of_client(w->s->p, client))->lane;
}

/* NULL: the step's variable has no row. */
static struct track *track_of(struct tracker *w, const struct executed *step)
{
    const char *name = name_of(w, step);
    const struct var_span v = step_sets(w->s->p, step->k);
    if (*name == '\0' || !(v.shared || is_told(w, name)))
        return NULL;
    const uint16_t lane = lane_of(w, step->client);
    for (struct track *one = w->tracks.row; one < LIST_END(&w->tracks); one++)
        if (one->row.lane == lane && one->variable.shared == v.shared && one->variable.first == v.first &&
            (v.shared || one->client == step->client))
            return one;
    struct track *added = LIST_ADD(&w->k->arena, &w->tracks);
    *added = (struct track){.variable = v, .client = step->client, .told = is_told(w, name)};
    added->row = (struct known_row){.name = name + (strncmp(name, "my.", 3) == 0 ? 3 : 0), .lane = lane};
    return added;
}

/* --- their values ------------------------------------------------------------------------------------------ */

static bool is_same(struct value a, struct value b) { return a.tag == b.tag && a.v == b.v; }

/* The i-th entry after an assignment. False: there are no more. */
static bool entry_of(const struct steps *s, uint32_t assignment, uint32_t i, struct value *index, struct value *value)
{
    return assignment != 0 && i < s->p->entries && step_value(s, step_at(s, assignment), i, value) &&
           value->tag != TAG_NONE && step_value(s, step_at(s, assignment), s->p->entries + i, index);
}

static struct value entry_at(const struct steps *s, uint32_t assignment, struct value index)
{
    struct value at, held;
    for (uint32_t i = 0; entry_of(s, assignment, i, &at, &held); i++)
        if (is_same(at, index))
            return held;
    return (struct value){.tag = TAG_NONE};
}

/* An entry that still has its value of time 0 is left out, unless it is a numbered entry of a log. */
static bool is_only_initial(const struct steps *s, const struct track *one, struct value index, struct value value)
{
    return (index.tag != TAG_INT || index.v < 1) && is_same(entry_at(s, one->start, index), value);
}

static const char *value_words(struct tracker *w, const struct track *one, uint32_t assignment, bool brief)
{
    const struct steps *s = w->s;
    struct text t = {0};
    struct value index, value;
    if (assignment == 0)
        return "";
    if (!step_sets_entries(step_at(s, assignment)->k)) {
        if (step_value(s, step_at(s, assignment), 0, &value))
            SAY(&t, "[{}]", s->p->sim, value);
        return text_to_arena(&t, &w->k->arena);
    }
    for (uint32_t i = 0; entry_of(s, assignment, i, &index, &value); i++) {
        if (is_only_initial(s, one, index, value))
            continue;
        if (brief)
            SAY(&t, "[?,]{}", s->p->sim, t.n > 0, value);
        else
            SAY(&t, "[? ]\\[{}\\]={}", s->p->sim, t.n > 0, index, value);
    }
    return text_to_arena(&t, &w->k->arena);
}

/* --- logs -------------------------------------------------------------------------------------------------- */

static bool is_log(const struct steps *s, uint32_t assignment)
{
    struct value index, value;
    if (assignment == 0 || !step_sets_entries(step_at(s, assignment)->k))
        return false;
    for (uint32_t i = 0; entry_of(s, assignment, i, &index, &value); i++)
        if (index.tag != TAG_INT)
            return false;
    return true;
}

/* NULL: no node has decided this entry so far. */
static const struct decided_entry *decision_of(const struct tracker *w, const struct track *one, struct value index,
                                               struct value value)
{
    for (const struct decided_entry *d = w->decided.row; d < LIST_END(&w->decided); d++)
        if (is_same(d->index, index) && is_same(d->value, value) && strcmp(d->variable, one->row.name) == 0)
            return d;
    return NULL;
}

static uint32_t colour_of(struct tracker *w, struct value value)
{
    uint32_t i = 0;
    while (i < w->coloured.n && !is_same(w->coloured.row[i], value))
        i++;
    if (i == w->coloured.n)
        *LIST_ADD(&w->k->arena, &w->coloured) = value;
    return i % ENTRY_COLOURS;
}

static int entry_order(const void *left, const void *right)
{
    const struct known_entry *a = left, *b = right;
    return (a->index > b->index) - (a->index < b->index);
}

static void add_entries(struct tracker *w, const struct track *one, struct known *v)
{
    const uint32_t earlier = step_at(w->s, one->now)->ended == v->from ? one->earlier : 0;
    struct value index, value;
    for (uint32_t i = 0; entry_of(w->s, one->now, i, &index, &value); i++) {
        if (is_only_initial(w->s, one, index, value))
            continue;
        const struct value was = entry_at(w->s, earlier, index);
        struct known_entry e = {.index = index.v, .value = value, .colour = colour_of(w, value)};
        e.decided = decision_of(w, one, index, value) != NULL;
        e.replaces = was.tag != TAG_NONE && !is_same(was, value);
        for (uint32_t k = 0; k < one->overwritten.n; k++)
            e.overwrites |= one->overwritten.row[k] == index.v;
        if (e.overwrites)
            v->note = one->note;
        *LIST_ADD(&w->k->arena, &v->entries) = e;
    }
    if (v->entries.n > 0)
        qsort(v->entries.row, v->entries.n, sizeof *v->entries.row, entry_order);
    for (struct known_entry *e = v->entries.row; e < LIST_END(&v->entries); e++) {
        const int64_t expected = e == v->entries.row ? 1 : e[-1].index + 1;
        struct text words = PHRASE("[?\\[{}\\]=]{}", w->s->p->sim, e->index != expected, e->index, e->value);
        e->words = text_to_arena(&words, &w->k->arena);
    }
}

/* The record of the message from which this assignment takes its value; 0: it reads none. */
static uint32_t receipt_read_by(const struct steps *s, uint32_t assignment)
{
    const uint32_t receive = receive_before(s, assignment), expr = step_at(s, assignment)->k->expr;
    if (receive == 0 || expr == NONE32)
        return 0;
    const struct var_span message = step_sets(s->p, step_at(s, receive)->k);
    for (const struct expr_op *op = &s->p->exprs[expr]; op->code != EX_END; op++)
        if (op->code == EX_VAR && op->arg >= message.first && op->arg < message.first + message.n)
            return receipt_of(s, receive);
    return 0;
}

/* Records each decided entry that the latest assignment replaced. The writer is the sender of the new value, or else
 * the node itself. */
static void find_overwrites(struct tracker *w, struct track *one)
{
    const struct steps *s = w->s;
    struct value index, was;
    for (uint32_t i = 0; entry_of(s, one->earlier, i, &index, &was); i++) {
        const struct value now = entry_at(s, one->now, index);
        const struct decided_entry *d = decision_of(w, one, index, was);
        if (d == NULL || now.tag == TAG_NONE || is_same(now, was))
            continue;
        const uint32_t receipt = receipt_read_by(s, one->now);
        const name_id node = node_of_client(s->p, one->client);
        *LIST_ADD(&w->k->arena, &one->overwritten) = index.v;
        const name_id writer = receipt == 0 ? node : field_name(step_record(s, receipt), RECEIVED_FROM);
        struct text note = PHRASE("{:name} overwrote {}", s->p->sim, writer, was);
        one->note = text_to_arena(&note, &w->k->arena);
        if (w->k->overwrite != NULL)
            continue;
        struct text words = PHRASE("{:name} decided {}\\[{}\\] = {}. ", s->p->sim, d->node, d->variable, index, was);
        SAY(&words, "Then {:name} overwrote it with {} at {:name}.", s->p->sim, writer, now, node);
        w->k->overwrite = text_to_arena(&words, &w->k->arena);
    }
}

/* The index of the entry that a decision took from this log: the one that it names, or the only one with its value. */
static struct value decided_index(const struct steps *s, const struct track *one, const struct record *r)
{
    struct value index, value, found = {.tag = TAG_NONE};
    uint32_t n = 0;
    for (uint32_t i = 0; entry_of(s, one->now, i, &index, &value); i++) {
        if (!is_same(value, field_value(r, DECIDES_VALUE)))
            continue;
        if (is_same(index, field_value(r, DECIDES_INDEX)))
            return index;
        found = n++ == 0 ? index : (struct value){.tag = TAG_NONE};
    }
    return found;
}

/* --- following the run ------------------------------------------------------------------------------------- */

static const char *replaced_words(struct tracker *w, const struct track *one)
{
    struct text t = {0};
    struct value index, was;
    for (uint32_t i = 0; one->earlier != one->start && entry_of(w->s, one->earlier, i, &index, &was); i++) {
        const struct value now = entry_at(w->s, one->now, index);
        if (now.tag != TAG_NONE && !is_same(now, was))
            SAY(&t, "[? ]\\[{}\\]={}", w->s->p->sim, t.n > 0, index, was);
    }
    return text_to_arena(&t, &w->k->arena);
}

static struct known value_now(struct tracker *w, const struct track *one, ns at)
{
    struct known v = {.from = at,
                      .to = w->t->h.run->end_ns,
                      .words = value_words(w, one, one->now, false),
                      .brief = value_words(w, one, one->now, true)};
    if (is_log(w->s, one->now))
        add_entries(w, one, &v);
    return v;
}

static void assign(struct tracker *w, uint32_t number)
{
    const struct executed *step = step_at(w->s, number);
    struct track *one = track_of(w, step);
    if (one == NULL || one->row.values.n > CHANGES_MAX)
        return;
    if (one->now == 0 || step_at(w->s, one->now)->ended < step->ended)
        one->earlier = one->now;
    one->now = number;
    if (step->ended == 0 && one->start == 0)
        one->start = number;
    if (is_log(w->s, number))
        find_overwrites(w, one);
    struct known value = value_now(w, one, step->ended);
    if (step_sets_entries(step->k))
        value.replaced = replaced_words(w, one);
    one->changes = one->changes || strcmp(value.words, value_words(w, one, one->start, false)) != 0;
    known_add(&w->k->arena, &one->row, value);
}

static void save(struct tracker *w, uint32_t number)
{
    const uint16_t lane = lane_of(w, step_at(w->s, number)->client);
    for (struct track *one = w->tracks.row; one < LIST_END(&w->tracks); one++)
        if (one->row.lane == lane && one->variable.shared && slice_step_saves(w->s, number, one->variable.first))
            one->disk = one->now;
}

/* Finds the log entry that this `decides` event read, and marks it from now on in every node's log that has it. */
static void decide(struct tracker *w, uint32_t record)
{
    const struct record *r = step_record(w->s, record);
    const uint32_t step = w->s->step_of[record - 1], before = w->decided.n;
    for (const struct track *one = w->tracks.row; step != 0 && one < LIST_END(&w->tracks); one++) {
        if (one->row.lane != history_lane(&w->t->h, r) || !is_log(w->s, one->now) ||
            !step_reads_variable(w->s, step, one->variable))
            continue;
        const struct decided_entry d = {one->row.name, decided_index(w->s, one, r), field_value(r, DECIDES_VALUE),
                                        r->actor};
        if (d.index.tag != TAG_NONE && decision_of(w, one, d.index, d.value) == NULL)
            *LIST_ADD(&w->k->arena, &w->decided) = d;
    }
    for (struct track *one = w->tracks.row; w->decided.n > before && one < LIST_END(&w->tracks); one++)
        if (is_log(w->s, one->now))
            known_add(&w->k->arena, &one->row, value_now(w, one, r->at));
}

/* Whether the failure depends on the crash `record` having lost this assignment. Without an explanation, any loss in
 * a failing run counts. */
static bool depends_on_loss(const struct tracker *w, uint32_t assignment, uint32_t record)
{
    if (w->x == NULL)
        return outcome_verdict(w->t->h.run) == VERDICT_VIOLATES;
    for (uint32_t i = 0; i < w->x->n_links; i++)
        if (w->x->link[i].step == assignment && w->x->link[i].crash == record)
            return true;
    return false;
}

static void crash(struct tracker *w, uint32_t record)
{
    const struct record *r = step_record(w->s, record);
    for (struct track *one = w->tracks.row; one < LIST_END(&w->tracks); one++) {
        const uint32_t held = one->now;
        if (node_of_client(w->s->p, one->client) != r->actor)
            continue;
        if (slice_crash_takes_disk(w->s, r))
            one->disk = 0;
        one->now = one->disk;
        struct known value = value_now(w, one, r->at);
        const char *was = value_words(w, one, held, false);
        value.decisive = w->x != NULL && w->x->decisive.kind == DECISIVE_LOST && w->x->decisive.crash == record &&
                         w->x->decisive.assignment == held;
        if (*was != '\0' && strcmp(was, value.words) != 0 && (value.decisive || depends_on_loss(w, held, record))) {
            value.lost = was;
            value.is_deployed = record_ends_deployment(r);
            value.entries.n = 0; /* the words of the loss take the place of the boxes */
        }
        known_add(&w->k->arena, &one->row, value);
    }
}

static void follow(struct tracker *w)
{
    const struct steps *s = w->s;
    for (uint32_t record = 1, step = 1; record <= s->n_records + 1; record++) {
        for (; step <= s->list.n && step_at(s, step)->first < record; step++) {
            if (step_at(s, step)->k->op == OP_SAVE)
                save(w, step);
            else
                assign(w, step);
        }
        if (record <= s->n_records && step_record(s, record)->verb == V_CRASHES)
            crash(w, record);
        if (record <= s->n_records && step_record(s, record)->verb == V_DECIDES)
            decide(w, record);
    }
}

/* --- the rows ---------------------------------------------------------------------------------------------- */

static int track_order(const void *left, const void *right)
{
    const struct track *a = left, *b = right;
    if (a->variable.shared != b->variable.shared)
        return b->variable.shared - a->variable.shared;
    if (a->variable.first != b->variable.first)
        return a->variable.first < b->variable.first ? -1 : 1;
    return a->client - b->client;
}

static void choose(struct tracker *w, uint8_t *rows, bool shared, bool told)
{
    for (struct track *one = w->tracks.row; one < LIST_END(&w->tracks); one++) {
        if (one->variable.shared != shared || one->told != told || one->row.lane == NONE16 || !one->changes ||
            one->row.values.n > CHANGES_MAX || rows[one->row.lane] >= (shared ? MY_ROWS : OTHER_ROWS))
            continue;
        one->shown = true;
        rows[one->row.lane]++;
    }
}

void knowledge_variables(struct knowledge *k, const struct timeline *t, const struct steps *s,
                         const struct explanation *x)
{
    struct tracker w = {.k = k, .t = t, .s = s, .x = x};
    uint8_t *rows = arena_alloc(&k->arena, t->h.n_lanes + 1);
    w.names = (const char **)arena_alloc(&k->arena, (s->p->n_code + 1) * sizeof *w.names);
    if (k->arena.failed)
        return;
    find_told(&w);
    follow(&w);
    if (w.tracks.n > 0)
        qsort(w.tracks.row, w.tracks.n, sizeof *w.tracks.row, track_order);
    choose(&w, rows, true, true);
    choose(&w, rows, true, false);
    choose(&w, rows, false, true);
    for (const struct track *one = w.tracks.row; one < LIST_END(&w.tracks); one++)
        if (one->shown)
            *LIST_ADD(&k->arena, &k->rows) = one->row;
}
