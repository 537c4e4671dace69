/* SPDX-License-Identifier: MIT
 *
 * programs_part.h - what the files that compile programs share.
 *
 * A recursive-descent parser emits code as it reads. A *step* is one line of a program, and becomes instructions in
 * c->code (model/plan/instr.h). An expression becomes postfix code in c->exprs that ends with EX_END, and is known by
 * its first index. compiler/compile.h has the state.
 *
 *     step_WORD()    compiles the step that begins with WORD; syntax/words.h has the table
 *     take_...()     consumes tokens at c->t, whereas ..._is_next() only looks
 *     complain()     reports an error and sets c->bad. It returns, and the parser goes on
 *     statement      here a request to a table, like one in SQL; c->sql has the statement that is being read
 *     capture        a value that the client computes, and sends with a statement
 *     register       one key of a store
 *     runner         a thread of a node, with the program that it runs
 *     origin         not 0 in a token or instruction that an expansion has made (expansion/expand.h)
 *     finding        a file that a search has written. Shrinking may have removed lines, so some checks are relaxed
 */
#ifndef FENCEPOST_LANGUAGE_PROGRAMS_PART_H
#define FENCEPOST_LANGUAGE_PROGRAMS_PART_H

#include "scenarios/src/language/programs/programs.h"

/* sections.c */
void compile_custom_locks(struct compile *c); /* the sections of the locks that c->body.program uses */
void step_hold(struct compile *c);
void step_keep_itself(struct compile *c); /* behind a `keep` that names nothing */
void check_custom_step(struct compile *c, const struct token *at, const struct instr *i); /* a step on a lock */

/* statement.c */
void take_rest(struct compile *c, struct instr *i); /* the options, in any order; emits the statement */
void statement_start(struct compile *c, uint16_t table, bool has_row);
uint32_t statement_add(struct compile *c); /* c->sql.plan, with its sets and captures */
void step_update(struct compile *c);
void step_finish(struct compile *c);
void step_insert(struct compile *c);
void step_get(struct compile *c);
bool row_variable_is_next(const struct compile *c); /* a variable that holds a row */
void step_erase(struct compile *c);

/* session.c */
void step_open(struct compile *c);
void step_close(struct compile *c);
bool session_is_next(const struct compile *c);
uint16_t take_session(struct compile *c); /* returns the session's first `open`, or complains: NONE16 */
void emit_session_step(struct compile *c, enum op op);
void take_session_clause(struct compile *c, struct instr *i); /* into token_expr */

/* expr.c */
struct expr take_inner_expr(struct compile *c);        /* a part of the expression under way */
struct expr take_nested_expr(struct compile *c);       /* the same, one level deeper, as in parentheses */
void expr_apply(struct compile *c, struct expr_op op); /* an operator, to the values that were pushed last */
const char *type_name(uint8_t type);                   /* "a number" */
struct expr expr_push(struct compile *c, struct expr_op op, enum value_type type);

/* program.c */
const char *kind_name(uint8_t type); /* what a variable holds: "a grant", "a value" */
void variable_used(struct compile *c, uint32_t variable);
void compile_body(struct compile *c);
void find_variables(struct compile *c, const struct line *line);
uint32_t block_next(struct compile *c, struct block *b);
void step_repeat(struct compile *c);
void step_if(struct compile *c);
void step_else(struct compile *c);
void step_on(struct compile *c);
void step_raise(struct compile *c);
void step_leave(struct compile *c); /* break, continue */
void step_let(struct compile *c);
void step_for(struct compile *c);
struct instr instr_none(enum op op);
struct instr *emit(struct compile *c, enum op op);
void emit_instr(struct compile *c, struct instr i); /* with the line of the statement */
uint16_t hidden_variable(struct compile *c);
void variables_set(struct compile *c, uint32_t from, uint32_t to); /* marks what these lines set as having a value */
bool ok_follows(struct compile *c, struct block b);                /* an `on ok` is among the next lines */
uint32_t emit_jump(struct compile *c, enum op op, uint32_t to);    /* returns the jump's index */
void jump_here(struct compile *c, uint32_t from);
bool block_is_next(const struct compile *c); /* a step that has steps of its own */
bool code_can_fail(const struct compile *c, uint32_t start);
uint32_t take_errors(struct compile *c); /* ERROR, ERROR ...: a bit each */
/* Routes these errors of the instructions in `code` to the handler, except where an error has a handler already. */
void handle_errors(struct compile *c, uint32_t errors, struct ids code, uint32_t handler);

