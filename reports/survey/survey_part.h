/* SPDX-License-Identifier: MIT
 *
 * survey_part.h - what the table of many files has in common as text and as a page.
 */
#ifndef FENCEPOST_REPORTS_SURVEY_PART_H
#define FENCEPOST_REPORTS_SURVEY_PART_H

#include "reports/survey/survey.h"

/* The files of one table. */
struct group {
    const struct survey_file *first, *end;
    uint32_t columns; /* a bit for each row of `check` that some file has */
    bool has_takeover;
    size_t label_width;
};

/* The verdict of a whole row. The headline counts these. */
enum standing {
    STANDING_SURVIVES,
    STANDING_FEWER_FAULTS,
    STANDING_HALF_DONE,
    STANDING_UNDECIDED,
    STANDING_BREAKS,
    STANDINGS
};

/* As cell_is_moot(). */
static inline bool is_moot(const struct survey_design *d, enum row row)
{
    return row > ROW_NONE && row < ROW_OWN_FAULTS && d->kind[ROW_NONE] == CELL_HARM;
}

/* survey_table.c */
struct group group_at(const struct survey *s, const struct survey_file *first);
uint32_t group_breaks(const struct group *g, enum row row); /* the files whose first row shows harm in this column */
struct text group_summary(const struct group *g);
enum standing standing_of(const struct group *g, const struct survey_design *d);
struct text why_not_checked(const struct survey_file *f); /* on one line */

#endif
