/* SPDX-License-Identifier: MIT
 *
 * explain_beliefs.c - who believed what, by its own clock, and where that parted from what the service knew.
 *
 * What a node believes stands in the trace's notes; the timeline has them as bars, each with the stretches in which
 * the service's word was the same. Told are the grants under which the events that conflict
 * happened. A node can also do right by what it believes and still be late: then the last that it asked is told, and
 * when it acted on that.
 */
#include "reports/explain/explain_part.h"
#include "reports/page/timeline.h"
#include "reports/text/line.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"

#define BELIEFS_TOLD 2
#define LEADERS_TOLD 4

struct believing {
    struct telling *k;
    struct timeline line;
    const struct span *belief[BELIEFS_TOLD];
    uint32_t n;
    ns until;    /* what is explained happened then: what was believed later led to nothing */
    bool clocks; /* some clock is wrong, so what clocks read is told */
};

static bool some_clock_is_wrong(const struct history *h)
{
    const struct sim_plan *plan = h->plan->sim;
    for (uint32_t i = 0; i < plan->n_machines; i++)
        if (plan->machines[i].wall_offset != 0 || plan->machines[i].ppb != 0)
            return true;
    for (uint32_t i = 0; i < h->n_records; i++)
        if (moves_clock(h->records[i].verb))
            return true;
    return false;
}

/* --- how wrong a belief was ------------------------------------------------------------------------- */

/* The first stretch of a bar, before it broke, in which the service's word is another; false: there is none. */
static bool first_wrong(const struct believing *b, const struct span *bar, struct interval *wrong)
{
    uint32_t next = bar->truth.n > 0 && bar->truth.row[0].from == bar->from;
    wrong->from = next == 0 ? bar->from : bar->truth.row[0].to;
    wrong->to = next < bar->truth.n ? bar->truth.row[next].from : bar->to;
    return wrong->from < wrong->to && wrong->from < b->until;
}

static bool is_belief(const struct span *b) { return b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS; }

/* --- one sentence each -------------------------------------------------------------------------------- */

static ns whole_ms(ns at) { return at / NS_PER_MS * NS_PER_MS; }

static struct text *sentence(struct believing *b) { return telling_sentence(b->k, TOLD_BELIEFS, NULL); }

/* The first clock that the node's program assigns or compares, or else the one that measures its lease. */
static enum clock_kind clock_of(const struct history *h, const struct span *bar)
{
    const struct model_plan *p = h->plan;
    const uint16_t client = doer_named(p, h->lanes[bar->lane].name);
    for (uint32_t pc = client == NONE16 ? 0 : p->clients[client].code; client != NONE16 && pc < program_end(p, client);
         pc++)
        for (uint32_t op = p->code[pc].expr; (step_is_if(&p->code[pc]) || step_is(&p->code[pc], ASSIGNS)) &&
                                             op != NONE32 && p->exprs[op].code != EX_END;
             op++)
            if (p->exprs[op].code == EX_CLOCK)
                return (enum clock_kind)p->exprs[op].arg;
    return lease_clock(p, h->names[bar->of].resource);
}

/* What that clock read. */
static struct text reading(const struct history *h, const struct span *bar, ns at)
{
    enum clock_kind clock = clock_of(h, bar);
    ns read = history_clock(h, h->lanes[bar->lane].machine, clock, at, h->n_records);
    if (clock != CLOCK_WALL || read < 0)
        return PHRASE("{:time}", whole_ms(read));
    return wall_time(read);
}

/* How far that clock was off at the end of the bar. Only a wall clock has a right reading; others can gain or lose. */
static struct text clock_error(const struct history *h, const struct span *bar)
{
    const enum clock_kind clock = clock_of(h, bar);
    const uint16_t machine = h->lanes[bar->lane].machine;
    const ns origin = clock == CLOCK_WALL ? WALL_START
                                          : history_clock(h, machine, clock, bar->from, h->n_records) - bar->from;
    const ns error = whole_ms(history_clock(h, machine, clock, bar->to, h->n_records) - origin - bar->to);
    return PHRASE("[?, which by then was {:duration} [?ahead|behind]]", error != 0, error < 0 ? -error : error,
                  error > 0);
}

static const char *const clock_name[CLOCKS] = {"monotonic", "boottime", "wall"};

