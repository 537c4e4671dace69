/* SPDX-License-Identifier: MIT
 *
 * protocol_use.c - instantiates protocols. expand.h defines the words.
 *
 * For `lock leader redis-nx ttl 30s`, find_instances() binds `ttl` to 30s, the other parameters to their defaults, and
 * each name that the protocol declares to an inner name such as `leader.keys`. put_instance() then replaces the line by
 * the protocol's declarations, and by `lock leader custom` with the actions below it.
 *
 * A file is expanded once for all its cases, but an argument may have a filter, as in `[today] ttl 10s`. Such a line
 * gets an instance for each group of cases with equal arguments, and each on/off combination of the safeguards in those
 * filters. Generated filters let the compiler keep only the instance that applies.
 */
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/hints.h"

/* --- arguments -------------------------------------------------------------------------------------- */

bool choice_is_known(struct expander *x, struct scope in, const struct parameter *p, const struct token *t)
{
    for (uint32_t i = 0; i < p->choices.n; i++)
        if (token_is(t, p->choices.row[i]))
            return true;
    diag_unknown(x->diags, scope_place(x, in, t), "choice", t->text, p->choices.row, p->choices.n);
    return false;
}

/* Returns the token kind of an argument; for a `param`, that of its value. The param itself is not replaced, because
 * its value may depend on the case. */
static uint8_t literal_kind(struct expander *x, const struct token *value)
{
    for (uint32_t i = 0; value->kind == T_WORD && i < x->user->lines.n; i = x->user->lines.row[i].end) {
        const struct token *t = source_start(x->user, &x->user->lines.row[i]);
        if (!token_is(t, "param") || !token_is(&t[1], value->text) || t[2].kind != T_EQ)
            continue;
        intern(x->arena, &x->s->expanded_names, value->text, strlen(value->text));
        return t[3 + (t[3].kind == T_MINUS || t[3].kind == T_PLUS)].kind;
    }
    return value->kind;
}

static bool is_server_argument(const struct protocol *p, const struct token *t)
{
    return p->is_server && server_option_at(t) != SERVER_OPTIONS;
}

/* Binds the parameter to the value at t, which stands in the scope `in`. Returns the token behind the value. */
static const struct token *take_value(struct expander *x, struct instance *of, const struct parameter *p,
                                      struct scope in, const struct token *t)
{
    static const struct {
        uint8_t token;
        const char *what;
    } kinds[] = {{T_DURATION, "a duration"}, {T_NUMBER, "a number"}, {T_STRING, "a text"},
                 {T_WORD, "a name"},         {T_WORD, "names"},      {T_WORD, "a choice"}};
    const struct binding *other = t->kind == T_WORD && p->kind != BIND_CHOICE ? binding_find(in, t->text) : NULL;
    struct tokens value = other != NULL ? other->value : (struct tokens){t, 1};
    const bool may_be_param = p->kind <= BIND_TEXT;
    if ((may_be_param ? literal_kind(x, value.first) : value.first->kind) != kinds[p->kind].token) {
        diag_add(x->diags, scope_place(x, in, t), "expected %s, as in %s %s", kinds[p->kind].what, p->name,
                 parameter_example(p));
        return t;
    }
    if (p->kind == BIND_NAMES) {
        struct name_list list = {0};
        do /* a word before a literal is a mistyped parameter */
            t = list_names(x, in, t, &list);
        while (expander_ok(x) && t->kind == T_WORD && parameter_find(of->protocol, t->text) == NULL &&
               !is_server_argument(of->protocol, t) && (t[1].kind < T_NUMBER || t[1].kind > T_STRING));
        value = (struct tokens){list.names.row, list.names.n};
    } else if (p->kind != BIND_CHOICE || choice_is_known(x, in, p, t)) {
        t++;
    }
    bind_tokens(x, &of->scope, p->name, p->kind, value);
    return t;
}

/* If t asks for a feature that this lock lacks, reports which locks have it, and returns true. */
static bool complain_no_such_kind(struct expander *x, const struct protocol *p, const struct token *t)
{
    static const char *const kinds[][3] = {
        {"permits", "has one holder at a time, and no permits", "central, redis-zset, zookeeper or consul"},
        {"readers", "has no shared grants", "central, redisson, zookeeper, etcd or advisory"},
        {"reentrant", "is not re-entrant", "central, redisson, zookeeper or advisory"}};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds && !p->is_queue && !p->is_server; i++)
        if (token_is(t, kinds[i][0])) {
            diag_add(x->diags, token_place(t), "%s %s; use %s", p->name, kinds[i][1], kinds[i][2]);
            return true;
        }
    return false;
}

