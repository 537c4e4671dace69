/* SPDX-License-Identifier: MIT
 *
 * sockets.c - prints what calls on sockets return, so that a run can be compared with Linux. Outside a run it uses
 * only its own sockets on the loopback.
 */
#include "sim/tests/real/program.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/time.h>

#define SHOW(call) show(#call, call)

static char bytes[1 << 20];
static int client, server;
static volatile sig_atomic_t broken_pipes;

static void show(const char *call, int64_t result)
{
    (void)printf("%s = %lld%s%s\n", call, (long long)result, result < 0 ? " " : "", result < 0 ? strerror(errno) : "");
}

static int set(int fd, int level, int name, int value) { return setsockopt(fd, level, name, &value, sizeof value); }

static int get(int fd, int level, int name)
{
    int value = -1;
    CHECK(getsockopt(fd, level, name, &value, &(socklen_t){sizeof value}) == 0);
    return value;
}

static int impatient(int fd, int option)
{
    CHECK(setsockopt(fd, SOL_SOCKET, option, &(struct timeval){0, 20000}, sizeof(struct timeval)) == 0);
    return fd;
}

static int ready(int fd, short events, int timeout) { return poll(&(struct pollfd){fd, events, 0}, 1, timeout); }
static void await(int fd, short events) { CHECK(ready(fd, events, 30000) == 1); }
static int tcp_socket(void) { return socket(AF_INET, SOCK_STREAM, 0); }
static int state_of(int fd) { return get(fd, IPPROTO_TCP, TCP_INFO) & 255; }

static struct sockaddr address_of(int fd)
{
    struct sockaddr address = {0};
    CHECK(getsockname(fd, &address, &(socklen_t){sizeof address}) == 0);
    return address;
}

static struct sockaddr address_at(const char *host, const char *port)
{
    struct addrinfo *found = NULL;
    CHECK(getaddrinfo(host, port, &(struct addrinfo){.ai_family = AF_INET}, &found) == 0);
    const struct sockaddr address = *found->ai_addr;
    freeaddrinfo(found);
    return address;
}

static int join(int fd, struct sockaddr address) { return connect(fd, &address, sizeof address); }
static int take(int fd, struct sockaddr address) { return bind(fd, &address, sizeof address); }

static int udp_at(const char *host, const char *port)
{
    const int fd = socket(AF_INET, SOCK_DGRAM, 0);
    CHECK(take(fd, address_at(host, port)) == 0);
    return fd;
}

static void make_pair(int listener)
{
    client = tcp_socket();
    CHECK(join(client, address_of(listener)) == 0);
    server = accept(listener, NULL, NULL);
}

/* --- on one machine ------------------------------------------------------------------------------------------ */

static void timeouts(void)
{
    int ends[2], listener = impatient(listen_at(0), SO_RCVTIMEO);
    SHOW(accept(listener, NULL, NULL));
    make_pair(listener);
    SHOW(read(server, bytes, 1));
    CHECK(socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0);
    SHOW(read(impatient(ends[0], SO_RCVTIMEO), bytes, 1));
    while (write(impatient(ends[0], SO_SNDTIMEO), bytes, sizeof bytes) > 0)
        continue;
    SHOW(errno);
    CHECK(listen(listener, 0) == 0 && join(tcp_socket(), address_of(listener)) == 0);
    await(listener, POLLIN);
    client = impatient(tcp_socket(), SO_SNDTIMEO);
    SHOW(join(client, address_of(listener)));
    SHOW(join(client, address_of(listener)));
    SHOW(state_of(client));
}

static void count_broken_pipe(int number) { broken_pipes += number == SIGPIPE; }

