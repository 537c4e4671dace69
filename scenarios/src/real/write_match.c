/* SPDX-License-Identifier: MIT
 *
 * write_match.c - finds the operations that a printed `write` line may stand for: its *candidates*.
 *
 * A line's *window* runs from the previous such line of its thread, or the start of its node, to the line itself. Each
 * operation of the node in the window is a candidate, unless there is evidence against it:
 *
 *  1. It has changed nothing, or was rolled back before the line.
 *  2. It came before the line in which the node announced this token, so it is the claim or earlier.
 *  3. It is a heartbeat: another thread makes such operations at a fixed interval, and the printing thread slept,
 *     or the operation only renews an expiry.
 *  4. The file rules it out, with `by "TEXT"` or `by last change`.
 *
 * Tasks of one process can have several writes in flight, so a candidate may also lie before the window:
 *
 *     SET a      SET b      print "saved a"      INCR stats      print "saved b"
 *
 * Tasks that print the same line run the same code, so their writes have the same shape. A *tally* counts the
 * operations of each shape, and each line uses up one of each. What is left is carried into the next window: here, one
 * of the two SETs. If a window repeats no shape of the previous one, all that the previous line may have left is
 * carried.
 *
 * A declared claim is matched in the same way, among the other claims. A declared refusal takes no candidate from a
 * write, because with several requests in flight it is not known which one was refused: see match_refusal().
 */
#include "scenarios/src/real/write_match.h"

#include <string.h>

#define LONGEST_BEAT (20 * NS_PER_MS) /* from the first request of one heartbeat to its last */
enum { CLAIMS_LOOKED_AT = 256, TALLIES_MAX = 64 };

struct tally {
    uint64_t shape;
    uint32_t count; /* of those that the printing process made itself */
    struct candidates_of_write operations;
};

struct matcher {
    struct writes *out;
    const struct real_plan *plan;
    const struct real_run *run;
    enum matching matching;
    bool has_declared_claims;
    LIST(struct write) refusals;
    LIST(struct write) later_changes; /* each is a copy of its refusal, with that change as the only candidate */
    bool *is_taken;       /* by operation: it is known to be the write of a line, or a refusal has settled it */
    uint32_t *refusal_of; /* by transaction: the latest line of a refusal that may stand for a part of it */
    LIST(struct tally) tallies;
    LIST(uint32_t) claims;     /* the numbers of the lines so far that may announce a token */
    LIST(uint64_t) heartbeats; /* the shapes of the operations of periodic threads that print no `write` line */
    uint32_t n;                /* the operations that began before the current line */
    uint32_t longest;          /* the most events during which one operation was issued */
};

/* What is known about one line while its candidates are collected. */
struct window {
    struct write *write;
    const struct write *previous;     /* or NULL */
    uint32_t begins, claim, printed;  /* numbers of events; `claim` may be 0 */
    const struct real_operation *own; /* the latest candidate of the printing thread itself, or NULL */
    bool lacks_statement; /* of a refusal: no request has the text after `by`, so each may be the refused one */
};

static void merge(struct candidates_of_write *set, const struct candidates_of_write *more)
{
    if (set->last == NULL) {
        *set = *more;
        return;
    }
    const struct candidates_of_write old = *set;
    if (old.are_lost || more->are_lost) { /* what has not committed has no time */
        *set = old.are_lost ? *more : old;
    } else {
        set->from = more->from < old.from ? more->from : old.from;
        set->to = more->to > old.to ? more->to : old.to;
    }
    set->first = more->first < old.first ? more->first : old.first;
    set->last = more->last > old.last ? more->last : old.last;
    set->may_be_lost = old.may_be_lost || more->may_be_lost;
}

/* The last event at which the operation may have been issued. The statements inside a transaction of SQLite cannot be
 * seen, so there it is the end of the transaction. */
static uint32_t issued_until(const struct matcher *x, const struct real_operation *o)
{
    return o->event->is_of_sqlite && o->ends != NONE32 ? o->ends + 1 : real_number(x->run, o->event);
}

/* --- the window ---------------------------------------------------------------------------------------------- */

