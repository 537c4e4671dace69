/* SPDX-License-Identifier: MIT
 *
 * small_nodes_test.c - small random files of nodes that send messages, save variables, lead and decide: see small.h.
 */
#include <stdio.h>

#include "fuzz/tests/small.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

static const char *pick(uint64_t *state, const char *const *choices, size_t n)
{
    *state = split_mix(*state + 1);
    return choices[*state % n];
}
#define PICK(state, ...) \
    pick(state, (const char *const[]){__VA_ARGS__}, sizeof((const char *[]){__VA_ARGS__}) / sizeof(char *))

static void heartbeat(uint64_t *state, char *out, size_t size)
{
    bool has_terms = *state % 2 == 0;
    const char *period = PICK(state, "10ms", "40ms", "70ms"), *patience = PICK(state, "100ms", "150ms", "90ms..200ms");
    const char *act = PICK(state, "write disk/data me", "effect \"act\"", "let my.n = 1", "let my.n = 1");
    const char *first = PICK(state, "power-off a", "power-off a for 120ms", "wait 30ms", "send a \"stop\"");
    (void)snprintf(out, size,
                   "store disk\nnode a b\n"
                   "a:\n  lead%s\n  repeat:\n    send b \"beat\"\n    %s\n    receive within %s\n    on ok: break\n"
                   "    on timeout: go on\n  resign\n  wait 50ms\n"
                   "b:\n  repeat:\n    receive \"beat\" within %s\n    on timeout: break\n  %s\n  lead%s\n"
                   "  write disk/data me\n  repeat every 60ms: %s\n",
                   has_terms ? " term 1" : "", act, period, patience, first, has_terms ? " term 2" : "", act);
}

static void votes(uint64_t *state, char *out, size_t size)
{
    const char *before = PICK(state, "save my.term", "wait 5ms"), *after = PICK(state, "save my.term", "wait 20ms");
    const char *late = PICK(state, "1ms", "90ms", "250ms"), *counts = PICK(state, "m.term = term", "m.term > 0");
    (void)snprintf(out, size,
                   "node a b v\nstart b at %s\n"
                   "v:\n  repeat:\n    receive \"ask\" as m\n    if my.term = none: let my.term = 0\n"
                   "    if m.term > my.term:\n      let my.term = m.term\n      %s\n"
                   "      send [m.from] \"vote\" term m.term\n      %s\n"
                   "a, b:\n  let term = 0\n  repeat 2:\n    let term = term + 1\n    send others \"ask\" term term\n"
                   "    receive \"vote\" within 100ms as m\n    on timeout: continue\n"
                   "    if %s:\n      lead term term\n      break\n",
                   late, before, after, counts);
}

/* Two proposers ask one voter for a slot of its log. */
static void slots(uint64_t *state, char *out, size_t size)
{
    const char *save = PICK(state, "save my.log", "save my.log", "wait 5ms");
    const char *answer = PICK(state, "send pair", "send [m.from]");
    const char *slot = PICK(state, "1", "n % 2", "min(n, 2)", "count pair where value < me");
    const char *pause = PICK(state, "random 20ms..120ms", "40ms", "max(10ms, 30ms * n)");
    const char *wait = PICK(state, "within 80ms", "until due", "within random 50ms..90ms");
    const char *act = PICK(state, "decide m.owner at m.slot", "expect m.slot = want", "expect (count seen) < 3",
                           "if m.owner = me: lead until due", "if m.owner = me: lead until boottime + 100ms");
    (void)snprintf(out, size,
                   "node a b v\ngroup pair = a b\n"
                   "v:\n  repeat:\n    receive \"ask\" as m\n    if my.log[m.slot] = none:\n"
                   "      let my.log[m.slot] = m.from\n      %s\n    else if (count my.log where value = m.from) > 1:\n"
                   "      continue\n    %s \"is\" slot m.slot owner my.log[m.slot]\n"
                   "pair:\n  let n = 0\n  repeat 2:\n    let n = n + 1\n    let want = %s\n    wait %s\n"
                   "    let due = boottime + 100ms\n    for peer in others: send [peer] \"ask\" slot want\n"
                   "    receive \"is\" %s as m\n    on timeout: continue\n    let seen[m.slot] = m.owner\n"
                   "    %s\n    if seen[want] = me and due = none: stop\n",
                   save, answer, slot, pause, wait, act);
}

void small_nodes_text(uint64_t seed, char out[SMALL_TEXT_MAX])
{
    uint64_t state = seed;
    const char *fault = PICK(&state, "pause", "crash", "crash", "cut", "partition", "delay", "duplicate");
    size_t n = (size_t)snprintf(out, SMALL_TEXT_MAX, "fencepost 2\nuntil 900ms\nmay %s up to 400ms\n", fault);
    if (seed % 3 == 2)
        slots(&state, out + n, SMALL_TEXT_MAX - n);
    else if (seed % 2 == 0)
        heartbeat(&state, out + n, SMALL_TEXT_MAX - n);
    else
        votes(&state, out + n, SMALL_TEXT_MAX - n);
}

TEST("every small file of nodes reads")
{
    static char text[SMALL_TEXT_MAX];
    for (uint64_t seed = 0; seed < 256; seed++) {
        small_nodes_text(seed, text);
        struct scenario *s = reads(text);
        CHECK(s != NULL);
        scenario_free(s);
    }
}
