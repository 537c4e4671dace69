/* SPDX-License-Identifier: MIT
 *
 * custom_lock.h - a lock whose protocol is written in the scenario, in three *sections*: `to acquire`, `to renew` and
 * `to release`.
 *
 * The sections are compiled as subroutines after each program that uses the lock, and each ends with an OP_RETURN. The
 * program's thread runs `to acquire` and `to release`. Its *keeper* (the renewal thread) runs `to renew`, on the same
 * variables. No service grants such a lock. Instead a section succeeds with the step `hold`, which records the events
 * that a service would record.
 *
 * The *grant* that the rules see can be shorter than the client believes:
 *
 *  - `hold for ttl - (monotonic - start)` misses a suspension of the machine, while the server's lease runs on. So the
 *    grant is shortened by the time suspended since the request.
 *  - With `anyway` or `trust`, an attempt succeeds even if its lease is over. The rules then see no grant.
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
/* stops the `within` timer of an `acquire` or `release` */
void custom_left(struct m *m, uint16_t client);
void custom_crashed(struct m *m, uint16_t client);
const struct instr *section_caller(const struct m *m, uint16_t client);
bool section_only_tries(const struct m *m, uint16_t client); /* it is in the attempt of an `acquire try` */
void section_sends(struct m *m, uint16_t client);            /* a step of a section makes a request */
/* The section succeeds: the process holds the lock for `length`, and believes so for `trust`. k is the OP_HOLD. */
void section_holds(struct m *m, uint16_t client, const struct instr *k, ns length, ns trust);
void section_failed(struct m *m, uint16_t client, enum error e);    /* no handler in the section catches e */
void section_interrupt(struct m *m, uint16_t client, enum error e); /* the `acquire` or `release` will fail with e */

/* step_lock.c: the thread has acquired a re-entrant lock that it held already, and goes on. */
void acquired_again(struct m *m, uint16_t client, uint16_t lock);

/* keeper.c */
void keeper_start(struct m *m, uint16_t client, uint16_t resource); /* without a `keep` step */
/* How `to renew` ended. */
void keeper_held(struct m *m, uint16_t client, uint16_t lock);
void keeper_lost(struct m *m, uint16_t client, uint16_t resource, enum error e);
void keeper_missed(struct m *m, uint16_t client, uint16_t lock, enum error e);

#endif
