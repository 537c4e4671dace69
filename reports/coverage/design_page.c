/* SPDX-License-Identifier: MIT
 *
 * design_page.c - the page of one file: the coverage of its designs, the table of `check`, and their runs.
 *
 * write_page() writes the pages of the runs, the tracefiles, and then the page itself. For `check -o` (table_first),
 * the table comes first. For `coverage`, the shown design's program comes first, and the table is in a collapsed
 * section (FOLD). The body is built before the head, because the head needs a CSS selector for each radio button.
 *
 * A page's name must end in ".html". design_report.h lists the files and defines the terms. The template syntax of
 * SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "reports/coverage/design_page.h"
#include "reports/embedded.h"
#include "reports/export/export.h"
#include "reports/page/timeline_svg.h"
#include "reports/text/html.h"
#include "reports/text/template.h"
#include "reports/verdict/diagnosis_words.h"

#define FOLD "<details class=\"fold\"><summary><h2>{}</h2></summary>\n"

void survey_begin_page_with(struct text *t, const char *title, struct text more)
{
    html_head(t, title);
    text_bytes(t, (const char *)embedded_page_css, embedded_page_css_n);
    text_bytes(t, (const char *)embedded_check_css, embedded_check_css_n);
    text_bytes(t, (const char *)embedded_survey_css, embedded_survey_css_n);
    text_bytes(t, (const char *)embedded_design_css, embedded_design_css_n);
    SAY(t, "</style>\n{}</head>\n" SURVEY_BODY "\n<main>\n", more);
}

void survey_begin_page(struct text *t, const char *title) { survey_begin_page_with(t, title, PHRASE("")); }

void survey_end_page(struct text *t) { text_add(t, "</main>\n</body>\n</html>\n"); }

/* --- for lcov ------------------------------------------------------------------------------------------------ */

/* Writes PAGE.KIND/N-NAME.ENDING for design i, and frees the text. */
static int write_for_lcov(const struct checked *k, uint32_t i, const char *page, const char *kind, const char *ending,
                          struct text *t)
{
    const struct design *d = &k->design[i];
    struct text path = {0};
    int status = STATUS_GOOD;
    text_bytes(&path, page, strlen(page) - strlen("html"));
    SAY(&path, "{}/{}-", kind, i + 1);
    covered_test(&path, scenario_case_name(d->written, d->case_index));
    text_add(&path, ending);
    if (path.failed || t->failed)
        status = front_no_memory();
    else if (t->n > 0)
        status = front_write(k->o->output, text_c(&path), t);
    text_free(&path);
    text_free(t);
    return status;
}

/* Writes a tracefile and its .txt file, unless the tracefile is empty. Frees both texts. */
static int write_with_words(const struct checked *k, uint32_t i, const char *page, const char *kind, struct text *info,
                            struct text words)
{
    const bool has_lines = info->n > 0;
    int status = write_for_lcov(k, i, page, kind, ".info", info);
    if (status == STATUS_GOOD && has_lines)
        return write_for_lcov(k, i, page, kind, ".txt", &words);
    text_free(&words);
    return status;
}

/* lcov numbers the branches of a line, and has no place for their names. */
static struct text untested_outcomes(const struct covered_design *c)
{
    struct text t = PHRASE("{}\n{}\n", design_headline(c), design_lines_summary(c));
    for (const struct covered_outcome *one = c->outcomes.list.row; one < LIST_END(&c->outcomes.list); one++)
        SAY(&t, "[?Not tested: line {} {}.[ That can {}.]\n]", one->tests == 0, one->at.line, outcome_text(c, one),
            outcome_harm(c, one));
    return t;
}

static int write_tracefiles(const struct design_page *p, uint32_t i, const char *page)
{
    const struct covered_design *c = &p->report->design[i];
    struct text ran = {0}, tested = {0}, harm = {0};
    design_tracefile(&ran, p->k, &c->lines);
    int status = write_with_words(p->k, i, page, "lcov", &ran, PHRASE("{}\n", design_lines_summary(c)));
    if (status != STATUS_GOOD)
        return status;
    design_tests_tracefile(&tested, p->k, c);
    status = write_with_words(p->k, i, page, "tests", &tested, untested_outcomes(c));
    if (status != STATUS_GOOD)
        return status;
    design_harm_tracefile(&harm, p->k, i);
    return write_for_lcov(p->k, i, page, "lines", ".info", &harm);
}

