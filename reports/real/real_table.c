/* SPDX-License-Identifier: MIT
 *
 * real_table.c - `check --real`: its headline, findings and notes. It never says "safe".
 *
 * The requirements and the table are written by reports/check, as those of a model are.
 *
 * fuzz/real/single_faults.h does the search, and fills the only column of a struct checked (reports/check/checked.h).
 * The headline is one of NOT SAFE, UNDECIDED, ERROR, or:
 *
 *     NO HARM FOUND in 120 runs with one fault each. That is a sample, and no proof.
 *
 * The search calls tell_finding(), so that harm is printed before the table is complete. The first two runs have no
 * faults, so `played <= 2` means that no fault was tried. real_part.h defines the terms. The template syntax of SAY()
 * and PHRASE() is in reports/text/template.h.
 */
#include "fuzz/real/single_faults.h"
#include "reports/check/checked.h"
#include "reports/real/real_part.h"
#include "reports/search/looking.h"

#include <string.h>

struct checked_file {
    struct real_search search; /* must be first: callbacks cast its address to this struct */
    struct real_file *file;
    struct checked *k;
};

static int status_of(const struct real_search *s)
{
    if (s->findings != NULL)
        return STATUS_FAILED;
    if (s->fault_free != NULL && real_status(s->fault_free) != STATUS_GOOD)
        return real_status(s->fault_free);
    return cell_has_no_finding(design_worst(s->design)) ? STATUS_GOOD : STATUS_UNDONE;
}

/* "one pause of a worker can lose an update" */
static struct text finding_words(const struct real_finding *f)
{
    const enum real_harm harm = f->trial->plan->rules->promise[f->promise].harm;
    return PHRASE("[?a second fault during a recovery|{}] can {}[?, and for good]", f->row == ROW_SEVERAL,
                  row_words[f->row].cause, real_harm_words(harm), f->is_lasting && harm != HARM_STALL);
}

static struct text why_undecided(const struct real_search *s)
{
    const struct requirement *untested = answer_first(s->design->answer, REQUIREMENT_NOT_TESTED);
    if (s->untried != NULL)
        return PHRASE(
            "no fault of the `may` line {} could be tried[?: no two processes of a node take turns to send or print]",
            s->untried->line, s->untried->scope == SCOPE_PROCESS);
    if (s->fault_free == NULL || s->pool->played <= 2)
        return PHRASE("no fault could be tried[?: no program uses the network]",
                      s->design->cell[ROW_CUT].kind == CELL_NOT_TRIED ||
                          s->design->cell[ROW_LOST].kind == CELL_NOT_TRIED);
    if (has_lone_holder(s))
        return PHRASE("only {} ever printed a line that means holding, leading or write",
                      real_node_name(s->pool->plan, lowest_bit(s->holders)));
    const struct real_rules *rules = s->pool->plan->rules;
    for (const struct real_line *l = rules->line; l < rules->line + rules->n_lines && untested != NULL; l++)
        if (l->line == untested->line && (real_longer_line(s->pool->plan, s->fault_free->run, l->text) != NULL ||
                                          real_indented_line(s->pool->plan, s->fault_free->run, l->text) != NULL))
            return real_unprinted_words(s->fault_free, l->text);
    if (untested != NULL)
        return PHRASE("no run printed the lines of this requirement: {}", untested->sentence);
    return PHRASE("some runs are undecided");
}

static struct text headline(const struct real_search *s)
{
    const struct trial *t = s->fault_free;
    if (s->findings != NULL)
        return PHRASE("NOT SAFE: {}.", finding_words(s->findings));
    if (t != NULL && real_status(t) != STATUS_GOOD)
        return PHRASE("[?UNDECIDED|ERROR]: {}.", real_status(t) == STATUS_UNDONE, real_outcome(t));
    if (status_of(s) != STATUS_GOOD && s->pool->has_stopped)
        return PHRASE("UNDECIDED: no harm was found in {#run|runs}, but the search [?was interrupted|ran out of time].",
                      s->pool->played, interrupted());
    if (status_of(s) != STATUS_GOOD)
        return PHRASE("UNDECIDED: no harm was found, but {}.", why_undecided(s));
    return PHRASE("NO HARM FOUND in {} runs with [?one or two faults|one fault] each[?, which do not repeat exactly]"
                  "[?, but a node hung in {} of them]. That is a sample, and no proof.{}",
                  s->pool->played, s->design->cell[ROW_SEVERAL].sample.played > 0, s->different != NULL, s->hung > 0,
                  s->hung, real_doubt_words(s->pool, t));
}