/* A protocol with the word `counted` is always re-entrant, so it accepts the argument `reentrant`. */
static bool is_reentrant(const struct protocol *p)
{
    for (uint32_t i = p->body; i < p->end; i++)
        for (const struct token *t = source_start(p->src, &p->src->lines.row[i]); t->kind != T_END; t++)
            if (token_is(t, "counted"))
                return true;
    return false;
}

static void complain_no_parameter(struct expander *x, const struct protocol *p, const struct token *t)
{
    LIST(const char *) words = {0};
    for (uint32_t i = 0; i < p->parameters.n; i++)
        *LIST_ADD(x->arena, &words) = p->parameters.row[i].name;
    for (uint32_t i = 0; p->is_server && i < SERVER_OPTIONS; i++)
        *LIST_ADD(x->arena, &words) = server_option_words[i];
    const struct parameter *place = p->parameters.n > 0 && p->parameters.row[0].kind == BIND_NAME ? p->parameters.row
                                                                                                  : NULL;
    if (token_is(t, "replicas") && place != NULL)
        diag_add(x->diags, token_place(t),
                 "replicas belong to a server; write '%s db' here, and add the line 'server db replicas 2'",
                 place->name);
    else if (token_is(t, "replicas"))
        diag_add(x->diags, token_place(t), "%s has no server to replicate; remove 'replicas', or use %s", p->name,
                 p->is_queue ? "skip-locked" : "redis-nx");
    else if (!complain_no_such_kind(x, p, t))
        diag_unknown(x->diags, token_place(t), expander_text(x, "parameter of %s", p->name), t->text, words.row,
                     words.n);
}

static void take_arguments(struct expander *x, struct instance *of, const struct token *t)
{
    while (t->kind != T_END && expander_ok(x)) {
        const struct parameter *p = parameter_find(of->protocol, t->text);
        if (p == NULL && is_server_argument(of->protocol, t))
            t = take_server_argument(x, of, t);
        else if (p == NULL && token_is(t, "reentrant") && is_reentrant(of->protocol))
            t++;
        else if (p == NULL)
            complain_no_parameter(x, of->protocol, t);
        else if (binding_find(of->scope, p->name) != NULL)
            diag_add(x->diags, token_place(t), "'%s' appears twice; remove one", p->name);
        else
            t = take_value(x, of, p, (struct scope){.src = x->user}, t + 1);
    }
}

static void mark_limit(struct expander *x, struct instance *of, const struct parameter *p)
{
    struct token *t = arena_alloc(x->arena, sizeof *t);
    if (t == NULL)
        return;
    *t = *p->fallback;
    t->is_limit = true;
    bind_tokens(x, &of->scope, p->name, p->kind, (struct tokens){t, 1});
}

static void take_default(struct expander *x, struct instance *of, const struct parameter *p)
{
    if (p->optional || binding_find(of->scope, p->name) != NULL)
        return;
    if (p->fallback == NULL)
        diag_add(x->diags, token_place(of->scope.site), "%s needs '%s', as in %s %s", of->protocol->name, p->name,
                 p->name, parameter_example(p));
    else if (take_value(x, of, p, of->scope, p->fallback)->kind != T_END)
        diag_add(x->diags, scope_place(x, of->scope, p->fallback), "a default is one value, or a parameter above");
    else if (p->is_limit)
        mark_limit(x, of, p);
}

/* --- inner names ------------------------------------------------------------------------------------ */

const char *inner_name(struct expander *x, const struct instance *of, const char *name)
{
    const char *text = expander_text(x, "%s.%s", of->name->text, name);
    if (strlen(text) > NAME_BYTES_MAX)
        diag_add(x->diags, token_place(of->name), "the name '%s' is longer than %u bytes", text, NAME_BYTES_MAX);
    return text;
}

static bool has_key(struct scope in) { return in.instance != NULL && strchr(in.instance->name->text, '/') != NULL; }

static bool names_data(const struct protocol *p, const char *variable)
{
    for (uint32_t i = p->body; i < p->end; i++) {
        const struct token *t = source_start(p->src, &p->src->lines.row[i]);
        if ((token_is(t, "table") || token_is(t, "store")) && token_is(&t[1], variable))
            return true;
    }
    return false;
}

const char *table_of_key(struct expander *x, struct scope in, const char *variable, const char *name)
{
    if (!has_key(in) || !names_data(in.instance->protocol, variable))
        return name;
    name = inner_name(x, in.instance, name);
    intern(x->arena, &x->inner_names, name, strlen(name));
    return name;
}

