/* SPDX-License-Identifier: MIT
 *
 * declarations.h - the lines that say what exists: nodes, locks, stores, queues, tables and servers.
 *
 * They fill the symbol table and the lists of `struct compile` (compiler/compile.h) before any program is compiled. A
 * *service* is a lock, store, queue or table, and a *register* is one key of a store. take_...() consumes tokens at
 * c->t. To *complain* is to report an error and set c->bad.
 */
#ifndef FENCEPOST_LANGUAGE_DECLARATIONS_H
#define FENCEPOST_LANGUAGE_DECLARATIONS_H

#include "scenarios/src/language/compiler/compile.h"

#define LEASES_OF_PATIENCE 4 /* how many leases a run waits for progress: some protocols wait out two and a delay */
extern const char *const section_words[SECTIONS];

/* declare.c */
void declare_params(struct compile *c);
void declare_warnings(struct compile *c); /* a protocol's `warn` lines, which may correct its parameters */
void declare_all(struct compile *c);
void need_token(struct compile *c, const struct token *at,
                uint32_t lock); /* complains if it is a lock without tokens */
void check_settings(struct scenario *s, struct diags *d);
uint16_t machine_add(struct compile *c, name_id name);
uint16_t symbol_machine(struct compile *c, uint32_t symbol);
/* Complains if the option at c->t, one of these n <= 32 words, is repeated. Bit i of *seen stands for words[i]. */
void option_once(struct compile *c, const char *const *words, uint32_t n, uint32_t *seen);
/* Puts the service on the machine whose name is at `at`, or else on a machine of its own. */
void place_service(struct compile *c, uint32_t service, const struct token *at);
const struct token *skip_path(struct compile *c); /* skips a dotted name, and returns its first token */
/* Whether one more lock, job or row fits. Complains if not. */
bool resource_fits(struct compile *c, const struct token *at);

/* custom_lock.c */
void visit_sections(struct compile *c, uint16_t lock, step_visit visit, void *context); /* if it is a custom lock */
void declare_custom_lock(struct compile *c, uint16_t number);

/* queue.c */
/* Adds the job of an `enqueue`, unless it is listed. */
void step_finds_job(struct compile *c, const struct token *step);
void sort_jobs(struct compile *c);
uint16_t take_queue(struct compile *c);
/* Returns the job whose quoted name is at c->t, or complains and returns NONE16. An expectation may name a job of
 * another case: that gives NONE16 without an error. */
uint16_t take_job(struct compile *c);
uint16_t job_find(const struct compile *c, name_id text);
void complain_other_queue(struct compile *c, const struct token *at, uint16_t job);
void declare_queue(struct compile *c);

/* table.c */
struct word_value take_cell(struct compile *c, uint8_t *type);    /* a literal with its sign, a param, or none */
void step_finds_row(struct compile *c, const struct token *step); /* `update`, `insert`: their columns and rows */
void sort_rows(struct compile *c);
/* Returns the table whose name is at t, or NONE16. */
uint16_t table_at(struct compile *c, const struct token *t);
uint32_t column_find(const struct compile *c, uint16_t table, const char *text); /* within the table; NONE32 */
struct column *column_at(struct compile *c, uint16_t table, uint32_t column);
/* Takes TABLE/KEY. A missing row is treated as in take_job(). */
uint16_t take_row(struct compile *c);
uint16_t take_row_on(struct compile *c, uint8_t *replica); /* it may be `orders.2/7` */
/* Takes .COLUMN, and returns its index in the table. Complains and returns NONE32 if there is no such column. */
uint32_t take_column(struct compile *c, uint16_t table);
/* Returns a cell's index in the plan. `row` counts within the plan, and `column` within the row's table. */
uint32_t cell_of(const struct compile *c, uint16_t row, uint32_t column);
void column_used(struct compile *c, uint16_t table, uint32_t column);
/* Checks the type of a value for this column. A column whose type is still unknown gets this type. */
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
uint16_t take_server(struct compile *c); /* complains and returns NONE16 unless the server has a table */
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
    const struct token *said[SERVER_OPTIONS]; /* where each option last stood; `async` and `quorum` count as `sync` */
};
void note_server_option(struct compile *c, struct server_line *l);    /* complains if the option at c->t is repeated */
void take_replica_option(struct compile *c, struct replica_set *set); /* set NULL: the line has no replicas */
void check_replica_options(struct compile *c, struct replica_set *set, const struct server_line *l);
/* Takes `async`, `sync ...` or `quorum`, if next. */
bool take_sync(struct compile *c, uint32_t replicas, uint8_t *sync);

/* The register for a key of a store. A NULL key means the store's value that has no key. */
void register_name(struct compile *c, uint16_t store, const char *key, char *out, size_t size);
uint16_t register_get(struct compile *c, uint16_t store, const char *key);

#endif
