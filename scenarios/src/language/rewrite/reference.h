/* SPDX-License-Identifier: MIT
 *
 * reference.h - the table of words as the reference prints it.
 */
#ifndef FENCEPOST_LANGUAGE_REFERENCE_H
#define FENCEPOST_LANGUAGE_REFERENCE_H

#include <stddef.h>

/* The text of scenarios/manual/reference.md: the prose of reference.txt, in which each line such as "@locks" is
 * replaced by the table of that group of words. It is malloc'd and NUL-terminated; NULL: no memory. */
char *words_reference(const char *prose, size_t *length);

#endif
