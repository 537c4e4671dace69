/* SPDX-License-Identifier: MIT
 *
 * time_until.c - when the passing of time alone makes a condition true or false, for `wait for` and `alive`.
 *
 * A condition can change only where one of its comparisons or quotients does, and the margins of a gauge say when that
 * is. So this goes from one such moment to the next, and does not miss a condition that is true only for a while.
 */
#include "model/queries/expr.h"
#include "model/tables/table_part.h"

#define FAR (NS_MAX / 2)
#define MARGINS_MAX 512
#define CHANGES_MAX (2 * MARGINS_MAX) /* only a condition that divides `now` has more */

/* What cannot be worked out counts as come, so that the caller meets the error. */
static bool has_come(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns ahead)
{
    struct value v;
    enum model_failure failure;
    scope.ahead = ahead;
    return !expr_on_server(m, &scope, expr, &v, &failure) || v.tag != TAG_BOOL || (v.v != 0) == wanted;
}

static bool reads_now(const struct model_plan *p, uint32_t expr)
{
    while (p->exprs[expr].code != EX_END && p->exprs[expr].code != EX_NOW)
        expr++;
    return p->exprs[expr].code == EX_NOW;
}

/* For a margin that is `next` one nanosecond later. */
static ns time_to_other_sign(int64_t margin, int64_t next)
{
    if (margin < 0 && next > margin)
        return (-margin - 1) / (next - margin) + 1;
    if (margin >= 0 && next < margin)
        return margin / (margin - next) + 1;
    return NS_NEVER;
}

static ns time_to_other_outcome(struct margin now, struct margin next)
{
    if (now.kind == MARGIN_SIGN || now.value == next.value)
        return time_to_other_sign(now.value, next.value);
    if (now.kind != MARGIN_QUOTIENT || now.value < 0)
        return 0;
    int64_t boundary = now.value - now.value % now.unit;
    if (next.value > now.value)
        boundary += now.unit;
    return time_to_other_sign(now.value - boundary, next.value - boundary);
}

/* How long after `ahead` the next comparison or quotient changes; NS_NEVER: none does. 0: the margins cannot tell,
 * because there are too many, or because `now` is divided into parts, as in `(now - seen) / 2`. */
static ns next_change(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns ahead)
{
    struct margin before[MARGINS_MAX], after[MARGINS_MAX];
    struct gauge first = {.row = before, .max = MARGINS_MAX}, second = {.row = after, .max = MARGINS_MAX};
    struct gauge *of_search = sim_gauge(m->s, &first);
    (void)has_come(m, scope, expr, wanted, ahead);
    sim_gauge(m->s, &second);
    const bool comes_next = has_come(m, scope, expr, wanted, ahead + 1);
    sim_gauge(m->s, of_search);
    if (comes_next || first.n != second.n)
        return 1;
    if (first.n > MARGINS_MAX)
        return 0;
    ns soonest = NS_NEVER;
    for (uint32_t i = 0; i < first.n; i++) {
        if (before[i].op != after[i].op) /* the other side of an `and` or `or` has begun to decide */
            return 1;
        const ns change = time_to_other_outcome(before[i], after[i]);
        if (change < soonest)
            soonest = change;
    }
    return soonest;
}

/* A binary search, which takes for granted that the condition changes at most once after `early`. */
static ns only_change(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted, ns early)
{
    ns late = FAR;
    if (!has_come(m, scope, expr, wanted, late))
        return NS_NEVER;
    struct gauge *of_search = sim_gauge(m->s, NULL);
    while (late - early > 1) {
        ns middle = early + (late - early) / 2;
        if (has_come(m, scope, expr, wanted, middle))
            late = middle;
        else
            early = middle;
    }
    sim_gauge(m->s, of_search);
    return late;
}

/* The gauge of a search sees both sides of each change, and not the way there. */
ns time_until(struct m *m, struct expr_scope scope, uint32_t expr, bool wanted)
{
    ASSERT(expr < m->p->n_exprs);
    ns ahead = 0;
    for (uint32_t n = 0; !has_come(m, scope, expr, wanted, ahead); n++) {
        if (!reads_now(m->p, expr))
            return NS_NEVER;
        const ns change = n < CHANGES_MAX ? next_change(m, scope, expr, wanted, ahead) : 0;
        if (change > FAR - ahead)
            return NS_NEVER;
        ahead = change > 0 ? ahead + change : only_change(m, scope, expr, wanted, ahead);
        if (ahead == NS_NEVER)
            return NS_NEVER;
        if (sim_head(m->s)->gauging.gauge != NULL)
            (void)has_come(m, scope, expr, wanted, ahead - 1);
    }
    return ahead;
}