/* The first refusal that told the node of its loss while the bar went on; NULL: there was none. */
static const struct record *ignored_refusal(const struct believing *b, const struct span *bar,
                                            const struct interval *wrong)
{
    const struct record *all = b->line.h.records;
    const struct model_plan *p = &b->k->x->c->model;
    for (const struct record *r = all + bar->first;
         r < all + b->line.h.n_records && r->at < wrong->to && r->at <= b->until; r++) {
        if (r->verb != V_FAILED || r->at < wrong->from || history_lane(&b->line.h, r) != bar->lane)
            continue;
        const struct record *asked = r;
        while (asked->cause > 0 && (asked == r || asked->actor != r->actor || line_is_detail(p, asked)))
            asked = &all[asked->cause - 1];
        bool lost = r->object == p->error_name[ERR_NOT_HOLDER] || r->object == p->error_name[ERR_ZOMBIE];
        if (lost && asked->object == bar->of)
            return r;
    }
    return NULL;
}

static void tell_belief(struct believing *b, const struct span *bar)
{
    const struct history *h = &b->line.h;
    struct interval wrong;
    struct text *t = sentence(b);
    SAY(t, "{:name} believed that it [?was the owner of|held] {:name}[ with token {}]", h->plan->sim,
        h->lanes[bar->lane].name, bar->kind == SPAN_HAS, bar->of, bar->token);
    SAY(t, " from {:time} to {:time}[? ({} to {} by its {} clock{})].", whole_ms(bar->from), whole_ms(bar->to),
        b->clocks, reading(h, bar, bar->from), reading(h, bar, bar->to), clock_name[clock_of(h, bar)],
        clock_error(h, bar));
    bool custom = is_held_at_client(h->plan, h->names[bar->of].resource); /* then no service has a say */
    if (!first_wrong(b, bar, &wrong)) {
        text_add(t, custom ? "" : " The service agreed.");
        return;
    }
    SAY(t, " [?Its lease was over|The service disagreed] from {:time} [?to {:time}|on].", custom, whole_ms(wrong.from),
        wrong.to < bar->to, whole_ms(wrong.to));
    const struct record *refusal = ignored_refusal(b, bar, &wrong);
    if (refusal != NULL)
        SAY(t, " The node was told so at {:time} ({}), and ignored that.", whole_ms(refusal->at),
            told_event(b->k, refusal));
}

/* Two nodes that believed it at one time, whatever the service said. With several permits, both may be right. */
static void tell_both(struct believing *b, const struct span *p, const struct span *q)
{
    ns from = p->from > q->from ? p->from : q->from, to = p->to < q->to ? p->to : q->to;
    if (p->of == q->of && p->lane != q->lane && from < to &&
        !has_several_holders(ROSTER(b->line.h.plan), b->line.h.names[p->of].resource))
        SAY(sentence(b), "From {:time} to {:time} both believed it.", whole_ms(from), whole_ms(to));
}

/* When the lease ended under which this bar acts, wrongly at `at`. A row's renewals may have raised its token. */
static ns wrong_since(const struct believing *b, const struct span *bar, ns at)
{
    bool row = is_row(&b->k->x->c->model, b->line.h.names[bar->of].resource);
    ns since = -1;
    for (uint32_t i = 0; i < b->line.n_bars; i++) {
        const struct span *word = &b->line.bars[i];
        bool same = word->token.v == bar->token.v || (row && word->from == since);
        if (span_is_grant(word) && same && word->who == bar->lane && word->of == bar->of && word->to <= at &&
            word->to > since)
            since = word->to;
    }
    return since < 0 ? at : since;
}

/* It acted under a grant that was over, whether or not it still believed in it. */
static void tell_act(struct believing *b, const struct span *belief)
{
    const struct history *h = &b->line.h;
    const struct span *bar = NULL;
    struct interval wrong;
    for (const struct span *s = b->line.bars; s < b->line.bars + b->line.n_bars; s++)
        if (s->kind == SPAN_ACTS && s->lane == belief->lane && s->of == belief->of && s->from >= belief->from &&
            first_wrong(b, s, &wrong))
            bar = s;
    if (bar == NULL || !first_wrong(b, bar, &wrong))
        return;
    ns since = wrong_since(b, bar, wrong.from);
    struct text *t = sentence(b);
    SAY(t, "{:name} was still working as the holder of {:name}[ with token {}] at {:time}[? ({} by its {} clock)].",
        h->plan->sim, h->lanes[bar->lane].name, bar->of, bar->token, whole_ms(bar->to), b->clocks,
        reading(h, bar, bar->to), clock_name[clock_of(h, bar)]);
    SAY(t, " That was {:duration} after it lost its lease at {:time}.", whole_ms(bar->to - since), whole_ms(since));
}

