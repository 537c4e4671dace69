/* SPDX-License-Identifier: MIT
 *
 * checked.c - the wording of rows, cells, the headline and the fix of `fencepost check`, and its exit status.
 *
 *     cell_text()          LOST from 28.1s
 *     cell_words()         lost update from 28.1s
 *     checked_headline()   NOT SAFE: lost update in line 8. One pause of a worker can lose an update.
 *
 * A new row needs an entry in row_words[], and a new built-in rule in harm_words[]. Loops up to k->n * ROWS visit every
 * cell: i / ROWS is the design, and i % ROWS the row.
 *
 * checked.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/check/checked.h"

#include <string.h>

#include "reports/search/answer.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"
#include "scenarios/src/runner/passing.h"

const struct row_words row_words[ROWS] = {
    [ROW_NONE] = {"none", "none", "a run with no fault at all", {"no", "fault"}},
    [ROW_PRIMARY_DIES] = {"primary-dies", "the primary dies", "one crash of the primary", {"primary", "dies"}},
    [ROW_PRIMARY_HANGS] = {"primary-hangs",
                           "the primary hangs",
                           "a primary that hangs or is slow",
                           {"primary", "hangs"}},
    [ROW_PRIMARY_CUT] = {"primary-cut", "the primary is cut off", "a primary that is cut off", {"primary", "cut off"}},
    [ROW_WORKER_PAUSES] = {"worker-pauses", "a worker pauses", "one pause of a worker", {"worker", "pauses"}},
    [ROW_WORKER_CRASHES] = {"worker-crashes", "a worker crashes", "one crash of a worker", {"worker", "crashes"}},
    [ROW_LATE] = {"message-late", "a message is late", "one late message", {"late", "message"}},
    [ROW_LOST] = {"message-lost", "a message is lost", "one lost message", {"lost", "message"}},
    [ROW_TWICE] = {"message-twice", "a message comes twice", "one message that comes twice", {"message", "twice"}},
    [ROW_EFFECT_TIMEOUT] = {"effect-timeout",
                            "a side effect times out",
                            "one side effect that times out",
                            {"effect", "timeout"}},
    [ROW_RESET] = {"connection-reset", "a connection is reset", "one reset connection", {"conn.", "reset"}},
    [ROW_CUT] = {"link-cut", "a link is cut", "one cut link", {"link", "cut"}},
    [ROW_SERVER_HANGS] = {"server-hangs",
                          "a server hangs or is slow",
                          "one server that hangs or is slow",
                          {"server", "hangs"}},
    [ROW_SERVER_RESTARTS] = {"server-restarts", "a server restarts", "one crash of a server", {"server", "restarts"}},
    [ROW_DISK_LOST] = {"disk-lost", "a server loses its disk", "one lost disk", {"disk", "lost"}},
    [ROW_WORKER_CLOCK] = {"worker-clock",
                          "a worker's clock is wrong",
                          "one wrong clock of a worker",
                          {"worker's", "clock"}},
    [ROW_SERVER_CLOCK] = {"server-clock",
                          "a server's clock is wrong",
                          "one wrong clock of a server",
                          {"server's", "clock"}},
    [ROW_DEPLOY] = {"deployment", "a deployment", "one deployment", {"deploy", ""}},
    [ROW_EXCEPTION] = {"exception", "work throws an exception", "one exception in a job", {"work", "throws"}},
    [ROW_FAILOVER] = {"failover", "a planned failover", "one planned failover", {"planned", "failover"}},
    [ROW_PROCESS] = {"one-process", "one process fails", "a fault of one process", {"one", "process"}},
    [ROW_REBOOT] = {"reboot", "a machine reboots", "one reboot of a machine", {"reboot", ""}},
    [ROW_OWN_FAULTS] = {"own-faults", "the file's own faults", "the file's own faults", {"own", "faults"}},
    [ROW_SEVERAL] = {"several", "2 or 3 faults, sampled", "faults that come together", {"2 or 3", "faults"}},
    [ROW_AFTER_CRASH] = {"takeover-crash", "takeover after a crash", NULL, {"longest", "takeover"}},
    [ROW_AFTER_CUT] = {"takeover-cut", "takeover after a cut", NULL, {NULL}},
    [ROW_AFTER_HANG] = {"takeover-hang", "takeover after a hang", NULL, {NULL}},
    [ROW_WRITES_LOST] = {"writes-lost", "most writes lost", NULL, {NULL}},
    [ROW_OUTAGE_CRASH] = {"outage-crash", "outage after a crash", NULL, {NULL}},
    [ROW_OUTAGE_CUT] = {"outage-cut", "outage after a cut", NULL, {NULL}},
    [ROW_OUTAGE_HANG] = {"outage-hang", "outage after a hang", NULL, {NULL}},
};

struct text checked_design_title(const struct checked *k, uint32_t i)
{
    const struct design *d = &k->design[i];
    return PHRASE("[{}|{:shown}]", d->cases & (d->cases - 1) ? scenario_case_name(d->written, d->case_index) : NULL,
                  &k->name[i]);
}

const char *checked_row_title(const struct checked *k, enum row row)
{
    static const char *const of_real_programs[ROWS] = {[ROW_PRIMARY_CUT] = "the servers are split",
                                                       [ROW_LOST] = "an answer is lost",
                                                       [ROW_CUT] = "a worker is cut off",
                                                       [ROW_SERVER_HANGS] = "a server pauses",
                                                       [ROW_SEVERAL] = "a fault during a recovery"};
    for (const struct design *d = k->design; row == ROW_SERVER_RESTARTS && d < k->design + k->n; d++)
        for (uint32_t i = 0; d->c != NULL && i < d->c->n_nots; i++)
            if (forbids_restart(&d->c->nots[i]))
                return "a server crashes";
    bool only_two = row == ROW_SEVERAL;
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        only_two &= d->c != NULL && d->c->at_most == 2;
    if (only_two)
        return "2 faults, sampled";
    return k->design->cell[row].sample.is_real && of_real_programs[row] != NULL ? of_real_programs[row]
                                                                                : row_words[row].title;
}

/* Two wordings for each rule: `word` for a cell of the text table, and `does` to follow "can". name_of_violation() has
 * its noun. The last row ends the table and stands for all other rules, such as the file's own. */
