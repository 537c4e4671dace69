/* SPDX-License-Identifier: MIT
 *
 * interfaces.c - each node has the interfaces lo and eth0. Programs ask for them over netlink, or with ioctl.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <net/if.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

enum { INTERFACES = 2, HOST_SCOPE = 254 };

struct interface {
    char name[IFNAMSIZ];
    uint32_t index, flags, mtu;
    uint32_t address, broadcast; /* in network order */
    uint16_t type;
    uint8_t prefix, scope, hardware[6];
};

static struct interface interface_of(uint32_t node, uint32_t index)
{
    const uint32_t up = IFF_UP | IFF_RUNNING;
    if (index == 1)
        return (struct interface){
            "lo", index, up | IFF_LOOPBACK, 65536, htonl(INADDR_LOOPBACK), 0, ARPHRD_LOOPBACK, 8, HOST_SCOPE, {0}};
    return (struct interface){.name = "eth0",
                              .index = index,
                              .flags = up | IFF_BROADCAST,
                              .mtu = 1500,
                              .address = htonl(FIRST_ADDRESS + node),
                              .broadcast = htonl(BROADCAST_ADDRESS),
                              .type = ARPHRD_ETHER,
                              .prefix = 24,
                              .hardware = {2, 0, 0, 0, 0, (uint8_t)(node + 1)}};
}

/* --- netlink ------------------------------------------------------------------------------------------------- */

/* From linux/netlink.h and linux/rtnetlink.h, which musl does not have. */
enum { ERROR = 2, DONE = 3, NEW_LINK = 16, GET_LINK = 18, NEW_ADDRESS = 20, GET_ADDRESS = 22 };
enum { MULTIPART = 2, DUMP = 0x300, PERMANENT = 0x80 };
enum { ADDRESS = 1, LOCAL_ADDRESS = 2, NAME = 3, LINK_MTU = 4, BROADCAST = 4 };

struct header {
    uint32_t size;
    uint16_t type, flags;
    uint32_t sequence, port;
};

struct reply {
    struct header header;
    unsigned char body[112];
};

static void add(struct reply *r, const void *bytes, size_t size)
{
    ASSERT(r->header.size + size <= sizeof *r);
    memcpy(r->body + (r->header.size - sizeof r->header), bytes, size);
    r->header.size += (uint32_t)(size + 3) / 4 * 4;
}

static void add_attribute(struct reply *r, uint16_t type, const void *bytes, size_t size)
{
    add(r, (uint16_t[]){(uint16_t)(4 + size), type}, 4);
    add(r, bytes, size);
}

static void add_link(struct reply *r, const struct interface *i)
{
    r->header.type = NEW_LINK;
    add(r, (uint16_t[]){AF_UNSPEC, i->type}, 4); /* struct ifinfomsg */
    add(r, (uint32_t[]){i->index, i->flags, 0}, 12);
    add_attribute(r, ADDRESS, i->hardware, sizeof i->hardware);
    add_attribute(r, LINK_MTU, &i->mtu, 4);
}

static void add_address(struct reply *r, const struct interface *i)
{
    r->header.type = NEW_ADDRESS;
    add(r, (uint8_t[]){AF_INET, i->prefix, PERMANENT, i->scope}, 4); /* struct ifaddrmsg */
    add(r, &i->index, 4);
    add_attribute(r, ADDRESS, &i->address, 4);
    add_attribute(r, LOCAL_ADDRESS, &i->address, 4);
    if (i->broadcast != 0)
        add_attribute(r, BROADCAST, &i->broadcast, 4);
}

