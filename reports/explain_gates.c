/* SPDX-License-Identifier: MIT
 *
 * explain_gates.c - which gates would have stopped it and which would not; of a case that holds, which gate it rests
 * on. A gate that changes nothing is named as such, unless nothing in the file could use it.
 */
#include "fuzz/gates.h"
#include "reports/explain_part.h"
#include "reports/line.h"

#define GATES_LISTED 4 /* where a case lacks more, those that do not help would bury those that do */

static bool is_broken(const struct explanation *x) { return x->what == EXPLAINED_RULE || x->what == EXPLAINED_ALWAYS; }

static struct told *add(struct telling *k, const struct replayed *r)
{
    return telling_add_replay(k, TOLD_GATES, TOLD_SENTENCE, r, k->x->case_index);
}

/* --- a case that broke ---------------------------------------------------------------------------- */

static void tell_put_back(struct telling *k, const struct gate_fact *g)
{
    const struct explanation *x = k->x;
    struct told *row = add(k, &g->replay);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    text_add(t, gate_table[g->gate].name);
    switch ((enum replay_end)g->replay.end) {
    case REPLAY_HOLDS:
        text_add(t, " would have stopped it: ");
        text_add(t, gate_table[g->gate].with);
        break;
    case REPLAY_OTHER:
        text_add(t, " would have stopped this, but then ");
        told_outcome(t, x, &g->replay);
        break;
    case REPLAY_SAME:
        text_add(t, g->replay.same_trace ? " would have changed nothing" : " would not have stopped it: ");
        if (!g->replay.same_trace)
            told_outcome(t, x, &g->replay);
        break;
    default: text_add(t, " gives no verdict when it is switched on alone: "); told_outcome(t, x, &g->replay);
    }
    text_char(t, '.');
}

static void tell_pair(struct telling *k, const struct gate_pair *p)
{
    struct told *row = add(k, &p->replay);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    text_add(t, is_broken(k->x) ? "Two safeguards together would have stopped it: "
                                : "Two safeguards cover for each other. Without ");
    text_add(t, gate_table[p->a].name);
    text_add(t, " and ");
    text_add(t, gate_table[p->b].name);
    if (!is_broken(k->x)) {
        text_add(t, ", ");
        told_outcome(t, k->x, &p->replay);
    }
    text_char(t, '.');
}

/* What the file says decides its story, and does not by being put back here. */
static void tell_decided(struct telling *k)
{
    const struct explanation *x = k->x;
    bool there = x->decided_in != NONE32;
    const struct replayed *r = there ? &x->decided_there : &x->decided;
    if (x->decided_by < 0 || r->end == REPLAY_UNASKED)
        return;
    struct told *row = telling_add_replay(k, TOLD_GATES, TOLD_SENTENCE, r, there ? x->decided_in : x->case_index);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    text_add(t, "The file says that ");
    text_add(t, gate_table[x->decided_by].name);
    if (there) {
        text_add(t, " decides the result. Case ");
        text_shown(t, scenario_case_name(x->scenario, x->decided_in));
        text_add(t, " holds with it, and fails in the same way without it: ");
        told_outcome(t, x, r);
    } else if (r->same_trace) {
        text_add(t,
                 " decides the result. It is on in this case, and did not stop this. Switching it off changes nothing");
    } else {
        text_add(t, " decides the result. It is on in this case, and did not stop this. Without it, ");
        told_outcome(t, x, r);
    }
    text_char(t, '.');
}

static bool writes_with_token(const struct explanation *x)
{
    uint32_t n;
    const struct record *r = sim_trace(x->run->sim, &n);
    for (; n-- > 0; r++)
        if ((r->verb == V_WRITES || r->verb == V_DELETES) && line_field(&x->c->sim, r, "token").tag != TAG_NONE)
            return true;
    return false;
}

/* A gate that does not help is listed only if the file could use it. Most live in the built-in locks and queues. */
static bool is_listed(const struct explanation *x, const struct gate_fact *g)
{
    const struct model_plan *p = &x->c->model;
    if (g->replay.end != REPLAY_SAME || (int32_t)g->gate == x->decided_by)
        return true;
    if (x->n_gates > GATES_LISTED)
        return false;
    if (!g->replay.same_trace)
        return true;
    if (g->gate == GATE_STORE_TOKEN || g->gate == GATE_LASTING_FENCE || g->gate == GATE_MONOTONIC_TOKEN)
        return writes_with_token(x);
    return p->n_locks + p->n_queues > 0 && gate_could_matter(p, (enum gate)g->gate);
}

/* Why the gate that is made for this rule is no cure here; "" if there is nothing to add. */
static const char *why_no_cure(const struct explanation *x)
{
    if (x->invariant != INV_EFFECT_ONCE && x->invariant != INV_NO_STALE_WRITE)
        return "";
    uint32_t n;
    const struct record *records = sim_trace(x->run->sim, &n);
    const struct violation *v = &x->run->violation[x->index];
    if (x->invariant == INV_NO_STALE_WRITE)
        return writes_with_token(x) ? "" : " No write carries a fencing token, so there is none to compare.";
    struct value key = line_field(&x->c->sim, &records[v->record - 1], "key");
    if (key.tag == TAG_NONE)
        return " The side effect has no key, so its receiver cannot see that it is a repeat.";
    if (v->other > 0 && !value_equal(x->c->sim.names, key, line_field(&x->c->sim, &records[v->other - 1], "key")))
        return " The two side effects have different keys. A key helps only if it stays the same after a retry or a "
               "restart.";
    return "";
}

