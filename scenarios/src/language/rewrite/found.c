/* SPDX-License-Identifier: MIT
 *
 * found.c - a finding as a file of its own: the lines that one case keeps, and what was found.
 *
 * What is left out leaves names behind that nothing uses any more, which would be errors. So the file is written,
 * read, and written again without them, until it reads well; each round leaves something out, so there is an end.
 * Lines are written roughly: the last reading prints them in canonical form.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/expansion/expand.h"
#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/syntax/print.h"

struct writer {
    const struct scenario *s, *expanded;
    const struct finding *f;
    const struct compiled *c; /* the case with its gates turned */
    uint32_t case_index;
    uint32_t removed; /* gates */
    bool guards;      /* those by gates stay */
    bool variables;   /* unused ones stay: they are only warnings, and some steps need theirs */
    bool unset;       /* it may read `my.` variables that no line sets */
    struct arena arena;
    bool keeps_columns; /* one that only expectations read: what it is set to stands in the trace, so it stays */
    bool keeps_steps;   /* those without a counterpart: they are part of the run */
    uint8_t *dropped;   /* by index of lines */
    uint8_t *gone;      /* by index of tokens */
    bool failed;        /* there is no such file */
    struct text out;
    uint32_t number;         /* of the line of `out` that comes next, from 1 */
    LIST(uint32_t) comes_of; /* by number - 1: the index of the file's line, NONE32: it is a new one */
    bool blank;              /* one is due before the next line */
};

/* --- which lines --------------------------------------------------------------------------------------- */

uint32_t scenario_part_before(const struct scenario *s, uint32_t number)
{
    s = unexpanded(s);
    for (uint32_t i = s->src.lines.n; i-- > 0;) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n == 0 || line->number >= number)
            continue;
        const struct token *t = line_start(s, line);
        if (line_is_program(s, line) || (line->depth > 0 && token_is(t, "job") && t[1].kind == T_STRING))
            return line->number;
    }
    return 0;
}

/* Where what is below the line ends: comments in front of the next line, at the depth of this one, are not below it. */
static uint32_t block_end(const struct scenario *s, uint32_t line)
{
    const struct line *lines = s->src.lines.row;
    uint32_t end = lines[line].end > line ? lines[line].end : line + 1;
    while (end > line + 1 && lines[end - 1].n == 0 && lines[end - 1].depth <= lines[line].depth)
        end--;
    return end;
}

static void drop(struct writer *g, uint32_t line)
{
    uint32_t end = block_end(g->s, line);
    for (uint32_t i = line; i < end; i++)
        g->dropped[i] = 1;
}

static void drop_number(struct writer *g, uint32_t number)
{
    for (uint32_t i = 0; i < g->s->src.lines.n; i++)
        if (g->s->src.lines.row[i].number == number)
            drop(g, i);
}

/* What is known of one pair of brackets for this case alone. */
enum guard { GUARD_TRUE, GUARD_FALSE, GUARD_OF_GATES };

/* *t: at '['; then behind ']'. */
static enum guard guard_read(const struct writer *g, const struct token **t)
{
    bool gates = false, own = false, holds = false, minus = false;
    for (++*t; (*t)->kind != T_CLOSE; ++*t) {
        if ((*t)->kind == T_WORD) {
            int64_t value = (*t)->value;
            own |= value > 0 && value - 1 == (int64_t)g->case_index;
            gates |= value < 0;
            holds |= value < 0 && (g->removed >> (-1 - value) & 1) == minus;
        }
        minus = (*t)->kind == T_MINUS;
    }
    ++*t;
    if (own || (holds && !g->guards))
        return GUARD_TRUE;
    return gates && g->guards ? GUARD_OF_GATES : GUARD_FALSE;
}

static bool guards_allow(const struct writer *g, const struct line *line)
{
    const struct token *t = line_token(g->s, line, 0);
    while (t->kind == T_OPEN)
        if (guard_read(g, &t) == GUARD_FALSE)
            return false;
    return true;
}

/* The index of the line `scenario ...`; NONE32: there is none. */
static uint32_t title_of(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->n > 0 && line->depth == 0 && token_is(line_token(s, line, 0), "scenario"))
            return i;
    }
    return NONE32;
}

static bool begins_protocol(const struct scenario *s, const struct line *line)
{
    return line->depth == 0 && is_protocol_line(source_start(&s->src, line));
}

/* Asked of the expanded file, where a `for` around the line has become its brackets. */
static bool is_requirement(const struct writer *g, const struct line *line)
{
    const struct line *expanded = source_line(&g->expanded->src, line->number);
    return g->s->language >= 2 && expanded != NULL && line_requires(g->expanded, expanded);
}

