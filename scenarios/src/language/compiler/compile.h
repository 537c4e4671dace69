/* SPDX-License-Identifier: MIT
 *
 * compile.h - the compiler's own state: one scenario, one case, one plan in the making.
 *
 * The compiler reads a case's lines in three passes: parameters; what exists; the rest in the file's
 * order (programs, faults, expectations). It is also the checker: scenario_parse() compiles every case
 * and throws the plans away. A problem spoils the rest of its statement (`bad`), never more.
 *
 * This folder takes words, numbers and names off a statement. The folders above it each read one kind of line, and
 * scenario.c runs the passes.
 */
#ifndef FENCEPOST_LANGUAGE_COMPILE_H
#define FENCEPOST_LANGUAGE_COMPILE_H

#include "scenarios/src/language/syntax/bounds.h"
#include "scenarios/src/language/syntax/server_words.h"
#include "scenarios/src/language/syntax/tree.h"

enum symbol_kind {
    SYM_NODE = 1,    /* declared with `node` */
    SYM_MACHINE = 2, /* a machine that `at`, or a service's own name, made */
    SYM_LOCK = 4,
    SYM_VOTER = 8,
    SYM_STORE = 16,
    SYM_THREAD = 32, /* a second thread or a keeper */
    SYM_GROUP = 64,
    SYM_PARAM = 128,
    SYM_NET = 256,
    SYM_QUEUE = 512,
    SYM_TABLE = 1024,
    SYM_MAIN = 2048,    /* w1.main: the main thread where it alone is meant; what it does is told of w1 */
    SYM_REPLICA = 4096, /* db.1 */
    SYM_PART = 8192     /* one process of a replica: orders.1, db.1.programs, db.1.power */
};
#define SYM_SERVICE (SYM_LOCK | SYM_VOTER | SYM_STORE | SYM_QUEUE | SYM_TABLE)
#define SYM_PLACE (SYM_NODE | SYM_MACHINE | SYM_SERVICE | SYM_REPLICA | SYM_PART) /* has a machine */
#define SYM_ACTOR (SYM_PLACE | SYM_THREAD | SYM_NET)
#define SYM_STRUCK (SYM_PLACE | SYM_GROUP)

#define MAIN_THREAD "main"

struct symbol {
    name_id name;
    uint16_t kinds;           /* enum symbol_kind */
    uint16_t machine;         /* of the node of this name, NONE16 */
    uint16_t service_machine; /* of the service of this name, NONE16 */
    uint16_t program;         /* process of its program (or idle process), NONE16 */
    uint16_t service_process; /* process of the service of this name; a quorum: the first voter's */
    uint16_t thread;          /* SYM_THREAD, SYM_MAIN; a node: its main thread */
    uint16_t lock, store, queue, table;
    uint16_t set;                  /* 1 + the replica set that it is, or that the store or table is at; else 0 */
    uint16_t replica;              /* 1 + the replica that it is or belongs to; else 0 */
    uint32_t line[2];              /* where it was declared, 0: nowhere; as a node or machine, as anything else */
    uint32_t first, n;             /* SYM_GROUP: its members, in group_members; n GROUP_OPEN: they are being read */
    ns restart;                    /* SYM_NODE: what `restart after` says; 0: nothing */
    const struct token *served_by; /* a lock or store: the name of its servers, or NULL */
    ns retry;                      /* and then how long its clients wait for an answer */
    struct token value;            /* SYM_PARAM */
};

#define GROUP_OPEN UINT32_MAX

/* A program: one header line, which may stand for several nodes. */
struct program {
    uint32_t line; /* index */
    uint32_t code; /* first instruction */
    uint32_t vars;
    struct ids handlers;
    bool keeps;
    bool timeless; /* repeats without end or `stop` */
    bool restless; /* and does so by `repeat:`, which keeps the run going on any thread */
    struct place repeats;
};

/* Indices of the lines of a custom lock. A section that it lacks is 0. */
struct custom_lock {
    uint32_t line, section[SECTIONS];
    bool timed; /* it has a `hold for` */
};

/* A thread that runs a program. */
struct runner {
    uint32_t symbol; /* the node */
    uint32_t program;
    const char *thread; /* "checkin", or NULL: the main one */
    const struct token *at;
};

