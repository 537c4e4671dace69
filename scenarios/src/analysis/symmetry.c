/* SPDX-License-Identifier: MIT
 *
 * symmetry.c - see symmetry.h. We hash the case twice: as it is, and with the two names swapped wherever they occur.
 *
 * The compiler has turned each group into one step, term or line for each member. So the hash must not depend on an
 * order that means nothing: it sums the processes, the lines of rules, the sends of one broadcast, and the operands of
 * `and`, `or` and `+`. Every other order counts.
 *
 * A program can also tell nodes apart without naming one, by an order of their names: see name_order.h.
 */
#include "scenarios/src/analysis/symmetry.h"

#include <string.h>

#include "scenarios/src/analysis/name_order.h"
#include "scenarios/src/language/syntax/words.h"
#include "sim/base/shortcut.h"

/* A clause or declaration that is not hashed here cannot tell two nodes apart, and a search would then miss runs. So
 * hash all that a new word adds to a case, or show that it cannot name a node. Only then raise this number. */
#define COUNT_WORD(...) +1 /* NOLINT(bugprone-macro-parentheses) */
static_assert(0 TOP_WORDS(COUNT_WORD) INNER_WORDS(COUNT_WORD) == 157, "symmetry.c has not seen a new word");

struct swap {
    const struct compiled *c;
    const struct model_plan *p;
    const char *name[2];
    bool is_swapped;
};

static uint64_t hash_all(const uint64_t *words, size_t n)
{
    uint64_t h = 0;
    for (size_t i = 0; i < n; i++)
        h = hash_step(h, words[i]);
    return hash_mix(h);
}
#define HASH(...) hash_all((const uint64_t[]){__VA_ARGS__}, sizeof((const uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))

/* --- names -------------------------------------------------------------------------------------------------------- */

static uint64_t of_text(const struct swap *x, const char *text)
{
    uint64_t h = 0;
    for (const char *at = text; *at != '\0'; at += *at != '\0') {
        const size_t n = strcspn(at, NAME_SEPARATORS);
        uint64_t part = hash_bytes(at, n);
        for (uint32_t i = 0; i < 2; i++) {
            if (strncmp(at, x->name[i], n) != 0 || x->name[i][n] != '\0')
                continue;
            const char *as = x->name[x->is_swapped ? 1 - i : i];
            part = hash_bytes(as, strlen(as));
        }
        at += n;
        h = hash_step(hash_step(h, part), (uint8_t)*at);
    }
    return h;
}

static uint64_t of_name(const struct swap *x, uint32_t name)
{
    return name == NONE16 ? 0 : of_text(x, x->p->sim->names->text[name]);
}

/* A fault or trigger that takes only one kind of message has 1 + its name, and any other has 0. */
static uint64_t of_message_kind(const struct swap *x, uint32_t what) { return what == 0 ? 0 : of_name(x, what - 1); }

static uint64_t of_process(const struct swap *x, int64_t process)
{
    return process < 0 || process == NONE16 ? 0 : of_name(x, x->p->sim->processes[process].name);
}

static uint64_t of_machine(const struct swap *x, uint32_t machine)
{
    return of_name(x, x->p->sim->machines[machine].name);
}

static uint64_t of_value(const struct swap *x, uint64_t tag, int64_t v)
{
    return HASH(tag, tag == TAG_NAME || tag == TAG_TEXT ? of_name(x, (name_id)v) : (uint64_t)v);
}

static uint64_t of_words(const struct swap *x, struct ids words)
{
    uint64_t sum = 0;
    for (uint32_t i = words.first; i < words.first + words.n; i++)
        sum += of_value(x, x->p->words[i].tag, x->p->words[i].v);
    return sum;
}

static uint64_t of_cell(const struct swap *x, uint32_t cell)
{
    const struct table_plan *t = &x->p->tables[table_of_cell(x->p, cell)];
    const uint32_t at = cell - t->first_cell;
    return HASH(of_name(x, x->p->rows[t->first_row + at / t->columns].name), at % t->columns);
}

static uint64_t of_processes(const struct swap *x, struct ids ids)
{
    uint64_t sum = 0;
    for (uint32_t i = ids.first; i < ids.first + ids.n; i++)
        sum += hash_mix(of_process(x, x->p->sim->ids[i]));
    return sum;
}

/* --- expressions -------------------------------------------------------------------------------------------------- */

static uint64_t of_pattern(const struct swap *x, const struct pattern *p)
{
    uint64_t h = HASH((uint64_t)p->at, of_name(x, p->actor), of_name(x, p->object), p->verb, p->on);
    for (uint32_t i = 0; i < p->n_fields; i++)
        h = HASH(h, p->which[i], of_value(x, p->tag[i], p->value[i]));
    for (uint32_t i = 0; i < p->n_members; i++)
        h += hash_mix(of_name(x, p->members[i]));
    return h;
}

