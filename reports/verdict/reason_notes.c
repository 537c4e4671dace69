/* SPDX-License-Identifier: MIT
 *
 * reason_notes.c - what a trace shows that breaks no rule, and that people want to know: two nodes that worked at
 * the same time, workers that never got to write, a side effect that no rule judges, a run that ended before
 * its loops did.
 *
 * read_all() goes through the trace once. It tracks the interval in which each thread works under each resource (the
 * events `acts` and `rests` begin and end a step), and how each thread ended. Intersecting intervals of two nodes are
 * an overlap:
 *
 *     w1 and w2 were both in the critical section of leader from 10.000s to 12.000s
 *
 * Then each note_ function tests for one situation. new_note() needs a free slot, so these notes must be made before
 * all others, and must fit into NOTES_MAX. reason.h defines the terms. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include <stdlib.h>

#include "model/judge/invariant.h"
#include "model/program/access.h"
#include "model/program/graph.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"
#include "reports/verdict/verdict.h"

#define NAMES_MAX 4
#define OVERLAPS_TOLD 3
#define EFFECTS_TOLD 3
static_assert(OVERLAPS_TOLD + EFFECTS_TOLD + 5 <= NOTES_MAX, "every note has room");

/* A thread's work under one grant: from the beginning of its first step to the end of its last. */
struct work {
    ns from, to; /* to: NS_NEVER while a step is under way */
    bool begun;
};

struct thread_seen {
    name_id error; /* of its last step that failed */
    bool failed, crashed, ended;
};

struct reading {
    struct reason *out;
    const struct run *r;
    const struct model_plan *p;
    const struct record *records;
    uint32_t n;
    struct judge_name *names;   /* indexed by name_id: what the name stands for */
    struct work *work;          /* [client][resource] */
    struct thread_seen *thread; /* by client */
    bool written;
};

static name_id node_of(const struct model_plan *p, uint32_t client)
{
    return p->sim->processes[p->sim->threads[p->clients[client].thread].process].name;
}

static struct text *new_note(const struct reading *k) { return &k->out->note[k->out->n_notes++]; }

/* --- two at once ------------------------------------------------------------------------------------------ */

static struct work *work_of(const struct reading *k, uint32_t client, uint32_t resource)
{
    return &k->work[client * n_resources(k->p) + resource];
}

/* Keeps only the first overlap of each resource, and extends it if it goes on. */
static void keep_overlap(struct reason *out, struct overlap o)
{
    struct overlap *known = out->overlap;
    while (known < out->overlap + out->n_overlaps && known->resource != o.resource)
        known++;
    if (known == out->overlap + out->n_overlaps)
        out->overlap[out->n_overlaps++] = o;
    else if (known->first == o.first && known->second == o.second && known->from == o.from && known->to < o.to)
        known->to = o.to;
}

static void step_ends(const struct reading *k, uint32_t client, uint16_t resource, ns at)
{
    struct work *mine = work_of(k, client, resource);
    if (mine->to != NS_NEVER)
        return;
    mine->to = at;
    if (has_several_holders(k->p, resource)) /* several holders are allowed, and the rules check how many */
        return;
    for (uint32_t i = 0; i < k->p->n_clients; i++) {
        const struct work *other = work_of(k, i, resource);
        if (!other->begun || other->to <= mine->from || at <= other->from || node_of(k->p, i) == node_of(k->p, client))
            continue;
        bool later = mine->from > other->from || (mine->from == other->from && client > i);
        keep_overlap(k->out,
                     (struct overlap){later ? mine->from : other->from, other->to < at ? other->to : at,
                                      node_of(k->p, later ? i : client), node_of(k->p, later ? client : i), resource});
    }
}

static void thread_ends(const struct reading *k, uint32_t client, ns at)
{
    for (uint32_t i = 0; i < n_resources(k->p); i++)
        step_ends(k, client, (uint16_t)i, at);
}

void reason_add_overlap(struct text *t, const struct run *r, const struct overlap *o)
{
    const struct model_plan *p = &r->c->model;
    bool job = is_job(p, o->resource) || is_queue_row(p, o->resource);
    SAY(t, "{:name} and {:name} [?both had the job|were both in the critical section of] {:name} ", p->sim, o->first,
        o->second, job, resource_name(p, o->resource));
    SAY(t, "[?at {:time}|from {:time} to {:time}]", o->from == o->to, o->from, o->from, o->to);
}

