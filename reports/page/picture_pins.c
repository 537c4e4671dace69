/* SPDX-License-Identifier: MIT
 *
 * picture_pins.c - draws and labels the pins of the overview picture.
 */
#include "reports/page/picture_part.h"

#include "reports/page/conflict.h"
#include "reports/page/page.h"
#include "reports/text/template.h"

enum { MAIN_RADIUS = 9, LABEL_GAP = 8 };

/* --- words ------------------------------------------------------------------------------------------------- */

static struct text message_word(const struct picture *p, const struct record *fault)
{
    for (const struct flight *f = p->line.flights; f != NULL && f < p->line.flights + p->line.n_flights; f++)
        if (f->a == fault->cause && f->what == field_name(fault, FIELD_WHAT) && !flight_is_of_nodes(&p->line, f) &&
            f->what != p->line.h.plan->what[WHAT_WRITE])
            return picture_lane_is(p, f->to, LANE_CLIENT) ? PHRASE("answer") : timeline_word(&p->line, f);
    return PHRASE("{what}", p->line.h.plan->sim, fault);
}

/* The highest token that the store had seen. None if it keeps several marks, of which we cannot tell the right one. */
static struct value token_seen(const struct picture *p, const struct pin *pin)
{
    const struct span *mark = NULL;
    for (const struct span *b = p->line.h.spans; b != NULL && b->from <= pin->at; b = b->next) {
        if (b->kind != SPAN_MARK || b->lane != pin->lane || b->token.v <= pin->record->field[REFUSES_TOKEN])
            continue;
        if (mark != NULL && (mark->of != b->of || mark->key != b->key) && mark->token.v != b->token.v)
            return (struct value){.tag = TAG_NONE};
        mark = b;
    }
    return mark == NULL ? (struct value){.tag = TAG_NONE} : mark->token;
}

static struct text refusal_reason(const struct picture *p, const struct pin *pin)
{
    static const char *const reasons[ERRORS] = {[ERR_STALE_TOKEN] = "[token {token} is older than {seen}|{value}]",
                                                [ERR_ZOMBIE] = "its claim has ended",
                                                [ERR_REFUSED] = "its condition is false"};
    const struct model_plan *plan = p->line.h.plan;
    const char *reason = "{value}";
    for (uint32_t i = 0; i < ERRORS; i++)
        if (reasons[i] != NULL && plan->error_name[i] == field_name(pin->record, REFUSES_VALUE))
            reason = reasons[i];
    return PHRASE(reason, plan->sim, pin->record, NAMED("seen", token_seen(p, pin)));
}

