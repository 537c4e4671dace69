/* SPDX-License-Identifier: MIT
 *
 * expand.c - the core of the macro expander: copies lines, and replaces bound names. expand.h defines the words.
 *
 * expand() runs the passes. The first unrolls the user's `for` lines, so that the next two see every program: one
 * writes out locks per key, and the last inserts the protocols. In each pass, copy_lines() walks the tree,
 * expand_statement() offers each line to the other files, and put_replaced() substitutes token by token.
 *
 * Nothing is parsed yet, so only its neighbours tell whether a word is a use of a name. With `ttl` bound to 30s, `ttl
 * ttl` becomes `ttl 30s`, and `row.ttl` stays: see is_label() and may_replace().
 */
#include "scenarios/src/language/expansion/expand.h"

#include <stdarg.h>
#include <stdio.h>

#include "scenarios/src/language/syntax/hints.h"

const struct token *source_start(const struct source *src, const struct line *line)
{
    static const struct token nothing = {.kind = T_END, .text = ""};
    return line->n == 0 ? &nothing : skip_filters(&src->tokens.row[line->first]);
}

const struct token *find_colon(const struct token *t)
{
    while (t->kind != T_COLON && t->kind != T_END)
        t++;
    return t;
}

const struct token *step_of_line(const struct token *start)
{
    const struct token *colon = find_colon(start);
    return colon->kind == T_COLON ? colon + 1 : start;
}

const char *expander_text(struct expander *x, const char *format, ...)
{
    char text[4 * NAME_BYTES_MAX];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    return arena_text(x->arena, text, strlen(text));
}

bool expander_count_work(struct expander *x)
{
    if (expander_ok(x) && (++x->work > EXPANDED_WORDS_MAX || x->out.lines.n > FILE_LINES_MAX))
        diag_add(x->diags, token_place(&x->place),
                 "with every 'for' and protocol written out, this file has more than %u lines or %u words; use fewer "
                 "names",
                 FILE_LINES_MAX, EXPANDED_WORDS_MAX);
    return expander_ok(x);
}

/* --- places ----------------------------------------------------------------------------------------- */

uint32_t origin_add(struct expander *x, const char *text)
{
    return 1 + intern(x->arena, &x->s->origins, text, strlen(text));
}

const char *scenario_origin(const struct scenario *s, uint32_t origin)
{
    return origin == 0 || origin > s->origins.text.n ? NULL : s->origins.text.row[origin - 1];
}

struct place scope_place(struct expander *x, struct scope in, const struct token *t)
{
    if (in.instance == NULL)
        return token_place(t);
    struct place at = token_place(x->s->checks_protocol || in.replaced != NULL ? t : in.site);
    at.origin = origin_add(x, expander_text(x, "%s%s:%u", in.replaced != NULL ? IN_PLACE_OF : "in ",
                                            in.instance->protocol->file,
                                            in.replaced != NULL ? in.replaced->number : t->line));
    return at;
}

uint32_t parameters_at(const struct scenario *s, uint32_t origin, const char **names, uint32_t room)
{
    const char *place = scenario_origin(s, origin);
    uint32_t n = 0;
    for (const struct protocol *p = unexpanded(s)->protocols; p != NULL && place != NULL; p = p->next)
        for (uint32_t i = 0; i < p->parameters.n && n < room && strstr(place, p->file) != NULL; i++)
            names[n++] = p->parameters.row[i].name;
    return n;
}

void explain_origins(const struct scenario *s, struct diags *d)
{
    for (uint32_t i = 0; i < d->n && !s->checks_protocol; i++)
        if (scenario_origin(s, d->row[i].origin) != NULL)
            diag_append(&d->row[i], scenario_origin(s, d->row[i].origin));
}

/* --- bindings --------------------------------------------------------------------------------------- */

void bind_tokens(struct expander *x, struct scope *in, const char *name, enum binding_kind kind, struct tokens value)
{
    struct binding *b = arena_alloc(x->arena, sizeof *b);
    if (b == NULL || value.n == 0)
        return;
    *b = (struct binding){name, kind, value, in->bindings};
    in->bindings = b;
}

void bind_word(struct expander *x, struct scope *in, const char *name, enum binding_kind kind, const char *word)
{
    struct token *t = arena_alloc(x->arena, sizeof *t);
    if (t == NULL)
        return;
    *t = (struct token){.kind = T_WORD, .text = word};
    bind_tokens(x, in, name, kind, (struct tokens){t, 1});
}

const struct binding *binding_find(struct scope in, const char *name)
{
    const struct binding *b = in.bindings;
    while (b != NULL && strcmp(b->name, name) != 0)
        b = b->outer;
    return b;
}

