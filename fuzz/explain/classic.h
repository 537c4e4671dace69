/* SPDX-License-Identifier: MIT
 *
 * classic.h - the table of classic failures: the textbook's name for what went wrong in a run, and the textbook's fix.
 *
 * Every explanation (explain.h) ends with a *diagnosis*: the first row whose test fits the run, and the line to blame.
 * `check`, `explain`, `fuzz` and the pages all print that. For example, if a standby begins to lead after a timeout
 * while the old leader has no lease, the diagnosis is CLASSIC_TIMEOUT_TAKEOVER, with the line of the standby's `lead`.
 *
 * What must stay true:
 *
 *  1. A test reads the broken rules, the needed faults, the executed steps and the compiled program. It never reads
 *     the file's text, and compares names only for equality.
 *  2. A wrong name is worse than none. If no row fits, the failure gets the name of its rule, and no advice.
 *  3. Causes stand before their symptoms: a lease that is too short comes before the stale write that follows from it.
 *  4. Each row has two unsafe designs that get it, and a similar one that does not, in reports/tests/check/classics/.
 */
#ifndef FENCEPOST_FUZZ_CLASSIC_H
#define FENCEPOST_FUZZ_CLASSIC_H

#include "model/plan/words.h"

enum classic_trait {
    /* Almost every design with a lease or a queue has it until it is guarded, so it says little about this one. */
    CLASSIC_IS_GENERIC = 1,
    CLASSIC_IS_SPLIT_BRAIN = 2 /* its name is that of a split-brain, whichever rule has broken */
};

/* X(ID, test, id in JSON, name, traits, the safeguard that is its fix or GATES, the name of its fix, what to do,
 * example). The example shows the mistake and the fix. It is a starter of `fencepost new`, or a file of the library. */
