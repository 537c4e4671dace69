/* SPDX-License-Identifier: MIT
 *
 * excuse.c - see excuse.h.
 */
#include "model/plan/excuse.h"

#define X(id, name, covers, words, when) static_assert(((covers)&DEFECT_LASTING) == 0, "nothing excuses such a defect");
EXCUSE_TABLE(X)
#undef X

const struct excuse_row excuse_table[EXCUSES] = {
#define X(id, name, covers, words, when) [id] = {name, covers, words, when},
    EXCUSE_TABLE(X)
#undef X
};

bool excuse(struct excused *notes, enum excuse e, enum defect defect, uint32_t slot)
{
    ASSERT(e < EXCUSES && slot < EXCUSED_SLOTS);
    if (!(excuse_table[e].covers & (uint32_t)defect))
        return false;
    if (notes != NULL)
        notes->of[slot] |= EXCUSE_BIT(e);
    return true;
}

excuse_set excused_any(const struct excused *notes)
{
    excuse_set any = 0;
    for (uint32_t slot = 0; notes != NULL && slot < EXCUSED_SLOTS; slot++)
        any |= notes->of[slot];
    return any;
}

void excused_join(struct excused *all, const struct excused *more)
{
    for (uint32_t slot = 0; slot < EXCUSED_SLOTS; slot++)
        all->of[slot] |= more->of[slot];
}
