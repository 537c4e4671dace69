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
 */
#ifndef FENCEPOST_MODEL_CUSTOM_LOCK_H
#define FENCEPOST_MODEL_CUSTOM_LOCK_H

#include "model/state.h"

struct section_run { /* one a client; all zero outside a section */
    ns slept_before; /* how long its machine had been suspended when the lease began */
    uint32_t read;   /* 1: it has read `monotonic` for a `hold for`, so the lease begins with its next request */
    uint32_t begun;  /* 1: there was such a request */
    uint32_t caller; /* the `acquire` or `release`, counted from the start of the program */
    uint16_t lock;
    uint8_t section; /* enum lock_section */
    uint8_t error;   /* 1 + what the caller fails with after `to release`; 0: nothing */
};
_Static_assert(sizeof(struct section_run) == 24, "struct section_run has no padding");

struct hold {  /* one a client and lock */
    ns rhythm; /* of its renewals */
    uint32_t timer;
    uint32_t running; /* 1: the rules count it as a grant */
    uint64_t session; /* its number after `hold while`, else 0 */
};
_Static_assert(sizeof(struct hold) == 24, "struct hold has no padding");

static inline struct hold *hold_of(const struct m *m, uint16_t client, uint16_t lock)
{
    ASSERT(is_custom(m->p, lock));
    return &m->holds[client * m->p->n_locks + lock];
}

static inline bool in_section(const struct m *m, uint16_t client)
{
    return m->p->has_custom && m->sections[client].section != SECTION_NONE;
}

/* custom_lock.c */
void custom_acquire(struct m *m, uint16_t client, const struct instr *k);
void custom_release(struct m *m, uint16_t client, const struct instr *k, uint16_t owner);
void custom_renew(struct m *m, uint16_t keeper);                       /* begins a renewal that is due, if it is idle */
void custom_stop_renewal(struct m *m, uint16_t keeper, uint16_t lock); /* if one is under way */
void custom_time_is_up(struct m *m, uint16_t client, uint16_t lock);   /* T_GIVE_UP */
void custom_left(struct m *m, uint16_t client);                        /* an `acquire` or `release` has failed */
void custom_crashed(struct m *m, uint16_t client);
void custom_digest(const struct m *m, uint16_t client, struct hasher *h);
const struct instr *section_caller(const struct m *m, uint16_t client);
bool section_only_tries(const struct m *m, uint16_t client); /* it is in the attempt of an `acquire try` */
void act_hold(struct m *m, uint16_t client, const struct instr *k);
void act_return(struct m *m, uint16_t client);
void section_sends(struct m *m, uint16_t client); /* a step of a section makes a request */
/* The section succeeds: the process holds the lock for `length`, and believes so for `trust`. k is the OP_HOLD. */
void section_holds(struct m *m, uint16_t client, const struct instr *k, ns length, ns trust);
void section_failed(struct m *m, uint16_t client, enum error e);    /* no handler of the section takes it */
void section_interrupt(struct m *m, uint16_t client, enum error e); /* the caller has to fail with it */

/* hold.c: the grant as the rules see it. `client` is a program thread. */
void hold_grant(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length, uint32_t line);
void hold_extend(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length);
void hold_trust(struct m *m, uint16_t client, uint16_t lock, ns length); /* what the holder believes from now on */
void hold_expire(struct m *m, uint16_t client, uint16_t lock);           /* its timer has fired or was stopped */
void hold_free(struct m *m, uint16_t client, uint16_t lock, uint32_t line);
bool hold_runs(const struct m *m, uint16_t lock, uint16_t process);

/* keeper.c: how `to renew` ended */
void keeper_held(struct m *m, uint16_t client, uint16_t lock);
void keeper_lost(struct m *m, uint16_t client, uint16_t resource, enum error e);
void keeper_missed(struct m *m, uint16_t client, uint16_t lock, enum error e);

#endif
