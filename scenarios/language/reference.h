/* SPDX-License-Identifier: MIT
 *
 * reference.h - the table of words as the reference prints it.
 */
#ifndef FENCEPOST_LANGUAGE_REFERENCE_H
#define FENCEPOST_LANGUAGE_REFERENCE_H

#include <stddef.h>

/* The text of scenarios/manual/reference.md, malloc'd and NUL-terminated; NULL: no memory. */
char *words_reference(size_t *length);

#endif
