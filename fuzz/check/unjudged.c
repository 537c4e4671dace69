/* SPDX-License-Identifier: MIT
 *
 * unjudged.c - the writes and side effects that nothing judges, so that a design is only "SAFE, if".
 *
 * A requirement can mention a place and still hold whatever happens to it, as "at most once" does for a mail that is
 * never sent. So this is mutation testing: the steps that change the place are taken out of the programs, and a
 * requirement of the file must then break, with at most one fault.
 */
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/check_part.h"

static uint64_t stated_rules(const struct answer *a)
{
    uint64_t rules = 0;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->source == SOURCE_STATED)
            rules |= r->wanted;
    return rules;
}

static bool absence_is_noticed(const struct design *d, struct space *sp, uint32_t subject, uint64_t wanted)
{
    struct model_plan *p = &sp->c.model;
    const struct instr *written = p->code;
    struct instr *mutant = malloc(p->n_code * sizeof *mutant);
    uint64_t frozen[OFFERS_MAX / 64] = {0};
    struct explored found = {0};
    struct uncompared step;
    if (mutant == NULL)
        return false;
    ASSERT(p->n_code == d->c->model.n_code);
    memcpy(mutant, written, p->n_code * sizeof *mutant);
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (result_uncompared(d->judge, pc, &step) && step.subject == subject)
            mutant[pc] = step_skipped(&written[pc], pc);
    for (uint32_t k = 0; k < sp->n_frozen; k++)
        frozen[k / 64] |= UINT64_C(1) << k % 64;
    p->code = mutant;
    explore(sp,
            &(struct explore_options){
                .faults = 1, .wanted = wanted, .memory = STATE_BYTES, .work = GLANCE_WORK, .offers = frozen},
            &found);
    p->code = written;
    free(mutant);
    return found.found;
}

static void mutate(const struct design *d, struct answer *a, struct space *written)
{
    struct timed t;
    if (timed_open(&t, d, written, &(struct arrival){0}) == SPACE_OK) {
        t.sp->c.skips_history = true;
        for (struct uncompared *u = a->unjudged.row; u < LIST_END(&a->unjudged); u++)
            u->may_be_missing = !absence_is_noticed(d, t.sp, u->subject, stated_rules(a) & ~t.lines.unjudged);
    }
    timed_close(&t, written);
}

/* A step that no run came to cannot go wrong. The answer lists its handler or branch as one that never ran. */
static void list_uncompared(const struct design *d, struct answer *a)
{
    const struct model_plan *p = &d->c->model;
    struct uncompared step;
    for (uint32_t pc = 0; pc < p->n_code && !a->arena.failed; pc++) {
        const uint32_t line = p->code[pc].line;
        if ((line < LINES_MAX && !line_set_has(&a->reached.changes, line)) || !result_uncompared(d->judge, pc, &step))
            continue;
        uint32_t known = 0;
        while (known < a->unjudged.n && a->unjudged.row[known].subject != step.subject)
            known++;
        if (known < a->unjudged.n)
            a->unjudged.row[known].may_repeat |= step.may_repeat;
        else
            *LIST_ADD(&a->arena, &a->unjudged) = step;
    }
}

void find_unjudged_changes(const struct design *d, struct answer *a)
{
    static struct diags diags;
    struct space *written = NULL;
    list_uncompared(d, a);
    if (a->unjudged.n > 0 && stated_rules(a) != 0 &&
        space_new(d->bare, d->case_index, 0, 0, RULES_OF_RESULTS, &diags, &written) == SPACE_OK)
        mutate(d, a, written);
    space_free(written);
    uint32_t n = 0;
    for (uint32_t i = 0; i < a->unjudged.n; i++)
        if (a->unjudged.row[i].may_be_missing || a->unjudged.row[i].may_repeat)
            a->unjudged.row[n++] = a->unjudged.row[i];
    a->unjudged.n = n;
}
