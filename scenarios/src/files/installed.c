/* SPDX-License-Identifier: MIT
 *
 * installed.c - where the library is installed. `make install` compiles this file again and gives the path as a list
 * of bytes, so that no character needs quoting.
 */
#include "scenarios/src/files/files.h"

#ifndef INSTALLED_BYTES
#define INSTALLED_BYTES 0
#endif

const char *files_installed(void)
{
    static const unsigned char path[] = {INSTALLED_BYTES};
    return (const char *)path;
}
