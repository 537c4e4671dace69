/* SPDX-License-Identifier: MIT
 *
 * request_events.c - key events (key_events.h) for a "served" lock or store, which the user's own nodes implement.
 *
 * We pair the requests and replies in the trace by their id, and report a retried request that took effect twice, or
 * the requests during a stall:
 *
 *     w1 and w2 send `acquire leader` 40 times, until 20.000s: no reply from n1
 *
 * The fields of a `sends` event are positional. SENDS_1 is the request's id. SENDS_2 of a reply is the token of a
 * grant, the error of a refusal, or the target of a redirect. SENDS_3 of an answer is the version. In enum served_kind,
 * requests are below SERVED_ANSWER, and SERVED_KINDS means "no such message". The template syntax of SAY() and PHRASE()
 * is in reports/text/template.h.
 */
#include <stdlib.h>

#include "reports/text/template.h"
#include "reports/verdict/key_events.h"

enum { NAMES_TOLD = 3 };

/* One request, with all its retries. */
struct exchange {
    const struct record *request, *reply;
};

/* The key or lock that a request is about. */
static name_id subject_of(const struct run *r, const struct record *request)
{
    return (name_id)request->field[served_kind_sent(r, request) > SERVED_ACQUIRE ? SENDS_3 : SENDS_2];
}

static bool is_yes(enum served_kind reply) { return reply == SERVED_ANSWER || reply == SERVED_GRANT; }

/* Returns an array, indexed by id, of each request with its first reply up to `end`. A later reply replaces only a
 * redirect. The caller frees the array. NULL: no memory. */
static struct exchange *exchanges_until(const struct run *r, ns end)
{
    uint32_t n;
    const struct record *trace = sim_trace(r->sim, &n);
    struct exchange *all = calloc(n + 1, sizeof *all);
    for (const struct record *e = trace; all != NULL && e < trace + n && e->at <= end; e++) {
        const enum served_kind kind = served_kind_sent(r, e);
        if (kind == SERVED_KINDS)
            continue;
        ASSERT(e->field[SENDS_1] <= n);
        struct exchange *x = &all[e->field[SENDS_1]];
        if (x->request == NULL)
            x->request = e;
        else if (kind >= SERVED_ANSWER && (x->reply == NULL || served_kind_sent(r, x->reply) == SERVED_REDIRECT))
            x->reply = e;
    }
    return all;
}

/* Each version and each token stands for one change, so a request that gets two has made two. */
struct key_event key_event_of_repeat(const struct run *r, const struct violation *v)
{
    uint32_t n;
    struct key_event told = {0};
    if (r->model.served == NULL || v->record == 0)
        return told;
    const struct record *trace = sim_trace(r->sim, &n), *broke = &trace[v->record - 1];
    struct exchange *all = exchanges_until(r, broke->at);
    told.words.failed = all == NULL;
    for (const struct record *e = broke; all != NULL && told.words.n == 0 && e > trace; e--) {
        const enum served_kind kind = served_kind_sent(r, e);
        if (!is_yes(kind))
            continue;
        const struct exchange x = all[e->field[SENDS_1]];
        ASSERT(x.request != NULL && x.reply != NULL);
        const uint32_t f = kind == SERVED_GRANT ? SENDS_2 : SENDS_3;
        const name_id subject = subject_of(r, x.request);
        const bool is_related = broke->verb == V_SERVES ? subject == broke->field[SERVES_KEY]
                                                        : subject == broke->actor || subject == broke->object;
        if (is_related && served_kind_sent(r, x.request) != SERVED_READ && served_kind_sent(r, x.reply) == kind &&
            e->tag[f] == TAG_INT && x.reply->tag[f] == TAG_INT && e->field[f] != x.reply->field[f])
            told = (struct key_event){
                .at = e->at,
                .words = PHRASE(
                    "one request takes effect twice: {actor} answers the {:name} of {object} ({:name}, id {}) "
                    "with {what} {}, after {b.actor} answered it with {what} {}",
                    &r->c->sim, e, x.reply, (name_id)x.request->field[SENDS_KIND], subject, e->field[SENDS_1],
                    e->field[f], x.reply->field[f], NAMED("what", f == SENDS_2 ? "token" : "version"))};
    }
    free(all);
    return told;
}

/* --- a stall ------------------------------------------------------------------------------------------ */

struct few_names {
    name_id name[NAMES_TOLD + 1];
    uint32_t n;
};

