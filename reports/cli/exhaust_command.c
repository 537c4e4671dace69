/* SPDX-License-Identifier: MIT
 *
 * exhaust_command.c - `fencepost exhaust`: every schedule with at most so many faults.
 */
#include "model/judge/linear.h"
#include "reports/options/long_work.h"
#include "reports/search/finding.h"
#include "reports/search/seeds.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/caveat_words.h"

#include <inttypes.h>
#include <stdlib.h>

#define MORE_FAULTS 5 /* two faults or more get so many times the work of one */

struct exhausted {
    struct case_search cs;
    const struct options *o;
    struct options own; /* what `o` points to */
    bool traces;        /* `linearizable` is judged */
    struct explored x;
};

/* --- progress --------------------------------------------------------------------------------------------- */

static bool tick(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    struct exhausted *e = context;
    ns gone = machine_now() - e->cs.begun;
    looking_progress("case %s: up to %" PRIu32 " faults, %" PRIu32 ".%" PRIu32 " %% done, %" PRIu64 " million events",
                     e->cs.target.name, bound, thousandths / 10, thousandths % 10, steps / 1000000);
    e->cs.timed_out = e->o->look.time > 0 && gone >= e->o->look.time;
    return !looking_stopped() && !e->cs.timed_out;
}

/* --- the statement ----------------------------------------------------------------------------------------------- */

static void add_end(struct text *t, const struct exhausted *e)
{
    const struct explored *x = &e->x;
    SAY(t, "[?Nothing [?else ]found" IN_CASES ". |Undecided" IN_CASES ": ]", x->end == EXPLORE_COMPLETE,
        e->cs.n_asked > 0);
    switch (x->end) {
    case EXPLORE_FOUND: return;
    case EXPLORE_COMPLETE:
        SAY(t, "The search is complete: no schedule with at most {#fault|faults} [?does harm|violates a rule]",
            x->bound, e->cs.target.goal.harm && e->cs.target.goal.rules == 0);
        SAY(t, "[? that --find names]", e->cs.target.goal.rules != 0);
        return;
    case EXPLORE_UNDECIDED:
        SAY(t, "{#range of lengths has|ranges of lengths have} no answer, because ", x->undecided);
        SAY(t, "[?line {} multiplies or divides by a measured time|the runs in them differ in too many ways]",
            x->undecided_line > 0, finding_line(&e->cs.target, (struct culprit){FAILS + x->undecided_line, NONE16}));
        text_add(t, ". Nothing was found in the others");
        return;
    case EXPLORE_STEPS: SAY(t, "[?--steps ran out|it gave up]", e->o->look.steps > 0); break;
    case EXPLORE_MEMORY: text_add(t, "--memory ran out"); break;
    case EXPLORE_LIMITS:
        SAY(t, "{#schedule|schedules} {}. Nothing was found in the others", x->broken_off, stops_text(x->stops));
        return;
    case EXPLORE_STOPPED:
    case EXPLORE_NO_MEMORY: text_add(t, e->cs.timed_out ? "--time ran out" : "it was interrupted"); break;
    }
    SAY(t, " while trying schedules with {#fault|faults}", x->bound);
    if (x->proved != NONE32 && x->proved > 0)
        SAY(t, ". It holds with at most {#fault|faults}", x->proved);
}

/* n^2 / 2^61, rounded up to a power of two: 2^-20 is one in a million. */
static void add_collisions(struct text *t, const struct exhausted *e)
{
    int exponent = 0;
    while (exponent < 63 && UINT64_C(1) << exponent < e->x.states)
        exponent++;
    exponent = 2 * exponent < 61 ? 2 * exponent - 61 : 0;
    SAY(t, "  The chance that it mistook two states for one is at most 2^{}.\n", exponent);
    answer_add(ANSWER_NOT_TRIED, e->cs.target.name,
               PHRASE("[?a state whose hash equals that of another state (the chance of that is at most 2^{})]",
                      exponent > -20, exponent));
}

