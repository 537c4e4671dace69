/* SPDX-License-Identifier: MIT
 *
 * rule_no_lost_update.c - a write that uses what its thread read never overwrites a write by another thread after that
 * read.
 */
#include "model/judge/rule.h"

/* Has another thread written since the version that this one read? */
static void check(struct judge *j, const struct record *r, uint32_t write, name_id service,
                  const struct inv_register *reg, struct who who, int64_t read)
{
    bool by_me = same_who(reg->who, who);
    if ((by_me ? reg->other_version : reg->version) > read && !is_inner_line(j->p, r->line))
        violated(j, INV_NO_LOST_UPDATE, r, write, by_me ? reg->other_record : reg->record, judge_node(j, who), service);
}

static void check_register(struct judge *j, const struct record *r, uint32_t number)
{
    if (record_has(r, COMMITS_BASED))
        check(j, r, number, r->actor, judge_written(j, r), record_writer(r), r->field[COMMITS_BASED]);
}

/* The columns that `as lock` and `as queue` name have rules of their own. */
static void check_cell(struct judge *j, const struct record *r, uint32_t number)
{
    if (record_has(r, SETS_BASED) && j->names[r->object].meant == NONE16)
        check(j, r, number, r->actor, judge_written(j, r), record_writer(r), r->field[SETS_BASED]);
}

/* A write whose conditions used a reading loses an update just as one whose value did. */
static void check_condition(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (record_has(r, OVERWRITES_READ))
        check(j, r, j->m.state->latest, j->m.state->service, &j->m.registers[judge_register(j, r->object)],
              (struct who){r->actor, (uint16_t)r->field[OVERWRITES_START]}, r->field[OVERWRITES_READ]);
}

#define BASED "{did} at {at}, based on a value that it had read before "

const struct rule rule_no_lost_update = {
    .needs = HAS_STORE | HAS_TABLE,
    .hears = HEARS({V_COMMITS, check_register}, {V_REMOVES, check_register}, {V_SETS, check_cell},
                   {V_OVERWRITES, check_condition}),
    .result = "{node} overwrote a change in {resource} that it had not seen",
    .says = SAYS({ANY_VERB, V_COMMITS, BASED "{b.writer} wrote at {b.at}"},
                 {ANY_VERB, V_REMOVES, BASED "{b.writer} deleted it at {b.at}"},
                 {ANY_VERB, ANY_VERB, BASED "[{b.writer} set it at {b.at}|somebody else wrote]"}),
};
