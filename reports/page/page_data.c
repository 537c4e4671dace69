/* SPDX-License-Identifier: MIT
 *
 * page_data.c - one case of a page as JSON: the description of its run, and what the viewer needs to draw it. Times
 * are in nanoseconds of true time. Indices point into the arrays of the same case; -1: none.
 *
 *     {"run":{see description.h},"without":[..],"with":[..],"clause":"with ..","expects":"violates ..","decided":"..",
 *      "broken":[{"role","event","other"}],                                    one for each of the run's violations
 *      "conflict":{"broken","event","other"},                                  one of those, and its two labels
 *      "slice":[event,..],                                                     what `explain` says that it depends on
 *      "window":[first,last,total],"omitted":[[from,to],..],"overview":[n,..], only where not every record is shown
 *      "machines":[{"name","mono":[[t,value,ppb],..],"boot":[..],"wall":[..]}],
 *      "lanes":[{"name","kind","about","machine","hidden"}],
 *      "events":[[t,lane,"asks",words,cause,line,note,"w1","before w1 asks leader","w1 asks for leader"],..],
 *      "messages":[{"what","from","to","sent","at","fate","a","b"}],
 *      "bars":[{"lane","kind","of","who","token","from","to","text","a","b","lapsed","truth":[[from,to],..]}],
 *      "marks":[{"lane","at","kind","text","event"}]}
 *
 * A piece of a clock reads value + clock_advance(now - since, ppb) from t on; since stands behind ppb where it is not
 * t. `hidden`, `lapsed` and `truth` stand where they say something. An event's last item is its sentence in
 * English. A bar of the kind "rounds" stands for "count" rounds whose events are folded.
 * One of the kind "disk" has its "last" write, and all "counted". A lost write has two marks, "told" and "gone", with
 * "brief" words and "relied" (a client heard of it) in place of an event. A partition of nodes has the "sides" of
 * all lanes, from 1. A bar of the kind "knows", "forgot" or "clock" is a stretch of the variable or clock that it
 * is "of", and its "value" has two shorter texts. "decisive" is the event that `explain` names, and "reason" says why.
 * A stretch of a log has "entries":[[words,colour,decided,replaces,overwrites],..] and may have a "note". These
 * and the case's "overwrite" are as in knowledge.h.
 */
#include "model/plan/internal_events.h"
#include "reports/page/conflict.h"
#include "reports/page/knowledge.h"
#include "reports/page/page.h"
#include "reports/text/json.h"
#include "reports/verdict/description.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/lease_words.h"

#include <string.h>

#define OVERVIEW 200 /* stretches of equal length */

struct data {
    struct text *t;
    const struct timeline *line;
    const struct knowledge *known;
    const struct window *w;
    const struct run *r;
    const struct sim_plan *sim;
    const struct model_plan *model;
};

/* --- small parts -------------------------------------------------------------------------------------- */

static struct text named(const struct data *d, name_id name) { return PHRASE("[{:name}]", d->sim, name); }

static void open(const struct data *d, const char *key) { json_open(d->t, key, '['); }

static void close(const struct data *d) { text_char(d->t, ']'); }

static void element(struct text *t, const char *word) { JSON_ITEMS(t, word); }

static int index_or_none(uint16_t i) { return i == NONE16 ? -1 : (int)i; }

/* --- the verdict ---------------------------------------------------------------------------------------- */

static void verdict(const struct data *d, const struct outcome_file *f, const char *decided)
{
    static const char *const role[] = {"expected", "unexpected", "then", "warning"};
    struct text expects = {0};
    text_key(d->t, "run");
    description_object(d->t, f, d->r);
    open(d, "without");
    page_removed(d->r->c, false, element, d->t);
    close(d);
    open(d, "with");
    page_removed(d->r->c, true, element, d->t);
    close(d);
    page_expects(&expects, d->r->c);
    JSON_FIELDS(d->t, "clause", page_clause(d->r->c), "expects", expects, "decided", decided);
    JSON_FIELDS(d->t, "judgement", outcome_judgement(d->r));
    if (outcome_verdict(d->r) != d->r->verdict) /* the viewer takes this in place of the run's */
        JSON_FIELDS(d->t, "verdict", verdict_name[outcome_verdict(d->r)]);
    open(d, "broken");
    for (uint32_t i = 0; i < d->r->n_violations; i++) {
        const struct violation *v = &d->r->violation[i];
        int32_t event = window_index(d->w, v->record), other = window_index(d->w, v->other);
        JSON_OBJECT(d->t, "role", role[outcome_emphasis(d->r, i)], "event", event, "other", other, "rank",
                    outcome_rank(d->r, i));
    }
    close(d);
}

