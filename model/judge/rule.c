/* SPDX-License-Identifier: MIT
 *
 * rule.c - dispatches each event to the rules that subscribe to its verb. rule.h defines the terms.
 *
 * invariants_prepare() builds one linked list of listeners for each verb, and leaves out the rules that the plan does
 * not need. A list runs in this order:
 *
 *  1. the `before_each` hooks;
 *  2. the rules, beginning with those of heard_first[];
 *  3. the shared memory, so that the rules see it as it was before the event;
 *  4. the host's listener, which judges the scenario file's own rules.
 */
#include "model/judge/rule.h"

#include <string.h>

#define X(id, row, ...) &(row),
const struct rule *const rule_table[INVARIANTS] = {INVARIANT_TABLE(X)};
#undef X

/* When one event breaks several rules, the first to hear it heads the verdict. The others follow in table order. */
static const uint8_t heard_first[] = {INV_OWNER_COMPLETES, INV_FINAL_STAYS_FINAL,   INV_TOKEN_ORDER,
                                      INV_SINGLE_GRANT,    INV_SINGLE_CLAIM,        INV_NO_EARLY_REGRANT,
                                      INV_ONE_VOTE,        INV_ONE_LEADER_PER_TERM, INV_PROGRESS};

/* The order matters: deeds read the old state of jobs, and jobs the old state of grants. */
static const struct rule *const memories[] = {
    &memory_of_deeds,  &memory_of_jobs,   &memory_of_grants, &memory_of_votes,  &memory_of_stores,
    &memory_of_tables, &memory_of_askers, &memory_of_lines,  &memory_of_faults, &memory_of_replicas};
enum { MEMORIES = sizeof memories / sizeof memories[0] };

static uint32_t parts_of(const struct roster *p)
{
    uint32_t parts = (p->n_stores ? HAS_STORE : 0u) | (p->n_queues ? HAS_QUEUE : 0u) | (p->n_tables ? HAS_TABLE : 0u);
    parts |= p->leadership != 0 ? HAS_LEADERS : 0u;
    parts |= p->decisions > 0 ? HAS_DECISIONS : 0u;
    parts |= p->n_replicas > 0 ? HAS_REPLICAS : 0u;
    for (uint32_t i = 0; i < p->n_locks; i++)
        parts |= p->locks[i].kind == LOCK_QUORUM ? HAS_LOCK | HAS_QUORUM : HAS_LOCK;
    return parts;
}

static bool applies(const struct rule *row, uint32_t parts) { return row->needs == 0 || (row->needs & parts) != 0; }

bool rule_applies(const struct roster *p, uint32_t rule) { return applies(rule_table[rule], parts_of(p)); }

/* Lists the judged rules and the shared memory in the order in which they hear an event. Returns how many. */
static uint32_t rows_in_order(const struct roster *p, const struct rule **rows)
{
    uint32_t n = 0;
    rule_set skip = p->unjudged;
    for (uint32_t i = 0; i < sizeof heard_first; i++) {
        if (!(skip >> heard_first[i] & 1))
            rows[n++] = rule_table[heard_first[i]];
        skip |= RULE_BIT(heard_first[i]);
    }
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (!(skip >> i & 1))
            rows[n++] = rule_table[i];
    ASSERT(n <= INVARIANTS);
    if (p->leadership != 0)
        rows[n++] = &rules_of_leaders;
    memcpy(rows + n, memories, sizeof memories);
    n += MEMORIES;
    /* These two are listed only if needed, because every verb of a listed row also triggers the `before_each` hooks. */
    if (ledger_n_lists(p) > 0)
        rows[n++] = &memory_of_holders;
    if (has_semaphore(p) && !(p->unjudged >> INV_SINGLE_GRANT & 1))
        rows[n++] = &work_within_permits;
    return n;
}

void invariants_on_record(struct judge *j, const struct record *r, uint32_t number)
{
    for (const struct listener *l = j->first[r->verb]; l != NULL; l = l->next)
        l->hear(j, r, number);
}

static void listen_first(struct judge *j, uint32_t slot, uint32_t verb, hear_fn hear)
{
    ASSERT(slot < LISTENERS_MAX);
    ASSERT(verb < VERBS);
    j->listeners[slot] = (struct listener){hear, j->first[verb]};
    j->entry[verb] = j->first[verb] == NULL ? hear : invariants_on_record;
    j->first[verb] = &j->listeners[slot];
}