static const struct binding *binding_at(struct scope in, const struct token *t)
{
    return t->kind == T_WORD ? binding_find(in, t->text) : NULL;
}

/* --- writing a line --------------------------------------------------------------------------------- */

static struct token placed(struct token t, struct place at)
{
    t.line = at.line;
    t.column = at.column;
    t.length = (uint16_t)at.length;
    t.origin = at.origin;
    return t;
}

/* The compiler compares the names of variables by address. Sealed words are interned separately, so they never equal a
 * word of the user. */
static void add_token(struct expander *x, struct token t)
{
    struct interner *words = t.sealed ? &x->sealed_words : &x->out.words;
    uint32_t word = intern(x->arena, words, t.text, strlen(t.text));
    if (!expander_count_work(x))
        return;
    t.text = words->text.row[word];
    *LIST_ADD(x->arena, &x->out.tokens) = t;
}

/* An argument on the same line keeps its column, so that an error points at it. */
void put_token(struct expander *x, struct token t)
{
    struct place at = token_place(t.line == x->place.line ? &t : &x->place);
    at.origin = x->place.origin != 0 ? x->place.origin : t.origin;
    add_token(x, placed(t, at));
}

void put_word(struct expander *x, const char *word) { put_token(x, (struct token){.kind = T_WORD, .text = word}); }

void put_text(struct expander *x, const char *text)
{
    struct source src = {0};
    source_read(&src, x->arena, text, strlen(text), x->diags);
    for (uint32_t i = 0; i + 1 < src.tokens.n; i++) {
        src.tokens.row[i].sealed = true;
        add_token(x, placed(src.tokens.row[i], token_place(&x->place)));
    }
}

void line_open(struct expander *x, struct scope in, const struct token *at)
{
    x->place = placed((struct token){.kind = T_END, .text = ""}, scope_place(x, in, at));
    if (in.depth >= DEPTH_MAX)
        diag_add(x->diags, token_place(&x->place), "blocks nest at most %u deep, with those of protocols", DEPTH_MAX);
    *LIST_ADD(x->arena,
              &x->out.lines) = (struct line){.number = x->place.line,
                                             .first = x->out.tokens.n,
                                             .depth = (uint16_t)in.depth,
                                             .of_queue = in.instance != NULL && in.instance->protocol->is_queue,
                                             .of_server = in.instance != NULL && in.instance->protocol->is_server,
                                             .lacks = in.instance != NULL ? in.instance->lacks : 0};
    for (uint32_t i = 0; i < in.filters.n; i++)
        add_token(x, in.filters.first[i]);
}

void line_close(struct expander *x)
{
    if (!expander_ok(x))
        return;
    struct line *line = &x->out.lines.row[x->out.lines.n - 1];
    line->n = x->out.tokens.n - line->first;
    add_token(x, x->place);
}

void put_line(struct expander *x, struct scope in, const struct token *at, const char *text)
{
    line_open(x, in, at);
    put_text(x, text);
    line_close(x);
}

void put_empty_line(struct expander *x, struct scope in)
{
    *LIST_ADD(x->arena, &x->out.lines) = (struct line){.number = x->place.line, .depth = (uint16_t)in.depth};
}

void put_block(struct expander *x, struct scope in, const struct token *at, const char *head)
{
    put_line(x, in, at, head);
    if (expander_ok(x))
        x->out.lines.row[x->out.lines.n - 1].one_step = 1;
}

struct scope put_head(struct expander *x, struct scope in, const struct token *start, const struct token *step)
{
    if (step == start)
        return in;
    line_open(x, in, start);
    put_replaced(x, in, start, step);
    line_close(x);
    return scope_below(in);
}

/* --- replacing names -------------------------------------------------------------------------------- */

static bool is_value(const struct binding *b) { return b != NULL && b->kind <= BIND_TEXT; }

/* In `ttl ttl` and `ttl 10s`, the first word is an option or a column, although a parameter has its name. */
static bool is_label(struct scope in, const struct token *t)
{
    const struct binding *b = binding_at(in, t);
    if (b == NULL)
        return false;
    bool value_follows = (t[1].kind >= T_NUMBER && t[1].kind <= T_STRING) || is_value(binding_at(in, &t[1]));
    return token_is(&t[1], t->text) || (is_value(b) && value_follows);
}

/* Whether t stands where a name is used. A field behind a dot, the first word of a step and the name of an action do
 * not. The key of a row or store is replaced only by a BIND_NAME. */
