/* SPDX-License-Identifier: MIT
 *
 * export.c - see export.h.
 *
 *  1. Whose lane a record is on: that of the process its actor names, or of the replica that it is `on`.
 *     The grant of a quorum is nobody's word; it is on
 *     the lane of the candidate that counted, which is its object.
 *  2. A message is the note `receives` and its cause, past what the network itself recorded on the way.
 */
#include "reports/export/export.h"

#include "reports/text/template.h"
#include "reports/verdict/lease_words.h"

#include <string.h>

/* --- lanes ------------------------------------------------------------------------------------------- */

uint16_t export_process(const struct exported *x, const struct record *r)
{
    uint16_t process = r->on != 0 ? (uint16_t)(r->on - 1) : x->h.names[r->actor].process;
    /* A node and its table may have one name. Readers know a lane by its name alone. */
    return process == NONE16 ? NONE16 : x->h.names[x->sim->processes[process].name].process;
}

static uint16_t find_lane(const struct exported *x, uint32_t i)
{
    const struct record *r = &x->record[i];
    uint16_t process = export_process(x, r);
    if (r->actor == x->sim->net_name)
        return (uint16_t)export_net(x);
    if (process == NONE16 && r->object != NONE16)
        process = x->h.names[r->object].process;
    if (process == NONE16)
        return r->cause > 0 ? x->lane[r->cause - 1] : (uint16_t)export_net(x);
    return process;
}

const char *export_lane_name(const struct exported *x, uint32_t lane)
{
    ASSERT(lane < x->lanes);
    return line_name(x->sim, lane == export_net(x) ? x->sim->net_name : x->sim->processes[lane].name);
}

bool export_is_note(const struct exported *x, uint32_t record) { return line_is_note(x->sim, &x->record[record]); }

struct text export_words(const struct exported *x, uint32_t record)
{
    struct text t = {0};
    lease_words(&t, x->r, &x->record[record]);
    return t;
}

/* --- messages ---------------------------------------------------------------------------------------- */

uint32_t export_sender(const struct exported *x, uint32_t record)
{
    const struct record *r = &x->record[record];
    if (r->verb != V_RECEIVES && r->verb != V_LOSES)
        return NONE32;
    uint32_t cause = r->cause;
    while (cause > 0 && x->lane[cause - 1] == export_net(x)) /* causes come before what they cause */
        cause = x->record[cause - 1].cause;
    return cause == 0 || x->lane[cause - 1] == x->lane[record] ? NONE32 : cause - 1;
}

const char *export_what(const struct exported *x, uint32_t record)
{
    const struct record *r = &x->record[record];
    name_id what = r->verb == V_LOSES ? field_name(r, LOSES_WHAT) : field_name(r, RECEIVES_WHAT);
    return what == NONE16 ? "" : line_name(x->sim, what);
}

/* --- life -------------------------------------------------------------------------------------------- */

bool export_open(struct exported *x, const struct outcome_file *f, const struct run *r)
{
    *x = (struct exported){
        .f = f, .r = r, .sim = &r->c->sim, .model = &r->c->model, .lanes = r->c->sim.n_processes + 1};
    x->record = sim_trace(r->sim, &x->n);
    history_make(&x->h, r);
    x->lane = arena_alloc(&x->h.arena, x->n * sizeof *x->lane);
    x->sends = arena_alloc(&x->h.arena, x->n);
    for (const struct span *s = x->h.spans; s != NULL; s = s->next)
        if (s->kind == SPAN_LEASE)
            *LIST_ADD(&x->h.arena, &x->leases) = s;
    if (x->h.arena.failed) {
        export_close(x);
        return false;
    }
    for (uint32_t i = 0; i < x->n; i++) {
        x->lane[i] = find_lane(x, i);
        if (export_sender(x, i) != NONE32)
            x->sends[export_sender(x, i)] = 1;
    }
    return true;
}

void export_close(struct exported *x) { history_free(&x->h); }

/* --- violations -------------------------------------------------------------------------------------- */

uint32_t export_centre(const struct exported *x)
{
    const struct run *r = x->r;
    for (uint32_t i = 0; i < r->n_violations; i++)
        if (violation_is_failure(r, i))
            return r->violation[i].record - 1;
    return r->n_violations > 0 ? r->violation[0].record - 1 : NONE32;
}

bool export_is_broken(const struct exported *x, uint32_t record)
{
    for (uint32_t i = 0; i < x->r->n_violations; i++)
        if (x->r->violation[i].record == record + 1)
            return true;
    return false;
}

struct text export_marks(const struct exported *x, uint32_t record)
{
    struct text t = {0};
    for (uint32_t i = 0; i < x->r->n_violations; i++) {
        if (x->r->violation[i].record != record + 1)
            continue;
        SAY(&t, "[? and ][?warning|violates] {}", t.n > 0, !violation_is_failure(x->r, i),
            rule_of(x->model, x->r->violation[i].invariant)->name);
    }
    return t;
}

const char *export_path(const char *path)
{
    const char *last = strrchr(path, '/');
    return path[0] == '/' && last[1] != '\0' ? last + 1 : path;
}

/* --- escapes ----------------------------------------------------------------------------------------- */

static void hex(struct text *t, const char *prefix, unsigned code, int digits)
{
    static const char digit[] = "0123456789abcdef";
    text_add(t, prefix);
    while (digits-- > 0)
        text_char(t, digit[code >> 4 * digits & 15]);
}

void export_plain(struct text *t, struct text *raw)
{
    for (size_t i = 0; i < raw->n; i++) {
        unsigned code = text_unseen(raw->bytes + i, raw->n - i);
        size_t length = code == 0x061c ? 2 : 3;
        if (code == 0)
            text_char(t, raw->bytes[i]);
        for (size_t k = 0; code != 0 && k < length; k++)
            hex(t, "\\x", (unsigned char)raw->bytes[i + k], 2);
        i += code == 0 ? 0 : length - 1;
    }
    text_done(t, raw);
}

void export_json_safe(struct text *t, struct text *raw)
{
    for (size_t i = 0; i < raw->n; i++) {
        unsigned code = raw->bytes[i] == '<' ? '<' : text_unseen(raw->bytes + i, raw->n - i);
        if (code == 0)
            text_char(t, raw->bytes[i]);
        else
            hex(t, "\\u", code, 4);
        i += code == 0 || code == '<' ? 0 : code == 0x061c ? 1 : 2;
    }
    text_done(t, raw);
}
