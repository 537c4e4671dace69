/* SPDX-License-Identifier: MIT
 *
 * front.h - what the commands share: options as they were read, output and complaints, a scenario in
 * memory, and the exit status.
 *
 * Results go to standard output, complaints to standard error. A report is built whole before any of it
 * is written. A function that returns a status has complained itself.
 */
#ifndef FENCEPOST_REPORTS_FRONT_H
#define FENCEPOST_REPORTS_FRONT_H

#include "reports/export/format.h"
#include "reports/text/wrap.h"
#include "reports/verdict/outcome.h"
#include "scenarios/src/files/files.h"
#include "scenarios/src/history/situations.h"
#include "scenarios/src/runner/judgement.h"
#include "scenarios/src/runner/replay.h"

static inline int front_worse(int a, int b) { return a > b ? a : b; }
int front_status_of(const struct run *r);

struct options;

/* What the searches are told. */
struct looking {
    uint64_t schedules;            /* fuzz: at most, for each case */
    bool has_schedules, has_seeds; /* the command line has said so */
    ns time;                       /* fuzz, exhaust: at most; 0: no limit */
    uint64_t seed;
    uint32_t jobs;
    uint32_t shard, shards; /* shard from 1; 0: none */
    bool merge, keep_going, enumerate;
    bool as_is, from_input, to_input;    /* shrink */
    uint32_t seeds;                      /* gates: that the median is of. fuzz: of a file with random lines */
    const char *state;                   /* folder, NULL: none */
    unsigned arms;                       /* bits of enum arm */
    uint64_t find;                       /* bits INV_x; 0: what makes the verdict */
    const char *find_own[OWN_RULES_MAX]; /* names that only a file can know; name i is bit INVARIANTS + i of `find` */
    bool harm;                           /* as `--find harm`, also if the file has a rule of that name */
    rule_set signs;                      /* bits INV_x of signs that count besides */
    bool phases;                         /* fuzz: see struct goal */
    bool faults_given;                   /* shrink: see struct goal */
    bool merges_states;                  /* exhaust: see struct goal */
    const bool *unsearched;              /* by case: it is not searched if this one has a finding. NULL: all are */
    const bool *skipped;                 /* by case: it predicts harm, and so is not searched. NULL: none */
    bool reaches;                        /* looks for situations: */
    struct situation_set reach;
    uint32_t rediscover; /* 0: no; 1 + enum strip_may */
    uint32_t faults;     /* exhaust, gates: the bound */
    uint64_t memory;     /* exhaust: bytes for the states */
    uint64_t steps;      /* exhaust, shrink: events, 0: no limit */
    /* The first option given, but --merge and --output, which alone need no search; NULL: none is */
    const char *searches_by;
};

/* Another page for a list of pages: `--see LINK=WORDS`. */
struct see_also {
    const char *link, *words;
};
#define LCOV_DESIGNS "lcov-designs/index.html" /* this link stands beside the totals, and not only with the others */
#define SEE_ALSO_MAX 16
#define WORDS_PAGES_MAX 16 /* of --words */

#define SETTINGS_MAX 64
#define REVISIONS_MAX 256 /* of --fault */
#define ONLY_MAX 64
#define CASES_MAX 2 /* of --case: diff takes two */

/* A value of --format for a command of this name; complains of an unknown one, with the nearest word. */
int front_take_format(struct options *o, const char *command, unsigned of, const char *value);

struct tables;

struct options {
    bool has_seed;
    uint64_t seed; /* of the run. That of a search is in `look` */
    const char *program;
    const struct tables *tables; /* the front door's: what there is to be written down */
    bool quiet, verbose, warnings, dry, points, notes, commands, help;
    bool grade; /* run: what was handed in for the lessons */
    enum format format;
    bool format_given;
    bool without_all;
    uint32_t without, put_back; /* of --without and --with, a bit each. For a file, ask front_without() */
    struct own_gates own_gates; /* the names among them that are not built in */
    uint32_t n_settings, n_revisions, n_cases, n_operands;
    struct setting setting[SETTINGS_MAX];
    struct revision revision[REVISIONS_MAX];
    const char *only[ONLY_MAX]; /* of --only */
    uint32_t n_only;
    bool no_fix;
    const char *vary, *values, *fix; /* check: of --vary NAME=VALUES, and of --fix; NULL: not given */
    enum strictness strict;
    bool must_be_safe; /* --strict=safe */
    uint32_t work;     /* check: in percent of the usual */
    const char *case_name[CASES_MAX];
    const char **operand;
    const char *output;   /* of --output: the folder of a report, the file of a finding; NULL: not given */
    const char *workload; /* bench: of bench_workload[]; NULL: none, measure */
    uint32_t rounds;      /* of the workload */
    /* Links to the folder with the pages of a report (coverage, growth), a tracefile, links to other pages; NULL, 0:
     * none */
    const char *pages, *code;
    const char *designs;                /* coverage: the files for its table; NULL: the operands */
    bool counts;                        /* coverage: no table */
    struct see_also link[SEE_ALSO_MAX]; /* report, too */
    uint32_t n_links;
    const char *words[WORDS_PAGES_MAX]; /* report: files that become pages */
    uint32_t n_words;
    bool students;               /* report: the edition without answers */
    bool real;                   /* files with `runs` that the command line names may start their programs */
    const char *user;            /* that those run as */
    uint32_t repeat;             /* run --real */
    const char *only_for_models; /* the first option that such a file has no use for */
    const char *only_for_real;   /* one that a model has no use for */
    struct looking look;
};

