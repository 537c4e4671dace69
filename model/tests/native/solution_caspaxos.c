/* SPDX-License-Identifier: MIT
 *
 * solution_caspaxos.c - the course project, solved without a leader. It shows that the grade asks for no one design.
 *
 * The whole state is one register of CASPaxos (Rystsov, 2018). A server reads it from a majority, applies the requests
 * that wait there, and writes it back. No time is stored: a lease is over when a server has seen it unchanged for long
 * enough.
 */
#include <fencepost.h>
#include <stdlib.h>
#include <string.h>

#define RETRY_LEAST (10 * FENCEPOST_MS)
#define RETRY_MOST (60 * FENCEPOST_MS)

enum { KEYS = 4, CLIENTS = 3, SLOTS = 2 * CLIENTS }; /* a client has one slot for renewals, and one for the rest */
enum { PREPARE, PROMISE, ACCEPT, ACCEPTED, REJECT };

struct reply {
    int64_t id, error, value, version;
};

struct state {
    int64_t ballot;
    int64_t is_held, token, leases; /* `leases` counts grants and renewals */
    int64_t highest_token;
    int64_t value[KEYS], version[KEYS];
    struct reply last[SLOTS];
};

/* Both a message and what is on the disk, where `ballot` is the promise. */
struct record {
    int64_t ballot;
    struct state state;
};

struct server {
    struct record disk, proposal;
    int me, nodes;
    int awaited; /* PROMISE or ACCEPTED; 0 between proposals */
    int64_t highest_ballot;
    int64_t leases, leases_since; /* the last committed count that this server has seen, and when it first did */
    struct fencepost_request waiting[SLOTS];
};

static bool is_free(const struct server *s, const struct state *m, int64_t ttl)
{
    return !m->is_held || (m->leases == s->leases && fencepost_monotonic() - s->leases_since > ttl * 1223 / 1000);
}

static struct reply apply(const struct server *s, struct state *m, const struct fencepost_request *r)
{
    switch (r->kind) {
    case FENCEPOST_READ:
        return (struct reply){.value = m->version[r->key] > 0 ? m->value[r->key] : FENCEPOST_NONE,
                              .version = m->version[r->key]};
    case FENCEPOST_ACQUIRE:
        if (!is_free(s, m, r->ttl))
            return (struct reply){.error = FENCEPOST_REFUSED};
        m->is_held = true;
        m->leases++;
        return (struct reply){.value = ++m->token};
    case FENCEPOST_RENEW:
    case FENCEPOST_RELEASE:
        if (!m->is_held || r->token != m->token)
            return (struct reply){.error = FENCEPOST_NOT_HOLDER};
        m->is_held = r->kind == FENCEPOST_RENEW;
        m->leases++;
        return (struct reply){0};
    default:
        if (r->token < m->highest_token)
            return (struct reply){.error = FENCEPOST_STALE_TOKEN};
        m->highest_token = r->token;
        if (r->kind == FENCEPOST_FENCE)
            return (struct reply){0};
        m->value[r->key] = r->value;
        return (struct reply){.version = ++m->version[r->key]};
    }
}

static void save(const struct server *s)
{
    fencepost_disk_write(0, &s->disk, sizeof s->disk);
    fencepost_disk_sync();
}

/* With three servers, this one and any other are a majority. */
static void ask_others(struct server *s, int kind)
{
    s->disk = s->proposal;
    save(s);
    s->awaited = kind == PREPARE ? PROMISE : ACCEPTED;
    for (int to = 0; to < s->nodes; to++)
        if (to != s->me)
            fencepost_send(to, kind, &s->proposal, sizeof s->proposal);
}

static void propose(struct server *s, const struct state *other)
{
    struct state *m = &s->proposal.state;
    if (other->ballot > m->ballot)
        *m = *other;
    m->ballot = s->proposal.ballot;
    for (int i = 0; i < SLOTS; i++) {
        if (s->waiting[i].id > m->last[i].id) {
            m->last[i] = apply(s, m, &s->waiting[i]);
            m->last[i].id = s->waiting[i].id;
        }
    }
    ask_others(s, ACCEPT);
}

static void commit(struct server *s)
{
    const struct state *m = &s->proposal.state;
    s->awaited = 0;
    if (m->leases != s->leases) {
        s->leases = m->leases;
        s->leases_since = fencepost_monotonic();
    }
    for (int i = 0; i < SLOTS; i++) {
        const struct reply *reply = &m->last[i];
        if (s->waiting[i].id == 0 || s->waiting[i].id > reply->id)
            continue;
        s->waiting[i].id = 0;
        if (reply->error != 0)
            fencepost_refuse(reply->id, (int)reply->error);
        else
            fencepost_answer(reply->id, reply->value, reply->version);
    }
}

static void prepare(void *state, int timer)
{
    struct server *s = state;
    bool has_work = false;
    for (int i = 0; i < SLOTS; i++)
        has_work |= s->waiting[i].id != 0;
    if (!has_work)
        return;
    s->highest_ballot = (s->highest_ballot / s->nodes + 1) * s->nodes + s->me;
    s->proposal = (struct record){s->highest_ballot, s->disk.state};
    if (s->nodes == 1) {
        propose(s, &s->disk.state);
        commit(s);
    } else {
        ask_others(s, PREPARE);
        fencepost_set_timer(timer, fencepost_random_time(RETRY_LEAST, RETRY_MOST));
    }
}

static void on_request(void *state, const struct fencepost_request *r)
{
    struct server *s = state;
    struct fencepost_request *slot = &s->waiting[2 * r->client + (r->kind == FENCEPOST_RENEW)];
    if (r->id > slot->id)
        *slot = *r;
    if (s->awaited == 0)
        prepare(s, 0);
}

static void on_message(void *state, int from, int kind, const void *bytes, size_t size)
{
    struct server *s = state;
    const struct record *m = bytes;
    if (m->ballot > s->highest_ballot)
        s->highest_ballot = m->ballot;
    if (kind == PREPARE || kind == ACCEPT) {
        if (m->ballot < s->disk.ballot) {
            fencepost_send(from, REJECT, &s->disk, size);
            return;
        }
        s->disk = (struct record){m->ballot, kind == ACCEPT ? m->state : s->disk.state};
        save(s);
        fencepost_send(from, kind == PREPARE ? PROMISE : ACCEPTED, &s->disk, size);
    } else if (kind == s->awaited && m->ballot == s->proposal.ballot) {
        if (kind == ACCEPTED)
            commit(s);
        else if (s->disk.ballot == m->ballot)
            propose(s, &m->state);
    }
}

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct server *s = malloc(sizeof *s);
    *s = (struct server){.me = me, .nodes = nodes};
    if (size == sizeof s->disk)
        memcpy(&s->disk, disk, size);
    s->highest_ballot = s->disk.ballot;
    return s;
}

void fencepost_setup(struct fencepost_node *node)
{
    static const char *const names[] = {"prepare", "promise", "accept", "accepted", "reject"};
    node->start = start;
    node->stop = free;
    node->request = on_request;
    node->message = on_message;
    node->timer = prepare;
    for (int kind = PREPARE; kind <= REJECT; kind++)
        fencepost_declare_message(kind, names[kind]);
    fencepost_declare_timeout(RETRY_LEAST, RETRY_MOST);
}
