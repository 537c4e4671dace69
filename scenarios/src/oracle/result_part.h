/* SPDX-License-Identifier: MIT
 *
 * result_part.h - the parts of the judge of results.
 *
 *     subjects.c, taint.c, roles.c   what the programs say: which places count, and which steps change them
 *     stated.c, peers.c              where comparing stops: the requirements of the file, and nodes that talk
 *     uncompared.c                   the writes and side effects that no comparison judges
 *     skipped_work.c                     skipped work and late side effects, which a right result may hide
 *     values.c                       reads a result from a world, and compares two
 *     observe.c, probe.c             plays runs of its own, to see what never stops changing and what is stuck
 *     deadlock.c, two_leaders.c      the same for workers that wait for each other, and for two that both lead
 *     serial.c                       the results of the workers, one after another
 *     lost_replicas.c                the steps that die with a replica
 *     judge.c, verdict.c             the judge of a case, and its verdict on a run
 *
 * A *subject* is what is left out as a whole: a register, a column, a table's rows or jobs, a queue, an effect.
 */
#ifndef FENCEPOST_SCENARIOS_RESULT_PART_H
#define FENCEPOST_SCENARIOS_RESULT_PART_H

#include "model/program/components.h"
#include "model/queries/query.h"
#include "scenarios/src/runner/result.h"
#include "scenarios/src/runner/run.h"
#include "sim/base/arena.h"

/* --- subjects.c, taint.c, roles.c --- */

enum subject_trait {
    TRAIT_KEYS_VARY = 1, /* of a table or an effect: its keys differ from run to run */
    TRAIT_GROWS = 2,
    TRAIT_REPEATS = 4,
    TRAIT_TAKEOVER = 8,
    TRAIT_STATED = 16,
    TRAIT_BOUNDED = 32,
    TRAIT_UNWATCHED = 64,
    TRAIT_MARKED = 128 /* for whoever marks it: see stated.c */
};

struct subjects {
    const struct model_plan *p;
    const struct flow *flow;
    uint32_t columns, tables, queues, effects, n; /* where each kind begins; registers are first */
    LIST(name_id) effect;
    uint8_t *left_out, *traits; /* by subject */
    uint8_t *ignored;           /* by subject, also for one that belongs to a lock or job */
    uint8_t *read_midway;       /* by subject: a requirement other than `at end` reads it */
    uint8_t *demanded;          /* by subject: a requirement reads it that asks for work to be done */
    uint64_t *component;        /* by subject: that of its writers, as in components.h */
    uint64_t hidden;            /* the components that results leave out, while another is judged alone */
    uint8_t *ignored_row, *ignored_cell;
    uint8_t *roles;                          /* by instruction, as the next three */
    uint8_t *after_failure;                  /* only a failure leads there */
    uint8_t *compensates;                    /* it writes, and no run without faults comes there */
    uint8_t *of_user;                        /* a step of the user's, or of a queue's protocol in place of one */
    LIST(struct result_entry) failure_value; /* constants that only failure handlers write; `key` is the subject */
};

void subjects_find(struct arena *arena, const struct compiled *c, struct subjects *out);
uint32_t subject_of_effect(const struct subjects *x, name_id name);
uint32_t subject_of_place(const struct subjects *x, struct result_place place);
void subject_text(const struct subjects *x, uint32_t subject, char text[PLACE_TEXT_BYTES]);
name_id subject_owner(const struct subjects *x, uint32_t subject); /* its store, table, queue or effect */

bool subject_notes_grant(const struct subjects *x, uint32_t subject); /* see UNSEEN_NOTE */
/* A run goes on until such rows are gone, so no result has them. */
bool subject_expires(const struct subjects *x, uint32_t subject);
bool subject_has_several_job_ends(const struct subjects *x, uint32_t subject); /* see UNSEEN_JOB_END */

/* What a step may write. *cursor is 0 at first. NONE32: nothing more. *value: its expression, or NONE32. */
uint32_t step_target(const struct subjects *x, const struct instr *k, uint32_t *cursor, uint32_t *value);

/* Leaves out what holds times, tokens and `unique` values, and finds the keys that vary. */
void leave_out_varying(struct arena *arena, struct subjects *x);
void find_after_failure(struct arena *arena, struct subjects *x);
void find_roles(struct subjects *x); /* again whenever more was left out */
/* ran: by instruction, whether some run without faults comes there. */
void leave_out_after_failure(struct arena *arena, struct subjects *x, const uint8_t *ran);
/* By instruction: a side effect behind a lease check, in a branch that no run without faults takes. A lease check is an
 * `if` on a clock, below a step that gets a lock or job. ran: of those runs; NULL: in any branch. */
const uint8_t *find_late_effects(struct arena *arena, const struct subjects *x, const uint8_t *ran);

/* --- stated.c, peers.c --- */