static bool is_about(const struct model_plan *p, const struct record *r, uint16_t resource)
{
    if (is_lock(p, resource))
        return r->actor == resource_name(p, resource);
    const struct value of = line_field(p->sim, r, "of");
    if (is_job(p, resource))
        return of.tag == TAG_TEXT && of.v == p->jobs[resource - p->n_locks].name;
    return of.tag == TAG_NAME && of.v == resource_name(p, resource);
}

/* How long the earlier holder had its lease, if that ran out before the overlap began; otherwise 0. */
static ns lease_before(const struct run *run, const struct overlap *o)
{
    uint32_t n;
    const struct record *first = sim_trace(run->sim, &n);
    ns granted = 0, lasted = 0;
    for (const struct record *r = first; r < first + n && r->at <= o->from; r++) {
        if ((r->verb != V_GRANTS && r->verb != V_LAPSES) || r->object != o->first ||
            !is_about(&run->c->model, r, o->resource))
            continue;
        granted = r->verb == V_GRANTS ? r->at : granted;
        lasted = r->at - granted;
    }
    return lasted;
}

struct text reason_calm_overlap(const struct reason *reason, const struct run *r, const struct record *fault)
{
    const bool has_no_faults = fault == NULL && r->c->sim.n_faults == 0 && r->c->n_random_lines == 0;
    struct text t = {0};
    for (const struct overlap *o = reason->overlap; t.n == 0 && o < reason->overlap + reason->n_overlaps; o++) {
        const bool is_before_faults = has_no_faults || (fault != NULL && o->from < fault->at);
        if (!is_before_faults || is_leadership(&r->model, o->resource))
            continue;
        const ns lease = lease_before(r, o);
        reason_add_overlap(&t, r, o);
        SAY(&t, "[?, without any fault][?: the lease of {:name} ran out after {:about}, before its work was done]",
            &r->c->sim, has_no_faults, lease > 0, o->first, lease);
    }
    return t;
}

/* --- the trace -------------------------------------------------------------------------------------------- */

/* Applies an event to every thread of a node. A grant begins a new interval of work, unless a step is under way. A
 * crash or restart ends all intervals. */
static void read_of_node(const struct reading *k, const struct record *r, name_id node)
{
    for (uint32_t i = 0; i < k->p->n_clients; i++) {
        if (node_of(k->p, i) != node)
            continue;
        if (r->verb == V_ACQUIRES || r->verb == V_GRANTS) {
            uint16_t resource = r->verb == V_ACQUIRES           ? k->names[r->object].lock
                                : r->tag[GRANTS_OF] == TAG_NAME ? k->names[r->field[GRANTS_OF]].lock
                                                                : NONE16;
            if (resource != NONE16)
                work_of(k, i, resource)->begun = work_of(k, i, resource)->to == NS_NEVER;
            continue;
        }
        thread_ends(k, i, r->at);
        k->thread[i] = (struct thread_seen){.crashed = r->verb == V_CRASHES};
    }
}

/* Whether the thread's step fails at the instant at which it wakes from this pause or suspension. */
static bool fails_on_waking(const struct reading *k, const struct record *freeze, name_id thread)
{
    const struct record *wake = NULL;
    for (const struct record *r = freeze; r < k->records + k->n && (wake == NULL || r->at == wake->at); r++) {
        if (wake == NULL && r->verb == V_RESUMES && r->actor == freeze->actor)
            wake = r;
        else if (r->actor == thread && (r->verb == V_FAILED || r->verb == V_RESTS))
            return wake != NULL && r->verb == V_FAILED;
    }
    return false;
}

/* If a thread fails on waking, its work ended when it was frozen, so the pause is no overlap. */
static void read_freeze(const struct reading *k, const struct record *r)
{
    const struct sim_plan *plan = k->p->sim;
    for (uint32_t i = 0; i < k->p->n_clients; i++) {
        const struct thread_plan *thread = &plan->threads[k->p->clients[i].thread];
        const struct process_plan *process = &plan->processes[thread->process];
        bool hit = r->verb == V_SUSPENDS ? r->actor == plan->machines[process->machine].name
                                         : r->actor == process->name || r->actor == thread->alone;
        if (hit && fails_on_waking(k, r, thread->name))
            thread_ends(k, i, r->at);
    }
}

