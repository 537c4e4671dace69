/* SPDX-License-Identifier: MIT
 *
 * survey_table.c - the table of many files: a row for each, and a column for each kind of single fault.
 */
#include <string.h>

#include "reports/survey/survey_part.h"
#include "reports/text/markdown.h"
#include "reports/text/template.h"

#define COLUMN_WIDTH 10
#define LABEL_WIDTH_MAX 46
#define TEXT_WIDTH_MAX 120 /* a terminal would wrap the rows of a wider table, so that becomes a list */

static const char *const cell_word[] = {
    [CELL_ABSENT] = "-",   [CELL_SKIPPED] = "-",       [CELL_NOT_TRIED] = "not tried", [CELL_TAKEOVER] = "",
    [CELL_SAFE] = "safe",  [CELL_TWO_HOLDERS] = "two", [CELL_HALF_DONE] = "half done", [CELL_UNDECIDED] = "undecided",
    [CELL_HARM] = "BREAKS"};

static bool is_narrow(const struct survey_design *d, enum row row)
{
    return d->narrow >> row & 1 && d->kind[row] != CELL_UNDECIDED;
}

static struct text word_of(const struct survey_design *d, enum row row)
{
    if (is_moot(d, row))
        return PHRASE("");
    return PHRASE("{}[?**]", cell_word[d->kind[row]], is_narrow(d, row));
}

/* In characters, so that a name with an accent keeps its row in line. */
static size_t width_of(const struct text *t)
{
    size_t n = 0;
    for (size_t i = 0; i < t->n; i++)
        n += (t->bytes[i] & 0xc0) != 0x80;
    return n;
}

static struct text label_of(const struct survey_file *f, const struct survey_design *d)
{
    return PHRASE("[?  |{:shown}][?[?, ]{:shown}][?*][? (if)]", d > f->design, &f->label, d->name.n > 0, d == f->design,
                  &d->name, d->bounded, d->doubtful);
}

/* The columns of no fault, of a file's own faults and of samples are there only if they show harm. */
struct group group_at(const struct survey *s, const struct survey_file *first)
{
    struct group g = {.first = first, .end = first};
    for (; g.end < s->file + s->n && strcmp(g.end->group, first->group) == 0; g.end++) {
        g.label_width = g.end->label.n > g.label_width ? g.end->label.n : g.label_width;
        for (const struct survey_design *d = g.end->design; d < g.end->design + g.end->n; d++) {
            struct text label = label_of(g.end, d);
            g.label_width = label.n > g.label_width ? label.n : g.label_width;
            text_free(&label);
            g.has_takeover |= d->kind[d->takeover_row] >= CELL_TAKEOVER;
            for (uint32_t row = 0; row <= ROW_SEVERAL; row++) {
                bool single = row > ROW_NONE && row < ROW_OWN_FAULTS;
                bool adds = d->kind[row] == CELL_HARM &&
                            (row != ROW_OWN_FAULTS || d->kind[ROW_SEVERAL] != CELL_SKIPPED);
                g.columns |= (uint32_t)(single ? d->kind[row] >= CELL_SAFE && !is_moot(d, row) : adds) << row;
            }
        }
    }
    g.label_width = g.label_width < LABEL_WIDTH_MAX ? g.label_width : LABEL_WIDTH_MAX;
    return g;
}

uint32_t group_breaks(const struct group *g, enum row row)
{
    uint32_t n = 0;
    for (const struct survey_file *f = g->first; f < g->end; f++)
        n += f->n > 0 && f->design->kind[row] == CELL_HARM && !is_moot(f->design, row);
    return n;
}

/* The single faults that break the most files. Empty: none breaks any. */
static struct text most_missed(const struct group *g)
{
    uint32_t most = 1, rows = 0;
    for (uint32_t row = ROW_NONE + 1; row < ROW_OWN_FAULTS; row++) {
        uint32_t n = group_breaks(g, row);
        rows = n > most ? UINT32_C(1) << row : rows | (uint32_t)(n == most) << row;
        most = n > most ? n : most;
    }
    return PHRASE("[{} ({#file|files}[? each])]", rows_text(rows), most, (rows & (rows - 1)) != 0);
}

static bool leaves_out_a_column(const struct group *g, const struct survey_design *d)
{
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (g->columns >> row & 1 && d->kind[row] == CELL_NOT_TRIED)
            return true;
    return false;
}

enum standing standing_of(const struct group *g, const struct survey_design *d)
{
    switch (d->worst) {
    case CELL_HARM: return STANDING_BREAKS;
    case CELL_UNDECIDED: return STANDING_UNDECIDED;
    case CELL_HALF_DONE: return STANDING_HALF_DONE;
    default: return leaves_out_a_column(g, d) ? STANDING_FEWER_FAULTS : STANDING_SURVIVES;
    }
}

/* What the rows of one table add up to. */
struct totals {
    uint32_t files, lessons, pairs; /* that were checked; that have a key; that have two rows */
    uint32_t first[STANDINGS], last[STANDINGS];
};

