/* SPDX-License-Identifier: MIT
 *
 * seeds.h - what `fuzz` and `shrink` do with a case that has random lines.
 */
#ifndef FENCEPOST_REPORTS_SEEDS_H
#define FENCEPOST_REPORTS_SEEDS_H

#include "fuzz/shrink/fault_list.h"
#include "reports/cli/looking.h"

/* Begins the JSON of a shrunk case, with its seed if it has one. */
void seeds_begin_json(struct text *json, const struct target *t, const struct compiled *c);
/* Writes the case with these faults in place of its own. lines: of fault_list_lines(). */
int seeds_put_list(const struct target *t, const struct options *o, struct fault_list *l, const char *const *lines);
int shrink_case(struct loaded *l, uint32_t case_index, const struct options *o); /* as `shrink` does */

#endif
