/* SPDX-License-Identifier: MIT
 *
 * explain_slice.c - words the section "What led to it" of `fencepost explain`.
 *
 * The input is a backward slice of the run: the events and steps on which the failure depends
 * (scenarios/src/analysis/slice.h). Each member is a "link" of the "chain" k->x->link[], and is `told` if it was chosen
 * for display. A link has a record (an event), a step (an executed instruction), or both. These are numbered from 1,
 * and 0 means none. tell_chain() skips redundant links, and makes a struct told (explain.h) of each other link:
 *
 *     event    what happened        leader ends the expired lease of w1 (token 1)
 *     words    remarks on it        no renewal came after 3.002s
 *     source   its line, if the event hides something that matters, such as a condition
 *
 * To add a remark, write a _words() function that returns an empty text where it does not apply, and call it in
 * tell_event() or tell_step(). An instruction whose `origin` is not 0 was expanded from a protocol, and a link with why
 * <= LINK_CONFLICT is the violation or the event that conflicts with it.
 *
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "model/judge/ledger_trace.h"
#include "model/program/graph.h"
#include "model/tables/statement.h"
#include "reports/explain/explain_part.h"
#include "reports/text/node_words.h"
#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/fault_words.h"
#include "reports/verdict/key_events.h"
#include "reports/verdict/lease_words.h"
#include "scenarios/src/analysis/resent.h"
#include "scenarios/src/analysis/unsent.h"

#define COLUMNS_TOLD 3 /* of one statement */

static const struct record *record_of(const struct telling *k, uint32_t record)
{
    return record == 0 || record > k->x->steps.n_records ? NULL : step_record(&k->x->steps, record);
}

static const struct executed *step_of(const struct telling *k, const struct chain_link *link)
{
    return link->step == 0 ? NULL : step_at(&k->x->steps, link->step);
}

/* --- the text of a step ------------------------------------------------------------------------------ */

static const char *step_text(struct telling *k, const struct instr *instr)
{
    return compiled_step_text(k->x->c, instr, &k->arena);
}

static bool is_computed_expr(const struct model_plan *p, uint32_t expr)
{
    return expr != NONE32 && (p->exprs[expr].code != EX_CONST || p->exprs[expr + 1].code != EX_END);
}

/* Whether the step's source should be shown. An event does not show a statement's condition, or how its values were
 * computed. */
static bool event_hides_text(const struct model_plan *p, const struct instr *k)
{
    if (k->op == OP_WRITE)
        return k->flags & (WRITE_IF_UNCHANGED | WRITE_TOKEN_EXPR) ||
               (is_computed_expr(p, k->expr) && p->exprs[k->expr].code != EX_ME);
    if (k->op == OP_DECIDE)
        return is_computed_expr(p, k->expr) || is_computed_expr(p, instr_token_expr(k));
    if (step_is_keyed_effect(k))
        return is_computed_expr(p, k->expr) && k->for_var == NONE16 &&
               (p->exprs[k->expr].code != EX_VAR || p->exprs[k->expr + 1].code != EX_END);
    if (!step_is(k, ON_ROW))
        return k->op == OP_HOLD || k->op == OP_SAVE;
    const struct statement_plan *statement = &p->statements[k->statement];
    for (uint32_t i = 0; i < statement->sets.n; i++)
        if (is_computed_expr(p, p->sets[statement->sets.first + i].expr))
            return true;
    return statement->script || statement->where != NONE32 || statement->value != NONE32 || reads_for_update(k) ||
           k->op == OP_ERASE ||
           (k->op == OP_UPDATE && (p->tables[k->table].kind != TABLE_PLAIN || k->flags & STEP_IN_SECTION ||
                                   (k->origin == 0 && k->row == NONE16)));
}

/* Whether a brief explanation can skip this link. It skips the locking of a row and an uncommitted change, if the
 * committed change is shown and follows at once. It also skips the commit of a statement outside the user's
 * transactions. */
static bool only_prepares_change(const struct telling *k, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    if (!k->is_brief || r == NULL || link->step == 0 || link->why <= LINK_CONFLICT)
        return false;
    if (r->verb == V_APPLIES)
        return step_is(step_of(k, link)->k, ON_ROW) && !(step_of(k, link)->k->flags & STEP_IN_TRANSACTION);
    for (const struct chain_link *later = link;
         (r->verb == V_LOCKS || r->verb == V_STAGES) && later < k->x->link + k->x->n_links; later++) {
        const struct record *change = later->told && later->step == link->step ? record_of(k, later->record) : NULL;
        if (change != NULL && change->at - r->at < SLICE_LONG &&
            (change->verb == V_CHANGES || change->verb == V_ADDS || change->verb == V_ERASES || change->verb == V_SETS))
            return true;
    }
    return false;
}

