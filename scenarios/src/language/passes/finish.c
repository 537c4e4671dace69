/* SPDX-License-Identifier: MIT
 *
 * finish.c - capacities, and the plan from the lists.
 *
 * Registers of one store have to be consecutive, and came in the order of their use: they are sorted
 * by store here, and the code renumbered.
 */
#include <string.h>

#include "model/program/influence.h"
#include "model/program/summary.h"
#include "model/tables/row_data.h"
#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/passes/passes.h"
#include "scenarios/src/language/passes/program_usage.h"

/* The defaults of `limit events` and `limit records`. */
enum { EVENTS_A_THREAD = 20000, EVENTS_A_SECOND = 60, EVENTS_MOST = 50000000, RECORDS_MOST = 4000000 };

/* Where the registers of each store begin. */
static void place_stores(struct compile *c)
{
    uint32_t at = 0;
    for (uint32_t r = 0; r < c->registers.n; r++)
        c->stores.row[c->registers.row[r].store].registers++;
    for (uint32_t s = 0; s < c->stores.n; s++) {
        c->stores.row[s].first_register = (uint16_t)at;
        at += c->stores.row[s].registers;
        c->stores.row[s].registers = 0;
    }
}

static void sort_registers(struct compile *c)
{
    uint32_t n = c->registers.n;
    uint16_t *place = arena_alloc(c->arena, (n + 1) * sizeof *place);
    struct register_plan *sorted = arena_alloc(c->arena, (n + 1) * sizeof *sorted);
    if (place == NULL || sorted == NULL)
        return;
    place_stores(c);
    for (uint32_t r = 0; r < n; r++) {
        struct store_plan *store = &c->stores.row[c->registers.row[r].store];
        place[r] = (uint16_t)(store->first_register + store->registers++);
        sorted[place[r]] = c->registers.row[r];
    }
    c->registers.row = sorted;
    for (uint32_t i = 0; i < c->code.n; i++)
        if (c->code.row[i].reg != NONE16)
            c->code.row[i].reg = place[c->code.row[i].reg];
    for (uint32_t i = 0; i < c->exprs.n; i++)
        if (c->exprs.row[i].code == EX_REGISTER)
            c->exprs.row[i].arg = place[c->exprs.row[i].arg];
}

static void check_until(struct compile *c)
{
    for (uint32_t i = 0; i < c->runners.n && c->until == 0; i++) {
        const struct program *p = &c->programs.row[c->runners.row[i].program];
        bool background = c->runners.row[i].thread != NULL || p->repeats.origin != 0; /* a protocol's node, too */
        if (!line_at(c, p->line)->of_server && (p->restless || (p->timeless && !background)))
            diag_add(c->diags, p->repeats,
                     "this loop never ends; add 'stop' to it, or end the run with a line such as 'until 5m'");
    }
}

static uint64_t connections(const struct compile *c)
{
    return UINT64_C(2) * c->clients.n * c->services.n + (uint64_t)c->replicas.n * c->replicas.n;
}

static void check_size(struct compile *c)
{
    struct place nowhere = {0, 0, 0, 0};
    uint64_t conns = connections(c);
    if (conns > CONNECTIONS_MAX)
        diag_add(c->diags, nowhere,
                 "the scenario is too large: %u threads and %u services need %llu connections; the limit is %u",
                 c->clients.n, c->services.n, (unsigned long long)conns, CONNECTIONS_MAX);
    uint64_t vars = 0;
    for (uint32_t i = 0; i < c->clients.n; i++)
        vars += c->clients.row[i].vars;
    if (vars > STATE_VARIABLES_MAX)
        diag_add(c->diags, nowhere, "the scenario is too large: its programs have %llu variables; the limit is %u",
                 (unsigned long long)vars, STATE_VARIABLES_MAX);
    if (c->registers.n >= NONE16 || c->threads.n >= NONE16 || c->ids.n > IDS_MAX)
        diag_add(c->diags, nowhere,
                 "the scenario is too large: the limits are 65000 keys and threads, and 4000000 processes in faults");
}

