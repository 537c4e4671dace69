/* SPDX-License-Identifier: MIT
 *
 * finding.c - see finding.h: the words, and JSON. finding_text.c makes the scenario text.
 */
#include "reports/search/finding.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "fuzz/schedules/order.h"
#include "model/judge/rule.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"
#include "reports/verdict/result_words.h"
#include "reports/verdict/split_brain_words.h"

/* --- how it is shrunk ---------------------------------------------------------------------------------------- */

/* The finding that is being shrunk. A command shrinks one at a time. */
static char announced[256];

static void show_progress(const struct case_search *k, const struct culprit *shrinking)
{
    const struct search *s = k->search;
    const char *name = k->target.name;
    if (shrinking != NULL) {
        (void)snprintf(announced, sizeof announced, "case %s: found %s; ", name,
                       culprit_name(k->target.sp, *shrinking));
        looking_progress_end(); /* else the next line might be left out, for coming too soon */
        looking_progress("%sshrinking", announced);
    } else if (s == NULL || s->played == 0) {
        looking_progress("case %s: %" PRIu64 " seeds", name, k->target.seeds);
    } else {
        const uint64_t rate = s->played * 1000 / (uint64_t)((machine_now() - k->begun) / NS_PER_MS + 1);
        looking_progress(
            "case %s: %" PRIu64 " of %" PRIu64 " schedules, %" PRIu32 " kinds of state, %" PRIu64 " a second%s", name,
            s->played, s->o.schedules, s->n_reached, rate, s->n_known > 0 ? "; it has found a failure" : "");
    }
}

static bool tick(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    (void)context;
    (void)steps;
    looking_progress("%slooking for a smaller schedule: up to %" PRIu32 " faults, %" PRIu32 ".%" PRIu32 " %%",
                     announced, bound, thousandths / 10, thousandths % 10);
    return !must_stop();
}

struct shrink_options finding_shrinks(const struct options *o)
{
    return (struct shrink_options){.replays = SHRINK_REPLAYS,
                                   .steps = o->look.steps,
                                   .memory = o->look.memory,
                                   .tick = tick,
                                   .is_late = time_is_up,
                                   .widens = true};
}

struct case_search finding_search(const struct options *o)
{
    const struct looking *look = &o->look;
    struct case_search k = {.shrinks = finding_shrinks(o), .begun = machine_now(), .progress = show_progress};
    k.how = (struct search_options){.seed = look->seed, .schedules = look->schedules, .memory = look->memory};
    k.how.arms = look->arms;
    k.how.workers = look->jobs;
    k.how.reach = look->reaches ? &look->reach : NULL;
    k.time = look->time;
    k.seeds = look->seeds;
    k.keeps_going = look->keep_going;
    policy_start_clock(&k);
    return k;
}

/* --- words ------------------------------------------------------------------------------------------------------ */

void finding_add_whom(struct text *t, const struct space *sp, struct culprit c)
{
    if (c.node == NONE16)
        return;
    text_add(t, " by ");
    text_shown(t, sp->c.sim.names->text[c.node]);
}

/* Two compiled forms of a case have the same steps and rules. */
static uint32_t same_line(const struct model_plan *searched, uint32_t line, const struct model_plan *written)
{
    for (uint32_t i = 0; i < searched->n_code && i < written->n_code; i++)
        if (searched->code[i].line == line)
            return written->code[i].line;
    for (uint32_t i = 0; i < searched->n_own_lines && i < written->n_own_lines; i++)
        if (searched->own_lines[i].line == line)
            return written->own_lines[i].line;
    return line;
}

uint32_t finding_line(const struct target *target, struct culprit c)
{
    uint32_t line = culprit_line(target->sp, c), always = 0;
    const struct compiled *k = line == 0 || target->scenario == target->written ? NULL : target_as_written(target);
    if (k == NULL)
        return line;
    for (uint32_t i = 0; i < k->n_expectations && !is_error(c); i++)
        if (k->expectations[i].when == EXPECT_ALWAYS && RULES + always++ == c.invariant)
            line = k->expectations[i].line;
    line = is_error(c) ? same_line(&target->sp->c.model, line, &k->model) : line;
    compiled_free(k);
    return line;
}

uint32_t finding_users_line(const struct target *target, const struct model_plan *copy, uint32_t line)
{
    const struct compiled *written = target_as_written(target);
    line = written != NULL && written->model.n_code == copy->n_code ? same_line(copy, line, &written->model) : 0;
    compiled_free(written);
    return line;
}

