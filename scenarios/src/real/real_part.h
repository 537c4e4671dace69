/* SPDX-License-Identifier: MIT
 *
 * real_part.h - what the files of this folder share: the parser's cursor on the tokens of one line, and the judge's
 * state.
 *
 * After the first error in a line, the cursor stands at the line's end and further errors are dropped. So a parsing
 * function need not check for failure after each word. cursor_sees() tests the next token, cursor_takes() also consumes
 * it if it matches, and cursor_need() reports an error if it does not.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_PART_H
#define FENCEPOST_SCENARIOS_REAL_PART_H

#include "scenarios/src/language/syntax/lexer.h"
#include "scenarios/src/real/real.h"

struct cursor {
    struct real_plan *plan;
    struct source source;
    struct diags *diags;
    const struct token *first, *at; /* the line's first token, and the next token to read */
    bool failed;
};

static inline bool is_digit(int c) { return c >= '0' && c <= '9'; }
static inline bool is_letter(int c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
static inline uint32_t big_endian(const unsigned char *b)
{
    return (uint32_t)b[0] << 24 | (uint32_t)b[1] << 16 | (uint32_t)b[2] << 8 | b[3];
}

/* cursor.c */
void cursor_fail(struct cursor *c, const struct token *where, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void cursor_expected(struct cursor *c, const char *what);
bool cursor_sees(const struct cursor *c, const char *word); /* a word or a symbol */
bool cursor_takes(struct cursor *c, const char *word);
void cursor_need(struct cursor *c, const char *word);
/* The index of the word in a list that ends with NULL; 0 after a complaint. */
uint32_t cursor_choice(struct cursor *c, const char *what, const char *const *words);
const struct token *cursor_token(struct cursor *c, enum token_kind kind, const char *what);
ns cursor_duration(struct cursor *c);
uint32_t cursor_node(struct cursor *c);
bool cursor_ends_list(const struct cursor *c);
uint32_t cursor_nodes(struct cursor *c); /* one or more, as a set */
/* The text of the line from this token up to the cursor. */
const char *cursor_written(struct cursor *c, const struct token *from);
/* Complains if a list is full. */
bool cursor_has_room(struct cursor *c, uint32_t n, uint32_t most, const char *what);

/* real_file.c. Returns the node as a set; 0 after a complaint at `where`. */
uint32_t real_add_node(struct cursor *c, const struct token *where, struct real_node node);

/* servers.c */
extern const struct real_program_folder real_program_folders[];
/* `schema` is a file of SQL, or empty. `then` is the script of a cluster, or NULL. */
const char *real_postgres_setup(struct arena *arena, const char *schema, const char *then);
/* Sets the variables by which programs find this node, if it is a Redis or a PostgreSQL. */
void real_preset_address(struct real_plan *plan, const struct real_node *node);

/* cluster.c: the cursor stands at the options. `kind` is an index of cluster_files. */
void real_read_cluster(struct cursor *c, const char *name, uint32_t kind);

/* real_fault.c: the cursor stands behind the first word. */
void real_read_fault(struct cursor *c, enum real_when when);
void real_read_may(struct cursor *c);

/* promises.c */
void real_read_meaning(struct cursor *c);
void real_read_ignore(struct cursor *c);
void real_read_require(struct cursor *c);
void real_list_promises(struct real_plan *plan, struct diags *diags);
uint32_t real_lines_meaning(const struct real_rules *rules, enum real_meaning meaning); /* a bit each */

struct judging {
    const struct real_plan *plan;
    const struct real_run *run;
    const struct real_baseline *baseline;
    struct real_verdict *verdict;
    uint32_t printed; /* the `line` lines that matched, a bit each */
    bool ends_badly;  /* with an open job or a false `at end:` line, even if that rule is ignored */
};

/* progress.c */

ns real_next_stop(const struct real_plan *plan, const struct real_run *run); /* the `next_stop` of every plan */
void real_judge_progress(struct judging *j);

/* real_doubts.c: sets the verdict's problem. False: the end of this run cannot be judged. */
bool real_find_doubts(struct judging *j);
void real_find_uncounted_line(struct judging *j, const char *text, enum real_trouble trouble);

/* write_lines.c */
bool real_claims_token(const struct real_line *line, const char *text, uint64_t token);
/* Whether the fields of the text have the token and the key of this write. */
bool real_repeats_fields(const struct real_line *line, const char *text, uint64_t token, const char *key);
bool real_mentions_key(const char *text, const char *key);
/* How long a key is up to the end of its first `name=value`; 0: it has none. */
size_t real_first_field_length(const char *key);

/* stale_writes.c: no-stale-write or no-zombie-write */
void real_judge_writes(struct judging *j, uint32_t promise);

/* real_check.c */
void real_read_check(struct cursor *c);
void real_judge_check(struct judging *j, uint32_t promise);
/* Whether a `count prints` counts this event. */
bool real_is_counted(const struct real_plan *plan, const struct real_run *run, const struct real_event *e);
/* The text of a `count prints` that is compared with an output; NULL: there is none. */
const char *real_counted_text(const struct real_plan *plan);

/* real_judge.c */
/* Whether the event is a worker's printed line that rules may read. Indented lines do not count, because a traceback
 * quotes the program's own print statements in that form. */
bool real_is_statement(const struct real_plan *plan, const struct real_run *run, const struct real_event *e);
/* Reports a broken promise. `event` breaks it, and `earlier` is the related event; each is 0 if there is none. */
void real_violate(struct judging *j, uint32_t promise, ns at, uint32_t event, uint32_t earlier);
/* Of a run that is still under way. False if a line needs an `output`, whose command runs only after the end. */
bool real_checks_hold(const struct real_plan *plan, const struct real_run *run);
bool real_has_open_job(const struct real_plan *plan, const struct real_run *run);

#endif
