/* SPDX-License-Identifier: MIT
 *
 * custom_grant.h - the state of a custom lock, whose protocol is written in the scenario. model/clients/custom_lock.h
 * has the terms.
 *
 * struct section_run says which section a thread is in. struct hold is the grant as the rules see it. `lead` and
 * `served by` use such grants too, because they also have no built-in server that records them.
 */
#ifndef FENCEPOST_MODEL_HOLD_H
#define FENCEPOST_MODEL_HOLD_H

#include "model/world/state.h"

struct section_run {   /* one for each client; all zero outside a section */
    ns slept_before;   /* how long its machine had been suspended when the lease began */
    uint8_t read;      /* 1: it has read `monotonic` for a `hold for`, so the lease begins with its next request */
    uint8_t begun;     /* 1: there was such a request */
    uint8_t asked;     /* 1: this attempt has made a request */
    uint8_t overtaken; /* 1: another client came to `hold` after the server had answered the last of them */
    uint32_t spare;
    uint32_t caller; /* the `acquire` or `release`, counted from the start of the program */
    uint16_t lock;
    uint8_t section; /* enum lock_section */
    uint8_t error;   /* 1 + what the caller fails with after `to release`; 0: nothing */
};
static_assert(sizeof(struct section_run) == 24, "struct section_run has no padding");

struct hold {  /* one for each client and lock */
    ns rhythm; /* the period of the renewals */
    uint32_t timer;
    uint16_t running; /* 1: the rules count it as a grant */
    uint8_t heeded;   /* 1: the lock renews itself, and the program has said `keep` too */
    uint8_t resigns;  /* 1: its keeper runs `to release` in place of a renewal */
    uint64_t session; /* its number after `hold while`, else 0 */
};
static_assert(sizeof(struct hold) == 24, "struct hold has no padding");

static inline struct hold *hold_of(const struct m *m, uint16_t client, uint16_t lock)
{
    ASSERT(is_held_at_client(m->p, lock));
    return &m->holds[client * m->p->n_locks + lock];
}

static inline bool in_section(const struct m *m, uint16_t client)
{
    return m->p->has_custom && m->sections[client].section != SECTION_NONE;
}

/* The grant as the rules see it. `client` is a program thread. */
void hold_grant(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length, uint32_t line);
void hold_overtaken(struct m *m, uint16_t client, uint16_t lock); /* comes just before its hold_grant() */
void hold_extend(struct m *m, uint16_t client, uint16_t lock, int64_t token, ns length);
void hold_trust(struct m *m, uint16_t client, uint16_t lock, ns length); /* what the holder believes from now on */
void hold_expire(struct m *m, uint16_t client, uint16_t lock);           /* its timer has fired or was stopped */
void hold_free(struct m *m, uint16_t client, uint16_t lock, uint32_t line);
bool hold_runs(const struct m *m, uint16_t lock, uint16_t process);
/* For the plan's `ran`: a request of this client is about to replace one value by another. */
void hold_note_overwrite(const struct m *m, uint16_t client, struct value was, struct value is);

#endif
