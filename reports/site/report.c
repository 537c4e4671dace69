/* SPDX-License-Identifier: MIT
 *
 * report.c - see report.h.
 */
#include "reports/site/report.h"

void report_link(struct text *t, const char *from, const char *to)
{
    for (; *from != '\0'; from++)
        text_add(t, *from == '/' ? "../" : "");
    text_add(t, to);
}

struct run *report_play(const struct loaded *l, uint32_t i, struct compiled **c, int *status)
{
    const struct run_options plain = {.plain = true};
    *c = front_compile(l, i, 0, 0, status);
    struct run *r = *c == NULL ? NULL : run_case(*c, &plain);
    if (*c != NULL && r == NULL)
        *status = front_worse(*status, front_no_memory());
    return r;
}
