/* SPDX-License-Identifier: MIT
 *
 * postgres_stream.c - reads one connection to PostgreSQL, and tells what each statement did (operations.h).
 *
 * It follows the chapter "Frontend/Backend Protocol" of PostgreSQL's manual. The client's messages give a list of
 * *steps* that the server owes an answer to, and the server's messages then go through that list in order:
 *
 *     the client sends               the server ends its answer with
 *     Parse                          ParseComplete
 *     Execute                        a tag such as "UPDATE 1"; or PortalSuspended, if the client limited the rows
 *     Query                          a tag for each statement, and then ReadyForQuery
 *     Sync                           ReadyForQuery, which says whether a transaction is open
 *
 * After an error, the server skips all steps up to the next Sync, or to the end of the Query. A statement that has run
 * is *open* until its transaction commits or rolls back. If an answer fits no step, the reading stops, and the
 * remaining statements count as unanswered.
 */
#include "scenarios/src/real/operations.h"

#include <stdio.h>
#include <string.h>

enum { ROWS_KEPT = 3, ROW_BYTES = 300 };

struct sql_message {
    unsigned char type;
    const unsigned char *bytes; /* from its type on */
    const char *body;
    size_t size, n; /* of both */
    const struct real_event *first, *last;
};

/* A statement with its words, and with its values if it is bound to a portal. */
struct sql {
    const char *text;
    struct sql_statement statement;
};

enum step_kind { STEP_PARSE, STEP_EXECUTE, STEP_OF_QUERY, STEP_SYNC, STEP_END_OF_QUERY };

struct step {
    enum step_kind kind;
    const struct real_event *event;
    struct sql sql;
    uint32_t operation; /* NONE32: it runs no statement */
    bool is_open;
    bool is_in_doubt; /* a rollback to a savepoint may have undone it */
};

struct postgres_reader {
    struct traffic_reader *traffic;
    struct interner names; /* of prepared statements and portals, behind 'S' and 'P' */
    LIST(struct sql) named;
    LIST(struct step) steps;

    size_t at;                 /* in the received stream */
    uint32_t next, first_open; /* steps: the one that is answered next, and the first of the current transaction */
    uint32_t first_savepoint, last_savepoint; /* steps of the current transaction, or 0 */
    bool has_failed;
    char rows[ROWS_KEPT * (ROW_BYTES + 2) + 1];
    uint32_t n_rows;
};

/* False: the stream ends before the message does, or its length is impossible. */
static bool read_message(const struct stream *s, size_t *at, struct sql_message *m)
{
    if (s->size - *at < 5)
        return false;
    const unsigned char *bytes = s->bytes + *at;
    const size_t length = big_endian(bytes + 1);
    if (length < 4 || length > s->size - *at - 1)
        return false;
    *m = (struct sql_message){bytes[0],
                              bytes,
                              (const char *)bytes + 5,
                              length + 1,
                              length - 4,
                              stream_event(s, *at),
                              stream_event(s, *at + length)};
    *at += m->size;
    return true;
}

/* The offset behind the text with a NUL that begins at `at`. */
static size_t behind_text(const struct sql_message *m, size_t at)
{
    return at >= m->n ? m->n : at + strnlen(m->body + at, m->n - at - 1) + 1;
}

/* --- the client's messages ----------------------------------------------------------------------------------- */

/* The statement ('S') or portal ('P') whose name begins at `at`. An unknown one may do anything. */
static struct sql *named(struct postgres_reader *r, char kind, const struct sql_message *m, size_t at)
{
    char name[1 + REAL_NAME_BYTES]; /* the server also cuts names to 63 bytes */
    const size_t n = strnlen(m->body + at, m->n - at < REAL_NAME_BYTES ? m->n - at : REAL_NAME_BYTES - 1);
    name[0] = kind;
    memcpy(name + 1, m->body + at, n);
    const uint32_t i = intern(&r->traffic->arena, &r->names, name, n + 1);
    if (i < r->named.n)
        return &r->named.row[i];
    struct sql *sql = LIST_ADD(&r->traffic->arena, &r->named);
    *sql = (struct sql){"", {.change = CHANGE_UNKNOWN, .hidden = CHANGE_UNKNOWN}};
    return sql;
}

static uint32_t add_statement(struct traffic_reader *x, const struct real_event *e, const struct sql *sql)
{
    const uint32_t index = traffic_add(x, e, sql->text, sql->statement.change);
    traffic_operation(x, index)->shape = sql_shape(sql->text);
    traffic_operation(x, index)->changes_schema = sql->statement.changes_schema;
    return index;
}

