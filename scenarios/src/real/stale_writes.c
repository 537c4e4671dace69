/* SPDX-License-Identifier: MIT
 *
 * stale_writes.c - the rule `no-stale-write` for real programs: no write commits after one with a larger token.
 *
 * A program reports a write by printing its token, but the order of those lines proves nothing. This run is correct:
 *
 *     w1 commits, and is paused      w2 commits, and prints "token 2"      w1 resumes, and prints "token 1"
 *
 * So a write is dated by its *candidates*, the operations that its line may stand for (write_match.c). It lies
 * somewhere in the interval that they span. The rule of the models needs an exact order, so it is not used.
 *
 *  1. A write is stale if its whole interval lies after that of a write with a larger token, and both have committed.
 *  2. The rule holds if each interval lies before those of all larger tokens. Anything between these two is undecided,
 *     and so is a write without a candidate.
 *  3. Two nodes that write with the same token break the rule in any order, because no store can tell them apart.
 *
 * A write without a line takes part too, with the token of its node's claim (unprinted_writes.c).
 *
 * `no-zombie-write` is the same as points 1 and 2, but it compares a write with the declared claims of larger tokens.
 */
#include "scenarios/src/real/write_match.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NOT_JUDGED "%s was not judged: "

struct write_judge {
    struct judging *j;
    uint32_t promise;
    struct writes writes, claims;
};

/* NOLINTBEGIN(bugprone-macro-parentheses): it declares w */
#define FOR_WRITES(w, x) for (const struct write *w = (x)->writes.list.row; w < LIST_END(&(x)->writes.list); w++)
/* NOLINTEND(bugprone-macro-parentheses) */

static const char *node_of(const struct write_judge *x, const struct real_event *e)
{
    return real_node_name(x->j->plan, e->node);
}

static const struct real_promise *promise_of(const struct write_judge *x)
{
    return &x->j->plan->rules->promise[x->promise];
}

/* --- messages ------------------------------------------------------------------------------------------------ */

struct excerpt {
    char text[200];
};

static struct excerpt excerpt(const char *text, int most)
{
    struct excerpt e;
    (void)snprintf(e.text, sizeof e.text, "\"%.*s%s\"", most, text, strlen(text) > (size_t)most ? " ..." : "");
    return e;
}

static const char *noun_of(const struct write *w) { return w->line->meaning == MEANS_CLAIM ? "claim" : "write"; }

/* The ways to rule out candidates that the file and its program do not use yet. */
static void advise(const struct write *w, char *out, size_t size)
{
    const struct candidates_of_write *c = &w->candidates;
    const bool are_alike = c->first->shape == c->last->shape;
    const bool shows_text = !c->last->event->is_of_sqlite || strcmp(c->first->text, c->last->text) != 0;
    const bool is_claim = w->line->meaning == MEANS_CLAIM;
    size_t n = append_text(out, size, 0, "");
    if (are_alike && w->line->statement != NULL && c->last->event->kind == REAL_SENDS && !is_claim) {
        (void)append_text(out, size, n, ". If they are all writes, print each one's line before the next is sent");
        return;
    }
    if (shows_text && w->line->statement == NULL)
        n = append_text(out, size, n,
                        is_claim ? ". Name the claim with `by \"TEXT\"`" : ". Name the write with `by \"TEXT\"`");
    else if (shows_text)
        n = append_text(out, size, n, ". Name it with a longer text after `by`");
    if (!w->line->is_last_change)
        n = append_text(out, size, n, ". If nothing changes between it and its print, add `by last change`");
    if (w->claim == NULL && !w->line->is_last_change && !is_claim)
        (void)append_text(out, size, n,
                          ". To rule out the claim, print its token, and declare that with `means claim`");
}

static bool uses_sqlite(const struct real_run *run)
{
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations; o++)
        if (o->event->is_of_sqlite)
            return true;
    return false;
}

