/* SPDX-License-Identifier: MIT
 *
 * history.h - a trace, folded into spans of time: who held, believed, worked, stood still or was cut off.
 *
 *     records   grants w1    believes    pauses w1    expires    resumes    doubts
 *     holds     |-------------------------------------|
 *     believes               |========================----------------------|        = the service agrees
 *     paused                             |-----------------------|
 *
 * It is made from a roster and events, and knows no program. history_run.h makes it from a run.
 *
 * Pictures, exports, explanations and situations all read these spans. The rules do not, because a search keeps no
 * trace. Records are numbered from 1, and 0 means none.
 *
 * The *roster* (model/plan/roster.h) lists the actors and resources of a case. A *record* is an event of the trace, and
 * a *note* is a record that is not printed by default. A *resource* is a lock, job or row. A *lane* is one row of a
 * timeline. A *span* is an interval on a lane, and is *open* until a record ends it. The *fold* is the pass over the
 * trace.
 */
#ifndef FENCEPOST_SCENARIOS_HISTORY_H
#define FENCEPOST_SCENARIOS_HISTORY_H

#include "scenarios/src/history/history_replicas.h"
#include "sim/clock.h"

/* A lane is a process, or a quorum as a whole. Lanes are sorted by kind; a node is a client without a program.
 * A replica's lane also has its stores, tables and programs, and its power switch unless a fault hits that. */
enum lane_kind {
    LANE_LOCK,
    LANE_VOTER,
    LANE_QUEUE,
    LANE_CLIENT,
    LANE_NODE,
    LANE_STORE,
    LANE_TABLE,
    LANE_REPLICA,
    LANE_KINDS
};

struct lane {
    name_id name;
    uint16_t kind;
    uint16_t process, machine; /* NONE16 for a quorum */
    uint16_t service;          /* NONE16 for a quorum, a client or a node */
    uint16_t index;            /* which lock (also of a voter), queue, store, table or replica of the plan */
};

/* X(ID, name): the spans that a timeline draws. */
#define SPAN_TABLE(X)                                                                                  \
    /* what a service says */                                                                          \
    X(SPAN_HOLDS, "holds") /* a lock, until the service ends the grant, replaces it or forgets it */   \
    X(SPAN_VOTES, "votes")                                                                             \
    X(SPAN_ATTEMPT, "attempt") /* a job or row is granted */                                           \
    X(SPAN_WAITING, "waiting") /* a job can be claimed */                                              \
    X(SPAN_DONE, "done")                                                                               \
    X(SPAN_DEAD, "dead")                                                                               \
    X(SPAN_VALUE, "value") /* of a register or a plain column */                                       \
    X(SPAN_MARK, "mark")   /* the highest token that a store has seen from an issuer */                \
    /* replicas that run */                                                                            \
    X(SPAN_PRIMARY, "primary")                                                                         \
    X(SPAN_RIVAL, "rival")     /* a primary while `who` is one too */                                  \
    X(SPAN_STANDBY, "standby") /* `who` is its source */                                               \
    X(SPAN_LOG, "disk")        /* what a replica has on disk, also while it is down */                 \
    /* nodes that `lead` */                                                                            \
    X(SPAN_LEADS, "leads")     /* only in a timeline: HOLDS of the leadership, on the leader's lane */ \
    X(SPAN_LEADERS, "leaders") /* `value` nodes lead at once. The first two are `who` and `key` */     \
    /* threads */                                                                                      \
    X(SPAN_BELIEVES, "believes")                                                                       \
    X(SPAN_HAS, "has") /* the same for a row */                                                        \
    X(SPAN_ACTS, "acts")                                                                               \
    X(SPAN_WORKS, "works")                                                                             \
    X(SPAN_WAITS, "waits") /* for a lock or job */                                                     \
    /* faults */                                                                                       \
    X(SPAN_PAUSED, "paused")       /* `of` is the thread, or NONE16 for the process */                 \
    X(SPAN_SUSPENDED, "suspended") /* one for each lane of the machine */                              \
    X(SPAN_DOWN, "down")                                                                               \
    X(SPAN_STOPPING, "stopping") /* from SIGTERM to its end; `value` is the grace period */            \
    X(SPAN_SLOW, "slow")                                                                               \
    X(SPAN_PARTITION, "partition") /* `of` names the groups */                                         \
    X(SPAN_CUT, "cut")             /* `of` names the links */