static uint64_t of_fact(const struct swap *x, const struct fact *f)
{
    if (f->kind == FACT_NO_LEADER)
        return of_processes(x, f->among);
    return HASH(f->kind, of_pattern(x, &f->pattern), f->times.least, f->times.most);
}

static uint64_t of_range(const struct swap *x, uint32_t range)
{
    return HASH((uint64_t)x->p->sim->ranges[range].least, (uint64_t)x->p->sim->ranges[range].most);
}

/* One operation, without its operands. Distances and the numbers that the compiler counts out are left out. */
static uint64_t of_op(const struct swap *x, const struct expr_op *op)
{
    switch (op->code) {
    case EX_CONST: return of_value(x, op->tag, op->imm);
    case EX_VISIBLE: return HASH(x->p->visible[op->arg].variable, of_process(x, op->tag));
    case EX_IS_UP: return HASH(of_process(x, op->tag), (uint64_t)op->imm);
    case EX_HOLDS:
    case EX_BELIEVES: return HASH(op->arg, of_process(x, op->imm));
    case EX_JOB: return HASH(op->arg, (uint64_t)op->imm & 255, of_process(x, (op->imm >> 8) - 1));
    case EX_REGISTER: return HASH(of_name(x, x->p->registers[op->arg].name), op->tag);
    case EX_CELL: return HASH(of_cell(x, op->arg), op->tag);
    case EX_FACT: return of_fact(x, &x->p->facts[op->arg]);
    case EX_RANDOM: return of_range(x, op->arg);
    case EX_ENTRY:
    case EX_MONOTONIC: return op->tag;
    case EX_COUNT:
    case EX_WHERE: return op->imm != 0;
    default: return HASH(op->arg, op->tag, (uint64_t)op->imm);
    }
}

/* Whether a chain of this operator gives the same in any order. An EX_WHERE without a distance counts a group. */
static bool is_associative(const struct expr_op *op)
{
    return op->code == EX_AND || op->code == EX_OR || op->code == EX_ADD || op->code == EX_MIN || op->code == EX_MAX ||
           (op->code == EX_WHERE && op->imm == 0);
}

struct term {
    uint64_t hash, operands; /* the second is the sum of the operands of a chain */
    uint32_t chain;          /* the operator of that chain; EX_END: it is none */
};

static uint64_t of_expr(const struct swap *x, uint32_t expr)
{
    struct term stack[EXPR_STACK + 1] = {{0}};
    uint32_t n = 0;
    for (; expr != NONE32 && x->p->exprs[expr].code != EX_END; expr++) {
        const struct expr_op *op = &x->p->exprs[expr];
        const uint32_t takes = expr_operands(op);
        ASSERT(takes <= n && n <= EXPR_STACK);
        struct term t = {.chain = is_associative(op) ? op->code : EX_END};
        n -= takes;
        for (const struct term *part = &stack[n]; part < &stack[n + takes]; part++) {
            if (t.chain != EX_END && part->chain == t.chain)
                t.operands += part->operands;
            else if (t.chain != EX_END || op->code == EX_EQ || op->code == EX_NE)
                t.operands += part->hash;
            else
                t.operands = hash_step(t.operands, part->hash);
        }
        t.hash = HASH(op->code, of_op(x, op), t.operands);
        stack[n++] = t;
    }
    uint64_t h = 0;
    for (uint32_t i = 0; i < n; i++)
        h = hash_step(h, stack[i].hash);
    return h;
}

/* --- programs ----------------------------------------------------------------------------------------------------- */

static uint64_t of_statement(const struct swap *x, const struct statement_plan *s)
{
    uint64_t h = HASH(of_expr(x, s->where), of_expr(x, s->key), of_expr(x, s->value), s->by, s->next, s->down, s->waits,
                      s->blocking, s->all, s->upsert, s->script, s->outside);
    for (uint32_t i = s->sets.first; i < s->sets.first + s->sets.n; i++)
        h = HASH(h, x->p->sets[i].column, of_expr(x, x->p->sets[i].expr));
    for (uint32_t i = s->captures.first; i < s->captures.first + s->captures.n; i++)
        h = HASH(h, of_expr(x, x->p->captures[i]));
    return h;
}

static uint64_t of_handlers(const struct model_plan *p, struct ids handlers, uint32_t program)
{
    uint64_t h = 0;
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++)
        h = HASH(h, p->handlers[i].error, p->handlers[i].code - program);
    return h;
}

static uint64_t of_operand(const struct swap *x, const struct instr *k)
{
    uint64_t h = 0;
    if (k->op != OP_SEND)
        return step_has_range(k) ? of_range(x, instr_range(k) - 1U) : k->any_operand;
    const struct send_plan *send = &x->p->sends[instr_send(k)];
    for (uint32_t i = 0; i < send->n; i++)
        h = HASH(h, send->field[i].number, of_expr(x, send->field[i].expr));
    return h;
}

