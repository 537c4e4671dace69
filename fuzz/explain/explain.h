/* SPDX-License-Identifier: MIT
 *
 * explain.h - the facts of an explanation: why a case came out as it did, and what would have changed it.
 *
 * Facts only, no words: reports/ has those. Everything rests on the trace of the run and on re-runs, each of which is
 * the same case with one *change*: gates taken away or put back, other faults in lines of the file. A change is what
 * the options of `fencepost run` say (--without, --with, --fault), and a re-run is made of just that; so the command
 * printed from a change shows what the explanation says of it.
 *
 * "Needed" means: in this run, without that fault alone, the rule does not break. Never "the cause".
 */
#ifndef FENCEPOST_FUZZ_EXPLAIN_H
#define FENCEPOST_FUZZ_EXPLAIN_H

#include "fuzz/explain/classic.h"
#include "scenarios/src/analysis/decisive.h"
#include "scenarios/src/analysis/failover.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/analysis/slice.h"
#include "scenarios/src/analysis/stall.h"
#include "scenarios/src/runner/run.h"
#include "sim/base/arena.h"

#define EXPLAIN_REPLAYS 400  /* of one explanation at most; what is not asked by then stays unasked */
#define EXPLAIN_EVENTS 10000 /* of one re-run, and EXPLAIN_TIMES the run's own: at most */
#define EXPLAIN_TIMES 20
#define EXPLAIN_FAULTS 64 /* that are left out, alone and together; of a case with more the first */
#define EXPLAIN_PAIRED 12 /* of the first so many, pairs are */

/* --- re-runs --------------------------------------------------------------------------------- */

enum explain_depth { EXPLAIN_ALL, EXPLAIN_CHAIN /* only the re-runs that the chain of a failure needs */ };

struct change {
    uint32_t without, put_back; /* bits GATE_x */
    uint32_t n;                 /* revisions, each of another line */
    const struct revision *revision;
    bool half_done; /* half-done work is explained as a broken rule, and not only noted */
    rule_set about; /* if one of these rules broke, it is the one that is explained */
    enum explain_depth depth;
};

enum replay_end {
    REPLAY_UNASKED,
    REPLAY_HOLDS,
    REPLAY_SAME,      /* the invariant that is explained breaks, by whomever and whenever */
    REPLAY_OTHER,     /* that one holds, and another that counts breaks */
    REPLAY_NO_END,    /* a limit, or an error of the scenario */
    REPLAY_LONG,      /* it was not followed to its end: after EXPLAIN_EVENTS and many times the run's own */
    REPLAY_IMPOSSIBLE /* the case does not compile with that change */
};

struct replayed {
    struct change change;
    uint16_t end;       /* enum replay_end */
    bool fault_lasts;   /* the run ended before one of its faults did */
    bool same_trace;    /* nothing at all is different; asked of gates alone */
    uint32_t invariant; /* SAME, OTHER: what broke first; RULES and more: an `always` line */
    ns at;              /* and when */
    const char *node;   /* and whose it was; NULL: nobody's */
};
static inline bool replay_breaks(const struct replayed *r) { return r->end == REPLAY_SAME || r->end == REPLAY_OTHER; }

/* --- what is explained ------------------------------------------------------------------------- */

enum explained {
    EXPLAINED_RULE,        /* an invariant that counts broke: violation `index` of the run */
    EXPLAINED_ALWAYS,      /* an `always` line was false: miss `index` */
    EXPLAINED_EXPECTATION, /* no rule broke, and an expectation failed: miss `index` */
    EXPLAINED_END,         /* no rule broke, and the run came to no end of its own */
    EXPLAINED_HOLDS        /* nothing broke */
};

/* --- the chain of causes ------------------------------------------------------------------------ */

