/* SPDX-License-Identifier: MIT
 *
 * result_part.h - the test oracle: compares the result of a run with the results of serial runs. This is the overview
 * of the folder, and what its files share. The public interface is scenarios/src/runner/result.h.
 *
 * The criterion is final-state serializability. A run with faults is right if its final data, open jobs and counts of
 * side effects are also those of some run without faults, in which the workers run one after another.
 *
 * Example: workers a and b each take a lock, read a balance that begins at 0, and write it back with 10 added.
 *
 *     the judged run                         serial runs             their results   verdict
 *     a pauses and overwrites b's write: 10  a b, b a                20              wrong
 *     a crashes for good after its read: 10  the same, or b alone    20, 10          right
 *
 * Once for each case, the oracle (`struct result_judge`) decides what can be compared, by static analysis and a few
 * trial runs. For each judged run, it lists which workers started and which failed, plays the serial runs for that list
 * unless they are cached, and looks for the run's result among theirs.
 *
 * Words:
 *     place          one value of a result: a key of a store (a "register"), a cell, the count of a side effect, ...
 *     subject        the places that are compared or left out together: a register, a column, a table's rows or
 *                    jobs, a queue, a saved variable or a side effect. It is compared if `left_out` is LEFT_IN
 *     client         a thread that runs a program. One with `keeps_for != NONE16` only renews another's lease
 *     change, round  a step that writes data or has a side effect; one pass of a loop (model/plan/step_role.h)
 *     worker         a node whose program asks for a lock or makes a change: see j->is_worker. The function
 *                    is_worker() is wider, and accepts any node with a program that is no part of a server
 *     service        a worker that is meant to run for ever: it claims jobs, restarts itself, or never ends. Any other
 *                    worker is a one-off request. This is flow->is_service; plan->services are parts of servers
 *     start          one execution of a worker's program. A restart is a new start
 *     reference run  a serial run. It is *whole* if no start stopped in the middle of a round
 *     calm run       the run without faults in which the workers run concurrently
 *     to settle      to reach a result that no longer changes
 *     probe          a run that the oracle plays or continues itself, to see what would happen
 *     requirement    an `always` expectation, or a line of one of the file's own rules
 *     component      a part of the system that shares nothing with the rest (model/program/components.h)
 *     to excuse      to let a defect pass for a listed reason, such as an outage. excuse() returns whether the reason
 *                    covers the defect, and if so notes it for the report (model/plan/excuse.h)
 *
 * The dangerous error is to accept too much. Each subject that is left out, each further reference run and each excuse
 * can make an unsafe design count as SAFE. The opposite error is a false alarm. "Not compared" leaves a run undecided.
 *
 * Files:
 *     judge.c          builds the oracle of a case; begin with prepare()
 *     verdict.c        judges one run; begin with result_judge()
 *     starts.c         lists the starts that the judged run has had
 *     compare.c        decides whether its data is right, half done or wrong
 *     new_endings.c    tells lost and repeated work from an ending that is merely new
 *     listed.c         finds the line of the file that accepts such an ending
 *     differences.c    compares a result with a list of reference results
 *     recovery.c       tells work that is only delayed from work that is lost
 *     only_result.c    excuses a broken rule, if every order gives the same result
 *     references.c     caches the reference results, and sets the budget of a search for them
 *     serial.c         enumerates the reference runs
 *     values.c         reads a result from the simulator, and iterates over two side by side
 *     links.c          compares generated values by which places share them
 *     subjects.c       numbers the subjects, and finds those that a step writes
 *     taint.c          finds the places that hold times, tokens and generated values
 *     batch_effects.c  compares only the total of a side effect that belongs to no single job
 *     after_failure.c  finds what only failure handlers write
 *     roles.c          finds the changes and the rounds of each program
 *     observe.c        plays the oracle's own runs event by event
 *     play_on.c        continues a run that ended too soon, or during an outage
 *     probe.c          finds data that never settles, and work that a restart repeats
 *     stuck.c          finds workers that ask for a lock, a job or a primary for ever
 *     deadlock.c       finds workers that wait for each other
 *     lock_work.c      finds the steps that are a lock's work
 *     stale_work.c     finds a worker that does such work without the lock
 *     two_leaders.c    tells a search for split-brain whether two leaders outlast the faults
 *     stated.c         finds what the file's requirements read and bound
 *     endings.c        finds the results that are no harm, but that only a fault leads to
 *     ending_notes.c   describes such an ending for the answer
 *     peers.c          leaves out nodes that talk to each other, and so cannot run serially
 *     lost_replicas.c  excuses the steps that a lost replica could not take
 *     uncompared.c     lists the writes and side effects that no comparison judges
 *     skipped_work.c   finds skipped work and late side effects behind a right result
 *     work.c           checks that a proposed fix still does the old design's work
 *
 * What must stay true:
 *  1. The judged run is never changed. A probe continues a copy of it.
 *  2. A verdict depends only on the state in which the run ends, so that a search may merge equal states.
 *  3. Cached references are valid only while the same subjects are left out.
 *  4. If the enumeration hits a limit, a result that it has not found is "not compared", and not wrong.
 */
