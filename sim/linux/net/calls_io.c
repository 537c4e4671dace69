/* SPDX-License-Identifier: MIT
 *
 * calls_io.c - reads and writes, by the kind of descriptor.
 *
 *     a file                        the kernel does it
 *     a virtual socket, the output  a write is an event: the engine takes the bytes, and the call is skipped
 *     any other socket, a pipe      it is tried without waiting, and a blocking call goes on when it can
 */
#include "sim/linux/net/net_part.h"

#if ENGINE_IS_BUILT
#include <poll.h>
#include <sys/socket.h>
#include <sys/sysmacros.h>

enum { MEMORY_DEVICES = 1, URANDOM_DEVICE = 9 /* and /dev/random is 8 */, PIECES_MAX = 1024 };

struct piece { /* struct iovec */
    uint64_t address, size;
};

struct message { /* struct msghdr */
    uint64_t name, name_size, pieces, n_pieces, control, control_size, flags;
};

/* Any of the eight calls, in one form. */
struct transfer {
    uint64_t fd, flags;
    uint64_t header; /* the address of the program's own struct msghdr; 0: it has none */
    struct message message;
    struct piece single; /* if the message has no list of pieces */
    struct stat file;
    struct socket *socket;
};

static struct transfer of_buffer(const struct thread *t, uint64_t flags)
{
    return (struct transfer){.fd = t->call.arg[0], .flags = flags, .single = {t->call.arg[1], t->call.arg[2]}};
}

static struct transfer of_pieces(const struct thread *t)
{
    return (struct transfer){.fd = t->call.arg[0], .message = {.pieces = t->call.arg[1], .n_pieces = t->call.arg[2]}};
}

static struct transfer of_message(const struct thread *t)
{
    struct transfer x = {.fd = t->call.arg[0], .flags = t->call.arg[2], .header = t->call.arg[1]};
    (void)peek(t, x.header, &x.message, sizeof x.message);
    return x;
}

/* Returns them in a static list that ends with a size of 0, and their total size. */
static const struct piece *pieces_of(const struct thread *t, const struct transfer *x, uint64_t *size)
{
    static struct piece list[PIECES_MAX + 1];
    uint64_t n = x->message.pieces == 0 ? 1 : x->message.n_pieces, kept = 0;
    list[0] = x->single;
    if (n > PIECES_MAX || (x->message.pieces != 0 && !peek(t, x->message.pieces, list, n * sizeof *list)))
        n = 0;
    *size = 0;
    for (uint64_t i = 0; i < n; i++) {
        list[kept] = (struct piece){list[i].address, list[i].size < INT_MAX ? list[i].size : INT_MAX};
        *size += list[kept].size;
        kept += list[kept].size > 0;
    }
    list[kept].size = 0;
    return list;
}

static struct piece next_piece(const struct piece *piece, uint64_t moved)
{
    for (; piece->size > 0 && moved >= piece->size; piece++)
        moved -= piece->size;
    return (struct piece){piece->address + moved, piece->size - moved};
}

/* False: the call cannot wait, and the kernel may run it as it is. */
static bool examine(const struct thread *t, struct transfer *x)
{
    if (!descriptor_stat(t, x->fd, &x->file))
        return false;
    x->socket = socket_find(&x->file);
    return !S_ISREG(x->file.st_mode) && !S_ISDIR(x->file.st_mode) &&
           !(S_ISCHR(x->file.st_mode) && major(x->file.st_rdev) == MEMORY_DEVICES);
}

static bool blocks(const struct thread *t, const struct transfer *x)
{
    return t->is_repeat || (!(x->flags & MSG_DONTWAIT) && descriptor_blocks(t, x->fd));
}

/* One try on a socket. The first moves all pieces at once, and later ones go on with the next piece. */
static int64_t try_socket(struct thread *t, const struct transfer *x, bool sends)
{
    uint64_t size, flags = x->flags | MSG_DONTWAIT;
    if (t->moved == 0 && (x->header != 0 || x->message.pieces != 0))
        return INJECT(t, sends ? SYS_sendmsg : SYS_recvmsg, x->fd,
                      x->header != 0 ? x->header : scratch(t, 0, &x->message, sizeof x->message), flags);
    struct piece piece = next_piece(pieces_of(t, x, &size), t->moved);
    return INJECT(t, sends ? SYS_sendto : SYS_recvfrom, x->fd, piece.address, piece.size, flags, 0, 0);
}

