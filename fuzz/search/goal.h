/* SPDX-License-Identifier: MIT
 *
 * goal.h - what a search looks for, and the one function that opens its space, for the commands and for libFuzzer.
 *
 * A *goal* holds options such as --find. goal_open() turns it into a space (the candidate faults,
 * fuzz/schedules/space.h) and `wanted`, the rules whose violation is a finding. A *target* is a case together with
 * both. Whatever --find names, harm that the case does not predict is a finding too (scenarios/src/runner/passing.h).
 */
#ifndef FENCEPOST_FUZZ_GOAL_H
#define FENCEPOST_FUZZ_GOAL_H

#include "fuzz/schedules/player.h"
#include "fuzz/schedules/split_brain.h"
#include "scenarios/src/runner/passing.h"

#define FIND_HARM "harm"
#define FIND_TWO_LEADERS "two-leaders"

/* All zeros: what THRESHOLD_SEARCH counts, and all harm. */
struct goal {
    rule_set rules;     /* the rules that --find names. They count whatever their severity is */
    rule_set signs;     /* warnings that count as if the case named them. One of OVERLAP_RULES counts every overlap */
    bool harm;          /* --find harm: the question of `check` */
    bool two_leaders;   /* --find two-leaders: STRONG_RULES are among `rules`, and are not named one by one */
    bool only_rules;    /* no harm counts beside `rules`, and nothing is asked. No command passes by such a search */
    bool merges_states; /* the search keeps no history, so its harm leaves out `linearizable` */
    bool phases;        /* its samples vary the starts of periodic nodes */
    bool situations;    /* the search looks for situations, and for no rule */
    bool faults_given;  /* the caller brings the faults, so a case with too many candidates is opened without any */
    struct prediction predicted; /* by the case as the user wrote it: see target_predict() */
};

/* The goal with which the fuzz target opens a case. An input means the same run only to a reader that does so too. */
static inline struct goal goal_of_inputs(struct goal g)
{
    g.phases = true;
    return g;
}

/* Adds what one value of --find stands for. A rule of the file may be called `harm` or `two-leaders`.
 * False: it is unknown. */
bool goal_add(struct goal *g, const struct model_plan *p, const char *name);

/* The rules that --find names one by one, and that nothing in the case can break. */
rule_set goal_unbreakable(const struct goal *g, const struct compiled *c);

/* Whether it asks for a split-brain, with or without the overlaps. */
static inline bool goal_is_about_leaders(const struct goal *g)
{
    return g->two_leaders || asks_for_split_brain(g->rules);
}

/* The bugs that a case which should hold is there to fix: the rules that other cases of its file predict to break, as
 * far as they can break in c, which is that case. 0 for a case that predicts a violation itself. */
rule_set bugs_to_fix(const struct scenario *s, uint32_t case_index, const struct compiled *c);

/* As space_new(). *wanted is what its players are to look for. */
enum space_problem goal_open(const struct goal *g, const struct scenario *s, uint32_t case_index, uint32_t without,
                             uint32_t put_back, struct diags *diags, struct space **out, uint64_t *wanted);

/* One case, opened for a goal. */
struct target {
    struct loaded *l; /* only for the messages of a command */
    struct scenario *written;
    const struct scenario *scenario; /* the file's, or the stripped one */
    struct scenario *stripped;       /* owned; NULL: nothing was stripped */
    uint32_t case_index;             /* the index in `scenario` */
    const char *name;                /* of the case */
    struct space *sp;
    struct goal goal;
    uint64_t wanted;
    const uint8_t *ran;         /* the plan's `ran`, after the runs of its search. NULL: they have not noted it */
    const uint64_t *sometimes;  /* NULL, or as in struct search_coverage */
    uint64_t seeds, seed_stops; /* the number of seeds played, and the union of their run_stop() */
    struct caveats not_judged;  /* of what the user asked for: see unjudged.h. The space's arena owns it */
    uint32_t without, put_back; /* gates, as the command line turns them */
    uint32_t own_faults;        /* of the file, before they were stripped */
};

void target_close(struct target *t);
/* The case as the user's file has it, also under --rediscover. The caller frees it. NULL: no memory. */
const struct compiled *target_as_written(const struct target *t);
bool target_predict(struct target *t); /* sets the `predicted` of its goal. False: no memory */
/* Those of RUN_QUESTIONS that its runs can raise, and that the user is to be asked. */
rule_set target_questions(const struct target *t);

#endif
