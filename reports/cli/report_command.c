/* SPDX-License-Identifier: MIT
 *
 * report_command.c - `fencepost report`: a page and a picture for each scenario, and a list of all.
 *
 * A file that is wrong has no page, and the others are written. A case that is not as expected is on its page, which
 * is written all the same. Each file is written whole or not at all; the first that cannot be written ends it.
 */
#include "reports/page/timeline_svg.h"
#include "reports/search/looking.h"
#include "reports/site/index.h"
#include "reports/site/lesson_report.h"
#include "reports/site/report.h"
#include "reports/site/words_page.h"
#include "reports/text/folder.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

#include <string.h>
#include <unistd.h>

struct report {
    const struct options *o;
    struct folder_names names;
    struct index index;
    struct lesson_report lessons;
    struct words_page words[WORDS_PAGES_MAX];
    bool found; /* some file has the case of --case */
};

/* --- one scenario --------------------------------------------------------------------------------------- */

static bool is_wanted(const struct report *p, const char *case_name)
{
    return p->o->n_cases == 0 || strcmp(p->o->case_name[0], case_name) == 0;
}

static uint32_t count_wanted(const struct report *p, const struct scenario *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario_cases(s); i++)
        n += is_wanted(p, scenario_case_name(s, i));
    return n;
}

/* A line that waits for an event that came in no case is an error of the file. */
static int idle_lines(const struct loaded *l, const struct tally *tally)
{
    struct text t = front_report(2);
    for (uint32_t i = 0; i < tally->n; i++) {
        struct text what = {0};
        if (tally->row[i].fired > 0)
            continue;
        outcome_idle(&what, &tally->row[i]);
        problem_line(&t, l->file.path, l->bytes, l->file.n, tally->row[i].line, text_c(&what));
        text_done(&t, &what);
    }
    int status = t.n == 0 && !t.failed ? STATUS_GOOD : front_worse(STATUS_WRONG, front_put_complaint(&t));
    text_free(&t);
    return status;
}

/* What `decided-by` shows, for the page. */
static int decide(const struct loaded *l, struct decision *d)
{
    static struct diags diags;
    struct text what = {0};
    memset(&diags, 0, sizeof diags);
    replay_decided_by(l->scenario, d, &diags);
    if (d->how == DECIDED_NO_MEMORY)
        return front_no_memory();
    if (d->how == DECIDED_PROBLEM)
        return front_complain_diags(l, l->file.path, &diags);
    if (d->how != DECIDED_NO)
        return STATUS_GOOD;
    outcome_undecided(&what, l->scenario, d);
    front_complain("%s: %s", l->file.path, text_c(&what));
    int status = what.failed ? front_no_memory() : STATUS_FAILED;
    text_free(&what);
    return status;
}

/* What a case comes to: for the list, and for the status. */
static int judge_case(struct report *p, const struct loaded *l, const struct run *r, struct tally *tally)
{
    index_case(&p->index, r);
    if (!tally_add(tally, r))
        return front_no_memory();
    if (r->as_expected)
        return STATUS_GOOD;
    struct text again = {0};
    front_add_command(&again, p->o->program, "run", p->o, r->c->name, l->file.path);
    front_complain("%s: case %s is not as expected: %s", l->file.path, r->c->name, text_c(&again));
    int status = again.failed ? front_no_memory() : front_status_of(r);
    text_free(&again);
    return status;
}

/* Plays every wanted case once. False: there is to be no page. */
static bool judge(struct report *p, const struct loaded *l, struct judged *judged, int *status)
{
    struct tally tally = {0};
    int idle = STATUS_GOOD;
    bool good = true;
    index_begin(&p->index);
    for (uint32_t i = 0; i < scenario_cases(l->scenario) && good; i++) {
        if (!is_wanted(p, scenario_case_name(l->scenario, i)))
            continue;
        struct run *r = report_play(l, i, status);
        good = r != NULL;
        if (good) {
            *status = front_worse(*status, judge_case(p, l, r, &tally));
            judged_add(judged, r, i);
        }
        run_free(r);
    }
    if (good && p->o->n_cases == 0)
        idle = idle_lines(l, &tally);
    *status = front_worse(*status, idle);
    tally_free(&tally);
    return good && idle == STATUS_GOOD && *status < STATUS_BROKEN;
}

static int write_page(struct report *p, const struct loaded *l, const char *name, const struct decision *decision,
                      const struct judged *judged)
{
    struct text up = {0}, handout = {0}, t = {0};
    struct loaded shown = *l;
    if (p->o->students) { /* the page's commands must name the file that they get */
        lesson_handout_name(&handout, name);
        shown.file.path = text_c(&handout);
    }
    report_link(&up, name, "index.html");
    int status = report_page(&t, &shown, p->o, judged, decision, text_c(&up), false, NULL);
    text_done(&t, &handout);
    text_done(&t, &up);
    if (status == STATUS_GOOD)
        status = front_write(p->o->output, name, &t);
    text_free(&t);
    if (status != STATUS_GOOD)
        return status;
    index_add(&p->index, l->scenario, name);
    return p->index.failed ? front_no_memory() : STATUS_GOOD;
}

/* x.svg, beside the page x.html. */
static int write_picture(struct report *p, const struct loaded *l, const char *page, uint32_t case_index)
{
    struct text name = {0}, t = {0};
    int status = STATUS_GOOD;
    struct run *r = report_play(l, case_index, &status);
    if (r != NULL) {
        text_bytes(&name, page, strlen(page) - strlen("html"));
        text_add(&name, "svg");
        const char *file = text_c(&name);
        timeline_svg(&t, r, SVG_WIDE);
        index_story(&p->index, l->scenario, r, page);
        status = name.failed ? front_no_memory() : front_write(p->o->output, file, &t);
    }
    text_free(&name);
    text_free(&t);
    run_free(r);
    return status;
}

