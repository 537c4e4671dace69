/* SPDX-License-Identifier: MIT
 *
 * run_command.c - `fencepost run`: every case of every file against what it says.
 *
 * Files are reported one by one, as they are done; the last line sums up. What is wrong with a file as a
 * whole (a trigger that no case fires, a `decided-by` that does not decide) is judged only when all of its
 * cases ran as they stand. A lesson's predictions are about its own faults, so a student's added fault may change a
 * case without failing it. As TAP or JUnit XML all files are one report, which is written at the end.
 */
#include "reports/export/export.h"
#include "reports/export/export_run.h"
#include "reports/export/trace.h"
#include "reports/options/front.h"
#include "reports/options/json_errors.h"
#include "reports/site/solution.h"
#include "reports/text/json.h"
#include "reports/text/wrap.h"
#include "reports/verdict/description.h"
#include "reports/verdict/key_events.h"
#include "reports/verdict/problem.h"
#include "reports/verdict/reason.h"

#include <stdlib.h>
#include <string.h>

#include "reports/cli/grade_command.h"

/* Test points: of each case, and of what is wrong with a file as a whole. */
static bool is_points(const struct options *o) { return o->format == FORMAT_TAP || o->format == FORMAT_JUNIT; }

/* --- the command that shows it again -------------------------------------------------------------- */

static void again_command(struct text *t, const struct options *o, const char *path, const char *case_name)
{
    /* a report of tests may be read elsewhere */
    front_add_command(t, is_points(o) ? program_name : o->program, "run", o, case_name, path);
}

/* --- run -------------------------------------------------------------------------------------------- */

struct totals {
    uint64_t scenarios, cases;
    uint64_t unexpected, broken; /* cases not as expected; with an error, which is status 2 */
    uint64_t plain_failures;     /* of the first, those of outcome_is_plain_failure() */
    uint64_t changed;            /* cases of lessons that only added faults keep from being as expected */
    uint64_t undecided, wrong;   /* files whose `decided-by` does not decide; with errors, which is status 2 */
    uint64_t harmful;            /* of the cases that are not as expected, those that hold, but do harm */
    uint64_t asked, not_judged;  /* cases with status 4: those with a question, and the others */
    bool found;                  /* some file has the case of --case */
    bool refused;                /* a file lacks a gate that the command line names: the command ends */
    struct test_points points;   /* with --format tap or junit */
};

/* What is said of a file beside its cases. */
struct aside {
    struct text errors; /* for standard error */
    struct text reason; /* the same for JSON, on one line */
    const char *path;   /* of the file, as it was given; test points show less of it */
    bool undecided, wrong;
    bool holds; /* some case does */
    struct added_faults added;
};

static bool case_is_wanted(const struct options *o, const char *name)
{
    return o->n_cases == 0 || strcmp(o->case_name[0], name) == 0;
}

/* --- test points ------------------------------------------------------------------------------------ */

/* One line, without blanks before it and with one where several stand. Returns what is behind it. */
static const char *one_line(struct text *t, const char *lines)
{
    size_t from = t->n;
    for (; *lines != '\0' && *lines != '\n'; lines++)
        if (*lines != ' ' || (t->n > from && t->bytes[t->n - 1] != ' '))
            text_char(t, *lines);
    return *lines == '\n' ? lines + 1 : lines;
}

/* What is wrong stands in `detail`. The message is its first line, unless the point has one. */
static void add_point(struct totals *totals, const struct options *o, const char *path, struct test_point point,
                      struct text *detail)
{
    struct text again = {0}, message = {0};
    again_command(&again, o, path, point.name);
    (void)one_line(&message, point.message != NULL ? point.message : text_c(detail));
    point.message = text_c(&message);
    point.detail = text_c(detail);
    point.again = text_c(&again);
    test_points_add(&totals->points, &point);
    totals->points.body.failed = totals->points.body.failed || detail->failed;
    text_done(&totals->points.body, &again);
    text_done(&totals->points.body, &message);
}

