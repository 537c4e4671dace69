/* SPDX-License-Identifier: MIT
 *
 * fuzz_command.c - `fencepost fuzz`: samples schedules until one breaks the case or the budget ends.
 */
#include "fuzz/schedules/unseat.h"
#include "fuzz/shrink/fault_list.h"
#include "reports/cli/fuzz_part.h"
#include "reports/options/long_work.h"
#include "reports/search/seeds.h"
#include "reports/text/template.h"
#include "reports/verdict/key_events.h"
#include "scenarios/src/embedded.h"

#include <stdlib.h>
#include <string.h>

/* --- what was found ------------------------------------------------------------------------------------------- */

static void add_how(struct text *t, const struct looked *k, const struct discovery *d)
{
    const struct search *s = k->cs.search;
    SAY(t, "found by: {fencepost} fuzz {:shell} --case {}", k->cs.target.l->file.path, k->cs.target.name);
    looking_add_options(t, k->o);
    SAY(t, " --seed {}[? (schedule {}, {})]", s->o.seed, d->after > 0, d->after, arm_name[d->arm]);
}

struct finding_told fuzz_finding(const struct looked *k, const struct discovery *d, const struct shrunk *z,
                                 struct text *how)
{
    add_how(how, k, d);
    return (struct finding_told){.target = &k->cs.target,
                                 .o = k->o,
                                 .player = k->cs.search->player,
                                 .z = z,
                                 .so = &k->cs.shrinks,
                                 .tried_strong = k->cs.tried_strong,
                                 .by = d->after > 0 ? d : NULL,
                                 .looks_on = k->o->look.find == 0 && !k->o->look.reaches && k->severity < SEVERITY_HARM,
                                 .how = text_c(how)};
}

/* The search's own finding. */
static int put_found(struct looked *k)
{
    struct discovery *d = &k->cs.search->finding;
    bool json = k->o->format == FORMAT_JSON;
    struct text how = {0}, said = front_report(json ? 1 : 2);
    struct shrunk *z = malloc(sizeof *z);
    const struct culprit first = d->culprit;
    const bool is_calm = d->after == 0 && d->schedule.n == 0;
    int status;
    const bool good = z != NULL && policy_shrink_sampled(&k->cs, z);
    looking_progress_end();
    if (!good) {
        status = front_no_memory();
    } else {
        struct finding_told f = fuzz_finding(k, d, z, &how);
        f.seeks_bugs = f.lists_others = k->o->look.state == NULL && k->o->look.shards == 0;
        if (json)
            fuzz_add_object(&said, k);
        if (json && is_calm)
            text_key_text(&said, "calm", culprit_name(k->cs.search->sp, first));
        status = finding_put_searched(&f, &said);
    }
    free(z);
    text_free(&how);
    text_free(&said);
    return status;
}

/* --- what breaks by itself -------------------------------------------------------------------------------------- */

/* As `run` judges it: the runs of a search do not watch for everything. */
static enum severity calm_severity(const struct looked *k)
{
    struct run *r = REPLAY(CASE_COMPILED(k->cs.target.sp->whole), .reads.what = FOR_JUDGEMENT);
    const enum severity severity = (r != NULL ? r : k->cs.search->player->run)->judgement.severity;
    run_free(r);
    return severity;
}

/* The calm run breaks it: found, with no fault at all. */
static int put_calm(const struct looked *k, struct culprit c, const struct bug_search *bugs)
{
    struct text t = front_report(1);
    fuzz_add_object(&t, k);
    text_key_text(&t, "calm", culprit_name(k->cs.search->sp, c));
    text_key_text(&t, "severity", severity_name[calm_severity(k)]);
    bug_search_json(&t, &k->cs.target, bugs);
    text_add(&t, "}\n");
    int status = front_worse(STATUS_FAILED, front_put(&t));
    text_free(&t);
    return status;
}

