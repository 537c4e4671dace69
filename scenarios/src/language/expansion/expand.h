/* SPDX-License-Identifier: MIT
 *
 * expand.h - the macro expander. It rewrites the tokens of a file before the compiler sees them, in three passes: `for`
 * over names, locks per key, and protocols. A file that uses none of these is not copied at all.
 *
 *     protocol   a macro with parameters that implements a lock, queue or server, as in scenarios/protocols/
 *     action     a block `to acquire:`, `to claim:`, ... of a protocol
 *     instance   one use of a protocol with its arguments, such as `lock leader redis-nx ttl 30s`
 *     binding    a name, and the tokens that replace it
 *     filter     a prefix such as `[today]`, which keeps a line only for some cases or safeguards ("gates")
 *     param      a constant of the scenario. Unlike a protocol's parameter, only the compiler knows its value
 *     origin     the number of a text such as "in FILE:12", which an error message about a token shows; 0: none
 *
 * Each pass reads x->user and appends to x->out: line_open(), put_...(), line_close(). Every new line keeps the number
 * of a line of the user's file. A line's tokens end with T_END, so t[1] is valid if t is not T_END.
 *
 * The expansion is hygienic, as macros are in Scheme: a word keeps the meaning that it has where it was written.
 *
 *  1. What a protocol declares gets the name of its lock, queue or server in front. `leader.keys` is an *inner name*.
 *  2. All other words of a library's protocol are *sealed*, and so are generated words. The compiler never resolves a
 *     sealed word to a param, node or variable of the user. The word keeps its spelling, because saved searches hash
 *     the expanded text.
 *  3. The user's own protocol may use the names of the scenario. But its keywords are sealed, and its columns hide the
 *     scenario's params.
 *
 * Files:
 *     expand.c           runs the passes, copies lines and replaces names
 *     unroll.c           `for`, and lists of names
 *     lock_kinds.c       locks per key, permits and shared grants
 *     lock_keys.c        which keys a lock has
 *     protocol.c         finds protocols and reads their parameters
 *     protocol_use.c     makes instances, and emits their declarations
 *     protocol_queue.c   the steps on a protocol's queue
 *     protocol_server.c  `server NAME PROTOCOL`
 *     protocol_change.c  an action or thread that the user's file replaces
 *     protocol_warn.c    `warn`, and the parameters that it corrects
 *     protocol_check.c   checks a protocol file alone
 */
#ifndef FENCEPOST_LANGUAGE_EXPAND_H
#define FENCEPOST_LANGUAGE_EXPAND_H

#include "scenarios/src/language/compiler/compile.h"

#define IN_PLACE_OF "in place of " /* begins the origin of a line that replaces one of a protocol */

struct tokens {
    const struct token *first;
    uint32_t n;
};

/* The kinds of parameters come first. BIND_INNER is a name or variable that a protocol declares. */
enum binding_kind { BIND_DURATION, BIND_NUMBER, BIND_TEXT, BIND_NAME, BIND_NAMES, BIND_CHOICE, BIND_INNER };

struct binding {
    const char *name;
    enum binding_kind kind;
    struct tokens value;
    const struct binding *outer;
};

struct parameter {
    const char *name;
    enum binding_kind kind;
    const struct token *fallback; /* the default value, behind '='; NULL: there is none */
    LIST(const char *) choices;
    bool optional; /* it may stay without a value */
    bool is_limit; /* a LIMIT: a duration whose default does not set the longest fault */
};

struct protocol {
    const char *name, *title, *file;
    const struct source *src;
    uint32_t line, body, end; /* indices in src: its first line, the first behind the parameters, the end */
    uint32_t used_at;         /* the number of the `use` line that read it; 0: none */
    bool is_queue, is_server;
    LIST(struct parameter) parameters;
    const struct protocol *next;
};

/* What is being copied, and where to. It is passed by value, so a block can change it for the lines below. */
struct scope {
    const struct source *src;
    const struct instance *instance; /* the instance whose protocol is being copied; NULL: the user's lines */
    const struct token *site;        /* the user's token at which errors in the protocol's lines are shown */
    const struct binding *bindings;
    struct tokens filters; /* emitted before each line of the block */
    uint32_t depth;
    /* Leave `for` alone: it is unrolled later, with the protocol named above. lock_kinds.c also sets it for the lines
     * of a `lock`, in which [key] is always the lock's key. */
    bool verbatim;
    const char *lock_key;           /* of the lock or step that is being written out; NULL: none */
    const struct token *keyed_lock; /* where that step names its lock */
    const struct line *replaced;    /* the protocol's line that these lines of the user stand in for; NULL: none */
};

