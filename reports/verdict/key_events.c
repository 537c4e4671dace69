/* SPDX-License-Identifier: MIT
 *
 * key_events.c - see key_events.h.
 *
 * A violation points to the event that broke the rule (`record`), and often to an earlier event that conflicts with it
 * (`other`). Both are 1 + an index into the trace, and 0 means none. If the rule has an entry in conflict[], we show
 * both events. Otherwise we show the verdict's sentence as one event. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/verdict/key_events.h"

#include <stdlib.h>
#include <string.h>

#include "reports/text/template.h"
#include "reports/verdict/event_words.h"
#include "reports/verdict/outcome.h"
#include "reports/verdict/result_words.h"
#include "reports/verdict/verdict.h"
#include "scenarios/src/analysis/failover.h"
#include "scenarios/src/analysis/unsent.h"

/* The words appended to the later of the two events. NULL: two events cannot show a violation of this rule. */
static const char *const conflict[RULES] = {
    [INV_NO_STALE_WRITE] = "[, which is {older}|, under an older grant]",
    [INV_NO_LOST_UPDATE] = ", based on a read that missed the other write",
    [INV_OWNER_COMPLETES] = ", but {node} has no valid claim",
    [INV_FINAL_STAYS_FINAL] = "",
    [INV_EFFECT_ONCE] = " again",
    [INV_TOKEN_ORDER] = ", and that token is no higher",
    [INV_ONE_LEADER_PER_TERM] = "",
    [INV_NO_EARLY_REGRANT] = ", before that lease is really over",
    [INV_OWNER_RELEASES] = "[, but {grantee} did not send it under this grant]",
    [INV_OWNER_EXTENDS] = "[, but {grantee} did not send it under this grant]",
    [INV_SINGLE_CLAIM] = ", while that claim is still valid",
    [INV_NO_ZOMBIE_WRITE] = "",
    [INV_AGREEMENT] = "[, after its {restart}]",
};

/* Only a time after "at", "to", "from" or "since" is rounded. Any other is a value, in which each digit may matter. */
static bool follows_preposition(const char *all, const char *at)
{
    while (at > all && at[-1] != ' ')
        at--;
    return strncmp(at, "at ", 3) == 0 || strncmp(at, "to ", 3) == 0 || strncmp(at, "from ", 5) == 0 ||
           strncmp(at, "since ", 6) == 0 || strncmp(at, "(since ", 7) == 0;
}

struct text with_rounded_times(struct text words)
{
    struct text t = {0};
    const char *all = text_c(&words);
    for (const char *at = all; *at != '\0';) {
        const size_t n = 1 + strspn(at + 1, "0123456789."), kept = strcspn(at, ".") + 4;
        bool rounds = *at == ' ' && kept < n && at[n] == 's' && follows_preposition(all, at);
        for (const char *other = all; rounds && *other != '\0'; other++)
            rounds = strncmp(other, at, kept) != 0 || strncmp(other, at, n + 1) == 0;
        text_bytes(&t, at, rounds ? kept : n);
        at += n;
    }
    text_done(&t, &words);
    return t;
}

/* Makes an event of a sentence, and removes " at TIME" from it, because the time is printed in its own column. */
static struct key_event event_of_sentence(ns at, struct text sentence)
{
    struct text words = with_rounded_times(sentence), when = PHRASE(" at {:moment}", at), t = {0};
    const char *all = text_c(&words), *found = strstr(all, text_c(&when));
    text_bytes(&t, all, found != NULL ? (size_t)(found - all) : strlen(all));
    text_add(&t, found != NULL ? found + strlen(text_c(&when)) : "");
    text_done(&t, &when);
    text_done(&t, &words);
    return (struct key_event){.at = at, .words = t};
}