/* What a finding has no use for; the case's own line is written anew. */
static bool is_left_out(const struct writer *g, uint32_t index)
{
    const struct line *line = &g->s->src.lines.row[index];
    const struct token *t = line_start(g->s, line);
    uint32_t title = title_of(g->s);
    if (token_is(t, "for") && find_colon(t)->kind == T_COLON && find_colon(t)[1].kind != T_END)
        t = find_colon(t) + 1;
    if (!line_is_top_level(g->s, line))
        return (token_is(t, "decided-by") || token_is(t, "reach")) && title != NONE32 && index > title &&
               index < g->s->src.lines.row[title].end;
    if (t[1].kind == T_COLON || t[1].kind == T_COMMA || t[1].kind == T_DOT || t[1].kind == T_DOTS)
        return false; /* a program, whatever it is called */
    if (token_is(t, "case"))
        return g->s->cases.row[g->case_index].line != index;
    return token_is(t, "ask") || ((token_is(t, "test") || line_is_seeded(g->s, t)) && !line_is_program(g->s, line)) ||
           (line_expects(t) && !token_is(t, "always") && !is_requirement(g, line)) ||
           (token_is(t, "until") && g->f->until > 0) ||
           (token_is(t, "limit") && g->f->records > 0 && (token_is(t + 1, "events") || token_is(t + 1, "records")));
}

/* A comment that stands right above a line goes with it. */
static void drop_comments(struct writer *g)
{
    const struct line *lines = g->s->src.lines.row;
    for (uint32_t i = g->s->src.lines.n; i-- > 1;)
        if (lines[i - 1].n == 0 && !lines[i].blank_before && g->dropped[i])
            g->dropped[i - 1] = 1;
}

static void choose_lines(struct writer *g)
{
    const struct line *lines = g->s->src.lines.row;
    for (uint32_t i = 0; i < g->s->src.lines.n; i = begins_protocol(g->s, &lines[i]) ? lines[i].end : i + 1)
        if (lines[i].n > 0 && (!guards_allow(g, &lines[i]) || is_left_out(g, i)))
            drop(g, i);
    for (uint32_t i = 0; i < g->f->n_dropped; i++)
        drop_number(g, g->f->dropped[i]);
    for (uint32_t i = 0; i < g->s->src.lines.n; i++) { /* a rule needs a line */
        bool is_empty = lines[i].n > 1 && token_is(line_start(g->s, &lines[i]), "rule") &&
                        !line_is_program(g->s, &lines[i]);
        for (uint32_t k = i + 1; is_empty && k < lines[i].end; k++)
            is_empty = g->dropped[k] || lines[k].n == 0;
        if (is_empty && lines[i].end > i + 1)
            drop(g, i);
    }
}

/* Lines beside programs that a turned gate made inert do nothing; a step that it spoiled is not to be said. */
static void drop_inert(struct writer *g)
{
    for (uint32_t k = 0; k < g->c->n_inert; k++)
        for (uint32_t i = 0; i < g->s->src.lines.n; i++) {
            const struct line *line = &g->s->src.lines.row[i];
            if (line->number != g->c->inert[k])
                continue;
            g->failed |= line->depth > 0 || !is_top_word(line_start(g->s, line)->text);
            drop(g, i);
        }
}

/* --- writing --------------------------------------------------------------------------------------------- */

static void count_line(struct writer *g, uint32_t index)
{
    *LIST_ADD(&g->arena, &g->comes_of) = index;
    g->number++;
}

/* The end of a line, which came of this one of the file. */
static void end_line(struct writer *g, uint32_t index)
{
    text_add(&g->out, "\n");
    count_line(g, index);
}

static void begin_line(struct writer *g, uint32_t depth)
{
    if (g->blank && g->number > 1)
        end_line(g, NONE32);
    g->blank = false;
    for (uint32_t i = 0; i < depth; i++)
        text_add(&g->out, "  ");
}

static void write_new(struct writer *g, const char *start, const char *rest)
{
    begin_line(g, 0);
    text_add(&g->out, start);
    text_add(&g->out, rest);
    end_line(g, NONE32);
}

static void write_guard(struct writer *g, const struct token *t)
{
    const char *before = "[";
    bool minus = false;
    for (t++; t->kind != T_CLOSE; t++) {
        if (t->kind == T_WORD && t->value < 0) {
            text_add(&g->out, before);
            text_add(&g->out, minus ? "-" : "");
            text_add(&g->out, t->text);
            before = " ";
        }
        minus = t->kind == T_MINUS;
    }
    text_add(&g->out, "] ");
}

