/* SPDX-License-Identifier: MIT
 *
 * may.c - what could go wrong. A run ignores these lines; searches choose among what they allow.
 *
 * Names stand for what they stand for in a fault (fault.c), and a fault that cannot strike somebody cannot be
 * allowed to either. A line without a name allows everything of its kind.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/syntax/words.h"

#define AT_MOST_MAX 64
#define SKEWED_MAX 32 /* each clock takes one step of a schedule, and half of them are left for faults */

/* --- whom ---------------------------------------------------------------------------------------------- */

static bool name_is_next(const struct compile *c)
{
    return !c->bad && c->t->kind == T_WORD && !word_reserved(c->t->text) &&
           (!token_is(c->t, "keeping") || symbol_find(c, "keeping") != NONE32);
}

/* Of `w1 w1.keeper` the threads are one list and the processes another: each is read for itself. */
static void visit_only_processes(struct compile *c, uint32_t symbol, void *first_id)
{
    if (symbol_at(c, symbol)->kinds & SYM_PLACE)
        visit_processes(c, symbol, first_id);
}

static void visit_only_threads(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (s->kinds & (SYM_THREAD | SYM_MAIN) && !(s->kinds & SYM_PLACE))
        ids_add_thread(c, *(const uint32_t *)first_id, s->thread);
}

static struct ids take_stoppable(struct compile *c, symbol_visit visit)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_PLACE | SYM_THREAD | SYM_MAIN, "node, thread or service", visit, &first);
    return (struct ids){first, c->ids.n - first};
}

/* --- how much ------------------------------------------------------------------------------------------- */

static bool take_up_to(struct compile *c)
{
    if (!take_word(c, "up"))
        return false;
    need_word(c, "to");
    return !c->bad;
}

static void take_longest(struct compile *c)
{
    if (c->events.may.amount == 0 && take_up_to(c))
        c->events.may.amount = take_duration(c, 1);
}

static void take_fastest(struct compile *c)
{
    if (!take_up_to(c))
        return;
    const struct token *at = c->t;
    c->events.may.amount = take_ppb(c);
    if (!c->bad && c->events.may.amount <= 0)
        complain(c, at, "this must be more than 0ppm; a search tries both fast and slow clocks");
}

/* --- one fault, read by its row ---------------------------------------------------------------------------- */

static void take_whom(struct compile *c)
{
    const struct token *from = c->t;
    if (kind_has(c->events.may.kind, KIND_THREADS)) {
        c->events.may.a = take_stoppable(c, visit_only_processes);
        c->t = c->bad ? c->t : from;
        c->events.may.b = take_stoppable(c, visit_only_threads);
    } else if (kind_has(c->events.may.kind, KIND_SIDES)) {
        c->events.may.a = take_machines(c);
    } else {
        take_targets(c, &c->events.may);
    }
}

static void may_fault(struct compile *c)
{
    const struct fault_row *row = fault_table;
    for (; !begins_with_word(row->may, c->t->text); row++)
        ASSERT(row + 1 < fault_table + FAULTS);
    c->t++;
    const char *space = strchr(row->may, ' ');
    if (space != NULL)
        need_word(c, space + 1);
    c->events.may.kind = (uint8_t)(row - fault_table);
    c->events.may.all = !name_is_next(c);
    if (!c->events.may.all)
        take_whom(c);
    if (c->events.may.kind == FAULT_DEPLOY)
        take_grace(c, &c->events.may);
    if (at_word(c, "without") && token_is(c->t + 1, "restart"))
        complain(c, c->t, "to keep a node down in searches, add a line of its own, as in may not restart w1");
    if (row->sizes & SIZE_RATE)
        take_fastest(c);
    if (!(row->sizes & SIZE_BOTH))
        return;
    take_longest(c); /* `up to` may stand before or after the other option */
    if (strstr(row->form, "{losing}") != NULL)
        take_losing(c, &c->events.may.losing);
    c->events.may.holding = strstr(row->form, "{holding}") != NULL && take_word(c, "holding");
    take_longest(c);
}

