/* SPDX-License-Identifier: MIT
 *
 * solution.c - the course project (model/native/course), solved for all five stages.
 *
 * The first half is a state machine: a lock, a store, and the last reply to each client. The second half copies it with
 * Raft. The state is so small that the leader sends all of it in place of a log. A single server is its own majority.
 */
#include <assert.h>
#include <fencepost.h>
#include <stdlib.h>
#include <string.h>

#define HEARTBEAT (100 * FENCEPOST_MS)
#define ELECTION_LEAST (300 * FENCEPOST_MS)
#define ELECTION_MOST (500 * FENCEPOST_MS)

enum { KEYS = 4, CLIENTS = 4, WAITING = 32, NOBODY = -1 };
enum { ASK, VOTE, COPY, ACK };

struct reply {
    int64_t id, error, value, version;
};

struct machine {
    int64_t term, index; /* of its last change, as of the last entry of a log */
    int64_t holder, token, ttl;
    int64_t highest_token; /* that the store has seen */
    struct key {
        int64_t value, version;
    } key[KEYS];
    struct reply last[CLIENTS];
};

struct disk {
    int64_t term, voted;
    struct machine machine;
};
static_assert(sizeof(struct disk) <= 512, "a power cut cannot tear one sector");

struct message {
    int64_t term;
    int64_t sent_at; /* of a COPY, on the leader's clock. Its ACK brings it back */
    struct machine machine;
};

struct server {
    struct disk disk;
    int me, nodes, leader;
    bool is_candidate;
    int64_t heard_at; /* from a leader */
    /* Only a leader uses the rest. */
    int64_t lease_ends, committed;
    int64_t followed_at; /* when it sent a COPY that a follower has taken */
    struct {
        int64_t index;
        struct reply reply;
    } waiting[WAITING]; /* for a majority */
    int n_waiting;
};

/* Stage 4. This clock never jumps or stops. It may run 10 % fast while another runs 10 % slow: 1.1 / 0.9 < 1.25. */
static int64_t now(void) { return fencepost_boottime(); }
static int64_t with_drift(int64_t time) { return time + time / 4; }

/* --- the state machine ------------------------------------------------------------------------------- */

static struct reply apply_to_lock(struct server *s, const struct fencepost_request *r)
{
    struct machine *m = &s->disk.machine;
    if (r->kind == FENCEPOST_ACQUIRE) {
        if (m->holder != NOBODY && now() < s->lease_ends)
            return (struct reply){.id = r->id, .error = FENCEPOST_REFUSED};
        m->holder = r->client;
        m->token++;
        m->ttl = r->ttl;
    } else if (m->holder == NOBODY || r->token != m->token) { /* stage 1: it speaks of an earlier lease */
        return (struct reply){.id = r->id, .error = FENCEPOST_NOT_HOLDER};
    } else if (r->kind == FENCEPOST_RELEASE) {
        m->holder = NOBODY;
    }
    s->lease_ends = now() + with_drift(m->ttl);
    return (struct reply){.id = r->id, .value = m->token};
}

static struct reply apply_to_store(struct machine *m, const struct fencepost_request *r)
{
    if (r->kind == FENCEPOST_READ)
        return (struct reply){.id = r->id, .value = m->key[r->key].value, .version = m->key[r->key].version};
    if (r->token < m->highest_token) /* stage 1: the fence */
        return (struct reply){.id = r->id, .error = FENCEPOST_STALE_TOKEN};
    m->highest_token = r->token;
    if (r->kind == FENCEPOST_FENCE)
        return (struct reply){.id = r->id};
    m->key[r->key].value = r->value;
    return (struct reply){.id = r->id, .version = ++m->key[r->key].version};
}

/* Stage 2. A retry gets the same reply again. So does an older request, which its client has given up. A renewal can
 * overtake the client's other requests, and does no harm if it is repeated. */
static struct reply apply(struct server *s, const struct fencepost_request *r)
{
    struct reply *last = &s->disk.machine.last[r->client];
    if (r->kind == FENCEPOST_RENEW)
        return apply_to_lock(s, r);
    if (r->id > last->id)
        *last = r->store == FENCEPOST_NONE ? apply_to_lock(s, r) : apply_to_store(&s->disk.machine, r);
    return *last;
}

static void send_reply(struct reply reply)
{
    if (reply.error != 0)
        fencepost_refuse(reply.id, (int)reply.error);
    else
        fencepost_answer(reply.id, reply.value, reply.version);
}

/* Stage 3. Nothing is said to anybody before it is on the disk. */
static void save(const struct server *s)
{
    fencepost_disk_write(0, &s->disk, sizeof s->disk);
    fencepost_disk_sync();
    fencepost_show("term", s->disk.term);
}

/* --- stage 5: the leader ----------------------------------------------------------------------------- */

static void send(const struct server *s, int to, int kind, int64_t sent_at)
{
    const struct message m = {s->disk.term, sent_at, s->disk.machine};
    fencepost_send(to, kind, &m, sizeof m);
}

static void send_to_others(const struct server *s, int kind)
{
    for (int to = 0; to < s->nodes; to++)
        if (to != s->me)
            send(s, to, kind, now());
}

/* With three servers, the leader and any one follower are a majority. */
static void commit(struct server *s, int64_t index)
{
    int kept = 0;
    if (index > s->committed)
        s->committed = index;
    for (int i = 0; i < s->n_waiting; i++)
        if (s->waiting[i].index <= s->committed)
            send_reply(s->waiting[i].reply);
        else
            s->waiting[kept++] = s->waiting[i];
    s->n_waiting = kept;
}

