/* SPDX-License-Identifier: MIT
 *
 * words.c - the tables of words.h, made from its lists.
 */
#include "model/plan/words.h"

const struct verb verb_table[VERBS] = {SIM_VERB_TABLE(VERB_ROW, VERB_FIELD_NAME)
                                           MODEL_VERB_TABLE(VERB_ROW, VERB_FIELD_NAME)};

#define X(id, name, built, with, without) {name, with, without, built},
const struct gate_word gate_table[GATES] = {GATE_TABLE(X)};
#undef X

#define X(id, row, name, kind, usual, raised, excused, holds_when, not_promised, if_served) \
    {name, holds_when, not_promised, kind, if_served},
const struct invariant_word invariant_table[INVARIANTS] = {INVARIANT_TABLE(X)};
#undef X
const struct invariant_word no_lock_forever_as_failure = {"no-lock-forever", FOREVER_HOLDS, FOREVER_BUT, INV_HARM,
                                                          NEEDS_LOCK_STATE};

const char *const invariant_kind_name[3] = {"harm", "protocol", "sign"};

#define X(id, name, sentence) {name, sentence},
const struct error_word error_table[ERRORS] = {ERROR_TABLE(X)};
#undef X