/* Whether even a quiet report tells of the case. */
static bool is_remarkable(const struct outcome_file *f, const struct run *r)
{
    return !r->as_expected || f->does_not_pass ||
           (outcome_verdict(r) == VERDICT_HOLDS && r->judgement.severity >= SEVERITY_HALF_DONE);
}

static void add_case_point(struct totals *totals, const struct options *o, const struct outcome_file *f,
                           const char *path, const struct run *r)
{
    struct text detail = {0}, why = {0};
    struct test_point point = {f->path, r->c->name, front_status_of(r), .severity = r->judgement.severity};
    if (f->does_not_pass)
        point.status = STATUS_FAILED;
    point.warns = point.status == STATUS_GOOD && is_remarkable(f, r);
    if (is_remarkable(f, r))
        outcome_case(&detail, f, r, NULL);
    text_wrap(&detail, SIZE_MAX);
    const char *rest = one_line(&why, detail.n > 0 && !detail.failed ? text_c(&detail) + strlen("  FAIL") : "");
    SAY(&why, "[?: {}]", r->verdict == VERDICT_ERROR, rest);
    point.message = text_c(&why);
    add_point(totals, o, path, point, &detail);
    text_done(&totals->points.body, &detail);
    text_done(&totals->points.body, &why);
}

/* --- one case ----------------------------------------------------------------------------------------- */

static void changed_case(struct text *t, const struct loaded *l, const struct run *r, uint32_t fault_line)
{
    uint32_t head = outcome_headline(r);
    text_add(t, VERDICT "  ok    ");
    text_pad(t, r->c->name, l->file.name_width);
    SAY(t, "  {}[ {}], changed by your faults (from line {})\n", verdict_name[outcome_verdict(r)],
        head != NONE32 ? judged_rule_name(r->c, r->violation[head].invariant) : "", fault_line);
    struct key_event events[KEY_EVENTS_MAX];
    if (head != NONE32)
        key_events_add(t, events, key_events_of(r, r->violation[head].invariant, events), 10);
}

/* One case of a file, run and reported. */
static int run_one(const struct loaded *l, uint32_t i, const struct options *o, struct text *t, struct tally *tally,
                   struct totals *totals, struct aside *aside)
{
    int status = STATUS_GOOD;
    const struct compiled *c = front_compile(l, i, front_without(o, l->scenario), front_put_back(o, l->scenario),
                                             &status);
    if (c == NULL) {
        aside->wrong = true;
        if (is_points(o) && status == STATUS_WRONG)
            add_point(totals, o, aside->path,
                      (struct test_point){l->file.path, scenario_case_name(l->scenario, i), .status = status}, l->why);
        if (is_points(o))
            text_clear(l->why);
        return status;
    }
    struct run *r = REPLAY(CASE_TO_FREE(c), .rules.is_changed = front_changes(o),
                           .reads = {.what = FOR_BRIEF_JUDGEMENT, .more = o->points ? SIM_POINTS : 0});
    if (r == NULL)
        return front_no_memory();
    enum case_standing standing = run_standing(r);
    const bool changed = standing != STANDING_PASSES && added_faults_explain(&aside->added, r, &status);
    if (changed)
        standing = STANDING_PASSES;
    const bool does_not_pass = r->as_expected && standing != STANDING_PASSES;
    r->as_expected = standing != STANDING_FAILS;
    struct text again = {0};
    const bool is_plain_failure = outcome_is_plain_failure(&l->file, r);
    if (is_plain_failure)
        front_add_command(&again, o->program, "explain", o, NULL, l->file.path);
    else
        again_command(&again, o, l->file.path, c->name);
    struct outcome_file file = l->file;
    file.warnings = o->warnings;
    file.verbose = o->verbose;
    file.does_not_pass = does_not_pass;
    if (o->points)
        trace_points(t, &l->file, r);
    if (is_points(o)) {
        add_case_point(totals, o, &file, aside->path, r);
    } else if (o->format == FORMAT_JSON) {
        text_comma(t);
        description_object(t, &file, r);
    } else if (changed && !(o->quiet || o->points)) {
        changed_case(t, l, r, aside->added.line);
    } else if (!r->as_expected || (!o->points && (!o->quiet || is_remarkable(&file, r)))) {
        outcome_case(t, &file, r, text_c(&again));
    }
    text_done(t, &again);
    t->failed = t->failed || !tally_add(tally, r);
    status = front_worse(status, front_status_of(r));
    aside->holds |= outcome_verdict(r) == VERDICT_HOLDS;
    totals->cases++;
    totals->changed += changed;
    totals->harmful += does_not_pass && standing == STANDING_FAILS && outcome_verdict(r) == VERDICT_HOLDS;
    totals->asked += outcome_question(&file, r) != NONE32;
    totals->not_judged += standing == STANDING_OPEN && outcome_question(&file, r) == NONE32;
    totals->unexpected += status == STATUS_FAILED;
    totals->plain_failures += status == STATUS_FAILED && is_plain_failure;
    totals->broken += status == STATUS_WRONG;
    run_free(r);
    return status;
}