/* "line 12: write db/x n + 1". Each source line is shown only at its first event. */
static struct text source_words(struct telling *k, const struct chain_link *link)
{
    const struct executed *step = step_of(k, link);
    const struct record *r = record_of(k, link->record);
    if (step == NULL || r == NULL || record_is_fault(r))
        return PHRASE("");
    if (!event_hides_text(k->x->steps.p, step->k) && !(step->k->op == OP_RECEIVE && step->failed))
        return PHRASE("");
    for (const struct chain_link *other = k->x->link; other < link; other++) {
        const struct executed *earlier = step_of(k, other);
        if (other->told && other->record != 0 && !record_is_fault(record_of(k, other->record)) && earlier != NULL &&
            !only_prepares_change(k, other) && earlier->k->line == step->k->line &&
            earlier->k->origin == step->k->origin && earlier->k->op == step->k->op &&
            (step->k->op != OP_RECEIVE || earlier->failed))
            return PHRASE("");
    }
    struct protocol_place place = scenario_protocol_at(k->x->scenario, step->k->origin);
    if (place.of_library && (step->k->op == OP_HOLD || (k->is_brief && r->verb == V_GRANTS)))
        return PHRASE("");
    return PHRASE("[?a step inside the protocol {:shown}|line {}]: {:shown}", place.line != 0, place.name,
                  step->k->line, step_text(k, step->k));
}

/* --- remarks ------------------------------------------------------------------------------------------ */

/* Whether the thread belongs to the node, as w1 and w1.keeper belong to w1. */
static bool is_of_node(const struct telling *k, name_id thread, name_id node)
{
    const char *a = line_name(&k->x->c->sim, thread), *b = line_name(&k->x->c->sim, node);
    size_t n = strlen(b);
    return strncmp(a, b, n) == 0 && (a[n] == '\0' || a[n] == '.');
}

/* Whether the wall clock of the service that ends this lease jumped ahead in the same instant. */
static bool jumped_past(const struct telling *k, const struct record *r, const struct record *end)
{
    const struct sim_plan *sim = &k->x->c->sim;
    if (r->verb != V_JUMPS || r->at != end->at || r->field[JUMPS_BY] <= 0)
        return false;
    for (uint32_t i = 0; i < sim->n_processes; i++)
        if (sim->processes[i].name == end->actor && sim->machines[sim->processes[i].machine].name == r->actor)
            return true;
    return false;
}

/* If r ends the session behind the lease that `end` ends, returns the reason. NULL: it does not, or the session's
 * ttl ran out. */
static const char *session_end(struct telling *k, const struct record *r, const struct record *end)
{
    static const char *const reasons[SESSION_WORDS] = {
        [SESSION_CLOSED] = "it closed its session",
        [SESSION_DISCONNECTED] = "its session ended with its connection",
        [SESSION_KEEPALIVE] = "the server's keepalive gave up on its connection",
        [SESSION_CRASH] = "its session ended because the server crashed",
        [SESSION_RESTORE] = "its session was not in the backup"};
    for (uint32_t i = 0; i < SESSION_WORDS && r->verb == V_DISMISSES && r->at == end->at; i++)
        if (r->object == end->object && r->field[DISMISSES_WHY] == k->x->c->model.session_words[i])
            return reasons[i];
    return NULL;
}

/* Says why the lease expired at this record: its session ended, a clock jumped, or no renewal came. */
static void add_expiry_reason(struct telling *k, struct text *t, uint32_t record)
{
    const struct record *end = record_of(k, record);
    const struct record *extended = record_of(k, ledger_before(k->x->steps.record, record).renewal);
    bool keeps = false, jumped = false;
    for (uint32_t i = 1; i < record; i++) {
        const struct record *r = record_of(k, i);
        if (session_end(k, r, end) != NULL) {
            text_add(t, session_end(k, r, end));
            return;
        }
        keeps |= (r->verb == V_RENEWS || r->verb == V_BEATS || r->verb == V_HEARTBEATS) &&
                 is_of_node(k, r->actor, end->object);
        jumped |= jumped_past(k, r, end);
    }
    if (jumped)
        text_add(t, "the service's wall clock had just jumped ahead");
    else if (extended != NULL)
        SAY(t, "[?it was shortened at|no renewal came after] {:time}", lease_shortened(k->x->run, extended),
            extended->at);
    else
        text_add(t, keeps ? "no renewal came" : "nobody renewed it");
}

static struct text column_words(const struct telling *k, name_id cell, struct value value)
{
    return PHRASE("{}={}", strrchr(line_name(&k->x->c->sim, cell), '.') + 1, rounded_value(&k->x->c->sim, value));
}

/* The columns that a read saw and the program used. They come from the recorded step, because the trace lacks them. */
static struct text row_seen(const struct telling *k, const struct executed *read)
{
    const struct model_plan *p = k->x->steps.p;
    struct text t = {0};
    struct value seen;
    if (read == NULL || !step_gives_row(p, read->k))
        return t;
    const struct table_plan *table = &p->tables[read->k->table];
    for (uint32_t column = 0, n = 0; column < table->columns && n < COLUMNS_TOLD; column++)
        if (slice_column_is_used(&k->x->steps, read, column) && step_value(&k->x->steps, read, 1 + column, &seen))
            SAY(&t, "[?, ]{}", n++ > 0, column_words(k, p->cells[cell_at(p, table->first_row, column)].name, seen));
    return t;
}

/* " (it was X)", if this `sets` replaces a string that another thread wrote, and the statement has no condition on
 * that column. */