// clang-format off
#define CLASSIC_TABLE(X) \
    X(CLASSIC_DEADLOCK, blame_deadlock, "deadlock", "deadlock", 0, GATES, \
      "Lock ordering", "Take the locks in the same order everywhere", "scenarios/classic/deadlock.fence") \
    X(CLASSIC_ASYNC_FAILOVER, blame_async_failover, "async-failover", "write lost in an asynchronous failover", 0, \
      GATES, "Synchronous replication", "Answer a write only when a standby has it", "failover") \
    X(CLASSIC_FOREIGN_RELEASE, blame_foreign_release, "foreign-release", "releasing another's lock", 0, \
      GATE_RELEASE_TOKEN, "Compare-and-delete", "Release the lock only if you still own it, in one atomic step", \
      "scenarios/incidents/inc-120-sidekiq-unique-jobs-unlock.fence") \
    X(CLASSIC_COUNTED_TWICE, blame_counted_twice, "counted-twice", "vote counted twice", 0, GATES, \
      "A set of voters", "Count each voter once, however often its vote arrives", "election") \
    X(CLASSIC_STALE_REPLY, blame_stale_reply, "stale-reply", "stale reply", 0, GATES, \
      "Request numbers", "Number each request or term, and ignore replies to older ones", "election") \
    X(CLASSIC_SMALL_QUORUM, blame_small_quorum, "small-quorum", "quorums do not overlap", CLASSIC_IS_SPLIT_BRAIN, \
      GATE_STRICT_MAJORITY, "A strict majority", "Require more than half of all voters, reachable or not", "election") \
    X(CLASSIC_FORGOTTEN_PROMISE, blame_forgotten_promise, "forgotten-promise", "promise forgotten in a crash", 0, \
      GATE_DURABLE_GRANT, "Stable storage", "Save a vote, grant or decision before you tell anybody. A lease " \
      "server may instead wait for one whole lease after a restart", "election") \
    X(CLASSIC_WALL_CLOCK, blame_wall_clock, "wall-clock", "lease on a wall clock", 0, GATES, \
      "One monotonic clock", "Let one machine both set and check the deadline, on a clock that cannot jump", \
      "scenarios/traps/t7-whose-now.fence") \
    X(CLASSIC_NO_DRIFT_MARGIN, blame_no_drift_margin, "no-drift-margin", "no margin for clock drift", \
      CLASSIC_IS_GENERIC, GATES, "A safety margin", "Let the holder's lease end earlier than the server's", \
      "scenarios/classic/clock-drift.fence") \
    X(CLASSIC_LEASE_FROM_REPLY, blame_lease_from_reply, "lease-from-reply", "lease timed from the reply", 0, GATES, \
      "A lease timed from the request", "Read the clock before you send the request, and count from there", \
      "scenarios/classic/lease-from-reply.fence") \
    X(CLASSIC_TIMEOUT_TAKEOVER, blame_timeout_takeover, "timeout-takeover", "takeover on a timeout", \
      CLASSIC_IS_SPLIT_BRAIN, GATES, "Fencing", "A silent leader may still be alive. Switch it off before you take " \
      "over, or give each leader a term from a majority, and let the store refuse older terms", "heartbeat") \
    X(CLASSIC_DECIDES_ALONE, blame_decides_alone, "decides-alone", "deciding alone after voting (two-phase commit)", \
      0, GATES, "A termination protocol", "After voting yes, wait for the decision or ask for it, however long that " \
      "takes", "scenarios/classic/two-phase-commit.fence") \
    X(CLASSIC_EARLY_RELEASE, blame_early_release, "early-release", "release before the work ends", 0, GATES, \
      "Release last", "Finish or stop the work first. On SIGTERM, take no new work, and renew the lease until the " \
      "job is done", "deployment") \
    X(CLASSIC_TOKEN_NOT_RAISED, blame_token_not_raised, "token-not-raised", "fencing token that is not raised", 0, \
      GATES, "A new token for each grant", "Raise the token in the statement that takes the lock", \
      "scenarios/classic/token-not-raised.fence") \
    X(CLASSIC_ZOMBIE_WORKER, blame_zombie_worker, "zombie-worker", "zombie worker", 0, GATES, \
      "An ownership check", "Name the attempt in the condition of every renewal and completion", \
      "scenarios/classic/zombie-worker.fence") \
    X(CLASSIC_SHORT_LEASE, blame_short_lease, "short-lease", "lease shorter than the work", 0, GATES, \
      "Heartbeats", "Renew the lease with `keep`. A pause can still end it, so also fence writes", \
      "scenarios/incidents/inc-92-hangfire-thirty-minutes.fence") \
    X(CLASSIC_CHECK_THEN_ACT, blame_check_then_act, "check-then-act", "check-then-act race", 0, GATES, \
      "A conditional write", "Put the condition into the write itself, so that both are one atomic step", \
      "scenarios/seeds/j1-two-claim-one-job.fence") \
    X(CLASSIC_NO_EXPIRY, blame_no_expiry, "no-expiry", "lock without expiry", 0, GATES, \
      "A lease", "Take the lock and set its expiry in one statement", "scenarios/classic/no-expiry.fence") \
    X(CLASSIC_EARLY_ACK, blame_early_ack, "early-ack", "acknowledged before the work", 0, GATES, \
      "At-least-once delivery", "Acknowledge only finished work, and make the work safe to repeat", \
      "scenarios/classic/lost-job.fence") \
    X(CLASSIC_NO_JOB_LEASE, blame_no_job_lease, "no-job-lease", "job without a lease", 0, GATES, \
      "A lease on each job", "Claim a job for a limited time, and take expired jobs again", \
      "scenarios/classic/lost-job.fence") \
    X(CLASSIC_CHANGING_KEY, blame_changing_key, "changing-key", "idempotency key that changes", 0, GATES, \
      "A stable idempotency key", "Take the key from the job or request, so that each attempt sends the same one", \
      "scenarios/seeds/j4-charged-twice.fence") \
    X(CLASSIC_UNSAFE_RETRY, blame_unsafe_retry, "unsafe-retry", "retry that is not idempotent", 0, GATES, \
      "A request id", "Store it in the same transaction as the update, and skip a request whose id is known", \
      "consumer-group") \
    X(CLASSIC_TIMEOUT_AS_FAILURE, blame_timeout_as_failure, "timeout-as-failure", "timeout taken for failure", 0, \
      GATES, "Reconciliation", "After a timeout, find out what has happened, or retry with the same request id", \
      "scenarios/classic/timeout-as-failure.fence") \
    X(CLASSIC_DUPLICATE_EFFECT, blame_duplicate_effect, "duplicate-effect", "duplicate side effect", \
      CLASSIC_IS_GENERIC, GATE_EFFECT_KEY, "An idempotency key", "Send one with the side effect, and let the " \
      "receiver drop repeats", "queue") \
    X(CLASSIC_NO_FENCING, blame_no_fencing, "no-fencing", "stale write (no fencing token)", CLASSIC_IS_GENERIC, \
      GATE_STORE_TOKEN, "Fencing tokens", "Use a lock that gives a token, and let the store refuse " \
      "writes with older ones", "fencing") \
    X(CLASSIC_LOST_UPDATE, blame_lost_update, "lost-update", "lost update", CLASSIC_IS_GENERIC, GATES, \
      "Compare-and-set", "Write only if the value is unchanged since your read", "balance") \
    X(CLASSIC_DUAL_WRITE, blame_dual_write, "dual-write", "dual write", CLASSIC_IS_GENERIC, GATES, \
      "A transactional outbox", "Commit the intent together with the first change, and let a relay retry the second", \
      "scenarios/classic/dual-write.fence")
// clang-format on

enum classic {
    CLASSIC_NONE,
#define X(id, ...) id,
    CLASSIC_TABLE(X)
#undef X
        CLASSICS
};

struct classic_row {
    const char *id, *name;
    uint32_t traits; /* enum classic_trait */
    uint32_t gate;
    const char *fix, *advice, *example;
};
extern const struct classic_row classic_table[CLASSICS];

struct diagnosis {
    enum classic classic;
    uint32_t line;       /* to blame. 0: no row fits */
    uint32_t rule;       /* that is explained: see judged_rule_name(). NONE32: nothing broke */
    bool is_split_brain; /* two nodes had a role that only one may have */
    bool is_of_service;  /* a built-in service has this weakness, and the file has not asked for it */
};

/* The name of a violation of this rule, such as "lost update". NULL: only the rule's own name is known. */
const char *name_of_violation(uint32_t rule);
/* The same, if it is a name that the textbooks use. It is what a failure is called if no row fits. */
const char *fallback_name(struct diagnosis d);
/* Whether a reader would take the two for one failure. */
bool diagnoses_agree(struct diagnosis a, struct diagnosis b);

#endif
