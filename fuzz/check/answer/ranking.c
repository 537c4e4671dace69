/* SPDX-License-Identifier: MIT
 *
 * ranking.c - compares requirements by enum priority, and then by how rare their fault is: see ranking.h.
 */
#include "fuzz/check/answer/ranking.h"

#include "fuzz/check/base/row_of.h"

/* The rows go from the most ordinary fault to the rarest. A pause is rarer than all of them if the node must then
 * handle its timers before its messages. A fault that must last for minutes is rarer still, and several faults are
 * the rarest. A crash is the plainest way to leave work half done, so it comes right after "no fault". */
static uint32_t rarity(enum row row, const struct check_cell *example)
{
    if (row >= ROW_OWN_FAULTS)
        return 3 * ROWS + row;
    if (example->kind == CELL_HALF_DONE && row == ROW_WORKER_CRASHES)
        return ROW_NONE + 1;
    if (example->lengths.all.least > SHORT_FAULTS)
        return 2 * ROWS + row;
    return example->timers_first ? ROWS + row : row;
}

enum priority {
    PRIORITY_BUG, /* a bug that the design should fix */
    PRIORITY_STATED,
    PRIORITY_SEEN, /* users see a mail that comes twice, and not the stale write that led to it */
    PRIORITY_OTHER,
    PRIORITY_SEVERAL_FAULTS,
    PRIORITY_HALF_DONE
};

static enum priority priority_of(const struct requirement *r, rule_set bugs)
{
    const uint64_t seen = RULE_BIT(INV_EFFECT_ONCE) | RULE_BIT(INV_NO_LOST_ACK) | RULE_BIT(INV_NO_LOST_JOB);
    if (r->wanted == WHOLE_WORK_WANTED)
        return PRIORITY_HALF_DONE;
    if (r->row >= ROW_OWN_FAULTS)
        return PRIORITY_SEVERAL_FAULTS;
    if (r->wanted & bugs)
        return PRIORITY_BUG;
    if (r->source == SOURCE_STATED)
        return PRIORITY_STATED;
    if (r->topic == TOPIC_EFFECT || r->wanted & seen)
        return PRIORITY_SEEN;
    return PRIORITY_OTHER;
}

static bool comes_before(const struct requirement *a, const struct requirement *b, rule_set bugs)
{
    if (priority_of(a, bugs) != priority_of(b, bugs))
        return priority_of(a, bugs) < priority_of(b, bugs);
    return a->state == REQUIREMENT_BROKEN && rarity(a->row, a->example) < rarity(b->row, b->example);
}

const struct requirement *answer_first(const struct answer *a, enum requirement_state state)
{
    const struct requirement *first = NULL;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        if (r->state == state && (first == NULL || comes_before(r, first, a->bugs)))
            first = r;
    return first;
}

const struct requirement *answer_next_broken(const struct answer *a, const struct requirement *after)
{
    const struct requirement *next = NULL;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++) {
        if (r->state != REQUIREMENT_BROKEN)
            continue;
        const bool is_later = comes_before(after, r, a->bugs) || (!comes_before(r, after, a->bugs) && r > after);
        if (is_later && (next == NULL || comes_before(r, next, a->bugs)))
            next = r;
    }
    return next;
}

rule_set answer_bugs_left(const struct answer *a)
{
    rule_set broken = a->bugs_seen; /* a violation without harm breaks no requirement, but shows the bug too */
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        broken |= r->state == REQUIREMENT_BROKEN ? r->wanted : 0;
    return broken & a->bugs;
}

bool answer_has_same_bug(const struct design *d, uint32_t rule)
{
    const struct answer *a = d->answer;
    row_set breaking_rows = 0;
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        breaking_rows |= r->state == REQUIREMENT_BROKEN && r->wanted == RULE_BIT(rule) ? ROW_BIT(r->row) : 0;
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++) {
        const bool breaks_rule = breaking_rows >> row & 1 || d->cell[row].rule_bit == RULE_BIT(rule);
        const bool has_kind_of_files_faults = row_kinds(row) & a->bug_kinds;
        if (breaks_rule && (row == ROW_NONE || has_kind_of_files_faults))
            return true;
    }
    const bool files_faults_break_rule = a->bugs_replayed >> rule & 1;
    return files_faults_break_rule;
}

enum requirement_state answer_of_bug(const struct answer *a, uint32_t rule)
{
    uint32_t states = 0; /* a bit for the state of each requirement of this rule */
    for (const struct requirement *r = a->requirements.row; r < LIST_END(&a->requirements); r++)
        states |= r->wanted == RULE_BIT(rule) ? 1U << r->state : 0;
    if (answer_bugs_left(a) >> rule & 1)
        return REQUIREMENT_BROKEN;
    const bool all_hold = states == 1U << REQUIREMENT_HOLDS;
    return all_hold ? REQUIREMENT_HOLDS : REQUIREMENT_UNDECIDED;
}

bool requirement_break(struct requirement *r, enum row row, const struct check_cell *example)
{
    bool is_new = r->state != REQUIREMENT_BROKEN;
    if (is_new || rarity(row, example) < rarity(r->row, r->example)) {
        r->row = row;
        r->example = example;
    }
    r->state = REQUIREMENT_BROKEN;
    return is_new;
}
