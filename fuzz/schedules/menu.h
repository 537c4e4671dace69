/* SPDX-License-Identifier: MIT
 *
 * menu.h - a menu in the making: for space.c, the menu*.c files, magnitude.c and mix.c alone.
 */
#ifndef FENCEPOST_FUZZ_MENU_H
#define FENCEPOST_FUZZ_MENU_H

#include "fuzz/schedules/space.h"
#include "sim/base/arena.h"

#define OFFERED_SLOTS (UINT64_C(2) * OFFERS_MAX)
#define LEASES_MAX 8
#define DURATIONS_MAX 8
#define DURATION_LONGEST (NS_MAX / 4)

struct build {
    struct space *sp;
    struct arena *arena;
    const struct compiled *c;
    LIST(struct fault_plan) faults;
    LIST(struct offer) offers;
    LIST(uint16_t) ids;
    struct interner names;
    ns lease[LEASES_MAX]; /* distinct, ascending */
    uint32_t n_leases;
    ns stop[DURATIONS_MAX]; /* how long machines stop and links close, ascending */
    uint32_t n_stops;
    const struct fault_plan *may; /* the line that is being worked out; NULL: there are none, everything may */
    uint32_t may_index;           /* 1 + its number */
    enum fault_kind kind;         /* whose offers are being made */
    uint16_t family;
    bool sweeps;                     /* the frozen part is done */
    uint64_t progress;               /* of the calm run, */
    ns busy_until;                   /* and when it last made any */
    uint16_t offered[OFFERED_SLOTS]; /* a hash table of 1 + the index of each offer */
};

static inline bool menu_failed(const struct build *b)
{
    return b->sp->lacks_menu || b->offers.n > OFFERS_MAX || b->arena->failed;
}

/* --- magnitude.c ----------------------------------------------------------------------------- */

ns round_near(ns time, ns slack); /* the roundest time that is this near */
/* Adds a duration unless one within a tenth of it is there, or there are `most`. Keeps them ascending. */
void add_duration(ns *list, uint32_t *n, uint32_t most, ns d);
void collect_durations(struct build *b);
ns longest_fault(const struct build *b);
/* The same for `may slow up to` in check. It leaves out timers of over 100 times the file's own run. */
ns longest_slowness(const struct build *b);

/* --- menu.c ---------------------------------------------------------------------------------- */

void menu_make(struct build *b); /* the frozen part */
void menu_add_swept(struct build *b);
void menu_add_timing(struct build *b);
void menu_strike_whole_servers(struct build *b); /* after the key of the frozen part has been taken */
/* The menu is made with the `longest` of released versions, so that its offers keep their places. This sets today's. */
void menu_set_longest(struct build *b, ns longest);
void add_offer(struct build *b, const struct fault_plan *f, uint8_t size, uint16_t victim, uint16_t peer);
void menu_add_as_is(struct build *b, struct fault_plan f, struct offer o);
struct fault_plan menu_blank(enum fault_kind kind);
/* The process, and others of its name: a fault on a name strikes all of them. */
struct ids menu_process(struct build *b, uint16_t process);
struct ids menu_one(struct build *b, uint16_t process);
name_id menu_name(struct build *b, const char *text);
/* A family: one for each duration up to what the line says; last: one without an end, too. */
void menu_durations(struct build *b, struct fault_plan f, uint16_t victim, uint16_t peer, bool last);
/* Whom the line names; a machine by the first of its processes, NONE16: none of them is named. */
bool menu_may_process(const struct build *b, uint16_t process);
uint16_t menu_may_machine(const struct build *b, uint16_t machine);
bool menu_is_replica(const struct build *b, uint16_t process);
bool menu_leaves_switch(const struct build *b, uint16_t process); /* a replica's power switch that is not named */
bool menu_hits_server(const struct build *b, uint16_t process);
bool menu_is_client(const struct build *b, uint16_t process);
/* A node without a program has nothing to stop. */
bool menu_does_something(const struct build *b, uint16_t process);

/* --- menu_links.c ---------------------------------------------------------------------------- */

void menu_cut(struct build *b);
void menu_reset(struct build *b);
void menu_partition(struct build *b);
void menu_split_named(struct build *b);
void menu_split_nodes(struct build *b); /* in the ways that menu_partition() leaves out */

/* --- menu_order.c ---------------------------------------------------------------------------- */

void menu_interrupt_broadcasts(struct build *b);
void menu_late_nodes(struct build *b);

#endif
