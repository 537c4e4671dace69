/* SPDX-License-Identifier: MIT
 *
 * reason_replicas.c - why a run with a failover holds, and what happened on its replicas that no rule counts.
 *
 * The input is a struct failover (scenarios/src/analysis/failover.h), which lists each replicated write. A write's
 * `logged`, `confirmed`, `acknowledged` and `lacked` are 0 unless that happened. reason_failover() gives the first of
 * four explanations that applies, such as:
 *
 *     app's write of orders/7, which db.2 lacks, was never acknowledged
 *
 * reason.h defines the terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "model/plan/internal_events.h"
#include "model/program/summary.h"
#include "reports/text/line.h"
#include "reports/text/template.h"
#include "reports/verdict/reason.h"

/* Iterates over the writes: returns the first if w is NULL, and NULL after the last. */
static const struct replica_write *next_write(const struct failover *f, const struct replica_write *w)
{
    size_t next = w == NULL ? 0 : (size_t)(w - f->logs.writes.row) + 1;
    return next < f->logs.writes.n ? &f->logs.writes.row[next] : NULL;
}

struct text reason_write(const struct failover *f, const struct replica_write *w)
{
    return PHRASE("[{:name}'s|a] write[ of {:name}]", f->p->sim, w->client, w->of);
}

struct text reason_replicas(const struct failover *f, uint32_t replicas)
{
    name_id names[ALL_REPLICAS_MAX];
    uint32_t n = 0;
    struct text t = {0};
    for (uint32_t i = 0; i < f->p->n_replicas; i++)
        if (replicas & replica_bit(i))
            names[n++] = failover_name(f, i);
    line_names(&t, f->p->sim, names, n, REPLICAS_MAX);
    return t;
}

static name_id current_of(const struct failover *f, const struct replica_write *w)
{
    return failover_name(f, server_log_of(&f->logs, w->by)->current);
}

static const struct record *last_promotion(const struct failover *f)
{
    for (const struct record *r = f->end; r > f->first; r--)
        if (r[-1].verb == V_LEADS)
            return r - 1;
    return NULL;
}

/* The first write that its client was told of, and that the current primary lacks. NULL: there is none. */
static const struct replica_write *first_lacked(const struct failover *f)
{
    for (const struct replica_write *w = next_write(f, NULL); w != NULL; w = next_write(f, w))
        if (w->lacked != 0 && failover_was_answered(f, w))
            return w;
    return NULL;
}

/* --- reasons. Each is empty if it does not apply ------------------------------------------------------------ */

struct text reason_fencing(const struct failover *f)
{
    const struct sim_plan *plan = f->p->sim;
    for (const struct record *r = f->first; r < f->end; r++) {
        bool of_replica = replica_named(f->p, r->actor) != NONE16;
        if (r->verb == V_POWERS_OFF && is_server_protocol_line(f->p, r->line))
            return PHRASE("{actor} switched {object} off at {at}", plan, r);
        for (uint32_t i = 0; of_replica && i < f->p->n_code; i++) {
            const struct instr *k = &f->p->code[i];
            if (!step_is_users_promote(k) || k->line != r->line)
                continue;
            if (r->verb == V_STEPS_DOWN)
                return PHRASE("the `promote` in line {} first demoted {actor}", plan, r, r->line);
            if (r->verb == V_REFUSES && r->field[REFUSES_VALUE] == f->p->error_name[ERR_REFUSED])
                return PHRASE("{actor} was not promoted while the old primary did not answer", plan, r);
        }
    }
    return PHRASE("");
}

static struct text turned_away(const struct failover *f)
{
    for (const struct record *r = f->first; r < f->end; r++) {
        if (r->verb != V_REFUSES || r->on == 0 || r->field[REFUSES_VALUE] != f->p->error_name[ERR_READ_ONLY])
            continue;
        uint16_t replica = failover_replica_of(f, r);
        if (failover_is_primary(f, replica, r))
            return PHRASE("{:name} refused the write of {object} while too few standbys were in touch", f->p->sim, r,
                          failover_name(f, replica));
        const struct record *down = failover_last(f, replica, V_STEPS_DOWN, V_STEPS_DOWN, r);
        if (down != NULL)
            return PHRASE("{b.actor} had stepped down at {b.at}, and refused a step of {object}", f->p->sim, r, down);
    }
    return PHRASE("");
}

static struct text never_acknowledged(const struct failover *f)
{
    for (const struct replica_write *w = next_write(f, NULL); w != NULL; w = next_write(f, w))
        if (w->lacked != 0 && w->client != NONE16)
            return PHRASE("{}, which {:name} lacks, [?waited for a standby and ]was never acknowledged", f->p->sim,
                          reason_write(f, w), current_of(f, w),
                          w->confirmed == 0 && set_of_replica(f->p, w->by)->sync != 0);
    return PHRASE("");
}

