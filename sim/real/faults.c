/* SPDX-License-Identifier: MIT
 *
 * faults.c - when the faults of a run begin and end, and what they do.
 *
 * A fault that waits for a request stops the thread at its `send`. If the network held the request instead, the
 * client's own timeout would fire, which a real pause does not cause.
 *
 * Each fault of the plan has a fault_state. Its `begins` is set from the plan, or by faults_see() when the triggering
 * event comes. faults_apply() begins and ends the faults that are due. Faults can overlap, so it then recomputes the
 * paused nodes and the cut links from all active faults. A drop or delay stays active until it meets its message.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT

static struct fault_state {
    ns begins, ends;           /* NS_NEVER: not scheduled */
    uint32_t events, messages; /* the matching events and messages so far */
    uint32_t nodes;            /* the nodes that it still affects; a later crash takes a node out of this set */
    uint32_t primary;          /* FAILOVER: the primary that it replaces */
    struct process *process;   /* NULL: it hits whole nodes */
    bool is_on;
} states[REAL_FAULTS_MAX];

#define FOR_FAULTS(i) for (uint32_t i = 0; i < engine.plan->n_faults; i++) /* NOLINT */

void faults_prepare(void)
{
    FOR_FAULTS (i) {
        const struct real_fault *f = &engine.plan->fault[i];
        states[i] = (struct fault_state){.begins = f->when == REAL_AT ? f->at : NS_NEVER, .ends = NS_NEVER};
    }
}

static bool waits_for(uint32_t i, enum real_when when, const struct node *n, enum real_event_kind verb,
                      const char *text)
{
    const struct real_fault *f = &engine.plan->fault[i];
    return f->when == when && f->actor == n->index && f->verb == verb && states[i].events < f->ordinal &&
           request_contains(text, f->text);
}

bool faults_foresee(const struct node *n, enum real_event_kind verb, const char *text)
{
    bool is_due = false;
    FOR_FAULTS (i) {
        if (!waits_for(i, REAL_BEFORE, n, verb, text) || states[i].events + 1 < engine.plan->fault[i].ordinal)
            continue;
        states[i].events++;
        states[i].begins = engine.now;
        is_due = engine.has_fault_due = true;
    }
    return is_due;
}

bool faults_see(enum real_when when, const struct node *n, enum real_event_kind verb, const char *text)
{
    bool is_due = false;
    FOR_FAULTS (i) {
        if (!waits_for(i, when, n, verb, text) || ++states[i].events < engine.plan->fault[i].ordinal)
            continue;
        states[i].begins = engine.now;
        is_due = engine.has_fault_due = true;
    }
    return is_due;
}

static void record(enum real_event_kind kind, uint32_t i)
{
    const struct real_fault *f = &engine.plan->fault[i];
    uint32_t node = f->nodes != 0 ? lowest_bit(f->nodes) : 0;
    while (f->nodes == 0 && f->action != REAL_HEAL && f->links[node] == 0)
        node++;
    struct real_event *e = engine_record(kind, &engine.node[node], f->action_written);
    e->number = i;
    if (states[i].process != NULL)
        e->process = states[i].process->id;
}

/* These faults end when the programs have done their part, and not at a given time. */
static bool ends_when_done(const struct real_fault *f)
{
    return f->action == REAL_DEPLOY || f->action == REAL_FAILOVER;
}

static bool is_on(enum real_action action)
{
    FOR_FAULTS (i)
        if (states[i].is_on && engine.plan->fault[i].action == action)
            return true;
    return false;
}

bool faults_are_under_way(void) { return is_on(REAL_DEPLOY) || is_on(REAL_FAILOVER); }

/* After the crash of one process, a supervisor starts the command again only if that has failed. The node's other
 * processes run on, as with systemd's KillMode=process. */
static bool needs_restart(const struct fault_state *s, const struct node *n)
{
    return s->process == NULL ? n->n_threads == 0 : n->status != 0 && !n->is_stopping;
}

static void end(uint32_t i)
{
    const struct real_fault *f = &engine.plan->fault[i];
    states[i].is_on = false;
    states[i].ends = NS_NEVER;
    if (states[i].process != NULL)
        states[i].process->pauses &= ~(1U << i);
    /* An end is recorded for a deployment, a failover, a cut, and a pause or crash that still affects a node. */
    if (!ends_when_done(f) && f->action != REAL_CUT && (f->action > REAL_CUT || states[i].nodes == 0))
        return;
    record(REAL_FAULT_ENDS, i);
    for (uint32_t node = 0; node < engine.plan->n_nodes && f->action == REAL_CRASH; node++)
        if (states[i].nodes >> node & 1 && needs_restart(&states[i], &engine.node[node]))
            node_start(&engine.node[node]);
}

