/* SPDX-License-Identifier: MIT
 *
 * random.c - compiles a fault line into its faults, including random times, victims and lengths, and `net loss`.
 *
 *     every 20s..40s: crash one of cluster for 1s..5s     one fault for each time, with its own victim and length
 *     at 5s: crash whoever leads                          one fault for each node, of which the run injects one
 *
 * The line is parsed once for each possible victim, with that name in place of the words that choose it.
 *
 * Times, lengths and `one of` are drawn here, at compile time. Each line has its own generator state, its *lot*: the
 * period comes from lot, the victim from lot + 1, the length from lot + 2, and the next state from lot + 3. Changing
 * this scheme changes the run of every seed.
 */
#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/syntax/print.h"

#define REPEATED_FAULTS_MAX 100000U
#define VICTIM_FAULTS_MAX 2000000U /* bounds the memory of `whoever`, which has one fault for each node */

/* A copy of the rest of the line, with this name in place of the tokens from..to. Without a name, it ends there. */
static const struct token *tokens_with(struct compile *c, const struct token *from, const struct token *to,
                                       const char *name)
{
    LIST(struct token) copy = {0};
    struct source path = {0};
    for (const struct token *t = c->t - 1; t < from; t++)
        *LIST_ADD(c->arena, &copy) = *t;
    if (name != NULL)
        source_read(&path, c->arena, name, strlen(name), c->diags);
    for (uint32_t i = 0; i < path.tokens.n && path.tokens.row[i].kind != T_END; i++) {
        struct token *t = LIST_ADD(c->arena, &copy);
        *t = *from;
        t->kind = path.tokens.row[i].kind;
        t->text = path.tokens.row[i].text;
        t->value = path.tokens.row[i].value;
        t->glued = path.tokens.row[i + 1].kind != T_END;
    }
    for (; to->kind != T_END; to++)
        if (name != NULL)
            *LIST_ADD(c->arena, &copy) = *to;
    for (uint32_t ahead = 0; ahead < 2; ahead++) /* readers look one token beyond the end */
        *LIST_ADD(c->arena, &copy) = *to;
    return c->arena->failed ? c->t : copy.row + 1;
}

/* --- the seed, and loss --------------------------------------------------------------------------------------- */

static uint64_t seed_of_case(const struct compile *c)
{
    if (c->s->seed != 0)
        return c->s->seed - 1;
    return c->events.seed != 0 ? c->events.seed - 1 : 1;
}

void compile_seed(struct compile *c)
{
    if (c->events.seed != 0)
        complain(c, c->t, "'seed' appears twice in this case; remove one");
    c->t++;
    c->events.seed = 1 + (uint64_t)take_count(c, 0, INT64_MAX, "a seed");
}

/* Notes that this line depends on the seed. Returns false if the case is compiled without such faults. */
static bool note_random_line(struct compile *c)
{
    *LIST_ADD(c->arena, &c->events.random_lines) = c->line->number;
    return !c->off.unseeded;
}

void compile_loss(struct compile *c)
{
    struct fault_plan loss = {.kind = FAULT_DROP,
                              .line = c->line->number,
                              .all = at_word(c, "loss") && c->t[1].kind != T_ARROW && c->t[2].kind != T_WORD};
    for (uint32_t i = 0; loss.all && i < c->events.lossy.n; i++)
        if (c->events.lossy.row[i].all)
            complain(c, c->t, "'net loss' appears twice in this case; remove one");
    if (!loss.all) { /* the names end before `loss`, which is no reserved word */
        const struct token *word = c->t + 1;
        while (word[1].kind != T_END && (!token_is(word, "loss") || token_is(word + 1, "loss")))
            word++;
        c->t = tokens_with(c, word, word, NULL);
        take_targets(c, &loss);
        statement_end(c);
        c->t = word;
    }
    need_word(c, "loss");
    const struct token *rate = peek_literal(c);
    if (rate == NULL || rate->kind != T_PPM)
        complain_expected(c, "a rate from 0% to 100%, as in net loss 5%");
    if (c->bad || rate == NULL)
        return;
    c->t++;
    loss.amount = rate->value;
    if (note_random_line(c))
        *LIST_ADD(c->arena, &c->events.lossy) = loss;
}

/* --- victims ------------------------------------------------------------------------------------------------- */

struct victims {
    const struct token *from, *to; /* `one of ...` or `whoever ...`; NULL: the line has neither */
    uint16_t holder_of;            /* for `whoever`: 1 + the lock or other resource; else 0 */
    LIST(uint32_t) symbols;
    LIST(struct fault_plan) faults; /* by victim */
};

