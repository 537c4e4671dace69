/* SPDX-License-Identifier: MIT
 *
 * batch_effects.c - finds the side effects that belong to no single job. result_part.h defines the words.
 *
 * A side effect without a key counts for its worker's job. But in `if left = 0: effect "batch done"`, it falls to
 * whichever job ends last, and the reference runs take the jobs in one order only. So if data decides which jobs have
 * an effect, only its total is compared. That is the weaker check, so finding too many such effects can hide harm.
 *
 * What must stay true:
 *  1. An effect that the calm run has as often as there are jobs is still compared job by job.
 *  2. A job that has the effect twice is still noticed: by effect-once, or by a total above 1.
 */
#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/tables/row_data.h"
#include "model/tables/statement.h"
#include "scenarios/src/oracle/result_part.h"

struct job_use {
    struct var_span job;
    bool is_read;
};

static void note_job_read(void *context, struct var_span read)
{
    struct job_use *use = context;
    const bool overlaps = read.first < use->job.first + use->job.n && use->job.first < read.first + read.n;
    use->is_read |= !read.shared && overlaps;
}

static bool reads_job(const struct model_plan *plan, const struct instr *step, const struct instr *claim)
{
    struct job_use use = {.job = step_sets(plan, claim)};
    step_reads(plan, step, note_job_read, &use);
    return use.is_read;
}

/* The nearest step above this one, in the same program, that claims a job. NULL: there is none. */
static const struct instr *claim_above(const struct model_plan *plan, const struct instr *step)
{
    while (!step_claims_job(plan, step)) {
        if (step == plan->code || step->op == OP_END)
            return NULL;
        step--;
    }
    return step;
}

/* Whether the effect follows a claim, and stands inside an `if` of the user's that does not look at the job. */
static bool is_decided_by_data(const struct model_plan *plan, const struct instr *effect)
{
    const struct instr *claim = claim_above(plan, effect);
    if (claim == NULL)
        return false;
    for (const struct instr *step = claim; step < effect; step++) {
        const bool is_users_if = step_is_if(step) && !step_is_from_protocol(step);
        const bool guards_effect = is_users_if && effect < branches_of(plan, step).end;
        if (guards_effect && !reads_job(plan, step, claim))
            return true;
    }
    return false;
}

static int64_t count_jobs(const struct model_plan *plan)
{
    int64_t jobs = plan->n_jobs;
    for (uint32_t row = 0; row < plan->n_rows; row++)
        if (plan->tables[plan->rows[row].table].kind == TABLE_QUEUE && !is_spare_row(plan, row))
            jobs++;
    return jobs;
}

static bool is_effect_of_batch(const struct result_judge *j, const struct instr *effect, int64_t jobs)
{
    const int64_t total = result_effects(&j->calm, effect->text);
    const bool only_some_jobs_have_it = total > 0 && total < jobs;
    const bool ignores_effect_once = j->c->ignored_rules >> INV_EFFECT_ONCE & 1;
    const bool total_could_hide_repeat = total > 1 && ignores_effect_once;
    return only_some_jobs_have_it && !total_could_hide_repeat && is_decided_by_data(&j->c->model, effect);
}

bool find_effects_of_batches(struct result_judge *j)
{
    struct subjects *subjects = &j->subjects;
    const struct model_plan *plan = subjects->p;
    const int64_t jobs = count_jobs(plan);
    bool has_found = false;
    for (uint32_t pc = 0; pc < plan->n_code; pc++) {
        if (!(subjects->roles[pc] & STEP_KEYLESS_EFFECT) || !is_effect_of_batch(j, &plan->code[pc], jobs))
            continue;
        subjects->traits[subject_of_effect(subjects, plan->code[pc].text)] |= TRAIT_KEYS_VARY;
        has_found = true;
    }
    return has_found;
}
