/* SPDX-License-Identifier: MIT
 *
 * libraft.c - runs Canonical's libraft 0.15, unmodified, as a node. libraft asks for its network, disk and clock
 * through `struct raft_io`, and this file answers with those of the simulator.
 *
 *     cc libraft.c $(pkg-config --cflags --libs fencepost raft) -o raft-sim
 *     ./raft-sim fuzz libraft.fence --find agreement
 *
 * A leader proposes an entry twice a second. The members never change, and there are no snapshots.
 * This disk is kinder than a real one: `truncate` and `set_term` sync all appends before them, and the log has no
 * checksums, so it is not made for `keeping unsynced`.
 */
#include <assert.h>
#include <fencepost.h>
#include <raft.h>
#include <stdlib.h>
#include <string.h>

enum { NODES_MAX = 5, PENDING_MAX = 256, TICKS_PER_PROPOSAL = 5 };

struct entry {
    uint64_t term;
    uint32_t type, size;
    char bytes[80];
};

struct disk {
    struct head {
        uint64_t term, vote, n_entries;
    } head;
    struct entry log[];
};

/* libraft's own struct has pointers and padding, which would make a run differ from its replay. Entries follow this. */
struct wire {
    uint64_t term, index;
    uint64_t detail; /* the term at that index, a rejected index, or a vote */
    uint64_t commit;
};

struct node {
    struct raft raft;
    struct raft_io io;
    struct raft_fsm fsm;
    struct head head;
    const struct entry *log_at_start;
    struct raft_io_send *sends[PENDING_MAX]; /* libraft wants these answered, in their order, but not at once */
    struct raft_io_append *appends[PENDING_MAX];
    unsigned sends_begun, sends_done, appends_begun, appends_done;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;
    raft_io_close_cb closed;
    int64_t tick_time, ticks;
    raft_term leads; /* 0: it does not */
};

static const char *const address[NODES_MAX] = {"0", "1", "2", "3", "4"};

static void *raft_copy(const void *bytes, size_t size) { return memcpy(raft_malloc(size), bytes, size); }

static struct entry pack(const struct raft_entry *e)
{
    struct entry packed = {e->term, e->type, (uint32_t)e->buf.len, ""};
    assert(e->buf.len <= sizeof packed.bytes);
    if (e->type != RAFT_BARRIER) /* its bytes are never set */
        memcpy(packed.bytes, e->buf.base, e->buf.len);
    return packed;
}

/* libraft frees both the array and the batch. */
static struct raft_entry *unpack(const struct entry *packed, size_t n)
{
    if (n == 0)
        return NULL;
    struct entry *batch = raft_copy(packed, n * sizeof *packed);
    struct raft_entry *e = raft_malloc(n * sizeof *e);
    for (size_t i = 0; i < n; i++)
        e[i] = (struct raft_entry){
            batch[i].term, (unsigned short)batch[i].type, {batch[i].bytes, batch[i].size}, batch};
    return e;
}

/* Tells the rules and the fuzzer what libraft believes. */
static void report(struct node *n)
{
    const raft_term leads = n->raft.state == RAFT_LEADER ? n->raft.current_term : 0;
    if (leads != n->leads && leads != 0)
        fencepost_lead((int64_t)leads);
    else if (leads != n->leads)
        fencepost_resign();
    n->leads = leads;
    fencepost_show("term", (int64_t)n->raft.current_term);
    fencepost_show("role", n->raft.state);
    fencepost_show("last", (int64_t)raft_last_index(&n->raft));
    fencepost_show("commit", (int64_t)n->raft.commit_index);
}

/* --- the disk ---------------------------------------------------------------------------------------- */

static void write_entry(struct node *n, struct entry e)
{
    fencepost_disk_write(sizeof n->head + n->head.n_entries++ * sizeof e, &e, sizeof e);
    fencepost_disk_write(0, &n->head, sizeof n->head);
}

static int sync_head(struct node *n)
{
    fencepost_disk_write(0, &n->head, sizeof n->head);
    fencepost_disk_sync();
    return 0;
}

static int io_set_term(struct raft_io *io, raft_term term)
{
    struct node *n = io->impl;
    n->head.term = term;
    n->head.vote = 0;
    return sync_head(n);
}

static int io_set_vote(struct raft_io *io, raft_id id)
{
    struct node *n = io->impl;
    n->head.vote = id;
    return sync_head(n);
}

static int io_truncate(struct raft_io *io, raft_index first_removed)
{
    struct node *n = io->impl;
    n->head.n_entries = first_removed - 1;
    return sync_head(n);
}

static int io_append(struct raft_io *io, struct raft_io_append *request, const struct raft_entry *entries,
                     unsigned count, raft_io_append_cb done)
{
    struct node *n = io->impl;
    assert(n->appends_begun - n->appends_done < PENDING_MAX);
    for (unsigned i = 0; i < count; i++)
        write_entry(n, pack(&entries[i]));
    request->cb = done;
    n->appends[n->appends_begun++ % PENDING_MAX] = request;
    fencepost_disk_sync_async();
    return 0;
}

