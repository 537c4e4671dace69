/* SPDX-License-Identifier: MIT
 *
 * calls_io.c - reads and writes, by the kind of descriptor.
 *
 *     a file                        the kernel does it
 *     a virtual socket, the output  a write is an event: the engine takes the bytes, and the call is skipped
 *     any other socket, a pipe      it is tried without waiting, and a blocking call goes on when it can
 *
 * Each call is first turned into a `struct transfer` (net_part.h), whose *pieces* are its iovecs. A blocking call may
 * be parked and repeated several times; t->moved counts the bytes that it has transferred so far.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <poll.h>
#include <sys/sysmacros.h>

enum { MEMORY_DEVICES = 1, URANDOM_DEVICE = 9 /* and /dev/random is 8 */, PIECES_MAX = 1024 };

static uint64_t smaller(uint64_t a, uint64_t b) { return a < b ? a : b; }

static struct transfer of_buffer(const struct thread *t, uint64_t flags)
{
    return (struct transfer){.fd = t->call.arg[0], .flags = flags, .single = {t->call.arg[1], t->call.arg[2]}};
}

static struct transfer of_pieces(const struct thread *t)
{
    return (struct transfer){.fd = t->call.arg[0], .message = {.pieces = t->call.arg[1], .n_pieces = t->call.arg[2]}};
}

struct transfer transfer_of_message(const struct thread *t, uint64_t header, uint64_t flags)
{
    struct transfer x = {.fd = t->call.arg[0], .flags = flags, .header = header};
    x.name_size_address = header + offsetof(struct message, name_size);
    (void)peek(t, x.header, &x.message, sizeof x.message);
    return x;
}

/* Returns the non-empty pieces in a static list that ends with a size of 0. *size is their total size. */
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

uint64_t transfer_size(const struct thread *t, const struct transfer *x)
{
    uint64_t size;
    (void)pieces_of(t, x, &size);
    return size;
}

static struct piece next_piece(const struct piece *piece, uint64_t moved)
{
    for (; piece->size > 0 && moved >= piece->size; piece++)
        moved -= piece->size;
    return (struct piece){piece->address + moved, piece->size - moved};
}

/* Fills in x->file and x->socket. False: a call on this descriptor cannot block. */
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

enum next transfer_wait(struct thread *t, const struct transfer *x, bool sends)
{
    if (was_put_off(t))
        t->is_repeat = false;
    if (!blocks(t, x))
        return answer_moved(t, -EAGAIN);
    return wait_for_descriptor(t, socket_deadline(t, x->socket, sends));
}

/* --- reading ------------------------------------------------------------------------------------------------- */

