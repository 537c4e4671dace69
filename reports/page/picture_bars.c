/* SPDX-License-Identifier: MIT
 *
 * picture_bars.c - reduces the bars of each lane to one row, and draws it.
 *
 *     believes  |=================-------------|         = the service agrees
 *     works       |--------------------------|
 *     paused            |-------------|
 *     the row   | works | paused      | works on, without the lock |
 *
 * We sweep along the lane, and at each time show the bar with the highest precedence.
 */
#include "reports/page/picture_part.h"

#include "reports/page/page.h"
#include "reports/text/line.h"
#include "reports/text/template.h"

#include <string.h>

enum { PADDING = 6, PIN_PADDING = 13 };

/* --- segments ---------------------------------------------------------------------------------------------- */

static bool is_belief(const struct span *b) { return b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS; }

static bool is_grant(const struct span *b) { return b->kind == SPAN_HOLDS || (b->kind == SPAN_ATTEMPT && !b->lapsed); }

static bool is_open(const struct picture *p, const struct span *b)
{
    return b->last == 0 && b->to == p->line.h.run->end_ns;
}

/* When the last program of a node ended; NS_NEVER: one still runs. */
static ns end_of_programs(const struct history *h, uint16_t lane)
{
    ns end = 0;
    for (const struct span *s = h->spans; s != NULL; s = s->next)
        if (s->kind == SPAN_RUNS && s->lane == lane && !timeline_is_protocols_thread(h->plan, s->key))
            end = s->last == 0 ? NS_NEVER : s->to > end ? s->to : end;
    return end;
}

/* A program that has ended believes nothing, unless a rule holds just that against it.
 * A fault of no length is drawn too. */
static ns end_of_bar(const struct picture *p, const struct span *b)
{
    if (!is_open(p, b))
        return b->to + (b->to == b->from && bar_is_fault(b));
    const bool belief_counts = p->failure != NULL && p->failure->invariant == INV_SINGLE_HOLDER;
    return is_belief(b) && !belief_counts ? end_of_programs(&p->line.h, b->lane) : NS_NEVER;
}

static bool is_drawn(const struct picture *p, const struct span *b)
{
    const bool is_brief = b->to - b->from < SHORT_NS && !is_open(p, b);
    if (b->kind == SPAN_WAITS) /* it would distract from an event that the picture is about */
        return b->to - b->from >= NS_PER_S && (picture_main_pin(p) == NULL || picture_main_pin(p)->record == NULL);
    if (b->kind == SPAN_VALUE && picture_lane_is(p, b->lane, LANE_REPLICA) &&
        history_table(&p->line.h, b->of) != NONE16)
        return false; /* the replica's log names the rows */
    if (b->kind == SPAN_VALUE)
        return b->first != 0 || (b->last != 0 && !is_brief);
    return !is_brief || !(b->kind == SPAN_WAITING || b->lapsed);
}

static bool begins_at_pin(const struct picture *p, const struct span *b, enum pin_kind kind)
{
    return !bar_is_fault(b) && b->first != 0 && picture_has_pin(p, kind, b->from, b->lane);
}

/* Among the keys of a store or the jobs of a queue, those that the failure is about come first. */
static int precedence(const struct picture *p, const struct span *b)
{
    static const int by_kind[SPANS_DRAWN] = {
        [SPAN_WAITS] = -3, [SPAN_LOG] = -3,   [SPAN_WAITING] = -1, [SPAN_HOLDS] = 1,  [SPAN_ATTEMPT] = 1,
        [SPAN_WORKS] = 8,  [SPAN_LEADS] = 16, [SPAN_PRIMARY] = 16, [SPAN_RIVAL] = 16, [SPAN_STANDBY] = 16};
    const bool is_subject = p->failure != NULL && b->of != NONE16 && b->of == p->failure->resource;
    static const int by_reason[] = {[REASON_SILENCE] = 15,
                                    [REASON_PROMISE] = 15,
                                    [REASON_DECISION] = 21,
                                    [REASON_HOLD] = 21,
                                    [REASON_BLOCKED] = 24};
    if (bar_is_fault(b))
        return b->kind == SPAN_DOWN ? 33 : 32;
    if (b->kind == SPAN_REASON)
        return by_reason[picture_reason(p, b)->kind];
    if (is_subject || picture_in_conflict(p, b->first) || begins_at_pin(p, b, PIN_FAILURE) ||
        begins_at_pin(p, b, PIN_EARLIER))
        return by_kind[b->kind] + 4;
    return by_kind[b->kind] + (b->first != 0 && picture_tells(p, b->first) ? 2 : 0);
}

