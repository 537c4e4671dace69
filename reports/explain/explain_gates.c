/* SPDX-License-Identifier: MIT
 *
 * explain_gates.c - which gates would have stopped it and which would not; of a case that holds, which gate it rests
 * on. A gate that changes nothing is named as such, unless nothing in the file could use it.
 */
#include "model/program/summary.h"
#include "reports/explain/explain_part.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"
#include "reports/verdict/reason.h"

#define GATES_LISTED 4 /* where a case lacks more, those that do not help would bury those that do */

static bool is_broken(const struct explanation *x) { return x->what == EXPLAINED_RULE || x->what == EXPLAINED_ALWAYS; }

static struct text *add(struct telling *k, const struct replayed *r) { return telling_sentence(k, TOLD_GATES, r); }

/* --- a case that broke ---------------------------------------------------------------------------- */

/* In a protocol, fence-first only filters lines. */
static const char *gate_text(const struct explanation *x, uint32_t gate)
{
    bool by_step = gate != GATE_FENCE_FIRST;
    for (uint32_t i = 0; i < x->c->model.n_code; i++)
        by_step |= step_is_users_promote(&x->c->model.code[i]);
    return by_step ? scenario_gate_text(x->scenario, gate) : "the server's protocol then stops the old primary first";
}

static void tell_put_back(struct telling *k, const struct gate_fact *g)
{
    const struct replayed *r = &g->replay;
    const char *cure = g->gate == GATE_LEASE_CHECK || g->gate == GATE_STOP_ON_LOSS /* a pause can follow the check */
                           ? "{gate} helps in this run, but is no guarantee: {how:shown}."
                           : "{gate} would have stopped it: {how:shown}.";
    const char *sentence = r->end == REPLAY_HOLDS   ? cure
                           : r->end == REPLAY_OTHER ? "{gate} would have stopped this, but then {outcome}."
                           : r->end != REPLAY_SAME  ? "{gate} gives no verdict when it is switched on alone: {outcome}."
                           : r->same_trace          ? "{gate} would have changed nothing."
                                                    : "{gate} would not have stopped it: {outcome}.";
    const bool is_told = k->cause.n > 0 && k->x->cure.line != 0 && k->x->cure.gate == g->gate;
    SAY(telling_detail(k, TOLD_GATES, r, r->end == REPLAY_SAME || is_told), sentence,
        NAMED("gate", scenario_gate_name(k->x->scenario, g->gate)), NAMED("how", gate_text(k->x, g->gate)),
        NAMED("outcome", told_outcome(k->x, r)));
}

static void tell_pair(struct telling *k, const struct gate_pair *p)
{
    const char *a = scenario_gate_name(k->x->scenario, p->a), *b = scenario_gate_name(k->x->scenario, p->b);
    struct text *t = add(k, &p->replay);
    if (is_broken(k->x))
        SAY(t, "Two safeguards together would have stopped it: {} and {}.", a, b);
    else
        SAY(t, "Two safeguards cover for each other. Without {} and {}, {}.", a, b, told_outcome(k->x, &p->replay));
}

/* What the file says decides its story, and does not by being put back here. */
static void tell_decided(struct telling *k)
{
    const struct explanation *x = k->x;
    bool there = x->decided_in != NONE32;
    const struct replayed *r = there ? &x->decided_there : &x->decided;
    if (x->decided_by < 0 || r->end == REPLAY_UNASKED)
        return;
    struct text *t = &telling_add_replay(k, TOLD_GATES, TOLD_SENTENCE, r, there ? x->decided_in : x->case_index)->words;
    SAY(t, "The file says that {} decides the result. ", scenario_gate_name(k->x->scenario, (uint32_t)x->decided_by));
    if (there)
        SAY(t, "Case {:shown} holds with it, and fails in the same way without it: {}.",
            scenario_case_name(x->scenario, x->decided_in), told_outcome(x, r));
    else
        SAY(t, "It is on in this case, and did not stop this. [?Switching it off changes nothing|Without it, {}].",
            r->same_trace, told_outcome(x, r));
}

static bool writes_with_token(const struct explanation *x)
{
    uint32_t n;
    const struct record *r = sim_trace(x->run->sim, &n);
    for (; n-- > 0; r++)
        if ((r->verb == V_WRITES && r->tag[WRITES_TOKEN] != TAG_NONE) ||
            (r->verb == V_DELETES && r->tag[DELETES_TOKEN] != TAG_NONE))
            return true;
    return false;
}

