/* SPDX-License-Identifier: MIT
 *
 * symbols.c - what names stand for in one case.
 *
 * A name is one symbol, which may have two roles: a node and the service of the same name. Every name
 * that a trace can show is interned, so the number of a name is its name_id in the plan.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/compiler/compile.h"
#include "scenarios/src/language/syntax/hints.h"

/* --- names -------------------------------------------------------------------------------------- */

static void note_first_use(struct compile *c, uint32_t id)
{
    while (c->name_is_used.n <= id && !c->arena->failed)
        *LIST_ADD(c->arena, &c->name_is_used) = false;
    if (c->arena->failed)
        return;
    c->name_is_used.row[id] = true;
    *LIST_ADD(c->arena, &c->used_names) = c->names.text.row[id];
}

name_id name_of(struct compile *c, const char *text)
{
    uint32_t id = intern(c->arena, &c->names, text, strlen(text));
    if (id < NAMES_MAX) {
        if (id >= c->name_is_used.n || !c->name_is_used.row[id])
            note_first_use(c, id);
        return (name_id)id;
    }
    if (id != UINT32_MAX) {
        diag_add(c->diags, (struct place){0, 0, 0, 0}, "a scenario can have at most %u names and texts", NAMES_MAX);
        c->bad = true;
    }
    return 0;
}

name_id name_known(const struct compile *c, const char *text)
{
    uint32_t id = interner_find(&c->names, text, strlen(text));
    return id < NAMES_MAX ? (name_id)id : NONE16;
}

const char *name_text(const struct compile *c, name_id name)
{
    return name < c->names.text.n ? c->names.text.row[name] : "";
}

/* --- what the checks remember ------------------------------------------------------------------- */

static uint32_t check_id(struct checks *k, const char *text)
{
    uint32_t id = intern(k->arena, &k->names, text, strlen(text));
    while (id != UINT32_MAX && k->used.n <= id && !k->arena->failed) {
        LIST_ADD(k->arena, &k->used);
        LIST_ADD(k->arena, &k->declared);
        LIST_ADD(k->arena, &k->what);
    }
    return k->arena->failed ? UINT32_MAX : id;
}

void name_used(struct compile *c, const char *text)
{
    uint32_t id = c->checks == NULL ? UINT32_MAX : check_id(c->checks, text);
    if (id != UINT32_MAX)
        c->checks->used.row[id] = 1;
}

void name_declared(struct compile *c, const struct token *at, const char *text, const char *what)
{
    uint32_t id = c->checks == NULL ? UINT32_MAX : check_id(c->checks, text);
    if (id == UINT32_MAX || c->checks->declared.row[id].line != 0)
        return;
    c->checks->declared.row[id] = token_place(at);
    c->checks->what.row[id] = what;
}

/* --- symbols ------------------------------------------------------------------------------------ */

uint32_t symbol_find(const struct compile *c, const char *text)
{
    uint32_t id = interner_find(&c->names, text, strlen(text));
    return id < c->symbol_of.n ? c->symbol_of.row[id] - 1 : NONE32;
}

uint32_t symbol_of_word(const struct compile *c, const struct token *t)
{
    return t->kind == T_WORD && !t->sealed ? symbol_find(c, t->text) : NONE32;
}

struct symbol *symbol_at(struct compile *c, uint32_t index)
{
    ASSERT(index < c->symbols.n);
    return &c->symbols.row[index];
}

const struct token *default_server(const struct compile *c, const char *name)
{
    for (const struct token *t = c->s->src.tokens.row + 1; t < LIST_END(&c->s->src.tokens); t++)
        if (t->sealed && token_is(t, name) && token_is(t - 1, "at"))
            return t;
    return NULL;
}