/* The previous write of its thread, or of a command of its node that has ended. */
static const struct write *previous_write(const struct matcher *x, const struct write *w,
                                          const struct real_event *start)
{
    for (const struct write *other = w; other > x->out->list.row && other[-1].printed > start; other--) {
        const struct real_event *e = other[-1].printed;
        if (e->node == w->printed->node &&
            (e->thread == w->printed->thread || real_printer_has_ended(e, real_number(x->run, w->printed))))
            return other - 1;
    }
    return NULL;
}

/* Whether this line of x->claims has the token of the write. *has_key: it has the key too. */
static bool announces(const struct matcher *x, const struct real_event *e, const struct write *w, bool *has_key)
{
    struct real_write_line read;
    if (!x->has_declared_claims) {
        *has_key = real_mentions_key(real_text(x->run, e), w->key);
        return real_claims_token(w->line, real_text(x->run, e), w->token);
    }
    const struct real_line *line = real_read_token(x->plan, x->run, e, &read);
    *has_key = line != NULL && strcmp(read.key, w->key) == 0;
    return line != NULL && read.token == w->token && (*has_key || !line->is_per_key);
}

/* A logger may put the token into every line, also into "connection acquired". The node had its token at the first of
 * those lines, so a guess rules out only what came before that one. */
static const struct real_event *first_with_token(const struct matcher *x, const struct window *window,
                                                 const struct real_event *guess)
{
    const struct write *w = window->write;
    for (const struct real_event *e = x->run->events + window->begins; e < guess; e++)
        if (e->node == guess->node && real_is_statement(x->plan, x->run, e) &&
            real_repeats_fields(w->line, real_text(x->run, e), w->token, w->key))
            return e;
    return guess;
}

/* The line that announced the token. Different keys may have equal tokens, so a line with the key is preferred: the
 * first in the window, or else the latest before it. Without one, it is the thread's first in the window. */
static const struct real_event *find_claim(const struct matcher *x, const struct window *window,
                                           const struct real_event *start)
{
    const struct write *w = window->write, *previous = window->previous;
    const struct real_event *with_key = NULL, *without_key = NULL;
    if (previous != NULL && previous->token == w->token && strcmp(previous->key, w->key) == 0)
        return previous->claim;
    for (uint32_t i = x->claims.n;
         i-- > 0 && x->claims.row[i] > real_number(x->run, start) && x->claims.n - i <= CLAIMS_LOOKED_AT;) {
        const struct real_event *e = &x->run->events[x->claims.row[i] - 1];
        const bool is_in_window = real_number(x->run, e) > window->begins;
        bool has_key;
        if (!is_in_window && with_key != NULL)
            break;
        if (e->node != w->printed->node || !announces(x, e, w, &has_key))
            continue;
        if (has_key)
            with_key = e;
        else if (is_in_window && e->thread == w->printed->thread)
            without_key = e;
    }
    const struct real_event *claim = with_key != NULL ? with_key : without_key;
    return claim == NULL || x->has_declared_claims ? claim : first_with_token(x, window, claim);
}

/* A text with a semicolon may span several requests of a pipeline. */
bool operation_has_text(const struct real_run *run, const struct real_operation *o, const char *text)
{
    return request_contains(o->text, text) ||
           (strchr(text, ';') != NULL && request_contains(real_statement(run, o->event), text));
}

bool operation_is_ignored(const struct real_plan *plan, const struct real_run *run, const struct real_operation *o)
{
    for (uint32_t i = 0; i < plan->rules->n_ignored_changes; i++)
        if (operation_has_text(run, o, plan->rules->ignored_change[i]))
            return true;
    return false;
}

static bool is_last_of_thread(const struct real_run *run, const struct real_operation *o)
{
    for (const struct real_operation *later = o + 1; later < run->operations + run->n_operations; later++)
        if (later->event->thread == o->event->thread)
            return false;
    return true;
}

