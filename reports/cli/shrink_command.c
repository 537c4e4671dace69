/* SPDX-License-Identifier: MIT
 *
 * shrink_command.c - `fencepost shrink`: the smallest scenario that still breaks, from a file that breaks, from an
 * input of the fuzz target, or from a record of shards. And the forms of a finding, one into the other.
 */
#include "fuzz/saved/shard.h"
#include "fuzz/shrink/convert.h"
#include "fuzz/shrink/input.h"
#include "reports/search/finding.h"
#include "reports/search/seeds.h"
#include "reports/text/json.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/language/rewrite/design.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct shrinking {
    const struct options *o; /* &own */
    struct options own;      /* with the signs that the file's case names */
    struct loaded l;         /* borrowed by shrink_failing_seed() */
    uint32_t case_index;
    const struct compiled *listed; /* the case as it is written, if its faults were first reduced as a list */
    struct scenario *reduced;      /* then the file with the rest of them */
    struct target target;
    struct player *player;
    struct discovery d;
    uint64_t tried_strong; /* by the search that this finding is from */
    uint32_t left_out;     /* a line of the file whose fault is none of the schedule; 0: all are */
    const char *why;       /* it is none */
    char *bytes;           /* of the second operand; NULL: there is none */
    size_t n;
    bool is_of_seed;         /* the failure in those records is a seed, which the scenario now has */
    struct text json;        /* the beginning of its object */
    struct shards records;   /* what it is, if it is that */
    struct options for_harm; /* those of the search, if it has looked for harm unasked */
};

static void close_all(struct shrinking *k)
{
    player_free(k->player);
    target_close(&k->target);
    compiled_free(k->listed);
    scenario_free(k->reduced);
    shards_free(&k->records);
    free(k->bytes);
    text_free(&k->json);
}

/* --- what is to be shrunk ------------------------------------------------------------------------------------ */

/* The second operand. */
static int read_input(struct shrinking *k)
{
    const char *path = k->o->operand[1];
    uint32_t line = 0;
    int error;
    enum file_problem problem = file_read(path, &k->bytes, &k->n, &error);
    if (problem != FILE_OK)
        return front_complain_file(path, problem, error);
    enum shard_result result = shards_read(k->bytes, k->n, &k->records, &line);
    k->own.look.from_input = result == SHARD_FOREIGN;
    if (k->own.look.from_input)
        return STATUS_GOOD;
    if (result != SHARD_OK)
        return looking_complain_shard(path, line, result);
    if (k->records.n < 2 || k->o->n_cases > 0)
        return STATUS_GOOD;
    front_complain("%s: this shard file has %" PRIu32 " cases. Choose one with --case", path, k->records.n);
    return STATUS_WRONG;
}

/* Of --case, or of the record, or the only one, or the only one that says `violates`. */
static int find_case(struct shrinking *k)
{
    const struct scenario *s = k->l.scenario;
    const char *name = k->o->n_cases > 0 ? k->o->case_name[0] : k->records.n == 1 ? k->records.row[0].case_name : NULL;
    uint32_t n = scenario_cases(s), violates = 0;
    int32_t found = name != NULL ? scenario_case_find(s, name) : n == 1 ? 0 : -1;
    for (uint32_t i = 0; name == NULL && n > 1 && i < n; i++)
        if (scenario_case_violates(s, i) && violates++ == 0)
            found = (int32_t)i;
    if (found < 0 || violates > 1)
        return front_unknown_case(s, k->l.file.path, name);
    k->case_index = (uint32_t)found;
    return STATUS_GOOD;
}

/* Whether the schedule breaks something that is looked for: what, and by whom. False also without memory. */
static bool finds_break(struct shrinking *k, uint64_t wanted)
{
    k->player->wanted = wanted;
    bool played = player_play(k->player, &k->d.schedule);
    if (played && !k->player->found && k->bytes != NULL && k->target.sp->overlap_needs_harm) {
        k->target.sp->overlap_needs_harm = false; /* shards and inputs of earlier versions have harmless overlaps too */
        played = player_play(k->player, &k->d.schedule);
    }
    if (!played || !k->player->found)
        return false;
    k->d.culprit = k->player->culprit;
    k->d.schedule = k->player->made;
    return true;
}

