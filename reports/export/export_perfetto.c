/* SPDX-License-Identifier: MIT
 *
 * export_perfetto.c - trace-event JSON, for ui.perfetto.dev.
 *
 *  1. A lane is a thread of one process. `ts` and `dur` are microseconds with three places, so no nanosecond is lost.
 *  2. Slices of one thread must nest. What stands still (pauses, suspensions, crashes) is cut where the end of an
 *     earlier one falls into it; a message is a slice of one nanosecond, which nothing can straddle. An arrow goes
 *     from slice to slice by `bind_id`.
 *  3. A lease outlives pauses, so leases and beliefs are asynchronous events: `b` and `e` with one id.
 *  4. Entries come in the order of their times; of one time, in the order in which they were made.
 */
#include "reports/export/export.h"

#include "model/plan/internal_events.h"
#include "reports/text/json.h"
#include "reports/text/line.h"
#include "reports/verdict/verdict.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct entry {
    ns at;
    size_t from, n; /* its bytes in the body */
};

/* What stands still on a lane, and until when. */
struct stop {
    ns from, to;
    uint32_t lane;
    uint32_t record;
};

struct sheet {
    const struct exported *x;
    struct text body; /* entries, one behind the other */
    struct arena arena;
    LIST(struct entry) entries;
    LIST(struct stop) stops;
};

/* --- entries ----------------------------------------------------------------------------------------- */

static void time_of(struct text *t, const char *key, ns at)
{
    text_key(t, key);
    text_i64(t, at / 1000);
    text_char(t, '.');
    for (ns place = 100; place > 0; place /= 10)
        text_char(t, (char)('0' + at % 1000 / place % 10));
}

/* Begins an entry of this phase ("X", "i") on a lane; more keys may follow, and done() ends it. */
static struct text *begin(struct sheet *s, const char *phase, uint32_t lane, ns at)
{
    struct text *t = &s->body;
    *LIST_ADD(&s->arena, &s->entries) = (struct entry){at, t->n, 0};
    text_char(t, '{');
    JSON_FIELDS(t, "ph", phase, "pid", 1, "tid", lane + 1);
    time_of(t, "ts", at);
    return t;
}

static void done(struct sheet *s)
{
    text_char(&s->body, '}');
    if (s->arena.failed)
        return;
    struct entry *last = &s->entries.row[s->entries.n - 1];
    last->n = s->body.n - last->from;
}

static void hex_id(struct text *t, const char *key, uint32_t id)
{
    char hex[sizeof "0xffffffff"];
    (void)snprintf(hex, sizeof hex, "0x%" PRIx32, id);
    JSON_FIELDS(t, key, hex);
}

/* --- what stands still ------------------------------------------------------------------------------- */

/* Into its place by `from`, behind those of the same time. */
static void add_stop(struct sheet *s, struct stop stop)
{
    struct stop *place = LIST_ADD(&s->arena, &s->stops);
    for (; !s->arena.failed && place > s->stops.row && place[-1].from > stop.from; place--)
        *place = place[-1];
    *place = stop;
}

/* A stop ends no later than the slices that are open on its lane. The rest of it becomes a later stop. */
static void put_stop(struct sheet *s, uint32_t i)
{
    struct stop stop = s->stops.row[i], rest = stop;
    for (const struct stop *outer = s->stops.row; outer < s->stops.row + i; outer++)
        if (outer->lane == stop.lane && outer->to > stop.from && outer->to < stop.to)
            stop.to = outer->to;
    s->stops.row[i].to = rest.from = stop.to;
    if (rest.from < rest.to)
        add_stop(s, rest);
    struct text *t = begin(s, "X", stop.lane, stop.from);
    time_of(t, "dur", stop.to - stop.from);
    JSON_FIELDS(t, "cat", "stop", "name", export_words(s->x, stop.record));
    done(s);
}

/* The programs of a replica have a lane of their own here. */
static uint32_t stop_lane(const struct exported *x, const struct span *span)
{
    return span->of == NONE16 ? x->h.lanes[span->lane].process : x->h.names[span->of].process;
}

