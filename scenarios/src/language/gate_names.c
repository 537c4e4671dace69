/* SPDX-License-Identifier: MIT
 *
 * gate_names.c - see gate_names.h.
 */
#include "scenarios/src/language/gate_names.h"

#include <string.h>

const char *gate_name(const struct own_gates *own, uint32_t gate)
{
    ASSERT(gate < GATES + own->n);
    return gate < GATES ? gate_table[gate].name : own->name[gate - GATES];
}

/* The file's own gates are searched first, so that a new built-in gate changes no existing file. */
int32_t gate_find(const struct own_gates *own, const char *name)
{
    for (uint32_t gate = GATES + own->n; gate-- > 0;)
        if (strcmp(gate_name(own, gate), name) == 0)
            return (int32_t)gate;
    return -1;
}

int32_t gate_add(struct own_gates *own, const char *name)
{
    if (own->n == OWN_GATES_MAX || strlen(name) > GATE_NAME_MAX)
        return -1;
    memcpy(own->name[own->n], name, strlen(name) + 1);
    return (int32_t)(GATES + own->n++);
}

uint32_t gates_all(const struct own_gates *own)
{
    return ALL_GATES | own->built_in | ((UINT32_C(1) << own->n) - 1) << GATES;
}

uint32_t gates_list(const struct own_gates *own, uint32_t gates, const char **names)
{
    uint32_t n = 0;
    for (uint32_t gate = 0; gate < GATES + own->n; gate++)
        if (gates >> gate & 1)
            names[n++] = gate_name(own, gate);
    return n;
}
