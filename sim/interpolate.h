/* SPDX-License-Identifier: MIT
 *
 * interpolate.h - computes states that were never simulated, by linear interpolation or extrapolation of states that
 * were.
 *
 * The *world*, a run's whole state, is one flat block of 64-bit words. If two runs took the same decisions (gauge.h),
 * each word is linear in the parameter that differs between them. For example, if a timer is due at 12s after a pause
 * of 2s and at 16s after a pause of 6s, it is due at 13s after a pause of 3s. The same arithmetic gives the world many
 * rounds of a loop ahead (scenarios/src/runner/idle.h).
 *
 * A *sample* is a snapshot in which each item has the same offset in both runs. The *horizon* is the time at which a
 * run ends. A *decision point* is a place where a search can inject a fault, and its *address* is a hash that names it.
 * A *rehearsal* plays events on trial; the caller restores the world afterwards.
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

/* A word in which two samples differ. After k steps, its value is first + k * slope. */
struct move {
    size_t word;
    uint64_t first, slope;
};

/* Lists the words in which a and b differ, where b is n steps after a. `moves` must have room for `words` entries.
 * Returns their number, or SIZE_MAX if some difference is not divisible by n. */
size_t sample_moves(const uint64_t *a, const uint64_t *b, size_t words, int64_t n, struct move *moves);
/* Turns sample a of sample_moves() into the sample after k steps. */
void sample_move(uint64_t *sample, const struct move *moves, size_t n_moves, int64_t k);

/* Whether some clock runs fast or slow. Its readings are rounded, so they are not exactly linear. */
bool sim_drifts(const struct sim *s);

/* Clears the earlier states by which the kernel detects retries that make no progress. */
void sim_forget_states(struct sim *s);

/* --- rounds ahead ------------------------------------------------------------------------------------ */

struct next_event {
    ns at;
    uint64_t what; /* a hash of the event's target and kind, and of the number of pending events */
    bool rests;    /* the run is quiescent: the event is in the future and is no message, and the lane is empty */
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

/* During a rehearsal, decision points are still counted, but no fault is chosen at them. */
void sim_rehearse(struct sim *s, bool on);

/* Three samples, a round apart. */
struct rounds {
    const uint64_t *sample[3];
    size_t words;
};

bool rounds_are_even(const struct rounds *r); /* each word moves as far in the second round as in the first */

/* How many rounds pass before the round with this decision point, up to `most`. The result is also 0 for a point in
 * the round before the first sample. low: only the low 32 bits of the address are known. */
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
/* For a rehearsal: the first removes the run's end, and the second postpones a thread's timers to NS_MAX. */
void sim_forget_horizon(struct sim *s);
void sim_put_off(struct sim *s, uint16_t thread);

/* A number above the sequence number of every event so far. */
uint64_t sim_sequence(const struct sim *s);
/* Whether an event that was queued before that number is still to come. */
bool sim_waits_since(const struct sim *s, uint64_t sequence);
bool sim_waits_before(const struct sim *s, uint64_t sequence, ns time); /* the same, for an event before that time */

#endif
