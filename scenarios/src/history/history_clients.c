/* SPDX-License-Identifier: MIT
 *
 * history_clients.c - the spans of threads: what they believe, wait for and do, and when the service agrees with them.
 *
 * For locks and jobs, the notes `believes` and `doubts` say what a thread believes. A row has no such notes, so the
 * belief (SPAN_HAS) is inferred. It lasts from `acquires` until all programs of the process have ended, or until one of
 * them receives an answer which shows that the row is lost.
 *
 * A *claim* here is a BELIEVES, HAS or ACTS span. Whenever time passes, each open claim is compared with the service's
 * grants, and the time is added to its `truth` if a grant backs it. history.h defines the other terms.
 */
#include "scenarios/src/history/history_part.h"

static struct span *begin(struct history *h, enum span_kind kind, name_id thread, name_id of)
{
    struct span *s = span_begin(h, kind, lane_of(h, thread), lane_of(h, thread), of);
    s->key = h->names[thread].client;
    return s;
}

static struct span *of_thread(const struct history *h, enum span_kind kind, uint16_t client)
{
    FOR_OPEN (s, h, kind)
        if (s->key == client)
            return s;
    return NULL;
}

static void end_on_lane(struct history *h, enum span_kind kind, uint16_t lane)
{
    FOR_OPEN (s, h, kind)
        if (s->lane == lane)
            span_end(h, s);
}

/* A belief or an act goes on while its token stays the same. */
static void begin_claim(struct history *h, enum span_kind kind, const struct record *r, name_id of)
{
    struct span *old = span_find(h, kind, h->names[r->actor].client, of);
    struct value token = field_value(r, FIELD_TOKEN);
    if (of == NONE16 || (old != NULL && old->token.v == token.v && kind != SPAN_HAS))
        return;
    span_end(h, old);
    begin(h, kind, r->actor, of)->token = token;
}

/* --- rows -------------------------------------------------------------------------------------------- */

/* The row that a table's answer is about; NONE16: none. */
static name_id row_of(const struct history *h, const struct record *r)
{
    uint16_t resource = r->verb == V_ANSWERS ? history_name(h, field_name(r, ANSWERS_KEY))->resource
                                             : history_resource(h, r);
    return is_row(h->roster, resource) ? resource_name(h->roster, resource) : NONE16;
}

/* Notes an answer that shows the caller that it does not own the row. A refusal tells a rightful holder nothing
 * about its lease. A read tells nothing while the row still names the caller. */
static void answered(struct history *h, const struct record *r)
{
    const struct name_ref *caller = history_name(h, r->object);
    const struct span *s = history_name(h, row_of(h, r))->latest;
    if (s == NULL || caller->client == NONE16)
        return;
    bool owns = span_is_open(s) && s->kind == SPAN_ATTEMPT && s->who == caller->lane;
    if (!owns || (s->lapsed && r->verb == V_REFUSES))
        h->bad_news[caller->client] = h->number;
}

static bool gives_up(const struct record *r)
{
    if (r->verb == V_EXTENDS) /* `set until now` is a release */
        return r->tag[EXTENDS_TTL] == TAG_NS && r->field[EXTENDS_TTL] <= 0;
    return r->verb == V_FINISHES || r->verb == V_RETURNS || r->verb == V_FREES || r->verb == V_EXPIRES ||
           r->verb == V_REWRITES || r->verb == V_ERASES;
}

/* A thread receives an answer. If that shows a row to be lost or given up, the lane's older claims on the row end. */
static void hears(struct history *h, uint16_t client, const struct record *r)
{
    uint32_t cause = r->cause; /* back to the table's own record, past whatever held the answer up */
    while (cause > 0 && (history_record(h, cause)->verb <= V_RECEIVES || history_record(h, cause)->verb == V_SETS))
        cause = history_record(h, cause)->cause;
    if (cause == 0 || (cause != h->bad_news[client] && !gives_up(history_record(h, cause))))
        return;
    FOR_OPEN (s, h, SPAN_HAS)
        if (s->lane == history_lane(h, r) && s->of == row_of(h, history_record(h, cause)) && s->first < cause)
            span_end(h, s);
}

/* At the end of its transaction a thread knows that its row locks are gone, and what its commit gave up. */
static void leaves_transaction(struct history *h, uint16_t client, bool committed)
{
    const struct roster *p = h->roster;
    FOR_OPEN (s, h, SPAN_HAS) {
        const struct name_ref *row = &h->names[s->of];
        bool locked = is_locked_queue(&p->tables[p->rows[row->resource - row_resource(p, 0)].table]);
        bool kept = span_is_open(row->latest) && span_is_grant(row->latest);
        if (s->key == client && (locked || (committed && !kept)))
            span_end(h, s);
    }
}

static void blocked(struct history *h, const struct record *r)
{
    uint16_t client = h->names[r->object].client;
    if (of_thread(h, SPAN_RUNS, client) != NULL && of_thread(h, SPAN_WAITS, client) == NULL)
        begin(h, SPAN_WAITS, r->object, field_name(r, BLOCKS_OF));
}

static void hears_database(struct history *h, uint16_t client, name_id what)
{
    struct span *waits = of_thread(h, SPAN_WAITS, client);
    if (waits != NULL && is_row(h->roster, history_name(h, waits->of)->resource) &&
        what != h->roster->what[WHAT_QUEUED])
        span_end(h, waits);
    if (what == h->roster->what[WHAT_COMMITTED])
        leaves_transaction(h, client, true);
}

/* --- programs ---------------------------------------------------------------------------------------- */