uint32_t symbol_make(struct compile *c, const char *text)
{
    uint32_t found = symbol_find(c, text);
    if (found != NONE32)
        return found;
    name_id name = name_of(c, text);
    while (c->symbol_of.n <= name && !c->arena->failed)
        LIST_ADD(c->arena, &c->symbol_of);
    struct symbol *made = LIST_ADD(c->arena, &c->symbols);
    if (c->arena->failed)
        return NONE32;
    *made = (struct symbol){.name = name,
                            .machine = NONE16,
                            .service_machine = NONE16,
                            .program = NONE16,
                            .service_process = NONE16,
                            .thread = NONE16,
                            .lock = NONE16,
                            .store = NONE16,
                            .queue = NONE16,
                            .table = NONE16};
    c->symbol_of.row[name] = c->symbols.n;
    return c->symbols.n - 1;
}

void complain_declared(struct compile *c, const struct token *at, uint32_t index, uint16_t kind)
{
    static const struct {
        uint16_t kind;
        const char *what;
    } rows[] = {{SYM_LOCK, "lock"},   {SYM_VOTER, "voter"},     {SYM_STORE, "store"},           {SYM_QUEUE, "queue"},
                {SYM_TABLE, "table"}, {SYM_THREAD, "thread"},   {SYM_GROUP, "group"},           {SYM_PARAM, "param"},
                {SYM_MAIN, "thread"}, {SYM_REPLICA, "replica"}, {SYM_PART, "part of a replica"}};
    const struct symbol *s = symbol_at(c, index);
    const char *what = s->kinds & SYM_NODE ? "node" : "machine";
    bool other = (s->kinds & ~(SYM_NODE | SYM_MACHINE)) != 0 && !(kind == SYM_NODE && s->kinds & SYM_NODE);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (other && s->kinds & rows[i].kind)
            what = rows[i].what;
    if (s->line[other] == 0)
        complain(c, at, "'%.60s' is already declared as a %s", name_text(c, s->name), what);
    else
        complain(c, at, "'%.60s' is already declared as a %s on line %u", name_text(c, s->name), what, s->line[other]);
}

/* A node may share its name with a service, nothing else with anything. */
static bool roles_clash(uint16_t have, uint16_t more)
{
    const uint16_t services = SYM_LOCK | SYM_STORE | SYM_QUEUE | SYM_TABLE;
    if ((more == SYM_NODE && (have & ~(services | SYM_MACHINE)) == 0) || have == 0)
        return false;
    return !((more & services) && (have & ~(SYM_NODE | SYM_MACHINE)) == 0);
}

uint32_t symbol_declare(struct compile *c, const struct token *at, const char *text, uint16_t kind, const char *what)
{
    if (word_reserved(text)) {
        complain(c, at, "'%s' is a reserved word; give the %s another name", text, what);
        return NONE32;
    }
    uint32_t index = symbol_make(c, text);
    if (index == NONE32)
        return NONE32;
    if (roles_clash(symbol_at(c, index)->kinds, kind)) {
        complain_declared(c, at, index, kind);
        return NONE32;
    }
    symbol_at(c, index)->kinds |= kind;
    symbol_at(c, index)->line[kind != SYM_NODE] = at->line;
    name_declared(c, at, text, what);
    return index;
}

/* NODE.main where it cannot stand, or where the node has no such thread. */
static void complain_main(struct compile *c, const struct token *at, const char *text)
{
    size_t n = strlen(text), tail = strlen("." MAIN_THREAD);
    char node[NAME_BYTES_MAX * 4];
    if (n <= tail || n >= sizeof node || strcmp(text + n - tail, "." MAIN_THREAD) != 0)
        return;
    snprintf(node, sizeof node, "%.*s", (int)(n - tail), text);
    uint32_t owner = symbol_find(c, node), index = symbol_find(c, text);
    if (index != NONE32 && symbol_at(c, index)->kinds & SYM_MAIN)
        complain(c, at, "'%.60s' works only with 'pause', 'pauses' and 'resumes'; write '%.60s' here", text, node);
    else if (owner != NONE32 && symbol_at(c, owner)->kinds & SYM_NODE)
        complain(c, at, "'%.60s' has no program, and so no main thread", node);
}

