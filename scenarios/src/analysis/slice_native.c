/* SPDX-License-Identifier: MIT
 *
 * slice_native.c - the dependences of a node in C. Its code cannot be seen, so they are an estimate: an event depends
 * on what began its callback, on the lines logged there, and on the last change of each variable that the node shows.
 */
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/responsible.h"
#include "scenarios/src/analysis/slice_part.h"

static bool begins_callback(const struct record *r) { return r->verb == V_RECEIVED || r->verb == V_TIMES_OUT; }

static uint32_t variable_bit(const struct native_plan *p, const struct record *shows)
{
    uint32_t i = 0;
    while (p->variable_name[i] != shows->object)
        i++;
    return UINT32_C(1) << i;
}

static uint32_t shown_again(const struct steps *s, const struct record *shows, uint32_t after)
{
    for (uint32_t i = after + 1; i <= s->n_records; i++) {
        const struct record *r = step_record(s, i);
        if (r->verb == V_SHOWS && r->actor == shows->actor && r->object == shows->object)
            return i;
    }
    return 0;
}

/* What a node showed before a crash matters if it shows another value after it. */
static void follow_losses(struct slice *k, name_id thread, uint32_t crash, uint32_t distance)
{
    uint32_t seen = 0;
    for (uint32_t i = crash; i > 0; i--) {
        const struct record *r = step_record(k->s, i);
        if (r->actor != thread || r->verb != V_SHOWS || seen & variable_bit(k->s->p->native, r))
            continue;
        seen |= variable_bit(k->s->p->native, r);
        const uint32_t again = shown_again(k->s, r, crash);
        if (again != 0 && again <= k->end && step_record(k->s, again)->field[SHOWS_VALUE] != r->field[SHOWS_VALUE]) {
            (void)slice_add_record(k, i, LINK_STATE, distance);
            (void)slice_add_record(k, again, LINK_STATE, distance);
        }
    }
}

void slice_follow_native(struct slice *k, uint16_t client, uint32_t record, uint32_t distance)
{
    const struct steps *s = k->s;
    bool is_same_callback = true;
    uint32_t seen = 0;
    for (uint32_t i = record; i > 0; i--) {
        const struct record *r = step_record(s, i);
        if (r->verb == V_CRASHES && r->actor == node_of_client(s->p, client)) {
            (void)slice_add_record(k, i, LINK_STATE, distance + 1);
            follow_losses(k, doer_name(s->p, client), i, distance < SLICE_HOP ? distance : SLICE_HOP);
            return;
        }
        if (r->actor != doer_name(s->p, client))
            continue;
        if (r->verb == V_CALL_FAILS || r->verb == V_READS_DISK ||
            (is_same_callback && (begins_callback(r) || r->verb == V_PRINTS)))
            (void)slice_add_record(k, i, LINK_CAUSE, distance + 1);
        if (r->verb == V_SHOWS && !(seen & variable_bit(s->p->native, r))) {
            seen |= variable_bit(s->p->native, r);
            if (r->at > 0) /* else it is the first value */
                (void)slice_add_record(k, i, LINK_STATE, distance + (is_same_callback ? SLICE_HOP : 2 * SLICE_HOP));
        }
        is_same_callback &= !begins_callback(r);
    }
}
