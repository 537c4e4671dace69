/* SPDX-License-Identifier: MIT
 *
 * scenario.h - a scenario file: read, checked, printed back, and compiled for one case.
 *
 * Text -> scenario_parse() -> struct scenario (the checked syntax tree, which remembers lines and
 * columns) -> scenario_print() for the canonical form, scenario_compile() for the plan of a case.
 * No file is opened here and nothing is printed: problems are collected in struct diags.
 * Allocation happens at load time only, in an arena that scenario_free() or compiled_free() frees; when
 * memory runs out the functions return NULL and diags->no_memory is set.
 */
#ifndef FENCEPOST_SCENARIO_H
#define FENCEPOST_SCENARIO_H

#include "model/plan/plan.h"
#include "model/queries/own_rule.h"
#include "scenarios/src/language/gate_names.h"
#include "sim/sim.h"

#define FILE_LINES_MAX 20000u /* syntax/bounds.h has the other limits of a file */

/* --- problems -------------------------------------------------------------------------- */

#define DIAGS_MAX 10

enum diag_level { DIAG_ERROR, DIAG_WARNING, DIAG_NOTE };

struct diag {
    uint32_t line, column; /* from 1; column counts bytes; 0: the file as a whole */
    uint32_t length;       /* of the word under the caret */
    char text[240];        /* "unknown word 'puase'; expected 'pause', 'crash' ...; did you mean 'pause'?" */
    enum diag_level level;
    uint32_t origin;    /* see scenario_origin() */
    bool is_about_name; /* one that is misspelt or unused, so the form of the line is not in doubt */
    const char *syntax,
        *example; /* static texts that show how to write the line, or NULL. An example may have several lines */
};

struct diags {
    uint32_t n;     /* kept; the first ten */
    uint32_t total; /* found */
    bool no_memory;
    struct diag row[DIAGS_MAX];
    /* By case: the first line that a warning shows not to mean what it says; 0: none. That warning may not be kept. */
    uint32_t misread[64];
};

/* --- what a case is expected to do ------------------------------------------------------- */

#define VIOLATIONS_MAX 8

struct expected_violation {
    rule_set rules; /* one rule, or SPLIT_BRAIN_RULES, of which any may break */
    name_id by;     /* NONE16: whoever */
    ns from, to;    /* from = -1: whenever */
};

enum expect_when { EXPECT_AT, EXPECT_END, EXPECT_AFTER, EXPECT_WITHIN, EXPECT_ALWAYS };
enum expect_what {
    EXPECT_EXPR,      /* expr is true */
    EXPECT_EVENT,     /* such a record has happened (WITHIN: happens in the window) */
    EXPECT_NO_LEADER, /* `no leader among A B`: ids = processes */
    EXPECT_EFFECT     /* effect `text` happened so many `times` */
};

struct expectation {
    uint32_t when, what; /* enum expect_when, expect_what */
    ns time;             /* AT: at; WITHIN: the window's length */
    uint32_t trigger;    /* AFTER: index into sim_plan.triggers */
    uint32_t anchor;     /* WITHIN: index of the expectation it counts from, NONE32: from 0s */
    uint32_t negated;
    uint32_t expr;
    struct node_reads reads;
    struct pattern pattern;
    struct ids ids;     /* into sim_plan.ids */
    struct times times; /* EXPECT_EFFECT */
    name_id text;
    uint32_t line;
    bool names_case;     /* its line begins with one, as in `[today] at end:` */
    const char *written; /* ALWAYS: the condition, as the file has it */
};

/* --- questions for a class ------------------------------------------------------------------ */

/* `"CHOICE" if EXPR`, or `if effect "NAME" N times`: the answer, if it alone is true when the run is over. */
struct ask_choice {
    name_id text;
    name_id effect; /* NONE16: it is an expression */
    uint32_t expr;
    struct times times; /* of the effect */
    uint32_t line;
};

struct ask {
    ns at; /* when a class is asked; it keeps no run alive */
    name_id question;
    uint32_t line;
    uint32_t first_choice, n_choices; /* into compiled.choices; two or more, unless gates were turned */
};

/* --- a compiled case ---------------------------------------------------------------------- */

#define USUAL_EVENTS 1000000 /* of a run, unless `limit events` says more */
#define RECORDS_LIMIT_MAX 10000000
#define FAULTS_MAX 10000u

