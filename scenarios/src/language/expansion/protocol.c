/* SPDX-License-Identifier: MIT
 *
 * protocol.c - finds the definitions of protocols (expand.h), and parses their parameters.
 *
 *     protocol mine "A title"
 *       ttl DURATION = 30s         parameters come first
 *       acks early | late
 *       to acquire: ...            the body stays as tokens, until protocol_use.c copies it
 *
 * The body decides the kind: `to claim:` makes a queue, `to acquire:` a lock, and a `server` line without a name a
 * server. The protocols of the file and of its `use` lines are read first. The embedded library is read only for a name
 * that is still unknown, so a new protocol in the library changes no existing file.
 *
 * The last functions serve reports: they map an origin back to its protocol, and read a protocol's comments.
 */
#include <stdio.h>
#include <stdlib.h>

#include "scenarios/src/embedded.h"
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/syntax/hints.h"

static const char *const kind_names[BIND_CHOICE] = {"DURATION", "NUMBER", "TEXT", "NAME", "NAMES"};

bool is_protocol_line(const struct token *t) { return token_is(t, "protocol") && t[1].kind == T_WORD; }
bool is_use_line(const struct token *t) { return token_is(t, "use") && t[1].kind == T_STRING; }
bool is_action(const struct token *t, const char *action) { return token_is(t, "to") && token_is(&t[1], action); }

static bool is_built_in(const char *word)
{
    for (uint32_t i = 0; lock_services[i].word != NULL; i++)
        if (strcmp(lock_services[i].word, word) == 0)
            return true;
    return word_among(word, "lease attempts margin renew at ttl custom");
}

bool names_protocol(const struct token *t)
{
    if (token_is(t, "server")) /* a node may also be called `server`, and stand in the head of a program */
        return t[1].kind == T_WORD && t[2].kind == T_WORD && (t[3].kind == T_WORD || t[3].kind == T_END) &&
               server_option_at(&t[2]) == SERVER_OPTIONS && find_colon(t)->kind == T_END;
    return (token_is(t, "lock") || token_is(t, "queue")) && t[1].kind == T_WORD && t[2].kind == T_WORD &&
           (t[3].kind == T_WORD || t[3].kind == T_END) && !is_built_in(t[2].text) &&
           !(token_is(&t[2], "served") && token_is(&t[3], "by"));
}

const struct parameter *parameter_find(const struct protocol *p, const char *name)
{
    for (uint32_t i = 0; i < p->parameters.n; i++)
        if (strcmp(p->parameters.row[i].name, name) == 0)
            return &p->parameters.row[i];
    return NULL;
}

const char *parameter_example(const struct parameter *p)
{
    static const char *const examples[BIND_CHOICE] = {"30s", "3", "\"text\"", "db", "r1..r5"};
    return p->kind == BIND_CHOICE ? p->choices.row[0] : examples[p->kind];
}

const char *protocol_kind(const struct protocol *p) { return p->is_server ? "server" : p->is_queue ? "queue" : "lock"; }

bool protocol_has(const struct protocol *p, const char *action)
{
    for (uint32_t i = p->body; i < p->end; i = p->src->lines.row[i].end)
        if (is_action(source_start(p->src, &p->src->lines.row[i]), action))
            return true;
    return false;
}

static const struct protocol *protocol_known(const struct scenario *s, const char *name)
{
    const struct protocol *p = s->protocols;
    while (p != NULL && strcmp(p->name, name) != 0)
        p = p->next;
    return p;
}

/* --- one protocol ----------------------------------------------------------------------------------- */

