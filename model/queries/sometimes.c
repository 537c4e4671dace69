/* SPDX-License-Identifier: MIT
 *
 * sometimes.c - see sometimes.h.
 */
#include "model/queries/sometimes.h"

#include "model/queries/own_rule.h"
#include "model/queries/visible.h"

void sometimes_after_event(struct sim *s)
{
    struct m *m = m_of(s);
    const uint64_t changes = visible_take_changes(m, READER_SOMETIMES);
    for (uint32_t i = 0; i < m->p->n_sometimes; i++) {
        const struct own_line *l = &m->p->sometimes[i];
        if (!(m->sometimes->reached >> i & 1) && !visible_is_unchanged(l->reads, changes) &&
            visible_is_ready(m, l->expr) && own_line_is_true(s, l, m->sometimes->seen[i]))
            m->sometimes->reached |= UINT64_C(1) << i;
    }
}

uint64_t sometimes_reached(struct sim *s) { return m_of(s)->p->n_sometimes == 0 ? 0 : m_of(s)->sometimes->reached; }

void sometimes_count(struct sim *s, uint64_t runs[SOMETIMES_MAX])
{
    for (uint64_t left = sometimes_reached(s); left != 0; left &= left - 1)
        runs[lowest_bit(left)]++;
}