/* A problem of a file as a whole; line 0: of no line. */
static void put_aside(struct aside *aside, const struct loaded *l, uint32_t line, struct text *what)
{
    struct text *reason = &aside->reason;
    problem_line(&aside->errors, l->file.path, l->bytes, l->file.n, line, text_c(what));
    json_errors_keep(l->file.path, line, 0, text_c(what));
    SAY(reason, "[?; ]{:shown}[?:{}]: error: {}", reason->n > 0, l->file.path, line > 0, line, what);
    text_done(&aside->errors, what);
}

/* Lines that wait for an event that came in no case. */
static int idle_triggers(const struct loaded *l, const struct tally *tally, struct aside *aside)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < tally->n; i++) {
        bool of_lesson = aside->added.without != NULL && !added_faults_has(&aside->added, tally->row[i].line);
        if (tally->row[i].fired > 0 || of_lesson)
            continue;
        struct text what = {0};
        outcome_idle(&what, &tally->row[i]);
        put_aside(aside, l, tally->row[i].line, &what);
        aside->wrong = true;
        status = STATUS_WRONG;
    }
    return status;
}

static void decided_text(struct text *t, const struct loaded *l, const struct decision *d)
{
    bool put_back = d->how == DECIDED_PUT_BACK;
    SAY(t, "  decided by {}: case {} would [?hold with|fail without] it\n", scenario_gate_name(l->scenario, d->gate),
        scenario_case_name(l->scenario, (uint32_t)(put_back ? d->failing : d->holding)), put_back);
}

static int check_decided(const struct loaded *l, const struct options *o, struct text *t, struct aside *aside)
{
    static struct diags diags;
    struct decision d;
    memset(&diags, 0, sizeof diags);
    replay_decided_by(l->scenario, &d, &diags);
    switch (d.how) {
    case DECIDED_NO_MEMORY: return front_no_memory();
    case DECIDED_PROBLEM: aside->wrong = true; return front_complain_diags(l, l->file.path, &diags);
    case DECIDED_NO: {
        struct text what = {0};
        outcome_undecided(&what, l->scenario, &d);
        put_aside(aside, l, 0, &what);
        aside->undecided = true;
        return STATUS_FAILED;
    }
    case DECIDED_PUT_BACK:
    case DECIDED_TAKEN:
        if (!o->quiet && o->format == FORMAT_TEXT)
            decided_text(t, l, &d);
        return STATUS_GOOD;
    default: return STATUS_GOOD;
    }
}

static void title(struct text *t, const struct loaded *l)
{
    text_style(t, STYLE_BOLD);
    text_shown(t, l->file.path);
    text_style(t, STYLE_PLAIN);
    SAY(t, ":[ {:shown}]\n", scenario_title(l->scenario));
}

