/* SPDX-License-Identifier: MIT
 *
 * rule_no_lost_ack.c - an acknowledged write that nothing overwrote is still there: a store forgets no version that a
 * client heard of. lost_ack.c judges servers with replicas.
 *
 * This breaks it: the store acknowledges a write at 2s, and is later restored to 1s.
 * This does not: the same, but the acknowledgement never reached the client.
 *
 * Without replicas, it does not report the writes that a table loses in a `restore`.
 */
#include "model/judge/rule.h"

static void check(struct judge *j, const struct record *r, uint32_t number)
{
    if (r->tag[HEARS_KEY] == TAG_NONE)
        return;
    struct inv_register *reg = &j->m.registers[judge_register(j, (name_id)r->field[HEARS_KEY])];
    if ((uint32_t)r->field[HEARS_VERSION] >= reg->acked_version) {
        reg->acked_version = (uint32_t)r->field[HEARS_VERSION];
        reg->acked_record = number;
        reg->acked_by = judge_process(j, r->actor);
    }
    if (reg->lost_version && reg->acked_version == reg->lost_version) /* acknowledged, and gone already */
        violated(j, INV_NO_LOST_ACK, r, number, reg->lost_record, judge_process(j, r->actor), r->object);
}

static void check_loss(struct judge *j, const struct record *r, uint32_t number)
{
    if (judge_register(j, r->object) == NONE16) /* not a store's */
        return;
    struct inv_register *reg = &j->m.registers[judge_register(j, r->object)];
    reg->lost_version = reg->version;
    reg->lost_record = number;
    if (reg->acked_version && reg->acked_version == reg->version)
        violated(j, INV_NO_LOST_ACK, r, number, reg->acked_record, judge_node(j, reg->who), r->actor);
}

static void check_revert(struct judge *j, const struct record *r, uint32_t number)
{
    if (!record_has(r, REVERTS_VERSION))
        return;
    struct inv_register *reg = &j->m.registers[judge_register(j, r->object)];
    uint32_t version = (uint32_t)r->field[REVERTS_VERSION];
    reg->lost_version = reg->version > version ? reg->version : 0;
    reg->lost_record = number;
    if (reg->acked_version <= version)
        return;
    violated(j, INV_NO_LOST_ACK, r, number, reg->acked_record, reg->acked_by, r->actor);
    reg->acked_version = version;
}

#define ACKNOWLEDGED "{node}'s write[ of {b.of}][, acknowledged by {b.object} at {b.at},] is gone: "
#define TOO_LATE                                                                                                 \
    "{node}'s write[ of {of}], acknowledged by {object} at {at}, is gone: {b.actor} has been the primary since " \
    "{b.at}, and never had it"

const struct rule rule_no_lost_ack = {
    .needs = HAS_STORE | HAS_TABLE,
    .hears = HEARS({V_HEARS, check}, {V_FORGETS, check_loss}, {V_REVERTS, check_revert}, {V_RELIES, lost_ack_heard},
                   {V_DISCARDS, lost_ack_dropped}, {V_REWINDS, lost_ack_dropped}),
    .bytes = lost_ack_bytes,
    .digest = lost_ack_digest,
    .at_end = lost_ack_at_end,
    .server_undecided = lost_ack_undecided,
    .result = "[{actor} answered a {what} of {key} with a version that contradicts an earlier answer"
              "|a write of {node} was gone, although {resource} had confirmed it]",
    .says = SAYS(
        {V_SERVES, V_SERVES,
         "{actor} answered {object}'s {what} of {key}[ = {value}] with version {version} at {at}, but {b.actor} had "
         "confirmed {b.object}'s write[ of {b.value}] as version {b.version} at {b.at}. "
         "So a write was lost or repeated, or a version is wrong"},

        {V_RELIES, V_RELIES,
         "{b.actor}'s write[ of {b.of}] on {b.object} at {b.at} and {actor}'s write[ of {of}] on {object} at {at} were "
         "both acknowledged, and no replica can have both"},
        {V_RELIES, V_LEADS, TOO_LATE}, {V_RELIES, V_TAKES_OVER, TOO_LATE},
        {V_RELIES, ANY_VERB,
         "{node}'s write[ of {of}] was acknowledged at {at}, but [{b.actor} lacks it: its log went back at {b.at}|the "
         "primary lacks it]"},
        {V_DISCARDS, ANY_VERB, ACKNOWLEDGED "{actor} discarded the last copy at {at}"},
        {V_REWINDS, ANY_VERB, ACKNOWLEDGED "{actor} went back to an earlier state at {at}"},
        {V_LEADS, ANY_VERB, ACKNOWLEDGED "{actor} was promoted without it"},
        {V_TAKES_OVER, ANY_VERB, ACKNOWLEDGED "{actor} is the primary again, and never had it"},
        {V_HEARS, ANY_VERB,
         "{node}'s write was acknowledged at {at}, but it was already gone: {resource} forgot it[ at {b.at}]"},
        {V_REVERTS, ANY_VERB,
         "{node}'s write of {object}[, acknowledged at {b.at},] is gone: {actor} went back to a backup at {at}"},
        {ANY_VERB, ANY_VERB,
         "{node}'s write of {object}[, acknowledged at {b.at},] is gone: {actor} forgot it at {at}"}),
};
