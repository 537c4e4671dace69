/* SPDX-License-Identifier: MIT
 *
 * reason.c - finds the safeguards ("gates") that made a run hold, and words the sentence "holds, because ...".
 *
 * The method is counterfactual replay. reason.h has an example and defines the terms.
 *
 *  1. find_stops() replays the run with asides, and collects the "stops": the steps that each gate refused.
 *  2. try_gates() replays it without each candidate gate. The gate is "decisive" if the run then breaks. If the run has
 *     faults, it must break after the first fault, and the gate must not have made all its stops before that fault.
 *  3. write_sentence() says "because" only of a decisive gate, and prefers a gate that protects data. Without a
 *     decisive gate it says "after", and only reports what was refused.
 */
#include "reports/verdict/reason.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/split_brain.h"
#include "model/tables/statement.h"
#include "model/world/gate.h"
#include "reports/text/json.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/caveat_words.h"
#include "reports/verdict/key_events.h"
#include "reports/verdict/split_brain_words.h"
#include "scenarios/src/analysis/needed.h"

#define NAMES_MAX 3             /* in one clause */
#define REPLAYED_EVENTS 1000000 /* the budget for all replays of one run */
#define RACE_GATES (UINT32_C(1) << GATE_ATOMIC_CHECK | UINT32_C(1) << GATE_ATOMIC_CLAIM)

/* What a gate did. {who} stands for the nodes that it concerned. */
static const char *const gate_did[GATES] = {
    [GATE_STORE_TOKEN] = "the store refused the late write of {who}",
    [GATE_ATOMIC_CHECK] = "the server checked the write of {who} at the moment of writing, and refused it",
    [GATE_LASTING_FENCE] = "the store remembered the highest token after a delete",
    [GATE_STRICT_MAJORITY] = "{who} got no majority of the voters",
    [GATE_DURABLE_GRANT] = "the service remembered its grants across a crash",
    [GATE_MONOTONIC_TOKEN] = "the token counter did not start again",
    [GATE_FRESH_IDENTITY] = "the service told {who} from another process of the same name",
    [GATE_RELEASE_TOKEN] = "the lock refused the late release or renewal of {who}",
    [GATE_DRAIN_FIRST] = "the lock was not passed on while {who} could still be working",
    [GATE_FENCE_FIRST] = "the old primary was stopped first",
    [GATE_LEASE_CHECK] = "{who} checked the lease, found it over and stopped",
    [GATE_SAFE_CLOCK] = "the lease was measured on a clock that neither jumps nor stops",
    [GATE_ONE_CLOCK] = "the service went by its own clock, not by the timestamp of {who}",
    [GATE_STOP_ON_LOSS] = "{who} stopped when the lease could not be renewed",
    [GATE_ATOMIC_CLAIM] = "the queue did not give {who} a job that another had just taken",
    [GATE_HEARTBEAT_TOKEN] = "the queue refused the late heartbeat of {who}",
    [GATE_COMPLETE_TOKEN] = "the queue refused the late result of {who}",
    [GATE_VERDICT_TOKEN] = "the queue refused an outdated request of {who} to put a job back",
    [GATE_LEASE_COVERS_WORK] = "heartbeats extended the lease while {who} worked",
    [GATE_EFFECT_KEY] = "the receiver dropped the repeated side effect of {who}",
};

struct stop {
    const char *did; /* the template for what happened; NULL: nothing was stopped */
    uint32_t line;   /* of the step whose own condition failed; 0: a built-in gate stopped it */
    uint32_t n;
    struct record first;
    name_id node[NAMES_MAX + 1];
};

struct stops {
    struct stop gate[GATES_MAX];
    struct stop own;            /* by a condition of the file that no gate marks */
    uint32_t decisive;          /* gates without which a rule breaks */
    uint32_t harmful;           /* of these, the ones without which data suffers, or a rule of the file breaks */
    uint32_t early;             /* gates that stopped something before the first fault */
    const struct record *fault; /* the first; NULL: none */
    uint64_t events_left;
    struct failover failover;
};

/* --- what was stopped ------------------------------------------------------------------------------------ */

/* The node that a thread or process of this name belongs to; NONE16: it runs no program. */
static name_id node_named(const struct model_plan *p, name_id name)
{
    for (uint32_t i = 0; i < p->n_clients; i++) {
        const struct thread_plan *thread = &p->sim->threads[p->clients[i].thread];
        name_id node = p->sim->processes[thread->process].name;
        if (name == thread->name || name == node)
            return node;
    }
    return NONE16;
}

