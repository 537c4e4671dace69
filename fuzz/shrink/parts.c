/* SPDX-License-Identifier: MIT
 *
 * parts.c - see parts.h. scenario_edited() removes the names that only a dropped part used.
 */
#include "fuzz/shrink/parts.h"

#include <string.h>

#include "fuzz/schedules/failure.h"
#include "fuzz/workers/interrupt.h"

#define PARTS_MAX 64

/* An edit changes the numbers of lines, but not their text. */
static const char *false_condition(const struct run *r, struct culprit what)
{
    const struct model_plan *p = &r->model;
    const uint32_t line = failure_of(r, (struct culprit){what.invariant, NONE16}).line;
    for (uint32_t i = 0; i < p->n_own_lines; i++)
        if (p->own_lines[i].line == line)
            return p->own_lines[i].text;
    for (uint32_t pc = 0; pc < p->n_code; pc++)
        if (p->code[pc].op == OP_EXPECT && p->code[pc].line == line)
            return p->sim->names->text[p->code[pc].text];
    return "";
}

/* A part whose absence makes the failure come sooner protected the design, as a thread that renews a lease does. */
static bool breaks_no_sooner(const struct run *r, const struct run *whole, struct failure wanted)
{
    const ns at = run_violates_at(r, wanted);
    return at != NS_NEVER && (at >= r->end_ns || at >= run_violates_at(whole, wanted));
}

static bool still_breaks(const struct scenario *s, const struct run *whole, const struct space *sp, struct culprit what)
{
    struct run *r = REPLAY(CASE_AT(s, 0));
    bool breaks = r != NULL && (r->end == END_IDLE || r->end == END_HORIZON) &&
                  breaks_no_sooner(r, whole, failure_named(&sp->c, what)) &&
                  strcmp(false_condition(r, what), false_condition(whole, what)) == 0;
    run_free(r);
    return breaks;
}

struct scenario *parts_leave_out(const struct scenario *s, const struct space *sp, struct culprit what)
{
    uint32_t dropped[PARTS_MAX], n = 0;
    struct scenario *best = NULL;
    struct run *whole = REPLAY(CASE_AT(s, 0));
    for (uint32_t line = scenario_part_before(s, NONE32); whole != NULL && line > 0 && n < PARTS_MAX && !interrupted();
         line = scenario_part_before(s, line)) {
        dropped[n] = line;
        const struct finding f = {.claim = "holds", .dropped = dropped, .n_dropped = n + 1};
        struct scenario *smaller = scenario_edited(s, 0, &f);
        if (smaller != NULL && still_breaks(smaller, whole, sp, what)) {
            scenario_free(best);
            best = smaller;
            n++;
        } else {
            scenario_free(smaller);
        }
    }
    run_free(whole);
    return best;
}