/* What "every schedule" means: see explore.h. */
static void add_sweeps(struct text *t, const struct exhausted *e)
{
    const struct space *sp = e->cs.target.sp;
    if (e->x.bound > 0 && e->x.schedules == 1)
        answer_add(ANSWER_NOTE, e->cs.target.name,
                   PHRASE("no fault could be injected anywhere. Check the `may` lines"));
    else if (e->x.bound > 0)
        SAY(t,
            "  [?A|The last] fault had every length at every event. Between events it had every start, but "
            "only its shortest and longest length.\n",
            e->x.bound == 1);
    SAY(t, "[?  With no fault, each worker also had every start up to {:duration} later.\n]", sp->has_swept_starts,
        sp->start_bound);
    if (e->x.bound > 1)
        text_add(
            t,
            "  Earlier faults began at events. They had a few lengths, and those next to a change in the outcome.\n");
    if (e->x.idled)
        text_add(t,
                 "  Where only idle rounds were left, it injected faults in the first rounds of each loop, and where a "
                 "deadline passes.\n");
    bool has_both_sizes = false;
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        has_both_sizes |= sp->kinds >> kind & 1 && fault_table[kind].sizes == SIZE_BOTH;
    if (has_both_sizes)
        text_add(t, "  A slow service had every amount or every length, but not both at once.\n");
    if (sp->c.model.n_drawers > 0)
        text_add(t,
                 "  With a fault, each node took its fixed draws of `random`. With no fault, each single draw also had "
                 "every value.\n");
    if (sp->first_phase > sp->first_base)
        text_add(t, "  Ranges were all at their lower end, all at their upper end, and each alone at its upper end. "
                    "With no fault, each single use also had every length.\n");
    if (skewed_clocks(sp) > 0)
        text_add(t, "  Clocks started all right, or each at an extreme. With no fault, each also had every offset.\n");
    if (skewed_clocks(sp) > SKEW_COMBINED_MAX)
        text_add(t, "  They were all at one extreme, or each one alone at the other.\n");
    if (sp->rates != NS_PER_S)
        SAY(t, "  A clock of this case drifts, so lengths and starts went in steps of {:duration}.\n",
            sweep_grid(sp, &(struct schedule){0}));
    if (sp->kinds >> FAULT_DRIFT & 1)
        text_add(t, "  Clocks drifted at a few rates only.\n");
    if (sp->kinds & kinds_with(KIND_SIDES) && sp->c.sim.n_machines > MACHINES_SPLIT)
        text_add(t, "  Partitions cut off one machine, or split a quorum.\n");
}

static void add_counts(struct text *t, const struct exhausted *e)
{
    const struct explored *x = &e->x;
    SAY(t, "  The search ran {#schedule|schedules}[?|, each to its end or to a known state] (", x->schedules,
        e->o->look.enumerate);
    if (!e->o->look.enumerate)
        SAY(t, "{#state|states}, ", x->states);
    text_count(t, x->steps, "event", "events");
    if (e->o->look.enumerate)
        SAY(t, "; {#event|events} if each runs from its start", x->whole);
    text_add(t, ").\n");
}

static struct text next_step(const struct exhausted *e)
{
    const struct explored *x = &e->x;
    if (x->end >= EXPLORE_STEPS && x->end <= EXPLORE_STOPPED)
        return PHRASE(
            "[?|Next: raise [?that limit|--time or --steps], lower --faults, or allow less in `may` lines.\n]",
            looking_stopped(), x->end != EXPLORE_STEPS || e->o->look.steps > 0);
    return PHRASE("Next: [?try --faults {}, or ]take a sample with `{fencepost} fuzz`.\n",
                  x->end == EXPLORE_COMPLETE && x->bound < EXPLORE_FAULTS_MAX && x->bound < e->cs.target.sp->at_most,
                  x->bound + 1);
}

static bool cuts_runs(const struct exhausted *e)
{
    return e->cs.target.sp->settling != SETTLES_ALL && space_cuts_runs(e->cs.target.sp);
}

