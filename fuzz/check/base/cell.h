/* SPDX-License-Identifier: MIT
 *
 * cell.h - one cell of the table of `fencepost check`: what one kind of fault does to one design. fuzz/check/check.h
 * has the overview.
 *
 * Begin with struct check_cell at the end; the other types are its parts. A cell has a verdict (`kind`), the reason if
 * it is undecided (`why`), and an example run. The example is kept as lines of the scenario language, such as "at 1s:
 * pause w1 for 20s", so that design_replay() and the option --only can replay it.
 */
#ifndef FENCEPOST_FUZZ_CHECK_CELL_H
#define FENCEPOST_FUZZ_CHECK_CELL_H

#include "fuzz/check/base/row_faults.h"
#include "fuzz/exhaust/reduction.h"
#include "fuzz/schedules/found.h"

/* The order is from best to worst, and code compares these values. */
enum finding_kind {
    CELL_ABSENT,    /* the row's faults cannot happen in this design */
    CELL_SKIPPED,   /* fewer faults do harm already */
    CELL_NOT_TRIED, /* no `may` line allows the row's faults */
    CELL_TAKEOVER,  /* a measurement, and no verdict: see `takeover` and `writes` */
    /* Runs were played, and none broke a rule. That is all that a sample, a replay or a reduced search can show. */
    CELL_NO_HARM_SEEN,
    CELL_SAFE,        /* a complete search has found nothing. Only cell_make_safe() in prove/proof.c sets this */
    CELL_TWO_HOLDERS, /* two holders, or a service that broke one of its rules; no data suffered */
    CELL_HALF_DONE,   /* a worker stops part way, and nobody finishes its work */
    CELL_UNDECIDED,
    CELL_HARM
};

static inline bool cell_was_tried(enum finding_kind kind) { return kind >= CELL_NO_HARM_SEEN; }
static inline bool cell_has_no_finding(enum finding_kind kind)
{
    return kind == CELL_NO_HARM_SEEN || kind == CELL_SAFE;
}
/* It has no finding, or only a lesser one. */
static inline bool cell_is_harmless(enum finding_kind kind) { return cell_was_tried(kind) && kind < CELL_UNDECIDED; }
/* A finding, but no harm. */
static inline bool cell_is_lesser(enum finding_kind kind) { return kind == CELL_TWO_HOLDERS || kind == CELL_HALF_DONE; }

/* Why a cell is undecided. */
enum open_because {
    OPEN_BY_STOP,
    OPEN_BY_WORK,
    OPEN_BY_LIMIT,
    /* A sweep could not cover all lengths: see STRETCH_UNDECIDED. */
    OPEN_BY_CURVE,
    /* These three stand for SPACE_TOO_MUCH, SPACE_ENDLESS and SPACE_NOTHING. */
    OPEN_BY_SIZE,
    OPEN_BY_ENDLESS,
    OPEN_BY_NOTHING,
    OPEN_BY_NO_DATA,
    /* These six say why the final data could not be compared: see why_not_compared(). */
    OPEN_BY_WORKERS,
    OPEN_BY_UNSETTLED,
    OPEN_BY_ORDERS,
    OPEN_BY_OUTAGE,
    OPEN_BY_REFERENCES,
    OPEN_BY_CHANGES,
    OPEN_BY_END,
    OPEN_BY_SERVED,
    OPEN_BY_COUNTER, /* see counters.c */
    OPEN_BY_TIE,     /* see TIES_UNSHOWN */
    OPEN_BY_POLL,    /* a finding with skipped polls does not replay: see polls.c */
    OPEN_BY_STATES,  /* the visited states exceed the memory that a search may use */
    OPEN_BY_MEMORY,  /* an allocation failed */
    /* The process of the search died. */
    OPEN_BY_DEATH
};

