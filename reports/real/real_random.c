/* SPDX-License-Identifier: MIT
 *
 * real_random.c - `fuzz --real`: its options, and its answer as text, as JSON and as a scenario.
 *
 * fuzz/real/random_faults.h does the search. The answer begins like this:
 *
 *     Found a violation: two faults can lose an update.
 *
 * The faults, the verdict and a command to explain them follow. Without -v, lines are joined to keep the answer within
 * ANSWER_LINES. With -o, the finding is saved as a copy of the file. real_part.h defines the terms. The template syntax
 * of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "fuzz/real/random_faults.h"
#include "reports/real/real_part.h"
#include "reports/search/looking.h"

#include <string.h>

enum { USUAL_SCHEDULES = 200 };

/* A bit for each enum real_harm that --find names; all bits without --find. 0: it names a rule that real programs do
 * not have. */
static uint32_t wanted_harms(const struct options *o)
{
    static const uint32_t rules[] = {[HARM_TWO_HOLDERS] = INV_SINGLE_HOLDER,
                                     [HARM_STALE_WRITE] = INV_NO_STALE_WRITE,
                                     [HARM_ZOMBIE_WRITE] = INV_NO_ZOMBIE_WRITE,
                                     [HARM_TWICE] = INV_EFFECT_ONCE,
                                     [HARM_LOST_JOB] = INV_NO_LOST_JOB,
                                     [HARM_TWO_PRIMARIES] = INV_SINGLE_PRIMARY,
                                     [HARM_TWO_LEADERS] = INV_ONE_LEADER_PER_TERM,
                                     [HARM_STALL] = INV_PROGRESS};
    uint32_t wanted = o->look.find == 0 ? UINT32_MAX : 0;
    for (enum real_harm harm = HARM_STALL; harm <= HARM_LOST_JOB; harm++)
        wanted |= (uint32_t)(o->look.find >> rules[harm] & 1) << harm;
    for (uint32_t i = 0; i < OWN_RULES_MAX && o->look.find_own[i] != NULL; i++) {
        if (strcmp(o->look.find_own[i], FIND_HARM) == 0)
            wanted = UINT32_MAX;
        else if (strcmp(o->look.find_own[i], FIND_TWO_LEADERS) == 0)
            wanted |= 1U << HARM_TWO_PRIMARIES | 1U << HARM_TWO_LEADERS;
        else if (strcmp(o->look.find_own[i], END_RULE) == 0)
            wanted |= 1U << HARM_LOST_UPDATE | 1U << HARM_WRONG_RESULT;
        else
            return 0;
    }
    return wanted;
}

static uint32_t possible_harms(const struct real_plan *plan)
{
    uint32_t possible = 0;
    for (uint32_t i = 0; i < plan->rules->n_promises; i++)
        possible |= (uint32_t)!plan->rules->promise[i].is_ignored << plan->rules->promise[i].harm;
    return possible;
}

/* The trial to report, or NULL. The fault-free run is played twice, and a nondeterministic program may do harm only
 * the second time. */
static const struct trial *finding_of(const struct real_fuzz *z)
{
    if (trial_harms(z->fault_free_repeated.different))
        return z->fault_free_repeated.different;
    return trial_harms(z->fault_free) ? z->fault_free : z->finding;
}

static int status_of(const struct real_fuzz *z)
{
    if (finding_of(z) != NULL)
        return STATUS_FAILED;
    if (z->fault_free != NULL && real_status(z->fault_free) != STATUS_GOOD)
        return real_status(z->fault_free);
    return z->played == 0 || z->undecided > 0 || interrupted() ? STATUS_UNDONE : STATUS_GOOD;
}

/* The first words of the answer. Scripts read those of JSON, so they stay as they were released. */
static const struct verdict_words {
    const char *found, *nothing, *undecided, *error;
} in_text = {"Found a violation", "Nothing found", "Undecided", "Error"},
  in_json = {"NOT SAFE", "NO HARM FOUND", "UNDECIDED", "ERROR"};