void finding_add_break(struct text *t, const struct space *sp, struct culprit c, ns at)
{
    if (is_reached(c) || c.invariant < RULES)
        SAY(t, "{} is [?reached|broken]", culprit_name(sp, c), is_reached(c));
    else
        SAY(t, "[?the run stops with an error|an `always` line is false]", is_error(c));
    finding_add_whom(t, sp, c);
    SAY(t, " at {:time}", at);
}

struct text finding_predicate(const struct target *target, struct culprit c)
{
    if (is_reached(c) || c.invariant < RULES)
        return PHRASE("[?reaches|violates] {}", is_reached(c), culprit_name(target->sp, c));
    const uint32_t line = finding_line(target, c);
    return PHRASE("[?stops with an error|violates the `always`][? in line {}]", is_error(c), line > 0, line);
}

const char *finding_harm_words(enum severity severity)
{
    if (severity == SEVERITY_HARM || severity == SEVERITY_NONE)
        return NULL;
    if (severity == SEVERITY_NOT_COMPARED)
        return "but whether that does harm is undecided";
    return severity == SEVERITY_HALF_DONE ? "and work is left half done" : "which does no harm in this run";
}

void finding_add_certificate(struct text *t, const struct target *target, const struct shrunk *z)
{
    /* Those that the file has itself are no part of a schedule: they strike whatever is left out. */
    const char *beside = target->sp->own > 0 ? " besides those in the file" : "";
    if (z->certificate == CERTIFIED_TRIVIALLY) {
        text_add(t, "minimal: it needs no fault");
        text_add(t, target->sp->own > 0 ? beside : z->schedule.n > 0 ? "" : " at all");
        if (schedule_has_phase(target->sp, &z->schedule))
            SAY(t, ", only that the nodes do not start together. If they always do, add the line `ignore rule {}`",
                doubt_rule_name[DOUBT_TOGETHER]);
        else if (schedule_has_skew(target->sp, &z->schedule))
            text_add(t, ", only clocks that are wrong from the start, within the bound of `may skew`");
        else if (schedule_varies_order(target->sp, &z->schedule))
            text_add(t, ", only another order of the nodes");
        else if (z->schedule.n > 0)
            text_add(t, ", only ordinary timing within the file's ranges");
        return;
    }
    bool reached = is_reached(z->culprit);
    if (z->certificate == CERTIFIED) {
        text_add(t, z->faults == 1 ? "minimal: without a fault" : "minimal: no schedule with fewer faults");
        text_add(t, beside);
        SAY(t, "[? and no more lost nodes]", z->faults > 1 && target->sp->losses.n > target->sp->whole->losses.n);
        text_add(t, z->faults == 1 ? " it " : " ");
        if (reached)
            SAY(t, "[?is not reached|reaches it]", z->faults == 1);
        else if (target->goal.harm)
            SAY(t, "[?does no such harm|does such harm]", z->faults == 1);
        else
            SAY(t, "[?holds|breaks it]", z->faults == 1);
        text_add(t, " (fully searched: ");
        if (reached)
            text_count(t, z->last.schedules, "schedule", "schedules");
        else
            text_count(t, z->last.states, "state", "states");
        SAY(t, "[?, some clock offsets]", skewed_clocks(target->sp) > 0);
        SAY(t, ", {}[?, the written starts][?, the written order of the nodes])", bounds_text(target->sp->bounds),
            space_has_phases(target->sp), space_has_orders(target->sp));
        return;
    }
    static const char *const why[] = {
        [UNCERTIFIED_STEPS] = "there are too many schedules to try (raise --steps)",
        [UNCERTIFIED_MEMORY] = "there are too many states to keep (raise --memory)",
        [UNCERTIFIED_JUDGED_LATE] = "an exhaustive search cannot check linearizable",
        [UNCERTIFIED_FIXED] = "it has more faults than an exhaustive search can try",
        [UNCERTIFIED_LIMITS] = "some schedules stopped at an error or a limit",
        [UNCERTIFIED_UNDECIDED] = "some lengths of a fault are undecided",
        [UNCERTIFIED_ANOTHER] = "with fewer faults, another node or line breaks the rule",
        [UNCERTIFIED_STOPPED] = "the search was interrupted",
        [UNCERTIFIED_TIME] = "--time ran out",
        [UNCERTIFIED_AS_IS] = "--as-is skips shrinking",
    };
    text_add(t, "may not be minimal: ");
    if (plan_is_opaque(&target->sp->c.model)) {
        SAY(t, "[?nodes in C|served locks and stores] are only sampled", target->sp->c.model.native != NULL);
        return;
    }
    text_add(t, reached && z->certificate == UNCERTIFIED_JUDGED_LATE ? "an exhaustive search cannot check situations"
                                                                     : why[z->certificate]);
    if (z->proved != NONE32) {
        text_add(t, "; at least ");
        text_count(t, z->proved + 1, "fault is", "faults are");
        text_add(t, " needed");
    }
}

