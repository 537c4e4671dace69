/* SPDX-License-Identifier: MIT
 *
 * service.c - see service.h.
 */
#include "model/world/service.h"

void set_lapse(struct m *m, uint16_t service, uint32_t *slot, int64_t subject, int clock, ns deadline)
{
    if (*slot != NONE32)
        timer_cancel(m->s, *slot);
    *slot = timer_set(m->s, &(struct timer){.thread = m->p->services[service].thread,
                                            .clock = (uint8_t)clock,
                                            .flags = TIMER_OBSERVER | TIMER_URGENT,
                                            .kind = T_LAPSE,
                                            .subject = subject,
                                            .deadline = deadline});
}
