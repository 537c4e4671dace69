/* SPDX-License-Identifier: MIT
 *
 * plan.h - one case of a scenario, compiled: what the loader hands to the models.
 *
 * A plan is constant during runs and owned by whoever compiled it. Everything in it is an index.
 * Layout rules that the models rely on:
 *
 *  1. Every lock service, voter, store and client program is a process of struct sim_plan. A service
 *     process has exactly one thread. A client process has its program threads first, in the order
 *     of the file (the main one, named like the node, is the first), then one keeper thread for each
 *     program thread that has a `keep`: "w1.keeper" for the main thread, "w1.checkin.keeper" else.
 *     Keeper threads have starts = 0, program threads 1, service threads 0.
 *  2. Actors: actor_of[thread] says what a thread is (struct actor).
 *  3. Connections: for client index c (clients[]: program and keeper threads) and service index v
 *     (services[]): 2*(c*n_services + v) there, +1 back. sim_plan.n_conns = 2*n_clients*n_services.
 *  4. A quorum lock's voters are consecutive services, named LOCK.1 .. LOCK.n.
 *  5. Replicas differ from this: see replica_plan.h.
 *  6. sim_plan.model_bytes = model_bytes(plan), computed last.
 */
#ifndef FENCEPOST_MODEL_PLAN_H
#define FENCEPOST_MODEL_PLAN_H

#include "model/plan/flow.h"
#include "model/plan/replica_plan.h"
#include "model/plan/request.h"
#include "model/plan/step_role.h"
#include "model/plan/words.h"
#include "sim/gauge.h"

#define REQUEST_TIMEOUT_NS (5 * NS_PER_S)

/* --- who is who ------------------------------------------------------------------------ */

enum actor_kind {
    ACTOR_CLIENT,
    ACTOR_CENTRAL,
    ACTOR_VOTER,
    ACTOR_STORE,
    ACTOR_IDLE,
    ACTOR_QUEUE,
    ACTOR_TABLE,
    ACTOR_REPLICA,
    ACTOR_POWER,
    ACTOR_KINDS
};

struct actor {
    uint16_t kind;    /* enum actor_kind. ACTOR_IDLE: a node without a program; it answers pings */
    uint16_t client;  /* ACTOR_CLIENT: index into clients, else NONE16 */
    uint16_t service; /* else: index into services, NONE16 for ACTOR_IDLE */
    uint16_t spare;
};

struct service_plan {
    uint16_t thread;
    uint16_t lock;    /* ACTOR_CENTRAL, ACTOR_VOTER: index into locks */
    uint16_t store;   /* ACTOR_STORE: index into stores */
    uint16_t voter;   /* ACTOR_VOTER: from 0 */
    uint16_t queue;   /* ACTOR_QUEUE: index into queues */
    uint16_t table;   /* ACTOR_TABLE: index into tables */
    uint16_t replica; /* 1 + the replica that it is, runs on or switches off; 0: none */
};

struct client_plan {
    uint16_t thread;
    uint16_t keeper;     /* client index of its keeper, NONE16 if it never keeps */
    uint16_t keeps_for;  /* a keeper: client index of its program thread; else NONE16 */
    uint16_t vars;       /* how many variables its program has */
    uint32_t first_var;  /* into the world's variables */
    uint32_t code;       /* first instruction; a keeper has none */
    uint32_t background; /* 1: a thread of a server protocol, which keeps no run going */
    struct ids handlers; /* program-wide `on ERROR:` blocks: rows of plan->handlers */
};

/* --- services --------------------------------------------------------------------------- */

enum lock_kind { LOCK_CENTRAL, LOCK_QUORUM, LOCK_CUSTOM };
enum lock_section { SECTION_NONE, SECTION_ACQUIRE, SECTION_RENEW, SECTION_RELEASE, SECTIONS }; /* of a custom lock */
enum token_mode { TOKEN_COUNTER, TOKEN_PER_OWNER, TOKEN_RANDOM }; /* the last two without monotonic-token */
enum count_mode { COUNT_CONFIGURED, COUNT_REACHABLE };            /* the last without strict-majority */

/* What the word after `lock NAME` selects. The rows are in service.c. */
struct lock_service {
    const char *word;
    enum lock_kind kind;
    bool tokenless;       /* it never gives a fencing token */
    bool by_own_wall;     /* leases expire by the server's wall clock, whatever safe-clock and one-clock say */
    bool frees_at_expiry; /* an expired lock is free at once: it has no service-margin and no lock-delay */
    uint32_t lacks;       /* gates, a bit each */
};
#define LOCK_SERVICES_MAX 8
extern const struct lock_service lock_services[LOCK_SERVICES_MAX + 1]; /* a row without a word ends them */

struct lock_plan {
    name_id name;
    uint16_t kind;           /* enum lock_kind */
    uint16_t service;        /* central: its service; quorum: the first voter's; custom: NONE16 */
    uint16_t voters;         /* 1..64; central: 0 */
    ns ttl;                  /* the lease, > 0 */
    ns margin;               /* the client's, 0 <= margin < ttl; default ttl / 100 */
    ns service_margin;       /* added to the lease at the service; default 0 */
    ns lock_delay;           /* after an expiry; default 0 */
    ns renew;                /* a keeper's rhythm; default ttl / 3 */
    uint32_t tokenless;      /* 1: `token none`. It still tells its grants apart, but no program gets the number */
    uint32_t row;            /* index into lock_services */
    ns retry;                /* custom: between two attempts. Its `renew` is 0 where the `hold` decides */
    ns round;                /* custom: `keep within`, the time for one renewal and its retries; else 0 */
    uint16_t renews;         /* custom: 1 if it has `to renew` */
    uint16_t keeps_itself;   /* custom: 1 if `to acquire` says `keep` */
    uint16_t releases_first; /* custom: 1 for `keep within D then release` */
    uint16_t holds_late;     /* custom: 1 if a `hold for` says `anyway` or `trust` */
    uint64_t lacks;          /* gates, a bit each: see gate_acts_for() */
};

