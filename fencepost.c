/* SPDX-License-Identifier: MIT
 *
 * fencepost.c - the front door: the table of commands, the table of options, and how a command line is read.
 *
 * What a command does is in reports/: run_command.c, grade_command.c (run --grade), case_command.c, explain_command.c,
 * fuzz_command.c, exhaust_command.c, shrink_command.c, gates_command.c, growth_command.c, situations_command.c,
 * report_command.c, coverage_command.c, editors_command.c, list.c, bench.c, completion.c, manual.c. The exit status is
 * described in reports/options/front.h. The manual and the completions are written from the tables here, as --help is.
 */
#include "reports/bench/bench.h"
#include "reports/cli/usage.h"
#include "reports/options/front.h"
#include "reports/options/json_errors.h"
#include "reports/options/long_work.h"
#include "reports/options/own_files.h"
#include "reports/real/real_commands.h"
#include "reports/search/looking.h"
#include "reports/text/template.h"
#include "scenarios/src/embedded.h"
#include "scenarios/src/runner/meter.h"

#include <inttypes.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define VERSION "0.4"
#define VERSION_DAY "January 8, 2027"

/* The playground never runs these commands, and its page has a limit on its size. */
#ifdef __wasi__
static int refuse_command(const struct options *o)
{
    (void)o;
    front_complain("the playground does not have this command");
    return STATUS_WRONG;
}
#define NATIVE(command) refuse_command
#define command_real(o, name) refuse_command(o)
#else
#define NATIVE(command) command
#endif

static void report_bug(const char *expression, const char *file, int line)
{
    struct sim *s = run_under_way();
    (void)fflush(stdout);
    (void)fprintf(stderr, "fencepost: bug: %s (%s:%d)\n", expression, file, line);
    if (s != NULL)
        (void)fprintf(stderr, "fencepost: at %" PRId64 " ns of simulated time, event %" PRIu64 "\n", sim_now(s),
                      sim_steps(s));
    abort();
}

/* --- the table of commands --------------------------------------------------------------------------------- */

enum {
    ON_RUN = FORMAT_OF_RUN,
    ON_TRACE = FORMAT_OF_TRACE,
    ON_DIFF = 4,
    ON_LIST = 8,
    ON_REPORT = 16,
    ON_FUZZ = 32,
    ON_EXHAUST = 64,
    ON_SHRINK = 128,
    ON_GATES = 256,
    ON_BENCH = 512,
    ON_COMPLETION = 1024,
    ON_MANUAL = 2048,
    ON_COVERAGE = 4096,
    ON_SITUATIONS = 8192,
    ON_GROWTH = 16384,
    ON_EXPLAIN = 32768,
    ON_NEW = 65536,
    ON_EDITORS = 131072,
    ON_UPGRADE = 262144,
    ON_CHECK = FORMAT_OF_CHECK,
    ON_LOOKING = ON_FUZZ | ON_EXHAUST | ON_SHRINK | ON_GATES,
    ON_TELLING = ON_TRACE | ON_EXPLAIN,
    ON_REAL = ON_RUN | ON_TELLING | ON_REPORT | ON_CHECK | ON_FUZZ,
    ON_COUNTING = ON_COVERAGE | ON_SITUATIONS | ON_GROWTH,
    ON_ALL = ON_RUN | ON_TRACE | ON_DIFF | ON_LIST | ON_REPORT | ON_BENCH | ON_COMPLETION | ON_MANUAL | ON_LOOKING |
             ON_COVERAGE | ON_SITUATIONS | ON_GROWTH | ON_EXPLAIN | ON_NEW | ON_EDITORS | ON_UPGRADE | ON_CHECK
};

