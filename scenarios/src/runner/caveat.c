/* SPDX-License-Identifier: MIT
 *
 * caveat.c - the wording of each kind of caveat (caveat.h), and the caveats that a compiled case shows without any run.
 */
#include "scenarios/src/runner/caveat.h"
#include "model/program/graph.h"
#include "model/program/summary.h"

#include <string.h>

const struct caveat_row caveat_table[CAVEAT_KINDS] = {
    [CAVEAT_OUTSIDE_RULE] = {"outside-rule", "{what} (outside a rule, so only `run` judges it)",
                             .doubt = DOUBT_ONE_RUN},
    [CAVEAT_OF_ONE_RUN] = {"one-run", "{what} (an expectation for `run` only)", .doubt = DOUBTS},
    [CAVEAT_EXCUSED_DEADLINE] = {"excused-deadline", "{what} where a fault stops the work for good",
                                 .doubt = DOUBT_EXCUSED},
    [CAVEAT_EXCUSED_END] = {"excused-end", "{what} in runs that end during an outage", .doubt = DOUBTS},
    [CAVEAT_IGNORED_RULE] = {"ignored-rule", "{what} (by `ignore rule`)", .doubt = DOUBTS},
    [CAVEAT_IGNORED_PLACE] = {"ignored-place", "the final state of {what} (by `ignore`)", .doubt = DOUBTS},
    [CAVEAT_ANY_MEMBER] = {"any-member",
                           "{what} for each member of its group (one is enough there; for all, use `for`)",
                           .doubt = DOUBTS},
    [CAVEAT_LOSS_LIMIT] = {"loss-limit", "the loss of more nodes than in {what}", .doubt = DOUBTS},
    [CAVEAT_CANNOT_BREAK] = {"cannot-break", "{what}, which nothing in this file can break", DOUBTS,
                             "nothing in this file can break {what}"},
    [CAVEAT_NEVER_JUDGED] = {"never-judged", "{what}, which no run put to the test", DOUBTS, "{what} was never judged"},
    [CAVEAT_NOT_COMPARED] = {"not-compared", "{what}, as the results of over five workers are not compared", DOUBTS,
                             "the results of over five workers are not compared"},
    [CAVEAT_PHASES_SKIPPED] = {"phases-skipped", "other phases (start times) of {what}", .doubt = DOUBTS},
    [CAVEAT_START_TOGETHER] = {"start-together", "other phases (start times) of {what}", .doubt = DOUBT_TOGETHER},
    [CAVEAT_ORDER_OF_NODES] = {"order-of-nodes", "other orders in which {what} could act", .doubt = DOUBTS},
    [CAVEAT_ORDER_IN_STEP] = {"order-in-step", "other orders of the nodes in {what}", .doubt = DOUBTS},
    [CAVEAT_SKEW_COMBINATIONS] = {"skew-combinations", "several clocks ahead while several are behind ({what})",
                                  .doubt = DOUBTS},
    [CAVEAT_SOMETIMES] = {"sometimes", "{what} (`sometimes` is for `fuzz` and `coverage`)", .doubt = DOUBTS},
    [CAVEAT_NEVER_REACHED] = {"never-reached", "{what}, whose `sometimes` no run made true", DOUBTS,
                              "no run made the `sometimes` of {what} true"},
    [CAVEAT_RANDOM] = {"random-lines", "the random faults of {what} in combination with other faults",
                       .doubt = DOUBT_RANDOM},
    [CAVEAT_OLD_TERM] = {"old-term", "{what} for a term that is older than the last 32", DOUBT_OLD_TERM,
                         "a term was too old to judge"},
    [CAVEAT_THROUGH_C] = {"through-c", "{what} for values that pass through C", .doubt = DOUBTS},
    [CAVEAT_MISREAD] = {"misread", "what {what} was meant to say (see its warning)", .doubt = DOUBT_MISREAD},
    [CAVEAT_UNTRIED_MAY] = {"untried-fault", "some of the faults of {what} (no search has them)", .doubt = DOUBTS},
    [CAVEAT_NO_PARTITIONS] = {"no-partitions", "partitions, as " TOO_MANY_MACHINES ", and not {what}", DOUBTS,
                              TOO_MANY_MACHINES ", and not {what}"},
    [CAVEAT_LOG_IN_FLIGHT] =
        {"log-in-flight",
         "a crash of {what} that loses changes on their way to a standby (here, only unsent changes are lost)",
         .doubt = DOUBTS},
    [CAVEAT_RACED] = {"raced", "{what} for a value that another thread overwrote at once", DOUBTS,
                      "{what} may have missed a value that another thread overwrote at once"},
    [CAVEAT_SERVED] = {"served", "{what}, which cannot be judged from the replies of your servers", DOUBTS,
                       "{what} cannot be judged from the replies of your servers"},
    [CAVEAT_HELD_BACK] =
        {"held-back",
         "{what} without the safeguard drain-first, which delays or stops such steps (try `without drain-first`)",
         .doubt = DOUBTS},
    [CAVEAT_START_ORDER] = {"start-order", "other orders of the workers, as with `{what}`", .doubt = DOUBT_TOGETHER},
    [CAVEAT_DEPLOY_ORDER] = {"deploy-order", "a deployment that starts the new process of {what} first",
                             .doubt = DOUBT_ROLLING},
    [CAVEAT_STATED_START] = {"stated-start", "late starts of {what}, which the file rules out", .doubt = DOUBTS},
    [CAVEAT_OPEN_STARTS] = {"open-starts", "some start times of {what}", DOUBT_STARTS,
                            "some start times of {what} were not tried"},
    [CAVEAT_NEVER_COMPLETED] = {"never-completed", "the jobs of {what} that are never completed",
                                .doubt = DOUBT_UNDONE},
    [CAVEAT_ALWAYS_REFUSED] = {"always-refused", "the writes of {what}, which never succeed", .doubt = DOUBT_UNDONE},
    [CAVEAT_HISTORY] = {"history", "{what} (only `fuzz` checks it)", .doubt = DOUBT_HISTORY},
    [CAVEAT_UNIQUE_ORDER] = {"unique-order", "other orders of the values of `{what}` (`check` tries them)",
                             .doubt = DOUBTS},
    [CAVEAT_RESULT_OPEN] = {"result-not-compared", NULL, DOUBTS, "its result was not compared"},
    [CAVEAT_LONG_DEADLINE] = {"long-deadline", "{what}, because the deadline lies beyond `until` (raise that)", DOUBTS,
                              "the deadline of {what} lies beyond `until`"},
    [CAVEAT_LATE_DEADLINE] = {"late-deadline", "{what} where the deadline falls after `until`", .doubt = DOUBTS},
    [CAVEAT_NO_FAILOVER] = {"no-failover", "a takeover from {what}, which no single allowed fault causes",
                            .doubt = DOUBTS},
    [CAVEAT_NO_REFERENCE] = {"no-reference", "{what}, because " NO_REFERENCE_RUN, DOUBTS,
                             "the result was not judged, because " NO_REFERENCE_RUN},
    [CAVEAT_TOO_COSTLY] = {"too-many-orders", "{what} in some runs, because " TOO_MANY_ORDERS, DOUBTS,
                           "some results were not compared, because " TOO_MANY_ORDERS},
    [CAVEAT_ALIVE_FAILS] = {"alive-fails", "the leases with an `alive` condition that divides by zero or overflows",
                            DOUBTS, "a lease could not be computed"},
    [CAVEAT_MANY_TURNS] = {"many-turns", "a `wait for` or `alive` condition whose parts take over 1,000 turns", DOUBTS,
                           "a condition could not be followed to the end"},
    [CAVEAT_UNANSWERED] = {"unanswered", NULL, DOUBTS, "the servers never answered `{what}` with a yes"},
    [CAVEAT_NO_WORKER] = {"no-worker-left", NULL, DOUBTS,
                          "unhandled errors ended the workers (write: node {what} restart after 1s)"},
    [CAVEAT_ALL_DIE] = {"all-nodes-die", NULL, DOUBTS, "every node dies without a fault"},
    [CAVEAT_STOPPED] = {"stopped-early", NULL, DOUBTS, "some runs stopped at an error or a limit"},
    [CAVEAT_OLD_SHARD] = {"old-shard", NULL, DOUBTS, "an earlier version judged some shards, so run those again"},
    [CAVEAT_FALSE_LINE] = {"false-line", NULL, DOUBTS, "{what} is false in the file's own run"},
    [CAVEAT_UNCOUNTED_HARM] = {"uncounted-harm", NULL, DOUBTS, "some runs do harm"},
    [CAVEAT_HALF_DONE] = {"half-done", NULL, DOUBTS, "some runs leave work half done"},
    [CAVEAT_ENDING] = {"other-ending", NULL, DOUBTS, "some runs have an ending that only a fault leads to"},
};