/* One `lock`, `queue` or `server` line, with one set of arguments. Its filters are in the scope. */
struct instance {
    const struct protocol *protocol; /* NULL: a built-in queue */
    const struct line *line;
    const struct token *name;
    uint32_t lacks; /* one bit for each safeguard on the protocol's `lacks` lines */
    struct scope scope;
    const struct binding *given;       /* the parameters before a `warn` corrects them */
    LIST(struct tokens) options;       /* the options of a server among the arguments, such as `replicas 3` */
    LIST(const struct line *) changes; /* the user's lines that replace a part of the protocol */
    const struct instance *next;
};

struct key_list {
    LIST(const char *) keys;
    bool open; /* the list may be incomplete */
};

/* How the programs acquire the lock of this name, in any case. */
struct lock_use {
    const char *name;
    const struct token *keyed, *shared; /* an `acquire` with a key, and one with `shared`; NULL: none */
    struct key_list keys;
    struct lock_use *next;
};

enum expander_pass { PASS_UNROLL, PASS_LOCKS, PASS_PROTOCOLS };

struct expander {
    struct scenario *s;
    struct arena *arena;
    struct diags *diags;
    const struct source *user; /* the input of this pass */
    struct source out;
    const struct instance *instances; /* filled just before PASS_PROTOCOLS */
    struct lock_use *lock_uses;
    enum expander_pass pass;
    bool key_is_used;
    bool has_own_key; /* the user has called something `key` */
    struct interner sealed_words;
    struct interner inner_names; /* the names that instances declare, such as leader.keys */
    const struct line *program;  /* the user's last line at the left margin */
    struct token place;          /* the source position that generated tokens get */
    uint32_t work, counters;
};

static inline bool expander_ok(const struct expander *x) { return x->diags->total == 0 && !x->arena->failed; }

/* --- expand.c --- */

bool source_expands(const struct source *src);
/* Fills s->src from s->written. */
void expand(struct scenario *s, struct diags *d);
/* The names of the parameters in the protocol file of this origin. Returns how many it wrote. */
uint32_t parameters_at(const struct scenario *s, uint32_t origin, const char **names, uint32_t room);
/* Adds the origin to the text of each problem that has one. */
void explain_origins(const struct scenario *s, struct diags *d);

/* The first token behind the filters; a T_END for a comment line. */
const struct token *source_start(const struct source *src, const struct line *line);
const struct token *find_colon(const struct token *t);       /* returns the T_END if there is no colon */
const struct token *step_of_line(const struct token *start); /* the step of a line begins it, or follows its colon */
const char *expander_text(struct expander *x, const char *format, ...) __attribute__((format(printf, 2, 3)));
uint32_t origin_add(struct expander *x, const char *text);
struct place scope_place(struct expander *x, struct scope in, const struct token *t);
bool expander_count_work(struct expander *x); /* counts one unit of work; false: the file is too large, or has errors */

void bind_tokens(struct expander *x, struct scope *in, const char *name, enum binding_kind kind, struct tokens value);
void bind_word(struct expander *x, struct scope *in, const char *name, enum binding_kind kind, const char *word);
const struct binding *binding_find(struct scope in, const char *name);
/* Whether a variable of this name would replace some word of the protocol. */
bool would_capture(const struct protocol *p, const char *name);

struct scope scope_below(struct scope in);
void add_filters(struct expander *x, struct scope *in, struct tokens more);
/* Adds the line's filters to the scope. False: a parameter leaves the line out. */
bool take_filters(struct expander *x, struct scope *in, const struct source *src, const struct line *line);
void line_open(struct expander *x, struct scope in, const struct token *at);
void put_token(struct expander *x, struct token t);
void put_word(struct expander *x, const char *word);
void put_text(struct expander *x, const char *text); /* the tokens of this text, sealed */
void put_replaced(struct expander *x, struct scope in, const struct token *start, const struct token *end);
void line_close(struct expander *x);
void put_line(struct expander *x, struct scope in, const struct token *at, const char *text);
void put_empty_line(struct expander *x, struct scope in); /* keeps a block valid that has no steps */
/* A head whose block is one step. */
void put_block(struct expander *x, struct scope in, const struct token *at, const char *head);
/* Puts what stands before the step on a line of its own. Returns the scope of the step. */
struct scope put_head(struct expander *x, struct scope in, const struct token *start, const struct token *step);

void copy_lines(struct expander *x, struct scope in, uint32_t from, uint32_t to);
/* One line and those below it, written out as this pass demands. */
void expand_statement(struct expander *x, struct scope in, const struct line *line, const struct token *start);
/* The line from `start` on, and the lines below it. */
void copy_statement(struct expander *x, struct scope in, const struct line *line, const struct token *start);
/* What follows the colon, on this line or below it. */
void copy_body(struct expander *x, struct scope in, const struct line *line, const struct token *colon);

