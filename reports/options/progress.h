/* SPDX-License-Identifier: MIT
 *
 * progress.h - the line on standard error that says how far a command is. Only a terminal gets it.
 */
#ifndef FENCEPOST_REPORTS_PROGRESS_H
#define FENCEPOST_REPORTS_PROGRESS_H

#include <stddef.h>

/* Replaces the line, at most ten times a second. */
void looking_progress(const char *format, ...) __attribute__((format(printf, 1, 2)));
bool progress_is_stale(void); /* nobody has replaced the line for a second */
/* Erases the line. Call it before anything else is printed. */
void looking_progress_end(void);
/* Leaves the line that is shown on the terminal. */
void looking_progress_keep(void);
/* The width of the terminal at fd; 0 if fd is not a terminal, or the terminal cannot erase a line. */
size_t terminal_columns(int fd);
/* Dies of the signal that was noted, if any, as whoever sent it expects. Call it when all is said. */
void looking_die(void);

#endif
