/* SPDX-License-Identifier: MIT
 *
 * batch_effects.c - finds the side effects that belong to no single job. result_part.h defines the words.
 *
 * A side effect without a key counts for its worker's job. But in `if left = 0: effect "batch done"`, it falls to
 * whichever job ends last, and the reference runs take the jobs in one order only. So if data decides which jobs have
 * an effect, only its total is compared. effect-once still sees a job that has it twice.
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
    use->is_read |= !read.shared && read.first < use->job.first + use->job.n && use->job.first < read.first + read.n;
}

/* Whether the step follows a claim, and stands below an `if` that does not look at the job. */
static bool is_decided_by_data(const struct model_plan *p, uint32_t pc)
{
    uint32_t claim = pc;
    while (claim > 0 && p->code[claim].op != OP_END && !step_claims_job(p, &p->code[claim]))
        claim--;
    for (uint32_t at = claim; at < pc && step_claims_job(p, &p->code[claim]); at++) {
        struct job_use use = {.job = step_sets(p, &p->code[claim])};
        if (!step_is_if(&p->code[at]) || p->code[at].origin != 0 || branches_of(p, &p->code[at]).end <= &p->code[pc])
            continue;
        step_reads(p, &p->code[at], note_job_read, &use);
        if (!use.is_read)
            return true;
    }
    return false;
}

bool find_effects_of_batches(struct result_judge *j)
{
    struct subjects *x = &j->subjects;
    int64_t jobs = x->p->n_jobs;
    bool any = false;
    for (uint32_t row = 0; row < x->p->n_rows; row++)
        jobs += x->p->tables[x->p->rows[row].table].kind == TABLE_QUEUE && !is_spare_row(x->p, row);
    for (uint32_t pc = 0; pc < x->p->n_code && jobs > 1; pc++) {
        const struct instr *k = &x->p->code[pc];
        const int64_t total = x->roles[pc] & STEP_KEYLESS_EFFECT ? result_effects(&j->calm, k->text) : 0;
        const bool may_repeat = total > 1 && j->c->ignored_rules >> INV_EFFECT_ONCE & 1;
        if (total == 0 || total >= jobs || may_repeat || !is_decided_by_data(x->p, pc))
            continue;
        x->traits[subject_of_effect(x, k->text)] |= TRAIT_KEYS_VARY;
        any = true;
    }
    return any;
}
