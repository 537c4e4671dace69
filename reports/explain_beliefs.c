/* SPDX-License-Identifier: MIT
 *
 * explain_beliefs.c - who believed what, by its own clock, and where that parted from what the service knew.
 *
 * What a node believes stands in the trace's notes; the timeline has them as bars, each with the stretches in which
 * the service's word was the same. Told are the nodes of the chain alone: first those that were wrong, the most wrong
 * first. A node can also do right by what it believes and still be late: then the last that it asked is told, and
 * when it acted on that.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "reports/explain_part.h"
#include "reports/line.h"
#include "reports/timeline.h"

#define BELIEFS_TOLD 2
#define LATE (100 * NS_PER_MS) /* between a check and what rests on it: worth telling from here on */

struct believing {
    struct telling *k;
    struct timeline line;
    uint8_t *in_chain; /* by lane */
    ns until;          /* what is explained happened then: what was believed later led to nothing */
};

static void mark_lanes(struct believing *b)
{
    const struct explanation *x = b->k->x;
    for (uint32_t i = 0; i < x->n_links; i++) {
        const struct record *r = &b->line.h.records[x->link[i].record - 1];
        uint16_t lane = history_lane(&b->line.h, r);
        if (lane != NONE16)
            b->in_chain[lane] = 1;
    }
}

/* --- how wrong a belief was ------------------------------------------------------------------------- */

/* The first stretch of a bar, before it broke, in which the service's word is another; false: there is none. */
static bool first_wrong(const struct believing *b, const struct span *bar, struct interval *wrong)
{
    ns from = bar->from;
    for (uint32_t i = 0; i < bar->truth.n; i++) {
        const struct interval *truth = &bar->truth.row[i];
        if (truth->from > from)
            break;
        from = truth->to > from ? truth->to : from;
    }
    *wrong = (struct interval){from, bar->to};
    for (uint32_t i = 0; i < bar->truth.n; i++)
        if (bar->truth.row[i].from > from && bar->truth.row[i].from < wrong->to)
            wrong->to = bar->truth.row[i].from;
    return from < wrong->to && from < b->until;
}

static bool is_belief(const struct span *b) { return b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS; }

/* --- one sentence each -------------------------------------------------------------------------------- */

/* True time, in whole milliseconds: who believes what is no matter of less. */
static void add_time(struct text *t, ns at) { text_time(t, at / NS_PER_MS * NS_PER_MS); }

/* A reading, in milliseconds; that of a wall clock counts from midnight: 12:00:05.003. */
static void add_reading(struct text *t, enum clock_kind clock, ns reading)
{
    int64_t s = reading / NS_PER_S;
    char text[48];
    if (clock != CLOCK_WALL || reading < 0) {
        add_time(t, reading);
        return;
    }
    (void)snprintf(text, sizeof text, "%02d:%02d:%02d.%03d", (int)(s / 3600 % 24), (int)(s / 60 % 60), (int)(s % 60),
                   (int)(reading / NS_PER_MS % 1000));
    text_add(t, text);
}

/* " (239.757s to 249.654s by its boottime clock)"; to < 0: one reading. */
static void add_clock(struct text *t, const struct believing *b, const struct span *bar, ns from, ns to)
{
    static const char *const clock_name[CLOCKS] = {"monotonic", "boottime", "wall"};
    uint16_t machine = b->line.h.lanes[bar->lane].machine;
    enum clock_kind clock = (enum clock_kind)b->k->x->c->model.lease_clock;
    if (machine == NONE16)
        return;
    text_add(t, " (");
    add_reading(t, clock, history_clock(&b->line.h, machine, clock, from, NONE32));
    if (to >= 0) {
        text_add(t, " to ");
        add_reading(t, clock, history_clock(&b->line.h, machine, clock, to, NONE32));
    }
    text_add(t, " by its ");
    text_add(t, clock_name[clock]);
    text_add(t, " clock)");
}

static void add_name(struct text *t, const struct believing *b, name_id name)
{
    text_shown(t, line_name(&b->k->x->c->sim, name));
}

static void add_token(struct text *t, const struct believing *b, const struct span *bar)
{
    if (bar->token.tag == TAG_NONE)
        return;
    text_add(t, " with token ");
    line_value(t, &b->k->x->c->sim, bar->token);
}