struct store_plan {
    name_id name;
    uint16_t service;
    uint16_t first_register; /* its registers are consecutive */
    uint16_t registers;
    uint16_t marks_per_key; /* the trap T1: one mark a key */
    uint16_t forgets;       /* does not remember request ids */
    uint16_t guard;         /* the lock that `token EXPR` speaks for, NONE16: an issuer of its own */
    uint16_t unconditional; /* `no conditional writes`: it compares neither versions nor tokens */
};

struct register_plan {
    name_id name; /* "ledger/x", or "ledger" for the lone register */
    uint16_t store;
    uint16_t lone;      /* 1: the store's name alone */
    uint16_t first_tag; /* of its value at the start; TAG_NONE: it has none */
    int64_t first;
};

/* What can be granted: locks, then jobs, then the rows of all tables. The index of one of them is a *resource*:
 * lock l is l, job i is n_locks + i, row r is n_locks + n_jobs + r. Only the first RESOURCES_MAX can be granted, locked
 * or copied, because sets of those have a bit for each. Rows for a crowd may follow: see scenarios/language/keys.c. */
#define RESOURCES_MAX 64
#define ROWS_MAX 512

struct queue_plan {
    name_id name;
    uint16_t service;
    uint16_t first_job; /* its jobs are consecutive, in the order of the file */
    uint16_t jobs;
    uint16_t attempts; /* the most claims of one job before it is dead; 0: no end */
    uint16_t spare[3];
    ns lease;  /* > 0; with lease-covers-work at least LEASE_LEAST */
    ns margin; /* the worker's, 0 <= margin < lease; default lease / 100 */
    ns renew;  /* a keeper's rhythm: lease / 3 with lease-covers-work; without it what `renew` says, 0: no beats */
};
#define LEASE_LEAST (3 * NS_PER_S)

struct job_plan {
    name_id name;   /* its text: `invoice-42`; the value of a job */
    name_id object; /* as the trace names it, in quotes: `"invoice-42"` */
    uint16_t queue;
    uint16_t listed; /* 1: there from the start; 0: some program enqueues it */
};

/* A table's columns, rows and cells are consecutive: the cell of row r (of the table, from 0) and column k is
 * first_cell + r * columns + k. */
enum table_kind { TABLE_PLAIN, TABLE_LOCK, TABLE_QUEUE }; /* `as lock`, `as queue` */

struct table_plan {
    name_id name;
    uint16_t service;
    uint16_t kind; /* enum table_kind */
    uint16_t first_column, columns;
    uint16_t first_row, rows;
    /* which of its columns (from 0) means what; NONE16: none does. TABLE_PLAIN: all NONE16 */
    uint16_t owner, token, until, state;
    uint16_t server;
    uint8_t in_memory; /* 1: only durable-grant saves its changes */
    uint8_t own_next;  /* 1: its `next` is not the server's */
    uint32_t first_cell;
    uint32_t alive;      /* on the server: a grant lasts while this is true of its row; NONE32 */
    uint16_t crowd_rows; /* the last so many spare rows are taken only when the others are in use */
    uint16_t spare_rows; /* the last so many rows take keys that have no row of their own: model/tables/table_key.c */
    uint16_t keyed;      /* 1: some line names a row by a value */
    uint64_t lacks;      /* the gates that the protocol lacks which made it */
    struct ids running;  /* rows of plan->words: the values of `state` that mean a running attempt */
    struct ids done;     /* and those that mean a finished job */
};

/* `as queue locked`: a job belongs to whoever has its row locked. */
static inline bool is_locked_queue(const struct table_plan *t) { return t->kind == TABLE_QUEUE && t->owner == NONE16; }

/* A machine with tables, or one that a `server` line names. */
struct server_plan {
    name_id name;
    uint16_t machine;
    uint16_t service;    /* of its first table; NONE16: it has none */
    uint16_t declared;   /* 1: it has a `server` line */
    ns keepalive, probe; /* after the last packet: when it gives up, and when it first asks */
    ns idle, lock_wait;  /* NS_NEVER: no limit */
};

enum open_trait {
    OPEN_FROM_ANSWER = 1,     /* the trust counts from the answer, not from the sending */
    OPEN_WHILE_CONNECTED = 2, /* the trust ends when the server closes the connection */
    OPEN_COUNTED = 4          /* its holder can acquire the lock again; only on the first `open` of a variable */
};

/* An `open` step. */
struct open_plan {
    ns ttl, renew, trust; /* all 0: the session lasts as long as its connection */
    uint16_t server;
    uint16_t handle; /* the first `open` with the same variable */
    uint16_t lock;   /* the custom lock whose step it is; NONE16: a program's */
    uint16_t traits; /* enum open_trait */
};
#define SESSIONS_PER_THREAD 8u /* at one server, which refuses more */