static uint32_t capacity(const struct compile *c, enum limit_kind kind, uint64_t computed)
{
    if (c->limit[kind] != 0)
        return (uint32_t)c->limit[kind];
    return computed > PENDING_MAX ? PENDING_MAX : (uint32_t)computed;
}

static bool has_effects(const struct compile *c)
{
    for (uint32_t i = 0; i < c->code.n; i++)
        if (c->code.row[i].op == OP_EFFECT)
            return true;
    return false;
}

/* Protocols poll, so their runs grow with the numbers of threads and servers, and with `until`. */
static uint64_t usual_events(const struct compile *c)
{
    bool polls = false;
    for (uint32_t i = 0; i < c->s->src.lines.n && !polls; i++)
        polls = line_at(c, i)->n > 0 && line_start(c->s, line_at(c, i))->origin != 0;
    uint64_t askers = polls ? (uint64_t)c->clients.n * (c->servers.n > 0 ? c->servers.n : 1) : 0;
    uint64_t events = askers * (EVENTS_A_THREAD + EVENTS_A_SECOND * (uint64_t)(c->until / NS_PER_S));
    return events < USUAL_EVENTS ? USUAL_EVENTS : events < EVENTS_MOST ? events : EVENTS_MOST;
}

/* A search may hold a link for three keepalives of a transaction, and all that time a waiter asks again and again. */
static uint64_t repeated_asks(const struct compile *c)
{
    ns keepalive = 0;
    bool asks = c->queues.n > 0;
    for (uint32_t i = 0; i < c->locks.n; i++)
        asks |= !lock_is_custom(c, i);
    for (uint32_t i = 0; i < c->servers.n && asks && c->out->model.row_locks; i++)
        if (c->servers.row[i].keepalive != NS_NEVER && c->servers.row[i].keepalive > keepalive)
            keepalive = c->servers.row[i].keepalive;
    return (uint64_t)c->clients.n * (uint64_t)(3 * (keepalive / REQUEST_TIMEOUT_NS));
}

/* Either all `decide` steps of a case have an index, or none has. */
static uint32_t decisions_needed(const struct compile *c)
{
    if (c->out->model.native != NULL)
        return capacity(c, LIMIT_DECISIONS, NATIVE_DECISIONS);
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        if (k->op == OP_DECIDE)
            return k->token_expr == NONE32 ? 1 : capacity(c, LIMIT_DECISIONS, DECISIONS_DEFAULT);
    return 0;
}

/* For each thread and second. A node of the starter `raft` has about 400 events. Records take memory. */
enum { SEEDED_EVENTS = 1000, SEEDED_RECORDS = 100, SEEDED_JOURNAL_BYTES = 8192 };

static uint32_t at_most(uint64_t n, uint32_t most) { return n < most ? (uint32_t)n : most; }