static const struct harm_words {
    uint32_t rule;
    const char *word, *does;
} harm_words[] = {
    {INV_NO_STALE_WRITE, "STALE", "let an old holder overwrite newer data"},
    {INV_NO_LOST_UPDATE, "LOST", "lose an update"},
    {INV_NO_LOST_ACK, "LOST", "lose a write that was acknowledged"},
    {INV_NO_LOST_JOB, "LOST", "lose a job"},
    {INV_OWNER_COMPLETES, "STALE", "let somebody end a job without a current claim"},
    {INV_FINAL_STAYS_FINAL, "STALE", "change a job that was finished"},
    {INV_EFFECT_ONCE, "TWICE", "repeat a side effect"},
    {INV_NO_LOCK_FOREVER, "STUCK", "leave a lock taken for ever"},
    {INV_TOKEN_ORDER, "OLD TOKEN", "give out an old token again, so that the store cannot tell who is late"},
    {INV_SINGLE_GRANT, "SPLIT-BRAIN", "give the lock to two at once"},
    {INV_NO_EARLY_REGRANT, "BROKEN", "give the lock to another before the holder's lease is over"},
    {INV_SINGLE_HOLDER, "TWO HOLDERS", "make two believe that they hold the lock"},
    {INV_SINGLE_ACTOR, "TWO HOLDERS", "let two work under the lock at once"},
    {INV_SINGLE_PRIMARY, "TWO PRIMARIES", "let two primaries confirm writes"},
    {INV_ONE_LEADER_PER_TERM, "TWO LEADERS", "make two leaders in one term"},
    {INV_AGREEMENT, "DISAGREE", "lead to two different decisions"},
    {INV_ASSERTION, "BROKEN", "make an `expect` step false"},
    {INV_OWNER_RELEASES, "BROKEN", "let an old holder release another's lock"},
    {INV_OWNER_EXTENDS, "BROKEN", "let an old holder renew a lease that another holds"},
    {INV_RIGHT_RESULT, "WRONG", "lead to a wrong result"},
    {INV_NEVER_STUCK, "STUCK", "leave a worker stuck for ever"},
    {INV_ONLY_HOLDER_WORKS, "TWO HOLDERS", "let a node do a lock's work without the lock"},
    {INV_WHOLE_WORK, "HALF DONE", "leave work half done"},
    {RULE_ALWAYS, "BROKEN", "make an `always` line false"},
    {RULE_ERROR, "ERROR", "stop a program with an error"},
    {NONE32, "BROKEN", NULL},
};

/* These replace rows of harm_words[] in a design with leaders. */
static const struct harm_words leaders_words[] = {
    {INV_SINGLE_PRIMARY, "TWO LEADERS", "make two leaders act at once"},
    {INV_NO_STALE_WRITE, "STALE", "let an old leader overwrite newer data"},
};

/* The verdicts, and the words of the table that harm_words[] does not have, each with its meaning. */
static const char *const other_answer_words[][2] = {
    {"SAFE", "no single fault does harm, within the bounds of the search"},
    {"NO HARM FOUND", "a reduced or approximate search has finished without harm, which is no proof"},
    {"NOT SAFE", "some run does harm; the lines below the verdict show one"},
    {"UNDECIDED", "no harm was found, but a question is open, or the search could not tell; the answer says which"},
    {"takeover", "another worker gets the lock or job of a failed holder; the cell has the longest wait for that"},
    {"no harm: split-brain", "the system chose two holders at once, but the data ends right"},
    {"safe", "this kind of fault does no harm"},
    {"no harm found",
     "faults of this kind were tried at every step, but not in every round of a loop, or at every poll"},
    {"overlap", "an old holder still works after another has taken over, but does no harm"},
    {"no harm", "no run that was tried did harm; the cell also says how far the search got, or what else it saw"},
    {"half done", "a worker stops between two changes, and nobody finishes its work"},
    {"undecided", "the search could not tell; a line below the table says why"},
    {"not tried", "the search left this kind of fault out, usually because of the `may` lines"},
    {"partly tried", "the `may` lines allow only some faults of this kind, and those are safe"},
    {"nobody asks", "there was no takeover, because no other worker still wanted the lock or job"},
    {"NEVER WORKS AGAIN", "real programs make no more progress after the fault"},
};