/* The common commands come first: --help ends before trace, where `help all` goes on. */
static const struct command commands[] = {
    {"new", "KIND", "print a starter scenario to adapt", "fencepost new redis-lock -o mine.fence",
     "fencepost new real -o mine.fence -- python3 worker.py",
     "KIND is fencing, redis-lock, sql-lock, sql-jobs, etcd, kubernetes, queue, consumer-group, balance, transfer, "
     "semaphore, outbox, saga, idempotency-key, deployment, active-passive, heartbeat, clock-skew, election, paxos, "
     "raft or failover. "
     "Edit the file to match your system, then run it. `new real -- COMMAND` writes a file that runs your own program. "
     "`new c-election` writes a node in C, its scenario and a Makefile, into this folder or that of -o. "
     "`new c-lock-service` writes a course project there: a lock server and a store, to be fixed in five stages.",
     NATIVE(command_new), ON_NEW, 0},
    {"check", "FILE...", "try each single fault, and find the fix", "fencepost check mine.fence",
     "fencepost check mine.fence --vary ttl=10s,30s,1m",
     "For each case and each kind of fault, it tries one fault at every moment and of every length. It also measures "
     "how long a takeover lasts, and looks for the smallest edit that removes the harm. Several files or a folder get "
     "one overview, with a row for each file or each student.",
     NATIVE(command_check), ON_CHECK, 1},
    {"explain", "FILE", "explain why a case fails or holds",
     "fencepost explain scenarios/seeds/f1-paused-leader.fence:checked", NULL,
     "It tells what happened, which faults were needed, and the fix that `check` finds. FILE:CASE names a case.",
     command_explain, ON_EXPLAIN, 1},
    {"run", "FILE...", "replay each case, and check its prediction", "fencepost run mine.fence",
     "prove --exec 'fencepost run --format tap' scenarios/seeds/*.fence",
     "A `case` line predicts `holds` (no rule breaks) or `violates` (a rule breaks). The case is as expected if the "
     "run agrees. A folder means all .fence files below it. `replay` is another name for this command.",
     NATIVE(command_run), ON_RUN, 1},
    {"fuzz", "FILE", "try random combinations of several faults",
     "fencepost fuzz scenarios/seeds/f1-paused-leader.fence", "fencepost fuzz leader.fence --find harm > broken.fence",
     "It tries many schedules (sequences of faults) on each case that should hold. If one breaks a rule, it prints "
     "the smallest scenario it can find that still does. Finding nothing does not prove that the case is safe.",
     command_fuzz, ON_FUZZ, 1},
    {"coverage", "FILE...", "show what your tests never tried", "fencepost coverage -o coverage mine.fence",
     "fencepost coverage -o coverage scenarios/lessons",
     "For one file, it shows the ways in which each line can end, which of them the file's own faults and `test` lines "
     "reach, and which do harm. With -o it writes that as a page, and as lcov tracefiles. Several files get "
     "a row each.",
     NATIVE(command_coverage), ON_COVERAGE, 1},
    {"report", "-o DIR FILE...", "write web pages with a timeline of each case",
     "fencepost report -o pages scenarios/seeds", NULL,
     "It writes a page and an SVG picture per scenario. "
     "Open DIR/index.html to see them. A folder means all .fence files below it.",
     NATIVE(command_report), ON_REPORT, 1},
    {"list", "[WORD...]", "look up safeguards, rules, steps or any word", "fencepost list store-token", NULL,
     "WORD is a word of the language, a topic, or `all`. Without a word, it shows the topics.", NATIVE(command_list),
     ON_LIST, 0},
    {"trace", "FILE", "print the events of one case", "fencepost trace paused.fence --case fenced",
     "fencepost trace paused.fence:fenced --format perfetto > fenced.json", "FILE:CASE names a case.",
     NATIVE(command_trace), ON_TRACE, 1},
    {"diff", "A B", "show where two runs first differ, and why",
     "fencepost diff paused.fence --case checked --case fenced", NULL,
     "A and B are files, or FILE:CASE. To compare two cases of one file, give the file once and name both cases.",
     NATIVE(command_diff), ON_DIFF, 1},
    {"exhaust", "FILE", "try every combination of a few faults", "fencepost exhaust leader.fence --faults 2", NULL,
     "A schedule is a sequence of faults. The result says whether the search was complete, and within which bounds.",
     NATIVE(command_exhaust), ON_EXHAUST, 1},
    {"shrink", "FILE [INPUT]", "reduce a failure to the smallest scenario",
     "fencepost shrink broken.fence > smallest.fence", "fencepost shrink leader.fence crash-0a1b2c > broken.fence",
     "It shrinks the failing case of FILE. With INPUT, it shrinks a failure from a libFuzzer input or a `fuzz --shard` "
     "result.",
     NATIVE(command_shrink), ON_SHRINK, 1},
    {"gates", "FILE...", "turn off each safeguard and see what breaks",
     "fencepost gates scenarios/seeds/f1-paused-leader.fence", NULL,
     "It shows how soon a search finds each failure, and whether another safeguard prevents it too. Some failures "
     "happen even with all safeguards of the case on. They are listed above each table, and the table leaves them out. "
     "With "
     "--json it takes longer, because every seed runs to its end.",
     NATIVE(command_gates), ON_GATES, 1},
    {"situations", "FILE...", "show in which situations the faults hit", "fencepost situations scenarios",
     "fencepost situations -o pages scenarios",
     "A situation is a kind of fault and what was going on when it hit, such as crash:renewing. The output also lists "
     "those that no scenario reaches.",
     NATIVE(command_situations), ON_SITUATIONS, 1},
    {"growth", "FILE...", "compare the search strategies", "fencepost growth scenarios/seeds/f1-paused-leader.fence",
     "fencepost growth -o pages scenarios/seeds/f1-paused-leader.fence",
     "It counts the kinds of state that each strategy reaches, and shows when it stops finding new ones.",
     NATIVE(command_growth), ON_GROWTH, 1},
    {"bench", "", "measure the speed of the simulator", "fencepost bench", NULL,
     "Each figure is a ratio to a baseline that is measured in the same run.", NATIVE(command_bench), ON_BENCH, 0},
    {"completion", "SHELL", "print a tab-completion script", "source <(fencepost completion bash)",
     "fencepost completion fish > ~/.config/fish/completions/fencepost.fish", "SHELL is bash, zsh or fish.",
     NATIVE(command_completion), ON_COMPLETION, 1},
    {"upgrade", "FILE...", "rewrite files of language 1 in language 2", "fencepost upgrade mine.fence", NULL,
     "Each case keeps its safeguards and its run, and the file keeps its comments and layout. A file whose result "
     "would change is left as it is, and a message says why.",
     NATIVE(command_upgrade), ON_UPGRADE, 1},
    {"editors", "-o DIR", "write support for Vim and VS Code", "fencepost editors -o editors", NULL,
     "DIR/vim is a package for Vim and Neovim. It colours .fence files, and :make jumps to their errors. DIR/vscode is "
     "an extension that colours them in VS Code.",
     NATIVE(command_editors), ON_EDITORS, 0},
    {"manual", "[LIBRARY]", "print the man page", "fencepost manual | man -l -", "fencepost manual > fencepost.1",
     "LIBRARY is the folder where the scenarios are installed.", NATIVE(command_manual), ON_MANUAL, 0},
};
#define COMMANDS (sizeof commands / sizeof *commands)

/* --- what the options do ----------------------------------------------------------------------------------- */

static void *member_of(struct options *o, const struct option_use *use) { return (char *)o + use->option->offset; }

static int take_flag(struct options *o, const struct option_use *use)
{
    bool *flag = member_of(o, use);
    *flag = true;
    return STATUS_GOOD;
}

static int take_string(struct options *o, const struct option_use *use)
{
    const char **string = member_of(o, use);
    *string = use->value;
    return STATUS_GOOD;
}

static int take_number(struct options *o, const struct option_use *use)
{
    const struct option_word *w = use->option;
    uint32_t *number = member_of(o, use);
    uint64_t value;
    int status = looking_take_number(w->name, use->value, w->least, w->most, &value);
    if (status == STATUS_GOOD)
        *number = (uint32_t)value;
    return status;
}

/* The value is NAME=VALUE, and is cut in two. */
static int take_setting(struct options *o, const struct option_use *use)
{
    char *value = use->value;
    char *equals = strchr(value, '=');
    if (equals == NULL || equals == value) {
        front_complain("--set takes NAME=VALUE, not '%s'", value);
        return STATUS_WRONG;
    }
    if (o->n_settings == SETTINGS_MAX) {
        front_complain("--set can be given at most %d times", SETTINGS_MAX);
        return STATUS_WRONG;
    }
    *equals = '\0';
    o->setting[o->n_settings].name = value;
    o->setting[o->n_settings++].value = equals + 1;
    return STATUS_GOOD;
}

/* The value is LINK=WORDS, and is cut in two. */
static int take_see_also(struct options *o, const struct option_use *use)
{
    char *value = use->value;
    char *equals = strchr(value, '=');
    if (equals == NULL || equals == value || equals[1] == '\0') {
        front_complain("--see takes LINK=WORDS, not '%s'", value);
        return STATUS_WRONG;
    }
    if (o->n_links == SEE_ALSO_MAX) {
        front_complain("--see can be given at most %d times", SEE_ALSO_MAX);
        return STATUS_WRONG;
    }
    *equals = '\0';
    o->link[o->n_links++] = (struct see_also){value, equals + 1};
    return STATUS_GOOD;
}

