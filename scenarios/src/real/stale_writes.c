/* SPDX-License-Identifier: MIT
 *
 * stale_writes.c - the rule `no-stale-write` for real programs: no write commits after one with a larger token.
 *
 * A program reports a write by printing its token, but the order of those lines proves nothing. This run is correct:
 *
 *     w1 commits, and is paused      w2 commits, and prints "token 2"      w1 resumes, and prints "token 1"
 *
 * So a write is dated by the changes (changes.h) that its node made before the line. If several are *candidates*, the
 * write lies somewhere in the interval that they span. The rule of the models needs an exact order, so it is not used.
 *
 *  1. A write is stale if its whole interval lies after that of a write with a larger token.
 *  2. If the two intervals overlap, or a write has no candidate, the run is undecided.
 *  3. Two nodes that write with the same token break the rule in any order, because no store can tell them apart.
 */
#include "scenarios/src/real/changes.h"
#include "scenarios/src/real/real_part.h"

#include <stdlib.h>
#include <string.h>

struct write {
    const struct real_event *printed;
    const struct real_line *line;
    const char *key;
    uint64_t token;
    const struct change *first, *last; /* of its candidates; NULL: it has none */
    uint32_t from, to; /* the interval in which it took effect, as numbers of events; `to` is 0 if that is unknown */
    bool is_lost;      /* it was printed inside a transaction that did not commit */
};

struct write_judge {
    struct judging *j;
    uint32_t promise;
    struct changes changes;
    LIST(struct write) writes;
};

const char *real_token_of(const char *rest, uint64_t *token)
{
    rest += strspn(rest, " =:#(['\"");
    const char *end = rest + strspn(rest, "0123456789");
    if (end == rest || strchr(" ,;:.)]}'\"", *end) == NULL || ((*end == '.' || *end == ',') && is_digit(end[1])))
        return NULL;
    for (*token = 0; rest < end; rest++)
        if (__builtin_mul_overflow(*token, 10U, token) ||
            __builtin_add_overflow(*token, (uint64_t)(*rest - '0'), token))
            return NULL;
    return end + strspn(end, " ,;:.)]}'\"");
}

/* --- which change is the write? ------------------------------------------------------------------------------ */

/* The previous write of its thread, or of a command of its node that has ended. */
static const struct write *previous_write(const struct write_judge *x, const struct write *w)
{
    for (const struct write *other = w; other > x->writes.row; other--) {
        const struct real_event *e = other[-1].printed;
        if (e->node == w->printed->node &&
            (e->thread == w->printed->thread || real_printer_has_ended(e, real_number(x->j->run, w->printed))))
            return other - 1;
    }
    return NULL;
}

/* Whether the line is like "claimed job 3 with token 7". Any other line with that number, such as "releasing token
 * 7", may follow the write. */
static bool announces_token(const char *text, uint64_t token)
{
    bool has_verb = false;
    for (uint64_t number = 0; *text != '\0'; text += strcspn(text, " ="), text += *text != '\0') {
        has_verb |= real_begins_with(text, "acquired|claimed|got|took|won");
        if (has_verb && real_token_of(text, &number) != NULL && number == token)
            return true;
    }
    return false;
}

/* Finds the line in which the thread announced its token. Earlier changes took the lock, and are not the write.
 * Without such a line, this returns `since`. */
static const struct real_event *find_announcement(const struct write_judge *x, const struct write *w,
                                                  const struct real_event *since)
{
    for (const struct real_event *e = since + 1; e < w->printed; e++)
        if (e->kind == REAL_PRINTS && e->thread == w->printed->thread &&
            announces_token(real_text(x->j->run, e), w->token))
            return e;
    return since;
}

/* Whether the change can be this write: it is by the same node, and matches any `by "TEXT"`. A lost change qualifies
 * only if it is the printing thread's, and was still open at the print. */