enum span_kind {
#define X(id, name) id,
    SPAN_TABLE(X)
#undef X
        SPANS_DRAWN,
    SPAN_LEASE = SPANS_DRAWN, /* a grant as promised. It outlasts a crash or a second grant, so two can overlap */
    SPAN_ELECTED,             /* a candidate has won, and has given no vote back */
    SPAN_RUNS,                /* a program has not ended */
    SPAN_KINDS
};

struct interval {
    ns from, to;
};

struct span {
    ns from, to; /* an open span reaches to the end of the run, or to the end that its fault announced */
    struct value token;
    struct value value;          /* VALUE: the value. SLOW: by how much. WORKS: for how long. LOG: the position */
    int64_t first_token;         /* HOLDS, ATTEMPT: the token before the holder's renewals raised it */
    struct log_point made, gone; /* on a replica: the writes that begin and end it. Position 0: none */
    uint64_t votes;              /* HOLDS of a quorum: the voters that it rests on */
    /* BELIEVES, HAS, ACTS: the intervals in which the service agrees. They ascend and do not touch. */
    LIST(struct interval) truth;
    struct span *next;      /* in the order in which they began */
    struct span *next_open; /* of the same kind */
    struct span *before;    /* the previous state of the same lock, job, row, voter or register */
    uint32_t id;            /* counts along `next` */
    uint32_t first, last;   /* the records that begin and end it */
    uint32_t
        key; /* a thread's span: its client. MARK: its register or store. A quorum's: `who`. LOG: 1 + its last write */
    name_id of;    /* the lock, job, row, register or issuer; NONE16: nothing */
    uint16_t lane; /* the lane that the span is on; NONE16: the network */
    uint16_t who;  /* the lane that holds, believes or wrote; NONE16: nobody */
    uint8_t kind;
    bool lapsed;  /* ATTEMPT: this is the part after the end of its lease */
    bool shared;  /* HOLDS, LEASE: other readers may hold the lock too */
    bool overdue; /* HOLDS, VOTES: its time has run out, whether or not the service has noticed */
};

/* What a name in the trace stands for. NONE16: no such thing. */
struct name_ref {
    struct span *latest;    /* the latest state of a lock, job, row, voter or register, open or not; or NULL */
    uint16_t lane, process; /* for a machine: its first lane and process */
    uint16_t machine, client;
    uint16_t resource; /* a lock (also by a voter's name), a job in its quotes, or a row */
    uint16_t job;      /* the resource of the job with this text, which may read like any other name */
    uint16_t reg;
    uint16_t row, column; /* of a cell */
};

/* The clocks of a machine from a time and a record on. */
struct clock_state {
    ns from;
    uint32_t record;
    struct machine machine;
};

struct slew {
    ns until;
    int64_t ppb;
    uint16_t machine;
};

struct clock_history {
    LIST(struct clock_state) states;
};

/* Each replica has its own state of a row or register. `names` has those of one replica of a server at a time. */
struct replica_view {
    struct span **latest; /* by name, while `names` has another replica's */
    struct span *role, *log;
    uint16_t lane;
    uint16_t source; /* a replica; NONE16: none */
    bool serves;     /* its lane shows its data */
};

struct history {
    const struct roster *roster;
    ns end; /* of the trace */
    /* For readers, where the events come from a run (history_run.h); else NULL. The fold never looks at them. */
    const struct run *run;
    const struct model_plan *plan;
    const struct record *records;
    uint32_t n_records, n_lanes, n_spans;
    struct lane *lanes;
    struct name_ref *names;
    struct span *spans;
    struct clock_history *clocks; /* by machine */
    struct replica_logs logs;
    struct replica_view *replicas;
    struct arena arena; /* owns everything; `failed`: memory ran out */

