/* SPDX-License-Identifier: MIT
 *
 * calls_datagram.c - reads and writes on UDP and netlink sockets, one message or several.
 *
 * A read takes the bytes from the program's unix socket, and the sender's address from udp.c. A write never reaches the
 * kernel: its bytes go to udp.c, or to interfaces.c for netlink. A fault can stop a sendmmsg between two messages, and
 * the repeated call goes on from `batch_sent`. net_part.h defines the terms.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT

enum { DATAGRAM_MAX = 65507, BATCH_MAX = 1024, BATCH_ENTRY_BYTES = 64 /* struct mmsghdr */, PUT_OFF = INT_MIN };

/* --- one message --------------------------------------------------------------------------------------------- */

static int64_t receive(struct thread *t, const struct transfer *x)
{
    struct socket *s = x->socket;
    if (x->flags & MSG_ERRQUEUE) {
        engine_note_lack(t->node, "the queue of a socket's errors (always empty)");
        return -EAGAIN;
    }
    const int error = socket_take_error(t, s);
    if (error != 0)
        return error;
    struct message m = {.pieces = x->message.pieces, .n_pieces = x->message.n_pieces};
    if (m.pieces == 0)
        m = (struct message){.pieces = scratch(t, 1, &x->single, sizeof x->single), .n_pieces = 1};
    const int64_t size = INJECT(t, SYS_recvmsg, x->fd, scratch(t, 0, &m, sizeof m), x->flags | MSG_DONTWAIT);
    if (size < 0 && size != -EFAULT)
        return size;
    memcpy(&m, t->node->shared->scratch[0], sizeof m);
    /* Sets msg_controllen and msg_flags. */
    if (x->header != 0)
        (void)poke(t, x->header + offsetof(struct message, control_size), (uint64_t[]){0, m.flags}, 12);
    poke_endpoint(t, x->message.name, x->name_size_address, s, udp_take_sender(s, x->flags & MSG_PEEK));
    udp_skip_errors(t, s);
    return size;
}

enum next datagram_read(struct thread *t, const struct transfer *x)
{
    const int64_t size = receive(t, x);
    return size == -EAGAIN && !(x->flags & MSG_ERRQUEUE) ? transfer_wait(t, x, false) : answer(t, size);
}

/* A broadcast is one event for each node that has the port. */
static int64_t send_udp(struct thread *t, const struct transfer *x, struct real_message *m)
{
    struct socket *s = x->socket;
    struct endpoint to = s->peer;
    if (x->message.name != 0 && (uint32_t)x->message.name_size != 0) {
        const union address a = peek_address(t, x->message.name, x->message.name_size);
        if (a.inet.sin_family != AF_INET)
            return -EAFNOSUPPORT;
        to = endpoint_of(&a);
    }
    if (to.port == 0)
        return x->message.name == 0 ? -EDESTADDRREQ : -EINVAL;
    if (x->flags & MSG_MORE || x->message.control_size != 0)
        engine_note_lack(t->node, "MSG_MORE and control messages for UDP (ignored)");
    const int64_t receivers = s->error != 0 ? socket_take_error(t, s) : udp_receivers(s, to);
    if (receivers < 0)
        return receivers;
    if (m->size > 0)
        engine.plan->describe(m);
    bool is_due = false;
    for (uint32_t rest = (uint32_t)receivers; rest != 0 && !was_put_off(t); rest &= rest - 1)
        is_due |= faults_see(REAL_BEFORE, t->node, REAL_SENDS, m->words);
    if (is_due)
        return PUT_OFF;
    for (uint32_t rest = (uint32_t)receivers; rest != 0; rest &= rest - 1) {
        udp_send(s, lowest_bit(rest), to, m);
        (void)faults_see(REAL_AFTER, t->node, REAL_SENDS, m->words);
    }
    t->node->sent += m->size;
    return (int64_t)m->size;
}

/* PUT_OFF: a fault is due first. */
static int64_t send_one(struct thread *t, const struct transfer *x)
{
    const uint64_t size = transfer_size(t, x);
    if (size > DATAGRAM_MAX)
        return -EMSGSIZE;
    unsigned char *bytes = transfer_bytes(t, x, size);
    if (bytes == NULL)
        return -EFAULT;
    int64_t result = (int64_t)size;
    if (x->socket->kind == SOCKET_NETLINK)
        netlink_answer(x->socket, bytes, size);
    else
        result = send_udp(t, x, &(struct real_message){.bytes = bytes, .size = size});
    free(bytes);
    return result;
}

enum next datagram_write(struct thread *t, const struct transfer *x)
{
    const int64_t size = send_one(t, x);
    return size == PUT_OFF ? wait_and_repeat(t, THREAD_READY, NOT_BEGUN) : finish_event(t, size);
}

/* --- several messages ---------------------------------------------------------------------------------------- */

static struct socket *batch_socket(const struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    if (s != NULL && s->kind != SOCKET_TCP)
        return s;
    engine_note_lack(t->node, "sendmmsg and recvmmsg on other sockets than UDP (refused)");
    return NULL;
}

static bool batch_has(const struct thread *t, uint64_t i) { return i < (uint32_t)t->call.arg[2] && i < BATCH_MAX; }

static struct transfer batch_entry(const struct thread *t, struct socket *s, uint64_t i)
{
    struct transfer x = transfer_of_message(t, t->call.arg[1] + i * BATCH_ENTRY_BYTES, t->call.arg[3]);
    x.socket = s;
    return x;
}

static void store_size(const struct thread *t, const struct transfer *x, int64_t size)
{
    (void)poke(t, x->header + sizeof x->message, &(uint32_t){(uint32_t)size}, sizeof(uint32_t));
}

enum next call_sendmmsg(struct thread *t)
{
    struct socket *s = batch_socket(t);
    if (s == NULL)
        return answer(t, -ENOSYS);
    int64_t size = 0;
    for (; batch_has(t, s->batch_sent); s->batch_sent++) {
        t->restarts = true;
        if (engine.has_fault_due)
            return wait_and_repeat(t, THREAD_READY, NS_NEVER);
        const struct transfer x = batch_entry(t, s, s->batch_sent);
        size = send_one(t, &x);
        if (size == PUT_OFF)
            return wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
        if (size < 0)
            break;
        store_size(t, &x, size);
        t->is_repeat = false; /* the next message was not put off */
    }
    const uint32_t count = s->batch_sent;
    s->batch_sent = 0;
    return finish_event(t, count > 0 ? count : size);
}

enum next call_recvmmsg(struct thread *t)
{
    struct socket *s = batch_socket(t);
    if (s == NULL)
        return answer(t, -ENOSYS);
    if (t->call.arg[4] != 0)
        engine_note_lack(t->node, "the timeout of recvmmsg (ignored)");
    for (; batch_has(t, t->moved) && (t->moved == 0 || s->error == 0); t->moved++) {
        const struct transfer x = batch_entry(t, s, t->moved);
        const int64_t size = receive(t, &x);
        if (size == -EAGAIN && (t->moved == 0 || !(x.flags & MSG_WAITFORONE)))
            return transfer_wait(t, &x, false);
        if (size < 0)
            return answer(t, t->moved > 0 ? (int64_t)t->moved : size);
        store_size(t, &x, size);
    }
    return answer(t, (int64_t)t->moved);
}

#endif
