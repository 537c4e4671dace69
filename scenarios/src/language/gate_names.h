/* SPDX-License-Identifier: MIT
 *
 * gate_names.h - the names and numbers of *gates*. A gate is a safeguard, such as `store-token`, that a case switches
 * on by `with` and off by `without`. The built-in gates come first, and then those that a file declares.
 *
 * A file's own gates are numbered from GATES on, in the order of their lines. They only choose which lines a case
 * keeps, so the model knows nothing of them.
 */
#ifndef FENCEPOST_LANGUAGE_GATE_NAMES_H
#define FENCEPOST_LANGUAGE_GATE_NAMES_H

#include "model/plan/words.h"

#define OWN_GATES_MAX 10u
#define GATE_NAME_MAX 64u /* bytes */

enum { GATES_MAX = GATES + OWN_GATES_MAX };
static_assert(GATES_MAX < 32, "a set of gates is a uint32_t");

/* Which gates are off, one bit each. `any` and `all` differ if a service lacks a gate that the case does not name. */
struct gates_off {
    uint32_t any;       /* for at least one service */
    uint32_t all;       /* for every service */
    uint32_t both_ways; /* the lines with [gate] are kept, and those with [-gate] too */
    bool unseeded;      /* the seed and the random lines are left out */
};
static inline struct gates_off gates_turned(struct gates_off off, uint32_t without, uint32_t put_back)
{
    return (struct gates_off){.any = (off.any & ~put_back) | without, .all = (off.all & ~put_back) | without};
}
static inline struct gates_off gate_flipped(struct gates_off off, uint32_t gate)
{
    uint32_t bit = UINT32_C(1) << gate;
    return gates_turned(off, ~off.any & bit, off.any & bit);
}
static inline bool gates_same(struct gates_off a, struct gates_off b) { return a.any == b.any && a.all == b.all; }

/* The gates that a file declares. The struct has no pointers, so a copy may outlive the file. */
struct own_gates {
    uint32_t n;
    uint32_t built_in; /* GATES_OF_REPLICAS in a file with replicas, else 0 */
    char name[OWN_GATES_MAX][GATE_NAME_MAX + 1];
};

const char *gate_name(const struct own_gates *own, uint32_t gate);
/* Returns the gate's number, or -1. It also finds a built-in gate that the file cannot use: see gate_exists(). */
int32_t gate_find(const struct own_gates *own, const char *name);
/* The number of the new gate. -1: there is no room, or the name is too long. */
int32_t gate_add(struct own_gates *own, const char *name);
/* All gates that the file can use, one bit each. `without all` switches these off. */
uint32_t gates_all(const struct own_gates *own);
/* Puts the names of these gates into `names`, and returns their number. */
uint32_t gates_list(const struct own_gates *own, uint32_t gates, const char **names);

static inline bool gate_exists(const struct own_gates *own, uint32_t gate) { return gates_all(own) >> gate & 1; }
#define GATE_NEEDS_REPLICAS \
    "'%s' is a safeguard of replicas, and this file has none; add a line such as 'server db replicas 2'"

#endif
