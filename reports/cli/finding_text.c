/* SPDX-License-Identifier: MIT
 *
 * finding_text.c - the scenario text of a finding: see finding.h.
 */
#include "reports/cli/finding.h"

#include <stdlib.h>

#include "fuzz/shrink/convert.h"
#include "fuzz/shrink/parts.h"
#include "reports/verdict/split_brain_words.h"

/* Its case, without what it breaks without. */
struct fewer {
    struct loaded l;
    struct target target;
    struct player *player;
    struct shrunk z;
};

/* malloc'd. NULL: *status says why. */
static char *scenario_text_of(const struct finding_told *f, uint32_t without, uint32_t put_back, size_t *length,
                              int *status)
{
    const struct target *target = f->target;
    const struct shrunk *z = f->z;
    struct text what = {0}, proof = {0};
    char *text = NULL;
    bool good;
    finding_add_break(&what, target->sp, z->culprit, z->at, 0);
    finding_add_certificate(&proof, target, z);
    const char *notes[] = {text_c(&what), text_c(&proof), f->how};
    const struct found_file file = {
        .without = without, .put_back = put_back, .notes = notes, .n_notes = f->how != NULL ? 3 : 2};
    if (!what.failed && !proof.failed)
        text = found_text(target->scenario, target->case_index, f->player, &z->schedule, z->culprit, &file, length,
                          &good);
    text_free(&what);
    text_free(&proof);
    if (text == NULL) {
        *status = front_no_memory();
    } else if (!good) {
        front_complain("case %s: the scenario file does not reproduce the finding. This is a bug in fencepost",
                       target->name);
        *status = STATUS_BROKEN;
    }
    return text;
}

/* --- fewer programs and jobs ----------------------------------------------------------------------------------- */

/* The finding without the parts that it does not need. False: it needs all of it. */
static bool leave_out(const struct finding_told *f, struct loaded *l)
{
    const struct culprit c = f->z->culprit;
    const struct target *target = f->target;
    const struct found_file plain = {.without = front_without(f->o, target->scenario),
                                     .put_back = front_put_back(f->o, target->scenario)};
    struct scenario *whole = found_scenario(target->scenario, target->case_index, f->player, &f->z->schedule, c,
                                            &plain);
    l->scenario = whole == NULL ? NULL : parts_leave_out(whole, target->sp, c);
    scenario_free(whole);
    l->file = target->l->file;
    l->file.scenario = l->scenario;
    return l->scenario != NULL;
}

/* False: it is no smaller after all. */
static bool shrink_fewer(struct fewer *w, const struct finding_told *f)
{
    const uint32_t invariant = f->z->culprit.invariant;
    struct options how = *f->o;
    struct diags diags = {0};
    struct converted from;
    how.look.rediscover = f->o->look.rediscover > 0 ? f->o->look.rediscover : 1 + STRIP_ALL;
    how.n_cases = 0;
    how.without = how.put_back = 0;
    how.without_all = false;
    /* The file says `violates`, and not which signs are looked for. */
    if (invariant_table[invariant].kind == INV_SIGN && !is_old_leader(f->target->sp, invariant))
        how.look.signs |= RULE_BIT(invariant);
    struct compiled *c = scenario_compile(w->l.scenario, 0, 0, 0, &diags);
    bool good = c != NULL && target_open(&w->target, &w->l, 0, &how) == STATUS_GOOD;
    if (good)
        w->target.sp->needs_harm = f->target->sp->needs_harm;
    good = good && convert_from_file(w->target.sp, c, true, &from) && from.left_out == 0;
    w->player = good ? player_new(w->target.sp, UINT64_C(1) << invariant) : NULL; /* behind what was brought in */
    good = w->player != NULL && player_play(w->player, &from.schedule) && w->player->found;
    good = good && shrink(w->player, &w->player->made, w->player->culprit, f->so, &w->z);
    w->z.from = f->z->from;
    if (c != NULL)
        compiled_free(c);
    return good && w->z.schedule.n <= f->z->schedule.n && w->z.faults <= f->z->faults &&
           w->z.certificate <= f->z->certificate;
}

static void fewer_free(struct fewer *w)
{
    if (w == NULL)
        return;
    player_free(w->player);
    target_close(&w->target);
    front_unload(&w->l);
    free(w);
}

/* In place of the file of all of it. Returns STATUS_GOOD also where there is none. */
static int take_fewer(struct finding_made *m)
{
    struct fewer *w = calloc(1, sizeof *w);
    struct finding_told of = m->of;
    int status = STATUS_GOOD;
    size_t length;
    char *text = NULL;
    if (w != NULL && leave_out(&m->of, &w->l) && shrink_fewer(w, &m->of)) {
        of.target = &w->target;
        of.player = w->player;
        of.z = &w->z;
        text = scenario_text_of(&of, 0, 0, &length, &status);
    }
    if (text == NULL || status != STATUS_GOOD) {
        free(text);
        fewer_free(w);
        return status;
    }
    free(m->text);
    *m = (struct finding_made){.text = text, .length = length, .of = of, .fewer = w};
    return STATUS_GOOD;
}

/* --- the file -------------------------------------------------------------------------------------------------- */

/* The sentence comes from a run of the file itself, so it has the times that the user will see there. */
static int describe_split_brain(struct finding_made *m)
{
    struct diags diags = {0};
    struct scenario *s = scenario_parse(m->text, m->length, "found", NULL, 0, &diags);
    struct compiled *c = s == NULL ? NULL : scenario_compile(s, 0, 0, 0, &diags);
    struct run *r = c == NULL ? NULL : run_with_result(c);
    if (r != NULL)
        m->split_brain = split_brain_sentence(r);
    if (m->split_brain.n > 0 && is_old_leader(m->of.target->sp, m->of.z->culprit.invariant) &&
        old_leader_harm(r, true, m->of.z->at) == NS_NEVER)
        text_add(&m->split_brain, ", but the old leader does not step down once the faults are over");
    if (m->split_brain.n > 0)
        m->of.split_brain = text_c(&m->split_brain);
    int status = r == NULL || m->split_brain.failed ? front_no_memory() : STATUS_GOOD;
    run_free(r);
    compiled_free(c);
    scenario_free(s);
    return status;
}

int finding_make(const struct finding_told *f, struct finding_made *out)
{
    int status = STATUS_GOOD;
    *out = (struct finding_made){.of = *f};
    out->text = scenario_text_of(f, front_without(f->o, f->target->scenario), front_put_back(f->o, f->target->scenario),
                                 &out->length, &status);
    /* A rule of the file could break just because a program is gone, so its findings keep all parts. */
    if (status == STATUS_GOOD && !f->so->as_is && !shrink_is_late(f->so) && f->z->culprit.invariant < INVARIANTS)
        status = take_fewer(out);
    if (status == STATUS_GOOD && (asks_for_split_brain(f->o->look.find) || f->target->sp->c.model.leadership != 0))
        status = describe_split_brain(out);
    return status;
}

void finding_unmake(struct finding_made *m)
{
    free(m->text);
    text_free(&m->split_brain);
    fewer_free(m->fewer);
}