void find_stated(struct result_judge *j);
/* Marks what is read in the middle of a run, by any line but `at end`. Returns whether there is such a line. */
bool mark_always_read(struct result_judge *j);
void find_demanded(struct result_judge *j, struct sim *at_start);
void find_bounded(struct result_judge *j, struct sim *restarted);
bool result_breaks_always_line(const struct result_judge *j, struct sim *s); /* s: a reference run that has ended */
/* Whether the requirements of the file judge j->got in place of the comparison. If so, it joins j->endings. */
bool take_other_ending(struct result_judge *j, const struct result *nearest, bool by_handler);
bool effect_has_upper_bound(const struct result_judge *j, name_id effect); /* in a requirement of the file */
bool effect_has_lower_bound(const struct result_judge *j, name_id effect);
bool requirements_mention(const struct result_judge *j, struct ids words); /* one of these values */
void leave_out_for_peers(struct result_judge *j);
bool table_is_at_node(const struct model_plan *p, uint32_t table);
bool expr_adds(const struct model_plan *p, uint32_t expr);
bool effect_has_stable_key(const struct subjects *x, const struct instr *k);
bool step_can_write(const struct model_plan *p, uint32_t pc, uint32_t subject); /* one of its step_target() */

/* --- uncompared.c, skipped_work.c --- */

uint32_t workers_that_skipped(const struct result_judge *j, struct sim *s); /* a bit a worker */
void add_skipped(struct endings *all, uint32_t skipped, const struct result_entry *example);
/* pair.a is the value in a right run, and pair.b what it would be if no worker had skipped anything. */
void note_skipped_work(struct result_judge *j, struct result_pair pair);
enum unseen_because why_unseen(const struct result_judge *j, uint32_t subject);

/* --- values.c --- */

uint32_t result_capacity(const struct subjects *x);
void result_read(const struct subjects *x, struct sim *s, struct result *out);
struct observer;
/* The hash that result_read() would give, without reading unchanged keys. Other subjects need observer_moved(). */
uint64_t observed_result_hash(const struct subjects *x, struct observer *o, struct result *scratch);
struct result result_kept(struct arena *arena, const struct result *r);

/* --- observe.c --- */

/* A run of the judge's own. It ends only when its caller says so. */
struct observer {
    struct flow flow;
    struct run *r;
    const uint8_t *roles;
    uint32_t *step; /* by client: where it was before the last event */
    const uint64_t *asks;
    uint64_t events;
    uint64_t served;               /* the locks that a step has asked for with success; its caller may clear it */
    uint64_t *key_hash, keys_hash; /* for observed_result_hash(): by register, and their sum */
    /* What the last event did. */
    bool broken;     /* the run has ended with an error, or at a limit */
    uint16_t client; /* that has left a change or the end of a round; NONE16: none has */
    uint32_t pc;     /* that step */
    bool succeeded;
    uint16_t done_by; /* the client that has finished any step with success; NONE16: none has */
    uint32_t done;    /* that step */
};

/* plain: without the case's faults and rules, and the workers wait for sim_start(). False: no memory. */
bool observer_begin(struct observer *o, struct result_judge *j, bool plain);
void observer_reset(struct observer *o);
void observer_moved(struct observer *o); /* its world was replaced, or changed from outside */
/* Plays the next event, if it is due by that time; else passes on to that time and returns false. */
bool observer_step(struct observer *o, ns until);
ns observer_later(const struct observer *o, ns by); /* a time that far ahead, or the end of time */

/* --- probe.c --- */

#define QUIET_EVENTS 30000 /* so many events without a change count as the time in which a run settles */
#define PROBE_SETTLES 6    /* a place is watched for so many of those times, */
#define PROBE_EVENTS 60000 /* or for so many events */

void probe_endless(struct result_judge *j);
void probe_calm(struct result_judge *j);

/* What would come of a run if it went on without faults. */
struct future {
    bool changes;        /* its result would; then the rest says nothing */
    name_id job_asker;   /* a worker that would still ask for jobs; NONE16: none */
    name_id asker, what; /* one that would ask in vain for this lock or primary for ever */
};
struct future probe_future(struct result_judge *j, struct observer *o, const struct result *now);
bool may_be_stuck(const struct result_judge *j, struct sim *s);
bool some_primary_is_missing(const struct result_judge *j, struct sim *s);
bool place_is_down(const struct result_judge *j, struct sim *s, struct result_place place); /* its server */
bool is_replica_or_its_programs(const struct model_plan *p, uint32_t process);
bool message_is_late(const struct result_judge *j, struct sim *s);
bool faults_last(const struct result_judge *j, struct sim *s, bool but_lost_replicas);

/* --- serial.c --- */

#define STARTS_MAX 8

