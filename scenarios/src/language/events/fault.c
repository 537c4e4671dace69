/* SPDX-License-Identifier: MIT
 *
 * fault.c - reads a fault. Most are read by the form in their row of fault_table; the others have a function.
 *
 * A fault strikes processes (a suspension and a clock: the machines of theirs). What a name stands for:
 * a node's, its program, and its service too if that has the node's name; a service's, the service; a
 * quorum's, all its voters. A name that only `at` introduces stands for every service on that machine.
 */
#include <string.h>

#include "scenarios/src/language/events/events.h"
#include "scenarios/src/language/syntax/print.h"
#include "scenarios/src/language/syntax/words.h"

/* --- whom -------------------------------------------------------------------------------------------- */

/* The mark of a process, or thread, is the list that it was put into last: 1 + where that begins. */
static void ids_add(struct compile *c, uint32_t *mark, uint32_t first, uint16_t id)
{
    if (*mark == first + 1 && c->ids.n > first)
        return;
    *mark = first + 1;
    *LIST_ADD(c->arena, &c->ids) = id;
}

void ids_add_process(struct compile *c, uint32_t first, uint16_t process)
{
    while (c->marks.n < c->processes.n && !c->arena->failed)
        LIST_ADD(c->arena, &c->marks);
    if (process < c->marks.n)
        ids_add(c, &c->marks.row[process], first, process);
}

void ids_add_thread(struct compile *c, uint32_t first, uint16_t thread)
{
    while (c->thread_marks.n < c->threads.n && !c->arena->failed)
        LIST_ADD(c->arena, &c->thread_marks);
    if (thread < c->thread_marks.n)
        ids_add(c, &c->thread_marks.row[thread], first, thread);
}

void ids_fit(struct compile *c)
{
    if (c->ids.n > IDS_MAX)
        complain(c, c->t, "the faults of a scenario can hit at most %u processes in total", IDS_MAX);
}

static void visit_services_on(struct compile *c, uint16_t machine, uint32_t first)
{
    for (uint32_t i = 0; i < c->processes.n; i++) {
        if (c->processes.row[i].machine != machine)
            continue;
        name_used(c, name_text(c, c->processes.row[i].name));
        ids_add_process(c, first, (uint16_t)i);
    }
}

static void visit_voters(struct compile *c, const struct lock_plan *lock, uint32_t first)
{
    for (uint32_t v = 0; v < lock->voters; v++)
        ids_add_process(c, first, voter_process(c, lock, v));
}

static bool is_quorum(const struct compile *c, const struct symbol *s)
{
    return s->kinds & SYM_LOCK && c->locks.row[s->lock].kind == LOCK_QUORUM;
}

static bool stands_for_servers(const struct symbol *s) { return s->served_by != NULL && !(s->kinds & SYM_NODE); }

void visit_processes(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    uint32_t first = *(const uint32_t *)first_id;
    if (visit_replicas(c, symbol, first, true))
        return;
    if (stands_for_servers(s)) {
        visit_name(c, s->served_by, SYM_NODE, "node", visit_processes, first_id);
        return;
    }
    if (s->kinds & SYM_NODE)
        ids_add_process(c, first, s->program);
    if (is_quorum(c, s))
        visit_voters(c, &c->locks.row[s->lock], first);
    else if (s->kinds & SYM_SERVICE && !lock_is_custom(c, s->lock))
        ids_add_process(c, first, s->service_process);
    else if (!(s->kinds & SYM_NODE))
        visit_services_on(c, s->machine, first);
}

/* Some process of that machine stands for it. */
static void add_machine(struct compile *c, uint32_t first, uint16_t machine)
{
    if (machine < c->process_on.n && c->process_on.row[machine] != NONE16)
        ids_add_process(c, first, c->process_on.row[machine]);
}

struct machine_visitor {
    machine_visit visit;
    void *context;
};

static void visit_server_machine(struct compile *c, uint32_t node, void *visitor)
{
    const struct machine_visitor *v = visitor;
    v->visit(c, symbol_machine(c, node), v->context);
}