static enum next read_socket(struct thread *t, const struct transfer *x)
{
    struct socket *s = x->socket;
    uint64_t wanted = 0;
    int64_t result;
    if ((x->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL)
        wanted = transfer_size(t, x);
    while ((result = try_socket(t, x, false)) > 0 && (t->moved += (uint64_t)result) < wanted)
        node_changed(t->node);
    if (result == -EAGAIN)
        return transfer_wait(t, x, false);
    if (x->message.name != 0 && (s != NULL || x->header == 0))
        poke_zeros(t, x->name_size_address, 4); /* a stream does not name the sender */
    if (s != NULL && t->moved == 0 && (result == 0 || result == -ECONNRESET))
        result = s->has_received_fin ? 0 : socket_take_error(t, s);
    if (s != NULL && s->peer.port == 0)
        result = -ENOTCONN;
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
    if (x.socket != NULL && x.socket->kind != SOCKET_TCP)
        return datagram_read(t, &x);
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
enum next call_recvmsg(struct thread *t) { return read_any(t, transfer_of_message(t, t->call.arg[1], t->call.arg[2])); }

enum next call_recvfrom(struct thread *t)
{
    struct transfer x = of_buffer(t, t->call.arg[3]);
    x.message.name = t->call.arg[4];
    x.name_size_address = t->call.arg[5];
    return read_any(t, x);
}

/* --- writing ------------------------------------------------------------------------------------------------- */

static unsigned char *make_room(struct thread *t, const struct transfer *x, uint64_t size)
{
    if ((x->socket == NULL ? t->node->printed : t->node->sent) + size > (uint64_t)engine.plan->limits.megabytes << 20)
        engine_stop(TROUBLE_UNDECIDED, t->node, "%s more than %u MB; `limit megabytes N` allows more",
                    x->socket == NULL ? "printed" : "sent", (unsigned)engine.plan->limits.megabytes);
    return engine_alloc(size + 1);
}

unsigned char *transfer_bytes(struct thread *t, const struct transfer *x, uint64_t size)
{
    uint64_t total;
    const struct piece *pieces = pieces_of(t, x, &total);
    unsigned char *bytes = make_room(t, x, size);
    for (uint64_t at = 0; at < size;) {
        const struct piece piece = next_piece(pieces, t->moved + at);
        if (piece.size == 0 || !peek(t, piece.address, bytes + at, smaller(piece.size, size - at))) {
            free(bytes);
            return NULL;
        }
        at += piece.size;
    }
    return bytes;
}

enum next finish_event(struct thread *t, int64_t result)
{
    t->spins_since = NS_NEVER;
    (void)answer(t, result);
    return engine.has_fault_due ? park(t, THREAD_READY, NS_NEVER) : GOES_ON;
}

static enum next write_output(struct thread *t, const struct transfer *x)
{
    const uint64_t size = transfer_size(t, x);
    if (size == 0)
        return answer(t, 0);
    char *bytes = (char *)transfer_bytes(t, x, size);
    if (bytes == NULL)
        return answer(t, -EFAULT);
    if (!was_put_off(t) && output_foresee(t->node, &x->file, bytes, size)) {
        free(bytes);
        return wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
    }
    (void)output_take(t->node, &x->file, bytes, size);
    free(bytes);
    t->node->printed += size;
    return finish_event(t, (int64_t)size);
}

/* How many bytes a TCP socket takes now. */
static int64_t stream_room(struct thread *t, const struct transfer *x)
{
    struct socket *s = x->socket;
    if (s->end != NULL && !s->has_sent_fin)
        return tcp_room(s) == 0 ? -EAGAIN : (int64_t)tcp_room(s);
    if (t->moved > 0) /* the next call gets the error */
        return -EPIPE;
    const int error = socket_take_error(t, s);
    if (error != 0 && error != -EPIPE)
        return error;
    if (!(x->flags & MSG_NOSIGNAL))
        t->put_off_signal = SIGPIPE;
    return -EPIPE;
}

/* False: a fault is due first. */
static bool send_on_stream(struct thread *t, struct socket *s, const unsigned char *bytes, uint64_t size)
{
    struct real_message message = {.bytes = bytes, .size = size};
    const bool is_event = t->moved == 0;
    tcp_describe(s, &message);
    if (is_event && !was_put_off(t) && faults_see(REAL_BEFORE, t->node, REAL_SENDS, message.words))
        return false;
    tcp_send(t, s, &message, is_event);
    if (is_event)
        (void)faults_see(REAL_AFTER, t->node, REAL_SENDS, message.words);
    t->node->sent += size;
    t->moved += size;
    return true;
}

/* Ends a write of which `t->moved` bytes are sent. A blocking write that is not whole waits for more room. */
static enum next finish_stream(struct thread *t, const struct transfer *x, bool is_whole)
{
    if (!is_whole && transfer_wait(t, x, true) == STOPS)
        return STOPS;
    return finish_event(t, (int64_t)t->moved);
}

static enum next write_stream(struct thread *t, const struct transfer *x)
{
    if (x->flags & MSG_OOB)
        engine_note_lack(t->node, "urgent data (sent as normal data)");
    const int64_t room = stream_room(t, x);
    if (room < 0)
        return room == -EAGAIN ? transfer_wait(t, x, true) : answer_moved(t, room);
    const uint64_t rest = transfer_size(t, x) - t->moved, size = smaller(rest, (uint64_t)room);
    if (size == 0)
        return answer(t, 0);
    unsigned char *bytes = transfer_bytes(t, x, size);
    if (bytes == NULL)
        return answer_moved(t, -EFAULT);
    const bool is_sent = send_on_stream(t, x->socket, bytes, size);
    free(bytes);
    return is_sent ? finish_stream(t, x, size == rest) : wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
}

static ssize_t read_file_at(const struct thread *t, uint64_t fd, void *to, uint64_t size, uint64_t offset)
{
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)t->tid, (int)fd);
    const int file = open(path, O_RDONLY | O_CLOEXEC);
    const ssize_t n = file < 0 ? -1 : pread(file, to, size, (off_t)offset);
    (void)close(file);
    return n;
}

