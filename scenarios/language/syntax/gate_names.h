/* SPDX-License-Identifier: MIT
 *
 * gate_names.h - the names and numbers of gates: the built-in ones, then those that a file declares.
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
_Static_assert(GATES_MAX < 32, "a set of gates is a uint32_t");

/* It holds no pointers, so a copy may outlive the file. */
struct own_gates {
    uint32_t n;
    char name[OWN_GATES_MAX][GATE_NAME_MAX + 1];
};

const char *gate_name(const struct own_gates *own, uint32_t gate);
/* -1: there is none. It also finds a built-in gate that is not built yet. */
int32_t gate_find(const struct own_gates *own, const char *name);
/* The number of the new gate. -1: there is no room, or the name is too long. */
int32_t gate_add(struct own_gates *own, const char *name);
/* What `without all` takes away, a bit each. */
uint32_t gates_all(const struct own_gates *own);
/* Puts the names of these gates into `names`, and returns their number. */
uint32_t gates_list(const struct own_gates *own, uint32_t gates, const char **names);

static inline bool gate_is_built(uint32_t gate) { return gate >= GATES || gate_table[gate].built; }

#endif
