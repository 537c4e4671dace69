/* SPDX-License-Identifier: MIT
 *
 * real.h - a scenario of real programs: what its file says, what a run of it leaves behind, and the verdict.
 *
 *     text -> real_plan -> the engine (scenarios/engine) -> real_run -> real_verdict
 *
 * Nothing in this folder starts a program. Nodes and servers share one list, and a set of them is a bit mask.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_H
#define FENCEPOST_SCENARIOS_REAL_H

#include "scenarios/language/syntax/arena.h"
#include "sim/base.h"

enum {
    REAL_NODES_MAX = 24,
    REAL_FAULTS_MAX = 32,
    REAL_LIST_MAX = 32, /* of `env`, `line` and `may` lines each, and of the parts of an expression */
    REAL_CHECKS_MAX = 8,
    REAL_CLUSTERS_MAX = 4,
    REAL_NAME_BYTES = 64,  /* a node's name is its host name */
    REAL_TEXT_BYTES = 4096 /* of a request or a printed line; the rest is neither matched nor shown */
};
#define REAL_EPOCH INT64_C(1700000000) /* the wall clock at 0s, in seconds: a day in November 2023 */
#define REAL_UNTIL (300 * NS_PER_S)

/* --- the plan ------------------------------------------------------------------------------------------------ */

enum real_program { REAL_COMMAND, REAL_REDIS, REAL_POSTGRES, REAL_MEMBER /* of a cluster */ };

struct real_node {
    const char *name, *command;
    const char *schema; /* REAL_POSTGRES: a file of SQL, or NULL */
    enum real_program program;
    bool is_server;
    ns restart; /* how long after its end it starts again; 0: it does not */
};

/* See cluster.c. */
struct real_cluster {
    const char *name;
    uint32_t replicas;
    const char *primary, *standby; /* in their logs */
    const char *reads;             /* " GET PING " */
    bool has_terms;
};

enum real_event_kind {
    REAL_STARTS,
    REAL_SENDS,
    REAL_PRINTS,
    REAL_EXITS, /* the node's last process has ended by itself */
    REAL_FAULT_BEGINS,
    REAL_FAULT_ENDS,
    REAL_PROMOTED, /* a replica has become a primary; the text is its term, if it has one */
    REAL_DEMOTED,  /* or is one no longer, also by a crash */
    REAL_NOTE,     /* something that the engine refused, such as an address outside the scenario */
    REAL_OUTPUT    /* the standard output of a final command */
};

enum real_when { REAL_AT, REAL_BEFORE, REAL_AFTER };
enum real_action { REAL_PAUSE, REAL_CRASH, REAL_CUT, REAL_DROP, REAL_DELAY, REAL_JUMP, REAL_HEAL };

struct real_fault {
    enum real_when when;
    ns at;
    /* BEFORE, AFTER: the ordinal-th event of this kind by `actor` that contains `text` */
    enum real_event_kind verb;
    uint32_t actor, ordinal;
    const char *text;

    enum real_action action;        /* a partition is a REAL_CUT */
    uint32_t nodes;                 /* PAUSE, CRASH, JUMP */
    uint32_t links[REAL_NODES_MAX]; /* CUT, DROP, DELAY: by sender, the receivers */
    uint32_t message;               /* DROP, DELAY: which message from then on, counted from 1 */
    ns duration;                    /* NS_NEVER: it does not end */
    ns amount;                      /* DELAY, JUMP */
    uint32_t line;
    const char *written;        /* the whole line */
    const char *action_written; /* what follows its colon */
};

enum real_meaning { MEANS_NOTHING, MEANS_EFFECT, MEANS_JOB, MEANS_HOLDING, MEANS_NOT_HOLDING };

struct real_line {
    const char *text;
    enum real_meaning meaning;
};

enum real_term_kind { TERM_NUMBER, TERM_TEXT, TERM_OUTPUT, TERM_COUNT, TERM_ADD, TERM_SUBTRACT, TERM_MULTIPLY };

struct real_term {
    enum real_term_kind kind;
    int64_t number;   /* NUMBER: itself. OUTPUT: an index into plan->final. COUNT: the nodes whose lines count */
    const char *text; /* TEXT, COUNT */
};

