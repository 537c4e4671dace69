/* SPDX-License-Identifier: MIT
 *
 * rule_no_lost_update.c - a write that uses what its thread read never overwrites a write by another thread after that
 * read. Threads that count in one `my.` variable and save it lose nothing, as long as their saves land in order.
 *
 * This breaks it: w1 and w2 both read `n`, and then both write `n + 1`.
 * This does not: both read `n`, and then both write a constant.
 *
 * A write or delete depends on a read if its value uses what was read, or a variable that was set below an `if` on it;
 * if it says `if unchanged`; or if it stands below an `if`, or after a `require` or `if ...: stop`, on what was read.
 * The columns that `as lock` or `as queue` names are left to the rules for locks and jobs. The steps of a server
 * protocol are ignored.
 */
#include "model/judge/write_rules.h"

struct inv_save { /* the latest save of a count into a register or cell */
    struct saved_count count;
    uint32_t version;  /* the version that the save creates; 0: there was no save */
    uint32_t contains; /* 1: it replaces an earlier save of the same count */
};
static_assert(sizeof(struct inv_save) == 16, "struct inv_save has no padding");

static uint32_t n_saves(const struct roster *p) { return p->n_shared > 0 ? p->n_registers + p->n_cells : 0; }
static size_t bytes(const struct roster *p) { return n_saves(p) * sizeof(struct inv_save); }
static struct inv_save *saves(const struct judge *j) { return j->own[INV_NO_LOST_UPDATE]; }

bool count_contains(struct saved_count is, struct saved_count was)
{
    return same_who(was.process, is.process) && was.variable == is.variable && was.tally <= is.tally;
}

static void note_save(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    uint16_t reg = judge_register(j, r->object);
    struct inv_save *was = &saves(j)[reg], is = {.version = j->m.registers[reg].version + 1};
    is.count.process = (struct who){judge_process(j, r->actor), (uint16_t)r->field[SAVES_START]};
    is.count.variable = (uint16_t)r->field[SAVES_VARIABLE];
    is.count.tally = (uint16_t)r->field[SAVES_TALLY];
    is.contains = was->version + 1 == is.version && count_contains(is.count, was->count);
    *was = is;
}

/* After a restore, the numbers of versions are used again. */
static void forget_save(struct judge *j, const struct record *r, uint32_t number)
{
    (void)number;
    if (n_saves(j->p) > 0 && record_has(r, REVERTS_VERSION))
        saves(j)[judge_register(j, r->object)] = (struct inv_save){0};
}

/* Whether the current write saves a counter that includes the write before it: see model/world/shared_count.h. */
static bool contains_last_write(const struct judge *j, const struct inv_register *reg)
{
    if (n_saves(j->p) == 0)
        return false;
    const struct inv_save *save = &saves(j)[reg - j->m.registers];
    return save->contains && save->version == reg->version + 1;
}

static void digest(const struct judge *j, ns now, struct hasher *h)
{
    (void)now;
    for (uint32_t i = 0; i < n_saves(j->p); i++) {
        const struct inv_save *save = &saves(j)[i];
        if (save->version != 0 && save->version == j->m.registers[i].version)
            feed(h, FEED_RULE + INV_NO_LOST_UPDATE, i,
                 both(who_word(save->count.process), (uint32_t)save->count.variable << 16 | save->count.tally));
    }
}

/* Whether overwriting an unseen write loses an update. It does not if the new count includes that write. The writes of
 * a server protocol are exempt too: they are its bookkeeping, and only the data that it serves is judged. */
bool missed_write_is_lost(const struct judge *j, uint32_t line, bool contains_last_write)
{
    return !contains_last_write && !is_inner_line(j->p, line) && !line_has(j->p, line, LINE_SERVER_PROTOCOL);
}

/* Has another thread written since the version that this one read? */
static void check(struct judge *j, const struct record *r, uint32_t write, name_id service,
                  const struct inv_register *reg, struct who who, int64_t read)
{
    bool by_me = same_who(reg->who, who);
    if ((by_me ? reg->other_version : reg->version) > read &&
        missed_write_is_lost(j, r->line, contains_last_write(j, reg))) {
        note_overwritten(j, reg);
        violated(j, INV_NO_LOST_UPDATE, r, write, by_me ? reg->other_record : reg->record, judge_node(j, who), service);
    }
}

static void check_register(struct judge *j, const struct record *r, uint32_t number)
{
    judge_follow_branch(judge_written(j, r), r);
    if (record_has(r, COMMITS_BASED))
        check(j, r, number, r->actor, judge_written(j, r), record_writer(r), r->field[COMMITS_BASED]);
}

/* The columns that `as lock` and `as queue` name have rules of their own. */
static void check_cell(struct judge *j, const struct record *r, uint32_t number)
{
    judge_follow_branch(judge_written(j, r), r);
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
                   {V_OVERWRITES, check_condition}, {V_SAVES, note_save}, {V_REVERTS, forget_save}),
    .bytes = bytes,
    .digest = digest,
    .result = "{node} overwrote a change in {resource} that it had not seen",
    .says = SAYS({V_SERVES, V_SERVES,
                  "{actor} confirmed the write of {object} to {key} at {at}, but that write rests on a read that "
                  "missed the write of {b.object}"},
                 {ANY_VERB, V_COMMITS, BASED "{b.writer} wrote at {b.at}"},
                 {ANY_VERB, V_REMOVES, BASED "{b.writer} deleted it at {b.at}"},
                 {ANY_VERB, ANY_VERB, BASED "[{b.writer} set it at {b.at}|somebody else wrote]"}),
};
