/* SPDX-License-Identifier: MIT
 *
 * design.c - opens designs, and compares them: see design.h.
 *
 * All goes through scenario text. design_with_lines() prints the file with a cell's lines in place of its faults, and
 * parses that again. With no lines this gives the design itself, and with a cell's example it gives the run that the
 * user can replay. Designs are also compared as text, by a hash of the printed case.
 */
#include "fuzz/check/base/design.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/player.h"
#include "model/program/summary.h"
#include "scenarios/src/files/encoding.h"

static void comment_out(char *text, size_t length, const struct line_set *lines)
{
    uint32_t line = 1;
    for (size_t at = 0; at < length; at++) {
        if (text[at] == '\n')
            line++;
        else if (line_set_has(lines, line))
            text[at] = '#';
    }
}

struct design_file design_with_lines(const struct design *d, const struct check_cell *cell, struct diags *diags)
{
    struct design_file x = {0};
    const char *lines[CELL_LINES + IGNORED_MAX];
    char ignore[IGNORED_MAX][CELL_LINE_BYTES];
    uint32_t n = 0;
    for (uint32_t i = 0; d->narrowing != NULL && i < d->narrowing->n_ignored; i++) {
        (void)snprintf(ignore[i], sizeof ignore[i], "ignore %s", d->narrowing->ignored[i]);
        lines[n++] = ignore[i];
    }
    for (uint32_t i = 0; i < cell->n_lines; i++)
        lines[n++] = cell->line[i];
    x.text = design_with_faults(d->written, scenario_case_name(d->written, d->case_index), lines, n, &x.length);
    if (x.text != NULL && d->narrowing != NULL)
        comment_out(x.text, x.length, &d->narrowing->without_lines);
    *diags = (struct diags){.no_memory = x.text == NULL};
    if (x.text != NULL)
        x.scenario = (d->scored ? scenario_parse_unchecked : scenario_parse_loosely)(
            x.text, x.length, d->o->file, d->o->settings, d->o->n_settings, file_read_used, diags);
    if (x.scenario != NULL && d->narrowing != NULL)
        scenario_switch_off(x.scenario, d->case_index, d->narrowing->without_gates);
    return x;
}

static bool has_own_rule(const struct design *d)
{
    for (uint32_t i = 0; i < d->c->n_expectations; i++)
        if (d->c->expectations[i].when == EXPECT_ALWAYS)
            return true;
    return d->c->model.n_own_lines > 0;
}

static bool open_table(struct design *d, struct diags *diags)
{
    for (uint32_t row = 0; row < ROWS; row++)
        d->cell[row].kind = CELL_UNDECIDED;
    struct design_file bare = design_with_lines(d, &d->cell[ROW_NONE], diags);
    free(bare.text);
    d->bare = bare.scenario;
    d->work = d->o->work + d->o->work / 8; /* reference runs take up to a tenth of a long search */
    d->has_leaders = design_has_leaders(d->written);
    const bool has_replicas = design_has_replicas(d->written);
    for (uint32_t row = 0; row < ROWS; row++)
        if (row_is_real_only(row) || (row_needs_replicas(row) && !has_replicas)) {
            d->cell[row].kind = CELL_ABSENT;
            d->known |= ROW_BIT(row);
        }
    if (d->bare == NULL)
        return false;
    struct diags ignored;
    d->c = scenario_compile(d->bare, d->case_index, 0, 0, &ignored);
    d->judge = d->c == NULL ? NULL : result_judge_new(d->c);
    return true;
}

bool design_open(struct design *d, const struct check_options *o, const struct scenario *written, uint32_t case_index,
                 struct diags *diags)
{
    *d = (struct design){.o = o, .written = written, .case_index = case_index, .cases = UINT64_C(1) << case_index};
    return open_table(d, diags);
}

bool design_narrow(struct design *d, const struct design *whole, const struct check_options *o,
                   const struct narrowing *n)
{
    static struct diags diags;
    *d = (struct design){
        .o = o, .written = whole->written, .case_index = whole->case_index, .quick = true, .narrowing = n};
    d->is_brief = o->work < whole->o->work;
    bool opened = open_table(d, &diags);
    design_leave_out(d, ROW_OWN_FAULTS);
    return opened;
}

void answer_free(struct answer *a)
{
    if (a != NULL)
        arena_free(&a->arena);
    free(a);
}

void design_close(struct design *d)
{
    answer_free(d->answer);
    free(d->failures);
    d->failures = NULL;
    result_judge_free(d->judge);
    compiled_free(d->c);
    d->answer = NULL;
    d->judge = NULL;
    d->c = NULL;
    scenario_free(d->bare);
    d->bare = NULL;
}

void design_leave_out(struct design *d, enum row first)
{
    for (uint32_t row = first; row < ROWS; row++) {
        d->cell[row].kind = CELL_ABSENT;
        d->known |= ROW_BIT(row);
    }
}

