/* SPDX-License-Identifier: MIT
 *
 * picture_layout.c - what a picture draws of a timeline, and where.
 *
 * Only the instants of what is drawn take room on the axis, so hours of polls cost no more than one. If these are still
 * too many, the picture keeps those around the faults and the failures, and a stripe stands for each stretch between.
 */
#include "reports/page/picture_part.h"

#include "model/plan/internal_events.h"
#include "reports/page/timeline_svg.h"
#include "reports/text/line.h"
#include "reports/verdict/outcome.h"

#include <stdlib.h>

enum { HUES = 4, KNOWN_GAP = 10 };
enum { ROWS = 12, VALUE_ROWS = 4, LANE_GAP = 20, NARROW_GAP = 34, KEYS = 12, LOSSES = 2, FAILURE_WORDS = 190 };
/* The least room for the step to the next instant, in pixels. */
enum { SHORT_STEP = 3, LONG_STEP = 22 };

static bool is_kind(const struct picture *p, uint32_t lane, enum lane_kind kind)
{
    return lane < p->line.h.n_lanes && p->line.h.lanes[lane].kind == kind;
}

static bool is_hidden(const struct picture *p, uint32_t lane)
{
    return lane < p->line.h.n_lanes && p->line.role[lane] == SHOWN_NOT;
}

/* One of the servers of a lock. These stand close together. */
bool picture_is_server(const struct picture *p, uint32_t lane)
{
    return is_kind(p, lane, LANE_VOTER) || (is_kind(p, lane, LANE_TABLE) && p->line.role[lane] == SHOWN_AS_SERVER);
}

bool picture_is_storage(const struct picture *p, uint32_t lane)
{
    return is_kind(p, lane, LANE_STORE) || is_kind(p, lane, LANE_REPLICA) ||
           (is_kind(p, lane, LANE_TABLE) && !picture_is_server(p, lane));
}

bool picture_has_captions(const struct picture *p, uint32_t lane)
{
    return p->line.h.plan->n_sends > 0 && is_kind(p, lane, LANE_CLIENT);
}

/* People know a protocol's table by the name of its server. */
const char *picture_lane_name(const struct picture *p, uint32_t lane)
{
    const struct history *h = &p->line.h;
    if (lane >= h->n_lanes)
        return "network";
    if (lane_is_of_leaders(&p->line, &h->lanes[lane]))
        return LEADERS_LANE;
    bool alone = is_kind(p, lane, LANE_TABLE) && h->plan->tables[h->lanes[lane].index].kind == TABLE_PLAIN &&
                 timeline_is_protocols(&p->line, lane);
    for (uint32_t i = 0; alone && i < h->n_lanes; i++)
        alone = i == lane || is_hidden(p, i) || h->lanes[i].machine != h->lanes[lane].machine;
    return line_name(h->plan->sim, alone ? h->plan->sim->machines[h->lanes[lane].machine].name : h->lanes[lane].name);
}

const char *picture_hue(const struct picture *p, uint16_t lane)
{
    static const char *const hues[HUES] = {"h0", "h1", "h2", "h3"};
    uint32_t before = 0;
    if (!is_kind(p, lane, LANE_CLIENT))
        return "soft";
    for (uint32_t i = 0; i < lane; i++)
        before += is_kind(p, i, LANE_CLIENT);
    return hues[before % HUES];
}

/* --- what is drawn ----------------------------------------------------------------------------------------- */

static bool has_bar(const struct picture *p, const struct span *b)
{
    if (b->kind == SPAN_MARK || b->kind == SPAN_ACTS || is_hidden(p, b->lane))
        return false;
    if (b->kind == SPAN_WAITS)
        return b->to - b->from >= NS_PER_S;
    if (b->kind == SPAN_VALUE && is_kind(p, b->lane, LANE_REPLICA)) /* its log names the rows */
        return history_table(&p->line.h, b->of) == NONE16;
    return b->kind != SPAN_VALUE || b->first != 0 || b->last != 0;
}