/* A member of the slice: an event, or a step that made none. */
struct chain_link {
    uint32_t record;    /* 1 + index into the trace; 0: it is such a step */
    uint32_t step;      /* see steps.h; 0: the event is no step's */
    uint32_t position;  /* how many records came before it */
    uint32_t missed_by; /* the step that read too early to see this change; 0 */
    uint32_t crash;     /* as in the member of its step */
    uint16_t stops;     /* the client that still waits because of this change; NONE16 */
    uint8_t why;        /* enum link_why */
    bool is_last;       /* the last step of a thread that should have done something */
    bool told;          /* it is among the nearest, which a reader is shown */
    struct {
        uint32_t record;  /* the event with the value: this one, or a `sets` behind it; 0: it is no such round */
        int64_t expected; /* in the same round of the run without faults */
        ns repeats_until; /* the last round that this link stands for; 0: only itself */
    } wrong;              /* the first round of a loop in which this line left a counter with a wrong value */
    struct {
        uint32_t n;
        ns from, to;
    } unshown; /* the changes of data by the same thread and line that have no line of their own */
};

/* The first told event that the run without faults lacks, at least at that time. */
struct divergence {
    uint32_t record; /* 0: there is none before the result */
    ns at;           /* when the run without faults has it; NS_NEVER: never */
};

/* --- faults ------------------------------------------------------------------------------------- */

/* What of a fault is varied. */
enum window_of {
    WINDOW_LENGTH,  /* how long it lasts: pause, suspend, crash, partition, cut, slow */
    WINDOW_AMOUNT,  /* how late, how far: delay, duplicate, slow, jump, slew */
    WINDOW_RATE,    /* drift, in ppb */
    WINDOW_TIME,    /* of a dated fault: when it strikes */
    WINDOW_MOMENT,  /* of one before or after an event: other such events of the same actor */
    WINDOW_MESSAGE, /* of one that strikes a message: which one, from 1 */
    WINDOWS
};

/* One value that was tried. NS_NEVER: without end; of a moment: its time in the run without the fault. */
struct tried {
    int64_t value; /* >= 0, without the sign that the file has */
    struct replayed replay;
};

/* Ascending by value, or moments in the order of the run; each was played. */
struct scanned {
    uint32_t n;
    uint32_t own; /* the one that stands in the file */
    struct tried *tried;
};

enum need { NEED_UNASKED, NEED_NEEDED, NEED_NOT, NEED_EITHER /* not alone: without this one and `other` it holds */ };

struct fault_fact {
    uint32_t fault; /* index into the plan's faults */
    uint32_t line;
    uint32_t trigger; /* index into the plan's triggers, NONE32: it is dated */
    uint32_t record;  /* 1 + index of its first record; 0: it never struck, or leaves none */
    bool came;        /* its time or its event came */
    uint16_t need;    /* enum need */
    uint32_t other;   /* NEED_EITHER: index into explanation.fault */
    ns at;            /* when it came */
    struct replayed without;
    struct replayed without_both;   /* NEED_EITHER */
    struct scanned window[WINDOWS]; /* n 0: not varied */
};

/* The nearest run that passes: of all that was tried, the smallest change of one needed fault. */
struct nearest {
    uint32_t fault; /* index into explanation.fault; NONE32: none was found */
    uint32_t of;    /* enum window_of */
    uint32_t tried; /* index into the window */
};

/* --- gates --------------------------------------------------------------------------------------- */

struct gate_fact {
    uint32_t gate;
    struct replayed replay; /* with it put back, or taken away */
};
struct gate_pair {
    uint32_t a, b; /* enum gate */
    struct replayed replay;
};

/* A safeguard of the file with which nothing breaks. */
struct cure {
    uint32_t gate;
    uint32_t line;      /* its first step; 0: there is no such safeguard */
    uint32_t departure; /* the first record that it changes; 0: it saves a variable */
    bool is_latest;     /* `departure` is instead the last record at which turning it on still helps */
};

/* --- two nodes in conflict ------------------------------------------------------------------------ */