enum value_type {
    TYPE_ANY,
    TYPE_NONE,
    TYPE_INT,
    TYPE_NS,
    TYPE_TEXT,
    TYPE_BOOL,
    TYPE_GRANT, /* from here on no values: what a variable can hold besides */
    TYPE_JOB,
    TYPE_BATCH,
    TYPE_ROW,
    TYPE_INDEXED, /* the variables for its further entries follow it */
    TYPE_MESSAGE, /* see enum message_variable */
    TYPE_REPLICA, /* the answer of one; the variables of its fields follow it */
    TYPE_SESSION  /* the variable's `table` is its first `open` */
};

struct variable {
    const char *name; /* "": hidden */
    uint8_t type;     /* enum value_type */
    uint8_t reads;    /* a read set it: .token and .version may stand behind it */
    uint8_t set;      /* a line that was compiled before, or one of the loop around, sets it */
    uint8_t empty;    /* so far only `let NAME = none` sets it */
    uint16_t sets;    /* how many lines set it */
    uint16_t table;   /* TYPE_ROW: whose; TYPE_BATCH: which queue. Those of its columns, or jobs, follow it */
    uint16_t lock;    /* TYPE_GRANT: of which lock */
};

/* What a line makes of a variable. */
struct variable_kind {
    enum value_type type;
    bool reads;
    uint16_t table; /* or queue, or lock */
};

/* A table's column in the making. */
struct column {
    name_id name;
    uint16_t table;
    uint8_t type; /* enum value_type of what it holds besides none; TYPE_ANY: not known */
};

/* What a cell holds at the start. */
struct cell_start {
    name_id row;
    uint16_t column;
    struct word_value value;
};

/* A `some`, `no` or `count` in a program: the table is asked before the step runs. */
struct hidden_query {
    const struct token *at;
    uint16_t var;
};

/* `alive` names other tables, so it is compiled when all are laid out. */
struct alive_line {
    const struct line *line;
    const struct token *from, *to;
    uint16_t table;
};

struct hidden_read {
    uint16_t reg, var;
    uint8_t replica;
};

/* `ACTOR VERB [OBJECT] [#N]` of a trigger; actor: its symbol. */
struct event {
    struct trigger_plan plan;
    uint32_t actor;
};

/* The lines of a block that are still to come: indices. */
struct block {
    uint32_t at, end;
};

/* Of a question: its time has to come in one of its cases. */
struct ask_time {
    struct place place;
    ns until; /* the latest horizon */
    bool comes;
};

struct replica_line {
    const struct line *line;
    const struct token *name;
};

/* One side of `=` or `!=` that is a constant text. */
struct text_comparison {
    struct place place;
    const char *text;
    bool with_node; /* the other side is `me`, or the sender of a message */
};

/* A line that has no effect in some cases. */
struct idle_warning {
    struct place place;
    const char *warning; /* NULL: it has an effect in another case */
};

/* What scenario_parse() remembers over all cases. */
struct checks {
    struct arena *arena;
    struct diags *warnings;
    struct interner names;
    LIST(uint8_t) used;          /* by number in names */
    LIST(struct place) declared; /* by number; line 0: never */
    LIST(const char *) what;     /* "node", "lock" ... */
    uint8_t *seen;               /* by line: some case kept it */
    LIST(struct ask_time) ask_times;
    LIST(struct idle_warning) idle_lines;
    struct compile **others;                  /* by case: see elsewhere.c */
    LIST(struct text_comparison) comparisons; /* this and the next two: see text_warning.c */
    struct interner node_names, possible_texts;
};

enum limit_kind {
    LIMIT_EVENTS,
    LIMIT_PENDING,
    LIMIT_MESSAGES,
    LIMIT_RECORDS,
    LIMIT_LABELS,
    LIMIT_CALLS,
    LIMIT_EFFECTS,
    LIMIT_ROWS,
    LIMIT_LOG,
    LIMIT_TERMS,
    LIMIT_DECISIONS,
    LIMIT_MAILBOX,
    LIMIT_ENTRIES,
    LIMIT_JOURNAL,
    LIMITS
};

/* Where the next instruction stands in the program that is being compiled. programs/ keeps it. */
struct body_state {
    struct program *program;
    struct block *block;
    LIST(struct variable) vars;
    uint32_t first_variable; /* those before it cannot be named here */
    uint8_t section;         /* enum lock_section: this section of section_lock is being compiled */
    uint16_t section_lock;
    uint32_t condition; /* 1 + the `if` or `require` that leads to the next instruction; 0: none */
    uint32_t loops;     /* around the next instruction */
    bool in_transaction;
    uint32_t script; /* 1 + the instruction of the open `script`, in which in_transaction is set too; 0: none */
    uint16_t transaction_server;
    struct ids handled; /* the code that the next `on` line stands beside */
    bool after_loss;    /* below `on lease-lost:` or `on zombie:` */
    bool cleans_up;     /* below `on sigterm:` or `on exception:` */
};