/* SQLite shows no statements, so there only the last thing that a thread did is taken for a write. */
bool operation_looks_like(const struct real_run *run, const struct real_operation *o,
                          const struct real_operation *write)
{
    char labels[2][REAL_LABEL_BYTES];
    if (o->shape != write->shape || o->change < CHANGE_UNKNOWN || o->commit != COMMIT_DONE)
        return false;
    request_label(o->text, labels[0]);
    request_label(write->text, labels[1]);
    return o->event->kind == REAL_SENDS ? strcmp(labels[0], labels[1]) == 0 : is_last_of_thread(run, o);
}

/* Points 1 and 4, and whether it lies in the window at all. */
static bool could_be(const struct matcher *x, const struct window *window, const struct real_operation *o)
{
    const struct write *w = window->write;
    return o->event->node == w->printed->node && issued_until(x, o) > window->begins && o->change != CHANGE_NONE &&
           (o->commit != COMMIT_NEVER || o->ends >= window->printed) &&
           (w->line->statement == NULL || operation_has_text(x->run, o, w->line->statement));
}

/* Whether the event's process, or else its thread, prints `write` lines of its own. */
static bool reports_itself(const struct matcher *x, const struct real_event *e, bool is_process)
{
    for (const struct write *w = x->out->list.row; w < LIST_END(&x->out->list); w++)
        if (is_process ? w->printed->process == e->process : w->printed->thread == e->thread)
            return true;
    return false;
}

static bool is_heartbeat(const struct matcher *x, const struct real_operation *o)
{
    for (uint32_t i = 0; i < x->heartbeats.n; i++)
        if (x->heartbeats.row[i] == o->shape)
            return true;
    return false;
}

/* A heartbeat's thread may be stopped after its first beat. So its shape counts for the whole run. */
static void list_heartbeats(struct matcher *x)
{
    const struct real_run *run = x->run;
    uint32_t n = 0; /* the operations up to the event */
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        while (n < run->n_operations && run->operations[n].event <= e)
            n++;
        for (uint32_t i = n; e->is_periodic && i-- > 0 && e->at - run->operations[i].event->at < LONGEST_BEAT;) {
            const struct real_operation *o = &run->operations[i];
            if (o->event->thread == e->thread && o->change != CHANGE_NONE && x->heartbeats.n < TALLIES_MAX &&
                !is_heartbeat(x, o) && !reports_itself(x, e, false))
                *LIST_ADD(&x->out->arena, &x->heartbeats) = o->shape;
        }
    }
}

/* Point 3: whether another thread may have made this operation for the one that printed. A thread pool does that while
 * its caller waits or polls, and so does a command for its shell. */
static bool may_be_delegated(const struct matcher *x, const struct window *window, const struct real_operation *o)
{
    const struct real_event *printed = window->write->printed, *next = o->event;
    if (o->event->process != printed->process)
        return !reports_itself(x, o->event, true);
    if (o > window->own && printed->waited >= window->own->to)
        return true;
    while (next < printed && next->thread != printed->thread)
        next++;
    const bool has_slept = next->slept != 0 && next->slept < o->ends;
    const bool only_renews = o->event->protocol == PROTOCOL_REDIS && real_begins_with(o->text, "expire|pexpire");
    return !((has_slept || only_renews) && is_heartbeat(x, o)) && !reports_itself(x, o->event, false);
}

/* --- tallies ------------------------------------------------------------------------------------------------- */

static struct tally *find_tally(const struct matcher *x, const struct write *w, uint64_t shape)
{
    for (uint32_t i = w->first_tally; i < w->first_tally + w->n_tallies; i++)
        if (x->tallies.row[i].shape == shape)
            return &x->tallies.row[i];
    return NULL;
}

/* Shapes beyond the limit share the last tally, which only makes more operations be carried. */
static void add_to_tally(struct matcher *x, struct write *w, struct tally more)
{
    struct tally *t = find_tally(x, w, more.shape);
    if (t == NULL && w->n_tallies != TALLIES_MAX) {
        *LIST_ADD(&x->out->arena, &x->tallies) = more;
        w->n_tallies = x->tallies.n - w->first_tally;
        return;
    }
    if (t == NULL)
        t = &x->tallies.row[x->tallies.n - 1];
    t->count += more.count;
    merge(&t->operations, &more.operations);
}