static int complain_whole(const struct shrinking *k)
{
    const char *named = k->o->look.find != 0 ? " that --find names" : "";
    if (k->left_out > 0)
        front_complain("%s: case %s breaks nothing%s without the fault of line %" PRIu32
                       ". A search cannot add that fault: %s",
                       k->l.file.path, k->target.name, named, k->left_out, k->why);
    else
        front_complain("%s: case %s breaks nothing%s, so there is nothing to shrink", k->l.file.path, k->target.name,
                       named);
    return STATUS_WRONG;
}

/* The file's own fault lines become the schedule of a space without them; strip: all, or all but those with a date.
 * *breaks: as they do in the file. */
static int from_lines(struct shrinking *k, const struct compiled *c, enum strip_may strip, bool *breaks)
{
    struct converted from;
    struct options o = *k->o;
    uint64_t wanted = 0;
    player_free(k->player);
    k->player = NULL;
    target_close(&k->target);
    /* A fuzzer input names places on the menu of --rediscover. */
    o.look.rediscover = 1 + (strip == STRIP_KINDS && !o.look.to_input ? STRIP_MILDER : strip);
    o.look.faults_given = !o.look.to_input;
    int status = target_open(&k->target, &k->l, k->case_index, &o);
    if (status == STATUS_GOOD && k->target.sp->lacks_menu) /* no schedule can name them, so they stay a list */
        return status;
    if (status == STATUS_GOOD && !convert_from_file(k->target.sp, c, true, &from))
        status = front_no_memory();
    if (status != STATUS_GOOD)
        return status;
    k->player = player_new(k->target.sp, k->target.wanted); /* behind what was brought in */
    if (k->player == NULL)
        return front_no_memory();
    k->d.schedule = from.schedule;
    k->left_out = from.line;
    k->why = from.why;
    for (uint32_t i = 0; i < c->n_expected && k->o->look.find == 0; i++)
        wanted |= c->expected[i].rules;
    *breaks = finds_break(k, k->target.wanted | wanted);
    if (!*breaks && k->player->recovers && !k->target.goal.harm) { /* the user's own run fails at the user's own end */
        k->target.sp->settling = SETTLES_NOTHING;
        *breaks = finds_break(k, k->target.wanted | wanted);
    }
    return STATUS_GOOD;
}

/* An input of the fuzz target: the scenario that it was made for stands before it. */
static int from_input(struct shrinking *k)
{
    const uint8_t *bytes = (const uint8_t *)k->bytes;
    const char *wrong = input_problem(k->target.sp, bytes, k->n);
    if (wrong != NULL) {
        front_complain("%s: %s", k->o->operand[1], wrong);
        return STATUS_WRONG;
    }
    (void)input_read(k->target.sp, bytes, k->n, &k->d.schedule);
    k->player->low_addresses = true;
    int status = finds_break(k, k->target.wanted) ? STATUS_GOOD : complain_whole(k);
    k->player->low_addresses = false;
    return status;
}

/* What a record names: see player.h. */
static uint64_t bit_named(const struct space *sp, const char *name)
{
    uint32_t rule = rule_named(&sp->c.model, name);
    return rule == NONE32 ? ALWAYS_WANTED | ERRORS_WANTED : UINT64_C(1) << rule;
}

/* The first one that breaks one of these rules. */
static bool takes_finding(struct shrinking *k, const struct shard *r, rule_set rules)
{
    for (uint32_t i = 0; i < r->n_findings; i++) {
        k->d.schedule = r->findings[i].schedule;
        uint64_t wanted = rules & bit_named(k->target.sp, r->findings[i].invariant);
        for (uint32_t f = 0; f < k->d.schedule.n; f++) {
            wanted = k->d.schedule.row[f].fault < k->target.sp->n_offers ? wanted : 0;
            k->d.schedule.row[f].fault += k->target.sp->own;
        }
        k->d.schedule = schedule_mapped(k->target.sp, &k->d.schedule, step_from_stored);
        if (wanted != 0 && finds_break(k, wanted))
            return true;
    }
    k->d.schedule.n = 0;
    return false;
}

/* The record of the search that has this case and these options, or NULL. */
static const struct shard *record_of_target(const struct shrinking *k)
{
    for (uint32_t i = 0; i < k->records.n; i++)
        if (k->records.row[i].key == k->target.sp->key)
            return &k->records.row[i];
    return NULL;
}

