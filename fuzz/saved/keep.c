/* SPDX-License-Identifier: MIT
 *
 * keep.c - see keep.h.
 *
 *  1. The lock is a record lock: the system takes it back when the process dies, however it does.
 *  2. Of a search is written what rounds change. What search_new() works out from the space is worked out again, and
 *     copies of runs are made again when a branch wants one: search.c sees to it that nothing hangs on them.
 *  3. What is read goes into a struct of its own, and into the search when all of it was good.
 */
#include "fuzz/saved/keep.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "fuzz/saved/saved.h"
#include "fuzz/schedules/found.h"
#include "scenarios/src/files/files.h"
#include "sim/base/arena.h"

#define FOLDER_WORD "fencepost-searches"
#define STATE_WORD "fencepost-search"
#define GUESSES_MAX 3000 /* of what a file was before its upgrade. Each costs a parse */
#define MIXES_VERSION 9
#define RESULTS_VERSION 8
#define NUMBERED_VERSION 5 /* it has numbers for rules and nodes. Up to 6, faults are of the frozen menu (space.h) */

const char *keep_result_text(enum keep_result result)
{
    switch (result) {
    case KEEP_NONE: return "no search is saved there";
    case KEEP_NO_MEMORY: return "out of memory";
    case KEEP_FAILED: return "the machine failed";
    case KEEP_IN_USE: return "another search is using this folder. Wait for it, or use another folder";
    case KEEP_NO_FOLDER: return "is not a folder";
    case KEEP_FOREIGN: return "the folder has other files in it. Use an empty folder";
    case KEEP_DAMAGED: return "damaged";
    case KEEP_OTHER_VERSION: return "another version saved this search. Use a new folder";
    case KEEP_OTHER_SCENARIO: return "the saved search has another scenario or other settings. Use a new folder";
    case KEEP_OTHER_SEED: return "the saved search has another --seed. Use that, or a new folder";
    case KEEP_OTHER_ARMS: return "the saved search has another --strategy. Use that, or a new folder";
    case KEEP_OTHER_INVARIANTS: return "the saved search checks other rules. Use its --find, or a new folder";
    case KEEP_OTHER_SAMPLES: return "the saved search began at another sample. Use a new folder";
    case KEEP_OK: break;
    }
    return "good";
}

static uint64_t hash_options(uint64_t h, const struct setting *settings, uint32_t n_settings, uint32_t without,
                             uint32_t put_back, rule_set signs)
{
    h = hash_step(h, n_settings);
    for (uint32_t i = 0; i < n_settings; i++)
        h = hash_step(hash_step(h, hash_text(settings[i].name)), hash_text(settings[i].value));
    return hash_step(hash_step(hash_step(h, saved_gates_key(without)), saved_gates_key(put_back)),
                     saved_rules_key(signs));
}

bool keep_scenario(const struct scenario *s, const struct setting *settings, uint32_t n_settings, uint32_t without,
                   uint32_t put_back, rule_set signs, struct keep_keys *out)
{
    size_t n;
    char *text = scenario_print(s, &n);
    if (text == NULL)
        return false;
    uint64_t meaning = scenario_meaning(s), own = hash_bytes(text, n);
    uint64_t printed = keep_released_text(meaning, own);
    free(text);
    if (meaning == 0)
        return false;
    *out = (struct keep_keys){0};
    out->meaning = hash_options(meaning, settings, n_settings, without, put_back, signs);
    out->text = hash_options(scenario_hash_protocols(s, printed), settings, n_settings, without, put_back, signs);
    out->own_text = hash_options(scenario_hash_protocols(s, own), settings, n_settings, without, put_back, signs);
    uint64_t *key = out->uncorrected;
    for (uint32_t release = 1; release <= PROTOCOL_RELEASES; release++) {
        struct scenario *old;
        if (!scenario_as_released(s, release, &old))
            return false;
        if (old == NULL)
            continue;
        *key++ = hash_options(scenario_hash_protocols(old, printed), settings, n_settings, without, put_back, signs);
        *key++ = hash_options(scenario_meaning(old), settings, n_settings, without, put_back, signs);
        scenario_free(old);
    }
    return true;
}

/* --- files of the folder ------------------------------------------------------------------------- */

/* k->path is FOLDER/A.B from now on; b NULL: FOLDER/A. False: no memory. */
static bool set_path(struct keep *k, const char *a, const char *b)
{
    size_t size = strlen(k->folder) + strlen(a) + (b == NULL ? 0 : strlen(b)) + 3;
    free(k->path);
    k->path = malloc(size);
    if (k->path != NULL)
        (void)snprintf(k->path, size, "%s/%s%s%s", k->folder, a, b == NULL ? "" : ".", b == NULL ? "" : b);
    return k->path != NULL;
}

