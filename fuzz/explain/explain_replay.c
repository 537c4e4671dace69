/* SPDX-License-Identifier: MIT
 *
 * explain_replay.c - the same case once more, with a change: what the options of `fencepost run` would do.
 *
 * Nothing here takes a shorter way than the command does: the changed lines are read by the language, the case is
 * compiled and played. A command that is printed for a change cannot come out otherwise.
 */
#include <string.h>

#include "fuzz/explain/explain_part.h"
#include "fuzz/schedules/found.h"

/* --- changes --------------------------------------------------------------------------------- */

struct change change_line(struct explaining *e, uint32_t line, const char *fault)
{
    struct revision *r = arena_alloc(&e->x->arena, sizeof *r);
    if (r == NULL)
        return (struct change){0};
    *r = (struct revision){line, fault};
    return (struct change){.n = 1, .revision = r};
}

struct change change_without(struct explaining *e, const struct fault_fact *const *rows, uint32_t n)
{
    struct revision *r = arena_alloc(&e->x->arena, (n + 1) * sizeof *r);
    if (r == NULL)
        return (struct change){0};
    for (uint32_t i = 0; i < n; i++)
        r[i] = (struct revision){rows[i]->line, REVISION_NONE};
    return (struct change){.n = n, .revision = r};
}

const char *explain_line(struct explaining *e, const struct fault_plan *f, const struct trigger_plan *t)
{
    char line[FOUND_LINE_MAX];
    struct listed_fault listed = {.fault = *f};
    if (t != NULL) {
        listed.fault.at = -1;
        listed.trigger = *t;
    }
    const size_t n = fault_line_text(&e->x->c->sim, &listed, line, sizeof line);
    return n == 0 ? NULL : arena_text(&e->x->arena, line, n);
}

/* --- playing ----------------------------------------------------------------------------------- */

static bool has_line(const struct change *c, uint32_t line)
{
    for (uint32_t i = 0; i < c->n; i++)
        if (c->revision[i].line == line)
            return true;
    return false;
}

/* The revisions of both, where one line has both that of the second. */
static const struct revision *add_revisions(struct explaining *e, const struct change *base, const struct change *more,
                                            uint32_t *n)
{
    struct revision *all = arena_alloc(&e->x->arena, (base->n + more->n + 1) * sizeof *all);
    *n = 0;
    if (all == NULL)
        return NULL;
    for (uint32_t i = 0; i < base->n; i++)
        if (!has_line(more, base->revision[i].line))
            all[(*n)++] = base->revision[i];
    for (uint32_t i = 0; i < more->n; i++)
        all[(*n)++] = more->revision[i];
    return all;
}

static struct run *open_case(struct explaining *e, const struct change *change, uint32_t case_index,
                             struct replay_reads how)
{
    struct explanation *x = e->x;
    const uint64_t most = e->patient ? UINT64_MAX : EXPLAIN_EVENTS + EXPLAIN_TIMES * x->run->events;
    if (x->replays >= EXPLAIN_REPLAYS)
        return NULL;
    x->replays++;
    uint32_t n;
    const struct revision *revisions = add_revisions(e, &x->base, change, &n);
    return REPLAY(CASE_AT(x->scenario, case_index, .without = (x->base.without & ~change->put_back) | change->without,
                          .put_back = (x->base.put_back & ~change->without) | change->put_back, .n_revisions = n,
                          .revisions = revisions),
                  .end = ENDS_BY_EVENT(most), .rules = {.is_changed = true, .signs = x->signs}, .reads = how,
                  .no_memory = &e->no_memory);
}

struct run *replay_open(struct explaining *e, const struct change *change, unsigned more)
{
    return open_case(e, change, e->x->case_index, (struct replay_reads){.more = more});
}

/* --- what came of it ----------------------------------------------------------------------------- */

/* What breaks of the invariant that is explained comes before all else, and of the rest what breaks first. */
static void note_break(const struct explanation *x, const struct run *r, struct culprit what, ns at,
                       struct replayed *out)
{
    const struct failure seen = failure_of(r, what);
    const bool same = same_failure(failure_of(x->run, (struct culprit){x->invariant, NONE16}), seen);
    bool better = same && out->end != REPLAY_SAME;
    if (out->end == REPLAY_SAME && !same)
        return;
    if (!better && replay_breaks(out) && out->at <= at)
        return;
    out->end = same ? REPLAY_SAME : REPLAY_OTHER;
    out->invariant = what.invariant;
    out->at = at;
    out->node = seen.node;
}

void replay_read_outcome(struct explanation *x, const struct run *r, struct replayed *out)
{
    out->end = r->verdict == VERDICT_ERROR ? REPLAY_NO_END : REPLAY_HOLDS;
    out->fault_lasts = r->end == END_HORIZON && sim_fault_lasts(r->sim);
    if (r->verdict == VERDICT_ERROR && x->run->verdict != VERDICT_ERROR)
        return; /* the command would say so, and nothing else */
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        if (run_counts(r, i))
            note_break(x, r, (struct culprit){v->invariant, v->node}, v->at, out);
    }
    for (uint32_t i = 0; i < r->n_misses; i++) {
        uint32_t expectation = r->misses[i].expectation;
        if (r->c->expectations[expectation].when == EXPECT_ALWAYS)
            note_break(x, r, (struct culprit){RULES + expectation, NONE16}, r->misses[i].at, out);
    }
}

static void replay(struct explaining *e, uint32_t case_index, const struct change *change, bool whole,
                   struct replayed *out)
{
    *out = (struct replayed){.change = *change};
    if (e->no_memory || e->x->replays >= EXPLAIN_REPLAYS)
        return;
    out->end = REPLAY_IMPOSSIBLE;
    if (change->n > 0 && strcmp(change->revision[0].fault, REVISION_NONE) == 0) /* windows take too many runs */
        (void)restore_time_limit(e->x->c);
    struct run *r = open_case(e, change, case_index, (struct replay_reads){.what = whole ? FOR_TRACE : FOR_FINDINGS});
    if (r != NULL && r->is_cut && r->end == END_STEPS) {
        out->end = REPLAY_LONG;
    } else if (r != NULL) {
        replay_read_outcome(e->x, r, out);
        out->node = out->node == NULL ? NULL : arena_text(&e->x->arena, out->node, strlen(out->node));
        out->same_trace = whole && r->digest == e->x->run->digest;
    }
    run_free(r);
}

void replay_change(struct explaining *e, const struct change *change, bool whole, struct replayed *out)
{
    replay(e, e->x->case_index, change, whole, out);
}

void replay_case(struct explaining *e, uint32_t case_index, const struct change *change, struct replayed *out)
{
    replay(e, case_index, change, false, out);
}
