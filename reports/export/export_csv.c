/* SPDX-License-Identifier: MIT
 *
 * export_csv.c - the trace as a table for spreadsheets (RFC 4180), with one line per event.
 *
 * A spreadsheet guesses the type of each cell, also of a quoted one. It runs =1+1, and it turns 007 into 7 and dec-1
 * into a date. So a text keeps the quotes that it has in the scenario, and a name that could be misread gets them too.
 */
#include "reports/export/export.h"

#include "reports/text/line.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "scenarios/src/language/syntax/hints.h"

#include <string.h>

/* Whether a spreadsheet could take this name for a truth value, a date, a number or a formula. */
static bool could_be_misread(const char *name)
{
    static const char *const months[] = {"january", "february", "march",     "april",   "may",      "june",
                                         "july",    "august",   "september", "october", "november", "december"};
    char word[sizeof "september" + 1] = "";
    size_t n = 0;
    for (; n + 1 < sizeof word && lower_case(name[n]) >= 'a' && lower_case(name[n]) <= 'z'; n++)
        word[n] = lower_case(name[n]);
    if (name[n] == '\0')
        return strcmp(word, "true") == 0 || strcmp(word, "false") == 0;
    for (size_t i = 0; n >= 3 && i < sizeof months / sizeof *months; i++)
        if (strncmp(word, months[i], n) == 0)
            return true;
    return n == 0;
}

/* Appends `content` as the next cell, and frees it. */
static void add_cell(struct text *t, struct text *content)
{
    text_add(t, content->n > 0 ? ",\"" : ",");
    for (size_t i = 0; i < content->n; i++)
        text_repeat(t, content->bytes[i], content->bytes[i] == '"' ? 2 : 1);
    text_add(t, content->n > 0 ? "\"" : "");
    text_done(t, content);
}

/* NULL gives an empty cell. The name of a job has its quotes already. */
static void add_name(struct text *t, const char *name)
{
    struct text cell = {0};
    if (name != NULL && name[0] != '"' && could_be_misread(name))
        text_quoted(&cell, name);
    else if (name != NULL)
        text_shown(&cell, name);
    add_cell(t, &cell);
}

static void add_value(struct text *t, const struct exported *x, struct value v)
{
    const int64_t exact_max = INT64_C(999999999999999); /* a spreadsheet keeps 15 digits */
    if (v.tag == TAG_NONE || v.tag == TAG_NAME) {
        add_name(t, v.tag == TAG_NONE ? NULL : line_name(x->sim, (name_id)v.v));
    } else if (v.tag == TAG_INT && v.v >= -exact_max && v.v <= exact_max) {
        text_char(t, ',');
        text_i64(t, v.v);
    } else {
        /* -5s would begin a formula. */
        const char *quote = v.tag == TAG_INT || (v.tag == TAG_NS && v.v < 0) ? "\"" : "";
        struct text cell = {0};
        text_add(&cell, quote);
        line_value(&cell, x->sim, v);
        text_add(&cell, quote);
        add_cell(t, &cell);
    }
}

static void add_seconds(struct text *t, ns at)
{
    text_char(t, ',');
    text_time(t, at);
    if (!t->failed)
        t->n--; /* without the unit, the cell is a number */
}

/* NULL: it happened on no replica. */
static const char *replica_name(const struct exported *x, const struct record *r)
{
    uint16_t lane = history_lane(&x->h, r);
    return lane != NONE16 && x->h.lanes[lane].kind == LANE_REPLICA ? line_name(x->sim, x->h.lanes[lane].name) : NULL;
}

static void add_event(struct text *t, const struct exported *x, uint32_t i)
{
    const struct record *r = &x->record[i];
    struct text words = {0}, broken = export_marks(x, i);
    text_u64(t, i);
    add_seconds(t, r->at);
    add_name(t, line_name(x->sim, r->actor));
    add_name(t, x->sim->verbs[r->verb].name);
    add_name(t, r->object == NONE16 ? NULL : line_name(x->sim, r->object));
    struct value of = line_field(x->sim, r, "of");
    add_value(t, x, of.tag != TAG_NONE ? of : line_field(x->sim, r, "key"));
    add_value(t, x, line_field(x->sim, r, "token"));
    add_value(t, x, line_field(x->sim, r, ""));
    line_words(&words, x->sim, r);
    SAY(&words, "[ ({})]", exact_message_fields(x->model, r));
    add_cell(t, &words);
    add_cell(t, &broken);
    add_value(t, x, (struct value){(int64_t)r->cause - 1, r->cause > 0 ? TAG_INT : TAG_NONE});
    add_value(t, x, (struct value){r->line, r->line > 0 ? TAG_INT : TAG_NONE});
    if (x->model->n_replicas > 0)
        add_name(t, replica_name(x, r));
    text_add(t, "\r\n");
}

void export_csv(struct text *t, const struct exported *x)
{
    text_add(t, "\xef\xbb\xbf"); /* Excel reads UTF-8 only after a byte order mark */
    text_add(t, "record,seconds,actor,verb,object,key,token,value,event,broken,cause,line");
    text_add(t, x->model->n_replicas > 0 ? ",on\r\n" : "\r\n");
    for (uint32_t i = 0; i < x->n; i++)
        if (x->notes || !export_is_note(x, i) || export_is_broken(x, i))
            add_event(t, x, i);
}
