/* SPDX-License-Identifier: MIT
 *
 * survey_gallery.c - the first view of the overview of `coverage`: cards with a picture, a verdict and the coverage.
 *
 * A few files get a card each. More files get a card for each verdict, which lists its least tested files first. The
 * verdict of a file that fails is the name of its failure. What must stay true:
 *
 *  1. A card says "safe" only if the file's cell in the table does.
 *  2. The name and the picture are those that the file's own page opens with. So a card gives away no lesson's fix.
 *  3. A run without harm looks like safety. So a file that is not known to be safe shows a failure, or else the reason.
 *
 * survey.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <stdlib.h>
#include <string.h>

#include "reports/survey/survey_part.h"
#include "reports/text/template.h"

#define FILE_CARDS_MAX 15 /* they fill a screen of 1280x720 */
#define FILES_LISTED 4    /* on the card of a group, before "and N more" */

/* In the order of the groups. */
enum card_kind { CARD_FAILS, CARD_UNKNOWN, CARD_SAFE };

struct card {
    const struct survey_file *file;
    struct overview_cell cell;
    enum card_kind kind;
    struct text verdict;
    bool has_picture;
    uint32_t group_size; /* the number of files with this verdict */
};

/* --- what a card says ------------------------------------------------------------------------------------------- */

static enum card_kind kind_of(enum survey_standing standing)
{
    switch (standing) {
    case STANDING_SAFE: return CARD_SAFE;
    case STANDING_NOT_SAFE:
    case STANDING_NOT_FIXED: return CARD_FAILS;
    default: return CARD_UNKNOWN;
    }
}

static struct card card_of(const struct overview *v, const struct survey_file *f)
{
    struct card card = {.file = f, .cell = overview_cell_of(v, f)};
    const bool is_half_done = card.cell.standing == STANDING_UNDECIDED && card.cell.design->is_half_done;
    card.kind = is_half_done ? CARD_FAILS : kind_of(card.cell.standing);
    const bool shows_failure = card.kind == CARD_FAILS && f->opening.shows_failure;
    card.has_picture = f->opening.picture.n > 0 && (shows_failure || card.kind == CARD_SAFE);
    if (card.kind == CARD_SAFE)
        card.verdict = PHRASE("safe under the faults tried");
    else if (shows_failure && f->opening.failure.n > 0)
        card.verdict = PHRASE("{}", &f->opening.failure);
    else
        card.verdict = overview_words(&card.cell);
    return card;
}

/* --- the order of the groups ------------------------------------------------------------------------------------ */

static int compare_numbers(uint64_t a, uint64_t b) { return (a > b) - (a < b); }

static int compare_verdicts(const struct card *a, const struct card *b)
{
    const int order = memcmp(a->verdict.bytes, b->verdict.bytes,
                             a->verdict.n < b->verdict.n ? a->verdict.n : b->verdict.n);
    return order != 0 ? order : compare_numbers(a->verdict.n, b->verdict.n);
}

/* A file without outcomes counts as untested. */
static int compare_tested_shares(struct outcome_counts a, struct outcome_counts b)
{
    if (a.all == 0 || b.all == 0)
        return compare_numbers(a.tested, b.tested);
    return compare_numbers((uint64_t)a.tested * b.all, (uint64_t)b.tested * a.all);
}

static int by_group(const void *left, const void *right)
{
    const struct card *a = left, *b = right;
    int order = compare_numbers(a->kind, b->kind);
    if (order == 0)
        order = compare_numbers(b->group_size, a->group_size);
    if (order == 0)
        order = compare_verdicts(a, b);
    if (order == 0)
        order = compare_tested_shares(a->file->outcomes, b->file->outcomes);
    return order != 0 ? order : (a->file > b->file) - (a->file < b->file);
}

static void sort_into_groups(struct card *cards, uint32_t n)
{
    for (struct card *card = cards; card < cards + n; card++)
        for (const struct card *other = cards; other < cards + n; other++)
            card->group_size += other->kind == card->kind && compare_verdicts(other, card) == 0;
    qsort(cards, n, sizeof *cards, by_group);
}

/* --- the parts of a card ---------------------------------------------------------------------------------------- */

static const char *class_of(const struct card *card)
{
    static const char *const classes[] = {[CARD_FAILS] = "fails", [CARD_UNKNOWN] = "unknown", [CARD_SAFE] = "safe"};
    return classes[card->kind];
}

/* The cause in "split-brain (stale reply)" is set in lighter type. */
static struct text verdict_html(const struct card *card)
{
    static const char *const marks[] = {[CARD_FAILS] = "&#10007;", [CARD_UNKNOWN] = "?", [CARD_SAFE] = "&#10003;"};
    struct text verdict = PHRASE("{}", &card->verdict), name = {0};
    const char *words = text_c(&verdict), *cause = words + strcspn(words, "(");
    text_bytes(&name, words, (size_t)(cause - words));
    struct text t = PHRASE("<span aria-hidden=\"true\">{}</span> <b>{:html}[<span>{:html}</span>]</b>",
                           marks[card->kind], name, cause);
    text_done(&t, &verdict);
    return t;
}

