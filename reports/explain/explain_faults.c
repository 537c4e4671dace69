/* SPDX-License-Identifier: MIT
 *
 * explain_faults.c - which faults it took, within what each still breaks it, and the nearest run that passes.
 *
 * "Needed in this run" is all that a re-run shows; no word here says more.
 */
#include <string.h>

#include "reports/explain/explain_part.h"
#include "reports/text/line.h"
#include "reports/text/template.h"

#define HOLES_TOLD 3 /* of one window */
#define WHOLE 2      /* needed faults: of more, one window each is told */

/* --- parts of sentences --------------------------------------------------------------------------- */

static bool breaks_it(const struct tried *t) { return t->replay.end == REPLAY_SAME; }

/* The length of a line without its comment. `#2` counts events, and is no comment. */
static size_t before_comment(const char *line, size_t n)
{
    size_t end = 0;
    bool quoted = false;
    for (size_t i = 0; i < n; i++) {
        if (!quoted && line[i] == '#' && (i + 1 == n || line[i + 1] < '0' || line[i + 1] > '9'))
            break;
        if (line[i] == '"')
            quoted = !quoted;
        else if (line[i] == '\\' && i + 1 < n)
            i++;
        end = line[i] == ' ' ? end : i + 1;
    }
    return end;
}

/* Line 25, `before w1 writes ledger: pause w1 for 12s` */
static void add_line(struct text *t, const struct telling *k, const struct fault_fact *row)
{
    size_t n;
    const char *line = scenario_line(k->x->scenario, row->line, &n);
    const char *base = NULL;
    for (uint32_t i = 0; i < k->x->base.n; i++)
        if (k->x->base.revision[i].line == row->line)
            base = k->x->base.revision[i].fault;
    for (; n > 0 && line[0] == ' '; n--)
        line++;
    while (n > 0 && line[0] == '[') { /* the brackets say which cases have it: this one does */
        const char *close = memchr(line, ']', n);
        size_t skip = close == NULL ? n : (size_t)(close - line) + 1;
        line += skip;
        n -= skip;
        while (n > 0 && line[0] == ' ') {
            line++;
            n--;
        }
    }
    struct text where = told_line(k, row->line);
    if (where.n > 0)
        where.bytes[0] = (char)(where.bytes[0] - 'a' + 'A');
    SAY(t, "{} ({:shown}", where, base);
    if (base == NULL)
        text_bytes(t, line, before_comment(line, n));
    SAY(t, ")[?, which only sets the timing,]", is_timing(k->x, row));
}

/* A value of a window: 12s, 500ppm, "forever"; of a moment, what it waits for. */
static struct text value_words(const struct scanned *w, enum window_of of, uint32_t i)
{
    int64_t v = w->tried[i].value;
    if (of == WINDOW_MOMENT) {
        const char *line = w->tried[i].replay.change.revision[0].fault, *colon = strstr(line, ": ");
        struct text moment = {0};
        text_bytes(&moment, line, colon == NULL ? strlen(line) : (size_t)(colon - line));
        return PHRASE("{} ({:time})", moment, v);
    }
    if (of == WINDOW_RATE)
        return PHRASE("{}[?.{}{}{}]ppm", v / 1000, v % 1000 != 0, v % 1000 / 100, v % 100 / 10, v % 10);
    if (of == WINDOW_MESSAGE)
        return PHRASE("#{}", v);
    return PHRASE("[?forever|{:duration}]", v == NS_NEVER, v);
}

/* --- windows -------------------------------------------------------------------------------------------- */

static const struct {
    const char *what, *only, *first, *last;
} window_words[WINDOWS] = {[WINDOW_LENGTH] = {"lengths", "the only one", "the shortest", "the longest"},
                           [WINDOW_AMOUNT] = {"sizes", "the only one", "the smallest", "the largest"},
                           [WINDOW_RATE] = {"rates", "the only one", "the smallest", "the largest"},
                           [WINDOW_TIME] = {"times", "the only one", "the earliest", "the latest"},
                           [WINDOW_MOMENT] = {"moments", "the only one", "the earliest", "the latest"},
                           [WINDOW_MESSAGE] = {"messages", "the only one", "the first", "the last"}};

/* "10s: the run holds"; "10.010s is the shortest tried that breaks it". The file's own value has no command. */
static void tell_try(struct telling *k, const struct scanned *w, enum window_of of, uint32_t i, const char *place)
{
    const struct replayed *r = &w->tried[i].replay;
    struct told *row = i == w->own ? telling_add(k, TOLD_FAULTS, TOLD_TRY)
                                   : telling_add_replay(k, TOLD_FAULTS, TOLD_TRY, r, k->x->case_index);
    if (r->end != REPLAY_SAME) {
        SAY(&row->words, "{}: {}[?, but the run ends before the fault does].", value_words(w, of, i),
            told_outcome(k->x, r), r->end == REPLAY_HOLDS && r->fault_lasts);
        return;
    }
    bool last_finite = i + 2 == w->n && w->tried[i + 1].value == NS_NEVER && !breaks_it(&w->tried[i + 1]);
    bool edge = i == 0 || i == w->n - 1 || last_finite; /* beyond it nothing was tried */
    SAY(&row->words,
        "{}[?, as in this run,] is {} [?that was tried. It breaks the rule|tried that breaks the rule,] at {:time}.",
        value_words(w, of, i), i == w->own, place, edge && place != window_words[of].only, r->at);
}

