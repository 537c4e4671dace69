/* SPDX-License-Identifier: MIT
 *
 * seeds.c - see seeds.h.
 *
 * seeds_put_list() replays the list to learn what the new case must predict. It then prints the file without the old
 * fault lines and the lines in l->tied, and with the new ones. The summary reads:
 *
 *     Case today violates no-stale-write at 22.005s, with 2 lines of faults and timing from seed 7.
 *
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/search/seeds.h"

#include <inttypes.h>
#include <stdlib.h>

#include "reports/text/json.h"
#include "reports/text/template.h"

/* "violates A and B", or "holds" */
static struct text claim_of(const struct run *r)
{
    struct text t = {0};
    for (uint32_t i = 0; i < r->n_violations; i++)
        SAY(&t, "[?[? and|violates] {}]", run_counts(r, i), t.n > 0, judged_rule_name(r->c, r->violation[i].invariant));
    return PHRASE("[{}|holds]", t);
}

static int tell_list(const struct target *t, const struct options *o, const struct fault_list *l,
                     const char *const *lines, const struct text *json, const char *file)
{
    const char *rule = l->fails ? judged_rule_name(l->written, l->failure.rule) : NULL;
    const bool is_json = o->format == FORMAT_JSON;
    struct text said = front_report(is_json ? 1 : 2);
    if (is_json) {
        SAY(&said, "{}", json);
        json_open(&said, "finding", '{');
        JSON_FIELDS(&said, "invariant", rule, "scenario", file);
        json_open(&said, "faults", '[');
        for (uint32_t i = 0; i < l->all.n; i++)
            JSON_ITEMS(&said, lines[i]);
        text_add(&said, "]}");
        JSON_FIELDS(&said, "severity", severity_name[l->failure.severity]);
        text_add(&said, "}\n");
    } else {
        SAY(&said,
            VERDICT "Case {:shown} [violates {} at {:moment}|holds], with {#line|lines} of faults and timing[? from "
                    "seed {}].\n",
            t->name, rule, l->failure.at, l->all.n, l->written->sim.is_seeded, l->written->sim.seed);
        SAY(&said, "[?[?Each is needed|Shrinking ended early, so fewer may do].\n]", !o->look.as_is, l->is_minimal);
    }
    const int status = is_json ? front_put(&said) : front_put_answer(&said, 2);
    text_free(&said);
    return status;
}

int seeds_put_list(const struct target *t, const struct options *o, struct fault_list *l, const char *const *lines,
                   const struct text *json)
{
    const struct sim_plan *plan = &l->written->sim;
    uint32_t *dropped = arena_alloc(&l->arena, (plan->n_faults + TIED_LINES_MAX) * sizeof *dropped);
    struct run *r = dropped == NULL ? NULL : fault_list_play(l);
    if (r == NULL)
        return front_no_memory();
    struct text claim = claim_of(r);
    struct finding f = {.without = t->without,
                        .put_back = t->put_back,
                        .claim = text_c(&claim),
                        .notes = &(const char *){FOUND_NOTE},
                        .n_notes = 1,
                        .lines = lines,
                        .n_lines = l->all.n,
                        .dropped = dropped,
                        .until = plan->horizon == NS_NEVER ? 0 : l->end.horizon,
                        .exactly = l->end.lasts_until > 0};
    /* A file without random lines gets the default limits, so a long run needs a higher `limit records`. */
    if (r->events > USUAL_EVENTS / 2)
        f.records = r->events < RECORDS_LIMIT_MAX / 2 ? 2 * (uint32_t)r->events : RECORDS_LIMIT_MAX;
    run_free(r);
    for (uint32_t i = 0; i < plan->n_faults; i++)
        if (i == 0 || plan->faults[i].line != plan->faults[i - 1].line)
            dropped[f.n_dropped++] = plan->faults[i].line;
    for (uint32_t i = 0; i < l->tied.n; i++)
        dropped[f.n_dropped++] = l->tied.line[i];
    size_t n = 0;
    char *file = lines == NULL || l->all.n > FAULTS_MAX
                     ? NULL
                     : scenario_print_found(l->written->scenario,
                                            (uint32_t)scenario_case_find(l->written->scenario, t->name), &f, &n);
    int status = STATUS_UNDONE;
    if (file == NULL)
        front_complain("case %s: no file can hold these %" PRIu32 " faults. Replay them with --seed %" PRIu64
                       ", or try an earlier `until`",
                       t->name, l->all.n, plan->seed);
    else
        status = tell_list(t, o, l, lines, json, file);
    if (file != NULL && (o->format != FORMAT_JSON || o->output != NULL))
        status = front_worse(status, write_result_file(o, file, n));
    free(file);
    text_free(&claim);
    return status;
}