static void add_story(struct text *out, const struct real_finding *f)
{
    real_add_faults(out, f->trial, "  ");
    SAY(out, "  {}: {:shown}\n", f->trial->plan->rules->promise[f->promise].rule,
        real_violation_text(f->trial, f->promise));
}

static void add_head(struct real_search *s)
{
    const struct checked_file *c = (struct checked_file *)s;
    struct real_file *f = c->file;
    struct text story = {0};
    if (s->findings != NULL)
        add_story(&story, s->findings);
    else if (s->fault_free != NULL)
        real_add_problem(&story, f, s->fault_free, &s->fault_free->verdict.problem);
    checked_head(&f->out, c->k, PHRASE("[?{:shown}\n]{:shown}", f->o->n_operands > 1, f->path, headline(s)), story);
}

static bool is_for_people(const struct options *o) { return o->format == FORMAT_TEXT || o->format == FORMAT_MARKDOWN; }

static void tell_finding(struct real_search *s)
{
    struct real_file *f = ((struct checked_file *)s)->file;
    if (!is_for_people(f->o))
        return;
    looking_progress_end();
    add_head(s);
    text_wrap(&f->out, f->columns);
    (void)front_put(&f->out);
}

static bool is_first_of_its_outcome(const struct real_search *s, const struct real_finding *f)
{
    const struct real_finding *first = s->findings;
    while (!have_same_outcome(first, f))
        first = first->next;
    return first == f;
}

static void add_other_results(struct text *out, const struct checked_file *c)
{
    const struct real_search *s = &c->search;
    bool has_told_difference = s->different != NULL;
    real_add_difference(out, s->fault_free, s->different);
    for (const struct real_finding *f = s->findings; f != NULL; f = f->next) {
        if (f != s->findings && (c->file->o->verbose || is_first_of_its_outcome(s, f))) {
            SAY(out, "Also, {}:\n", finding_words(f));
            add_story(out, f);
        }
        if (!has_told_difference)
            real_add_difference(out, f->trial, f->repeated.different);
        has_told_difference |= f->repeated.different != NULL;
    }
    for (enum row row = ROW_NONE + 1; row < ROWS && real_status(s->fault_free) == STATUS_GOOD; row++)
        if (s->undecided[row] != NULL && finding_of_row(s, row) == NULL) {
            SAY(out, "Undecided: {:shown}\n", real_outcome(s->undecided[row]));
            real_add_faults(out, s->undecided[row], "  ");
            if (!c->file->o->verbose)
                break;
        }
}

static struct text notes_of(const struct checked_file *c)
{
    const struct real_search *s = &c->search;
    struct text out = {0};
    if (s->fault_free == NULL)
        return out;
    real_add_failed_nodes(&out, s->pool, s->fault_free);
    add_other_results(&out, c);
    if (s->hung > 0)
        SAY(&out,
            "Note: in {#run|runs} a node had not ended when the run did. That counts as harm only with a line such as "
            "`at end: expect count prints \"done\" >= 1`.\n",
            s->hung);
    SAY(&out, "[?Note: in {#run|runs} an `at end:` line came true only after `until`.\n]", s->late > 0, s->late);
    if (s->unreported > 0 && s->findings == NULL)
        SAY(&out,
            "Note: in {#run|runs} a write was not judged, because no line tells its token. For example: {:shown}\n",
            s->unreported, real_unreported_words(s->unreported_example));
    if (s->claim_example != NULL && s->findings == NULL)
        real_add_claim_notes(&out, s->claim_example);
    for (uint32_t rest = s->killed; rest != 0; rest &= rest - 1)
        real_add_forced_exit(&out, s->pool->plan, lowest_bit(rest));
    if (s->left > 0)
        SAY(&out,
            "At least {} runs are left, which would take about {:duration}. `may` lines or an earlier `until` make "
            "the search shorter.\n",
            s->left, ((machine_now() - c->file->began) / s->pool->played * s->left / NS_PER_S + 1) * NS_PER_S);
    if (s->findings != NULL && s->findings->trial->plan->n_faults > 0 && s->findings->row != ROW_OWN_FAULTS &&
        s->pool->plan->n_faults > 0)
        text_add(&out, "To keep the finding, paste its faults, and any `until`, in place of the file's own.\n");
    SAY(&out, "[?The `may` lines choose the faults and their lengths.\n]", s->pool->plan->rules->n_mays > 0);
    real_add_lacks(&out, s->pool->plan, &s->pool->lacks);
    text_add(&out, "Not tried: late messages, power loss, most pairs of faults, and most repeats of a request.\n");
    return out;
}

