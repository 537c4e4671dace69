/* SPDX-License-Identifier: MIT
 *
 * result.h - judges a run by its result: final-state serializability, with failure transparency.
 *
 * The *result* of a run is its final data, its open jobs, and how often each side effect happened. It is right if the
 * workers also give it without faults, one after another in some order. A start that crashed or failed may count or
 * not. scenarios/src/oracle/result_part.h has the overview, with a worked example.
 *
 * Example: a job adds 10 to a balance, and then completes. Worker a crashes between the two steps, and b repeats the
 * job. Every order of a and b gives 10, so 20 is wrong. A transfer that crashes between its two writes does nothing
 * twice. Each of its values is where some start could have stopped, so it is only half done.
 *
 * The verdict depends only on the state in which the run ends, so a search may still merge equal states.
 *
 * A *start* is one execution of a worker's program. A *reference run* is one of the serial, fault-free runs. A
 * *subject* is a key, column, table, queue or effect, and a *place* is one value of a subject, such as a cell. The
 * judge is implemented in scenarios/src/oracle.
 */
#ifndef FENCEPOST_SCENARIOS_RESULT_H
#define FENCEPOST_SCENARIOS_RESULT_H

#include "model/plan/own_line.h"
#include "model/plan/severity.h"
#include "scenarios/src/language/scenario.h"

#define RESULT_WORKERS_MAX 5 /* the number of orders grows as the factorial */

/* In the order in which a finding prefers to name them. */
enum place_kind {
    PLACE_EFFECT, /* how often the effect with the name `index` happened with this key, or with any if there is none */
    PLACE_ROWS,   /* the number of rows of table `index` */
    PLACE_KEY,    /* register `index` */
    PLACE_ROW,    /* 1 if table `index` has a row with this key */
    PLACE_CELL,   /* a column of that row */
    PLACE_COUNT,  /* in a table whose keys differ from run to run: how many rows have the value `key` in this column */
    /* In such a table, unless it is a lock or queue: a hash of which values share a row. `key` is a hash of its
     * counts, so two results both have this place only if all those counts agree. Only then is it compared. */
    PLACE_ROW_CONTENTS,
    /* A hash of which places share a generated value (scenarios/src/oracle/links.c). It is compared in the same way.
     * One of those places names it: a column of table `index`, or as LINKS_OF_ROWS and LINKS_OF_KEY say. */
    PLACE_LINKS,
    PLACE_SAVED, /* `my.` variable `index` on the disk of process `column`; `key` is the index of an entry */
    PLACE_JOB /* 1 if this job is open; without a key, how many are. `index` is a queue, or a table if `column` is 1 */
};

struct result_place {
    uint16_t kind, index, column;
    uint16_t tag; /* of the key */
    int64_t key;
};

enum { LINKS_OF_ROWS = NONE16 - 1, LINKS_OF_KEY = NONE16 }; /* the keys of table `index`; register `index` */
static inline bool place_is_in_store(struct result_place place)
{
    return place.kind == PLACE_KEY || (place.kind == PLACE_LINKS && place.column == LINKS_OF_KEY);
}
static inline bool place_is_hash(struct result_place place)
{
    return place.kind == PLACE_ROW_CONTENTS || place.kind == PLACE_LINKS;
}

/* It counts something, so a result leaves it out if it is 0. */
static inline bool place_counts(struct result_place place)
{
    return place.kind == PLACE_EFFECT || place.kind == PLACE_ROWS || place.kind == PLACE_COUNT;
}
/* A result has such a place, but it is gone when an `at end` line looks. */
static inline bool place_expires(const struct model_plan *p, struct result_place place)
{
    const bool is_in_table = place.kind == PLACE_ROWS || (place.kind >= PLACE_ROW && place.kind <= PLACE_COUNT);
    return is_in_table && p->tables[place.index].expiry != 0;
}

struct result_entry {
    struct result_place place;
    struct value value;
};

