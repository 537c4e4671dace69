/* SPDX-License-Identifier: MIT
 *
 * lock_kinds.c - the pass that writes out locks per key, and chooses the protocol for permits and shared grants.
 *
 *     lock account central ttl 10s          lock account/alice central ttl 10s at account
 *                                           lock account/bob central ttl 10s at account
 *     acquire account/[id]           -->    let _key = id
 *                                           if _key = "alice": acquire account/alice
 *                                           if _key = "bob": acquire account/bob
 *
 * So each key is a lock of its own for the model, the rules and the searches, and all keys share their server.
 */
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/hints.h"

static bool is_lock_line(const struct line *line, const struct token *t)
{
    return line->depth == 0 && token_is(t, "lock") && t[1].kind == T_WORD && t[2].kind == T_WORD &&
           find_colon(t)->kind == T_END;
}

/* The word among the options of a lock, on its line or below it; NULL: it is not there. */
static const struct token *find_option(const struct source *src, const struct line *lock, const char *word)
{
    for (const struct line *line = lock; line < src->lines.row + lock->end; line++) {
        const struct token *t = source_start(src, line);
        if (find_colon(t)->kind == T_COLON)
            break;
        for (t += line == lock ? 3 : 0; t->kind != T_END; t++) {
            if (token_is(t - 1, "at"))
                continue;
            if (token_is(t, word) && (t[1].kind != T_END || token_is(t, "keys")))
                return t;
            if (token_is(t, "keys")) /* the rest of the line is keys */
                break;
        }
    }
    return NULL;
}

/* Whether a step names a lock at t. The first word of a step is never one. */
static bool names_lock(const struct token *step, const struct token *t)
{
    return t > step && t->kind == T_WORD && t[-1].kind == T_WORD &&
           (t == step + 1 ? word_among(step->text, "acquire release keep check force-release")
                          : token_is(t - 1, "for"));
}

static bool has_key(const struct token *t) { return t->glued && t[1].kind == T_SLASH; }

/* The `shared` of an `acquire`; NULL: the step has none. */
static const struct token *shared_word(const struct token *step)
{
    for (const struct token *t = step + 1; token_is(step, "acquire") && t->kind != T_END; t++)
        if (t > step + 1 && token_is(t, "shared") && !word_among(t[-1].text, "as within / [ . ( , + - * %"))
            return t;
    return NULL;
}

static bool is_built_in_server(const struct token *lock)
{
    return token_is(&lock[2], "central") || token_is(&lock[2], "redis");
}

bool has_kinds_of_lock(const struct source *src)
{
    for (uint32_t i = 0; i < src->lines.n; i++) {
        const struct line *line = &src->lines.row[i];
        const struct token *t = source_start(src, line), *step = step_of_line(t);
        if (is_lock_line(line, t) ? is_built_in_server(t) && find_option(src, line, "permits") != NULL
                                  : token_is(step, "acquire") && step[1].kind == T_WORD &&
                                        (has_key(step + 1) || shared_word(step) != NULL))
            return true;
    }
    return false;
}

/* --- how the programs use each lock ----------------------------------------------------------------- */

static struct lock_use *use_of(const struct expander *x, const struct token *name)
{
    struct lock_use *use = x->lock_uses;
    while (use != NULL && !token_is(name, use->name))
        use = use->next;
    return use;
}

static void note_step(struct expander *x, const struct line *program, const struct token *step)
{
    struct lock_use *use = token_is(step, "acquire") ? use_of(x, &step[1]) : NULL;
    if (use == NULL)
        return;
    if (use->shared == NULL)
        use->shared = shared_word(step);
    if (!has_key(step + 1))
        return;
    use->keyed = step + 1;
    foresee_lock_keys(x, program, step + 3, &use->keys);
}

static void note_lock(struct expander *x, const struct token *t)
{
    struct lock_use *use = use_of(x, &t[1]) == NULL ? arena_alloc(x->arena, sizeof *use) : NULL;
    if (use == NULL)
        return;
    *use = (struct lock_use){.name = t[1].text, .next = x->lock_uses};
    x->lock_uses = use;
}

