/* SPDX-License-Identifier: MIT
 *
 * leaks.c - notices without a sanitizer that nodes leak memory.
 *
 * No portable call says how much of the heap is in use, and a search needs ever more memory itself. But nodes that have
 * just been replayed and stopped need no new memory for the same replay, unless they leak.
 */
#include "model/native/native_part.h"

enum { HARMLESS_KIB = 128 << 10 };
enum { NOISE_KIB = 1 << 10, NOISE_REPLAYS = 2 }; /* a kernel counts pages in batches, and a heap takes time to settle */

void leaks_measure(void (*replay)(const struct m *), const struct m *m)
{
    static int64_t leaked_kib, leaking_replays;
    const int64_t before = watch_peak_kib();
    replay(m);
    const int64_t after = watch_peak_kib();
    leaked_kib += after - before;
    leaking_replays += after > before;
    if (after > HARMLESS_KIB && leaked_kib > NOISE_KIB && leaking_replays > NOISE_REPLAYS && !sanitizer_owns_heap())
        guard_warn_once("the node leaks memory, so this process keeps growing.\n"
                        "Its `stop` must free all that it has allocated. -fsanitize=address shows what is left.");
}
