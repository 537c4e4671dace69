/* SPDX-License-Identifier: MIT
 *
 * invariant.h - what must be true, judged from the trace alone.
 *
 * The judge gets a roster and events, and knows neither the kernel nor any program. `make tidy` sees to that.
 *
 * Each rule is one file with a row: see rule.h. It shares no variable with the code it judges: its
 * memory below is its own, filled from records, and the models never look at it. Two witnesses come
 * from the kernel's clocks rather than from a model: `lapses` (a promised lease is over on the clock that
 * promised it) and `believes`/`doubts` (what a node's own check would say), both set as observer
 * timers, which fire also while the process is stopped, gone, or has forgotten.
 */
#ifndef FENCEPOST_MODEL_INVARIANT_H
#define FENCEPOST_MODEL_INVARIANT_H

#include "model/judge/violation.h"
#include "model/plan/branch.h"
#include "sim/base/hasher.h"

/* One start of one node. */
struct who {
    name_id name;
    uint16_t start;
};
static_assert(sizeof(struct who) == 4, "struct who has no padding");

struct invariant_state {
    rule_set broken;          /* reported already */
    rule_set broken_above[2]; /* the same, with a weight above 0 and above 1: see weight_of() */
    ns quiet_from; /* true time of the latest beginning or end of a fault, as far as its record foretells it */
    ns longest;    /* the longest lease that a grant gave; those of the plan are not counted here */
    uint32_t n_violations;
    uint16_t closed; /* 1 + the text of a closed link that only `heal` will open; 0: none */
    uint16_t over;   /* invariants_end() has spoken */
    ns lined_up_at;  /* when a queue put a worker in line that it may still call in the same instant; 0: none */
    uint32_t latest; /* the latest write or refusal: the record that an aside is about */
    name_id service; /* whose record that was */
    uint16_t speaks; /* enum speaks, of the latest statement on a row */
    ns broke_at;     /* the latest breach of any rule, also a repeated one: when, by whom, and of which rules */
    uint32_t broke_by;
    uint32_t lasting; /* a bit a component: a pause, suspension or slowness without an end has begun there */
    rule_set broke;
    rule_set together[INVARIANTS]; /* by rule: the rules that broke with its violation */
    struct assumed_lock assumed;   /* by the violation of no-stale-write */
    struct assumed_lock left_out;  /* with this, no-stale-write would have broken. Only reports read these two */
    struct violation violations[RULES];
};
static_assert(sizeof(struct invariant_state) == 112 + INVARIANTS * sizeof(rule_set) + RULES * sizeof(struct violation),
              "struct invariant_state has no padding");

#define PAST_GRANTS 4 /* winners and votes remembered for comparisons by epoch */

/* The latest grant of a resource: a lock, a job or a row. Where a lock has several holders, `ended` and `free_at` say
 * whether and since when it has room for anybody, and its struct inv_holders has the grants that run. */
struct inv_lock {
    int64_t last_token; /* of the latest grant; 0 where grants have no token */
    int64_t max_token;  /* largest ever granted, if max_record */
    ns ends_at;         /* true time at which its lease is over: of the first vote it rests on */
    ns margin;
    ns free_at;           /* not running: true time since when it could be granted */
    uint64_t rests_on;    /* quorum: votes of the winning count */
    uint32_t let_go;      /* quorum: 1 if the holder has sent its release */
    uint32_t handed_over; /* 1: two different nodes have had it. Only reports read this, so it is in no digest */
    int64_t past_token[PAST_GRANTS];
    uint64_t past_votes[PAST_GRANTS];
    struct who past_who[PAST_GRANTS];
    struct who holder;
    uint32_t record; /* 1 + index of the latest grant */
    uint32_t max_record;
    uint32_t past_record[PAST_GRANTS];
    uint8_t grants;    /* how many past_ rows are used, saturating */
    uint8_t ended;     /* enum inv_end */
    uint8_t next_past; /* the past_ row to overwrite next */
    uint8_t unsaid;    /* the run ended before `progress` could be judged */
};
static_assert(sizeof(struct inv_lock) == 168, "struct inv_lock has no padding");
/* A job is released when its attempt failed or was put back. */
enum inv_end { INV_RUNNING, INV_LAPSED, INV_RELEASED, INV_FINISHED };

