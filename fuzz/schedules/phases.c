/* SPDX-License-Identifier: MIT
 *
 * phases.c - estimates the periods of nodes from their programs, and chooses start times within them (phases.h).
 *
 * Samples draw phases at random. `check` needs a few good ones, and takes them from the file's durations. With a period
 * of 1s and a lease of 2800ms, the order of events can change at the phases 800ms and 200ms: plus and minus the lease,
 * modulo the period. Such *marks* divide the period into *gaps*, and a round time near the middle of each gap is tried.
 */
#include "fuzz/schedules/phases.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/sample.h"
#include "model/program/graph.h"
#include "model/program/summary.h"

#define MARKS_MAX 64
#define GAP_PARTS 100 /* a gap below this part of the period counts only if a request and its answer fit into it */
#define OPERANDS_MAX 8
#define DRAWN_TRIES 32
#define TRIES_EVENTS 100000 /* a few milliseconds, for each search that is opened */

/* --- periods ------------------------------------------------------------------------------------------------------ */

/* The sum of the constant durations in an expression: 2800ms for `monotonic + 3s - 200ms`. 0: it is no such sum. */
static ns constant_part(const struct expr_op *op)
{
    int64_t stack[OPERANDS_MAX];
    uint32_t n = 0;
    bool has_time = false;
    for (; op->code != EX_END; op++) {
        if (is_operand(op) && n < OPERANDS_MAX) {
            stack[n++] = op->code == EX_CONST && op->imm >= -NS_MAX && op->imm <= NS_MAX ? op->imm : 0;
            has_time |= op->code == EX_CONST && op->tag == TAG_NS;
            continue;
        }
        if (n < 2)
            return 0;
        const int64_t b = stack[--n], a = stack[n - 1];
        if (op->code == EX_ADD)
            stack[n - 1] = (a + b) % NS_MAX;
        else if (op->code >= EX_SUB && op->code <= EX_GE)
            stack[n - 1] = (a - b) % NS_MAX;
        else if (op->code == EX_AND || op->code == EX_OR)
            stack[n - 1] = b != 0 ? b : a;
        else if (op->code == EX_MUL && llabs(a) <= NS_MAX / (llabs(b) + 1))
            stack[n - 1] = a * b;
        else if (op->code == EX_DIV && b != 0)
            stack[n - 1] = a / b;
        else
            return 0;
    }
    return n == 1 && has_time ? llabs(stack[0]) : 0;
}

/* How long a step sleeps or waits at most. 0: it does not, or its text does not tell. */
static ns length_of(const struct model_plan *p, const struct instr *k)
{
    if ((!step_is(k, HAS_LENGTH) && k->op != OP_RECEIVE) || k->duration == NS_NEVER)
        return 0;
    if (step_has_range(k) && p->sim->ranges[instr_range(k) - 1].is_random)
        return 0;
    return k->duration > 0 || k->expr == NONE32 ? k->duration : constant_part(&p->exprs[k->expr]);
}

struct rhythm {
    ns period;   /* the length of a round if each `receive` times out; 0: not periodic */
    ns answered; /* the length of a round if none times out */
    ns first;    /* when its first round begins */
};

/* A loop that only receives keeps the time of its sender, and has none of its own. */
static struct rhythm rhythm_of_loop(const struct model_plan *p, uint32_t program, const struct instr *last)
{
    struct rhythm r = {0};
    bool acts = false, receives = false;
    for (const struct instr *k = &p->code[program]; k < &p->code[last->jump]; k++)
        r.first = time_sum(r.first, length_of(p, k));
    for (const struct instr *k = &p->code[last->jump]; k < last; k++) {
        acts |= step_sends_or_leads(k);
        receives |= k->op == OP_RECEIVE;
        r.period = time_sum(r.period, length_of(p, k));
        if (k->op != OP_RECEIVE)
            r.answered = time_sum(r.answered, length_of(p, k));
    }
    if (step_awaits_round(last))
        r.period = r.answered = last->duration;
    return acts || (receives && r.answered > 0) ? r : (struct rhythm){0};
}