static bool could_be(const struct write_judge *x, const struct change *c, const struct write *w)
{
    const struct real_run *run = x->j->run;
    return c->event->node == w->printed->node && c->kind != CHANGE_NONE &&
           (!c->is_lost || (c->ends > real_number(run, w->printed) && c->event->thread == w->printed->thread)) &&
           (w->line->statement == NULL || request_contains(real_statement(run, c->event), w->line->statement) ||
            request_contains(real_text(run, c->event), w->line->statement));
}

/* Whether another thread may have made this change for the one that printed, whose own latest change is `own`.
 * A thread pool does that while its caller waits, and so does a command for its shell. A heartbeat does not. */
static bool may_be_delegated(const struct write_judge *x, const struct change *c, const struct change *own,
                             const struct write *w)
{
    if (c->event->process == w->printed->process)
        return c > own && w->printed->waited >= own->to;
    for (const struct write *other = x->writes.row; other < LIST_END(&x->writes); other++)
        if (other->printed->process == c->event->process)
            return false;
    return true;
}

/* A transaction of SQLite that is open at the print, and then changes no page, has most likely been rolled back.
 * If only some candidates are lost, the write may never have happened, so it can be ordered against no other. */
static void add_candidate(struct write *w, const struct change *c, uint32_t printed)
{
    const bool is_lost = c->is_lost || (c->kind == CHANGE_UNSURE && c->ends >= printed);
    const uint32_t from = is_lost ? 0 : c->from, to = is_lost ? NONE32 : c->to;
    w->is_lost = is_lost && (w->last == NULL || w->is_lost);
    w->from = w->last == NULL || from < w->from ? from : w->from;
    w->to = to > w->to ? to : w->to;
    w->last = w->last == NULL ? c : w->last;
    w->first = c;
}

/* Goes back through the first n changes. An unsure change is left out if a change of data follows it, because it is
 * then a poll that failed, or the opening of the file. */
static void find_candidates(const struct write_judge *x, struct write *w, uint32_t n, const struct real_event *since)
{
    struct change *all = x->changes.list.row, *own = NULL;
    bool has_data = false;
    for (uint32_t i = n; i-- > 0 && all[i].event > since && own == NULL;)
        if (all[i].event->thread == w->printed->thread && could_be(x, &all[i], w))
            own = &all[i];
    for (uint32_t i = n; i-- > 0 && all[i].event > since;) {
        const struct change *c = &all[i];
        if (!could_be(x, c, w) || (has_data && (c->kind == CHANGE_UNSURE || c->is_lost)) ||
            (own != NULL && c->event->thread != w->printed->thread && !may_be_delegated(x, c, own, w)))
            continue;
        add_candidate(w, c, real_number(x->j->run, w->printed));
        all[i].is_reported = true;
        has_data |= c->kind == CHANGE_DATA || w->is_lost;
        if (w->line->is_last_change && (own == NULL || c == own))
            return;
    }
}

/* Finds the interval of a write. `n` changes began before its line, and `start` is the latest start of its node. */
static void date_write(const struct write_judge *x, struct write *w, uint32_t n, const struct real_event *start)
{
    const struct write *previous = previous_write(x, w);
    if (previous != NULL && previous->printed < start)
        previous = NULL;
    const struct real_event *since = previous == NULL ? start : previous->printed;
    if (previous == NULL || previous->token != w->token || strcmp(previous->key, w->key) != 0)
        find_candidates(x, w, n, find_announcement(x, w, since));
    if (w->last == NULL)
        find_candidates(x, w, n, since);
    if (w->last == NULL && previous != NULL && previous->to != 0) { /* one commit may be reported in several lines */
        const uint32_t printed = real_number(x->j->run, w->printed);
        w->from = previous->from;
        w->to = previous->to > printed ? previous->to : printed;
        w->is_lost = previous->is_lost && previous->printed->at == w->printed->at;
    }
}

