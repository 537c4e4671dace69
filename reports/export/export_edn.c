/* SPDX-License-Identifier: MIT
 *
 * export_edn.c - a history as Jepsen writes them: one map a line, of which a reader can judge a lock, a register or a
 * queue without knowing us.
 *
 *     {:index 0, :time 0, :process 0, :type :invoke, :f :acquire, :on "leader", :value nil}
 *     {:index 1, :time 3000000, :process 0, :type :ok, :f :acquire, :on "leader", :value {:fence 1}}
 *
 *  1. A process is a client thread: it does one operation at a time. A keeper of several jobs is a process for each.
 *  2. :ok when the answer reached the client. :fail only when a refusal did; whatever else ends an operation (no
 *     answer, nobody there, an interruption, a crash, the end of the run) is :info: it may have happened.
 *  3. After :info the thread is a new process. So is what a crashed node starts again.
 *  4. Asking again for the same lock or job belongs to the operation that asked first.
 *  5. A value is what the register's would be; :on says which register, lock, job or queue. :replica says who
 *     answered, if a replica did.
 */
#include "reports/export/export.h"

#include "reports/text/line.h"
#include "reports/text/template.h"

#include <string.h>

/* A client, by its thread; for a keeper also by what it keeps. */
struct client {
    name_id actor;
    name_id kept; /* NONE16: a program */
    uint16_t start;
    uint16_t busy;    /* 1: an operation is under way */
    uint32_t process; /* its number now */
    uint32_t invoke;  /* record of the operation under way */
};

struct writer {
    const struct exported *x;
    struct text *t;
    struct arena arena;
    LIST(struct client) clients;
    uint32_t index, processes;
    uint32_t number; /* of the record at hand */
};

/* --- operations ------------------------------------------------------------------------------------------ */

static const char *function_of(uint16_t verb)
{
    switch (verb) {
    case V_ASKS: return "acquire";
    case V_RELEASES: return "release";
    case V_RENEWS: return "renew";
    case V_CLAIMS: return "claim";
    case V_HEARTBEATS: return "heartbeat";
    case V_COMPLETES: return "complete";
    case V_FAILS: return "fail";
    case V_ENQUEUES: return "enqueue";
    case V_REAPS: return "reap";
    case V_JUDGES: return "judge";
    case V_REQUEUES: return "requeue";
    case V_FORCE_RELEASES: return "force-release";
    case V_READS: return "read";
    case V_WRITES: return "write";
    case V_DELETES: return "delete";
    case V_UPDATES: return "update";
    case V_INSERTS: return "insert";
    case V_BEGINS: return "begin";
    case V_SENDS_COMMIT: return "commit";
    case V_TAKES_LEAD: return "lead";
    case V_LOSES_LEAD:
    case V_RESIGNS: return "resign";
    case V_SENDS: return "send";
    case V_RECEIVED: return "receive";
    case V_PERSISTS: return "save";
    case V_DECIDES: return "decide";
    case V_SWITCHES_OFF: return "power-off";
    default: return NULL;
    }
}

/* What an operation is on: a voter stands for its lock, a job for its name without quotes. */
static name_id subject_of(const struct exported *x, const struct record *r)
{
    const struct model_plan *p = x->model;
    uint16_t resource = history_name(&x->h, r->object)->resource;
    if (r->verb == V_TAKES_LEAD || r->verb == V_RESIGNS || r->verb == V_LOSES_LEAD)
        return p->locks[p->leadership - 1].name;
    if (r->verb == V_RECEIVED)
        return field_name(r, RECEIVED_FROM);
    if (is_job(p, resource))
        return p->jobs[resource - p->n_locks].name;
    return is_lock(p, resource) ? p->locks[resource].name : r->object;
}

/* --- lines ----------------------------------------------------------------------------------------------- */

static void edn_value(struct text *t, const struct exported *x, struct value v)
{
    switch (v.tag) {
    case TAG_INT:
    case TAG_NS: text_i64(t, v.v); break;
    case TAG_TEXT:
    case TAG_NAME: text_json(t, line_name(x->sim, (name_id)v.v)); break; /* its escapes are EDN's too */
    case TAG_BOOL: text_add(t, v.v != 0 ? "true" : "false"); break;
    default: text_add(t, "nil");
    }
}

