/* SPDX-License-Identifier: MIT
 *
 * picture_knowledge.c - draws what nodes know: a row for each log, each wrong clock and each variable that is shown.
 *
 *     n3 ----------+--------[crashed]-------+----------
 *       voted     [n1      ][lost n1      ][n2         ]
 */
#include "reports/page/picture_part.h"

#include "reports/text/template.h"

/* --- logs -------------------------------------------------------------------------------------------------- */

enum { ENTRY_PADDING = 9, LOG_GAP = 12 };

static const char *entry_text(struct picture *p, const struct known_entry *e)
{
    return picture_shortened(p, PHRASE("{}", e->words));
}

static int entry_width(struct picture *p, const struct known_entry *e)
{
    return picture_width(entry_text(p, e), "name") + ENTRY_PADDING;
}

static int log_width(struct picture *p, const struct known *v)
{
    int width = LOG_GAP;
    for (uint32_t i = 0; i < v->entries.n; i++)
        width += entry_width(p, &v->entries.row[i]);
    return width;
}

static void put_entry(struct picture *p, const struct known_entry *e, int x, int y, int width)
{
    static const char place[] = " x=\"%\" y=\"%\" width=\"%\" height=\"%\"/>\n";
    const int box[] = {x, y, most(1, width - 2), KNOWN - 2}, spare = box[2] - (entry_width(p, e) - ENTRY_PADDING);
    text_add(p->t, "<rect class=\"ground\"");
    picture_put(p->t, place, box);
    SAY(p->t, "<rect class=\"entry h{}[? decided]\"", e->colour, e->decided);
    picture_put(p->t, place, box);
    if (e->replaces || e->overwrites) {
        SAY(p->t, "<rect class=\"replaces[? alarm]\"", e->overwrites);
        picture_put(p->t, place, (int[]){x - 1, y - 1, box[2] + 2, KNOWN});
    }
    if (spare >= 0 && *e->words != '\0')
        picture_text(p, x + (spare + 1) / 2, y + KNOWN - 6, e->decided ? "decided" : "", entry_text(p, e));
}

/* Boxes that lack room get narrower, and at last lose their words. */
static void put_log(struct picture *p, const struct known *v, int x, int end, int y)
{
    const int whole = log_width(p, v), room = least(whole, end - x);
    for (const struct known_entry *e = v->entries.row; room > 0 && e < LIST_END(&v->entries); e++) {
        const int width = entry_width(p, e) * room / whole;
        put_entry(p, e, x, y, width);
        x += width;
    }
    if (v->note != NULL)
        (void)picture_label(p, (struct box){x + 4, 0, end, y + KNOWN - 6, BY_WORDS}, "name halo",
                            picture_shortened(p, PHRASE("{}", v->note)));
}

void picture_put_logs(struct picture *p)
{
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++) {
        const struct known_row *row = &p->knowledge->rows.row[i];
        for (const struct known *v = row->values.row; p->row_y[i] != 0 && v < LIST_END(&row->values); v++)
            if (v->entries.n > 0 && picture_shows(p, v->from, v->to))
                put_log(p, v, picture_x(p, v->from), v + 1 == LIST_END(&row->values) ? p->right : picture_x(p, v->to),
                        p->row_y[i]);
    }
}

/* --- the legend -------------------------------------------------------------------------------------------- */

/* Whether some box of the picture has the marks of this one. */
static bool has_entry_like(const struct picture *p, const struct known_entry *like)
{
    if (picture_causes(p)->is_focused)
        return false;
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        for (const struct known *v = row->values.row; v < LIST_END(&row->values) && v->from <= p->until; v++)
            for (const struct known_entry *e = v->entries.row; e < LIST_END(&v->entries); e++)
                if (e->decided >= like->decided && e->replaces >= like->replaces && e->overwrites == like->overwrites)
                    return true;
    return false;
}

/* The keys to the boxes of logs share a line if they fit. */
int picture_put_legend(struct picture *p, int top)
{
    enum { INDENT = KNOWN + 5 };
    static const struct {
        struct known_entry box;
        const char *meaning;
    } keys[] = {
        {{.words = ""}, "log entry"},
        {{.words = "", .decided = true}, "decided"},
        {{.words = "", .replaces = true}, "replaces one"},
        {{.words = "", .overwrites = true, .colour = 1}, "overwrites a decided one"},
    };
    int height = 0, x = p->right;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        const int width = INDENT + picture_width(keys[i].meaning, "") + 14;
        if (!has_entry_like(p, &keys[i].box))
            continue;
        if (x + width > p->right) {
            x = MARGIN;
            height += KNOWN + 2;
        }
        if (top != 0) {
            put_entry(p, &keys[i].box, x, top + height - KNOWN - 1, KNOWN);
            picture_text(p, x + INDENT, top + height - 7, "soft", keys[i].meaning);
        }
        x += width;
    }
    const struct box within = {.left = MARGIN, .top = top == 0 ? 0 : top + height, .right = p->right};
    const char *reason = picture_causes(p)->is_focused ? NULL : p->knowledge->reason;
    struct text words = PHRASE("[{}.][? ][{}]", reason, reason != NULL && p->knowledge->overwrite != NULL,
                               p->knowledge->overwrite);
    return height + picture_paragraph(p, within, 0, "", picture_shortened(p, words));
}