static struct text overwritten_words(const struct telling *k, uint32_t record)
{
    const struct steps *s = &k->x->steps;
    const struct record *r = record_of(k, record);
    const struct executed *step = s->step_of[record - 1] == 0 ? NULL : step_at(s, s->step_of[record - 1]);
    uint32_t i = record - 1;
    while (i > 0 && (record_of(k, i)->verb != V_SETS || record_of(k, i)->object != r->object))
        i--;
    if (i == 0 || step == NULL || step->k->op != OP_UPDATE || step->k->origin != 0 || s->step_of[i - 1] == 0 ||
        step_at(s, s->step_of[i - 1])->client == step->client || record_of(k, i)->tag[SETS_VALUE] != TAG_TEXT ||
        record_of(k, i)->field[SETS_VALUE] == r->field[SETS_VALUE])
        return PHRASE("");
    const struct table_plan *table = &s->p->tables[step->k->table];
    for (uint32_t cell = 0; cell < (uint32_t)table->rows * table->columns; cell++)
        if (s->p->cells[cell_at(s->p, table->first_row, 0) + cell].name == r->object &&
            expr_reads_column(s->p, s->p->statements[step->k->statement].where, cell % table->columns))
            return PHRASE("");
    return PHRASE(" (it was {value})", s->p->sim, record_of(k, i));
}

static struct text columns_set(const struct telling *k, uint32_t statement)
{
    struct text t = {0};
    const struct record *r;
    for (uint32_t n = 0; (r = record_of(k, statement + 1 + n)) != NULL && r->verb == V_SETS && n <= COLUMNS_TOLD; n++)
        SAY(&t, "[?, ][?{}{}|...]", n > 0, n < COLUMNS_TOLD, column_words(k, r->object, field_value(r, SETS_VALUE)),
            overwritten_words(k, statement + 1 + n));
    return t;
}

/* What the line of a table's statement leaves out. */
static struct text statement_words(const struct telling *k, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    if (r->verb == V_CHANGES || r->verb == V_ADDS)
        return PHRASE("[it sets {}]", columns_set(k, link->record));
    return PHRASE("[?[by {by}]]", &k->x->c->sim, r, r->verb == V_SETS);
}

static struct text answer_words(const struct telling *k, const struct chain_link *link)
{
    const struct sim_plan *plan = &k->x->c->sim;
    const struct record *r = record_of(k, link->record);
    const struct executed *step = step_of(k, link);
    struct value role;
    if (r->verb == V_REFUSES && step != NULL && step->k->op == OP_GET &&
        r->field[REFUSES_VALUE] == k->x->c->model.error_name[ERR_REFUSED])
        return PHRASE("{object} finds no such row", plan, r);
    if (r->verb == V_PINGS && step != NULL && step_value(&k->x->steps, step, 1 + REPLICA_ROLE, &role))
        return PHRASE("{actor} sees role {}", plan, r, role);
    if (r->verb != V_ANSWERS)
        return PHRASE("");
    if (step != NULL && step->k->statement != NONE32 && k->x->c->model.statements[step->k->statement].waits)
        return PHRASE("what {object} waited for is now true", plan, r);
    if (r->tag[ANSWERS_VERSION] != TAG_NONE && (r->tag[ANSWERS_KEY] != TAG_NONE || r->tag[ANSWERS_MARK] == TAG_NONE))
        return PHRASE("[?{object} sees [{value}|no value]]", plan, r,
                      !k->is_brief || r->tag[ANSWERS_VALUE] == TAG_NONE);
    return PHRASE("{object} [sees {}|sees {value}|sees token {mark}|finds the row]", plan, r, row_seen(k, step));
}

/* A server's event names the server and the holder. This remark says who sent the request if that was another node,
 * or what a request found. */
static struct text actor_words(const struct telling *k, const struct chain_link *link)
{
    const struct model_plan *p = k->x->steps.p;
    const struct record *r = record_of(k, link->record);
    const struct executed *step = step_of(k, link);
    name_id who = step == NULL ? NONE16 : doer_name(p, step->client);
    if (r->verb == V_LISTS)
        return PHRASE("{object} sees {#expired job|expired jobs}", p->sim, r, r->field[LISTS_VALUE]);
    if (r->verb == V_REFUSES && step != NULL && (step->k->op == OP_UPDATE || step->k->op == OP_ERASE) &&
        r->field[REFUSES_VALUE] == p->error_name[ERR_REFUSED])
        return PHRASE("no row matches, so nothing changes");
    if (who == NONE16 || r->object == NONE16 || is_of_node(k, who, r->object))
        return PHRASE("");
    switch (r->verb) {
    case V_RETURNS: return PHRASE("{:name} takes the job away from {object}", p->sim, r, who);
    case V_FINISHES: return PHRASE("{:name} completes the job that {object} has", p->sim, r, who);
    case V_FREES:
    case V_FORCES: return PHRASE("{:name} ends the grant of {object}", p->sim, r, who);
    default: return PHRASE("");
    }
}