/* The fence of a token, or nil. */
static void fence(struct text *t, struct value token)
{
    SAY(t, "[?\\{:fence {}\\}|nil]", token.tag == TAG_INT, token.v);
}

static void line_begin(struct writer *w, ns at) { SAY(w->t, "\\{:index {}, :time {}, :process ", w->index++, at); }

static void operation(struct writer *w, const struct client *c, const char *type, ns at)
{
    const struct record *r = &w->x->record[c->invoke];
    name_id on = subject_of(w->x, r);
    line_begin(w, at);
    SAY(w->t, "{}, :type :{}, :f :{}, :on {:json}, ", c->process, type, function_of(r->verb),
        on == NONE16 ? "" : line_name(w->x->sim, on));
    bool answered = strcmp(type, "ok") == 0 && r->at != at;
    name_id replica = answered ? history_answered_by(&w->x->h, w->number) : NONE16;
    if (replica != NONE16)
        SAY(w->t, ":replica {:json}, ", line_name(w->x->sim, replica));
    text_add(w->t, ":value ");
}

/* With an index it is the pair of index and value, as Jepsen writes independent keys. */
static void decided_value(struct writer *w, const struct record *r)
{
    const bool has_index = r->tag[DECIDES_INDEX] != TAG_NONE;
    if (has_index) {
        text_char(w->t, '[');
        edn_value(w->t, w->x, field_value(r, DECIDES_INDEX));
        text_char(w->t, ' ');
    }
    edn_value(w->t, w->x, field_value(r, DECIDES_VALUE));
    text_add(w->t, has_index ? "]" : "");
}

/* What the client asked for: a write's value, nothing for what it wants to be told, else its token. */
static void asked_value(struct writer *w, const struct record *r)
{
    if (r->verb == V_WRITES)
        edn_value(w->t, w->x, field_value(r, WRITES_VALUE));
    else if (r->verb == V_SENDS || r->verb == V_RECEIVED)
        edn_value(w->t, w->x, line_field(w->x->sim, r, ""));
    else if (r->verb == V_DECIDES)
        decided_value(w, r);
    else if (r->verb == V_TAKES_LEAD)
        fence(w->t, field_value(r, TAKES_LEAD_TERM));
    else if (r->verb == V_DELETES)
        text_add(w->t, "nil");
    else
        fence(w->t, line_field(w->x->sim, r, "token"));
}

static void close_line(struct writer *w, const struct record *r)
{
    if ((r->verb == V_WRITES || r->verb == V_DELETES) && r->tag[FIELD_TOKEN] == TAG_INT)
        SAY(w->t, ", :fence {}", r->field[FIELD_TOKEN]);
    text_add(w->t, "}\n");
}

static void complete(struct writer *w, struct client *c, ns at, const char *type, const char *error)
{
    operation(w, c, type, at);
    asked_value(w, &w->x->record[c->invoke]);
    SAY(w->t, "[, :error :{}]", error);
    close_line(w, &w->x->record[c->invoke]);
    c->busy = 0;
}

static void end_unknown(struct writer *w, struct client *c, const char *error, ns at)
{
    if (!c->busy)
        return;
    complete(w, c, at, "info", error);
    c->process = w->processes++;
}

/* --- clients --------------------------------------------------------------------------------------------- */

/* Whoever made a record. What it left open in an earlier start is unknown. */
static struct client *client_of(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    uint16_t thread = w->x->h.names[r->actor].client;
    name_id kept = thread != NONE16 && w->x->model->clients[thread].keeps_for != NONE16 ? subject_of(w->x, r) : NONE16;
    struct client *c = NULL;
    for (uint32_t k = 0; k < w->clients.n && c == NULL; k++)
        if (w->clients.row[k].actor == r->actor && w->clients.row[k].kept == kept)
            c = &w->clients.row[k];
    if (c == NULL) {
        c = LIST_ADD(&w->arena, &w->clients);
        *c = (struct client){.actor = r->actor, .kept = kept, .process = w->processes++};
    }
    if (c->start != r->start) {
        if (c->start != 0)
            c->process = w->processes++;
        c->start = r->start;
    }
    return c;
}

