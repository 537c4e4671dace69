/* SPDX-License-Identifier: MIT
 *
 * feed_test.c - inputs played, mutated and crossed: functions of the bytes and the seed, whatever is remembered.
 */
#include "fuzz/libfuzzer/feed.h"
#include "fuzz/tests/searched.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

#include <stdio.h>

static const char *const world = "fencepost 1\n"
                                 "scenario \"A store and its writers\"\n"
                                 "case fenced holds\n"
                                 "lock leader quorum voters 3 ttl 10s\n"
                                 "store ledger\n"
                                 "node w1 w2\n"
                                 "w1, w2:\n"
                                 "  acquire leader\n"
                                 "  keep leader\n"
                                 "  work 4s\n"
                                 "  write ledger me\n"
                                 "  release leader\n"
                                 "may pause up to 30s\n"
                                 "may crash\n"
                                 "may delay up to 20s\n"
                                 "may drop\n";

static struct scenario *scenario;
static struct space *space;

static void begin(void)
{
    struct diags d = {0};
    scenario = reads(world);
    CHECK_EQ(space_new(scenario, 0, 0, 0, 0, &d, &space), SPACE_OK);
}

static void end(void)
{
    space_free(space);
    scenario_free(scenario);
}

/* Everything that the target tells of a run. */
static uint64_t outcome(struct feed *f, enum fed fed)
{
    const struct player *p = feed_player(f);
    uint64_t h = hash_step(fed, 0);
    if (fed != FED_RUN)
        return h;
    h = hash_step(hash_step(h, p->found), p->found ? p->culprit.invariant : 0);
    h = hash_step(hash_step(h, schedule_hash(&p->made)), p->run->events);
    for (uint32_t i = 0; i < p->n_slots; i++)
        h = hash_step(h, p->slots[i]);
    return h;
}

struct unit {
    size_t n;
    uint8_t data[INPUT_MAX];
};

/* One input out of another or of two, as libFuzzer chains them: now and then an older one is the parent. */
static void next_unit(struct feed *f, const struct unit *units, uint32_t n, uint32_t seed, struct unit *out)
{
    const struct unit *parent = &units[seed % 3 == 0 ? seed * 7 % n : n - 1], *other = &units[seed * 5 % n];
    *out = *parent;
    if (seed % 4 == 1)
        out->n = feed_cross(f, parent->data, parent->n, other->data, other->n, out->data, INPUT_MAX, seed);
    else
        out->n = feed_mutate(f, out->data, out->n, INPUT_MAX, seed);
}

#define UNITS 200

TEST("an input that was just made has the outcome that its bytes have, though it is not played again")
{
    static struct unit units[UNITS];
    begin();
    struct feed *f = feed_new(space, true), *plain = feed_new(space, false);
    uint32_t n = 1, ran = 0;
    units[0].n = 0;
    for (uint32_t seed = 0; seed < 4 * UNITS && n < UNITS; seed++) {
        struct unit u, again;
        next_unit(f, units, n, seed, &u);
        next_unit(plain, units, n, seed, &again);
        CHECK_EQ(u.n, again.n);
        CHECK(memcmp(u.data, again.data, u.n) == 0);
        if (u.n == 0)
            continue;
        enum fed fed = feed_input(f, u.data, u.n), fed_again = feed_input(plain, u.data, u.n);
        CHECK_EQ(outcome(f, fed), outcome(plain, fed_again));
        ran += fed == FED_RUN;
        units[n++] = u;
    }
    CHECK_EQ(n, UNITS);
    CHECK_EQ(ran, UNITS - 1);
    CHECK(feed_spared(f) > UNITS * 3 / 5);
    CHECK_EQ(feed_spared(plain), 0);
    CHECK(feed_played(f) < feed_played(plain));
    feed_free(f);
    feed_free(plain);
    end();
}

TEST("a child has no record that does nothing")
{
    begin();
    struct feed *f = feed_new(space, true);
    uint8_t data[INPUT_MAX] = {1, 2, 3, 4, 0, 0, 0, 0, 5, 6, 7, 8, 1, 0, 0, 0};
    size_t n = 2 * INPUT_RECORD;
    CHECK_EQ(feed_input(f, data, n), FED_IDLE);
    for (uint32_t seed = 0; seed < 50; seed++) {
        size_t made = feed_mutate(f, data, n, INPUT_MAX, seed);
        n = made > 0 ? made : n;
        struct schedule s;
        CHECK(made == 0 || (input_read(space, data, made, &s) && s.n == feed_player(f)->made.n));
    }
    CHECK_EQ(feed_input(f, data, n), FED_RUN);
    CHECK_EQ(input_write(space, &feed_player(f)->made, data, sizeof data), n);
    feed_free(f);
    end();
}