/* These stand for values that differ from run to run: any time, token or generated value that a step has written. */
#define RESULT_NEW_TIME ((struct value){NS_NEVER, TAG_NS})
#define RESULT_NEW_TOKEN ((struct value){NS_NEVER - 1, TAG_NS})
#define RESULT_GENERATED ((struct value){NS_NEVER - 2, TAG_NS})
static inline bool value_is_placeholder(struct value v) { return v.tag == TAG_NS && v.v >= RESULT_GENERATED.v; }

/* Only in `struct other_ending`: a job that has run out of attempts. */
#define RESULT_DEAD_JOB ((struct value){-1, TAG_INT})

/* The hash of a result is the sum of these, so that one entry can change without a look at the others. */
uint64_t result_entry_hash(const struct result_entry *entry);
/* By place, then by value. memcmp() would give another order on a big-endian machine. */
bool entry_is_higher(const struct result_entry *a, const struct result_entry *b);

/* Sorted by place. A place that is not listed is none, or 0 if it counts something. */
struct result {
    uint32_t n;
    struct result_entry *entry;
    uint64_t hash;
    struct forgotten forgotten;
};

/* Goes through two results side by side. *i and *k are 0 at first. False: both are at their end. It passes over the
 * rows that `a` may lack because they have expired. */
struct result_pair {
    struct result_place place;
    struct value a, b;
};
bool result_next_pair(const struct result *a, const struct result *b, uint32_t *i, uint32_t *k,
                      struct result_pair *out);
static inline bool result_pair_differs(const struct result_pair *p) { return p->a.tag != p->b.tag || p->a.v != p->b.v; }

enum result_kind {
    RESULT_UNJUDGED,     /* nobody asked, or the run came to no end of its own */
    RESULT_NOT_COMPARED, /* there are too many starts or orders, no reference keeps the rules, or it never settles */
    RESULT_RIGHT,
    RESULT_OTHER_ENDING, /* no run without faults has it, but it is merely new, or a line of the file accepts it */
    RESULT_EXCUSED,      /* work is missing, and a row of model/plan/excuse.h covers that */
    RESULT_HALF_DONE,
    RESULT_WRONG,
    RESULT_LATE_EFFECT, /* two workers had a side effect without a key under one lock, one of them after its lease */
    RESULT_STUCK,       /* the faults are over and a worker still asks, but nobody gets the lock, job or primary */
    RESULT_STALE_WORK,  /* the faults are long over, and a node goes on with a lock's work while another has the lock */
    RESULT_REFUSED_WORK /* a worker has not got a lock, and has done that lock's work all the same */
};

#define DEADLOCK_TOLD_MAX 8
/* One thread of a deadlock. The next one holds what it wants, and the first follows the last. */
struct deadlocked {
    name_id thread, wants;
};

struct result_verdict {
    enum result_kind kind;
    rule_set excused;  /* see WITH_ONLY_RESULT: the rules that broke, but left the only result that is possible */
    rule_set unproved; /* the same for rules that may have done so, where there are too many starts to tell */
    /* It is not compared, but has a sign of harm: there are too many workers and a number exceeds that of the run
     * without faults, or two nodes still lead when a limit ends the watch for them. */
    bool may_be_wrong;
    bool probe_is_open;   /* it is not compared, because a probe for never-stuck or only-holder-works met a limit */
    bool lacks_reference; /* it is not compared, because each reference run breaks a rule */
    bool still_changes;   /* it is not compared, because the run was played on and did not settle */
    ns settled_at; /* the run ended before its result was final, and this is the result at that time; 0: it did not */
    /* From RESULT_HALF_DONE on. */
    name_id about;              /* the store, table, queue, effect, lock or server */
    name_id asker;              /* RESULT_STUCK: the worker that still asks; RESULT_REFUSED_WORK: the one that works */
    uint32_t line;              /* RESULT_REFUSED_WORK: of that work */
    name_id leaders[2];         /* RESULT_STALE_WORK: the node that goes on, and a rival, in the order of the file */
    bool of_semaphore;          /* likewise: they are two of more holders than it has permits */
    struct result_pair differs; /* a is this run's value, and b that of `nearest` */
    struct result_pair beside;  /* if each value is possible: one that does not go with it. Else a equals b */
    bool each_is_possible;      /* every value can occur without faults, but not all together */
    bool only_difference;       /* without this key, column or effect the result would be right */
    uint32_t n_deadlocked;      /* RESULT_STUCK: so many threads wait for each other; 0: it is no deadlock */
    struct deadlocked deadlocked[DEADLOCK_TOLD_MAX]; /* the first of them */
    /* This run's result, and the most similar one without faults, or NULL. They last until the judge's next verdict. */
    const struct result *got, *nearest;
    /* Below RESULT_HALF_DONE: the run's ending, if the user is to be asked about it; else NULL. It lasts as long. */
    const struct other_ending *ending;
    const struct other_ending *wrong_ending; /* RESULT_WRONG: what a line would have to list to accept it */
};