void each_machine(struct compile *c, uint32_t symbol, machine_visit visit, void *context)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (each_replica_machine(c, symbol, visit, context))
        return;
    if (stands_for_servers(s)) {
        visit_name(c, s->served_by, SYM_NODE, "node", visit_server_machine, &(struct machine_visitor){visit, context});
        return;
    }
    if (!is_quorum(c, s)) {
        visit(c, symbol_machine(c, symbol), context);
        return;
    }
    const struct lock_plan *lock = &c->locks.row[s->lock];
    for (uint32_t v = 0; v < lock->voters; v++)
        visit(c, c->processes.row[voter_process(c, lock, v)].machine, context);
}

static void visit_machine(struct compile *c, uint16_t machine, void *first_id)
{
    add_machine(c, *(const uint32_t *)first_id, machine);
}

static void visit_machines(struct compile *c, uint32_t symbol, void *first_id)
{
    each_machine(c, symbol, visit_machine, first_id);
}

static struct ids take_processes(struct compile *c, const char *what)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_PLACE, what, visit_processes, &first);
    return (struct ids){first, c->ids.n - first};
}

struct ids take_machines(struct compile *c)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_PLACE, "node or service", visit_machines, &first);
    return (struct ids){first, c->ids.n - first};
}

static void visit_service(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    uint32_t first = *(const uint32_t *)first_id;
    if (s->served_by != NULL)
        complain(c, c->t - 1,
                 "this fault is only for a built-in service; use 'pause', 'crash' or 'slow-disk' on '%.40s'",
                 s->served_by->text);
    if (visit_replicas(c, symbol, first, false))
        return;
    if (is_quorum(c, s))
        visit_voters(c, &c->locks.row[s->lock], first);
    else if (s->kinds & SYM_SERVICE && !lock_is_custom(c, s->lock))
        ids_add_process(c, first, s->service_process);
    else
        visit_services_on(c, s->machine, first);
}

static struct ids take_services(struct compile *c)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_SERVICE | SYM_MACHINE | SYM_REPLICA | SYM_PART, "service", visit_service, &first);
    return (struct ids){first, c->ids.n - first};
}

/* --- the fault in the making ---------------------------------------------------------------------------- */

static void note_text(struct compile *c, const struct token *from)
{
    if (!c->bad)
        c->events.fault.text = name_of(c, tokens_text(c->arena, from, c->t));
}

/* --- processes and machines ------------------------------------------------------------------------------ */

/* `pause w1.keeper`, `pause w1.main`: one thread alone. */
static bool take_thread(struct compile *c)
{
    char text[NAME_BYTES_MAX * 4];
    const struct token *at = c->t;
    if (at->kind != T_WORD || at[1].kind != T_DOT || at[2].kind == T_STAR)
        return false;
    take_path_text(c, text, sizeof text);
    uint32_t index = c->bad ? NONE32 : symbol_find(c, text);
    if (index == NONE32)
        complain_elsewhere(c, at, text, SYM_THREAD | SYM_MAIN);
    if (index == NONE32 || !(symbol_at(c, index)->kinds & (SYM_THREAD | SYM_MAIN))) {
        c->t = c->bad ? c->t : at;
        return false;
    }
    name_used(c, text);
    c->events.fault.thread = symbol_at(c, index)->thread;
    c->events.fault.a = (struct ids){c->ids.n, 1};
    *LIST_ADD(c->arena, &c->ids) = c->threads.row[c->events.fault.thread].process;
    return true;
}

void take_losing(struct compile *c, uint8_t *losing)
{
    static const char *const words[] = {"unsynced", "memory", "everything"};
    if (*losing == LOSING_VOLATILE && take_word(c, "keeping")) {
        need_word(c, "unsynced");
        *losing = KEEPING_UNSYNCED;
    }
    if (*losing != LOSING_VOLATILE || !take_word(c, "losing"))
        return;
    if (take_word(c, "unsynced"))
        *losing = LOSING_UNSYNCED;
    else if (take_word(c, "memory"))
        *losing = LOSING_MEMORY;
    else if (take_word(c, "everything"))
        *losing = LOSING_EVERYTHING;
    else if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "loss", words, 3);
    else
        complain_expected(c, "'unsynced', 'memory' or 'everything'");
}

static struct ids take_nodes(struct compile *c)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_NODE | SYM_REPLICA | SYM_PART, "node", visit_processes, &first);
    return (struct ids){first, c->ids.n - first};
}