/* The beginning of its text, up to the first value. A script's own text has no values, and neither has its name. */
static int length_without_values(const struct real_operation *o)
{
    size_t n = strcspn(o->text, "(\"'$=0123456789\\");
    const char *second_word = o->text + strcspn(o->text, " ");
    if (n == 0 || real_begins_with(o->text, "EVAL"))
        n = strcspn(o->text, "\"\\");
    else if (real_begins_with(o->text, "EVALSHA|FCALL") && *second_word != '\0')
        n = (size_t)(second_word + 1 - o->text) + strcspn(second_word + 1, " \"\\");
    n = n < 40 ? n : 40;
    while (n > 0 && o->text[n - 1] == ' ')
        n--;
    return (int)n;
}

/* Whether the operation has the `by` of a write, or the text of one apart from its values. */
static bool resembles_write(const struct write_judge *x, const struct real_operation *o)
{
    const size_t n = (size_t)length_without_values(o);
    FOR_WRITES (w, x) {
        const struct real_operation *known = known_operation(w);
        if (w->line->statement != NULL && operation_has_text(x->j->run, o, w->line->statement))
            return true;
        if (known != NULL && w->line->meaning == MEANS_WRITE && !w->is_unprinted && known->shape == o->shape &&
            strncmp(known->text, o->text, n) == 0)
            return true;
    }
    return false;
}

/* For a change that no `write` line stands for. To ignore what may be the write itself would hide a stale write, so
 * that is offered only where nothing else could answer. */
static void ask_about_change(const struct write_judge *x, const struct write *w, char *out, size_t size)
{
    const struct real_operation *o = w->candidates.last;
    const bool is_unguarded = o->change == CHANGE_UNGUARDED && !w->is_unprinted;
    const char *what = "it had also made the change", *advice = "";
    if (w->is_unprinted)
        what = o->change == CHANGE_MADE ? "no line reports its later change" : "no line reports its later request";
    if (is_unguarded) {
        what = "its script may write and still refuse:";
        advice = ". If that write needs the token, move it below all checks";
    } else if (w->is_unprinted && o->change != CHANGE_MADE) {
        advice = ". If the store refuses it, print that, and declare the line with `means refused`";
    } else if (o->event->is_of_sqlite) {
        advice = ". SQLite shows no statements, so the next line would accept any such change of this database";
    } else if (w->line->statement == NULL && !(w->is_unprinted && w->line->meaning == MEANS_REFUSED)) {
        advice = ". Say which request is the write: name that one with `by \"TEXT\"`";
    } else if (resembles_write(x, o)) {
        advice = ". Print each claim and each write right after it is made";
    }
    const int n = snprintf(out, size, "%s %s, which may be out of order%s", what, excerpt(o->text, 100).text, advice);
    ASSERT(n > 0 && (size_t)n < size);
    if (is_unguarded || o->event->is_of_sqlite || (o->change == CHANGE_MADE && !resembles_write(x, o)))
        (void)snprintf(out + n, size - (size_t)n,
                       ". If an old owner may make that change, add `ignore change \"%.*s\"`", length_without_values(o),
                       o->text);
}

/* What follows `NODE printed "LINE", but`. */
static void say_why_unjudged(const struct write_judge *x, const struct write *w, char *out, size_t size)
{
    const struct candidates_of_write *c = &w->candidates;
    const char *since = w->claim != NULL ? "it printed its claim" : "its start or its previous such line";
    char advice[240];
    if ((w->is_unprinted || w->line->meaning == MEANS_REFUSED) && c->may_be_lost) {
        ask_about_change(x, w, out, size);
    } else if (c->last == NULL && w->line->statement != NULL) {
        (void)snprintf(out, size, "the text after `by` is in none of its changes since %s. %s", since,
                       uses_sqlite(x->j->run) ? "SQLite shows no statements, so there only a file's name can match"
                                              : "`trace --real` shows its requests");
    } else if (c->last == NULL) {
        (void)snprintf(out, size, "since %s it had changed no data, so the time of the %s is unknown", since,
                       noun_of(w));
    } else if (c->may_be_lost) {
        (void)snprintf(out, size, "it is unknown whether that %s committed", noun_of(w));
    } else if (c->first == c->last) {
        (void)snprintf(out, size, "the order of that %s and another change is unknown", noun_of(w));
    } else {
        const bool differ = strcmp(c->first->text, c->last->text) != 0;
        advise(w, advice, sizeof advice);
        (void)snprintf(out, size,
                       "it had made several changes, such as %s%s%s, and the answer depends on which was the %s%s",
                       excerpt(c->first->text, 60).text, differ ? " and " : "",
                       differ ? excerpt(c->last->text, 60).text : "", noun_of(w), advice);
    }
}

