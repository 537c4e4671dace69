/* SPDX-License-Identifier: MIT
 *
 * finding_text.c - the scenario text of a finding: see finding.h.
 */
#include "reports/search/finding.h"

#include <stdlib.h>

#include "fuzz/explain/explain.h"
#include "reports/search/fault_sums.h"
#include "reports/verdict/split_brain_words.h"

/* Of short_search(). */
#define LOOK_ON_SCHEDULES 5000
#define LOOK_ON_STEPS 20000000
#define LOOK_ON_WORK 1000000

/* The same case in another space, such as one without the parts that the finding does not need. */
struct fewer {
    struct loaded l;
    struct target target;
    struct player *player;
    struct shrunk z;
};

static int judge_text(struct finding_told *f, const struct space *searched, const char *text, size_t length)
{
    struct diags diags = {0};
    struct scenario *s = scenario_parse(text, length, "found", NULL, 0, &diags);
    bool no_memory = false;
    f->severity = found_severity(s, searched, NULL, &no_memory);
    struct run *r = s != NULL && f->z->culprit.invariant == INV_SINGLE_GRANT && searched->c.model.has_custom
                        ? REPLAY(CASE_AT(s, 0), .rules.is_changed = true, .no_memory = &no_memory)
                        : NULL;
    const char *holder = holder_with_stopped_clock(s, r);
    (void)append_text(f->stopped_clock, sizeof f->stopped_clock, 0, holder != NULL ? holder : "");
    run_free(r);
    scenario_free(s);
    return no_memory ? front_no_memory() : STATUS_GOOD;
}