static void may_not_restart(struct compile *c)
{
    c->t++;
    c->events.may.kind = FAULT_CRASH;
    c->events.may.sized = SIZE_LENGTH;
    c->events.may.all = !name_is_next(c);
    if (!c->events.may.all)
        take_whom(c);
}

/* --- lines that contradict each other ----------------------------------------------------------------------- */

static bool share_target(const struct compile *c, const struct fault_plan *x, const struct fault_plan *y)
{
    for (uint32_t i = 0; i < x->a.n; i++)
        for (uint32_t k = 0; k < y->a.n; k++) {
            const uint16_t a = c->ids.row[x->a.first + i], b = c->ids.row[y->a.first + k];
            if (fault_hits(x, HITS_MACHINES) ? c->processes.row[a].machine == c->processes.row[b].machine : a == b)
                return true;
        }
    return x->all || y->all;
}

static void check_restart(struct compile *c, const struct token *at, const struct fault_plan *no,
                          const struct fault_plan *may)
{
    if (forbids_restart(no) && may->kind == FAULT_CRASH && may->amount > 0 && share_target(c, no, may))
        complain(c, at,
                 "'may crash ... up to' in line %u restarts a node that 'may not restart' in line %u keeps down; "
                 "remove the 'up to', or name different nodes",
                 may->line, no->line);
}

/* A search counts the skew from the clock's declared start, so that must be true time. */
static void check_offsets(struct compile *c, const struct token *at, const struct fault_plan *skew)
{
    for (uint32_t i = 0; i < (skew->all ? c->processes.n : skew->a.n); i++) {
        const struct process_plan *p = &c->processes.row[skew->all ? i : c->ids.row[skew->a.first + i]];
        if (c->machines.row[p->machine].wall_offset != 0)
            complain(c, at,
                     "'may skew' chooses the offset of each clock, but '%.60s' is declared with one; remove 'wall' "
                     "from its 'node' line, or name only other nodes here",
                     c->names.text.row[p->name]);
    }
}

static void check_allowed(struct compile *c, const struct token *at, const struct fault_plan *may)
{
    uint32_t clocks = may->all ? c->machines.n : may->a.n;
    for (uint32_t i = 0; i < c->events.nots.n; i++)
        check_restart(c, at, &c->events.nots.row[i], may);
    for (uint32_t i = 0; i < c->mays.n; i++) {
        const struct fault_plan *other = &c->mays.row[i];
        clocks += other->kind == FAULT_SKEW ? other->a.n : 0;
        if ((may->kind != FAULT_SKEW && other->kind != FAULT_SKEW) || may_kind(may->kind) != may_kind(other->kind) ||
            !share_target(c, may, other))
            continue;
        complain(c, at, "line %u is about the same clock; %s, or name different nodes", other->line,
                 may->kind == other->kind
                     ? "remove one 'may skew'"
                     : "'may skew' includes the jumps within its bound, so remove 'may step wall'");
    }
    if (may->kind == FAULT_SKEW)
        check_offsets(c, at, may);
    if (may->kind == FAULT_SKEW && clocks > SKEWED_MAX)
        complain(c, at, "'may skew' is for at most %d clocks; name those that matter", SKEWED_MAX);
}

/* --- the lines ---------------------------------------------------------------------------------------------- */

