/* SPDX-License-Identifier: MIT
 *
 * search.h - looking for a schedule that breaks a case: a portfolio of arms, in rounds.
 *
 *     single   every deviation alone, the likeliest first
 *     swarm    independent samples (sample.h): the only arm that statistical statements may rest on
 *     guided   sparse lists that reached a new abstract state, mutated
 *     branch   from the snapshot of a rarely used abstract state, with faults in its next events
 *     unseat   samples that unseat each new leader (unseat.h); only with `narrow`
 *     uniform, pct   baselines
 *
 * With `narrow`, most schedules of swarm and guided use a narrow mix of faults (mix.h). A state remembers the mix that
 * reached it, and some of its mutations keep that mix. So the mixes that reach something new get more schedules.
 *
 * A round's schedules are all worked out before it begins, from what the rounds before it found; what they find is
 * taken in at its end, in their order. So a search is a pure function of (space, seed, arms, budget), whatever the
 * number of processes, and can stop and go on between two rounds.
 */
#ifndef FENCEPOST_FUZZ_SEARCH_H
#define FENCEPOST_FUZZ_SEARCH_H

#include "fuzz/schedules/mix.h"
#include "fuzz/schedules/sample.h"
#include "fuzz/search/singles.h"

enum arm { ARM_SINGLE, ARM_SWARM, ARM_GUIDED, ARM_BRANCH, ARM_UNIFORM, ARM_PCT, ARM_UNSEAT, ARMS };
extern const char *const arm_name[ARMS];
#define PORTFOLIO (1u << ARM_SINGLE | 1u << ARM_SWARM | 1u << ARM_GUIDED | 1u << ARM_BRANCH | 1u << ARM_UNSEAT)

struct search_options {
    uint64_t seed;
    uint64_t schedules;                /* the most that are played */
    uint64_t memory;                   /* bytes, or 0 for no limit; it changes the speed, never the result */
    unsigned arms;                     /* bits of enum arm */
    uint32_t workers;                  /* processes; 1: none but this one */
    uint64_t wanted;                   /* which violations are looked for, see player.h */
    const struct situation_set *reach; /* or which situations; NULL: violations */
    uint64_t first_swarm;              /* number of the first swarm sample: a shard's own range */
    /* Shown each schedule that was played, in their order; of a search by one process alone. NULL: nobody looks. */
    void (*played)(void *context, const struct player *p);
    void *context;
    bool narrow;   /* it uses narrow mixes, and counts what its runs reach */
    bool note_all; /* for a shard: abstract states even where no arm goes by them; which samples have no end */
    bool hasty;    /* a process plays nothing behind its finding, so `steps` depends on the number of processes */
    struct search *lender; /* one with the same space, arms and `wanted`, whose player and singles this one borrows */
};

struct discovery {
    struct schedule schedule; /* as it was found */
    struct culprit culprit;
    ns at;
    uint64_t after; /* schedules played when it was found, itself included */
    uint32_t arm;
    uint64_t number; /* of its arm: of a swarm sample, its own among all that this seed has */
};

/* The deviations that reached an abstract state first, or were the fewest to do so. What struck later is left out. */
struct entry {
    struct schedule schedule;
    uint32_t n_passed; /* points of the whole run */
    uint32_t mix;      /* of the run that found it */
    uint32_t owns;     /* slots; 0: its place is free */
};

/* An abstract state that was reached. */
struct cell {
    uint32_t entry;    /* 1 + who owns it; 0: never reached */
    uint32_t event;    /* how many events had run in its schedule when it was reached */
    uint32_t used;     /* how often it was picked, by guided */
    uint32_t passed;   /* how many schedules that brought something new came through it */
    uint32_t branched; /* and by branch */
    void *copy;        /* of the run there, or NULL: not made, or no room */
    size_t copy_size;
    uint32_t copy_passed;
    uint32_t forgettings;
};