static void write_guards(struct writer *g, const struct line *line)
{
    const struct token *t = line_token(g->s, line, 0);
    while (t->kind == T_OPEN) {
        const struct token *open = t;
        if (guard_read(g, &t) == GUARD_OF_GATES)
            write_guard(g, open);
    }
}

static void write_tokens(struct writer *g, const struct line *line)
{
    LIST(struct token) kept = {0};
    for (const struct token *t = line_start(g->s, line); t->kind != T_END; t++)
        if (!g->gone[t - g->s->src.tokens.row])
            *LIST_ADD(&g->arena, &kept) = *t;
    if (!g->arena.failed && kept.n > 0)
        out_tokens(&g->out, kept.row, LIST_END(&kept));
}

/* `param NAME = VALUE`, with the value that was set. */
static bool write_param(struct writer *g, const struct line *line)
{
    const struct token *t = line_start(g->s, line), *set = line_setting(g->s, line);
    if (set == NULL)
        return false;
    out_tokens(&g->out, t, t + 3);
    text_add(&g->out, " ");
    out_setting(&g->out, set);
    return true;
}

static void write_names(struct writer *g, const char *before, uint32_t gates)
{
    for (uint32_t gate = 0; gate < GATES_MAX; gate++) {
        if (!(gates >> gate & 1))
            continue;
        text_add(&g->out, before);
        text_add(&g->out, scenario_gate_name(g->s, gate));
        before = " ";
    }
}

static void write_gates(struct writer *g)
{
    const struct model_plan *p = &g->c->model;
    uint32_t by_default = gates_off_by_default(g->s), lacked = g->s->language >= 2 ? g->c->lacks : 0;
    bool all = gates_are_most(p->off_for_all) && p->off_for_all == p->off_for_some;
    for (uint32_t i = 0; i < p->n_tables; i++) { /* for these it matters whether the case names durable-grant */
        all &= !table_is_saved_by_default(p, &p->tables[i]);
        if (p->tables[i].in_memory && p->says_durable)
            lacked |= UINT32_C(1) << GATE_DURABLE_GRANT;
    }
    if (g->s->language >= 2 && p->drains) /* only its name turns on the client's half */
        lacked |= UINT32_C(1) << GATE_DRAIN_FIRST;
    text_add(&g->out, all ? " without all" : "");
    write_names(g, " without ", all ? 0 : p->off_for_all & ~by_default);
    write_names(g, " with ",
                (all ? gates_all(&g->s->own_gates) : (by_default | lacked) & ~g->c->idle) & ~p->off_for_some);
}

static void write_options(struct writer *g, const struct case_row *row)
{
    const char *option = "", *value = "", *before = " with ";
    for (uint32_t i = 0; case_option(row, g->removed, i, &option, &value); i++) {
        text_add(&g->out, before);
        text_add(&g->out, option);
        text_add(&g->out, " ");
        text_add(&g->out, value);
        before = " ";
    }
    for (uint32_t i = 0; i < INVARIANTS; i++) {
        if (row->stated[i] == 0)
            continue;
        text_add(&g->out, before);
        text_add(&g->out, invariant_table[i].name);
        text_add(&g->out, " ");
        out_token(&g->out, &(struct token){.kind = T_DURATION, .value = row->stated[i]});
        before = " ";
    }
}

static void write_bound(struct writer *g, const char *words, struct token bound, const char *comment)
{
    if (bound.value <= 0)
        return;
    g->blank = true;
    begin_line(g, 0);
    text_add(&g->out, words);
    out_token(&g->out, &bound);
    text_add(&g->out, comment);
    end_line(g, NONE32);
    g->blank = true;
}

static void write_bounds(struct writer *g)
{
    char records[24];
    (void)snprintf(records, sizeof records, "%llu", (unsigned long long)g->f->records);
    const struct token limit = {.kind = T_NUMBER, .value = g->f->records, .text = records};
    write_bound(g, "until ", (struct token){.kind = T_DURATION, .value = g->f->until},
                g->f->exactly || g->c->lasts_until > 0 ? " exactly" : "  # a longer fault may need a later end");
    write_bound(g, "limit events ", limit, "");
    write_bound(g, "limit records ", limit, "");
}