bool describe_cell_word(struct text *t, const char *word)
{
    for (size_t i = 0; i < sizeof other_answer_words / sizeof *other_answer_words; i++)
        if (strcmp(other_answer_words[i][0], word) == 0) {
            SAY(t, "In the answer of `check`, \"{}\" means that {}.\n", word, other_answer_words[i][1]);
            return true;
        }
    bool found = false;
    for (const struct harm_words *w = harm_words; w->does != NULL; w++)
        if (strcmp(w->word, word) == 0) {
            SAY(t, "[?In the answer of `check`, {} means that a fault can\n]  [?or ]{}[ (the rule {})]\n", !found, word,
                found, w->does, w->rule < INVARIANTS ? invariant_table[w->rule].name : "");
            found = true;
        }
    if (strcmp(word, "BROKEN") == 0)
        text_add(t, "  or violate another rule, such as one of your own\n");
    return found;
}

const char *cell_rule_name(const struct design *d, const struct check_cell *cell)
{
    if (cell->rule_bit == 0)
        return "";
    const uint32_t rule = lowest_bit(cell->rule_bit);
    if (cell->sample.is_real) /* real programs have no plan */
        return invariant_table[rule].name;
    return rule < RULES ? scenario_rule_name(d->written, rule) : judged_rule_name(d->c, rule);
}

static const struct harm_words *words_of(const struct design *d, const struct check_cell *cell)
{
    static const struct harm_words stall = {INV_NO_LOCK_FOREVER, "NEVER WORKS AGAIN", NULL};
    static const struct harm_words permits = {INV_SINGLE_GRANT, "TWO HOLDERS", "give the lock to two at once"};
    if (cell->sample.is_real && cell->rule_bit == RULE_BIT(stall.rule))
        return &stall;
    if (d->cell[ROW_NONE].design.has_permits && cell->rule_bit == RULE_BIT(permits.rule))
        return &permits;
    for (uint32_t i = 0; i < sizeof leaders_words / sizeof *leaders_words && d->has_leaders; i++)
        if (cell->rule_bit == RULE_BIT(leaders_words[i].rule))
            return &leaders_words[i];
    const struct harm_words *w = harm_words;
    while (w->rule != NONE32 && cell->rule_bit != RULE_BIT(w->rule))
        w++;
    return w;
}

/* A noun phrase. NULL: there is only the rule's own name. */
static const char *harm_noun(const struct design *d, const struct check_cell *cell)
{
    if (cell->sample.is_real && cell->rule_bit == RULE_BIT(INV_NO_LOCK_FOREVER))
        return "never works again";
    if (d->cell[ROW_NONE].design.has_permits && cell->rule_bit == RULE_BIT(INV_SINGLE_GRANT))
        return "two holders";
    return cell->rule_bit == 0 ? NULL : name_of_violation(lowest_bit(cell->rule_bit));
}

struct text cell_harm_phrase(const struct design *d, const struct check_cell *cell)
{
    return PHRASE("[{}|break the rule '{:shown}']", words_of(d, cell)->does, cell_rule_name(d, cell));
}

bool design_has_holders(const struct design *d)
{
    return !d->has_leaders && (d->c == NULL || n_grantable(&d->c->model) > 0);
}

static bool is_about_writers(const struct design *d, const struct check_cell *cell)
{
    return cell->rule_bit == RULE_BIT(INV_NO_LOST_UPDATE) || !(d->has_leaders || design_has_holders(d));
}

/* A stale write that harms no data also counts as an overlap: it only shows that an old holder still works. */
bool cell_is_overlap(const struct design *d, const struct check_cell *cell)
{
    return cell->is_stopped_clock ||
           (!is_about_writers(d, cell) && cell->rule_bit & (OVERLAP_RULES | RULE_BIT(INV_NO_STALE_WRITE)));
}

const char *harmless_words(const struct design *d, const struct check_cell *cell)
{
    if (cell_is_split_brain(cell))
        return "split-brain";
    if (cell_is_overlap(d, cell))
        return "overlap";
    if (is_about_writers(d, cell))
        return "two writers";
    return harm_noun(d, cell) != NULL ? harm_noun(d, cell) : "rule violation";
}

static struct text with_article(const char *words)
{
    return PHRASE("[?|[?an|a] ]{}", strncmp(words, "two ", 4) == 0, strchr("aeiou", words[0]) != NULL, words);
}

bool checked_has_row(const struct checked *k, enum row row)
{
    for (uint32_t i = 0; i < k->n; i++)
        if (k->design[i].cell[row].kind > CELL_SKIPPED)
            return true;
    return false;
}

bool checked_row_is_redundant(const struct checked *k, enum row row)
{
    for (uint32_t i = 0; i < k->n; i++)
        if (k->design[i].cell[row].kind > CELL_SKIPPED && !cell_is_redundant(&k->design[i], row))
            return false;
    return true;
}

