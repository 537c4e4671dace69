/* SPDX-License-Identifier: MIT
 *
 * scout_test.c - an exhaustive search has the same result with any number of processes.
 */
#include "fuzz/scout.h"
#include "fuzz/small.h"
#include "scenarios/language/reading.h"
#include "sim/test.h"

TEST("the search skips reports that it does not need, and gets none for a tail that a scout left out")
{
    struct scouts s = {0};
    scouts_start(&s, 2);
    CHECK_EQ(s.shares, 2);
    if (s.mine > 0) {
        for (uint64_t i = 0; i < 1000; i += 2)
            scout_tell(&s, &(struct tail){.order = {i / 10, i % 10}, .n = 1, .row = {{.digest = i}}});
        scouts_end(&s);
    }
    for (uint64_t i = 0; i < 1100; i += 3) {
        struct tail t = {.order = {i / 10, i % 10}};
        scout_hear(&s, 1, &t);
        CHECK_EQ(t.n, i < 1000 && i % 2 == 0);
        CHECK(t.n == 0 || t.row[0].digest == i);
    }
    scouts_end(&s);
}

/* Returns how many events the scouts played. */
static uint64_t compare(struct space *sp, uint32_t seed)
{
    struct explore_options o = {.faults = 3,
                                .wanted = seed % 2 ? player_verdict(sp) : 0,
                                .memory = seed % 3 ? 1 << 26 : 1 << 19,
                                .steps = 40000 + seed,
                                .go_on = true};
    struct explored alone, shared;
    explore(sp, &o, &alone);
    o.workers = 2 + seed % 3;
    explore(sp, &o, &shared);
    CHECK_EQ(shared.end, alone.end);
    CHECK_EQ(shared.states, alone.states);
    CHECK_EQ(shared.schedules, alone.schedules);
    CHECK_EQ(shared.steps, alone.steps);
    CHECK_EQ(shared.whole, alone.whole);
    CHECK_EQ(shared.capped, alone.capped);
    CHECK_EQ(shared.bytes, alone.bytes);
    CHECK_EQ(shared.broke, alone.broke);
    CHECK_EQ(shared.at, alone.at);
    return shared.scouted;
}

TEST("scouts play a part of a search, and change none of its counts")
{
    static char text[SMALL_TEXT_MAX];
    uint64_t scouted = 0;
    for (uint32_t seed = 0; seed < 12; seed++) {
        struct diags d = {0};
        struct space *sp;
        small_text(seed, text);
        struct scenario *s = reads(text);
        if (s != NULL && space_new(s, 0, 0, 0, small_signs(seed), &d, &sp) == SPACE_OK) {
            scouted += compare(sp, seed);
            space_free(sp);
        }
        scenario_free(s);
    }
    CHECK(scouted > 10000);
}
