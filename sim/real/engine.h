/* SPDX-License-Identifier: MIT
 *
 * engine.h - runs unmodified programs in virtual time, with ptrace and seccomp. Start here.
 *
 *     fencepost                  untraced; it reads the file, and writes all output
 *       |- cleaner               removes the temporary folder when all the others have gone
 *       `- engine, one a run     the simulator: it owns time, the network and the faults
 *            `- sh -c COMMAND    one for each node, traced, and so are all its children
 *
 * A workspace is what the runs of one command share. It has a number of slots, and each plays one run at a time.
 * engine_part.h says how a run is played, and files/overlay_part.h how it leaves the user's files alone.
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