/* What the file calls the value that an op of an expression reads. Errors quote it. */
struct value_name {
    uint32_t op;
    char text[60];
};

/* What keeps a design without harm from SAFE. The line `ignore rule NAME` confirms that it may happen. */
enum doubt {
    DOUBT_REPEATS,    /* a side effect or an increment happens once for each start of a program */
    DOUBT_ENDING,     /* the requirements of the file accept an ending that no run without faults has */
    DOUBT_DEADLOCK,   /* a database ends a deadlock by failing a transaction, and nobody tries it again */
    DOUBT_ORDER,      /* the result depends on which of two different requests comes last */
    DOUBT_SKIPPED,    /* some work is never done, because a worker is turned away or ignores a failure */
    DOUBT_LATE,       /* a side effect comes after its lock has gone to a worker that does something else */
    DOUBT_EXCUSED,    /* a deadline is missed while a fault that never ends stops the work */
    DOUBT_TOGETHER,   /* a rule breaks without any fault, unless the nodes start as the file says */
    DOUBT_POLLS,      /* a search has skipped idle polls, so their exact moments were only sampled */
    DOUBT_ROUNDS,     /* a search has left out faults that begin or end in later rounds of an endless loop */
    DOUBT_ROLLING,    /* see CAVEAT_DEPLOY_ORDER */
    DOUBT_UNJUDGED,   /* nothing judges some write or side effect. Its line is `ignore PLACE` instead */
    DOUBT_ONE_RUN,    /* see CAVEAT_OUTSIDE_RULE. It has no line that confirms it */
    DOUBT_MISREAD,    /* see CAVEAT_MISREAD. It has no such line either */
    DOUBT_UNLINKED,   /* a write would be stale if its thread acted for its node's lock. `for none` confirms it */
    DOUBT_RANDOM,     /* see CAVEAT_RANDOM */
    DOUBT_UNNAMED,    /* a file in language 1 does harm without the safeguards that it does not name */
    DOUBT_HISTORY,    /* see CAVEAT_HISTORY. `ignore rule linearizable` confirms it */
    DOUBT_UNFINISHED, /* a job is completed after its `work` was cut short. The line of DOUBT_SKIPPED confirms it */
    DOUBT_OLD_TERM,
    DOUBT_STARTS, /* see CAVEAT_OPEN_STARTS */
    DOUBT_UNDONE, /* see CAVEAT_NEVER_COMPLETED and CAVEAT_ALWAYS_REFUSED. `ignore PLACE` confirms it */
    DOUBTS,
    NAMED_DOUBTS = DOUBT_UNJUDGED
};
extern const char *const doubt_rule_name[NAMED_DOUBTS];

/* The lines `at most N of NAME... lost`. */
#define LOSS_GROUPS_MAX 4
struct loss_limit {
    uint32_t n; /* 0: any nodes may be lost */
    struct loss_group {
        uint64_t machines; /* a bit each */
        uint32_t most, line;
    } group[LOSS_GROUPS_MAX];
};