void history_clients_start(struct history *h, uint32_t lane)
{
    for (uint32_t i = 0; i < h->roster->n_clients; i++) {
        name_id thread = h->roster->sim->threads[h->roster->clients[i].thread].name;
        if (lane_of(h, thread) == lane && h->roster->clients[i].keeps_for == NONE16)
            begin(h, SPAN_RUNS, thread, NONE16);
    }
}

/* Ends a program. Its rows pass to the other threads of the lane, and are given up when the last of them ends. */
static void ends(struct history *h, uint16_t client, uint16_t lane)
{
    span_end(h, of_thread(h, SPAN_RUNS, client));
    FOR_OPEN (s, h, SPAN_RUNS)
        if (s->lane == lane)
            return;
    end_on_lane(h, SPAN_HAS, lane);
}

/* A crash does not end SPAN_BELIEVES here, because a `doubts` note does that. */
static void crashed(struct history *h, uint16_t lane)
{
    static const enum span_kind lost[] = {SPAN_RUNS, SPAN_WORKS, SPAN_WAITS, SPAN_HAS, SPAN_ACTS};
    for (size_t i = 0; i < sizeof lost / sizeof *lost; i++)
        end_on_lane(h, lost[i], lane);
}

static bool work_goes_on(uint16_t verb)
{
    return verb == V_PAUSES || verb == V_RESUMES || verb == V_BELIEVES || verb == V_DOUBTS || verb == V_RECEIVES ||
           verb == V_HEARS || verb == V_CHOICE || verb == V_OVERFLOWS || verb == V_LOSES_LEAD || verb == V_JUMPS ||
           verb == V_DRIFTS || verb == V_SLEWS;
}

static void of_client(struct history *h, uint16_t client, const struct record *r)
{
    uint16_t resource = history_name(h, r->object)->resource;
    name_id of = resource == NONE16 ? NONE16 : resource_name(h->roster, resource);
    if (!work_goes_on(r->verb))
        span_end(h, of_thread(h, SPAN_WORKS, client));
    if (r->verb == V_ACQUIRES || r->verb == V_FAILED || r->verb == V_STOPS || r->verb == V_ENDS)
        span_end(h, of_thread(h, SPAN_WAITS, client));
    if (r->verb == V_ENDS && r->tag[ENDS_FAILED] != TAG_NONE)
        end_on_lane(h, SPAN_BELIEVES, history_lane(h, r));
    switch (r->verb) {
    case V_ASKS:
    case V_CLAIMS:
        if (of_thread(h, SPAN_WAITS, client) == NULL)
            begin(h, SPAN_WAITS, r->actor, of == NONE16 ? r->object : of);
        break;
    case V_ACQUIRES:
        if (is_row(h->roster, resource))
            begin_claim(h, SPAN_HAS, r, of);
        break;
    case V_WORKS: begin(h, SPAN_WORKS, r->actor, NONE16)->value = field_value(r, WORKS_FOR); break;
    case V_BELIEVES: begin_claim(h, SPAN_BELIEVES, r, of); break;
    case V_DOUBTS: span_end(h, span_find(h, SPAN_BELIEVES, client, of)); break;
    case V_ACTS: begin_claim(h, SPAN_ACTS, r, of); break;
    case V_RESTS: span_end(h, span_find(h, SPAN_ACTS, client, of)); break;
    case V_HEARS:
        hears(h, client, r);
        if (h->roster->n_transactions > 0)
            hears_database(h, client, field_name(r, HEARS_VALUE));
        break;
    case V_SENDS_COMMIT:
    case V_ROLLS_BACK: leaves_transaction(h, client, false); break;
    case V_STOPS:
    case V_ENDS: ends(h, client, history_lane(h, r)); break;
    default: break;
    }
}

void history_clients(struct history *h, const struct record *r)
{
    uint16_t lane = history_lane(h, r);
    if (r->verb < V_RECEIVES && lane != NONE16 && h->lanes[lane].kind == LANE_REPLICA && !is_of_programs(h, r))
        return; /* the fault hits only the replica's database, and not its programs */
    if (r->verb == V_CRASHES)
        crashed(h, lane);
    else if (r->verb == V_RESTARTS)
        history_clients_start(h, lane);
    else if (r->verb == V_BLOCKS)
        blocked(h, r);
    else if (r->verb == V_REFUSES || r->verb == V_ANSWERS)
        answered(h, r);
    else if (history_client(h, r) != NONE16)
        of_client(h, history_client(h, r), r);
}

/* --- truth ------------------------------------------------------------------------------------------- */

/* Whether the grant s backs the claim. The claim's token may date from before a renewal raised the grant's token. */
static bool backs(const struct span *s, const struct span *claim)
{
    if (!span_is_open(s) || !span_is_grant(s) || s->who != claim->who)
        return false;
    return claim->token.v == s->token.v || (s->first_token <= claim->token.v && claim->token.v < s->token.v);
}

static bool service_agrees(const struct history *h, const struct span *claim)
{
    const struct name_ref *of = &h->names[claim->of];
    if (!history_is_quorum(h, of->resource) && !is_held_at_client(h->roster, of->resource))
        return backs(of->latest, claim);
    FOR_OPEN (s, h, SPAN_HOLDS)
        if (s->of == claim->of && backs(s, claim))
            return true;
    return false;
}

void history_clients_pass(struct history *h, ns to)
{
    for (int kind = SPAN_BELIEVES; kind <= SPAN_ACTS; kind++)
        FOR_OPEN (s, h, kind) {
            if (!service_agrees(h, s))
                continue;
            if (s->truth.n > 0 && s->truth.row[s->truth.n - 1].to == h->now)
                s->truth.row[s->truth.n - 1].to = to;
            else
                *LIST_ADD(&h->arena, &s->truth) = (struct interval){h->now, to};
        }
}
