/* SPDX-License-Identifier: MIT
 *
 * assumptions_test.c - a fuzzer's bytes can name any schedule. The trace shows whether a finding keeps to the file.
 */
#include <stdlib.h>

#include "fuzz/schedules/sample.h"
#include "scenarios/tests/language/reading.h"
#include "sim/tests/test.h"

/* Every run breaks its rule at the end. */
static const char text[] = "fencepost 2\nnode a b\n"
                           "a:\n  repeat 4:\n    send b \"x\"\n    wait 1s\n  decide 1\n"
                           "b:\n  repeat 4: receive \"x\"\n  wait 2s\n  decide 2\n"
                           "may skew a up to 100ms\nmay pause a up to 1s\nat most 1 pause\n";

static struct schedule any_schedule(const struct player *calm, uint64_t seed)
{
    struct schedule s = {.n = 0};
    for (uint32_t i = 0; i < 8; i++) {
        const uint64_t h = sample_hash(seed, i);
        struct step step = {.fault = sample_below(h, calm->sp->first_order), .size = (ns)(h % 5) * 50 * NS_PER_MS};
        step.at = h & 1 ? STEP_DATED : 0;
        step.address = h & 1 ? h % 7 * NS_PER_S / 2 : calm->points[(h >> 8) % calm->n_points].p.address;
        (void)schedule_put(&s, step);
    }
    return s;
}

/* Returns how often the clock was set. */
static uint32_t check_trace(const struct player *p)
{
    uint32_t n, jumps = 0, pauses = 0;
    const struct record *trace = sim_trace(p->run->sim, &n);
    ns offset = 0;
    for (const struct record *e = trace; e < trace + n; e++) {
        pauses += e->verb == V_PAUSES;
        jumps += e->verb == V_JUMPS;
        offset += e->verb == V_JUMPS ? e->field[JUMPS_BY] : 0;
        CHECK(llabs(offset) <= 100 * NS_PER_MS && pauses <= 1);
    }
    return jumps;
}

static void check_windows(struct player *p)
{
    const struct schedule found = p->made;
    for (uint32_t i = 0; i < 2 * found.n; i++) {
        struct schedule s = found;
        ns ends[2];
        if (!kind_has(p->sp->faults[s.row[i / 2].fault].kind, KIND_STEPS_WALL))
            continue;
        CHECK(step_bounds(p, &found, i / 2, false, &ends[0], &ends[1]));
        s.row[i / 2].size = ends[i % 2];
        CHECK(player_play(p, &s) && p->found && p->made.n == found.n);
    }
}

TEST("a finding from any input keeps to the skew and to `at most`, and so do the ends of its windows")
{
    struct scenario *file = reads(text);
    struct space *sp = NULL;
    struct diags diags = {0};
    CHECK(space_new(file, 0, 0, 0, 0, &diags, &sp) == SPACE_OK);
    struct player *calm = player_new(sp, 0), *p = player_new(sp, player_verdict(sp));
    struct player *tracer = player_new_reaching(sp, &(struct situation_set){{0}});
    uint32_t stacked = 0;
    calm->note_points = p->low_addresses = true;
    CHECK(player_play(calm, NULL));
    for (uint64_t seed = 0; seed < 2000; seed++) {
        const struct schedule s = any_schedule(calm, seed);
        CHECK(player_play(p, &s));
        if (!p->found)
            continue;
        CHECK(player_play(tracer, &p->made) && schedule_equal(&tracer->made, &p->made));
        stacked += check_trace(tracer) >= 3;
        check_windows(p);
    }
    CHECK(stacked > 50);
    player_free(tracer);
    player_free(p);
    player_free(calm);
    space_free(sp);
    scenario_free(file);
}