/* Rounds to about three digits: 2ms, 28.1s, 4m5s, 2h11m. */
struct text length_text(ns length)
{
    ns tenths = (length + 50 * NS_PER_MS) / (100 * NS_PER_MS);
    ns unit = length >= 3600 * NS_PER_S ? 60 * NS_PER_S
              : length >= 60 * NS_PER_S ? NS_PER_S
              : length >= NS_PER_MS     ? NS_PER_MS
                                        : 1;
    if (length >= 10 * NS_PER_S && length < 60 * NS_PER_S && tenths % 10 != 0)
        return PHRASE("{}.{}s", tenths / 10, tenths % 10);
    unit = length >= 10 * NS_PER_S && unit < NS_PER_S ? NS_PER_S : unit;
    return PHRASE("{:duration}", (length + unit / 2) / unit * unit);
}

bool cell_is_partial(const struct check_cell *cell)
{
    if (cell->sample.is_real) /* the answer for real programs already says that it is a sample */
        return false;
    if (cell->lengths.all.most == 0)
        return cell->kind == CELL_HARM && cell->lengths.for_good && !cell->lengths.least_proved;
    return cell->kind == CELL_HARM && !(cell->lengths.least_proved && cell->lengths.most_proved);
}

static bool has_shortest_length(const struct check_cell *cell) { return cell->lengths.all.least > NS_PER_MS; }

/* A model delivers when the cut ends, and TCP at its next retransmission. The `shortest` cuts in model/conformance/
 * measure the difference. */
const char real_cut_note[] =
    "A real cut of about half the length shown can do the same harm, because TCP resends with doubling waits.";

bool cell_has_shortest_cut(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    return (row == ROW_CUT || row == ROW_PRIMARY_CUT) && cell->kind == CELL_HARM && has_shortest_length(cell) &&
           !cell->sample.is_real && !cell_is_redundant(d, row);
}

/* Appends the harmful fault lengths to t, as in " from 28.1s" or " 2s to 5s". A * marks bounds that are not proved. */
static struct text harm_text(struct text t, const struct check_cell *cell, enum brevity brevity)
{
    if (brevity == CELLS_WITHOUT_LENGTHS)
        return t;
    struct text least = length_text(cell->lengths.all.least), most = length_text(cell->lengths.all.most);
    bool from = has_shortest_length(cell),
         to = cell->lengths.all.most > 0 && cell->lengths.all.most < cell->lengths.bound;
    if (to && from && strcmp(text_c(&least), text_c(&most)) == 0)
        SAY(&t, " near {}", &least);
    else if (to && from)
        SAY(&t, " {}[?..| to ]{}", &least, brevity == CELLS_SHORT, &most);
    else if (to && cell->lengths.most_proved)
        SAY(&t, " up to {}", &most);
    else if (from)
        SAY(&t, brevity == CELLS_SHORT ? " {}+" : " from {}", &least);
    text_done(&t, &least);
    text_done(&t, &most);
    SAY(&t, "[? if it never ends][?*][?, and for good]", cell->lengths.for_good && cell->lengths.all.most == 0,
        cell_is_partial(cell), cell->lengths.for_good && cell->lengths.all.most > 0);
    return t;
}

bool cell_is_narrow(const struct check_cell *cell) { return cell->only_kinds != 0 && cell_is_harmless(cell->kind); }

/* " (only pause tried)", or nothing. */
static struct text only_text(const struct check_cell *cell)
{
    struct text t = {0};
    for (uint32_t kind = 0; kind < FAULTS && cell_is_narrow(cell); kind++)
        if (cell->only_kinds >> kind & 1)
            SAY(&t, "[?, ]{}", t.n > 0, fault_table[kind].may);
    return PHRASE("[ (only {} tried)]", t);
}

static struct text sample_text(const struct check_cell *cell)
{
    if (cell->harmless_runs < cell->sample.played)
        return PHRASE("undecided: {} of {} runs could not be judged", cell->sample.played - cell->harmless_runs,
                      cell->sample.played);
    if (cell->sample.played < cell->sample.planned)
        return PHRASE("undecided: only {} of {} runs were played", cell->sample.played, cell->sample.planned);
    return PHRASE("no harm in {#run|runs}", cell->sample.played);
}

/* The file's own faults are single runs, so a replay has tried all of them, unless they are random. */
bool row_is_proved(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    if (row == ROW_OWN_FAULTS && !cell->sample.is_real)
        return d->answer == NULL || caveats_count(&d->answer->caveats, CAVEAT_BIT(CAVEAT_RANDOM)) == 0;
    return cell->kind != CELL_NO_HARM_SEEN && !cell_lacks_proof(d, cell);
}

struct text cell_text(const struct design *d, enum row row) { return cell_brief_text(d, row, CELLS_IN_FULL); }

