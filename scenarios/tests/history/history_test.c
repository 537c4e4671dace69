/* SPDX-License-Identifier: MIT
 *
 * history_test.c - what a picture does not show of a history. reports/tests/page/timeline_test.c checks the spans that
 * are drawn.
 */
#include "model/tests/naming.h"
#include "scenarios/src/history/history_run.h"
#include "scenarios/src/history/situations.h"
#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

static void check_position(int verb, int field, const char *name)
{
    CHECK_STR(verb_table[verb].field_name[field], name);
}

TEST("the verbs that the history reads alike have their fields in the same positions")
{
    static const uint16_t ends[] = {V_FINISHES, V_DEAD_LETTERS, V_REWRITES};
    static const uint16_t messages[] = {V_LOSES, V_HOLDS, V_DELAYS, V_DUPLICATES, V_REORDERS};
    for (int verb = 0; verb < VERBS; verb++)
        for (int i = 0; i < verb_table[verb].fields && verb != V_REFUSES && verb != V_REVERTS; i++)
            if (strcmp(verb_table[verb].field_name[i], "token") == 0)
                check_position(verb, FIELD_TOKEN, "token");
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
        check_position(ends[i], FIELD_BY, "by");
    for (size_t i = 0; i < sizeof messages / sizeof *messages; i++) {
        check_position(messages[i], FIELD_TO, "to");
        check_position(messages[i], FIELD_WHAT, "what");
    }
}

#define STORY                                                                              \
    "fencepost 1\nscenario \"x\"\ncase a holds\nlock l central ttl 10s\nstore s\nnode w\n" \
    "w:\n  acquire l\n  write s 1\n  wait 30s\n"

static int64_t end_ms(const char *text, enum span_kind kind)
{
    struct played_case p = played(text, NULL, 0);
    struct history h;
    CHECK(history_make(&h, p.run));
    const struct span *s = h.spans;
    while (s != NULL && s->kind != kind)
        s = s->next;
    int64_t end = s == NULL ? -1 : s->to / NS_PER_MS;
    history_free(&h);
    played_free(&p);
    return end;
}

TEST("a lease ends when it was promised to, even if its service notices later or forgets it earlier")
{
    CHECK_EQ(end_ms(STORY "at 5s: pause l for 10s\n", SPAN_HOLDS), 15000);
    CHECK_EQ(end_ms(STORY "at 5s: pause l for 10s\n", SPAN_LEASE), 10002);
    CHECK_EQ(end_ms(STORY "at 5s: crash l for 1s losing everything\n", SPAN_HOLDS), 5000);
    CHECK_EQ(end_ms(STORY "at 5s: crash l for 1s losing everything\n", SPAN_LEASE), 10002);
}

TEST("a clock has two readings in the instant of its jump")
{
    struct played_case p = played(STORY "at 5s: wall w jumps +7s\n", NULL, 0);
    struct history h;
    CHECK(history_make(&h, p.run));
    uint32_t jump = 1;
    while (history_record(&h, jump)->verb != V_JUMPS)
        jump++;
    uint16_t machine = h.names[history_record(&h, jump)->actor].machine;
    ns before = history_clock(&h, machine, CLOCK_WALL, 5 * NS_PER_S, jump - 1);
    CHECK_EQ(history_clock(&h, machine, CLOCK_WALL, 5 * NS_PER_S, jump), before + 7 * NS_PER_S);
    history_free(&h);
    played_free(&p);
}

TEST("a service that has lost everything has no lease running and no token to remember")
{
    struct played_case p = played(STORY "at 2s: crash l for 1s losing everything\nat 4s: pause l for 1s\n"
                                        "at 2s: crash s for 1s losing everything\nat 4s: pause s for 1s\n",
                                  NULL, 0);
    struct situations found;
    CHECK(situations_of_run(&found, p.run));
    CHECK_EQ(found.n, 3);
    CHECK(situation_has(&found.set, situation_cell(STRUCK_WIPE, AT_LEASE_RUNS)));
    CHECK(situation_has(&found.set, situation_cell(STRUCK_WIPE, AT_MARKED)));
    CHECK(situation_has(&found.set, situation_cell(STRUCK_PAUSE, AT_REST)));
    played_free(&p);
}

