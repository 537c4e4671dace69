/* SPDX-License-Identifier: MIT
 *
 * export_mermaid.c - a sequence diagram for a README or an issue.
 *
 *  1. It has order and no scale: each line begins with its time. An arrow stands where the message arrives.
 *  2. Of a run that fails, it shows the steps that `explain` tells, with their messages and all faults so far.
 *     Of another, at most MESSAGES_MAX messages: a window round the first warning.
 *  3. Of partitions and cuts the first that closes something opens a rectangle, and the last that heals closes it.
 *  4. A lease activates its holder. What began before the window is active from its beginning.
 *  5. Letters that the syntax would take for its own become numbers (#59;).
 *  6. Lanes are p1, p2 ..., with their names behind `as`: Mermaid takes names like `loop` or `w-x` for its syntax.
 */
#include "reports/export/export.h"

#include "model/plan/internal_events.h"
#include "reports/text/template.h"

#include <stdlib.h>
#include <string.h>

#define MESSAGES_MAX 40u
#define MESSAGES_BEFORE 30u /* of them, what comes before the centre or with it */

/* In a story: a line of the explanation, whose messages are all drawn; or a message or fault that is drawn with it. */
enum { TOLD = 1, BESIDE };

struct window {
    uint32_t first, end;         /* records: end is not in it */
    uint32_t from, to, messages; /* of the messages: those in it, from 1, and how many there are */
    uint32_t closed;             /* partitions and cuts that have not healed, up to here */
    uint8_t *shown;              /* by record, in a story; NULL: all are */
};

/* --- text ------------------------------------------------------------------------------------------------ */

static bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/* The bare word `end` would close a block. */
static bool is_end(const struct text *t, size_t i)
{
    bool word = i + 3 <= t->n && (t->bytes[i] == 'e' || t->bytes[i] == 'E') &&
                (t->bytes[i + 1] == 'n' || t->bytes[i + 1] == 'N') &&
                (t->bytes[i + 2] == 'd' || t->bytes[i + 2] == 'D');
    return word && (i == 0 || !is_letter(t->bytes[i - 1])) && (i + 3 == t->n || !is_letter(t->bytes[i + 3]));
}

/* Takes over a text, and adds it as the label that ends a line. */
static void label(struct text *t, struct text raw)
{
    static const char own[] = ";#<>&%\"`{}[]\\$";
    for (size_t i = 0; i < raw.n; i++) {
        if (strchr(own, raw.bytes[i]) == NULL && !is_end(&raw, i))
            text_char(t, raw.bytes[i]);
        else
            SAY(t, "#{};", (unsigned char)raw.bytes[i]);
    }
    text_char(t, '\n');
    text_done(t, &raw);
}

/* "13.005s", and what the record says: its words without the actor's where that is the lane's own name. */
static struct text words(const struct exported *x, uint32_t i, uint32_t at)
{
    struct text raw = PHRASE("{:time} ", x->record[at].at), said = export_words(x, i);
    const char *lane = export_lane_name(x, x->lane[i]);
    size_t skip = strlen(lane);
    bool own = !said.failed && said.n > skip && memcmp(said.bytes, lane, skip) == 0 && said.bytes[skip] == ' ';
    text_bytes(&raw, said.n > 0 ? said.bytes + (own ? skip + 1 : 0) : "", said.n - (own ? skip + 1 : 0));
    text_done(&raw, &said);
    for (uint32_t k = 0; k < x->story.n && !export_is_broken(x, i); k++)
        if (x->story.line[k].record == i + 1)
            SAY(&raw, "[ ({})]", x->story.line[k].remark);
    return raw;
}

/* --- the window ------------------------------------------------------------------------------------------ */

static bool is_message(const struct exported *x, uint32_t i) { return export_sender(x, i) != NONE32; }

static bool is_service(const struct exported *x, uint32_t lane)
{
    return lane != export_net(x) && x->model->actor_of[x->sim->processes[lane].first_thread].kind != ACTOR_CLIENT;
}

static uint32_t count_messages(const struct exported *x, uint32_t end)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < end; i++)
        n += is_message(x, i);
    return n;
}

/* Behind which record the n-th message is the last, from 1; 0: before all. */
static uint32_t behind_message(const struct exported *x, uint32_t n)
{
    uint32_t i = 0;
    for (uint32_t seen = 0; i < x->n && seen < n; i++)
        seen += is_message(x, i);
    return i;
}