static bool is_capitals(const struct token *t)
{
    return t->text[strspn(t->text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\0';
}

/* A parameter may be called `lacks` too. */
bool is_lacks_line(const struct token *t)
{
    return token_is(t, "lacks") &&
           (t[1].kind == T_END || (t[1].kind == T_WORD && t[2].kind != T_BAR && !is_capitals(&t[1])));
}

bool is_warn_line(const struct token *t) { return token_is(t, "warn") && t[1].kind == T_STRING; }

/* `lacks: safe-clock`, or `lack safe-clock`. */
static bool is_mistyped_lacks(const struct token *t)
{
    static const struct own_gates none;
    static const char *const word = "lacks";
    if (t->kind != T_WORD || is_lacks_line(t) || nearest_word(t->text, strlen(t->text), &word, 1) == NULL)
        return false;
    const struct token *next = &t[1 + (t[1].kind == T_COLON)];
    return next->kind == T_WORD && next[1].kind != T_BAR && gate_find(&none, next->text) >= 0;
}

static bool is_parameter_line(const struct token *t)
{
    if (is_lacks_line(t) || t->kind != T_WORD || t[1].kind != T_WORD || find_colon(t)->kind == T_COLON ||
        is_protocol_line(t))
        return false;
    return t[2].kind == T_BAR || !is_top_word(t->text) || is_capitals(&t[1]);
}

/* NAME KIND [= VALUE], or NAME CHOICE | CHOICE ... [= CHOICE] */
static void read_parameter(struct scenario *s, struct protocol *p, const struct token *t, struct diags *d)
{
    struct parameter row = {.name = t->text};
    if (parameter_find(p, t->text) != NULL)
        diag_add(d, token_place(t), "parameter '%s' appears twice; remove one", t->text);
    if (p->parameters.n == PARAMETERS_MAX)
        diag_add(d, token_place(t), "a protocol can have at most %u parameters", PARAMETERS_MAX);
    t++;
    row.is_limit = token_is(t, "LIMIT") && t[1].kind != T_BAR;
    while (!row.is_limit && row.kind < BIND_CHOICE && !token_is(t, kind_names[row.kind]))
        row.kind++;
    if (row.kind == BIND_CHOICE) {
        if (t[1].kind != T_BAR)
            diag_unknown(d, token_place(t), "kind of parameter", t->text, kind_names, BIND_CHOICE);
        *LIST_ADD(&s->arena, &row.choices) = t->text;
        for (; t[1].kind == T_BAR && t[2].kind == T_WORD; t += 2)
            *LIST_ADD(&s->arena, &row.choices) = t[2].text;
    }
    if (t[1].kind == T_EQ && (row.kind == BIND_DURATION || row.kind == BIND_NUMBER) && token_is(&t[2], "none") &&
        t[3].kind == T_END)
        row.optional = true;
    else if (t[1].kind == T_EQ)
        row.fallback = &t[2];
    else if (t[1].kind != T_END)
        diag_add(d, token_place(&t[1]), "expected '=' and a default, or the end of the line");
    if (row.is_limit && (row.fallback == NULL || row.fallback->kind != T_DURATION))
        diag_add(d, token_place(t), "a LIMIT needs a duration as its default, as in %s LIMIT = 12h", row.name);
    *LIST_ADD(&s->arena, &p->parameters) = row;
}

static void add_optional(struct scenario *s, struct protocol *p, const char *name)
{
    if (parameter_find(p, name) == NULL)
        *LIST_ADD(&s->arena, &p->parameters) = (struct parameter){name, BIND_DURATION, .optional = true};
}

static void check_body_line(const struct protocol *p, const struct token *t, struct diags *d)
{
    static const char *const of_lock[] = {"acquire", "renew", "release"};
    static const char *const of_queue[] = {"claim",    "keep", "heartbeat", "check",
                                           "complete", "fail", "reap",      "enqueue"};
    const char *const *words = p->is_queue ? of_queue : of_lock;
    uint32_t n = p->is_queue ? sizeof of_queue / sizeof *of_queue : sizeof of_lock / sizeof *of_lock, i = 0;
    if (!token_is(t, "to"))
        return;
    if (p->is_server) {
        diag_add(d, token_place(t), "the protocol of a server has no actions; write its steps below 'replica.agent:'");
        return;
    }
    while (i < n && !token_is(&t[1], words[i]))
        i++;
    if (i == n)
        diag_unknown(d, token_place(&t[1]), p->is_queue ? "action of a queue" : "action of a lock", t[1].text, words,
                     n);
    else if (t[2].kind != T_COLON)
        diag_add(d, token_place(&t[2]), "expected ':'");
}

static void read_body(struct scenario *s, struct protocol *p, struct diags *d)
{
    const struct line *lines = p->src->lines.row;
    for (p->body = p->line + 1; p->body < p->end && d->total == 0; p->body++) {
        if (lines[p->body].n == 0)
            continue;
        const struct token *t = &p->src->tokens.row[lines[p->body].first];
        if (is_mistyped_lacks(t))
            diag_add(d, token_place(t), "write 'lacks' and then the safeguards, as in 'lacks safe-clock'");
        if (d->total > 0 || !is_parameter_line(t))
            break;
        read_parameter(s, p, t, d);
    }
    p->is_queue = protocol_has(p, "claim");
    bool has_action = p->is_queue || protocol_has(p, "acquire");
    for (uint32_t i = p->body; i < p->end && !has_action; i = lines[i].end)
        p->is_server |= is_nameless_server(source_start(p->src, &lines[i]));
    if (!has_action && !p->is_server)
        diag_add(d, token_place(source_start(p->src, &lines[p->line])),
                 "a protocol needs 'to acquire:' for a lock, 'to claim:' for a queue, or a line such as 'server async' "
                 "for a server");
    for (uint32_t i = p->body; i < p->end && d->total == 0; i = lines[i].end)
        check_body_line(p, source_start(p->src, &lines[i]), d);
    if (!p->is_server)
        add_optional(s, p, "retry");
    if (protocol_has(p, "renew"))
        add_optional(s, p, "renew");
}

/* Adds a protocol to s->protocols. The caller has filled in the file and the first line of `from`. */
static void read_protocol(struct scenario *s, struct protocol from, struct diags *d)
{
    const struct line *line = &from.src->lines.row[from.line];
    const struct token *t = source_start(from.src, line), *end = &t[2 + (t[2].kind == T_STRING)];
    struct protocol *p = arena_alloc(&s->arena, sizeof *p);
    if (end->kind != T_END)
        diag_add(d, token_place(end), "expected a title in double quotes, then the end of the line");
    else if (is_built_in(t[1].text))
        diag_add(d, token_place(&t[1]), "'%s' is built in; give the protocol another name", t[1].text);
    else if (protocol_known(s, t[1].text) != NULL)
        diag_add(d, token_place(&t[1]), "there is already a protocol '%s'", t[1].text);
    if (p == NULL)
        return;
    *p = from;
    p->name = t[1].text;
    p->title = t[2].text;
    p->end = line->end;
    p->next = s->protocols;
    s->protocols = p;
    read_body(s, p, d);
}

/* --- files ------------------------------------------------------------------------------------------ */

void protocol_file_read(struct scenario *s, const char *file, const char *text, size_t n, uint32_t used_at,
                        struct diags *d)
{
    const struct protocol *before = s->protocols;
    struct source *src = arena_alloc(&s->arena, sizeof *src);
    if (src == NULL)
        return;
    source_read(src, &s->arena, text, n, d);
    const bool of_library = used_at == 0;
    for (uint32_t i = 0; i < src->tokens.n && of_library; i++) /* `shared` is a variable that the compiler declares */
        src->tokens.row[i].sealed = !token_is(&src->tokens.row[i], "shared");
    for (uint32_t i = 0; i < src->lines.n && d->total == 0 && !s->arena.failed; i = src->lines.row[i].end) {
        if (src->lines.row[i].n == 0)
            continue;
        const struct token *t = &src->tokens.row[src->lines.row[i].first];
        if (t == src->tokens.row) {
            if (!token_is(t, "fencepost") || t[1].kind != T_NUMBER || t[1].value < 1 || t[1].value > LANGUAGE_VERSION)
                diag_add(d, token_place(t), "expected 'fencepost %d'", LANGUAGE_VERSION);
        } else if (is_protocol_line(t)) {
            read_protocol(s, (struct protocol){.file = file, .src = src, .line = i, .used_at = used_at}, d);
        } else {
            diag_add(d, token_place(t), "%s",
                     is_use_line(t) ? "a protocol file cannot use itself or another file"
                                    : "expected 'protocol'; a protocol file holds nothing else");
        }
    }
    if (s->protocols == before && d->total == 0 && !s->arena.failed)
        diag_add(d, (struct place){.line = 1}, "this file has no protocol");
}

/* The first problem of the other file is reported at the word that names it. */
static void read_other(struct scenario *s, const struct token *at, struct embedded_file file, struct diags *d)
{
    struct diags inner = {0};
    char origin[128];
    protocol_file_read(s, file.name, file.text, file.n, at->kind == T_STRING ? at->line : 0, &inner);
    if (inner.n == 0)
        return;
    (void)snprintf(origin, sizeof origin, "in %.100s:%u", file.name, inner.row[0].line);
    diag_append(&inner.row[0], origin);
    diag_add(d, token_place(at), "%s", inner.row[0].text);
}

static void read_use(struct scenario *s, const struct token *name, file_reader reader, struct diags *d)
{
    const char *suffix = strrchr(name->text, '.');
    if (name[1].kind != T_END || name->text[0] == '/' || suffix == NULL || strcmp(suffix, ".fence") != 0) {
        diag_add(d, token_place(name), "expected one .fence file, named from this file's folder: use \"mine.fence\"");
        return;
    }
    struct used_file file = {.problem = "there are no files here; paste the protocol into this file"};
    if (reader != NULL)
        file = reader(s->file, name->text);
    s->arena.failed |= file.text == NULL && file.problem == NULL;
    if (file.problem != NULL)
        diag_add(d, token_place(name), "cannot use this file: %s", file.problem);
    else if (file.text != NULL)
        read_other(s, name, (struct embedded_file){name->text, file.text, file.n}, d);
    free(file.text);
}

void protocols_read(struct scenario *s, file_reader reader, struct diags *d)
{
    const char *slash = strrchr(s->file, '/'), *file = slash == NULL ? s->file : slash + 1;
    for (uint32_t i = 0; i < s->src.lines.n && d->total == 0 && !s->arena.failed; i = s->src.lines.row[i].end) {
        const struct token *t = source_start(&s->src, &s->src.lines.row[i]);
        if (!is_protocol_line(t) && !is_use_line(t))
            continue;
        if (t != line_token(s, &s->src.lines.row[i], 0))
            diag_add(d, token_place(t), "'%s' applies to every case; remove the [...] before it", t->text);
        else if (is_use_line(t))
            read_use(s, &t[1], reader, d);
        else
            read_protocol(s, (struct protocol){.file = file, .src = &s->src, .line = i}, d);
    }
}

bool protocols_read_released(struct scenario *s, const struct scenario *today, uint32_t release, struct diags *d)
{
    bool was_last = false;
    for (uint32_t i = 0; HAS_FOLDERS && i < released_protocols_n; i++) {
        const struct embedded_file *f = &released_protocols[i];
        const size_t length = strcspn(f->name, ".");
        const char *name = arena_text(&s->arena, f->name, length);
        const char *digits = f->name + length + 1;
        ASSERT(strlen(f->name) == length + 3);
        const uint32_t last = (uint32_t)(10 * (digits[0] - '0') + (digits[1] - '0'));
        ASSERT(last >= 1 && last <= PROTOCOL_RELEASES);
        if (s->arena.failed || last < release || protocol_known(today, name) == NULL || protocol_known(s, name) != NULL)
            continue;
        protocol_file_read(s, name, f->text, f->n, 0, d);
        was_last |= last == release;
    }
    return was_last;
}

/* --- by name ---------------------------------------------------------------------------------------- */

static const char *kind_of_file(const char *text)
{
    return strstr(text, "to claim:") != NULL ? "queue" : strstr(text, "to acquire:") != NULL ? "lock" : "server";
}

static void complain_no_protocol(struct scenario *s, const struct token *t, struct diags *d)
{
    LIST(const char *) words = {0};
    for (uint32_t i = 0; token_is(t, "lock") && lock_services[i].word != NULL; i++)
        *LIST_ADD(&s->arena, &words) = lock_services[i].word;
    if (token_is(t, "queue"))
        *LIST_ADD(&s->arena, &words) = "lease";
    for (const struct protocol *p = s->protocols; p != NULL; p = p->next)
        *LIST_ADD(&s->arena, &words) = p->name;
    for (uint32_t i = 0; i < protocol_files_n; i++)
        if (token_is(t, kind_of_file(protocol_files[i].text)))
            *LIST_ADD(&s->arena, &words) = protocol_files[i].name;
    for (uint32_t i = 0; token_is(t, "server") && i < SERVER_OPTIONS; i++)
        *LIST_ADD(&s->arena, &words) = server_option_words[i];
    diag_unknown(d, token_place(&t[2]),
                 token_is(t, "lock")    ? "kind of lock"
                 : token_is(t, "queue") ? "kind of queue"
                                        : "protocol or option of a server",
                 t[2].text, words.row, words.n);
}

const struct protocol *protocol_find(struct scenario *s, const struct token *t, struct diags *d)
{
    for (uint32_t i = 0; i < protocol_files_n; i++) {
        struct embedded_file file = protocol_files[i];
        char name[2 * NAME_BYTES_MAX];
        if (!token_is(&t[2], file.name) || protocol_known(s, file.name) != NULL)
            continue;
        (void)snprintf(name, sizeof name, "scenarios/protocols/%s.fence", file.name);
        file.name = arena_text(&s->arena, name, strlen(name));
        read_other(s, &t[2], file, d);
    }
    const struct protocol *p = protocol_known(s, t[2].text);
    if (p == NULL)
        complain_no_protocol(s, t, d);
    else if (!token_is(t, protocol_kind(p)))
        diag_add(d, token_place(&t[2]), "'%s' is no protocol for a %s; write '%s %s %s'%s", p->name, t->text,
                 protocol_kind(p), t[1].text, p->name,
                 token_is(t, "server") ? ", or give the server one such as 'raft' or 'patroni'" : "");
    return d->total == 0 && !s->arena.failed ? p : NULL;
}

uint64_t scenario_hash_protocols(const struct scenario *s, uint64_t h)
{
    for (uint32_t i = 0; s->protocols != NULL && i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        for (uint32_t k = 0; k < line->n; k++) {
            const struct token *t = line_token(s, line, k);
            uint64_t word = t->kind == T_DURATION ? (uint64_t)t->value : hash_bytes(t->text, strlen(t->text));
            h = hash_step(hash_step(hash_step(h, line->depth), t->kind), word);
        }
    }
    return h;
}

/* Returns the name of the action, thread or declaration that contains the line with this number. */
static const char *part_at(const struct protocol *p, uint32_t number)
{
    const struct line *lines = p->src->lines.row;
    const char *part = "";
    for (uint32_t i = p->body; i < p->end && lines[i].number <= number; i = lines[i].end) {
        const struct token *t = source_start(p->src, &lines[i]);
        if (lines[i].n > 0)
            part = t[token_is(t, "to") ? 1 : t[1].kind == T_DOT ? 2 : 0].text;
    }
    return part;
}

static bool is_own(const struct scenario *s, const struct protocol *p)
{
    return p->used_at != 0 || p->src == &unexpanded(s)->src;
}

struct protocol_place scenario_protocol_at(const struct scenario *s, uint32_t origin)
{
    const char *place = scenario_origin(s, origin), *colon = place == NULL ? NULL : strrchr(place, ':');
    for (const struct protocol *p = s->protocols; p != NULL && colon != NULL; p = p->next) {
        const struct source *src = p->src;
        bool replaced = strncmp(place, IN_PLACE_OF, strlen(IN_PLACE_OF)) == 0;
        const char *file = place + strlen(replaced ? IN_PLACE_OF : "in ");
        uint32_t number = 0;
        for (const char *digit = colon + 1; *digit >= '0' && *digit <= '9'; digit++)
            number = number * 10 + (uint32_t)(*digit - '0');
        if (file + strlen(p->file) == colon && strncmp(file, p->file, strlen(p->file)) == 0 &&
            src->lines.row[p->line].number <= number &&
            (p->end == src->lines.n || number < src->lines.row[p->end].number))
            return (struct protocol_place){p, p->name, part_at(p, number), replaced ? 0 : number,
                                           !replaced && !is_own(s, p)};
    }
    return (struct protocol_place){0};
}

bool scenario_has_own_protocol(const struct scenario *s)
{
    for (const struct protocol *p = s->protocols; p != NULL; p = p->next)
        if (is_own(s, p))
            return true;
    return s->changes_protocol;
}

/* Finds `# ENTRY: text` in the comments above the protocol's line, and joins its indented continuation lines. */
bool protocol_entry(const struct protocol *p, const char *entry, char text[PROTOCOL_ENTRY_BYTES])
{
    static const char goes_on[] = "#   ";
    const struct line *lines = p->src->lines.row;
    char begins[32];
    size_t n = (size_t)snprintf(begins, sizeof begins, "# %s: ", entry);
    uint32_t i = p->line;
    while (i > 0 && (lines[i - 1].n == 0 || lines[i - 1].first == 0))
        i--;
    while (i < p->line && (lines[i].n > 0 || strncmp(lines[i].comment, begins, n) != 0))
        i++;
    if (i == p->line)
        return false;
    (void)snprintf(text, PROTOCOL_ENTRY_BYTES, "%s", lines[i].comment + n);
    for (i++; i < p->line && lines[i].n == 0 && strncmp(lines[i].comment, goes_on, sizeof goes_on - 1) == 0; i++)
        (void)snprintf(text + strlen(text), PROTOCOL_ENTRY_BYTES - strlen(text), " %s",
                       lines[i].comment + sizeof goes_on - 1);
    return true;
}

static bool is_used(const struct scenario *written, const struct protocol *p)
{
    for (uint32_t i = 0; i < written->src.lines.n; i++) {
        const struct token *t = source_start(&written->src, &written->src.lines.row[i]);
        if (names_protocol(t) && token_is(&t[2], p->name))
            return true;
    }
    return false;
}

struct protocol_limit scenario_limit(const struct scenario *s, ns value)
{
    for (const struct protocol *p = s->protocols; p != NULL; p = p->next)
        for (uint32_t i = 0; i < p->parameters.n; i++)
            if (p->parameters.row[i].is_limit && p->parameters.row[i].fallback->value == value)
                return (struct protocol_limit){p->name, p->parameters.row[i].name};
    return (struct protocol_limit){0};
}

void scenario_simplified(const struct scenario *s, simplified_fn each, void *context)
{
    char text[PROTOCOL_ENTRY_BYTES];
    for (const struct protocol *p = s->protocols; p != NULL; p = p->next)
        if (is_used(unexpanded(s), p) && protocol_entry(p, "Simplified", text))
            each(context, p->name, text);
}