static bool is_mentioned_with(const struct span *top, const struct span *b)
{
    if (bar_is_role(top))
        return b->kind == SPAN_LOG || b->kind == SPAN_VALUE;
    if (is_grant(top))
        return is_grant(b) && b->who != top->who;
    return top->kind == SPAN_VALUE && b->kind == SPAN_VALUE && b->from == top->from;
}

/* The bars that the sweep is inside of, in the order in which they began. */
struct open_bar {
    const struct span *bar;
    ns to;
    int precedence;
};
struct open_bars {
    LIST(struct open_bar) all;
};

/* Of equals, the one that began last. With `below`, only a bar that its label would mention. */
static const struct span *top_bar(const struct open_bars *open, const struct span *below)
{
    const struct open_bar *best = NULL;
    for (const struct open_bar *o = open->all.row; o < LIST_END(&open->all); o++)
        if ((below == NULL || (o->bar != below && is_mentioned_with(below, o->bar))) &&
            (best == NULL || o->precedence + (o->bar->from > best->bar->from) > best->precedence))
            best = o;
    return best == NULL ? NULL : best->bar;
}

static bool is_reason(const struct picture *p, const struct span *b, enum reason_kind kind)
{
    return b->kind == SPAN_REASON && picture_reason(p, b)->kind == kind;
}

/* A pause does not end a leadership, so it is drawn inside of that bar. */
static const struct span *frame_of(const struct picture *p, const struct open_bars *open)
{
    const struct span *frame = NULL;
    for (const struct open_bar *o = open->all.row; o < LIST_END(&open->all); o++)
        if (o->bar->kind == SPAN_LEADS || is_reason(p, o->bar, REASON_HOLD) || is_reason(p, o->bar, REASON_DECISION))
            frame = o->bar;
    return frame;
}

/* Sets whether the belief is wrong as the segment begins, and ends the segment where that changes. */
static void judge_belief(const struct span *belief, struct segment *s)
{
    const struct interval *right = belief->truth.row;
    while (right < LIST_END(&belief->truth) && right->to <= s->from && right->to < belief->to)
        right++;
    s->mistaken = right == LIST_END(&belief->truth) || right->from > s->from;
    if (right == LIST_END(&belief->truth))
        return;
    const ns change = s->mistaken ? right->from : right->to;
    if (change < belief->to && change < s->to)
        s->to = change;
}

/* Work that follows work is one segment, and so is a value that the same node writes again. */
static bool continues(const struct picture *p, const struct segment *last, const struct segment *s)
{
    const struct span *a = last->bar, *b = s->bar;
    if (a->lane != b->lane || a->kind != b->kind || last->mistaken != s->mistaken || last->frame != s->frame ||
        s->from - last->to >= SHORT_NS)
        return false;
    if (b->kind == SPAN_WORKS)
        return true;
    const bool is_rewritten = b->kind == SPAN_VALUE && a->of == b->of && a->who == b->who &&
                              a->value.tag == b->value.tag && a->value.v == b->value.v &&
                              !begins_at_pin(p, b, PIN_FAILURE);
    return last->also == s->also && (a == b || is_rewritten);
}

/* A belief shows for a millisecond before and after each stretch of work, which would only be clutter. */
static void add_segment(struct picture *p, struct segment s)
{
    if (p->segments.n > 0 && continues(p, &p->segments.row[p->segments.n - 1], &s))
        p->segments.row[p->segments.n - 1].to = s.to;
    else if (!is_belief(s.bar) || s.to - s.from >= SHORT_NS || picture_in_conflict(p, s.bar->first))
        *LIST_ADD(&p->line.h.arena, &p->segments) = s;
}

/* The belief in a lock or job under which this work began; or NULL. */
static const struct span *belief_behind(const struct picture *p, const struct span *work, const struct span *first)
{
    const struct span *found = NULL, *end = p->line.bars + p->line.n_bars;
    for (const struct span *b = first; b < end && b->lane == work->lane && b->from <= work->from; b++)
        found = is_belief(b) && b->to > work->from ? b : found;
    return found;
}

