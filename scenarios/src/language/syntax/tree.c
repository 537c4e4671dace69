/* SPDX-License-Identifier: MIT
 *
 * tree.c - the header of a scenario, its cases, and which lines a case keeps.
 */
#include "scenarios/src/language/syntax/tree.h"
#include "scenarios/src/language/syntax/hints.h"

#include <string.h>

#include "scenarios/src/language/syntax/bounds.h"
#include "scenarios/src/language/syntax/situation_names.h"

#include "model/judge/rule.h"

const struct token *line_start(const struct scenario *s, const struct line *line)
{
    return skip_filters(line_token(s, line, 0));
}

static int32_t case_find(const struct scenario *s, const char *name)
{
    for (uint32_t i = 0; i < s->cases.n; i++)
        if (strcmp(s->cases.row[i].name, name) == 0)
            return (int32_t)i;
    return -1;
}

/* --- prefixes ------------------------------------------------------------------------------ */

/* One name within brackets, behind its '-' if it has one. A case of the file's own comes before a gate of the same
 * name: so a gate that a later version adds changes no old file. */
static bool prefix_holds(const struct token *t, bool minus, uint32_t case_index, uint32_t removed)
{
    if (t->value > 0)
        return t->value - 1 == (int64_t)case_index;
    return t->value < 0 && (removed >> (-1 - t->value) & 1) == minus;
}

bool line_kept(const struct scenario *s, const struct line *line, uint32_t case_index, struct gates_off off)
{
    const struct token *t = line_token(s, line, 0);
    uint32_t of_protocol = off.all | (off.any & line->lacks); /* its brackets ask its own service */
    while (t->kind == T_OPEN) {
        bool any = false, minus = false;
        for (t++; t->kind != T_CLOSE && t->kind != T_END; t++) {
            const uint32_t removed = t->origin != 0 ? of_protocol : off.any;
            if (t->kind == T_WORD)
                any |= prefix_holds(t, minus, case_index, removed) ||
                       prefix_holds(t, minus, case_index, removed ^ off.both_ways);
            minus = t->kind == T_MINUS;
        }
        if (!any)
            return false;
        t += t->kind == T_CLOSE;
    }
    return true;
}

uint32_t scenario_gates_marked(const struct scenario *s, uint32_t number)
{
    uint32_t gates = 0, end = number == 0 ? s->src.lines.n : 0;
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        if (line->number == number && line->end > end) /* expanded lines share a number */
            end = line->end;
        for (uint32_t k = 0; i < end && k < line->n && line_token(s, line, k) < line_start(s, line); k++) {
            const struct token *t = line_token(s, line, k);
            /* A protocol's line for the lack of a safeguard is not why its step fails with the safeguard. */
            bool lack = number != 0 && k > 0 && t[-1].kind == T_MINUS && t->origin != 0;
            if (t->kind == T_WORD && t->value < 0 && !lack)
                gates |= UINT32_C(1) << (-1 - t->value);
        }
    }
    return gates;
}

static void prefix_unknown(struct scenario *s, const struct token *t, struct diags *d)
{
    const char *words[CASES_MAX + GATES_MAX];
    uint32_t n = 0;
    for (uint32_t i = 0; i < s->cases.n; i++)
        words[n++] = s->cases.row[i].name;
    n += gates_list(&s->own_gates, gates_all(&s->own_gates), words + n);
    diag_unknown(d, token_place(t), "case or safeguard", t->text, words, n);
}

