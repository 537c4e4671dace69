/* SPDX-License-Identifier: MIT
 *
 * design.c - opens and replays designs. A design is a case without the file's own faults (check.h).
 *
 * All goes through scenario text. design_with_lines() prints the file with a cell's lines in place of its faults, and
 * parses that again. With no lines this gives the design itself, and with a cell's example it gives the run that the
 * user can replay. Designs are also compared as text, by a hash of the printed case.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/cell_search.h"
#include "fuzz/schedules/player.h"
#include "model/program/summary.h"
#include "scenarios/src/files/encoding.h"

static void comment_out(char *text, size_t length, const struct line_set *lines)
{
    uint32_t line = 1;
    for (size_t at = 0; at < length && line < LINES_MAX; at++) {
        if (text[at] == '\n')
            line++;
        else if (line_set_has(lines, line))
            text[at] = '#';
    }
}

struct cell_run design_with_lines(const struct design *d, const struct check_cell *cell, struct diags *diags)
{
    struct cell_run x = {0};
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
    struct cell_run bare = design_with_lines(d, &d->cell[ROW_NONE], diags);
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

bool design_is_decided_with(const struct design *whole, const char *may_line)
{
    static struct diags diags;
    struct check_options o = *whole->o;
    struct narrowing old_lines = {0};
    struct check_cell new_line = {0};
    struct design d = {.o = &o, .written = whole->written, .case_index = whole->case_index, .narrowing = &old_lines};
    o.work /= SHARE_ADVICE;
    o.lines = o.may_reduce = false;
    for (uint32_t i = 0; i < n_allowing(whole->c); i++)
        line_set_put(&old_lines.without_lines, whole->c->mays[i].line, true);
    cell_add_line(&new_line, may_line);
    struct cell_run changed = design_with_lines(&d, &new_line, &diags);
    const bool opened = changed.scenario != NULL && design_open(&d, &o, changed.scenario, whole->case_index, &diags);
    if (opened)
        check_table(&d, 1);
    const bool is_decided = opened && design_worst(&d) != CELL_UNDECIDED;
    design_close(&d);
    cell_run_free(&changed);
    return is_decided;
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

/* Hashes the printed case, without its name and its comments. */
static uint64_t hash_case(const struct design *d, bool with_gates)
{
    size_t n;
    char *text = scenario_print_found(d->bare, d->case_index, &(struct finding){.claim = "holds"}, &n);
    uint64_t h = d->c == NULL ? 0 : d->c->signs;
    for (const char *line = text; line != NULL && *line != '\0'; line += strcspn(line, "\n") + 1) {
        char first = line[strspn(line, " ")];
        bool is_case = strncmp(line, "case ", 5) == 0;
        line += is_case ? 5 + strcspn(line + 5, " \n") : 0;
        size_t length = strcspn(line, is_case ? "#\n" : "\n");
        while (length > 0 && line[length - 1] == ' ')
            length--;
        h = first == '#' || first == '\n' ? h
            : is_case && !with_gates      ? hash_but_gates(d, h, line, length)
                                          : hash_step(h, hash_bytes(line, length));
    }
    h = text == NULL ? d->case_index + UINT64_C(1) : h; /* an unprintable case gets its own column */
    free(text);
    return h;
}

uint64_t design_hash(const struct design *d) { return hash_case(d, true); }

struct design_kin design_kin(const struct design *d)
{
    const struct compiled *c = d->c;
    struct design_kin kin = {0};
    if (c != NULL)
        kin = (struct design_kin){hash_case(d, false),   c->model.removed,   c->model.off_for_all,
                                  c->model.off_for_some, design_harms(d, c), design_lesser(d, c)};
    if (kin.hash != 0 && gates_only_assumed(&c->model) != 0) /* with the same safeguards, it has more faults */
        kin.hash = hash_step(kin.hash, LOSING_MEMORY);
    if (kin.hash != 0 && d->judge != NULL) /* the gates that this has asked for are not among those of a cell */
        kin.hash = hash_step(kin.hash, result_hash_of_unsettled(d->judge));
    return kin;
}

bool design_has_subject(const struct design *d)
{
    return d->judge == NULL || n_resources(&d->c->model) > 0 || plan_states(&d->c->model) != 0 ||
           plan_does(&d->c->model, CHANGES_DATA) || has_own_rule(d);
}

uint64_t design_harms(const struct design *d, const struct compiled *c)
{
    return d->narrowing != NULL ? d->narrowing->wanted : threshold_rules(c, THRESHOLD_HARM);
}

/* The mere belief to hold a lock is not shown, because a program that ends without a release believes for ever. */
uint64_t design_lesser(const struct design *d, const struct compiled *c)
{
    if (d->narrowing != NULL)
        return 0;
    const rule_set overlaps = c->model.leadership != 0 ? OVERLAP_RULES : RULE_BIT(INV_SINGLE_ACTOR);
    return (overlaps | rules_usually(SEVERITY_BROKEN_PROMISE) | WHOLE_WORK_WANTED | EXCUSED_WANTED) &
           ~design_harms(d, c);
}

/* Of several findings, a cell shows the harm that it names or else the first. Without harm, it shows half-done work,
 * or else a split-brain. */