static void sweep_lane(struct picture *p, const struct span *first, const struct span *end)
{
    struct open_bars open = {0};
    const struct span *next = first;
    for (ns now = first->from; now != NS_NEVER && now <= p->until;) {
        for (; next < end && next->from <= now; next++)
            if (is_drawn(p, next))
                *LIST_ADD(&p->line.h.arena, &open.all) = (struct open_bar){next, end_of_bar(p, next),
                                                                           precedence(p, next)};
        struct segment s = {.from = now, .to = NS_NEVER};
        while (next < end && !is_drawn(p, next))
            next++;
        s.to = next < end ? next->from : s.to;
        uint32_t n = 0;
        for (const struct open_bar *o = open.all.row; o < LIST_END(&open.all); o++)
            if (o->to > now) {
                s.to = o->to < s.to ? o->to : s.to;
                open.all.row[n++] = *o;
            }
        open.all.n = n;
        s.bar = top_bar(&open, NULL);
        if (s.bar != NULL) {
            s.frame = frame_of(p, &open);
            s.also = s.bar->kind == SPAN_WORKS ? belief_behind(p, s.bar, first) : top_bar(&open, s.bar);
            if (is_belief(s.bar) || (s.also != NULL && is_belief(s.also)))
                judge_belief(is_belief(s.bar) ? s.bar : s.also, &s);
            add_segment(p, s);
        }
        now = s.to;
    }
}

void picture_find_segments(struct picture *p)
{
    for (uint32_t first = 0, end = 0; first < p->line.n_bars; first = end) {
        while (end < p->line.n_bars && p->line.bars[end].lane == p->line.bars[first].lane)
            end++;
        sweep_lane(p, p->line.bars + first, p->line.bars + end);
    }
}

/* --- words ------------------------------------------------------------------------------------------------- */

/* What a fault's bar says, in fewer words each time. */
struct text picture_fault_words(const struct picture *p, const struct span *b, int brevity)
{
    const struct causes *c = picture_causes(p);
    for (const struct crash_words *crash = c->crashes.row; crash < LIST_END(&c->crashes); crash++)
        if (crash->record == b->first)
            return PHRASE("{}", crash->words[brevity]);
    const struct sim_plan *sim = p->line.h.plan->sim;
    const struct record *r = history_record(&p->line.h, b->first);
    const ns length = picture_rounded(b->to - r->at);
    bool forgets = b->kind == SPAN_DOWN && (field_name(r, CRASHES_LOSING) == sim->losing_name[LOSING_EVERYTHING] ||
                                            (field_name(r, CRASHES_LOSING) == sim->losing_name[LOSING_MEMORY] &&
                                             gates_only_assumed(p->line.h.plan) != 0));
    bool ends = b->to < p->line.h.run->end_ns && b->to > b->from && brevity == 0;
    const char *kind = b->kind == SPAN_DOWN && brevity < 2 ? "crashed" : bar_kind_name[b->kind];
    kind = !bar_is_power_off(&p->line, b) ? kind : brevity < 2 ? "switched off" : "off";
    if (b->kind == SPAN_STOPPING)
        return PHRASE("stopping[?, grace period {}]", sim, brevity == 0, b->value);
    if (b->kind == SPAN_DOWN && record_ends_deployment(r))
        return PHRASE("[?killed|[?shut ]down]", record_is_kill(r), brevity < 2);
    if (b->kind == SPAN_SLOW)
        return PHRASE("[?answers {} late|slow]", sim, brevity < 2, b->value);
    if (b->lane == NONE16)
        return PHRASE("{}[? {:name}][? for {:duration}]", sim, kind, brevity < 2 && b->kind == SPAN_CUT, b->of, ends,
                      length);
    return PHRASE("[?{:name} ]{}[? for {:duration}][?, data lost]", sim, b->of != NONE16 && brevity < 2, b->of, kind,
                  ends, length, forgets && brevity < 2);
}

static struct text key_of(const struct picture *p, const struct span *b)
{
    const char *name = b->of != NONE16 ? line_name(p->line.h.plan->sim, b->of) : "", *key = strchr(name, '/');
    return PHRASE("{}", key == NULL ? name : key + 1);
}

