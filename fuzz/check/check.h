/* SPDX-License-Identifier: MIT
 *
 * check.h - the table of `fencepost check`: kinds of fault by designs, and the smallest fix.
 *
 * A *design* is a case without the file's own faults. A cell is an exhaustive search for one fault of the row's kinds.
 * If no cell has harm, they are searched again with other arrivals (arrival.c), and a takeover must be seen
 * (witness.c). A design has a budget of work, and not of time, so the table is the same on any machine (table.c).
 */
#ifndef FENCEPOST_FUZZ_CHECK_H
#define FENCEPOST_FUZZ_CHECK_H

#include "fuzz/schedules/found.h"
#include "scenarios/language/design/design.h"

enum row {
    ROW_NONE,
    ROW_PRIMARY_DIES, /* these three: the primary of the start, or its programs */
    ROW_PRIMARY_HANGS,
    ROW_PRIMARY_CUT,
    ROW_WORKER_PAUSES,
    ROW_WORKER_CRASHES,
    ROW_LATE,
    ROW_LOST,
    ROW_TWICE,
    ROW_CUT,
    ROW_SERVER_HANGS,
    ROW_SERVER_RESTARTS,
    ROW_DISK_LOST,
    ROW_WORKER_CLOCK,
    ROW_SERVER_CLOCK,
    ROW_OWN_FAULTS,
    ROW_SEVERAL, /* samples with two and three faults */
    ROW_AFTER_CRASH,
    ROW_AFTER_CUT,
    ROW_AFTER_HANG,
    ROW_WRITES_LOST,
    ROW_OUTAGE_CRASH,
    ROW_OUTAGE_CUT,
    ROW_OUTAGE_HANG,
    ROWS
};
static inline bool row_is_takeover(enum row row) { return row >= ROW_AFTER_CRASH; } /* or another measurement */
static inline bool row_needs_replicas(enum row row)
{
    return (row >= ROW_PRIMARY_DIES && row <= ROW_PRIMARY_CUT) || row >= ROW_WRITES_LOST;
}

/* From the best to the worst. */
enum finding_kind {
    CELL_ABSENT,    /* it cannot happen in this design */
    CELL_SKIPPED,   /* fewer faults do harm already */
    CELL_NOT_TRIED, /* no `may` line asks for it */
    CELL_TAKEOVER,  /* see `takeover` */
    CELL_SAFE,
    CELL_TWO_HOLDERS, /* or a service broke its promise; no data suffered */
    CELL_HALF_DONE,   /* a worker stops part way, and nobody finishes its work */
    CELL_UNDECIDED,
    CELL_HARM
};

/* No harm, but `--strict` fails it. */
static inline bool cell_is_lesser(enum finding_kind kind) { return kind == CELL_TWO_HOLDERS || kind == CELL_HALF_DONE; }

enum open_because {
    OPEN_BY_STOP,
    OPEN_BY_WORK,
    OPEN_BY_LIMIT,
    OPEN_BY_CURVE,
    OPEN_BY_SIZE,
    OPEN_BY_ENDLESS,
    OPEN_BY_NOTHING,
    OPEN_BY_NO_DATA,
    OPEN_BY_WORKERS,
    OPEN_BY_UNSETTLED,
    OPEN_BY_ORDERS,
    OPEN_BY_OUTAGE,
    OPEN_BY_END,
    OPEN_BY_STATES, /* they do not fit into the memory that a search may use */
    OPEN_BY_MEMORY, /* the machine has no more */
    OPEN_BY_DEATH
};

/* Why a design is not safe, although no cell has harm. */
enum gap {
    GAP_NONE,
    GAP_NOTHING_JUDGED, /* it has no lock, job or rule of its own, and no data that settles */
    GAP_ENDLESS,        /* a number or a side effect grows for ever, and no rule of the file watches it */
    GAP_ONE_WORKER,
    GAP_NO_TAKEOVER,
    GAP_NO_FAILOVER
};

#define CELL_LINES (8 + RESULT_WORKERS_MAX)
#define CELL_LINE_BYTES FOUND_LINE_MAX