static struct totals totals_of(const struct group *g)
{
    struct totals sum = {0};
    for (const struct survey_file *f = g->first; f < g->end; f++) {
        if (f->n == 0)
            continue;
        sum.files++;
        sum.lessons += f->fix.n > 0;
        sum.pairs += f->n > 1;
        sum.first[standing_of(g, f->design)]++;
        sum.last[standing_of(g, &f->design[f->n - 1])]++;
    }
    return sum;
}

struct text group_summary(const struct group *g)
{
    const struct totals sum = totals_of(g);
    uint32_t wrong = (uint32_t)(g->end - g->first) - sum.files, plain = group_breaks(g, ROW_NONE);
    uint32_t broken = sum.first[STANDING_BREAKS], safe = sum.last[STANDING_SURVIVES];
    bool lessons = sum.lessons == sum.files;
    struct text t = {0};
    if (sum.files > 0) {
        SAY(&t, "{} of [?{#lesson|lessons}|{#file|files}] [?breaks|break]", broken, lessons, sum.files, sum.files,
            broken == 1);
        SAY(&t, "[?[? before the fix| in some design]][?, {} without any fault].", sum.pairs > 0, lessons, plain > 0,
            plain);
        SAY(&t, "[ The fault that breaks most: {}.]", most_missed(g));
        SAY(&t, "[?[? After the fix,| With their best design,]]", sum.pairs > 0, lessons);
    }
    uint32_t fewer = sum.last[STANDING_FEWER_FAULTS], half = sum.last[STANDING_HALF_DONE];
    uint32_t open = sum.last[STANDING_UNDECIDED], still = sum.last[STANDING_BREAKS];
    if (sum.files > 0 && (safe > 0 || fewer == 0))
        SAY(&t, " {#survives|survive} every fault that was tried.", safe);
    SAY(&t, "[? {#shows|show} no harm, but left out some faults.]", fewer > 0, fewer);
    SAY(&t, "[? {#still breaks|still break}.]", sum.pairs > 0 && still > 0, still);
    SAY(&t, "[? {} can leave work half done.]", half > 0, half);
    SAY(&t, "[? {#is|are} undecided.]", open > 0, open);
    SAY(&t, "[?[? ]{#file|files} could not be checked.]", wrong > 0, sum.files > 0, wrong);
    return t;
}

struct text why_not_checked(const struct survey_file *f)
{
    const struct text *why = &f->why;
    struct text t = {0};
    const char *end = why->n == 0 ? NULL : memchr(why->bytes, '\n', why->n);
    text_bytes(&t, why->n == 0 ? "" : why->bytes, end == NULL ? why->n : (size_t)(end - why->bytes));
    return t;
}

/* --- as text, or Markdown --------------------------------------------------------------------------------------- */

static bool is_markdown(const struct survey *s) { return s->o->format == FORMAT_MARKDOWN; }

/* It frees `words`. width 0: it ends the line. */
static void add_field(struct text *t, const struct survey *s, struct text words, size_t width)
{
    size_t n = width_of(&words);
    if (is_markdown(s)) {
        text_add(t, "| ");
        markdown_words(t, words);
        text_add(t, width == 0 ? " |\n" : " ");
        return;
    }
    SAY(t, "{}[?\n]", words, width == 0);
    text_repeat(t, ' ', width == 0 ? 0 : n < width ? width - n : 1);
}

static void add_heads(struct text *t, const struct survey *s, const struct group *g)
{
    uint32_t columns = g->columns | UINT32_C(1) << ROW_AFTER_CRASH;
    for (uint32_t line = 0; line < 2; line++) {
        add_field(t, s, PHRASE("[?---]", is_markdown(s) && line == 1), g->label_width + 2);
        for (uint32_t row = 0; row < ROWS; row++) {
            const char *const *head = row_words[row].head;
            if (columns >> row & 1)
                add_field(t, s,
                          !is_markdown(s) ? PHRASE("{}", head[line])
                                          : PHRASE("[?---|{} {}]", line == 1, head[0], head[1]),
                          row == ROW_AFTER_CRASH ? 0 : COLUMN_WIDTH);
        }
    }
}

/* What was printed, and so needs a line of the legend. */
struct marks {
    uint32_t kinds;
    bool dash, empty, bounded, doubtful, narrow;
};

static void note_cell(struct marks *used, const struct survey_design *d, enum row row)
{
    if (is_moot(d, row)) {
        used->empty = true;
        return;
    }
    used->kinds |= UINT32_C(1) << d->kind[row];
    used->dash |= d->kind[row] == CELL_ABSENT || d->kind[row] == CELL_SKIPPED;
    used->narrow |= is_narrow(d, row);
}

