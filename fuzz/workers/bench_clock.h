/* SPDX-License-Identifier: MIT
 *
 * bench_clock.h - the clocks of this machine. No run reads them.
 */
#ifndef FENCEPOST_FUZZ_BENCH_CLOCK_H
#define FENCEPOST_FUZZ_BENCH_CLOCK_H

#include "sim/base/base.h"

/* The CPU time of this process, in nanoseconds. */
double bench_cpu_ns(void);
double bench_elapsed_ns(void); /* since some time in the past; goes on while nothing runs */

#endif