struct lengths {
    ns least, most; /* most 0: the fault has no length */
    bool exact;     /* of a window: the lengths beside it do not break the rule */
};

#define LINES_MAX 1024 /* of a file; nothing is known of later lines */
struct line_set {
    uint64_t bits[LINES_MAX / 64];
};
static inline bool line_set_has(const struct line_set *s, uint32_t line) { return s->bits[line / 64] >> line % 64 & 1; }

/* What the search of a cell does, in this order. */
enum task {
    TASK_LIKELY,   /* a few harsh faults around each write and side effect */
    TASK_SWEEP,    /* all faults, with the file's timing */
    TASK_ARRIVALS, /* all faults, with the other arrivals */
    TASK_DETAILS,  /* of harm that was found: its exact lengths, and its lines */
    TASK_NONE
};

/* For --only: an `until` line if the run needs one, and then a pause after which an old value is written. */
#define OLD_VALUE_LINES 2
struct old_value {
    uint32_t n_lines; /* 0: no such pause is known */
    char line[OLD_VALUE_LINES][CELL_LINE_BYTES];
};

/* It has no pointers, so that a process can tell it to another. */
struct check_cell {
    enum finding_kind kind;
    enum open_because why;
    char rule[72];     /* that broke */
    uint32_t faults;   /* that it took */
    uint32_t own_case; /* ROW_OWN_FAULTS: whose faults */
    uint32_t n_lines;  /* for --only: the faults, and what else their run needs. Of a safe cell: an example */
    uint32_t n_timing; /* the first so many are `start` and `until` lines: see timing.c */
    char line[CELL_LINES][CELL_LINE_BYTES];
    uint64_t unjudged;                /* the user's rules that do not fit this timing, as bits of player.h */
    enum task next;                   /* that its search waits for. Until then the cell says what is known so far */
    enum gap gap;                     /* ROW_NONE, after the arrivals */
    uint64_t work;                    /* that its search has used */
    char gap_name[72];                /* what the gap is about */
    struct lengths window;            /* every length in it breaks the rule, at the moment of these lines */
    char window_end[CELL_LINE_BYTES]; /* an `until` line that only the longer of these lengths need; "": none */
    struct lengths all;               /* the shortest and the longest that were found to do harm, at any moment */
    bool own_faults;                  /* its run is the file's own */
    bool compared;                    /* ROW_NONE: the design has a result to compare */
    bool has_permits;                 /* its design has a semaphore */
    bool for_good;       /* its lines are of a fault that never ends, and not all shorter ones were seen to do harm */
    bool least_proved;   /* no shorter fault of the row does harm */
    bool most_proved;    /* no longer one does, up to `bound` */
    ns bound;            /* the longest fault of the row */
    bool said;           /* `may` lines choose the faults */
    uint32_t only_kinds; /* bits of the kinds of fault that they choose, if that is only a part of the row; else 0 */
    uint64_t samples;    /* that gave a verdict */
    ns takeover;         /* NS_NEVER: never. 0: no other worker was asking by then */
    bool takeover_open;  /* it is longer: the run ended first */
    uint32_t lost, acknowledged;   /* ROW_WRITES_LOST: the writes of the run that loses most */
    char latest[CELL_LINE_BYTES];  /* a fault that breaks the same rule at the last such line; "": none is known */
    struct old_value old_value;    /* ROW_WORKER_PAUSES */
    uint32_t asked;                /* the gates that its search depended on */
    struct line_set ran;           /* in some schedule */
    struct line_set harmful, open; /* a fault at this line does harm; it is not known whether one does */
};

struct check_options {
    const char *file; /* for messages, and to find its protocols */
    const struct setting *settings;
    uint32_t n_settings;
    uint32_t workers;
    uint64_t work;                  /* the budget of a design that may be safe: see sweeper_work() */
    bool (*goes_on)(void *context); /* asked ten times a second; false: what is not known stays undecided */
    void *context;
    bool lines; /* it also finds the lines at which a fault does harm, and an example for each safe cell */
};

