/* SPDX-License-Identifier: MIT
 *
 * survival_test.c
 */
#include "fuzz/search/survival.h"
#include "sim/tests/test.h"

static struct survival of(uint32_t n, uint32_t censored)
{
    struct survival s;
    survival_begin(&s, 1000);
    for (uint32_t i = 0; i < n; i++) /* the largest first */
        survival_add(&s, i < censored ? SURVIVAL_CENSORED : n - i);
    return s;
}

TEST("the median of 51 seeds is the 26th")
{
    struct survival s = of(51, 0);
    CHECK_EQ(survival_quantile(&s, 50), 26);
    CHECK_EQ(survival_quantile(&s, 90), 46);
    CHECK_EQ(survival_found(&s), 51);
}

TEST("a seed that found nothing counts as more than any that did")
{
    struct survival s = of(51, 20);
    CHECK_EQ(survival_found(&s), 31);
    CHECK_EQ(survival_quantile(&s, 50), 26);
    CHECK(survival_quantile(&s, 90) == SURVIVAL_CENSORED);
    s = of(51, 26);
    CHECK(survival_quantile(&s, 50) == SURVIVAL_CENSORED);
}