/* What is never used costs no snapshot anything, and a paused service or a holding link keeps messages for hours. */
static void set_limits(struct compile *c)
{
    struct sim_limits *l = &c->out->sim.limits;
    uint64_t clients = c->clients.n, services = c->services.n > 0 ? c->services.n : 1;
    uint64_t held = clients * c->jobs.n; /* a keeper beats for every job of a batch, a reaper judges every one */
    uint32_t flights = replica_flights(&c->out->model);
    uint64_t waiting = 4096 + repeated_asks(c) + c->limit[LIMIT_MAILBOX] * c->processes.n;
    l->events = capacity(c, LIMIT_PENDING,
                         waiting + 8 * c->threads.n + 6 * clients * services + 6 * held + 3 * c->faults.n +
                             2 * flights);
    l->messages = capacity(c, LIMIT_MESSAGES, waiting + 8 * clients * services + 4 * held + 4 * c->threads.n + flights);
    uint64_t usual = usual_events(c);
    l->records = (uint32_t)(c->limit[LIMIT_RECORDS] != 0 ? c->limit[LIMIT_RECORDS]
                            : usual < RECORDS_MOST       ? usual
                                                         : RECORDS_MOST);
    c->out->may_outgrow_trace = c->limit[LIMIT_RECORDS] == 0 && usual > USUAL_EVENTS;
    const uint64_t seeded = c->out->sim.is_seeded ? clients * (uint64_t)(c->until / NS_PER_S) : 0;
    if (seeded > 0)
        usual = at_most(usual + SEEDED_EVENTS * seeded, COUNT_MAX);
    if (seeded > 0 && c->limit[LIMIT_RECORDS] == 0) {
        l->records = at_most(l->records + SEEDED_RECORDS * seeded, RECORDS_LIMIT_MAX);
        c->out->may_outgrow_trace = true;
    }
    const uint64_t journal = (c->out->model.native != NULL ? NATIVE_JOURNAL_MIB : SERVED_JOURNAL_MIB) +
                             (SEEDED_JOURNAL_BYTES * seeded >> 20);
    c->out->model.journal_bytes = capacity(c, LIMIT_JOURNAL, at_most(journal, NATIVE_JOURNAL_MIB_MAX)) << 20;
    l->labels = capacity(c, LIMIT_LABELS, 4096);
    l->steps = c->limit[LIMIT_EVENTS] != 0 ? c->limit[LIMIT_EVENTS] : usual;
    c->out->model.calls = capacity(c, LIMIT_CALLS, 2048 + 4 * clients * services + 4 * held);
    if (c->out->model.calls > NONE16 - flights) /* a call's slot has 16 bits */
        c->out->model.calls = NONE16 - flights;
    c->out->sim.n_calls = c->out->model.calls + flights;
    c->out->model.mailbox = capacity(c, LIMIT_MAILBOX, c->out->model.native != NULL ? NATIVE_MAILBOX : MAILBOX_DEFAULT);
    c->out->model.decisions = decisions_needed(c);
    c->out->states_mailbox = c->limit[LIMIT_MAILBOX] != 0;
    c->out->model.effects = has_effects(c) ? capacity(c, LIMIT_EFFECTS, c->jobs.n > 32 ? 64 : 32) : 0;
}

static bool has_fault(const struct fault_plan *faults, uint32_t n, enum fault_kind kind)
{
    for (uint32_t i = 0; i < n; i++)
        if (faults[i].kind == kind)
            return true;
    return false;
}

static void set_names(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    struct sim_plan *s = &c->out->sim;
    s->net_name = name_of(c, "net");
    s->losing_name[LOSING_VOLATILE] = NONE16;
    s->losing_name[LOSING_UNSYNCED] = name_of(c, "unsynced");
    s->losing_name[LOSING_EVERYTHING] = name_of(c, "everything");
    s->losing_name[LOSING_MEMORY] = name_of(c, "memory");
    s->losing_name[KEEPING_UNSYNCED] = m->native != NULL ? name_of(c, "only-memory") : NONE16;
    if (has_fault(c->faults.row, c->faults.n, FAULT_THROW) || has_fault(c->mays.row, c->mays.n, FAULT_THROW))
        name_of(c, error_table[ERR_EXCEPTION].name);
    for (uint32_t e = 0; e < ERRORS; e++)
        m->error_name[e] = error_is_always_named(c, e) ? name_of(c, error_table[e].name)
                                                       : name_known(c, error_table[e].name);
    name_messages(c, MESSAGES_COMMON);
    m->why_failed = name_of(c, "failed");
    m->why_expired = name_of(c, "expired");
    m->why_operator = name_of(c, "operator");
    m->why_enqueued = name_of(c, "enqueued");
    m->why_duplicate = NONE16;
    for (uint32_t i = 0; i < c->tables.n; i++)
        if (c->tables.row[i].cleared != 0)
            m->why_duplicate = name_of(c, "duplicate");
    bool has_work = false; /* `on failure` catches an exception too */
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        has_work |= step_can_throw(k);
    if (has_work && c->handlers.n > 0)
        m->error_name[ERR_EXCEPTION] = name_of(c, error_table[ERR_EXCEPTION].name);
}

