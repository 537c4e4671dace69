/* SPDX-License-Identifier: MIT
 *
 * split_brain_words.c - builds the sentence of split_brain_words.h.
 *
 * A violation only says that there was a split-brain. Who took part, and for how long, comes from the run's history
 * (scenarios/src/history/history.h). There a "lane" is a participant, and a "span" is an interval in which it held a
 * lock, led, and so on.
 *
 *  1. gravest_split() picks the most serious violation of mutual exclusion.
 *  2. rivals_of() finds the two spans, and add_rivals() words them: "a and b both led from 5.000s to 12.000s".
 *  3. add_deeds() adds what both wrote meanwhile, and add_harm() what came of it.
 *
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/split_brain_words.h"

#include "model/plan/internal_events.h"
#include "reports/text/template.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/history/history_run.h"
#include "scenarios/src/runner/judgement.h"

/* Two spans that should have excluded each other. `older` began first. */
struct rivals {
    const struct span *older, *newer;
};

static ns overlap_end(struct rivals two) { return two.older->to < two.newer->to ? two.older->to : two.newer->to; }
static uint16_t owner(const struct span *s) { return s->kind == SPAN_RIVAL ? s->lane : s->who; }

/* --- what broke ------------------------------------------------------------------------------------ */

static const struct violation *gravest_split(const struct run *r)
{
    static const uint32_t rules[] = {INV_ONE_LEADER_PER_TERM, INV_SINGLE_PRIMARY, INV_SINGLE_GRANT, INV_SINGLE_HOLDER,
                                     INV_SINGLE_ACTOR};
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++)
            if (v->invariant == rules[i])
                return v;
    return NULL;
}

/* The first violation that is a consequence, such as damaged data, rather than the split-brain itself; NULL: none. */
static const struct violation *first_harm(const struct run *r)
{
    for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++)
        if ((r->judgement.damage | RULES_OF_RESULTS) >> v->invariant & 1)
            return v;
    return NULL;
}

/* --- who ------------------------------------------------------------------------------------------- */

static const struct span *claim_begun_by(const struct history *h, uint32_t record)
{
    if (record > 0 && history_record(h, record)->verb == V_TAKES_LEAD)
        while (record < h->n_records && history_record(h, record)->verb != V_GRANTS)
            record++;
    for (const struct span *s = h->spans; s != NULL; s = s->next)
        if (s->first == record &&
            (s->kind == SPAN_LEASE || s->kind == SPAN_HOLDS || s->kind == SPAN_BELIEVES || s->kind == SPAN_ACTS))
            return s;
    return NULL;
}

static bool is_lead(const struct history *h, const struct span *s)
{
    return is_leadership(h->roster, history_name(h, s->of)->resource);
}

/* The two leaders or primaries that overlapped last, up to the violation. A pair with the violating node is
 * preferred. */
static struct rivals latest_rivals(const struct history *h, enum span_kind kind, const struct violation *v)
{
    struct rivals any = {0}, blamed = {0};
    uint16_t lane = history_name(h, v->node)->lane;
    for (const struct span *b = h->spans; b != NULL && b->from <= v->at; b = b->next) {
        if (b->kind != kind || (kind == SPAN_HOLDS && !is_lead(h, b)))
            continue;
        if (kind == SPAN_RIVAL && set_of_replica(h->roster, h->lanes[b->lane].index)->name != v->resource)
            continue;
        for (const struct span *a = h->spans; a != b; a = a->next) {
            if (a->kind != kind || a->of != b->of || owner(a) == owner(b) || (!span_is_open(a) && a->last <= b->first))
                continue;
            if (kind == SPAN_RIVAL && a->lane != b->who)
                continue;
            any = (struct rivals){a, b};
            if (owner(a) == lane || owner(b) == lane)
                blamed = any;
        }
    }
    return blamed.newer != NULL ? blamed : any;
}

static struct rivals rivals_of(const struct history *h, const struct violation *split, const struct violation *harm)
{
    bool leaders = is_leadership(h->roster, history_name(h, split->resource)->resource);
    if (split->invariant == INV_SINGLE_PRIMARY)
        return latest_rivals(h, leaders ? SPAN_HOLDS : SPAN_RIVAL, split);
    if (leaders && split->invariant != INV_ONE_LEADER_PER_TERM)
        return latest_rivals(h, SPAN_HOLDS, harm != NULL && harm->at > split->at ? harm : split);
    return (struct rivals){claim_begun_by(h, split->other), claim_begun_by(h, split->record)};
}

static void add_rivals(struct text *t, const struct history *h, const struct violation *split, struct rivals two)
{
    const struct sim_plan *plan = h->roster->sim;
    const struct span *a = two.older, *b = two.newer;
    SAY(t, "{:name} and [?another attempt of ]{:name} ", plan, h->lanes[owner(a)].name, owner(a) == owner(b),
        h->lanes[owner(b)].name);
    if (split->invariant == INV_ONE_LEADER_PER_TERM) {
        SAY(t, "both led in term {}, [?one from {:time} and the other ]from {:time}", plan, b->token,
            a->from != b->from, a->from, b->from);
        return;
    }
    if (b->kind == SPAN_RIVAL)
        text_add(t, "were both primaries");
    else if (is_lead(h, b))
        text_add(t, "both led");
    else if (is_semaphore(h->roster, history_name(h, b->of)->resource))
        SAY(t, "were among too many holders of {:name}", plan, b->of);
    else if (split->invariant == INV_SINGLE_GRANT)
        SAY(t, "both held {:name}", plan, b->of);
    else
        SAY(t, "both [?believed that they held|acted as the holder of] {:name}", plan, b->kind == SPAN_BELIEVES, b->of);
    if (overlap_end(two) <= b->from)
        SAY(t, " at {:time}", b->from);
    else
        SAY(t, " from {:time} to [?the end of the run at ]{:time}", b->from, span_is_open(a) && span_is_open(b),
            overlap_end(two));
    if (is_lead(h, b))
        SAY(t, "[, in terms {} and {}]", plan, a->token, b->token);
}

