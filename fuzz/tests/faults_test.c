/* SPDX-License-Identifier: MIT
 *
 * faults_test.c - how long the faults of a search are, what they excuse, and how released versions stored them.
 */
#include "fuzz/exhaust/explore.h"
#include "fuzz/shrink/input.h"
#include "fuzz/tests/searched.h"
#include "sim/tests/test.h"

#define HEAD "fencepost 2\nscenario \"s\"\n"

/* --- lengths ------------------------------------------------------------------------------------- */

#define STANDBY HEAD "node a b\na:\n  work 1s\nb:\n"
#define PING(indent) indent "ping a within 1s\n" indent "on ok: stop\n" indent "on failure: wait 5s\n"

static int64_t longest_seconds(const char *text)
{
    struct searched s = searched(text, NULL);
    ns longest = s.space == NULL ? 0 : s.space->longest;
    CHECK(s.space != NULL && s.space->c.model.flow->ripe >= longest);
    searched_free(&s);
    return longest / NS_PER_S;
}

TEST("faults outlast counted loops, nested ones, and tries that are written out")
{
    CHECK_EQ(longest_seconds(STANDBY PING("  ")), 15);
    CHECK_EQ(longest_seconds(STANDBY PING("  ") PING("  ") PING("  ") PING("  ")), 30);
    CHECK_EQ(longest_seconds(STANDBY "  repeat 10:\n" PING("    ")), 65);
    CHECK_EQ(longest_seconds(STANDBY "  let n = 10\n  repeat n:\n" PING("    ")), 65);
    CHECK_EQ(longest_seconds(STANDBY "  repeat 3:\n    repeat 10:\n" PING("      ")), 185);
    CHECK_EQ(longest_seconds(HEAD "node a b c\na:\n  work 1s\nb, c:\n  repeat 10:\n" PING("    ")), 65);
    CHECK_EQ(longest_seconds(STANDBY "  on timeout: wait 5s\n  repeat 10:\n    ping a within 1s\n    on ok: stop\n"),
             65);
}

#define POLLS_UNTIL(condition) \
    HEAD "node w\nstore db\nw:\n  repeat 10:\n    wait 1s\n" condition ": break\n  write db 1\n"

TEST("faults reach a time of day that a program compares with the wall clock, but it is no timer")
{
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    if wall >= 12h0m5s")), 15);
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    if wall - 12h >= 5s")), 15);
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    let due = 12h0m5s\n    let t = wall\n    if due < t")), 15);
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    if wall >= 12h10m")), 605);
}

TEST("a long duration stays a timer if anything but a wall clock is compared with it")
{
    const int64_t timers = 3 * 13 * 3600;
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    if monotonic >= 13h")), timers);
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    let t = wall\n    if wall - t >= 13h")), timers);
    CHECK_EQ(longest_seconds(POLLS_UNTIL("    let t = wall\n    if wall - 13h >= t")), timers);
    CHECK(longest_seconds(POLLS_UNTIL("    let d = 13h\n    if wall > d: wait d\n    if d = none")) >= timers);
}

/* A product is never taken for a date, so the second file is read as released versions read both. */
TEST("a time of day leaves the keys of saved searches as they were, also beside a hard deadline")
{
#define RULE "rule soon \"soon\"\n  always within 20s even during faults: expect db = 1\n"
    struct searched date = searched(POLLS_UNTIL("    if wall >= 12h0m5s") RULE, NULL);
    struct searched timer = searched(POLLS_UNTIL("    if wall * 1 >= 12h0m5s") RULE, NULL);
    CHECK(date.space != NULL && timer.space != NULL && date.space->key == timer.space->key &&
          date.space->longest < timer.space->longest);
    searched_free(&date);
    searched_free(&timer);
}