/* All wanted cases of a file, then what the file as a whole must show. */
static int run_cases(const struct loaded *l, const struct options *o, struct text *t, struct aside *aside,
                     struct totals *totals)
{
    struct tally tally = {0};
    int status = added_faults_find(&aside->added, l, o);
    uint32_t n = scenario_cases(l->scenario);
    for (uint32_t i = 0; i < n && status < STATUS_BROKEN; i++) {
        if (!case_is_wanted(o, scenario_case_name(l->scenario, i)))
            continue;
        totals->found = true;
        status = front_worse(status, run_one(l, i, o, t, &tally, totals, aside));
    }
    bool whole = o->n_cases == 0 && !front_changes(o) && !o->points, good = status == STATUS_GOOD;
    if ((whole || o->n_only > 0) && status < STATUS_WRONG)
        status = front_worse(status, idle_triggers(l, &tally, aside));
    if (whole && status < STATUS_WRONG && aside->added.without == NULL)
        status = front_worse(status, check_decided(l, o, t, aside));
    if (!good) /* a case has its own reason */
        text_clear(&aside->reason);
    totals->wrong += aside->wrong;
    totals->undecided += aside->undecided && !aside->wrong;
    tally_free(&tally);
    scenario_free(aside->added.without);
    return status;
}

static bool has_wanted_case(const struct loaded *l, const struct options *o)
{
    return o->n_cases == 0 || scenario_case_find(l->scenario, o->case_name[0]) >= 0;
}

static int put_errors(struct aside *aside, int status)
{
    aside->errors.failed = aside->errors.failed || aside->reason.failed;
    status = front_worse(status, front_put_complaint(&aside->errors));
    text_free(&aside->errors);
    text_free(&aside->reason);
    return status;
}

static int run_json(const struct loaded *l, const struct options *o, struct text *t, struct totals *totals)
{
    struct aside aside = {.errors = front_report(2), .path = l->file.path};
    description_begin(t, l->file.path, l->scenario);
    json_open(t, "cases", '[');
    int status = run_cases(l, o, t, &aside, totals);
    text_char(t, ']');
    json_errors_add(t, l->file.path);
    problem_warnings_json(t, scenario_warnings(l->scenario));
    if (aside.reason.n > 0)
        JSON_FIELDS(t, "error", &aside.reason);
    t->failed = t->failed || aside.reason.failed;
    text_key(t, "as_expected");
    text_add(t, status == STATUS_GOOD ? "true}\n" : "false}\n");
    return put_errors(&aside, status);
}

static int run_text(const struct loaded *l, const struct options *o, struct text *t, struct totals *totals)
{
    struct aside aside = {.errors = front_report(2), .path = l->file.path};
    struct text cases = front_report(1);
    int status = run_cases(l, o, &cases, &aside, totals);
    if (aside.holds && !o->points && o->verbose)
        reason_add_simplified(&cases, l->scenario);
    text_add(t, VERDICT);
    if (!o->points && (cases.n > 0 || !o->quiet))
        title(t, l);
    text_bytes(t, cases.bytes, cases.n);
    text_done(t, &cases);
    text_wrap(t, o->points ? SIZE_MAX : front_columns(1));
    if (status < STATUS_BROKEN)
        status = front_worse(status, front_put(t));
    return put_errors(&aside, status);
}

/* A point a case, and one for the file where it is wrong as a whole though no case is: that is what `reason` says. */
static int run_points(struct loaded *l, const struct options *o, struct text *t, struct totals *totals)
{
    struct aside aside = {.path = l->file.path};
    l->file.path = export_path(l->file.path);
    int status = run_cases(l, o, t, &aside, totals);
    if (status < STATUS_BROKEN && (aside.reason.n > 0 || l->why->n > 0))
        add_point(totals, o, aside.path, (struct test_point){l->file.path, .status = status},
                  aside.reason.n > 0 ? &aside.errors : l->why);
    test_points_end_file(&totals->points, l->file.path);
    return put_errors(&aside, status);
}

static int run_fence(const struct loaded *l, struct text *t)
{
    size_t n;
    char *canonical = scenario_print(l->scenario, &n);
    if (canonical == NULL)
        return front_no_memory();
    text_bytes(t, canonical, n);
    free(canonical);
    return STATUS_GOOD;
}