/* Adds the words of a `case` line to h, except `with`, `without` and the names of gates. */
static uint64_t hash_but_gates(const struct design *d, uint64_t h, const char *line, size_t length)
{
    for (size_t at = 0, n; at < length; at += n + 1) {
        char word[GATE_NAME_MAX + 2];
        n = strcspn(line + at, " #\n");
        (void)snprintf(word, sizeof word, "%.*s", (int)n, line + at);
        if (strcmp(word, "with") != 0 && strcmp(word, "without") != 0 && gate_find(scenario_gates(d->bare), word) < 0)
            h = hash_step(h, hash_bytes(line + at, n));
    }
    return h;
}

/* Adds one line of a printed case to h. The printer keeps the user's comments. A comment behind a step is hashed with
 * it, because a `#` may also be part of a string or of a count such as `#2`. */
static uint64_t hash_line(const struct design *d, uint64_t h, const char *line, bool with_gates)
{
    const char first = line[strspn(line, " ")];
    const bool is_blank_or_comment = first == '\n' || first == '#';
    if (is_blank_or_comment)
        return h;
    const bool is_case = strncmp(line, "case ", strlen("case ")) == 0;
    if (is_case) { /* its name is left out */
        line += strlen("case ");
        line += strcspn(line, " \n");
    }
    size_t length = strcspn(line, is_case ? "#\n" : "\n");
    while (length > 0 && line[length - 1] == ' ')
        length--;
    return is_case && !with_gates ? hash_but_gates(d, h, line, length) : hash_step(h, hash_bytes(line, length));
}

/* Designs with the same hash share a verdict. So it may leave out only what cannot change a run, such as the name of
 * the case. To hash too much only costs a second search. */
static uint64_t hash_case(const struct design *d, bool with_gates)
{
    size_t n;
    char *text = scenario_print_found(d->bare, d->case_index, &(struct finding){.claim = "holds"}, &n);
    if (text == NULL)
        return d->case_index + UINT64_C(1); /* it differs from the other cases of its file */
    /* The printed claim is only "holds". It lacks the warnings that the case watches, as in `violates RULE`, and those
     * that it makes harm, as in `holds and RULE`. */
    uint64_t h = d->c == NULL ? 0 : hash_step(hash_step(0, d->c->signs), d->c->required);
    for (const char *line = text; line < text + n; line += strcspn(line, "\n") + 1)
        h = hash_line(d, h, line, with_gates);
    free(text);
    return h;
}

/* The printed case lacks the safeguards that change nothing. But a case that names one is meant as another design. */
uint64_t design_hash(const struct design *d)
{
    const uint64_t h = hash_case(d, true);
    return d->c == NULL ? h : hash_step(hash_step(h, d->c->asked_for), d->c->declined);
}

struct design_kin design_kin(const struct design *d)
{
    const struct compiled *c = d->c;
    if (c == NULL)
        return (struct design_kin){0};
    /* Kin share a cell if its search has asked for no gate in which they differ. But gates also act in two ways of
     * which no search knows, so these go into the hash. */
    uint64_t hash = hash_case(d, false);
    const bool has_more_faults = gates_only_assumed(&c->model) != 0; /* a table may lose its memory */
    if (has_more_faults)
        hash = hash_step(hash, LOSING_MEMORY);
    if (d->judge != NULL) /* it has found out which data never stops changing, by runs of its own */
        hash = hash_step(hash, result_hash_of_unsettled(d->judge));
    return (struct design_kin){.hash = hash,
                               .removed = c->model.removed,
                               .off_for_all = c->model.off_for_all,
                               .off_for_some = c->model.off_for_some,
                               .harms = design_harms(d, c),
                               .lesser = design_lesser(d, c)};
}

bool design_has_subject(const struct design *d)
{
    return d->judge == NULL || n_resources(&d->c->model) > 0 || plan_states(&d->c->model) != 0 ||
           plan_does(&d->c->model, CHANGES_DATA) || has_own_rule(d);
}

rule_set design_harms(const struct design *d, const struct compiled *c)
{
    return d->narrowing != NULL ? d->narrowing->wanted : threshold_rules(c, THRESHOLD_HARM);
}

/* The mere belief to hold a lock is not shown, because a program that ends without a release believes for ever. */
rule_set design_lesser(const struct design *d, const struct compiled *c)
{
    if (d->narrowing != NULL)
        return 0;
    const rule_set overlaps = c->model.leadership != 0 ? OVERLAP_RULES : RULE_BIT(INV_SINGLE_ACTOR);
    return (overlaps | rules_usually(SEVERITY_BROKEN_PROMISE) | WHOLE_WORK_WANTED | EXCUSED_WANTED) &
           ~design_harms(d, c);
}

bool design_has_harm(const struct design *d, row_set rows)
{
    for (uint32_t row = 0; row < ROWS; row++)
        if (rows & ROW_BIT(row) && d->cell[row].kind == CELL_HARM)
            return true;
    return false;
}