struct real_expression {
    struct real_term term[REAL_LIST_MAX]; /* in postfix order */
    uint32_t n;
    const char *written;
};

enum real_comparison { REAL_EQ, REAL_NE, REAL_LT, REAL_LE, REAL_GT, REAL_GE };

/* `at end: expect LEFT >= RIGHT` */
struct real_check {
    struct real_expression left, right;
    enum real_comparison comparison;
    uint32_t line;
};

struct real_may {
    enum real_action action;
    uint32_t nodes;
    ns longest; /* 0: not said */
};

struct real_limits {
    ns stall;           /* real time in which virtual time may stand still */
    uint32_t megabytes; /* that one node may send, print, or write to one file */
    uint32_t events;
};

struct real_plan {
    const char *title;
    struct real_node node[REAL_NODES_MAX];
    struct real_fault fault[REAL_FAULTS_MAX];
    struct real_line line[REAL_LIST_MAX];
    struct real_may may[REAL_LIST_MAX];
    struct real_check check[REAL_CHECKS_MAX];
    const char *final[REAL_CHECKS_MAX];  /* the commands of `output` */
    const char *variable[REAL_LIST_MAX]; /* "NAME=VALUE" */
    uint32_t n_nodes, n_faults, n_lines, n_mays, n_checks, n_finals, n_variables;
    struct real_cluster cluster[REAL_CLUSTERS_MAX];
    uint32_t n_clusters, servers;
    ns nodes_start, until;
    bool until_is_given;
    struct real_limits limits;
    struct arena arena;
};

/* For `fencepost list real`. The last row has no form. */
struct real_syntax {
    const char *form, *sentence;
};
extern const struct real_syntax real_syntax[];

struct diags;

/* NULL: see the problems. */
struct real_plan *real_parse(const char *text, size_t n, struct diags *diags);
/* The same plan with these lines in place of its faults: fault lines, `until` and `limit`. It borrows from `plan`.
 * The line number of a problem is its place in `lines`, from 1. */
struct real_plan *real_with_faults(const struct real_plan *plan, const char *const *lines, uint32_t n,
                                   struct diags *diags);
void real_plan_free(struct real_plan *plan);

/* Whether a search may hit this node with this fault. Without `may` lines it may. An `up to` replaces *length. */
bool real_may(const struct real_plan *plan, enum real_action action, uint32_t node, ns *length);

/* The final commands run as one more node, whose index is n_nodes. */
static inline const char *real_node_name(const struct real_plan *p, uint32_t node)
{
    return node < p->n_nodes ? p->node[node].name : "at-end";
}
static inline uint32_t real_workers(const struct real_plan *p) { return ((1U << p->n_nodes) - 1) & ~p->servers; }
static inline bool real_is_worker(const struct real_plan *p, uint32_t node)
{
    return node < p->n_nodes && !p->node[node].is_server;
}

/* --- a run --------------------------------------------------------------------------------------------------- */

enum real_protocol { PROTOCOL_UNSEEN, PROTOCOL_OTHER, PROTOCOL_REDIS, PROTOCOL_POSTGRES };

struct real_event {
    ns at;
    uint32_t text; /* an offset into the run's texts */
    /* SENDS: the connection. EXITS: the status, or 128 + a signal. PROMOTED: its rank.
     * A fault or an output: its index */
    uint32_t number;
    uint32_t size; /* SENDS: in bytes */
    uint8_t kind;  /* enum real_event_kind */
    uint8_t node, to;
    uint8_t protocol; /* enum real_protocol */
    bool is_reply;    /* SENDS: from the side that accepted the connection */
    bool confirms;    /* a reply that is no error of Redis, and whose client has not hung up */
};

/* Why a run cannot count as harmless. A greater value is a worse one. */
enum real_trouble {
    TROUBLE_NONE,
    TROUBLE_UNDECIDED, /* it reached a limit, or a program asked for something that the engine lacks */
    TROUBLE_PROGRAM,   /* the scenario or a program is wrong: it fails without any fault */
    TROUBLE_MACHINE
};

