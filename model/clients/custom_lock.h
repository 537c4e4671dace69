/* SPDX-License-Identifier: MIT
 *
 * custom_lock.h - a lock whose protocol is written in the scenario: `to acquire`, `to renew`, `to release`.
 *
 * The three sections are subroutines behind each program that uses the lock. Each ends with an OP_RETURN.
 * The program's thread runs `to acquire` and `to release`. Its keeper runs `to renew`, on the same variables.
 * No service grants such a lock: `hold` writes the events that a service would write, in the lock's name.
 *
 * `hold for ttl - (monotonic - start)` misses a suspension, but the server's lease runs on. So the grant is shorter by
 * the time slept since the request, and only the client's belief is as long as it has computed.
 * With `anyway` or `trust`, an attempt whose lease is over succeeds too. The rules then see no grant.
 */
#ifndef FENCEPOST_MODEL_CUSTOM_LOCK_H
#define FENCEPOST_MODEL_CUSTOM_LOCK_H

#include "model/world/custom_grant.h"

/* custom_lock.c */
void custom_acquire(struct m *m, uint16_t client, const struct instr *k);
void custom_release(struct m *m, uint16_t client, const struct instr *k, uint16_t owner);
void custom_renew(struct m *m, uint16_t keeper);                       /* begins a renewal that is due, if it is idle */
void custom_stop_renewal(struct m *m, uint16_t keeper, uint16_t lock); /* if one is under way */
void custom_time_is_up(struct m *m, uint16_t client, uint16_t lock);   /* T_GIVE_UP */
void custom_left(struct m *m, uint16_t client);                        /* an `acquire` or `release` has failed */
void custom_crashed(struct m *m, uint16_t client);
const struct instr *section_caller(const struct m *m, uint16_t client);
bool section_only_tries(const struct m *m, uint16_t client); /* it is in the attempt of an `acquire try` */
void section_sends(struct m *m, uint16_t client);            /* a step of a section makes a request */
/* The section succeeds: the process holds the lock for `length`, and believes so for `trust`. k is the OP_HOLD. */
void section_holds(struct m *m, uint16_t client, const struct instr *k, ns length, ns trust);
void section_failed(struct m *m, uint16_t client, enum error e);    /* no handler of the section takes it */
void section_interrupt(struct m *m, uint16_t client, enum error e); /* the caller has to fail with it */

/* step_lock.c: the thread has acquired a re-entrant lock that it held already, and goes on. */
void acquired_again(struct m *m, uint16_t client, uint16_t lock);

/* keeper.c */
void keeper_start(struct m *m, uint16_t client, uint16_t resource); /* without a `keep` step */
/* How `to renew` ended. */
void keeper_held(struct m *m, uint16_t client, uint16_t lock);
void keeper_lost(struct m *m, uint16_t client, uint16_t resource, enum error e);
void keeper_missed(struct m *m, uint16_t client, uint16_t lock, enum error e);

#endif