static void list_writes(struct write_judge *x)
{
    const struct real_run *run = x->j->run;
    const struct real_event *start[REAL_NODES_MAX + 1] = {0};
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        struct write w = {.printed = e};
        w.line = real_line_of(x->j->plan, run, e, &w.key);
        if (w.line == NULL || w.line->meaning != MEANS_WRITE || (w.key = real_token_of(w.key, &w.token)) == NULL)
            continue;
        w.key = w.line->is_per_key ? w.key : "";
        *LIST_ADD(&x->changes.arena, &x->writes) = w;
    }
    uint32_t n = 0;
    const struct real_event *e = run->events;
    for (struct write *w = x->writes.row; w < LIST_END(&x->writes); w++) {
        for (; e < w->printed; e++)
            if (e->kind == REAL_STARTS && e->process == 0)
                start[e->node] = e;
        while (n < x->changes.list.n && x->changes.list.row[n].event < e)
            n++;
        date_write(x, w, n, start[e->node] == NULL ? run->events : start[e->node]);
    }
}

/* --- the rule ------------------------------------------------------------------------------------------------ */

static void leave_unjudged(const struct write_judge *x, const struct write *w)
{
    const struct real_run *run = x->j->run;
    const char *node = real_node_name(x->j->plan, w->printed->node), *text = real_text(run, w->printed);
    struct real_problem *problem = &x->j->verdict->problem;
    if (w->last == NULL)
        real_complain(problem, TROUBLE_UNDECIDED, NONE32,
                      "no-stale-write was not judged: %s printed \"%.100s\", but since its start or its previous such "
                      "line it had changed no data%s, so the time of the write is unknown",
                      node, text,
                      w->line->statement == NULL ? "" : " with the text after `by` in a request or in a file's name");
    else if (w->first == w->last)
        real_complain(problem, TROUBLE_UNDECIDED, NONE32,
                      "no-stale-write was not judged: %s printed \"%.100s\", but the server had another write at the "
                      "same time, and their order is unknown",
                      node, text);
    else
        real_complain(
            problem, TROUBLE_UNDECIDED, NONE32,
            "no-stale-write was not judged: %s made several changes before it printed \"%.100s\", and the "
            "answer depends on which was the write. Have it print `got token N` after its claim, or end line %u "
            "with %s`by last change` if nothing else changes between the write and its print",
            node, text, (unsigned)w->line->line,
            w->last->event->is_of_sqlite ? "" : "`by \"TEXT\"` to name the statement or file, or with ");
}

static void violate(const struct write_judge *x, const struct write *stale, const struct write *newer)
{
    const struct real_run *run = x->j->run;
    struct real_verdict *verdict = x->j->verdict;
    const uint32_t printed = real_number(run, stale->printed);
    real_violate(x->j, x->promise, stale->printed->at, printed, real_number(run, newer->printed));
    for (uint32_t i = 0; i < verdict->n_violations; i++)
        if (verdict->violation[i].record == printed) {
            verdict->have_same_token = stale->token == newer->token;
            verdict->stale_change = stale->first == stale->last && stale->last != NULL ? stale->last->event : NULL;
            verdict->newer_change = newer->first == newer->last && newer->last != NULL ? newer->last->event : NULL;
        }
}

/* By key, then from the largest token down, then by time. */
static int by_key_and_token(const void *a, const void *b)
{
    const struct write *p = a, *q = b;
    if (strcmp(p->key, q->key) != 0)
        return strcmp(p->key, q->key);
    if (p->token != q->token)
        return p->token > q->token ? -1 : 1;
    if (p->to != q->to)
        return p->to < q->to ? -1 : 1;
    return (p->printed > q->printed) - (p->printed < q->printed);
}

/* Of some writes, the one whose interval begins first, and the one whose interval ends first. */
struct earliest {
    const struct write *begins, *ends;
};

/* Checks the three numbered points in one pass over the writes, sorted by by_key_and_token(). Returns a write that
 * could not be judged, or NULL. */