static int say_calm(const struct looked *k, struct culprit c, const struct bug_search *bugs)
{
    const enum severity severity = is_reached(c) ? SEVERITY_NONE : calm_severity(k);
    struct text t = front_report(2);
    SAY(&t,
        "{}" VERDICT "Case {:shown} {} before the search adds a fault[, {}].[? So there is nothing to search for.]\n",
        bug_search_words(&k->cs.target, bugs), k->cs.target.name, finding_predicate(&k->cs.target, c),
        finding_harm_words(severity), bugs->rules == 0);
    struct run *r = plan_is_opaque(&k->cs.search->sp->c.model)
                        ? REPLAY(CASE_COMPILED(k->cs.search->sp->whole), .rules.judges_result = true,
                                 .reads.what = FOR_JUDGEMENT)
                        : NULL;
    struct key_event events[KEY_EVENTS_MAX];
    const uint32_t n = r == NULL || is_reached(c) || is_error(c) || finding_death(r) != NULL
                           ? 0
                           : key_events_of(r, lowest_bit(culprit_bit(c)), events);
    key_events_add(&t, events, n, 2);
    SAY(&t, "[The C code died {:shown}\n]", finding_death(r));
    run_free(r);
    SAY(&t, "[Nothing was written to {:shown} for this case.\n]", k->o->look.shards == 0 ? k->o->output : NULL);
    SAY(&t, "[" OTHER_CASES "]", unsearched_text(&k->cs.target, k->o));
    if (!is_reached(c)) {
        if (k->o->look.rediscover == 0 && k->cs.search->sp->n_frozen > 0 && k->cs.search->sp->own > 0)
            text_add(&t, "To search without the file's own faults, add `--rediscover all`.\n");
        SAY(&t, "[?To search for faults that do harm, add `--find harm`.\n]", severity < SEVERITY_HARM);
        if (k->cs.target.own_faults > 0 || k->cs.target.sp->c.n_random_lines > 0)
            SAY(&t, "To see that run, first remove the [?faults|random lines] from the file.\n",
                k->o->look.rediscover > 0);
        text_add(&t, PASTED "Next: ");
        front_add_command(&t, program_name, n > 0 ? "explain" : "trace", k->o, k->cs.target.name,
                          k->cs.target.l->file.path);
        text_char(&t, '\n');
    }
    int status = front_put_answer(&t, 2);
    text_free(&t);
    return status;
}

int fuzz_complain_calm(const struct looked *k, struct culprit c)
{
    struct bug_search bugs = {0};
    struct harm_search h = {0};
    const bool good = ordinary_calm(k->cs.search->player, &c) &&
                      (k->o->look.shards > 0 || (search_for_bugs(&bugs, &h, &k->cs.target, k->o, c, NULL) &&
                                                 replay_for_patch(&bugs, &k->cs.target, k->o, c, NULL)));
    target_close(&h.target);
    if (!good)
        return front_no_memory();
    if (k->o->format == FORMAT_JSON)
        return put_calm(k, c, &bugs);
    if (k->o->look.shards == 0)
        answer_follows_finding();
    return front_worse(STATUS_FAILED, say_calm(k, c, &bugs));
}

static bool is_saved(const struct looked *k) { return HAS_FOLDERS && k->keep != NULL; }

/* The file's own run breaks a rule that --find names, so that run is the finding. */
static int put_own_run(struct looked *k)
{
    struct search *s = k->cs.search;
    s->found = !k->o->look.keep_going;
    if (!is_saved(k))
        return put_found(k);
    return fuzz_state_note_own(k);
}

/* Whether the file's own run ends before it shows this finding, so that only a found file can show it. */
static bool needs_later_end(const struct space *sp, const struct discovery *d)
{
    if (d->at <= sp->whole->sim.horizon)
        return false;
    struct run *own = REPLAY(CASE_COMPILED(sp->whole), .reads.what = FOR_JUDGEMENT);
    const bool shows = own != NULL && wanted_finding(own, sp, culprit_bit(d->culprit)) != NULL;
    run_free(own);
    return !shows;
}

/* Reports what breaks before the search adds a fault. *goes_on: something is left to search for. */
static int judge_own_run(struct looked *k, bool *goes_on)
{
    struct culprit c;
    int status = STATUS_GOOD;
    *goes_on = false;
    while (search_calm_breaks(k->cs.search, &c)) {
        struct discovery d = {.culprit = c, .at = k->cs.search->player->found_at};
        if (!is_saved(k) && !stated_first(k->cs.search->player, &k->cs.shrinks, SCHEDULE_MAX, &d))
            return front_no_memory();
        k->cs.search->found = !same_culprit(c, d.culprit);
        if (!k->o->look.keep_going && !policy_prefer_strong(&k->cs, k->cs.search->player, &d))
            return front_no_memory();
        k->cs.search->finding = d;
        if (k->cs.search->found)
            return put_found(k);
        if (k->o->look.find == 0 && !needs_later_end(k->cs.search->sp, &d))
            return fuzz_complain_calm(k, c);
        status = put_own_run(k);
        k->cs.target.wanted &= ~culprit_bit(c);
        if (status != STATUS_FAILED || !is_saved(k))
            return status;
        if (k->o->format == FORMAT_JSON && (!k->o->look.keep_going || k->cs.target.wanted == 0))
            return put_calm(k, c, &(struct bug_search){0});
        if (!k->o->look.keep_going)
            return status;
        if (k->cs.target.wanted == 0)
            return front_worse(status, fuzz_put_nothing(k));
        search_want(k->cs.search, k->cs.target.wanted);
    }
    *goes_on = true;
    return status;
}

