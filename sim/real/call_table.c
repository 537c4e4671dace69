/* SPDX-License-Identifier: MIT
 *
 * call_table.c - what becomes of each system call. The seccomp filter, the handlers and the messages all read this.
 *
 * To add a call, give it a row here. If it needs a handler, declare that in call_table_part.h. A call without a row
 * fails with ENOSYS, and the run then cannot count as harmless. The compiler refuses a misspelt name, and warns of a
 * second row for one call.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT

/* clang-format off */
#define HANDLED_BY(call, handler)   [SYS_##call] = {#call, .treatment = CALL_HANDLED, .handle = (handler)}
#define HANDLED(call)               [SYS_##call] = {#call, .treatment = CALL_HANDLED, .handle = call_##call}
#define MAPS_MEMORY(call)           [SYS_##call] = {#call, .treatment = CALL_MAPS_MEMORY, .handle = call_##call}
#define ALLOWED(call)               [SYS_##call] = {#call, .treatment = CALL_ALLOWED}
#define IGNORED(call)               [SYS_##call] = {#call, .treatment = CALL_IGNORED}
#define OPTIONAL(call)              [SYS_##call] = {#call, .treatment = CALL_OPTIONAL}
#define ACCEPTED(call)              [SYS_##call] = {#call, .treatment = CALL_HANDLED, .handle = call_pretend}
#define REFUSED(call)               [SYS_##call] = {#call, .treatment = CALL_HANDLED, .handle = call_refuse}
#define LACKING(call)               [SYS_##call] = {#call, .treatment = CALL_LACKING}
#define ON_FILE(call, handler, ...) [SYS_##call] = {#call, CALL_HANDLED, handler, {__VA_ARGS__}}

/* The numbers count the call's arguments from 0. */
#define PATH(path, link)             {NO_ARG, path, NO_ARG, link}
#define PATH_AT(folder, link, flags) {folder, (folder) + 1, flags, link}
#define DESCRIPTOR                   {0, NO_ARG, NO_ARG, LINK_KEPT}