/* For the trace: why a session ends. */
enum session_word {
    SESSION_CLOSED,
    SESSION_EXPIRED,
    SESSION_DISCONNECTED,
    SESSION_KEEPALIVE,
    SESSION_CRASH,
    SESSION_RESTORE,
    SESSION_WORDS
};

struct column_plan {
    name_id name; /* `epoch` */
    uint16_t table;
};

struct row_plan {
    name_id name; /* `jobs/42` */
    name_id key;  /* `42`: the value of a row */
    uint16_t table;
    uint16_t listed; /* 1: there from the start, with the values of its cells */
};

struct word_value {
    int64_t v;
    uint64_t tag;
};

struct cell_plan {
    name_id name; /* `jobs/42.epoch` */
    uint16_t tag; /* of the value at the start */
    uint32_t spare;
    int64_t v;
};

/* --- statements: what `update`, `insert`, `delete` of a row send to the table ----------------------- */

struct set_plan {    /* COLUMN EXPR */
    uint32_t column; /* within the table */
    uint32_t expr;   /* on the server, see EX_COLUMN */
};

struct statement_plan {
    uint32_t where;      /* on the server; NONE32: always */
    struct ids sets;     /* rows of plan->sets */
    struct ids captures; /* rows of plan->captures: values of the client at sending, each the index of a first op */
    uint32_t key;        /* `TABLE/[EXPR]`, on the client; NONE32: the row is named in another way */
    uint32_t value;      /* on the server: what a read asks for in place of a row; NONE32 */
    uint16_t by;         /* the column that orders the rows for `first`; NONE16 */
    uint16_t next;       /* the capture that the server fills with its next number; NONE16 */
    uint16_t down;       /* 1: the largest comes first */
    uint8_t waits;       /* 1: `wait for` */
    uint8_t blocking;    /* 1: it waits as for a lock: model/tables/deadlock.c */
    uint8_t all;         /* 1: it changes every row that matches */
    uint8_t upsert;      /* 1: a half of `insert ... or update`. The update is the instruction before the insert */
    uint16_t outside;    /* 1: it stands in a `transaction` block, but goes to another server */
};

/* --- expressions --------------------------------------------------------------------------- */

/* Postfix; each op pushes one value or works on the top of a stack of at most EXPR_STACK. */
#define EXPR_STACK 32
#define SCANS_MAX 3 /* `some`, `no` and `count` inside each other */

enum expr_code {
    EX_CONST,       /* imm, tag */
    EX_VAR,         /* arg = variable: its value */
    EX_VAR_TOKEN,   /* arg = variable: `first.token` (the grant's) or `x.token` (the mark the read saw) */
    EX_VAR_VERSION, /* arg = variable: the version that the read saw */
    EX_ME,          /* the node's identity, a TAG_TEXT or TAG_NAME */
    EX_CLOCK,       /* arg = enum clock_kind: this node's clock, read now (only in `let` and `hold`) */
    EX_NEG,
    EX_NOT,
    EX_ADD,
    EX_SUB,
    EX_EQ,
    EX_NE,
    EX_LT,
    EX_LE,
    EX_GT,
    EX_GE,
    EX_AND,
    EX_OR,
    /* only in expectations, `always:` and the like; judged by the runner through model/queries/query.h */
    EX_REGISTER,   /* arg = register: its value in the store now */
    EX_MARK,       /* arg = store: `ledger.token` as the store has it now (any issuer's largest) */
    EX_LOCK_TOKEN, /* arg = resource: the last granted token */
    EX_HOLDS,      /* arg = resource, imm = process: by the service's word */
    EX_BELIEVES,   /* arg = lock or job, imm = process: the node's own check */
    EX_CELL,       /* arg = cell (at most 65535 of them): its value in the table now; none where the row is not there */
    EX_JOB,        /* arg = job, imm = 1 + process << 8 | enum job_phase; 0 << 8: by whomever. For a finished job the
                      process is who finished it, for a running one who runs it */
    /* only in statements: on the server */
    EX_COLUMN,  /* arg = column of the table: of the row looked at, before the statement */
    EX_NOW,     /* arg = table: the wall clock of its server */
    EX_CAPTURE, /* arg = which of the statement's captures */
    /* wherever tables can be seen: model/queries/scan.h */
    EX_SCAN, /* arg = table. A condition follows, then EX_SCAN_END: how many rows meet it. imm = distance to that */
    EX_SCAN_COLUMN, /* arg = column of the row that a scan is at; imm = how many scans are around that one */
    EX_CELL_AT,     /* arg = table, imm = column: replaces a key by that row's cell; none where the row is not there */
    EX_SCAN_END,    /* arg and imm as of its EX_SCAN */
    EX_MUL,
    EX_DIV,
    EX_UNIQUE,  /* a number that no other reading gives */
    EX_FACT,    /* only in rules; arg = fact: see own_rule.h */
    EX_SHARED,  /* arg = which `my.` variable */
    EX_REPLICA, /* only in expectations and rules; arg = replica, imm = enum replica_field */
    EX_END
};

enum job_phase { JOB_ABSENT, JOB_WAITING, JOB_RUNNING, JOB_DONE, JOB_DEAD };

struct expr_op {
    uint16_t code;
    uint16_t arg;
    uint32_t tag; /* EX_CONST. EX_REGISTER and EX_CELL: 1 + the replica of `orders.2/7`, or 0 */
    int64_t imm;
};