static struct text plain_notes_of(const struct checked_file *c)
{
    struct text notes = notes_of(c);
    text_wrap(&notes, SIZE_MAX);
    return notes;
}

static void add_text(struct checked_file *c)
{
    struct real_search *s = &c->search;
    const struct real_finding *first = s->findings;
    if (!s->has_told)
        add_head(s);
    if (first == NULL && s->pool->played <= 2) {
        real_add_lacks(&c->file->out, s->pool->plan, &s->pool->lacks);
        return;
    }
    struct text notes = notes_of(c), command = {0};
    SAY(&notes, "{#run|runs} of your code[?, until the search was stopped].[? ]", s->pool->played, s->pool->has_stopped,
        first != NULL);
    if (first != NULL) {
        real_add_repetition(&notes, &first->repeated);
        command = real_again(c->file, "explain", first->trial);
    }
    checked_sample_text(&c->file->out, c->k, first == NULL ? NULL : &first->cell, notes, command);
}

/* The run that shows the row's harm, or why it is undecided; else NULL. */
static const struct trial *example_of(const struct real_search *s, enum row row)
{
    return finding_of_row(s, row) != NULL ? finding_of_row(s, row)->trial : s->undecided[row];
}

/* The order of the rows in JSON and JUnit. Scripts depend on it, and on the two ids that row_id() changes. */
static const enum row data_rows[] = {ROW_NONE,         ROW_WORKER_PAUSES, ROW_WORKER_CRASHES,  ROW_CUT,
                                     ROW_LOST,         ROW_SERVER_HANGS,  ROW_SERVER_RESTARTS, ROW_PRIMARY_CUT,
                                     ROW_OWN_FAULTS,   ROW_DEPLOY,        ROW_FAILOVER,        ROW_WORKER_CLOCK,
                                     ROW_SERVER_CLOCK, ROW_SEVERAL,       ROW_PROCESS,         ROW_REBOOT,
                                     ROW_TWICE};
enum { DATA_ROWS = sizeof data_rows / sizeof *data_rows };

static const char *row_id(enum row row)
{
    if (row == ROW_PRIMARY_CUT)
        return "servers-split";
    return row == ROW_OWN_FAULTS ? "own" : row_words[row].id;
}

static void add_json_cell(struct text *out, const struct real_search *s, enum row row)
{
    static const char *const results[] = {[CELL_ABSENT] = "skipped",
                                          [CELL_NOT_TRIED] = "skipped",
                                          [CELL_NO_HARM_SEEN] = "no-harm-found",
                                          [CELL_UNDECIDED] = "undecided",
                                          [CELL_HARM] = "harm"};
    const struct check_cell *cell = &s->design->cell[row];
    const struct real_finding *f = finding_of_row(s, row);
    struct repetition repeated = {0};
    if (f != NULL)
        repeated = f->repeated;
    else if (row == ROW_NONE && s->different != NULL)
        repeated = (struct repetition){1, 0, s->different};
    JSON_BEGIN(out, "row", row_id(row), "result", results[cell->kind], "text", cell_text(s->design, row), "runs",
               cell->sample.played, "rule", f == NULL ? NULL : s->pool->plan->rules->promise[f->promise].rule);
    real_json_faults(out, example_of(s, row));
    json_number_or_null(out, "from_ns", cell->lengths.all.most > 0, cell->lengths.all.least);
    json_number_or_null(out, "to_ns", cell->lengths.all.most > 0 && cell->lengths.all.most < cell->lengths.bound,
                        cell->lengths.all.most);
    JSON_FIELDS(out, "repeats", repeated.runs, "repeats_with_harm", repeated.harmful);
    text_key_bool(out, "exact", repeated.different == NULL);
    text_char(out, '}');
}

