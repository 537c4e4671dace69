/* SPDX-License-Identifier: MIT
 *
 * protocol_queue.c - expands a queue that a protocol implements. expand.h defines the words.
 *
 * In the protocol, `row job ...` is copied once for each job that the user lists, and `worker.NAME:` becomes a thread
 * of each node that claims from the queue. In the user's programs, each step on the queue is inlined, and a `claim`
 * that waits gets a polling loop.
 *
 * A step such as `complete job` becomes one block with the protocol's steps, so that the user's `on` lines handle it as
 * a whole. If the queue differs between cases, there is one block for each `queue` line, with that line's filters.
 */
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/print.h"

static const struct token usual_retry = {.kind = T_DURATION, .text = "1s", .value = NS_PER_S};

static bool has_replicas(const struct expander *x) { return x->s->written->own_gates.built_in != 0; }

/* Returns the queue of the program's first `claim QUEUE ... as VARIABLE`, or NULL. A NULL argument matches any name. */
static const char *claimed_queue(const struct expander *x, const struct line *program, const char *queue,
                                 const char *variable)
{
    for (const struct line *line = program; line < x->user->lines.row + program->end; line++) {
        const struct token *step = step_of_line(source_start(x->user, line));
        if (!token_is(step, "claim") || (queue != NULL && !token_is(&step[1], queue)))
            continue;
        for (const struct token *t = step; t->kind != T_END; t++)
            if (variable == NULL || (token_is(t, "as") && token_is(&t[1], variable)))
                return step[1].text;
    }
    return NULL;
}

