/* SPDX-License-Identifier: MIT
 *
 * operations.h - what the nodes of a run did to data, and when it took effect.
 *
 * An *operation* is one statement or command, one transaction of SQLite, or one change of a shared file. It is not the
 * same as an event: a pipeline sends several commands in one write to its socket, and a long one takes several writes.
 * So each connection is read as two whole streams of bytes, by the specification of its protocol.
 *
 *  1. An operation has changed data, has not, or is unknown. "Has not" needs evidence in its text or its answer.
 *  2. What cannot be read, or has no answer, is unknown.
 *  3. Where a stream was cut into writes changes only the events of an operation.
 *
 * Many events share one instant, so moments are given as the numbers of events. NONE32 is later than all of them.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_OPERATIONS_H
#define FENCEPOST_SCENARIOS_REAL_OPERATIONS_H

#include "scenarios/src/real/real_part.h"

enum change {
    CHANGE_NONE,
    CHANGE_NO_BYTES, /* it made or removed a file, published a message, or took SQLite's write lock in vain */
    CHANGE_UNKNOWN,
    CHANGE_TRIED,     /* unknown too, but it is meant to write, as a script is that calls SET under a condition */
    CHANGE_UNGUARDED, /* the same, but the script may write and then refuse, as when it writes before its check */
    CHANGE_MADE
};

enum commit { COMMIT_DONE, COMMIT_UNKNOWN, COMMIT_NEVER };

struct real_operation {
    const struct real_event *event;    /* of a request, the write that has its last byte */
    const struct real_event *answered; /* or NULL */
    const char *text, *answer;
    uint64_t shape; /* equal for operations that one place in a program may make */
    enum change change;
    enum commit commit;
    uint32_t from, to;    /* it took effect somewhere between these two */
    uint32_t ends;        /* the event at which its transaction ends */
    bool is_confirmed;    /* the reply at `ends` tells the client of a change */
    uint32_t transaction; /* a number up to that of all operations, equal for those of one transaction */
    bool changes_schema;
};

/* --- for the readers of protocols ---------------------------------------------------------------------------- */

/* All that one side of a connection has sent. */
struct stream {
    const unsigned char *bytes;
    size_t size;
    const struct stream_piece *pieces;
    uint32_t n_pieces;
};

struct traffic_reader {
    struct real_run *run;
    LIST(struct real_operation) operations; /* its rows move when it grows */
    struct stream sent, received;           /* of the current connection */
    struct interner scripts;                /* the hashes of the Lua scripts that have been loaded or run */
    LIST(enum change) script_changes;
    bool has_learnt_late; /* the text of a script came after a connection that had run it by its hash */
    struct arena arena;   /* for all that the run does not keep */
};

const struct real_event *stream_event(const struct stream *s, size_t at); /* the write that has this byte */
/* The words of these bytes, as request.c gives them. The run owns them. */
const char *traffic_words(struct traffic_reader *x, enum real_protocol protocol, bool is_reply,
                          const unsigned char *bytes, size_t n);
/* Adds a request that has no answer yet, and returns its index. */
uint32_t traffic_add(struct traffic_reader *x, const struct real_event *e, const char *text, enum change change);
struct real_operation *traffic_operation(struct traffic_reader *x, uint32_t index);

/* Each adds the requests of the current connection, and returns how many of the sent bytes it has understood. */
size_t redis_read(struct traffic_reader *x);
size_t postgres_read(struct traffic_reader *x);

/* Lists of commands, for real_begins_with(). */
extern const char redis_reads[];          /* they change no data */
extern const char redis_messages[];       /* they only publish */
extern const char redis_counted_writes[]; /* they answer 0, or an empty list, only if they have changed nothing */

/* lua_paths.c */
bool lua_may_write_and_refuse(const unsigned char *text, size_t n);

/* sha1.c */
enum { SHA1_DIGITS = 40 };
void sha1_text(const unsigned char *bytes, size_t n, char out[SHA1_DIGITS + 1]);

/* sql_text.c */
struct sql_statement {
    size_t begins, ends; /* without the semicolon */
    enum change change;  /* as far as the text shows it */
    enum change hidden;  /* by a function or a WITH clause, whose rows PostgreSQL's answer does not count */
    bool is_write;       /* its main verb is one of SQL_WRITES */
    bool is_procedure;   /* it may commit by itself */
    bool changes_schema;
};
/* Reads the next statement from *at on. False: there is none. */
bool sql_next_statement(const char *text, size_t n, size_t *at, struct sql_statement *out);

/* request_kind.c */
uint64_t sql_shape(const char *words);

#endif
