/* SPDX-License-Identifier: MIT
 *
 * survival.c - see survival.h.
 */
#include "fuzz/search/survival.h"

void survival_begin(struct survival *s, uint64_t cap)
{
    s->n = 0;
    s->cap = cap;
}

void survival_add(struct survival *s, uint64_t after)
{
    ASSERT(s->n < SURVIVAL_MAX);
    uint32_t i = s->n++;
    for (; i > 0 && s->after[i - 1] > after; i--)
        s->after[i] = s->after[i - 1];
    s->after[i] = after;
}

uint32_t survival_found(const struct survival *s)
{
    uint32_t found = 0;
    while (found < s->n && s->after[found] != SURVIVAL_CENSORED)
        found++;
    return found;
}

uint64_t survival_quantile(const struct survival *s, uint32_t percent)
{
    ASSERT(s->n > 0 && percent <= 100);
    uint32_t rank = (s->n * percent + 99) / 100;
    return s->after[rank > 0 ? rank - 1 : 0];
}
