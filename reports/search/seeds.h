/* SPDX-License-Identifier: MIT
 *
 * seeds.h - what `fuzz` and `shrink` do with a case that has random lines.
 */
#ifndef FENCEPOST_REPORTS_SEEDS_H
#define FENCEPOST_REPORTS_SEEDS_H

#include "fuzz/shrink/fault_list.h"
#include "reports/search/looking.h"

/* Writes the case with these faults in place of its own. lines: of fault_list_lines(). json: its open object. */
int seeds_put_list(const struct target *t, const struct options *o, struct fault_list *l, const char *const *lines,
                   const struct text *json);
/* As `shrink --seed` does. It frees `json`, the open object of the search, which may be NULL. */
int shrink_failing_seed(const struct case_search *search, const struct options *o, struct text *json);

#endif
