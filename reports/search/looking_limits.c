/* SPDX-License-Identifier: MIT
 *
 * looking_limits.c - lists what `fuzz` or `exhaust` did not try or could not judge, as text and as JSON.
 *
 * The sources are the bounds of the fault space (struct space), and the caveats (scenarios/src/runner/caveat.h) of the
 * "target", which is the case that is searched. The sets below decide where a caveat appears in the answer (answer.h):
 *
 *     UNJUDGED          after "Undecided:"
 *     UNCHECKED_LINES   in a note: "line 9 was not tried, because it describes only the file's own run"
 *     USUAL_LIMITS      in the list of details
 *     all others        after "Not tried:"
 *
 * "Looking" means searching; looking.h declares the functions. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/search/looking.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/reason.h"

#define UNCHECKED_LINES (CAVEAT_BIT(CAVEAT_OUTSIDE_RULE) | CAVEAT_BIT(CAVEAT_OF_ONE_RUN))
#define UNJUDGED                                                                                            \
    (CAVEAT_BIT(CAVEAT_CANNOT_BREAK) | CAVEAT_BIT(CAVEAT_NEVER_JUDGED) | CAVEAT_BIT(CAVEAT_NEVER_REACHED) | \
     CAVEAT_BIT(CAVEAT_OLD_TERM) | CAVEAT_BIT(CAVEAT_RACED) | CAVEAT_BIT(CAVEAT_NOT_COMPARED) |             \
     CAVEAT_BIT(CAVEAT_SERVED) | CAVEAT_BIT(CAVEAT_LONG_DEADLINE) | CAVEAT_BIT(CAVEAT_NO_REFERENCE) |       \
     CAVEAT_BIT(CAVEAT_TOO_COSTLY) | CAVEAT_BIT(CAVEAT_OPEN_STARTS) | CAVEAT_BIT(CAVEAT_NO_PARTITIONS) |    \
     CAVEAT_BIT(CAVEAT_ALIVE_FAILS) | CAVEAT_BIT(CAVEAT_MANY_TURNS))
#define USUAL_LIMITS (CAVEAT_BIT(CAVEAT_EXCUSED_END))

static const char *const old_leader_note =
    "an old leader may overlap with a newer term. That is a failure only if it does harm, or if both still lead after "
    "the faults. To find every overlap, use --find single-holder";

struct text bounds_text(struct space_bounds b)
{
    return PHRASE("{#possible fault|possible faults}[? of up to {:duration}]", b.faults, b.longest > 0, b.longest);
}

static struct text limiting_lines(const struct space *sp)
{
    const bool has_may = sp->said && restricts_faults(&sp->c);
    bool has_most = sp->c.at_most != NONE32 || sp->whole->losses.n > 0;
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        has_most |= sp->c.at_most_of[kind] > 0;
    return PHRASE("[?the search added only faults that the [?`may`][? and ][?`at most`] lines allow]",
                  has_may || has_most, has_may, has_may && has_most, has_most);
}

static void answer_caveats(const struct target *target, const struct caveats *all)
{
    const struct space *sp = target->sp;
    const char *name = target->name;
    if (sp->unbounded)
        answer_faults_last(sp->longest < sp->c.sim.horizon ? sp->longest : sp->c.sim.horizon,
                           sp->said || sp->c.n_also > 0);
    answer_add(ANSWER_NOTE, name, limiting_lines(sp));
    answer_add(ANSWER_UNDECIDED, name, caveats_text(all, UNJUDGED));
    if (target->seed_stops != 0)
        answer_add(caveats_count(&target->not_judged, CAVEAT_BIT(CAVEAT_STOPPED)) > 0 ? ANSWER_UNDECIDED : ANSWER_NOTE,
                   name, PHRASE("with some seeds, the run {}", stops_text(target->seed_stops)));
    answer_add(ANSWER_UNDECIDED, name,
               PHRASE("[with some seeds, {}]", caveats_reasons(&target->not_judged, CAVEAT_BIT(CAVEAT_NO_WORKER))));
    answer_add(
        ANSWER_NOTE, name,
        PHRASE(
            "[{} [?were not tried, because they describe|was not tried, because it describes] only the file's own run]",
            caveats_subjects(all, UNCHECKED_LINES), caveats_count(all, UNCHECKED_LINES) > 1));
    answer_add(ANSWER_NOT_TRIED, name, caveats_text(all, ~(UNCHECKED_LINES | UNJUDGED | USUAL_LIMITS)));
    if (sp->lacks_cuts)
        answer_add(ANSWER_NOT_TRIED, name, PHRASE("cuts of single links, because there are too many"));
    if (sp->c.model.native != NULL && !(sp->kinds >> FAULT_LOSE_SECTOR & 1))
        answer_add(ANSWER_NOT_TRIED, name, PHRASE("unsynced writes that survive (`may also crash keeping unsynced`)"));
    if (sp->c.sim.horizon != NS_NEVER)
        answer_add(ANSWER_NOTE, name,
                   PHRASE("[?no fault began after {:duration}|each run ended by {:duration}]",
                          sp->settling == SETTLES_ALL, sp->last_start, sp->bounds.horizon));
    if (sp->overlap_needs_harm)
        answer_add(ANSWER_NOTE, name,
                   PHRASE("a harmless overlap of an old and a new [?leader|holder] is not reported. To look for one, "
                          "use `--find single-holder`[? or `--find single-actor`]",
                          sp->c.model.leadership != 0, sp->c.model.leadership == 0));
}

/* Replays a protocol without added faults, and notes if it drops messages, elects nobody or decides nothing. */
static void answer_unused(const struct target *target)
{
    const struct compiled *c = target->sp->whole;
    if (c->model.n_sends == 0 && c->model.leadership == 0 && c->model.decisions == 0)
        return;
    struct run *r = REPLAY(CASE_COMPILED(c));
    if (r == NULL)
        return;
    answer_add(ANSWER_NOTE, target->name, PHRASE("[without further faults, {}]", reason_dropped_messages(r)));
    if (reason_nobody_led(r))
        answer_add(ANSWER_NOTE, target->name, PHRASE("without further faults, no node reaches a `lead` step"));
    if (reason_nobody_decided(r))
        answer_add(ANSWER_NOTE, target->name, PHRASE("without further faults, no node decides anything"));
    run_free(r);
}