static void set_sim(struct compile *c)
{
    struct sim_plan *s = &c->out->sim;
    struct names *names = arena_alloc(c->arena, sizeof *names);
    if (names == NULL)
        return;
    *names = (struct names){c->names.text.n, c->names.text.row, c->names.hash.row};
    s->names = names;
    s->verbs = verb_table;
    s->n_verbs = VERBS;
    s->n_machines = c->machines.n;
    s->machines = c->machines.row;
    s->n_processes = c->processes.n;
    s->processes = c->processes.row;
    s->begins = c->begins;
    s->n_threads = c->threads.n;
    s->threads = c->threads.row;
    s->n_links = c->links.n;
    s->links = c->links.row;
    s->link_default = c->link_default;
    s->ranges = c->ranges.row;
    s->n_ranges = c->ranges.n;
    s->n_faults = c->faults.n;
    s->faults = c->faults.row;
    s->n_triggers = c->triggers.n;
    s->triggers = c->triggers.row;
    s->ids = c->ids.row;
    s->n_ids = c->ids.n;
    s->n_conns = (uint32_t)connections(c);
    s->patience = patience_of_run(c);
    s->sync_ns = c->sync_ns;
    s->horizon = c->until != 0 ? c->until : NS_NEVER;
}

/* Loops take the end of a list as `rows + n`. C does not define that for NULL, even if n is 0. */
static const void *never_null(const void *rows)
{
    static const max_align_t no_rows;
    return rows != NULL ? rows : &no_rows;
}

static void set_tables(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    m->n_tables = c->tables.n;
    m->tables = never_null(c->tables.row);
    m->n_servers = c->servers.n;
    m->servers = c->servers.row;
    m->n_columns = c->column_plans.n;
    m->columns = c->column_plans.row;
    m->n_rows = c->rows.n;
    m->rows = c->rows.row;
    m->n_cells = c->cells.n;
    m->cells = c->cells.row;
    m->words = c->words.row;
    m->statements = c->statements.row;
    m->sets = c->sets.row;
    m->captures = c->captures.row;
    for (uint32_t i = 0; i < c->statements.n; i++)
        if (m->captures_max < c->statements.row[i].captures.n)
            m->captures_max = c->statements.row[i].captures.n;
    for (uint32_t i = 0; i < c->tables.n; i++)
        if (m->columns_max < c->tables.row[i].columns)
            m->columns_max = c->tables.row[i].columns;
}

/* A program ends where the next one begins. */
static void set_program_ends(struct compile *c)
{
    for (struct client_plan *client = c->clients.row; client < LIST_END(&c->clients); client++) {
        if (client > c->clients.row && client[-1].code == client->code) {
            client->code_end = client[-1].code_end;
            continue;
        }
        client->code_end = c->code.n;
        for (const struct client_plan *other = c->clients.row; other < LIST_END(&c->clients); other++)
            if (other->keeps_for == NONE16 && other->code > client->code && other->code < client->code_end)
                client->code_end = other->code;
    }
}

static void set_lists(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    m->sim = &c->out->sim;
    m->n_services = c->services.n;
    m->services = c->services.row;
    set_program_ends(c);
    m->n_clients = c->clients.n;
    m->clients = never_null(c->clients.row);
    m->has_custom = c->patience > 0 || m->leadership != 0 || m->served != NULL;
    m->has_own_protocol = scenario_has_own_protocol(c->s);
    m->n_locks = c->locks.n;
    m->locks = never_null(c->locks.row);
    m->n_stores = c->stores.n;
    m->stores = c->stores.row;
    m->n_registers = c->registers.n;
    m->registers = c->registers.row;
    m->n_queues = c->queues.n;
    m->queues = c->queues.row;
    m->n_jobs = c->jobs.n;
    m->jobs = c->jobs.row;
    set_tables(c);
    m->actor_of = c->actors.row;
    m->identity = c->identity.row;
    m->code = never_null(c->code.row);
    m->n_code = c->code.n;
    m->exprs = c->exprs.row;
    m->n_exprs = c->exprs.n;
    c->out->value_names = c->value_names.row;
    c->out->n_value_names = c->value_names.n;
    m->handlers = c->handlers.row;
    m->n_handlers = c->handlers.n;
    for (uint32_t i = 0; i < c->clients.n; i++)
        m->n_vars += c->clients.row[i].keeps_for == NONE16 ? c->clients.row[i].vars : 0u;
    m->n_shared = c->shared.n;
    m->shared_names = c->shared.row;
    m->n_vars += c->shared.n * c->processes.n;
}