/* The value is LINE=FAULT. */
static int take_fault(struct options *o, const struct option_use *use)
{
    char *value = use->value;
    char *equals = strchr(value, '=');
    uint64_t line;
    if (equals == NULL) {
        front_complain("--fault takes LINE=FAULT, as in --fault '25=at 5s: pause w1 for 2s', or LINE=none, not '%s'",
                       value);
        return STATUS_WRONG;
    }
    if (o->n_revisions == REVISIONS_MAX) {
        front_complain("--fault can be given at most %d times", REVISIONS_MAX);
        return STATUS_WRONG;
    }
    *equals = '\0';
    int status = looking_take_number("--fault", value, 1, UINT32_MAX - 1, &line);
    if (status != STATUS_GOOD)
        return status;
    for (uint32_t i = 0; i < o->n_revisions; i++)
        if (o->revision[i].line == line) {
            front_complain("--fault %s is given twice; remove one", value);
            return STATUS_WRONG;
        }
    o->revision[o->n_revisions++] = (struct revision){(uint32_t)line, equals + 1};
    return STATUS_GOOD;
}

static int take_only_fault(struct options *o, const char *fault)
{
    static const char *const firsts[] = {"at ", "before ", "after ", "until ", "limit ", "start "};
    bool good = strcmp(fault, REVISION_NONE) == 0;
    for (size_t i = 0; i < sizeof firsts / sizeof *firsts; i++)
        good |= strncmp(fault, firsts[i], strlen(firsts[i])) == 0 && strpbrk(fault, "\r\n") == NULL;
    if (!good) {
        front_complain("--only takes faults with their time or event, joined by ';', as in --only 'at 5s: pause w1 for "
                       "2s; at 6s: crash w2', or none; but it has '%.200s'",
                       fault);
        return STATUS_WRONG;
    }
    if (o->n_only == ONLY_MAX) {
        front_complain("--only takes at most %d faults in all", ONLY_MAX);
        return STATUS_WRONG;
    }
    o->only[o->n_only++] = fault;
    return STATUS_GOOD;
}

/* The first ';' that is in no text and in no comment. NULL: there is none. */
static char *find_separator(char *line)
{
    bool in_text = false;
    for (char *p = line; *p != '\0'; p++) {
        if (in_text && p[0] == '\\' && p[1] != '\0')
            p++;
        else if (*p == '"')
            in_text = !in_text;
        else if (!in_text && p[0] == '#' && (p[1] < '0' || p[1] > '9'))
            return NULL;
        else if (!in_text && *p == ';')
            return p;
    }
    return NULL;
}

/* The value is cut at each ';'. */
static int take_only(struct options *o, const struct option_use *use)
{
    char *value = use->value;
    int status = STATUS_GOOD;
    do {
        char *fault = value + strspn(value, " "), *separator = find_separator(fault);
        if (separator == NULL)
            return take_only_fault(o, fault);
        value = separator + 1;
        while (separator > fault && separator[-1] == ' ')
            separator--;
        *separator = '\0';
        status = take_only_fault(o, fault);
    } while (status == STATUS_GOOD && value[strspn(value, " ")] != '\0');
    return status;
}

static int take_strict(struct options *o, const struct option_use *use)
{
    const char *value = use->value;
    if (value == NULL)
        o->strict = STRICT_ALL;
    o->must_be_safe |= value != NULL && strcmp(value, "safe") == 0;
    if (value == NULL || strcmp(value, "half-done") == 0 /* the default */ || strcmp(value, "safe") == 0)
        return STATUS_GOOD;
    front_complain("--strict stands alone, or as --strict=safe, but it has the value '%.200s'", value);
    return STATUS_WRONG;
}

/* The value is NAME=VALUES, and is cut in two. */
static int take_vary(struct options *o, const struct option_use *use)
{
    char *value = use->value;
    char *equals = strchr(value, '=');
    if (equals == NULL || equals == value || o->vary != NULL || strcspn(value, " \t\r\n#") < (size_t)(equals - value)) {
        front_complain("--vary takes one name and its values, as in --vary ttl=10s,30s,1m");
        return STATUS_WRONG;
    }
    *equals = '\0';
    o->vary = value;
    o->values = equals + 1;
    return STATUS_GOOD;
}

static int take_words(struct options *o, const struct option_use *use)
{
    if (o->n_words == WORDS_PAGES_MAX) {
        front_complain("--words can be given at most %d times", WORDS_PAGES_MAX);
        return STATUS_WRONG;
    }
    o->words[o->n_words++] = use->value;
    return STATUS_GOOD;
}

static const char *too_many_cases(const struct command *c)
{
    switch (c->bit) {
    case ON_RUN: return "run takes one --case; without it, it runs every case";
    case ON_REPORT: return "report takes one --case; without it, a page has every case";
    case ON_CHECK: return "check takes one --case; without it, it checks every case";
    case ON_COVERAGE: return "coverage takes one --case; without it, the report has every design";
    case ON_TRACE: return "trace takes one --case: it shows one run";
    case ON_EXPLAIN: return "explain takes one --case: it explains one run";
    case ON_DIFF: return "diff takes at most two --case: it compares two runs";
    default: return "a search takes one --case; without it, it searches every case that should hold";
    }
}

static int take_case(struct options *o, const struct option_use *use)
{
    uint32_t most = use->command->bit == ON_DIFF ? 2 : 1;
    if (o->n_cases == most) {
        front_complain("%s", too_many_cases(use->command));
        return STATUS_WRONG;
    }
    o->case_name[o->n_cases++] = use->value;
    return STATUS_GOOD;
}

/* The last format wins. The value is NULL for --json, which commands without --format have too. */
static int take_format(struct options *o, const struct option_use *use)
{
    const char *name = use->value;
    enum format earlier = o->format;
    if (name == NULL)
        o->format = FORMAT_JSON;
    else if (front_take_format(o, use->command->name, use->command->bit, name) != STATUS_GOOD)
        return STATUS_WRONG;
    if (o->format_given && o->format != earlier)
        front_complain("warning: %s%s overrides the earlier format, %s", name == NULL ? "--" : "--format ",
                       format_table[o->format].name, format_table[earlier].name);
    o->format_given = true;
    return STATUS_GOOD;
}

/* "4" or "10%". */
static int take_work(struct options *o, const struct option_use *use)
{
    const char *value = use->value;
    const char *end = value;
    uint32_t n = 0;
    for (; *end >= '0' && *end <= '9' && n <= 100000; end++)
        n = 10 * n + (uint32_t)(*end - '0');
    if (n >= 1 && n <= 100000 && (*end == '\0' || strcmp(end, "%") == 0)) {
        o->work = *end == '%' ? n : 100 * n;
        return STATUS_GOOD;
    }
    front_complain("--work takes a whole number from 1 to 100000, or a percentage such as 50%%, not '%s'", value);
    return STATUS_WRONG;
}