static struct text missed_words(const struct telling *k, const struct chain_link *link)
{
    const struct steps *s = &k->x->steps;
    for (const struct chain_link *read = k->x->link; link->missed_by != 0 && read < k->x->link + k->x->n_links; read++)
        if (read->told && read->step == link->missed_by)
            return PHRASE("{:name} read too early to see this", s->p->sim,
                          doer_name(s->p, step_at(s, read->step)->client));
    return PHRASE("");
}

static bool is_last_told_of_step(const struct telling *k, const struct chain_link *link)
{
    for (const struct chain_link *later = link + 1; later < k->x->link + k->x->n_links; later++)
        if (later->told && later->step == link->step)
            return false;
    return true;
}

static uint32_t count_events(const struct telling *k, uint32_t step, uint16_t verb)
{
    const struct steps *s = &k->x->steps;
    uint32_t n = 0;
    for (uint32_t i = step_at(s, step)->first; i < s->n_records; i++)
        n += s->step_of[i] == step && s->record[i].verb == verb;
    return n;
}

/* The event that ends the process during this step. NULL: there is none. */
static const struct record *crash_in(const struct telling *k, const struct executed *step)
{
    const struct steps *all = &k->x->steps;
    const struct sim_plan *plan = all->p->sim;
    const name_id node = plan->processes[plan->threads[all->p->clients[step->client].thread].process].name;
    const bool goes_into_lock = step->next != NULL && step->next->flags & STEP_IN_SECTION;
    if (step_ends_thread(step->k) || step->failed)
        return NULL;
    for (uint32_t i = step->first; i < all->n_records && i < k->x->broke_after && (goes_into_lock || i < step->end);
         i++)
        if (all->record[i].verb == V_CRASHES && all->record[i].actor == node)
            return &all->record[i];
    return NULL;
}

static ns broke_at(const struct explanation *x)
{
    return x->what == EXPLAINED_RULE ? x->run->violation[x->index].at : x->run->misses[x->index].at;
}

/* Whether the thread was still in the protocol of this `acquire` when the rule broke. */
static bool is_in_lock(const struct telling *k, uint32_t acquire)
{
    const struct steps *s = &k->x->steps;
    const struct executed *last = NULL;
    for (uint32_t i = acquire + 1; step_at(s, acquire)->k->op == OP_ACQUIRE && i <= s->list.n; i++)
        last = step_at(s, i)->caller == acquire ? step_at(s, i) : last;
    if (last == NULL)
        return false;
    const bool tries_again = last->next == step_at(s, acquire)->k && !step_at(s, acquire)->failed;
    return tries_again || last->end == NONE32 || (last->end >= k->x->broke_after && last->ended >= broke_at(k->x));
}

/* What became of a thread that should have done something, after its last step. */
static struct text last_step_words(const struct telling *k, const struct chain_link *link)
{
    const struct model_plan *p = k->x->steps.p;
    const struct executed *step = step_of(k, link);
    const name_id thread = doer_name(p, step->client);
    const struct record *crash = crash_in(k, step);
    if (crash != NULL)
        return PHRASE("{:name} [?is ended|crashes] in line {}", p->sim, thread, record_ends_deployment(crash),
                      step->k->line);
    const bool in_lock = is_in_lock(k, link->step);
    const bool waits = step->end >= k->x->broke_after && !step->failed && step->k->op != OP_WORK &&
                       step->k->op != OP_STOP && slice_step_is_held_up(&k->x->steps, step, k->x->broke_after);
    const bool has_ended = link->record == 0 && step->end != NONE32;
    if (in_lock || (waits && !has_ended))
        return PHRASE("{:name} is still waiting in line {}", p->sim, thread, step->k->line);
    if (!waits || step->ended < broke_at(k->x))
        return PHRASE("the last step of {:name}, in line {}", p->sim, thread, step->k->line);
    if (step_is(step->k, SLEEPS)) /* its row has the time of its beginning */
        return PHRASE("line {} ends only at {:time}, after the violation", step->k->line, step->ended);
    return PHRASE("line {} ends only now, after the violation", step->k->line);
}

static bool is_handler_told(const struct telling *k, uint32_t failed)
{
    const struct steps *s = &k->x->steps;
    for (uint32_t i = handler_step_after(s, failed, failed); i != 0; i = handler_step_after(s, failed, i))
        for (const struct chain_link *link = k->x->link; link < k->x->link + k->x->n_links; link++)
            if (link->told && link->step == i && link->record == 0 && step_is(step_at(s, i)->k, COMPUTES))
                return true;
    return false;
}

/* What a thread does after a step has failed. */
static const char *reaction(const struct telling *k, uint32_t failed)
{
    const struct instr *next = step_at(&k->x->steps, failed)->next;
    if (next->op == OP_EXIT)
        return "exits";
    if (next->op == OP_STOP)
        return "stops";
    return is_handler_told(k, failed) ? "handles it" : "goes on";
}