/* --- rows -------------------------------------------------------------------------------------------------- */

static const char *known_text(struct picture *p, const struct known_row *row, const struct known *v, int brevity)
{
    if (v->lost == NULL && brevity == 0)
        return picture_shortened(p, PHRASE("{}[ replaces {}]", v->words, v->replaced));
    if (v->lost == NULL)
        return picture_shortened(p, PHRASE("{}", brevity == 1 ? v->words : v->brief));
    if (brevity == 0)
        return picture_shortened(
            p, PHRASE("the [?deployment|crash] lost {} = {}[, now {}]", v->is_deployed, row->name, v->lost, v->words));
    return picture_shortened(p, PHRASE("lost[? {}[, now {}]]", brevity == 1, v->lost, v->words));
}

static const char *known_look(const struct known_row *row, const struct known *v)
{
    if (v->lost != NULL && v->decisive)
        return "fault name";
    return v->lost != NULL || row->is_clock ? "fault" : "";
}

static int known_width(struct picture *p, const struct known_row *row, const struct known *v, int brevity)
{
    const bool has_note = brevity == 0 && v->note != NULL && v + 1 == LIST_END(&row->values);
    if (v->entries.n > 0)
        return log_width(p, v) + (has_note ? picture_width(v->note, "name") + LOG_GAP : 0);
    return picture_width(known_text(p, row, v, brevity), known_look(row, v)) + 8;
}

static void put_known(struct picture *p, const struct known_row *row, const struct known *v, struct box at)
{
    const char *look = known_look(row, v);
    if (v->entries.n > 0) { /* a line says how long the boxes stay as they are */
        picture_put(p->t, "<path class=\"rule dashed\" d=\"M% %H%\"/>\n",
                    (int[]){at.left, (at.top + at.bottom) / 2, at.right});
        picture_take(p, at);
        return;
    }
    SAY(p->t, "<rect class=\"known[? dashed] {}\"", v->lost != NULL, *look != '\0' ? look : picture_hue(p, row->lane));
    picture_put(p->t, " x=\"%\" y=\"%\" width=\"%\" height=\"%\" rx=\"2\"/>\n",
                (int[]){at.left, at.top, at.right - at.left, at.bottom - at.top});
    picture_take(p, at);
    struct text kind = PHRASE("[{} ]halo", look);
    for (int i = 0; i < WORDINGS; i++)
        if (picture_label(p, (struct box){at.left + 4, 0, at.right, at.bottom - 4, BY_WORDS}, text_c(&kind),
                          known_text(p, row, v, i)))
            break;
    text_done(p->t, &kind);
}

/* A value that a crash loses at once still gets room, and the loss begins behind it. */
static void put_row(struct picture *p, const struct known_row *row, int y)
{
    int x = 0;
    picture_text(p, MARGIN + ROW_INDENT, y + KNOWN - 6, "soft", row->name);
    for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++) {
        if (!picture_shows(p, v->from, v->to) || (*v->words == '\0' && v->lost == NULL))
            continue;
        const int left = most(x, picture_x(p, v->from));
        x = v + 1 == LIST_END(&row->values) ? p->right : picture_x(p, v->to);
        if (v->from == v->to && v + 1 < LIST_END(&row->values))
            x = least(p->right, left + known_width(p, row, v, WORDINGS - 1));
        if (x > left)
            put_known(p, row, v, (struct box){left, y, x, y + KNOWN - 2, BY_BAR});
    }
}

void picture_put_rows(struct picture *p)
{
    for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
        if (p->row_y[i] != 0)
            put_row(p, &p->knowledge->rows.row[i], p->row_y[i]);
}

/* --- room -------------------------------------------------------------------------------------------------- */

static void row_needs(struct picture *p, const struct known_row *row, int brevity)
{
    int carried = 0; /* for the values before this one that last no time */
    for (const struct known *v = row->values.row; v < LIST_END(&row->values); v++) {
        if ((*v->words == '\0' && v->lost == NULL) || !picture_shows(p, v->from, v->to))
            continue;
        carried += known_width(p, row, v, brevity);
        if (v->from == v->to && v + 1 < LIST_END(&row->values))
            continue;
        const struct interval when = {v->from, v + 1 == LIST_END(&row->values) ? NS_NEVER : v->to};
        picture_need(p, when, carried, v->decisive || row->is_clock || v->entries.n > 0 ? ESSENTIAL : IMPORTANT,
                     brevity);
        carried = 0;
    }
}

void picture_knowledge_needs(struct picture *p)
{
    for (int brevity = WORDINGS - 1; brevity >= 0; brevity--)
        for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
            if (p->row_y[i] != 0)
                row_needs(p, &p->knowledge->rows.row[i], brevity);
}
