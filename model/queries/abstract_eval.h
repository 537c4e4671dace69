/* SPDX-License-Identifier: MIT
 *
 * abstract_eval.h - abstract interpretation of expressions, with the present rows as constants. quiescence.c uses it.
 *
 * A *guess* is what is certain about a result: it is false (NO), true (YES), a known VALUE, or UNKNOWN. Of a variable,
 * the analysis knows at most that it is `none`. UNKNOWN is always a safe answer.
 */
#ifndef FENCEPOST_MODEL_ABSTRACT_EVAL_H
#define FENCEPOST_MODEL_ABSTRACT_EVAL_H

#include "model/queries/scan.h"

struct guess {
    enum { UNKNOWN, NO, YES, VALUE } is;
    struct value value;
};

/* The first 32 variables of a program, and the first 32 `my.` variables: a bit for each that is certainly `none`. */
struct nones {
    uint32_t own, shared;
};

static inline uint32_t bit_of(uint32_t variable) { return variable < 32 ? UINT32_C(1) << variable : 0; }
static inline bool is_none(struct guess g) { return g.is == VALUE && g.value.tag == TAG_NONE; }

/* row: the one that a `where` looks at. */
struct guess guess_of(const struct m *m, uint32_t expr, uint32_t row, struct nones nones);
/* False only if the step cannot end the run with an error, whatever its variables hold. */
bool may_be_an_error(const struct m *m, const struct instr *k);

#endif