/* The token's value becomes 1 + the case, or -1 - the gate. */
static void check_prefix_name(struct scenario *s, struct token *t, bool minus, struct diags *d)
{
    int32_t gate = gate_find(&s->own_gates, t->text), named = case_find(s, t->text);
    if (t->origin != 0 && gate >= 0 && s->own_gates.built_in >> gate & 1) /* a protocol knows no cases */
        named = -1;
    t->value = named >= 0 && !minus ? 1 + named : gate >= 0 ? -1 - gate : 0;
    if (named >= 0 && !minus)
        return;
    if (gate >= 0 && !gate_exists(&s->own_gates, (uint32_t)gate))
        diag_add(d, token_place(t), GATE_NEEDS_REPLICAS, t->text);
    else if (named >= 0 && gate < 0)
        diag_add(d, token_place(t), "only a safeguard can take a minus; '%.60s' is a case", t->text);
    else if (gate < 0)
        prefix_unknown(s, t, d);
}

/* [a b] [-gate]: returns false and complains if the brackets are not right. */
static bool check_prefix(struct scenario *s, struct line *line, struct diags *d)
{
    uint32_t before = d->total;
    struct token *t = &s->src.tokens.row[line->first];
    while (t->kind == T_OPEN && d->total == before) {
        const struct token *open = t++;
        for (; t->kind == T_WORD || (t->kind == T_MINUS && t[1].kind == T_WORD); t++) {
            bool minus = t->kind == T_MINUS;
            t += minus;
            check_prefix_name(s, t, minus, d);
        }
        if (t->kind == T_COMMA)
            diag_add(d, token_place(t), "separate the names in a mark with spaces, as in [today fenced]");
        else if (t->kind != T_CLOSE)
            diag_add(d, token_place(t), "expected the name of a case or safeguard, or ]");
        else if (t == open + 1)
            diag_add(d, token_place(open), "[] is empty; name a case or safeguard in it");
        else
            t++;
    }
    return d->total == before;
}

/* --- cases ----------------------------------------------------------------------------------- */

struct option_row {
    const char *option, *value;
    enum gate gate;
    uint16_t clock, token_mode, count_mode;
};
static const struct option_row options[] = {
    {"clock", "monotonic", GATE_SAFE_CLOCK, CLOCK_MONOTONIC, NONE16, NONE16},
    {"clock", "wall", GATE_SAFE_CLOCK, CLOCK_WALL, NONE16, NONE16},
    {"token", "per-owner", GATE_MONOTONIC_TOKEN, NONE16, TOKEN_PER_OWNER, NONE16},
    {"token", "random", GATE_MONOTONIC_TOKEN, NONE16, TOKEN_RANDOM, NONE16},
    {"count", "reachable", GATE_STRICT_MAJORITY, NONE16, NONE16, COUNT_REACHABLE},
};
#define OPTIONS (sizeof options / sizeof *options)

#define LIST_GATES "`fencepost list safeguards` shows all"

static void safeguard_unknown(const struct token *t, const char *const *words, uint32_t n, struct diags *d)
{
    if (hint_for_word("safeguard", t->text) != NULL || nearest_word(t->text, strlen(t->text), words, n) != NULL)
        diag_unknown(d, token_place(t), "safeguard", t->text, words, n);
    else
        diag_add(d, token_place(t), "unknown safeguard '%.60s'; " LIST_GATES, t->text);
}

static void option_unknown(const struct scenario *s, const struct token *option, const struct token *value,
                           struct diags *d)
{
    const char *words[OPTIONS + INVARIANTS + GATES_MAX];
    uint32_t n = 0;
    bool known = false;
    for (size_t i = 0; i < OPTIONS; i++)
        known |= strcmp(options[i].option, option->text) == 0;
    for (size_t i = 0; i < OPTIONS; i++)
        if (known && strcmp(options[i].option, option->text) == 0)
            words[n++] = options[i].value;
        else if (!known && (n == 0 || strcmp(words[n - 1], options[i].option) != 0))
            words[n++] = options[i].option;
    for (uint32_t i = 0; i < INVARIANTS && !known; i++)
        if (rule_table[i]->takes_time)
            words[n++] = invariant_table[i].name;
    n += gates_list(&s->own_gates, known ? 0 : gates_all(&s->own_gates), words + n);
    if (known)
        diag_unknown(d, token_place(value), "value", value->text, words, n);
    else if (option->kind == T_COMMA || token_is(option, "and"))
        diag_add(d, token_place(option), "put only spaces between safeguards, as in 'with store-token lease-check'");
    else if (option->kind != T_WORD || is_case_word(option))
        diag_add(d, token_place(option), "expected the name of a safeguard after 'with'; " LIST_GATES);
    else
        safeguard_unknown(option, words, n, d);
}

