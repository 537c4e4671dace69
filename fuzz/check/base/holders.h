/* SPDX-License-Identifier: MIT
 *
 * holders.h - who holds a lock or a job in a run, and runs in which a process is gone for ever.
 *
 * A *resource* is a lock, a job or a row that a worker can hold. The measurements of takeovers and the vacuity check
 * both stop a holder for good, and then watch whether another worker gets its resource.
 */
#ifndef FENCEPOST_FUZZ_CHECK_BASE_HOLDERS_H
#define FENCEPOST_FUZZ_CHECK_BASE_HOLDERS_H

#include "fuzz/check/base/cell.h"

bool worker_has(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t process);
/* Whether other workers fill all places of the resource. One further permit, or a shared grant, replaces nobody. */
bool is_replaced(struct sim *s, const struct model_plan *p, uint16_t resource, uint16_t holder);
/* How long the grant lasts without a renewal, or else the design's longest timer. Call it right after the grant. */
ns lease_of(const struct model_plan *p, struct sim *s, uint32_t resource);

/* The fault whose takeover or outage this row measures. */
enum fault_kind fault_of_measurement(enum row row);
/* Adds a fault that never ends to the space: a crash, a pause, or a cut from all other machines. It returns the fault
 * for a struct step; NONE32: there is no room for it, or nobody to cut off. Each call replaces the fault of the last
 * one, but uses up more of sp->ids. With `spares_workers`, a cut leaves the links to the workers intact. */
uint32_t endless_fault(struct space *sp, enum fault_kind kind, uint16_t victim, bool spares_workers);
/* `dated` is a fault whose address is its time. It must outlive the run. */
void begin_with_fault(struct run *r, struct step *dated);
void cell_add_dated(struct check_cell *cell, const struct space *sp, struct step dated); /* as a line of its example */

#endif