static void evidence(const struct data *d)
{
    const struct violation *v = conflict_of(d->r);
    if (v != NULL) {
        json_open(d->t, "conflict", '{');
        JSON_FIELDS(d->t, "broken", (int)(v - d->r->violation), "event", conflict_label(d->line, v->record), "other",
                    conflict_label(d->line, v->other));
        text_char(d->t, '}');
    }
    if (d->known->part == NULL)
        return;
    open(d, "slice");
    for (uint32_t i = 0; i < d->w->n; i++)
        if (d->known->part[d->w->number[i]])
            JSON_ITEMS(d->t, i);
    close(d);
}

/* How much happened when, over the whole run. */
static void overview(const struct data *d)
{
    uint32_t count[OVERVIEW] = {0};
    ns step = d->r->end_ns / OVERVIEW + 1;
    for (uint32_t i = 0; i < d->line->h.n_records; i++)
        count[d->line->h.records[i].at / step]++;
    open(d, "overview");
    for (uint32_t i = 0; i < OVERVIEW; i++)
        JSON_ITEMS(d->t, count[i]);
    close(d);
}

static void window(const struct data *d)
{
    if (window_is_whole(d->w))
        return;
    open(d, "window");
    JSON_ITEMS(d->t, d->w->first, d->w->last, d->w->total);
    close(d);
    open(d, "omitted");
    if (d->w->first > 0)
        JSON_ARRAY(d->t, 0, d->line->h.records[d->w->first].at);
    if (d->w->last + 1 < d->w->total)
        JSON_ARRAY(d->t, d->line->h.records[d->w->last].at, d->r->end_ns);
    close(d);
    overview(d);
}

/* --- machines and lanes ------------------------------------------------------------------------------------- */

static void one_clock(const struct data *d, uint32_t machine, enum clock_kind kind, const char *key)
{
    const struct pieces *p = &d->line->clocks[machine * CLOCKS + (uint32_t)kind];
    open(d, key);
    for (uint32_t i = 0; i < p->n; i++) {
        const struct piece *one = &p->row[i];
        if (one->since == one->from)
            JSON_ARRAY(d->t, one->from, one->read, one->ppb);
        else
            JSON_ARRAY(d->t, one->from, one->read, one->ppb, one->since);
    }
    close(d);
}

static void machine(const struct data *d, uint32_t i)
{
    JSON_BEGIN(d->t, "name", named(d, d->sim->machines[i].name));
    one_clock(d, i, CLOCK_MONOTONIC, "mono");
    one_clock(d, i, CLOCK_BOOTTIME, "boot");
    one_clock(d, i, CLOCK_WALL, "wall");
    text_char(d->t, '}');
}

/* A node's clocks, where they are not like true time, and the name it goes by. */
static void about_machine(const struct data *d, struct text *t, const struct lane *lane)
{
    const struct machine_plan *m = &d->sim->machines[lane->machine];
    name_id identity = d->model->identity[lane->process];
    bool ppm = m->ppb % 1000 == 0;
    if (m->wall_offset != 0)
        SAY(t, "wall [?+]{:duration}", m->wall_offset > 0, m->wall_offset);
    if (m->ppb != 0)
        SAY(t, "[?, ]drift [?+][?{}ppm|{}ppb]", t->n > 0, m->ppb > 0, ppm, m->ppb / 1000, m->ppb);
    if (identity != NONE16)
        SAY(t, "[?, ]identity {:quoted}", t->n > 0, line_name(d->sim, identity));
}