static enum keep_result failed(struct keep *k, int error)
{
    k->error = error;
    return error == 0 ? KEEP_OK : error == ENOMEM ? KEEP_NO_MEMORY : KEEP_FAILED;
}

/* Reads k->path. */
static enum keep_result read_path(struct keep *k, char **bytes, size_t *n)
{
    switch (file_read(k->path, bytes, n, &k->error)) {
    case FILE_OK: return KEEP_OK;
    case FILE_NO_MEMORY: return KEEP_NO_MEMORY;
    case FILE_TOO_LARGE: return KEEP_DAMAGED;
    case FILE_MISSING: return KEEP_NONE;
    case FILE_UNREADABLE:
    case FILE_NONE: break;
    }
    return KEEP_FAILED;
}

/* What both files begin with: which world, and what is searched in it. */
static void say_what(struct text *l, const char *word, const struct keep_what *what)
{
    saved_write_versions(l, word, (struct saved_versions){KEEP_VERSION, JUDGE_VERSION});
    lines_word(l, "scenario");
    lines_hash(l, what->scenario.meaning);
    lines_line(l);
    lines_number(l, "seed", what->seed);
    lines_number(l, "arms", what->arms);
    lines_number(l, "first-swarm", what->first_swarm);
}

/* The version before anything else: of another one not even the sum need be where ours is. */
static enum keep_result check_version(struct keep *k, struct reading *r, const char *word)
{
    const char *bytes = r->at;
    const struct saved_versions version = saved_read_versions(r, word);
    k->old_format = version.format == NUMBERED_VERSION;
    k->old_judge = version.judge < JUDGE_VERSION;
    k->lacks_results = version.format < RESULTS_VERSION;
    k->lacks_mixes = version.format < MIXES_VERSION;
    if (!r->bad && (version.format < NUMBERED_VERSION || version.format > KEEP_VERSION))
        return KEEP_OTHER_VERSION;
    if (r->bad || !reading_sealed(bytes, (size_t)(r->end - bytes)))
        return KEEP_DAMAGED;
    return version.judge > JUDGE_VERSION ? KEEP_OTHER_VERSION : KEEP_OK;
}

static bool is_key(const struct keep_keys *keys, uint64_t hash)
{
    for (uint32_t i = 0; i < UNCORRECTED_KEYS && keys->uncorrected[i] != 0; i++)
        if (hash == keys->uncorrected[i])
            return true;
    return hash == keys->meaning || hash == keys->text || hash == keys->own_text;
}

static void look_for_key(struct keep *k, uint64_t hash)
{
    struct keep_keys keys;
    for (uint32_t guess = 0; guess < GUESSES_MAX && !is_key(&k->earlier, hash); guess++) {
        if (k->what.before_upgrade == NULL || !k->what.before_upgrade(k->what.file, guess, &keys))
            return;
        if (is_key(&keys, hash))
            k->earlier = keys;
    }
}

static enum keep_result check_what(struct keep *k, struct reading *r)
{
    const struct keep_what *what = &k->what;
    reading_line(r, "scenario");
    uint64_t hash = reading_hash(r);
    k->old_key = hash != what->scenario.meaning;
    bool scenario = is_key(&what->scenario, hash);
    if (k->old_key && !r->bad && !scenario)
        look_for_key(k, hash);
    scenario = scenario || is_key(&k->earlier, hash);
    if (k->old_key && hash == k->earlier.own_text)
        k->earlier.text = hash;
    k->corrected = k->old_key && scenario && hash != k->earlier.meaning && hash != k->earlier.text;
    reading_line_over(r);
    bool seed = reading_number(r, "seed") == what->seed;
    const uint64_t saved_arms = reading_number(r, "arms");
    bool arms = saved_arms == what->arms || (what->arms == PORTFOLIO && (saved_arms | 1U << ARM_UNSEAT) == PORTFOLIO);
    bool first = reading_number(r, "first-swarm") == what->first_swarm;
    return r->bad      ? KEEP_DAMAGED
           : !scenario ? KEEP_OTHER_SCENARIO
           : !seed     ? KEEP_OTHER_SEED
           : !arms     ? KEEP_OTHER_ARMS
           : !first    ? KEEP_OTHER_SAMPLES
                       : KEEP_OK;
}

/* --- the folder ------------------------------------------------------------------------------------ */