static bool misses_deadline_for_good(const struct finding_told *f)
{
    return f->z->needs_endless && is_deadline(&f->target->sp->c.model, f->z->culprit.invariant);
}

static void add_endless(struct text *t, const struct finding_told *f)
{
    const struct space *sp = f->target->sp;
    const uint32_t lost = schedule_losses(sp, &f->z->schedule);
    if (lost > 1 && sp->whole->losses.n == 0 && is_deadline(&sp->c.model, f->z->culprit.invariant)) {
        SAY(t,
            "It was found to miss this deadline only with {} nodes lost for good. If it need not survive that, add "
            "the line `at most {} of",
            lost, lost - 1);
        for (uint32_t i = 0; i < sp->c.sim.n_machines; i++)
            SAY(t, " {:name}", &sp->c.sim, sp->c.sim.machines[i].name);
        text_add(t, " lost`.\n");
    } else if (misses_deadline_for_good(f)) {
        text_add(t, "It misses this deadline only under faults that never end.\n");
    }
}

static bool is_harmless(const struct finding_told *f)
{
    return !is_reached(f->z->culprit) && f->severity < SEVERITY_HARM;
}

static void add_overlap_notes(struct text *t, const struct finding_told *f)
{
    const rule_set strong = STRONG_RULES & ~goal_unbreakable(&(struct goal){.rules = STRONG_RULES}, &f->target->sp->c);
    struct text names = {0};
    for (rule_set left = strong; left != 0; left &= left - 1)
        SAY(&names, "[?, ]{}", names.n > 0, invariant_table[lowest_bit(left)].name);
    SAY(t, "[?{:grouped} further schedule[?s] had no split-brain[ ({})].\n]", f->tried_strong > 0, f->tried_strong,
        f->tried_strong > 1, names);
}

/* A finding of libFuzzer or of a shard has had no further search for a split-brain. */
static bool found_no_split_brain(const struct finding_told *f)
{
    return is_only_overlap(f) ||
           (f->is_overlap && asks_for_split_brain(f->o->look.find) && culprit_bit(f->z->culprit) & OVERLAP_RULES);
}

/* NULL: the run does harm. */
static const char *harm_words(const struct finding_told *f)
{
    if (f->one_fault_harms && is_harmless(f))
        return "which does no harm in this run, although a single fault can";
    if (f->has_harm_beside)
        return "which does no harm in this run, although other runs do harm";
    if (f->looked_on > 0 && is_harmless(f) && f->severity < SEVERITY_NOT_COMPARED && f->severity != SEVERITY_NONE)
        return "and no harm was seen";
    return is_harmless(f) ? finding_harm_words(f->severity) : NULL;
}

static void add_verdict(struct text *t, const struct finding_told *f)
{
    const struct shrunk *z = f->z;
    const struct space *sp = f->target->sp;
    const bool is_split = f->split_brain != NULL && !f->is_only_stall && !f->is_split_later;
    SAY(t, "{}", bug_search_words(f->target, &f->bugs));
    if (is_split) { /* of two leaders in one term, the events say the rest */
        const bool is_harm_named_next = !is_harmless(f) && !(culprit_bit(z->culprit) & SPLIT_BRAIN_RULES);
        const char *end = z->culprit.invariant == INV_ONE_LEADER_PER_TERM ? "," : is_harm_named_next ? ";" : "";
        SAY(t, VERDICT "[?Overlap|SPLIT-BRAIN] in case {:shown}: ", f->is_overlap || found_no_split_brain(f),
            f->target->name);
        text_bytes(t, f->split_brain, strcspn(f->split_brain, end));
        SAY(t, "[ ({}[?, line {}])].\n", classic_table[f->is.classic].name, f->is.line > 0, f->is.line);
    }
    SAY(t, VERDICT "[?It|Case {:shown}] {}, with ", is_split, f->target->name,
        finding_predicate(f->target, z->culprit));
    SAY(t, "[?clock skew alone|[?{#fault|faults}|no fault][? besides those in the file]][, {}]:",
        z->faults == 0 && sp->own == 0 && schedule_has_skew(sp, &z->schedule), z->faults > 0, z->faults, sp->own > 0,
        harm_words(f));
    SAY(t, "[?[ {}.]]\n", !is_split, diagnosis_with_line(f->is));
}