/* One grant of a lock with several holders. */
struct inv_grant {
    int64_t token; /* it numbers the grant, also where no program gets the number */
    struct who holder;
    uint16_t shared;
    uint16_t lapsed; /* a renewal can revive it, up to the next grant of the lock */
    uint32_t record;
    uint32_t spare;
};
static_assert(sizeof(struct inv_grant) == 24, "struct inv_grant has no padding");

struct inv_holders {
    uint32_t n;           /* of its grants, oldest first */
    uint32_t next_shared; /* 1 from a `shares` to its grant */
};
static_assert(sizeof(struct inv_holders) == 8, "struct inv_holders has no padding");

/* What a job, or a row of a table `as queue`, has come to. */
struct inv_job {
    ns asked_at;           /* of asked_record, once `lost` is set */
    uint64_t refused_by;   /* the statements that did not take it since it last changed: see rule_no_lost_job.c */
    uint32_t done_record;  /* its own worker finished it, or deleted its row; 0: not so */
    uint32_t final_record; /* what finished it, or gave it up; 0: so from the start */
    uint32_t end_record;   /* what put its latest attempt back; 0: nothing */
    uint32_t asked_record; /* a worker asked for it in vain, and that is judged later; 0: none did */
    name_id asker;
    uint16_t erased;   /* its row was deleted before it was finished */
    uint8_t phase;     /* enum inv_phase; see judge_phase() */
    uint8_t lapsed;    /* the lease of its latest attempt ran out, whatever happened before or since */
    uint8_t lost;      /* that asking came so late that it is lost, unless it moves again */
    uint8_t undecided; /* 1 + enum undecided_why, at the end */
    uint8_t early;     /* it waits, and a statement will take it when its time has come */
    uint8_t deeds;     /* enum inv_deed: what was done for it, by any attempt */
    uint8_t owed;      /* enum inv_deed: what the worker of its latest attempt died before */
    uint8_t spare[5];
};
enum inv_deed { DEED_EFFECT = 1, DEED_WRITE = 2 };
static_assert(sizeof(struct inv_job) == 48, "struct inv_job has no padding");
enum inv_phase { INV_PLANNED /* as the plan says it is at the start */, INV_ABSENT, INV_OPEN, INV_FINAL };

/* What a thread asks for, without an answer so far. */
struct inv_asker {
    ns since;
    uint32_t record;  /* of the asking, or of its place in the line */
    uint16_t what;    /* see judge_asked(); 0: it asks for nothing */
    uint16_t in_line; /* the service has said so, and not called it since */
};
static_assert(sizeof(struct inv_asker) == 16, "struct inv_asker has no padding");

struct inv_voter {
    ns voted_at;   /* true time of its latest vote or extension */
    int64_t epoch; /* of the vote it counts for */
    int64_t past_epoch[PAST_GRANTS];
    struct who past_who[PAST_GRANTS];
    uint32_t past_record[PAST_GRANTS];
    uint32_t votes; /* so far: the past_ row to overwrite is votes % PAST_GRANTS */
    struct who who; /* whom it voted for last */
    uint32_t ended; /* enum inv_end, of that vote */
    uint32_t down;  /* any service: its process has crashed and not started again */
    ns called_at;   /* any service: true time at which it called the first in its line last; 0: never */
    ns longest;     /* a table: the longest lease that was given or asked for */
};
static_assert(sizeof(struct inv_voter) == 112, "struct inv_voter has no padding");

struct inv_register { /* or a cell of a table */
    uint32_t version; /* the latest commit's */
    uint32_t record;
    uint32_t other_version; /* the latest commit by anybody but its writer */
    uint32_t other_record;
    uint32_t acked_version; /* the latest acknowledged; 0: none */
    uint32_t acked_record;
    struct who who;
    uint32_t lost_version; /* the latest that a crash took; 0: none */
    uint32_t lost_record;
    name_id acked_by; /* the node that heard of acked_version */
    uint16_t spare;
};
static_assert(sizeof(struct inv_register) == 40, "struct inv_register has no padding");

/* For one place with data and one resource: the write of the latest grant. See grant_order.c. */
struct inv_writer {
    uint64_t held; /* a bit for each resource that its writer held */
    uint32_t record;
    uint32_t grant : 30;
    uint32_t guarded : 1;         /* some holder has written there before its release */
    uint32_t with_token : 1;      /* see WRITE_WITH_ITS_TOKEN */
    uint32_t assumed_line, spare; /* as in struct assumed_lock */
};
static_assert(sizeof(struct inv_writer) == 24, "struct inv_writer has no padding");