struct compiled {
    struct sim_plan sim;
    struct model_plan model;
    const struct scenario *scenario; /* which it borrows from */
    const char *name;                /* of the case */
    uint32_t line;
    bool violates;           /* the case says so; else `holds` */
    bool calls_ending_wrong; /* it says `violates right-result`, so a new ending of its run is no question */
    bool to_mend;            /* ... `until mended`: it may hold as well */
    uint32_t n_expected;
    struct expected_violation expected[VIOLATIONS_MAX];
    rule_set signs;        /* bit INV_x: signs the case names (`holds and single-actor`, `violates single-actor`) */
    rule_set required;     /* those of them that stand behind `holds and`. A search adds to `signs`, but not here */
    uint32_t misread_line; /* see struct diags */
    bool is_lesson;
    bool excuses_clock_steps; /* set by a search: see WITH_CLOCK_STEP */
    uint32_t n_expectations;
    const struct expectation *expectations; /* in file order */
    uint32_t n_asks, n_choices;
    const struct ask *asks; /* in file order */
    const struct ask_choice *choices;
    /* trigger i of sim.triggers came from this line; it must fire in at least one case that it applies to */
    const uint32_t *trigger_line;
    /* lines that name what a turned gate took away: they do nothing, or, a step, fail with `refused` */
    uint32_t n_inert;
    const uint32_t *inert;
    uint32_t n_random_lines; /* see line_is_seeded(); a `seed` line is not among them */
    const uint32_t *random_lines;
    /* names in the order of their first use in the file: old saved searches number nodes by it (fuzz/saved/saved.c) */
    uint32_t n_used_names;
    const char *const *used_names;
    uint32_t n_ignored;
    const char *const *ignored; /* the places of its `ignore` lines: `stats/a.tries`, `effect "mail"` */
    rule_set ignored_rules;     /* by its `ignore rule` lines */
    uint32_t confirmed;         /* bits DOUBT_x, from the same lines */
    uint64_t fixed_starts;      /* a process_bit() for each `start` line */
    ns lasts_until;             /* `until TIME exactly`; else 0 */
    struct result_judge *judge; /* NULL; or whoever has copied the case gave all its runs this one: see result.h */
    uint32_t n_mays;            /* plain `may` lines, which replace the default faults */
    uint32_t n_also;            /* `may also` lines. They too stand in `mays`, for a case never has both */
    uint32_t n_nots;
    const struct fault_plan *nots; /* `may not` lines */
    struct loss_limit losses;
    const struct fault_plan *mays; /* in file order */
    uint32_t at_most;              /* `at most N faults`; NONE32: not said */
    uint8_t at_most_of[FAULTS];    /* `at most N pauses`, by may_kind(); 0: not said */
    uint32_t without, put_back;    /* as scenario_compile() got them */
    uint32_t lacks;                /* the gates that its locks and queues lack, whatever the case says */
    uint32_t asked_for;            /* the gates that stand behind `with`, or are put back */
    uint32_t declined;             /* those that stand behind `without`, or are taken away */
    bool may_outgrow_trace;        /* a protocol polls for long, and the file sets no `limit records` */
    uint32_t gates_of_no_server;   /* only a built-in server has these safeguards, and nodes serve in its place */
    bool states_mailbox;           /* it has `limit mailbox`, so a full mailbox is intended */
    uint32_t idle;                 /* the built-in gates that change none of its runs */
    uint32_t gates_read;           /* those that shaped the plan, whatever a run asks: a bit each */
    struct own_gates own_gates;
    void *arena;
    const struct value_name *value_names;
    uint32_t n_value_names;
};

bool fault_is_chosen(const struct compiled *c, const struct fault_plan *f); /* by the seed, or by `whoever` */
bool chooses_faults(const struct compiled *c);                              /* it has a seed, or such a fault */

/* What even a brief run must judge: the warnings that the case names, and the one that language 2 makes a failure. */
static inline rule_set signs_judged(const struct compiled *c)
{
    return c->signs | (rule_set)(c->model.language >= 2) << INV_NO_LOCK_FOREVER;
}

/* --- a scenario ------------------------------------------------------------------------------ */

struct setting { /* --set NAME=VALUE */
    const char *name;
    const char *value; /* in the language's own syntax: 5s, 3, "text" */
};

struct scenario;

/* text need not end in NUL. file is used in messages only. NULL when there are problems (diags->n > 0) or no memory. */
struct scenario *scenario_parse(const char *text, size_t length, const char *file, const struct setting *settings,
                                uint32_t n_settings, struct diags *diags);
/* A file that `use` names. Without a text and a problem, memory ran out. */
struct used_file {
    char *text; /* malloc'd */
    size_t n;
    const char *problem;
};
typedef struct used_file (*file_reader)(const char *scenario_file, const char *name);
/* As scenario_parse(), where `use` is an error. */
struct scenario *scenario_parse_using(const char *text, size_t length, const char *file, const struct setting *settings,
                                      uint32_t n_settings, file_reader reader, struct diags *diags);
/* The same, but a name that nothing uses is no problem. */
struct scenario *scenario_parse_loosely(const char *text, size_t length, const char *file,
                                        const struct setting *settings, uint32_t n_settings, file_reader reader,
                                        struct diags *diags);
/* The same, but quicker: problems in a case show only when it is compiled. */
struct scenario *scenario_parse_unchecked(const char *text, size_t length, const char *file,
                                          const struct setting *settings, uint32_t n_settings, file_reader reader,
                                          struct diags *diags);
