/* SPDX-License-Identifier: MIT
 *
 * run_end.c - see run_end.h.
 */
#include "scenarios/src/runner/run_end.h"

#include "scenarios/src/runner/judgement.h"

ns round_up(ns d)
{
    ns unit = 1;
    while (d / unit >= 1000)
        unit *= 10;
    return d / unit >= 100 ? (d + unit * 10 - 1) / (unit * 10) * (unit * 10) : (d + unit - 1) / unit * unit;
}

static ns next_whole(ns time, ns unit) { return (time / unit + 1) * unit; }

struct until end_after_late_start(struct until own, ns delay)
{
    return (struct until){own.horizon + (own.horizon < NS_MAX - delay ? delay : 0), own.lasts_until};
}

struct until end_after_long_fault(struct until own, ns length)
{
    return (struct until){own.horizon + (own.horizon != NS_NEVER ? length : 0), own.lasts_until};
}

struct until end_after_next_round(const struct run *r, ns period)
{
    const ns written = r->c->sim.horizon;
    return until_at(written != NS_NEVER ? written : round_up(2 * time_sum(r->end_ns, period)), true);
}

struct until end_beyond_window(ns horizon, ns value) { return until_at(2 * horizon + value, false); }

ns end_after_recovery(ns from, ns more, uint32_t attempt, bool has_keepalive)
{
    const ns end = time_sum(from, attempt < SHORTER_ENDS ? more >> 2 * attempt : 0);
    return has_keepalive ? next_whole(end, 60 * NS_PER_S) : round_up(end);
}

ns end_after_old_leader(const struct compiled *c, ns faults_end)
{
    const ns timer = c->model.flow->longest;
    if (faults_end > NS_MAX / 2 || timer > NS_MAX / 4 || faults_end + timer <= c->sim.horizon)
        return 0;
    return next_whole(faults_end + timer, NS_PER_S);
}

ns end_after_last_change(const struct run *r) { return round_up(next_whole(r->result.settled_at, NS_PER_S)); }

ns end_after_too_short(ns end) { return round_up(2 * end); }

ns end_after_work(const struct compiled *c, struct until own, ns end, bool *no_memory)
{
    if (end >= own.horizon || c->model.n_own_lines == 0)
        return end;
    struct replay x = {.of = CASE_COMPILED(c),
                       .faults = NO_FAULTS,
                       .end = ENDS_AT(until_at(end, own.lasts_until > 0)),
                       .reads.what = FOR_STATES,
                       .no_memory = no_memory};
    struct run *r = run_replay(&x);
    if (r != NULL && r->broken_at_end & RULES_OF_FILE) {
        run_free(r);
        x.end.until = own;
        r = run_replay(&x);
        if (r != NULL && r->end_ns > end)
            end = next_whole(r->end_ns, NS_PER_S);
    }
    run_free(r);
    return end < own.horizon ? end : own.horizon;
}

struct until end_before_limit(const struct run *r)
{
    return (struct until){r->verdict == VERDICT_ERROR ? r->end_ns / 2 : r->c->sim.horizon, r->c->lasts_until};
}

struct until end_of_tied_lines(const struct compiled *c) { return until_at(c->model.tied_end, true); }

/* A run that stopped at a limit or an error would do so again at its own end. */
ns end_after_violation(const struct run *r, ns at, bool is_whole)
{
    const ns end = next_whole(at, NS_PER_S);
    return end < r->end_ns ? end : is_whole ? r->end_ns : at;
}

/* Other faults shift the violation a little, so the run keeps a tenth more than it needs. */
ns end_near_violation(ns at, ns horizon)
{
    const ns end = next_whole(at + at / 10, NS_PER_S);
    return horizon == NS_NEVER || end > horizon - horizon / 10 ? horizon : end;
}