static uint32_t first_breaking(const struct scanned *w)
{
    uint32_t i = 0;
    while (i < w->n && !breaks_it(&w->tried[i]))
        i++;
    return i;
}

static uint32_t last_breaking(const struct scanned *w)
{
    uint32_t i = w->n;
    while (i > 0 && !breaks_it(&w->tried[i - 1]))
        i--;
    return i - 1;
}

/* "It breaks with 34 of the 45 lengths that were tried, from 1s to 2m and forever:" */
static void tell_window_sentence(struct telling *k, const struct fault_fact *f, enum window_of of)
{
    const struct scanned *w = &f->window[of];
    struct text *t = telling_sentence(k, TOLD_FAULTS, NULL);
    uint32_t breaking = 0, holes = 0;
    for (uint32_t i = first_breaking(w); i < last_breaking(w); i++)
        holes += breaks_it(&w->tried[i]) && !breaks_it(&w->tried[i + 1]);
    for (uint32_t i = 0; i < w->n; i++)
        breaking += breaks_it(&w->tried[i]);
    bool all = breaking == w->n, endless = w->tried[w->n - 1].value == NS_NEVER;
    SAY(t, "The rule breaks [?at|with] [?each|{}] of the {} {}", of == WINDOW_TIME || of == WINDOW_MOMENT, all,
        breaking, w->n, window_words[of].what);
    if (of == WINDOW_MOMENT)
        SAY(t, " of {:name} that were tried", &k->x->c->sim, k->x->c->sim.triggers[f->trigger].actor);
    else
        SAY(t, " that were tried, from {} to {}[? and forever]", value_words(w, of, 0),
            value_words(w, of, w->n - (endless ? 2 : 1)), endless);
    SAY(t, "[?, with {#gap|gaps}][?.|:]", holes > 0, holes, all);
}

/* Where it breaks, stops breaking, breaks again. */
static void tell_holes(struct telling *k, const struct scanned *w, enum window_of of)
{
    uint32_t last = last_breaking(w), told = 0;
    for (uint32_t i = first_breaking(w); i < last && told < HOLES_TOLD; i++) {
        if (breaks_it(&w->tried[i + 1]))
            continue;
        uint32_t end = i + 1;
        while (!breaks_it(&w->tried[end + 1]))
            end++;
        tell_try(k, w, of, i + 1, "");
        if (end > i + 1)
            tell_try(k, w, of, end, "");
        i = end;
        told++;
    }
}

static void tell_window(struct telling *k, const struct fault_fact *f, enum window_of of)
{
    const struct scanned *w = &f->window[of];
    uint32_t first = first_breaking(w), last = last_breaking(w);
    tell_window_sentence(k, f, of);
    if (first > 0)
        tell_try(k, w, of, first - 1, "");
    tell_try(k, w, of, first, first == last ? window_words[of].only : window_words[of].first);
    tell_holes(k, w, of);
    if (last != first)
        tell_try(k, w, of, last, window_words[of].last);
    if (last + 1 < w->n)
        tell_try(k, w, of, last + 1, "");
}

/* --- which were needed -------------------------------------------------------------------------------- */

static void add_need(struct text *t, const struct telling *k, const struct fault_fact *row)
{
    switch ((enum need)row->need) {
    case NEED_NEEDED: SAY(t, " was needed in this run. Without it, {}.", told_outcome(k->x, &row->without)); break;
    case NEED_NOT:
        SAY(t, " [?was not needed|may have been needed]. Without it, {}.", row->without.end == REPLAY_SAME,
            told_outcome(k->x, &row->without));
        break;
    case NEED_EITHER:
        SAY(t, " or {} was needed: either is enough. Without both, {}.", told_line(k, k->x->fault[row->other].line),
            told_outcome(k->x, &row->without_both));
        break;
    case NEED_UNASKED:
        text_add(t, !row->came         ? " never happened."
                    : row->record == 0 ? " was applied, but caused no event."
                                       : " happened.");
        break;
    }
}

static uint32_t count_needed(const struct explanation *x)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < x->n_faults; i++)
        n += x->fault[i].need == NEED_NEEDED;
    return n;
}

static void tell_fault(struct telling *k, const struct fault_fact *row)
{
    const struct replayed *r = row->need == NEED_EITHER ? &row->without_both : &row->without;
    struct text *t = telling_detail(k, TOLD_FAULTS, row->need == NEED_UNASKED ? NULL : r,
                                    row->came || k->x->what == EXPLAINED_HOLDS);
    add_line(t, k, row);
    add_need(t, k, row);
    uint32_t windows = 0;
    for (uint32_t of = 0; of < WINDOWS; of++) {
        bool any = row->window[of].n > 1;
        if (any && windows++ < (count_needed(k->x) > WHOLE ? 1 : WINDOWS))
            tell_window(k, row, (enum window_of)of);
    }
}

