/* SPDX-License-Identifier: MIT
 *
 * unjudged.c - see unjudged.h.
 */
#include "fuzz/search/unjudged.h"

#include "fuzz/schedules/order.h"
#include "fuzz/schedules/phases.h"
#include "fuzz/search/untried.h"

static void add_deadline(struct arena *arena, struct caveats *all, const struct space *sp, struct caveat c, ns within,
                         bool is_tied)
{
    const ns end = is_tied ? sp->c.model.tied_end : sp->c.sim.horizon;
    const ns after_faults = sp->settling == SETTLES_ALL && !is_tied ? end - sp->last_start : 0;
    c.kind = within >= end ? CAVEAT_LONG_DEADLINE : CAVEAT_LATE_DEADLINE;
    if (end != NS_NEVER && within > after_faults)
        caveats_add(arena, all, c);
}

/* A run that ends before a deadline has not missed it. Only a search that settles all runs leaves time for each. */
static void add_deadlines(struct arena *arena, struct caveats *all, const struct target *target,
                          const struct compiled *c)
{
    const struct model_plan *searched = &target->sp->c.model;
    const rule_set open = target->wanted & ~target->sp->seen;
    for (uint32_t i = 0; i < c->model.n_own_lines; i++) {
        const struct own_line *l = &c->model.own_lines[i];
        if (open >> l->rule & 1)
            add_deadline(arena, all, target->sp, (struct caveat){.line = l->line, .rank = i}, l->within,
                         searched->tied_rules >> l->rule & 1 || line_is_tied(&searched->tied_lines, l->line));
    }
    for (uint32_t rule = 0; rule < INVARIANTS; rule++)
        if (open >> rule & 1)
            add_deadline(arena, all, target->sp, (struct caveat){.name = invariant_table[rule].name},
                         c->model.stated[rule], searched->tied_rules >> rule & 1);
}

/* c: the case as it is written, which has the same steps and rules as the one that was searched. */
static void add_unjudged(struct arena *arena, struct caveats *all, const struct target *target,
                         const struct compiled *c)
{
    const struct space *sp = target->sp;
    for (rule_set left = goal_unbreakable(&target->goal, c); left != 0; left &= left - 1)
        caveats_add(arena, all, (struct caveat){CAVEAT_CANNOT_BREAK, .name = judged_rule_name(c, lowest_bit(left))});
    if (target->ran != NULL && ran_bytes(&c->model) == ran_bytes(&sp->c.model))
        for (uint32_t line = 0;
             (line = next_unjudged_line(c, target->ran, target->wanted & ~sp->seen, line)) != NONE32;)
            caveats_add(arena, all, unjudged_line_caveat(c, target->ran, line));
    add_deadlines(arena, all, target, c);
    const uint32_t mishaps = target->ran != NULL ? target->ran[ran_mishaps(&sp->c.model)] : 0;
    for (caveat_set left = caveats_of_mishaps(mishaps); left != 0; left &= left - 1)
        caveats_add(arena, all, (struct caveat){.kind = (enum caveat_kind)lowest_bit(left)});
    if (mishaps & MISHAP_OLD_TERM)
        caveats_add(arena, all,
                    (struct caveat){CAVEAT_OLD_TERM, .name = invariant_table[INV_ONE_LEADER_PER_TERM].name});
    caveats_add_rules(arena, all, CAVEAT_SERVED,
                      rules_hidden_by_servers(&sp->c, target->goal.rules | c->required, target->ran));
    caveats_add_sometimes(arena, all, &c->model, target->sometimes);
    if (!sp->draws_phases)
        caveats_add_phases(arena, all, c, CAVEAT_PHASES_SKIPPED);
    for (uint32_t i = 0; i < sp->c.sim.n_processes; i++)
        if (sp->open_starts & process_bit(i))
            caveats_add(
                arena, all,
                (struct caveat){CAVEAT_OPEN_STARTS, .name = sp->c.sim.names->text[sp->c.sim.processes[i].name]});
    uint64_t in_written_order = sp->tied;
    for (uint16_t i = 0; !sp->draws_starts && i < (uint16_t)sp->c.sim.n_processes; i++)
        in_written_order |= has_different_rival(sp, i) ? process_bit(i) : 0;
    caveats_add_orders(arena, all, sp, &c->model, in_written_order);
    if (sp->c.judge != NULL && result_scope(sp->c.judge)->orders_uniques && c->model.unique_order == UNIQUE_SCATTERED)
        caveats_add(arena, all, (struct caveat){CAVEAT_UNIQUE_ORDER, .name = "unique"});
    const struct result_scope *scope = target->wanted & RULES_OF_RESULTS ? result_scope(sp->c.judge) : NULL;
    if (scope != NULL && scope->has_places && scope->workers > RESULT_WORKERS_MAX)
        caveats_add(arena, all, (struct caveat){CAVEAT_NOT_COMPARED, .name = judged_rule_name(c, INV_RIGHT_RESULT)});
    if (scope != NULL && sp->seen & SEEN_NO_REFERENCE)
        caveats_add(arena, all, (struct caveat){CAVEAT_NO_REFERENCE, .name = judged_rule_name(c, INV_RIGHT_RESULT)});
    if (scope != NULL && sp->seen & SEEN_TOO_COSTLY)
        caveats_add(arena, all, (struct caveat){CAVEAT_TOO_COSTLY, .name = judged_rule_name(c, INV_RIGHT_RESULT)});
}