bool picture_brings_failure(const struct picture *p, const struct flight *f)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins) && pin->kind == PIN_FAILURE; pin++) {
        uint32_t record = pin->violation == NULL ? 0 : pin->violation->record;
        if (record != 0 && f->to == pin->lane && (f->b == record || f->b == p->line.h.records[record - 1].cause))
            return true;
    }
    return false;
}

bool picture_fails_at(const struct picture *p, ns at, uint16_t lane)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins) && pin->kind == PIN_FAILURE; pin++)
        if (pin->at == at && pin->lane == lane)
            return true;
    return false;
}

bool picture_is_minor(const struct picture *p, const struct flight *f)
{
    const uint8_t *part = p->knowledge->part;
    return part != NULL && flight_is_of_nodes(&p->line, f) && part[f->a] < PART_TOLD &&
           (f->fault == 0 || part[f->fault] < PART_TOLD) && (f->fate == FATE_ARRIVES || part[f->b] < PART_TOLD);
}

static bool finds_nothing(const struct model_plan *plan, const struct record *r)
{
    return r->verb == V_REFUSES && field_name(r, REFUSES_VALUE) == plan->error_name[ERR_REFUSED] &&
           r->tag[REFUSES_OF] == TAG_NONE;
}

static bool is_poll(const struct picture *p, const struct flight *f)
{
    return p->line.polls[f->b - 1] || finds_nothing(p->line.h.plan, history_record(&p->line.h, f->b));
}

/* Answers and pings are left out. */
static bool matters_to_replica(const struct history *h, const struct flight *f)
{
    const struct record *sent = f->a == 0 ? NULL : history_record(h, f->a);
    return sent != NULL && (sent->verb == V_SHIPS || (history_client(h, sent) != NONE16 && sent->verb != V_RECEIVES &&
                                                      f->what != h->plan->what[WHAT_PING]));
}

bool picture_has_arrow(const struct picture *p, const struct flight *f)
{
    const struct history *h = &p->line.h;
    if (f->from == f->to || is_hidden(p, f->from) || is_hidden(p, f->to) || f->at > p->until)
        return false;
    if (f->fate != FATE_ARRIVES || f->fault != 0 || picture_brings_failure(p, f))
        return true;
    if (flight_is_of_nodes(&p->line, f))
        return p->right > SVG_NARROW || !picture_is_minor(p, f);
    if (is_kind(p, f->to, LANE_REPLICA) && !matters_to_replica(h, f))
        return false;
    bool of_lock = is_kind(p, f->to, LANE_TABLE) && h->plan->tables[h->lanes[f->to].index].kind == TABLE_PLAIN &&
                   timeline_is_protocols(&p->line, f->to);
    bool opens = h->plan->n_transactions > 0 && f->what == h->plan->what[WHAT_BEGIN];
    return (picture_is_storage(p, f->to) || is_kind(p, f->to, LANE_QUEUE)) && !of_lock && !opens && !is_poll(p, f);
}

/* A slow service has a request at once, and acts on it late. */
ns picture_lands(const struct picture *p, const struct flight *f)
{
    ns acts = history_record(&p->line.h, f->b)->at;
    for (const struct span *b = p->line.bars; acts - f->at >= SHORT_NS && b < p->line.bars + p->line.n_bars; b++)
        if (b->kind == SPAN_SLOW && b->lane == f->to && b->from <= f->at && f->at <= b->to)
            return acts;
    return f->at;
}

/* What a protocol's own threads poll for is not the story, nor are polls after the last job. */
bool picture_has_rounds(const struct picture *p, const struct folded_rounds *s)
{
    bool idle = s->of_protocol || (p->n_instants > 1 && s->from > p->instant[p->n_instants - 1].at - SHORT_NS &&
                                   s->to > p->instant[p->n_instants - 1].at && !p->waits_at_end);
    return picture_shows(p, s->from, s->to) && (s->kind != ROUNDS_POLL || !idle);
}

