/* SPDX-License-Identifier: MIT
 *
 * long_work.c - see long_work.h.
 */
#include "reports/options/long_work.h"

#include <inttypes.h>
#include <stdlib.h>

#include "fuzz/workers/interrupt.h"
#include "reports/options/front.h"
#include "reports/options/progress.h"
#include "scenarios/src/runner/meter.h"

/* Both must be exceeded. Most answers need far fewer events, so a busy machine does not lose them. */
#define GRACE (700 * NS_PER_MS)
#define GRACE_EVENTS 1000000

static struct {
    bool is_on, has_failed;
    ns deadline;
    uint64_t events_at_deadline; /* 0: no tick has come since then */
} limit;

void long_work_limit(ns time)
{
    limit.is_on = true;
    limit.deadline = time > 0 ? machine_now() + time : NS_NEVER;
    limit.events_at_deadline = 0;
}

void long_work_keep_going(void) { limit.is_on = false; }

void long_work_note_failure(void) { limit.has_failed = true; }

[[noreturn]] static void give_up(void)
{
    const int status = limit.has_failed ? STATUS_FAILED : STATUS_UNDONE;
    front_complain("%s%s before the answer was complete. The runs of this file take long to play or to judge%s",
                   limit.has_failed ? "harm was found, but " : "",
                   interrupted() ? "it was interrupted" : "--time ran out",
                   interrupted() ? "" : ", so allow more time");
    looking_die();
    _Exit(status);
}

void long_work_tick(void)
{
    static ns begun;
    const ns now = machine_now();
    begun = begun == 0 ? now : begun;
    if (now - begun >= NS_PER_S && progress_is_stale())
        looking_progress("still working: %" PRIu64 " million events, after %" PRId64 "s", meter.events / 1000000,
                         (now - begun) / NS_PER_S);
    if (interrupted() && now < limit.deadline)
        limit.deadline = now;
    if (!limit.is_on || now < limit.deadline)
        return;
    if (limit.events_at_deadline == 0)
        limit.events_at_deadline = meter.events;
    if (now - limit.deadline > GRACE && meter.events - limit.events_at_deadline > GRACE_EVENTS)
        give_up();
}