static void leave_unjudged(const struct write_judge *x, const struct write *w)
{
    char why[740];
    const char *rest;
    say_why_unjudged(x, w, why, sizeof why);
    real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32, NOT_JUDGED "%s printed %s (line %u), but %s",
                  promise_of(x)->rule, node_of(x, w->printed), excerpt(real_text(x->j->run, w->printed), 160).text,
                  (unsigned)real_line_of(x->j->plan, x->j->run, w->printed, &rest)->line, why);
}

/* Whether a value of its answer is this number. PostgreSQL's answer ends with a tag, which only counts rows. */
static bool answers_with(const struct real_operation *o, uint64_t token)
{
    const char *end = o->event->protocol == PROTOCOL_POSTGRES ? strrchr(o->answer, ';') : strchr(o->answer, '\0');
    uint64_t number;
    for (const char *at = o->answer; end != NULL && at < end; at += strcspn(at, " ,:"), at += *at != '\0')
        if (real_token_of(at, &number) != NULL && number == token)
            return true;
    return false;
}

/* Looks at the node's requests before the claim's line, or else before the write, back to its previous token. If no
 * answer has the token, the program has made it up, and may have stored it with its last change. */
static struct real_grant find_grant(const struct write_judge *x, const struct write *w)
{
    const struct real_run *run = x->j->run;
    const struct real_event *from = run->events, *to = w->claim != NULL ? w->claim : w->candidates.last->event;
    const struct real_event *change = NULL;
    struct real_grant grant = {0};
    FOR_WRITES (other, x)
        if (other->printed->process == w->printed->process && other->printed < to && other->printed > from &&
            other->token != w->token && strcmp(other->key, w->key) == 0)
            from = other->printed;
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations; o++) {
        if (o->event->node != w->printed->node || o->event < from || o->event >= to || o->commit == COMMIT_NEVER)
            continue;
        if (o->change != CHANGE_NONE)
            change = o->event;
        if (answers_with(o, w->token))
            grant = (struct real_grant){grant.first == NULL ? o->event : grant.first, o->event, false};
    }
    grant.is_certain = grant.first == grant.last;
    return grant.first != NULL ? grant : (struct real_grant){change, change, false};
}

/* A claim that was not seen has only its line. */
static struct real_write_events events_of(const struct write *w)
{
    if (w->candidates.last == NULL)
        return (struct real_write_events){w->printed, w->printed};
    return (struct real_write_events){w->candidates.first->event, w->candidates.last->event};
}

/* If both rules break, the verdict keeps the events of no-stale-write, which is judged first. */
static void violate(const struct write_judge *x, const struct write *stale, const struct write *newer)
{
    const struct real_run *run = x->j->run;
    struct real_verdict *verdict = x->j->verdict;
    const uint32_t printed = real_number(run, stale->printed);
    const ns at = stale->is_unprinted ? stale->candidates.last->event->at : stale->printed->at;
    real_violate(x->j, x->promise, at, printed, real_number(run, newer->printed));
    if (newer->line->meaning == MEANS_CLAIM && verdict->stale.first != NULL && !verdict->is_newer_a_claim)
        return;
    for (uint32_t i = 0; i < verdict->n_violations; i++)
        if (verdict->violation[i].record == printed) {
            verdict->is_newer_a_claim = newer->line->meaning == MEANS_CLAIM;
            verdict->have_same_token = stale->token == newer->token;
            verdict->grant[0] = verdict->have_same_token && !verdict->is_newer_a_claim ? find_grant(x, newer)
                                                                                       : (struct real_grant){0};
            verdict->grant[1] = verdict->have_same_token && !verdict->is_newer_a_claim ? find_grant(x, stale)
                                                                                       : (struct real_grant){0};
            verdict->stale = events_of(stale);
            verdict->newer = events_of(newer);
        }
}

/* --- the rule ------------------------------------------------------------------------------------------------ */

