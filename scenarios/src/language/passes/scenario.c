/* SPDX-License-Identifier: MIT
 *
 * scenario.c - the door to the language: see scenario.h.
 *
 * Reading a file compiles each of its cases once, for the checks; what a name or a line is worth is
 * decided over all of them.
 */
#include "scenarios/src/language/scenario.h"

#include <stdlib.h>
#include <string.h>

#include "model/program/summary.h"
#include "scenarios/src/language/declarations/declarations.h"
#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/programs/programs.h"
#include "scenarios/src/language/syntax/usage.h"

/* --- one case --------------------------------------------------------------------------------------- */

/* Names that records use whatever a scenario says: known before any line is read. */
static void intern_fixed(struct compile *c)
{
    static const char *const words[] = {
        "net",    "unsynced", "everything", "none",   "ask",     "grant",    "turn",      "queued",   "refusal",
        "renew",  "extended", "release",    "freed",  "read",    "value",    "write",     "written",  "delete",
        "fence",  "ping",     "pong",       "vote",   "claim",   "job",      "heartbeat", "complete", "finished",
        "fail",   "returned", "enqueue",    "added",  "reap",    "list",     "verdict",   "requeue",  "update",
        "insert", "changed",  "row",        "failed", "expired", "operator", "enqueued"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        name_of(c, words[i]);
    for (uint32_t e = 0; e < ERRORS; e++)
        if (error_is_always_named(c, e))
            name_of(c, error_table[e].name);
    uint32_t net = symbol_make(c, "net");
    if (net != NONE32)
        symbol_at(c, net)->kinds = SYM_NET;
}

void compile_what_exists(struct compile *c)
{
    c->sync_ns = NS_PER_MS;
    c->link_default = (struct link_plan){.delay_min = NS_PER_MS, .delay_max = NS_PER_MS};
    intern_fixed(c);
    c->used_names.n = c->name_is_used.n = 0;
    declare_params(c);
    declare_warnings(c);
    declare_all(c);
    declare_leadership(c);
    if (c->broken || c->arena->failed)
        return;
    name_replica_events(c);
    layout_programs(c);
    layout_all(c);
    if (c->broken)
        return;
    compile_alive(c);
    compile_programs(c);
}

static void compile_all(struct compile *c)
{
    compile_what_exists(c);
    if (c->broken || c->arena->failed)
        return;
    compile_top(c);
    compile_case_line(c);
    finish_plan(c);
    c->out->used_names = c->used_names.row;
    c->out->n_used_names = c->used_names.n;
    if (c->checks != NULL && c->diags->total == 0 && !c->arena->failed)
        find_warnings(c);
}

static struct compiled *compile_case(const struct scenario *s, uint32_t i, struct gates_off off, struct checks *checks,
                                     struct diags *diags)
{
    struct arena *arena = calloc(1, sizeof *arena);
    struct compile *c = arena == NULL ? NULL : arena_alloc(arena, sizeof *c);
    struct compiled *out = c == NULL ? NULL : arena_alloc(arena, sizeof *out);
    if (out == NULL) {
        if (arena != NULL)
            arena_free(arena);
        free(arena);
        diags->no_memory = true;
        return NULL;
    }
    const struct case_row *row = &s->cases.row[i];
    *out = (struct compiled){.name = row->name, .line = s->src.lines.row[row->line].number, .arena = arena};
    out->scenario = s;
    out->misread_line = s->warnings.misread[i];
    out->own_gates = s->own_gates;
    c->s = s;
    c->case_index = i;
    c->off = off;
    c->diags = diags;
    c->checks = checks;
    c->is_variant = checks == NULL && !gates_same(off, row->off);
    c->arena = arena;
    c->out = out;
    compile_all(c);
    if (!arena->failed && diags->total == 0)
        return out;
    diags->no_memory |= arena->failed;
    compiled_free(out);
    return NULL;
}

/* how: all of the gates_off but the gates. */
static struct compiled *compile_turned(const struct scenario *s, uint32_t i, uint32_t without, uint32_t put_back,
                                       struct gates_off how, struct diags *diags)
{
    ASSERT(i < s->cases.n);
    *diags = (struct diags){0};
    struct gates_off off = gates_turned(s->cases.row[i].off, without, put_back);
    off.both_ways = how.both_ways;
    off.unseeded = how.unseeded;
    struct compiled *out = compile_case(s, i, off, NULL, diags);
    if (out != NULL) {
        out->without = without;
        out->model.removed |= without & off.any; /* it was said, even if it changes nothing */
        out->put_back = put_back;
        out->asked_for = (s->cases.row[i].with_all ? 0 : s->cases.row[i].with) | put_back;
        out->model.says_durable = out->asked_for >> GATE_DURABLE_GRANT & 1;
        out->model.drains |= (put_back | how.both_ways) >> GATE_DRAIN_FIRST & 1;
        out->declined = s->cases.row[i].without | without;
        for (uint32_t pc = 0; s->has_one_decision && pc < out->model.n_code; pc++)
            if (out->model.code[pc].op == OP_DECIDE)
                ((struct instr *)out->model.code)[pc].token_expr = NONE32;
    }
    explain_variant(s, i, off, diags);
    explain_origins(s, diags);
    explain_revisions(s, diags);
    diag_sort(diags);
    return out;
}

const struct compiled *scenario_compile(const struct scenario *s, uint32_t i, uint32_t without, uint32_t put_back,
                                        struct diags *diags)
{
    return compile_turned(s, i, without, put_back, (struct gates_off){0}, diags);
}

const struct compiled *scenario_compile_unseeded(const struct scenario *s, uint32_t i, uint32_t without,
                                                 uint32_t put_back, struct diags *diags)
{
    return compile_turned(s, i, without, put_back, (struct gates_off){.unseeded = true}, diags);
}

const struct compiled *scenario_compile_both_ways(const struct scenario *s, uint32_t i, uint32_t without,
                                                  uint32_t put_back, uint32_t both_ways, struct diags *diags)
{
    return compile_turned(s, i, without, put_back, (struct gates_off){.both_ways = both_ways}, diags);
}

void scenario_set_seed(struct scenario *s, const uint64_t *seed)
{
    for (; s != NULL; s = s->written)
        s->seed = seed == NULL ? 0 : *seed + 1;
}

void scenario_decide_like(struct scenario *s, const struct compiled *lesson)
{
    if (s != NULL)
        s->has_one_decision = lesson->model.decisions == 1;
}

void compiled_free(const struct compiled *c)
{
    if (c == NULL)
        return;
    struct arena *arena = c->arena;
    arena_free(arena);
    free(arena);
}

/* --- all cases ------------------------------------------------------------------------------------------ */

static void check_case(struct scenario *s, uint32_t i, struct gates_off off, struct checks *checks, struct diags *d)
{
    struct compiled *out = compile_case(s, i, off, checks, d);
    if (out != NULL && gates_same(off, s->cases.row[i].off)) {
        s->cases.row[i].idle = out->idle;
        s->cases.row[i].may_drain = plan_may_drain(&out->model);
    }
    compiled_free(out);
}

/* A fault of the first case may strike something that is gone once a gate is turned. `--without` leaves it out then. */
static bool are_about_own_faults(const struct scenario *s, const struct diags *d)
{
    for (uint32_t i = 0; i < d->n; i++) {
        const struct line *line = source_line(&s->src, d->row[i].line);
        if (line == NULL || line->depth > 0 || !line_kept(s, line, 0, s->cases.row[0].off))
            return false;
        const struct token *t = line_start(s, line);
        if (!(token_is(t, "at") || token_is(t, "before") || token_is(t, "after") || line_is_seeded(s, t)) ||
            line_expects(t))
            return false;
    }
    return !d->no_memory;
}

/* A line that no case keeps may be one for `--without`: it is checked with its gates turned. */
static void check_turned(struct scenario *s, struct checks *checks, struct diags *d)
{
    uint32_t gates = 0;
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n == 0 || checks->seen[i])
            continue;
        for (const struct token *t = line_token(s, line, 0); t < line_start(s, line); t++)
            for (uint32_t g = 0; g < GATES + s->own_gates.n; g++)
                if (token_is(t, scenario_gate_name(s, g)))
                    gates |= UINT32_C(1) << g;
    }
    for (uint32_t g = 0; g < GATES_MAX && d->total == 0; g++) {
        if (gates >> g & 1)
            check_case(s, 0, gate_flipped(s->cases.row[0].off, g), checks, d);
        if (d->total > 0 && are_about_own_faults(s, d))
            d->n = d->total = 0;
    }
}

