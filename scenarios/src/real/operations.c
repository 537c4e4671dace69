/* SPDX-License-Identifier: MIT
 *
 * operations.c - lists the operations of a run (operations.h).
 *
 *     PostgreSQL       each statement, at the answer that commits its transaction (postgres_stream.c)
 *     Redis            each command, between its arrival and its answer (redis_stream.c)
 *     another server   each write to a socket, between its arrival and the next reply
 *     a shared file    a write, a rename, a creation or removal, or a writing transaction of SQLite
 */
#include "scenarios/src/real/operations.h"

#include <stdlib.h>
#include <string.h>

struct stream_piece {
    const struct real_event *event;
    const unsigned char *bytes; /* in the run's traffic */
    size_t size, ends;          /* `ends` is an offset in its stream */
};

const struct real_event *stream_event(const struct stream *s, size_t at)
{
    uint32_t low = 0, high = s->n_pieces - 1;
    ASSERT(at < s->size);
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (s->pieces[middle].ends > at)
            high = middle;
        else
            low = middle + 1;
    }
    return s->pieces[low].event;
}

const char *traffic_words(struct traffic_reader *x, enum real_protocol protocol, bool is_reply,
                          const unsigned char *bytes, size_t n)
{
    if (n == 0)
        return "";
    struct real_message m = {.bytes = bytes, .size = n, .is_reply = is_reply, .protocol = (uint8_t)protocol};
    request_describe(&m);
    return arena_text(&x->run->arena, m.words, strlen(m.words));
}

static struct real_operation *add_operation(struct traffic_reader *x, const struct real_event *e, enum change change)
{
    struct real_operation *o = LIST_ADD(&x->arena, &x->operations);
    const uint32_t number = real_number(x->run, e);
    *o = (struct real_operation){
        .event = e, .text = real_text(x->run, e), .answer = "", .change = change, .from = number, .to = number};
    o->ends = number;
    o->transaction = x->operations.n;
    return o;
}

/* Without an answer, a request may have taken effect at any time after it arrived. */
uint32_t traffic_add(struct traffic_reader *x, const struct real_event *e, const char *text, enum change change)
{
    const uint32_t index = x->operations.n;
    struct real_operation *o = add_operation(x, e, change);
    o->text = text;
    o->commit = e->arrived == 0 ? COMMIT_NEVER : COMMIT_UNKNOWN;
    o->from = e->arrived;
    o->to = o->ends = NONE32;
    return index;
}

struct real_operation *traffic_operation(struct traffic_reader *x, uint32_t index)
{
    return index < x->operations.n ? &x->operations.row[index] : &x->operations.spare;
}

/* --- connections --------------------------------------------------------------------------------------------- */

static int by_stream(const void *a, const void *b)
{
    const struct stream_piece *p = a, *q = b;
    if (p->event->number != q->event->number)
        return p->event->number < q->event->number ? -1 : 1;
    if (p->event->is_reply != q->event->is_reply)
        return p->event->is_reply ? 1 : -1;
    return (p->bytes > q->bytes) - (p->bytes < q->bytes);
}

/* Joins the pieces from `first` on that go one way on this connection, and returns the piece after them. */
static struct stream_piece *join_pieces(struct traffic_reader *x, struct stream_piece *first,
                                        const struct stream_piece *end, uint32_t connection, struct stream *out)
{
    struct stream_piece *p = first;
    size_t size = 0;
    for (; p < end && p->event->number == connection && p->event->is_reply == (out == &x->received); p++)
        p->ends = size += p->size;
    unsigned char *bytes = arena_alloc(&x->arena, size + 1);
    *out = (struct stream){bytes, bytes == NULL ? 0 : size, first, (uint32_t)(p - first)};
    for (; first < p && bytes != NULL; first++)
        memcpy(bytes + first->ends - first->size, first->bytes, first->size);
    return p;
}

/* Marks in `is_unread`, by event, the writes that the reader of their protocol has not understood. */
static void read_connections(struct traffic_reader *x, bool *is_unread)
{
    LIST(struct stream_piece) pieces = {0};
    struct real_piece header;
    for (size_t at = 0; at < x->run->n_traffic_bytes; at += sizeof header + header.size) {
        memcpy(&header, x->run->traffic + at, sizeof header);
        *LIST_ADD(&x->arena, &pieces) = (struct stream_piece){.event = &x->run->events[header.event - 1],
                                                              .bytes = x->run->traffic + at + sizeof header,
                                                              .size = header.size};
    }
    if (pieces.n > 0)
        qsort(pieces.row, pieces.n, sizeof *pieces.row, by_stream);
    for (struct stream_piece *p = pieces.row; p < LIST_END(&pieces) && !x->arena.failed;) {
        const struct real_event *first = p->event;
        p = join_pieces(x, p, LIST_END(&pieces), first->number, &x->sent);
        p = join_pieces(x, p, LIST_END(&pieces), first->number, &x->received);
        const size_t understood = first->protocol == PROTOCOL_REDIS ? redis_read(x) : postgres_read(x);
        for (const struct stream_piece *q = x->sent.pieces; q < x->sent.pieces + x->sent.n_pieces; q++)
            is_unread[q->event - x->run->events] |= q->ends > understood;
    }
}