static bool option_chosen(const struct option_row *o, const struct case_row *row)
{
    return (o->clock != NONE16 && o->clock == row->clock) ||
           (o->token_mode != NONE16 && o->token_mode == row->token_mode) ||
           (o->count_mode != NONE16 && o->count_mode == row->count_mode);
}

bool case_option(const struct case_row *row, uint32_t removed, uint32_t i, const char **option, const char **value)
{
    for (size_t k = 0; k < OPTIONS; k++) {
        if (!(removed >> options[k].gate & 1) || !option_chosen(&options[k], row) || i-- > 0)
            continue;
        *option = options[k].option;
        *value = options[k].value;
        return true;
    }
    return false;
}

/* RULE DURATION: the time that the rule allows. */
static const struct token *read_stated_time(struct case_row *row, uint32_t rule, const struct token *value,
                                            struct diags *d)
{
    if (value->kind != T_DURATION || value->value == 0)
        diag_add(d, token_place(value), "expected a duration longer than 0s, as in with %s 1m",
                 invariant_table[rule].name);
    else if (row->stated[rule] != 0)
        diag_add(d, token_place(value - 1), "'%s' appears twice; remove one", invariant_table[rule].name);
    row->stated[rule] = value->value;
    return value->kind == T_END ? value : value + 1;
}

static void put_back(const struct scenario *s, struct case_row *row, const struct token *t, uint32_t gate,
                     struct diags *d)
{
    const char *option, *value;
    uint32_t bit = UINT32_C(1) << gate;
    if (!gate_exists(&s->own_gates, gate))
        diag_add(d, token_place(t), GATE_NEEDS_REPLICAS, t->text);
    else if (row->with & bit)
        diag_add(d, token_place(t),
                 row->with_all ? "'all' includes '%s'; remove this name" : "'%s' appears twice; remove one", t->text);
    else if (case_option(row, bit, 0, &option, &value))
        diag_add(d, token_place(t), "'%s' contradicts 'with %s %s': keep one of the two", t->text, option, value);
    else if (row->without & bit && !row->without_all)
        diag_add(d, token_place(t), "'%s' stands after both 'without' and 'with'; keep one of the two", t->text);
    row->with |= bit;
    row->without &= ~bit;
}

static const struct token *read_option(const struct scenario *s, struct case_row *row, const struct token *t,
                                       struct diags *d)
{
    const struct token *value = t->kind == T_END ? t : t + 1;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (rule_table[i]->takes_time && token_is(t, invariant_table[i].name))
            return read_stated_time(row, i, value, d);
    if (token_is(t, "token") && token_is(value, "none")) {
        diag_add(d, token_place(t), "'token none' belongs to a lock, as in 'lock redis central ttl 30s token none'");
        return value + 1;
    }
    if (token_is(t, "all")) {
        if (row->without_all)
            diag_add(d, token_place(t), "'all' stands after both 'without' and 'with'; keep one of the two");
        row->with = gates_all(&s->own_gates) & ~row->without;
        row->with_all = true;
        return t + 1;
    }
    int32_t gate = t->kind == T_WORD ? gate_find(&s->own_gates, t->text) : -1;
    if (gate >= 0) {
        put_back(s, row, t, (uint32_t)gate, d);
        return t + 1;
    }
    for (size_t i = 0; i < OPTIONS; i++) {
        const struct option_row *o = &options[i];
        if (!token_is(t, o->option) || !token_is(value, o->value))
            continue;
        if (s->language >= 2 &&
            (row->with_all || !(row->with >> o->gate & 1))) /* the option says how the gate is lacking */
            row->without |= UINT32_C(1) << o->gate;
        if (!(row->without >> o->gate & 1))
            diag_add(d, token_place(t), "'with %s %s' needs %s to be off; write 'without %s' first", o->option,
                     o->value, gate_table[o->gate].name, gate_table[o->gate].name);
        row->clock = o->clock != NONE16 ? o->clock : row->clock;
        row->token_mode = o->token_mode != NONE16 ? o->token_mode : row->token_mode;
        row->count_mode = o->count_mode != NONE16 ? o->count_mode : row->count_mode;
        return value + 1;
    }
    option_unknown(s, t, value, d);
    return t;
}