static void read_record(struct reading *k, const struct record *r)
{
    uint16_t client = k->names[r->actor].client;
    switch (r->verb) {
    case V_ACTS: {
        struct work *w = work_of(k, client, k->names[r->object].lock);
        *w = (struct work){w->begun ? w->from : r->at, NS_NEVER, true};
        break;
    }
    case V_RESTS: step_ends(k, client, k->names[r->object].lock, r->at); break;
    case V_ACQUIRES: read_of_node(k, r, node_of(k->p, client)); break;
    case V_GRANTS: read_of_node(k, r, r->object); break; /* a row can be given to a node that did not ask */
    case V_PAUSES:
    case V_SUSPENDS: read_freeze(k, r); break;
    case V_CRASHES:
    case V_RESTARTS: read_of_node(k, r, r->actor); break;
    case V_FAILED: k->thread[client] = (struct thread_seen){.error = r->object, .failed = true}; break;
    case V_ENDS: k->thread[client].ended = true; break;
    case V_SETS: k->written = k->written || k->names[r->object].data != NONE16; break;
    case V_SERVES:
    case V_COMMITS:
    case V_REMOVES:
    case V_ERASES:
    case V_FINISHES:
    case V_EFFECTS: k->written = true; break;
    default: break;
    }
}

/* --- notes ------------------------------------------------------------------------------------------------ */

static bool writes(const struct model_plan *p, const struct instr *k)
{
    return step_changes_user_data(p, k) || k->op == OP_COMPLETE;
}

/* Whether k is the last instruction of a `repeat every` loop that does more than wait and reap. */
static bool repeats_work(const struct model_plan *p, const struct instr *k)
{
    for (uint32_t i = k->jump; step_awaits_round(k) && &p->code[i] < k; i++)
        if (step_is(&p->code[i], CHANGES_DATA | ON_ROW | CHANGES_QUEUE | ASKS_FOR_GRANT))
            return true;
    return false;
}

static bool has_step(const struct model_plan *p, uint32_t client,
                     bool (*is)(const struct model_plan *, const struct instr *))
{
    uint32_t end = p->clients[client].keeps_for == NONE16 ? program_end(p, client) : 0;
    for (uint32_t pc = p->clients[client].code; pc < end; pc++)
        if (is(p, &p->code[pc]))
            return true;
    return false;
}

static void note_nothing_written(const struct reading *k)
{
    name_id who[NAMES_MAX + 1], error = NONE16;
    uint32_t n = 0;
    bool all_handled = true;
    for (uint32_t i = 0; i < k->p->n_clients && !k->written; i++) {
        const struct thread_seen *seen = &k->thread[i];
        if (!has_step(k->p, i, writes))
            continue;
        if (!seen->failed && !seen->crashed)
            return;
        error = seen->failed && (n == 0 || error == seen->error) ? seen->error : NONE16;
        all_handled = all_handled && !seen->crashed && query_died_at(k->r->sim, (uint16_t)i) == NULL;
        if (n <= NAMES_MAX)
            who[n++] = k->p->sim->threads[k->p->clients[i].thread].name;
    }
    if (n == 0)
        return;
    k->out->stopped_early = true;
    struct text *t = new_note(k);
    line_names(t, k->p->sim, who, n, NAMES_MAX);
    if (all_handled)
        SAY(t, " wrote nothing, after handling [the error {:name}|errors]", k->p->sim, error);
    else
        SAY(t, " {} stopped early[ by {:name}], and nothing was written",
            n == 1   ? "was"
            : n == 2 ? "were both"
                     : "were all",
            k->p->sim, error);
    if (error == k->p->error_name[ERR_LEASE_LOST])
        SAY(t,
            "; if your workers would carry on, [?run it `--without all`|do not say `with lease-check` or `with "
            "stop-on-loss`]",
            k->p->language < 2);
}

/* Whether effect-once cannot match this side effect with another node's, because it has neither a job nor a stable
 * key. */
static bool is_unjudged(const struct record *r)
{
    return r->verb == V_EFFECTS && r->tag[EFFECTS_JOB] == TAG_NONE &&
           (r->tag[EFFECTS_KEY] == TAG_NONE || r->tag[EFFECTS_VARIES] != TAG_NONE ||
            r->tag[EFFECTS_ATTEMPT] != TAG_NONE);
}