/* The name is no typing error, so its declaration is missing. */
static void complain_undeclared(struct compile *c, const struct token *at, const char *text, const char *what)
{
    const char *options = strcmp(what, "lock") == 0    ? " central ttl 30s"
                          : strcmp(what, "queue") == 0 ? " lease 30s"
                                                       : "";
    if (at == line_start(c->s, c->line) && at[1].kind == T_COLON && token_is(&at[2], "expect") &&
        symbol_find(c, text) == NONE32)
        complain(c, at, "unknown %s '%.64s'; for a condition, write 'always:', 'sometimes:' or 'at end:'", what, text);
    if (word_among(what, "node lock store queue table") && hint_for_word(what, text) == NULL && !word_reserved(text) &&
        symbol_find(c, text) == NONE32 && strchr(text, '.') == NULL)
        complain(c, at, "unknown %s '%.64s'; declare it with the line '%s %.64s%s'", what, text, what, text, options);
}

/* A variable stands where a step needs a lock or a table. */
static void complain_variable(struct compile *c, const struct token *at, uint16_t kinds, const char *what)
{
    uint32_t var = c->body.program == NULL || at[1].kind == T_SLASH ? NONE32 : variable_find(c, at->text);
    if (var == NONE32)
        return;
    if (c->body.vars.row[var].type == TYPE_SESSION)
        complain(c, at, "'%.40s' is a session, not a %s; 'keep' renews it, and 'close' ends it", at->text, what);
    else if (kinds == SYM_TABLE && c->body.vars.row[var].type != TYPE_ROW)
        complain(c, at, "variable '%.40s' holds no row; to use its value as a key, write TABLE/[%.40s]", at->text,
                 at->text);
}

void symbol_unknown(struct compile *c, const struct token *at, const char *text, uint16_t kinds, const char *what)
{
    complain_elsewhere(c, at, text, kinds);
    complain_main(c, at, text);
    complain_variable(c, at, kinds, what);
    const struct replica_set *set = kinds & SYM_REPLICA && replica_number_follows(at) ? replicas_of(c, at->text) : NULL;
    if (set != NULL && at[3].kind != T_DOT)
        complain_no_replica(c, at, set);
    else if (set != NULL && token_is(&at[4], REPLICA_POWER) && !c->powers_off)
        complain(c, at,
                 "replicas have a power switch only if some step says 'power-off'; add one, or remove this line");
    uint32_t room = diags_full(c->diags) ? 0 : c->symbols.n, n = 0;
    const char **words = arena_alloc(c->arena, (room + 1) * sizeof *words);
    for (uint32_t i = 0; words != NULL && i < room; i++)
        if (c->symbols.row[i].kinds & kinds)
            words[n++] = name_text(c, c->symbols.row[i].name);
    if (n == 0 || (strcmp(what, "node") == 0 && nearest_word(text, strlen(text), words, n) == NULL))
        complain_undeclared(c, at, text, what);
    struct token path = *at;
    path.text = text;
    complain_unknown(c, &path, what, words, n);
}

/* --- paths --------------------------------------------------------------------------------------- */

const char *take_path_text(struct compile *c, char *buffer, size_t size)
{
    const struct token *first = take_name(c, "a name");
    size_t n = append_text(buffer, size, 0, first->text);
    while (!c->bad && c->t->kind == T_DOT && c->t[1].kind == T_WORD) {
        n = append_text(buffer, size, n, ".");
        n = append_text(buffer, size, n, c->t[1].text);
        c->t += 2;
    }
    if (n >= size)
        complain(c, first, "this name is longer than %u bytes", NAME_BYTES_MAX);
    return buffer;
}

enum { SERVERS_NAMED_MAX = 9 };
struct servers {
    uint32_t n;
    name_id name[SERVERS_NAMED_MAX];
};

