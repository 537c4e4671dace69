/* SPDX-License-Identifier: MIT
 *
 * step_warning.c - finds lines that can have no effect: a step that is never reached, a handler for an error that its
 * step never has, a `check` that is switched off, a `my.` variable that nobody reads, a limit of nothing, and a fault
 * or a start after the end.
 */
#include "scenarios/src/language/passes/passes.h"

static struct place place_of_line(const struct compile *c, uint32_t number)
{
    return token_place(line_start(c->s, source_line(&c->s->src, number)));
}

static bool line_has_filter(const struct compile *c, const struct line *line)
{
    return line_token(c->s, line, 0)->kind == T_OPEN;
}

static bool has_word(const struct compile *c, const struct line *head, const char *word)
{
    for (const struct line *line = head; line < c->s->src.lines.row + head->end; line++)
        for (uint32_t i = 0; i < line->n; i++)
            if (token_is(line_token(c->s, line, i), word))
                return true;
    return false;
}

/* Whether control never passes this line in any case. A line with a filter such as `[today]` does not count: the steps
 * after it are there for the other cases. */
static bool never_goes_on(const struct compile *c, const struct line *line)
{
    const struct token *t = line_start(c->s, line);
    if (t->origin != 0 || line_has_filter(c, line))
        return false;
    if (token_is(t, "repeat"))
        return (t[1].kind == T_COLON || token_is(&t[1], "every")) && !has_word(c, line, "break");
    return t[1].kind == T_END && (token_is(t, "stop") || token_is(t, "break") || token_is(t, "continue"));
}

static void warn_of_unreachable(struct compile *c, const struct line *line)
{
    if (!never_goes_on(c, line))
        return;
    const struct line *next = line_at(c, line->end);
    while (next < LIST_END(&c->s->src.lines) && next->n == 0)
        next++;
    if (next == LIST_END(&c->s->src.lines) || next->depth != line->depth || token_is(line_start(c->s, next), "on"))
        return;
    diag_warn(c->checks->warnings, DIAG_WARNING, token_place(line_start(c->s, next)),
              "this step never runs, because no run gets past the '%s' in line %u", line_start(c->s, line)->text,
              line->number);
}

static void warn_of_endless_receive(struct compile *c, const struct instr *step)
{
    if (step->op != OP_RECEIVE || step->origin != 0 || instr_has_limit(step) || step->handlers.n != 1)
        return;
    if (c->handlers.row[step->handlers.first].error == ERR_TIMEOUT)
        diag_warn(c->checks->warnings, DIAG_WARNING, place_of_line(c, step->line),
                  "this 'receive' waits for ever, so its 'on timeout' never runs; add a limit, as in within 5s");
}

/* `on failure` gives all errors one block, so a block counts if any of its errors can come. */
static void warn_of_impossible_errors(struct compile *c, const struct instr *step)
{
    if (step->op != OP_RECEIVE || step->origin != 0)
        return;
    for (uint32_t i = step->handlers.first; i < step->handlers.first + step->handlers.n; i++) {
        const struct handler *h = &c->handlers.row[i];
        bool can_run = false;
        for (uint32_t k = step->handlers.first; k < step->handlers.first + step->handlers.n; k++) {
            const uint32_t error = c->handlers.row[k].error;
            if (c->handlers.row[k].code == h->code)
                can_run |= error == ERR_TIMEOUT || error == ERR_LEASE_LOST || error == ERR_ZOMBIE ||
                           error == ERR_SIGTERM;
        }
        if (!can_run)
            diag_warn(c->checks->warnings, DIAG_WARNING, place_of_line(c, step->line),
                      "a 'receive' never fails with '%s', so that handler never runs", error_table[h->error].name);
    }
}

static bool has_gate(const struct compile *c, enum gate gate) { return !(c->off.all >> gate & 1); }

