/* SPDX-License-Identifier: MIT
 *
 * excuse.h - the only ways in which a run can pass although a requirement is not met.
 *
 * Not every bad ending is the design's fault. If a search stops the database for good, no design gets its jobs done. A
 * judge that finds a defect may therefore offer an *excuse*, which is a row of the table below. excuse() decides
 * whether the row covers that defect, and records it, so that the answer can say it:
 *
 *     holds  no job of orders is lost, once outages end
 *
 * What must stay true:
 *  1. A judge lets a defect pass only through excuse(). If no row fits, the finding stands, or the run is undecided.
 *  2. Waiting excuses only missing work that somebody could still do. No row covers DEFECT_LASTING.
 *  3. An excuse covers one requirement or one piece of data, and never a whole run.
 *  4. No requirement is dropped because it breaks without a fault too.
 *  5. Each row has a design that needs it, and a twin that fails: see reports/tests/check/excuses_test.sh.
 */
#ifndef FENCEPOST_MODEL_EXCUSE_H
#define FENCEPOST_MODEL_EXCUSE_H

#include "model/plan/words.h"

enum defect {
    DEFECT_WAITING = 1,    /* work is missing, and a trial run has shown that somebody could still do it */
    DEFECT_MISSING = 2,    /* work is missing, and nobody is known who could do it */
    DEFECT_LATE = 4,       /* a deadline has passed */
    DEFECT_AFTER_END = 8,  /* a line is false after the file's own `until` */
    DEFECT_UNHARMFUL = 16, /* a built-in rule broke, but the final data is right */
    DEFECT_LASTING = 32    /* something has happened too often, or no further step would repair the data */
};

/* X(id, name in JSON, the defects that it covers, words for the requirement's line, when it applies) */
#define EXCUSE_TABLE(X)                                                                                               \
    X(EXCUSE_OUTAGE, "outage", DEFECT_WAITING, "once outages end",                                                    \
      "A fault still lasts, or the last long-running worker is down. A copy of the run, in which the fault ends and " \
      "that worker restarts, does the missing work")                                                                  \
    X(EXCUSE_JOB_WAITS, "job-waits", DEFECT_WAITING, "if a worker asks again",                                        \
      "A job that is done without faults is still open, and all who claim jobs have ended. A copy of the run, in "    \
      "which they start again, finishes the job")                                                                     \
    X(EXCUSE_NO_WORKER, "no-worker-left", DEFECT_MISSING | DEFECT_LATE, "while a worker is left",                     \
      "A line of yours asks for work, and a fault has taken away every worker that could do it, or cut it off for "   \
      "good")                                                                                                         \
    X(EXCUSE_MORE_TIME, "more-time", DEFECT_LATE, "plus any time lost to faults",                                     \
      "A fault has delayed the work for a deadline, and the work is done within the full time after that fault")      \
    X(EXCUSE_LATE_START, "late-start", DEFECT_LATE | DEFECT_WAITING, "plus any delay in starting",                    \
      "The search has started a worker late. A deadline then counts from that start, and an `at end` line that is "   \
      "judged at `until` may come true so much later")                                                                \
    X(EXCUSE_PARTNER, "partner", DEFECT_WAITING, "if partners start in time",                                         \
      "The search has started a worker late, such as a producer. A worker with another program gave up before that, " \
      "found nothing to do, or found no row to update before the late one changed anything. A copy of the run, in "   \
      "which that worker starts again, makes your line true")                                                         \
    X(EXCUSE_LONGER_RUN, "longer-run", DEFECT_AFTER_END, "up to `until`",                                             \
      "The search has made the run longer, and this alone breaks the line, with the file's own start times and no "   \
      "fault. The line is judged up to the file's `until`")                                                           \
    X(EXCUSE_LOST_REPLICA, "lost-replica", DEFECT_MISSING, "but for steps of a lost replica",                         \
      "The program of a dead or cut-off replica has not done its work. It did not stop between two changes, and no "  \
      "survivor has a step that would do the work")                                                                   \
    X(EXCUSE_PEERS, "peers", DEFECT_MISSING, "or with fewer updates",                                                 \
      "A counter lacks updates of nodes that coordinate only by messages. No reference run tells how many are due")   \
    X(EXCUSE_CLOCK_STEP, "clock-step", DEFECT_LATE, NULL,                                                             \
      "A dead holder's lock is freed late, and the search has stepped a wall clock in that part of the system")       \
    X(EXCUSE_CLOCK_BACK, "clock-back", DEFECT_WAITING, "once a clock that was set back has caught up",                \
      "The search has stepped a wall clock back during the run. A copy of the run, which goes on for that much "      \
      "longer, makes your `at end` line true")                                                                        \
    X(EXCUSE_ONLY_RESULT, "only-result", DEFECT_UNHARMFUL, NULL,                                                      \
      "A built-in rule broke, but the workers give only one result in every order, and the run has it")

enum excuse {
#define X(id, name, covers, words, when) id,
    EXCUSE_TABLE(X)
#undef X
        EXCUSES
};

struct excuse_row {
    const char *name;
    uint32_t covers;
    const char *words; /* NULL: the requirement gets a sentence of its own, or `check` does not judge it */
    const char *when;
};
extern const struct excuse_row excuse_table[EXCUSES];

typedef uint16_t excuse_set;
#define EXCUSE_BIT(e) ((excuse_set)(1U << (e)))
static_assert(EXCUSES <= 8 * sizeof(excuse_set), "a set has a bit for each excuse");

/* The excuses that runs have needed, by what they were for. In a file with more subjects or lines, some share a slot,
 * and the answer names an excuse for both. It has no pointers, so that a process can send it to another. */
enum { EXCUSED_SUBJECTS = 64, EXCUSED_LINES = 1024, EXCUSED_SLOTS = INVARIANTS + EXCUSED_SUBJECTS + EXCUSED_LINES };
struct excused {
    excuse_set of[EXCUSED_SLOTS];
};

/* The slot of a built-in rule, of a subject of results (scenarios/src/runner/result.h), and of a line of the file. */
static inline uint32_t for_rule(enum invariant rule) { return (uint32_t)rule; }
static inline uint32_t for_subject(uint32_t subject) { return INVARIANTS + subject % EXCUSED_SUBJECTS; }
static inline uint32_t for_line(uint32_t line) { return INVARIANTS + EXCUSED_SUBJECTS + line % EXCUSED_LINES; }

/* Whether the excuse lets this defect pass. If so, it is noted for that slot, unless `notes` is NULL. */
bool excuse(struct excused *notes, enum excuse e, enum defect defect, uint32_t slot);
excuse_set excused_any(const struct excused *notes); /* those of all slots */
void excused_join(struct excused *all, const struct excused *more);

#endif