/* --- unroll.c --- */

struct name_list {
    LIST(struct token) names;
};

/* Adds the name, range or group at t. Returns the token behind it. */
const struct token *list_names(struct expander *x, struct scope in, const struct token *t, struct name_list *list);
bool is_for_over_names(struct scope in, const struct line *line, const struct token *t);
void unroll(struct expander *x, struct scope in, const struct line *line, const struct token *t);

/* --- lock_keys.c, lock_kinds.c --- */

/* Adds the possible values of `key`, the token behind the slash in a step of this program. */
void foresee_lock_keys(struct expander *x, const struct line *program, const struct token *key, struct key_list *list);
void take_listed_keys(struct expander *x, const struct token *t, struct key_list *list); /* `keys NAME...` */
bool has_kinds_of_lock(const struct source *src);
void find_lock_uses(struct expander *x);
bool put_kind_of_lock(struct expander *x, struct scope in, const struct line *line, const struct token *start);
/* Emits LOCK/KEY, LOCK/[EXPR] or [key] as one token. Returns the number of tokens consumed; 0: t is none of these. */
uint32_t put_lock_key(struct expander *x, struct scope in, const struct token *start, const struct token *t);

/* --- protocol_change.c --- */

bool is_change(const struct token *start); /* whether a line below an instance replaces a part of its protocol */
void add_change(struct expander *x, struct instance *of, const struct line *line);
void copy_part(struct expander *x, struct scope in, const struct line *line); /* of the protocol, or its replacement */
/* Gives the scope and the line to copy for a line of the protocol: the user's, if there is one in its place. */
const struct line *changed_part(struct expander *x, struct scope *in, const struct line *line);

/* --- protocol.c --- */

bool is_protocol_line(const struct token *t);
bool is_use_line(const struct token *t);
bool names_protocol(const struct token *t); /* a `lock`, `queue` or `server` line of no built-in kind */
/* Reads the protocols of the file and of its `use` lines. */
void protocols_read(struct scenario *s, file_reader reader, struct diags *d);
/* Reads a file that holds only protocols. Its problems have their places in that file. */
void protocol_file_read(struct scenario *s, const char *file, const char *text, size_t n, uint32_t used_at,
                        struct diags *d);
/* Lets the texts of this release hide the library's protocols that `today` uses. False: the next release, or today's
 * library, has the same texts. */
bool protocols_read_released(struct scenario *s, const struct scenario *today, uint32_t release, struct diags *d);
/* The protocol of this `lock` or `queue` line; NULL and a problem if there is none. */
const struct protocol *protocol_find(struct scenario *s, const struct token *t, struct diags *d);
const struct parameter *parameter_find(const struct protocol *p, const char *name);
bool protocol_has(const struct protocol *p, const char *action);
bool is_lacks_line(const struct token *t);
bool is_warn_line(const struct token *t);
bool is_action(const struct token *t, const char *action); /* `to ACTION` */
const char *protocol_kind(const struct protocol *p);       /* "lock", "queue" or "server" */
const char *parameter_example(const struct parameter *p);

/* --- protocol_use.c, protocol_queue.c --- */

void find_instances(struct expander *x);
bool choice_is_known(struct expander *x, struct scope in, const struct parameter *p, const struct token *t);
const char *inner_name(struct expander *x, const struct instance *of, const char *name);
/* For a lock per key. table_of_key() gives each key its own copy of a table that a `for` variable names.
 * put_shared_place() appends an `at`, so that the copies for all keys are on one server. */
const char *table_of_key(struct expander *x, struct scope in, const char *variable, const char *name);
void put_shared_place(struct expander *x, struct scope in, const struct token *start);
/* These emit nothing and return false if the statement is of another kind. */
bool put_instance(struct expander *x, const struct line *line);
bool put_queue_step(struct expander *x, struct scope in, const struct line *line, const struct token *start);
bool put_queue_part(struct expander *x, struct scope in, const struct line *line, const struct token *start);

/* --- protocol_warn.c --- */

void bind_corrected(struct expander *x, struct instance *of); /* after the arguments and the defaults */
void put_given_values(struct expander *x, const struct instance *of);
bool put_warning(struct expander *x, struct scope in, const struct line *line, const struct token *start);

/* --- protocol_server.c --- */

bool has_server_option(const struct instance *of, const char *word); /* among the user's arguments */
bool is_nameless_server(const struct token *t);
/* The option at t. Returns the token behind it. */
const struct token *take_server_argument(struct expander *x, struct instance *of, const struct token *t);
void check_server_arguments(struct expander *x, const struct instance *of);
void put_server(struct expander *x, const struct instance *of);
bool put_server_part(struct expander *x, struct scope in, const struct line *line, const struct token *start);

#endif
