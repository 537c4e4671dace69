/* SPDX-License-Identifier: MIT
 *
 * timed_space.c - adds the lines of a timing and of a later end to the file, and opens its space: see timed_space.h.
 *
 * For example, a file with `until 30s`, faults of up to 30s and a recovery of 20s gets `until 80s`, and its faults
 * begin only in the first 30s.
 */
#include "fuzz/check/prove/timed_space.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/base/row_of.h"
#include "fuzz/check/prove/keepalive.h"
#include "fuzz/check/prove/reached.h"
#include "fuzz/schedules/menu.h"
#include "fuzz/schedules/order.h"
#include "model/plan/flow.h"
#include "model/program/graph.h"

#define SLOWER_BY (4 * NS_PER_MS) /* enough to tell the replicas apart, and too little for any timeout */
#define EVENTS_AFTER_UNTIL 100000 /* after so many events past the file's end, no new step is expected */

static void add_time_line(struct check_cell *cell, const char *before, ns time, const char *after)
{
    char line[CELL_LINE_BYTES], date[48];
    (void)date_text(time, date, sizeof date);
    (void)snprintf(line, sizeof line, "%s %s%s", before, date + strlen("at "), after);
    cell_add_line(cell, line);
    cell->n_timing = cell->n_lines;
}

static void add_slow_links(struct check_cell *cell, const struct model_plan *p, uint32_t replica)
{
    const struct replica_set *set = set_of_replica(p, replica);
    const struct link_plan *usual = &p->sim->link_default;
    char before[CELL_LINE_BYTES / 2];
    for (uint32_t other = set->first; other < (uint32_t)set->first + set->n; other++) {
        if (other == replica)
            continue;
        (void)snprintf(before, sizeof before, "net %s - %s delay", p->sim->names->text[p->replicas[replica].name],
                       p->sim->names->text[p->replicas[other].name]);
        add_time_line(cell, before, usual->delay_max + SLOWER_BY, usual->datagram ? " datagram" : "");
    }
}

static enum space_problem open_space(struct timed_space *t, const struct design *d, rule_set signs,
                                     struct fault_times times)
{
    static struct diags diags;
    const struct design_file file = design_with_lines(d, &t->lines, &diags);
    free(file.text);
    scenario_free(t->scenario);
    t->scenario = file.scenario;
    if (file.scenario == NULL)
        return diags.no_memory ? SPACE_NO_MEMORY : SPACE_PROBLEM;
    return space_new_until(file.scenario, d->case_index, signs, times, &diags, &t->sp);
}

/* Some harm has nothing to do with rivals: a report that starts before its import is wrong, however the two are locked.
 * So this plays a *control* run, in which all rivals of a late worker start equally late. A rule that breaks there is
 * due to the order of the workers (fuzz/schedules/order.h). This timing does not judge it, and the answer names the
 * order as an assumption. False: no memory. */
static bool find_harm_by_order(struct timed_space *t, const struct space *written, const struct timing *timing)
{
    struct space control;
    struct schedule starts = {.n = 0};
    space_copy(&control, t->sp, true);
    space_reorder(&control, NULL, written->c.sim.begins, control.c.model.clients);
    struct leeway without_late_starts = t->lines.leeway;
    without_late_starts.late_starts = 0;
    space_allow(&control, &without_late_starts);
    for (uint32_t i = 0; i < timing->n; i++)
        starts_put_control(&control, timing->start[i].process,
                           timing->start[i].at - written_start(&written->c.sim, timing->start[i].process), &starts);
    struct player *p = player_new(&control, 0);
    const bool played = p != NULL && player_play(p, &starts);
    for (uint32_t i = 0; played && i < p->run->judgement.n; i++)
        if (p->run->judgement.finding[i].severity >= SEVERITY_HALF_DONE)
            t->lines.unjudged |= RULE_BIT(p->run->judgement.finding[i].rule);
    t->lines.search.reached.broken_by_order |= t->lines.unjudged;
    if (t->lines.unjudged != 0)
        note_assumed_start(&t->lines.search.reached, written,
                           start_step(written, timing->start[0].process, timing->start[0].at),
                           RULE_BIT(lowest_bit(t->lines.unjudged)));
    player_free(p);
    return played;
}