/* The rule that a verdict breaks; NONE32: none. */
static inline uint32_t result_rule(enum result_kind kind)
{
    switch (kind) {
    case RESULT_HALF_DONE: return INV_WHOLE_WORK;
    case RESULT_WRONG:
    case RESULT_LATE_EFFECT: return INV_RIGHT_RESULT;
    case RESULT_STUCK: return INV_NEVER_STUCK;
    case RESULT_STALE_WORK:
    case RESULT_REFUSED_WORK: return INV_ONLY_HOLDER_WORKS;
    default: return NONE32;
    }
}

/* The judge plays a few runs of the case now, and more as verdicts need them. The case must outlive it. NULL: no
 * memory. */
struct result_judge *result_judge_new(const struct compiled *c);
/* The same for a case that differs from that of `like` only in its faults, start times and end. It takes over which
 * data never settles, because finding that out can take seconds. `like` may be NULL. */
struct result_judge *result_judge_like(const struct compiled *c, const struct result_judge *like);
uint64_t result_hash_of_unsettled(const struct result_judge *j); /* of all that result_judge_like() takes over */
void result_judge_free(struct result_judge *j);
/* The events of the references for endings, which result_judge_events() leaves out. `j` may be NULL. */
uint64_t result_events_for_endings(const struct result_judge *j);
/* The events that it has played itself. Reference runs are cached, so their cost depends on what was judged before. The
 * cost of a run's copies depends only on that run. */
uint64_t result_reference_events(const struct result_judge *j);
uint64_t result_copy_events(const struct result_judge *j);
static inline uint64_t result_judge_events(const struct result_judge *j)
{
    return result_reference_events(j) + result_copy_events(j);
}

/* How many reference runs a verdict may take. A result that too few of them cannot explain is "not compared". Each
 * effort has a cache of its own, so that the work of a sweep does not depend on which process has played samples. */
enum effort {
    EFFORT_FULL,
    EFFORT_SAMPLES, /* the same, unless even one crash has too many orders. Then as EFFORT_LOW */
    EFFORT_LOW      /* a thousand events for each set of starts */
};
void result_set_effort(struct result_judge *j, enum effort effort); /* j may be NULL */

/* Every run that this judge is to judge needs these `roles` and this `lock_work` in its plan. */
const uint16_t *result_roles(const struct result_judge *j);
const struct lock_work *result_lock_work(const struct result_judge *j);
/* s: a run of the case that has ended. It is not changed. False: no memory. */
bool result_judge(struct result_judge *j, struct sim *s, struct result_verdict *out);
/* See comes_true_fn. If the trial cannot tell, this is true, and the run's verdict is "not compared". */
bool result_line_comes_true(struct result_judge *j, struct sim *s, const struct own_line *l, enum remedy how);
/* For a run whose data can no longer change: whether it will end as right, with all of its rules excused. */
bool result_stays_right(struct result_judge *j, struct sim *s, struct result_verdict *out);

