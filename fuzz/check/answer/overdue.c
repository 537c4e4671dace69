/* SPDX-License-Identifier: MIT
 *
 * overdue.c - plays the run without faults and a sample of single faults, and watches the `at end` lines: see
 * overdue.h. The time that it finds is that of a real run, but another run may be later still.
 */
#include "fuzz/check/answer/overdue.h"

#include <stdlib.h>

#include "fuzz/check/prove/timed_space.h"
#include "fuzz/search/singles.h"
#include "model/queries/own_rule.h"
#include "scenarios/src/runner/tied_lines.h"

#define RUNS_MAX 128

/* The interpreter asks an omission before each step. This one leaves nothing out, and only looks. */
struct watch {
    struct omission omission; /* first, so that the plan's pointer leads here */
    struct sim *sim;
    const struct model_plan *p;
    ns until;
    ns *true_from; /* by line of the file's rules. 0: it was never false after `until`; NS_NEVER: it is false now */
};

static void look(struct watch *w, ns now)
{
    for (uint32_t i = 0; i < w->p->n_own_lines; i++) {
        if (w->p->own_lines[i].when != OWN_END)
            continue;
        if (!own_end_line_holds(w->sim, &w->p->own_lines[i]))
            w->true_from[i] = NS_NEVER;
        else if (w->true_from[i] == NS_NEVER)
            w->true_from[i] = now > w->until ? now : 0;
    }
}

static bool look_before_step(struct omission *self, uint32_t pc, uint16_t client, ns now)
{
    (void)pc;
    (void)client;
    look((struct watch *)self, now);
    return false;
}

static void play(struct player *player, const struct schedule *schedule, struct watch *w, struct answer *a)
{
    memset(w->true_from, 0, w->p->n_own_lines * sizeof *w->true_from);
    if (!player_play(player, schedule))
        return;
    for (uint32_t i = 0; i < w->p->n_own_lines; i++)
        for (struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++) {
            const bool is_its_line = r->line == w->p->own_lines[i].line ||
                                     (r->topic == TOPIC_RULE && r->wanted == RULE_BIT(w->p->own_lines[i].rule));
            if (is_its_line && w->true_from[i] != NS_NEVER && w->true_from[i] > r->true_from)
                r->true_from = w->true_from[i];
        }
}

static void sample(const struct design *d, struct space *sp, struct answer *a)
{
    const struct check_options *o = d->o;
    struct watch w = {.omission = {look_before_step}, .p = &sp->c.model, .until = d->c->sim.horizon};
    struct singles singles = {0};
    w.true_from = arena_alloc(&a->arena, w.p->n_own_lines * sizeof *w.true_from);
    space_instrument(sp, arena_alloc(&a->arena, ran_bytes(w.p)), NULL, &w.omission);
    struct player *player = a->arena.failed ? NULL : player_new(sp, 0);
    if (player != NULL) {
        w.sim = player->run->sim;
        play(player, NULL, &w, a);
        if (singles_count(&singles, player) && singles.n > 0 && singles_load(&singles, player, 0, SINGLES_PAGE))
            for (uint64_t i = 0; i < singles.page_end && o->goes_on(o->context); i += singles.page_end / RUNS_MAX + 1)
                play(player, &(struct schedule){1, {singles_get(&singles, i)}}, &w, a);
    }
    free(singles.page);
    player_free(player);
    space_instrument(sp, NULL, NULL, NULL);
}

void find_overdue_lines(const struct design *d, struct answer *a)
{
    static struct diags diags;
    struct space *written = NULL;
    struct timed_space t;
    if (d->c->sim.horizon == NS_NEVER || !has_end_line(d->c) || d->c->model.n_own_lines == 0)
        return;
    if (!d->o->goes_on(d->o->context))
        return;
    if (space_new(d->bare, d->case_index, 0, 0, RULES_OF_RESULTS, &diags, &written) != SPACE_OK)
        return;
    if (timed_open(&t, d, written, &WRITTEN_TIMING) == SPACE_OK) {
        t.sp->settling = SETTLES_NOTHING;
        sample(d, t.sp, a);
    }
    timed_close(&t, written);
    space_free(written);
}
