/* SPDX-License-Identifier: MIT
 *
 * warnings.c - the linter: finds lines of a compiled case that are valid, but test less than their author thinks.
 *
 * find_warnings(), at the end, runs for each case that has no errors. It calls the independent checks of this file and
 * of the others in this folder. To avoid false alarms, many checks skip:
 *
 *  - generated lines (`origin != 0`), which the user did not write;
 *  - a line that another case may need;
 *  - a case whose safeguards ("gates") were switched from outside the file, which gates_same() tells.
 *
 * *Idle* means "without effect" here.
 */
#include <stdio.h>
#include <string.h>

#include "model/program/graph.h"
#include "model/program/summary.h"
#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/syntax/hints.h"

/* --- a table of jobs or locks without `as` ---------------------------------------------------------- */

/* Evidence that a table is used as a lock or queue. The built-in rules check it only if it says `as lock` or `as
 * queue`, so a note suggests that line, with guessed columns. A name is NULL if no statement shows it. */
struct usage {
    bool changed, claimed;
    const char *owner, *until, *state; /* columns that are set to `me`, to `now + ...`, and to a text */
    const char *running, *done;        /* the texts that most likely mean these states */
};

#define DONE_STATES "done finished complete completed succeeded sent"
#define CLAIMED_STATES "running claimed taken locked busy working processing in-progress in_progress"
#define UNTIL_WORDS "until expires expiry expiration deadline"
#define CLAIM_COLUMNS "locked_by locked-by claimed_by claimed-by leased_by leased-by"

/* Whether the expression has an op with this code and arg. An arg of NONE32 matches any. */
static bool expr_has(const struct compile *c, uint32_t expr, enum expr_code code, uint32_t arg)
{
    for (; expr != NONE32 && c->exprs.row[expr].code != EX_END; expr++)
        if (c->exprs.row[expr].code == code && (arg == NONE32 || c->exprs.row[expr].arg == arg))
            return true;
    return false;
}

/* The last word says what the rows are: mail_jobs and MailJobs hold jobs, job_results does not. */
static const char *last_word(const char *name)
{
    const char *last = name;
    for (const char *p = name; *p != '\0'; p++)
        if (*p == '_' || *p == '-' || (lower_case(*p) == *p && lower_case(p[1]) != p[1]))
            last = p + 1;
    return last;
}

static void study_set(struct compile *c, const struct instr *step, const struct set_plan *set, struct usage *u)
{
    const struct statement_plan *s = &c->statements.row[step->statement];
    const struct expr_op *value = &c->exprs.row[set->expr];
    const char *column = name_text(c, column_at(c, step->table, set->column)->name);
    bool tested = expr_has(c, s->where, EX_COLUMN, set->column);
    if (value->code == EX_CAPTURE && expr_has(c, c->captures.row[s->captures.first + value->arg], EX_ME, NONE32)) {
        u->owner = u->owner == NULL || tested ? column : u->owner;
        u->claimed |= tested || expr_has(c, s->where, EX_NOW, NONE32) || word_among(column, CLAIM_COLUMNS);
    } else if (expr_has(c, set->expr, EX_NOW, NONE32) && expr_has(c, set->expr, EX_ADD, NONE32)) {
        u->until = column;
        u->claimed |= tested;
    } else if (word_among(last_word(column), UNTIL_WORDS) || word_among(column, "expires_at expires-at")) {
        u->until = column;
    } else if (value->code == EX_CONST && value->tag == TAG_TEXT && step->op == OP_UPDATE) {
        const char *text = name_text(c, (name_id)value->imm);
        bool claims = word_among(text, CLAIMED_STATES), first = step->row == NONE16 && step->job_var == NONE16;
        u->claimed |= tested && (claims || first);
        if (u->running != NULL && u->state != column)
            return;
        if (claims) {
            u->done = u->state == column ? u->done : NULL;
            u->state = column;
            u->running = text;
        } else if (u->done == NULL || !word_among(u->done, DONE_STATES)) {
            u->state = column;
            u->done = text;
        }
    }
}

static struct usage usage_of(struct compile *c, uint32_t table)
{
    struct usage u = {0};
    for (uint32_t i = 0; i < c->code.n; i++) {
        const struct instr *step = &c->code.row[i];
        if (step->table != table || step->statement == NONE32 || step->flags & STEP_IN_SECTION)
            continue;
        struct ids sets = c->statements.row[step->statement].sets;
        u.changed = true;
        for (uint32_t k = 0; k < sets.n; k++)
            study_set(c, step, &c->sets.row[sets.first + k], &u);
    }
    return u;
}

