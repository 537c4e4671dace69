/* SPDX-License-Identifier: MIT
 *
 * fuzz_words.c - what `fencepost fuzz` says of a search: what was covered, and what follows from it.
 */
#include "reports/commands/fuzz_part.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

/* --- what was covered ------------------------------------------------------------------------------------ */

static void add_arms(struct text *t, const struct search *s)
{
    bool first = true;
    for (int arm = 0; arm < ARMS; arm++) {
        if (s->played_by[arm] == 0)
            continue;
        SAY(t, "[?  Schedules by strategy:|,] {} {:grouped}", first, arm_name[arm], s->played_by[arm]);
        if (arm == ARM_SINGLE)
            SAY(t, " of {:grouped}", s->singles.n);
        first = false;
    }
    text_add(t, first ? "" : ".\n");
}

/* Of situations that are looked for: which no run can reach, as is known. */
static void add_never(struct text *t, const struct looked *k)
{
    uint32_t never = 0, last = 0;
    for (uint32_t i = 0; i < SITUATION_CELLS; i++) {
        if (!situation_has(&k->o->look.reach, i) || situation_never(i) == NULL)
            continue;
        SAY(t, "  {} is never reached: {}\n", situation_name(i), situation_never(i));
        never++;
        last = i;
    }
    if (never == 1)
        answer_add(ANSWER_REACHED, k->cs.target.name,
                   PHRASE("{} is never reached: {}", situation_name(last), situation_never(last)));
}

/* Only the independent arm speaks for what was not played. */
static void add_statement(struct text *t, const struct search *s)
{
    if (s->sp->calm_steps == 0) {
        text_add(t, "  No fault could be added, because nothing happens in this case. Give a node a program.\n");
        return;
    }
    uint64_t n = s->played_by[ARM_SWARM];
    n = n > s->errors ? n - s->errors : 0; /* what came to no end shows nothing */
    if (n == 0 || s->found || s->n_known > 0) {
        text_add(t, n == 0 ? "  There were no random samples, so this says nothing about other schedules.\n" : "");
        return;
    }
    SAY(t, "  Of {:grouped} random sample[?s], none [?reached it|failed]. ", n, n != 1, s->o.reach != NULL);
    SAY(t, "[?That is too few to say more|With 95 % confidence, fewer than 3 in {:grouped} such samples do].\n", n <= 3,
        n);
}

static void add_covered(struct text *t, const struct looked *k)
{
    const struct search *s = k->cs.search;
    if (k->n_own == 0)
        add_statement(t, s);
    add_never(t, k);
    answer_add(ANSWER_LEFT_OUT, k->cs.target.name, PHRASE("all other schedules (a sample is no proof)"));
    if (s->covered.runs > 0) {
        struct text reached = fuzz_reach_text(s);
        SAY(t, "  Reached: {}.\n", &reached);
        answer_add(ANSWER_REACHED, k->cs.target.name, reached);
    }
    answer_add(ANSWER_LEFT_OUT, k->cs.target.name,
               PHRASE("[?{#schedule|schedules} that {}]", s->errors > 0, s->errors, stops_text(s->sp->stops)));
    answer_add(ANSWER_REACHED, k->cs.target.name,
               PHRASE("[?no fault could be added, because nothing happens in this case. Give a node a program]",
                      s->sp->calm_steps == 0));
    if (s->errors > 0)
        SAY(t, "  {#schedule|schedules} {}, and gave no verdict.\n", s->errors, stops_text(s->sp->stops));
    if (k->cs.sweeps > 0)
        SAY(t, "  It also did [?all|a part] of what `exhaust --faults 1` does.\n", k->cs.swept_all);
    looking_add_limits(t, &k->cs.target);
    add_arms(t, s);
    if (s->o.arms & (1u << ARM_GUIDED | 1u << ARM_BRANCH))
        SAY(t, "  The search saw {#kind of state|kinds of state}. The last new one came in schedule {:grouped}.\n",
            s->n_reached, s->reached_at);
}

static const char *end_word(const struct looked *k)
{
    return looking_stopped()                                      ? "interrupted"
           : k->cs.timed_out                                      ? "out of time"
           : fuzz_findings(k) > 0                                 ? "finished"
           : k->cs.end == ROUND_DONE || k->cs.end == ROUND_BUDGET ? "nothing found"
                                                                  : "stopped";
}

static void add_findings(struct text *t, const struct looked *k)
{
    if (fuzz_findings(k) == 0)
        return;
    SAY(t, "; {#finding|findings} in {:shown}", fuzz_findings(k), k->o->look.state);
    for (uint32_t i = 0; i < fuzz_findings(k); i++) {
        struct culprit c = i < k->n_own ? k->own[i] : k->found[i - k->n_own].culprit;
        SAY(t, "[?:|,] {}", i == 0, culprit_name(k->cs.search->sp, c));
        finding_add_whom(t, k->cs.search->sp, c);
    }
}