/* indexed.c */
void find_entries(struct compile *c); /* before any program is compiled */
bool file_indexes(const struct compile *c,
                  const struct token *variable); /* some `let` gives NAME or my.NAME an index */
bool indexed_is_next(struct compile *c);
struct expr_op take_indexed(struct compile *c);                         /* the operand that stands for the variable */
bool is_count_operator(const struct compile *c, const struct token *t); /* before an indexed variable or a group */
bool take_indexed_value(struct compile *c, struct expr *out); /* an entry, `count` or `value`. False: none is next */
void refuse_index(struct compile *c, const struct token *variable); /* if one follows this plain variable */
void refuse_count(struct compile *c);                               /* if a plain variable follows it */
void step_let_indexed(struct compile *c);                           /* c->t is behind `let` */

/* retry.c */
void step_retry(struct compile *c);

/* query.c */
void step_wait_for(struct compile *c); /* c->t is behind `wait for` */
bool is_own_name(struct compile *c);   /* the file uses the word at c->t as a name, which wins over a newer keyword */
uint16_t next_capture(struct compile *c);                /* the statement's capture for `next` */
struct expr take_row_key(struct compile *c, bool inner); /* [EXPR] */
/* A value that only tables have. False: none is next. */
bool take_table_value(struct compile *c, struct expr *out);
void emit_hidden_queries(struct compile *c);                   /* the table queries in the expression just read */
void finish_hidden_queries(struct compile *c, uint32_t start); /* for the step whose code begins at `start` */

/* steps.c */
void compile_step(struct compile *c); /* the step at c->t, to the end of its line */
void take_time(struct compile *c, struct instr *i);
uint16_t take_variable(struct compile *c); /* takes the variable that the line sets */
/* Takes the variable at c->t, which must be set and have one of the types in this bit set. Returns NONE16, and takes
 * nothing, if there is no such variable. `what` names the type in errors, as in "a job". */
uint16_t take_held(struct compile *c, uint32_t types, const char *what);
void complain_no_variable(struct compile *c);                /* a variable with a job was expected at c->t */
bool take_lock_of_write(struct compile *c, struct instr *i); /* `for ...`; false: that is not next */
void no_option(struct compile *c, const char *const *words, uint32_t n); /* one of these words, or the end */
/* `try`, `within D`, `as NAME`; false: none of them is next. */
bool take_waiting(struct compile *c, struct instr *i);

/* job_steps.c */
void step_claim(struct compile *c);
void step_job(struct compile *c);
void step_enqueue(struct compile *c);
void step_reap(struct compile *c);
void step_requeue(struct compile *c);

/* replica_steps.c */
void step_promote(struct compile *c);
void step_demote(struct compile *c);
void step_attach(struct compile *c);
void step_configure(struct compile *c);
void step_power_off(struct compile *c);
void step_connect(struct compile *c);
bool pings_replica(struct compile *c); /* c->t is behind `ping`, here and in step_ping_replica() */
void step_ping_replica(struct compile *c);

/* times.c */
struct expr take_random(struct compile *c);
void take_due(struct compile *c, struct instr *i); /* behind the word `until` */
void warn_of_equal_timeouts(struct compile *c, const struct token *at, const struct instr *i);

/* node_steps.c and messages.c */
void step_lead(struct compile *c);
void step_resign(struct compile *c);
void step_save(struct compile *c);
void step_native(struct compile *c);
#define ONLY_C_SENDS                                                                                                  \
    "in a case with 'native', only the C code sends, receives and decides. To reach it from a program, write 'store " \
    "db served by NODE', and use 'write' and 'read'"
