/* SPDX-License-Identifier: MIT
 *
 * line_coverage.h - which lines and branches of a design run, and the first fault of each kind that reaches them.
 *
 * The searches of the table cannot say that: they stop at the first harm, and end a run once its result is certain.
 * So this is a search of its own. A line counts as reached only if a replay of its fault lines has run it.
 *
 * A *probe* is one coverage target: a line, or the true or false branch of an `if`. fuzz/check/check.h defines design,
 * table and row.
 */
#ifndef FENCEPOST_FUZZ_LINE_COVERAGE_H
#define FENCEPOST_FUZZ_LINE_COVERAGE_H

#include "fuzz/check/check.h"

/* What a run can be seen to do at a line. Only an `if` has the last two. */
enum probe { PROBE_LINE, PROBE_TRUE, PROBE_FALSE, PROBES };
struct probes {
    struct line_set at[PROBES];
};

/* A run that was the first of its row to reach something. */
struct reaching_run {
    enum row row;
    struct check_cell faults; /* for design_replay() */
    struct probes reached;
};

struct line_coverage {
    struct probes all;
    struct probes by_row[ROW_SEVERAL + 1];
    struct probes never; /* probes that neither a complete search of single faults nor any other run reached */
    row_set rows;        /* a bit for each row of which a run was played */
    struct reaching_run *run;
    uint32_t n_runs, runs_max;
};

enum reach { REACH_WITHOUT_FAULTS, REACH_BY_FAULT, REACH_NEVER, REACH_UNKNOWN, REACHES };

/* Call it after check_table(). Returns false if memory ran out. Free out->run in either case. */
bool line_coverage_work_out(const struct design *d, struct line_coverage *out);
enum reach line_coverage_reach(const struct line_coverage *c, enum probe probe, uint32_t line);
/* NULL: no run of this row is known to reach it. */
const struct reaching_run *line_coverage_run(const struct line_coverage *c, enum row row, enum probe probe,
                                             uint32_t line);

#endif