static void about(const struct data *d, struct text *t, const struct lane *lane)
{
    const char *protocol = timeline_protocol(d->line, (uint32_t)(lane - d->line->h.lanes));
    switch ((enum lane_kind)lane->kind) {
    case LANE_LOCK: {
        const struct lock_plan *lock = &d->model->locks[lane->index];
        if (is_leadership(d->model, lane->index))
            break;
        const char *kind = lock->kind != LOCK_CUSTOM ? lock_services[lock->row].word
                           : protocol != NULL        ? protocol
                                                     : "lock";
        SAY(t, "{}[? of {#voter|voters}][?, lease {:duration}]", kind, lock->kind == LOCK_QUORUM, lock->voters,
            lock->ttl > 0, lock->ttl);
        break;
    }
    case LANE_VOTER: SAY(t, "voter of {:name}", d->sim, d->model->locks[lane->index].name); break;
    case LANE_QUEUE: {
        const struct queue_plan *queue = &d->model->queues[lane->index];
        SAY(t, "lease {:duration}[?, {#attempt|attempts}]", queue->lease, queue->attempts > 0, queue->attempts);
        break;
    }
    case LANE_STORE: text_add(t, d->model->stores[lane->index].marks_per_key ? "highest token per key" : ""); break;
    case LANE_TABLE: {
        static const char *const as[] = {"", "as lock", "as queue"};
        text_add(t, protocol != NULL ? protocol : as[d->model->tables[lane->index].kind]);
        break;
    }
    case LANE_REPLICA: SAY(t, "replica of {:name}", d->sim, set_of_replica(d->model, lane->index)->name); break;
    case LANE_CLIENT:
    case LANE_NODE:
    case LANE_KINDS: about_machine(d, t, lane); return;
    }
    if (lane->machine != NONE16 && d->sim->machines[lane->machine].name != lane->name)
        SAY(t, "[?, ]at {:name}", d->sim, t->n > 0, d->sim->machines[lane->machine].name);
}

static void lane(const struct data *d, const struct lane *one)
{
    struct text words = {0};
    about(d, &words, one);
    if (lane_is_of_leaders(d->line, one))
        JSON_BEGIN(d->t, "name", LEADERS_LANE, "kind", "overlaps", "about", words);
    else
        JSON_BEGIN(d->t, "name", named(d, one->name), "kind", lane_kind_name[one->kind], "about", words);
    JSON_FIELDS(d->t, "machine", index_or_none(one->machine));
    if (d->line->role[one - d->line->h.lanes] == SHOWN_NOT)
        JSON_FIELDS(d->t, "hidden", 1);
    text_char(d->t, '}');
}

/* --- events, messages, bars, marks ------------------------------------------------------------------------------ */

/* How a fault line names this event. Empty if it cannot. Late in a long run the counting would take too long. */
static struct text trigger(const struct data *d, uint32_t which)
{
    const struct record *first = d->line->h.records, *r = &first[which - 1];
    uint8_t places = d->sim->verbs[r->verb].flags & (VERB_BEFORE | VERB_AFTER);
    struct trigger_plan t = {
        .before = (places & VERB_BEFORE) != 0, .actor = r->actor, .verb = r->verb, .object = r->object};
    struct text result = {0};
    char words[256];
    if (places == 0 || which > PAGE_EVENTS || line_is_detail(d->model, r))
        return result;
    for (const struct record *e = first; e <= r; e++)
        t.ordinal += e->actor == r->actor && e->verb == r->verb && (r->object == NONE16 || e->object == r->object);
    if (trigger_text(d->sim, &t, words, sizeof words) < sizeof words)
        text_add(&result, words);
    return result;
}

static void event(const struct data *d, uint32_t which)
{
    const struct record *r = &d->line->h.records[which - 1];
    struct text words = {0}, caption = event_words(d->r, r);
    lease_words(&words, d->line->h.run, r);
    bool is_note = (line_is_note(d->sim, r) || is_of_leadership(d->model, r)) &&
                   !is_last_lead_renewal(r, d->line->h.records + d->line->h.n_records);
    JSON_ARRAY(d->t, r->at, index_or_none(history_lane(&d->line->h, r)), d->sim->verbs[r->verb].name, words,
               window_cause(d->w, d->r, which), r->line, is_note, named(d, r->actor), trigger(d, which), caption);
}

static void message(const struct data *d, const struct flight *f)
{
    int32_t a = window_index(d->w, f->a), b = window_index(d->w, f->b);
    if (a < 0 && b < 0 && !window_is_whole(d->w))
        return;
    JSON_BEGIN(d->t, "what", timeline_word(d->line, f), "from", f->from, "to", f->to, "sent", f->sent, "at", f->at);
    JSON_FIELDS(d->t, "fate", fate_name[f->fate], "a", a, "b", b);
    text_char(d->t, '}');
}

