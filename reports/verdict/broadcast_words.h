/* SPDX-License-Identifier: MIT
 *
 * broadcast_words.h - tells the faults that interrupt a broadcast as one.
 */
#ifndef FENCEPOST_REPORTS_BROADCAST_WORDS_H
#define FENCEPOST_REPORTS_BROADCAST_WORDS_H

#include "reports/text/line.h"
#include "scenarios/src/analysis/unsent.h"

/* To follow the words of a crash or pause: " during its broadcast, which reaches only member". It is empty for an event
 * that takes back no message. */
struct text broadcast_words(const struct run *r, const struct record *stop, bool in_past);

#endif