static void finish_append(struct node *n, int status)
{
    struct raft_io_append *request = n->appends[n->appends_done++ % PENDING_MAX];
    request->cb(request, status);
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote, struct raft_snapshot **snapshot,
                   raft_index *first, struct raft_entry **entries, size_t *count)
{
    const struct node *n = io->impl;
    *term = n->head.term;
    *vote = n->head.vote;
    *snapshot = NULL;
    *first = 1;
    *count = n->head.n_entries;
    *entries = unpack(n->log_at_start, *count);
    return 0;
}

/* --- the network ------------------------------------------------------------------------------------- */

static struct wire encode(const struct raft_message *m)
{
    const struct raft_append_entries *append = &m->append_entries;
    const struct raft_append_entries_result *ack = &m->append_entries_result;
    const struct raft_request_vote *ask = &m->request_vote;
    switch (m->type) {
    case RAFT_IO_APPEND_ENTRIES:
        return (struct wire){append->term, append->prev_log_index, append->prev_log_term, append->leader_commit};
    case RAFT_IO_APPEND_ENTRIES_RESULT: return (struct wire){ack->term, ack->last_log_index, ack->rejected, 0};
    case RAFT_IO_REQUEST_VOTE: return (struct wire){ask->term, ask->last_log_index, ask->last_log_term, 0};
    default: return (struct wire){m->request_vote_result.term, 0, m->request_vote_result.vote_granted, 0};
    }
}

static struct raft_message decode(int from, int kind, const struct wire *w, unsigned count)
{
    struct raft_message m = {
        .type = (unsigned short)kind, .server_id = (raft_id)from + 1, .server_address = address[from]};
    if (kind == RAFT_IO_APPEND_ENTRIES)
        m.append_entries = (struct raft_append_entries){.term = w->term,
                                                        .prev_log_index = w->index,
                                                        .prev_log_term = w->detail,
                                                        .leader_commit = w->commit,
                                                        .entries = unpack((const struct entry *)(w + 1), count),
                                                        .n_entries = count};
    else if (kind == RAFT_IO_APPEND_ENTRIES_RESULT)
        m.append_entries_result = (struct raft_append_entries_result){
            .term = w->term, .rejected = w->detail, .last_log_index = w->index};
    else if (kind == RAFT_IO_REQUEST_VOTE)
        m.request_vote = (struct raft_request_vote){
            .term = w->term, .candidate_id = m.server_id, .last_log_index = w->index, .last_log_term = w->detail};
    else
        m.request_vote_result = (struct raft_request_vote_result){
            .term = w->term, .vote_granted = w->detail != 0, .pre_vote = raft_tribool_false};
    return m;
}

static int io_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *m, raft_io_send_cb done)
{
    struct node *n = io->impl;
    const unsigned count = m->type == RAFT_IO_APPEND_ENTRIES ? m->append_entries.n_entries : 0;
    const size_t size = sizeof(struct wire) + count * sizeof(struct entry);
    struct wire *w = malloc(size);
    *w = encode(m);
    for (unsigned i = 0; i < count; i++)
        ((struct entry *)(w + 1))[i] = pack(&m->append_entries.entries[i]);
    if (n->leads == 0 && n->raft.state == RAFT_LEADER) /* it leads before its first heartbeat */
        report(n);
    fencepost_send((int)m->server_id - 1, m->type, w, size);
    free(w);
    request->cb = done;
    n->sends[n->sends_begun++ % PENDING_MAX] = request;
    return 0;
}

static void end_callback(struct node *n)
{
    while (n->sends_done < n->sends_begun) {
        struct raft_io_send *request = n->sends[n->sends_done++ % PENDING_MAX];
        request->cb(request, 0);
    }
    report(n);
    assert(n->raft.state != RAFT_UNAVAILABLE); /* libraft shuts down if it finds its log corrupt */
}

/* --- time, and the state machine --------------------------------------------------------------------- */

/* NOLINTBEGIN(misc-unused-parameters): libraft sets these signatures */
static int io_init(struct raft_io *io, raft_id id, const char *own_address) { return 0; }
static void io_close(struct raft_io *io, raft_io_close_cb closed) { ((struct node *)io->impl)->closed = closed; }
static raft_time io_time(struct raft_io *io) { return (raft_time)(fencepost_monotonic() / FENCEPOST_MS); }

static int io_random(struct raft_io *io, int least, int most)
{
    return (int)(fencepost_random_time(least * FENCEPOST_MS, most * FENCEPOST_MS) / FENCEPOST_MS);
}

static int io_start(struct raft_io *io, unsigned tick_ms, raft_io_tick_cb tick, raft_io_recv_cb receive)
{
    struct node *n = io->impl;
    n->tick_time = tick_ms * FENCEPOST_MS;
    n->tick = tick;
    n->receive = receive;
    fencepost_set_timer(0, n->tick_time);
    return 0;
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result)
{
    struct node *n = fsm->data;
    fencepost_decide((int64_t)raft_last_applied(&n->raft) + 1, *(const int64_t *)command->base);
    *result = NULL;
    return 0;
}

