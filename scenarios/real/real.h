/* SPDX-License-Identifier: MIT
 *
 * real.h - a scenario of real programs: what its file says, what a run of it leaves behind, and the verdict.
 *
 *     text -> real_plan -> the engine (sim/linux) -> real_run -> real_verdict
 *
 * Nothing in this folder starts a program.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_H
#define FENCEPOST_SCENARIOS_REAL_H

#include "sim/linux/plan.h"

#define REAL_UNTIL (300 * NS_PER_S)

/* --- the plan ------------------------------------------------------------------------------------------------ */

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
    ns longest; /* 0: not said. DEPLOY: the grace period. JUMP: the size of the step */
    uint32_t line;
};

/* The lines of a file that the judge and the searches read, and the engine does not. */
struct real_rules {
    struct real_line line[REAL_LIST_MAX];
    struct real_may may[REAL_LIST_MAX];
    struct real_check check[REAL_CHECKS_MAX];
    uint32_t n_lines, n_mays, n_checks;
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

/* The run that plays the `setup` command of this server. It must come before any other run. NULL: no memory. */
struct real_plan *real_setup_plan(const struct real_plan *plan, uint32_t server);

/* --- a run --------------------------------------------------------------------------------------------------- */

/* Two runs are alike if their events have the same times, senders, receivers and first words, and the same judged
 * lines. Other bytes sometimes differ without any effect, and so do the logs of servers. */
uint64_t real_digest(const struct real_plan *plan, const struct real_run *run);
/* False if they are alike. Otherwise the first events that differ; NULL stands for the end of a run. */
bool real_differ(const struct real_plan *plan, const struct real_run *const runs[2], const struct real_event *at[2]);

/* --- requests as words (request.c) ------------------------------------------------------------------------------ */

enum { REAL_LABEL_BYTES = 48 };
enum real_protocol { PROTOCOL_UNSEEN, PROTOCOL_OTHER, PROTOCOL_REDIS, PROTOCOL_POSTGRES };

void request_describe(struct real_message *message); /* the `describe` of every plan */
/* "SET balance 10". Of an unknown protocol, the printable bytes. */
void request_words(enum real_protocol protocol, bool is_reply, const unsigned char *bytes, size_t n,
                   char words[REAL_TEXT_BYTES]);
/* The part of a text that stays the same from run to run: "SET balance", without a time, token or generated name. */
void request_label(const char *words, char label[REAL_LABEL_BYTES]);
/* Equal for requests, or printed lines, that do the same. */
uint64_t request_kind(const struct real_run *run, const struct real_event *e);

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