struct text picture_pin_words(const struct picture *p, const struct pin *pin, bool full)
{
    const struct sim_plan *sim = p->line.h.plan->sim;
    const struct record *r = pin->record;
    if (pin->loss != NULL)
        return page_loss(&p->line, pin->loss, pin->kind == PIN_GONE, full);
    switch (r->verb) {
    case V_DELAYS: return PHRASE("[?{} ]delayed[ {by}]", sim, r, full, message_word(p, r));
    case V_PARTITIONS: return PHRASE("partition[? {:name}[ for {for}]]", sim, r, full, field_name(r, PARTITIONS_VALUE));
    case V_CUTS: return PHRASE("cut {:name}[?[ for {for}]]", sim, r, field_name(r, CUTS_VALUE), full);
    case V_DUPLICATES: return PHRASE("{} duplicated", message_word(p, r));
    case V_REORDERS: return PHRASE("{} overtaken", message_word(p, r));
    case V_JUMPS: return PHRASE("clock [?jumps ][?+]{by}", sim, r, full, r->field[JUMPS_BY] > 0);
    case V_DRIFTS: return PHRASE("clock drifts[ {ppm}ppm]", sim, r);
    case V_SLEWS: return PHRASE("clock slews [?+]{by}", sim, r, r->field[SLEWS_BY] > 0);
    case V_DISK_HANGS: return PHRASE("disk hangs[?[ for {for}]]", sim, r, full);
    case V_DISK_SLOWS: return PHRASE("disk is slow[? by {by}[ for {for}]]", sim, r, full);
    case V_RESTORES: return PHRASE("restored from a backup");
    case V_RESETS: return PHRASE("[?connection ]reset", full);
    case V_STALLS: return PHRASE("no answer");
    case V_GETS_SIGTERM: return PHRASE("SIGTERM[?, {within} to end]", sim, r, full);
    case V_THROWS: return PHRASE("[?throws an ]exception", full);
    case V_UNDOES: return PHRASE("rolls back[?: {why}]", sim, r, full);
    case V_REFUSES: return PHRASE("refused[?[: {}]]", full, refusal_reason(p, pin));
    case V_FAILED:
        return PHRASE("[?{actor} notices that its lease is lost|error: {object}]", sim, r, pin->kind == PIN_PREVENTED);
    case V_RENEWS_LEAD:
        return PHRASE("[?[?shortens|extends] ]lease [?to {}|for ever]", full, r->field[RENEWS_LEAD_SHORTER] != 0,
                      r->tag[RENEWS_LEAD_UNTIL] != TAG_NONE, picture_time_words(p, r->field[RENEWS_LEAD_UNTIL]));
    case V_SWITCHES_OFF: return PHRASE("switches {object} off", sim, r);
    case V_EFFECTS:
        return PHRASE("{value}[? again]", sim, r, pin->kind == PIN_FAILURE && p->failure->invariant == INV_EFFECT_ONCE);
    case V_REPEATS: return PHRASE("[?the repeated {value} is|repeat] ignored", sim, r, full);
    default: break;
    }
    if (record_begins_fault(r))
        return PHRASE("{}", sim->verbs[r->verb].name);
    return conflict_label(&p->line, (uint32_t)(r - p->line.h.records) + 1);
}

/* --- pins -------------------------------------------------------------------------------------------------- */

/* Whether an arrow, a bar or the sentence already says what happened at the pin. */
static bool is_named_elsewhere(const struct picture *p, const struct pin *pin)
{
    if (pin->kind > PIN_EARLIER)
        return false;
    for (const struct arrow *a = p->arrows.row; a < LIST_END(&p->arrows); a++)
        if (pin->kind == PIN_EARLIER ? a->is_earlier : a->is_main)
            return true;
    for (const struct segment *s = p->segments.row; s < LIST_END(&p->segments); s++)
        if (s->from == pin->at && s->bar->first != 0 &&
            (history_record(&p->line.h, s->bar->first) == pin->record ||
             (s->bar->kind == SPAN_LEADS && s->bar->lane == pin->lane)))
            return true;
    for (const struct pin *o = pin; o < LIST_END(&p->pins); o++)
        if (o->loss != NULL && o->at == pin->at && o->lane == pin->lane)
            return true;
    return pin->record == NULL || pin->kind == PIN_PREVENTED;
}

static const char *pin_class(const struct pin *pin)
{
    static const char *const classes[] = {
        [PIN_FAILURE] = "alarm halo",    [PIN_PREVENTED] = "",     [PIN_EARLIER] = "name halo",
        [PIN_REFUSAL] = "name halo",     [PIN_GONE] = "name halo", [PIN_TOLD] = "halo",
        [PIN_FAULT] = "fault name halo", [PIN_NOTE] = "halo"};
    return classes[pin->kind];
}

static enum priority pin_priority(const struct pin *pin) { return pin->kind == PIN_NOTE ? IMPORTANT : ESSENTIAL; }