void compile_may(struct compile *c)
{
    static const struct dispatch rows[] = {
#define X(name, group, built, handler, syntax, sentence, example) {name, built, handler},
        MAY_WORDS(X)
#undef X
            {"restart", 1, may_not_restart}, /* only behind `not` */
    };
    const struct token *at = c->t++;
    const bool adds = take_word(c, "also"), removes = !adds && take_word(c, "not");
    c->events.may = (struct fault_plan){.line = c->line->number};
    ids_fit(c);
    if (!removes && c->mays.n > 0 && adds != c->events.has_also)
        complain(c, at,
                 "'may also' adds to the default faults, and a plain 'may' replaces them; write 'also' both here and "
                 "in line %u, or in neither",
                 c->mays.row[0].line);
    if (removes && at_word(c, "skew"))
        complain(c, c->t,
                 "clocks have no skew unless a line asks for it; to keep them right, write 'may not step wall' and "
                 "'may not drift'");
    if (!c->bad)
        dispatch_word(c, rows, sizeof rows / sizeof *rows - !removes, "fault that may happen");
    if (c->events.may.kind == FAULT_SKEW && c->events.may.amount == 0)
        complain(c, c->t,
                 "'may skew' needs a bound, such as 'up to 100ms'; for jumps of any size, write 'may step wall'");
    statement_end(c);
    if (removes && c->events.may.amount != 0)
        complain(c, at, "'may not' takes no 'up to'; to bound a fault, list all faults in plain 'may' lines");
    if (removes && c->events.may.kind == FAULT_DEPLOY && token_is(c->t - 2, "within"))
        complain(c, c->t - 2, "'may not' takes no 'within'; remove it");
    if (removes && kind_has(c->events.may.kind, KIND_SIDES) && !c->events.may.all)
        complain(c, at, "'may not partition' takes no names; remove them");
    for (uint32_t i = 0; removes && !c->bad && !c->arena->failed && i < c->mays.n; i++)
        check_restart(c, at, &c->events.may, &c->mays.row[i]);
    if (!removes && !c->bad && !c->arena->failed)
        check_allowed(c, at, &c->events.may);
    if (c->bad)
        return;
    c->events.has_also |= adds;
    if (c->events.may.kind == FAULT_SKEW && c->events.may.amount > c->out->model.skew)
        c->out->model.skew = c->events.may.amount;
    if (removes)
        *LIST_ADD(c->arena, &c->events.nots) = c->events.may;
    else
        *LIST_ADD(c->arena, &c->mays) = c->events.may;
}

/* Whether a `may not` line takes away all that this line allows. `may skew` always keeps its offsets at 0s. */
static bool is_removed(const struct compile *c, const struct fault_plan *may)
{
    for (const struct fault_plan *no = c->events.nots.row; no < LIST_END(&c->events.nots); no++) {
        bool covers = !may->all && may->b.n == 0;
        for (uint32_t i = 0; covers && i < may->a.n; i++)
            covers = ids_hold(&c->out->sim, no->a, c->ids.row[may->a.first + i]);
        if (may->kind != FAULT_SKEW && no->kind == may_kind(may->kind) && !forbids_restart(no) && (no->all || covers) &&
            no->losing == LOSING_VOLATILE && !no->holding)
            return true;
    }
    return false;
}

void finish_mays(struct compile *c)
{
    c->out->mays = c->mays.row;
    if (c->events.has_also)
        c->out->n_also = c->mays.n;
    else
        c->out->n_mays = c->mays.n;
    c->out->nots = c->events.nots.row;
    c->out->n_nots = c->events.nots.n;
    bool any_is_left = c->events.nots.n == 0 || c->arena->failed;
    for (uint32_t i = 0; i < c->mays.n && !any_is_left; i++)
        any_is_left = !is_removed(c, &c->mays.row[i]);
    for (uint32_t kind = 0; c->out->n_mays == 0 && kind < FAULTS && !any_is_left; kind++)
        any_is_left = fault_table[kind].may != NULL && !kind_has(kind, KIND_ON_REQUEST) &&
                      (kind != FAULT_DEPLOY || c->out->model.named_errors >> ERR_SIGTERM & 1) &&
                      (kind != FAULT_THROW || c->out->model.named_errors >> ERR_EXCEPTION & 1) &&
                      (kind != FAULT_FAIL || c->out->model.native != NULL) &&
                      !is_removed(c, &(struct fault_plan){.kind = (uint8_t)kind, .all = 1});
    if (!any_is_left)
        diag_add(c->diags, token_place(line_start(c->s, source_line(&c->s->src, LIST_END(&c->events.nots)[-1].line))),
                 "this 'may not' leaves no fault for a search to try; remove it, or allow another fault");
}

bool fault_names_machine(const struct sim_plan *plan, const struct fault_plan *f, uint16_t machine)
{
    for (uint32_t i = 0; i < f->a.n; i++)
        if (plan->processes[plan->ids[f->a.first + i]].machine == machine)
            return true;
    return f->all;
}

