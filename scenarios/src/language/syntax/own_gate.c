/* SPDX-License-Identifier: MIT
 *
 * own_gate.c - reads `safeguard NAME "TEXT"`, which declares a safeguard ("gate") of the file's own.
 *
 * Such a safeguard is a switch for the lines that begin with `[NAME]` (see ../gate_names.h). The declarations are read
 * before the `case` lines, which refer to them by `with` and `without`.
 */
#include "scenarios/src/language/syntax/bounds.h"
#include "scenarios/src/language/syntax/server_words.h"
#include "scenarios/src/language/syntax/tree.h"

static_assert(NAME_BYTES_MAX <= GATE_NAME_MAX, "every name can be the name of a gate");

/* `gate:` begins the program of a node with that name. */
static bool declares_gate(const struct scenario *s, const struct line *line)
{
    return line->n > 0 && !line->bad && line->depth == 0 && is_gate_word(line_start(s, line)) &&
           !line_is_program(s, line);
}

static void add_name(struct scenario *s, const struct token *name, struct diags *d)
{
    int32_t known = gate_find(&s->own_gates, name->text);
    if (known >= GATES)
        diag_add(d, token_place(name), "safeguard '%s' already exists", name->text);
    else if (known >= 0 && gate_exists(&s->own_gates, (uint32_t)known))
        diag_add(d, token_place(name), "safeguard '%s' is built in; remove this line, or choose another name",
                 name->text);
    else if (is_case_word(name))
        diag_add(d, token_place(name), "'%s' has a meaning in a 'case' line; choose another name", name->text);
    else if (gate_add(&s->own_gates, name->text) < 0)
        diag_add(d, token_place(name), "a scenario can have at most %u safeguards of its own", OWN_GATES_MAX);
    else
        s->gate_line[s->own_gates.n - 1] = (struct gate_line){token_place(name), name[1].text};
}

static void read_gate_line(struct scenario *s, const struct line *line, struct diags *d)
{
    const struct token *t = line_start(s, line);
    if (t != line_token(s, line, 0))
        diag_add(d, token_place(line_token(s, line, 0)), "'%s' applies to every case; remove the [...] before it",
                 t->text);
    if (t[1].kind != T_WORD) {
        diag_add(d, token_place(&t[1]),
                 "expected a name, as in safeguard read-again \"the worker reads the price again\"");
        return;
    }
    add_name(s, &t[1], d);
    if (t[2].kind != T_STRING || t[2].text[0] == '\0')
        diag_add(d, token_place(&t[2]), "expected a text in double quotes that says what the safeguard does");
    else if (t[3].kind != T_END)
        diag_add(d, token_place(&t[3]), "expected the end of the line");
    else
        for (const struct line *below = line + 1; below < s->src.lines.row + line->end; below++)
            if (below->n > 0)
                diag_add(d, token_place(line_token(s, below, 0)),
                         "'%s' takes no indented lines; write [%s] before each line that belongs to it", t->text,
                         t[1].text);
}

void tree_read_gates(struct scenario *s, struct diags *d)
{
    s->own_gates.built_in = source_has_replicas(&s->src) ? GATES_OF_REPLICAS : 0;
    for (uint32_t i = 0; i < s->src.lines.n; i++) {
        struct line *line = &s->src.lines.row[i];
        uint32_t before = d->total;
        if (!declares_gate(s, line))
            continue;
        read_gate_line(s, line, d);
        line->bad = d->total != before;
    }
}

/* This is only a warning, because shrinking may have removed every line that a gate marked. */
void tree_warn_of_idle_gates(struct scenario *s)
{
    for (uint32_t i = 0; i < s->own_gates.n; i++)
        if (!(scenario_gates_marked(s, 0) >> (GATES + i) & 1))
            diag_warn(&s->warnings, DIAG_WARNING, s->gate_line[i].name,
                      "safeguard '%s' changes nothing; write [%s] before each line that belongs to it",
                      s->own_gates.name[i], s->own_gates.name[i]);
}

const struct own_gates *scenario_gates(const struct scenario *s) { return &s->own_gates; }

const char *scenario_gate_name(const struct scenario *s, uint32_t gate) { return gate_name(&s->own_gates, gate); }

const char *scenario_gate_text(const struct scenario *s, uint32_t gate)
{
    ASSERT(gate < GATES + s->own_gates.n);
    return gate < GATES ? gate_table[gate].with : s->gate_line[gate - GATES].text;
}