static void truth(const struct data *d, const struct span *b)
{
    open(d, "truth");
    for (uint32_t i = 0; i < b->truth.n; i++) {
        const struct interval *s = &b->truth.row[i];
        JSON_ARRAY(d->t, s->from, s->to);
    }
    close(d);
}

/* Of a run that is shown in part: what begins or ends in it, and what was so all the while. */
static bool bar_is_shown(const struct data *d, const struct span *b)
{
    if (window_is_whole(d->w) || window_index(d->w, b->first) >= 0 || window_index(d->w, b->last) >= 0)
        return true;
    return b->from <= d->line->h.records[d->w->first].at && b->to >= d->line->h.records[d->w->last].at;
}

static void bar(const struct data *d, const struct span *b)
{
    struct text words = {0}, token = {0};
    bool network = b->lane == NONE16;
    if (!bar_is_shown(d, b))
        return;
    page_bar(&words, d->line, b);
    if (b->token.tag != TAG_NONE && b->kind != SPAN_LOG)
        line_value(&token, d->sim, b->token);
    JSON_BEGIN(d->t, "lane", index_or_none(b->lane), "kind", bar_kind_name[b->kind]);
    JSON_FIELDS(d->t, "of", named(d, network ? NONE16 : b->of), "who", index_or_none(b->who), "token", token);
    JSON_FIELDS(d->t, "from", b->from, "to", b->to, "text", words, "a", window_index(d->w, b->first));
    JSON_FIELDS(d->t, "b", window_index(d->w, b->last));
    if (b->kind == SPAN_LOG)
        JSON_FIELDS(d->t, "last", page_writes(d->line, b, 1), "counted", page_writes(d->line, b, 0));
    if (b->lapsed)
        JSON_FIELDS(d->t, "lapsed", 1);
    if (b->kind == SPAN_BELIEVES || b->kind == SPAN_HAS || b->kind == SPAN_ACTS)
        truth(d, b);
    if (b->kind == SPAN_PARTITION && d->model->has_node_steps) {
        open(d, "sides");
        for (uint32_t i = 0; i < d->line->h.n_lanes; i++)
            JSON_ITEMS(d->t, timeline_side(d->line, b, i));
        close(d);
    }
    text_char(d->t, '}');
}

/* The bar stands for the rounds that are folded. */
static void rounds(const struct data *d, const struct folded_rounds *s)
{
    const struct record *records = d->line->h.records;
    if (!window_is_whole(d->w) && (s->to < records[d->w->first].at || s->again > records[d->w->last].at))
        return;
    JSON_BEGIN(d->t, "lane", s->lane, "kind", "rounds", "of", "", "who", s->lane, "token", "");
    JSON_FIELDS(d->t, "from", s->again, "to", s->to, "a", -1, "b", -1, "count", s->count - 1);
    JSON_FIELDS(d->t, "text", PHRASE("{:name} {}", d->sim, s->thread, page_rounds(s)));
    text_char(d->t, '}');
}

static void entries(const struct data *d, const struct known *v)
{
    open(d, "entries");
    for (const struct known_entry *e = v->entries.row; e < LIST_END(&v->entries); e++)
        JSON_ARRAY(d->t, e->words, e->colour, (int)e->decided, (int)e->replaces, (int)e->overwrites);
    close(d);
    if (v->note != NULL)
        JSON_FIELDS(d->t, "note", v->note);
}

static void known_bar(const struct data *d, const struct known_row *row, const struct known *v)
{
    const struct record *records = d->line->h.records;
    const char *kind = row->is_clock ? "clock" : "knows";
    if (v->lost == NULL && (*v->words == '\0' || (v->from == v->to && v->to < d->r->end_ns)))
        return;
    if (!window_is_whole(d->w) && (v->to < records[d->w->first].at || v->from > records[d->w->last].at))
        return;
    JSON_BEGIN(d->t, "lane", row->lane, "kind", v->lost != NULL ? "forgot" : kind, "of", row->name, "who", row->lane);
    JSON_FIELDS(d->t, "token", "", "from", v->from, "to", v->to, "a", -1, "b", -1);
    if (v->lost != NULL)
        JSON_FIELDS(
            d->t, "text",
            PHRASE("the [?deployment|crash] lost {} = {}[, now {}]", v->is_deployed, row->name, v->lost, v->words));
    else
        JSON_FIELDS(d->t, "text",
                    PHRASE("{}[?:| =] {}[ replaces {}]", row->name, row->is_clock, v->words, v->replaced));
    open(d, "value");
    if (v->lost != NULL)
        JSON_ITEMS(d->t, PHRASE("lost {}", v->lost), "lost");
    else
        JSON_ITEMS(d->t, v->words, v->brief);
    close(d);
    if (v->entries.n > 0)
        entries(d, v);
    text_char(d->t, '}');
}

