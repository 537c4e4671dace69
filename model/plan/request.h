/* SPDX-License-Identifier: MIT
 *
 * request.h - the kinds of requests that clients send, one row each.
 */
#ifndef FENCEPOST_MODEL_REQUEST_H
#define FENCEPOST_MODEL_REQUEST_H

#include "sim/base/base.h"

/* What the trace calls messages. Only a file with transactions, sessions or replicas gets their words as names. */
/* clang-format off */
#define COMMON_MESSAGES(X) \
    X(ASK, "ask") X(GRANT, "grant") X(TURN, "turn") X(QUEUED, "queued") X(REFUSAL, "refusal") X(RENEW, "renew") \
    X(EXTENDED, "extended") X(RELEASE, "release") X(FREED, "freed") X(READ, "read") X(VALUE, "value") \
    X(WRITE, "write") X(WRITTEN, "written") X(DELETE, "delete") X(FENCE, "fence") X(PING, "ping") X(PONG, "pong") \
    X(VOTE, "vote") X(CLAIM, "claim") X(JOB, "job") X(HEARTBEAT, "heartbeat") X(COMPLETE, "complete") \
    X(FINISHED, "finished") X(FAIL, "fail") X(RETURNED, "returned") X(ENQUEUE, "enqueue") X(ADDED, "added") \
    X(REAP, "reap") X(LIST, "list") X(VERDICT, "verdict") X(REQUEUE, "requeue") X(UPDATE, "update") \
    X(INSERT, "insert") X(CHANGED, "changed") X(ROW, "row")
#define TRANSACTION_MESSAGES(X) X(BEGIN, "begin") X(BEGUN, "begun") X(COMMIT, "commit") X(COMMITTED, "committed")
#define SESSION_MESSAGES(X) X(OPEN, "open") X(BEAT, "beat") X(CLOSE, "close") X(SESSION, "session") X(CLOSED, "closed")
#define REPLICA_MESSAGES(X) \
    X(PROMOTE, "promote") X(DEMOTE, "demote") X(ATTACH, "attach") X(CONFIGURE, "configure") X(POWER_OFF, "power-off") \
    X(DONE, "done") X(LOG, "log") X(COPIED, "copied") X(CHECK, "check")
/* clang-format on */
#define X(id, text) WHAT_##id,
enum message_word { COMMON_MESSAGES(X) TRANSACTION_MESSAGES(X) SESSION_MESSAGES(X) REPLICA_MESSAGES(X) MESSAGE_WORDS };
#undef X

/* What a request is about. That says what the four arguments of its call mean: see enum call_arg. */
enum request_about {
    ABOUT_LOCK,
    ABOUT_JOB,
    ABOUT_REGISTER,
    ABOUT_ROW,
    ABOUT_NODE,
    ABOUT_SESSION,
    ABOUT_TRANSACTION,
    ABOUT_REPLICA
};
/* Whether its answer waits for the disk. SYNC_DURABLE: only with durable-grant. */
enum request_sync { SYNC_NEVER, SYNC_DURABLE, SYNC_ALWAYS };