static void warn_of_skipped_check(struct compile *c, const struct instr *step)
{
    const struct line *line = step->op == OP_CHECK ? source_line(&c->s->src, step->line) : NULL;
    if (line == NULL || scenario_protocol_at(c->s, step->origin).line != 0)
        return;
    bool is_idle = true;
    for (uint32_t i = 0; i < c->s->cases.n; i++)
        is_idle &= c->s->cases.row[i].off.all >> GATE_LEASE_CHECK & 1;
    warn_if_always_idle(c, line_start(c->s, line), is_idle,
                        "this 'check' lets an expired lease pass, because no case has the safeguard lease-check; "
                        "write 'with lease-check' in a case");
}

/* Whether any step at all may fail with `lease-lost` in this case. */
static bool any_step_may_lose_lease(const struct compile *c)
{
    bool keeps = false, raises = false;
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++) {
        keeps |= k->op == OP_KEEP || k->op == OP_KEEP_SESSION;
        raises |= step_raises(k) && instr_raises(k) == 1 + ERR_LEASE_LOST;
    }
    return has_gate(c, GATE_LEASE_CHECK) || (keeps && has_gate(c, GATE_STOP_ON_LOSS)) || raises;
}

/* drain-first stops a step that names a lock which has been released. */
static bool may_come_after_release(const struct compile *c, const struct instr *k)
{
    return c->out->model.drains && has_gate(c, GATE_DRAIN_FIRST) &&
           (k->op == OP_CHECK || k->for_lock != NONE16 || k->for_var != NONE16);
}

static void warn_of_loss_handler(struct compile *c, struct ids handlers, bool may_run)
{
    for (uint32_t i = handlers.first; i < handlers.first + handlers.n; i++) {
        const struct instr *first = &c->code.row[c->handlers.row[i].code];
        const struct line *line = c->handlers.row[i].error == ERR_LEASE_LOST
                                      ? source_line(&c->s->src, first->line - first->below_head)
                                      : NULL;
        const struct token *on = line == NULL ? NULL : line_start(c->s, line);
        if (on != NULL && token_is(on, "on") && token_is(&on[1], "lease-lost") && on[2].kind == T_COLON)
            warn_if_always_idle(c, on, !may_run,
                                "this handler never runs, because nothing tells the program that its lease is lost; "
                                "that takes 'with lease-check' in the case, or 'with stop-on-loss' and a 'keep'");
    }
}

static void warn_of_loss_handlers(struct compile *c)
{
    const bool any_may = any_step_may_lose_lease(c);
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        warn_of_loss_handler(c, k->handlers, any_may || may_come_after_release(c, k));
    for (uint32_t i = 0; i < c->programs.n; i++) {
        const uint32_t end = i + 1 < c->programs.n ? c->programs.row[i + 1].code : c->code.n;
        bool may_run = any_may;
        for (uint32_t pc = c->programs.row[i].code; pc < end; pc++)
            may_run |= may_come_after_release(c, &c->code.row[pc]);
        warn_of_loss_handler(c, c->programs.row[i].handlers, may_run);
    }
}

/* Whether some line has `my.NAME` other than to set or to save it. */
static bool is_shared_read(const struct compile *c, const char *name)
{
    bool saves = false;
    for (const struct token *t = c->s->src.tokens.row + 1; t < LIST_END(&c->s->src.tokens); t++) {
        if (t->kind == T_END || token_is(t, "save"))
            saves = t->kind != T_END;
        if (!saves && !token_is(&t[-1], "let") && token_is(t, "my") && t[1].kind == T_DOT && token_is(&t[2], name))
            return true;
    }
    return false;
}

static void warn_of_unread_shared(struct compile *c, const char *name)
{
    if (is_shared_read(c, name) || c->out->model.native != NULL)
        return;
    for (const struct token *t = c->s->src.tokens.row; t < LIST_END(&c->s->src.tokens); t++) {
        if (!token_is(t, "let") || !token_is(&t[1], "my") || t[2].kind != T_DOT || !token_is(&t[3], name))
            continue;
        if (t->origin == 0)
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(&t[3]), "my.%.60s is set, but no line reads it",
                      name);
        return;
    }
}