static void on_applied(struct raft_apply *request, int status, void *result) { free(request); }
/* NOLINTEND(misc-unused-parameters) */

/* --- the node ---------------------------------------------------------------------------------------- */

/* Every log begins with the list of members. */
static struct entry first_entry(int nodes)
{
    struct raft_configuration members;
    struct raft_entry e = {.term = 1, .type = RAFT_CHANGE};
    assert(nodes <= NODES_MAX);
    raft_configuration_init(&members);
    for (int i = 0; i < nodes; i++)
        raft_configuration_add(&members, (raft_id)i + 1, address[i], RAFT_VOTER);
    raft_configuration_encode(&members, &e.buf);
    struct entry packed = pack(&e);
    const size_t used = 9 + 11 * (size_t)nodes; /* libraft leaves the padding behind the members unset */
    memset(packed.bytes + used, 0, sizeof packed.bytes - used);
    raft_configuration_close(&members);
    raft_free(e.buf.base);
    return packed;
}

static void *start(int me, int nodes, const void *bytes, size_t size)
{
    const struct disk *disk = bytes;
    const struct entry first = first_entry(nodes);
    struct node *n = calloc(1, sizeof *n);
    n->io = (struct raft_io){.version = 1,
                             .impl = n,
                             .init = io_init,
                             .close = io_close,
                             .load = io_load,
                             .start = io_start,
                             .set_term = io_set_term,
                             .set_vote = io_set_vote,
                             .send = io_send,
                             .append = io_append,
                             .truncate = io_truncate,
                             .time = io_time,
                             .random = io_random};
    n->fsm = (struct raft_fsm){.version = 1, .data = n, .apply = apply};
    n->head = size > 0 ? disk->head : (struct head){.term = 1};
    n->log_at_start = size > 0 ? disk->log : &first;
    if (size == 0)
        write_entry(n, first);
    if (raft_init(&n->raft, &n->io, &n->fsm, (raft_id)me + 1, address[me]) != 0 || raft_start(&n->raft) != 0)
        abort();
    raft_set_snapshot_threshold(&n->raft, UINT32_MAX);
    n->log_at_start = NULL;
    end_callback(n);
    return n;
}

static void on_message(void *state, int from, int kind, const void *bytes, size_t size)
{
    struct node *n = state;
    struct raft_message m = decode(from, kind, bytes, (unsigned)((size - sizeof(struct wire)) / sizeof(struct entry)));
    n->receive(&n->io, &m);
    end_callback(n);
}

static void on_timer(void *state, int timer)
{
    struct node *n = state;
    fencepost_set_timer(timer, n->tick_time);
    n->tick(&n->io);
    if (++n->ticks % TICKS_PER_PROPOSAL == 0 && n->raft.state == RAFT_LEADER) {
        const int64_t value = (int64_t)n->raft.current_term * 1000 + n->ticks / TICKS_PER_PROPOSAL;
        const struct raft_buffer command = {raft_copy(&value, sizeof value), sizeof value};
        if (raft_apply(&n->raft, malloc(sizeof(struct raft_apply)), &command, 1, on_applied) != 0)
            abort();
    }
    end_callback(n);
}

static void on_synced(void *state)
{
    finish_append(state, 0);
    end_callback(state);
}

static void stop(void *state)
{
    struct node *n = state;
    raft_close(&n->raft, NULL);
    while (n->appends_done < n->appends_begun)
        finish_append(n, RAFT_CANCELED);
    n->closed(&n->io);
    free(n);
}

/* The names of the members of `struct wire` in one kind of message. NULL: unused. */
static void declare(int kind, const char *name, const char *const fields[4])
{
    fencepost_declare_message(kind, name);
    for (size_t i = 0; i < 4; i++)
        if (fields[i] != NULL)
            fencepost_declare_field(kind, fields[i], i * sizeof(uint64_t), sizeof(uint64_t));
}

void fencepost_setup(struct fencepost_node *node)
{
    node->start = start;
    node->stop = stop;
    node->message = on_message;
    node->timer = on_timer;
    node->synced = on_synced;
    node->has_terms = true;
    declare(RAFT_IO_APPEND_ENTRIES, "append", (const char *[4]){"term", "prev", "prev-term", "commit"});
    declare(RAFT_IO_APPEND_ENTRIES_RESULT, "ack", (const char *[4]){"term", "last", "rejected"});
    declare(RAFT_IO_REQUEST_VOTE, "ask", (const char *[4]){"term", "last", "last-term"});
    declare(RAFT_IO_REQUEST_VOTE_RESULT, "vote", (const char *[4]){"term", NULL, "granted"});
    fencepost_declare_variable("term");
    fencepost_declare_variable("role");
    fencepost_declare_variable("last");
    fencepost_declare_variable("commit");
    fencepost_declare_timeout(1000 * FENCEPOST_MS, 2000 * FENCEPOST_MS); /* libraft's default for elections */
}
