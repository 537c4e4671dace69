/* SPDX-License-Identifier: MIT
 *
 * Some code reads related verbs by the field numbers of one of them. That works only while their fields agree.
 */
#include "model/judge/invariant.h"

#include "sim/tests/test.h"

static void check_same(int verb, int other, int first, int last)
{
    for (int i = first; i <= last; i++)
        CHECK_STR(verb_table[verb].field_name[i], verb_table[other].field_name[i]);
}

TEST("related verbs have their common fields at the same places")
{
    check_same(V_COMMITS, V_REMOVES, COMMITS_TOKEN, COMMITS_KEY);
    check_same(V_COMMITS, V_REMOVES, COMMITS_VERSION, COMMITS_SOURCE);
    check_same(V_RETURNS, V_FINISHES, RETURNS_TOKEN, RETURNS_BY_TOKEN);
    check_same(V_RETURNS, V_DEAD_LETTERS, RETURNS_TOKEN, RETURNS_BY_TOKEN);
    check_same(V_RETURNS, V_REWRITES, RETURNS_TOKEN, RETURNS_BY_TOKEN);
    check_same(V_RETURNS, V_EXTENDS, T_TOKEN, T_BY_START);
    check_same(V_RETURNS, V_FREES, T_TOKEN, T_BY_START);
    check_same(V_ACTS, V_RESTS, ACTS_TOKEN, ACTS_PROCESS);
    check_same(V_CUTS, V_PARTITIONS, CUTS_VALUE, CUTS_FOR);
    check_same(V_EFFECTS, V_REPEATS, EFFECTS_VALUE, EFFECTS_KEY);
}
