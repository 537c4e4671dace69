/* SPDX-License-Identifier: MIT
 *
 * timeline_protocol.c - makes a timeline (timeline.h) show a library protocol in the terms of the real system.
 *
 * A protocol is scenario text that implements a lock or queue with tables. Its instructions have an `origin` other than
 * zero. Its table operations would mean little to a reader, so two entries in the header of its file say what to draw:
 *
 *     # Requests: claim "receive", complete "delete".
 *     # Holder: whoever set `value`, until `expires`.
 *
 * `Requests` gives the labels of messages, which the timeline calls "flights": see timeline_word(). `Holder` names an
 * owner column and an expiry column. timeline_holders() removes the bars of all columns of the protocol's tables, and
 * draws a bar for the holder instead. That bar ends when the server's wall clock reaches the expiry, although no event
 * marks that moment.
 */
#include "reports/page/timeline.h"

#include "reports/text/line.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"

#include <string.h>

static struct protocol_place place_of(const struct timeline *t, const struct instr *k)
{
    return scenario_protocol_at(t->h.run->c->scenario, k == NULL ? 0 : k->origin);
}

static bool uses(const struct instr *k, const struct lane *lane)
{
    if (lane->kind == LANE_LOCK)
        return k->op == OP_HOLD && k->lock == lane->index;
    return lane->kind == LANE_TABLE && step_is(k, ON_ROW) && k->table == lane->index;
}

static struct lane table_lane(uint16_t table) { return (struct lane){.kind = LANE_TABLE, .index = table}; }

/* The first step of a protocol that uses this lock or table; NULL: there is none. */
static const struct instr *step_at(const struct timeline *t, struct lane lane)
{
    const struct model_plan *p = t->h.plan;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->origin != 0 && uses(k, &lane))
            return k;
    return NULL;
}

const char *timeline_protocol(const struct timeline *t, uint32_t lane)
{
    return place_of(t, step_at(t, t->h.lanes[lane])).name;
}

bool timeline_is_protocols_table(const struct timeline *t, uint16_t table)
{
    const struct lane lane = table_lane(table);
    const struct model_plan *p = t->h.plan;
    for (const struct instr *k = p->code; k < p->code + p->n_code; k++)
        if (k->origin == 0 && uses(k, &lane))
            return false;
    return step_at(t, lane) != NULL;
}

bool timeline_is_protocols(const struct timeline *t, uint32_t lane)
{
    return t->h.lanes[lane].kind == LANE_TABLE && timeline_is_protocols_table(t, t->h.lanes[lane].index);
}

bool timeline_is_protocols_thread(const struct model_plan *p, uint32_t client)
{
    return p->clients[client].keeps_for == NONE16 && p->code[p->clients[client].code].origin != 0 &&
           p->code[p->clients[client].code].step_end == 0;
}

/* --- requests ---------------------------------------------------------------------------------------------- */

static bool may_send(const struct model_plan *p, const struct instr *k, const struct record *r)
{
    if (r->verb == V_BEATS) /* a session's heartbeat has no source line */
        return k->op == OP_OPEN && p->servers[p->opens[instr_open(k)].server].name == r->object;
    return k->line == r->line && step_is(k, ON_ROW | ON_SESSION) && step_is(k, IS_REQUEST);
}

/* An instruction that may have sent the request r, or NULL. All steps of a protocol have the line of the user's
 * statement, so the result is only known to belong to the same action or thread. */
static const struct instr *step_behind(const struct history *h, const struct record *r)
{
    const struct model_plan *p = h->plan;
    uint32_t client = h->names[r->actor].client;
    if (client == NONE16)
        return NULL;
    client = p->clients[client].keeps_for == NONE16 ? client : p->clients[client].keeps_for;
    for (uint32_t pc = p->clients[client].code, end = program_end(p, client); pc < end; pc++)
        if (may_send(p, &p->code[pc], r))
            return &p->code[pc];
    return NULL;
}

/* Whether a request belongs to "acquire", "renew" or "release". These share one line, so we look back in the trace.
 * After a false `require`, an attempt is releasing what it got. */
