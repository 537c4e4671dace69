/* SPDX-License-Identifier: MIT
 *
 * interrupt.h - Ctrl-C. Every loop that plays many runs asks interrupted() between two of them.
 */
#ifndef FENCEPOST_FUZZ_INTERRUPT_H
#define FENCEPOST_FUZZ_INTERRUPT_H

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>

extern volatile sig_atomic_t interrupt_signal; /* 0: none has come */

/* Notes SIGINT, SIGTERM and SIGHUP from now on, instead of dying of them. */
void interrupt_listen(void);
static inline bool interrupted(void) { return interrupt_signal != 0; }

extern bool (*time_is_up)(void); /* of a command with --time; else NULL */
static inline bool must_stop(void) { return interrupted() || (time_is_up != NULL && time_is_up()); }

#endif
