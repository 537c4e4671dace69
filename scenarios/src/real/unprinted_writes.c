/* SPDX-License-Identifier: MIT
 *
 * unprinted_writes.c - adds the writes that the store shows, but that no printed line reports.
 *
 * A program may fail to print exactly its stale writes. redis-py's `with lock:` raises at the end of its block if the
 * lock has expired, so a print after the block is skipped:
 *
 *     n1 prints "got token 1"      n2 writes with token 2      n1 sends SET state, and raises
 *
 * So a known change that no line stands for is judged too, with the token of its node's latest declared claim.
 *
 *  1. It is certainly a write if it has the text after `by` of a `write` or `refused` line.
 *  2. It may be one if its transaction has that text, or, in a file without `by`, if it looks like a printed write.
 *     So may a request with that text of which it is unknown whether it has changed data.
 *  3. Its token is certain unless the node has several keys open, or may have made a further claim.
 *
 * Between a printed refusal and its next claim, a node knows that it is an old owner. Any change that it makes in that
 * time may be a write with the refused token.
 *
 * What is not certain gets `may_be_lost`. If it is out of order, the run is then undecided, and breaks no rule.
 */
#include "scenarios/src/real/write_match.h"

#include <string.h>

struct unprinted {
    struct writes *writes;
    const struct writes *claims;
    const struct real_plan *plan;
    const struct real_run *run;
    uint32_t n_printed; /* the first so many of `writes` have a line */
};

/* The `write` or `refused` line whose `by` names this operation, or NULL. */
static const struct real_line *line_that_names(const struct unprinted *x, const struct real_operation *o)
{
    const struct real_rules *rules = x->plan->rules;
    for (const struct real_line *line = rules->line; line < rules->line + rules->n_lines; line++)
        if (real_has_token(line) && line->meaning != MEANS_CLAIM && line->statement != NULL &&
            operation_has_text(x->run, o, line->statement))
            return line;
    return NULL;
}

/* The line of a printed write that has no `by`, and looks like this operation. NULL: there is none. */
static const struct real_line *line_of_same_kind(const struct unprinted *x, const struct real_operation *o)
{
    for (const struct write *w = x->writes->list.row; w < x->writes->list.row + x->n_printed; w++)
        if (w->line->meaning == MEANS_WRITE && w->line->statement == NULL && known_operation(w) != NULL &&
            operation_looks_like(x->run, o, known_operation(w)))
            return w->line;
    return NULL;
}

/* --- its token ----------------------------------------------------------------------------------------------- */

static bool is_before(const struct write *claim, const struct real_operation *o)
{
    return claim->printed < o->event || (claim->candidates.last != NULL && claim->candidates.last < o);
}

/* 0: the claim is of another node. The nearer its thread is to that of the operation, the higher. */
static uint32_t nearness(const struct write *claim, const struct real_operation *o)
{
    const struct real_event *a = claim->printed, *b = o->event;
    if (a->node != b->node)
        return 0;
    return 1 + (uint32_t)(a->process == b->process) + (uint32_t)(a->thread == b->thread);
}

/* The latest claim before the operation, among those that are nearest to it. NULL: its node has made none. */
static const struct write *latest_claim(const struct unprinted *x, const struct real_operation *o)
{
    const struct write *latest = NULL;
    for (const struct write *c = x->claims->list.row; c < LIST_END(&x->claims->list); c++)
        if (is_before(c, o) && nearness(c, o) >= (latest == NULL ? 1 : nearness(latest, o)))
            latest = c;
    return latest;
}

/* Whether the node may have got another token between the claim and the operation: it has restarted, or it has made a
 * claim that it printed later or never. */
static bool may_have_newer_token(const struct unprinted *x, const struct write *claim, const struct real_operation *o)
{
    for (const struct real_event *e = claim->printed; e < o->event; e++)
        if (e->kind == REAL_STARTS && e->process == 0 && e->node == o->event->node)
            return true;
    for (const struct write *c = claim + 1; c < LIST_END(&x->claims->list); c++)
        if (nearness(c, o) >= nearness(claim, o) && c->candidates.first != NULL && c->candidates.first < o)
            return true;
    const char *text = claim->line->statement;
    for (const struct real_operation *k = o; text != NULL && k > x->run->operations && k[-1].event > claim->printed;) {
        k--;
        if (k->event->node == o->event->node && k->change != CHANGE_NONE && operation_has_text(x->run, k, text))
            return true;
    }
    return false;
}

/* Whether the node has not yet reported a write with the token and key of this claim. */
static bool is_open(const struct unprinted *x, const struct write *claim, const struct real_operation *o)
{
    for (const struct write *w = x->writes->list.row; w < x->writes->list.row + x->n_printed; w++)
        if (w->claim == claim->printed && w->printed < o->event)
            return false;
    return true;
}

static void add_write(struct unprinted *x, const struct write *claim, const struct real_line *line,
                      const struct real_operation *o, bool is_certain)
{
    *LIST_ADD(&x->writes->arena, &x->writes->list) = (struct write){
        .printed = claim->printed,
        .claim = claim->printed,
        .line = line,
        .key = claim->key,
        .token = claim->token,
        .candidates = {o, o, o->from, o->to, .may_be_lost = !is_certain || o->commit != COMMIT_DONE},
        .is_unprinted = true};
    x->writes->is_reported[o - x->run->operations] = true;
}

/* A claim without a key stands for all keys, so the write may be for any that another node has written before it. One
 * such key is enough to leave the run undecided. */
