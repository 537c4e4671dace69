/* SPDX-License-Identifier: MIT
 *
 * reduction.h - the reduced search, which tries each situation of a loop once, and not once in each round.
 *
 * A worker that counts, or that uses rows, never comes back to a state that was visited. So the exact search begins a
 * fault in every round, and ends it in every later round. The reduced search looks at *situations* instead. A situation
 * is whose event comes next, at which steps its receiver and its sender are, and which processes are up. It has no data
 * and no times. Three things are left out:
 *
 *  1. Starts. A fault begins only at the first and the last event that leads from one situation to another. A cut
 *     begins only while a message travels on its links, unless there are replicas. A search that is long even so
 *     becomes *strict*: it takes only the first such event, and none that it has tried with other start times.
 *  2. Lengths. Where a sweep splits its range, it plays both parts only if their two situations are a new pair. If a
 *     fault can last much longer than LONG_FAULT, it does so only the first time that it strikes in a situation.
 *  3. Tails. A long time after the fault, one length stands for all that are left. Its run ends when it reaches a state
 *     that a finished run had, apart from the times. It also ends if its data is right and has not changed for a long
 *     time, and a finished run with that fault had done as much.
 *
 * The search also estimates what it has saved. It remembers the work of each start and each part that it plays, and
 * counts that again whenever it leaves out one like it. That was a quarter to three times the true work of the exact
 * search, which merges equal states, but also splits each part further.
 *
 * What must stay true:
 *
 *  1. This is no proof: it misses harm that needs a certain round. An answer that rests on it must say so.
 *  2. The reduction changes no run, so what it finds is true.
 *  3. The table of known keys may forget one. That only costs time.
 */
#ifndef FENCEPOST_FUZZ_REDUCTION_H
#define FENCEPOST_FUZZ_REDUCTION_H

#include "model/plan/flow.h"
#include "sim/sim.h"

/* The playground makes no reduced search, and its page is smaller without the code. */
#ifdef __wasi__
#define CAN_REDUCE false
#else
#define CAN_REDUCE true
#endif

#define LONG_FAULT (120 * NS_PER_S)

enum { REDUCTION_KEYS = 1 << 19, TAIL_STATES_MAX = 4096 };

/* What the searches of one kind of fault share. It starts as zeros. */
struct reduction {
    bool is_on;          /* it may be switched on in the middle of a search */
    bool is_strict;      /* so may this */
    uint64_t saved_work; /* the estimate of what was left out */
    uint64_t scopes;     /* see reduction_new_scope() */
    /* The rest but `known` is about the tail under way. */
    bool is_in_tail;
    uint64_t progress; /* query_progress() at its last rest */
    ns quiet_from;     /* since when that has not changed; NS_NEVER: this quiet time has had its look */
    uint32_t n_tail;
    uint64_t tail[TAIL_STATES_MAX]; /* the keys of its states */
    struct known_key {
        uint64_t key, work;
    } known[REDUCTION_KEYS];
};

static inline bool is_reducing(const struct reduction *r) { return CAN_REDUCE && r != NULL && r->is_on; }

uint64_t situation_of(struct sim *s);
/* A number to hash into keys, so that they differ from all earlier keys. */
static inline uint64_t reduction_new_scope(struct reduction *r) { return hash_mix(++r->scopes); }
/* Returns whether the key is new, and remembers it. */
bool reduction_add(struct reduction *r, uint64_t key);
void reduction_note_work(struct reduction *r, uint64_t key, uint64_t work); /* of what was played under this key */
void reduction_leave_out(struct reduction *r, uint64_t key);                /* adds that work to `saved_work` */

/* The longest timer. But under a timer of minutes, most runs would consist of waiting for it. */
static inline ns long_time(const struct flow *flow)
{
    return flow->longest < 60 * NS_PER_S ? flow->longest : 60 * NS_PER_S;
}

/* These four are called at the rests of a tail. Digests are costly, so the first two say when to ask the others. */
bool tail_has_changed(struct reduction *r, struct sim *s);
bool tail_has_gone_quiet(struct reduction *r, struct sim *s);
bool tail_is_known(struct reduction *r, struct sim *s);
bool quiet_tail_is_known(struct reduction *r, struct sim *s, uint32_t fault);
/* The states of this tail become known, if it was played to its end. */
void tail_ends(struct reduction *r, bool is_finished);

#endif