/* --- programs ----------------------------------------------------------------------------- */

enum op {
    OP_ACQUIRE,       /* lock; mode: enum acquire_mode; ns = `within`; var = `as` or NONE16 */
    OP_KEEP,          /* lock, or job_var */
    OP_CHECK,         /* lock, or job_var */
    OP_RELEASE,       /* lock */
    OP_FORCE_RELEASE, /* lock */
    OP_READ,          /* reg; var */
    OP_WRITE,         /* reg; expr = value; flags; for_lock; token_expr */
    OP_DELETE,        /* reg; flags; for_lock; token_expr */
    OP_FENCE,         /* store; for_lock; token_expr */
    OP_REQUIRE,       /* expr: over variables. The language puts an OP_READ into a hidden variable before it for
                        each `ledger.token` or register it names, whose jump leads behind the whole step (the jump of
                        any other OP_READ is NONE32). No is ERR_REFUSED. count: 1 + the error of a `raise`, or 0 */
    OP_WORK,          /* ns or expr; for_lock; count: 1 + its range, or 0 */
    OP_WAIT,          /* ns or expr, on monotonic; count as for OP_WORK */
    OP_WAIT_UNTIL,    /* ns: true time */
    OP_EFFECT,        /* text = its name; expr = key or NONE32; for_lock */
    OP_CLAIM,         /* queue; mode; ns; count: at most so many, 0: one and no batch; var = `as`, never NONE16. One:
                         var is the job (value its name, token its attempt). Many: var is the batch, for OP_FOR_INIT,
                         and takes one variable more for each job of the queue, in their order */
    OP_HEARTBEAT,     /* job_var */
    OP_COMPLETE,      /* job_var */
    OP_FAIL,          /* job_var */
    OP_ENQUEUE,       /* queue; job */
    OP_REAP,          /* queue */
    OP_REQUEUE,       /* job */
    OP_UPDATE,        /* table; row, NONE16: the first that matches; statement; var, NONE16: none. A row variable takes
                         1 + columns variables: the row (value its key), then its columns after the statement */
    OP_INSERT,        /* table; row; statement (no where) */
    OP_ERASE,         /* table; row; statement (no sets): `delete jobs/42 where ...` */
    OP_GET,           /* table; row; var as for OP_UPDATE: `read jobs/42 as row`. No such row is ERR_REFUSED */
    OP_PING,          /* target process; ns = `within`, REQUEST_TIMEOUT_NS by default */
    OP_LET,           /* var; expr; count: how many variables behind var it empties */
    OP_JUMP,          /* jump */
    OP_UNLESS,        /* expr false: jump */
    OP_LOOP_INIT,     /* var (hidden) = expr: a count. Negative or not a number is an error of the scenario */
    OP_LOOP_NEXT,     /* var <= 0: jump (out); else var -= 1 */
    OP_FOR_INIT,      /* var (hidden) = the batch in job_var */
    OP_FOR_NEXT,      /* var empty: jump (out); else takes its next job into job_var, as the thread's latest; for_var:
                         the batch */
    OP_EVERY_INIT,    /* var (hidden) = monotonic now: first round at once */
    OP_EVERY_NEXT,    /* var += ns; waits until the node's monotonic clock reads var, then jump (back) */
    OP_RESUME,        /* end of a program-wide handler: goes on behind the step that failed */
    OP_STOP,
    OP_END,
    OP_SHARE, /* `let my.NAME`: count = which; expr */
    OP_EXIT,  /* ns: until it starts again, or NS_NEVER */
    OP_OPEN,  /* count: index into opens, also for the next two; var */
    OP_KEEP_SESSION,
    OP_CLOSE,
    OP_HOLD,   /* lock; expr = how long; duration = `trust`, or 0; mode = 1: `anyway`; token_expr */
    OP_RETURN, /* ends a section: lock; mode: enum lock_section; jump: its start; var, count: the variables so far */
    OP_BEGIN,  /* table: the one that speaks for its server; mode: enum begin_mode */
    OP_COMMIT, /* the same table */
    /* replica, or name_expr; mode: enum replica_mode; within. So is OP_PING if it has `replica` or var. That var takes
       1 + REPLICA_FIELDS variables: the replica's name, then its fields */
    OP_PROMOTE,   /* token_expr, or NONE32; the same for the next two */
    OP_DEMOTE,    /* var, as of OP_PING, or NONE16 */
    OP_ATTACH,    /* count: 1 + the source, or 0 and expr names it */
    OP_CONFIGURE, /* count, expr */
    OP_POWER_OFF, /* ns: until it starts again, or NS_NEVER */
    OP_CONNECT,
    OPS
};