static bool case_clause_ends(const struct token *t)
{
    return t->kind == T_END || token_is(t, "without") || token_is(t, "with") || token_is(t, "holds") ||
           token_is(t, "violates");
}

bool is_case_word(const struct token *t)
{
    for (size_t i = 0; i < OPTIONS; i++)
        if (token_is(t, options[i].option))
            return true;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (rule_table[i]->takes_time && token_is(t, invariant_table[i].name))
            return true;
    return case_clause_ends(t) || token_is(t, "all");
}

static void gate_unknown(const struct scenario *s, const struct token *t, struct diags *d)
{
    const char *words[GATES_MAX];
    uint32_t n = gates_list(&s->own_gates, gates_all(&s->own_gates), words);
    safeguard_unknown(t, words, n, d);
}

/* -1 and a problem, if the token names no gate that is built. */
static int32_t read_gate(const struct scenario *s, const struct token *t, struct diags *d)
{
    int32_t gate = gate_find(&s->own_gates, t->text);
    if (gate >= 0 && !gate_exists(&s->own_gates, (uint32_t)gate)) {
        diag_add(d, token_place(t), GATE_NEEDS_REPLICAS, t->text);
        return -1;
    }
    if (gate < 0)
        gate_unknown(s, t, d);
    return gate;
}

static const struct token *read_gates(const struct scenario *s, struct case_row *row, const struct token *t,
                                      struct diags *d)
{
    if (case_clause_ends(t))
        diag_add(d, token_place(t), "expected the name of a safeguard after 'without'");
    for (; !case_clause_ends(t); t++) {
        if (token_is(t, "all")) {
            if (row->with_all)
                diag_add(d, token_place(t), "'all' stands after both 'with' and 'without'; keep one of the two");
            row->without = gates_all(&s->own_gates) & ~row->with;
            row->without_all = true;
            continue;
        }
        int32_t gate = read_gate(s, t, d);
        if (gate >= 0 && row->with >> gate & 1 && !row->without_all && !row->with_all)
            diag_add(d, token_place(t), "'%s' stands after both 'with' and 'without'; keep one of the two", t->text);
        else if (gate >= 0 && (row->without >> gate & 1))
            diag_add(d, token_place(t),
                     row->without_all ? "'all' includes '%s'; to keep this safeguard, write 'with' before it"
                                      : "'%s' appears twice; remove one",
                     t->text);
        if (gate >= 0)
            row->without |= UINT32_C(1) << gate;
    }
    return t;
}

static const struct token *read_clauses(const struct scenario *s, struct case_row *row, const struct token *t,
                                        struct diags *d)
{
    uint32_t before = d->total;
    while ((token_is(t, "without") || token_is(t, "with")) && d->total == before) {
        bool with = token_is(t, "with");
        t = with ? read_option(s, row, t + 1, d) : read_gates(s, row, t + 1, d);
        while (with && !case_clause_ends(t) && d->total == before)
            t = read_option(s, row, t, d);
    }
    return t;
}