/* Whether the line has `key` as a name of the user: a variable, param, node or column. */
static bool has_own_key(const struct token *start)
{
    for (const struct token *t = start; t->kind != T_END && !token_is(t, "effect"); t++)
        if (token_is(t, "key") && (t == start || (t[-1].kind != T_OPEN && t[-1].kind != T_SLASH)))
            return true;
    return false;
}

void find_lock_uses(struct expander *x)
{
    const struct line *lines = x->user->lines.row, *end = lines + x->user->lines.n, *program = lines;
    for (const struct line *line = lines; line < end; line++)
        if (is_lock_line(line, source_start(x->user, line)))
            note_lock(x, source_start(x->user, line));
    for (const struct line *line = lines; line < end && expander_count_work(x); line++) {
        program = line->depth == 0 && line->n > 0 ? line : program;
        note_step(x, program, step_of_line(source_start(x->user, line)));
        x->has_own_key |= has_own_key(source_start(x->user, line));
    }
    for (const struct line *line = lines; line < end && expander_count_work(x); line++) {
        const struct token *t = source_start(x->user, line);
        struct lock_use *use = is_lock_line(line, t) ? use_of(x, &t[1]) : NULL;
        if (use == NULL || use->keyed == NULL)
            continue;
        if (find_option(x->user, line, "keys") != NULL)
            take_listed_keys(x, find_option(x->user, line, "keys"), &use->keys);
        if (use->keys.keys.n == 0 && expander_ok(x))
            diag_add(x->diags, token_place(use->keyed + 2),
                     "this key is none, or the file does not show its values; end the line of lock '%.40s' with "
                     "them, as in 'keys alice bob'",
                     use->name);
    }
}

/* --- names ------------------------------------------------------------------------------------------ */

static void put_keyed_name(struct expander *x, const struct token *lock, const char *key)
{
    struct token name = *lock;
    name.text = expander_text(x, "%s/%s", lock->text, key);
    if (strlen(name.text) > NAME_BYTES_MAX)
        diag_add(x->diags, token_place(lock), "the name '%s' is longer than %u bytes", name.text, NAME_BYTES_MAX);
    put_token(x, name);
}

static const struct token *bracket_end(const struct token *t)
{
    for (uint32_t open = 0; t->kind != T_END; t++) {
        open += t->kind == T_OPEN;
        if (t->kind == T_CLOSE && --open == 0)
            break;
    }
    return t;
}

static bool is_bracketed_key(const struct token *t)
{
    return t->kind == T_OPEN && token_is(&t[1], "key") && t[2].kind == T_CLOSE && !opens_index(t);
}

/* Below the line of a lock, `[key]` is always its key. In a step on it, only if the word has no other meaning. */
static bool means_lock_key(const struct expander *x, struct scope in, const struct token *t)
{
    return in.lock_key != NULL && is_bracketed_key(t) && (in.verbatim || !x->has_own_key);
}

uint32_t put_lock_key(struct expander *x, struct scope in, const struct token *start, const struct token *t)
{
    if (t > start && means_lock_key(x, in, t)) {
        x->key_is_used = true;
        put_token(x, (struct token){.kind = t[-1].kind == T_SLASH ? T_WORD : T_STRING, .text = in.lock_key});
        return 3;
    }
    const struct lock_use *use = x->pass == PASS_LOCKS && t->kind == T_WORD ? use_of(x, t) : NULL;
    if (use == NULL || use->keyed == NULL || !has_key(t) || (t > start && t[-1].kind == T_DOT))
        return 0;
    if (t[2].kind == T_WORD) {
        put_keyed_name(x, t, t[2].text);
        return 3;
    }
    if (t != in.keyed_lock) {
        diag_add(x->diags, token_place(&t[2]), "only a step can work out a key; name one here, as in %.40s/%.40s",
                 use->name, use->keys.keys.row[0]);
        return 2;
    }
    put_keyed_name(x, t, in.lock_key);
    return (uint32_t)(bracket_end(&t[2]) + 1 - t);
}