/* The commands. They return an exit status. */
int command_new(const struct options *o);
int command_check(const struct options *o);
int command_upgrade(const struct options *o);
int command_run(const struct options *o);
int command_grade(const struct options *o); /* run --grade */
int command_trace(const struct options *o);
int command_diff(const struct options *o);
int command_list(const struct options *o);
int command_report(const struct options *o);
int command_fuzz(const struct options *o);
int command_exhaust(const struct options *o);
int command_shrink(const struct options *o);
int command_gates(const struct options *o);
int command_explain(const struct options *o);
int command_bench(const struct options *o);
int command_completion(const struct options *o);
int command_editors(const struct options *o);
int command_manual(const struct options *o);
int command_coverage(const struct options *o);
int command_growth(const struct options *o);
int command_situations(const struct options *o);

/* --- output and complaints ------------------------------------------------------------------ */

/* "fencepost: ..." on standard error. */
void front_complain(const char *format, ...) __attribute__((format(printf, 1, 2)));
int front_no_memory(void);               /* complains, and returns the status */
struct text front_report(int fd);        /* an empty buffer, coloured if fd is a terminal that wants it */
int front_put(struct text *t);           /* writes a report out and empties it */
int front_put_complaint(struct text *t); /* the same to standard error */
/* For people: wraps it to front_columns(), and writes it to 1 or 2. */
int front_put_answer(struct text *t, int fd);
size_t front_columns(int fd); /* COLUMNS, or else the width of the terminal; 0: it is a pipe */
/* Never over another file, and whole or not at all. */
int front_write_new(const char *path, const char *text, size_t n);
/* Writes a file into a folder, whole or not at all. It replaces only what Fencepost wrote: see own_files.h. */
int front_write(const char *folder, const char *name, struct text *t);

/* --- a scenario in memory ----------------------------------------------------------------------- */

struct loaded {
    struct outcome_file file;
    char *bytes;
    char *saved; /* the file in its own encoding, as it was read */
    size_t n_saved;
    struct scenario *scenario; /* with the faults of --fault */
    struct scenario *written;  /* what it was made from; NULL: it is what was read */
    struct scenario *original; /* before --only; NULL: there is no --only */
    struct text *why;          /* borrowed: gets what is complained of too; NULL: it is not kept */
};

/* Reads and checks a file. On success l is to be unloaded. */
int front_load(struct loaded *l, const char *path, const struct options *o);
/* The same, but for front_check_gates(). What is complained of, now and later, also stands in *why. */
int front_load_kept(struct loaded *l, const char *path, const struct options *o, struct text *why);
/* Its two halves. */
int front_read(struct loaded *l, const char *path, struct text *why);
int front_parse(struct loaded *l, const char *path, const struct options *o);
/* Makes l the file with the edits of scenario_upgrade(). It is to be unloaded whatever the status. */
int front_upgrade(struct loaded *l, const struct text_edits *edits);
void front_unload(struct loaded *l);
/* The plan of a case, without these gates and with those put back. NULL: *status says why. */
const struct compiled *front_compile(const struct loaded *l, uint32_t i, uint32_t without, uint32_t put_back,
                                     int *status);
/* Replays a case of the file, given by CASE_AT(); complains itself. NULL: *status says why. */
struct run *front_replay(const struct loaded *l, struct replay x, int *status);
/* If the run stopped at an error of the scenario, this reports it as `run` does. Else it returns STATUS_GOOD. */
int front_complain_error(const struct loaded *l, const struct run *r);
/* Whether the command line changes what a case runs: then its expectations are not judged. */
static inline bool front_changes(const struct options *o)
{
    return o->without != 0 || o->put_back != 0 || o->n_revisions > 0 || o->n_only > 0;
}

/* front_gates.c. Adds a gate to *gates, which is o->without or o->put_back. */
int front_take_gate(struct options *o, uint32_t *gates, const char *name);
/* Complains if the command line names a gate that the file does not have. */
int front_check_gates(const struct options *o, const struct loaded *l);
/* The gates of --without and of --with, as this scenario numbers them. */
uint32_t front_without(const struct options *o, const struct scenario *s);
uint32_t front_put_back(const struct options *o, const struct scenario *s);
/* Makes o the command line that also switches these gates of s off and on. */
void front_turn_gates(struct options *o, const struct scenario *s, uint32_t without, uint32_t put_back);

/* The options of a run as words for a shell, each with a blank behind it: --set, --without, --with, --only, --fault. */
void front_add_options(struct text *t, const struct options *o);
/* A whole command, for a shell: PROGRAM VERB OPTIONS --case NAME PATH. case_name NULL: without it. */
void front_add_command(struct text *t, const char *program, const char *verb, const struct options *o,
                       const char *case_name, const char *path);
int front_complain_diags(const struct loaded *l, const char *path, const struct diags *diags);
void front_note_real_file(const char *path); /* for files_skips_real */
int front_complain_file(const char *path, enum file_problem problem, int error);
/* No such case; name NULL: which one is meant? */
int front_unknown_case(const struct scenario *s, const char *path, const char *name);

/* "FILE:CASE", where no file has that whole name: cuts the path, returns the case. NULL: no case. */
const char *front_split_case(char *path);

#endif
