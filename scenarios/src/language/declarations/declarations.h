/* SPDX-License-Identifier: MIT
 *
 * declarations.h - the lines that say what exists: nodes, locks, stores, queues, tables and servers.
 */
#ifndef FENCEPOST_LANGUAGE_DECLARATIONS_H
#define FENCEPOST_LANGUAGE_DECLARATIONS_H

#include "scenarios/src/language/compiler/compile.h"

#define LEASES_OF_PATIENCE 4 /* some protocols wait out two leases and a delay */
extern const char *const section_words[SECTIONS];

/* declare.c */
void declare_params(struct compile *c);
void declare_warnings(struct compile *c); /* those of protocols, which may correct their parameters */
void declare_all(struct compile *c);
void need_token(struct compile *c, const struct token *at,
                uint32_t lock); /* complains if it is a lock without tokens */
void check_settings(struct scenario *s, struct diags *d);
uint16_t machine_add(struct compile *c, name_id name);
uint16_t symbol_machine(struct compile *c, uint32_t symbol);
/* Complains if the option at c->t, one of these n <= 32 words, stood here before; seen: bit i for words[i]. */
void option_once(struct compile *c, const char *const *words, uint32_t n, uint32_t *seen);
/* `at NAME`, where the path at `at` stands, or a machine of the service's own. */
void place_service(struct compile *c, uint32_t service, const struct token *at);
const struct token *skip_path(struct compile *c); /* passes over a path: where it stood */
/* One more lock, job or row: complains if there are too many. */
bool resource_fits(struct compile *c, const struct token *at);

/* custom_lock.c */
void visit_sections(struct compile *c, uint16_t lock, step_visit visit, void *context); /* if it is a custom lock */
void declare_custom_lock(struct compile *c, uint16_t number);

/* queue.c */
void step_finds_job(struct compile *c, const struct token *step); /* `enqueue`: a job of its own, if none is listed */
void sort_jobs(struct compile *c);
uint16_t take_queue(struct compile *c);
/* The job whose name stands at c->t, in double quotes; NONE16 and a problem if there is none. In an expectation NONE16
 * without one: another case has it. */
uint16_t take_job(struct compile *c);
uint16_t job_find(const struct compile *c, name_id text);
void complain_other_queue(struct compile *c, const struct token *at, uint16_t job);
void declare_queue(struct compile *c);

/* table.c */
struct word_value take_cell(struct compile *c, uint8_t *type);    /* a literal with its sign, a param, or none */
void step_finds_row(struct compile *c, const struct token *step); /* `update`, `insert`: their columns and rows */
void sort_rows(struct compile *c);
/* The table whose name stands at t; NONE16: it is none of a table. */
uint16_t table_at(struct compile *c, const struct token *t);
uint32_t column_find(const struct compile *c, uint16_t table, const char *text); /* within the table; NONE32 */
struct column *column_at(struct compile *c, uint16_t table, uint32_t column);
/* TABLE/KEY; as take_job(). */
uint16_t take_row(struct compile *c);
uint16_t take_row_on(struct compile *c, uint8_t *replica); /* it may be `orders.2/7` */
/* .COLUMN behind a row or its variable: which of the table's columns; NONE32 and a problem if it has none such. */
uint32_t take_column(struct compile *c, uint16_t table);
/* The plan's cell; row: of the plan, column: of the row's table. */
uint32_t cell_of(const struct compile *c, uint16_t row, uint32_t column);
void column_used(struct compile *c, uint16_t table, uint32_t column);
/* What goes into a column: complains if it holds something else; what is not known yet is now. */
void column_holds(struct compile *c, const struct token *at, uint16_t table, uint32_t column, uint8_t type);
bool statement_on_row(struct compile *c, const struct token *step, uint16_t *table); /* of `update`, `read` */
bool first_is_next(struct compile *c, const struct token *t);                        /* `first TABLE` */
bool all_is_next(struct compile *c, const struct token *t);                          /* `all TABLE` */
bool is_or_update(const struct token *t);                                            /* `or update set` */
bool is_order_down(const struct token *t); /* `by COL down`, where that cannot be columns and values */
void row_append(struct compile *c, uint16_t table, const char *key, uint16_t listed); /* checks no limit */
void row_foresee(struct compile *c, const struct token *at, uint16_t table,
                 const char *key);                            /* adds it, if it is new */
uint32_t take_column_name(struct compile *c, uint16_t table); /* as take_column(), without the dot */
void declare_table(struct compile *c);

/* server.c */
struct server_plan *server_add(struct compile *c, uint16_t machine);
void layout_servers(struct compile *c);
uint16_t take_server(struct compile *c); /* one that has a table; else NONE16 and a problem */
void declare_server(struct compile *c);

/* replicas.c */
void declare_replicas(struct compile *c);                /* of a `server` or `store` line that has them */
struct replica_set *replicas_of_line(struct compile *c); /* NULL: c->line declares none */
uint32_t declare_replica_name(struct compile *c, const struct token *at, const char *text, uint16_t kind,
                              uint16_t replica);
/* Checks the place of a service, and names its copies if the place has replicas. */
void place_on_replicas(struct compile *c, const struct token *at, uint32_t service, uint32_t place);

/* replica_options.c */
struct server_line {
    const struct token *said[SERVER_OPTIONS]; /* `async` and `quorum` count as `sync` */
};
void note_server_option(struct compile *c, struct server_line *l);    /* complains if the one at c->t stood before */
void take_replica_option(struct compile *c, struct replica_set *set); /* set NULL: the line has no replicas */
void check_replica_options(struct compile *c, struct replica_set *set, const struct server_line *l);
bool take_sync(struct compile *c, uint32_t replicas, uint8_t *sync); /* false: no way to wait is next */

/* A store's value of this key. key NULL: the lone one. */
void register_name(struct compile *c, uint16_t store, const char *key, char *out, size_t size);
uint16_t register_get(struct compile *c, uint16_t store, const char *key);

#endif
