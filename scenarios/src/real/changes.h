/* SPDX-License-Identifier: MIT
 *
 * changes.h - the requests and file operations of a run that may have changed data. See stale_writes.c.
 *
 * Many events share one instant, so moments are given as the numbers of events. NONE32 is later than all of them.
 */
#ifndef FENCEPOST_SCENARIOS_REAL_CHANGES_H
#define FENCEPOST_SCENARIOS_REAL_CHANGES_H

#include "scenarios/src/real/real.h"

enum change_kind {
    CHANGE_NONE,   /* its answer shows that it changed nothing */
    CHANGE_UNSURE, /* it stored no new bytes: it made or removed a file, or took SQLite's write lock */
    CHANGE_DATA
};

struct change {
    const struct real_event *event;
    enum change_kind kind;
    uint32_t from, to; /* it took effect somewhere between these two */
    uint32_t ends;     /* the event at which its transaction ends */
    bool is_lost;      /* it never arrived, or was not committed */
    bool is_reported;  /* for the judge: a printed line may stand for it */

    /* Only while the list is made: */
    bool is_answered;
    uint32_t previous_open; /* 1 + the index of the previous unsettled request on its connection */
};

struct changes {
    LIST(struct change) list; /* in the order of their events */
    struct arena arena;
};

void changes_list(struct changes *out, const struct real_plan *plan, const struct real_run *run);

#endif
