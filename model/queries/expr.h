/* SPDX-License-Identifier: MIT
 *
 * expr.h - evaluates expressions, and tracks which reads their values came from. expr.c has the details.
 *
 * An expression is postfix code in the plan's `exprs`, from its first op up to EX_END. The tracking is a taint analysis
 * for no-lost-update. A *source* is a key of a store (a register), or n_registers + the index of a table's cell.
 */
#ifndef FENCEPOST_MODEL_EXPR_H
#define FENCEPOST_MODEL_EXPR_H

#include "model/world/state.h"

void keep_bad_values(struct m *m, struct bad_values bad); /* call it before sim_fail() */
/* Evaluates for a client; sim_fail()s and returns false on an error. */
bool expr_value(struct m *m, uint16_t client, uint32_t expr, uint32_t line, struct value *out);
bool expr_of_rule(struct m *m, uint32_t first_op, struct value *out, enum model_failure *failure);
/* A hook that is called before each op. `counted` is the current entry of a `count ... where`. */
struct expr_tracer {
    void (*before)(struct expr_tracer *self, const struct expr_op *op, struct value *stack, uint32_t n,
                   uint32_t counted);
};
/* For a tracer: replaces both sides of a comparison, so that it has this result. */
void expr_force(const struct expr_op *op, struct value sides[2], bool result);
bool expr_trace(struct m *m, uint32_t first_op, struct expr_tracer *tracer); /* whether a rule's condition is true */
bool expr_run(struct m *m, uint16_t client, uint32_t first_op, struct value *out, enum model_failure *failure);
/* Constant folding. known: a bit for each of 32 variables that has its value in `values`. False: the expression needs
 * something else, or is an error. */
bool expr_of_constants(const struct m *m, uint16_t client, uint32_t first_op, const struct value *values,
                       uint32_t known, struct value *out);
/* Evaluates on a table's server: the row looked at, what the call brought along, the server's clock. */
struct expr_scope {
    uint32_t first_cell;
    uint16_t call;
    uint8_t after;            /* 1: the columns are those that the call is about to write */
    uint8_t without_progress; /* 1: a column with `marks_progress` has the value that it had at the start */
    ns ahead;                 /* added to `now`, to see what will be true later */
};
static_assert(sizeof(struct expr_scope) == 16, "struct expr_scope has no padding");
bool expr_on_server(struct m *m, const struct expr_scope *scope, uint32_t first_op, struct value *out,
                    enum model_failure *failure);
/* As expr_run() without a scope, and as expr_on_server() with one. */
bool expr_run_traced(struct m *m, uint16_t client, const struct expr_scope *scope, uint32_t first_op,
                     struct expr_tracer *tracer, struct value *out, enum model_failure *failure);
/* Returns 1 + the oldest version of `source` from which a variable of the expression was computed, or 0. */
uint32_t expr_based(const struct m *m, uint16_t client, uint32_t expr, uint32_t source);
/* In var_based: the value was not made from that reading, but an `if` that looked at the reading chose it. */
#define BASED_BY_CHOICE (UINT32_C(1) << 31)
/* Returns 1 + the latest version of `source` that the expression depends on, by value or by choice, or 0. */
uint32_t expr_depends(const struct m *m, uint16_t client, uint32_t expr, uint32_t source);
/* The same for a step: its value and the conditions that lead to it. */
uint32_t expr_looked(const struct m *m, uint16_t client, const struct instr *k, uint32_t source);
/* A quick filter for the three functions above: they return 0 unless bit `source % 64` is set here. */
uint64_t step_sources(const struct m *m, uint16_t client, const struct instr *k);
uint64_t expr_sources(const struct m *m, uint16_t client, uint32_t expr); /* the same for one expression */
uint8_t expr_origin(const struct m *m, uint16_t client, uint32_t expr);   /* enum origin */
/* The process of the node that has this name or identity, and a program; NONE16: there is none. */
uint16_t node_with_name(const struct model_plan *p, struct value name);
struct value client_identity(const struct m *m, uint16_t client); /* `me` */

#endif