static struct key_event event_of(const struct run *r, const struct record *e)
{
    const char *words = e->verb == V_COMMITS    ? "{actor} accepts the write of {object}[ (token {token})| to {key}]"
                        : e->verb == V_FINISHES ? "[{by}|{object}|somebody] finishes {of}"
                        : e->verb == V_SETS     ? "[{by}|{actor}] sets {object} = {value}"
                        : e->verb == V_CUTS     ? "the link {value} is cut[ for {for}]"
                                                : NULL;
    return (struct key_event){.at = e->at, .words = words != NULL ? PHRASE(words, &r->c->sim, e) : event_words(r, e)};
}

static uint32_t events_of_violation(const struct run *r, const struct violation *v, struct key_event *out)
{
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n);
    /* A served request is confirmed after it takes effect, so the order of those events proves nothing. */
    if (conflict[v->invariant] == NULL || v->other == 0 || first[v->record - 1].verb == V_SERVES) {
        struct text sentence = {0};
        verdict_sentence(&sentence, r, v);
        /* With replicas, the rule waits for the end of the run, but the write was lost earlier. */
        *out = event_of_sentence(v->invariant == INV_NO_LOST_ACK ? first[v->record - 1].at : v->at, sentence);
        return 1;
    }
    const struct record *a = &first[v->other - 1], *b = &first[v->record - 1];
    const struct value token = line_field(&r->c->sim, b, "token");
    out[0] = event_of(r, a);
    out[1] = event_of(r, b);
    SAY(&out[1].words, conflict[v->invariant], NAMED("node", line_who(&r->c->sim, v->node)),
        NAMED("older", token.tag != TAG_NONE && token.v < line_field(&r->c->sim, a, "token").v ? "older" : ""),
        NAMED("grantee", a->verb == V_GRANTS && a->object == v->node ? r->c->sim.names->text[v->node] : ""),
        NAMED("restart", a->actor == b->actor && a->start != b->start ? "restart" : ""));
    verdict_advice(&out[1].words, r, v);
    return 2;
}

/* Adds context for nodes in C and nodes that serve a lock or store: lost disk writes, a repeated request, an earlier
 * violation and a stall. These need not be the cause, so no sentence says that they are. */
static uint32_t events_of_nodes(const struct run *r, const struct violation *v, struct key_event *out)
{
    uint32_t records, n = 0;
    const struct record *trace = sim_trace(r->sim, &records);
    if (!plan_is_opaque(&r->model))
        return 0;
    while (records-- > 0 && n < LOST_WRITES_MAX) {
        const struct record *e = &trace[records];
        if (e->at <= v->at && (e->verb == V_LOSES_WRITES || (e->verb == V_READS_DISK && e->line != 0)))
            out[n++] = (struct key_event){.at = e->at, .words = event_words(r, e), .follows_faults = true};
    }
    out[n] = key_event_of_repeat(r, v);
    n += out[n].words.n > 0 || out[n].words.failed;
    for (uint32_t i = 0; r->model.served != NULL && i < r->n_violations && &r->violation[i] != v; i++)
        if (run_counts(r, i) && stall_of_violation(r, &r->violation[i]).to == 0) {
            out[n++] = event_of_sentence(r->violation[i].at, PHRASE("first, it violates {}", outcome_violation(r, i)));
            break;
        }
    return n + key_events_of_stall(r, stall_of_violation(r, v), out + n);
}

uint32_t key_events_of(const struct run *r, uint32_t rule, struct key_event out[KEY_EVENTS_MAX])
{
    for (const struct violation *v = r->violation; v < r->violation + r->n_violations; v++)
        if (v->invariant == rule) {
            const uint32_t n = events_of_nodes(r, v, out);
            return n + events_of_violation(r, v, out + n);
        }
    const struct miss *m = outcome_false_always(r);
    *out = (struct key_event){.at = r->end_ns};
    if (rule == RULE_ALWAYS && m != NULL) {
        out->at = m->at;
        outcome_found(&out->words, r, m);
    } else if (rule == RULE_ERROR) {
        outcome_error(&out->words, NULL, r);
    } else if (rule == result_rule(run_of_result(r)->result.kind)) {
        out->words = result_sentence(run_of_result(r));
    }
    if (out->words.n == 0 && !out->words.failed)
        return 0;
    const struct key_event last = event_of_sentence(out->at, out->words);
    const uint32_t n = rule < INVARIANTS
                           ? events_of_nodes(r, &(struct violation){.at = last.at, .invariant = rule}, out)
                           : 0;
    out[n] = last;
    return n + 1;
}