/* malloc'd. NULL: *status says why. */
static char *scenario_text_of(const struct finding_told *f, uint32_t without, uint32_t put_back, size_t *length,
                              int *status)
{
    const struct target *target = f->target;
    const struct shrunk *z = f->z;
    struct text what = {0}, proof = {0};
    char *text = NULL;
    bool good;
    finding_add_break(&what, target->sp, z->culprit, z->at);
    finding_add_certificate(&proof, target, z);
    const char *notes[] = {text_c(&what), text_c(&proof), f->how};
    const struct found_file file = {
        .without = without, .put_back = put_back, .notes = notes, .n_notes = f->how != NULL ? 3 : 2, .settles = true};
    if (!what.failed && !proof.failed)
        text = found_text(target->scenario, target->case_index, f->player, &z->schedule, z->culprit, &file, length,
                          &good);
    text_free(&what);
    text_free(&proof);
    if (text == NULL) {
        *status = front_no_memory();
    } else if (!good && target->sp->c.model.native != NULL) {
        front_complain("case %s: the finding does not repeat, so the C code is not deterministic. Look for a global "
                       "variable, rand() or a real clock",
                       target->name);
        *status = STATUS_WRONG;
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
    const struct target *target = f->target;
    const struct found_file plain = {.without = front_without(f->o, target->scenario),
                                     .put_back = front_put_back(f->o, target->scenario)};
    l->scenario = policy_shrink_scenario(target, f->player, f->z, &plain);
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
    how.look.rediscover = f->o->look.rediscover > 0 ? f->o->look.rediscover : 1 + STRIP_ALL;
    how.look.harm = f->target->goal.harm;
    how.n_cases = 0;
    how.without = how.put_back = 0;
    how.without_all = false;
    /* The file says `violates`, and not which signs are looked for. */
    if (!is_old_leader(f->target->sp, invariant))
        how.look.signs |= signs_among(RULE_BIT(invariant));
    const struct compiled *c = scenario_compile(w->l.scenario, 0, 0, 0, &diags);
    bool good = c != NULL && target_try_open(&w->target, &w->l, 0, &how);
    if (good)
        w->target.sp->needs_harm = f->target->sp->needs_harm;
    good = good && policy_shrink_anew(w->target.sp, c, f->so, f->z, &w->player, &w->z);
    compiled_free(c);
    return good;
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
    if (text != NULL && status == STATUS_GOOD)
        status = judge_text(&of, m->of.target->sp, text, length);
    /* Without its writers, for example, a lock would protect no data, and two holders would be harm. */
    if (text == NULL || status != STATUS_GOOD || of.severity != m->of.severity) {
        free(text);
        fewer_free(w);
        return status;
    }
    free(m->text);
    *m = (struct finding_made){.text = text, .length = length, .of = of, .fewer = w};
    return STATUS_GOOD;
}

/* --- the file -------------------------------------------------------------------------------------------------- */

const char *finding_death(const struct run *r)
{
    uint32_t n = 0;
    const struct record *trace = r != NULL && r->model.native != NULL ? sim_trace(r->sim, &n) : NULL;
    for (uint32_t i = 0; i < n; i++)
        if (trace[i].verb == V_DIES)
            return r->model.native->code->text(trace[i].field[DIES_TEXT]);
    return NULL;
}

static bool has_split_brain(const struct run *r)
{
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (STRONG_RULES >> r->violation[i].invariant & 1)
            return true;
    return false;
}

static bool is_stall(const struct finding_told *f)
{
    const uint32_t rule = f->z->culprit.invariant;
    return rule == INV_NEVER_STUCK || is_deadline(&f->target->sp->c.model, rule);
}

/* The sentence comes from a run of the file itself, so it has the times that the user will see there. */
static int describe_split_brain(struct finding_made *m)
{
    struct run *r = REPLAY(CASE_IN_TEXT(m->text, m->length), .rules = {.is_changed = true, .judges_result = true},
                           .reads.what = FOR_JUDGEMENT);
    if (r != NULL)
        m->split_brain = split_brain_sentence(r);
    if (m->split_brain.n > 0 && blames_old_leader(m->of.target->sp, r, m->of.z->culprit.invariant) &&
        old_leader_harm(r, true, m->of.z->at) == NS_NEVER && r->result.kind != RESULT_STALE_WORK) /* it says so */
        text_add(&m->split_brain, ", but the old leader does not step down once the faults are over");
    if (m->split_brain.n > 0)
        m->of.split_brain = text_c(&m->split_brain);
    m->of.is_overlap = r != NULL && m->split_brain.n > 0 && (!has_split_brain(r) || m->of.stopped_clock[0] != '\0');
    m->of.is_only_stall = m->of.is_overlap && is_stall(&m->of);
    m->of.is_split_later = r != NULL && split_brain_comes_after(r, m->of.z->culprit.invariant);
    m->of.death = finding_death(r);
    if (r != NULL && r->model.native != NULL && r->as_expected && !looking_stopped() &&
        r->model.native->code->differs_afresh(m->text, m->length))
        front_complain("warning: this finding does not replay in a new process. The node keeps something from one run "
                       "to the next, such as a global or static variable");
    int status = r == NULL || m->split_brain.failed ? front_no_memory() : STATUS_GOOD;
    run_free(r);
    return status;
}

static int describe_sums(struct finding_made *m, const struct target *searched)
{
    const struct compiled *written = target_as_written(searched);
    bool no_memory = written == NULL;
    if (written != NULL && n_allowing(written) > 0) {
        struct run *r = REPLAY(CASE_IN_TEXT(m->text, m->length), .rules.is_changed = true, .no_memory = &no_memory);
        m->adds_up = fault_sums_note(written, r);
        m->of.adds_up = m->adds_up.n > 0 ? text_c(&m->adds_up) : NULL;
        run_free(r);
    }
    compiled_free(written);
    return no_memory || m->adds_up.failed ? front_no_memory() : STATUS_GOOD;
}

/* The name comes from a run of the file itself, as it does for `explain`. A run without harm gets none. */
static struct diagnosis diagnose_file(const struct finding_made *m)
{
    static struct diags diags;
    const struct culprit culprit = m->of.z->culprit;
    struct diagnosis found = {.rule = NONE32};
    if (m->of.severity < SEVERITY_HALF_DONE || is_reached(culprit) || is_error(culprit) || looking_stopped())
        return found;
    if (m->of.target->sp->c.model.native != NULL) /* its code cannot be followed, and runs would print its output */
        return (struct diagnosis){.rule = culprit.invariant, .is_split_brain = culprit_bit(culprit) & STRONG_RULES};
    const struct change change = {.half_done = true, .about = culprit_bit(culprit), .depth = EXPLAIN_CHAIN};
    struct scenario *s = scenario_parse(m->text, m->length, "found", NULL, 0, &diags);
    struct explanation *x = s == NULL ? NULL : explain_new(s, 0, &change, &diags);
    if (x != NULL)
        found = x->diagnosis;
    if (found.line != 0)
        found.line = m->fewer == NULL ? finding_users_line(m->of.target, &x->c->model, found.line) : 0;
    explain_free(x);
    scenario_free(s);
    return found;
}

/* A file with fewer programs has other lines, so the line stays that of the whole file. */
static int take_fewer_with_name(struct finding_made *m)
{
    const struct diagnosis of_whole = m->of.is;
    const int status = take_fewer(m);
    if (status == STATUS_GOOD && m->fewer != NULL)
        m->of.is = diagnose_file(m);
    if (m->of.is.classic == of_whole.classic)
        m->of.is.line = of_whole.line;
    return status;
}

static int make_file(const struct finding_told *f, struct finding_made *out)
{
    int status = STATUS_GOOD;
    *out = (struct finding_made){.of = *f};
    out->text = scenario_text_of(f, front_without(f->o, f->target->scenario), front_put_back(f->o, f->target->scenario),
                                 &out->length, &status);
    if (status == STATUS_GOOD)
        status = judge_text(&out->of, f->target->sp, out->text, out->length);
    out->of.is = status == STATUS_GOOD ? diagnose_file(out) : (struct diagnosis){.rule = NONE32};
    /* A rule of the file could break just because a program is gone, so its findings keep all parts. */
    if (status == STATUS_GOOD && !f->so->as_is && !shrink_is_late(f->so) && f->z->culprit.invariant < INVARIANTS &&
        !schedule_has_phase(f->target->sp, &f->z->schedule) && !schedule_varies_order(f->target->sp, &f->z->schedule))
        status = take_fewer_with_name(out);
    if (status == STATUS_GOOD && out->of.z->faults > 1)
        status = describe_sums(out, f->target);
    if (status == STATUS_GOOD && (asks_for_split_brain(f->o->look.find) || f->target->goal.two_leaders ||
                                  f->target->sp->c.model.leadership != 0))
        status = describe_split_brain(out);
    return status;
}

/* Puts what a short search has found into the place of *out. It takes over that search's target. */
static int replace_finding(const struct finding_told *f, struct harm_search *h, struct finding_made *out)
{
    struct fewer *w = calloc(1, sizeof *w);
    if (w == NULL)
        return front_no_memory();
    w->target = h->target;
    h->target = (struct target){0};
    w->player = player_new(w->target.sp, w->target.wanted);
    if (w->player == NULL || !policy_shrink_harm(w->player, f->so, &h->finding, &w->z)) {
        fewer_free(w);
        return front_no_memory();
    }
    struct finding_told harmful = *f;
    harmful.target = &w->target;
    harmful.player = w->player;
    harmful.z = &w->z;
    finding_unmake(out);
    const int status = make_file(&harmful, out);
    out->harmful = w;
    return status;
}

struct harm_search short_search(const struct options *o, rule_set rules, const struct schedule *suspect)
{
    return (struct harm_search){.seed = o->look.seed,
                                .memory = o->look.memory,
                                .rules = rules,
                                .suspect = suspect,
                                .faults = 1,
                                .work = LOOK_ON_WORK,
                                .schedules = LOOK_ON_SCHEDULES,
                                .steps = LOOK_ON_STEPS};
}

/* The harm may have gone with a fault that shrinking removed. */
static int look_for_harm(const struct finding_told *f, struct finding_made *out)
{
    struct harm_search h = short_search(f->o, UINT64_MAX, f->by != NULL ? &f->by->schedule : NULL);
    const bool replaces = f->looks_on && f->o->look.state == NULL; /* a folder has each broken rule */
    bool good = search_for_harm(&h, f->target);
    out->of.looked_on = h.played;
    out->of.has_harm_beside = h.found;
    if (good && h.found && !replaces && schedule_faults(h.target.sp, &h.finding.schedule) > 1) {
        target_close(&h.target);
        h = short_search(f->o, UINT64_MAX, NULL);
        h.schedules = 0;
        good = search_for_harm(&h, f->target);
    }
    out->of.one_fault_harms = good && h.found && schedule_faults(h.target.sp, &h.finding.schedule) == 1;
    const int status = !good ? front_no_memory() : h.found && replaces ? replace_finding(f, &h, out) : STATUS_GOOD;
    target_close(&h.target);
    return status;
}

/* If the bug is still there, it is the finding, unless it is less serious than the first one. */
static int look_for_bugs(const struct finding_told *f, struct finding_made *out)
{
    struct harm_search h;
    struct finding_made bug = {0};
    int status = search_for_bugs(&out->of.bugs, &h, f->target, f->o, out->of.z->culprit,
                                 f->by != NULL ? &f->by->schedule : NULL)
                     ? STATUS_GOOD
                     : front_no_memory();
    if (status == STATUS_GOOD && h.found)
        status = replace_finding(f, &h, &bug);
    if (status == STATUS_GOOD && h.found && bug.of.severity >= finding_worst(&out->of)) {
        finding_unmake(out);
        *out = bug;
    } else {
        finding_unmake(&bug);
    }
    target_close(&h.target);
    if (status == STATUS_GOOD && !replay_for_patch(&out->of.bugs, f->target, f->o, out->of.z->culprit, &out->of))
        status = front_no_memory();
    return status;
}

int finding_make(const struct finding_told *f, struct finding_made *out)
{
    int status = make_file(f, out);
    /* In JSON, `severity` is that of what --find has asked for. */
    const bool looks_for_harm = f->looks_on || is_only_overlap(f) ||
                                (f->lists_others && f->o->format != FORMAT_JSON && !is_reached(f->z->culprit));
    if (status == STATUS_GOOD && looks_for_harm && out->of.severity != SEVERITY_HARM && !looking_stopped())
        status = look_for_harm(f, out);
    return status == STATUS_GOOD && f->seeks_bugs ? look_for_bugs(f, out) : status;
}

void finding_unmake(struct finding_made *m)
{
    free(m->text);
    text_free(&m->split_brain);
    text_free(&m->adds_up);
    fewer_free(m->fewer);
    fewer_free(m->harmful);
}
