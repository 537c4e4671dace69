/* SPDX-License-Identifier: MIT
 *
 * real_story.c - picks the events of a run that a reader needs.
 *
 *  1. Each request, printed line and file operation of a node becomes a row. A late request moves to its execution.
 *  2. A row that only repeats an earlier one of its node is folded into that.
 *  3. Some rows are *needed*: the faults and the harm, each different SQL statement, and the steps of a *suspect* after
 *     the fault. The suspects are the workers that a fault hit, and the one that broke a rule.
 *  4. The rows nearest to the faults, the judged lines and the harm fill the remaining room.
 *
 * A "landmark" is an event around which context is wanted: a fault, a change of primary, a judged line, the final
 * output or the violation. A request's "shape" is a hash that ignores its literals. story_make() runs the steps above,
 * and real_part.h defines the other terms.
 */
#include "reports/real/real_part.h"

#include <stdlib.h>
#include <string.h>

enum { LOOK_BACK = 64, FAR = 1000, STEPS_BEFORE_FAULT = 2, STEPS_AFTER_FAULT = 8, MIGRATION_SHAPE = 1 };
#define LATE (3 * NS_PER_MS / 2) /* a request usually takes 1 ms to its server */

bool story_breaks_rule(const struct trial *t, const struct real_event *e)
{
    for (uint32_t i = 0; i < t->verdict.n_violations; i++) {
        const struct violation *v = &t->verdict.violation[i];
        if (v->record == real_number(t->run, e) ||
            (trial_broken(t, i)->harm >= HARM_LOST_UPDATE && e->kind == REAL_OUTPUT))
            return true;
    }
    return false;
}

static bool is_landmark(const struct trial *t, const struct real_event *e)
{
    return e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS || e->kind == REAL_OUTPUT ||
           e->kind == REAL_PROMOTED || e->kind == REAL_DEMOTED || story_breaks_rule(t, e) ||
           real_is_judged(t->plan, t->run, e);
}

/* --- rows ---------------------------------------------------------------------------------------------------- */

static bool is_told(const struct trial *t, const struct real_event *e)
{
    if (e->kind == REAL_EXITS)
        return e->number != 0;
    if (!real_is_worker(t->plan, e->node))
        return false;
    if (e->kind == REAL_SENDS && (e->is_reply || request_is_handshake(t->run, e)))
        return false;
    if (e->kind == REAL_SENDS) /* without an exchange, it only prepares a statement, or is the start of a long one */
        return e->protocol == PROTOCOL_OTHER || e->is_datagram || e->exchange != NULL;
    if (e->kind == REAL_FILE) /* SQLite's file operations are shown as transactions instead */
        return !e->is_of_sqlite;
    return e->kind > REAL_FILE || (e->kind == REAL_PRINTS && (unsigned char)real_text(t->run, e)[0] > ' ');
}

static const char *remark_on_write(const struct real_verdict *v, const struct real_event *e)
{
    /* By whether the write is not known exactly, and whether both have the same token. */
    static const char *const stale[2][2] = {{"the stale write", "another node's write with that token"},
                                            {"may be the stale write", "may be another node's write with that token"}};
    static const char *const newer[2][2] = {
        {"the write with the newer token", "the first write with this token"},
        {"may be the write with the newer token", "may be the first write with this token"}};
    if (e == v->stale.first || e == v->stale.last)
        return stale[v->stale.first != v->stale.last][v->have_same_token];
    if (v->is_newer_a_claim && (e == v->newer.first || e == v->newer.last))
        return v->newer.first == v->newer.last ? "the newer claim" : "may be the newer claim";
    if (e == v->newer.first || e == v->newer.last)
        return newer[v->newer.first != v->newer.last][v->have_same_token];
    return NULL;
}

/* Whether the event gives Redis the script that this request names by its hash. */
static bool loads_script_of(const struct trial *t, const struct real_event *e, const struct real_event *request)
{
    return request != NULL && e->node == request->node && e < request && real_answer_to(e) != NULL &&
           real_answer_to(e)[0] != '\0' && real_begins_with(real_statement(t->run, e), "SCRIPT LOAD") &&
           strstr(real_statement(t->run, request), real_answer_to(e)) != NULL;
}

/* If two nodes have one token, the mistake is in the requests that handed it out. */
static const char *remark_on_grant(const struct trial *t, const struct real_event *e)
{
    static const char *const remarks[2][2] = {{"may have handed out the token", "handed out the token"},
                                              {"may have handed out the same token", "handed out the same token"}};
    for (int i = 0; i < 2; i++) {
        const struct real_grant *g = &t->verdict.grant[i];
        if (e == g->first || e == g->last)
            return remarks[i][g->is_certain];
        if (loads_script_of(t, e, g->first) || loads_script_of(t, e, g->last))
            return "the script of the claim";
    }
    return NULL;
}