static void add_victim(struct compile *c, uint32_t symbol, void *victims)
{
    *LIST_ADD(c->arena, &((struct victims *)victims)->symbols) = symbol;
}

static void take_whoever(struct compile *c, struct victims *v)
{
    c->t++;
    if (take_word(c, "holds"))
        v->holder_of = (uint16_t)(take_resource(c) + 1);
    else if (!take_word(c, "leads"))
        complain_expected(c, "'leads', or 'holds' and a lock");
    else
        v->holder_of = (uint16_t)c->out->model.leadership;
    for (uint32_t i = 0; i < c->symbols.n; i++)
        if (symbol_at(c, i)->kinds & SYM_NODE &&
            c->actors.row[c->processes.row[symbol_at(c, i)->program].first_thread].kind == ACTOR_CLIENT)
            add_victim(c, i, v);
    if (v->holder_of == 0 || v->symbols.n == 0)
        complain(c, v->from,
                 "no node can be meant, because none has a 'lead' step; for a lock, write 'whoever holds LOCK'");
}

/* Whether t begins `whoever` or `one of`. If the file declares such a word as a name, it is no keyword. */
static bool chooses_victim(const struct compile *c, const struct token *t)
{
    return (token_is(t, "whoever") && symbol_find(c, "whoever") == NONE32) || says_one_of(c->s, t);
}

static void read_victims(struct compile *c, struct victims *v, ns at, const struct event *event)
{
    const struct token *fault = c->t;
    for (const struct token *t = fault; t->kind != T_END; t++) {
        if (!chooses_victim(c, t))
            continue;
        if (v->from != NULL)
            complain(c, t, "a fault can choose only one of its victims; name the other");
        c->t = v->from = t;
        if (token_is(t, "one")) {
            c->t += 2;
            take_paths(c, SYM_PLACE, "group or node", add_victim, v);
        } else {
            take_whoever(c, v);
        }
        v->to = c->t;
    }
    for (uint32_t i = 0; !c->bad && (i == 0 || i < v->symbols.n); i++) {
        const struct symbol *victim = v->symbols.n == 0 ? NULL : symbol_at(c, v->symbols.row[i]);
        c->t = fault;
        if (victim != NULL)
            c->t = tokens_with(c, v->from, v->to, name_text(c, victim->name));
        read_fault(c, at, event);
        if (victim != NULL && v->holder_of != 0) {
            c->events.fault.holder_of = v->holder_of;
            c->events.fault.victim = victim->program;
            c->events.fault.victims = (uint16_t)(i == 0 ? v->symbols.n : 0);
        }
        *LIST_ADD(c->arena, &v->faults) = c->events.fault;
    }
    c->bad |= c->arena->failed;
}

/* --- the faults of a line ------------------------------------------------------------------------------------ */

/* Returns the line's first lot. It hashes the seed and the line's words, so moving the line changes nothing. Equal
 * lines therefore draw the same values, and get a warning. */
static uint64_t lot_of_line(struct compile *c, const struct token *t)
{
    const struct token *end = t;
    while (end->kind != T_END)
        end++;
    const uint64_t lot = hash_step(split_mix(seed_of_case(c)), hash_text(tokens_text(c->arena, t, end)));
    for (uint32_t i = 0; i < c->events.lots.n; i++)
        if (c->events.lots.row[i] == lot)
            warn_of_misreading(c, t,
                               "this line repeats an earlier one, so both draw the same times and victims; "
                               "to make them independent, change one of its times by 1ms");
    *LIST_ADD(c->arena, &c->events.lots) = lot;
    return lot;
}

static bool fault_is_drawn(const struct compile *c, const struct victims *v)
{
    return (v->from != NULL && v->holder_of == 0) || c->events.longest > 0;
}

static void add_once(struct compile *c, const struct victims *v, uint64_t lot, ns at, const struct event *event)
{
    for (uint32_t i = 0; i < v->faults.n; i++) {
        struct fault_plan f = v->faults.row[i];
        if (v->holder_of == 0 && i != split_mix(lot + 1) % v->faults.n)
            continue;
        f.at = at;
        if (c->events.longest > 0)
            f.duration = draw_between(lot + 2, f.duration, c->events.longest);
        *LIST_ADD(c->arena, &c->faults) = f;
        if (event == NULL)
            continue;
        struct trigger_plan plan = event->plan;
        plan.fault = c->faults.n - 1;
        *LIST_ADD(c->arena, &c->triggers) = plan;
        *LIST_ADD(c->arena, &c->events.trigger_lines) = c->line->number;
    }
}