static struct window find_window(const struct exported *x)
{
    uint32_t centre = export_centre(x), all = count_messages(x, x->n);
    struct window w = {0, x->n, 1, all, all, 0, NULL};
    if (all <= MESSAGES_MAX || x->story.n > 0)
        return w;
    uint32_t before = centre == NONE32 ? 0 : count_messages(x, centre + 1);
    uint32_t skipped = before > MESSAGES_BEFORE ? before - MESSAGES_BEFORE : 0;
    if (skipped > all - MESSAGES_MAX)
        skipped = all - MESSAGES_MAX;
    w.first = behind_message(x, skipped);
    w.end = behind_message(x, skipped + MESSAGES_MAX);
    w.from = skipped + 1;
    w.to = skipped + MESSAGES_MAX;
    return w;
}

/* A story's event comes with the message that asked for it, and with the one that it sent. */
static void choose_story(const struct exported *x, struct window *w)
{
    const struct story_line *last = &x->story.line[x->story.n - 1];
    for (const struct story_line *line = x->story.line; line <= last; line++)
        if (line->record != 0)
            w->shown[line->record - 1] = TOLD;
    for (uint32_t i = 0; i < x->n; i++) {
        const struct record *r = &x->record[i];
        bool of_message = r->verb >= V_LOSES && r->verb <= V_REORDERS;
        uint32_t sender = export_sender(x, i);
        uint32_t request = w->shown[i] == TOLD && is_service(x, x->lane[i]) ? i + 1 : 0;
        while (request != 0 && x->record[request - 1].verb != V_RECEIVES && x->record[request - 1].at == r->at)
            request = x->record[request - 1].cause;
        if (r->verb == V_GRANTS && is_of_leadership(x->model, r) && w->shown[i - 1] == TOLD)
            w->shown[i] = TOLD; /* it follows a `takes-lead`, and activates the leader */
        if (request != 0 && is_message(x, request - 1) && w->shown[request - 1] == 0)
            w->shown[request - 1] = BESIDE;
        if (w->shown[i] == 0 && ((sender != NONE32 && w->shown[sender] == TOLD) ||
                                 (r->verb < V_RECEIVES && !of_message && i <= last->position)))
            w->shown[i] = BESIDE;
    }
}

/* --- lines ----------------------------------------------------------------------------------------------- */

/* In a story, what a server does stands where it happens, and not on the arrow of its answer. */
static bool is_told_in_place(const struct exported *x, uint32_t i)
{
    return x->story.n > 0 && is_service(x, x->lane[i]);
}

static void arrow(struct text *t, const struct exported *x, uint32_t i)
{
    uint32_t sender = export_sender(x, i), from = x->lane[sender], to = x->lane[i];
    bool lost = x->record[i].verb == V_LOSES;
    if (lost && x->h.names[x->record[i].field[LOSES_TO]].process != NONE16)
        to = x->h.names[x->record[i].field[LOSES_TO]].process;
    SAY(t, "  p{}[?--|-][?x|>>]p{}: ", from + 1, is_service(x, from), lost, to + 1);
    if (export_is_note(x, sender) || is_told_in_place(x, sender))
        label(t, PHRASE("{:time} {:shown}", x->record[i].at, export_what(x, i)));
    else
        label(t, words(x, sender, i));
}

static void note(struct text *t, uint32_t lane, struct text raw)
{
    SAY(t, "  Note over p{}: ", lane + 1);
    label(t, raw);
}

static void activation(struct text *t, const struct exported *x, const struct span *lease, const char *word)
{
    if (lease->who != NONE16)
        SAY(t, "  {} p{}\n", word, x->h.lanes[lease->who].process + 1);
}

/* Leases that begin or end at a record of the window. Only what was activated is deactivated. */
static void activations(struct text *t, const struct exported *x, const struct window *w, uint32_t i)
{
    for (uint32_t k = 0; k < x->leases.n && x->leases.row[k]->first <= i + 1; k++) {
        if (w->shown != NULL && !w->shown[x->leases.row[k]->first - 1])
            continue;
        if (x->leases.row[k]->first == i + 1)
            activation(t, x, x->leases.row[k], "activate");
        if (x->leases.row[k]->last == i + 1)
            activation(t, x, x->leases.row[k], "deactivate");
    }
}