/* By key, then from the largest token down, then by time. */
static int by_key_and_token(const void *a, const void *b)
{
    const struct write *p = a, *q = b;
    if (strcmp(p->key, q->key) != 0)
        return strcmp(p->key, q->key);
    if (p->token != q->token)
        return p->token > q->token ? -1 : 1;
    if (p->candidates.to != q->candidates.to)
        return p->candidates.to < q->candidates.to ? -1 : 1;
    return (p->printed > q->printed) - (p->printed < q->printed);
}

/* Of some writes, the one whose interval begins first; and of those that have certainly committed, the one whose
 * interval ends first. */
struct earliest {
    const struct write *begins, *ends;
};

static void add_to_earliest(struct earliest *e, const struct write *w)
{
    if (e->begins == NULL || w->candidates.from < e->begins->candidates.from)
        e->begins = w;
    if (!w->candidates.may_be_lost && (e->ends == NULL || w->candidates.to < e->ends->candidates.to))
        e->ends = w;
}

/* Of two writes that cannot be ordered, the one that the user can do more about. */
static const struct write *less_known(const struct write *w, const struct write *other)
{
    if (w->candidates.may_be_lost || other->candidates.may_be_lost)
        return w->candidates.may_be_lost ? w : other;
    if (known_operation(w) != NULL || known_operation(other) != NULL)
        return known_operation(other) != NULL ? w : other;
    return other->candidates.to < w->candidates.to ? w : other;
}

/* Checks the three numbered points in one pass over the writes, sorted by by_key_and_token(). Returns a write that
 * could not be judged, or NULL. */
static const struct write *compare_writes(const struct write_judge *x)
{
    const struct write *before = NULL, *unjudged = NULL;
    struct earliest of_key = {0}, newer = {0}, of_token = {0}; /* so far; `newer` is of the larger tokens of this key */
    FOR_WRITES (w, x) {
        const struct candidates_of_write *c = &w->candidates;
        if (c->last == NULL)
            unjudged = w;
        if (c->last == NULL || c->are_lost)
            continue;
        const bool is_new_key = before == NULL || strcmp(w->key, before->key) != 0;
        if (is_new_key)
            of_key = (struct earliest){0};
        if (is_new_key || w->token != before->token) {
            newer = of_key;
            of_token = (struct earliest){0};
        }
        if (!c->may_be_lost && newer.ends != NULL && newer.ends->candidates.to < c->from)
            violate(x, w, newer.ends);
        else if (!c->may_be_lost && of_token.ends != NULL && of_token.ends->printed->node != w->printed->node)
            violate(x, w, of_token.ends);
        else if (newer.begins != NULL && newer.begins->candidates.from < c->to)
            unjudged = less_known(w, newer.begins);
        else if (of_token.begins != NULL && of_token.begins->printed->node != w->printed->node)
            unjudged = less_known(w, of_token.begins);
        add_to_earliest(&of_key, w);
        add_to_earliest(&of_token, w);
        before = w;
    }
    return unjudged;
}

/* --- claims -------------------------------------------------------------------------------------------------- */

static void sort_list(struct writes *writes, int (*order)(const void *, const void *))
{
    if (writes->list.n > 0)
        qsort(writes->list.row, writes->list.n, sizeof *writes->list.row, order);
}

/* If claims and writes spell their keys differently, no two of them would ever be compared. */
static void doubt_claim(const struct write_judge *x, const struct write *w)
{
    real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                  NOT_JUDGED "%s printed %s (line %u), but no line that means `claim` has that token%s",
                  promise_of(x)->rule, node_of(x, w->printed), excerpt(real_text(x->j->run, w->printed), 160).text,
                  (unsigned)w->line->line,
                  w->line->is_per_key ? " and key. Print the key alike in both lines, and check the claim's text" : "");
}

/* Judges no-zombie-write in one pass over the writes and the claims, both sorted by by_key_and_token(). Unless the rule
 * is required, it only keeps the first violation for a note. */