/* --- what both did --------------------------------------------------------------------------------- */

/* The next write of a lane within the interval, from span s on. */
static const struct span *next_write(const struct history *h, const struct span *s, uint16_t lane, struct interval in)
{
    for (; s != NULL && s->from <= in.to; s = s->next)
        if (s->kind == SPAN_VALUE && s->who == lane && s->from >= in.from &&
            !is_inner_event(h->plan, history_record(h, s->first)))
            return s;
    return NULL;
}

static bool has_effect(const struct history *h, uint16_t lane, struct interval in)
{
    for (const struct record *r = h->records; r < h->records + h->n_records && r->at <= in.to; r++)
        if (r->verb == V_EFFECTS && r->at >= in.from && history_lane(h, r) == lane)
            return true;
    return false;
}

static void add_deeds(struct text *t, const struct history *h, uint16_t one, uint16_t other, struct interval in)
{
    const struct span *ones = next_write(h, h->spans, one, in), *others = next_write(h, h->spans, other, in);
    for (const struct span *a = ones; a != NULL; a = next_write(h, a->next, one, in))
        for (const struct span *b = others; b != NULL; b = next_write(h, b->next, other, in))
            if (a->of == b->of) {
                SAY(t, ", and both wrote {:name}", h->roster->sim, a->of);
                return;
            }
    if (ones != NULL && others != NULL)
        SAY(t, ", and wrote {:name} and {:name}", h->roster->sim, ones->of, others->of);
    else if (has_effect(h, one, in) && has_effect(h, other, in))
        text_add(t, ", and both had side effects");
}

static void add_sentence(struct text *t, const struct history *h, const struct violation *split)
{
    const struct violation *harm = first_harm(h->run);
    struct rivals two = rivals_of(h, split, harm);
    if (two.older == NULL || two.newer == NULL) {
        SAY(t, "{:name} was not the only holder of {:name} at {:time}", h->roster->sim, split->node, split->resource,
            split->at);
    } else {
        /* A write can arrive after its sender has stepped down. */
        struct interval in = {two.newer->from, overlap_end(two)};
        if (harm != NULL && harm->invariant == INV_NO_STALE_WRITE && harm->at > in.to)
            in.to = harm->at;
        add_rivals(t, h, split, two);
        if (two.newer->kind == SPAN_RIVAL)
            text_add(t, ", and both confirmed writes");
        else if (owner(two.older) != owner(two.newer))
            add_deeds(t, h, owner(two.older), owner(two.newer), in);
    }
}

static bool is_harm_for_lack_of_data(const struct run *r, const struct violation *split)
{
    for (const struct run_finding *f = r->judgement.finding; f < r->judgement.finding + r->judgement.n; f++)
        if (f->rule == split->invariant && f->severity == SEVERITY_HARM && f->circumstances & OF_LOCK_WITHOUT_DATA)
            return true;
    return false;
}

static void add_harm(struct text *t, const struct history *h, const struct violation *split)
{
    const struct violation *harm = first_harm(h->run);
    if (split->invariant == INV_ONE_LEADER_PER_TERM || split->invariant == INV_SINGLE_PRIMARY ||
        is_semaphore(h->roster, history_name(h, split->resource)->resource))
        return; /* these are harm by themselves */
    if (harm != NULL)
        SAY(t, "; {} broke at {:time}", rule_of(h->roster, harm->invariant)->name, harm->at);
    else if (h->run->result.kind >= RESULT_HALF_DONE)
        SAY(t, "; {}", result_note(h->run));
    else if (is_harm_for_lack_of_data(h->run, split))
        text_add(t, "; the model does not show what is protected, so that counts as harm");
    else if (h->run->n_misses == 0 && h->run->verdict != VERDICT_ERROR)
        text_add(t, "; no data was harmed in this run");
}

static struct text describe(const struct run *r, bool with_harm)
{
    const struct violation *split = gravest_split(r);
    struct text t = {0};
    struct history h;
    if (split == NULL)
        return t;
    if (history_make(&h, r))
        add_sentence(&t, &h, split);
    else
        t.failed = true;
    if (with_harm && !t.failed)
        add_harm(&t, &h, split);
    history_free(&h);
    return t;
}

struct text split_brain_sentence(const struct run *r) { return describe(r, true); }

bool split_brain_comes_after(const struct run *r, uint32_t rule)
{
    const struct violation *split = gravest_split(r);
    for (const struct violation *v = r->violation; split != NULL && v < r->violation + r->n_violations; v++)
        if (v->invariant == rule && !(RULE_BIT(rule) & SPLIT_BRAIN_RULES))
            return v->at < split->at;
    return false;
}

struct text two_leaders_clause(const struct run *r)
{
    const struct violation *split = gravest_split(r);
    if (split == NULL || r->model.leadership == 0 || split->resource != r->model.locks[r->model.leadership - 1].name)
        return PHRASE("");
    return describe(r, false);
}

struct text stopped_clock_clause(const char *holder)
{
    return PHRASE("[this is an overlap: the lease of {:shown} had run out, but its clock stood still while it was "
                  "suspended]",
                  holder);
}
