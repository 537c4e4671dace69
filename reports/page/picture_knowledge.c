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

#include "reports/page/timeline_svg.h"
#include "reports/text/line.h"
#include "reports/text/template.h"

#include <string.h>

enum { LONG_NUMBER = 10, DIGITS_KEPT = 4 };

/* The numbers of `unique` are long, and their first digits tell them apart. It frees the words. */
const char *picture_shortened(struct picture *p, struct text words)
{
    struct text t = {0};
    for (const char *at = text_c(&words); *at != '\0';) {
        size_t digits = strspn(at, "0123456789"), n = digits > 0 ? digits : 1;
        text_bytes(&t, at, digits >= LONG_NUMBER ? DIGITS_KEPT : n);
        text_add(&t, digits >= LONG_NUMBER ? "..." : "");
        at += n;
    }
    text_done(&t, &words);
    return text_to_arena(&t, &p->line.h.arena);
}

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
    return k->part == NULL ? PART_TOLD : k->part[record];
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
    for (uint32_t i = 0; i < p->line.n_flights; i++)
        if (flight_is_of_nodes(&p->line, &p->line.flights[i]) && picture_has_arrow(p, &p->line.flights[i]))
            drawn[p->line.flights[i].a] = true;
    for (uint32_t i = 1; i <= h->n_records; i++)
        if (drawn[i] || i == p->knowledge->decisive ||
            (history_record(h, i)->verb == V_DECIDES && h->plan->n_sends > 0))
            add_caption(p, i);
}

static const char *caption_look(const struct picture *p, const struct caption *c)
{
    if (c->record == p->knowledge->decisive)
        return "alarm halo";
    if (c->part == PART_EVIDENCE)
        return "name halo";
    return c->part < PART_TOLD ? "soft halo" : "halo";
}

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
    const ns next = next_caption(p, c, (uint8_t)least(most(c->part, PART_IN_SLICE), PART_EVIDENCE));
    const int x = picture_x(p, c->at), y = p->lane_y[c->lane] + CAPTION + 1;
    const int end = next == NS_NEVER ? p->right + MARGIN / 2 : picture_x(p, next) - 6;
    const char *look = caption_look(p, c);
    for (int i = c->part < PART_TOLD ? 1 : 0; i < WORDINGS; i++) {
        const char *words = caption_text(p, c, i);
        const int width = picture_width(words, look), left = least(x - 3, end - width);
        const bool may_shift = c->part >= PART_EVIDENCE && i > 0;
        if (left >= p->left - 3 && (left == x - 3 || (may_shift && left + width >= x)) &&
            picture_label(p, (struct box){left, y, left + width, y, BY_WORDS}, look, words))
            return;
    }
    const struct box dot = {x - 5, p->lane_y[c->lane] - 5, x + 5, p->lane_y[c->lane] + 5, BY_WORDS};
    if (is_decision(p, c))
        (void)picture_beside(p, dot, look, caption_text(p, c, WORDINGS - 1), false);
}

void picture_put_captions(struct picture *p, uint8_t lowest, uint8_t highest)
{
    for (int part = highest; part >= lowest; part--)
        for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++)
            if (c->part == part && !picture_in_conflict(p, c->record) && p->lane_y[c->lane] != 0 &&
                picture_shows(p, c->at, c->at))
                put_caption(p, c);
}

/* --- the decisive step ------------------------------------------------------------------------------------- */