/* The name of a job becomes the key of a row. */
static void bind_job_name(struct expander *x, struct scope *in, const struct token *t)
{
    size_t n = strspn(t->text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_");
    if (t->kind != T_STRING || n == 0 || n > NAME_BYTES_MAX || t->text[n] != '\0' || t->text[0] == '-')
        diag_add(x->diags, token_place(t),
                 "expected the name of a job in double quotes, with up to %u letters, digits, '-' and '_'",
                 NAME_BYTES_MAX);
    bind_word(x, in, "job", BIND_NAME, t->text);
}

static void bind_job_variable(struct expander *x, struct scope *in, const struct token *t)
{
    struct token *variable = arena_alloc(x->arena, sizeof *variable);
    if (variable == NULL)
        return;
    *variable = *t;
    variable->is_job = true;
    bind_tokens(x, in, "job", BIND_INNER, (struct tokens){variable, 1});
}

/* --- `row job` and `worker.NAME:` ------------------------------------------------------------------- */

#define PARTITIONS_MAX 64

static void bind_number(struct expander *x, struct scope *in, const char *name, uint32_t value)
{
    struct token *t = arena_alloc(x->arena, sizeof *t);
    if (t == NULL)
        return;
    *t = (struct token){.kind = T_NUMBER, .text = expander_text(x, "%u", value), .value = value};
    bind_tokens(x, in, name, BIND_NUMBER, (struct tokens){t, 1});
}

/* Returns the value of the parameter `partitions`, or 0 if it is missing or invalid. */
static uint32_t partitions_of(struct expander *x, struct scope in)
{
    const struct binding *b = binding_find(in, "partitions");
    if (b == NULL || b->kind != BIND_NUMBER)
        return 0;
    const struct token *t = b->value.first;
    if (t->kind == T_NUMBER && t->value >= 1 && t->value <= PARTITIONS_MAX)
        return (uint32_t)t->value;
    diag_add(x->diags, token_place(t), "expected a number of partitions from 1 to %u, and no param", PARTITIONS_MAX);
    return 0;
}

/* The listed jobs go to the partitions in turn. */
static void bind_job_place(struct expander *x, struct scope *in, uint32_t index, uint32_t partitions)
{
    bind_number(x, in, "job-place", index);
    bind_number(x, in, "job-partition", index % partitions);
    bind_number(x, in, "job-offset", index / partitions);
}

static void put_job_rows(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    const struct line *queue = in.instance->line;
    uint32_t index = 0, partitions = partitions_of(x, in);
    for (const struct line *jobs = queue + 1; jobs < x->user->lines.row + queue->end; jobs++) {
        const struct token *t = source_start(x->user, jobs);
        if (!token_is(t, "job"))
            continue;
        do {
            struct scope row = in;
            row.site = ++t;
            take_filters(x, &row, x->user, jobs);
            bind_job_name(x, &row, t);
            if (partitions > 0)
                bind_job_place(x, &row, index++, partitions);
            copy_statement(x, row, line, start);
        } while (expander_ok(x) && t[1].kind != T_END);
    }
}

/* The nodes in the head of a program. */
static struct name_list nodes_of(struct expander *x, const struct line *program)
{
    struct name_list list = {0};
    for (const struct token *t = source_start(x->user, program); t->kind == T_WORD && expander_ok(x);) {
        t = list_names(x, (struct scope){.src = x->user}, t, &list);
        t += t->kind == T_COMMA;
    }
    for (uint32_t i = 0; i < list.names.n; i++) {
        const char *name = list.names.row[i].text;
        size_t n = strcspn(name, ".");
        if (has_replicas(x) && name[n] == '.' && name[n + 1] >= '1' && name[n + 1] <= '9')
            n += 1 + strcspn(name + n + 1, ".");
        list.names.row[i].text = arena_text(x->arena, name, n);
    }
    return list;
}

/* Two claiming threads of a node would share the protocol's `my.` variables. */
static void check_one_worker(struct expander *x, struct interner *seen, const struct line *program, const char *node)
{
    const struct token *start = source_start(x->user, program);
    const char *key = expander_text(x, "%s %s", node,
                                    tokens_text(x->arena, &x->user->tokens.row[program->first], start));
    if (interner_find(seen, key, strlen(key)) != UINT32_MAX)
        diag_add(x->diags, token_place(start),
                 "two threads of '%s' claim from this queue, but its protocol has one worker a node; use two nodes",
                 node);
    intern(x->arena, seen, key, strlen(key));
}

static void put_worker_threads(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    const char *queue = in.instance->name->text;
    struct interner seen = {0};
    inner_name(x, in.instance, start[2].text); /* checks the length */
    for (uint32_t i = 0; i < x->user->lines.n && expander_count_work(x); i = x->user->lines.row[i].end) {
        const struct line *program = &x->user->lines.row[i];
        if (claimed_queue(x, program, queue, NULL) == NULL)
            continue;
        struct name_list nodes = nodes_of(x, program);
        struct scope head = in;
        take_filters(x, &head, x->user, program);
        line_open(x, head, start);
        for (uint32_t k = 0; k < nodes.names.n && expander_ok(x); k++) {
            const char *node = nodes.names.row[k].text;
            check_one_worker(x, &seen, program, node);
            put_text(x, expander_text(x, "%s%s.%s-%s", k > 0 ? ", " : "", node, queue, start[2].text));
        }
        put_text(x, ":");
        line_close(x);
        copy_body(x, scope_below(in), line, &start[3]);
    }
}

bool put_queue_part(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    if (!in.instance->protocol->is_queue)
        return false;
    if (token_is(start, "row") && token_is(&start[1], "job"))
        put_job_rows(x, in, line, start);
    else if (token_is(start, "worker") && start[1].kind == T_DOT && start[2].kind == T_WORD && start[3].kind == T_COLON)
        put_worker_threads(x, in, line, start);
    else
        return false;
    return true;
}

/* --- steps ------------------------------------------------------------------------------------------ */

/* Puts the steps of `to ACTION:` as one block. inner.site is the user's step, and names the action. */
static void put_action(struct expander *x, struct scope in, struct scope inner)
{
    const struct protocol *p = inner.instance->protocol;
    put_block(x, in, inner.site, ":");
    put_line(x, scope_below(in), inner.site, ""); /* the action may have no steps */
    inner.depth = in.depth;
    for (uint32_t i = p->body; i < p->end; i = p->src->lines.row[i].end) {
        const struct line *line = &p->src->lines.row[i];
        const struct token *t = source_start(p->src, line);
        struct scope body = scope_below(inner);
        if (!is_action(t, inner.site->text) || !take_filters(x, &body, p->src, line))
            continue;
        line = changed_part(x, &body, line);
        copy_body(x, body, line, find_colon(source_start(body.src, line)));
    }
}

/* The time may be a param or a variable of the user, so it must not be sealed with the text around it. */
static void put_line_with_time(struct expander *x, struct scope in, const struct token *at, const char *before,
                               struct token time, const char *after)
{
    line_open(x, in, at);
    put_text(x, before);
    put_token(x, time);
    put_text(x, after);
    line_close(x);
}

/* Emits a loop that repeats the claim until it succeeds. The limit `within` (NULL: none) is checked between
 * attempts. */
static void put_attempts(struct expander *x, struct scope in, struct scope inner, const struct token *within)
{
    const struct binding *b = binding_find(inner, "retry");
    const struct token retry = b == NULL ? usual_retry : *b->value.first;
    const struct token *at = inner.site;
    if (within != NULL)
        put_line_with_time(x, in, at, "let _claim-until = monotonic + ", *within, "");
    put_block(x, in, at, "repeat:");
    in = scope_below(in);
    put_action(x, in, inner);
    put_line(x, in, at, "on ok: break");
    put_line(
        x, in, at,
        expander_text(x, "on refused, timeout, unreachable, conflict%s: go on", has_replicas(x) ? ", read-only" : ""));
    if (within != NULL) {
        put_line(x, in, at, "let _claim-left = _claim-until - monotonic");
        put_line_with_time(x, in, at, "if _claim-left <= ", retry, ":");
        put_line(x, scope_below(in), at, "if _claim-left > 0s: wait _claim-left");
        put_line(x, scope_below(in), at, "raise timeout");
    }
    put_line_with_time(x, in, at, "wait ", retry, "");
}

static bool in_transaction(const struct expander *x, const struct token *step)
{
    const struct line *lines = x->user->lines.row;
    for (const struct line *line = x->program; line < lines + x->program->end; line++)
        if (token_is(source_start(x->user, line), "transaction") && line->number <= step->line &&
            step->line <= lines[line->end - 1].number)
            return true;
    return false;
}

/* claim QUEUE [try | within D] [as NAME] */
static void put_claim(struct expander *x, struct scope in, struct scope inner)
{
    const struct token *within = NULL;
    bool once = false;
    for (const struct token *t = &inner.site[2]; t->kind != T_END && expander_ok(x); t++) {
        bool waits = !once && within == NULL;
        if (waits && token_is(t, "try"))
            once = true;
        else if (waits && token_is(t, "within") && (t[1].kind == T_DURATION || t[1].kind == T_WORD))
            within = ++t;
        else if (token_is(t, "as") && t[1].kind == T_WORD)
            bind_job_variable(x, &inner, ++t);
        else
            diag_add(x->diags, token_place(t),
                     "expected 'try' or 'within D', and 'as NAME'; %s claims one job at a time",
                     inner.instance->protocol->name);
    }
    if (once)
        put_action(x, in, inner);
    else if (in_transaction(x, inner.site))
        diag_add(x->diags, token_place(inner.site),
                 "a claim cannot wait inside a transaction; use 'try', and repeat the whole transaction");
    else
        put_attempts(x, in, inner, within);
}

static void put_step(struct expander *x, struct scope in, const struct instance *queue, const struct token *step)
{
    struct scope inner = queue->scope;
    const struct token *end = &step[2];
    inner.site = step;
    if (token_is(step, "claim")) {
        put_claim(x, in, inner);
        return;
    }
    if (token_is(step, "enqueue"))
        bind_job_name(x, &inner, end++);
    else if (!token_is(step, "reap"))
        bind_job_variable(x, &inner, &step[1]);
    if (expander_ok(x) && end->kind != T_END)
        diag_add(x->diags, token_place(end), "expected the end of the line");
    if (!token_is(step, "keep") && !protocol_has(queue->protocol, step->text))
        diag_add(x->diags, token_place(step), "protocol %s has no 'to %s:'", queue->protocol->name, step->text);
    put_action(x, in, inner);
}

static bool is_queue(const struct instance *of, const char *name)
{
    return token_is(&of->name[-1], "queue") && token_is(of->name, name);
}

/* The name of the step's queue, if a protocol makes that queue in some case. */
static const char *queue_of(const struct expander *x, const struct token *step)
{
    const char *name = NULL;
    if (x->instances == NULL || step->kind != T_WORD || step[1].kind != T_WORD)
        return NULL;
    if (word_among(step->text, "claim reap enqueue"))
        name = step[1].text;
    else if (word_among(step->text, "keep heartbeat check complete fail"))
        name = claimed_queue(x, x->program, NULL, step[1].text);
    for (const struct instance *of = x->instances; of != NULL && name != NULL; of = of->next)
        if (of->protocol != NULL && is_queue(of, name))
            return name;
    return NULL;
}

bool put_queue_step(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    const struct token *step = step_of_line(start);
    const char *name = queue_of(x, step);
    if (name == NULL || (step == start && in.depth == 0))
        return false;
    for (const struct line *below = line + 1; below < x->user->lines.row + line->end; below++)
        if (below->n > 0)
            diag_add(x->diags, token_place(source_start(x->user, below)), "'%s' takes no indented lines", step->text);
    in = put_head(x, in, start, step);
    for (const struct instance *of = x->instances; of != NULL && expander_ok(x); of = of->next) {
        struct scope filtered = in;
        if (!is_queue(of, name))
            continue;
        add_filters(x, &filtered, of->scope.filters);
        if (of->protocol == NULL)
            copy_statement(x, filtered, line, step);
        else
            put_step(x, filtered, of, step);
    }
    return true;
}