struct text cell_brief_text(const struct design *d, enum row row, enum brevity brevity)
{
    const struct check_cell *cell = &d->cell[row];
    if (brevity != CELLS_IN_FULL && cell_has_no_finding(cell->kind) && (row == ROW_SEVERAL || cell_is_narrow(cell)))
        return PHRASE("[?no harm seen|partly tried]", row == ROW_SEVERAL);
    if (cell->sample.planned > 0 && cell->kind != CELL_HARM)
        return sample_text(cell);
    switch (cell->kind) {
    case CELL_ABSENT:
    case CELL_SKIPPED: return PHRASE("-");
    case CELL_NOT_TRIED: return PHRASE("not tried[?: no program uses the network]", cell->sample.is_real);
    case CELL_TAKEOVER:
        if (row == ROW_WRITES_LOST)
            return PHRASE("[?{} of {}|none seen]", cell->writes.lost > 0, cell->writes.lost, cell->writes.acknowledged);
        if (cell->takeover.took == 0)
            return PHRASE("nobody asks");
        return cell->takeover.took == NS_NEVER
                   ? PHRASE("[?for ever|never]", row > ROW_WRITES_LOST)
                   : PHRASE("[?over ]{}", cell->takeover.is_open, length_text(cell->takeover.took));
    case CELL_NO_HARM_SEEN:
        if (row == ROW_SEVERAL)
            return PHRASE("no harm in {:grouped}", cell->sample.played);
        [[fallthrough]];
    case CELL_SAFE: return PHRASE("[?safe|no harm found]{}", row_is_proved(d, row), only_text(cell));
    case CELL_TWO_HOLDERS:
        return PHRASE("[?no harm found: ]{}[?{}]", cell_lacks_proof(d, cell), harmless_words(d, cell),
                      brevity == CELLS_IN_FULL, only_text(cell));
    case CELL_HALF_DONE: return PHRASE("half done[?{}]", brevity == CELLS_IN_FULL, only_text(cell));
    case CELL_UNDECIDED: return PHRASE("undecided");
    case CELL_HARM: break;
    }
    return PHRASE("{}[? ({#fault|faults})]", harm_text(PHRASE("{}", words_of(d, cell)->word), cell, brevity),
                  row == ROW_SEVERAL && !cell->sample.is_real && cell->faults < 2 && brevity == CELLS_IN_FULL,
                  cell->faults);
}

struct text cell_harm_words(const struct design *d, const struct check_cell *cell)
{
    return PHRASE("[{}|breaks {:shown}]", harm_noun(d, cell), cell_rule_name(d, cell));
}

struct text cell_words(const struct design *d, enum row row)
{
    const struct check_cell *cell = &d->cell[row];
    if (cell->sample.planned > 0 && cell->kind != CELL_HARM)
        return sample_text(cell);
    switch (cell->kind) {
    case CELL_ABSENT: return PHRASE("cannot happen");
    case CELL_SKIPPED:
        return PHRASE("[?it breaks without these|one fault is enough]", d->cell[ROW_NONE].kind == CELL_HARM);
    case CELL_NO_HARM_SEEN: return PHRASE("{}[? runs]", cell_text(d, row), row == ROW_SEVERAL);
    case CELL_TWO_HOLDERS:
        return PHRASE("{}, [?no harm found|data safe]{}", harmless_words(d, cell), cell_lacks_proof(d, cell),
                      only_text(cell));
    case CELL_HARM: return harm_text(cell_harm_words(d, cell), cell, CELLS_IN_FULL);
    default: return cell_text(d, row);
    }
}

struct text cell_story(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    struct text t = {0};
    struct cell_run x = design_replay(d, cell);
    uint32_t broken = cell->kind == CELL_HARM ? x.harm : x.lesser;
    bool of_always = x.always_false && cell->rule_bit == ALWAYS_WANTED;
    if (broken != NONE32 && !of_always && !(x.fails && cell->rule_bit == ERRORS_WANTED))
        t = outcome_violation(x.r, broken);
    else if (x.fails && !of_always)
        outcome_error(&t, &k->l->file, x.r);
    for (uint32_t i = 0; x.always_false && t.n == 0 && i < x.r->n_misses; i++) {
        const struct expectation *e = &x.c->expectations[x.r->misses[i].expectation];
        if (e->when != EXPECT_ALWAYS)
            continue;
        SAY(&t, "line {} is false: ", e->line);
        outcome_found(&t, x.r, &x.r->misses[i]);
    }
    cell_run_free(&x);
    return t;
}

struct text cell_command(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    struct text t = {0};
    if (d->written != k->l->scenario && !design_has_param(k->l->scenario, k->o->vary))
        return t; /* no command line gives a service another option */
    SAY(&t, "fencepost explain {:path} --case {}", k->l->file.path,
        scenario_case_name(d->written, cell->own_faults ? cell->own_case : d->case_index));
    for (uint32_t i = 0; i < d->o->n_settings; i++)
        SAY(&t, " --set {:shell}", PHRASE("{}={}", d->o->settings[i].name, d->o->settings[i].value));
    for (uint32_t i = 0; i < cell->n_lines; i++)
        SAY(&t, " --only {:shell}", (const char *)cell->line[i]);
    SAY(&t, "[? --only none]", cell->n_lines == 0 && !cell->own_faults);
    return t;
}

static uint32_t count_worst(const struct checked *k, enum finding_kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < k->n; i++)
        n += design_worst(&k->design[i]) == kind;
    return n;
}

static bool is_limited_by_may_lines(const struct design *d) { return d->cell[ROW_NONE].said; }

bool checked_lacks_takeover(const struct checked *k)
{
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        if (d->cell[ROW_AFTER_CUT].kind == CELL_TAKEOVER && d->cell[ROW_AFTER_CUT].takeover.took == 0)
            return true;
    return false;
}