static void visit_program(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    if (s->kinds & SYM_NODE)
        ids_add_process(c, *(const uint32_t *)first_id, s->program);
    else
        complain(c, c->t - 1,
                 "this fault is only for a node with a program, and not for a server; to restart one, write 'crash "
                 "NAME for 1s'");
}

static struct ids take_programs(struct compile *c)
{
    uint32_t first = c->ids.n;
    take_paths(c, SYM_PLACE, "node", visit_program, &first);
    return (struct ids){first, c->ids.n - first};
}

void take_grace(struct compile *c, struct fault_plan *f)
{
    if (at_word(c, "for") || at_word(c, "up"))
        complain(c, c->t, "a deployment has no length, but a grace period before SIGKILL; write it as in within 30s");
    f->duration = take_word(c, "within") ? take_duration(c, 1) : GRACE_NS;
}

static void fault_timeout(struct compile *c)
{
    const struct token *from = ++c->t;
    c->events.fault.a = take_nodes(c);
    note_text(c, from);
    if (take_word(c, "before"))
        c->events.fault.kind = FAULT_TIMEOUT_BEFORE;
    else if (take_word(c, "after"))
        c->events.fault.kind = FAULT_TIMEOUT_AFTER;
    else
        complain_expected(c, "'before effect' or 'after effect'");
    need_word(c, "effect");
}

static void take_slew(struct compile *c)
{
    const struct token *at = c->t;
    c->events.fault.kind = FAULT_SLEW;
    c->events.fault.amount = take_signed_duration(c);
    need_word(c, "over");
    c->events.fault.duration = take_duration(c, 1);
    ns size = c->events.fault.amount < 0 ? -c->events.fault.amount : c->events.fault.amount;
    if (!c->bad && size > c->events.fault.duration / 2)
        complain(c, at, "a clock can slew by at most half of the time after 'over'");
}

static void fault_clock(struct compile *c)
{
    static const char *const words[] = {"drifts", "slews"};
    const struct token *from = ++c->t;
    c->events.fault.kind = FAULT_DRIFT;
    c->events.fault.a = take_machines(c);
    note_text(c, from);
    if (take_word(c, "drifts"))
        c->events.fault.amount = take_ppb(c);
    else if (take_word(c, "slews"))
        take_slew(c);
    else if (c->t->kind == T_WORD)
        complain_unknown(c, c->t, "change of a clock", words, 2);
    else
        complain_expected(c, "'drifts' or 'slews'");
    if (!c->bad && c->events.fault.kind == FAULT_DRIFT && at_word(c, "for"))
        complain(c, c->t, "a drift takes no 'for'; to end it, add a later line with 'clock %.40s drifts +0ppm'",
                 name_text(c, c->events.fault.text));
}

#define RESTORES_MAX 16u /* each has a copy of the services' data in every snapshot */

static void visit_restored(struct compile *c, uint32_t symbol, void *first_id)
{
    const struct symbol *s = symbol_at(c, symbol);
    bool is_switch = s->kinds & SYM_PART &&
                     s->service_machine != c->servers.row[c->replicas.row[s->replica - 1].server].machine;
    if (!is_switch && visit_replicas(c, symbol, *(const uint32_t *)first_id, false))
        return;
    bool any = s->kinds & SYM_SERVICE;
    if (any)
        visit_service(c, symbol, first_id);
    for (uint32_t i = 0; i < c->services.n && !(s->kinds & SYM_SERVICE) && !c->arena->failed; i++) {
        uint16_t process = c->threads.row[c->services.row[i].thread].process;
        if (c->processes.row[process].machine != s->machine)
            continue;
        name_used(c, name_text(c, c->processes.row[process].name));
        ids_add_process(c, *(const uint32_t *)first_id, process);
        any = true;
    }
    if (!any)
        complain(c, c->t - 1, "'%.40s' has no data to restore; name a lock, queue, store or table, or its server",
                 name_text(c, s->name));
}

