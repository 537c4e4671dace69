/* SPDX-License-Identifier: MIT
 *
 * options.c - setsockopt and getsockopt. An option that is not simulated is still stored and given back, because gRPC
 * gives up if TCP_NODELAY reads differently.
 */
#include "sim/real/net/net_part.h"

#if ENGINE_IS_BUILT
#include <netinet/tcp.h>
#include <sys/time.h>

enum { BUFFER_BYTES = 212992 /* net.core.wmem_max */, BUFFER_MIN = 4608, TCP_INFO_BYTES = 232 };

const struct socket_options default_options = {.keep_idle = 7200, .keep_interval = 75, .keep_count = 9, .syn_count = 6};
static bool has_unix_timeouts;

/* The first three kinds are simulated. The others are only stored, and a change to a NOTED option is reported. */
enum option_kind { FLAG, NUMBER, BUFFER, HARMLESS, NOTED };

/* clang-format off */
#define SIMULATED(level, name, kind, member, least, most) \
    {#name, offsetof(struct socket_options, member), level, name, kind, least, most, 0}
#define STORED_FROM(level, name, kind, initial) {#name, 0, level, name, kind, 0, 0, initial}
#define STORED(level, name, kind) {#name, 0, level, name, kind, 0, 0, 0}

static const struct option_row {
    const char *text;
    size_t offset;
    int level, name;
    enum option_kind kind;
    int least, most;
    int initial; /* of one that is only stored */
} rows[] = {
    SIMULATED(SOL_SOCKET, SO_REUSEADDR, FLAG, reuses_address, 0, 0),
    SIMULATED(SOL_SOCKET, SO_REUSEPORT, FLAG, reuses_port, 0, 0),
    SIMULATED(SOL_SOCKET, SO_BROADCAST, FLAG, broadcasts, 0, 0),
    SIMULATED(SOL_SOCKET, SO_KEEPALIVE, FLAG, keeps_alive, 0, 0),
    SIMULATED(SOL_SOCKET, SO_SNDBUF, BUFFER, send_buffer, BUFFER_MIN, 2 * BUFFER_BYTES),
    SIMULATED(SOL_SOCKET, SO_RCVBUF, BUFFER, receive_buffer, BUFFER_MIN / 2, 2 * BUFFER_BYTES),
    SIMULATED(IPPROTO_TCP, TCP_KEEPIDLE, NUMBER, keep_idle, 1, 32767),
    SIMULATED(IPPROTO_TCP, TCP_KEEPINTVL, NUMBER, keep_interval, 1, 32767),
    SIMULATED(IPPROTO_TCP, TCP_KEEPCNT, NUMBER, keep_count, 1, 127),
    SIMULATED(IPPROTO_TCP, TCP_SYNCNT, NUMBER, syn_count, 1, 127),
    SIMULATED(IPPROTO_TCP, TCP_USER_TIMEOUT, NUMBER, user_timeout, 0, INT_MAX),
    SIMULATED(IPPROTO_IP, IP_RECVERR, FLAG, receives_errors, 0, 0),

    /* These only tune the speed. */
    STORED(IPPROTO_TCP, TCP_NODELAY, HARMLESS), STORED_FROM(IPPROTO_TCP, TCP_QUICKACK, HARMLESS, 1),
    STORED(IPPROTO_TCP, TCP_CORK, HARMLESS), STORED(IPPROTO_TCP, TCP_FASTOPEN, HARMLESS),
    STORED_FROM(IPPROTO_TCP, TCP_MAXSEG, HARMLESS, 536), STORED(SOL_SOCKET, SO_PRIORITY, HARMLESS),
    STORED(IPPROTO_IP, IP_TOS, HARMLESS), STORED_FROM(IPPROTO_IP, IP_TTL, HARMLESS, 64),

    /* These have a row only so that the note can name them, and for their default. */
    STORED_FROM(SOL_SOCKET, SO_RCVLOWAT, NOTED, 1), STORED(SOL_SOCKET, SO_OOBINLINE, NOTED),
    STORED(SOL_SOCKET, SO_BINDTODEVICE, NOTED), STORED(SOL_SOCKET, SO_ATTACH_FILTER, NOTED),
    STORED(SOL_SOCKET, SO_TIMESTAMP, NOTED), STORED(IPPROTO_TCP, TCP_DEFER_ACCEPT, NOTED),
    STORED(IPPROTO_IP, IP_PKTINFO, NOTED), STORED(IPPROTO_IP, IP_ADD_MEMBERSHIP, NOTED),
    STORED(IPPROTO_IP, IP_FREEBIND, NOTED), STORED_FROM(IPPROTO_IP, IP_MTU_DISCOVER, NOTED, IP_PMTUDISC_WANT),
    STORED_FROM(IPPROTO_IP, IP_MULTICAST_TTL, NOTED, 1), STORED_FROM(IPPROTO_IP, IP_MULTICAST_LOOP, NOTED, 1),
    STORED_FROM(SOL_SOCKET, SO_SNDLOWAT, NOTED, 1), STORED_FROM(IPPROTO_TCP, TCP_LINGER2, NOTED, 60),
    STORED(IPPROTO_IP, IP_OPTIONS, NOTED),
    {.kind = NOTED}};
/* clang-format on */

static const struct option_row *row_of(int level, int name)
{
    const struct option_row *row = rows;
    while (row->text != NULL && (row->level != level || row->name != name))
        row++;
    return row;
}

static int *value_of(struct socket *s, int level, int name)
{
    const struct option_row *row = row_of(level, name);
    if (row->kind < HARMLESS)
        return (int *)(void *)((char *)&s->options + row->offset);
    struct other_option *o = s->options.other;
    while (o < s->options.other + OTHER_OPTIONS - 1 && o->name != 0 && (o->level != level || o->name != name))
        o++;
    if (o->level != level || o->name != name)
        *o = (struct other_option){level, name, row->initial};
    return &o->value;
}

static bool is_timeout(int level, int name)
{
    return level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO);
}