static void replicate(struct server *s)
{
    s->disk.machine.term = s->disk.term;
    s->disk.machine.index++;
    save(s);
    send_to_others(s, COPY);
    if (s->nodes == 1)
        commit(s, s->disk.machine.index);
}

/* A follower votes for nobody for ELECTION_LEAST after a COPY. Until then there is no newer leader, so a read needs no
 * majority. But it must not show a change that could still be lost. */
static bool can_read_alone(const struct server *s)
{
    const bool has_lease = s->nodes == 1 || with_drift(now() - s->followed_at) < ELECTION_LEAST;
    return has_lease && s->committed == s->disk.machine.index;
}

static void on_request(void *state, const struct fencepost_request *r)
{
    struct server *s = state;
    assert(r->client < CLIENTS && r->key < KEYS);
    if (s->leader != s->me) {
        if (s->leader != NOBODY)
            fencepost_redirect(r->id, s->leader);
    } else if (r->kind == FENCEPOST_READ && can_read_alone(s)) {
        send_reply(apply_to_store(&s->disk.machine, r));
    } else if (s->n_waiting < WAITING) {
        s->waiting[s->n_waiting].index = s->disk.machine.index + 1;
        s->waiting[s->n_waiting++].reply = apply(s, r);
        replicate(s);
    }
}

/* Stages 3 and 5. Nobody knows how much is left of the holder's lease, so all of it begins again. */
static void become_leader(struct server *s)
{
    s->leader = s->me;
    s->is_candidate = false;
    s->n_waiting = 0;
    s->lease_ends = now() + with_drift(s->disk.machine.ttl);
    fencepost_lead(s->disk.term);
    replicate(s);
    if (s->nodes > 1)
        fencepost_set_timer(0, HEARTBEAT);
}

/* --- stage 5: elections and followers ---------------------------------------------------------------- */

static void wait_for_leader(void) { fencepost_set_timer(0, fencepost_random_time(ELECTION_LEAST, ELECTION_MOST)); }

static bool is_newer(const struct machine *a, const struct machine *b)
{
    return a->term != b->term ? a->term > b->term : a->index > b->index;
}

static void on_timer(void *state, int timer)
{
    struct server *s = state;
    if (s->leader == s->me) {
        send_to_others(s, COPY);
        fencepost_set_timer(timer, HEARTBEAT);
        return;
    }
    s->leader = NOBODY;
    s->is_candidate = true;
    s->disk.term++;
    s->disk.voted = s->me;
    save(s);
    send_to_others(s, ASK);
    if (s->nodes == 1)
        become_leader(s);
    else
        wait_for_leader();
}

static void enter_term(struct server *s, int64_t term)
{
    if (s->leader == s->me) {
        fencepost_resign();
        wait_for_leader();
    }
    s->leader = NOBODY;
    s->is_candidate = false;
    s->disk.term = term;
    s->disk.voted = NOBODY;
    save(s);
}

static void follow(struct server *s, int leader, const struct message *m)
{
    s->leader = leader;
    s->is_candidate = false;
    s->heard_at = now();
    if (is_newer(&m->machine, &s->disk.machine)) {
        s->disk.machine = m->machine;
        save(s);
    }
    send(s, leader, ACK, m->sent_at);
    wait_for_leader();
}

static void vote(struct server *s, int candidate, const struct message *m)
{
    if (s->disk.voted != NOBODY || is_newer(&s->disk.machine, &m->machine) || now() - s->heard_at < ELECTION_LEAST)
        return;
    s->disk.voted = candidate;
    save(s);
    send(s, candidate, VOTE, 0);
    wait_for_leader();
}

static void on_message(void *state, int from, int kind, const void *bytes, size_t size)
{
    struct server *s = state;
    const struct message *m = bytes;
    assert(size == sizeof *m);
    if (m->term > s->disk.term)
        enter_term(s, m->term);
    if (m->term < s->disk.term)
        return;
    if (kind == COPY) {
        follow(s, from, m);
    } else if (kind == ASK) {
        vote(s, from, m);
    } else if (kind == VOTE && s->is_candidate) {
        become_leader(s);
    } else if (kind == ACK && s->leader == s->me) {
        s->followed_at = m->sent_at;
        commit(s, m->machine.index);
    }
}

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct server *s = malloc(sizeof *s);
    assert(nodes == 1 || nodes == 3);
    *s = (struct server){.me = me, .nodes = nodes, .leader = NOBODY, .heard_at = now()};
    if (size > 0)
        memcpy(&s->disk, disk, sizeof s->disk);
    if (s->disk.term == 0) { /* a power cut can leave a first sector of zeros */
        s->disk.machine.holder = NOBODY;
        for (int i = 0; i < KEYS; i++)
            s->disk.machine.key[i].value = FENCEPOST_NONE;
    }
    save(s); /* after kill -9, what it has just read may not be synced yet */
    if (nodes == 1)
        on_timer(s, 0);
    else
        wait_for_leader();
    return s;
}

void fencepost_setup(struct fencepost_node *node)
{
    static const char *const names[] = {[ASK] = "ask", [VOTE] = "vote", [COPY] = "copy", [ACK] = "ack"};
    node->start = start;
    node->stop = free;
    node->request = on_request;
    node->message = on_message;
    node->timer = on_timer;
    node->has_terms = true;
    for (int kind = ASK; kind <= ACK; kind++) {
        fencepost_declare_message(kind, names[kind]);
        fencepost_declare_field(kind, "term", offsetof(struct message, term), sizeof(int64_t));
        fencepost_declare_field(kind, "index", offsetof(struct message, machine.index), sizeof(int64_t));
    }
    fencepost_declare_variable("term");
    fencepost_declare_timeout(ELECTION_LEAST, ELECTION_MOST);
}