/* Only to TCP. Programs that copy a file with it fall back on read and write. */
enum next call_sendfile(struct thread *t)
{
    const uint64_t from = t->call.arg[1], offset_address = t->call.arg[2];
    struct transfer x = {.fd = t->call.arg[0]};
    struct stat file;
    if (!examine(t, &x) || x.socket == NULL || x.socket->kind != SOCKET_TCP) {
        if (S_ISSOCK(x.file.st_mode))
            engine_note_lack(t->node, "sendfile to other sockets than TCP (refused)");
        return answer(t, -ENOSYS);
    }
    if (!descriptor_stat(t, from, &file) || !S_ISREG(file.st_mode))
        return answer(t, -EINVAL);
    uint64_t offset = descriptor_offset(t, from);
    if (offset_address != 0 && !peek(t, offset_address, &offset, sizeof offset))
        return answer(t, -EFAULT);
    const int64_t room = stream_room(t, &x);
    if (room < 0)
        return room == -EAGAIN ? transfer_wait(t, &x, true) : answer_moved(t, room);
    const uint64_t end = (uint64_t)file.st_size, rest = smaller(t->call.arg[3] - t->moved, end - smaller(offset, end));
    const uint64_t size = smaller(rest, (uint64_t)room);
    unsigned char *bytes = make_room(t, &x, size);
    const bool is_read = size > 0 && read_file_at(t, from, bytes, size, offset) == (ssize_t)size;
    const bool is_sent = is_read && send_on_stream(t, x.socket, bytes, size);
    free(bytes);
    if (!is_read)
        return answer_moved(t, size == 0 ? 0 : -EINVAL);
    if (!is_sent)
        return wait_and_repeat(t, THREAD_READY, NOT_BEGUN);
    offset += size;
    if (!poke(t, offset_address, &offset, sizeof offset))
        (void)INJECT(t, SYS_lseek, from, offset, SEEK_SET);
    return finish_stream(t, &x, size == rest);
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
    const uint64_t size = transfer_size(t, x);
    int64_t result;
    if (S_ISFIFO(x->file.st_mode) && size <= PAGE && t->moved == 0 && descriptor_poll(t, x->fd, POLLOUT) == IS_READY)
        return GOES_ON;
    while ((result = S_ISSOCK(x->file.st_mode) ? try_socket(t, x, true) : try_pipe(t, x)) > 0 &&
           (t->moved += (uint64_t)result) < size)
        node_changed(t->node);
    return result == -EAGAIN ? transfer_wait(t, x, true) : answer_moved(t, result);
}

static enum next write_any(struct thread *t, struct transfer x)
{
    if (!examine(t, &x))
        return S_ISREG(x.file.st_mode) ? call_write_file(t) : GOES_ON;
    if (output_is(t->node, &x.file))
        return write_output(t, &x);
    if (x.socket != NULL)
        return x.socket->kind == SOCKET_TCP ? write_stream(t, &x) : datagram_write(t, &x);
    if (x.message.name != 0 && (uint32_t)x.message.name_size != 0) { /* it could go to any unix socket */
        engine_note_lack(t->node, "a datagram to a unix socket without connect (refused)");
        return answer(t, -ENETUNREACH);
    }
    bool may_wait = S_ISSOCK(x.file.st_mode) || ((x.file.st_mode & S_IFMT) != 0 && blocks(t, &x));
    return may_wait ? write_local(t, &x) : GOES_ON;
}

enum next call_write(struct thread *t) { return write_any(t, of_buffer(t, 0)); }
enum next call_writev(struct thread *t) { return write_any(t, of_pieces(t)); }
enum next call_sendmsg(struct thread *t)
{
    return write_any(t, transfer_of_message(t, t->call.arg[1], t->call.arg[2]));
}

enum next call_sendto(struct thread *t)
{
    struct transfer x = of_buffer(t, t->call.arg[3]);
    x.message = (struct message){.name = t->call.arg[4], .name_size = t->call.arg[5]};
    return write_any(t, x);
}

#endif