static void check_case_name(struct scenario *s, const struct token *t, struct diags *d)
{
    if (t->kind != T_WORD || t->text[0] == '\0')
        diag_add(d, token_place(t), "expected the name of the case");
    else if (case_find(s, t->text) >= 0)
        diag_add(d, token_place(t), "case '%.60s' already exists", t->text);
    else if (gate_find(&s->own_gates, t->text) >= GATES)
        diag_add(d, token_place(t), "'%s' is also a safeguard, so [%s] could mean both; rename the case", t->text,
                 t->text);
}

static void read_case(struct scenario *s, struct line *line, struct diags *d)
{
    uint32_t before = d->total;
    const struct token *t = line_token(s, line, 1);
    check_case_name(s, t, d);
    if (d->total == before && s->cases.n == CASES_MAX)
        diag_add(d, token_place(t), "a scenario can have at most %u cases", CASES_MAX);
    if (d->total == before) {
        struct case_row *row = LIST_ADD(&s->arena, &s->cases);
        *row = (struct case_row){.name = t->text,
                                 .line = (uint32_t)(line - s->src.lines.row),
                                 .clock = NONE16,
                                 .token_mode = NONE16,
                                 .count_mode = NONE16};
        t = read_clauses(s, row, t + 1, d);
        row->with &= ~row->without;
        row->off = gates_turned((struct gates_off){.any = gates_off_by_default(s), .all = gates_off_by_default(s)},
                                row->without, row->with);
        row->result = (uint32_t)(t - s->src.tokens.row);
        const struct token *last = line_token(s, line, line->n - 1);
        row->to_mend = token_is(t, "violates") && token_is(last, "mended") && token_is(last - 1, "until");
        static const char *const words[] = {"without", "with", "holds", "violates"};
        if (d->total == before && t->kind != T_END && !token_is(t, "holds") && !token_is(t, "violates"))
            diag_unknown(d, token_place(t), "word", t->text, words, 4);
    }
    line->bad = d->total != before;
}

/* --- the header -------------------------------------------------------------------------------- */

static const char *read_text(const struct token *t, const char *old, struct diags *d)
{
    if (old != NULL)
        diag_add(d, token_place(t), "'%s' appears twice in the file; remove one", t->text);
    else if (t[1].kind != T_STRING)
        diag_add(d, token_place(&t[1]), "expected a text in double quotes");
    else if (t[2].kind != T_END)
        diag_add(d, token_place(&t[2]), "expected the end of the line");
    else
        return t[1].text;
    return old == NULL ? "" : old;
}

static void read_decided_by(struct scenario *s, const struct token *t, struct diags *d)
{
    if (s->decided_by >= 0)
        diag_add(d, token_place(t), "'decided-by' appears twice in the file; remove one");
    else if (t[1].kind != T_WORD)
        diag_add(d, token_place(&t[1]), "expected the name of a safeguard");
    else if (t[2].kind != T_END)
        diag_add(d, token_place(&t[2]), "expected the end of the line");
    else
        s->decided_by = read_gate(s, &t[1], d);
}

static void situation_unknown(const struct token *t, const char *cell, struct diags *d)
{
    const char *names[SITUATION_CELLS];
    uint32_t n = 0;
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_is(i))
            names[n++] = situation_name(i);
    const char *near = nearest_word(cell, strlen(cell), names, n);
    if (near != NULL)
        diag_add(d, token_place(t), "no situation '%s'; did you mean '%s'?", cell, near);
    else
        diag_add(d, token_place(t), "no situation '%s'; `fencepost list situations` shows all", cell);
}

