/* SPDX-License-Identifier: MIT
 *
 * page_words.c - what a page says of a case and of a bar, in words.
 */
#include "reports/page/page.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/problem.h"

#include <string.h>

/* --- a case ------------------------------------------------------------------------------------------ */

void page_expects(struct text *t, const struct compiled *c)
{
    text_add(t, c->violates ? "violates " : "holds");
    for (uint32_t i = 0; c->violates && i < c->n_expected; i++) {
        text_add(t, i > 0 ? " and " : "");
        SAY(t, "{}", outcome_prediction(c, &c->expected[i]));
    }
    text_add(t, c->to_mend ? " until mended" : "");
    for (uint32_t i = 0; i < INVARIANTS && !c->violates; i++)
        if (c->signs >> i & 1)
            SAY(t, " and {}", rule_of(&c->model, i)->name);
}

static void options_of(const struct model_plan *p, void (*each)(struct text *t, const char *word), struct text *t)
{
    if (p->lease_clock == CLOCK_WALL)
        each(t, "clock wall");
    if (p->count_mode == COUNT_REACHABLE)
        each(t, "count reachable");
    if (p->token_mode != TOKEN_COUNTER)
        each(t, p->token_mode == TOKEN_RANDOM ? "token random" : "token per-owner");
}

void page_removed(const struct compiled *c, bool with, void (*each)(struct text *t, const char *word), struct text *t)
{
    if (with) {
        for (uint32_t g = 0; g < GATES_MAX && c->model.language >= 2; g++)
            if (c->asked_for >> g & 1)
                each(t, gate_name(&c->own_gates, g));
        options_of(&c->model, each, t);
        return;
    }
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (!gate_on(&c->model, (enum gate)g))
            each(t, gate_name(&c->own_gates, g));
}

static void add_gates(struct text *t, const struct compiled *c, uint32_t gates)
{
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (gates >> g & 1)
            SAY(t, " {}", gate_name(&c->own_gates, g));
}

static void add_option(struct text *t, const char *word) { SAY(t, " {}", word); }

struct text page_clause(const struct compiled *c)
{
    struct text without = {0}, with = {0};
    add_gates(&without, c, c->model.removed & (c->model.language == 1 ? UINT32_MAX : c->declined));
    add_gates(&with, c, c->asked_for & ~c->model.removed);
    options_of(&c->model, add_option, &with);
    return PHRASE("[without{}][? ][with{}]", without, without.n > 0 && with.n > 0, with);
}

void page_miss(struct text *t, const struct outcome_file *f, const struct run *r, const struct miss *m)
{
    uint32_t number = r->c->expectations[m->expectation].line;
    size_t n = 0;
    const char *line = problem_source_line(f->source, f->n, number, &n);
    while (n > 0 && *line == ' ') {
        line++;
        n--;
    }
    while (n > 0 && (line[n - 1] == ' ' || line[n - 1] == '\r'))
        n--;
    SAY(t, "line {}: ", number);
    text_bytes(t, line == NULL ? "" : line, line == NULL ? 0 : n);
    text_add(t, ": found ");
    outcome_found(t, r, m);
}

/* --- a bar ------------------------------------------------------------------------------------------- */

static const char *bar_words(enum span_kind kind)
{
    switch (kind) {
    case SPAN_HOLDS: return "{who:name} holds {of}[, token {token}]";
    case SPAN_VOTES: return "{lane} votes for {who:name}[, epoch {token}]";
    case SPAN_ATTEMPT: return "{who:name} {runs} {of}[, token {token}][; {lapsed}]";
    case SPAN_WAITING: return "{of} can be claimed";
    case SPAN_DONE: return "{of} is {end}[, by {who:name}]";
    case SPAN_DEAD: return "{of} is given up";
    case SPAN_VALUE: return "{value}";
    case SPAN_MARK: return "the highest token seen[ from {of}] rises to {token}";
    case SPAN_PRIMARY: return "{lane} is primary";
    case SPAN_RIVAL: return "{lane} is primary, and so is {who:name}";
    case SPAN_STANDBY: return "{lane} is [standby of {who:name}|a standby without a source]";
    case SPAN_LOG: return "{lane} has {writes}[, position {value}]";
    case SPAN_LEADS: return "{lane} leads[ in term {token}]";
    case SPAN_LEADERS: return " lead at once";
    case SPAN_BELIEVES: return "{who:name} thinks it holds {of}[, token {token}]";
    case SPAN_HAS: return "{who:name} has {of}[, token {token}]";
    case SPAN_ACTS: return "{who:name} acts as the holder of {of}[, token {token}]";
    case SPAN_WORKS: return "{lane} works for {value}";
    case SPAN_WAITS: return "{who:name} waits for {of}[, token {token}]";
    case SPAN_PAUSED: return "[{of}|{lane}] is paused";
    case SPAN_SUSPENDED: return "[{of}|{lane}]'s machine is suspended";
    case SPAN_DOWN: return "[{of}|{lane}] is {down}";
    case SPAN_STOPPING: return "{lane} has got SIGTERM, and has {value} to end";
    case SPAN_SLOW: return "{lane} answers {value} late";
    case SPAN_PARTITION:
    case SPAN_CUT: return "{of}";
    case SPAN_LEASE:
    case SPAN_ELECTED:
    case SPAN_RUNS:
    case SPAN_KINDS: break;
    }
    return "";
}