static void check_unused(struct scenario *s, const struct checks *checks, struct diags *d)
{
    for (uint32_t i = 0; i < checks->used.n && !s->arena.failed; i++) {
        if (checks->declared.row[i].line == 0 || checks->used.row[i])
            continue;
        const char *text = checks->names.text.row[i], *colon = strchr(text, ':');
        if (checks->declared.row[i].origin != 0 || interner_find(&s->expanded_names, text, strlen(text)) != UINT32_MAX)
            continue;
        struct unused unused = {checks->declared.row[i], checks->what.row[i], colon == NULL ? text : colon + 1,
                                arena_text(&s->arena, text, colon == NULL ? 0 : (size_t)(colon - text))};
        if (strcmp(unused.what, "column") == 0 && has_note(s, NOTE_OF_COLUMNS))
            continue;
        if (s->lists_unused)
            *LIST_ADD(&s->arena, &s->unused) = unused;
        else if (strcmp(unused.what, "variable") == 0)
            diag_warn(&s->warnings, DIAG_WARNING, unused.place, "variable '%.60s' is never used", unused.name);
        else if (strcmp(unused.what, "column") == 0) /* to delete it can make a stale write harmless */
            diag_add(d, unused.place,
                     "column '%.60s' is never used; if it is data, give it a first value in its 'row' or 'insert': "
                     "%.60s none",
                     unused.name, unused.name);
        else
            diag_add(d, unused.place, "%s '%.60s' is never used", unused.what, unused.name);
        diag_is_about_name(d, unused.place);
    }
}

