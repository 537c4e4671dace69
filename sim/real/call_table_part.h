/* SPDX-License-Identifier: MIT
 *
 * call_table_part.h - the rows of call_table.c, and the handlers that they name.
 */
#ifndef FENCEPOST_SIM_LINUX_CALL_TABLE_PART_H
#define FENCEPOST_SIM_LINUX_CALL_TABLE_PART_H

#include <sys/syscall.h>

/* A handler returns whether the thread is resumed or stays parked. If the handler has done nothing, the kernel runs
 * the call as it was made. */
enum next { GOES_ON, STOPS };
struct thread;
typedef enum next call_handler(struct thread *t);

/* call_table.c explains each treatment above its rows. */
enum call_treatment { CALL_LACKING, CALL_HANDLED, CALL_MAPS_MEMORY, CALL_ALLOWED, CALL_IGNORED, CALL_OPTIONAL };

/* What a call does if the last part of its path is a symbolic link. */
enum last_link {
    LINK_FOLLOWED, /* unless its flags have AT_SYMLINK_NOFOLLOW */
    LINK_KEPT,     /* unless its flags have AT_SYMLINK_FOLLOW, or the path ends with a slash */
    LINK_IS_ENTRY, /* it makes, moves or removes that name, so it never follows */
    LINK_BY_OPEN_FLAGS
};

enum { NO_ARG = -1, CALL_NUMBERS = 512 };

/* Which arguments of a call name a file. */
struct path_argument {
    int folder; /* the descriptor at which a relative path starts. Without a path, it is the file itself */
    int path, flags;
    enum last_link link;
};

struct call_row {
    const char *name; /* NULL: there is no row for this number */
    enum call_treatment treatment;
    call_handler *handle;
    struct path_argument path[2];
};
extern const struct call_row call_table[CALL_NUMBERS];

call_handler call_clock_gettime, call_gettimeofday, call_time, call_times, call_getrusage, call_nanosleep,
    call_clock_nanosleep, call_pause, call_sched_yield, call_alarm, call_setitimer, call_getitimer, call_timer_create,
    call_timer_settime, call_timer_gettime, call_timer_delete, call_timerfd_create, call_timerfd_settime,
    call_timerfd_gettime, call_futex, call_poll, call_ppoll, call_select, call_pselect6, call_epoll_wait,
    call_rt_sigsuspend, call_rt_sigtimedwait, call_wait4, call_waitid, call_flock, call_fcntl, call_read, call_readv,
    call_recvfrom, call_recvmsg, call_write, call_writev, call_sendto, call_sendmsg, call_socket, call_bind,
    call_connect, call_accept, call_accept4, call_getsockname, call_getpeername, call_setsockopt, call_getsockopt,
    call_getpid, call_gettid, call_getppid, call_setpgid, call_kill, call_tkill, call_tgkill, call_clone, call_exit,
    call_prctl, call_getrandom, call_uname, call_sysinfo, call_sched_getaffinity, call_getcpu, call_getpriority,
    call_sched_getparam, call_shmget, call_getcwd, call_getdents, call_setuid, call_mmap, call_mremap, call_brk,
    call_with_id, call_shm_use, call_write_file, call_open, call_creat, call_execve, call_chdir, call_inotify_add_watch,
    call_stat, call_access, call_readlink, call_look, call_change, call_touch, call_make, call_link, call_remove,
    call_rename, call_close, call_signalfd, call_exit_group, call_statfs;

call_handler call_refuse, call_pretend;
call_handler call_listen, call_shutdown, call_sendmmsg, call_recvmmsg, call_sendfile, call_ioctl;

/* Calls that an older libc does not know. */
#ifndef SYS_statx
#define SYS_statx 332
#endif
#ifndef SYS_rseq
#define SYS_rseq 334
#endif
#ifndef SYS_pidfd_send_signal
#define SYS_pidfd_send_signal 424
#endif
#ifndef SYS_io_uring_setup
#define SYS_io_uring_setup 425
#endif
#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif
#ifndef SYS_clone3
#define SYS_clone3 435
#endif
#ifndef SYS_close_range
#define SYS_close_range 436
#endif
#ifndef SYS_openat2
#define SYS_openat2 437
#endif
#ifndef SYS_pidfd_getfd
#define SYS_pidfd_getfd 438
#endif
#ifndef SYS_faccessat2
#define SYS_faccessat2 439
#endif
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif
#ifndef SYS_landlock_create_ruleset
#define SYS_landlock_create_ruleset 444
#endif
#ifndef SYS_landlock_add_rule
#define SYS_landlock_add_rule 445
#endif
#ifndef SYS_landlock_restrict_self
#define SYS_landlock_restrict_self 446
#endif
#ifndef SYS_futex_waitv
#define SYS_futex_waitv 449
#endif
#ifndef SYS_fchmodat2
#define SYS_fchmodat2 452
#endif
#ifndef SYS_mseal
#define SYS_mseal 462
#endif

#endif
