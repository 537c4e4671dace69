/* SPDX-License-Identifier: MIT
 *
 * real_trace.c - turns printed lines and faults into the records of a model: `line "leading" means holding` makes a
 * `believes`, and a crash of that node makes a `doubts` and a `crashes`.
 *
 * real_trace_make() builds a minimal roster, translates each event into records that are tagged with their subject
 * (real_trace.h), and then groups the records by subject.
 *
 * A *promise* is one requirement on which the run is judged (struct real_promise). It is passed as an index into
 * plan->rules->promise.
 *
 * A *hold* is one process's claim to a lock, from its `holding` line on. A node believes that it has the lock while any
 * of its holds *counts*. With `unless paused`, a hold is *excused*, and does not count, during a pause and for as long
 * again after it.
 */
#include "scenarios/src/real/real_trace.h"

#include <stdio.h>
#include <string.h>

/* Names: the nodes, then these, then the text of each fault. */
enum {
    NAME_LOCK = REAL_NODES_MAX,
    NAME_LEAD,
    NAME_QUEUE,
    NAME_JOB,
    NAME_EFFECT,
    NAME_NET,
    NAME_FAULT,
    NAMES = NAME_FAULT + REAL_FAULTS_MAX
};

struct tables {
    struct sim_plan sim;
    struct names names;
    const char *text[NAMES];
    uint64_t hash[NAMES];
    struct machine_plan machines[REAL_NODES_MAX];
    struct process_plan processes[REAL_NODES_MAX];
    struct thread_plan threads[REAL_NODES_MAX];
    struct actor actors[REAL_NODES_MAX];
    struct client_plan clients[REAL_NODES_MAX];
    struct lock_plan locks[2];
    struct replica_set sets[REAL_CLUSTERS_MAX];
    struct replica_plan replicas[REAL_NODES_MAX];
};

static void list_resources(struct roster *roster, struct tables *t, const struct real_plan *plan)
{
    static const struct service_plan service = {0};
    static const struct queue_plan queue = {.name = NAME_QUEUE, .jobs = 1};
    static const struct job_plan job = {.name = NAME_JOB, .object = NAME_JOB};
    t->locks[0] = (struct lock_plan){.name = NAME_LOCK, .kind = LOCK_CUSTOM, .service = NONE16, .tokenless = 1};
    t->locks[1] = (struct lock_plan){.name = NAME_LEAD, .kind = LOCK_CUSTOM, .service = NONE16};
    /* `leadership` is 1 + the index of the lock that leaders take, which is locks[1]. */
    roster->n_locks = roster->leadership = 2;
    roster->n_services = roster->n_queues = roster->n_jobs = roster->effects = 1;
    roster->locks = t->locks;
    roster->services = &service;
    roster->queues = &queue;
    roster->jobs = &job;
    roster->replica_sets = t->sets;
    roster->replicas = t->replicas;
    roster->n_replica_sets = plan->n_clusters;
    for (uint32_t i = 0; i < plan->n_clusters; i++) {
        t->sets[i].first = (uint16_t)roster->n_replicas;
        for (uint32_t rest = plan->cluster[i].replicas; rest != 0; rest &= rest - 1, t->sets[i].n++)
            t->replicas[roster->n_replicas++] = (struct replica_plan){.name = (name_id)lowest_bit(rest),
                                                                      .set = (uint16_t)i};
    }
}

static void make_roster(struct roster *roster, struct tables *t, const struct real_plan *plan)
{
    uint16_t n = (uint16_t)plan->n_nodes;
    for (uint32_t i = 0; i < NAMES; i++)
        t->text[i] = i < n                                                ? plan->node[i].name
                     : i >= NAME_FAULT && i < NAME_FAULT + plan->n_faults ? plan->fault[i - NAME_FAULT].action_written
                                                                          : "";
    for (uint16_t i = 0; i < n; i++) {
        t->machines[i].name = i;
        t->processes[i] = (struct process_plan){.name = i, .machine = i, .first_thread = i, .threads = 1};
        t->threads[i] = (struct thread_plan){.name = i, .process = i, .starts = 1, .alone = i};
        t->actors[i] = (struct actor){.kind = ACTOR_CLIENT, .client = i, .service = NONE16};
        t->clients[i] = (struct client_plan){.thread = i, .keeper = NONE16, .keeps_for = NONE16};
    }
    t->names = (struct names){NAMES, t->text, t->hash};
    t->sim = (struct sim_plan){.names = &t->names, .verbs = verb_table, .n_verbs = VERBS, .net_name = NAME_NET};
    t->sim.n_machines = t->sim.n_processes = t->sim.n_threads = n;
    t->sim.machines = t->machines;
    t->sim.processes = t->processes;
    t->sim.threads = t->threads;
    *roster = (struct roster){.sim = &t->sim, .language = 2, .has_custom = 1, .n_clients = n};
    roster->actor_of = t->actors;
    roster->clients = t->clients;
    roster->unjudged = ~(RULE_BIT(INV_EFFECT_ONCE) | RULE_BIT(INV_NO_LOST_JOB) | RULE_BIT(INV_SINGLE_HOLDER) |
                         RULE_BIT(INV_ONE_LEADER_PER_TERM) | RULE_BIT(INV_SINGLE_PRIMARY));
    list_resources(roster, t, plan);
}

