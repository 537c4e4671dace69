/* SPDX-License-Identifier: MIT
 *
 * rule.h - the interface of a built-in rule: a monitor that checks one invariant on the events of a run.
 *
 * A rule is one file, model/rules/rule_NAME.c, which defines one struct rule (its *row*). INVARIANT_TABLE in
 * model/plan/words.h lists the rows. An event is a struct record, and its *verb* is its type. A rule *hears*
 * (subscribes to) some verbs, and calls violated() when it breaks. Facts that several rules need are in the *shared
 * memory*:
 *
 *     event --> the rules that hear its verb --> the shared memory (ledger.c, inv_*.c): grants, jobs, writes ...
 *
 * So a rule sees the shared memory as it was before the event. rule_owner_releases.c is a small example.
 */
#ifndef FENCEPOST_MODEL_RULE_H
#define FENCEPOST_MODEL_RULE_H

#include "model/judge/ledger.h"

enum {
    HAS_LOCK = 1,
    HAS_QUORUM = 2,
    HAS_STORE = 4,
    HAS_QUEUE = 8,
    HAS_TABLE = 16,
    HAS_REPLICAS = 32,
    HAS_LEADERS = 64,
    HAS_DECISIONS = 128
};

struct hearing {
    uint16_t verb;
    hear_fn hear;
};
#define HEARS(...) ((const struct hearing[]){__VA_ARGS__, {0, NULL}})

/* A template as in reports/text/template.h, with the words of reports/verdict/verdict.c. Its first event broke the
 * rule; `b` is the earlier event that it conflicts with, if there is one. The first sentence whose verbs fit these two
 * is used. */
struct sentence {
    uint16_t verb, earlier_verb;
    const char *text;
};
enum { ANY_VERB = VERBS };
#define SAYS(...) ((const struct sentence[]){__VA_ARGS__, {0, 0, NULL}})
#define SAY_AFTER "[, after {b.did} at {b.at}]"

struct rule {         /* a hook may be NULL */
    uint32_t needs;   /* HAS_x: a plan with none of these never calls the rule; 0: every plan does */
    bool takes_time;  /* a case may say `with NAME DURATION`: see roster.stated */
    bool needs_trace; /* it is judged after the run */
    const struct hearing *hears;
    hear_fn before_each; /* comes first at every event that any row names, and at the end with the time NS_NEVER */
    size_t (*bytes)(const struct roster *p); /* the size of its private memory j->own[rule], which begins as zeros */
    /* Feeds all of that memory that a later verdict can depend on. A search merges states with equal digests. */
    digest_fn digest;
    void (*at_end)(struct judge *j, ns now, bool idle);                /* idle: nothing more would ever happen */
    uint32_t (*undecided)(const struct judge *j, uint16_t resource);   /* after the end: 1 + enum undecided_why, or 0 */
    uint32_t (*server_undecided)(const struct judge *j, uint32_t set); /* the same for a server with replicas */
    const char *result;          /* a short template, which follows "At 13s" in an explanation */
    const struct sentence *says; /* the full verdict */
};

#define X(id, row, ...) extern const struct rule row;
INVARIANT_TABLE(X)
#undef X
extern const struct rule *const rule_table[INVARIANTS];
bool rule_applies(const struct roster *p, uint32_t rule); /* the plan has something that the rule `needs` */

/* The parts of the shared memory listen as rules do. */
extern const struct rule memory_of_jobs, memory_of_grants, memory_of_votes, memory_of_stores, memory_of_tables,
    memory_of_deeds, memory_of_askers, memory_of_lines, memory_of_faults, memory_of_replicas, memory_of_rows,
    memory_of_holders;
/* The half of single-grant that only a semaphore needs. */
extern const struct rule work_within_permits;

/* --- what an event is about --------------------------------------------------------------------- */

static inline struct inv_lock *judge_grant(const struct judge *j, const struct record *r)
{
    uint16_t resource = judge_resource(j, r);
    ASSERT(resource != NONE16);
    return &j->m.locks[resource];
}

/* The name of the lock, also if the event comes from one of its voters. */
static inline name_id judge_lock_name(const struct judge *j, const struct record *r)
{
    return resource_name(j->p, judge_resource(j, r));
}

