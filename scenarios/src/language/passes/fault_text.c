/* SPDX-License-Identifier: MIT
 *
 * fault_text.c - a fault, and what it waits for, as a line of the language says them.
 *
 * The plan has no lines: names are found from the ids that a fault strikes, so that a fault which a search made up
 * reads like one that a person wrote. What stands here is read back as the same fault:
 *
 *  1. A name strikes every process that has it (a node's program and the service of the node's name; what a
 *     quorum is called, its voters). Where a fault strikes some of them and not all, no line says that.
 *  2. A machine goes by its name, or by that of something on it, where its own means a quorum's voters.
 *  3. What a closed link is called stands in the trace: if the fault knows it (`text`), it is said just so.
 *  4. The name of a replica strikes its database and its programs. The database alone goes by a store or table on it.
 */
#include <stdio.h>
#include <string.h>

#include "scenarios/src/language/passes/passes.h"

/* The text so far: n bytes, of which those that fit stand in out. */
struct said {
    const struct sim_plan *plan;
    char *out;
    size_t size, n;
    bool unsayable;
};

static void say(struct said *s, const char *text)
{
    size_t length = strlen(text);
    for (size_t i = 0; i < length && s->n + i + 1 < s->size; i++) {
        s->out[s->n + i] = text[i];
        s->out[s->n + i + 1] = '\0';
    }
    s->n += length;
}

static void say_name(struct said *s, name_id name)
{
    ASSERT(name < s->plan->names->n);
    say(s, s->plan->names->text[name]);
}

/* The language has no word for a duration without end, or beyond NS_MAX. */
static void say_duration(struct said *s, const char *before, ns duration)
{
    char text[48];
    if (duration > NS_MAX) {
        s->unsayable = true;
        return;
    }
    duration_format(duration, text, sizeof text);
    say(s, before);
    say(s, text);
}

static void say_signed(struct said *s, ns amount)
{
    say_duration(s, amount < 0 ? "-" : "+", amount < 0 ? -amount : amount);
}

/* +500ppm, -0.25ppm */
static void say_rate(struct said *s, const char *plus, int64_t ppb, const char *unit)
{
    char text[32];
    long long size = ppb < 0 ? -ppb : ppb;
    int n = snprintf(text, sizeof text, "%s%lld", ppb < 0 ? "-" : plus, size / 1000);
    if (size % 1000 != 0)
        n += snprintf(text + n, sizeof text - (size_t)n, ".%03lld", size % 1000);
    while (size % 1000 != 0 && text[n - 1] == '0')
        text[--n] = '\0';
    say(s, text);
    say(s, unit);
}

static void say_number(struct said *s, uint32_t ordinal)
{
    char text[16];
    if (ordinal <= 1)
        return;
    snprintf(text, sizeof text, " #%u", ordinal);
    say(s, text);
}

static void say_kind(struct said *s, uint32_t what)
{
    if (what == 0)
        return;
    say(s, " \"");
    say_name(s, (name_id)(what - 1));
    say(s, "\"");
}

static void say_for(struct said *s, ns duration)
{
    if (duration != NS_NEVER)
        say_duration(s, " for ", duration);
}

/* --- whom ------------------------------------------------------------------------------------------------ */

static const char *process_text(const struct sim_plan *plan, uint32_t process)
{
    ASSERT(process < plan->n_processes);
    return plan->names->text[plan->processes[process].name];
}

/* Whether the voter's name is `name`, a dot and a number. A protocol's tables have a dot and a word. */
static bool is_voter_of(const char *voter, const char *name)
{
    /* A menu asks this of every process for each of its faults, so it avoids the cost of strlen() and strncmp(). */
    size_t n = 0;
    while (name[n] != '\0' && voter[n] == name[n])
        n++;
    return name[n] == '\0' && voter[n] == '.' && voter[n + 1] >= '0' && voter[n + 1] <= '9';
}

static bool names_quorum(const struct sim_plan *plan, const char *name)
{
    for (uint32_t p = 0; p < plan->n_processes; p++)
        if (is_voter_of(process_text(plan, p), name))
            return true;
    return false;
}

static bool list_has(const struct sim_plan *plan, struct ids ids, uint32_t n, uint32_t process)
{
    for (uint32_t i = 0; i < n; i++)
        if (plan->ids[ids.first + i] == process)
            return true;
    return false;
}

/* Whether the list holds all that the name of this process strikes. */
static bool all_of_name(const struct sim_plan *plan, struct ids ids, uint32_t process)
{
    const char *name = process_text(plan, process);
    for (uint32_t p = 0; p < plan->n_processes; p++) {
        bool struck = plan->processes[p].name == plan->processes[process].name ||
                      is_voter_of(process_text(plan, p), name);
        if (struck && !list_has(plan, ids, ids.n, p))
            return false;
    }
    return true;
}