/* reach KIND PLACE "WORDS": the cell is called KIND:PLACE. */
static void read_reach(struct scenario *s, const struct token *t, struct diags *d)
{
    if (s->reach_cell != NULL) {
        diag_add(d, token_place(t), "'reach' appears twice in the file; remove one");
    } else if (t[1].kind != T_WORD || t[2].kind != T_WORD) {
        diag_add(d, token_place(t[1].kind != T_WORD ? &t[1] : &t[2]),
                 "expected a situation, as in reach pause between-check-and-act \"It pauses after its check.\"");
    } else if (t[3].kind != T_STRING || t[4].kind != T_END) {
        diag_add(d, token_place(t[3].kind != T_STRING ? &t[3] : &t[4]),
                 t[3].kind != T_STRING ? "expected a text in double quotes" : "expected the end of the line");
    } else {
        size_t kind = strlen(t[1].text), place = strlen(t[2].text);
        char *cell = arena_alloc(&s->arena, kind + place + 2);
        if (cell == NULL)
            return;
        memcpy(cell, t[1].text, kind);
        cell[kind] = ':';
        memcpy(cell + kind + 1, t[2].text, place + 1);
        if (situation_find(cell) == NONE32) {
            situation_unknown(&t[1], cell, d);
            return;
        }
        s->reach_cell = cell;
        s->reach_words = t[3].text;
    }
}

static void read_title_line(struct scenario *s, const struct token *t, struct diags *d)
{
    static const char *const words[] = {"source", "lesson", "decided-by", "reach"};
    if (t->kind == T_OPEN)
        diag_add(d, token_place(t), "the lines below 'scenario' apply to every case; remove the [...]");
    else if (token_is(t, "source"))
        s->cites = read_text(t, s->cites, d);
    else if (token_is(t, "lesson"))
        s->lesson = read_text(t, s->lesson, d);
    else if (token_is(t, "decided-by"))
        read_decided_by(s, t, d);
    else if (token_is(t, "reach"))
        read_reach(s, t, d);
    else
        diag_unknown(d, token_place(t), "word below 'scenario'", t->text, words, 4);
}

static void read_scenario(struct scenario *s, const struct line *line, struct diags *d)
{
    s->title = read_text(line_token(s, line, 0), s->title, d);
    uint32_t from = (uint32_t)(line - s->src.lines.row) + 1;
    for (uint32_t i = from; i < line->end; i++)
        if (s->src.lines.row[i].n > 0 && !s->src.lines.row[i].bad)
            read_title_line(s, line_token(s, &s->src.lines.row[i], 0), d);
}

static void read_version(struct scenario *s, struct diags *d)
{
    while (s->version < s->src.lines.n && s->src.lines.row[s->version].n == 0)
        s->version++;
    const struct line *line = s->version < s->src.lines.n ? &s->src.lines.row[s->version] : NULL;
    struct place top = {line == NULL ? 1 : line->number, 1, 1, 0};
    if (d->n > 0 && d->row[0].line <= top.line)
        return; /* the version may be on the line that the lexer refused */
    if (line == NULL || !token_is(line_token(s, line, 0), "fencepost")) {
        diag_add(d, top, "a scenario must begin with 'fencepost %d'; `fencepost new` lists files to start from",
                 LANGUAGE_VERSION);
        return;
    }
    const struct token *t = line_token(s, line, 1);
    if (t->kind != T_NUMBER || t->value < 1)
        diag_add(d, token_place(t), "expected the version, as in 'fencepost %d'", LANGUAGE_VERSION);
    else if (t->value > LANGUAGE_VERSION)
        diag_add(d, token_place(t),
                 "this file is for version %lld of the language; this program knows versions up to %d",
                 (long long)t->value, LANGUAGE_VERSION);
    else if (t[1].kind != T_END)
        diag_add(d, token_place(&t[1]), "expected the end of the line");
    s->language = (uint32_t)t->value;
}