static int take_steps(struct options *o, const struct option_use *use)
{
    int status = looking_take_number("--steps", use->value, 1, UINT64_C(1) << 40, &o->look.steps);
    o->look.steps *= 1000000;
    return status;
}

static int take_schedules(struct options *o, const struct option_use *use)
{
    o->look.has_schedules = true;
    return looking_take_number("--schedules", use->value, 1, UINT64_C(1) << 50, &o->look.schedules);
}

static int take_without(struct options *o, const struct option_use *use)
{
    if (strcmp(use->value, "all") != 0)
        return front_take_gate(o, &o->without, use->value);
    o->without_all = true;
    return STATUS_GOOD;
}

static int take_with(struct options *o, const struct option_use *use)
{
    if (strcmp(use->value, "all") != 0)
        return front_take_gate(o, &o->put_back, use->value);
    front_complain("--with takes one safeguard at a time; only --without takes 'all'");
    return STATUS_WRONG;
}

static int take_output(struct options *o, const struct option_use *use)
{
    bool is_stdout = strcmp(use->value, "-") == 0 && (use->command->bit & (ON_LOOKING | ON_NEW));
    o->output = is_stdout ? NULL : use->value;
    return STATUS_GOOD;
}

static int take_run_seed(struct options *o, const struct option_use *use)
{
    o->has_seed = true;
    return looking_take_number("--seed", use->value, 0, INT64_MAX, &o->seed);
}

static int take_seed(struct options *o, const struct option_use *use)
{
    return looking_take_number("--seed", use->value, 0, INT64_MAX, &o->look.seed);
}

static int take_time(struct options *o, const struct option_use *use)
{
    return looking_take_time("--time", use->value, &o->look.time);
}

static int take_memory(struct options *o, const struct option_use *use)
{
    return looking_take_bytes("--memory", use->value, &o->look.memory);
}

static int take_strategy(struct options *o, const struct option_use *use)
{
    return looking_take_arm(use->value, &o->look.arms);
}

static int take_find(struct options *o, const struct option_use *use) { return looking_take_find(use->value, o); }

static int take_reach(struct options *o, const struct option_use *use)
{
    return looking_take_reach(use->value, &o->look);
}

static int take_rediscover(struct options *o, const struct option_use *use)
{
    return looking_take_rediscover(use->value, &o->look.rediscover);
}

static int take_shard(struct options *o, const struct option_use *use)
{
    return looking_take_shard(use->value, &o->look.shard, &o->look.shards);
}

static int take_workload(struct options *o, const struct option_use *use) { return bench_take_workload(o, use->value); }

/* --- the table of options ---------------------------------------------------------------------------------- */

/* A row ends with its action: a function in `.take`, or one of these three, which set a member of struct options.
 * A member of the wrong type does not compile. */
/* clang-format off */
#define OFFSET_OF(type, member) _Generic(((struct options *)NULL)->member, type: offsetof(struct options, member))
/* clang-format on */
#define FLAG(member) .take = take_flag, .offset = OFFSET_OF(bool, member)
#define STRING(member) .take = take_string, .offset = OFFSET_OF(const char *, member)
#define NUMBER(member, from, to) \
    .take = take_number, .offset = OFFSET_OF(uint32_t, member), .least = (from), .most = (to)

/* The help of a command lists its rows in this order. An option whose sentence or place differs between commands has
 * a row for each, and those rows share their action. */
#define CASE_ACTION .take = take_case
#define WITHOUT_ACTION .take = take_without
#define JSON_ACTION .take = take_format, .traits = REAL_TOO
#define OUTPUT_ACTION .take = take_output, .traits = REAL_TOO | MERGE_TOO
#define SCHEDULES_ACTION .take = take_schedules, .traits = REAL_TOO
#define TIME_ACTION .take = take_time, .traits = REAL_TOO
#define JOBS_ACTION NUMBER(look.jobs, 1, 64), .traits = REAL_TOO
#define FIND_ACTION .take = take_find, .traits = REAL_TOO
#define FAULTS_ACTION NUMBER(look.faults, 0, EXPLORE_FAULTS_MAX)