static int from_record(struct shrinking *k)
{
    const struct shard *r = record_of_target(k);
    if (r == NULL) {
        front_complain("%s: this shard has another case or other options. Use those of its search", k->o->operand[1]);
        return STATUS_WRONG;
    }
    if (asks_for_split_brain(k->target.goal.rules) && takes_finding(k, r, STRONG_RULES))
        return STATUS_GOOD;
    k->is_of_seed = r->own_run >= OWN_RUN_SEED;
    if (k->is_of_seed)
        scenario_set_seed(k->l.scenario, &(uint64_t){r->own_run - OWN_RUN_SEED});
    if (k->is_of_seed || (r->own_run == OWN_RUN_FAILS && finds_break(k, k->target.wanted)))
        return STATUS_GOOD;
    if (takes_finding(k, r, k->target.goal.rules & k->target.wanted)) /* what --find names comes before other harm */
        return STATUS_GOOD;
    return takes_finding(k, r, k->target.wanted) ? STATUS_GOOD : complain_whole(k);
}

static int from_second(struct shrinking *k)
{
    int status = target_open(&k->target, &k->l, k->case_index, k->o);
    if (status == STATUS_GOOD && k->records.n > 0 && record_of_target(k) == NULL &&
        scenario_case_violates(k->l.scenario, k->case_index)) { /* see struct chosen_cases */
        k->for_harm = options_for_harm(k->o);
        k->o = &k->for_harm;
        target_close(&k->target);
        status = target_open(&k->target, &k->l, k->case_index, k->o);
    }
    if (status != STATUS_GOOD)
        return status;
    k->player = player_new(k->target.sp, k->target.wanted);
    if (k->player == NULL)
        return front_no_memory();
    return k->records.n > 0 ? from_record(k) : from_input(k);
}

/* --- the result ------------------------------------------------------------------------------------------------- */

/* A record names a place on the menu: a fault that the menu does not have just so cannot be said, and an input without
 * it would be another run. Complains of each. */
static int check_menu(const struct shrinking *k, const struct schedule *s)
{
    const struct space *sp = k->target.sp;
    struct found_lines lines;
    int status = STATUS_GOOD;
    if (k->o->look.as_is && k->left_out > 0) {
        front_complain("%s:%" PRIu32 ": a fuzzer input cannot express this fault: %s", k->l.file.path, k->left_out,
                       k->why);
        status = STATUS_WRONG;
    }
    if (!found_lines(k->player, s, &lines)) {
        found_free(&lines);
        return front_no_memory();
    }
    for (uint32_t i = 0; i < lines.n; i++) {
        struct step step = lines.made.row[i];
        if (step.fault < sp->room && (step.size <= offer_of(sp, step.fault)->most || step_is_timing(sp, step)))
            continue;
        front_complain("%s: case %s: a fuzzer input cannot express '%s': it is not a possible fault of this case",
                       k->l.file.path, k->target.name, lines.line[i]);
        status = STATUS_WRONG;
    }
    found_free(&lines);
    return status;
}

static int put_input(const struct shrinking *k, const struct schedule *s)
{
    uint8_t bytes[INPUT_MAX];
    int status = check_menu(k, s);
    if (status != STATUS_GOOD)
        return status;
    return write_result_file(k->o, (const char *)bytes, input_write(k->target.sp, s, bytes, sizeof bytes));
}

static int put_file(const struct shrinking *k, const struct shrunk *z, const struct shrink_options *so)
{
    const struct finding_told f = {.target = &k->target,
                                   .o = k->o,
                                   .player = k->player,
                                   .z = z,
                                   .so = so,
                                   .tried_strong = k->tried_strong,
                                   .says_size = k->bytes == NULL};
    bool json = k->o->format == FORMAT_JSON;
    struct text t = front_report(json ? 1 : 2);
    SAY(&t, "[?{}]", json, &k->json);
    if (!json && k->listed != NULL && k->listed->sim.is_seeded)
        SAY(&t, "This was shrunk from the run with seed {}.\n", k->listed->sim.seed);
    int status = finding_put(&f, &t);
    text_free(&t);
    return status;
}

/* libFuzzer stops at its first finding, and a shard only takes samples. So their search goes on here. A file is only
 * played. False: no memory. */