static void add_step(struct postgres_reader *r, enum step_kind kind, const struct real_event *e, struct sql sql)
{
    const bool runs = kind == STEP_EXECUTE || kind == STEP_OF_QUERY;
    const uint32_t operation = runs ? add_statement(r->traffic, e, &sql) : NONE32;
    *LIST_ADD(&r->traffic->arena,
              &r->steps) = (struct step){.kind = kind, .event = e, .sql = sql, .operation = operation};
}

static bool next_sql(struct postgres_reader *r, const struct sql_message *m, size_t *at, size_t end, struct sql *out)
{
    *out = (struct sql){.text = ""};
    if (!sql_next_statement(m->body, end, at, &out->statement))
        return false;
    out->text = traffic_words(r->traffic, PROTOCOL_OTHER, false, m->bytes + 5 + out->statement.begins,
                              out->statement.ends - out->statement.begins);
    return true;
}

static void take_bind(struct postgres_reader *r, const struct sql_message *m)
{
    char text[REAL_TEXT_BYTES];
    struct real_message values = {.bytes = m->bytes, .size = m->size, .protocol = PROTOCOL_POSTGRES};
    struct sql sql = *named(r, 'S', m, behind_text(m, 0));
    request_describe(&values);
    size_t n = append_text(text, sizeof text, 0, sql.text);
    n = append_text(text, sizeof text, n, n > 0 ? "; " : "");
    (void)append_text(text, sizeof text, n, values.words);
    sql.text = arena_text(&r->traffic->run->arena, text, strlen(text));
    *named(r, 'P', m, 0) = sql;
}

/* Besides the four above: B (Bind), F (FunctionCall), and d, c and f, which carry and end the data of a COPY. */
static void take_request(struct postgres_reader *r, const struct sql_message *m)
{
    struct sql sql = {.text = ""};
    size_t at = m->type == 'P' ? behind_text(m, 0) : 0;
    switch (m->type) {
    case 'P':
        (void)next_sql(r, m, &at, behind_text(m, at), &sql);
        *named(r, 'S', m, 0) = sql;
        add_step(r, STEP_PARSE, m->last, sql);
        break;
    case 'B': take_bind(r, m); break;
    case 'E': add_step(r, STEP_EXECUTE, m->last, *named(r, 'P', m, 0)); break;
    case 'S': add_step(r, STEP_SYNC, m->last, sql); break;
    case 'Q':
        while (next_sql(r, m, &at, m->n, &sql))
            add_step(r, STEP_OF_QUERY, m->last, sql);
        add_step(r, STEP_END_OF_QUERY, m->last, sql);
        break;
    case 'F':
        add_step(r, STEP_OF_QUERY, m->last, (struct sql){"FUNCTION CALL", {.change = CHANGE_UNKNOWN}});
        add_step(r, STEP_END_OF_QUERY, m->last, sql);
        break;
    case 'd':
    case 'c':
    case 'f': /* the server ignores a Sync while it waits for the data */
        if (r->steps.n > 0 && r->steps.row[r->steps.n - 1].kind == STEP_SYNC)
            r->steps.n--;
        break;
    default: break;
    }
}

/* The first messages have no type. The server answers a request for encryption with one byte, which is N if it refuses.
 * Returns where the typed messages begin; 0: none can be read. */
static size_t read_opening(struct postgres_reader *r)
{
    enum { VERSION_3 = 3, SPECIAL_REQUEST = 1234 };
    const struct stream *sent = &r->traffic->sent, *received = &r->traffic->received;
    for (size_t at = 0, length; sent->size - at >= 8; at += length) {
        const uint32_t major = big_endian(sent->bytes + at + 4) >> 16;
        length = big_endian(sent->bytes + at);
        if (length < 8 || length > sent->size - at)
            return 0;
        if (major == VERSION_3) {
            add_step(r, STEP_SYNC, stream_event(sent, at), (struct sql){.text = ""});
            return at + length;
        }
        if (major != SPECIAL_REQUEST)
            return 0;
        if (at + length == sent->size) /* the client has given up, or has only cancelled a statement */
            return sent->size;
        if (r->at == received->size || received->bytes[r->at++] != 'N')
            return 0;
    }
    return 0;
}

/* --- transactions -------------------------------------------------------------------------------------------- */