/* With `reads checked`, the old primary's answer waits for standbys that have left it. */
static struct text answer_withheld(const struct failover *f, const struct record *promotion)
{
    for (const struct record *r = promotion; r < f->end; r++) {
        uint16_t replica = r->verb == V_ANSWERS ? failover_replica_of(f, r) : NONE16;
        if (replica == NONE16 || set_of_replica(f->p, replica)->reads != READS_CHECKED ||
            failover_name(f, replica) == promotion->actor || !failover_is_primary(f, replica, r))
            continue;
        const struct record *next = r;
        while (next < f->end && next->actor != r->object)
            next++;
        if (next < f->end && next->verb == V_FAILED)
            return PHRASE("the read of {object} on the old primary {:name} waited for a standby, and got no answer",
                          f->p->sim, r, failover_name(f, replica));
    }
    return PHRASE("");
}

/* Says that the promoted replica had every acknowledged write, and whether replication waited for that. */
static struct text had_all(const struct failover *f, const struct record *promotion)
{
    uint16_t heir = replica_named(f->p, promotion->actor);
    const struct replica_write *last = NULL;
    uint32_t n = 0, waited = 0, own = 0;
    for (const struct replica_write *w = next_write(f, NULL); w != NULL; w = next_write(f, w)) {
        if (failover_record(f, w->logged) > promotion || f->p->replicas[w->by].set != f->p->replicas[heir].set ||
            !failover_was_answered(f, w))
            continue;
        n++;
        own += w->by == heir;
        waited += w->by != heir && failover_copies(f, w) != 0;
        last = w;
    }
    if (last == NULL || !failover_has(f, heir, last, promotion))
        return PHRASE("");
    const struct record *off = failover_last(f, last->by, V_CRASHES, V_RESTARTS, promotion);
    const char *sentence = own == n
                               ? "{actor} itself had confirmed {writes}, and still had [?it|them] when it was promoted"
                           : own + waited == n
                               ? "{writes} waited for a standby, and {actor} had [?it|them] when it was promoted"
                               : "[{b.actor} was switched off first, and ]{actor} had copied {writes} before it was "
                                 "promoted; [?it|they] did not wait for that";
    return PHRASE(sentence, f->p->sim, promotion, off != NULL && is_power_off(f->p, off) ? off : NULL,
                  NAMED("writes", n == 1 ? reason_write(f, last) : PHRASE("the {} acknowledged writes", n)), n == 1);
}

struct text reason_failover(const struct failover *f)
{
    const struct record *promotion = last_promotion(f);
    if (promotion == NULL || first_lacked(f) != NULL)
        return PHRASE("");
    return PHRASE("[{}|{}|{}|{}]", never_acknowledged(f), turned_away(f), answer_withheld(f, promotion),
                  had_all(f, promotion));
}

static const struct replica_write *left_undecided(const struct failover *f, const struct run *r)
{
    for (uint32_t i = 0; i < r->n_undecided; i++)
        for (const struct replica_write *w = next_write(f, NULL); w != NULL; w = next_write(f, w))
            if (r->undecided[i].invariant == INV_NO_LOST_ACK && w->lacked != 0 && w->acknowledged != 0)
                return w;
    return NULL;
}

struct text reason_undecided(const struct failover *f, const struct run *r)
{
    const struct replica_write *w = left_undecided(f, r);
    if (w == NULL)
        return PHRASE("");
    return PHRASE("no-lost-ack is undecided: {:name} lacks {}, which {object} acknowledged at {at}", f->p->sim,
                  failover_record(f, w->acknowledged), current_of(f, w), reason_write(f, w));
}

/* --- notes ------------------------------------------------------------------------------------------------- */

static void note_two_primaries(struct reason *out, const struct failover *f)
{
    for (const struct record *r = f->first; r < f->end; r++) {
        uint16_t replica = r->verb == V_LEADS || r->verb == V_RESTARTS ? replica_named(f->p, r->actor) : NONE16;
        for (uint32_t other = 0; replica != NONE16 && other < f->p->n_replicas; other++) {
            struct two_primaries two = failover_rivals(f, replica, other, r + 1);
            if (two.promotion == NULL || (two.end != NULL && two.end->at == r->at))
                continue;
            reason_add_note(out, PHRASE("{:name} and {actor} were both primaries from {:time} [to {b.at}|on]; "
                                        "single-primary breaks only if both confirm a write",
                                        f->p->sim, two.promotion, two.end, failover_name(f, two.old), r->at));
            return;
        }
    }
}

void reason_note_replicas(struct reason *out, const struct failover *f, const struct run *r)
{
    const struct replica_write *w = first_lacked(f);
    if (w != NULL && w != left_undecided(f, r))
        reason_add_note(out, PHRASE("{:name} lacks {}, which {actor} confirmed at {at}[?; no-lost-ack does not "
                                    "judge the steps of locks, queues and protocols]",
                                    f->p->sim, failover_record(f, w->confirmed), current_of(f, w), reason_write(f, w),
                                    w->acknowledged == 0));
    note_two_primaries(out, f);
}
