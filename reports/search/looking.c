/* SPDX-License-Identifier: MIT
 *
 * looking.c - see looking.h.
 */
#ifdef __FreeBSD__ /* It declares _SC_NPROCESSORS_ONLN only if no standard is asked for. */
#undef _POSIX_C_SOURCE
#undef _XOPEN_SOURCE
#endif
#include "reports/search/looking.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "fuzz/saved/shard.h"
#include "fuzz/search/untried.h"
#include "reports/options/long_work.h"
#include "reports/text/template.h"

/* --- options ---------------------------------------------------------------------------------------------- */

struct looking looking_defaults(void)
{
    long cores = sysconf(_SC_NPROCESSORS_ONLN);
    return (struct looking){.schedules = 100000,
                            .seed = 1,
                            .jobs = cores < 1    ? 1
                                    : cores > 64 ? 64
                                                 : (uint32_t)cores,
                            .arms = PORTFOLIO,
                            .faults = 2,
                            .seeds = 30,
                            .memory = UINT64_C(1) << 30};
}

/* Digits and nothing else. */
static bool read_digits(const char *s, const char *end, uint64_t *out)
{
    uint64_t v = 0;
    if (s == end)
        return false;
    for (; s < end; s++) {
        if (*s < '0' || *s > '9' || v > (UINT64_MAX - 9) / 10)
            return false;
        v = v * 10 + (uint64_t)(*s - '0');
    }
    *out = v;
    return true;
}

int looking_take_number(const char *option, const char *value, uint64_t least, uint64_t most, uint64_t *out)
{
    if (read_digits(value, value + strlen(value), out) && *out >= least && *out <= most)
        return STATUS_GOOD;
    front_complain("%s takes a number from %" PRIu64 " to %" PRIu64 ", not '%s'", option, least, most, value);
    return STATUS_WRONG;
}

static const struct {
    const char *unit;
    ns size;
} units[] = {{"ms", NS_PER_MS}, {"s", NS_PER_S}, {"m", 60 * NS_PER_S}, {"h", 3600 * NS_PER_S}};

int looking_take_time(const char *option, const char *value, ns *out)
{
    size_t digits = strspn(value, "0123456789");
    uint64_t v;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (strcmp(value + digits, units[i].unit) != 0 || !read_digits(value, value + digits, &v))
            continue;
        if (v > 0 && v <= (uint64_t)(NS_MAX / units[i].size)) {
            *out = (ns)v * units[i].size;
            return STATUS_GOOD;
        }
    }
    front_complain("%s takes a duration from 1ms, like 90s or 5m, not '%s'", option, value);
    return STATUS_WRONG;
}

int looking_take_bytes(const char *option, const char *value, uint64_t *out)
{
    size_t digits = strspn(value, "0123456789");
    uint64_t v;
    uint32_t shift = strcmp(value + digits, "K") == 0   ? 10
                     : strcmp(value + digits, "M") == 0 ? 20
                     : strcmp(value + digits, "G") == 0 ? 30
                                                        : 64;
    if (shift < 64 && read_digits(value, value + digits, &v) && v > 0 && v <= UINT64_C(1) << 40 >> shift &&
        v << shift >= UINT64_C(1) << 18) {
        *out = v << shift;
        return STATUS_GOOD;
    }
    front_complain("%s takes a size from 256K to 1024G, like 512M, not '%s'", option, value);
    return STATUS_WRONG;
}

int looking_take_arm(const char *value, unsigned *arms)
{
    for (int i = 0; i < ARMS; i++)
        if (strcmp(value, arm_name[i]) == 0) {
            *arms = 1u << i;
            return STATUS_GOOD;
        }
    if (strcmp(value, "portfolio") == 0) {
        *arms = PORTFOLIO;
        return STATUS_GOOD;
    }
    const char *names[ARMS + 1] = {"portfolio"};
    for (int i = 0; i < ARMS; i++)
        names[i + 1] = arm_name[i];
    const char *near = nearest_word(value, strlen(value), names, ARMS + 1);
    front_complain(
        "no strategy '%s'; the strategies are portfolio, single, swarm, guided, branch, unseat, uniform and pct%s%s%s",
        value, near != NULL ? "; did you mean '" : "", near != NULL ? near : "", near != NULL ? "'?" : "");
    return STATUS_WRONG;
}

