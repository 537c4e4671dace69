/* SPDX-License-Identifier: MIT
 *
 * run.h - one run of one case, and what it says.
 *
 * A run is a pure function of its `struct replay` and of what a search chooses in it; nothing is left behind between
 * two runs of the same struct run. What is needed is allocated by run_new() and freed by run_free();
 * what `linearizable` needs at the end, where something is read, is asked for and given back there.
 *
 * A run goes on past a violation to its end. Its verdict:
 *
 *     holds     no harm, no protocol invariant and no sign that the case names was broken
 *     violates  at least one was
 *     error     it came to no end of its own: a limit, or an error of the scenario (end says which)
 *
 * What a run could not decide (no worker asked, it ended too soon, it would take too long) is listed beside its
 * violations, and fails nothing: a case that names such an invariant has not seen it break.
 *
 * A case that says `until mended` is as expected in two ways: as it says, and then what is expected of it is not
 * judged, for that is said of the mended case; or mended: it holds, and everything expected does.
 *
 * It is as expected when the verdict is the one that the case states (the reference, "Rules") and,
 * in a plain run, every expectation held and every question has one answer. A run with deviations, or
 * whose case was compiled with other gates than the file's, is not plain: of its expectations only
 * `always` counts, and no question is judged.
 */
#ifndef FENCEPOST_SCENARIOS_RUN_H
#define FENCEPOST_SCENARIOS_RUN_H

#include "scenarios/src/language/scenario.h"
#include "scenarios/src/runner/evidence.h"
#include "scenarios/src/runner/expect.h"
#include "scenarios/src/runner/findings.h"
#include "scenarios/src/runner/idle.h"
#include "scenarios/src/runner/result.h"

enum verdict { VERDICT_HOLDS, VERDICT_VIOLATES, VERDICT_ERROR };
extern const char *const verdict_name[3];

enum run_end {
    END_IDLE,    /* nothing keeps it alive */
    END_HORIZON, /* `until` */
    END_STEPS,   /* `limit events`: a program loops, or it is a long story */
    END_FULL,    /* another capacity: full_name, full_limit */
    END_FAILED   /* the scenario's error: fail_code, fail_line */
};

/* What a violation means for the case's verdict. */
enum role {
    ROLE_EXPECTED,   /* named, by whom and when as named */
    ROLE_UNEXPECTED, /* fails the case */
    ROLE_AND_THEN,   /* a protocol violation after the first named one, or any by a write that breaks a named rule */
    ROLE_WARNING     /* a sign that the case does not name */
};

/* What a choice was when the run was over; CHOICE_FAILED + enum model_failure: it could not be asked. */
enum choice_state { CHOICE_FALSE, CHOICE_TRUE, CHOICE_FAILED };

/* The most that is kept of what stays undecided: two invariants of each job or row, and a few registers. */
#define UNDECIDED_MAX (2 * RESOURCES_MAX + 32)

struct until {
    ns horizon, lasts_until; /* as in a compiled case */
};

struct run_options {
    bool plain;                                  /* expectations are judged */
    choose_fn choose;                            /* NULL: nobody */
    void (*after)(void *context, struct sim *s); /* after each event; changes nothing in the sim. NULL: nobody */
    void *context;                               /* of both */
    void (*begun)(void *context, struct sim *s); /* at time 0, before any event. NULL: nobody */
    bool may_repeat;                             /* `begun` resets the context, so the run can be played again */
    const struct until *earlier_end;             /* in place of the end of the case. NULL: that stays */
};

/* Who has led in a seeded run, or else held its first lock. */
struct succession {
    uint16_t lock; /* NONE16: nothing is watched */
    uint16_t last; /* process */
    uint32_t changes;
    ns vacant_since; /* -1: it is held */
    ns longest_vacancy;
};

