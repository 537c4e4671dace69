/* SPDX-License-Identifier: MIT
 *
 * write_match.h - the printed lines with a token, each with the operations (operations.h) that it may stand for.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_WRITE_MATCH_H
#define FENCEPOST_SCENARIOS_REAL_WRITE_MATCH_H

#include "scenarios/src/real/operations.h"

/* A set of operations, of which one is the write. */
struct candidates_of_write {
    const struct real_operation *first, *last; /* NULL: the set is empty */
    uint32_t from, to;                         /* the interval that they span */
    bool are_lost;                             /* none has committed */
    bool may_be_lost;                          /* some may not have */
};

struct write {
    const struct real_event *printed;
    const struct real_event *claim; /* the line that announced its token, or NULL */
    const struct real_line *line;
    const char *key; /* empty without `per key` */
    uint64_t token;
    struct candidates_of_write candidates;
    bool is_unprinted;               /* no line reports it, so `printed` is that of its claim or refusal */
    uint32_t first_tally, n_tallies; /* only for write_match.c */
};

/* The write itself, if it has just one candidate. Else NULL. */
static inline const struct real_operation *known_operation(const struct write *w)
{
    return w->candidates.first == w->candidates.last ? w->candidates.last : NULL;
}

struct writes {
    LIST(struct write) list; /* in the order of their lines; then the refusals that may have changed data */
    bool *is_reported;       /* by operation: a line may stand for it */
    struct arena arena;
};

enum matching { MATCH_WRITES, MATCH_WRITES_WITHOUT_GUESSES, MATCH_CLAIMS };

/* Check out->arena.failed afterwards. */
void writes_match(struct writes *out, const struct real_plan *plan, const struct real_run *run, enum matching matching);
/* See unprinted_writes.c. Both lists are as writes_match() has left them. */
void writes_add_unprinted(struct writes *writes, const struct writes *claims, const struct real_plan *plan,
                          const struct real_run *run);

bool operation_has_text(const struct real_run *run, const struct real_operation *o, const char *text);
/* Whether an `ignore change` line says that an old owner may make it. */
bool operation_is_ignored(const struct real_plan *plan, const struct real_run *run, const struct real_operation *o);
/* Whether it may have changed data, and one place in a program may have made both it and that write. */
bool operation_looks_like(const struct real_run *run, const struct real_operation *o,
                          const struct real_operation *write);

#endif