/* X(ID, its message, the message that says yes, about, sync, stamped, writes) */
#define REQUEST_TABLE(X)                                                                     \
    X(REQ_ASK, WHAT_ASK, WHAT_GRANT, ABOUT_LOCK, SYNC_DURABLE, true, false)                  \
    X(REQ_VOTE, WHAT_ASK, WHAT_VOTE, ABOUT_LOCK, SYNC_DURABLE, true, false)                  \
    X(REQ_RENEW, WHAT_RENEW, WHAT_EXTENDED, ABOUT_LOCK, SYNC_DURABLE, true, false)           \
    X(REQ_RELEASE, WHAT_RELEASE, WHAT_FREED, ABOUT_LOCK, SYNC_DURABLE, false, false)         \
    X(REQ_FORCE, WHAT_RELEASE, WHAT_FREED, ABOUT_LOCK, SYNC_DURABLE, false, false)           \
    X(REQ_CLAIM, WHAT_CLAIM, WHAT_JOB, ABOUT_JOB, SYNC_DURABLE, true, false)                 \
    X(REQ_HEARTBEAT, WHAT_HEARTBEAT, WHAT_EXTENDED, ABOUT_JOB, SYNC_DURABLE, true, false)    \
    X(REQ_COMPLETE, WHAT_COMPLETE, WHAT_FINISHED, ABOUT_JOB, SYNC_DURABLE, true, false)      \
    X(REQ_FAIL, WHAT_FAIL, WHAT_RETURNED, ABOUT_JOB, SYNC_DURABLE, true, false)              \
    X(REQ_ENQUEUE, WHAT_ENQUEUE, WHAT_ADDED, ABOUT_JOB, SYNC_ALWAYS, false, false)           \
    X(REQ_REAP, WHAT_REAP, WHAT_LIST, ABOUT_JOB, SYNC_NEVER, false, false)                   \
    X(REQ_VERDICT, WHAT_VERDICT, WHAT_RETURNED, ABOUT_JOB, SYNC_DURABLE, false, false)       \
    X(REQ_REQUEUE, WHAT_REQUEUE, WHAT_RETURNED, ABOUT_JOB, SYNC_DURABLE, false, false)       \
    X(REQ_READ, WHAT_READ, WHAT_VALUE, ABOUT_REGISTER, SYNC_NEVER, false, false)             \
    X(REQ_WRITE, WHAT_WRITE, WHAT_WRITTEN, ABOUT_REGISTER, SYNC_ALWAYS, false, true)         \
    X(REQ_DELETE, WHAT_DELETE, WHAT_WRITTEN, ABOUT_REGISTER, SYNC_ALWAYS, false, true)       \
    X(REQ_FENCE, WHAT_FENCE, WHAT_WRITTEN, ABOUT_REGISTER, SYNC_ALWAYS, false, false)        \
    X(REQ_UPDATE, WHAT_UPDATE, WHAT_CHANGED, ABOUT_ROW, SYNC_ALWAYS, false, false)           \
    X(REQ_INSERT, WHAT_INSERT, WHAT_CHANGED, ABOUT_ROW, SYNC_ALWAYS, false, false)           \
    X(REQ_ERASE, WHAT_DELETE, WHAT_CHANGED, ABOUT_ROW, SYNC_ALWAYS, false, false)            \
    X(REQ_GET, WHAT_READ, WHAT_ROW, ABOUT_ROW, SYNC_NEVER, false, false)                     \
    X(REQ_PING, WHAT_PING, WHAT_PONG, ABOUT_NODE, SYNC_NEVER, false, false)                  \
    X(REQ_OPEN, WHAT_OPEN, WHAT_SESSION, ABOUT_SESSION, SYNC_ALWAYS, false, false)           \
    X(REQ_BEAT, WHAT_BEAT, WHAT_SESSION, ABOUT_SESSION, SYNC_NEVER, false, false)            \
    X(REQ_CLOSE, WHAT_CLOSE, WHAT_CLOSED, ABOUT_SESSION, SYNC_ALWAYS, false, false)          \
    X(REQ_BEGIN, WHAT_BEGIN, WHAT_BEGUN, ABOUT_TRANSACTION, SYNC_ALWAYS, false, false)       \
    X(REQ_COMMIT, WHAT_COMMIT, WHAT_COMMITTED, ABOUT_TRANSACTION, SYNC_ALWAYS, false, false) \
    X(REQ_STATUS, WHAT_PING, WHAT_PONG, ABOUT_REPLICA, SYNC_NEVER, false, false)             \
    X(REQ_PROMOTE, WHAT_PROMOTE, WHAT_DONE, ABOUT_REPLICA, SYNC_ALWAYS, false, false)        \
    X(REQ_DEMOTE, WHAT_DEMOTE, WHAT_DONE, ABOUT_REPLICA, SYNC_ALWAYS, false, false)          \
    X(REQ_ATTACH, WHAT_ATTACH, WHAT_DONE, ABOUT_REPLICA, SYNC_ALWAYS, false, false)          \
    X(REQ_CONFIGURE, WHAT_CONFIGURE, WHAT_DONE, ABOUT_REPLICA, SYNC_ALWAYS, false, false)    \
    X(REQ_POWER_OFF, WHAT_POWER_OFF, WHAT_DONE, ABOUT_REPLICA, SYNC_NEVER, false, false)

#define X(id, ...) id,
enum request { REQUEST_TABLE(X) REQUESTS };
#undef X

struct request_row {
    uint8_t what, yes; /* enum message_word */
    uint8_t about;     /* enum request_about */
    uint8_t sync;      /* enum request_sync */
    bool stamped;      /* it carries the client's wall time */
    bool writes;       /* a yes gives the key of a store a new version, which no-lost-ack then expects to stay */
};
extern const struct request_row request_table[REQUESTS];

#endif
