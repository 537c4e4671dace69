/* SPDX-License-Identifier: MIT
 *
 * requirements.h - lists the requirements of a design (base/requirement.h), and maps the violations of a run to them.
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
