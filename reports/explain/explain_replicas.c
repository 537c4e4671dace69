/* SPDX-License-Identifier: MIT
 *
 * explain_replicas.c - which writes were lost, which replica lacked what, and why there were two primaries.
 *
 * This is the part of `fencepost explain` for replicated servers. It only words the facts in a struct failover
 * (scenarios/src/analysis/failover.h):
 *
 *     lost     an acknowledged write is gone: "... was acknowledged by db.1 at 1.002s. db.2 never had it."
 *     missed   a replica, the "lacker", served a request without an earlier write or grant
 *     two      "db.1 and db.2 were both primaries from 5.000s on."
 *
 * The "turn" is the event that left the write behind, such as a promotion. A struct telling is the text being built
 * (explain.h). The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/explain/explain_part.h"
#include "reports/text/json.h"
#include "reports/text/line.h"
#include "reports/text/template.h"

#define LOST_TOLD 3

static struct text *add(struct telling *k) { return telling_sentence(k, TOLD_REPLICAS, NULL); }

static struct text turn_words(const struct failover *f, const struct record *turn)
{
    return PHRASE(turn->verb == V_LEADS      ? "{actor} was promoted"
                  : turn->verb == V_REWINDS  ? "{actor} went back to an earlier state"
                  : turn->verb == V_DISCARDS ? "{actor} took the data of {object}"
                                             : "{actor} became the primary again",
                  f->p->sim, turn);
}

static struct text missed_words(const struct failover *f)
{
    const struct missed_write *m = &f->missed;
    return m->is_grant ? PHRASE("the grant to {:name}", f->p->sim, m->node) : reason_write(f, m->write);
}

/* --- the headline ------------------------------------------------------------------------------------------ */

static void add_loss(struct text *t, const struct failover *f)
{
    const struct record *turn = failover_turn(f, f->lost), *ack = failover_record(f, f->lost->acknowledged);
    SAY(t,
        turn > ack ? "At {at} {turn} without {write}, which {b.object} had acknowledged"
                   : "At {b.at} {b.object} acknowledged {write}, but {turn} without it at {at}",
        f->p->sim, turn, ack, NAMED("turn", turn_words(f, turn)), NAMED("write", reason_write(f, f->lost)));
    SAY(t, "[?; {} acknowledged writes were lost in all]", f->n_lost > 1, f->n_lost);
}

bool tell_failover_result(struct text *t, const struct explanation *x)
{
    const struct failover *f = &x->failover;
    if (f->lost != NULL) {
        add_loss(t, f);
        return true;
    }
    if (x->invariant != INV_SINGLE_PRIMARY || f->two.promotion == NULL)
        return false;
    SAY(t,
        "At {at} {actor} was promoted[, at {b.at} {b.actor} came back as a primary| while {old} was still a primary], "
        "and both confirmed writes",
        f->p->sim, f->two.promotion, f->two.restart, NAMED("old", line_name(f->p->sim, failover_name(f, f->two.old))));
    return true;
}

void tell_failover_cause(struct text *t, const struct explanation *x)
{
    const struct failover *f = &x->failover;
    if (f->missed.served != NULL)
        SAY(t, ": {:name} did not have {}", f->p->sim, failover_name(f, f->missed.lacker), missed_words(f));
}

/* --- the section about replicas ---------------------------------------------------------------------------- */

static void tell_lost_write(struct telling *k, const struct replica_write *w)
{
    const struct failover *f = &k->x->failover;
    struct text *t = add(k);
    SAY(t, "{} was acknowledged by {object} at {at}.[ {} never had it.]", f->p->sim,
        failover_record(f, w->acknowledged), reason_write(f, w), reason_replicas(f, write_never_on(&f->logs, w)));
    SAY(t, "[ {actor} dropped the last copy at {at}.| It is left only on {}.]", f->p->sim,
        failover_record(f, w->dropped), reason_replicas(f, w->has));
}

/* The last `configure` of the replica before a record; NULL: there was none. */
static const struct record *configured(const struct failover *f, uint32_t replica, const struct record *at)
{
    for (const struct record *r = at; r > f->first; r--)
        if (r[-1].verb == V_CONFIGURES && r[-1].object == failover_name(f, replica))
            return r - 1;
    return NULL;
}

/* Says which standbys had a copy when the write was confirmed, or why the primary waited for none. */
static void tell_waiting(struct telling *k, const struct replica_write *w, const char *which)
{
    const struct failover *f = &k->x->failover;
    const struct record *confirm = failover_record(f, w->confirmed);
    if (confirm == NULL)
        return;
    uint32_t copies = failover_copies(f, w);
    const struct record *fallback = failover_last(f, w->by, V_FALLS_BACK, V_WAITS_AGAIN, confirm);
    const struct record *change = configured(f, w->by, confirm);
    struct text *t = add(k);
    SAY(t, "When {actor} confirmed {}, [only {} had a copy|no standby had a copy]", f->p->sim, confirm, which,
        reason_replicas(f, copies));
    if (copies != 0)
        text_char(t, '.');
    else if (fallback != NULL && fallback->verb == V_FALLS_BACK)
        SAY(t, ": {actor} had given up waiting for them at {at} (`fallback`).", f->p->sim, fallback);
    else if (change != NULL)
        SAY(t, ". At {at} the `configure` in line {} had changed how {object} waits.", f->p->sim, change, change->line);
    else
        SAY(t, "[?: with `async`, a write waits for none].", set_of_replica(f->p, w->by)->sync == 0);
}

