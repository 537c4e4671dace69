/* SPDX-License-Identifier: MIT
 *
 * lesson_page.h - a lesson on paper and on screen: the page to read, the worksheet, the answers.
 *
 * All three stand beside the page of the run, ask for nothing, and need no script. What is asked, which line is to be
 * changed and what to reach come from the scenario, answers from its runs: nothing of it is written down twice. The
 * worksheet ends at the first question. The page to read folds away all that comes after the questions.
 */
#ifndef FENCEPOST_REPORTS_LESSON_PAGE_H
#define FENCEPOST_REPORTS_LESSON_PAGE_H

#include "reports/check/checked.h"
#include "reports/verdict/outcome.h"

struct lesson_page {
    const struct outcome_file *file;
    const char *path;         /* of the file, as commands are to name it */
    const struct run *before; /* of the first case that is to stay as it is */
    const struct run *mended; /* of the case to mend, by the line below; NULL: nobody says how */
    const char *key;          /* the line, as somebody has written it who has understood; NULL: nobody has */
    const char *words;        /* what stands beside the scenario, as prose.h has it */
    size_t n_words;
    const char *title;           /* that of the words, because the scenario's own may tell the outcome */
    const char *run, *worksheet; /* names of the pages, in the folder of this one */
    const char *playground;      /* a link to it; NULL: the site has none, or it does not have this lesson */
    const struct checked *table; /* of the case to mend, before the fix and with it; NULL: it has none */
    bool students;               /* the file stands beside the page, and the table is not revealed */
};

#define LESSON_PROJECTOR "#predict=1&amp;projector=1" /* after the name of a run's page */

/* Each adds one <article>, which can be a page of its own or one of many. */
void lesson_page_read(struct text *t, const struct lesson_page *x);
void lesson_page_worksheet(struct text *t, const struct lesson_page *x);
void lesson_page_answers(struct text *t, const struct lesson_page *x);

/* What one learns, how long it takes and what to know before. */
void lesson_page_about(struct text *t, const struct lesson_page *x);
void lesson_page_link(struct text *t, const char *name, const char *fragment, const char *words);

#endif