enum acquire_mode { ACQUIRE_BLOCK, ACQUIRE_TRY, ACQUIRE_WITHIN };
/* The mode of an OP_JUMP. */
enum jump_mode {
    JUMP_PLAIN,
    JUMP_BREAK,
    JUMP_CONTINUE,
    JUMP_AGAIN, /* to the next round of `repeat:` */
    JUMP_OK,    /* to `on ok:`. After a failure the program goes on with the next instruction instead */
    JUMP_ROLLBACK
};
enum every_mode { EVERY_PLAIN, EVERY_POLLS /* the loop has a `break`, so the run waits for it */ };
enum begin_mode { BEGIN_PLAIN, BEGIN_REPEATABLE };
/* The mode of a statement: what it does at a locked row. By default a change waits, and a read ignores the lock. */
enum locked_mode { LOCKED_DEFAULT, LOCKED_WAIT, LOCKED_SKIP, LOCKED_NOWAIT };
/* Why a transaction was undone. */
enum undo {
    UNDO_ROLLBACK,
    UNDO_DISCONNECT,
    UNDO_KEEPALIVE,
    UNDO_CRASH,
    UNDO_IDLE,
    UNDO_DEADLOCK,
    UNDO_LOCK_WAIT,
    UNDO_NOWAIT,
    UNDO_CHANGED,
    UNDOS
};
enum step_flag {
    WRITE_IF_UNCHANGED = 1,
    WRITE_TOKEN_EXPR = 2,
    STEP_IN_SECTION = 128, /* of a custom lock */
    STEP_AFTER_LOSS = 4,   /* it stands below `on lease-lost:` or `on zombie:` */
    STEP_TIMES_HOLD = 64,  /* a `let` that reads `monotonic` for the length of a `hold for` */
    STEP_IN_TRANSACTION = 32
};

struct instr {
    uint8_t op;
    uint8_t mode;      /* enum acquire_mode */
    uint8_t flags;     /* enum step_flag */
    uint8_t replica;   /* 1 + the replica that it names, also by `orders.2/7`; 0: none */
    uint16_t lock;     /* acquire, keep, check, release */
    uint16_t for_lock; /* `for LOCK`: what the step acts for; NONE16: the thread's latest grant */
    uint16_t reg;      /* register */
    uint16_t store;
    uint16_t var;     /* within the client's variables */
    uint16_t process; /* ping */
    name_id text;     /* effect's name */
    uint16_t queue;
    uint16_t job;     /* index of a job that the file names; NONE16 */
    uint16_t job_var; /* variable that holds a job or row; NONE16 */
    uint16_t for_var; /* `for job`: the variable of what the step acts for; NONE16. Excludes for_lock */
    uint16_t table;
    uint16_t row; /* index of a row */
    uint16_t count;
    uint32_t statement;
    uint32_t expr; /* index of its first struct expr_op (the last is EX_END), or NONE32 */
    uint32_t token_expr;
    uint32_t name_expr; /* `[EXPR]`: whom to ping, or which key of `store`; NONE32: `process` or `reg` says it */
    uint32_t jump;
    uint32_t line;      /* of the scenario file, for the trace and for errors */
    uint32_t origin;    /* which line of a protocol this is, for errors; 0: none */
    uint32_t step_end;  /* in a step that a queue's protocol makes: the instruction behind that step; else 0 */
    uint32_t condition; /* how many instructions back the nearest `if` or `require` is that leads here; 0: none */
    ns duration;
    ns within;           /* the time limit of a request other than acquire, claim and ping; 0: none is given */
    struct ids handlers; /* `on ERROR:` blocks of this step: rows of plan->handlers */
};

static inline bool reads_for_update(const struct instr *k) { return k->op == OP_GET && k->mode != LOCKED_DEFAULT; }

static inline bool step_has_range(const struct instr *k)
{
    return (k->op == OP_WORK || k->op == OP_WAIT) && k->count > 0;
}

struct handler {
    uint32_t error; /* enum error */
    uint32_t code;  /* its first instruction. A step's own handler ends by OP_JUMP, a program's by OP_RESUME */
};