static void note_servers(struct compile *c, const struct token *step, void *context)
{
    struct servers *all = context;
    for (const struct token *t = step + 1; t->kind != T_END; t++) {
        const uint32_t index = t->kind == T_WORD ? symbol_find(c, t->text) : NONE32;
        if (index == NONE32 || !(symbol_at(c, index)->kinds & (SYM_TABLE | SYM_STORE)))
            continue;
        const struct symbol *s = symbol_at(c, index);
        if (s->set == 0 && s->service_machine >= c->machines.n)
            continue;
        const name_id name = s->set != 0 ? c->replica_sets.row[s->set - 1].name
                                         : c->machines.row[s->service_machine].name;
        uint32_t i = 0;
        while (i < all->n && all->name[i] != name)
            i++;
        if (i == all->n && i < SERVERS_NAMED_MAX)
            all->name[all->n++] = name;
    }
}

/* A custom lock is only a program of its clients. Its name stands for the server of the tables that this uses. */
static uint32_t server_of_lock(struct compile *c, const struct token *at, uint32_t symbol, uint16_t kinds)
{
    const char *lock = name_text(c, symbol_at(c, symbol)->name);
    struct servers all = {0};
    char names[160] = "";
    const uint32_t line = c->custom[symbol_at(c, symbol)->lock].line;
    visit_steps(c, line + 1, c->s->src.lines.row[line].end, note_servers, &all);
    const uint32_t server = all.n == 1 ? symbol_find(c, name_text(c, all.name[0])) : NONE32;
    if (server != NONE32 && kinds & SYM_MACHINE)
        return server;
    for (uint32_t i = 0; i < all.n; i++)
        (void)snprintf(names + strlen(names), sizeof names - strlen(names), " %s", name_text(c, all.name[i]));
    if (all.n > 1)
        complain(c, at, "lock '%.40s' has several servers; name some of these:%s", lock, names);
    complain(c, at, "lock '%.40s' has no server of its own; name the servers or tables that its protocol uses", lock);
    return symbol;
}

uint32_t take_path(struct compile *c, uint16_t kinds, const char *what)
{
    char text[NAME_BYTES_MAX * 4];
    const struct token *at = c->t;
    if (c->bad || at->kind != T_WORD) {
        char expected[64];
        snprintf(expected, sizeof expected, "the name of a %s", what);
        complain_expected(c, expected);
        return NONE32;
    }
    take_path_text(c, text, sizeof text);
    uint32_t index = symbol_find(c, text);
    if (index == NONE32 || !(symbol_at(c, index)->kinds & kinds)) {
        symbol_unknown(c, at, text, kinds, what);
        return NONE32;
    }
    name_used(c, text);
    return index;
}

/* How many of the last characters are digits, nine at the most. */
static size_t digits_behind(const char *text)
{
    size_t n = strlen(text), d = 0;
    while (d < n && d < 9 && text[n - 1 - d] >= '0' && text[n - 1 - d] <= '9')
        d++;
    return d;
}

static int64_t digits_value(const char *digits)
{
    int64_t value = 0;
    for (; *digits != '\0'; digits++)
        value = value * 10 + (*digits - '0');
    return value;
}

bool range_read(const char *from, const char *to, struct range *r)
{
    size_t a = digits_behind(from), b = digits_behind(to);
    size_t stem = strlen(from) - a;
    if (a == 0 || b == 0 || stem != strlen(to) - b || memcmp(from, to, stem) != 0 || stem > NAME_BYTES_MAX - 10)
        return false;
    memcpy(r->stem, from, stem);
    r->stem[stem] = '\0';
    r->width = from[stem] == '0' && a == b ? (int)a : 1;
    r->from = digits_value(from + stem);
    r->to = digits_value(to + stem);
    return r->from <= r->to;
}

/* w1..w1000000000: the last name has more digits than range_read() takes. */
static bool range_is_huge(const char *from, const char *to)
{
    size_t stem = strlen(from) - digits_behind(from);
    if (from[stem] == '\0' || strncmp(from, to, stem) != 0)
        return false;
    size_t digits = strspn(to + stem, "0123456789");
    return digits > 9 && to[stem + digits] == '\0';
}