static void mark(const struct data *d, const struct mark *m)
{
    static const char *const kind[] = {"jump", "drift", "slew"};
    const struct record *r = &d->line->h.records[m->record - 1];
    struct text words = {0};
    lease_words(&words, d->line->h.run, r);
    JSON_BEGIN(d->t, "lane", m->lane, "at", r->at, "kind", kind[r->verb == V_JUMPS ? 0 : r->verb == V_DRIFTS ? 1 : 2]);
    JSON_FIELDS(d->t, "text", words, "event", window_index(d->w, m->record));
    text_char(d->t, '}');
}

static void loss(const struct data *d, const struct loss *l, bool gone)
{
    uint32_t number = gone && l->gone != 0 ? l->gone : l->told;
    JSON_BEGIN(d->t, "lane", gone ? l->gone_lane : l->told_lane, "at", history_record(&d->line->h, number)->at);
    JSON_FIELDS(d->t, "kind", gone ? "gone" : "told", "text", page_loss(d->line, l, gone, true));
    JSON_FIELDS(d->t, "brief", page_loss(d->line, l, gone, false), "relied", l->write->acknowledged != 0 ? 1 : 0);
    text_char(d->t, '}');
}

static void machines_and_lanes(const struct data *d)
{
    open(d, "machines");
    for (uint32_t i = 0; i < d->sim->n_machines; i++)
        machine(d, i);
    close(d);
    open(d, "lanes");
    for (uint32_t i = 0; i < d->line->h.n_lanes; i++)
        lane(d, &d->line->h.lanes[i]);
    close(d);
}

static void what_happened(const struct data *d)
{
    open(d, "events");
    for (uint32_t i = 0; i < d->w->n; i++)
        event(d, d->w->number[i]);
    close(d);
    open(d, "messages");
    for (uint32_t i = 0; i < d->line->n_flights; i++)
        message(d, &d->line->flights[i]);
    close(d);
    open(d, "bars");
    for (uint32_t i = 0; i < d->line->n_bars; i++)
        bar(d, &d->line->bars[i]);
    for (uint32_t i = 0; i < d->line->n_rounds; i++)
        rounds(d, &d->line->rounds[i]);
    for (const struct known_row *row = d->known->rows.row; row < LIST_END(&d->known->rows); row++)
        for (uint32_t i = 0; i < row->values.n; i++)
            known_bar(d, row, &row->values.row[i]);
    close(d);
    open(d, "marks");
    for (uint32_t i = 0; i < d->line->n_marks; i++)
        mark(d, &d->line->marks[i]);
    for (uint32_t i = 0; i < 2 * d->line->n_losses; i++)
        loss(d, &d->line->losses[i / 2], i % 2);
    close(d);
}

void page_data_case(struct text *t, const struct outcome_file *f, const struct timeline *line,
                    const struct knowledge *known, const struct window *w, const char *decided)
{
    const struct run *r = line->h.run;
    const struct data d = {t, line, known, w, r, &r->c->sim, &r->c->model};
    text_comma(t);
    text_char(t, '{');
    verdict(&d, f, decided);
    evidence(&d);
    window(&d);
    if (page_has_watchers(line))
        JSON_FIELDS(t, "watchers", PAGE_WATCHERS);
    if (window_index(w, known->decisive) >= 0)
        JSON_FIELDS(t, "decisive", window_index(w, known->decisive), "reason", known->reason);
    if (known->overwrite != NULL)
        JSON_FIELDS(t, "overwrite", known->overwrite);
    machines_and_lanes(&d);
    what_happened(&d);
    text_char(t, '}');
}