/* Why a design is not safe, although no cell has harm. */
enum gap {
    GAP_NONE,
    GAP_NOTHING_JUDGED, /* it has no lock, job or rule of its own, and no data that settles */
    GAP_ENDLESS,        /* a number or a side effect grows for ever, and no rule of the file watches it */
    GAP_UNWATCHED,      /* nodes that talk to each other share data or a side effect that no requirement is about */
    GAP_FULL_MAILBOX,   /* even without faults, a mailbox of the default size drops messages */
    GAP_ALIVE_FAILS,
    GAP_RACE,
    GAP_TOO_MANY_TURNS, /* see MISHAP_TOO_MANY_TURNS */
    GAP_NO_PARTITIONS,  /* see CAVEAT_NO_PARTITIONS */
    GAP_ONE_WORKER,
    GAP_NO_TAKEOVER,
    GAP_NO_FAILOVER,
    GAP_AFTER_UNTIL, /* some step first runs after `until`, and is not put to the test there */
    GAP_SMALL_BUDGET /* runs were left out, and the usual budget might have found harm in them */
};

#define CELL_LINES (15 + RESULT_WORKERS_MAX)
#define CELL_LINE_BYTES FOUND_LINE_MAX

struct lengths {
    ns least, most; /* most 0: the fault has no length */
    bool exact;     /* of a window: the lengths beside it do not break the rule */
};

/* Reports that show or measure each line stop before this one. No verdict may depend on it. */
#define LINES_MAX 1024

#define LINE_SET_WORDS (FILE_LINES_MAX / 64 + 1)
struct line_set {
    uint64_t bits[LINE_SET_WORDS];
};
static inline bool line_set_has(const struct line_set *s, uint32_t line)
{
    return line <= FILE_LINES_MAX && s->bits[line / 64] >> line % 64 & 1;
}
static inline void line_set_put(struct line_set *s, uint32_t line, bool in)
{
    uint64_t bit = UINT64_C(1) << line % 64;
    if (line > 0 && line <= FILE_LINES_MAX)
        s->bits[line / 64] = in ? s->bits[line / 64] | bit : s->bits[line / 64] & ~bit;
}

/* A run that a cell keeps beside its own example. Its lines are as those of a cell. */
#define SIDE_EXAMPLE_LINES 4
struct side_example {
    uint32_t n_lines, n_timing; /* n_lines 0: there is none, or it has too many lines */
    char line[SIDE_EXAMPLE_LINES][CELL_LINE_BYTES / 4];
    struct leeway leeway;
};

#define DOUBT_BIT(doubt) (UINT32_C(1) << (doubt))
#define DOUBTS_OF_RUNS 5
extern const enum doubt doubts_of_runs[DOUBTS_OF_RUNS]; /* those that a single run raises: see doubt_watch.h */

/* The coverage of a search: what at least one of its runs has reached. It is no part of the simulated state. */
struct search_reach {
    struct line_set branches; /* handlers and branches, by the line of their first step */
    struct line_set tested;   /* requirements whose `after` event, side effect or step has happened */
    struct line_set changes;  /* writes and side effects */
    struct line_set done;     /* those of them that have succeeded */
    struct excused excused;
    struct endings endings;
    struct skipped_polls polls;
    struct skipped_rounds rounds;
    struct side_example foreign_release; /* see foreign_release.c */
    struct side_example doubtful_run[DOUBTS_OF_RUNS];
    struct assumed_lock left_out; /* one example: see query_left_out() */
    uint64_t leaders;             /* bit i % 64: process i has led */
    uint64_t late;                /* bit i % 64: result_late_subject() has given i */
    uint64_t unordered;           /* a process_bit() for each node whose ties were not searched in every order */
    uint64_t open_starts;         /* a process_bit() for each worker whose start times were not all tried */
    struct {
        rule_set broken;            /* 0: there is none */
        char line[CELL_LINE_BYTES]; /* for --only */
        bool has_fault;             /* that line also has faults */
    } assumed_start;                /* one start that does harm by the order of the workers: see start_times.c */
    rule_set broken_by_order;       /* the rules that any such start has broken */
    bool is_reduced;                /* some search has tried each situation only once, which is no proof */
    bool counts;                    /* a number that is compared has had three values or more */
    bool skips_phases;              /* the work ran out before all phases were searched */
    bool needs_common_start;        /* a phase does harm without any fault */
    uint8_t mishaps;                /* bits of enum mishap */
};

/* Bits DOUBT_POLLS and DOUBT_ROUNDS, for what those searches have left out. */
static inline uint32_t approximations_of(const struct search_reach *r)
{
    return (uint32_t)(r->polls.line > 0) << DOUBT_POLLS | (uint32_t)has_skipped_rounds(&r->rounds) << DOUBT_ROUNDS;
}
void reached_join(struct search_reach *all, const struct search_reach *more); /* adds `more` to `all` */