static bool said_already(const struct sim_plan *plan, struct ids ids, uint32_t n, name_id name)
{
    for (uint32_t i = 0; i < n; i++)
        if (plan->processes[plan->ids[ids.first + i]].name == name)
            return true;
    return false;
}

/* The programs beside this process, if it is the database of a replica; else NONE32. Only such a service has a second
 * thread, and nothing else can run on its machine. */
static uint32_t programs_beside(const struct sim_plan *plan, uint32_t process)
{
    const struct process_plan *database = &plan->processes[process];
    if (database->threads < 2 || plan->threads[database->first_thread].starts == THREAD_RUNS_PROGRAM)
        return NONE32;
    for (uint32_t p = 0; p < plan->n_processes; p++)
        if (p != process && plan->processes[p].machine == database->machine)
            return p;
    return NONE32;
}

static bool said_with_database(const struct sim_plan *plan, struct ids ids, uint32_t process)
{
    for (uint32_t i = 0; i < ids.n; i++)
        if (programs_beside(plan, plan->ids[ids.first + i]) == process)
            return true;
    return false;
}

static void say_alone(struct said *s, uint16_t process)
{
    say_name(s, s->plan->processes[process].name);
    if (programs_beside(s->plan, process) != NONE32)
        say(s, "." REPLICA_DATABASE);
}

size_t process_alone_text(const struct sim_plan *plan, uint16_t process, char *out, size_t size)
{
    struct said s = {.plan = plan, .out = out, .size = size};
    say_alone(&s, process);
    return s.n;
}

static void say_processes(struct said *s, struct ids ids)
{
    const char *space = "";
    s->unsayable |= ids.n == 0;
    for (uint32_t i = 0; i < ids.n; i++) {
        uint16_t process = s->plan->ids[ids.first + i];
        name_id name = s->plan->processes[process].name;
        if (said_already(s->plan, ids, i, name) || said_with_database(s->plan, ids, process))
            continue;
        s->unsayable |= !all_of_name(s->plan, ids, process);
        say(s, space);
        space = " ";
        if (list_has(s->plan, ids, ids.n, programs_beside(s->plan, process)))
            say_name(s, name);
        else
            say_alone(s, process);
    }
}

/* Of all that have its name, the service comes last. */
static bool is_service(const struct sim_plan *plan, uint16_t process)
{
    for (uint32_t p = process + 1u; p < plan->n_processes; p++)
        if (plan->processes[p].name == plan->processes[process].name)
            return false;
    return plan->threads[plan->processes[process].first_thread].starts != THREAD_RUNS_PROGRAM &&
           !names_quorum(plan, process_text(plan, process));
}

/* `slow` means services alone. */
static void say_services(struct said *s, struct ids ids)
{
    s->unsayable |= ids.n == 0;
    for (uint32_t i = 0; i < ids.n; i++) {
        uint16_t process = s->plan->ids[ids.first + i];
        s->unsayable |= !is_service(s->plan, process);
        say(s, i == 0 ? "" : " ");
        say_name(s, s->plan->processes[process].name);
    }
}

static uint32_t machine_named(const struct sim_plan *plan, name_id name)
{
    for (uint32_t m = 0; m < plan->n_machines; m++)
        if (plan->machines[m].name == name)
            return m;
    return NONE32;
}

/* What else is on the machine and means it: not the name of another machine, nor of a quorum. */
static name_id tenant_of(const struct sim_plan *plan, uint16_t machine)
{
    for (uint32_t p = 0; p < plan->n_processes; p++) {
        name_id name = plan->processes[p].name;
        if (plan->processes[p].machine == machine && machine_named(plan, name) == NONE32 &&
            !names_quorum(plan, plan->names->text[name]))
            return name;
    }
    return NONE16;
}

static void say_machine(struct said *s, uint16_t machine)
{
    ASSERT(machine < s->plan->n_machines);
    name_id name = s->plan->machines[machine].name;
    if (names_quorum(s->plan, s->plan->names->text[name]))
        name = tenant_of(s->plan, machine);
    s->unsayable |= name == NONE16;
    if (name != NONE16)
        say_name(s, name);
}

static bool machine_said(const struct sim_plan *plan, struct ids ids, uint32_t n, uint16_t machine)
{
    for (uint32_t i = 0; i < n; i++)
        if (plan->processes[plan->ids[ids.first + i]].machine == machine)
            return true;
    return false;
}

/* Processes that stand for their machines. */
static void say_machines(struct said *s, struct ids ids)
{
    s->unsayable |= ids.n == 0;
    for (uint32_t i = 0; i < ids.n; i++) {
        uint16_t machine = s->plan->processes[s->plan->ids[ids.first + i]].machine;
        if (machine_said(s->plan, ids, i, machine))
            continue;
        say(s, i == 0 ? "" : " ");
        say_machine(s, machine);
    }
}

