/* SPDX-License-Identifier: MIT
 *
 * report.h - what the parts of `fencepost report` share: how a case is played and drawn, and how pages link.
 */
#ifndef FENCEPOST_REPORTS_REPORT_H
#define FENCEPOST_REPORTS_REPORT_H

#include "reports/options/front.h"

/* A link from one page of the folder to another, both relative to it: as many folders up as `from` has. */
void report_link(struct text *t, const char *from, const char *to);
/* Plays a case as it stands. NULL: *status says why. r and *c are to be freed. */
struct run *report_play(const struct loaded *l, uint32_t case_index, int *status);

#define JUDGED_MAX 64 /* as many as a file has cases */

/* The cases of a page, as they were played. */
struct judged {
    uint32_t n;
    uint32_t case_index[JUDGED_MAX];
    uint32_t records[JUDGED_MAX]; /* how many it has */
    bool broke[JUDGED_MAX];       /* whether a rule broke that counts */
    uint32_t pictured;            /* index in the scenario of the first case that fails, else of the first */
    bool fails;
};
void judged_add(struct judged *judged, const struct run *r, uint32_t case_index);
/* The page of these cases. decision may be NULL. back, of_table and viewer: see struct page. Returns a status. */
int report_page(struct text *out, const struct loaded *l, const struct options *o, const struct judged *judged,
                const struct decision *decision, const char *back, bool of_table, const char *viewer);

#endif