ns skew_bound(const struct compiled *c, uint16_t machine)
{
    for (uint32_t i = 0; i < n_allowing(c); i++)
        if (c->mays[i].kind == FAULT_SKEW && fault_names_machine(&c->sim, &c->mays[i], machine))
            return c->mays[i].amount;
    return 0;
}

/* `lost` is no reserved word, so the names are read from a copy of the line that ends before it. */
static struct ids take_lost_names(struct compile *c)
{
    size_t n = 0;
    while (c->t[n].kind != T_END)
        n++;
    struct token *names = arena_alloc(c->arena, (n + 1) * sizeof *names);
    if (n < 2 || !token_is(&c->t[n - 1], "lost") || names == NULL) {
        complain(c, &c->t[n], "expected a group or several nodes, and then 'lost'");
        return (struct ids){0, 0};
    }
    memcpy(names, c->t, (n - 1) * sizeof *names);
    names[n - 1] = c->t[n];
    c->t = names;
    return take_machines(c);
}

static void take_loss_limit(struct compile *c)
{
    struct loss_limit *limit = &c->out->losses;
    const struct token *count = c->t;
    struct loss_group group = {.most = (uint32_t)take_count(c, 0, NODES_MAX, "a number of nodes"),
                               .line = c->line->number};
    need_word(c, "of");
    const struct ids names = take_lost_names(c);
    statement_end(c);
    if (group.most > names.n)
        complain(c, count, "this is more than the %u that the line names; write %u or less", names.n, names.n);
    if (c->machines.n > 64 || limit->n == LOSS_GROUPS_MAX)
        complain(c, count, "a case with 'lost' can have at most 64 machines, and %d such lines", LOSS_GROUPS_MAX);
    if (c->bad || c->arena->failed)
        return;
    for (uint32_t i = 0; i < names.n; i++)
        group.machines |= UINT64_C(1) << c->processes.row[c->ids.row[names.first + i]].machine;
    limit->group[limit->n++] = group;
}

/* The word of a fault, or its plural. FAULTS: all kinds. */
static uint32_t take_counted_kind(struct compile *c)
{
    char text[FAULTS + 1][2][24];
    const char *words[2 * (FAULTS + 1)];
    uint32_t n = 0;
    for (uint32_t kind = 0; kind <= FAULTS; kind++) {
        const char *word = kind == FAULTS ? "fault" : kind == FAULT_WALL_JUMP ? "jump" : fault_table[kind].may;
        for (uint32_t plural = 0; word != NULL && may_kind((uint8_t)kind) == kind && plural < 2; plural++) {
            (void)snprintf(text[kind][plural], sizeof **text, "%s%s", word,
                           !plural               ? ""
                           : kind == FAULT_CRASH ? "es"
                                                 : "s");
            if (take_word(c, text[kind][plural]))
                return kind;
            words[n++] = text[kind][plural];
        }
    }
    if (at_word(c, "skew") || at_word(c, "skews"))
        complain(c, c->t, "skew from the start is no fault; to count the later changes of a clock, write 'jump'");
    else if (c->t->kind == T_WORD && nearest_word(c->t->text, strlen(c->t->text), words, n) != NULL)
        complain_unknown(c, c->t, "kind of fault", words, n);
    else
        complain_expected(c, "'faults', or a kind such as 'pauses', 'crashes' or 'jumps'");
    return FAULTS;
}

void compile_at_most(struct compile *c)
{
    const struct token *at = c->t++;
    if (c->t->kind != T_END && token_is(&c->t[1], "of")) {
        take_loss_limit(c);
        return;
    }
    int64_t n = take_count(c, 1, AT_MOST_MAX, "a number of faults");
    const uint32_t kind = take_counted_kind(c);
    if (kind == FAULTS ? c->events.has_at_most : c->out->at_most_of[kind] > 0)
        complain(c, at, "'at most' appears twice in this case; remove one");
    statement_end(c);
    if (c->bad)
        return;
    if (kind < FAULTS) {
        c->out->at_most_of[kind] = (uint8_t)n;
        return;
    }
    c->events.has_at_most = true;
    c->events.at_most = (uint32_t)n;
}
