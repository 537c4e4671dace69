/* SPDX-License-Identifier: MIT
 *
 * conflict.c - see conflict.h.
 *
 * labels[] has a template for each verb, whose gaps read the fields of the event (reports/text/template.h). Other verbs
 * are labelled with their name.
 */
#include "reports/page/conflict.h"

#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/outcome.h"
#include "scenarios/src/analysis/responsible.h"

#define TOKEN "[, token {token}]"
/* The event's own token is the holder's, and somebody else may have sent the request. */
#define SENDER "[ by {by}[, token {sent}]|[ by {object}]" TOKEN "]"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): the strings are joined on purpose */
static const char *const labels[VERBS] = {
    [V_COMMITS] = "write[, token {token}| by {object}]",
    [V_REMOVES] = "delete[, token {token}| by {object}]",
    [V_SERVES] = "{what}[, token {token}| by {object}]",
    [V_SETS] = "write of {value}",
    [V_GRANTS] = "grant to {object}" TOKEN,
    [V_VOTES] = "vote for {object}[, epoch {epoch}]",
    [V_EXTENDS] = "renewal" SENDER,
    [V_FREES] = "release" SENDER,
    [V_FINISHES] = "done" SENDER,
    [V_REWRITES] = "rewrite" SENDER,
    [V_RETURNS] = "put back" SENDER,
    [V_DEAD_LETTERS] = "given up" SENDER,
    [V_EFFECTS] = "{value}",
    [V_BELIEVES] = "thinks it holds it" TOKEN,
    [V_ACTS] = "acts as the holder" TOKEN,
    [V_RELIES] = "[{of}|write] acknowledged",
    [V_DISCARDS] = "drops writes",
    [V_LEADS] = "primary[, term {term}]",
    [V_TAKES_LEAD] = "leads[, term {term}]",
    [V_DECIDES] = "decides {value}[ for index {index}]",
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */

const struct violation *most_serious_failure(const struct run *r)
{
    for (uint32_t rank = 0; rank < r->n_violations; rank++) {
        const uint32_t i = outcome_ranked(r, rank);
        if (RULES_OF_RESULTS >> r->violation[i].invariant & 1 && outcome_false_always(r) != NULL)
            continue; /* the user's own line says more */
        if (violation_is_failure(r, i) || r->judgement.finding[i].severity >= SEVERITY_HALF_DONE)
            return &r->violation[i];
    }
    return NULL;
}

const struct violation *conflict_of(const struct run *r)
{
    const struct violation *found = NULL;
    for (uint32_t i = 0; i < r->n_violations; i++) {
        const struct violation *v = &r->violation[i];
        if (violation_is_failure(r, i) && !rule_waits(v->invariant) && v->record != 0 && v->other != 0 &&
            v->other != v->record && (found == NULL || i == outcome_headline(r)))
            found = v;
    }
    return found;
}

struct text conflict_label(const struct timeline *t, uint32_t record)
{
    const struct sim_plan *sim = t->h.plan->sim;
    const struct record *e = history_record(&t->h, record);
    return PHRASE(labels[e->verb] != NULL ? labels[e->verb] : "{does}[ {object}]" TOKEN, sim, e,
                  NAMED("does", sim->verbs[e->verb].name), NAMED("sent", record_field(sim, e, "by_token")),
                  NAMED("index", line_field(sim, e, "at")));
}