/* --- `lock` lines ----------------------------------------------------------------------------------- */

/* Returns the library protocol that replaces a built-in lock with permits or shared grants, because the built-in
 * servers allow only one holder. NULL: the lock keeps its kind. */
static const char *replacement_protocol(struct expander *x, const struct line *line, const struct token *t)
{
    const struct token *permits = find_option(x->user, line, "permits"), *shared = use_of(x, &t[1])->shared;
    if (permits != NULL && shared != NULL)
        diag_add(x->diags, token_place(shared),
                 "'%.40s' is a semaphore, and its permits are all alike; remove 'shared'", t[1].text);
    else if (token_is(&t[2], "quorum") && (shared != NULL || use_of(x, &t[1])->keyed != NULL))
        diag_add(x->diags, token_place(&t[2]),
                 "a quorum elects one leader, and has no keys and no shared grants; use central, etcd or zookeeper");
    else if (token_is(&t[2], "redis") && shared != NULL)
        diag_add(x->diags, token_place(shared), "a plain Redis lock has no shared grants; use 'lock %.40s redisson'",
                 t[1].text);
    if (!is_built_in_server(t) || (permits == NULL && shared == NULL))
        return NULL;
    return token_is(&t[2], "redis") ? "redis-zset" : "lock-server";
}

static void put_lock_line(struct expander *x, struct scope in, const struct line *line, const struct token *t)
{
    const struct lock_use *use = use_of(x, &t[1]);
    const struct token *keys = in.lock_key == NULL ? NULL : find_option(x->user, line, "keys");
    const struct token *end = &x->user->tokens.row[line->first + line->n];
    const char *protocol = replacement_protocol(x, line, t);
    line_open(x, in, t);
    put_token(x, *t);
    if (in.lock_key != NULL)
        put_keyed_name(x, &t[1], in.lock_key);
    else
        put_token(x, t[1]);
    struct token kind = t[2];
    kind.text = protocol != NULL ? protocol : kind.text;
    put_token(x, kind);
    if (is_built_in_server(t) && (protocol != NULL || in.lock_key != NULL) && !find_option(x->user, line, "at")) {
        put_word(x, protocol != NULL ? "host" : "at");
        put_token(x, t[1]);
    }
    if (use->shared != NULL && find_option(x->user, line, "readers") == NULL)
        put_text(x, "readers on");
    for (const struct token *option = t + 3; option < end && option != keys; option++)
        if (protocol != NULL && token_is(option, "at"))
            put_word(x, "host");
        else
            put_token(x, *option);
    line_close(x);
    in = scope_below(in);
    for (uint32_t i = (uint32_t)(line - x->user->lines.row) + 1; i < line->end; i = x->user->lines.row[i].end)
        if (keys == NULL || keys != source_start(x->user, &x->user->lines.row[i]))
            copy_lines(x, in, i, x->user->lines.row[i].end);
}

/* Warns of a variable `key` in a lock's steps, where `[key]` means the lock's key. `let key = [key]` is harmless. */
static void warn_of_hidden_variable(struct expander *x, const struct line *lock)
{
    for (const struct line *line = lock + 1; line < x->user->lines.row + lock->end; line++)
        for (const struct token *t = source_start(x->user, line); t->kind != T_END; t++)
            if ((token_is(t, "let") || token_is(t, "as")) && token_is(&t[1], "key") &&
                !(t[2].kind == T_EQ && is_bracketed_key(&t[3])))
                diag_warn(&x->s->warnings, DIAG_WARNING, token_place(&t[1]),
                          "in the steps of this lock, [key] is the key of the lock, and not this variable; give the "
                          "variable another name");
}