/* A role outlives pauses too. This frees the name. */
static void put_role(struct sheet *s, const struct span *span, uint16_t lane, struct text name)
{
    for (int end = 0; end < 2 && span->from < span->to; end++) {
        struct text *t = begin(s, end ? "e" : "b", s->x->h.lanes[lane].process, end ? span->to : span->from);
        JSON_FIELDS(t, "cat", "role");
        hex_id(t, "id", span->id + 1);
        JSON_FIELDS(t, "name", text_c(&name));
        done(s);
    }
    text_done(&s->body, &name);
}

static void put_stops(struct sheet *s)
{
    const struct history *h = &s->x->h;
    for (const struct span *span = h->spans; span != NULL; span = span->next)
        if (span->kind == SPAN_PAUSED || span->kind == SPAN_SUSPENDED || span->kind == SPAN_DOWN)
            add_stop(s, (struct stop){span->from, span->to, stop_lane(s->x, span), span->first - 1});
    for (uint32_t i = 0; i < s->stops.n; i++)
        put_stop(s, i);
}

/* --- leases and beliefs ------------------------------------------------------------------------------ */

static name_id granted(const struct record *grant)
{
    return grant->tag[GRANTS_OF] == TAG_NONE ? grant->actor : field_name(grant, GRANTS_OF);
}

static void put_span(struct sheet *s, const struct span *span, uint32_t id)
{
    const struct exported *x = s->x;
    const struct record *r = history_record(&x->h, span->first);
    bool lease = span->kind == SPAN_LEASE;
    if (is_of_leadership(x->model, r)) {
        if (lease)
            put_role(s, span, span->who, PHRASE("{object} leads[ in term {token}]", x->sim, r));
        return;
    }
    for (int end = 0; end < 2; end++) {
        struct text *t = begin(s, end ? "e" : "b", x->lane[span->first - 1], end ? span->to : span->from);
        JSON_FIELDS(t, "cat", lease ? "lease" : "belief");
        hex_id(t, "id", id);
        JSON_FIELDS(t, "name",
                    PHRASE("{:name}[ token {}] of {:name}", x->sim, lease ? granted(r) : r->object, span->token,
                           lease ? r->object : r->actor));
        if (lease && !end) {
            json_open(t, "args", '{');
            JSON_FIELDS(t, "token", r->field[GRANTS_TOKEN]);
            text_char(t, '}');
        }
        done(s);
    }
}

/* --- records ----------------------------------------------------------------------------------------- */

static void put_message_end(struct sheet *s, uint32_t arrival, uint32_t record, bool out)
{
    struct text *t = begin(s, "X", s->x->lane[record], s->x->record[record].at);
    time_of(t, "dur", 1);
    JSON_FIELDS(t, "cat", "message", "name", PHRASE("[?send|receive] {}", out, export_what(s->x, arrival)));
    hex_id(t, "bind_id", arrival + 1);
    text_key_bool(t, out ? "flow_out" : "flow_in", true);
    json_open(t, "args", '{');
    JSON_FIELDS(t, "record", export_words(s->x, record));
    text_char(t, '}');
    done(s);
}

static void put_counter(struct sheet *s, const char *title, name_id name, uint32_t i)
{
    const struct exported *x = s->x;
    struct value token = field_value(&x->record[i], FIELD_TOKEN);
    if (token.tag != TAG_INT)
        return;
    struct text *t = begin(s, "C", x->lane[i], x->record[i].at);
    JSON_FIELDS(t, "name", PHRASE("{} {}", title, line_name(x->sim, name)));
    json_open(t, "args", '{');
    JSON_FIELDS(t, "token", token.v);
    text_char(t, '}');
    done(s);
}

static void put_record(struct sheet *s, uint32_t i)
{
    const struct exported *x = s->x;
    const struct record *r = &x->record[i];
    if (r->verb == V_RECEIVES && export_sender(x, i) != NONE32) {
        put_message_end(s, i, export_sender(x, i), true);
        put_message_end(s, i, i, false);
    } else if (!export_is_note(x, i) && !x->sends[i]) {
        JSON_FIELDS(begin(s, "i", x->lane[i], r->at), "s", "t", "cat", "record", "name", export_words(x, i));
        done(s);
    }
    if (r->verb == V_GRANTS)
        put_counter(s, is_of_leadership(x->model, r) ? "term of" : "token of", granted(r), i);
    if (r->verb == V_COMMITS || r->verb == V_REMOVES || r->verb == V_RAISES)
        put_counter(s, "token at", r->actor, i);
}