static int report_scenario(struct report *p, const struct loaded *l, const char *name)
{
    struct decision decision = {.how = DECIDED_UNSAID};
    struct judged judged = {0};
    int status = STATUS_GOOD;
    bool good = judge(p, l, &judged, &status);
    if (good && p->o->n_cases == 0)
        status = front_worse(status, decide(l, &decision));
    good = good && decision.how != DECIDED_PROBLEM;
    if (good && status < STATUS_BROKEN)
        status = front_worse(status, write_page(p, l, name, &decision, &judged));
    if (good && status < STATUS_BROKEN && !p->o->students) /* the picture tells what they are to predict */
        status = front_worse(status, write_picture(p, l, name, judged.pictured));
    return status;
}

static int report_file(struct report *p, const char *root, const char *path)
{
    struct loaded l;
    int status = front_load(&l, path, p->o);
    if (status != STATUS_GOOD)
        return status;
    if (count_wanted(p, l.scenario) > 0 && (!p->o->students || scenario_to_mend(l.scenario) >= 0)) {
        const char *name = folder_name(&p->names, root, path);
        p->found = true;
        status = name == NULL ? front_no_memory() : report_scenario(p, &l, name);
        if (status < STATUS_WRONG && p->o->n_cases == 0 && scenario_to_mend(l.scenario) >= 0)
            status = front_worse(status, lesson_report_add(&p->lessons, &l, root, path, name));
    }
    front_unload(&l);
    return status;
}

/* --- all of them ------------------------------------------------------------------------------------------- */

static int report_operand(struct report *p, const char *operand)
{
    struct files files = {0};
    enum file_problem problem = files_add(&files, operand);
    int status = problem == FILE_OK ? STATUS_GOOD : front_complain_file(operand, problem, files.error);
    for (size_t i = 0; problem == FILE_OK && i < files.n && status < STATUS_BROKEN; i++) {
        looking_progress_end(); /* else this line might be left out, for coming too soon */
        looking_progress("writing the pages of file %zu of %zu in %s", i + 1, files.n, operand);
        status = front_worse(status, report_file(p, operand, files.path[i]));
    }
    looking_progress_end();
    files_free(&files);
    return status;
}

/* What else there is, on top of the list: lessons first, then pages of words, then what --see names. */
static void add_links(struct report *p)
{
    p->index.students = p->o->students;
    for (uint32_t i = 0; i < p->lessons.n; i++)
        index_lesson(&p->index, &p->lessons.row[i]);
    for (uint32_t i = 0; i < p->o->n_words; i++)
        index_also(&p->index, p->words[i].name, text_c(&p->words[i].title));
    for (uint32_t i = 0; i < p->o->n_links; i++)
        index_also(&p->index, p->o->link[i].link, p->o->link[i].words);
}

static int write_index(struct report *p)
{
    struct text t = {0};
    add_links(p);
    index_end(&p->index, &t);
    int status = front_write(p->o->output, "index.html", &t);
    text_free(&t);
    if (status != STATUS_GOOD || !isatty(2))
        return status;
    struct text said = front_report(2);
    SAY(&said, "{#page|pages} and index.html in {:shown}\n", p->index.n, p->o->output);
    status = front_put_complaint(&said);
    text_free(&said);
    return status;
}

int command_report(const struct options *o)
{
    struct report p = {.o = o, .lessons = {.o = o, .names = &p.names}};
    int status = STATUS_GOOD;
    if (o->output == NULL || o->output[0] == '\0') {
        front_complain("report takes a folder to write to: fencepost report -o DIR FILE...");
        return STATUS_WRONG;
    }
    if (o->students && o->n_cases > 0) {
        front_complain("--students and --case do not work together");
        return STATUS_WRONG;
    }
    if (o->students && access(o->output, F_OK) == 0) { /* it may hold answers, or the lessons themselves */
        front_complain("--students needs a new folder, and %s exists", o->output);
        return STATUS_WRONG;
    }
    if (!folder_take(&p.names, "index.html") || !folder_take(&p.names, LESSON_LIST))
        status = front_no_memory();
    if (status == STATUS_GOOD)
        status = words_pages_write(o, &p.names, p.words);
    if (status == STATUS_WRONG) {
        words_pages_free(p.words);
        folder_names_free(&p.names);
        return status;
    }
    for (uint32_t i = 0; i < o->n_operands && status < STATUS_BROKEN; i++)
        status = front_worse(status, report_operand(&p, o->operand[i]));
    if (o->n_cases > 0 && !p.found && status == STATUS_GOOD) {
        front_complain("no file has a case '%s'", o->case_name[0]);
        status = STATUS_WRONG;
    }
    if (o->students && !p.found && status == STATUS_GOOD) {
        front_complain("--students needs a lesson, and no file has a case with `until mended`");
        status = STATUS_WRONG;
    }
    if (status < STATUS_BROKEN)
        status = front_worse(status, lesson_report_end(&p.lessons));
    if (status < STATUS_BROKEN && p.index.n > 0)
        status = front_worse(status, write_index(&p));
    words_pages_free(p.words);
    lesson_report_free(&p.lessons);
    index_free(&p.index);
    folder_names_free(&p.names);
    return status;
}
