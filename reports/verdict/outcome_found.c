/* SPDX-License-Identifier: MIT
 *
 * outcome_found.c - the "actual value" part of a failure message, such as "db/x was 1 and w1 held leader at 13.000s".
 *
 * It words three kinds of failure:
 *
 *     outcome_found()        a "miss": an `expect` line that failed
 *     outcome_breach()       a "breach": a violation of a rule that the file defines
 *     outcome_unanswered()   an "ask", a multiple-choice question, that has no true choice or several
 *
 * A struct found is a value that the condition read, with the index of the expression op that read it. outcome_value()
 * needs a case for each such op. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/outcome.h"

#include "reports/text/line.h"
#include "reports/text/template.h"

/* job "invoice-42" was running, by w1 */
static void found_job(struct text *t, const struct run *r, uint16_t job, struct value v)
{
    static const char *const phase[] = {"absent", "waiting", "running", "completed", "dead"};
    static const char *const by[] = {"", "", ", by ", " by ", ", last run by "};
    const struct sim_plan *sim = &r->c->sim;
    SAY(t, "job {:quoted} was {}", line_name(sim, r->c->model.jobs[job].name), phase[found_phase(v)]);
    if (found_process(v) != NONE32)
        SAY(t, "{}{:name}", sim, by[found_phase(v)], sim->processes[found_process(v)].name);
}

/* leader, job "invoice-42", jobs/42 */
static struct text resource_text(const struct model_plan *plan, uint16_t resource)
{
    return PHRASE("[?job ]{:name}", plan->sim, is_job(plan, resource), resource_name(plan, resource));
}

static void found_fact(struct text *t, const struct fact *f, bool yes)
{
    SAY(t, f->kind == FACT_EVENT ? "`{}` [?had|had not] happened" : "`{}` was [?true|false]", f->text, yes);
}

static void found_rows(struct text *t, const struct model_plan *p, const struct found *found)
{
    int64_t more = found->value.v - 1;
    if (more < 0)
        SAY(t, "no row of {:name} matched", p->sim, p->tables[p->exprs[found->op].arg].name);
    else
        SAY(t, "{:name}[? and {#other row|other rows}] matched", p->sim, p->rows[found->row].name, more > 0, more);
}

/* op->tag is 1 + the replica that was read, or 0 if none was named. */
static void found_datum(struct text *t, const struct model_plan *p, name_id name, const struct expr_op *op,
                        struct value v)
{
    SAY(t, "{:name} was {}", p->sim, name, v);
    if (op->tag != 0)
        SAY(t, " on {:name}", p->sim, p->replicas[op->tag - 1].name);
}

struct text outcome_variable(const struct model_plan *p, const struct visible_plan *v)
{
    return PHRASE("{:name}.my.{}", p->sim, p->sim->processes[v->process].name, v->name);
}

#define X(id, text) text,
static const char *const replica_words[] = {REPLICA_FIELD_TABLE(X)};
#undef X

static const char *const status_words[][2] = {[NODE_UP] = {"down", "up"},
                                              [NODE_RUNNING] = {"not running", "running"},
                                              [NODE_PAUSED] = {"not paused", "paused"},
                                              [NODE_CUT_OFF] = {"not cut off", "cut off"}};