/* What became of the thread after this step. */
static struct text fate_words(const struct telling *k, const struct chain_link *link)
{
    const struct model_plan *p = k->x->steps.p;
    const struct executed *step = step_of(k, link);
    const struct record *r = link->record == 0 ? NULL : step_record(&k->x->steps, link->record);
    if (step == NULL || !is_last_told_of_step(k, link))
        return PHRASE("");
    name_id thread = doer_name(p, step->client);
    if (link->record != 0 && r == doer_fatal_error(k->x->run, step->client))
        return PHRASE("nothing handles this error of line {}, so {actor} ends", p->sim, r, r->line);
    const bool is_in_protocol = step->caller != 0 && step->k->origin != 0; /* the row of its caller has the line */
    if (link->is_last && !is_in_protocol)
        return last_step_words(k, link);
    if (r == NULL || !step->failed || step->next == NULL || r->verb == V_REQUIRES || step->k->op == OP_HOLD ||
        step->k->op == OP_RECEIVE)
        return PHRASE("");
    if (r->verb == V_FAILED && r->object == p->error_name[ERR_SIGTERM])
        return PHRASE("[?its `on sigterm` begins|this interrupts line {}]", step->k->op == OP_END, step->k->line);
    const char *then = reaction(k, link->step);
    if (r->verb == V_FAILED || (r->verb == V_REFUSES && step->k->origin == 0 && step->k->op != OP_GET))
        return PHRASE("{:name} {}", p->sim, thread, then);
    if (step->k->flags & STEP_IN_SECTION && count_events(k, link->step, V_REFUSES) == 0)
        return PHRASE("{:name} gets no answer, and {}", p->sim, thread, then);
    return PHRASE("");
}

/* Counts the polls of a request for a lock, which are not listed one by one. */
static struct text polls_words(const struct telling *k, const struct chain_link *link)
{
    uint32_t n = record_of(k, link->record)->verb == V_ASKS && link->step != 0 ? count_events(k, link->step, V_ASKS)
                                                                               : 0;
    return PHRASE("[?it asks {:grouped} times]", n > 2, n);
}

static struct text count_words(const struct telling *k, const struct chain_link *link)
{
    const struct executed *step = step_of(k, link);
    if (step == NULL || !step_is_reentrant(step) || !is_last_told_of_step(k, link))
        return PHRASE("");
    const struct model_plan *p = k->x->steps.p;
    return PHRASE("{:name} [?now|still] holds it [?once|[?twice|{} times]]", p->sim, node_of_client(p, step->client),
                  step->held > step->held_before, step->held == 1, step->held == 2, step->held);
}

/* When a request is sent again. Each time is that at which the attempt is lost or arrives. */
static struct text resent_words(const struct telling *k, const struct chain_link *link)
{
    const struct resent resent = resent_of(&k->x->steps, link->step);
    if (resent.n == 0 || !is_last_told_of_step(k, link))
        return PHRASE("");
    struct text t = PHRASE("the request is sent again[? with a growing gap], at ", resent.backs_off);
    for (uint32_t i = 0; i + 1 < resent.n && i < RESENT_KEPT; i++)
        SAY(&t, "[?, ][?{:time}|...]", i > 0, i + 1 < RESENT_KEPT || i + 2 == resent.n,
            record_of(k, resent.first[i])->at);
    SAY(&t, "[? and ]{:time}", resent.n > 1, record_of(k, resent.last)->at);
    return t;
}

static struct text obstacle_words(const struct telling *k, const struct chain_link *link)
{
    if (link->stops == NONE16)
        return PHRASE("");
    return PHRASE(record_of(k, link->record)->verb == V_HEALS ? "{:name} still waits for its next retransmission"
                                                              : "{:name} waits because of this",
                  &k->x->c->sim, doer_name(k->x->steps.p, link->stops));
}

/* Where a message came from, or what a crash made of a variable. */
static struct text origin_words(const struct telling *k, const struct chain_link *link)
{
    const struct steps *s = &k->x->steps;
    const struct record *r = record_of(k, link->record), *crash = record_of(k, link->crash);
    if (crash != NULL)
        return PHRASE(r != NULL ? "this survives the [?deployment|crash] at {at}"
                                : "the [?deployment|crash] at {at} loses this",
                      s->p->sim, crash, record_ends_deployment(crash));
    const struct record *sent = r != NULL && r->verb == V_RECEIVED ? record_of(k, slice_sending_of(s, link->record))
                                                                   : NULL;
    return sent == NULL ? PHRASE("")
                        : PHRASE("it was sent at {at}[, with {}]", s->p->sim, sent, message_fields(s->p, sent));
}

static struct text divergence_words(const struct telling *k, const struct chain_link *link)
{
    const struct divergence *d = &k->x->divergence;
    if (link->wrong.record != 0)
        return PHRASE("first round with a wrong value: without faults, [?{object}|it] is {} here"
                      "[?; this repeats until {:time}]",
                      &k->x->c->sim, record_of(k, link->wrong.record), record_of(k, link->wrong.record)->verb == V_SETS,
                      link->wrong.expected, link->wrong.repeats_until != 0, link->wrong.repeats_until);
    if (k->is_brief || link->record != d->record || k->x->decisive.kind != DECISIVE_NONE)
        return PHRASE("");
    return PHRASE("first difference from the run without faults, which [?has this step at {:time}|has no such step]",
                  d->at != NS_NEVER, d->at == NS_NEVER ? 0 : d->at);
}