uint32_t caveats_count(const struct caveats *all, caveat_set kinds)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < all->list.n; i++)
        n += (kinds & CAVEAT_BIT(all->list.row[i].kind)) != 0;
    return n;
}

caveat_set caveats_of_mishaps(uint32_t mishaps)
{
    return (mishaps & MISHAP_ALIVE_FAILS ? CAVEAT_BIT(CAVEAT_ALIVE_FAILS) : 0) |
           (mishaps & MISHAP_TOO_MANY_TURNS ? CAVEAT_BIT(CAVEAT_MANY_TURNS) : 0);
}

struct text caveats_reasons(const struct caveats *all, caveat_set kinds)
{
    struct text t = {0};
    for (uint32_t i = 0; i < all->list.n; i++) {
        const struct caveat *c = &all->list.row[i];
        if (!(kinds >> c->kind & 1))
            continue;
        const char *reason = caveat_table[c->kind].reason, *gap = strchr(reason, '{');
        text_add(&t, t.n > 0 ? "; " : "");
        text_bytes(&t, reason, strcspn(reason, "{"));
        if (gap == NULL)
            continue;
        text_add(&t, c->name != NULL ? c->name : "line ");
        if (c->name == NULL)
            text_u64(&t, c->line);
        text_add(&t, gap + strlen("{what}"));
    }
    return t;
}