static void add_json(const struct checked_file *c)
{
    const struct real_search *s = &c->search;
    struct text *out = &c->file->out, problem = {0};
    JSON_BEGIN(out, "v", 1, "file", c->file->path, "answer", headline(s), "status", status_of(s), "runs",
               s->pool->played);
    text_key_bool(out, "real", true);
    json_open(out, "findings", '[');
    for (const struct real_finding *f = s->findings; f != NULL; f = f->next) {
        JSON_BEGIN(out, "row", row_id(f->row), "rule", s->pool->plan->rules->promise[f->promise].rule, "text",
                   real_violation_text(f->trial, f->promise), "found_in_run", f->run);
        text_key_bool(out, "lasting", f->is_lasting);
        real_json_faults(out, f->trial);
        text_char(out, '}');
    }
    text_char(out, ']');
    json_open(out, "cells", '[');
    for (uint32_t i = 0; i < DATA_ROWS; i++)
        add_json_cell(out, s, data_rows[i]);
    text_char(out, ']');
    checked_requirements_json(out, s->design);
    if (s->fault_free != NULL)
        real_add_problem(&problem, c->file, s->fault_free, &s->fault_free->verdict.problem);
    JSON_FIELDS(out, "notes", PHRASE("{}{}", problem, plain_notes_of(c)), "not_simulated",
                real_lacks_text(s->pool->plan, &s->pool->lacks));
    text_add(out, "}\n");
}

/* Frees `message`. */
static void add_test_point(struct real_file *f, const char *name, int status, struct text message,
                           const struct trial *t)
{
    struct text detail = {0}, again = {0};
    if (t != NULL) {
        real_add_faults(&detail, t, "");
        real_add_verdict(&detail, f, t);
        text_wrap(&detail, SIZE_MAX);
        again = real_again(f, "run", t);
    }
    test_points_add(&f->points, &(struct test_point){f->path, name, status, text_c(&message), text_c(&detail),
                                                     t ? text_c(&again) : NULL, .severity = SEVERITY_NONE});
    text_done(&f->out, &message);
    text_done(&f->out, &detail);
    text_done(&f->out, &again);
}

static void add_test_points(const struct checked_file *c)
{
    static const int statuses[] = {[CELL_UNDECIDED] = STATUS_WRONG, [CELL_HARM] = STATUS_FAILED};
    const struct real_search *s = &c->search;
    const struct design *d = s->design;
    for (const enum row *row = data_rows; row < data_rows + DATA_ROWS; row++)
        if (d->cell[*row].kind > CELL_NOT_TRIED)
            add_test_point(c->file, checked_row_title(c->k, *row), statuses[d->cell[*row].kind], cell_text(d, *row),
                           example_of(s, *row));
    if (status_of(s) != STATUS_GOOD && d->cell[design_worst_row(d)].kind < CELL_UNDECIDED)
        add_test_point(c->file, "requirements", STATUS_WRONG, headline(s), NULL);
}

static int write_pages(const struct checked_file *c)
{
    const struct real_search *s = &c->search;
    struct real_file *f = c->file;
    struct table_links links = {0};
    struct text story = {0};
    for (enum row row = ROW_NONE; row < ROWS; row++) {
        const struct trial *t = row == ROW_NONE && example_of(s, row) == NULL ? s->fault_free : example_of(s, row);
        if (t == NULL)
            continue;
        links.page[row] = folder_name(&f->pages, row_id(row), row_id(row));
        links.rows[0] |= ROW_BIT(row);
        if (real_write_page(f, t, links.page[row]) != STATUS_GOOD)
            return STATUS_BROKEN;
    }
    SAY(&f->index, "<h2>{:html}</h2>\n<p[? class=\"bad\"]>{:html}</p>\n", f->path, status_of(s) != STATUS_GOOD,
        headline(s));
    if (s->findings != NULL)
        story = real_violation_text(s->findings->trial, s->findings->promise);
    SAY(&f->index, "[<p>{:html}.</p>\n]", story);
    checked_requirements_html(&f->index, s->design);
    checked_table_html(&f->index, c->k, &links);
    text_add(&f->index, "<ul class=\"notes\">\n");
    checked_items_html(&f->index, c->k, plain_notes_of(c));
    text_add(&f->index, "</ul>\n");
    return STATUS_GOOD;
}

int real_command_check(struct real_file *f)
{
    struct checked *k = checked_new(&f->loaded, f->o);
    if (k == NULL)
        return front_no_memory();
    k->name[k->n++] = PHRASE("your code");
    struct checked_file c = {{.pool = &f->pool, .design = k->design, .found = tell_finding}, f, k};
    single_faults_search(&c.search);
    looking_progress_end();
    int status = status_of(&c.search);
    if (f->pool.problem.trouble == TROUBLE_NONE) {
        if (is_for_people(f->o))
            add_text(&c);
        else if (f->o->format == FORMAT_JSON)
            add_json(&c);
        else
            add_test_points(&c);
        if (f->o->output != NULL && write_pages(&c) != STATUS_GOOD)
            status = STATUS_BROKEN;
    }
    real_search_free(&c.search);
    checked_free(k);
    return status;
}