/* --- other protocols, and files ------------------------------------------------------------------------------ */

/* The requests of one connection that wait for a reply. They are linked from the oldest. */
struct waiting {
    uint32_t first, last; /* 1 + the index of a row in `links`, or 0 */
};
struct waiting_link {
    uint32_t operation, next;
};
struct waiting_list {
    LIST(struct waiting) connections;
    LIST(struct waiting_link) links;
};

static struct waiting *waiting_on(struct traffic_reader *x, struct waiting_list *all, const struct real_event *e)
{
    while (all->connections.n <= e->number && !x->arena.failed)
        *LIST_ADD(&x->arena, &all->connections) = (struct waiting){0};
    return x->arena.failed ? &all->connections.spare : &all->connections.row[e->number];
}

/* Nothing tells the reads of such a protocol from its writes, and a request need not have an answer. Nor is it known
 * when a datagram arrives. */
static void add_other_request(struct traffic_reader *x, struct waiting_list *all, const struct real_event *e)
{
    const uint32_t index = traffic_add(x, e, real_text(x->run, e), e->is_datagram ? CHANGE_UNKNOWN : CHANGE_TRIED);
    struct real_operation *o = traffic_operation(x, index);
    o->shape = request_kind(x->run, e);
    if (e->is_datagram)
        o->from = real_number(x->run, e);
    if (e->is_datagram || e->arrived != 0)
        o->commit = COMMIT_DONE;
    struct waiting *w = waiting_on(x, all, e);
    *LIST_ADD(&x->arena, &all->links) = (struct waiting_link){index, 0};
    if (x->arena.failed)
        return;
    *(w->first == 0 ? &w->first : &all->links.row[w->last - 1].next) = all->links.n;
    w->last = all->links.n;
}

static void add_other_reply(struct traffic_reader *x, struct waiting_list *all, const struct real_event *reply)
{
    const uint32_t number = real_number(x->run, reply);
    for (struct waiting *w = waiting_on(x, all, reply); w->first != 0 && !x->arena.failed;) {
        const struct waiting_link *link = &all->links.row[w->first - 1];
        struct real_operation *o = traffic_operation(x, link->operation);
        if (o->event->arrived == 0 || o->event->arrived >= number)
            return;
        o->to = o->ends = number;
        w->first = link->next;
    }
}

/* SQLite writes no page if an UPDATE stores the values that the row already has. */
static void add_sqlite_transaction(struct traffic_reader *x, const struct real_event *e)
{
    struct real_operation *o = add_operation(x, e, e->size != 0 ? CHANGE_MADE : CHANGE_NO_BYTES);
    o->shape = hash_step(request_shape(x->run, e), e->size);
    o->ends = e->number == 0 ? NONE32 : e->number;
    if (e->size != 0 ? !e->is_committed : e->number == 0)
        o->commit = COMMIT_NEVER;
}

static void add_file_change(struct traffic_reader *x, const struct real_event *e)
{
    const char *text = real_text(x->run, e);
    if (e->kind == REAL_WRITES && e->is_of_sqlite)
        add_sqlite_transaction(x, e);
    else if (e->kind == REAL_WRITES || real_begins_with(text, "rename"))
        add_operation(x, e, CHANGE_MADE)->shape = request_shape(x->run, e);
    else if (real_begins_with(text, "create|overwrite|remove|mkdir|rmdir"))
        add_operation(x, e, CHANGE_NO_BYTES)->shape = request_shape(x->run, e);
}

static void add_other_operations(struct traffic_reader *x, const struct real_plan *plan, const bool *is_unread)
{
    struct waiting_list waiting = {0};
    for (const struct real_event *e = x->run->events; e < x->run->events + x->run->n_events; e++) {
        const bool is_other = e->protocol == PROTOCOL_OTHER || e->is_datagram || is_unread[e - x->run->events];
        if (e->kind == REAL_SENDS && e->is_reply)
            add_other_reply(x, &waiting, e);
        else if (real_is_worker(plan, e->node) && e->kind == REAL_SENDS && is_other)
            add_other_request(x, &waiting, e);
        else if (real_is_worker(plan, e->node) && (e->kind == REAL_WRITES || e->kind == REAL_FILE))
            add_file_change(x, e);
    }
}