static void fault_restore(struct compile *c)
{
    const struct token *from = ++c->t;
    uint32_t first = c->ids.n;
    c->events.fault.kind = FAULT_RESTORE;
    c->events.fault.duration = 0;
    take_paths(c, SYM_PLACE, "service or server", visit_restored, &first);
    c->events.fault.a = (struct ids){first, c->ids.n - first};
    note_text(c, from);
    if (!take_word(c, "to"))
        complain_expected(c, "'to' and the time of the backup");
    const struct token *time = c->t;
    c->events.fault.amount = take_duration(c, 0);
    if (c->events.fault.at >= 0 && c->events.fault.amount > c->events.fault.at)
        complain(c, time, "this backup would be taken after the restore; write an earlier time");
    if (c->out->sim.n_backups == RESTORES_MAX)
        complain(c, from - 1, "a case can have at most %u restores", RESTORES_MAX);
    if (!c->bad)
        c->events.fault.backup = (uint8_t)c->out->sim.n_backups++;
}

static void fault_order(struct compile *c)
{
    uint32_t first = c->ids.n;
    c->events.fault.kind = FAULT_RESUME_ORDER;
    c->events.fault.order = take_word(c, "timers") ? RESUME_TIMERS_FIRST : RESUME_MESSAGES_FIRST;
    if (c->events.fault.order == RESUME_MESSAGES_FIRST)
        need_word(c, "messages");
    need_word(c, "first");
    const struct event *e = c->events.fault_event;
    if (!c->bad && (e == NULL || e->plan.before || e->plan.verb != V_RESUMES)) {
        complain(c, c->t - 2, "'%s first' must follow 'after NAME resumes:'", c->t[-2].text);
        return;
    }
    if (c->bad)
        return;
    if (symbol_at(c, e->actor)->kinds & (SYM_THREAD | SYM_MAIN)) {
        c->events.fault.thread = symbol_at(c, e->actor)->thread;
        *LIST_ADD(c->arena, &c->ids) = c->threads.row[c->events.fault.thread].process;
    } else if (symbol_at(c, e->actor)->kinds & SYM_PLACE) {
        visit_processes(c, e->actor, &first);
    }
    c->events.fault.a = (struct ids){first, c->ids.n - first};
}

/* --- the network --------------------------------------------------------------------------------------------- */

struct side {
    uint32_t first;
    uint16_t number;
};

static void visit_side(struct compile *c, uint16_t machine, void *context)
{
    const struct side *s = context;
    uint16_t *of = s->first + machine < c->ids.n ? &c->ids.row[s->first + machine] : &c->ids.spare;
    if (*of != 0 && *of != s->number)
        complain(c, c->t - 1, "'%.40s' is on two sides of the partition; keep it on one",
                 name_text(c, c->machines.row[machine].name));
    *of = s->number;
}

static void visit_sides(struct compile *c, uint32_t symbol, void *context)
{
    each_machine(c, symbol, visit_side, context);
}

static void take_sides(struct compile *c)
{
    struct side side = {c->ids.n, 0};
    for (uint32_t i = 0; i < c->machines.n; i++)
        *LIST_ADD(c->arena, &c->ids) = 0;
    c->ids.spare = 0;
    do {
        side.number++;
        take_paths(c, SYM_PLACE, "node or service", visit_sides, &side);
    } while (take_symbol(c, T_BAR));
    if (!c->bad && side.number < 2)
        complain_expected(c, "'|' and the other side");
    c->events.fault.a = (struct ids){side.first, c->machines.n};
}

struct link_ends {
    struct ids from, to;
    bool both_ways;
};

/* A -> B, and A - B where that is allowed. */
static struct link_ends take_link(struct compile *c, bool both_allowed)
{
    struct link_ends ends = {.from = take_processes(c, "node or service")};
    const struct token *sign = c->t;
    if (both_allowed && sign->kind == T_MINUS && sign->glued)
        complain(c, sign, "put a space on each side of the '-' in a link");
    if (both_allowed && take_symbol(c, T_MINUS))
        ends.both_ways = true;
    else if (!take_symbol(c, T_ARROW))
        complain_expected(c, both_allowed ? "'->' or '-'" : "'->'");
    ends.to = take_processes(c, "node or service");
    return ends;
}

static struct link_ends take_connection(struct compile *c)
{
    struct link_ends ends = {.from = take_processes(c, "node or service"), .both_ways = true};
    if (!take_symbol(c, T_MINUS))
        complain_expected(c, "'-' and the other end of the connection");
    ends.to = take_processes(c, "node or service");
    return ends;
}