static void resets(void)
{
    const int listener = listen_at(0);
    (void)signal(SIGPIPE, count_broken_pipe);
    make_pair(listener);
    CHECK(write(client, "unread", 6) == 6 && write(server, "last", 4) == 4);
    await(server, POLLIN);
    (void)close(server);
    for (int i = 0; i < 3; i++)
        SHOW(read(client, bytes, 9));
    SHOW(send(client, "x", 1, MSG_NOSIGNAL));

    make_pair(listener);
    CHECK(setsockopt(server, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger)) == 0);
    (void)close(server);
    SHOW(read(client, bytes, 1));

    make_pair(listener);
    SHOW(state_of(client));
    SHOW(shutdown(client, SHUT_WR));
    SHOW(write(client, "x", 1));
    SHOW(read(server, bytes, 1));
    SHOW(state_of(server));
    SHOW(write(server, "x", 1));
    SHOW(read(client, bytes, 1));
    (void)close(client);
    SHOW(write(server, "x", 1));
    await(server, 0);
    SHOW(read(server, bytes, 1));
    SHOW(write(server, "x", 1));
    SHOW(broken_pipes);

    client = tcp_socket();
    SHOW(read(client, bytes, 1));
    SHOW(shutdown(client, SHUT_WR));
    CHECK(join(client, address_of(listener)) == 0 && close(listener) == 0);
    SHOW(read(client, bytes, 1));
}

static void full_buffer(void)
{
    ssize_t total = 0, n;
    make_pair(listen_at(0));
    while ((n = write(impatient(client, SO_SNDTIMEO), bytes, sizeof bytes)) > 0)
        total += n;
    SHOW(n);
    SHOW(ready(client, POLLOUT, 0));
    while (total > 0 && (n = read(server, bytes, sizeof bytes)) > 0)
        total -= n;
    await(client, POLLOUT);
    SHOW(total);
}

static void options(void)
{
    const int listener = listen_at(0);
    SHOW(get(tcp_socket(), IPPROTO_TCP, TCP_MAXSEG));
    SHOW(get(tcp_socket(), IPPROTO_TCP, TCP_QUICKACK));
    SHOW(get(listener, SOL_SOCKET, SO_RCVLOWAT));
    SHOW(get(listener, IPPROTO_IP, IP_MULTICAST_TTL));
    SHOW(get(listener, IPPROTO_IP, IP_TTL));
    SHOW(set(listener, IPPROTO_IP, IP_TTL, -1));
    SHOW(get(listener, IPPROTO_IP, IP_TTL));
    SHOW(set(listener, IPPROTO_TCP, TCP_KEEPIDLE, 0));
    SHOW(set(listener, IPPROTO_TCP, TCP_KEEPIDLE, 7));
    SHOW(set(listener, SOL_SOCKET, SO_KEEPALIVE, 5));
    SHOW(set(listener, SOL_SOCKET, SO_SNDBUF, 10000));
    make_pair(listener);
    SHOW(get(server, IPPROTO_TCP, TCP_KEEPIDLE));
    SHOW(get(server, SOL_SOCKET, SO_KEEPALIVE));
    SHOW(get(server, SOL_SOCKET, SO_SNDBUF));
    SHOW(get(server, IPPROTO_TCP, TCP_MAXSEG) > 1000);
    SHOW(get(listener, SOL_SOCKET, SO_ACCEPTCONN));
    SHOW(state_of(listener));
    SHOW(set(client, SOL_SOCKET, SO_RCVLOWAT, 2));
}

static void file(void)
{
    const int fd = memfd_create("file", 0);
    off_t offset = 4;
    make_pair(listen_at(0));
    CHECK(pwrite(fd, "abcdef", 6, 0) == 6);
    SHOW(sendfile(client, fd, &offset, 9));
    SHOW(offset);
    for (int i = 0; i < 3; i++)
        SHOW(sendfile(client, fd, NULL, 4));
    CHECK(recv(server, bytes, 8, MSG_WAITALL) == 8 && puts(bytes) >= 0);
}