/* What the search of a cell does, in this order. */
enum task {
    TASK_LIKELY,        /* a few harsh faults around each write and side effect */
    TASK_SWEEP,         /* all faults, with the file's timing */
    TASK_LONG,          /* the same, in a row whose faults can be so long that the last task had only the short ones */
    TASK_OTHER_TIMINGS, /* all faults, with other start times and orders of ties */
    TASK_DETAILS,       /* of harm that was found: its exact lengths, and its lines */
    TASK_NONE
};

/* For --only: an `until` line if the run needs one, and then a pause after which an old value is written. */
#define OLD_VALUE_LINES 2
struct old_value {
    uint32_t n_lines; /* 0: no such pause is known */
    char line[OLD_VALUE_LINES][CELL_LINE_BYTES];
};

/* The evidence for a safe cell. It counts the sweeps over all faults of the row, of which each timing has one. */
struct search_record {
    uint32_t sweeps;
    uint32_t unfinished;    /* sweeps that were stopped, or could not cover all lengths */
    uint64_t unjudged_runs; /* runs that ended too soon for a verdict, or whose result could not be compared */
    bool has_harm;
    bool has_all_timings; /* the search has come to its end */
};

/* How far the search of a cell has come. */
struct cell_progress {
    enum task next;        /* the task that the search waits for. Until then the cell is provisional */
    uint64_t work;         /* the work used so far */
    uint64_t least_needed; /* cell_work_needed() of the search with more approximations; 0: there was none */
    uint64_t needs;      /* an estimate of the work that the sweep under way will have used at its end; 0: not known */
    uint64_t saved_work; /* of a reduced search: see struct reduction */
    uint32_t timings;    /* how many the design has, with the file's own; 0: not known */
    uint32_t asked;      /* a bit for each gate that some run consulted */
    bool has_open_links; /* the search with a slow replica did not finish */
    struct search_record record;
    struct search_reach reached;
};

/* Which lengths of a fault were tried, and which of them do harm. */
struct cell_lengths {
    ns bound;               /* the longest fault of the row */
    struct lengths untried; /* the lengths between these two were left out: see keepalive.c. most 0: none */
    ns harmless_up_to;      /* no fault of the row up to this length does harm, with the file's timing; 0: not known */
    struct lengths all;     /* the shortest and the longest that were found to do harm, at any moment */
    bool least_proved;      /* no shorter fault of the row does harm */
    bool most_proved;       /* no longer one does, up to `bound` */
    bool for_good; /* the cell's lines are of a fault that never ends, and not all shorter ones were seen to do harm */
    struct lengths window;            /* every length in it breaks the rule, at the moment of the cell's lines */
    bool is_delay;                    /* the window is of the D in `slow X by D for T`, and not of T */
    char window_end[CELL_LINE_BYTES]; /* an `until` line that only the longer of these lengths need; "": none */
};

/* What is known of each line of the programs. Only a table with check_options.lines needs it. */
struct cell_by_line {
    struct line_set ran;          /* in some schedule */
    struct line_set harmful;      /* a fault at this line does harm */
    struct line_set open;         /* it is not known whether one does */
    char latest[CELL_LINE_BYTES]; /* a fault that breaks the same rule at the last such line; "": none is known */
};

/* What holds for the whole design. The cell of ROW_NONE has it. */
struct cell_design {
    enum gap gap;           /* known after the other timings */
    char gap_name[72];      /* what the gap is about */
    uint32_t dropped;       /* GAP_FULL_MAILBOX: how many messages */
    uint32_t long_deadline; /* a line that needs the file's own end, and has its deadline beyond that; 0: none */
    uint32_t late_line;     /* GAP_AFTER_UNTIL: the last such step, */
    ns late_at;             /* and when it runs */
    ns start_bound;         /* every start up to so much later was tried; 0: the search did not come to that */
    bool replaces_leader;   /* another node leads after a fault that never ends, which no `may` line has to allow */
    bool compared;          /* it has a result to compare */
    bool has_permits;       /* it has a semaphore */
};

