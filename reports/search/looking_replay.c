/* SPDX-License-Identifier: MIT
 *
 * looking_replay.c - turns a schedule into --only options, and plays what `run` would play with them. So no command is
 * printed that fails to show what the search has seen. looking.h declares the functions.
 */
#include <stdlib.h>

#include "reports/search/looking.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"

static void add_only(struct options *o, const char *line)
{
    if (o->n_only < ONLY_MAX)
        o->only[o->n_only++] = line;
}

/* --only removes the file's faults, so the command repeats those that the search has kept. */
static void repeat_own_faults(struct options *o, const struct space *sp, const struct fault_lines *own)
{
    for (uint32_t k = 0; k < own->list.n; k++) {
        bool is_kept = false;
        for (uint32_t i = 0; i < sp->own; i++)
            is_kept |= sp->faults[i].line == own->list.row[k].line;
        if (is_kept)
            add_only(o, own->list.row[k].text);
    }
}

/* False: no memory. */
static bool choose_options(struct schedule_replay *x, const struct target *t, struct player *p)
{
    const char *faults[SCHEDULE_MAX];
    for (uint32_t i = 0; i < x->lines.n; i++)
        faults[i] = x->lines.line[i];
    struct finding file = {.without = front_without(&x->o, t->scenario),
                           .put_back = front_put_back(&x->o, t->scenario),
                           .claim = "holds",
                           .lines = faults,
                           .n_lines = x->lines.n};
    if (!found_choose_end(t->scenario, t->case_index, p, p->culprit, true, &file))
        return false;
    x->o.has_seed = false;
    repeat_own_faults(&x->o, p->sp, &x->own);
    for (uint32_t i = 0; i < x->lines.n; i++)
        add_only(&x->o, faults[i]);
    x->end = PHRASE("until {:duration}[? exactly]", file.until, file.exactly);
    if (file.until > 0 && file.until != p->sp->whole->sim.horizon)
        add_only(&x->o, text_c(&x->end));
    return !x->end.failed;
}

bool schedule_replay_make(struct schedule_replay *x, const struct target *t, const struct options *o, struct player *p)
{
    *x = (struct schedule_replay){.o = *o, .own = design_fault_lines(t->scenario, t->case_index)};
    if (!found_lines(p, &p->made, &x->lines) || x->own.arena.failed || !choose_options(x, t, p))
        return false;
    struct diags diags = {0};
    size_t length = 0;
    x->text = design_with_faults(t->written, t->name, x->o.only, x->o.n_only, &length);
    if (x->text == NULL)
        return false;
    x->scenario = scenario_parse_loosely(x->text, length, t->l->file.path, o->setting, o->n_settings, file_read_used,
                                         &diags);
    bool no_memory = diags.no_memory;
    x->run = REPLAY(CASE_NAMED(x->scenario, t->name, .without = t->without, .put_back = t->put_back),
                    .reads.what = FOR_JUDGEMENT, .no_memory = &no_memory);
    return !no_memory;
}

void schedule_replay_free(struct schedule_replay *x)
{
    run_free(x->run);
    scenario_free(x->scenario);
    free(x->text);
    text_free(&x->end);
    found_free(&x->lines);
    arena_free(&x->own.arena);
}