#ifndef FENCEPOST_SCENARIOS_RESULT_PART_H
#define FENCEPOST_SCENARIOS_RESULT_PART_H

#include "model/program/components.h"
#include "model/queries/query.h"
#include "scenarios/src/runner/result.h"
#include "scenarios/src/runner/run.h"
#include "sim/base/arena.h"

/* --- subjects.c, taint.c, batch_effects.c --- */

enum subject_trait {
    TRAIT_KEYS_VARY = 1,  /* of a table or an effect: its keys differ from run to run, so only totals are compared */
    TRAIT_GROWS = 2,      /* it never settles, and its numbers keep leaving their earlier range */
    TRAIT_REPEATS = 4,    /* a worker that restarts has this effect, or changes this value, again */
    TRAIT_DECIDED = 8,    /* an `at end` line says which of its values are right */
    TRAIT_STATED = 16,    /* a requirement of the file reads it */
    TRAIT_BOUNDED = 32,   /* a requirement of the file forbids what such a restart does */
    TRAIT_UNWATCHED = 64, /* peers share it, and no requirement is about it */
    TRAIT_MARKED = 128    /* a temporary mark for the subjects that a line reads (stated.c) */
};

/* Where the values of a subject come from: see taint.c. From SOURCE_STAMP on, they differ from run to run. */
enum source_kind {
    SOURCE_PLAIN,
    SOURCE_NUMBER,    /* a plain number, which could be mistaken for a token or a generated value */
    SOURCE_DURATION,  /* a plain time. The detail is that time, or NS_NEVER if there are several */
    SOURCE_STAMP,     /* the reading of a clock. The detail is the constant that was added to it */
    SOURCE_TOKEN,     /* a copy of a token, a version or a declared deadline */
    SOURCE_GENERATED, /* by `unique` or `next`. The detail tells the generators apart */
    SOURCE_MIXED      /* several of these, or something that was computed from one */
};
enum { NUMBER_COMPUTED = 1 }; /* the detail of SOURCE_NUMBER, if it may be no constant */
struct source {
    enum source_kind kind;
    int64_t detail;
};
static inline bool source_varies(struct source source) { return source.kind >= SOURCE_STAMP; }

enum : uint32_t { GROUP_OF_KEYS = NONE32 };

