/* SPDX-License-Identifier: MIT
 *
 * sweep_part.h - the data that the sweep*.c files share. Read sweep.h first: it has the algorithm, the words and the
 * list of files. Three more words are used here:
 *
 *     frame   a checkpoint of a subrange, from which the state for any of its values can be interpolated
 *     look    a lookup of a subrange's current states among the visited ones
 *     line    a sequence of states that differ only in times, which move by equal steps (visited_ranges.h)
 */
#ifndef FENCEPOST_FUZZ_SWEEP_PART_H
#define FENCEPOST_FUZZ_SWEEP_PART_H

#include "fuzz/exhaust/steady_watch.h"
#include "fuzz/exhaust/sweep.h"
#include "scenarios/src/runner/meter.h"
#include "sim/base/queue.h"

enum { SWEEP_DEPTH = 160, SWEEP_MARGINS = 4096, SWEEP_TIMES = 4096, RESUMES_MAX = 8 };

/* A checkpoint, taken `events` events after the base. `sample` is the state for the value `least`. `moves` lists the
 * words of that state that depend on the value, and how much each changes per `step` (sim/interpolate.h). */
struct frame {
    ns least, step;
    uint64_t events;
    struct room {
        void *bytes;
        size_t size;
    } sample, moves; /* `sample` begins with a copy of the run's jury */
    size_t n_moves;
};

/* The values least, least + step, .. most, whose runs have taken the same decisions so far. */
struct subrange {
    ns least, most, step;
    const struct frame *from; /* the checkpoint from which its runs restart; NULL: the base */
    uint64_t events;          /* since the base, skipped ones too */
    bool single;              /* one run stands for all values, so only end[0] is played */
    bool nonlinear;           /* states cannot be interpolated, so runs restart from the base */
    bool uneven;              /* a look just before this event found the states on no line */
    uint32_t fresh;           /* this many more looks do not wait for progress: see looks_now() */
    uint64_t progress;        /* query_progress() at the last look */
    uint32_t unseen;          /* events since the last look */
    uint32_t splits;          /* splits at the current event */
    struct idler idler;
    struct steady_watch watch;
};

/* A state on the depth-first path to the current subrange. It counts as visited, but its future is not fully
 * explored. */
struct path_state {
    uint64_t key;
    ns at;
    uint64_t sequence;
};

/* For sweep_rounds.c: since when the outermost subrange has shown nothing new. */
struct quiet_time {
    bool may_cut;   /* the swept number is a length, and no length has been left out yet */
    ns fault_began; /* NS_NEVER: the first event is still to come */
    ns since;
    uint64_t sequence, memory;              /* sim_sequence() and steady_memory() at that time */
    uint64_t has_run[STEADY_CODE_MAX / 64]; /* a bit for each step that a thread has been at, with that memory */
};

/* One of the two runs of a subrange: end[0] has the least value, and end[1] the greatest. */
struct end {
    struct sweep_room *room;
    struct run *run;
    ns value;
    const struct frame *at; /* the run still equals this frame, and needs no restoring; NULL: not known */
    struct gauge gauge;
    struct time_words words;
};

/* The working memory of a sweeper. sweeper_begin() zeroes only the members before `margins`. */
struct sweep_room {
    const struct sweep *sweep;
    struct end end[2];
    uint64_t base_events;
    bool watching;
    bool ahead; /* the swept step is not injected yet, so the ends look equal and must not be merged */
    struct choice_point resumes[RESUMES_MAX]; /* where processes resumed in the last event */
    uint32_t n_resumes;
    uint64_t awaited[SCHEDULE_MAX];
    uint32_t n_awaited;
    struct path_state *path;
    uint32_t path_n, path_max;
    struct quiet_time quiet;
    struct room other, moves; /* scratch buffers of ends_keep() */
    struct frame frame[SWEEP_DEPTH];
    struct margin margins[2][SWEEP_MARGINS];
    struct time_word times[2][SWEEP_TIMES];
};

static inline int64_t subrange_steps(const struct subrange *p)
{
    return p->step == 1 ? p->most - p->least : (p->most - p->least) / p->step;
}
static inline uint32_t subrange_ends(const struct subrange *p) { return p->single ? 1 : 2; }

/* Charges the estimated cost of n copies or digests of the state. The size counts little, because most of a large
 * state is never read, unless it has replicas and their watchers. A long event queue is sorted and hashed each time. */
static inline void count_chores(struct sweeper *w, uint32_t n)
{
    size_t size = sim_snapshot_size(w->run->sim), large = 16384;
    uint32_t queued = sim_queued(w->run->sim);
    uint64_t before = w->chores;
    w->chores += n * (uint64_t)(queued > QUEUE_SHORT ? queued - QUEUE_SHORT : 0);
    w->chores += n * (2 + size / 4096 + (w->sp->c.model.n_replicas > 0 && size > large ? (size - large) / 1024 : 0));
    meter_add((w->chores - before) / 2);
}

enum merged {
    MERGED_NOT,
    MERGED_ALL,
    MERGED_PART /* only some values are new */
};

/* --- sweep_ends.c --- */

/* Restores the runs for the ends of *p, and plays them up to p->events. */
void ends_load(struct sweeper *w, struct subrange *p);
/* Saves the runs in f, which becomes p->from. Sets p->nonlinear if they cannot be interpolated. */
void ends_keep(struct sweeper *w, struct subrange *p, struct frame *f);
/* Plays an event at each end, and judges the end of a run that is over. more: by end, whether its run goes on. */
void ends_advance(struct sweeper *w, const struct subrange *p, bool *more);
uint64_t ends_events(const struct sweeper *w); /* since the base */

/* --- sweep_merge.c --- */

/* Looks up the states of *p, and records them. With MERGED_PART, *least to *most are new. May set p->single. */
enum merged subrange_merge(struct sweeper *w, struct subrange *p, ns *least, ns *most);

/* --- sweep_steady.c --- */

/* Called after an event. Returns true if it has moved the time limit of the runs to now. */
bool subrange_ends_if_steady(struct sweeper *w, struct subrange *p);

/* --- sweep_rounds.c --- */

void quiet_time_begin(struct sweeper *w);
/* Call this after each event of the outermost subrange. True: longer faults would only end in later rounds. */
bool quiet_time_is_over(struct sweeper *w, const struct subrange *p);

#endif
