/* SPDX-License-Identifier: MIT
 *
 * schedule_fuzz.c - schedules of one scenario under libFuzzer: an input is a list of deviations (input.h), what guides
 * the fuzzer is which abstract states a run reaches, and a finding is a run that breaks an invariant.
 *
 *     FENCEPOST_SCENARIO  the file; not set: the scenario below, so that the target runs from any folder
 *     FENCEPOST_CASE      its case; not set: the first that says `holds`, or the first
 *     FENCEPOST_WITHOUT   gates that are taken away, separated by commas
 *     FENCEPOST_FIND      rules to look for, as --find takes them, separated by commas; not set: those of the verdict
 *     FENCEPOST_REDISCOVER  `kinds` or `all`, as --rediscover takes them: the case's own faults are removed
 *     FENCEPOST_SEEDS     a folder: the first inputs of this case are written into it, and nothing is fuzzed
 *     FENCEPOST_EXECUTED  a file: every input that is played is written into it, its length first
 *     FENCEPOST_REPLAY    such a file: its inputs are played in a plain loop, and nothing is fuzzed
 *     FENCEPOST_GO_ON     a finding ends nothing: to measure what inputs cost
 *     FENCEPOST_BLIND     libFuzzer is not told of states: to measure what they are worth
 *     FENCEPOST_FORGETFUL nothing is remembered from one input to the next (feed.h)
 *
 * The simulator need not be instrumented: the states are told through an array of the section that libFuzzer adds to
 * its own counters. Each invariant has a function of its own to abort in, so that crashes are grouped by it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "fuzz/libfuzzer/feed.h"
#include "fuzz/saved/corpus.h"
#include "fuzz/schedules/found.h"
#include "fuzz/schedules/split_brain.h"
#include "fuzz/search/policy.h"
#include "fuzz/search/strip.h"
#include "model/queries/sometimes.h"
#include "scenarios/src/files/encoding.h"

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max_size, unsigned seed);
size_t LLVMFuzzerCustomCrossOver(const uint8_t *data1, size_t size1, const uint8_t *data2, size_t size2, uint8_t *out,
                                 size_t max_out_size, unsigned seed);

static const char built_in[] = "fencepost 1\n"
                               "scenario \"Five voters, a store and two clients\"\n"
                               "  lesson \"A store that looks at tokens needs nobody's clock.\"\n"
                               "\n"
                               "case fenced holds\n"
                               "\n"
                               "lock leader quorum voters 5 ttl 10s\n"
                               "store ledger\n"
                               "node w1 w2\n"
                               "\n"
                               "w1, w2:\n"
                               "  repeat 2:\n"
                               "    acquire leader\n"
                               "    keep leader\n"
                               "    work 4s\n"
                               "    write ledger me\n"
                               "    release leader\n"
                               "    wait 1s\n"
                               "\n"
                               "may pause up to 30s\n"
                               "may crash\n"
                               "may partition\n"
                               "may delay up to 30s\n"
                               "may drop\n"
                               "may duplicate up to 30s\n";

/* --- states, as libFuzzer sees them ---------------------------------------------------------------- */

#if defined(__linux__) || defined(__FreeBSD__)
#define EXTRA_COUNTERS __attribute__((used, section("__libfuzzer_extra_counters")))
#else
#define EXTRA_COUNTERS __attribute__((used))
#endif
EXTRA_COUNTERS static uint8_t reached[ABSTRACT_SLOTS];

/* On macOS libFuzzer reads no such section. There the array is registered as the counters of one more module, which
 * needs a table with an address and flags for each counter. Only a build for libFuzzer has these functions. */
static void register_marks(void)
{
#ifdef __APPLE__
#if __has_feature(coverage_sanitizer)
    void __sanitizer_cov_8bit_counters_init(uint8_t *, uint8_t *);
    void __sanitizer_cov_pcs_init(const uintptr_t *, const uintptr_t *);
    static uintptr_t table[2 * ABSTRACT_SLOTS];
    __sanitizer_cov_8bit_counters_init(reached, reached + ABSTRACT_SLOTS);
    __sanitizer_cov_pcs_init(table, table + sizeof table / sizeof *table);
#endif
#endif
}