/* Gives the open statements from step `first` on their outcome. They took effect between `from` and the reply. */
static void close_steps(struct postgres_reader *r, uint32_t first, enum commit commit, uint32_t from, uint32_t reply)
{
    for (uint32_t i = first; i < r->next; i++) {
        struct step *s = &r->steps.row[i];
        if (!s->is_open)
            continue;
        struct real_operation *o = traffic_operation(r->traffic, s->operation);
        const bool is_procedure = s->sql.statement.is_procedure;
        s->is_open = false;
        o->commit = (commit == COMMIT_DONE ? s->is_in_doubt : is_procedure) ? COMMIT_UNKNOWN : commit;
        o->from = is_procedure ? s->event->arrived : from;
        o->to = o->ends = reply;
        o->is_confirmed = o->commit == COMMIT_DONE && o->change == CHANGE_MADE;
    }
}

static void end_transaction(struct postgres_reader *r, enum commit commit, uint32_t from, uint32_t reply)
{
    for (uint32_t i = r->first_open, transaction = 0; i < r->next; i++) {
        if (r->steps.row[i].operation == NONE32)
            continue;
        struct real_operation *o = traffic_operation(r->traffic, r->steps.row[i].operation);
        o->transaction = transaction = transaction == 0 ? o->transaction : transaction;
    }
    close_steps(r, r->first_open, commit, from, reply);
    r->first_open = r->next;
    r->first_savepoint = r->last_savepoint = 0;
}

/* If ReadyForQuery comes next, its status: I for idle, T in a transaction, or E in a failed one. Else 0. */
static char next_status(const struct postgres_reader *r)
{
    struct sql_message m;
    for (size_t at = r->at; read_message(&r->traffic->received, &at, &m);) {
        if (m.type == 'Z' && m.n == 1)
            return m.body[0];
        if (m.type != 'N' && m.type != 'S' && m.type != 'A') /* notices of three kinds */
            break;
    }
    return 0;
}

/* The server holds back its tags until it is done with all that the client has sent. So the reply dates a COMMIT
 * exactly only if nothing else came after it. */
static void take_commit(struct postgres_reader *r, const struct step *s, uint32_t reply)
{
    const bool is_last = next_status(r) != 0 && r->next < r->steps.n && s[1].event == s->event;
    end_transaction(r, COMMIT_DONE, is_last ? reply : s->event->arrived, reply);
}

/* A rollback to a savepoint has the same tag as one of the whole transaction. It undoes at least what came after the
 * latest savepoint, and at most what came after the first. */
static void take_rollback(struct postgres_reader *r, uint32_t reply)
{
    const char status = next_status(r);
    if (r->last_savepoint == 0 || status == 'I') {
        end_transaction(r, COMMIT_NEVER, reply, reply);
        return;
    }
    close_steps(r, r->last_savepoint, COMMIT_NEVER, reply, reply);
    for (uint32_t i = status == 'T' ? r->first_savepoint : r->first_open; i < r->last_savepoint; i++)
        r->steps.row[i].is_in_doubt = true;
}

/* --- the server's messages ----------------------------------------------------------------------------------- */

/* Until the server says more, a statement that has run does not commit. */
static void open_step(struct postgres_reader *r, struct step *s)
{
    s->is_open = true;
    traffic_operation(r->traffic, s->operation)->commit = COMMIT_NEVER;
}

static void take_row(struct postgres_reader *r, const struct sql_message *m)
{
    if (r->n_rows++ >= ROWS_KEPT)
        return;
    struct real_message row = {.bytes = m->bytes, .size = m->size, .is_reply = true, .protocol = PROTOCOL_POSTGRES};
    request_describe(&row);
    row.words[ROW_BYTES] = '\0';
    (void)append_text(r->rows, sizeof r->rows, append_text(r->rows, sizeof r->rows, strlen(r->rows), row.words), "; ");
}

static void set_answer(struct postgres_reader *r, struct real_operation *o, const struct sql_message *m,
                       const char *words)
{
    char answer[sizeof r->rows + ROW_BYTES];
    (void)append_text(answer, sizeof answer, append_text(answer, sizeof answer, 0, r->rows), words);
    o->answer = arena_text(&r->traffic->run->arena, answer, strlen(answer));
    o->answered = m->first;
    r->rows[0] = '\0';
    r->n_rows = 0;
}

/* A statement ends with C (CommandComplete), s (PortalSuspended) or I (EmptyQueryResponse). A write has run to its end
 * even if the client takes only some of the rows that it returns. */