void scenario_free(struct scenario *s);
void scenario_set_seed(struct scenario *s, const uint64_t *seed); /* for all cases; NULL: they have their own again */
/* Where the lesson has one decision, an index in the student's `decide` step makes no further one. s may be NULL. */
void scenario_decide_like(struct scenario *s, const struct compiled *lesson);
/* Warnings and notes, in the order of the file. They change no run. */
const struct diags *scenario_warnings(const struct scenario *s);
/* Those of a scenario that was edited after it was read. */
void scenario_find_warnings(struct scenario *s, struct diags *warnings);

const char *scenario_title(const struct scenario *s);
uint32_t scenario_language(const struct scenario *s);  /* 1 or 2 */
const char *scenario_source(const struct scenario *s); /* NULL: none */
const char *scenario_lesson(const struct scenario *s);
int32_t scenario_decided_by(const struct scenario *s);      /* a gate, or -1 */
const char *scenario_reach(const struct scenario *s);       /* the situation `KIND:PLACE` of `reach`, NULL: none */
const char *scenario_reach_words(const struct scenario *s); /* and what it is; NULL: none */
bool scenario_asks(const struct scenario *s);               /* whether it asks something, in whichever case */
const struct own_gates *scenario_gates(const struct scenario *s);
/* The name of a gate, built in or the file's own, and what it does. */
const char *scenario_gate_name(const struct scenario *s, uint32_t gate);
const char *scenario_gate_text(const struct scenario *s, uint32_t gate);
/* The gates that stand in brackets in the statement of this line, a bit each; line 0: anywhere in the file. */
uint32_t scenario_gates_marked(const struct scenario *s, uint32_t number);
const char *scenario_rule_name(const struct scenario *s, uint32_t rule); /* built in, or the file's own */
uint32_t scenario_gates_switched(const struct scenario *s); /* by the `with` or `without` of some case, a bit each */
uint32_t scenario_cases(const struct scenario *s);
bool scenario_has_case_line(const struct scenario *s); /* otherwise it has one case, `today`, and predicts nothing */
const char *scenario_case_name(const struct scenario *s, uint32_t i);
bool scenario_case_violates(const struct scenario *s, uint32_t i);                  /* its line says so */
int32_t scenario_case_find(const struct scenario *s, const char *name);             /* -1: none */
const char *scenario_line(const struct scenario *s, uint32_t line, size_t *length); /* the source line, from 1 */

/* --- protocols ----------------------------------------------------------------------------------- */

/* Where an expanded word came from, as in "in redlock.fence:12". NULL for 0: the user wrote it there. */
const char *scenario_origin(const struct scenario *s, uint32_t origin);
/* Adds what the protocols say to a hash. A file without protocols leaves it as it is. */
uint64_t scenario_hash_protocols(const struct scenario *s, uint64_t h);

/* Releases count from 1, as in scenarios/tests/released/releases.txt. This is the last with a protocol that was
 * corrected later. */
#define PROTOCOL_RELEASES 12
/* The scenario with the library's protocols as that release had them. It is to be freed, and s must outlive it. *out is
 * NULL if the next release, or today's library, has the same protocols for this file. False: no memory. */
bool scenario_as_released(const struct scenario *s, uint32_t release, struct scenario **out);

/* Calls back for each protocol in use whose header has a comment `# Simplified: TEXT`. The text lasts for the call. */
typedef void (*simplified_fn)(void *context, const char *protocol, const char *text);
void scenario_simplified(const struct scenario *s, simplified_fn each, void *context);

/* The LIMIT parameter that has this default. NULL twice: there is none. */
struct protocol_limit {
    const char *protocol, *parameter;
};
struct protocol_limit scenario_limit(const struct scenario *s, ns value);