struct model_plan {
    const struct sim_plan *sim;
    const struct flow *flow; /* only the plan of a search has it */
    uint8_t *ran;            /* NULL, or a byte for each instruction, which any run sets when it gets there */
    const uint8_t *roles;    /* enum step_role, by instruction; NULL: nobody judges the results of its runs */
    uint32_t removed;        /* bit GATE_x: the case runs without it, as reports say */
    uint32_t off_for_all;    /* what a run goes by: off for every service, */
    uint32_t off_for_some;   /* and off for those that lack it */
    uint32_t language;       /* From 2 on no-lock-forever is a failure, and a main program polls until `until` */
    uint32_t unjudged;       /* bits of warnings that nobody asks for: no note is made for their sake */
    uint16_t lease_clock;    /* enum clock_kind: BOOTTIME; MONOTONIC without safe-clock; WALL `with clock wall` */
    uint16_t lacking_clock;  /* the same, for a lock that lacks safe-clock: see lease_clock() */
    uint16_t token_mode;     /* enum token_mode */
    uint16_t count_mode;     /* enum count_mode */
    uint16_t endless;        /* 1: every main program repeats for ever, so the run lasts until its horizon */
    bool has_own_protocol;   /* the file, or one that it uses, defines a protocol */
    uint16_t has_custom;     /* 1: some lock is custom */
    ns stated[INVARIANTS];   /* `with RULE DURATION`; 0: the rule's default */
    uint32_t n_services, n_clients, n_locks, n_stores, n_registers;
    uint32_t n_queues, n_jobs, n_tables, n_columns, n_rows, n_cells;
    uint32_t captures_max, columns_max; /* of one statement; of one table */
    uint32_t n_keys;                    /* n_rows if some table has spare rows, else 0 */
    uint32_t watched;                   /* 1: there is a `wait for` or an `alive` */
    const struct actor *actor_of;       /* one a thread */
    const struct service_plan *services;
    const struct client_plan *clients; /* program threads and keepers, ascending by thread */
    const struct lock_plan *locks;
    const struct store_plan *stores;
    const struct register_plan *registers;
    const struct queue_plan *queues;
    const struct job_plan *jobs;
    const struct table_plan *tables;
    const struct server_plan *servers;
    uint32_t n_servers, n_connections;
    uint32_t n_transactions; /* open at once; 0: there are none. An `all` outside a block is one too */
    uint32_t row_locks;      /* 1: some program keeps a row locked, so statements may wait */
    uint32_t snapshots;      /* 1: a transaction or a waiting statement may need the tables as they were */
    const struct open_plan *opens;
    uint32_t n_opens, sessions_per_server;
    const struct replica_set *replica_sets;
    const struct replica_plan *replicas;
    uint32_t n_replica_sets, n_replicas;
    uint32_t log, terms; /* capacities: `limit log` for all servers together, `limit terms` for each */
    const struct column_plan *columns;
    const struct row_plan *rows;
    const struct cell_plan *cells;
    const struct word_value *words;
    const struct statement_plan *statements;
    const struct set_plan *sets;
    const uint32_t *captures;
    const name_id *identity; /* one a process: a TAG_TEXT literal (`identity "host-7"`) or NONE16 */
    const struct instr *code;
    uint32_t n_code;
    const struct expr_op *exprs;
    uint32_t n_exprs;
    const struct handler *handlers;
    uint32_t n_handlers;
    uint32_t n_vars;                   /* of all clients together; then n_shared for each process */
    uint32_t n_shared;                 /* names of `my.` variables */
    uint32_t calls;                    /* capacity: calls under way; `limit calls` */
    uint32_t effects;                  /* capacity: distinct effects; `limit effects`, default 32 */
    uint32_t n_own_rules, n_own_lines; /* see own_rule.h */
    const struct invariant_word *own_rules;
    const struct own_line *own_lines;
    const struct fact *facts;
    uint32_t hidden_rules; /* built-in rules whose names the file has taken */
    uint32_t *gates_asked; /* NULL, or where all runs of this plan note them: see gate_acts() */
    name_id own_rule_name[OWN_RULES_MAX];
    name_id error_name[ERRORS];
    name_id session_words[SESSION_WORDS];
    name_id role_name[2]; /* "standby", "primary": only with replicas */
    name_id what[MESSAGE_WORDS], why_undone[UNDOS];
    name_id why_failed, why_expired, why_operator, why_enqueued; /* of V_RETURNS: "failed", "expired" ... */
};

static inline const struct replica_set *set_of_replica(const struct model_plan *p, uint32_t replica)
{
    return &p->replica_sets[p->replicas[replica].set];
}
static inline uint16_t replica_thread(const struct model_plan *p, uint32_t replica)
{
    return p->services[p->replicas[replica].service].thread;
}
static inline uint16_t process_of_replica(const struct model_plan *p, uint32_t replica)
{
    return p->sim->threads[replica_thread(p, replica)].process;
}
/* The replica with this name; NONE16: there is none. */
static inline uint16_t replica_named(const struct model_plan *p, name_id name)
{
    for (uint32_t i = 0; i < p->n_replicas; i++)
        if (p->replicas[i].name == name)
            return (uint16_t)i;
    return NONE16;
}
/* NONE16: it has none. */
static inline uint16_t replica_on_machine(const struct model_plan *p, uint32_t machine)
{
    for (uint32_t i = 0; i < p->n_replicas; i++)
        if (p->sim->processes[process_of_replica(p, i)].machine == machine)
            return (uint16_t)i;
    return NONE16;
}
/* A node with a program of the scenario. The programs of replicas and of server protocols count as servers. */
static inline bool is_worker(const struct model_plan *p, uint32_t process)
{
    const struct process_plan *node = &p->sim->processes[process];
    uint16_t client = p->actor_of[node->first_thread].client;
    return client != NONE16 && !p->clients[client].background && replica_on_machine(p, node->machine) == NONE16;
}
/* The set of replicas that a service is on; NONE16: it is on none. */
static inline uint16_t set_of_service(const struct model_plan *p, uint16_t service)
{
    return service == NONE16 || p->services[service].replica == 0 ? NONE16
                                                                  : p->replicas[p->services[service].replica - 1].set;
}
/* The same store or table on another replica of its server. */
static inline uint16_t service_on_replica(const struct model_plan *p, uint16_t service, uint32_t replica)
{
    return (uint16_t)(service - p->replicas[p->services[service].replica - 1].service + p->replicas[replica].service);
}

/* Slots that the messages between replicas name: a gap, one for each entry of the log and receiver, and one for the
 * answers of each replica. */
static inline uint32_t replica_flights(const struct model_plan *p)
{
    return p->n_replicas == 0 ? 0 : 1 + p->log * REPLICAS_MAX + p->n_replicas;
}

static inline bool plan_promotes(const struct model_plan *p)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->op == OP_PROMOTE)
            return true;
    return false;
}
static inline uint32_t n_rules(const struct model_plan *p) { return INVARIANTS + p->n_own_rules; }
uint32_t rule_named(const struct model_plan *p, const char *name); /* NONE32: there is none */