static bool is_noted(const struct picture *p, const struct record *r, uint16_t lane)
{
    const struct model_plan *plan = p->line.h.plan;
    if (r->verb == V_UNDOES)
        return field_name(r, UNDOES_WHY) != plan->why_undone[UNDO_ROLLBACK];
    if (r->verb == V_REFUSES)
        return (picture_is_storage(p, lane) || is_kind(p, lane, LANE_QUEUE)) && !line_is_detail(plan, r) &&
               !finds_nothing(plan, r);
    return r->verb == V_EFFECTS || r->verb == V_REPEATS || (r->verb == V_DECIDES && plan->n_sends == 0);
}

static void pin_failure(struct picture *p, const struct violation *v, ns at)
{
    struct history *h = &p->line.h;
    uint16_t lane = v == NULL || v->record == 0 ? NONE16 : history_lane(h, history_record(h, v->record));
    for (uint16_t i = (uint16_t)h->n_lanes; lane == NONE16 && i-- > 0;)
        lane = is_hidden(p, i) ? NONE16 : i;
    const bool is_conflict = v != NULL && v == p->conflict;
    if (is_conflict) /* its label names the event, which the rule may have judged later */
        at = history_record(h, v->record)->at;
    if (lane != NONE16 && (is_conflict || !picture_fails_at(p, at, lane)))
        *LIST_ADD(&h->arena, &p->pins) = (struct pin){at, NULL, v, lane, PIN_FAILURE, NULL};
}

static void find_failures(struct picture *p)
{
    const struct run *r = p->line.h.run;
    uint32_t first = outcome_headline(r);
    p->conflict = conflict_of(r);
    if (first != NONE32)
        pin_failure(p, &r->violation[first], r->violation[first].at);
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (i != first && violation_is_failure(r, i))
            pin_failure(p, &r->violation[i], r->violation[i].at);
    if (outcome_verdict(r) != r->verdict)
        pin_failure(p, NULL, outcome_false_always(r)->at);
    const struct record *e = p->conflict == NULL ? NULL : history_record(&p->line.h, p->conflict->other);
    if (e != NULL && history_lane(&p->line.h, e) != NONE16)
        *LIST_ADD(&p->line.h.arena, &p->pins) = (struct pin){e->at,       e,   NULL, history_lane(&p->line.h, e),
                                                             PIN_EARLIER, NULL};
}

/* The event names both ends in one text, so its fault says who they are. */
static void pin_reset(struct picture *p, const struct record *r)
{
    struct history *h = &p->line.h;
    const struct sim_plan *sim = h->plan->sim;
    const struct fault_plan *f = sim->faults, *end = f + sim->n_faults;
    while (f < end && (f->kind != FAULT_RESET || f->text != r->field[RESETS_VALUE]))
        f++;
    for (uint32_t i = 0; f < end && i < f->a.n; i++) {
        uint16_t lane = history_name(h, sim->processes[sim->ids[f->a.first + i]].name)->lane;
        if (lane != NONE16)
            *LIST_ADD(&h->arena, &p->pins) = (struct pin){r->at, r, NULL, lane, PIN_FAULT, NULL};
    }
}

static void find_pins(struct picture *p)
{
    struct history *h = &p->line.h;
    find_failures(p);
    for (uint32_t i = 0; i < p->line.n_losses && i < LOSSES; i++) {
        const struct loss *l = &p->line.losses[i];
        ns told = history_record(h, l->told)->at, gone = l->gone == 0 ? told : history_record(h, l->gone)->at;
        if (l->write->acknowledged != 0 || l->told_lane != l->gone_lane || gone - told >= SHORT_NS)
            *LIST_ADD(&h->arena, &p->pins) = (struct pin){told, NULL, NULL, l->told_lane, PIN_TOLD, l};
        *LIST_ADD(&h->arena, &p->pins) = (struct pin){gone, NULL, NULL, l->gone_lane, PIN_GONE, l};
    }
    for (const struct record *r = h->records; r < h->records + h->n_records; r++) {
        const struct fault_row *row = fault_of_verb(r->verb);
        bool fault = row != NULL && !(row->traits & KIND_BAR), on_message = fault && row->hits == HITS_MESSAGE;
        uint16_t lane = on_message ? history_name(h, r->object)->lane : history_lane(h, r);
        if (r->verb == V_RESETS)
            pin_reset(p, r);
        else if (lane != NONE16 && (fault || is_last_lead_renewal(r, h->records + h->n_records) ||
                                    (!is_hidden(p, lane) && !p->line.folded[r - h->records] && is_noted(p, r, lane))))
            *LIST_ADD(&h->arena, &p->pins) = (struct pin){r->at, r, NULL, lane, fault ? PIN_FAULT : PIN_NOTE, NULL};
    }
}