static void find_data_beside_grants(struct compile *c)
{
    const struct model_plan *m = &c->out->model;
    for (uint32_t i = 0; i < m->n_columns && !c->arena->failed; i++) {
        struct column_plan *k = &c->column_plans.row[i];
        const uint32_t column = i - m->tables[k->table].first_column;
        k->moves_forward = column_moves_forward(m, k->table, column);
        k->is_claim_time = column_is_claim_time(m, k->table, column);
        k->data_beside_grant = k->is_claim_time || column_holds_data_beside_grant(m, k->table, column);
        k->marks_progress = k->data_beside_grant && column_is_never_set_back(m, k->table, column);
    }
}

static bool has_row_that_expires_later(const struct model_plan *m, const struct table_plan *t)
{
    for (uint32_t row = t->first_row; t->expiry != 0 && row < (uint32_t)t->first_row + t->rows; row++) {
        const struct cell_plan *at = &m->cells[cell_at(m, row, t->expiry - 1U)];
        if (m->rows[row].listed && at->tag == TAG_NS && at->v >= WALL_START)
            return true;
    }
    return false;
}

/* A table sets its timer after each request. But a declared row may expire before the first one. */
static void start_expiring_tables(struct compile *c)
{
    const struct model_plan *m = &c->out->model;
    for (uint32_t i = 0; i < m->n_services && !c->arena->failed; i++) {
        const struct service_plan *s = &m->services[i];
        if (s->table != NONE16 && has_row_that_expires_later(m, &m->tables[s->table]))
            c->threads.row[s->thread].starts = THREAD_SETS_TIMERS;
    }
}

static bool all_repeat_for_ever(const struct compile *c)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < c->runners.n; i++) {
        if (c->runners.row[i].thread != NULL || line_at(c, c->programs.row[c->runners.row[i].program].line)->of_server)
            continue;
        if (!c->programs.row[c->runners.row[i].program].timeless)
            return false;
        n++;
    }
    return n > 0;
}

static uint32_t idle_gates(const struct compile *c)
{
    uint32_t idle = 0;
    for (uint32_t gate = 0; gate < GATES; gate++)
        idle |= (uint32_t)(gate_idle_because(&c->out->model, (enum gate)gate) != NULL) << gate;
    return idle & ~scenario_gates_marked(c->s, 0);
}

static void set_modes(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    const struct case_row *row = &c->s->cases.row[c->case_index];
    /* What is off only by default, and guards nothing here, is not worth a word in any report. */
    uint32_t unsaid = c->off.any & (gates_off_by_default(c->s) | row->lacks) & ~row->without;
    m->language = c->s->language;
    c->out->idle = idle_gates(c);
    m->removed = c->off.any & ~(m->language >= 2 ? unsaid & c->out->idle : 0);
    m->off_for_all = c->off.all;
    m->off_for_some = c->off.any;
    m->says_durable = row->with >> GATE_DURABLE_GRANT & 1;
    m->drains = m->language < 2 || row->with >> GATE_DRAIN_FIRST & 1;
    c->out->lacks = row->lacks;
    m->endless = all_repeat_for_ever(c);
    memcpy(m->stated, row->stated, sizeof m->stated);
    m->lease_clock = (uint16_t)clock_of_leases(c, 0);
    m->lacking_clock = (uint16_t)clock_of_leases(c, UINT32_MAX);
    m->token_mode = TOKEN_COUNTER;
    if (row->token_mode != NONE16 && c->off.all >> GATE_MONOTONIC_TOKEN & 1)
        m->token_mode = row->token_mode;
    m->count_mode = COUNT_CONFIGURED;
    if (row->count_mode != NONE16 && c->off.all >> GATE_STRICT_MAJORITY & 1)
        m->count_mode = row->count_mode;
    c->out->gates_read = UINT32_C(1) << GATE_SAFE_CLOCK |
                         (uint32_t)(row->token_mode != NONE16) << GATE_MONOTONIC_TOKEN |
                         (uint32_t)(row->count_mode != NONE16) << GATE_STRICT_MAJORITY |
                         (uint32_t)(m->n_queues > 0) << GATE_LEASE_COVERS_WORK;
}

