/* SPDX-License-Identifier: MIT
 *
 * real_replay.c - `run`, `trace` and `explain` with --real: one run, as a verdict, as events, or as a story.
 *
 * Each command plays one trial with real_play(), and prints it. `run --repeat` plays it again to test determinism.
 * `explain` replays a harmful run without each fault in turn, to label the fault "needed" or "not needed".
 *
 * real_part.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/real/real_part.h"

#include <string.h>

enum { STORY_ROWS = 30, STORY_BYTES = 64, TRACE_BYTES = 200, STOPS_TOLD = 5 };

static void json_run(struct text *out, const struct real_file *f, const struct trial *t)
{
    static const char *const verdicts[] = {"no-harm-found", "harm", "error", "error", "undecided"};
    struct text digest = {0};
    text_digest(&digest, real_digest(t->plan, t->run));
    JSON_BEGIN(out, "v", 1, "file", f->path, "scenario", t->plan->title, "verdict", verdicts[real_status(t)], "text",
               real_outcome(t));
    text_key_bool(out, "real", true);
    real_json_violations(out, t);
    real_json_faults(out, t);
    JSON_FIELDS(out, "order", text_c(&digest) + (digest.failed ? 0 : strlen("d1:")), "events", t->run->n_events,
                "end_ns", t->run->end, "not_simulated", real_lacks_text(t->plan, &t->run->lacks));
    text_done(out, &digest);
}

/* --- run ----------------------------------------------------------------------------------------------------- */

int real_command_run(struct real_file *f)
{
    struct trial *t = real_play(f);
    if (t == NULL)
        return STATUS_UNDONE;
    struct repetition r = pool_repeat(&f->pool, t, f->o->repeat > 1 ? f->o->repeat - 1 : 0);
    struct text told = {0};
    int status = r.harmful > 0 ? STATUS_FAILED : real_status(t);
    status = status == STATUS_GOOD && r.different != NULL ? STATUS_UNDONE : status;
    real_add_verdict(&told, f, t);
    real_add_difference(&told, t, r.different);
    if (r.runs > 0)
        SAY(&told, "{} runs, {} with harm; [?all had the same order and times|not exact].\n", r.runs + 1,
            r.harmful + trial_harms(t), r.different == NULL);
    if (f->o->format == FORMAT_JSON) {
        json_run(&f->out, f, t);
        JSON_FIELDS(&f->out, "runs", r.runs + 1);
        text_key_bool(&f->out, "exact", r.different == NULL);
        text_add(&f->out, "}\n");
    } else if (f->o->format != FORMAT_TEXT) {
        text_wrap(&told, SIZE_MAX);
        struct text outcome = real_outcome(t), again = real_again(f, "run", t);
        test_points_add(&f->points, &(struct test_point){f->path, "run", status > STATUS_FAILED ? STATUS_WRONG : status,
                                                         text_c(&outcome), text_c(&told), text_c(&again),
                                                         .severity = SEVERITY_NONE});
        text_done(&f->out, &outcome);
        text_done(&f->out, &again);
    } else if (status != STATUS_GOOD || !f->o->quiet) {
        SAY(&f->out, "{:shown}[: {:shown}]\n{}", f->path, t->plan->title, &told);
    }
    text_done(&f->out, &told);
    trial_free(r.different);
    trial_free(t);
    return status;
}

/* --- trace --------------------------------------------------------------------------------------------------- */

static void json_event(struct text *out, const struct trial *t, const struct real_event *e)
{
    struct text line = {0};
    JSON_BEGIN(&line, "record", real_number(t->run, e), "at_ns", e->at, "actor", real_node_name(t->plan, e->node),
               "verb", real_event_name[e->kind], "text", real_text(t->run, e));
    if (e->kind == REAL_SENDS)
        JSON_FIELDS(&line, "to", real_node_name(t->plan, e->to), "connection", e->number, "bytes", e->size);
    if (e->kind == REAL_EXITS)
        JSON_FIELDS(&line, "status", e->number);
    SAY(out, "{}\\}\n", line);
}

/* A text trace hides the logs of servers and their messages to each other by default, because there are so many. */
static bool is_between_servers(const struct trial *t, const struct real_event *e)
{
    return t->plan->servers >> e->node & 1 && !real_is_judged(t->plan, t->run, e) &&
           (e->kind == REAL_PRINTS || (e->kind == REAL_SENDS && t->plan->servers >> e->to & 1));
}

/* For `trace` and `explain`, showing a harmful run is a success. */
static int status_of_showing(const struct trial *t)
{
    return real_status(t) == STATUS_FAILED ? STATUS_GOOD : real_status(t);
}

int real_command_trace(struct real_file *f)
{
    struct trial *t = real_play(f);
    if (t == NULL)
        return STATUS_UNDONE;
    for (const struct real_event *e = t->run->events; e < t->run->events + t->run->n_events; e++)
        if (f->o->format != FORMAT_TEXT)
            json_event(&f->out, t, e);
        else if (f->o->notes || !is_between_servers(t, e))
            SAY(&f->out, "{:>12}  {:shown}\n", PHRASE("{:time}", in_milliseconds(e->at)),
                real_event_words(t, e, f->o->notes ? REAL_TEXT_BYTES : TRACE_BYTES));
    if (f->o->format == FORMAT_TEXT) {
        text_char(&f->out, '\n');
        real_add_verdict(&f->out, f, t);
    } else {
        json_run(&f->out, f, t);
        text_add(&f->out, "}\n");
    }
    int status = status_of_showing(t);
    trial_free(t);
    return status;
}