void caveats_add(struct arena *arena, struct caveats *all, struct caveat c)
{
    for (uint32_t i = 0; i < all->list.n && !arena->failed; i++) {
        const struct caveat *known = &all->list.row[i];
        if (known->kind == c.kind && known->line == c.line && (c.name == NULL || strcmp(known->name, c.name) == 0))
            return;
    }
    if (c.name != NULL)
        c.name = arena_text(arena, c.name, strlen(c.name));
    *LIST_ADD(arena, &all->list) = c;
}

void caveats_add_rules(struct arena *arena, struct caveats *all, enum caveat_kind kind, rule_set built_in)
{
    for (uint32_t i = 0; i < INVARIANTS; i++)
        if (built_in >> i & 1)
            caveats_add(arena, all, (struct caveat){.kind = kind, .name = invariant_table[i].name});
}

rule_set rules_hidden_by_servers(const struct compiled *c, rule_set asked, const uint8_t *ran)
{
    const struct model_plan *p = &c->model;
    /* By what a rule needs: whether the replies of the user's servers fail to show it. */
    bool lacks[] = {
        [NEEDS_VERSIONS] = ran != NULL && ran[ran_mishaps(p)] & MISHAP_NO_VERSION, [NEEDS_ALL_STATE] = true};
    rule_set hidden = 0;
    for (uint32_t i = 0; i < p->n_locks; i++)
        lacks[NEEDS_LOCK_STATE] |= p->locks[i].served != 0;
    for (uint32_t i = 0; p->served != NULL && i < INVARIANTS; i++)
        if (lacks[invariant_table[i].if_served] && ((asked | c->required) >> i & 1 || p->stated[i] != 0))
            hidden |= RULE_BIT(i);
    return hidden;
}

bool values_pass_through_c(const struct model_plan *p)
{
    for (uint32_t i = 0; p->native != NULL && i < p->n_clients; i++)
        for (uint32_t pc = p->clients[i].code; p->clients[i].keeps_for == NONE16 && pc < program_end(p, i); pc++)
            if ((p->code[pc].op == OP_READ || p->code[pc].statement != NONE32) && p->code[pc].var != NONE16 &&
                runs_native(p, process_of_client(p, i)))
                return true;
    return false;
}