/* --- one case ------------------------------------------------------------------------------------------------- */

int fuzz_complain_round(const struct looked *k)
{
    if (k->cs.end == ROUND_NO_MEMORY)
        return front_no_memory();
    front_complain("case %s: a search process did not start, or died: %s. Use -j 1 to search in one process",
                   k->cs.target.name, k->cs.search->error != 0 ? strerror(k->cs.search->error) : "it ended early");
    return STATUS_BROKEN;
}

/* With a finding that is in the folder. */
static int end_found(struct looked *k, int status)
{
    return k->o->format == FORMAT_JSON ? front_worse(status, fuzz_put_nothing(k)) : status;
}

static int search_and_answer(struct looked *k)
{
    policy_search(
        &k->cs); /* if a signal ends this, the finding is shown but not saved: the next run may choose another */
    looking_progress_end();
    const int status = front_worse(k->saving, fuzz_findings(k) > 0 ? STATUS_FAILED : STATUS_GOOD);
    if (k->cs.end == ROUND_NO_MEMORY || k->cs.end == ROUND_BROKEN)
        return fuzz_complain_round(k);
    if (k->cs.end == ROUND_FOUND && !k->o->look.keep_going && (!is_saved(k) || looking_stopped()))
        return put_found(k);
    if (k->cs.end == ROUND_FOUND && !k->o->look.keep_going)
        return end_found(k, front_worse(fuzz_state_note(k), STATUS_FAILED));
    return front_worse(front_worse(status, is_saved(k) ? fuzz_state_save(k) : STATUS_GOOD), fuzz_put_nothing(k));
}

static int open_search(struct looked *k)
{
    if (k->o->look.arms == 1U << ARM_UNSEAT && !can_unseat(&k->cs.target.sp->c.model)) {
        front_complain("case %s: the strategy unseat needs nodes that `lead`. Leave out --strategy", k->cs.target.name);
        return STATUS_WRONG;
    }
    return policy_open(&k->cs) ? STATUS_GOOD : front_no_memory();
}

static int put_all_die(struct looked *k)
{
    struct run *r = REPLAY(CASE_COMPILED(k->cs.target.sp->whole));
    front_complain("case %s: nothing was searched, because every node dies without a fault. The first dies %s",
                   k->cs.target.name, finding_death(r) != NULL ? finding_death(r) : "at once");
    run_free(r);
    looking_leave_status(STANDING_OPEN);
    return end_found(k, STATUS_GOOD);
}

/* *goes_on: the search is to follow. */
static int judge_seeds(struct looked *k, bool *goes_on)
{
    struct culprit c;
    const struct looking *look = &k->o->look;
    const enum round_end end = policy_play_own_run(&k->cs, &c);
    looking_progress_end();
    *goes_on = end == ROUND_MORE || (end == ROUND_FOUND && look->keep_going);
    if (end != ROUND_FOUND)
        return end == ROUND_MORE ? STATUS_GOOD : end == ROUND_DONE ? put_all_die(k) : front_no_memory();
    struct discovery *d = &k->cs.search->finding;
    *d = (struct discovery){.culprit = c};
    if (!*goes_on && !policy_prefer_strong(&k->cs, k->cs.search->player, d))
        return front_no_memory();
    if (!same_culprit(c, d->culprit))
        return is_saved(k) ? end_found(k, put_own_run(k)) : put_own_run(k);
    if (is_saved(k))
        return *goes_on ? fuzz_state_note_seed(k, c) : end_found(k, fuzz_state_note_seed(k, c));
    struct text json = {0};
    k->cs.search->found = true;
    fuzz_add_object(&json, k);
    return shrink_failing_seed(&k->cs, k->o, &json);
}