extern const struct invariant_word no_lock_forever_as_failure;
/* The name, kind and meaning of a rule that runs of this plan can break. */
static inline const struct invariant_word *rule_of(const struct model_plan *p, uint32_t rule)
{
    ASSERT(p != NULL && rule < n_rules(p));
    if (rule == INV_NO_LOCK_FOREVER && p->language >= 2)
        return &no_lock_forever_as_failure;
    return rule < INVARIANTS ? &invariant_table[rule] : &p->own_rules[rule - INVARIANTS];
}

/* For whoever looks at a plan or a finished run. The model asks gate_acts() of state.h. */
static inline bool gate_on(const struct model_plan *p, enum gate g) { return !(p->removed >> g & 1); }
/* Why no run of the plan depends on this gate: "no side effect has a key". NULL: one may. A line in [...] can still. */
const char *gate_idle_because(const struct model_plan *p, enum gate g);
bool stores_compare_tokens(const struct model_plan *p); /* false if it has stores, and none of them can */

/* Behind the last instruction of a client's program: its steps, then its handlers, then the next program. */
static inline uint32_t program_end(const struct model_plan *p, uint32_t client)
{
    uint32_t end = p->n_code;
    for (uint32_t i = 0; i < p->n_clients; i++)
        if (p->clients[i].keeps_for == NONE16 && p->clients[i].code > p->clients[client].code &&
            p->clients[i].code < end)
            end = p->clients[i].code;
    return end;
}

/* A keeper may run a section of its program. */
static inline bool client_has_range(const struct model_plan *p, uint32_t client)
{
    client = p->clients[client].keeps_for == NONE16 ? client : p->clients[client].keeps_for;
    for (uint32_t pc = p->clients[client].code, end = p->sim->n_ranges == 0 ? 0 : program_end(p, client); pc < end;
         pc++)
        if (step_has_range(&p->code[pc]))
            return true;
    return false;
}

/* Whether the program goes on if this step times out. */
static inline bool step_survives_timeout(const struct model_plan *p, uint32_t client, const struct instr *k)
{
    const struct ids both[] = {k->handlers, p->clients[client].handlers};
    for (const struct ids *rows = both; rows < both + 2; rows++)
        for (uint32_t i = rows->first; i < rows->first + rows->n; i++)
            if (p->handlers[i].error == ERR_TIMEOUT)
                return true;
    return false;
}

/* Whether its server runs it as a part of the transaction around it. */
static inline bool step_joins_transaction(const struct model_plan *p, const struct instr *k)
{
    return k->flags & STEP_IN_TRANSACTION && (k->statement == NONE32 || !p->statements[k->statement].outside);
}

/* Whether it puts a row and its columns into variables. */
static inline bool step_gives_row(const struct model_plan *p, const struct instr *k)
{
    return k->op >= OP_UPDATE && k->op <= OP_GET && k->var != NONE16 && p->statements[k->statement].value == NONE32;
}

static inline uint32_t n_resources(const struct model_plan *p) { return p->n_locks + p->n_jobs + p->n_rows; }
/* The resources up to the last that can be granted. Only rows of plain tables follow. */
static inline uint32_t n_grantable(const struct model_plan *p)
{
    uint32_t i = p->n_tables;
    while (i > 0 && p->tables[i - 1].kind == TABLE_PLAIN)
        i--;
    return p->n_locks + p->n_jobs + (i == 0 ? 0 : (uint32_t)p->tables[i - 1].first_row + p->tables[i - 1].rows);
}
/* Whose tokens a store keeps a mark for: each resource, and last `token EXPR` that speaks for none. */
static inline uint32_t n_issuers(const struct model_plan *p) { return n_resources(p) + 1; }
static inline uint32_t cell_at(const struct model_plan *p, uint32_t row, uint32_t column)
{
    const struct table_plan *t = &p->tables[p->rows[row].table];
    return t->first_cell + (row - t->first_row) * t->columns + column;
}
/* Whether `as lock` or `as queue` names this column. */
static inline bool column_has_meaning(const struct table_plan *t, uint32_t column)
{
    return column == t->owner || column == t->token || column == t->until || column == t->state;
}
static inline uint16_t job_resource(const struct model_plan *p, uint32_t job) { return (uint16_t)(p->n_locks + job); }
static inline uint16_t row_resource(const struct model_plan *p, uint32_t row)
{
    return (uint16_t)(p->n_locks + p->n_jobs + row);
}
static inline bool is_lock(const struct model_plan *p, uint32_t resource) { return resource < p->n_locks; }
static inline bool is_job(const struct model_plan *p, uint32_t resource)
{
    return resource >= p->n_locks && resource < p->n_locks + p->n_jobs;
}
static inline bool is_row(const struct model_plan *p, uint32_t resource)
{
    return resource >= p->n_locks + p->n_jobs && resource < n_resources(p);
}
static inline bool is_custom(const struct model_plan *p, uint32_t resource)
{
    return is_lock(p, resource) && p->locks[resource].kind == LOCK_CUSTOM;
}
/* Whether events of this line are inner steps of a custom lock. */
static inline bool is_inner_line(const struct model_plan *p, uint32_t line)
{
    for (uint32_t i = 0; p->has_custom && i < p->n_code; i++)
        if (p->code[i].line == line && p->code[i].flags & STEP_IN_SECTION)
            return true;
    return false;
}
static inline bool is_tokenless(const struct model_plan *p, uint32_t resource)
{
    return is_lock(p, resource) && p->locks[resource].tokenless;
}
static inline bool expires_by_own_wall(const struct model_plan *p, uint32_t resource)
{
    return is_lock(p, resource) && lock_services[p->locks[resource].row].by_own_wall;
}
/* NONE16: it is no lock server and no voter. */
static inline uint16_t lock_of_service(const struct model_plan *p, uint16_t service)
{
    uint32_t kind = service == NONE16 ? ACTOR_CLIENT : p->actor_of[p->services[service].thread].kind;
    return kind == ACTOR_CENTRAL || kind == ACTOR_VOTER ? p->services[service].lock : NONE16;
}
static inline uint32_t lacks_of(const struct model_plan *p, uint32_t resource)
{
    return is_lock(p, resource) ? (uint32_t)p->locks[resource].lacks : 0;
}
/* Whether the gate is on for this lock, job or row. The model asks gate_acts_for() of state.h. */
static inline bool gate_on_for(const struct model_plan *p, enum gate g, uint32_t resource)
{
    return !((p->off_for_all | (p->off_for_some & lacks_of(p, resource))) >> g & 1);
}
/* The enum clock_kind on which a client measures this lease. NONE16: one that belongs to no lock. */
static inline uint16_t lease_clock(const struct model_plan *p, uint32_t resource)
{
    return lacks_of(p, resource) >> GATE_SAFE_CLOCK & 1 ? p->lacking_clock : p->lease_clock;
}
/* The clock on which the service ends the lease of a lock, a job or a row. */
static inline enum clock_kind judging_clock(const struct model_plan *p, uint32_t resource)
{
    bool by_wall = is_row(p, resource) || expires_by_own_wall(p, resource) || p->off_for_all >> GATE_ONE_CLOCK & 1;
    return by_wall ? CLOCK_WALL : lease_clock(p, resource);
}

