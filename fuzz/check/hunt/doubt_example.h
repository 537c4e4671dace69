/* SPDX-License-Identifier: MIT
 *
 * doubt_example.h - gives a doubt that runs have raised one of those runs as its example. It changes no verdict.
 */
#ifndef FENCEPOST_FUZZ_CHECK_HUNT_DOUBT_EXAMPLE_H
#define FENCEPOST_FUZZ_CHECK_HUNT_DOUBT_EXAMPLE_H

#include "fuzz/check/base/row_search.h"

/* Keeps the runs that the search's watch has caught in its cell, if their replays raise the same doubts. */
void keep_doubt_examples(struct row_search *search);
/* For a design with its answer. False: the doubt is about no single run, or none is known. */
bool find_doubt_example(const struct design *d, enum doubt doubt, struct check_cell *out);

#endif