/* Adds operations from before the window, as far as they came after the claim. */
static void add_earlier(const struct matcher *x, const struct window *window, struct candidates_of_write earlier)
{
    if (issued_until(x, earlier.last) <= window->claim)
        return;
    if (earlier.from < window->claim && !earlier.first->event->is_of_sqlite)
        earlier.from = window->claim;
    merge(&window->write->candidates, &earlier);
}

/* A task that has a new token for the same key has no write with the old one in flight. */
static void carry_tallies(struct matcher *x, const struct window *window)
{
    struct write *w = window->write;
    const struct write *previous = window->previous;
    bool repeats_shape = false;
    for (uint32_t i = 0; i < w->n_tallies; i++)
        repeats_shape |= find_tally(x, previous, x->tallies.row[w->first_tally + i].shape) != NULL;
    if (repeats_shape && previous->token != w->token && strcmp(previous->key, w->key) == 0)
        return;
    const bool carries_all = !repeats_shape && previous->candidates.first != previous->candidates.last;
    for (uint32_t i = 0; i < previous->n_tallies; i++) {
        struct tally t = x->tallies.row[previous->first_tally + i];
        if (t.count < (carries_all ? 1 : 2))
            continue;
        t.count -= t.count > 1;
        add_to_tally(x, w, t);
        add_earlier(x, window, t.operations);
    }
}

/* --- candidates ---------------------------------------------------------------------------------------------- */

/* A transaction of SQLite that is open at the print, and then changes no page, has left no write behind. A datagram has
 * no answer that would date it, so the line does. */
static struct candidates_of_write as_candidate(const struct window *window, const struct real_operation *o,
                                               bool is_followed)
{
    const bool is_open = o->ends >= window->printed && !is_followed;
    const bool is_lost = o->commit == COMMIT_NEVER ||
                         (o->change == CHANGE_NO_BYTES && o->event->kind != REAL_SENDS && is_open);
    const bool may_be_lost = is_lost || (o->commit == COMMIT_UNKNOWN && is_open);
    const uint32_t to = o->event->is_datagram ? window->printed : o->to;
    return (struct candidates_of_write){o, o, o->from, to, is_lost, may_be_lost};
}

/* Whether `o` only opened the file, or tried in vain to write the database, that `later` has changed. */
static bool only_prepares(const struct real_operation *o, const struct real_operation *later)
{
    const char *file = o->event->kind == REAL_FILE ? o->text + strcspn(o->text, " ") + 1 : o->text;
    return o->change == CHANGE_NO_BYTES && later->event->kind == REAL_WRITES && strcmp(file, later->text) == 0;
}

/* The index of the first operation that may lie in the window. */
static uint32_t first_of_window(const struct matcher *x, const struct window *window)
{
    uint32_t first = x->n;
    while (first > 0 && real_number(x->run, x->run->operations[first - 1].event) + x->longest > window->begins)
        first--;
    return first;
}

/* Goes back through the window. With `by last change`, it stops at the first operation that is known to write. */
static void collect(struct matcher *x, struct window *window)
{
    struct write *w = window->write;
    const struct real_operation *all = x->run->operations, *later = NULL;
    const uint32_t first = first_of_window(x, window);
    for (uint32_t i = x->n; i-- > first && window->own == NULL && issued_until(x, &all[i]) > window->claim;)
        if (all[i].event->thread == w->printed->thread && could_be(x, window, &all[i]))
            window->own = &all[i];
    for (uint32_t i = x->n; i-- > first;) {
        const struct real_operation *o = &all[i];
        if (!could_be(x, window, o) || (later != NULL && (o->commit == COMMIT_NEVER || only_prepares(o, later))))
            continue;
        const bool is_own = window->own == NULL || o->event->thread == w->printed->thread;
        if (!is_own && !may_be_delegated(x, window, o))
            continue;
        const struct candidates_of_write candidate = as_candidate(window, o, later != NULL);
        add_to_tally(x, w, (struct tally){o->shape, o->event->process == w->printed->process, candidate});
        if (issued_until(x, o) <= window->claim)
            continue;
        merge(&w->candidates, &candidate);
        x->out->is_reported[i] = true;
        if (o->change > CHANGE_NO_BYTES || candidate.are_lost)
            later = o;
        const bool may_be_undone = o->change == CHANGE_MADE && o->commit == COMMIT_UNKNOWN;
        if (w->line->is_last_change && ((o->change >= CHANGE_TRIED && !may_be_undone) || candidate.are_lost) &&
            (is_own || o < window->own))
            return;
    }
}