static struct story_row row_for(const struct trial *t, const struct real_event *e, struct story_mark mark)
{
    struct story_row row = {.event = e, .at = e->at, .place = real_number(t->run, e), .count = 1};
    row.answer = real_answer_to(e);
    if (row.answer != NULL && e->exchange->answered->at - e->at > LATE) {
        row.at = e->exchange->answered->at;
        row.place = real_number(t->run, e->exchange->answered);
    } else if (e->arrived_at - e->at > LATE) {
        row.at = e->arrived_at;
        row.place = e->arrived;
    }
    row.last = row.at;
    row.remark = story_breaks_rule(t, e) ? "the violation" : remark_on_grant(t, e);
    if (row.remark == NULL)
        row.remark = remark_on_write(&t->verdict, e);
    if (row.remark == NULL && e == mark.event)
        row.remark = mark.remark;
    row.shape = story_is_migration(&row) ? MIGRATION_SHAPE : request_shape(t->run, e);
    row.is_evidence = real_number(t->run, e) == t->verdict.violation[0].other;
    row.is_needed = row.remark != NULL || row.is_evidence || e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS;
    return row;
}

/* Orders by `place`. A late request comes after the event that has the same place. */
static int by_place(const void *a, const void *b)
{
    const struct story_row *p = a, *q = b;
    if (p->place != q->place)
        return p->place < q->place ? -1 : 1;
    if ((p->at > p->event->at) != (q->at > q->event->at))
        return p->at > p->event->at ? 1 : -1;
    return (p->event > q->event) - (p->event < q->event);
}

/* A bit for each worker that this fault event affects; 0 for other events. */
static uint32_t workers_hit(const struct trial *t, const struct real_event *e)
{
    if (e->kind != REAL_FAULT_BEGINS && e->kind != REAL_FAULT_ENDS)
        return 0;
    const struct real_fault *f = &t->plan->fault[e->number];
    uint32_t nodes = f->nodes;
    /* If there are servers, a worker that is only cut off from another worker does not count. */
    for (uint32_t i = 0; i < t->plan->n_nodes; i++)
        if (f->links[i] != 0 && (t->plan->servers == 0 || t->plan->servers >> i & 1))
            nodes |= f->links[i] | 1U << i;
        else if ((f->links[i] & t->plan->servers) != 0)
            nodes |= 1U << i;
    return nodes & real_workers(t->plan);
}

/* Keeps the last steps of these nodes before a fault. They may include a check whose result the fault makes stale. */
static void need_steps_before(struct story *s, uint32_t row, uint32_t nodes)
{
    for (uint32_t left = STEPS_BEFORE_FAULT; left > 0 && nodes != 0 && row-- > 0;)
        if (nodes >> s->rows.row[row].event->node & 1) {
            s->rows.row[row].is_needed = true;
            left--;
        }
}

/* --- folding ------------------------------------------------------------------------------------------------- */

static bool have_same_text(const struct trial *t, const struct real_event *a, const struct real_event *b)
{
    return strcmp(real_statement(t->run, a), real_statement(t->run, b)) == 0;
}

static bool have_same_answer(const struct story_row *a, const struct story_row *b)
{
    return a->answer == NULL || b->answer == NULL ? a->answer == b->answer : strcmp(a->answer, b->answer) == 0;
}

static bool repeats(const struct trial *t, const struct story_row *earlier, const struct story_row *row)
{
    const struct real_event *a = earlier->event, *b = row->event;
    if (a->kind != b->kind || earlier->shape != row->shape)
        return false;
    if (b->kind != REAL_SENDS)
        return a->size == b->size && (b->kind != REAL_EXITS || a->number == b->number) && have_same_text(t, a, b);
    if (story_is_migration(row))
        return a->to == b->to;
    return a->to == b->to && (earlier->at > a->at) == (row->at > b->at) && (a->arrived == 0) == (b->arrived == 0) &&
           have_same_answer(earlier, row);
}

static void merge_rows(const struct trial *t, struct story_row *earlier, const struct story_row *row)
{
    earlier->count += row->count;
    earlier->last = row->last > earlier->last ? row->last : earlier->last;
    earlier->has_variants |= row->has_variants || !have_same_text(t, earlier->event, row->event) ||
                             !have_same_answer(earlier, row);
}

