/* SPDX-License-Identifier: MIT
 *
 * served_by.c - compiles `store db served by NODES` and the same for a lock: a service that the user's own nodes
 * implement.
 *
 * Clients use the usual steps, such as `write` and `acquire`. Their requests reach the serving nodes as messages, with
 * the kinds and fields in the tables below. The kinds before SERVED_ANSWER are requests, and the rest are replies.
 * find_message_fields() numbers these fields first, so their numbers are their indices in served_field_word.
 */
#include "model/program/graph.h"
#include "scenarios/src/language/programs/programs_part.h"
#include "scenarios/src/language/syntax/hints.h"

const char *const served_kind_word[SERVED_KINDS] = {"read",    "write",  "fence",   "acquire",  "renew",
                                                    "release", "answer", "refusal", "redirect", "answer"};
const char *const served_field_word[SERVED_FIELDS] = {"id",  "key",        "value",   "token", "lock",
                                                      "ttl", "if-version", "version", "error", "to"};
static const char *const fields_of[SERVED_KINDS] = {[SERVED_READ] = "id key",
                                                    [SERVED_WRITE] = "id key value token lock if-version",
                                                    [SERVED_FENCE] = "id key token lock",
                                                    [SERVED_ACQUIRE] = "id lock ttl",
                                                    [SERVED_RENEW] = "id token lock ttl",
                                                    [SERVED_RELEASE] = "id token lock",
                                                    [SERVED_ANSWER] = "id value version",
                                                    [SERVED_REFUSAL] = "id error",
                                                    [SERVED_REDIRECT] = "id to",
                                                    [SERVED_GRANT] = "id token"};

bool is_served_message(const struct compile *c, bool is_reply, const char *kind, const char *field)
{
    for (uint32_t i = is_reply ? SERVED_ANSWER : 0; c->has_served && i < (is_reply ? SERVED_KINDS : SERVED_ANSWER); i++)
        if ((kind == NULL || strcmp(kind, served_kind_word[i]) == 0) &&
            (field == NULL || word_among(field, fields_of[i])))
            return true;
    return false;
}

static void declare_messages(struct compile *c, struct served_plan *p)
{
    p->first_send = (uint16_t)c->sends.n;
    for (uint32_t kind = 0; kind < SERVED_KINDS; kind++) {
        struct send_plan *send = LIST_ADD(c->arena, &c->sends);
        *send = (struct send_plan){0};
        p->kind_name[kind] = name_of(c, served_kind_word[kind]);
        for (uint32_t field = 0; field < SERVED_FIELDS; field++)
            if (word_among(served_field_word[field], fields_of[kind])) {
                send->field[send->n].number = (uint16_t)field;
                send->field[send->n].expr = NONE32;
                send->field[send->n++].name = name_of(c, served_field_word[field]);
            }
    }
}

struct servers {
    LIST(uint16_t) processes;
    const struct token *name;
};

static bool node_has_step(const struct compile *c, uint32_t node, const char *word)
{
    for (const struct token *step = c->s->src.tokens.row; (step = next_step(c, step, word)) != NULL;)
        if (node_may_run(c, node, step))
            return true;
    return false;
}

static void add_server(struct compile *c, uint32_t node, void *context)
{
    struct servers *all = context;
    const struct native_plan *native = c->out->model.native;
    if (!has_program(c, symbol_at(c, node)->program) || !node_has_step(c, node, native != NULL ? "native" : "receive"))
        complain(c, all->name, "'%.40s' takes no requests; give it a program with 'receive' or 'native'",
                 name_text(c, symbol_at(c, node)->name));
    else if (native != NULL && !native->code->serves)
        complain(c, all->name, "the C code takes no requests; set the callback `request` in fencepost_setup()");
    *LIST_ADD(c->arena, &all->processes) = symbol_at(c, node)->program;
}

static bool marks_a_line(const struct compile *c, const char *gate)
{
    for (const struct token *t = c->s->src.tokens.row + 1; t < LIST_END(&c->s->src.tokens); t++)
        if (token_is(t, gate) && (t[-1].kind == T_OPEN || t[1].kind == T_CLOSE))
            return true;
    return false;
}

/* Rejects safeguards on the `case` line that would do nothing: the case has no built-in server that implements them,
 * and no line has them as a filter. */
static void refuse_safeguards(struct compile *c, const struct served_plan *p)
{
    bool has_store = c->tables.n > 0, has_lock = c->tables.n + c->queues.n > 0;
    for (uint32_t i = 0; i < c->services.n; i++) {
        has_store |= p->service[i].servers == 0 && c->services.row[i].store != NONE16;
        has_lock |= p->service[i].servers == 0 && c->services.row[i].lock != NONE16;
    }
    for (uint32_t g = 0; g < GATES; g++) {
        const char *name = gate_table[g].name;
        if (!marks_a_line(c, name) &&
            ((!has_store && word_among(name, "store-token atomic-check lasting-fence")) ||
             (!has_lock &&
              word_among(
                  name,
                  "strict-majority durable-grant monotonic-token fresh-identity release-token safe-clock one-clock"))))
            c->out->gates_of_no_server |= 1U << g;
    }
    const struct line *line = &c->s->src.lines.row[c->s->cases.row[c->case_index].line];
    for (const struct token *t = line_start(c->s, line) + 2; !line->implied && t->kind != T_END; t++)
        for (uint32_t left = c->out->gates_of_no_server; left != 0; left &= left - 1)
            if (token_is(t, gate_table[lowest_bit(left)].name))
                diag_add(
                    c->diags, token_place(t),
                    "only a built-in server has the safeguard '%s'; remove it, or pass it to your nodes with '[%s] "
                    "let my.NAME = 1'",
                    t->text, t->text);
}

void plan_served(struct compile *c)
{
    struct served_plan plan = {
        .service = c->has_served ? arena_alloc(c->arena, (c->services.n + 1) * sizeof *plan.service) : NULL};
    bool serves = false;
    for (const struct symbol *s = c->symbols.row; plan.service != NULL && s < LIST_END(&c->symbols); s++) {
        struct servers all = {.name = s->served_by};
        if (s->served_by == NULL)
            continue;
        serves = true;
        c->bad = false;
        c->line = source_line(&c->s->src, s->served_by->line);
        visit_name(c, s->served_by, SYM_NODE, "node", add_server, &all);
        if (c->replicas.n > 0)
            complain(c, s->served_by, "a case with replicas cannot have 'served by'");
        plan.service[s->kinds & SYM_STORE ? c->stores.row[s->store].service : c->locks.row[s->lock].service] =
            (struct served_service){all.processes.row, all.processes.n, s->retry};
    }
    struct served_plan *p = serves ? arena_alloc(c->arena, sizeof *p) : NULL;
    if (p == NULL)
        return;
    *p = plan;
    c->out->model.served = p;
    declare_messages(c, p);
    c->out->model.sends = c->sends.row;
    c->out->model.n_sends = c->sends.n;
    refuse_safeguards(c, p);
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        if (k->op == OP_FORCE_RELEASE && c->locks.row[k->lock].served)
            diag_add(c->diags, token_place(line_start(c->s, source_line(&c->s->src, k->line))),
                     "a served lock has no 'force-release'; let its lease run out");
}
