/* SPDX-License-Identifier: MIT
 *
 * step_role.h - what a step means for the result of a run. scenarios/src/oracle/ works it out.
 *
 * A *change* is a write of the user's data, a side effect, or taking or ending a job. A *round* is one pass through a
 * loop of the user's. With these roles a run notes how far each start of a program came: see start_notes.h.
 *
 * A *start* is one incarnation of a process.
 */
#ifndef FENCEPOST_MODEL_STEP_ROLE_H
#define FENCEPOST_MODEL_STEP_ROLE_H

#include <stdint.h>

enum step_role {
    STEP_CHANGES = 1,
    STEP_CHANGE_IN_ROUND = 2, /* it is a change, or one can follow before a loop begins its next round */
    STEP_CHANGE_AHEAD = 4,    /* it is a change, or one can follow at all */
    STEP_ENDS_ROUND = 8,      /* it leads back to `jump`; or it is an `exit` that is a usual part of the program */
    STEP_KEYLESS_EFFECT = 16,
    STEP_POLLS = 32,           /* it waits between two rounds of a loop */
    STEP_LAST_WRITE_WINS = 64, /* as `set at t where at < t`, with a clock's reading, or `delete` if there is a
                                  row. Its refusal is no failure */
    /* An `if` that acts as a `require`: this branch skips the rest of the round's work, and no serial run takes it. */
    STEP_GIVES_UP_IF_TRUE = 256,
    STEP_GIVES_UP_IF_FALSE = 512
};

/* Which locks a step works for. Each member has a bit for each resource. scenarios/src/oracle/lock_work.c explains. */
struct work_of_step {
    uint64_t needs;     /* its node has one lock of each of these families, whenever it runs alone */
    uint64_t seen_with; /* all that its node had at such a time */
    uint64_t insists;   /* of `needs`: to take the step without the lock is harm at once */
    uint64_t doubted;   /* of `needs`: the step may as well be meant for every worker */
    uint16_t rounds;    /* to repeat the step so often while the lock is another's takes too long; 0: no limit */
    bool of_this_round; /* its round has just asked for one lock of a family, and no other of them will do */
};
struct lock_work {
    const struct work_of_step *of_step; /* by instruction */
    uint64_t asked;                     /* the locks that some worker asks for, and the leadership */
    uint64_t family[64];                /* by resource: the locks that one line chooses between, such as shards */
    ns too_long; /* for one `work D for LOCK` to go on after the lock has gone to another; 0: no step is that long */
};

/* Ordered by how much it shows. */
enum unlocked_kind {
    UNLOCKED_NEVER,
    UNLOCKED_FOR_NOW, /* that is no harm unless it goes on for long, as with a request that was already under way */
    UNLOCKED_REFUSED, /* the worker has not got the lock. This and the next are harm, and stay */
    UNLOCKED_TOO_LONG /* see `rounds` and `too_long` above */
};
/* A thread has done a lock's work while its node did not have the lock. */
struct unlocked_work {
    uint32_t pc;
    uint8_t lock;
    uint8_t kind; /* enum unlocked_kind */
    union {
        uint16_t rounds; /* so far */
        uint16_t rival;  /* UNLOCKED_TOO_LONG: the process that has the lock */
    };
};

/* Rows that expire, and of which a result knows nothing any more: see model/tables/table_expiry.c. */
struct forgotten {
    uint64_t tables; /* a bit for each table that has lost such rows, by time or in a fault */
    uint64_t rows;   /* no table has lost more than so many */
};

/* What has happened in one start of a worker. */
enum start_flag {
    START_WROTE = 1,        /* it has made a change, or has sent one and got no answer */
    START_FAILED = 2,       /* a step failed before a change could follow */
    START_STOPPED = 4,      /* it left a round in which it had made a change, and had another one to make */
    START_LOST_LEASE = 8,   /* one such failure was `lease-lost` */
    START_LATE_EFFECT = 16, /* it had a side effect with neither key nor job, under a lock that had gone to another */
    START_BEGUN = 32,
    START_SKIPPED = 128 /* it was turned away, or went on after another failure */
};
#define EARLIER_STARTS_MAX 5 /* of one process */

#endif