/* `start` is the latest start of its node. */
static void match_write(struct matcher *x, struct write *w, const struct real_event *start)
{
    const struct write *previous = previous_write(x, w, start);
    struct window window = {.write = w,
                            .previous = previous,
                            .begins = real_number(x->run, previous == NULL ? start : previous->printed),
                            .printed = real_number(x->run, w->printed)};
    w->claim = find_claim(x, &window, start);
    window.claim = w->claim == NULL ? 0 : real_number(x->run, w->claim);
    w->first_tally = x->tallies.n;
    collect(x, &window);
    if (previous == NULL || x->out->arena.failed)
        return;
    if (!w->line->is_last_change)
        carry_tallies(x, &window);
    if (w->candidates.last != NULL || previous->candidates.last == NULL)
        return;
    /* One commit may be reported in several lines. Or this write was made in a way that cannot be seen. */
    add_earlier(x, &window, previous->candidates);
    if (w->candidates.last != NULL && previous->printed->at < w->printed->at && w->candidates.are_lost)
        w->candidates = (struct candidates_of_write){0};
    else if (w->candidates.last != NULL && w->candidates.to < window.printed)
        w->candidates.to = window.printed;
}

/* --- refusals ------------------------------------------------------------------------------------------------ */

/* Other keys may have requests in flight, so only a line with the same key and token begins the window of a refusal. */
static void begin_after(const struct matcher *x, struct window *window, const struct write *from,
                        const struct write *end)
{
    const struct write *w = window->write;
    for (; from < end && from->printed < w->printed; from++)
        if (from->printed->thread == w->printed->thread && from->token == w->token && strcmp(from->key, w->key) == 0 &&
            real_number(x->run, from->printed) > window->begins)
            window->begins = real_number(x->run, from->printed);
}

/* Even a read may be the request that was refused, because a program can compare the tokens itself. */
static bool could_be_refused(const struct matcher *x, const struct window *window, const struct real_operation *o)
{
    const struct write *w = window->write;
    return o->event->node == w->printed->node && issued_until(x, o) > window->begins &&
           !x->is_taken[o - x->run->operations] &&
           (o->change != CHANGE_NONE || !request_is_handshake(x->run, o->event)) &&
           (w->line->statement == NULL || window->lacks_statement || operation_has_text(x->run, o, w->line->statement));
}

static bool is_known_change(const struct real_operation *o)
{
    return o->change == CHANGE_MADE || (o->change == CHANGE_NO_BYTES && !o->event->is_of_sqlite);
}

/* Whether the operation has changed data, or may have done so whatever it answered, and the file does not accept that
 * from an old owner. */
static bool contradicts_refusal(const struct matcher *x, const struct real_operation *o)
{
    return (is_known_change(o) || o->change == CHANGE_UNGUARDED) && !operation_is_ignored(x->plan, x->run, o);
}

/* Whether the node had the answer when it printed the line. A statement is answered before its transaction ends. */
static bool is_answered(const struct matcher *x, const struct window *window, const struct real_operation *o)
{
    const bool is_sql = o->event->protocol == PROTOCOL_POSTGRES && o->answered != NULL;
    const uint32_t ends = is_sql ? real_number(x->run, o->answered) : o->ends;
    if (ends >= window->printed)
        return false;
    const struct real_event *reply = &x->run->events[ends - 1];
    return o->event->kind != REAL_SENDS || (reply->arrived != 0 && reply->arrived <= window->printed);
}

/* One line settles one request. An earlier one of the same shape may have succeeded, and a program cannot know the fate
 * of one that has no answer yet. */
