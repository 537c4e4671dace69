/* SPDX-License-Identifier: MIT
 *
 * fuzz_reach.c - what a search that found nothing has reached: how many runs changed the leader or holder, how many
 * decided something, and which lines never ran. If no run had a failover, "nothing found" says little.
 *
 * The search has counted these in s->covered. A "handover" is a change of leader, primary or holder. The text goes to
 * reports/search/answer.h, which shows an example. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <stdlib.h>

#include "fuzz/schedules/split_brain.h"
#include "model/program/graph.h"
#include "reports/cli/fuzz_part.h"
#include "reports/text/json.h"
#include "reports/text/template.h"

#define LINES_TOLD 12

enum { HAS_STEP = 1, SOME_STEP_RAN = 2, BRANCH_NEVER_RAN = 4 };

struct unrun {
    uint32_t *line; /* ascending; malloc'd. NULL: no memory */
    uint32_t n;
};

/* The steps of a protocol have the line that declares its lock or queue, and the user cannot see them. */
static bool is_users_step(const struct instr *k) { return step_has_line(k) && (k->origin == 0 || k->step_end != 0); }

/* Of a line such as `if n > 2: stop`, the condition may have run, and the branch never. */
enum unrun_part { WHOLE_LINES = 1, BRANCHES = 2 };

static struct unrun lines_never_run(const struct search *s, unsigned parts)
{
    const struct model_plan *p = &s->sp->c.model;
    uint32_t last = 0;
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].line > last)
            last = p->code[pc].line;
    struct unrun unrun = {calloc(last + 1, sizeof *unrun.line), 0};
    /* One array serves first for the flags of each line, and then for the result. That is safe because the result is
     * always written below the line being read. */
    uint32_t *state = unrun.line;
    for (uint32_t pc = 0; pc < p->n_code && state != NULL; pc++) {
        const struct instr *k = &p->code[pc];
        if (!is_users_step(k))
            continue;
        state[k->line] |= s->covered.ran[pc] ? HAS_STEP | SOME_STEP_RAN : HAS_STEP;
        if (step_is_if(k) && k->origin == 0 && k[1].line == k->line && !s->covered.ran[pc + 1])
            state[k->line] |= BRANCH_NEVER_RAN;
    }
    for (uint32_t line = 1; line <= last && state != NULL; line++)
        if (state[line] & SOME_STEP_RAN ? state[line] & BRANCH_NEVER_RAN && parts & BRANCHES
                                        : state[line] & HAS_STEP && parts & WHOLE_LINES)
            unrun.line[unrun.n++] = line;
    return unrun;
}

static const char *handover_words(const struct model_plan *p)
{
    if (p->leadership != 0)
        return p->served != NULL ? "leader or holder changed" : "leader changed";
    if (p->n_replicas > 0)
        return n_grantable(p) > 0 ? "primary or holder changed" : "primary changed";
    return p->n_locks > 0 ? "lock changed hands" : "holder changed";
}

/* In a protocol without `lead`, the sign of a failover is that the first node to decide is not `calm_decider`, the
 * first in the fault-free run. */
static bool counts_other_deciders(const struct search *s)
{
    return s->sp->c.model.leadership == 0 && s->sp->calm_decider != NONE16;
}

static struct text decisions_text(const struct search *s)
{
    const struct search_coverage *c = &s->covered;
    struct text t = PHRASE("[?{:grouped}|none] of {:grouped} run[?s] decided something", c->decided > 0, c->decided,
                           c->runs, c->runs != 1);
    if (counts_other_deciders(s))
        SAY(&t, ", and in [?{:grouped}|none] the first to decide was another node than {:name}", &s->sp->c.sim,
            c->other_decider > 0, c->other_decider, s->sp->calm_decider);
    return t;
}

static struct text unrun_text(const struct search *s, enum unrun_part part)
{
    const struct unrun unrun = lines_never_run(s, part);
    struct text t = {.failed = unrun.line == NULL};
    for (uint32_t i = 0; unrun.line != NULL && i < unrun.n && i < LINES_TOLD; i++)
        SAY(&t, "[?[? and |, ]]{}", i > 0, i + 1 == unrun.n, unrun.line[i]);
    free(unrun.line);
    return PHRASE("[[?the branch[?es] at ]line[?s] {}[? and {} more] never ran]", part == BRANCHES, unrun.n > 1,
                  unrun.n > 1, t, unrun.n > LINES_TOLD, unrun.n - LINES_TOLD);
}

void fuzz_reach_answer(struct text *details, const char *case_name, const struct search *s)
{
    const struct model_plan *p = &s->sp->c.model;
    const struct search_coverage *c = &s->covered;
    const bool has_share = c->runs > 0 && can_have_split_brain(p);
    const uint64_t percent = has_share ? 100 * c->handovers / c->runs : 0;
    answer_add_row(case_name, s->played, has_share ? handover_words(p) : NULL,
                   PHRASE("[?[?{}%|[?under 1%|none]]]", has_share, percent > 0, percent, c->handovers > 0));
    if (c->runs == 0)
        return;
    for (uint32_t i = 0; i < p->n_sometimes; i++)
        answer_add(ANSWER_NOTE, case_name,
                   PHRASE("`{:shown}` was true in {:grouped} of {:grouped} run[?s]", p->sometimes[i].text,
                          c->sometimes[i], c->runs, c->runs != 1));
    if (p->decisions > 0 && (p->native == NULL || c->decided > 0 || (c->handovers == 0 && p->served == NULL)))
        answer_add(ANSWER_NOTE, case_name, decisions_text(s));
    answer_add(ANSWER_NOTE, case_name, unrun_text(s, WHOLE_LINES));
    answer_add(ANSWER_NOTE, case_name, unrun_text(s, BRANCHES));
    SAY(details, "[?  {:grouped} of {:grouped} requests were answered or refused.\n]", p->served != NULL, c->answered,
        c->requests);
    SAY(details, "[?  Only lcov can tell which lines of C ran.\n]", p->native != NULL);
}

void fuzz_reach_json(struct text *t, const struct search *s)
{
    const struct unrun unrun = lines_never_run(s, WHOLE_LINES | BRANCHES);
    t->failed |= unrun.line == NULL;
    json_open(t, "reached", '{');
    JSON_FIELDS(t, "runs", s->covered.runs, "handovers", s->covered.handovers);
    if (s->sp->c.model.served != NULL)
        JSON_FIELDS(t, "requests", s->covered.requests, "answered", s->covered.answered);
    if (s->sp->c.model.decisions > 0)
        JSON_FIELDS(t, "decided", s->covered.decided);
    if (counts_other_deciders(s))
        JSON_FIELDS(t, "other_first_decider", s->covered.other_decider);
    if (s->sp->c.model.n_sometimes > 0) {
        json_open(t, "sometimes", '[');
        for (uint32_t i = 0; i < s->sp->c.model.n_sometimes; i++)
            JSON_OBJECT(t, "condition", s->sp->c.model.sometimes[i].text, "runs", s->covered.sometimes[i]);
        text_char(t, ']');
    }
    json_open(t, "lines_never_run", '[');
    for (uint32_t i = 0; i < unrun.n; i++)
        JSON_ITEMS(t, unrun.line[i]);
    text_add(t, "]}");
    free(unrun.line);
}
