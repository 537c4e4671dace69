/* SPDX-License-Identifier: MIT
 *
 * engine.h - the engine for real programs, which runs them unmodified and in virtual time. Start here.
 *
 * The engine is a discrete-event simulator whose processes are real. It intercepts their system calls with seccomp and
 * ptrace, runs one thread at a time, and supplies their clocks, random numbers, network and view of the files. Its
 * input is a plan (plan.h), and its output a list of events (events.h). scenarios/src/real makes the plan and judges
 * the events. In this folder, "the kernel" is Linux, and a *node* is one command with all its processes.
 *
 *     fencepost                  untraced; it reads the file, and writes all output
 *       |- cleaner               removes the temporary folder when all the others have gone
 *       `- engine, one a run     the simulator: it owns time, the network and the faults
 *            `- sh -c COMMAND    one for each node, traced, and so are all its children
 *
 * A *workspace* is what the runs of one command share. It has a number of *slots*, and each plays one run at a time.
 *
 * Example: at 2s, node w1 sends SET to Redis. The plan pauses w1 for 20s before that request.
 *
 *  1. w1 calls write(). The seccomp filter stops the thread, and calls.c passes the call to its handler.
 *  2. The handler (net/calls_io.c) copies the bytes from w1's memory, and faults.c finds that they trigger the fault.
 *     The thread is rewound to before its call, and w1 is paused.
 *  3. The other nodes run. Whenever all threads wait, engine.c advances the time to the next deadline.
 *  4. At 22s, w1 repeats its write(). net/tcp.c records a REAL_SENDS event, and queues a packet.
 *  5. At 22.001s, the engine writes the bytes into Redis' socket. Redis repeats its epoll_wait(), which now succeeds.
 *
 * The files:
 *
 *     plan.h, events.h, events.c   the input and the output of a run
 *     workspace.c, folders.c       this interface, and the temporary folder (workspace_part.h)
 *     environment.c                the programs' environment variables
 *     engine_part.h                the state of a run, and how to write a handler. Read this next
 *     engine.c, faults.c           the main loop and its limits; the faults
 *     nodes.c, processes.c         starting and killing nodes; naming their processes
 *     threads.c, tracee.c          the ptrace loop; access to a stopped thread
 *     call_table.c, calls.c        a row for each system call; the seccomp filter and the dispatch
 *     calls_*.c, timers.c          the handlers for memory, processes, time, waits and timers
 *     output.c                     printed lines
 *     vdso.c, x86_64.c             reading clocks without a system call; all that depends on the processor
 *     files/                       the copy-on-write view of all files, file locks and /proc (overlay_part.h)
 *     net/                         virtual TCP and UDP, and the handlers that read and write (net_part.h)
 */
#ifndef FENCEPOST_SIM_LINUX_ENGINE_H
#define FENCEPOST_SIM_LINUX_ENGINE_H

#include "sim/real/plan.h"

#if defined(__linux__) && defined(__x86_64__) && !defined(__ILP32__)
#define ENGINE_IS_BUILT 1
#else
#define ENGINE_IS_BUILT 0 /* then workspace_open() fails, and says why */
#endif

enum { SLOTS_MAX = 64 };

struct workspace;

/* `path` is the scenario's file. `user` is for root: NULL means `nobody`. The plan outlives the workspace.
 * NULL: see the problem. */
struct workspace *workspace_open(const struct real_plan *plan, const char *path, const char *user, uint32_t slots,
                                 struct real_problem *problem);
/* Ends all runs, and returns when the temporary folder is gone. */
void workspace_close(struct workspace *w);
/* If programs run as another user, who cannot enter the scenario's folder or a search path: that folder. */
const char *workspace_closed_folder(const struct workspace *w);

/* Starts a run in a free slot. False: see errno. */
bool slot_start(struct workspace *w, uint32_t slot, const struct real_plan *plan);
/* A slot whose run is over, or NONE32 after this time or a signal. */
uint32_t slot_wait(struct workspace *w, ns longest);
/* Frees the slot, and ends its run if that is still under way. The caller frees the run. NULL: no memory. */
struct real_run *slot_take(struct workspace *w, uint32_t slot);

#endif