/* The expression that is being read. Its caller says what may stand in it, and programs/expr.c keeps the rest. */
struct expr_state {
    bool in_constant;    /* only literals and params may stand in it */
    bool in_expectation; /* registers and locks may */
    bool in_require;     /* registers may, and are read first */
    bool may_draw;       /* `random` may */
    bool is_decided;     /* a constant left side of `and` or `or` has decided, so this part has no errors */
    uint32_t parentheses, stack;
    uint16_t scanned[SCANS_MAX]; /* the tables of the `some`, `no` and `count` that are open */
    uint16_t scans;
    bool in_where; /* of a `count` of entries or of a group; `counted` is then what `value` stands for */
    struct expr_op counted;
    struct expr_op indexed; /* the variable whose entries are being counted; EX_CONST: there is none */
    LIST(struct hidden_read) hidden_reads;
    LIST(struct hidden_query) hidden_queries;
};

/* The statement on a table that is being read. programs/statement.c keeps it. */
struct sql_state {
    bool is_open; /* columns of `table` may stand in expressions, and what is the client's is captured */
    bool has_row; /* there is a row, whose columns have values */
    bool may_take_next;
    uint16_t table;
    struct statement_plan plan;
    LIST(struct expr_op) leaves; /* what its client gives it */
};

/* The fault, expectation, rule or question that is being read. events/ keeps it. */
struct events_state {
    struct fault_plan fault, may;
    const struct event *fault_event;
    ns longest; /* of a fault `for D..D`; else 0 */
    uint32_t n_fault_lines;
    uint32_t n_repeated; /* faults of `every` lines, each once, however many victims it may have */
    uint64_t seed;       /* 1 + that of the `seed` line; 0: there is none */
    LIST(uint32_t) random_lines;
    LIST(uint64_t) lots; /* the seeds of those that draw */
    LIST(struct fault_plan) lossy;
    LIST(struct visible_plan) visible;
    LIST(struct own_line) sometimes;
    struct own_line *own_line; /* NULL outside a rule */
    const struct token *every; /* a rule's `every`, which needs `until` */
    bool in_notes;             /* an event may be one that only `trace --notes` prints */
    bool has_above;            /* an expectation stands above */
    uint8_t above;             /* the `when` of the last one */
    bool has_also;
    LIST(struct fault_plan) nots;
    bool has_at_most;
    uint32_t at_most;
    LIST(uint32_t) trigger_lines;  /* by trigger */
    LIST(struct place) ask_places; /* by question: where its time stands */
};

struct compile {
    const struct scenario *s;
    uint32_t case_index;
    struct gates_off off;
    struct diags *diags;
    struct checks *checks; /* NULL: compile only */
    struct arena *arena;
    struct compiled *out;

    const struct token *t;   /* the statement's next token */
    const struct line *line; /* of the statement */
    bool bad;                /* the statement has been complained of */
    bool broken;             /* what exists cannot be laid out: nothing more is read of this case */
    bool is_other;           /* only what exists is asked of this one: see elsewhere.c */
    bool is_variant;         /* gates are turned: see variant.c */
    struct compile **others; /* where there are no checks */

    struct compile *turned[GATES_MAX]; /* this case with one gate switched: see elsewhere.c */

    struct interner names;
    LIST(const char *) used_names;
    LIST(bool) name_is_used;
    LIST(uint32_t) symbol_of; /* by name: 1 + index of symbols */
    LIST(struct symbol) symbols;
    LIST(uint32_t) group_members; /* symbols */
    LIST(struct program) programs;
    LIST(struct runner) runners;
    LIST(uint32_t) program_of; /* by client */