static bool may_replace(const struct binding *b, const struct token *start, const struct token *t, uint32_t depth)
{
    if (t == start) /* only the head of a program begins with a name */
        return depth == 0 && (t[1].kind == T_COLON || t[1].kind == T_COMMA || t[1].kind == T_DOT);
    if (t[-1].kind == T_SLASH && t[-1].glued)
        return b->kind == BIND_NAME;
    if (b->kind == BIND_INNER && token_is(&t[-1], "reads") && server_option_at(start) != SERVER_OPTIONS)
        return false; /* `reads late`, beside a variable of that name */
    if (t == start + 1 && token_is(start, "row"))
        return b->kind == BIND_NAME;
    return t[-1].kind != T_DOT && t[-1].kind != T_COLON && !(t == start + 1 && token_is(start, "to"));
}

bool would_capture(const struct protocol *p, const char *name)
{
    const struct binding variable = {.name = name, .kind = BIND_INNER};
    for (uint32_t i = p->body; i < p->end; i++) {
        const struct token *start = source_start(p->src, &p->src->lines.row[i]);
        for (const struct token *t = start; t->kind != T_END; t++)
            if (token_is(t, name) && may_replace(&variable, start, t, 1))
                return true;
    }
    return false;
}

static void put_binding(struct expander *x, const struct binding *b, const struct token *t, bool as_text)
{
    for (uint32_t i = 0; i < b->value.n; i++) {
        struct token value = b->value.first[i];
        value.glued = t->glued && i + 1 == b->value.n;
        if (as_text)
            value.kind = T_STRING;
        else if (value.kind == T_NUMBER && t[-1].kind == T_SLASH && t[-1].glued)
            value.kind = T_WORD; /* as the lexer reads a key */
        put_token(x, value);
    }
}

/* Emits a form of several tokens: a lock's key, `[NAME]`, `count NAMES`, a protocol's `my.NAME`, or an inner name that
 * the user wrote. Returns the number of tokens consumed, or 0 if t begins no such form. */
static uint32_t put_phrase(struct expander *x, struct scope in, const struct token *start, const struct token *t)
{
    const struct binding *next = binding_at(in, &t[1]);
    uint32_t taken = x->pass == PASS_LOCKS ? put_lock_key(x, in, start, t) : 0;
    if (taken > 0)
        return taken;
    if (t > start && t->kind == T_OPEN && !opens_index(t) && next != NULL && next->kind == BIND_NAME &&
        t[2].kind == T_CLOSE) {
        put_binding(x, next, t, t[-1].kind != T_SLASH && !token_is(&t[-1], "ping") && !token_is(&t[-1], "send"));
        return 3;
    }
    if (token_is(t, "count") && next != NULL && next->kind == BIND_NAMES) {
        put_text(x, expander_text(x, "%u", next->value.n));
        return 2;
    }
    if (t->kind != T_WORD || t[1].kind != T_DOT || t[2].kind != T_WORD)
        return 0;
    if (in.instance != NULL && token_is(t, "my")) {
        put_text(x, "my.");
        put_word(x, inner_name(x, in.instance, t[2].text));
        return 3;
    }
    struct token name = t[2];
    name.text = expander_text(x, "%s.%s", t->text, t[2].text);
    if (in.instance != NULL || interner_find(&x->inner_names, name.text, strlen(name.text)) == UINT32_MAX)
        return 0;
    add_token(x, placed(name, token_place(t)));
    return 3;
}

static void move_to(struct expander *x, struct scope in, const struct token *t)
{
    if (in.instance == NULL || x->s->checks_protocol || in.replaced != NULL)
        x->place = placed(x->place, scope_place(x, in, t));
}

/* Whether this is one of the keywords that a declared name would hide, because they are not reserved. */
static bool is_keyword(struct scope in, const struct token *start, const struct token *t)
{
    if (t->kind != T_WORD || t == start)
        return false;
    if (word_among(t->text, "count some first all")) {
        const struct binding *table = binding_at(in, &t[1]);
        return table != NULL && !is_value(table);
    }
    return word_among(t->text, "next unique lease-clock") || (token_is(t, "forever") && token_is(&t[-1], "within")) ||
           (token_is(t, "random") && t[1].kind != T_END && t[2].kind == T_DOTS);
}

/* Copies a token that no binding replaces, and sets its flags for hygiene. */
static struct token marked(struct scope in, const struct token *start, const struct token *t)
{
    struct token copy = *t;
    copy.of_protocol = in.instance != NULL && in.replaced == NULL;
    copy.sealed = t->sealed || (copy.of_protocol && is_keyword(in, start, t));
    return copy;
}