/* For one place with data and one thread. A thread that takes no lock may turn out not to write for its node. */
struct inv_thread_writes {
    uint64_t for_node;           /* a bit for each resource whose inv_writer is a write of this thread for its node */
    struct violation pending;    /* its first stale write there that depends on such a thread */
    uint16_t rival;              /* 1 + the client whose value that overwrote, or 1 + itself; 0: nothing is pending */
    uint16_t place;              /* as `reg` of struct judge_name */
    uint32_t unguarded, spare;   /* 1: it has written there without a grant */
    struct assumed_lock assumed; /* by `pending` */
};
static_assert(sizeof(struct inv_thread_writes) == 56, "struct inv_thread_writes has no padding");

struct inv_replica {
    struct log_point head;
    uint32_t record; /* the latest at which it dropped entries */
    uint32_t led;    /* the latest at which its own history began */
    uint32_t spare;
    uint8_t flipped; /* 1: its role is not that of the start */
    uint8_t down;
    uint8_t moved;   /* 0: its head is LOG_START */
    uint8_t current; /* of a server's first replica: which of them is the current primary, from 0 */
};
static_assert(sizeof(struct inv_replica) == 24, "struct inv_replica has no padding");

/* Pointers into the world, beside the models' own. */
struct invariant_memory {
    struct invariant_state *state;
    struct inv_lock *locks;         /* [n_grantable] */
    struct inv_holders *holders;    /* [n_locks], if some lock has several holders */
    struct inv_grant *grants;       /* the same, n_clients for each */
    struct inv_voter *voters;       /* [service] */
    struct inv_register *registers; /* registers, then cells */
    struct inv_job *jobs;           /* the same, without the locks */
    struct inv_asker *askers;       /* [n_clients] */
    uint16_t *crashed;              /* [n_clients]: the latest start of its process that has crashed */
    struct inv_writer *writers;     /* [n_places][n_grantable] */
    uint64_t *writers_hash; /* they are many and seldom change, so their part of the digest is kept up to date */
    struct inv_write_grant {
        uint32_t grant, traits;
    } * write_grants;                        /* [n_grantable]: those of the write that is being told; else zeros */
    struct inv_thread_writes *thread_writes; /* [n_places][n_clients], if some thread acts for its node */
    struct inv_replica *replicas;
    struct log_point *forks; /* [set][terms] */
    uint8_t *own;            /* what the rules keep for themselves, one after the other */
    uint32_t n_data;         /* see judge_data_count() */
    uint32_t n_places;       /* n_data, or twice that if grant_order.c judges each place twice */
    uint32_t n_grantable;
};

/* What a name in a record stands for: indices, NONE16 if it is no such thing. */
struct judge_name {
    uint16_t lock;  /* a resource: a lock, the lock of this voter, a job in its quotes, a row that can be granted */
    uint16_t job;   /* the resource of the job whose text this is: only for texts, since it may read like any name */
    uint16_t voter; /* service index */
    uint16_t store;
    uint16_t reg;   /* a register, or n_registers + a cell */
    uint16_t data;  /* the same among the data: see judge_data_count() */
    uint16_t meant; /* a cell that `as lock` or `as queue` names: its row's resource */
    uint16_t queue;
    uint16_t table;
    uint16_t client; /* of the thread with this name */
    name_id process; /* of the thread with this name */
};
static_assert(sizeof(struct judge_name) == 22, "struct judge_name has no padding");

struct judge;
typedef void (*hear_fn)(struct judge *j, const struct record *r, uint32_t number);
typedef void (*digest_fn)(const struct judge *j, ns now, struct hasher *h);

struct listener { /* in the list of one verb */
    hear_fn hear;
    const struct listener *next;
};
enum { LISTENERS_MAX = 256 + VERBS };

/* What only a simulation can add. All zeros for a trace from elsewhere. */
struct judge_host {
    void *context;
    /* Only in a search: whether it has stopped somebody for ever, without being asked to. */
    bool (*is_in_outage)(const void *context);
    ns greatest; /* in a search: the longest time that the programs name */
    /* Ends the run with an error, because `agreement` has no room for the decision in this line. */
    void (*decisions_full)(void *context, uint32_t line);
    /* The rules of a file: they hear each event last, and their memory is a part of the digest. */
    bool (*hears)(const void *context, uint32_t verb);
    hear_fn hear;
    digest_fn digest;
};

