/* SPDX-License-Identifier: MIT
 *
 * needed.c - after a search that found nothing, says which safeguards ("gates") the result depends on.
 *
 * The user's real system may lack a safeguard of the model. needed_count() samples fault schedules, and counts those in
 * which each gate refused something. With -v the output is:
 *
 *     store-token was needed in 120 of 1,000 sampled schedules: does your system have it? If not:
 *       fencepost fuzz lock.fence --case fenced --without store-token
 *
 * The file also adds notes to the answer (answer.h) on skipped cases, and on the run without added faults. The template
 * syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "fuzz/safeguards/needed_count.h"

#include <stdlib.h>

#include "reports/search/looking.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define SCENARIO_CASES_MAX 64

/* Adds the command for the same search with these gates off. `faults` is the --faults of `exhaust`, or NONE32 for
 * `fuzz`. */
static void add_command(struct text *t, const struct target *target, const struct options *o, uint32_t faults,
                        uint32_t gates)
{
    struct options *other = malloc(sizeof *other);
    if (other == NULL) {
        t->failed = true;
        return;
    }
    *other = *o;
    front_turn_gates(other, target->scenario, gates, 0);
    SAY(t, PASTED "{fencepost} [?fuzz|exhaust] {:path} --case {:shell}", faults == NONE32, target->l->file.path,
        target->name);
    looking_add_options(t, other);
    SAY(t, "[? --faults {}]\n", faults != NONE32, faults);
    free(other);
}

static void add_json(struct text *t, const struct own_gates *own, const struct needed *needed)
{
    json_open(t, "needed", '{');
    text_key_u64(t, "samples", needed->schedules);
    json_open(t, "gates", '{');
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (needed->in[g] > 0)
            text_key_u64(t, gate_name(own, g), needed->in[g]);
    text_add(t, "}}");
}

static uint32_t most_needed(const struct needed *needed)
{
    uint32_t most = 0;
    for (uint32_t g = 1; g < GATES_MAX; g++)
        most = needed->in[g] > needed->in[most] ? g : most;
    return most;
}

/* Adds the notes on the run without added faults. A search proves little if that run ends too early or never writes.
 * The trace may take half of `memory`. */
static void add_notes(struct text *t, const struct target *target, uint64_t memory)
{
    struct reason reason = {0};
    uint64_t records = memory / 2 / sizeof(struct record);
    bool tight = records < target->sp->whole->sim.limits.records;
    struct run *r = REPLAY(CASE_COMPILED(target->sp->whole), .end = ENDS_BY_RECORD(tight ? (uint32_t)records : 0),
                           .rules.is_changed = true);
    if (r != NULL && tight && r->end == END_FULL && sim_listed(r->sim) == records)
        answer_add(
            ANSWER_NOTE, target->name,
            PHRASE("the run's trace does not fit into --memory, so there are no notes on it. `{fencepost} run` shows "
                   "them"));
    else if (r != NULL)
        reason_read_trace(&reason, r);
    for (uint32_t i = 0; i < reason.n_notes; i++)
        answer_add(ANSWER_NOTE, target->name, PHRASE("without any added fault, {}", &reason.note[i]));
    t->failed |= r == NULL;
    reason_done(t, &reason);
    run_free(r);
}

/* Names the cases that were not searched. If a file has a failing system and its fix, the user must not mistake the
 * result for that of the failing system. */
static void add_skipped(const struct target *target, const struct options *o)
{
    const struct scenario *s = target->l->scenario;
    struct text names = {0};
    for (uint32_t i = 0; o->look.skipped != NULL && i < scenario_cases(s) && i < TARGETS_MAX; i++)
        if (o->look.skipped[i])
            SAY(&names, "[?, ]{:shown}", names.n > 0, scenario_case_name(s, i));
    answer_add(ANSWER_NOTE, target->name, PHRASE("[the cases that predict harm ({}) were not tried]", names));
}

void looking_add_needed(struct text *t, const struct target *target, const struct options *o, uint32_t faults,
                        uint64_t played)
{
    const struct own_gates *own = scenario_gates(target->scenario);
    struct needed needed;
    if (looking_stopped() || o->look.reaches)
        return;
    if (o->format != FORMAT_JSON) {
        add_skipped(target, o);
        add_notes(t, target, o->look.memory);
        if (!o->verbose)
            return;
    }
    t->failed |= !needed_count(target->scenario, target->sp, o->look.seed, faults, played, &needed);
    if (o->format == FORMAT_JSON) {
        add_json(t, own, &needed);
        return;
    }
    for (uint32_t g = GATES; g < GATES + own->n; g++) {
        /* The samples count refusals, and a file's own gate may help without one. */
        if (needed.in[g] > 0 || target->sp->c.model.removed >> g & 1)
            continue;
        SAY(t, "  {} was on: does your system have it? If not:\n      ", gate_name(own, g));
        add_command(t, target, o, faults, UINT32_C(1) << g);
    }
    for (uint32_t g = most_needed(&needed); needed.in[g] > 0; g = most_needed(&needed)) {
        SAY(t,
            "  {} was needed in {:grouped} of {:grouped} sampled schedules: does your system have it? If not:\n      ",
            gate_name(own, g), needed.in[g], needed.schedules);
        add_command(t, target, o, faults, UINT32_C(1) << g);
        needed.in[g] = 0;
    }
    if (target->sp->c.model.removed == gates_all(own) || target->sp->c.model.native != NULL)
        return;
    text_add(t, "  One safeguard can cover for another. To search without any:\n      ");
    add_command(t, target, o, faults, gates_all(own));
}