/* --- what is judged, and what is not ------------------------------------------------------------------- */

/* Why a key, column, table, queue or effect is no part of results. */
enum left_out {
    LEFT_IN,
    LEFT_UNWRITTEN,     /* no step of the user's writes it, or it belongs to a lock or queue */
    LEFT_LEASE,         /* the owner or the end of a lease in a plain table */
    LEFT_VARIES,        /* it holds values that are computed from times, tokens or generated values */
    LEFT_FENCE,         /* it holds a copy of a lock's token or deadline, with which the programs fence their writes */
    LEFT_AFTER_FAILURE, /* only failure handlers write it, and a requirement judges it */
    LEFT_UNSETTLED,     /* it never stops changing */
    LEFT_PEERS,         /* the nodes talk to each other, so they cannot run one after another */
    LEFT_IGNORED,
    LEFT_REASONS
};

struct result_scope {
    uint32_t workers;
    bool compares; /* there is a place to compare, and there are few enough workers */
    bool has_places;
    bool has_peers;    /* nodes without a lock or queue ping each other, or use tables at each other */
    bool settles;      /* the run without faults does */
    bool meets_outage; /* in a reference run so far, a write found no primary. Such a run is no measure of others */
    bool lacks_reference, still_changes; /* as in some verdict so far */
    bool has_saved_effort;               /* some result was not compared, because of EFFORT_LOW */
    bool judges_whole_work;              /* some of the places are not those of peers */
    bool loops_change;                   /* a loop that keeps no run going can make a change */
    bool orders_uniques;                 /* a program may depend on the order of the values of `unique` */
    bool keeps_lock_in_loop;             /* a worker that runs alone works on for ever without asking again */
    rule_set excusable;                  /* the rules that some run may be excused for */
    ns settle;                           /* after so long without a change, none is to come */
};
const struct result_scope *result_scope(const struct result_judge *j);
const struct result *result_without_faults(const struct result_judge *j); /* with the file's own timing */
bool result_is_worker(const struct result_judge *j, uint32_t process);
/* By process. A service never ends without faults, claims jobs, or has `restart after`. */
const uint8_t *find_services(struct arena *arena, const struct model_plan *p);

#define ENDING_PLACES_MAX 6
#define LISTED_PLACES_MAX 32
/* A result that is no harm, but that only a fault leads to (scenarios/src/oracle/endings.c). */
struct other_ending {
    struct ending_facts {
        uint64_t hash;
        uint32_t n, n_listed;  /* n_listed 0: no line can list it */
        uint32_t unusual;      /* a bit for each listed entry with a new value */
        uint32_t culprit;      /* 1 + the subject of a new value, if `ignore rule same-ending` does not accept it */
        uint32_t log;          /* the same, if only failure handlers write that subject, and all else is as usual */
        bool is_calm;          /* the workers end like this if they run at the same time, without faults */
        bool has_unnamed_rows; /* no line can list it, because it could only count its rows */
        bool is_accepted;      /* nobody is asked about it, but a line that is offered must not rule it out */
    } is;
    struct result_entry entry[ENDING_PLACES_MAX];  /* what a question shows */
    struct result_entry listed[LISTED_PLACES_MAX]; /* what a line must list (scenarios/src/oracle/listed.c) */
};

/* A set of them. It has no pointers, so that a process can tell it to another. Each cell of `check` has one, so the
 * endings share their entries. */