static struct text headline(const struct real_fuzz *z, const struct verdict_words *w)
{
    static const char *const subjects[] = {"a run with no fault at all", "one fault", "two faults", "three faults"};
    const struct trial *t = finding_of(z);
    if (t != NULL) {
        const struct real_promise *first = trial_broken(t, 0), *last = trial_broken(t, t->verdict.n_violations - 1);
        return PHRASE("{}: {} can {}[?, and {}].", w->found, subjects[t->plan->n_faults], real_harm_words(first->harm),
                      last->harm != first->harm, real_harm_words(last->harm));
    }
    if (z->fault_free != NULL && real_status(z->fault_free) != STATUS_GOOD)
        return PHRASE("{}: {}.", status_of(z) == STATUS_UNDONE ? w->undecided : w->error, real_outcome(z->fault_free));
    if (z->played == 0)
        return PHRASE("{}: no schedule of faults was played, because {}.", w->undecided,
                      interrupted()          ? "the search was interrupted"
                      : z->pool->has_stopped ? "the time ran out"
                      : z->schedules == 0    ? "this shard has none"
                                             : "the `may` lines allow no fault");
    if (interrupted() || z->undecided > 0)
        return PHRASE(
            "{}: nothing was found in {#schedule|schedules}, but [?the search was interrupted|{} stayed undecided].",
            w->undecided, z->played, interrupted(), z->undecided);
    return PHRASE("{} in {#schedule|schedules} of up to three faults[?, by the rules of --find]. This is a "
                  "sample, and no proof.{}",
                  w->nothing, z->played, z->wanted != UINT32_MAX, real_doubt_words(z->pool, z->fault_free));
}

#define ANSWER_LINES 8

/* Adds at most `room` lines, by joining any further lines to the last. Frees `lines`, and returns how many it added. */
static uint32_t answer_fold(struct text *t, struct text lines, uint32_t room)
{
    uint32_t added = 0;
    ASSERT(room > 0);
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        if (added == room) {
            t->n -= t->failed ? 0 : 1;
            text_add(t, t->n > 0 && t->bytes[t->n - 1] == '.' ? " " : "; ");
            at += strspn(at, " ");
        }
        size_t n = strcspn(at, "\n");
        text_bytes(t, at, n);
        text_char(t, '\n');
        added += added < room;
        at += n;
    }
    text_done(t, &lines);
    return added;
}

/* Adds the faults and the verdict of t. It leaves 4 or 5 lines for the headline, the command, the note on
 * determinism, and one or two closing lines. */
static void add_run(struct real_file *f, const struct real_fuzz *z, const struct trial *t)
{
    struct text faults = {0}, verdict = {0};
    uint32_t room = f->o->verbose ? UINT32_MAX : ANSWER_LINES - (finding_of(z) == NULL && t != NULL ? 5U : 4U);
    if (t != NULL) {
        real_add_faults(&faults, t, "  ");
        real_add_verdict(&verdict, f, t);
    } else if (z->fault_free != NULL) {
        real_add_problem(&verdict, f, z->fault_free, &z->fault_free->verdict.problem);
        real_add_failed_nodes(&verdict, z->pool, z->fault_free);
        real_add_lacks(&verdict, f->plan, &f->pool.lacks);
    }
    /* The output of a program that failed does not count against the limit. */
    const struct trial *shown = t != NULL ? t : z->fault_free;
    if (shown != NULL && shown->verdict.problem.trouble == TROUBLE_PROGRAM)
        room = UINT32_MAX;
    const uint32_t pasted = answer_fold(&f->out, faults, UINT32_MAX); /* joined lines could not be pasted */
    (void)answer_fold(&f->out, verdict, room > pasted ? room - pasted : 1);
}

