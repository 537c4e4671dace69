/* SPDX-License-Identifier: MIT
 *
 * trial_test.c - sharing searches, and running them side by side, changes no result.
 */
#include "fuzz/safeguards/trial.h"

#include <sys/wait.h>

#include "sim/tests/test.h"

#include "fuzz/tests/searched.h"

static const char writers[] = "fencepost 1\nscenario \"Two writers\"\ncase safe holds\n"
                              "lock l redis ttl 5s\nstore s\nnode w1 w2\n"
                              "w1, w2:\n  acquire l\n  [lasting-fence] work 1s\n  write s me\n  release l\n"
                              "may pause w1 up to 20s\nmay crash l\n";

static const char workers[] =
    "fencepost 1\nscenario \"Two workers\"\ncase safe holds\ncase skipped holds\n"
    "case bare without complete-token holds\n"
    "queue jobs lease 9s\n  job \"a\"\nnode w1 w2\n"
    "w1, w2:\n  claim jobs within 20s as job\n  keep job\n  [lasting-fence] work 4s\n  complete job\n"
    "may pause w1 up to 20s\n";

static const struct gates_options few = {.schedules = 60,
                                         .faults = 1,
                                         .steps = 80000,
                                         .memory = 1 << 24,
                                         .seed = 1,
                                         .seeds = 3,
                                         .workers = 1,
                                         .pairs = true};

static uint32_t count_shared(const struct trial_case *c, enum trial_kind kind)
{
    static struct trial_result r[GATES];
    uint32_t shared = 0;
    for (uint32_t g = 0; g < GATES; g++) {
        const struct trial t = {.kind = kind, .without = UINT32_C(1) << g, .seed = 1};
        CHECK(trial_run(c, &t, &r[g]));
        for (uint32_t i = 0; i < g; i++) {
            if (!trial_answers(c, &r[i], &t))
                continue;
            CHECK(g != GATE_LASTING_FENCE && i != GATE_LASTING_FENCE); /* it marks a line */
            CHECK_EQ(r[i].what, r[g].what);
            CHECK_EQ(r[i].after, r[g].after);
            CHECK_EQ(r[i].asked, r[g].asked);
            shared++;
        }
    }
    return shared;
}

TEST("a search that answers another one has the same result and length")
{
    for (int queue = 0; queue < 2; queue++) {
        struct searched s = searched(queue ? workers : writers, "safe");
        const struct trial_case c = {s.scenario, 0, &few, s.space};
        CHECK(count_shared(&c, TRIAL_SAMPLE) > GATES);
        CHECK(count_shared(&c, TRIAL_EXHAUST) > GATES);
        searched_free(&s);
    }
}

TEST("a search answers none that looks for more rules, or would end elsewhere")
{
    const struct trial_case c = {.o = &few};
    struct trial_result r = {.trial = {.gone = 1, .brief = true}, .what = LOOKED_SAMPLES, .after = 10000};
    CHECK(trial_answers(&c, &r, &(struct trial){.gone = 3, .brief = true}));
    CHECK(!trial_answers(&c, &r, &(struct trial){.gone = 0, .brief = true}));
    CHECK(!trial_answers(&c, &r, &(struct trial){.gone = 1}));
    r.masked = true;
    CHECK(!trial_answers(&c, &r, &(struct trial){.gone = 3, .brief = true}));
    r = (struct trial_result){.what = LOOKED_FOUND, .culprit.invariant = 1, .invariant = "a rule", .after = 10001};
    CHECK(trial_answers(&c, &r, &(struct trial){.gone = 1}));
    CHECK(!trial_answers(&c, &r, &(struct trial){.gone = 2}));
    CHECK(!trial_answers(&c, &r, &(struct trial){.brief = true}));
}