static void set_ends(struct fault_plan *f, struct link_ends ends)
{
    f->a = ends.from;
    f->b = ends.to;
    f->both_ways = ends.both_ways;
}

static void fault_heal(struct compile *c)
{
    c->t++;
    c->events.fault.kind = FAULT_HEAL;
    c->events.fault.text = name_of(c, "everything");
}

static bool take_ordinal(struct compile *c)
{
    if (c->bad || c->t->kind != T_ORDINAL)
        return false;
    c->events.fault.ordinal = (uint32_t)c->t++->value;
    return true;
}

/* --- a fault that is read by its form -------------------------------------------------------------------------- */

void take_targets(struct compile *c, struct fault_plan *f)
{
    if (kind_has(f->kind, KIND_IN_PROGRAM)) {
        f->a = take_programs(c);
        return;
    }
    switch ((enum fault_target)fault_table[f->kind].hits) {
    case HITS_PROCESSES:
        f->a = kind_has(f->kind, KIND_DISK) ? take_nodes(c) : take_processes(c, "node or service");
        break;
    case HITS_SERVICES: f->a = take_services(c); break;
    case HITS_MACHINES: f->a = take_machines(c); break;
    case HITS_POINT:
    case HITS_STEP: f->a = take_nodes(c); break;
    case HITS_CONNECTIONS: set_ends(f, take_connection(c)); break;
    case HITS_LINKS:
    case HITS_MESSAGE: set_ends(f, take_link(c, true)); break;
    case HITS_NETWORK: break;
    }
}

static void take_thread_or_processes(struct compile *c)
{
    const char *word = c->t[-1].text;
    if (!take_thread(c))
        c->events.fault.a = take_processes(c, "node, thread or service");
    else if (c->t->kind == T_WORD && !word_reserved(c->t->text))
        complain(c, c->t, "a thread must be paused alone; give it a '%s' line of its own", word);
}

static void take_point(struct compile *c)
{
    if (c->events.fault.kind == FAULT_LOSE_SECTOR)
        c->events.fault.point = (uint16_t)take_count(c, 0, FIRST_NAMED_POINT - 1, "the number of a sector");
    else if (c->t->kind == T_STRING)
        c->events.fault.point = point_of_name(c->t++->text);
    else
        complain_expected(c, "the name that fencepost_fails() gets, in quotes");
}

static void take_whom(struct compile *c)
{
    const struct token *from = c->t;
    if (kind_has(c->events.fault.kind, KIND_THREADS))
        take_thread_or_processes(c);
    else if (kind_has(c->events.fault.kind, KIND_SIDES))
        take_sides(c);
    else if (fault_hits(&c->events.fault, HITS_MESSAGE)) /* one message goes only one way */
        set_ends(&c->events.fault, take_link(c, false));
    else if (c->events.fault.kind == FAULT_SLOW_LINK)
        set_ends(&c->events.fault, take_link(c, true));
    else
        take_targets(c, &c->events.fault);
    if (c->events.fault.kind == FAULT_THROW && c->events.fault.a.n > 1)
        complain(c, from, "a 'throw' is for one node; give each its own line, or write 'one of' before a group");
    if (fault_hits(&c->events.fault, HITS_MESSAGE) || c->events.fault.kind == FAULT_SLOW_LINK)
        c->events.fault.what = take_message_kind(c, false);
    else if (fault_hits(&c->events.fault, HITS_POINT))
        take_point(c);
    else if (c->t->kind == T_STRING && fault_hits(&c->events.fault, HITS_LINKS))
        complain(c, c->t, "a closed link stops all messages; for one kind, use 'drop', 'delay' or 'slow'");
    note_text(c, from);
}

static void take_for(struct compile *c)
{
    if (c->events.fault.duration != NS_NEVER || !take_word(c, "for"))
        return;
    const struct token *at = c->t;
    c->events.fault.duration = take_duration(c, 1);
    if (c->t == at + 1 && take_symbol(c, T_DOTS))
        c->events.longest = take_range_most(c, at, c->events.fault.duration);
}

