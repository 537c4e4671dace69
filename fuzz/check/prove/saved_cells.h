/* SPDX-License-Identifier: MIT
 *
 * saved_cells.h - lets two commands of one script share the cells of a design, so that it is searched only once.
 *
 * `make coverage` shows each lesson and its fix in a coverage report, and then again on the lesson's own page. The
 * first command saves the cells in the folder check_options.proofs, and the second one reads them. The files are plain
 * memory, so the folder must be temporary, and both commands must be the same program. Only a command with
 * check_options.lines saves, and only one without it reads.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PROVE_SAVED_CELLS_H
#define FENCEPOST_FUZZ_CHECK_PROVE_SAVED_CELLS_H

#include "fuzz/check/base/design.h"

void cells_load(struct design *d); /* marks the rows of single faults as known, if their cells were saved */
void cells_save(const struct design *d);

#endif