const struct native_code *native_of_file(const struct compile *c); /* NULL: no case of it runs C code */
uint16_t shared_named(struct compile *c, const char *name);
bool switches_node_off(struct compile *c); /* c->t is at `power-off` */
void step_switch_off(struct compile *c);
void step_send(struct compile *c);
void step_receive(struct compile *c);
struct instr begin_node_step(struct compile *c, enum op op);
/* The first step with this word behind `t`, in whichever case; NULL: there is none. */
const struct token *next_step(const struct compile *c, const struct token *t, const char *word);
/* Whether a step may lack its counterpart, as a `send` its `receive`, because the file is a finding. */
bool excuse_unpaired(struct compile *c, const struct token *at);
bool has_program(const struct compile *c, uint16_t process);
void take_node(struct compile *c, struct instr *i); /* NODE or [EXPR] */
void find_message_fields(struct compile *c);        /* before any program is compiled */
/* .NAME behind this variable. Returns an enum message_variable. */
uint32_t take_message_field(struct compile *c, const struct token *variable);
const struct token *message_kind(const struct token *step); /* of a `send` or `receive`; NULL: it names none */
/* The name of the next field of a `send`, from its kind or from a field's value on. NULL: there is no more. */
const struct token *next_message_field(const struct compile *c, const struct token *t);
/* Whether the step is in a program of this node. Also true in a program of another case, whose nodes are unknown. */
bool node_may_run(const struct compile *c, uint32_t node, const struct token *step);

/* requirement_steps.c */
void step_decide(struct compile *c);
void step_expect(struct compile *c);

/* message_warnings.c */
void warn_of_unread_field(struct compile *c, const struct token *kind, const struct token *field);
void warn_of_missing_field(struct compile *c, const struct token *variable, const struct token *field);
void warn_of_no_others(struct compile *c, const struct token *others);
void warn_of_unreceived(struct compile *c, const struct token *recipient, const struct token *kind);
void finish_node_steps(struct compile *c); /* when all programs are compiled */

/* replica_values.c */
enum replica_field take_replica_field(struct compile *c, enum value_type *type); /* .FIELD */
bool take_replica_value(struct compile *c, struct expr *out);                    /* false: no replica is next */

/* shared.c */
bool shared_is_next(struct compile *c); /* my.NAME */
uint16_t take_shared(struct compile *c);
void complain_node_variable(struct compile *c); /* if NODE.NAME stands here as a value */

/* named.c */
uint32_t take_name_expr(struct compile *c);                  /* [EXPR] */
void take_step_register(struct compile *c, struct instr *i); /* STORE, STORE/KEY or STORE/[EXPR] */
void add_named_registers(struct compile *c);                 /* when all programs are compiled */

/* transaction.c */
void step_transaction(struct compile *c);
void step_rollback(struct compile *c);
void name_transaction_events(struct compile *c);
bool take_locking(struct compile *c, struct instr *i); /* `for update ...`; false: that is not next */
void join_transaction(struct compile *c, struct instr *i);
void warn_of_inner_failure(struct compile *c, const struct token *word);
void check_inner_handler(struct compile *c, const struct token *word);

/* script.c */
void step_script(struct compile *c);
/* At the first word of a block: a server has either scripts or transactions. */
void check_one_kind_of_block(struct compile *c, const struct token *at, uint16_t server, bool script);
void join_script(struct compile *c, struct instr *i);
void check_script_handler(struct compile *c, const struct token *word); /* an `on` line for more than `refused` */
void refuse_in_script(struct compile *c, const char *what); /* the value at c->t is one that only the node has */

/* variant.c */
void take_step(struct compile *c, word_handler take);
void emit_failure(struct compile *c, uint16_t raises); /* a false OP_REQUIRE; see `raises` in instr.h */

/* Whether a node that runs this program has that step, in whichever thread and case. */
bool is_on_this_node(const struct compile *c, const struct token *step);

#endif