static void add_text(struct real_file *f, const struct real_fuzz *z)
{
    const struct trial *t = finding_of(z) != NULL ? finding_of(z) : z->first_undecided;
    SAY(&f->out, VERDICT "{:shown}\n", headline(z, &in_text));
    add_run(f, z, t);
    if (t != NULL)
        SAY(&f->out, PASTED "Next: {}\n", real_again(f, "explain", t));
    if (f->o->verbose)
        real_add_difference(&f->out, z->fault_free, z->fault_free_repeated.different);
    else if (z->fault_free_repeated.different != NULL)
        text_add(&f->out, "Your programs do not repeat exactly. --verbose shows where two runs first differ.\n");
    if (z->finding != NULL && t == z->finding) {
        SAY(&f->out, "Found in schedule {}, and [?shrunk|stopped before it was fully shrunk]. ", z->found_at,
            z->is_shrunk);
        real_add_repetition(&f->out, &z->repeated);
        text_char(&f->out, '\n');
    } else if (z->played > 0 && finding_of(z) == NULL) {
        SAY(&f->out,
            "[?A primary changed in {} of them. ]Not tried: late messages and power loss[?, and what the "
            "`may` lines leave out].\n",
            f->plan->n_clusters > 0, z->failovers, f->plan->rules->n_mays > 0);
        SAY(&f->out, "[?The file's own faults were left out; `run --real` plays them.\n]", f->plan->n_faults > 0);
    }
}

static void add_json(struct real_file *f, const struct real_fuzz *z)
{
    const struct trial *t = finding_of(z);
    JSON_BEGIN(&f->out, "v", 1, "file", f->path, "answer", headline(z, &in_json), "status", status_of(z), "seed",
               f->o->look.seed);
    JSON_FIELDS(&f->out, "schedules", z->played, "undecided", z->undecided, "failovers", z->failovers, "repeats",
                z->repeated.runs, "repeats_with_harm", z->repeated.harmful);
    text_key_bool(&f->out, "real", true);
    text_key_bool(&f->out, "exact", z->repeated.different == NULL && z->fault_free_repeated.different == NULL);
    real_json_faults(&f->out, t != NULL ? t : z->first_undecided);
    real_json_violations(&f->out, t);
    JSON_FIELDS(&f->out, "not_simulated", real_lacks_text(f->plan, &f->pool.lacks));
    text_add(&f->out, "}\n");
}

/* Writes a copy of the file in which the faults of t replace its own. */
static int write_scenario(const struct real_file *f, const struct trial *t)
{
    struct text file = {0};
    const char *at = f->loaded.bytes, *end = at + f->loaded.file.n;
    for (uint32_t line = 1; at < end; line++) {
        const char *line_end = memchr(at, '\n', (size_t)(end - at));
        bool is_kept = true;
        for (uint32_t i = 0; i < f->plan->n_faults; i++)
            is_kept &= f->plan->fault[i].line != line;
        text_bytes(&file, at, is_kept ? (size_t)((line_end == NULL ? end : line_end) - at) : 0);
        text_add(&file, is_kept ? "\n" : "");
        at = line_end == NULL ? end : line_end + 1;
    }
    if (text_authorship(f->loaded.bytes, f->loaded.file.n) != WRITTEN_BY_SEARCH)
        text_add(&file, "# " FOUND_NOTE "\n");
    SAY(&file, "[{}\n]", t->schedule);
    int status = file.failed ? front_no_memory() : write_result_file(f->o, file.bytes, file.n);
    text_free(&file);
    return status;
}

int real_command_fuzz(struct real_file *f)
{
    const struct looking *look = &f->o->look;
    uint64_t all = look->has_schedules ? look->schedules : look->time > 0 ? UINT32_MAX : USUAL_SCHEDULES;
    struct real_fuzz z = {
        .pool = &f->pool, .seed = hash_step(look->seed, look->shard), .schedules = all, .wanted = wanted_harms(f->o)};
    if (look->shards > 0)
        z.schedules = (all + look->shards - look->shard) / look->shards;
    if ((z.wanted & possible_harms(f->plan)) == 0) {
        front_complain("--find names no rule that %s has; files with `runs` can have single-holder, single-primary, "
                       "no-stale-write, no-zombie-write, effect-once, no-lost-job and at-end",
                       f->path);
        return STATUS_WRONG;
    }
    const int output_status = looking_check_output(f->o);
    if (output_status != STATUS_GOOD)
        return output_status;
    random_faults_search(&z);
    looking_progress_end();
    int status = status_of(&z);
    if (f->pool.problem.trouble == TROUBLE_NONE)
        (f->o->format == FORMAT_JSON ? add_json : add_text)(f, &z);
    if (finding_of(&z) != NULL && f->o->output != NULL)
        status = front_worse(status, write_scenario(f, finding_of(&z)));
    real_fuzz_free(&z);
    return status;
}