/* --- the page ------------------------------------------------------------------------------------------------ */

static void put_table(struct text *t, const struct design_page *p)
{
    const struct checked *k = p->k;
    SAY(t, "<p class=\"answer\"><b>{:html}</b>[ {:html}]", checked_headline(k), checked_choice(k));
    SAY(t, "[? <a href=\"#design-{}\">The lines.</a>][? <a href=\"#fix\">The fix.</a>]</p>\n", p->table_first,
        k->shown + 1, k->fix.text != NULL);
    checked_table_html(t, k, &p->links);
    text_add(t, "<p class=\"place hint\">Click a cell to see its run. Its times are lengths of the fault: \"from 1m\" "
                "means one minute or longer.</p>\n");
    checked_legend_html(t, k, true);
}

static void put_requirements(struct text *t, const struct design_page *p)
{
    const struct design_report *r = p->report;
    SAY(t, FOLD "<div class=\"cards\">\n", "Which fault violates which requirement?");
    design_grid_html(t, p->k, &r->design[p->k->shown], "The design");
    if (r->cure == &r->fix)
        design_grid_html(t, p->k, r->cure, "The smallest fix for");
    else if (r->cure != NULL)
        design_grid_html(t, p->k, r->cure,
                         design_worst(r->cure->d) < CELL_HALF_DONE ? "Its fix," : "The best other design,");
    text_add(t, "</div>\n</details>\n");
}

struct text design_failure_name(const struct design *d)
{
    const struct named_failure *first = design_first_failure(d);
    return first != NULL ? diagnosis_name(first->is) : PHRASE("");
}

static struct text verdict_html(const struct covered_design *c)
{
    const enum design_verdict_kind kind = design_verdict(c->d, STRICT_NOT).kind;
    const bool name_is_untested = c->outcomes.first_failure.at.line != 0 && c->outcomes.first_failure.tests == 0;
    if (kind == DESIGN_NOT_SAFE || design_worst(c->d) == CELL_HALF_DONE)
        return PHRASE("<b class=\"bad\">[?Not safe|Work can stay half done][: {:html}],</b> and your tests "
                      "[?miss|show] it.",
                      kind == DESIGN_NOT_SAFE, design_failure_name(c->d), c->outcomes.misses_harm || name_is_untested);
    if (kind == DESIGN_SAFE)
        return PHRASE("<b class=\"good\">Safe</b> under the faults that were tried.");
    if (kind == DESIGN_NO_HARM_FOUND)
        return PHRASE("No harm was found, which is no proof.");
    if (kind == DESIGN_ERROR)
        return PHRASE("The design has an error.");
    return PHRASE("Undecided: [?it is not proved safe.|{:html}]", design_is_unfinished(c->d), questions_text(c->d));
}

/* The headline of `check` has the conditions of the verdict. It is left out only if the table above has it, or if a
 * harmful outcome already shows that the design is unsafe. */
static void put_shown_design(struct text *t, struct design_page *p)
{
    const struct checked *k = p->k;
    const struct covered_design *c = &p->report->design[k->shown];
    const bool needs_words = !p->table_first && (worst_outcome(c) == NULL || design_worst(c->d) != CELL_HARM);
    SAY(t,
        "<section id=\"design-{}\">\n[?<h2>What do the tests of '{:html}' reach?</h2>|<h1 class=\"verdict\">{}</h1>]\n",
        k->shown + 1, p->table_first, &c->name, verdict_html(c));
    if (needs_words) {
        text_add(t, "<ul class=\"conditions\">");
        checked_items_html(t, k, checked_headline(k));
        if (design_worst(c->d) >= CELL_UNDECIDED) /* the words for a harmless design include them */
            checked_items_html(t, k, caveats_sentence(c->d, ALL_CAVEATS));
        text_add(t, "</ul>\n");
    }
    SAY(t, "<p class=\"reach\">{:html} An outcome is one way in which a line can end.</p>\n", design_headline(c));
    design_lines_html(t, p, c);
    for (const struct see_also *see = k->o->link; p->footer != NULL && see < k->o->link + k->o->n_links; see++)
        SAY(t, "[?<p class=\"lcov\"><a href=\"{}\">{:html}</a></p>\n]", strcmp(see->link, LCOV_DESIGNS) == 0, see->link,
            see->words);
    SAY(t, "[" FOLD "{}</details>\n]", "The fix in full", fix_in_full(p->report));
    put_requirements(t, p);
    text_add(t, "</section>\n");
}

