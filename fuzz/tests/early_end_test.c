/* SPDX-License-Identifier: MIT
 *
 * early_end_test.c - when a search may end a run early: model/queries/steady.h and query_spent().
 *
 * Each test plays one run, and asks after every event. A wrong "yes" would hide harm from `check`.
 */
#include <stdio.h>

#include "fuzz/exhaust/explore.h"
#include "fuzz/exhaust/windows.h"
#include "fuzz/tests/searched.h"
#include "model/queries/own_rule.h"
#include "model/queries/steady.h"
#include "sim/tests/test.h"

static bool is_steady(struct sim *s, const struct model_plan *p)
{
    return steady_is_possible(p) && sim_next_event(s).rests && steady_locks_are_held(s) && steady_programs_are_idle(s);
}

static bool is_spent(struct sim *s, const struct model_plan *p)
{
    (void)p;
    return query_spent(s);
}

/* The first whole second in which the answer is yes. -1: there is none. */
static int64_t first_second(const char *text, bool (*holds)(struct sim *, const struct model_plan *))
{
    struct searched s = searched(text, NULL);
    struct run *r = RUN_NEW(CASE_COMPILED(&s.space->c), .reads.what = FOR_FINDINGS);
    int64_t first = -1;
    run_begin(r, &(struct run_options){.plain = false});
    while (first < 0 && run_step(r))
        if (holds(r->sim, &s.space->c.model))
            first = sim_now(r->sim) / NS_PER_S;
    run_free(r);
    searched_free(&s);
    return first;
}

#define CHECK_SECOND(text, holds, wanted)                                                                  \
    do {                                                                                                   \
        int64_t second = first_second(text, holds);                                                        \
        if (second != (wanted))                                                                            \
            test_failed(__FILE__, __LINE__, "second %" PRId64 ", not %d, in\n%s", second, (wanted), text); \
    } while (0)

/* --- a leader's steady state ----------------------------------------------------------------------------------- */

#define LEASE "lock l central ttl 6s\n"
#define LEAD "  acquire l\n  keep l\n"
#define LOOP "  repeat every 5s:\n    read db/want as want\n    read db/have as have\n"
#define REPAIR "    if have != want: write db/have want\n"

/* a leads, and b stands by. `more` goes behind their program. */
static const char *leaders(const char *lock, const char *program, const char *more)
{
    static char text[2048];
    (void)snprintf(text, sizeof text, "fencepost 2\n%sstore db want 1 have 0\nnode a b\nuntil 40s\na, b:\n%s%s", lock,
                   program, more);
    return text;
}

TEST("a leader is steady once its loop has nothing left to write")
{
    static const char *const idle[] = {
        LEAD LOOP REPAIR,
        LEAD LOOP REPAIR "    on timeout: go on\n",
        LEAD LOOP "    let gap = want - have\n    if not (-gap = 0): write db/have want\n",
        LEAD LOOP REPAIR "    work 1s\n    let nap = 1\n",
        LEAD "  repeat:\n    read db/have as have\n    if have = 0: write db/have 1\n    wait 5s\n",
    };
    for (uint32_t i = 0; i < sizeof idle / sizeof *idle; i++)
        CHECK_SECOND(leaders(LEASE, idle[i], ""), is_steady, 0);
    CHECK_SECOND(leaders("lock l client-go lease 6s deadline 4s retry 1s\n", LEAD LOOP REPAIR, ""), is_steady, 0);
}

TEST("a leader is not steady before the last write of another node has been followed")
{
    CHECK_SECOND(leaders(LEASE, LEAD LOOP REPAIR, "node c\nc:\n  wait 12s\n  write db/want 2\n"), is_steady, 15);
    CHECK_SECOND(leaders(LEASE, LEAD LOOP REPAIR, "node c\nc:\n  wait 12s\n  read db/want as want\n"), is_steady, 12);
}