static bool has_mutated; /* only libFuzzer calls the mutator, and other engines never read the array */

/* libFuzzer clears all counters that it reads before each input. So a mark that is still there was never seen. */
static void warn_if_unread(uint16_t slot)
{
    static int32_t marked = -1;
    static bool warned;
    if (has_mutated && !warned && marked >= 0 && reached[marked] != 0) {
        fprintf(stderr, "schedule: warning: this libFuzzer does not read the simulator's states, so nothing guides it. "
                        "Use `fencepost fuzz` instead\n");
        warned = true;
    }
    marked = slot;
}

static void mark(const uint16_t *slots, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++)
        reached[slots[i]] = 1;
}

/* An array that is written and never read is a thing that compilers take away, and a search without it is blind. */
static void check_marks(void)
{
    static const uint16_t last[] = {ABSTRACT_SLOTS - 1};
    volatile const uint8_t *seen = reached;
    mark(last, 1);
    if (seen[ABSTRACT_SLOTS - 1] != 1) {
        fprintf(stderr, "schedule: states are marked, and the array stays as it was\n");
        exit(3);
    }
    reached[ABSTRACT_SLOTS - 1] = 0;
}

/* --- set-up ------------------------------------------------------------------------------------------- */

static struct scenario *scenario;
static uint32_t case_index;
static struct space *space;
static struct case_search search; /* libFuzzer takes the place of its samples */
static uint64_t sometimes[SOMETIMES_MAX];
static struct feed *feed;
static FILE *executed;
static bool goes_on, blind;

[[noreturn]] static void give_up(const char *what, const char *more)
{
    fprintf(stderr, "schedule: %s%s%s\n", what, more[0] == '\0' ? "" : ": ", more);
    exit(3);
}

static const char *setting(const char *name)
{
    const char *value = getenv(name);
    return value == NULL || value[0] == '\0' ? NULL : value;
}

static void read_scenario(void)
{
    const char *path = setting("FENCEPOST_SCENARIO");
    struct diags diags = {0};
    char *text = NULL;
    size_t n = 0;
    int error = 0;
    enum file_problem problem = path == NULL ? FILE_OK : file_read_text(path, &text, &n, &error);
    if (problem != FILE_OK)
        give_up(path, file_problem_text(problem, error));
    scenario = path == NULL ? scenario_parse(built_in, sizeof built_in - 1, "built-in", NULL, 0, &diags)
                            : scenario_parse_using(text, n, path, NULL, 0, file_read_used, &diags);
    free(text);
    if (scenario == NULL)
        give_up(path == NULL ? "built-in" : path, diags.n > 0 ? diags.row[0].text : "no memory");
}

static uint32_t find_case(void)
{
    const char *name = setting("FENCEPOST_CASE");
    int32_t named = name == NULL ? -1 : scenario_case_find(scenario, name);
    if (name != NULL && named < 0)
        give_up("no such case", name);
    for (uint32_t i = 0; name == NULL && i < scenario_cases(scenario); i++)
        if (!scenario_case_violates(scenario, i))
            return i;
    return named < 0 ? 0 : (uint32_t)named;
}

/* Replaces the scenario by its one case without faults, as `fencepost shrink --rediscover` does for the inputs. */
static void remove_own_faults(const char *how)
{
    struct diags diags = {0};
    enum strip_may may;
    uint32_t faults;
    if (!rediscovery_named(how, &may))
        give_up("FENCEPOST_REDISCOVER takes " REDISCOVERY_CHOICES ", not", how);
    struct scenario *stripped = strip_faults(scenario, case_index, may, &faults, &diags);
    if (stripped == NULL)
        give_up("the case does not compile", diags.n > 0 ? diags.row[0].text : "no memory");
    scenario = search.target.stripped = stripped;
    case_index = 0;
}

