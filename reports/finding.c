/* SPDX-License-Identifier: MIT
 *
 * finding.c - see finding.h: the words, and JSON. finding_text.c makes the scenario text.
 */
#include "reports/finding.h"

#include <inttypes.h>

/* --- how it is shrunk ---------------------------------------------------------------------------------------- */

static bool tick(void *context, uint32_t bound, uint32_t thousandths, uint64_t steps)
{
    (void)context;
    (void)steps;
    looking_progress("looking for a smaller schedule: up to %" PRIu32 " faults, %" PRIu32 ".%" PRIu32 " %%", bound,
                     thousandths / 10, thousandths % 10);
    return !looking_stopped();
}

struct shrink_options finding_shrinks(const struct options *o)
{
    return (struct shrink_options){.replays = SHRINK_REPLAYS,
                                   .steps = o->look.steps,
                                   .memory = o->look.memory,
                                   .workers = o->look.jobs,
                                   .tick = tick};
}

/* --- words ------------------------------------------------------------------------------------------------------ */

void finding_add_whom(struct text *t, const struct space *sp, struct culprit c)
{
    if (c.node == NONE16)
        return;
    text_add(t, " by ");
    text_shown(t, sp->c.sim.names->text[c.node]);
}

uint32_t finding_line(const struct target *target, struct culprit c)
{
    const struct scenario *whole = target->l->scenario;
    struct diags diags = {0};
    if (c.invariant < RULES || is_reached(c))
        return 0;
    struct compiled *k = scenario_compile(whole, (uint32_t)scenario_case_find(whole, target->name), 0, 0, &diags);
    uint32_t line = k == NULL ? 0 : k->expectations[c.invariant - RULES].line;
    if (k != NULL)
        compiled_free(k);
    return line;
}

void finding_add_break(struct text *t, const struct space *sp, struct culprit c, ns at, uint32_t line)
{
    if (is_reached(c)) {
        text_add(t, culprit_name(sp, c));
        text_add(t, " is reached");
    } else if (c.invariant >= RULES) {
        text_add(t, line > 0 ? "the `always` in line " : "an `always` line");
        if (line > 0)
            text_u64(t, line);
        text_add(t, " is false");
    } else {
        text_add(t, rule_of(&sp->c.model, c.invariant)->name);
        text_add(t, " is broken");
    }
    finding_add_whom(t, sp, c);
    text_add(t, " at ");
    text_time(t, at);
}

static void add_bounds(struct text *t, const struct target *target)
{
    text_count(t, target->sp->n_offers, "possible fault", "possible faults");
    text_add(t, ", within ");
    text_duration(t, target->sp->horizon);
}

void finding_add_certificate(struct text *t, const struct target *target, const struct shrunk *z)
{
    /* Those that the file has itself are no part of a schedule: they strike whatever is left out. */
    const char *beside = target->sp->own > 0 ? " besides those in the file" : "";
    if (z->certificate == CERTIFIED_TRIVIALLY) {
        text_add(t, "minimal: it needs no fault");
        text_add(t, target->sp->own > 0 ? beside : " at all");
        return;
    }
    bool reached = is_reached(z->culprit);
    if (z->certificate == CERTIFIED) {
        text_add(t, z->schedule.n == 1 ? "minimal: without a fault" : "minimal: no schedule with fewer faults");
        text_add(t, beside);
        text_add(t, z->schedule.n == 1 ? " it " : " ");
        text_add(t, reached              ? z->schedule.n == 1 ? "is not reached" : "reaches it"
                    : z->schedule.n == 1 ? "holds"
                                         : "breaks it");
        text_add(t, " (fully searched: ");
        if (reached)
            text_count(t, z->last.schedules, "schedule", "schedules");
        else
            text_count(t, z->last.states, "state", "states");
        text_add(t, ", ");
        add_bounds(t, target);
        text_add(t, ")");
        return;
    }
    static const char *const why[] = {
        [UNCERTIFIED_STEPS] = "there are too many schedules to try (raise --steps)",
        [UNCERTIFIED_MEMORY] = "there are too many states to keep (raise --memory)",
        [UNCERTIFIED_JUDGED_LATE] = "an exhaustive search cannot check linearizable",
        [UNCERTIFIED_FIXED] = "it has more faults than an exhaustive search can try",
        [UNCERTIFIED_LIMITS] = "some schedules stopped at an error or a limit",
        [UNCERTIFIED_ANOTHER] = "with fewer faults, another node breaks the rule",
        [UNCERTIFIED_STOPPED] = "the search was interrupted",
        [UNCERTIFIED_AS_IS] = "--as-is skips shrinking",
    };
    text_add(t, "may not be minimal: ");
    text_add(t, reached && z->certificate == UNCERTIFIED_JUDGED_LATE ? "an exhaustive search cannot check situations"
                                                                     : why[z->certificate]);
    if (z->proved != NONE32) {
        text_add(t, "; at least ");
        text_count(t, z->proved + 1, "fault is", "faults are");
        text_add(t, " needed");
    }
}