static bool is_list(const struct survey *s, const struct group *g)
{
    size_t width = g->label_width + 2 + COLUMN_WIDTH;
    for (uint32_t row = 0; row < ROWS; row++)
        if (g->columns >> row & 1)
            width += COLUMN_WIDTH;
    return !is_markdown(s) && width > TEXT_WIDTH_MAX;
}

static void add_cells(struct text *t, const struct survey *s, const struct group *g, const struct survey_design *d,
                      struct marks *used)
{
    const struct text *takeover = &d->words[d->takeover_row];
    for (uint32_t row = 0; row < ROWS; row++)
        if (g->columns >> row & 1) {
            add_field(t, s, word_of(d, row), COLUMN_WIDTH);
            note_cell(used, d, row);
        }
    add_field(t, s, PHRASE("{}", takeover), 0);
    used->dash |= takeover->n == 1 && takeover->bytes[0] == '-';
}

/* A line for each result, the worst first. Of a design that breaks, it says only what breaks it. */
static void add_results(struct text *t, const struct group *g, const struct survey_design *d, struct marks *used)
{
    for (uint32_t kind = CELL_HARM; kind >= CELL_NOT_TRIED; kind--) {
        struct text faults = {0};
        for (uint32_t row = 0; row <= ROW_SEVERAL; row++) {
            bool is_listed = row < ROW_OWN_FAULTS || g->columns >> row & 1 || kind > CELL_SAFE;
            if (!is_listed || d->kind[row] != kind || is_moot(d, row))
                continue;
            SAY(&faults, "[?, ][?without faults|{} {}][?**]", faults.n > 0, row == ROW_NONE, row_words[row].head[0],
                row_words[row].head[1], is_narrow(d, row));
            note_cell(used, d, row);
        }
        bool any = faults.n > 0;
        SAY(t, "[?    {:<11}{}\n]", any, cell_word[kind], faults);
        if (any && kind == CELL_HARM)
            return;
    }
    SAY(t, "[?    takeover   {}\n]", d->kind[d->takeover_row] >= CELL_TAKEOVER, &d->words[d->takeover_row]);
}

static void add_file(struct text *t, const struct survey *s, const struct group *g, const struct survey_file *f,
                     struct marks *used)
{
    if (f->n == 0) {
        add_field(t, s, PHRASE("{:shown}", &f->label), g->label_width + 2);
        add_field(t, s, PHRASE("not checked[: {}]", why_not_checked(f)), 0);
    }
    for (const struct survey_design *d = f->design; d < f->design + f->n; d++) {
        used->doubtful |= d->doubtful;
        used->bounded |= d->bounded;
        if (is_list(s, g)) {
            add_field(t, s, label_of(f, d), 0);
            add_results(t, g, d, used);
        } else {
            add_field(t, s, label_of(f, d), g->label_width + 2);
            add_cells(t, s, g, d, used);
        }
    }
}

static struct text legend_of(const struct survey *s, const struct marks *used)
{
    const uint32_t kinds = used->kinds;
    struct text t = PHRASE("[?two: two can hold the lock at once, but no data suffers.\n]",
                           kinds >> CELL_TWO_HOLDERS & 1);
    SAY(&t, "[?A dash: this fault cannot happen in that design, or nobody takes over.\n]", used->dash);
    SAY(&t, "[?An empty cell: the design breaks without any fault, so none was tried.\n]", used->empty);
    SAY(&t, "[?half done: a worker stops between two changes, and nobody finishes its work.\n]",
        kinds >> CELL_HALF_DONE & 1);
    SAY(&t, "[?(if) It is safe only under an assumption, which `fencepost check FILE` names.\n]", used->doubtful);
    SAY(&t, "[?* Its `may` lines choose the faults, and how long they last. Others may break it.\n]", used->bounded);
    SAY(&t, "[?** They choose only a part of this kind of fault, such as pauses but no slow server.\n]", used->narrow);
    SAY(&t,
        "[?undecided: the search did not end[, because {}], or the runs do not contain the danger. `fencepost check "
        "FILE` says "
        "more.\n]",
        kinds >> CELL_UNDECIDED & 1, s->stopped);
    return t;
}

void survey_text(struct text *t, const struct survey *s)
{
    struct marks used = {0};
    for (struct group g = {.end = s->file}; g.end < s->file + s->n;) {
        g = group_at(s, g.end);
        struct text top = PHRASE("[{:shown}: ]{}", g.first->group, group_summary(&g));
        text_style(t, STYLE_BOLD);
        if (is_markdown(s))
            markdown_words(t, top);
        else
            SAY(t, "{}", top);
        text_style(t, STYLE_PLAIN);
        text_add(t, "\n\n");
        if (!is_list(s, &g))
            add_heads(t, s, &g);
        for (const struct survey_file *f = g.first; f < g.end; f++)
            add_file(t, s, &g, f, &used);
        text_char(t, '\n');
    }
    if (is_markdown(s))
        markdown_words(t, legend_of(s, &used));
    else
        SAY(t, "{}", legend_of(s, &used));
}