void put_shared_place(struct expander *x, struct scope in, const struct token *start)
{
    if (!has_key(in) || in.depth > 0 || !word_among(start->text, "table store") || start[1].kind != T_WORD)
        return;
    for (const struct token *t = start; t->kind != T_END; t++)
        if (token_is(t, "at"))
            return;
    const struct binding *b = binding_find(in, start[1].text);
    const char *lock = in.instance->name->text;
    if (b == NULL || strncmp(b->value.first->text, lock, strlen(lock)) != 0)
        return;
    const char *name = b->value.first->text + strlen(lock) + 1;
    put_word(x, "at");
    put_word(x, b->kind == BIND_NAME ? name : expander_text(x, "%.*s-%s", (int)strcspn(lock, "/"), lock, name));
}

static void bind_inner(struct expander *x, struct instance *of, const struct token *t, bool is_variable)
{
    if (t->kind != T_WORD || t[1].kind == T_DOT || word_reserved(t->text))
        return;
    if (is_variable && parameter_find(of->protocol, t->text) != NULL)
        diag_add(x->diags, scope_place(x, of->scope, t), "'%s' is a parameter; give the variable another name",
                 t->text);
    if (binding_find(of->scope, t->text) != NULL)
        return;
    const char *name = inner_name(x, of, t->text);
    bind_word(x, &of->scope, t->text, BIND_INNER, name);
    if (!is_variable)
        intern(x->arena, &x->inner_names, name, strlen(name));
}

/* Gives inner names to the variables that this line sets. In a user's replacement (of_user), a new variable keeps its
 * name if the binding would also rename a column or keyword of the protocol. */
static void bind_variables(struct expander *x, struct instance *of, const struct token *t, bool of_user)
{
    for (; t->kind != T_END; t++)
        if ((token_is(t, "let") || token_is(t, "as")) &&
            !(of_user && binding_find(of->scope, t[1].text) == NULL && would_capture(of->protocol, t[1].text)))
            bind_inner(x, of, &t[1], true);
}

/* Names and variables get the name of the lock or queue in front. The table of jobs gets the name of the queue. */
static void bind_inner_names(struct expander *x, struct instance *of)
{
    const struct protocol *p = of->protocol;
    const char *table = NULL, *jobs = NULL;
    for (uint32_t i = p->body; i < p->end && expander_count_work(x); i++) {
        const struct token *t = source_start(p->src, &p->src->lines.row[i]);
        if (token_is(t, "as") && (token_is(&t[1], "queue") || token_is(&t[1], "lock")) && t[2].kind != T_END) {
            jobs = token_is(&t[1], "queue") ? table : jobs;
            continue;
        }
        table = token_is(t, "table") ? t[1].text : table;
        if (t->kind == T_WORD && p->src->lines.row[i].depth == 1 && !(p->is_server && is_nameless_server(t)) &&
            word_among(t->text, "table store node lock queue server group"))
            bind_inner(x, of, &t[1], false);
        bind_variables(x, of, t, false);
    }
    for (uint32_t i = 0; i < of->changes.n; i++)
        for (const struct line *line = of->changes.row[i]; line < x->user->lines.row + of->changes.row[i]->end; line++)
            bind_variables(x, of, source_start(x->user, line), true);
    if (!p->is_queue || !expander_ok(x))
        return;
    if (jobs == NULL)
        diag_add(x->diags, scope_place(x, of->scope, source_start(p->src, &p->src->lines.row[p->line])),
                 "a protocol for a queue needs a table with 'as queue'");
    else
        bind_word(x, &of->scope, jobs, BIND_INNER, of->name->text);
}

/* --- what it lacks ---------------------------------------------------------------------------------- */

static uint32_t lacked_gates(struct expander *x, struct scope in, const struct token *t)
{
    static const struct own_gates none;
    const char *words[GATES_MAX];
    uint32_t gates = 0, n = gates_list(&none, gates_all(&none), words);
    if (in.instance->protocol->is_server && !(token_is(t, "durable-grant") && t[1].kind == T_END))
        diag_add(x->diags, scope_place(x, in, t),
                 "a server can lack only 'durable-grant'; mark lines with [fence-first] instead");
    else if (in.filters.n > 0 || t->kind == T_END)
        diag_add(x->diags, scope_place(x, in, t),
                 "expected safeguards, as in 'lacks safe-clock' or '[acks = late] lacks complete-token'");
    for (; t->kind != T_END; t++) {
        int32_t gate = t->kind == T_WORD ? gate_find(&none, t->text) : -1;
        const bool is_queue = in.instance->protocol->is_queue;
        if (gate < 0 || !gate_exists(&none, (uint32_t)gate))
            diag_unknown(x->diags, scope_place(x, in, t), "safeguard", t->text, words, n);
        else if (GATES_OF_USER >> gate & 1)
            diag_add(x->diags, scope_place(x, in, t),
                     "only the user's code supplies '%s', and it is off until a case says 'with'; remove it here",
                     t->text);
        else if ((is_queue ? GATES_OF_LOCKS : GATES_OF_QUEUES) >> gate & 1)
            diag_add(x->diags, scope_place(x, in, t),
                     "'%s' is a safeguard of %ss, and this protocol is a %s; remove it", t->text,
                     is_queue ? "lock" : "queue", is_queue ? "queue" : "lock");
        else
            gates |= UINT32_C(1) << gate;
    }
    return gates;
}