static void add_size(struct text *t, const struct finding_told *f)
{
    const struct shrunk *z = f->z;
    const bool is_asked = f->says_size || f->o->verbose;
    if (f->by != NULL && f->o->verbose)
        SAY(t, "It was found in schedule {:grouped}, by the strategy {}.\n", f->by->after, arm_name[f->by->arm]);
    SAY(t, "[?It had {#fault|faults}, and was shrunk to {}.\n]", is_asked && z->faults < z->from, z->from, z->faults);
    if (z->certificate == CERTIFIED && !f->o->verbose) {
        SAY(t, "[?No schedule with fewer faults does that[? at the clock offsets that were tried].\n]", is_asked,
            skewed_clocks(f->target->sp) > 0);
    } else if (is_asked || z->certificate == UNCERTIFIED_STOPPED || z->certificate == UNCERTIFIED_TIME ||
               (z->faults == 0 && z->schedule.n > 0)) {
        SAY(t, "It [?is ]", z->certificate <= CERTIFIED_TRIVIALLY);
        finding_add_certificate(t, f->target, z);
        text_add(t, ".\n");
    }
}

/* --- what the faults are ---------------------------------------------------------------------------------------- */

static const char *line_of_step(const struct found_lines *lines, struct step step)
{
    uint32_t i = schedule_find(&lines->made, step.address, step.fault);
    return i == NONE32 ? NULL : lines->line[i];
}

static const char *number_word(const struct space *sp, const struct step_window *w)
{
    const struct fault_plan *f = &sp->faults[w->step.fault];
    if (w->start)
        return "start";
    if (fault_hits(f, HITS_MESSAGE) || kind_has(may_kind(f->kind), KIND_TIMING)) /* its amount is a duration */
        return "length";
    return fault_table[f->kind].sizes & SIZE_AMOUNT && f->sized != SIZE_LENGTH ? "amount" : "length";
}

static void add_error(struct text *t, const struct finding_told *f)
{
    struct run shown = *f->player->run;
    shown.fail_line = finding_line(f->target, f->z->culprit);
    outcome_error(t, &f->target->l->file, &shown);
    text_char(t, '\n');
}

static bool is_excused(const struct finding_told *f)
{
    return is_harmless(f) && f->z->culprit.invariant < RULES &&
           f->player->run->result.excused >> f->z->culprit.invariant & 1;
}

/* What became of the user's own lines, if the finding is about a requirement that is only assumed. */
static struct text stated_words(const struct finding_told *f)
{
    const struct compiled *c = &f->target->sp->c;
    const rule_set broken = stated_rules(c) & f->player->run->judgement.harms;
    if (broken == 0 || !(culprit_bit(f->z->culprit) & RULES_MAYBE_ASSUMED))
        return (struct text){0};
    return PHRASE("The run also violates [?an `always` line|{}].\n", broken == ALWAYS_WANTED,
                  judged_rule_name(c, lowest_bit(broken)));
}

/* Between workers that are no rivals, the file may mean its order. This plays further runs. */
static void add_order_advice(struct text *t, const struct finding_told *f)
{
    bool is_due_to_order = false;
    if (!schedule_moves_start(f->target->sp, &f->z->schedule))
        return;
    t->failed |= !starts_blame_order(f->player, &f->z->schedule, &is_due_to_order) ||
                 !player_play(f->player, &f->z->schedule);
    SAY(t, "[?If the workers always start when the file says, add the line `ignore rule {}`.\n]", is_due_to_order,
        doubt_rule_name[DOUBT_TOGETHER]);
}

