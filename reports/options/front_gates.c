/* SPDX-License-Identifier: MIT
 *
 * front_gates.c - the options --without and --with, which switch safeguards ("gates") off and on.
 *
 * A set of gates is a bit set. The built-in gates have the bits below GATES, and a file's own gates follow. But the
 * command line is read before any file. So an unknown name gets a provisional number in o->own_gates, and translate()
 * later maps it, by name, to the number that it has in a given file. `put_back` is the set of --with.
 */
#include <string.h>

#include "reports/options/front.h"
#include "scenarios/src/language/syntax/hints.h"

static int complain_unknown(const struct own_gates *own, const char *name, const char *path)
{
    const char *names[GATES_MAX], *hint = hint_for_word("safeguard", name);
    const char *near = nearest_word(name, strlen(name), names, gates_list(own, gates_all(own), names));
    if (gate_find(own, name) >= 0)
        front_complain(GATE_NEEDS_REPLICAS, name);
    else if (hint != NULL)
        front_complain("unknown safeguard '%s'; %s", name, hint);
    else if (near != NULL)
        front_complain("unknown safeguard '%s'; did you mean '%s'?", name, near);
    else
        front_complain(
            "unknown safeguard '%s'; %s has no 'safeguard' line for it, and `fencepost list safeguards` shows "
            "the built-in ones",
            name, path);
    return STATUS_WRONG;
}

static int32_t find_built(const struct own_gates *own, const char *name)
{
    int32_t gate = gate_find(own, name);
    return gate >= 0 && gate_exists(own, (uint32_t)gate) ? gate : -1;
}

int front_take_gate(struct options *o, uint32_t *gates, const char *name)
{
    int32_t gate = find_built(&o->own_gates, name);
    if (gate < 0)
        gate = gate_add(&o->own_gates, name);
    if (gate < 0) {
        front_complain("unknown safeguard '%s'; a file has at most %u of its own, with names of up to %u bytes", name,
                       OWN_GATES_MAX, GATE_NAME_MAX);
        return STATUS_WRONG;
    }
    *gates |= UINT32_C(1) << gate;
    if (!(o->without & o->put_back))
        return STATUS_GOOD;
    front_complain("--with %s contradicts --without %s; remove one", name, name);
    return STATUS_WRONG;
}

/* Warns as a `case` line does, if the safeguard has nothing to guard in any case. */
static void warn_of_idle_gates(const struct options *o, const struct loaded *l)
{
    static struct diags diags;
    const char *why[GATES] = {0};
    uint32_t idle = o->put_back & ALL_GATES;
    for (uint32_t i = 0; idle != 0 && i < scenario_cases(l->scenario); i++) {
        const struct compiled *c = scenario_compile(l->scenario, i, 0, o->put_back & ALL_GATES, &diags);
        idle &= c != NULL ? c->idle : 0;
        for (uint32_t gate = 0; gate < GATES && c != NULL; gate++)
            why[gate] = gate_idle_because(&c->model, (enum gate)gate);
        compiled_free(c);
    }
    for (uint32_t gate = 0; gate < GATES; gate++)
        if (idle >> gate & 1 && why[gate] != NULL)
            front_complain("warning: --with %s changes nothing: %s", gate_table[gate].name, why[gate]);
}

int front_check_gates(const struct options *o, const struct loaded *l)
{
    const struct own_gates *own = scenario_gates(l->scenario);
    for (uint32_t i = 0; i < o->own_gates.n; i++)
        if (find_built(own, o->own_gates.name[i]) < 0)
            return complain_unknown(own, o->own_gates.name[i], l->file.path);
    warn_of_idle_gates(o, l);
    return STATUS_GOOD;
}

static uint32_t translate(const struct options *o, uint32_t gates, const struct scenario *s)
{
    uint32_t bits = gates & (ALL_GATES | scenario_gates(s)->built_in);
    for (uint32_t i = 0; i < o->own_gates.n; i++) {
        int32_t gate = find_built(scenario_gates(s), o->own_gates.name[i]);
        if (gate >= 0 && gates >> (GATES + i) & 1)
            bits |= UINT32_C(1) << gate;
    }
    return bits;
}

uint32_t front_put_back(const struct options *o, const struct scenario *s) { return translate(o, o->put_back, s); }

uint32_t front_without(const struct options *o, const struct scenario *s)
{
    return o->without_all ? gates_all(scenario_gates(s)) & ~front_put_back(o, s) : translate(o, o->without, s);
}

/* Switches further gates off and on in the options. Both sets, and afterwards the options too, use the numbers of s. */
void front_turn_gates(struct options *o, const struct scenario *s, uint32_t without, uint32_t put_back)
{
    o->without = (front_without(o, s) & ~put_back) | without;
    o->put_back = (front_put_back(o, s) & ~without) | put_back;
    o->own_gates = *scenario_gates(s);
    o->without_all = gates_are_most(o->without) && (o->without | o->put_back) == gates_all(&o->own_gates);
}
