/* SPDX-License-Identifier: MIT
 *
 * event_words.c - see event_words.h. The events of nodes that lead and send messages are in node_words.c.
 *
 * templates[] has the words that follow the actor, for each verb. A gap such as {token} reads that field of the event,
 * and a part in brackets is left out if the field is missing (reports/text/template.h). A new verb needs an entry, or
 * event_words() fails an assertion. The verbs of faults are those below V_RECEIVES.
 */
#include "reports/verdict/event_words.h"

#include "model/plan/internal_events.h"
#include "model/program/summary.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "reports/verdict/lease_words.h"
#include "scenarios/src/analysis/unsent.h"

#define TOKEN "[ (token {token})]"
#define SESSION "[ (session {session})]"
#define POSITION "[ (position {position})]"
#define BY "[ at the request of {by}]"
#define LEASE " the lease of {object}[ on {of}]" TOKEN BY
#define REJECTS "rejects the request of {object}[ for {of}]" TOKEN "[ in epoch {epoch}]"

static const char *const templates[VERBS] = {
    /* faults; the events that begin a fault have their templates in fault_table */
    [V_RESUMES] = "resumes",
    [V_RESTARTS] = "restarts",
    [V_HEALS] = "heals[ {value}]",
    [V_LOSES] = "loses" WHICH_MESSAGE,
    [V_HOLDS] = "holds back" WHICH_MESSAGE,
    [V_RECOVERS] = "returns to its normal speed",
    [V_RECEIVES] = "receives a message[ ({what})][ from {from}]",
    [V_CHOICE] = "reaches a point where a search can add a fault",
    /* clients */
    [V_ASKS] = "[asks {object} for a vote in epoch {epoch}|asks for {object}]",
    [V_ACQUIRES] = "acquires {object}" TOKEN,
    [V_CLAIMS] = "asks {object} for [a batch of {value}|a job]",
    [V_KEEPS] = "starts to renew {object} in the background",
    [V_RENEWS] = "asks to renew {object}" TOKEN,
    [V_HEARTBEATS] = "sends a heartbeat for {object}" TOKEN,
    [V_RENEWED] = "learns that {object} is renewed" TOKEN,
    [V_RELEASES] = "releases {object}" TOKEN,
    [V_FORCE_RELEASES] = "asks to release {object} by force",
    [V_COMPLETES] = "completes {object}" TOKEN,
    [V_FAILS] = "gives up {object}" TOKEN,
    [V_ENQUEUES] = "enqueues {object}",
    [V_REAPS] = "looks for expired jobs in {object}",
    [V_JUDGES] = "asks to put back {object}, which it saw expired" TOKEN,
    [V_REQUEUES] = "asks to put back {object}",
    [V_UPDATES] = "updates {object}",
    [V_INSERTS] = "inserts {object}",
    [V_CHECKS] = "checks its lease[ on {object}]",
    [V_READS] = "reads {object}",
    [V_GETS] = "gets [{value}|the answer] from {object}",
    [V_WRITES] = "writes {object}[ = {value}]" TOKEN,
    [V_DELETES] = "deletes {object}" TOKEN,
    [V_FENCES] = "shows [token {token}|no token] to {object}",
    [V_REQUIRES] = "checks its condition: {value}",
    [V_WORKS] = "works[ for {for}]",
    [V_EFFECTS] = "causes the side effect {value}[ for {job}][ (key {key})]",
    [V_REPEATS] = "repeats the side effect {value}, which the receiver ignores[ (key {key})]",
    [V_PINGS] = "pings {object}",
    [V_FAILED] = "gets the error \"{object}\"",
    [V_STOPS] = "stops",
    [V_EXITS] = "exits",
    /* locks, queues and tables */
    [V_GRANTS] = "[grants {of}|is granted] to {object}" TOKEN,
    [V_SHARES] = "lets {object} in as a reader",
    [V_QUEUES] = "puts {object} on its waiting list",
    [V_CALLS] = "tells {object} that its turn has come",
    [V_VOTES] = "votes for {object}[ (epoch {epoch})]",
    [V_EXTENDS] = "extends" LEASE,
    [V_EXPIRES] = "ends the expired lease of {object}[ on {of}]" TOKEN BY,
    [V_FREES] = "releases the lock of {object}[ on {of}]" TOKEN BY,
    [V_FORCES] = "takes the lock from {object} by force" TOKEN,
    [V_ADDS] = "adds {object}[ with key {key}][ for {by}]",
    [V_FINISHES] = "marks {of}[, held by {object},] as done" TOKEN BY,
    [V_RETURNS] = "takes {of} back[ from {object}]" TOKEN BY "[ (reason: {why})]",
    [V_DEAD_LETTERS] = "marks {of}[, held by {object},] as dead" TOKEN BY,
    [V_REWRITES] = "rewrites {of}" TOKEN "[ for {by}| for {object}]",
    [V_LISTS] = "counts the expired jobs for {object}: {value}",
    [V_CHANGES] = "changes {of} for {object}",
    [V_SETS] = "sets {object} = {value}",
    [V_ERASES] = "deletes {of}[ for {object}]",
    [V_REFUSES] = REJECTS "[: {value}]",
    [V_FORGETS] = "loses [{object}|its data] in the crash",
    [V_REVERTS] = "sets {object} back[ to {to}]" TOKEN
                  "[, losing {lost}][ (token {lost-token} is lost)][ for {issuer}]",
    /* stores */
    [V_COMMITS] = "stores [{key} = ]{value} for {object}" TOKEN,
    [V_REMOVES] = "deletes [{key}|its value] for {object}" TOKEN,
    [V_ANSWERS] = "answers {object}[ about {key}][ with {value}]",
    [V_RAISES] = "has now seen token {token} from {object}",
    /* sessions and transactions */
    [V_OPENS] = "asks {object} for a session",
    [V_BEATS] = "sends a heartbeat to {object}" SESSION,
    [V_CLOSES] = "asks {object} to end its session" SESSION,
    [V_ADMITS] = "begins a session for {object}" SESSION,
    [V_PROLONGS] = "extends the session of {object}" SESSION,
    [V_DISMISSES] = "ends [session {session}|the session] of {object}[ ({why})]",
    [V_BEGINS] = "begins a transaction at {object}",
    [V_SENDS_COMMIT] = "asks {object} to commit",
    [V_ROLLS_BACK] = "gives up its transaction at {object}",
    [V_LOCKS] = "locks {of} for {object}",
    [V_BLOCKS] = "makes {object} wait[ for {of}][, behind {behind}]",
    [V_STAGES] = "changes {of} for {object}, not yet committed",
    [V_APPLIES] = "commits the transaction of {object}[ (changes: {changes})]",
    [V_UNDOES] = "rolls back the transaction of {object}[ ({why})]",
    /* replicas */
    [V_PROMOTES] = "promotes {object}" TOKEN,
    [V_DEMOTES] = "demotes {object}" TOKEN,
    [V_ATTACHES] = "tells {object} to copy from {to}" TOKEN,
    [V_CONFIGURES] = "changes how {object} waits for standbys",
    [V_POWERS_OFF] = "switches {object} off",
    [V_CONNECTS] = "connects to {object}",
    [V_LOGS] = "saves [the write of {of}|a write][ for {object}]" POSITION,
    [V_SHIPS] = "sends its log to {object}" POSITION,
    [V_COPIES] = "copies the log of {object}" POSITION,
    [V_CONFIRMS] = "confirms [the write of {of}|a write][ for {object}]" POSITION,
    [V_DISCARDS] = "drops the writes that {object} lacks[ (after position {after}, up to {up-to})]",
    [V_REWINDS] = "cuts its log back from position {from} to {to}",
    [V_LEADS] = "becomes a primary[ in term {term}]" POSITION,
    [V_STEPS_DOWN] = "becomes a standby",
    [V_FOLLOWS] = "now copies from [{object}|nobody]",
    [V_FALLS_BACK] = "stops waiting for standbys",
    [V_WAITS_AGAIN] = "waits for standbys again",
    /* notes */
    [V_BELIEVES] = "believes that it holds {object}" TOKEN,
    [V_DOUBTS] = "no longer believes that it holds {object}" TOKEN,
    [V_LAPSES] = "reaches the end of the lease of {object}[ on {of}]" TOKEN,
    [V_ACTS] = "acts as the holder of {object}" TOKEN,
    [V_RESTS] = "stops acting as the holder of {object}" TOKEN,
    [V_HEARS] = "gets an answer[ ({value})][ about {object}]",
    [V_ENCLOSES] = "fills in a long message",
    [V_ENDS] = "reaches the end of its program",
    [V_BREAKS] = "is named by the rule {object}, which breaks",
    [V_TAKES_OVER] = "becomes the current primary of {object}",
    [V_RELIES] = "learns that {object} has acknowledged its write[ of {of}]" POSITION,
};