/* Whether the node is in a loop that printed `line` before: its next landmark from `row` on is the same line or a
 * fault, or there is none nearby. */
static bool leads_to(const struct story *s, const struct trial *t, const struct story_row *row,
                     const struct real_event *line)
{
    for (uint32_t n = 0; row < LIST_END(&s->rows) && n < LOOK_BACK; row++, n++)
        if (row->event->node == line->node && is_landmark(t, row->event))
            return row->remark == NULL &&
                   (row->event->kind == REAL_FAULT_BEGINS || have_same_text(t, row->event, line));
    return true;
}

static bool changes_sqlite(const struct real_event *e) { return e->kind == REAL_WRITES && e->size != 0; }

/* Whether `earlier` keeps an SQLite row from being folded. Its SQL is not known, so two transactions on one table
 * may be different statements, such as a claim and a renewal. They count as repetitions only if time has passed
 * between them, and their node has printed nothing new. */
static bool ends_routine(const struct trial *t, const struct story_row *earlier, const struct story_row *row)
{
    if (!changes_sqlite(row->event))
        return changes_sqlite(earlier->event) && earlier->at == row->at;
    return earlier->event->kind == REAL_PRINTS ? !is_landmark(t, earlier->event) && earlier->count == 1
                                               : earlier->at == row->at && repeats(t, earlier, row);
}

/* Merges `row` into an equal row of its node among the first `kept` rows, unless that node has done something new
 * since. Returns whether it did. */
static bool fold(struct story *s, const struct trial *t, const struct story_row *row, uint32_t kept)
{
    const bool is_judged = is_landmark(t, row->event);
    bool has_passed_line = false;
    if (row->is_needed || (is_judged && row->event->kind != REAL_PRINTS))
        return false;
    for (uint32_t i = kept; i-- > 0 && i + LOOK_BACK > kept;) {
        struct story_row *earlier = &s->rows.row[i];
        if (workers_hit(t, earlier->event) >> row->event->node & 1)
            return false;
        if (earlier->event->node != row->event->node)
            continue;
        if (earlier->remark != NULL || (row->event->is_of_sqlite && ends_routine(t, earlier, row)))
            return false;
        if (repeats(t, earlier, row)) {
            if (has_passed_line && row->event->protocol == PROTOCOL_REDIS &&
                !have_same_text(t, earlier->event, row->event))
                return false;
            merge_rows(t, earlier, row);
            return true;
        }
        if (is_judged || (is_landmark(t, earlier->event) && (has_passed_line || !leads_to(s, t, row, earlier->event))))
            return false;
        has_passed_line |= is_landmark(t, earlier->event);
    }
    return false;
}

/* --- choosing ------------------------------------------------------------------------------------------------ */

/* The latest needed row in [first, row) with the same node and shape, and no remark; or NULL. */
static struct story_row *needed_row_like(struct story_row *first, struct story_row *row)
{
    for (struct story_row *other = row; other > first; other--)
        if (other[-1].is_needed && other[-1].shape == row->shape && other[-1].event->node == row->event->node &&
            other[-1].remark == NULL)
            return other - 1;
    return NULL;
}

/* Marks the steps of suspects as needed, from the first fault up to the violation. Beyond STEPS_AFTER_FAULT steps, a
 * row is merged into an earlier row of the same shape. */
static void need_steps_of_suspects(struct story *s, const struct trial *t)
{
    const uint32_t violation = t->verdict.violation[0].record;
    uint32_t suspects = violation == 0 ? 0 : 1U << t->run->events[violation - 1].node, kept = 0, steps = 0;
    struct story_row *fault = NULL;
    for (uint32_t i = 0; i < s->rows.n; i++) {
        struct story_row *row = &s->rows.row[kept++], *twin = NULL;
        *row = s->rows.row[i];
        if (row->event->kind == REAL_FAULT_BEGINS || row->event->kind == REAL_FAULT_ENDS) {
            suspects |= workers_hit(t, row->event);
            fault = row;
            steps = 0;
        }
        if (fault == NULL || row->is_needed || !(suspects >> row->event->node & 1) ||
            (violation != 0 && row->place > violation))
            continue;
        if (++steps > STEPS_AFTER_FAULT && (twin = needed_row_like(fault, row)) != NULL) {
            merge_rows(t, twin, row);
            kept--;
        }
        row->is_needed = true;
    }
    s->rows.n = kept;
}

/* Makes sure that each distinct SQL statement has a needed row. Pass 0 notes those that have one, pass 1 takes rows
 * that changed data, and pass 2 takes any. Migrations are left out. */
