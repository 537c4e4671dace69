/* SPDX-License-Identifier: MIT
 *
 * memset.c - a faster memset for WebAssembly. Each run clears its simulated world, and with wasi-libc's loop that takes
 * a fifth of the time.
 *
 * With the bulk-memory feature, the builtin is the single instruction memory.fill. Only this function enables the
 * feature, because it slows down short copies, and clang 14 cannot compile errno with it.
 */
#include <string.h>

#ifdef __wasm__
__attribute__((target("bulk-memory"))) void *memset(void *to, int byte, size_t n)
{
    return __builtin_memset(to, byte, n);
}
#endif