/* Returns the rhythm of the node's slowest loop. */
static struct rhythm rhythm_of(const struct model_plan *p, uint16_t process)
{
    struct rhythm slowest = {0};
    for (uint32_t i = 0; i < p->n_clients && is_worker(p, process); i++) {
        if (process_of_client(p, i) != process || p->clients[i].keeps_for != NONE16)
            continue;
        for (uint32_t pc = p->clients[i].code; pc < program_end(p, i); pc++) {
            if (!step_closes_loop(p->code, pc))
                continue;
            const struct rhythm r = rhythm_of_loop(p, p->clients[i].code, &p->code[pc]);
            if (r.period > slowest.period)
                slowest = r;
        }
    }
    if (p->sim->begins != NULL)
        slowest.first = time_sum(slowest.first, p->sim->begins[process]);
    return slowest;
}

ns period_among_periodic(const struct compiled *c, uint16_t process)
{
    const struct rhythm own = rhythm_of(&c->model, process);
    ns range = 0;
    for (uint16_t i = 0; own.period > 0 && i < (uint16_t)c->sim.n_processes; i++) {
        const struct rhythm other = rhythm_of(&c->model, i);
        const ns lag = other.first - own.first;
        const ns needed = lag > 0 && lag < own.period ? own.period + lag : own.period;
        if (i != process && other.period > 0 && needed > range)
            range = needed;
    }
    return range < c->sim.horizon ? range : c->sim.horizon;
}

ns latest_phase(const struct compiled *c, uint16_t process)
{
    if (c->confirmed >> DOUBT_TOGETHER & 1 || c->fixed_starts & process_bit(process))
        return 0;
    return period_among_periodic(c, process);
}

void caveats_add_phases(struct arena *arena, struct caveats *all, const struct compiled *c, enum caveat_kind kind)
{
    for (uint16_t i = 0; i < (uint16_t)c->sim.n_processes; i++)
        if (latest_phase(c, i) > 0)
            caveats_add(arena, all, (struct caveat){kind, .name = c->sim.names->text[c->sim.processes[i].name]});
}

/* --- drawn phases ------------------------------------------------------------------------------------------------- */

bool schedule_has_phase(const struct space *sp, const struct schedule *s)
{
    for (uint32_t i = 0; i < s->n; i++)
        if (step_is_phase(sp, s->row[i]))
            return true;
    return false;
}

/* Half of a schedule is left for its faults. */
void phases_draw(const struct space *sp, uint64_t seed, struct schedule *s)
{
    const uint32_t n = sp->first_late - sp->first_phase, first = sample_below(seed, n);
    for (uint32_t i = 0; i < n && s->n < SCHEDULE_MAX / 2; i++) {
        const uint32_t offer = sp->first_phase + (first + i) % n;
        const ns period = sp->offers[offer].most, unit = period >= 100 * NS_PER_MS ? NS_PER_MS : 1;
        const ns at = (ns)(sample_hash(seed, offer) % (uint64_t)period) / unit * unit;
        if (at > 0)
            (void)schedule_put(s, (struct step){0, sp->own + offer, STEP_DATED, at});
    }
}

/* --- the gaps ----------------------------------------------------------------------------------------------------- */

/* The phases at which a round of one node meets the end of a duration that began with a round of another. */
struct marks {
    struct rhythm own;
    ns lag; /* how much later the other node's first round begins */
    uint32_t n;
    ns at[MARKS_MAX]; /* ascending, from 0 to the period */
};

static void add_mark(struct marks *m, ns time, ns period)
{
    if (period == 0 || m->n == MARKS_MAX)
        return;
    const ns at = (time % period + period) % period;
    uint32_t i = 0;
    while (m->at[i] < at)
        i++;
    if (m->at[i] == at)
        return;
    memmove(&m->at[i + 1], &m->at[i], (m->n++ - i) * sizeof at);
    m->at[i] = at;
}