/* A keeper's `failed` names no lock: it is of the operation under way at that thread that began first. */
static struct client *busy_client(struct writer *w, name_id actor)
{
    struct client *found = NULL;
    for (uint32_t k = 0; k < w->clients.n; k++)
        if (w->clients.row[k].actor == actor && w->clients.row[k].busy)
            found = found == NULL || w->clients.row[k].invoke < found->invoke ? &w->clients.row[k] : found;
    return found;
}

/* --- what a record does to the history --------------------------------------------------------------------- */

static bool goes_on(const struct writer *w, const struct client *c, const struct record *r)
{
    const struct record *first = &w->x->record[c->invoke];
    if (!c->busy || first->verb != r->verb || subject_of(w->x, first) != subject_of(w->x, r))
        return false;
    return r->verb == V_ASKS || r->verb == V_CLAIMS || first->at == r->at;
}

static void invoke(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    name_id on = subject_of(w->x, r);
    if (r->verb == V_RELEASES && on != r->object) /* a vote that is given back: the lock's release says it */
        return;
    struct client *c = client_of(w, i);
    if (goes_on(w, c, r))
        return;
    end_unknown(w, c, "timeout", r->at);
    c->busy = 1;
    c->invoke = i;
    operation(w, c, "invoke", r->at);
    asked_value(w, r);
    close_line(w, r);
    uint16_t lock = history_name(&w->x->h, on)->resource;
    if (r->verb == V_RELEASES && (history_is_quorum(&w->x->h, lock) || is_custom(w->x->model, lock)))
        complete(w, c, r->at, "ok", NULL); /* nobody answers: the client has given it up */
}

/* The jobs of one claim, which all arrive at one time: [{:job "a", :fence 1} {:job "b", :fence 4}]. */
static void claimed(struct writer *w, uint32_t i)
{
    const struct exported *x = w->x;
    const struct record *first = &x->record[i];
    text_char(w->t, '[');
    for (uint32_t k = i; k < x->n && x->record[k].at == first->at; k++) {
        const struct record *r = &x->record[k];
        if (r->verb != V_ACQUIRES || r->actor != first->actor)
            continue;
        SAY(w->t, "[? ]\\{:job {:json}, :fence {}\\}", k > i, line_name(x->sim, subject_of(x, r)),
            r->field[ACQUIRES_TOKEN]);
    }
    text_char(w->t, ']');
}

static void acquired(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    struct client *c = busy_client(w, r->actor);
    if (c == NULL)
        return;
    uint16_t verb = w->x->record[c->invoke].verb;
    if (verb != V_ASKS && verb != V_CLAIMS) /* a row that was granted by an update: `hears` has ended it */
        return;
    operation(w, c, "ok", r->at);
    if (verb == V_ASKS)
        fence(w->t, field_value(r, ACQUIRES_TOKEN));
    else
        claimed(w, i);
    close_line(w, &w->x->record[c->invoke]);
    c->busy = 0;
}

static void got(struct writer *w, const struct record *r)
{
    struct client *c = busy_client(w, r->actor);
    if (c == NULL || w->x->record[c->invoke].verb != V_READS)
        return;
    operation(w, c, "ok", r->at);
    edn_value(w->t, w->x, field_value(r, GETS_VALUE));
    close_line(w, &w->x->record[c->invoke]);
    c->busy = 0;
}

static void heard(struct writer *w, const struct record *r)
{
    struct client *c = busy_client(w, r->actor);
    struct value what = field_value(r, HEARS_VALUE);
    if (c == NULL || what.tag == TAG_NONE || what.v == w->x->model->what[WHAT_REFUSAL] ||
        what.v == w->x->model->what[WHAT_QUEUED])
        return;
    uint16_t verb = w->x->record[c->invoke].verb;
    if (verb != V_ASKS && verb != V_CLAIMS && verb != V_READS)
        complete(w, c, r->at, "ok", NULL);
}

static void renewed(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    struct client *c = client_of(w, i);
    uint16_t verb = !c->busy ? V_ENDS : w->x->record[c->invoke].verb;
    if (verb == V_RENEWS || verb == V_HEARTBEATS)
        complete(w, c, r->at, "ok", NULL);
}