/* Nodes go on talking after a failure, and that explains nothing. What they then do to a service may be the harm.
 * Random faults go on as well, and would crowd out the one that caused the failure. */
static ns end_of_story(const struct picture *p)
{
    const struct timeline *t = &p->line;
    const bool is_random = t->h.run->c->n_random_lines > 0;
    ns end = 0;
    if (p->knowledge->part == NULL && !is_random)
        return NS_NEVER;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->kind == PIN_FAILURE && pin->at > end)
            end = pin->at;
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights; f++)
        if (!is_random && f->at > end && !flight_is_of_nodes(t, f) && !is_hidden(p, f->from) && !is_hidden(p, f->to))
            return NS_NEVER;
    return end > 0 && end < t->h.run->end_ns ? end : NS_NEVER;
}

/* --- time -------------------------------------------------------------------------------------------------- */

struct moment {
    ns at;
    bool key, kept;
    bool wordy; /* words need room behind it */
};

struct moments {
    struct picture *p;
    LIST(struct moment) all;
    uint32_t keys;
};

/* The first few keys count. */
static struct moment *add_moment(struct moments *m, ns at, bool key)
{
    key = key && m->keys < KEYS;
    m->keys += key;
    struct moment *added = LIST_ADD(&m->p->line.h.arena, &m->all);
    *added = (struct moment){.at = at, .key = key};
    return added;
}

static int moment_order(const void *left, const void *right)
{
    const struct moment *a = left, *b = right;
    return a->at != b->at ? (a->at < b->at ? -1 : 1) : 2 * (b->key - a->key) + b->wordy - a->wordy;
}

static bool is_open(const struct picture *p, const struct span *b, ns to)
{
    return b->last == 0 && to == p->line.h.run->end_ns;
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

/* A program that has ended is no longer mistaken, unless a rule holds just that against it. */
static void end_mistakes(struct picture *p)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
        if (pin->violation != NULL && pin->violation->invariant == INV_SINGLE_HOLDER)
            return;
    for (struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++) {
        if ((b->kind != SPAN_BELIEVES && b->kind != SPAN_HAS) || b->truth.n == 0 || !is_open(p, b, b->to))
            continue;
        ns end = end_of_programs(&p->line.h, b->lane), right = b->truth.row[b->truth.n - 1].to;
        if (end < b->to)
            b->to = end > right ? end : right;
    }
}

static void add_bar_moments(struct moments *m, const struct span *b)
{
    add_moment(m, b->from, bar_is_fault(b) || b->kind == SPAN_LEADERS)->wordy = bar_is_fault(b) &&
                                                                                picture_is_server(m->p, b->lane);
    if (!is_open(m->p, b, b->to))
        add_moment(m, b->to, bar_is_fault(b));
    for (uint32_t i = 0; i < b->truth.n; i++)
        if (b->truth.row[i].to < b->to)
            add_moment(m, b->truth.row[i].to, false);
}

