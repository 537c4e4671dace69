/* SPDX-License-Identifier: MIT
 *
 * caveat.c - see caveat.h.
 */
#include "scenarios/runner/caveat.h"

#include <string.h>

const struct caveat_row caveat_table[CAVEAT_KINDS] = {
    [CAVEAT_OUTSIDE_RULE] = {"outside-rule", "{what} (outside a rule, so only about the file's own run)",
                             DOUBT_ONE_RUN},
    [CAVEAT_OF_ONE_RUN] = {"one-run", "{what} (only about the file's own run)", DOUBTS},
    [CAVEAT_EXCUSED_DEADLINE] = {"excused-deadline", "{what} where a fault stops the work for good", DOUBT_EXCUSED},
    [CAVEAT_EXCUSED_END] = {"excused-end", "{what} where a fault stops the work up to the end", DOUBTS},
    [CAVEAT_IGNORED_RULE] = {"ignored-rule", "{what} (by `ignore rule`)", DOUBTS},
    [CAVEAT_IGNORED_PLACE] = {"ignored-place", "the final state of {what} (by `ignore`)", DOUBTS},
};

static void add(struct arena *arena, struct caveats *all, struct caveat c)
{
    for (uint32_t i = 0; i < all->list.n && !arena->failed; i++) {
        const struct caveat *known = &all->list.row[i];
        if (known->kind == c.kind && known->line == c.line && (c.name == NULL || strcmp(known->name, c.name) == 0))
            return;
    }
    if (c.name != NULL)
        c.name = arena_text(arena, c.name, strlen(c.name));
    *LIST_ADD(arena, &all->list) = c;
}

void caveats_add_case(struct arena *arena, struct caveats *all, const struct compiled *c)
{
    for (const struct expectation *e = c->expectations; e < c->expectations + c->n_expectations; e++) {
        const bool describes_one_run = e->names_case || c->is_lesson || c->model.language < 2;
        const enum caveat_kind kind = describes_one_run ? CAVEAT_OF_ONE_RUN : CAVEAT_OUTSIDE_RULE;
        if (e->when != EXPECT_ALWAYS)
            add(arena, all, (struct caveat){.kind = kind, .line = e->line, .is_at_end = e->when == EXPECT_END});
    }
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (c->ignored_rules >> i & 1)
            add(arena, all, (struct caveat){.kind = CAVEAT_IGNORED_RULE, .name = invariant_table[i].name});
    for (uint32_t i = 0; i < NAMED_DOUBTS; i++)
        if (c->confirmed >> i & 1)
            add(arena, all, (struct caveat){.kind = CAVEAT_IGNORED_RULE, .name = doubt_rule_name[i]});
    for (uint32_t i = 0; i < c->n_ignored; i++)
        add(arena, all, (struct caveat){.kind = CAVEAT_IGNORED_PLACE, .name = c->ignored[i]});
}

void caveats_add_excused(struct arena *arena, struct caveats *all, const struct own_line *l)
{
    if (l->when == OWN_END)
        add(arena, all, (struct caveat){.kind = CAVEAT_EXCUSED_END, .line = l->line});
    else if (l->within > 0)
        add(arena, all, (struct caveat){.kind = CAVEAT_EXCUSED_DEADLINE, .line = l->line});
}