/* A small pin stands on the lower edge of a bar, and leaves the inside to the bar's label. */
static void put_pin(struct picture *p, const struct pin *pin)
{
    const int x = picture_x(p, pin->at), radius = pin->kind <= PIN_PREVENTED ? MAIN_RADIUS
                                                  : pin->kind == PIN_REFUSAL ? 8
                                                                             : 2;
    const int y = p->lane_y[pin->lane] + (radius == 2 && picture_has_bar_at(p, pin->lane, x) ? BAR / 2 : 0);
    if (pin->kind <= PIN_PREVENTED)
        SAY(p->t,
            "<circle class=\"[?alarm|prevented] solid\" cx=\"{}\" cy=\"{}\" r=\"8\"/>\n"
            "<path class=\"inverse\" d=\"M{} {}[?m-4 -4l8 8m0 -8l-8 8|m-5 0h10]\"/>\n",
            pin->kind == PIN_FAILURE, x, y, x, y, pin->kind == PIN_FAILURE);
    else if (pin->kind == PIN_FAULT && y != p->lane_y[pin->lane])
        picture_put(p->t, "<path class=\"fault\" d=\"M% %l-4 5h5l-4 5\"/>\n", (int[]){x + 2, y - 5});
    else if (pin->kind == PIN_FAULT)
        picture_put(p->t, "<path class=\"fault\" d=\"M% %l-6 7h7l-6 7\"/>\n", (int[]){x + 3, y - 9});
    else if (pin->kind == PIN_REFUSAL)
        picture_put(p->t, "<circle class=\"refusal\" cx=\"%\" cy=\"%\" r=\"7\"/><path d=\"M% %h8\"/>\n",
                    (int[]){x, y, x - 4, y});
    else if (!is_named_elsewhere(p, pin) && !picture_has_pin(p, PIN_FAILURE, pin->at, pin->lane))
        picture_put(p->t, "<circle class=\"solid\" cx=\"%\" cy=\"%\" r=\"3\"/>\n", (int[]){x, y - 1});
    picture_take(p, (struct box){x - radius, y - radius, x + radius, y + radius, BY_WORDS});
}

static bool has_label(const struct picture *p, const struct pin *pin)
{
    return !p->is_small && picture_shows(p, pin->at, pin->at) && !is_named_elsewhere(p, pin);
}

static void name_pin(struct picture *p, const struct pin *pin, bool must)
{
    const int x = picture_x(p, pin->at), y = p->lane_y[pin->lane];
    if (!picture_beside(p, x, y, pin_class(pin), picture_shortened(p, picture_pin_words(p, pin, true)), false))
        (void)picture_beside(p, x, y, pin_class(pin), picture_shortened(p, picture_pin_words(p, pin, false)), must);
}

/* --- all of them ------------------------------------------------------------------------------------------- */

/* A pin's label needs room until the lane's next pin. */
void picture_pin_needs(struct picture *p)
{
    for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++) {
        struct interval room = {pin->at, NS_NEVER};
        if (!has_label(p, pin))
            continue;
        for (const struct pin *o = p->pins.row; o < LIST_END(&p->pins); o++)
            room.to = o->lane == pin->lane && o->at > pin->at && o->at < room.to ? o->at : room.to;
        const int width = picture_width(picture_shortened(p, picture_pin_words(p, pin, true)), pin_class(pin));
        picture_need(p, room, (room.to == NS_NEVER ? width / 2 : width) + 2 * LABEL_GAP, pin_priority(pin), 1);
    }
}

void picture_put_pins(struct picture *p)
{
    for (uint32_t i = p->pins.n; i-- > 0;)
        if (picture_shows(p, p->pins.row[i].at, p->pins.row[i].at))
            put_pin(p, &p->pins.row[i]);
}

void picture_name_pins(struct picture *p, enum priority priority)
{
    enum { ALWAYS_NAMED = 2 }; /* pins of one kind. More labels far from their pins could not be told apart */
    for (int kind = PIN_FAILURE; kind <= PIN_NOTE; kind++) {
        uint32_t named = 0;
        for (const struct pin *pin = p->pins.row; pin < LIST_END(&p->pins); pin++)
            if (pin->kind == kind && pin_priority(pin) == priority && has_label(p, pin))
                name_pin(p, pin, priority == ESSENTIAL && named++ < ALWAYS_NAMED);
    }
}