static void share_port(int type, int option)
{
    int fd[3];
    for (int i = 0; i < 3; i++) {
        fd[i] = socket(AF_INET, type, 0);
        CHECK(set(fd[i], SOL_SOCKET, option, 1) == 0);
    }
    CHECK(take(fd[0], address_at("127.0.0.1", "0")) == 0);
    const struct sockaddr address = address_of(fd[0]);
    const int result = take(fd[1], address);
    SHOW(result);
    SHOW(listen(fd[0], 1));
    if (result == 0)
        SHOW(listen(fd[1], 1));
    SHOW(take(fd[2], address));
    for (int i = 0; i < 3; i++)
        (void)close(fd[i]);
    SHOW(take(socket(AF_INET, type, 0), address));
}

static void ports(void)
{
    for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
        share_port(type, SO_KEEPALIVE);
        share_port(type, SO_REUSEADDR);
        share_port(type, SO_REUSEPORT);
    }
}

/* abstract NAME: it keeps the name for a moment at its end. */
static void abstract(void)
{
    struct sockaddr_un name = {.sun_family = AF_UNIX}, seen = {0};
    const struct sockaddr *address = (struct sockaddr *)&name;
    socklen_t size = 3 + (socklen_t)snprintf(name.sun_path + 1, 100, "%.99s", arguments[0]), seen_size = sizeof seen;
    const int first = socket(AF_UNIX, SOCK_STREAM, 0), second = socket(AF_UNIX, SOCK_STREAM, 0);
    CHECK(bind(first, address, size) == 0 && listen(first, 1) == 0);
    SHOW(bind(second, address, size));
    SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), address, size));
    SHOW(getsockname(first, (struct sockaddr *)&seen, &seen_size));
    SHOW(seen_size == size && memcmp(&seen, &name, size) == 0);
    (void)close(first);
    SHOW(connect(second, address, size));
    SHOW(bind(second, address, size));
    (void)usleep(1000);
}

static void show_name(int64_t call, int fd)
{
    struct sockaddr_un name = {0};
    socklen_t size = sizeof name;
    CHECK(syscall(call, fd, &name, &size) >= 0 && printf("%u bytes: %s\n", size, name.sun_path) > 0);
}

static int use_path(int64_t call, int fd, const char *path)
{
    const struct sockaddr_un address = unix_address(path);
    return (int)syscall(call, fd, &address, sizeof address);
}

/* paths SERVER CLIENT */
static void paths(void)
{
    server = socket(AF_UNIX, SOCK_STREAM, 0);
    client = socket(AF_UNIX, SOCK_STREAM, 0);
    CHECK(use_path(SYS_bind, server, arguments[0]) == 0 && listen(server, 1) == 0);
    CHECK(use_path(SYS_bind, client, arguments[1]) == 0 && use_path(SYS_connect, client, arguments[0]) == 0);
    show_name(SYS_getsockname, server);
    show_name(SYS_getpeername, client);
    show_name(SYS_accept, server);
}

/* stale PATH: an earlier call of `paths` has left it behind. */
static void stale(void)
{
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    SHOW(use_path(SYS_connect, fd, arguments[0]));
    SHOW(use_path(SYS_bind, fd, arguments[0]));
    SHOW(unlink(arguments[0]));
    SHOW(use_path(SYS_connect, fd, arguments[0]));
    SHOW(use_path(SYS_bind, fd, arguments[0]));
}

static void interface(void)
{
    const char *name = arguments[0];
    struct ifaddrs *all = NULL;
    struct ifreq list[64];
    struct ifconf request = {sizeof list, {.ifcu_req = list}};
    CHECK(getifaddrs(&all) == 0 && ioctl(tcp_socket(), SIOCGIFCONF, &request) == 0 && puts(list[0].ifr_name) >= 0);
    const struct ifaddrs *i = all;
    while (i != NULL && (i->ifa_addr == NULL || i->ifa_addr->sa_family != AF_INET || strcmp(i->ifa_name, name) != 0))
        i = i->ifa_next;
    CHECK(i != NULL);
    (void)printf("%s has index %u, address %x/%x and flags %x\n", name, if_nametoindex(name),
                 ntohl(((struct sockaddr_in *)i->ifa_addr)->sin_addr.s_addr),
                 ntohl(((struct sockaddr_in *)i->ifa_netmask)->sin_addr.s_addr), i->ifa_flags & 255);
    freeifaddrs(all);
}

