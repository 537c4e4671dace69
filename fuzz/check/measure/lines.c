/* SPDX-License-Identifier: MIT
 *
 * lines.c - what a cell knows of the file's lines: which ones ran, and at which ones its fault does harm.
 *
 * A cell's finding names one line, but the lines beside it may be as bad. So each line gets a search of its own.
 *
 * A line starts as `open` in struct cell_by_line if it ran. A search with faults only at that line then makes it
 * harmful or clears it, unless the work runs out. A cell without a finding gets an example of a harmless fault instead.
 *
 * Nothing here decides a verdict. But a line that is neither harmful nor open is shown as harmless, so it must stay
 * open unless its search was complete.
 */
#include "fuzz/check/measure/lines.h"

#include <string.h>

#include "fuzz/check/base/holders.h"
#include "fuzz/check/base/row_of.h"
#include "fuzz/check/hunt/example.h"
#include "fuzz/check/hunt/likely.h"
#include "fuzz/schedules/sample.h"

#define PROCESSES_SEEN 64 /* query_at_line() can tell the line of only so many processes */

/* A fault of a server or of a clock belongs to no line. */
static bool is_of_a_line(enum row row)
{
    return (row >= ROW_WORKER_PAUSES && row <= ROW_CUT) || row_is_of_handlers(row);
}

/* A protocol's own code has the line that declares its lock or queue, and that line is no step. */
struct line_set lines_with_steps(const struct model_plan *p)
{
    struct line_set steps = {0};
    for (uint32_t i = 0; i < p->n_code; i++)
        if (step_has_line(&p->code[i]))
            line_set_put(&steps, p->code[i].line, true);
    for (uint32_t i = 0; i < p->n_code; i++)
        if (step_is_protocols_own(&p->code[i]))
            line_set_put(&steps, p->code[i].line, false);
    return steps;
}

static void note_ran(const struct model_plan *p, struct line_set *ran)
{
    const struct line_set steps = lines_with_steps(p);
    for (uint32_t i = 0; i < p->n_code; i++)
        if (p->ran[i] && step_has_line(&p->code[i]) && p->code[i].line < LINES_MAX)
            line_set_put(ran, p->code[i].line, line_set_has(&steps, p->code[i].line));
}

/* Keeps this finding in by_line.latest. A fault right before the harmful step is the easiest to understand. */
static void keep_latest(struct row_search *search, struct counterexample run)
{
    struct check_cell *cell = search->cell, late = *cell;
    (void)round_into_window(search, &run);
    cell_take_schedule(&late, search->player, &run.schedule);
    if (late.n_lines == late.n_timing + 1 && reported_rule_bit(run.culprit) == cell->rule_bit)
        memcpy(cell->by_line.latest, late.line[late.n_timing], sizeof cell->by_line.latest);
}

/* The quick search of each line comes first, so that a line which is slow to sweep cannot take the others' work. */
static void find_harmful(struct row_search *search)
{
    struct cell_by_line *lines = &search->cell->by_line;
    struct counterexample latest = NO_COUNTEREXAMPLE;
    uint32_t n_open = 0, latest_line = 0;
    search->work_left = search->d->o->work / SHARE_DETAILS;
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        struct counterexample harm = NO_COUNTEREXAMPLE;
        if (line_set_has(&lines->open, line) && search->work_left > 0)
            harm = search_fixed_lengths(search, line);
        line_set_put(&lines->harmful, line, harm.found);
        if (harm.found) {
            line_set_put(&lines->open, line, false);
            latest = harm;
            latest_line = line;
        }
        n_open += line_set_has(&lines->open, line);
    }
    for (uint32_t line = LINES_MAX - 1; line > 0 && n_open > 0 && search->work_left > n_open; line--) {
        if (!line_set_has(&lines->open, line))
            continue;
        const uint64_t twice_its_share = search->work_left / (n_open + 1) * 2;
        struct explored swept;
        explore_row(search, (struct explore_options){.wanted = search->harms, .line = line, .work = twice_its_share},
                    &swept);
        line_set_put(&lines->harmful, line, swept.found);
        line_set_put(&lines->open, line, !swept.found && swept.end != EXPLORE_COMPLETE);
        n_open--;
        if (swept.found && line > latest_line) {
            latest = counterexample_of(&swept);
            latest_line = line;
        }
    }
    if (latest.found)
        keep_latest(search, latest);
}

/* --- an example of a fault that does no harm ------------------------------------------------------------------- */

