/* SPDX-License-Identifier: MIT
 *
 * looking_limits.c - what a search says that it has left out: see looking.h.
 */
#include "reports/cli/looking.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/reason.h"

#define UNCHECKED_LINES (1U << CAVEAT_OUTSIDE_RULE | 1U << CAVEAT_OF_ONE_RUN)
#define UNJUDGED                                                                                                  \
    (1U << CAVEAT_CANNOT_BREAK | 1U << CAVEAT_NEVER_JUDGED | 1U << CAVEAT_NEVER_REACHED | 1U << CAVEAT_OLD_TERM | \
     1U << CAVEAT_RACED)
#define LIMITS_OF_MODEL                                                                                    \
    (1U << CAVEAT_MISREAD | 1U << CAVEAT_LOSS_LIMIT | 1U << CAVEAT_ANY_MEMBER | 1U << CAVEAT_UNTRIED_MAY | \
     1U << CAVEAT_LOG_IN_FLIGHT | 1U << CAVEAT_NOT_COMPARED | 1U << CAVEAT_PHASES_SKIPPED |                \
     1U << CAVEAT_START_TOGETHER | 1U << CAVEAT_SOMETIMES | 1U << CAVEAT_RANDOM | 1U << CAVEAT_THROUGH_C | UNJUDGED)

static const char *const old_leader_note =
    "an old leader may overlap with a newer term. That is a failure only if it does harm, or if both still lead after "
    "the faults. To find every overlap, use --find single-holder";

struct text bounds_text(struct space_bounds b)
{
    return PHRASE("{#possible fault|possible faults}[? of up to {:duration}]", b.faults, b.longest > 0, b.longest);
}

void looking_add_first_limits(struct text *t, const struct target *target, struct text more)
{
    struct arena arena = {0};
    const struct caveats all = target_caveats(&arena, target);
    t->failed |= arena.failed;
    struct text limits = PHRASE("[?faults[? without `up to`] last up to {:duration}]", target->sp->unbounded,
                                target->sp->said || target->sp->c.n_also > 0, target->sp->longest);
    SAY(&limits, "[[?; ]{} [?were|was] not checked]", limits.n > 0, caveats_subjects(&all, UNCHECKED_LINES),
        caveats_count(&all, UNCHECKED_LINES) > 1);
    SAY(&limits, "[[?; ]the file ignores {}]", limits.n > 0, caveats_subjects(&all, 1U << CAVEAT_IGNORED_RULE));
    SAY(&limits, "[[?; ]not judged: {}]", limits.n > 0, caveats_text(&all, LIMITS_OF_MODEL));
    SAY(&limits, "[[?; ]{}]", limits.n > 0, more);
    SAY(&limits, "[?[?; ]with some seeds, the run {}]", target->seed_stops != 0, limits.n > 0,
        stops_text(target->seed_stops));
    SAY(&limits, "[[?; ]with some seeds, {}]", limits.n > 0,
        caveats_reasons(&target->not_judged, 1U << CAVEAT_NO_WORKER));
    SAY(t, "[ ({})]", limits);
    arena_free(&arena);
}

static void note_simplified(void *case_name, const char *protocol, const char *text)
{
    (void)text;
    answer_add(ANSWER_LEFT_OUT, *(const char **)case_name,
               PHRASE("details of {:shown} that `fencepost list {:shown}` names", protocol, protocol));
}

static void answer_unused(const struct target *target)
{
    const struct compiled *c = target->sp->whole;
    if (c->model.n_sends == 0 && c->model.leadership == 0 && c->model.decisions == 0)
        return;
    struct run *r = REPLAY(.c = c);
    if (r == NULL)
        return;
    answer_add(ANSWER_REACHED, target->name, reason_dropped_messages(r));
    if (reason_nobody_led(r))
        answer_add(ANSWER_REACHED, target->name, PHRASE("without further faults, no node reaches a `lead` step"));
    if (reason_nobody_decided(r))
        answer_add(ANSWER_REACHED, target->name, PHRASE("without further faults, no node decides anything"));
    run_free(r);
}

static struct text end_words(const struct space *sp)
{
    return PHRASE("[?{:duration}, [?so that the faults of the first {:duration} can settle|the file's `until`]]",
                  sp->c.sim.horizon != NS_NEVER, sp->bounds.horizon, sp->settling == SETTLES_ALL, sp->last_start);
}