/* `program` is the first instruction of the step's program. */
static uint64_t of_step(const struct swap *x, const struct instr *k, uint32_t program)
{
    const struct model_plan *p = x->p;
    return HASH(k->op, k->any_mode, k->flags, k->replica, k->lock, k->for_lock, k->store, k->var, k->queue, k->job,
                k->job_var, k->for_var, k->table, k->for_none, (uint64_t)k->duration, (uint64_t)k->within,
                k->jump == NONE32 ? 0 : k->jump - program, of_handlers(p, k->handlers, program), of_operand(x, k),
                of_process(x, k->process), of_name(x, k->text), of_expr(x, k->expr), of_expr(x, k->any_expr),
                of_expr(x, k->name_expr), k->reg == NONE16 ? 0 : of_name(x, p->registers[k->reg].name),
                k->row == NONE16 ? 0 : of_name(x, p->rows[k->row].name),
                k->statement == NONE32 ? 0 : of_statement(x, &p->statements[k->statement]));
}

static uint64_t of_program(const struct swap *x, uint32_t client)
{
    const struct client_plan *c = &x->p->clients[client];
    const struct ids code = program_code(x->p, client);
    uint64_t h = HASH(c->vars, c->keeper == NONE16, c->keeps_for == NONE16, c->background, c->of_protocol,
                      of_handlers(x->p, c->handlers, c->code));
    for (uint32_t pc = code.first, place = 0; pc < code.first + code.n; pc++) {
        const struct instr *k = &x->p->code[pc];
        const bool continues_broadcast = pc > code.first && k->op == OP_SEND && k[-1].op == OP_SEND &&
                                         k[-1].line == k->line;
        place = continues_broadcast ? place : pc - code.first;
        h += HASH(place, of_step(x, k, code.first));
    }
    return h;
}

/* All of a process but its name. */
static uint64_t of_node(const struct swap *x, uint32_t process)
{
    const struct sim_plan *sim = x->p->sim;
    const struct process_plan *of = &sim->processes[process];
    uint64_t h = HASH((uint64_t)sim->machines[of->machine].wall_offset, (uint64_t)sim->machines[of->machine].ppb,
                      of_name(x, x->p->identity[process]));
    for (uint32_t i = of->first_thread; i < (uint32_t)of->first_thread + of->threads; i++)
        h = HASH(h, x->p->actor_of[i].kind, sim->threads[i].starts, sim->threads[i].alone != sim->threads[i].name,
                 x->p->actor_of[i].kind == ACTOR_CLIENT ? of_program(x, x->p->actor_of[i].client) : 0);
    return h;
}

/* --- the case ----------------------------------------------------------------------------------------------------- */

/* A term that has its position `i` makes the nodes differ as soon as it names one of them. */
static uint64_t of_data(const struct swap *x)
{
    const struct model_plan *p = x->p;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < p->n_registers; i++)
        sum += HASH(of_name(x, p->registers[i].name), of_value(x, p->registers[i].first_tag, p->registers[i].first));
    for (uint32_t i = 0; i < p->n_rows; i++)
        sum += HASH(of_name(x, p->rows[i].name), p->rows[i].listed);
    for (uint32_t i = 0; i < p->n_cells; i++)
        sum += HASH(of_cell(x, i), of_value(x, p->cells[i].tag, p->cells[i].v));
    for (uint32_t i = 0; i < p->n_columns; i++)
        sum += HASH(i, of_name(x, p->columns[i].name));
    for (uint32_t i = 0; i < p->n_jobs; i++)
        sum += HASH(i, of_name(x, p->jobs[i].name));
    for (const struct table_plan *t = p->tables; t < p->tables + p->n_tables; t++)
        sum += HASH(t->name, of_expr(x, t->alive), of_words(x, t->running), of_words(x, t->done));
    return sum;
}

static uint64_t of_line(const struct swap *x, const struct own_line *l)
{
    return HASH(l->when, l->rule, (uint64_t)l->within, l->is_hard, of_expr(x, l->expr),
                l->when == OWN_AFTER ? of_pattern(x, &l->after) : 0);
}

static uint64_t of_always(const struct swap *x, const struct expectation *e)
{
    if (e->what == EXPECT_EXPR)
        return of_expr(x, e->expr);
    ASSERT(e->what == EXPECT_EFFECT);
    return HASH(of_name(x, e->text), e->times.least, e->times.most);
}