static const struct option_word options_table[] = {
    {"--vary", 0, "NAME=VALUES",
     "make a column for each value of a `param` or of a service's option, as in ttl=10s,30s", ON_CHECK,
     .take = take_vary},
    {"--fix", 0, "FILE", "write the scenario with the fix as a new case; the file must not exist yet", ON_CHECK,
     STRING(fix)},
    {"--no-fix", 0, NULL, "do not search for a fix, which often takes most of the time",
     ON_CHECK | ON_EXPLAIN | ON_COVERAGE, FLAG(no_fix)},
    {"--strict", 0, NULL,
     "fail for an overlap too; --strict=safe: pass only SAFE, which is a proof, whatever the case predicts", ON_CHECK,
     .take = take_strict, .traits = OPTIONAL_VALUE},
    {"--strict", 0, NULL, "changes nothing: harm and open questions never pass",
     ON_RUN | ON_FUZZ | ON_EXHAUST | ON_SHRINK, .take = take_strict, .traits = MERGE_TOO | REAL_TOO},
    {"--work", 0, "N",
     "multiply the search budget of each design by N; write 50% for half. The usual budget lasts up to a minute on two "
     "cores",
     ON_CHECK | ON_COVERAGE, .take = take_work},
    {"--time", 't', "DURATION", "end after this time, such as 90s; what is not known by then is undecided",
     ON_CHECK | ON_COVERAGE, TIME_ACTION},
    {"--case", 0, "NAME", "check only this case (default: all; with --vary, the first)", ON_CHECK, CASE_ACTION},
    {"--output", 'o', "FILE", "write it to this file, which must not exist yet", ON_NEW, OUTPUT_ACTION},
    {"--output", 'o', "DIR", "write the pages to this folder", ON_REPORT | ON_COVERAGE, OUTPUT_ACTION},
    {"--output", 'o', "DIR", "also write the table as a page, with its runs and a tracefile for lcov", ON_CHECK,
     OUTPUT_ACTION},
    {"--output", 'o', "DIR", "write situations.html to this folder", ON_SITUATIONS, OUTPUT_ACTION},
    {"--output", 'o', "DIR", "write search.html, with charts of the results, to this folder", ON_GROWTH, OUTPUT_ACTION},
    {"--output", 'o', "DIR", "write vim/ and vscode/ to this folder", ON_EDITORS, OUTPUT_ACTION},
    {"--output", 'o', "FILE", "write the failing scenario to this file; - is standard output",
     ON_FUZZ | ON_EXHAUST | ON_SHRINK, OUTPUT_ACTION},
    {"--schedules", 'n', "N", "try at most N schedules per case (default 100000; with --real, 200)", ON_FUZZ,
     SCHEDULES_ACTION},
    {"--schedules", 'n', "N", "try at most N schedules per search (default 2000)", ON_GATES, SCHEDULES_ACTION},
    {"--schedules", 'n', "N", "try N schedules per strategy (default 10000)", ON_GROWTH, SCHEDULES_ACTION},
    {"--seeds", 0, "N", "take the median of N searches, 1 to 51 (default 30)", ON_GATES, NUMBER(look.seeds, 1, 51)},
    {"--seeds", 0, "N", "play a file with random lines with N seeds (default 30)", ON_FUZZ,
     NUMBER(look.seeds, 0, 1000000)},
    {"--seed", 0, "N", "choose the random faults, and draw each range of the file",
     ON_RUN | ON_TELLING | ON_REPORT | ON_SHRINK, .take = take_run_seed},
    {"--time", 't', "DURATION",
     "limit the time per case, shrinking included, such as 90s; the result then depends on the machine",
     ON_FUZZ | ON_EXHAUST, TIME_ACTION},
    {"--seed", 0, "N", "set the random seed (default 1)", ON_FUZZ | ON_GATES | ON_GROWTH, .take = take_seed,
     .traits = REAL_TOO},
    {"--jobs", 'j', "N", "use N processes (default one per core); the result stays the same",
     ON_FUZZ | ON_GATES | ON_GROWTH | ON_CHECK | ON_COVERAGE, JOBS_ACTION},
    {"--jobs", 'j', "N", "has no effect: this command uses one process", ON_SHRINK | ON_EXHAUST, JOBS_ACTION},
    {"--strategy", 0, "STRATEGY",
     "use only `single`, `swarm`, `guided`, `branch` or `unseat` (default: all five); `uniform` and `pct` are "
     "baselines",
     ON_FUZZ, .take = take_strategy},
    {"--keep-going", 'k', NULL, "continue after a failure is found; findings go to the --state folder", ON_FUZZ,
     FLAG(look.keep_going)},
    {"--state", 0, "DIR", "save progress in this folder, so that a stopped search can resume", ON_FUZZ,
     STRING(look.state)},
    {"--shard", 0, "I/N", "run part I of a search split into N parts; join the results with --merge", ON_FUZZ,
     .take = take_shard, .traits = REAL_TOO},
    {"--merge", 0, NULL, "join the result files of --shard, in any order", ON_FUZZ, FLAG(look.merge),
     .traits = MERGE_TOO},
    {"--find", 0, "RULE",
     "look for this rule, and for harm (repeatable). `--find harm` passes what does no harm, as `check` does, and is "
     "the form "
     "for CI",
     ON_FUZZ | ON_EXHAUST | ON_SHRINK, FIND_ACTION},
    {"--find", 0, "RULE", "count this warning as a failure too (repeatable)", ON_GATES, FIND_ACTION},
    {"--reach", 0, "SITUATION",
     "search every case for a situation such as crash:renewing (repeatable); `never` names those that should be "
     "impossible",
     ON_FUZZ, .take = take_reach},
    {"--rediscover", 0, "HOW",
     "remove the file's faults and search for them again; if it has no `may` line, `kinds` tries the same kinds of "
     "fault and `all` tries every kind",
     ON_FUZZ | ON_SHRINK | ON_EXHAUST, .take = take_rediscover},
    {"--faults", 'k', "K", "allow up to K faults per schedule, 0 to 8 (default 2)", ON_EXHAUST, FAULTS_ACTION},
    {"--faults", 'k', "K", "allow up to K faults in exhaustive searches, 0 to 8 (default 1)", ON_GATES, FAULTS_ACTION},
    {"--memory", 0, "SIZE", "limit the memory for stored states, such as 512M or 2G (default 1G)", ON_LOOKING,
     .take = take_memory},
    {"--steps", 0, "N",
     "limit each exhaustive search, including those that shrink a finding, to N million events; with no limit, "
     "`exhaust` gives up after about 20s, or 100s with several faults",
     ON_LOOKING, .take = take_steps},
    {"--as-is", 0, NULL, "write the scenario without shrinking it", ON_SHRINK, FLAG(look.as_is)},
    {"--to-input", 0, NULL, "write an input for the libFuzzer target instead of a scenario", ON_SHRINK,
     FLAG(look.to_input)},
    {"--enumerate", 0, NULL, "run every schedule, even from states already seen (slower; for comparison)", ON_EXHAUST,
     FLAG(look.enumerate)},
    {"--case", 0, "NAME", "run only this case", ON_RUN | ON_REPORT, CASE_ACTION},
    {"--case", 0, "NAME", "search this case (default: every case that should hold)",
     ON_FUZZ | ON_EXHAUST | ON_GATES | ON_GROWTH, CASE_ACTION},
    {"--case", 0, "NAME", "shrink this case (default: the only one that predicts `violates`)", ON_SHRINK, CASE_ACTION},
    {"--case", 0, "NAME", "choose the case, if the file has several", ON_TRACE, CASE_ACTION},
    {"--case", 0, "NAME", "explain this case (default: the first that predicts `violates`, or the only one)",
     ON_EXPLAIN, CASE_ACTION},
    {"--case", 0, "NAME", "choose the case; if given twice, the first is for A and the second for B", ON_DIFF,
     CASE_ACTION},
    {"--set", 0, "NAME=VALUE", "change the value of a `param`",
     ON_RUN | ON_TRACE | ON_DIFF | ON_REPORT | ON_EXPLAIN | ON_LOOKING | ON_COUNTING | ON_CHECK, .take = take_setting},
    {"--without", 0, "SAFEGUARD", "turn off a safeguard, or `all` (repeatable)",
     ON_RUN | ON_TRACE | ON_EXPLAIN | ON_FUZZ | ON_EXHAUST | ON_SHRINK, WITHOUT_ACTION},
    {"--with", 0, "SAFEGUARD", "turn a safeguard on (repeatable)",
     ON_RUN | ON_TRACE | ON_EXPLAIN | ON_FUZZ | ON_EXHAUST | ON_SHRINK, .take = take_with},
    {"--only", 0, "FAULT",
     "play this fault line in place of the file's faults, or `none`; join several with `;` (repeatable)",
     ON_RUN | ON_TELLING | ON_REPORT, .take = take_only, .traits = REAL_TOO},
    {"--fault", 0, "LINE=FAULT", "replace the fault on that line of the file; `none` removes it (repeatable)",
     ON_RUN | ON_TRACE | ON_EXPLAIN, .take = take_fault},
    {"--without", 0, "SAFEGUARD", "turn off a safeguard; with one file and one case, only in the second run", ON_DIFF,
     WITHOUT_ACTION},
    {"--dry", 0, NULL, "check the files without running them", ON_RUN, FLAG(dry), .traits = REAL_TOO},
    {"--warnings", 'w', NULL, "also show warnings: dangers that broke no rule of the case", ON_RUN, FLAG(warnings)},
    {"--points", 0, NULL, "list the points where a search could add a fault", ON_RUN, FLAG(points)},
    {"--grade", 0, NULL, "grade students' solutions to the lessons; give a file, or a folder for each student", ON_RUN,
     FLAG(grade)},
    {"--notes", 0, NULL, "also show what nodes believe and when messages arrive", ON_TRACE, FLAG(notes),
     .traits = REAL_TOO},
    {"--format", 0, "FORMAT", "choose the output format", ON_RUN | ON_TRACE | ON_CHECK, .take = take_format,
     .traits = REAL_TOO},
    {"--commands", 0, NULL,
     "in place of the fix, say what would have changed this one run, and list the commands that repeat each result",
     ON_EXPLAIN, FLAG(commands)},
    {"--json", 0, NULL, "print one line of JSON per file (same as --format json)", ON_RUN, JSON_ACTION},
    {"--json", 0, NULL, "print one line of JSON per event (same as --format json)", ON_TRACE, JSON_ACTION},
    {"--json", 0, NULL, "print one line of JSON per case", ON_FUZZ | ON_EXHAUST | ON_GATES | ON_GROWTH, JSON_ACTION},
    {"--json", 0, NULL, "print the result and its scenario as one line of JSON", ON_SHRINK, JSON_ACTION},
    {"--json", 0, NULL, "print the answer as one line of JSON (same as --format json)", ON_CHECK, JSON_ACTION},
    {"--json", 0, NULL, "print the explanation as one line of JSON", ON_EXPLAIN, JSON_ACTION},
    {"--json", 0, NULL, "print the results and their targets as JSON", ON_BENCH, JSON_ACTION},
    {"--workload", 0, "WHAT",
     "run one workload silently, for a profiler: `bare`, `digest` (also hash the events) or `kept` (also keep the "
     "trace)",
     ON_BENCH, .take = take_workload},
    {"--rounds", 0, "N", "repeat the workload N times (default 1)", ON_BENCH, NUMBER(rounds, 0, 1000000)},
    {"--case", 0, "NAME", "report on the design of this case (default: the worst one first)", ON_COVERAGE, CASE_ACTION},
    {"--counts", 0, NULL, "in place of the table, count which conditions of the safeguards the files test", ON_COVERAGE,
     FLAG(counts)},
    {"--designs", 0, "PATH", "take the table's rows from this file or folder, and only the counts from FILE...",
     ON_COVERAGE, STRING(designs)},
    {"--json", 0, NULL, "print the counts as one line of JSON", ON_COVERAGE, JSON_ACTION},
    {"--pages", 0, "LINK", "link to the pages that `report` wrote; LINK is relative to DIR", ON_COVERAGE | ON_GROWTH,
     STRING(pages)},
    {"--code", 0, "FILE", "show which scenarios run each line of C, from an lcov tracefile with one test per scenario",
     ON_COVERAGE, STRING(code)},
    {"--see", 0, "LINK=WORDS", "add a link to the index page (repeatable)", ON_REPORT | ON_COVERAGE,
     .take = take_see_also},
    {"--students", 0, NULL, "write only the lessons and their files, without answers", ON_REPORT, FLAG(students)},
    {"--words", 0, "FILE", "add a Markdown file as a page (repeatable)", ON_REPORT, .take = take_words},
    {"--json", 0, NULL, "print the result as one line of JSON", ON_SITUATIONS, JSON_ACTION},
    {"--real", 0, NULL, "let the files that are named here start real programs, with `runs`", ON_REAL, FLAG(real),
     .traits = REAL_TOO},
    {"--user", 0, "NAME", "with --real, as root: run the programs as this user (default nobody)", ON_REAL, STRING(user),
     .traits = REAL_ONLY},
    {"--repeat", 0, "N", "with --real: play the run N times, and compare the runs", ON_RUN, NUMBER(repeat, 1, 100),
     .traits = REAL_ONLY},
    {"--quiet", 'q', NULL, "print only unexpected results and the summary", ON_RUN, FLAG(quiet), .traits = REAL_TOO},
    {"--verbose", 'v', NULL, "also show exact times, overlaps, and how models are simplified", ON_RUN, FLAG(verbose),
     .traits = REAL_TOO},
    {"--verbose", 'v', NULL, "print all details of each case: what was tried, limits, needed safeguards",
     ON_CHECK | ON_EXPLAIN | ON_FUZZ | ON_EXHAUST | ON_SHRINK | ON_COVERAGE, FLAG(verbose),
     .traits = REAL_TOO | MERGE_TOO},
    {"--help", 'h', NULL, "show the command's options and an example", ON_ALL, FLAG(help), .traits = REAL_TOO},
};
#define OPTIONS (sizeof options_table / sizeof *options_table)