/* In any case of the file: an author who writes `[watched] as queue` needs no note. */
static bool has_as_line(const struct scenario *s, const struct line *table)
{
    for (const struct line *line = table + 1; line < s->src.lines.row + table->end; line++)
        if (line->n > 0 && token_is(line_start(s, line), "as"))
            return true;
    return false;
}

static bool is_on_another_line(const struct scenario *s, const struct token *word)
{
    for (const struct token *t = s->src.tokens.row; t < LIST_END(&s->src.tokens); t++)
        if (t->line != word->line && t->origin == 0 && token_is(t, word->text))
            return true;
    return false;
}

/* An `as` line creates the columns that it names, so a wrong name there is no error. */
static void warn_of_empty_columns(struct compile *c, const struct line *table)
{
    for (const struct line *line = table + 1; line < c->s->src.lines.row + table->end; line++) {
        if (line->n == 0 || !token_is(line_start(c->s, line), "as"))
            continue;
        for (const struct token *t = line_start(c->s, line) + 2; t->kind == T_WORD && t[1].kind == T_WORD; t += 2) {
            if (!word_among(t->text, "owner token until"))
                break;
            if (!is_on_another_line(c->s, t + 1))
                diag_warn(c->checks->warnings, DIAG_WARNING, token_place(t + 1),
                          "no row or statement has the column '%.60s'; after '%s', name the column that they use",
                          t[1].text, t->text);
        }
    }
}

static void note_unwatched_table(struct compile *c, uint32_t table)
{
    const char *name = name_text(c, c->tables.row[table].name);
    const struct line *line = source_line(&c->s->src, symbol_at(c, symbol_find(c, name))->line[1]);
    if (line_start(c->s, line)->origin != 0)
        return;
    if (has_as_line(c->s, line)) {
        warn_of_empty_columns(c, line);
        return;
    }
    struct usage u = usage_of(c, table);
    bool locks = word_among(last_word(name), "lock locks lease leases mutex mutexes leader shedlock");
    bool jobs = word_among(last_word(name), "job jobs task tasks queue");
    if (!u.changed || !(locks || jobs || u.claimed))
        return;
    jobs = jobs || (!locks && u.state != NULL);
    char done[2 * NAME_BYTES_MAX + 16] = "", running[sizeof done] = "";
    if (jobs && u.running != NULL)
        (void)snprintf(running, sizeof running, " running %.64s = \"%.64s\"", u.state, u.running);
    if (jobs)
        (void)snprintf(done, sizeof done, " done %.64s = \"%.64s\"", u.state != NULL ? u.state : "state",
                       u.done != NULL ? u.done : "done");
    diag_warn(c->checks->warnings, DIAG_NOTE, token_place(line_start(c->s, line) + 1),
              "no rule for %s watches table '%s'; add 'as %s owner %s%s%s%s%s' indented below this line%s",
              jobs ? "jobs" : "locks", name, jobs ? "queue" : "lock", u.owner != NULL ? u.owner : "COLUMN",
              u.until != NULL ? " until " : "", u.until != NULL ? u.until : "", running, done,
              u.owner != NULL ? "" : ", and set COLUMN to me where a node takes a row");
}

/* --- rows that never expire, or at once ---------------------------------------------------------------- */

/* The first such word on this line or below it. NULL: there is none. */
static const struct token *word_within(const struct scenario *s, const struct line *head, const char *word)
{
    for (const struct line *line = head; line < s->src.lines.row + head->end; line++)
        for (uint32_t k = 0; k < line->n; k++)
            if (token_is(line_token(s, line, k), word))
                return line_token(s, line, k);
    return NULL;
}

/* Whether a time lies before the wall clock's start. 0s does not count, because it means "already over" on purpose. */
static bool is_before_start(struct value time) { return time.tag == TAG_NS && time.v > 0 && time.v < WALL_START; }

static bool sets_time_before_start(const struct model_plan *p, const struct instr *k, uint32_t column)
{
    const struct ids sets = p->statements[k->statement].sets;
    for (uint32_t i = sets.first; i < sets.first + sets.n; i++) {
        const struct expr_op *value = &p->exprs[p->sets[i].expr];
        if (p->sets[i].column == column && expr_is_constant(p, p->sets[i].expr))
            return is_before_start((struct value){value->imm, value->tag});
    }
    return false;
}