/* Every case compiles; nothing is run. */
static int run_dry(const struct loaded *l, const struct options *o, struct text *t, struct totals *totals)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < scenario_cases(l->scenario) && status == STATUS_GOOD; i++) {
        if (!case_is_wanted(o, scenario_case_name(l->scenario, i)))
            continue;
        const struct compiled *c = front_compile(l, i, front_without(o, l->scenario), front_put_back(o, l->scenario),
                                                 &status);
        compiled_free(c);
        totals->found = true;
        totals->cases++;
    }
    if (status == STATUS_GOOD && !o->quiet)
        title(t, l);
    return status;
}

/* A protocol has no case to run, so it is only checked. */
static int run_protocol(struct loaded *l, const char *path, const struct options *o, struct text *t)
{
    struct diags d;
    bool prints = o->format == FORMAT_FENCE;
    char *text = protocol_file_text(l->bytes, l->file.n, prints ? PROTOCOL_CANONICAL : PROTOCOL_CHECKED_SUMMARY, &d);
    if (text != NULL && prints)
        text_add(t, text);
    else if (text != NULL && o->format == FORMAT_TEXT && !o->quiet)
        SAY(t, "{:shown}: a protocol without errors. A scenario uses it like this:\n{}", path, text);
    int status = text == NULL ? front_complain_diags(l, path, &d) : front_put(t);
    free(text);
    front_unload(l);
    return status;
}

static int run_file(const char *path, const struct options *o, struct text *t, struct totals *totals)
{
    struct loaded l;
    struct text why = {0};
    int status = front_read(&l, path, is_points(o) ? &why : NULL);
    bool protocol = status == STATUS_GOOD && text_is_protocol(l.bytes, l.file.n);
    if (status == STATUS_GOOD)
        status = protocol ? run_protocol(&l, path, o, t) : front_parse(&l, path, o);
    if (status == STATUS_GOOD && protocol)
        return status;
    if (status != STATUS_GOOD) {
        totals->wrong++;
        if (is_points(o) && status == STATUS_WRONG)
            add_point(totals, o, path, (struct test_point){export_path(path), .status = status}, &why);
        test_points_end_file(&totals->points, export_path(path));
        text_free(&why);
        if (o->format == FORMAT_JSON && !o->dry && status == STATUS_WRONG) {
            description_begin(t, path, NULL);
            text_add(t, ",\"cases\":[],\"as_expected\":false");
            json_errors_add(t, path);
            text_add(t, "}\n");
            status = front_worse(status, front_put(t));
        }
        return status;
    }
    status = front_check_gates(o, &l);
    totals->refused = status != STATUS_GOOD;
    if (!totals->refused && has_wanted_case(&l, o)) {
        totals->scenarios++;
        status = o->dry                      ? run_dry(&l, o, t, totals)
                 : o->format == FORMAT_FENCE ? run_fence(&l, t)
                 : is_points(o)              ? run_points(&l, o, t, totals)
                 : o->format == FORMAT_JSON  ? run_json(&l, o, t, totals)
                                             : run_text(&l, o, t, totals);
        totals->wrong += o->dry && status != STATUS_GOOD;
    }
    front_unload(&l);
    text_free(&why);
    return status < STATUS_BROKEN ? front_worse(status, front_put(t)) : status;
}

/* One number of the summary, if it is one. */
static void summand(struct text *t, size_t start, uint64_t n, const char *one, const char *many)
{
    if (n > 0)
        SAY(t, "[?, ]{}{}", t->n > start, n, n == 1 ? one : many);
}

/* "47 scenarios, 121 cases: all as expected"; "3 cases: 1 not as expected, 1 file with errors". What is not as
 * expected makes the status 1, what has an error 2, and what is open 4. */