static const struct tables tables = {
    .version = VERSION,
    .day = VERSION_DAY,
    .about = "Fencepost simulates distributed locks, leases, leaders and job queues.\n"
             "You describe your system in a short text file, called a scenario.\n"
             "Fencepost runs it with GC pauses, crashes, partitions and clock skew,\n"
             "and shows what breaks. With --real it runs your own programs in the same way.\n"
             "It never connects to your servers.",
    .command = commands,
    .option = options_table,
    .n_commands = COMMANDS,
    .n_options = OPTIONS,
};

/* --- help -------------------------------------------------------------------------------------------------- */

static void help_commands(struct text *t, bool all)
{
    text_add(t, tables.about);
    text_add(t, "\n\nto begin\n"
                "  $ fencepost new fencing -o mine.fence\n"
                "  $ fencepost run mine.fence        # replay its faults\n"
                "  $ fencepost fuzz mine.fence       # search for faults that break its fix\n"
                "  $ fencepost coverage mine.fence   # see what its faults never test\n"
                "\ncommands\n");
    for (const struct command *c = commands; c < commands + COMMANDS && (all || c->bit != ON_TRACE); c++) {
        text_add(t, c->bit == ON_TRACE ? "\nother commands\n" : "");
        SAY(t, "  {:<33}{}\n", PHRASE("fencepost {} {}", c->name, c->operands), c->sentence);
    }
    SAY(t,
        "\n`fencepost COMMAND --help` shows a command's options and an example.\n"
        "[?Use - as FILE to read standard input|`fencepost help all` shows the other commands].\n",
        all);
}

