/* SPDX-License-Identifier: MIT
 *
 * server.c - a lock server and a store. It works as long as nothing goes wrong. README.md has your five tasks.
 */
#include <assert.h>
#include <fencepost.h>
#include <stdlib.h>

enum { KEYS = 4, NOBODY = -1 }; /* stages.fence has one lock and one store */

struct server {
    int64_t holder, token; /* the client that has the lock, and the last token that was granted */
    int64_t lease_ends;
    struct key {
        int64_t value, version;
    } key[KEYS];
};

static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct server *s = calloc(1, sizeof *s);
    (void)me, (void)nodes, (void)disk, (void)size;
    s->holder = NOBODY;
    for (int i = 0; i < KEYS; i++)
        s->key[i].value = FENCEPOST_NONE;
    return s;
}

static void acquire(struct server *s, const struct fencepost_request *r)
{
    if (s->holder != NOBODY && fencepost_wall() < s->lease_ends) {
        fencepost_refuse(r->id, FENCEPOST_REFUSED);
        return;
    }
    s->holder = r->client;
    s->token++;
    s->lease_ends = fencepost_wall() + r->ttl;
    fencepost_answer(r->id, s->token, 0);
}

static void renew(struct server *s, const struct fencepost_request *r)
{
    if (s->holder != r->client) {
        fencepost_refuse(r->id, FENCEPOST_NOT_HOLDER);
        return;
    }
    s->lease_ends = fencepost_wall() + r->ttl;
    fencepost_answer(r->id, 0, 0);
}

static void release(struct server *s, const struct fencepost_request *r)
{
    s->holder = NOBODY;
    fencepost_answer(r->id, 0, 0);
}

static void read_key(const struct server *s, const struct fencepost_request *r)
{
    fencepost_answer(r->id, s->key[r->key].value, s->key[r->key].version);
}

static void write_key(struct server *s, const struct fencepost_request *r)
{
    struct key *k = &s->key[r->key];
    k->value = r->value;
    k->version++;
    fencepost_answer(r->id, 0, k->version);
}

static void on_request(void *state, const struct fencepost_request *r)
{
    struct server *s = state;
    assert(r->key < KEYS);
    switch (r->kind) {
    case FENCEPOST_ACQUIRE: acquire(s, r); break;
    case FENCEPOST_RENEW: renew(s, r); break;
    case FENCEPOST_RELEASE: release(s, r); break;
    case FENCEPOST_READ: read_key(s, r); break;
    case FENCEPOST_WRITE: write_key(s, r); break;
    case FENCEPOST_FENCE: fencepost_answer(r->id, 0, 0); break;
    default: abort();
    }
    fencepost_show("token", s->token); /* timelines show it, and it guides the search */
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = free;
    node->request = on_request;
    fencepost_declare_variable("token");
    fencepost_declare_timeout(600 * FENCEPOST_MS, 600 * FENCEPOST_MS); /* the lease */
}