static void warn_of_expiry(struct compile *c, uint16_t table)
{
    const struct model_plan *p = &c->out->model;
    const struct table_plan *t = &c->tables.row[table];
    const char *name = name_text(c, t->name);
    const struct line *line = source_line(&c->s->src, symbol_at(c, symbol_find(c, name))->line[1]);
    const struct token *expire = t->expiry == 0 ? NULL : word_within(c->s, line, "expire");
    if (expire == NULL || expire->origin != 0 || !token_is(expire + 1, "at"))
        return;
    const struct token *column = expire + 2;
    if (!is_on_another_line(c->s, column))
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(column),
                  "no row or statement has the column '%.60s', so no row expires; name the column that they use",
                  column->text);
    for (uint32_t row = t->first_row; row < (uint32_t)t->first_row + t->rows && t->kind == TABLE_PLAIN; row++) {
        const struct cell_plan *at = &c->cells.row[cell_at(p, row, t->expiry - 1U)];
        if (c->rows.row[row].listed && is_before_start((struct value){at->v, at->tag}))
            diag_warn(
                c->checks->warnings, DIAG_WARNING, token_place(column),
                "row '%.130s' expires at once, because `now` begins at 12h; for 30s after the start, write 12h30s",
                name_text(c, c->rows.row[row].name));
    }
    for (uint32_t pc = 0; pc < c->code.n; pc++) {
        const struct instr *k = &c->code.row[pc];
        if (k->table == table && k->origin == 0 && k->statement != NONE32 &&
            sets_time_before_start(p, k, t->expiry - 1U))
            diag_warn(c->checks->warnings, DIAG_WARNING,
                      token_place(line_start(c->s, source_line(&c->s->src, k->line))),
                      "this row expires at once, because '%.60s' is a point in time; write 'now +' before its value",
                      column->text);
    }
}

/* --- a fault that stops nothing ----------------------------------------------------------------------- */

/* With `node zk`, the name zk means that node's program, even if it has none and services run at zk. */
static void warn_of_idle_target(struct compile *c, uint8_t kind, struct ids struck, uint32_t number)
{
    if (fault_table[kind].hits != HITS_PROCESSES || kind_has(kind, KIND_TIMING) || struck.n != 1)
        return;
    const struct process_plan *node = &c->processes.row[c->ids.row[struck.first]];
    for (uint32_t i = 0; c->actors.row[node->first_thread].kind == ACTOR_IDLE && i < c->processes.n; i++) {
        const struct process_plan *service = &c->processes.row[i];
        if (service == node || service->machine != node->machine)
            continue;
        const char *name = name_text(c, node->name);
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, number))),
                  "node '%s' has no program, and this fault does not stop '%s' on its machine; name that service "
                  "here, or remove '%s' from its 'node' line",
                  name, name_text(c, service->name), name);
        return;
    }
}

static bool are_nodes(const struct compile *c, struct ids processes)
{
    for (uint32_t i = processes.first; i < processes.first + processes.n; i++) {
        uint16_t kind = c->actors.row[c->processes.row[c->ids.row[i]].first_thread].kind;
        if (kind != ACTOR_CLIENT && kind != ACTOR_IDLE)
            return false;
    }
    return processes.n > 0;
}

/* Warns of a network fault between nodes that never talk, which a search would call harmless. Only a ping or a `send`
 * goes from node to node. */
static void warn_of_silent_link(struct compile *c, const struct fault_plan *f)
{
    uint16_t hits = fault_table[f->kind].hits;
    if ((hits != HITS_LINKS && hits != HITS_MESSAGE && hits != HITS_CONNECTIONS) || !are_nodes(c, f->a) ||
        !are_nodes(c, f->b))
        return;
    for (uint32_t i = 0; i < c->s->src.tokens.n; i++) /* of any case, for cases share their faults */
        if (hits != HITS_CONNECTIONS && (token_is(&c->s->src.tokens.row[i], "ping") ||
                                         token_is(&c->s->src.tokens.row[i], "send") || c->out->model.native != NULL))
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, f->line))),
              "no message goes this way, so this fault does nothing; name a node and a service that it uses, "
              "not the node on which that service runs");
}