/* Reads the word at the start of the form, and moves the form past it. */
static void need_form_word(struct compile *c, const char **form)
{
    char word[NAME_BYTES_MAX];
    size_t n = strcspn(*form, " {");
    ASSERT(n > 0 && n < sizeof word); /* 0: the form has a gap that this file cannot read */
    memcpy(word, *form, n);
    word[n] = '\0';
    need_word(c, word);
    *form += n;
}

/* `for D` may also follow `losing` or `holding`, and the `#N` of a message may also follow its amount. */
static void take_form(struct compile *c, const char *form)
{
    bool is_message = fault_hits(&c->events.fault, HITS_MESSAGE), has_ordinal = false;
    while (*form != '\0') {
        if (*form == ' ') {
            form++;
        } else if (take_gap(&form, "{whom}")) {
            take_whom(c);
            has_ordinal = (is_message || fault_hits(&c->events.fault, HITS_POINT)) && take_ordinal(c);
        } else if (take_gap(&form, "{amount}")) {
            c->events.fault.amount = take_duration(c, is_message ? 0 : 1);
            if (is_message && !has_ordinal)
                take_ordinal(c);
        } else if (take_gap(&form, "{signed}")) {
            c->events.fault.amount = take_signed_duration(c);
        } else if (take_gap(&form, "{length}")) {
            c->events.fault.duration = take_duration(c, 1);
        } else if (take_gap(&form, "{within}")) {
            take_grace(c, &c->events.fault);
        } else if (take_gap(&form, "{for}")) {
            take_for(c);
        } else if (take_gap(&form, "{losing}")) {
            take_losing(c, &c->events.fault.losing);
            take_for(c);
        } else if (take_gap(&form, "{holding}")) {
            c->events.fault.holding = take_word(c, "holding");
            take_for(c);
        } else if (take_gap(&form, "{stays-down}")) {
            c->events.fault.stays_down = take_word(c, "without");
            if (c->events.fault.stays_down)
                need_word(c, "restart");
        } else if (take_gap(&form, "{overtaken}")) {
            c->events.fault.overtaken = take_word(c, "overtaken");
        } else {
            need_form_word(c, &form);
        }
    }
}

bool begins_with_word(const char *text, const char *word)
{
    size_t n = strlen(word);
    return text != NULL && strncmp(text, word, n) == 0 && strcspn(text, " {") == n;
}

static void fault_by_form(struct compile *c)
{
    const struct fault_row *row = fault_table;
    for (; !begins_with_word(row->form, c->t->text); row++)
        ASSERT(row + 1 < fault_table + FAULTS);
    c->events.fault.kind = (uint8_t)(row - fault_table);
    take_form(c, row->form);
}

static void fault_slow(struct compile *c)
{
    const struct token *sign = c->t;
    while (sign->kind != T_END && sign->kind != T_ARROW && sign->kind != T_MINUS && !token_is(sign, "by"))
        sign++;
    c->events.fault.kind = sign->kind == T_ARROW || sign->kind == T_MINUS ? FAULT_SLOW_LINK : FAULT_SLOW;
    take_form(c, fault_table[FAULT_SLOW].form);
    if (c->events.fault.kind == FAULT_SLOW_LINK && c->events.fault.duration == NS_NEVER)
        complain_expected(c, "'for' and a duration; a link that is always slow is 'net A -> B delay D'");
}

/* A partition, whose other side is all other machines. */
static void fault_isolate(struct compile *c)
{
    const struct token *from = ++c->t;
    struct side side = {c->ids.n, 1};
    struct text sides = {0};
    for (uint32_t i = 0; i < c->machines.n; i++)
        *LIST_ADD(c->arena, &c->ids) = 0;
    take_paths(c, SYM_PLACE, "node or service", visit_sides, &side);
    if (c->bad || c->arena->failed)
        return;
    text_add(&sides, tokens_text(c->arena, from, c->t));
    text_add(&sides, " |");
    const size_t alone = sides.n;
    for (uint32_t i = 0; i < c->machines.n; i++) {
        if (c->ids.row[side.first + i] != 0)
            continue;
        c->ids.row[side.first + i] = 2;
        text_char(&sides, ' ');
        text_add(&sides, name_text(c, c->machines.row[i].name));
    }
    if (sides.n == alone)
        complain(c, from,
                 "no machine is left on the other side; to isolate a single one, write 'one of' before the group");
    c->events.fault.kind = FAULT_PARTITION;
    c->events.fault.a = (struct ids){side.first, c->machines.n};
    c->events.fault.text = name_of(c, text_to_arena(&sides, c->arena));
    take_form(c, "{for}{holding}");
}