void put_replaced(struct expander *x, struct scope in, const struct token *start, const struct token *end)
{
    bool label = false;
    for (const struct token *t = start; t < end && expander_ok(x);) {
        const struct binding *b = binding_at(in, t);
        move_to(x, in, t);
        label = !label && (t == start || !t[-1].glued) && is_label(in, t);
        uint32_t taken = put_phrase(x, in, start, t);
        if (taken == 0 && b != NULL && !label && may_replace(b, start, t, in.depth))
            put_binding(x, b, t, b->kind == BIND_CHOICE);
        else if (taken == 0)
            add_token(x, placed(marked(in, start, t), token_place(&x->place)));
        t += taken > 0 ? taken : 1;
    }
    move_to(x, in, end);
}

/* --- copying ---------------------------------------------------------------------------------------- */

struct scope scope_below(struct scope in)
{
    in.depth++;
    in.filters.n = 0;
    return in;
}

/* Evaluates the filter [NAME = CHOICE] or [NAME != CHOICE]; t is at NAME. An omitted parameter or option is `none`. */
static bool choice_holds(struct expander *x, struct scope in, const struct token *t)
{
    const struct parameter *p = parameter_find(in.instance->protocol, t->text);
    const struct binding *b = binding_at(in, t);
    bool asks_for_none = token_is(&t[2], "none") && t[3].kind == T_CLOSE;
    if (asks_for_none && p != NULL && p->optional)
        return (b == NULL) == (t[1].kind == T_EQ);
    if (asks_for_none && p == NULL && in.instance->protocol->is_server && server_option_at(t) != SERVER_OPTIONS)
        return has_server_option(in.instance, t->text) == (t[1].kind == T_NE);
    if (p == NULL || b == NULL || p->kind != BIND_CHOICE || t[2].kind != T_WORD || t[3].kind != T_CLOSE) {
        diag_add(x->diags, scope_place(x, in, t), "expected a parameter and one of its choices, as in [acks = late]");
        return false;
    }
    return choice_is_known(x, in, p, &t[2]) && token_is(&t[2], b->value.first->text) == (t[1].kind == T_EQ);
}

void add_filters(struct expander *x, struct scope *in, struct tokens more)
{
    uint32_t n = in->filters.n + more.n;
    struct token *all = more.n == 0 ? NULL : arena_alloc(x->arena, n * sizeof *all);
    if (all == NULL)
        return;
    for (uint32_t i = 0; i < n; i++)
        all[i] = i < in->filters.n ? in->filters.first[i] : more.first[i - in->filters.n];
    in->filters = (struct tokens){all, n};
    x->work += n;
}

bool take_filters(struct expander *x, struct scope *in, const struct source *src, const struct line *line)
{
    const struct token *t = &src->tokens.row[line->first], *start = skip_filters(t);
    struct scope owner = src != in->src ? (struct scope){0} : *in;
    LIST(struct token) all = {0};
    for (; t < start; t++) {
        bool chooses = t->kind == T_OPEN && t[1].kind == T_WORD && (t[2].kind == T_EQ || t[2].kind == T_NE);
        if (!chooses && owner.instance != NULL && owner.replaced == NULL && t->kind == T_WORD &&
            gate_find(&x->s->written->own_gates, t->text) < 0)
            diag_add(x->diags, scope_place(x, owner, t), "expected a safeguard, or a choice as in [acks = late]");
        else if (!chooses || owner.instance == NULL)
            *LIST_ADD(x->arena, &all) = placed(*t, scope_place(x, owner, t));
        else if (choice_holds(x, owner, t + 1))
            t += 4;
        else
            return false;
    }
    add_filters(x, in, (struct tokens){all.row, all.n});
    return true;
}

/* Rejects top-level lines that a `for` or a protocol must not generate. In particular, the written file and the
 * expanded file must have the same cases, params, safeguards and rules. */
static void check_header_word(struct expander *x, struct scope in, const struct token *t)
{
    if (in.instance != NULL && (token_is(t, "at") || token_is(t, "before") || token_is(t, "after")))
        diag_add(x->diags, scope_place(x, in, t), "faults and expectations belong in the scenario, not in a protocol");
    if (t->kind != T_WORD || (t[1].kind != T_WORD && t[1].kind != T_STRING && t[1].kind != T_NUMBER))
        return;
    if (in.instance != NULL && (names_protocol(t) || is_use_line(t)))
        diag_add(x->diags, scope_place(x, in, t), "a protocol cannot use itself or another protocol");
    else if (word_among(t->text, "fencepost scenario case gate safeguard rule param protocol use"))
        diag_add(x->diags, scope_place(x, in, t), "'%s' cannot stand in a 'for' or a protocol; move it out", t->text);
}