TEST("faults outlast a counter of misses and a backoff, but a tally that begins anew in each round is no counter")
{
    CHECK_EQ(
        longest_seconds(STANDBY "  let n = 0\n  repeat:\n" PING("    ") "    let n = n + 1\n    if n >= 9: break\n"),
        65);
    CHECK_EQ(
        longest_seconds(STANDBY "  let n = 9\n  repeat:\n" PING("    ") "    let n = n - 1\n    if n = 0: break\n"),
        65);
    CHECK_EQ(longest_seconds(STANDBY "  let n = 0\n  repeat every 5s:\n    ping a within 1s\n    on ok: let n = 0\n"
                                     "    on failure: let n = n + 1\n    if n >= 9: stop\n"),
             65);
    CHECK_EQ(
        longest_seconds(STANDBY "  repeat:\n    let n = 0\n" PING("    ") "    let n = n + 1\n    if n >= 9: break\n"),
        15);
    CHECK_EQ(longest_seconds(STANDBY "  let d = 1s\n  repeat 6:\n    ping a within 1s\n    on ok: stop\n"
                                     "    on failure: wait d\n    let d = d * 2\n"),
             71);
}

#define ROW(time) HEAD "table t\n  row 1 n 0 due " time "\nnode a\na:\n  update t/1 set "

TEST("a date in a row is no timer, but faults reach it, and a duration in a row is one")
{
    CHECK_EQ(longest_seconds(ROW("12h10s") "due now + 10s where due < now\n"), 30);
    CHECK_EQ(longest_seconds(ROW("1h") "due now + 10s where due < now\n"), 30);
    CHECK_EQ(longest_seconds(ROW("13h") "n 1 where due < now\n"), 3605);
    CHECK_EQ(longest_seconds(ROW("13h") "n 1 where now + due > now\n"), 39 * 3600);
}

/* --- what one fault breaks ----------------------------------------------------------------------- */

static bool one_fault_breaks(const char *text)
{
    struct searched s = searched(text, NULL);
    struct explored x = {0};
    if (s.space != NULL)
        explore(s.space, &(struct explore_options){.faults = 1, .wanted = player_verdict(s.space), .memory = 1 << 26},
                &x);
    CHECK(x.found || x.end == EXPLORE_COMPLETE);
    searched_free(&s);
    return x.found;
}

#define RETRY(step) "  repeat:\n    " step "\n    on ok: break\n    on failure: wait 5s\n"

SLOW_TEST("a search lets a retry overtake a late write, also under `may delay`, but not past its `up to`")
{
    const char *app = HEAD "store db\nnode a\na:\n" RETRY("write db 1") RETRY("write db 2") "at end: expect db = 2\n";
    CHECK(one_fault_breaks(app));
    CHECK(one_fault_breaks(two_texts(app, "may delay a -> db\n")));
    CHECK(!one_fault_breaks(two_texts(app, "may delay up to 4s\n")));
    CHECK(!one_fault_breaks(two_texts(app, "may cut\nmay drop\n")));
}

#define DEADLINE                                                                                               \
    HEAD "rule r \"it is saved\"\n  always within 1m: expect db = 1\nstore db\nnode a\na:\n  work 1s\n" RETRY( \
        "write db 1")
#define WATCHER                                                                                                        \
    "node b\nb:\n  repeat every 10s:\n    ping a\n    on ok: continue\n    on failure: go on\n    write db 1\n    on " \
    "ok: "                                                                                                             \
    "stop\n    on failure: go on\n"

SLOW_TEST("a fault for good excuses a deadline only if no worker is left that reaches the servers")
{
    CHECK(!one_fault_breaks(DEADLINE));
    CHECK(!one_fault_breaks(DEADLINE "may crash\nmay cut\nmay pause\n"));
    CHECK(!one_fault_breaks(DEADLINE "node b\nb:\n" RETRY("write db 1")));
    CHECK(!one_fault_breaks(DEADLINE WATCHER "may crash\n"));
    CHECK(one_fault_breaks(DEADLINE WATCHER));
}