void finding_add_words(struct text *t, const struct finding_told *f)
{
    const struct shrunk *z = f->z;
    text_add(t, "case ");
    text_shown(t, f->target->name);
    text_add(t, ": ");
    finding_add_break(t, f->target->sp, z->culprit, z->at, finding_line(f->target, z->culprit));
    if (f->by != NULL) {
        text_add(t, ", found after ");
        text_grouped(t, f->by->after);
        text_add(t, f->by->after == 1 ? " schedule (strategy " : " schedules (strategy ");
        text_add(t, arm_name[f->by->arm]);
        text_char(t, ')');
    }
    text_add(t, ", with ");
    text_count(t, z->from, "fault", "faults");
    if (z->schedule.n < z->from) {
        text_add(t, ", shrunk to ");
        text_u64(t, z->schedule.n);
    }
    text_add(t, "\n  ");
    finding_add_certificate(t, f->target, z);
    text_char(t, '\n');
}

/* --- JSON ------------------------------------------------------------------------------------------------------- */

static void add_lines(struct text *t, const struct found_lines *lines)
{
    text_key(t, "faults");
    text_char(t, '[');
    for (uint32_t i = 0; i < lines->n; i++) {
        text_comma(t);
        text_json(t, lines->line[i]);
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
    add_lines(t, &lines);
    text_key_bool(t, "minimal", z->certificate <= CERTIFIED_TRIVIALLY);
    text_key(t, "proved");
    if (z->proved == NONE32)
        text_add(t, "null");
    else
        text_u64(t, z->proved);
    text_key_u64(t, "replays", z->replays);
    text_key_u64(t, "states", z->last.states);
    text_key_text(t, "scenario", text);
    text_char(t, '}');
    found_free(&lines);
    return good ? STATUS_GOOD : front_no_memory();
}

/* --- out it goes ------------------------------------------------------------------------------------------------- */

/* What to do with the file. It follows the file, so that it is the last thing on the screen. */
static void say_next(const struct options *o)
{
    struct text t = front_report(2);
    if (o->output == NULL) {
        text_add(&t, "To see why, save this scenario with -o FILE and run: fencepost explain FILE");
    } else {
        text_add(&t, o->output[0] == '-' ? "To see why, run: fencepost explain -- "
                                         : "To see why, run: fencepost explain ");
        text_shell(&t, o->output);
    }
    text_char(&t, '\n');
    (void)front_put_complaint(&t);
    text_free(&t);
}

int finding_put(const struct finding_told *f, struct text *said)
{
    bool json = f->o->format == FORMAT_JSON;
    struct finding_made made;
    int status = finding_make(f, &made);
    looking_progress_end();
    if (!json) {
        if (said->n == 0)
            finding_add_words(said, &made.of);
        looking_tell_aside(f->o);
        (void)front_put_complaint(said);
    } else if (made.text != NULL) {
        status = front_worse(status, add_json(said, &made.of, made.text));
        text_add(said, "}\n");
        status = front_worse(status, front_put(said));
    }
    if (made.text != NULL && (!json || f->o->output != NULL))
        status = front_worse(status, write_result_file(f->o, made.text, made.length));
    if (status == STATUS_GOOD && !json && !is_reached(f->z->culprit))
        say_next(f->o);
    finding_unmake(&made);
    return status;
}
