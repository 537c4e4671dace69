/* SPDX-License-Identifier: MIT
 *
 * diag.h - collecting problems, and finding the word that was meant.
 */
#ifndef FENCEPOST_LANGUAGE_DIAG_H
#define FENCEPOST_LANGUAGE_DIAG_H

#include "scenarios/src/language/scenario.h"

/* Where in the file. */
struct place {
    uint32_t line, column, length;
    uint32_t origin; /* see scenario_origin() */
};

/* The same place is reported once. */
void diag_add(struct diags *d, struct place at, const char *format, ...) __attribute__((format(printf, 3, 4)));
void diag_warn(struct diags *d, enum diag_level level, struct place at, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* "unknown WHAT 'wrod'; did you mean 'word'?", or all the words when none is near. A hint of hints.c comes first. */
void diag_unknown(struct diags *d, struct place at, const char *what, const char *word, const char *const *words,
                  uint32_t n);

void diag_note_misread(struct diags *d, uint32_t case_index, uint32_t line);
void diag_is_about_name(struct diags *d, struct place at);

/* Another text for one that is there. */
void diag_reword(struct diag *row, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Adds a remark in parentheses. A long text is cut to make room for it. */
void diag_append(struct diag *row, const char *remark);

/* Ten are there: whoever would work hard for another message need not. */
static inline bool diags_full(const struct diags *d) { return d->n == DIAGS_MAX; }

/* By line, then column. */
void diag_sort(struct diags *d);

#endif
