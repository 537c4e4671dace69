/* SPDX-License-Identifier: MIT
 *
 * lines.c - what a cell knows of the file's lines: which ones ran, and at which ones its fault does harm.
 *
 * A cell's finding names one line, but the lines beside it may be as bad. So each line gets a search of its own.
 *
 * A line starts as `open` in struct cell_by_line if it ran. A search with faults only at that line then makes it
 * harmful or clears it, unless the work runs out. A safe cell gets an example of a harmless fault instead.
 * cell_search.h defines the words.
 */
#include <string.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/schedules/sample.h"

#define PROCESSES_SEEN 64 /* see query_at_line() */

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
        if (p->code[i].origin != 0 && p->code[i].step_end == 0)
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

/* Keeps the finding of w->x in by_line.latest. A fault right before the harmful step is the easiest to understand. */
static void keep_latest(struct sweeping *w)
{
    struct check_cell *cell = w->cell, late = *cell;
    w->cell = &late;
    (void)window_of(w);
    take_lines(w, &w->x.schedule);
    w->cell = cell;
    if (late.n_lines == late.n_timing + 1 && reported_rule_bit(w->x.culprit) == cell->rule_bit)
        memcpy(cell->by_line.latest, late.line[late.n_timing], sizeof cell->by_line.latest);
}

/* The quick look at each line comes first, so that a line which is slow to sweep cannot take the others' work. */
static void find_harmful(struct sweeping *w)
{
    struct check_cell *cell = w->cell;
    struct explored latest = {.found = false};
    uint32_t left = 0, latest_line = 0;
    w->work = w->d->o->work / SHARE_DETAILS;
    for (uint32_t line = 1; line < LINES_MAX; line++) {
        bool harmful = line_set_has(&cell->by_line.open, line) && w->work > 0 && glance(w, line);
        line_set_put(&cell->by_line.harmful, line, harmful);
        if (harmful) {
            line_set_put(&cell->by_line.open, line, false);
            latest = w->x;
            latest_line = line;
        }
        left += line_set_has(&cell->by_line.open, line);
    }
    for (uint32_t line = LINES_MAX - 1; line > 0 && left > 0 && w->work > left; line--) {
        if (!line_set_has(&cell->by_line.open, line))
            continue;
        sweep_row(w, (struct explore_options){.wanted = w->harms, .line = line, .work = w->work / (left + 1) * 2});
        line_set_put(&cell->by_line.harmful, line, w->x.found);
        line_set_put(&cell->by_line.open, line, !w->x.found && w->x.end != EXPLORE_COMPLETE);
        left--;
        if (w->x.found && line > latest_line) {
            latest = w->x;
            latest_line = line;
        }
    }
    w->x = latest;
    if (latest.found)
        keep_latest(w);
}

/* --- an example of a fault that does no harm ------------------------------------------------------------------- */

struct example {
    const struct sweeping *w;
    enum row row;
    bool anywhere, struck;
};

static bool somebody_holds(const struct sweeping *w, const struct choice_point *at)
{
    const struct model_plan *p = &w->sp->c.model;
    for (uint32_t process = 0; process < p->sim->n_processes; process++) {
        bool concerned = p->sim->processes[process].name == at->actor || process == at->from;
        for (uint32_t i = 0; concerned && i < n_resources(p); i++)
            if (worker_has(w->player->run->sim, p, (uint16_t)i, (uint16_t)process))
                return true;
    }
    return false;
}

/* Chooses the longest fault of the row as soon as a holder does something, and prefers a fault of that holder. */
static struct strike draw_example(void *context, const struct sim *s, const struct choice_point *p, uint32_t at)
{
    struct example *x = context;
    const struct space *sp = x->w->sp;
    struct strike chosen = NO_STRIKE;
    (void)s;
    (void)at;
    if (x->struck || p->kind == CHOICE_RANGE || !(x->anywhere || somebody_holds(x->w, p)))
        return NO_STRIKE;
    for (uint32_t k = 0; k < sp->first_order; k++) {
        const struct offer *o = &sp->offers[k];
        if (row_of(sp, k) != x->row || !o->last || !space_offers(sp, p, k))
            continue;
        struct strike strike = {sp->own + k, o->swept ? o->most : 0};
        bool near = o->at_message || sample_concerns(sp, &sp->families[o->family], p);
        chosen = near || chosen.fault == NONE32 ? strike : chosen;
        if (near)
            break;
    }
    x->struck = chosen.fault != NONE32;
    return chosen;
}

static void find_example(struct sweeping *w, enum row row)
{
    struct example x = {w, row, false, false};
    struct player *p = w->player;
    p->wanted = w->harms | w->lesser;
    p->draw = draw_example;
    p->draw_context = &x;
    bool played = player_play(p, NULL);
    x.anywhere = true;
    if (played && !x.struck)
        played = player_play(p, NULL);
    p->draw = NULL;
    struct schedule made = p->made;
    if (played && x.struck && !p->found)
        take_lines(w, &made);
}

void lines_note_ran(struct sweeping *w)
{
    note_ran(&w->sp->c.model, &w->cell->by_line.ran);
    reached_note(&w->sp->c, &w->cell->search.reached);
}

void lines_work_out(struct sweeping *w, enum row row)
{
    const struct model_plan *p = &w->sp->c.model;
    struct check_cell *cell = w->cell;
    note_ran(p, &cell->by_line.ran);
    if (cell->kind == CELL_HARM)
        cell->by_line.open = cell->by_line.ran;
    if (cell->kind == CELL_HARM && is_of_a_line(row) && p->sim->n_processes <= PROCESSES_SEEN)
        find_harmful(w);
    if (cell->kind == CELL_SAFE && row != ROW_NONE && row < ROW_OWN_FAULTS)
        find_example(w, row);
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
            bool tried = is_of_a_line(row) && (cell->kind >= CELL_SAFE || cell->kind == CELL_SKIPPED);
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