static const char *lock_action(const struct history *h, const struct record *sent)
{
    bool failed = false;
    for (const struct record *r = sent; r-- > h->records;) {
        if (r->actor != sent->actor)
            continue;
        if (r->verb == V_RENEWS || r->verb == V_RELEASES)
            return r->verb == V_RENEWS ? "renew" : "release";
        if (r->verb == V_ASKS)
            break;
        failed = failed || (r->verb == V_REQUIRES && r->field[REQUIRES_VALUE] == 0);
    }
    return failed ? "release" : "acquire";
}

static bool is_word(const char *at, size_t n, const char *word)
{
    return strlen(word) == n && memcmp(at, word, n) == 0;
}

/* Looks up a label in `items`, such as `claim "receive", complete "delete"`. It adds the quoted text of the first
 * item in which every bare word equals `action` or `request`. Returns false if there is none. */
static bool add_request(struct text *t, const char *items, const char *action, const char *request)
{
    bool fits = true;
    for (const char *at = items + strspn(items, " ,"); *at != '\0'; at += strspn(at, " ,")) {
        bool quoted = *at == '"';
        size_t n = strcspn(at += quoted, quoted ? "\"" : " ,\"");
        if (quoted && fits && n > 0) {
            text_bytes(t, at, n);
            return true;
        }
        fits = quoted || (fits && (is_word(at, n, action) || is_word(at, n, request)));
        at += n + (quoted && at[n] != '\0');
    }
    return false;
}

struct text timeline_word(const struct timeline *t, const struct flight *f)
{
    const struct history *h = &t->h;
    const char *what = f->what == NONE16 ? "" : line_name(&h->run->c->sim, f->what);
    const struct record *sent = f->a == 0 ? NULL : history_record(h, f->a);
    struct text word = {0};
    char items[PROTOCOL_ENTRY_BYTES];
    if (sent != NULL && sent->verb == V_SENDS)
        return PHRASE("{:shown}[, {}]", what, message_fields(h->plan, sent));
    if (sent != NULL && sent->verb == V_WRITES)
        return PHRASE("{}[, token {token}]", h->plan->sim, sent, what);
    if (h->lanes[f->from].kind != LANE_CLIENT) {
        bool yes = f->what == h->plan->what[WHAT_CHANGED] || f->what == h->plan->what[WHAT_ROW];
        return PHRASE("{}", yes && timeline_is_protocols(t, f->from) ? "answer" : what);
    }
    const struct instr *k = sent == NULL ? NULL : step_behind(h, sent);
    struct protocol_place at = place_of(t, k);
    if (k == NULL || at.protocol == NULL || !protocol_entry(at.protocol, "Requests", items))
        return PHRASE("{}", what);
    const char *action = sent->verb == V_BEATS ? "" : k->flags & STEP_IN_SECTION ? lock_action(h, sent) : at.part;
    if (!add_request(&word, items, action, what))
        text_add(&word, what);
    return word;
}

/* --- holders ----------------------------------------------------------------------------------------------- */

/* The state of one row: the latest values of its two columns, and the time up to which its bars are `done`. */
struct key {
    const struct span *owner, *until;
    ns done;
    uint32_t bar; /* 1 + the index of its latest bar; 0: none */
};

struct holders {
    struct timeline *t;
    LIST(struct span) bars;
};

/* The column that the next word in backquotes names. NONE16: there is none. */
static uint16_t next_column(const struct model_plan *p, const struct table_plan *table, const char **text)
{
    const char *from = strchr(*text, '`'), *to = from == NULL ? NULL : strchr(from + 1, '`');
    if (to == NULL)
        return NONE16;
    *text = to + 1;
    for (uint16_t i = 0; i < table->columns; i++)
        if (is_word(from + 1, (size_t)(to - from - 1), line_name(p->sim, p->columns[table->first_column + i].name)))
            return i;
    return NONE16;
}

static void add_held(struct holders *k, struct key *key, struct interval s)
{
    const struct history *h = &k->t->h;
    const struct span *owner = key->owner;
    struct span *b = key->bar == 0 ? NULL : &k->bars.row[key->bar - 1];
    if (b == NULL || b->to != s.from || b->who != owner->who) {
        b = LIST_ADD(&k->t->h.arena, &k->bars);
        *b = (struct span){
            .kind = SPAN_HOLDS, .from = s.from, .first = owner->first, .id = owner->id, .lane = owner->lane};
        b->who = owner->who;
        b->of = h->plan->rows[h->names[owner->of].row].name;
        key->bar = k->bars.n;
    }
    b->to = s.to;
    b->last = s.to == owner->to ? owner->last : 0;
}