/* --- several holders --------------------------------------------------------------------------------- */

enum { W1, W2, W3, BOOK, NAMES };

static struct record told(int seconds, uint16_t verb, name_id node, int64_t token)
{
    return (struct record){.at = seconds * NS_PER_S,
                           .actor = BOOK,
                           .verb = verb,
                           .object = node,
                           .start = 1,
                           .tag = {TAG_INT},
                           .field = {token, 1}};
}

TEST("from a roster and events alone, the history says who held a lock, in which mode, and beside whom")
{
    static const char *const text[NAMES] = {"w1", "w2", "w3", "book"};
    static const struct machine_plan machines[] = {{.name = W1}, {.name = W2}, {.name = W3}};
    static const struct process_plan processes[] = {{W1, 0, 0, 1}, {W2, 1, 1, 1}, {W3, 2, 2, 1}};
    static const struct thread_plan threads[] = {{W1, 0, 1, W1}, {W2, 1, 1, W2}, {W3, 2, 1, W3}};
    static const struct lock_plan lock = {.name = BOOK, .kind = LOCK_CUSTOM, .service = NONE16, .ttl = 1, .shares = 1};
    struct actor actors[3];
    struct client_plan clients[3];
    for (uint16_t i = 0; i < 3; i++) {
        actors[i] = (struct actor){ACTOR_CLIENT, i, NONE16, 0};
        clients[i] = (struct client_plan){.thread = i, .keeper = NONE16, .keeps_for = NONE16};
    }
    uint64_t hash[NAMES];
    struct names names = named(hash, text, NAMES);
    struct sim_plan sim = {.names = &names,
                           .verbs = verb_table,
                           .n_verbs = VERBS,
                           .n_machines = 3,
                           .machines = machines,
                           .n_processes = 3,
                           .processes = processes,
                           .n_threads = 3,
                           .threads = threads};
    struct roster roster = {
        .sim = &sim, .actor_of = actors, .n_clients = 3, .clients = clients, .n_locks = 1, .locks = &lock};
    const struct record events[] = {told(1, V_SHARES, W1, 0),  told(1, V_GRANTS, W1, 1),  told(2, V_SHARES, W2, 0),
                                    told(2, V_GRANTS, W2, 2),  told(3, V_EXPIRES, W2, 2), told(3, V_LAPSES, W2, 2),
                                    told(4, V_EXTENDS, W2, 2), told(4, V_EXTENDS, W1, 1), told(5, V_FREES, W1, 1),
                                    told(6, V_FREES, W2, 2),   told(6, V_GRANTS, W3, 3)};
    struct history h;
    CHECK(history_fold(&h, &roster, events, sizeof events / sizeof *events, 9 * NS_PER_S));
    const struct span *first = history_holder_at(&h, 0, 2 * NS_PER_S, NULL);
    const struct span *second = history_holder_at(&h, 0, 2 * NS_PER_S, first);
    const struct span *revived = history_holder_at(&h, 0, 5 * NS_PER_S, NULL);
    const struct span *writer = history_holder_at(&h, 0, 6 * NS_PER_S, NULL);
    ASSERT(first != NULL && second != NULL && revived != NULL && writer != NULL);
    CHECK(first->shared && h.lanes[first->who].name == W1 && first->to == 5 * NS_PER_S);
    CHECK(second->shared && history_record(&h, second->last)->verb == V_EXPIRES);
    CHECK(revived->shared && revived->who == second->who && !writer->shared);
    CHECK(history_holder_at(&h, 0, 0, NULL) == NULL && history_holder_at(&h, 0, 3 * NS_PER_S, first) == NULL);
    CHECK(history_holder_at(&h, 0, 6 * NS_PER_S, writer) == NULL);
    history_free(&h);
}
