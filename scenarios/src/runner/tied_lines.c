/* SPDX-License-Identifier: MIT
 *
 * tied_lines.c - finds the tied lines (tied_lines.h): it plays the longer run without faults, and takes the lines that
 * break only after the file's own end.
 */
#include "scenarios/src/runner/tied_lines.h"

bool may_have_tied_lines(const struct compiled *c)
{
    bool has_line = c->n_expectations > 0;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        has_line |= c->model.own_lines[i].within == 0;
    return has_line && c->sim.is_seeded && c->model.tied_end > 0 && !c->model.tied_lines.is_known;
}

bool has_end_line(const struct compiled *c)
{
    bool has_line = false;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++)
        has_line |= c->model.own_lines[i].when == OWN_END;
    for (uint32_t i = 0; i < c->n_expectations; i++)
        has_line |= c->expectations[i].when == EXPECT_END;
    return has_line;
}

void tie_line(struct tied_lines *set, uint32_t line)
{
    if (set->n < TIED_LINES_MAX && !line_is_tied(set, line))
        set->line[set->n++] = line;
}

/* Separates the lines that broke by `until` from those that broke later. A line with a deadline is in neither set,
 * because the run goes on for its sake. */
static void sort_broken_lines(const struct run *r, struct tied_lines *early, struct tied_lines *late)
{
    for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++) {
        const struct own_line *l = v->invariant < INVARIANTS ? NULL
                                                             : r->evidence[v->invariant - INVARIANTS].breach.line;
        if (l != NULL && l->within == 0)
            tie_line(v->at > r->model.tied_end ? late : early, l->line);
    }
    for (uint32_t i = 0; i < r->n_misses; i++) {
        const struct expectation *e = &r->c->expectations[r->misses[i].expectation];
        if (e->when == EXPECT_ALWAYS || e->when == EXPECT_END)
            tie_line(r->misses[i].at > r->model.tied_end ? late : early, e->line);
    }
}

/* A rule breaks only once in a run, so each run shows one more of its lines. */
bool find_tied_lines(const struct compiled *c, struct tied_lines *out)
{
    struct tied_lines early = {0}, late = {0};
    for (uint32_t before = NONE32; late.n != before;) {
        struct run *r = REPLAY(CASE_COMPILED(c), .faults = NO_FAULTS, .rules.tied_lines = &late,
                               .reads.what = FOR_STATES);
        if (r == NULL)
            return false;
        before = late.n;
        sort_broken_lines(r, &early, &late);
        run_free(r);
    }
    for (uint32_t i = 0; i < late.n; i++)
        if (!line_is_tied(&early, late.line[i]))
            tie_line(out, late.line[i]);
    return true;
}