/* Requests, including retries, that ask the same and get the same kind of reply. */
struct group {
    struct exchange first;
    ns last;
    uint32_t times;
    struct few_names clients, servers;
};

static void add_name(struct few_names *names, name_id name)
{
    for (uint32_t i = 0; i < names->n; i++)
        if (names->name[i] == name)
            return;
    if (names->n <= NAMES_TOLD)
        names->name[names->n++] = name;
}

static enum served_kind reply_kind(const struct run *r, struct exchange x)
{
    return x.reply == NULL ? SERVED_KINDS : served_kind_sent(r, x.reply);
}

static bool are_alike(const struct run *r, struct exchange a, struct exchange b)
{
    return a.request->field[SENDS_SEND] == b.request->field[SENDS_SEND] &&
           subject_of(r, a.request) == subject_of(r, b.request) && reply_kind(r, a) == reply_kind(r, b) &&
           (a.reply == NULL || is_yes(reply_kind(r, a)) || a.reply->field[SENDS_2] == b.reply->field[SENDS_2]);
}

static struct key_event event_of_group(const struct run *r, const struct group *g)
{
    static const char *const replies[] = {[SERVED_ANSWER] = "answered by {who}",
                                          [SERVED_GRANT] = "granted by {who}",
                                          [SERVED_REFUSAL] = "refused by {who}[ with {detail}]",
                                          [SERVED_REDIRECT] = "only redirected, last by {who} to {detail}",
                                          [SERVED_KINDS] = "no reply from {who}"};
    const struct record *request = g->first.request, *reply = g->first.reply;
    const bool has_detail = reply != NULL && !is_yes(reply_kind(r, g->first)) &&
                            reply->field[SENDS_2] != r->model.error_name[ERR_REFUSED];
    struct text t = {0}, servers = {0};
    line_names(&t, &r->c->sim, g->clients.name, g->clients.n, NAMES_TOLD);
    line_names(&servers, &r->c->sim, g->servers.name, g->servers.n, NAMES_TOLD);
    SAY(&t, " send[?s] `{:name} {:name}`[? {:grouped} times, until {:moment}]: ", &r->c->sim, g->clients.n == 1,
        (name_id)request->field[SENDS_KIND], subject_of(r, request), g->times > 1, g->times, g->last);
    SAY(&t, replies[reply_kind(r, g->first)], &r->c->sim, NAMED("who", servers),
        NAMED("detail", has_detail ? line_name(&r->c->sim, (name_id)reply->field[SENDS_2]) : ""));
    return (struct key_event){.at = request->at, .words = t};
}

/* Adds the successful requests (with_yes), or else the others, to the n groups. Returns the new number of groups. */
static uint32_t add_groups(const struct run *r, struct stall stall, const struct exchange *all, bool with_yes,
                           struct group *groups, uint32_t n)
{
    uint32_t records;
    const struct record *trace = sim_trace(r->sim, &records);
    const ns late = stall.to - (stall.to - stall.from) / 10; /* after this, a reply may still be on its way */
    for (const struct record *e = trace; e < trace + records && e->at <= stall.to; e++) {
        if (e->at < stall.from || served_kind_sent(r, e) >= SERVED_ANSWER)
            continue;
        const struct exchange x = {e, all[e->field[SENDS_1]].reply};
        struct group *g = groups;
        while (g < groups + n && !are_alike(r, g->first, x))
            g++;
        if (is_yes(reply_kind(r, x)) != with_yes || g == groups + STALL_EVENTS_MAX ||
            (g == groups + n && x.reply == NULL && e->at > late))
            continue;
        if (g == groups + n)
            groups[n++] = (struct group){.first = x};
        g->last = e->at;
        g->times++;
        add_name(&g->clients, e->actor);
        add_name(&g->servers, x.reply != NULL ? x.reply->actor : e->object);
    }
    return n;
}

uint32_t key_events_of_stall(const struct run *r, struct stall stall, struct key_event out[STALL_EVENTS_MAX])
{
    struct group groups[STALL_EVENTS_MAX];
    if (stall.to == 0)
        return 0;
    struct exchange *all = exchanges_until(r, stall.to);
    if (all == NULL) {
        *out = (struct key_event){.words.failed = true};
        return 1;
    }
    const uint32_t n = add_groups(r, stall, all, true, groups, add_groups(r, stall, all, false, groups, 0));
    for (uint32_t i = 0; i < n; i++)
        out[i] = event_of_group(r, &groups[i]);
    free(all);
    key_events_sort(out, n);
    return n;
}