static int send_three(int fd)
{
    char words[3][6] = {"one", "two", "three"};
    struct iovec piece[3];
    struct mmsghdr batch[3];
    for (int i = 0; i < 3; i++) {
        piece[i] = (struct iovec){words[i], strlen(words[i])};
        batch[i] = (struct mmsghdr){.msg_hdr = {.msg_iov = &piece[i], .msg_iovlen = 1}};
    }
    return sendmmsg(fd, batch, 3, 0);
}

static void udp(void)
{
    const int a = udp_at("127.0.0.1", "0"), b = udp_at("127.0.0.1", "0"), stranger = udp_at("127.0.0.1", "0");
    struct sockaddr to_a = address_of(a), to_b = address_of(b), from = {0};
    const struct msghdr header = {.msg_iov = &(struct iovec){bytes, 4}, .msg_iovlen = 1};
    struct mmsghdr batch[3] = {{header, 0}, {header, 0}, {header, 0}};
    SHOW(get(a, SOL_SOCKET, SO_TYPE));
    SHOW(write(a, "x", 1));
    SHOW(sendto(a, bytes, 65508, 0, &to_b, sizeof to_b));
    SHOW(sendto(a, "hello", 5, 0, &to_b, sizeof to_b));
    SHOW(recv(b, bytes, 1, MSG_PEEK | MSG_TRUNC));
    SHOW(recvfrom(b, bytes, 2, 0, &from, &(socklen_t){sizeof from}));
    SHOW(memcmp(&from, &to_a, sizeof from));
    SHOW(join(a, to_b));
    SHOW(send(a, "", 0, 0));
    SHOW(read(b, bytes, 9));
    SHOW(send_three(a));
    SHOW(recvmmsg(b, batch, 3, 0, NULL));
    SHOW(batch[0].msg_len + batch[1].msg_len + batch[2].msg_len);
    SHOW(batch[0].msg_hdr.msg_flags + batch[1].msg_hdr.msg_flags + batch[2].msg_hdr.msg_flags);
    SHOW(sendto(stranger, "x", 1, 0, &to_a, sizeof to_a));
    SHOW(read(impatient(a, SO_RCVTIMEO), bytes, 1));
    SHOW(recv(stranger, bytes, 1, MSG_DONTWAIT));
    SHOW(join(stranger, to_a));
    for (int i = 0; i < 2; i++) {
        SHOW(write(stranger, "x", 1));
        await(stranger, POLLIN);
        SHOW(i == 0 ? read(stranger, bytes, 1) : write(stranger, "x", 1));
        SHOW(ready(stranger, POLLIN, 0));
    }
}

static void udp_errors(void)
{
    const int gone = udp_at("127.0.0.1", "0"), fd = impatient(udp_at("127.0.0.1", "0"), SO_RCVTIMEO);
    const struct sockaddr to = address_of(gone);
    CHECK(close(gone) == 0);
    for (int asks = 0; asks <= 1; asks++) {
        CHECK(set(fd, IPPROTO_IP, IP_RECVERR, asks) == 0 && sendto(fd, "x", 1, 0, &to, sizeof to) == 1);
        SHOW(read(fd, bytes, 1));
    }
}

/* --- over a link that fails ---------------------------------------------------------------------------------- */

/* In a run, the server `s` has this part. */
static void sink(void)
{
    const int fd = accept(listen_at(7000), NULL, NULL);
    while (read(fd, bytes, 9) > 0)
        (void)puts("received");
    (void)puts("connection is over");
    (void)pause();
}

static bool is_in_run(void) { return gethostname(bytes, 99) == 0 && strcmp(bytes, "w") == 0; }

