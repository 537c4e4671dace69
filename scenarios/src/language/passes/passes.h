/* SPDX-License-Identifier: MIT
 *
 * passes.h - the passes of the compiler over a case, which scenario.c runs in order.
 *
 * They share `struct compile` (compiler/compile.h). *Layout* turns the declared nodes and services into the simulator's
 * processes and threads. The warnings are in ../warnings/.
 */
#ifndef FENCEPOST_LANGUAGE_PASSES_H
#define FENCEPOST_LANGUAGE_PASSES_H

#include "scenarios/src/language/events/events.h"

/* scenario.c */
/* As scenario_parse(), but an unused name is listed in `unused`, and is not an error. */
struct scenario *scenario_read_loosely(const char *text, size_t length, struct diags *diags);
/* The expansion of a file, with its header read. It takes over `written`. NULL: no memory. */
struct scenario *scenario_expanded(struct scenario *written, struct diags *d);

/* keys.c */
void foresee_keys(struct compile *c); /* the rows that `insert TABLE/[EXPR]` can make */

/* layout.c */
void layout_programs(struct compile *c); /* finds the program headers */
void layout_all(struct compile *c);
uint16_t process_add(struct compile *c, name_id name, uint16_t machine);
uint16_t service_process_add(struct compile *c, name_id name, uint16_t machine);
/* These three add to the latest process. The second returns the service. */
uint16_t thread_add(struct compile *c, name_id name, uint16_t starts, struct actor actor);
uint16_t service_thread_add(struct compile *c, name_id name, enum actor_kind kind, struct service_plan plan);
void node_threads(struct compile *c, uint32_t node);

/* layout_replicas.c */
void name_replica_events(struct compile *c);
void layout_replica_programs(struct compile *c);
void layout_replicas(struct compile *c);
void finish_replicas(struct compile *c);

/* top.c */
void compile_top(struct compile *c); /* net, limits, faults, expectations, may: file order */

/* revise.c */
/* If an error is in a line that the command line has changed, restates it in the words of the command line. */
void explain_revisions(const struct scenario *s, struct diags *diags);

/* finish.c */
void finish_plan(struct compile *c);

/* warnings.c */
void find_warnings(struct compile *c); /* needs c->checks, and a case without errors */

/* null_warning.c */
void warn_of_null(struct compile *c, const struct instr *step);

/* step_warning.c */
void warn_of_idle_lines(struct compile *c);                                      /* after each case */
void warn_of_lines_idle_in_all(const struct scenario *s, struct checks *checks); /* after the last one */

/* text_warning.c */
void collect_names(struct compile *c);                               /* after each case */
void warn_of_texts(const struct scenario *s, struct checks *checks); /* after the last one */

/* stale_warning.c */
void warn_of_stale_readings(struct compile *c);

#endif