static void check_all(struct scenario *s, struct diags *d)
{
    struct checks checks = {.arena = &s->arena, .warnings = &s->warnings};
    checks.seen = arena_alloc(&s->arena, s->src.lines.n + 1);
    if (checks.seen == NULL)
        return;
    /* Past the tenth problem the next case would only find, and count, the same again. */
    for (uint32_t i = 0; i < s->cases.n && !d->no_memory && d->total <= DIAGS_MAX; i++)
        check_case(s, i, s->cases.row[i].off, &checks, d);
    if (d->total == 0 && !d->no_memory)
        check_turned(s, &checks, d);
    if (d->total == 0 && !d->no_memory)
        check_ask_times(&checks, d);
    if (d->total == 0 && !d->no_memory)
        check_unused(s, &checks, d);
    if (d->total == 0 && !d->no_memory)
        warn_of_texts(s, &checks);
    if (d->total == 0 && !d->no_memory)
        warn_of_lines_idle_in_all(s, &checks);
    tree_warn_of_idle_gates(s);
    diag_sort(&s->warnings);
}

void scenario_find_warnings(struct scenario *s, struct diags *warnings)
{
    struct checks checks = {.arena = &s->arena, .warnings = warnings};
    *warnings = (struct diags){0};
    checks.seen = arena_alloc(&s->arena, s->src.lines.n + 1);
    for (uint32_t i = 0; i < s->cases.n && checks.seen != NULL; i++) {
        struct diags problems = {0};
        compiled_free(compile_case(s, i, s->cases.row[i].off, &checks, &problems));
    }
    warn_of_lines_idle_in_all(s, &checks);
}

/* --- the door ---------------------------------------------------------------------------------------------- */

static void copy_settings(struct scenario *s, const struct setting *settings, uint32_t n)
{
    struct setting *copy = arena_alloc(&s->arena, (n + 1) * sizeof *copy);
    for (uint32_t i = 0; copy != NULL && i < n; i++) {
        copy[i].name = arena_text(&s->arena, settings[i].name, strlen(settings[i].name));
        copy[i].value = arena_text(&s->arena, settings[i].value, strlen(settings[i].value));
    }
    s->settings = copy;
    s->n_settings = copy == NULL ? 0 : n;
}

static void read_header(struct scenario *s, struct diags *d)
{
    if (s->arena.failed || (d->total > 0 && s->src.lines.n == 0))
        return;
    tree_read_header(s, d);
    if (s->written != NULL || !source_expands(&s->src))
        tree_read_services(s, d);
    if (s->written == NULL)
        tree_read_lesson(s, d);
    check_settings(s, d);
}

