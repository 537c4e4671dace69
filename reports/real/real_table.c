/* SPDX-License-Identifier: MIT
 *
 * real_table.c - `check --real`: the answer and its table, as text, JSON, JUnit and a page. It never says "safe".
 */
#include "reports/cli/looking.h"
#include "reports/real/real_part.h"

enum real_result { REAL_CELL_SKIPPED, REAL_CELL_NO_HARM, REAL_CELL_UNDECIDED, REAL_CELL_HARM };

struct checked_file {
    struct real_table table; /* first, so that its callback finds the rest */
    struct real_file *file;
    enum real_row first; /* that had a finding; REAL_ROWS: none has */
};

static enum real_result result_of(const struct real_cell *cell)
{
    if (cell->finding != NULL)
        return REAL_CELL_HARM;
    if (cell->planned == 0)
        return REAL_CELL_SKIPPED;
    return cell->undecided > 0 || cell->played < cell->planned ? REAL_CELL_UNDECIDED : REAL_CELL_NO_HARM;
}

static struct text cell_words(const struct real_cell *cell)
{
    switch (result_of(cell)) {
    case REAL_CELL_HARM:
        return PHRASE("{}[? from {}][? to {}]", real_harm_label(trial_broken(cell->finding, 0)->harm), cell->from > 0,
                      duration_text(cell->from).text, cell->from > 0 && cell->to > 0, duration_text(cell->to).text);
    case REAL_CELL_UNDECIDED:
        return PHRASE("undecided: [?{} of {} runs could not be judged|only {} of {} runs were played]",
                      cell->undecided > 0, cell->undecided, cell->played, cell->played, cell->planned);
    case REAL_CELL_NO_HARM: return PHRASE("no harm in {#run|runs}", cell->played);
    default: return PHRASE("-");
    }
}

static struct text length_words(const struct real_cell *cell)
{
    return PHRASE("[?{}]", cell->longest > 0, duration_text(cell->longest).text);
}

/* If no other node ever took over, no run could have had two holders. */
static bool has_lone_holder(const struct real_table *table)
{
    return table->holders != 0 && (table->holders & (table->holders - 1)) == 0;
}

static uint32_t hung_runs(const struct real_table *table)
{
    uint32_t n = 0;
    for (enum real_row row = REAL_ROW_PAUSE; row < REAL_ROWS; row++)
        n += table->cell[row].unfinished;
    return n;
}

static int status_of(const struct checked_file *c)
{
    const struct trial *t = c->table.fault_free;
    uint32_t rows = 0;
    if (c->first != REAL_ROWS)
        return STATUS_FAILED;
    if (t == NULL || real_status(t) != STATUS_GOOD)
        return t == NULL ? STATUS_UNDONE : real_status(t);
    for (enum real_row row = REAL_ROW_NONE; row < REAL_ROWS; row++) {
        if (result_of(&c->table.cell[row]) == REAL_CELL_UNDECIDED)
            return STATUS_UNDONE;
        rows += c->table.cell[row].planned > 0;
    }
    return rows > 1 && !has_lone_holder(&c->table) ? STATUS_GOOD : STATUS_UNDONE;
}

static struct text headline(const struct checked_file *c)
{
    const struct trial *t = c->table.fault_free;
    const struct pool *pool = c->table.pool;
    if (c->first != REAL_ROWS)
        return PHRASE("NOT SAFE: {} can {}.", real_rows[c->first].one,
                      real_harm_words(trial_broken(c->table.cell[c->first].finding, 0)->harm));
    if (t != NULL && real_status(t) != STATUS_GOOD)
        return PHRASE("[?UNDECIDED|ERROR]: {}.", real_status(t) == STATUS_UNDONE, real_outcome(t));
    if (pool->has_stopped)
        return PHRASE("UNDECIDED: no harm was found in {#run|runs}, but the search [?was interrupted|ran out of time].",
                      pool->played, interrupted());
    if (status_of(c) != STATUS_GOOD && pool->played > 2 && has_lone_holder(&c->table))
        return PHRASE("UNDECIDED: no harm was found, but only {} ever printed a line that means holding.",
                      real_node_name(pool->plan, lowest_bit(c->table.holders)));
    if (status_of(c) != STATUS_GOOD)
        return PHRASE("UNDECIDED: no harm was found, but [?some runs could not be judged|no fault could be tried].",
                      pool->played > 2);
    return PHRASE("NO HARM FOUND in {} runs with one fault each[?, which do not repeat exactly]"
                  "[?, but a node hung in {} of them]. That is a sample, and no proof.{}",
                  pool->played, c->table.cell[REAL_ROW_NONE].repeated.different != NULL, hung_runs(&c->table) > 0,
                  hung_runs(&c->table), real_doubt_words(t));
}