static enum next answer_moved(struct thread *t, int64_t result)
{
    return answer(t, t->moved > 0 ? (int64_t)t->moved : result);
}

static enum next wait_for_descriptor(struct thread *t, ns deadline)
{
    t->restarts = deadline == NS_NEVER;
    return deadline < engine.now ? answer_moved(t, -EAGAIN) : wait_and_repeat(t, THREAD_WAITS, deadline);
}

/* --- reading ------------------------------------------------------------------------------------------------- */

static enum next read_socket(struct thread *t, const struct transfer *x)
{
    struct socket *s = x->socket;
    uint64_t wanted = 0;
    int64_t result;
    if ((x->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL)
        (void)pieces_of(t, x, &wanted);
    while ((result = try_socket(t, x, false)) > 0 && (t->moved += (uint64_t)result) < wanted)
        node_changed(t->node);
    if (result == -EAGAIN && blocks(t, x))
        return wait_for_descriptor(t,
                                   deadline_after(t, s == NULL || s->read_timeout == 0 ? NS_NEVER : s->read_timeout));
    if (s != NULL && x->message.name != 0)
        poke_zeros(t, x->header + offsetof(struct message, name_size), 4);
    if (s != NULL && t->moved == 0 && (result == 0 || result == -ECONNRESET))
        result = -socket_take_error(s);
    return answer_moved(t, result);
}

static enum next read_any(struct thread *t, struct transfer x)
{
    uint64_t size;
    if (!examine(t, &x)) {
        if (S_ISREG(x.file.st_mode))
            file_times_note_read(t->node, &x.file);
        if (!S_ISCHR(x.file.st_mode) || (minor(x.file.st_rdev) | 1) != URANDOM_DEVICE)
            return GOES_ON;
        for (const struct piece *piece = pieces_of(t, &x, &size); piece->size > 0; piece++)
            poke_random(t, piece->address, piece->size);
        return answer(t, (int64_t)size);
    }
    if (S_ISSOCK(x.file.st_mode))
        return read_socket(t, &x);
    if (!blocks(t, &x))
        return GOES_ON;
    if (!descriptor_is_ready(t, x.fd, POLLIN))
        return wait_for_descriptor(t, NS_NEVER);
    if (t->has_run)
        (void)run_call(t, t->call);
    return GOES_ON;
}

enum next call_read(struct thread *t) { return read_any(t, of_buffer(t, 0)); }
enum next call_readv(struct thread *t) { return read_any(t, of_pieces(t)); }
enum next call_recvmsg(struct thread *t) { return read_any(t, of_message(t)); }

enum next call_recvfrom(struct thread *t)
{
    enum next next = read_any(t, of_buffer(t, t->call.arg[3]));
    if (!t->repeats && t->call.arg[4] != 0)
        poke_zeros(t, t->call.arg[5], 4); /* a stream does not name the sender */
    return next;
}

/* --- writing ------------------------------------------------------------------------------------------------- */

/* The caller frees them. NULL: an address is bad. */
static unsigned char *take_bytes(struct thread *t, const struct transfer *x, uint64_t so_far, uint64_t *size)
{
    const struct piece *piece = pieces_of(t, x, size);
    if (so_far + *size > (uint64_t)engine.plan->limits.megabytes << 20)
        engine_stop(TROUBLE_UNDECIDED, t->node, "%s more than %u MB; `limit megabytes N` allows more",
                    x->socket == NULL ? "printed" : "sent", (unsigned)engine.plan->limits.megabytes);
    unsigned char *bytes = engine_alloc(*size + 1);
    for (uint64_t at = 0; piece->size > 0; at += piece++->size)
        if (!peek(t, piece->address, bytes + at, piece->size)) {
            free(bytes);
            return NULL;
        }
    return bytes;
}

/* A fault that is due before the event finds the thread still in front of its call, and one after it just behind. */
static enum next write_event(struct thread *t, const struct transfer *x)
{
    struct node *n = t->node;
    uint64_t size, *count = x->socket == NULL ? &n->printed : &n->sent;
    unsigned char *bytes = take_bytes(t, x, *count, &size);
    bool was_put_off = t->is_repeat && t->call_ends == NOT_BEGUN, is_due;
    if (bytes == NULL || size == 0) {
        int64_t result = bytes == NULL ? -EFAULT : 0;
        free(bytes);
        return answer(t, result);
    }
    struct real_message message = {.bytes = bytes, .size = size};
    if (x->socket != NULL)
        network_describe(x->socket, &message);
    if (!was_put_off && (x->socket == NULL ? output_foresee(n, &x->file, (char *)bytes, size)
                                           : faults_see(REAL_BEFORE, n, REAL_SENDS, message.words))) {
        free(bytes);
        return wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
    }
    if (x->socket == NULL) {
        is_due = output_take(n, &x->file, (char *)bytes, size);
    } else {
        network_send(x->socket, n, &message);
        is_due = faults_see(REAL_AFTER, n, REAL_SENDS, message.words);
    }
    free(bytes);
    *count += size;
    t->spins_since = NS_NEVER;
    (void)answer(t, (int64_t)size);
    return is_due ? park(t, THREAD_READY, NS_NEVER) : GOES_ON;
}

/* A pipe that is ready has room for one page. */
static int64_t try_pipe(struct thread *t, const struct transfer *x)
{
    uint64_t size;
    struct piece piece = next_piece(pieces_of(t, x, &size), t->moved);
    if (!descriptor_is_ready(t, x->fd, POLLOUT))
        return -EAGAIN;
    if (size <= PAGE && t->moved == 0)
        return run_call(t, t->call);
    return INJECT(t, SYS_write, x->fd, piece.address, piece.size < PAGE ? piece.size : PAGE);
}

static enum next write_local(struct thread *t, const struct transfer *x)
{
    uint64_t size;
    int64_t result;
    (void)pieces_of(t, x, &size);
    if (S_ISFIFO(x->file.st_mode) && size <= PAGE && t->moved == 0 && descriptor_poll(t, x->fd, POLLOUT) == IS_READY)
        return GOES_ON;
    while ((result = S_ISSOCK(x->file.st_mode) ? try_socket(t, x, true) : try_pipe(t, x)) > 0 &&
           (t->moved += (uint64_t)result) < size)
        node_changed(t->node);
    return result == -EAGAIN && blocks(t, x) ? wait_for_descriptor(t, NS_NEVER) : answer_moved(t, result);
}

static enum next write_any(struct thread *t, struct transfer x)
{
    if (!examine(t, &x))
        return S_ISREG(x.file.st_mode) ? call_write_file(t) : GOES_ON;
    struct socket *s = x.socket;
    if (output_is(t->node, &x.file) || (s != NULL && s->error == 0 && s->connection != NULL))
        return write_event(t, &x);
    if (s != NULL && s->error == EINPROGRESS)
        return blocks(t, &x) ? wait_for_descriptor(t, NS_NEVER) : answer(t, -EAGAIN);
    if (s != NULL && s->error != 0)
        return answer(t, -socket_take_error(s));
    if (x.message.name != 0 && (uint32_t)x.message.name_size != 0)
        return answer(t, -ENETUNREACH); /* a datagram could go to any unix socket */
    bool may_wait = S_ISSOCK(x.file.st_mode) || ((x.file.st_mode & S_IFMT) != 0 && blocks(t, &x));
    return may_wait ? write_local(t, &x) : GOES_ON;
}

enum next call_write(struct thread *t) { return write_any(t, of_buffer(t, 0)); }
enum next call_writev(struct thread *t) { return write_any(t, of_pieces(t)); }
enum next call_sendmsg(struct thread *t) { return write_any(t, of_message(t)); }

enum next call_sendto(struct thread *t)
{
    struct transfer x = of_buffer(t, t->call.arg[3]);
    x.message = (struct message){.name = t->call.arg[4], .name_size = t->call.arg[5]};
    return write_any(t, x);
}

#endif