static bool is_first_of_its_rule(const struct checked *k, uint32_t n)
{
    const struct check_cell *cell = &k->design[n / ROWS].cell[n % ROWS];
    for (uint32_t i = 0; i < n; i++) {
        const struct check_cell *earlier = &k->design[i / ROWS].cell[i % ROWS];
        if (earlier->kind == CELL_HARM && earlier->rule_bit == cell->rule_bit)
            return false;
    }
    return cell->kind == CELL_HARM;
}

struct text checked_harms(const struct checked *k)
{
    struct text t = {0};
    const char *last = "";
    rule_set rules = checked_verdict(k).cell.rule_bit;
    for (uint32_t i = 0; i < k->n * ROWS; i++) {
        const struct design *d = &k->design[i / ROWS];
        const struct check_cell *cell = &d->cell[i % ROWS];
        if (!is_first_of_its_rule(k, i))
            continue;
        SAY(&t, "[? ][?It can also|{}: such a fault can] {}.", t.n > 0, strcmp(last, words_of(d, cell)->word) == 0,
            words_of(d, cell)->word, cell_harm_phrase(d, cell));
        last = words_of(d, cell)->word;
        rules |= cell->rule_bit;
    }
    /* The headline already explains a single kind of harm. */
    return PHRASE("[?{}]", k->o->verbose || (rules & (rules - 1)) != 0, t);
}

/* The fault length up to which every undecided row is known to be harmless; 0: there is none to report. */
static ns harmless_up_to(const struct design *d)
{
    ns least = NS_NEVER;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind == CELL_UNDECIDED && d->cell[row].lengths.harmless_up_to < least)
            least = d->cell[row].lengths.harmless_up_to;
    /* If all lengths were searched, only other start times are undecided, so no length is reported. */
    return least >= d->cell[design_worst_row(d)].lengths.bound ? 0 : least;
}

static void add_safe_line(struct text *t, const struct checked *k, const struct check_cell *worst,
                          const struct text *where)
{
    bool partly = false, compared = true;
    for (const struct design *d = k->design; d < k->design + k->n; d++) {
        partly |= is_limited_by_may_lines(d);
        compared &= d->cell[ROW_NONE].design.compared;
    }
    const struct design *shown = &k->design[k->shown];
    const bool has_proof = unproved_rows(shown) == 0 && !(design_doubts(shown) & DOUBTS_OF_APPROXIMATIONS);
    if (checked_verdict(k).kind == DESIGN_NO_HARM_FOUND)
        SAY(t, "NO HARM FOUND[ in '{}']. This is no proof: ",
            k->n > 1 ? checked_design_title(k, k->shown) : (struct text){0});
    else if (checked_asks(k))
        SAY(t, "{} Apart from that, ", questions_headline(shown, where));
    else
        SAY(t, "SAFE: ");
    if (has_proof && !design_is_unfinished(shown))
        SAY(t, "no single fault[? that the `may` lines allow] ", partly);
    else
        SAY(t, "no single fault that was tried ");
    SAY(t, "[?does harm|breaks a rule][?, though there can be {}]", compared, worst->kind == CELL_TWO_HOLDERS,
        with_article(harmless_words(shown, worst)));
    SAY(t, "[?, though work can stay half done, as the case predicts].[ But {}.]{}",
        worst->kind == CELL_HALF_DONE && shown->predicts_half_done, limits_text(shown), checked_unjudged_data(k));
    const struct answer *a = k->design[k->shown].answer;
    SAY(t, "[? Some phases (start times) of the periodic nodes were skipped; a higher --work tries more.]",
        a != NULL && caveats_count(&a->caveats, CAVEAT_BIT(CAVEAT_PHASES_SKIPPED)) > 0);
    SAY(t, "[? This is only about one fault at a time. For several, run `{fencepost} fuzz`.]",
        result_scope(k->design[k->shown].judge)->has_peers);
}

/* The subject of "... can lose an update". The samples of ROW_SEVERAL can find harm that needs only one fault, or
 * none. */
static const char *cause_of(enum row row, const struct check_cell *cell)
{
    if (cell->has_skew && cell->faults == 0)
        return "a run with clock skew alone";
    if (row == ROW_WORKER_PAUSES && cell->only_kinds != 0 && (cell->only_kinds & ~kinds_with(KIND_DISK)) == 0)
        return "one disk that hangs or is slow";
    if (row != ROW_SEVERAL || cell->sample.is_real || cell->faults > 1)
        return row_words[row].cause;
    return cell->faults == 1 ? "one fault" : row_words[ROW_NONE].cause;
}

static struct text shown_harm(const struct design *d, const struct design_verdict *v)
{
    if (v->broken != NULL && v->broken->topic == TOPIC_LINE)
        return PHRASE("break this requirement: {}", requirement_text(d, v->broken));
    return PHRASE("[{}|{}]", cell_exact_harm(d, &v->cell), cell_harm_phrase(d, &v->cell));
}

/* Puts the name of the first failure before the words about the harm of this cell, which may be another failure. */
static struct text after_name(const struct design *d, const struct check_cell *harm, struct text words)
{
    const struct named_failure *first = design_first_failure(d);
    struct text name = first != NULL ? diagnosis_with_line(first->is) : (struct text){0};
    if (first == NULL || name.n == 0)
        return PHRASE("{}{}.", name, words);
    if (first->cell.kind != harm->kind)
        return PHRASE("{}. Apart from that, {}.", name, words);
    return PHRASE("{}. {}", name, as_sentence(words));
}