static struct text unshown_words(const struct telling *k, const struct chain_link *link)
{
    return PHRASE(
        "[?left out: {} more [?side effect|write][?s] by this line, [?at {:moment}|from {:moment} to {:moment}]]",
        link->unshown.n > 0 && link->wrong.repeats_until == 0, link->unshown.n,
        record_of(k, link->record)->verb == V_EFFECTS, link->unshown.n > 1, link->unshown.from == link->unshown.to,
        link->unshown.from, link->unshown.from, link->unshown.to);
}

/* A crash between two changes can leave work half done, so it matters which change was next. */
static struct text next_step_words(const struct telling *k, const struct chain_link *link)
{
    const struct steps *s = &k->x->steps;
    const struct record *crash = record_of(k, link->record);
    const struct executed *last = NULL;
    for (uint32_t i = 1; crash->verb == V_CRASHES && i <= s->list.n && step_at(s, i)->first < link->record; i++)
        if (doer_name(s->p, step_at(s, i)->client) == crash->actor && step_at(s, i)->began <= crash->at &&
            (last == NULL || step_at(s, i)->before != 0))
            last = step_at(s, i);
    if (last == NULL || last->next != NULL || last->k->origin != 0 || !step_is(last->k, CHANGES_DATA | HAS_SIDE_EFFECT))
        return PHRASE("");
    for (uint32_t i = last->first; i < link->position; i++)
        if (s->step_of[i] != 0 && step_at(s, s->step_of[i]) == last)
            return PHRASE("");
    return PHRASE("it was about to run line {}", last->k->line);
}

/* Frees the words. */
static void add_clause(struct text *t, struct text words) { SAY(t, "[?; ]{}", t->n > 0 && words.n > 0, words); }

static struct text told_fault_line(const struct telling *k, uint32_t line)
{
    struct text where = told_line(k, line);
    return PHRASE("[?the fault in ]{}", strstr(text_c(&where), "fault") == NULL, where);
}

/* The remark on the event's role, such as "the violation", and for a fault the line that caused it. */
static void add_mark(struct telling *k, struct text *t, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    const bool is_fault = record_is_of_fault(&k->x->c->model, k->x->steps.record, r);
    if (r->verb == V_BREAKS)
        SAY(t, "the violation, line {}", r->line);
    else if (link->why == LINK_CONFLICT && k->x->invariant >= INVARIANTS)
        SAY(t, "the [?rule|expectation] looks at this", k->x->what == EXPLAINED_RULE);
    else if (link->why == LINK_BROKE)
        text_add(t, k->x->what == EXPLAINED_EXPECTATION ? "the file did not expect this"
                    : k->x->what == EXPLAINED_HOLDS     ? "stopped here"
                                                        : "the violation");
    else if (link->why == LINK_CONFLICT && r->verb == V_ERASES && k->x->invariant == INV_NO_LOST_JOB)
        text_add(t, "this delete lost the job");
    else if (link->why == LINK_CONFLICT && !k->is_brief)
        text_add(t, "the earlier event in the conflict");
    else if (r->verb == V_EXTENDS && ledger_is_last_renewal(k->x->steps.record, k->x->steps.n_records, link->record) &&
             !lease_shortened(k->x->run, r))
        text_add(t, "the last renewal");
    else if (r->verb == V_EXPIRES)
        add_expiry_reason(k, t, link->record);
    else if (r->verb == V_CHECKS && !gate_on(&k->x->c->model, GATE_LEASE_CHECK))
        text_add(t, "check skipped: lease-check is off");
    else if (r->verb == V_FAILED && link->step != 0 && step_of(k, link)->k->op == OP_CHECK)
        text_add(t, "its check finds that the lease is over, or within its margin");
    else if (r == k->x->failover.missed.done && r->verb == V_LOGS)
        SAY(t, "{:name} lacks this", &k->x->c->sim, failover_name(&k->x->failover, k->x->failover.missed.lacker));
    else if (is_power_off(&k->x->c->model, r))
        text_add(t, "it is switched off");
    else if (r->verb == V_LEADS)
        text_add(t, "it is now a primary");
    else if (r->verb == V_CRASHES && !is_fault && r->line > 0)
        SAY(t, "it exits by itself (line {})", r->line);
    if (is_fault && r->line > 0 && r->verb != V_RESUMES && r->verb != V_HEALS)
        SAY(t, "[?; ]{}[?, which was not needed]", t->n > 0, told_fault_line(k, r->line),
            explain_need_of(k->x, link->record) == NEED_NOT && first_unsent(k->x->run, r) == NULL);
}

/* --- lines -------------------------------------------------------------------------------------------- */