TEST("a leader is never steady if some way through its program may write, fail or end")
{
    static const char *const busy[] = {
        LEAD LOOP "    write db/have want\n",
        LEAD LOOP REPAIR "    on timeout: write db/have 0\n",
        LEAD "  write db/have 1\n" LOOP REPAIR,
        LEAD "  let n = 0\n" LOOP "    let n = n + 1\n    if n = 99: write db/have 0\n",
        LEAD "  let t = monotonic\n" LOOP "    let age = monotonic - t\n    if age > 1h: write db/have 0\n",
        LEAD "  repeat 99:\n    wait 5s\n" LOOP,
        LEAD LOOP "    effect \"mail\"\n",
        LEAD LOOP "    release l\n    acquire l\n",
    };
    for (uint32_t i = 0; i < sizeof busy / sizeof *busy; i++)
        CHECK_SECOND(leaders(LEASE, busy[i], ""), is_steady, -1);
}

TEST("a leader is not steady while a fault lasts or is still to come")
{
    static const char *const faults[] = {"at 1s: pause b for 9s\n", "at 1s: cut b - l for 9s\n",
                                         "at 1s: suspend b for 9s\n", "at 1s: crash db for 9s\n"};
    for (uint32_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        int64_t second = first_second(leaders(LEASE, LEAD LOOP REPAIR "    on timeout: go on\n", faults[i]), is_steady);
        if (second < 10)
            test_failed(__FILE__, __LINE__, "second %" PRId64 " with %s", second, faults[i]);
    }
}

TEST("a leader is not steady while a rule of the file is false, or asks for more than data")
{
    CHECK_SECOND(leaders(LEASE, LEAD LOOP REPAIR, "at end: expect db/have = 1\n"), is_steady, 0);
    CHECK_SECOND(leaders(LEASE, LEAD LOOP REPAIR, "at end: expect db/have = 2\n"), is_steady, -1);
}

TEST("a design with a semaphore, a table or a queue has no steady state")
{
    CHECK_SECOND(leaders("lock l central ttl 6s permits 2\n", LEAD LOOP REPAIR, ""), is_steady, -1);
    CHECK_SECOND(leaders(LEASE "table t at pg\n  row 1 n 0\n", LEAD LOOP REPAIR, "node c\nc: read t/1\n"), is_steady,
                 -1);
    CHECK_SECOND(leaders(LEASE "queue q lease 5s\n", LEAD LOOP REPAIR, "node c\nc: claim q try\n"), is_steady, -1);
}

/* --- workers that only poll ------------------------------------------------------------------------------------ */

/* w polls a table whose one row is done. */
static const char *poller(const char *where, const char *more)
{
    static char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\ntable t at pg\n  row 1 status \"done\" owner none n 3 due 0s\nnode w\nuntil 10s\nw:\n"
                   "  repeat:\n    wait 1s\n%s    update first t set n 4 where %s\n    on refused: go on\n",
                   more, where);
    return text;
}

TEST("a poll whose condition is false of every row can change nothing")
{
    static const char *const never[] = {"status = \"ready\"",
                                        "owner != none",
                                        "n = 2",
                                        "owner > 1",
                                        "not (n = 3)",
                                        "n = 2 or status != \"done\"",
                                        "status = \"ready\" and due + 1s < now"};
    for (uint32_t i = 0; i < sizeof never / sizeof *never; i++)
        CHECK_SECOND(poller(never[i], ""), is_spent, 0);
}

TEST("a poll that time can make true, or whose loop may end in an error, is not spent")
{
    static const char *const later[] = {"due + 1h < now", "n = 2 or now - due > 1h", "not (due + 1h >= now)"};
    for (uint32_t i = 0; i < sizeof later / sizeof *later; i++)
        CHECK_SECOND(poller(later[i], ""), is_spent, -1);
    CHECK_SECOND(poller("n = 2", "    read t/1 as r\n    let share = 1 / r.n\n"), is_spent, -1);
    CHECK_SECOND(poller("n = 2", "    read t/1 as r\n    let minus = -r.n\n"), is_spent, -1);
}

