/* SPDX-License-Identifier: MIT
 *
 * tree.h - a scenario that has been read: its lines, its cases, its header.
 *
 * The lines are the tree: a line owns the lines behind it up to its `end`. Nothing in here depends
 * on a case; names, values and programs are worked out by the compiler, once for each case.
 */
#ifndef FENCEPOST_LANGUAGE_TREE_H
#define FENCEPOST_LANGUAGE_TREE_H

#include <string.h>

#include "scenarios/src/language/syntax/lexer.h"

struct case_row {
    const char *name;
    uint32_t line; /* index of its line */
    struct gates_off off;
    uint32_t with, without;                 /* the gates that its line names, a bit each */
    bool may_drain;                         /* see plan_may_drain(); likewise once the file is checked */
    uint32_t idle;                          /* as in struct compiled, once the file is checked */
    uint32_t lacks;                         /* what its locks and queues lack, whatever the line says */
    uint32_t result;                        /* token index of `holds` or `violates`, or of the end of the line */
    uint16_t clock, token_mode, count_mode; /* NONE16, or what `with` chose */
    bool without_all, with_all;
    bool to_mend;          /* `until mended` */
    ns stated[INVARIANTS]; /* `with RULE DURATION`; 0: not said */
};

/* A name that nothing uses. */
struct unused {
    struct place place; /* of its declaration */
    const char *what;   /* "node", "variable" ... */
    const char *name;
    const char *of; /* the table, of a column; the line of the program, of a variable; else "" */
};

struct gate_line {
    struct place name;
    const char *text;
};

struct scenario {
    struct arena arena;
    struct source src;
    const char *file, *title, *cites, *lesson;
    int32_t decided_by;                   /* a gate, or -1 */
    const char *reach_cell, *reach_words; /* `reach`; NULL: it has none */
    int32_t to_mend;                      /* the case that says `until mended`, or -1 */
    uint32_t change;                      /* index of the one line to change, NONE32: nothing is to be mended */
    uint32_t version;                     /* index of the line `fencepost 2` */
    uint32_t language;                    /* the number in it */
    LIST(struct case_row) cases;
    struct own_gates own_gates;
    struct gate_line gate_line[OWN_GATES_MAX];
    const struct setting *settings;
    uint32_t n_settings;
    LIST(struct token) setting_values; /* one a setting, as read */
    const struct revision *revisions;  /* borrowed; see revise.c */
    uint32_t n_revisions;
    bool lists_unused; /* names that nothing uses are listed here; else they are reported */
    bool unchecked;    /* no case is compiled while it is read */
    LIST(struct unused) unused;
    struct diags warnings;
    struct invariant_word rules[OWN_RULES_MAX];
    uint32_t n_rules;
    rule_set hidden_rules; /* as in struct model_plan */

    /* See expand.h. */
    struct scenario *written; /* the file before its expansion, owned; NULL: nothing was expanded */
    const struct protocol *protocols;
    struct interner origins;
    struct interner expanded_names; /* groups and params that the expansion used */
    bool borrows_written;           /* see scenario_as_released() */
    bool changes_protocol;          /* it replaces a part of one */
    bool checks_protocol;           /* problems keep their places in the protocol */
    uint64_t seed;                  /* 1 + that of --seed; 0: there is none */
    bool has_one_decision;          /* see scenario_decide_like() */
};

static inline const struct scenario *unexpanded(const struct scenario *s)
{
    return s->written != NULL ? s->written : s;
}

static inline const struct token *line_token(const struct scenario *s, const struct line *line, uint32_t i)
{
    return &s->src.tokens.row[line->first + i];
}

/* The first token behind the [case ...] prefixes; a T_END at the latest. */
const struct token *line_start(const struct scenario *s, const struct line *line);

/* Whether the case keeps the line for itself: its ancestors are not asked. */
bool line_kept(const struct scenario *s, const struct line *line, uint32_t case_index, struct gates_off off);

/* The i-th `with OPTION VALUE` of a case that is without these gates, in the order of the table of options; false: it
 * has no more. Its `progress` is not among them. */
bool case_option(const struct case_row *row, uint32_t removed, uint32_t i, const char **option, const char **value);

/* The version, the cases, the title: what stands in no case. */
void tree_read_header(struct scenario *s, struct diags *d);

/* Whether the word has a meaning behind `with` or `without`, so that it cannot name a gate. */
bool is_case_word(const struct token *t);