struct real_problem {
    enum real_trouble trouble;
    uint32_t node; /* whose last lines help to understand it; NONE32: nobody's */
    char text[600];
};

struct real_run {
    struct real_event *events;
    char *texts;
    uint32_t n_events, n_text_bytes;
    uint32_t injected;   /* the faults that began, a bit each */
    uint32_t unfinished; /* the nodes that still ran at `until` */
    ns end;              /* before the final commands */
    bool is_whole;       /* it was played to its end */
    struct real_problem problem;
};

void real_run_free(struct real_run *run);
static inline const char *real_text(const struct real_run *run, const struct real_event *e)
{
    return run->texts + e->text;
}
static inline uint32_t real_number(const struct real_run *run, const struct real_event *e) /* from 1 */
{
    return (uint32_t)(e - run->events) + 1;
}
/* Keeps the first of the worst problems. */
void real_complain(struct real_problem *p, enum real_trouble trouble, uint32_t node, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Two runs are alike if their events have the same times, senders, receivers and first words, and the same judged
 * lines. Other bytes sometimes differ without any effect, and so do the logs of servers. */
uint64_t real_digest(const struct real_plan *plan, const struct real_run *run);
/* False if they are alike. Otherwise the first events that differ; NULL stands for the end of a run. */
bool real_differ(const struct real_plan *plan, const struct real_run *const runs[2], const struct real_event *at[2]);

/* --- the roles in clusters (cluster.c) --------------------------------------------------------------------------- */

struct roles {
    uint32_t primaries;
    /* It counts up with each promotion of a standby. An old primary that only starts again keeps its rank. */
    uint32_t rank[REAL_NODES_MAX];
};

const struct real_cluster *real_cluster_of(const struct real_plan *plan, uint32_t node); /* NULL: it is no replica */
void roles_follow(struct roles *roles, const struct real_event *e);
/* The replica of the highest rank, even while it is down. The cluster's name leads there. */
uint32_t roles_current(const struct roles *roles, const struct real_cluster *cluster);

/* --- requests as words (request.c) ------------------------------------------------------------------------------ */

enum { REAL_LABEL_BYTES = 48 };

enum real_protocol request_protocol(const unsigned char *first_bytes, size_t n);
/* "SET balance 10". Of an unknown protocol, the printable bytes. */
void request_words(enum real_protocol protocol, bool is_reply, const unsigned char *bytes, size_t n,
                   char words[REAL_TEXT_BYTES]);
/* The part of a text that stays the same from run to run: "SET balance", without a time, token or generated name. */
void request_label(const char *words, char label[REAL_LABEL_BYTES]);
/* Equal for requests, or printed lines, that do the same. */
uint64_t request_kind(const struct real_run *run, const struct real_event *e);
bool request_contains(const char *words, const char *part); /* in any case of letters */

/* --- the verdict (real_judge.c) ---------------------------------------------------------------------------------- */

enum real_harm {
    HARM_NONE,
    HARM_TWO_HOLDERS,
    HARM_TWICE,
    HARM_LOST_JOB,
    HARM_TWO_PRIMARIES,
    HARM_LOST_UPDATE,
    HARM_WRONG_RESULT
};

struct real_violation {
    enum real_harm harm;
    const char *rule;
    ns at;
    uint32_t event, other; /* 1 + the index of the event that broke the rule, and of the earlier one; 0: none */
    char text[400];
};

struct real_verdict {
    struct real_violation violation[4 + REAL_CHECKS_MAX];
    uint32_t n_violations;
    struct real_problem problem;
    uint32_t holders;      /* the nodes that printed a line which means holding */
    const char *unprinted; /* the text of a rule that no line had. If faults are not the cause, it is misspelt */
};

void real_judge(const struct real_plan *plan, const struct real_run *run, struct real_verdict *verdict);
/* What a `line ... means` makes of an event. *key is the rest of the printed line. */
enum real_meaning real_meaning_of(const struct real_plan *plan, const struct real_run *run, const struct real_event *e,
                                  const char **key);
/* Whether a rule or an `at end:` line looks at this event. */
bool real_is_judged(const struct real_plan *plan, const struct real_run *run, const struct real_event *e);

#endif
