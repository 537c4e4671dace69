/* SPDX-License-Identifier: MIT
 *
 * real_fault.c - reads the fault lines and `may` lines of a file with `runs`. They are written as in a model.
 *
 * A fault line is a trigger and an action, as in `before w1 sends "SET" #2: pause w1 for 20s`, and becomes a `struct
 * real_fault` (sim/real/plan.h). A `may` line says which faults a search may add. real_part.h explains the cursor.
 */
#include "scenarios/src/real/real_part.h"

#define FAILOVER_MAX (60 * NS_PER_S)

static void read_trigger(struct cursor *c, struct real_fault *f)
{
    static const char *const verbs[] = {"sends", "prints", "does", NULL};
    static const enum real_event_kind kinds[] = {REAL_SENDS, REAL_PRINTS, REAL_FILE};
    f->actor = cursor_node(c);
    f->verb = kinds[cursor_choice(c, "verb", verbs)];
    if (c->at->kind != T_COLON && c->at->kind != T_ORDINAL)
        f->text = cursor_token(c, T_STRING, "a part of the request, line or operation, in quotes")->text;
    if (c->at->kind == T_ORDINAL)
        f->ordinal = (uint32_t)c->at++->value;
}

static void link_sets(struct real_fault *f, uint32_t senders, uint32_t receivers)
{
    for (uint32_t i = 0; i < REAL_NODES_MAX; i++)
        f->links[i] |= senders >> i & 1 ? receivers & ~(1U << i) : 0;
}

static void read_links(struct cursor *c, struct real_fault *f)
{
    uint32_t a = cursor_nodes(c);
    bool both_ways = f->action == REAL_CUT && cursor_takes(c, "-");
    if (!both_ways && !cursor_takes(c, "->"))
        cursor_expected(c, f->action == REAL_CUT ? "'-' or '->'" : "'->'");
    const struct token *receiver = c->at;
    uint32_t b = cursor_nodes(c);
    if ((a & b) != 0)
        cursor_fail(c, receiver, "a node stands at both ends of this link");
    link_sets(f, a, b);
    link_sets(f, both_ways ? b : 0, a);
    if (f->action != REAL_CUT && c->at->kind == T_ORDINAL)
        f->message = (uint32_t)c->at++->value;
}

static void read_groups(struct cursor *c, struct real_fault *f)
{
    uint32_t earlier = cursor_nodes(c);
    cursor_need(c, "|");
    do {
        const struct token *first = c->at;
        uint32_t group = cursor_nodes(c);
        if ((group & earlier) != 0)
            cursor_fail(c, first, "a node of this group is in an earlier group too");
        link_sets(f, earlier, group);
        link_sets(f, group, earlier);
        earlier |= group;
    } while (cursor_takes(c, "|"));
}

static void refuse_model_faults(struct cursor *c)
{
    static const char *const reasons[][2] = {
        {"reorder", "TCP never reorders messages; for UDP, use `delay`"},
        {"losing", "a crash kills the processes, and their files stay as they were written"},
        {"overtaken", "TCP never reorders messages; for UDP, use `delay`"},
        {"suspend", "use `pause`"},
        {"slow", "use `pause` or `delay`"},
        {"clock", "use `wall NAME jumps D`"},
        {"skew", "a search cannot keep their clocks within a bound; use `may step wall up to D`"},
        {"restore", "Fencepost takes no backups of them"}};
    for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
        if (cursor_sees(c, reasons[i][0]))
            cursor_fail(c, c->at, "there is no '%s' for real programs: %s", reasons[i][0], reasons[i][1]);
}

/* Returns the replicas of the cluster that is named. If the name may be left out, those of all that can fail over. */
static uint32_t read_failover(struct cursor *c, bool needs_name)
{
    const char *names[REAL_CLUSTERS_MAX + 1] = {0};
    uint32_t replicas = 0;
    for (uint32_t i = 0; i < c->plan->n_clusters; i++) {
        names[i] = c->plan->cluster[i].name;
        if (c->plan->cluster[i].can_fail_over)
            replicas |= c->plan->cluster[i].replicas;
    }
    if (replicas != 0 && (needs_name || c->at->kind != T_END))
        replicas &= c->plan->cluster[cursor_choice(c, "cluster", names)].replicas;
    if (replicas == 0)
        cursor_fail(c, c->at - 1, "a failover needs a cluster of two or more, such as `server db runs sentinel`");
    return replicas;
}

static void read_process(struct cursor *c, struct real_fault *f)
{
    cursor_need(c, "process");
    if (f->action > REAL_CRASH || f->scope == SCOPE_MACHINE)
        cursor_fail(c, c->at - 1, "only `pause` and `crash` can hit one process");
    if ((f->nodes & (f->nodes - 1)) != 0)
        cursor_fail(c, c->at - 1, "a process belongs to one node or server, but this line names several");
    f->scope = SCOPE_PROCESS;
    f->process = cursor_token(c, T_STRING, "a part of the process's command line, in quotes")->text;
    f->nth_process = c->at->kind == T_ORDINAL ? (uint32_t)c->at++->value : 1;
}