/* how: the file's name, the settings and the flags. */
static struct scenario *scenario_new(const struct scenario *how, struct diags *d)
{
    struct scenario *s = calloc(1, sizeof *s);
    if (s == NULL) {
        d->no_memory = true;
        return NULL;
    }
    s->file = arena_text(&s->arena, how->file, strlen(how->file));
    s->decided_by = -1;
    s->to_mend = -1;
    s->change = NONE32;
    s->lists_unused = how->lists_unused;
    s->checks_protocol = how->checks_protocol;
    s->seed = how->seed;
    copy_settings(s, how->settings, how->n_settings);
    return s;
}

struct scenario *scenario_expanded(struct scenario *written, struct diags *d)
{
    struct scenario *s = scenario_new(written, d);
    if (s == NULL) {
        scenario_free(written);
        return NULL;
    }
    s->written = written;
    s->warnings = written->warnings; /* some are about lines that the expansion drops */
    s->protocols = written->protocols;
    s->arena.failed |= written->arena.failed;
    expand(s, d);
    if (d->total == 0)
        read_header(s, d);
    return s;
}

bool scenario_as_released(const struct scenario *s, uint32_t release, struct scenario **out)
{
    struct diags d = {0};
    *out = NULL;
    if (s->protocols == NULL)
        return true;
    struct scenario *old = scenario_new(s, &d);
    if (old == NULL)
        return false;
    old->written = s->written;
    old->borrows_written = true;
    old->protocols = s->written->protocols;
    const bool differs = protocols_read_released(old, s, release, &d);
    if (differs) {
        expand(old, &d);
        if (d.total == 0)
            read_header(old, &d);
    }
    const bool has_memory = !old->arena.failed;
    if (has_memory && differs && d.total == 0) /* a file that needs the correction was searched by no release */
        *out = old;
    else
        scenario_free(old);
    return has_memory;
}

/* Edits need the header of the written file. The filters of a protocol are checked where it is used. */
static void read_written(struct scenario *s, file_reader reader, struct diags *d)
{
    if (text_is_protocol(s->src.text, s->src.length))
        diag_add(d, (struct place){0}, "this is a protocol, not a scenario; name a scenario that uses it");
    protocols_read(s, reader, d);
    for (const struct protocol *p = s->protocols; p != NULL; p = p->next)
        for (uint32_t i = p->line; p->used_at == 0 && i < p->end; i++)
            s->src.lines.row[i].bad = 1;
    if (d->total == 0)
        read_header(s, d);
}

static struct scenario *scenario_read(const char *text, size_t length, const struct scenario *how, file_reader reader,
                                      struct diags *d)
{
    *d = (struct diags){0};
    const struct place runs = {.line = text_is_real(text, length), .column = 1, .length = 1};
    if (runs.line != 0) {
        diag_add(d, runs,
                 "this file starts real programs, which can do all that you can. If you trust it, name it with --real "
                 "to check, fuzz, run, trace, explain or report");
        return NULL;
    }
    struct scenario *s = scenario_new(how, d);
    if (s == NULL)
        return NULL;
    source_read(&s->src, &s->arena, text, length, d);
    if (!s->arena.failed)
        imply_case(&s->src, &s->arena);
    if (d->total == 0 && !s->arena.failed && source_expands(&s->src)) {
        read_written(s, reader, d);
        s = scenario_expanded(s, d);
        if (s == NULL)
            return NULL;
    } else {
        read_header(s, d);
    }
    if (s->cases.n > 0 && !s->arena.failed && !how->unchecked)
        check_all(s, d);
    d->no_memory |= s->arena.failed;
    tree_explain_stray_clauses(unexpanded(s), d);
    explain_origins(s, d);
    explain_origins(s, &s->warnings);
    diag_sort(d);
    usage_add(d, text, length);
    if (d->total == 0 && !d->no_memory)
        return s;
    scenario_free(s);
    return NULL;
}

struct scenario *scenario_parse_using(const char *text, size_t length, const char *file, const struct setting *settings,
                                      uint32_t n_settings, file_reader reader, struct diags *diags)
{
    const struct scenario how = {.file = file, .settings = settings, .n_settings = n_settings};
    return scenario_read(text, length, &how, reader, diags);
}

struct scenario *scenario_parse(const char *text, size_t length, const char *file, const struct setting *settings,
                                uint32_t n_settings, struct diags *diags)
{
    return scenario_parse_using(text, length, file, settings, n_settings, NULL, diags);
}