static void take_result(struct postgres_reader *r, struct step *s, const struct sql_message *m)
{
    struct traffic_reader *x = r->traffic;
    struct real_operation *o = traffic_operation(x, s->operation);
    const char *tag = m->type == 'C' ? traffic_words(x, PROTOCOL_POSTGRES, true, m->bytes, m->size) : "";
    const char *count = strrchr(tag, ' ');
    const uint32_t reply = real_number(x->run, m->first);
    if (real_begins_with(tag, SQL_WRITES))
        o->change = count != NULL && strcmp(count, " 0") == 0 ? s->sql.statement.hidden : CHANGE_MADE;
    else if (m->type == 's' && s->sql.statement.is_write && r->n_rows > 0)
        o->change = CHANGE_MADE;
    set_answer(r, o, m, m->type == 's' ? "the client asked for no more rows" : tag);
    open_step(r, s);
    r->next++;
    if (strcmp(tag, "COMMIT") == 0) {
        take_commit(r, s, reply);
    } else if (strcmp(tag, "ROLLBACK") == 0) {
        take_rollback(r, reply);
    } else if (strcmp(tag, "PREPARE TRANSACTION") == 0) { /* any connection may commit it later */
        end_transaction(r, COMMIT_UNKNOWN, reply, NONE32);
    } else if (strcmp(tag, "SAVEPOINT") == 0) {
        r->last_savepoint = r->next;
        if (r->first_savepoint == 0)
            r->first_savepoint = r->next;
    }
}

/* The step stays unanswered until ReadyForQuery, because a fatal error can come after a commit. */
static void take_error(struct postgres_reader *r, struct step *s, const struct sql_message *m)
{
    struct traffic_reader *x = r->traffic;
    r->has_failed = true;
    r->rows[0] = '\0';
    r->n_rows = 0;
    if (s != NULL && s->kind == STEP_PARSE && (r->next + 1 == r->steps.n || s[1].kind != STEP_EXECUTE)) {
        s->sql.statement = (struct sql_statement){0};
        s->operation = add_statement(x, s->event, &s->sql);
    } else if (s != NULL && s->kind == STEP_PARSE) {
        s++;
    }
    if (s != NULL && s->operation != NONE32)
        set_answer(r, traffic_operation(x, s->operation), m,
                   traffic_words(x, PROTOCOL_POSTGRES, true, m->bytes, m->size));
}

/* False: no step waits for this message. */
static bool take_ready(struct postgres_reader *r, const struct sql_message *m)
{
    const uint32_t reply = real_number(r->traffic->run, m->first);
    const bool skips_to_sync = r->has_failed && r->steps.row[r->next].kind <= STEP_EXECUTE;
    uint32_t last = r->next;
    while (last < r->steps.n && r->steps.row[last].kind != STEP_SYNC &&
           (skips_to_sync || r->steps.row[last].kind != STEP_END_OF_QUERY))
        last++;
    if (last == r->steps.n || m->n != 1)
        return false;
    for (; r->next <= last; r->next++) {
        struct step *s = &r->steps.row[r->next];
        if (s->operation == NONE32)
            continue;
        struct real_operation *o = traffic_operation(r->traffic, s->operation);
        if (r->has_failed && !s->sql.statement.is_procedure)
            o->change = CHANGE_NONE;
        open_step(r, s);
    }
    if (m->body[0] == 'I')
        end_transaction(r, r->has_failed ? COMMIT_NEVER : COMMIT_DONE, reply, reply);
    r->has_failed = false;
    return true;
}

/* False: the message fits no step. */
static bool take_reply(struct postgres_reader *r, const struct sql_message *m)
{
    struct step *s = r->next < r->steps.n ? &r->steps.row[r->next] : NULL;
    switch (m->type) {
    case '1':
        if (s == NULL || s->kind != STEP_PARSE)
            return false;
        r->next++;
        return true;
    case 'D': take_row(r, m); return true;
    case 'C':
    case 's':
    case 'I':
        if (s == NULL || (s->kind != STEP_EXECUTE && s->kind != STEP_OF_QUERY))
            return s != NULL && m->type == 'I';
        take_result(r, s, m);
        return true;
    case 'E': take_error(r, s, m); return true;
    case 'Z': return s != NULL && take_ready(r, m);
    default: return true;
    }
}

size_t postgres_read(struct traffic_reader *x)
{
    struct postgres_reader r = {.traffic = x};
    struct sql_message m;
    size_t at = read_opening(&r);
    if (at == 0)
        return 0;
    while (read_message(&x->sent, &at, &m))
        take_request(&r, &m);
    while (!x->arena.failed && read_message(&x->received, &r.at, &m) && take_reply(&r, &m))
        continue;
    /* A step that has arrived, but has no answer, may have committed the open statements. */
    if (r.next < r.steps.n && r.steps.row[r.next].event->arrived != 0)
        end_transaction(&r, COMMIT_UNKNOWN, r.steps.row[r.next].event->arrived, NONE32);
    const bool is_invalid = x->sent.size - at >= 5 && big_endian(x->sent.bytes + at + 1) < 4;
    return is_invalid ? at : x->sent.size;
}
