/* SPDX-License-Identifier: MIT
 *
 * entry.h - the interface between entry.c and entry_check.c. They answer the requests of the playground, the web page
 * that runs Fencepost as WebAssembly. entry.c lists the requests. Each answer is JSON, appended to t.
 */
#ifndef FENCEPOST_PLAYGROUND_ENTRY_H
#define FENCEPOST_PLAYGROUND_ENTRY_H

#include "reports/options/front.h"

/* The playground's file_reader. It always fails, because there are no other files. */
struct used_file refuse_file(const char *scenario_file, const char *name);

/* The table of `check`. With a case_name it searches only that case, and only until it finds harm.
 * `kept` are cells that earlier requests gave out. */
void answer_check(struct text *t, struct outcome_file f, const char *case_name, char **kept, uint32_t n_kept);
/* Replaces the scenario's faults with these lines. The answer is an array of three texts: with the lines in all
 * cases, with them in this case, and with this case alone. */
void answer_faults(struct text *t, struct outcome_file f, const char *case_name, char **lines, uint32_t n_lines);

#endif