static const char *name_to_find(const struct options *o, uint32_t bit)
{
    return bit < INVARIANTS ? invariant_table[bit].name : o->look.find_own[bit - INVARIANTS];
}

int looking_take_find(const char *value, struct options *o)
{
    if (strcmp(value, "split-brain") == 0) {
        o->look.find |= SPLIT_BRAIN_RULES;
        return STATUS_GOOD;
    }
    for (uint32_t i = 0; i < RULES; i++) {
        if (i >= INVARIANTS && name_to_find(o, i) == NULL)
            o->look.find_own[i - INVARIANTS] = value;
        if (strcmp(value, name_to_find(o, i)) == 0) {
            o->look.find |= RULE_BIT(i);
            o->look.signs |= RULE_BIT(i) & OVERLAP_RULES; /* named by itself, it counts every overlap */
            return STATUS_GOOD;
        }
    }
    front_complain("--find names more than %d rules that are not built in; no file has so many", OWN_RULES_MAX);
    return STATUS_WRONG;
}

static int complain_no_rule(const struct model_plan *p, const char *value)
{
    const char *names[RULES + 3] = {"split-brain", FIND_TWO_LEADERS, FIND_HARM};
    for (uint32_t i = 0; i < n_rules(p); i++)
        names[i + 3] = rule_of(p, i)->name;
    const char *near = nearest_word(value, strlen(value), names, n_rules(p) + 3);
    if (near != NULL)
        front_complain("no rule '%s'; did you mean '%s'?", value, near);
    else
        front_complain("no rule '%s'; `fencepost list rules` shows them, and split-brain means five of them", value);
    return STATUS_WRONG;
}

static void reach_never(struct situation_set *reach)
{
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_is(i) && situation_never(i) != NULL)
            situation_add(reach, i);
}

int looking_take_reach(const char *value, struct looking *look)
{
    const char *names[SITUATION_CELLS];
    uint32_t n = 0, cell = situation_find(value);
    look->reaches = true;
    if (strcmp(value, "never") == 0) {
        reach_never(&look->reach);
        return STATUS_GOOD;
    }
    if (cell != NONE32) {
        situation_add(&look->reach, cell);
        return STATUS_GOOD;
    }
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_is(i))
            names[n++] = situation_name(i);
    const char *near = nearest_word(value, strlen(value), names, n);
    if (near != NULL)
        front_complain("no situation '%s'; did you mean '%s'?", value, near);
    else
        front_complain("no situation '%s'; write FAULT:ACTIVITY, like pause:holding; `fencepost list situations` shows "
                       "all",
                       value);
    return STATUS_WRONG;
}

int looking_take_shard(const char *value, uint32_t *shard, uint32_t *shards)
{
    if (shard_parse(value, shard, shards))
        return STATUS_GOOD;
    front_complain("--shard takes I/N with I from 1 to N and N up to %d, like 3/64, not '%s'", SHARDS_MAX, value);
    return STATUS_WRONG;
}

int looking_take_rediscover(const char *value, uint32_t *out)
{
    enum strip_may may;
    if (rediscovery_named(value, &may)) {
        *out = 1 + may;
        return STATUS_GOOD;
    }
    front_complain("--rediscover takes " REDISCOVERY_CHOICES ", not '%s'", value);
    return STATUS_WRONG;
}

/* --- time and interruption ---------------------------------------------------------------------------------- */

bool looking_stopped(void) { return interrupted(); }

