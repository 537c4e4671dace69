/* SPDX-License-Identifier: MIT
 *
 * report.c - builds the HTML page of one scenario for `fencepost report`.
 *
 * The caller first plays each case and notes it with judged_add(). report_page() then explains the cases that failed,
 * and draws all of them. If the page exceeds PAGE_BYTES, it is drawn again with fewer events, down to WINDOW_LEAST for
 * each case. report.h declares the functions.
 */
#include "reports/site/report.h"

#include "reports/explain/explain.h"
#include "reports/export/export.h"
#include "reports/page/page.h"

#include <string.h>

void report_link(struct text *t, const char *from, const char *to)
{
    for (; *from != '\0'; from++)
        text_add(t, *from == '/' ? "../" : "");
    text_add(t, to);
}

struct run *report_play(const struct loaded *l, uint32_t i, int *status)
{
    return front_replay(l, (struct replay){.of = CASE_AT(l->scenario, i), .reads.what = FOR_JUDGEMENT}, status);
}

static bool breaks_always(const struct run *r)
{
    for (uint32_t i = 0; i < r->n_misses; i++)
        if (r->c->expectations[r->misses[i].expectation].when == EXPECT_ALWAYS)
            return true;
    return false;
}

void judged_add(struct judged *judged, const struct run *r, uint32_t case_index)
{
    bool broke = r->verdict == VERDICT_VIOLATES || breaks_always(r);
    ASSERT(judged->n < JUDGED_MAX);
    if (judged->n == 0 || (broke && !judged->fails)) {
        judged->pictured = case_index;
        judged->fails = broke;
    }
    judged->case_index[judged->n] = case_index;
    judged->broke[judged->n] = broke;
    (void)sim_trace(r->sim, &judged->records[judged->n++]);
}

/* Plays every case again, and adds it to the page. A replay is cheaper than keeping all runs. */
static int draw(const struct loaded *l, const struct judged *judged, struct page *page)
{
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < judged->n && status == STATUS_GOOD; i++) {
        struct run *r = report_play(l, judged->case_index[i], &status);
        if (r != NULL)
            page_case(page, r, judged->case_index[i]);
        run_free(r);
    }
    return page->failed ? front_no_memory() : status;
}

/* Appends the explanation of case i to `why`. `number` is the case's position on the page. */
static int explain(const struct loaded *l, const struct options *o, uint32_t i, uint32_t number, struct text *why)
{
    static struct diags diags;
    static const struct change none;
    struct outcome_file file = l->file;
    memset(&diags, 0, sizeof diags);
    struct explanation *x = explain_new(l->scenario, i, &none, &diags);
    if (x == NULL)
        return front_complain_diags(l, l->file.path, &diags);
    struct telling k;
    file.path = export_path(file.path);
    telling_make(&k, x, &file, o, program_name, false);
    explain_page(why, &k, number);
    int status = k.failed || why->failed ? front_no_memory() : STATUS_GOOD;
    telling_free(&k);
    explain_free(x);
    return status;
}

/* Each retry scales the number of events by the excess size, and by 31/32 as a margin. */
int report_page(struct text *out, const struct loaded *l, const struct options *o, const struct judged *judged,
                const struct decision *decision, const char *back, bool of_table, const char *viewer)
{
    struct text why = {0};
    int status = STATUS_GOOD;
    for (uint32_t i = 0; i < judged->n && status == STATUS_GOOD; i++)
        status = judged->broke[i] ? explain(l, o, judged->case_index[i], i, &why) : status;
    for (uint32_t events = PAGE_EVENTS; status == STATUS_GOOD;) {
        struct page page;
        uint32_t most = page_share(judged->records, judged->n, events);
        page_begin(&page, &l->file, most);
        page.decision = page_hides_fix(l->scenario) ? NULL : decision;
        page.why = &why;
        page.index = back;
        page.of_table = of_table;
        page.viewer = viewer;
        status = draw(l, judged, &page);
        size_t bytes = page_bytes(&page);
        bool good = bytes <= PAGE_BYTES || most == WINDOW_LEAST;
        if (status == STATUS_GOOD && good)
            page_end(&page, out);
        page_free(&page);
        if (good)
            break;
        events = (uint32_t)((uint64_t)events * PAGE_BYTES / bytes * 31 / 32);
    }
    text_free(&why);
    return status;
}
