/* SPDX-License-Identifier: MIT
 *
 * completion.h - `fencepost completion SHELL`: a script by which a shell completes a command line.
 *
 * A script has two parts. completion.c writes the commands, options and words, from usage.h. The functions that never
 * change are in completion.bash, .zsh and .fish. A script never runs the program: it reads cases from the files.
 */
#ifndef FENCEPOST_REPORTS_COMPLETION_H
#define FENCEPOST_REPORTS_COMPLETION_H

#define SHELLS 3
extern const char *const completion_shell[SHELLS];

#endif