void outcome_value(struct text *t, const struct run *r, const struct found *found)
{
    const struct model_plan *plan = &r->c->model;
    const struct sim_plan *sim = &r->c->sim;
    const struct expr_op *op = &plan->exprs[found->op];
    struct value v = found->value;
    switch (op->code) {
    case EX_REGISTER: found_datum(t, plan, plan->registers[op->arg].name, op, v); break;
    case EX_CELL: found_datum(t, plan, plan->cells[op->arg].name, op, v); break;
    case EX_MARK: SAY(t, "{:name}.token was {}", sim, plan->stores[op->arg].name, v); break;
    case EX_LOCK_TOKEN: SAY(t, "token {} was {}", sim, resource_text(plan, op->arg), v); break;
    case EX_REPLICA: SAY(t, "{:name}.{} was {}", sim, plan->replicas[op->arg].name, replica_words[op->imm], v); break;
    case EX_VISIBLE:
    case EX_ENTRY:
        SAY(t, "{}[?{}{}{}] was {}", sim, outcome_variable(plan, &plan->visible[op->arg]), found->index.tag != TAG_NONE,
            "[", found->index, "]", v);
        break;
    case EX_COUNT:
        SAY(t, "{} had {#entry|entries}[? that matched]", outcome_variable(plan, &plan->visible[op[-1].arg]), v.v,
            op->imm > 0);
        break;
    case EX_IS_UP: SAY(t, "{:name} was {}", sim, sim->processes[op->tag].name, status_words[op->imm][v.v != 0]); break;
    case EX_SCAN: found_rows(t, plan, found); break;
    case EX_FACT: found_fact(t, &plan->facts[op->arg], v.v != 0); break;
    case EX_JOB: found_job(t, r, op->arg, v); break;
    default:
        ASSERT(op->code == EX_HOLDS || op->code == EX_BELIEVES);
        SAY(t,
            op->code == EX_HOLDS ? "{:name} [?held|did not hold] {}"
                                 : "{:name} [?believed|did not believe] that it held {}",
            sim, sim->processes[op->imm].name, v.v != 0, resource_text(plan, op->arg));
    }
}

static const char *separator(uint32_t i, uint32_t n) { return i == 0 ? "" : i + 1 < n ? ", " : " and "; }

/* Lists the values. The last entry can be a marker instead: EX_MONOTONIC carries the previous value, and a
 * comparison means that an operand was none (see add_none_advice()). */
static struct text found_all(const struct run *r, const struct found *found, uint32_t n)
{
    struct text t = {0};
    const uint16_t last = n == 0 ? EX_END : r->c->model.exprs[found[n - 1].op].code;
    if (last == EX_MONOTONIC || (last >= EX_LT && last <= EX_GE))
        n--;
    for (uint32_t i = 0; i < n; i++) {
        text_add(&t, separator(i, n));
        outcome_value(&t, r, &found[i]);
    }
    if (last == EX_MONOTONIC && found[n].value.tag != TAG_NONE)
        SAY(&t, " ([?down from|the whole had been] {})", &r->c->sim, n == 1, found[n].value);
    return t;
}

static void add_none_advice(struct text *t, const struct run *r, const struct found *found, uint32_t n)
{
    static const char *const comparison[] = {"<", "<=", ">", ">="};
    const uint16_t last = n == 0 ? EX_END : r->c->model.exprs[found[n - 1].op].code;
    if (last >= EX_LT && last <= EX_GE)
        SAY(t, "; `{}` with none is always false, so give the variable a first value, or write `X = none or ...`",
            comparison[last - EX_LT]);
}

/* "at 13.000s", or "between 3.000s and 23.000s" */
static struct text when(const struct miss *m)
{
    return PHRASE("[?between {:time} and|at] {:time}", m->from >= 0, m->from, m->at);
}

static void found_event(struct text *t, const struct run *r, const struct miss *m)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    const struct record *near = m->near > 0 && m->near <= n ? &records[m->near - 1] : NULL;
    if (m->why == MISS_EVENT) {
        ASSERT(near != NULL);
        SAY(t, "it happened at {:time}", near->at);
        return;
    }
    SAY(t, "no such event [?{}|up to {:time}]", m->from >= 0, when(m), m->at);
    SAY(t, "[; nearest is \"{event}\" at {at}]", &r->c->sim, near);
}

static void found_leader(struct text *t, const struct run *r, const struct miss *m)
{
    if (m->process != NONE32)
        SAY(t, "{:name} led {}", &r->c->sim, r->c->sim.processes[m->process].name, when(m));
    else
        SAY(t, "[?nobody led|there was a leader, elected by these voters] {}",
            r->c->expectations[m->expectation].negated, when(m));
}

void outcome_found(struct text *t, const struct run *r, const struct miss *m)
{
    switch (m->why) {
    case MISS_NO_EVENT:
    case MISS_EVENT: found_event(t, r, m); break;
    case MISS_LEADER: found_leader(t, r, m); break;
    case MISS_EFFECT: SAY(t, "it happened {#time|times} {}", m->count, when(m)); break;
    case MISS_NEVER_CAME:
        SAY(t, "its time never came: the run ended at {:time}[?, as `until` says]", m->at, r->end == END_HORIZON);
        break;
    case MISS_ERROR:
        SAY(t, "it could not be evaluated: {} {}", model_failure_text((enum model_failure)m->failure), when(m));
        break;
    default:
        SAY(t, "[{}|it was false] {}", found_all(r, m->found, m->n_found), when(m));
        add_none_advice(t, r, m->found, m->n_found);
    }
}