static const struct write *compare_writes(const struct write_judge *x)
{
    const struct write *first_of_token = NULL, *unjudged = NULL;
    struct earliest all = {0}, newer = {0}; /* of this key so far, and of those with a larger token */
    for (const struct write *w = x->writes.row; w < LIST_END(&x->writes); w++) {
        if (w->is_lost)
            continue;
        const bool is_new_key = first_of_token == NULL || strcmp(w->key, first_of_token->key) != 0;
        if (is_new_key)
            all = (struct earliest){0};
        if (is_new_key || w->token != first_of_token->token) {
            first_of_token = w;
            newer = all;
        }
        if (w->to == 0) {
            unjudged = w;
            continue;
        }
        if (newer.ends != NULL && newer.ends->to < w->from)
            violate(x, w, newer.ends);
        else if (w->printed->node != first_of_token->printed->node && first_of_token->from != 0 && w->from != 0)
            violate(x, w, first_of_token);
        else if (newer.begins != NULL && newer.begins->from < w->to)
            unjudged = w->from < w->to && (newer.begins->first == newer.begins->last || newer.begins->to < w->to)
                           ? w
                           : newer.begins;
        all.begins = all.begins == NULL || w->from < all.begins->from ? w : all.begins;
        all.ends = all.ends == NULL || w->to < all.ends->to ? w : all.ends;
    }
    return unjudged;
}

static bool is_last_of_thread(const struct write_judge *x, const struct change *c)
{
    for (const struct change *later = c + 1; later < LIST_END(&x->changes.list); later++)
        if (later->event->thread == c->event->thread)
            return false;
    return true;
}

/* A node that crashes or times out prints no line for its write, so that token is unknown. Every search has such runs,
 * so they only get a note. But a write that another node's write has overtaken in the network is likely to be stale. */
static void find_unreported(const struct write_judge *x)
{
    const struct real_run *run = x->j->run;
    const struct write *known = x->writes.row;
    while (known < LIST_END(&x->writes) && (known->last == NULL || known->first != known->last))
        known++;
    if (known == LIST_END(&x->writes) || run->injected == 0)
        return;
    const struct real_event *usual = known->last->event;
    for (const struct change *c = x->changes.list.row; c < LIST_END(&x->changes.list); c++) {
        if (c->is_reported || c->is_lost || c->kind != CHANGE_DATA ||
            request_shape(run, c->event) != request_shape(run, usual) ||
            (usual->kind != REAL_SENDS && (c->event->size != usual->size || !is_last_of_thread(x, c))))
            continue;
        x->j->verdict->unreported_change = c->event;
        for (const struct write *w = x->writes.row; w < LIST_END(&x->writes); w++)
            if (!w->line->is_per_key && w->last != NULL && w->printed->node != c->event->node &&
                w->first->event->at > c->event->at && w->to < c->from)
                real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                              "no-stale-write was not judged: a delayed write of %s committed after a later one of %s, "
                              "but no line tells its token. It may be stale: %.200s",
                              real_node_name(x->j->plan, c->event->node), real_node_name(x->j->plan, w->printed->node),
                              real_statement(run, c->event));
    }
}

void real_judge_writes(struct judging *j, uint32_t promise)
{
    struct write_judge x = {.j = j, .promise = promise};
    if (j->run->lacks_file_events) {
        real_complain(
            &j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
            "no-stale-write was not judged: a run has room for %u operations on files; `limit events N` gives "
            "it more",
            (unsigned)j->plan->limits.events);
        return;
    }
    changes_list(&x.changes, j->plan, j->run);
    list_writes(&x);
    if (x.changes.arena.failed) {
        real_complain(&j->verdict->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    } else if (x.writes.n > 0) {
        qsort(x.writes.row, x.writes.n, sizeof *x.writes.row, by_key_and_token);
        const struct write *unjudged = compare_writes(&x);
        if (unjudged != NULL && !(j->verdict->broken >> promise & 1))
            leave_unjudged(&x, unjudged);
        if (!(j->verdict->broken >> promise & 1))
            find_unreported(&x);
        j->verdict->tested |= UINT64_C(1) << promise;
    }
    arena_free(&x.changes.arena);
}