struct design {
    const struct check_options *o;
    const struct scenario *written; /* borrowed: with the file's faults */
    struct scenario *bare;          /* without them */
    uint32_t case_index;
    uint64_t cases; /* a bit for each case that has this design */
    bool quick;     /* only harm counts, and not its lengths */
    bool scored;    /* its runs are only counted, and never shown */
    bool thorough;  /* it keeps its whole budget although it is unsafe */
    uint64_t work;  /* its budget, while it may be safe */
    uint32_t known; /* a bit for each row whose cell is final */
    /* Designs whose tables are complete, or NULL. A cell may be taken from them: see table.c. */
    const struct design *others;
    uint32_t n_others;
    struct design_kin {
        uint64_t hash; /* of all but its gates; 0: not known */
        uint32_t removed, off_for_all, off_for_some;
        uint64_t harms, lesser;
    } kin;
    struct check_cell cell[ROWS];
};

/* False: see the problems. To be closed in any case. */
bool design_open(struct design *d, const struct check_options *o, const struct scenario *written, uint32_t case_index,
                 struct diags *diags);
void design_close(struct design *d);
void design_leave_out(struct design *d, enum row first); /* this row and those below it */
/* Two designs with the same hash are the same. 0: no memory. */
uint64_t design_hash(const struct design *d);
/* The case that students fix, also once it is fixed. -1: the file is no lesson. */
int32_t lesson_case(const struct scenario *s);
/* Whether it has a lock, a job, or anything to harm. */
bool design_has_subject(const struct design *d);
static inline enum gap design_gap(const struct design *d) { return d->cell[ROW_NONE].gap; }
/* The worst of its cells. With a gap it is undecided at best. */
enum finding_kind design_worst(const struct design *d);
enum finding_kind design_worst_single(const struct design *d); /* of those with one fault at most */

/* What the table knows of each line of the programs. Each field has a bit for each row. */
struct line_facts {
    bool is_step;
    uint32_t ran;   /* some schedule of that row ran it */
    uint32_t tried; /* a fault of that row can strike a worker here */
    uint32_t harmful, open;
};
/* Fills LINES_MAX rows. It needs a table with `lines`. False: no memory. */
bool design_lines(const struct design *d, struct line_facts *out);

/* A design with the faults of a cell, after its run. */
struct cell_run {
    char *text; /* of the scenario; both are NULL for the file's own faults */
    size_t length;
    struct scenario *scenario;
    struct compiled *c;
    struct run *r;   /* NULL: these faults do not fit the design */
    uint32_t harm;   /* index of the first violation that is harm; NONE32: there is none */
    uint32_t lesser; /* the same for half-done work, or else for two holders */
    bool always_false, fails;
};
void design_replay(const struct design *d, const struct check_cell *cell, struct cell_run *out);
enum finding_kind cell_run_kind(const struct cell_run *x);
void cell_run_free(struct cell_run *r);
/* Whether a store that compares tokens refuses a writer who has none, in the run without faults. */
struct locked_out {
    char store[CELL_LINE_BYTES], writer[CELL_LINE_BYTES];
};
bool design_locks_out(const struct design *d, struct locked_out *out);
/* Returns the index of the violation that wrote the old value; NONE32: there is none. `out` is to be freed. */
uint32_t old_value_replay(const struct design *d, const struct old_value *example, struct cell_run *out, ns *repaired);

/* Fills the cells of these designs. */
void check_table(struct design *designs, uint32_t n);

/* An unsafe design gets little work, because its fix gets a table of its own. For one without a fix, this searches the
 * cells that ran out of work again, with the whole budget. */
void check_undecided_cells(struct design *d);

struct found_fix {
    struct fix fix;
    struct fix_told told;
    char *text; /* the file with the fix as a new case; NULL: no edit helps */
    size_t length;
    char claim[512]; /* what the new case predicts; "": that it holds */
    struct scenario *scenario;
    struct design design; /* its table */
};
/* The smallest set of edits that leaves no harm in the table; else the one that leaves least.
 * It is for one of n designs, which have their tables. */
void check_fix(const struct design *designs, uint32_t n, uint32_t which, struct found_fix *out);
void found_fix_free(struct found_fix *f);

#endif