/* Where in a protocol an expanded word stands. */
struct protocol_place {
    const struct protocol *protocol; /* NULL: the user wrote the word */
    const char *name;                /* of the protocol */
    const char *part;                /* "claim" below `to claim:`, "beat" below `worker.beat:` */
    uint32_t line;                   /* in the protocol's file; 0: the user has replaced that line */
    bool of_library;                 /* the user wrote neither the protocol nor this line */
};
struct protocol_place scenario_protocol_at(const struct scenario *s, uint32_t origin);
struct arena;
/* The text of an instruction, in the arena. Of `w1: if n > 0: write db n` it is `n > 0` or `write db n`. */
const char *compiled_step_text(const struct compiled *c, const struct instr *k, struct arena *a);
bool scenario_has_own_protocol(const struct scenario *s); /* written in the file, or in one that it uses */
enum { PROTOCOL_ENTRY_BYTES = 1024 };
/* The TEXT of the comment `# ENTRY: TEXT` above a protocol. False: there is none. */
bool protocol_entry(const struct protocol *p, const char *entry, char text[PROTOCOL_ENTRY_BYTES]);

/* The number of a line on which a node or server `runs` a real program; 0: the text is a model. */
uint32_t text_is_real(const char *text, size_t n);
bool text_is_protocol(const char *text, size_t n); /* it has protocols and is no scenario */
enum protocol_text { PROTOCOL_SUMMARY, PROTOCOL_CHECKED_SUMMARY, PROTOCOL_CANONICAL };
/* Of a protocol file, malloc'd. A summary has names, titles and parameters. NULL: see the problems. */
char *protocol_file_text(const char *text, size_t n, enum protocol_text what, struct diags *d);

/* --- a lesson: a file with a case `until mended` ------------------------------------------------- */

int32_t scenario_to_mend(const struct scenario *s); /* that case, or -1 */
/* The case that students fix, also once it is fixed. -1: the file is no lesson. */
int32_t lesson_case(const struct scenario *s);
/* The number of the one line to change: the line that the case alone keeps, but for what is asked and expected; where
 * there is none, the line of the case. 0: nothing is to be mended. */
uint32_t scenario_change(const struct scenario *s);

/* Whether a line, by its number, tells of the world: no case, no question, no expectation, no `may`, no header.
 * A student sees these lines before the rest. Comments and empty lines do. */
bool scenario_line_tells(const struct scenario *s, uint32_t number);

/* Compares a lesson with what somebody made of it. Spaces and comments do not count, nor does the line to change; but
 * that has to stay where it is, and the case what it is called. */
struct lesson_difference {
    bool changed; /* the line to change is another */
    uint32_t given,
        handed_in; /* numbers of the first other lines that differ; 0: a file has no such line. Both 0: none */
};
struct lesson_difference lesson_compare(const struct scenario *given, const struct scenario *handed_in);

/* --- compiling --------------------------------------------------------------------------------- */

/* The plan of case i, without these gates too (bits GATE_x; `--without`). put_back: gates that the case removes but
 * that this compilation keeps (for `decided-by`). Problems that only a case shows (a quorum of no voters after --set,
 * a capacity ...) go to diags. */
const struct compiled *scenario_compile(const struct scenario *s, uint32_t i, uint32_t without, uint32_t put_back,
                                        struct diags *diags);
/* The same for a search, which chooses its own faults and timing: without the seed and the random lines. */
const struct compiled *scenario_compile_unseeded(const struct scenario *s, uint32_t i, uint32_t without,
                                                 uint32_t put_back, struct diags *diags);
/* The same with the lines of both sides of some gates, for a caller that leaves out one side while it plays. */
const struct compiled *scenario_compile_both_ways(const struct scenario *s, uint32_t i, uint32_t without,
                                                  uint32_t put_back, uint32_t both_ways, struct diags *diags);
/* The safeguards that a case in language 1 has without naming them, and that language 2 would not give it. */
uint32_t unnamed_gates(const struct compiled *c);
void scenario_switch_off(struct scenario *s, uint32_t i, uint32_t gates); /* in case i, for each later compilation */
static inline uint32_t n_allowing(const struct compiled *c) { return c->n_mays + c->n_also; }
/* The kind of fault that a `may` line allows, or that an `at most` line counts. Both timeouts have one word. */
static inline uint8_t may_kind(uint8_t kind)
{
    return kind == FAULT_SKEW ? FAULT_WALL_JUMP : kind == FAULT_TIMEOUT_AFTER ? FAULT_TIMEOUT_BEFORE : kind;
}
/* `may not restart` is a `may not crash` for the crashes that have a length. */
static inline bool forbids_restart(const struct fault_plan *no) { return no->sized == SIZE_LENGTH; }
bool fault_names_machine(const struct sim_plan *plan, const struct fault_plan *f, uint16_t machine);
ns skew_bound(const struct compiled *c, uint16_t machine); /* by `may skew`; 0: its clock has none */
static inline bool restricts_faults(const struct compiled *c) { return c->n_mays + c->n_nots > 0; }
void compiled_free(const struct compiled *c);