/* A gate that does not help is listed only if the file could use it. Most live in the built-in locks and queues. */
static bool is_listed(const struct explanation *x, const struct gate_fact *g)
{
    const struct model_plan *p = &x->c->model;
    if (g->replay.end != REPLAY_SAME || (int32_t)g->gate == x->decided_by || g->gate >= GATES)
        return true;
    if (x->n_gates > GATES_LISTED)
        return false;
    if (!g->replay.same_trace)
        return true;
    if (g->gate == GATE_STORE_TOKEN || g->gate == GATE_LASTING_FENCE || g->gate == GATE_MONOTONIC_TOKEN)
        return writes_with_token(x);
    return p->n_locks + p->n_queues > (p->leadership != 0) && !(x->c->idle >> g->gate & 1);
}

static void tell_no_cure(struct telling *k)
{
    const struct explanation *x = k->x;
    const struct text still_due = reason_still_due(x->run);
    if (still_due.n > 0 || still_due.failed) {
        SAY(add(k, NULL), "{}.", still_due);
        return;
    }
    for (uint32_t i = 0; i < x->n_gates; i++)
        if (x->gate[i].replay.end != REPLAY_SAME)
            return;
    if (told_diagnosis(x).classic != CLASSIC_NONE && lesson_case(x->scenario) < 0) /* the advice says more */
        return;
    if (x->n_pairs > 0 || plan_is_opaque(&x->c->model)) /* there the fix belongs in the user's nodes */
        return;
    if (x->n_gates == 0)
        text_add(add(k, NULL), "No built-in safeguard prevents this, so the program itself must change.");
    else
        text_add(add(k, NULL), "No safeguard that is off would stop it, alone or with a second one.");
}

/* A safeguard that stops this one run, such as a renewal, is no cure of every late write. So the advice is
 * needless only beside the textbook's own safeguard, or beside one that the file declares. */
static void tell_advice(struct telling *k)
{
    const struct explanation *x = k->x;
    for (const struct gate_fact *g = x->gate; g < x->gate + x->n_gates; g++)
        if (g->replay.end == REPLAY_HOLDS && (g->gate >= GATES || g->gate == classic_table[x->diagnosis.classic].gate))
            return;
    struct text advice = diagnosis_advice(told_diagnosis(x), x->scenario, x->c, false);
    if (advice.n > 0)
        SAY(add(k, NULL), "{}", &advice);
    text_done(&k->story, &advice);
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
    tell_advice(k);
    tell_decided(k);
}

/* --- a case that holds ------------------------------------------------------------------------------ */

static void tell_taken(struct telling *k, const struct gate_fact *g)
{
    const struct replayed *r = &g->replay;
    if (r->same_trace && k->x->idle.end != REPLAY_UNASKED)
        return;
    const char *need = replay_breaks(r)         ? "It needs {}."
                       : r->end != REPLAY_HOLDS ? "It may need {}."
                       : r->same_trace          ? "This run does not need {}."
                                                : "This run uses {}, but does not need it.";
    SAY(telling_detail(k, TOLD_GATES, r, r->end == REPLAY_HOLDS), "{} Without it, [?the run is the same|{}].",
        PHRASE(need, scenario_gate_name(k->x->scenario, g->gate)), r->same_trace, told_outcome(k->x, r));
}

static void tell_idle(struct telling *k)
{
    const struct explanation *x = k->x;
    uint32_t left = 0;
    if (x->idle.end == REPLAY_UNASKED)
        return;
    struct text *t = telling_detail(k, TOLD_GATES, &x->idle, true);
    for (uint32_t i = 0; i < x->n_gates; i++)
        left += x->gate[i].replay.same_trace;
    text_add(t, "This run never used these safeguards, so switching them off changes nothing: ");
    for (uint32_t i = 0; i < x->n_gates; i++) {
        if (!x->gate[i].replay.same_trace)
            continue;
        text_add(t, scenario_gate_name(k->x->scenario, x->gate[i].gate));
        text_add(t, --left > 1 ? ", " : left == 1 ? " and " : "");
    }
    text_char(t, '.');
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

void tell_gates(struct telling *k)
{
    if (is_broken(k->x))
        tell_broken(k);
    else if (k->x->what == EXPLAINED_HOLDS)
        tell_held(k);
}