static bool prefer_strong(struct shrinking *k)
{
    const ns limit = time_limit;
    struct case_search cs = finding_search(k->o);
    cs.target = k->target;
    if (k->bytes == NULL || k->is_of_seed || k->o->look.as_is)
        cs.how.schedules = 0;
    const bool good = policy_prefer_strong(&cs, k->player, &k->d);
    k->tried_strong += cs.tried_strong;
    time_limit = limit;
    return good;
}

static int put_shrunk(struct shrinking *k)
{
    struct shrink_options so = finding_shrinks(k->o);
    struct shrunk *z = malloc(sizeof *z);
    so.as_is = k->o->look.as_is;
    so.chosen = true;
    so.widens = k->bytes != NULL ||
                (k->listed != NULL && chooses_faults(k->listed)); /* faults that a person placed stay where they are */
    so.replays = so.as_is ? 0 : so.replays;
    if (z == NULL || !prefer_strong(k) || !policy_shrink_given(k->player, &so, &k->d, z)) {
        free(z);
        return front_no_memory();
    }
    looking_progress_end();
    int status = k->o->look.to_input ? put_input(k, &z->schedule) : put_file(k, z, &so);
    free(z);
    return status;
}

/* --- the faults of the file ------------------------------------------------------------------------------------- */

static bool fits_schedule(const struct sim_plan *plan)
{
    bool fits = plan->n_faults <= SCHEDULE_MAX;
    for (uint32_t i = 0; i < plan->n_faults; i++)
        fits &= plan->faults[i].what == 0 && plan->faults[i].kind != FAULT_SLOW_LINK &&
                plan->faults[i].a.n <= CONVERT_IDS_MAX && plan->faults[i].b.n <= CONVERT_IDS_MAX;
    for (uint32_t i = 0; i < plan->n_triggers; i++)
        fits &= plan->triggers[i].what == 0 || plan->triggers[i].fault == NONE32;
    return fits;
}

/* Makes the rest of a list the schedule. *breaks: that has worked. */
static int from_reduced(struct shrinking *k, const struct fault_list *list, const char **lines, bool *breaks)
{
    static struct diags diags;
    const bool has_end = list->end.horizon != NS_NEVER;
    struct text until = PHRASE("[?until {:duration}][? exactly]", has_end, list->end.horizon,
                               list->sp->whole->lasts_until > 0);
    size_t length;
    lines[list->all.n] = text_c(&until);
    char *text = design_with_faults(k->l.scenario, list->written->name, lines, has_end ? list->all.n + 1 : list->all.n,
                                    &length);
    if (text != NULL)
        k->reduced = scenario_parse_loosely(text, length, k->l.file.path, k->o->setting, k->o->n_settings,
                                            file_read_used, &diags);
    free(text);
    text_free(&until);
    const struct compiled *c = k->reduced == NULL ? NULL
                                                  : scenario_compile(k->reduced, k->case_index, list->written->without,
                                                                     list->written->put_back, &diags);
    int status = STATUS_GOOD;
    if (c != NULL && fits_schedule(&c->sim)) {
        k->l.file.scenario = k->l.scenario = k->reduced;
        status = from_lines(k, c, STRIP_KINDS, breaks);
        *breaks = *breaks && finds_break(k, RULE_BIT(list->failure.rule));
    }
    compiled_free(c);
    return status;
}

static int put_list(struct shrinking *k, const struct target *whole, struct fault_list *list)
{
    const bool reduces = !k->o->look.as_is;
    bool breaks = false;
    if (reduces && !list->fails) {
        k->target.name = whole->name;
        return complain_whole(k);
    }
    int status = STATUS_GOOD;
    if (reduces && !policy_shrink_list(list))
        return front_no_memory();
    const char **lines = fault_list_lines(list);
    if (reduces && lines != NULL && list->all.n <= SCHEDULE_MAX && list->tied.n == 0 &&
        list->failure_events < USUAL_EVENTS / 4)
        status = from_reduced(k, list, lines, &breaks);
    if (status == STATUS_GOOD && !breaks && k->o->look.to_input) {
        front_complain("%s: case %s: a fuzzer input cannot express these faults", k->l.file.path, whole->name);
        return STATUS_WRONG;
    }
    if (status != STATUS_GOOD)
        return status;
    return breaks ? put_shrunk(k) : seeds_put_list(whole, k->o, list, lines, &k->json);
}

