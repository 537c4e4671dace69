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
 * is the rule that broke. finding.h declares the entry point. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "fuzz/search/other_faults.h"
#include "reports/search/finding.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/fault_words.h"

struct listing {
    const struct finding_told *f;
    const char *shown_rule;
    struct text *out, first_command;
};

/* Lists the fault only if its replay breaks the rule too. */
static bool list_if_replayed(struct listing *l, const struct player *p, const struct schedule_replay *x)
{
    const struct options *o = &x->o;
    const struct found_lines *lines = &x->lines;
    const struct run *r = x->run;
    const struct target *t = l->f->target;
    const char *fault = lines->line[0], *path = t->l->file.path, *rule = culprit_name(p->sp, p->culprit);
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
    return is_listed;
}

static bool list_fault(void *context, struct player *p)
{
    struct listing *l = context;
    struct schedule_replay x;
    l->out->failed |= !schedule_replay_make(&x, l->f->target, l->f->o, p);
    const bool is_listed = !l->out->failed && list_if_replayed(l, p, &x);
    schedule_replay_free(&x);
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