TEST("a spare that ends too early is a worker that is left, and a program with other work that has ended is not")
{
    CHECK(one_fault_breaks(DEADLINE "node b\nb:\n  ping a\n  on failure: write db 1\nmay crash a\n"));
    CHECK(!one_fault_breaks(DEADLINE "node b\nb:\n  effect \"other\"\nmay crash a\n"));
}

TEST("a server that a `may` line names is no excuse while the worker has another")
{
    CHECK(one_fault_breaks(DEADLINE "  write backup 1\nstore backup\nmay crash db\n"));
}

#define ENDING HEAD "store db\nnode a\nuntil 1m\nat end: expect db = 1\na:\n  write db 1\n"

TEST("a lasting fault excuses a false end only if the work is done after it")
{
    static const char *const faults[] = {"pause", "crash", "cut", "delay"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        struct searched s = searched(two_texts(two_texts(ENDING "may ", faults[i]), "\n"), NULL);
        s.player->note_points = true;
        CHECK(player_play(s.player, NULL));
        const struct passed *point = s.player->points;
        while (!space_offers(s.space, &point->p, 0))
            point++;
        const struct schedule lasting = {.n = 1, .row = {{point->p.address, s.space->own, 0, 120 * NS_PER_S}}};
        CHECK(player_play(s.player, &lasting) && s.player->struck == 1);
        CHECK_EQ(s.player->found, strcmp(faults[i], "cut") == 0); /* the write times out, and nobody sends it again */
        CHECK_EQ(query_register(s.player->run->sim, 0).tag, TAG_NONE);
        searched_free(&s);
    }
    CHECK(one_fault_breaks(ENDING "may cut up to 1s\n"));
}

/* --- released inputs ----------------------------------------------------------------------------- */

/* Of every fault that an input of one record can name on a menu of so many offers. */
static uint64_t hash_of_inputs(const struct space *sp, uint32_t n_offers)
{
    uint64_t h = 0;
    for (uint32_t place = 0; place < n_offers; place++) {
        const uint8_t input[INPUT_RECORD] = {0, 0, 0, 0, (uint8_t)place, (uint8_t)(place >> 8), 0, 1};
        struct schedule s;
        CHECK(input_read(sp, input, sizeof input, &s) && s.n == 1);
        const struct fault_plan f = step_fault(sp, s.row[0]);
        const struct offer *o = offer_of(sp, s.row[0].fault);
        h = hash_step(hash_step(h, (uint64_t)f.duration), (uint64_t)f.amount);
        h = hash_step(h, (uint64_t)f.kind << 48 | (uint64_t)f.order << 40 | (uint64_t)f.holding << 32 |
                             (uint64_t)o->victim << 16 | o->peer);
        CHECK(!f.overtaken);
        CHECK(!o->swept || o->at_message || !space_offers(sp, NULL, s.row[0].fault - sp->own) ||
              space_allows(sp, NULL, step_strike(s.row[0])));
    }
    return h;
}

/* The numbers come from the same function, built with the sources of 4284c17. */
static const struct {
    const char *text;
    uint32_t n_offers;
    uint64_t key, inputs;
} released[] = {
    {HEAD
     "store db\nnode a\na:\n  work 1s..2s\n  repeat 10:\n    write db 1\n    on ok: stop\n    on failure: wait 5s\n",
     189, UINT64_C(0xfd393e4d63411047), UINT64_C(0xa6765a2de370cf80)},
    {ROW("12h10s") "due now + 10s where due < now\n  on timeout: go on\n", 166, UINT64_C(0xdc5450ce79bc8dd7),
     UINT64_C(0xdc127b0b61a96639)},
    {HEAD "store db\nnode a\na:\n  repeat 10:\n    write db 1\n    on ok: stop\n    on failure: wait 5s\nmay pause up "
          "to 15s\nmay pause\nmay delay\nmay slow up to 3s\n",
     32, UINT64_C(0xeefddd89435953b4), UINT64_C(0x10a8f99faeef737b)},
};

