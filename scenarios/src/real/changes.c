/* SPDX-License-Identifier: MIT
 *
 * changes.c - lists the changes that the nodes of a run have made to data, and when each took effect.
 *
 *     PostgreSQL       a statement that changed rows, at the answer that commits its transaction
 *     Redis            a command that does not only read, within the instant of its answer
 *     another server   any request, between its arrival and its answer
 *     a shared file    a write, a rename, or a writing transaction of SQLite
 */
#include "scenarios/src/real/changes.h"

#include <string.h>

struct connection {
    uint32_t newest_open; /* 1 + the index of its latest request that is not yet answered or committed */
    bool has_failed;      /* its latest statement has failed */
};

struct change_lister {
    struct changes *out;
    const struct real_run *run;
    LIST(struct connection) connections;
    uint32_t instant_begins; /* the first event that has the current time */
};

static struct change *add_change(struct change_lister *x, const struct real_event *e, enum change_kind kind)
{
    struct change *c = LIST_ADD(&x->out->arena, &x->out->list);
    const uint32_t number = real_number(x->run, e);
    *c = (struct change){.event = e, .kind = kind, .from = number, .to = number, .ends = number};
    return c;
}

static struct connection *connection_of(struct change_lister *x, const struct real_event *e)
{
    while (x->connections.n <= e->number && !x->out->arena.failed)
        *LIST_ADD(&x->out->arena, &x->connections) = (struct connection){0};
    return x->out->arena.failed ? &x->connections.spare : &x->connections.row[e->number];
}

/* Without an answer, a request may have taken effect at any time after it arrived. PostgreSQL always answers. */
static void add_request(struct change_lister *x, const struct real_event *e)
{
    struct connection *connection = connection_of(x, e);
    const bool is_sql = e->protocol >= PROTOCOL_POSTGRES;
    connection->has_failed = false;
    if (e->protocol != PROTOCOL_OTHER && (request_is_handshake(x->run, e) || request_only_reads(x->run, e)))
        return;
    struct change *c = add_change(x, e, is_sql ? CHANGE_NONE : CHANGE_DATA);
    c->from = e->arrived;
    c->to = c->ends = NONE32;
    c->is_lost = is_sql || e->arrived == 0;
    c->previous_open = connection->newest_open;
    connection->newest_open = x->out->list.n;
}

/* This function and the next return whether the answer settles the change. */
static bool take_sql_answer(const struct change_lister *x, struct change *c, const struct real_event *answer,
                            bool has_failed)
{
    if (!c->is_answered && (answer->reply & REPLY_CHANGED_ROWS || request_may_hide_write(x->run, c->event)))
        c->kind = CHANGE_DATA;
    c->is_answered |= answer->reply & REPLY_IS_LAST;
    if (!(answer->reply & REPLY_ENDS_TRANSACTION))
        return false;
    c->from = real_number(x->run, answer);
    c->is_lost = has_failed;
    return true;
}

/* Redis executes the commands of all ready clients first, and then answers them in another order. */
static bool take_other_answer(const struct change_lister *x, struct change *c, const struct real_event *answer)
{
    const char *text = real_text(x->run, answer);
    if (answer->protocol != PROTOCOL_REDIS)
        return true;
    if (answer->reply & REPLY_FAILED || strcmp(text, "nil") == 0)
        c->kind = CHANGE_NONE;
    c->from = x->instant_begins;
    return strcmp(text, "QUEUED") != 0;
}

static void add_answer(struct change_lister *x, const struct real_event *answer)
{
    struct connection *connection = connection_of(x, answer);
    const uint32_t number = real_number(x->run, answer);
    connection->has_failed |= answer->reply & REPLY_FAILED;
    for (uint32_t *link = &connection->newest_open; *link != 0 && !x->out->arena.failed;) {
        struct change *c = &x->out->list.row[*link - 1];
        if (c->event->arrived != 0 && c->event->arrived < number &&
            (answer->protocol >= PROTOCOL_POSTGRES ? take_sql_answer(x, c, answer, connection->has_failed)
                                                   : take_other_answer(x, c, answer))) {
            c->to = c->ends = number;
            *link = c->previous_open;
        } else {
            link = &c->previous_open;
        }
    }
}

/* SQLite writes no page if an UPDATE stores the values that the row already has. */
static void add_file_change(struct change_lister *x, const struct real_event *e)
{
    if (e->kind == REAL_WRITES && e->is_of_sqlite) {
        struct change *c = add_change(x, e, e->size != 0 ? CHANGE_DATA : CHANGE_UNSURE);
        c->is_lost = e->number == 0 && e->size == 0;
        c->ends = c->is_lost ? NONE32 : e->number;
    } else if (e->kind == REAL_WRITES || real_begins_with(real_text(x->run, e), "rename")) {
        (void)add_change(x, e, CHANGE_DATA);
    } else if (real_begins_with(real_text(x->run, e), "create|overwrite|remove|mkdir|rmdir")) {
        (void)add_change(x, e, CHANGE_UNSURE);
    }
}

void changes_list(struct changes *out, const struct real_plan *plan, const struct real_run *run)
{
    struct change_lister x = {.out = out, .run = run};
    *out = (struct changes){0};
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        if (e == run->events || e->at > e[-1].at)
            x.instant_begins = real_number(run, e);
        if (e->kind == REAL_SENDS && e->is_reply)
            add_answer(&x, e);
        else if (!real_is_worker(plan, e->node))
            continue;
        else if (e->kind == REAL_SENDS && !e->is_datagram)
            add_request(&x, e);
        else if (e->kind == REAL_WRITES || e->kind == REAL_FILE)
            add_file_change(&x, e);
    }
}