    LIST(struct machine_plan) machines;
    LIST(struct process_plan) processes;
    LIST(struct thread_plan) threads;
    LIST(name_id) identity_of; /* by machine: what `identity` says */
    LIST(name_id) identity;    /* by process */
    LIST(struct actor) actors;
    LIST(struct service_plan) services;
    LIST(struct client_plan) clients;
    LIST(struct lock_plan) locks;
    struct custom_lock custom[LOCKS_MAX];
    LIST(struct send_plan) sends;
    LIST(const char *) message_fields; /* the names of those that some line of the file sends */
    bool has_served;                   /* some case of the file says `served by` */
    ns patience;                       /* see struct sim_plan; 0: no lock is custom */
    LIST(uint8_t) acquired;            /* by lock: some program acquires it */
    LIST(struct store_plan) stores;
    LIST(struct queue_plan) queues;
    LIST(struct job_plan) jobs; /* sorted by queue when the programs have been looked through */
    LIST(struct table_plan) tables;
    LIST(struct server_plan) servers;
    LIST(struct replica_set) replica_sets;
    LIST(struct replica_line) replica_lines; /* by set */
    LIST(struct replica_plan) replicas;
    bool powers_off;
    LIST(struct open_plan) opens;
    LIST(struct place) open_places;
    bool has_sessions;
    LIST(struct column) columns; /* these two by table, likewise */
    LIST(struct row_plan) rows;
    LIST(struct cell_start) cell_starts;
    LIST(struct column_plan) column_plans;
    LIST(struct cell_plan) cells;
    LIST(struct word_value) words;
    LIST(struct statement_plan) statements;
    LIST(struct set_plan) sets;
    LIST(uint32_t) captures;
    LIST(struct register_plan) registers;
    LIST(uint32_t) register_of; /* by name: 1 + index of registers */
    LIST(struct link_plan) links;
    LIST(struct range_plan) ranges;
    LIST(struct fault_plan) faults;
    LIST(struct trigger_plan) triggers;
    LIST(uint16_t) ids;
    LIST(uint32_t) marks; /* by process: see ids_add_process() */
    LIST(uint32_t) thread_marks;
    LIST(uint16_t) process_on; /* by machine: the first of its processes */
    LIST(struct instr) code;
    LIST(struct expr_op) exprs;
    LIST(struct value_name) value_names;
    LIST(struct handler) handlers;
    LIST(struct expectation) expectations;
    LIST(struct own_line) own_lines;
    LIST(struct fact) facts;
    LIST(struct fault_plan) mays;
    LIST(uint32_t) inert; /* lines; see variant.c */
    LIST(struct ask) asks;
    LIST(struct ask_choice) choices;
    struct link_plan link_default;
    bool has_net, has_sync;
    ns sync_ns, until;
    ns *begins; /* see struct sim_plan */
    LIST(const char *) ignored;
    uint64_t limit[LIMITS]; /* enum limit_kind; 0: not said */

    LIST(const char *) shared; /* the names of `my.` variables; "" for the further entries of an indexed one */
    uint32_t entries;          /* as in the plan */
    LIST(struct alive_line) alive_lines;
    uint8_t within_is; /* see time_limit.c */

    struct body_state body;
    struct expr_state expr;
    struct sql_state sql;
    struct events_state events;
};

typedef void (*word_handler)(struct compile *c);
struct dispatch {
    const char *name;
    uint32_t built;
    word_handler run;
};

typedef void (*line_take)(struct compile *c, void *above);
typedef void (*step_visit)(struct compile *c, const struct token *step, void *context);
typedef void (*symbol_visit)(struct compile *c, uint32_t symbol, void *context);
typedef void (*text_visit)(struct compile *c, const struct token *at, const char *text, void *context);

/* w1..w9 */
struct range {
    char stem[NAME_BYTES_MAX + 1];
    int width;
    int64_t from, to;
};

struct expr {
    uint32_t first; /* NONE32: none */
    uint8_t type;   /* enum value_type */
    bool constant;
    int64_t value; /* a constant's */
};

static inline const struct line *line_at(const struct compile *c, uint32_t index)
{
    return &c->s->src.lines.row[index];
}

/* parse.c */
/* The grammar is recursive: a time can be arithmetic, an expression can name an event, and a message can ask what
 * another case has. So these few are defined in higher folders. */
