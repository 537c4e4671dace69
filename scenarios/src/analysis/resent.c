/* SPDX-License-Identifier: MIT
 *
 * resent.c - see resent.h.
 */
#include "scenarios/src/analysis/resent.h"

#include "model/plan/within.h"
#include "scenarios/src/analysis/quorum.h"
#include "scenarios/src/analysis/slice.h"

static bool waits_without_limit(const struct model_plan *p, const struct instr *k)
{
    return k->within == WITHIN_FOREVER || (k->statement != NONE32 && p->statements[k->statement].waits);
}

static bool is_attempt(const struct steps *s, uint32_t step, uint32_t record)
{
    const struct record *r = step_record(s, record);
    if (s->step_of[record - 1] != step)
        return false;
    if (r->verb == V_LOSES)
        return r->object == step_node(s, step);
    return r->verb == V_RECEIVES && r->field[RECEIVES_FROM] == step_node(s, step);
}

/* The last attempt up to this record; 0: none. */
static uint32_t attempt_before(const struct steps *s, uint32_t step, uint32_t record)
{
    while (record > step_at(s, step)->first && !is_attempt(s, step, record))
        record--;
    return record > step_at(s, step)->first ? record : 0;
}

/* The record after which one more attempt ends the delay: the step's last lost message. But a connection that cannot
 * be opened loses none, and shows only by a step that ends with its first attempt after a `heals`. 0: no delay. */
static uint32_t last_obstacle(const struct steps *s, uint32_t step, uint32_t end)
{
    for (uint32_t i = end; i > step_at(s, step)->first; i--)
        if (step_record(s, i)->verb == V_LOSES && s->step_of[i - 1] == step)
            return i;
    const uint32_t last = attempt_before(s, step, end), before = last == 0 ? 0 : attempt_before(s, step, last - 1);
    if (before == 0 || step_at(s, step)->end == NONE32 ||
        step_at(s, step)->ended - step_record(s, last)->at >= SLICE_LONG)
        return 0;
    for (uint32_t i = before; i < last; i++)
        if (step_record(s, i)->verb == V_HEALS)
            return before;
    return 0;
}

struct resent resent_of(const struct steps *s, uint32_t step)
{
    struct resent out = {0};
    if (step == 0 || !waits_without_limit(s->p, step_at(s, step)->k))
        return out;
    const uint32_t end = step_at(s, step)->end < s->n_records ? step_at(s, step)->end : s->n_records;
    const uint32_t obstacle = last_obstacle(s, step, end);
    if (obstacle == 0)
        return out;
    const bool is_dropped = step_record(s, obstacle)->verb == V_LOSES && step_record(s, obstacle)->line != 0;
    ns first_gap = 0;
    for (uint32_t i = step_at(s, step)->first + 1, before = 0; before <= obstacle && i <= end; i++) {
        if (i > obstacle && step_record(s, i)->verb == V_HEALS && !is_dropped)
            out.heal = i;
        if (!is_attempt(s, step, i))
            continue;
        if (before != 0) {
            const ns gap = step_record(s, i)->at - step_record(s, before)->at;
            first_gap = out.n == 0 ? gap : first_gap;
            out.backs_off = gap > first_gap + first_gap / 2;
            if (out.n < RESENT_KEPT)
                out.first[out.n] = i;
            out.n++;
            out.last = i;
        }
        before = i;
    }
    return is_dropped || out.heal != 0 ? out : (struct resent){0};
}