struct example {
    const struct row_search *search;
    enum row row;
    bool anywhere; /* the fault need not wait for a holder */
    bool struck;   /* the run has had its fault */
};

/* Whether the process that acts or sends at this point holds a lock, a job or a row. */
static bool somebody_holds(const struct row_search *search, const struct choice_point *at)
{
    const struct model_plan *p = &search->sp->c.model;
    for (uint32_t process = 0; process < p->sim->n_processes; process++) {
        bool concerned = p->sim->processes[process].name == at->actor || process == at->from;
        for (uint32_t i = 0; concerned && i < n_resources(p); i++)
            if (worker_has(search->player->run->sim, p, (uint16_t)i, (uint16_t)process))
                return true;
    }
    return false;
}

/* Chooses the longest fault of the row as soon as a holder does something, and prefers a fault of that holder.
 * The player calls it at each point of a run at which a fault could strike. An offer is a fault that it may choose:
 * one with `last` stands for all sizes of that fault, and one with `swept` takes a size of up to `most`. */
static struct strike draw_example(void *context, const struct sim *s, const struct choice_point *p, uint32_t at)
{
    struct example *x = context;
    const struct space *sp = x->search->sp;
    struct strike chosen = NO_STRIKE;
    (void)s;
    (void)at;
    if (x->struck || p->kind == CHOICE_RANGE || !(x->anywhere || somebody_holds(x->search, p)))
        return NO_STRIKE;
    for (uint32_t k = 0; k < n_fault_offers(sp); k++) {
        const struct offer *o = &sp->offers[k];
        if (row_of(sp, k) != x->row || !o->last || !space_offers(sp, p, k))
            continue;
        struct strike strike = {.fault = sp->own + k, .size = o->swept ? o->most : 0};
        bool hits_holder = o->at_message || sample_concerns(sp, &sp->families[o->family], p);
        chosen = hits_holder || chosen.fault == NONE32 ? strike : chosen;
        if (hits_holder)
            break;
    }
    x->struck = chosen.fault != NONE32;
    return chosen;
}

/* Plays one run with such a fault, or else with a fault at any point. If it breaks no rule, it is the example. */
static void find_example(struct row_search *search, enum row row)
{
    struct example x = {.search = search, .row = row};
    struct player *p = search->player;
    p->wanted = search->harms | search->lesser;
    p->draw = draw_example;
    p->draw_context = &x;
    bool played = player_play(p, NULL);
    x.anywhere = true;
    if (played && !x.struck)
        played = player_play(p, NULL);
    p->draw = NULL;
    struct schedule made = p->made;
    if (played && x.struck && !p->found)
        cell_take_schedule(search->cell, p, &made);
}

void note_lines_run(struct row_search *search) { note_ran(&search->sp->c.model, &search->cell->by_line.ran); }

void measure_lines(struct row_search *search)
{
    const enum row row = search->row;
    const struct model_plan *p = &search->sp->c.model;
    struct check_cell *cell = search->cell;
    note_ran(p, &cell->by_line.ran);
    if (cell->kind == CELL_HARM)
        cell->by_line.open = cell->by_line.ran;
    if (cell->kind == CELL_HARM && is_of_a_line(row) && p->sim->n_processes <= PROCESSES_SEEN)
        find_harmful(search);
    if (cell_has_no_finding(cell->kind) && row != ROW_NONE && row < ROW_OWN_FAULTS)
        find_example(search, row);
    note_ran(p, &cell->by_line.ran);
}

bool design_lines(const struct design *d, struct line_facts *out)
{
    const struct compiled *c = d->c;
    memset(out, 0, LINES_MAX * sizeof *out);
    const struct line_set steps = c == NULL ? (struct line_set){0} : lines_with_steps(&c->model);
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        if (!line_set_has(&steps, line))
            continue;
        out[line].is_step = true;
        for (uint32_t row = 0; row < ROWS; row++) {
            const struct check_cell *cell = &d->cell[row];
            bool tried = is_of_a_line(row) && (cell_was_tried(cell->kind) || cell->kind == CELL_SKIPPED);
            bool open = cell->kind == CELL_UNDECIDED || cell->kind == CELL_SKIPPED ||
                        line_set_has(&cell->by_line.open, line);
            out[line].ran |= (row_set)line_set_has(&cell->by_line.ran, line) << row;
            out[line].tried |= (row_set)tried << row;
            out[line].harmful |= (row_set)line_set_has(&cell->by_line.harmful, line) << row;
            out[line].open |= (row_set)(tried && open) << row;
        }
    }
    return c != NULL;
}
