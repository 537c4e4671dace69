/* SPDX-License-Identifier: MIT
 *
 * may.c - what could go wrong. A run ignores these lines; searches choose among what they allow.
 *
 * Names stand for what they stand for in a fault (fault.c), and a fault that cannot strike somebody cannot be
 * allowed to either. A line without a name allows everything of its kind.
 */
#include <string.h>

#include "scenarios/language/events/events.h"
#include "scenarios/language/syntax/words.h"

#define AT_MOST_MAX 64

/* --- whom ---------------------------------------------------------------------------------------------- */

static bool name_is_next(const struct compile *c)
{
    return !c->bad && c->t->kind == T_WORD && !word_reserved(c->t->text);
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

/* --- the lines ---------------------------------------------------------------------------------------------- */

void compile_may(struct compile *c)
{
    static const struct dispatch rows[] = {
#define X(name, group, built, handler, syntax, sentence, example) {name, built, handler},
        MAY_WORDS(X)
#undef X
    };
    c->t++;
    c->events.may = (struct fault_plan){.line = c->line->number};
    ids_fit(c);
    if (!c->bad)
        dispatch_word(c, rows, sizeof rows / sizeof *rows, "fault that may happen");
    statement_end(c);
    if (!c->bad)
        *LIST_ADD(c->arena, &c->mays) = c->events.may;
}

void compile_at_most(struct compile *c)
{
    const struct token *at = c->t++;
    int64_t n = take_count(c, 1, AT_MOST_MAX, "a number of faults");
    if (!take_word(c, "fault"))
        need_word(c, "faults");
    if (c->events.has_at_most)
        complain(c, at, "'at most' appears twice in this case; remove one");
    statement_end(c);
    if (c->bad)
        return;
    c->events.has_at_most = true;
    c->events.at_most = (uint32_t)n;
}
