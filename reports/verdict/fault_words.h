/* SPDX-License-Identifier: MIT
 *
 * fault_words.h - a fault line as an English sentence, to be shown beside the line.
 *
 *     after n1 failed timeout #3: cut n1 - n2 for 5s
 *     Just after n1 times out for the 3rd time, the link between n1 and n2 is cut for 5s.
 *
 * It reads the text of the line, because that is all that a cell of `check` keeps of its run.
 */
#ifndef FENCEPOST_REPORTS_FAULT_WORDS_H
#define FENCEPOST_REPORTS_FAULT_WORDS_H

#include "reports/text/text.h"

/* line: as fault_text() and trigger_text() print it. Any other line gives an empty text. */
struct text fault_sentence(const char *line);

#endif
