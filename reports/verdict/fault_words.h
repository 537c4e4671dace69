/* SPDX-License-Identifier: MIT
 *
 * fault_words.h - a fault line as an English sentence, to be shown beside the line.
 *
 *     after n1 failed timeout #3: cut n1 - n2 for 5s
 *     Just after n1 times out for the 3rd time, the link between n1 and n2 is cut for 5s.
 */
#ifndef FENCEPOST_REPORTS_FAULT_WORDS_H
#define FENCEPOST_REPORTS_FAULT_WORDS_H

#include "fuzz/check/check.h"
#include "reports/text/text.h"

struct text fault_words(const struct compiled *c, struct listed_fault f); /* what it does, and not when */
struct text fault_sentence(const struct compiled *c, const struct listed_fault *f);
/* For a line of a cell. It is empty unless that is a fault of a model. */
struct text cell_fault_sentence(const struct design *d, const struct check_cell *cell, uint32_t line);

#endif