/* Says how the lines of the file are judged with this timing. False: no memory. */
static bool find_leeway(struct timed_space *t, const struct space *written, const struct timing *timing)
{
    struct leeway *leeway = &t->lines.leeway;
    if (space_cuts_runs(written) && !space_find_ties(t->sp, space_written_end(written), written->c.sim.begins, leeway))
        return false;
    const bool moves_workers = timing->n > 0 && !timing->is_phase;
    for (uint32_t i = 0; moves_workers && i < timing->n; i++)
        if (timing->start[i].at > written_start(&written->c.sim, timing->start[i].process))
            leeway->late_starts |= process_bit(timing->start[i].process);
    space_allow(t->sp, leeway);
    if (!moves_workers)
        return true;
    return find_harm_by_order(t, written, timing);
}

/* Whether a fault could strike at this step, or make a difference to it. */
static bool is_exposed(const struct instr *step)
{
    const bool has_line = step_has_line(step) && !step_is_protocols_own(step);
    return has_line && !step_is(step, IS_SILENT) && op_of(step)->flow != FLOW_END;
}

struct new_step last_new_step(const struct space *written, ns until)
{
    const struct model_plan *p = &written->c.model;
    const ns end = space_written_end(written);
    struct new_step last = {0};
    struct line_set ran = {0};
    if (!space_cuts_runs(written) || plan_is_opaque(p))
        return last;
    struct run *r = RUN_NEW(CASE_COMPILED(&written->c), .end = ENDS_NEVER,
                            .reads = {.what = FOR_STATES, .idling = IDLE_SKIPPED});
    if (r == NULL)
        return (struct new_step){1, NS_MAX};
    r->lasts_until = until;
    r->looks_ahead = true;
    run_begin(r, &(struct run_options){0});
    for (uint64_t later = 0; later < EVENTS_AFTER_UNTIL && run_step(r) && sim_now(r->sim) <= until;
         later += sim_now(r->sim) > end)
        for (uint16_t client = 0; client < (uint16_t)p->n_clients; client++) {
            const uint32_t pc = query_step(r->sim, client);
            if (pc == NONE32 || !is_exposed(&p->code[pc]) || line_set_has(&ran, p->code[pc].line) ||
                !(query_starts(r->sim, process_of_client(p, client)).flags & START_BEGUN))
                continue;
            line_set_put(&ran, p->code[pc].line, true);
            if (sim_now(r->sim) > end)
                last = (struct new_step){p->code[pc].line, sim_now(r->sim)};
        }
    run_free(r);
    return last;
}

ns last_fault_start(const struct space *written)
{
    const struct flow *flow = written->c.model.flow;
    const ns end = space_written_end(written);
    const ns reach = time_sum(end, flow->far_keepalive > 0 ? flow->near_recovery : flow->recovery);
    const struct new_step last = last_new_step(written, reach);
    if (last.line == 0 || last.at > reach)
        return end;
    /* The step's request and its answer must be in reach too. */
    return time_sum(last.at, NS_PER_S + 2 * written->c.sim.link_default.delay_max);
}

/* A protocol may have a limit far beyond its other timers, such as the 12h of SQS. The faults with fixed lengths are
 * fractions and multiples of every timer, also of that one, and saved searches need them to stay so. But no run has
 * time to recover from a pause of 4h. So each length from a quarter of that limit on becomes the usual longest one. */
static void leave_out_far_limit(struct space *sp)
{
    const ns far = sp->c.model.flow->far_limit / 4;
    const ns longest = sp->longest > space_longest_fault(sp) ? sp->longest : space_longest_fault(sp);
    for (uint32_t offer = 0; far > 0 && offer < n_fault_offers(sp); offer++) {
        struct fault_plan *fault = fault_of_offer(sp, offer);
        ns *const lengths[] = {&sp->offers[offer].most, &fault->duration, &fault->amount};
        if (fault_table[fault->kind].symptom == SYMPTOM_CLOCK)
            continue;
        for (uint32_t i = 0; i < sizeof lengths / sizeof *lengths; i++)
            if (*lengths[i] >= far && *lengths[i] > longest && *lengths[i] != NS_NEVER)
                *lengths[i] = longest;
    }
}

