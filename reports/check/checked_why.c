/* SPDX-License-Identifier: MIT
 *
 * checked_why.c - why a cell of `fencepost check` is undecided, and what would help.
 *
 * Each reason in enum open_because has its words here. Advice looks at the design first, so that it never asks for a
 * line that the file has. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/check/checked.h"
#include "reports/text/template.h"

static bool has_until(const struct design *d) { return d->c != NULL && d->c->sim.horizon != NS_NEVER; }

/* Two more rows of `limit rows` take three places in each table. */
static bool has_room_for_rows(const struct design *d)
{
    return d->c != NULL && n_resources(&d->c->model.roster) + 3 * d->c->model.n_tables <= RESOURCES_MAX;
}

static const char *shorter_faults(const struct design *d)
{
    const uint32_t n = d->c == NULL ? 0 : n_allowing(d->c);
    for (uint32_t i = 0; i < n; i++)
        if (d->c->mays[i].amount > 0)
            return "give the `may` lines a shorter `up to`";
    return n > 0 ? "add `up to` to the `may` lines" : "bound the faults with `may ... up to`";
}

/* More rows do not help a run that `check` has made longer, because it would then make that run longer still. */
static struct text limit_text(const struct design *d, const struct cell_stop *stop)
{
    const uint64_t rows = UINT64_C(1) << FAIL_ROWS;
    struct text t = PHRASE("[?a table was full; let the programs delete old rows[?, or raise `limit rows`]]",
                           (stop->limits & rows) != 0, stop->until == 0 && has_room_for_rows(d));
    for (uint64_t left = stop->limits & ~rows; left != 0; left &= left - 1)
        SAY(&t, "[?; or ]{}", t.n > 0, run_stop_text(lowest_bit(left)));
    return PHRASE("[ because {}][?. If workers go on for ever, add a line such as `until 5m`]", t, !has_until(d));
}

static struct text stopped_text(const struct design *d, const struct cell_stop *stop)
{
    struct text t = PHRASE("some runs stopped early{}", limit_text(d, stop));
    SAY(&t, "[?. The first had the fault `{}`]", stop->fault[0] != '\0', (const char *)stop->fault);
    SAY(&t, "[?. Runs went on until {:duration}, to leave time for recovery]", stop->until > 0, stop->until);
    return t;
}

struct text cell_why(const struct checked *k, const struct design *d, const struct check_cell *cell)
{
    static const char *const fixed[] = {
        [OPEN_BY_WORKERS] = "the data was not compared, because there are more than five workers; model fewer",
        [OPEN_BY_UNSETTLED] = "the data was not compared, because a run without faults never settles",
        [OPEN_BY_ORDERS] =
            ("some results were not compared: the runs without faults to compare them with are too many "
             "or too long; model fewer workers, jobs or rounds, or let a worker that fails again and again "
             "`retry` instead of restart"),
        [OPEN_BY_OUTAGE] = "results were not compared: a worker that starts late finds no primary, without any fault",
        [OPEN_BY_REFERENCES] = ("the result was not judged, because " NO_REFERENCE_RUN),
        [OPEN_BY_CHANGES] = ("some runs were played on after their end, and their results did not settle; let the "
                             "workers finish, poll less often, or `ignore` data that changes for ever"),
        [OPEN_BY_TIE] = ("a run fails if another node wins each tie, but no short list of lines repeats that run; "
                         "swap the names in the `node` line, and check again"),
        [OPEN_BY_POLL] = ("a run fails if an idle worker polls right after a change, and the runs with its real timing "
                          "are too many to try; let it poll less often, or raise --work"),
        [OPEN_BY_SERVED] = "nodes that serve a lock or store are only sampled, which is no proof",
        [OPEN_BY_NO_DATA] = "no table or store is on the server with replicas",
        [OPEN_BY_MEMORY] = "memory ran out",
        [OPEN_BY_DEATH] = "the process that searched it died",
    };
    const bool has_may = d->c != NULL && d->c->n_mays > 0;
    switch (cell->why) {
    case OPEN_BY_STOP: return PHRASE("{}", k->stopped != NULL ? k->stopped : "it was interrupted");
    case OPEN_BY_WORK: /* --work is stored in percent */
        return PHRASE("there are too many runs to try[? with this --work]", k->o->work != 100);
    case OPEN_BY_LIMIT: return stopped_text(d, &cell->stop);
    case OPEN_BY_CURVE:
        return PHRASE("[?line {} multiplies or divides by a measured time|the runs differ in too many ways]",
                      cell->stop.curve > 0, cell->stop.curve);
    case OPEN_BY_SIZE:
        return PHRASE(
            "there are too many possible faults; use fewer nodes, or name [?fewer in the|some in] `may` lines",
            has_may);
    case OPEN_BY_ENDLESS:
        if (d->cell[ROW_NONE].rule_bit == ERRORS_WANTED)
            return PHRASE("the run without faults ends with an error");
        return PHRASE("the run without faults stops early{}", limit_text(d, &cell->stop));
    case OPEN_BY_NOTHING:
        return PHRASE("no fault can be injected anywhere[?; check the `may` lines]",
                      d->c != NULL && restricts_faults(d->c));
    case OPEN_BY_END:
        return PHRASE("some runs end before a rule is decided; [?raise `until`|add a line such as `until 1h`]",
                      has_until(d));
    case OPEN_BY_COUNTER:
        return PHRASE("a fault moves a counter towards its limit, and needs too long to get there; use a smaller "
                      "limit, or give each fault a `may` line with `up to`");
    case OPEN_BY_STATES: return PHRASE("there are too many states to keep; {}", shorter_faults(d));
    default: return PHRASE("{}", fixed[cell->why]);
    }
}
