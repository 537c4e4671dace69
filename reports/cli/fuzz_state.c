/* SPDX-License-Identifier: MIT
 *
 * fuzz_state.c - a search that is kept in the folder of --state: killed at any moment, it goes on from there.
 */
#include "reports/cli/fuzz_part.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/saved/saved.h"
#include "reports/search/seeds.h"
#include "reports/text/template.h"
#include "scenarios/src/files/encoding.h"

#define SAVE_EVERY NS_PER_S

/* Ends the note of a file that a signal or --time cut short. A search that goes on from the folder makes it anew. */
static const char cut_short[] = "; interrupted before it was as small as it gets";

static int complain_keep(const struct looked *k, enum keep_result result)
{
    const struct keep *keep = k->keep;
    const char *path = keep->path != NULL ? keep->path : k->o->look.state;
    if (result == KEEP_NO_MEMORY)
        return front_no_memory();
    if (result == KEEP_FAILED) {
        front_complain("%s: %s", path, strerror(keep->error));
        return STATUS_BROKEN;
    }
    front_complain("%s: %s", path, keep_result_text(result));
    return STATUS_WRONG;
}

int fuzz_state_save(struct looked *k)
{
    if (k->cut)
        return STATUS_GOOD;
    enum keep_result result = keep_save(k->keep, k->cs.search, k->found, k->n_found);
    k->saved = machine_now();
    return result == KEEP_OK ? STATUS_GOOD : complain_keep(k, result);
}

bool fuzz_state_round(struct case_search *cs, bool round_is_over)
{
    struct looked *k = (struct looked *)cs;
    const bool cuts = !round_is_over && search_cuts_round(cs->search);
    if (round_is_over && cs->end == ROUND_FOUND)
        k->saving = front_worse(k->saving, fuzz_state_note(k));
    else if (cuts || (round_is_over && machine_now() - k->saved >= SAVE_EVERY))
        k->saving = front_worse(k->saving, fuzz_state_save(k));
    k->cut |= cuts;
    return k->saving < STATUS_WRONG;
}

/* finding_make(), and a note if a signal came by then: what is whole already is made anew for nothing. */
static int make(struct finding_told *f, struct text *how, struct finding_made *made)
{
    int status = finding_make(f, made);
    if (must_stop() && status == STATUS_GOOD) {
        finding_unmake(made);
        text_add(how, cut_short);
        f->how = text_c(how);
        status = finding_make(f, made);
    }
    looking_progress_end();
    return status;
}

static void note_severity(struct looked *k, enum severity severity)
{
    if (severity > k->severity)
        k->severity = severity;
}

/* Into the folder: the i-th of what was found, which is the search's own finding. */
static int put_kept(struct looked *k, uint32_t i, const struct shrunk *z)
{
    struct text how = {0}, said = front_report(2);
    struct finding_told f = fuzz_finding(k, &k->found[i], z, &how);
    struct finding_made made;
    int status = front_worse(STATUS_FAILED, make(&f, &how, &made));
    note_severity(k, finding_worst(&made.of));
    enum keep_result result = made.text == NULL
                                  ? KEEP_OK
                                  : keep_finding(k->keep, k->cs.search, k->found, i, made.text, made.length);
    if (result != KEEP_OK) {
        status = front_worse(status, complain_keep(k, result));
    } else if (made.text != NULL && (!k->o->look.keep_going || k->o->verbose || k->o->format == FORMAT_JSON)) {
        finding_add_words(&said, &made, unsearched_text(&k->cs.target, k->o));
        (void)front_put_answer(&said, 2);
        if (!k->o->look.keep_going) { /* else the verdicts name all findings, at the end */
            answer_follows_finding();
            status = front_worse(status, looking_tell_aside(k->o));
        }
        finding_add_next(&said, &made.of, k->keep->path);
        (void)front_put_answer(&said, 2);
    }
    finding_unmake(&made);
    text_free(&said);
    text_free(&how);
    return status;
}

static int keep_found(struct looked *k, uint32_t i)
{
    struct shrunk *z = malloc(sizeof *z);
    k->cs.shrinks.held = i > 0; /* else the smallest of all is what each comes to */
    const bool good = z != NULL && policy_shrink(&k->cs, &k->found[i], z);
    looking_progress_end();
    int status = good ? put_kept(k, i, z) : front_no_memory();
    free(z);
    return status;
}