static void find_moments(struct moments *m)
{
    const struct picture *p = m->p;
    const struct timeline *t = &p->line;
    bool lost = false;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++) {
        add_moment(m, pin->at, pin->kind != PIN_NOTE)->wordy = pin->kind == PIN_FAULT &&
                                                               picture_is_server(p, pin->lane);
        if (pin->violation != NULL && pin->violation->other != 0)
            add_moment(m, history_record(&t->h, pin->violation->other)->at, pin == p->pins.row);
    }
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++)
        if (has_bar(p, b))
            add_bar_moments(m, b);
    for (const struct flight *f = t->flights; f != NULL && f < t->flights + t->n_flights; f++) {
        if (!picture_has_arrow(p, f))
            continue;
        add_moment(m, f->sent, false);
        add_moment(m, picture_lands(p, f), f->fault != 0 || (f->fate != FATE_ARRIVES && !lost));
        lost = lost || f->fate != FATE_ARRIVES;
    }
    for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
        add_moment(m, c->at, c->record == p->knowledge->decisive);
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++)
            add_moment(m, v->from, false);
    add_moment(m, 0, false);
    if (t->h.arena.failed)
        return;
    qsort(m->all.row, m->all.n, sizeof *m->all.row, moment_order);
    uint32_t n = 1;
    for (uint32_t i = 1; i < m->all.n && m->all.row[i].at <= p->until; i++)
        if (m->all.row[i].at != m->all.row[n - 1].at)
            m->all.row[n++] = m->all.row[i];
    m->all.n = n;
}

/* Keeps the moment beside a kept one, if there is room. */
static bool keep(struct moments *m, uint32_t kept, uint32_t i, int *room)
{
    if (i >= m->all.n || m->all.row[i].kept || !m->all.row[kept].kept)
        return false;
    int step = llabs(m->all.row[i].at - m->all.row[kept].at) < SHORT_NS ? SHORT_STEP : LONG_STEP;
    if (step > *room)
        return false;
    *room -= step;
    return m->all.row[i].kept = true;
}

/* What is kept grows from the keys and from the beginning, to both sides. */
static void choose_moments(struct moments *m, int room)
{
    uint32_t seeds[KEYS + 1], n = 0;
    int all = 0;
    for (uint32_t i = 1; i < m->all.n && all <= room; i++)
        all += m->all.row[i].at - m->all.row[i - 1].at < SHORT_NS ? SHORT_STEP : LONG_STEP;
    for (uint32_t i = 0; i < m->all.n; i++) {
        m->all.row[i].kept = all <= room || i == 0 || m->all.row[i].key;
        if (i == 0 || m->all.row[i].key)
            seeds[n++] = i;
    }
    room = room * 3 / 4 - (int)n * LONG_STEP; /* a part need not be as crowded as a whole may be */
    for (uint32_t far = 1; far < INSTANTS; far++)
        for (uint32_t k = n; k-- > 0;) {
            if (far <= seeds[k])
                (void)keep(m, seeds[k] - far + 1, seeds[k] - far, &room);
            (void)keep(m, seeds[k] + far - 1, seeds[k] + far, &room);
        }
}

/* A message takes a millisecond and a lease half a minute. Both must be visible. */
static int weight(ns gap)
{
    int bits = 0;
    for (ns ms = gap / (NS_PER_S / 1000); ms > 0 && bits < 17; ms /= 2)
        bits++;
    return 60 + bits * bits * bits;
}

static void lay_time(struct picture *p)
{
    struct moments m = {.p = p};
    int span = p->right - p->left, total = 0;
    bool fails = p->pins.n > 0 && p->pins.row[0].kind == PIN_FAILURE;
    const char *rule = p->conflict == NULL ? "" : rule_of(p->line.h.plan, p->conflict->invariant)->name;
    const int words = most(FAILURE_WORDS, picture_width("violates ", "alarm") + picture_width(rule, "alarm") + MARGIN);
    int room = span - (!fails ? span / 8 : span > 3 * FAILURE_WORDS ? words : span / 6);
    find_moments(&m);
    if (p->line.h.arena.failed)
        return;
    choose_moments(&m, least(room, (INSTANTS - KEYS - 1) * SHORT_STEP));
    for (uint32_t i = 0; i < m.all.n; i++) {
        const struct moment *one = &m.all.row[i];
        bool stripe = i > 0 && !one[-1].kept;
        if (!one->kept)
            continue;
        if (i > 0)
            total += stripe ? 0 : weight(one->at - one[-1].at) * (one[-1].wordy ? 2 : 1);
        room -= stripe ? STRIPE + 8 : 0;
        p->instant[p->n_instants++] = (struct instant){one->at, total, one->key, stripe};
    }
    p->instant[p->n_instants] = (struct instant){p->until == NS_NEVER ? p->line.h.run->end_ns : p->until, p->right,
                                                 false, !m.all.row[m.all.n - 1].kept};
    if (p->line.h.plan->n_sends > 0)
        total = picture_spread(p, room);
    int x = p->left;
    for (struct instant *one = p->instant; one < p->instant + p->n_instants; one++) {
        x += one->after_stripe ? STRIPE + 8 : 0;
        one->x = x + (int)((int64_t)one->x * most(room, 0) / most(1, total));
        p->partial = p->partial || one->after_stripe;
    }
    p->partial = p->partial || p->instant[p->n_instants].after_stripe;
}

