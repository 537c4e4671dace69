/* SPDX-License-Identifier: MIT
 *
 * broadcast_words.h - describes a crash or pause in the middle of a broadcast.
 *
 * In the trace, the node sends all its messages and stops, and further faults hit the messages that count as unsent. A
 * reader should see one fault: "n1 crashes during its broadcast, which reaches only n2".
 */
#ifndef FENCEPOST_REPORTS_BROADCAST_WORDS_H
#define FENCEPOST_REPORTS_BROADCAST_WORDS_H

#include "reports/text/line.h"
#include "scenarios/src/analysis/unsent.h"

/* Returns " during its broadcast, which reaches only n2" for the crash or pause event `stop`. It is empty if that
 * event interrupts no broadcast. */
struct text broadcast_words(const struct run *r, const struct record *stop, bool in_past);

#endif