/* A lock, or a file that a write was killed in, is no state yet; nor is it anybody else's. */
static bool may_be_ours(const char *name)
{
    return strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strcmp(name, "lock") == 0 ||
           strcmp(name, "search.part") == 0 || strncmp(name, FILE_PART_PREFIX, strlen(FILE_PART_PREFIX)) == 0;
}

/* Whether it holds nothing but what a search leaves that was killed before it began. */
static enum keep_result check_empty(struct keep *k)
{
    DIR *d = opendir(k->folder);
    if (d == NULL)
        return failed(k, errno);
    enum keep_result result = KEEP_OK;
    const struct dirent *entry;
    for (errno = 0; result == KEEP_OK && (entry = readdir(d)) != NULL; errno = 0)
        if (!may_be_ours(entry->d_name))
            result = KEEP_FOREIGN;
    if (errno != 0)
        result = failed(k, errno);
    (void)closedir(d);
    return result;
}

static enum keep_result check_folder(struct keep *k, bool *fresh)
{
    char *bytes;
    size_t n;
    if (!set_path(k, "search", NULL))
        return KEEP_NO_MEMORY;
    enum keep_result result = read_path(k, &bytes, &n);
    *fresh = result == KEEP_NONE;
    if (*fresh)
        return check_empty(k);
    if (result != KEEP_OK)
        return result;
    struct reading r = reading_begin(bytes, n);
    result = reading_next_is(&r, FOLDER_WORD) ? check_version(k, &r, FOLDER_WORD) : KEEP_FOREIGN;
    if (result == KEEP_OK)
        result = check_what(k, &r);
    if (result == KEEP_OK && reading_next_is(&r, "earlier")) {
        reading_line(&r, "earlier");
        uint64_t meaning = reading_hash(&r);
        k->earlier.meaning = k->old_key ? k->earlier.meaning : meaning;
        k->earlier.text = reading_hash(&r);
        for (uint32_t i = 0; i < UNCORRECTED_KEYS && reading_more(&r); i++)
            k->earlier.uncorrected[i] = reading_hash(&r);
    }
    free(bytes);
    return result;
}