struct subjects {
    const struct model_plan *p;
    const struct flow *flow;
    uint32_t columns, tables, queues, saved, effects, n; /* the first subject of each kind; registers begin at 0 */
    struct source *source; /* by subject: of its values; for a table or side effect, of its keys */
    struct link *links;    /* scratch space for links.c; NULL: no subject has generated values or copies */
    uint32_t *copy_of;     /* by subject: 1 + the first of the places that get the same time or token; 0: none */
    /* By cell: copies are sought only within one group, because other times can be equal by chance. 0: the cells with
     * the same key. GROUP_OF_KEYS: the keys of stores, and tables with one row. Else 1 + a cell of the group. */
    uint32_t *copy_group;
    bool orders_uniques; /* as in struct flow, which cannot tell the keys of a store or the fields of a message apart */
    uint64_t keeps_expired; /* the tables whose expired rows are part of results */
    uint8_t *entries;       /* by `my.` variable: how many it stands for, if it is the first of an indexed one */
    LIST(name_id) effect;
    uint8_t *left_out, *traits; /* by subject: an enum left_out, and bits of enum subject_trait */
    uint8_t *ignored;           /* by subject: `ignore` names it, even if it belongs to a lock or job */
    uint8_t *read_midway;       /* by subject: a requirement other than `at end` reads it */
    uint8_t *of_handlers;       /* by subject: only failure handlers write it */
    uint8_t *demanded;          /* by subject: it is read by a requirement that needs work to be done */
    uint64_t *component;        /* by subject: the components of its writers, one bit each */
    uint64_t hidden;            /* the components that results leave out, while another is judged alone */
    uint8_t *ignored_row, *ignored_cell;
    uint16_t *roles;        /* enum step_role; by instruction, like the next four */
    const uint8_t *ran;     /* RAN_ bits of the serial runs; NULL: no step needs them */
    uint8_t *after_failure; /* only a failure leads to the step */
    uint8_t *of_user;       /* the user wrote the step, or a queue step that expands to it */
    uint8_t *reached;       /* scratch space, by instruction */
};

void subjects_find(struct arena *arena, const struct compiled *c, struct subjects *out);
uint32_t subject_of_effect(const struct subjects *x, name_id name);
uint32_t subject_of_place(const struct subjects *x, struct result_place place);
void subject_text(const struct subjects *x, uint32_t subject, char text[PLACE_TEXT_BYTES]);
name_id subject_owner(const struct subjects *x, uint32_t subject); /* its store, table, queue or effect */

bool subject_notes_grant(const struct subjects *x, uint32_t subject); /* see UNSEEN_NOTE */
/* Whether the subject is in rows that expire, and no result shows what they held. */
bool subject_expires(const struct subjects *x, uint32_t subject);
bool subject_has_several_job_ends(const struct subjects *x, uint32_t subject); /* see UNSEEN_JOB_END */

/* Iterates over the subjects that step k may write. Set *cursor to 0 first. Returns the next subject, or NONE32 at the
 * end. *value gets the written expression, or NONE32. */
uint32_t step_target(const struct subjects *x, const struct instr *k, uint32_t *cursor, uint32_t *value);

/* Finds the source of each subject, leaves out what cannot be compared, and finds the keys that vary. */
void leave_out_varying(struct arena *arena, struct subjects *x);
bool find_effects_of_batches(struct result_judge *j); /* gives them TRAIT_KEYS_VARY; false: there are none */

/* --- stated.c, peers.c --- */