static bool is_counted(const struct run *r, name_id effect)
{
    for (uint32_t i = 0; i < r->c->n_expectations && r->plain; i++)
        if (r->c->expectations[i].what == EXPECT_EFFECT && r->c->expectations[i].text == effect)
            return true;
    const struct model_plan *p = &r->c->model;
    for (uint32_t i = 0; i < p->n_exprs; i++) {
        const struct fact *f = p->exprs[i].code == EX_FACT ? &p->facts[p->exprs[i].arg] : NULL;
        if (f != NULL && f->kind == FACT_EFFECTS && f->pattern.value[0] == effect)
            return true;
    }
    return false;
}

static void note_effect(const struct reading *k, name_id effect)
{
    const struct record *first[2];
    const char *name = line_name(k->p->sim, effect);
    uint32_t n = 0;
    for (const struct record *r = k->records; r < k->records + k->n; r++)
        if (r->field[EFFECTS_VALUE] == effect && is_unjudged(r) && n++ < 2)
            first[n - 1] = r;
    if (n < 2 || is_counted(k->r, effect))
        return;
    struct text *t = new_note(k);
    SAY(t, "{:quoted} happened [?twice|{} times] ({actor} at {at}, {b.actor} at {b.at}[?, ...]), ", name, n == 2, n,
        k->p->sim, first[0], first[1], n > 2);
    SAY(t,
        "and no rule judges it without a key that stays the same; to check that it happens once, "
        "write `effect {:quoted} key \"once\"`[? in a case [?`without effect-key`|that is not `with effect-key`]]",
        name, gate_on_for(k->p, GATE_EFFECT_KEY, NONE16), k->p->language < 2);
}

static void note_effects(const struct reading *k)
{
    const struct instr *code = k->p->code;
    uint32_t most = k->out->n_notes + EFFECTS_TOLD;
    for (uint32_t i = 0; i < k->p->n_code && k->out->n_notes < most; i++) {
        uint32_t same = 0;
        while (step_is(&code[i], HAS_SIDE_EFFECT) && code[same].text != code[i].text)
            same++;
        if (step_is(&code[i], HAS_SIDE_EFFECT) && same == i)
            note_effect(k, code[i].text);
    }
}

/* Notes that the run ended although a thread had a round due: `until` keeps only the loops of main programs going.
 * Returns whether it added the note. */
static bool note_round_due(const struct reading *k, uint16_t client)
{
    const struct sim_plan *plan = k->p->sim;
    ns wait = 0, end = k->r->end_ns;
    const struct instr *loop = plan->horizon == NS_NEVER ? NULL : query_next_round(k->r->sim, client, &wait);
    if (loop == NULL || loop->origin != 0 || !repeats_work(k->p, loop) || wait > plan->horizon - end)
        return false;
    SAY(new_note(k),
        "the run ended at {:time}, though {:name} had a round due at {:time}, before `until`: the `repeat every` of a "
        "thread does not keep a run going; to see more, write `until {:duration} exactly`",
        end, plan, plan->threads[k->p->clients[client].thread].name, end + wait, plan->horizon);
    return true;
}

static void note_early_end(const struct reading *k)
{
    const struct sim_plan *plan = k->p->sim;
    for (uint32_t i = 0; i < k->p->n_clients && k->r->end == END_IDLE && !k->p->endless; i++) {
        bool is_main = plan->threads[k->p->clients[i].thread].name == node_of(k->p, i);
        if (!is_main && note_round_due(k, (uint16_t)i))
            return;
        if (!is_main || k->thread[i].ended || k->thread[i].crashed || !has_step(k->p, i, repeats_work))
            continue;
        if (plan->horizon != NS_NEVER && k->r->end_ns >= plan->horizon)
            return;
        struct text *t = new_note(k);
        SAY(t,
            "the run ended at {:time}, because the `repeat every` of {:shown} does not keep it going; to see more, "
            "write "
            "`until {:duration} exactly`",
            k->r->end_ns, line_name(plan, node_of(k->p, i)),
            plan->horizon != NS_NEVER ? plan->horizon : (k->r->end_ns / (600 * NS_PER_S) + 1) * 600 * NS_PER_S);
        return;
    }
}