static void read_action(struct cursor *c, struct real_fault *f)
{
    /* The words are in the order of enum real_action. The last three are variants of cut, crash and delay. */
    enum { PARTITION = REAL_FAILOVER + 1, REBOOT, DUPLICATE };
    static const char *const actions[] = {"pause",  "crash",    "cut",       "drop",   "delay",     "wall", "heal",
                                          "deploy", "failover", "partition", "reboot", "duplicate", NULL};
    refuse_model_faults(c);
    uint32_t action = cursor_choice(c, "fault", actions);
    if (action == REBOOT) {
        action = REAL_CRASH;
        f->scope = SCOPE_MACHINE;
    }
    if (action == DUPLICATE) {
        action = REAL_DELAY;
        f->duplicates = true;
    }
    f->action = action == PARTITION ? REAL_CUT : (enum real_action)action;
    if (action == PARTITION)
        read_groups(c, f);
    else if (action == REAL_CUT || action == REAL_DROP || action == REAL_DELAY)
        read_links(c, f);
    else if (action == REAL_FAILOVER)
        f->nodes = read_failover(c, true);
    else if (action != REAL_HEAL)
        f->nodes = cursor_nodes(c);
    if (cursor_sees(c, "process") ||
        (c->at->kind == T_WORD && c->at[1].kind == T_STRING && !cursor_sees(c, "for") && action <= REAL_CRASH))
        read_process(c, f);
    if (action == REAL_FAILOVER)
        f->duration = FAILOVER_MAX;
    if (action == REAL_DEPLOY && cursor_sees(c, "for"))
        cursor_expected(c, "'within' and the grace period");
    if (action == REAL_DEPLOY)
        f->duration = cursor_takes(c, "within") ? cursor_duration(c) : REAL_GRACE;
    if (f->duplicates) {
        f->amount = cursor_takes(c, "after") ? cursor_duration(c) : 0;
    } else if (action == REAL_DELAY || action == REAL_JUMP) {
        cursor_need(c, action == REAL_DELAY ? "by" : "jumps");
        bool back = action == REAL_JUMP && !cursor_takes(c, "+") && cursor_takes(c, "-");
        f->amount = back ? -cursor_duration(c) : cursor_duration(c);
    }
    if (f->action <= REAL_CUT && cursor_takes(c, "for"))
        f->duration = cursor_duration(c);
    if (f->action == REAL_CUT)
        (void)cursor_takes(c, "holding"); /* TCP always holds its messages during a cut */
    refuse_model_faults(c);
}

void real_read_fault(struct cursor *c, enum real_when when)
{
    struct real_fault f = {.when = when, .ordinal = 1, .text = "", .message = 1, .duration = NS_NEVER};
    if (when == REAL_AT)
        f.at = cursor_token(c, T_DURATION, "a time such as 5s, or 'end'")->value;
    else
        read_trigger(c, &f);
    cursor_need(c, ":");
    const struct token *action = c->at;
    read_action(c, &f);
    f.line = c->first->line;
    f.written = cursor_written(c, c->first);
    f.action_written = cursor_written(c, action);
    if (cursor_has_room(c, c->plan->n_faults, REAL_FAULTS_MAX, "faults"))
        c->plan->fault[c->plan->n_faults++] = f;
}

void real_read_may(struct cursor *c)
{
    static const char *const actions[] = {"pause",    "crash", "cut",    "drop",      "deploy",
                                          "failover", "step",  "reboot", "duplicate", NULL};
    static const enum real_action kinds[] = {REAL_PAUSE,    REAL_CRASH, REAL_CUT,   REAL_DROP, REAL_DEPLOY,
                                             REAL_FAILOVER, REAL_JUMP,  REAL_CRASH, REAL_DELAY};
    struct real_may may = {.action = REAL_CUT, .nodes = UINT32_MAX, .line = c->first->line};
    if (cursor_sees(c, "not") || cursor_sees(c, "also"))
        cursor_fail(c, c->at,
                    "there is no 'may not' or 'may also' for real programs: list their faults in plain `may` lines");
    refuse_model_faults(c);
    if (cursor_sees(c, "reboot"))
        may.scope = SCOPE_MACHINE;
    if (!cursor_takes(c, "partition"))
        may.action = kinds[cursor_choice(c, "fault that a search of real programs tries", actions)];
    if (may.action == REAL_JUMP)
        cursor_need(c, "wall");
    const bool is_deployment = may.action == REAL_DEPLOY;
    if (may.action == REAL_FAILOVER)
        may.nodes = read_failover(c, false);
    else if (!cursor_ends_list(c) && !cursor_sees(c, "up") && !(is_deployment && cursor_sees(c, "within")))
        may.nodes = cursor_nodes(c);
    if (may.action <= REAL_CRASH && may.scope == SCOPE_NODE && cursor_takes(c, "process"))
        may.scope = SCOPE_PROCESS;
    if (cursor_sees(c, "for"))
        cursor_fail(c, c->at, "a `may` line gives the longest fault; write 'up to' in place of 'for'");
    const bool has_grace = is_deployment && cursor_takes(c, "within");
    if (has_grace ||
        (may.action != REAL_DROP && may.action != REAL_DELAY && may.action != REAL_FAILOVER && cursor_takes(c, "up"))) {
        if (!has_grace)
            cursor_need(c, "to");
        may.longest = cursor_duration(c);
        if (may.longest == 0)
            cursor_fail(c, c->at - 1, "expected a duration of more than 0s");
    }
    if (cursor_has_room(c, c->plan->rules->n_mays, REAL_LIST_MAX, "`may` lines"))
        c->plan->rules->may[c->plan->rules->n_mays++] = may;
}

bool real_may(const struct real_plan *plan, enum real_action action, enum real_scope scope, uint32_t node, ns *length)
{
    for (const struct real_may *may = plan->rules->may; may < plan->rules->may + plan->rules->n_mays; may++)
        if (may->action == action && may->scope == scope && may->nodes >> node & 1) {
            *length = may->longest > 0 ? may->longest : *length;
            return true;
        }
    return plan->rules->n_mays == 0;
}
