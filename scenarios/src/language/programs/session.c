/* SPDX-License-Identifier: MIT
 *
 * session.c - compiles the steps for sessions. programs_part.h has the conventions.
 *
 *     open SERVER [ttl D [renew D] [trust D] [from answer] [while connected] | for statements] as NAME
 *     keep NAME,  close NAME,  insert ... of NAME
 *
 * A session with `ttl` lives by heartbeats, as in ZooKeeper or etcd. A session without it lasts as long as its
 * connection. A row that is inserted `of` a session ends with that session.
 *
 * Each `open` step gets an entry in c->opens. Several may set the same variable. The index of the first is their common
 * *handle*, which the variable keeps in its field `table`.
 */
#include "model/program/graph.h"
#include "scenarios/src/language/programs/programs_part.h"

#define OPENS_MAX 64u
#define SESSIONS_MAX 30000u

static void take_trait(struct compile *c, struct open_plan *open, const char *word, enum open_trait trait)
{
    need_word(c, word);
    open->traits |= (uint16_t)trait;
}

static void open_option(struct compile *c, struct open_plan *open, struct instr *i, uint32_t *seen)
{
    static const char *const words[] = {"ttl", "renew", "trust", "from", "while", "for", "as"};
    option_once(c, words, 7, seen);
    if (take_word(c, "ttl"))
        open->ttl = take_duration(c, 1);
    else if (take_word(c, "renew"))
        open->renew = take_duration(c, 1);
    else if (take_word(c, "trust"))
        open->trust = take_duration(c, 1);
    else if (take_word(c, "from"))
        take_trait(c, open, "answer", OPEN_FROM_ANSWER);
    else if (take_word(c, "while"))
        take_trait(c, open, "connected", OPEN_WHILE_CONNECTED);
    else if (take_word(c, "for"))
        take_trait(c, open, "statements", OPEN_FOR_STATEMENTS);
    else if (take_word(c, "as"))
        i->var = take_variable(c);
    else
        no_option(c, words, 7);
}

/* Checks the options, and fills in the defaults: renew after a third of the ttl, and trust 99% of it. */
static void finish_session_options(struct compile *c, const struct token *at, struct open_plan *open)
{
    if (open->ttl == 0) {
        if (open->renew != 0 || open->trust != 0)
            complain(c, at, "a session without 'ttl' has no beats; add 'ttl', or remove 'renew' and 'trust'");
        else if (open->traits & ~OPEN_FOR_STATEMENTS)
            complain(c, at,
                     "a session without 'ttl' has no beats; add 'ttl', or remove 'from answer' and "
                     "'while connected'");
        return;
    }
    if (open->traits & OPEN_FOR_STATEMENTS)
        complain(c, at, "a session with 'ttl' outlives its connection; remove 'ttl' or 'for statements'");
    open->renew = open->renew != 0 ? open->renew : (open->ttl + 2) / 3;
    open->trust = open->trust != 0 ? open->trust : open->ttl - open->ttl / 100;
    if (open->renew >= open->ttl || open->renew >= open->trust)
        complain(c, at, "this session is lost before its first beat; make 'renew' shorter than 'ttl' and 'trust'");
}

void note_sessions(struct compile *c)
{
    static const char *const words[SESSION_WORDS] = {"closed",    "expired", "disconnected",
                                                     "keepalive", "crash",   "restore"};
    c->has_sessions = true;
    name_messages(c, MESSAGES_OF_SESSIONS);
    for (uint32_t i = 0; i < SESSION_WORDS; i++)
        c->out->model.session_words[i] = name_of(c, words[i]);
}

static void check_section(struct compile *c, const struct token *at, enum op op)
{
    if (c->body.section == SECTION_RENEW || (c->body.section == SECTION_RELEASE && op != OP_CLOSE))
        complain(c, at, "a lock opens and keeps its session in 'to acquire:', and closes it in 'to release:'");
}

void step_open(struct compile *c)
{
    const struct token *at = c->t++;
    struct instr i = instr_none(OP_OPEN);
    struct open_plan open = {.server = take_server(c),
                             .lock = c->body.section == SECTION_NONE ? NONE16 : c->body.section_lock};
    check_section(c, at, OP_OPEN);
    uint32_t seen = 0;
    while (!c->bad && c->t->kind != T_END)
        open_option(c, &open, &i, &seen);
    if (i.var == NONE16)
        complain_expected(c, "'as' and a name for the session");
    finish_session_options(c, at, &open);
    if (c->opens.n == OPENS_MAX || c->servers.n * c->runners.n * SESSIONS_PER_THREAD > SESSIONS_MAX)
        complain(c, at, "too many sessions: a case can have %u 'open' steps, and %u pairs of a thread and a server",
                 OPENS_MAX, SESSIONS_MAX / SESSIONS_PER_THREAD);
    if (c->bad || c->arena->failed || c->body.vars.row[i.var].type != TYPE_SESSION)
        return;
    struct variable *v = &c->body.vars.row[i.var];
    i.open = (uint16_t)c->opens.n;
    if (v->table != NONE16 && c->opens.row[v->table].server != open.server)
        complain(c, at, "'%.40s' is used for sessions of two servers; use two names", v->name);
    open.handle = v->table = v->table != NONE16 ? v->table : instr_open(&i);
    if (open.traits & OPEN_FOR_STATEMENTS)
        c->out->model.has_statement_sessions = 1;
    *LIST_ADD(c->arena, &c->opens) = open;
    *LIST_ADD(c->arena, &c->open_places) = token_place(at);
    emit_instr(c, i);
}

