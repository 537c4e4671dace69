/* SPDX-License-Identifier: MIT
 *
 * real_page.c - `report --real`: a run as a page without scripts. Its timeline is a sequence diagram, because requests
 * need room for their words: time runs down, each node has a column, and the bars are the spans of the history.
 *
 * Each row of the diagram is a row of the story, so time is not to scale. A span is an interval in which a node holds,
 * is paused, and so on (scenarios/src/history/history.h). The SVG is drawn once for each entry of layouts[].
 * real_part.h defines the other terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/embedded.h"
#include "reports/page/timeline_svg.h"
#include "reports/real/real_part.h"
#include "reports/text/html.h"
#include "scenarios/src/history/history.h"
#include "scenarios/src/real/real_trace.h"

#include <string.h>

enum { PAGE_ROWS = 200, LINE = 16 };

/* In pixels: the left margin, the width of a column, the height of a row, the top margin, and the width of the text.
 * Texts are cut to about word_bytes. page.css shows the first layout on a wide screen, and the second on a phone. */
static const struct layout {
    int left, column, row, top, words_width;
    size_t word_bytes;
    bool is_narrow;
} layouts[] = {{76, 68, 22, 44, 1100, 80, false}, {0, 26, 66, 84, 270, 44, true}};

struct diagram {
    struct text *out;
    const struct trial *trial;
    const struct layout *layout;
    struct story story;
    struct real_trace trace;
};

static int x_of(const struct diagram *d, uint32_t node)
{
    return d->layout->left + d->layout->column / 2 + d->layout->column * (int)node;
}
static int y_of(const struct diagram *d, uint32_t row) { return d->layout->top + d->layout->row * (int)row; }

/* The first row at or after a record; the end for record 0. */
static uint32_t row_of(const struct diagram *d, const struct real_subject *subject, uint32_t record)
{
    uint32_t row = 0;
    while (row < d->story.rows.n && (record == 0 || d->story.rows.row[row].place < subject->events[record - 1]))
        row++;
    return row;
}

static void draw_bars(struct diagram *d, const struct real_subject *subject)
{
    static const char *const looks[SPAN_KINDS][2] = {[SPAN_BELIEVES] = {"bar primary h0", "holds"},
                                                     [SPAN_PAUSED] = {"bar fault", "is paused"},
                                                     [SPAN_DOWN] = {"bar solid fault", "is down"},
                                                     [SPAN_CUT] = {"bar dashed fault", "has a cut"}};
    const uint32_t n_nodes = d->trial->plan->n_nodes;
    struct history h;
    struct roster roster = d->trace.roster;
    roster.n_replicas = roster.n_replica_sets = roster.n_queues = roster.n_jobs = roster.n_services = 0;
    d->out->failed |= !history_fold(&h, &roster, subject->records, subject->n, d->trial->run->end);
    for (const struct span *s = d->out->failed ? NULL : h.spans; s != NULL; s = s->next) {
        if (looks[s->kind][0] == NULL)
            continue;
        uint32_t node = s->lane == NONE16 ? NONE32 : h.lanes[s->lane].name;
        int half = node == NONE32 ? d->layout->column * (int)n_nodes / 2 - 4 : s->kind == SPAN_BELIEVES ? 6 : 12;
        int middle = node == NONE32 ? d->layout->left + d->layout->column * (int)n_nodes / 2 : x_of(d, node);
        int top = y_of(d, row_of(d, subject, s->first)), bottom = y_of(d, row_of(d, subject, s->last));
        SAY(d->out, "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"3\">", looks[s->kind][0],
            middle - half, top, 2 * half, bottom - top + 1);
        SAY(d->out, "<title>{:html} {}[ {:html}] from {:time} to {:time}</title></rect>\n",
            node == NONE32 ? "the network" : d->trial->plan->node[node].name, looks[s->kind][1], subject->key,
            in_milliseconds(s->from), in_milliseconds(s->to));
    }
    history_free(&h);
}