static void tell_no_cure(struct telling *k)
{
    const struct explanation *x = k->x;
    for (uint32_t i = 0; i < x->n_gates; i++)
        if (x->gate[i].replay.end != REPLAY_SAME)
            return;
    struct told *row = x->n_pairs > 0 ? NULL : telling_add(k, TOLD_GATES, TOLD_SENTENCE);
    if (row == NULL)
        return;
    text_add(&row->words, x->n_gates == 0 ? "Every safeguard is already on, and none of them prevents this."
                                          : "No safeguard that is off would stop it, alone or with a second one.");
    text_add(&row->words, why_no_cure(x));
}

/* Whatever else stops this one run, the lasting cure for a late write is a token that the file does not have. */
static void tell_token(struct telling *k)
{
    bool lacks = k->x->invariant == INV_NO_STALE_WRITE && !writes_with_token(k->x) && k->x->c->model.n_stores > 0;
    struct told *row = lacks ? telling_add(k, TOLD_GATES, TOLD_SENTENCE) : NULL;
    if (row != NULL)
        text_add(&row->words, "A pause just before the write defeats any check by the worker. To be safe, send a "
                              "fencing token with each write, and let the store compare it.");
}

static void tell_broken(struct telling *k)
{
    const struct explanation *x = k->x;
    tell_no_cure(k);
    for (int helps = 1; helps >= 0; helps--)
        for (uint32_t i = 0; i < x->n_gates; i++)
            if ((x->gate[i].replay.end == REPLAY_HOLDS) == (helps == 1) && is_listed(x, &x->gate[i]))
                tell_put_back(k, &x->gate[i]);
    for (uint32_t i = 0; i < x->n_pairs; i++)
        tell_pair(k, &x->pair[i]);
    tell_token(k);
    tell_decided(k);
}

/* --- a case that holds ------------------------------------------------------------------------------ */

static void tell_taken(struct telling *k, const struct gate_fact *g)
{
    if (g->replay.same_trace && k->x->idle.end != REPLAY_UNASKED)
        return;
    struct told *row = add(k, &g->replay);
    if (row == NULL)
        return;
    text_add(&row->words, replay_breaks(&g->replay)       ? "It needs "
                          : g->replay.end != REPLAY_HOLDS ? "It may need "
                          : g->replay.same_trace          ? "This run does not need "
                                                          : "This run uses ");
    text_add(&row->words, gate_table[g->gate].name);
    if (g->replay.end == REPLAY_HOLDS && !g->replay.same_trace)
        text_add(&row->words, ", but does not need it");
    text_add(&row->words, ". Without it, ");
    if (g->replay.same_trace)
        text_add(&row->words, "the run is the same");
    else
        told_outcome(&row->words, k->x, &g->replay);
    text_char(&row->words, '.');
}

static void tell_idle(struct telling *k)
{
    const struct explanation *x = k->x;
    uint32_t left = 0;
    if (x->idle.end == REPLAY_UNASKED)
        return;
    struct told *row = add(k, &x->idle);
    if (row == NULL)
        return;
    for (uint32_t i = 0; i < x->n_gates; i++)
        left += x->gate[i].replay.same_trace;
    text_add(&row->words, "This run never used these safeguards, so switching them off changes nothing: ");
    for (uint32_t i = 0; i < x->n_gates; i++) {
        if (!x->gate[i].replay.same_trace)
            continue;
        text_add(&row->words, gate_table[x->gate[i].gate].name);
        text_add(&row->words, --left > 1 ? ", " : left == 1 ? " and " : "");
    }
    text_char(&row->words, '.');
}

static void tell_held(struct telling *k)
{
    const struct explanation *x = k->x;
    for (int breaks = 1; breaks >= 0; breaks--)
        for (uint32_t i = 0; i < x->n_gates; i++)
            if (replay_breaks(&x->gate[i].replay) == (breaks == 1))
                tell_taken(k, &x->gate[i]);
    for (uint32_t i = 0; i < x->n_pairs; i++)
        tell_pair(k, &x->pair[i]);
    tell_idle(k);
}

/* A re-run judges rules alone: it cannot say whether an expectation would have been met. */
static void tell_unasked(struct telling *k)
{
    struct told *row = telling_add(k, TOLD_GATES, TOLD_SENTENCE);
    if (row != NULL)
        text_add(&row->words, "This was not checked. Safeguards are tested against the rules, and no rule broke here.");
}

void tell_gates(struct telling *k)
{
    if (is_broken(k->x))
        tell_broken(k);
    else if (k->x->what == EXPLAINED_HOLDS)
        tell_held(k);
    else
        tell_unasked(k);
}