int picture_x(const struct picture *p, ns at)
{
    for (const struct instant *to = p->instant; to <= p->instant + p->n_instants; to++) {
        if (at == to->at || (at < to->at && to == p->instant))
            return to->x;
        if (at < to->at && to->after_stripe)
            return (to[-1].x + to->x) / 2;
        if (at < to->at)
            return to->x - (int)((to->at - at) / ((to->at - to[-1].at) / (to->x - to[-1].x + 1) + 1));
    }
    return p->right;
}

/* A bar that nothing ended goes on to the edge. */
int picture_end(const struct picture *p, const struct span *b, ns to)
{
    return is_open(p, b, to) ? p->right : picture_x(p, to);
}

bool picture_shows(const struct picture *p, ns from, ns to)
{
    for (const struct instant *one = p->instant + 1; one <= p->instant + p->n_instants; one++)
        if (one->after_stripe && from > one[-1].at && (to < one->at || one == p->instant + p->n_instants))
            return false;
    return from <= p->until;
}

/* --- lanes ------------------------------------------------------------------------------------------------- */

struct rows {
    int n, end[ROWS];
    int fixed; /* a replica has one for its role and one for its log */
    name_id of[ROWS];
};

/* The first free row. A value stays in its own. ROWS: there is none. */
static int row_for(const struct rows *rows, const struct span *b, int x)
{
    int row = rows->fixed;
    if (rows->fixed > 0 && (bar_is_role(b) || (b->kind == SPAN_DOWN && b->of == NONE16)))
        return 0;
    if (b->kind == SPAN_LOG)
        return 1;
    for (int i = row; i < rows->n && b->kind == SPAN_VALUE; i++)
        if (rows->of[i] == b->of && rows->end[i] <= x)
            return i;
    if (b->kind == SPAN_VALUE && rows->n < rows->fixed + VALUE_ROWS)
        return rows->n;
    while (row < rows->n && rows->end[row] > x)
        row++;
    return row;
}

/* Puts each bar of a lane into a row below `top`. Returns the number of rows. */
static int lay_bars(struct picture *p, uint16_t lane, int top)
{
    struct rows rows = {0};
    rows.n = rows.fixed = is_kind(p, lane, LANE_REPLICA) ? 2 : 0;
    for (uint32_t i = 0; i < 2 * p->line.n_bars; i++) {
        uint32_t k = i % p->line.n_bars;
        const struct span *b = &p->line.bars[k];
        /* Work and faults go below the leases. A crash ends a node's lead, so those two share a row. */
        bool later = b->kind >= SPAN_WORKS && !picture_is_server(p, lane) &&
                     !(b->kind == SPAN_DOWN && p->line.h.plan->n_sends > 0);
        if (b->lane != lane || later != (i != k) || !has_bar(p, b) || !picture_shows(p, b->from, b->to))
            continue;
        int x = picture_x(p, b->from), end = picture_end(p, b, b->to), row = row_for(&rows, b, x);
        if (b->to - b->from < SHORT_NS && !is_open(p, b, b->to) && (b->kind == SPAN_WAITING || b->first == 0))
            continue;
        p->partial = p->partial || row == ROWS;
        if (row == ROWS)
            continue;
        rows.end[row] = end;
        rows.of[row] = b->of;
        rows.n = most(rows.n, row + 1);
        p->bar_y[k] = top + row * ROW;
    }
    return rows.n;
}

