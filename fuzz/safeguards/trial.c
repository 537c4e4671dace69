/* SPDX-License-Identifier: MIT
 *
 * trial.c - see trial.h.
 */
#include "fuzz/safeguards/trial.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/found.h"
#include "fuzz/search/search.h"

#define SEARCH_BYTES (UINT64_C(4) << 20) /* about what one search takes */

static void note_fallen(const struct standing *st, struct trial_result *out)
{
    out->n_fallen = st->n;
    memcpy(out->fallen, st->fallen, sizeof out->fallen);
}

static bool search_whole(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    const struct gates_options *o = c->o;
    const struct standing_options so = {.seed = o->seed,
                                        .schedules = o->schedules,
                                        .faults = o->faults,
                                        .steps = o->steps,
                                        .memory = o->memory,
                                        .workers = 1};
    struct standing st = {.sp = sp, .gone = t->gone};
    bool good = t->kind == TRIAL_SAMPLE_WHOLE ? standing_sample(&st, &so) : standing_exhaust(&st, &so);
    out->what = st.complete ? LOOKED_NOTHING : LOOKED_SAMPLES;
    out->after = st.after;
    out->masked = st.masked;
    note_fallen(&st, out);
    return good;
}

static void note_found(struct trial_result *out, const struct schedule *schedule, struct culprit culprit)
{
    out->what = LOOKED_FOUND;
    out->schedule = *schedule;
    out->culprit = culprit;
}

/* The search must stay in one process, or sp->gates_asked would miss the gates that other processes consult. */
static struct search_options sampling(const struct trial_case *c, const struct trial *t, const struct space *sp)
{
    return (struct search_options){.seed = t->seed,
                                   .schedules = c->o->schedules,
                                   .arms = PORTFOLIO,
                                   .workers = 1,
                                   .wanted = player_verdict(sp) & ~t->gone,
                                   .hasty = true};
}

static bool sample(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    const struct search_options so = sampling(c, t, sp);
    struct search *s = search_new(sp, &so);
    if (s == NULL)
        return false;
    enum round_end end = ROUND_MORE;
    out->what = search_calm_breaks(s, &out->culprit) ? LOOKED_CALM : LOOKED_SAMPLES;
    while (out->what == LOOKED_SAMPLES && end == ROUND_MORE)
        end = search_round(s);
    if (end == ROUND_FOUND)
        note_found(out, &s->finding.schedule, s->finding.culprit);
    out->after = s->played;
    out->masked = search_may_mask(s);
    search_free(s);
    return end != ROUND_NO_MEMORY;
}

/* All searches have rounds of the same sizes, and take them in turn. So those with a finding are the quickest. */
static bool race(const struct trial *t, struct search **s, uint64_t *found_after)
{
    bool more = true;
    for (uint32_t found = 0; more && found < t->enough;) {
        more = false;
        for (uint32_t i = 0; i < t->seeds; i++) {
            enum round_end end = found_after[i] == 0 ? search_round(s[i]) : ROUND_DONE;
            if (end == ROUND_NO_MEMORY)
                return false;
            if (end == ROUND_FOUND)
                found_after[i] = s[i]->played;
            found += end == ROUND_FOUND;
            more |= end == ROUND_MORE;
        }
    }
    return true;
}

static bool sample_together(const struct trial_case *c, const struct trial *t, struct space *sp, uint64_t *found_after)
{
    struct search *s[GATES_SEEDS] = {0};
    struct search_options so = sampling(c, t, sp);
    bool good = true;
    ASSERT(t->seeds > 0 && t->seeds <= GATES_SEEDS);
    so.memory = 1 + c->o->memory / t->seeds;
    for (uint32_t i = 0; good && i < t->seeds; i++, so.seed++) {
        s[i] = search_new(sp, &so);
        so.lender = s[0];
        good = s[i] != NULL;
    }
    good = good && race(t, s, found_after);
    for (uint32_t i = t->seeds; i > 0; i--)
        search_free(s[i - 1]);
    return good;
}

/* Where memory is short, one seed runs after the other. The median is the same. */
static bool sample_seeds(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    if (c->o->memory / t->seeds >= SEARCH_BYTES && sample_together(c, t, sp, out->found_after))
        return true;
    for (uint32_t i = 0; i < t->seeds; i++) {
        const struct trial one = {.gone = t->gone, .seed = t->seed + i, .seeds = 1, .enough = 1};
        if (!sample_together(c, &one, sp, &out->found_after[i]))
            return false;
    }
    return true;
}

static uint64_t steps_of(const struct trial_case *c, const struct trial *t)
{
    return t->brief ? c->o->steps / GATES_PAIR : c->o->steps;
}

static bool exhaust(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    const struct explore_options eo = {.faults = c->o->faults,
                                       .wanted = player_verdict(sp) & ~t->gone,
                                       .memory = c->o->memory,
                                       .steps = steps_of(c, t)};
    struct explored x;
    explore(sp, &eo, &x);
    out->what = x.end == EXPLORE_COMPLETE ? LOOKED_NOTHING : LOOKED_SAMPLES;
    if (x.found)
        note_found(out, &x.schedule, x.culprit);
    out->after = x.steps;
    out->masked = x.masked;
    return x.end != EXPLORE_NO_MEMORY;
}