/* Returns how many rows have a shrunk file. */
static uint32_t check_same_table(const struct gates *x, const struct gates *y)
{
    uint32_t files = 0;
    CHECK(x->n == y->n && x->n_fallen == y->n_fallen && x->bounds.faults == y->bounds.faults);
    for (uint32_t i = 0; i < x->n; i++) {
        const struct gate_row *a = &x->row[i], *b = &y->row[i];
        CHECK(a->alone.what == b->alone.what && a->only.what == b->only.what && a->covered == b->covered);
        CHECK_EQ(a->alone.median, b->alone.median);
        if (a->alone.text == NULL)
            continue;
        CHECK_STR(b->alone.text, a->alone.text);
        files++;
    }
    return files;
}

SLOW_TEST("three processes that work ahead on later cases make the same tables of safeguards as one")
{
    static struct gates one, three;
    static const bool which[] = {true, true, true};
    struct searched s = searched(workers, "safe");
    struct gates_options o = few;
    uint32_t files = 0;
    o.workers = 3;
    struct gates_queue *q = gates_queue_new(s.scenario, which, 3, &o);
    for (uint32_t i = 0; i < 3; i += 2) {
        CHECK(gates_look(s.scenario, i, &few, &one));
        CHECK(gates_queue_look(q, i, &three));
        files += check_same_table(&one, &three);
        gates_free(&one);
        gates_free(&three);
    }
    CHECK(files > 0);
    gates_queue_free(q);
    CHECK_EQ(waitpid(-1, NULL, WNOHANG), -1); /* no process is left */
    searched_free(&s);
}

TEST("a race of seeds finds what each seed finds alone, and gives up only the slowest")
{
    enum { SEEDS = 12, ENOUGH = 5 };
    static struct trial_result all, half, alone;
    struct searched s = searched(searched_writers, "fenced");
    struct gates_options o = few;
    o.schedules = 400;
    o.memory = 1 << 30;
    const struct trial_case c = {s.scenario, 0, &o, s.space};
    struct trial t = {.kind = TRIAL_SEEDS, .without = 1U << GATE_STORE_TOKEN, .seeds = SEEDS, .enough = SEEDS};
    uint64_t slowest_found = 0, quickest_given_up = UINT64_MAX, found = 0;
    CHECK(trial_run(&c, &t, &all));
    t.enough = ENOUGH;
    CHECK(trial_run(&c, &t, &half));
    for (uint32_t i = 0; i < SEEDS; i++) {
        CHECK(trial_run(&c, &(struct trial){.kind = TRIAL_SAMPLE, .without = t.without, .seed = i}, &alone));
        CHECK_EQ(all.found_after[i], alone.what == LOOKED_FOUND ? alone.after : 0);
        if (half.found_after[i] == 0) {
            quickest_given_up = alone.after < quickest_given_up ? alone.after : quickest_given_up;
            continue;
        }
        CHECK_EQ(half.found_after[i], alone.after);
        slowest_found = alone.after > slowest_found ? alone.after : slowest_found;
        found++;
    }
    CHECK(found >= ENOUGH && found < SEEDS && slowest_found < quickest_given_up);
    o.memory = 1 << 20; /* too little for a race */
    CHECK(trial_run(&c, &t, &half));
    for (uint32_t i = 0; i < SEEDS; i++)
        CHECK_EQ(half.found_after[i], all.found_after[i]);
    searched_free(&s);
}

TEST("the searches with every safeguard on end as the plain ones do")
{
    static struct trial_result whole, also, plain;
    struct searched s = searched(workers, "safe");
    const struct trial_case c = {s.scenario, 0, &few, s.space};
    for (int exhaust = 0; exhaust < 2; exhaust++) {
        CHECK(trial_run(&c, &(struct trial){.kind = exhaust ? TRIAL_EXHAUST_WHOLE : TRIAL_SAMPLE_WHOLE}, &whole));
        CHECK(trial_also(&c, &whole, &also));
        CHECK(trial_run(&c, &also.trial, &plain));
        CHECK_EQ(also.what, plain.what);
        CHECK_EQ(also.after, plain.after);
        CHECK_EQ(also.asked, plain.asked);
        CHECK(!(also.asked >> GATE_SAFE_CLOCK & 1)); /* no machine may be suspended */
    }
    searched_free(&s);
}