/* The lane has its name at the left, so a bar names its lock or job only if the lane has several. */
static bool has_other_subject(const struct picture *p, const struct span *b)
{
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        if (s->bar->lane == b->lane && s->bar->kind <= SPAN_VALUE &&
            (s->bar->of != b->of || (s->also != NULL && s->also->of != b->of)))
            return true;
    return false;
}

static const char *thing_held(const struct picture *p, const struct span *belief)
{
    const struct history *h = &p->line.h;
    const uint16_t table = history_table(h, belief->of);
    const bool is_job = table != NONE16 ? h->plan->tables[table].kind == TABLE_QUEUE
                                        : *line_name(h->plan->sim, belief->of) == '"';
    return is_job ? "job" : "lock";
}

/* The picture stops at the failure, so only words can say when a lease would have ended. */
static struct text lease_words(const struct picture *p, const struct span *b)
{
    const struct conflict_end *first = &picture_causes(p)->end[0];
    const bool has_lease = b->kind == SPAN_LEADS && b->lane == first->lane && first->lease_end > p->until;
    return PHRASE("[?{:duration}]", has_lease, picture_rounded(first->lease_end));
}

static struct text bar_words(const struct picture *p, const struct span *b, int brevity)
{
    static const char *const wordings[SPANS_DRAWN][WORDINGS] = {
        [SPAN_HOLDS] = {"[{of}: ]held by {who}[, token {token}]", "[{of}: {who}|{who}[, token {token}]]", "{who}"},
        [SPAN_VOTES] = {"votes for {who}[, epoch {token}]", "votes for {who}", "{who}"},
        [SPAN_WAITING] = {"[{of} ]can be claimed", "[{of} ]ready", "ready"},
        [SPAN_DONE] = {"[{of} ]{end}[ by {who}]", "[{of} ]{end}", "{end}"},
        [SPAN_DEAD] = {"[{of} ]given up", "given up", "dead"},
        [SPAN_VALUE] = {"[{key} = ]{value}", "[{of} ]= {value}", "{value}"},
        [SPAN_PRIMARY] = {"primary", "primary", "primary"},
        [SPAN_RIVAL] = {"primary, as is {who}", "also primary", "primary"},
        [SPAN_STANDBY] = {"standby", "standby", "standby"},
        [SPAN_LEADS] = {"leads[ in term {token}][ until {until}]", "[term {token}|leads[ until {until}]]", "leads"},
        [SPAN_WORKS] = {"works", "works", "works"}};
    if (bar_is_fault(b))
        return picture_fault_words(p, b, brevity);
    if (b->kind == SPAN_REASON)
        return PHRASE("{}", picture_reason(p, b)->words[brevity]);
    if (b->lapsed)
        return PHRASE("[?lease ]expired", brevity == 0);
    if (is_belief(b))
        return PHRASE("has [?the {}|it]", brevity < 2, thing_held(p, b));
    if (b->kind == SPAN_WAITS)
        return PHRASE("waits[? {}]", brevity == 0 && b->last != 0, picture_time_words(p, b->to - b->from));
    if (b->kind == SPAN_LOG)
        return PHRASE("has {}", page_writes(&p->line, b, brevity == 0 ? WRITES_NAMED : 0));
    return PHRASE(wordings[is_grant(b) ? SPAN_HOLDS : b->kind][brevity], p->line.h.plan->sim,
                  NAMED("who", b->who == NONE16 ? "" : picture_lane_name(p, b->who)), NAMED("value", b->value),
                  NAMED("token", b->token), NAMED("key", key_of(p, b)), NAMED("end", page_end_word(&p->line, b)),
                  NAMED("until", lease_words(p, b)),
                  NAMED("of", has_other_subject(p, b) ? key_of(p, b) : (struct text){0}));
}

