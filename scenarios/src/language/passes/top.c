/* SPDX-License-Identifier: MIT
 *
 * top.c - the lines of a file in their order: dispatch, network, capacities, triggers.
 *
 * Lines that say what exists were read before (declare.c), those of the header too (tree.c): here
 * they are passed over.
 */
#include <string.h>

#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/syntax/hints.h"
#include "scenarios/src/language/syntax/words.h"

static void pass_over(struct compile *c)
{
    while (c->t->kind != T_END)
        c->t++;
}
static void top_header(struct compile *c) { pass_over(c); }
static void top_case(struct compile *c) { pass_over(c); }
static void top_param(struct compile *c) { pass_over(c); }
static void top_node(struct compile *c) { pass_over(c); }
static void top_lock(struct compile *c) { pass_over(c); }
static void top_store(struct compile *c) { pass_over(c); }
static void top_group(struct compile *c) { pass_over(c); }
static void top_queue(struct compile *c) { pass_over(c); }
static void top_table(struct compile *c) { pass_over(c); }
static void top_protocol(struct compile *c) { complain(c, c->t + 1, "expected the name of the protocol"); }
static void top_job(struct compile *c) { complain(c, c->t, "indent a job below its queue"); }

/* --- the run ------------------------------------------------------------------------------------------ */

static void top_until(struct compile *c)
{
    const struct token *at = c->t++;
    if (c->until != 0)
        complain(c, at, "'until' appears twice in this case; remove one");
    c->until = take_duration(c, 1);
    c->out->lasts_until = take_word(c, "exactly") ? c->until : 0;
}

static void top_start(struct compile *c)
{
    const struct token *name = ++c->t;
    uint32_t symbol = take_path(c, SYM_NODE, "node");
    need_word(c, "at");
    ns at = take_duration(c, 0);
    c->begins = c->begins != NULL ? c->begins : arena_alloc(c->arena, (c->processes.n + 1) * sizeof *c->begins);
    if (c->bad || c->begins == NULL)
        return;
    uint16_t process = symbol_at(c, symbol)->program;
    if (process == NONE16 || c->actors.row[c->processes.row[process].first_thread].kind != ACTOR_CLIENT)
        complain(c, name, "'%.60s' has no program to start", name->text);
    else {
        c->begins[process] = at;
        c->out->fixed_starts |= process_bit(process);
    }
}

static void top_sync(struct compile *c)
{
    const struct token *at = c->t++;
    if (c->has_sync)
        complain(c, at, "'sync' appears twice in this case; remove one");
    c->has_sync = true;
    c->sync_ns = take_duration(c, 0);
}

static void top_unique(struct compile *c)
{
    static const char *const orders[] = {"rising", "falling"};
    const struct token *at = c->t++;
    if (c->out->model.unique_order != UNIQUE_SCATTERED)
        complain(c, at, "'unique' appears twice in this case; remove one");
    if (take_word(c, orders[0]))
        c->out->model.unique_order = UNIQUE_RISING;
    else if (take_word(c, orders[1]))
        c->out->model.unique_order = UNIQUE_FALLING;
    else if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "order", orders, 2);
    else
        complain_expected(c, "'rising' or 'falling'");
}

static void top_limit(struct compile *c)
{
    static const char *const words[LIMITS] = {"events",    "pending", "messages", "records", "labels",
                                              "calls",     "effects", "rows",     "log",     "terms",
                                              "decisions", "mailbox", "entries",  "journal"};
    /* Pending events have a slot of 20 bits, a call one of 16. */
    static const uint32_t most[LIMITS] = {
        COUNT_MAX,      1000000, 1000000,   RECORDS_LIMIT_MAX, 10000000,    65000,       65000,
        ROWS_LIMIT_MAX, LOG_MAX, TERMS_MAX, DECISIONS_MAX,     MAILBOX_MAX, ENTRIES_MAX, NATIVE_JOURNAL_MIB_MAX};
    const struct token *name = ++c->t;
    uint32_t k = 0;
    while (k < LIMITS && !take_word(c, words[k]))
        k++;
    if (k == LIMITS && name->kind == T_WORD)
        complain_unknown(c, name, "limit", words, LIMITS);
    else if (k == LIMITS)
        complain_expected(c, "the name of a limit, as in limit messages 500");
    if (c->bad)
        return;
    if (c->limit[k] != 0)
        complain(c, name, "'limit %s' appears twice in this case; remove one", name->text);
    c->limit[k] = (uint64_t)take_count(c, 1, most[k], "a capacity");
}

