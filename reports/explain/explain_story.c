/* SPDX-License-Identifier: MIT
 *
 * explain_story.c - the opening of `fencepost explain`: the verdict, and a summary in two sentences.
 *
 * The first sentence names the faults (add_beginning()), and the second the violation (add_violation()):
 *
 *     At 5.000s w1 paused for 12s, and w1's lease on leader ran out at 10.002s. At 17.005s ...
 *
 * They say "and", never "because": a re-run shows that a fault was needed, not that it was the cause. The facts come
 * from fuzz/explain/explain.h, where `calm` is the re-run without faults. Records are numbered from 1, and 0 means
 * none. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "model/program/summary.h"
#include "reports/explain/explain_part.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/result_words.h"
#include "reports/verdict/verdict.h"
#include "scenarios/src/analysis/unsent.h"

#define FAULTS_NAMED 3 /* more are only counted */

/* The full name, as in the fault's line: pausing db.1.programs is not the same as pausing db.1. */
static struct text name_words(const struct explanation *x, name_id name)
{
    return PHRASE("[{:shown}|a node]", name == NONE16 ? NULL : line_name(&x->c->sim, name));
}

static const struct record *record_at(const struct explanation *x, uint32_t record)
{
    uint32_t n;
    return &sim_trace(x->run->sim, &n)[record - 1];
}

/* --- what went wrong -------------------------------------------------------------------------------- */

/* Whether the fault fixes a value of `random`. FAULT_STRETCH_STEP only names a thread, so we infer this if the
 * thread has no other range to choose from. */
static bool sets_draw(const struct explanation *x, const struct fault_plan *f)
{
    const struct model_plan *p = &x->c->model;
    return f->kind == FAULT_STRETCH_STEP && p->n_drawers > 0 &&
           !client_has_plain_range(p, p->actor_of[f->thread].client);
}

/* The thread that drew the random value, named as in events: p1, and not p1.main. */
static name_id drawer(const struct explanation *x, const struct fault_plan *f)
{
    return doer_name(&x->c->model, x->c->model.actor_of[f->thread].client);
}

static void add_fault(struct text *t, const struct explanation *x, const struct fault_plan *f, const char *words)
{
    SAY(t, words, NAMED("who", name_words(x, sets_draw(x, f) ? drawer(x, f) : f->text)),
        NAMED("length", PHRASE("[?{:duration}]", f->duration != NS_NEVER, f->duration)),
        NAMED("size", f->amount < 0 ? -f->amount : f->amount), NAMED("direction", f->amount < 0 ? "back" : "ahead"));
}

struct text told_fault(const struct explanation *x, const struct fault_fact *row)
{
    const struct fault_plan *f = &x->c->sim.faults[row->fault];
    struct text t = {0};
    add_fault(&t, x, f, sets_draw(x, f) ? "the random choice of {size:duration} by {who}" : fault_table[f->kind].noun);
    return t;
}

/* A fault that waits for a message may never get one. Then it leaves no event. */
static bool happened(const struct fault_fact *row) { return row->record > 0 || row->need == NEED_NEEDED; }

static bool is_needed(const struct fault_fact *row) { return row->need == NEED_NEEDED || row->need == NEED_EITHER; }

/* The lines of an interrupted broadcast are one fault, which counts if any of them does. */
static bool is_counted(const struct explanation *x, const struct fault_fact *row,
                       bool (*counts)(const struct fault_fact *))
{
    if (row->record == 0)
        return counts(row);
    bool any = counts(row);
    for (const struct fault_fact *part = x->fault; part < x->fault + x->n_faults && !any; part++)
        any = part->record > 0 && counts(part) &&
              broadcast_stop_of(x->run, record_at(x, part->record)) == record_at(x, row->record);
    return any && broadcast_stop_of(x->run, record_at(x, row->record)) == NULL;
}

static uint32_t count_faults(const struct explanation *x, bool (*counts)(const struct fault_fact *))
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < x->n_faults; i++)
        n += is_counted(x, &x->fault[i], counts);
    return n;
}