static void put_lock_lines(struct expander *x, struct scope in, const struct line *line, const struct token *t)
{
    const struct lock_use *use = use_of(x, &t[1]);
    x->key_is_used = false;
    in.verbatim = true;
    if (use->keyed == NULL)
        put_lock_line(x, in, line, t);
    for (uint32_t i = 0; i < use->keys.keys.n && expander_ok(x); i++) {
        in.lock_key = use->keys.keys.row[i];
        put_lock_line(x, in, line, t);
    }
    if (x->key_is_used)
        warn_of_hidden_variable(x, line);
    if (use->keyed != NULL && token_is(&t[2], "custom") && !x->key_is_used && expander_ok(x))
        diag_add(x->diags, token_place(&t[1]),
                 "programs use '%.40s' with keys, but its steps do not; name its rows by the key, as in locks/[key]",
                 use->name);
}

/* --- steps ------------------------------------------------------------------------------------------ */

/* Emits a test for this key. A key of up to 18 digits fits into 64 bits, and also matches as a number. */
static void put_key_is(struct expander *x, const char *key)
{
    put_text(x, expander_text(x, KEY_VARIABLE " = \"%s\"", key));
    if (key[strspn(key, "0123456789")] == '\0' && strlen(key) < 19)
        put_text(x, expander_text(x, "or " KEY_VARIABLE " = %s", key));
}

static void put_unknown_key(struct expander *x, struct scope in, const struct token *at, const struct key_list *list)
{
    line_open(x, in, at);
    put_text(x, "if not (");
    for (uint32_t i = 0; i < list->keys.n; i++) {
        put_text(x, i > 0 ? "or" : "");
        put_key_is(x, list->keys.row[i]);
    }
    put_text(x, "):");
    line_close(x);
    put_line(x, scope_below(in), at, "if " KEY_VARIABLE " = none: " STEP_KEY_IS_NONE);
    put_line(x, scope_below(in), at, STEP_KEY_IS_UNKNOWN);
}

static void put_step_for_keys(struct expander *x, struct scope in, const struct line *line, const struct token *step)
{
    const struct token *lock = in.keyed_lock, *end = bracket_end(lock + 2);
    struct key_list own = {0};
    if (end->kind == T_END || end == lock + 3) {
        diag_add(x->diags, token_place(end), "expected a value and ']', as in %.40s/[id]", lock->text);
        return;
    }
    foresee_lock_keys(x, x->program, lock + 2, &own);
    const struct lock_use *use = use_of(x, lock);
    ASSERT(use != NULL);
    const struct key_list *list = own.open || own.keys.n == 0 ? &use->keys : &own;
    put_block(x, in, step, ":");
    in = scope_below(in);
    line_open(x, in, step);
    put_text(x, "let " KEY_VARIABLE " =");
    put_replaced(x, in, lock + 3, end);
    line_close(x);
    put_unknown_key(x, in, step, list);
    for (uint32_t i = 0; i < list->keys.n && expander_ok(x); i++) {
        line_open(x, in, step);
        put_word(x, "if");
        put_key_is(x, list->keys.row[i]);
        put_text(x, ":");
        line_close(x);
        in.lock_key = list->keys.row[i];
        copy_statement(x, scope_below(in), line, step);
    }
}

bool put_kind_of_lock(struct expander *x, struct scope in, const struct line *line, const struct token *start)
{
    const struct token *step = step_of_line(start);
    if (is_lock_line(line, start)) {
        put_lock_lines(x, in, line, start);
        return true;
    }
    in.keyed_lock = NULL;
    for (const struct token *t = step; t->kind != T_END && (in.depth > 0 || step != start); t++) {
        const struct lock_use *use = names_lock(step, t) ? use_of(x, t) : NULL;
        if (use != NULL && (use->keyed != NULL) != has_key(t))
            diag_add(x->diags, token_place(t), "'%.40s' is acquired with%s a key; write it in the same way here",
                     use->name, use->keyed != NULL ? "" : "out");
        else if (use != NULL && has_key(t) && t[2].kind == T_OPEN)
            in.keyed_lock = t;
    }
    if (in.keyed_lock == NULL)
        return false;
    put_step_for_keys(x, put_head(x, in, start, step), line, step);
    return true;
}
