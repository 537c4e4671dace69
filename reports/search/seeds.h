/* SPDX-License-Identifier: MIT
 *
 * seeds.h - turns a run with random faults into a scenario file with explicit faults, for `fuzz` and `shrink`.
 *
 * Lines such as `every 20s..40s: pause ...` draw their faults from a seed. A struct fault_list holds the faults of one
 * such run, so that they can be shrunk and replayed without the seed. Both functions return an exit status.
 */
#ifndef FENCEPOST_REPORTS_SEEDS_H
#define FENCEPOST_REPORTS_SEEDS_H

#include "fuzz/shrink/fault_list.h"
#include "reports/search/looking.h"

/* Writes the case with the faults of l in place of its own, and prints a summary. `lines` comes from
 * fault_list_lines(). For JSON output, `json` is the unfinished object that the summary continues. */
int seeds_put_list(const struct target *t, const struct options *o, struct fault_list *l, const char *const *lines,
                   const struct text *json);
/* Shrinks the failing seed of a search, as `shrink --seed` does. Frees `json`, the search's unfinished object, which
 * may be NULL. */
int shrink_failing_seed(const struct case_search *search, const struct options *o, struct text *json);

#endif