static void add_for_any_key(struct unprinted *x, const struct write *claim, const struct real_line *line,
                            const struct real_operation *o)
{
    for (const struct write *w = x->writes->list.row; w < x->writes->list.row + x->n_printed; w++) {
        if (w->printed->node == o->event->node || w->token < claim->token || w->candidates.last == NULL ||
            w->candidates.are_lost || w->candidates.from >= o->to)
            continue;
        struct write with_key = *claim;
        with_key.key = w->key;
        add_write(x, &with_key, line, o, false);
        return;
    }
}

/* With `per key`, tasks of one thread may work on several keys, and the write may be for any that is open. */
static void add_with_tokens(struct unprinted *x, const struct real_line *line, const struct real_operation *o,
                            bool is_write)
{
    const struct write *latest = latest_claim(x, o);
    if (latest == NULL)
        return;
    if (line->is_per_key && !latest->line->is_per_key) {
        add_for_any_key(x, latest, line, o);
        return;
    }
    bool is_certain = is_write && !may_have_newer_token(x, latest, o);
    for (const struct write *c = x->claims->list.row; line->is_per_key && c < latest; c++) {
        if (nearness(c, o) != nearness(latest, o) || strcmp(c->key, latest->key) == 0 || !is_open(x, c, o))
            continue;
        add_write(x, c, line, o, false);
        is_certain = false;
    }
    add_write(x, latest, line, o, is_certain);
}

/* --- after a refusal ----------------------------------------------------------------------------------------- */

/* Keeps, for each node, its last line with a token if that is a refusal. */
static void follow_refusals(const struct unprinted *x, const struct real_event *e, const struct real_event **refusal)
{
    struct real_write_line read;
    const struct real_line *line = real_read_token(x->plan, x->run, e, &read);
    if (line != NULL)
        refusal[e->node] = line->meaning == MEANS_REFUSED ? e : NULL;
    else if (e->kind == REAL_STARTS && e->process == 0)
        refusal[e->node] = NULL;
}

static bool may_be_claim(const struct unprinted *x, const struct real_operation *o)
{
    const struct real_rules *rules = x->plan->rules;
    for (const struct real_line *line = rules->line; line < rules->line + rules->n_lines; line++)
        if (line->meaning == MEANS_CLAIM && line->statement != NULL && operation_has_text(x->run, o, line->statement))
            return true;
    for (const struct write *c = x->claims->list.row; c < LIST_END(&x->claims->list); c++)
        if (known_operation(c) != NULL && known_operation(c)->shape == o->shape && o->event->kind == REAL_SENDS)
            return true;
    return x->claims->is_reported[o - x->run->operations];
}

/* Another thread of the same process may be a heartbeat, or work on another key. */
static void add_after_refusal(struct unprinted *x, const struct real_event *refusal, const struct real_operation *o)
{
    struct real_write_line read;
    if (refusal == NULL || (o->event->process == refusal->process && o->event->thread != refusal->thread) ||
        may_be_claim(x, o))
        return;
    const struct real_line *line = real_read_token(x->plan, x->run, refusal, &read);
    const struct write as_claim = {
        .printed = refusal, .key = arena_text(&x->writes->arena, read.key, strlen(read.key)), .token = read.token};
    if (!x->writes->arena.failed)
        add_write(x, &as_claim, line, o, false);
}

/* --- all of them --------------------------------------------------------------------------------------------- */

/* `named` is a line that names a part of its transaction, and `refusal` the one that its node has just printed. Either
 * may be NULL. */
static void add_operation(struct unprinted *x, const struct real_operation *o, const struct real_line *named,
                          const struct real_event *refusal)
{
    const struct real_line *own = line_that_names(x, o);
    const bool is_known = o->change == CHANGE_MADE;
    if (own != NULL) {
        add_with_tokens(x, own, o, is_known);
        return;
    }
    if (!is_known)
        return;
    const struct real_line *line = named != NULL ? named : line_of_same_kind(x, o);
    if (line != NULL)
        add_with_tokens(x, line, o, false);
    else
        add_after_refusal(x, refusal, o);
}

void writes_add_unprinted(struct writes *writes, const struct writes *claims, const struct real_plan *plan,
                          const struct real_run *run)
{
    struct unprinted x = {writes, claims, plan, run, writes->list.n};
    const struct real_operation *end = run->operations + run->n_operations;
    /* By transaction: a line that names one of its operations. */
    const struct real_line **named = arena_alloc(&writes->arena, (run->n_operations + 1) * sizeof *named);
    bool *is_claim = arena_alloc(&writes->arena, run->n_operations + 1);
    if (writes->arena.failed)
        return;
    for (const struct write *c = claims->list.row; c < LIST_END(&claims->list); c++)
        if (known_operation(c) != NULL)
            is_claim[known_operation(c) - run->operations] = true;
    for (const struct real_operation *o = run->operations; o < end; o++)
        if (named[o->transaction] == NULL && !writes->is_reported[o - run->operations] &&
            !is_claim[o - run->operations])
            named[o->transaction] = line_that_names(&x, o);
    const struct real_event *refusal[REAL_NODES_MAX + 1] = {0}, *e = run->events;
    for (const struct real_operation *o = run->operations; o < end && !writes->arena.failed; o++) {
        for (; e < o->event; e++)
            follow_refusals(&x, e, refusal);
        if (o->change >= CHANGE_UNKNOWN && o->commit != COMMIT_NEVER && !writes->is_reported[o - run->operations] &&
            !is_claim[o - run->operations] && !operation_is_ignored(plan, run, o))
            add_operation(&x, o, named[o->transaction], refusal[o->event->node]);
    }
}