/* A node that does not run is left alone, because a node that has finished its work would do it again. */
static void begin_deployment(struct fault_state *s)
{
    for (uint32_t rest = s->nodes; rest != 0; rest &= rest - 1) {
        struct node *n = &engine.node[lowest_bit(rest)];
        if (n->n_threads == 0 || n->is_stopping)
            s->nodes &= ~(1U << n->index);
        else
            node_terminate(n);
    }
}

/* The new processes of a node are not paused. */
static void end_pauses(uint32_t node)
{
    FOR_FAULTS (i) {
        if (!states[i].is_on || engine.plan->fault[i].action != REAL_PAUSE)
            continue;
        if (states[i].nodes == 1U << node)
            end(i);
        states[i].nodes &= ~(1U << node);
    }
}

/* True: it is over, because the last of its nodes is about to start again. */
static bool follow_deployment(struct fault_state *s)
{
    for (uint32_t rest = s->nodes; rest != 0; rest &= rest - 1) {
        struct node *n = &engine.node[lowest_bit(rest)];
        if (n->is_stopping && s->ends <= engine.now) {
            node_end_grace(n);
            end_pauses(n->index);
        }
        if (!n->is_stopping && (n->restarts_at <= engine.now || n->n_threads > 0))
            s->nodes &= ~(1U << n->index);
    }
    if (s->ends <= engine.now)
        s->ends = NS_NEVER;
    return s->nodes == 0;
}

static const struct real_cluster *cluster_of(uint32_t i)
{
    return real_cluster_of(engine.plan, lowest_bit(engine.plan->fault[i].nodes));
}

static void begin_failover(uint32_t i)
{
    struct node *n = &engine.node[engine.plan->n_nodes];
    states[i].primary = roles_current(&engine.roles, cluster_of(i));
    n->command = cluster_of(i)->failover;
    node_start(n);
}

/* True: the failover is over. Without a new primary it has tested nothing, so the run cannot count as harmless. */
static bool follow_failover(uint32_t i)
{
    struct node *n = &engine.node[engine.plan->n_nodes];
    const bool has_moved = roles_current(&engine.roles, cluster_of(i)) != states[i].primary;
    if (engine.now < states[i].ends && (n->n_threads > 0 || (n->status == 0 && !has_moved)))
        return false;
    node_kill(n);
    const char *output = output_take_final();
    if (!has_moved)
        real_complain(&engine.run->problem, TROUBLE_UNDECIDED, NONE32,
                      "the failover of %s brought no new primary%s%.*s", cluster_of(i)->name,
                      output[0] == '\0' ? "" : ": ", (int)strcspn(output, "\n"), output);
    return true;
}

/* Advances an active fault. True: the fault is over. */
static bool follow(uint32_t i)
{
    switch (engine.plan->fault[i].action) {
    case REAL_DEPLOY: return follow_deployment(&states[i]);
    case REAL_FAILOVER: return follow_failover(i);
    default: return states[i].ends <= engine.now;
    }
}

/* One failover waits for another, because their commands share a node. */
static ns begins_at(uint32_t i)
{
    return engine.plan->fault[i].action == REAL_FAILOVER && is_on(REAL_FAILOVER) ? NS_NEVER : states[i].begins;
}

/* False: there is no such process, so the fault does not happen. */
static bool hit_process(uint32_t i)
{
    const struct real_fault *f = &engine.plan->fault[i];
    struct node *n = &engine.node[lowest_bit(f->nodes)];
    struct process *p = states[i].process = process_find(n, f->process, f->nth_process);
    char text[400];
    if (p == NULL) {
        const size_t length = append_text(text, sizeof text, 0, "had no such process at that moment. It had: ");
        processes_describe(n, text + length, sizeof text - length);
        engine_record(REAL_NOTE, n, text)->number = i + 1;
        return false;
    }
    record(REAL_FAULT_BEGINS, i);
    process_read_title(p, text);
    engine_note(n, "has the fault in its process \"%s\"", text);
    if (f->action == REAL_PAUSE)
        p->pauses |= 1U << i;
    else
        node_kill_process(n, p);
    return true;
}

static void hit_nodes(uint32_t i)
{
    const struct real_fault *f = &engine.plan->fault[i];
    for (uint32_t node = 0; node < engine.plan->n_nodes; node++) {
        if (f->nodes >> node & 1 && f->scope == SCOPE_MACHINE) {
            network_forget(&engine.node[node]);
            engine.node[node].reboots++;
        }
        if (f->nodes >> node & 1 && f->action == REAL_CRASH)
            node_kill(&engine.node[node]);
        if (f->nodes >> node & 1 && f->action == REAL_JUMP)
            clock_step_wall(&engine.node[node], f->amount);
    }
    record(REAL_FAULT_BEGINS, i);
    FOR_FAULTS (k) {
        states[k].nodes &= f->action == REAL_CRASH ? ~f->nodes : UINT32_MAX;
        if (f->action == REAL_HEAL && states[k].is_on && engine.plan->fault[k].action == REAL_CUT)
            end(k);
    }
}