struct scenario *scenario_parse_loosely(const char *text, size_t length, const char *file,
                                        const struct setting *settings, uint32_t n_settings, file_reader reader,
                                        struct diags *diags)
{
    const struct scenario how = {.file = file, .settings = settings, .n_settings = n_settings, .lists_unused = true};
    return scenario_read(text, length, &how, reader, diags);
}

struct scenario *scenario_parse_unchecked(const char *text, size_t length, const char *file,
                                          const struct setting *settings, uint32_t n_settings, file_reader reader,
                                          struct diags *diags)
{
    const struct scenario how = {.file = file, .settings = settings, .n_settings = n_settings, .unchecked = true};
    return scenario_read(text, length, &how, reader, diags);
}

struct scenario *scenario_read_loosely(const char *text, size_t length, struct diags *diags)
{
    const struct scenario how = {.file = "", .lists_unused = true};
    return scenario_read(text, length, &how, NULL, diags);
}

void scenario_check_protocol(const char *text, size_t length, struct diags *diags)
{
    const struct scenario how = {.file = "", .lists_unused = true, .checks_protocol = true};
    scenario_free(scenario_read(text, length, &how, NULL, diags));
}

void scenario_free(struct scenario *s)
{
    if (s == NULL)
        return;
    if (!s->borrows_written)
        scenario_free(s->written);
    arena_free(&s->arena);
    free(s);
}

const struct diags *scenario_warnings(const struct scenario *s) { return &s->warnings; }
const char *scenario_title(const struct scenario *s) { return s->title == NULL ? "" : s->title; }
uint32_t scenario_language(const struct scenario *s) { return s->language; }
const char *scenario_source(const struct scenario *s) { return s->cites; }
const char *scenario_lesson(const struct scenario *s) { return s->lesson; }
int32_t scenario_decided_by(const struct scenario *s) { return s->decided_by; }

const char *scenario_reach(const struct scenario *s) { return s->reach_cell; }
const char *scenario_reach_words(const struct scenario *s) { return s->reach_words; }
int32_t scenario_to_mend(const struct scenario *s) { return unexpanded(s)->to_mend; }

bool scenario_asks(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        const struct token *t = line->n > 0 && line->depth == 0 ? line_start(s, line) : NULL;
        if (t != NULL && token_is(t, "ask") && token_is(&t[1], "at"))
            return true;
    }
    return false;
}

uint32_t scenario_cases(const struct scenario *s) { return s->cases.n; }

bool scenario_has_case_line(const struct scenario *s) { return !s->src.lines.row[s->cases.row[0].line].implied; }

uint32_t scenario_gates_switched(const struct scenario *s)
{
    uint32_t gates = 0;
    for (const struct case_row *row = s->cases.row; row < LIST_END(&s->cases); row++)
        gates |= row->without_all ? UINT32_MAX : row->with | row->without;
    return gates;
}

bool scenario_case_violates(const struct scenario *s, uint32_t i)
{
    return token_is(&s->src.tokens.row[s->cases.row[i].result], "violates");
}

const char *scenario_case_name(const struct scenario *s, uint32_t i)
{
    ASSERT(i < s->cases.n);
    return s->cases.row[i].name;
}

int32_t scenario_case_find(const struct scenario *s, const char *name)
{
    for (uint32_t i = 0; i < s->cases.n; i++)
        if (strcmp(s->cases.row[i].name, name) == 0)
            return (int32_t)i;
    return -1;
}

const char *scenario_line(const struct scenario *s, uint32_t line, size_t *length)
{
    *length = 0;
    if (line == 0 || line > s->src.starts.n)
        return "";
    uint32_t from = s->src.starts.row[line - 1];
    size_t end = line < s->src.starts.n ? s->src.starts.row[line] : s->src.length;
    while (end > from && (s->src.text[end - 1] == '\n' || s->src.text[end - 1] == '\r'))
        end--;
    *length = end - from;
    return s->src.text + from;
}

uint32_t unnamed_gates(const struct compiled *c)
{
    const uint32_t drains = (uint32_t)plan_may_drain(&c->model) << GATE_DRAIN_FIRST;
    const uint32_t given = (GATES_OF_USER & gates_all(&c->own_gates)) | c->lacks | drains;
    return c->model.language > 1 ? 0 : given & ~c->model.off_for_all & ~c->idle & ~c->asked_for;
}

void scenario_switch_off(struct scenario *s, uint32_t i, uint32_t gates)
{
    s->cases.row[i].off = gates_turned(s->cases.row[i].off, gates, 0);
}