/* Either of the two nodes may be the one whose round begins the duration. */
static void mark_duration(struct marks *m, ns duration)
{
    add_mark(m, m->lag + duration, m->own.period);
    add_mark(m, m->lag + duration, m->own.answered);
    add_mark(m, m->lag - duration, m->own.period);
}

static void mark_all_durations(struct marks *m, const struct model_plan *p)
{
    for (const struct expr_op *op = p->exprs; op < p->exprs + p->n_exprs; op++) {
        if (op == p->exprs || op[-1].code == EX_END)
            mark_duration(m, constant_part(op));
        if (op->code == EX_CONST && op->tag == TAG_NS && op->imm > 0 && op->imm <= NS_MAX)
            mark_duration(m, op->imm);
    }
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        mark_duration(m, step_awaits_round(k) ? k->duration : length_of(p, k));
    for (uint32_t i = 0; i < n_declared_leases(p); i++)
        mark_duration(m, declared_lease(p, i) % NS_MAX);
}

static void add_gap(struct phase_gaps *out, struct step start, ns width)
{
    if (out->n == PHASE_GAPS_MAX) {
        out->has_more = true;
        return;
    }
    uint32_t i = out->n++;
    for (; i > 0 && out->width[i - 1] >= width; i--) {
        out->start[i] = out->start[i - 1];
        out->width[i] = out->width[i - 1];
    }
    out->start[i] = start;
    out->width[i] = width;
}

static void add_gaps(const struct space *sp, uint32_t offer, struct phase_gaps *out)
{
    const struct model_plan *p = &sp->c.model;
    const struct rhythm own = rhythm_of(p, sp->offers[offer].victim);
    struct marks m = {.own = own, .n = 2, .at = {0, own.period}};
    for (uint32_t later = offer + 1; later < sp->first_late; later++)
        if (sp->role[sp->offers[later].victim] == sp->role[sp->offers[offer].victim])
            return;
    for (uint16_t i = 0; i < (uint16_t)p->sim->n_processes; i++) {
        const struct rhythm other = rhythm_of(p, i);
        m.lag = other.first - own.first;
        if (other.period > 0 && i != sp->offers[offer].victim)
            mark_all_durations(&m, p);
    }
    out->has_more |= m.n == MARKS_MAX;
    for (uint32_t i = 1; i < m.n; i++) {
        const ns gap = m.at[i] - m.at[i - 1];
        if (gap <= plan_exchange(p->sim) && gap < own.period / GAP_PARTS)
            continue;
        for (ns at = round_near(m.at[i - 1] + gap / 2, gap / 8); at > 0 && at <= sp->offers[offer].most;
             at += own.period)
            add_gap(out, (struct step){0, sp->own + offer, STEP_DATED, at}, gap);
    }
}

void phases_in_gaps(const struct space *sp, struct phase_gaps *out)
{
    *out = (struct phase_gaps){.n = 0};
    for (uint32_t offer = sp->first_phase; offer < sp->first_late; offer++)
        add_gaps(sp, offer, out);
}

/* --- a common start that is meant --------------------------------------------------------------------------------- */

void phases_give_up(const struct player *p)
{
    p->sp->draws_phases = false;
    p->sp->broken_by_phase = culprit_bit(p->culprit);
}

bool phases_try_alone(struct space *sp, rule_set wanted)
{
    struct phase_gaps gaps;
    if (!space_has_phases(sp))
        return true;
    phases_in_gaps(sp, &gaps);
    struct player *p = player_new(sp, wanted);
    bool good = p != NULL && player_play(p, NULL);
    const rule_set seen = sp->seen;
    for (uint32_t i = 0; good && !p->found && i < gaps.n + DRAWN_TRIES && p->steps_played < TRIES_EVENTS; i++) {
        struct schedule s = {.n = 0};
        if (i < gaps.n)
            (void)schedule_put(&s, gaps.start[i]);
        else
            phases_draw(sp, sample_hash(i, 1), &s);
        good = player_play(p, &s);
        if (good && p->found)
            phases_give_up(p);
    }
    sp->seen = seen;
    player_free(p);
    return good;
}
