/* SPDX-License-Identifier: MIT
 *
 * fuzz_shards.c - --shard, a range of the independent samples, and --merge, the union of such parts in any order.
 */
#include "reports/cli/fuzz_part.h"
#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

/* answer_limits() has the other reasons. */
#define UNSAID_BY_SEARCH                                                                           \
    (CAVEAT_BIT(CAVEAT_RESULT_OPEN) | CAVEAT_BIT(CAVEAT_UNANSWERED) | CAVEAT_BIT(CAVEAT_ALL_DIE) | \
     CAVEAT_BIT(CAVEAT_STOPPED))

/* "shards 3 to 5, 7 of 8 are missing". A file of an earlier version knows only its samples. */
static struct text missing_text(const struct shard *r)
{
    const uint64_t samples = r->samples - shard_set_size(&r->played);
    const uint32_t n = (uint32_t)r->shards;
    struct text list = {0};
    uint32_t count = 0;
    for (uint32_t i = 1, first = 1; i <= n + 1; i++) {
        const struct shard_range range = i <= n ? shard_samples(i, n, r->samples) : (struct shard_range){0};
        if (range.from < range.to && !shard_set_holds(&r->played, range))
            continue;
        SAY(&list, "[?[?, ]{}[? to {}]]", first<i, list.n> 0, first, first < i - 1, i - 1);
        count += i - first;
        first = i + 1;
    }
    return PHRASE("[?[shard[?s] {} of {}|{} of {} samples] [?is|are] missing]",
                  samples > 0 && r->own_run != OWN_RUN_FAILS, count > 1, list, n, samples, r->samples, count == 1);
}

/* The rules against a split-brain come first. */
static struct text rules_text(const struct shard *r)
{
    struct text strong = {0}, others = {0};
    for (uint32_t i = 0; i < r->n_findings; i++) {
        const char *name = r->findings[i].invariant;
        struct text *list = &others;
        for (rule_set left = STRONG_RULES; left != 0; left &= left - 1)
            list = strcmp(name, invariant_table[lowest_bit(left)].name) == 0 ? &strong : list;
        SAY(list, "[?[?, ]{:shown}]", i == 0 || strcmp(name, r->findings[i - 1].invariant) != 0, list->n > 0, name);
    }
    return PHRASE("{}[?, ]{}", strong, strong.n > 0 && others.n > 0, others);
}

/* A shard file has only a hash of the scenario and the options, so a merge cannot name them. */
static struct text shrink_advice(const struct options *o, const struct shard *r)
{
    const char *file = o->look.merge ? "FILE" : o->operand[0];
    const char *shard = o->output == NULL || strcmp(o->output, "-") == 0 ? "SHARD-FILE" : o->output;
    struct options of_shrink = *o;
    of_shrink.look.arms = 0;
    struct text t = PHRASE(PASTED "Next: {fencepost} shrink --case {}", r->case_name);
    looking_add_options(&t, &of_shrink);
    SAY(&t,
        "[? --] {:shell} {:shell}\n[?Give it the search's --set, --with, --without, --find and "
        "--rediscover.\n]",
        file[0] == '-' || shard[0] == '-', file, shard, o->look.merge);
    return t;
}

static int say_shards(const struct options *o, const struct shards *all)
{
    struct text t = front_report(2);
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < all->n; i++) {
        const struct shard *r = &all->row[i];
        const struct text missing = o->look.merge ? missing_text(r) : (struct text){0};
        const uint64_t endless = shard_set_size(&r->endless), n = shard_set_size(&r->played) - endless;
        if (o->look.merge) {
            looking_leave_status(standing_of_search(&r->not_judged));
            looking_leave_status(standing_of((struct case_facts){.is_unjudged = missing.n > 0}));
        }
        const bool asks = o->look.merge && !shard_fails(r) && caveats_count(&r->not_judged, QUESTION_CAVEATS) > 0;
        answer_add(ANSWER_VERDICT, r->case_name,
                   PHRASE("[?Found a violation[ of {}]|[?UNDECIDED: a question is open|Nothing found]]" IN_CASES
                          "[, but {}].[?| This is a sample, and no proof.]",
                          shard_fails(r), rules_text(r), asks, missing, shard_fails(r) || asks));
        answer_add_row(r->case_name, n, NULL, (struct text){0});
        answer_add(ANSWER_UNDECIDED, r->case_name,
                   PHRASE("{:shown}", caveats_reasons(&r->not_judged, shard_fails(r)  ? 0
                                                                      : o->look.merge ? ALL_CAVEATS
                                                                                      : UNSAID_BY_SEARCH)));
        answer_add(n == 0 ? ANSWER_UNDECIDED : ANSWER_NOTE, r->case_name,
                   PHRASE("[?{#further schedule|further schedules} did not finish]", endless > 0, endless));
        if (shard_fails(r))
            answer_add(ANSWER_NEXT, r->case_name, shrink_advice(o, r));
        else if (asks)
            answer_add(ANSWER_NEXT, r->case_name,
                       PHRASE("Next: `{fencepost} fuzz` of the scenario shows each question, and how to answer it.\n"));
        status = shard_fails(r) ? STATUS_FAILED : status;
    }
    answer_take(&t, o->verbose);
    SAY(&t, "[?Next: join all shards with `{fencepost} fuzz --merge`.\n]", status == STATUS_GOOD && !o->look.merge);
    status = front_worse(status, front_put_answer(&t, 2));
    text_free(&t);
    return status;
}