/* The latest spans of a kind that had begun when the rule broke. */
static void tell_leaders(struct believing *b, enum span_kind kind, uint32_t most)
{
    const struct history *h = &b->line.h;
    uint32_t first = NONE32;
    for (uint32_t next = 0; most-- > 0; first = next, next = 0)
        for (const struct span *s = b->line.bars; s < b->line.bars + b->line.n_bars; s++)
            if (s->kind == kind && s->from <= b->until && s->id < first && s->id > next)
                next = s->id;
    for (const struct span *s = b->line.bars; s < b->line.bars + b->line.n_bars; s++) {
        if (s->kind != kind || s->from > b->until || s->id < first)
            continue;
        struct text *t = sentence(b);
        if (kind == SPAN_LEADS)
            SAY(t, "{:name} led[ in term {}]", h->plan->sim, h->lanes[s->who].name, s->token);
        else
            SAY(t, "{} led at once", timeline_leaders(&b->line, s));
        SAY(t, " [?at|from] {:time}[? to [?the end of the run|{:time}]].", s->from == s->to, whole_ms(s->from),
            s->from != s->to, span_is_open(s), whole_ms(s->to));
    }
}

/* --- the last look ------------------------------------------------------------------------------------- */

static bool is_look(uint16_t verb) { return verb == V_REQUIRES || verb == V_CHECKS || verb == V_GETS; }
static bool is_deed(uint16_t verb)
{
    return verb == V_WRITES || verb == V_DELETES || verb == V_COMPLETES || verb == V_EFFECTS || verb == V_UPDATES ||
           verb == V_RELEASES || verb == V_JUDGES;
}

/* The client's deed that led to the record that broke it. */
static const struct record *last_deed(const struct believing *b)
{
    const struct explanation *x = b->k->x;
    for (uint32_t i = x->n_links; i-- > 0;) {
        uint32_t step = x->link[i].step;
        for (uint32_t j = step == 0 ? NONE32 : step_at(&x->steps, step)->first; j < x->link[i].record; j++) {
            const struct record *r = &b->line.h.records[j];
            if (x->steps.step_of[j] == step && is_deed(r->verb) && !line_is_detail(&x->c->model, r))
                return r;
        }
    }
    return NULL;
}

static void tell_last_look(struct believing *b)
{
    const struct record *deed = last_deed(b), *look = NULL;
    for (const struct record *r = b->line.h.records; deed != NULL && r < deed; r++) {
        if (r->actor != deed->actor || r->start != deed->start || line_is_detail(b->line.h.plan, r))
            continue;
        if (is_look(r->verb))
            look = r;
        else if (r->verb == V_FAILED && deed->verb == V_RELEASES) /* it gives up because of the error */
            look = NULL;
    }
    if (look == NULL || deed->at - look->at < SLICE_LONG)
        return;
    SAY(sentence(b),
        "{actor} got its last answer at {at} ({}). At {b.at} it acted on that answer, which was then {:duration} old.",
        b->line.h.plan->sim, look, deed, told_event(b->k, look), whole_ms(deed->at - look->at));
}

/* --- all --------------------------------------------------------------------------------------------------- */

/* What the chain leads to. */
static ns broke_at(const struct explanation *x, const struct record *records)
{
    ns at = 0;
    for (uint32_t i = 0; i < x->n_links; i++)
        if (x->link[i].why == LINK_BROKE)
            at = records[x->link[i].record - 1].at;
    return at;
}

/* The grant under which a node made this event: the last one that it got before the step ended. Of several locks that
 * it held then, one that it had lost goes first. NULL: it had none. */
static const struct span *belief_behind(const struct believing *b, const struct chain_link *link)
{
    const struct steps *s = &b->k->x->steps;
    const uint16_t client = record_client(s->p, step_record(s, link->record));
    if (client == NONE16)
        return NULL;
    const uint16_t lane = history_lane(&b->line.h, &(struct record){.actor = doer_name(s->p, client)});
    const struct executed *step = link->step == 0 ? NULL : step_at(s, link->step);
    const uint32_t end = step == NULL || step->end == NONE32 ? link->record : step->end;
    const struct span *found = NULL;
    struct interval wrong;
    for (const struct span *bar = b->line.bars; bar < b->line.bars + b->line.n_bars; bar++)
        if (is_belief(bar) && bar->lane == lane && bar->first <= end &&
            (found == NULL || found->to <= bar->from || !first_wrong(b, found, &wrong)))
            found = bar;
    return found;
}

/* A rule of the file may name no event of a holder. Then the last events of other nodes count. */
static void choose_beliefs(struct believing *b, bool of_conflict)
{
    for (uint32_t i = b->k->x->n_links; i-- > 0 && b->n < BELIEFS_TOLD;) {
        const struct chain_link *link = &b->k->x->link[i];
        if (!link->told || link->record == 0 || (link->why <= LINK_CONFLICT) != of_conflict)
            continue;
        const struct span *bar = belief_behind(b, link), *other = b->belief[0];
        if (bar == NULL || bar == other || (other != NULL && other->lane == bar->lane && !of_conflict))
            continue;
        b->belief[b->n++] = bar;
    }
}