static void add_stop(struct stop *stop, const struct model_plan *p, const struct record *r, const char *did)
{
    uint32_t line = r->verb == V_FAILED ? r->line : 0;
    if (stop->did == NULL)
        *stop = (struct stop){.did = did, .line = line, .first = *r};
    if (stop->did != did || stop->line != line || stop->n > NAMES_MAX)
        return;
    name_id node = node_named(p, r->object);
    node = node != NONE16 ? node : node_named(p, r->actor);
    for (uint32_t i = 0; i < stop->n; i++)
        if (stop->node[i] == node)
            return;
    if (node != NONE16)
        stop->node[stop->n++] = node;
}

/* The table's refusal that made a step fail. NULL: something else did. */
static const struct record *refusal_of(const struct record *first, const struct record *failed)
{
    for (const struct record *r = failed; r-- > first;) {
        if (r->verb == V_REFUSES && r->object == failed->actor)
            return r;
        if (r->actor == failed->actor && (r->verb == V_FAILED || r->verb == V_REQUIRES || r->verb == V_TAKES))
            break;
    }
    return NULL;
}

/* Whether the failed step r was a write that its own condition refused. A claim that finds nothing does not count,
 * nor does a clean-up of expired rows: only a condition that uses a value of the client (EX_CAPTURE) guards against
 * a late write. */
static bool held_back(const struct model_plan *p, const struct record *first, const struct record *r)
{
    for (uint32_t i = 0; i < p->n_code && r->object == p->error_name[ERR_REFUSED]; i++) {
        const struct instr *k = &p->code[i];
        if (k->line != r->line || k->statement == NONE32 || statement_claims(p, k) ||
            !needed_made_refusal(p, k, refusal_of(first, r)))
            continue;
        for (uint32_t op = p->statements[k->statement].where; op != NONE32 && p->exprs[op].code != EX_END; op++)
            if (p->exprs[op].code == EX_CAPTURE)
                return true;
        return p->tables[k->table].kind == TABLE_PLAIN;
    }
    return r->object == p->error_name[ERR_CONFLICT];
}

static const char by_condition[] = "a condition refused a step of {who}";

/* Why a table answered `conflict`. The rollback event has the reason; a statement outside a transaction has no
 * rollback. */
static const char *table_conflict(const struct model_plan *p, const struct record *first, const struct record *failed)
{
    for (const struct record *r = failed; r > first && (r->verb != V_REFUSES || r->object != failed->actor); r--) {
        if (r->verb != V_UNDOES || r->object != failed->actor)
            continue;
        const char *why = line_name(p->sim, (name_id)r->field[UNDOES_WHY]);
        if (strcmp(why, "deadlock") == 0)
            return "the database ended a deadlock by rolling back the transaction of {who}";
        if (strcmp(why, "changed") == 0)
            return "the database refused {who} a row that had changed during the transaction";
    }
    return "a locked row stopped a step of {who}";
}

static const char *why_failed(const struct model_plan *p, const struct record *first, const struct record *r)
{
    for (const struct instr *k = p->code; k < p->code + p->n_code && p->n_transactions > 0; k++) {
        if (k->line != r->line || k->statement == NONE32)
            continue;
        if (r->object == p->error_name[ERR_CONFLICT])
            return table_conflict(p, first, r);
        if (r->object == p->error_name[ERR_REFUSED] && instr_locked_mode(k) == LOCKED_SKIP)
            return "{who} skipped locked rows and found no row to take";
    }
    return by_condition;
}

/* Whether a fault has stepped the wall clock of the service that wrote this record. */
static bool own_wall_has_moved(const struct record *first, const struct record *r)
{
    for (const struct record *q = first; q < r; q++)
        if (q->verb == V_JUMPS && q->actor == r->actor)
            return true;
    return false;
}

