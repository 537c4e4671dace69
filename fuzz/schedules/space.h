/* SPDX-License-Identifier: MIT
 *
 * space.h - what a search may choose in one case: a menu of faults, behind the plan's own.
 *
 * The menu is made of what the case's `may` lines allow, or of everything (but `losing everything`) where it has none.
 * An *offer* is one fault of the menu. Faults of processes, machines and links strike before and after what the trace
 * says, or at a time; faults of messages strike the one message at whose point they stand. The menu has three parts:
 *
 *     frozen   faults with a few sizes, taken from the scenario's own constants. Stored searches and fuzz inputs name
 *              them by their place, so this part never changes, not even with the correction of a protocol
 *     swept    one offer for each fault that has a size. It stands for every size up to its own
 *     timing   what the file leaves open, and is no fault: ranges, phases, the order of events after a pause, and the
 *              order of the nodes (order.h)
 *
 * Released versions have stored places and sizes of the other two parts as well. stored.c keeps their meaning.
 *
 * A schedule is a set of deviations, each an offer at the address of a decision point; see player.h. The same case with
 * the same gates has the same menu in the same order, everywhere.
 */
#ifndef FENCEPOST_FUZZ_SPACE_H
#define FENCEPOST_FUZZ_SPACE_H

#include "fuzz/schedules/losses.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/run_end.h"
#include "sim/base/arena.h"

#define SCHEDULE_MAX 64          /* deviations of a schedule */
#define SHORTEST_FAULT NS_PER_MS /* where another number is swept */
#define SLOW_REQUESTS_MAX 3      /* in a row, that a slowness of any delay is made to meet */
#define LENGTHS_MAX 256          /* the faults that are left over all count as the last of them */
#define MACHINES_SPLIT 5         /* more machines are not split in every way: see menu_links.c */
#define USUAL_DRIFT_PPB 500000
#define FROZEN_MAX 4096
#define FROZEN_RELEASE 12 /* whose protocols give the sizes of the frozen part: see scenario_as_released() */
#define OFFERS_MAX 16384
#define OWN_ROOM 32 /* faults of another file that may be brought in beside the menu */

/* Of two failures, people should first see the one whose faults come first here. */
enum rank { RANK_STOP, RANK_OTHER, RANK_CLOCK, RANK_ENDLESS, RANKS };

struct offer {
    ns most;           /* the greatest size that its line allows; 0: it has no size to sweep */
    ns first_most;     /* what `most` was in released versions, if that differs; else 0 */
    uint8_t unbounded; /* 1: `most` follows the space's `longest` */
    uint8_t last;      /* 1: an exhaustive search tries it as the last fault. The others are sizes of such an offer */
    uint8_t swept;
    uint8_t at_start;   /* 1: as the last fault, it is tried only at time 0 */
    uint8_t kind;       /* enum fault_kind */
    uint8_t at_message; /* 1: strikes messages */
    uint8_t size;       /* place among the offers of its family, from 0: the mildest */
    uint8_t may;        /* messages: 1 + the `may` line that allows it, which says which links; 0: any */
    uint16_t family;    /* offers that differ in magnitude alone */
    uint16_t victim;    /* process struck; of a machine, one of it; of a link, its sender; a partition: NONE16 */
    uint16_t machine;   /* its machine, or NONE16 */
    uint16_t peer;      /* of a link: the receiver's process; else NONE16 */
    uint16_t length;    /* with KIND_HOLDS_UP: an index into the space's lengths */
};

/* Which runs of a search go on until their faults are over and have had their effects: see settle.c. */
enum settling {
    SETTLES_NOTHING, /* the runs explain or shrink one that the user wrote */
    SETTLES_FINDINGS,
    SETTLES_ALL
};

#define SEEN_NOT_COMPARED (UINT64_C(1) << 60)
#define SEEN_NO_REFERENCE (UINT64_C(1) << 59) /* see lacks_reference in struct result_verdict */
#define SEEN_TOO_COSTLY (UINT64_C(1) << 57)   /* see has_saved_effort in struct result_scope */
static_assert(ASKS_ENDING < 57, "these bits are no rule's or question's");

/* What a search has left out of loops that go on for ever: see fuzz/exhaust/first_rounds.h. */
struct skipped_rounds {
    ns faults_until, written_until; /* faults began only until the first time, and not until the second; or both 0 */
    uint64_t tried_ms, all_ms; /* the sums of the same two for the lengths of faults, in sweeps that left some out */
};
static inline bool has_skipped_rounds(const struct skipped_rounds *r) { return r->faults_until > 0 || r->all_ms > 0; }

