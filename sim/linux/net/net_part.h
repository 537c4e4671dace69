/* SPDX-License-Identifier: MIT
 *
 * net_part.h - the virtual network.
 */
#ifndef FENCEPOST_SIM_LINUX_NET_NET_PART_H
#define FENCEPOST_SIM_LINUX_NET_NET_PART_H

#include "sim/linux/engine_part.h"

#if ENGINE_IS_BUILT
enum { SOCKET_OPTIONS = 16, FILLER_BYTES = 2000 };

/* What a program takes for a TCP socket. */
struct socket {
    struct socket *next;
    ino_t inode;
    struct connection *connection;
    int side; /* 0: it has connected; 1: it was accepted */
    uint32_t address, peer_address;
    uint16_t port, peer_port;
    int error; /* EINPROGRESS during the handshake */
    bool is_broken;
    ns read_timeout;
    struct socket_option {
        int level, name, value;
    } option[SOCKET_OPTIONS];
};

struct socket *socket_new(const struct stat *st);
struct socket *socket_find(const struct stat *st); /* NULL: it is none of the virtual network */
int socket_take_error(struct socket *s);           /* each error is told once */
/* The unix address behind a port. Port 0 is the engine's own. Returns its size. */
uint64_t network_path(uint32_t node, uint16_t port, struct sockaddr_un *address);
/* The socket has just connected to the engine. */
void network_connect(struct socket *s, const struct node *from, uint32_t to);
/* The socket was just accepted from this unix address. */
void network_accept(struct socket *s, const struct sockaddr_un *peer);
void network_describe(struct socket *s, struct real_message *m); /* it has its bytes and its size */
void network_send(struct socket *s, const struct node *from, const struct real_message *m);

#endif
#endif