/* In these ways, `check` may find harm where this search has none. */
static void answer_limits_of_complete(const struct exhausted *e)
{
    const struct space *sp = e->cs.target.sp;
    const char *name = e->cs.target.name;
    if (cuts_runs(e))
        answer_add(ANSWER_NOTE, name,
                   PHRASE("runs are cut short [?at `until`|where only loops are left]", sp->c.sim.horizon != NS_NEVER));
    if (e->x.not_compared > 0)
        answer_add(ANSWER_UNDECIDED, name, PHRASE("some results were not compared"));
    if (n_grantable(&sp->c.model) > (sp->c.model.leadership != 0) || sp->c.model.n_replicas > 0)
        answer_add(ANSWER_NOT_TRIED, name,
                   PHRASE("faults with other start times than the file's own[?, and other link delays]",
                          sp->c.model.n_replicas > 0));
    for (uint32_t i = 0; i < sp->c.sim.n_processes && !(sp->c.confirmed >> DOUBT_TOGETHER & 1); i++)
        if (sp->assumed_starts & process_bit(i))
            answer_add(ANSWER_NOTE, name,
                       PHRASE("if {:name} starts at another time, a run does harm. The file may mean its order, so "
                              "`{fencepost} check` asks about that",
                              &sp->c.sim, sp->c.sim.processes[i].name));
    if (sp->at_most < e->o->look.faults)
        answer_add(ANSWER_NOT_TRIED, name, PHRASE("more than {#fault|faults} in a run (by `at most`)", sp->at_most));
}

/* t gets what -v adds. */
static void add_exhausted(struct text *t, const struct exhausted *e)
{
    const struct explored *x = &e->x;
    struct text verdict = {0};
    add_end(&verdict, e);
    looking_add_open(t, &e->cs, e->o, SEVERITY_NONE);
    answer_add(ANSWER_VERDICT, e->cs.target.name, PHRASE("{}.", verdict));
    if (e->cs.n_asked == 0 || x->end != EXPLORE_COMPLETE)
        answer_add(ANSWER_NEXT, e->cs.target.name, next_step(e));
    add_counts(t, e);
    for (uint32_t left = excused_any(e->cs.target.sp->c.model.excused); left != 0; left &= left - 1)
        SAY(t, "  Some runs passed by the excuse {}: {}.\n", excuse_table[lowest_bit(left)].name,
            excuse_table[lowest_bit(left)].when);
    looking_add_limits(t, &e->cs.target);
    if (x->end == EXPLORE_COMPLETE)
        answer_limits_of_complete(e);
    if (x->end == EXPLORE_COMPLETE || (x->proved != NONE32 && x->proved > 0))
        add_sweeps(t, e);
    if (!e->traces && linear_bytes(&e->cs.target.sp->c.model.roster, NULL, 0) > 0)
        answer_add(ANSWER_NOT_TRIED, e->cs.target.name,
                   PHRASE("the rule linearizable, which needs --find linearizable"));
    if (!e->o->look.enumerate)
        add_collisions(t, e);
    SAY(t, "[?  {#schedule was|schedules were} still running at the file's `until`.\n]", x->capped > 0 && cuts_runs(e),
        x->capped);
    SAY(t,
        "[?  In {#schedule|schedules} a fault never ended. Deadlines counted there only while some worker still "
        "reached its servers.\n]",
        x->excused > 0, x->excused);
}

/* "alike":[["w1","w2"],["w3","w4"]] */
static void json_alike(struct text *t, const struct space *sp)
{
    const struct sim_plan *plan = &sp->c.sim;
    uint32_t groups = 0;
    text_key(t, "alike");
    text_char(t, '[');
    for (uint32_t first = 0; first < plan->n_processes; first++) {
        uint32_t others = 0;
        for (uint32_t i = first + 1; i < plan->n_processes; i++) {
            if (sp->role[i] != first)
                continue;
            if (others++ == 0) {
                text_add(t, groups++ == 0 ? "[" : ",[");
                text_json(t, plan->names->text[plan->processes[first].name]);
            }
            text_char(t, ',');
            text_json(t, plan->names->text[plan->processes[i].name]);
        }
        if (others > 0)
            text_char(t, ']');
    }
    text_char(t, ']');
}

