/* SPDX-License-Identifier: MIT
 *
 * picture_knowledge.c - draws what nodes know and say: a row for each variable, and a caption below each step.
 *
 *     n3 ----------+--------[crashed]-------*----------
 *                  vote term 1              vote term 1      captions
 *       voted     [n1      ][lost n1      ][n2         ]     rows
 *
 * The arrows of nodes cross each other, so a message is named once, where it is sent.
 */
#include "reports/page/picture_part.h"

#include "reports/text/line.h"
#include "reports/text/template.h"

/* --- captions ---------------------------------------------------------------------------------------------- */

static struct text caption_words(const struct picture *p, const struct record *r, int brevity)
{
    const struct model_plan *plan = p->line.h.plan;
    if (r->verb == V_DECIDES)
        return PHRASE("decides {value}[?[ for index {}]]", plan->sim, r, brevity < 2, line_field(plan->sim, r, "at"));
    if (r->verb != V_SENDS)
        return PHRASE("[?leads|takes {value}]", plan->sim, r, r->verb == V_TAKES_LEAD);
    const struct send_plan *send = &plan->sends[r->field[SENDS_SEND]];
    const uint32_t fields[WORDINGS] = {send->n, 1, 0};
    struct text t = PHRASE("{:shown}", line_name(plan->sim, field_name(r, SENDS_KIND)));
    for (uint32_t i = 0, n = 0; i < send->n && n < fields[brevity]; i++)
        if (sent_value(r, i).tag != TAG_NONE)
            SAY(&t, "[?,|:] {:name} {}", plan->sim, n++ > 0, send->field[i].name, sent_value(r, i));
    return t;
}

static uint8_t part_of(const struct picture *p, uint32_t record)
{
    const struct knowledge *k = p->knowledge;
    if (record == k->decisive)
        return PART_EVIDENCE + 1;
    if (history_record(&p->line.h, record)->verb == V_DECIDES)
        return PART_EVIDENCE;
    return k->part != NULL && k->part[record] == PART_EVIDENCE ? PART_EVIDENCE : PART_TOLD;
}

static bool is_decision(const struct picture *p, const struct caption *c)
{
    return history_record(&p->line.h, c->record)->verb == V_DECIDES;
}

/* Of the steps of a node at one instant, such as the messages of a broadcast, the one that matters most is named.
 * A decision never gives way. */
static void add_caption(struct picture *p, uint32_t record)
{
    const struct record *r = history_record(&p->line.h, record);
    struct caption c = {.at = r->at, .record = record, .lane = history_lane(&p->line.h, r), .part = part_of(p, record)};
    struct caption *same = NULL;
    if (c.lane == NONE16 || r->at > p->until)
        return;
    for (uint32_t i = p->captions.n; same == NULL && i-- > 0 && p->captions.row[i].at == c.at;)
        if (p->captions.row[i].lane == c.lane)
            same = &p->captions.row[i];
    if (same == NULL || (least(c.part, same->part) >= PART_EVIDENCE && (is_decision(p, &c) || is_decision(p, same))))
        *LIST_ADD(&p->line.h.arena, &p->captions) = c;
    else if (c.part > same->part)
        *same = c;
}

void picture_find_captions(struct picture *p)
{
    struct history *h = &p->line.h;
    bool *drawn = arena_alloc(&h->arena, h->n_records + 1);
    if (drawn == NULL)
        return;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        drawn[a->flight->a] |= flight_is_of_nodes(&p->line, a->flight);
    for (uint32_t i = 1; i <= h->n_records; i++)
        if (drawn[i] || i == p->knowledge->decisive ||
            (history_record(h, i)->verb == V_DECIDES && h->plan->n_sends > 0))
            add_caption(p, i);
}

static const char *caption_look(const struct caption *c) { return c->part >= PART_EVIDENCE ? "name halo" : "halo"; }

static const char *caption_text(struct picture *p, const struct caption *c, int brevity)
{
    return picture_shortened(p, caption_words(p, history_record(&p->line.h, c->record), brevity));
}

