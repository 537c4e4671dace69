/* SPDX-License-Identifier: MIT
 *
 * checked_text.c - the answer of `fencepost check` for people: as plain text, or as Markdown.
 */
#include "reports/check/checked.h"

#include "reports/text/markdown.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

#define TITLE_WIDTH 41 /* with the bound */
#define SCREEN_WIDTH 120

static bool is_markdown(const struct checked *k) { return k->o->format == FORMAT_MARKDOWN; }

/* It frees `words`. */
static void add_words(struct text *t, const struct checked *k, struct text words)
{
    if (is_markdown(k))
        markdown_words(t, words);
    else
        SAY(t, "{}", words);
}

/* A line of prose; in Markdown an item of a list. An empty one is left out. */
static void add_line(struct text *t, const struct checked *k, const char *indent, struct text words)
{
    bool any = words.n > 0;
    text_add(t, !any ? "" : is_markdown(k) ? "- " : indent);
    add_words(t, k, words);
    text_add(t, any ? "\n" : "");
}

/* It frees `command`. */
static void add_command(struct text *t, const struct checked *k, struct text command)
{
    struct text span = {0};
    if (is_markdown(k))
        markdown_code(&span, command);
    SAY(t, "[[?- ]See it: {}\n]", is_markdown(k), is_markdown(k) ? span : command);
}

/* --- the table --------------------------------------------------------------------------------------------- */

static struct text shown_cell(const struct design *d, enum row row)
{
    if (cell_is_moot(d, row))
        return PHRASE("");
    return PHRASE("{}[? with no fault]", cell_text(d, row), row == ROW_NONE && d->cell[row].kind == CELL_HARM);
}

static size_t column_width(const struct checked *k, uint32_t i)
{
    size_t width = k->name[i].n;
    for (uint32_t row = 0; row < ROWS; row++) {
        struct text cell = shown_cell(&k->design[i], row);
        width = cell.n > width ? cell.n : width;
        text_free(&cell);
    }
    return width + 3;
}

/* The longest fault of a row. It can differ between designs. */
static struct text bound_text(const struct checked *k, enum row row)
{
    ns least = 0, most = 0;
    for (uint32_t i = 0; row < ROWS && i < k->n; i++) {
        ns bound = k->design[i].cell[row].bound;
        least = bound > 0 && (least == 0 || bound < least) ? bound : least;
        most = bound > most ? bound : most;
    }
    if (least == 0)
        return PHRASE("[?up to]", row == ROWS);
    return PHRASE("{}[?..{}]", length_text(least), most > least, length_text(most));
}

/* row ROWS: the heading. */
static void add_row(struct text *t, const struct checked *k, enum row row, uint32_t first, uint32_t end)
{
    const char *title = row == ROWS ? "one fault" : row_words[row].title;
    size_t gap = 0;
    if (is_markdown(k))
        SAY(t, "| {} | {}", title, bound_text(k, row));
    else
        SAY(t, "  {:<27}{:<11} ", title, bound_text(k, row));
    for (uint32_t i = first; i < end; i++) {
        struct text cell = row == ROWS ? PHRASE("{:shown}", &k->name[i]) : shown_cell(&k->design[i], row);
        if (is_markdown(k))
            text_add(t, " | ");
        else
            text_repeat(t, ' ', gap);
        gap = column_width(k, i) > cell.n ? column_width(k, i) - cell.n : 1;
        text_style(t, row == ROWS || k->design[i].cell[row].kind == CELL_HARM ? STYLE_BOLD : STYLE_PLAIN);
        add_words(t, k, cell);
        text_style(t, STYLE_PLAIN);
    }
    while (!is_markdown(k) && t->n > 0 && t->bytes[t->n - 1] == ' ') /* after empty cells */
        t->n--;
    SAY(t, "[? \\|]\n", is_markdown(k));
}

static bool is_known(const struct checked *k, enum row row)
{
    for (uint32_t i = 0; i < k->n; i++)
        if (!(k->design[i].known >> row & 1))
            return false;
    return true;
}

void checked_table_text(struct text *t, const struct checked *k, bool known_only)
{
    for (uint32_t first = 0, end = 0; first < k->n; first = end) {
        for (size_t width = TITLE_WIDTH; end < k->n; end++) {
            width += column_width(k, end);
            if (width > SCREEN_WIDTH && end > first && !is_markdown(k))
                break;
        }
        add_row(t, k, ROWS, first, end);
        for (uint32_t i = 0; is_markdown(k) && i <= k->n + 1; i++)
            text_add(t, i <= k->n ? "|---" : "|---|\n");
        for (uint32_t row = 0; row < ROWS; row++)
            if (!checked_row_is_moot(k, row) && (!known_only || is_known(k, row)))
                add_row(t, k, row, first, end);
        text_char(t, '\n');
    }
}

/* --- around it ---------------------------------------------------------------------------------------------- */

static void add_indented(struct text *t, const struct checked *k, struct text words) { add_line(t, k, "  ", words); }

static void add_story(struct text *t, const struct checked *k, const struct design *d, enum row row)
{
    for (uint32_t i = 0; i < d->cell[row].n_lines; i++)
        add_line(t, k, "  ", PHRASE("{:shown}", (const char *)d->cell[row].line[i]));
    add_line(t, k, "  ", cell_story(k, d, row));
    cell_notes(t, k, d, row, add_indented);
    text_char(t, '\n');
}