/* --- records ------------------------------------------------------------------------------------------------- */

enum { FAULT_SUBJECT }; /* the first subject */

struct entry {
    struct record record;
    uint32_t subject, event;
};

struct hold {
    uint32_t subject, node, event;
    int process; /* that printed the line */
    bool excuses_pauses, counts;
    /* Another process of the node has released the lock, crashed or exited. The hold ends when its own process does. */
    bool ends_with_process;
};

struct translator {
    struct real_trace *trace;
    const struct real_plan *plan;
    const struct real_run *run;
    ns now;
    uint32_t event; /* from 1 */
    struct interner subjects;
    LIST(struct entry) entries;
    LIST(struct hold) holds;
    uint32_t excused; /* the nodes that are paused, or have just resumed */
    ns excused_until[REAL_NODES_MAX];
    int excused_process[REAL_NODES_MAX]; /* the paused process; 0: all processes of the node */
    struct roles roles;
    uint32_t promotion[REAL_NODES_MAX]; /* by node: the number of its latest REAL_PROMOTED event */
};

/* Finds or adds a subject. Its name is one byte for the promise, and then the key. A hash stands for the end of a long
 * key. */
static uint32_t subject_of(struct translator *x, uint32_t promise, const char *key)
{
    struct real_trace *t = x->trace;
    enum { HASH_BYTES = 24 };
    char name[1 + REAL_TEXT_BYTES + HASH_BYTES];
    name[0] = (char)('1' + promise);
    if (append_text(name, sizeof name - HASH_BYTES, 1, key) > REAL_TEXT_BYTES)
        (void)snprintf(name + REAL_TEXT_BYTES, HASH_BYTES, " %llx", (unsigned long long)hash_text(key));
    const uint32_t subject = intern(&t->arena, &x->subjects, name, strlen(name));
    if (subject == t->subjects.n && !t->arena.failed)
        *LIST_ADD(&t->arena, &t->subjects) = (struct real_subject){.promise = promise,
                                                                   .key = x->subjects.text.row[subject] + 1};
    return subject;
}

static struct entry *add(struct translator *x, uint32_t subject, uint16_t verb, uint32_t actor, name_id object)
{
    struct entry *entry = LIST_ADD(&x->trace->arena, &x->entries);
    *entry = (struct entry){{.at = x->now, .actor = (name_id)actor, .verb = verb, .object = object}, subject, x->event};
    /* A node's record always counts as from its first start (1). The network and the queue have no starts (0). */
    entry->record.start = actor < REAL_NODES_MAX;
    if (!x->trace->arena.failed)
        x->trace->subjects.row[subject].n++;
    return entry;
}

/* --- locks --------------------------------------------------------------------------------------------------- */

static bool has_lost_process(const struct translator *x, const struct hold *h)
{
    return real_printer_has_ended(&x->run->events[h->event - 1], x->event);
}

/* Sets whether a hold counts. A node holds as long as any of its processes does, so only the first and last add a
 * record. */
static void count_hold(struct translator *x, struct hold *h, bool counts)
{
    if (counts == h->counts)
        return;
    h->counts = counts;
    for (const struct hold *other = x->holds.row; other < LIST_END(&x->holds); other++)
        if (other != h && other->counts && other->subject == h->subject && other->node == h->node)
            return;
    if (counts)
        add(x, h->subject, V_BELIEVES, h->node, NAME_LOCK)->event = h->event;
    else
        (void)add(x, h->subject, V_DOUBTS, h->node, NAME_LOCK);
}