/* --- ranges ---------------------------------------------------------------------------------------------------- */

static void stretch_all(struct compile *c)
{
    c->events.fault.kind = FAULT_STRETCH_ALL;
    c->events.fault.all = c->t->kind == T_END;
    if (!c->events.fault.all)
        take_range(c, &c->events.fault.duration, &c->events.fault.amount);
    take_ordinal(c);
}

/* A node stands for its main thread. */
static void take_stretched_thread(struct compile *c)
{
    const struct token *from = c->t;
    uint32_t node = take_thread(c) ? NONE32 : take_path(c, SYM_NODE | SYM_REPLICA, "node or thread");
    if (node != NONE32 && symbol_at(c, node)->thread == NONE16) {
        complain(c, from, "this replica has no main program; name one of its threads");
    } else if (node != NONE32) {
        c->events.fault.thread = c->processes.row[symbol_at(c, node)->program].first_thread;
        c->events.fault.a = (struct ids){c->ids.n, 1};
        *LIST_ADD(c->arena, &c->ids) = symbol_at(c, node)->program;
    }
    note_text(c, from);
}

static void fault_stretch(struct compile *c)
{
    const struct token *arrow = ++c->t;
    while (arrow->kind != T_END && arrow->kind != T_ARROW)
        arrow++;
    if (arrow->kind != T_ARROW && at_word(c, "all") && !token_is(c->t + 1, "to")) {
        c->t++;
        stretch_all(c);
        return;
    }
    c->events.fault.kind = arrow->kind == T_ARROW ? FAULT_STRETCH_MESSAGE : FAULT_STRETCH_STEP;
    if (arrow->kind == T_ARROW)
        take_whom(c);
    else
        take_stretched_thread(c);
    take_ordinal(c);
    need_word(c, "to");
    c->events.fault.amount = take_duration(c, 0);
}

/* --- one line -------------------------------------------------------------------------------------------------- */

static const struct dispatch fault_rows[] = {
#define X(name, group, built, handler, syntax, sentence, example) {name, built, handler},
    FAULT_WORDS(X)
#undef X
};

bool is_fault_word(const char *text)
{
    for (size_t i = 0; i < sizeof fault_rows / sizeof *fault_rows; i++)
        if (fault_rows[i].name[0] == text[0] && strcmp(fault_rows[i].name, text) == 0)
            return true;
    return false;
}

static void dispatch_fault(struct compile *c)
{
    dispatch_word(c, fault_rows, sizeof fault_rows / sizeof *fault_rows, "fault");
    statement_end(c);
}

/* `# 2`, in a line without an ordinal. */
static bool comment_looks_like_ordinal(const struct compile *c)
{
    const char *comment = c->line->comment;
    for (uint32_t i = 0; i < c->line->n; i++)
        if (line_token(c->s, c->line, i)->kind == T_ORDINAL)
            return false;
    if (comment == NULL || comment[strspn(comment, "# 0123456789")] != '\0')
        return false;
    const size_t digits = strspn(comment + strspn(comment, "# "), "0123456789");
    return digits == 1 || digits == 2;
}

void read_fault(struct compile *c, ns at, const struct event *event)
{
    ids_fit(c);
    c->events.longest = 0;
    c->events.fault = (struct fault_plan){.thread = NONE16,
                                          .at = event == NULL ? at : -1,
                                          .duration = NS_NEVER,
                                          .ordinal = 1,
                                          .line = c->line->number,
                                          .text = NONE16};
    c->events.fault_event = event;
    if (!c->bad)
        dispatch_fault(c);
    if (c->bad)
        return;
    if (fault_hits(&c->events.fault, HITS_MESSAGE) && comment_looks_like_ordinal(c))
        warn_of_misreading(
            c, c->t - 1, "a space after '#' makes a comment, so this hits the first message; for the second, write #2");
}