/* --- one case to search --------------------------------------------------------------------------------------- */

static int complain_of_no_fault(const struct target *t)
{
    const struct compiled *c = target_as_written(t);
    if (c == NULL)
        return front_no_memory();
    if (is_too_large_to_partition(c))
        front_complain("%s: case %s: " TOO_MANY_MACHINES ", and not %" PRIu32 ". Use fewer, or allow other faults",
                       t->l->file.path, t->name, c->sim.n_machines);
    else
        front_complain("%s: case %s: its `may` lines allow no fault that has any effect. Add one, or remove them all",
                       t->l->file.path, t->name);
    compiled_free(c);
    return STATUS_WRONG;
}

static int complain_space(const struct target *t, enum space_problem problem, const struct diags *diags)
{
    const char *path = t->l->file.path;
    switch (problem) {
    case SPACE_OK: return STATUS_GOOD;
    case SPACE_NO_MEMORY: return front_no_memory();
    case SPACE_PROBLEM: return front_complain_diags(t->l, path, diags);
    case SPACE_NOTHING: return complain_of_no_fault(t);
    case SPACE_TOO_MUCH:
        front_complain("%s: case %s: more than %d faults are possible. List those that matter in `may` lines", path,
                       t->name, FROZEN_MAX);
        break;
    case SPACE_ENDLESS:
        front_complain("%s: case %s: the run does not finish, even with no added fault. `run` shows why", path,
                       t->name);
        break;
    }
    return STATUS_WRONG;
}

rule_set target_signs(const struct options *o) { return o->look.signs | signs_among(o->look.find); }

int target_goal(const struct model_plan *p, const struct options *o, struct goal *goal)
{
    for (uint32_t i = 0; i < RULES; i++) {
        if (!(o->look.find >> i & 1))
            continue;
        if (!goal_add(goal, p, name_to_find(o, i)))
            return complain_no_rule(p, name_to_find(o, i));
        if (p->hidden_rules & goal->rules) {
            front_complain("--find names %s, but the file ignores that rule; remove its `ignore rule` line",
                           name_to_find(o, i));
            return STATUS_WRONG;
        }
    }
    return STATUS_GOOD;
}

static int open_target(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o, bool is_quiet)
{
    static struct diags diags;
    memset(&diags, 0, sizeof diags);
    *t = (struct target){.l = l, .written = l->scenario, .scenario = l->scenario, .case_index = case_index};
    t->name = scenario_case_name(l->scenario, case_index);
    t->without = front_without(o, l->scenario);
    t->put_back = front_put_back(o, l->scenario);
    if (o->look.rediscover > 0) {
        t->stripped = strip_faults(l->scenario, case_index, (enum strip_may)(o->look.rediscover - 1), &t->own_faults,
                                   &diags);
        if (t->stripped == NULL)
            return front_complain_diags(l, l->file.path, &diags);
        t->scenario = t->stripped;
        t->case_index = 0;
    }
    t->goal = (struct goal){.signs = o->look.signs,
                            .harm = o->look.harm,
                            .phases = o->look.phases,
                            .faults_given = o->look.faults_given,
                            .merges_states = o->look.merges_states,
                            .situations = o->look.reaches};
    int status = STATUS_GOOD;
    if (o->look.find != 0) {
        const struct compiled *c = scenario_compile(t->scenario, t->case_index, front_without(o, t->scenario),
                                                    front_put_back(o, t->scenario), &diags);
        status = c == NULL ? front_complain_diags(l, l->file.path, &diags) : target_goal(&c->model, o, &t->goal);
        compiled_free(c);
    }
    if (status != STATUS_GOOD)
        return status;
    (void)target_predict(t); /* if the case does not compile, goal_open() says why. Without a prediction, all counts */
    if (o->look.from_input)
        t->goal = goal_of_inputs(t->goal);
    const enum space_problem problem = goal_open(&t->goal, t->scenario, t->case_index, front_without(o, t->scenario),
                                                 front_put_back(o, t->scenario), &diags, &t->sp, &t->wanted);
    return is_quiet && problem != SPACE_OK ? STATUS_WRONG : complain_space(t, problem, &diags);
}

