/* SPDX-License-Identifier: MIT
 *
 * finding_also.c - after a counterexample, lists other single faults that also violate a rule.
 *
 *     Other single faults violate a rule too. Some may have the same cause:
 *       At 1s, n2 crashes. This violates agreement.
 *     To replay the first of these:
 *       fencepost run ... --only ...
 *
 * find_other_faults() searches, and calls list_fault() with the "player" that has just run such a fault. Its `culprit`
 * is the rule that broke. We turn the fault into --only options and replay those, so that no command is printed that
 * fails to reproduce the violation. finding.h declares the entry point. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <stdlib.h>

#include "fuzz/search/other_faults.h"
#include "reports/search/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/fault_words.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/language/rewrite/design.h"

struct listing {
    const struct finding_told *f;
    const char *shown_rule;
    struct text *out, first_command;
};

/* Plays what `run` would play with these options, and lists the fault only if that run breaks the rule too. */
static bool list_if_replayed(struct listing *l, const struct player *p, const struct options *o,
                             const struct found_lines *lines)
{
    const char *fault = lines->line[0];
    const struct target *t = l->f->target;
    const char *path = t->l->file.path, *rule = culprit_name(p->sp, p->culprit);
    struct diags diags = {0};
    size_t length = 0;
    char *text = design_with_faults(t->written, t->name, o->only, o->n_only, &length);
    struct scenario *s = text == NULL ? NULL
                                      : scenario_parse_loosely(text, length, path, o->setting, o->n_settings,
                                                               file_read_used, &diags);
    struct run *r = REPLAY(CASE_NAMED(s, t->name, .without = t->without, .put_back = t->put_back),
                           .reads.what = FOR_JUDGEMENT, .no_memory = &l->out->failed);
    l->out->failed |= text == NULL || diags.no_memory;
    const struct run_finding *shown = NULL;
    for (uint32_t i = 0; r != NULL && (r->verdict != VERDICT_ERROR || is_error(p->culprit)) && i < r->judgement.n; i++)
        if (RULE_BIT(r->judgement.finding[i].rule) == culprit_bit(p->culprit))
            shown = &r->judgement.finding[i];
    /* `run` names a wrong result only if no other rule is violated. */
    const bool is_listed = shown != NULL && !(RULES_OF_RESULTS >> shown->rule & 1 && shown->violation == NONE32 &&
                                              r->verdict == VERDICT_VIOLATES);
    if (is_listed) {
        struct text command = {0};
        front_add_command(&command, o->program, shown->is_failure ? "run" : "run -w", o, t->name, path);
        if (o->format == FORMAT_JSON) {
            JSON_BEGIN(l->out, "fault", fault, "rule", rule, "death", finding_death(r), "command", &command);
            text_char(l->out, '}');
        } else {
            SAY(l->out, "[?Other single faults violate a rule too. Some may have the same cause:\n]",
                l->first_command.n == 0);
            SAY(l->out, "  {}[? This violates {}.]\n[?    " PASTED "{:shown}\n][    The C code died {:shown}\n]",
                fault_sentence(&p->sp->c, &lines->fault[0]), strcmp(rule, l->shown_rule) != 0, rule, o->verbose, fault,
                finding_death(r));
        }
        SAY(&l->first_command, "[?{}]", l->first_command.n == 0, command);
    }
    run_free(r);
    scenario_free(s);
    free(text);
    return is_listed;
}

/* --only removes the file's faults, so the command repeats those that the search has kept. */
static void repeat_own_faults(struct options *o, const struct space *sp, const struct fault_lines *own)
{
    for (const struct fault_line *line = own->list.row; line < LIST_END(&own->list); line++) {
        bool is_kept = false;
        for (uint32_t i = 0; i < sp->own; i++)
            is_kept |= sp->faults[i].line == line->line;
        if (is_kept && o->n_only + 2 < ONLY_MAX)
            o->only[o->n_only++] = line->text;
    }
}

static bool list_fault(void *context, struct player *p)
{
    struct listing *l = context;
    const struct target *t = l->f->target;
    struct options o = *l->f->o;
    struct fault_lines own = design_fault_lines(t->scenario, t->case_index);
    struct found_lines lines;
    bool good = found_lines(p, &p->made, &lines) && !own.arena.failed;
    const char *fault = good ? lines.line[0] : NULL;
    struct finding file = {.without = front_without(&o, t->scenario),
                           .put_back = front_put_back(&o, t->scenario),
                           .claim = "holds",
                           .lines = &fault,
                           .n_lines = 1};
    good = good && found_choose_end(t->scenario, t->case_index, p, p->culprit, true, &file);
    struct text end = PHRASE("until {:duration}[? exactly]", file.until, file.exactly);
    o.has_seed = false;
    if (own.list.n > 0)
        repeat_own_faults(&o, p->sp, &own);
    o.only[o.n_only++] = fault;
    if (file.until > 0 && file.until != p->sp->whole->sim.horizon)
        o.only[o.n_only++] = text_c(&end);
    l->out->failed |= !good || end.failed;
    const bool is_listed = !l->out->failed && list_if_replayed(l, p, &o, &lines);
    text_free(&end);
    found_free(&lines);
    arena_free(&own.arena);
    return is_listed;
}

void finding_add_also(struct text *t, const struct finding_told *f, const struct finding_told *shown)
{
    const bool json = f->o->format == FORMAT_JSON;
    struct listing l = {.f = f, .shown_rule = culprit_name(shown->target->sp, shown->z->culprit), .out = t};
    struct target searched = *f->target; /* --rediscover may have numbered the file's safeguards anew */
    searched.without = front_without(f->o, searched.scenario);
    searched.put_back = front_put_back(f->o, searched.scenario);
    native_on_difference = NULL; /* this hook (unrepeatable.c) would overwrite the saved counterexample */
    if (json)
        json_open(t, "also", '[');
    if (!find_other_faults(&searched, shown->player, shown->z, f->o->look.seed, list_fault, &l))
        t->failed = true;
    if (json)
        text_char(t, ']');
    else
        SAY(t, "[To replay the first of these:\n  " PASTED "{}\n]", &l.first_command);
    text_free(&l.first_command);
}