static void answer_limits(const struct target *target)
{
    const struct space *sp = target->sp;
    const char *name = target->name;
    answer_add(
        ANSWER_LEFT_OUT, name,
        PHRASE("[?faults that no `may` line allows|a lost[?, slow or hanging] disk[?, unless `may also` names it]]",
               sp->said && (sp->c.n_mays > 0 || sp->c.n_nots == 0), sp->c.model.saves != 0, sp->c.n_also > 0));
    answer_add(ANSWER_LEFT_OUT, name, PHRASE("[?the faults of `may not`]", sp->c.n_nots > 0));
    answer_add(ANSWER_LEFT_OUT, name, PHRASE("[?cuts of single links, for there are too many]", sp->lacks_cuts));
    answer_add(ANSWER_LEFT_OUT, name,
               PHRASE("[?unsynced writes that survive (`may also crash keeping unsynced`)]",
                      sp->c.model.native != NULL && !(sp->kinds >> FAULT_LOSE_SECTOR & 1)));
    answer_add(ANSWER_LEFT_OUT, name,
               PHRASE("[?more than {#fault|faults} in a run]", sp->at_most < SCHEDULE_MAX, sp->at_most));
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        if (sp->c.at_most_of[kind] > 0)
            answer_add(
                ANSWER_LEFT_OUT, name,
                PHRASE("more than {} of `{}` in a run", (uint32_t)sp->c.at_most_of[kind], fault_table[kind].may));
    answer_add(ANSWER_LEFT_OUT, name,
               PHRASE("[?[?faults that begin|whatever happens] after {:duration}]", sp->c.sim.horizon != NS_NEVER,
                      sp->settling == SETTLES_ALL, sp->settling == SETTLES_ALL ? sp->last_start : sp->bounds.horizon));
    answer_add(ANSWER_LEFT_OUT, name, PHRASE("other orders of simultaneous events"));
    scenario_simplified(target->scenario, note_simplified, &name);
    answer_unused(target);
    answer_add(ANSWER_LEFT_OUT, name,
               PHRASE("[?harmless overlaps of an old leader with a newer term (use --find single-holder)]",
                      sp->ahead != NULL));
}

void looking_add_limits(struct text *t, const struct target *target)
{
    const struct space *sp = target->sp;
    struct arena arena = {0};
    const struct caveats all = target_caveats(&arena, target);
    t->failed |= arena.failed;
    answer_limits(target);
    answer_add(ANSWER_LEFT_OUT, target->name,
               caveats_text(&all, ~(UNCHECKED_LINES | LIMITS_OF_MODEL | 1U << CAVEAT_IGNORED_RULE)));
    SAY(t, "  The search chose from {} [?(the `may` lines)|(all but `losing everything`)].", bounds_text(sp->bounds),
        sp->said || sp->c.n_also > 0);
    SAY(t, "[? For longer ones, write `may ... up to`.]\n", sp->unbounded);
    SAY(t, "[  Each run ended by {}.\n]", end_words(sp));
    text_add(t, "  It did not reorder events that happen at the same instant.\n");
    SAY(t, "  {}\n", MODEL_ASSUMPTIONS);
    SAY(t, "[?  Note: {}.\n]", sp->ahead != NULL, old_leader_note);
    SAY(t, "[  It did not check {}.\n]", caveats_text(&all, UINT32_MAX));
    if (caveats_count(&all, UNCHECKED_LINES) > 0)
        SAY(t, "  To have an `at end:` or `after` line checked, indent it below a line like: rule NAME \"what must "
               "hold\"\n");
    arena_free(&arena);
    reason_add_simplified(t, target->scenario);
}

void looking_json_limits(struct text *t, const struct target *target)
{
    struct arena arena = {0};
    const struct caveats all = target_caveats(&arena, target);
    t->failed |= arena.failed;
    JSON_FIELDS(t, "longest_ns", target->sp->bounds.longest);
    if (target->seeds > 0)
        JSON_FIELDS(t, "seeds", target->seeds, "seeds_stopped_early", target->seed_stops != 0);
    if (target->sp->ahead != NULL)
        JSON_FIELDS(t, "note", old_leader_note);
    json_open(t, "unchecked_lines", '[');
    for (uint32_t i = 0; i < all.list.n; i++)
        if (all.list.row[i].is_at_end)
            JSON_ITEMS(t, all.list.row[i].line);
    text_char(t, ']');
    caveats_json(t, "caveats", &all);
    caveats_json(t, "not_judged", &target->not_judged);
    arena_free(&arena);
}

struct text stops_text(uint64_t stops)
{
    struct text t = {0};
    for (uint64_t left = stops; left != 0; left &= left - 1)
        SAY(&t, "[?; or ]{}", left != stops, run_stop_text(lowest_bit(left)));
    return PHRASE("stopped [early ({})|at an error or a limit]", t);
}