/* How much the clock that measures this lease has lost, from the last renewal up to this event. */
static ns time_lost(const struct history *h, const struct span *bar, const struct record *r)
{
    const enum clock_kind clock = lease_clock(h->plan, h->names[bar->of].resource);
    const uint16_t machine = h->lanes[bar->lane].machine;
    const struct record *since = r;
    while (since > h->records + bar->first &&
           (since->verb != V_RENEWED || since->object != bar->of || history_lane(h, since) != bar->lane))
        since--;
    return r->at - since->at - history_clock(h, machine, clock, r->at, (uint32_t)(r - h->records)) +
           history_clock(h, machine, clock, since->at, (uint32_t)(since - h->records));
}

/* With lease-check, each step of a holder checks too. That is worth telling only if a wrong clock let it pass. */
static struct text check_words(const struct believing *b, const struct chain_link *link)
{
    const struct steps *s = &b->k->x->steps;
    const struct history *h = &b->line.h;
    const struct executed *step = step_at(s, link->step);
    const bool is_check = step_record(s, link->record)->verb == V_CHECKS;
    const struct span *bar = is_check || step_is(step->k, ACTS_AS_HOLDER) ? belief_behind(b, link) : NULL;
    uint32_t i = step->first;
    while (i < link->record - 1 && (s->step_of[i] != link->step || record_thread(s->p, &s->record[i]) == NONE16))
        i++;
    const struct record *own = &h->records[i];
    struct interval wrong;
    if (bar == NULL || own->verb == V_FAILED || !first_wrong(b, bar, &wrong) || own->at < wrong.from ||
        own->at > wrong.to)
        return PHRASE("[?it finds the lease valid]", is_check);
    const ns lost = time_lost(h, bar, own);
    const enum clock_kind clock = lease_clock(s->p, h->names[bar->of].resource);
    if (lost >= NS_PER_MS && lost >= own->at - wrong.from)
        return PHRASE("{:name} finds the lease valid, because its {} clock is {:duration} behind", s->p->sim,
                      doer_name(s->p, step->client), clock_name[clock], whole_ms(lost));
    return PHRASE("[?it finds the lease valid, although that ended at {:time}]", is_check, whole_ms(wrong.from));
}

/* Its link, if no earlier event of the same step is shown; else NULL. */
static const struct chain_link *first_of_its_step(const struct explanation *x, uint32_t record)
{
    const uint32_t step = x->steps.step_of[record - 1];
    for (const struct chain_link *link = x->link; step != 0 && link < x->link + x->n_links; link++)
        if (link->told && link->step == step && link->record != 0 &&
            !record_is_fault(step_record(&x->steps, link->record)))
            return link->record == record ? link : NULL;
    return NULL;
}

static void tell_checks(struct believing *b)
{
    for (struct told *row = b->k->row; row < b->k->row + b->k->n; row++) {
        const struct chain_link *link = row->record != 0 ? first_of_its_step(b->k->x, row->record) : NULL;
        if (link != NULL)
            SAY(&row->words, "[[?; ]{}]", row->words.n > 0, check_words(b, link));
    }
}

void tell_beliefs(struct telling *k)
{
    struct believing b = {.k = k, .until = NS_NEVER};
    const bool has_checks = gate_on(&k->x->c->model, GATE_LEASE_CHECK);
    if (k->x->n_links == 0 || (k->is_brief && !has_checks))
        return;
    timeline_make(&b.line, k->x->run);
    k->failed |= b.line.failed;
    if (!k->failed && has_checks)
        tell_checks(&b);
    if (!k->failed && !k->is_brief) {
        b.clocks = some_clock_is_wrong(&b.line.h);
        b.until = broke_at(k->x, b.line.h.records);
        choose_beliefs(&b, true);
        choose_beliefs(&b, false);
        const bool swapped = b.n == 2 && b.belief[1]->from < b.belief[0]->from;
        for (uint32_t i = 0; i < b.n; i++)
            tell_belief(&b, b.belief[i ^ swapped]);
        if (b.n == 2)
            tell_both(&b, b.belief[0], b.belief[1]);
        tell_leaders(&b, SPAN_LEADS, LEADERS_TOLD);
        tell_leaders(&b, SPAN_LEADERS, 1);
        for (uint32_t i = 0; i < b.n && (i == 0 || b.belief[i]->lane != b.belief[0]->lane); i++)
            tell_act(&b, b.belief[i]);
        tell_last_look(&b);
    }
    timeline_free(&b.line);
}