static void choose_findings(const struct check_cell *cell, uint64_t harms, uint64_t lesser, struct cell_run *out)
{
    rule_set worse = UINT64_MAX;
    out->harms = out->r->judgement.harms & harms;
    for (uint32_t i = 0; i < out->r->n_violations; i++) {
        const struct run_finding *f = &out->r->judgement.finding[i];
        if (f->severity == SEVERITY_HARM) {
            if (harms >> f->rule & 1 && (out->harm == NONE32 || RULE_BIT(f->rule) == cell->rule_bit))
                out->harm = i;
        } else if ((lesser | harms) >> f->rule & 1 && worse >> f->rule & 1) {
            out->lesser = i;
            worse = wanted_past_lesser(UINT64_MAX, RULE_BIT(f->rule));
        }
    }
    out->always_false = out->harms & ALWAYS_WANTED && out->r->n_misses > 0;
    out->fails = out->r->end == END_FAILED;
}

struct cell_run design_compile(const struct design *d, const struct check_cell *cell)
{
    static struct diags diags;
    bool own = cell->own_faults;
    struct cell_run x = own ? (struct cell_run){0} : design_with_lines(d, cell, &diags);
    x.harm = x.lesser = NONE32;
    if (own || x.scenario != NULL)
        x.c = scenario_compile(own ? d->written : x.scenario, own ? cell->own_case : d->case_index, 0, 0, &diags);
    return x;
}

struct cell_run design_replay(const struct design *d, const struct check_cell *cell)
{
    struct cell_run x = design_compile(d, cell);
    x.r = REPLAY(
        CASE_COMPILED(x.c),
        .rules = {.is_changed = true, .signs = RULES_OF_RESULTS, .leeway = cell->own_faults ? NULL : &cell->leeway});
    if (x.r != NULL)
        choose_findings(cell, design_harms(d, x.c) & ~cell->unjudged, design_lesser(d, x.c), &x);
    return x;
}

enum finding_kind cell_run_kind(const struct cell_run *x)
{
    if (x->harm != NONE32 || x->always_false || x->fails)
        return CELL_HARM;
    if (x->r == NULL || x->r->verdict == VERDICT_ERROR)
        return CELL_UNDECIDED;
    return x->lesser == NONE32                                      ? CELL_SAFE
           : x->r->violation[x->lesser].invariant == INV_WHOLE_WORK ? CELL_HALF_DONE
                                                                    : CELL_TWO_HOLDERS;
}

enum severity cell_severity(const struct design *d, const struct check_cell *cell)
{
    if (cell->kind == CELL_HARM)
        return SEVERITY_HARM;
    if (cell->kind != CELL_TWO_HOLDERS)
        return cell->kind == CELL_HALF_DONE ? SEVERITY_HALF_DONE : SEVERITY_NONE;
    struct cell_run x = design_replay(d, cell);
    const bool is_warning = x.r != NULL && x.r->judgement.severity == SEVERITY_WARNING;
    cell_run_free(&x);
    return is_warning ? SEVERITY_WARNING : SEVERITY_BROKEN_PROMISE;
}

enum severity design_severity(const struct design *d)
{
    enum severity worst = design_worst(d) == CELL_HARM ? SEVERITY_HARM : SEVERITY_NONE;
    for (uint32_t row = 0; row <= ROW_SEVERAL && worst < SEVERITY_HARM; row++) {
        const enum severity severity = cell_severity(d, &d->cell[row]);
        worst = severity > worst ? severity : worst;
    }
    return worst;
}

bool design_locks_out(const struct design *d, struct locked_out *out)
{
    uint32_t n = 0;
    bool found = false;
    struct cell_run x = design_replay(d, &(struct check_cell){0});
    const struct record *trace = x.r == NULL ? NULL : sim_trace(x.r->sim, &n);
    for (uint32_t i = 0; i < n && !found; i++) {
        const struct record *r = &trace[i];
        found = r->verb == V_REFUSES && r->tag[REFUSES_TOKEN] == TAG_NONE &&
                r->field[REFUSES_VALUE] == x.c->model.error_name[ERR_STALE_TOKEN];
        if (!found)
            continue;
        (void)append_text(out->store, sizeof out->store, 0, x.c->sim.names->text[r->actor]);
        (void)append_text(out->writer, sizeof out->writer, 0, x.c->sim.names->text[r->object]);
    }
    cell_run_free(&x);
    return found;
}

struct design_tests design_tests(const struct design *d, uint32_t case_index)
{
    struct design_tests tests = {.lines = design_fault_lines(d->written, case_index)};
    struct fault_line *all = tests.lines.list.row;
    const uint32_t n = tests.lines.list.n;
    tests.run = arena_alloc(&tests.lines.arena, (n + 1) * sizeof *tests.run);
    if (tests.lines.arena.failed)
        return tests;
    for (uint32_t i = 1; i < n; i++) /* the case's own faults come first, also those below a test */
        for (uint32_t k = i; k > 0 && all[k].test < all[k - 1].test; k--) {
            const struct fault_line moved = all[k];
            all[k] = all[k - 1];
            all[k - 1] = moved;
        }
    for (uint32_t i = 0; i < n; i++) {
        if (i == 0 || all[i].test != all[i - 1].test)
            tests.run[tests.n++].first = &all[i];
        cell_add_line(&tests.run[tests.n - 1].faults, all[i].text);
    }
    return tests;
}

void cell_run_free(struct cell_run *r)
{
    run_free(r->r);
    compiled_free(r->c);
    scenario_free(r->scenario);
    free(r->text);
}

uint32_t fault_of_line(const struct cell_run *x, const struct check_cell *faults, uint32_t i)
{
    uint32_t last = 0;
    for (size_t at = 0; at < x->length; at++)
        last += x->text[at] == '\n';
    for (uint32_t k = 0; k < x->c->sim.n_faults; k++)
        if (x->c->sim.faults[k].line == last + 1 - faults->n_lines + i)
            return k;
    return NONE32;
}