static void add_headline(const struct checked_file *c)
{
    struct real_file *f = c->file;
    SAY(&f->out, "[?{:shown}\n]", f->o->n_operands > 1, f->path);
    text_style(&f->out, status_of(c) == STATUS_GOOD ? STYLE_BOLD : STYLE_BAD);
    SAY(&f->out, "{:shown}", headline(c));
    text_style(&f->out, STYLE_PLAIN);
    text_char(&f->out, '\n');
}

static void tell_finding(struct real_table *table, enum real_row row)
{
    struct checked_file *c = (struct checked_file *)table;
    if (c->first != REAL_ROWS)
        return;
    c->first = row;
    if (c->file->o->format != FORMAT_TEXT)
        return;
    looking_progress_end();
    add_headline(c);
    real_add_faults(&c->file->out, table->cell[row].finding, "  ");
    SAY(&c->file->out, "  {:shown}\n", real_outcome(table->cell[row].finding));
    (void)front_put(&c->file->out);
}

/* --- the formats --------------------------------------------------------------------------------------------- */

static void add_notes(struct text *out, const struct checked_file *c)
{
    const struct real_cell *cells = c->table.cell;
    uint32_t left = 0;
    bool has_told_difference = cells[REAL_ROW_NONE].repeated.different != NULL;
    real_add_failed_nodes(out, c->table.fault_free);
    real_add_difference(out, c->table.fault_free, cells[REAL_ROW_NONE].repeated.different);
    for (enum real_row row = REAL_ROW_PAUSE; row < REAL_ROWS; row++) {
        const struct trial *t = cells[row].finding != NULL ? cells[row].finding : cells[row].first_undecided;
        left += t == NULL ? cells[row].planned - cells[row].played : 0;
        if (t != NULL && row != c->first && (trial_harms(t) || real_status(c->table.fault_free) == STATUS_GOOD)) {
            SAY(out, "[?Also, {} can {}:|Undecided: {:shown}]\n", trial_harms(t), real_rows[row].one,
                trial_harms(t) ? real_harm_words(trial_broken(t, 0)->harm) : "", real_outcome(t));
            real_add_faults(out, t, "  ");
        }
        if (!has_told_difference)
            real_add_difference(out, t, cells[row].repeated.different);
        has_told_difference |= cells[row].repeated.different != NULL;
    }
    if (hung_runs(&c->table) > 0)
        SAY(out,
            "Note: in {#run|runs} a node had not ended when the run did. That counts as harm only with a line such as "
            "`at end: expect count prints \"done\" >= 1`.\n",
            hung_runs(&c->table));
    if (c->table.pool->has_stopped && left > 0)
        SAY(out,
            "At least {} runs are left, which would take about {:duration}. `may` lines or an earlier `until` make "
            "the search shorter.\n",
            left, ((looking_now() - c->file->began) / c->table.pool->played * left / NS_PER_S + 1) * NS_PER_S);
    if (c->table.pool->plan->rules->n_mays > 0)
        text_add(out, "The `may` lines choose the faults and their lengths.\n");
    text_add(out, "Not tried: several faults in one run, wrong clocks, and a request after the second of its kind.\n");
}

static void add_text(const struct checked_file *c)
{
    struct real_file *f = c->file;
    const struct trial *t = c->table.fault_free;
    if (c->first == REAL_ROWS)
        add_headline(c);
    if (c->first == REAL_ROWS && t != NULL)
        real_add_problem(&f->out, f, t, &t->verdict.problem);
    if (t == NULL || (c->first == REAL_ROWS && f->pool.played <= 2))
        return;
    SAY(&f->out, "\n  {:<24}{:<8}your code\n", "one fault", "up to");
    for (enum real_row row = REAL_ROW_NONE; row < REAL_ROWS; row++)
        if (c->table.cell[row].planned > 0)
            SAY(&f->out, "  {:<24}{:<8}{}\n", real_rows[row].name, length_words(&c->table.cell[row]),
                cell_words(&c->table.cell[row]));
    text_char(&f->out, '\n');
    add_notes(&f->out, c);
    if (c->first != REAL_ROWS)
        SAY(&f->out, "See it: {}\n", real_again(f, "explain", c->table.cell[c->first].finding));
    SAY(&f->out, "{#run|runs} of your code[?, until the search was stopped].[? ]", f->pool.played, f->pool.has_stopped,
        c->first != REAL_ROWS);
    if (c->first != REAL_ROWS)
        real_add_repetition(&f->out, &c->table.cell[c->first].repeated);
    text_char(&f->out, '\n');
}