void find_stated(struct result_judge *j);
/* Gives TRAIT_MARKED to the subjects that any requirement but `at end` reads. Returns whether there is such a line. */
bool mark_always_read(struct result_judge *j);
void find_demanded(struct result_judge *j, struct sim *at_start);
void find_bounded(struct result_judge *j, struct sim *restarted);
bool result_breaks_always_line(const struct result_judge *j, struct sim *s); /* s: a reference run that has ended */
/* Leaves out what only failure handlers write, if requirements read it, and none of them lists endings. */
void leave_out_stated_handler_data(struct result_judge *j);
/* Whether j->got only lacks writes of `nearest`, and one requirement relates them to what was done. */
bool line_relates_missing_writes(struct result_judge *j, const struct result *nearest);
/* Whether a requirement decides if the run s may end with pair->a, where a run without faults has pair->b. */
bool requirement_covers(struct result_judge *j, struct sim *s, const struct result_pair *pair);
bool effect_has_upper_bound(const struct result_judge *j, name_id effect); /* in a requirement of the file */
bool effect_has_lower_bound(const struct result_judge *j, name_id effect);
bool requirements_mention(const struct result_judge *j, struct ids words); /* whether any has one of these values */
void leave_out_for_peers(struct result_judge *j);
uint64_t components_that_lead_or_decide(const struct model_plan *p);
bool table_is_at_node(const struct model_plan *p, uint32_t table);
bool expr_adds(const struct model_plan *p, uint32_t expr);
/* Whether the side effect has the same key in every attempt, so that the rule effect-once checks it. */
bool effect_has_stable_key(const struct subjects *x, const struct instr *k);
bool step_can_write(const struct model_plan *p, uint32_t pc, uint32_t subject); /* subject comes from step_target() */

/* --- uncompared.c, skipped_work.c --- */

uint32_t workers_that_skipped(const struct result_judge *j, struct sim *s, bool job_waits); /* bit i: j->worker[i] */
/* pair.a is the value in a right run, and pair.b what it would be if no worker had skipped anything. */
void note_skipped_work(struct result_judge *j, struct result_pair pair);
enum unseen_because why_unseen(const struct result_judge *j, uint32_t subject);

/* --- values.c, links.c --- */

/* One place of a result that holds a generated value. */
struct link {
    int64_t value, generator;
    struct result_place place; /* as PLACE_LINKS names it */
    uint32_t row;              /* the places of one row have the same number here; NONE32: it is in no row */
    uint64_t hash;             /* of the place and of what else its row holds */
    uint64_t name[2];          /* of the value, after each round of links.c */
};
/* Turns n links into entries with PLACE_LINKS, and passes each to add(). */
void summarise_links(struct link *links, uint32_t n, struct result *result,
                     void (*add)(struct result *result, struct result_place place, struct value value));

bool is_same_place(struct result_place a, struct result_place b);
uint32_t result_capacity(const struct subjects *x);
void result_read(const struct subjects *x, struct sim *s, struct result *out);
struct observer;
/* Returns the hash that result_read() would give, without reading unchanged keys. Call observer_moved() first if the
 * set of compared subjects has changed. */
uint64_t observed_result_hash(const struct subjects *x, struct observer *o, struct result *scratch);
struct result result_kept(struct arena *arena, const struct result *r);
/* As a result compares them: a name is the same as its text. */
static inline bool same_in_results(struct value a, struct value b)
{
    return (a.tag == b.tag || (value_is_word(a) && value_is_word(b))) && (a.tag == TAG_NONE || a.v == b.v);
}

/* --- observe.c --- */

/* A run that the oracle plays itself. It ends only when its caller says so. */
struct observer {
    struct flow flow;
    struct run *r;
    const uint16_t *roles;
    uint32_t *step; /* by client: its current instruction, or NONE32 */
    const uint64_t *asks;
    uint64_t events;
    uint64_t served;               /* the locks that a step has asked for with success; its caller may clear it */
    uint64_t *key_hash, keys_hash; /* for observed_result_hash(): by register, and their sum */
    /* What the last event did. */
    bool broken;     /* the run has ended with an error, or at a limit */
    uint16_t client; /* the client that has just left a change or the end of a round, or NONE16 */
    uint32_t pc;     /* the step that `client` has left */
    bool succeeded;
    uint16_t done_by; /* the client that has finished any step with success; NONE16: none has */
    uint32_t done;    /* the step that `done_by` has finished */
};

