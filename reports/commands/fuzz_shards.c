/* SPDX-License-Identifier: MIT
 *
 * fuzz_shards.c - --shard, a range of the independent samples, and --merge, the union of such parts in any order.
 */
#include "reports/commands/fuzz_part.h"
#include "reports/text/template.h"

#include <stdlib.h>

static int say_shards(const struct options *o, const struct shards *all)
{
    struct text t = front_report(2);
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < all->n; i++) {
        char statement[256];
        (void)shard_statement(&all->row[i], statement, sizeof statement);
        answer_add(ANSWER_VERDICT, all->row[i].case_name, PHRASE("{}", statement));
        status = all->row[i].n_findings > 0 ? STATUS_FAILED : status;
    }
    for (uint32_t i = 0; i < all->n; i++) {
        answer_add(ANSWER_LEFT_OUT, all->row[i].case_name,
                   PHRASE("[?what each shard said that it left out]", o->look.merge && status == STATUS_GOOD));
        answer_add(
            ANSWER_NEXT, all->row[i].case_name,
            PHRASE(
                "[?to get the failure as a scenario, run `{fencepost} shrink FILE SHARD-FILE`|[?join all shards with "
                "`{fencepost} fuzz --merge`]]",
                status == STATUS_FAILED, !o->look.merge));
    }
    answer_take(&t, false);
    status = front_worse(status, front_put_complaint(&t));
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

/* A shard file does not know its limits, so they are said here. */
static int answer_limits(const struct looked *k, bool has_findings)
{
    const struct target *target = &k->cs.target;
    struct text first = {0}, details = {0};
    if (!has_findings)
        looking_add_seen(&details, target, k->o, find_uncounted(&k->cs, NONE32, k->cs.search->steps));
    looking_add_first_limits(&first, target, (struct text){0});
    answer_add(ANSWER_LEFT_OUT, target->name, PHRASE("all other schedules (a sample is no proof){}", first));
    looking_add_limits(&details, target);
    int status = details.failed ? front_no_memory() : STATUS_GOOD;
    text_free(&details);
    return status;
}

int fuzz_shard_case(struct loaded *l, uint32_t i, const struct options *o, void *all)
{
    struct looked k = {.cs = finding_search(o), .o = o};
    struct shard r = {0};
    struct culprit c;
    struct keep_keys scenario;
    int status = target_open_to_search(&k.cs.target, l, i, o);
    shard_options(shard_samples(o->look.shard, o->look.shards, o->look.schedules), &k.cs.how);
    if (status == STATUS_GOOD && !policy_open(&k.cs))
        status = front_no_memory();
    /* With --find the samples are played anyway, so that the shard file has the finding for --merge. */
    if (status == STATUS_GOOD && o->look.find == 0 && search_calm_breaks(k.cs.search, &c)) {
        status = fuzz_complain_calm(&k, c);
    } else if (status == STATUS_GOOD) {
        enum shard_result result = SHARD_NO_MEMORY;
        if (keep_scenario(k.cs.target.scenario, o->setting, o->n_settings, front_without(o, k.cs.target.scenario),
                          front_put_back(o, k.cs.target.scenario), target_signs(o), &scenario))
            result = shard_begin(&r, k.cs.search, scenario_title(k.cs.target.scenario), scenario, o->look.schedules);
        if (result == SHARD_OK)
            result = shard_play(&r, k.cs.search, looking_stopped, &k.cs.end);
        const bool has_findings = r.n_findings > 0;
        if (result == SHARD_OK)
            result = shards_add(all, &r);
        status = result != SHARD_OK ? looking_complain_shard(l->file.path, 0, result)
                 : k.cs.end == ROUND_NO_MEMORY || k.cs.end == ROUND_BROKEN ? fuzz_complain_round(&k)
                                                                           : answer_limits(&k, has_findings);
    }
    shard_free(&r);
    policy_close(&k.cs);
    return status;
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
    return status;
}
