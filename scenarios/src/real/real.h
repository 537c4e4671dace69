/* SPDX-License-Identifier: MIT
 *
 * real.h - a scenario of real programs: what its file says, what a run of it leaves behind, and the verdict.
 *
 *     text -> real_plan -> the engine (sim/real) -> real_run -> real_verdict
 *
 * Nothing in this folder starts a program.
 *
 * Programs report what they do by printing. With `line "sent" means effect`, the printed line "sent mail-7" is a side
 * effect with the *key* "mail-7". A *promise* is one requirement that follows from the file, such as "at most once for
 * each key". A *check* is an `at end:` line. A *problem* (sim/real/events.h) is a reason why a run cannot count as
 * harmless. Events are numbered from 1, and a set of nodes is a bit mask.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_H
#define FENCEPOST_SCENARIOS_REAL_H

#include "model/judge/violation.h"
#include "sim/real/plan.h"

#define REAL_UNTIL (300 * NS_PER_S)
#define REAL_EXTRA_TIME (300 * NS_PER_S) /* past `until`, for work that may only be late */

/* --- the plan ------------------------------------------------------------------------------------------------ */

enum real_meaning {
    MEANS_NOTHING,
    MEANS_EFFECT,
    MEANS_JOB,
    MEANS_HOLDING,
    MEANS_NOT_HOLDING,
    MEANS_LEADING,
    MEANS_PROGRESS,
    MEANS_WRITE, /* from here on, a line has a token, and the options of `write` */
    MEANS_CLAIM,
    MEANS_REFUSED
};

enum { REAL_KEY_FIELDS_MAX = 4 };
struct real_line {
    const char *text;
    enum real_meaning meaning;
    uint32_t line, column;
    bool may_repeat, is_per_key, excuses_pauses; /* `at least once`, `per key`, `unless paused` */
    bool is_last_change;                         /* `write by last change` */
    const char *statement;                       /* `write by "TEXT"`, or NULL */
    const char *token_field;                     /* `write token field "NAME"`, or NULL */
    const char *key_field[REAL_KEY_FIELDS_MAX];  /* `write per key field "NAME" ...` */
    uint32_t n_key_fields;
};
static inline bool real_has_token(const struct real_line *line) { return line->meaning >= MEANS_WRITE; }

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
    const char *written;
};

struct real_may {
    enum real_action action; /* DELAY: `may duplicate` */
    enum real_scope scope;
    uint32_t nodes;
    ns longest; /* 0: not said. DEPLOY: the grace period. JUMP: the size of the step */
    uint32_t line;
};

/* The order matters: the harms from HARM_LOST_JOB on show at a run's end, and the last two are false `at end:`
 * lines. */
enum real_harm {
    HARM_STALL,
    HARM_TWO_PRIMARIES,
    HARM_TWO_LEADERS,
    HARM_TWO_HOLDERS,
    HARM_STALE_WRITE,
    HARM_ZOMBIE_WRITE,
    HARM_TWICE,
    HARM_LOST_JOB,
    HARM_LOST_UPDATE,
    HARM_WRONG_RESULT
};

/* One requirement on which runs are judged. */
enum { REAL_PROMISES_MAX = 64 };
struct real_promise {
    const char *rule;
    const char *sentence; /* in the file's own words, and not escaped */
    uint32_t line;        /* 0 if it is not stated */
    bool is_stated, is_ignored;
    enum real_harm harm;
    uint32_t source; /* the index of its cluster, its `at end:` line, or else its `line` line */
    uint32_t lines;  /* the `line` lines that it reads, a bit each */
};