static void tell_event(struct telling *k, struct told *row, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    struct text mark = {0};
    row->at = r->at;
    if (r->verb == V_BREAKS) /* the event's actor may have nothing to do with the rule */
        SAY(&row->event, "the rule {object} breaks", &k->x->c->sim, r);
    else if (r->verb == V_REQUIRES && link->step != 0)
        SAY(&row->event, "{actor} finds `{:shown}` {value}", &k->x->c->sim, r, step_text(k, step_of(k, link)->k));
    else if (k->o->format == FORMAT_JSON)
        lease_words(&row->event, k->x->run, r);
    else
        SAY(&row->event, "{}[{}]", told_event(k, r), broadcast_words(k->x->run, r, false));
    if (link->record == k->x->decisive.record)
        text_add(&row->words, "the deciding step");
    add_mark(k, &mark, link);
    add_clause(&row->words, statement_words(k, link));
    add_clause(&row->words, actor_words(k, link));
    add_clause(&row->words, mark);
    add_clause(&row->words, next_step_words(k, link));
    add_clause(&row->words, answer_words(k, link));
    add_clause(&row->words, polls_words(k, link));
    add_clause(&row->words, missed_words(k, link));
    add_clause(&row->words, obstacle_words(k, link));
    add_clause(&row->words, resent_words(k, link));
    add_clause(&row->words, count_words(k, link));
    add_clause(&row->words, origin_words(k, link));
    add_clause(&row->words, fate_words(k, link));
    add_clause(&row->words, divergence_words(k, link));
    add_clause(&row->words, unshown_words(k, link));
    SAY(&row->source, "{}", source_words(k, link));
}

/* What an indexed variable holds after this step: "[1] = 3, [2] = 5". */
static struct text entries_words(const struct steps *s, const struct executed *step)
{
    struct text t = {0};
    struct value value, index;
    for (uint32_t i = 0; i < s->p->entries && step_value(s, step, i, &value) && value.tag != TAG_NONE; i++) {
        (void)step_value(s, step, s->p->entries + i, &index);
        text_add(&t, i > 0 ? ", [" : "[");
        SAY(&t, "{}", s->p->sim, index);
        text_add(&t, "] = ");
        SAY(&t, "{}", rounded_value(s->p->sim, value));
    }
    return t;
}

static struct text comparison_words(const struct sim_plan *plan, const struct value side[2])
{
    /* rounding would hide the difference */
    if (side[0].v != side[1].v && side[0].v / NS_PER_MS == side[1].v / NS_PER_MS)
        return PHRASE("it compares {} with {}", plan, side[0], side[1]);
    return PHRASE("it compares {} with {}", rounded_value(plan, side[0]), rounded_value(plan, side[1]));
}

/* Fills the row for a step that makes no event, such as a `let`, an `if` or a wait. */
static void tell_step(struct telling *k, struct told *row, const struct chain_link *link)
{
    const struct executed *step = step_of(k, link);
    const struct instr *instr = step->k;
    struct value value;
    name_id thread = doer_name(k->x->steps.p, step->client);
    bool waits = step_is(instr, SLEEPS);
    row->at = waits || step->end == NONE32 ? step->began : step->ended;
    row->thread = step->client;
    if (waits && instr->expr == NONE32 && !step_has_range(instr))
        SAY(&row->event, "{:name} waits [?until {:time}|for {:duration}]", &k->x->c->sim, thread,
            !step_is(instr, HAS_LENGTH), instr->duration, instr->duration);
    else if (!step_has_line(instr))
        SAY(&row->event, "{:name} reaches the end of its program", &k->x->c->sim, thread);
    else if (waits && step->next != NULL)
        SAY(&row->event, "{:name} waits, and goes on at {:time}", &k->x->c->sim, thread, step->ended);
    else if (step->next == NULL && !step_is_if(instr) && crash_in(k, step) != NULL)
        SAY(&row->event, "{:name} was about to run `{:shown}`", &k->x->c->sim, thread, step_text(k, instr));
    else
        SAY(&row->event, "{:name} [?finds|runs] `{:shown}`", &k->x->c->sim, thread, step_is_if(instr),
            step_text(k, instr));
    if (step_is_if(instr))
        SAY(&row->event, " [?true|false]", step->next == instr + 1);
    else if (step_sets_entries(instr) && step_value(&k->x->steps, step, 0, &value))
        SAY(&row->words, "it now has [{}|no entries]", entries_words(&k->x->steps, step));
    else if (step_is_reentrant(step))
        SAY(&row->words, "{}", count_words(k, link));
    else if (step_value(&k->x->steps, step, 0, &value))
        SAY(&row->words, "it is {}", rounded_value(&k->x->c->sim, value));
    for (uint32_t i = 0; i < step->compared.n; i += 2)
        add_clause(&row->words, comparison_words(&k->x->c->sim, &k->x->steps.values.row[step->compared.first + i]));
    add_clause(&row->words, origin_words(k, link));
    add_clause(&row->words, fate_words(k, link));
}

/* Adds rows for the needed faults, from f on, that come before `next` and have no event. `timers first` is an
 * example: it only changes an order. Returns the first fault that is left. */