static void draw_roles(struct diagram *d)
{
    const struct story_row *rows = d->story.rows.row;
    for (uint32_t i = 0, end; i < d->story.rows.n; i++) {
        const struct real_event *e = rows[i].event;
        if (e->kind != REAL_PROMOTED)
            continue;
        for (end = i;
             end < d->story.rows.n && (rows[end].event->kind != REAL_DEMOTED || rows[end].event->node != e->node);)
            end++;
        SAY(d->out,
            "<rect class=\"bar primary h2\" x=\"{}\" y=\"{}\" width=\"12\" height=\"{}\" rx=\"3\">"
            "<title>{:html} is a primary from {:time}</title></rect>\n",
            x_of(d, e->node) - 6, y_of(d, i), y_of(d, end) - y_of(d, i), d->trial->plan->node[e->node].name,
            in_milliseconds(e->at));
    }
}

/* SVG cannot wrap a text, so on a phone the words are HTML. */
static void draw_words(struct diagram *d, const struct story_row *row, int y)
{
    const int x = x_of(d, d->trial->plan->n_nodes) - d->layout->column / 3;
    const ns at = in_milliseconds(row->at);
    struct text words = PHRASE("{}[  <- {}]", story_words(d->trial, row, d->layout->word_bytes, false), row->remark);
    if (d->layout->is_narrow)
        SAY(d->out,
            "<foreignObject x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"><div style=\"font-size:13px;line-height:{}px;"
            "overflow-wrap:anywhere\"><strong>{:time}</strong> {:html}</div></foreignObject>",
            x, y - 12, d->layout->words_width, d->layout->row, LINE, at, words);
    else
        SAY(d->out, "<text x=\"{}\" y=\"{}\" text-anchor=\"end\">{:time}</text><text x=\"{}\" y=\"{}\">{:html}</text>",
            d->layout->left - 4, y, at, x, y, words);
}

static void draw_row(struct diagram *d, uint32_t i)
{
    const struct story_row *row = &d->story.rows.row[i];
    const struct real_event *e = row->event;
    const struct trial *t = d->trial;
    bool is_fault = e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS;
    const char *look = row->remark != NULL                  ? "alarm"
                       : is_fault                           ? "fault"
                       : real_is_judged(t->plan, t->run, e) ? "name"
                                                            : "soft";
    int x = x_of(d, e->node), y = y_of(d, i), to = x_of(d, e->to), tip = to < x ? 7 : -7;
    SAY(d->out, "<g class=\"{}\">", look);
    if (row->follows_gap)
        SAY(d->out, "<path class=\"rule\" stroke-dasharray=\"2 4\" d=\"M0 {}h{}\"/>", y - 11, d->layout->words_width);
    if (e->kind == REAL_SENDS && to != x)
        SAY(d->out, "<path d=\"M{} {}H{}m{} -4l{} 4l{} 4\"/>", x, y, to, tip, -tip, tip);
    else if (!is_fault && e->node < t->plan->n_nodes)
        SAY(d->out, "<circle class=\"solid\" cx=\"{}\" cy=\"{}\" r=\"3\"/>", x, y);
    draw_words(d, row, y + 4);
    text_add(d->out, "</g>\n");
}

static void draw_diagram(struct diagram *d)
{
    const struct real_plan *plan = d->trial->plan;
    const bool is_narrow = d->layout->is_narrow;
    int width = x_of(d, plan->n_nodes) + d->layout->words_width, height = y_of(d, d->story.rows.n) + 8;
    SAY(d->out, "<svg class=\"timeline\" style=\"[?max-]width:{}px\" viewBox=\"0 0 {} {}\">\n{}", is_narrow, width,
        width, height, is_narrow ? "" : timeline_styles);
    for (uint32_t i = 0; i < plan->n_nodes; i++)
        SAY(d->out,
            "<text class=\"name\" transform=\"translate({} {})[? rotate(-90)\" dy=\"4|\" "
            "text-anchor=\"middle]\">{:html}</text>"
            "<path class=\"rule\" d=\"M{} {}V{}\"/>\n",
            x_of(d, i), d->layout->top - 24, is_narrow, plan->node[i].name, x_of(d, i), d->layout->top - LINE, height);
    for (const struct real_subject *s = d->trace.subjects.row; s < LIST_END(&d->trace.subjects); s++)
        if (s->promise == NONE32 || plan->rules->promise[s->promise].harm == HARM_TWO_HOLDERS)
            draw_bars(d, s);
    draw_roles(d);
    for (uint32_t i = 0; i < d->story.rows.n; i++)
        draw_row(d, i);
    text_add(d->out, "</svg>\n");
}