static void warn_of_late_fault(struct compile *c, const struct fault_plan *f)
{
    char end[32];
    if (c->until == 0 || f->at <= c->until)
        return;
    (void)date_text(c->until, end, sizeof end);
    diag_warn(c->checks->warnings, DIAG_WARNING, place_of_line(c, f->line),
              "this fault never happens, because 'until' ends the run %s", end);
}

static void warn_of_late_start(struct compile *c, const struct line *line)
{
    const struct token *t = line_start(c->s, line);
    if (!token_is(t, "start") || t[1].kind != T_WORD || !line_kept(c->s, line, c->case_index, c->off))
        return;
    const uint32_t node = symbol_find(c, t[1].text);
    const uint16_t process = node == NONE32 ? NONE16 : symbol_at(c, node)->program;
    if (c->until > 0 && c->begins != NULL && process != NONE16 && c->begins[process] > c->until)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(t),
                  "'%.60s' never starts, because 'until' ends the run before that", t[1].text);
}

static bool file_has_word(const struct compile *c, const char *word)
{
    for (const struct token *t = c->s->src.tokens.row; t < LIST_END(&c->s->src.tokens); t++)
        if (token_is(t, word))
            return true;
    return false;
}

static void warn_of_idle_limit(struct compile *c, const struct line *line)
{
    static const struct {
        const char *limit, *needs;
    } limits[] = {{"mailbox", "send"}, {"decisions", "decide"}, {"rows", "table"},
                  {"log", "replicas"}, {"terms", "replicas"},   {"journal", "native"}};
    const struct token *t = line_start(c->s, line);
    if (token_is(t, "limit") && token_is(&t[1], "entries") && c->entries == 0)
        diag_warn(c->checks->warnings, DIAG_WARNING, token_place(&t[1]),
                  "this limit changes nothing, because the file has no indexed variable");
    for (size_t i = 0; i < sizeof limits / sizeof *limits && token_is(t, "limit"); i++)
        if (token_is(&t[1], limits[i].limit) && !file_has_word(c, limits[i].needs) && !file_has_word(c, "native") &&
            !c->has_served)
            diag_warn(c->checks->warnings, DIAG_WARNING, token_place(&t[1]),
                      "this limit changes nothing, because the file has no '%s'", limits[i].needs);
}

void warn_of_idle_lines(struct compile *c)
{
    if (scenario_is_finding(c->s))
        return;
    for (const struct line *line = c->s->src.lines.row; line < LIST_END(&c->s->src.lines); line++) {
        if (line->n > 0 && line->depth > 0) {
            warn_of_unreachable(c, line);
        } else if (line->n > 0) {
            warn_of_late_start(c, line);
            warn_of_idle_limit(c, line);
        }
    }
    for (const struct instr *step = c->code.row; step < LIST_END(&c->code); step++) {
        warn_of_endless_receive(c, step);
        warn_of_impossible_errors(c, step);
        warn_of_skipped_check(c, step);
    }
    warn_of_loss_handlers(c);
    for (uint32_t i = 0; i < c->shared.n; i++)
        warn_of_unread_shared(c, c->shared.row[i]);
    for (uint32_t i = 0; i < c->faults.n; i++)
        warn_of_late_fault(c, &c->faults.row[i]);
}

/* In a lesson, the student may be meant to add what is missing. */
void warn_of_lines_idle_in_all(const struct scenario *s, struct checks *checks)
{
    for (uint32_t i = 0; i < checks->idle_lines.n && !scenario_is_finding(s) && scenario_to_mend(s) < 0; i++)
        if (checks->idle_lines.row[i].warning != NULL)
            diag_warn(checks->warnings, DIAG_WARNING, checks->idle_lines.row[i].place, "%s",
                      checks->idle_lines.row[i].warning);
}