static const struct fault_fact *tell_unseen_faults(struct telling *k, const struct fault_fact *f,
                                                   const struct chain_link *next)
{
    const struct record *r = record_of(k, next->position + 1);
    for (; r != NULL && f < k->x->fault + k->x->n_faults; f++) {
        if (f->record != 0 || f->need != NEED_NEEDED)
            continue;
        if (f->at > r->at || (f->at == r->at && record_is_fault(r)))
            break;
        struct told *row = telling_add(k, TOLD_CHAIN, TOLD_EVENT);
        row->position = next->position;
        row->thread = NONE16;
        row->at = f->at;
        if (k->x->c->sim.faults[f->fault].kind == FAULT_STRETCH_MESSAGE)
            SAY(&row->event, "{:shown}", fault_words(k->x->c, fault_listed(&k->x->c->sim, f->fault)));
        else
            SAY(&row->event, "{}", told_fault(k->x, f));
        SAY(&row->words, "[?the timing in {}|{}]", is_timing(k->x, f), told_line(k, f->line),
            told_fault_line(k, f->line));
    }
    return f;
}

/* A request for a lock, and its place in the queue, add nothing to the grant that follows. */
static bool only_awaits_grant(const struct telling *k, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    if (r == NULL || link->step == 0 || link->why <= LINK_CONFLICT || (r->verb != V_ASKS && r->verb != V_QUEUES))
        return false;
    for (const struct chain_link *later = link; later < k->x->link + k->x->n_links; later++)
        if (later->told && later->step == link->step && later->record != 0 &&
            record_of(k, later->record)->verb == V_GRANTS)
            return true;
    return false;
}

/* Whether the link is about an unsent message of an interrupted broadcast. The row of the crash or pause already
 * says whom the broadcast reached. */
static bool is_unsent_broadcast(const struct telling *k, const struct chain_link *link)
{
    const struct record *r = record_of(k, link->record);
    const struct record *stop = r == NULL            ? NULL
                                : r->verb == V_SENDS ? broadcast_stop_after(k->x->run, r)
                                                     : broadcast_stop_of(k->x->run, r);
    for (const struct chain_link *later = link; stop != NULL && later < k->x->link + k->x->n_links; later++)
        if (later->told && record_of(k, later->record) == stop)
            return true;
    return false;
}

/* Whether an earlier row shows the same fault. Each table of a server has its own event for a fault of that server. */
static bool repeats_server(const struct telling *k, const struct chain_link *link)
{
    for (const struct chain_link *earlier = k->x->link; link->record != 0 && earlier < link; earlier++)
        if (earlier->told && earlier->record != 0 &&
            is_same_server_event(&k->x->c->model, record_of(k, earlier->record), record_of(k, link->record)))
            return true;
    return false;
}

static void tell_requests(struct telling *k, struct key_event requests)
{
    struct told *row = telling_add(k, TOLD_CHAIN, TOLD_EVENT);
    while (row->position < k->x->steps.n_records && k->x->steps.record[row->position].at <= requests.at)
        row->position++;
    row->thread = NONE16;
    row->at = requests.at;
    SAY(&row->event, "{}", requests.words);
}

/* Counts the idle loop iterations between two rows: those of the file's own loops that have events, all in
 * records[from..to), and change no data. Iterations with a `receive` do not count, because a reader does not see a
 * message loop as rounds. */
static uint32_t rounds_between(const struct explanation *x, uint32_t from, uint32_t to)
{
    const struct steps *s = &x->steps;
    uint32_t n = 0;
    for (const struct executed *last = s->list.row; last < LIST_END(&s->list) && last->first <= to; last++) {
        if (last->k->origin != 0 || last->caller != 0 ||
            !step_closes_loop(s->p->code, (uint32_t)(last->k - s->p->code)))
            continue;
        bool has_events = false;
        for (uint32_t i = last->before; i != 0; i = step_at(s, i)->before) {
            const struct executed *step = step_at(s, i);
            if (step->first < from || step->k->op == OP_RECEIVE || x->changes_data[i])
                break;
            has_events |= !step_is(step->k, IS_SILENT);
            if (step->k == &s->p->code[last->k->jump]) {
                n += has_events;
                break;
            }
        }
    }
    return n;
}

void tell_chain(struct telling *k)
{
    struct key_event stall[STALL_EVENTS_MAX];
    const struct key_event *requests = stall, *end = stall + key_events_of_stall(k->x->run, k->x->stall, stall);
    uint32_t from = 0;
    const struct fault_fact *fault = k->x->fault;
    for (const struct chain_link *link = k->x->link; link < k->x->link + k->x->n_links; link++) {
        if (!link->told || only_prepares_change(k, link) ||
            (k->is_brief && (only_awaits_grant(k, link) || is_unsent_broadcast(k, link) || repeats_server(k, link))))
            continue;
        while (requests < end &&
               (link->position >= k->x->steps.n_records || requests->at < k->x->steps.record[link->position].at))
            tell_requests(k, *requests++);
        fault = k->x->n_faults == 0 ? fault : tell_unseen_faults(k, fault, link);
        struct told *row = telling_add(k, TOLD_CHAIN, TOLD_EVENT);
        row->record = link->record;
        row->position = link->position;
        if (end == stall) /* the events of a stall sum up the requests themselves */
            row->rounds = rounds_between(k->x, from, link->position);
        from = link->position + 1;
        (link->record != 0 ? tell_event : tell_step)(k, row, link);
    }
    while (requests < end)
        tell_requests(k, *requests++);
}