static int shrink_list(struct shrinking *k)
{
    struct target whole;
    struct fault_list list = {0};
    struct options o = *k->o;
    o.look.faults_given = true;
    int status = target_open(&whole, &k->l, k->case_index, &o);
    if (status == STATUS_GOOD)
        k->listed = front_compile(&k->l, k->case_index, whole.without, whole.put_back, &status);
    if (k->listed != NULL) {
        status = fault_list_record(&list, k->listed, whole.sp, whole.wanted) ? put_list(k, &whole, &list)
                                                                             : front_no_memory();
    }
    arena_free(&list.arena);
    target_close(&whole);
    return status;
}

static int shrink_file(struct shrinking *k)
{
    int status = STATUS_GOOD;
    bool breaks = false;
    const struct compiled *c = front_compile(&k->l, k->case_index, 0, 0, &status);
    if (c == NULL)
        return status;
    for (uint32_t i = 0; i < c->n_expected && k->o->look.find == 0; i++)
        k->own.look.signs |= c->signs & c->expected[i].rules;
    if (c->sim.is_seeded)
        JSON_FIELDS(&k->json, "run_seed", c->sim.seed);
    if (chooses_faults(c) || !fits_schedule(&c->sim)) {
        compiled_free(c);
        return shrink_list(k);
    }
    status = from_lines(k, c, STRIP_KINDS, &breaks);
    if (status == STATUS_GOOD && !breaks &&
        !k->target.sp->lacks_menu) /* times matter: those that a person chose stay */
        status = from_lines(k, c, STRIP_LOOSE, &breaks);
    if (status == STATUS_GOOD)
        status = breaks ? put_shrunk(k) : k->target.sp->lacks_menu ? shrink_list(k) : complain_whole(k);
    compiled_free(c);
    return status;
}

int shrink_failing_seed(const struct case_search *search, const struct options *o, struct text *json)
{
    const struct target *t = &search->target;
    struct shrinking k = {.o = &k.own, .own = *o, .l = *t->l, .case_index = t->case_index};
    k.json = json != NULL ? *json : k.json;
    k.tried_strong = search->tried_strong;
    k.own.look.phases = false;
    scenario_set_seed(t->written, &search->failing_seed);
    const int status = shrink_file(&k);
    close_all(&k);
    scenario_set_seed(t->written, NULL);
    return status == STATUS_BROKEN ? status : STATUS_FAILED;
}

static int shrink_operands(struct shrinking *k)
{
    const struct loaded whole = k->l; /* shrinking a list replaces the scenario */
    JSON_BEGIN(&k->json, "file", whole.file.path, "case", scenario_case_name(whole.scenario, k->case_index));
    int status = k->o->n_operands == 2 ? from_second(k) : STATUS_GOOD;
    if (status == STATUS_GOOD)
        status = k->o->n_operands == 2 && !k->is_of_seed ? put_shrunk(k) : shrink_file(k);
    k->l = whole;
    return status;
}

int command_shrink(const struct options *o)
{
    struct shrinking *k = calloc(1, sizeof *k);
    if (k == NULL)
        return front_no_memory();
    k->own = *o;
    k->o = &k->own;
    int status = STATUS_GOOD;
    if (o->n_operands > 2) {
        front_complain(
            "shrink takes one or two files (a scenario, then a fuzzer input or a shard file), but got %" PRIu32,
            o->n_operands);
        status = STATUS_WRONG;
    } else if (o->n_operands < 2 && o->look.rediscover > 0) {
        front_complain("--rediscover needs a fuzzer input or a shard file after the scenario");
        status = STATUS_WRONG;
    } else if (o->look.to_input && o->format == FORMAT_JSON) {
        front_complain("--to-input writes a fuzzer input. Leave out --json");
        status = STATUS_WRONG;
    }
    if (status == STATUS_GOOD)
        status = looking_check_output(o);
    if (status == STATUS_GOOD)
        status = front_load(&k->l, o->operand[0], o);
    if (status == STATUS_GOOD && o->n_operands == 2)
        status = read_input(k);
    if (status == STATUS_GOOD)
        status = find_case(k);
    interrupt_listen();
    if (status == STATUS_GOOD)
        status = shrink_operands(k);
    close_all(k);
    front_unload(&k->l);
    free(k);
    looking_die();
    return status;
}