static bool names_foreign_release(const struct design *d)
{
    for (uint32_t i = 0; d->failures != NULL && i < d->failures->n; i++)
        if (d->failures->row[i].is.classic == CLASSIC_FOREIGN_RELEASE)
            return true;
    return false;
}

struct text design_why_open(const struct design *d)
{
    if (design_gap(d) != GAP_NONE)
        return checked_gap(d);
    const bool has_only_limits = design_worst(d) < CELL_UNDECIDED && design_doubts(d) & DOUBTS_OF_LIMITS;
    return has_only_limits ? limits_text(d) : requirements_open(d);
}

struct text half_done_story(const struct design *d)
{
    const struct design_verdict v = design_half_done(d);
    return after_name(d, &v.cell,
                      PHRASE("{} can leave work half done, and nobody finishes it", cause_of(v.row, &v.cell)));
}

bool checked_asks(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    return checked_verdict(k).kind == DESIGN_UNDECIDED && design_worst(d) < CELL_UNDECIDED && design_questions(d) != 0;
}

bool checked_shows_failure(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    return checked_verdict(k).fails || (design_worst(d) == CELL_HALF_DONE && d->predicts_half_done);
}

struct text checked_headline(const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    const struct design_verdict example = checked_verdict(k);
    const enum row row = example.row;
    const struct check_cell *cell = &example.cell;
    struct text where = PHRASE("[?in the design '{}', ]", k->n > 1, checked_design_title(k, k->shown)), t = {0};
    if (example.kind == DESIGN_ERROR)
        SAY(&t, "ERROR: {}the run without faults stops with an error, so nothing was checked.", &where);
    else if (cell->kind == CELL_HARM && k->o->vary != NULL && count_worst(k, CELL_HARM) == k->n)
        SAY(&t, "NOT SAFE with any of these values of {:shown}: {}", k->o->vary,
            after_name(d, cell, PHRASE("{}{} can {}", &where, cause_of(row, cell), cell_harm_phrase(d, cell))));
    else if (cell->kind == CELL_HARM)
        SAY(&t, "NOT SAFE: {}",
            after_name(d, cell, PHRASE("{}{} can {}", &where, cause_of(row, cell), shown_harm(d, &example))));
    else if (example.kind == DESIGN_NOT_SAFE)
        SAY(&t, "NOT SAFE: {}{} can lead to {}. No data suffers.", &where, cause_of(row, cell),
            with_article(harmless_words(d, cell)));
    else if (cell->kind == CELL_UNDECIDED)
        SAY(&t, "UNDECIDED: {}no harm [?from faults of up to {}|was found], but {}.", &where, harmless_up_to(d) > 0,
            length_text(harmless_up_to(d)), cell_why(k, d, cell));
    else if (example.kind == DESIGN_UNDECIDED && !checked_asks(k))
        SAY(&t, "UNDECIDED: {}no harm was found, but {}.", &where, design_why_open(d));
    else
        add_safe_line(&t, k, cell, &where);
    if (d->answer != NULL && d->answer->reached.mishaps & MISHAP_FOREIGN_RELEASE && !names_foreign_release(d) &&
        (cell->kind != CELL_HARM || cell->rule_bit != RULE_BIT(INV_OWNER_RELEASES)))
        SAY(&t, " A worker can [?also |]release the lock that another holds.", cell->kind == CELL_HARM);
    SAY(&t, "[ {}]", repeat_without_faults(d));
    if (design_worst(d) < CELL_UNDECIDED)
        checked_takeover_remarks(&t, k);
    text_free(&where);
    return t;
}

struct text rows_text(row_set rows)
{
    struct text t = {0};
    for (uint32_t row = 0; row < ROWS; row++)
        if (rows >> row & 1)
            SAY(&t, "[?; ]{}", t.n > 0, row == ROW_NONE ? "no fault at all" : row_words[row].title);
    return t;
}

struct text rows_of(const struct design *d, enum finding_kind kind)
{
    row_set rows = 0;
    for (uint32_t row = 0; row < ROW_SEVERAL; row++)
        rows |= (row_set)(d->cell[row].kind == kind) << row;
    return rows_text(rows);
}

static bool is_safe_from_single_faults(const struct design *d)
{
    return design_worst_single(d) < CELL_HALF_DONE && unproved_rows(d) == 0 && design_doubts(d) == 0;
}

struct text checked_choice(const struct checked *k)
{
    struct text names = {0};
    uint32_t n = 0, open = 0, named = 0;
    bool partly = false, two = false;
    for (uint32_t i = 0; i < k->n; i++) {
        n += is_safe_from_single_faults(&k->design[i]);
        open += design_worst_single(&k->design[i]) != CELL_HARM && !is_safe_from_single_faults(&k->design[i]);
    }
    if (n == 0 || n == k->n)
        return PHRASE("[?No design is [?known to be ]safe under every single fault.]", n == 0 && k->n > 1, open > 0);
    for (uint32_t i = 0; i < k->n; i++)
        if (is_safe_from_single_faults(&k->design[i])) {
            SAY(&names, "[?[? and |, ]]'{:shown}'", named > 0, named + 1 == n, checked_design_title(k, i));
            partly |= is_limited_by_may_lines(&k->design[i]);
            two |= design_worst_single(&k->design[i]) == CELL_TWO_HOLDERS;
            named++;
        }
    return PHRASE("Only {} [?is|are] [?known to be ]safe under every single fault[? that was tried][?: two can "
                  "hold the lock, but no data suffers].",
                  names, n == 1, open > 0, partly, two);
}