struct space {
    const struct compiled *whole; /* as compiled; owned */
    uint32_t gates_asked;         /* by the runs in this space so far: see gate_acts() */
    struct compiled c;         /* the same with the menu, and of the expectations only `always`: what a search plays */
    struct fault_plan *faults; /* of c.sim, to be written from `room` on */
    uint32_t own;              /* faults of the file: the first so many */
    uint32_t n_offers;         /* offer i is fault own + i */
    uint32_t n_frozen;         /* the first so many */
    uint32_t first_extra;      /* from this offer to the next mark: timeouts, resets, lost memory, later kinds */
    uint32_t first_added;      /* from this one to the next mark: delays that are overtaken */
    uint32_t n_sampled;        /* the first so many. Those up to the next mark interrupt a broadcast: see order.h */
    uint32_t first_brief;      /* from this one to the next mark: brief slowness, only swept as the last fault */
    uint32_t first_single;     /* from this one to the next mark: faults of one table, only for stored searches */
    uint32_t first_skew;       /* from this offer on: for each clock of `may skew`, a start ahead and one behind */
    uint32_t first_order;      /* from this offer on: for each process, timers first and messages first */
    uint32_t first_base;       /* from this one on: all ranges at their upper end, and then each alone */
    uint32_t first_phase;      /* from this one on: for each periodic node, a later start. See phases.h */
    uint32_t first_late;       /* from this one on: a late start for each node, and then a late message. See order.h */
    uint32_t room;             /* the first of OWN_ROOM faults behind them */
    struct offer *offers;      /* n_offers, then OWN_ROOM */
    uint16_t *ids;             /* of c.sim, to be written from ids_used to ids_room */
    uint32_t ids_used, ids_room;
    uint32_t n_families; /* in use; a family's offers stand together */
    struct family {
        uint32_t first, n; /* offers */
        uint8_t kind, at_message;
        uint16_t victim, peer;
    } * families;
    LIST(uint32_t) stored_last;    /* the partitions and exceptions that earlier versions left out: see stored.c */
    LIST(uint32_t) widened;        /* for each offer from `first_single` on, the one that strikes its whole server */
    LIST(ns) lengths;              /* of the offers with KIND_HOLDS_UP, each once */
    kind_set kinds;                /* bits of enum fault_kind on the menu */
    struct ids of_kind[FAULTS][2]; /* the spans of families in which it stands: of the frozen part, and of the rest */
    uint16_t *process_of;  /* by name: the process that a thread or process of this name is or belongs to, or NONE16 */
    uint16_t *role;        /* by process: the first worker that the file treats alike; NONE16: it is no worker */
    uint8_t *retries;      /* by process: 1 if it may send more requests after one has timed out */
    uint32_t at_most;      /* deviations of one schedule: what `at most N faults` says, else SCHEDULE_MAX */
    bool said;             /* `may` lines leave some of the default faults out */
    rule_set only_if_harm; /* rules whose findings count only with SEVERITY_HARM: see space_count_only_harm() */
    rule_set excusable;    /* those of them that a result may excuse, so that they count only once a run is over */
    rule_set seen; /* the rules by which its runs so far did harm or left work half done, RUN_QUESTIONS, and SEEN_x */
    /* The case predicts that these rules break without harm. If a sample breaks one and its result cannot be compared,
     * it is only counted, like one that stops at a limit. Any other such run leaves the search undecided. */
    rule_set no_signs;
    bool counts_not_compared; /* a finding with SEVERITY_NOT_COMPARED counts as one with harm does */
    /* What names a stored search: the rules that its options ask for. Earlier versions had the second with --strict. */
    rule_set keyed, keyed_if_strict;
    bool overlap_needs_harm;     /* an overlap is a finding only if it is harm itself: see split_brain.h */
    rule_set only_after_overlap; /* rules that count only in a run with an overlap */
    uint64_t stops;              /* why its runs so far gave no verdict: see run_stop() */
    struct loss_limit losses;    /* the file's, until a search looks for a finding with fewer */
    enum settling settling;
    bool has_brief_samples;   /* with SETTLES_ALL: most samples stop at `brief_end` all the same. See settle.c */
    struct until brief_end;   /* the end that the space had before */
    bool skips_history;       /* its players do not look for `linearizable` */
    bool draws_phases;        /* its samples do */
    bool draws_starts;        /* they also start workers late: see order.h */
    bool passes_over_order;   /* harm that is due to the order of the workers is no finding: see order.h */
    bool has_orders;          /* see space_has_orders() */
    ns start_bound;           /* a worker starts at most this much later than the file says */
    uint64_t tied;            /* a process_bit() for each node whose ties `exhaust` saw go one way only */
    bool has_swept_starts;    /* `exhaust` has tried the start times: see fuzz/exhaust/starts.h */
    uint64_t open_starts;     /* if so: a process_bit() for each worker of which it has not tried all */
    uint64_t assumed_starts;  /* and for each whose late start does harm, but only by the order of the workers */
    bool lacks_cuts;          /* the links between its many nodes in C would overfill the menu; partitions stay */
    bool lacks_menu;          /* see space_new_for_replays() */
    rule_set broken_by_phase; /* the rule that phases have broken without a fault; 0: none is known */
    bool loops_change;        /* as in struct result_scope */
    struct run *ahead;        /* owned. If it is there, a harmless old leader is no finding: see split_brain.h */
    bool needs_harm;          /* with `ahead`: nor is an old leader that stays. The caller may set it */
    bool ends_when_steady;    /* sweeps may end a run in a steady state: see model/queries/steady.h */
    struct skipped_rounds *skipped_rounds; /* NULL, or sweeps leave out later rounds, and note that here */
    bool plays_spent_runs;                 /* sweeps go on where only polls are left: see query_spent() */
    ns last_start;                         /* no fault begins later */
    ns recovers_from; /* the run leaves time to recover from faults of up to this length; 0: its end is the user's */
    ns calm_end;      /* when the calm run ends */
    name_id calm_decider; /* the node that decides first in the calm run; NONE16: none does */
    bool unbounded;       /* some fault has no `up to`, */
    ns longest;           /* and its sizes go up to this */
    ns resolution;        /* of sampled sizes and times: see sample_resolution() */
    struct space_bounds {
        uint32_t faults; /* that differ in more than their size */
        ns longest;      /* of them all; steps of a clock count only if there is nothing else */
        ns horizon;      /* the file's `until`, or the end of simulated time */
    } bounds;
    int64_t rates;   /* what the rates of the file's own clocks have in common: see common_rate() */
    bool steps_wall; /* the file itself sets a wall clock */
    uint64_t calm_steps;
    ns long_fault;         /* at the pace of the calm run, a longer fault takes over a quarter of sample_steps */
    uint64_t sample_steps; /* a sampled run is cut after so many events, for there are many more to play */
    uint64_t key; /* hash of the frozen menu and of the case: two spaces with one key have the same schedules */
    struct arena arena;
    struct names names;
};

