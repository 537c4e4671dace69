/* SPDX-License-Identifier: MIT
 *
 * idle_polls.h - an approximation for `check`, in which a thread skips the polls that would find nothing new.
 *
 *     as written   | | | | | | | | | | | | | | | | | | | | |
 *     skipped      | |              *|              *|            * data has changed, or a deadline has come
 *
 * A fault can begin and end in each round of a poll, so an exhaustive search grows with the square of the rounds.
 * A round is *idle* if it leads from a short sleep back to that sleep, and no data has changed meanwhile, nor any
 * variable that the thread will read again. So a loop that counts, works or writes is played as written.
 * After an idle round, the thread sleeps until:
 *
 *  1. data changes. A renewal only moves a time ahead, and wakes no thread that merely waits for that time;
 *  2. a fault begins or ends, or a process does;
 *  3. a timer of a server or of its own lease fires. Then it asks again one period later too;
 *  4. a comparison of times in the round would come out otherwise: see model/queries/poll_round.h;
 *  5. a little more than the longest timer has passed, in any case.
 *
 * A reduced search also skips rounds that note the time in a `my.` variable, as a Kafka consumer does for `max-poll`.
 * Such a thread then polls eight times within the longest timer, so that the noted time stays recent.
 *
 * A candidate's lost elections are such rounds too, if it cannot win while the leader keeps its votes. It sleeps until
 * those votes change, and else as in 2 and 3.
 *
 * The real poll comes at some moment of the period that follows. So these runs can show harm that the written design
 * does not have, and miss harm that it has. fuzz/check/prove/polls.h deals with both.
 */
#ifndef FENCEPOST_MODEL_IDLE_POLLS_H
#define FENCEPOST_MODEL_IDLE_POLLS_H

#include "model/queries/poll_round.h"

/* The thread is about to sleep, with a timer that has these flags. True: it skips its polls, and its timer is set. */
bool polls_skip(struct m *m, uint16_t client, ns period, unsigned flags);
/* The same for a candidate that is bound to lose its next elections. */
bool polls_skip_elections(struct m *m, uint16_t client, ns period, unsigned flags);
void polls_wake_all(struct m *m);
/* A request got no answer. The next one may get one, unless a fault still lasts. */
void polls_note_no_answer(struct m *m, uint16_t client);

/* All that a poll can see, before an event. */
struct polled_data {
    uint64_t hash;     /* without the times in cells */
    uint64_t votes;    /* a hash of the voters on which each leader rests */
    uint64_t renewals; /* how often those were written, */
    uint64_t times;    /* and their sum */
    bool is_watched;   /* some thread is idle. If not, the rest is not worked out */
    bool has_readers;  /* one of them is no candidate. If not, only `votes` is worked out for the servers */
};

/* These stand around each event of a run that skips polls. t is NULL for a message. */
struct polled_data polls_before_event(struct m *m, const struct timer *t);
void polls_after_event(struct m *m, const struct timer *t, struct polled_data before);

#endif