void checked_fix_lines(struct text *t, const struct checked *k, line_fn each)
{
    const struct fix_told *told = &k->fix.told;
    const struct scenario *s = k->design[k->shown].written;
    for (const struct fix_change *c = told->change; c < told->change + told->n; c++)
        each(t, k, PHRASE("{:shown}    (line {})", (const char *)c->text, c->line));
    for (uint32_t gate = 0; gate < GATES_MAX; gate++)
        if (told->gates >> gate & 1)
            each(t, k, PHRASE("with {}: {:shown}", scenario_gate_name(s, gate), scenario_gate_text(s, gate)));
    each(t, k, fix_outcome(k));
    if (told->gates >> GATE_STORE_TOKEN & 1)
        each(t, k, checked_locked_out(&k->fix.design));
    if (k->fix.fix.edits >> EDIT_UNCHANGED & 1 && k->has_lock)
        each(t, k,
             PHRASE("Two workers can still hold the lock at once. The second write then fails. Retry it, but do not "
                    "repeat a "
                    "side effect."));
    each(t, k,
         PHRASE("[The fix is in the case {} of {:shown}.|`check --fix FILE` writes the scenario with it.]",
                (const char *)told->case_name, k->wrote_fix));
}

void checked_fix_text(struct text *t, const struct checked *k)
{
    if (k->fix.text == NULL) {
        add_line(t, k, "",
                 k->stopped != NULL ? PHRASE("No fix was found before {}.", k->stopped)
                                    : PHRASE("No fix: no known edit was seen to remove any of the harm."));
    } else {
        add_words(t, k, PHRASE("Fix[? for {:shown}]:\n", k->n > 1, &k->name[k->shown]));
        checked_fix_lines(t, k, add_indented);
    }
    text_char(t, '\n');
}

static void add_simplified(void *context, const char *protocol, const char *text)
{
    SAY(context, "The model of {:shown} is simplified: {:shown}\n", protocol, text);
}

void checked_notes(struct text *t, const struct checked *k, line_fn each)
{
    uint32_t whys = 0;
    bool unproved = false, said = false, two = false, half = false;
    struct text simplified = {0};
    for (const struct design *d = k->design; d < k->design + k->n; d++)
        for (const struct check_cell *cell = d->cell; cell < d->cell + ROWS; cell++) {
            if (cell->kind == CELL_UNDECIDED && !(whys >> cell->why & 1))
                each(t, k, PHRASE("Undecided: {}.", cell_why(k, cell)));
            whys |= (uint32_t)(cell->kind == CELL_UNDECIDED) << cell->why;
            unproved |= cell_is_partial(cell);
            said |= cell->said;
            two |= cell->kind == CELL_TWO_HOLDERS;
            half |= cell->kind == CELL_HALF_DONE;
        }
    each(t, k, checked_cost(k));
    each(t, k,
         PHRASE("[?two holders: two work under the lock at once, or a service breaks its promise. The final data is "
                "right.]",
                two));
    each(t, k, checked_old_value(k));
    each(t, k,
         PHRASE("[?half done: a worker stops between two changes, and no restart finishes its work."
                "[? `--strict=half-done` fails for it.]]",
                half, k->o->strict == STRICT_NOT));
    each(t, k,
         PHRASE(
             "[?nobody asks: the other workers have stopped before the lease ends, so only a worker that starts later "
             "takes over. If yours keep asking, raise their `within`, or let them loop.]",
             checked_lacks_takeover(k)));
    each(t, k,
         PHRASE("[?The rows \"most writes lost\" and \"no writes\" measure a failover: the primary is gone for good.]",
                checked_has_row(k, ROW_WRITES_LOST)));
    each(t, k, PHRASE("[?Without --vary, check also looks for a fix.]", k->o->vary != NULL));
    each(t, k, PHRASE("[?* Other lengths may do harm too. Raise --work to find out.]", unproved));
    each(t, k, PHRASE("[?The `may` lines choose the faults and their lengths.]", said));
    checked_scope_notes(t, k, each);
    scenario_simplified(k->l->scenario, add_simplified, &simplified);
    simplified.n -= simplified.n > 0;
    each(t, k, simplified);
}

static void add_note(struct text *t, const struct checked *k, struct text note) { add_line(t, k, "", note); }

void checked_text(struct text *t, const struct checked *k)
{
    const struct design *d = &k->design[k->shown];
    enum row row = checked_headline_row(k);
    bool broken = cell_fails(k, &d->cell[row]) || design_worst(d) == CELL_HALF_DONE;
    text_style(t, STYLE_BOLD);
    add_words(t, k, checked_headline(k));
    text_style(t, STYLE_PLAIN);
    text_add(t, "\n\n");
    if (broken)
        add_story(t, k, d, row);
    checked_table_text(t, k, false);
    if (k->sought_fix && (k->fix.text != NULL || design_worst(d) == CELL_HARM))
        checked_fix_text(t, k);
    add_note(t, k, checked_harms(k));
    checked_notes(t, k, add_note);
    if (broken)
        add_command(t, k, cell_command(k, d, row));
}
