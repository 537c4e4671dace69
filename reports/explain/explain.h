/* SPDX-License-Identifier: MIT
 *
 * explain.h - an explanation as sentences: for the text, for JSON and for the page.
 *
 * The facts are fuzz/explain/explain.h's. What is said stands in parts, each a list of lines in the order in which they
 * are read. A line that says what another run would have come to holds that re-run, from which its command is made: the
 * words and the command cannot say different things.
 */
#ifndef FENCEPOST_REPORTS_EXPLAIN_H
#define FENCEPOST_REPORTS_EXPLAIN_H

#include "fuzz/explain/explain.h"
#include "reports/options/front.h"
#include "sim/base/arena.h"

/* X(ID, name in JSON, heading). In the order in which they are read. */
#define TOLD_PARTS_TABLE(X)                                       \
    X(TOLD_RULE, "rule", "What was violated")                     \
    X(TOLD_REPLICAS, "replicas", "What happened on the replicas") \
    X(TOLD_CHAIN, "chain", "What led to it")                      \
    X(TOLD_BELIEFS, "beliefs", "Who believed what")               \
    X(TOLD_FAULTS, "faults", "Which faults were needed")          \
    X(TOLD_NEAREST, "nearest", "A small change that avoids it")   \
    X(TOLD_GATES, "gates", "What the safeguards would have done")

#define ROUNDS_LEFT_OUT "(left out: {#round|rounds} of a loop that changed no data)"
#define COMMANDS_HEADING "Commands that repeat the numbered results"

enum told_part {
#define X(id, ...) id,
    TOLD_PARTS_TABLE(X)
#undef X
        TOLD_PARTS
};
extern const char *const told_part_name[TOLD_PARTS];

enum told_kind {
    TOLD_SENTENCE, /* a whole sentence */
    TOLD_EVENT,    /* an event of the trace, or a step of a program that makes none */
    TOLD_TRY       /* below a sentence: one value that was tried, and what came of it */
};

struct told {
    uint16_t part, kind;
    bool is_detail;                /* the text has this sentence only with -v */
    uint32_t record;               /* TOLD_EVENT: 1 + index into the trace; 0: such a step */
    uint32_t position;             /* TOLD_EVENT: how many records came before it */
    uint32_t rounds;               /* TOLD_EVENT: whole rounds of loops since the event above that changed no data */
    uint16_t thread;               /* of such a step: its client */
    ns at;                         /* TOLD_EVENT */
    struct text event;             /* TOLD_EVENT: what happened */
    struct text source;            /* below it: the program's line if that says more, or a command to paste */
    const struct replayed *replay; /* the run that shows it; NULL: the run itself does */
    uint32_t case_index;           /* of that run */
    struct text words;             /* TOLD_EVENT: what stands behind the line of the trace */
    uint32_t number;               /* of its command, in the list at the end; 0: it has none */
    struct text command;           /* empty: none */
};

struct telling {
    const struct explanation *x;
    const struct outcome_file *file;
    const struct options *o; /* of the command line: --set, and the change that is explained */
    const char *program;     /* as commands call it */
    struct text verdict;     /* the first line of the text */
    struct text cause;       /* the decisive step; empty: none is known */
    struct text story;       /* two sentences: what went wrong for whom, and what came of it */
    uint32_t n, cap, n_commands;
    struct told *row, spare; /* for LIST_ADD */
    struct arena arena;
    bool gives_fix; /* the text leaves out what would have changed this one run, because a fix follows it */
    bool is_brief;  /* events and remarks that repeat others are left out */
    bool failed;    /* out of memory: it is not whole */
};

/* All that there is to say. telling_free() in any case. */
void telling_make(struct telling *k, const struct explanation *x, const struct outcome_file *file,
                  const struct options *o, const char *program, bool is_brief);
void telling_free(struct telling *k);
/* The diagnosis of a run that does harm or leaves work half done. Any other run gets no name. */
struct diagnosis told_diagnosis(const struct explanation *x);
/* The heading of a part: of a case that holds it is another. */
const char *telling_heading(const struct telling *k, enum told_part part);

/* As text for text_wrap(), as one object, and as a section of a page, of whose cases it is the number-th. */
void explain_text(struct text *t, const struct telling *k);
void explain_safeguards_text(struct text *t, const struct telling *k); /* for when no fix is found after all */
void explain_json(struct text *t, const struct telling *k);
void explain_page(struct text *t, const struct telling *k, uint32_t number);
/* The steps of "What led to it" as a Mermaid diagram. False: the case has no failure to explain, and t is unchanged. */
bool explain_diagram(struct text *t, const struct loaded *l, uint32_t case_index, const struct options *o);
/* The explanation of a case as the command line changes it. NULL: see explain_new(). */
struct explanation *explain_as_asked(const struct loaded *l, uint32_t case_index, const struct options *o,
                                     enum explain_depth depth, struct diags *diags);

#endif