static void take_lacks(struct expander *x, struct instance *of)
{
    const struct protocol *p = of->protocol;
    for (uint32_t i = p->body; i < p->end && expander_ok(x); i = p->src->lines.row[i].end) {
        const struct line *line = &p->src->lines.row[i];
        struct scope in = of->scope;
        in.filters.n = 0;
        if (is_lacks_line(source_start(p->src, line)) && take_filters(x, &in, p->src, line))
            of->lacks |= lacked_gates(x, in, source_start(p->src, line) + 1);
    }
}

/* --- instances -------------------------------------------------------------------------------------- */

/* One case, with the safeguards in the bit set `removed` switched off. */
struct setup {
    uint32_t case_index, removed;
};

static bool keeps(const struct expander *x, struct setup setup, const struct line *line)
{
    return line->n > 0 && !token_is(line_start(x->s, line), "job") &&
           line_kept(x->s, line, setup.case_index, (struct gates_off){.any = setup.removed, .all = setup.removed});
}

static void add_instance(struct expander *x, struct instance from, struct setup setup)
{
    const struct protocol *p = from.protocol;
    struct instance *of = arena_alloc(x->arena, sizeof *of);
    if (of == NULL)
        return;
    *of = from;
    of->next = x->instances;
    x->instances = of;
    if (p == NULL)
        return;
    of->scope = (struct scope){.src = p->src, .instance = of, .site = &of->name[1], .filters = from.scope.filters};
    take_arguments(x, of, &of->name[2]);
    for (const struct line *below = of->line + 1; below < x->user->lines.row + of->line->end; below++) {
        bool changes = is_change(source_start(x->user, below));
        if (keeps(x, setup, below) && changes)
            add_change(x, of, below);
        else if (keeps(x, setup, below))
            take_arguments(x, of, source_start(x->user, below));
        if (changes)
            below = x->user->lines.row + below->end - 1;
    }
    for (uint32_t i = 0; i < p->parameters.n && expander_ok(x); i++)
        take_default(x, of, &p->parameters.row[i]);
    if (p->is_server)
        check_server_arguments(x, of);
    bind_corrected(x, of);
    bind_inner_names(x, of);
    take_lacks(x, of);
}

static bool same_arguments(const struct expander *x, const struct line *head, struct setup a, uint32_t other_case)
{
    for (const struct line *line = head; line < x->user->lines.row + head->end; line++)
        if (keeps(x, a, line) != keeps(x, (struct setup){other_case, a.removed}, line))
            return false;
    return true;
}

static void add_filter_token(struct expander *x, struct instance *of, enum token_kind kind, const char *text)
{
    struct token t = {.kind = (uint8_t)kind, .line = of->line->number, .column = 1, .text = text};
    add_filters(x, &of->scope, (struct tokens){&t, 1});
}

/* Adds an instance with the filters `[CASES] [GATE] [-GATE]...` that select this setup. Cases with the same arguments
 * share the instance of the first of them. */
static void add_for_setup(struct expander *x, struct instance of, struct setup setup, uint32_t gates)
{
    const struct scenario *written = x->s->written;
    add_filter_token(x, &of, T_OPEN, "[");
    for (uint32_t i = 0; i < written->cases.n; i++) {
        if (!same_arguments(x, of.line, setup, i))
            continue;
        if (i < setup.case_index)
            return;
        add_filter_token(x, &of, T_WORD, written->cases.row[i].name);
    }
    add_filter_token(x, &of, T_CLOSE, "]");
    for (uint32_t gate = 0; gate < GATES_MAX; gate++) {
        if (!(gates >> gate & 1))
            continue;
        add_filter_token(x, &of, T_OPEN, "[");
        if (setup.removed >> gate & 1)
            add_filter_token(x, &of, T_MINUS, "-");
        add_filter_token(x, &of, T_WORD, scenario_gate_name(written, gate));
        add_filter_token(x, &of, T_CLOSE, "]");
    }
    add_instance(x, of, setup);
}