struct text fix_price(const struct design *was, const struct design *fixed)
{
    struct text price = {0};
    for (uint32_t row = ROW_OUTAGE_CRASH; row <= ROW_OUTAGE_HANG; row++)
        if (fixed->cell[row].takeover.took / 2 > was->cell[row].takeover.took)
            SAY(&price, "[?; ]{} [?for ]{}", price.n > 0, row_words[row].title,
                fixed->cell[row].takeover.took != NS_NEVER, cell_text(fixed, row));
    return PHRASE("[The price: {}.]", price);
}

struct text fix_outcome(const struct checked *k)
{
    const struct design *d = &k->fix.design, *was = &k->design[k->shown];
    const struct check_cell *several = &d->cell[ROW_SEVERAL];
    struct text harm = rows_of(d, CELL_HARM), open = rows_of(d, CELL_UNDECIDED), t = {0};
    if (harm.n > 0 && k->fix.is_partial)
        SAY(&t,
            "With it, no single fault breaks a requirement that the file states. But these can still {}, "
            "or do other harm: {}.",
            cell_harm_phrase(d, &d->cell[design_worst_row(d)]), &harm);
    else if (harm.n > 0)
        SAY(&t, "[?With it,|It stops the failure above, but] these can still {}, or do other harm: {}.",
            k->fix.leaves_first_failure, cell_harm_phrase(d, &d->cell[design_worst_row(d)]), &harm);
    else if (several->kind == CELL_HARM && several->faults < 2)
        SAY(&t, "[?With it,|It stops the failure above, but] {} can still {}.", k->fix.leaves_first_failure,
            cause_of(ROW_SEVERAL, several), cell_harm_phrase(d, several));
    else
        SAY(&t, "With it, no single fault[? that the `may` lines allow] [?was found to do|does] harm.",
            is_limited_by_may_lines(d), open.n > 0 || design_gap(d) != GAP_NONE);
    SAY(&t, "[ These can still leave work half done: {}.]", rows_of(d, CELL_HALF_DONE));
    const bool in_full = k->o->verbose || k->o->format == FORMAT_JSON;
    SAY(&t, "[? [?Undecided: {}|Some faults are undecided].][ But {}.]", open.n > 0, in_full, &open, checked_gap(d));
    if (several->kind == CELL_NO_HARM_SEEN && in_full)
        SAY(&t, " No harm was found in {:grouped} samples with 2 or 3 faults.", several->sample.played);
    else if (several->kind == CELL_HARM && several->faults > 1)
        SAY(&t, " But {#fault|faults} together can still {}.", several->faults, cell_harm_phrase(d, several));
    if (d->cell[ROW_AFTER_CUT].takeover.took > 0 &&
        d->cell[ROW_AFTER_CUT].takeover.took < was->cell[ROW_AFTER_CUT].takeover.took / 2)
        SAY(&t, " A takeover after a cut takes {}.", cell_text(d, ROW_AFTER_CUT));
    SAY(&t, "[ {}]", fix_price(was, d));
    text_free(&harm);
    text_free(&open);
    return t;
}

int design_status(const struct checked *k, uint32_t i)
{
    const struct design *d = &k->design[i];
    const struct design_verdict v = design_verdict(d, k->o->strict);
    if (v.kind == DESIGN_ERROR)
        return STATUS_WRONG;
    /* --strict fails two holders unless the case expects a violation. --strict=safe accepts no prediction. */
    const bool trusts_case = !k->o->must_be_safe;
    const bool has_harm = v.kind == DESIGN_NOT_SAFE && design_worst(d) == CELL_HARM;
    const bool fails_strictly = v.fails && !has_harm && !(trusts_case && k->predicts_failure[i]);
    const enum case_standing standing = standing_of(
        (struct case_facts){.has_harm = has_harm,
                            .predicts_harm = trusts_case && k->predicts_harm[i],
                            .fails_anyway = fails_strictly || (k->o->must_be_safe && v.kind == DESIGN_NO_HARM_FOUND),
                            .has_question = design_questions(d) != 0,
                            .is_unjudged = design_is_unfinished(d)});
    if (standing == STANDING_FAILS)
        return STATUS_FAILED;
    return standing == STANDING_OPEN ? STATUS_UNDONE : STATUS_GOOD;
}

/* A design that is known to be unsafe counts for more than one that is undecided. */
int checked_status(const struct checked *k)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < k->n && status != STATUS_FAILED && status != STATUS_WRONG; i++)
        status = design_status(k, i) != STATUS_GOOD ? design_status(k, i) : status;
    for (uint32_t i = 0; i < k->n * ROWS && status != STATUS_FAILED; i++) {
        const struct check_cell *cell = &k->design[i / ROWS].cell[i % ROWS];
        status = cell->kind == CELL_UNDECIDED && cell->why == OPEN_BY_MEMORY ? STATUS_BROKEN : status;
    }
    return status;
}
