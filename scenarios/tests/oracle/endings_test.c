/* SPDX-License-Identifier: MIT
 *
 * endings_test.c - what the processes of one search have found is joined in the same way on every machine.
 */
#include "scenarios/src/runner/result.h"
#include "sim/tests/test.h"

static struct endings skipped_with(int64_t key, int64_t value)
{
    return (struct endings){.skipped = {1}, .skipped_example = {{.key = key}, {value, TAG_INT}}};
}

static struct result_entry example_after_join(struct endings first, struct endings second)
{
    endings_join(&first, &second);
    return first.skipped_example;
}

/* On a little-endian machine, memcmp() puts 1 above 256. */
TEST("the example of skipped work is the highest by place and then by value, in either order of the runs")
{
    CHECK(example_after_join(skipped_with(0, 1), skipped_with(0, 256)).value.v == 256);
    CHECK(example_after_join(skipped_with(0, 256), skipped_with(0, 1)).value.v == 256);
    CHECK(example_after_join(skipped_with(1, 9), skipped_with(256, 2)).place.key == 256);
    CHECK(example_after_join(skipped_with(256, 2), skipped_with(1, 9)).place.key == 256);
}
