/* SPDX-License-Identifier: MIT
 *
 * replay.h - plays the example of a cell as a plain run, as the user would with `--only`, and says what it breaks.
 *
 * One run can show harm, but never that there is none. So the best that a replay gives is CELL_NO_HARM_SEEN.
 *
 * A *cell* is the result for one kind of fault (cell.h). Its example is a few lines of the scenario language, or else
 * the faults of the file itself. *Harm* is a violation that makes the design unsafe. A *lesser* finding does not: it is
 * half-done work, or two holders that hurt no data. A set of rules has a RULE_BIT() for each.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_REPLAY_H
#define FENCEPOST_FUZZ_CHECK_BASE_REPLAY_H

#include "fuzz/check/base/design.h"

/* A design with the faults of a cell, after its run. */
struct cell_run {
    char *text; /* of the scenario; both are NULL for the file's own faults */
    size_t length;
    struct scenario *scenario;
    const struct compiled *c;
    struct run *r;   /* NULL: these faults do not fit the design */
    uint8_t *ran;    /* the flags of its plan, if they were asked for */
    uint64_t harms;  /* the rules that are harm in this run */
    uint32_t harm;   /* index of the first violation that is harm; NONE32: there is none */
    uint32_t lesser; /* the same for half-done work, or else for two holders */
    bool always_false, fails;
};
struct cell_run design_replay(const struct design *d, const struct check_cell *cell);
struct cell_run design_replay_with_flags(const struct design *d, const struct check_cell *cell);
struct cell_run design_compile(const struct design *d, const struct check_cell *cell); /* no run is played */
enum finding_kind cell_run_kind(const struct cell_run *x);
/* The index of a cell's line among the faults of its run; they stand at the end of its text. NONE32: it is no fault. */
uint32_t fault_of_line(const struct cell_run *x, const struct check_cell *faults, uint32_t i);
void cell_run_free(struct cell_run *r);
/* Replays the cell's example, and sets its kind, rule and number of faults from that run. */
void judge_cell(const struct design *d, struct check_cell *cell);
enum severity cell_severity(const struct design *d, const struct check_cell *cell); /* an undecided cell has none */

/* Whether a store that compares tokens refuses a writer who has none, in the run without faults. */
struct locked_out {
    char store[CELL_LINE_BYTES], writer[CELL_LINE_BYTES];
};
bool design_locks_out(const struct design *d, struct locked_out *out);

/* The runs with faults that one case of a design has: its own, if it has faults, and then each `test`. */
struct design_tests {
    struct fault_lines lines; /* its arena owns all, and is to be freed */
    uint32_t n;
    struct design_test {
        const struct fault_line *first; /* the others follow it */
        struct check_cell faults;
    } * run;
};
struct design_tests design_tests(const struct design *d, uint32_t case_index);

#endif