static bool is_excused(const struct translator *x, const struct hold *h)
{
    const int process = x->excused_process[h->node];
    return h->excuses_pauses && x->excused >> h->node & 1 && (process == 0 || process == h->process);
}

static void count_holds(struct translator *x)
{
    for (struct hold *h = x->holds.row; h < LIST_END(&x->holds); h++)
        count_hold(x, h, !is_excused(x, h));
}

static void begin_hold(struct translator *x, uint32_t subject, uint32_t node, bool excuses_pauses)
{
    const int process = x->run->events[x->event - 1].process;
    /* The line adds no hold if this process has one, or if the node still has one from a process that has ended. */
    for (const struct hold *h = x->holds.row; h < LIST_END(&x->holds); h++)
        if (h->subject == subject && h->node == node && (h->process == process || has_lost_process(x, h)))
            return;
    *LIST_ADD(&x->trace->arena, &x->holds) = (struct hold){subject,        node,  x->event, process,
                                                           excuses_pauses, false, false};
    count_holds(x);
}

static void end_hold(struct translator *x, struct hold *h)
{
    count_hold(x, h, false);
    *h = x->holds.row[--x->holds.n];
}

/* An empty key names all locks of the promise. */
static bool is_named(const struct translator *x, const struct hold *h, uint32_t promise, const char *key)
{
    const struct real_subject *s = &x->trace->subjects.row[h->subject];
    return s->promise == promise && (*key == '\0' || strcmp(key, s->key) == 0);
}

/* For a `not holding` line. From a process that holds, it ends that hold and those of processes that have ended.
 * From any other process, it ends all such holds of the node. */
static void end_holds(struct translator *x, uint32_t node, uint32_t promise, const char *key)
{
    const int process = x->run->events[x->event - 1].process;
    bool is_holder = false;
    for (const struct hold *h = x->holds.row; h < LIST_END(&x->holds) && !x->trace->arena.failed; h++)
        is_holder |= h->process == process && is_named(x, h, promise, key);
    for (uint32_t i = x->holds.n; i-- > 0 && !x->trace->arena.failed;) {
        struct hold *h = &x->holds.row[i];
        if (h->node != node || !is_named(x, h, promise, key))
            continue;
        if (is_holder && h->process != process && !has_lost_process(x, h))
            h->ends_with_process = true;
        else
            end_hold(x, h);
    }
}

/* Ends the holds of a process that is gone. Process 0 stands for all processes of the node. */
static void end_process(struct translator *x, uint32_t node, int process)
{
    for (uint32_t i = x->holds.n; i-- > 0 && !x->trace->arena.failed;) {
        struct hold *h = &x->holds.row[i];
        if (h->node == node && (process == 0 || process == h->process))
            end_hold(x, h);
        else if (h->node == node && !has_lost_process(x, h))
            h->ends_with_process = true;
    }
    if (process == 0)
        x->excused &= ~(1U << node);
}

/* The excuse ends after twice the pause's length, so that a pause cannot hide an overlap that it has not caused. */
static void excuse(struct translator *x, uint32_t node, int process, ns pause)
{
    const ns until = pause == NS_NEVER ? NS_NEVER : x->now + 2 * pause;
    if (!(x->excused >> node & 1) || until > x->excused_until[node])
        x->excused_until[node] = until;
    x->excused_process[node] = x->excused >> node & 1 && x->excused_process[node] != process ? 0 : process;
    x->excused |= 1U << node;
    count_holds(x);
}

/* Advances the time, and ends the excuses that run out on the way, in their order. */
static void advance(struct translator *x, ns to)
{
    while (x->excused != 0) {
        uint32_t next = lowest_bit(x->excused);
        for (uint32_t rest = x->excused; rest != 0; rest &= rest - 1)
            if (x->excused_until[lowest_bit(rest)] < x->excused_until[next])
                next = lowest_bit(rest);
        if (x->excused_until[next] >= to)
            break;
        x->now = x->excused_until[next];
        x->excused &= ~(1U << next);
        count_holds(x);
    }
    x->now = to;
}

/* --- leaders and primaries ----------------------------------------------------------------------------------- */

static void add_lead(struct translator *x, uint32_t promise, uint32_t node, int64_t term)
{
    char key[24];
    (void)snprintf(key, sizeof key, "%lld", (long long)term);
    record_set(&add(x, subject_of(x, promise, key), V_TAKES_LEAD, node, NONE16)->record, TAKES_LEAD_TERM,
               (struct value){term, TAG_INT});
}