static void need_each_statement(struct story *s, const struct trial *t)
{
    struct interner shown = {0};
    for (int pass = 0; pass < 3; pass++)
        for (struct story_row *row = s->rows.row; row < LIST_END(&s->rows); row++) {
            const bool changes = row->answer != NULL && row->event->exchange->has_changed_data;
            if (row->event->protocol != PROTOCOL_POSTGRES || (pass == 0 && !row->is_needed) ||
                (pass == 1 && !changes) ||
                !real_shows(real_statement(t->run, row->event), "SELECT |UPDATE |INSERT |DELETE |MERGE |CALL ") ||
                story_is_migration(row))
                continue;
            struct text name = PHRASE("{}", row->shape);
            const uint32_t known = shown.text.n;
            row->is_needed |= intern(&s->arena, &shown, text_c(&name), name.n) == known;
            s->arena.failed |= name.failed;
            text_free(&name);
        }
}

/* Gives each row its distance from a landmark. A row after the landmark costs 2 and a row before it 1, because what
 * leads up to it matters more. Faults and harm start at 0, and other judged lines at 3. Finally all move up by 1, so
 * that only needed rows have 0. */
static void measure_distances(struct story *s, const struct trial *t)
{
    const struct violation *v = &t->verdict.violation[0];
    uint32_t distance = FAR;
    for (uint32_t i = 0; i < s->rows.n; i++) {
        const struct real_event *e = s->rows.row[i].event;
        bool is_central = e->kind != REAL_PRINTS || story_breaks_rule(t, e) || v->other == real_number(t->run, e);
        distance = !is_landmark(t, e) ? distance + 2 : is_central ? 0 : distance < 3 ? distance : 3;
        if (s->rows.row[i].remark != NULL || e->kind == REAL_EXITS)
            distance = 0;
        s->rows.row[i].distance = distance;
    }
    for (uint32_t i = s->rows.n; i-- > 1;)
        if (s->rows.row[i].distance + 1 < s->rows.row[i - 1].distance)
            s->rows.row[i - 1].distance = s->rows.row[i].distance + 1;
    for (struct story_row *row = s->rows.row; row < LIST_END(&s->rows); row++)
        row->distance = row->is_needed ? 0 : row->distance + 1;
}

/* Keeps all needed rows, and the nearest others up to a total of `most`. A histogram finds the distance `limit`;
 * among the rows at that distance, the earliest are kept. */
static void keep_nearest(struct story *s, uint32_t most)
{
    uint32_t at_distance[FAR] = {0}, limit = 0, kept = 0;
    bool is_gap = false;
    for (uint32_t i = 0; i < s->rows.n; i++)
        at_distance[s->rows.row[i].distance < FAR ? s->rows.row[i].distance : FAR - 1]++;
    for (; limit < FAR - 1 && at_distance[limit] <= most; limit++)
        most -= at_distance[limit];
    for (uint32_t i = 0; i < s->rows.n; i++) {
        struct story_row row = s->rows.row[i];
        bool is_kept = row.is_needed || row.distance < limit ||
                       ((row.distance == limit || limit == FAR - 1) && most > 0);
        most -= is_kept && most > 0 && row.distance >= limit;
        row.follows_gap = is_gap;
        is_gap = !is_kept;
        if (is_kept)
            s->rows.row[kept++] = row;
    }
    s->rows.n = kept;
}

void story_make(struct story *s, const struct trial *t, uint32_t most)
{
    const struct story_mark mark = story_find_mark(t);
    uint32_t kept = 0;
    *s = (struct story){0};
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (is_landmark(t, e) || is_told(t, e) || e == mark.event || remark_on_grant(t, e) != NULL)
            *LIST_ADD(&s->arena, &s->rows) = row_for(t, e, mark);
    if (s->rows.n > 0)
        qsort(s->rows.row, s->rows.n, sizeof *s->rows.row, by_place);
    for (uint32_t i = 0; i < s->rows.n; i++)
        if (s->rows.row[i].event->kind == REAL_FAULT_BEGINS)
            need_steps_before(s, i, workers_hit(t, s->rows.row[i].event));
    for (uint32_t i = 0; i < s->rows.n; i++)
        if (!fold(s, t, &s->rows.row[i], kept))
            s->rows.row[kept++] = s->rows.row[i];
    s->rows.n = kept;
    if (s->rows.n > most)
        need_steps_of_suspects(s, t);
    need_each_statement(s, t);
    measure_distances(s, t);
    keep_nearest(s, most);
}