const char *event_template(uint16_t verb)
{
    ASSERT(verb < VERBS);
    if (templates[verb] != NULL)
        return templates[verb];
    const struct fault_row *fault = fault_of_verb(verb);
    return fault != NULL ? fault->event : NULL;
}

static bool is_of_custom_lock(const struct model_plan *p, const struct record *r)
{
    for (uint32_t i = 0; i < p->n_locks; i++)
        if (p->locks[i].name == r->actor)
            return is_held_at_client(p, i);
    return false;
}

static const char *template_of(const struct run *run, const struct record *r)
{
    if (lease_shortened(run, r))
        return "shortens" LEASE;
    if (r->verb == V_REFUSES && r->field[REFUSES_VALUE] == run->c->model.error_name[ERR_REFUSED])
        return REJECTS;
    if (r->verb == V_FREES && is_of_custom_lock(&run->c->model, r)) /* the server may never learn of it */
        return "is given up by {object}" TOKEN;
    if (r->verb == V_FINISHES && r->tag[FINISHES_START] == TAG_NONE) /* nobody holds the job */
        return "marks {of} as done" TOKEN "[ for {object}]";
    if (r->verb == V_ERASES && r->object == r->actor)
        return "deletes {of}, which has expired";
    if (record_is_clean_exit(r))
        return "has shut down[, and restarts after {for}]";
    if (record_is_kill(r))
        return "is killed, because its grace period is over";
    if (r->verb == V_FAILED && r->object == run->c->model.error_name[ERR_SIGTERM])
        return "handles SIGTERM";
    if (r->verb == V_STALLS && r->field[STALLS_HAPPENS])
        return fault_table[FAULT_TIMEOUT_AFTER].event;
    return event_template(r->verb);
}

