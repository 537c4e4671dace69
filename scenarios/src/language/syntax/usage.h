/* SPDX-License-Identifier: MIT
 *
 * usage.h - adds a usage hint to error messages: the syntax of the statement, and an example from words.h.
 */
#ifndef FENCEPOST_LANGUAGE_USAGE_H
#define FENCEPOST_LANGUAGE_USAGE_H

#include "scenarios/src/language/scenario.h"

/* The errors are sorted, and are about this text. Only the first error that needs an example gets it. */
void usage_add(struct diags *d, const char *text, size_t length);

#endif