/* Rule 3. */
static void closures(struct text *t, struct window *w, uint16_t verb)
{
    if (verb == V_PARTITIONS || verb == V_CUTS) {
        if (w->closed++ == 0)
            text_add(t, "  rect rgba(122, 79, 163, 0.1)\n");
    } else if (verb == V_HEALS && w->closed > 0 && --w->closed == 0) {
        text_add(t, "  end\n");
    }
}

/* A message is told by its arrow; so is the record that sent it, unless it broke something. */
static void tell(struct text *t, const struct exported *x, struct window *w, uint32_t i)
{
    uint16_t verb = x->record[i].verb;
    bool opens = verb == V_PARTITIONS || verb == V_CUTS;
    if (opens)
        closures(t, w, verb);
    if (is_message(x, i))
        arrow(t, x, i);
    else if ((!export_is_note(x, i) || is_last_lead_renewal(&x->record[i], x->record + x->n)) &&
             !(verb == V_GRANTS && is_of_leadership(x->model, &x->record[i])) &&
             (!x->sends[i] || is_told_in_place(x, i) || (w->shown != NULL && w->shown[i] == BESIDE)))
        note(t, x->lane[i], words(x, i, i));
    if (!opens)
        closures(t, w, verb);
    if (export_is_broken(x, i))
        note(t, x->lane[i], PHRASE("{:time} {}", x->record[i].at, export_marks(x, i)));
}

static void participants(struct text *t, const struct exported *x)
{
    for (uint32_t lane = 0; lane < x->lanes; lane++) {
        bool seen = lane != export_net(x);
        for (uint32_t i = 0; i < x->n && !seen; i++)
            seen = x->lane[i] == lane;
        if (seen)
            SAY(t, "  participant p{} as {}\n", lane + 1, export_lane_name(x, lane));
    }
}

/* What holds already where the window begins. */
static void begin_window(struct text *t, const struct exported *x, struct window *w)
{
    for (uint32_t i = 0; i < w->first; i++) {
        uint16_t verb = x->record[i].verb;
        w->closed += verb == V_PARTITIONS || verb == V_CUTS;
        w->closed -= verb == V_HEALS && w->closed > 0;
    }
    if (w->closed > 0)
        text_add(t, "  rect rgba(122, 79, 163, 0.1)\n");
    for (uint32_t k = 0; k < x->leases.n; k++)
        if (x->leases.row[k]->first <= w->first &&
            (span_is_open(x->leases.row[k]) || x->leases.row[k]->last > w->first))
            activation(t, x, x->leases.row[k], "activate");
}

void export_mermaid(struct text *t, const struct exported *x)
{
    struct window w = find_window(x);
    w.shown = x->story.n == 0 ? NULL : calloc(x->n + 1, 1);
    t->failed |= x->story.n > 0 && w.shown == NULL;
    if (w.shown != NULL)
        choose_story(x, &w);
    struct text raw = PHRASE("sequenceDiagram\n  title ");
    label(&raw, PHRASE("{:shown}, case {:shown}", scenario_title(x->f->scenario), x->r->c->name));
    participants(&raw, x);
    if (w.from > 1 || w.to < w.messages)
        note(&raw, 0, PHRASE("messages {} to {} of {}", w.from, w.to, w.messages));
    begin_window(&raw, x, &w);
    const struct story_line *line = x->story.line, *end = x->story.n == 0 ? line : line + x->story.n;
    for (uint32_t i = w.first; i <= w.end; i++) {
        for (; line != end && line->position == i && line->record == 0; line++)
            note(&raw, line->client == NONE16 ? 0 : x->sim->threads[x->model->clients[line->client].thread].process,
                 PHRASE("{:time} {}[ ({})]", line->at, line->event, line->remark));
        if (i == w.end)
            break;
        if (w.shown == NULL || w.shown[i])
            tell(&raw, x, &w, i);
        activations(&raw, x, &w, i);
        line += line != end && line->record == i + 1;
    }
    free(w.shown);
    if (w.closed > 0)
        text_add(&raw, "  end\n");
    if (x->r->verdict == VERDICT_ERROR) {
        struct text error = PHRASE("The run did not finish: ");
        outcome_error(&error, x->f, x->r);
        note(&raw, 0, error);
    }
    export_plain(t, &raw);
}