/* Puts the lane's variables and clocks below y. Returns where they end. */
static int lay_known(struct picture *p, uint32_t lane, int y)
{
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        if (p->knowledge->rows.row[i].lane == lane) {
            p->row_y[i] = y;
            y += KNOWN;
        }
    return y;
}

/* How far below its line a lane must be free for callouts. */
static int callout_room(const struct picture *p, uint32_t lane)
{
    int room = 0;
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins) && pin->kind <= PIN_EARLIER; pin++)
        if (pin->lane == lane)
            room = most(room, p->conflict != NULL && pin->violation == p->conflict ? 50 : 34);
    return room;
}

/* Returns where the next lane begins. */
static int lay_lane(struct picture *p, uint32_t lane, int y)
{
    bool network = lane == p->line.h.n_lanes, below = picture_is_storage(p, lane);
    const int room = callout_room(p, lane), values = y + 21 + most(11, room);
    int rows = lay_bars(p, network ? NONE16 : (uint16_t)lane, below ? values : y);
    if (network && rows == 0)
        return y;
    if (network || picture_is_server(p, lane)) {
        p->lane_y[lane] = y + BAR / 2;
        return lay_known(p, lane, y + most(most(1, rows) * ROW, BAR / 2 + room)) +
               (picture_is_server(p, lane) && picture_is_server(p, lane + 1) ? 0 : LANE_GAP / 2);
    }
    if (below) {
        p->lane_y[lane] = y + 21;
        return lay_known(p, lane, values + rows * ROW) + LANE_GAP / 2;
    }
    y = p->lane_y[lane] = y + most(10, rows * ROW);
    if (picture_has_captions(p, lane))
        return lay_known(p, lane, y + most(CAPTION + 7, room)) + LANE_GAP * 2 / 3;
    return lay_known(p, lane, y + most(KNOWN_GAP, room)) +
           (room > 0 ? 6 : (p->right < SVG_NARROW ? NARROW_GAP : LANE_GAP) - KNOWN_GAP);
}

/* Whether a lock or job is still out when the run ends. */
static bool waits_at_end(const struct picture *p)
{
    for (const struct span *b = p->line.bars; b < p->line.bars + p->line.n_bars; b++)
        if (b->kind <= SPAN_WAITING && is_open(p, b, b->to))
            return true;
    return false;
}

static void lay_lanes(struct picture *p)
{
    const struct history *h = &p->line.h;
    int y = AXIS;
    for (int pass = 0; pass < 2; pass++) /* a lock's servers stand below the lock */
        for (uint32_t i = 0; i <= h->n_lanes; i++) {
            bool above = i < h->n_lanes && (h->lanes[i].kind < LANE_CLIENT || picture_is_server(p, i));
            if (!is_hidden(p, i) && above == (pass == 0))
                y = lay_lane(p, i, y);
        }
    p->bottom = y;
    p->height = y + picture_put_legend(p, 0) * CAPTION + MARGIN + 6;
}

void picture_lay(struct picture *p, int width)
{
    struct history *h = &p->line.h;
    timeline_join_logs(&p->line, true);
    p->lane_y = arena_alloc(&h->arena, (h->n_lanes + 1) * sizeof *p->lane_y);
    p->bar_y = arena_alloc(&h->arena, (p->line.n_bars + 1) * sizeof *p->bar_y);
    p->row_y = arena_alloc(&h->arena, (p->knowledge->rows.n + 1) * sizeof *p->row_y);
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        p->left = most(p->left, MARGIN + ROW_INDENT + 6 + picture_width(row->name, ""));
    bool network = p->line.n_bars > 0 && p->line.bars[p->line.n_bars - 1].lane == NONE16;
    for (uint32_t i = 0; i < h->n_lanes + network; i++)
        if (!is_hidden(p, i))
            p->left = most(p->left, MARGIN + 10 + picture_width(picture_lane_name(p, i), "name"));
    p->right = most(width - MARGIN, 2 * p->left);
    p->waits_at_end = waits_at_end(p);
    find_pins(p);
    p->until = end_of_story(p);
    picture_find_captions(p);
    end_mistakes(p);
    lay_time(p);
    if (!h->arena.failed)
        lay_lanes(p);
}