static void settle(struct matcher *x, const struct window *window, const struct real_operation *o)
{
    struct write *w = window->write;
    if (o->change == CHANGE_NONE || window->lacks_statement || find_tally(x, w, o->shape) != NULL)
        return;
    add_to_tally(x, w, (struct tally){o->shape, 1, as_candidate(window, o, false)});
    if (!contradicts_refusal(x, o) && is_answered(x, window, o))
        x->is_taken[o - x->run->operations] = x->out->is_reported[o - x->run->operations] = true;
}

/* Marks the transactions of the requests that may be the refused one, and returns how many they are. */
static uint32_t mark_refused(struct matcher *x, struct window *window, uint32_t first)
{
    const struct write *w = window->write;
    const struct real_operation *all = x->run->operations;
    uint32_t transactions = 0;
    for (uint32_t i = x->n; i-- > first && window->own == NULL;)
        if (all[i].event->thread == w->printed->thread && could_be_refused(x, window, &all[i]))
            window->own = &all[i];
    for (uint32_t i = x->n; i-- > first;) {
        const struct real_operation *o = &all[i];
        const bool is_own = window->own == NULL || o->event->thread == w->printed->thread;
        if (!could_be_refused(x, window, o) || (!is_own && !may_be_delegated(x, window, o)))
            continue;
        transactions += x->refusal_of[o->transaction] != window->printed;
        x->refusal_of[o->transaction] = window->printed;
        settle(x, window, o);
        if (w->line->is_last_change && o->change >= CHANGE_TRIED && (is_own || o < window->own))
            break;
    }
    return transactions;
}

/* A worker that goes on after the refused request, as with a payment in a transaction of its own, does so as an old
 * owner. That may be harm or only a record of the refusal, so it can leave the run undecided. */
static void add_later_changes(struct matcher *x, const struct window *window, uint32_t first)
{
    const struct write *w = window->write;
    bool is_after_refusal = false;
    for (uint32_t i = first; i < x->n; i++) {
        const struct real_operation *o = &x->run->operations[i];
        const bool is_refused = x->refusal_of[o->transaction] == window->printed;
        is_after_refusal |= is_refused;
        if (!is_after_refusal || is_refused || o->event->node != w->printed->node || o->commit == COMMIT_NEVER ||
            x->out->is_reported[i] || o->change != CHANGE_MADE || !contradicts_refusal(x, o))
            continue;
        if (window->own != NULL && o->event->thread != w->printed->thread && !may_be_delegated(x, window, o))
            continue;
        struct write later = *w;
        later.candidates = (struct candidates_of_write){o, o, o->from, o->to, .may_be_lost = true};
        *LIST_ADD(&x->out->arena, &x->later_changes) = later;
        x->out->is_reported[i] = true;
    }
}

/* The store wins over the log. So the candidates of a refusal are the known changes in each transaction that it may
 * stand for. If there are several, or if the change may be another line's, it may also have changed nothing. */
static void match_refusal(struct matcher *x, struct write *w, const struct real_event *start)
{
    struct window window = {
        .write = w, .begins = real_number(x->run, start), .printed = real_number(x->run, w->printed)};
    begin_after(x, &window, x->out->list.row, LIST_END(&x->out->list));
    begin_after(x, &window, x->refusals.row, w);
    w->claim = find_claim(x, &window, start);
    if (w->claim != NULL && real_number(x->run, w->claim) > window.begins)
        window.begins = real_number(x->run, w->claim);
    w->first_tally = x->tallies.n;
    const uint32_t first = first_of_window(x, &window);
    const uint32_t transactions = mark_refused(x, &window, first);
    window.lacks_statement = transactions == 0;
    if (window.lacks_statement)
        (void)mark_refused(x, &window, first);
    for (uint32_t i = first; i < x->run->n_operations; i++) {
        const struct real_operation *o = &x->run->operations[i];
        if (x->refusal_of[o->transaction] != window.printed || !contradicts_refusal(x, o) ||
            o->commit == COMMIT_NEVER || x->is_taken[i] || issued_until(x, o) <= window.begins)
            continue;
        const bool may_be_lost = transactions != 1 || o->commit != COMMIT_DONE || x->out->is_reported[i] ||
                                 !is_known_change(o);
        merge(&w->candidates, &(struct candidates_of_write){o, o, o->from, o->to, false, may_be_lost});
        x->out->is_reported[i] = true;
    }
    add_later_changes(x, &window, first);
}

