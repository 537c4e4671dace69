/* SPDX-License-Identifier: MIT
 *
 * net_part.h - the virtual network. A program only ever gets unix sockets, and those reach only paths in the run's
 * folder. That is why it can reach no real address.
 *
 * The engine takes what a program sends out of its memory. It writes what arrives into the other end of the program's
 * unix socket, so the kernel does the reading and polling.
 *
 * A `struct socket` holds what the program believes that it has: a TCP, UDP or netlink socket, with its addresses and
 * options. Node i has the address 192.0.2.(i + 1). A *flow* is the number of a connection or UDP socket in events. A
 * send is *put off* if a fault must begin first; the thread repeats the call later. engine_part.h explains handlers.
 */
#ifndef FENCEPOST_SIM_LINUX_NET_NET_PART_H
#define FENCEPOST_SIM_LINUX_NET_NET_PART_H

#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>

#define LINK_LATENCY NS_PER_MS
#define BROADCAST_ADDRESS (FIRST_ADDRESS | 255)
#define NAME_SERVER (BROADCAST_ADDRESS - 1) /* it cannot be reached, so a lookup fails at once */

enum socket_kind { SOCKET_TCP, SOCKET_UDP, SOCKET_NETLINK };
enum { OTHER_OPTIONS = 24, SEGMENT_BYTES = 1448 };

struct endpoint {
    uint32_t address;
    uint16_t port;
};

union address {
    struct sockaddr_in inet;
    struct sockaddr_un local;
    char bytes[sizeof(struct sockaddr_un) + 1];
};

/* In the units of setsockopt. An accepted socket inherits them. */
struct socket_options {
    int reuses_address, reuses_port, broadcasts, receives_errors, send_buffer, receive_buffer;
    int keeps_alive, keep_idle, keep_interval, keep_count, user_timeout, syn_count;
    struct linger linger;
    ns timeout[2]; /* for receiving and sending; 0: none */
    struct other_option {
        int level, name, value;
    } other[OTHER_OPTIONS];
};

/* Datagrams, by their arrival. */
struct datagram_queue {
    struct datagram *first;
    struct datagram *last_on_time; /* only delayed datagrams follow it, so most insertions are here. NULL: unknown */
};

struct socket {
    struct socket *next, *next_bound; /* the hash chains by inode (sockets.c) and by port (ports.c) */
    ino_t inode;                      /* of the program's unix socket */
    enum socket_kind kind;
    uint32_t node, id;
    int fd; /* the engine's end of it. -1: not yet open, or closed */
    struct endpoint own, peer;
    int error; /* EINPROGRESS during the handshake */
    struct socket_options options;

    /* TCP */
    struct end *end;           /* its end of a connection, or NULL */
    struct socket *unaccepted; /* the next in a listener's queue */
    bool has_told_progress;    /* a connect has returned EINPROGRESS */
    bool is_listening, has_sent_fin, has_received_fin;

    /* UDP and netlink */
    struct datagram_queue unread;
    uint32_t flow;       /* the number in its events */
    uint32_t batch_sent; /* how many messages a sendmmsg had sent when a fault stopped it */
};

static inline bool is_loopback(uint32_t address) { return address == INADDR_ANY || address >> 24 == 127; }
static inline bool is_broadcast(uint32_t address)
{
    return address == INADDR_BROADCAST || address == BROADCAST_ADDRESS;
}
static inline ns latency(uint32_t from, uint32_t to) { return from == to ? 0 : LINK_LATENCY; }
static inline bool is_cut(uint32_t from, uint32_t to) { return engine.closed[from] >> to & 1; }
static inline struct endpoint endpoint_of(const union address *a)
{
    return (struct endpoint){ntohl(a->inet.sin_addr.s_addr), ntohs(a->inet.sin_port)};
}
static inline uint32_t source_address(const struct socket *s, uint32_t destination)
{
    if (s->own.address != INADDR_ANY)
        return s->own.address;
    return is_loopback(destination) ? INADDR_LOOPBACK : FIRST_ADDRESS + s->node;
}

/* Functions that return an int or int64_t return a negative errno, as system calls do. */

/* --- network.c ----------------------------------------------------------------------------------------------- */

struct sockaddr_un network_path(const char *kind, uint64_t number);
bool network_path_is_bound(const struct sockaddr_un *path);
int network_socket(int type);
void network_attach(struct thread *t, uint64_t fd, struct socket *s); /* connects the program's socket to the engine */
void network_watch(struct socket *s, int fd);
void network_detach(struct socket *s);
void network_wake(uint32_t node);
uint32_t network_new_flow(void);
struct real_event *network_record(uint32_t from, uint32_t to, uint32_t flow,
                                  const struct real_message *m); /* or NULL */
void network_keep_bytes(const struct real_event *e, const struct real_message *m);

/* --- sockets.c ----------------------------------------------------------------------------------------------- */

