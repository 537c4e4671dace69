/* SPDX-License-Identifier: MIT
 *
 * unrepeatable.c - reports the current faults of a search when a node in C turns out to be nondeterministic.
 *
 * The search cannot go on if the same faults give a different run. looking_tell_unrepeatable() installs tell_schedule()
 * as the hook for that error. The hook prints the faults that were being played, and with -o saves them as a scenario.
 * It takes no argument, so its context is in the static `searched`.
 */
#include "fuzz/schedules/found.h"
#include "reports/search/looking.h"
#include "reports/text/template.h"

#include <stdlib.h>

static struct {
    const struct loaded *l;
    const struct options *o;
    uint32_t case_index;
} searched;

static void write_scenario(const struct finding *f)
{
    size_t length;
    char *text = scenario_print_found(searched.l->scenario, searched.case_index, f, &length);
    if (text != NULL && write_result_file(searched.o, text, length) == STATUS_GOOD)
        front_complain("this run is saved as %s", searched.o->output);
    free(text);
}

static void tell_schedule(void)
{
    const struct player *failed = player_under_way;
    struct player *p = failed == NULL ? NULL : player_new(failed->sp, 0);
    struct found_lines lines;
    if (p == NULL || !found_lines(p, &failed->made, &lines))
        return;
    const char *rows[SCHEDULE_MAX];
    struct finding f = {.without = front_without(searched.o, searched.l->scenario),
                        .put_back = front_put_back(searched.o, searched.l->scenario),
                        .claim = "holds",
                        .notes = &(const char *){FOUND_NOTE},
                        .n_notes = 1,
                        .lines = rows,
                        .n_lines = lines.n,
                        .until = sim_horizon(p->run->sim)};
    struct text t = PHRASE("The search had added [?these faults|no fault] to case {}[?:|.]\n", lines.n > 0,
                           p->sp->c.name, lines.n > 0);
    for (uint32_t i = 0; i < lines.n; i++) {
        rows[i] = lines.line[i];
        SAY(&t, "  {}\n", rows[i]);
    }
    (void)front_put_complaint(&t);
    if (searched.o->output != NULL && searched.o->look.rediscover == 0)
        write_scenario(&f);
}

void looking_tell_unrepeatable(const struct loaded *l, uint32_t case_index, const struct options *o)
{
    searched.l = l;
    searched.o = o;
    searched.case_index = case_index;
    native_on_difference = tell_schedule;
}