struct judge {                     /* what an invariant function gets */
    const struct gauging *gauging; /* may be NULL before invariants_prepare() */
    const struct roster *p;
    struct invariant_memory m;
    const struct judge_name *names; /* [name_id] */
    struct judge_host host;
    /* From here on: filled by invariants_prepare(), with the rules that apply to the plan. */
    void *own[INVARIANTS]; /* where the memory of each rule begins */
    ns longest_stated;
    bool has_several;                   /* some lock has several holders */
    bool end_matters;                   /* some run had a job that would have been lost if the run had ended then */
    digest_fn digested[INVARIANTS + 2]; /* ends with NULL */
    uint32_t n_ending;
    uint8_t ending[INVARIANTS]; /* the rules that judge the end of a run */
    hear_fn entry[VERBS];       /* a shortcut: the verb's only listener, or else invariants_on_record() */
    const struct listener *first[VERBS];
    struct listener listeners[LISTENERS_MAX];
};

/* How many places hold the data that locks protect: registers, and the cells of each column_is_data(). */
uint32_t judge_data_count(const struct roster *p);
/* judge_memory.c: places the memory, all but its `state`, at `base`, which is aligned to 8. Returns how many bytes that
 * takes. base NULL: it only measures. */
uint32_t judge_lay_out(const struct roster *p, void *base, struct invariant_memory *m);
/* Fills a table of p->sim->names->n rows, which follows from the roster alone. */
void judge_prepare(const struct roster *p, struct judge_name *names);

/* rule.c: works out who hears what. The caller has set the members up to `host`, and zeroed the others and the memory.
 * A judge must not move afterwards. */
void invariants_prepare(struct judge *j);
uint32_t invariants_own_bytes(const struct roster *p);
/* number: 1 + the index of the record, by which violations point to it */
void invariants_on_record(struct judge *j, const struct record *r, uint32_t number);

/* inv_digest.c: what of their memory is state, at true time `now` */
void invariants_digest_at(const struct judge *j, ns now, struct hasher *h);
uint64_t invariants_digest_waits(const struct judge *j, ns now); /* the part that says who has waited for how long */

/* rule.c: the run is over at true time `now`. idle: nothing more would ever happen */
void invariants_end(struct judge *j, ns now, bool idle);
uint32_t invariants_undecided(const struct judge *j, struct undecided *out, uint32_t most);

void violation_add(struct judge *j, struct violation v);
/* Notes that an invariant broke at this record: the first time, and again for a lock where that matters more. */
void violated(struct judge *j, enum invariant i, const struct record *r, uint32_t number, uint32_t other, name_id node,
              name_id resource);
/* The same at the end of a run, where two records conflict (0: none) and none came that would have mended it. */
void violated_at_end(struct judge *j, enum invariant i, ns now, uint32_t one, uint32_t another, name_id node,
                     name_id resource);

extern const uint8_t judge_of_field[VERBS]; /* 1 + the field `of`; 0: the verb has none, or nobody asks */
/* The resource that such a field names: a text is a job, a name a row; NONE16: a row that cannot be granted. */
uint16_t judge_named(const struct judge *j, const struct record *r, uint32_t field);
/* The resource that a record of a service is about; NONE16: none that can be granted. */
static inline uint16_t judge_resource(const struct judge *j, const struct record *r)
{
    uint32_t of = judge_of_field[r->verb];
    return of && r->tag[of - 1] != TAG_NONE ? judge_named(j, r, of - 1) : j->names[r->actor].lock;
}
/* As violations name it: a lock by the service or voter that spoke, a job or row by its own name. */
name_id judge_resource_name(const struct judge *j, const struct record *r);
/* Who did it, where the record says `by` and `.by_start` in its second and fourth field. */
struct who judge_doer(const struct judge *j, const struct record *r);
/* A job, or a row of a table `as queue`. */
bool judge_is_job(const struct judge *j, uint16_t resource);
enum inv_phase judge_phase(const struct judge *j, uint16_t resource);
/* What a client asks for who wants this resource, as in inv_asker.what; 0: there is no asking, only trying. */
uint16_t judge_asked(const struct judge *j, uint16_t resource);
bool judge_is_down(const struct judge *j,
                   uint32_t resource); /* whoever grants it has crashed; a quorum: its majority */
