/* SPDX-License-Identifier: MIT
 *
 * doubt_example.c - rounds the run that has raised a doubt, and keeps its lines: see doubt_example.h.
 */
#include "fuzz/check/hunt/doubt_example.h"

#include <string.h>

#include "fuzz/check/hunt/example.h"
#include "fuzz/check/hunt/example_end.h"

/* A sweep gives the first nanosecond of an interval of lengths. The example has the roundest length above it that
 * raises the doubt too, and no `until` line unless it needs one. */
static struct side_example plainest_example(struct row_search *search, struct schedule schedule, enum doubt doubt)
{
    static const ns units[] = {NS_PER_S, 100 * NS_PER_MS, NS_PER_MS, 1};
    struct step *fault = sized_step(search->sp, &schedule);
    const ns length = fault == NULL ? NS_NEVER : step_size(search->sp, *fault);
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (length != NS_NEVER && length > 0)
            fault->size = (length + units[i] - 1) / units[i] * units[i];
        if (length != NS_NEVER && fault->size > length && fault->size > offer_of(search->sp, fault->fault)->most)
            continue;
        struct check_cell lines = *search->cell;
        cell_take_schedule(&lines, search->player, &schedule);
        const struct check_cell shorter = without_until_line(&lines);
        if (example_raises_doubt(search->d, &shorter, doubt))
            return side_example_of(&shorter);
        if (shorter.n_lines < lines.n_lines && example_raises_doubt(search->d, &lines, doubt))
            return side_example_of(&lines);
        if (length == NS_NEVER)
            break;
    }
    return (struct side_example){0};
}

void keep_doubt_examples(struct row_search *search)
{
    for (uint32_t i = 0; i < DOUBTS_OF_RUNS; i++)
        if (search->watch.caught >> doubts_of_runs[i] & 1)
            search->cell->search.reached.doubtful_run[i] = plainest_example(search, search->watch.schedule[i],
                                                                            doubts_of_runs[i]);
}

/* The file's own run comes first, because its author knows it. */
static bool find_example(const struct design *d, enum doubt doubt, const struct side_example *kept,
                         struct check_cell *out)
{
    for (uint64_t cases = d->cases; cases != 0; cases &= cases - 1) {
        *out = (struct check_cell){.own_faults = true, .own_case = lowest_bit(cases)};
        if (example_raises_doubt(d, out, doubt))
            return true;
    }
    *out = cell_of_side_example(kept);
    return kept->n_lines > 0 || example_raises_doubt(d, out, doubt);
}

/* Of all rows, the example with the fewest lines. In a tie, a crash is the easiest to follow. */
static const struct side_example *plainest_of_rows(const struct design *d, uint32_t i)
{
    const struct side_example *best = &d->cell[ROW_WORKER_CRASHES].search.reached.doubtful_run[i];
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const struct side_example *its = &d->cell[row].search.reached.doubtful_run[i];
        if (its->n_lines > 0 && (best->n_lines == 0 || its->n_lines < best->n_lines))
            best = its;
    }
    return best->n_lines > 0 ? best : &d->cell[ROW_SEVERAL].search.reached.doubtful_run[i];
}

/* `lines` is a value of --only, which has "; " between its lines. */
static struct check_cell cell_of_lines(const char *lines)
{
    struct check_cell cell = {0};
    for (const char *at = lines; *at != '\0' && cell.n_lines < CELL_LINES; at += strspn(at, "; ")) {
        const size_t n = strcspn(at, ";");
        memcpy(cell.line[cell.n_lines++], at, n);
        at += n;
    }
    return cell;
}

bool find_doubt_example(const struct design *d, enum doubt doubt, struct check_cell *out)
{
    const struct search_reach *reached = &d->answer->reached;
    if (doubt == DOUBT_TOGETHER && !reached->needs_common_start) {
        *out = cell_of_lines(reached->assumed_start.line);
        return true;
    }
    for (uint32_t i = 0; i < DOUBTS_OF_RUNS; i++)
        if (doubts_of_runs[i] == doubt)
            return find_example(d, doubt, plainest_of_rows(d, i), out);
    return false;
}
