/* SPDX-License-Identifier: MIT
 *
 * small_invariants_test.c - small random scenarios whose lines read the state of nodes: see small.h.
 */
#include <stdio.h>

#include "fuzz/schedules/sample.h"
#include "fuzz/tests/small.h"

#define PICK(list, salt) list[sample_below(sample_hash(seed, salt), sizeof(list) / sizeof *(list))]

void small_invariants_text(uint64_t seed, char out[SMALL_TEXT_MAX])
{
    static const char *const steps[] = {
        "    let my.busy = 1\n    work 30ms\n    let my.busy = 0\n",
        "    let my.n = my.n + 1\n    write db/x my.n within 50ms\n    on timeout: let my.misses = my.misses + 1\n",
        "    let my.n = my.n + 1\n    save my.n\n",
        "    read db/x as x within 50ms\n    on timeout: let my.misses = my.misses + 1\n",
        "    let my.at = monotonic\n    work 10ms\n    let my.took = monotonic - my.at\n",
        "    let my.log[my.n % 3] = my.misses\n    work 20ms\n",
    };
    static const char *const conditions[] = {
        "b.my.n never decreases",
        "a.my.n never decreases between restarts",
        "db/x never decreases",
        "b.my.misses < 2",
        "a.my.misses + b.my.misses != 3",
        "not (a is up and a.my.busy = 1 and b.my.busy = 1)",
        "a is up or b.my.n != 2",
        "b.my.took < 170ms or b.my.took > 190ms",
        "(a.my.at - a.my.first) - (b.my.at - b.my.first) < 400ms",
        "a.my.n - b.my.n < 3",
        "(count a.my.log where value != b.my.log[index]) < 2",
        "(count all where value is up and value.my.misses = 0) > 0",
    };
    static const char *const heads[] = {"always:", "rule r \"r\"\n  always:"};
    static const char *const loops[] = {"repeat 3:", "repeat every 200ms:"};
    static const char *const starts[] = {"", "start b at 90ms\n"};
    static const char *const faults[] = {"crash a b", "pause a b", "suspend a b", "pause db", "cut a - db"};
    (void)snprintf(out, SMALL_TEXT_MAX,
                   "fencepost 2\nstore db x 0\nnode a b\ngroup all = a b\nuntil 1s\n%s"
                   "all:\n  if my.n = none: let my.n = 0\n  let my.busy = 0\n  let my.misses = 0\n  let my.log[0] = 0\n"
                   "  let my.at = monotonic\n  let my.first = my.at\n  let my.took = 0s\n  write db/x 0\n  %s\n%s%s%s"
                   "%s expect %s\nrule s \"s\"\n  always: expect %s\nmay %s up to 600ms\n",
                   PICK(starts, 0), PICK(loops, 1), PICK(steps, 2), PICK(steps, 3), PICK(steps, 4), PICK(heads, 5),
                   PICK(conditions, 6), PICK(conditions, 7), PICK(faults, 8));
}