/* For ROW_SEVERAL, for a row whose sweep is long, and for real programs. */
struct cell_sample {
    uint64_t played;  /* runs; of a model, only those that gave a verdict; for ROW_SEVERAL, with several faults */
    bool is_real;     /* it is about real programs */
    uint32_t planned; /* the runs of real programs that were planned */
};

/* For the rows that measure a takeover or an outage. */
struct cell_takeover {
    ns took;      /* NS_NEVER: never. 0: no other worker was asking by then */
    bool is_open; /* `took` is only a lower bound, because the run ended first */
};

/* For ROW_WRITES_LOST: the writes of the run that loses most. */
struct cell_writes {
    uint32_t lost, acknowledged;
};

/* For OPEN_BY_LIMIT, OPEN_BY_ENDLESS and OPEN_BY_CURVE: what the runs ran into. */
struct cell_stop {
    uint64_t limits;             /* see run_stop(); 0: not known */
    char fault[CELL_LINE_BYTES]; /* the fault of the first such run; "": it has none */
    ns until;                    /* the end that the search gave those runs; 0: the file's own */
    uint32_t curve;              /* the line that multiplies or divides by a measured time; 0: none does */
};

/* A cell must contain no pointers, because job.c sends it through a pipe. */
struct check_cell {
    enum finding_kind kind;
    enum open_because why;
    struct cell_stop stop;
    rule_set rule_bit;      /* the one rule that the cell reports; 0: none */
    uint32_t faults;        /* the number of faults in the example */
    uint64_t harmless_runs; /* each stands for an interval of lengths or of starts */
    bool said;              /* `may` lines choose the faults */
    kind_set only_kinds;    /* bits of the kinds of fault that they choose, if that is only a part of the row; else 0 */

    /* The example run: see design_replay(). */
    bool own_faults;   /* the example has the file's own faults */
    uint32_t own_case; /* the case that those faults come from */
    uint32_t n_lines;  /* for --only: the faults, and what else their run needs. Of a safe cell: an example */
    uint32_t n_timing; /* the first so many are `start` and `until` lines: see timed_space.h */
    char line[CELL_LINES][CELL_LINE_BYTES];
    bool has_skew;         /* some of the lines set the clocks at the start */
    bool breaks_tie;       /* some of them make a start or a message a few nanoseconds late */
    bool is_stopped_clock; /* its violation of single-grant is an overlap: see holder_with_stopped_clock() */
    bool timers_first;     /* one of the lines makes timers fire first after a pause */
    uint64_t unjudged;     /* rules that break by the order of this timing's starts, as bits of player.h */
    struct leeway leeway;

    struct cell_progress search;
    struct cell_lengths lengths;
    struct cell_by_line by_line;

    /* Each of these is for some rows only. */
    struct cell_design design;
    struct cell_sample sample;
    struct cell_takeover takeover;
    struct cell_writes writes;
    struct old_value old_value; /* ROW_WORKER_PAUSES */
};

/* Whether it shows no harm, but proves nothing, because its search was reduced (fuzz/exhaust/reduction.h). */
static inline bool cell_is_reduced(const struct check_cell *cell)
{
    return CAN_REDUCE && cell->search.reached.is_reduced && cell_is_harmless(cell->kind);
}

/* Whether the finding does no harm, but could never happen with a correct lock or election. */
static inline bool cell_is_split_brain(const struct check_cell *cell)
{
    return cell->kind == CELL_TWO_HOLDERS && cell->rule_bit & STRONG_RULES && !cell->is_stopped_clock;
}
bool cell_is_worse(const struct check_cell *a, const struct check_cell *b);

void cell_add_line(struct check_cell *cell, const char *line);
struct side_example side_example_of(const struct check_cell *cell);
struct check_cell cell_of_side_example(const struct side_example *example); /* it has only the example */
void cell_give_up(struct check_cell *cell, enum open_because why);          /* makes it undecided */
/* For a space in which the final data of some run could not be compared with that of the runs without faults. */
enum open_because why_not_compared(const struct space *sp);
/* The rule that a cell reports for this violation. An excused rule is reported as that rule. */
rule_set reported_rule_bit(struct culprit c);
/* A low estimate of the work with which an undecided cell would be decided. */
uint64_t cell_work_needed(const struct check_cell *cell);

#endif