/* If the event begins or ends a fault of a server's table, store or lock, returns that server; else NONE16. */
static name_id server_struck(const struct model_plan *p, const struct record *r)
{
    for (uint32_t i = 0; r->verb < V_RECEIVES && i < p->sim->n_processes; i++)
        if (p->sim->processes[i].name == r->actor)
            return server_of_process(p, i);
    return NONE16;
}

bool is_same_server_event(const struct model_plan *p, const struct record *a, const struct record *b)
{
    return a->verb == b->verb && a->at == b->at && a->line == b->line && server_struck(p, a) != NONE16 &&
           server_struck(p, a) == server_struck(p, b);
}

uint32_t parts_of_server(const struct model_plan *p, name_id server)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->sim->n_processes; i++)
        n += server_of_process(p, i) == server;
    return n;
}

static bool strikes_one_part(const struct run *run, const struct record *r)
{
    uint32_t n, struck = 0;
    for (const struct record *first = sim_trace(run->sim, &n); n-- > 0;)
        struck += is_same_server_event(&run->c->model, r, &first[n]);
    return struck == 1 && parts_of_server(&run->c->model, server_struck(&run->c->model, r)) > 1;
}

/* The event names only the row's holder and the writer, and a third node may have finished the job. */
static struct text finisher_words(const struct run *run, const struct record *rewrite)
{
    uint32_t n;
    const struct record *first = sim_trace(run->sim, &n);
    const int64_t job = rewrite->field[REWRITES_OF];
    for (ptrdiff_t i = rewrite - first - 1; i >= 0; i--) {
        const struct record *r = &first[i];
        if (r->verb == V_ADDS && r->object == job)
            break;
        if (r->verb == V_FINISHES && r->actor == rewrite->actor && r->field[FINISHES_OF] == job)
            return PHRASE(", after [{by}|{object}] had finished it", &run->c->sim, r);
    }
    return PHRASE(", after it was finished");
}

struct text event_words(const struct run *run, const struct record *r)
{
    const struct sim_plan *plan = &run->c->sim;
    struct text t = {0};
    if (node_words(&t, &run->c->model, r))
        return t;
    if (plan->verbs[r->verb].flags & VERB_ASIDE)
        return PHRASE("{event}", plan, r);
    const char *words = template_of(run, r);
    ASSERT(words != NULL);
    const name_id server = server_struck(&run->c->model, r);
    SAY(&t, "[{:name}|{actor}] ", plan, r, server);
    SAY(&t, words, plan, r);
    if (r->verb == V_REWRITES)
        SAY(&t, "{}", finisher_words(run, r));
    SAY(&t, "[?" ONLY_PART "]", server != NONE16 && strikes_one_part(run, r), PHRASE("{actor}", plan, r));
    if (r->on != 0)
        SAY(&t, " on {:name}", plan, plan->processes[r->on - 1].name);
    return t;
}

bool event_matters(const struct run *run, const struct record *r)
{
    static const uint16_t routine[] = {V_READS,   V_ANSWERS, V_RENEWS, V_RENEWED, V_HEARTBEATS,
                                       V_CHANGES, V_CALLS,   V_BEATS,  V_PROLONGS};
    for (size_t i = 0; i < sizeof routine / sizeof *routine; i++)
        if (r->verb == routine[i])
            return false;
    return !line_is_note(&run->c->sim, r) && !is_of_leadership(&run->c->model, r);
}

/* Walks back from the first unsent message to the start of the broadcast, and lists the receivers of those that went
 * out. */
struct text broadcast_words(const struct run *r, const struct record *stop, bool in_past)
{
    uint32_t n, reached = 0;
    const struct record *first = sim_trace(r->sim, &n), *unsent = first_unsent(r, stop), *e = unsent;
    struct text names = {0};
    name_id last = NONE16;
    if (unsent == NULL)
        return names;
    while (e > first && e[-1].at == stop->at &&
           (e[-1].actor != unsent->actor || e[-1].line == unsent->line || verb_table[e[-1].verb].flags & VERB_NOTE))
        e--;
    for (; e < stop; e++) {
        if (!is_of_broadcast(e, unsent) || broadcast_stop_after(r, e) == stop)
            continue;
        if (reached++ > 0)
            SAY(&names, "[?, ]{:name}", reached > 2, &r->c->sim, last);
        last = e->object;
    }
    const char *reaches = in_past ? "had reached" : stop->verb == V_CRASHES ? "reaches" : "has reached";
    return PHRASE(" during its broadcast, which {} only [{} and ]{:name}", reaches, names, &r->c->sim, last);
}