/* The lines of a file that the judge and the searches read, and the engine does not. */
struct real_rules {
    struct real_line line[REAL_LIST_MAX];
    struct real_may may[REAL_LIST_MAX];
    struct real_check check[REAL_CHECKS_MAX];
    uint32_t n_lines, n_mays, n_checks;
    struct real_promise promise[REAL_PROMISES_MAX];
    uint32_t n_promises;
    uint32_t ignored;                          /* by `ignore rule`: bits of enum real_harm */
    const char *ignored_change[REAL_LIST_MAX]; /* the texts of `ignore change` */
    uint32_t n_ignored_changes;
    uint32_t producers; /* if not 0, a run with faults ends once these nodes have ended and every job is done */
    uint32_t zombie_line, zombie_column; /* of `require rule no-zombie-write`, or 0 */
    ns extra_time;                       /* past `until`, for a run whose `at end:` line was false without it */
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
bool real_may(const struct real_plan *plan, enum real_action action, enum real_scope scope, uint32_t node, ns *length);

/* The run that plays the `setup` command of this server. It must come before any other run. NULL: no memory. */
struct real_plan *real_setup_plan(const struct real_plan *plan, uint32_t server);

/* --- a run --------------------------------------------------------------------------------------------------- */

/* Two runs are alike if their events have the same times, senders, receivers and first words, and the same judged
 * lines. Other bytes sometimes differ without any effect, and so do the logs of servers. */
uint64_t real_digest(const struct real_plan *plan, const struct real_run *run);
/* False if they are alike. Otherwise the first events that differ; NULL stands for the end of a run. */
bool real_differ(const struct real_plan *plan, const struct real_run *const runs[2], const struct real_event *at[2]);
/* The first end of a node that a deployment had to kill, or NULL. */
const struct real_event *real_forced_exit(const struct real_run *run);

/* One write to a socket, as the whole stream of its connection shows it. */
struct real_exchange {
    /* Of the requests that it completes, with "; " between them. A prepared statement has its text and its values. */
    const char *requests, *answers;
    const struct real_event *answered; /* the reply with the last of those answers, or NULL */
    bool has_changed_data, changes_schema;
    const struct real_event *confirms; /* of a reply: a request whose change it confirms, or NULL */
};

/* Reads the traffic of a run, and then frees it. This gives the run its operations (operations.h), and the events their
 * exchanges. False: no memory. */
bool real_read_operations(const struct real_plan *plan, struct real_run *run);
static inline const char *real_statement(const struct real_run *run, const struct real_event *e)
{
    return e->exchange == NULL || e->is_reply ? real_text(run, e) : e->exchange->requests;
}
/* NULL: the event completes no request, or has no answer. */
static inline const char *real_answer_to(const struct real_event *e)
{
    return e->exchange == NULL || e->exchange->answered == NULL ? NULL : e->exchange->answers;
}

/* --- requests as words (request.c, request_kind.c) -------------------------------------------------------------- */

#define SQL_WRITES "INSERT|UPDATE|DELETE|MERGE|TRUNCATE"

enum { REAL_LABEL_BYTES = 48 };
enum real_protocol { PROTOCOL_UNSEEN, PROTOCOL_OTHER, PROTOCOL_REDIS, PROTOCOL_POSTGRES };

void request_describe(struct real_message *message); /* the `describe` of every plan */
/* The part of a text that stays the same from run to run: "SET balance", without a time, token or generated name. */
void request_label(const char *words, char label[REAL_LABEL_BYTES]);
bool real_begins_with(const char *request, const char *commands); /* one of "GET|SET", in any case of letters */
/* What a client library says when it connects or leaves. In a pipeline, every request must be of that kind. */
bool request_is_handshake(const struct real_run *run, const struct real_event *e);
/* Equal for requests, or printed lines, that have the same label. */
uint64_t request_kind(const struct real_run *run, const struct real_event *e);
/* Finer: equal for SQL statements that differ only in their literals, and lines that differ only in digits. */
uint64_t request_shape(const struct real_run *run, const struct real_event *e);
bool request_only_reads(const struct real_run *run, const struct real_event *e); /* known only for Redis */

/* --- progress (progress.c) ----------------------------------------------------------------------------------- */

/* One kind of request or printed line, of the nodes with one command. */
struct real_activity {
    char label[REAL_LABEL_BYTES];
    uint32_t kind; /* REAL_SENDS or REAL_PRINTS */
    uint32_t line; /* the index of its `progress` line, or NONE32 */
    uint32_t nodes;
    ns first, last, gap; /* `gap` is the longest time between two occurrences */
};

/* What other runs are compared with: the fault-free run's `progress` lines, and all that recurs up to its end. */
enum { REAL_ACTIVITIES_MAX = 256 };
struct real_baseline {
    bool is_known;
    uint32_t unfinished, producers; /* the nodes that ran to the end, and those that queued jobs */
    uint32_t n;
    struct real_activity activity[REAL_ACTIVITIES_MAX];
};

#define REAL_RESTART_ADVICE "if a supervisor would start them again, add `restart after 2s` to their line"
#define SHORTEST_STALL (60 * NS_PER_S)

/* When the last fault is over; NS_NEVER: a fault outlasts the run. */
ns real_quiet_from(const struct real_plan *plan, const struct real_run *run);
/* The faults that had begun before this time and were not over by then, a bit each. */
uint32_t real_open_faults(const struct real_plan *plan, const struct real_run *run, ns at);
void real_baseline_make(struct real_baseline *b, const struct real_plan *plan, const struct real_run *run);
/* Whether the activity is long overdue, though the faults are over. *last is the number of its last event, or 0. */
bool real_has_stopped(const struct real_plan *plan, const struct real_run *run, const struct real_baseline *b,
                      const struct real_activity *a, uint32_t *last);
/* Whether no promise can break once every job is done. */
bool real_can_end_early(const struct real_plan *plan);

/* --- the verdict (real_judge.c) ---------------------------------------------------------------------------------- */

/* The first and the last event that a printed write may stand for. */
struct real_write_events {
    const struct real_event *first, *last;
};

/* The first and the last request that may have handed a node its token; both NULL: none is known. */
struct real_grant {
    const struct real_event *first, *last;
    bool is_certain; /* it is the only request whose answer has the token */
};

enum { REAL_DECLARED_WRITES_MAX = 4 };
struct real_verdict {
    /* `invariant` is the index of a promise, and `record` and `other` count events. A stall comes first. */
    struct violation violation[REAL_PROMISES_MAX];
    uint32_t n_violations;
    /* Promises, a bit each: those that broke, whose lines were printed, and whose harm outlasts the faults. */
    uint64_t broken, tested, lasting;
    struct real_activity stopped;          /* the evidence of a stall without a `progress` line, if it has `nodes` */
    bool needs_baseline;                   /* the verdict is incomplete, because the baseline was not known */
    struct real_write_events stale, newer; /* the two writes of no-stale-write */
    bool have_same_token;
    struct real_grant grant[2];                 /* if so: where each of the two nodes got it */
    bool is_newer_a_claim;                      /* they are the write and the claim of no-zombie-write */
    const struct real_event *zombie, *rival;    /* the lines that would break that rule, if the file required it */
    const struct real_event *guessed_claim;     /* without this guess, no-stale-write would get another answer */
    const struct real_event *unreported_change; /* it looks like a write, but no line tells its token */
    /* The first requests and file operations that a `write` line stands for, one of each shape; and the claim
     * of the first token. */
    const struct real_event *declared_write[REAL_DECLARED_WRITES_MAX];
    uint32_t n_declared_writes;
    struct real_problem problem;
    uint32_t printed;      /* the `line` lines that matched, a bit each */
    uint32_t holders;      /* the nodes that printed a line which means holding, leading or write */
    const char *unprinted; /* the text of a rule that no line had. If faults are not the cause, it is misspelt */
};

void real_judge(const struct real_plan *plan, const struct real_run *run, const struct real_baseline *baseline,
                struct real_verdict *verdict);
/* The server that printed this text, or NONE32. */
uint32_t real_printing_server(const struct real_plan *plan, const struct real_run *run, const char *text);
/* Why this `at end:` line is false. */
void real_check_words(const struct real_check *k, const struct real_plan *plan, const struct real_run *run, char *out,
                      size_t size);
/* What a `line ... means` makes of an event. *key is the rest of the printed line. */
const struct real_line *real_line_of(const struct real_plan *plan, const struct real_run *run,
                                     const struct real_event *e, const char **key);
enum real_meaning real_meaning_of(const struct real_plan *plan, const struct real_run *run, const struct real_event *e,
                                  const char **key);
/* If a node printed this text, but a `line` with a longer text took that line: the latter. Else NULL. */
const struct real_line *real_longer_line(const struct real_plan *plan, const struct real_run *run, const char *text);
/* The first line of a node that has this text, but is ignored because it is indented. Else NULL. */
const struct real_event *real_indented_line(const struct real_plan *plan, const struct real_run *run, const char *text);
#define REAL_INDENT_ADVICE "lines that begin with a space or a tab are ignored, so print it without that indentation"
#define REAL_LONGER_ADVICE "a printed line has only one meaning, so print a separate line for each"
int64_t real_term_of(const char *key); /* its first number that is no part of a name; -1: it has none */
/* Whether a rule or an `at end:` line looks at this event. */
bool real_is_judged(const struct real_plan *plan, const struct real_run *run, const struct real_event *e);

/* --- lines with a token (write_lines.c) -------------------------------------------------------------------------- */

struct real_write_line {
    uint64_t token;
    char key[REAL_TEXT_BYTES]; /* the named fields, as in "job=7"; else what follows the token */
    const char *bad_field;     /* after a failure: the field that is missing or ambiguous; NULL: none is named */
};

/* `rest` follows the line's text in the printed `text`. False: it lacks its token, or a key that fits. */
bool real_read_write_line(const struct real_line *line, const char *text, const char *rest,
                          struct real_write_line *out);
/* What the event means, if it is a readable line with a token. Else NULL. Without `per key`, the key is empty. */
const struct real_line *real_read_token(const struct real_plan *plan, const struct real_run *run,
                                        const struct real_event *e, struct real_write_line *out);
bool real_may_be_claim(const char *text); /* it has a word such as "claimed" */
/* Reads the number with which the rest of a line begins, and returns what follows it. NULL: there is none. */
const char *real_token_of(const char *rest, uint64_t *token);

#endif