/* The whole answer is one datagram, so that it costs one read. */
void netlink_answer(struct socket *s, const unsigned char *request, size_t size)
{
    struct header asked;
    unsigned char all[(INTERFACES + 1) * sizeof(struct reply)];
    size_t n = 0;
    if (size <= sizeof asked)
        return;
    memcpy(&asked, request, sizeof asked);
    struct reply last = {{sizeof asked, DONE, MULTIPART, asked.sequence, s->own.address}, {0}};
    const bool is_known = (asked.type == GET_LINK || asked.type == GET_ADDRESS) && asked.flags & DUMP;
    const bool is_empty = !is_known || (asked.type == GET_ADDRESS && request[sizeof asked] == AF_INET6);
    for (uint32_t index = 1; index <= INTERFACES && !is_empty; index++) {
        const struct interface i = interface_of(s->node, index);
        struct reply r = last;
        if (asked.type == GET_LINK)
            add_link(&r, &i);
        else
            add_address(&r, &i);
        add_attribute(&r, NAME, i.name, strlen(i.name) + 1);
        memcpy(all + n, &r, r.header.size);
        n += r.header.size;
    }
    add(&last, &(int){is_known ? 0 : -EOPNOTSUPP}, sizeof(int));
    if (!is_known) {
        engine_note_lack(&engine.node[s->node], "netlink requests other than for the list of interfaces (refused)");
        last.header.type = ERROR;
        last.header.flags = 0;
        add(&last, &asked, sizeof asked);
    }
    memcpy(all + n, &last, last.header.size);
    udp_enqueue(s, (struct endpoint){0}, all, n + last.header.size);
}

/* --- ioctl --------------------------------------------------------------------------------------------------- */

static void set_address(struct ifreq *r, uint32_t address)
{
    const struct sockaddr_in inet = {.sin_family = AF_INET, .sin_addr = {address}};
    memcpy(&r->ifr_addr, &inet, sizeof inet);
}

/* False: the request is unknown. */
static bool fill_in(struct ifreq *r, uint32_t request, const struct interface *i)
{
    memcpy(r->ifr_name, i->name, sizeof i->name);
    switch (request) {
    case SIOCGIFNAME:
    case SIOCGIFINDEX: r->ifr_ifindex = (int)i->index; return true;
    case SIOCGIFFLAGS: r->ifr_flags = (short)i->flags; return true;
    case SIOCGIFMTU: r->ifr_mtu = (int)i->mtu; return true;
    case SIOCGIFADDR: set_address(r, i->address); return true;
    case SIOCGIFBRDADDR: set_address(r, i->broadcast); return true;
    case SIOCGIFNETMASK: set_address(r, htonl(UINT32_MAX << (32 - i->prefix))); return true;
    case SIOCGIFHWADDR:
        r->ifr_hwaddr.sa_family = i->type;
        memcpy(r->ifr_hwaddr.sa_data, i->hardware, sizeof i->hardware);
        return true;
    default: return false;
    }
}

static enum next list_interfaces(struct thread *t)
{
    struct ifconf list;
    struct ifreq all[INTERFACES];
    memset(all, 0, sizeof all);
    if (!peek(t, t->call.arg[2], &list, sizeof list))
        return answer(t, -EFAULT);
    uint32_t n = 0;
    for (; n < INTERFACES && (list.ifc_buf == NULL || (int)((n + 1) * sizeof *all) <= list.ifc_len); n++) {
        const struct interface i = interface_of(t->node->index, n + 1);
        (void)fill_in(&all[n], SIOCGIFADDR, &i);
    }
    list.ifc_len = (int)(n * sizeof *all);
    (void)poke(t, (uintptr_t)list.ifc_buf, all, n * sizeof *all);
    return answer(t, poke(t, t->call.arg[2], &list, sizeof list) ? 0 : -EFAULT);
}

/* The filter lets harmless requests pass. */
enum next call_ioctl(struct thread *t)
{
    const uint32_t request = (uint32_t)t->call.arg[1];
    struct ifreq r;
    if (request < SIOCGIFNAME || request > SIOCGIFINDEX) {
        char what[48];
        (void)snprintf(what, sizeof what, "the ioctl %#x (refused)", (unsigned)request);
        engine_note_lack(t->node, what);
        return answer(t, -ENOTTY);
    }
    if (request == SIOCGIFCONF)
        return list_interfaces(t);
    if (!peek(t, t->call.arg[2], &r, sizeof r))
        return answer(t, -EFAULT);
    for (uint32_t index = 1; index <= INTERFACES; index++) {
        const struct interface i = interface_of(t->node->index, index);
        if (request == SIOCGIFNAME ? r.ifr_ifindex != (int)index : strncmp(r.ifr_name, i.name, IFNAMSIZ) != 0)
            continue;
        if (fill_in(&r, request, &i))
            return answer(t, poke(t, t->call.arg[2], &r, sizeof r) ? 0 : -EFAULT);
        engine_note_lack(t->node, "further settings of network interfaces (refused)");
        return answer(t, -EOPNOTSUPP);
    }
    return answer(t, -ENODEV);
}

#endif