/* Only a file with one case gets this warning: cases share their faults, and some may lack the handler on purpose. */
static void warn_of_unhandled_timeout(struct compile *c, const struct fault_plan *f)
{
    if (fault_table[f->kind].symptom != SYMPTOM_TIMEOUT || c->s->cases.n > 1 ||
        !gates_same(c->off, c->s->cases.row[0].off))
        return;
    for (uint16_t i = 0; i < (uint16_t)c->processes.n; i++)
        if ((f->all || ids_hold(&c->out->sim, f->a, i)) && process_handles_effect_timeout(&c->out->model, i))
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, f->line))),
              "this fault does nothing, because a side effect times out only where its program handles that; "
              "give the 'effect' step a 'retry' or an 'on timeout'");
}

static void warn_of_throw_without_work(struct compile *c, const struct fault_plan *f)
{
    if (f->kind != FAULT_THROW || c->s->cases.n > 1 || !gates_same(c->off, c->s->cases.row[0].off))
        return;
    for (uint16_t i = 0; i < (uint16_t)c->processes.n; i++)
        if ((f->all || ids_hold(&c->out->sim, f->a, i)) && process_can_throw(&c->out->model, i))
            return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, f->line))),
              "this fault does nothing, because only a 'work' step throws an exception; add one, as in work 1s");
}

static void warn_of_kept_memory(struct compile *c, const struct fault_plan *f)
{
    if (f->kind != FAULT_CRASH || f->losing == LOSING_MEMORY || f->losing == LOSING_EVERYTHING ||
        f->duration == NS_NEVER || !gates_same(c->off, c->s->cases.row[c->case_index].off))
        return;
    for (uint32_t i = f->a.first; i < f->a.first + f->a.n; i++) {
        if (!process_may_lose_memory(&c->out->model, c->ids.row[i]))
            continue;
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, source_line(&c->s->src, f->line))),
                  "'%s' keeps its rows in this crash, although they are 'in memory'; add 'losing memory' here, or "
                  "'with durable-grant' to the case if every change is saved",
                  name_text(c, c->processes.row[c->ids.row[i]].name));
        return;
    }
}

static bool hits_a_saver(const struct compile *c, const struct fault_plan *f)
{
    const struct model_plan *p = &c->out->model;
    for (uint32_t client = 0; client < p->n_clients; client++)
        if ((f->all || ids_hold(p->sim, f->a, process_of_client(p, client))) && program_syncs(p, client))
            return true;
    return false;
}

static void warn_of_idle_fault(struct compile *c, const struct fault_plan *f)
{
    warn_of_idle_target(c, f->kind, f->a, f->line);
    if (kind_has(f->kind, KIND_DISK) && !hits_a_saver(c, f) && gates_same(c->off, c->s->cases.row[c->case_index].off))
        warn_of_misreading(c, line_start(c->s, source_line(&c->s->src, f->line)),
                           "this fault does nothing%s, because it holds up only 'save', and no node that it hits has "
                           "that step; for a service, use 'slow'",
                           c->s->cases.n > 1 ? " in some case" : "");
    warn_of_silent_link(c, f);
    warn_of_unhandled_timeout(c, f);
    warn_of_throw_without_work(c, f);
}

/* --- a node on a protocol's server ------------------------------------------------------------------------ */

/* Warns of a node with the default name of a protocol's server. They are one machine, which existing files rely on. */
static void warn_of_shared_server(struct compile *c, const struct runner *runner)
{
    const char *name = name_text(c, symbol_at(c, runner->symbol)->name);
    const struct token *server = default_server(c, name);
    if (server != NULL && line_kept(c->s, source_line(&c->s->src, server->line), c->case_index, c->off))
        warn_of_misreading(c, runner->at,
                           "the protocol in line %u calls its server '%.40s' too, so both are one machine; rename the "
                           "node, or name the server in that line",
                           server->line, name);
}

/* --- a kind of token where there are no tokens ---------------------------------------------------------- */

static void warn_of_token_mode(struct compile *c)
{
    const struct case_row *row = &c->s->cases.row[c->case_index];
    if (row->token_mode == NONE16 || !gates_same(c->off, row->off) || c->locks.n == 0)
        return;
    for (uint32_t i = 0; i < c->locks.n; i++)
        if (!c->locks.row[i].tokenless)
            return;
    for (const struct token *t = line_token(c->s, &c->s->src.lines.row[row->line], 2); t->kind != T_END; t++)
        if (token_is(t, "token"))
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(t),
                      "'with token %s' is about fencing tokens, and no lock of this case gives any; remove it. The "
                      "safeguard release-token models a random value that marks the owner",
                      t[1].text);
}

