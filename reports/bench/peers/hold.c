/* SPDX-License-Identifier: MIT
 *
 * hold NODES - the workload of B1 in `fencepost bench`, with its faults, digest and assertions.
 */
#include <stdlib.h>

#include "sim/bench/bench_phold.h"

#include "meter.h" /* last, because <time.h> has macros with the names of our clocks */

int main(int argc, char **argv)
{
    static struct phold p;
    ASSERT(argc == 2);
    phold_plan(&p, (uint32_t)strtoul(argv[1], NULL, 10), 1);
    struct sim *s = sim_new(&p.plan, &p.model, &p, SIM_DIGEST);
    ASSERT(s != NULL);
    sim_reset(s);
    while (sim_next_at(s) == 0) /* the nodes start */
        (void)sim_step(s, -1);
    while (sim_step(s, -1) == SIM_RAN && meter_count())
        ;
    meter_print(sim_now(s));
    sim_free(s);
    return 0;
}