/* A `plain` run lacks the case's faults and rules, and its workers wait for sim_start(). False: no memory. */
bool observer_begin(struct observer *o, struct result_judge *j, bool plain);
void observer_reset(struct observer *o);
void observer_moved(struct observer *o); /* call it after the run's state was restored or changed from outside */
/* Plays the next event, if it is due by that time; else passes on to that time and returns false. */
bool observer_step(struct observer *o, ns until);
ns observer_later(const struct observer *o, ns by); /* a time that far ahead, or the end of time */

/* --- probe.c, stuck.c --- */

#define ALL_WORKERS NONE32
/* Resets j->plain, and starts the worker with the process number `only`, or ALL_WORKERS. */
void start_workers(struct result_judge *j, uint32_t only);

#define QUIET_EVENTS 30000 /* a run also counts as settled after this many events without a change */
#define PROBE_SETTLES 6    /* a probe watches for changes for this many times scope.settle, */
#define PROBE_EVENTS 60000 /* or for this many events */

void find_wall_users(struct result_judge *j);                                /* sets j->uses_wall */
void probe_endless(struct result_judge *j, const struct result_judge *like); /* see result_judge_like() */
void probe_calm(struct result_judge *j);

/* What would come of a run if it went on without faults. */
struct future {
    bool is_unknown;     /* the probe met a limit; ignore the other fields */
    name_id job_asker;   /* a worker that would still ask for jobs; NONE16: none */
    name_id asker, what; /* `asker` would ask for the lock or primary `what` for ever; what NONE16: nobody */
};
/* Without `for_jobs`, it ends as soon as nobody is stuck on a lock or primary, and does not tell `job_asker`. */
struct future probe_future(struct result_judge *j, struct observer *o, bool for_jobs);
/* False: nobody is stuck on a lock or primary, and probe_future() need not be asked. */
bool may_be_stuck(const struct result_judge *j, struct sim *s);
bool some_primary_is_missing(const struct result_judge *j, struct sim *s);
bool replica_is_primary(const struct model_plan *p, struct sim *s, uint32_t replica);
/* Whether its server is down. */
bool place_is_down(const struct result_judge *j, struct sim *s, struct result_place place);
bool is_replica_or_its_programs(const struct model_plan *p, uint32_t process);
bool message_is_late(const struct result_judge *j, struct sim *s);
/* Whether a fault is still in effect. With `but_lost_replicas`, a replica that is down does not count. */
bool faults_last(const struct result_judge *j, struct sim *s, bool but_lost_replicas);
bool may_be_held_up(const struct result_judge *j, struct sim *s); /* that, or some request is being served */

/* --- play_on.c --- */

bool copy_run(struct result_judge *j, struct sim *s, struct observer *into); /* false: no memory */
/* Copies the run, and plays the copy on. *changed_at is when its result last changed, or 0. False: it did not
 * settle. */
bool play_until_settled(struct result_judge *j, struct sim *s, struct observer *into, ns *changed_at);
bool recover(struct result_judge *j, struct observer *o, enum remedy how); /* for a settled copy; returns the same */
bool worker_claims_jobs(const struct model_plan *p, uint16_t process);

/* --- references.c, serial.c --- */

#define STARTS_MAX 8
#define FULL_BUDGET 2000000 /* of one search for references, in events */

/* The starts that a run has had, sorted by worker. It has no padding, so two can be compared by their bytes. */
struct start_set {
    uint8_t n;
    uint8_t may_be_down; /* one bit for each worker that was down, or did not answer */
    uint8_t runs_to_end; /* an optional start may only be left out: see endings.c */
    struct start {
        uint8_t worker;
        uint8_t optional; /* it may be left out, or end between two rounds */
        uint8_t stops;    /* it may also end between two changes of a round */
    } start[STARTS_MAX];
};

struct start_set one_start_each(const struct result_judge *j);

static inline bool worker_starts_again(const struct start_set *starts, uint32_t i)
{
    return i + 1 < starts->n && starts->start[i + 1].worker == starts->start[i].worker;
}