/* Binary search for the time at which the wall clock reaches the deadline, or s.to if it does not. The clock must
 * not jump or change its rate within s. */
static ns expiry(const struct machine *m, struct interval s, ns deadline)
{
    while (s.from < s.to) {
        ns middle = s.from + (s.to - s.from) / 2;
        if (machine_read(m, CLOCK_WALL, middle) >= deadline)
            s.to = middle;
        else
            s.from = middle + 1;
    }
    return s.from;
}

static void hold_until(struct holders *k, struct key *key, ns now)
{
    const struct history *h = &k->t->h;
    struct interval all = {key->done, key->owner != NULL && key->owner->to < now ? key->owner->to : now};
    key->done = now;
    if (key->owner == NULL || key->owner->who == NONE16 || key->owner->value.tag == TAG_NONE)
        return;
    const struct clock_history *c = &h->clocks[h->lanes[key->owner->lane].machine];
    for (uint32_t i = 0; i < c->states.n; i++) {
        struct interval s = {c->states.row[i].from, i + 1 < c->states.n ? c->states.row[i + 1].from : all.to};
        s = (struct interval){s.from > all.from ? s.from : all.from, s.to < all.to ? s.to : all.to};
        if (s.from < s.to && key->until != NULL && key->until->value.tag == TAG_NS)
            s.to = expiry(&c->states.row[i].machine, s, key->until->value.v);
        if (s.from < s.to)
            add_held(k, key, s);
    }
}

/* Adds the holders' bars for table `index`. Returns false if its protocol has no usable `Holder` entry, or without
 * memory. */
static bool add_holders(struct holders *k, uint32_t lane, uint16_t index)
{
    struct history *h = &k->t->h;
    const struct table_plan *table = &h->plan->tables[index];
    const struct protocol *protocol = place_of(k->t, step_at(k->t, table_lane(index))).protocol;
    char entry[PROTOCOL_ENTRY_BYTES];
    const char *text = entry;
    if (protocol == NULL || table->kind != TABLE_PLAIN || !protocol_entry(protocol, "Holder", entry))
        return false;
    uint16_t owner = next_column(h->plan, table, &text), until = next_column(h->plan, table, &text);
    struct key *keys = arena_alloc(&h->arena, (table->rows + 1u) * sizeof *keys);
    if (owner == NONE16 || keys == NULL)
        return false;
    for (const struct span *s = h->spans; s != NULL; s = s->next) {
        const struct name_ref *cell = history_name(h, s->of);
        if (s->kind != SPAN_VALUE || s->lane != lane || history_table(h, s->of) != index ||
            (cell->column != owner && cell->column != until))
            continue;
        struct key *key = &keys[cell->row - table->first_row];
        hold_until(k, key, s->from);
        *(cell->column == owner ? &key->owner : &key->until) = s;
    }
    for (uint32_t i = 0; i < table->rows; i++)
        hold_until(k, &keys[i], h->run->end_ns);
    return true;
}

void timeline_holders(struct timeline *t)
{
    struct holders k = {.t = t};
    bool *inner = arena_alloc(&t->h.arena, (t->h.plan->n_tables + 1) * sizeof *inner);
    if (inner == NULL)
        return;
    for (uint32_t table = 0; table < t->h.plan->n_tables; table++)
        inner[table] = timeline_is_protocols_table(t, (uint16_t)table);
    for (uint32_t i = 0; i < t->h.n_lanes; i++) {
        const struct lane *lane = &t->h.lanes[i];
        if (lane->kind == LANE_TABLE && inner[lane->index] && add_holders(&k, i, lane->index))
            t->role[i] = SHOWN_AS_SERVER;
        for (uint32_t table = 0; lane->kind == LANE_REPLICA && table < t->h.plan->n_tables; table++)
            if (inner[table])
                (void)add_holders(&k, i, (uint16_t)table);
    }
    for (const struct span *b = t->bars; b < t->bars + t->n_bars; b++)
        if (b->kind != SPAN_VALUE || history_table(&t->h, b->of) == NONE16 || !inner[history_table(&t->h, b->of)])
            *LIST_ADD(&t->h.arena, &k.bars) = *b;
    t->bars = k.bars.n > 0 ? k.bars.row : t->bars;
    t->n_bars = k.bars.n;
}
