/* SPDX-License-Identifier: MIT
 *
 * sweep_part.h - what the parts of a sweep share: sweep.c follows subranges and splits them, sweep_ends.c plays their
 * two runs, sweep_merge.c looks up their states, sweep_widen.c extrapolates them, sweep_backlog.c sees when retries
 * only pile up, sweep_steady.c when a leader has nothing left to do, and sweep_early.c when no keepalive runs.
 */
#ifndef FENCEPOST_FUZZ_SWEEP_PART_H
#define FENCEPOST_FUZZ_SWEEP_PART_H

#include "fuzz/exhaust/sweep.h"
#include "scenarios/src/runner/meter.h"
#include "sim/base/queue.h"

enum { SWEEP_DEPTH = 160, SWEEP_MARGINS = 4096, SWEEP_TIMES = 4096, RESUMES_MAX = 8, BACKLOG_MOMENTS = 512 };

/* The worlds of two values after the same events. */
struct frame {
    ns least, step;
    uint64_t events;
    struct room {
        void *bytes;
        size_t size;
    } sample, moves; /* the sample has the jury before it */
    size_t n_moves;
};

/* Some values that have taken the same decisions so far. */
struct subrange {
    ns least, most, step;
    const struct frame *from; /* where its runs can start again; NULL: at the base */
    uint64_t events;          /* since the base, skipped ones too */
    bool single;              /* one run stands for all of it */
    bool bent;                /* it is not exactly linear, so no world of it can be blended */
    bool uneven;              /* it was looked up before this event, and lay on no line */
    bool recurs;              /* at its last look it was on a line that several subranges have added to */
    bool ends_late;           /* its runs go on beyond the early end of the space */
    uint32_t fresh;           /* so many more instants are looked up, whatever travels */
    uint64_t progress;        /* of its runs when it was looked up */
    uint32_t unseen;          /* events since it was looked up */
    uint32_t splits;          /* at this very event */
    struct idler idler;
    struct steady_watch {
        bool on;
        ns since;
        uint64_t progress, sequence; /* when it began */
    } watch;
};

/* A state on the way to the subrange under way. What follows it is not done yet. */
struct trodden {
    uint64_t key;
    ns at;
    uint64_t sequence;
};

/* What the parts of a sweep have shown so far: see sweep_backlog.c. */
struct backlog {
    uint64_t news, outcomes;
    uint32_t n; /* goes on counting beyond the size of the ring */
    struct moment {
        uint64_t key, news, outcomes;
        uint64_t last_round; /* what it added to `outcomes` */
        uint32_t quiet_rounds;
    } moment[BACKLOG_MOMENTS];
};

struct end {
    struct sweep_room *room;
    struct run *run;
    ns value;
    const struct frame *at; /* the run is as that frame has it for the value; NULL: not known */
    struct gauge gauge;
    struct time_words words;
};

struct sweep_room {
    const struct sweep *sweep;
    struct end end[2];
    uint64_t base_events;
    bool watching, widening;
    bool ahead; /* the swept step has not met its point yet, so the two ends still look alike */
    struct choice_point resumes[RESUMES_MAX]; /* of the last event */
    uint32_t n_resumes;
    uint64_t awaited[SCHEDULE_MAX];
    uint32_t n_awaited;
    struct trodden *path;
    uint32_t path_n, path_max;
    struct backlog backlog;
    struct room other, moves; /* for a frame in the making */
    struct frame frame[SWEEP_DEPTH];
    struct margin margins[2][SWEEP_MARGINS];
    struct time_word times[2][SWEEP_TIMES];
};

static inline int64_t subrange_steps(const struct subrange *p)
{
    return p->step == 1 ? p->most - p->least : (p->most - p->least) / p->step;
}
static inline uint32_t subrange_ends(const struct subrange *p) { return p->single ? 1 : 2; }

/* Most of a large world is never looked at, unless it has replicas and those who watch them. A long queue
 * is sorted and hashed each time. */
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

/* --- sweep.c --- */

/* Plays a subrange to its end. Its frames are those of this depth. */
void subrange_follow(struct sweeper *w, struct subrange p, uint32_t depth);
/* Takes off the values whose states are known. */
enum merged subrange_take_off_known(struct sweeper *w, struct subrange *p, uint32_t depth);
/* The last step of the subrange at which a linear margin still has the sign of `first`. */
int64_t subrange_last_alike(const struct subrange *p, int64_t first, int64_t last);

/* --- sweep_ends.c --- */

/* Brings the runs to where the subrange is. */
void ends_load(struct sweeper *w, struct subrange *p);
/* Remembers where they are in this frame, so that they can start from there. */
void ends_keep(struct sweeper *w, struct subrange *p, struct frame *f);
/* Plays an event at each end, and judges the end of a run that is over. more: by end, whether its run goes on. */
void ends_advance(struct sweeper *w, const struct subrange *p, bool *more);
uint64_t ends_events(const struct sweeper *w); /* since the base */

/* --- sweep_merge.c --- */

/* MERGED_PART: *least and *most are the new values. It may find that the subrange is single. */
enum merged subrange_merge(struct sweeper *w, struct subrange *p, ns *least, ns *most);

/* --- sweep_widen.c --- */

/* Makes the states further along the line of this subrange known, if nothing breaks there. */
void subrange_widen(struct sweeper *w, struct subrange *p, uint32_t depth);

/* --- sweep_steady.c --- */

/* After each event. Returns whether it gave the runs an end. */
bool subrange_ends_if_steady(struct sweeper *w, struct subrange *p);
bool subrange_ends_if_decided(struct sweeper *w, const struct subrange *p);

/* --- sweep_early.c --- */

bool subrange_ends_early(struct sweeper *w, struct subrange *p); /* the same */

/* --- sweep_backlog.c --- */

/* After each instant of a part that was split off. */
void backlog_watch(struct sweeper *w);
/* At each rest of the subrange that holds the greatest values: whether those can add nothing. */
bool backlog_is_full(struct sweeper *w);

#endif