void outcome_breach(struct text *t, const struct run *r, const struct violation *v)
{
    uint32_t n;
    const struct record *records = sim_trace(r->sim, &n);
    const struct evidence *e = &r->evidence[v->invariant - INVARIANTS];
    const struct own_line *line = e->breach.line;
    ASSERT(line->rule == v->invariant && v->other <= n);
    SAY(t, "[after `{event}` at {at}, ]", &r->c->sim, v->other > 0 ? &records[v->other - 1] : NULL);
    bool quoted = e->n_found == 0; /* "jobs/7 matched" says little without the condition */
    for (uint32_t i = 0; i < e->n_found; i++)
        quoted = quoted || r->c->model.exprs[e->found[i].op].code == EX_SCAN;
    if (quoted)
        SAY(t, "`{}` was false[ ({})]", line->text, found_all(r, e->found, e->n_found));
    else
        SAY(t, "{}", found_all(r, e->found, e->n_found));
    if (e->breach.since >= 0)
        SAY(t, " when the {:duration} from {:time} ran out", line->within, e->breach.since);
    if (line->when != OWN_AFTER || line->within > 0)
        SAY(t, "[? when the run ended] at {:time}", line->when == OWN_END, v->at);
    add_none_advice(t, r, e->found, e->n_found);
}

static struct text choice_text(const struct run *r, uint32_t k)
{
    return PHRASE("{:quoted} (line {})", line_name(&r->c->sim, r->c->choices[k].text), r->c->choices[k].line);
}

/* "from w1" (line 31), "from w2" (line 32) */
static struct text true_choices(const struct run *r, const struct ask *ask, uint32_t n)
{
    struct text t = {0};
    for (uint32_t k = ask->first_choice, shown = 0; shown < n; k++)
        if (r->choice[k] == CHOICE_TRUE)
            SAY(&t, "{}{}", separator(shown++, n), choice_text(r, k));
    return t;
}

/* How often each effect that the choices count was done. */
static void found_effects(struct text *t, const struct run *r, const struct ask *ask)
{
    const struct ask_choice *choices = r->c->choices + ask->first_choice;
    for (uint32_t k = 0; k < ask->n_choices; k++) {
        bool again = choices[k].effect == NONE16;
        for (uint32_t i = 0; i < k && !again; i++)
            again = choices[i].effect == choices[k].effect;
        if (!again)
            SAY(t, "; effect {:quoted} happened {#time|times}", line_name(&r->c->sim, choices[k].effect),
                query_effects(r->sim, choices[k].effect));
    }
}

/* Adds the final values that the choices read, for a question without a true choice. */
static void found_instead(struct text *t, const struct run *r, const struct ask *ask)
{
    struct found found[FOUND_MAX];
    uint32_t n = 0;
    for (uint32_t k = 0; k < ask->n_choices; k++) {
        const struct ask_choice *choice = &r->c->choices[ask->first_choice + k];
        if (choice->effect == NONE16)
            n = expect_found(r->c, r->sim, choice->expr, found, n);
    }
    SAY(t, "[; at the end {}]", found_all(r, found, n));
    found_effects(t, r, ask);
}

void outcome_unanswered(struct text *t, const struct run *r, uint32_t i)
{
    const struct ask *ask = &r->c->asks[i];
    uint32_t n = 0;
    for (uint32_t k = ask->first_choice; k < ask->first_choice + ask->n_choices; k++) {
        if (r->choice[k] >= CHOICE_FAILED) {
            SAY(t, "this question has no answer: {} could not be evaluated: {}", choice_text(r, k),
                model_failure_text((enum model_failure)(r->choice[k] - CHOICE_FAILED)));
            return;
        }
        n += r->choice[k] == CHOICE_TRUE;
    }
    if (n == 0) {
        text_add(t, "this question has no answer: none of its choices is true at the end");
        found_instead(t, r, ask);
    } else {
        SAY(t, "this question has {} answers: {} are [?both|all] true at the end", n, true_choices(r, ask, n), n == 2);
    }
}