/* Positions in the log only have to grow. */
static void add_to_log(struct translator *x, uint32_t subject, uint16_t verb, uint32_t replica, uint32_t event)
{
    struct entry *entry = add(x, subject, verb, replica, (name_id)replica);
    record_set(&entry->record, LOGS_POSITION, (struct value){x->entries.n, TAG_INT});
    entry->event = event;
}

/* A cluster with terms is judged only on having one leader per term. In other clusters, only changes of role and the
 * events of primaries matter. x->roles has the nodes that are primaries now, and their *ranks*: each promotion of a
 * standby gets a higher rank. The *newest* primary has the highest. Its promotion counts as a confirmed write, because
 * from then on the writes that an older primary confirms are lost. */
static void add_replica_event(struct translator *x, uint32_t promise, const struct real_event *e)
{
    struct real_cluster primaries = *real_cluster_of(x->plan, e->node);
    const bool changes_role = e->kind == REAL_PROMOTED || e->kind == REAL_DEMOTED;
    if (primaries.has_terms && e->kind == REAL_PROMOTED)
        add_lead(x, promise, e->node, real_term_of(real_text(x->run, e)));
    if (primaries.has_terms || (!changes_role && !(x->roles.primaries >> e->node & 1)))
        return;
    const uint32_t subject = subject_of(x, promise, primaries.name), first = lowest_bit(primaries.replicas);
    if (x->promotion[first] == 0 && changes_role) /* in a model, the first replica begins as the primary */
        (void)add(x, subject, V_STEPS_DOWN, first, NONE16);
    if (e->kind == REAL_PROMOTED)
        x->promotion[e->node] = x->event;
    if (changes_role)
        add_to_log(x, subject, e->kind == REAL_PROMOTED ? V_LEADS : V_STEPS_DOWN, e->node, x->event);
    roles_follow(&x->roles, e);
    /* Narrows this copy of the cluster to its present primaries. */
    primaries.replicas &= x->roles.primaries;
    if (primaries.replicas == 0)
        return;
    const uint32_t newest = roles_current(&x->roles, &primaries);
    if (changes_role)
        add_to_log(x, subject, V_CONFIRMS, newest, x->promotion[newest]);
    else if (x->roles.rank[e->node] < x->roles.rank[newest] && e->is_awaited && e->exchange != NULL)
        add_to_log(x, subject, V_CONFIRMS, e->node, real_number(x->run, e->exchange->confirms));
}

/* --- lines and faults ---------------------------------------------------------------------------------------- */

/* A job that is queued after `until` would get less time than the others, so it is left out. */
static void add_line(struct translator *x, uint32_t promise, uint32_t node, const struct real_line *line,
                     const char *key)
{
    const struct real_promise *p = &x->plan->rules->promise[promise];
    const char *lock = x->plan->rules->line[p->source].is_per_key ? key : "";
    if (line->meaning == MEANS_HOLDING) {
        begin_hold(x, subject_of(x, promise, lock), node, line->excuses_pauses);
    } else if (line->meaning == MEANS_NOT_HOLDING) {
        end_holds(x, node, promise, lock);
    } else if (line->meaning == MEANS_LEADING && real_term_of(key) >= 0) {
        add_lead(x, promise, node, real_term_of(key));
    } else if (line->meaning == MEANS_JOB && x->now < x->plan->until) {
        (void)add(x, subject_of(x, promise, key), V_ADDS, NAME_QUEUE, NAME_JOB);
    } else if (line->meaning == MEANS_EFFECT && p->harm == HARM_LOST_JOB) {
        record_set(&add(x, subject_of(x, promise, key), V_FINISHES, NAME_QUEUE, (name_id)node)->record, FINISHES_OF,
                   (struct value){NAME_JOB, TAG_TEXT});
    } else if (line->meaning == MEANS_EFFECT) {
        struct entry *entry = add(x, subject_of(x, promise, key), V_EFFECTS, node, NONE16);
        record_set(&entry->record, EFFECTS_VALUE, (struct value){NAME_EFFECT, TAG_TEXT});
        record_set(&entry->record, EFFECTS_KEY, (struct value){entry->subject, TAG_INT});
    }
}