static void take_name_range(struct compile *c, text_visit visit, void *context)
{
    struct range r;
    const struct token *from = c->t, *to = c->t + 2;
    c->t += 2;
    if (to->kind == T_WORD && range_is_huge(from->text, to->text)) {
        complain(c, from, "a range can have at most %u names, with numbers of up to 9 digits", NODES_MAX);
        return;
    }
    if (to->kind != T_WORD || !range_read(from->text, to->text, &r)) {
        if (to->kind == T_WORD && range_read(to->text, from->text, &r))
            complain(c, from, "a range counts up; write %.60s..%.60s", to->text, from->text);
        complain(c, from, "expected a range of names, as in w1..w9");
        return;
    }
    if (r.to - r.from >= (int64_t)NODES_MAX) {
        complain(c, from, "a range can have at most %u names", NODES_MAX);
        return;
    }
    c->t++;
    for (int64_t i = r.from; i <= r.to && !c->bad; i++) {
        char text[NAME_BYTES_MAX + 16];
        snprintf(text, sizeof text, "%s%0*lld", r.stem, r.width, (long long)i);
        visit(c, from, text, context);
    }
}

void take_names(struct compile *c, text_visit visit, void *context)
{
    if (!c->bad && c->t->kind == T_WORD && c->t[1].kind == T_DOTS) {
        take_name_range(c, visit, context);
        return;
    }
    const struct token *t = take_name(c, "a name");
    if (!c->bad)
        visit(c, t, t->text, context);
}

struct paths {
    uint16_t kinds;
    const char *what;
    symbol_visit visit;
    void *context;
};

static void visit_group(struct compile *c, const struct token *at, uint32_t index, const struct paths *p)
{
    struct symbol group = *symbol_at(c, index);
    if (group.n == GROUP_OPEN) {
        complain(c, at, "group '%.40s' contains itself", name_text(c, group.name));
        return;
    }
    for (uint32_t i = 0; i < group.n && !c->bad; i++) {
        uint32_t member = c->group_members.row[group.first + i];
        if (symbol_at(c, member)->kinds & p->kinds)
            p->visit(c, member, p->context);
        else
            complain(c, at, "'%.40s' in this group is not a %s", name_text(c, symbol_at(c, member)->name), p->what);
    }
}

static void visit_text(struct compile *c, const struct token *at, const char *text, void *context)
{
    const struct paths *p = context;
    uint32_t index = symbol_find(c, text);
    uint16_t kinds = index == NONE32 ? 0 : symbol_at(c, index)->kinds;
    if (kinds == 0 || !(kinds & (p->kinds | SYM_GROUP))) {
        symbol_unknown(c, at, text, (uint16_t)(p->kinds | SYM_GROUP), p->what);
        return;
    }
    name_used(c, text);
    if (kinds == SYM_LOCK && lock_is_custom(c, symbol_at(c, index)->lock))
        index = server_of_lock(c, at, index, p->kinds);
    if (kinds & SYM_GROUP)
        visit_group(c, at, index, p);
    else if (!c->bad)
        p->visit(c, index, p->context);
}

void visit_name(struct compile *c, const struct token *name, uint16_t kinds, const char *what, symbol_visit visit,
                void *context)
{
    visit_text(c, name, name->text, &(struct paths){kinds, what, visit, context});
}

/* leader.* */
static void visit_star(struct compile *c, const struct paths *p)
{
    char stem[NAME_BYTES_MAX + 2];
    const struct token *at = c->t;
    c->t += 3;
    size_t n = (size_t)snprintf(stem, sizeof stem, "%s.", at->text);
    bool any = false;
    for (uint32_t i = 0; i < c->symbols.n && !c->bad; i++) {
        struct symbol *s = symbol_at(c, i);
        if (!(s->kinds & p->kinds) || strncmp(name_text(c, s->name), stem, n) != 0)
            continue;
        if (s->kinds & SYM_PART && strchr(name_text(c, s->name) + n, '.') != NULL)
            continue; /* `db.*` must leave db.1.power alone */
        any = true;
        p->visit(c, i, p->context);
    }
    name_used(c, at->text);
    if (!any)
        complain(c, at, "there is no %s whose name begins with '%.60s'", p->what, stem);
}