/* --- the network ------------------------------------------------------------------------------------------ */

struct link_side {
    LIST(uint16_t) machines;
};

static void side_add(struct compile *c, uint16_t machine, void *context)
{
    struct link_side *side = context;
    for (uint32_t i = 0; i < side->machines.n; i++)
        if (side->machines.row[i] == machine)
            return;
    *LIST_ADD(c->arena, &side->machines) = machine;
}

static void visit_link_side(struct compile *c, uint32_t symbol, void *context)
{
    each_machine(c, symbol, side_add, context);
}

static void take_delay(struct compile *c, struct link_plan *link)
{
    need_word(c, "delay");
    take_range(c, &link->delay_min, &link->delay_max);
    link->range = range_of_line(c, link->delay_min, link->delay_max);
    if (take_word(c, "datagram"))
        link->datagram = 1;
    else if (take_word(c, "stream") && c->checks != NULL && c->sends.n > 0)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(c->t - 1),
                  "'stream' keeps only the order of requests to services, and does nothing for 'send'; to keep the "
                  "order of your messages, number them");
}

static void link_add(struct compile *c, const struct token *at, uint16_t from, uint16_t to, struct link_plan link)
{
    for (uint32_t i = 0; i < c->links.n; i++)
        if (c->links.row[i].from == from && c->links.row[i].to == to)
            complain(c, at, "the link '%.30s' -> '%.30s' already has a 'net' line",
                     name_text(c, c->machines.row[from].name), name_text(c, c->machines.row[to].name));
    if (from == to)
        complain(c, at, "both ends of this link are on '%.40s'; name two machines",
                 name_text(c, c->machines.row[from].name));
    if (c->links.n >= LINKS_MAX)
        complain(c, at, "a scenario names at most %u links", LINKS_MAX);
    if (c->bad)
        return;
    link.from = from;
    link.to = to;
    *LIST_ADD(c->arena, &c->links) = link;
}

static void net_link(struct compile *c)
{
    struct link_side a = {0}, b = {0};
    struct link_plan link = {0};
    const struct token *at = c->t;
    take_paths(c, SYM_PLACE, "node or service", visit_link_side, &a);
    bool both = c->t->kind == T_MINUS && !c->t->glued && take_symbol(c, T_MINUS);
    if (!both && !take_symbol(c, T_ARROW))
        complain_expected(c, "'->' or '-'");
    take_paths(c, SYM_PLACE, "node or service", visit_link_side, &b);
    take_delay(c, &link);
    for (uint32_t i = 0; i < a.machines.n && !c->bad; i++)
        for (uint32_t j = 0; j < b.machines.n && !c->bad; j++) {
            link_add(c, at, a.machines.row[i], b.machines.row[j], link);
            if (both)
                link_add(c, at, b.machines.row[j], a.machines.row[i], link);
        }
}

static void top_net(struct compile *c)
{
    const struct token *at = c->t++;
    if (line_is_seeded(c->s, at)) {
        compile_loss(c);
        return;
    }
    if (!at_word(c, "delay")) {
        net_link(c);
        return;
    }
    if (c->has_net)
        complain(c, at, "'net delay' appears twice in this case; remove one");
    c->has_net = true;
    take_delay(c, &c->link_default);
}

/* --- triggers ------------------------------------------------------------------------------------------------- */

static void top_at(struct compile *c)
{
    if (c->s->language >= 2 && line_requires(c->s, c->line)) {
        compile_requirement(c);
        return;
    }
    c->t++;
    if (take_word(c, "end")) {
        need_symbol(c, T_COLON);
        compile_expectation(c, EXPECT_END, 0, NULL);
    } else if (at_word(c, "most")) {
        compile_at_most(c);
    } else {
        ns time = take_duration(c, 0);
        need_symbol(c, T_COLON);
        if (at_word(c, "expect"))
            compile_expectation(c, EXPECT_AT, time, NULL);
        else if (!c->bad)
            compile_fault(c, time, NULL);
    }
}