static const struct table_plan *table_of(const struct history *h, const struct span *b)
{
    uint16_t table = b->lane == NONE16 ? NONE16 : history_table(h, b->of);
    return table == NONE16 ? NULL : &h->plan->tables[table];
}

/* The columns that a statement sets follow its own record. */
const char *page_end_word(const struct timeline *line, const struct span *b)
{
    const struct history *h = &line->h;
    const struct table_plan *table = b->kind == SPAN_DONE && b->first > 0 ? table_of(h, b) : NULL;
    for (uint32_t i = b->first; table != NULL && i < h->n_records && h->records[i].at == b->from; i++) {
        const struct record *r = &h->records[i];
        const struct name_ref *cell = history_name(h, r->object);
        if (r->verb == V_SETS && h->plan->rows[cell->row].name == b->of && cell->column == table->state &&
            field_name(r, SETS_VALUE) != NONE16)
            return line_name(h->plan->sim, field_name(r, SETS_VALUE));
    }
    return "done";
}

static struct text write_name(const struct history *h, const struct replica_write *w)
{
    return PHRASE("[{:name}|a write of {:name}|a write of its own]", h->plan->sim, w->of, w->client);
}

struct text page_writes(const struct timeline *line, const struct span *b, uint32_t names)
{
    const struct replica_write *all = line->h.logs.writes.row, *shown[WRITES_NAMED];
    if (b->kind != SPAN_LOG)
        return (struct text){0};
    uint32_t count = b->key == 0 ? 0 : all[b->key - 1].count, n = 0;
    if (b->token.tag == TAG_INT && b->token.v != b->key && b->token.v != 0)
        return PHRASE("{} to {} writes", count, all[b->token.v - 1].count);
    if (count == 0 || names == 0)
        return PHRASE("[?no writes|{#write|writes}]", count == 0, count);
    for (uint32_t at = b->key; at != 0 && n < (count > names ? 1 : names); at = all[at - 1].before)
        shown[n++] = &all[at - 1];
    struct text t = PHRASE("[?[?{#write|writes}, ]last ]", count > n, names > 1, count);
    while (n-- > 0)
        SAY(&t, "{}[?, ]", write_name(&line->h, shown[n]), n > 0);
    return t;
}

struct text page_loss(const struct timeline *line, const struct loss *l, bool gone, bool full)
{
    const struct history *h = &line->h;
    const struct replica_write *w = l->write;
    struct text what = PHRASE("{}[? and {} more]", write_name(h, w), l->count > 1, l->count - 1);
    if (!gone)
        return PHRASE("{} [?acknowledged|confirmed][? to {:name}]", h->plan->sim, what, w->acknowledged != 0,
                      full && w->acknowledged != 0, w->client);
    bool never = !(w->had & replica_bit(h->lanes[l->gone_lane].index));
    return PHRASE("{} lost[?: [?never copied here|dropped here]]", what, full, never);
}

void page_bar(struct text *t, const struct timeline *line, const struct span *b)
{
    const struct sim_plan *plan = &line->h.run->c->sim;
    name_id who = b->who == NONE16 ? NONE16 : line->h.lanes[b->who].name;
    name_id lane = b->lane == NONE16 ? NONE16 : line->h.lanes[b->lane].name;
    const struct table_plan *table = table_of(&line->h, b);
    if (b->kind == SPAN_LEADERS)
        SAY(t, "{}", timeline_leaders(line, b));
    SAY(t, bar_words((enum span_kind)b->kind), plan, NAMED("who", who), NAMED("lane", PHRASE("[{:name}]", plan, lane)),
        NAMED("of", PHRASE("[{:name}]", plan, b->of)), NAMED("token", b->token), NAMED("value", b->value),
        NAMED("lapsed", b->lapsed ? "its lease is over" : ""), NAMED("end", page_end_word(line, b)),
        NAMED("writes", page_writes(line, b, WRITES_NAMED)),
        NAMED("down", bar_is_power_off(line, b) ? "switched off" : "down"),
        NAMED("runs", table != NULL && table->kind == TABLE_LOCK ? "holds" : "runs"));
    if (b->kind == SPAN_HOLDS && line->h.lanes[b->lane].kind == LANE_LOCK)
        SAY(t, "[, from {:name}]", plan, history_answered_by(&line->h, b->first));
}

const char *page_rounds(const struct folded_rounds *s)
{
    static const char *const words[] = {
        [ROUNDS_POLL] = "polls", [ROUNDS_RENEW] = "renews", [ROUNDS_LOST] = "tries in vain", [ROUNDS_SEND] = "repeats"};
    return words[s->kind];
}

bool page_has_watchers(const struct timeline *line)
{
    for (uint32_t i = 0; i < line->h.plan->n_clients; i++)
        if (line->h.plan->clients[i].background)
            return true;
    return false;
}