static void compare_with_claims(const struct write_judge *x, bool is_required)
{
    struct real_verdict *verdict = x->j->verdict;
    const struct write *claim = x->claims.list.row, *end = LIST_END(&x->claims.list);
    const struct write *unjudged = NULL, *unclaimed = NULL;
    struct earliest newer = {0};
    FOR_WRITES (w, x) {
        const struct candidates_of_write *c = &w->candidates;
        if (newer.begins != NULL && strcmp(newer.begins->key, w->key) != 0)
            newer = (struct earliest){0};
        while (claim < end && strcmp(claim->key, w->key) < 0)
            claim++;
        for (; claim < end && strcmp(claim->key, w->key) == 0 && claim->token > w->token; claim++)
            if (!claim->candidates.are_lost)
                add_to_earliest(&newer, claim);
        if (claim == end || claim->token != w->token || strcmp(claim->key, w->key) != 0)
            unclaimed = w;
        if (c->last == NULL)
            unjudged = w;
        if (c->last == NULL || c->are_lost || newer.begins == NULL || c->to <= newer.begins->candidates.from)
            continue;
        if (c->may_be_lost || newer.ends == NULL || newer.ends->candidates.to >= c->from) {
            unjudged = newer.begins->candidates.last == NULL ? newer.begins : less_known(w, newer.begins);
        } else if (is_required) {
            violate(x, w, newer.ends);
        } else if (verdict->zombie == NULL || w->printed < verdict->zombie) {
            verdict->zombie = w->printed;
            verdict->rival = newer.ends->printed;
        }
    }
    if (!is_required || verdict->broken >> x->promise & 1)
        return;
    if (unclaimed != NULL)
        doubt_claim(x, unclaimed);
    if (unjudged != NULL)
        leave_unjudged(x, unjudged);
}

/* A claim that was not seen has taken effect at some time before its line. */
static void judge_claims(struct write_judge *x, bool is_required)
{
    for (struct write *claim = x->claims.list.row; claim < LIST_END(&x->claims.list); claim++)
        if (claim->candidates.last == NULL)
            claim->candidates.to = real_number(x->j->run, claim->printed);
    sort_list(&x->claims, by_key_and_token);
    compare_with_claims(x, is_required);
}

/* The guessed claim of the write with this line, or NULL. */
static const struct real_event *guess_for(const struct write_judge *x, const struct real_event *printed)
{
    FOR_WRITES (w, x)
        if (printed == NULL ? w->claim != NULL : w->printed == printed)
            return w->claim;
    return NULL;
}

/* Judges the run once more without guessed claims. If that changes the answer, the verdict names one of them, which is
 * that of the stale or the undecided write if possible. */
static void weigh_guesses(struct write_judge *x, const struct write *unjudged)
{
    struct real_verdict *verdict = x->j->verdict, other = {0};
    struct judging j = {.plan = x->j->plan, .run = x->j->run, .verdict = &other};
    struct write_judge plain = {.j = &j, .promise = x->promise};
    if (guess_for(x, NULL) == NULL)
        return;
    writes_match(&plain.writes, j.plan, j.run, MATCH_WRITES_WITHOUT_GUESSES);
    x->writes.arena.failed |= plain.writes.arena.failed;
    if (!plain.writes.arena.failed) {
        sort_list(&plain.writes, by_key_and_token);
        const struct write *open = compare_writes(&plain);
        const bool is_broken = verdict->broken >> x->promise & 1;
        const struct real_event *printed = unjudged != NULL ? unjudged->printed : open != NULL ? open->printed : NULL;
        for (const struct violation *v = verdict->violation; v < verdict->violation + verdict->n_violations; v++)
            if (v->invariant == x->promise)
                printed = &j.run->events[v->record - 1];
        if (is_broken != (other.broken != 0) || (!is_broken && (open == NULL) != (unjudged == NULL)))
            verdict->guessed_claim = guess_for(x, guess_for(x, printed) != NULL ? printed : NULL);
    }
    arena_free(&plain.writes.arena);
}

/* --- keys that go on after their field ----------------------------------------------------------------------- */

static size_t first_field_length(const struct write *w)
{
    return w->line->n_key_fields > 0 ? 0 : real_first_field_length(w->key);
}

static int by_first_field(const void *a, const void *b)
{
    const struct write *p = a, *q = b;
    const size_t n = first_field_length(p);
    if (n != first_field_length(q))
        return n < first_field_length(q) ? -1 : 1;
    if (strncmp(p->key, q->key, n) != 0)
        return strncmp(p->key, q->key, n);
    return (p->printed > q->printed) - (p->printed < q->printed);
}