/* defaults.c: all that differs between the two languages. */
uint32_t gates_of_user(const struct scenario *s); /* those that no service supplies */
static inline uint32_t gates_off_by_default(const struct scenario *s)
{
    return s->language >= 2 ? gates_of_user(s) : 0;
}
/* Switches off in each case what its locks and queues lack. It needs the expanded file. */
void tree_read_services(struct scenario *s, struct diags *d);
/* Whether this is an `at end:` that names no case, and stands in no rule. Language 2 makes a rule of such lines. */
bool line_requires(const struct scenario *s, const struct line *line);
bool line_names_case(const struct scenario *s, const struct line *line); /* in brackets before it */
void tree_add_end_rule(struct scenario *s, struct diags *d);
/* Gives a file without a `case` line the case `today`. */
void imply_case(struct source *src, struct arena *a);

/* own_gate.c */
void tree_read_gates(struct scenario *s, struct diags *d);
void tree_warn_of_idle_gates(struct scenario *s);
/* Rewords each error that points at `with SAFEGUARD` or `without SAFEGUARD`. */
void tree_explain_stray_clauses(const struct scenario *s, struct diags *d);
/* rule_names.c: a line at the margin that begins with `rule`. */
void tree_read_rule(struct scenario *s, struct line *line, struct diags *d);
uint32_t find_rule(const struct scenario *s, const struct token *name); /* NONE32: there is none */
/* lesson.c: which case is to be mended, and which line to be changed for that. */
void tree_read_lesson(struct scenario *s, struct diags *d);
/* expect.c: whether the line, from behind its prefixes, says what must be true. */
bool line_expects(const struct token *t);
/* notes.c: whether line `index` is a comment that a search wrote at the top of what it found. */
bool line_notes_finding(const struct scenario *s, uint32_t index);
/* A finding has lost the expectations of its file, and with them the only readers of some columns. */
#define NOTE_OF_COLUMNS "# this finding may have columns that no line reads"
/* It has also lost the other cases, which may have been the only ones to set a variable. */
#define NOTE_OF_SHARED "# this finding may read `my.` variables that no line sets"
/* Or the only ones with the `receive` of a `send`, the `send` of a `receive`, or the `lead` of a `resign`. */
#define NOTE_OF_STEPS "# this finding may have steps whose counterpart was left out"
bool has_note(const struct scenario *s, const char *note);
/* Whether a search wrote the file. It has left out other cases, so what remains may have lost its counterpart. */
bool scenario_is_finding(const struct scenario *s);

/* line_kinds.c */
bool line_is_program(const struct scenario *s, const struct line *line);
/* Whether a statement is `seed`, or a random line: `net loss`, or a fault with `every`, `one of` or a range. */
bool line_is_seeded(const struct scenario *s, const struct token *t);
bool says_one_of(const struct scenario *s, const struct token *t);
/* Whether it stands at the left margin once `for` is unrolled. */
bool line_is_top_level(const struct scenario *s, const struct line *line);
bool line_is_block(const struct scenario *s, const struct line *line);
bool is_top_word(const char *text);
bool is_header_word(const char *text);     /* of a line that tree.c reads, whatever follows */
bool is_operator(const struct token *t);   /* + - * / %, with a space behind it */
bool opens_index(const struct token *t);   /* the bracket of `votes[i]`, but not that of `send[m.from]` */
bool is_min_or_max(const struct token *t); /* `min(` or `max(` */
/* `for NAME in others:`, in a file that has nothing called `others` */
bool is_for_over_others(const struct source *src, const struct token *t);
bool word_reserved(const char *text);

/* Asked some twenty times a line: most words differ in their first letter. */
static inline bool token_is(const struct token *t, const char *word)
{
    return t->kind == T_WORD && t->text[0] == word[0] && t->text[1] == word[1] && strcmp(t->text, word) == 0;
}

static inline bool is_gate_word(const struct token *t) { return token_is(t, "safeguard") || token_is(t, "gate"); }

#define KEY_VARIABLE "_key" /* it is compared with numbers and with texts */
/* The steps that stand where the key of a lock turns out to be none, or was not foreseen. */
#define STEP_KEY_IS_NONE "_key-is-none"
#define STEP_KEY_IS_UNKNOWN "_key-is-unknown"

/* The gates that only a lock can have, and those that only a queue can have. */
#define GATES_OF_LOCKS \
    (UINT32_C(1) << GATE_STRICT_MAJORITY | UINT32_C(1) << GATE_RELEASE_TOKEN | UINT32_C(1) << GATE_DRAIN_FIRST)
#define GATES_OF_QUEUES                                                                                            \
    (UINT32_C(1) << GATE_ATOMIC_CLAIM | UINT32_C(1) << GATE_HEARTBEAT_TOKEN | UINT32_C(1) << GATE_COMPLETE_TOKEN | \
     UINT32_C(1) << GATE_VERDICT_TOKEN | UINT32_C(1) << GATE_LEASE_COVERS_WORK)

#endif