const struct call_row call_table[CALL_NUMBERS] = {
    /* Calls with a path. The overlay decides which file they get. */
    ON_FILE(open, call_open, {NO_ARG, 0, 1, LINK_BY_OPEN_FLAGS}),
    ON_FILE(openat, call_open, PATH_AT(0, LINK_BY_OPEN_FLAGS, 2)),
    ON_FILE(creat, call_creat, PATH(0, LINK_FOLLOWED)),
    ON_FILE(execve, call_execve, PATH(0, LINK_FOLLOWED)),
    ON_FILE(execveat, call_execve, PATH_AT(0, LINK_FOLLOWED, 4)),
    ON_FILE(chdir, call_chdir, PATH(0, LINK_FOLLOWED)),
    ON_FILE(inotify_add_watch, call_inotify_add_watch, PATH(1, LINK_FOLLOWED)),
    ON_FILE(stat, call_stat, PATH(0, LINK_FOLLOWED)),
    ON_FILE(lstat, call_stat, PATH(0, LINK_KEPT)),
    ON_FILE(fstat, call_stat, DESCRIPTOR),
    ON_FILE(newfstatat, call_stat, PATH_AT(0, LINK_FOLLOWED, 3)),
    ON_FILE(statx, call_stat, PATH_AT(0, LINK_FOLLOWED, 2)),
    ON_FILE(access, call_access, PATH(0, LINK_FOLLOWED)),
    ON_FILE(faccessat, call_access, PATH_AT(0, LINK_FOLLOWED, NO_ARG)),
    ON_FILE(faccessat2, call_access, PATH_AT(0, LINK_FOLLOWED, 3)),
    ON_FILE(readlink, call_readlink, PATH(0, LINK_KEPT)),
    ON_FILE(readlinkat, call_readlink, PATH_AT(0, LINK_KEPT, NO_ARG)),
    ON_FILE(statfs, call_statfs, PATH(0, LINK_FOLLOWED)),
    ON_FILE(fstatfs, call_statfs, DESCRIPTOR),
    ON_FILE(getxattr, call_look, PATH(0, LINK_FOLLOWED)),
    ON_FILE(lgetxattr, call_look, PATH(0, LINK_KEPT)),
    ON_FILE(listxattr, call_look, PATH(0, LINK_FOLLOWED)),
    ON_FILE(llistxattr, call_look, PATH(0, LINK_KEPT)),
    ON_FILE(chmod, call_change, PATH(0, LINK_FOLLOWED)),
    ON_FILE(fchmod, call_change, DESCRIPTOR),
    ON_FILE(fchmodat, call_change, PATH_AT(0, LINK_FOLLOWED, NO_ARG)),
    ON_FILE(fchmodat2, call_change, PATH_AT(0, LINK_FOLLOWED, 3)),
    ON_FILE(chown, call_change, PATH(0, LINK_FOLLOWED)),
    ON_FILE(lchown, call_change, PATH(0, LINK_KEPT)),
    ON_FILE(fchown, call_change, DESCRIPTOR),
    ON_FILE(fchownat, call_change, PATH_AT(0, LINK_FOLLOWED, 4)),
    ON_FILE(setxattr, call_change, PATH(0, LINK_FOLLOWED)),
    ON_FILE(lsetxattr, call_change, PATH(0, LINK_KEPT)),
    ON_FILE(fsetxattr, call_change, DESCRIPTOR),
    ON_FILE(removexattr, call_change, PATH(0, LINK_FOLLOWED)),
    ON_FILE(lremovexattr, call_change, PATH(0, LINK_KEPT)),
    ON_FILE(fremovexattr, call_change, DESCRIPTOR),
    ON_FILE(truncate, call_touch, PATH(0, LINK_FOLLOWED)),
    ON_FILE(utime, call_touch, PATH(0, LINK_FOLLOWED)),
    ON_FILE(utimes, call_touch, PATH(0, LINK_FOLLOWED)),
    ON_FILE(futimesat, call_touch, PATH_AT(0, LINK_FOLLOWED, NO_ARG)),
    ON_FILE(utimensat, call_touch, PATH_AT(0, LINK_FOLLOWED, 3)),
    ON_FILE(mkdir, call_make, PATH(0, LINK_IS_ENTRY)),
    ON_FILE(mkdirat, call_make, PATH_AT(0, LINK_IS_ENTRY, NO_ARG)),
    ON_FILE(mknod, call_make, PATH(0, LINK_IS_ENTRY)),
    ON_FILE(mknodat, call_make, PATH_AT(0, LINK_IS_ENTRY, NO_ARG)),
    ON_FILE(symlink, call_make, PATH(1, LINK_IS_ENTRY)),
    ON_FILE(symlinkat, call_make, PATH_AT(1, LINK_IS_ENTRY, NO_ARG)),
    ON_FILE(link, call_link, PATH(0, LINK_KEPT), PATH(1, LINK_IS_ENTRY)),
    ON_FILE(linkat, call_link, PATH_AT(0, LINK_KEPT, 4), PATH_AT(2, LINK_IS_ENTRY, NO_ARG)),
    ON_FILE(unlink, call_remove, PATH(0, LINK_IS_ENTRY)),
    ON_FILE(unlinkat, call_remove, PATH_AT(0, LINK_IS_ENTRY, 2)),
    ON_FILE(rmdir, call_remove, PATH(0, LINK_IS_ENTRY)),
    ON_FILE(rename, call_rename, PATH(0, LINK_IS_ENTRY), PATH(1, LINK_IS_ENTRY)),
    ON_FILE(renameat, call_rename, PATH_AT(0, LINK_IS_ENTRY, NO_ARG), PATH_AT(2, LINK_IS_ENTRY, NO_ARG)),
    ON_FILE(renameat2, call_rename, PATH_AT(0, LINK_IS_ENTRY, 4), PATH_AT(2, LINK_IS_ENTRY, NO_ARG)),

    /* Calls that wait, read a clock, draw random numbers, write, name a process or use the network. */
    HANDLED(clock_gettime), HANDLED(gettimeofday), HANDLED(time), HANDLED(times), HANDLED(getrusage),
    HANDLED(nanosleep), HANDLED(clock_nanosleep), HANDLED(pause), HANDLED(sched_yield), HANDLED(alarm),
    HANDLED(setitimer), HANDLED(getitimer), HANDLED(timer_create), HANDLED(timer_settime), HANDLED(timer_gettime),
    HANDLED(timer_delete), HANDLED(timerfd_create), HANDLED(timerfd_settime), HANDLED(timerfd_gettime), HANDLED(futex),
    HANDLED(poll), HANDLED(ppoll), HANDLED(select), HANDLED(pselect6), HANDLED(epoll_wait), HANDLED(rt_sigsuspend),
    HANDLED(rt_sigtimedwait), HANDLED(wait4), HANDLED(waitid), HANDLED(flock), HANDLED(fcntl),
    HANDLED(read), HANDLED(readv), HANDLED(recvfrom), HANDLED(recvmsg), HANDLED(write), HANDLED(writev),
    HANDLED(sendto), HANDLED(sendmsg), HANDLED(socket), HANDLED(bind), HANDLED(connect), HANDLED(accept),
    HANDLED(accept4), HANDLED(getsockname), HANDLED(getpeername), HANDLED(setsockopt), HANDLED(getsockopt),
    HANDLED(listen), HANDLED(shutdown), HANDLED(sendmmsg), HANDLED(recvmmsg), HANDLED(sendfile),
    HANDLED(getpid), HANDLED(gettid), HANDLED(getppid), HANDLED(setpgid), HANDLED(kill),
    HANDLED(tkill), HANDLED(tgkill), HANDLED(clone), HANDLED(exit), HANDLED(prctl), HANDLED(getrandom), HANDLED(uname),
    HANDLED(sysinfo), HANDLED(sched_getaffinity), HANDLED(getcpu), HANDLED(getpriority), HANDLED(sched_getparam),
    HANDLED(shmget), HANDLED(getcwd), HANDLED(getdents), HANDLED(setuid), HANDLED(exit_group), HANDLED(signalfd),
    HANDLED_BY(epoll_pwait, call_epoll_wait), HANDLED_BY(socketpair, call_socket), HANDLED_BY(getpgid, call_with_id),
    HANDLED_BY(getsid, call_with_id), HANDLED_BY(getpgrp, call_getppid), HANDLED_BY(setsid, call_getppid),
    HANDLED_BY(shmat, call_shm_use), HANDLED_BY(shmctl, call_shm_use), HANDLED_BY(pwrite64, call_write_file),
    HANDLED_BY(pwritev, call_write_file), HANDLED_BY(ftruncate, call_write_file), HANDLED_BY(getdents64, call_getdents),
    HANDLED_BY(setreuid, call_setuid), HANDLED_BY(setresuid, call_setuid), HANDLED_BY(setfsuid, call_setuid),
    HANDLED_BY(copy_file_range, call_write_file), HANDLED_BY(fallocate, call_write_file),
    HANDLED_BY(signalfd4, call_signalfd), HANDLED_BY(prlimit64, call_with_id),

    /* These need their handler only if address randomisation cannot be switched off. */
    MAPS_MEMORY(mmap), MAPS_MEMORY(mremap), MAPS_MEMORY(brk),

    /* This needs its handler only in a process that locks a shared file. See calls_stop_at_close(). */
    [SYS_close] = {"close", .treatment = CALL_ALLOWED, .handle = call_close},

    /* The filter decides by the request. See calls.c. */
    HANDLED(ioctl),

    /* These do none of the above. */
    ALLOWED(close_range), ALLOWED(dup), ALLOWED(dup2), ALLOWED(dup3), ALLOWED(pipe), ALLOWED(pipe2),
    ALLOWED(eventfd), ALLOWED(eventfd2), ALLOWED(memfd_create),
    ALLOWED(epoll_create), ALLOWED(epoll_create1), ALLOWED(epoll_ctl), ALLOWED(inotify_init), ALLOWED(inotify_init1),
    ALLOWED(inotify_rm_watch), ALLOWED(lseek), ALLOWED(pread64),
    ALLOWED(preadv), ALLOWED(fadvise64), ALLOWED(readahead),
    ALLOWED(fchdir), ALLOWED(umask), ALLOWED(fgetxattr), ALLOWED(flistxattr), ALLOWED(mprotect), ALLOWED(munmap),
    ALLOWED(madvise), ALLOWED(mincore), ALLOWED(msync), ALLOWED(mlock), ALLOWED(mlock2), ALLOWED(munlock),
    ALLOWED(mlockall), ALLOWED(munlockall), ALLOWED(shmdt), ALLOWED(membarrier), ALLOWED(pkey_mprotect), ALLOWED(mseal),
    ALLOWED(fork), ALLOWED(vfork), ALLOWED(arch_prctl), ALLOWED(set_tid_address),
    ALLOWED(set_robust_list), ALLOWED(rt_sigaction), ALLOWED(rt_sigprocmask), ALLOWED(rt_sigreturn),
    ALLOWED(rt_sigpending), ALLOWED(sigaltstack), ALLOWED(restart_syscall), ALLOWED(getrlimit), ALLOWED(setrlimit),
    ALLOWED(getuid), ALLOWED(geteuid), ALLOWED(getgid), ALLOWED(getegid), ALLOWED(getresuid), ALLOWED(getresgid),
    ALLOWED(getgroups), ALLOWED(capget), ALLOWED(setgid), ALLOWED(setregid), ALLOWED(setresgid), ALLOWED(setgroups),
    ALLOWED(setfsgid), ALLOWED(clock_getres), ALLOWED(sched_get_priority_max), ALLOWED(sched_get_priority_min),

    /* These return 0, which is right: a crash loses no written data, and scheduling has its default settings. */
    IGNORED(fsync), IGNORED(fdatasync), IGNORED(sync), IGNORED(syncfs), IGNORED(sync_file_range),
    IGNORED(sched_getscheduler), IGNORED(ioprio_get),

    /* Runtimes try these first, and fall back on older calls that do the same. */
    OPTIONAL(clone3), OPTIONAL(rseq), OPTIONAL(io_uring_setup), OPTIONAL(epoll_pwait2), OPTIONAL(pidfd_open),
    OPTIONAL(openat2), OPTIONAL(get_mempolicy), OPTIONAL(pkey_alloc), OPTIONAL(pkey_free),

    /* Most programs do without these. They return 0 or ENOSYS, and the answer names them. */
    ACCEPTED(sched_setaffinity), ACCEPTED(sched_setparam), ACCEPTED(sched_setscheduler), ACCEPTED(setpriority),
    ACCEPTED(ioprio_set), ACCEPTED(timer_getoverrun),
    REFUSED(io_setup), REFUSED(splice), REFUSED(tee), REFUSED(preadv2), REFUSED(pwritev2), REFUSED(futex_waitv),
    REFUSED(set_mempolicy), REFUSED(mbind), REFUSED(perf_event_open), REFUSED(sched_getattr), REFUSED(sched_setattr),
    REFUSED(personality), REFUSED(name_to_handle_at),

    /* These have a row only so that the message can name them. */
    LACKING(semget), LACKING(semop), LACKING(semctl), LACKING(msgget), LACKING(msgsnd), LACKING(msgrcv),
    LACKING(msgctl), LACKING(ptrace), LACKING(syslog), LACKING(capset), LACKING(rt_sigqueueinfo), LACKING(ustat),
    LACKING(sysfs), LACKING(sched_rr_get_interval), LACKING(vhangup), LACKING(modify_ldt), LACKING(pivot_root),
    LACKING(adjtimex), LACKING(chroot), LACKING(acct), LACKING(settimeofday), LACKING(mount), LACKING(umount2),
    LACKING(swapon), LACKING(swapoff), LACKING(reboot), LACKING(sethostname), LACKING(setdomainname), LACKING(iopl),
    LACKING(ioperm), LACKING(init_module), LACKING(delete_module), LACKING(quotactl), LACKING(set_thread_area),
    LACKING(io_destroy), LACKING(io_getevents), LACKING(io_submit), LACKING(io_cancel), LACKING(get_thread_area),
    LACKING(remap_file_pages), LACKING(semtimedop), LACKING(clock_settime), LACKING(mq_open), LACKING(mq_unlink),
    LACKING(mq_timedsend), LACKING(mq_timedreceive), LACKING(mq_notify), LACKING(mq_getsetattr), LACKING(kexec_load),
    LACKING(add_key), LACKING(request_key), LACKING(keyctl), LACKING(migrate_pages), LACKING(unshare),
    LACKING(get_robust_list), LACKING(vmsplice), LACKING(move_pages), LACKING(rt_tgsigqueueinfo),
    LACKING(fanotify_init), LACKING(fanotify_mark), LACKING(open_by_handle_at), LACKING(clock_adjtime), LACKING(setns),
    LACKING(process_vm_readv), LACKING(process_vm_writev), LACKING(kcmp), LACKING(finit_module), LACKING(seccomp),
    LACKING(kexec_file_load), LACKING(bpf), LACKING(userfaultfd), LACKING(pidfd_send_signal), LACKING(pidfd_getfd),
    LACKING(landlock_create_ruleset),
};
/* clang-format on */

#endif
