/* SPDX-License-Identifier: MIT
 *
 * real_marks.c - finds the request behind the harm of a run, and the error with which a program ended.
 *
 * Both are heuristics on the text of events. They only add remarks, and never change a verdict. A "mark" is an event of
 * the story with such a remark:
 *
 *     w1 -> db: SET balance 110  <- another node has written this since it was read
 *
 * The harms from HARM_LOST_UPDATE on come from an `at end` check, which points to no request. For them we search for a
 * read, another node's write, and then the reader's write. real_part.h defines the terms.
 */
#include "reports/real/real_part.h"

#include <string.h>
#include <strings.h>

enum { LOOK_BACK = 5000 };

static bool is_request(const struct trial *t, const struct real_event *e)
{
    return e->kind == REAL_SENDS && !e->is_reply && real_is_worker(t->plan, e->node);
}

static bool is_write(const struct trial *t, const struct real_event *e)
{
    if (!is_request(t, e) || !real_begins_with(real_text(t->run, e), "SET|SETEX|MSET|HSET|HMSET|UPDATE"))
        return false;
    return real_answer_to(e) != NULL && !real_begins_with(real_answer_to(e), "nil|QUEUED|ERROR|UPDATE 0");
}

/* Whether `write` is a lost update of a key or table that the text `check` names: the writer's previous access was a
 * read, and another node has written since. The key is the request's second word, kept with its leading space. */
static bool overwrites(const struct trial *t, const struct real_event *write, const char *check)
{
    char key[REAL_LABEL_BYTES];
    const char *text = real_text(t->run, write);
    bool has_rival = false;
    (void)append_text(key, sizeof key, 0, text + strcspn(text, " "));
    if (key[0] == '\0')
        return false;
    key[1 + strcspn(key + 1, " ")] = '\0';
    for (const struct real_event *e = write; e > t->run->events && write - e < LOOK_BACK;) {
        e--;
        const char *found = is_request(t, e) ? strstr(real_text(t->run, e), key) : NULL;
        if (found == NULL || strchr(" ;", found[strlen(key)]) == NULL)
            continue;
        if (e->node == write->node)
            return has_rival && strstr(check, key + 1) != NULL &&
                   real_begins_with(real_text(t->run, e), "GET|MGET|HGET|HGETALL|SELECT");
        has_rival |= is_write(t, e);
    }
    return false;
}

/* The last thing before this printed line that its node did or was sent: a request, or an operation on a file. NULL:
 * there is none since the node started. */
static const struct real_event *step_before(const struct trial *t, const struct real_event *line)
{
    for (const struct real_event *e = line; e > t->run->events; e--) {
        if (e->node != line->node && !(is_request(t, e) && e->to == line->node))
            continue;
        if (e->kind == REAL_STARTS)
            break;
        /* The kinds after REAL_FILE are SQLite's transactions and writes to shared files. SQLite's file locks are
         * skipped. */
        if (e->kind > REAL_FILE || (e->kind == REAL_FILE && !e->is_of_sqlite) ||
            (is_request(t, e) && !request_is_handshake(t->run, e)))
            return e;
    }
    return NULL;
}

struct story_mark story_find_mark(const struct trial *t)
{
    const struct violation *v = t->verdict.violation;
    const struct real_event *events = t->run->events;
    if (!trial_harms(t))
        return (struct story_mark){0};
    const struct real_promise *p = trial_broken(t, 0);
    if (p->harm == HARM_STALL && v->other != 0 && (p->is_stated || t->verdict.stopped.nodes != 0))
        return (struct story_mark){&events[v->other - 1], "the last of its kind"};
    if (p->harm == HARM_STALE_WRITE || p->harm == HARM_ZOMBIE_WRITE) /* the verdict knows both events */
        return (struct story_mark){0};
    if (v->record == 0 && v->other != 0)
        return (struct story_mark){&events[v->other - 1], "this job was never done"};
    if (v->record != 0 && events[v->record - 1].kind == REAL_PRINTS)
        return (struct story_mark){step_before(t, &events[v->record - 1]), "the last step before the harm"};
    for (const struct real_event *e = events; e < events + t->run->n_events && p->harm >= HARM_LOST_UPDATE; e++)
        if (is_write(t, e) && overwrites(t, e, t->plan->rules->check[p->source].written))
            return (struct story_mark){e, "another node has written this since it was read"};
    return (struct story_mark){0};
}

/* Prefers a recent unindented line with a word such as "error". The very last line is only the fallback, because it
 * is often a stack frame or the version of the runtime. */
const char *real_error_of(const struct trial *t, const struct real_event *exit)
{
    const char *last = "";
    for (const struct real_event *e = exit; e > t->run->events && (e->kind != REAL_STARTS || e->node != exit->node);
         e--) {
        const char *line = real_text(t->run, e);
        if (e->node != exit->node || e->kind != REAL_PRINTS)
            continue;
        if (last[0] != '\0' && exit->at - e->at > NS_PER_S)
            break;
        if (line[0] != ' ' && real_shows(line, "error|exception|panic|fatal"))
            return line;
        if (last[0] == '\0')
            last = line;
    }
    return last;
}