/* The last expiry of a lease among the events shown, preferably of the node that broke the rule. NULL: none. */
static const struct record *lost_lease(const struct explanation *x)
{
    name_id culprit = x->what == EXPLAINED_RULE ? x->run->violation[x->index].node : NONE16;
    const struct record *lost = NULL;
    for (uint32_t i = 0; i < x->n_links; i++) {
        const struct record *r = x->link[i].record == 0 || !x->link[i].told ? NULL : record_at(x, x->link[i].record);
        if (r != NULL && r->verb == V_EXPIRES && (lost == NULL || lost->object != culprit || r->object == culprit))
            lost = r;
    }
    return lost;
}

static void add_lost_lease(struct text *t, const struct explanation *x, const struct record *lost)
{
    SAY(t, "[{object}|a node]'s lease on [{of}|{actor}] ran out at {at}", &x->c->sim, lost);
}

/* "At 5.000s w1 paused for 12s, and w1's lease on leader ran out at 10.002s" */
static void add_faults(struct text *t, const struct explanation *x, const struct record *lost)
{
    bool (*counts)(const struct fault_fact *) = count_faults(x, is_needed) > 0 ? is_needed : happened;
    uint32_t n = count_faults(x, counts), named = n > FAULTS_NAMED ? FAULTS_NAMED - 1 : n, told = 0;
    bool more = named < n;
    for (const struct fault_fact *row = x->fault; told < named; row++) {
        if (!is_counted(x, row, counts))
            continue;
        told++;
        text_add(t, told == 1 ? "At " : told == named && !more ? ", and at " : ", at ");
        ns at = row->record > 0 ? record_at(x, row->record)->at : row->at;
        more = more || (n == 1 && lost != NULL && lost->at >= at);
        SAY(t, "{:time} ", at);
        const struct fault_plan *f = &x->c->sim.faults[row->fault];
        add_fault(t, x, f,
                  sets_draw(x, f) ? "{who}'s `random` came out as {size:duration}" : fault_table[f->kind].story);
        if (row->record > 0)
            SAY(t, "[{}]", broadcast_words(x->run, record_at(x, row->record), true));
    }
    text_add(t, more ? ", and " : "");
    if (named < n)
        SAY(t, "{} more faults happened", n - named);
    else if (more)
        add_lost_lease(t, x, lost);
}

/* Two nodes that worked at the same time before the rule broke, one of them the node that broke it. NULL: none. */
static const struct overlap *overlap_before(const struct explanation *x, const struct reason *reason)
{
    for (uint32_t i = 0; x->what == EXPLAINED_RULE && i < reason->n_overlaps; i++) {
        const struct overlap *o = &reason->overlap[i];
        const struct violation *v = &x->run->violation[x->index];
        if (o->from < v->at && (o->first == v->node || o->second == v->node))
            return o;
    }
    return NULL;
}

/* A clock that is wrong from the start is no fault line, and makes no event. */
struct text told_wrong_clock(const struct sim_plan *plan)
{
    for (const struct machine_plan *m = plan->machines; m < plan->machines + plan->n_machines; m++) {
        if (m->wall_offset != 0)
            return PHRASE("the wall clock of {:name} is {:duration} [?ahead|behind]", plan, m->name,
                          m->wall_offset < 0 ? -m->wall_offset : m->wall_offset, m->wall_offset > 0);
        if (m->ppb != 0)
            return PHRASE("the clocks of {:name} run [?fast|slow]", plan, m->name, m->ppb > 0);
    }
    return PHRASE("");
}