/* --- a safeguard that guards nothing ---------------------------------------------------------------------- */

/* A lesson's case is exempt: the student's line may be what the safeguard guards. */
static void warn_of_idle_gates(struct compile *c)
{
    const struct case_row *row = &c->s->cases.row[c->case_index];
    if (row->without_all || row->to_mend || !gates_same(c->off, row->off))
        return;
    uint32_t idle = ((row->with_all ? 0 : row->with) | row->without) & c->out->idle;
    const char *said = "with";
    for (const struct token *t = line_token(c->s, &c->s->src.lines.row[row->line], 2);
         t < &c->s->src.tokens.row[row->result]; t++) {
        int32_t gate = t->kind == T_WORD ? gate_find(&c->s->own_gates, t->text) : -1;
        said = token_is(t, "with") || token_is(t, "without") ? t->text : said;
        if (gate >= 0 && idle >> gate & 1)
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(t), "'%s %s' changes nothing in this case: %s",
                      said, t->text, gate_idle_because(&c->out->model, (enum gate)gate));
    }
}

/* --- a first value that nobody uses ------------------------------------------------------------------------ */

static bool is_used(const struct compile *c, uint32_t reg)
{
    for (const struct instr *step = c->code.row; step < LIST_END(&c->code); step++)
        if (step_is(step, ON_REGISTER) &&
            (step->name_expr != NONE32 ? step->store == c->registers.row[reg].store : step->reg == reg))
            return true;
    return false;
}

/* The user's line that declares the store. NULL also if a step that this case leaves out may use the store. */
static const struct line *line_of_store(const struct compile *c, const char *name)
{
    const struct line *found = NULL;
    for (const struct line *line = c->s->src.lines.row; line < LIST_END(&c->s->src.lines); line++) {
        if (line->n == 0)
            continue;
        const struct token *t = line_start(c->s, line);
        if (line_kept(c->s, line, c->case_index, c->off))
            found = token_is(t, "store") && token_is(t + 1, name) && t->origin == 0 ? line : found;
        else if ((line->depth > 0 || line_is_program(c->s, line)) && word_within(c->s, line, name) != NULL)
            return NULL;
    }
    return found;
}

static void warn_of_first_value(struct compile *c, uint32_t reg)
{
    const struct register_plan *r = &c->registers.row[reg];
    if (r->first_tag == TAG_NONE || is_used(c, reg))
        return;
    const char *name = name_text(c, r->name), *store = name_text(c, c->stores.row[r->store].name);
    const struct line *line = line_of_store(c, store);
    const char **used = arena_alloc(c->arena, c->registers.n * sizeof *used);
    if (line == NULL || used == NULL)
        return;
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->registers.n; i++)
        if (c->registers.row[i].store == r->store && is_used(c, i))
            used[n++] = name_text(c, c->registers.row[i].name);
    const char *near = nearest_word(name, strlen(name), used, n);
    const struct token *at = word_within(c->s, line, r->lone ? store : name + strlen(store) + 1);
    if (n == 0)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(at != NULL ? at : line_start(c->s, line)),
                  "'%s' has a first value, but no step reads or writes it", name);
    else
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(at != NULL ? at : line_start(c->s, line)),
                  "'%s' has a first value, but no step reads or writes it; did you mean '%s'?", name,
                  near != NULL ? near : used[0]);
}

/* --- an `on` or `else` whose own step is left out -------------------------------------------------------- */

/* The step above this line in the same block, whether or not the case keeps it. NULL: there is none. */
static const struct line *step_above(const struct scenario *s, const struct line *line)
{
    uint32_t depth = line->depth;
    while (line > s->src.lines.row) {
        line--;
        if (line->n > 0 && line->depth < depth)
            return NULL;
        if (line->n > 0 && line->depth == depth && !token_is(line_start(s, line), "on") &&
            !token_is(line_start(s, line), "else"))
            return line;
    }
    return NULL;
}