struct socket *socket_new(enum socket_kind kind, uint32_t node);
void socket_register(struct socket *s, const struct thread *t, uint64_t fd);
struct socket *socket_find(const struct stat *st); /* NULL: it is none of the virtual network */
struct socket *socket_at(const struct thread *t, uint64_t fd);
int socket_take_error(struct thread *t, struct socket *s); /* each error is told once */
/* A call on a descriptor, whose pointers come from scratch(). The handler must still answer the thread's own call. */
int64_t socket_call(struct thread *t, struct call call);
#define SOCKET_CALL(t, number, ...) socket_call(t, (struct call){number, {__VA_ARGS__}})
union address peek_address(const struct thread *t, uint64_t from, uint64_t size);
/* Stores as much as there is room for, and then the whole size. */
void poke_sized(const struct thread *t, uint64_t to, uint64_t size_address, const void *from, uint32_t size);
void poke_endpoint(const struct thread *t, uint64_t to, uint64_t size_address, const struct socket *s,
                   struct endpoint e);

/* --- ports.c ------------------------------------------------------------------------------------------------- */

uint16_t port_choose(const struct socket *s);
bool port_is_taken(const struct socket *s, struct endpoint e);
int port_bind(struct socket *s, struct endpoint e);
void port_release(const struct socket *s);
bool port_is_known(enum socket_kind kind, uint32_t node, uint16_t port); /* TCP: also if it is closed by now */
struct socket *port_next(const struct socket *after, enum socket_kind kind, uint32_t node, uint16_t port);
struct socket *port_receiver(const struct socket *sender, uint32_t node, struct endpoint to); /* NULL: nobody */
uint32_t port_route(const struct socket *s, struct endpoint to);                              /* a node, or NONE32 */
int port_refuse(const struct socket *s, struct endpoint to); /* for an address without a route */

/* --- tcp.c --------------------------------------------------------------------------------------------------- */

void tcp_connect(struct thread *t, struct socket *s, uint32_t to);
size_t tcp_room(const struct socket *s);
void tcp_describe(const struct socket *s, struct real_message *m); /* it has its bytes and its size */
/* The rest of a blocking write that did not fit is no new event. */
void tcp_send(struct thread *t, struct socket *s, const struct real_message *m, bool is_event);
void tcp_shut_down(struct socket *s);
void tcp_closed(struct socket *s, bool has_unread_data);
void tcp_restart_keepalive(const struct socket *s);
struct tcp_info;
void tcp_inform(const struct socket *s, struct tcp_info *info);
void tcp_forget(uint32_t node);
bool tcp_deliver(void);
ns tcp_next(void);

/* --- udp.c, interfaces.c ------------------------------------------------------------------------------------- */

int64_t udp_receivers(struct socket *s, struct endpoint to); /* a set of nodes */
void udp_send(struct socket *s, uint32_t node, struct endpoint to, const struct real_message *m);
void udp_enqueue(struct socket *s, struct endpoint from, const void *bytes, size_t size);
struct endpoint udp_take_sender(struct socket *s, bool peeks); /* of the datagram that the program has just read */
void udp_skip_errors(struct thread *t, struct socket *s);
void udp_closed(struct socket *s);
void udp_forget(uint32_t node);
bool udp_deliver(void);
ns udp_next(void);

void netlink_answer(struct socket *s, const unsigned char *request, size_t size);

/* --- calls_io.c, calls_datagram.c ------------------------------------------------------------------------------- */

struct piece { /* struct iovec */
    uint64_t address, size;
};

struct message { /* struct msghdr */
    uint64_t name, name_size, pieces, n_pieces, control, control_size, flags;
};

/* Any call that reads or writes, in one form. */
struct transfer {
    uint64_t fd, flags;
    uint64_t header;            /* the address of the program's own struct msghdr; 0: it has none */
    uint64_t name_size_address; /* for reading */
    struct message message;
    struct piece single; /* if the message has no list of pieces */
    struct stat file;
    struct socket *socket;
};

struct transfer transfer_of_message(const struct thread *t, uint64_t header, uint64_t flags);
uint64_t transfer_size(const struct thread *t, const struct transfer *x);
/* The next bytes that a write has not yet moved. The caller frees them. NULL: an address is bad. */
unsigned char *transfer_bytes(struct thread *t, const struct transfer *x, uint64_t size);
/* For a call that cannot go on now. It waits, or returns what it has moved, or EAGAIN. */
enum next transfer_wait(struct thread *t, const struct transfer *x, bool sends);
/* Whether the thread repeats a call that a `before` fault has put off. The faults have then counted the event
 * already. */
static inline bool was_put_off(const struct thread *t) { return t->is_repeat && t->call_ends == NOT_BEGUN; }
/* Answers the call. If an `after` fault is due, this parks the thread so that the fault can begin. */
enum next finish_event(struct thread *t, int64_t result);

enum next datagram_read(struct thread *t, const struct transfer *x);
enum next datagram_write(struct thread *t, const struct transfer *x);

/* --- options.c, unix_sockets.c ------------------------------------------------------------------------------- */

extern const struct socket_options default_options;
/* By SO_RCVTIMEO or SO_SNDTIMEO of the call's socket. `s` is NULL for a unix socket. */
ns socket_deadline(struct thread *t, const struct socket *s, bool sends);

enum next unix_use_address(struct thread *t, bool binds);
enum next unix_tell_address(struct thread *t); /* for getsockname and getpeername */
enum next unix_accept(struct thread *t);       /* which will not wait */

#endif
#endif