/* A row of a table that is `as queue`: a job. */
static inline bool is_queue_row(const struct model_plan *p, uint32_t resource)
{
    return is_row(p, resource) && p->tables[p->rows[resource - p->n_locks - p->n_jobs].table].kind == TABLE_QUEUE;
}
/* As the trace names it as an object: `leader`, `"invoice-42"`, `jobs/42`. */
name_id resource_name(const struct model_plan *p, uint32_t resource);

uint32_t model_bytes(const struct model_plan *p); /* of the world; a multiple of 8 */
extern const struct sim_model fencepost_model;    /* what sim_new() is given */

/* The line that the model gives to sim_fail() is line + origin * FAIL_ORIGIN. */
#define FAIL_ORIGIN 32768u

/* sim_fail() codes of the model. */
enum model_failure {
    FAIL_OVERFLOW = 1, /* an expression left 64 bits */
    FAIL_TYPE,         /* an operator met values it does not take */
    FAIL_COUNT,        /* `repeat` of something that is no count */
    FAIL_DURATION,     /* `work` or `wait` of something that is no duration >= 0 */
    FAIL_TOKEN,        /* `token EXPR` is no number >= 0 */
    FAIL_KEY,          /* the key of an effect is none */
    FAIL_CALLS,        /* capacity `calls` */
    FAIL_EFFECTS,      /* capacity `effects` */
    FAIL_UNTIL,        /* the end of a row's lease is too far away to count with */
    FAIL_BACKUP,
    FAIL_RULE,
    FAIL_DIVISION,
    FAIL_SPIN,
    FAIL_NO_PROCESS,
    FAIL_NO_REGISTER,
    FAIL_ROW_KEY,
    FAIL_NO_ROW,
    FAIL_ROWS,
    FAIL_TRANSACTIONS,
    FAIL_NESTED,
    FAIL_SESSIONS,
    FAIL_CHANGES,
    FAIL_NO_REPLICA,
    FAIL_LOG,
    FAIL_TERMS
};
/* A capacity is full. The program itself may be right. */
static inline bool failure_is_limit(enum model_failure f)
{
    return f == FAIL_CALLS || f == FAIL_EFFECTS || f == FAIL_ROWS || f == FAIL_TRANSACTIONS || f == FAIL_CHANGES ||
           f == FAIL_LOG || f == FAIL_TERMS;
}
/* + - * / of two numbers, for the compiler and for runs. Returns 0, FAIL_OVERFLOW or FAIL_DIVISION. */
int expr_calculate(enum expr_code code, int64_t a, int64_t b, int64_t *out);
const char *model_failure_text(enum model_failure f);

static inline bool value_is_number(struct value v) { return v.tag == TAG_INT || v.tag == TAG_NS; }
static inline bool value_is_word(struct value v) { return v.tag == TAG_TEXT || v.tag == TAG_NAME; }
/* Whether two values are equal, as `=` says: a name and a text that read alike are. */
bool value_equal(const struct names *names, struct value a, struct value b);
bool value_same(const struct sim *s, const struct model_plan *p, struct value a,
                struct value b); /* the same within a run: see sim/gauge.h */
static inline uint16_t table_of_cell(const struct model_plan *p, uint32_t cell)
{
    uint16_t table = 0;
    while (cell >= p->tables[table].first_cell + (uint32_t)p->tables[table].rows * p->tables[table].columns)
        table++;
    return table;
}
static inline bool is_spare_row(const struct model_plan *p, uint32_t row)
{
    const struct table_plan *t = &p->tables[p->rows[row].table];
    return row + t->spare_rows >= (uint32_t)t->first_row + t->rows;
}

uint32_t transaction_end(const struct model_plan *p, uint32_t pc); /* behind the block around this step */

#endif