static void tell_lost(struct telling *k)
{
    const struct failover *f = &k->x->failover;
    SAY(telling_detail(k, TOLD_REPLICAS, NULL, f->n_lost == 1),
        "{#acknowledged write was|acknowledged writes were} lost.", f->n_lost);
    for (uint32_t i = 0, n = 0; i < f->logs.writes.n && n < LOST_TOLD; i++)
        if (failover_is_lost(f, &f->logs.writes.row[i])) {
            tell_lost_write(k, &f->logs.writes.row[i]);
            n++;
        }
    if (f->n_lost > LOST_TOLD)
        SAY(add(k), "`--json` lists the other {} too.", f->n_lost - LOST_TOLD);
    if (f->lost != NULL)
        tell_waiting(k, f->lost, f->n_lost > 1 ? "the first of them" : "it");
}

static void tell_unlogged(struct telling *k)
{
    const struct failover *f = &k->x->failover;
    const struct missed_write *m = &f->missed;
    const struct sim_plan *plan = f->p->sim;
    SAY(add(k),
        "The grant to {:name} was only in the memory of {:name}[?, a standby]. It is in no log, so {:name} never "
        "had it.",
        plan, m->node, failover_name(f, m->on), !failover_is_primary(f, m->on, m->done), failover_name(f, m->lacker));
    const struct record *promotion = failover_last(f, m->lacker, V_LEADS, V_LEADS, m->done);
    const struct replica_set *set = set_of_replica(f->p, m->on);
    if (promotion != NULL && m->done->at - promotion->at < set->dns)
        SAY(add(k), "{actor} was promoted at {at}, but the name {:name} follows {:duration} late (`dns`).", plan,
            promotion, set->name, set->dns);
}

static void tell_missed(struct telling *k)
{
    const struct failover *f = &k->x->failover;
    const struct missed_write *m = &f->missed;
    if (m->write == NULL) {
        tell_unlogged(k);
        return;
    }
    struct text *t = add(k);
    SAY(t, "[?The grant to {:name}|{}] was on {actor} from {at}", f->p->sim, m->done, m->is_grant, m->node,
        reason_write(f, m->write));
    if (m->turn != NULL && m->turn->verb == V_REWINDS)
        SAY(t, ", but {} at {:time} without it.", turn_words(f, m->turn), m->turn->at);
    else if (m->turn != NULL)
        SAY(t, ", and had not reached {actor} when that was promoted at {at}.", f->p->sim, m->turn);
    else
        SAY(t, ", and had not reached {:name}[?, a standby,] when that served {object} at {at}.", f->p->sim, m->served,
            failover_name(f, m->lacker), !failover_is_primary(f, m->lacker, m->served));
    if (m->write->confirmed == 0)
        SAY(add(k), "{actor} never confirmed it[?, but others could already see it (`reads early`)].", f->p->sim,
            m->done, set_of_replica(f->p, m->on)->reads == READS_EARLY);
    else if (m->turn != NULL)
        tell_waiting(k, m->write, "it");
}

static void tell_two(struct telling *k)
{
    const struct failover *f = &k->x->failover;
    const struct two_primaries *two = &f->two;
    const struct sim_plan *plan = f->p->sim;
    name_id old = failover_name(f, two->old);
    SAY(add(k), "{:name} and {actor} were both primaries from {:time} [to {b.at}|on].", plan, two->promotion, two->end,
        old, (two->restart != NULL ? two->restart : two->promotion)->at);
    if (two->restart != NULL) {
        SAY(add(k), "{actor} came back from its crash as a primary. With `restart standby` it would not.", plan,
            two->restart);
        return;
    }
    SAY(add(k),
        "{:name} went on, because nothing had demoted it or switched it off: a primary does not notice that another "
        "is promoted.[ {actor} had stood still since {at}.]",
        plan, two->pause, old);
}

void tell_replicas(struct telling *k)
{
    const struct failover *f = &k->x->failover;
    if (f->missed.served != NULL)
        tell_missed(k);
    if (f->two.promotion != NULL)
        tell_two(k);
    if (f->n_lost > 0)
        tell_lost(k);
}

/* --- JSON -------------------------------------------------------------------------------------------------- */

static void json_replicas(struct text *t, const struct failover *f, const char *key, uint32_t replicas)
{
    json_open(t, key, '[');
    for (uint32_t i = 0; i < f->p->n_replicas; i++)
        if (replicas & replica_bit(i))
            JSON_ITEMS(t, line_name(f->p->sim, failover_name(f, i)));
    text_char(t, ']');
}

void explain_json_lost(struct text *t, const struct explanation *x)
{
    const struct failover *f = &x->failover;
    json_open(t, "lost_writes", '[');
    for (uint32_t i = 0; i < f->logs.writes.n; i++) {
        const struct replica_write *w = &f->logs.writes.row[i];
        if (!failover_is_lost(f, w))
            continue;
        JSON_BEGIN(t, "writer", line_name(f->p->sim, w->client));
        text_key(t, "of");
        line_json_name(t, f->p, w->of);
        JSON_FIELDS(t, "acknowledged_by", line_name(f->p->sim, failover_name(f, w->by)), "at_ns",
                    failover_record(f, w->acknowledged)->at, "record", w->acknowledged - 1);
        json_replicas(t, f, "never_on", write_never_on(&f->logs, w));
        json_replicas(t, f, "left_on", w->has);
        text_char(t, '}');
    }
    text_char(t, ']');
}
