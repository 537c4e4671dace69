/* SPDX-License-Identifier: MIT
 *
 * gauge.h - compares times, and records the comparisons for searches, like path constraints in symbolic execution.
 *
 * While a run takes the same decisions, every time in it is a linear function of the length of a fault. So if two
 * lengths give each comparison the same outcome, all lengths between them do too. The same holds for the rounds of a
 * loop. Searches rely on this, and a comparison that they do not see can make them say "complete" wrongly.
 *
 * The *margin* of a comparison says how far it was from the other outcome. A *gauge* is the list of a run's margins.
 * For example, a lease ends at 10s, and its holder resumes from a pause at 4s in one run and at 7s in another. `now <
 * end` has margins of about 6s and 3s. Their signs agree, so every pause in between gives that outcome too.
 *
 *  1. Kernel, model and rules compare and divide times only through this file. The same goes for numbers that a program
 *     can count up.
 *  2. Plain runs have no gauge, and record nothing.
 *  3. The order of events is not recorded here: see sim_same_next().
 *  4. A state's digest takes each time through time_word().
 */
#ifndef FENCEPOST_SIM_GAUGE_H
#define FENCEPOST_SIM_GAUGE_H

#include "sim/base/base.h"

enum margin_kind {
    MARGIN_SIGN,     /* the outcome depends on whether `value` is negative */
    MARGIN_QUOTIENT, /* the outcome depends on the integer value / unit */
    MARGIN_PART,     /* value / unit is a time, and linear only while the remainder stays the same */
    MARGIN_CURVE     /* two numbers that both depend on a clock were multiplied or divided */
};

struct margin {
    int64_t value, unit;
    uint32_t kind; /* enum margin_kind */
    uint32_t op;   /* 1 + the index of the expression op that compared; 0: it comes from no expression */
};

struct gauge {
    struct margin *row;
    uint32_t n, max;           /* n goes on counting beyond max */
    uint64_t signs_beyond_max; /* a digest of how the comparisons came out that found no room */
    bool prefers_right;        /* where both sides of an `and` or `or` decide, keep the margins of the right one */
};

/* What a search attaches to a run. All zeros: nothing is noted. sim.h lets a `struct sim` stand for its gauging. */
struct gauging {
    struct gauge *gauge;      /* NULL: comparisons are not recorded */
    struct time_words *words; /* if not NULL, the digest under way lists its times here instead of hashing them */
    bool searching;           /* that digest is sim_search_digest() */
};

/* Whether two runs decided alike. If not, *at is the first comparison that differs, or that one of them lacks.
 * steps: the runs are so many equal steps apart, and a MARGIN_PART must keep its remainder at each; 0: it need not. */
bool gauges_agree(const struct gauge *a, const struct gauge *b, int64_t steps, uint32_t *at);

void gauge_add(struct gauge *g, struct margin m);
/* Records the sign of a - b - less; `less` is 0 or 1. */
void gauge_difference(struct gauge *g, int64_t a, int64_t b, int64_t less);

static inline void gauge_note(const struct gauging *g, struct margin margin)
{
    if (RARELY(g->gauge != NULL))
        gauge_add(g->gauge, margin);
}

/* a < b */
static inline bool time_before(const struct gauging *g, int64_t a, int64_t b)
{
    if (RARELY(g->gauge != NULL))
        gauge_difference(g->gauge, b, a, 1);
    return a < b;
}

/* Less than 0, 0 or more than 0, as a is to b. */
static inline int time_order(const struct gauging *g, int64_t a, int64_t b)
{
    int below = time_before(g, a, b);
    return time_before(g, b, a) - below;
}

static inline bool time_same(const struct gauging *g, int64_t a, int64_t b) { return time_order(g, a, b) == 0; }
static inline ns time_later(const struct gauging *g, ns a, ns b) { return time_before(g, a, b) ? b : a; }
static inline ns time_earlier(const struct gauging *g, ns a, ns b) { return time_before(g, a, b) ? a : b; }

/* How many whole units fit into a length. */
static inline int64_t time_units(const struct gauging *g, ns length, ns unit)
{
    ASSERT(length >= 0 && unit > 0);
    gauge_note(g, (struct margin){length, unit, MARGIN_QUOTIENT, 0});
    return length / unit;
}

/* One of a few equal parts of a length. */
static inline ns time_part(const struct gauging *g, ns length, int64_t parts)
{
    ASSERT(length >= 0 && parts > 0);
    gauge_note(g, (struct margin){length, parts, MARGIN_PART, 0});
    return length / parts;
}

/* --- times in a digest ---------------------------------------------------------------------------- */

/* A time of a state. All values up to `least` mean the same, and so do all from `most` on. */
struct time_word {
    ns value, least, most;
};

struct time_words {
    struct time_word *row;
    uint32_t n, max; /* n goes on counting beyond max */
};

uint64_t time_words_add(struct time_words *words, ns value, ns least, ns most);

/* Returns the word that a digest hashes for a time: the clamped time, or its position if the times are listed. */
static inline uint64_t time_word_within(const struct gauging *g, ns value, ns least, ns most)
{
    if (RARELY(g->words != NULL))
        return time_words_add(g->words, value, least, most);
    return (uint64_t)(value < least ? least : value > most ? most : value);
}

static inline uint64_t time_word(const struct gauging *g, ns value)
{
    return time_word_within(g, value, INT64_MIN, INT64_MAX);
}

/* The same for the rest of a wait. All waits that are over count as 0. */
static inline uint64_t time_word_left(const struct gauging *g, ns left)
{
    return time_word_within(g, left, 0, INT64_MAX);
}

#endif
