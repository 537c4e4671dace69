/* SPDX-License-Identifier: MIT
 *
 * finding.c - see finding.h.
 */
#include "fuzz/real/finding.h"

#define EDGE_STEP (100 * NS_PER_MS)

bool finding_comes_before(const struct real_finding *a, const struct real_finding *b)
{
    if (a->is_lasting != b->is_lasting)
        return a->is_lasting;
    return row_rarity(a->row) < row_rarity(b->row);
}

static bool shows(const struct trial *t, const struct real_finding *f)
{
    return t != NULL && (f->is_lasting ? t->verdict.lasting : t->verdict.broken) >> f->promise & 1;
}

static struct trial *play_with_length(struct pool *pool, const struct real_finding *f, ns length)
{
    const struct draft d = draft_with_length(f->draft, length);
    return draft_play(pool, &d);
}

static ns length_of(const struct real_finding *f) { return f->draft.fault[f->draft.n - 1].length; }

static bool prefer_length(struct pool *pool, struct real_finding *f, ns length)
{
    struct trial *t = play_with_length(pool, f, length);
    if (!shows(t, f)) {
        trial_free(t);
        return false;
    }
    trial_free(f->shorter);
    f->trial = f->shorter = t;
    f->draft = draft_with_length(f->draft, length);
    return true;
}

static bool has_length(const struct real_finding *f)
{
    return f->draft.n > 0 && length_of(f) > 0 && f->draft.fault[f->draft.n - 1].action <= REAL_CUT;
}

void finding_shorten(struct pool *pool, struct real_finding *f)
{
    ns lengths[MOMENTS_MAX + 2];
    if (f->is_shortened || !has_length(f) || length_of(f) == RESTART)
        return;
    f->is_shortened = true;
    uint32_t n = lengths_of(f->trial, lengths);
    lengths[n++] = 10 * NS_PER_S; /* a timeout can run out without any event */
    lengths[n++] = 40 * NS_PER_S;
    for (uint32_t i = 0; i < n && lengths[i] < length_of(f) && !prefer_length(pool, f, lengths[i]); i++)
        continue;
    const struct draft_fault *last = &f->draft.fault[f->draft.n - 1];
    const ns round = (last->length / NS_PER_S + 1) * NS_PER_S;
    ns longest = LONGEST_FAULT;
    (void)real_may(pool->plan, last->action, last->scope, lowest_bit(last->nodes), &longest);
    if (last->length % NS_PER_S != 0 && round <= longest)
        (void)prefer_length(pool, f, round);
}

static enum finding_kind result_at(struct pool *pool, const struct real_finding *f, ns length)
{
    struct trial *t = play_with_length(pool, f, length);
    enum finding_kind kind = CELL_UNDECIDED;
    if (shows(t, f))
        kind = CELL_HARM;
    else if (t != NULL && trial_is_judged(t) && t->verdict.tested >> f->promise & 1)
        kind = CELL_NO_HARM_SEEN;
    trial_free(t);
    return kind;
}

/* The harmful end of an interval that bisection has narrowed to one step; 0: not known. */
static ns find_edge(struct pool *pool, const struct real_finding *f, ns harmless)
{
    for (ns harmful = length_of(f);;) {
        const ns middle = (harmful + harmless) / 2 / EDGE_STEP * EDGE_STEP;
        if (middle <= (harmful < harmless ? harmful : harmless))
            return harmful;
        const enum finding_kind kind = result_at(pool, f, middle);
        if (kind == CELL_UNDECIDED)
            return 0;
        if (kind == CELL_HARM)
            harmful = middle;
        else
            harmless = middle;
    }
}

void finding_find_window(struct pool *pool, struct real_finding *f, ns longest)
{
    if (!has_length(f) || longest == 0)
        return;
    const struct draft whole = draft_with_length(f->draft, longest);
    pool_foresee(pool, draft_text(pool->plan, &whole).text);
    const ns least = find_edge(pool, f, 0);
    const enum finding_kind at_longest = result_at(pool, f, longest);
    if (least == 0 || at_longest == CELL_UNDECIDED)
        return;
    const ns most = at_longest == CELL_HARM ? longest : find_edge(pool, f, longest);
    if (most > 0)
        f->cell.lengths.all = f->cell.lengths.window = (struct lengths){least, most, true};
}