/* --- links ------------------------------------------------------------------------------------------------- */

static void say_link(struct said *s, const struct fault_plan *f)
{
    say_processes(s, f->a);
    say(s, f->both_ways ? " - " : " -> ");
    say_processes(s, f->b);
}

/* The machines on one side, behind a bar if it is not the first; whether there are any. */
static bool say_side(struct said *s, struct ids sides, uint32_t side, bool first)
{
    bool any = false;
    for (uint32_t m = 0; m < sides.n; m++) {
        if (s->plan->ids[sides.first + m] != side)
            continue;
        say(s, any ? " " : first ? "" : " | ");
        say_machine(s, (uint16_t)m);
        any = true;
    }
    return any;
}

static void say_sides(struct said *s, struct ids sides)
{
    uint32_t said = 0, most = 0;
    for (uint32_t m = 0; m < sides.n; m++)
        if (most < s->plan->ids[sides.first + m])
            most = s->plan->ids[sides.first + m];
    for (uint32_t side = 1; side <= most; side++)
        said += say_side(s, sides, side, said == 0);
    s->unsayable |= said < 2;
}

/* --- the form of a fault's row ------------------------------------------------------------------------------ */

static void say_whom(struct said *s, const struct fault_plan *f)
{
    if (f->thread != NONE16) {
        const struct thread_plan *t = &s->plan->threads[f->thread];
        s->unsayable |= t->alone == s->plan->processes[t->process].name; /* a service's, or of no program */
        say_name(s, t->alone);
        return;
    }
    switch ((enum fault_target)fault_table[f->kind].hits) {
    case HITS_STEP:
    case HITS_PROCESSES: say_processes(s, f->a); break;
    case HITS_SERVICES: say_services(s, f->a); break;
    case HITS_MACHINES: say_machines(s, f->a); break;
    case HITS_CONNECTIONS:
    case HITS_LINKS:
        if (f->text != NONE16)
            say_name(s, f->text);
        else if (!kind_has(f->kind, KIND_SIDES))
            say_link(s, f);
        else
            say_sides(s, f->a);
        break;
    case HITS_MESSAGE:
        s->unsayable |= f->both_ways;
        say_link(s, f);
        say_kind(s, f->what);
        say_number(s, f->ordinal);
        break;
    case HITS_POINT: /* the point and its count are not yet known of a search's candidate */
        say_processes(s, f->a);
        if (f->text != NONE16 && strrchr(s->plan->names->text[f->text], ' ') != NULL) {
            say(s, strrchr(s->plan->names->text[f->text], ' '));
            say_number(s, f->ordinal);
        }
        break;
    case HITS_NETWORK: break;
    }
}

static void say_range(struct said *s, const struct fault_plan *f)
{
    if (f->all)
        return;
    say_duration(s, " ", f->duration);
    say_duration(s, "..", f->amount);
    say_number(s, f->ordinal);
}

const char *const losing_text[LOSINGS] = {"", " losing unsynced", " losing everything", " losing memory",
                                          " keeping unsynced"};

bool take_gap(const char **form, const char *gap)
{
    if (strncmp(*form, gap, strlen(gap)) != 0)
        return false;
    *form += strlen(gap);
    return true;
}

static void say_end(struct said *s, const struct fault_plan *f, uint32_t nth)
{
    if (kind_has(f->kind, KIND_SIDES))
        (void)say_side(s, f->a, nth, true);
    else
        say_processes(s, nth == 1 ? f->a : f->b);
}

/* A partition of all machines in two, whose names would leave no room in the line for the rest. */
static bool needs_isolate(const struct said *s, const struct fault_plan *f)
{
    enum { REST_BYTES = 64 }; /* `partition`, its length and `holding` */
    if (f->kind != FAULT_PARTITION || f->text == NONE16 || ids_hold(s->plan, f->a, 0) || ids_hold(s->plan, f->a, 3))
        return false;
    return strlen(s->plan->names->text[f->text]) + REST_BYTES > s->size;
}

/* sides: the text of such a partition, as in `a b | c`. */
static void say_shorter_side(struct said *s, const char *sides)
{
    const char *bar = strchr(sides, '|');
    ASSERT(bar != NULL);
    const char *second = bar + 1 + strspn(bar + 1, " ");
    if (strlen(second) < (size_t)(bar - sides)) {
        say(s, second);
        return;
    }
    for (const char *first = sides; first + strspn(first, " ") < bar; first++)
        say(s, (char[]){*first, '\0'});
}