/* The starts that a run has had. It has no padding, so two can be compared by their bytes. */
struct start_set {
    uint8_t n;
    uint8_t may_be_down; /* a bit a worker: it was down, or did not answer */
    struct start {
        uint8_t worker;
        uint8_t optional; /* it may be left out, or end between two rounds */
        uint8_t stops;    /* it may also end between two changes of a round */
    } start[STARTS_MAX];
};

struct reference {
    struct result result;
    uint32_t starts; /* that ran */
    bool whole;      /* no start has stopped in the middle of a round */
};

enum { STEP_KINDS = 48 };
struct step_counts {
    uint16_t done[STEP_KINDS], changed[STEP_KINDS]; /* how often such a step succeeded, and changed the result */
};

/* SERIAL_WHOLE: each start runs as a whole. SERIAL_ALL: they also take turns between rounds, and stop early. */
enum serial_depth { SERIAL_NONE, SERIAL_WHOLE, SERIAL_ALL };

struct references {
    struct start_set starts;
    uint64_t hidden;          /* as the subjects had it */
    uint64_t lost;            /* processes that are no workers, and may stop before or after any of their changes */
    uint64_t kinds_of_others; /* a bit for each step_kind that any other process has done */
    enum serial_depth depth;
    bool incomplete[SERIAL_ALL + 1];
    bool breaks_rule; /* some run did, and is not listed */
    uint32_t n_whole; /* the first so many are of SERIAL_WHOLE */
    struct step_counts most;
    LIST(struct reference) list;
    struct references *next;
};

/* They are kept. NULL: no memory. */
const struct references *references_of(struct result_judge *j, const struct start_set *starts, enum serial_depth depth);
const struct references *references_without(struct result_judge *j, const struct start_set *starts, uint64_t lost,
                                            enum serial_depth depth);
bool all_references_break_rules(const struct references *all);

/* --- lost_replicas.c --- */

/* The programs of replicas that change the result, and that a fault has stopped or cut off: a bit a process. */
uint64_t lost_replica_programs(const struct result_judge *j, struct sim *s);
/* Whether a program that is left has a step that it takes in none of these runs, and that could mend a difference. */
bool spare_could_step_in(const struct result_judge *j, struct sim *s, const struct references *all,
                         const struct result *nearest);

/* --- deadlock.c --- */

enum deadlock { DEADLOCK_NONE, DEADLOCK_FOUND, DEADLOCK_UNDECIDED };

void deadlock_prepare(struct result_judge *j);
bool deadlock_is_suspected(struct result_judge *j, struct sim *s);
/* o: a copy of the run that is suspected. If it finds one, it fills the verdict. */
enum deadlock deadlock_probe(struct result_judge *j, struct observer *o, struct result_verdict *v);
ns time_to_recover(const struct result_judge *j, struct sim *s); /* probe.c */

/* --- two_leaders.c --- */

bool plan_has_leaders(const struct model_plan *p);
uint16_t lock_with_two_leaders(const struct result_judge *j, struct sim *s); /* NONE16: there is none */
bool two_lead_after_faults(const struct result_judge *j, struct sim *s);
/* o: a copy of such a run. If both go on working, it fills the verdict. */
bool two_leaders_probe(struct result_judge *j, struct observer *o, struct result_verdict *v);

/* --- all of it --- */

struct result_judge {
    const struct compiled *c;
    struct arena arena;
    struct subjects subjects;
    struct result_scope scope;
    const struct flow *flow;
    uint16_t worker[RESULT_WORKERS_MAX]; /* processes */
    uint8_t *is_worker;                  /* by process */
    uint8_t *worked;                     /* by process; for two_leaders.c */
    uint8_t pinged;                      /* a bit a worker */
    uint8_t *step_kind;                  /* by instruction: steps that write the same count together */
    uint64_t *asks_of_step;              /* by instruction: see step_asks_for() */
    LIST(uint64_t) asks;                 /* what each step that waits for a lock asks for */
    LIST(uint32_t) left_out_data;        /* places, as query_overwritten() numbers them */
    uint64_t components;                 /* those with a program; 0 if the file is all one component */
    uint64_t judged;                     /* the processes of the components that are not hidden */
    uint64_t of_peers;                   /* the components whose nodes talk to each other: see peers.c */
    uint64_t endless;                    /* those in which some place is LEFT_UNSETTLED */
    ns longest_jump;                     /* of a wall clock */
    struct observer plain, later;        /* `later` goes on from the end of a judged run */
    struct result got, scratch[2], calm, at_start;
    struct endings endings;
    bool calm_is_stuck, has_leaders;
    bool calm_breaks_line; /* an `always` line holds only up to `until`, if at all, so it says nothing of the result */
    bool keeps_all_references; /* also those that break a rule: work.c asks what is done, and not what is right */
    struct suspect *suspects;  /* by client; NULL: these programs cannot deadlock */
    struct references *references;
    void *snapshot;
    size_t snapshot_size;
};

#endif
