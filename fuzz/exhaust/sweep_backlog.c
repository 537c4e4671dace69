/* SPDX-License-Identifier: MIT
 *
 * sweep_backlog.c - when a longer fault only makes more retries wait.
 *
 * While a server stands still, its clients ask again and again. The backlog grows, so no state ever repeats, and each
 * longer pause has more to work off. The sweep stops once two rounds in a row have shown that this changes nothing:
 *
 *  1. But for the backlog, the state is as it was a round ago. So no timer is left that could still run out.
 *  2. Each run in which the fault ended during the round came to rest in a state that was known.
 *  3. At each instant on the way there, those runs had the same outcomes as those of the round before. So a retry that
 *     counts or writes something keeps the sweep going, even if that is undone a moment later.
 */
#include "fuzz/exhaust/sweep_part.h"

enum { BACKLOG_LEAST = 2, QUIET_ROUNDS = 2 };

void backlog_watch(struct sweeper *w)
{
    struct backlog *b = &w->room->backlog;
    if (b->n > 0)
        b->outcomes += hash_mix(query_outcome(w->run->sim));
}

bool backlog_is_full(struct sweeper *w)
{
    struct backlog *b = &w->room->backlog;
    struct sim *s = w->run->sim;
    if (sim_backlog(s) < BACKLOG_LEAST || !sim_fault_lasts(s))
        return false;
    struct moment now = {sim_digest_without_backlog(s), b->news, b->outcomes, 0, 0};
    count_chores(w, 2);
    for (uint32_t age = 1; age <= b->n && age <= BACKLOG_MOMENTS; age++) {
        const struct moment *before = &b->moment[(b->n - age) % BACKLOG_MOMENTS];
        if (before->key != now.key)
            continue;
        now.last_round = now.outcomes - before->outcomes;
        now.quiet_rounds = now.news != before->news               ? 0
                           : now.last_round == before->last_round ? before->quiet_rounds + 1
                                                                  : 1;
        break;
    }
    b->moment[b->n++ % BACKLOG_MOMENTS] = now;
    return now.quiet_rounds >= QUIET_ROUNDS && now.last_round != 0;
}
