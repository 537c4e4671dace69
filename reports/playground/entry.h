/* SPDX-License-Identifier: MIT
 *
 * entry.h - what entry.c and entry_check.c share.
 */
#ifndef FENCEPOST_PLAYGROUND_ENTRY_H
#define FENCEPOST_PLAYGROUND_ENTRY_H

#include "reports/options/front.h"

/* The playground's file_reader. */
struct used_file refuse_file(const char *scenario_file, const char *name);

/* The table of `check`. With a case_name it searches only that case, and only until it finds harm.
 * `kept` are cells that earlier requests gave out. */
void answer_check(struct text *t, struct outcome_file f, const char *case_name, char **kept, uint32_t n_kept);
/* The text with these fault lines in place of its own: in all cases, in this case, and without the other cases. */
void answer_faults(struct text *t, struct outcome_file f, const char *case_name, char **lines, uint32_t n_lines);

#endif