/* --- the run ------------------------------------------------------------------------------------------------- */

/* A server that has started again knows nothing of the requests that it had left without an answer. */
static void end_at_restarts(struct traffic_reader *x)
{
    LIST(uint32_t) starts = {0};
    for (const struct real_event *e = x->run->events; e < x->run->events + x->run->n_events; e++)
        if (e->kind == REAL_STARTS && e->process == 0)
            *LIST_ADD(&x->arena, &starts) = real_number(x->run, e);
    for (struct real_operation *o = x->operations.row; o < LIST_END(&x->operations); o++)
        for (uint32_t i = 0; i < starts.n && o->to == NONE32 && o->event->arrived != 0; i++)
            if (x->run->events[starts.row[i] - 1].node == o->event->to && starts.row[i] > o->from)
                o->to = o->ends = starts.row[i];
}

/* A counting sort, because the requests of one event must keep their order. */
static void keep_by_event(struct traffic_reader *x)
{
    struct real_run *run = x->run;
    uint32_t *place = arena_alloc(&x->arena, (run->n_events + 1) * sizeof *place);
    struct real_operation *sorted = arena_alloc(&run->arena, (x->operations.n + 1) * sizeof *sorted);
    if (place == NULL || sorted == NULL)
        return;
    for (const struct real_operation *o = x->operations.row; o < LIST_END(&x->operations); o++)
        place[real_number(run, o->event)]++;
    for (uint32_t i = 0; i < run->n_events; i++)
        place[i + 1] += place[i];
    for (const struct real_operation *o = x->operations.row; o < LIST_END(&x->operations); o++)
        sorted[place[o->event - run->events]++] = *o;
    run->operations = sorted;
    run->n_operations = x->operations.n;
}

static size_t append_part(char text[REAL_TEXT_BYTES], size_t n, const char *separator, const char *part)
{
    if (n >= REAL_TEXT_BYTES || part[0] == '\0')
        return n;
    return append_text(text, REAL_TEXT_BYTES, append_text(text, REAL_TEXT_BYTES, n, n > 0 ? separator : ""), part);
}

static void set_exchange(struct real_run *run, uint32_t event, struct real_exchange exchange)
{
    struct real_exchange *kept = arena_alloc(&run->arena, sizeof *kept);
    if (kept != NULL)
        *kept = exchange;
    run->events[event - 1].exchange = kept;
}

/* For the requests of one event, which begin at `o`. Returns the operation after them. */
static const struct real_operation *add_exchange(struct real_run *run, const struct real_operation *o)
{
    char requests[REAL_TEXT_BYTES], answers[REAL_TEXT_BYTES];
    size_t n_requests = 0, n_answers = 0;
    const struct real_event *e = o->event;
    struct real_exchange exchange = {0};
    requests[0] = answers[0] = '\0';
    for (; o < run->operations + run->n_operations && o->event == e; o++) {
        n_requests = append_part(requests, n_requests, "; ", o->text);
        n_answers = append_part(answers, n_answers, e->protocol == PROTOCOL_REDIS ? " " : "; ", o->answer);
        if (o->answered != NULL)
            exchange.answered = o->answered;
        exchange.has_changed_data |= o->change == CHANGE_MADE;
        exchange.changes_schema |= o->changes_schema;
        if (o->is_confirmed)
            set_exchange(run, o->ends, (struct real_exchange){.confirms = e});
    }
    if (e->kind == REAL_SENDS && e->protocol != PROTOCOL_OTHER) {
        exchange.requests = arena_text(&run->arena, requests, strlen(requests));
        exchange.answers = arena_text(&run->arena, answers, strlen(answers));
        set_exchange(run, real_number(run, e), exchange);
    }
    return o;
}

bool real_read_operations(const struct real_plan *plan, struct real_run *run)
{
    struct traffic_reader x = {.run = run};
    bool *is_unread = arena_alloc(&x.arena, run->n_events + 1);
    if (is_unread != NULL) {
        read_connections(&x, is_unread);
        if (x.has_learnt_late) {
            x.operations.n = 0;
            read_connections(&x, is_unread);
        }
        add_other_operations(&x, plan, is_unread);
        end_at_restarts(&x);
        keep_by_event(&x);
    }
    const bool is_whole = !x.arena.failed && !run->arena.failed;
    for (const struct real_operation *o = run->operations; is_whole && o < run->operations + run->n_operations;)
        o = add_exchange(run, o);
    arena_free(&x.arena);
    free(run->traffic);
    run->traffic = NULL;
    run->n_traffic_bytes = 0;
    return is_whole && !run->arena.failed;
}