static enum keep_result take_lock(struct keep *k)
{
    if (!set_path(k, "lock", NULL))
        return KEEP_NO_MEMORY;
    k->lock = open(k->path, O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (k->lock < 0)
        return failed(k, errno);
    struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    if (fcntl(k->lock, F_SETLK, &whole) == 0)
        return KEEP_OK;
    return errno == EACCES || errno == EAGAIN ? KEEP_IN_USE : failed(k, errno);
}

static enum keep_result write_folder(struct keep *k)
{
    struct text l = {0};
    if (!set_path(k, "search", NULL))
        return KEEP_NO_MEMORY;
    say_what(&l, FOLDER_WORD, &k->what);
    if (k->old_key) { /* each state has such a key until its case is searched again */
        lines_word(&l, "earlier");
        lines_hash(&l, k->earlier.meaning);
        lines_hash(&l, k->earlier.text);
        for (uint32_t i = 0; i < UNCORRECTED_KEYS && k->earlier.uncorrected[i] != 0; i++)
            lines_hash(&l, k->earlier.uncorrected[i]);
        lines_line(&l);
    }
    lines_end(&l, 0);
    enum keep_result result = failed(k, lines_write(k->path, &l));
    text_free(&l);
    return result;
}

static bool is_folder(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

/* What it holds is looked at before the lock is made, so that nothing is made among foreign files; and once more behind
 * it, for meanwhile somebody else may have begun there and ended. */
enum keep_result keep_open(struct keep *k, const char *folder, const struct keep_what *what)
{
    bool fresh;
    *k = (struct keep){.what = *what, .earlier = what->scenario, .lock = -1};
    k->folder = malloc(strlen(folder) + 1);
    if (k->folder == NULL)
        return KEEP_NO_MEMORY;
    memcpy(k->folder, folder, strlen(folder) + 1);
    if (mkdir(folder, 0777) != 0 && errno != EEXIST)
        return errno == ENOTDIR ? KEEP_NO_FOLDER : failed(k, errno);
    if (!is_folder(folder))
        return KEEP_NO_FOLDER;
    enum keep_result result = check_folder(k, &fresh);
    if (result == KEEP_OK)
        result = take_lock(k);
    if (result == KEEP_OK)
        result = check_folder(k, &fresh);
    return result == KEEP_OK && (fresh || k->old_key) ? write_folder(k) : result;
}

void keep_close(struct keep *k)
{
    if (k->lock >= 0)
        (void)close(k->lock);
    free(k->folder);
    free(k->path);
    *k = (struct keep){.lock = -1};
}

/* --- writing a search -------------------------------------------------------------------------------- */

static void say_each(struct text *l, const char *word, const uint64_t *row)
{
    lines_word(l, word);
    for (int arm = 0; arm < ARMS; arm++)
        lines_u64(l, row[arm]);
    lines_line(l);
}

/* The head that a search has beside its counts: the menu, the case, and what is looked for. */
static void say_case(struct text *l, const struct search *s)
{
    lines_word(l, "key");
    lines_hash(l, s->sp->key);
    if (plan_program(&s->sp->c.model) != 0)
        lines_hash(l, plan_program(&s->sp->c.model));
    lines_line(l);
    lines_word(l, "case");
    lines_rest(l, s->sp->c.name);
    lines_line(l);
    lines_word(l, "wanted");
    lines_hash(l, saved_rules_key(s->sp->keyed));
    lines_u64(l, s->o.note_all);
    lines_u64(l, s->player->level);
    lines_line(l);
}

static void say_counts(struct text *l, const struct search *s)
{
    lines_number(l, "round", s->round);
    lines_number(l, "played", s->played);
    say_each(l, "played-by", s->played_by);
    say_each(l, "next", s->next);
    lines_number(l, "steps", s->steps);
    lines_number(l, "played-on", s->played_on);
    lines_number(l, "errors", s->errors);
    lines_number(l, "reached-at", s->reached_at);
}

/* What keeps a search without a finding from passing. A state has the place in this list as the number of its bit.
 * Before version 13, it had only the first. */
static const rule_set kept_seen[] = {SEEN_NOT_COMPARED, RULE_BIT(ASKS_HALF_DONE), RULE_BIT(ASKS_ENDING),
                                     SEEN_NO_REFERENCE, SEEN_TOO_COSTLY};
#define KEPT_SEEN (sizeof kept_seen / sizeof *kept_seen)

static uint64_t seen_to_stored(rule_set seen)
{
    uint64_t stored = 0;
    for (uint32_t i = 0; i < KEPT_SEEN; i++)
        stored |= seen & kept_seen[i] ? UINT64_C(1) << i : 0;
    return stored;
}

static rule_set seen_from_stored(uint64_t stored)
{
    rule_set seen = 0;
    for (uint32_t i = 0; i < KEPT_SEEN; i++)
        seen |= stored >> i & 1 ? kept_seen[i] : 0;
    return seen;
}

/* The number of instructions, and then those that never ran. Then what the runs have left open, and the
 * bytes of `ran`, which say what was judged. Further lines are only for `sometimes`, and decisions. */
static void say_reach(struct text *l, const struct search *s)
{
    lines_word(l, "reach");
    lines_u64(l, s->covered.runs);
    lines_u64(l, s->covered.handovers);
    lines_u64(l, s->sp->c.model.n_code);
    for (uint32_t pc = 0; pc < s->sp->c.model.n_code; pc++)
        if (s->covered.ran[pc] == 0)
            lines_u64(l, pc);
    lines_line(l);
    lines_word(l, "judged");
    lines_u64(l, seen_to_stored(s->sp->seen));
    for (uint32_t i = 0; i < ran_bytes(&s->sp->c.model); i++)
        lines_u64(l, i - ran_left_out(&s->sp->c.model) < sizeof(struct assumed_lock) ? 0 : s->covered.ran[i]);
    lines_line(l);
    for (uint32_t i = 0; i < s->sp->c.model.n_sometimes; i++)
        lines_number(l, "sometimes", s->covered.sometimes[i]);
    if (s->covered.requests > 0) {
        lines_number(l, "requests", s->covered.requests);
        lines_number(l, "answered", s->covered.answered);
    }
    if (s->covered.decided == 0)
        return;
    lines_word(l, "decided");
    lines_u64(l, s->covered.decided);
    lines_u64(l, s->covered.other_decider);
    lines_line(l);
}

static void write_schedule(struct text *l, const struct space *sp, const struct schedule *s)
{
    const struct schedule stored = schedule_mapped(sp, s, step_to_stored);
    lines_schedule(l, sp->own, &stored);
}

static void say_entries(struct text *l, const struct search *s)
{
    for (uint32_t i = 0; i < s->n_entries; i++) {
        lines_word(l, "entry");
        lines_u64(l, s->entries[i].n_passed);
        lines_u64(l, s->entries[i].mix);
        write_schedule(l, s->sp, &s->entries[i].schedule);
    }
}

static void say_cells(struct text *l, const struct search *s)
{
    for (uint32_t i = 0; i < s->n_reached; i++) {
        const struct cell *c = &s->cells[s->reached[i]];
        lines_word(l, "cell");
        lines_u64(l, s->reached[i]);
        lines_u64(l, c->entry - 1);
        lines_u64(l, c->event);
        lines_u64(l, c->used);
        lines_u64(l, c->passed);
        lines_u64(l, c->branched);
        lines_line(l);
    }
}

static void say_found(struct text *l, const struct search *s, const struct discovery *d)
{
    lines_word(l, "found");
    saved_write_culprit(l, s->sp, d->culprit);
    lines_u64(l, (uint64_t)d->at);
    lines_u64(l, d->after);
    lines_u64(l, d->arm);
    lines_u64(l, d->number);
    write_schedule(l, s->sp, &d->schedule);
}

enum keep_result keep_save(struct keep *k, const struct search *s, const struct discovery *found, uint32_t n_found)
{
    struct text l = {0};
    if (!set_path(k, s->sp->c.name, "state"))
        return KEEP_NO_MEMORY;
    say_what(&l, STATE_WORD, &k->what);
    say_case(&l, s);
    say_counts(&l, s);
    if (s->o.narrow)
        say_reach(&l, s);
    say_entries(&l, s);
    say_cells(&l, s);
    for (uint32_t i = 0; i < s->n_endless; i++)
        lines_number(&l, "endless", s->endless[i]);
    for (uint32_t i = 0; i < s->n_known; i++) {
        lines_word(&l, "known");
        saved_write_culprit(&l, s->sp, s->known[i]);
        lines_line(&l);
    }
    for (uint32_t i = 0; i < n_found; i++)
        say_found(&l, s, &found[i]);
    lines_end(&l, 0);
    enum keep_result result = failed(k, lines_write(k->path, &l));
    text_free(&l);
    return result;
}

/* --- reading a search ----------------------------------------------------------------------------------- */

/* What a state says, before a search has it. */
struct kept {
    const struct search *s;
    struct culprit (*read_culprit)(struct reading *r, const struct space *sp);
    uint64_t round, played, steps, played_on, errors, reached_at, played_by[ARMS], next[ARMS];
    struct entry *entries;
    struct cell *cells; /* ABSTRACT_SLOTS */
    uint16_t *reached;  /* ABSTRACT_SLOTS */
    uint64_t *endless;
    struct culprit *known;
    struct discovery *found;
    uint32_t n_entries, n_reached, n_endless, n_known, n_found;
    uint32_t entries_max, endless_max, known_max, found_max;
    uint32_t n_offers; /* that its schedules may name */
    struct search_coverage covered;
    rule_set seen;
    bool lacks_mixes;
    bool no_memory;
};

static void kept_free(struct kept *t)
{
    free(t->entries);
    free(t->cells);
    free(t->reached);
    free(t->endless);
    free(t->known);
    free(t->found);
    free(t->covered.ran);
}

static void read_each(struct reading *r, const char *word, uint64_t *row)
{
    reading_line(r, word);
    for (int arm = 0; arm < ARM_UNSEAT || (arm < ARMS && reading_more(r)); arm++) /* version 9 lacks that one */
        row[arm] = reading_u64(r, UINT64_MAX);
    reading_line_over(r);
}

static enum keep_result check_case(struct keep *k, struct reading *r, const struct search *s)
{
    reading_line(r, "key");
    bool same = reading_hash(r) == s->sp->key || k->corrected;
    k->rebuilt = (reading_more(r) ? reading_hash(r) : 0) != plan_program(&s->sp->c.model);
    same |= k->rebuilt;
    reading_line_over(r);
    reading_line(r, "case");
    size_t n;
    const char *name = reading_rest(r, &n);
    same = same && n == strlen(s->sp->c.name) && memcmp(name, s->sp->c.name, n) == 0;
    reading_line(r, "wanted");
    uint64_t rules = reading_hash(r), warned = UINT64_C(1) << INV_NO_LOCK_FOREVER; /* a warning before the upgrade */
    uint64_t then = k->lacks_results ? s->sp->keyed & ~RULES_OF_BAD_ENDS : s->sp->keyed;
    bool wanted = rules == saved_rules_key(then) ||
                  (k->old_judge && rules == saved_rules_key(s->sp->keyed_if_strict)) ||
                  (k->old_key && s->sp->c.model.language > 1 && rules == saved_rules_key(then & ~warned));
    wanted = reading_u64(r, 1) == s->o.note_all && wanted;
    wanted = reading_u64(r, ABSTRACT_FINE) == s->player->level && wanted;
    reading_line_over(r);
    return r->bad ? KEEP_DAMAGED : !same ? KEEP_OTHER_SCENARIO : !wanted ? KEEP_OTHER_INVARIANTS : KEEP_OK;
}

static void read_counts(struct reading *r, struct kept *t)
{
    t->round = reading_number(r, "round");
    t->played = reading_number(r, "played");
    read_each(r, "played-by", t->played_by);
    read_each(r, "next", t->next);
    t->steps = reading_number(r, "steps");
    t->played_on = reading_next_is(r, "played-on") ? reading_number(r, "played-on") : 0;
    r->bad |= t->played_on > t->steps;
    t->errors = reading_number(r, "errors");
    t->reached_at = reading_number(r, "reached-at");
}

/* Another version may compile the file to other instructions. Then these counts begin again. */
static void read_reach(struct reading *r, struct kept *t)
{
    const uint32_t n_code = t->s->sp->c.model.n_code;
    if (!reading_next_is(r, "reach"))
        return;
    reading_line(r, "reach");
    t->covered.runs = reading_u64(r, UINT64_MAX);
    t->covered.handovers = reading_u64(r, t->covered.runs);
    const bool fits = reading_u64(r, UINT32_MAX) == n_code && t->s->o.narrow;
    t->covered.ran = fits ? calloc(ran_bytes(&t->s->sp->c.model), 1) : NULL;
    t->no_memory |= fits && t->covered.ran == NULL;
    if (t->covered.ran != NULL)
        memset(t->covered.ran, RAN_STEP, n_code);
    while (!r->bad && reading_more(r)) {
        const uint64_t pc = reading_u64(r, UINT32_MAX);
        if (t->covered.ran != NULL && pc < n_code)
            t->covered.ran[pc] = 0;
    }
    reading_line_over(r);
    if (reading_next_is(r, "judged")) { /* since version 11 */
        reading_line(r, "judged");
        t->seen = seen_from_stored(reading_u64(r, (UINT64_C(1) << KEPT_SEEN) - 1));
        for (uint32_t i = 0; !r->bad && reading_more(r); i++) {
            const uint8_t bits = (uint8_t)reading_u64(r, UINT8_MAX);
            if (t->covered.ran != NULL && i < ran_bytes(&t->s->sp->c.model))
                t->covered.ran[i] = bits;
        }
    }
    for (uint32_t i = 0; i < SOMETIMES_MAX && reading_next_is(r, "sometimes"); i++) {
        reading_line(r, "sometimes");
        t->covered.sometimes[i] = reading_u64(r, t->covered.runs);
        reading_line_over(r);
    }
    if (reading_next_is(r, "requests")) {
        t->covered.requests = reading_number(r, "requests");
        t->covered.answered = reading_number(r, "answered");
    }
    if (!reading_next_is(r, "decided"))
        return;
    reading_line(r, "decided");
    t->covered.decided = reading_u64(r, t->covered.runs);
    t->covered.other_decider = reading_u64(r, t->covered.decided);
    reading_line_over(r);
}

static void read_schedule(struct reading *r, const struct kept *t, struct schedule *out)
{
    reading_schedule(r, t->s->sp->own, t->n_offers, out);
    *out = schedule_mapped(t->s->sp, out, step_from_stored);
}

static void read_entries(struct reading *r, struct kept *t)
{
    while (reading_next_is(r, "entry") && !t->no_memory) {
        t->no_memory = !LIST_ROOM(t->entries, t->n_entries, t->entries_max);
        if (t->no_memory)
            return;
        struct entry *e = &t->entries[t->n_entries];
        reading_line(r, "entry");
        *e = (struct entry){.n_passed = (uint32_t)reading_u64(r, UINT32_MAX)};
        e->mix = t->lacks_mixes ? WIDE_MIX : (uint32_t)reading_u64(r, UINT32_MAX);
        read_schedule(r, t, &e->schedule);
        r->bad |= t->n_entries > ABSTRACT_SLOTS;
        t->n_entries += !r->bad;
    }
}

static void read_cells(struct reading *r, struct kept *t)
{
    while (reading_next_is(r, "cell") && t->n_entries > 0) {
        reading_line(r, "cell");
        uint16_t slot = (uint16_t)reading_u64(r, ABSTRACT_SLOTS - 1);
        uint32_t entry = (uint32_t)reading_u64(r, t->n_entries - 1);
        struct cell *c = &t->cells[slot];
        r->bad |= c->entry != 0;
        if (r->bad)
            return;
        c->entry = 1 + entry;
        c->event = (uint32_t)reading_u64(r, UINT32_MAX);
        c->used = (uint32_t)reading_u64(r, UINT32_MAX);
        c->passed = (uint32_t)reading_u64(r, UINT32_MAX);
        c->branched = (uint32_t)reading_u64(r, UINT32_MAX);
        reading_line_over(r);
        t->entries[entry].owns++;
        t->reached[t->n_reached++] = slot;
    }
}

static void read_endless(struct reading *r, struct kept *t)
{
    while (reading_next_is(r, "endless") && !t->no_memory) {
        t->no_memory = !LIST_ROOM(t->endless, t->n_endless, t->endless_max);
        if (t->no_memory)
            return;
        t->endless[t->n_endless] = reading_number(r, "endless");
        t->n_endless += !r->bad;
    }
}

static void read_known(struct reading *r, struct kept *t)
{
    while (reading_next_is(r, "known") && !t->no_memory) {
        t->no_memory = !LIST_ROOM(t->known, t->n_known, t->known_max);
        if (t->no_memory)
            return;
        reading_line(r, "known");
        t->known[t->n_known] = t->read_culprit(r, t->s->sp);
        reading_line_over(r);
        t->n_known += !r->bad;
    }
}

static void read_found(struct reading *r, struct kept *t)
{
    while (reading_next_is(r, "found") && !t->no_memory) {
        t->no_memory = !LIST_ROOM(t->found, t->n_found, t->found_max);
        if (t->no_memory)
            return;
        struct discovery *d = &t->found[t->n_found];
        reading_line(r, "found");
        *d = (struct discovery){.culprit = t->read_culprit(r, t->s->sp)};
        d->at = (ns)reading_u64(r, (uint64_t)NS_MAX);
        d->after = reading_u64(r, UINT64_MAX);
        d->arm = (uint32_t)reading_u64(r, ARMS - 1);
        d->number = reading_u64(r, UINT64_MAX);
        read_schedule(r, t, &d->schedule);
        for (uint32_t i = 0; i < d->schedule.n; i++)
            if (d->schedule.row[i].fault >= t->s->sp->room) /* not on today's menu, so its replay finds nothing */
                d->schedule.n = 0;
        t->n_found += !r->bad;
    }
}

/* No pick looks for a state where none was reached. */
static bool makes_sense(const struct kept *t) { return t->n_entries > 0 && t->n_reached > 0; }

static enum keep_result read_state(struct keep *k, const char *bytes, size_t n, struct kept *t)
{
    struct reading r = reading_begin(bytes, n);
    enum keep_result result = check_version(k, &r, STATE_WORD);
    if (result != KEEP_OK)
        return result;
    result = check_what(k, &r);
    if (result == KEEP_OK)
        result = check_case(k, &r, t->s);
    if (result != KEEP_OK)
        return result;
    t->read_culprit = k->old_format ? saved_read_numbered_culprit : saved_read_culprit;
    t->n_offers = k->corrected || k->rebuilt ? OFFERS_MAX : t->s->sp->n_offers;
    t->lacks_mixes = k->lacks_mixes;
    read_counts(&r, t);
    read_reach(&r, t);
    read_entries(&r, t);
    read_cells(&r, t);
    read_endless(&r, t);
    read_known(&r, t);
    read_found(&r, t);
    if (t->no_memory)
        return KEEP_NO_MEMORY;
    reading_end(&r, bytes);
    r.bad |= r.line_end + 1 != r.end || !makes_sense(t);
    return r.bad ? KEEP_DAMAGED : KEEP_OK;
}

/* The search takes over all that was read, and gives up what it had. */
static void put_state(struct search *s, struct kept *t)
{
    for (uint32_t i = 0; i < ABSTRACT_SLOTS; i++)
        free(s->cells[i].copy);
    struct kept old = {
        .entries = s->entries, .cells = s->cells, .reached = s->reached, .endless = s->endless, .known = s->known};
    s->round = t->round;
    s->played = t->played;
    s->steps = t->steps;
    s->played_on = t->played_on;
    s->errors = t->errors;
    s->reached_at = t->reached_at;
    memcpy(s->played_by, t->played_by, sizeof s->played_by);
    memcpy(s->next, t->next, sizeof s->next);
    s->entries = t->entries;
    s->n_entries = t->n_entries;
    s->entries_max = t->entries_max;
    s->no_free_below = 0;
    s->cells = t->cells;
    s->reached = t->reached;
    s->n_reached = t->n_reached;
    s->copies = 0;
    s->endless = t->endless;
    s->n_endless = t->n_endless;
    s->endless_max = t->endless_max;
    s->known = t->known;
    s->n_known = t->n_known;
    if (t->covered.ran != NULL) {
        uint8_t *ran = s->covered.ran;
        s->covered = t->covered;
        s->covered.ran = ran;
        for (uint32_t i = 0; i < ran_bytes(&s->sp->c.model); i++)
            ran[i] |= t->covered.ran[i];
    }
    s->sp->seen |= t->seen;
    old.covered = t->covered;
    kept_free(&old);
}

enum keep_result keep_load(struct keep *k, struct search *s, struct discovery **found, uint32_t *n_found)
{
    struct kept t = {.s = s};
    char *bytes;
    size_t n;
    *found = NULL;
    *n_found = 0;
    if (!set_path(k, s->sp->c.name, "state"))
        return KEEP_NO_MEMORY;
    enum keep_result result = read_path(k, &bytes, &n);
    if (result != KEEP_OK)
        return result;
    t.cells = calloc(ABSTRACT_SLOTS, sizeof *t.cells);
    t.reached = calloc(ABSTRACT_SLOTS, sizeof *t.reached);
    result = t.cells == NULL || t.reached == NULL ? KEEP_NO_MEMORY : read_state(k, bytes, n, &t);
    free(bytes);
    if (result != KEEP_OK) {
        kept_free(&t);
        return result;
    }
    *found = t.found;
    *n_found = t.n_found;
    t.found = NULL;
    for (uint32_t i = 0; k->rebuilt && i < t.n_entries && result == KEEP_OK; i++)
        if (!search_adopt(s, &t.entries[i]))
            result = KEEP_NO_MEMORY;
    if (k->corrected || k->old_judge || k->rebuilt)
        kept_free(&t);
    else
        put_state(s, &t);
    return result;
}

/* --- findings ----------------------------------------------------------------------------------------------- */

bool keep_known(struct search *s, const struct discovery *found, uint32_t n_found)
{
    for (uint32_t i = 0; i < n_found; i++) {
        bool known = culprit_among(s->known, s->n_known, found[i].culprit);
        if (!known && !search_pass_over(s, found[i].culprit))
            return false;
    }
    return true;
}

/* How many culprits of this list up to i break what found[i] does: `always` lines have one name together. */
static uint32_t place_of(const struct space *sp, const struct discovery *found, uint32_t i)
{
    uint32_t place = 1;
    const char *name = culprit_name(sp, found[i].culprit);
    for (uint32_t k = 0; k < i; k++)
        place += !same_culprit(found[k].culprit, found[i].culprit) &&
                 strcmp(culprit_name(sp, found[k].culprit), name) == 0;
    return place;
}

/* k->path is the file of found[i] from now on. False: no memory. */
static bool set_finding_path(struct keep *k, const struct search *s, const struct discovery *found, uint32_t i)
{
    char file[96];
    uint32_t place = place_of(s->sp, found, i);
    const char *name = culprit_name(s->sp, found[i].culprit);
    if (place == 1)
        (void)snprintf(file, sizeof file, "%.64s.fence", name);
    else
        (void)snprintf(file, sizeof file, "%.64s-%u.fence", name, (unsigned)place);
    for (char *c = strchr(file, ':'); c != NULL; c = strchr(c, ':')) /* a situation's, which no file should have */
        *c = '-';
    return set_path(k, s->sp->c.name, file);
}

enum keep_result keep_finding(struct keep *k, const struct search *s, const struct discovery *found, uint32_t i,
                              const char *text, size_t n)
{
    if (!set_finding_path(k, s, found, i))
        return KEEP_NO_MEMORY;
    return failed(k, file_write(k->path, text, n, FILE_REPLACE));
}

enum keep_result keep_has_finding(struct keep *k, const struct search *s, const struct discovery *found, uint32_t i)
{
    struct stat st;
    if (!set_finding_path(k, s, found, i))
        return KEEP_NO_MEMORY;
    if (stat(k->path, &st) == 0)
        return KEEP_OK;
    return errno == ENOENT ? KEEP_NONE : failed(k, errno);
}

enum keep_result keep_set_aside(struct keep *k, const struct search *s, const struct discovery *found, uint32_t i)
{
    before_io();
    if (!set_finding_path(k, s, found, i))
        return KEEP_NO_MEMORY;
    size_t size = strlen(k->path) + sizeof ".old";
    char *aside = malloc(size);
    if (aside == NULL)
        return KEEP_NO_MEMORY;
    (void)snprintf(aside, size, "%s.old", k->path);
    int error = rename(k->path, aside) == 0 || errno == ENOENT ? 0 : errno;
    free(aside);
    return failed(k, error);
}