TEST("the calm run is kept, and what does nothing, or is too long, is not")
{
    static uint8_t data[INPUT_MAX + INPUT_RECORD];
    begin();
    struct feed *f = feed_new(space, true);
    CHECK_EQ(feed_input(f, NULL, 0), FED_RUN);
    CHECK(!feed_player(f)->found);
    CHECK_EQ(feed_input(f, data, 1), FED_RUN);
    CHECK_EQ(feed_input(f, data, INPUT_RECORD), FED_IDLE);
    CHECK_EQ(feed_input(f, data, sizeof data), FED_IDLE);
    CHECK_EQ(feed_mutate(f, data, sizeof data, sizeof data, 1), 0);
    feed_free(f);
    end();
}

TEST("a child has no more bytes than there is room for, and is what those bytes say")
{
    begin();
    struct feed *f = feed_new(space, true), *plain = feed_new(space, false);
    uint8_t data[INPUT_MAX];
    size_t n = 0;
    for (uint32_t seed = 0; seed < 100; seed++) {
        size_t made = feed_mutate(f, data, n, 2 * INPUT_RECORD + 3, seed);
        CHECK(made <= 2 * INPUT_RECORD);
        n = made > 0 ? made : n;
        enum fed fed = feed_input(f, data, n);
        CHECK_EQ(outcome(f, fed), outcome(plain, feed_input(plain, data, n)));
    }
    feed_free(f);
    feed_free(plain);
    end();
}

TEST("a mutation puts a timeout before the message that waits, and its bytes keep that order")
{
    struct diags d = {0};
    struct unit u = {0};
    scenario = reads("fencepost 2\nnode a b\nmay pause a\n"
                     "b:\n  wait 2s\n  send a \"x\"\n"
                     "a:\n  receive within 5s as m\n  on timeout: expect m.kind != none\n");
    CHECK_EQ(space_new(scenario, 0, 0, 0, 0, &d, &space), SPACE_OK);
    struct feed *f = feed_new(space, false);
    for (uint32_t seed = 0; seed < 2000 && !feed_player(f)->found; seed++)
        u.n = feed_mutate(f, u.data, 0, INPUT_MAX, seed);
    CHECK(feed_input(f, u.data, u.n) == FED_RUN && feed_player(f)->found);
    feed_free(f);
    end();
}

TEST("a mutation makes a clock wrong before the first line reads it, and its bytes keep that")
{
    struct diags d = {0};
    scenario = reads("fencepost 2\nnode a b\nmay step wall a up to 1s\n"
                     "a:\n  decide wall\nb:\n  decide wall\n");
    CHECK_EQ(space_new(scenario, 0, 0, 0, 0, &d, &space), SPACE_OK);
    struct feed *f = feed_new(space, false);
    bool found = false;
    for (uint32_t seed = 0; seed < UNITS && !found; seed++) {
        struct unit u = {0};
        u.n = feed_mutate(f, u.data, 0, sizeof u.data, seed);
        found = feed_input(f, u.data, u.n) == FED_RUN && feed_player(f)->found &&
                step_is_dated(&feed_player(f)->made.row[0]);
    }
    CHECK(found);
    feed_free(f);
    end();
}

TEST("mutations find the bugs that need another order of the nodes, and their bytes show them again")
{
    static const char *const files[] = {"tied-messages", "tied-watchers", "broadcast", "race-without-a-lock"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        char path[128];
        (void)snprintf(path, sizeof path, "fuzz/tests/orders/%s.fence", files[i]);
        struct searched s = searched_file(path, NULL, 0);
        s.space->draws_starts = true;
        struct feed *f = feed_new(s.space, false);
        struct unit unit = {0};
        bool found = false;
        for (uint32_t seed = 1; seed <= 20000 && !found; seed++) {
            unit.n = feed_mutate(f, unit.data, 0, INPUT_MAX, seed);
            found = unit.n > 0 && feed_input(f, unit.data, unit.n) == FED_RUN && feed_player(f)->found;
        }
        CHECK(found);
        feed_free(f);
        searched_free(&s);
    }
}

TEST("a mutation steps a clock by microseconds between two waits, and its bytes keep that")
{
    struct diags d = {0};
    scenario = reads("fencepost 2\nnode a\na:\n  wait 1s\n  repeat 4:\n    let began = wall\n    wait 10us\n"
                     "    expect wall >= began or began - wall > 50us\n");
    CHECK_EQ(space_new(scenario, 0, 0, 0, 0, &d, &space), SPACE_OK);
    struct feed *f = feed_new(space, false);
    bool found = false;
    for (uint32_t seed = 0; seed < 10000 && !found; seed++) {
        struct unit u = {0};
        u.n = feed_mutate(f, u.data, 0, sizeof u.data, seed);
        found = feed_input(f, u.data, u.n) == FED_RUN && feed_player(f)->found;
    }
    CHECK(found);
    feed_free(f);
    end();
}