int target_open(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o)
{
    return open_target(t, l, case_index, o, false);
}

bool target_try_open(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o)
{
    return open_target(t, l, case_index, o, true) == STATUS_GOOD;
}

int target_open_to_search(struct target *t, struct loaded *l, uint32_t case_index, const struct options *o)
{
    int status = target_open(t, l, case_index, o);
    if (status == STATUS_GOOD && o->look.has_seeds &&
        (o->look.reaches || t->stripped != NULL || t->sp->c.n_random_lines == 0))
        front_complain("warning: case %s: --seeds is ignored, because %s", t->name,
                       o->look.reaches       ? "--reach plays no random lines"
                       : t->stripped != NULL ? "--rediscover removes random lines"
                                             : "the case has no random line");
    if (status != STATUS_GOOD || !goal_is_about_leaders(&t->goal) || can_have_split_brain(&t->sp->c.model))
        return status;
    front_complain("%s: case %s: " NOTHING_CAN_LEAD, l->file.path, t->name);
    return STATUS_WRONG;
}

bool target_any_holds(const struct loaded *l, const struct options *o)
{
    bool holds = o->n_cases > 0;
    for (uint32_t i = 0; i < scenario_cases(l->scenario) && !holds; i++)
        holds = !scenario_case_violates(l->scenario, i);
    return holds;
}

int target_cases(const struct loaded *l, const struct options *o, bool *which, uint32_t n)
{
    uint32_t cases = scenario_cases(l->scenario);
    bool any = false;
    memset(which, 0, n * sizeof *which);
    if (o->n_cases > 0) {
        int32_t i = scenario_case_find(l->scenario, o->case_name[0]);
        if (i < 0)
            return front_unknown_case(l->scenario, l->file.path, o->case_name[0]);
        which[i] = true;
        return STATUS_GOOD;
    }
    for (uint32_t i = 0; i < cases && i < n; i++) {
        which[i] = o->look.reaches || !scenario_case_violates(l->scenario, i);
        any = any || which[i];
    }
    if (any)
        return STATUS_GOOD;
    front_complain(
        "%s: no case predicts `holds`, and only those are searched by default. Choose a case with --case NAME",
        l->file.path);
    return STATUS_WRONG;
}

static bool predicts_harm(const struct loaded *l, uint32_t case_index, const struct options *o)
{
    struct target t = {.written = l->scenario,
                       .name = scenario_case_name(l->scenario, case_index),
                       .without = front_without(o, l->scenario),
                       .put_back = front_put_back(o, l->scenario)};
    return target_predict(&t) && t.goal.predicted.harm;
}

int choose_cases(const struct loaded *l, const struct options *o, struct chosen_cases *out)
{
    bool any = false;
    *out = (struct chosen_cases){0};
    if (o->n_cases > 0 || o->look.reaches)
        return target_cases(l, o, out->as_asked, TARGETS_MAX);
    for (uint32_t i = 0; i < scenario_cases(l->scenario) && i < TARGETS_MAX; i++) {
        out->as_asked[i] = !scenario_case_violates(l->scenario, i);
        out->for_harm[i] = !out->as_asked[i] && !predicts_harm(l, i, o);
        any |= out->as_asked[i] || out->for_harm[i];
    }
    if (any)
        return STATUS_GOOD;
    front_complain("%s: each case predicts harm, and such a case is not searched by default. Choose one with --case "
                   "NAME",
                   l->file.path);
    return STATUS_WRONG;
}