/* --- all lines ----------------------------------------------------------------------------------------------- */

static void list_lines(struct matcher *x)
{
    struct writes *out = x->out;
    struct real_write_line read;
    for (const struct real_event *e = x->run->events; e < x->run->events + x->run->n_events; e++) {
        const struct real_line *line = real_read_token(x->plan, x->run, e, &read);
        if (line == NULL || (line->meaning == MEANS_CLAIM) != (x->matching == MATCH_CLAIMS))
            continue;
        const struct write w = {.printed = e,
                                .line = line,
                                .key = arena_text(&out->arena, read.key, strlen(read.key)),
                                .token = read.token};
        if (line->meaning == MEANS_REFUSED)
            *LIST_ADD(&out->arena, &x->refusals) = w;
        else
            *LIST_ADD(&out->arena, &out->list) = w;
    }
}

static bool may_announce(const struct matcher *x, const struct real_event *e)
{
    const char *rest;
    if (x->matching != MATCH_WRITES)
        return false;
    if (x->has_declared_claims)
        return real_meaning_of(x->plan, x->run, e, &rest) == MEANS_CLAIM;
    return real_is_statement(x->plan, x->run, e) && real_may_be_claim(real_text(x->run, e));
}

static void match_lines(struct matcher *x, struct write *w, const struct write *end,
                        void (*match)(struct matcher *x, struct write *w, const struct real_event *start))
{
    const struct real_run *run = x->run;
    const struct real_event *start[REAL_NODES_MAX + 1] = {0}, *e = run->events;
    x->claims.n = x->n = 0;
    for (; w < end && !x->out->arena.failed; w++, e++) {
        for (; e < w->printed; e++)
            if (e->kind == REAL_STARTS && e->process == 0)
                start[e->node] = e;
            else if (may_announce(x, e))
                *LIST_ADD(&x->out->arena, &x->claims) = real_number(run, e);
        while (x->n < run->n_operations && run->operations[x->n].event < e)
            x->n++;
        match(x, w, start[e->node] == NULL ? run->events : start[e->node]);
    }
}

void writes_match(struct writes *out, const struct real_plan *plan, const struct real_run *run, enum matching matching)
{
    struct matcher x = {.out = out, .plan = plan, .run = run, .matching = matching};
    *out = (struct writes){0};
    out->is_reported = arena_alloc(&out->arena, run->n_operations + 1);
    x.is_taken = arena_alloc(&out->arena, run->n_operations + 1);
    x.refusal_of = arena_alloc(&out->arena, (run->n_operations + 1) * sizeof *x.refusal_of);
    x.has_declared_claims = real_lines_meaning(plan->rules, MEANS_CLAIM) != 0;
    list_lines(&x);
    list_heartbeats(&x);
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations; o++)
        if (issued_until(&x, o) - real_number(run, o->event) > x.longest)
            x.longest = issued_until(&x, o) - real_number(run, o->event);
    match_lines(&x, out->list.row, LIST_END(&out->list), match_write);
    for (const struct write *w = out->list.row; w < LIST_END(&out->list) && !out->arena.failed; w++)
        if (known_operation(w) != NULL)
            x.is_taken[known_operation(w) - run->operations] = true;
    match_lines(&x, x.refusals.row, LIST_END(&x.refusals), match_refusal);
    for (const struct write *w = x.refusals.row; w < LIST_END(&x.refusals); w++)
        if (w->candidates.last != NULL)
            *LIST_ADD(&out->arena, &out->list) = *w;
    for (const struct write *w = x.later_changes.row; w < LIST_END(&x.later_changes); w++)
        *LIST_ADD(&out->arena, &out->list) = *w;
}