static uint32_t find_gates(void)
{
    const char *names = setting("FENCEPOST_WITHOUT");
    uint32_t bits = 0;
    while (names != NULL && *names != '\0') {
        size_t n = strcspn(names, ",");
        char name[GATE_NAME_MAX + 2];
        (void)snprintf(name, sizeof name, "%.*s", (int)n, names);
        int32_t gate = gate_find(scenario_gates(scenario), name);
        if (gate < 0)
            give_up("no such safeguard in", names);
        bits |= UINT32_C(1) << gate;
        names += n + (names[n] == ',');
    }
    return bits;
}

static struct goal find_goal(void)
{
    const char *names = setting("FENCEPOST_FIND");
    struct diags diags = {0};
    struct goal goal = {0};
    if (names == NULL)
        return goal;
    const struct compiled *c = scenario_compile(scenario, case_index, find_gates(), 0, &diags);
    if (c == NULL)
        give_up("the case does not compile", diags.n > 0 ? diags.row[0].text : "no memory");
    while (*names != '\0') {
        size_t n = strcspn(names, ",");
        char name[256];
        (void)snprintf(name, sizeof name, "%.*s", (int)n, names);
        if (!goal_add(&goal, &c->model, name))
            give_up("no such rule", name);
        if (rule_named(&c->model, name) != NONE32)
            goal.signs |= RULE_BIT(rule_named(&c->model, name)) & OVERLAP_RULES;
        names += n + (names[n] == ',');
    }
    if (goal.rules & c->model.hidden_rules)
        give_up("the file ignores a rule that is looked for; remove its `ignore rule` line", "");
    if (goal_is_about_leaders(&goal) && !can_have_split_brain(&c->model))
        give_up(NOTHING_CAN_LEAD, "");
    compiled_free(c);
    return goal;
}

static const char *const problem_text[] = {
    [SPACE_OK] = "",
    [SPACE_NO_MEMORY] = "no memory",
    [SPACE_PROBLEM] = "the case does not compile",
    [SPACE_NOTHING] = "nothing may go wrong",
    [SPACE_TOO_MUCH] = "too much may go wrong: name less in `may` lines",
    [SPACE_ENDLESS] = "the fault-free run comes to no end",
};

static void play_calm(void)
{
    if (feed_input(feed, NULL, 0) != FED_RUN)
        give_up("no memory", "");
    if (feed_player(feed)->found && setting("FENCEPOST_FIND") == NULL) /* else the empty input is the finding */
        give_up("nothing needs to go wrong: the fault-free run breaks",
                culprit_name(space, feed_player(feed)->culprit));
    struct culprit what;
    const enum round_end end = feed_player(feed)->found ? ROUND_MORE : policy_play_own_run(&search, &what);
    if (end == ROUND_NO_MEMORY)
        give_up("no memory", "");
    if (end == ROUND_FOUND) /* no input can stand for a seed */
        give_up("nothing needs to go wrong: the file's own seeded run breaks", culprit_name(space, what));
}

/* `make fuzz` takes its exit status from these words. libFuzzer's own status says only whether there was a finding. */
static void say_unjudged(void)
{
    struct target *t = &search.target;
    target_note_questions(t, space->seen & target_questions(t));
    if (!target_list_unjudged(t) || standing_of_search(&t->not_judged) == STANDING_PASSES)
        return;
    struct text why = caveats_reasons(&t->not_judged, ALL_CAVEATS);
    const bool fails = standing_of_search(&t->not_judged) == STANDING_FAILS;
    fprintf(stderr, "schedule: %s: %s\n", fails ? "not as expected" : "not judged in full", text_c(&why));
    text_free(&why);
}

