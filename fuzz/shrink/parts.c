/* SPDX-License-Identifier: MIT
 *
 * parts.c - see parts.h. scenario_edited() removes the names that only a dropped part used.
 */
#include "fuzz/shrink/parts.h"

#include "fuzz/schedules/failure.h"
#include "fuzz/workers/interrupt.h"

#define PARTS_MAX 64

static bool still_breaks(const struct scenario *s, const struct space *sp, struct culprit what)
{
    struct run *r = REPLAY(.scenario = s);
    bool breaks = r != NULL && (r->end == END_IDLE || r->end == END_HORIZON) &&
                  run_violates(r, failure_named(&sp->c, what));
    run_free(r);
    return breaks;
}

struct scenario *parts_leave_out(const struct scenario *s, const struct space *sp, struct culprit what)
{
    uint32_t dropped[PARTS_MAX], n = 0;
    struct scenario *best = NULL;
    for (uint32_t line = scenario_part_before(s, NONE32); line > 0 && n < PARTS_MAX && !interrupted();
         line = scenario_part_before(s, line)) {
        dropped[n] = line;
        const struct finding f = {.claim = "holds", .dropped = dropped, .n_dropped = n + 1};
        struct scenario *smaller = scenario_edited(s, 0, &f);
        if (smaller != NULL && still_breaks(smaller, sp, what)) {
            scenario_free(best);
            best = smaller;
            n++;
        } else {
            scenario_free(smaller);
        }
    }
    return best;
}
