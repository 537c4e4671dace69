/* SPDX-License-Identifier: MIT
 *
 * count_schedules.c - count_schedules FILE CASE [RULE]: the schedules that the search of `fuzz` needs to break the
 * case, as the geometric mean of seeds 1 to 10. A seed that finds nothing counts twice its schedules.
 *
 * bench_check.sh links it with this tree and with fa435d09 or a later one.
 */
#include <math.h>
#include <stdio.h>

#include "fuzz/search/goal.h"
#include "fuzz/search/search.h"
#if __has_include("scenarios/src/files/files.h")
#include "scenarios/src/files/files.h"
#else /* a released tree */
#include "scenarios/runner/files.h"
#endif

enum { SCHEDULES_MAX = 30000, SEEDS = 10 };

int main(int argc, char **argv)
{
    static struct diags diags;
    char *text = NULL;
    size_t length = 0;
    int error = 0;
    ASSERT(argc >= 3 && file_read(argv[1], &text, &length, &error) == FILE_OK);
    struct scenario *scenario = scenario_parse(text, length, argv[1], NULL, 0, &diags);
    ASSERT(scenario != NULL && scenario_case_find(scenario, argv[2]) >= 0);
    const uint32_t which = (uint32_t)scenario_case_find(scenario, argv[2]);

    struct goal goal = {0};
#if __has_include("fuzz/schedules/phases.h")
    goal.phases = true;
#endif
    if (argc > 3)
        ASSERT(goal_add(&goal, &scenario_compile(scenario, which, 0, 0, &diags)->model, argv[3]));
    struct space *space = NULL;
    struct search_options o = {
        .schedules = SCHEDULES_MAX, .arms = PORTFOLIO, .workers = 1, .narrow = true, .hasty = true};
    ASSERT(goal_open(&goal, scenario, which, 0, 0, &diags, &space, &o.wanted) == SPACE_OK);

    double logs = 0;
    int missed = 0;
    for (o.seed = 1; o.seed <= SEEDS; o.seed++) {
        struct search *search = search_new(space, &o);
        ASSERT(search != NULL);
        while (search_round(search) == ROUND_MORE)
            continue;
        missed += !search->found;
        logs += log((double)(search->found ? search->played : 2 * search->played));
        search_free(search);
    }
    printf("%.0f %d\n", exp(logs / SEEDS), missed);
    return 0;
}