/* A program's own `exit` or `power-off` is no fault. A restart follows a crash, which was counted if it was one. */
bool record_is_of_fault(const struct model_plan *p, const struct record *first, const struct record *e)
{
    return e->verb < V_RECEIVES && e->verb != V_RESTARTS && !(e > first && e[-1].verb == V_EXITS) &&
           !record_is_clean_exit(e) && !is_power_off(p, e);
}

/* Empty, unless the event gives a clock its offset at the start, within the bound of `may skew`. That is no fault. */
static struct text skew_words(const struct compiled *c, const struct record *e)
{
    const ns by = e->field[JUMPS_BY];
    for (uint16_t m = 0; e->verb == V_JUMPS && e->at == 0 && e->cause == 0 && m < c->sim.n_machines; m++)
        if (c->sim.machines[m].name == e->actor && llabs(by) <= skew_bound(c, m))
            return PHRASE("clock skew: the wall clock of {actor} starts {:duration} [?ahead|behind]", &c->sim, e,
                          (ns)llabs(by), by > 0);
    return PHRASE("");
}

uint32_t key_events_of_faults(const struct run *r, struct key_event *out, uint32_t room)
{
    uint32_t n, found = 0;
    const struct record *first = sim_trace(r->sim, &n);
    for (const struct record *e = first, *last = NULL; e < first + n && found < room; e++) {
        const bool begins = e->verb == V_CRASHES ? record_is_of_fault(&r->model, first, e)
                            : e->verb == V_LOSES ? e->line != 0
                                                 : fault_of_verb(e->verb) != NULL || e->verb == V_CALL_FAILS;
        if (!begins || line_is_echo(&r->c->sim, first, e) || broadcast_stop_of(r, e) != NULL ||
            (last != NULL && is_same_server_event(&r->model, last, e)))
            continue;
        last = e;
        out[found++] = (struct key_event){.at = e->at,
                                          .line = e->line,
                                          .words = PHRASE("[{}|fault: {}[{}]]", skew_words(r->c, e),
                                                          event_of(r, e).words, broadcast_words(r, e, false))};
    }
    return found;
}

static bool is_before(const struct key_event *a, const struct key_event *b)
{
    return a->at != b->at ? a->at < b->at : b->follows_faults && !a->follows_faults;
}

void key_events_sort(struct key_event *all, uint32_t n)
{
    for (uint32_t i = 1; i < n; i++)
        for (uint32_t k = i; k > 0 && is_before(&all[k], &all[k - 1]); k--) {
            const struct key_event later = all[k - 1];
            all[k - 1] = all[k];
            all[k] = later;
        }
}

/* Times are cut to milliseconds, or to a finer unit if two different times would look equal. */
void key_events_add(struct text *t, struct key_event *all, uint32_t n, int indent)
{
    key_events_sort(all, n);
    ns unit = NS_PER_MS;
    for (uint32_t i = 1; i < n; i++)
        while (unit > 1 && all[i].at != all[i - 1].at && all[i].at / unit == all[i - 1].at / unit)
            unit /= 1000;
    size_t width = 0;
    for (uint32_t i = 0; i < n; i++) {
        all[i].at -= all[i].at % unit;
        width = line_wider(width, all[i].at);
    }
    for (uint32_t i = 0; i < n; i++) {
        line_time(t, all[i].at, (size_t)indent + width);
        SAY(t, "  {}\n", all[i].words);
    }
}
