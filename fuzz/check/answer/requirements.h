/* SPDX-License-Identifier: MIT
 *
 * requirements.h - lists the requirements of a design (base/requirement.h), and maps the violations of a run to them.
 *
 * A requirement's `wanted` is the bit of the rule whose violation breaks it. The rules below INVARIANTS are built in,
 * and the file's own rules follow. One rule can have several requirements, which their `topic` tells apart. For
 * example, right-result has one for each store and each side effect. Words (fuzz/check/check.h has more):
 *
 *     own line   a requirement line that the model judges: an `at end` line, or a line of a `rule`
 *     subject    a key, column, table, queue or side effect whose final value is compared between runs
 *     granter    what workers compete for: a lock, a queue, or a table that is one of these
 *     excuse     a reason for which a search lets a defect pass, such as a deadline that is missed during an outage
 */
#ifndef FENCEPOST_FUZZ_CHECK_ANSWER_REQUIREMENTS_H
#define FENCEPOST_FUZZ_CHECK_ANSWER_REQUIREMENTS_H

#include "fuzz/check/base/design.h"

/* Fills a->requirements. Each is undecided, unless the file ignores it. False: no memory. */
bool list_requirements(const struct design *d, struct answer *a);
/* Marks those that the run of this cell breaks. The cell has to outlive the answer. Returns whether any is new. */
bool mark_broken(struct answer *a, const struct design *d, enum row row, const struct check_cell *cell);
/* Call it after the searches of single faults. A stated requirement that these leave intact does not hold if the
 * file's own faults, or the example with several faults, violate it. */
void mark_broken_by_other_runs(struct answer *a, const struct design *d);
bool requirements_are_same(const struct requirement *a, const struct requirement *b);
excuse_set requirement_excuses(const struct design *d, const struct requirement *r); /* those that it holds by */

#endif