/* Another fault in a line of the file that holds one, for the cases of that line: --fault LINE=FAULT. */
struct revision {
    uint32_t line;
    const char *fault; /* with its time or event, `at 5s: pause w1 for 2s`; or REVISION_NONE */
};
#define REVISION_NONE "none"

/* The same scenario with these faults instead, to be freed; s and the revisions outlive it, and what is compiled from
 * it. What does not read as a fault goes to diags, and NULL; what is wrong with the words of one is found when a case
 * is compiled, or by scenario_check(). */
struct scenario *scenario_revised(const struct scenario *s, const struct revision *revisions, uint32_t n,
                                  struct diags *diags);
/* Whether every case compiles as it stands. */
bool scenario_check(const struct scenario *s, struct diags *diags);

/* The canonical form. Returns a malloc'd text (NUL-terminated, *length without it), NULL: no memory. */
char *scenario_print(const struct scenario *s, size_t *length);
/* A hash of the file and its protocols, without comments, layout, title, questions and descriptions. 0: no memory. */
uint64_t scenario_meaning(const struct scenario *s);

/* The comment by which a finding without other notes is known as one. Saved files have it, so never reword it. */
#define FOUND_NOTE "a search wrote this file, and `-o` may replace it"
/* Who has written a scenario or a protocol. It is unknown if memory runs out. */
enum authorship { NO_SCENARIO, WRITTEN_BY_SEARCH, WRITTEN_BY_USER, AUTHOR_UNKNOWN };
enum authorship text_authorship(const char *text, size_t length);

/* --- from language 1 to 2 ------------------------------------------------------------------------ */

#define END_RULE "at-end" /* in language 2, the rule of the `at end:` lines that name no case */

/* So many bytes of a line, from this column on, become the text. */
struct text_edit {
    uint32_t line, column, length;
    const char *text; /* UTF-8 */
};
#define END_OF_LINE UINT32_MAX /* as the column of an insertion */
struct text_edits {
    struct text_edit *row; /* in the order of the file */
    uint32_t n;
    void *arena;
};
/* What makes a file of language 1 say the same in language 2. False: no memory. Free the edits in either case. */
bool scenario_upgrade(const struct scenario *s, struct text_edits *out);
bool protocol_file_upgrade(const char *text, size_t n, struct text_edits *out); /* no edits: it is of language 2 */
void text_edits_free(struct text_edits *e);
/* What the file may have been before its upgrade; malloc'd. Guesses count from 0. NULL: there are no more. */
char *scenario_downgrade(const struct scenario *s, uint32_t guess, size_t *length);

/* --- a finding as a file ----------------------------------------------------------------------- */

struct finding {
    uint32_t without;         /* bits GATE_x removed beyond what the case removes */
    uint32_t put_back;        /* bits of gates that the case removes but the finding keeps */
    const char *claim;        /* what the case line says: "violates no-stale-write by w1", "holds" */
    const char *const *lines; /* whole fault lines to add, in order: "before w1 writes ledger: pause w1 for 12s" */
    uint32_t n_lines;
    const char *const *notes; /* comment lines without '#', put below the header's title block */
    uint32_t n_notes;
    const uint32_t *dropped; /* numbers of lines of the file that are left out, with what is indented below them */
    uint32_t n_dropped;
    ns until;         /* another horizon; 0: the file's own */
    bool exactly;     /* the run lasts that long, even if nothing keeps it going */
    uint32_t records; /* other limits of records and of events; 0: the file's own */
};

/* A file of that one case, in canonical form and malloc'd (NUL-terminated, *length without it): what the case keeps,
 * and what was found. Of what the file expects only `always:` stays, of questions none; names that nothing is left to
 * use are left out, params have the values of the settings. Its run is that of the case with the same gates and faults,
 * of which no dated expectation is waited for. Guards by gates stay, so that `gates` and `--without` find in it what
 * they find in the file, unless it cannot be read with them: then they are resolved. Notes that a search wrote into the
 * file are left out, for they are of another finding; a person's comments stay. NULL: no memory; or no file says
 * it, for a line to be added does not read, or a step names what a turned gate took away. */
