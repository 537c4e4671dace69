/* SPDX-License-Identifier: MIT
 *
 * network.c - the virtual network: the engine stands in the middle of every connection, and carries its bytes.
 *
 *     the client's socket --- end 0 | two queues of packets | end 1 --- the socket that the server accepts
 *
 * A packet takes 1 ms between two nodes. A cut holds packets back, as TCP's retransmissions would. A paused node still
 * takes connections and bytes, because its kernel does.
 */
#include "sim/linux/net/net_part.h"

#if ENGINE_IS_BUILT
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>

enum { BUCKETS = 1024 };
enum packet_kind { PACKET_DATA, PACKET_SYN, PACKET_SYN_ACK, PACKET_FIN, PACKET_RESET };

struct packet {
    struct packet *next;
    enum packet_kind kind;
    ns arrives;
    bool met_cut; /* one that was sent before the cut still arrives */
    size_t size, delivered;
    unsigned char bytes[];
};

struct connection {
    struct connection *next;
    uint32_t number;
    uint8_t protocol;
    struct sockaddr_un name; /* of end 1, by which an accepted socket is known */
    struct end {
        struct connection *connection;
        uint32_t node;
        int fd; /* -1: not yet open, or closed */
        struct socket *socket;
        bool has_finished;           /* the program will send no more */
        struct packet *first, *last; /* on their way to this end */
    } end[2];
};

static struct socket *sockets[BUCKETS];
static struct connection *connections;
static int hub, closes;

/* --- sockets ------------------------------------------------------------------------------------------------- */

struct socket *socket_new(const struct stat *st)
{
    struct socket *s = engine_alloc(sizeof *s);
    s->inode = st->st_ino;
    s->next = sockets[s->inode % BUCKETS];
    sockets[s->inode % BUCKETS] = s;
    return s;
}

struct socket *socket_find(const struct stat *st)
{
    struct socket *s = S_ISSOCK(st->st_mode) ? sockets[st->st_ino % BUCKETS] : NULL;
    while (s != NULL && s->inode != st->st_ino)
        s = s->next;
    return s;
}

int socket_take_error(struct socket *s)
{
    int error = s->error == EINPROGRESS ? 0 : s->error;
    s->error -= error;
    return error;
}

uint64_t network_path(uint32_t node, uint16_t port, struct sockaddr_un *address)
{
    *address = (struct sockaddr_un){.sun_family = AF_UNIX};
    (void)snprintf(address->sun_path, sizeof address->sun_path, "%s/net/%u.%u", engine.folder, (unsigned)node, port);
    return sizeof *address;
}

static int open_socket(void)
{
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    engine_need(fd >= 0, "make a socket");
    return fd;
}

void network_open(void)
{
    struct sockaddr_un address;
    socklen_t size = (socklen_t)network_path(0, 0, &address);
    hub = open_socket();
    closes = epoll_create1(EPOLL_CLOEXEC);
    engine_need(closes >= 0 && bind(hub, (struct sockaddr *)&address, size) == 0 && listen(hub, 8) == 0,
                "make the virtual network");
}

/* --- sending ------------------------------------------------------------------------------------------------- */

static struct end *other_end(const struct end *e) { return &e->connection->end[e == e->connection->end]; }

static bool is_cut_off(const struct end *e)
{
    return engine.closed[other_end(e)->node] >> e->node & 1 || engine.node[e->node].is_off;
}

static struct packet *post(struct end *to, enum packet_kind kind, size_t size)
{
    struct packet *p = engine_alloc(sizeof *p + size);
    p->kind = kind;
    p->size = size;
    p->met_cut = is_cut_off(to);
    p->arrives = engine.now + (to->node == other_end(to)->node ? 0 : NS_PER_MS);
    *(to->first == NULL ? &to->first : &to->last->next) = p;
    to->last = p;
    return p;
}

static void watch(struct end *e, int fd)
{
    e->fd = fd;
    engine_need(epoll_ctl(closes, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLRDHUP | EPOLLONESHOT, {.ptr = e}}) == 0,
                "carry a connection");
}

