/* SPDX-License-Identifier: MIT
 *
 * shutdown.h - how the programs of a node react to the SIGTERM of a deployment. sim/fault.c keeps the grace period.
 *
 *     SIGTERM --- each thread runs its `on sigterm` once ---> `exit`, or all programs have ended ---> restart after 1s
 *
 *  1. The signal is like a cancelled context. It stays pending for a thread until that comes to a step that an
 *     `on sigterm` covers, and then interrupts this step.
 *  2. A *hook* is a thread whose program is only an `on sigterm` block. It has ended at once, and the signal starts it
 *     again.
 *  3. The threads of a protocol, such as a queue's heartbeat, are daemon threads: they keep no process alive.
 */
#ifndef FENCEPOST_MODEL_SHUTDOWN_H
#define FENCEPOST_MODEL_SHUTDOWN_H

#include "model/world/state.h"

/* Members of struct sim_model. */
bool shutdown_has_programs(struct sim *s, uint16_t process);
void shutdown_begins(struct sim *s, uint16_t process);

/* Returns whether the thread had a pending signal, and has left its step for `on sigterm`. */
bool shutdown_interrupts(struct m *m, uint16_t client);
void shutdown_signal_arrives(struct m *m, uint16_t client);
void shutdown_program_ends(struct m *m, uint16_t process);

#endif