static int look_into(struct loaded *l, uint32_t i, const struct options *o, void *keep)
{
    struct looked k = {.cs = finding_search(o), .o = o, .keep = keep};
    bool goes_on = false;
    k.cs.save = is_saved(&k) ? fuzz_state_round : NULL;
    looking_tell_unrepeatable(l, i, o);
    int status = target_open_to_search(&k.cs.target, l, i, o);
    if (status == STATUS_GOOD)
        status = open_search(&k);
    if (status == STATUS_GOOD)
        status = judge_own_run(&k, &goes_on);
    long_work_keep_going();
    if (goes_on)
        status = judge_seeds(&k, &goes_on);
    if (goes_on && status <= STATUS_FAILED) {
        status = is_saved(&k) ? fuzz_state_take_up(&k) : STATUS_GOOD;
        if (status == STATUS_FAILED && !o->look.keep_going)
            status = end_found(&k, status);
        else if (status <= STATUS_FAILED)
            status = search_and_answer(&k);
    }
    free(k.found);
    policy_close(&k.cs);
    return status;
}

/* --- the command -------------------------------------------------------------------------------------------------- */

static int check_options(const struct options *o)
{
    const struct looking *look = &o->look;
    const char *wrong = NULL;
    if (o->n_operands != 1)
        wrong = "fuzz takes one file. Only --merge takes several";
    else if (look->reaches && look->find != 0)
        wrong = "--find and --reach do not work together. Use one of them";
    else if (look->reaches && look->shards > 0)
        wrong = "--shard saves only broken rules. Leave out --reach";
    else if (look->shards > 0 && (look->state != NULL || look->keep_going))
        wrong = "--shard writes its own file. Leave out --state and --keep-going";
    else if (look->shards > 0 && o->format == FORMAT_JSON)
        wrong = "--shard has its own file format. Leave out --json";
    else if (look->shards > 0 && look->arms != PORTFOLIO && look->arms != 1u << ARM_SWARM)
        wrong = "--shard always uses the strategy swarm. Leave out --strategy";
    else if (look->shards > 0 && look->time > 0)
        wrong = "--shard must run all its samples. Leave out --time";
    else if (look->keep_going && look->state == NULL)
        wrong = "--keep-going needs a folder for its findings. Add --state FOLDER";
    else if (look->state != NULL && o->output != NULL)
        wrong = "--state saves findings in its folder. Leave out --output";
    if (wrong != NULL)
        front_complain("%s", wrong);
    else if (look->shards > 0 && look->steps > 0)
        front_complain("warning: --shard ignores --steps. That is for shrinking, which comes later");
    return wrong == NULL ? STATUS_GOOD : STATUS_WRONG;
}

static int look_into_all(struct loaded *l, const struct options *o)
{
    struct chosen_cases chosen;
    struct keep keep = {.lock = -1};
    struct shards shards = {0};
    const bool has_folder = HAS_FOLDERS && o->look.state != NULL, is_shard = HAS_FOLDERS && o->look.shards > 0;
    int status = choose_cases(l, o, &chosen), worst = STATUS_GOOD;
    if (status == STATUS_GOOD && has_folder)
        status = fuzz_state_open(l, o, &keep);
    if (status == STATUS_GOOD && is_shard)
        worst = search_cases(l, o, &chosen, fuzz_shard_case, &shards);
    else if (status == STATUS_GOOD)
        worst = search_cases(l, o, &chosen, look_into, has_folder ? &keep : NULL);
    if (worst < STATUS_WRONG && is_shard && looking_stopped())
        front_complain("the shard was interrupted, so nothing was written. Run it again");
    else if (worst < STATUS_WRONG && is_shard)
        worst = front_worse(worst, fuzz_shards_put(o, &shards));
    shards_free(&shards);
    if (has_folder)
        keep_close(&keep);
    return front_worse(worst, status);
}

int command_fuzz(const struct options *o)
{
    struct loaded l;
    if (HAS_FOLDERS && o->look.merge)
        return fuzz_merge(o);
    int status = check_options(o);
    status = status == STATUS_GOOD ? looking_check_output(o) : status;
    if (status != STATUS_GOOD)
        return status;
    status = front_load(&l, o->operand[0], o);
    if (status != STATUS_GOOD)
        return status;
    interrupt_listen();
    struct options with_phases = *o;
    with_phases.look.phases = !o->look.reaches && o->look.arms != 1U << ARM_SINGLE && o->look.arms != 1U << ARM_BRANCH;
    status = look_into_all(&l, &with_phases);
    status = front_worse(status, looking_tell_all(o));
    front_unload(&l);
    looking_die();
    return looking_exit_status(status);
}