/* In a file that seems to have no case, these messages say more than those of a later pass. */
static void find_mistyped_cases(const struct scenario *s, struct diags *d)
{
    static const char *const word = "case";
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        const struct line *line = &s->src.lines.row[i];
        bool verdict = false;
        if (line->n < 2)
            continue;
        const struct token *t = line_token(s, line, 0);
        for (const struct token *next = t + 1; next->kind != T_END && next->kind != T_COLON; next++)
            verdict |= token_is(next, "holds") || token_is(next, "violates");
        if (token_is(t, word) && line->depth > 0)
            diag_add(d, token_place(t), "this 'case' is indented; move it to the left margin");
        else if (line->depth == 0 && t->kind == T_WORD && !is_top_word(t->text) && verdict)
            diag_unknown(d, token_place(t), "statement", t->text, &word, 1);
    }
}

static void read_cases(struct scenario *s, struct diags *d)
{
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        struct line *line = &s->src.lines.row[i];
        if (line->n > 0 && !line->bad && line->depth == 0 && token_is(line_token(s, line, 0), "case"))
            read_case(s, line, d);
    }
    if (s->cases.n == 0 || s->src.lines.row[s->cases.row[0].line].implied)
        find_mistyped_cases(s, d);
}

/* Language 1 accepted such lines, and ignored them. */
static void refuse_lines_below(struct scenario *s, const struct line *line, struct diags *d)
{
    const struct line *below = line + 1, *end = s->src.lines.row + line->end;
    while (below < end && below->n == 0)
        below++;
    if (below >= end)
        return;
    const struct token *word = line_token(s, line, 0);
    const struct place at = token_place(line_token(s, below, 0));
    const char *advice = token_is(word, "case") ? "'with', 'without' and the prediction belong on the case's own line"
                                                : "move this one to the left margin";
    if (s->language >= 2)
        diag_add(d, at, "'%s' takes no indented lines; %s", word->text, advice);
    else
        diag_warn(&s->warnings, DIAG_WARNING, at, "lines indented below '%s' are ignored; %s", word->text, advice);
}

/* What stands at the left margin and belongs to every case. */
static void read_margin(struct scenario *s, struct line *line, uint32_t index, struct diags *d)
{
    const struct token *t = line_token(s, line, 0);
    const struct token *word = line_start(s, line);
    if (t != word && (token_is(word, "case") || token_is(word, "scenario") || token_is(word, "fencepost")))
        diag_add(d, token_place(t), "'%s' applies to every case; remove the [...] before it", word->text);
    else if (token_is(t, "scenario"))
        read_scenario(s, line, d);
    else if (token_is(word, "rule") && !line_is_program(s, line))
        tree_read_rule(s, line, d);
    else if (token_is(t, "fencepost") && index > s->version)
        diag_add(d, token_place(t), "'fencepost' is allowed only as the first statement");
    else if ((token_is(t, "case") || token_is(t, "fencepost") || token_is(t, "use")) && !line->implied &&
             !line_is_program(s, line))
        refuse_lines_below(s, line, d);
}

void tree_explain_stray_clauses(const struct scenario *s, struct diags *d)
{
    for (struct diag *row = d->row; row < d->row + d->n; row++)
        for (uint32_t i = 0; i < s->src.tokens.n; i++) {
            const struct token *t = &s->src.tokens.row[i];
            if (t->line != row->line || t->column != row->column || row->origin != 0 ||
                !(token_is(t, "with") || token_is(t, "without")) || t[1].kind != T_WORD)
                continue;
            if (gate_find(&s->own_gates, t[1].text) >= 0 && strstr(row->text, "the name of") == NULL)
                diag_reword(row, "'%s' belongs on the case's own line, before any prediction: case NAME %s %s holds",
                            t->text, t->text, t[1].text);
        }
}

void tree_read_header(struct scenario *s, struct diags *d)
{
    read_version(s, d);
    if (d->total > 0)
        return;
    tree_read_gates(s, d);
    read_cases(s, d);
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        struct line *line = &s->src.lines.row[i];
        if (line->n == 0 || line->bad)
            continue;
        line->bad = !check_prefix(s, line, d);
        if (line->depth == 0 && !line->bad)
            read_margin(s, line, i, d);
    }
    tree_add_end_rule(s, d);
}