static void set_up(void)
{
    struct diags diags = {0};
    const char *rediscover = setting("FENCEPOST_REDISCOVER");
    read_scenario();
    case_index = find_case();
    struct target *t = &search.target;
    *t = (struct target){
        .written = scenario, .name = scenario_case_name(scenario, case_index), .without = find_gates()};
    if (rediscover != NULL)
        remove_own_faults(rediscover);
    t->goal = goal_of_inputs(find_goal());
    if (!target_predict(t))
        give_up(problem_text[SPACE_PROBLEM], "");
    enum space_problem problem = goal_open(&t->goal, scenario, case_index, find_gates(), 0, &diags, &space, &t->wanted);
    if (problem != SPACE_OK)
        give_up(problem_text[problem], diags.n > 0 ? diags.row[0].text : "");
    feed = feed_new(space, setting("FENCEPOST_FORGETFUL") == NULL);
    uint8_t *ran = arena_alloc(&space->arena, ran_bytes(&space->c.model));
    if (feed == NULL || ran == NULL)
        give_up("no memory", "");
    feed_player(feed)->wanted = t->wanted;
    t->ran = feed_player(feed)->run->model.ran = ran;
    t->sometimes = sometimes;
    t->sp = space;
    check_marks();
    register_marks();
    play_calm();
    fprintf(stderr,
            "schedule: case %s, %u candidate faults, %u events, space %016llx, %u states in an array of %zu bytes\n",
            space->c.name, space->n_offers, (unsigned)space->calm_steps, (unsigned long long)space->key,
            feed_player(feed)->n_slots, sizeof reached);
}

/* --- a plain loop, to compare with -------------------------------------------------------------------- */

static void write_executed(const uint8_t *data, size_t n)
{
    uint8_t head[2] = {(uint8_t)n, (uint8_t)(n >> 8)};
    if (fwrite(head, 1, 2, executed) != 2 || fwrite(data, 1, n, executed) != n)
        give_up("cannot write what is executed", "");
}

/* No states, no libFuzzer, no mutation: read, play, judge, the next. */
static void replay(const char *path)
{
    struct player *p = player_new(space, feed_player(feed)->wanted);
    uint8_t head[2], data[INPUT_MAX];
    struct schedule s;
    unsigned long long n = 0, found = 0;
    FILE *f = fopen(path, "rb");
    if (f == NULL || p == NULL)
        give_up("cannot replay", path);
    p->low_addresses = true;
    while (fread(head, 1, 2, f) == 2) {
        size_t size = (size_t)head[0] | (size_t)head[1] << 8;
        if (size > sizeof data || fread(data, 1, size, f) != size || !input_read(space, data, size, &s))
            give_up("this is no list of inputs", path);
        if (!player_play(p, &s))
            give_up("no memory", "");
        found += p->found;
        n++;
    }
    fclose(f);
    before_io();
    printf("replayed %llu schedules, %llu events, %llu findings\n", n, (unsigned long long)p->steps_played, found);
    player_free(p);
}

static void do_instead(void)
{
    const char *seeds = setting("FENCEPOST_SEEDS"), *list = setting("FENCEPOST_REPLAY");
    if (seeds != NULL && !corpus_seeds(space, NULL, seeds))
        give_up("cannot write first inputs into", seeds);
    if (list != NULL)
        replay(list);
    if (seeds != NULL || list != NULL)
        exit(0);
    goes_on = setting("FENCEPOST_GO_ON") != NULL;
    blind = setting("FENCEPOST_BLIND") != NULL;
    const char *path = setting("FENCEPOST_EXECUTED");
    executed = path == NULL ? NULL : fopen(path, "wb");
    if (path != NULL && executed == NULL)
        give_up("cannot write", path);
}

/* --- a finding -------------------------------------------------------------------------------------------- */

/* As lines that may be pasted into the scenario. */
static void write_finding(struct player *p, const struct discovery *d)
{
    struct found_lines lines;
    uint32_t node = d->culprit.node;
    fprintf(stderr, "finding: case %s violates %s%s%s\n", space->c.name, culprit_name(space, d->culprit),
            node == NONE16 ? "" : " by ", node == NONE16 ? "" : space->names.text[node]);
    if (!found_lines(p, &d->schedule, &lines))
        give_up("no memory", "");
    for (uint32_t i = 0; i < lines.n; i++)
        fprintf(stderr, "%s\n", lines.line[i]);
    found_free(&lines);
}

