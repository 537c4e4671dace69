/* SPDX-License-Identifier: MIT
 *
 * real_story.c - picks the events of a run that a reader needs.
 */
#include "reports/real/real_part.h"

#include <string.h>

enum { LOOK_BACK = 64, FAR = 1000 };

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

const struct real_event *story_answer(const struct trial *t, const struct real_event *request)
{
    const struct real_event *end = t->run->events + t->run->n_events;
    for (const struct real_event *e = request + 1; e < end && e < request + FAR && request->kind == REAL_SENDS; e++)
        if (e->kind == REAL_SENDS && e->number == request->number)
            return e->is_reply ? e : NULL;
    return NULL;
}

static bool follows_request(const struct trial *t, const struct real_event *request)
{
    for (const struct real_event *e = request; e > t->run->events && request - e < FAR; e--)
        if (e[-1].kind == REAL_SENDS && e[-1].number == request->number)
            return !e[-1].is_reply;
    return false;
}

static bool is_landmark(const struct trial *t, const struct real_event *e)
{
    return e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS || e->kind == REAL_OUTPUT ||
           e->kind == REAL_PROMOTED || e->kind == REAL_DEMOTED || story_breaks_rule(t, e) ||
           real_is_judged(t->plan, t->run, e);
}

/* Text of an unknown protocol is mostly noise, so its answers are not compared. */
static bool repeats(const struct trial *t, const struct story_row *earlier, const struct story_row *row)
{
    const struct real_event *a = earlier->event, *b = row->event;
    if (b->kind != REAL_SENDS)
        return a->kind == b->kind && a->number == b->number && strcmp(real_text(t->run, a), real_text(t->run, b)) == 0;
    return a->to == b->to && request_kind(t->run, a) == request_kind(t->run, b) &&
           (b->protocol == PROTOCOL_OTHER ||
            (earlier->answer == NULL || row->answer == NULL
                 ? earlier->answer == row->answer
                 : strcmp(real_text(t->run, earlier->answer), real_text(t->run, row->answer)) == 0));
}

/* A request or a line is folded into an equal one of its node, unless that node has since printed a judged line. */
static bool fold(struct story *s, const struct trial *t, const struct story_row *row)
{
    for (uint32_t i = s->rows.n; i-- > 0 && i + LOOK_BACK > s->rows.n && !is_landmark(t, row->event);) {
        struct story_row *earlier = &s->rows.row[i];
        if (earlier->event->node != row->event->node)
            continue;
        if (is_landmark(t, earlier->event) || earlier->remark != NULL)
            return false;
        if (repeats(t, earlier, row)) {
            earlier->count++;
            earlier->last = row->last;
            return true;
        }
    }
    return false;
}

/* What leads up to a landmark matters more than what follows it. The faults and the harm outrank other lines. */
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
}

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
        bool is_kept = row.distance < limit || ((row.distance == limit || limit == FAR - 1) && most > 0);
        most -= is_kept && row.distance >= limit;
        row.follows_gap = is_gap;
        is_gap = !is_kept;
        if (is_kept)
            s->rows.row[kept++] = row;
    }
    s->rows.n = kept;
}

static bool is_told(const struct trial *t, const struct real_event *e)
{
    if (e->kind == REAL_EXITS)
        return e->number != 0;
    if (!real_is_worker(t->plan, e->node))
        return false;
    if (e->kind == REAL_SENDS)
        return !e->is_reply && !request_is_handshake(t->run, e);
    return e->kind == REAL_FILE || (e->kind == REAL_PRINTS && (unsigned char)real_text(t->run, e)[0] > ' ');
}

void story_make(struct story *s, const struct trial *t, uint32_t most)
{
    const struct story_mark mark = story_find_mark(t);
    *s = (struct story){0};
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++) {
        if (!is_landmark(t, e) && !is_told(t, e) && e != mark.event)
            continue;
        struct story_row row = {.event = e, .answer = story_answer(t, e), .count = 1, .last = e->at};
        row.is_pipelined = row.answer != NULL && follows_request(t, e);
        if (story_breaks_rule(t, e))
            row.remark = "the violation";
        else if (e == mark.event)
            row.remark = mark.remark;
        if (row.remark != NULL || !fold(s, t, &row))
            *LIST_ADD(&s->arena, &s->rows) = row;
    }
    measure_distances(s, t);
    keep_nearest(s, most);
}

struct text story_words(const struct trial *t, const struct story_row *row, size_t most)
{
    bool shows_answer = row->answer != NULL && row->answer->protocol != PROTOCOL_OTHER;
    const char *error = row->event->kind == REAL_EXITS ? real_error_of(t, row->event) : "";
    return PHRASE("{}[, after it printed: {}][  => [?(with earlier requests) ]{}][?  ({} times, until {:time})]",
                  real_event_words(t, row->event, most), real_cut(error, 2 * most), row->is_pipelined,
                  real_cut(shows_answer ? real_text(t->run, row->answer) : "", most / 2), row->count > 1, row->count,
                  in_milliseconds(row->last));
}