#define ENDINGS_MAX 24
#define ENDING_ENTRIES_MAX 80
#define SKIPPED_SUBJECTS_MAX 4
struct endings {
    uint32_t n;
    bool has_question;   /* not all of them are accepted */
    bool more;           /* there was no room for some */
    bool by_requirement; /* a requirement has accepted another one, which is not listed */
    bool by_ignore_line; /* `ignore rule same-ending` has */
    /* 1 + a subject whose change a worker has skipped in a right run (skipped_work.c), highest first; 0: no more */
    uint32_t skipped[SKIPPED_SUBJECTS_MAX];
    struct result_entry skipped_example; /* a place of the first such subject, and what it ended as */
    uint32_t n_entries;
    struct result_entry entry[ENDING_ENTRIES_MAX];
    struct packed_ending {
        struct ending_facts is;
        uint8_t entry[ENDING_PLACES_MAX], listed[LISTED_PLACES_MAX]; /* indexes of the entries above */
    } packed[ENDINGS_MAX];
};
void endings_add(struct endings *all, const struct other_ending *ending);
void endings_add_skipped(struct endings *all, uint32_t skipped, const struct result_entry *example);
struct other_ending endings_get(const struct endings *all, uint32_t i);
/* A right result is examined only while this is on, because that takes further runs. j may be NULL. */
enum endings_wanted {
    NO_ENDINGS,
    ENDINGS_OF_WORK, /* but not of what only failure handlers write: a replay's own faults are meant to reach those */
    NEW_VALUES,      /* only those with a new value. After several restarts, most runs have some other ending */
    ALL_ENDINGS
};
void result_look_for_endings(struct result_judge *j, enum endings_wanted wanted);
const struct endings *result_endings(const struct result_judge *j); /* of its verdicts so far */
/* Adds the ending of the run s to `all`, if only a fault leads to it. `all` is for the case with these `names`. */
void result_add_ending(struct result_judge *j, struct sim *s, const struct names *names, struct endings *all);
/* The values that a place has in the serial runs, at any time. Number 0 is its first value. */
struct value result_usual_value(struct result_judge *j, struct result_place place, uint32_t number, bool *exists);
bool each_start_is_a_request(const struct compiled *c);
void endings_join(struct endings *all, const struct endings *more);
/* Only the endings themselves, from a case with the names `from` to one with the names `to`. */
void endings_join_renamed(struct endings *all, const struct names *to, const struct endings *more,
                          const struct names *from);

/* Why no comparison sees a place that the programs write, although a user may take it for judged. */
enum unseen_because {
    UNSEEN_NONE,
    UNSEEN_NOTE,    /* a column of a lock's or job's row that is no data, or one that only looks like a lease */
    UNSEEN_VARIES,  /* LEFT_VARIES */
    UNSEEN_EXPIRES, /* data in rows that expire; their table, if they have no data */
    UNSEEN_JOB_END, /* the state of a job, which can end with different `done` values */
    UNSEEN_REASONS
};

#define PLACE_TEXT_BYTES 256
/* One key, column, table, queue or effect. */
struct subject {
    enum left_out left_out;
    enum unseen_because unseen;
    bool expires;   /* its rows are gone when a run ends, and no result shows what they held */
    bool grows;     /* endless: a number that grows, or an effect without a key */
    bool stated;    /* a requirement of the file reads it */
    bool decided;   /* an `at end` line says which of its values are right */
    bool unwatched; /* peers share it, and no requirement is about it */
    bool is_effect, is_queue, is_saved;
    bool is_table;               /* it is which rows a table has, and none of its columns */
    name_id owner;               /* its store, table, queue or effect */
    char text[PLACE_TEXT_BYTES]; /* as `ignore` names it */
};
uint32_t result_subjects(const struct result_judge *j);
void result_subject(const struct result_judge *j, uint32_t i, struct subject *out);
uint32_t result_subject_of(const struct result_judge *j, struct result_place place);
/* A table with `expire at` that the `at end` line with this number reads. NONE16: there is none. */
name_id result_expired_table_of(struct result_judge *j, uint32_t line);
/* The results of the runs without faults, in which each worker starts once. NULL: there are no more than i. */
const struct result *result_reference(struct result_judge *j, uint32_t i);
/* The value of a place after one start of the first worker that changes it. */
struct value result_of_one_start(struct result_judge *j, struct result_place place);
struct value result_at_start(const struct result_judge *j, struct result_place place);
struct value result_value(const struct result *r, struct result_place place);
int64_t result_effects(const struct result *r, name_id effect); /* how often it happened, with any key */
void result_try_restarts(struct result_judge *j);
/* After result_try_restarts(): a restart changes the subject again, and the file neither forbids nor accepts that. */
bool result_repeat_is_doubtful(const struct result_judge *j, uint32_t subject);