static inline struct who record_grantee(const struct record *r, int start)
{
    return (struct who){r->object, (uint16_t)r->field[start]};
}

/* The resource whose token a commit carries; NONE16: nobody's. */
static inline uint16_t judge_issuer(const struct judge *j, const struct record *r)
{
    int field = record_has(r, COMMITS_SOURCE) ? COMMITS_SOURCE : COMMITS_ISSUER;
    return record_has(r, field) ? judge_lock(j, (name_id)r->field[field]) : NONE16;
}

/* The thread that wrote: the object of `commits`, or the field `by` of `sets`. */
static inline struct who record_writer(const struct record *r)
{
    bool cell = r->verb == V_SETS;
    name_id thread = cell ? (name_id)r->field[SETS_BY] : r->object;
    if (cell && !record_has(r, SETS_BY))
        return (struct who){NONE16, 0};
    return (struct who){thread, (uint16_t)r->field[cell ? SETS_START : COMMITS_START]};
}

static inline name_id judge_node(const struct judge *j, struct who thread)
{
    name_id process = thread.name == NONE16 ? NONE16 : judge_process(j, thread.name);
    return process == NONE16 ? thread.name : process;
}

/* Whether this grant comes while somebody else's lease still runs. */
static inline bool judge_overlaps(const struct judge *j, const struct record *r)
{
    const struct inv_lock *l = judge_grant(j, r);
    return !judge_free(l) && !l->let_go && !same_who(l->holder, record_grantee(r, GRANTS_START)) &&
           !judge_for_holder(j, r);
}

/* --- for digests -------------------------------------------------------------------------------- */

/* Tags that keep the parts of a digest apart: the `what` of feed(). They follow the tags of model/digest.c. */
enum {
    FEED_SERVICE = 32,
    FEED_MARK,
    FEED_REGISTER,
    FEED_EFFECT,
    FEED_BELIEVER,
    FEED_ACT,
    FEED_ASKER,
    FEED_WRITER,
    FEED_LEASE,
    FEED_RULE, /* plus its number: the tag of any other rule */
    FEED_HOLDER = FEED_RULE + INVARIANTS
};

static inline void feed(struct hasher *h, uint64_t what, uint64_t which, uint64_t word)
{
    hash_tagged(h, what << 32 | which, word);
}

static inline uint64_t both(uint32_t a, uint32_t b) { return (uint64_t)a << 32 | b; }

/* Packs a name and a start into one word. Starts count from 1, so start 0 stands for nobody. */
static inline uint32_t who_word(struct who w) { return w.start == 0 ? 0 : (uint32_t)w.name << 16 | w.start; }

/* one-leader-per-term and single-primary for nodes that `lead`: leaders.c. The first has their memory. */
size_t leaders_bytes(const struct roster *p);
name_id leader_of_forgotten_term(const struct judge *j); /* so one-leader-per-term was not judged; NONE16: none */
void leaders_digest(const struct judge *j, ns now, struct hasher *h);
extern const struct rule rules_of_leaders;

/* The half of no-stale-write that needs no token: grant_order.c. */
void grant_order_hear(struct judge *j, const struct record *r, uint32_t number);
void grant_order_digest(const struct judge *j, struct hasher *h);
void grant_order_at_end(struct judge *j, ns now, bool idle);

/* no-lost-ack on a server with replicas: lost_ack.c. */
size_t lost_ack_bytes(const struct roster *p);
void lost_ack_heard(struct judge *j, const struct record *r, uint32_t number);
void lost_ack_dropped(struct judge *j, const struct record *r, uint32_t number);
void lost_ack_digest(const struct judge *j, ns now, struct hasher *h);
void lost_ack_at_end(struct judge *j, ns now, bool idle);
uint32_t lost_ack_undecided(const struct judge *j, uint32_t set);

/* The registers and cells in which a stale write or a lost update has happened: bit i for place i, where the cells
 * follow the registers. */
uint64_t *judge_overwritten(const struct judge *j);
static inline void note_overwritten(const struct judge *j, const struct inv_register *place)
{
    const size_t i = (size_t)(place - j->m.registers);
    judge_overwritten(j)[i / 64] |= UINT64_C(1) << i % 64;
}

/* Whether effect-once knows this effect by its key. If not, it goes by the job. */
bool effect_key_counts(const struct record *r);

#endif
