/* SPDX-License-Identifier: MIT
 *
 * foreign_release.h - finds a run in which a late release frees the next holder's lock, as a plain DEL does.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_FOREIGN_RELEASE_H
#define FENCEPOST_FUZZ_CHECK_HUNT_FOREIGN_RELEASE_H

#include "fuzz/check/base/row_search.h"

/* For a row that can delay a release. It keeps the run in the cell's search.reached.foreign_release. */
void find_foreign_release(struct row_search *search);

#endif