/* Whether a table may have keys such as `wall / 1m`. A node whose clock has jumped then inserts rows of its own. */
static bool may_key_rows_by_time(const struct model_plan *p)
{
    bool has_spare_rows = false;
    for (uint32_t i = 0; i < p->n_tables; i++)
        has_spare_rows |= p->tables[i].spare_rows > 0;
    return has_spare_rows && p->flow->scales;
}

/* Opens the space again with the same end, and with as many rows as fit. The file's own `limit rows` stays. */
static enum space_problem add_rows(struct timed_space *t, const struct design *d, rule_set signs,
                                   struct fault_times times)
{
    static const uint32_t limits[] = {42, 32, 24}; /* rows share a fixed room with locks and jobs, so fewer may fit */
    const struct check_cell before = t->lines;
    const uint32_t until = before.n_lines - 1;
    space_free(t->sp);
    t->sp = NULL;
    cell_add_line(&t->lines, before.line[until]); /* the `until` line must be the last */
    t->lines.n_timing = t->lines.n_lines;
    for (uint32_t i = 0; i < sizeof limits / sizeof *limits; i++) {
        (void)snprintf(t->lines.line[until], CELL_LINE_BYTES, "limit rows %u", (unsigned)limits[i]);
        const enum space_problem problem = open_space(t, d, signs, times);
        if (problem == SPACE_OK || problem == SPACE_NO_MEMORY)
            return problem;
    }
    t->lines = before;
    return open_space(t, d, signs, times);
}

/* How long the runs of a space go on after the last moment at which a fault can begin. */
struct run_length {
    ns longest_fault, recovery;
    bool has_keepalive; /* the longest fault outlasts a keepalive of hours */
};

static struct run_length usual_length(const struct space *written, ns longest_fault)
{
    return (struct run_length){longest_fault, written->c.model.flow->recovery, false};
}

static void add_timing_lines(struct check_cell *lines, const struct compiled *c, const struct timing *timing)
{
    if (timing->unique_order != 0) {
        cell_add_line(lines, timing->unique_order == UNIQUE_RISING ? "unique rising" : "unique falling");
        lines->n_timing = lines->n_lines;
    }
    if (timing->slow_replica != 0)
        add_slow_links(lines, &c->model, timing->slow_replica - 1);
    for (uint32_t i = 0; i < timing->n; i++) {
        char before[CELL_LINE_BYTES - 48];
        const name_id node = c->sim.processes[timing->start[i].process].name;
        (void)snprintf(before, sizeof before, "start %s at", c->sim.names->text[node]);
        add_time_line(lines, before, timing->start[i].at, "");
    }
}

/* For a file whose own end would cut runs short. The run without faults may fill a table before the end that it needs,
 * and shorter ends are tried then. A run that ends before its rules are decided leaves its cell undecided. */
static enum space_problem open_with_later_end(struct timed_space *t, const struct design *d,
                                              const struct space *written, rule_set signs, struct fault_times times,
                                              ns delay, struct run_length length)
{
    const uint32_t n_lines = t->lines.n_lines;
    const ns after_last_start = time_sum(time_sum(length.longest_fault, delay), length.recovery);
    /* A plain `until` ends a run once nothing keeps it going. A loop that still changes data must be played on. */
    const bool is_exact = written->loops_change || written->c.lasts_until > 0;
    enum space_problem problem = SPACE_ENDLESS;
    for (uint32_t shorter = 0; problem == SPACE_ENDLESS && shorter <= SHORTER_ENDS; shorter++) {
        const ns end = end_after_recovery(times.last_start, after_last_start, shorter, length.has_keepalive);
        t->lines.n_lines = t->lines.n_timing = n_lines;
        add_time_line(&t->lines, "until", end, is_exact ? " exactly" : "");
        problem = open_space(t, d, signs, times);
    }
    return problem;
}

