/* SPDX-License-Identifier: MIT
 *
 * outcome_coverage.h - the data behind "Your tests reach 7 of 14 outcomes". An outcome is one way in which a line can
 * end, such as a write that is refused (outcomes.h).
 *
 * The total is the outcomes that a search finds in a design (fuzz/check/check.h). The *tests* of a design are its run
 * without faults, the runs of its cases, and its `test` lines. An outcome counts only if a replay of its fault lines
 * has it, so that tests can reach it too. A fault of the file that tests nothing is *idle*, and is listed with the
 * reason.
 */
#ifndef FENCEPOST_FUZZ_OUTCOME_COVERAGE_H
#define FENCEPOST_FUZZ_OUTCOME_COVERAGE_H

#include "fuzz/coverage/best_example.h"
#include "fuzz/coverage/line_coverage.h"
#include "fuzz/coverage/outcomes.h"

struct covered_outcome {
    struct line_outcome at;
    uint32_t tests;                   /* the number of tests that reach this outcome */
    bool does_harm;                   /* then `faults` is a run in which it does, and names the rule */
    struct diagnosis is;              /* of that run */
    bool shares_run;                  /* other lines break a rule in that run too */
    bool is_rare;                     /* that run needs a suspend or a bad disk */
    struct example_rank rank;         /* of that run */
    const struct requirement *stated; /* of the file, which that run violates; or NULL */
    enum row row;                     /* ROWS: no run is known that has it */
    struct check_cell faults;         /* for design_replay() */
    struct check_cell harmful_test;   /* a test that does the same harm; kind CELL_ABSENT: none */
};

enum idle_because {
    IDLE_UNREADABLE, /* see `problem` */
    IDLE_NO_EVENT,   /* the fault's trigger never happens */
    IDLE_NO_MESSAGE,
    IDLE_NO_MOMENT, /* the run is over by then, or its victim is down */
    IDLE_CROWDED,   /* the fault happens only without the other faults of its run */
    IDLE_TOO_LATE,  /* as IDLE_NO_NEWS, because all programs have ended */
    IDLE_NO_LENGTH, /* as IDLE_NO_NEWS, and none of its faults could be longer */
    IDLE_NO_NEWS    /* of a whole test: all lines end as without faults */
};

/* A fault of the file that tests nothing. */
struct idle_fault {
    uint32_t line, column;
    enum idle_because why;
    char problem[256];
};

/* What one `test` line did. */
struct played_test {
    uint32_t line;
    struct outcomes news;  /* the outcomes that the run without faults lacks */
    uint32_t request_line; /* a fault strikes when this line has just sent its request; 0: none does */
    char trigger[80];      /* of that fault */
    ns short_stop;         /* a node stops for so long, which is less than any lease; 0: none does */
};

struct reaching_faults {
    enum row row; /* ROW_NONE: there are none */
    struct check_cell faults;
};

struct outcome_coverage {
    struct arena arena;
    LIST(struct covered_outcome) list; /* by line, and then by outcome */
    /* The design's first failure at its line, which may have no outcome, as a reading of the clock has none. It is not
     * counted. Line 0: no line is to blame. */
    struct covered_outcome first_failure;
    LIST(struct idle_fault) idle;
    LIST(struct played_test) tests;
    struct reaching_faults refusal; /* a harmless run in which a late step is refused; of a test, if one has that */
    bool has_test_lines;
    bool misses_harm; /* the design does harm or leaves work half done, and no test shows that */
    uint32_t tested;  /* the number of outcomes that some test reaches */
};

/* Call it after check_requirements(). Returns false if memory ran out. Free out->arena in either case. */
bool outcome_coverage_work_out(const struct design *d, const struct line_coverage *lines, struct outcome_coverage *out);

#endif