static struct text next_step(const struct looked *k)
{
    if (fuzz_findings(k) > 0)
        return PHRASE("run `{fencepost} explain` on a finding in {:shown}", k->o->look.state);
    if (looking_stopped())
        return PHRASE("run it again[?, and it goes on from here]", k->keep != NULL);
    return PHRASE("raise [?--time|--schedules][?, or search systematically with `{fencepost} exhaust`]",
                  k->cs.timed_out, !k->o->look.reaches && !plan_is_opaque(&k->cs.search->sp->c.model));
}

static struct text unanswered_text(const struct looked *k)
{
    struct run *r = k->cs.target.sp->c.model.served != NULL ? REPLAY(.c = k->cs.target.sp->whole) : NULL;
    const struct text t = r != NULL ? reason_unanswered(r) : (struct text){0};
    run_free(r);
    return t;
}

static void add_nothing(struct text *t, const struct looked *k, const struct text *unanswered)
{
    struct text verdict = PHRASE(
        "{}{} [?after|in] {:grouped} [?schedule|schedules]", lesser_severity_words(k->severity), end_word(k),
        looking_stopped() || k->cs.timed_out || fuzz_findings(k) > 0, k->cs.search->played, k->cs.search->played == 1);
    SAY(&verdict, "[? and {:grouped} seed[?s]]", k->cs.target.seeds > 0, k->cs.target.seeds, k->cs.target.seeds > 1);
    add_findings(&verdict, k);
    const struct native_plan *native = k->cs.search->sp->c.model.native;
    if (!k->o->look.reaches)
        looking_add_first_limits(&verdict, &k->cs.target,
                                 PHRASE("[?{#schedule|schedules} stopped at a limit]",
                                        native != NULL && k->cs.search->errors > 0, k->cs.search->errors));
    if (native != NULL && fuzz_findings(k) == 0 && k->cs.search->covered.ran[native->pc] & RAN_DEATH)
        text_add(&verdict, ", but in some the C code died; to see that, use --find assertion");
    SAY(&verdict, "[, but even without added faults, {}]", unanswered);
    SAY(t, "case {:shown}: {}\n", k->cs.target.name, &verdict);
    answer_add(ANSWER_VERDICT, k->cs.target.name, verdict);
    answer_add(ANSWER_NEXT, k->cs.target.name, next_step(k));
    add_covered(t, k);
}

/* --- JSON --------------------------------------------------------------------------------------------------- */

void fuzz_add_object(struct text *t, const struct looked *k)
{
    const struct search *s = k->cs.search;
    text_char(t, '{');
    JSON_FIELDS(t, "file", k->cs.target.l->file.path, "case", k->cs.target.name);
    JSON_FIELDS(t, "end", s->found || fuzz_findings(k) > 0 ? "found" : end_word(k));
    JSON_FIELDS(t, "findings", fuzz_findings(k) > 0 ? fuzz_findings(k) : s->found, "seed", s->o.seed, "schedules",
                s->played);
    json_open(t, "arms", '{');
    for (int arm = 0; arm < ARMS; arm++)
        if (s->o.arms >> arm & 1)
            text_key_u64(t, arm_name[arm], s->played_by[arm]);
    text_char(t, '}');
    JSON_FIELDS(t, "singles", s->singles.n, "abstract_states", s->n_reached, "menu", s->sp->bounds.faults);
    JSON_FIELDS(t, "horizon_ns", s->sp->bounds.horizon, "events", s->steps, "without_end", s->errors);
    JSON_FIELDS(t, "own_faults", k->cs.target.own_faults);
    if (s->found || fuzz_findings(k) > 0)
        return;
    looking_json_limits(t, &k->cs.target);
    if (s->covered.runs > 0)
        fuzz_reach_json(t, s);
}

/* They cost more than the search's own, so they stay a small part of it. */
static uint64_t needed_samples(uint64_t played)
{
    const uint64_t least = 500, share = played / 16;
    return played < least ? played : share < least ? least : share;
}

int fuzz_put_nothing(struct looked *k)
{
    struct text t = front_report(1);
    bool json = k->o->format == FORMAT_JSON;
    k->cs.uncounted.severity = k->severity;
    if (!k->cs.search->found && fuzz_findings(k) == 0)
        looking_leave_status(policy_conclude(&k->cs, NULL));
    if (json)
        fuzz_add_object(&t, k);
    looking_add_seen(&t, &k->cs.target, k->o, k->cs.uncounted);
    struct text unanswered = unanswered_text(k);
    if (!json)
        add_nothing(&t, k, &unanswered);
    else if (unanswered.n > 0)
        JSON_FIELDS(&t, "unanswered", &unanswered);
    text_done(&t, &unanswered);
    if (!k->cs.search->found && fuzz_findings(k) == 0 && k->cs.search->calm_points > 0)
        looking_add_needed(&t, &k->cs.target, k->o, NONE32, needed_samples(k->cs.search->played));
    text_add(&t, json ? "}\n" : "");
    int status = looking_tell(k->o, &t);
    text_free(&t);
    return status;
}