static void add_json(const struct checked_file *c)
{
    static const char *const results[] = {"skipped", "no-harm-found", "undecided", "harm"};
    struct text *out = &c->file->out, notes = {0};
    JSON_BEGIN(out, "v", 1, "file", c->file->path, "answer", headline(c), "status", status_of(c), "runs",
               c->table.pool->played);
    text_key_bool(out, "real", true);
    json_open(out, "cells", '[');
    for (enum real_row row = REAL_ROW_NONE; row < REAL_ROWS; row++) {
        const struct real_cell *cell = &c->table.cell[row];
        JSON_BEGIN(out, "row", real_rows[row].id, "result", results[result_of(cell)], "text", cell_words(cell), "runs",
                   cell->played, "rule", cell->finding == NULL ? NULL : trial_broken(cell->finding, 0)->rule);
        real_json_faults(out, cell->finding != NULL ? cell->finding : cell->first_undecided);
        json_number_or_null(out, "from_ns", cell->from > 0, cell->from);
        json_number_or_null(out, "to_ns", cell->from > 0 && cell->to > 0, cell->to);
        JSON_FIELDS(out, "repeats", cell->repeated.runs, "repeats_with_harm", cell->repeated.harmful);
        text_key_bool(out, "exact", cell->repeated.different == NULL);
        text_char(out, '}');
    }
    text_char(out, ']');
    if (c->table.fault_free != NULL) {
        real_add_problem(&notes, c->file, c->table.fault_free, &c->table.fault_free->verdict.problem);
        add_notes(&notes, c);
    }
    JSON_FIELDS(out, "notes", notes);
    text_add(out, "}\n");
}

static void add_test_point(const struct checked_file *c, enum real_row row)
{
    static const int statuses[] = {STATUS_GOOD, STATUS_GOOD, STATUS_WRONG, STATUS_FAILED};
    const struct real_cell *cell = &c->table.cell[row];
    const struct trial *t = cell->finding != NULL ? cell->finding : cell->first_undecided;
    struct text message = cell_words(cell), detail = {0}, again = {0};
    if (t != NULL) {
        real_add_faults(&detail, t, "");
        real_add_verdict(&detail, c->file, t);
        again = real_again(c->file, "run", t);
    }
    test_points_add(&c->file->points,
                    &(struct test_point){c->file->path, real_rows[row].name, statuses[result_of(cell)],
                                         text_c(&message), text_c(&detail), t ? text_c(&again) : NULL});
    text_done(&c->file->out, &message);
    text_done(&c->file->out, &detail);
    text_done(&c->file->out, &again);
}

static int write_pages(const struct checked_file *c)
{
    struct real_file *f = c->file;
    int status = STATUS_GOOD;
    SAY(&f->index,
        "<h2>{:html}</h2>\n<p[? class=\"bad\"]>{:html}</p>\n<table><thead><tr><th scope=\"col\">One fault</th>"
        "<th scope=\"col\">Up to</th><th scope=\"col\">Your code</th></tr></thead><tbody>\n",
        f->path, status_of(c) != STATUS_GOOD, headline(c));
    for (enum real_row row = REAL_ROW_NONE; row < REAL_ROWS && status == STATUS_GOOD; row++) {
        const struct real_cell *cell = &c->table.cell[row];
        const struct trial *t = cell->finding != NULL ? cell->finding : cell->first_undecided;
        t = t == NULL && row == REAL_ROW_NONE ? c->table.fault_free : t;
        const char *name = t == NULL ? NULL : folder_name(&f->pages, real_rows[row].id, real_rows[row].id);
        status = t == NULL ? STATUS_GOOD : real_write_page(f, t, name);
        if (cell->planned > 0)
            SAY(&f->index,
                "<tr><th scope=\"row\">{:html}</th><td>{}</td><td>[<a href=\"{:link}\">]{}[?</a>]</td></tr>\n",
                real_rows[row].name, length_words(cell), name, cell_words(cell), name != NULL);
    }
    text_add(&f->index, "</tbody></table>\n");
    return status;
}

int real_command_check(struct real_file *f)
{
    struct checked_file c = {{.pool = &f->pool, .found = tell_finding}, f, REAL_ROWS};
    single_faults_search(&c.table);
    looking_progress_end();
    int status = status_of(&c);
    if (f->pool.problem.trouble == TROUBLE_NONE) {
        if (f->o->format == FORMAT_TEXT)
            add_text(&c);
        if (f->o->format == FORMAT_JSON)
            add_json(&c);
        for (enum real_row row = REAL_ROW_NONE; row < REAL_ROWS && f->o->format == FORMAT_JUNIT; row++)
            if (c.table.cell[row].planned > 0)
                add_test_point(&c, row);
        if (f->o->output != NULL && write_pages(&c) != STATUS_GOOD)
            status = STATUS_BROKEN;
    }
    real_table_free(&c.table);
    return status;
}
