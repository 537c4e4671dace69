/* SPDX-License-Identifier: MIT
 *
 * seeded_test.c - the search finds the bugs of fuzz/seeded that need three faults or more.
 */
#include "fuzz/search/survival.h"
#include "fuzz/tests/searched.h"
#include "sim/tests/test.h"

enum { SEEDS = 3, MEDIAN_MAX = 10000, SCHEDULES_MAX = 25000 };

static void finds(const char *path, enum gate without)
{
    struct searched s = searched_file(path, NULL, UINT32_C(1) << without);
    struct survival needed;
    struct search_options o = {
        .schedules = SCHEDULES_MAX, .arms = PORTFOLIO, .workers = 1, .wanted = player_verdict(s.space)};
    survival_begin(&needed, SCHEDULES_MAX);
    for (o.seed = 1; o.seed <= SEEDS; o.seed++) {
        struct search *search = search_new(s.space, &o);
        enum round_end end = ROUND_MORE;
        while (end == ROUND_MORE)
            end = search_round(search);
        CHECK_EQ(end, ROUND_FOUND);
        CHECK(search->finding.schedule.n >= 3);
        survival_add(&needed, search->finding.after);
        search_free(search);
    }
    CHECK(survival_quantile(&needed, 50) <= MEDIAN_MAX);
    searched_free(&s);
}

#define FINDS(name, without) \
    TEST("the search soon finds the bug in " name) { finds("fuzz/seeded/" name ".fence", without); }

FINDS("d3-an-even-split-of-six", GATE_STRICT_MAJORITY)
FINDS("d3-six-voters-any-loss", GATE_STRICT_MAJORITY)
FINDS("d4-eight-voters-halved", GATE_STRICT_MAJORITY)
FINDS("d3-three-voters-forget", GATE_DURABLE_GRANT)
FINDS("d3-three-restarts-among-much", GATE_DURABLE_GRANT)
FINDS("d4-four-voters-forget", GATE_DURABLE_GRANT)
FINDS("d3-own-table", GATE_COMPLETE_TOKEN)
FINDS("d3-short-faults-add-up", GATE_STORE_TOKEN)
FINDS("d4-renewals-lost", GATE_STOP_ON_LOSS)