enum { HELP_WIDTH = 80, HELP_TERM = 21 };

static void help_wrapped(struct text *t, const char *words, size_t indent)
{
    struct text lines = {0};
    text_repeat(&lines, ' ', indent); /* the line has so many columns already */
    text_add(&lines, words);
    text_wrap(&lines, HELP_WIDTH);
    text_add(t, lines.failed ? "" : text_c(&lines) + indent);
    text_char(t, '\n');
    text_done(t, &lines);
}

static void help_row(struct text *t, const char *term, const char *sentence)
{
    text_add(t, "  ");
    text_pad(t, term, HELP_TERM);
    help_wrapped(t, sentence, 2 + HELP_TERM);
}

static void help_status(struct text *t, unsigned bit)
{
    text_add(t, "\nexit status\n");
    if (bit & (ON_FUZZ | ON_EXHAUST))
        text_add(t, "  0  the search found nothing\n  1  the search found something\n");
    else if (bit & ON_LOOKING)
        text_add(t, "  0  success\n  1  a run was cut short\n");
    else if (bit & ON_TELLING)
        text_add(t, "  0  the case was shown, whether it holds or not\n  1  the run was cut short\n");
    else if (bit & ON_COUNTING)
        text_add(t, "  0  the results were shown, whether the cases hold or not\n");
    else if (bit & ON_DIFF)
        text_add(t, "  0  the runs are the same\n  1  the runs differ\n");
    else if (bit & (ON_RUN | ON_REPORT))
        SAY(t,
            "  0  everything was as expected\n"
            "  1  a result was not as expected[?, or a run does harm that its case does not predict|]\n",
            bit == ON_RUN);
    else if (bit & ON_CHECK)
        text_add(t, "  0  no harm was found and no question is open, or the case predicts harm\n"
                    "  1  a design is not safe, or --strict does not accept it\n");
    else if (bit & ON_UPGRADE)
        text_add(t,
                 "  0  every file is in language 2\n  1  a file was left as it is, because its result would change\n");
    else
        text_add(t, "  0  success\n");
    text_add(t, "  2  the command line or a scenario is wrong\n  3  output could not be written, or memory ran out\n");
    if (bit & (ON_RUN | ON_TELLING | ON_REPORT))
        SAY(t, "  4  [?a question is open, or|with --real:] something could not be judged\n", bit == ON_RUN);
    if (bit & (ON_LOOKING | ON_CHECK))
        text_add(t, "  4  undecided: a question is open, the search is incomplete, or something was not judged\n"
                    "If a signal interrupts it, it prints its results so far and ends by that signal.\n");
}

/* The options that most users need, if a command has too many to read. */
static const char *common_options(unsigned bit)
{
    if (bit == ON_FUZZ)
        return " --case --find --rediscover --output --schedules --time --seed --verbose ";
    if (bit == ON_CHECK)
        return " --case --fix --no-fix --vary --strict --output --verbose ";
    return "";
}

static void help_options(struct text *t, const struct usage *u, bool common)
{
    for (const struct usage_option *o = u->option; o < u->option + u->n_options; o++) {
        struct text name = PHRASE(" {} ", o->name), term = PHRASE("[-{}, ]{}[ {}]", o->letter, o->name, o->value.word);
        if ((strstr(common_options(u->command->bit), text_c(&name)) != NULL) == common)
            help_row(t, text_c(&term), o->sentence);
        text_done(t, &term);
        text_done(t, &name);
    }
}

static void help_one(struct text *t, const struct command *c)
{
    const struct usage u = usage_of(&tables, c);
    SAY(t, "fencepost {}[ {}]\n  {}\n\n", c->name, c->operands, c->sentence);
    help_wrapped(t, c->detail, 0);
    SAY(t, "\nexample\n  {}[\n  {}]\n\noptions\n", c->example, c->more);
    help_options(t, &u, true);
    text_add(t, *common_options(c->bit) != '\0' ? "\nother options\n" : "");
    help_options(t, &u, false);
    text_add(t, u.n_formats > 0 ? "\nformats\n" : "");
    for (uint32_t i = 0; i < u.n_formats; i++)
        help_row(t, u.format[i]->name, u.format[i]->sentence);
    help_status(t, c->bit);
}

/* c NULL: the list of commands. */
static int put_help(const struct command *c, bool all)
{
    struct text t = front_report(1);
    if (c != NULL)
        help_one(&t, c);
    else
        help_commands(&t, all);
    int status = front_put(&t);
    text_free(&t);
    return status;
}

/* --- reading the command line ------------------------------------------------------------------------------ */

static int take_option(struct options *o, const struct command *c, const struct option_word *w, char *value)
{
    if (o->only_for_models == NULL && !(w->traits & (REAL_TOO | REAL_ONLY)))
        o->only_for_models = w->name;
    if (w->traits & REAL_ONLY)
        o->only_for_real = w->name;
    o->look.has_seeds |= strcmp(w->name, "--seeds") == 0;
    if (o->look.searches_by == NULL && !(w->traits & MERGE_TOO))
        o->look.searches_by = w->name;
    return w->take(o, &(struct option_use){c, w, value});
}

static int unknown_option(const struct command *c, const char *word, size_t n)
{
    const char *names[OPTIONS];
    uint32_t k = 0;
    if (c->bit == ON_DIFF &&
        ((n == 6 && memcmp(word, "--json", n) == 0) || (n == 8 && memcmp(word, "--format", n) == 0))) {
        front_complain("diff prints only text; for JSON, use `fencepost trace --json` on each run");
        return STATUS_WRONG;
    }
    for (const struct command *other = commands; n > 2 && other < commands + COMMANDS; other++)
        if (other != c && strlen(other->name) == n - 2 && memcmp(other->name, word + 2, n - 2) == 0) {
            front_complain("%s has no option '--%s'; did you mean the command `fencepost %s`?", c->name, other->name,
                           other->name);
            return STATUS_WRONG;
        }
    for (size_t i = 0; i < OPTIONS; i++)
        if (options_table[i].on & c->bit)
            names[k++] = options_table[i].name;
    const char *near = nearest_word(word, n, names, k);
    if (near != NULL)
        front_complain("%s has no option '%.*s'; did you mean '%s'?", c->name, (int)(n < 200 ? n : 200), word, near);
    else
        front_complain("%s has no option '%.*s'; `fencepost %s --help` shows them", c->name, (int)(n < 200 ? n : 200),
                       word, c->name);
    return STATUS_WRONG;
}