/* listen_first() prepends, so the listeners are added in reverse order. */
static void list_listeners(struct judge *j, uint32_t parts)
{
    const struct rule *rows[INVARIANTS + MEMORIES + 3];
    bool named[VERBS] = {0};
    uint32_t n = rows_in_order(j->p, rows), used = 0;
    for (uint32_t verb = 0; verb < VERBS && j->host.hears != NULL; verb++)
        if (j->host.hears(j->host.context, verb))
            listen_first(j, used++, verb, j->host.hear);
    /* These listeners only correct the memory, so their verbs trigger no `before_each`. */
    for (const struct hearing *h = memory_of_rows.hears; h->hear != NULL && applies(&memory_of_rows, parts); h++)
        listen_first(j, used++, h->verb, h->hear);
    for (uint32_t i = n; i-- > 0;) {
        for (const struct hearing *h = rows[i]->hears; h != NULL && h->hear != NULL; h++) {
            named[h->verb] = true;
            if (applies(rows[i], parts))
                listen_first(j, used++, h->verb, h->hear);
        }
    }
    for (uint32_t i = n; i-- > 0;) {
        if (rows[i]->before_each == NULL || !applies(rows[i], parts))
            continue;
        for (uint32_t verb = 0; verb < VERBS; verb++)
            if (named[verb])
                listen_first(j, used++, verb, rows[i]->before_each);
    }
}

static uint32_t own_bytes(const struct rule *rule, const struct roster *p)
{
    return rule->bytes == NULL ? 0 : (uint32_t)(rule->bytes(p) + 7) / 8 * 8;
}

uint32_t invariants_own_bytes(const struct roster *p)
{
    uint32_t bytes = 0;
    for (uint32_t i = 0; i < INVARIANTS; i++)
        bytes += own_bytes(rule_table[i], p);
    return bytes;
}

void invariants_prepare(struct judge *j)
{
    uint32_t parts = parts_of(j->p), digested = 0, offset = 0;
    ASSERT(j->first[V_GRANTS] == NULL);
    ledger_prepare(j);
    list_listeners(j, parts);
    for (uint32_t i = 0; i < INVARIANTS; i++) {
        const struct rule *rule = rule_table[i];
        j->own[i] = j->m.own + offset;
        offset += own_bytes(rule, j->p);
        if (j->p->unjudged >> i & 1 || !applies(rule, parts))
            continue;
        if (rule->digest != NULL)
            j->digested[digested++] = rule->digest;
        if (rule->at_end != NULL)
            j->ending[j->n_ending++] = (uint8_t)i;
        if (j->p->stated[i] > j->longest_stated)
            j->longest_stated = j->p->stated[i];
    }
    j->digested[digested] = j->host.digest;
}

void invariants_end(struct judge *j, ns now, bool idle)
{
    if (j->m.state->over)
        return;
    static const struct record end = {.at = NS_NEVER};
    for (uint32_t i = 0; i < j->n_ending; i++)
        if (rule_table[j->ending[i]]->before_each != NULL)
            rule_table[j->ending[i]]->before_each(j, &end, 0);
    j->m.state->over = 1;
    for (uint32_t i = 0; i < j->n_ending; i++)
        rule_table[j->ending[i]]->at_end(j, now, idle);
}

uint32_t invariants_undecided(const struct judge *j, struct undecided *out, uint32_t most)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < j->n_ending; i++) {
        for (uint32_t resource = 0; resource < n_grantable(j->p) && rule_table[j->ending[i]]->undecided != NULL;
             resource++) {
            uint32_t why = rule_table[j->ending[i]]->undecided(j, (uint16_t)resource);
            if (why != 0 && n++ < most)
                out[n - 1] = (struct undecided){j->ending[i], resource_name(j->p, resource), (uint16_t)(why - 1)};
        }
        for (uint32_t set = 0; set < j->p->n_replica_sets && rule_table[j->ending[i]]->server_undecided != NULL;
             set++) {
            uint32_t why = rule_table[j->ending[i]]->server_undecided(j, set);
            if (why != 0 && n++ < most)
                out[n - 1] = (struct undecided){j->ending[i], j->p->replica_sets[set].name, (uint16_t)(why - 1)};
        }
    }
    return n;
}