    /* How far the fold has come. */
    ns now;
    uint32_t number; /* of the latest record */
    /* By kind, the spans under way; the last span; and a dummy for when memory runs out. */
    struct span *open[SPAN_KINDS], *newest, spare;
    struct judge *ledger;    /* it says who holds a lock with several holders; NULL: there is no such lock */
    LIST(struct slew) slews; /* under way */
    uint32_t *bad_news;      /* by client: the latest record in which a table showed that a row is not the client's */
    uint16_t viewed[ALL_REPLICAS_MAX]; /* by server: the replica whose states are in `names` */
    struct log_point entry;            /* the write that the latest record tells of. Position 0: none */
};

/* Folds a whole trace, with its notes, that ends at `end`. The roster and the records must outlive the history.
 * False: no memory. Free it in either case. */
bool history_fold(struct history *h, const struct roster *roster, const struct record *records, uint32_t n, ns end);
void history_free(struct history *h);
/* The same one record at a time, for a reader that looks at the open spans in between. */
bool history_begin(struct history *h, const struct roster *roster, const struct record *records, uint32_t n, ns end);
bool history_step(struct history *h);

/* A grant (span_is_grant()) of the resource at that time, or NULL. To list several, pass the last answer as `after`,
 * and NULL at first. A grant counts from its start up to, but not including, its end; an open one has no end. */
const struct span *history_holder_at(const struct history *h, uint16_t resource, ns at, const struct span *after);

/* An open span; NULL: there is none. */
struct span *span_find(const struct history *h, enum span_kind kind, uint32_t key, name_id of);
/* The body may end the span. */
#define FOR_OPEN(s, h, kind) for (struct span *s = (h)->open[kind]; s != NULL; s = s->next_open) /* NOLINT */

static inline bool span_is_open(const struct span *s) { return s != NULL && s->last == 0; }
static inline bool span_is_grant(const struct span *s)
{
    return (s->kind == SPAN_HOLDS || s->kind == SPAN_ATTEMPT) && !s->lapsed;
}

static inline const struct record *history_record(const struct history *h, uint32_t number)
{
    ASSERT(number > 0 && number <= h->n_records);
    return &h->records[number - 1];
}

/* The name may be NONE16. */
const struct name_ref *history_name(const struct history *h, name_id name);
/* The lane of a record's actor; NONE16: the network. */
static inline uint16_t history_lane(const struct history *h, const struct record *r)
{
    return h->names[r->on == 0 ? r->actor : h->roster->sim->processes[r->on - 1].name].lane;
}
/* The thread that made a record; NONE16: a service did. A replica's main program has the replica's name. */
static inline uint16_t history_client(const struct history *h, const struct record *r)
{
    return r->verb >= V_LOGS && r->verb < V_TAKES_LEAD && r->verb != V_RELIES ? NONE16 : h->names[r->actor].client;
}
/* The table of a row or cell; NONE16: the name is neither. */
uint16_t history_table(const struct history *h, name_id name);
/* The replica that sent the last message which led to a record; NONE16: it came from elsewhere. */
name_id history_answered_by(const struct history *h, uint32_t number);
/* The resource that a service's record is about; NONE16: none. */
uint16_t history_resource(const struct history *h, const struct record *r);
bool history_is_quorum(const struct history *h, uint16_t resource);
/* What a clock reads at a time. Changes after record `number` do not count: a clock can jump within one instant. */
ns history_clock(const struct history *h, uint16_t machine, enum clock_kind clock, ns at, uint32_t number);

/* Verbs that share a function also share the positions of these fields. history_test.c checks that. */
enum { FIELD_TOKEN = GRANTS_TOKEN, FIELD_BY = FINISHES_BY, FIELD_TO = LOSES_TO, FIELD_WHAT = LOSES_WHAT };

/* A field by its number. An empty one is 0, so that "no token" equals "no token". */
static inline struct value field_value(const struct record *r, int field)
{
    return (struct value){r->tag[field] == TAG_NONE ? 0 : r->field[field], r->tag[field]};
}

static inline name_id field_name(const struct record *r, int field)
{
    return r->tag[field] == TAG_NAME || r->tag[field] == TAG_TEXT ? (name_id)r->field[field] : NONE16;
}

#endif