static void take_one_path(struct compile *c, struct paths *p)
{
    char text[NAME_BYTES_MAX * 4];
    const struct token *at = c->t;
    if (at->kind == T_WORD && at[1].kind == T_DOT && at[2].kind == T_STAR) {
        visit_star(c, p);
    } else if (at->kind == T_WORD && at[1].kind == T_DOTS) {
        take_name_range(c, visit_text, p);
    } else {
        take_path_text(c, text, sizeof text);
        if (!c->bad)
            visit_text(c, at, text, p);
    }
}

bool is_group(const struct compile *c, const struct token *t)
{
    const uint32_t index = t->kind == T_WORD ? symbol_find(c, t->text) : NONE32;
    return index != NONE32 && c->symbols.row[index].kinds & SYM_GROUP;
}

void take_group(struct compile *c, uint16_t kinds, const char *what, symbol_visit visit, void *context)
{
    take_one_path(c, &(struct paths){kinds, what, visit, context});
}

/* A word behind a name that is no name, nor near one, is left to whoever reads on: it knows what may come. */
static bool may_be_name(struct compile *c)
{
    uint8_t next = c->t[1].kind;
    if (symbol_find(c, c->t->text) != NONE32 || next == T_DOT || next == T_DOTS ||
        symbol_elsewhere(c, c->t->text, SYM_ACTOR | SYM_GROUP))
        return true;
    for (uint32_t i = 0; i < c->symbols.n && !token_is(c->t, "keeping") && !diags_full(c->diags); i++) {
        const char *name = name_text(c, c->symbols.row[i].name);
        if (nearest_word(c->t->text, strlen(c->t->text), &name, 1) != NULL)
            return true;
    }
    return false;
}

void take_paths(struct compile *c, uint16_t kinds, const char *what, symbol_visit visit, void *context)
{
    struct paths p = {kinds, what, visit, context};
    if (c->t->kind != T_WORD || word_reserved(c->t->text)) {
        char expected[64];
        snprintf(expected, sizeof expected, "the name of a %s", what);
        complain_expected(c, expected);
    }
    bool must_be_name = true;
    while (!c->bad && c->t->kind == T_WORD && !word_reserved(c->t->text) && (must_be_name || may_be_name(c))) {
        take_one_path(c, &p);
        must_be_name = !c->bad && c->t->kind == T_COMMA && c->t[1].kind == T_WORD && !word_reserved(c->t[1].text);
        if (must_be_name)
            c->t++;
    }
}

uint16_t voter_process(const struct compile *c, const struct lock_plan *lock, uint32_t voter)
{
    return c->threads.row[c->services.row[lock->service + voter].thread].process;
}

/* Names are texts of tokens, which are interned: the same name is the same address. */
uint32_t variable_find(const struct compile *c, const char *name)
{
    for (uint32_t i = c->body.first_variable; i < c->body.vars.n; i++)
        if (c->body.vars.row[i].name == name)
            return i;
    return NONE32;
}

bool lock_is_custom(const struct compile *c, uint32_t lock)
{
    return lock < c->locks.n && c->locks.row[lock].kind == LOCK_CUSTOM;
}

void name_messages(struct compile *c, enum message_group group)
{
    static const struct {
        const char *text;
        enum message_group group;
    } words[MESSAGE_WORDS] = {
#define COMMON(id, text) {text, MESSAGES_COMMON},
#define TRANSACTION(id, text) {text, MESSAGES_OF_TRANSACTIONS},
#define SESSION(id, text) {text, MESSAGES_OF_SESSIONS},
#define REPLICA(id, text) {text, MESSAGES_OF_REPLICAS},
        COMMON_MESSAGES(COMMON) TRANSACTION_MESSAGES(TRANSACTION) SESSION_MESSAGES(SESSION) REPLICA_MESSAGES(REPLICA)};
    for (uint32_t i = 0; i < MESSAGE_WORDS; i++)
        if (words[i].group == group)
            c->out->model.what[i] = name_of(c, words[i].text);
}