/* The first refusal that told the node of its loss while the bar went on; NULL: there was none. */
static const struct record *ignored_refusal(const struct believing *b, const struct span *bar,
                                            const struct interval *wrong)
{
    const struct record *all = b->line.h.records;
    const struct model_plan *p = &b->k->x->c->model;
    for (const struct record *r = all + bar->first; r < all + b->line.h.n_records && r->at < wrong->to; r++) {
        if (r->verb != V_FAILED || r->at < wrong->from || history_lane(&b->line.h, r) != bar->lane)
            continue;
        const struct record *asked = r;
        while (asked->cause > 0 && (asked == r || asked->actor != r->actor || line_is_note(p->sim, asked)))
            asked = &all[asked->cause - 1];
        bool lost = r->object == p->error_name[ERR_NOT_HOLDER] || r->object == p->error_name[ERR_ZOMBIE];
        if (lost && asked->object == bar->of)
            return r;
    }
    return NULL;
}

static void tell_belief(struct believing *b, const struct span *bar)
{
    struct interval wrong;
    struct told *row = telling_add(b->k, TOLD_BELIEFS, TOLD_SENTENCE);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    add_name(t, b, b->line.h.lanes[bar->lane].name);
    text_add(t, bar->kind == SPAN_HAS ? " believed that it was the owner of " : " believed that it held ");
    add_name(t, b, bar->of);
    add_token(t, b, bar);
    text_add(t, " from ");
    add_time(t, bar->from);
    text_add(t, " to ");
    add_time(t, bar->to);
    add_clock(t, b, bar, bar->from, bar->to);
    if (!first_wrong(b, bar, &wrong)) {
        text_add(t, ". The service agreed.");
        return;
    }
    text_add(t, ". The service disagreed from ");
    add_time(t, wrong.from);
    text_add(t, wrong.to < bar->to ? " to " : " on.");
    if (wrong.to < bar->to) {
        add_time(t, wrong.to);
        text_char(t, '.');
    }
    const struct record *refusal = ignored_refusal(b, bar, &wrong);
    if (refusal == NULL)
        return;
    text_add(t, " The node was told so at ");
    add_time(t, refusal->at);
    text_add(t, " (");
    line_words(t, &b->k->x->c->sim, refusal);
    text_add(t, "), and ignored that.");
}

/* Two nodes that believed it at one time, whatever the service said. */
static void tell_both(struct believing *b)
{
    for (uint32_t i = 0; i < b->line.n_bars; i++)
        for (uint32_t j = i + 1; j < b->line.n_bars; j++) {
            const struct span *p = &b->line.bars[i], *q = &b->line.bars[j];
            ns from = p->from > q->from ? p->from : q->from, to = p->to < q->to ? p->to : q->to;
            if (!is_belief(p) || !is_belief(q) || p->of != q->of || p->lane == q->lane || from >= to ||
                !b->in_chain[p->lane] || !b->in_chain[q->lane])
                continue;
            struct told *row = telling_add(b->k, TOLD_BELIEFS, TOLD_SENTENCE);
            if (row == NULL)
                return;
            text_add(&row->words, "From ");
            add_time(&row->words, from);
            text_add(&row->words, " to ");
            add_time(&row->words, to);
            text_add(&row->words, " both believed it.");
            return;
        }
}

/* When the lease ended under which this bar acts, wrongly at `at`. A row's renewals may have raised its token. */
static ns wrong_since(const struct believing *b, const struct span *bar, ns at)
{
    bool row = is_row(&b->k->x->c->model, b->line.h.names[bar->of].resource);
    ns since = -1;
    for (uint32_t i = 0; i < b->line.n_bars; i++) {
        const struct span *word = &b->line.bars[i];
        bool held = (word->kind == SPAN_HOLDS || word->kind == SPAN_ATTEMPT) && !word->lapsed;
        bool same = word->token.v == bar->token.v || (row && word->from == since);
        if (held && same && word->who == bar->lane && word->of == bar->of && word->to <= at && word->to > since)
            since = word->to;
    }
    return since < 0 ? at : since;
}

/* It acted under a grant that was over, whether or not it still believed in it. */
static void tell_act(struct believing *b, const struct span *bar, const struct interval *wrong)
{
    struct told *row = telling_add(b->k, TOLD_BELIEFS, TOLD_SENTENCE);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    ns since = wrong_since(b, bar, wrong->from);
    add_name(t, b, b->line.h.lanes[bar->lane].name);
    text_add(t, " was still working as the holder of ");
    add_name(t, b, bar->of);
    add_token(t, b, bar);
    text_add(t, " at ");
    add_time(t, bar->to);
    add_clock(t, b, bar, bar->to, -1);
    text_add(t, ". That was ");
    text_duration(t, (bar->to - since) / NS_PER_MS * NS_PER_MS);
    text_add(t, " after it lost its lease at ");
    add_time(t, since);
    text_char(t, '.');
}