enum space_problem {
    SPACE_OK,
    SPACE_NO_MEMORY,
    SPACE_PROBLEM,  /* it does not compile: diags */
    SPACE_NOTHING,  /* nothing may go wrong, or nothing that does has a point to do it at */
    SPACE_TOO_MUCH, /* more than FROZEN_MAX or OFFERS_MAX */
    SPACE_ENDLESS   /* the calm run comes to no end of its own */
};

/* without, put_back: bits GATE_x, as scenario_compile() takes them. signs: bits INV_x that count as if the case named
 * them; with one of RULES_OF_RESULTS, the space has a judge of results. On SPACE_OK *out is to be freed. */
enum space_problem space_new(const struct scenario *s, uint32_t case_index, uint32_t without, uint32_t put_back,
                             rule_set signs, struct diags *diags, struct space **out);
/* The same without candidate faults, so that no case is too large. It can only judge runs with given faults. */
enum space_problem space_new_for_replays(const struct scenario *s, uint32_t case_index, uint32_t without,
                                         uint32_t put_back, rule_set signs, struct diags *diags, struct space **out);
struct fault_times {
    ns last_start; /* no fault begins later, although the run goes on; NS_NEVER: any time */
    ns patience;   /* the longest fault outlasts this too, beside all that the text of the programs shows */
    /* The roles of the file, if the scenario is that file with `start` lines of a search. NULL: its own. */
    const uint16_t *role;
    bool may_skip_polls;             /* see space_skip_polls() */
    const struct result_judge *like; /* see result_judge_like() */
};
/* The same, with other times for its faults. */
enum space_problem space_new_until(const struct scenario *s, uint32_t case_index, rule_set signs,
                                   struct fault_times times, struct diags *diags, struct space **out);
void space_free(struct space *sp);
/* From now on, a finding of these rules that is no harm has the bit EXCUSED_WANTED (player.h). */
void space_count_only_harm(struct space *sp, rule_set rules);
/* Whether the file's own faults or expectations may still act when no program can change any data. */
static inline bool space_outlasts_data(const struct space *sp)
{
    for (uint32_t i = 0; i < sp->c.n_expectations; i++)
        if (sp->c.expectations[i].what != EXPECT_EFFECT)
            return true;
    return sp->own > 0;
}