struct reference {
    struct result result;
    uint32_t starts; /* the most starts that ran in a SERIAL_WHOLE run with this result */
    bool whole;      /* no start has stopped in the middle of a round */
};

enum { STEP_KINDS = 48 };
struct step_counts {
    uint16_t done[STEP_KINDS], changed[STEP_KINDS]; /* by step_kind: successes, and changes of the result */
};

/* SERIAL_WHOLE: each start runs as a whole. SERIAL_ALL: they also take turns between rounds, and stop early. */
enum serial_depth { SERIAL_NONE, SERIAL_WHOLE, SERIAL_ALL };

/* The distinct results of the reference runs. This is an entry of a cache, with the key `starts`, `hidden`, `lost`
 * and `effort`. `most` has the highest counts of any SERIAL_WHOLE run, and incomplete[depth] says that results may
 * be missing. */
struct references {
    struct start_set starts;
    uint64_t hidden;          /* subjects.hidden at the time of the search */
    uint64_t lost;            /* processes that are no workers, and may stop before or after any of their changes */
    uint64_t kinds_of_others; /* a bit for each step_kind that any other process has done */
    enum effort effort;
    enum serial_depth depth;
    bool incomplete[SERIAL_ALL + 1];
    bool breaks_rule; /* some run broke a rule, and is not listed */
    uint32_t n_whole; /* the first n_whole entries of `list` come from SERIAL_WHOLE */
    struct step_counts most;
    LIST(struct reference) list;
    struct references *next;
};

/* Adds the results of the next depth to `out`. After `budget` events it gives up, and marks `out` as incomplete. */
void enumerate_references(struct result_judge *j, struct references *out, enum serial_depth depth, uint64_t budget);
/* Both return an entry of the judge's cache, searched at least to this depth. NULL: no memory. */
const struct references *references_of(struct result_judge *j, const struct start_set *starts, enum serial_depth depth);
const struct references *references_without(struct result_judge *j, const struct start_set *starts, uint64_t lost,
                                            enum serial_depth depth);
bool effort_is_low(struct result_judge *j); /* it may play runs to find out */
bool all_references_break_rules(const struct references *all);
/* Whether r has some side effect more often than SERIAL_WHOLE allows. SERIAL_ALL need not be searched then. */
bool exceeds_every_reference(const struct result_judge *j, const struct references *whole, const struct result *r);

/* --- endings.c, ending_notes.c --- */

enum ending_detail { SHOW_DIFFERENCES, SHOW_ALL_CHANGES };
/* r is the result of the run s. */
void note_other_ending(struct result_judge *j, struct sim *s, const struct result *r, enum ending_detail detail);
void note_accepted_result(struct result_judge *j, struct sim *s, const struct result *r); /* a requirement has */
bool result_has_new_value(struct result_judge *j, const struct result *r);
void note_job_ends(struct result_judge *j, struct sim *s, const struct result *r);
bool line_accepts_result(struct result_judge *j, struct sim *s, const struct result *r); /* by listing it */
/* Whether the user need not be asked about r, the result of the run s, which had the starts `judged`. */
bool is_fault_free_ending(struct result_judge *j, struct sim *s, const struct result *r,
                          const struct start_set *judged);
/* Whether pair->a only repeats a side effect, and the file allows that (differences.c). */
bool is_accepted_repeat(const struct result_judge *j, const struct result_pair *pair);
bool place_is_of_handlers(const struct result_judge *j, struct result_place place); /* only they write it */
/* pair->b is of the calm run. What a handler has written counts even if that run has it too. */
bool is_unlike_calm(const struct result_judge *j, const struct result_pair *pair);

/* --- new_endings.c, listed.c --- */