/* --- explain ------------------------------------------------------------------------------------------------- */

static struct text without_fault(const struct trial *t, uint32_t left_out)
{
    struct text schedule = PHRASE("until {:duration}", t->plan->until);
    if (!t->plan->until_is_given)
        text_clear(&schedule);
    for (uint32_t i = 0; i < t->plan->n_faults; i++)
        SAY(&schedule, "[?\n{}]", i != left_out, t->plan->fault[i].written);
    return schedule;
}

/* Plays the run without each fault in turn. */
static void find_needs(struct real_file *f, const struct trial *t, const char *need[REAL_FAULTS_MAX])
{
    const uint32_t n = trial_harms(t) ? t->plan->n_faults : 0;
    struct text schedules[REAL_FAULTS_MAX];
    for (uint32_t i = 0; i < n; i++) {
        schedules[i] = without_fault(t, i);
        pool_foresee(&f->pool, text_c(&schedules[i]));
    }
    for (uint32_t i = 0; i < n; i++) {
        struct trial *other = pool_play(&f->pool, text_c(&schedules[i]));
        bool is_judged = other != NULL && other->verdict.problem.trouble == TROUBLE_NONE;
        need[i] = trial_harms(other) ? "not needed" : is_judged ? "needed" : "undecided";
        trial_free(other);
        text_done(&f->out, &schedules[i]);
    }
}

/* Lists the periodic activities of the fault-free run that have stopped in this run. */
static void add_comparison(struct real_file *f, const struct trial *t)
{
    if (t->run->injected == 0 || t->run->unfinished == 0)
        return;
    const struct real_baseline *b = pool_baseline(&f->pool);
    uint32_t told = 0, last;
    for (const struct real_activity *a = b->activity; a < b->activity + b->n; a++) {
        if (!real_has_stopped(t->plan, t->run, b, a, &last))
            continue;
        if (f->o->format == FORMAT_JSON)
            JSON_ITEMS(&f->out, real_stopped_words(t, a, last));
        else if (++told <= STOPS_TOLD)
            SAY(&f->out, "[?\nWhat stopped\n]  {:shown}\n", told == 1, real_stopped_words(t, a, last));
    }
    SAY(&f->out, "[?  and {} more, which --json lists\n]", told > STOPS_TOLD, told - STOPS_TOLD);
}

static void explain_in_json(struct real_file *f, const struct trial *t, const struct story *s, const char **need)
{
    json_run(&f->out, f, t);
    json_open(&f->out, "needs", '[');
    for (uint32_t i = 0; i < t->plan->n_faults; i++)
        JSON_ITEMS(&f->out, need[i]);
    text_char(&f->out, ']');
    json_open(&f->out, "stopped", '[');
    add_comparison(f, t);
    text_char(&f->out, ']');
    json_open(&f->out, "story", '[');
    for (const struct story_row *row = s->rows.row; row < LIST_END(&s->rows); row++)
        JSON_OBJECT(&f->out, "record", real_number(t->run, row->event), "at_ns", row->at, "text",
                    story_words(t, row, TRACE_BYTES, true), "remark", row->remark);
    text_add(&f->out, "]}\n");
}

static void explain_in_words(struct real_file *f, const struct trial *t, const struct story *s, const char **need)
{
    SAY(&f->out, "{:shown}[: {:shown}]\n", f->path, t->plan->title);
    real_add_verdict(&f->out, f, t);
    SAY(&f->out, "\nWhat [?led to it|happened]\n", trial_harms(t));
    for (const struct story_row *row = s->rows.row; row < LIST_END(&s->rows); row++)
        SAY(&f->out, "[?         ...\n]{:>12}  {:shown}[   <- {}]\n", row->follows_gap,
            PHRASE("{:time}", in_milliseconds(row->at)), story_words(t, row, STORY_BYTES, true), row->remark);
    add_comparison(f, t);
    if (trial_harms(t))
        SAY(&f->out, "\nWhich faults were needed\n[?  This run has no faults.\n]", t->plan->n_faults == 0);
    for (uint32_t i = 0; i < t->plan->n_faults && trial_harms(t); i++)
        SAY(&f->out, "  {}: {:shown}\n", need[i], t->plan->fault[i].written);
    SAY(&f->out, "\n" PASTED "Next: {}\n", real_again(f, "trace", t));
}

int real_command_explain(struct real_file *f)
{
    const char *need[REAL_FAULTS_MAX] = {0};
    struct story story;
    struct trial *t = real_play(f);
    if (t == NULL)
        return STATUS_UNDONE;
    find_needs(f, t, need);
    story_make(&story, t, STORY_ROWS);
    (f->o->format == FORMAT_JSON ? explain_in_json : explain_in_words)(f, t, &story, need);
    f->out.failed |= story.arena.failed;
    arena_free(&story.arena);
    int status = status_of_showing(t);
    trial_free(t);
    return status;
}