static struct text segment_words(const struct picture *p, const struct segment *s, int brevity)
{
    static const char *const thinks[WORDINGS] = {"still thinks it has the {thing}", "has lost the {thing}", "lost it"};
    static const char *const works[WORDINGS] = {"works on, without the {thing}", "works on", "works"};
    const struct span *b = s->bar, *also = s->also;
    if (s->mistaken)
        return PHRASE((also == NULL ? thinks : works)[brevity], NAMED("thing", thing_held(p, also == NULL ? b : also)));
    if (b == s->frame && s > p->segments.row && s[-1].frame == b)
        return b->kind == SPAN_LEADS ? PHRASE("[?still ]leads", brevity < 2) : bar_words(p, b, brevity);
    if (also != NULL && is_grant(b) && also->of == b->of)
        return PHRASE("[?held by ]{} and {}", brevity == 0, bar_words(p, also, 2), bar_words(p, b, 2));
    if (also == NULL || is_belief(also) || brevity > bar_is_role(b) || (also->kind == SPAN_LOG && also->key == 0))
        return bar_words(p, b, brevity);
    return PHRASE("{}; {}", bar_words(p, b, 1), bar_words(p, also, bar_is_role(b) ? brevity : 1));
}

/* --- drawing ----------------------------------------------------------------------------------------------- */

static bool is_failure(const struct picture *p, const struct segment *s)
{
    const struct pin *pin = picture_main_pin(p);
    return pin != NULL && pin->kind == PIN_FAILURE && pin->record != NULL && s->from == pin->at &&
           s->bar->kind != SPAN_WORKS && begins_at_pin(p, s->bar, PIN_FAILURE);
}

static enum priority priority_of(const struct picture *p, const struct segment *s)
{
    const struct span *b = s->bar;
    if (bar_is_fault(b))
        return s->from == b->from && picture_tells(p, b->first) ? ESSENTIAL : ORDINARY;
    if (is_failure(p, s) || (s->from == b->from && begins_at_pin(p, b, PIN_EARLIER)))
        return ESSENTIAL;
    if (b->kind == SPAN_LEADS || b->kind == SPAN_REASON)
        return picture_causes(p)->is_focused && s->from == b->from ? ESSENTIAL : IMPORTANT;
    if (s->to - s->from < SHORT_NS && (picture_is_server(p, b->lane) || b->kind >= SPAN_PRIMARY))
        return OPTIONAL;
    if (s->mistaken || (is_grant(b) && picture_tells(p, b->first)))
        return IMPORTANT;
    return b->lapsed || b->kind == SPAN_WAITING || (b->kind == SPAN_VALUE && b->first == 0) ? OPTIONAL : ORDINARY;
}

static const char *text_class(const struct picture *p, const struct segment *s)
{
    if (is_reason(p, s->bar, REASON_BLOCKED))
        return "alarm";
    return bar_is_fault(s->bar) && !bar_is_power_off(&p->line, s->bar) ? "fault name" : "";
}

/* A pin at the end of a bar covers a part of it. */
static int padding_at(const struct picture *p, ns at, uint16_t lane)
{
    const struct pin *pin = picture_main_pin(p);
    return pin != NULL && pin->at == at && pin->lane == lane ? PIN_PADDING : PADDING;
}

void picture_bar_needs(struct picture *p)
{
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        for (int i = p->is_small ? 1 : 0; i < WORDINGS && picture_shows(p, s->from, s->to); i++) {
            const int padding = padding_at(p, s->from, s->bar->lane) + padding_at(p, s->to, s->bar->lane) + 2;
            const int width = picture_width(picture_shortened(p, segment_words(p, s, i)), text_class(p, s));
            if (priority_of(p, s) != OPTIONAL || s->to - s->from >= SHORT_NS)
                picture_need(p, (struct interval){s->from, s->to}, width + padding, priority_of(p, s),
                             most(i, bar_is_fault(s->bar) && s->frame == NULL));
        }
}

/* Empty if the segment is not drawn. */
static struct box box_of(const struct picture *p, const struct segment *s)
{
    const int x = picture_x(p, s->from), y = p->lane_y[s->bar->lane];
    const int end = most(picture_x(p, s->to), bar_is_fault(s->bar) ? x + 4 : x);
    if (y == 0 || end - x < 4 || !picture_shows(p, s->from, s->to))
        return (struct box){0};
    return (struct box){x, y - BAR / 2, end, y + BAR / 2, BY_BAR};
}

bool picture_has_bar_at(const struct picture *p, uint32_t lane, int x)
{
    for (const struct box *b = p->taken; b < p->taken + p->n_taken; b++)
        if (b->by == BY_BAR && b->top == p->lane_y[lane] - BAR / 2 && b->left <= x && x <= b->right)
            return true;
    return false;
}