bool keeps_stated_start(const struct compiled *c, uint32_t process)
{
    return c->confirmed >> DOUBT_TOGETHER & 1 && process_coordinates_by_messages(&c->model, process);
}

void caveats_add_case(struct arena *arena, struct caveats *all, const struct compiled *c)
{
    if (values_pass_through_c(&c->model))
        caveats_add(arena, all,
                    (struct caveat){.kind = CAVEAT_THROUGH_C, .name = invariant_table[INV_NO_LOST_UPDATE].name});
    for (const struct expectation *e = c->expectations; e < c->expectations + c->n_expectations; e++) {
        const bool describes_one_run = e->names_case || c->is_lesson || c->model.language < 2;
        const enum caveat_kind kind = describes_one_run ? CAVEAT_OF_ONE_RUN : CAVEAT_OUTSIDE_RULE;
        if (e->when != EXPECT_ALWAYS)
            caveats_add(arena, all, (struct caveat){.kind = kind, .line = e->line, .is_at_end = e->when == EXPECT_END});
    }
    caveats_add_rules(arena, all, CAVEAT_IGNORED_RULE, c->ignored_rules);
    for (uint32_t i = 0; i < NAMED_DOUBTS; i++)
        if (c->confirmed >> i & 1)
            caveats_add(arena, all, (struct caveat){.kind = CAVEAT_IGNORED_RULE, .name = doubt_rule_name[i]});
    for (uint32_t i = 0; i < c->sim.n_processes; i++)
        if (keeps_stated_start(c, i))
            caveats_add(arena, all,
                        (struct caveat){CAVEAT_STATED_START, .name = c->sim.names->text[c->sim.processes[i].name]});
    for (uint32_t i = 0; i < c->n_ignored; i++)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_IGNORED_PLACE, .name = c->ignored[i]});
    for (uint32_t i = 0; i < c->n_random_lines; i++)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_RANDOM, .line = c->random_lines[i]});
    if (c->misread_line != 0)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_MISREAD, .line = c->misread_line});
    for (const struct own_line *l = c->model.own_lines; l < c->model.own_lines + c->model.n_own_lines; l++)
        for (uint32_t i = l->expr; l->when == OWN_END && c->model.exprs[i].code != EX_END; i++) {
            const struct expr_op *op = &c->model.exprs[i];
            if (op->code == EX_FACT && op[1].code != EX_NOT && c->model.facts[op->arg].pattern.n_members > 1)
                caveats_add(arena, all, (struct caveat){.kind = CAVEAT_ANY_MEMBER, .line = l->line});
        }
    for (uint32_t i = 0; i < c->losses.n; i++)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_LOSS_LIMIT, .line = c->losses.group[i].line});
    bool may_crash = c->n_mays == 0;
    for (uint32_t i = 0; i < c->n_mays; i++)
        may_crash |= c->mays[i].kind == FAULT_CRASH;
    for (uint32_t i = 0; may_crash && i < c->model.n_replica_sets; i++) {
        const struct replica_set *set = &c->model.replica_sets[i];
        if (set->sync == 0 && set->n > 1)
            caveats_add(arena, all,
                        (struct caveat){.kind = CAVEAT_LOG_IN_FLIGHT, .name = c->sim.names->text[set->name]});
    }
}

void caveats_add_excused(struct arena *arena, struct caveats *all, const struct own_line *l)
{
    if (l->when == OWN_END)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_EXCUSED_END, .line = l->line});
    else if (l->within > 0 && !l->is_hard)
        caveats_add(arena, all, (struct caveat){.kind = CAVEAT_EXCUSED_DEADLINE, .line = l->line});
}

void caveats_add_sometimes(struct arena *arena, struct caveats *all, const struct model_plan *p, const uint64_t *runs)
{
    const enum caveat_kind kind = runs == NULL ? CAVEAT_SOMETIMES : CAVEAT_NEVER_REACHED;
    for (uint32_t i = 0; i < p->n_sometimes; i++)
        if (runs == NULL || runs[i] == 0)
            caveats_add(arena, all, (struct caveat){.kind = kind, .line = p->sometimes[i].line, .rank = i});
}
