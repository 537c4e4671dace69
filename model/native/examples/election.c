/* SPDX-License-Identifier: MIT
 *
 * election.c - the election of Raft, with one mistake: a node answers before its vote is synced to its disk.
 *
 *     cc -g election.c $(pkg-config --cflags --libs fencepost) -o my-sim
 *     ./my-sim fuzz election.fence -o found.fence
 *     ./my-sim explain found.fence
 */
#include <fencepost.h>
#include <stdlib.h>
#include <string.h>

#define TIMEOUT_LEAST (150 * FENCEPOST_MS)
#define TIMEOUT_MOST (300 * FENCEPOST_MS)
#define HEARTBEAT (75 * FENCEPOST_MS)

enum { ASK, VOTE, BEAT }; /* each message holds only a term */
enum { NOBODY = -1 };

struct node {
    struct {
        int term, voted;
    } saved;
    enum { FOLLOWER, CANDIDATE, LEADER } role;
    int me, nodes, votes;
    uint64_t voters; /* a bit for each, because a vote may arrive twice */
};

static void wait_for_leader(void) { fencepost_set_timer(0, fencepost_random_time(TIMEOUT_LEAST, TIMEOUT_MOST)); }

static void send_term(const struct node *n, int to, int kind)
{
    fencepost_send(to, kind, &n->saved.term, sizeof n->saved.term);
}

static void send_to_others(const struct node *n, int kind)
{
    for (int to = 0; to < n->nodes; to++)
        if (to != n->me)
            send_term(n, to, kind);
}

static void store(struct node *n, int term, int voted)
{
    n->saved.term = term;
    n->saved.voted = voted;
    fencepost_disk_write(0, &n->saved, sizeof n->saved);
    fencepost_show("term", term);
    fencepost_show("voted", voted);
}

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct node *n = malloc(sizeof *n);
    *n = (struct node){.saved.voted = NOBODY, .me = me, .nodes = nodes};
    if (size == sizeof n->saved)
        memcpy(&n->saved, disk, size);
    store(n, n->saved.term, n->saved.voted);
    wait_for_leader();
    return n;
}

static void on_timer(void *state, int timer)
{
    struct node *n = state;
    if (n->role == LEADER) {
        send_to_others(n, BEAT);
        fencepost_set_timer(timer, HEARTBEAT);
        return;
    }
    n->role = CANDIDATE;
    n->votes = 1;
    n->voters = 0;
    store(n, n->saved.term + 1, n->me);
    fencepost_disk_sync();
    send_to_others(n, ASK);
    wait_for_leader();
}

static void on_message(void *state, int from, int kind, const void *bytes, size_t size)
{
    struct node *n = state;
    const int term = *(const int *)bytes;
    if (size != sizeof term || term < n->saved.term)
        return;
    if (term > n->saved.term) {
        fencepost_resign();
        n->role = FOLLOWER;
        store(n, term, NOBODY);
        wait_for_leader();
    }
    if (kind == BEAT) {
        wait_for_leader();
    } else if (kind == ASK && n->saved.voted == NOBODY) {
        store(n, term, from);
        if (fencepost_get("sync-vote", 0)) /* the fix, which the scenario's case `fixed` turns on */
            fencepost_disk_sync();
        send_term(n, from, VOTE);
    } else if (kind == VOTE && n->role == CANDIDATE && !(n->voters >> from & 1)) {
        n->voters |= UINT64_C(1) << from;
        if (++n->votes <= n->nodes / 2)
            return;
        fencepost_log("elected with %d of %d votes", n->votes, n->nodes);
        n->role = LEADER;
        fencepost_lead(term);
        fencepost_set_timer(0, 0);
    }
}

void fencepost_setup(struct fencepost_node *node)
{
    static const char *const names[] = {[ASK] = "ask", [VOTE] = "vote", [BEAT] = "beat"};
    node->start = start;
    node->stop = free;
    node->timer = on_timer;
    node->message = on_message;
    node->has_terms = true;
    for (int kind = ASK; kind <= BEAT; kind++) {
        fencepost_declare_message(kind, names[kind]);
        fencepost_declare_field(kind, "term", 0, sizeof(int));
    }
    fencepost_declare_variable("term");
    fencepost_declare_variable("voted");
    fencepost_declare_timeout(TIMEOUT_LEAST, TIMEOUT_MOST);
}