int fuzz_state_note(struct looked *k)
{
    struct discovery *grown = realloc(k->found, (k->n_found + 1) * sizeof *grown);
    if (grown == NULL)
        return front_no_memory();
    k->found = grown;
    k->found[k->n_found++] = k->cs.search->finding;
    int status = keep_found(k, k->n_found - 1);
    if (status == STATUS_FAILED && !search_pass_over(k->cs.search, k->cs.search->finding.culprit))
        status = front_no_memory();
    return front_worse(status, fuzz_state_save(k));
}

int fuzz_state_note_own(struct looked *k)
{
    struct looked alone = *k;
    alone.found = &k->cs.search->finding;
    k->own[k->n_own++] = alone.found->culprit;
    const int status = keep_found(&alone, 0);
    note_severity(k, alone.severity);
    return status;
}

static bool says_cut_short(const char *bytes, size_t n)
{
    char *text = text_copied(bytes, n);
    bool says = text == NULL || strstr(text, cut_short) != NULL;
    free(text);
    return says;
}

/* Reads the file of a finding for its severity. False: something cut it short, or it cannot be read. */
static bool read_finding(struct looked *k, const char *path)
{
    struct diags diags = {0};
    char *bytes = NULL;
    size_t n = 0;
    int error;
    struct scenario *s = NULL;
    if (file_read(path, &bytes, &n, &error) == FILE_OK)
        s = scenario_parse(bytes, n, path, NULL, 0, &diags);
    bool good = s != NULL && !says_cut_short(bytes, n), no_memory = false;
    if (good)
        note_severity(k, found_severity(s, k->cs.target.sp, NULL, &no_memory));
    scenario_free(s);
    free(bytes);
    return good && !no_memory;
}

int fuzz_state_note_seed(struct looked *k, struct culprit c)
{
    struct text path = PHRASE("{}/{}.seed-{}.fence", k->keep->folder, k->cs.target.name, k->cs.failing_seed);
    struct options into_folder = *k->o;
    into_folder.output = text_c(&path);
    into_folder.format = FORMAT_TEXT;
    const int status = path.failed ? front_no_memory() : shrink_failing_seed(&k->cs, &into_folder, NULL);
    k->own[k->n_own++] = c;
    (void)read_finding(k, into_folder.output);
    text_free(&path);
    return status;
}

/* The state has each finding as it was found: a file that somebody took away, or that is not whole, is written again,
 * for the search's statement says that it is there. STATUS_FAILED: one was. */
static int write_missing(struct looked *k)
{
    const struct discovery finding = k->cs.search->finding;
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < k->n_found && status <= STATUS_FAILED && !looking_stopped(); i++) {
        enum keep_result result = keep_has_finding(k->keep, k->cs.search, k->found, i);
        k->cs.search->finding = k->found[i];
        if (result == KEEP_NONE || (result == KEEP_OK && !read_finding(k, k->keep->path)))
            status = front_worse(status, keep_found(k, i));
        else if (result != KEEP_OK)
            status = complain_keep(k, result);
    }
    k->cs.search->finding = finding;
    return status;
}

/* Plays a saved finding under today's rules, passing over whatever else breaks first. False: no memory. */
static bool replay(struct search *s, struct discovery *d, bool *breaks)
{
    struct player *p = s->player;
    bool good;
    do {
        p->known = s->known;
        p->n_known = s->n_known;
        good = player_play(p, &d->schedule);
        if (p->found && is_error(p->culprit) && is_error(d->culprit))
            d->culprit = p->culprit; /* a new comment moves the line of an error */
        *breaks = p->found && same_culprit(p->culprit, d->culprit);
    } while (good && p->found && !*breaks && (good = search_pass_over(s, p->culprit)));
    p->n_known = s->n_known = 0;
    return good;
}

/* Later findings of the same rule get other file names now, so write_missing() has to write them again. */
static int drop_finding(struct looked *k, uint32_t i)
{
    const char *rule = culprit_name(k->cs.search->sp, k->found[i].culprit);
    for (uint32_t later = k->n_found; later-- > i;) {
        if (strcmp(culprit_name(k->cs.search->sp, k->found[later].culprit), rule) != 0)
            continue;
        enum keep_result result = keep_set_aside(k->keep, k->cs.search, k->found, later);
        if (result != KEEP_OK)
            return complain_keep(k, result);
    }
    front_complain("%s: this version no longer finds that failure. The file now ends in .old, and the search goes on",
                   k->keep->path);
    k->n_found--;
    memmove(&k->found[i], &k->found[i + 1], (k->n_found - i) * sizeof *k->found);
    return fuzz_state_save(k);
}