static void say_fault(struct said *s, const struct fault_plan *f, const char *form)
{
    ASSERT(f->kind < FAULTS);
    s->unsayable = f->kind == FAULT_RESUME_ORDER && f->order == RESUME_MERGED;
    if (needs_isolate(s, f) && take_gap(&form, "partition {whom}")) {
        say(s, "isolate ");
        say_shorter_side(s, s->plan->names->text[f->text]);
    }
    while (*form != '\0') {
        if (*form != '{')
            say(s, (char[]){*form++, '\0'});
        else if (take_gap(&form, "{whom}"))
            say_whom(s, f);
        else if (take_gap(&form, "{a}") || take_gap(&form, "{b}") || take_gap(&form, "{c}"))
            say_end(s, f, (uint32_t)(form[-2] - 'a') + 1);
        else if (take_gap(&form, "{for}"))
            say_for(s, f->duration);
        else if (take_gap(&form, "{within}"))
            say_duration(s, " within ", f->duration);
        else if (take_gap(&form, "{length}"))
            say_duration(s, "", f->duration);
        else if (take_gap(&form, "{amount}"))
            say_duration(s, "", f->amount);
        else if (take_gap(&form, "{signed}"))
            say_signed(s, f->amount);
        else if (take_gap(&form, "{rate}"))
            say_rate(s, "+", f->amount, "ppm");
        else if (take_gap(&form, "{ppm}"))
            say_rate(s, "", f->amount, "");
        else if (take_gap(&form, "{losing}"))
            say(s, losing_text[f->losing]);
        else if (take_gap(&form, "{holding}"))
            say(s, f->holding ? " holding" : "");
        else if (take_gap(&form, "{stays-down}"))
            say(s, f->stays_down ? " without restart" : "");
        else if (take_gap(&form, "{overtaken}"))
            say(s, f->overtaken ? " overtaken" : "");
        else if (take_gap(&form, "{number}"))
            say_number(s, f->ordinal);
        else if (take_gap(&form, "{range}"))
            say_range(s, f);
        else if (take_gap(&form, "{order}"))
            say(s, f->order == RESUME_TIMERS_FIRST ? "timers" : "messages");
        else
            say(s, (char[]){*form++, '\0'});
    }
}

size_t fault_text(const struct sim_plan *plan, const struct fault_plan *f, char *out, size_t size)
{
    struct said s = {.plan = plan, .out = out, .size = size};
    if (size > 0)
        out[0] = '\0';
    say_fault(&s, f, fault_table[f->kind].form);
    if (!s.unsayable)
        return s.n;
    if (size > 0)
        out[0] = '\0';
    return 0;
}

size_t date_text(ns at, char *out, size_t size)
{
    struct said s = {.out = out, .size = size};
    say_duration(&s, "at ", at);
    ASSERT(!s.unsayable);
    return s.n;
}

size_t trigger_text(const struct sim_plan *plan, const struct trigger_plan *t, char *out, size_t size)
{
    struct said s = {.plan = plan, .out = out, .size = size};
    ASSERT(t->verb < plan->n_verbs);
    if (size > 0)
        out[0] = '\0';
    say(&s, t->before ? "before " : "after ");
    say_name(&s, t->actor);
    say(&s, " ");
    say(&s, plan->verbs[t->verb].name);
    if (t->object != NONE16) {
        say(&s, " ");
        say_name(&s, t->object);
    }
    say_kind(&s, t->what);
    say_number(&s, t->ordinal);
    return s.n;
}

struct listed_fault fault_listed(const struct sim_plan *plan, uint32_t fault)
{
    struct listed_fault f = {.fault = plan->faults[fault]};
    for (uint32_t i = 0; f.fault.at < 0 && i < plan->n_triggers; i++)
        if (plan->triggers[i].fault == fault)
            f.trigger = plan->triggers[i];
    return f;
}

size_t fault_form_text(const struct sim_plan *plan, const struct listed_fault *f, const char *form, char *out,
                       size_t size)
{
    struct sim_plan own = *plan;
    struct said s = {.plan = &own, .out = out, .size = size};
    own.ids = f->n_ends > 0 ? f->ends : plan->ids;
    out[0] = '\0';
    say_fault(&s, &f->fault, form);
    return s.unsayable || s.n >= size ? 0 : s.n;
}

size_t fault_line_text(const struct sim_plan *plan, const struct listed_fault *f, char *out, size_t size)
{
    size_t n = f->fault.at < 0 ? trigger_text(plan, &f->trigger, out, size) : date_text(f->fault.at, out, size);
    n = f->fault.kind == FAULT_PHASE ? 0 : append_text(out, size, n, ": ");
    const size_t rest = n >= size ? 0 : fault_form_text(plan, f, fault_table[f->fault.kind].form, out + n, size - n);
    if (rest == 0 && n < size)
        out[n] = '\0';
    return rest == 0 ? 0 : n + rest;
}