void note_usual_values(struct result_judge *j, struct sim *s); /* s: a serial run whose result has just changed */
bool value_is_new(struct result_judge *j, struct result_place place, struct value value);
void note_job_ends_in_calm(struct result_judge *j, struct sim *s);
/* Iterates over the jobs that have ended as none does in the calm run, such as "dead". Set *cursor to 0 first. */
bool next_new_job_end(const struct result_judge *j, struct sim *s, uint32_t *cursor, struct result_entry *out);

/* Whether the cell is this place. For a PLACE_ROW: whether it is in that row, which may be missing. */
bool cell_is_at(const struct model_plan *p, struct sim *s, uint16_t cell, struct result_place place);
/* Fills j->true_parts. It stays empty unless this is an `at end` line that is true in s. */
void find_true_parts(struct result_judge *j, struct sim *s, const struct own_line *line);
/* Fills j->to_list for these components of r, which is the result of s. The new ends of jobs come first. */
void find_places_to_list(struct result_judge *j, struct sim *s, const struct result *r, uint64_t components);
/* A line can only count rows whose keys vary. "One is cancelled, one is paid, and there is one refund" does not say
 * which order has the refund. Returns a subject of these components for which that matters, or NONE32. */
uint32_t subject_with_unnamed_rows(const struct result_judge *j, const struct result *r, uint64_t components);
bool listing_has_change(const struct result_judge *j);          /* among j->to_list */
bool one_line_lists_all(struct result_judge *j, struct sim *s); /* of j->to_list */
/* The same for a line about the file's own run. Such a line may describe harm, so it only answers a question. */
bool expectation_lists_all(struct result_judge *j, struct sim *s);
bool some_line_lists(struct result_judge *j, struct sim *s, const struct result *r, struct result_place place);

/* --- lost_replicas.c --- */

/* The programs of replicas that change the result, and that a fault has stopped or cut off: a bit a process. */
uint64_t lost_replica_programs(const struct result_judge *j, struct sim *s);
bool lost_program_stopped_midway(const struct result_judge *j, struct sim *s);
/* Whether a surviving program could repair a difference from `nearest`, by a step that it takes in no run of `all`. */
bool survivor_could_repair(const struct result_judge *j, struct sim *s, const struct references *all,
                           const struct result *nearest);

/* --- deadlock.c --- */

enum deadlock { DEADLOCK_NONE, DEADLOCK_FOUND, DEADLOCK_UNDECIDED };

void deadlock_prepare(struct result_judge *j);
bool deadlock_is_suspected(struct result_judge *j, struct sim *s);
/* Continues o, a copy of a run for which deadlock_is_suspected() was true. Fills v if there is a deadlock. */
enum deadlock deadlock_probe(struct result_judge *j, struct observer *o, struct result_verdict *v);
/* How long the leases, timeouts and retries of a run may need to take effect after a fault (stuck.c). */
ns time_to_recover(const struct result_judge *j, struct sim *s);

/* --- lock_work.c, stale_work.c, two_leaders.c --- */

enum work_kind { WORK_CHANGE = 1, WORK_AS_HOLDER = 2, WORK_FOR_PEERS = 4 };
struct step_as_work {
    uint8_t kinds;         /* enum work_kind */
    bool in_changing_loop; /* its main loop changes data */
    bool with_several;     /* a worker that runs alone has several locks of one family there */
    uint64_t of_holder;    /* the locks whose work it is, as long as its node has not given them back */
    uint64_t ahead;        /* the locks whose work its thread can reach in a loop, before it asks for them again */
};
void find_lock_work(struct result_judge *j, const struct result_judge *like); /* see result_judge_like() */
/* Whether a run whose data is final could still do a lock's work without the lock. */
bool may_work_without_lock(struct result_judge *j, struct sim *s);
/* Replaces the verdict if it finds harm, or cannot tell. */
void check_work_of_locks(struct result_judge *j, struct sim *s, struct result_verdict *v);
ns grace_period(ns longest_timer); /* in which an old holder can hear of the new one */

/* --- the oracle of one case --- */

