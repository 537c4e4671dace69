/* SPDX-License-Identifier: MIT
 *
 * mix_test.c - a run with a narrow mix has only the faults of that mix, keeps the file's limits, and can be replayed.
 */
#include "fuzz/schedules/mix.h"

#include "fuzz/tests/searched.h"
#include "sim/tests/test.h"

enum { MIXES = 150 };

static const char relay[] = "fencepost 2\n"
                            "node a b c\n"
                            "store db\n"
                            "a:\n"
                            "  repeat 3:\n"
                            "    send others \"beat\"\n"
                            "    wait 1s\n"
                            "  write db 1\n"
                            "b, c:\n"
                            "  repeat 3:\n"
                            "    receive \"beat\" within 2s..3s\n"
                            "    on timeout: stop\n";

static const struct mix_part *part_of_kind(const struct mix *mix, uint32_t kind)
{
    for (uint32_t i = 0; i < mix->n; i++)
        if (mix->part[i].kind == kind)
            return &mix->part[i];
    return NULL;
}

static void check_faults_are_of_mix(const struct space *sp, const struct mix *mix, const struct schedule *s)
{
    for (const struct step *step = s->row; step < s->row + s->n; step++) {
        const struct offer *o = offer_of(sp, step->fault);
        const struct mix_part *part = part_of_kind(mix, o->kind);
        CHECK(part != NULL || o->kind == FAULT_RESUME_ORDER);
        CHECK(space_rank(sp, step->fault) != RANK_ENDLESS);
        if (part != NULL && o->swept && !step_is_timing(sp, *step))
            CHECK(step->size <= part->scale + NS_PER_MS && step->size <= o->most);
        if (mix->spares_services && !o->at_message && o->victim != NONE16)
            CHECK(is_worker(&sp->c.model, o->victim));
    }
}

TEST("a run has only the kinds and sizes of its mix, all its faults end, and its schedule plays it again")
{
    const char *const worlds[] = {relay, searched_writers, searched_quorum, searched_jobs};
    for (size_t w = 0; w < sizeof worlds / sizeof *worlds; w++) {
        struct searched s = searched(worlds[w], NULL);
        struct mixer mixer;
        struct schedule kept;
        uint32_t struck = 0;
        CHECK(mixer_open(&mixer, s.player));
        for (uint32_t number = 1; number <= MIXES; number++) {
            const struct mix mix = mix_of(&mixer, number);
            CHECK(mix_play(s.player, &mix, NULL, number, &kept));
            const struct schedule made = s.player->made;
            const struct came_of drawn = came_of(s.player);
            check_faults_are_of_mix(s.space, &mix, &made);
            CHECK(player_play(s.player, &made));
            CHECK_SAME(drawn, came_of(s.player));
            struck += made.n > 0;
        }
        CHECK(struck > MIXES / 2);
        searched_free(&s);
    }
}

TEST("a mix and its mutations keep to the `may` lines and to `at most`")
{
    struct searched s = searched(two_texts(relay, "may pause b up to 50ms\nmay drop a -> c\nat most 2 faults\n"), NULL);
    struct mixer mixer;
    struct schedule parent = {.n = 0}, kept;
    uint32_t full = 0, inherited = 0;
    CHECK(mixer_open(&mixer, s.player));
    for (uint32_t number = 1; number <= MIXES; number++) {
        const struct mix mix = mix_of(&mixer, number);
        CHECK(mix_play(s.player, &mix, &parent, number, &kept));
        for (uint32_t i = 0; i < kept.n; i++)
            CHECK(schedule_has(&parent, kept.row[i].address, kept.row[i].fault));
        inherited += kept.n;
        parent = s.player->made;
        CHECK(schedule_faults(s.space, &parent) <= 2);
        full += schedule_faults(s.space, &parent) == 2;
        for (uint32_t i = 0; i < parent.n; i++) {
            const struct fault_plan f = step_fault(s.space, parent.row[i]);
            CHECK(f.kind == FAULT_DROP || kind_has(f.kind, KIND_TIMING) ||
                  (f.kind == FAULT_PAUSE && f.duration <= 50 * NS_PER_MS));
        }
    }
    CHECK(full > 0 && inherited > 0);
    searched_free(&s);
}

TEST("the time scales are the file's own timers")
{
    struct searched s = searched(relay, NULL);
    struct mixer mixer;
    CHECK(mixer_open(&mixer, s.player));
    CHECK_EQ(mixer.n_timers, 2);
    CHECK_EQ(mixer.timer[0], NS_PER_S);
    CHECK_EQ(mixer.timer[1], 2 * NS_PER_S);
    searched_free(&s);
}

TEST("`lead` gives no time scale of its own")
{
    struct searched s = searched(two_texts(relay, "  lead\n"), NULL);
    struct mixer mixer;
    CHECK(mixer_open(&mixer, s.player));
    CHECK_EQ(mixer.n_timers, 2);
    CHECK_EQ(mixer.n_short, 0);
    searched_free(&s);
}

TEST("on a network of microseconds, a timer may be below a millisecond")
{
    struct searched s = searched(two_texts(relay, "  wait 500us\n  wait 3us\nnet delay 10us\n"), NULL);
    struct mixer mixer;
    CHECK(mixer_open(&mixer, s.player));
    CHECK_EQ(mixer.timer[0], 500000);
    CHECK_EQ(mixer.n_short, 1);
    searched_free(&s);
}