/* When the lane's next caption of at least this part begins. */
static ns next_caption(const struct picture *p, const struct caption *c, uint8_t part)
{
    for (const struct caption *next = c + 1; next < LIST_END(&p->captions); next++)
        if (next->lane == c->lane && next->part >= part)
            return next->at;
    return NS_NEVER;
}

/* It begins below its step. Where that is too tight, it may begin earlier, as long as it reaches the step. */
static void put_caption(struct picture *p, const struct caption *c)
{
    const ns next = next_caption(p, c, (uint8_t)least(c->part, PART_EVIDENCE));
    const int x = picture_x(p, c->at), y = p->lane_y[c->lane] + BAR / 2 + 13;
    const int end = next == NS_NEVER ? p->right + MARGIN / 2 : picture_x(p, next) - 6;
    const char *look = caption_look(c);
    for (int i = 0; i < WORDINGS; i++) {
        const char *words = caption_text(p, c, i);
        const int width = picture_width(words, look), left = least(x - 3, end - width);
        if (left >= p->left - 3 && (left == x - 3 || (i > 0 && left + width >= x - 8)) &&
            picture_label(p, (struct box){left, y, left + width + 10, y, BY_WORDS}, look, words))
            return;
    }
    if (c->part >= PART_EVIDENCE)
        (void)picture_beside(p, x, p->lane_y[c->lane], look, caption_text(p, c, WORDINGS - 1), false);
}

void picture_put_captions(struct picture *p)
{
    for (int part = PART_EVIDENCE + 1; part >= PART_TOLD; part--)
        for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
            if (c->part == part && history_record(&p->line.h, c->record)->verb != V_TAKES_LEAD &&
                !picture_in_conflict(p, c->record) && p->lane_y[c->lane] != 0 && picture_shows(p, c->at, c->at))
                put_caption(p, c);
}

/* --- the decisive step ------------------------------------------------------------------------------------- */

static void put_star(struct picture *p, int x, int y)
{
    picture_put(p->t, "<path class=\"solid star\" d=\"M% %l2 6h7l-5 4l2 7l-6 -4l-6 4l2 -7l-5 -4h7z\"/>\n",
                (int[]){x, y - 9});
    picture_take(p, (struct box){x - 9, y - 9, x + 9, y + 5, BY_WORDS});
}

void picture_put_steps(struct picture *p)
{
    for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++) {
        const int x = picture_x(p, c->at), y = p->lane_y[c->lane];
        if (y == 0 || !picture_shows(p, c->at, c->at))
            continue;
        if (c->record == p->knowledge->decisive)
            put_star(p, picture_has_pin(p, PIN_FAILURE, c->at, c->lane) ? x - 19 : x, y);
        else if (is_decision(p, c) && !picture_has_pin(p, PIN_FAILURE, c->at, c->lane))
            picture_put(p->t, "<circle class=\"solid\" cx=\"%\" cy=\"%\" r=\"3\"/>\n", (int[]){x, y});
    }
}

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
    if (top != 0 && p->knowledge->decisive != 0)
        put_star(p, MARGIN + 9, top + height + LINE / 2);
    const struct box within = {.left = MARGIN + INDENT, .top = top == 0 ? 0 : top + height, .right = p->right};
    struct text words = PHRASE("[{}.][? ][{}]", p->knowledge->reason,
                               p->knowledge->reason != NULL && p->knowledge->overwrite != NULL,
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
    if (v->entries.n > 0)
        return log_width(p, v);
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
    for (int brevity = WORDINGS - 1; brevity >= 0; brevity--) {
        for (uint32_t i = 0; i < p->knowledge->rows.n; i++)
            if (p->row_y[i] != 0)
                row_needs(p, &p->knowledge->rows.row[i], brevity);
        for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
            if (picture_shows(p, c->at, c->at))
                picture_need(p, (struct interval){c->at, next_caption(p, c, PART_TOLD)},
                             picture_width(caption_text(p, c, brevity), caption_look(c)) + 8,
                             c->part >= PART_EVIDENCE ? ESSENTIAL : IMPORTANT, brevity);
    }
}