/* NOLINTBEGIN(misc-no-recursion): blocks nest at most DEPTH_MAX deep */
void copy_statement(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    line_open(x, in, start);
    put_replaced(x, in, start, &in.src->tokens.row[line->first + line->n]);
    put_shared_place(x, in, start);
    line_close(x);
    if (expander_ok(x)) {
        x->out.lines.row[x->out.lines.n - 1].implied = line->implied;
        x->out.lines.row[x->out.lines.n - 1].one_step = line->one_step;
    }
    in.verbatim |= in.instance == NULL && line->depth == 0 && names_protocol(start);
    copy_lines(x, scope_below(in), (uint32_t)(line - in.src->lines.row) + 1, line->end);
}

void expand_statement(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    if (line->depth == 0 && (is_protocol_line(start) || is_use_line(start)) && in.bindings == NULL)
        return;
    if (in.depth == 0 && (in.bindings != NULL || in.instance != NULL))
        check_header_word(x, in, start);
    if (line->depth == 0)
        x->program = line;
    if (x->pass == PASS_LOCKS) {
        if (in.verbatim || !put_kind_of_lock(x, in, line, start))
            copy_statement(x, in, line, start);
    } else if (!in.verbatim && is_for_over_names(in, line, start))
        unroll(x, in, line, start);
    else if (in.instance != NULL ? !put_warning(x, in, line, start) && !put_queue_part(x, in, line, start) &&
                                       !put_server_part(x, in, line, start)
                                 : !put_instance(x, line) && !put_queue_step(x, in, line, start))
        copy_statement(x, in, line, start);
}

void copy_lines(struct expander *x, struct scope in, uint32_t from, uint32_t to)
{
    for (uint32_t i = from; i < to && expander_count_work(x); i = in.src->lines.row[i].end) {
        const struct line *line = &in.src->lines.row[i];
        struct scope filtered = in;
        if (line->n > 0 && take_filters(x, &filtered, in.src, line))
            expand_statement(x, filtered, line, source_start(in.src, line));
        else if (in.depth > 0)
            put_empty_line(x, in);
    }
}
/* NOLINTEND(misc-no-recursion) */

void copy_body(struct expander *x, struct scope in, const struct line *line, const struct token *colon)
{
    uint32_t below = (uint32_t)(line - in.src->lines.row) + 1;
    ASSERT(colon->kind == T_COLON);
    if (token_is(&colon[1], "for"))
        diag_add(x->diags, scope_place(x, in, &colon[1]), "put 'for' on a line of its own");
    else if (colon[1].kind != T_END)
        expand_statement(x, in, line, colon + 1);
    else if (below == line->end)
        diag_add(x->diags, scope_place(x, in, &colon[1]), "expected steps, on this line or indented below it");
    else
        copy_lines(x, in, below, line->end);
}

/* --- the whole file --------------------------------------------------------------------------------- */

static void find_ends(struct source *src)
{
    struct line *lines = src->lines.row;
    for (uint32_t i = src->lines.n; i-- > 0;) {
        uint32_t end = i + 1;
        while (lines[i].n > 0 && end < src->lines.n && (lines[end].n == 0 || lines[end].depth > lines[i].depth))
            end = lines[end].end;
        lines[i].end = end;
    }
}

/* Runs one pass over x->user. The output becomes the scenario's source, and the input of the next pass. */
static void pass(struct expander *x, enum expander_pass which)
{
    const struct source *in = x->user;
    x->pass = which;
    x->out = (struct source){.text = in->text, .length = in->length};
    x->out.starts = in->starts;
    x->work = 0;
    copy_lines(x, (struct scope){.src = in}, 0, in->lines.n);
    find_ends(&x->out);
    x->s->src = x->out;
    x->user = &x->s->src;
}

bool source_expands(const struct source *src)
{
    for (uint32_t i = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        const struct token *t = source_start(src, line);
        if (token_is(t, "for") ? is_for_over_names((struct scope){.src = src}, line, t)
                               : line->depth == 0 && (is_protocol_line(t) || is_use_line(t) || names_protocol(t)))
            return true;
    }
    return has_kinds_of_lock(src);
}

void expand(struct scenario *s, struct diags *d)
{
    struct expander x = {.s = s, .arena = &s->arena, .diags = d, .user = &s->written->src};
    pass(&x, PASS_UNROLL);
    if (expander_ok(&x) && has_kinds_of_lock(x.user)) {
        find_lock_uses(&x);
        pass(&x, PASS_LOCKS);
    }
    find_instances(&x);
    if (x.instances != NULL)
        pass(&x, PASS_PROTOCOLS);
}