static void draw(struct text *out, const struct trial *t)
{
    struct diagram d = {.out = out, .trial = t};
    story_make(&d.story, t, PAGE_ROWS);
    real_trace_make(&d.trace, t->plan, t->run);
    text_add(out, "<div style=\"overflow-x:auto\" tabindex=\"0\" role=\"region\" aria-label=\"Timeline\">\n");
    for (d.layout = layouts; d.layout < layouts + sizeof layouts / sizeof *layouts; d.layout++)
        draw_diagram(&d);
    text_add(out, "</div>\n");
    out->failed |= d.story.arena.failed || d.trace.arena.failed;
    arena_free(&d.story.arena);
    arena_free(&d.trace.arena);
}

void real_page_begin(struct text *out, const char *title)
{
    html_head(out, title);
    text_bytes(out, (const char *)embedded_page_css, embedded_page_css_n);
    text_bytes(out, (const char *)embedded_check_css, embedded_check_css_n);
    SAY(out,
        "</style>\n</head>\n<body style=\"margin:0;background:var(--p-bg)\">\n<main>\n<div id=\"static\">\n"
        "<header><h1>{:html}</h1></header>\n",
        title);
}

static void add_lines(struct text *out, const char *text, size_t n)
{
    text_add(out, "<pre tabindex=\"0\">");
    for (const char *end; n > 0; n -= (size_t)(end - text), text = end) {
        end = memchr(text, '\n', n);
        html_bytes(out, text, end == NULL ? n : (size_t)(end - text) - (end > text && end[-1] == '\r'));
        text_char(out, '\n');
        end = end == NULL ? text + n : end + 1;
    }
    text_add(out, "</pre>\n");
}

int real_write_page(struct real_file *f, const struct trial *t, const char *name)
{
    struct text page = {0}, verdict = {0};
    real_page_begin(&page, t->plan->title[0] == '\0' ? f->path : t->plan->title);
    SAY(&page, "<p[? class=\"bad\"]>{:html}</p>\n<p><a href=\"index.html\">All runs</a></p>\n<h2>Timeline</h2>\n",
        real_status(t) != STATUS_GOOD, real_outcome(t));
    text_add(&page, "<p>Time runs down, and is not to scale. A narrow bar is a holder or a primary, a wide one a pause "
                    "or a crash, and "
                    "a dashed frame a cut. An answer stands behind =&gt;. A dotted line marks left-out events.</p>\n");
    draw(&page, t);
    real_add_faults(&verdict, t, "  ");
    real_add_verdict(&verdict, f, t);
    SAY(&verdict, "Every event: {}\n", real_again(f, "trace", t));
    text_add(&page, "<h2>The faults and the verdict</h2>\n");
    text_wrap(&verdict, SIZE_MAX);
    add_lines(&page, verdict.bytes, verdict.n);
    text_done(&page, &verdict);
    text_add(&page, "<h2>The scenario</h2>\n");
    add_lines(&page, f->loaded.bytes, f->loaded.file.n);
    text_add(&page, "</div>\n</main>\n</body>\n</html>\n");
    int status = name == NULL ? front_no_memory() : front_write(f->o->output, name, &page);
    text_free(&page);
    return status;
}

int real_command_report(struct real_file *f)
{
    struct trial *t = real_play(f);
    if (t == NULL)
        return STATUS_UNDONE;
    const char *name = folder_name(&f->pages, f->path, f->path);
    int status = real_write_page(f, t, name);
    if (status == STATUS_GOOD) {
        SAY(&f->index, "<h2><a href=\"{:link}\">{:html}</a></h2>\n<p[? class=\"bad\"]>{:html}</p>\n", name,
            t->plan->title[0] == '\0' ? f->path : t->plan->title, real_status(t) != STATUS_GOOD, real_outcome(t));
        SAY(&f->out, "{:shown}: {:shown}\n", f->path, real_outcome(t));
        status = real_status(t);
    }
    trial_free(t);
    return status;
}