static void tell_no_return(struct telling *k)
{
    const struct explanation *x = k->x;
    if (x->no_return == NONE32 || x->n_faults == 1 || x->only_until.end == REPLAY_UNASKED)
        return;
    const struct fault_fact *row = &x->fault[x->no_return];
    SAY(telling_sentence(k, TOLD_FAULTS, &x->only_until),
        "The last [?line|fault] that was needed is {}, at {:time}. Even without the later faults, {}.",
        is_timing(x, row), told_line(k, row->line), row->at, told_outcome(x, &x->only_until));
}

/* Empty if `shrink` cannot play this failure. */
static struct text shrink_command(const struct telling *k)
{
    struct text t = {0};
    struct options o = *k->o;
    o.has_seed = true;
    o.seed = k->x->c->sim.seed;
    if ((k->x->what == EXPLAINED_RULE || k->x->what == EXPLAINED_ALWAYS) && o.n_only + o.n_revisions == 0)
        front_add_command(&t, program_name, "shrink", &o, k->x->c->name, k->file->path);
    return t;
}

void tell_faults(struct telling *k)
{
    const struct explanation *x = k->x;
    struct text clock = told_wrong_clock(&x->c->sim);
    if (clock.n > 0)
        SAY(telling_detail(k, TOLD_FAULTS, NULL, false), "From the start, {}.", &clock);
    k->failed |= clock.failed;
    text_free(&clock);
    if (x->c->sim.is_seeded) {
        struct told *row = telling_add(k, TOLD_FAULTS, TOLD_SENTENCE);
        SAY(&row->source, "{}", shrink_command(k));
        SAY(&row->words,
            "Seed {} chose the timing, {#fault|faults} and {#lost message|lost messages}.[? To find the ones that "
            "matter, run:]",
            x->c->sim.seed, sim_tally(x->run->sim)->faults, sim_tally(x->run->sim)->lost, row->source.n > 0);
    }
    if (!plan_has_faults(&x->c->sim)) {
        SAY(telling_detail(k, TOLD_FAULTS, NULL, false), "This case has no faults.[? `{fencepost} fuzz` adds some.]",
            x->what == EXPLAINED_HOLDS);
        return;
    }
    for (uint32_t i = 0; i < x->n_faults; i++)
        tell_fault(k, &x->fault[i]);
    if (x->calm.end == REPLAY_SAME && x->n_faults > 1)
        SAY(telling_detail(k, TOLD_FAULTS, &x->calm, false), "No fault is needed. Without any of them, {}.",
            told_outcome(x, &x->calm));
    tell_no_return(k);
}

/* --- the nearest ------------------------------------------------------------------------------------------ */

/* "is 2s shorter", "comes 3s sooner", "lasts 5s", "comes before w1 works (0.003s)" */
static struct text difference(const struct explanation *x, const struct fault_fact *row)
{
    static const char *const more[] = {"longer", "larger", "", "later"}, *const less[] = {"shorter", "smaller", "",
                                                                                          "sooner"};
    enum window_of of = (enum window_of)x->nearest.of;
    const struct scanned *w = &row->window[of];
    uint8_t kind = x->c->sim.faults[row->fault].kind;
    int64_t own = w->tried[w->own].value, value = w->tried[x->nearest.tried].value;
    if (of == WINDOW_MESSAGE)
        return PHRASE("hits message {}", value_words(w, of, x->nearest.tried));
    if (of == WINDOW_MOMENT || of == WINDOW_RATE || own == NS_NEVER || value == NS_NEVER)
        return PHRASE("{} {}",
                      of == WINDOW_MOMENT   ? "comes"
                      : of == WINDOW_LENGTH ? "lasts"
                                            : "is",
                      value_words(w, of, x->nearest.tried));
    uint32_t words = kind == FAULT_DELAY       ? (uint32_t)WINDOW_LENGTH
                     : kind == FAULT_DUPLICATE ? (uint32_t)WINDOW_TIME
                                               : (uint32_t)of;
    return PHRASE("[?comes|is] {:duration} {}", words == WINDOW_TIME, value > own ? value - own : own - value,
                  value > own ? more[words] : less[words]);
}

void tell_nearest(struct telling *k)
{
    const struct explanation *x = k->x;
    if (x->nearest.fault == NONE32)
        return;
    const struct fault_fact *row = &x->fault[x->nearest.fault];
    const struct tried *one = &row->window[x->nearest.of].tried[x->nearest.tried];
    SAY(telling_sentence(k, TOLD_NEAREST, &one->replay), "If {} ({}) {}, {}.", told_fault(x, row),
        told_line(k, row->line), difference(x, row), told_outcome(x, &one->replay));
}