/* Did a refusal reach the client at this very time, and lead to this record? */
static bool was_refused(const struct exported *x, uint32_t i)
{
    const struct record *r = &x->record[i];
    for (uint32_t cause = r->cause; cause > 0;) {
        const struct record *c = &x->record[cause - 1];
        if (c->at != r->at || c->actor != r->actor)
            return false;
        if (c->verb == V_RECEIVES)
            return c->field[RECEIVES_WHAT] == x->model->what[WHAT_REFUSAL];
        cause = c->cause;
    }
    return false;
}

static void failed(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    struct client *c = busy_client(w, r->actor);
    const char *error = line_name(w->x->sim, r->object);
    if (c == NULL)
        return;
    /* Without a `hold`, the client of a custom lock knows that it got nothing. */
    if (was_refused(w->x, i) ||
        is_custom(w->x->model, history_name(&w->x->h, w->x->record[c->invoke].object)->resource))
        complete(w, c, r->at, "fail", error);
    else
        end_unknown(w, c, error, r->at);
}

/* What a process that crashes had under way, nobody will know. */
static void crashed(struct writer *w, uint32_t i)
{
    for (uint32_t k = 0; k < w->clients.n; k++) {
        struct client *c = &w->clients.row[k];
        if (!c->busy || w->x->h.names[c->actor].process != w->x->lane[i])
            continue;
        end_unknown(w, c, "crashed", w->x->record[i].at);
        c->start = 0; /* it has its new number already */
    }
}

/* A fault, in the trace's own word: {:on "w1", :for 12000000000}. */
static void nemesis(struct writer *w, const struct record *r)
{
    const struct verb *verb = &w->x->sim->verbs[r->verb];
    line_begin(w, r->at);
    SAY(w->t, ":nemesis, :type :info, :f :{}, :value \\{:on {:json}", verb->name,
        line_name(w->x->sim, r->object == NONE16 ? r->actor : r->object));
    for (unsigned i = 0; i < verb->fields; i++) {
        if (r->tag[i] == TAG_NONE)
            continue;
        SAY(w->t, ", :[{}|which] ", verb->field_name[i]);
        edn_value(w->t, w->x, (struct value){r->field[i], r->tag[i]});
    }
    text_add(w->t, "}}\n");
}

static void take_in(struct writer *w, uint32_t i)
{
    const struct record *r = &w->x->record[i];
    w->number = i + 1;
    if (r->verb < V_RECEIVES) { /* Jepsen pairs the lines of the nemesis: one invokes, the next completes */
        nemesis(w, r);
        nemesis(w, r);
    }
    if (r->verb >= SIM_VERBS && is_inner_line(w->x->model, r->line))
        return; /* it is part of an acquire, a renewal or a release */
    for (uint32_t k = 0;
         (r->verb == V_SENDS || r->verb == V_RECEIVED) && w->x->model->served != NULL && k < SERVED_KINDS; k++)
        if (r->field[0] == w->x->model->served->kind_name[k])
            return; /* it is part of a request */
    switch (r->verb) {
    case V_CRASHES: crashed(w, i); break;
    case V_ACQUIRES: acquired(w, i); break;
    case V_GETS: got(w, r); break;
    case V_HEARS: heard(w, r); break;
    case V_RENEWED: renewed(w, i); break;
    case V_FAILED: failed(w, i); break;
    default:
        if (function_of(r->verb) != NULL)
            invoke(w, i);
        if (function_of(r->verb) != NULL && r->verb >= V_TAKES_LEAD) /* these wait for no answer */
            complete(w, client_of(w, i), r->at, "ok", NULL);
    }
}

void export_edn(struct text *t, const struct exported *x)
{
    struct text raw = {0};
    struct writer w = {.x = x, .t = &raw};
    for (uint32_t i = 0; i < x->n && !raw.failed; i++)
        take_in(&w, i);
    for (uint32_t k = 0; k < w.clients.n && !raw.failed; k++)
        end_unknown(&w, &w.clients.row[k], "timeout", x->r->end_ns);
    raw.failed |= w.arena.failed;
    arena_free(&w.arena);
    export_json_safe(t, &raw);
}