static enum space_problem open_with(struct timed_space *t, const struct design *d, struct space *written,
                                    const struct timing *timing, struct run_length length, enum row row)
{
    const struct compiled *c = &written->c;
    const bool needs_later_end = space_cuts_runs(written);
    *t = (struct timed_space){.sp = written};
    if (!needs_later_end && timing_is_written(timing)) {
        leave_out_far_limit(t->sp);
        return SPACE_OK;
    }
    add_timing_lines(&t->lines, c, timing);
    const ns last_start = needs_later_end ? time_sum(last_fault_start(written), timing->delay) : NS_NEVER;
    const rule_set signs = c->signs & ~signs_judged(written->whole); /* those that the file does not ask for itself */
    const struct fault_times times = {.last_start = last_start,
                                      .patience = c->model.flow->patience,
                                      .role = written->role,
                                      .may_skip_polls = c->model.has_poll_rounds,
                                      .like = d->judge};
    enum space_problem problem = needs_later_end
                                     ? open_with_later_end(t, d, written, signs, times, timing->delay, length)
                                     : open_space(t, d, signs, times);
    const bool needs_more_rows = needs_later_end && row_is_of_clocks(row) && may_key_rows_by_time(&c->model);
    if (problem == SPACE_OK && needs_more_rows)
        problem = add_rows(t, d, signs, times);
    if (problem != SPACE_OK)
        return problem;
    leave_out_far_limit(t->sp);
    if (needs_later_end) {
        t->sp->recovers_from = length.longest_fault;
        t->sp->settling = SETTLES_FINDINGS; /* a run with a finding is played on, to see whether it repairs that */
    }
    const bool had_memory = find_leeway(t, written, timing);
    return had_memory ? SPACE_OK : SPACE_NO_MEMORY;
}

enum space_problem timed_open(struct timed_space *t, const struct design *d, struct space *written,
                              const struct timing *timing)
{
    return open_with(t, d, written, timing, usual_length(written, space_longest_fault(written)), ROW_NONE);
}

enum space_problem timed_open_for_starts(struct timed_space *t, const struct design *d, struct space *written)
{
    ns latest = 0;
    for (uint32_t i = 0; i < written->c.sim.n_processes; i++)
        if (written_start(&written->c.sim, i) > latest)
            latest = written_start(&written->c.sim, i);
    const struct run_length length = usual_length(written, time_sum(latest, written->start_bound));
    const enum space_problem problem = open_with(t, d, written, &WRITTEN_TIMING, length, ROW_NONE);
    if (problem == SPACE_OK && t->sp != written)
        t->sp->settling = SETTLES_NOTHING;
    return problem;
}

enum space_problem timed_open_row(struct timed_space *t, const struct design *d, struct space *written,
                                  const struct timing *timing, enum row row)
{
    const struct keepalive_bounds bounds = keepalive_bounds(written, row);
    const bool has_usual_lengths = bounds.near == 0; /* else `near` is the longest fault without the keepalive */
    if (has_usual_lengths)
        return open_with(t, d, written, timing, usual_length(written, space_longest_fault(written)), row);
    const struct timing with_bounded_starts = keepalive_timing(bounds, *timing);
    const struct run_length length = {bounds.keepalive + bounds.near, written->c.model.flow->near_recovery,
                                      bounds.keepalive > 0};
    const enum space_problem problem = open_with(t, d, written, &with_bounded_starts, length, row);
    if (problem == SPACE_OK)
        keepalive_shorten_faults(bounds, t->sp, &t->lines);
    return problem;
}

bool row_has_own_timing(const struct space *written, enum row row)
{
    return keepalive_bounds(written, row).near > 0 ||
           (row_is_of_clocks(row) && may_key_rows_by_time(&written->c.model));
}

void timed_close(struct timed_space *t, const struct space *written)
{
    if (t->sp != written)
        space_free(t->sp);
    scenario_free(t->scenario);
}
