/* SPDX-License-Identifier: MIT
 *
 * design.h - a *design* is a case of the scenario file without the file's own faults. It is one column of the table.
 *
 * For example, a file with the cases `today` and `fenced` has two designs, and each gets a cell for each kind of fault.
 * Cases that differ only in their faults are one design. fuzz/check/check.h has the overview.
 *
 * A *gate* is a safeguard that a case can switch on or off, as in `with store-token`. Designs that differ only in their
 * gates are *kin*.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_DESIGN_H
#define FENCEPOST_FUZZ_CHECK_BASE_DESIGN_H

#include "fuzz/check/base/budget.h"
#include "fuzz/check/base/requirement.h"
#include "scenarios/src/language/rewrite/design.h"

struct design;
struct check_options {
    const char *file; /* for messages, and to find its protocols */
    const struct setting *settings;
    uint32_t n_settings;
    uint32_t workers;
    uint64_t work;                  /* the budget of a design that may be safe: see sweeper_work() */
    bool (*goes_on)(void *context); /* asked ten times a second; false: what is not known stays undecided */
    void *context;
    bool lines; /* also find the lines at which a fault does harm, and an example for each safe cell */
    const char
        *proofs;     /* NULL, or a temporary folder through which two commands share their cells: see saved_cells.h */
    bool may_reduce; /* a long search may be reduced, so that the verdict can be DESIGN_NO_HARM_FOUND */
    /* With may_reduce: whether the table so far leaves the design UNDECIDED at best. Its proof is then given up. */
    bool (*stays_undecided)(const struct design *d);
    bool has_less_work; /* than usual, by the user's choice. Only a proof can pass then */
};

/* Limits the search of a design to some of its requirements. */
#define IGNORED_MAX 16
struct narrowing {
    uint64_t wanted;               /* bits of player.h */
    struct line_set without_lines; /* several lines share one bit, so those that are decided are taken out */
    uint32_t n_ignored;            /* the same for the stores and tables of right-result */
    const char *ignored[IGNORED_MAX];
    uint32_t without_gates;
};

struct design {
    const struct check_options *o;
    const struct scenario *written; /* borrowed: with the file's faults */
    struct scenario *bare;          /* owned: without the file's faults */
    uint32_t case_index;
    uint64_t cases;          /* a bit for each case that has this design */
    bool quick;              /* only harm counts, and not its lengths, as in the table of a fix */
    bool scored;             /* its runs are only counted, and never shown */
    bool has_leaders;        /* some step of the file is `lead` */
    bool predicts_half_done; /* one of its cases does (scenarios/src/runner/passing.h), so that is no question */
    bool thorough;           /* it keeps its whole budget although it is unsafe */
    bool is_brief;           /* the budget is small, and no row gets a second search */
    bool skips_polls;        /* it is a copy whose sweeps skip idle polls: see prove/polls.h */
    bool skips_rounds;       /* they also leave out the later rounds of a leader's loop */
    bool reduces;            /* it is a copy whose sweeps are reduced from the start: see fuzz/exhaust/reduction.h */
    /* When a row gets a second search, and those three fields for its copy: see prove/second_search.h. */
    struct second_search {
        enum second_time { SECOND_NEVER, SECOND_OUT_OF_WORK, SECOND_IF_LONG, SECOND_SOON } when;
        bool skips_polls, skips_rounds, reduces;
    } second;
    uint64_t work_for_proof; /* an estimate, if an exact search was ended because of it; else 0 */
    enum polling { POLLING_NONE, POLLING_SELDOM, POLLING_OFTEN } polling; /* by its fastest loop that may be idle */
    uint64_t work;                                                        /* its budget, while it may be safe */
    row_set known;                                                        /* a bit for each row whose cell is final */
    /* Designs whose tables are complete, or NULL. A cell may be taken from them: see table.c. */
    const struct design *others;
    uint32_t n_others;
    /* What table.c compares to decide whether two designs can share a search. The three masks are sets of gates. */
    struct design_kin {
        uint64_t hash; /* of all but its gates; 0: not known */
        uint32_t removed, off_for_all, off_for_some;
        uint64_t harms, lesser;
    } kin;
    struct set_up *set_up;             /* during check_table(): see set_up.h. NULL: each search makes its spaces */
    const struct narrowing *narrowing; /* NULL: all harm counts */
    struct check_cell cell[ROWS];
    struct answer *answer;           /* NULL until check_requirements() */
    struct named_failures *failures; /* NULL until design_name_failures(), and for a design that does not fail */
    /* The compiled case of `bare`. NULL: it has errors, or memory ran out. */
    const struct compiled *c;
    struct result_judge *judge;
};

static inline bool is_second_search(const struct design *d) { return d->skips_polls || d->reduces; }

static inline uint64_t trial_work(const struct design *d) { return d->o->work / SHARE_TRIAL; }
static inline enum gap design_gap(const struct design *d) { return d->cell[ROW_NONE].design.gap; }
static inline uint32_t design_doubts(const struct design *d) { return d->answer != NULL ? d->answer->doubts : 0; }
/* The approximations of this cell's search that the file has not confirmed. Real programs have none. */
static inline uint32_t open_approximations(const struct design *d, const struct check_cell *cell)
{
    return d->c == NULL ? 0 : approximations_of(&cell->search.reached) & ~d->c->confirmed;
}
/* Whether the cell shows no harm, but its search has left runs out. */
static inline bool cell_lacks_proof(const struct design *d, const struct check_cell *cell)
{
    return cell_is_reduced(cell) || (cell_is_harmless(cell->kind) && open_approximations(d, cell) != 0);
}

/* Returns false, with the problems in diags, if the design does not parse. Call design_close() in either case. */
bool design_open(struct design *d, const struct check_options *o, const struct scenario *written, uint32_t case_index,
                 struct diags *diags);
/* Opens a copy of `whole` for a search of single faults, in which only n counts. Returns as design_open() does. */
bool design_narrow(struct design *d, const struct design *whole, const struct check_options *o,
                   const struct narrowing *n);
void design_close(struct design *d);
void design_leave_out(struct design *d, enum row first); /* marks this row and all later rows as absent */
void answer_free(struct answer *a);

/* The design's file with the lines of this cell in place of its faults. The caller frees both pointers. */
struct design_file {
    char *text;
    size_t length;
    struct scenario *scenario; /* NULL: it does not parse, and diags says why */
};
struct design_file design_with_lines(const struct design *d, const struct check_cell *cell, struct diags *diags);

/* Two designs with the same hash are the same. */
uint64_t design_hash(const struct design *d);
struct design_kin design_kin(const struct design *d);
/* Whether it has a lock, a job, or anything to harm. */
bool design_has_subject(const struct design *d);
/* The rules that can be harm in this design, and the rules of lesser findings. c is the compiled case. */
rule_set design_harms(const struct design *d, const struct compiled *c);
rule_set design_lesser(const struct design *d, const struct compiled *c);
bool design_has_harm(const struct design *d, row_set rows); /* in one of these rows */

#endif