#define X(id, ...)                                         \
    __attribute__((noinline)) static void broke_##id(void) \
    {                                                      \
        fprintf(stderr, "%s\n", invariant_table[id].name); \
        abort();                                           \
    }
INVARIANT_TABLE(X)
#undef X

__attribute__((noinline)) static void broke_always(void)
{
    fprintf(stderr, "a rule of the file, an `always` line, or an error of a program\n");
    abort();
}

static void report(struct player *p)
{
    static void (*const broke[INVARIANTS])(void) = {
#define X(id, ...) broke_##id,
        INVARIANT_TABLE(X)
#undef X
    };
    struct discovery d = {.schedule = p->made, .culprit = p->culprit};
    p->low_addresses = false;
    p->draw = NULL;
    if (!policy_prefer_strong(&search, p, &d))
        give_up("no memory", "");
    uint32_t invariant = d.culprit.invariant;
    write_finding(p, &d);
    fprintf(stderr, "# end of the finding\n"); /* `make fuzz` takes an abort without this line for a crash */
    if (invariant < INVARIANTS)
        broke[invariant]();
    else
        broke_always();
}

/* --- what libFuzzer calls ------------------------------------------------------------------------------------ */

/* For -rss_limit_mb, libFuzzer starts a thread. If a checkpoint forks while that thread holds a lock of ASan, the child
 * waits for the lock for ever. No thread outlives a checkpoint anyway, so only the limit for one allocation is kept. */
static void turn_off_memory_thread(int *argc, char ***argv)
{
    static char no_limit[] = "-rss_limit_mb=0", malloc_limit[64] = "-malloc_limit_mb=2048";
    static char **arguments; /* static, so that a leak check can still reach it */
    const size_t flag_length = strlen("-rss_limit_mb=");
    arguments = calloc((size_t)*argc + 3, sizeof *arguments);
    if (arguments == NULL)
        give_up("no memory", "");
    arguments[0] = (*argv)[0];
    arguments[1] = no_limit;
    arguments[2] = malloc_limit; /* the user's own comes later, and wins */
    for (int i = 1; i < *argc; i++) {
        const bool is_limit = strncmp((*argv)[i], no_limit, flag_length) == 0;
        if (is_limit)
            (void)snprintf(malloc_limit, sizeof malloc_limit, "-malloc_limit_mb=%s", (*argv)[i] + flag_length);
        arguments[i + 2] = is_limit ? no_limit : (*argv)[i];
    }
    *argc += 2;
    *argv = arguments;
}

int LLVMFuzzerInitialize(int *argc, char ***argv)
{
    const pid_t original = getpid();
    set_up();
    if (getpid() != original && argc != NULL) /* nodes in C have taken a checkpoint */
        turn_off_memory_thread(argc, argv);
    do_instead();
    (void)atexit(say_unjudged);
    before_io(); /* libFuzzer sets its signal handlers only where there are none */
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (feed == NULL)
        set_up(); /* a driver that does not initialize */
    enum fed fed = feed_input(feed, data, size);
    if (fed == FED_BROKEN)
        give_up("no memory", "");
    if (executed != NULL && size <= INPUT_MAX)
        write_executed(data, size);
    if (fed == FED_IDLE)
        return -1;
    struct player *p = feed_player(feed);
    sometimes_count(p->run->sim, sometimes);
    if (!blind && p->n_slots > 0) {
        warn_if_unread(p->slots[0]);
        mark(p->slots, p->n_slots);
    }
    if (p->found && !goes_on)
        report(p);
    return 0;
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max_size, unsigned seed)
{
    has_mutated = true;
    return feed_mutate(feed, data, size, max_size, seed);
}

size_t LLVMFuzzerCustomCrossOver(const uint8_t *data1, size_t size1, const uint8_t *data2, size_t size2, uint8_t *out,
                                 size_t max_out_size, unsigned seed)
{
    return feed_cross(feed, data1, size1, data2, size2, out, max_out_size, seed);
}