static void add_usual_limits(struct text *t, const struct space *sp)
{
    SAY(t,
        "  Not tried:\n    [?faults that no `may` line allows|a lost[?, slow or hanging] disk[?, unless `may also` "
        "names it]]\n",
        sp->said && (sp->c.n_mays > 0 || sp->c.n_nots == 0), sp->c.model.saves != 0, sp->c.n_also > 0);
    SAY(t, "[?    the faults of `may not`\n][?    longer faults (write `may ... up to`)\n]", sp->c.n_nots > 0,
        sp->unbounded);
    SAY(t, "[?    more than {#fault|faults} in a run\n]", sp->at_most < SCHEDULE_MAX, sp->at_most);
    for (uint32_t kind = 0; kind < FAULTS; kind++)
        if (sp->c.at_most_of[kind] > 0)
            SAY(t, "    more than {} of `{}` in a run\n", (uint32_t)sp->c.at_most_of[kind], fault_table[kind].may);
    text_add(t, "    other orders of simultaneous events within one node, or among nodes that are alike\n");
}

void looking_add_limits(struct text *t, const struct target *target)
{
    const struct space *sp = target->sp;
    struct arena arena = {0};
    const struct caveats all = target_caveats(&arena, target);
    t->failed |= arena.failed;
    answer_caveats(target, &all);
    answer_unused(target);
    add_usual_limits(t, sp);
    SAY(t, "[    {}\n][?    [?rules that are violated without harm|rules that --find does not name]\n]",
        caveats_text(&all, USUAL_LIMITS), target->goal.harm || target->goal.rules != 0, target->goal.harm);
    SAY(t, "  The search chose from {}.\n  {}\n", bounds_text(sp->bounds), MODEL_ASSUMPTIONS);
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
    if (stops == STOP_NOT_COMPARED)
        return PHRASE("had a result that could not be compared");
    for (uint64_t left = stops & ~STOP_NOT_COMPARED; left != 0; left &= left - 1)
        SAY(&t, "[?; or ]{}", t.n > 0, run_stop_text(lowest_bit(left)));
    return PHRASE("stopped [early ({})|at an error or a limit][?, or had a result that could not be compared]", t,
                  (stops & STOP_NOT_COMPARED) != 0);
}