static void add_fault(struct translator *x, const struct real_event *e)
{
    const struct real_fault *f = &x->plan->fault[e->number];
    bool begins = e->kind == REAL_FAULT_BEGINS;
    struct value lasts = {f->duration, f->duration == NS_NEVER ? TAG_NONE : TAG_NS};
    if (f->action == REAL_CUT)
        record_set(&add(x, FAULT_SUBJECT, begins ? V_CUTS : V_HEALS, NAME_NET, NONE16)->record, CUTS_VALUE,
                   (struct value){NAME_FAULT + e->number, TAG_TEXT});
    /* The actions up to REAL_CRASH are a pause and a crash. */
    for (uint32_t rest = f->nodes; rest != 0 && f->action <= REAL_CRASH; rest &= rest - 1) {
        const uint32_t node = lowest_bit(rest);
        if (!begins) {
            (void)add(x, FAULT_SUBJECT, f->action == REAL_CRASH ? V_RESTARTS : V_RESUMES, node, NONE16);
        } else if (f->action == REAL_CRASH) {
            end_process(x, node, e->process);
            record_set(&add(x, FAULT_SUBJECT, V_CRASHES, node, NONE16)->record, CRASHES_FOR, lasts);
        } else {
            excuse(x, node, e->process, f->duration);
            record_set(&add(x, FAULT_SUBJECT, V_PAUSES, node, NONE16)->record, PAUSES_FOR, lasts);
        }
    }
}

static void add_event(struct translator *x, const struct real_event *e)
{
    const struct real_rules *rules = x->plan->rules;
    const char *key = "";
    const struct real_line *line = real_line_of(x->plan, x->run, e, &key);
    for (uint32_t i = x->holds.n; i-- > 0 && !x->trace->arena.failed;)
        if (x->holds.row[i].ends_with_process && has_lost_process(x, &x->holds.row[i]))
            end_hold(x, &x->holds.row[i]);
    for (uint32_t i = 0; i < rules->n_promises; i++) {
        const struct real_promise *p = &rules->promise[i];
        if (line != NULL && p->lines >> (line - rules->line) & 1)
            add_line(x, i, e->node, line, key);
        if (p->harm == HARM_TWO_PRIMARIES && x->plan->cluster[p->source].replicas >> e->node & 1)
            add_replica_event(x, i, e);
    }
    if (e->kind == REAL_EXITS || e->kind == REAL_STARTS)
        end_process(x, e->node, e->process);
    if ((e->kind == REAL_FAULT_BEGINS || e->kind == REAL_FAULT_ENDS) && e->at <= x->run->end)
        add_fault(x, e);
}

/* A job is lost only if a worker asks for it in vain. A node that still runs is taken to ask, and so is one that has
 * ended as planned. With `until`, nodes are meant to run on, so if the faults have left none, nobody asks. */
static void add_claims(struct translator *x)
{
    if (x->plan->until_is_given && x->run->unfinished == 0 && x->run->injected != 0)
        return;
    for (uint32_t i = FAULT_SUBJECT + 1; i < x->trace->subjects.n; i++)
        if (x->plan->rules->promise[x->trace->subjects.row[i].promise].harm == HARM_LOST_JOB)
            (void)add(x, i, V_CLAIMS, lowest_bit(real_workers(x->plan)), NAME_QUEUE);
}

static void partition(struct translator *x)
{
    struct real_trace *t = x->trace;
    for (struct real_subject *s = t->subjects.row; s < LIST_END(&t->subjects); s++) {
        s->records = arena_alloc(&t->arena, s->n * sizeof *s->records);
        s->events = arena_alloc(&t->arena, s->n * sizeof *s->events);
        s->n = 0;
    }
    if (t->arena.failed)
        t->subjects.n = x->entries.n = 0;
    for (const struct entry *entry = x->entries.row; entry < LIST_END(&x->entries); entry++) {
        struct real_subject *s = &t->subjects.row[entry->subject];
        s->records[s->n] = entry->record;
        s->events[s->n++] = entry->event;
    }
}

void real_trace_make(struct real_trace *t, const struct real_plan *plan, const struct real_run *run)
{
    struct translator x = {.trace = t, .plan = plan, .run = run};
    *t = (struct real_trace){0};
    struct tables *tables = arena_alloc(&t->arena, sizeof *tables);
    if (tables == NULL)
        return;
    make_roster(&t->roster, tables, plan);
    (void)subject_of(&x, NONE32, "");
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        advance(&x, e->at < run->end ? e->at : run->end);
        x.now = e->at;
        x.event++;
        add_event(&x, e);
    }
    advance(&x, run->end);
    add_claims(&x);
    partition(&x);
}
