/* SPDX-License-Identifier: MIT
 *
 * order.h - the orders that the model takes from the declarations of a file, and how a search varies them.
 *
 *     what the model fixes                       what a schedule has instead
 *     who wins a tie at one instant              a start or a message that is a few nanoseconds late. That is timing
 *     which of two rivals goes first             a start that is much later (see below). That is timing too
 *     whom an interrupted broadcast has reached  a crash or pause that leaves out earlier receivers. That is one fault
 *
 * Ties matter only among nodes that differ, which the space's `role` says. If two nodes are alike, the other
 * order gives the same run with their names swapped.
 *
 * This file draws such steps for samples. fuzz/exhaust/ties.h and fuzz/check/prove/timing.h search them for `check`.
 */
#ifndef FENCEPOST_FUZZ_ORDER_H
#define FENCEPOST_FUZZ_ORDER_H

#include "fuzz/schedules/player.h"
#include "scenarios/src/runner/caveat.h"

#define RECEIVERS_MAX 5 /* of a broadcast whose receivers are tried in every combination */

/* Whether it runs a program of a worker. A thread that renews a lease is late together with its program. */
bool client_can_be_late(const struct space *sp, uint32_t client);
bool clients_are_alike(const struct space *sp, uint32_t a, uint32_t b);
/* Two workers are rivals if they ask for one lock or queue. Without any, those with one program that changes data. */
bool has_different_rival(const struct space *sp, uint16_t process);
uint32_t late_start_offer(const struct space *sp, uint16_t process); /* of a worker */
/* For some seeds, *out becomes the schedule with late starts. Returns the one to play. `out` may be `s`. It sets the
 * player's `late_messages`. */
const struct schedule *order_draw(struct player *p, uint64_t seed, const struct schedule *s, struct schedule *out);
struct strike order_draw_message(const struct player *p, const struct choice_point *point); /* or NO_STRIKE */
/* Whether a late message of the last run, which kept its points, was overtaken by the next one of its own thread. That
 * is a fault, and no tie, unless the link has a range of delays. */
bool order_reorders_a_sender(const struct player *p);
/* What strikes in place of a drawn fault. If that interrupts a broadcast, it may leave out some earlier receivers. */
struct strike order_adjust(const struct player *p, const struct choice_point *point, struct strike drawn);
/* The same crash or pause, if it also keeps a broadcast from this receiver. NO_STRIKE: the menu has none. */
struct strike order_leave_out(const struct space *sp, struct strike stop, uint16_t receiver);

/* Names the orders that no search varies, and the `untried` nodes: a process_bit() each. The line numbers are those of
 * `written`. */
void caveats_add_orders(struct arena *arena, struct caveats *all, const struct space *sp,
                        const struct model_plan *written, uint64_t untried);

/* --- late starts ----------------------------------------------------------------------------------------------------
 *
 * A file shows one timing, and real workers start whenever their request comes. So a search may start any worker late.
 * That is timing, and no fault. Deadlines and the end of the run move with the start (query_start_late()).
 *
 * *Rivals* are workers that ask for one lock or queue, or run the same program. Harm that depends on how rivals start
 * relative to each other is a bug. Between other workers, the file may mean its order:
 *
 *     w1 and w2 add to a total, and `report` reads it at 10s. If w2 starts at 20s, the report lacks its part.
 *
 * To tell the two apart we play a control run, in which all rivals start equally late. Their own timing is then that of
 * the file. If the harm stays, as it does here, it is due to the *order*, and the answer names that as an assumption.
 *
 * Nodes that coordinate only by messages may need a common start, and the file can state it: see keeps_stated_start().
 */

bool are_rivals(const struct model_plan *p, uint16_t a, uint16_t b);

/* Whether an exhaustive search has to sweep the start of this process. The sweep of a worker that is alike may do. */
bool start_needs_sweep(const struct space *sp, uint16_t process);
/* The step that starts this worker at that time. */
struct step start_step(const struct space *sp, uint16_t process, ns at);
/* Whether the step moves a start by more than the nanoseconds that decide a tie. A phase is no such step. */
bool step_moves_start(const struct space *sp, struct step step);
bool schedule_moves_start(const struct space *sp, const struct schedule *s);

/* Adds the starts of the control run for this worker, if it starts `delay` later. */
void starts_put_control(const struct space *sp, uint16_t process, ns delay, struct schedule *s);

/* For the finding of the player's last run, which had the schedule `made`. It plays further runs with that player, and
 * returns false if memory ran out. */
bool starts_blame_order(struct player *p, const struct schedule *made, bool *is_due_to_order);

#endif