int fuzz_shards_put(const struct options *o, const struct shards *all)
{
    struct text out = {0};
    shards_print(all, &out);
    int status = out.failed ? front_no_memory() : write_result_file(o, out.bytes, out.n);
    text_free(&out);
    return front_worse(status, say_shards(o, all));
}

/* A shard file has only those limits that keep a search from passing, so the others are said here. */
static int answer_limits(const struct looked *k)
{
    const struct target *target = &k->cs.target;
    struct text details = {0};
    looking_add_open(&details, &k->cs, k->o, SEVERITY_NONE);
    looking_add_limits(&details, target);
    int status = looking_tell(target, k->o, &details);
    text_free(&details);
    return status;
}

/* With --find, the samples are played although the file's own run fails, for they may break other rules. */
static int play_shard(struct looked *k, struct shard *r)
{
    struct culprit c;
    if (search_calm_breaks(k->cs.search, &c))
        r->own_run = OWN_RUN_FAILS;
    if (shard_fails(r) && k->o->look.find == 0)
        return fuzz_complain_calm(k, c);
    k->cs.end = shard_fails(r) ? ROUND_MORE : policy_play_own_run(&k->cs, &c);
    looking_progress_end();
    if (k->cs.end == ROUND_FOUND)
        r->own_run = OWN_RUN_SEED + k->cs.failing_seed;
    if (k->cs.end == ROUND_NO_MEMORY || shard_play(r, k->cs.search, looking_stopped, &k->cs.end) != SHARD_OK)
        return front_no_memory();
    if (k->cs.end == ROUND_NO_MEMORY || k->cs.end == ROUND_BROKEN)
        return fuzz_complain_round(k);
    if (!shard_fails(r) && !looking_conclude(&k->cs, NULL))
        return front_no_memory();
    for (uint32_t i = 0; i < k->cs.target.not_judged.list.n; i++)
        shard_note(r, k->cs.target.not_judged.list.row[i]);
    return r->arena.failed ? front_no_memory() : answer_limits(k);
}

int fuzz_shard_case(struct loaded *l, uint32_t i, const struct options *o, void *all)
{
    struct looked k = {.cs = finding_search(o), .o = o};
    struct shard r = {0};
    struct keep_keys keys;
    int status = target_open_to_search(&k.cs.target, l, i, o);
    const struct scenario *s = k.cs.target.scenario;
    k.cs.samples = o->look.schedules;
    shard_options(shard_samples(o->look.shard, o->look.shards, k.cs.samples), &k.cs.how);
    if (status == STATUS_GOOD && !(policy_open(&k.cs) && fuzz_keys(s, o, &keys) &&
                                   shard_begin(&r, k.cs.search, scenario_title(s), keys, k.cs.samples) == SHARD_OK))
        status = front_no_memory();
    r.shards = o->look.shards;
    if (status == STATUS_GOOD)
        status = play_shard(&k, &r);
    const enum shard_result result = status <= STATUS_FAILED ? shards_add(all, &r) : SHARD_OK;
    shard_free(&r);
    policy_close(&k.cs);
    return result == SHARD_OK ? status : looking_complain_shard(l->file.path, 0, result);
}

static int merge_file(const char *path, struct shards *all)
{
    struct shards one = {0};
    char *bytes;
    size_t n;
    uint32_t line = 0;
    int error;
    enum file_problem problem = file_read(path, &bytes, &n, &error);
    if (problem != FILE_OK)
        return front_complain_file(path, problem, error);
    enum shard_result result = shards_read(bytes, n, &one, &line);
    result = result == SHARD_OK ? shards_merge(all, &one) : result;
    int status = result == SHARD_OK ? STATUS_GOOD : looking_complain_shard(path, line, result);
    shards_free(&one);
    free(bytes);
    return status;
}

/* Of --merge: what says how to search, or what of, has no meaning there. */
static int check_merge(const struct options *o)
{
    if (o->format == FORMAT_JSON)
        front_complain("--merge writes a shard file. Leave out --json");
    else if (o->look.searches_by != NULL)
        front_complain("--merge joins shard files and does not search. Leave out %s", o->look.searches_by);
    else
        return STATUS_GOOD;
    return STATUS_WRONG;
}

int fuzz_merge(const struct options *o)
{
    struct shards all = {0};
    int status = check_merge(o);
    if (status == STATUS_GOOD)
        status = looking_check_output(o);
    for (uint32_t i = 0; i < o->n_operands && status == STATUS_GOOD; i++)
        status = merge_file(o->operand[i], &all);
    if (status == STATUS_GOOD)
        status = fuzz_shards_put(o, &all);
    shards_free(&all);
    return looking_exit_status(status);
}
