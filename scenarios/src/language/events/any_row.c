/* SPDX-License-Identifier: MIT
 *
 * any_row.c - decides whether the trigger `before w1 updates jobs` also matches the rows of `jobs`.
 *
 * The event of `update jobs/7` names the row, but that of `update first jobs` names the table, because no row is chosen
 * yet. Existing files and saved searches count only the second kind for such a trigger. So the trigger is widened to
 * the rows (its `parts` is set) only if its thread has no statement of the second kind.
 */
#include "model/program/graph.h"
#include "scenarios/src/language/events/events.h"

static bool is_sent_as(const struct instr *k, uint16_t verb) { return step_is(k, ON_ROW) && op_of(k)->verb == verb; }

static bool names_a_row(const struct model_plan *p, const struct instr *k)
{
    const struct statement_plan *s = &p->statements[k->statement];
    return !s->waits && (k->row != NONE16 || k->job_var != NONE16 || s->key != NONE32);
}

/* Whether the actor sends such statements to the table, and each names a row. A keeper, the thread that renews a lease,
 * uses the code of its program. */
static bool sends_only_to_rows(const struct model_plan *p, const struct trigger_plan *t)
{
    bool sends = false;
    for (uint32_t i = 0; i < p->n_clients; i++) {
        uint32_t owner = p->clients[i].keeps_for == NONE16 ? i : p->clients[i].keeps_for;
        if (p->sim->threads[p->clients[i].thread].name != t->actor)
            continue;
        for (uint32_t pc = p->clients[owner].code, end = program_end(p, owner); pc < end; pc++) {
            const struct instr *k = &p->code[pc];
            if (!is_sent_as(k, t->verb) || p->tables[k->table].name != t->object)
                continue;
            if (!names_a_row(p, k))
                return false;
            sends = true;
        }
    }
    return sends;
}

static bool line_names_whole_table(const struct scenario *s, const struct line *line, const char *table)
{
    for (const struct token *t = line_start(s, line); t->kind != T_END; t++)
        if (token_is(t, table) && (t[1].kind != T_SLASH || (t[2].kind == T_OPEN && token_is(&t[3], "next"))))
            return true;
    return false;
}

/* Whether a step that this case omits names the whole table. Cases share triggers, so that step may be the target. */
static bool left_out_step_may_be_meant(const struct compile *c, const char *table)
{
    const struct line *lines = c->s->src.lines.row;
    for (uint32_t i = 0, left_out_to = 0; i < c->s->src.lines.n; i++) {
        if (lines[i].n == 0)
            continue;
        if (i >= left_out_to && !line_kept(c->s, &lines[i], c->case_index, c->off))
            left_out_to = lines[i].end;
        bool is_step = lines[i].depth > 0 || line_is_program(c->s, &lines[i]);
        if (i < left_out_to && is_step && line_names_whole_table(c->s, &lines[i], table))
            return true;
    }
    return false;
}

void widen_triggers(struct compile *c)
{
    for (uint32_t i = 0; i < c->triggers.n; i++) {
        struct trigger_plan *t = &c->triggers.row[i];
        t->parts = t->object != NONE16 && sends_only_to_rows(&c->out->model, t) &&
                   !left_out_step_may_be_meant(c, name_text(c, t->object));
    }
}