void network_connect(struct socket *s, const struct node *from, uint32_t to)
{
    static uint32_t count;
    struct connection *c = engine_alloc(sizeof *c), **last = &connections;
    c->number = ++count;
    c->end[0] = (struct end){.connection = c, .node = from->index, .socket = s};
    c->end[1] = (struct end){.connection = c, .node = to, .fd = -1};
    watch(&c->end[0], accept4(hub, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC));
    while (*last != NULL)
        last = &(*last)->next;
    *last = c;
    s->connection = c;
    s->error = EINPROGRESS;
    (void)post(&c->end[1], PACKET_SYN, 0);
}

void network_accept(struct socket *s, const struct sockaddr_un *peer)
{
    struct connection *c = connections;
    while (c != NULL && (c->end[1].fd < 0 || memcmp(&c->name, peer, sizeof *peer) != 0))
        c = c->next;
    s->side = 1;
    s->is_broken = c == NULL; /* it was reset while it waited */
    if (c == NULL)
        return;
    const struct socket *client = c->end[0].socket;
    bool is_local = c->end[0].node == c->end[1].node;
    s->connection = c;
    s->address = is_local ? client->peer_address : FIRST_ADDRESS + c->end[1].node;
    s->peer_address = is_local ? client->address : FIRST_ADDRESS + c->end[0].node;
    s->peer_port = client->port;
    c->end[1].socket = s;
}

void network_describe(struct socket *s, struct real_message *m)
{
    m->is_reply = s->side == 1;
    m->protocol = s->connection->protocol;
    engine.plan->describe(m);
    s->connection->protocol = m->protocol;
}

/* TCP loses no single message, so a drop resets the connection. */
void network_send(struct socket *s, const struct node *from, const struct real_message *m)
{
    struct end *to = &s->connection->end[!s->side];
    if (is_recorded(from->index) && is_recorded(to->node)) {
        struct real_event *e = engine_record(REAL_SENDS, from, m->words);
        e->number = s->connection->number;
        e->size = (uint32_t)m->size;
        e->to = (uint8_t)to->node;
        e->protocol = m->protocol;
        e->is_reply = m->is_reply;
        e->confirms = e->is_reply && !to->has_finished && !m->is_error;
    }
    ns delay = faults_on_message(from->index, to->node);
    if (delay == NS_NEVER) {
        (void)post(to, PACKET_RESET, 0);
        (void)post(other_end(to), PACKET_RESET, 0);
        return;
    }
    struct packet *p = post(to, PACKET_DATA, m->size);
    memcpy(p->bytes, m->bytes, m->size);
    p->arrives += delay;
}

void network_notice_closes(void)
{
    struct epoll_event events[64];
    for (int n = 64; n == 64;) {
        n = epoll_wait(closes, events, 64, 0);
        for (int i = 0; i < n; i++) {
            struct end *e = events[i].data.ptr;
            e->has_finished = true;
            (void)post(other_end(e), PACKET_FIN, 0);
        }
    }
}

/* --- delivering ---------------------------------------------------------------------------------------------- */

static void close_end(struct end *e, int error)
{
    if (e->fd < 0)
        return;
    (void)epoll_ctl(closes, EPOLL_CTL_DEL, e->fd, NULL);
    (void)close(e->fd);
    e->fd = -1;
    if (e->socket == NULL)
        return;
    e->socket->connection = NULL;
    e->socket->is_broken = error != 0;
    e->socket->error = error != 0 && e->socket->error == EINPROGRESS ? ECONNREFUSED : error;
}

void network_forget(const struct node *n)
{
    for (struct connection *c = connections; c != NULL; c = c->next)
        for (struct end *e = c->end; e < c->end + 2; e++)
            if (e->node == n->index) {
                close_end(e, ECONNRESET);
                other_end(e)->first = NULL;
            }
}

