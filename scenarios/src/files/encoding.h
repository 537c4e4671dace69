/* SPDX-License-Identifier: MIT
 *
 * encoding.h - reads a text file as an editor saved it. All other code sees UTF-8 with LF line ends.
 */
#ifndef FENCEPOST_SCENARIOS_ENCODING_H
#define FENCEPOST_SCENARIOS_ENCODING_H

#include "scenarios/src/files/files.h"
#include "scenarios/src/language/scenario.h"

/* Like file_read(), but drops a byte order mark, converts UTF-16 and UTF-32, and turns CRLF and CR into LF.
 * A damaged character stays invalid, so that the lexer can name its line and column. */
enum file_problem file_read_text(const char *path, char **bytes, size_t *n, int *error);
/* Decodes bytes that were read already, in the same way, and updates *n. The result is malloc'd; NULL: no memory. */
char *file_decoded(const char *bytes, size_t *n);
/* The bytes of a file with these edits, in its encoding and with its line ends. malloc'd; NULL: no memory. */
char *file_edited(const char *bytes, size_t *n, const struct text_edits *edits);
/* The file_reader for `use`: reads a file from the folder of a scenario. */
struct used_file file_read_used(const char *scenario_file, const char *name);

#endif
