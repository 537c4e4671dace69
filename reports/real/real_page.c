/* SPDX-License-Identifier: MIT
 *
 * real_page.c - `report --real`: a run as a page without scripts. Its timeline is a sequence diagram, because requests
 * need room for their words: time runs down, each node has a column, and the bars are the spans of the history.
 */
#include "reports/embedded.h"
#include "reports/page/timeline_svg.h"
#include "reports/real/real_part.h"
#include "reports/text/html.h"
#include "scenarios/history/history.h"
#include "scenarios/real/real_trace.h"

#include <string.h>

enum { PAGE_ROWS = 200, WORD_BYTES = 80, TIME_WIDTH = 76, COLUMN = 68, ROW = 22, TOP = 44, WORDS_WIDTH = 900 };

struct diagram {
    struct text *out;
    const struct trial *trial;
    struct story story;
    struct real_trace trace;
};

static int x_of(uint32_t node) { return TIME_WIDTH + COLUMN / 2 + COLUMN * (int)node; }
static int y_of(uint32_t row) { return TOP + ROW * (int)row; }

/* The first row at or after a record; the end for record 0. */
static uint32_t row_of(const struct diagram *d, const struct real_subject *subject, uint32_t record)
{
    uint32_t row = 0;
    while (row < d->story.rows.n &&
           (record == 0 || real_number(d->trial->run, d->story.rows.row[row].event) < subject->events[record - 1]))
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
        int half = node == NONE32 ? COLUMN * (int)n_nodes / 2 - 4 : s->kind == SPAN_BELIEVES ? 6 : 12;
        int middle = node == NONE32 ? TIME_WIDTH + COLUMN * (int)n_nodes / 2 : x_of(node);
        int top = y_of(row_of(d, subject, s->first)), bottom = y_of(row_of(d, subject, s->last));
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
            x_of(e->node) - 6, y_of(i), y_of(end) - y_of(i), d->trial->plan->node[e->node].name,
            in_milliseconds(e->at));
    }
}

static void draw_row(struct diagram *d, uint32_t i)
{
    const struct story_row *row = &d->story.rows.row[i];
    const struct real_event *e = row->event;
    const struct trial *t = d->trial;
    bool is_fault = e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS;
    const char *look = story_breaks_rule(t, e)              ? "alarm"
                       : is_fault                           ? "fault"
                       : real_is_judged(t->plan, t->run, e) ? "name"
                                                            : "soft";
    int x = x_of(e->node), y = y_of(i), to = x_of(e->to), tip = to < x ? 7 : -7;
    SAY(d->out, "<g class=\"{}\"><text x=\"{}\" y=\"{}\" text-anchor=\"end\">{:time}</text>", look, TIME_WIDTH - 4,
        y + 4, in_milliseconds(e->at));
    if (row->follows_gap)
        SAY(d->out, "<path class=\"rule\" stroke-dasharray=\"2 4\" d=\"M0 {}h{}\"/>", y - ROW / 2, WORDS_WIDTH);
    if (e->kind == REAL_SENDS && to != x)
        SAY(d->out, "<path d=\"M{} {}H{}m{} -4l{} 4l{} 4\"/>", x, y, to, tip, -tip, tip);
    else if (!is_fault && e->node < t->plan->n_nodes)
        SAY(d->out, "<circle class=\"solid\" cx=\"{}\" cy=\"{}\" r=\"3\"/>", x, y);
    SAY(d->out, "<text x=\"{}\" y=\"{}\">{:html}</text></g>\n", x_of(t->plan->n_nodes) - COLUMN / 3, y + 4,
        story_words(t, row, WORD_BYTES));
}

static void draw(struct text *out, const struct trial *t)
{
    struct diagram d = {.out = out, .trial = t};
    story_make(&d.story, t, PAGE_ROWS);
    real_trace_make(&d.trace, t->plan, t->run);
    int width = x_of(t->plan->n_nodes) + WORDS_WIDTH, height = y_of(d.story.rows.n) + 8;
    SAY(out,
        "<div style=\"overflow-x:auto\" tabindex=\"0\" role=\"region\" aria-label=\"Timeline\">\n"
        "<svg class=\"timeline\" style=\"width:{}px\" viewBox=\"0 0 {} {}\">\n{}",
        width, width, height, timeline_styles);
    for (uint32_t i = 0; i < t->plan->n_nodes; i++)
        SAY(out,
            "<text class=\"name\" x=\"{}\" y=\"20\" text-anchor=\"middle\">{:html}</text>"
            "<path class=\"rule\" d=\"M{} 28V{}\"/>\n",
            x_of(i), t->plan->node[i].name, x_of(i), height);
    for (const struct real_subject *s = d.trace.subjects.row; s < LIST_END(&d.trace.subjects); s++)
        if (s->promise == NONE32 || t->plan->rules->promise[s->promise].harm == HARM_TWO_HOLDERS)
            draw_bars(&d, s);
    draw_roles(&d);
    for (uint32_t i = 0; i < d.story.rows.n; i++)
        draw_row(&d, i);
    text_add(out, "</svg>\n</div>\n");
    out->failed |= d.story.arena.failed || d.trace.arena.failed;
    arena_free(&d.story.arena);
    arena_free(&d.trace.arena);
}

void real_page_begin(struct text *out, const char *title)
{
    html_head(out, title);
    text_bytes(out, (const char *)embedded_page_css, embedded_page_css_n);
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