static void doubt_keys(const struct write_judge *x, const struct write *a, const struct write *b)
{
    size_t begins = 0, ends = strcspn(a->key, "=\"'");
    for (size_t i = 0; i < ends; i++)
        if (a->key[i] == ' ')
            begins = i + 1;
    real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                  NOT_JUDGED
                  "%s printed the key \"%.100s\" and %s \"%.100s\", which may be the same key with more text "
                  "after it. Name the fields of the key in line %u, as in: line \"%.60s\" means write per "
                  "key field \"%.*s\"",
                  promise_of(x)->rule, node_of(x, a->printed), a->key, node_of(x, b->printed), b->key,
                  (unsigned)b->line->line, b->line->text, (int)(ends - begins), a->key + begins);
}

/* With "job=7 worker=w1" and "job=7 worker=w2" as keys, no two writes would ever be compared. The writes are sorted by
 * by_first_field(). In each group, two differ in both node and key if one differs from the first in its node and one in
 * its key. */
static void find_doubtful_keys(const struct write_judge *x)
{
    const struct write *first = NULL, *other_node = NULL, *other_key = NULL;
    FOR_WRITES (w, x) {
        const size_t n = first_field_length(w);
        if (first == NULL || n == 0 || n != first_field_length(first) || strncmp(w->key, first->key, n) != 0) {
            first = w;
            other_node = other_key = NULL;
            continue;
        }
        if (w->printed->node != first->printed->node)
            other_node = w;
        if (strcmp(w->key, first->key) != 0)
            other_key = w;
        if (other_node != NULL && other_key != NULL) {
            doubt_keys(x, other_node == other_key ? first : other_node, other_key);
            return;
        }
    }
}

/* --- writes without a line ----------------------------------------------------------------------------------- */

/* Whether the operation would be in order with all printed writes, if it had the token that its node printed last. */
static bool fits_last_token(const struct write_judge *x, const struct real_operation *o)
{
    const struct write *last = NULL;
    FOR_WRITES (w, x)
        if (w->printed->process == o->event->process && w->printed < o->event && !w->line->is_per_key)
            last = w;
    FOR_WRITES (w, x) {
        if (w->printed->node == o->event->node)
            continue;
        if (last == NULL || (w->token < last->token ? w->candidates.to > o->from : w->candidates.from < o->to))
            return false;
    }
    return true;
}

/* Whether another node may have made a claim before the operation that is newer than the last one of its own node. */
static bool may_be_zombie(const struct write_judge *x, const struct real_operation *o)
{
    const struct write *last = NULL, *end = LIST_END(&x->claims.list);
    for (const struct write *c = x->claims.list.row; c < end; c++)
        if (c->printed->node == o->event->node && c->printed < o->event && (last == NULL || c->printed > last->printed))
            last = c;
    for (const struct write *c = x->claims.list.row; c < end && last != NULL; c++)
        if (c->token > last->token && c->candidates.from < o->to && strcmp(c->key, last->key) == 0)
            return true;
    return false;
}

static void doubt_delayed(const struct write_judge *x, const struct real_operation *o, const struct write *later)
{
    const char *rule = promise_of(x)->rule, *node = node_of(x, o->event), *other = node_of(x, later->printed);
    if (o->change == CHANGE_MADE)
        real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      NOT_JUDGED "a delayed write of %s committed after a later one of %s, but no line tells "
                                 "its token. It may be stale: %.200s",
                      rule, node, other, o->text);
    else
        real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      NOT_JUDGED
                      "a delayed request of %s ran after a later write of %s, and it is unknown whether it "
                      "changed data: %s. If %s prints that it was refused, add `line \"TEXT\" means refused`",
                      rule, node, other, excerpt(o->text, 100).text, node);
}

/* In a file without declared claims: whether the node's last line that seems to be a claim came before that of a write
 * that was over before the operation. The node is then probably an old owner. */