/* Many tables keep when a row was taken, and their sweepers add the timeout. The rules then see no lease at all. */
static void note_no_lease(const struct reading *k)
{
    for (uint32_t i = 0; i < k->r->n_violations && k->p->sim->clocks_are_read != 0; i++) {
        const struct violation *v = &k->r->violation[i];
        uint16_t table = k->names[k->records[v->record - 1].actor].table;
        bool taken = v->invariant == INV_OWNER_COMPLETES || v->invariant == INV_OWNER_RELEASES ||
                     v->invariant == INV_SINGLE_GRANT || v->invariant == INV_SINGLE_CLAIM;
        if (!taken || table == NONE16 || k->p->tables[table].until != NONE16 || k->p->tables[table].alive != NONE32)
            continue;
        struct text *t = new_note(k);
        SAY(t,
            "the rules see no lease, because the `as` line of {:shown} names no `until` column; if you take rows back "
            "after a timeout, set a column to `now + TIMEOUT` and name it there",
            line_name(k->p->sim, k->p->tables[table].name));
        return;
    }
}

static void note_no_token(const struct reading *k)
{
    for (uint32_t i = 0; i < k->r->n_violations && gate_on_for(k->p, GATE_STORE_TOKEN, NONE16); i++) {
        const struct record *write = &k->records[k->r->violation[i].record - 1];
        bool in_store = write->verb == V_COMMITS || write->verb == V_REMOVES;
        if (k->r->violation[i].invariant == INV_NO_STALE_WRITE && in_store &&
            write->tag[write->verb == V_COMMITS ? COMMITS_TOKEN : REMOVES_TOKEN] == TAG_NONE)
            SAY(new_note(k),
                "store-token is on, but it cannot help: this write carries no fencing token"
                "[?; a leader gets one with `lead term N`]",
                k->p->leadership != 0);
    }
}

static bool needs_row_or_session(const struct instr *step)
{
    return step->op == OP_KEEP_SESSION || (step->statement != NONE32 && step->job_var != NONE16);
}

static void note_empty_variable(const struct reading *k)
{
    for (const struct record *r = k->records; r < k->records + k->n; r++) {
        if (r->verb != V_FAILED || r->object != k->p->error_name[ERR_NOT_HOLDER])
            continue;
        for (const struct instr *step = k->p->code; step < k->p->code + k->p->n_code; step++) {
            if (step->line != r->line || step->origin != 0 || !needs_row_or_session(step))
                continue;
            struct text *t = new_note(k);
            SAY(t, "{:name} failed with not-holder in line {}, because {}", k->p->sim, r->actor, r->line,
                step_is(step, ON_SESSION) ? "the session is not open"
                                          : "the variable holds no row; a refused step leaves `none` after `as`");
            return;
        }
    }
}

static void read_all(struct reading *k)
{
    judge_prepare(&k->p->roster, k->names);
    for (uint32_t i = 0; i < k->n; i++)
        read_record(k, &k->records[i]);
    for (uint32_t i = 0; i < k->p->n_clients; i++)
        thread_ends(k, i, k->r->end_ns);
    bool holds = outcome_verdict(k->r) == VERDICT_HOLDS; /* then the first overlap is part of the sentence */
    for (uint32_t i = holds; i < k->out->n_overlaps && i < OVERLAPS_TOLD; i++)
        reason_add_overlap(new_note(k), k->r, &k->out->overlap[i]);
    k->out->n_details = k->out->n_notes;
    note_nothing_written(k);
    note_empty_variable(k);
    note_effects(k);
    note_no_token(k);
    if (lock_is_assumed(query_left_out(k->r->sim)))
        *new_note(k) = left_out_text(k->p, query_left_out(k->r->sim));
    if (holds)
        note_early_end(k);
    else
        note_no_lease(k);
}

void reason_read_trace(struct reason *out, const struct run *r)
{
    const struct model_plan *p = &r->c->model;
    struct reading k = {.out = out, .r = r, .p = p};
    k.records = sim_trace(r->sim, &k.n);
    k.names = calloc(p->sim->names->n, sizeof *k.names);
    k.work = calloc((size_t)p->n_clients * n_resources(p) + 1, sizeof *k.work);
    k.thread = calloc(p->n_clients + 1, sizeof *k.thread);
    out->failed = k.names == NULL || k.work == NULL || k.thread == NULL;
    if (!out->failed)
        read_all(&k);
    free(k.names);
    free(k.work);
    free(k.thread);
}