/* w sends the one row, and goes on polling. */
static const char *relay(const char *isolation, const char *change)
{
    static char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\ntable t at pg\n  row 1 state \"new\"\nnode w\nuntil 10s\nw:\n  repeat:\n"
                   "    transaction pg%s:\n      work 1s\n      read first t where state = \"new\" for update as e\n"
                   "      effect \"send\" key e\n      update e set %s\n      work 2s\n    on failure: go on\n",
                   isolation, change);
    return text;
}

TEST("a transaction that polls is spent once its last change is committed, unless it keeps a snapshot")
{
    CHECK_SECOND(relay("", "state \"sent\""), is_spent, 3);
    CHECK_SECOND(relay("", "state \"new\""), is_spent, -1);
    CHECK_SECOND(relay(" repeatable", "state \"sent\""), is_spent, -1);
}

/* --- rules about the final data -------------------------------------------------------------------------------- */

/* w looks at the row each second, and finishes it in second 2. */
static const char *finisher(const char *more)
{
    static char text[2048];
    (void)snprintf(text, sizeof text,
                   "fencepost 2\ntable t at pg\n  row 1 n 0\nnode w\nuntil 40s\nw:\n  repeat:\n    wait 1s\n"
                   "    read first t where n = 0 as r\n    on failure: continue\n    effect \"send\"\n    work 1s\n"
                   "    update r set n 1\n    on failure: go on\n%s",
                   more);
    return text;
}

#define SENT_ONCE "at end: expect effect \"send\" at most once\n"

TEST("the window of an `at end` line has the lengths with which whole runs break it")
{
    static const char *const mays[] = {SENT_ONCE "may crash w up to 1m\n", SENT_ONCE "may cut w - pg up to 1m\n"};
    for (uint32_t i = 0; i < sizeof mays / sizeof *mays; i++) {
        struct searched s = searched(finisher(mays[i]), NULL);
        const struct explore_options o = {.faults = 1, .wanted = UINT64_C(1) << INVARIANTS, .memory = 1 << 24};
        struct explored x;
        struct size_window w = {0};
        explore(s.space, &o, &x);
        s.player->wanted = o.wanted;
        CHECK(x.found && schedule_window(s.player, &x.schedule, 0, false, x.culprit, 1000000, &w));
        CHECK(w.exact && w.least < w.most && w.most < 40 * NS_PER_S);
        const ns sizes[] = {w.least - 1, w.least, (w.least + w.most) / 2, w.most, w.most + 1};
        for (uint32_t k = sizes[0] > 0 ? 0 : 1; k < sizeof sizes / sizeof *sizes; k++) {
            x.schedule.row[0].size = sizes[k];
            CHECK(player_play(s.player, &x.schedule));
            CHECK_EQ(s.player->found, sizes[k] >= w.least && sizes[k] <= w.most);
        }
        searched_free(&s);
    }
}

/* --- lines that read a node ------------------------------------------------------------------------------------ */

#define CHANGES_LATE "node v\nv:\n  let my.n = 0\n  wait 5s\n  let my.n = 1\n  wait 1h\n"
#define READS_IT "sometimes: expect v.my.n = 1\n"

TEST("a run is not spent while a line may still see a node change")
{
    CHECK_SECOND(finisher(CHANGES_LATE), is_spent, 2);
    CHECK_SECOND(finisher(CHANGES_LATE READS_IT), is_spent, -1);
}

static bool outcome_changes_after_start(struct sim *s, const struct model_plan *p)
{
    static uint64_t at_start;
    (void)p;
    if (sim_now(s) < NS_PER_S)
        at_start = query_outcome(s);
    return query_outcome(s) != at_start;
}

TEST("a variable is part of the outcome only if a line reads it")
{
    CHECK_SECOND("fencepost 2\nuntil 9s\n" CHANGES_LATE, outcome_changes_after_start, -1);
    CHECK_SECOND("fencepost 2\nuntil 9s\n" CHANGES_LATE READS_IT, outcome_changes_after_start, 5);
}