/* In a run, a fault follows the line. On Linux, a filter drops all that the socket receives. */
static void cut(int fd)
{
    static const uint16_t drop_all[4] = {6};
    const uint64_t program[2] = {1, (uintptr_t)drop_all};
    (void)puts("cut");
    CHECK(is_in_run() || setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, program, sizeof program) == 0);
}

static void reach_sink(void)
{
    if (is_in_run())
        client = connect_to("s", 7000, 0);
    else
        make_pair(listen_at(0));
}

static void keepalive(void)
{
    reach_sink();
    CHECK(set(client, SOL_SOCKET, SO_KEEPALIVE, 1) == 0);
    for (int option = TCP_KEEPIDLE; option <= TCP_KEEPCNT; option++)
        CHECK(set(client, IPPROTO_TCP, option, number(arguments[0])) == 0);
    cut(server);
    SHOW(read(client, bytes, 1));
}

/* unanswered USER_TIMEOUT [acks]: what is lost is the data, or its acknowledgements. */
static void unanswered(void)
{
    reach_sink();
    CHECK(set(client, IPPROTO_TCP, TCP_USER_TIMEOUT, number(arguments[0])) == 0);
    cut(arguments[1] == NULL ? server : client);
    SHOW(write(client, "x", 1));
    SHOW(read(client, bytes, 1));
}

/* handshake USER_TIMEOUT [RETRIES] */
static void handshake(void)
{
    const int listener = listen_at(0);
    const struct sockaddr address = is_in_run() ? address_at("s", "7000") : address_of(listener);
    client = tcp_socket();
    CHECK(set(client, IPPROTO_TCP, TCP_USER_TIMEOUT, number(arguments[0])) == 0);
    CHECK(arguments[1] == NULL || set(client, IPPROTO_TCP, TCP_SYNCNT, number(arguments[1])) == 0);
    cut(listener);
    SHOW(join(client, address));
}

static void back_off(void)
{
    struct tcp_info info = {0};
    reach_sink();
    cut(server);
    SHOW(write(client, "x", 1));
    while (info.tcpi_rto < 800000 && usleep(10000) == 0)
        CHECK(getsockopt(client, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}) == 0);
    SHOW(info.tcpi_unacked);
}

/* --- only in a run ------------------------------------------------------------------------------------------- */

static void udp_sink(void)
{
    const int fd = udp_at("0.0.0.0", "7000");
    for (ssize_t n; (n = read(fd, bytes, 9)) > 0;)
        (void)printf("got %.*s\n", (int)n, bytes);
}

static void udp_source(void)
{
    CHECK(is_in_run());
    const int fd = socket(AF_INET, SOCK_DGRAM, 0);
    CHECK(set(fd, SOL_SOCKET, SO_BROADCAST, 1) == 0 && join(fd, address_at(arguments[0], "7000")) == 0);
    SHOW(send_three(fd));
    (void)sleep(5);
    SHOW(recv(fd, bytes, 1, MSG_DONTWAIT));
}

static void unknown_host(void)
{
    struct addrinfo *found = NULL;
    CHECK(is_in_run() && getaddrinfo("nobody.invalid", NULL, NULL, &found) != 0 && took(0));
}

static void localhost(void)
{
    (void)usleep(1000);
    SHOW(join(tcp_socket(), address_at("localhost", "7000")));
    (void)sleep(2);
}

int main(int argc, char **argv)
{
    static const struct part parts[] = {PART(timeouts),    PART(resets),
                                        PART(full_buffer), PART(options),
                                        PART(file),        PART(ports),
                                        PART(abstract),    PART(interface),
                                        PART(udp),         PART(udp_errors),
                                        PART(paths),       PART(stale),
                                        PART(sink),        PART(keepalive),
                                        PART(unanswered),  PART(handshake),
                                        PART(back_off),    PART(udp_sink),
                                        PART(udp_source),  PART(unknown_host),
                                        PART(localhost),   {0}};
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    return run_part(parts, argc, argv);
}