TEST("late messages can fill a schedule, which still plays its run again")
{
    struct searched s = searched("fencepost 2\nnode n1..n5\nmay delay\nn1..n5:\n  repeat 12:\n    send others \"x\"\n"
                                 "    repeat:\n      receive within 1s\n      on timeout: break\n",
                                 NULL);
    struct mixer mixer;
    struct schedule parent = {.n = 0}, kept;
    uint32_t full = 0;
    CHECK(mixer_open(&mixer, s.player));
    for (uint32_t number = 1; number <= MIXES; number++) {
        const struct mix mix = mix_of(&mixer, number);
        CHECK(mix_play(s.player, &mix, &parent, number, &kept));
        parent = s.player->made;
        const struct came_of drawn = came_of(s.player);
        CHECK(player_play(s.player, &parent));
        CHECK_SAME(drawn, came_of(s.player));
        full += parent.n == SCHEDULE_MAX;
    }
    CHECK(full > 0);
    searched_free(&s);
}

static bool steps_wall_clocks(const char *text)
{
    struct searched s = searched(text, NULL);
    struct mixer mixer;
    CHECK(mixer_open(&mixer, s.player));
    CHECK(s.space->kinds >> FAULT_WALL_JUMP & 1);
    searched_free(&s);
    return mixer.kinds >> FAULT_WALL_JUMP & 1;
}

TEST("no wall clock steps unless somebody reads one")
{
    CHECK(!steps_wall_clocks(relay));
    CHECK(steps_wall_clocks(two_texts(relay, "  let t = wall\n  if t > 1s: stop\n")));
    CHECK(steps_wall_clocks("fencepost 2\nlock l redis-nx ttl 9s\nnode a\na: acquire l\n"));
    CHECK(steps_wall_clocks("fencepost 2\ncase x without one-clock\nlock l central ttl 9s\nnode a\na: acquire l\n"));
}

/* Each step of a wall clock alone, at each point of the fault-free run. */
static void check_wall_steps_change_nothing(struct searched *s)
{
    struct player *p = s->player;
    p->note_points = true;
    CHECK(player_play(p, NULL));
    p->note_points = false;
    const struct came_of calm = came_of(p);
    const struct space *sp = s->space;
    for (uint32_t i = 0, n = p->n_points; i < n; i += 3) {
        const struct choice_point point = p->points[i].p;
        for (uint32_t k = 0; k < sp->n_frozen; k++) {
            struct schedule one = {.n = 0};
            if (sp->offers[k].kind != FAULT_WALL_JUMP || !space_offers(sp, &point, k))
                continue;
            CHECK(schedule_add(&one, point.address, sp->own + k, 0) && player_play(p, &one));
            CHECK_EQ(p->run->end_ns, calm.end);
            CHECK_EQ(p->found, calm.found);
        }
    }
}

TEST("where wall clocks are left alone, their steps would change no run")
{
    const char *const worlds[] = {relay, searched_writers, searched_quorum, searched_jobs};
    uint32_t left_alone = 0;
    for (size_t w = 0; w < sizeof worlds / sizeof *worlds; w++) {
        struct searched s = searched(worlds[w], NULL);
        struct mixer mixer;
        CHECK(mixer_open(&mixer, s.player));
        if (mixer.kinds != s.space->kinds) {
            check_wall_steps_change_nothing(&s);
            left_alone++;
        }
        searched_free(&s);
    }
    CHECK(left_alone >= 2);
}

TEST("five nodes beside a store are split two against three, and no stored place moves for that")
{
    struct searched s = searched("fencepost 2\nnode n1..n5\nstore db\nn1..n5:\n  send others \"x\"\n"
                                 "  receive within 1s..2s\n  write db 1\n  on timeout: go on\n",
                                 NULL);
    const struct space *sp = s.space;
    uint32_t splits = 0, first_stored = NONE32, last_other = 0;
    for (uint32_t i = 0; i < sp->n_offers; i++) {
        const bool is_split = sp->offers[i].kind == FAULT_PARTITION && i >= sp->first_extra;
        const uint32_t stored = step_to_stored(sp, (struct step){.fault = sp->own + i}).fault;
        CHECK(!is_split || (i < sp->n_sampled && !sp->offers[i].last));
        splits += is_split && sp->offers[i].swept;
        if (is_split && stored < first_stored)
            first_stored = stored;
        const bool is_newer = (i >= sp->n_sampled && i < sp->first_brief) || i >= sp->first_late;
        if (!is_split && !is_newer && stored > last_other)
            last_other = stored;
    }
    CHECK_EQ(splits, 10);
    CHECK(last_other < first_stored);
    searched_free(&s);
}

TEST("of the kinds that a search asks for, the useful ones are kept; if none is useful, it gets all useful kinds")
{
    static struct mixer mixer = {.kinds = 0x06};
    CHECK_EQ(mixer_useful(&mixer, 0x03), 0x02);
    CHECK_EQ(mixer_useful(&mixer, 0x0c), 0x04);
    CHECK_EQ(mixer_useful(&mixer, 0x09), 0x06);
}