char *scenario_print_found(const struct scenario *s, uint32_t case_index, const struct finding *f, size_t *length);
/* The same as a scenario, to be run or edited again. The caller frees it. */
struct scenario *scenario_edited(const struct scenario *s, uint32_t case_index, const struct finding *f);

/* The last line above this one that begins a program or lists jobs: a part that a finding may not need. 0: none. */
uint32_t scenario_part_before(const struct scenario *s, uint32_t number);

/* --- single lines ------------------------------------------------------------------------------- */

/* What a fault does, as a line of the language says it: `pause w1 for 12s`, `cut w1 -> ledger for 5s holding`. Returns
 * the length, which may exceed size (as snprintf does); 0: no line says that (one of two processes of a name, a side of
 * a partition without anybody). ids, thread and what else the kind uses say what is struck; of `text` only a
 * partition's or cut's counts, for the trace has it: whoever changes whom one of these strikes sets text to NONE16. */
size_t fault_text(const struct sim_plan *plan, const struct fault_plan *f, char *out, size_t size);
extern const char *const losing_text[LOSINGS]; /* by enum losing: how the line of a crash ends */
/* `before w1 writes ledger #2`; `#1` is left out. Names as the printed trace has them. */
size_t trigger_text(const struct sim_plan *plan, const struct trigger_plan *t, char *out, size_t size);

#define LINK_ENDS_MAX 8 /* a name can stand for several processes: a program and a service */

/* A fault with its moment, as all lists of faults hold it. */
struct listed_fault {
    struct fault_plan fault;
    struct trigger_plan trigger;          /* if the fault has no date */
    ns at;                                /* when it struck, if that is known */
    uint16_t n_ends, ends[LINK_ENDS_MAX]; /* if there are any, they replace the ids of the plan */
};

struct listed_fault fault_listed(const struct sim_plan *plan, uint32_t fault);
/* Its whole line. 0: the language cannot say it, or it does not fit. */
size_t fault_line_text(const struct sim_plan *plan, const struct listed_fault *f, char *out, size_t size);
/* Fills the gaps of a form as in fault_table. {a} and {b} are the ends of a link, and with {c} the sides of a split. */
size_t fault_form_text(const struct sim_plan *plan, const struct listed_fault *f, const char *form, char *out,
                       size_t size);
/* The name by which a fault strikes this process and no other of its replica. */
size_t process_alone_text(const struct sim_plan *plan, uint16_t process, char *out, size_t size);
size_t date_text(ns at, char *out, size_t size); /* `at 2.5s` */

/* The nearest of n words by edit distance (at most 2, or a third of the length), NULL if none is near. */
const char *nearest_word(const char *word, size_t length, const char *const *words, uint32_t n);

/* --- the table of words, for `fencepost list` and the reference ------------------------------- */

enum word_group {
    WORDS_LOCKS,
    WORDS_STORES,
    WORDS_QUEUES,
    WORDS_TABLES,
    WORDS_REPLICAS,
    WORDS_STEPS,
    WORDS_FAULTS,
    WORDS_GATES,
    WORDS_INVARIANTS,
    WORDS_ERRORS,
    WORDS_VERBS,
    WORDS_DEFAULTS,
    WORDS_LIMITS,
    WORDS_DECLARATIONS,
    WORDS_EXPECTATIONS,
    WORDS_MAY,
    WORD_GROUPS
};
struct word {
    const char *name;
    uint32_t group;     /* enum word_group */
    uint32_t built;     /* 0: known, refused as "not in this version yet" */
    const char *syntax; /* "pause NAME... [for DURATION]" */
    const char *sentence;
    const char *example; /* a line that a test parses in a small scenario */
};
const struct word *words_all(uint32_t *n);
const char *word_group_name(enum word_group g); /* "locks", "faults" ... */
/* What prose calls the group: "safeguards" for gates, "rules" for invariants. `list` takes both names. */
const char *word_group_title(enum word_group g);
/* "failure", "protocol" or "warning": what a built-in rule is in the newest language. */
const char *rule_kind_title(uint32_t rule);
/* Every word has an example, for the tests and the fuzzer. People see it only if it adds to the syntax. */
bool word_shows_example(const struct word *w);

#endif