static struct text frame_class(const struct picture *p, const struct span *b)
{
    if (is_reason(p, b, REASON_DECISION) && begins_at_pin(p, b, PIN_FAILURE))
        return PHRASE("alarm");
    return PHRASE("[?primary ]{}", !is_reason(p, b, REASON_DECISION), picture_hue(p, b->lane));
}

static struct text bar_class(const struct picture *p, const struct segment *s)
{
    const struct span *b = s->bar;
    if (bar_is_fault(b))
        return PHRASE("[?soft|fault][? down]", bar_is_power_off(&p->line, b), b->kind == SPAN_DOWN && b->of == NONE16);
    if (is_failure(p, s) || is_reason(p, b, REASON_BLOCKED))
        return PHRASE("alarm");
    if (b->kind == SPAN_REASON)
        return PHRASE("[?dashed ]soft", is_reason(p, b, REASON_SILENCE));
    if (bar_is_role(b) || b->kind == SPAN_WAITS)
        return PHRASE("[?hollow ]soft", b->kind == SPAN_STANDBY || b->kind == SPAN_WAITS);
    return PHRASE("[?dashed |[?hollow ]]{}", s->mistaken || b->lapsed, b->kind >= SPAN_BELIEVES,
                  picture_hue(p, b->kind == SPAN_WORKS ? b->lane : b->who));
}

static void put_bar(struct picture *p, struct box at, struct text look)
{
    static const char place[] = " x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"4\"/>\n";
    const int numbers[] = {at.left, at.top, at.right - at.left, at.bottom - at.top};
    text_add(p->t, "<rect class=\"ground\"");
    picture_put(p->t, place, numbers);
    SAY(p->t, "<rect class=\"bar {}\"", look);
    picture_put(p->t, place, numbers);
}

static void put_frame(struct picture *p, const struct segment *first)
{
    struct segment whole = {.from = first->from, .bar = first->frame};
    for (const struct segment *s = first; s < LIST_END(&p->segments) && s->frame == first->frame; s++)
        whole.to = s->to;
    if (box_of(p, &whole).by != 0)
        put_bar(p, box_of(p, &whole), frame_class(p, first->frame));
}

void picture_put_bars(struct picture *p)
{
    enum { INSET = 3 };
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++) {
        struct box at = box_of(p, s);
        if (s->frame != NULL && (s == p->segments.row || s[-1].frame != s->frame))
            put_frame(p, s);
        if (at.by == 0)
            continue;
        picture_take(p, at);
        if (s->frame != NULL)
            at = (struct box){at.left, at.top + INSET, most(at.left + 1, least(at.right, p->right - INSET)),
                              at.bottom - INSET, at.by};
        if (s->bar != s->frame)
            put_bar(p, at, bar_class(p, s));
    }
}

/* A shorter label is better than one that an arrow crosses, unless it is the shortest. */
static void name_segment(struct picture *p, const struct segment *s, struct box at)
{
    static const struct {
        int brevity;
        bool is_crossed;
    } tries[] = {{0, false}, {1, false}, {0, true}, {1, true}, {2, false}, {2, true}};
    const int y = at.top + BAR / 2;
    const char *words = "", *halo = picture_shortened(p, PHRASE("[{} ]halo", text_class(p, s)));
    for (size_t i = 0; i < sizeof tries / sizeof *tries; i++) {
        const struct box inside = {at.left + padding_at(p, s->from, s->bar->lane), 0, at.right - 3, y + 5,
                                   tries[i].is_crossed ? BY_WORDS : BY_WORDS | BY_ARROW};
        words = picture_shortened(p, segment_words(p, s, most(tries[i].brevity, p->is_small)));
        if (picture_label(p, inside, tries[i].is_crossed ? halo : text_class(p, s), words))
            return;
    }
    if (priority_of(p, s) == ESSENTIAL && !p->is_small)
        (void)picture_beside(p, at.right, y, halo, words, bar_is_fault(s->bar));
}

void picture_name_bars(struct picture *p, enum priority priority)
{
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        if (priority_of(p, s) == priority && box_of(p, s).by != 0)
            name_segment(p, s, box_of(p, s));
}