static void begin(uint32_t i)
{
    const struct real_fault *f = &engine.plan->fault[i];
    states[i].begins = NS_NEVER;
    if (f->scope != SCOPE_PROCESS)
        hit_nodes(i);
    else if (!hit_process(i))
        return;
    if (!f->duplicates) /* a duplication counts as injected only when it meets a datagram */
        engine.run->injected |= 1U << i;
    states[i].ends = f->duration == NS_NEVER ? NS_NEVER : engine.now + f->duration;
    states[i].nodes = f->nodes;
    states[i].is_on = true;
    if (f->action == REAL_DEPLOY)
        begin_deployment(&states[i]);
    if (f->action == REAL_FAILOVER)
        begin_failover(i);
}

/* Recomputes the paused nodes, the cut links and the machines that are down. */
static void sum_up(void)
{
    uint32_t off = 0;
    engine.paused = 0;
    memset(engine.closed, 0, sizeof engine.closed);
    FOR_FAULTS (i) {
        const struct real_fault *f = &engine.plan->fault[i];
        if (states[i].is_on && f->action == REAL_PAUSE && f->scope == SCOPE_NODE)
            engine.paused |= states[i].nodes;
        if (states[i].is_on && f->scope == SCOPE_MACHINE)
            off |= states[i].nodes;
        for (uint32_t node = 0; node < engine.plan->n_nodes && states[i].is_on && f->action == REAL_CUT; node++)
            engine.closed[node] |= f->links[node];
    }
    for (uint32_t node = 0; node < engine.plan->n_nodes; node++)
        engine.node[node].is_off = off >> node & 1;
}

bool faults_apply(void)
{
    bool has_changed = false;
    engine.has_fault_due = false;
    FOR_FAULTS (i) {
        has_changed |= begins_at(i) <= engine.now || states[i].ends <= engine.now;
        if (begins_at(i) <= engine.now)
            begin(i);
        if (states[i].is_on && follow(i)) {
            end(i);
            has_changed = true;
        }
    }
    if (has_changed)
        sum_up();
    return has_changed;
}

ns faults_next(void)
{
    ns next = NS_NEVER;
    FOR_FAULTS (i)
        next = earlier(next, earlier(begins_at(i), states[i].ends));
    return next;
}

bool faults_will_restart(uint32_t nodes)
{
    FOR_FAULTS (i)
        if (engine.plan->fault[i].action == REAL_CRASH && states[i].ends != NS_NEVER && (states[i].nodes & nodes) != 0)
            return true;
    return false;
}

/* A server that has crashed for good stays down. A deployment of a server and a failover go on to their ends. */
bool faults_end_all(void)
{
    bool wakes_server = false;
    FOR_FAULTS (i) {
        const struct real_fault *f = &engine.plan->fault[i];
        states[i].begins = NS_NEVER;
        states[i].events = UINT32_MAX;
        states[i].nodes &= f->action == REAL_CRASH && f->duration == NS_NEVER ? 0 : engine.plan->servers;
        wakes_server |= states[i].is_on && (f->action == REAL_CUT || (f->action <= REAL_CRASH && states[i].nodes != 0));
        if (states[i].is_on && ends_when_done(f) && (states[i].nodes != 0 || f->action == REAL_FAILOVER))
            wakes_server = true;
        else if (states[i].is_on)
            end(i);
    }
    sum_up();
    return wakes_server;
}

ns faults_on_message(uint32_t from, uint32_t to, struct duplicates *duplicates)
{
    ns delay = 0;
    FOR_FAULTS (i) {
        const struct real_fault *f = &engine.plan->fault[i];
        if (!states[i].is_on || (f->action != REAL_DROP && f->action != REAL_DELAY) || from >= engine.plan->n_nodes ||
            !(f->links[from] >> to & 1))
            continue;
        if (f->duplicates && duplicates == NULL)
            continue;
        if (++states[i].messages < f->message)
            continue;
        states[i].is_on = false;
        engine.run->injected |= 1U << i;
        engine.run->hit_message |= 1U << i;
        if (f->duplicates)
            duplicates->after[duplicates->n++] = f->amount;
        else
            delay = f->action == REAL_DROP || delay == NS_NEVER ? NS_NEVER : delay + f->amount;
    }
    return delay;
}

#endif