TEST(
    "inputs of released versions name the same faults with the same sizes, though the bounds and the menu have changed")
{
    for (size_t i = 0; i < sizeof released / sizeof *released; i++) {
        struct searched s = searched(released[i].text, NULL);
        CHECK(s.space->n_offers > released[i].n_offers);
        CHECK(s.space->key == released[i].key);
        CHECK(hash_of_inputs(s.space, released[i].n_offers) == released[i].inputs);
        searched_free(&s);
    }
}

TEST("every step comes back from its stored form as it was")
{
    struct searched s = searched(released[0].text, NULL);
    for (uint32_t fault = s.space->own; fault < s.space->room; fault++)
        for (ns size = 0; size <= 15 * NS_PER_S; size += 15 * NS_PER_S) {
            struct step back = step_from_stored(s.space, step_to_stored(s.space, (struct step){1, fault, 0, size}));
            CHECK(back.fault == fault && back.size == size);
        }
    searched_free(&s);
}

TEST("a search pauses and slows a whole server, and a stored fault still strikes one table")
{
    struct searched s = searched(HEAD "table t at db\n  row r n 0\ntable u at db\n  row r n 0\nnode a\na:\n  read t/r\n"
                                      "  read u/r\nmay pause t u\nmay slow u\n",
                                 NULL);
    const struct space *sp = s.space;
    CHECK(sp->first_single > 0 && sp->first_skew == 2 * sp->first_single);
    for (uint32_t i = 0; i < sp->first_single; i++) {
        CHECK_EQ(sp->faults[sp->own + i].a.n, 2);
        CHECK(!sp->offers[sp->first_single + i].last);
    }
    for (uint32_t i = 0; i < sp->n_frozen; i++) {
        const struct step step = step_from_stored(sp, (struct step){1, sp->own + i, 0, 0});
        const struct fault_plan f = step_fault(sp, step);
        CHECK(f.kind == sp->offers[i].kind && f.a.n == 1 && sp->ids[f.a.first] == sp->offers[i].victim);
    }
    for (uint32_t fault = sp->own; fault < sp->room; fault++)
        CHECK_EQ(step_from_stored(sp, step_to_stored(sp, (struct step){1, fault, 0, 0})).fault, fault);
    searched_free(&s);
}

TEST("`may reset` reaches a power switch that it names as its second end")
{
    struct searched s = searched(HEAD "server db replicas 2\ntable t at db\n  row r n 0\nnode a\na:\n  read t/r\n"
                                      "  power-off db.1\nmay reset a - db.1.power\n",
                                 NULL);
    CHECK(s.space != NULL && s.space->kinds == KIND_BIT(FAULT_RESET));
    searched_free(&s);
}

TEST("resets and timeouts take no stored place from another fault")
{
#define DESIGN                                                                                                    \
    HEAD "table t at db\n  row r n 0\nnode a\na:\n  read t/r\n  retry every 1s: effect \"mail\"\nmay delay\nmay " \
         "slow\n"
    struct searched fewer = searched(DESIGN, NULL), more = searched(DESIGN "may reset\nmay timeout\n", NULL);
#undef DESIGN
    CHECK(more.space->n_offers == fewer.space->n_offers + 3);
    for (uint32_t place = 0; place < more.space->n_offers; place++) {
        const struct step stored = {1, place, 0, 0}, step = step_from_stored(more.space, stored);
        CHECK(step_to_stored(more.space, step).fault == place);
        if (place >= fewer.space->first_late) /* late starts were added after all faults */
            continue;
        const struct fault_plan is = step_fault(more.space, step),
                                was = step_fault(fewer.space, step_from_stored(fewer.space, stored));
        CHECK(is.kind == was.kind && is.amount == was.amount && is.overtaken == was.overtaken &&
              is.spans == was.spans && is.order == was.order);
    }
    searched_free(&fewer);
    searched_free(&more);
}