static void put_other_design(struct text *t, struct design_page *p, uint32_t i)
{
    const struct covered_design *c = &p->report->design[i];
    SAY(t, "<section id=\"design-{}\">\n" FOLD "<p>{:html}</p>\n", i + 1,
        PHRASE("The design <code>{:html}</code>: <span>{}</span>", &c->name, verdict_html(c)), design_headline(c));
    design_safeguards_html(t, c->d, p->k->with[i]);
    design_lines_html(t, p, c);
    text_add(t, "<div class=\"cards\">\n");
    design_grid_html(t, p->k, c, "The design");
    text_add(t, "</div>\n</details>\n</section>\n");
}

static void put_page(struct text *t, struct design_page *p, const char *back)
{
    const struct checked *k = p->k;
    const char *title = scenario_title(k->l->scenario);
    struct text body = {0}, styles = {0};
    SAY(&body,
        "<p class=\"place\">[<a href=\"{:link}\">All designs</a> &middot; ][?[{:html} &middot; ]]{:html}[? &middot; "
        "case {:html}]</p>\n",
        back, !p->table_first, title, export_path(k->l->file.path), !p->table_first && k->n > 1,
        checked_design_title(k, k->shown));
    if (p->table_first) {
        SAY(&body, "<h1>{:html}</h1>\n", title);
        put_table(&body, p);
    }
    put_shown_design(&body, p);
    if (!p->table_first) {
        SAY(&body, FOLD, "How long must a fault last?");
        put_table(&body, p);
        text_add(&body, "</details>\n");
    }
    for (uint32_t i = 0; i < k->n; i++)
        if (i != k->shown)
            put_other_design(&body, p, i);
    if (p->footer != NULL)
        SAY(&body, FOLD "{}</details>\n", "More coverage", p->footer);
    for (uint32_t i = 1; i <= p->n_choices; i++)
        SAY(&styles, "[?,].step:has(#c{}:checked)~#p{}", i > 1, i, i);
    survey_begin_page_with(t, title,
                           PHRASE("{}[<style>{}\\{display:block\\}</style>\n]", (const char *)timeline_styles, styles));
    SAY(t, "<div class=\"report\">\n{}</div>\n", body);
    survey_end_page(t);
}

static int write_page(struct design_page p, const char *name, const char *back)
{
    const struct checked *k = p.k;
    struct text t = {0};
    const char *slash = strrchr(name, '/');
    size_t depth = slash == NULL ? 0 : (size_t)(slash + 1 - name);
    text_bytes(&p.folder, name, strlen(name) - strlen("html"));
    text_add(&p.folder, "runs");
    p.back = PHRASE("../{}", name + depth);
    p.links.folder = text_c(&p.folder) + (p.folder.failed ? 0 : depth);
    p.status = p.folder.failed || p.back.failed ? front_no_memory() : STATUS_GOOD;
    design_write_cells(&p);
    for (uint32_t i = 0; i < k->n && p.status == STATUS_GOOD; i++)
        p.status = write_tracefiles(&p, i, name);
    put_page(&t, &p, back);
    t.failed |= p.arena.failed;
    const int status = p.status == STATUS_GOOD ? front_write(k->o->output, name, &t) : p.status;
    for (struct drawn_run *run = p.drawn.row; run < LIST_END(&p.drawn); run++) {
        text_free(&run->link);
        text_free(&run->picture);
        text_free(&run->sentence);
    }
    arena_free(&p.arena);
    text_free(&p.folder);
    text_free(&p.back);
    text_free(&t);
    return status;
}

int design_report_write(const struct design_report *r, const char *name, const struct text *footer)
{
    return write_page((struct design_page){.k = r->k, .report = r, .footer = footer}, name, NULL);
}

/* The coverage comes first here too, because the overview has already given the answer of `check`. */
int design_report_write_row(const struct design_report *r, const char *name, const char *back,
                            struct text *card_picture)
{
    return write_page((struct design_page){.k = r->k, .report = r, .card_picture = card_picture}, name, back);
}

int design_page_write(const struct checked *k, const char *name)
{
    struct design_report *r = design_report_new(k);
    if (r == NULL)
        return front_no_memory();
    int status = write_page((struct design_page){.k = k, .report = r, .table_first = true}, name, NULL);
    design_report_free(r);
    return status;
}