/* A search does not record which lines it has excused, so this lists every line that a fault can excuse. */
struct caveats target_caveats(struct arena *arena, const struct target *target)
{
    struct caveats all = {0};
    const struct compiled *c = target_as_written(target);
    if (c != NULL) {
        caveats_add_case(arena, &all, c);
        add_unjudged(arena, &all, target, c);
    }
    for (uint32_t i = 0; c != NULL && i < c->model.n_own_lines; i++)
        caveats_add_excused(arena, &all, &c->model.own_lines[i]);
    caveats_add_untried(arena, &all, target->sp, c);
    arena->failed |= c == NULL;
    compiled_free(c);
    return arena->failed ? (struct caveats){0} : all;
}

void target_note(struct target *t, enum caveat_kind kind)
{
    caveats_add(&t->sp->arena, &t->not_judged, (struct caveat){.kind = kind});
}

bool target_list_unjudged(struct target *t)
{
    struct arena *arena = &t->sp->arena;
    const struct caveats all = target_caveats(arena, t);
    const bool asks_for_result = t->goal.harm || t->goal.rules & RULES_OF_RESULTS;
    for (uint32_t i = 0; i < all.list.n; i++)
        if (caveat_table[all.list.row[i].kind].reason != NULL &&
            (asks_for_result || all.list.row[i].kind != CAVEAT_NOT_COMPARED))
            caveats_add(arena, &t->not_judged, all.list.row[i]);
    if (t->sp->seen & SEEN_NOT_COMPARED)
        target_note(t, CAVEAT_RESULT_OPEN);
    return !arena->failed;
}

void target_note_questions(struct target *t, rule_set questions)
{
    if (questions >> ASKS_HALF_DONE & 1)
        target_note(t, CAVEAT_HALF_DONE);
    if (questions >> ASKS_ENDING & 1)
        target_note(t, CAVEAT_ENDING);
}

enum case_standing standing_of_search(const struct caveats *not_judged)
{
    return standing_of((struct case_facts){.fails_anyway = caveats_count(not_judged, CAVEAT_BIT(CAVEAT_FALSE_LINE)) > 0,
                                           .has_question = caveats_count(not_judged, QUESTION_CAVEATS) > 0,
                                           .is_unjudged = caveats_count(not_judged, ~QUESTION_CAVEATS) > 0});
}
