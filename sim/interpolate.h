/* SPDX-License-Identifier: MIT
 *
 * interpolate.h - worlds that were never played, worked out from worlds that were.
 *
 * The world is one flat block. If two runs took the same decisions (gauge.h), their blocks differ only in words that
 * are linear in what set them apart. So a world between two lengths of a fault, or many rounds of a loop ahead, is
 * plain arithmetic on those words.
 *
 * A *sample* is a snapshot in which each thing has the same place in both runs.
 */
#ifndef FENCEPOST_SIM_INTERPOLATE_H
#define FENCEPOST_SIM_INTERPOLATE_H

#include "sim/sim.h"

size_t sim_sample_words(const struct sim *s);
void sim_sample(struct sim *s, uint64_t *out);
void sim_restore_sample(struct sim *s, const uint64_t *sample);

/* --- between two runs ------------------------------------------------------------------------------ */

/* Whether both run the same event next, or both reach their horizon first. If not, margin[0] >= 0 says by how much a's
 * event comes before b's in a, and margin[1] < 0 says the same in b. */
bool sim_same_next(const struct sim *a, const struct sim *b, int64_t margin[2]);

/* A word in which two samples differ. */
struct move {
    size_t word;
    uint64_t first, slope;
};

/* Lists the words that differ on a way of n steps from a to b; `moves` has room for all. Returns how many. SIZE_MAX:
 * one does not move by equal steps. */
size_t sample_moves(const uint64_t *a, const uint64_t *b, size_t words, int64_t n, struct move *moves);
/* Makes the first of those two samples the one after k steps. */
void sample_move(uint64_t *sample, const struct move *moves, size_t n_moves, int64_t k);

/* Whether some clock runs fast or slow. Its readings are rounded, so they are not exactly linear. */
bool sim_drifts(const struct sim *s);

/* The run has not been in any state before, as far as retries in vain are concerned. */
void sim_forget_states(struct sim *s);

/* --- rounds ahead ------------------------------------------------------------------------------------ */

struct next_event {
    ns at;
    uint64_t what; /* a hash of whose it is, of which kind, and of how many others wait */
    bool rests;    /* it lies ahead, it is no message, and no message of the default delay travels */
};
struct next_event sim_next_event(const struct sim *s);
/* The process in which the next event runs; NONE16: it is no timer and no message, or there is none. */
uint16_t sim_next_process(const struct sim *s);
/* The thread in which the next event runs, and the one that sent it. Each is NONE16 if there is none, and so are both
 * for an event that has waited for the end of a pause. */
struct next_threads {
    uint16_t runs, sender;
};
struct next_threads sim_next_threads(const struct sim *s);

/* If the next event begins an instant, this notes in the gauge how far that is from now, from each other event, and
 * from the horizon. While instants stay apart, the order within each stays the same. */
void sim_gauge_queue(struct sim *s);

/* While it is on, points are counted as before, but nobody chooses there. */
void sim_rehearse(struct sim *s, bool on);

/* Three samples, a round apart. */
struct rounds {
    const uint64_t *sample[3];
    size_t words;
};

bool rounds_are_even(const struct rounds *r); /* each word moves as far in the second round as in the first */

/* How many rounds pass before the one with this decision point, if that is fewer than `most`. It is 0 also for a point
 * of the round before the first. low: only the low 32 bits
 * of the address are known. */
uint64_t sim_rounds_before(const struct sim *s, const struct rounds *r, uint64_t address, bool low, uint64_t most);

/* Puts the world n rounds after the first sample. Their events count as skipped, and leave no trace. `room` takes one
 * sample. */
void sim_fast_forward(struct sim *s, const struct rounds *r, uint64_t n, uint64_t *room);

uint32_t sim_queued(const struct sim *s);
uint64_t sim_skipped(const struct sim *s); /* events */

/* Whether only retries keep the run alive, and the kernel would end it once its state repeats. */
bool sim_ends_at_repeat(const struct sim *s);

/* When the next timer of this thread is due; NS_NEVER: it has none. */
ns sim_thread_due(const struct sim *s, uint16_t thread);
/* For a rehearsal: the run has no end; the timers of this thread are due at the end of time. */
void sim_forget_horizon(struct sim *s);
void sim_put_off(struct sim *s, uint16_t thread);

/* A number above the sequence number of every event so far. */
uint64_t sim_sequence(const struct sim *s);
/* Whether an event that was queued before that number is still to come. */
bool sim_waits_since(const struct sim *s, uint64_t sequence);

#endif
