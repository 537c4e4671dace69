/* SPDX-License-Identifier: MIT
 *
 * within.h - what the `within` of a statement can be besides a time.
 */
#ifndef FENCEPOST_MODEL_WITHIN_H
#define FENCEPOST_MODEL_WITHIN_H

enum {
    WITHIN_FOREVER = -1, /* `within forever`: it waits as long as its connection lasts */
    WITHIN_UNSENT = -2   /* `finish`: nothing is sent, so there is nothing to wait for */
};

#endif