static bool shrink_found(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    const struct shrink_options so = {
        .replays = SHRINK_REPLAYS, .steps = c->o->steps, .memory = c->o->memory, .counted = c->o->table_only};
    const struct found_file file = {.without = t->without};
    struct player *p = player_new(sp, player_verdict(sp) & ~t->gone);
    struct shrunk z;
    bool replays = false, good = p != NULL && shrink(p, &t->from->schedule, t->from->culprit, &so, &z);
    if (good) {
        note_found(out, &z.schedule, z.culprit);
        out->minimal = z.certificate <= CERTIFIED_TRIVIALLY;
    }
    if (good && !c->o->table_only) {
        out->text = found_text(c->s, c->index, p, &z.schedule, z.culprit, &file, &out->length, &replays);
        good = out->text != NULL;
    }
    player_free(p);
    if (!good || !replays) {
        free(out->text);
        out->text = NULL;
        out->length = 0;
    }
    return good;
}

static bool replay_whole(const struct trial_case *c, const struct space *sp, struct trial_result *out)
{
    struct standing st = {.sp = c->whole, .player = player_new(c->whole, 0)};
    if (st.player == NULL)
        return false;
    (void)standing_falls(&st, sp, &out->schedule, out->culprit);
    note_fallen(&st, out);
    standing_free(&st);
    return true;
}

/* Whether GATE_SAFE_CLOCK can change a run. It chooses the clock of leases, which matters only if that is the wall
 * clock, or if a machine can be suspended. */
static bool clock_matters(const struct space *sp)
{
    const struct model_plan *p = &sp->c.model;
    bool suspends = p->lease_clock == CLOCK_WALL;
    for (uint32_t i = 0; i < sp->room; i++)
        suspends |= fault_suspends(&sp->faults[i]);
    return suspends && p->n_locks + p->n_queues + p->n_opens > 0;
}

uint32_t trial_asked(const struct scenario *s, const struct space *sp)
{
    uint32_t asked = sp->gates_asked | sp->c.gates_read;
    return (asked & ~((uint32_t)!clock_matters(sp) << GATE_SAFE_CLOCK)) | scenario_gates_marked(s, 0);
}

static bool search_space(const struct trial_case *c, const struct trial *t, struct space *sp, struct trial_result *out)
{
    if (t->kind == TRIAL_SEEDS)
        return sample_seeds(c, t, sp, out);
    if (t->kind == TRIAL_SHRINK)
        return shrink_found(c, t, sp, out);
    bool good = t->kind == TRIAL_SAMPLE    ? sample(c, t, sp, out)
                : t->kind == TRIAL_EXHAUST ? exhaust(c, t, sp, out)
                                           : search_whole(c, t, sp, out);
    out->asked = trial_asked(c->s, sp);
    return good && (out->what != LOOKED_FOUND || c->whole == NULL || replay_whole(c, sp, out));
}

bool trial_run(const struct trial_case *c, const struct trial *t, struct trial_result *out)
{
    struct diags diags = {0};
    struct space *sp = NULL;
    memset(out, 0, sizeof *out);
    out->trial = *t;
    out->asked = UINT32_MAX;
    enum space_problem problem = space_new(c->s, c->index, t->without, 0, c->o->signs, &diags, &sp);
    if (problem != SPACE_OK) {
        out->what = problem == SPACE_PROBLEM || problem == SPACE_ENDLESS ? LOOKED_IMPOSSIBLE : LOOKED_NOTHING;
        return problem != SPACE_NO_MEMORY;
    }
    sp->settling = SETTLES_FINDINGS;
    out->bounds = sp->bounds;
    out->at_most = sp->at_most;
    bool good = search_space(c, t, sp, out);
    out->faults = schedule_faults(sp, &out->schedule);
    if (out->what == LOOKED_FOUND || out->what == LOOKED_CALM)
        out->invariant = culprit_name(sp, out->culprit);
    space_free(sp);
    return good;
}

struct trial trial_plain(const struct trial_case *c, struct trial t)
{
    if (t.kind == TRIAL_SAMPLE_WHOLE)
        return (struct trial){.kind = TRIAL_SAMPLE, .gone = t.gone, .seed = c->o->seed};
    return t.kind == TRIAL_EXHAUST_WHOLE ? (struct trial){.kind = TRIAL_EXHAUST, .gone = t.gone} : t;
}

/* An exhaustive search begins anew after each finding. A sample goes on, and takes another way from there. */
bool trial_also(const struct trial_case *c, const struct trial_result *r, struct trial_result *out)
{
    if (r->trial.kind != TRIAL_EXHAUST_WHOLE && (r->trial.kind != TRIAL_SAMPLE_WHOLE || r->n_fallen > 0))
        return false;
    *out = *r;
    out->trial = trial_plain(c, r->trial);
    while (out->n_fallen > 0)
        out->trial.gone |= standing_bit(out->fallen[--out->n_fallen]);
    return true;
}

/* A search for fewer rules goes the same way, as long as none of the dropped rules broke in it. */
static bool rules_fit(const struct trial_result *r, const struct trial *t)
{
    if (r->trial.gone == t->gone)
        return true;
    if (r->masked || t->kind == TRIAL_SEEDS || r->trial.gone & ~t->gone)
        return false;
    return r->invariant == NULL || !(t->gone & standing_bit(r->culprit.invariant));
}

/* A brief search is the beginning of the full one. */
static bool steps_fit(const struct trial_case *c, const struct trial_result *r, const struct trial *t)
{
    return r->trial.brief == t->brief || r->after < c->o->steps / GATES_PAIR || (t->brief && r->what != LOOKED_FOUND);
}

bool trial_answers(const struct trial_case *c, const struct trial_result *r, const struct trial *t)
{
    if (r->trial.kind != t->kind || r->trial.seed != t->seed || (r->trial.without ^ t->without) & r->asked)
        return false;
    return r->trial.from == t->from && r->trial.seeds == t->seeds && rules_fit(r, t) && steps_fit(c, r, t);
}