/* The player has just played it. */
static void add_notes(struct text *t, const struct finding_told *f)
{
    const struct run *r = f->player->run;
    if (is_error(f->z->culprit))
        add_error(t, f);
    SAY(t, "[The C code died {:shown}\n][?|[{}\n]][{}\n]", f->death,
        (culprit_bit(f->z->culprit) & RULES_OF_RESULTS) != 0, as_sentence(result_note(r)), result_advice(r));
    if (is_excused(f))
        SAY(t, "{}\n", as_sentence(result_excuse_note(r)));
    SAY(t, "[?{}\n]{}[{}\n]", f->severity == SEVERITY_NOT_COMPARED, as_sentence(PHRASE(WHY_NOT_COMPARED)),
        stated_words(f), f->adds_up);
    if (f->stopped_clock[0] != '\0')
        SAY(t, "{}\n", as_sentence(stopped_clock_clause(f->stopped_clock)));
    else if (f->severity == SEVERITY_BROKEN_PROMISE && f->z->culprit.invariant < INVARIANTS && f->split_brain == NULL)
        SAY(t, "The rule: {}.\n",
            invariant_table[f->z->culprit.invariant].holds_when); /* no damage shows what is wrong */
    add_endless(t, f);
    add_size(t, f);
    add_order_advice(t, f);
    if (is_harmless(f) && (f->o->look.find == 0 || f->has_harm_beside))
        SAY(t, "[?No harm was found in {:grouped} further schedules. ]To search only for harm, use `--find harm`.\n",
            f->looked_on > 0 && !f->has_harm_beside, f->looked_on);
    if (found_no_split_brain(f))
        add_overlap_notes(t, f);
}

/* A whole file would push the answer off the screen. */
static bool shows_only_faults(const struct options *o)
{
    return o->output == NULL && o->look.state == NULL && isatty(1);
}

void finding_add_words(struct text *t, const struct finding_made *m, struct text unsearched)
{
    const struct finding_told *f = &m->of;
    struct found_lines lines;
    add_verdict(t, f);
    if (found_lines(f->player, &f->z->schedule, &lines)) {
        finding_add_events(t, m, &lines);
        add_notes(t, f);
    } else {
        t->failed = true;
    }
    for (uint32_t i = 0; i < lines.n && (f->o->verbose || shows_only_faults(f->o)); i++)
        SAY(t, "[?In a scenario, that is:\n]  " PASTED "{:shown}\n", i == 0, (const char *)lines.line[i]);
    SAY(t, "[" OTHER_CASES "]", unsearched);
    found_free(&lines);
}

/* --- JSON ------------------------------------------------------------------------------------------------------- */

static void add_lines(struct text *t, const struct space *sp, const struct found_lines *lines, bool timing)
{
    json_open(t, timing ? "timing" : "faults", '[');
    for (uint32_t i = 0; i < lines->n; i++)
        if (step_is_timing(sp, lines->made.row[i]) == timing)
            JSON_ITEMS(t, (const char *)lines->line[i]);
    text_char(t, ']');
}

static void add_windows(struct text *t, const struct finding_told *f, const struct found_lines *lines)
{
    json_open(t, "windows", '[');
    for (const struct step_window *w = f->z->window; w < f->z->window + f->z->n_windows; w++) {
        JSON_BEGIN(t, "fault", line_of_step(lines, w->step), "of", number_word(f->target->sp, w));
        JSON_FIELDS(t, "least_ns", w->values.least, "most_ns", w->values.most);
        text_key_bool(t, "exact", w->values.exact);
        text_char(t, '}');
    }
    text_char(t, ']');
}