/* "Lesson 4: A machine is suspended" has room on a card only without its first word. */
static struct text title_html(const struct survey_file *f)
{
    struct text title = PHRASE("{}", &f->title), number = {0};
    const char *words = text_c(&title);
    if (f->is_lesson && strncmp(words, "Lesson ", strlen("Lesson ")) == 0) {
        const char *digits = words + strlen("Lesson ");
        const size_t n = strspn(digits, "0123456789");
        if (n > 0 && digits[n] == ':') {
            text_bytes(&number, digits, n);
            words = digits + n + 1;
        }
    }
    struct text t = PHRASE("[<span>{}</span>]{:html}", number, words);
    text_done(&t, &title);
    return t;
}

/* A file that was not checked has no page, so its name opens its details. `name` is HTML. */
static struct text link_html(const struct survey *s, const struct survey_file *f, struct text name)
{
    if (f->n == 0)
        return PHRASE("<button popovertarget=\"file-{}\">{}</button>", f - s->file + 1, name);
    return PHRASE("<a href=\"designs/{:link}\" title=\"{:html}[: {:html}]\">{}</a>", f->page, &f->label, &f->title,
                  name);
}

static struct text coverage_html(const struct survey_file *f, const char *unit)
{
    if (f->outcomes.all == 0)
        return PHRASE("<div class=\"outcome-bar\">no outcomes counted</div>");
    return outcome_bar(f->outcomes, PHRASE("{} of [?at least ]{}[ {}]", f->outcomes.tested, f->may_have_more_outcomes,
                                           f->outcomes.all, unit));
}

/* --- the cards -------------------------------------------------------------------------------------------------- */

static void add_file_card(struct text *t, const struct survey *s, const struct card *card)
{
    const struct survey_file *f = card->file;
    struct text name = survey_is_known_by_title(s, f) ? title_html(f) : PHRASE("{:html}", &f->label);
    SAY(t, "<article class=\"card {}\">\n<h2>{}</h2>\n", class_of(card), link_html(s, f, name));
    if (card->has_picture)
        SAY(t, "<div class=\"picture\">{}</div>\n", &f->opening.picture);
    else
        SAY(t, "<div class=\"picture\"><p>[{:html}|no picture]</p></div>\n", overview_note(&card->cell));
    SAY(t, "<p class=\"verdict\">{}</p>\n{}\n</article>\n", verdict_html(card), coverage_html(f, "tested"));
}

static void add_files(struct text *t, const struct survey *s, const struct card *from, const struct card *to)
{
    text_add(t, "<ul>\n");
    for (const struct card *card = from; card < to; card++)
        SAY(t, "<li>{}{}</li>\n", link_html(s, card->file, PHRASE("{:html}", &card->file->label)),
            coverage_html(card->file, NULL));
    text_add(t, "</ul>\n");
}

static struct text group_picture(const struct card *first)
{
    for (const struct card *card = first; card < first + first->group_size; card++)
        if (card->has_picture)
            return PHRASE("<div class=\"picture\" title=\"{:html}\">{}</div>", &card->file->label,
                          &card->file->opening.picture);
    return PHRASE("<div class=\"picture\"><p>[{:html}|no picture]</p></div>",
                  standing_looks[first->cell.standing].meaning);
}

static void add_group_card(struct text *t, const struct survey *s, const struct card *first)
{
    const uint32_t n = first->group_size, listed = n < FILES_LISTED ? n : FILES_LISTED;
    SAY(t,
        "<article class=\"card {}\">\n<h2 class=\"verdict\">{} <small>{#file|files}</small></h2>\n{}\n<div "
        "class=\"members\">\n",
        class_of(first), verdict_html(first), n, group_picture(first));
    add_files(t, s, first, first + listed);
    if (listed < n) {
        SAY(t, "<details><summary>and {} more</summary>\n", n - listed);
        add_files(t, s, first + listed, first + n);
        text_add(t, "</details>\n");
    }
    text_add(t, "</div>\n</article>\n");
}

static void add_cards(struct text *t, const struct survey *s, struct card *cards)
{
    const bool is_grouped = s->n > FILE_CARDS_MAX;
    SAY(t, "<div class=\"with-gallery [?by-failure|by-file]\" id=\"gallery\">\n", is_grouped);
    if (is_grouped) {
        sort_into_groups(cards, s->n);
        for (const struct card *first = cards; first < cards + s->n; first += first->group_size)
            add_group_card(t, s, first);
    } else {
        for (const struct card *card = cards; card < cards + s->n; card++)
            add_file_card(t, s, card);
    }
    text_add(t, "</div>\n<p class=\"with-gallery\" id=\"found\" role=\"status\"></p>\n");
}

void survey_gallery(struct text *t, const struct survey *s, const struct overview *v)
{
    struct card *cards = calloc(s->n, sizeof *cards);
    if (cards == NULL) {
        t->failed = true;
        return;
    }
    for (uint32_t i = 0; i < s->n; i++) {
        cards[i] = card_of(v, &s->file[i]);
        t->failed |= cards[i].verdict.failed || s->file[i].opening.failure.failed || s->file[i].opening.picture.failed;
    }
    if (!t->failed)
        add_cards(t, s, cards);
    for (uint32_t i = 0; i < s->n; i++)
        text_free(&cards[i].verdict);
    free(cards);
}