void complain(struct compile *c, const struct token *at, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* For a line that does not mean what it says, but that a released version accepted. `check` then asks about it. */
void warn_of_misreading(struct compile *c, const struct token *at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Gives the warning if the line has no effect in any case that keeps it. */
void warn_if_always_idle(struct compile *c, const struct token *at, bool is_idle, const char *warning);
void complain_expected(struct compile *c, const char *what); /* "expected WHAT, found 'x'" */
void complain_unknown(struct compile *c, const struct token *at, const char *what, const char *const *words,
                      uint32_t n);
bool line_seen(struct compile *c, const struct line *line);       /* kept? and notes it for the checks */
void statement_begin(struct compile *c, const struct line *line); /* c->t: its tokens, continuation lines included */
/* Calls back for each kept line below, begun as a statement of its own. above: what is known of what stands above. */
void statements_below(struct compile *c, const struct line *line, line_take take, void *above);
void statement_end(struct compile *c); /* nothing may be left */
/* Calls back with the first word of each step of the lines from..to that the case keeps. */
void visit_steps(struct compile *c, uint32_t from, uint32_t to, step_visit visit, void *context);
/* Runs the handler of the word at c->t, which stays there. */
void dispatch_word(struct compile *c, const struct dispatch *rows, uint32_t n, const char *what);
bool at_word(const struct compile *c, const char *word);
bool take_word(struct compile *c, const char *word);
void need_word(struct compile *c, const char *word);
bool take_symbol(struct compile *c, enum token_kind kind);
void need_symbol(struct compile *c, enum token_kind kind);
const struct token *take_name(struct compile *c, const char *what); /* a token, T_END when there is none */
const char *take_text(struct compile *c);
int64_t take_count(struct compile *c, int64_t least, int64_t most, const char *what);
ns take_duration(struct compile *c, ns least);
ns take_signed_duration(struct compile *c);
int64_t take_ppb(struct compile *c);
void take_range(struct compile *c, ns *from, ns *to);
/* The literal at c->t, or the param of that name. NULL: neither. */
const struct token *peek_literal(struct compile *c);
bool is_session_clause(const struct compile *c, const struct token *t); /* `of SESSION` */
/* Whether the word stands as a step in the kept lines of this block, or behind one of their colons. */
bool block_says(struct compile *c, const struct line *line, const char *word);
ns take_range_most(struct compile *c, const struct token *at, ns least); /* behind the `..` */

/* What `limit NAME` says, before that line is checked with the other limits. 0: nothing that is valid. */
uint32_t stated_limit(struct compile *c, const char *name, uint32_t most);

/* range.c */
uint16_t range_of_line(struct compile *c, ns least, ns most); /* 1 + its row; 0: the two ends are the same */
uint16_t random_range_of_line(struct compile *c, ns least, ns most);
bool refuse_random(struct compile *c); /* complains if the word `random` is next, and is no param */
void take_range_end(struct compile *c, const struct token *at, struct instr *i); /* behind the time of a step */
void check_stretches(struct compile *c);

/* symbols.c */
enum message_group { MESSAGES_COMMON, MESSAGES_OF_TRANSACTIONS, MESSAGES_OF_SESSIONS, MESSAGES_OF_REPLICAS };
void name_messages(struct compile *c, enum message_group group);
name_id name_of(struct compile *c, const char *text);
name_id name_known(const struct compile *c, const char *text); /* NONE16: nowhere interned */
const char *name_text(const struct compile *c, name_id name);
uint32_t symbol_find(const struct compile *c, const char *text);         /* NONE32 */
uint32_t symbol_of_word(const struct compile *c, const struct token *t); /* NONE32 also if the word is sealed */
struct symbol *symbol_at(struct compile *c, uint32_t index);
/* Declares a name; a second role for one that has another is allowed only for a node and a service. */
uint32_t symbol_declare(struct compile *c, const struct token *at, const char *text, uint16_t kind, const char *what);
/* Where a protocol of the library names its server so, because the user has given no name. NULL: none does. */
const struct token *default_server(const struct compile *c, const char *name);
uint32_t symbol_make(struct compile *c, const char *text);
void name_used(struct compile *c, const char *text);
void name_declared(struct compile *c, const struct token *at, const char *text, const char *what);
/* A name with dots: w1, leader.1, w1.checkin.keeper. Returns the symbol, NONE32 and a problem if there is none of
 * these kinds. what: "node", "lock" ... */
uint32_t take_path(struct compile *c, uint16_t kinds, const char *what);
const char *take_path_text(struct compile *c, char *buffer, size_t size);
void symbol_unknown(struct compile *c, const struct token *at, const char *text, uint16_t kinds, const char *what);
/* "'x' is declared already, as a lock on line 5", of a name that was to be of this kind. */
void complain_declared(struct compile *c, const struct token *at, uint32_t symbol, uint16_t kind);
/* NAME... with ranges, groups and leader.*; calls back once for each symbol. */
void take_paths(struct compile *c, uint16_t kinds, const char *what, symbol_visit visit, void *context);
bool is_group(const struct compile *c, const struct token *t);
/* Visits what this one word names, or each member if it is a group. It takes no token. */
void visit_name(struct compile *c, const struct token *name, uint16_t kinds, const char *what, symbol_visit visit,
                void *context);
/* As take_paths(), for the group at c->t alone. */
void take_group(struct compile *c, uint16_t kinds, const char *what, symbol_visit visit, void *context);
/* `w1` or `w1..w9`: calls back with each text. */
void take_names(struct compile *c, text_visit visit, void *context);
bool range_read(const char *from, const char *to, struct range *r);
bool lock_is_custom(const struct compile *c, uint32_t lock);
uint16_t voter_process(const struct compile *c, const struct lock_plan *lock, uint32_t voter);
uint32_t variable_find(const struct compile *c, const char *name);

/* replica_names.c */
bool replica_number_follows(const struct token *t); /* WORD.DIGITS */
/* Those of a server, or of the server of a store or table; NULL: it has none. */
const struct replica_set *replicas_of(const struct compile *c, const char *name);
/* The symbol of the replica whose name begins at t, and where that ends; NONE32: there is none. */
uint32_t replica_at(const struct compile *c, const struct token *t, const struct token **end);
void complain_no_replica(struct compile *c, const struct token *at, const struct replica_set *set);
/* STORE or STORE.N, as take_path(). Here and below a replica counts from 1, and 0 is none. */
uint32_t take_store_on(struct compile *c, uint8_t *replica);
/* The statement with `orders/7` for each `orders.2/7`, so that all who read rows see one form. The number goes into the
 * token of the table, where replica_of_row() finds it. */
const struct token *fold_replica_numbers(struct compile *c, const struct token *start);
uint8_t replica_of_row(struct compile *c, const struct token *table);
void refuse_replica(struct compile *c, const struct token *at, uint8_t replica);

static inline uint16_t replica_process(const struct compile *c, uint32_t replica)
{
    return c->threads.row[c->services.row[c->replicas.row[replica].service].thread].process;
}

/* The errors that `on failure` catches, a bit each. Only a case with replicas has `read-only`. */
#define FAILURES ((1u << ERRORS) - 1 - (1u << ERR_SIGTERM))
static inline uint32_t failures_of(const struct compile *c)
{
    return c->replicas.n > 0 ? FAILURES : FAILURES & ~(1u << ERR_READ_ONLY);
}
static inline bool case_has_error(const struct compile *c, uint32_t e)
{
    return e != ERR_READ_ONLY || c->replicas.n > 0;
}
/* The other errors get their names only where a line needs them, so that the names of older files keep their order. */
static inline bool error_is_always_named(const struct compile *c, uint32_t e)
{
    return e <= ERR_READ_ONLY && case_has_error(c, e);
}

/* elsewhere.c */
/* "'x' exists only in case one", if that is so; the second: of a register, row or job. */
void complain_elsewhere(struct compile *c, const struct token *at, const char *text, uint16_t kinds);
void complain_thing_elsewhere(struct compile *c, const struct token *at, const char *text);
/* Whether some case that keeps the line has the thing: a register that a program touches, a row, a job (in quotes). */
bool thing_elsewhere(struct compile *c, const char *text);
/* Whether another case has a symbol of this name, of one of these kinds. */
bool symbol_elsewhere(struct compile *c, const char *text, uint16_t kinds);

/* time_limit.c */
void take_with_time_limit(struct compile *c, word_handler take); /* `take` reads the rest of the step */
/* The tokens of a step without its `within D`; *limit: where that stood, NULL: it has none. */
const struct token *without_time_limit(struct compile *c, const struct token *step, const struct token **limit);

void compile_what_exists(struct compile *c);
void scenario_check_protocol(const char *text, size_t length, struct diags *diags);
struct expr take_constant(struct compile *c); /* arithmetic on literals and params; it leaves no code */
bool take_constant_condition(struct compile *c);
bool fact_is_next(struct compile *c);
uint16_t take_fact(struct compile *c);

/* The clock on which a lock that lacks these gates measures its lease. */
static inline enum clock_kind clock_of_leases(const struct compile *c, uint64_t lacks)
{
    uint16_t stated = c->s->cases.row[c->case_index].clock;
    if (!((c->off.all | (c->off.any & lacks)) >> GATE_SAFE_CLOCK & 1))
        return CLOCK_BOOTTIME;
    return stated != NONE16 ? (enum clock_kind)stated : CLOCK_MONOTONIC;
}

#endif
