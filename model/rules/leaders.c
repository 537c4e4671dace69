/* SPDX-License-Identifier: MIT
 *
 * leaders.c - two rules for nodes that `lead`. model/judge/ledger.h knows who leads now.
 *
 * one-leader-per-term: two nodes never lead in one term, not even one after the other.
 *
 * single-primary: while two nodes lead at once, at most one of them acts. What counts as an act depends on the design:
 *
 *  - Without terms, each write and side effect does. If no leader has either, leading itself does.
 *  - With terms, only side effects without a stable key do. no-stale-write judges the writes, and effect-once the other
 *    side effects.
 */
#include "model/judge/write_rules.h"

#define TERMS_KEPT 32 /* the latest ones */

struct leaders {
    struct led_term {
        int64_t term;
        uint32_t node, record; /* record 0: the row is free */
    } led[TERMS_KEPT];
    int64_t forgotten; /* the terms below this one may have left `led` */
    uint64_t unjudged; /* 1 + the first node that has led in such a term; 0: none has */
    uint32_t acted[];  /* by process: its latest act while another node led too; 0: there was none */
};

size_t leaders_bytes(const struct roster *p)
{
    return p->leadership == 0 ? 0 : sizeof(struct leaders) + p->sim->n_processes * sizeof(uint32_t);
}

static struct leaders *leaders_of(const struct judge *j) { return j->own[INV_ONE_LEADER_PER_TERM]; }
static uint16_t lock_of(const struct judge *j) { return (uint16_t)(j->p->leadership - 1); }
static bool has_terms(const struct judge *j) { return !j->p->locks[lock_of(j)].tokenless; }

static const struct inv_grant *other_leader(const struct judge *j, name_id node)
{
    return ledger_rival(j, lock_of(j), &(struct inv_grant){.holder.name = node});
}

static void check_term(struct judge *j, const struct record *r, uint32_t number, name_id node)
{
    struct leaders *l = leaders_of(j);
    struct led_term *led = l->led;
    for (uint32_t i = 0; i < TERMS_KEPT && led[i].record != 0; i++) {
        if (!time_same(j->gauging, led[i].term, r->field[TAKES_LEAD_TERM]))
            continue;
        if (led[i].node != node)
            violated(j, INV_ONE_LEADER_PER_TERM, r, number, led[i].record, node, j->p->locks[lock_of(j)].name);
        return;
    }
    if (l->forgotten > 0 && l->unjudged == 0 && time_before(j->gauging, r->field[TAKES_LEAD_TERM], l->forgotten))
        l->unjudged = 1U + node;
    if (led[TERMS_KEPT - 1].record != 0 && led[TERMS_KEPT - 1].term >= l->forgotten &&
        led[TERMS_KEPT - 1].term < INT64_MAX)
        l->forgotten = led[TERMS_KEPT - 1].term + 1;
    for (uint32_t i = TERMS_KEPT - 1; i > 0; i--)
        led[i] = led[i - 1];
    led[0] = (struct led_term){r->field[TAKES_LEAD_TERM], node, number};
}

name_id leader_of_forgotten_term(const struct judge *j)
{
    return j->p->leadership == 0 || leaders_of(j)->unjudged == 0 ? NONE16 : (name_id)(leaders_of(j)->unjudged - 1);
}

static void takes_lead(struct judge *j, const struct record *r, uint32_t number)
{
    name_id node = judge_process(j, r->actor);
    const struct inv_grant *other = other_leader(j, node);
    if (has_terms(j))
        check_term(j, r, number, node);
    else if (other != NULL && !protects_data(j->p, lock_of(j)))
        violated(j, INV_SINGLE_PRIMARY, r, number, other->record, node, j->p->locks[lock_of(j)].name);
}

void leader_acts(struct judge *j, const struct record *r, uint32_t number, name_id node)
{
    uint32_t *acted = leaders_of(j)->acted;
    if (other_leader(j, node) == NULL || !ledger_lists(j, lock_of(j), node))
        return;
    for (uint32_t i = 0; i < j->p->sim->n_processes; i++)
        if (j->p->sim->processes[i].name == node)
            acted[i] = number;
        else if (acted[i] != 0)
            violated(j, INV_SINGLE_PRIMARY, r, number, acted[i], node, j->p->locks[lock_of(j)].name);
}

uint32_t rival_of_writing_leader(const struct judge *j, name_id node)
{
    if (j->p->leadership == 0 || has_terms(j) || !ledger_lists(j, lock_of(j), node) || other_leader(j, node) == NULL)
        return 0;
    return other_leader(j, node)->record;
}

static void writes(struct judge *j, const struct record *r, uint32_t number)
{
    if (!has_terms(j))
        leader_acts(j, r, number, judge_node(j, record_writer(r)));
}

static void has_effect(struct judge *j, const struct record *r, uint32_t number)
{
    if (!has_terms(j) || !effect_key_counts(r) || record_has(r, EFFECTS_VARIES))
        leader_acts(j, r, number, judge_process(j, r->actor));
}

/* Forgets the acts of the node that stops. If only one leader remains, its acts are forgotten too. */
static void stops_leading(struct judge *j, const struct record *r, uint32_t number)
{
    const struct sim_plan *plan = j->p->sim;
    uint32_t others = 0;
    (void)number;
    if (judge_resource(j, r) != lock_of(j))
        return;
    for (uint32_t i = 0; i < plan->n_processes; i++)
        others += plan->processes[i].name != r->object && ledger_lists(j, lock_of(j), plan->processes[i].name);
    for (uint32_t i = 0; i < plan->n_processes; i++)
        if (others < 2 || plan->processes[i].name == r->object)
            leaders_of(j)->acted[i] = 0;
}

void leaders_digest(const struct judge *j, ns now, struct hasher *h)
{
    const struct leaders *l = leaders_of(j);
    (void)now;
    if (j->p->leadership == 0)
        return;
    for (uint32_t i = 0; i < TERMS_KEPT && l->led[i].record != 0; i++)
        feed(h, FEED_RULE + INV_ONE_LEADER_PER_TERM, l->led[i].node, (uint64_t)l->led[i].term);
    for (uint32_t i = 0; i < j->p->sim->n_processes; i++)
        if (l->acted[i] != 0)
            feed(h, FEED_RULE + INV_ONE_LEADER_PER_TERM, NONE32, i);
}

const struct rule rules_of_leaders = {
    .hears = HEARS({V_TAKES_LEAD, takes_lead}, {V_FREES, stops_leading}, {V_COMMITS, writes}, {V_REMOVES, writes},
                   {V_SETS, writes}, {V_EFFECTS, has_effect}),
};
