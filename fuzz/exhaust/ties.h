/* SPDX-License-Identifier: MIT
 *
 * ties.h - finds the ties in the runs of a search, and searches again with each other winner.
 *
 * Two programs *tie* if their messages reach one process at the same instant, or if they both take a step then that a
 * rule can see. The kernel runs such events in the order in which they were queued, and that mostly goes back to the
 * order of the declarations. So a verdict would depend on a `node` line.
 *
 * Example: a and b both write db/x at 0s, and a always gets there first. The second search gives a a lag of 1ns: it
 * starts that much later, and each of its messages takes that much longer, so it loses every tie. With three programs,
 * there is one search for each order that decides some tie differently. The fixed draws of `random` also go by the
 * declarations, so they change places too.
 *
 * A run without a tie is the same in every order. So the second search leaves out each sweep that met no tie. If such a
 * sweep ended at a known state, then the ties behind that state belong to the sweep that came there first.
 *
 * If a run has several ties, a node may win some and lose others. The caller samples those runs, and names the nodes.
 *
 * No line of the language says "lag". A finding gets the few `start` and `stretch` steps that have the same effect.
 */
#ifndef FENCEPOST_FUZZ_TIES_H
#define FENCEPOST_FUZZ_TIES_H

#include "fuzz/exhaust/explore.h"

#define TIED_MAX 5
#define CONTENDERS_MAX 16
#define TIED_SWEEPS 16384

/* An event that can tie. */
struct contender {
    uint16_t client;   /* who sent it, or takes the step; NONE16: the event cannot tie */
    uint16_t receiver; /* a process; NONE16: it is a step */
    ns at;
    uint64_t steps; /* the events of its run before it */
    bool is_seen;   /* a message, or a step that a rule can see */
    bool is_inner;  /* it is a part of a library protocol, or a renewal */
    uint8_t shares; /* a step: 1 if it reads a variable of its node, 2 if it sets one */
};
#define NO_CONTENDER ((struct contender){.client = NONE16})

struct ties {
    uint32_t n, n_contenders;
    uint16_t client[TIED_MAX];
    uint8_t beats[TIED_MAX]; /* bit k: this client has won a tie against client k */
    uint64_t left_out;       /* a process_bit() for each node with a tie for which there was no room */
    uint64_t among_threads; /* the same for each node whose threads tie for one of its variables. No lag decides that */
    struct contender first; /* the loser of the first tie of the run under way; steps 0: it has had none */
    bool repeats;           /* some run has several ties. Each may go its own way, which no order of the nodes covers */
    bool repeats_outside;   /* the same, if the ties within protocols count as one: that for the lock or job */
    uint64_t met;           /* how often a tie was noted */
    uint64_t sweeps[TIED_SWEEPS / 64];          /* a Bloom filter of the sweeps that met one */
    struct contender contender[CONTENDERS_MAX]; /* of the instant under way */
};

/* Empties the list. Returns it, for explore_options; NULL: this space can have no ties. */
struct ties *ties_begin(struct ties *t, const struct space *sp);
struct contender ties_next(const struct space *sp, struct sim *s);             /* the next event of a run */
void ties_note(struct ties *t, const struct space *sp, struct contender next); /* for each event, also NO_CONTENDER */
uint64_t ties_nodes(const struct ties *t, const struct space *sp); /* a process_bit() for each that had a tie */
/* A sweep is named by its fault, and the time of the event at which that begins. */
void ties_add_sweep(struct ties *t, uint32_t fault, ns moment);
bool ties_has_sweep(const struct ties *t, uint32_t fault, ns moment); /* true if in doubt */

enum ties_end {
    TIES_SEARCHED, /* all orders were searched, or one has a finding that ends the search */
    TIES_OPEN,     /* some search did not finish, could not judge all its runs, or found only what a lag makes late */
    TIES_UNSHOWN,  /* one has a finding, but no schedule of the space shows it */
    TIES_NO_MEMORY
};
/* The search `o` for each other order, all within o.work. *out gets their work, and the worst finding. */
enum ties_end explore_ties(struct space *sp, const struct ties *t, struct explore_options o, struct explored *out);

#endif