struct vote {
    name_id voter;
    uint32_t step; /* the `receive` or `ping` that got it */
    uint32_t sent; /* its `sends` record; 0: it is the answer to a `ping` */
};

/* One of two nodes that lead at once, or that have decided differently. */
struct side {
    uint32_t record; /* at which it began to lead, or decided */
    uint32_t step;   /* its `decide`, or its last `lead` before the conflict */
    uint32_t test;   /* the step that found it had enough votes; 0: it counted none */
    uint32_t n_votes;
    struct vote vote[QUORUM_MAX]; /* without a test: the one answer that it acted on, if any */
};

/* The side of a `lead` or `decide` that this step made. It needs no failure. */
struct side side_of_step(const struct steps *s, uint32_t record, uint32_t step);

/* --- all of it ------------------------------------------------------------------------------------ */

struct explanation {
    const struct scenario *scenario; /* without the command line's faults */
    struct scenario *revised;        /* with them; owned. NULL: there are none */
    uint32_t case_index;
    struct change base;       /* of the command line */
    const struct compiled *c; /* owned, as all below */
    struct run *run;          /* played, with trace and notes */
    rule_set signs;           /* that count although the case does not name them */
    enum explained what;
    uint32_t index;     /* see enum explained */
    uint32_t invariant; /* what re-runs are asked for; RULES + i: expectation i; NONE32: whatever counts */
    struct failover failover;
    struct stall stall;
    struct steps steps;
    struct divergence divergence;
    struct decisive decisive;
    struct diagnosis diagnosis;    /* also of a run that does no harm, which the caller may have to leave out */
    uint32_t blamed_step;          /* of that line; 0: none is known */
    struct side side[2];           /* the earlier one first; their records are 0 if the failure has no sides */
    struct cure cure, saving_cure; /* in the end, the first is the one that belongs to the decisive step */
    uint32_t broke_after;          /* so many records */
    bool *changes_data;            /* by the number of a step */
    uint32_t n_links;
    struct chain_link *link; /* in the order of the trace */
    uint32_t n_faults;
    struct fault_fact *fault;   /* of the case's own, in the order in which they came; those that did not, last */
    struct replayed calm;       /* without any fault */
    uint32_t no_return;         /* the fault after which all later ones can be taken away; NONE32: it was not asked */
    struct replayed only_until; /* without all later ones */
    struct nearest nearest;
    /* of a case that broke: gates that it lacks, each put back alone, and if none helps alone, pairs; of one that did
     * not: gates that it has, each taken away alone, and if none shows alone, pairs */
    uint32_t n_gates, n_pairs;
    struct gate_fact gate[GATES_MAX];
    struct gate_pair pair[GATES_MAX];
    struct replayed idle; /* of a case that did not break: all those away together that change nothing alone, if that
                             changes nothing either */
    /* what the file says of its gate, where that is not among the gates above */
    int32_t decided_by;      /* enum gate, or -1 */
    struct replayed decided; /* of a case that broke and has it: with it taken away as well */
    uint32_t decided_in;     /* or the case that holds, in which taking it away breaks the same: its index. NONE32 */
    struct replayed decided_there;
    uint32_t replays;
    struct arena arena;
};

/* Explains a case. NULL: it does not compile (diags), or there is no memory (diags->no_memory). */
struct explanation *explain_new(const struct scenario *s, uint32_t case_index, const struct change *change,
                                struct diags *diags);
void explain_free(struct explanation *x);
enum need explain_need_of(const struct explanation *x, uint32_t record); /* of the fault that begins with it */
/* 1 + the event, among the first n, that gave a line of the file a value that it read. An `always` line breaks at
 * once, so there the last change of any row counts, and not only of the row that matched. */
uint32_t explain_source(const struct run *run, const struct found *found, bool always, uint32_t n);
/* 1 + the next `locks` event after this one whose transaction was still open at the violation; 0: there is none. */
uint32_t explain_open_lock(const struct run *run, const struct violation *v, uint32_t after);

#endif