/* "finding":{...}; text: its scenario file. Returns a status. */
static int add_json(struct text *t, const struct finding_told *f, const char *text)
{
    const struct space *sp = f->target->sp;
    const struct shrunk *z = f->z;
    struct found_lines lines;
    bool good = found_lines(f->player, &z->schedule, &lines);
    text_key(t, "finding");
    text_char(t, '{');
    text_key_text(t, is_reached(z->culprit) ? "situation" : "invariant", culprit_name(sp, z->culprit));
    if (finding_line(f->target, z->culprit) > 0)
        text_key_u64(t, "line", finding_line(f->target, z->culprit));
    text_key_text(t, "by", z->culprit.node == NONE16 ? NULL : sp->c.sim.names->text[z->culprit.node]);
    text_key_u64(t, "at_ns", (uint64_t)z->at);
    if (f->by != NULL) {
        text_key_u64(t, "after", f->by->after);
        text_key_text(t, "arm", arm_name[f->by->arm]);
    }
    text_key_u64(t, "found_with", z->from);
    add_lines(t, sp, &lines, false);
    text_key_bool(t, "minimal", z->certificate <= CERTIFIED_TRIVIALLY);
    text_key(t, "proved");
    if (z->proved == NONE32)
        text_add(t, "null");
    else
        text_u64(t, z->proved);
    text_key_u64(t, "replays", z->replays);
    text_key_u64(t, "states", z->last.states);
    add_lines(t, sp, &lines, true);
    add_windows(t, f, &lines);
    if (good && is_error(z->culprit)) {
        struct text error = {0};
        add_error(&error, f);
        text_key_text(t, "error", text_c(&error));
        text_free(&error);
    }
    if (good && f->player->run->result.kind >= RESULT_HALF_DONE)
        JSON_FIELDS(t, "result", result_note(f->player->run));
    if (good && is_excused(f))
        text_key_bool(t, "harmed_no_data", result_is_as_without_faults(f->player->run));
    if (misses_deadline_for_good(f))
        text_key_bool(t, "needs_endless_faults", true);
    if (is_only_overlap(f))
        text_key_u64(t, "no_strong_rule_in", f->tried_strong);
    if (f->death != NULL)
        text_key_text(t, "death", f->death);
    if (f->split_brain != NULL)
        text_key_text(t, "split_brain", f->split_brain);
    if (f->adds_up != NULL)
        text_key_text(t, "adds_up", f->adds_up);
    text_key_text(t, "severity", severity_name[f->severity]);
    diagnosis_json(t, f->is);
    text_key_text(t, "scenario", text);
    text_char(t, '}');
    text_key_text(t, "severity", severity_name[finding_worst(f)]);
    bug_search_json(t, f->target, &f->bugs);
    found_free(&lines);
    return good ? STATUS_GOOD : front_no_memory();
}

/* --- out it goes ------------------------------------------------------------------------------------------------- */

void finding_add_next(struct text *t, const struct finding_told *f, const char *path)
{
    const char *command = is_reached(f->z->culprit) || is_error(f->z->culprit) ? "trace" : "explain";
    if (path == NULL)
        SAY(t, "Next: add `-o FILE` to save it, then run `{fencepost} {} FILE`.\n", command);
    else
        SAY(t, PASTED "Next: {fencepost} {} [?-- ]{:shell}\n", command, path[0] == '-', path);
}

int finding_put(const struct finding_told *f, struct text *said)
{
    bool json = f->o->format == FORMAT_JSON;
    struct finding_made made;
    int status = finding_make(f, &made);
    const bool is_open = f->target->sp->counts_not_compared && made.of.severity != SEVERITY_HARM;
    struct text unsearched = PHRASE("[?{}]", !is_open, unsearched_text(f->target, f->o));
    looking_progress_end();
    if (!json) {
        struct text words = {0};
        finding_add_words(&words, &made, PHRASE("{}", &unsearched));
        *said = PHRASE("{}{}", words, *said);
        status = front_worse(status, front_put_answer(said, 2));
        if (!f->o->look.keep_going) {
            answer_follows_finding();
            status = front_worse(status, looking_tell_aside(f->o));
        }
    } else if (made.text != NULL) {
        status = front_worse(status, add_json(said, &made.of, made.text));
        if (unsearched.n > 0)
            JSON_FIELDS(said, "not_searched", &unsearched);
        if (status == STATUS_GOOD && f->lists_others && !is_open)
            finding_add_also(said, f, &made.of);
        text_add(said, "}\n");
        status = front_worse(status, front_put(said));
    }
    text_free(&unsearched);
    const bool has_file = made.text != NULL && (!json || f->o->output != NULL) && !shows_only_faults(f->o);
    if (has_file && is_open) /* a later case may have proved harm */
        write_result_file_last(made.text, made.length);
    else if (has_file)
        status = front_worse(status, write_result_file(f->o, made.text, made.length));
    if (status == STATUS_GOOD && !json) { /* after the file, so that it stays on the screen */
        if (f->lists_others && !is_open)
            finding_add_also(said, f, &made.of);
        finding_add_next(said, &made.of, f->o->output);
        status = front_put_answer(said, 2);
    }
    finding_unmake(&made);
    return status == STATUS_GOOD && is_open ? STATUS_UNDONE : status;
}

int finding_put_searched(const struct finding_told *f, struct text *said)
{
    const int status = finding_put(f, said);
    if (status != STATUS_UNDONE)
        return front_worse(status, STATUS_FAILED);
    looking_leave_status(STANDING_OPEN);
    return STATUS_GOOD;
}