struct run {
    const struct compiled *c;
    struct model_plan model; /* the case's, and what this run need not judge */
    struct sim *sim;
    unsigned options; /* of the sim: SIM_x */
    struct jury *jury;
    uint8_t *ran; /* owned: the `ran` of its plan, if the case has none and the run is no part of a search */
    struct result_judge *judge; /* NULL: its result is not judged. It is its own, unless the case has one */
    ns lasts_until;             /* it goes on until then, also if nothing keeps it going; 0: it does not */
    rule_set counted;           /* the rules that make its verdict */
    bool plain;
    bool looks_ahead; /* it goes on from the end of another run, and no deadline of the file counts in it */
    /* for a search, which sets the first three: see idle.h */
    enum idling idling;
    struct awaited awaited;
    uint64_t sample_steps; /* see idle_begin_sample(); 0: it plays no samples */
    struct idler idler;
    struct idle_room *room;
    uint64_t rehearsed; /* events, in all runs so far */
    uint64_t played_on; /* events of the copies that its judge has played on; whoever counts them resets it */
    /* the outcome of the last run */
    enum verdict verdict;
    bool as_expected;
    bool mended; /* its case says `until mended`, and it holds */
    enum run_end end;
    ns end_ns;
    uint64_t digest, events, records;
    const char *full_name;
    uint64_t full_limit;
    int32_t fail_code;
    uint32_t fail_line, fail_origin; /* see scenario_origin() */
    uint32_t n_violations;
    struct violation violation[RULES];
    rule_set broken_at_end;             /* the rules that broke only when the end was judged */
    enum role role[RULES];              /* of each violation */
    uint32_t broken_by[VIOLATIONS_MAX]; /* expected violation i: 1 + the violation that it names, 0: it did not break */
    struct evidence evidence[OWN_RULES_MAX]; /* for each rule of the file that broke */
    struct result_verdict result;
    struct judgement judgement;
    struct excused excused;      /* unless its case has a place for them */
    struct result_judge *prober; /* owned: for trial copies, in a run without a `judge` */
    struct succession succession;
    struct run *compared;           /* owned: the same run with its result judged, if its judgement needed one */
    struct replayed_case *replayed; /* owned: what `c` is made of */
    bool is_cut;                    /* its limit of events is that of the replay, and not the file's */
    uint32_t n_undecided;
    struct undecided undecided[UNDECIDED_MAX]; /* only of a run that came to its own end */
    uint32_t n_misses;
    const struct miss *misses; /* in file order */
    bool asked;                /* the questions were judged: a plain run that came to its own end */
    uint32_t n_unanswered;     /* of them: how many have none or several choices that are true */
    uint8_t *choice;           /* by choice of the case: enum choice_state and more */
};

/* --- a replay: its case, faults, end and rules, and what is read of it ------------------------------------------- */

struct replay_case {
    enum { CASE_BORROWED, CASE_OWNED, CASE_BY_INDEX, CASE_BY_NAME, CASE_PARSED } kind;
    union {
        const struct compiled *c;
        struct {
            const struct scenario *scenario;
            union {
                uint32_t index;
                const char *name;
            };
            uint32_t without, put_back, n_revisions;
            const struct revision *revisions; /* of the scenario's lines */
        };
        struct {
            const char *text;
            size_t length;
        };
    };
};

struct replay_faults {
    enum { FAULTS_OWN, FAULTS_NONE, FAULTS_OTHER } kind;
    const struct sim_plan *plan;
    const ns *begins;          /* as in struct sim_plan */
    struct omission *omission; /* as in struct model_plan */
};

struct replay_ending {
    enum { ENDING_OWN, ENDING_UNTIL, ENDING_EVENTS, ENDING_RECORDS, ENDING_NEVER } kind;
    union {
        struct until until;
        uint64_t events;
        uint32_t records;
    };
};