static void read_stops(struct stops *out, const struct scenario *s, const struct run *asked, struct poller *threads)
{
    const struct model_plan *p = &asked->c->model;
    uint32_t n;
    const struct record *first = sim_trace(asked->sim, &n);
    bool is_early = out->fault != NULL;
    for (const struct record *r = first; r < first + n; r++) {
        is_early = is_early && !record_is_of_fault(p, first, r);
        if (needed_is_poll(threads, p, r) || (r->verb != V_GUARDS && r->verb != V_FAILED))
            continue;
        uint32_t gates = needed_at(s, p, r);
        if (is_early) {
            out->early |= gates;
            continue;
        }
        bool bare = r->verb == V_GUARDS && (uint64_t)r->field[GUARDS_FAILS] == conjunct_bit(C_TOKEN_CARRIED, true);
        for (uint32_t g = 0; gates >> g != 0; g++)
            if (gates >> g & 1)
                add_stop(&out->gate[g], p, r,
                         r->verb == V_FAILED ? why_failed(p, first, r)
                         : bare              ? "the store refused a write of {who} that had no token"
                         : g == GATE_ONE_CLOCK && own_wall_has_moved(first, r)
                             ? "the service timed the lease on a clock that does not jump, and not on its wall clock"
                             : gate_did[g]);
        if (r->verb == V_FAILED && held_back(p, first, r))
            add_stop(&out->own, p, r, why_failed(p, first, r));
    }
}

/* Whether the replay `again` breaks a rule at or after `from`, or does harm that the original run r did not. */
static bool breaks_from(const struct run *again, const struct run *r, ns from)
{
    for (uint32_t i = 0; i < again->n_violations; i++)
        if (run_counts(again, i) && again->violation[i].at >= from)
            return true;
    return again->verdict == VERDICT_HOLDS && again->judgement.severity == SEVERITY_HARM &&
           r->judgement.severity != SEVERITY_HARM;
}

/* Plays the case without one gate, to see whether the verdict rests on it. */
static void try_without(struct reason *out, struct stops *stops, const struct scenario *s, const struct run *r,
                        uint32_t gate)
{
    uint32_t bit = UINT32_C(1) << gate;
    uint64_t most = 20 * r->events + 10000; /* without the gate, the run may never end */
    if (most > stops->events_left)
        most = stops->events_left;
    struct run *again = REPLAY(CASE_NAMED(s, r->c->name, .without = r->c->without | bit, .put_back = r->c->put_back),
                               .end = ENDS_BY_EVENT(most), .reads.what = FOR_DIGEST, .no_memory = &out->failed);
    if (again != NULL) {
        const bool only_early = stops->early & bit && stops->gate[gate].did == NULL;
        const bool stopped = only_early || stops->gate[gate].did != NULL;
        stops->events_left -= again->events < most ? again->events : most;
        if (!only_early && breaks_from(again, r, stops->fault == NULL ? 0 : stops->fault->at))
            stops->decisive |= bit;
        if (stops->decisive & bit && again->judgement.damage & ~ALWAYS_WANTED)
            stops->harmful |= bit;
        if (again->verdict == VERDICT_VIOLATES || stops->decisive & bit || (stopped && again->digest != r->digest))
            out->gates |= bit;
    }
    run_free(again);
}

static void find_stops(struct reason *out, struct stops *stops, const struct scenario *s, const struct run *r)
{
    uint32_t n;
    const struct record *first = sim_trace(r->sim, &n);
    for (uint32_t i = 0; i < n && stops->fault == NULL; i++)
        if (record_is_of_fault(&r->c->model, first, &first[i]))
            stops->fault = &first[i];
    if (r->events > REPLAYED_EVENTS / 4) /* too few gates could be tried */
        return;
    stops->events_left = REPLAYED_EVENTS - r->events;
    const uint32_t room = n + 4 * (uint32_t)r->events + SHORT_TRACE; /* asides must not use up `limit records` */
    struct run *asked = REPLAY(CASE_COMPILED(r->c), .end = ENDS_BY_RECORD(room),
                               .reads = {.what = FOR_EVENTS, .more = SIM_ASIDES, .events = r->events});
    struct poller *threads = calloc(r->model.n_clients + 1, sizeof *threads);
    out->failed = out->failed || asked == NULL || threads == NULL;
    if (asked != NULL && threads != NULL) {
        read_stops(stops, s, asked, threads);
        reason_note_check(out, asked);
    }
    free(threads);
    run_free(asked);
}

static void try_gates(struct reason *out, struct stops *stops, const struct scenario *s, const struct run *r)
{
    uint32_t marked = scenario_gates_marked(s, 0) & ~r->c->model.removed;
    for (uint32_t g = 0; g < GATES_MAX && stops->events_left > r->events; g++)
        if (stops->gate[g].did != NULL || (marked | stops->early) >> g & 1)
            try_without(out, stops, s, r, g);
    /* These two gates act in nearly every failover, but most runs hold without them. Keep them only if decisive. */
    if (r->model.n_replicas > 0)
        out->gates &= stops->decisive | ~(UINT32_C(1) << GATE_FENCE_FIRST | UINT32_C(1) << GATE_DURABLE_GRANT);
}