static const struct option_word *find_option(const struct command *c, const char *word, size_t n)
{
    for (size_t i = 0; i < OPTIONS; i++) {
        const struct option_word *w = &options_table[i];
        bool is_long = strlen(w->name) == n && memcmp(w->name, word, n) == 0;
        bool is_short = n == 2 && w->letter != 0 && word[1] == w->letter && word[0] == '-';
        if ((w->on & c->bit) && (is_long || is_short))
            return w;
    }
    return NULL;
}

/* One option, at argv[*i]; moves *i on when its value is the next word. */
static int read_option(struct options *o, const struct command *c, int argc, char **argv, int *i)
{
    char *word = argv[*i], *equals = strchr(word, '=');
    size_t n = equals != NULL ? (size_t)(equals - word) : strlen(word);
    const struct option_word *w = find_option(c, word, n);
    if (w == NULL && word[1] != '-' && n > 2) { /* -n100 */
        w = find_option(c, word, 2);
        if (w != NULL && w->value != NULL)
            return take_option(o, c, w, word + 2);
        w = NULL;
    }
    if (w == NULL)
        return unknown_option(c, word, n);
    if (w->value == NULL && equals != NULL && !(w->traits & OPTIONAL_VALUE)) {
        front_complain("%s takes no value", w->name);
        return STATUS_WRONG;
    }
    if (w->value == NULL || equals != NULL)
        return take_option(o, c, w, equals == NULL ? NULL : equals + 1);
    if (*i + 1 >= argc) {
        front_complain("%s takes a value: %s %s", w->name, w->name, w->value);
        return STATUS_WRONG;
    }
    *i += 1;
    return take_option(o, c, w, argv[*i]);
}

/* argv[0] is the command. o->operand has room for argc. */
static int read_options(struct options *o, const struct command *c, int argc, char **argv)
{
    bool only_operands = false;
    for (int i = 1; i < argc; i++) {
        if (!only_operands && strcmp(argv[i], "--") == 0) {
            only_operands = true;
        } else if (!only_operands && argv[i][0] == '-' && argv[i][1] != '\0' && argv[i][1] != ':') {
            int status = read_option(o, c, argc, argv, &i);
            if (status != STATUS_GOOD)
                return status;
        } else {
            o->operand[o->n_operands++] = argv[i];
        }
    }
    return STATUS_GOOD;
}

static bool is_help(const char *word)
{
    return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0;
}

static int put_json_errors(int status)
{
    struct text t = {0};
    json_errors_end(&t, status);
    if (t.n > 0 || t.failed)
        status = front_worse(status, front_put(&t));
    text_free(&t);
    return status;
}

static int run_command(const struct command *c, const char *program, int argc, char **argv)
{
    struct options o = {.program = program, .tables = &tables, .rounds = 1, .work = 100, .look = looking_defaults()};
    if (c->bit == ON_SHRINK)
        o.look.steps = PROOF_STEPS;
    if (c->bit == ON_GROWTH)
        o.look.schedules = 10000;
    if (c->bit == ON_GATES) {
        o.look.schedules = 2000;
        o.look.faults = 1;
        o.look.steps = PROOF_STEPS / 4;
    }
    o.operand = malloc((size_t)argc * sizeof *o.operand);
    if (o.operand == NULL)
        return front_no_memory();
    int status = read_options(&o, c, argc, argv);
    bool is_real = false;
    if (o.format == FORMAT_JSON)
        json_errors_begin();
    files_reports_dot_real = o.real;
    if (status == STATUS_GOOD && !o.help)
        status = command_is_real(&o, &is_real);
    if (status == STATUS_GOOD && !o.help && c->bit & (ON_REPORT | ON_COVERAGE | ON_CHECK))
        status = own_files_check_page(o.output, "index.html");
    if (o.without_all)
        o.without = ALL_GATES & ~o.put_back;
    if (status == STATUS_GOOD && o.help) {
        status = put_help(c, false);
    } else if (status == STATUS_GOOD && o.n_operands < c->least) {
        front_complain("%s takes %s; for example: %s", argv[0], c->operands, c->example);
        status = STATUS_WRONG;
    } else if (status == STATUS_GOOD && is_real) {
        status = command_real(&o, c->name);
    } else if (status == STATUS_GOOD && o.only_for_real != NULL) {
        front_complain("%s needs --real, and a file with `runs`", o.only_for_real);
        status = STATUS_WRONG;
    } else if (status == STATUS_GOOD) {
        status = c->run(&o);
    }
    free(o.operand);
    return put_json_errors(status);
}

static int unknown_command(const char *word)
{
    const char *names[COMMANDS];
    for (size_t i = 0; i < COMMANDS; i++)
        names[i] = commands[i].name;
    const char *near = nearest_word(word, strlen(word), names, COMMANDS);
    if (near != NULL)
        front_complain("unknown command '%s'; did you mean '%s'?", word, near);
    else
        front_complain("unknown command '%s'; `fencepost help all` lists the commands", word);
    return STATUS_WRONG;
}

static int put_version(void)
{
    struct text t = front_report(1);
    text_add(&t, "fencepost " VERSION ", language 2, digest d1\n");
    int status = front_put(&t);
    text_free(&t);
    return status;
}

int main(int argc, char **argv)
{
    assert_hook = report_bug;
    if (native_linked != NULL && argc > 0)
        program_name = argv[0];
    files_skips_real = front_note_real_file;
    meter.tick = HAS_FOLDERS ? long_work_tick : NULL; /* the playground has no terminal, and no --time */
    (void)signal(SIGPIPE, SIG_IGN);
#ifdef SIGXFSZ
    (void)signal(SIGXFSZ, SIG_IGN); /* behind `ulimit -f` a write fails, as on a full disk */
#endif
    if (argc < 2) {
        struct text t = front_report(2);
        help_commands(&t, false);
        (void)front_put_complaint(&t);
        text_free(&t);
        return STATUS_WRONG;
    }
    if (is_help(argv[1]) && (argc == 2 || strcmp(argv[2], "all") == 0))
        return put_help(NULL, argc > 2);
    if (strcmp(argv[1], "--version") == 0)
        return put_version();
    const char *name = is_help(argv[1]) ? argv[2] : argv[1];
    if (strcmp(name, "replay") == 0)
        name = "run";
    for (size_t i = 0; i < COMMANDS; i++) {
        if (strcmp(commands[i].name, name) != 0)
            continue;
        if (is_help(argv[1]))
            return put_help(&commands[i], false);
        return run_command(&commands[i], argv[0], argc - 1, argv + 1);
    }
    if (name[0] == '-') {
        front_complain("expected a command before '%s'; `fencepost --help` lists the commands", name);
        return STATUS_WRONG;
    }
    return unknown_command(name);
}