static void summary(struct text *t, const struct options *o, const struct totals *totals)
{
    SAY(t, VERDICT "{#scenario|scenarios}, {#case|cases}: ", totals->scenarios, totals->cases);
    size_t start = t->n;
    summand(t, start, totals->plain_failures, " failed", " failed");
    summand(t, start, totals->harmful, " held but did harm", " held but did harm");
    summand(t, start, totals->unexpected - totals->plain_failures - totals->harmful, " not as expected",
            " not as expected");
    summand(t, start, totals->asked, " with an open question", " with open questions");
    summand(t, start, totals->not_judged, " not fully judged", " not fully judged");
    summand(t, start, totals->changed, " changed by added faults", " changed by added faults");
    summand(t, start, totals->undecided, " file not as expected", " files not as expected");
    summand(t, start, totals->broken, " with an error", " with errors");
    summand(t, start, totals->wrong, " file with errors", " files with errors");
    if (t->n == start)
        text_add(t, o->dry ? "no errors" : "all as expected");
    text_char(t, '\n');
}

/* The operands' files; complains itself. */
static int find_files(struct files *files, const struct options *o)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < o->n_operands; i++) {
        enum file_problem problem = files_add(files, o->operand[i]);
        if (problem != FILE_OK)
            status = front_worse(status, front_complain_file(o->operand[i], problem, files->error));
    }
    return status;
}

/* --case named a case that no file has. */
static int case_not_found(const struct files *files, const struct options *o)
{
    struct loaded l;
    if (files->n != 1) {
        front_complain("no file has a case '%s'", o->case_name[0]);
        return STATUS_WRONG;
    }
    int status = front_load(&l, files->path[0], o);
    if (status == STATUS_GOOD) {
        status = front_unknown_case(l.scenario, files->path[0], o->case_name[0]);
        front_unload(&l);
    }
    return status;
}

/* All points, or, where the machine failed, that it did. A report that no memory holds is no report. */
static int put_points(struct text *t, const struct options *o, struct totals *totals, int status)
{
    if (status < STATUS_BROKEN) {
        test_points_put(t, &totals->points);
        status = front_worse(status, front_put(t));
    }
    if (status == STATUS_BROKEN && o->format == FORMAT_TAP) {
        text_free(t);
        tap_bail_out(t, "the machine failed: out of memory, or the report could not be written");
        status = front_worse(status, front_put(t));
    }
    return status;
}

/* What a run has no other format than text for. */
static bool is_text_only(const struct options *o)
{
    if (!o->points && !(o->dry && is_points(o)))
        return false;
    return o->format != FORMAT_TEXT;
}

int command_run(const struct options *o)
{
    if (o->grade)
        return command_grade(o);
    struct files files = {0};
    struct totals totals = {.points.format = o->format};
    struct text t = front_report(1);
    int status = find_files(&files, o);
    bool goes_on = status == STATUS_GOOD;
    if (is_text_only(o)) {
        front_complain("%s prints only text; leave out the format", o->points ? "--points" : "--dry");
        status = STATUS_WRONG;
        goes_on = false;
    }
    if (goes_on && o->format == FORMAT_FENCE && files.n != 1) {
        front_complain("--format fence prints one file, but you named %zu", files.n);
        status = STATUS_WRONG;
        goes_on = false;
    }
    for (size_t i = 0; goes_on && i < files.n && status < STATUS_BROKEN; i++) {
        status = front_worse(status, run_file(files.path[i], o, &t, &totals));
        goes_on = !totals.refused;
    }
    if (goes_on && o->n_cases > 0 && !totals.found && totals.wrong == 0 && status == STATUS_GOOD &&
        o->format != FORMAT_FENCE) {
        status = case_not_found(&files, o);
    } else if (goes_on && is_points(o)) {
        status = put_points(&t, o, &totals, status);
    } else if (goes_on && status < STATUS_BROKEN && o->format == FORMAT_TEXT && !o->points) {
        summary(&t, o, &totals);
        status = front_worse(status, front_put_answer(&t, 1));
    }
    test_points_free(&totals.points);
    text_free(&t);
    files_free(&files);
    return status == STATUS_GOOD && totals.asked + totals.not_judged > 0 ? STATUS_UNDONE : status;
}
