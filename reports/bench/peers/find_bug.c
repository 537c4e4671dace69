/* SPDX-License-Identifier: MIT
 *
 * find_bug.c - find_bug FILE SAFEGUARD: the mean CPU milliseconds in which the search of `fuzz` breaks the file's
 * first case without that safeguard, and the mean number of schedules. Nothing is shrunk.
 * It tries at least SEEDS_LEAST seeds, and goes on for a second.
 *
 * bench_check.sh links it with this tree and with an older one, so it uses only what both have.
 */
#include <stdio.h>
#include <sys/resource.h>

#include "fuzz/search/search.h"
#if __has_include("scenarios/src/files/files.h")
#include "scenarios/src/files/files.h"
#else /* a released tree */
#include "scenarios/runner/files.h"
#endif

#ifdef RULES_OF_RESULTS
#define SIGNS (UINT32_C(1) << INV_RIGHT_RESULT)
#else
#define SIGNS 0
#endif

enum { SCHEDULES_MAX = 30000, SEEDS_LEAST = 20 };

static double cpu_ms(void)
{
    struct rusage used;
    ASSERT(getrusage(RUSAGE_SELF, &used) == 0);
    return 1e3 * (double)(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
           (double)(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e3;
}

int main(int argc, char **argv)
{
    static struct diags diags;
    struct space *space = NULL;
    char *text = NULL;
    size_t length = 0;
    int error = 0;
    ASSERT(argc == 3 && file_read(argv[1], &text, &length, &error) == FILE_OK);
    struct scenario *scenario = scenario_parse(text, length, argv[1], NULL, 0, &diags);
    ASSERT(scenario != NULL);
    int gate = gate_find(scenario_gates(scenario), argv[2]);
    ASSERT(gate >= 0 && space_new(scenario, 0, UINT32_C(1) << gate, 0, SIGNS, &diags, &space) == SPACE_OK);

    struct search_options o = {
        .schedules = SCHEDULES_MAX, .arms = PORTFOLIO, .workers = 1, .wanted = player_verdict(space) | ERRORS_WANTED};
#ifdef WIDE_MIX
    o.narrow = true;
#endif
    uint64_t schedules = 0;
    const double start = cpu_ms();
    while (o.seed < SEEDS_LEAST || cpu_ms() - start < 1000) {
        o.seed++;
        struct search *search = search_new(space, &o);
        ASSERT(search != NULL);
        while (search_round(search) == ROUND_MORE)
            continue;
        schedules += search->played;
        search_free(search);
    }
    printf("%.3f %.0f\n", (cpu_ms() - start) / (double)o.seed,
           (double)schedules / (double)o.seed);
    return 0;
}