void compile_fault(struct compile *c, ns at, const struct event *event)
{
    struct victims v = {0};
    if (c->events.n_fault_lines++ >= FAULTS_MAX)
        complain(c, c->t, "a scenario can have at most %u faults", FAULTS_MAX);
    read_victims(c, &v, at, event);
    const bool is_random = fault_is_drawn(c, &v);
    if (!c->bad && (!is_random || note_random_line(c)))
        add_once(c, &v, is_random ? lot_of_line(c, line_start(c->s, c->line)) : 0, at, event);
}

void compile_every(struct compile *c)
{
    const struct token *every = c->t++;
    struct victims v = {0};
    ns least, most;
    take_range(c, &least, &most);
    if (!c->bad && most == 0)
        complain(c, every + 1, "a period must be longer than 0s, as in every 20s..40s:");
    need_symbol(c, T_COLON);
    if (at_word(c, "expect"))
        complain(c, every, "this is a line of a rule; indent it below rule NAME \"TEXT\"");
    if (c->until == 0)
        complain(c, every, "'every' never ends; end the faults with a line such as 'until 1h'");
    read_victims(c, &v, least, NULL);
    if (c->bad || !note_random_line(c))
        return;
    warn_if_always_idle(c, every, least >= c->until,
                        "this fault never happens, because 'until' ends the run before its first period is over");
    uint64_t lot = least < most || fault_is_drawn(c, &v) ? lot_of_line(c, every) : 0;
    for (ns at = draw_between(lot, least, most); at < c->until && !c->bad && !c->arena->failed;
         at += draw_between(lot, least, most)) {
        add_once(c, &v, lot, at, NULL);
        lot = split_mix(lot + 3);
        if (++c->events.n_repeated > REPEATED_FAULTS_MAX)
            complain(c, every, "this gives over %u faults; choose a longer period, or an earlier 'until'",
                     REPEATED_FAULTS_MAX);
        else if (c->faults.n > VICTIM_FAULTS_MAX)
            complain(
                c, every,
                "with 'whoever', faults times nodes can be at most %u; choose a longer period, or an earlier 'until'",
                VICTIM_FAULTS_MAX);
    }
}

/* --- the plan ------------------------------------------------------------------------------------------------ */

/* Returns the end of a run with random faults. Each fault restarts the deadlines of rules, so the run goes on after the
 * last fault for twice the longest deadline. */
static ns end_after_settling(const struct compile *c)
{
    const struct model_plan *p = &c->out->model;
    ns quiet = c->until, deadline = REQUEST_TIMEOUT_NS;
    for (const struct fault_plan *f = c->faults.row; f < LIST_END(&c->faults); f++)
        if (f->at >= 0 && f->at < c->until && fault_table[f->kind].sizes & SIZE_LENGTH && f->duration != NS_NEVER &&
            f->at + f->duration > quiet)
            quiet = f->at + f->duration;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        deadline = p->own_lines[i].within > deadline ? p->own_lines[i].within : deadline;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        deadline = p->stated[i] > deadline ? p->stated[i] : deadline;
    for (uint32_t i = 0; i < n_declared_leases(p); i++)
        if (declared_lease(p, i) < NS_MAX / 2 && 2 * declared_lease(p, i) > deadline)
            deadline = 2 * declared_lease(p, i);
    return quiet + 2 * deadline < NS_MAX ? quiet + 2 * deadline : NS_MAX;
}

void finish_random(struct compile *c)
{
    struct sim_plan *s = &c->out->sim;
    c->out->random_lines = c->events.random_lines.row;
    c->out->n_random_lines = c->events.random_lines.n;
    s->is_seeded = !c->off.unseeded && (c->s->seed != 0 || c->events.seed != 0 || c->events.random_lines.n > 0);
    s->seed = seed_of_case(c);
    s->lossy = c->events.lossy.row;
    s->n_lossy = c->events.lossy.n;
    for (uint32_t i = 0; i < s->n_lossy; i++)
        c->events.lossy.row[i].duration = s->horizon;
    if (s->is_seeded && c->events.random_lines.n > 0 && c->until != 0) {
        c->out->lasts_until = s->horizon = end_after_settling(c);
        c->out->model.tied_end = c->until;
    }
}

bool fault_is_chosen(const struct compiled *c, const struct fault_plan *f)
{
    for (uint32_t i = 0; i < c->n_random_lines; i++)
        if (c->random_lines[i] == f->line)
            return true;
    return f->holder_of != 0;
}

bool chooses_faults(const struct compiled *c)
{
    for (uint32_t i = 0; i < c->sim.n_faults; i++)
        if (c->sim.faults[i].holder_of != 0)
            return true;
    return c->sim.is_seeded;
}