/* False: the listener's backlog is full. */
static bool reach_listener(struct end *e)
{
    struct connection *c = e->connection;
    struct sockaddr_un address;
    uint16_t port = c->end[0].socket->peer_port;
    socklen_t size = (socklen_t)network_path(e->node, port, &address), name_size = sizeof c->name;
    int fd = open_socket();
    engine_need(bind(fd, (struct sockaddr *)&address, sizeof address.sun_family) == 0 && /* the kernel picks a name */
                    getsockname(fd, (struct sockaddr *)&c->name, &name_size) == 0,
                "name a socket");
    if (connect(fd, (struct sockaddr *)&address, size) == 0) {
        watch(e, fd);
        (void)post(other_end(e), PACKET_SYN_ACK, 0);
        return true;
    }
    int error = errno;
    (void)close(fd);
    if (error == EAGAIN)
        return false;
    if (error == ENOENT && engine.now >= engine.plan->nodes_start)
        engine_note(&engine.node[c->end[0].node], "was refused at port %u of %s, where nothing has listened yet", port,
                    c->end[0].node == e->node ? "localhost" : real_node_name(engine.plan, e->node));
    (void)post(other_end(e), PACKET_RESET, 0);
    return true;
}

/* False: the program must read first. */
static bool pass_bytes(struct end *e, struct packet *p)
{
    ssize_t n = send(e->fd, p->bytes + p->delivered, p->size - p->delivered, MSG_NOSIGNAL);
    if (n >= 0 || errno == EAGAIN)
        return (p->delivered += n > 0 ? (size_t)n : 0) == p->size;
    close_end(e, ECONNRESET);
    (void)post(other_end(e), PACKET_RESET, 0);
    return true;
}

static bool take_packet(struct end *e, struct packet *p)
{
    char filler[FILLER_BYTES];
    if (p->kind == PACKET_SYN)
        return reach_listener(e);
    if (e->fd < 0 && p->kind == PACKET_DATA)
        (void)post(other_end(e), PACKET_RESET, 0);
    if (e->fd < 0)
        return true;
    if (p->kind == PACKET_DATA)
        return pass_bytes(e, p);
    if (p->kind == PACKET_RESET) {
        close_end(e, ECONNRESET);
    } else if (p->kind == PACKET_FIN) {
        (void)shutdown(e->fd, SHUT_WR);
    } else {
        (void)recv(e->fd, filler, sizeof filler, 0);
        e->socket->error = 0;
    }
    return true;
}

static ns arrival(const struct end *e)
{
    return e->first == NULL || (e->first->met_cut && is_cut_off(e)) ? NS_NEVER : e->first->arrives;
}

static bool deliver(struct end *e)
{
    bool has_arrived = false;
    while (arrival(e) <= engine.now) {
        struct packet *p = e->first;
        size_t before = p->delivered;
        bool is_taken = take_packet(e, p);
        has_arrived |= is_taken || p->delivered > before;
        if (!is_taken)
            break;
        e->first = p->next;
        free(p);
    }
    if (!has_arrived)
        return false;
    node_changed(&engine.node[e->node]);
    FOR_THREADS (t, &engine.node[e->node])
        t->state = t->state == THREAD_SPINS ? THREAD_READY : t->state;
    return true;
}

static bool is_over(const struct end *e) { return e->first == NULL && (e->fd < 0 || e->has_finished); }

bool network_deliver(void)
{
    bool has_arrived = false;
    for (struct connection **link = &connections, *c; (c = *link) != NULL;) {
        has_arrived |= deliver(&c->end[1]);
        has_arrived |= deliver(&c->end[0]);
        if (!is_over(&c->end[0]) || !is_over(&c->end[1])) {
            link = &c->next;
            continue;
        }
        close_end(&c->end[0], 0);
        close_end(&c->end[1], 0);
        *link = c->next;
        free(c);
    }
    return has_arrived;
}

/* A packet that is overdue waits for its receiver, and not for a time. */
ns network_next(void)
{
    ns next = NS_NEVER;
    for (const struct connection *c = connections; c != NULL; c = c->next)
        for (const struct end *e = c->end; e < c->end + 2; e++)
            next = arrival(e) > engine.now ? earlier(next, arrival(e)) : next;
    return next;
}

#endif