static void write_case(struct writer *g)
{
    const struct case_row *row = &g->s->cases.row[g->case_index];
    text_add(&g->out, "case ");
    text_add(&g->out, row->name);
    write_gates(g);
    write_options(g, row);
    text_add(&g->out, " ");
    text_add(&g->out, g->f->claim);
}

/* A block that lost all its steps would not read back. One with a comment in it does. */
static void fill_empty_block(struct writer *g, uint32_t index)
{
    const struct line *line = &g->s->src.lines.row[index];
    if (line->n == 0 || !line_is_block(g->s, line))
        return;
    for (uint32_t i = index + 1, end = block_end(g->s, index); i < end; i++)
        if (!g->dropped[i])
            return;
    begin_line(g, line->depth + 1U);
    text_add(&g->out, "# no steps in this case");
    end_line(g, NONE32);
}

static void write_line(struct writer *g, uint32_t index)
{
    const struct line *line = &g->s->src.lines.row[index];
    bool is_case = g->s->cases.row[g->case_index].line == index;
    begin_line(g, line->depth);
    if (is_case) {
        write_case(g);
    } else if (line->n > 0) {
        write_guards(g, line);
        if (!write_param(g, line))
            write_tokens(g, line);
    }
    if (line->comment != NULL) {
        text_add(&g->out, line->n > 0 ? "  " : "");
        text_add(&g->out, line->comment);
    }
    end_line(g, index);
    fill_empty_block(g, index);
    if (is_case)
        write_bounds(g);
}

/* The protocols that this line defines or uses. They are copied in, so that the file works from any folder. */
static bool write_protocols(struct writer *g, uint32_t index)
{
    bool any = false;
    for (const struct protocol *p = g->s->protocols; p != NULL; p = p->next) {
        if (p->used_at == 0 ? p->line != index : p->used_at != g->s->src.lines.row[index].number)
            continue;
        g->blank = true;
        begin_line(g, 0);
        uint32_t n = out_lines(&g->out, p->src, p->line, p->used_at == 0 ? block_end(g->s, index) : p->end);
        while (n-- > 0)
            count_line(g, NONE32);
        any = g->blank = true;
    }
    return any;
}

static void write_notes(struct writer *g)
{
    g->blank |= g->f->n_notes > 0;
    for (uint32_t i = 0; i < g->f->n_notes; i++)
        write_new(g, g->f->notes[i][0] == '\0' ? "#" : "# ", g->f->notes[i]);
    g->blank |= g->f->n_notes > 0;
}

static void write_block(struct writer *g, const char *const *lines, uint32_t n)
{
    g->blank |= n > 0;
    for (uint32_t i = 0; i < n; i++)
        write_new(g, lines[i], "");
}

/* Behind which line the notes stand: the last below the title, or the version. */
static uint32_t notes_place(const struct scenario *s)
{
    uint32_t title = title_of(s);
    return title == NONE32 ? s->version : block_end(s, title) - 1;
}

static void write_all(struct writer *g)
{
    uint32_t notes = notes_place(g->s);
    drop_comments(g);
    g->out.n = 0;
    g->number = 1;
    g->comes_of.n = 0;
    g->blank = false;
    for (uint32_t i = 0; i < g->s->src.lines.n; i++) {
        g->blank |= g->s->src.lines.row[i].blank_before != 0;
        if (write_protocols(g, i))
            i = block_end(g->s, i) - 1;
        else if (!g->dropped[i] && !line_notes_finding(g->s, i))
            write_line(g, i);
        if (i == notes)
            write_notes(g);
    }
    write_block(g, &(const char *){NOTE_OF_COLUMNS}, g->keeps_columns);
    write_block(g, &(const char *){NOTE_OF_SHARED}, g->unset);
    write_block(g, &(const char *){NOTE_OF_STEPS}, g->keeps_steps);
    write_block(g, g->f->lines, g->f->n_lines);
}

/* --- what nothing uses any more ----------------------------------------------------------------------------- */

static void take_out(struct writer *g, const struct token *from, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        g->gone[from + i - g->s->src.tokens.row] = 1;
}

/* One of several names on the line goes alone. */
static void leave_node(struct writer *g, uint32_t index, const char *name)
{
    const struct token *t = line_start(g->s, &g->s->src.lines.row[index]) + 1, *at = NULL;
    uint32_t others = 0;
    for (; t->kind == T_WORD && !token_is(t, "wall") && !token_is(t, "drift") && !token_is(t, "identity"); t++) {
        bool here = strcmp(t->text, name) == 0;
        at = here ? t : at;
        others += !here && !g->gone[t - g->s->src.tokens.row];
        g->failed |= t[1].kind == T_DOTS; /* w1..w9 stays whole */
    }
    if (at == NULL)
        g->failed = true;
    else if (others > 0)
        take_out(g, at, 1);
    else
        drop(g, index);
}