/* Whether no case has both steps, as with [fixed] and [-fixed]. Such steps can share a handler. */
static bool are_alternatives(const struct scenario *s, const struct line *a, const struct line *b)
{
    for (uint32_t i = 0; i < s->cases.n; i++)
        if (line_kept(s, a, i, s->cases.row[i].off) && line_kept(s, b, i, s->cases.row[i].off))
            return false;
    return line_token(s, a, 0)->kind == T_OPEN;
}

static void warn_of_orphan(struct compile *c, const struct line *line)
{
    const struct token *word = line_start(c->s, line);
    if (word->origin != 0 || !(token_is(word, "on") || token_is(word, "else")))
        return;
    const struct line *own = step_above(c->s, line), *step = own;
    while (step != NULL && !line_kept(c->s, step, c->case_index, c->off))
        step = step_above(c->s, step);
    if (step == own || (step != NULL && are_alternatives(c->s, step, own)))
        return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(word),
              "where line %u is left out, this '%s' belongs to %s; give it the same [...] as that line", own->number,
              word->text, step != NULL ? "an earlier step" : "the whole program");
}

static bool starts_as_zero(const struct model_plan *p, const struct table_plan *t, uint16_t column)
{
    for (uint32_t row = 0; row < t->rows; row++) {
        const struct cell_plan *cell = &p->cells[t->first_cell + row * t->columns + column];
        if ((cell->tag == TAG_INT || cell->tag == TAG_NS) && cell->v == 0)
            return true;
    }
    return false;
}

/* Warns of a division by zero in a table's `alive`. No step evaluates that condition, so no run reports the error. */
static void warn_of_zero_divisor(struct compile *c, const struct table_plan *t)
{
    const struct model_plan *p = &c->out->model;
    uint16_t divisor = NONE16;
    for (uint32_t i = t->alive; i != NONE32 && p->exprs[i].code != EX_END; i++) {
        const struct expr_op *op = &p->exprs[i];
        if (op->code == EX_AND || op->code == EX_OR) /* it may test the divisor first */
            return;
        if (op->code == EX_COLUMN && (op[1].code == EX_DIV || op[1].code == EX_REMAINDER) &&
            starts_as_zero(p, t, op->arg))
            divisor = op->arg;
    }
    for (uint32_t i = 0; i < c->sets.n && divisor != NONE16; i++)
        if (c->sets.row[i].column == divisor)
            return;
    const uint32_t symbol = divisor == NONE16 ? NONE32 : symbol_find(c, name_text(c, t->name));
    for (const struct token *word = c->s->src.tokens.row; symbol != NONE32 && word < LIST_END(&c->s->src.tokens);
         word++)
        if (word->line >= symbol_at(c, symbol)->line[1] && token_is(word, "alive")) {
            warn_of_misreading(c, word,
                               "this is a division by zero, so every lease counts as over; give '%.40s' another value",
                               name_text(c, p->columns[t->first_column + divisor].name));
            return;
        }
}

void find_warnings(struct compile *c)
{
    for (uint32_t i = 0; i < c->s->src.lines.n;) {
        const struct line *line = &c->s->src.lines.row[i];
        bool kept = line->n > 0 && line_kept(c->s, line, c->case_index, c->off);
        if (kept && line->depth > 0)
            warn_of_orphan(c, line);
        i = kept || line->n == 0 ? i + 1 : line->end;
    }
    for (uint32_t i = 0; i < c->runners.n; i++)
        warn_of_shared_server(c, &c->runners.row[i]);
    warn_of_token_mode(c);
    warn_of_idle_gates(c);
    for (uint32_t i = 0; i < c->registers.n; i++)
        warn_of_first_value(c, i);
    for (uint32_t i = 0; i < c->code.n; i++)
        warn_of_null(c, &c->code.row[i]);
    warn_of_stale_readings(c);
    warn_of_mixed_times(c);
    warn_of_idle_lines(c);
    collect_names(c);
    for (uint32_t i = 0; i < c->tables.n; i++) {
        note_unwatched_table(c, i);
        warn_of_zero_divisor(c, &c->tables.row[i]);
        warn_of_expiry(c, (uint16_t)i);
    }
    for (uint32_t i = 0; i < c->faults.n; i++) {
        warn_of_idle_fault(c, &c->faults.row[i]);
        warn_of_kept_memory(c, &c->faults.row[i]);
    }
    for (uint32_t i = 0; i < c->mays.n; i++)
        warn_of_idle_fault(c, &c->mays.row[i]);
}
