/* SPDX-License-Identifier: MIT
 *
 * unsynced_start_server.c - a server for the course project that does not sync what `start` has read.
 * It takes two crashes to lose an answered write. The search misses that, so a fixed run must show it.
 */
#include <fencepost.h>
#include <stdlib.h>
#include <string.h>
struct server {
    int64_t held, token, highest, since, value[4], version[4];
    struct reply {
        int64_t id, error, value, version;
    } last[3];
};
static void *start(int me, int nodes, const void *disk, size_t size)
{
    struct server *g = calloc(1, sizeof *g);
    (void)me, (void)nodes;
    if (size >= sizeof *g)
        memcpy(g, disk, sizeof *g);
    if (!g->token)
        for (int i = 0; i < 4; i++)
            g->value[i] = FENCEPOST_NONE;
    g->since = fencepost_boottime();
    /* The mistake: no fencepost_disk_sync() here. */
    return g;
}
static void request(void *state, const struct fencepost_request *r)
{
    struct server *g = state;
    int64_t now = fencepost_boottime();
    if (r->kind == FENCEPOST_RENEW) {
        if (!g->held || r->token != g->token) {
            fencepost_refuse(r->id, FENCEPOST_NOT_HOLDER);
            return;
        }
        g->since = now;
        fencepost_answer(r->id, 0, 0);
        return;
    }
    struct reply *l = &g->last[r->client];
    if (r->id < l->id)
        return;
    if (r->id > l->id) {
        l->id = r->id, l->error = l->value = l->version = 0;
        if (r->kind == FENCEPOST_ACQUIRE) {
            if (g->held && now < g->since + r->ttl * 130 / 100)
                l->error = FENCEPOST_REFUSED;
            else
                g->held = 1, l->value = ++g->token, g->since = now;
        } else if (r->kind == FENCEPOST_RELEASE) {
            if (r->token == g->token)
                g->held = 0;
        } else if (r->kind == FENCEPOST_READ)
            l->value = g->value[r->key], l->version = g->version[r->key];
        else if (r->token < g->highest)
            l->error = FENCEPOST_STALE_TOKEN;
        else {
            g->highest = r->token;
            if (r->kind == FENCEPOST_WRITE)
                g->value[r->key] = r->value, l->version = ++g->version[r->key];
        }
        fencepost_disk_write(0, g, sizeof *g), fencepost_disk_sync();
    }
    if (l->error)
        fencepost_refuse(r->id, (int)l->error);
    else
        fencepost_answer(r->id, l->value, l->version);
}
void fencepost_setup(struct fencepost_node *node)
{
    node->start = start, node->stop = free, node->request = request;
    fencepost_declare_timeout(600 * FENCEPOST_MS, 600 * FENCEPOST_MS);
}
