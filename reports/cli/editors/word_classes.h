/* SPDX-License-Identifier: MIT
 *
 * word_classes.h - sorts the words of the language into the classes that an editor colours.
 *
 * The words come from the table of words and from the library of protocols. A word can be in several classes. An
 * editor takes the first that fits: `delay` is a fault where it begins a statement, and a keyword in `net delay 5ms`.
 */
#ifndef FENCEPOST_REPORTS_WORD_CLASSES_H
#define FENCEPOST_REPORTS_WORD_CLASSES_H

#include "reports/text/text.h"

enum word_class {
    CLASS_FAULT,     /* only at the start of a statement */
    CLASS_STATEMENT, /* only at the start of a statement */
    CLASS_SAFEGUARD,
    CLASS_RULE,
    CLASS_ERROR,
    CLASS_PROTOCOL,
    CLASS_KEYWORD, /* every word of the table */
    WORD_CLASSES
};

/* Adds the words of a class as "at +most|at|ask": alternatives that Vim (after \v) and TextMate read alike. */
void word_class_pattern(struct text *t, enum word_class wanted);

#endif