/* A run of the judge of results. It has no judge and no expectations itself. */
struct reference_run {
    const struct flow *flow;
    const uint16_t *roles;
    const struct lock_work *lock_work;
    bool is_plain; /* without the faults and the rules of the file */
};
struct replay_rules {
    enum { JUDGING_OWN, JUDGING_SEARCH, JUDGING_FOUND, JUDGING_REFERENCE } kind;
    bool is_changed;        /* the run is not plain */
    bool judges_result;     /* its verdict counts the result only if the case names it */
    bool asks_about_ending; /* its judge also finds out whether only a fault leads to it. FOR_JUDGEMENT implies this */
    rule_set signs;         /* they count as if the case named them */
    union {
        const struct compiled *search;
        const struct reference_run *reference;
    };
    const struct tied_lines *tied_lines; /* as an earlier run has found them */
    const struct leeway *leeway;         /* that of the search which has found this run, or NULL */
};

/* What the caller will read. A run keeps no more than that. Those for searches come last, from FOR_FINDINGS on. */
enum reads {
    FOR_TRACE,           /* the trace, the digest and the verdict */
    FOR_JUDGEMENT,       /* also the whole judgement, which may take reference runs. Every view asks for this */
    FOR_BRIEF_TRACE,     /* as FOR_TRACE, but a run that holds comes without a trace that would be too long */
    FOR_BRIEF_JUDGEMENT, /* the same for FOR_JUDGEMENT */
    FOR_DIGEST,          /* the digest, the verdict and the violations */
    FOR_EVENTS,          /* only the trace of so many `events` */
    FOR_FINDINGS,        /* the verdict, and what broke when and by whom; of RULES_ON_REQUEST, what the case names */
    FOR_QUICK_FINDINGS,  /* the same without `linearizable` */
    FOR_STATES           /* the same again, and of RULES_OF_WAITING only what the case names */
};
struct replay_reads {
    enum reads what;
    enum idling idling;
    unsigned more;                 /* SIM_x, beside those that `what` needs */
    uint64_t events;               /* FOR_EVENTS */
    uint8_t *ran;                  /* as in struct model_plan */
    const struct sim_model *model; /* wraps fencepost_model, to read records as they come. All rules are judged */
};

/* All that decides a run. A member that is 0 changes nothing. The compiled case stays as it is: the run's `c` has the
 * changes. The case, the scenario and the arrays must outlive the run. */
struct replay {
    struct replay_case of;
    struct replay_faults faults;
    struct replay_ending end;
    struct replay_rules rules;
    struct replay_reads reads;
    struct diags *diags; /* why there is no run */
    bool *no_memory;     /* set if that is why, and never cleared */
};

/* The kinds of a part exclude each other. Only these macros choose one, so a kind always comes with its value, and a
 * second choice for the same part gets a warning (-Woverride-init). `...` is that value, and then further members:
 *
 *     REPLAY(CASE_AT(s, i, .without = gates), .faults = NO_FAULTS, .reads.what = FOR_STATES)
 */
/* clang-format off */
#define CASE_COMPILED(x) {CASE_BORROWED, .c = (x)}
#define CASE_TO_FREE(x) {CASE_OWNED, .c = (x)} /* with the run, or at once if there is none */
#define CASE_AT(s, ...) {CASE_BY_INDEX, .scenario = (s), .index = __VA_ARGS__}
#define CASE_NAMED(s, ...) {CASE_BY_NAME, .scenario = (s), .name = __VA_ARGS__} /* NULL: the first case */
#define CASE_IN_TEXT(x, n) {CASE_PARSED, .text = (x), .length = (n)} /* the first case of a found file */
#define NO_FAULTS {.kind = FAULTS_NONE} /* and no seed. It adds nothing to the coverage of other runs */
#define FAULTS_OF(x) {FAULTS_OTHER, .plan = (x)} /* the plan of the case with other faults */
#define ENDS_AT(x) {ENDING_UNTIL, .until = (x)} /* run_end.h chooses it */
#define ENDS_BY_EVENT(n) {ENDING_EVENTS, .events = (n)} /* it can only lower the limit */
#define ENDS_BY_RECORD(n) {ENDING_RECORDS, .records = (n)} /* in place of the limit. 0: that stays */
#define ENDS_NEVER {.kind = ENDING_NEVER} /* it looks beyond other runs, and adds nothing to their coverage */
#define JUDGED_AS_SEARCH(...) {JUDGING_SEARCH, .search = __VA_ARGS__} /* with its signs and expectations */
#define JUDGED_AS_FOUND_BY(...) {JUDGING_FOUND, .search = __VA_ARGS__} /* its severities: a found file has one case */
#define JUDGED_AS_REFERENCE(x) {JUDGING_REFERENCE, .reference = (x)}
/* clang-format on */

