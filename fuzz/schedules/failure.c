/* SPDX-License-Identifier: MIT
 *
 * failure.c - see failure.h.
 */
#include "fuzz/schedules/failure.h"

#include <string.h>

#include "model/world/state.h"

struct failure failure_named(const struct compiled *c, struct culprit what)
{
    if (what.invariant >= RULES && what.invariant < EXCUSED)
        return (struct failure){.rule = RULE_ALWAYS, .line = c->expectations[what.invariant - RULES].line};
    /* A lost job names the worker that asked for it last, and so depends on when the run ends. */
    const bool has_node = what.node != NONE16 && what.invariant != INV_NO_LOST_JOB;
    return (struct failure){.rule = what.invariant, .node = has_node ? c->sim.names->text[what.node] : NULL};
}

struct failure failure_of(const struct run *r, struct culprit what)
{
    struct failure f = failure_named(r->c, what);
    if (f.rule == INV_ASSERTION && r->model.native != NULL)
        f.death = r->model.native->code->first_death(r->sim);
    if (f.rule == INV_ASSERTION)
        f.line = m_of(r->sim)->state->false_line;
    else if (f.rule >= INVARIANTS && f.rule < RULES && r->evidence[f.rule - INVARIANTS].breach.line != NULL)
        f.line = r->evidence[f.rule - INVARIANTS].breach.line->line;
    return f;
}

bool same_failure(struct failure wanted, struct failure seen)
{
    return seen.rule == wanted.rule && seen.severity >= wanted.severity &&
           (wanted.line == 0 || seen.line == wanted.line) && (wanted.death == 0 || seen.death == wanted.death) &&
           (wanted.node == NULL || (seen.node != NULL && strcmp(seen.node, wanted.node) == 0));
}

ns run_violates_at(const struct run *r, struct failure wanted)
{
    for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++)
        if (same_failure(wanted, failure_of(r, (struct culprit){v->invariant, v->node})))
            return v->at;
    return NS_NEVER;
}
