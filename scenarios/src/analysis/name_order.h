/* SPDX-License-Identifier: MIT
 *
 * name_order.h - whether a case may go by an order of the nodes, although it names none of them. See symmetry.h.
 *
 *     if me < boss: ...                       compares two names
 *     read first members by name as boss      sorts a column that holds names
 *     read first members as boss              takes the first of the rows `members/[me]`
 *     for peer in others: wait 1s             comes to one node sooner than to the next
 */
#ifndef FENCEPOST_SCENARIOS_NAME_ORDER_H
#define FENCEPOST_SCENARIOS_NAME_ORDER_H

#include "scenarios/src/language/scenario.h"

#define NAME_SEPARATORS "./\"" /* a node's name is also a part of `a.side`, `db/a` and `effect "a"` */

/* False only if each use of a node's name is known to treat all names alike. */
bool may_order_nodes(const struct compiled *c);

#endif
