/* SPDX-License-Identifier: MIT
 *
 * interrupt.h - Ctrl-C and --time. Every loop that plays many runs asks interrupted() between two of them.
 */
#ifndef FENCEPOST_FUZZ_INTERRUPT_H
#define FENCEPOST_FUZZ_INTERRUPT_H

#include <signal.h>

#include "fuzz/workers/bench_clock.h"
#include "sim/base/base.h"

extern volatile sig_atomic_t interrupt_signal; /* 0: none has come */

/* Notes SIGINT, SIGTERM and SIGHUP from now on, instead of dying of them. */
void interrupt_listen(void);
static inline bool interrupted(void) { return interrupt_signal != 0; }

static inline ns machine_now(void) { return (ns)bench_elapsed_ns(); } /* only for --time and progress */
extern ns time_limit;                                                 /* on that clock; NS_NEVER: there is none */
static inline bool time_is_up(void) { return time_limit != NS_NEVER && machine_now() >= time_limit; }
static inline bool must_stop(void) { return interrupted() || time_is_up(); }

#endif
