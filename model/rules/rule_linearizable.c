/* SPDX-License-Identifier: MIT
 *
 * rule_linearizable.c - this rule needs the whole trace, so it hears nothing: linear.c judges it after the run.
 *
 * This breaks it: w1 writes 1 and then 2. The store applies a late duplicate of the first write, and w2 reads 1.
 * This does not: w2 reads 1 while the write of 2 is still on its way.
 */
#include "model/judge/rule.h"

#define GOT "{node} read {value} from {resource} at {at}, "
#define CONTRADICTS "which contradicts the other reads and writes"
#define READ GOT CONTRADICTS
#define ANSWERED " by {b.actor}, sent at {b.at}, was answered before the read began"

const struct rule rule_linearizable = {
    .needs_trace = true,
    .result = "{node} read a value from {resource} that contradicts the other reads and writes",
    .says = SAYS({ANY_VERB, V_GETS, READ ": {b.actor} had read {b.value} at {b.at}"},
                 {ANY_VERB, V_DELETES, READ ": the delete" ANSWERED},
                 {ANY_VERB, V_WRITES, READ ": the write of {b.value}" ANSWERED},
                 {ANY_VERB, ANY_VERB, GOT "[but {unwritten}, and a key begins as none|" CONTRADICTS "]"}),
};