/* `got` is the result of the run that is being judged, `calm` that of the calm run, and `at_start` the initial data. */
struct result_judge {
    const struct compiled *c;
    struct arena arena;
    struct subjects subjects;
    struct result_scope scope;
    const struct flow *flow;
    uint16_t worker[RESULT_WORKERS_MAX]; /* the process of each worker */
    uint8_t pinged;                      /* one bit for each worker that some step may ping */
    uint8_t *is_worker;                  /* by process */
    struct watched *watched;             /* by process; for stale_work.c */
    uint8_t *step_kind;                  /* by instruction: a number shared by steps that write the same subjects */
    uint64_t *asks_of_step;              /* by instruction: see step_asks_for() */
    LIST(uint64_t) asks;                 /* the distinct sets of locks in asks_of_step */
    LIST(uint32_t) left_out_data;        /* places, as query_overwritten() numbers them */
    uint64_t components;                 /* the components with a program; 0 if the file has only one */
    uint64_t judged;                     /* the processes of the components that are not hidden */
    uint64_t forgetful_in_turn;          /* the forgetful tables of all SERIAL_WHOLE runs so far */
    uint64_t of_peers;                   /* the components whose nodes talk to each other: see peers.c */
    uint8_t *never_settles;              /* by subject: what probe_endless() has seen, as in probe.c */
    uint64_t endless;                    /* the components in which some place is LEFT_UNSETTLED */
    uint64_t uses_wall;                  /* the processes on whose machines the wall clock can affect a run */
    struct lock_work lock_work;
    struct sighting *sightings;     /* by instruction: what the trial runs of lock_work.c have seen */
    struct step_as_work *as_work;   /* by instruction */
    ns longest_jump;                /* the largest jump of a wall clock among the case's faults */
    struct observer plain;          /* it plays runs without faults */
    struct observer settled, later; /* the judged run once its result is final; a probe that continues either */
    struct excused *excused;        /* where the judged run notes its excuses */
    bool has_unknown_line;          /* a trial for a false `at end` line met a limit, since the last verdict */
    struct result got, recovered, scratch[2], calm, at_start;
    struct endings endings;           /* of all verdicts so far */
    struct other_ending ending;       /* the first that the latest verdict has noted, if it `has_ending` */
    struct other_ending wrong_ending; /* of the latest verdict, if that is RESULT_WRONG */
    bool has_ending;
    uint64_t events_for_endings;
    enum endings_wanted looks_for_endings;
    bool has_tried_restarts;
    bool has_handler_data;                   /* some subject that only failure handlers write is part of results */
    uint8_t *says_ending;                    /* by line of the file's rules: see says_how_a_run_ends() */
    uint8_t *dead_in_calm;                   /* by job: it runs out of attempts even without faults */
    uint8_t *demands_work;                   /* likewise: it does not hold just because nobody does anything */
    uint64_t tables_with_ends;               /* the queues whose jobs can end in several states */
    LIST(struct result_entry) calm_job_ends; /* the states in which the jobs of each table end in the calm run */
    LIST(struct result_entry) usual;         /* the values that the serial runs give to each place, at any time */
    enum { VALUES_UNKNOWN, VALUES_WANTED, VALUES_KNOWN } usual_values; /* the second: serial.c is noting them */
    LIST(struct result_entry) to_list;
    LIST(struct ids) true_parts; /* each is a range of the plan's `exprs` */
    /* The calm run breaks an `always` line when played past `until`, so such lines cannot reject a reference run. */
    bool calm_breaks_line;
    bool keeps_all_references; /* keep even runs that break a rule: work.c asks only what gets done */
    struct suspect *suspects;  /* by client; NULL: these programs cannot deadlock */
    struct references *references;
    enum effort effort;
    enum { COST_UNKNOWN, COST_LOW, COST_HIGH } cost; /* of this case's references: see references.c */
    void *snapshot;
    size_t snapshot_size;
};

#endif