/* Plays it to its end. NULL: there is no such case, it does not compile, or no memory. */
struct run *run_replay(const struct replay *x);
#define REPLAY(...) run_replay(&(struct replay){.of = __VA_ARGS__}) /* the case comes first */
/* The same run before its start, for a search, which plays it many times: for its trace, findings or states. */
struct run *run_new(const struct replay *x);
#define RUN_NEW(...) run_new(&(struct replay){.of = __VA_ARGS__})
bool run_judges_history(const struct compiled *c); /* by `linearizable`, so that even its findings need a trace */
void run_free(struct run *r);
/* Plays the case from the start; may be called again and again. options NULL: a plain run. False: there was no memory
 * to judge what is judged at the end, and the outcome is none. */
bool run_play(struct run *r, const struct run_options *options);
/* Whether a run with SIM_SHORT_TRACE may have ended for want of room. Then lengthen its trace, and play it again. */
static inline bool run_outgrew_trace(const struct run *r) { return r->end == END_FULL && r->options & SIM_SHORT_TRACE; }
bool run_lengthen_trace(struct run *r); /* to the scenario's limit. False: no memory */

/* The same in pieces, for searches that follow many runs at once: begin; events one by one, until run_step() is false;
 * what is judged at the end. Between two events run_broken() says how many invariants are broken so far. */
void run_begin(struct run *r, const struct run_options *options);
bool run_step(struct run *r);
bool run_event(struct run *r);  /* the same, but it skips no idle rounds */
bool run_finish(struct run *r); /* false: no memory */
/* A part of run_finish(): judges the result of a run that has ended, after query_end(). False: no memory. */
bool run_judge_result(struct run *r);
uint32_t run_broken(const struct run *r, const struct violation **violations);
/* How many expectations were missed by now; *first, of several the first in the file. */
uint32_t run_missed(const struct run *r, uint32_t *first);

/* Copies of a run between two events (of .after): plays on from there as often as one likes, with whoever chooses then.
 * Copies hold no longer than sim_forgettings() stays as it is. */
size_t run_copy_size(const struct run *r);
void run_copy(const struct run *r, void *out);
void run_back(struct run *r, const void *copy); /* to where it was; whoever chose then chooses on */
bool run_play_copy(struct run *r, const void *copy, const struct run_options *options);

/* The same with the trace so far, which any other run writes over. The caller frees it. NULL: no memory. */
void *run_keep(const struct run *r, size_t *size);
bool run_play_kept(struct run *r, const void *kept, const struct run_options *options);

/* Whether violation i makes the verdict: harm, a broken protocol, or a sign that the case names. */
bool run_counts(const struct run *r, uint32_t i);
bool run_has_error(const struct run *r); /* of the scenario. A full capacity is a limit, and no error */
/* Even a correct election has two leaders of different terms for a while. That is a split-brain only if the run does
 * harm from then on, or ends with both. */
bool is_passing_overlap(const struct run *r, const struct violation *v);
/* The error or limit at which the run has stopped, as one bit of a set; 0: none. */
uint64_t run_stop(const struct run *r);
#define STOP_NOT_COMPARED (UINT64_C(1) << 57) /* a further bit of that set, for a sample without a judged result */
const char *run_stop_text(uint32_t bit);

/* The answer to question i, as an index into compiled.choices; NONE32: none, several, or it was not judged. */
uint32_t run_answer(const struct run *r, uint32_t i);

/* The sim that is running now, NULL: none. For the hook that reports failed assertions. */
struct sim *run_under_way(void);

#endif
