/* SPDX-License-Identifier: MIT
 *
 * unjudged.c - see unjudged.h.
 */
#include "fuzz/search/unjudged.h"

#include "fuzz/schedules/phases.h"
#include "fuzz/search/untried.h"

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
            caveats_add(arena, all, (struct caveat){CAVEAT_NEVER_JUDGED, .line = line});
    if (target->ran != NULL && target->ran[ran_mishaps(&sp->c.model)] & MISHAP_OLD_TERM)
        caveats_add(arena, all,
                    (struct caveat){CAVEAT_OLD_TERM, .name = invariant_table[INV_ONE_LEADER_PER_TERM].name});
    caveats_add_sometimes(arena, all, &c->model, target->sometimes);
    if (!sp->draws_phases)
        caveats_add_phases(arena, all, c, sp->broken_by_phase != 0 ? CAVEAT_START_TOGETHER : CAVEAT_PHASES_SKIPPED);
    const struct result_scope *scope = target->wanted & RULES_OF_RESULTS ? result_scope(sp->c.judge) : NULL;
    if (scope != NULL && scope->has_places && scope->workers > RESULT_WORKERS_MAX)
        caveats_add(arena, all, (struct caveat){CAVEAT_NOT_COMPARED, .name = judged_rule_name(c, INV_RIGHT_RESULT)});
}

/* Its runs do not note which lines they have excused, so these are all that a fault can excuse. */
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

bool target_left_unjudged(const struct target *target)
{
    struct arena arena = {0};
    const struct caveats all = target_caveats(&arena, target);
    const bool asks_for_result = target->goal.harm || target->goal.rules & RULES_OF_RESULTS;
    const uint32_t n = caveats_count(&all, asks_for_result ? UNJUDGED | 1U << CAVEAT_NOT_COMPARED : UNJUDGED);
    const bool failed = arena.failed;
    arena_free(&arena);
    return n > 0 || target->seed_stops != 0 || failed;
}