/* Whether the run is the same without this line. A `let` may also ask a server, or use up a random number. */
static bool only_computes(const struct model_plan *p, uint32_t line)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++) {
        if (k->line != line)
            continue;
        if (!step_is(k, IS_SILENT) || expr_has_op(p, k->expr, EX_RANDOM) || expr_has_op(p, k->expr, EX_UNIQUE))
            return false;
    }
    return true;
}

/* `as x` goes, and the whole of `let x = ...`. */
static void leave_variable(struct writer *g, uint32_t index, const char *name)
{
    const struct token *start = line_start(g->s, &g->s->src.lines.row[index]), *t = start;
    while (t->kind != T_END && !(token_is(t, "as") && token_is(&t[1], name)))
        t++;
    if (t->kind != T_END)
        take_out(g, t, 2);
    else if (token_is(start, "let") && token_is(&start[1], name) &&
             only_computes(&g->c->model, g->s->src.lines.row[index].number))
        drop(g, index);
    else
        g->failed = true;
}

static void leave_out(struct writer *g, const struct unused *u)
{
    uint32_t number = u->place.line;
    bool column = strcmp(u->what, "column") == 0;
    uint32_t index = number == 0 || number > g->comes_of.n ? NONE32 : g->comes_of.row[number - 1];
    if (column)
        g->keeps_columns = true;
    else if (strcmp(u->what, "step") == 0)
        g->keeps_steps = true;
    else if (index == NONE32)
        g->failed = true;
    else if (strcmp(u->what, "node") == 0)
        leave_node(g, index, u->name);
    else if (strcmp(u->what, "variable") == 0)
        leave_variable(g, index, u->name);
    else
        drop(g, index);
}

/* --- rounds ----------------------------------------------------------------------------------------------------- */

/* What was written, read; NULL: it does not read. */
static struct scenario *read_back(struct writer *g)
{
    struct diags d;
    write_all(g);
    if (g->out.failed || g->arena.failed)
        return NULL;
    return scenario_read_loosely(g->out.bytes, g->out.n, &d);
}

/* The file as it reads without a problem; NULL: there is none. No round leaves out less than one token. */
static struct scenario *settle(struct writer *g)
{
    for (uint32_t round = 0; round <= g->s->src.tokens.n; round++) {
        struct scenario *s = read_back(g);
        bool settled = true;
        for (uint32_t i = 0; s != NULL && i < s->unused.n && !g->failed; i++) {
            if (g->variables && strcmp(s->unused.row[i].what, "variable") == 0)
                continue;
            leave_out(g, &s->unused.row[i]);
            settled = false;
        }
        if (settled)
            return s;
        scenario_free(s);
        if (g->failed)
            return NULL;
    }
    return NULL;
}

static struct scenario *edit(struct writer *g)
{
    g->dropped = arena_alloc(&g->arena, g->s->src.lines.n + 1);
    g->gone = arena_alloc(&g->arena, g->s->src.tokens.n + 1);
    if (g->dropped == NULL || g->gone == NULL)
        return NULL;
    choose_lines(g);
    drop_inert(g);
    return g->failed ? NULL : settle(g);
}

struct scenario *scenario_edited(const struct scenario *s, uint32_t case_index, const struct finding *f)
{
    ASSERT(case_index < s->cases.n);
    struct diags d;
    const struct compiled *c = scenario_compile(s, case_index, f->without, f->put_back, &d);
    struct scenario *edited = NULL;
    for (int attempt = 0; attempt < 8 && c != NULL && edited == NULL; attempt++) {
        struct writer g = {.s = unexpanded(s),
                           .f = f,
                           .c = c,
                           .case_index = case_index,
                           .expanded = s,
                           .removed = c->model.off_for_some,
                           .guards = attempt % 4 < 2,
                           .unset = attempt >= 4,
                           .variables = attempt % 2 == 1};
        edited = edit(&g);
        text_free(&g.out);
        arena_free(&g.arena);
    }
    compiled_free(c);
    return edited;
}

char *scenario_print_found(const struct scenario *s, uint32_t case_index, const struct finding *f, size_t *length)
{
    struct scenario *edited = scenario_edited(s, case_index, f);
    *length = 0;
    char *text = edited == NULL ? NULL : scenario_print(edited, length);
    scenario_free(edited);
    return text;
}