static void json_exhausted(struct text *t, const struct exhausted *e)
{
    static const char *const ends[] = {"complete",    "found",  "steps",  "memory",
                                       "interrupted", "memory", "limits", "undecided"};
    const struct explored *x = &e->x;
    text_char(t, '{');
    JSON_FIELDS(t, "file", e->cs.target.l->file.path, "case", e->cs.target.name);
    JSON_FIELDS(t, "end", x->end == EXPLORE_STOPPED && e->cs.timed_out ? "out of time" : ends[x->end]);
    text_key_bool(t, "complete", x->end == EXPLORE_COMPLETE);
    JSON_FIELDS(t, "bound", x->bound, "schedules", x->schedules, "states", x->states, "events", x->steps);
    if (e->o->look.enumerate)
        text_key_u64(t, "events_from_start", x->whole);
    JSON_FIELDS(t, "bytes", x->bytes, "menu", e->cs.target.sp->bounds.faults);
    JSON_FIELDS(t, "horizon_ns", e->cs.target.sp->bounds.horizon, "capped", x->capped);
    json_alike(t, e->cs.target.sp);
    JSON_FIELDS(t, "invariant", x->found ? culprit_name(e->cs.target.sp, x->culprit) : NULL);
    JSON_FIELDS(t, "faults", x->found ? schedule_faults(e->cs.target.sp, &x->schedule) : 0);
    if (x->found)
        return;
    JSON_FIELDS(t, "undecided", x->undecided, "excused", x->excused);
    excuses_json(t, excused_any(e->cs.target.sp->c.model.excused));
    text_key_bool(t, "cuts_runs_short", cuts_runs(e));
    looking_add_open(t, &e->cs, e->o, SEVERITY_NONE);
    looking_json_limits(t, &e->cs.target);
}

/* --- one case ---------------------------------------------------------------------------------------------------- */

static void add_statement(struct text *t, const struct exhausted *e)
{
    const uint32_t faults = schedule_faults(e->cs.target.sp, &e->x.schedule);
    if (e->o->format == FORMAT_JSON)
        json_exhausted(t, e);
    else if (!e->x.found)
        add_exhausted(t, e);
    else if (faults > 0)
        SAY(t,
            "No schedule with fewer faults does that[?, but some stopped at an error or a limit, and are undecided].\n",
            e->x.proved + 1 != faults);
}

/* Nothing was found. */
static int put_statement(struct exhausted *e, const struct explore_options *how)
{
    if (!looking_conclude(&e->cs, how))
        return front_no_memory();
    looking_leave_status(standing_of((struct case_facts){.is_unjudged = e->x.end != EXPLORE_COMPLETE}));
    struct text t = front_report(1);
    add_statement(&t, e);
    looking_add_needed(&t, &e->cs.target, e->o, e->o->look.faults, e->x.schedules);
    text_add(&t, e->o->format == FORMAT_JSON ? "}\n" : "");
    int status = looking_tell(&e->cs.target, e->o, &t);
    text_free(&t);
    return status;
}

static void add_how(struct text *t, const struct exhausted *e)
{
    SAY(t, "found by: {fencepost} exhaust {:shell} --case {}", e->cs.target.l->file.path, e->cs.target.name);
    looking_add_options(t, e->o);
    SAY(t, " --faults {}", e->o->look.faults);
}

/* What was found is minimal in number by the search itself: it is made milder and rounder, and told as the file has
 * it. */
static int put_found(struct exhausted *e)
{
    struct discovery d = {.schedule = e->x.schedule, .culprit = e->x.culprit};
    struct player *p = player_new(e->cs.target.sp, e->cs.target.wanted);
    struct shrunk *z = malloc(sizeof *z);
    struct text how = {0}, said = front_report(e->o->format == FORMAT_JSON ? 1 : 2);
    int status;
    add_how(&how, e);
    if (p == NULL || z == NULL || !policy_shrink_exhausted(&e->cs, p, e->o->look.faults, &d, z)) {
        status = front_no_memory();
    } else {
        looking_progress_end();
        e->x.culprit = z->culprit;
        e->x.at = z->at;
        e->x.schedule = z->schedule;
        e->x.proved = e->traces ? e->x.proved : z->proved;
        const struct finding_told f = {.target = &e->cs.target,
                                       .o = e->o,
                                       .player = p,
                                       .z = z,
                                       .so = &e->cs.shrinks,
                                       .how = text_c(&how),
                                       .tried_strong = e->cs.tried_strong};
        add_statement(&said, e);
        status = finding_put_searched(&f, &said);
    }
    text_free(&said);
    text_free(&how);
    free(z);
    player_free(p);
    return status;
}

