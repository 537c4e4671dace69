/* SPDX-License-Identifier: MIT
 *
 * real_commands.h - the commands for scenarios that run real programs (--real). Such a file has a line like `node w1
 * runs "python3 worker.py"`. Only command_real() ever starts a program.
 */
#ifndef FENCEPOST_REPORTS_REAL_COMMANDS_H
#define FENCEPOST_REPORTS_REAL_COMMANDS_H

#include "reports/options/front.h"

/* Whether the command line has --real or --dry, and names a file with `runs`. Returns a status. */
int command_is_real(const struct options *o, bool *is_real);
int command_real(const struct options *o, const char *name);
/* `fencepost new real -- COMMAND...` */
void real_starter(struct text *t, const char *const *words, uint32_t n_words, const char *output);

#endif