static bool follows_newer_owner(const struct write_judge *x, const struct real_operation *o, const struct write *w)
{
    const struct real_run *run = x->j->run;
    if (x->claims.list.n > 0 || w->claim == NULL || w->candidates.to >= o->from)
        return false;
    for (const struct real_event *e = o->event; e-- > run->events;)
        if (e->node == o->event->node && real_is_statement(x->j->plan, run, e) && real_may_be_claim(real_text(run, e)))
            return e < w->claim;
    return false;
}

static void doubt_old_owner(const struct write_judge *x, const struct real_operation *o, const struct write *newer)
{
    real_complain(&x->j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                  NOT_JUDGED "%s made the change %s after a write of %s, but no line tells its token. Declare the line "
                             "with which a node gets its token, as in `line \"TEXT\" means claim`",
                  promise_of(x)->rule, node_of(x, o->event), excerpt(o->text, 100).text, node_of(x, newer->printed));
}

/* A node that crashes or times out prints no line for its write, so that token is unknown. Every search has such runs,
 * so they only get a note, and only if the token could matter and a script has not said no. But a write that
 * another node's write has overtaken in the network is likely to be stale. The writes are sorted by_line().
 * Unless `usual` is certain to be a write, only a known change counts, and it only gets the note. */
static void find_unreported(const struct write_judge *x, const struct real_operation *usual, bool is_certain)
{
    const struct real_run *run = x->j->run;
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations; o++) {
        if (x->writes.is_reported[o - run->operations] || !operation_looks_like(run, o, usual) ||
            operation_is_ignored(x->j->plan, run, o) || (!is_certain && o->change != CHANGE_MADE))
            continue;
        const bool is_refused = real_begins_with(o->answer, "0|nil") && strcmp(o->answer, usual->answer) != 0;
        if (!(o->event->protocol == PROTOCOL_REDIS && is_refused) &&
            (!fits_last_token(x, o) || (promise_of(x)->harm == HARM_ZOMBIE_WRITE && may_be_zombie(x, o))))
            x->j->verdict->unreported_change = o->event;
        FOR_WRITES (w, x) {
            if (!is_certain || w->line->is_per_key || w->candidates.last == NULL || w->printed->node == o->event->node)
                continue;
            if (w->candidates.first->event->at > o->event->at && w->candidates.to < o->from)
                doubt_delayed(x, o, w);
            else if (o->change == CHANGE_MADE && follows_newer_owner(x, o, w))
                doubt_old_owner(x, o, w);
        }
    }
}

/* If no write is known exactly, as when each has several statements, all their candidates show what one looks like. */
static void find_unreported_writes(const struct write_judge *x)
{
    enum { SHAPES_MAX = 64 };
    const struct real_run *run = x->j->run;
    uint64_t shapes[SHAPES_MAX];
    FOR_WRITES (w, x)
        if (known_operation(w) != NULL && w->line->meaning == MEANS_WRITE && !w->is_unprinted) {
            find_unreported(x, known_operation(w), true);
            return;
        }
    for (uint32_t i = 0, n = 0; i < run->n_operations && n < SHAPES_MAX; i++) {
        uint32_t k = 0;
        while (k < n && shapes[k] != run->operations[i].shape)
            k++;
        if (k < n || !x->writes.is_reported[i])
            continue;
        shapes[n++] = run->operations[i].shape;
        find_unreported(x, &run->operations[i], false);
    }
}

/* A claim without a line may have made another node's later write that of a zombie. */
static void find_unreported_claims(const struct write_judge *x)
{
    const struct real_run *run = x->j->run;
    const struct write *usual = x->claims.list.row;
    while (usual < LIST_END(&x->claims.list) && known_operation(usual) == NULL)
        usual++;
    for (uint32_t i = 0; i < run->n_operations && usual < LIST_END(&x->claims.list); i++) {
        const struct real_operation *o = &run->operations[i];
        if (x->claims.is_reported[i] || o->change != CHANGE_MADE ||
            !operation_looks_like(run, o, known_operation(usual)))
            continue;
        FOR_WRITES (w, x)
            if (w->printed->node != o->event->node && w->claim != NULL && real_number(run, w->claim) < o->to &&
                w->candidates.to > o->from)
                x->j->verdict->unreported_change = o->event;
    }
}

/* --- the verdict --------------------------------------------------------------------------------------------- */