/* The arguments depend on the case, and on safeguards that the command line can still switch. */
static void add_for_all_setups(struct expander *x, struct instance of)
{
    uint32_t gates = scenario_gates_marked(x->s, of.line->number), removed = 0, n = 0;
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        n += gates >> gate & 1;
    if (n > ARGUMENT_GATES_MAX)
        diag_add(x->diags, token_place(of.name), "at most %u safeguards can choose parameters", ARGUMENT_GATES_MAX);
    do {
        for (uint32_t i = 0; i < x->s->written->cases.n && expander_count_work(x); i++)
            if (keeps(x, (struct setup){i, removed}, of.line))
                add_for_setup(x, of, (struct setup){i, removed}, gates);
        removed = (removed - gates) & gates; /* the next subset */
    } while (removed != 0 && expander_ok(x));
}

static bool has_filtered_argument(struct expander *x, const struct instance *of)
{
    bool any = false;
    for (const struct line *line = of->line + 1; line < x->user->lines.row + of->line->end; line++) {
        const struct token *t = source_start(x->user, line);
        if (token_is(t, "job") && !of->protocol->is_queue)
            diag_add(x->diags, token_place(t), "indent a job below its queue");
        any |= line->n > 0 && t != line_token(x->s, line, 0) && !token_is(t, "job");
    }
    return any;
}

void find_instances(struct expander *x)
{
    for (uint32_t i = 0; i < x->user->lines.n && expander_ok(x); i = x->user->lines.row[i].end) {
        const struct token *t = source_start(x->user, &x->user->lines.row[i]);
        if (!names_protocol(t) && !(token_is(t, "queue") && t[1].kind == T_WORD))
            continue;
        struct instance of = {.line = &x->user->lines.row[i], .name = &t[1]};
        of.protocol = names_protocol(t) ? protocol_find(x->s, t, x->diags) : NULL;
        take_filters(x, &of.scope, x->user, of.line);
        if (of.protocol != NULL && has_filtered_argument(x, &of))
            add_for_all_setups(x, of);
        else
            add_instance(x, of, (struct setup){0, 0});
    }
}

/* --- what it declares ------------------------------------------------------------------------------- */

static void copy_parts(struct expander *x, struct scope in, bool actions)
{
    const struct protocol *p = in.instance->protocol;
    const struct line *lines = p->src->lines.row;
    for (uint32_t i = p->body; i < p->end; i = lines[i].end)
        if (token_is(source_start(p->src, &lines[i]), "to") == actions &&
            !is_lacks_line(source_start(p->src, &lines[i])) &&
            !(p->is_server && is_nameless_server(source_start(p->src, &lines[i]))))
            copy_part(x, in, &lines[i]);
}

static bool put_option(struct expander *x, const struct instance *of, const char *option, const char *parameter)
{
    const struct binding *b = binding_find(of->scope, parameter);
    if (b == NULL || b->kind != BIND_DURATION)
        return false;
    put_word(x, option);
    put_token(x, *b->value.first);
    return true;
}

static void put_lock(struct expander *x, const struct instance *of)
{
    line_open(x, (struct scope){.filters = of->scope.filters}, of->scope.site);
    put_word(x, "lock");
    put_token(x, *of->name);
    put_word(x, "custom");
    put_option(x, of, "retry", "retry");
    put_option(x, of, "renew", "renew");
    const struct binding *readers = binding_find(of->scope, "readers");
    if (readers != NULL && token_is(readers->value.first, "on"))
        put_text(x, "readers on");
    const struct binding *unanswered = binding_find(of->scope, "unanswered");
    if (unanswered != NULL && token_is(unanswered->value.first, "fail"))
        put_text(x, "unanswered fail");
    if (!put_option(x, of, "ttl", "ttl"))
        put_option(x, of, "ttl", "lease");
    line_close(x);
    if (expander_ok(x))
        x->out.lines.row[x->out.lines.n - 1].lacks = of->lacks;
    copy_parts(x, scope_below(of->scope), true);
}

bool put_instance(struct expander *x, const struct line *line)
{
    bool any = false;
    for (const struct instance *of = x->instances; of != NULL; of = of->next) {
        if (of->line != line || of->protocol == NULL)
            continue;
        put_given_values(x, of);
        copy_parts(x, of->scope, false);
        if (of->protocol->is_server)
            put_server(x, of);
        else if (!of->protocol->is_queue)
            put_lock(x, of);
        any = true;
    }
    return any;
}