bool session_is_next(const struct compile *c)
{
    uint32_t index = c->t->kind == T_WORD ? variable_find(c, c->t->text) : NONE32;
    return index != NONE32 && c->body.vars.row[index].type == TYPE_SESSION;
}

uint16_t take_session(struct compile *c)
{
    const struct token *at = c->t;
    uint16_t var = take_held(c, 1u << TYPE_SESSION, "a session");
    if (var == NONE16)
        complain_expected(c, "a session, as in open db as s");
    else if (c->body.vars.row[var].table == NONE16 && c->diags->total == 0)
        complain(c, at, "no line above opens session '%.40s'", at->text);
    c->bad = c->bad || c->body.vars.row[var].table >= c->opens.n;
    return c->bad ? NONE16 : c->body.vars.row[var].table;
}

void emit_session_step(struct compile *c, enum op op)
{
    struct instr i = instr_none(op);
    check_section(c, c->t - 1, op);
    i.var = session_is_next(c) ? (uint16_t)variable_find(c, c->t->text) : NONE16;
    i.open = take_session(c);
    emit_instr(c, i);
}

void step_close(struct compile *c)
{
    c->t++;
    emit_session_step(c, OP_CLOSE);
}

void take_session_clause(struct compile *c, struct instr *i)
{
    const struct token *name = ++c->t;
    uint16_t open = take_session(c);
    if (c->bad)
        return;
    const struct server_plan *server = &c->servers.row[c->opens.row[open].server];
    if (c->opens.row[open].server != c->tables.row[i->table].server)
        complain(c, name, "session '%.40s' is open at '%.40s', but this table is on another server", name->text,
                 name_text(c, server->name));
    c->t = name;
    i->token_expr = take_expr(c).first;
    if (!c->bad && !c->arena->failed && (c->t != name + 1 || c->exprs.row[instr_token_expr(i)].code != EX_CAPTURE))
        complain(c, name, "'of' takes just the name of a session, and no column may have that name");
}

static void warn_unless_kept(struct compile *c, uint32_t open)
{
    for (uint32_t i = 0; i < c->code.n; i++)
        if (c->code.row[i].op == OP_KEEP_SESSION && instr_open(&c->code.row[i]) == c->opens.row[open].handle)
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, c->open_places.row[open],
              "nobody keeps this session, so it ends after its ttl; add 'keep' and its name below");
}

/* Warns if an `open` can follow a `keep` of the same variable without a `close` between them. Handlers are not
 * followed, because a new session is normal there. */
static void warn_if_reopened(struct compile *c, uint32_t handle)
{
    struct worklist steps = worklist_new(c->arena, c->code.n);
    for (uint32_t i = 0; i < c->code.n; i++)
        if (c->code.row[i].op == OP_KEEP_SESSION && instr_open(&c->code.row[i]) == handle)
            worklist_add(&steps, i);
    for (uint32_t at; worklist_take(&steps, &at);) {
        const struct instr *k = &c->code.row[at];
        if (k->op == OP_CLOSE && instr_open(k) == handle)
            continue;
        if (k->op == OP_OPEN && c->opens.row[instr_open(k)].handle == handle)
            diag_warn(c->checks->warnings, DIAG_WARNING, c->open_places.row[instr_open(k)],
                      "this 'open' stops the 'keep' of the earlier session in its variable; 'close' that session "
                      "first, or use another variable");
        worklist_add_successors(&steps, c->code.row, at);
    }
}

void finish_sessions(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    if (c->opens.n == 0)
        return;
    m->n_opens = c->opens.n;
    m->opens = c->opens.row;
    m->sessions_per_server = c->runners.n * SESSIONS_PER_THREAD;
    bool connects = false;
    for (uint32_t i = 0; i < c->opens.n; i++) {
        connects |= c->opens.row[i].ttl == 0;
        if (c->opens.row[i].ttl > 0 && c->opens.row[i].lock == NONE16 && c->checks != NULL) {
            warn_unless_kept(c, i);
            warn_if_reopened(c, c->opens.row[i].handle);
        }
    }
    m->n_connections += connects ? c->servers.n * m->sessions_per_server : 0;
}
