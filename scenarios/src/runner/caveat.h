/* SPDX-License-Identifier: MIT
 *
 * caveat.h - the lines of a file that a search does not judge, has excused, or was told to ignore.
 */
#ifndef FENCEPOST_SCENARIOS_CAVEAT_H
#define FENCEPOST_SCENARIOS_CAVEAT_H

#include "scenarios/src/language/scenario.h"
#include "scenarios/src/text_buffer.h"
#include "sim/base/arena.h"

enum caveat_kind {
    CAVEAT_OUTSIDE_RULE, /* an expectation at a time or after an event, which a reader may take for a requirement */
    CAVEAT_OF_ONE_RUN,   /* one that plainly describes the run of a case: it names that case, or is of language 1 */
    CAVEAT_EXCUSED_DEADLINE,
    CAVEAT_EXCUSED_END,
    CAVEAT_IGNORED_RULE,
    CAVEAT_IGNORED_PLACE,
    CAVEAT_MISREAD,     /* a warning shows that the line does not mean what it says */
    CAVEAT_UNTRIED_MAY, /* the search lacks some fault that the line allows */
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
    CAVEAT_UNCOUNTED_HARM,
    CAVEAT_SKEW_COMBINATIONS,
    CAVEAT_SERVED,
    CAVEAT_KINDS
};

typedef uint64_t caveat_set; /* of kinds. Files store their names, and never a set */
#define CAVEAT_BIT(kind) ((caveat_set)1 << (kind))
#define ALL_CAVEATS (~(caveat_set)0)
_Static_assert(CAVEAT_KINDS <= 8 * sizeof(caveat_set), "a set has a bit for each kind");

#define NO_REFERENCE_RUN "the workers break a rule even without faults, if they run one after another"

struct caveat_row {
    const char *name;   /* in JSON */
    const char *words;  /* a template, for all caveats of this kind together: {what} is "lines 3 and 4", or the names */
    enum doubt doubt;   /* with which `check` says "SAFE, if"; DOUBTS: it only names the caveat */
    const char *reason; /* a clause, if the user asked for this, so that --strict does not pass without it. Else NULL */
};
extern const struct caveat_row caveat_table[CAVEAT_KINDS];

struct caveat {
    enum caveat_kind kind;
    uint32_t line;    /* or 0, */
    const char *name; /* and then the rule or place that is ignored */
    uint32_t rank;    /* its line among those that runs judge, which a new comment does not change */
    bool is_at_end;   /* an `at end` line that is not judged at all */
};
struct caveats {
    LIST(struct caveat) list;
};

uint32_t caveats_count(const struct caveats *all, caveat_set kinds);
struct text caveats_reasons(const struct caveats *all, caveat_set kinds);

/* A program with `native` reads stored data, so no rule can tell what its writes rest on. */
bool values_pass_through_c(const struct model_plan *p);

/* The rules that the case or `asked` names, and that the clients of its served locks and stores cannot judge. */
rule_set rules_hidden_by_servers(const struct compiled *c, rule_set asked, const uint8_t *ran);

/* These leave out what the list has already. The arena owns all. */
void caveats_add_case(struct arena *arena, struct caveats *all, const struct compiled *c); /* what its text shows */
void caveats_add(struct arena *arena, struct caveats *all, struct caveat c);
void caveats_add_rules(struct arena *arena, struct caveats *all, enum caveat_kind kind, rule_set built_in);
/* runs: by line, how many have made it true. NULL: the command does not count them. */
void caveats_add_sometimes(struct arena *arena, struct caveats *all, const struct model_plan *p, const uint64_t *runs);
void caveats_add_excused(struct arena *arena, struct caveats *all, const struct own_line *l);

#endif
