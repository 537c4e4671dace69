/* SPDX-License-Identifier: MIT
 *
 * lane_test.c - a run is the same with and without the lane.
 */
#include "sim/lane.h"

#include "sim/bench/bench_phold.h"
#include "sim/tests/test.h"

static struct phold hold;

/* Returns how the two runs ended. The one with a lane goes through a snapshot now and then. */
static enum sim_status compare_runs(void)
{
    static uint64_t copy[2048];
    struct sim *with = sim_new(&hold.plan, &hold.model, &hold, SIM_DIGEST);
    struct sim *without = sim_new(&hold.plan, &hold.model, &hold, SIM_DIGEST);
    enum sim_status status = SIM_RAN;
    uint32_t laned = 0;
    without->lane_size = 0;
    lane_limit(without);
    for (uint32_t i = 0; i < 1000 && status == SIM_RAN; i++) {
        status = sim_step(with, -1);
        CHECK_EQ(sim_step(without, -1), status);
        CHECK_EQ(sim_next_at(with), sim_next_at(without));
        CHECK(sim_state_digest(with) == sim_state_digest(without));
        laned += with->world->lane_n;
        if (i % 300 == 299) {
            sim_snapshot(with, copy, sizeof copy);
            sim_reset(with);
            sim_restore(with, copy);
        }
    }
    CHECK(laned > 0 && without->world->lane_n == 0);
    CHECK(sim_trace_digest(with) == sim_trace_digest(without));
    sim_free(with);
    sim_free(without);
    return status;
}

TEST("the lane changes no run, whether it is full or a receiver is paused")
{
    for (uint32_t each = 1; each <= 16; each *= 4) {
        phold_plan(&hold, 4, each);
        hold.faults[0].at = hold.faults[0].duration = 2 * NS_PER_MS;
        CHECK_EQ(compare_runs(), SIM_RAN);
    }
}

TEST("messages in the lane count towards the limit")
{
    for (uint32_t limit = 1; limit <= 10; limit++) {
        phold_plan(&hold, 16, 1);
        hold.plan.limits.messages = limit;
        CHECK_EQ(compare_runs(), SIM_FULL);
    }
}

TEST("a message in the lane does not arrive after the horizon")
{
    for (ns horizon = NS_PER_MS; horizon < 9 * NS_PER_MS; horizon += NS_PER_MS) {
        phold_plan(&hold, 16, 1);
        hold.plan.horizon = horizon;
        CHECK_EQ(compare_runs(), SIM_HORIZON);
    }
}