/* What is judged, and what is ignored. Of the expectations, a search judges only those that say `always`. */
static uint64_t of_requirements(const struct swap *x)
{
    const struct compiled *c = x->c;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        sum += of_line(x, &c->model.own_lines[i]);
    for (uint32_t i = 0; i < c->model.n_sometimes; i++)
        sum += of_line(x, &c->model.sometimes[i]);
    for (const struct expectation *e = c->expectations; e < c->expectations + c->n_expectations; e++)
        if (e->when == EXPECT_ALWAYS)
            sum += HASH(e->what, e->negated, of_always(x, e));
    for (uint32_t i = 0; i < c->n_ignored; i++)
        sum += hash_mix(of_text(x, c->ignored[i]));
    return sum;
}

/* What programs and rules can see. */
static uint64_t of_behaviour(const struct swap *x)
{
    const struct model_plan *p = x->p;
    uint64_t sum = HASH(of_data(x), of_requirements(x));
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        sum += HASH(of_process(x, i), of_node(x, i));
    for (uint32_t i = 0; i < p->sim->n_triggers; i++) {
        const struct trigger_plan *t = &p->sim->triggers[i];
        if (t->fault != NONE32)
            sum += HASH(i, of_name(x, t->actor), of_name(x, t->object), of_message_kind(x, t->what));
    }
    return sum;
}

/* A `may` line lists processes where a partition of the file has sides, and threads where its pause has none. */
static uint64_t of_faults(const struct swap *x, const struct fault_plan *all, uint32_t n, bool are_mays)
{
    const struct sim_plan *sim = x->p->sim;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct fault_plan *f = &all[i];
        const bool has_sides = !are_mays && kind_has(f->kind, KIND_SIDES), has_threads = f->kind == FAULT_PAUSE;
        uint64_t a = has_sides ? 0 : of_processes(x, f->a), b = has_threads ? 0 : of_processes(x, f->b);
        for (uint32_t k = 0; has_sides && k < f->a.n; k++)
            a += HASH(of_machine(x, k), sim->ids[f->a.first + k]);
        for (uint32_t k = 0; has_threads && k < f->b.n; k++)
            b += hash_mix(of_name(x, sim->threads[sim->ids[f->b.first + k]].name));
        sum += HASH(f->kind, f->losing, f->holding, f->both_ways, f->order, (uint64_t)f->at, (uint64_t)f->duration,
                    (uint64_t)f->amount, f->ordinal, of_message_kind(x, f->what), f->overtaken, f->all, f->point,
                    are_mays || f->at >= 0 ? 0 : i, a, b,
                    are_mays || f->thread == NONE16 ? 0 : of_name(x, sim->threads[f->thread].name));
    }
    return sum;
}

/* The links, and all that may go wrong. */
static uint64_t of_environment(const struct swap *x)
{
    const struct compiled *c = x->c;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < c->sim.n_links; i++) {
        const struct link_plan *l = &c->sim.links[i];
        sum += HASH(of_machine(x, l->from), of_machine(x, l->to), l->datagram, (uint64_t)l->delay_min,
                    (uint64_t)l->delay_max, l->range);
    }
    for (uint32_t i = 0; i < c->losses.n; i++)
        for (uint64_t left = c->losses.group[i].machines; left != 0; left &= left - 1)
            sum += lowest_bit(left) < c->sim.n_machines ? HASH(i, of_machine(x, lowest_bit(left))) : 0;
    return HASH(sum, of_faults(x, c->sim.faults, c->sim.n_faults, false), of_faults(x, c->mays, c->n_mays, true),
                of_faults(x, c->nots, c->n_nots, true), of_faults(x, c->sim.lossy, c->sim.n_lossy, true));
}

/* A worker that hosts nothing but its program. `served by` and a shared identity prefer the first of their nodes. */
static bool is_plain(const struct model_plan *p, uint16_t process)
{
    const struct process_plan *of = &p->sim->processes[process];
    if (process_serves(p, process) || p->identity[process] != NONE16)
        return false;
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        if (i != process && p->sim->processes[i].machine == of->machine)
            return false;
    for (uint32_t i = 0; i < of->threads; i++)
        if (p->actor_of[of->first_thread + i].kind != ACTOR_CLIENT)
            return false;
    return true;
}

bool nodes_are_alike(const struct compiled *c, uint16_t a, uint16_t b)
{
    if (!shortcut_is_on(SHORTCUT_SYMMETRY) || !is_plain(&c->model, a) || !is_plain(&c->model, b))
        return false;
    const char *const *names = c->sim.names->text;
    const struct swap plain = {c, &c->model, {names[c->sim.processes[a].name], names[c->sim.processes[b].name]}, false};
    struct swap swapped = plain;
    swapped.is_swapped = true;
    return of_node(&plain, a) == of_node(&swapped, b) && of_behaviour(&plain) == of_behaviour(&swapped) &&
           of_environment(&plain) == of_environment(&swapped) && !may_order_nodes(c);
}