/* Which clocks' readings a program can keep, so that they are state. */
static void note_clocks(struct compile *c)
{
    uint32_t read = 0;
    for (uint32_t i = 0; i < c->exprs.n; i++) {
        const struct expr_op *op = &c->exprs.row[i];
        read |= op->code == EX_NOW ? 1U << CLOCK_WALL : op->code == EX_CLOCK ? 1U << op->arg : 0;
    }
    for (uint32_t i = 0; i < c->tables.n; i++)
        read |= c->tables.row[i].expiry != 0 ? 1U << CLOCK_WALL : 0;
    for (const struct instr *k = c->code.row; k < LIST_END(&c->code); k++)
        read |= step_has_due(k) ? 1U << CLOCK_BOOTTIME : 0;
    c->out->sim.clocks_are_read = read;
    c->out->sim.clocks_are_sent = (c->off.all >> GATE_ONE_CLOCK & 1) << CLOCK_WALL;
}

static void number_drawers(struct compile *c)
{
    struct model_plan *m = &c->out->model;
    for (uint32_t i = 0; i < c->clients.n; i++)
        if (c->clients.row[i].keeps_for == NONE16 && client_draws(m, i))
            c->clients.row[i].drawer = (uint16_t)m->n_drawers++;
}

/* Without a `case` line, a file that does nothing would hold. */
static void check_not_empty(struct compile *c)
{
    const struct line *line = &c->s->src.lines.row[c->s->cases.row[c->case_index].line];
    if (line->implied && c->runners.n == 0 && c->diags->total == 0)
        diag_add(c->diags, (struct place){.line = line->number, .column = 1},
                 "this scenario has no program to run; `fencepost new` lists files to start from");
}

void finish_plan(struct compile *c)
{
    check_not_empty(c);
    check_until(c);
    finish_rules(c);
    check_size(c);
    note_ask_times(c);
    if (c->diags->total == 0 && !c->arena->failed)
        plan_served(c);
    if (c->diags->total > 0 || c->arena->failed)
        return;
    sort_registers(c);
    set_names(c);
    finish_sessions(c);
    finish_replicas(c);
    plan_transactions(c);
    set_sim(c);
    set_lists(c);
    find_data_beside_grants(c);
    start_expiring_tables(c);
    set_modes(c);
    note_clocks(c);
    number_drawers(c);
    finish_native(c);
    if (!c->arena->failed)
        check_stretches(c);
    if (!c->arena->failed)
        finish_random(c);
    set_limits(c);
    c->out->n_expectations = c->expectations.n;
    c->out->expectations = never_null(c->expectations.row);
    c->out->model.own_lines = never_null(c->out->model.own_lines);
    c->out->is_lesson = lesson_case(c->s) >= 0;
    c->out->n_asks = c->asks.n;
    c->out->asks = c->asks.row;
    c->out->n_choices = c->choices.n;
    c->out->choices = c->choices.row;
    c->out->trigger_line = c->events.trigger_lines.row;
    c->out->n_inert = c->inert.n;
    c->out->inert = c->inert.row;
    c->out->n_ignored = c->ignored.n;
    c->out->ignored = c->ignored.row;
    finish_mays(c);
    c->out->at_most = c->events.has_at_most ? c->events.at_most : NONE32;
    if (c->arena->failed)
        return;
    widen_triggers(c);
    c->out->model.usage = program_usage_of(&c->out->model, c->arena);
    for (uint32_t i = 0; i < c->own_lines.n; i++)
        c->own_lines.row[i].cone = find_cone(&c->out->model, &c->own_lines.row[i], c->arena);
    if (!c->arena->failed)
        c->out->sim.model_bytes = model_bytes(&c->out->model);
}
