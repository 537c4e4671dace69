/* SPDX-License-Identifier: MIT
 *
 * access.h - the variables and places that an instruction reads and writes: its use and def sets.
 *
 * They follow from the instruction's members and from the `var` of its row in ops.h, so a new opcode adds nothing here.
 */
#ifndef FENCEPOST_MODEL_ACCESS_H
#define FENCEPOST_MODEL_ACCESS_H

#include "model/plan/plan.h"

/* A variable of a program, or a `my.` variable. */
struct var_ref {
    uint32_t number;
    bool shared;
};

/* Consecutive variables, such as a row and its columns. */
struct var_span {
    uint32_t first, n;
    bool shared;
};

static inline bool span_has(struct var_span span, struct var_ref v)
{
    return span.shared == v.shared && v.number >= span.first && v.number < span.first + span.n;
}

/* The variables that the instruction sets if it succeeds. */
struct var_span step_sets(const struct model_plan *p, const struct instr *k);

/* The expressions that the client evaluates for the instruction, for i from 0 on. NONE32: there are no more. Those that
 * a table evaluates are not among them: they see the client's variables only through its captures, which are. */
uint32_t step_expr(const struct model_plan *p, const struct instr *k, uint32_t i);

/* These call back for each variable that is read, perhaps several times. An indexed variable is one span.
 * expr may be NONE32. */
typedef void (*var_visit)(void *context, struct var_span read);
void expr_reads(const struct model_plan *p, uint32_t expr, var_visit visit, void *context);
void step_reads(const struct model_plan *p, const struct instr *k, var_visit visit, void *context);

/* The registers that a step ON_REGISTER may read or write. With a computed key, those are all of its store's. */
struct ids step_registers(const struct model_plan *p, const struct instr *k);
uint16_t step_store(const struct model_plan *p, const struct instr *k); /* of such a step */
/* The store, table, lock or queue of a step that is ON_DATA or ASKS_FOR_GRANT. */
name_id step_server_name(const struct model_plan *p, const struct instr *k);

/* A side effect, or a write of the user's data. A row of a lock or a queue is no such data, and neither is what a
 * protocol writes into its tables. Of a script, the steps inside it count. */
bool step_changes_user_data(const struct model_plan *p, const struct instr *k);
/* The service that it asks. NONE16: it sends no request, or only a ping. */
uint16_t step_service(const struct model_plan *p, const struct instr *k);
uint32_t step_services(const struct model_plan *p, const struct instr *k);     /* how many it asks, from that one on */
struct ids program_of_step(const struct model_plan *p, const struct instr *k); /* its instructions */
/* For a value that step k uses: if it is a variable, the expression of the last `let` that set it; else the value. */
const struct expr_op *value_behind(const struct model_plan *p, const struct instr *k, const struct expr_op *value);

#endif
