/* SPDX-License-Identifier: MIT
 *
 * caveat.h - the list of what a run or a search has not judged, has excused, or was told to ignore.
 *
 * A *caveat* qualifies an answer. For example, `ignore rule no-stale-write` gives a CAVEAT_IGNORED_RULE with that
 * rule's name. Reports, JSON and the exit status read the same list. To add a kind, extend the enum, give the kind a
 * row in caveat_table (caveat.c), and call caveats_add() where it is detected. That table says what each kind means.
 */
#ifndef FENCEPOST_SCENARIOS_CAVEAT_H
#define FENCEPOST_SCENARIOS_CAVEAT_H

#include "scenarios/src/language/scenario.h"
#include "scenarios/src/text_buffer.h"
#include "sim/base/arena.h"

enum caveat_kind {
    CAVEAT_OUTSIDE_RULE, /* an expectation at a time or after an event, which a reader may take for a requirement */
    CAVEAT_OF_ONE_RUN,   /* an expectation that plainly describes one run: it names its case, or is of language 1 */
    CAVEAT_EXCUSED_DEADLINE,
    CAVEAT_EXCUSED_END,
    CAVEAT_IGNORED_RULE,
    CAVEAT_IGNORED_PLACE,
    CAVEAT_MISREAD,       /* a warning shows that the line does not mean what it says */
    CAVEAT_UNTRIED_MAY,   /* the search lacks some fault that the line allows */
    CAVEAT_NO_PARTITIONS, /* the case allows them, but has too many machines. Its name is their number */
    CAVEAT_LOG_IN_FLIGHT,
    CAVEAT_ANY_MEMBER, /* an `at end` line about the event of a group, which a reader may take to mean all members */
    CAVEAT_LOSS_LIMIT,
    CAVEAT_CANNOT_BREAK, /* a rule that --find names */
    CAVEAT_NEVER_JUDGED,
    CAVEAT_NOT_COMPARED,
    CAVEAT_PHASES_SKIPPED,
    CAVEAT_START_TOGETHER,
    CAVEAT_ORDER_OF_NODES,
    CAVEAT_ORDER_IN_STEP, /* a broadcast, or a loop over the other nodes */
    CAVEAT_SOMETIMES,
    CAVEAT_NEVER_REACHED,
    CAVEAT_RANDOM,
    CAVEAT_OLD_TERM,
    CAVEAT_THROUGH_C,
    CAVEAT_RACED,
    CAVEAT_RESULT_OPEN,
    CAVEAT_LONG_DEADLINE, /* no run can miss it */
    CAVEAT_LATE_DEADLINE, /* a run can miss it only if its time begins early enough */
    CAVEAT_NO_FAILOVER,   /* its name is the only leader */
    CAVEAT_NO_REFERENCE,
    CAVEAT_UNANSWERED, /* its name is a kind of request */
    CAVEAT_NO_WORKER,  /* its name lists the nodes */
    CAVEAT_ALL_DIE,
    CAVEAT_STOPPED,
    CAVEAT_OLD_SHARD,
    CAVEAT_FALSE_LINE,
    CAVEAT_UNCOUNTED_HARM, /* only in shards of earlier versions */
    CAVEAT_HALF_DONE,      /* ASKS_HALF_DONE */
    CAVEAT_ENDING,         /* ASKS_ENDING */
    CAVEAT_SKEW_COMBINATIONS,
    CAVEAT_SERVED,
    CAVEAT_HELD_BACK,       /* only in shards of earlier versions */
    CAVEAT_START_ORDER,     /* its name is a `start` line that does harm: see fuzz/schedules/order.h */
    CAVEAT_OPEN_STARTS,     /* its name is a worker */
    CAVEAT_NEVER_COMPLETED, /* its name is a queue, of which a job stays open even without faults */
    CAVEAT_ALWAYS_REFUSED,  /* its name is a place, of which no write succeeds in any run */
    CAVEAT_HISTORY,      /* `linearizable` needs the whole history of a run, which the sweeps of `check` do not keep */
    CAVEAT_TOO_COSTLY,   /* see EFFORT_LOW */
    CAVEAT_STATED_START, /* its name is a node: see keeps_stated_start() */
    CAVEAT_DEPLOY_ORDER, /* its name is a deployed worker without a rival, which could stand for its new process */
    CAVEAT_ALIVE_FAILS,  /* see MISHAP_ALIVE_FAILS */
    CAVEAT_MANY_TURNS,   /* see MISHAP_TOO_MANY_TURNS */
    CAVEAT_UNIQUE_ORDER, /* a program orders the values of `unique`, and only `check` varies that order */
    CAVEAT_KINDS
};

typedef uint64_t caveat_set; /* of kinds. Files store their names, and never a set */
#define CAVEAT_BIT(kind) ((caveat_set)1 << (kind))
#define ALL_CAVEATS (~(caveat_set)0)
static_assert(CAVEAT_KINDS <= 8 * sizeof(caveat_set), "a set has a bit for each kind");

#define TOO_MANY_MACHINES "a search can partition at most 64 machines"
#define TOO_MANY_ORDERS "the workers have too many orders to compare with"
#define NO_REFERENCE_RUN "the workers break a rule even without faults, if they run one after another"

struct caveat_row {
    const char *name;  /* in JSON */
    const char *words; /* a template, for all caveats of this kind together: {what} is "lines 3 and 4", or the names */
    enum doubt doubt;  /* the doubt that it is to `check`; DOUBTS: `check` only lists the caveat */
    /* Why `run` or a search does not pass, as a clause; NULL: it passes all the same. */
    const char *reason;
};
extern const struct caveat_row caveat_table[CAVEAT_KINDS];

struct caveat {
    enum caveat_kind kind;
    uint32_t line;    /* the scenario line that it is about; 0: see `name` */
    const char *name; /* the rule, place or node that it is about, or NULL */
    uint32_t rank;    /* the line's index among the judged lines, which a new comment in the file does not change */
    bool is_at_end;   /* an `at end` line that is not judged at all */
};
struct caveats {
    LIST(struct caveat) list;
};

uint32_t caveats_count(const struct caveats *all, caveat_set kinds);
/* Joins the reasons with "; ". Each of these kinds that is in the list must have a `reason`. */
struct text caveats_reasons(const struct caveats *all, caveat_set kinds);

caveat_set caveats_of_mishaps(uint32_t mishaps); /* those that leave a timed condition unjudged */

/* A program with `native` reads stored data, so no rule can tell what its writes rest on. */
bool values_pass_through_c(const struct model_plan *p);

/* The file has `ignore rule any-start-time`, and this node coordinates only by messages. No search starts it late. */
bool keeps_stated_start(const struct compiled *c, uint32_t process);

/* The rules that the case or `asked` names, and that the clients of its served locks and stores cannot judge. */
rule_set rules_hidden_by_servers(const struct compiled *c, rule_set asked, const uint8_t *ran);

/* These functions skip duplicates. The arena owns the list and its names. */
void caveats_add_case(struct arena *arena, struct caveats *all, const struct compiled *c); /* what its text shows */
void caveats_add(struct arena *arena, struct caveats *all, struct caveat c);
void caveats_add_rules(struct arena *arena, struct caveats *all, enum caveat_kind kind, rule_set built_in);
/* runs: by line, how many have made it true. NULL: the command does not count them. */
void caveats_add_sometimes(struct arena *arena, struct caveats *all, const struct model_plan *p, const uint64_t *runs);
void caveats_add_excused(struct arena *arena, struct caveats *all, const struct own_line *l);

#endif