/* The bar of this kind that was wrong for longest before it broke, of those not told so far; n_bars: there is none. */
static uint32_t most_wrong(const struct believing *b, const uint8_t *told, bool acts, struct interval *out)
{
    uint32_t best = b->line.n_bars;
    ns most = 0;
    for (uint32_t i = 0; i < b->line.n_bars; i++) {
        const struct span *bar = &b->line.bars[i];
        struct interval wrong;
        bool kind = acts ? bar->kind == SPAN_ACTS : is_belief(bar);
        if (!kind || told[i] || !b->in_chain[bar->lane] || !first_wrong(b, bar, &wrong))
            continue;
        ns to = wrong.to < b->until ? wrong.to : b->until;
        ns since = acts ? wrong_since(b, bar, wrong.from) : wrong.from; /* each step acts anew */
        if (to - since <= most)
            continue;
        most = to - since;
        best = i;
        *out = wrong;
    }
    return best;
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
        const struct record *r = &b->line.h.records[x->link[i].record - 1];
        if (is_deed(r->verb))
            return r;
    }
    return NULL;
}

static void tell_last_look(struct believing *b)
{
    const struct record *deed = last_deed(b), *look = NULL;
    for (const struct record *r = b->line.h.records; deed != NULL && r < deed; r++)
        if (is_look(r->verb) && r->actor == deed->actor && r->start == deed->start)
            look = r;
    if (look == NULL || deed->at - look->at < LATE)
        return;
    struct told *row = telling_add(b->k, TOLD_BELIEFS, TOLD_SENTENCE);
    if (row == NULL)
        return;
    struct text *t = &row->words;
    add_name(t, b, deed->actor);
    text_add(t, " last checked at ");
    text_time(t, look->at);
    text_add(t, " (");
    line_words(t, &b->k->x->c->sim, look);
    text_add(t, "). It acted on the answer at ");
    text_time(t, deed->at);
    text_add(t, ", ");
    text_duration(t, (deed->at - look->at) / NS_PER_MS * NS_PER_MS);
    text_add(t, " later.");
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

/* What two threads of a node believe at the same time is told once. */
static void mark_told(const struct believing *b, uint8_t *told, const struct span *bar)
{
    for (uint32_t i = 0; i < b->line.n_bars; i++) {
        const struct span *other = &b->line.bars[i];
        if (is_belief(other) && other->lane == bar->lane && other->of == bar->of && other->from < bar->to &&
            bar->from < other->to)
            told[i] = 1;
    }
}

static void tell_all(struct believing *b, uint8_t *told)
{
    struct interval wrong = {0, 0};
    uint32_t n = 0;
    for (; n < BELIEFS_TOLD; n++) {
        uint32_t i = most_wrong(b, told, false, &wrong);
        if (i == b->line.n_bars)
            break;
        mark_told(b, told, &b->line.bars[i]);
        tell_belief(b, &b->line.bars[i]);
    }
    for (uint32_t i = 0; i < b->line.n_bars && n < BELIEFS_TOLD; i++) {
        const struct span *bar = &b->line.bars[i];
        if (!is_belief(bar) || told[i] || !b->in_chain[bar->lane] || bar->to == bar->from || bar->from > b->until)
            continue;
        mark_told(b, told, bar);
        tell_belief(b, bar);
        n++;
    }
    tell_both(b);
    uint32_t act = most_wrong(b, told, true, &wrong);
    if (act < b->line.n_bars)
        tell_act(b, &b->line.bars[act], &wrong);
    tell_last_look(b);
}

void tell_beliefs(struct telling *k)
{
    struct believing b = {.k = k};
    if (k->x->n_links == 0)
        return;
    timeline_make(&b.line, k->x->run);
    b.in_chain = calloc(b.line.h.n_lanes + 1, 1);
    uint8_t *told = calloc(b.line.n_bars + 1, 1);
    k->failed |= b.line.failed || b.in_chain == NULL || told == NULL;
    if (!k->failed) {
        mark_lanes(&b);
        b.until = broke_at(k->x, b.line.h.records);
        tell_all(&b, told);
    }
    free(told);
    free(b.in_chain);
    timeline_free(&b.line);
}