/* --- the sentence ---------------------------------------------------------------------------------------- */

static void add_clause(struct text *t, const struct sim_plan *plan, const struct stop *stop)
{
    struct text who = {0};
    line_names(&who, plan, stop->node, stop->n, NAMES_MAX);
    SAY(t, stop->did != NULL ? stop->did : "the file's own lines prevented a failure",
        NAMED("who", PHRASE("[{}|a worker]", who)));
    SAY(t, "[? in line {}]", stop->line > 0, stop->line);
}

/* Chooses the gate that the sentence names. Every ordinary race needs the RACE_GATES, so they come last. */
static uint32_t leading_gate(uint32_t gates)
{
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (gates >> g & 1 && g != GATE_ATOMIC_CHECK && g != GATE_ATOMIC_CLAIM)
            return g;
    return gates >> GATE_ATOMIC_CLAIM & 1 ? GATE_ATOMIC_CLAIM : GATE_ATOMIC_CHECK;
}

struct text reason_gate_names(const struct scenario *s, uint32_t gates)
{
    struct text names = {0};
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (gates >> g & 1)
            SAY(&names, "[?, ]{}", names.n > 0, scenario_gate_name(s, g));
    return names;
}

static void add_gates(struct reason *out, const struct scenario *s, const struct sim_plan *plan,
                      const struct stops *stops, uint32_t gates)
{
    struct text *t = &out->sentence;
    uint32_t lead = leading_gate(stops->harmful & ~RACE_GATES ? stops->harmful : gates);
    text_add(t, stops->decisive != 0 ? ", because " : ", after ");
    if (lead >= GATES && stops->decisive != 0)
        text_shown(t, scenario_gate_text(s, lead));
    else if (lead == GATE_FENCE_FIRST)
        SAY(t, "[{}|{}]", reason_fencing(&stops->failover), gate_did[lead]);
    else
        add_clause(t, plan, &stops->gate[lead]);
    if (stops->decisive != 0 && stops->gate[lead].did == gate_did[GATE_STORE_TOKEN])
        SAY(&out->proved, "{:moment}  {actor} refuses the write of {object} (store-token)", plan,
            &stops->gate[lead].first, stops->gate[lead].first.at);
    else if (stops->decisive != 0 && !t->failed)
        SAY(&out->proved, "{} ({})", text_c(t) + strlen("holds, "), scenario_gate_name(s, lead));
    SAY(t, " ({}[; the run also relied on {}])", scenario_gate_name(s, lead),
        reason_gate_names(s, stops->decisive & ~(UINT32_C(1) << lead)));
}

static void write_sentence(struct reason *out, const struct stops *stops, const struct outcome_file *f,
                           const struct run *r)
{
    struct text *t = &out->sentence;
    SAY(&out->proved, "[but {}]", reason_undecided(&stops->failover, r));
    SAY(&out->proved, "[[?, ]but this run is undecided: {}]", out->proved.n > 0, mishap_text(query_mishaps(r->sim)));
    SAY(t, "holds[, {}]", &out->proved);
    if (t->n > strlen("holds") || run_unjudged(r) >> CAVEAT_NO_WORKER & 1)
        return;
    uint32_t refusing = 0;
    for (uint32_t g = 0; g < GATES_MAX; g++)
        if (stops->gate[g].did != NULL)
            refusing |= out->gates & ~RACE_GATES & UINT32_C(1) << g;
    /* Any two rivals need the RACE_GATES, whatever else saves the run. They are its reason only if the file asks. */
    const bool is_about_race = stops->decisive & (scenario_gates_switched(f->scenario) | r->c->put_back);
    if (stops->decisive & ~RACE_GATES || (is_about_race && stops->own.did == NULL)) {
        add_gates(out, f->scenario, &r->c->sim, stops, stops->decisive);
    } else if (refusing != 0 && stops->decisive == 0 && out->calm_overlap.n == 0) {
        add_gates(out, f->scenario, &r->c->sim, stops, refusing);
    } else if (stops->own.did != NULL) {
        text_add(t, ", after ");
        add_clause(t, &r->c->sim, &stops->own);
        SAY(t, "[ (the run also relied on {})]", reason_gate_names(f->scenario, stops->decisive));
    } else if (r->model.n_replicas > 0) {
        SAY(t, "[; {}]", reason_failover(&stops->failover));
    }
    SAY(t, "[, but {}]", two_leaders_clause(r));
    if (out->n_overlaps == 0)
        return;
    text_add(t, ", but ");
    reason_add_overlap(t, r, &out->overlap[0]);
}