enum uncompared_kind {
    UNCOMPARED_STEP,
    UNCOMPARED_IN_GRANT, /* the place is part of a lock or queue, but the step is none of its steps */
    UNCOMPARED_NOTE,     /* a column of a lock or queue that its declaration does not name, and no `where` tests */
    UNCOMPARED_LEASE,    /* the place looks like a part of a lease, in a table without `as` */
    UNCOMPARED_KEYS,     /* the keys of its rows may link them to those of another table */
    UNCOMPARED_EXPIRES,  /* the value is gone when the run ends */
    UNCOMPARED_JOB_END   /* which `done` value a job gets */
};

/* A write or side effect that the comparison does not judge in full. */
struct uncompared {
    uint32_t subject;
    bool may_be_missing;        /* the comparison would not notice if it never happened, */
    bool one_may_be_missing;    /* or if only one of several did not */
    bool may_repeat;            /* neither the comparison nor a rule would notice if it happened too often */
    bool needs_own_requirement; /* its step also writes compared data, and no requirement reads this subject */
    enum uncompared_kind kind;
};
/* For the step of the user's at this instruction. False: it changes nothing, or all of that is compared or ignored. */
bool result_uncompared(const struct result_judge *j, uint32_t pc, struct uncompared *out);
/* Whether this is a step of the user's that writes the subject, and the file does not ignore that. */
bool result_step_writes(const struct result_judge *j, uint32_t pc, uint32_t subject);

struct job_end {
    uint32_t subject; /* the column with the state */
    int64_t state;    /* one of its `done` values */
};
/* False: this is no step of the user's that finishes a job, or the file judges or ignores the job's state. */
bool result_job_end(const struct result_judge *j, uint32_t pc, struct job_end *out);
/* For a side effect that has come after its lock had gone to another. NONE32: that is judged, or cannot matter. */
uint32_t result_late_subject(const struct result_judge *j, uint32_t pc);
/* Whether the run without faults has several side effects, which a fault may put into another order. */
bool result_has_effects_in_order(const struct result_judge *j);
/* What the run without faults does to one subject. */
struct subject_change {
    struct result_pair first; /* a is its value at the end, and b that at the start */
    int64_t n;                /* the places that changed, or how often the side effect happened; 0: none */
};
struct subject_change result_change_of(struct result_judge *j, uint32_t subject);
/* The first place in which the results of two runs of the case differ. False: there is none. */
bool result_find_difference(struct result_judge *j, struct sim *a, struct sim *b, struct result_pair *out);
/* A hash of what this subject is in a run of the case. */
uint64_t result_subject_hash(struct result_judge *j, struct sim *s, uint32_t subject);

/* --- two_leaders.c ------------------------------------------------------------------------------------- */

struct run;
/* If several nodes lead under this leadership: their components. Else 0. */
uint64_t rival_leaders(const struct model_plan *p, struct sim *s, uint16_t lock);
/* Plays the next event of a copy of a run. False: none is due by that time. */
typedef bool (*play_fn)(void *copy, ns until);
/* Plays a copy with rival leaders on. True: the faults in their component end, and they still lead a grace period
 * later, or after AHEAD_EVENTS events if that comes first. A process that stays down is a fault that lasts, unless it
 * is among `dispensable`. */
bool two_leaders_persist(const struct run *r, uint16_t lock, uint64_t dispensable, play_fn play, void *copy);

#endif