/* These rules, without those about results that this space does not judge, such as one that the file ignores. */
static inline rule_set space_judged_rules(const struct space *sp, rule_set rules)
{
    return rules & ~(RULES_OF_RESULTS & ~sp->c.signs);
}

static inline bool space_has_phases(const struct space *sp) { return sp->first_phase < sp->first_late; }
/* Whether it has nodes or threads that differ, so that it can matter which of them wins a tie. */
static inline bool space_has_orders(const struct space *sp) { return sp->has_orders; }
static inline uint32_t late_message_offer(const struct space *sp) { return sp->n_offers - 1; }

/* Whether a search resets a connection although no `may` line asks for it. */
bool plan_has_connections(const struct model_plan *p);

/* Whether offer i may strike at this point at all; NULL: at a time. */
bool space_offers(const struct space *sp, const struct choice_point *p, uint32_t i);

/* The sizes that offer i may have at a point; NULL: at a time. False: it has none to sweep. */
bool space_sizes(const struct space *sp, const struct choice_point *p, uint32_t i, ns *least, ns *most);
/* Whether a fault of the menu may strike at this point with this size. */
bool space_allows(const struct space *sp, const struct choice_point *p, struct strike strike);
/* The faults that give another order to what waits for a process that has just resumed. */
struct orders {
    uint32_t n, fault[2];
};
struct orders space_orders(const struct space *sp, const struct sim *s, const struct choice_point *resumes);
/* See long_fault. One that never ends is not long: its run ends when nothing more comes of it. */
bool space_is_long(const struct space *sp, struct strike strike);
enum rank space_rank(const struct space *sp, uint32_t fault);
/* A run of sp->c for a search; `how` says what is read of it. NULL: no memory. */
struct run *space_run(const struct space *sp, struct replay_reads how);
/* A copy for runs with other ends. It borrows all that the space owns, and has no instruments. */
void space_copy(struct space *out, const struct space *sp, bool judges_results);
void space_end_at(struct space *sp, struct until end);               /* also between two runs of a player */
void space_allow(struct space *sp, const struct leeway *leeway);     /* for the runs that are made from now on */
void space_note_excuses_in(struct space *sp, struct excused *notes); /* likewise; NULL: each run keeps its own */
/* Gives the runs that are made from now on these members of a model_plan. Each may be NULL. */
void space_instrument(struct space *sp, uint8_t *ran, struct difference *differences, struct omission *omission);
/* The same for `skipped`, in a space that was made with `may_skip_polls`. */
void space_skip_polls(struct space *sp, struct skipped_polls *skipped);
/* The same for these members of its plans, which put the programs of a copy in another order. */
void space_reorder(struct space *sp, const ns *lags, const ns *begins, const struct client_plan *clients);

/* The greatest number that divides `rates` and the rate that this fault gives a clock, in ppb. */
int64_t common_rate(int64_t rates, const struct fault_plan *f);

static inline ns written_start(const struct sim_plan *plan, uint32_t process)
{
    return plan->begins == NULL ? 0 : plan->begins[process];
}

/* About as long as a request, its answer, and what either leads to. */
static inline ns plan_exchange(const struct sim_plan *plan) { return 5 * plan->link_default.delay_min + NS_PER_MS; }
/* The same for samples, which follow a file into its microseconds. The frozen menu cannot. */
static inline ns space_exchange(const struct space *sp)
{
    return plan_exchange(&sp->c.sim) - NS_PER_MS + sp->resolution;
}

static inline ns fault_length(const struct fault_plan *f)
{
    bool has_time = f->amount != 0 && fault_table[f->kind].sizes & SIZE_AMOUNT; /* a drift's amount is a rate */
    return !has_time ? f->duration : f->amount < 0 ? -f->amount : f->amount;
}

static inline const struct offer *offer_of(const struct space *sp, uint32_t fault)
{
    return &sp->offers[fault - sp->own];
}

/* A fault beside the menu, in one of OWN_ROOM places. Its ids are those of a list that space_ids() kept. Returns its
 * index. */
uint32_t space_own_new(struct space *sp, uint32_t place, const struct fault_plan *f);
/* Keeps a list of processes, or of sides. n 0: there is no room for it. */
struct ids space_ids(struct space *sp, const uint16_t *list, uint32_t n);

/* A key of a set of gates, which stays the same when a gate is added to Fencepost. */
uint64_t saved_gates_key(uint32_t gates);

#endif