/* The last change that the node made before this line of a claim, or NULL. */
static const struct real_operation *claim_before(const struct real_run *run, const struct real_event *line)
{
    const struct real_operation *claim = NULL;
    for (const struct real_operation *o = run->operations; o < run->operations + run->n_operations && o->event < line;
         o++)
        if (o->event->node == line->node && o->change != CHANGE_NONE)
            claim = o;
    return claim;
}

/* For the search, which pauses a node before these. */
static void list_declared_writes(const struct write_judge *x)
{
    struct real_verdict *verdict = x->j->verdict;
    const struct write *first = x->writes.list.row;
    uint64_t shapes[REAL_DECLARED_WRITES_MAX] = {0};
    FOR_WRITES (w, x) {
        const struct real_operation *o = w->line->meaning == MEANS_WRITE ? w->candidates.last : NULL;
        uint32_t i = 0;
        while (o != NULL && i < verdict->n_declared_writes && shapes[i] != o->shape)
            i++;
        if (o == NULL || i < verdict->n_declared_writes || i == REAL_DECLARED_WRITES_MAX - 1)
            continue;
        shapes[i] = o->shape;
        verdict->declared_write[verdict->n_declared_writes++] = o->event;
    }
    const struct real_operation *claim = first->claim == NULL ? NULL : claim_before(x->j->run, first->claim);
    if (claim != NULL)
        verdict->declared_write[verdict->n_declared_writes++] = claim->event;
}

static int by_line(const void *a, const void *b)
{
    const struct write *p = a, *q = b;
    return (p->printed > q->printed) - (p->printed < q->printed);
}

static void judge_stale_writes(struct write_judge *x)
{
    const struct real_rules *rules = x->j->plan->rules;
    const struct write *unjudged = compare_writes(x);
    if (real_lines_meaning(rules, MEANS_CLAIM) == 0)
        weigh_guesses(x, unjudged);
    else if (rules->zombie_line == 0 && !(rules->ignored >> HARM_ZOMBIE_WRITE & 1))
        judge_claims(x, false);
    if (unjudged != NULL && !(x->j->verdict->broken >> x->promise & 1))
        leave_unjudged(x, unjudged);
}

static void judge_writes(struct write_judge *x)
{
    const bool is_zombie_rule = promise_of(x)->harm == HARM_ZOMBIE_WRITE;
    x->j->verdict->tested |= UINT64_C(1) << x->promise;
    if (x->j->verdict->n_declared_writes == 0)
        list_declared_writes(x);
    sort_list(&x->writes, by_key_and_token);
    if (is_zombie_rule)
        judge_claims(x, true);
    else
        judge_stale_writes(x);
    if (x->j->verdict->broken >> x->promise & 1)
        return;
    sort_list(&x->writes, by_first_field);
    find_doubtful_keys(x);
    sort_list(&x->writes, by_line);
    if (x->j->run->injected != 0)
        find_unreported_writes(x);
    if (is_zombie_rule)
        find_unreported_claims(x);
}

void real_judge_writes(struct judging *j, uint32_t promise)
{
    struct write_judge x = {.j = j, .promise = promise};
    if (j->run->lacks_file_events) {
        real_complain(&j->verdict->problem, TROUBLE_UNDECIDED, NONE32,
                      NOT_JUDGED "a run has room for %u operations on files; `limit events N` gives it more",
                      promise_of(&x)->rule, (unsigned)j->plan->limits.events);
        return;
    }
    writes_match(&x.writes, j->plan, j->run, MATCH_WRITES);
    if (real_lines_meaning(j->plan->rules, MEANS_CLAIM) != 0) {
        writes_match(&x.claims, j->plan, j->run, MATCH_CLAIMS);
        if (!x.writes.arena.failed && !x.claims.arena.failed)
            writes_add_unprinted(&x.writes, &x.claims, j->plan, j->run);
    }
    if (!x.writes.arena.failed && !x.claims.arena.failed && x.writes.list.n > 0)
        judge_writes(&x);
    if (x.writes.arena.failed || x.claims.arena.failed)
        real_complain(&j->verdict->problem, TROUBLE_MACHINE, NONE32, "out of memory");
    arena_free(&x.writes.arena);
    arena_free(&x.claims.arena);
}