/* True time up to which the service keeps what it has for somebody whom it called; 0: it called nobody. */
ns judge_offered_until(const struct judge *j, uint32_t resource);
bool judge_fault_lasts(const struct judge *j, uint32_t client); /* one without an end, which may hold it up */
name_id judge_client_node(const struct judge *j, uint32_t client);
ns judge_longest_lease(const struct judge *j); /* of locks and queues, and what was seen of rows */
void judge_lease_seen(struct judge *j, const struct record *r, ns lease);
bool judge_is_dead(const struct judge *j, struct who who); /* this start of the node has crashed */
/* Whether the statement behind this record speaks for the current grant of its row, whoever sent it. */
bool judge_for_holder(const struct judge *j, const struct record *r);

/* Whether an earlier start of the holder sent this renewal or result, for the grant that the holder has inherited. */
bool judge_by_forebear(const struct judge *j, const struct record *r);
/* The start of its process that the latest grant went to. A later one may hold it now. */
static inline uint16_t judge_first_start(const struct inv_lock *l)
{
    return l->past_who[(l->next_past + PAST_GRANTS - 1) % PAST_GRANTS].start;
}

/* The latest record that says whose a resource is: the grant, or what put that attempt back. */
uint32_t judge_last_word(const struct judge *j, uint16_t resource);
uint16_t judge_job_of(const struct judge *j, const struct record *r);
bool judge_by_operator(const struct judge *j, const struct record *r);
bool judge_by_owner(const struct judge *j, const struct inv_lock *l, const struct record *r);
struct inv_register *judge_written(const struct judge *j, const struct record *r); /* by a commit, or by `sets` */
void inv_forget_effects(struct judge *j, uint16_t row);                            /* the row is a new job */

/* helpers: see struct judge_name */
static inline uint16_t judge_lock(const struct judge *j, name_id name) { return j->names[name].lock; }
static inline uint16_t judge_voter(const struct judge *j, name_id name) { return j->names[name].voter; }
static inline uint16_t judge_store(const struct judge *j, name_id name) { return j->names[name].store; }
static inline uint16_t judge_register(const struct judge *j, name_id name) { return j->names[name].reg; }
static inline name_id judge_process(const struct judge *j, name_id thread) { return j->names[thread].process; }

static inline bool record_has(const struct record *r, int field) { return r->tag[field] != TAG_NONE; }
/* The number of the grant that a token field is about; 0: it has none, as in a table without a column for it. */
static inline int64_t record_token(const struct record *r, int field)
{
    return record_has(r, field) || r->field[field] > 0 ? r->field[field] : 0;
}
static inline bool same_who(struct who a, struct who b) { return a.name == b.name && a.start == b.start; }
static inline struct inv_job *judge_job(const struct judge *j, uint16_t resource)
{
    return &j->m.jobs[resource - j->p->n_locks];
}
/* Something has happened to the job, so whoever asked for it before has not asked in vain. */
static inline void judge_job_moves(struct inv_job *job)
{
    job->refused_by = job->asked_record = 0;
    job->lost = job->early = 0;
}
/* Whether nobody's lease on it runs: it was never granted, or that is over. */
static inline bool judge_free(const struct inv_lock *l) { return !l->record || l->ended != INV_RUNNING; }

/* What the verbs that end, move or extend a grant have in common: their first four fields. */
enum { T_TOKEN, T_BY, T_START, T_BY_START };

/* rule_agreement.c: the node that decided first; NONE16: none has. */
name_id judge_first_decider(const struct judge *j);

/* inv_replica.c */
struct log_point judge_head(const struct judge *j, uint32_t replica);
bool judge_is_primary(const struct judge *j, uint32_t replica);
uint32_t judge_current(const struct judge *j, const struct replica_set *set); /* the replica */
/* The entry that a replica's record is about. All such verbs begin with these two fields. */
static inline struct log_point record_entry(const struct record *r)
{
    return (struct log_point){(uint32_t)r->field[LOGS_BRANCH], (uint32_t)r->field[LOGS_POSITION]};
}
/* A write on a replica makes this version. If the rules remember writes of another branch, they forget those. */
void judge_follow_branch(struct inv_register *reg, const struct record *write);

void inv_forget_writers(struct judge *j, name_id cell); /* it now belongs to another row */

#endif