ns socket_deadline(struct thread *t, const struct socket *s, bool sends)
{
    ns timeout = s == NULL ? 0 : s->options.timeout[sends];
    if (s == NULL && has_unix_timeouts && !t->is_repeat) {
        const uint64_t value = scratch(t, 0, &(struct timeval){0}, sizeof(struct timeval));
        (void)SOCKET_CALL(t, SYS_getsockopt, t->call.arg[0], SOL_SOCKET, sends ? SO_SNDTIMEO : SO_RCVTIMEO, value,
                          scratch(t, 1, &(int){sizeof(struct timeval)}, sizeof(int)));
        timeout = peek_time(t, value, NS_PER_US);
    }
    return deadline_after(t, timeout == 0 ? NS_NEVER : timeout);
}

/* --- setting ------------------------------------------------------------------------------------------------- */

static void note_option(const struct socket *s, const char *text, int level, int name)
{
    char what[80];
    if (text == NULL)
        (void)snprintf(what, sizeof what, "the socket option %d of level %d (accepted)", name, level);
    else
        (void)snprintf(what, sizeof what, "the socket option %s (accepted)", text);
    engine_note_lack(&engine.node[s->node], what);
}

static int set_number(struct socket *s, int level, int name, int value)
{
    const struct option_row *row = row_of(level, name);
    int *stored = value_of(s, level, name);
    if (row->kind == NUMBER && (value < row->least || value > row->most))
        return -EINVAL;
    if (row->kind == NOTED && value != *stored && s->kind != SOCKET_NETLINK)
        note_option(s, row->text, level, name);
    if (stored == &s->options.keeps_alive && !*stored)
        tcp_restart_keepalive(s);
    if (stored == &s->options.receive_buffer && s->kind == SOCKET_UDP)
        (void)setsockopt(s->fd, SOL_SOCKET, SO_SNDBUF, &value, sizeof value);
    if (level == IPPROTO_IP && name == IP_TTL && value == -1)
        value = row->initial;
    if (row->kind == FLAG)
        value = value != 0;
    if (row->kind == BUFFER) { /* Linux doubles it */
        value = value < 0 || value > row->most / 2 ? row->most : 2 * value;
        if (value < row->least)
            value = row->least;
    }
    *stored = value;
    return 0;
}