void reason_make(struct reason *out, const struct outcome_file *f, const struct run *r)
{
    struct stops stops = {0};
    memset(out, 0, sizeof *out);
    if (r->verdict == VERDICT_ERROR || !(r->options & SIM_KEEP_TRACE))
        reason_note_result(out, r);
    if (r->verdict == VERDICT_ERROR)
        return;
    if (!(r->options & SIM_KEEP_TRACE)) {
        SAY(&out->proved, "the run is too long to keep its trace");
        SAY(&out->sentence, "holds; {}, so no reason is given, and its result is not compared", &out->proved);
        return;
    }
    reason_read_trace(out, r);
    reason_note_unused(out, r);
    reason_note_result(out, r);
    bool holds = outcome_verdict(r) == VERDICT_HOLDS;
    if (holds || reason_checks_are_off(&r->model))
        find_stops(out, &stops, f->scenario, r);
    if (!holds) {
        struct text overlap = stopped_clock_clause(holder_with_stopped_clock(f->scenario, r));
        if (overlap.n > 0)
            reason_add_note(out, overlap);
        else
            text_done(&out->sentence, &overlap);
        reason_note_dead(out, r, false);
        return;
    }
    try_gates(out, &stops, f->scenario, r);
    if (!(stops.decisive & scenario_gates_switched(f->scenario))) /* else the file shows a safeguard at work */
        out->calm_overlap = reason_calm_overlap(out, r, stops.fault);
    /* If a safeguard acted, a program that was stopped or still waits at `until` is expected, and needs no note. */
    bool unexplained = out->gates == 0 && stops.own.did == NULL;
    if (unexplained || r->end == END_IDLE)
        reason_note_waiting(out, r);
    reason_note_dead(out, r, (unexplained && !out->stopped_early) || run_unjudged(r) >> CAVEAT_NO_WORKER & 1);
    reason_note_unjudged(out, r);
    reason_note_lacking(out, f->scenario, r);
    reason_note_harm(out, r);
    struct arena arena = {0};
    failover_read(&stops.failover, r, NULL, &arena);
    out->failed = out->failed || arena.failed;
    if (r->model.n_replicas > 0 && !arena.failed)
        reason_note_replicas(out, &stops.failover, r);
    if (!arena.failed)
        write_sentence(out, &stops, f, r);
    arena_free(&arena);
}

void reason_done(struct text *t, struct reason *reason)
{
    t->failed = t->failed || reason->failed;
    text_done(t, &reason->sentence);
    text_done(t, &reason->proved);
    text_done(t, &reason->calm_overlap);
    for (uint32_t i = 0; i < reason->n_notes; i++)
        text_done(t, &reason->note[i]);
}

/* --- JSON ------------------------------------------------------------------------------------------------ */

static void json_overlap(struct text *t, const struct model_plan *p, const struct overlap *o)
{
    text_comma(t);
    text_add(t, "{\"nodes\":[");
    line_json_name(t, p, o->first);
    text_char(t, ',');
    line_json_name(t, p, o->second);
    text_char(t, ']');
    text_key(t, "resource");
    line_json_name(t, p, resource_name(p, o->resource));
    JSON_FIELDS(t, "from_ns", o->from, "to_ns", o->to);
    text_char(t, '}');
}

void reason_json(struct text *t, const struct outcome_file *f, const struct run *r)
{
    struct reason reason;
    reason_make(&reason, f, r);
    text_key_text(t, "severity", severity_name[r->judgement.severity]);
    excuses_json(t, excused_any(run_of_result(r)->model.excused));
    text_key_text(t, "reason", reason.sentence.n > 0 ? text_c(&reason.sentence) : NULL);
    text_add(t, ",\"rests_on\":[");
    for (uint32_t g = 0; g < GATES_MAX; g++) {
        if (!(reason.gates >> g & 1))
            continue;
        JSON_ITEMS(t, scenario_gate_name(f->scenario, g));
    }
    text_add(t, "],\"at_once\":[");
    for (uint32_t i = 0; i < reason.n_overlaps; i++)
        json_overlap(t, &r->c->model, &reason.overlap[i]);
    text_add(t, "],\"notes\":[");
    for (uint32_t i = 0; i < reason.n_notes; i++) {
        JSON_ITEMS(t, text_c(&reason.note[i]));
    }
    text_char(t, ']');
    reason_done(t, &reason);
}
