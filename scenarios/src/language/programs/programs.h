/* SPDX-License-Identifier: MIT
 *
 * programs.h - what other folders may use of programs, their steps and their expressions.
 *
 * programs_part.h explains how programs are compiled.
 */
#ifndef FENCEPOST_LANGUAGE_PROGRAMS_H
#define FENCEPOST_LANGUAGE_PROGRAMS_H

#include "scenarios/src/language/declarations/declarations.h"

/* sections.c */
void declare_leadership(struct compile *c); /* declares the lock that `lead` takes, if the case needs it */
ns patience_of_run(const struct compile *c);

/* session.c */
void note_sessions(struct compile *c); /* call it if some program opens a session */
void finish_sessions(struct compile *c);

/* expr.c */
struct expr take_expr(struct compile *c);
bool holds_is_next(struct compile *c);     /* NODE holds|believes LOCK, job "NAME" or row */
uint16_t take_resource(struct compile *c); /* a lock, a job or a row; NONE16: this case has none such */
uint16_t take_register(struct compile *c);
uint16_t take_register_on(struct compile *c, uint8_t *replica); /* it may be `docs.2/a` */

/* node_values.c */
bool is_node_variable(const struct token *t); /* NODE.my.NAME */
bool is_node_status(const struct token *t);   /* NODE is ... */
bool line_reads_nodes(const struct token *t); /* from this token on */
struct expr_op take_node_variable(struct compile *c);
struct expr take_node_status(struct compile *c);
/* The condition behind `expect`. is_invariant: it is judged after every event, so it may say `never decreases`. */
uint32_t take_expected(struct compile *c, bool is_invariant, struct node_reads *reads);

/* indexed.c and shared.c */
bool is_count_of_nodes(const struct compile *c, const struct token *t); /* of a group, or of a node's entries */
uint16_t shared_of_node(struct compile *c, uint32_t node, const struct token *name); /* the node must set it */

/* query.c */
void compile_alive(struct compile *c);
bool query_is_next(struct compile *c); /* `some`, `no` or `count`, and a table */

/* program.c */
void compile_programs(struct compile *c);

/* transaction.c */
void plan_transactions(struct compile *c);

/* variant.c */
/* Runs the parser of a line, or of a step that is not a block. In a variant (a case with safeguards switched from
 * outside), a line that does not compile becomes inert, or a step that fails. */
void take_line(struct compile *c, word_handler take);
/* Adds to each error which safeguards of case i were switched. */
void explain_variant(const struct scenario *s, uint32_t i, struct gates_off off, struct diags *diags);
void finish_native(struct compile *c); /* when the plan has its code and its clients */
/* served_by.c */
void plan_served(struct compile *c); /* when all programs are compiled */
extern const char *const served_kind_word[SERVED_KINDS], *const served_field_word[SERVED_FIELDS];
/* Whether the file has such a request or reply. A kind or field that is NULL can be any. */
bool is_served_message(const struct compile *c, bool is_reply, const char *kind, const char *field);

/* time_warnings.c. It needs the finished plan. */
void warn_of_mixed_times(struct compile *c);

#endif