static void put_star(struct picture *p, int x, int y)
{
    picture_put(p->t, "<path class=\"alarm solid star\" d=\"M% %l2 6h7l-5 4l2 7l-6 -4l-6 4l2 -7l-5 -4h7z\"/>\n",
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
            put_star(p, picture_fails_at(p, c->at, c->lane) ? x - 19 : x, y);
        else if (is_decision(p, c) && !picture_fails_at(p, c->at, c->lane))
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
        picture_text(p, x + (spare + 1) / 2, y + KNOWN - 5, e->decided ? "decided" : "", entry_text(p, e));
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
        (void)picture_label(p, (struct box){x + 4, 0, end, y + KNOWN - 5, BY_WORDS}, "alarm halo",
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

/* Breaks a sentence into lines, after the `lines` that the legend has. Returns how many it has then. */
static int put_sentence(struct picture *p, int y, int lines, struct text sentence)
{
    enum { INDENT = MARGIN + 24 };
    for (const char *at = picture_shortened(p, sentence); *at != '\0'; lines++) {
        const char *line = "";
        for (size_t n = 0; at[n] != '\0';) {
            n += 1 + strcspn(at + n + 1, " ");
            const char *longer = arena_text(&p->line.h.arena, at, n);
            if (*line != '\0' && INDENT + picture_width(longer, "") > p->right)
                break;
            line = longer;
        }
        if (*line == '\0')
            break;
        if (y != 0)
            picture_text(p, INDENT, y + lines * CAPTION, "", line);
        at += strlen(line);
        at += *at == ' ';
    }
    return lines;
}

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

int picture_put_legend(struct picture *p, int y)
{
    const struct {
        struct known_entry box;
        const char *meaning;
    } keys[] = {
        {{.words = ""}, "An entry, coloured by its value. Index 1 is at the left."},
        {{.words = "", .decided = true}, "A node has decided (committed) this entry."},
        {{.words = "", .replaces = true}, "This entry replaces another."},
        {{.words = "", .overwrites = true, .colour = 1}, p->knowledge->overwrite},
    };
    int lines = 0;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        if (!has_entry_like(p, &keys[i].box))
            continue;
        if (y != 0)
            put_entry(p, &keys[i].box, MARGIN + 1, y + lines * CAPTION - (KNOWN - 5), KNOWN);
        lines = put_sentence(p, y, lines, PHRASE("{}", keys[i].meaning));
    }
    if (p->knowledge->decisive == 0)
        return lines;
    if (y != 0)
        put_star(p, MARGIN + 9, y + lines * CAPTION - 5);
    return put_sentence(p, y, lines, PHRASE("At the star: {}.", p->knowledge->reason));
}

/* --- rows -------------------------------------------------------------------------------------------------- */

static const char *known_text(struct picture *p, const struct known_row *row, const struct known *v, int brevity)
{
    if (v->lost == NULL && brevity == 0)
        return picture_shortened(p, PHRASE("{}[ replaces {}]", v->words, v->replaced));
    if (v->lost == NULL)
        return picture_shortened(p, PHRASE("{}", brevity == 1 ? v->words : v->brief));
    if (brevity == 0)
        return picture_shortened(p, PHRASE("the crash lost {} = {}[, now {}]", row->name, v->lost, v->words));
    return picture_shortened(p, PHRASE("lost[? {}[, now {}]]", brevity == 1, v->lost, v->words));
}

static const char *known_look(const struct known_row *row, const struct known *v)
{
    if (v->lost != NULL && v->decisive)
        return "alarm";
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
        if (picture_label(p, (struct box){at.left + 4, 0, at.right, at.bottom - 3, BY_WORDS}, text_c(&kind),
                          known_text(p, row, v, i)))
            break;
    text_done(p->t, &kind);
}

/* A value that a crash loses at once still gets room, and the loss begins behind it. */
static void put_row(struct picture *p, const struct known_row *row, int y)
{
    int x = 0;
    picture_text(p, MARGIN + ROW_INDENT, y + KNOWN - 5, "soft", row->name);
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

static void row_needs(struct picture *p, const struct known_row *row, int level, struct needs *out)
{
    const int brevity = level < 2 ? 1 : 2;
    const int decisive_brevity = level < 2 && p->right > SVG_NARROW ? 0 : 1;
    int carried = 0;
    for (const struct known *v = row->values.row; v < LIST_END(&row->values) && v->from <= p->until; v++) {
        if (*v->words == '\0' && v->lost == NULL)
            continue;
        carried += known_width(p, row, v, v->decisive ? decisive_brevity : brevity);
        if (v->from == v->to)
            continue;
        *LIST_ADD(&p->line.h.arena, &out->all) = (struct need){v->from, v->to, carried};
        carried = 0;
    }
}

/* Each level gives room to fewer captions, or to shorter ones. */
void picture_knowledge_needs(struct picture *p, int level, struct needs *out)
{
    static const struct {
        uint8_t lowest, brevity;
    } levels[LEVELS] = {{PART_IN_SLICE, 1}, {PART_IN_SLICE, 2}, {PART_TOLD, 2}, {PART_EVIDENCE, 2}};
    for (const struct known_row *row = p->knowledge->rows.row; row < LIST_END(&p->knowledge->rows); row++)
        row_needs(p, row, level, out);
    for (const struct caption *c = p->captions.row; c < LIST_END(&p->captions); c++) {
        if (c->part < levels[level].lowest || !picture_shows(p, c->at, c->at))
            continue;
        const int brevity = c->part >= PART_EVIDENCE && level + 1 < LEVELS ? 1 : levels[level].brevity;
        const int width = picture_width(caption_text(p, c, brevity), caption_look(p, c)) + 8;
        *LIST_ADD(&p->line.h.arena, &out->all) = (struct need){c->at, next_caption(p, c, levels[level].lowest), width};
    }
}