static void top_before(struct compile *c)
{
    struct event event;
    c->t++;
    take_event(c, true, &event);
    if (at_word(c, "expect"))
        complain(c, c->t, "an expectation cannot use 'before'; use 'after'");
    if (!c->bad)
        compile_fault(c, -1, &event);
}

static void top_after(struct compile *c)
{
    struct event event;
    c->t++;
    take_event(c, false, &event);
    if (at_word(c, "expect"))
        compile_expectation(c, EXPECT_AFTER, 0, &event);
    else if (!c->bad)
        compile_fault(c, -1, &event);
}

static void top_within(struct compile *c)
{
    c->t++;
    ns window = take_duration(c, 1);
    refuse_even_during(c);
    need_symbol(c, T_COLON);
    compile_expectation(c, EXPECT_WITHIN, window, NULL);
}

static void top_always(struct compile *c)
{
    c->t++;
    refuse_even_during(c);
    need_symbol(c, T_COLON);
    compile_expectation(c, EXPECT_ALWAYS, 0, NULL);
}

static void top_may(struct compile *c) { compile_may(c); }

/* Its faults may name what only some cases have, so they are read when they are played. */
static void top_test(struct compile *c)
{
    c->t++;
    if (c->t->kind != T_WORD || !word_among(c->t->text, "at before after start until"))
        complain_expected(c, "'at', 'before', 'after', 'start' or 'until', as in test at 1s: pause w1 for 40s");
    for (; c->t->kind != T_END; c->t++)
        if (c->checks != NULL && token_is(c->t, "expect") && c->t[-1].kind == T_COLON)
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(c->t),
                      "nothing judges an expectation in a 'test'; give these faults a case of their own, and begin its "
                      "lines with [CASE]");
}

static void top_ask(struct compile *c) { compile_ask(c); }

/* --- all lines ---------------------------------------------------------------------------------------------------- */

static const struct dispatch top_rows[] = {
#define X(name, group, built, handler, syntax, sentence, example) {name, built, handler},
    TOP_WORDS(X)
#undef X
};

static bool line_is_header(const struct compile *c, const struct line *line)
{
    const struct token *t = line_start(c->s, line);
    return t->kind == T_WORD && is_header_word(t->text);
}

static void take_top(struct compile *c)
{
    const struct line *line = c->line;
    if (line_is_block(c->s, line) && !at_word(c, "ask") && line->end > (uint32_t)(line - c->s->src.lines.row) + 1) {
        bool declares = at_word(c, "table") || at_word(c, "queue") || at_word(c, "lock") || at_word(c, "store");
        c->t = line_token(c->s, line, line->n - 1);
        complain(c, line_start(c->s, line),
                 declares ? "a declaration has no ':' at its end; remove it"
                          : "this statement takes no indented lines; continue on the same line after ':'");
        return;
    }
    if (at_word(c, "always") && token_is(&c->t[1], "within"))
        complain(c, c->t, "this is a line of a rule; indent it below rule NAME \"TEXT\"");
    else if (at_word(c, "expect"))
        complain(c, c->t, "an expectation must follow 'at TIME:', 'at end:', 'after EVENT:', 'within D:' or 'always:'");
    else if (c->t->kind == T_WORD && is_fault_word(c->t->text))
        complain(c, c->t, "a fault must follow 'at TIME:', 'every D:', 'before EVENT:' or 'after EVENT:'");
    else
        dispatch_word(c, top_rows, sizeof top_rows / sizeof *top_rows, "statement");
    statement_end(c);
}

static void compile_line(struct compile *c, const struct line *line)
{
    if (line_is_header(c, line) || line_is_program(c->s, line) || line->of_warning)
        return;
    statement_begin(c, line);
    take_line(c, take_top);
}

static void compile_lines_at_top(struct compile *c, bool of_whole_run)
{
    for (const struct line *line = c->s->src.lines.row; line < LIST_END(&c->s->src.lines) && !c->arena->failed;
         line++) {
        if (line->n == 0 || line->depth > 0)
            continue;
        const struct token *t = line_start(c->s, line);
        if ((token_is(t, "until") || token_is(t, "seed")) == of_whole_run && line_seen(c, line))
            compile_line(c, line);
    }
}

/* Random lines need `until` and `seed`, wherever those stand. */
void compile_top(struct compile *c)
{
    compile_lines_at_top(c, true);
    compile_lines_at_top(c, false);
}