/* What the runs of a search have reached. */
struct search_coverage {
    uint64_t runs;      /* that were counted: a stored search may be older than these counts */
    uint64_t handovers; /* runs in which a lock, a job or the lead went to another node, or a standby was promoted */
    uint64_t decided;   /* runs in which some node decided */
    uint64_t other_decider;            /* those in which the first to decide was not the space's `calm_decider` */
    uint64_t requests, answered;       /* of `served by`; an answer or a refusal has reached the client */
    uint8_t *ran;                      /* the plan's `ran` */
    uint64_t sometimes[SOMETIMES_MAX]; /* by `sometimes` line: the runs that made it true */
};

enum round_end { ROUND_MORE, ROUND_FOUND, ROUND_BUDGET, ROUND_DONE, ROUND_NO_MEMORY, ROUND_BROKEN, ROUND_INTERRUPTED };

struct search {
    struct space *sp;
    struct search_options o;
    struct player *player;
    uint64_t round; /* how many are over */
    uint64_t played;
    uint64_t played_by[ARMS];
    uint64_t next[ARMS]; /* number of the next schedule of each arm */
    uint64_t steps;      /* events of all runs of rounds, as player.h counts them, so that costs can be told */
    uint64_t played_on;  /* those of them that the judge has played on copies */
    uint64_t errors;     /* of those played: how many came to no end of their own */
    uint64_t *endless;   /* with note_all: the numbers of swarm samples among these errors, in their order */
    uint32_t n_endless, endless_max;
    uint32_t calm_points;
    struct mixer mixer;             /* with `narrow` */
    struct search_coverage covered; /* likewise */
    struct singles singles;
    struct entry *entries;
    uint32_t n_entries, entries_max; /* never more than ABSTRACT_SLOTS + 1 */
    uint32_t no_free_below;          /* no entry's place before this one is free */
    struct cell *cells;              /* ABSTRACT_SLOTS */
    uint16_t *reached;               /* slots in the order in which they were reached */
    uint32_t n_reached;
    uint64_t reached_at; /* schedules played when the last one was */
    size_t copies;       /* bytes */
    size_t last_copy;    /* bytes: our guess for the next one */
    bool found;
    struct discovery finding;
    struct culprit *known; /* with keep-going: what was found before, and is passed over */
    uint32_t n_known;
    int error; /* ROUND_BROKEN: errno */
};

/* Plays the calm run. NULL: no memory. The space outlives it. */
struct search *search_new(struct space *sp, const struct search_options *o);
void search_free(struct search *s);
/* Plays an input of another search, and keeps it if it reaches new states. It may set `found`. False: no memory. */
bool search_adopt(struct search *s, const struct entry *e);

/* The calm run itself breaks what is looked for: nothing needs to be searched. In *out. */
bool search_calm_breaks(struct search *s, struct culprit *out);

/* Plays the next round. ROUND_FOUND: s->finding; another call goes on with the schedule behind it: none is left
 * out, and none counts twice (it is found again, later, unless it is passed over). ROUND_DONE: no arm has anything left
 * (singles alone). ROUND_BROKEN: a process could not be started or died. ROUND_INTERRUPTED: see must_stop();
 * the search is as it was before this round. */
enum round_end search_round(struct search *s);

/* Whether the budget ends within the next round. A search that is to go on with a larger one is kept before it: with
 * the larger budget from the start that round would have been whole. */
bool search_cuts_round(const struct search *s);

/* Whether an `always` line may have broken as a run failed, which is no finding but can hide one. */
static inline bool search_may_mask(const struct search *s) { return s->errors > 0 && s->sp->c.n_expectations > 0; }

/* Passes over this culprit from now on. False: no memory. */
bool search_pass_over(struct search *s, struct culprit c);
/* Looks for these violations from now on. */
void search_want(struct search *s, uint64_t wanted);

/* Call it when the space's limit of lost nodes has changed: the copies of runs were made under the old one. */
void search_forget_copies(struct search *s);

#endif
