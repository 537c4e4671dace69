/* SPDX-License-Identifier: MIT
 *
 * index.h - the front page of a report. Its top is index_front.c. Below it is a table of all scenarios by folder,
 * failures first, which a script can filter.
 */
#ifndef FENCEPOST_REPORTS_INDEX_H
#define FENCEPOST_REPORTS_INDEX_H

#include "reports/text/text.h"
#include "reports/verdict/outcome.h"

struct index_row {
    const char *name;        /* of the page, relative: seeds/f1.html; borrowed */
    const char *incident_of; /* the system; NULL: it is no incident */
    struct text html, link;
    uint32_t order;        /* in which it was added: breaks ties */
    uint32_t folder_fails; /* percent of the scenarios in its folder */
    bool fails;            /* in some case */
};

struct index {
    struct index_row *row;
    uint32_t n, capacity;
    uint32_t cases, unexpected; /* of those added */
    struct text also;           /* links to other pages; see index_also() */
    uint32_t lessons, incidents, story_rank;
    struct text story, lesson_links;
    bool students; /* the report has no answers */
    bool failed;
    /* of the scenario that is being added */
    uint32_t its_cases, its_unexpected, its_failures;
    struct text verdicts, gates, words;
};

/* One scenario: begin, each case, end. The page's name must stay until index_end(). */
void index_begin(struct index *x);
void index_case(struct index *x, const struct run *r);
void index_add(struct index *x, const struct scenario *s, const char *name);
/* Another page to be named on top, by its path from here. */
void index_also(struct index *x, const char *link, const char *words);
/* The whole page. */
void index_end(struct index *x, struct text *out);
void index_free(struct index *x);

/* index_front.c: offers a run as the picture on top; the best one is kept. */
void index_story(struct index *x, const struct scenario *s, const struct run *r, const char *name);
const char *index_incident_of(const struct scenario *s);
struct lesson_row;
void index_lesson(struct index *x, const struct lesson_row *lesson);
void index_front(struct text *t, const struct index *x);

/* What system a scenario's source speaks of: the repositories that it names, else what stands behind `INC-nn: ` up to
 * the first ';' or ','. Nothing where it names none. For tests. */
void index_system(struct text *t, const char *source);

#endif
