/* SPDX-License-Identifier: MIT
 *
 * classic_part.h - the facts of a failing run that the tests of classic.h read, and those tests.
 *
 *     classic.c          runs the tests in order, and has the names of failures that none of them fits
 *     classic_facts.c    the questions that several tests ask
 *     classic_votes.c    the two sides of a conflict between nodes, and the votes that each had
 *     classic_leaders.c  the tests for elections, failovers and clocks
 *     classic_locks.c    the tests for locks and claims
 *     classic_work.c     the tests for work that is repeated or missing
 *
 * Records and steps are numbered from 1, and 0 is none (scenarios/src/analysis/steps.h).
 */
#ifndef FENCEPOST_FUZZ_CLASSIC_PART_H
#define FENCEPOST_FUZZ_CLASSIC_PART_H

#include "fuzz/explain/explain_part.h"

/* Two nodes have one lock, job or role. */
#define TWO_HOLDER_RULES (SPLIT_BRAIN_RULES | RULE_BIT(INV_SINGLE_CLAIM) | RULE_BIT(INV_NO_EARLY_REGRANT))

struct run_facts {
    struct explaining *e;
    const struct explanation *x;
    const struct model_plan *p;
    const struct steps *s;
    const struct result_verdict *result;
    uint32_t end;    /* the number of records when the explained rule broke. What comes later is no cause */
    rule_set broken; /* by then */
    kind_set faults; /* the kinds of the faults that are needed */
    bool has_sides;
    struct side side[2]; /* the earlier one first */
};

/* What a test returns. */
struct blame {
    uint32_t line; /* 0: the row does not fit */
    bool is_of_service;
    uint32_t step; /* 0: only its line is known */
};
#define NO_BLAME ((struct blame){0})

#define X(id, test, ...) struct blame test(const struct run_facts *f);
CLASSIC_TABLE(X)
#undef X

/* --- classic_facts.c --- */

struct blame blame_step(const struct run_facts *f, uint32_t step); /* a step of a custom lock counts as its caller */
/* Blames the step if the same faults do not break the rule with this safeguard. */
struct blame blame_if_cured(const struct run_facts *f, enum gate gate, uint32_t step);
const struct violation *violation_of(const struct run_facts *f, uint32_t rule); /* NULL: it is not in `broken` */
bool breaks_stated_rule(const struct run_facts *f);

uint32_t step_of_record(const struct run_facts *f, uint32_t record);
uint32_t record_of_step(const struct run_facts *f, uint32_t step, uint16_t verb); /* its first of this verb */
uint32_t step_after(const struct run_facts *f, uint32_t step);                    /* of its thread */
uint32_t crash_between(const struct run_facts *f, name_id node, uint32_t from, uint32_t to);
bool got_no_answer(const struct run_facts *f, uint32_t step);
bool is_users_step(const struct run_facts *f, uint32_t step); /* it stands in the file, and not in a protocol */
bool has_changed_data(const struct run_facts *f, uint32_t step);

/* The step itself, or the nearest step from which it got a value, for which `fits` is true. 0: there is none. */
typedef bool (*instr_test)(const struct model_plan *p, const struct instr *k);
uint32_t source_of_value(const struct run_facts *f, uint32_t step, instr_test fits);
bool step_has_expr_op(const struct model_plan *p, const struct instr *k, enum expr_code code);
bool is_computed_from_read(const struct run_facts *f, uint32_t write); /* a read of the same key or table */
bool on_same_data(const struct instr *a, const struct instr *b);       /* one key, or one table */

/* The last grant to the step's node before the step began, and the first later grant of the same lock or job to another
 * node, up to the record `to`. */
uint32_t grant_before(const struct run_facts *f, uint32_t step);
uint32_t next_holders_grant(const struct run_facts *f, uint32_t grant, uint32_t to);
/* The first record of this verb after a grant and up to `to`, that is about the same lock or job and holder. */
uint32_t event_of_grant(const struct run_facts *f, uint32_t grant, uint16_t verb, uint32_t to);
bool was_replaced(const struct run_facts *f, uint32_t record); /* the node whose step made this record */
bool grants_the_same(const struct record *a, const struct record *b);

/* --- classic_votes.c --- */

void find_sides(struct run_facts *f);
uint32_t request_of(const struct run_facts *f, uint32_t sent);       /* the `sends` that a message answers; 0: none */
uint32_t counting_step(const struct run_facts *f, uint32_t receive); /* or else the step that acts on its message */
bool sends_same_values(const struct run_facts *f, uint32_t a, uint32_t b);

#endif