enum next call_setsockopt(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    const int level = (int)t->call.arg[1], name = (int)t->call.arg[2];
    const uint32_t size = (uint32_t)t->call.arg[4];
    int value[2] = {0};
    if (s == NULL) {
        has_unix_timeouts |= is_timeout(level, name);
        return GOES_ON;
    }
    if (level == IPPROTO_IPV6 || (level == IPPROTO_TCP && s->kind != SOCKET_TCP))
        return answer(t, -ENOPROTOOPT);
    if (!peek(t, t->call.arg[3], value, size < sizeof value ? size : sizeof value))
        return answer(t, -EFAULT);
    if (is_timeout(level, name)) {
        if (size < sizeof(struct timeval))
            return answer(t, -EINVAL);
        s->options.timeout[name == SO_SNDTIMEO] = peek_time(t, t->call.arg[3], NS_PER_US);
        return answer(t, 0);
    }
    if (level != SOL_SOCKET || name != SO_LINGER)
        return answer(t, set_number(s, level, name, value[0]));
    s->options.linger = (struct linger){value[0] != 0, value[1]};
    if (value[0] != 0 && value[1] != 0)
        note_option(s, "SO_LINGER with a time", level, name);
    return answer(t, 0);
}

/* --- getting ------------------------------------------------------------------------------------------------- */

static enum next tell(struct thread *t, const void *value, uint32_t size)
{
    uint32_t room = 0;
    (void)peek(t, t->call.arg[4], &room, sizeof room);
    poke_sized(t, t->call.arg[3], t->call.arg[4], value, room < size ? room : size);
    return answer(t, 0);
}

static int get_number(struct thread *t, struct socket *s, int level, int name)
{
    static const int protocols[] = {[SOCKET_TCP] = IPPROTO_TCP, [SOCKET_UDP] = IPPROTO_UDP, [SOCKET_NETLINK] = 0};
    switch (level == SOL_SOCKET ? name : 0) {
    case SO_ERROR: return -socket_take_error(t, s);
    case SO_DOMAIN: return s->kind == SOCKET_NETLINK ? AF_NETLINK : AF_INET;
    case SO_TYPE: return s->kind == SOCKET_TCP ? SOCK_STREAM : SOCK_DGRAM;
    case SO_PROTOCOL: return protocols[s->kind];
    case SO_ACCEPTCONN: return s->is_listening;
    default: break;
    }
    if (level == IPPROTO_TCP && name == TCP_MAXSEG && s->end != NULL)
        return SEGMENT_BYTES;
    const struct option_row *row = row_of(level, name);
    const int value = *value_of(s, level, name);
    if (row->text == NULL && s->kind != SOCKET_NETLINK) /* Linux may have another value than 0 */
        note_option(s, NULL, level, name);
    return value == 0 && row->kind == BUFFER ? BUFFER_BYTES : value;
}

static enum next tell_peer(struct thread *t)
{
    pid_t pid; /* the first member of struct ucred */
    socklen_t size;
    if (run_call(t, t->call) == 0 && peek(t, t->call.arg[4], &size, sizeof size) && size >= sizeof pid &&
        peek(t, t->call.arg[3], &pid, sizeof pid) && pid > 0)
        (void)poke(t, t->call.arg[3], &(pid_t){virtual_id(pid)}, sizeof pid);
    return GOES_ON;
}

enum next call_getsockopt(struct thread *t)
{
    struct socket *s = socket_at(t, t->call.arg[0]);
    const int level = (int)t->call.arg[1], name = (int)t->call.arg[2];
    if (s == NULL)
        return level == SOL_SOCKET && name == SO_PEERCRED ? tell_peer(t) : GOES_ON;
    if (is_timeout(level, name)) {
        const ns timeout = s->options.timeout[name == SO_SNDTIMEO];
        return tell(t, &(struct timeval){timeout / NS_PER_S, timeout % NS_PER_S / NS_PER_US}, sizeof(struct timeval));
    }
    if (level == SOL_SOCKET && name == SO_LINGER)
        return tell(t, &s->options.linger, sizeof s->options.linger);
    if (level == IPPROTO_TCP && name == TCP_INFO) {
        union {
            char bytes[TCP_INFO_BYTES];
            struct tcp_info info;
        } value = {{0}};
        tcp_inform(s, &value.info);
        return tell(t, &value, TCP_INFO_BYTES);
    }
    return tell(t, &(int){get_number(t, s, level, name)}, level == IPPROTO_IP && name == IP_OPTIONS ? 0 : sizeof(int));
}

#endif
