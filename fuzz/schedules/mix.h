/* SPDX-License-Identifier: MIT
 *
 * mix.h - narrow mixes of faults.
 *
 * A bug that needs three faults needs them of the right kinds and lengths. A run that draws from every kind and every
 * length almost never has that, because one long fault of another kind spoils it. So a run uses a *mix*, such as
 *
 *     2 crashes of up to 100ms, of a node that has just sent a message
 *     4 lost messages, of any kind
 *
 *  1. A mix has one to three kinds of fault, and also varies the ranges of the file. Each kind has its own time scale,
 *     which is a tenth of, once or three times one of the file's timers. These faults end.
 *     Some mixes also lose a node for good: see leader_loss.h. Some take their scales from the file's shortest
 *     durations, and some only make many messages late.
 *  2. A mix is a pure function of the case and its number, so a stored search needs to keep only that number.
 *  3. WIDE_MIX is no narrow mix. It stands for all kinds and lengths, as sample.h and mutate.h draw them.
 *
 * This is swarm testing (see sample.h), applied also to the lengths and places of faults.
 */
#ifndef FENCEPOST_FUZZ_MIX_H
#define FENCEPOST_FUZZ_MIX_H

#include "fuzz/schedules/player.h"

#define WIDE_MIX 0
#define MIX_PARTS 5 /* three kinds of fault, and two of timing */
#define MIX_TIMERS 8
#define MIX_WAKEUPS 64

/* Each kind of fault can strike at the points of one class. */
enum point_class { POINT_OF_STEP, POINT_OF_MESSAGE, POINT_OF_RANGE, POINT_OF_FAILURE, POINT_CLASSES };

/* Points have the same type if they are before the same verb, after the same verb, or of the same kind of message. */
#define POINT_TYPES 1024

/* What the mixes of one case are made of. */
struct mixer {
    const struct space *sp;
    kind_set kinds; /* bits of enum fault_kind: those of the menu that can change a run */
    ns calm_from;   /* a deadline can still break if the faults end by then; NS_NEVER: there is none, or no `until` */
    uint32_t n_timers, n_short, n_wakeups;
    ns timer[MIX_TIMERS];
    ns short_time[MIX_TIMERS]; /* the file's durations that are over within a request and its answer */
    /* The ends of short waits in the fault-free run, where it has no decision point. */
    struct wakeup {
        ns at;
        uint16_t process;
    } wakeup[MIX_WAKEUPS];
    /* The fault-free run has so many points of each class and of each type, and so many types in each class. */
    uint32_t of_class[POINT_CLASSES], of_type[POINT_TYPES], types[POINT_CLASSES];
};

/* Where the faults of one kind strike. */
enum spread {
    SPREAD_OVER_POINTS,
    SPREAD_OVER_TYPES, /* a rare type, such as `takes-lead`, gets as many faults as all heartbeats together */
    SPREAD_ONE_TYPE,
    SPREADS
};

struct mix {
    const struct mixer *mixer;
    bool spares_services; /* its faults strike only nodes, and the links between them */
    bool loses_node;
    bool unseats; /* see unseat.h */
    ns timer;     /* about as long as a failover takes */
    ns calm_from; /* its faults end by then, or never */
    uint32_t n;
    struct mix_part {
        uint8_t kind;    /* enum fault_kind */
        uint8_t spread;  /* enum spread */
        uint8_t count;   /* how many such faults a run gets on average */
        bool hits_actor; /* they strike the node that acts at the point, or cut it off */
        uint16_t type;   /* of SPREAD_ONE_TYPE */
        ns scale;        /* their greatest size */
    } part[MIX_PARTS];
};

/* Plays the fault-free run. False: no memory. */
bool mixer_open(struct mixer *out, struct player *p);
/* Those of these kinds of fault that can change a run. If none can, all others that can. */
kind_set mixer_useful(const struct mixer *mixer, kind_set kinds);

/* The number of a mix, drawn from h. Some draws are WIDE_MIX. */
uint32_t mix_draw_number(const struct mixer *mixer, uint64_t h);
struct mix mix_of(const struct mixer *mixer, uint32_t number); /* not of WIDE_MIX */
/* Once, three or ten times one of the short durations. A design that counts microseconds can break by a fault that is
 * as short, whatever its timers are. */
ns mix_short_scale(const struct mixer *mixer, uint64_t h);

static inline enum point_class class_of_point(const struct choice_point *p)
{
    if (p->kind == CHOICE_MESSAGE)
        return POINT_OF_MESSAGE;
    if (p->kind == CHOICE_FAILURE)
        return POINT_OF_FAILURE;
    return p->kind == CHOICE_RANGE ? POINT_OF_RANGE : POINT_OF_STEP;
}
static inline enum point_class class_of_kind(uint32_t kind)
{
    if (fault_table[kind].hits == HITS_MESSAGE)
        return POINT_OF_MESSAGE;
    if (fault_table[kind].hits == HITS_POINT)
        return POINT_OF_FAILURE;
    return kind == FAULT_STRETCH_STEP ? POINT_OF_RANGE : POINT_OF_STEP;
}
uint32_t type_of_point(const struct choice_point *p);

/* mix_play.c */

/* One of the span's families that suit, each as likely as the others. actor NONE16: it may strike anybody. NULL: none
 * suits. */
const struct family *mix_draw_family(const struct mix *mix, const struct choice_point *p, uint32_t kind,
                                     struct ids span, uint16_t actor, uint64_t h);

/* Plays a run with faults of the mix; the player's `made` has them afterwards. With a parent it plays a mutation: most
 * of the parent's faults stay, and are in *kept, and the mix adds its own. False: no memory. */
bool mix_play(struct player *p, const struct mix *mix, const struct schedule *parent, uint64_t seed,
              struct schedule *kept);

#endif
