/* SPDX-License-Identifier: MIT
 *
 * check_part.h - how one cell of the table is worked out.
 */
#ifndef FENCEPOST_FUZZ_CHECK_PART_H
#define FENCEPOST_FUZZ_CHECK_PART_H

#include "fuzz/check/check.h"
#include "fuzz/exhaust/explore.h"

/* The warnings that mean two holders. A mere belief counts only where there is nothing else to judge: a program that
 * has ended with an error believes for ever. */
static inline uint32_t two_holders(bool has_data)
{
    return UINT32_C(1) << INV_SINGLE_ACTOR | (uint32_t)!has_data << INV_SINGLE_HOLDER;
}

/* What counts as harm in this design, and what is less, as bits of player.h. c is the case as it was compiled. */
uint64_t design_harms(const struct design *d, const struct compiled *c);
uint64_t design_lesser(const struct design *d, const struct compiled *c);

struct design_kin design_kin(const struct design *d);

struct sweeping {
    const struct design *d;
    struct space *sp;
    struct explorer *earlier; /* see explore_options */
    struct player *player;
    struct check_cell *cell;
    uint64_t offers[OFFERS_MAX / 64]; /* of the row */
    uint64_t harms, lesser;
    uint64_t work;    /* that is left */
    uint64_t details; /* work for the lengths, and as much for the lines */
    struct explored x;
};

/* cell.c */
enum row row_of(const struct space *sp, uint32_t offer);
/* One search of the row's faults. It fills w->x, and takes its work from w->work. */
void sweep_row(struct sweeping *w, struct explore_options o);
/* The same with the frozen menu, which is quick, and finds a plain failure before a sweep comes to it. */
bool glance(struct sweeping *w, uint32_t line);
/* The window of the finding's fault, which gets a round length from it. most 0: it has no length. */
struct lengths window_of(struct sweeping *w);
/* Gives the cell the fault lines of this schedule. */
void take_lines(struct sweeping *w, const struct schedule *schedule);
void cell_work_out(struct design *d, enum row row);
void cell_add_line(struct check_cell *cell, const char *line);
/* lines.c */
void lines_work_out(struct sweeping *w, enum row row);
/* takeover.c */
bool worker_has(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t process);
/* A fault that never ends: a crash, a pause, or a cut from all other machines. NONE32: there is no room for it. */
uint32_t endless_fault(struct space *sp, enum fault_kind kind, uint16_t victim, bool spares_workers);
void cell_add_dated(struct check_cell *cell, const struct space *sp, struct step step);
void takeover_work_out(struct space *sp, enum row row, struct check_cell *out);

/* failover.c */
/* Makes a safe cell of the primary undecided, if the file keeps its search from seeing a failover. */
void failover_doubt(struct space *sp, enum row row, struct check_cell *cell);
void failover_work_out(const struct design *d, struct space *sp, enum row row, struct check_cell *out);

#endif