/* A rule may have been corrected since the search was saved. Only what still breaks is passed over from now on. */
static int check_findings(struct looked *k)
{
    int status = STATUS_GOOD;
    k->cs.search->n_known = 0;
    for (uint32_t i = k->n_found; i-- > 0 && status == STATUS_GOOD;) {
        bool breaks;
        if (!replay(k->cs.search, &k->found[i], &breaks))
            return front_no_memory();
        if (!breaks)
            status = drop_finding(k, i);
    }
    return keep_known(k->cs.search, k->found, k->n_found) ? status : front_no_memory();
}

int fuzz_state_take_up(struct looked *k)
{
    enum keep_result result = keep_load(k->keep, k->cs.search, &k->found, &k->n_found);
    if (result == KEEP_NONE)
        return fuzz_state_save(k);
    if (result != KEEP_OK)
        return complain_keep(k, result);
    if (k->keep->corrected || k->keep->old_judge)
        front_complain("%s: %s. Its findings are played again, and its counts begin again", k->keep->path,
                       k->keep->corrected ? "a protocol was corrected since this search was saved"
                                          : "an earlier version saved this search, and may have missed failures");
    if (k->keep->rebuilt)
        front_complain("note: %s: the program was built anew. Its findings and inputs are played again, and its counts "
                       "begin again",
                       k->keep->path);
    struct space *sp = k->cs.target.sp;
    const bool overlap_needs_harm = sp->overlap_needs_harm;
    sp->overlap_needs_harm = false; /* earlier versions saved harmless overlaps too, and a folder keeps its findings */
    int status = check_findings(k);
    if (status == STATUS_GOOD)
        status = write_missing(k);
    sp->overlap_needs_harm = overlap_needs_harm;
    if (status <= STATUS_FAILED && k->keep->rebuilt && k->cs.search->found &&
        !culprit_among(k->cs.search->known, k->cs.search->n_known, k->cs.search->finding.culprit))
        return fuzz_state_note(k);
    return status;
}

bool fuzz_keys(const struct scenario *s, const struct options *o, struct keep_keys *keys)
{
    if (!keep_scenario(s, o->setting, o->n_settings, front_without(o, s), front_put_back(o, s), target_signs(o), keys))
        return false;
    if (!o->look.reaches)
        return true;
    keys->meaning = saved_situations_key(keys->meaning, &o->look.reach);
    keys->text = saved_situations_key(keys->text, &o->look.reach);
    keys->own_text = saved_situations_key(keys->own_text, &o->look.reach);
    for (uint32_t i = 0; i < UNCORRECTED_KEYS && keys->uncorrected[i] != 0; i++)
        keys->uncorrected[i] = saved_situations_key(keys->uncorrected[i], &o->look.reach);
    return true;
}

struct searched_file {
    const struct loaded *l;
    const struct options *o;
};

static bool keys_before_upgrade(const void *file, uint32_t guess, struct keep_keys *keys)
{
    static struct diags diags;
    const struct searched_file *f = file;
    size_t n;
    char *text = scenario_language(f->l->scenario) > 1 ? scenario_downgrade(f->l->scenario, guess, &n) : NULL;
    if (text == NULL)
        return false;
    struct scenario *s = scenario_parse_using(text, n, f->l->file.path, f->o->setting, f->o->n_settings, file_read_used,
                                              &diags);
    bool good = s != NULL && fuzz_keys(s, f->o, keys);
    scenario_free(s);
    free(text);
    return good;
}

int fuzz_state_open(struct loaded *l, const struct options *o, struct keep *keep)
{
    struct looked k = {.o = o, .keep = keep};
    const struct searched_file file = {l, o};
    struct keep_what what = {
        .seed = o->look.seed, .arms = o->look.arms, .before_upgrade = keys_before_upgrade, .file = &file};
    if (!fuzz_keys(l->scenario, o, &what.scenario))
        return front_no_memory();
    enum keep_result result = keep_open(keep, o->look.state, &what);
    keep->what.before_upgrade = NULL; /* the folder has told its keys, and `file` ends here */
    return result == KEEP_OK ? STATUS_GOOD : complain_keep(&k, result);
}