/* Warnings and `linearizable` count only where they are named: by --find, or by the case whose faults are taken out. */
static int take_named_rules(struct exhausted *e, struct loaded *l, uint32_t case_index)
{
    struct looking *look = &e->own.look;
    uint64_t named = look->find;
    int status = STATUS_GOOD;
    const struct compiled *c = look->rediscover > 0 && named == 0 ? front_compile(l, case_index, 0, 0, &status) : NULL;
    if (c != NULL) {
        look->signs |= c->signs;
        for (uint32_t i = 0; i < c->n_expected; i++)
            named |= c->expected[i].rules;
        compiled_free(c);
    }
    e->traces = named >> INV_LINEARIZABLE & 1;
    return status;
}

static int judge_own_seed(struct exhausted *e)
{
    struct text json = {0};
    e->cs.seeds = 1;
    const enum round_end end = policy_play_own_run(&e->cs, &e->x.culprit);
    looking_progress_end();
    if (end != ROUND_FOUND)
        return end == ROUND_NO_MEMORY ? front_no_memory() : STATUS_GOOD;
    e->x.end = EXPLORE_FOUND;
    e->x.found = true;
    json_exhausted(&json, e);
    return shrink_failing_seed(&e->cs, e->o, &json);
}

static int exhaust_case(struct loaded *l, uint32_t i, const struct options *o, void *context)
{
    (void)context;
    struct exhausted *e = calloc(1, sizeof *e);
    if (e == NULL)
        return front_no_memory();
    *e = (struct exhausted){.o = &e->own, .own = *o, .cs = finding_search(o)};
    int status = take_named_rules(e, l, i);
    e->own.look.merges_states = true;
    e->own.look.enumerate |= e->traces;
    if (status == STATUS_GOOD)
        status = target_open_to_search(&e->cs.target, l, i, e->o);
    if (status == STATUS_GOOD && plan_is_opaque(&e->cs.target.sp->c.model)) {
        front_complain(NATIVE_IS_SAMPLED);
        status = STATUS_WRONG;
    }
    long_work_keep_going();
    if (status == STATUS_GOOD)
        status = judge_own_seed(e);
    if (status == STATUS_GOOD) {
        uint64_t work = o->look.steps == 0 && o->look.time == 0 ? EXPLORE_WORK : 0;
        const struct explore_options eo = {.faults = o->look.faults,
                                           .wanted = e->cs.target.wanted,
                                           .memory = o->look.memory,
                                           .steps = o->look.steps,
                                           .work = MORE_FAULTS * work,
                                           .first_work = work,
                                           .glances = !e->o->look.enumerate,
                                           .harm_first = true,
                                           .plain = e->o->look.enumerate,
                                           .traces = e->traces,
                                           .tick = tick,
                                           .context = e};
        policy_exhaust(&e->cs, &eo, &e->x);
        looking_progress_end();
        status = e->x.end == EXPLORE_NO_MEMORY ? front_no_memory() : e->x.found ? put_found(e) : put_statement(e, &eo);
    }
    target_close(&e->cs.target);
    free(e);
    return status;
}

int command_exhaust(const struct options *o)
{
    struct loaded l;
    struct chosen_cases chosen;
    if (o->n_operands != 1) {
        front_complain("exhaust takes one file, but got %" PRIu32, o->n_operands);
        return STATUS_WRONG;
    }
    int status = looking_check_output(o);
    if (status == STATUS_GOOD)
        status = front_load(&l, o->operand[0], o);
    if (status != STATUS_GOOD)
        return status;
    interrupt_listen();
    status = choose_cases(&l, o, &chosen);
    if (status == STATUS_GOOD)
        status = search_cases(&l, o, &chosen, exhaust_case, NULL);
    status = front_worse(status, looking_tell_all(o));
    front_unload(&l);
    looking_die();
    return looking_exit_status(status);
}
