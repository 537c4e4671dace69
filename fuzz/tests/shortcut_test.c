/* SPDX-License-Identifier: MIT
 *
 * shortcut_test.c - what a search skips to save time changes nothing. The whole library runs under random faults.
 */
#include <stdio.h>

#include "fuzz/schedules/sample.h"
#include "fuzz/schedules/skew.h"
#include "model/world/state.h"
#include "scenarios/tests/library.h"
#include "sim/tests/test.h"

enum { SAMPLES = 6, EVENTS = 1500 };

struct tally {
    uint64_t events, faults, wrong;
};

/* All that a rule of a file can read without asking a clock. */
static uint64_t stored_data(const struct m *m)
{
    uint64_t h = 0;
    for (uint32_t i = 0; i < m->p->n_rows; i++)
        h = hash_step(h, m->rows[i].exists);
    for (uint32_t i = 0; i < m->p->n_cells; i++)
        h = hash_step(h + m->cells[i].tag, (uint64_t)m->cells[i].v);
    for (uint32_t i = 0; i < m->p->n_registers; i++)
        h = hash_step(h + m->registers[i].exists, (uint64_t)m->registers[i].value);
    for (uint32_t i = 0; i < m->p->n_stores * n_issuers(m->p); i++)
        h = hash_step(h, m->marks[i]);
    return h;
}

static bool only_holds_what_is_in_play(const struct m *m)
{
    for (uint32_t i = 0; i < m->p->n_clients * m->resources; i++) {
        const struct holding *g = holding_of(m, (uint16_t)(i / m->resources), (uint16_t)(i % m->resources));
        if ((g->held || g->ever || g->keeps || g->given || g->epoch) && !(m->state->in_play >> i % m->resources & 1))
            return false;
    }
    return true;
}

static bool knows_awaited_calls(const struct m *m)
{
    for (uint32_t i = 0; i < m->state->calls_used; i++)
        if (m->calls[i].waiting && !(m->clients[m->calls[i].client].may_await >> i % 64 & 1))
            return false;
    return true;
}

struct asked {
    struct sample sample;
    struct schedule made;
    const struct schedule *played;
    uint32_t points;
};

/* The player, and not the sample, draws the order after a pause and whom a broadcast has reached. It also keeps a jump
 * within the skew. */
static struct strike as_played(const struct asked *a, const struct choice_point *point, struct strike drawn)
{
    const struct space *sp = a->sample.sp;
    const bool is_bounded = drawn.fault != NONE32 && skewed_clocks(sp) > 0 &&
                            kind_has(sp->faults[drawn.fault].kind, KIND_STEPS_WALL);
    for (const struct step *step = a->played->row; step < a->played->row + a->played->n; step++) {
        const bool is_order = step->fault - sp->own >= sp->first_order && step->fault - sp->own < sp->first_base;
        const bool interrupts = step->fault - sp->own >= sp->n_sampled && step->fault - sp->own < sp->first_brief;
        const bool is_of_player = drawn.fault == NONE32 ? is_order : interrupts;
        if (step->address == point->address && (is_bounded ? step->fault == drawn.fault : is_of_player))
            return step_strike(*step);
    }
    return is_bounded ? NO_STRIKE : drawn;
}

static uint32_t ask(void *context, const struct choice_point *point, struct strike *strikes)
{
    struct asked *a = context;
    strikes[0] = as_played(a, point, sample_draw(&a->sample, NULL, point, a->points));
    a->points++;
    return strikes[0].fault != NONE32 &&
           !schedule_delays_again(a->sample.sp, &a->made, point->address, strikes[0].fault) &&
           schedule_put(&a->made, (struct step){point->address, strikes[0].fault, 0, strikes[0].size});
}

static void strike_dated(void *context, struct sim *s)
{
    const struct asked *a = context;
    for (uint32_t i = 0; i < a->made.n; i++)
        sim_strike_at(s, step_strike(a->made.row[i]), (ns)a->made.row[i].address);
}

/* Plays a sample with the sieve, and again without. Returns what is wrong, or NULL. */
static const char *play_both_ways(struct player *p, struct sample sample, struct tally *tally)
{
    struct asked a = {.sample = sample, .played = &p->made};
    p->run->idling = IDLE_PLAYED;
    struct sim *s = p->run->sim;
    if (!sample_play(p, &sample))
        return "no memory";
    /* A sample may begin with `stretch all`, which is drawn at no point. */
    for (uint32_t i = 0; i < p->made.n; i++)
        if (step_is_dated(&p->made.row[i]))
            CHECK(schedule_put(&a.made, p->made.row[i]));
    run_begin(p->run, &(struct run_options){.choose = ask, .context = &a, .begun = strike_dated});
    for (uint64_t before = stored_data(m_of(s)); run_step(p->run); tally->events++) {
        uint64_t data = stored_data(m_of(s));
        if (data != before && !services_changed(m_of(s)))
            return "data changed without services_change()";
        if (!knows_awaited_calls(m_of(s)))
            return "a call is missing from may_await";
        before = data;
    }
    tally->faults += a.made.n;
    if (!only_holds_what_is_in_play(m_of(s)))
        return "a resource is missing from in_play";
    if (!run_finish(p->run))
        return "no memory";
    return a.points == p->n_passed && schedule_equal(&a.made, &p->made) ? NULL : "the sieve changed the run";
}

static void visit(const char *path, const struct scenario *s, uint32_t i, void *context)
{
    struct tally *tally = context;
    struct diags diags = {0};
    struct space *sp = NULL;
    if (space_new(s, i, 0, 0, 0, &diags, &sp) != SPACE_OK)
        return;
    sp->c.sim.limits.steps = EVENTS;
    struct player *p = player_new(sp, 0);
    const char *wrong = p != NULL && player_play(p, NULL) ? NULL : "no memory";
    uint32_t points = wrong == NULL ? p->n_passed : 0;
    for (uint32_t k = 0; k < SAMPLES && wrong == NULL; k++)
        wrong = play_both_ways(p, sample_begin(sp, SAMPLE_SWARM, sp->key + k, points), tally);
    if (wrong != NULL)
        printf("    %s, case %s: %s\n", path, scenario_case_name(s, i), wrong);
    tally->wrong += wrong != NULL;
    player_free(p);
    space_free(sp);
}

SLOW_TEST("a search that looks only at what changed sees what one that looks at everything sees")
{
    struct tally tally = {0};
    visit_library(visit, &tally);
    CHECK_EQ(tally.wrong, 0);
    CHECK(tally.events > 500000 && tally.faults > 5000);
}
