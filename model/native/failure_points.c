/* SPDX-License-Identifier: MIT
 *
 * failure_points.c - fencepost_fails(). It has its own object file, so that the linker tells whether a node calls it.
 */
#include "model/native/native_part.h"

#include <string.h>

__attribute__((constructor)) static void announce(void) { native_declared.has_failure_points = true; }

bool fencepost_fails(const char *name)
{
    if (!native_is_name(name))
        guard_misuse(__func__, NATIVE_NAME_RULE);
    return journal_call((struct entry){.kind = MAY_FAIL, .size = (uint32_t)strlen(name) + 1}, name) != 0;
}