static void add_beginning(struct text *t, const struct explanation *x, const struct reason *reason)
{
    const struct record *lost = lost_lease(x);
    const struct overlap *overlap = overlap_before(x, reason);
    bool any = count_faults(x, happened) > 0;
    if (any && x->calm.end != REPLAY_SAME) {
        add_faults(t, x, lost);
        return;
    }
    if (x->c->sim.n_lossy > 0 && sim_tally(x->run->sim)->lost > 0)
        SAY(t, "The network lost {#message|messages} at random", sim_tally(x->run->sim)->lost);
    else
        text_add(t, any ? "No fault was needed" : "No fault happened");
    text_add(t, lost == NULL && overlap == NULL ? "" : any ? ": " : ", but ");
    if (lost != NULL)
        add_lost_lease(t, x, lost);
    else if (overlap != NULL)
        reason_add_overlap(t, x->run, overlap);
    else if (x->what == EXPLAINED_RULE)
        SAY(t, "[, but {}|: the normal steps of the programs are enough to break a rule]",
            told_wrong_clock(&x->c->sim));
}

/* --- what came of it -------------------------------------------------------------------------------- */

/* The template for a violation that concerns leadership. NULL: use the rule's general words. */
static const char *leaders_result(const struct model_plan *p, const struct violation *v)
{
    if (p->leadership == 0 || v->resource != p->locks[p->leadership - 1].name)
        return NULL;
    if (v->invariant == INV_ONE_LEADER_PER_TERM)
        return "{:name} began to lead in a term that already had a leader";
    if (v->invariant == INV_SINGLE_HOLDER ||
        (v->invariant == INV_SINGLE_PRIMARY && !protects_data(&p->roster, p->leadership - 1U)))
        return "{:name} began to lead while another node still led";
    if (v->invariant == INV_SINGLE_PRIMARY || v->invariant == INV_SINGLE_ACTOR)
        return "{:name} acted as the leader while another node led too";
    return NULL;
}

static void add_violation(struct text *t, const struct explanation *x, const struct violation *v)
{
    if (RULES_OF_RESULTS >> v->invariant & 1) {
        SAY(t, "In the end, {}", result_note(x->run));
        return;
    }
    if (tell_failover_result(t, x))
        return;
    SAY(t, "At {:time} ", v->at);
    if (leaders_result(&x->c->model, v) != NULL)
        SAY(t, leaders_result(&x->c->model, v), &x->c->sim, v->node);
    else
        verdict_result(t, &x->c->sim, v, record_at(x, v->record));
    tell_failover_cause(t, x);
}

void tell_story(struct telling *k, struct reason *reason)
{
    const struct explanation *x = k->x;
    struct text *t = &k->story;
    add_beginning(t, x, reason);
    text_add(t, ". ");
    SAY(&k->verdict, "Case {:shown} ", x->c->name);
    switch (x->what) {
    case EXPLAINED_RULE:
        SAY(&k->verdict, "violates {}:[ {}.]", rule_of(&x->c->model, x->invariant)->name,
            diagnosis_with_line(told_diagnosis(x)));
        add_violation(t, x, &x->run->violation[x->index]);
        break;
    case EXPLAINED_ALWAYS:
    case EXPLAINED_EXPECTATION:
        SAY(&k->verdict, "[?violates an `always` line|holds, but is not what the file expects]:[ {}.]",
            x->what == EXPLAINED_ALWAYS, diagnosis_with_line(told_diagnosis(x)));
        SAY(t, "At {:time} the expectation in line {} was false", x->run->misses[x->index].at,
            x->c->expectations[x->run->misses[x->index].expectation].line);
        break;
    case EXPLAINED_END:
        text_add(&k->verdict, "is undecided.");
        text_add(t, "The run stopped at an error or a limit, so it has no verdict");
        break;
    case EXPLAINED_HOLDS:
        SAY(&k->verdict, "[violates no rule that it counts, but {}. It ]{}.", reason_uncounted(x->run),
            &reason->sentence);
        SAY(&k->verdict, "[? But the release in line {} frees the lock while another node holds it.]",
            x->diagnosis.classic == CLASSIC_FOREIGN_RELEASE, x->diagnosis.line);
        SAY(t, "[The case breaks no rule that it counts, but {}. It|The case] {}", reason_uncounted(k->x->run),
            &reason->sentence);
        break;
    }
    text_char(t, '.');
}
