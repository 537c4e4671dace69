/* SPDX-License-Identifier: MIT
 *
 * services.h - the built-in services. The rest of the model reaches each through its row: see service.h.
 */
#ifndef FENCEPOST_MODEL_SERVICES_H
#define FENCEPOST_MODEL_SERVICES_H

#include "model/world/service.h"

extern const struct service central_service, voter_service, store_service, queue_service;

void jobs_ready(struct m *m); /* what is there from the start */

#endif