struct options options_for_harm(const struct options *o)
{
    struct options for_harm = *o;
    for_harm.look.harm = true;
    for_harm.look.signs = 0;
    for_harm.look.find = RULE_BIT(INVARIANTS);
    for_harm.look.find_own[0] = FIND_HARM;
    return for_harm;
}

int search_cases(struct loaded *l, const struct options *o, const struct chosen_cases *chosen, case_search search,
                 void *context)
{
    const bool goes_on = o->look.keep_going || o->look.shards > 0 || (o->format == FORMAT_JSON && o->output == NULL);
    bool left[TARGETS_MAX], skipped[TARGETS_MAX];
    for (uint32_t i = 0; i < TARGETS_MAX; i++) {
        left[i] = chosen->as_asked[i] || chosen->for_harm[i];
        skipped[i] = !left[i] && o->n_cases == 0;
    }
    int worst = STATUS_GOOD;
    for (uint32_t turn = 0; turn < 2 * TARGETS_MAX && !looking_stopped(); turn++) {
        const uint32_t i = turn % TARGETS_MAX;
        const bool is_for_harm = turn >= TARGETS_MAX; /* the cases that hold come first */
        if (!(is_for_harm ? chosen->for_harm : chosen->as_asked)[i])
            continue;
        struct options each = is_for_harm ? options_for_harm(o) : *o;
        each.look.unsearched = goes_on ? NULL : left;
        each.look.skipped = skipped;
        left[i] = false;
        long_work_limit(o->look.time);
        const int status = search(l, i, &each, context);
        long_work_keep_going();
        if (status == STATUS_FAILED)
            long_work_note_failure();
        time_limit = NS_NEVER;
        worst = front_worse(worst, status);
        if (status != STATUS_GOOD && status != STATUS_UNDONE && !(status == STATUS_FAILED && goes_on))
            break;
    }
    return worst;
}

struct text unsearched_text(const struct target *t, const struct options *o)
{
    struct text names = {0};
    for (uint32_t i = 0; o->look.unsearched != NULL && i < TARGETS_MAX; i++)
        if (o->look.unsearched[i])
            SAY(&names, "[?, ]{:shown}", names.n > 0, scenario_case_name(t->l->scenario, i));
    return names;
}

void looking_add_options(struct text *t, const struct options *o)
{
    for (uint32_t i = 0; i < o->n_settings; i++)
        SAY(t, " --set {:shell}={:shell}", o->setting[i].name, o->setting[i].value);
    bool all = o->without_all;
    text_add(t, all ? " --without all" : "");
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (((all ? 0 : o->without) | o->put_back) >> g & 1)
            SAY(t, " [?--with|--without] {}", o->put_back >> g & 1, gate_name(&o->own_gates, g));
    uint64_t find = o->look.find;
    if (asks_for_split_brain(find)) {
        text_add(t, " --find split-brain");
        find &= ~SPLIT_BRAIN_RULES | o->look.signs;
    }
    for (uint32_t i = 0; i < RULES; i++)
        if (find >> i & 1)
            SAY(t, " --find {}", name_to_find(o, i));
    for (uint32_t i = 0; i < SITUATION_CELLS; i++)
        if (situation_has(&o->look.reach, i))
            SAY(t, " --reach {}", situation_name(i));
    if (o->look.rediscover > 0)
        SAY(t, " --rediscover {}", rediscover_name[o->look.rediscover - 1]);
    for (int i = 0; i < ARMS; i++)
        if (o->look.arms == 1u << i)
            SAY(t, " --strategy {}", arm_name[i]);
}

/* --- records of shards ---------------------------------------------------------------------------- */

int looking_complain_shard(const char *path, uint32_t line, enum shard_result result)
{
    if (result == SHARD_NO_MEMORY)
        return front_no_memory();
    if (result == SHARD_DAMAGED)
        front_complain("%s:%" PRIu32 ": %s", path, line, shard_result_text(result));
    else
        front_complain("%s: %s", path, shard_result_text(result));
    return STATUS_WRONG;
}