static void put_violation(struct sheet *s, uint32_t k)
{
    const struct violation *v = &s->x->r->violation[k];
    const char *rule = rule_of(s->x->model, v->invariant)->name;
    struct text sentence = PHRASE("{}: ", rule);
    verdict_sentence(&sentence, s->x->r, v);
    struct text *t = begin(s, "i", s->x->lane[v->record - 1], v->at);
    JSON_FIELDS(t, "s", "g", "cat", "violation", "name",
                PHRASE("[?warning|VIOLATION] {}", !violation_is_failure(s->x->r, k), rule));
    json_open(t, "args", '{');
    JSON_FIELDS(t, "text", sentence);
    text_char(t, '}');
    done(s);
}

/* --- the whole --------------------------------------------------------------------------------------- */

static void put_all(struct sheet *s)
{
    const struct exported *x = s->x;
    const struct span *span = x->h.spans;
    put_stops(s);
    for (uint32_t k = 0; k < x->leases.n; k++)
        put_span(s, x->leases.row[k], k + 1);
    for (const struct span *role = span; role != NULL; role = role->next)
        if (role->kind >= SPAN_PRIMARY && role->kind <= SPAN_STANDBY)
            put_role(s, role, role->lane,
                     PHRASE("{:name} is [?standby|primary]", x->sim, x->h.lanes[role->lane].name,
                            role->kind == SPAN_STANDBY));
    for (uint32_t i = 0; i < x->n; i++) {
        for (; span != NULL && span->first <= i + 1; span = span->next)
            if (span->kind == SPAN_BELIEVES)
                put_span(s, span, span->first);
        put_record(s, i);
    }
    for (uint32_t k = 0; k < x->r->n_violations; k++)
        put_violation(s, k);
}

/* What was made first stands first in the body. */
static int by_time(const void *a, const void *b)
{
    const struct entry *x = a, *y = b;
    return x->at != y->at ? x->at < y->at ? -1 : 1 : x->from < y->from ? -1 : x->from > y->from;
}

static void head(struct text *t, const struct exported *x)
{
    text_add(t, "{\"displayTimeUnit\":\"ns\",\"traceEvents\":[\n");
    text_add(t, "{\"ph\":\"M\",\"pid\":1,\"name\":\"process_name\",\"args\":{");
    JSON_FIELDS(t, "name", PHRASE("{}, case {}", scenario_title(x->f->scenario), x->r->c->name));
    text_add(t, "}}");
    for (uint32_t i = 0; i < x->lanes; i++) {
        text_add(t, ",\n{\"ph\":\"M\",\"pid\":1,\"tid\":");
        text_u64(t, i + 1);
        text_add(t, ",\"name\":\"thread_name\",\"args\":{");
        JSON_FIELDS(t, "name", export_lane_name(x, i));
        text_add(t, "}},\n{\"ph\":\"M\",\"pid\":1,\"tid\":");
        text_u64(t, i + 1);
        text_add(t, ",\"name\":\"thread_sort_index\",\"args\":{\"sort_index\":");
        text_u64(t, i + 1);
        text_add(t, "}}");
    }
}

void export_perfetto(struct text *t, const struct exported *x)
{
    struct sheet s = {.x = x};
    struct text raw = {0};
    put_all(&s);
    s.body.failed |= s.arena.failed;
    if (s.entries.n > 0)
        qsort(s.entries.row, s.entries.n, sizeof *s.entries.row, by_time);
    head(&raw, x);
    for (size_t i = 0; i < s.entries.n && !s.body.failed; i++) {
        text_add(&raw, ",\n");
        text_bytes(&raw, s.body.bytes + s.entries.row[i].from, s.entries.row[i].n);
    }
    text_add(&raw, "]}\n");
    text_done(&raw, &s.body);
    arena_free(&s.arena);
    export_json_safe(t, &raw);
}
