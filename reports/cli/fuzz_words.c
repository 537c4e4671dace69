/* SPDX-License-Identifier: MIT
 *
 * fuzz_words.c - what `fencepost fuzz` says of a search: what was covered, and what follows from it.
 */
#include "reports/cli/fuzz_part.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "reports/verdict/key_events.h"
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
        answer_add(ANSWER_NOTE, k->cs.target.name,
                   PHRASE("the situation {} is never reached: {}", situation_name(last), situation_never(last)));
}

/* Only the independent arm speaks for what was not played. */
static void add_statement(struct text *t, const struct search *s)
{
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
    const char *name = k->cs.target.name;
    const struct native_plan *native = s->sp->c.model.native;
    if (s->sp->calm_steps == 0)
        answer_add(ANSWER_NOTE, name,
                   PHRASE("no fault could be added, because nothing happens in this case. Give a node a program"));
    else if (k->n_own == 0)
        add_statement(t, s);
    if (s->errors > 0)
        answer_add(s->errors == s->played ? ANSWER_UNDECIDED : ANSWER_NOTE, name,
                   PHRASE("{#schedule|schedules} {}", s->errors, stops_text(s->sp->stops)));
    if (native != NULL && fuzz_findings(k) == 0 && s->covered.ran[native->pc] & RAN_DEATH)
        answer_add(ANSWER_SEEN, name, PHRASE("in some runs the C code died. To see that, use `--find assertion`"));
    if (k->cs.target.seeds > 0)
        answer_add(ANSWER_NOTE, name,
                   PHRASE("the file's random lines were played with {#seed|seeds}", k->cs.target.seeds));
    add_never(t, k);
    fuzz_reach_answer(t, name, s);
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
           : k->cs.end == ROUND_DONE || k->cs.end == ROUND_BUDGET ? "nothing found"
                                                                  : "stopped";
}

static struct text verdict_text(const struct looked *k)
{
    const char *early = looking_stopped() ? "was interrupted" : k->cs.timed_out ? "ran out of time" : NULL;
    if (fuzz_findings(k) == 0)
        return PHRASE("Nothing [?else ]found" IN_CASES "[, but the search {}]. This is a sample, and no proof.",
                      k->cs.n_asked > 0, early);
    struct text t = PHRASE("The search" IN_CASES "[ {}, and] has {#finding|findings} in {:shown}", early,
                           fuzz_findings(k), k->o->look.state);
    for (uint32_t i = 0; i < fuzz_findings(k); i++) {
        struct culprit c = i < k->n_own ? k->own[i] : k->found[i - k->n_own].culprit;
        SAY(&t, "[?:|,] {}", i == 0, culprit_name(k->cs.search->sp, c));
        finding_add_whom(&t, k->cs.search->sp, c);
    }
    const bool is_harmless = k->severity != SEVERITY_NONE && k->severity < SEVERITY_NOT_COMPARED;
    return PHRASE("{}[, {}].", t, is_harmless ? "with no harm in those runs" : finding_harm_words(k->severity));
}

static struct text next_step(const struct looked *k)
{
    if (fuzz_findings(k) > 0)
        return PHRASE("Next: run `{fencepost} explain` on a finding in {:shown}.\n", k->o->look.state);
    if (looking_stopped())
        return PHRASE("[?Next: run it again, and it goes on from here.\n]", k->keep != NULL);
    return PHRASE("Next: raise [?--time|-n] to search longer.\n", k->cs.timed_out);
}

/* It also adds the requests of that run to the answer. */
static struct text tell_unanswered(const struct looked *k)
{
    struct run *r = k->cs.target.sp->c.model.served != NULL ? REPLAY(CASE_COMPILED(k->cs.target.sp->whole)) : NULL;
    const struct text t = r != NULL ? reason_unanswered(r) : (struct text){0};
    struct key_event events[STALL_EVENTS_MAX];
    const uint32_t n = r != NULL && k->o->format != FORMAT_JSON ? key_events_of_stall(r, stall_of_run(r), events) : 0;
    for (uint32_t i = 0; i < n; i++)
        answer_add(ANSWER_SEEN, k->cs.target.name, PHRASE("without added faults, {}", events[i].words));
    run_free(r);
    return t;
}

static void add_nothing(struct text *t, const struct looked *k, const struct text *unanswered)
{
    answer_add(ANSWER_VERDICT, k->cs.target.name, verdict_text(k));
    answer_add(ANSWER_UNDECIDED, k->cs.target.name, PHRASE("[even without added faults, {}]", unanswered));
    if ((unanswered->n == 0 && k->cs.n_asked == 0) || fuzz_findings(k) > 0) /* else a longer search would not help */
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
    if (!k->cs.search->found && fuzz_findings(k) == 0)
        t.failed |= !looking_conclude(&k->cs, NULL);
    if (json)
        fuzz_add_object(&t, k);
    looking_add_open(&t, &k->cs, k->o, k->severity);
    struct text unanswered = tell_unanswered(k);
    if (!json)
        add_nothing(&t, k, &unanswered);
    else if (unanswered.n > 0)
        JSON_FIELDS(&t, "unanswered", &unanswered);
    text_done(&t, &unanswered);
    if (!k->cs.search->found && fuzz_findings(k) == 0 && k->cs.search->calm_points > 0)
        looking_add_needed(&t, &k->cs.target, k->o, NONE32, needed_samples(k->cs.search->played));
    text_add(&t, json ? "}\n" : "");
    int status = looking_tell(&k->cs.target, k->o, &t);
    text_free(&t);
    return status;
}
